/* The part of a player's page that looks ahead: what is open, locked and left to find. */
#include <stdio.h>
#include <string.h>

#include "cluster/hunt/engine.h"
#include "tests/sim/model/model_state.h"

static bool has_passed(const struct model_reading *reading, int64_t time_ms)
{
    return (int64_t)reading->t_us >= model_us_of_ms(time_ms);
}

static bool has_opened(const struct model_reading *reading, const struct definition *hunt)
{
    return !hunt->lobby && (!hunt->has_opens_at || has_passed(reading, hunt->opens_at_ms));
}

static bool has_closed(const struct model_reading *reading, const struct definition *hunt,
                       uint32_t grace_ms)
{
    return hunt->has_closes_at && has_passed(reading, hunt->closes_at_ms + grace_ms);
}

static bool is_running(const struct model *model, const struct model_reading *reading,
                       const struct definition *hunt)
{
    const struct version *waiting =
        model_version_waiting(model, reading->range, reading->hunt, reading->epoch);
    const struct definition *newest = waiting != NULL ? &waiting->definition : hunt;
    return !model_paused(model, reading->range, reading->hunt, reading->epoch, reading->t_us) &&
           (has_opened(reading, hunt) || has_closed(reading, hunt, hunt->late_ms)) &&
           (!has_closed(reading, hunt, 0) || has_opened(reading, newest)) &&
           !has_closed(reading, newest, 0);
}

static void add_treasure(const struct model *model, const struct model_reading *reading,
                         const struct viewer *viewer, uint16_t place, struct player_page *page)
{
    const struct treasure *treasure = &viewer->hunt->treasures[place];
    if (model_holds_or_awaits(viewer->record, treasure->number) ||
        (treasure->has_window && has_passed(reading, treasure->window_to_ms)))
        return;
    const enum model_path bar = model_route_bar(viewer, treasure);
    if (bar == MODEL_PATH_OTHER_MEMBER || bar == MODEL_PATH_GROUP_HELD)
        return;
    if (model_sold_out(model, reading->range, reading->hunt, treasure))
        page->sold_out++;
    else
        page->remaining++;

    if (bar != MODEL_PATH_NONE || !is_running(model, reading, viewer->hunt) ||
        !model_requires_met(viewer, treasure) ||
        (treasure->has_window && !has_passed(reading, treasure->window_from_ms)))
        return;
    if (model_unlocked(viewer->record, treasure))
        page->open[page->open_count++] = place;
    else
        page->locked[page->locked_count++] = place;
}

static bool same_places(const uint16_t *a, uint16_t a_count, const uint16_t *b, uint16_t b_count)
{
    return a_count == b_count && memcmp(a, b, a_count * sizeof *a) == 0;
}

bool model_compare_view(const struct model *model, const struct model_reading *reading,
                        const struct player_page *actual, char *why, size_t size)
{
    static const struct record newcomer;
    const struct record *record = model_record_find(model, reading->hunt, &reading->player);
    const struct version *version =
        model_version_active(model, reading->range, reading->hunt, reading->epoch);
    struct player_page page = {0};
    for (uint16_t i = 0; version != NULL && i < version->definition.treasure_count; i++) {
        const struct viewer viewer = {&version->definition, &reading->player,
                                      record != NULL ? record : &newcomer};
        add_treasure(model, reading, &viewer, i, &page);
    }
    (void)snprintf(why, size,
                   "open: %u from index %u, locked: %u, remaining: %u, sold out: %u; expected %u "
                   "from index %u, %u, %u and %u",
                   actual->open_count, actual->open[0], actual->locked_count, actual->remaining,
                   actual->sold_out, page.open_count, page.open[0], page.locked_count,
                   page.remaining, page.sold_out);
    return same_places(page.open, page.open_count, actual->open, actual->open_count) &&
           same_places(page.locked, page.locked_count, actual->locked, actual->locked_count) &&
           page.remaining == actual->remaining && page.sold_out == actual->sold_out;
}
