/* cluster/query.h -- Read requests to the core (EVENT_QUERY) and their replies (EFFECT_QUERIED),
 * valid until the end of the turn. `request_id` is the caller's request id; `hunt` and `treasure`
 * are numbers, the compact form of their ids. A reply fills the union member for its query's kind.
 */
#ifndef CAIRN_CLUSTER_QUERY_H
#define CAIRN_CLUSTER_QUERY_H

#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/range_set.h"
#include "cluster/base/status.h"
#include "cluster/hunt/engine.h"
#include "cluster/hunt/engine_audit.h"
#include "cluster/raft/group.h"
#include "cluster/values/player_command.h"
#include "cluster/values/hunt_event.h"
#include "cluster/values/result.h"
#include "cluster/values/levels.h"

enum query_kind {
    QUERY_PLAYER = 1, /* a player's state in a hunt, from their range's leader */
    QUERY_RECEIPT,    /* the result of one action, likewise */
    QUERY_AUDIT,      /* the corrections made to a player (audit trail), likewise */
    QUERY_RANGES,     /* the local replicas, the system group last */
    /* Scatter queries, sent to the leaders of all ranges. */
    QUERY_AWARDS,        /* the winners of limited treasures */
    QUERY_AROUND,        /* a player's neighbours on the board */
    QUERY_PLAYERS,       /* the players, in order of first action */
    QUERY_FINDERS,       /* the claims on a treasure, in the published order */
    QUERY_WRONG_ANSWERS, /* the stored wrong answers, likewise */
    QUERY_EVENTS,        /* a hunt's events after a cursor */
    QUERY_USAGE,         /* what each hunt uses; `hunt` is HUNTS_MAX and `limit` is 1 */
    QUERY_PHOTOS,        /* a list of photos. `hunt` may be HUNTS_MAX: of all hunts */
};

#define QUERY_LIMIT_MAX 1000

/* The order of a list of players. The values are sent between nodes. */
enum players_order {
    PLAYERS_PLAIN = 0, /* as JOINED, but without the counts */
    PLAYERS_JOINED = 1,
    PLAYERS_MISSES = 2, /* this and the next: the highest count first; one page only */
    PLAYERS_WRONG_CODES = 3,
};

/* A position in a cross-range list ordered by (stamp, range). */
struct list_position {
    uint64_t hlc;
    uint32_t range; /* RANGES_MAX: after all ranges */
};

static inline bool list_position_before(const struct list_position *a,
                                        const struct list_position *b)
{
    return a->hlc != b->hlc ? a->hlc < b->hlc : a->range < b->range;
}

/* An event cursor: for each range, the stamp through which all events have been delivered. All
 * zeros means the beginning. */
struct event_positions {
    uint64_t through[RANGES_MAX];
};

struct query {
    enum query_kind kind;
    uint64_t request_id;
    uint16_t hunt;
    struct player_id player;
    uint16_t generation; /* PLAYER, RECEIPT: of the request's player token; 0: none */
    uint32_t seq;
    bool consistent; /* wait for a log barrier, for a linearizable read */
    uint32_t limit;  /* the page size, up to QUERY_LIMIT_MAX; for AROUND it includes the player */

    /* AWARDS: continue after this position; {0, 0} is the start. If pinned, only claims up to
     * `epoch` count, so that pages stay consistent while others win. */
    struct engine_award_position after;
    bool pinned;
    uint64_t epoch;

    /* The lists: continue after this position; {0, 0} is the start. A pinned PLAYERS query
     * uses the board of `epoch` while it is retained, and otherwise the newest. */
    struct list_position beyond;
    uint16_t treasure;        /* FINDERS */
    bool sold_out;            /* FINDERS: the sold-out claims instead */
    enum players_order order; /* PLAYERS */
    bool current;    /* PLAYERS: who plays now, not as of a board; without scores or finds */
    bool one_player; /* WRONG_ANSWERS, PHOTOS: only those of `player` */
    bool late;       /* WRONG_ANSWERS: the late ones instead */

    /* PLAYER, RECEIPT: read a frozen hunt as of this stamp, the start of an epoch; 0 reads the
     * current state. EVENTS: return only earlier events. AWARDS: report only earlier voids. */
    uint64_t before;

    /* EVENTS: the events after `cursor` whose type is in the bit mask `types`. With `newest`, the
     * last `limit` events, ignoring `cursor`. */
    uint32_t types;
    bool newest;
    const struct event_positions *cursor; /* valid during the step; NULL: the beginning */
};

#define SUPPLY_HIDDEN UINT32_MAX

/* The current state of a treasure that is open or locked for a player. */
struct open_treasure {
    uint32_t points;            /* its current value to the player */
    uint32_t tips, tries_left;  /* as in struct engine_offer */
    bool rejected;              /* likewise */
    uint32_t drop_points;       /* likewise */
    int64_t drop_ms;            /* likewise */
    uint32_t supply_left;       /* if limited; SUPPLY_HIDDEN: frozen, and not known */
    uint32_t reactions_missing; /* 0: unlocked */
};

struct player_answer {
    struct player_page page;
    const struct open_treasure *open;   /* parallel to page.open */
    const struct open_treasure *locked; /* parallel to page.locked */
    const uint64_t *handed; /* parallel to page.won: the stamp of a voucher's handover, or 0. NULL:
                               all are 0 */
    const struct engine_earned *earned; /* this and the next are empty as of a freeze */
    const struct engine_audit *notices; /* engine_notices() */
    uint32_t earned_count, notice_count;
    uint32_t received_count; /* distinct emoji received */
    struct engine_received received[RECEIVED_KINDS_MAX];
    const struct definition *definition; /* the active version's; NULL: none */
    uint32_t version;                    /* its number, or 0 */
    uint64_t epoch;                      /* the range's open epoch */
    /* The rank on the newest complete board (rank_epoch 0: none). `ranked`: the player is on it. */
    bool ranked;
    uint64_t rank, rank_epoch;
    struct name division;   /* the current one; "": none */
    uint32_t division_rank; /* on that board; 0: none */
    bool settled;           /* the range has settled an epoch */
    uint64_t settled_through;
};

/* The reply to QUERY_AUDIT, in stamp order: the newest `count` entries out of `all`. */
struct audit_answer {
    uint32_t range;
    const struct engine_audit *list;
    uint32_t count, all;
};

struct award_winner {
    uint32_t range;
    struct engine_award award;
    struct player_name name; /* the winner's current name; "": none */
};

/* A limited treasure and its winners on this page. */
struct treasure_awards {
    uint16_t treasure;
    uint32_t supply;         /* in the active version; 0: not in it */
    uint32_t awarded;        /* cluster-wide */
    uint32_t first, winners; /* offset and count in the list of winners */
};

/* Winners in (treasure, rank) order. Counts and winners are as of one epoch that all ranges
 * have settled. */
struct awards_answer {
    bool settled; /* false: no epoch is settled, and any winners predate a recovery */
    uint64_t settled_through;
    const struct treasure_awards *treasures; /* in number order */
    uint32_t treasure_count;
    const struct award_winner *winners;
    uint32_t winner_count;
    bool more; /* another page follows */
};

/* A player's current entry, and their rank on the board. */
struct around_entry {
    struct board_entry entry;
    uint64_t rank;           /* 0: not on the board */
    struct player_name name; /* the current one; "": none */
    struct name division;    /* this and its rank are from the board's top list only */
    uint32_t division_rank;
};

/* The player and their neighbours in current score order. Ranks are as of an epoch, so they need
 * not ascend. Empty for an unknown player. */
struct around_answer {
    uint64_t epoch;   /* of the board */
    uint64_t players; /* on that board */
    bool final;       /* that board is */
    uint64_t rank;    /* the player's; 0: not on the board */
    const struct around_entry *entries;
    uint32_t count;
};

/* One row of a list: a player as of a board, the current state of a claim, a wrong answer or a
 * photo. */
struct list_line {
    struct list_position position; /* of the player's first action, or of the claim */
    struct player_id player;
    struct player_name name; /* the current name; "": none */
    /* PLAYERS. */
    int64_t score;
    uint64_t rank;
    bool banned; /* since the board was made */
    bool erased;
    bool own_name;             /* the player chose the name */
    uint16_t found, won;       /* numbers of treasures */
    const uint16_t *treasures; /* those found, then those won */
    bool counted;              /* the order is not PLAYERS_PLAIN, and these three are set: */
    uint64_t joined;           /* the stamp of the first action */
    uint32_t misses, wrong_codes;
    uint32_t seen_s;           /* as in engine_note_seen(); 0: never */
    uint16_t generation;       /* of the player's token; 0: none */
    struct name division;      /* the current one; "": none */
    uint32_t division_rank;    /* on the board; 0: none */
    struct engine_timer timer; /* the current one */
    /* FINDERS, which also have the current `banned` and `erased`. */
    uint64_t as_of;
    uint32_t seq;
    uint32_t points; /* awarded or potential */
    enum outcome outcome;
    uint8_t how; /* enum how */
    bool voided;
    uint64_t log_index;
    /* WRONG_ANSWERS, and PHOTOS, which also have `seq` and the current `banned`. */
    uint16_t treasure;
    union {
        struct answer_text answer;
        struct {
            struct photo photo;
            uint16_t photo_days;
            uint64_t instance; /* of the photo's hunt */
        };
    };
};

/* One page. Work per page is bounded, so it may be short or empty even though more follows. */
struct list_answer {
    uint64_t epoch; /* PLAYERS: of the board */
    bool final;     /* PLAYERS: the board of `epoch` is final */
    bool full;      /* WRONG_ANSWERS: a range stores no more of those that are only for this list */
    /* PHOTOS: the lowest stamp that a range had applied. Pages may come from stale replicas, so a
     * whole listing has every row up to the lowest of its pages' values. */
    uint64_t applied;
    const struct list_line *lines;
    uint32_t count;
    bool more; /* continue after `next` */
    struct list_position next;
};

/* A page of events in (hlc, range) order. A range that does not respond in time keeps its cursor,
 * and a later query returns its events.
 *
 * A consumer passes `cursor` to its next query: at once if `more` is set, otherwise when there may
 * be new events. Each event is then delivered once, in its range's log order. A cursor is valid on
 * any node. */
struct events_answer {
    const struct hunt_event *list; /* up to `limit`; may be short or empty despite `more` */
    uint32_t count;
    const struct event_positions *cursor; /* the new cursor; never moves back */
    uint64_t complete; /* the minimum of `cursor`, through which nothing is missing. An idle range
                          advances it once per epoch */
    bool more;         /* more events are available */
    struct range_set silent; /* ranges that did not respond */
};

/* What one hunt uses. All but `throttled` are sums over the ranges. */
struct hunt_usage {
    uint64_t players, finds, corrections;
    uint64_t throttled; /* cluster_throttled_changes() at the system group's leader */
    uint64_t attempts;
    struct photo_usage photos;
};

/* The usage of all hunts, summed over the ranges that responded in time. */
struct usage_answer {
    const struct hunt_usage *hunts; /* HUNTS_MAX, by number */
    bool has_throttled;             /* the system group's leader responded */
    struct range_set missing;
};

struct range_answer {
    uint32_t range; /* GROUP_SYSTEM: the system group */
    struct group_view group;
    uint64_t open_epoch;
    uint64_t digest;
    uint32_t players, receipts;
};

struct query_reply {
    /* OK; CONFLICT (the player token is outdated); NOT_LEADER (this node does not lead the range,
     * or the ranges in `missing` did not respond to a scatter query); NOT_FOUND (no such receipt,
     * no complete board, or the pinned epoch is not settled); TRUNCATED (the receipt has expired);
     * FULL (too many open queries). */
    enum status status;
    uint64_t behind_since_ms; /* for a stale read, cluster_behind_since_ms; otherwise 0 */
    struct player_name name;  /* PLAYER, RECEIPT: the current name; "": none */
    union {
        struct {
            const uint32_t *list; /* ascending */
            uint32_t count;
        } missing;
        bool has_other_token; /* CONFLICT: the player exists here, and has a token */
        struct player_answer player;
        struct result receipt;
        struct audit_answer by_hand;
        struct engine_corrected corrected; /* of EVENT_CORRECT */
        struct awards_answer awards;
        struct around_answer around;
        struct list_answer list;
        struct events_answer events;
        struct usage_answer usage;
        struct player_command_result done; /* of EVENT_PLAYER_COMMAND */
        struct {
            const struct range_answer *list;
            uint32_t count;
        } ranges;
    };
};

#endif
