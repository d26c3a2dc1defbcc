#include "node/import/import.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/hunts/hunt_file.h"
#include "node/import/ask.h"
#include "node/import/decode.h"
#include "node/import/hunt_yaml.h"
#include "node/import/notation.h"
#include "node/import/place_ids.h"
#include "node/import/readers.h"
#include "node/import/review.h"
#include "node/import/truth.h"

/* The container of .xls files, and of any Excel workbook with a password. */
#define COMPOUND_FILE "\xd0\xcf\x11\xe0"

/* Binary formats, by their magic number. */
static const struct {
    const char *begin;
    fault_fn *fault;
} others[] = {
    {COMPOUND_FILE, fault_spreadsheet__excel},
    {"\x1f\x8b", fault_needs_unpacking__gzip},
    {"%PDF", fault_unknown_format__pdf},
    {"SQLite format", fault_database},
};

static bool begins(const char *bytes, size_t size, const char *magic)
{
    return size >= strlen(magic) && memcmp(bytes, magic, strlen(magic)) == 0;
}

/* Returns the error for a file that is not read, or NULL. */
static fault_fn *find_other(const char *bytes, size_t size)
{
    static const char stream[] = "E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e";
    if (begins(bytes, size, COMPOUND_FILE) && memmem(bytes, size, stream, sizeof stream) != NULL)
        return fault_password_protected;
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        if (begins(bytes, size, others[i].begin))
            return others[i].fault;
    }
    return size > IMPORT_TEXT_BYTES_MAX ? fault_file_too_large : NULL;
}

/* Blanks out the XML declaration. The encoding is already known, and many files misplace the
 * declaration, which must come first. */
static void blank_declaration(char *text)
{
    char *end = strncmp(text, "<?xml", 5) == 0 ? strstr(text, "?>") : NULL;
    for (; end != NULL && text < end + 2; text++)
        *text = *text == '\n' ? '\n' : ' ';
}

static enum status read_text(struct import_places *places, struct decoded *decoded, bool archived)
{
    char *first = decoded->text + strspn(decoded->text, " \t\n");
    if (*first == '<') {
        blank_declaration(first);
        return xml_read(places, decoded->text, decoded->size, archived);
    }
    if (*first == '{' || (*first == '[' && first[1 + strspn(first + 1, " \t\n")] == '{'))
        return geojson_read(places, decoded->text, decoded->size);
    if (*first != '\0')
        return csv_read(places, decoded->text, decoded->size);
    hunt_fault(&places->faults, 0, "", fault_no_places__empty());
    return STATUS_OK;
}

static enum status read_file(struct import_places *places, const char *bytes, size_t size,
                             bool archived)
{
    struct decoded decoded;
    fault_fn *other = find_other(bytes, size);
    if (other != NULL) {
        hunt_fault(&places->faults, 0, "", other());
        return STATUS_OK;
    }
    enum status status = decode(&decoded, bytes, size, &places->faults);
    if (status != STATUS_OK)
        return status == STATUS_INVALID ? STATUS_OK : status;
    status = read_text(places, &decoded, archived);
    if (places->commas)
        places_add_form(places, "decimal commas");
    if (decoded.encoding != NULL)
        places_add_form(places, decoded.encoding);
    decoded_fini(&decoded);
    return status;
}

/* A file that yields nothing is never rejected without a reason. */
static void explain_nothing(struct import_places *places)
{
    const unsigned *counts = places->ignored.counts;
    fault_fn *reason = fault_no_places;
    if (counts[IGNORED_LINK] > 0)
        reason = fault_only_network_link;
    else if (counts[IGNORED_ROUTE] + counts[IGNORED_TRACK] + counts[IGNORED_SHAPE] > 0)
        reason = fault_only_lines;
    hunt_fault(&places->faults, 0, "", reason());
}

static enum status read_places(struct import_places *places, const char *bytes, size_t size)
{
    const bool zip = begins(bytes, size, "PK\x03\x04") || begins(bytes, size, "PK\x05\x06");
    const enum status status =
        zip ? archive_read(places, bytes, size, read_file) : read_file(places, bytes, size, false);
    if (status != STATUS_OK || places->count > TREASURES_MAX)
        return status;
    review_places(places);
    truth_make_choices(places);
    return places_list_imported(places);
}

enum status import_read(struct import_places *places, const char *bytes, size_t size)
{
    const struct import_places settings = *places;
    const enum status status = read_places(places, bytes, size);
    if (status == STATUS_OK && places_are_unclear(places))
        return ask_finish(places, &settings, read_places, bytes, size);
    if (status != STATUS_OK || places->count > TREASURES_MAX)
        return status;
    place_ids_assign(places);
    ask_about_places(places);
    if (places->count == 0 && places->faults.count == 0)
        explain_nothing(places);
    return STATUS_OK;
}

enum status import_read_position(struct import_places *places, const char *bytes, size_t size)
{
    /* With room for a link that is reported as too long. */
    char text[2 * LINK_BYTES_MAX];
    struct place_fields fields;
    while (size > 0 && isspace((unsigned char)bytes[size - 1]))
        size--;
    fields_begin(&fields, 1, &places->ignored);
    if (size < sizeof text && utf8_prefix(bytes, size) == size && memchr(bytes, 0, size) == NULL) {
        (void)snprintf(text, sizeof text, "%.*s", (int)size, bytes);
        fields.position = notation_read(text, NULL);
    }
    if (fields.position.state == POSITION_ABSENT || fields.position.state == POSITION_SHAPE)
        fields.position = position_invalid(fault_invalid_position__pasted());
    const enum status status = places_add(places, &fields);
    place_ids_assign(places);
    return status == STATUS_OK ? places_list_imported(places) : status;
}

enum status import_write(struct import_hunt *ret_hunt, struct import_places *places,
                         const struct name *id, const char *source)
{
    struct hunt_file file = {.format = HUNT_FILE_YAML};
    struct hunt_faults faults = {0};
    struct import_hunt hunt = {.yaml = hunt_yaml_write(places, id, source, &file.size)};
    if (hunt.yaml == NULL)
        return STATUS_NO_MEMORY;
    file.text = hunt.yaml;
    const enum status status = hunt_file_read(&hunt.definition, &file, &faults);
    /* The user never sees the generated file, so its line numbers would not help. */
    if (status == STATUS_TOO_LARGE)
        hunt_fault(&places->faults, 0, "", fault_hunt_too_large__import());
    for (uint32_t i = 0; i < faults.listed; i++)
        hunt_fault(&places->faults, 0, faults.list[i].field, faults.list[i]);
    hunt_faults_fini(&faults);
    if (status != STATUS_OK) {
        free(hunt.yaml);
        return status == STATUS_NO_MEMORY ? status : STATUS_INVALID;
    }
    review_hunt(places, hunt.definition);
    *ret_hunt = hunt;
    return STATUS_OK;
}

void import_hunt_fini(struct import_hunt *hunt)
{
    definition_free(hunt->definition);
    free(hunt->yaml);
    *hunt = (struct import_hunt){0};
}
