#include "node/turn/history.h"

#include <string.h>

#include "cluster/base/check.h"

/* Leaders and replicas move a few at a time. Changes that are closer than this are one event. */
#define SERIES_GAP_MS 2500

const char *history_event_name(enum history_event_type type)
{
    static const char *const names[HISTORY_EVENT_TYPES] = {
        [HISTORY_JOINED] = "joined",
        [HISTORY_FAILED] = "failed",
        [HISTORY_LEFT] = "left",
        [HISTORY_BACK] = "back",
        [HISTORY_REMOVED] = "removed",
        [HISTORY_LEADERS_MOVED] = "leaders_moved",
        [HISTORY_MOVES_BEGAN] = "moves_began",
        [HISTORY_MOVES_ENDED] = "moves_ended",
        [HISTORY_QUORUM_LOST] = "quorum_lost",
        [HISTORY_QUORUM_BACK] = "quorum_back",
        [HISTORY_LINK_BROKEN] = "link_broken",
        [HISTORY_DETOUR_ENDED] = "detour_ended",
    };
    CHECK(type < HISTORY_EVENT_TYPES);
    return names[type];
}

static struct history_event *add_event(struct history *history, const struct survey *survey,
                                       enum history_event_type type)
{
    if (history->event_count == HISTORY_EVENTS_MAX) {
        history->event_count--;
        memmove(history->events, history->events + 1,
                history->event_count * sizeof history->events[0]);
        history->events_from_ms = history->events[0].time_ms;
    }
    struct history_event *event = &history->events[history->event_count++];
    *event = (struct history_event){.time_ms = survey->time_ms, .type = type};
    return event;
}

/* --- Throughput ------------------------------------------------------------------------------- */

static void add_rate(struct history *history, uint64_t second, uint32_t rate)
{
    if (second - history->first_s >= HISTORY_SECONDS)
        history->first_s = second - HISTORY_SECONDS + 1;
    for (uint64_t missed = second - 1; missed > history->last_s && missed >= history->first_s;
         missed--)
        history->rates[missed % HISTORY_SECONDS] = HISTORY_NO_RATE;
    history->rates[second % HISTORY_SECONDS] = rate;
    history->last_s = second;
}

uint32_t history_rate(const struct history *history, uint64_t second)
{
    CHECK(second >= history->first_s && second <= history->last_s);
    return history->rates[second % HISTORY_SECONDS];
}

/* --- Members ---------------------------------------------------------------------------------- */

static const struct history_member *find_member(const struct history *history, uint64_t id)
{
    for (uint32_t i = 0; i < history->member_count; i++) {
        if (history->members[i].last.id == id)
            return &history->members[i];
    }
    return NULL;
}

static bool has_changed(const struct survey_member *before, const struct survey_member *now)
{
    return before->liveness != now->liveness || before->boot != now->boot;
}

/* A member is suspected until this node first hears from it. Whatever it then turns out to be, it
 * may have been for a long time. */
static bool is_known(const struct history_member *member)
{
    return member->witnessed || liveness_is_down(member->last.liveness);
}

uint64_t history_state_since_ms(const struct history *history, const struct survey_member *member,
                                uint64_t now_ms)
{
    const struct history_member *before = find_member(history, member->id);
    if (before == NULL)
        return history->current ? now_ms : 0;
    if (!has_changed(&before->last, member))
        return before->since_ms;
    if (liveness_is_down(before->last.liveness) && liveness_is_down(member->liveness))
        return before->since_ms;
    return is_known(before) ? now_ms : 0;
}

/* Returns false if the member's change is no event. */
static bool find_change(const struct history_member *before, const struct survey_member *now,
                        enum history_event_type *ret_type)
{
    const bool was_down = liveness_is_down(before->last.liveness);
    if (liveness_is_down(now->liveness)) {
        *ret_type = now->liveness == LIVENESS_LEFT ? HISTORY_LEFT : HISTORY_FAILED;
        return !was_down && before->witnessed;
    }
    *ret_type = HISTORY_BACK;
    return was_down || (before->witnessed && now->boot > before->last.boot);
}

static bool is_listed(const struct survey *survey, uint64_t id)
{
    for (uint32_t i = 0; i < survey->member_count; i++) {
        if (survey->members[i].id == id)
            return true;
    }
    return false;
}

/* Adds one event for all links that have changed in this way, so that they displace no others. */
static void compare_links(struct history *history, const struct survey *survey,
                          enum history_event_type type)
{
    const struct history_member *before[NODES_MAX];
    struct history_event *event = NULL;
    for (uint32_t j = 0; j < survey->member_count; j++) {
        before[j] = find_member(history, survey->members[j].id);
        for (uint32_t i = 0; i < j; i++) {
            const bool broken = (survey->members[i].broken >> j & 1) != 0;
            const bool was_broken =
                before[i] != NULL && before[j] != NULL &&
                (before[i]->last.broken >> (before[j] - history->members) & 1) != 0;
            if (broken == was_broken || broken != (type == HISTORY_LINK_BROKEN))
                continue;
            if (event == NULL) {
                event = add_event(history, survey, type);
                event->node = survey->members[i].name;
                event->peer = survey->members[j].name;
            }
            event->count++;
        }
    }
}

static void compare_members(struct history *history, const struct survey *survey)
{
    for (uint32_t i = 0; history->current && i < history->member_count; i++) {
        if (!is_listed(survey, history->members[i].last.id))
            add_event(history, survey, HISTORY_REMOVED)->node = history->members[i].last.name;
    }
    struct history_member members[NODES_MAX];
    for (uint32_t i = 0; i < survey->member_count; i++) {
        const struct survey_member *now = &survey->members[i];
        const struct history_member *before = find_member(history, now->id);
        enum history_event_type type = HISTORY_JOINED;
        if (before != NULL ? find_change(before, now, &type) : history->current)
            add_event(history, survey, type)->node = now->name;
        members[i] = (struct history_member){
            .last = *now,
            .witnessed = now->liveness == LIVENESS_ALIVE ||
                         (before != NULL ? before->witnessed : history->current),
            .since_ms = history_state_since_ms(history, now, survey->time_ms),
        };
    }
    history->member_count = survey->member_count;
    memcpy(history->members, members, survey->member_count * sizeof members[0]);
}

/* --- Ranges ----------------------------------------------------------------------------------- */

static void compare_leaders(struct history *history, const struct survey *survey)
{
    uint32_t moved = 0;
    for (uint32_t range = 0; range < survey->range_count; range++) {
        const uint64_t leader = survey->ranges[range].leader;
        uint64_t *known = &history->ranges[range].leader;
        moved += leader != 0 && *known != 0 && leader != *known;
        *known = leader != 0 ? leader : *known;
    }
    if (moved == 0)
        return;
    struct history_event *event =
        history->event_count > 0 ? &history->events[history->event_count - 1] : NULL;
    if (event == NULL || event->type != HISTORY_LEADERS_MOVED ||
        survey->time_ms - history->leaders_moved_ms >= SERIES_GAP_MS)
        event = add_event(history, survey, HISTORY_LEADERS_MOVED);
    event->count += moved;
    history->leaders_moved_ms = survey->time_ms;
}

/* A small range moves between two surveys, and is recognised by its new replica. */
static void compare_replicas(struct history *history, const struct survey *survey)
{
    uint32_t moving = 0, in_series = 0;
    for (uint32_t range = 0; range < survey->range_count; range++) {
        const struct survey_range *now = &survey->ranges[range];
        struct survey_range *known = &history->ranges[range];
        const bool moves =
            history->current && (now->moving || now->newest_replica > known->newest_replica);
        known->newest_replica = now->newest_replica;
        known->moving = moves || (known->moving && history->moving_ms != 0);
        moving += moves;
        in_series += known->moving;
    }
    if (moving > 0) {
        if (history->moving_ms == 0)
            add_event(history, survey, HISTORY_MOVES_BEGAN)->count = moving;
        history->moving_ms = survey->time_ms;
    } else if (history->moving_ms != 0 && survey->time_ms - history->moving_ms >= SERIES_GAP_MS) {
        add_event(history, survey, HISTORY_MOVES_ENDED)->count = in_series;
        history->moving_ms = 0;
    }
}

void history_add(struct history *history, const struct survey *survey, bool down)
{
    const uint64_t second = survey->time_ms / 1000;
    if (history->last_s == 0 || second < history->last_s) {
        memset(history, 0, sizeof *history);
        history->first_s = second;
        history->events_from_ms = survey->time_ms;
    }
    add_rate(history, second, survey->actions_per_s);
    compare_links(history, survey, HISTORY_DETOUR_ENDED);
    compare_links(history, survey, HISTORY_LINK_BROKEN);
    compare_members(history, survey);
    if (down != history->down)
        add_event(history, survey, down ? HISTORY_QUORUM_LOST : HISTORY_QUORUM_BACK);
    history->down = down;
    compare_replicas(history, survey);
    compare_leaders(history, survey);
    history->current |= survey->current;
}
