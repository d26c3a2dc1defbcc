#include "tests/unit/node/import/import_checks.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <zlib.h>

#include "node/import/summary.h"
#include "tests/lib/test.h"

/* Saves the inputs for tests/integration/test_upgrade_imports.py, if it names a folder. */
static void save_input(const char *bytes, size_t size)
{
    static unsigned count;
    char path[1024];
    const char *folder = getenv("CAIRN_IMPORT_INPUTS");
    if (folder == NULL)
        return;
    (void)snprintf(path, sizeof path, "%s/%u", folder, ++count);
    FILE *file = fopen(path, "wb");
    assert_non_null(file);
    assert_int_equal(fwrite(bytes, 1, size, file), size);
    assert_int_equal(fclose(file), 0);
}

/* Uses a buffer of exactly that size, so that a sanitizer detects an overread. */
struct import_places read_bytes(const char *bytes, size_t size)
{
    struct import_places places = {.radius = 30, .points = 10};
    char *copy = malloc(size > 0 ? size : 1);
    assert_non_null(copy);
    memcpy(copy, bytes, size);
    save_input(bytes, size);
    assert_int_equal(import_read(&places, copy, size), STATUS_OK);
    free(copy);
    return places;
}

static void assert_quiz(const struct treasure *treasure, const struct import_place *place)
{
    const bool typed = place->answer_count > 0 && place->choice_count == 0;
    assert_int_equal(treasure->match, typed ? MATCH_AUTO : MATCH_TEXT);
    assert_int_equal(treasure->tries, place->tries);
    assert_int_equal(treasure->photo, place->photo);
    assert_int_equal(treasure->tolerance, place->tolerance);
    assert_int_equal(treasure->answer_count, place->answer_count);
    for (uint16_t i = 0; i < place->answer_count; i++)
        assert_string_equal(treasure->answers[i].text, place->answers[i]);
    assert_int_equal(treasure->choice_count, place->choice_count);
    for (uint16_t i = 0; i < place->choice_count; i++)
        assert_string_equal(treasure->choices[i], place->choices[i]);
    assert_int_equal(treasure->tip_count, place->tip_count);
    for (uint16_t i = 0; i < place->tip_count; i++) {
        assert_string_equal(treasure->tips[i].text, place->tips[i].text);
        assert_int_equal(treasure->tips[i].cost, place->tips[i].cost);
    }
    assert_string_equal(treasure->after != NULL ? treasure->after : "", place->after);
}

void assert_hunt(struct import_places *places)
{
    struct import_hunt hunt;
    assert_int_equal(import_write(&hunt, places, &(struct name){"park"}, "From a test"), STATUS_OK);
    const struct definition *definition = hunt.definition;
    assert_int_equal(definition->treasure_count, places->count);
    for (uint32_t i = 0; i < places->count; i++) {
        const struct import_place *place = &places->list[i];
        const struct treasure *treasure = &definition->treasures[i];
        assert_string_equal(treasure->id.text, place->id.text);
        assert_int_equal(treasure->x, place->longitude);
        assert_int_equal(treasure->y, place->latitude);
        assert_int_equal(treasure->supply, place->supply);
        assert_quiz(treasure, place);
        assert_string_equal(treasure->hint != NULL ? treasure->hint : "", place->hint);
    }
    import_hunt_fini(&hunt);
}

static void write_summary(FILE *file, char *line)
{
    if (line != NULL)
        (void)fprintf(file, "%s\n", line);
    free(line);
}

static void write_quiz(FILE *file, const struct import_place *place)
{
    for (uint16_t i = 0; i < place->choice_count; i++)
        (void)fprintf(file, " [%s]", place->choices[i]);
    for (uint16_t i = 0; i < place->answer_count; i++)
        (void)fprintf(file, " <%s>", place->answers[i]);
    if (place->tolerance > 0)
        (void)fprintf(file, " within %g", (double)place->tolerance / 1e6);
    (void)fputs(place->photo ? " photo" : "", file);
    if (place->tries > 0)
        (void)fprintf(file, " in %u tries", (unsigned)place->tries);
    for (uint16_t i = 0; i < place->tip_count; i++)
        (void)fprintf(file, " tip %s for %u", place->tips[i].text, (unsigned)place->tips[i].cost);
    if (place->after[0] != '\0')
        (void)fprintf(file, " then %s", place->after);
}

static void write_all(FILE *file, const struct import_places *places)
{
    for (uint32_t i = 0; i < places->count; i++) {
        const struct import_place *place = &places->list[i];
        (void)fprintf(file, "%s %.4f %.4f", place->id.text, place->latitude / 1e7,
                      place->longitude / 1e7);
        if (place->radius != 30 || place->points != 10 || place->supply != 0)
            (void)fprintf(file, " %u m %u x%u", (unsigned)place->radius, (unsigned)place->points,
                          (unsigned)place->supply);
        if (place->hint[0] != '\0')
            (void)fprintf(file, " \"%s\"", place->hint);
        if (place->question[0] != '\0')
            (void)fprintf(file, " asks %s", place->question);
        write_quiz(file, place);
        if (place->note[0] != '\0')
            (void)fprintf(file, " # %s", place->note);
        (void)fputc('\n', file);
    }
    (void)fprintf(file, "(%s)\n", places->form);
    write_summary(file, summary_of_ignored(places));
    for (uint32_t i = 0; i < places->faults.listed; i++)
        (void)fprintf(file, "%u %s: %s\n", (unsigned)places->faults.list[i].line,
                      places->faults.list[i].field, places->faults.list[i].detail);
    for (uint32_t i = 0; i < places->notes.listed; i++)
        (void)fprintf(file, "%u? %s\n", (unsigned)places->notes.list[i].line,
                      places->notes.list[i].detail);
}

static char *describe(const char *bytes, size_t size, bool summarised)
{
    char *text = NULL;
    size_t length;
    struct import_places places = read_bytes(bytes, size);
    struct import_hunt hunt = {0};
    FILE *file = open_memstream(&text, &length);
    assert_non_null(file);
    if (places.count > 0 && summarised) {
        assert_int_equal(import_write(&hunt, &places, &(struct name){"park"}, ""), STATUS_OK);
        write_summary(file, summary_of_places(&places, hunt.definition));
        import_hunt_fini(&hunt);
    } else if (places.count > 0) {
        assert_hunt(&places);
    }
    write_all(file, &places);
    assert_int_equal(fclose(file), 0);
    places_fini(&places);
    return text;
}

void assert_read_bytes(const char *bytes, size_t size, const char *expected)
{
    char *all = describe(bytes, size, false);
    if (strcmp(all, expected) != 0)
        fail_msg("%.*s\ngives\n%s\nnot\n%s", size < 300 ? (int)size : 300, bytes, all, expected);
    free(all);
}

void assert_read(const char *text, const char *expected)
{
    assert_read_bytes(text, strlen(text), expected);
}

void assert_says(const char *text, const char *expected)
{
    assert_says_bytes(text, strlen(text), expected);
}

void assert_says_bytes(const char *bytes, size_t size, const char *expected)
{
    char *all = describe(bytes, size, true);
    if (strstr(all, expected) == NULL)
        fail_msg("%.*s\ngives\n%s\nwithout\n%s", size < 300 ? (int)size : 300, bytes, all,
                 expected);
    free(all);
}

void assert_rejected(const char *text, const char *reason)
{
    struct import_places places = read_bytes(text, strlen(text));
    if (places.count > 0 || places.faults.count == 0 ||
        strstr(places.faults.list[0].detail, reason) == NULL)
        fail_msg("%.300s\ngives\n%s\nand is not rejected with\n%s", text,
                 describe(text, strlen(text), false), reason);
    places_fini(&places);
}

void assert_at(const char *text, const char *expected)
{
    char found[64] = "";
    struct import_places places = read_bytes(text, strlen(text));
    if (places.count == 1 && places.faults.count == 0)
        (void)snprintf(found, sizeof found, "%.4f %.4f", places.list[0].latitude / 1e7,
                       places.list[0].longitude / 1e7);
    if (strcmp(found, expected) != 0)
        fail_msg("%.300s\ngives\n%s\nnot\n%s", text, describe(text, strlen(text), false), expected);
    places_fini(&places);
}

char *repeating(const char *before, const char *repeated, size_t count, const char *after)
{
    char *text = malloc(strlen(before) + count * strlen(repeated) + strlen(after) + 1);
    assert_non_null(text);
    char *end = stpcpy(text, before);
    for (size_t i = 0; i < count; i++)
        end = stpcpy(end, repeated);
    (void)stpcpy(end, after);
    return text;
}

/* --- Zip archives ----------------------------------------------------------------------------- */

static void put_number(FILE *file, size_t value, unsigned bytes)
{
    for (unsigned i = 0; i < bytes; i++, value >>= 8)
        (void)fputc((int)(value & 0xff), file);
}

/* Writes the fields that a local header shares with the central directory. */
static void put_header(FILE *file, const struct archived *entry, size_t packed)
{
    put_number(file, 20, 2);
    put_number(file, entry->encrypted, 2);
    put_number(file, entry->stored ? 0 : Z_DEFLATED, 2);
    put_number(file, 0x210000, 4); /* 1 January 1980 */
    put_number(file, crc32(0, (const Bytef *)entry->bytes, (uInt)entry->size), 4);
    put_number(file, packed, 4);
    put_number(file, entry->declared > 0 ? entry->declared : entry->size, 4);
    put_number(file, strlen(entry->name), 2);
    put_number(file, 0, 2);
}

static void put_entry(FILE *file, FILE *directory, const struct archived *entry)
{
    const size_t offset = (size_t)ftell(file);
    uLongf size = compressBound(entry->size);
    Bytef *deflated = malloc(size);
    assert_non_null(deflated);
    if (!entry->stored)
        assert_int_equal(compress2(deflated, &size, (const Bytef *)entry->bytes, entry->size, 1),
                         Z_OK);
    /* Zip has no use for zlib's two-byte header and its checksum. */
    const size_t packed = entry->stored ? entry->size : size - 6;
    (void)fputs("PK\3\4", file);
    put_header(file, entry, packed);
    (void)fputs(entry->name, file);
    (void)fwrite(entry->stored ? (const void *)entry->bytes : deflated + 2, 1, packed, file);
    free(deflated);
    (void)fputs("PK\1\2", directory);
    put_number(directory, 20, 2);
    put_header(directory, entry, packed);
    put_number(directory, 0, 10);
    put_number(directory, offset, 4);
    (void)fputs(entry->name, directory);
}

struct archived file_of(const char *name, const char *text)
{
    return (struct archived){.name = name, .bytes = text, .size = strlen(text)};
}

char *write_zip(const struct archived *entries, unsigned count, size_t *ret_size)
{
    char *bytes = NULL, *listing = NULL;
    size_t listed;
    FILE *file = open_memstream(&bytes, ret_size);
    FILE *directory = open_memstream(&listing, &listed);
    assert_true(file != NULL && directory != NULL);
    for (unsigned i = 0; i < count; i++)
        put_entry(file, directory, &entries[i]);
    assert_int_equal(fclose(directory), 0);
    const size_t offset = (size_t)ftell(file);
    (void)fwrite(listing, 1, listed, file);
    free(listing);
    (void)fputs("PK\5\6", file);
    put_number(file, 0, 4);
    put_number(file, count, 2);
    put_number(file, count, 2);
    put_number(file, listed, 4);
    put_number(file, offset, 4);
    put_number(file, 0, 2);
    assert_int_equal(fclose(file), 0);
    return bytes;
}
