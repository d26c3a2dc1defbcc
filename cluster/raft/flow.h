/* cluster/raft/flow.h -- Flow control for followers that catch up from the log.
 *
 * All groups of a node share one link to each peer, with heartbeats, gossip and new entries. So the
 * backlog that is in flight to a peer is limited by one window for all groups. The window is what
 * the peer acknowledges in one round trip plus FLOW_QUEUE_MS: it grows until the link, the peer's
 * disk or its CPU is the limit, and then other messages wait about FLOW_QUEUE_MS behind it. New
 * entries never wait for the window.
 *
 * A batch that is never acknowledged expires, so a group that loses its leadership or is freed
 * need not report that. Time is in ms, monotonic. A zeroed struct flow is empty. One thread. */
#ifndef CAIRN_CLUSTER_RAFT_FLOW_H
#define CAIRN_CLUSTER_RAFT_FLOW_H

#include <stdint.h>

#include "cluster/base/bounds.h"

/* Well below the election timeout, so a heartbeat that waits behind backlog causes no election. */
#define FLOW_QUEUE_MS 100

#define FLOW_WINDOW_BYTES_MIN (UINT32_C(32) << 10)
#define FLOW_WINDOW_BYTES_MAX (UINT32_C(4) << 20)

/* Batches in flight to one peer. */
#define FLOW_BATCHES_MAX 64

/* A batch counts as lost after this long, and an idle peer's measurements are discarded. */
#define FLOW_EXPIRY_MS 2000

/* Entries of one group, through index `last`, that were sent in one message. */
struct flow_batch {
    uint32_t group, bytes;
    uint64_t last;
    uint64_t sent_ms;
};

struct flow {
    uint32_t count;
    struct flow_peer {
        uint64_t node;
        uint64_t sent_ms;       /* of the newest batch */
        uint64_t acked_ms;      /* of the newest acknowledgement */
        uint64_t round_trip_ms; /* without our own queue; 0: not measured */
        uint32_t window_bytes;
        uint32_t batch_count;
        struct flow_batch batches[FLOW_BATCHES_MAX];
    } peers[NODES_MAX];
};

/* Returns the bytes that may be sent to the node now. A batch may exceed that by its last entry. */
uint32_t flow_capacity(const struct flow *flow, uint64_t node, uint64_t now_ms);

/* Requires flow_capacity() > 0 at batch->sent_ms. */
void flow_sent(struct flow *flow, uint64_t node, const struct flow_batch *batch);

/* Records that the node has persisted the group's log through this index. */
void flow_acked(struct flow *flow, uint64_t node, uint32_t group, uint64_t index, uint64_t now_ms);

/* Records that the group's batches to the node were lost or rejected. */
void flow_lost(struct flow *flow, uint64_t node, uint32_t group);

#endif
