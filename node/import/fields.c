#include "node/import/fields.h"

#include <string.h>

#include "cluster/hunt/definition.h"

void fields_begin(struct place_fields *fields, uint32_t line, struct ignored *ignored)
{
    fields->line = line;
    fields->ignored = ignored;
    fields->position = (struct position){0};
    fields->reference[0] = '\0';
    fields->label = AGGREGATE_NONE;
    for (unsigned i = 0; i < PLACE_TEXT_FIELDS; i++)
        fields_set(fields, (enum place_field)i, "");
}

/* Returns the length of a leading space, including the no-break space that web pages use. */
static size_t space_at(const char *text)
{
    if (text[0] != '\0' && strchr(" \t\n", text[0]) != NULL)
        return 1;
    return strncmp(text, "\xc2\xa0", 2) == 0 ? 2 : 0;
}

static size_t space_before(const char *text, size_t length)
{
    if (length >= 2 && memcmp(text + length - 2, "\xc2\xa0", 2) == 0)
        return 2;
    return length > 0 && strchr(" \t\n", text[length - 1]) != NULL ? 1 : 0;
}

static void copy_trimmed(char out[PLACE_FIELD_BYTES], const char *text)
{
    for (size_t bytes; (bytes = space_at(text)) > 0;)
        text += bytes;
    size_t length = strlen(text);
    for (size_t bytes; (bytes = space_before(text, length)) > 0;)
        length -= bytes;
    if (length >= PLACE_FIELD_BYTES)
        length = utf8_prefix(text, PLACE_FIELD_BYTES - 1);
    memcpy(out, text, length);
    out[length] = '\0';
}

/* Returns the text field that this text supplies, or PLACE_FIELD_NONE. */
static enum place_field choose_field(const struct heading *heading, const char *text)
{
    const size_t digits = strspn(text, "0123456789");
    if (heading->field == PLACE_FIELD_POSITION && heading->rank > 0)
        return PLACE_FIELD_NAME;
    if (heading->field >= PLACE_TEXT_FIELDS)
        return PLACE_FIELD_NONE;
    if (heading->certainty == HEADING_SURE || heading->field == PLACE_FIELD_NOTE)
        return heading->field;
    /* "Indice" is a clue or an index, and "Puntos" a score or a list of places. */
    if (heading->field == PLACE_FIELD_HINT)
        return text[digits] != '\0' ? PLACE_FIELD_HINT : PLACE_FIELD_NONE;
    return heading->field != PLACE_FIELD_CODE && digits > 0 ? heading->field : PLACE_FIELD_NONE;
}

void fields_offer(struct place_fields *fields, const struct heading *heading, const char *text,
                  bool literal)
{
    char trimmed[PLACE_FIELD_BYTES];
    copy_trimmed(trimmed, text);
    if (trimmed[0] == '\0')
        return;
    const enum place_field field = choose_field(heading, trimmed);
    struct field_text *kept = &fields->texts[field];
    const bool taken = kept->text[0] != '\0';
    const bool wins = field != PLACE_FIELD_NONE && (!taken || heading->rank < kept->heading.rank);
    if (field == PLACE_FIELD_NONE || (taken && strcmp(kept->text, trimmed) != 0))
        ignored_add_name(fields->ignored, wins ? kept->heading.text : heading->text);
    if (!wins)
        return;
    memcpy(kept->text, trimmed, strlen(trimmed) + 1);
    kept->heading = *heading;
    kept->literal = literal;
}

void fields_set(struct place_fields *fields, enum place_field field, const char *text)
{
    copy_trimmed(fields->texts[field].text, text);
    fields->texts[field].heading = (struct heading){0};
    fields->texts[field].literal = false;
}
