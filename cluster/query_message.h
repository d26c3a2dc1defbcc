/* cluster/query_message.h -- A question to all ranges, as nodes ask each other for their part of it
 * (step/reads/scatter.c). An answer is made at once and kept nowhere: whoever misses one asks
 * again.
 *
 * All lists are bounded by QUERY_LIMIT_MAX, so that an answer is shorter than a chunk of a
 * snapshot. */
#ifndef CAIRN_CLUSTER_QUERY_MESSAGE_H
#define CAIRN_CLUSTER_QUERY_MESSAGE_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/range_set.h"
#include "cluster/hunt/engine.h"
#include "cluster/query.h"

#define LIST_END ((struct list_place){UINT64_MAX, RANGES_MAX})

/* One more than a page, which tells whether there is another one. */
#define ASK_LIMIT_MAX (QUERY_LIMIT_MAX + 1)

enum ask_kind {
    ASK_SETTLED = 1, /* how far they have settled */
    ASK_AWARDS = 2,  /* who has won the limited treasures by then */
    ASK_PLACE = 3,   /* where a player of theirs stands now */
    ASK_AROUND = 4,  /* who stands nearest to a place now */
    ASK_PLAYERS = 5, /* who plays */
    ASK_FINDERS = 6, /* who claimed a treasure */
    ASK_EVENTS = 7,  /* what has happened since; from LEVEL_EVENTS on */
};

/* Treasures that all lines of an answer name together. It is more than one player can have. */
#define LIST_TREASURES_MAX 16384

/* To a node that is believed to lead these ranges. */
struct query_message {
    uint64_t number; /* the sender's; comes back */
    enum ask_kind kind;
    struct range_set ranges;
    uint16_t hunt;
    uint32_t limit; /* of each list; 1 to ASK_LIMIT_MAX */
    /* AWARDS: of claims of epochs before `settled_next`, those after this place. */
    struct engine_award_position after;
    uint64_t settled_next;
    struct player_id player;  /* PLACE */
    struct board_entry place; /* AROUND */
    uint64_t before;          /* the first stamp that the asker's board does not count */
    struct list_place beyond; /* PLAYERS, FINDERS: those after this place */
    uint16_t treasure;        /* FINDERS */
    /* EVENTS: as a query has them. */
    uint32_t types;
    bool newest;
    uint64_t until;                     /* UINT64_MAX: all */
    const struct event_positions *told; /* of the ranges that are asked */
};

/* Of a limited treasure, as far as these ranges know. */
struct treasure_report {
    uint16_t treasure;
    uint32_t supply, awarded;
};

/* A player as he stands now, and on the asker's board. */
struct neighbour {
    struct board_entry entry;
    bool counted;  /* the board counts him ... */
    int64_t score; /* ... with this score */
};

/* What the ranges say together that the sender leads, of those it was asked for. */
struct query_reply_message {
    uint64_t number;
    enum ask_kind kind;
    struct range_set ranges;
    uint64_t behind_since_ms; /* the earliest of them (cluster_behind_since_ms); 0: all are led */
    uint64_t settled_next;    /* SETTLED: each of them has settled what is before */
    bool known;               /* PLACE */
    struct neighbour self;    /* PLACE: of a known player */
    /* AWARDS: winners by rising (treasure, place), the first `limit` of them; treasures by rising
     * number, from where the question goes on, where the list is full to its last one. */
    uint32_t treasure_count, winner_count;
    const struct treasure_report *treasures;
    const struct award_winner *winners;
    /* AROUND: before the place and after it, the nearest first. */
    uint32_t above_count, below_count;
    const struct neighbour *above, *below;
    /* PLAYERS, FINDERS: by rising place; nobody up to `through` is missing. */
    uint32_t line_count;
    const struct list_line *lines;
    struct list_place through; /* LIST_END: nobody is at all */
    bool final;                /* PLAYERS: of each of the ranges */
    /* EVENTS: by rising (hlc, range), and how far each of the ranges has told them with that. */
    uint32_t event_count;
    const struct hunt_event *events;
    const struct event_positions *reached;
    bool more; /* they have more already */
};

#endif
