/* cluster/step/requests/hunt_numbers.h -- Tracking of the local replicas that may contradict the
 * system state about a hunt, so that cluster_hunt_outdated() need not ask all of them for every
 * request (cluster/hunt_numbers.h). */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_HUNT_NUMBERS_H
#define CAIRN_CLUSTER_STEP_REQUESTS_HUNT_NUMBERS_H

#include <stdint.h>

#include "cluster/base/range_set.h"

struct cluster;

struct hunt_numbers {
    uint64_t system_index;       /* of the state that was compared; 0: none */
    struct range_set unverified; /* all other ranges agree with it */
};

/* Call when a range's hunts may have changed. */
void hunt_numbers_changed(struct cluster *cluster, uint32_t range);

/* Verifies the ranges that have changed, or all if the system state has. */
void hunt_numbers_tick(struct cluster *cluster);

/* Returns true if the range contradicts no hunt that requests can name. */
bool hunt_numbers_agree(const struct cluster *cluster, uint32_t range);

#endif
