/* cluster/query.h -- Questions to the core, and what they bring. Answers live until the end
 * of the turn. */
#ifndef CAIRN_CLUSTER_QUERY_H
#define CAIRN_CLUSTER_QUERY_H

#include <stdbool.h>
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
    QUERY_PLAYER = 1, /* a player's page; asks the leader of his range */
    QUERY_RECEIPT,    /* the result of one of his actions; the same */
    QUERY_DONE,       /* what was done to him by hand; the same */
    QUERY_RANGES,     /* this node's replicas, the system group's last */
    /* Those that ask the leaders of all ranges. */
    QUERY_AWARDS,  /* who won the limited treasures */
    QUERY_AROUND,  /* who stands nearest to a player */
    QUERY_PLAYERS, /* who plays, in the order in which they came */
    QUERY_FINDERS, /* who claimed a treasure, in the published order */
    QUERY_EVENTS,  /* what has happened in a hunt since the asker was told last */
};

#define QUERY_LIMIT_MAX 1000

/* A place in a list of all ranges that is in the order of stamps, then of ranges. */
struct list_place {
    uint64_t hlc;
    uint32_t range; /* RANGES_MAX: behind those of all ranges */
};

static inline bool list_place_before(const struct list_place *a, const struct list_place *b)
{
    return a->hlc != b->hlc ? a->hlc < b->hlc : a->range < b->range;
}

/* Up to which stamp of each range its events have been told: none is missing, and none of them is
 * told again. All zeros: from the beginning. */
struct event_positions {
    uint64_t through[RANGES_MAX];
};

struct query {
    enum query_kind kind;
    uint64_t token;
    uint16_t hunt;
    struct player_id player;
    uint16_t generation; /* PLAYER, RECEIPT: of the player's own token that it came with; 0: none */
    uint32_t seq;
    bool consistent; /* wait for a barrier in the log, so that the answer is linearizable */
    uint32_t limit;  /* AWARDS: winners; AROUND: players, himself among them; PLAYERS, FINDERS: of
                      * them; to QUERY_LIMIT_MAX */

    /* AWARDS: goes on after this place; {0, 0}: from the start. Pinned: only claims of epochs up to
     * `epoch` count, so that a list can be read page by page while others win. */
    struct engine_award_position after;
    bool pinned;
    uint64_t epoch;

    /* PLAYERS, FINDERS: goes on after this place; {0, 0}: from the start. PLAYERS, pinned: as the
     * board of `epoch` counts them, while that is kept; else the newest one. */
    struct list_place beyond;
    uint16_t treasure; /* FINDERS */

    /* PLAYER, RECEIPT: as it was before this stamp, an epoch's start, for the hunt is frozen since;
     * 0: as it is. EVENTS: only those before it. */
    uint64_t before;

    /* EVENTS: of these types (a bit for each), those behind `told`, range by range. `newest`: the
     * last `limit` of all, and `told` is not looked at. */
    uint32_t types;
    bool newest;
    const struct event_positions *told; /* only during the step; NULL: from the beginning */
};

/* A treasure that is open to a player, or locked, as it is now. */
struct open_treasure {
    uint32_t points;            /* what it would bring */
    uint32_t supply_left;       /* where it is limited */
    uint32_t reactions_missing; /* 0: it is not locked */
};

struct player_answer {
    struct player_page page;
    const struct open_treasure *open;   /* of page.open, place by place */
    const struct open_treasure *locked; /* of page.locked */
    uint32_t received_count;            /* kinds of emoji that he received */
    struct engine_received received[RECEIVED_KINDS_MAX];
    const struct definition *definition; /* the active version's; NULL: none */
    uint32_t version;                    /* its number, or 0 */
    uint64_t epoch;                      /* the range's open one */
    /* His rank on the board of the newest complete epoch (0: there is none); false: that does not
     * count him. */
    bool ranked;
    uint64_t rank, rank_epoch;
    bool settled; /* some epoch is, in his range */
    uint64_t settled_through;
};

/* By rising stamp. */
struct done_answer {
    uint32_t range;
    const struct engine_audit *list; /* the newest ones */
    uint32_t count, all;
};

struct award_winner {
    uint32_t range;
    struct engine_award award;
    struct player_name name; /* the winner's, as it is now; "": he has none */
};

/* A limited treasure, with those of its winners that are on this page. */
struct treasure_awards {
    uint16_t treasure;
    uint32_t supply;         /* in the active version; 0: it is not in that */
    uint32_t awarded;        /* in the whole cluster */
    uint32_t first, winners; /* place in the list of winners, and how many */
};

/* Winners by rising (treasure, place). What is awarded and who won belong together: both as of the
 * same epoch, which all ranges have settled. */
struct awards_answer {
    bool settled; /* false: no epoch is; who has won did so before the cluster was recovered */
    uint64_t settled_through;
    const struct treasure_awards *treasures; /* by rising number */
    uint32_t treasure_count;
    const struct award_winner *winners;
    uint32_t winner_count;
    bool more; /* there are winners after the last one */
};

/* A player as he stands now, and his rank on the board. */
struct around_entry {
    struct board_entry entry;
    uint64_t rank; /* 0: the board does not count him */
};

/* Himself and his nearest neighbours in their present order, so the ranks, which are of an epoch,
 * need not rise. An unknown player has none. */
struct around_answer {
    uint64_t epoch;   /* of the board */
    uint64_t players; /* that it counts */
    uint64_t rank;    /* his; 0: it does not count him */
    const struct around_entry *entries;
    uint32_t count;
};

/* A player as a board counts him, or a claim on a treasure as it stands now. */
struct list_line {
    struct list_place place; /* of his first action, or of the claim */
    struct player_id player;
    struct player_name name; /* as it is now; "": he has none */
    /* PLAYERS. */
    int64_t score;
    uint64_t rank;
    bool banned;               /* since the board was made */
    uint16_t found, won;       /* how many treasures */
    const uint16_t *treasures; /* those that he found, then those that he won */
    /* FINDERS. */
    uint32_t seq;
    uint32_t points; /* that it brings, or would bring */
    enum outcome outcome;
    bool voided;
    uint64_t log_index;
};

/* A page, which may have fewer lines than were asked for, even none, though more follow: what it
 * costs is bounded. */
struct list_answer {
    uint64_t epoch; /* PLAYERS: of the board */
    bool final;     /* PLAYERS: the hunt is over, and all that happened is counted */
    const struct list_line *lines;
    uint32_t count;
    bool more; /* after this place */
    struct list_place next;
};

/* What a hunt's ranges know now, by rising (hlc, range). Nobody is waited for: a range that does
 * not answer soon is left where it was, and its events come with a later question.
 *
 * Whoever follows a hunt keeps `told` and asks with it again: at once where there is `more`, else
 * when something may have happened. Then each event comes once, from each range in the order of its
 * log. Another node can be asked as well: positions are of the ranges, not of who answers.
 *
 * Requires LEVEL_EVENTS; below it the status is UNSUPPORTED. */
struct events_answer {
    const struct hunt_event *list; /* to `limit`; fewer, even none, though there is `more` */
    uint32_t count;
    const struct event_positions *told; /* with this list; never less than it was */
    uint64_t complete;                  /* the lowest of them: up to it nothing is missing at all.
                                         * A quiet range moves it once an epoch */
    bool more;                          /* ranges have more already */
    struct range_set silent;            /* who did not answer */
};

struct range_answer {
    uint32_t range; /* GROUP_SYSTEM: the system group */
    struct group_view group;
    uint64_t open_epoch;
    uint64_t digest;
    uint32_t players, receipts;
};

struct query_reply {
    /* OK; CONFLICT: the token is not the player's present one; NOT_LEADER: another node leads the
     * range, or none does, and of questions to all those in `missing` have not answered; NOT_FOUND:
     * no such receipt, no complete board, or the pinned epoch is not settled yet; TRUNCATED: the
     * receipt is not kept any more; FULL: too many such questions are open here. */
    enum status status;
    uint64_t behind_since_ms; /* what was acknowledged since may be missing
                               * (cluster_behind_since_ms); 0: nothing is */
    struct player_name name;  /* of PLAYER and RECEIPT: his, as it is now; "": he has none */
    union {
        struct {
            const uint32_t *list; /* by rising number */
            uint32_t count;
        } missing;
        struct player_answer player;
        struct result receipt;
        struct done_answer by_hand;
        struct engine_corrected corrected; /* of EVENT_CORRECT */
        struct awards_answer awards;
        struct around_answer around;
        struct list_answer list;
        struct events_answer events;
        struct player_command_result done; /* of EVENT_PLAYER_COMMAND */
        struct {
            const struct range_answer *list;
            uint32_t count;
        } ranges;
    };
};

#endif
