#include "cluster/raft/flow.h"

#include "cluster/base/check.h"

static bool has_expired(uint64_t sent_ms, uint64_t now_ms)
{
    return now_ms >= sent_ms + FLOW_EXPIRY_MS;
}

/* Returns flow->count if the node has no entry. */
static uint32_t find(const struct flow *flow, uint64_t node)
{
    uint32_t at = 0;
    while (at < flow->count && flow->peers[at].node != node)
        at++;
    return at;
}

uint32_t flow_capacity(const struct flow *flow, uint64_t node, uint64_t now_ms)
{
    const uint32_t at = find(flow, node);
    if (at == flow->count || has_expired(flow->peers[at].sent_ms, now_ms))
        return FLOW_WINDOW_BYTES_MIN;
    const struct flow_peer *peer = &flow->peers[at];
    uint64_t bytes = 0;
    uint32_t batches = 0;
    for (uint32_t i = 0; i < peer->batch_count; i++) {
        if (has_expired(peer->batches[i].sent_ms, now_ms))
            continue;
        bytes += peer->batches[i].bytes;
        batches++;
    }
    if (batches == FLOW_BATCHES_MAX || bytes >= peer->window_bytes)
        return 0;
    return peer->window_bytes - (uint32_t)bytes;
}

/* Returns the node's entry, a new one, or the least recently used one. */
static struct flow_peer *choose(struct flow *flow, uint64_t node)
{
    uint32_t at = find(flow, node);
    if (at < flow->count)
        return &flow->peers[at];
    if (flow->count < NODES_MAX)
        return &flow->peers[flow->count++];
    at = 0;
    for (uint32_t i = 1; i < NODES_MAX; i++) {
        if (flow->peers[i].sent_ms < flow->peers[at].sent_ms)
            at = i;
    }
    return &flow->peers[at];
}

void flow_sent(struct flow *flow, uint64_t node, const struct flow_batch *batch)
{
    struct flow_peer *peer = choose(flow, node);
    if (peer->node != node || has_expired(peer->sent_ms, batch->sent_ms))
        *peer = (struct flow_peer){
            .node = node, .window_bytes = FLOW_WINDOW_BYTES_MIN, .acked_ms = batch->sent_ms};
    uint32_t kept = 0;
    for (uint32_t i = 0; i < peer->batch_count; i++) {
        if (!has_expired(peer->batches[i].sent_ms, batch->sent_ms))
            peer->batches[kept++] = peer->batches[i];
    }
    CHECK(kept < FLOW_BATCHES_MAX);
    peer->batches[kept] = *batch;
    peer->batch_count = kept + 1;
    peer->sent_ms = batch->sent_ms;
}

/* The window is a moving sum of acknowledged bytes, with the time constant `horizon_ms`. */
static void adapt(struct flow_peer *peer, const struct flow_batch *batch, uint64_t now_ms)
{
    const uint64_t sample_ms = now_ms - batch->sent_ms + 1;
    if (peer->round_trip_ms == 0 || sample_ms < peer->round_trip_ms)
        peer->round_trip_ms = sample_ms;
    const uint64_t horizon_ms = peer->round_trip_ms + FLOW_QUEUE_MS;
    uint64_t window = ((uint64_t)peer->window_bytes + batch->bytes) * horizon_ms /
                      (horizon_ms + now_ms - peer->acked_ms);
    /* A delay that remains with the smallest window is not our queue: the peer has become slower
     * to answer, and needs a larger window for the same rate. */
    if (window < FLOW_WINDOW_BYTES_MIN) {
        window = FLOW_WINDOW_BYTES_MIN;
        peer->round_trip_ms = sample_ms;
    }
    peer->window_bytes = window < FLOW_WINDOW_BYTES_MAX ? (uint32_t)window : FLOW_WINDOW_BYTES_MAX;
    peer->acked_ms = now_ms;
}

/* Removes the group's batches through `index`. Acknowledged ones adapt the window. */
static void remove_batches(struct flow *flow, uint64_t node, uint32_t group, uint64_t index,
                           bool acked, uint64_t now_ms)
{
    const uint32_t at = find(flow, node);
    if (at == flow->count)
        return;
    struct flow_peer *peer = &flow->peers[at];
    uint32_t kept = 0;
    for (uint32_t i = 0; i < peer->batch_count; i++) {
        const struct flow_batch batch = peer->batches[i];
        if (batch.group != group || batch.last > index)
            peer->batches[kept++] = batch;
        else if (acked)
            adapt(peer, &batch, now_ms);
    }
    peer->batch_count = kept;
}

void flow_acked(struct flow *flow, uint64_t node, uint32_t group, uint64_t index, uint64_t now_ms)
{
    remove_batches(flow, node, group, index, true, now_ms);
}

void flow_lost(struct flow *flow, uint64_t node, uint32_t group)
{
    remove_batches(flow, node, group, UINT64_MAX, false, 0);
}
