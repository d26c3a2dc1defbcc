#include "node/hunts/hunt_json.h"

#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/hunts/hunt_display.h"
#include "node/hunts/hunt_file_scalar.h"

/* Callers chain `ok = ok && set(...)`. Nothing leaks, because jansson's *_new functions free the
 * value on failure and reject NULL. */
static bool set(json_t *object, const char *key, json_t *value)
{
    return json_object_set_new(object, key, value) == 0;
}

static json_t *time_json(int64_t time_ms)
{
    char text[SCALAR_TIME_BYTES];
    scalar_format_time(text, time_ms);
    return json_string(text);
}

static json_t *names_json(const struct definition *definition, const struct treasure *treasure)
{
    json_t *list = json_array();
    bool ok = list != NULL;
    for (uint16_t i = 0; ok && i < treasure->requires_count; i++) {
        CHECK(treasure->requires[i] < definition -> treasure_count);
        const struct treasure *required = &definition->treasures[treasure->requires[i]];
        ok = json_array_append_new(list, json_string(required->id.text)) == 0;
    }
    if (ok)
        return list;
    json_decref(list);
    return NULL;
}

static json_t *emoji_json(const struct definition *definition)
{
    json_t *list = json_array();
    bool ok = list != NULL;
    CHECK(definition->emoji_count <= EMOJI_MAX);
    for (uint16_t i = 0; ok && i < definition->emoji_count; i++)
        ok = json_array_append_new(list, json_string(definition->emoji[i].text)) == 0;
    if (ok)
        return list;
    json_decref(list);
    return NULL;
}

static bool append(json_t *list, const char *text)
{
    return json_array_append_new(list, json_string(text)) == 0;
}

/* The outer object owns the list or object that is being filled, so a failure leaks nothing. */
static bool set_answers(json_t *object, const struct treasure *treasure)
{
    json_t *list = json_array();
    bool ok = set(object, "answers", list);
    for (uint16_t i = 0; ok && i < treasure->answer_count; i++)
        ok = append(list, treasure->answers[i].text);
    return ok;
}

static bool set_stations(json_t *object, const struct hunt_route *route)
{
    json_t *list = json_array();
    bool ok = set(object, "stations", list);
    for (uint16_t i = 0; ok && i < route->station_count; i++)
        ok = append(list, route->stations[i].text);
    return ok;
}

static bool set_starts(json_t *object, const struct hunt_route *route)
{
    json_t *starts = json_object();
    bool ok = set(object, "starts", starts);
    for (uint16_t i = 0; ok && i < route->start_count; i++) {
        char player[PLAYER_TEXT_LENGTH + 1];
        player_id_format(player, &route->starts[i].player);
        ok = set(starts, player, json_string(route->starts[i].station.text));
    }
    return ok;
}

static bool set_route(json_t *object, const struct hunt_route *route)
{
    json_t *inner =
        json_pack("{s:s, s:i}", "order", route->order == ROUTE_ORDER_ROTATE ? "rotate" : "shuffle",
                  "ahead", (int)route->ahead);
    return set(object, "route", inner) && set_stations(inner, route) &&
           (route->last.text[0] == '\0' || set(inner, "last", json_string(route->last.text))) &&
           (route->start_count == 0 || set_starts(inner, route));
}

static json_t *decay_json(const struct treasure *treasure)
{
    json_t *decay = json_pack("{s:i, s:i, s:i}", "per_ms", (int)treasure->decay_per_ms, "points",
                              (int)treasure->decay_points, "floor", (int)treasure->decay_floor);
    if (treasure->decay_delay_ms == 0 || decay == NULL ||
        set(decay, "delay_ms", json_integer(treasure->decay_delay_ms)))
        return decay;
    json_decref(decay);
    return NULL;
}

static bool set_rules(json_t *object, const struct treasure *treasure)
{
    bool ok = true;
    if (treasure->has_window)
        ok = set(object, "window",
                 json_pack("{s:o, s:o}", "from", time_json(treasure->window_from_ms), "to",
                           time_json(treasure->window_to_ms)));
    if (treasure->taps_count > 0)
        ok = ok && set(object, "taps",
                       json_pack("{s:i, s:i}", "count", (int)treasure->taps_count, "within_ms",
                                 (int)treasure->taps_within_ms));
    if (treasure->unlock_reactions > 0)
        ok = ok && set(object, "unlock",
                       json_pack("{s:i}", "reactions", (int)treasure->unlock_reactions));
    if (treasure->decay_per_ms > 0)
        ok = ok && set(object, "decay", decay_json(treasure));
    return ok;
}

static json_t *treasure_json(const struct definition *definition, const struct treasure *treasure)
{
    json_t *object = json_object();
    bool ok = object != NULL;
    ok = ok && set(object, "id", json_string(treasure->id.text));
    if (treasure->title != NULL)
        ok = ok && set(object, "title", json_string(treasure->title));
    if (treasure->one_of != NULL)
        ok = ok && set(object, "one_of", json_string(treasure->one_of));
    if (!treasure->placeless)
        ok = ok &&
             set(object, "at",
                 hunt_point_json(definition->plane,
                                 (struct hunt_point){treasure->x, treasure->y})) &&
             set(object, "radius", json_integer(treasure->radius));
    if (code_given(&treasure->code))
        ok = ok && set(object, "code", json_string(treasure->code.text));
    struct treasure_display display;
    ok = ok && treasure_display_unpack(&display, definition->plane, treasure) &&
         treasure_display_add(object, definition->plane, &display);
    if (treasure->answer_count > 0)
        ok = ok && set_answers(object, treasure);
    ok = ok && set(object, "points", json_integer(treasure->points));
    if (treasure->hint != NULL)
        ok = ok && set(object, "hint", json_string(treasure->hint));
    ok = ok && set(object, "shown", json_boolean(treasure->shown));
    if (treasure->supply > 0)
        ok = ok && set(object, "supply", json_integer(treasure->supply));
    ok = ok && set(object, "requires", names_json(definition, treasure));
    ok = ok && set_rules(object, treasure);
    if (ok)
        return object;
    json_decref(object);
    return NULL;
}

static json_t *treasures_json(const struct definition *definition)
{
    json_t *list = json_array();
    bool ok = list != NULL;
    for (uint16_t i = 0; ok && i < definition->treasure_count; i++)
        ok = json_array_append_new(list, treasure_json(definition, &definition->treasures[i])) == 0;
    if (ok)
        return list;
    json_decref(list);
    return NULL;
}

static json_t *join_json(const struct entrance *join)
{
    json_t *object = json_pack("{s:s}", "code", join->code.text);
    if (object != NULL && (join->max == 0 || set(object, "max", json_integer(join->max))) &&
        (!join->reuse || set(object, "reuse", json_true())) &&
        (!join->closed || set(object, "closed", json_true())) &&
        (!join->fixed_names || set(object, "rename", json_false())))
        return object;
    json_decref(object);
    return NULL;
}

static bool set_head(json_t *object, const struct definition *definition)
{
    bool ok = set(object, "hunt", json_string(definition->hunt.text));
    if (definition->title != NULL)
        ok = ok && set(object, "title", json_string(definition->title));
    ok = ok && set(object, "plane", json_string(definition->plane == PLANE_FLAT ? "flat" : "geo"));
    if (definition->has_opens_at)
        ok = ok && set(object, "opens_at", time_json(definition->opens_at_ms));
    if (definition->has_closes_at)
        ok = ok && set(object, "closes_at", time_json(definition->closes_at_ms));
    if (definition->late_ms > 0)
        ok = ok && set(object, "late_ms", json_integer(definition->late_ms));
    if (definition->has_frozen_at)
        ok = ok && set(object, "frozen_at", time_json(definition->frozen_at_ms));
    ok =
        ok && set(object, "ties", json_string(definition->ties == TIES_FIRST ? "first" : "shared"));
    ok = ok && set(object, "claim_ttl_ms", json_integer(definition->claim_ttl_ms));
    ok = ok && set(object, "clock_tolerance_ms", json_integer(definition->clock_tolerance_ms));
    ok = ok && set(object, "max_speed", json_integer(definition->max_speed));
    if (definition->unlisted)
        ok = ok && set(object, "listed", json_false());
    if (definition->max_speed_misses)
        ok = ok && set(object, "max_speed_misses", json_true());
    ok = ok && set(object, "timing", json_string(definition->player_timing ? "player" : "server"));
    if (definition->rate_claims > 0)
        ok = ok && set(object, "rate",
                       json_pack("{s:i, s:i}", "claims", (int)definition->rate_claims, "per_ms",
                                 (int)definition->rate_per_ms));
    if (code_given(&definition->join.code))
        ok = ok && set(object, "join", join_json(&definition->join));
    if (definition->public_finds)
        ok = ok && set(object, "public", json_pack("[s]", "finds"));
    return ok && set(object, "reactions", emoji_json(definition));
}

json_t *hunt_json(const struct definition *definition)
{
    json_t *object = json_object();
    bool ok = object != NULL;
    ok = ok && set_head(object, definition);
    struct hunt_display display;
    ok = ok && hunt_display_unpack(&display, definition) &&
         hunt_display_add(object, definition->plane, &display);
    if (definition->route.order != ROUTE_ORDER_NONE)
        ok = ok && set_route(object, &definition->route);
    ok = ok && set(object, "treasures", treasures_json(definition));
    if (ok)
        return object;
    json_decref(object);
    return NULL;
}

json_t *hunt_fault_arguments_json(const struct hunt_fault *fault)
{
    json_t *object = json_object();
    for (uint8_t i = 0; object != NULL && i < fault->argument_count; i++) {
        const struct fault_argument *argument = &fault->arguments[i];
        json_t *value = argument->is_text
                            ? json_stringn(fault->detail + argument->start, argument->length)
                            : json_integer(argument->number);
        if (json_object_setn_new(object, argument->name, strcspn(argument->name, "}"), value) !=
            0) {
            json_decref(object);
            object = NULL;
        }
    }
    return object;
}

/* Appends one fault, omitting members that do not apply. */
static bool append_fault(json_t *errors, const struct hunt_fault *fault)
{
    json_t *error = json_object();
    bool ok = error != NULL;
    if (fault->line > 0)
        ok = ok && json_object_set_new(error, "line", json_integer(fault->line)) == 0;
    if (fault->field[0] != '\0')
        ok = ok && json_object_set_new(error, "field", json_string(fault->field)) == 0;
    ok = ok && json_object_set_new(error, "detail", json_string(fault->detail)) == 0 &&
         json_object_set_new(error, "code", json_stringn(fault->row, fault_code_length(fault))) ==
             0 &&
         json_object_set_new(error, "args", hunt_fault_arguments_json(fault)) == 0;
    return json_array_append_new(errors, error) == 0 && ok;
}

json_t *hunt_faults_json(const struct hunt_faults *faults)
{
    json_t *errors = json_array();
    bool ok = errors != NULL;
    for (uint32_t i = 0; ok && i < faults->listed; i++)
        ok = append_fault(errors, &faults->list[i]);
    if (ok)
        return errors;
    json_decref(errors);
    return NULL;
}
