#include "node/routes/json_actions.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "proto/result_fields.h"
#include "node/routes/names_text.h"

/* Returns the member's value, or records a fault and returns NULL if it is missing. */
static const json_t *take_member(const struct request_reading *reading, const json_t *object,
                                 const char *member)
{
    const json_t *value = json_object_get(object, member);
    if (value == NULL)
        (void)request_refuse_missing(reading, member);
    return value;
}

/* Rejects any member that is not in `known`. */
static bool check_members(const struct request_reading *reading, const json_t *object,
                          const char *const *known, size_t count)
{
    /* jansson's iterator takes a mutable object, although it changes nothing. */
    json_t *members = (json_t *)(uintptr_t)object;
    for (void *at = json_object_iter(members); at != NULL;
         at = json_object_iter_next(members, at)) {
        const char *key = json_object_iter_key(at);
        size_t i = 0;
        while (i < count && strcmp(key, known[i]) != 0)
            i++;
        if (i < count)
            continue;
        char expected[ROUTES_NAMES_BYTES];
        return request_refuse(reading, 400, "unknown_field", key,
                              "unknown field; expected one of: %s",
                              routes_join_names(expected, known, count));
    }
    return true;
}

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
static bool read_whole(const json_t *value, int64_t *ret_value)
{
    if (json_is_integer(value)) {
        *ret_value = json_integer_value(value);
        return true;
    }
    const double number = json_number_value(value);
    if (!json_is_real(value) || number != floor(number))
        return false;
    if (number >= 0x1p63 || number < -0x1p63)
        *ret_value = number > 0 ? INT64_MAX : INT64_MIN;
    else
        *ret_value = (int64_t)number;
    return true;
}

static bool take_seq(const struct request_reading *reading, const json_t *object, uint32_t *ret_seq)
{
    const json_t *value = take_member(reading, object, "seq");
    int64_t seq = 0;
    if (value == NULL)
        return false;
    if (!read_whole(value, &seq) &&
        (!json_is_string(value) || !parse_digits(json_string_value(value), &seq)))
        return request_refuse_type(reading, "seq", "an integer, or a string of digits,");
    /* A negative value converts to one far above the range. */
    return request_check_seq(reading, (uint64_t)seq, ret_seq);
}

static bool take_whole(const struct request_reading *reading, const json_t *object,
                       const char *member, int64_t *ret_value)
{
    const json_t *value = take_member(reading, object, member);
    if (value == NULL)
        return false;
    if (!read_whole(value, ret_value))
        return request_refuse_type(reading, member, "an integer");
    const bool cut = *ret_value == INT64_MAX || *ret_value == INT64_MIN;
    return !cut || json_is_integer(value) ||
           request_refuse_range(reading, member, "a 64-bit integer");
}

static bool take_player(const struct request_reading *reading, const json_t *object,
                        const char *member, struct player_id *ret_player)
{
    const json_t *value = take_member(reading, object, member);
    if (value == NULL)
        return false;
    if (!json_is_string(value) || player_id_parse(ret_player, json_string_value(value),
                                                  json_string_length(value)) != STATUS_OK)
        return request_refuse_type(reading, member, "a UUID in the form 8-4-4-4-12");
    return true;
}

static bool take_coordinate(const struct request_reading *reading, const json_t *object,
                            const char *member, int32_t *ret_value)
{
    int64_t value = 0;
    return take_whole(reading, object, member, &value) &&
           request_check_coordinate(reading, member, value, ret_value);
}

/* A double holds degrees to about 3e-14, so a value with seven decimal places always rounds to its
 * exact multiple of 1e-7. */
static bool take_degrees(const struct request_reading *reading, const json_t *object,
                         const char *member, int32_t limit, int32_t *ret_value)
{
    const json_t *value = take_member(reading, object, member);
    if (value == NULL)
        return false;
    if (!json_is_number(value))
        return request_refuse_type(reading, member, "a number of degrees");
    const double degrees = json_number_value(value);
    if (!(degrees >= -limit / 1e7 && degrees <= limit / 1e7))
        return request_refuse_degrees(reading, member, limit);
    *ret_value = (int32_t)(degrees * 1e7 + (degrees < 0 ? -0.5 : 0.5));
    return true;
}

static bool take_emoji(const struct request_reading *reading, const json_t *object,
                       struct emoji *ret_emoji)
{
    const json_t *value = take_member(reading, object, "emoji");
    if (value == NULL)
        return false;
    if (!json_is_string(value))
        return request_refuse_type(reading, "emoji", "a string");
    return request_check_emoji(reading, json_string_value(value), json_string_length(value),
                               ret_emoji);
}

/* The code is optional. */
static bool take_code(const struct request_reading *reading, const json_t *object,
                      struct code *ret_code)
{
    const json_t *value = json_object_get(object, "code");
    if (value == NULL)
        return true;
    if (!json_is_string(value))
        return request_refuse_type(reading, "code", "a string");
    return request_check_code(reading, json_string_value(value), json_string_length(value),
                              ret_code);
}

/* Reads the members that claims and reactions share. */
static bool take_common(const struct request_reading *reading, const json_t *object,
                        struct action *action)
{
    action->hunt = reading->hunt;
    return take_player(reading, object, "player", &action->player) &&
           take_seq(reading, object, &action->seq) &&
           take_whole(reading, object, "time_ms", &action->time_ms);
}

/* Coordinates of the other plane are reported as `wrong_plane`, not as unknown fields. */
static bool check_plane(const struct request_reading *reading, const json_t *object)
{
    static const char *const members[2][2] = {{"lat", "lon"}, {"x", "y"}};
    const bool geo = reading->plane == PLANE_GEO;
    for (size_t i = 0; i < 2; i++) {
        const char *member = members[geo][i];
        if (json_object_get(object, member) != NULL)
            return request_refuse(reading, 422, "wrong_plane", member, "this hunt is %s: use %s",
                                  geo ? "geo" : "flat", geo ? "lat and lon" : "x and y");
    }
    return true;
}

static bool has_place(const struct request_reading *reading, const json_t *object)
{
    const bool geo = reading->plane == PLANE_GEO;
    return json_object_get(object, geo ? "lat" : "x") != NULL ||
           json_object_get(object, geo ? "lon" : "y") != NULL;
}

static bool take_claim(const struct request_reading *reading, const json_t *object,
                       struct action *action)
{
    static const char *const known[] = {"player", "seq", "time_ms", "x", "y", "lat", "lon", "code"};
    action->kind = ACTION_CLAIM;
    if (!check_members(reading, object, known, sizeof known / sizeof known[0]) ||
        !take_common(reading, object, action) || !take_code(reading, object, &action->code) ||
        !check_plane(reading, object))
        return false;
    action->placeless = code_given(&action->code) && !has_place(reading, object);
    if (action->placeless)
        return true;
    if (reading->plane == PLANE_GEO)
        return take_degrees(reading, object, "lat", LATITUDE_MAX, &action->y) &&
               take_degrees(reading, object, "lon", LONGITUDE_MAX, &action->x);
    return take_coordinate(reading, object, "x", &action->x) &&
           take_coordinate(reading, object, "y", &action->y);
}

static bool take_reaction(const struct request_reading *reading, const json_t *object,
                          struct action *action)
{
    static const char *const known[] = {"player", "seq", "time_ms", "to", "emoji"};
    action->kind = ACTION_REACTION;
    return check_members(reading, object, known, sizeof known / sizeof known[0]) &&
           take_common(reading, object, action) &&
           take_player(reading, object, "to", &action->to) &&
           take_emoji(reading, object, &action->emoji);
}

typedef bool take_fn(const struct request_reading *reading, const json_t *object,
                     struct action *action);

static bool take_list(struct request_reading *reading, const json_t *list, take_fn *take,
                      struct request_actions *actions)
{
    const size_t count = json_array_size(list);
    for (size_t i = 0; i < count; i++) {
        const json_t *object = json_array_get(list, i);
        reading->at = i;
        if (!json_is_object(object))
            return request_refuse_type(reading, "", "an object");
        struct action *action = &actions->list[actions->count];
        *action = (struct action){0};
        if (!take(reading, object, action))
            return false;
        actions->count++;
    }
    return true;
}

/* An absent list counts as empty. */
static bool count_list(const struct request_reading *reading, const json_t *list,
                       const char *member, size_t *count)
{
    if (list != NULL && !json_is_array(list))
        return request_refuse_type(reading, member, "an array");
    *count += json_array_size(list);
    return request_check_count(reading, *count, member);
}

static bool take_lists(struct request_reading *reading, const json_t *root,
                       struct request_actions *actions)
{
    const json_t *claims = json_object_get(root, "claims");
    const json_t *reactions = json_object_get(root, "reactions");
    reading->list = "claims";
    if (!take_list(reading, claims, take_claim, actions))
        return false;
    reading->list = "reactions";
    return take_list(reading, reactions, take_reaction, actions) &&
           request_check_players(reading, actions, json_array_size(claims));
}

enum status json_actions_read(struct request_actions *ret_actions,
                              const struct json_request *request, uint16_t hunt, enum plane plane,
                              struct request_fault *ret_fault)
{
    CHECK(json_is_object(request->root));
    struct request_reading reading = {.plane = plane, .hunt = hunt, .fault = ret_fault};
    size_t count = 0;
    if (!count_list(&reading, json_object_get(request->root, "claims"), "claims", &count) ||
        !count_list(&reading, json_object_get(request->root, "reactions"), "reactions", &count) ||
        !request_check_any(&reading, count))
        return STATUS_INVALID;
    CHECK(count > 0); /* an empty request was rejected above */
    struct request_actions actions = {.list = malloc(count * sizeof actions.list[0])};
    if (actions.list == NULL)
        return STATUS_NO_MEMORY;
    if (!take_lists(&reading, request->root, &actions)) {
        free(actions.list);
        return STATUS_INVALID;
    }
    CHECK(actions.count == count);
    *ret_actions = actions;
    return STATUS_OK;
}

static bool take_hunt(const struct request_reading *reading, const json_t *root,
                      struct name *ret_hunt)
{
    const json_t *value = take_member(reading, root, "hunt");
    if (value == NULL)
        return false;
    if (!json_is_string(value))
        return request_refuse_type(reading, "hunt", "a string");
    return request_check_hunt(reading, json_string_value(value), json_string_length(value),
                              ret_hunt);
}

static bool read_head(const struct request_reading *reading, struct json_request *request)
{
    static const char *const known[] = {"claims", "reactions", "hunt"};
    if (!json_is_object(request->root))
        return request_refuse_type(reading, "", "an object");
    if (!check_members(reading, request->root, known, request->names_hunt ? 3 : 2))
        return false;
    return !request->names_hunt || take_hunt(reading, request->root, &request->hunt);
}

/* Maps a parser error: an overflowing number is 422; bad syntax or a duplicate key is 400. */
static enum status refuse_syntax(const struct request_reading *reading, const json_error_t *error)
{
    const enum json_error_code code = json_error_code(error);
    if (code == json_error_out_of_memory)
        return STATUS_NO_MEMORY;
    const bool overflow = code == json_error_numeric_overflow;
    (void)request_refuse(reading, overflow ? 422 : 400, overflow ? "out_of_range" : "malformed", "",
                         "line %d, column %d: %s", error->line, error->column, error->text);
    return STATUS_INVALID;
}

enum status json_request_read(struct json_request *ret_request, const void *body, size_t bytes,
                              bool names_hunt, struct request_fault *ret_fault)
{
    const struct request_reading reading = {.fault = ret_fault};
    struct json_request request = {.names_hunt = names_hunt};
    json_error_t error;
    /* Decode any value, so that a non-object is reported as a wrong type and not as bad syntax. */
    request.root = json_loadb(body, bytes, JSON_REJECT_DUPLICATES | JSON_DECODE_ANY, &error);
    if (request.root == NULL)
        return refuse_syntax(&reading, &error);
    if (!read_head(&reading, &request)) {
        json_decref(request.root);
        return STATUS_INVALID;
    }
    *ret_request = request;
    return STATUS_OK;
}

void json_request_fini(struct json_request *request)
{
    json_decref(request->root);
    request->root = NULL;
}

/* Writes the action's position in the log. */
static void write_origin(struct json_text *text, const struct result *result, bool log_index)
{
    json_text_key(text, "epoch");
    json_text_quoted(text, result->epoch);
    json_text_key(text, "hlc");
    json_text_quoted(text, result->hlc);
    json_text_key(text, "range");
    json_text_number(text, result->range);
    if (!log_index)
        return;
    json_text_key(text, "log_index");
    json_text_quoted(text, result->log_index);
}

static void write_outcome(struct json_text *text, enum outcome outcome, const char *treasure_id)
{
    json_text_key(text, "outcome");
    json_text_string(text, outcome_name(outcome));
    if (treasure_id == NULL)
        return;
    json_text_key(text, "treasure");
    json_text_string(text, treasure_id);
}

static void write_points(struct json_text *text, uint32_t points)
{
    json_text_key(text, "points");
    json_text_number(text, points);
}

static void write_state(struct json_text *text, bool final)
{
    json_text_key(text, "state");
    json_text_string(text, final ? "final" : "pending");
}

/* Writes the members that help a client recover from a rejected seq. */
static void write_remark(struct json_text *text, const struct result *result,
                         const struct result_fields *fields)
{
    if (fields->last_seq) {
        json_text_key(text, "last_seq");
        json_text_quoted(text, result->remark.last_seq);
    }
    if (!fields->first)
        return;
    const struct stored *first = &result->remark.first;
    json_text_key(text, "first");
    json_text_object(text);
    write_outcome(text, first->outcome, fields->first_treasure ? result->treasure_id : NULL);
    write_points(text, first->points);
    write_state(text, first->final);
    json_text_object_end(text);
}

void json_result_members(struct json_text *text, const struct result *result)
{
    const struct result_fields fields = result_fields(result);
    json_text_key(text, "player");
    json_text_player(text, &result->player);
    json_text_key(text, "seq");
    json_text_quoted(text, result->seq);
    write_outcome(text, result->outcome, fields.treasure ? result->treasure_id : NULL);
    if (result->why != WHY_NONE) {
        json_text_key(text, "why");
        json_text_string(text, why_name(result->why));
    }
    write_points(text, result->points);
    if (fields.score) {
        json_text_key(text, "score");
        json_text_quoted_signed(text, result->score);
    }
    write_state(text, fields.final);
    if (fields.origin)
        write_origin(text, result, fields.log_index);
    if (fields.final_epoch) {
        json_text_key(text, "final_epoch");
        json_text_quoted(text, result->final_epoch);
    }
    if (fields.definition_version) {
        json_text_key(text, "definition_version");
        json_text_number(text, result->definition_version);
    }
    write_remark(text, result, &fields);
    json_text_key(text, "replayed");
    json_text_bool(text, result->replayed);
    if (result->voided) {
        json_text_key(text, "voided");
        json_text_bool(text, true);
    }
}

void json_result_write(struct json_text *text, const struct result *result)
{
    json_text_object(text);
    json_result_members(text, result);
    json_text_object_end(text);
}

void json_results_write(struct json_text *text, const struct result *results, uint32_t count)
{
    json_text_object(text);
    json_text_key(text, "results");
    json_text_array(text);
    for (uint32_t i = 0; i < count; i++)
        json_result_write(text, &results[i]);
    json_text_array_end(text);
    json_text_object_end(text);
}
