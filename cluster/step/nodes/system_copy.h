/* cluster/step/nodes/system_copy.h -- The system group's state for nodes that hold no replica of
 * it. */
#ifndef CAIRN_CLUSTER_STEP_NODES_SYSTEM_COPY_H
#define CAIRN_CLUSTER_STEP_NODES_SYSTEM_COPY_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/step/snapshots/state_reader.h"
#include "cluster/values/message.h"

struct cluster;

struct system_copy {
    /* As it is given to others. */
    uint64_t index; /* of the last entry applied to it; 0: none is written down */
    struct system_copy_chunk {
        uint8_t *data;
        uint32_t bytes;
    } * chunks;
    uint32_t chunk_count;

    /* As it comes from another node. */
    uint64_t reading_index; /* 0: none does */
    uint64_t giver;         /* who sent the first chunk of it */
    uint32_t asked;         /* the chunk that was asked for last */
    uint64_t taken_ms;      /* when one came that it lacked */
    uint64_t note_ms;       /* no stalled transfer is logged before */
    struct state_reader reader;
};

void system_copy_free(struct cluster *cluster);

void system_copy_send(struct cluster *cluster, uint64_t node,
                      const struct system_pull_message *wanted);

/* Asks the node for what is newer than our own, from where the copy that comes goes on. */
void system_copy_ask(struct cluster *cluster, uint64_t node);
/* Continues a transfer from a node that is not on this node's member list, so has no link yet: it
 * is dialled at the address that the first chunks give for it. False: there is no such transfer. */
bool system_copy_ask_giver(struct cluster *cluster);
MUST_USE enum status system_copy_received(struct cluster *cluster, uint64_t node,
                                          const struct snapshot_message *message);
/* One is coming, and its giver has not fallen silent. */
bool system_copy_coming(const struct cluster *cluster);

#endif
