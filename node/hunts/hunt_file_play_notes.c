#include "node/hunts/hunt_file_notes.h"

#include <math.h>

#include "cluster/base/check.h"
#include "node/hunts/hunt_display.h"

/* --- The map of a flat hunt ------------------------------------------------------------------- */

/* Around its content, the map shows about this fraction more on each side. */
#define MAP_MARGIN 0.15

/* The bounding box of the map's bounds, the shown places and the areas. It is empty while left >
 * right. */
struct shown_box {
    double left, right, low, high;
};

static void box_add(struct shown_box *box, struct hunt_point centre, uint32_t radius)
{
    box->left = fmin(box->left, (double)centre.x - radius);
    box->right = fmax(box->right, (double)centre.x + radius);
    box->low = fmin(box->low, (double)centre.y - radius);
    box->high = fmax(box->high, (double)centre.y + radius);
}

static void box_open(struct shown_box *box, const struct treasure *treasure)
{
    struct treasure_display display;
    treasure_display_unpack(&display, PLANE_FLAT, treasure);
    if (treasure->shown)
        box_add(box, (struct hunt_point){treasure->x, treasure->y}, treasure->radius);
    if (display.area_radius > 0)
        box_add(box, display.area_at, display.area_radius);
}

/* The map opens on a square around the box. */
static bool is_in_view(const struct shown_box *box, const struct treasure *treasure)
{
    const double half = fmax(box->right - box->left, box->high - box->low) * (0.5 + MAP_MARGIN);
    const double beside = fabs(treasure->x - (box->left + box->right) / 2) - half;
    const double above = fabs(treasure->y - (box->low + box->high) / 2) - half;
    return hypot(fmax(beside, 0), fmax(above, 0)) < treasure->radius;
}

static bool has_map(const struct shown_box *box)
{
    return box->left <= box->right;
}

/* Returns true if a player can find an open treasure on the page. */
static bool is_reachable(const struct shown_box *box, const struct treasure *treasure)
{
    return treasure->placeless || (has_map(box) && is_in_view(box, treasure));
}

static bool is_open(const struct treasure *treasure, const bool found[TREASURES_MAX])
{
    uint32_t held = 0;
    for (uint16_t i = 0; i < treasure->requires_count; i++)
        held += found[treasure->requires[i]];
    return held >= treasure_requires_needed(treasure);
}

/* Plays the hunt as far as the page allows: a find can open a shown place, which widens the map.
 * Returns the number of treasures that stay unfound. */
static unsigned play_through(const struct definition *definition, bool found[TREASURES_MAX],
                             struct shown_box *box)
{
    bool opened[TREASURES_MAX] = {0};
    unsigned left = definition->treasure_count;
    for (bool progress = true; progress;) {
        progress = false;
        for (uint16_t i = 0; i < definition->treasure_count; i++) {
            const struct treasure *treasure = &definition->treasures[i];
            if (!opened[i] && is_open(treasure, found)) {
                opened[i] = progress = true;
                box_open(box, treasure);
            }
            if (opened[i] && !found[i] && is_reachable(box, treasure)) {
                found[i] = progress = true;
                left--;
            }
        }
    }
    return left;
}

void hunt_note_unplayable(const struct tree *tree, const struct definition *definition,
                          struct hunt_faults *notes)
{
    if (definition->plane != PLANE_FLAT)
        return;
    bool found[TREASURES_MAX] = {0};
    struct shown_box box = {HUGE_VAL, -HUGE_VAL, HUGE_VAL, -HUGE_VAL};
    struct hunt_display display;
    hunt_display_unpack(&display, definition);
    for (unsigned i = 0; display.map.has_bounds && i < 2; i++)
        box_add(&box, display.map.bounds[i], 0);
    const unsigned left = play_through(definition, found, &box);
    if (left == 0)
        return;
    /* `requires` has no cycles, so at least one of them is open. */
    uint16_t first = 0;
    while (found[first] || !is_open(&definition->treasures[first], found)) {
        first++;
        CHECK(first < definition->treasure_count);
    }
    CHECK(!is_reachable(&box, &definition->treasures[first]));
    hunt_fault_in(notes, tree, fault_field("treasures[%u]", first).text,
                  has_map(&box) ? fault_unreachable__view(left - 1) : fault_unreachable(left - 1));
}

/* --- Offline finds ---------------------------------------------------------------------------- */

/* A group may be without a network for a whole outing. */
#define OUTING_MS INT64_C(14400000)

static uint32_t longest_offline_ms(const struct definition *definition)
{
    const int64_t length_ms = definition->has_opens_at && definition->has_closes_at
                                  ? definition->closes_at_ms - definition->opens_at_ms
                                  : OUTING_MS;
    return (uint32_t)(length_ms < OUTING_MS ? length_ms : OUTING_MS);
}

void hunt_note_offline(const struct tree *tree, const struct definition *definition,
                       struct hunt_faults *notes)
{
    const uint32_t needed_ms = longest_offline_ms(definition);
    const bool expires = definition->claim_ttl_ms > 0 && definition->claim_ttl_ms < needed_ms;
    const char *limit = definition->rate_claims > 0 ? "rate"
                        : definition->max_speed > 0 ? "max_speed"
                                                    : NULL;
    /* With answers, `timing: player` would allow a burst of guesses. */
    if (limit != NULL && !definition->player_timing && !hunt_has_answers(definition))
        hunt_fault(notes, tree_line(tree, limit), "timing",
                   definition->rate_claims > 0 ? fault_rate_delays_finds(needed_ms)
                                               : fault_speed_delays_finds(needed_ms));
    if (expires)
        hunt_fault_in(notes, tree, "claim_ttl_ms", fault_short_ttl(needed_ms));
}
