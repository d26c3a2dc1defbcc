#include "node/import/hunt_yaml.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "cluster/base/check.h"
#include "node/base/escape.h"
#include "proto/typed_code.h"

#define DEGREE_DECIMALS    7
#define TOLERANCE_DECIMALS 6
#define JOIN_CODE_LENGTH   16

/* Characters that YAML parsers reject, or treat as line breaks or delimiters. */
static const struct {
    const char *character, *escape;
} escapes[] = {
    {"\"", "\\\""},
    {"\\", "\\\\"},
    {"\n", "\\n"},
    {"\t", "\\t"},
    {"\xe2\x80\xa8", "\\L"},
    {"\xe2\x80\xa9", "\\P"},
    {"\xef\xbb\xbf", "\\uFEFF"},
    {"\xef\xbf\xbe", "\\uFFFE"},
    {"\xef\xbf\xbf", "\\uFFFF"},
};

#define ESCAPES (sizeof escapes / sizeof escapes[0])

static size_t find_escape(const char *text)
{
    size_t i = 0;
    while (i < ESCAPES && strncmp(text, escapes[i].character, strlen(escapes[i].character)) != 0)
        i++;
    return i;
}

/* Writes the next character, and advances past it. The file is often printed on a terminal. */
static void write_escaped(FILE *file, const char **text)
{
    const struct escaped_character next = escape_next(text);
    (void)fputs(next.text, file);
}

static void write_quoted(FILE *file, const char *text)
{
    (void)fputc('"', file);
    while (*text != '\0') {
        const size_t i = find_escape(text);
        if (i < ESCAPES) {
            (void)fputs(escapes[i].escape, file);
            text += strlen(escapes[i].character);
        } else {
            write_escaped(file, &text);
        }
    }
    (void)fputc('"', file);
}

/* Writes the text as a single comment line, whatever it contains. */
static void write_remark(FILE *file, const char *indent, const char *text)
{
    if (text[0] == '\0')
        return;
    (void)fprintf(file, "%s# ", indent);
    while (*text != '\0') {
        const size_t i = find_escape(text);
        const bool plain =
            i == ESCAPES || escapes[i].character[0] == '"' || escapes[i].character[0] == '\\';
        if (plain) {
            write_escaped(file, &text);
        } else {
            (void)fputc(' ', file);
            text += strlen(escapes[i].character);
        }
    }
    (void)fputc('\n', file);
}

/* 523516300 with 7 decimals is 52.35163. */
static void write_decimal(FILE *file, int64_t value, int decimals)
{
    char digits[24];
    const int whole =
        snprintf(digits, sizeof digits, "%0*lld", decimals + 1, llabs(value)) - decimals;
    while (decimals > 1 && digits[whole + decimals - 1] == '0')
        decimals--;
    (void)fprintf(file, "%s%.*s.%.*s", value < 0 ? "-" : "", whole, digits, decimals,
                  digits + whole);
}

/* An unquoted `null` would mean that the id is absent. */
static void write_id(FILE *file, const struct name *id)
{
    const bool null = strcmp(id->text, "null") == 0;
    (void)fprintf(file, null ? "\"%s\"" : "%s", id->text);
}

static void write_site(FILE *file, const struct import_place *place)
{
    (void)fputs(", at: { lat: ", file);
    write_decimal(file, place->latitude, DEGREE_DECIMALS);
    (void)fputs(", lon: ", file);
    write_decimal(file, place->longitude, DEGREE_DECIMALS);
    (void)fprintf(file, " }, radius: %" PRIu32, place->radius);
}

/* Writes a member on a line of its own, unless the text is empty. */
static void write_prose(FILE *file, const char *key, const char *text)
{
    if (text[0] == '\0')
        return;
    (void)fprintf(file, ",\n      %s: ", key);
    write_quoted(file, text);
}

static void write_texts(FILE *file, const char *key, const char (*texts)[ANSWER_BYTES_MAX + 1],
                        unsigned count)
{
    if (count == 0)
        return;
    (void)fprintf(file, ",\n      %s: [", key);
    for (unsigned i = 0; i < count; i++) {
        (void)fputs(i > 0 ? ", " : "", file);
        write_quoted(file, texts[i]);
    }
    (void)fputc(']', file);
}

static void write_help(FILE *file, const struct import_place *place)
{
    for (uint16_t i = 0; i < place->tip_count; i++) {
        (void)fputs(i == 0 ? ",\n      tips: [{ text: " : ",\n             { text: ", file);
        write_quoted(file, place->tips[i].text);
        (void)fprintf(file, ", cost: %" PRIu32 " }", place->tips[i].cost);
    }
    (void)fputs(place->tip_count > 0 ? "]" : "", file);
    write_prose(file, "after", place->after);
}

static void write_question(FILE *file, const struct import_place *place)
{
    write_prose(file, "question", place->question);
    write_texts(file, "choices", place->choices, place->choice_count);
    write_texts(file, "answers", place->answers, place->answer_count);
    if (place->answer_count > 0 && place->choice_count == 0)
        (void)fputs(", match: auto", file);
    if (place->tolerance > 0) {
        (void)fputs(", tolerance: ", file);
        write_decimal(file, place->tolerance, TOLERANCE_DECIMALS);
    }
}

/* Pages show the id of a treasure without a title. */
static bool has_own_name(const struct import_place *place)
{
    return place->name[0] != '\0' && strcmp(place->name, place->id.text) != 0;
}

static void write_place(FILE *file, const struct import_places *places,
                        const struct import_place *place)
{
    const bool titles = places_have_titles(places);
    if (has_own_name(place) && !titles)
        write_remark(file, "  ", place->name);
    write_remark(file, "  ", place->note);
    (void)fputs("  - { id: ", file);
    write_id(file, &place->id);
    if (has_own_name(place) && titles) {
        (void)fputs(", title: ", file);
        write_quoted(file, place->name);
    }
    if (code_given(&place->code))
        (void)fprintf(file, ", code: \"%s\"", place->code.text);
    if (!place->placeless)
        write_site(file, place);
    (void)fprintf(file, ", points: %" PRIu32, place->points);
    if (place->supply > 0)
        (void)fprintf(file, ", supply: %" PRIu32, place->supply);
    if (place->tries > 0)
        (void)fprintf(file, ", tries: %" PRIu32, place->tries);
    (void)fputs(place->photo ? ", photo: true" : "", file);
    write_prose(file, "hint", place->hint);
    write_question(file, place);
    write_help(file, place);
    (void)fputs(" }\n", file);
}

/* A hunt with a photo task is invalid without `join`, and a fixed code would be no secret. */
static void write_join(FILE *file, const struct import_places *places)
{
    static const char characters[] = GENERATED_CODE_CHARACTERS;
    bool photos = false;
    for (uint32_t i = 0; i < places->count; i++)
        photos |= places->list[i].photo;
    if (!photos) {
        (void)fputs(
            "# To let players join from their phones, uncomment `join` and fill in a code of 12\n"
            "# or more letters and digits. To lead them to a treasure, give it a `hint` or\n"
            "# `shown: true`.\n"
            "# join: { code: \"\", max: 200 }\n",
            file);
        return;
    }
    CHECK(sodium_init() >= 0);
    (void)fputs("# Photo tasks need `join` and a photo store. This code is random.\n"
                "join: { code: \"",
                file);
    for (unsigned i = 0; i < JOIN_CODE_LENGTH; i++)
        (void)fputc(characters[randombytes_uniform(sizeof characters - 1)], file);
    (void)fputs("\", max: 200 }\n", file);
}

char *hunt_yaml_write(const struct import_places *places, const struct name *hunt,
                      const char *source, size_t *ret_size)
{
    char *text = NULL;
    CHECK(places->count > 0);
    CHECK(places->count <= TREASURES_MAX);
    FILE *file = open_memstream(&text, ret_size);
    if (file == NULL)
        return NULL;
    write_remark(file, "", source);
    (void)fputs("hunt: ", file);
    write_id(file, hunt);
    (void)fputs("\nplane: geo\n", file);
    write_join(file, places);
    (void)fputs("treasures:\n", file);
    for (uint32_t i = 0; i < places->count; i++)
        write_place(file, places, &places->list[i]);
    const bool failed = ferror(file) != 0;
    if (fclose(file) == 0 && !failed)
        return text;
    free(text);
    return NULL;
}
