#include "node/import/import.h"

#include <stdio.h>
#include <string.h>

#include "node/import/decode.h"
#include "node/import/readers.h"

/* Binary formats, recognised by their magic number and a string that they contain. */
static const struct {
    const char *begin;
    const char *inside; /* NULL matches anything */
    const char *what;
} others[] = {
    {"PK\x03\x04", "xl/", "this is an Excel workbook: save it as CSV"},
    {"PK\x03\x04", "opendocument", "this is an OpenDocument spreadsheet: save it as CSV"},
    {"PK\x03\x04", ".kml",
     "this is a KMZ, a KML in a zip archive: unzip it, and import the .kml in it"},
    {"PK\x03\x04", NULL, "this is a zip archive: unzip it, and import its contents"},
    {"\xd0\xcf\x11\xe0", NULL, "this is an Excel workbook: save it as CSV"},
    {"\x1f\x8b", NULL, "this file is compressed: unpack it with gunzip"},
    {"%PDF", NULL, "this is a PDF: import the original table instead"},
};

/* Returns the error message for a binary format, or NULL if the file may be text. */
static const char *find_other(const char *bytes, size_t size)
{
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        const size_t length = strlen(others[i].begin);
        const char *inside = others[i].inside;
        if (size >= length && memcmp(bytes, others[i].begin, length) == 0 &&
            (inside == NULL || memmem(bytes, size, inside, strlen(inside)) != NULL))
            return others[i].what;
    }
    return NULL;
}

/* Blanks out the XML declaration. The encoding is already known, and many files misplace the
 * declaration, which must come first. */
static void blank_declaration(char *text)
{
    char *end = strncmp(text, "<?xml", 5) == 0 ? strstr(text, "?>") : NULL;
    for (; end != NULL && text < end + 2; text++)
        *text = *text == '\n' ? '\n' : ' ';
}

static enum status read_text(struct import_places *places, struct decoded *decoded)
{
    char *first = decoded->text + strspn(decoded->text, " \t\n");
    if (*first == '<') {
        blank_declaration(first);
        return xml_read(places, decoded->text, decoded->size);
    }
    if (*first == '{' || (*first == '[' && first[1 + strspn(first + 1, " \t\n")] == '{'))
        return geojson_read(places, decoded->text, decoded->size);
    if (*first != '\0')
        return csv_read(places, decoded->text, decoded->size);
    hunt_fault(&places->faults, 0, "", "the file is empty");
    return STATUS_OK;
}

static void add_form(struct import_places *places, const char *what)
{
    const size_t used = strlen(places->form);
    (void)snprintf(places->form + used, sizeof places->form - used, "%s%s", used > 0 ? ", " : "",
                   what);
}

enum status import_read(struct import_places *places, const char *bytes, size_t size)
{
    struct decoded decoded;
    const char *other =
        size <= IMPORT_BYTES_MAX ? find_other(bytes, size) : "the file exceeds 16 MiB";
    if (other != NULL) {
        hunt_fault(&places->faults, 0, "", "%s", other);
        return STATUS_OK;
    }
    enum status status = decode(&decoded, bytes, size, &places->faults);
    if (status != STATUS_OK)
        return status == STATUS_INVALID ? STATUS_OK : status;
    status = read_text(places, &decoded);
    if (places->commas)
        add_form(places, "decimal commas");
    if (decoded.encoding != NULL)
        add_form(places, decoded.encoding);
    decoded_fini(&decoded);
    places_give_ids(places);
    return status;
}
