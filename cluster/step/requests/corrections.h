/* cluster/step/requests/corrections.h -- What an organiser does to a player by hand: from the
 * request to its record in the log of the player's range, and back to the answer. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_CORRECTIONS_H
#define CAIRN_CLUSTER_STEP_REQUESTS_CORRECTIONS_H

#include <stdint.h>

#include "cluster/ranges/range_state.h"
#include "cluster/values/correction.h"

struct cluster;
struct cluster_event;
struct range_replica;

/* Of one range at a time; one more gets STATUS_FULL. */
#define CORRECTIONS_WAITING_MAX 1000

/* One that is not answered yet. */
struct waiting_correction {
    struct waiting_correction *next;
    uint64_t token;
    uint64_t index, term; /* of its record; 0: it is not in the log yet */
    struct correction correction;
};

void corrections_take(struct cluster *cluster, const struct cluster_event *event);

/* Logs what could not be before. */
void corrections_tick_range(struct cluster *cluster, struct range_replica *local);

/* The entry at `index` is applied. */
void corrections_applied(struct cluster *cluster, struct range_replica *local, uint64_t index,
                         uint64_t term, const struct range_applied *applied);

/* Those that wait for an entry of a term that is over are unknown: asking again is safe. */
void corrections_check_term(struct cluster *cluster, struct range_replica *local);
void corrections_free_range(struct range_replica *local);

#endif
