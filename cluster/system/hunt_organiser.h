/* cluster/system/hunt_organiser.h -- The organisers of hunts in the system state
 * (LEVEL_ORGANISERS).
 *
 * ORGANISER sets, replaces or removes a hunt's one organiser: the hash of their token, and their
 * quotas. It is idempotent, and the organiser ends with the hunt. While a hunt has one, every new
 * version must keep to the limits that protect other hunts, whoever uploads it:
 *
 *   - `join.max` is within the quota. Without `join`, any claim would create a player.
 *   - `join.reuse` is off, because banned and erased players still take memory.
 *   - The encoding has at most ORGANISER_HUNT_BYTES_MAX.
 *   - There is no photo treasure without a quota for photos. */
#ifndef CAIRN_CLUSTER_SYSTEM_HUNT_ORGANISER_H
#define CAIRN_CLUSTER_SYSTEM_HUNT_ORGANISER_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/hunt/definition.h"
#include "cluster/values/organiser.h"

#define ORGANISER_HUNT_BYTES_MAX (128u << 10)

/* The rate of an organiser's changes (step/hunts/organiser_limits.h). Every range logs each
 * definition, so the burst of bytes grows with their number: it holds a hunt's files twice, and 24
 * of the largest definitions. The refill, and so the long-term growth of the archive, does not. */
#define ORGANISER_CHANGES_BURST 300
#define ORGANISER_CHANGES_PER_S 1
#define ORGANISER_BYTES_BURST(ranges)                                                              \
    (2 * HUNT_FILES_BYTES_MAX + 24 * ORGANISER_HUNT_BYTES_MAX * (uint32_t)(ranges))
#define ORGANISER_BYTES_PER_S (16u << 10)

/* One organiser's part of the pending requests. */
#define ORGANISER_REQUESTS_MAX 4

/* An organiser's upload may not raise the files of all hunts with an organiser beyond this. */
#define ORGANISERS_FILES_BYTES_MAX (CLUSTER_FILES_BYTES_MAX / 4 * 3)

/* An organiser's player can have as many finds and corrections as this many ordinary ones. */
#define ORGANISER_PLAYER_WEIGHT 16

struct hunt;
struct system_state;

/* Returns true if an organiser who holds `held` units of a table may acquire another, while all
 * organisers hold `all`. A quarter of the table is kept for administrators, and another for
 * organisers who hold nothing yet. */
bool organiser_share_admits(uint32_t held, uint32_t held_max, uint32_t all, uint32_t capacity);

/* Return totals over the hunts that have an organiser. */
uint32_t organisers_files_bytes(const struct system_state *state);
uint64_t organisers_players_max(const struct system_state *state);

/* Returns true if this is the hash of the token of the hunt's organiser. `hunt` may be NULL.
 *
 * It is false as soon as the hunt's deletion is being rolled out. So a record that the system
 * group's leader proposes right after this check is never applied to a later hunt of the same id,
 * and never creates one. */
bool hunt_organiser_matches(const struct hunt *hunt, const uint8_t hash[ORGANISER_HASH_BYTES]);

/* Lists every fault for which ORGANISER with these quotas would get STATUS_CONFLICT: those of the
 * newest active version, or else those of the undecided one. */
void hunt_organiser_check(const struct hunt *hunt, const struct organiser *organiser,
                          struct definition_faults *faults);

#endif
