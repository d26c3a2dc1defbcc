/* node/turn/history.h -- The cluster's recent throughput and events, as this node has seen them.
 *
 * Events are the differences between surveys, which are taken once a second. The history is local
 * and in memory, because a replicated one could not be written during the outage that it describes.
 * A zeroed struct is an empty history. Not thread-safe. */
#ifndef CAIRN_NODE_TURN_HISTORY_H
#define CAIRN_NODE_TURN_HISTORY_H

#include "node/turn/survey.h"

/* Beyond these, the oldest are dropped. */
#define HISTORY_SECONDS    600
#define HISTORY_EVENTS_MAX 100

/* The rate of a second without a survey, as when the node was stalled. */
#define HISTORY_NO_RATE UINT32_MAX

enum history_event_type {
    HISTORY_JOINED,
    HISTORY_FAILED,
    HISTORY_LEFT,
    HISTORY_BACK, /* also after a restart that was too quick to be seen as a failure */
    HISTORY_REMOVED,
    HISTORY_LEADERS_MOVED,
    HISTORY_MOVES_BEGAN,
    HISTORY_MOVES_ENDED,
    HISTORY_QUORUM_LOST,
    HISTORY_QUORUM_BACK,
    HISTORY_LINK_BROKEN,
    HISTORY_DETOUR_ENDED, /* the link works again, or a node of the detour is down */
    HISTORY_EVENT_TYPES,
};

struct history_event {
    uint64_t time_ms;
    enum history_event_type type;
    uint32_t count;   /* of ranges or links; 0 for other events */
    struct name node; /* empty unless it concerns a member */
    struct name peer; /* with `node`, the ends of the first link */
};

struct history_member {
    struct survey_member last;
    bool witnessed;    /* it was seen to be alive or to join, so its failure is news */
    uint64_t since_ms; /* when its liveness changed; 0: unknown */
};

struct history {
    uint64_t first_s, last_s; /* the seconds of the oldest and newest rate; 0: none */
    uint32_t rates[HISTORY_SECONDS];
    uint64_t events_from_ms; /* no event since then has been dropped */
    uint32_t event_count;
    struct history_event events[HISTORY_EVENTS_MAX]; /* the oldest first */

    /* The state that the next survey is compared with. */
    bool current; /* a survey was current, so changes no longer come from reading an old log */
    bool down;
    uint32_t member_count;
    struct history_member members[NODES_MAX];
    struct survey_range ranges[RANGES_MAX]; /* the last known leader, and whether it has moved in
                                               the present series of moves */
    uint64_t leaders_moved_ms;
    uint64_t moving_ms; /* when a range was last seen moving; 0: that series has ended */
};

/* Adds a survey. `down` is its verdict. If the clock has gone back, the history starts again. */
void history_add(struct history *history, const struct survey *survey, bool down);

/* Returns the cluster's actions in a second from first_s to last_s, or HISTORY_NO_RATE. */
uint32_t history_rate(const struct history *history, uint64_t second);

/* Returns when a member of a later survey entered its present state, or 0 if that is unknown. */
uint64_t history_state_since_ms(const struct history *history, const struct survey_member *member,
                                uint64_t now_ms);

const char *history_event_name(enum history_event_type type);

#endif
