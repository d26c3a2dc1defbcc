#include "tests/sim/lib/generate_routes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "proto/answer_code.h"

#define GROUPS_MAX 6

static const char *keep_text(struct definition *definition, const char *text)
{
    const char *kept = definition_text(definition, text, strlen(text));
    CHECK(kept != NULL);
    return kept;
}

void *generate_array(struct definition *definition, uint16_t count, size_t item_bytes)
{
    void *kept = definition_array(definition, count, item_bytes);
    CHECK(kept != NULL);
    return kept;
}

static void draw_display(struct rng *rng, struct definition *definition)
{
    if (rng_chance(rng, 1, 2))
        definition->display =
            keep_text(definition, "{\"language\":\"fr\",\"look\":{\"welcome\":\"Allez-y !\"}}");
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct treasure *treasure = &definition->treasures[i];
        if (rng_chance(rng, 1, 3))
            treasure->title = keep_text(definition, "Un año de café");
        if (rng_chance(rng, 1, 3))
            treasure->display = keep_text(definition, "{\"question\":\"Qui vit ici ?\"}");
    }
}

/* Treasures share these answers, and several of them fold to the same text. */
static void draw_answers(struct rng *rng, struct definition *definition, struct treasure *treasure)
{
    static const char *const texts[] = {
        "l'éléphant", "L’ÉLÉPHANT !", "Straße", "STRASSE", "KİWİ２０۲٦", "kıwı 2026",
        "ｿﾞｳ",        "ぞう",         "か",     "が",      "3.14",       "Ёлка",
        "코끼리",     "Œuvre",        "فيـل",   "🐘",
    };
    treasure->code = (struct code){0};
    treasure->answer_count = (uint16_t)rng_between(rng, 1, ANSWERS_MAX);
    treasure->answers =
        generate_array(definition, treasure->answer_count, sizeof *treasure->answers);
    for (uint16_t i = 0; i < treasure->answer_count; i++) {
        const char *text = texts[rng_below(rng, sizeof texts / sizeof texts[0])];
        treasure->answers[i].text = keep_text(definition, text);
        CHECK(answer_code(&treasure->answers[i].code, &treasure->id, text, strlen(text)) ==
              STATUS_OK);
    }
    if (rng_chance(rng, 1, 2))
        return;
    treasure->placeless = true;
    treasure->x = treasure->y = 0;
    treasure->radius = 0;
    treasure->shown = false;
}

/* The hunt closes early enough that the players play through the grace period and beyond it. */
static void draw_late(struct rng *rng, const struct generate_hunt *hunt,
                      struct definition *definition)
{
    const uint64_t length_ms = (uint64_t)hunt->length_ms;
    const int64_t opens_ms = definition->has_opens_at ? definition->opens_at_ms : hunt->start_ms;
    definition->has_closes_at = true;
    definition->closes_at_ms =
        opens_ms + 1 + (int64_t)rng_between(rng, length_ms / 3, length_ms * 3 / 4);
    definition->late_ms = (uint32_t)rng_between(rng, 1, length_ms / 3 + 1);
}

void generate_forget_requirement(struct definition *definition, uint16_t required)
{
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct treasure *treasure = &definition->treasures[i];
        uint16_t kept = 0;
        for (uint16_t j = 0; j < treasure->requires_count; j++) {
            const uint16_t each = treasure->requires[j];
            treasure->requires[j] = 0;
            if (each != required)
                treasure->requires[kept++] = each;
        }
        treasure->requires_count = kept;
    }
}

static void draw_group(struct rng *rng, struct definition *definition, uint32_t number)
{
    const uint64_t wanted = rng_between(rng, ONE_OF_MIN, rng_chance(rng, 1, 8) ? ONE_OF_MAX : 3);
    const uint64_t first = rng_below(rng, definition->treasure_count);
    uint16_t members[ONE_OF_MAX], count = 0;
    for (uint16_t i = 0; i < definition->treasure_count && count < wanted; i++) {
        const uint16_t at = (uint16_t)((first + i) % definition->treasure_count);
        const struct treasure *treasure = &definition->treasures[at];
        if (treasure->supply == 0 && treasure->one_of == NULL && rng_chance(rng, 2, 3))
            members[count++] = at;
    }
    char name[16];
    (void)snprintf(name, sizeof name, "group-%u", (unsigned)number);
    for (uint16_t i = 0; count >= ONE_OF_MIN && i < count; i++) {
        definition->treasures[members[i]].one_of = keep_text(definition, name);
        generate_forget_requirement(definition, members[i]);
    }
}

static struct name station_of(const struct treasure *treasure)
{
    struct name name = treasure->id;
    if (treasure->one_of != NULL)
        CHECK(name_set(&name, treasure->one_of, strlen(treasure->one_of)) == STATUS_OK);
    return name;
}

bool generate_is_station(const struct hunt_route *route, const struct treasure *treasure)
{
    const struct name name = station_of(treasure);
    for (uint16_t i = 0; i < route->station_count; i++) {
        if (name_equal(&route->stations[i], &name))
            return true;
    }
    return false;
}

/* Each new station takes a random position, so the list is not in the order of the file. */
static void draw_stations(struct rng *rng, const struct definition *definition,
                          struct hunt_route *route)
{
    const uint64_t percent = rng_between(rng, 30, 100);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        if (route->station_count == STATIONS_MAX || treasure->supply != 0 ||
            generate_is_station(route, treasure) || !rng_chance(rng, percent, 100))
            continue;
        const uint64_t at = rng_below(rng, route->station_count + 1U);
        route->stations[route->station_count++] = route->stations[at];
        route->stations[at] = station_of(treasure);
    }
}

static void clear_conditions(struct treasure *treasure)
{
    treasure->requires_count = 0;
    treasure->unlock_reactions = 0;
    treasure->has_window = false;
    treasure->window_from_ms = treasure->window_to_ms = 0;
}

static int compare_starts(const void *a, const void *b)
{
    return player_id_compare(&((const struct route_start *)a)->player,
                             &((const struct route_start *)b)->player);
}

static void draw_starts(struct rng *rng, const struct generate_players *players,
                        struct definition *definition)
{
    struct hunt_route *route = &definition->route;
    const uint32_t count = generate_players_count(players);
    const uint64_t first = rng_below(rng, count);
    route->start_count = (uint16_t)rng_between(rng, 1, count < STARTS_MAX ? count : STARTS_MAX);
    route->starts = generate_array(definition, route->start_count, sizeof *route->starts);
    for (uint16_t i = 0; i < route->start_count; i++) {
        route->starts[i].player = *generate_player(players, (uint32_t)((first + i) % count));
        route->starts[i].station = route->stations[rng_below(rng, route->station_count)];
    }
    qsort(route->starts, route->start_count, sizeof *route->starts, compare_starts);
}

static void draw_route(struct rng *rng, const struct generate_players *players,
                       struct definition *definition)
{
    struct hunt_route route = {
        .stations = generate_array(definition, STATIONS_MAX, sizeof *route.stations)};
    draw_stations(rng, definition, &route);
    if (route.station_count < STATIONS_MIN)
        return;
    route.order = rng_chance(rng, 1, 2) ? ROUTE_ORDER_ROTATE : ROUTE_ORDER_SHUFFLE;
    route.ahead = (uint32_t)rng_between(rng, 1, rng_chance(rng, 1, 8) ? STATIONS_MAX : 3);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct treasure *treasure = &definition->treasures[i];
        if (generate_is_station(&route, treasure))
            clear_conditions(treasure);
        else if (treasure->one_of == NULL && rng_chance(rng, 1, 2))
            route.last = treasure->id;
    }
    definition->route = route;
    if (route.order == ROUTE_ORDER_ROTATE && players != NULL && rng_chance(rng, 2, 3))
        draw_starts(rng, players, definition);
}

void generate_routes(struct rng *rng, const struct generate_hunt *hunt,
                     const struct generate_players *players, struct definition *definition)
{
    draw_display(rng, definition);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        if (rng_chance(rng, 1, 4))
            draw_answers(rng, definition, &definition->treasures[i]);
    }
    if (rng_chance(rng, 1, 2))
        draw_late(rng, hunt, definition);
    const uint64_t groups = rng_below(rng, definition->treasure_count > 20 ? GROUPS_MAX + 1 : 3);
    for (uint32_t i = 0; i < groups; i++)
        draw_group(rng, definition, i);
    if (rng_chance(rng, 4, 5))
        draw_route(rng, players, definition);
    generate_check(definition);
}

void generate_check(const struct definition *definition)
{
    struct hunt_fault fault;
    struct definition_faults faults = {.list = &fault, .capacity = 1};
    definition_check(definition, &faults);
    if (faults.count > 0)
        (void)fprintf(stderr, "generated an invalid hunt: %s %s\n", fault.field, fault.detail);
    CHECK(faults.count == 0);
}
