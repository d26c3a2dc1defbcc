#include "node/import/places.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cluster/hunt/definition.h"
#include "node/hunts/hunt_file_section.h"
#include "node/import/plain.h"
#include "node/import/quantity.h"
#include "proto/answer_code.h"
#include "proto/typed_code.h"

void places_report(struct hunt_faults *list, uint32_t line, const char *name,
                   struct hunt_fault fault)
{
    char shown[QUOTED_BYTES];
    const struct fault_field field = fault_field("\"%s\"", quoted(shown, name));
    hunt_fault(list, line, name[0] != '\0' ? field.text : "", fault);
}

/* --- Conversion ------------------------------------------------------------------------------- */

/* The place being converted. */
struct places_reading {
    struct import_places *places;
    const struct place_fields *fields;
    struct import_place place;
};

static void reject(const struct places_reading *reading, struct hunt_fault fault)
{
    places_report(&reading->places->faults, reading->place.line, reading->place.name, fault);
}

static void warn(const struct places_reading *reading, struct hunt_fault fault)
{
    places_report(&reading->places->notes, reading->place.line, reading->place.name, fault);
}

static const char *text_of(const struct places_reading *reading, enum place_field field)
{
    return reading->fields->texts[field].text;
}

/* Returns a question or answers, or "" if the cell is blank or they are not wanted. */
static const char *riddle_text(const struct places_reading *reading, enum place_field field)
{
    const struct field_text *raw = &reading->fields->texts[field];
    if (reading->places->no_titles && raw->text[0] != '\0')
        ignored_add_name(&reading->places->ignored, raw->heading.text);
    return reading->places->no_titles || strcmp(raw->text, "-") == 0 ? "" : raw->text;
}

static void read_position(struct places_reading *reading)
{
    const struct position *position = &reading->fields->position;
    reading->places->at_zero += position->zero;
    reading->places->too_large += position->too_large;
    if (position->state == POSITION_INVALID) {
        reject(reading, position->problem);
    } else if (position->state == POSITION_FOUND) {
        reading->place.latitude = position->latitude;
        reading->place.longitude = position->longitude;
        reading->places->commas |= position->comma;
        if (position->remark != NULL)
            warn(reading, position->remark());
        if (position->decimals == 0)
            warn(reading, fault_whole_degrees());
    } else if (text_of(reading, PLACE_FIELD_CODE)[0] != '\0' ||
               riddle_text(reading, PLACE_FIELD_ANSWERS)[0] != '\0') {
        reading->place.placeless = true;
    } else {
        reject(reading, fault_no_position());
    }
}

/* An empty field leaves the value unchanged. */
static void read_number(struct places_reading *reading, enum place_field field,
                        struct limits limits, uint32_t *ret_value)
{
    static const char *const names[PLACE_TEXT_FIELDS] = {[PLACE_FIELD_RADIUS] = "radius",
                                                         [PLACE_FIELD_POINTS] = "points",
                                                         [PLACE_FIELD_SUPPLY] = "supply"};
    const struct field_text *raw = &reading->fields->texts[field];
    const struct quantity_style style = {.decimal_mark =
                                             reading->fields->position.comma ? ',' : '.',
                                         .literal = raw->literal,
                                         .unit_um = raw->heading.unit_um};
    const bool length = field == PLACE_FIELD_RADIUS;
    char shown[QUOTED_BYTES];
    struct quantity quantity;
    if (plain_is_blank(raw->text))
        return;
    (void)quoted(shown, raw->text);
    const enum status status = length ? quantity_read_length(raw->text, &style, &quantity)
                                      : quantity_read_count(raw->text, &style, &quantity);
    if (status == STATUS_CONFLICT) {
        reject(reading, fault_unclear_radius(shown));
    } else if (status != STATUS_OK || quantity.value < limits.low || quantity.value > limits.high) {
        reject(reading, length ? fault_invalid_radius(limits.low, limits.high, shown)
                        : field == PLACE_FIELD_POINTS
                            ? fault_invalid_points(limits.low, limits.high, shown)
                            : fault_invalid_supply(limits.low, limits.high, shown));
    } else {
        *ret_value = (uint32_t)quantity.value;
        if (quantity.uncertain)
            warn(reading, fault_doubtful_number(names[field], shown, *ret_value));
    }
}

/* Copies the text, truncated to fit. Control characters become spaces, except those in `kept`. */
static void copy_clean(char *out, size_t size, const char *text, const char *kept)
{
    size_t used = 0;
    const size_t length = utf8_prefix(text, strlen(text));
    const size_t capacity = length < size ? length : utf8_prefix(text, size - 1);
    for (size_t at = 0; at < capacity; at++) {
        const unsigned char byte = (unsigned char)text[at];
        const bool wide = byte == 0xc2 && (unsigned char)text[at + 1] < 0xa0;
        const bool control = (byte < 0x20 && strchr(kept, text[at]) == NULL) || byte == 0x7f;
        out[used++] = (char)(control || wide ? ' ' : byte);
        at += wide;
    }
    out[used] = '\0';
}

/* Copies one line for a title or a YAML comment, and marks where it is truncated. */
static void copy_line(char out[PLACE_TEXT_BYTES], const char *text)
{
    static const char dots[] = "...";
    const bool fits = strlen(text) < PLACE_TEXT_BYTES;
    copy_clean(out, PLACE_TEXT_BYTES - (fits ? 0 : strlen(dots)), text, "");
    if (!fits)
        memcpy(out + strlen(out), dots, sizeof dots);
}

static void read_note(struct places_reading *reading)
{
    char text[QUOTED_BYTES + 2 + PLACE_FIELD_BYTES];
    const char *reference = reading->fields->reference;
    const char *note = text_of(reading, PLACE_FIELD_NOTE);
    (void)snprintf(text, sizeof text, "%s%s%s", reference,
                   reference[0] != '\0' && note[0] != '\0' ? ": " : "", note);
    copy_line(reading->place.note, text);
}

/* Matches `n/a` and a spreadsheet's errors, such as #N/A, #NV and #REF!, which folding would turn
 * into codes. */
static bool is_missing_value(const char *text)
{
    return strcasecmp(text, "n/a") == 0 ||
           (text[0] == '#' && text[1] != '\0' && strpbrk(text, "123456789") == NULL);
}

static void read_code(struct places_reading *reading)
{
    char shown[QUOTED_BYTES];
    const char *text = text_of(reading, PLACE_FIELD_CODE);
    struct code_fault fault;
    if (is_missing_value(text))
        reject(reading, fault_missing_value__code(quoted(shown, text)));
    else if (text[0] != '\0' &&
             typed_code_read(&reading->place.code, text, strlen(text), &fault) != STATUS_OK)
        reject(reading, fault_invalid_code__cell(quoted(shown, text), fault.text));
}

/* A hint under a heading that may mean something else does not cost the place. */
static void read_hint(struct places_reading *reading)
{
    const struct field_text *raw = &reading->fields->texts[PLACE_FIELD_HINT];
    if (strlen(raw->text) <= HINT_BYTES_MAX)
        copy_clean(reading->place.hint, sizeof reading->place.hint, raw->text, "\n\t");
    else if (raw->heading.certainty == HEADING_SURE)
        reject(reading, fault_text_too_long("hint", HINT_BYTES_MAX));
    else
        warn(reading, fault_hint_dropped(HINT_BYTES_MAX));
}

static void read_question(struct places_reading *reading)
{
    const char *text = riddle_text(reading, PLACE_FIELD_QUESTION);
    if (strlen(text) > QUESTION_BYTES_MAX)
        reject(reading, fault_text_too_long("question", QUESTION_BYTES_MAX));
    else
        copy_clean(reading->place.question, sizeof reading->place.question, text, "\n\t");
}

/* Returns false after reporting an error. */
static bool check_answer(struct places_reading *reading, const char *answer)
{
    char shown[QUOTED_BYTES];
    struct code code;
    const enum status status = answer_code(&code, &reading->place.id, answer, strlen(answer));
    (void)quoted(shown, answer);
    if (status == STATUS_TOO_LARGE)
        reject(reading, fault_text_too_long__answer(shown, ANSWER_BYTES_MAX));
    else if (status != STATUS_OK)
        reject(reading, fault_empty_answer__item(shown));
    else if (answer[0] == '#' && isupper((unsigned char)answer[1]) && is_missing_value(answer))
        reject(reading, fault_missing_value__answer(shown));
    else if (reading->place.answer_count == ANSWERS_MAX)
        reject(reading, fault_too_many_answers(ANSWERS_MAX));
    else
        return true;
    return false;
}

/* Commas and slashes do not separate answers, because many answers contain them. */
static void read_answers(struct places_reading *reading)
{
    struct import_place *place = &reading->place;
    const char *text = riddle_text(reading, PLACE_FIELD_ANSWERS);
    if (text[0] != '\0' && code_given(&place->code)) {
        warn(reading, fault_answer_dropped());
        return;
    }
    if (strlen(text) > QUESTION_BYTES_MAX) {
        reject(reading, fault_text_too_long__answers(QUESTION_BYTES_MAX));
        return;
    }
    char cell[PLACE_FIELD_BYTES], *rest = NULL, *out = place->answers;
    copy_clean(cell, sizeof cell, text, "\n");
    for (char *answer = strtok_r(cell, ";|\n", &rest); answer != NULL;
         answer = strtok_r(NULL, ";|\n", &rest)) {
        answer += strspn(answer, " ");
        for (size_t end = strlen(answer); end > 0 && answer[end - 1] == ' '; end--)
            answer[end - 1] = '\0';
        if (answer[0] == '\0')
            continue;
        if (!check_answer(reading, answer))
            return;
        out = stpcpy(out, answer) + 1;
        place->answer_count++;
    }
    if (text[0] != '\0' && place->answer_count == 0)
        reject(reading, fault_empty_answer__cell());
}

/* Detects a total row by its lack of a position; review.c finds those that have one. In a table of
 * codes, its code is a count. */
static bool is_bare_total(const struct place_fields *fields)
{
    const char *code = fields->texts[PLACE_FIELD_CODE].text;
    return fields->label != AGGREGATE_NONE && fields->position.state != POSITION_FOUND &&
           (code[strspn(code, "0123456789")] == '\0' ||
            fields->texts[PLACE_FIELD_NAME].text[0] == '\0');
}

static enum status add(struct import_places *places, const struct import_place *place)
{
    if (places->count < TREASURES_MAX && places->count == places->capacity) {
        const uint32_t capacity = places->capacity > 0 ? places->capacity * 2 : 16;
        struct import_place *list = realloc(places->list, capacity * sizeof *list);
        if (list == NULL)
            return STATUS_NO_MEMORY;
        places->list = list;
        places->capacity = capacity;
    }
    if (places->count < TREASURES_MAX)
        places->list[places->count] = *place;
    places->count++;
    return STATUS_OK;
}

enum status places_take(struct import_places *places, const struct place_fields *fields)
{
    if (fields->position.state == POSITION_SHAPE) {
        places->ignored.counts[IGNORED_SHAPE]++;
        return STATUS_OK;
    }
    const uint32_t faults = places->faults.count;
    struct places_reading reading = {
        .places = places,
        .fields = fields,
        .place = {.line = fields->line,
                  .number = ++places->seen,
                  .ordinal = places->count + places->at_zero + 1,
                  .radius = places->radius,
                  .points = places->points,
                  .label = fields->label},
    };
    struct import_place *place = &reading.place;
    copy_line(place->name, text_of(&reading, PLACE_FIELD_NAME));
    if (is_bare_total(fields)) {
        reject(&reading, fault_row_of_totals());
        return STATUS_OK;
    }
    read_note(&reading);
    read_position(&reading);
    read_code(&reading);
    read_number(&reading, PLACE_FIELD_RADIUS, (struct limits){RADIUS_MIN, RADIUS_MAX},
                &place->radius);
    read_number(&reading, PLACE_FIELD_POINTS, (struct limits){0, POINTS_MAX}, &place->points);
    read_number(&reading, PLACE_FIELD_SUPPLY, (struct limits){SUPPLY_MIN, SUPPLY_MAX},
                &place->supply);
    read_hint(&reading);
    read_question(&reading);
    read_answers(&reading);
    return places->faults.count > faults ? STATUS_OK : add(places, place);
}

/* --- The list --------------------------------------------------------------------------------- */

void places_skip(struct import_places *places, const struct place_fields *fields)
{
    places->ignored.counts[IGNORED_UNPLACED]++;
    places_report(&places->notes, fields->line, fields->texts[PLACE_FIELD_NAME].text,
                  fault_no_position__pin());
}

void places_add_form(struct import_places *places, const char *what)
{
    const size_t used = strlen(places->form);
    if (strstr(places->form, what) != NULL)
        return;
    (void)snprintf(places->form + used, sizeof places->form - used, "%s%s", used > 0 ? ", " : "",
                   what);
}

void places_fini(struct import_places *places)
{
    free(places->list);
    hunt_faults_fini(&places->faults);
    hunt_faults_fini(&places->notes);
    *places = (struct import_places){0};
}
