/* The part of a player's page that looks ahead: what is open, locked, upcoming and left to find. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/engine.h"
#include "tests/sim/model/model_state.h"
#include "tests/sim/model/model_timer.h"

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

/* A page while it is being listed. */
struct outlook {
    bool running;      /* the hunt accepts claims */
    bool awaits_start; /* so the player sees only that */
    bool over;         /* the player's timer has ended their play */
    struct player_page page;
    uint32_t opening_count;
    int64_t openings_ms[TREASURES_MAX];
};

static void add_treasure(const struct model *model, const struct model_reading *reading,
                         const struct viewer *viewer, uint16_t index, struct outlook *outlook)
{
    const struct definition *hunt = viewer->hunt;
    const struct treasure *treasure = &hunt->treasures[index];
    struct player_page *page = &outlook->page;
    const bool is_start = model_is_start(hunt, treasure);
    if (model_holds_or_awaits(viewer->record, treasure->number) ||
        (is_start && !outlook->awaits_start))
        return;
    const enum model_path bar = model_route_bar(viewer, treasure);
    if (bar == MODEL_PATH_OTHER_MEMBER || bar == MODEL_PATH_GROUP_HELD)
        return;
    page->missed += model_window_ended(treasure, reading->t_us);
    if (model_window_ended(treasure, reading->t_us) || outlook->over)
        return;
    if (model_sold_out(model, reading->range, reading->hunt, treasure))
        page->sold_out++;
    else
        page->remaining++;

    if (bar != MODEL_PATH_NONE || !model_requires_met(viewer, treasure))
        return;
    if (treasure->has_window && !has_passed(reading, treasure->window_from_ms)) {
        if (!hunt->has_closes_at || treasure->window_from_ms < hunt->closes_at_ms)
            outlook->openings_ms[outlook->opening_count++] = treasure->window_from_ms;
    } else if (outlook->running && is_start == outlook->awaits_start) {
        if (model_unlocked(viewer->record, treasure))
            page->open[page->open_count++] = index;
        else
            page->locked[page->locked_count++] = index;
    }
}

static int by_time(const void *left, const void *right)
{
    const int64_t *a = left, *b = right;
    return (*a > *b) - (*a < *b);
}

static void look_ahead(const struct model *model, const struct model_reading *reading,
                       const struct viewer *viewer, struct outlook *outlook)
{
    outlook->running = is_running(model, reading, viewer->hunt);
    outlook->awaits_start = model_awaits_start(viewer->hunt, viewer->record, reading->t_us);
    outlook->over = model_play_is_over(model, reading, viewer);
    for (uint16_t i = 0; i < viewer->hunt->treasure_count; i++)
        add_treasure(model, reading, viewer, i, outlook);
    qsort(outlook->openings_ms, outlook->opening_count, sizeof outlook->openings_ms[0], by_time);
    outlook->page.upcoming_count =
        (uint16_t)(outlook->opening_count < 32 ? outlook->opening_count : 32);
}

static bool same_indexes(const uint16_t *a, uint16_t a_count, const uint16_t *b, uint16_t b_count)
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
    struct outlook outlook = {0};
    const struct player_page *page = &outlook.page;
    if (version != NULL)
        look_ahead(model, reading,
                   &(struct viewer){&version->definition, &reading->player,
                                    record != NULL ? record : &newcomer},
                   &outlook);
    if (!model_compare_timer(model, reading, &actual->timer, why, size))
        return false;
    (void)snprintf(why, size,
                   "open: %u from index %u, locked: %u, remaining: %u, sold out: %u, missed: %u, "
                   "upcoming: %u; expected %u from index %u, %u, %u, %u, %u and %u",
                   actual->open_count, actual->open[0], actual->locked_count, actual->remaining,
                   actual->sold_out, actual->missed, actual->upcoming_count, page->open_count,
                   page->open[0], page->locked_count, page->remaining, page->sold_out, page->missed,
                   page->upcoming_count);
    return same_indexes(page->open, page->open_count, actual->open, actual->open_count) &&
           same_indexes(page->locked, page->locked_count, actual->locked, actual->locked_count) &&
           page->remaining == actual->remaining && page->sold_out == actual->sold_out &&
           page->missed == actual->missed && page->upcoming_count == actual->upcoming_count &&
           memcmp(outlook.openings_ms, actual->upcoming_ms,
                  page->upcoming_count * sizeof actual->upcoming_ms[0]) == 0;
}
