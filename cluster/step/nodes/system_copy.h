/* cluster/step/nodes/system_copy.h -- Transfer of the whole system state to nodes without a
 * replica. A node sends SYSTEM_PULL with the index of its copy. Unless log entries will do
 * (system_changes.h), any node with a newer state responds with snapshot chunks, which omit the
 * contents of files (system/hunt_files.h). The receiver fetches those from a replica, and caches
 * them (node/routes/request/file_contents.h).
 *
 * A sender has one encoded state, and keeps nothing per receiver. It does not replace that state
 * while a transfer is progressing, and the receiver stays with its sender. So a transfer finishes
 * although the log grows, and the entries since then follow. */
#ifndef CAIRN_CLUSTER_STEP_NODES_SYSTEM_COPY_H
#define CAIRN_CLUSTER_STEP_NODES_SYSTEM_COPY_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/step/snapshots/state_reader.h"
#include "cluster/values/message.h"

struct cluster;

struct system_copy {
    /* The sending side. */
    uint64_t index; /* of the encoded state; 0: none */
    struct system_copy_chunk {
        uint8_t *data;
        uint32_t bytes;
    } *chunks;
    uint32_t chunk_count;
    bool members_changed; /* since it was encoded, so a new receiver might not reach this node */
    uint32_t requested;   /* the chunk that the last pull asked for */
    uint64_t pinned_ms;   /* until when a transfer counts as progressing */
    uint64_t used_ms;     /* when chunks were last sent */

    /* The receiving side. */
    uint64_t reading_index; /* 0: no transfer */
    uint64_t sender;        /* of the last chunk */
    uint32_t pulled;        /* the last chunk requested */
    uint64_t received_ms;   /* when a new chunk last arrived */
    uint64_t note_ms;       /* the rate limit for stall warnings */
    struct state_reader reader;
};

void system_copy_free(struct cluster *cluster);

/* Frees the encoded state once it is unused. */
void system_copy_tick(struct cluster *cluster);
void system_copy_members_changed(struct cluster *cluster);

void system_copy_send(struct cluster *cluster, uint64_t node,
                      const struct system_pull_message *wanted);

/* Requests a newer state from the node, resuming any transfer in progress. */
void system_copy_request(struct cluster *cluster, uint64_t node);
/* Likewise, unless the node has its own replica or a transfer is in progress. */
void system_copy_pull(struct cluster *cluster, uint64_t node);
/* Continues a transfer with its sender. If that is not on the local member list and so has no link,
 * dials the address given in the first chunks. Returns false if there is no transfer. */
bool system_copy_resume(struct cluster *cluster);
MUST_USE enum status system_copy_received(struct cluster *cluster, uint64_t node,
                                          const struct snapshot_message *message);
/* Discards the chunks received so far. */
void system_copy_abandon(struct cluster *cluster);
/* Returns true if a transfer is in progress and has not timed out. */
bool system_copy_coming(const struct cluster *cluster);

#endif
