/* chaos/load/load_players.h -- Simulated players: their ids, their finds, and the choice of their
 * next claims.
 *
 * The mix matches cairn-bench: 60% nothing (or a closed treasure), 30% already, 10% found or
 * pending. If no suitable player is available, a claim falls back to the previous kind in that
 * list. In a hunt with routes or answers, some of the misses are off the player's route or have a
 * wrong answer, and tips and skips replace some more. After `closes_at` of a hunt with `late_ms`,
 * most claims carry an earlier time, as if the phone had been offline.
 *
 * With a timer, a player seeks the start first, and the finish when nothing else is open to them.
 *
 * With a schedule (load_pace.h), half of the claims go to the first player who is behind it, so
 * that some finish however many there are, and the rest go to all players in turn. Each such choice
 * scans the free players.
 *
 * A player has at most one request in flight. Their actions are therefore judged in seq order, and
 * a retry never falls outside their seq window.
 *
 * A request that is routed to a range's leader contains only players of that range, so each range
 * has a pool of free players. Without routing there is one pool.
 *
 * No I/O; not thread-safe. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_PLAYERS_H
#define CAIRN_CHAOS_LOAD_LOAD_PLAYERS_H

#include <stdint.h>

#include <jansson.h>

#include "chaos/load/load_hunt.h"
#include "chaos/load/load_pace.h"
#include "cluster/base/ids.h"
#include "cluster/base/rng.h"
#include "cluster/base/status.h"
#include "cluster/values/action.h"

/* The claim aims at no treasure. */
#define LOAD_NO_TREASURE (-1)

/* An action: a claim, or a reaction where `emoji` is not NULL. */
struct load_claim {
    uint32_t player;
    uint32_t seq;
    struct load_place place;
    int64_t time_ms;
    int32_t treasure;          /* the one aimed at, or LOAD_NO_TREASURE */
    const char *answer;        /* to that treasure's question; NULL: it has none */
    uint8_t tip;               /* the one that it asks for instead; 0: none */
    bool skip;                 /* it gives the treasure up instead */
    bool needs_photo;          /* its upload is still to be sent */
    const char *ticket;        /* from that upload; NULL: the claim is a miss */
    bool verbatim;             /* the answer's spelling is not varied */
    uint32_t to;               /* recipient of the reaction */
    const struct emoji *emoji; /* of the hunt */
};

struct load_player {
    struct player_id id;
    uint32_t last_seq;
    uint16_t range; /* index of the player's pool */
    uint16_t held;  /* number of finds */
    bool has_all;   /* nothing is open to the player until they find something else */
};

/* A range's players with no request in flight. Those with finds come first. */
struct load_pool {
    uint32_t *free;
    uint32_t holders; /* those with finds */
    uint32_t count;
};

struct load_players {
    const struct load_hunt *hunt;
    struct rng rng;
    uint32_t count;
    struct load_player *list;
    uint64_t *held; /* bitmap of treasures, per player */
    uint32_t held_words;
    uint32_t *free; /* storage for all pools */
    struct load_pool *pools;
    uint32_t ranges;       /* number of pools */
    struct load_pace pace; /* initialised by the caller, if the players are to finish the hunt */
    bool once; /* set by the caller: each player claims the first treasure, and nothing else */
};

/* The player ids depend only on `seed`. `hunt` must outlive the players. STATUS_NO_MEMORY. */
MUST_USE enum status load_players_init(struct load_players *ret_players,
                                       const struct load_hunt *hunt, uint32_t count, uint64_t seed);
void load_players_fini(struct load_players *players);

/* Restores a player from the response to GET /v1/hunts/{hunt}/players/{player}. Returns
 * STATUS_INVALID if it is malformed. */
MUST_USE enum status load_players_resume(struct load_players *players, uint32_t player,
                                         const json_t *page);

/* Distributes the players over `ranges` pools. Call it once, after any load_players_resume. May
 * return STATUS_NO_MEMORY. */
MUST_USE enum status load_players_begin(struct load_players *players, uint32_t ranges);

/* Generates `count` claims from the range's free players, and marks those players busy. If there
 * are fewer players than claims, each gets several, up to ACTIONS_PER_PLAYER_MAX. Returns false,
 * changing nothing, if there are too few. */
MUST_USE bool load_players_claim(struct load_players *players, uint32_t range,
                                 struct load_claim *claims, uint32_t count, int64_t time_ms);

/* Like load_players_claim, for reactions to other players of any range. Also returns false if the
 * hunt has no emoji or there is only one player. */
MUST_USE bool load_players_react(struct load_players *players, uint32_t range,
                                 struct load_claim *claims, uint32_t count, int64_t time_ms);

/* Records a claim's outcome. `treasure` is the one in the result, or LOAD_NO_TREASURE. */
void load_players_learn(struct load_players *players, const struct load_claim *claim,
                        enum outcome outcome, int32_t treasure);

/* Frees the players of a request. `claims` must be as load_players_claim generated them. */
void load_players_release(struct load_players *players, const struct load_claim *claims,
                          uint32_t count);

#endif
