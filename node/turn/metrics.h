/* node/turn/metrics.h -- The node's counters and histograms, for GET /metrics (routes/metrics/).
 * Initialise with zeros. Only the event-loop thread updates them, so they need no lock; other
 * threads' measurements arrive through the inbox. */
#ifndef CAIRN_NODE_TURN_METRICS_H
#define CAIRN_NODE_TURN_METRICS_H

#include <stdint.h>

#include "cluster/values/now.h"
#include "cluster/values/result.h"
#include "node/base/histogram.h"
#include "node/base/peak.h"

struct metrics {
    struct now started;
    uint64_t actions[OUTCOME_COUNT]; /* answered, by outcome */
    uint64_t requests_shed;          /* rejected before their body was read */
    uint64_t requests_expired;       /* timed out with an unknown result */
    uint64_t messages_dropped;       /* outgoing, or incoming while the core was busy */
    uint64_t messages_malformed;     /* from peers: received intact but not decodable */
    struct histogram parse;          /* time to parse a body, successfully or not */
    struct histogram commit;         /* from accepting actions to having their results */
    struct histogram tick_late;      /* delay of ticks past their deadline */
    struct histogram sync;           /* from submitting a write to its durability */
    uint64_t snapshots_stored, snapshots_failed;
    uint64_t snapshot_bytes;     /* total size of the stored files */
    uint64_t snapshot_stored_us; /* monotonic time of the latest; 0: none since startup */
    struct histogram snapshot;   /* from a snapshot's start to its durability */
    uint64_t purges;             /* completed since startup */
    struct histogram apply;      /* steps of the core that commit entries and apply them */
    struct histogram completion; /* from an epoch's end to its complete board */

    uint64_t epochs_completed; /* complete boards published */
    uint64_t completed_us;     /* monotonic time of the latest; 0: none */
    uint64_t completing_us;    /* interval between the last two; 0: fewer than two */

    /* The photo collector's. */
    uint64_t photo_passes, photos_deleted, photos_copied;
    uint64_t photos_missing; /* at its last pass */

    uint64_t loop_cpu_us; /* the event-loop thread's CPU time at the latest tick */
    struct peak tick_cpu; /* its growth from one tick to the next, which bounds any stall */

    /* Memory use when the node became ready, as a baseline for growth. */
    uint64_t resident_at_ready_bytes;
    uint64_t heap_at_ready_bytes; /* of blocks in use */

    /* Sampled every few seconds, because reading the cgroup takes several files. */
    uint64_t memory_limit_bytes, resident_bytes;
    uint64_t memory_due_us;
};

/* Records the publication of a complete board. `end_us` is the wall-clock end of its epoch. */
void metrics_count_epoch(struct metrics *metrics, const struct now *now, uint64_t end_us);

/* Counts actions that were answered. */
void metrics_count_results(struct metrics *metrics, const struct result *results, uint32_t count);

#endif
