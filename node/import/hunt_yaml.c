#include "node/import/hunt_yaml.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/base/escape.h"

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

/* 523516300 is 52.35163. */
static void write_degrees(FILE *file, int32_t value)
{
    char digits[8];
    const uint32_t size = value < 0 ? 0u - (uint32_t)value : (uint32_t)value;
    (void)snprintf(digits, sizeof digits, "%07" PRIu32, size % 10000000);
    size_t kept = 7;
    while (kept > 1 && digits[kept - 1] == '0')
        kept--;
    (void)fprintf(file, "%s%" PRIu32 ".%.*s", value < 0 ? "-" : "", size / 10000000, (int)kept,
                  digits);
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
    write_degrees(file, place->latitude);
    (void)fputs(", lon: ", file);
    write_degrees(file, place->longitude);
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

static void write_answers(FILE *file, const struct import_place *place)
{
    const char *answer = place->answers;
    for (uint16_t i = 0; i < place->answer_count; i++, answer += strlen(answer) + 1) {
        (void)fputs(i == 0 ? ",\n      answers: [" : ", ", file);
        write_quoted(file, answer);
    }
    (void)fputs(place->answer_count > 0 ? "]" : "", file);
}

/* Pages show the id of a treasure without a title. */
static bool has_own_name(const struct import_place *place)
{
    return place->name[0] != '\0' && strcmp(place->name, place->id.text) != 0;
}

static void write_place(FILE *file, const struct import_place *place, bool titles)
{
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
    write_prose(file, "hint", place->hint);
    write_prose(file, "question", place->question);
    write_answers(file, place);
    (void)fputs(" }\n", file);
}

static bool needs_level_ten(const struct import_places *places)
{
    for (uint32_t i = 0; i < places->count; i++) {
        const struct import_place *place = &places->list[i];
        if ((places_have_titles(places) && has_own_name(place)) || place->question[0] != '\0' ||
            place->answer_count > 0)
            return true;
    }
    return false;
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
    if (needs_level_ten(places))
        write_remark(file, "",
                     "Titles, questions and answers need cluster level 10. Below it, import with "
                     "--no-titles.");
    (void)fputs("hunt: ", file);
    write_id(file, hunt);
    (void)fputs(
        "\nplane: geo\n"
        "# To let players join from their phones, uncomment `join` and fill in a code of 12\n"
        "# or more letters and digits. To lead them to a treasure, give it a `hint` or\n"
        "# `shown: true`.\n"
        "# join: { code: \"\", max: 200 }\n"
        "treasures:\n",
        file);
    for (uint32_t i = 0; i < places->count; i++)
        write_place(file, &places->list[i], places_have_titles(places));
    const bool failed = ferror(file) != 0;
    if (fclose(file) == 0 && !failed)
        return text;
    free(text);
    return NULL;
}
