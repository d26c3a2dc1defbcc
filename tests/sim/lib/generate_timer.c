#include "tests/sim/lib/generate_timer.h"

#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "tests/sim/lib/generate_routes.h"

static uint32_t number(struct rng *rng, uint32_t low, uint32_t high)
{
    return (uint32_t)rng_between(rng, low, high);
}

/* Returns a duration from a second up to that part of the hunt, or up to two seconds. */
static uint32_t draw_duration(struct rng *rng, const struct generate_hunt *hunt, uint32_t part)
{
    const uint32_t most_ms = (uint32_t)hunt->length_ms / part;
    const uint32_t ms = number(rng, TIMER_MS_MIN, most_ms > 2000 ? most_ms : 2000);
    return rng_chance(rng, 1, 2) ? ms - ms % 1000 : ms; /* so that some times equal it */
}

static void set_points(struct treasure *treasure, uint32_t points)
{
    treasure->points = points;
    treasure->decay_floor = 0;
    for (uint16_t i = 0; i < treasure->tip_count; i++)
        treasure->tips[i].cost %= points / 2 + 1;
}

/* --- The start and the finish ----------------------------------------------------------------- */

static bool may_have_role(const struct definition *definition, uint16_t index)
{
    const struct treasure *treasure = &definition->treasures[index];
    return index > 0 && treasure->supply == 0 && treasure->one_of == NULL &&
           !generate_is_station(&definition->route, treasure) &&
           !name_equal(&treasure->id, &definition->timer.finish);
}

/* Returns the index of the treasure with this id if it may have a role, or else that of any other
 * that may. Returns 0 if there is none. */
static uint16_t draw_treasure_index(struct rng *rng, const struct definition *definition,
                                    const struct name *wanted)
{
    const uint64_t first = rng_below(rng, definition->treasure_count);
    uint16_t found = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const uint16_t index = (uint16_t)((first + i) % definition->treasure_count);
        if (may_have_role(definition, index) &&
            (found == 0 || name_equal(&definition->treasures[index].id, wanted)))
            found = index;
    }
    return found;
}

static void give_role(struct rng *rng, struct definition *definition, uint16_t index, bool starts)
{
    struct treasure *treasure = &definition->treasures[index];
    generate_forget_requirement(definition, index);
    treasure->photo = treasure->skip = false;
    treasure->tries = treasure->choice_count = 0;
    treasure->decay_per_ms = treasure->decay_points = 0;
    if (starts || rng_chance(rng, 3, 4))
        treasure->unlock_reactions = treasure->requires_count = 0;
    if (rng_chance(rng, 7, 8)) {
        treasure->has_window = false;
        treasure->window_from_ms = treasure->window_to_ms = 0;
        treasure->taps_count = treasure->taps_within_ms = 0;
    }
    if (starts) {
        treasure->answer_count = 0;
        treasure->wrong_cost = 0;
        treasure->match = MATCH_TEXT;
        treasure->tolerance = 0;
    }
    char code[16];
    const int length = snprintf(code, sizeof code, "CODE%u", (unsigned)index);
    if (treasure->placeless && treasure->answer_count == 0)
        CHECK(code_set(&treasure->code, code, (size_t)length) == STATUS_OK);
    set_points(treasure, starts || rng_chance(rng, 1, 4) ? 0 : 100);
    *(starts ? &definition->timer.start : &definition->timer.finish) = treasure->id;
    if (starts && name_equal(&definition->route.last, &treasure->id))
        definition->route.last = (struct name){""};
}

/* A route keeps players from most treasures, and few treasures beside it can have a role. */
static void remove_route(struct definition *definition)
{
    definition->route = (struct hunt_route){0};
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        definition->treasures[i].one_of = NULL;
}

static void draw_limits(struct rng *rng, const struct generate_hunt *hunt,
                        struct definition *definition)
{
    struct hunt_timer *timer = &definition->timer;
    if (rng_chance(rng, 2, 3)) {
        timer->limit_ms = draw_duration(rng, hunt, 10);
        timer->penalty = 10 * number(rng, 1, rng_chance(rng, 1, 4) ? 20 : 3);
    }
    if (rng_chance(rng, 1, 2)) {
        const uint32_t cutoff_ms = draw_duration(rng, hunt, 3);
        timer->cutoff_ms = cutoff_ms > timer->limit_ms ? cutoff_ms : timer->limit_ms;
    }
    if (rng_chance(rng, 2, 3)) {
        definition->player_timing = true;
        definition->claim_ttl_ms = draw_duration(rng, hunt, rng_chance(rng, 1, 2) ? 1 : 6);
    }
}

static void draw_timer(struct rng *rng, const struct generate_hunt *hunt,
                       const struct hunt_timer *before, struct definition *definition)
{
    if (rng_chance(rng, 3, 4))
        remove_route(definition);
    const uint16_t finish = draw_treasure_index(rng, definition, &before->finish);
    if (finish == 0)
        return;
    /* Times decide only between equal scores. */
    if (rng_chance(rng, 1, 2)) {
        const uint32_t points = 10 * number(rng, 0, 1);
        for (uint16_t i = 0; i < definition->treasure_count; i++)
            set_points(&definition->treasures[i], points);
    }
    give_role(rng, definition, finish, false);
    const bool has_start =
        before->finish.text[0] != '\0' ? before->start.text[0] != '\0' : rng_chance(rng, 2, 3);
    const uint16_t start = has_start ? draw_treasure_index(rng, definition, &before->start) : 0;
    if (start != 0)
        give_role(rng, definition, start, true);
    draw_limits(rng, hunt, definition);
    CHECK(code_set(&definition->join.code, "WELCOME", strlen("WELCOME")) == STATUS_OK);
}

/* --- Timed stations --------------------------------------------------------------------------- */

static bool has_role(const struct definition *definition, const struct treasure *treasure)
{
    return name_equal(&treasure->id, &definition->timer.start) ||
           name_equal(&treasure->id, &definition->timer.finish);
}

/* Only earlier treasures are required, so there is no cycle. */
static void draw_requires_any(struct rng *rng, struct definition *definition, uint16_t index)
{
    struct treasure *treasure = &definition->treasures[index];
    const uint32_t percent = rng_chance(rng, 1, 2) ? 100 : 40;
    treasure->requires = generate_array(definition, REQUIRES_MAX, sizeof *treasure->requires);
    treasure->requires_count = 0;
    for (uint16_t i = 0; i < index && treasure->requires_count < REQUIRES_MAX; i++) {
        const struct treasure *other = &definition->treasures[i];
        if (other->one_of == NULL && !has_role(definition, other) && rng_chance(rng, percent, 100))
            treasure->requires[treasure->requires_count++] = i;
    }
    const uint32_t count = treasure->requires_count;
    if (count > 0)
        treasure->requires_any = number(rng, 1, count < 2 || rng_chance(rng, 1, 4) ? count : 2);
}

static void draw_delays(struct rng *rng, const struct generate_hunt *hunt,
                        struct definition *definition, struct treasure *treasure)
{
    if (treasure->tip_count == 0) {
        treasure->tip_count = 1;
        treasure->tips = generate_array(definition, 1, sizeof *treasure->tips);
        treasure->tips[0] = (struct treasure_tip){.text = "Look up", .cost = treasure->points / 5};
    }
    for (uint16_t i = 0; i < treasure->tip_count; i++) {
        if (rng_chance(rng, 3, 4))
            treasure->tips[i].delay_ms = number(rng, 1, (uint32_t)hunt->length_ms / 2 + 1);
    }
}

static void draw_stations(struct rng *rng, const struct generate_hunt *hunt,
                          struct definition *definition)
{
    /* In a large calendar, more stations are upcoming than a page lists. */
    const bool calendar = rng_chance(rng, definition->treasure_count > UPCOMING_MAX ? 4 : 1, 8);
    const uint64_t spread_ms = (uint64_t)hunt->length_ms / (calendar ? 1 : 2);
    for (uint16_t i = 1; i < definition->treasure_count; i++) {
        struct treasure *treasure = &definition->treasures[i];
        if (has_role(definition, treasure) || generate_is_station(&definition->route, treasure))
            continue;
        if (rng_chance(rng, 1, 4))
            draw_requires_any(rng, definition, i);
        if (calendar || rng_chance(rng, 1, 4)) {
            treasure->has_window = true;
            treasure->window_from_ms = hunt->start_ms + (int64_t)rng_below(rng, spread_ms + 1);
            treasure->window_to_ms = 0;
        }
        if (treasure->has_window && rng_chance(rng, 2, 3))
            draw_delays(rng, hunt, definition, treasure);
    }
}

void generate_timer(struct rng *rng, const struct generate_hunt *hunt,
                    const struct definition *before, struct definition *definition)
{
    static const struct hunt_timer none;
    const bool keeps_roles = before != NULL && rng_chance(rng, 3, 4);
    if (rng_chance(rng, 7, 8))
        draw_timer(rng, hunt, keeps_roles ? &before->timer : &none, definition);
    draw_stations(rng, hunt, definition);
    generate_check(definition);
}

struct name generate_division(struct rng *rng)
{
    struct name id = {"sales"};
    const uint64_t dice = rng_below(rng, 3);
    if (dice > 0)
        memset(id.text + strlen(id.text), 's', dice == 1 ? 1 : NAME_LENGTH_MAX - strlen(id.text));
    return id;
}
