/* cluster/step/hunts/learning.h -- Pacing of the VERSION records that carry a whole definition to
 * the ranges (rollout.h).
 *
 * Every range logs the whole definition unless an amendment will do, which for a large hunt and
 * many ranges is hundreds of megabytes. So the ranges that a node leads share a window of bytes
 * that are proposed and not yet applied. That keeps the queues to the disks and the peers short,
 * and heartbeats on time. Hunts take the window in turn, so that a small one does not wait for a
 * large one.
 *
 * Claims queue behind the windows of all the leaders that write to a node's log, so the window
 * follows the disks. It starts small, doubles with each round of records that are applied promptly,
 * and halves with each round that is not. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_LEARNING_H
#define CAIRN_CLUSTER_STEP_HUNTS_LEARNING_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/values/record.h"

struct cluster;
struct hunt;
struct range_replica;

/* The window's bounds. It may be exceeded by one record. */
#define LEARN_WINDOW_BYTES_MIN (UINT32_C(256) << 10)
#define LEARN_WINDOW_BYTES_MAX (UINT32_C(1) << 20)

/* A record is prompt if it is applied within this time (a base value, values/timeouts.h). */
#define LEARN_PROMPT_MS 100

struct learning {
    uint64_t wanted; /* bitmap of the hunts of which a range may lack a whole definition */
    uint32_t turn;   /* the hunt that is served first */
    size_t growth;   /* of the window above its minimum, in bytes */
};

/* A range's leader, in one term. It has one whole definition in flight at a time. */
struct range_learning {
    uint64_t index; /* of that record, or 0 */
    size_t bytes;   /* its size */
    uint64_t proposed_ms;
    uint32_t versions[HUNTS_MAX]; /* the newest proposed per hunt, amendments included */
};

/* Notes that a range lacks a whole definition of the hunt, for the next tick. */
void learning_want_later(struct cluster *cluster, const struct hunt *hunt);
/* The same, but proposes it to this range now if the window allows. */
void learning_want(struct cluster *cluster, struct range_replica *local, const struct hunt *hunt);
void learning_tick(struct cluster *cluster);

void learning_applied(struct cluster *cluster, struct range_replica *local, uint64_t index,
                      enum record_kind kind);
/* Called when a range has installed a snapshot. Stops waiting for a record that it superseded. */
void learning_snapshot_installed(struct range_replica *local);

#endif
