/* cluster/step/nodes/system_copy.h -- Transfer of the system state to nodes without a replica. A
 * node sends SYSTEM_PULL with the index of its copy. A node with a newer replica responds with
 * snapshot chunks, and keeps no state per receiver. */
#ifndef CAIRN_CLUSTER_STEP_NODES_SYSTEM_COPY_H
#define CAIRN_CLUSTER_STEP_NODES_SYSTEM_COPY_H

#include <stdbool.h>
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
    } * chunks;
    uint32_t chunk_count;

    /* The receiving side. */
    uint64_t reading_index; /* 0: no transfer */
    uint64_t giver;         /* the sender of the first chunk */
    uint32_t asked;         /* the last chunk requested */
    uint64_t taken_ms;      /* when a new chunk last arrived */
    uint64_t note_ms;       /* the rate limit for stall warnings */
    struct state_reader reader;
};

void system_copy_free(struct cluster *cluster);

void system_copy_send(struct cluster *cluster, uint64_t node,
                      const struct system_pull_message *wanted);

/* Requests a newer state from the node, resuming any transfer in progress. */
void system_copy_ask(struct cluster *cluster, uint64_t node);
/* Continues a transfer from a node that is not on the local member list and so has no link. Dials
 * the address given in the first chunks. Returns false if there is no such transfer. */
bool system_copy_ask_giver(struct cluster *cluster);
MUST_USE enum status system_copy_received(struct cluster *cluster, uint64_t node,
                                          const struct snapshot_message *message);
/* Returns true if a transfer is in progress and has not timed out. */
bool system_copy_coming(const struct cluster *cluster);

#endif
