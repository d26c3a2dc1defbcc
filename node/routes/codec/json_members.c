#include "node/routes/codec/json_members.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

/* Indexes into the schemas' names. The first three are common to both. */
enum { MEMBER_PLAYER, MEMBER_SEQ, MEMBER_TIME };
enum { CLAIM_X = MEMBER_TIME + 1, CLAIM_Y, CLAIM_LAT, CLAIM_LON, CLAIM_CODE };
enum { CLAIM_TREASURE = CLAIM_CODE + 1, CLAIM_ANSWER, CLAIM_TIP, CLAIM_SKIP };
enum { CLAIM_PHOTO = CLAIM_SKIP + 1, CLAIM_MEMBERS };
enum { REACTION_TO = MEMBER_TIME + 1, REACTION_EMOJI, REACTION_MEMBERS };

/* Parses an optional minus sign and digits without leading zeros. Saturates at the limits of int64,
 * which are outside every valid range. */
static bool parse_digits(const char *text, int64_t *ret_value)
{
    const bool negative = text[0] == '-';
    const char *digits = negative ? text + 1 : text;
    const size_t count = strspn(digits, "0123456789");
    if (count == 0 || digits[count] != '\0' || (digits[0] == '0' && (count > 1 || negative)))
        return false;
    int64_t value = 0;
    for (size_t i = 0; i < count; i++) {
        const int64_t digit = digits[i] - '0';
        value = value > (INT64_MAX - digit) / 10 ? INT64_MAX : value * 10 + digit;
    }
    *ret_value = negative ? -value : value;
    return true;
}

/* Reads an integer, also when it is written as 1200.0 or 1.2e3, as some languages do. Saturates
 * like parse_digits(). */
static bool read_whole(const struct json_value *value, int64_t *ret_value)
{
    if (value->kind == JSON_KIND_INTEGER) {
        *ret_value = value->integer;
        return true;
    }
    if (value->kind != JSON_KIND_REAL || value->real != floor(value->real))
        return false;
    if (value->real >= 0x1p63 || value->real < -0x1p63)
        *ret_value = value->real > 0 ? INT64_MAX : INT64_MIN;
    else
        *ret_value = (int64_t)value->real;
    return true;
}

static bool take_seq(const struct request_reading *reading, const struct json_value *value,
                     uint32_t *ret_seq)
{
    int64_t seq = 0;
    if (value == NULL)
        return request_refuse_missing(reading, "seq");
    if (!read_whole(value, &seq) &&
        (value->kind != JSON_KIND_STRING || !parse_digits(value->text, &seq)))
        return request_refuse_type(reading, "seq", "an integer, or a string of digits,");
    /* A negative value converts to one far above the range. */
    return request_check_seq(reading, (uint64_t)seq, ret_seq);
}

static bool take_whole(const struct request_reading *reading, const struct json_value *value,
                       const char *member, int64_t *ret_value)
{
    if (value == NULL)
        return request_refuse_missing(reading, member);
    if (!read_whole(value, ret_value))
        return request_refuse_type(reading, member, "an integer");
    const bool cut = *ret_value == INT64_MAX || *ret_value == INT64_MIN;
    return !cut || value->kind == JSON_KIND_INTEGER ||
           request_refuse_range(reading, member, "a 64-bit integer");
}

/* Some serialisers quote every 64-bit integer. */
static bool take_time(const struct request_reading *reading, const struct json_value *value,
                      int64_t *ret_ms)
{
    if (value == NULL || value->kind != JSON_KIND_STRING || !parse_digits(value->text, ret_ms))
        return take_whole(reading, value, "time_ms", ret_ms);
    return (*ret_ms != INT64_MAX && *ret_ms != -INT64_MAX) ||
           request_refuse_range(reading, "time_ms", "a 64-bit integer");
}

static bool take_player(const struct request_reading *reading, const struct json_value *value,
                        const char *member, struct player_id *ret_player)
{
    if (value == NULL)
        return request_refuse_missing(reading, member);
    if (value->kind != JSON_KIND_STRING ||
        player_id_parse(ret_player, value->text, value->size) != STATUS_OK)
        return request_refuse_type(reading, member, "a UUID in the form 8-4-4-4-12");
    return true;
}

static bool take_coordinate(const struct request_reading *reading, const struct json_value *value,
                            const char *member, int32_t *ret_value)
{
    int64_t whole = 0;
    return take_whole(reading, value, member, &whole) &&
           request_check_coordinate(reading, member, whole, ret_value);
}

/* A double holds degrees to about 3e-14, so a value with seven decimal places always rounds to its
 * exact multiple of 1e-7. */
static bool take_degrees(const struct request_reading *reading, const struct json_value *value,
                         const char *member, int32_t limit, int32_t *ret_value)
{
    if (value == NULL)
        return request_refuse_missing(reading, member);
    if (value->kind != JSON_KIND_INTEGER && value->kind != JSON_KIND_REAL)
        return request_refuse_type(reading, member, "a number of degrees");
    const double degrees = value->kind == JSON_KIND_REAL ? value->real : (double)value->integer;
    if (!(degrees >= -limit / 1e7 && degrees <= limit / 1e7))
        return request_refuse_degrees(reading, member, limit);
    *ret_value = (int32_t)(degrees * 1e7 + (degrees < 0 ? -0.5 : 0.5));
    return true;
}

static bool take_emoji(const struct request_reading *reading, const struct json_value *value,
                       struct emoji *ret_emoji)
{
    if (value == NULL)
        return request_refuse_missing(reading, "emoji");
    if (value->kind != JSON_KIND_STRING)
        return request_refuse_type(reading, "emoji", "a string");
    return request_check_emoji(reading, value->text, value->size, ret_emoji);
}

/* The code is optional. */
static bool take_code(const struct request_reading *reading, const struct json_value *value,
                      struct code *ret_code)
{
    if (value == NULL)
        return true;
    if (value->kind != JSON_KIND_STRING)
        return request_refuse_type(reading, "code", "a string");
    return request_check_code(reading, value->text, value->size, ret_code);
}

/* Reads the members that claims and reactions share. */
static bool take_common(const struct request_reading *reading, const struct json_members *members,
                        struct action *action)
{
    action->hunt = reading->hunt;
    return take_player(reading, members->values[MEMBER_PLAYER], "player", &action->player) &&
           take_seq(reading, members->values[MEMBER_SEQ], &action->seq) &&
           take_time(reading, members->values[MEMBER_TIME], &action->time_ms);
}

bool json_value_is_empty(const struct json_value *value)
{
    return value == NULL || value->kind == JSON_KIND_NULL ||
           (value->kind == JSON_KIND_STRING && value->size == 0);
}

static bool is_absent_or_zero(const struct json_value *value)
{
    return value == NULL || (value->kind == JSON_KIND_INTEGER && value->integer == 0) ||
           (value->kind == JSON_KIND_REAL && value->real == 0);
}

void json_members_drop_empty(struct json_members *claim)
{
    const struct json_value **values = claim->values;
    for (size_t member = CLAIM_X; member < CLAIM_MEMBERS; member++) {
        const struct json_value *value = values[member];
        if (value == NULL)
            continue;
        if (value->kind == JSON_KIND_NULL ||
            ((member == CLAIM_CODE || member == CLAIM_TREASURE || member == CLAIM_PHOTO) &&
             json_value_is_empty(value)) ||
            (member == CLAIM_SKIP && value->kind == JSON_KIND_BOOL && !value->flag))
            values[member] = NULL;
    }
    const bool has_answer = !json_value_is_empty(values[CLAIM_ANSWER]);
    const bool has_tip = !is_absent_or_zero(values[CLAIM_TIP]);
    const bool asks_for_help = has_tip || values[CLAIM_SKIP] != NULL;
    /* If a treasure has nothing else, its empty answer or tip 0 is the mistake to report. */
    if (values[CLAIM_TREASURE] != NULL && values[CLAIM_CODE] == NULL &&
        values[CLAIM_PHOTO] == NULL && !has_answer && !asks_for_help) {
        if (values[CLAIM_ANSWER] != NULL)
            values[CLAIM_TIP] = NULL;
        return;
    }
    if (!has_answer)
        values[CLAIM_ANSWER] = NULL;
    if (!has_tip)
        values[CLAIM_TIP] = NULL;
    for (size_t member = CLAIM_X; asks_for_help && member <= CLAIM_LON; member++) {
        if (is_absent_or_zero(values[member]))
            values[member] = NULL;
    }
}

/* Returns the index of the plane's first coordinate. The second follows it. */
static size_t first_coordinate(enum plane plane)
{
    return plane == PLANE_GEO ? CLAIM_LAT : CLAIM_X;
}

static enum plane other_plane(enum plane plane)
{
    return plane == PLANE_GEO ? PLANE_FLAT : PLANE_GEO;
}

static bool uses_plane(const struct json_members *claim, enum plane plane)
{
    const size_t first = first_coordinate(plane);
    return claim->values[first] != NULL || claim->values[first + 1] != NULL;
}

bool json_members_fit_plane(const struct json_members *claim, enum plane plane)
{
    const struct json_value *const *own = &claim->values[first_coordinate(plane)];
    const struct json_value *const *other = &claim->values[first_coordinate(other_plane(plane))];
    if (own[0] == NULL || own[1] == NULL)
        return !uses_plane(claim, other_plane(plane));
    return is_absent_or_zero(other[0]) && is_absent_or_zero(other[1]);
}

static bool refuse_coordinate(const struct request_reading *reading, size_t member)
{
    const bool geo = reading->plane == PLANE_GEO;
    return request_refuse(reading, 422, "wrong_plane", json_claim_schema.names[member],
                          "this hunt is %s: use %s", geo ? "geo" : "flat",
                          geo ? "lat and lon" : "x and y");
}

bool json_members_refuse_plane(const struct request_reading *reading)
{
    return refuse_coordinate(reading, first_coordinate(other_plane(reading->plane)));
}

/* Coordinates of the other plane are reported as `wrong_plane`, not as unknown fields. */
static bool check_plane(const struct request_reading *reading, const struct json_members *claim)
{
    const size_t first = first_coordinate(other_plane(reading->plane));
    return json_members_fit_plane(claim, reading->plane) ||
           refuse_coordinate(reading, claim->values[first] != NULL ? first : first + 1);
}

#define DIGITS_BYTES (sizeof "-9223372036854775808")

/* An integer is taken as its digits. Other numbers are rejected, because the
 * parser has lost their spelling: 3.10 and 3.1 are different answers. */
static bool take_answer(const struct request_reading *reading, const struct json_value *value,
                        char digits[DIGITS_BYTES], const char **ret_text)
{
    if (value->kind != JSON_KIND_INTEGER && value->kind != JSON_KIND_STRING)
        return request_refuse_type(reading, "answer", "a string, or an integer,");
    if (value->kind == JSON_KIND_INTEGER)
        (void)snprintf(digits, DIGITS_BYTES, "%" PRId64, value->integer);
    *ret_text = value->kind == JSON_KIND_INTEGER ? digits : value->text;
    return true;
}

static bool is_named(const struct json_value *const *values)
{
    return values[CLAIM_TREASURE] != NULL || values[CLAIM_ANSWER] != NULL ||
           values[CLAIM_TIP] != NULL || values[CLAIM_SKIP] != NULL || values[CLAIM_PHOTO] != NULL;
}

static bool take_named(const struct request_reading *reading,
                       const struct json_value *const *values, struct action *action)
{
    const struct json_value *treasure = values[CLAIM_TREASURE], *answer = values[CLAIM_ANSWER];
    const struct json_value *tip = values[CLAIM_TIP], *skip = values[CLAIM_SKIP];
    const struct json_value *photo = values[CLAIM_PHOTO];
    if (treasure != NULL && treasure->kind != JSON_KIND_STRING)
        return request_refuse_type(reading, "treasure", "a string");
    if (skip != NULL && skip->kind != JSON_KIND_BOOL)
        return request_refuse_type(reading, "skip", "true or false");
    if (photo != NULL && photo->kind != JSON_KIND_STRING)
        return request_refuse_type(reading, "photo", "a string");
    char digits[DIGITS_BYTES];
    struct request_named named = {.treasure = treasure != NULL ? treasure->text : NULL,
                                  .photo = photo != NULL ? photo->text : NULL,
                                  .has_tip = tip != NULL,
                                  .skip = skip != NULL};
    for (size_t member = CLAIM_X; member <= CLAIM_LON && named.position == NULL; member++)
        named.position = values[member] != NULL ? json_claim_schema.names[member] : NULL;
    return (answer == NULL || take_answer(reading, answer, digits, &named.answer)) &&
           (tip == NULL || take_whole(reading, tip, "tip", &named.tip)) &&
           request_check_named(reading, &named, action);
}

static bool take_claim(const struct request_reading *reading, const struct json_members *members,
                       struct action *action)
{
    const struct json_value *const *values = members->values;
    action->kind = ACTION_CLAIM;
    if (!take_common(reading, members, action) ||
        !take_code(reading, values[CLAIM_CODE], &action->code) || !check_plane(reading, members))
        return false;
    if (is_named(values) && !take_named(reading, values, action))
        return false;
    action->placeless = (code_given(&action->code) || action->request != REQUEST_NONE) &&
                        !uses_plane(members, reading->plane);
    if (action->placeless)
        return true;
    if (reading->plane == PLANE_GEO)
        return take_degrees(reading, values[CLAIM_LAT], "lat", LATITUDE_MAX, &action->y) &&
               take_degrees(reading, values[CLAIM_LON], "lon", LONGITUDE_MAX, &action->x);
    return take_coordinate(reading, values[CLAIM_X], "x", &action->x) &&
           take_coordinate(reading, values[CLAIM_Y], "y", &action->y);
}

static bool take_reaction(const struct request_reading *reading, const struct json_members *members,
                          struct action *action)
{
    action->kind = ACTION_REACTION;
    return take_common(reading, members, action) &&
           take_player(reading, members->values[REACTION_TO], "to", &action->to) &&
           take_emoji(reading, members->values[REACTION_EMOJI], &action->emoji);
}

const struct json_schema json_claim_schema = {
    .list = "claims",
    .names = {"player", "seq", "time_ms", "x", "y", "lat", "lon", "code", "treasure", "answer",
              "tip", "skip", "photo"},
    .count = CLAIM_MEMBERS,
    .read = take_claim,
};

const struct json_schema json_reaction_schema = {
    .list = "reactions",
    .names = {"player", "seq", "time_ms", "to", "emoji"},
    .count = REACTION_MEMBERS,
    .read = take_reaction,
};
