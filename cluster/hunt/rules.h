/* cluster/hunt/rules.h -- The rules for judging a new action: rules 2 to 9 of
 * docs/hunts.md#how-an-action-is-judged. These functions are pure; the engine records what the
 * verdict says. */
#ifndef CAIRN_CLUSTER_HUNT_RULES_H
#define CAIRN_CLUSTER_HUNT_RULES_H

#include <stdint.h>

#include "cluster/hunt/attempts.h"
#include "cluster/hunt/hunts.h"
#include "cluster/hunt/players.h"
#include "cluster/hunt/receipts.h"
#include "cluster/hunt/timer.h"
#include "cluster/values/action.h"

/* The inputs for judging an action. */
struct trial {
    const struct hunt_state *hunt;    /* must have an active version */
    const struct definition *waiting; /* as in `struct moment`; NULL: none */
    const struct player *player;      /* all zeros for a newcomer */
    const struct tap_set *taps;       /* the player's; all zeros for a newcomer */
    const struct timer_state *timer;  /* the player's; NULL: the hunt has no timer */
    const struct receipts *receipts;
    const struct attempts *attempts;
    const struct players *players;
    const struct action *action;
    uint64_t t_us; /* the time of the action's hlc */
    uint32_t epoch_ms;
    uint32_t level;
    bool known; /* the player is not a newcomer */
};

struct verdict {
    enum outcome outcome;
    const struct treasure *treasure; /* the one that the result names, or NULL */
    uint32_t points;                 /* found: scored; pending: scored if it wins */
    bool too_early; /* not_open: only the waiting version accepts it. Nothing is recorded */
    bool over;      /* ended: the hunt has ended for all, under the waiting version too */
    uint8_t ended;  /* ended: enum why, if the player's timer is the cause. Nothing is recorded */
    bool moves;     /* the next speed check starts from this claim */
    bool spent_allowance; /* the action was charged to the rate limit */
    struct bucket bucket; /* if `spent_allowance`: the updated bucket */
    uint64_t pace_us;     /* the time used for the timer, and the speed and rate checks */
    uint8_t how;          /* found: enum how */
    bool no_number;       /* nothing: the question asks for a number, and the answer is not one */
    /* Whether it needs space for an attempt. That does not depend on the answer, or a full list
     * would make guesses free. Otherwise the attempt is stored only if there is space. */
    bool needs_row;
    uint8_t attempt; /* enum attempt_kind of the row to add */
    uint16_t tried;  /* with `attempt`: the treasure's number */
    uint32_t cost;   /* with `attempt` */
};

void rules_judge(const struct trial *trial, struct verdict *ret_verdict);

/* Returns true if the claim matches a limited treasure that is not sold out, for any player. */
bool rules_at_limited(const struct hunt_state *hunt, const struct action *claim);

/* Returns true if the player holds enough of the treasures that this one requires. */
bool rules_requires_met(const struct definition *definition, const struct treasure *treasure,
                        struct holdings *holdings);

/* Returns true if the player has received enough reactions to unlock the treasure. */
bool rules_unlocked(const struct treasure *treasure, const struct player *player);

/* Returns true if the treasure's window includes `t_us`, or it has no window. */
bool rules_in_window(const struct treasure *treasure, uint64_t t_us);

/* Returns true if the treasure has a window that has ended by `t_us`. */
bool rules_window_ended(const struct treasure *treasure, uint64_t t_us);

/* Returns the timer's start if the player has yet to find it, and still can. Otherwise NULL. */
const struct treasure *rules_awaited_start(const struct definition *definition,
                                           const struct timer_state *timer,
                                           struct holdings *holdings, uint64_t t_us);

/* Returns the time of the treasure's first step of decay after `t_us`, or 0 if it has none. */
int64_t rules_next_decay_ms(const struct hunt_state *hunt, const struct treasure *treasure,
                            uint32_t epoch_ms, uint64_t t_us);

/* Returns the points of a treasure of the active version at `t_us`, less the costs of a player's
 * attempts, and at least 0. */
uint32_t rules_value(const struct hunt_state *hunt, const struct treasure *treasure,
                     uint32_t epoch_ms, uint64_t t_us, uint32_t costs);

#endif
