#include "node/import/places.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cluster/hunt/hunt_key.h"
#include "cluster/values/photo.h"
#include "node/hunts/hunt_file_section.h"
#include "node/import/place_reading.h"
#include "node/import/plain.h"
#include "node/import/quantity.h"
#include "node/import/words.h"
#include "proto/typed_code.h"

void places_report(struct hunt_faults *list, uint32_t line, const char *name,
                   struct hunt_fault fault)
{
    char shown[QUOTED_BYTES];
    const struct fault_field field = fault_field("\"%s\"", quoted(shown, name));
    hunt_fault(list, line, name[0] != '\0' ? field.text : "", fault);
}

struct hunt_fault places_cell_fault(enum cell_kind kind, const struct heading *heading)
{
    if (kind == CELL_PICTURE)
        return fault_picture_cell(heading->text);
    if (kind == CELL_DATE)
        return fault_date_cell(heading->text);
    return kind == CELL_ERROR ? fault_formula_cell(heading->text)
                              : fault_formula_cell__unsaved(heading->text);
}

/* --- Conversion ------------------------------------------------------------------------------- */

void place_reject(const struct place_reading *reading, struct hunt_fault fault)
{
    places_report(&reading->places->faults, reading->place.line, reading->place.name, fault);
}

void place_warn(const struct place_reading *reading, struct hunt_fault fault)
{
    places_report(&reading->places->notes, reading->place.line, reading->place.name, fault);
}

static const char *text_of(const struct place_reading *reading, enum place_field field)
{
    return reading->fields->texts[field].text;
}

static void read_position(struct place_reading *reading)
{
    const struct position *position = &reading->fields->position;
    reading->places->at_zero += position->zero;
    reading->places->too_large += position->too_large;
    if (position->state == POSITION_INVALID) {
        place_reject(reading, position->problem);
    } else if (position->state == POSITION_FOUND) {
        reading->place.latitude = position->latitude;
        reading->place.longitude = position->longitude;
        reading->place.decimals = position->decimals;
        reading->places->commas |= position->comma;
        if (position->remark != NULL)
            place_warn(reading, position->remark());
        if (position->decimals == 0)
            place_warn(reading, fault_whole_degrees());
    } else {
        reading->place.placeless = true;
    }
}

/* An empty field leaves the value unchanged. */
static void read_number(struct place_reading *reading, enum place_field field, struct limits limits,
                        uint32_t *ret_value)
{
    static const char *const names[PLACE_SINGLE_FIELDS] = {[PLACE_FIELD_RADIUS] = "radius",
                                                           [PLACE_FIELD_POINTS] = "points",
                                                           [PLACE_FIELD_SUPPLY] = "supply"};
    const struct field_text *raw = &reading->fields->texts[field];
    const struct quantity_style style = {.decimal_mark =
                                             reading->fields->position.comma ? ',' : '.',
                                         .literal = raw->kind == CELL_NUMBER,
                                         .unit_um = raw->heading.unit_um};
    const bool length = field == PLACE_FIELD_RADIUS;
    char shown[QUOTED_BYTES];
    struct quantity quantity;
    if (raw->heading.certainty == HEADING_WEAK ? !fields_is_given(raw->text)
                                               : plain_is_blank(raw->text))
        return;
    (void)quoted(shown, raw->text);
    const enum status status = length ? quantity_read_length(raw->text, &style, &quantity)
                                      : quantity_read_count(raw->text, &style, &quantity);
    if (status == STATUS_CONFLICT) {
        place_reject(reading, fault_unclear_radius(shown));
    } else if (status != STATUS_OK || quantity.value < limits.low || quantity.value > limits.high) {
        place_reject(reading, length ? fault_invalid_radius(limits.low, limits.high, shown)
                              : field == PLACE_FIELD_POINTS
                                  ? fault_invalid_points(limits.low, limits.high, shown)
                                  : fault_invalid_supply(limits.low, limits.high, shown));
    } else {
        *ret_value = (uint32_t)quantity.value;
        if (quantity.uncertain)
            place_warn(reading, fault_doubtful_number(names[field], shown, *ret_value));
    }
}

void place_copy_clean(char *out, size_t size, const char *text, const char *kept)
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
    place_copy_clean(out, PLACE_TEXT_BYTES - (fits ? 0 : strlen(dots)), text, "");
    if (!fits)
        memcpy(out + strlen(out), dots, sizeof dots);
}

static void read_note(struct place_reading *reading)
{
    char text[QUOTED_BYTES + 2 + PLACE_FIELD_BYTES];
    const char *reference = reading->fields->reference;
    const char *note = text_of(reading, PLACE_FIELD_NOTE);
    (void)snprintf(text, sizeof text, "%s%s%s", reference,
                   reference[0] != '\0' && note[0] != '\0' ? ": " : "", note);
    copy_line(reading->place.note, text);
}

bool place_is_missing_value(const char *text)
{
    return words_lists(
        " #N/A #REF! #VALUE! #DIV/0! #NAME? #NUM! #NULL! #SPILL! #CALC! #ERROR! #NV #BEZUG! #WERT! "
        "#ZAHL! #ÜBERLAUF! #VALEUR! #NOM? #NOMBRE! #NUL! #N/D #¡REF! #¡VALOR! #¡DIV/0! #¿NOMBRE? "
        "#¡NUM! #¡NULO! #RIF! #VALORE! #NOME? #VALOR! #NÚM! #N/B #VERW! #WAARDE! #NAAM? #GETAL! "
        "#DEEL/0! #SAKNAS! #I/T #Н/Д #ССЫЛКА! #ЗНАЧ! #ИМЯ? #ЧИСЛО! #ДЕЛ/0! ",
        text);
}

static void read_code(struct place_reading *reading)
{
    char shown[QUOTED_BYTES];
    const char *text = text_of(reading, PLACE_FIELD_CODE);
    struct code_fault fault;
    if (place_is_missing_value(text) || strcasecmp(text, "n/a") == 0)
        place_reject(reading, fault_missing_value__code(quoted(shown, text)));
    else if (text[0] != '\0' &&
             typed_code_read(&reading->place.code, text, strlen(text), &fault) != STATUS_OK)
        place_reject(reading, fault_invalid_code__cell(quoted(shown, text), fault.text));
}

/* A hint under a heading that may mean something else does not cost the place. */
static void read_hint(struct place_reading *reading)
{
    const struct field_text *raw = &reading->fields->texts[PLACE_FIELD_HINT];
    if (strlen(raw->text) <= HINT_BYTES_MAX)
        place_copy_clean(reading->place.hint, sizeof reading->place.hint, raw->text, "\n\t");
    else if (raw->heading.certainty == HEADING_SURE)
        place_reject(reading, fault_text_too_long("hint", HINT_BYTES_MAX));
    else
        place_warn(reading, fault_hint_dropped(HINT_BYTES_MAX));
}

bool place_omits(const struct place_reading *reading, const struct field_text *field)
{
    if (reading->places->no_titles)
        ignored_add_name(&reading->places->ignored, field->heading.text);
    return reading->places->no_titles;
}

/* Warns of doubtful cells. Returns false after reporting the first whose content is lost. */
static bool check_cells(const struct place_reading *reading, const struct field_text *cells,
                        unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        if (!cell_is_readable(cells[i].kind)) {
            place_reject(reading, places_cell_fault(cells[i].kind, &cells[i].heading));
            return false;
        }
        if (cells[i].doubt != NULL)
            place_warn(reading, cells[i].doubt(cells[i].heading.text));
    }
    return true;
}

/* Without a position, only a code, an answer or a photo can find the place. */
static void check_findable(struct place_reading *reading)
{
    const struct import_place *place = &reading->place;
    if (code_given(&place->code) || place->answer_count > 0 || place->photo)
        return;
    if (place->placeless)
        place_reject(reading, place->question[0] != '\0' ? fault_question_without_answers__cell()
                                                         : fault_no_position());
    else if (place->question[0] != '\0')
        place_warn(reading, fault_question_without_answers__cell());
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

static void read_values(struct place_reading *reading)
{
    struct import_place *place = &reading->place;
    read_note(reading);
    read_position(reading);
    read_code(reading);
    read_number(reading, PLACE_FIELD_RADIUS, (struct limits){RADIUS_MIN, RADIUS_MAX},
                &place->radius);
    read_number(reading, PLACE_FIELD_POINTS, (struct limits){0, POINTS_MAX}, &place->points);
    read_number(reading, PLACE_FIELD_SUPPLY, (struct limits){SUPPLY_MIN, SUPPLY_MAX},
                &place->supply);
    read_hint(reading);
    place_read_question(reading);
    place_read_photo(reading);
    place_read_help(reading);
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

json_t *places_append(json_t *list, json_t *item)
{
    if (json_array_append_new(list, item) == 0)
        return list;
    json_decref(list);
    return NULL;
}

static json_t *texts_json(const char (*texts)[ANSWER_BYTES_MAX + 1], unsigned count)
{
    json_t *list = count > 0 ? json_array() : NULL;
    for (unsigned i = 0; i < count; i++)
        list = places_append(list, json_string(texts[i]));
    return list;
}

static json_t *tips_json(const struct import_place *place)
{
    json_t *list = place->tip_count > 0 ? json_array() : NULL;
    for (unsigned i = 0; i < place->tip_count; i++)
        list = places_append(list, json_pack("{s:s, s:I}", "text", place->tips[i].text, "cost",
                                             (json_int_t)place->tips[i].cost));
    return list;
}

static json_t *unless_zero(uint32_t number)
{
    return number > 0 ? json_integer(number) : NULL;
}

/* The place as far as it was understood. */
static json_t *row_json(const struct import_place *place, bool imported)
{
    const bool placed = place->latitude != 0 || place->longitude != 0;
    const uint32_t tries = place->photo ? PHOTO_TRIES_DEFAULT : place->choice_count > 0;
    const double tolerance = (double)place->tolerance / HUNT_KEY_DECIMAL_UNIT;
    /* clang-format off */
    return json_pack(
        "{s:I, s:b, s:s*, s:s*, s:s*, s:o*, s:o*, s:o*, s:o*, s:o*, s:o*, s:s*, s:s*, s:o*, s:o*, "
        "s:o*, s:o*, s:o*}",
        "line", (json_int_t)place->line,
        "imported", imported,
        "name", places_unless_empty(place->name),
        "hint", places_unless_empty(place->hint),
        "question", places_unless_empty(place->question),
        "answers", texts_json(place->answers, place->answer_count),
        "choices", texts_json(place->choices, place->choice_count),
        "tolerance", place->tolerance > 0 ? json_real(tolerance) : NULL,
        "photo", place->photo ? json_true() : NULL,
        "tries", unless_zero(place->tries > 0 ? place->tries : tries),
        "tips", tips_json(place),
        "after", places_unless_empty(place->after),
        "code", places_unless_empty(place->code.text),
        "points", imported ? json_integer(place->points) : NULL,
        "supply", unless_zero(place->supply),
        "lat", placed ? json_real(place->latitude / 1e7) : NULL,
        "lon", placed ? json_real(place->longitude / 1e7) : NULL,
        "radius", placed ? json_integer(place->radius) : NULL);
    /* clang-format on */
}

static enum status list_row(struct import_places *places, const struct import_place *place,
                            bool valid)
{
    if (place->row >= PLACES_ROWS_MAX && (!valid || places->count >= TREASURES_MAX))
        return STATUS_OK;
    places->rows =
        places_append(places->rows != NULL ? places->rows : json_array(), row_json(place, false));
    return places->rows != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

enum status places_list_imported(struct import_places *places)
{
    for (uint32_t i = 0; i < places->count; i++) {
        const struct import_place *place = &places->list[i];
        if (json_array_set_new(places->rows, place->row, row_json(place, true)) != 0)
            return STATUS_NO_MEMORY;
    }
    return STATUS_OK;
}

enum status places_reject_line(struct import_places *places, uint32_t line, struct hunt_fault fault)
{
    const struct import_place place = {.line = line, .row = json_array_size(places->rows)};
    hunt_fault(&places->faults, line, "", fault);
    return list_row(places, &place, false);
}

enum status places_add(struct import_places *places, struct place_fields *fields)
{
    if (fields->position.state == POSITION_SHAPE) {
        places->ignored.counts[IGNORED_SHAPE]++;
        return STATUS_OK;
    }
    const uint32_t faults = places->faults.count;
    struct place_reading reading = {
        .places = places,
        .fields = fields,
        .place = {.line = fields->line,
                  .number = ++places->seen,
                  .ordinal = places->count + places->at_zero + 1,
                  .row = json_array_size(places->rows),
                  .radius = places->radius,
                  .points = places->points,
                  .label = fields->label},
    };
    struct import_place *place = &reading.place;
    copy_line(place->name, text_of(&reading, PLACE_FIELD_NAME));
    if (!fields->planned)
        fields_propose(fields, &places->request);
    if (is_bare_total(fields))
        place_reject(&reading, fault_row_of_totals());
    else if (fields->crowded)
        place_reject(&reading, fault_too_many_answers__cells(PLACE_LISTED_MAX));
    else if (check_cells(&reading, fields->texts, PLACE_SINGLE_FIELDS) &&
             check_cells(&reading, fields->listed, fields->listed_count))
        read_values(&reading);
    if (places->faults.count == faults)
        check_findable(&reading);
    const enum status status = list_row(places, place, places->faults.count == faults);
    if (status != STATUS_OK || places->faults.count > faults)
        return status;
    if (fields->hidden)
        place_warn(&reading, fault_hidden_row());
    return add(places, place);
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
    json_decref(places->tables);
    json_decref(places->rows);
    json_decref(places->questions);
    json_decref(places->ask.options);
    hunt_faults_fini(&places->faults);
    hunt_faults_fini(&places->notes);
    *places = (struct import_places){0};
}
