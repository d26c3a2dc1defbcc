/* cluster/step/hunts/frozen.h -- The boards that everybody sees of hunts that are frozen. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_FROZEN_H
#define CAIRN_CLUSTER_STEP_HUNTS_FROZEN_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/epochs/global_board.h"

struct cluster;

struct frozen_hunt {
    uint64_t last;
    struct global_board *board; /* NULL: summaries are being gathered */
    struct summary **summaries; /* by range */
    uint32_t count;
    uint32_t looked; /* how often summaries were looked for */
};

struct frozen {
    uint64_t due_ms;
    struct frozen_hunt *hunts[HUNTS_MAX]; /* NULL: not frozen */
};

void frozen_free(struct cluster *cluster);
void frozen_tick(struct cluster *cluster);
/* A range's summary has come, with its boards. */
void frozen_received(struct cluster *cluster, struct summary *summary);

#endif
