/* cluster/hunt_numbers.h -- Guards against hunt numbers that were resolved from stale state.
 *
 * Requests name a hunt by its id; logs and peer messages name it by its number. A deleted hunt's id
 * is free at once, and its number BOARDS_KEPT epochs later. A node that missed the deletion
 * therefore resolves the id to a hunt that has ended, or to an unrelated one.
 *
 * - Ended: each range knows that from its own log (range_state_hunt_ended) and rejects the request.
 * - Unrelated: a range cannot tell, so the resolving node holds a lease on its numbers, shorter
 *   than the delay before reuse and renewed while its system state is current. Without the lease it
 *   still serves the ranges that it has stayed in contact with, as the system group may be down.
 *
 * All functions need the cluster's settings to be known. */
#ifndef CAIRN_CLUSTER_HUNT_NUMBERS_H
#define CAIRN_CLUSTER_HUNT_NUMBERS_H

#include <stdint.h>

#include "cluster/cluster.h"

/* Returns true if this node's system state was up to date within the last second. */
bool cluster_system_current(const struct cluster *cluster);

/* The hunt's id may have another number by now: a local replica has seen the hunt end, or the node
 * has just reconnected without a lease. The system group's leader must resolve the id. */
bool cluster_hunt_outdated(const struct cluster *cluster, const struct hunt *hunt);

/* A write for this player may be held until their range has a leader. False while the node is cut
 * off without a lease: the write would reach the range under a stale number on reconnecting. */
bool cluster_may_hold_write(const struct cluster *cluster, const struct player_id *player);

/* False if no write may be held for any player, as just after a restart. The hunt that this node
 * knows under an id may then be an earlier one, so its rules must not reject a write either. */
bool cluster_may_hold_any_write(const struct cluster *cluster);

#endif
