#include "node/import/places.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/definition.h"
#include "node/hunts/hunt_file_scalar.h"
#include "node/hunts/hunt_file_section.h"
#include "node/import/angle.h"
#include "node/import/plain.h"
#include "node/import/slug.h"

/* --- Raw fields ------------------------------------------------------------------------------- */

void place_begin(struct place_fields *fields, uint32_t line)
{
    fields->line = line;
    for (unsigned i = 0; i < PLACE_FIELD_COUNT; i++) {
        fields->ranks[i] = 0;
        fields->texts[i][0] = '\0';
    }
}

/* Returns the length of a leading space, including the no-break space that web pages use. */
static size_t space_at(const char *text, size_t length)
{
    if (length > 0 && strchr(" \t\n", text[0]) != NULL)
        return 1;
    return length >= 2 && memcmp(text, "\xc2\xa0", 2) == 0 ? 2 : 0;
}

static size_t space_before(const char *text, size_t length)
{
    if (length >= 2 && memcmp(text + length - 2, "\xc2\xa0", 2) == 0)
        return 2;
    return length > 0 && strchr(" \t\n", text[length - 1]) != NULL ? 1 : 0;
}

static void put_text(char out[PLACE_FIELD_BYTES], const char *text, size_t length)
{
    const size_t kept =
        length < PLACE_FIELD_BYTES ? length : utf8_prefix(text, PLACE_FIELD_BYTES - 1);
    memcpy(out, text, kept);
    out[kept] = '\0';
}

void place_offer(struct place_fields *fields, unsigned rank, const char *text, size_t length)
{
    const enum place_field kind = heading_field(rank);
    for (size_t bytes; (bytes = space_at(text, length)) > 0; length -= bytes)
        text += bytes;
    for (size_t bytes; (bytes = space_before(text, length)) > 0;)
        length -= bytes;
    if (length == 0 || (fields->texts[kind][0] != '\0' && fields->ranks[kind] <= rank))
        return;
    put_text(fields->texts[kind], text, length);
    fields->ranks[kind] = rank;
}

void place_set(struct place_fields *fields, enum place_field kind, const char *text, size_t length)
{
    put_text(fields->texts[kind], text, length);
    fields->ranks[kind] = 0;
}

/* --- Conversion ------------------------------------------------------------------------------- */

/* The place being converted. */
struct places_reading {
    struct import_places *places;
    const struct place_fields *fields;
    struct import_place place;
    bool failed;
};

/* Returns the place's name in quotes, or "". */
static const char *name_of(const struct places_reading *reading, char field[QUOTED_BYTES + 2])
{
    char shown[QUOTED_BYTES];
    field[0] = '\0';
    if (reading->place.name[0] != '\0')
        (void)snprintf(field, QUOTED_BYTES + 2, "\"%s\"", quoted(shown, reading->place.name));
    return field;
}

PRINTF_LIKE(2, 3)
static void reject(struct places_reading *reading, const char *detail, ...)
{
    char text[sizeof((struct hunt_fault *)0)->detail];
    char field[QUOTED_BYTES + 2];
    va_list arguments;
    va_start(arguments, detail);
    (void)vsnprintf(text, sizeof text, detail, arguments);
    va_end(arguments);
    hunt_fault(&reading->places->faults, reading->fields->line, name_of(reading, field), "%s",
               text);
    reading->failed = true;
}

/* Reports why an angle is invalid. */
static void reject_angle(struct places_reading *reading, enum status status, const char *what,
                         const char *text)
{
    char shown[QUOTED_BYTES];
    (void)quoted(shown, text);
    if (status == STATUS_CONFLICT)
        reject(
            reading,
            "the %s '%s' has an O, which means east or west depending on the language: use E or W",
            what, shown);
    else if (status == STATUS_TOO_LARGE)
        reject(reading,
               "the %s '%s' is out of range: has a spreadsheet dropped its decimal point, or is it "
               "in another coordinate system?",
               what, shown);
    else
        reject(reading, "the %s '%s' cannot be parsed", what, shown);
}

static bool read_angle(struct places_reading *reading, enum place_field kind,
                       struct angle *ret_angle)
{
    const char *text = reading->fields->texts[kind];
    const char *what = kind == PLACE_FIELD_LATITUDE ? "latitude" : "longitude";
    if (text[0] == '\0') {
        reject(reading, "the %s is missing", what);
        return false;
    }
    const enum status status = angle_read(text, ret_angle);
    if (status != STATUS_OK)
        reject_angle(reading, status, what, text);
    return status == STATUS_OK;
}

/* Reads two angles: latitude and longitude, unless their compass letters say otherwise. */
static bool read_angles(struct places_reading *reading, struct angle angles[2])
{
    const char *latitude = reading->fields->texts[PLACE_FIELD_LATITUDE];
    const char *longitude = reading->fields->texts[PLACE_FIELD_LONGITUDE];
    const char *both = reading->fields->texts[PLACE_FIELD_BOTH];
    if (latitude[0] == '\0' && longitude[0] == '\0') {
        const enum status status = both[0] != '\0' ? angle_read_pair(both, angles) : STATUS_OK;
        if (both[0] == '\0')
            reject(reading, "latitude and longitude are missing");
        else if (status != STATUS_OK)
            reject_angle(reading, status, "place", both);
        return !reading->failed;
    }
    const bool north = read_angle(reading, PLACE_FIELD_LATITUDE, &angles[0]);
    return read_angle(reading, PLACE_FIELD_LONGITUDE, &angles[1]) && north;
}

static void read_position(struct places_reading *reading)
{
    struct angle angles[2] = {0};
    char field[QUOTED_BYTES + 2];
    if (!read_angles(reading, angles))
        return;
    if (angles[0].axis != AXIS_UNKNOWN && angles[0].axis == angles[1].axis) {
        reject(reading, "has two %s", angles[0].axis == AXIS_LATITUDE ? "latitudes" : "longitudes");
        return;
    }
    const bool turned = angles[0].axis == AXIS_LONGITUDE || angles[1].axis == AXIS_LATITUDE;
    reading->place.latitude = angles[turned ? 1 : 0].value;
    reading->place.longitude = angles[turned ? 0 : 1].value;
    reading->places->commas |= angles[0].comma || angles[1].comma;
    if (abs(reading->place.latitude) > LATITUDE_MAX)
        reject(reading, abs(reading->place.longitude) <= LATITUDE_MAX
                            ? "latitude and longitude are swapped"
                            : "the latitude is beyond 90 degrees");
    else if (angles[0].whole && angles[1].whole)
        hunt_fault(&reading->places->notes, reading->fields->line, name_of(reading, field),
                   "has whole-degree coordinates: were the decimals lost?");
}

/* Accepts "30", "30 m" and "30,0". An empty field leaves the value unchanged. */
static void read_number(struct places_reading *reading, enum place_field kind, struct limits limits,
                        uint32_t *ret_value)
{
    static const char *const names[PLACE_FIELD_COUNT] = {[PLACE_FIELD_RADIUS] = "radius",
                                                         [PLACE_FIELD_POINTS] = "points",
                                                         [PLACE_FIELD_SUPPLY] = "supply"};
    char plain[PLAIN_BYTES];
    char shown[QUOTED_BYTES];
    int64_t value = 0;
    plain_text(plain, reading->fields->texts[kind]);
    if (plain[0] == '\0')
        return;
    const size_t digits = strspn(plain, "0123456789.,");
    if (kind == PLACE_FIELD_RADIUS &&
        strcmp(plain + digits + strspn(plain + digits, " "), "m") == 0)
        plain[digits] = '\0';
    char *comma = strchr(plain, ',');
    if (comma != NULL)
        *comma = '.';
    if (scalar_whole(plain, &value) != STATUS_OK || value < limits.low || value > limits.high)
        reject(reading, "%s must be a whole number from %lld to %lld, got '%s'", names[kind],
               (long long)limits.low, (long long)limits.high,
               quoted(shown, reading->fields->texts[kind]));
    else
        *ret_value = (uint32_t)value;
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

static void read_code(struct places_reading *reading)
{
    char shown[QUOTED_BYTES];
    const char *text = reading->fields->texts[PLACE_FIELD_CODE];
    if (text[0] != '\0' && code_set(&reading->place.code, text, strlen(text)) != STATUS_OK)
        reject(reading, "the code must be 1 to %d letters A-Z and digits, got '%s'",
               CODE_LENGTH_MAX, quoted(shown, text));
}

/* Returns true for a code without coordinates: a card that can be put anywhere. */
static bool is_placeless(const struct place_fields *fields)
{
    return fields->texts[PLACE_FIELD_CODE][0] != '\0' &&
           fields->texts[PLACE_FIELD_LATITUDE][0] == '\0' &&
           fields->texts[PLACE_FIELD_LONGITUDE][0] == '\0' &&
           fields->texts[PLACE_FIELD_BOTH][0] == '\0';
}

static void read_hint(struct places_reading *reading)
{
    const char *text = reading->fields->texts[PLACE_FIELD_HINT];
    if (strlen(text) > HINT_BYTES_MAX)
        reject(reading, "the hint has more than %d bytes", HINT_BYTES_MAX);
    else
        copy_clean(reading->place.hint, sizeof reading->place.hint, text, "\n\t");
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
    struct places_reading reading = {
        .places = places,
        .fields = fields,
        .place = {.line = fields->line,
                  .number = ++places->seen,
                  .radius = places->radius,
                  .points = places->points},
    };
    struct import_place *place = &reading.place;
    copy_clean(place->name, sizeof place->name, fields->texts[PLACE_FIELD_NAME], "");
    copy_clean(place->note, sizeof place->note, fields->texts[PLACE_FIELD_NOTE], "");
    place->placeless = is_placeless(fields);
    if (!place->placeless)
        read_position(&reading);
    read_code(&reading);
    read_number(&reading, PLACE_FIELD_RADIUS, (struct limits){RADIUS_MIN, RADIUS_MAX},
                &place->radius);
    read_number(&reading, PLACE_FIELD_POINTS, (struct limits){0, POINTS_MAX}, &place->points);
    read_number(&reading, PLACE_FIELD_SUPPLY, (struct limits){SUPPLY_MIN, SUPPLY_MAX},
                &place->supply);
    read_hint(&reading);
    return reading.failed ? STATUS_OK : add(places, place);
}

/* --- The list --------------------------------------------------------------------------------- */

static bool is_taken(const struct import_places *places, uint32_t before, const struct name *id)
{
    for (uint32_t i = 0; i < before; i++) {
        if (name_equal(&places->list[i].id, id))
            return true;
    }
    return false;
}

/* Appends a suffix such as "-2", shortening the name if necessary. */
static struct name with_number(const struct name *name, uint32_t number)
{
    char suffix[16];
    struct name numbered = *name;
    const size_t length = (size_t)snprintf(suffix, sizeof suffix, "-%u", (unsigned)number);
    size_t kept = strlen(name->text);
    if (kept + length > NAME_LENGTH_MAX)
        kept = NAME_LENGTH_MAX - length;
    memcpy(numbered.text + kept, suffix, length + 1);
    return numbered;
}

void places_give_ids(struct import_places *places)
{
    /* `numbers` counts each name's occurrences, so that a thousand equal names need no repeated
     * probing. */
    const uint32_t listed = places->count < TREASURES_MAX ? places->count : TREASURES_MAX;
    struct name names[TREASURES_MAX];
    uint32_t numbers[TREASURES_MAX];
    for (uint32_t i = 0; i < listed; i++) {
        struct import_place *place = &places->list[i];
        if (places->neutral_ids || slug_write(&names[i], place->name) == 0) {
            names[i] = (struct name){0};
            (void)snprintf(names[i].text, sizeof names[i].text, "place-%u",
                           (unsigned)(places->neutral_ids ? place->number : i + 1));
        }
        numbers[i] = 1;
        for (uint32_t j = i; j-- > 0 && numbers[i] == 1;)
            numbers[i] = name_equal(&names[i], &names[j]) ? numbers[j] + 1 : 1;
        place->id = numbers[i] > 1 ? with_number(&names[i], numbers[i]) : names[i];
        while (is_taken(places, i, &place->id))
            place->id = with_number(&names[i], ++numbers[i]);
    }
}

void places_leave_out(struct import_places *places, const char *what, ...)
{
    const size_t used = strlen(places->left_out);
    char text[sizeof places->left_out];
    va_list arguments;
    va_start(arguments, what);
    (void)vsnprintf(text, sizeof text, what, arguments);
    va_end(arguments);
    (void)snprintf(places->left_out + used, sizeof places->left_out - used, "%s%s",
                   used > 0 ? ", " : "", text);
}

void places_fini(struct import_places *places)
{
    free(places->list);
    hunt_faults_fini(&places->faults);
    hunt_faults_fini(&places->notes);
    *places = (struct import_places){0};
}
