/* The two connections from one node to another (node/peers/peers.h), and their own faults. A
 * blocked lane swallows everything until it is redialled. The transport does that for the main lane
 * after a second, and for the bulk lane only when the core asks. */
#include "tests/sim/world/world_internal.h"

/* As in the transport. */
#define MAIN_REDIAL_US    1000000
#define PROBE_BYTES       1500
#define FIRST_PROBE_BYTES 10000

struct lane *lanes_find(struct world *world, const struct envelope *envelope)
{
    return &world->lanes[envelope->sender][envelope->to][envelope->lane];
}

bool lanes_admit(struct world *world, struct envelope *envelope)
{
    struct lane *lane = lanes_find(world, envelope);
    const uint32_t bytes_max = world->lasting.links[envelope->sender][envelope->to].bytes_max;
    if (envelope->lane == LANE_MAIN && world->now_us - lane->blocked_us >= MAIN_REDIAL_US)
        lane->blocked_us = 0;
    if (envelope->probe)
        envelope->bytes = lane->probed ? PROBE_BYTES : FIRST_PROBE_BYTES;
    lane->probed |= envelope->probe;
    envelope->followed = lane->probed;
    if (lane->blocked_us == 0 && bytes_max != 0 && envelope->bytes > bytes_max)
        lane->blocked_us = world->now_us;
    return lane->blocked_us == 0;
}

bool lanes_carry_bulk(const struct world *world, uint32_t from, uint32_t to)
{
    return !faults_cut(world, from, to) && world->lanes[from][to][LANE_BULK].blocked_us == 0 &&
           world->lasting.links[from][to].bytes_max == 0;
}

void lanes_redial(struct lane *lane)
{
    lane->blocked_us = 0;
    lane->probed = false;
}

void lanes_reset(struct world *world, uint32_t machine)
{
    for (uint32_t i = 0; i < world->options.nodes * LANES; i++) {
        lanes_redial(&world->lanes[machine][i / LANES][i % LANES]);
        lanes_redial(&world->lanes[i / LANES][machine][i % LANES]);
    }
}

void lanes_trickle(struct world *world, struct lane *lane, size_t bytes)
{
    while (lane->queue != NULL && lane->queue->bytes <= bytes) {
        struct envelope *envelope = lane->queue;
        lane->queue = envelope->next;
        bytes -= envelope->bytes;
        envelope->at_us = world->now_us;
        net_put(world, envelope);
    }
    if (lane->queue == NULL)
        return;
    lane->queue->bytes -= bytes;
    if (lane->queue->followed && !world->report->failed)
        net_report_progress(world, lane->queue);
}
