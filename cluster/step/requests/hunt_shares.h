/* cluster/step/requests/hunt_shares.h -- The bounds on what one hunt may use of a range's tables,
 * and of a node's queues.
 *
 * A range's leader checks them before it proposes, and counts what it has in flight. They are not
 * part of the log's meaning, so they hold at every level.
 *
 *   finds        the share rule (base/share.h) in hunts with `join`, whose players are not trusted.
 *                With an organiser, also a number for each of the hunt's players in the range
 *   corrections  likewise, for those made with an organiser's token. Bans always pass. Desks have
 *                as many again, and reach every shared bound before the organiser does
 *   reactions    the share rule on the open epoch's GIVEN_MAX
 *
 * Finds and corrections stay until their hunt is deleted, so a hunt with an organiser leaves space
 * for other hunts even before there are any. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_HUNT_SHARES_H
#define CAIRN_CLUSTER_STEP_REQUESTS_HUNT_SHARES_H

#include <stdint.h>

#include "cluster/values/action.h"
#include "cluster/values/correction.h"

struct cluster;
struct range_replica;

/* Per range: the base, and more for each of the hunt's players there. */
#define ORGANISER_FINDS_BASE             1024
#define ORGANISER_FINDS_PER_PLAYER       1024
#define ORGANISER_CORRECTIONS_BASE       128
#define ORGANISER_CORRECTIONS_PER_PLAYER 32

/* Per player. Restoring a range, or deleting any hunt from it, takes time quadratic in a player's
 * corrections, so they need a limit of their own. */
#define ORGANISER_CORRECTIONS_OF_ONE_MAX 1024
#define DESK_CORRECTIONS_OF_ONE_MAX      (ORGANISER_CORRECTIONS_OF_ONE_MAX / 2)

/* How often desks may undo one handover. */
#define DESK_UNDOS_MAX 3

/* Returns true if a hunt other than this one exists. */
bool hunt_shares_contended(const struct cluster *cluster, uint16_t hunt);

bool hunt_shares_has_organiser(const struct cluster *cluster, uint16_t hunt);

/* The share rule, for a table that empties by itself: a hunt that is alone may fill it. */
bool hunt_shares_admit(const struct cluster *cluster, uint16_t hunt, uint64_t held, uint64_t used,
                       uint64_t capacity);

/* Returns the outcome with which the action must be rejected, or OUTCOME_NONE. A retry of a judged
 * action always passes. */
enum outcome hunt_shares_check_action(const struct cluster *cluster,
                                      const struct range_replica *local,
                                      const struct action *action);

/* A range's waiting corrections, as a new one finds them. Costs are those of corrections_cost(). */
struct corrections_queue {
    uint32_t count, cost;
    uint32_t hunt_count, hunt_cost; /* of the same hunt */
    uint32_t desk_cost;             /* the part of `hunt_cost` that is from desks */
    uint32_t player_count;          /* of the same player */
    uint32_t desk_undos;            /* those of them by which a desk withdraws the same key */
};

/* Returns true if the hunt's organiser or desk may make the correction after the waiting ones. */
bool hunt_shares_admit_correction(const struct range_replica *local,
                                  const struct correction *correction,
                                  const struct corrections_queue *queue);

#endif
