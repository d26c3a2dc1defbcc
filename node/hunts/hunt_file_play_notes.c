#include "node/hunts/hunt_file_play_notes.h"

#include <math.h>
#include <stdbool.h>
#include <stdio.h>

#include "cluster/base/check.h"

/* --- The plan of a flat hunt ------------------------------------------------------------------ */

/* These mirror frameOf() in node/pages/plan.js. */
#define PLAN_MARGIN   0.15
#define PLAN_TALLEST  1.4
#define PLAN_FLATTEST 0.6

/* The bounding box of the shown places. It is empty while left > right. */
struct shown_box {
    double left, right, low, high;
};

static void box_add(struct shown_box *box, const struct treasure *treasure)
{
    box->left = fmin(box->left, (double)treasure->x - treasure->radius);
    box->right = fmax(box->right, (double)treasure->x + treasure->radius);
    box->low = fmin(box->low, (double)treasure->y - treasure->radius);
    box->high = fmax(box->high, (double)treasure->y + treasure->radius);
}

static bool is_on_plan(const struct shown_box *box, const struct treasure *treasure)
{
    const double across = box->right - box->left, down = box->high - box->low;
    const double width = fmax(across, down / PLAN_TALLEST) * (1 + 2 * PLAN_MARGIN);
    const double height = fmax(down * (1 + 2 * PLAN_MARGIN), width * PLAN_FLATTEST);
    const double beside = fabs(treasure->x - (box->left + box->right) / 2) - width / 2;
    const double above = fabs(treasure->y - (box->low + box->high) / 2) - height / 2;
    return hypot(fmax(beside, 0), fmax(above, 0)) < treasure->radius;
}

/* Returns why the page cannot claim an open treasure, or NULL if it can. */
static const char *obstacle(const struct shown_box *box, const struct treasure *treasure)
{
    if (treasure->placeless)
        return NULL;
    if (code_given(&treasure->code))
        return "on a flat hunt it sends a code without a position, so remove `at` or `code`";
    if (box->left > box->right)
        return "there is no plan to tap until a place has `shown: true`; set that, or use a code "
               "instead of `at`";
    if (!is_on_plan(box, treasure))
        return "it is outside the plan, which spans the shown places; show a place near it, or use "
               "a code instead of `at`";
    return NULL;
}

static bool is_open(const struct treasure *treasure, const bool found[TREASURES_MAX])
{
    for (uint16_t i = 0; i < treasure->requires_count; i++) {
        if (!found[treasure->requires[i]])
            return false;
    }
    return true;
}

/* Plays the hunt as far as the page allows: a find can open a shown place, which widens the plan.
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
                if (treasure->shown)
                    box_add(box, treasure);
            }
            if (opened[i] && !found[i] && obstacle(box, treasure) == NULL) {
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
    const unsigned left = play_through(definition, found, &box);
    if (left == 0)
        return;
    /* `requires` has no cycles, so at least one of them is open. */
    uint16_t first = 0;
    while (found[first] || !is_open(&definition->treasures[first], found)) {
        first++;
        CHECK(first < definition->treasure_count);
    }
    const char *why = obstacle(&box, &definition->treasures[first]);
    CHECK(why != NULL);
    char field[32], others[32] = "";
    (void)snprintf(field, sizeof field, "treasures[%u]", (unsigned)first);
    if (left > 1)
        (void)snprintf(others, sizeof others, " (nor can %u more)", left - 1);
    hunt_fault(notes, tree_line(tree, field), field, "cannot be found on /play%s: %s", others, why);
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
    if (limit != NULL && !definition->player_timing)
        hunt_fault(notes, tree_line(tree, limit), "timing",
                   "is `server`, so finds made offline arrive only as fast as `%s` allows: set "
                   "`timing: player` with `claim_ttl_ms: %u`",
                   limit, (unsigned)needed_ms);
    if (expires)
        hunt_fault(notes, tree_line(tree, "claim_ttl_ms"), "claim_ttl_ms",
                   "is short, so a find expires if the phone stays offline for longer: raise it to "
                   "%u if players may lose their connection",
                   (unsigned)needed_ms);
}
