/* cluster/step/hunts/deciding.h -- The system group's leader's part in a rollout (rollout.h): it
 * activates each undecided version, collects the ranges' acknowledgements, and confirms the
 * version.
 *
 * Acknowledgements are kept in memory only. The ranges repeat them, so a new leader gets them too.
 */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_DECIDING_H
#define CAIRN_CLUSTER_STEP_HUNTS_DECIDING_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/system/system_state.h"
#include "cluster/values/message.h"

struct cluster;

/* The lead is the time that the ranges get to log a version before its epoch begins. It allows for
 * a commit, for peers' clocks and their polling of the system state, and for the definition's size.
 */
#define DECIDING_LEAD_ALONE_MS 250
#define DECIDING_LEAD_MS       750
#define DECIDING_LEAD_MS_MAX   60000
#define DECIDING_BYTES_PER_S   (UINT64_C(8) << 20)

struct deciding_reports {
    uint32_t activated, confirmed; /* the versions for which those records were proposed */
    uint32_t examined;             /* the version that the reports did not suffice for; 0: none */
    struct range_acknowledgement {
        uint32_t version;
        bool purged;
        uint64_t outdated_epoch; /* range_state_outdated_epoch() */
    } ranges[];
};

struct version_decisions {
    uint64_t term;
    struct deciding_reports *hunts[HUNTS_MAX]; /* NULL: none yet */
};

/* These run on a replica of the system group. */
void deciding_check_term(struct cluster *cluster);
void deciding_free(struct cluster *cluster);

/* The rest runs on its leader. */
void deciding_tick(struct cluster *cluster);
void deciding_received(struct cluster *cluster, const struct hunt *hunt,
                       const struct learned_message *message);

/* Gets the epoch for a RERUN of this hunt, which has an active version. Returns false while too
 * many of its versions are scheduled. */
bool deciding_rerun_epoch(struct cluster *cluster, const struct hunt *hunt, uint64_t *ret_epoch);

/* Returns true if the range is known to have this active version, or a later one. */
bool deciding_range_has(const struct cluster *cluster, uint16_t hunt, uint32_t version,
                        uint32_t range);
/* Returns true if the range has reported that it may have used an outdated version in this epoch or
 * later. */
bool deciding_range_was_late(const struct cluster *cluster, uint16_t hunt, uint64_t epoch,
                             uint32_t range);

/* Returns true if every range has purged the deleted hunt, none after *ret_epoch. */
bool deciding_purged(const struct cluster *cluster, const struct hunt *hunt, uint64_t *ret_epoch);

#endif
