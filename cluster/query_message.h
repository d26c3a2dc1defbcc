/* cluster/query_message.h -- The RPC messages of scatter queries (step/reads/scatter.h).
 *
 * The responder replies at once and keeps no state; the sender retries if the response is lost. All
 * lists are bounded by QUERY_LIMIT_MAX, so a response is smaller than a snapshot chunk. */
#ifndef CAIRN_CLUSTER_QUERY_MESSAGE_H
#define CAIRN_CLUSTER_QUERY_MESSAGE_H

#include <stdint.h>
#include <string.h>

#include "cluster/base/range_set.h"
#include "cluster/hunt/engine.h"
#include "cluster/query.h"

#define LIST_END ((struct list_position){UINT64_MAX, RANGES_MAX})

/* One more than a page, to detect whether another page follows. */
#define SCATTER_LIMIT_MAX (QUERY_LIMIT_MAX + 1)

enum scatter_kind {
    SCATTER_SETTLED = 1,       /* the ranges' settlement progress */
    SCATTER_AWARDS = 2,        /* the winners up to that point */
    SCATTER_BOARD_ENTRY = 3,   /* a player's current board entry */
    SCATTER_AROUND = 4,        /* the neighbours of that entry */
    SCATTER_PLAYERS = 5,       /* the list of players */
    SCATTER_FINDERS = 6,       /* the claims on a treasure */
    SCATTER_EVENTS = 7,        /* what has happened since */
    SCATTER_USAGE = 8,         /* what each hunt uses */
    SCATTER_WRONG_ANSWERS = 9, /* the stored wrong answers */
    SCATTER_PHOTOS = 10,       /* the list of photos */
};

/* Returns true if the response is a list of rows in stamp order. */
static inline bool scatter_is_list(enum scatter_kind kind)
{
    return kind == SCATTER_PLAYERS || kind == SCATTER_FINDERS || kind == SCATTER_WRONG_ANSWERS ||
           kind == SCATTER_PHOTOS;
}

/* The most neighbours in a response, on both sides together: a page, and a few to spare. */
#define NEIGHBOURS_MAX (SCATTER_LIMIT_MAX + 2)

/* The limit on treasures over all rows of a response. It exceeds what one player can have. */
#define LIST_TREASURES_MAX 16384

/* The limit on list_line_extra_bytes() over all rows of a response. Only long names reach it. */
#define LIST_EXTRA_BYTES_MAX (SCATTER_LIMIT_MAX * PLAYER_NAME_BYTES_MAX)

/* Returns the encoded size of a row's name, division and timer. */
static inline size_t list_line_extra_bytes(const struct list_line *line)
{
    const size_t division = strlen(line->division.text);
    return strlen(line->name.text) + (division > 0 ? 1 + division : 0) +
           (line->timer.known ? TIMER_RESULT_BYTES + 4 + 1 : 0);
}

/* A request to the presumed leader of `ranges`. */
struct query_message {
    uint64_t number; /* the request id, echoed in the response */
    enum scatter_kind kind;
    struct range_set ranges;
    uint16_t hunt;
    uint32_t limit; /* per list; 1 to SCATTER_LIMIT_MAX */
    /* AWARDS: winners after this position, from epochs before `settled_next`. */
    struct engine_award_position after;
    uint64_t settled_next;
    struct player_id player;     /* BOARD_ENTRY, or with `one_player` */
    struct board_entry centre;   /* AROUND */
    uint64_t before;             /* the first stamp not included in the sender's board */
    struct list_position beyond; /* the lists: continue after this position */
    uint16_t treasure;           /* FINDERS */
    bool sold_out;               /* FINDERS */
    enum players_order order;    /* PLAYERS */
    bool one_player;             /* WRONG_ANSWERS, PHOTOS */
    bool late;                   /* WRONG_ANSWERS */
    bool every_hunt;             /* PHOTOS: `hunt` is unused */
    /* EVENTS: as in struct query. */
    uint32_t types;
    bool newest;
    uint64_t until;                       /* exclusive stamp limit; UINT64_MAX: none */
    const struct event_positions *cursor; /* for the requested ranges */
};

/* A limited treasure's counts, as known to the responding ranges. */
struct treasure_report {
    uint16_t treasure;
    uint32_t supply, awarded;
};

/* A player's current entry, and their score on the requester's board. */
struct neighbour {
    struct board_entry entry;
    bool counted;            /* the player is on that board */
    int64_t score;           /* if counted */
    struct player_name name; /* the current name; "": none */
};

/* The combined response of those requested ranges that the responder can serve. */
struct query_reply_message {
    uint64_t number;
    enum scatter_kind kind;
    struct range_set ranges;
    uint64_t behind_since_ms; /* the earliest cluster_behind_since_ms, or 0 */
    uint64_t settled_next;    /* SETTLED: all earlier epochs are settled */
    bool known;               /* BOARD_ENTRY */
    struct neighbour self;    /* BOARD_ENTRY: if known */
    /* AWARDS: the first `limit` winners in (treasure, rank) order. Treasures ascend from the
     * request's position, and end at the last winner's if the list is full. */
    uint32_t treasure_count, winner_count;
    const struct treasure_report *treasures;
    const struct award_winner *winners;
    /* AROUND: the neighbours on each side, nearest first. */
    uint32_t above_count, below_count;
    const struct neighbour *above, *below;
    /* The lists: in position order, complete up to `through`. */
    uint32_t line_count;
    const struct list_line *lines;
    struct list_position through; /* LIST_END: the list is complete */
    bool final;                   /* PLAYERS: the requester's board lacks no correction */
    bool full;                    /* WRONG_ANSWERS: as in list_answer */
    uint64_t applied;             /* PHOTOS: likewise */
    /* EVENTS: in (hlc, range) order, with the cursor that each range has reached. */
    uint32_t event_count;
    const struct hunt_event *events;
    const struct event_positions *reached;
    bool more; /* more events are available */
    /* USAGE: by hunt number, up to the last that uses anything. */
    uint32_t usage_count;
    const struct hunt_usage *usage;
    bool has_throttled; /* the responder leads the system group */
};

#endif
