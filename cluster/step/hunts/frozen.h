/* cluster/step/hunts/frozen.h -- The public boards of frozen hunts. A freeze can outlast board
 * retention and node restarts. Each node therefore pins the last public board, or rebuilds it from
 * the summaries that the ranges retain (ranges/range_frozen.h), pulling those of remote ranges. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_FROZEN_H
#define CAIRN_CLUSTER_STEP_HUNTS_FROZEN_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/epochs/global_board.h"

struct cluster;

struct frozen_hunt {
    uint64_t last;
    struct global_board *board; /* of `last`, the last public epoch; NULL: collecting */
    struct summary **summaries; /* indexed by range */
    uint32_t count;
    uint32_t looked; /* collection attempts */
};

struct frozen {
    uint64_t due_ms;
    struct frozen_hunt *hunts[HUNTS_MAX]; /* NULL: not frozen */
};

void frozen_free(struct cluster *cluster);
void frozen_tick(struct cluster *cluster);
/* Offers a received summary that includes boards. */
void frozen_received(struct cluster *cluster, struct summary *summary);

#endif
