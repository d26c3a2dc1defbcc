/* cluster/system/hunt_organiser.h -- The organisers of hunts in the system state
 * (LEVEL_ORGANISERS).
 *
 * ORGANISER sets, replaces or removes a hunt's one organiser. It is idempotent, and the organiser
 * ends with the hunt. While a hunt has one, every new version must keep to the limits that protect
 * other hunts, whoever uploads it:
 *
 *   - `join.max` is within the quota. Without `join`, any claim would create a player.
 *   - `join.reuse` is off, because banned and erased players still take memory.
 *   - The encoding has at most ORGANISER_HUNT_BYTES_MAX. */
#ifndef CAIRN_CLUSTER_SYSTEM_HUNT_ORGANISER_H
#define CAIRN_CLUSTER_SYSTEM_HUNT_ORGANISER_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/hunt/definition.h"
#include "cluster/values/organiser.h"

#define ORGANISER_HUNT_BYTES_MAX (128u << 10)

struct hunt;

/* Returns true if this is the hash of the token of the hunt's organiser. `hunt` may be NULL.
 *
 * It is false as soon as the hunt's deletion is being rolled out. So a record that the system
 * group's leader proposes right after this check is never applied to a later hunt of the same id,
 * and never creates one. */
bool hunt_organiser_matches(const struct hunt *hunt, const uint8_t hash[ORGANISER_HASH_BYTES]);

/* Lists every fault for which ORGANISER with this quota would get STATUS_CONFLICT: those of the
 * newest active version, or else those of the undecided one. */
void hunt_organiser_check(const struct hunt *hunt, uint32_t players_max,
                          struct definition_faults *faults);

#endif
