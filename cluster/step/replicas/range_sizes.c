#include "cluster/step/replicas/range_sizes.h"

#include "cluster/step/nodes/membership.h"
#include "cluster/step/state.h"

#define POLL_MS 1000
/* A report outlasts a few lost polls, or an election. */
#define VALID_MS 5000

/* Every range stores the current definition of every hunt, so these add to the size of each. */
static uint64_t definitions_bytes(const struct cluster *cluster)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++) {
        const struct hunt_version *version =
            hunt_newest_active(system_state_hunt(cluster->system, i));
        if (version != NULL && version->definition != NULL)
            bytes += definition_bytes(version->definition);
    }
    return bytes;
}

static uint64_t players_bytes(struct range_state *state)
{
    const struct engine *engine = range_state_engine(state);
    const struct ledger_usage *ledgers = range_state_unsettled(state);
    return (uint64_t)engine_players(engine) * engine_bytes_per_player(engine) +
           (uint64_t)engine_receipts(engine) * engine_bytes_per_receipt() +
           ledgers->claim_bytes.all + ledgers->reaction_bytes.all;
}

/* Lists the ranges that this node leads. */
static struct range_sizes_message measure(struct cluster *cluster)
{
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    const uint64_t shared = sizeof(struct range_replica) + definitions_bytes(cluster);
    struct range_size *list = arena_alloc(&cluster->arena, ranges * sizeof *list);
    uint32_t count = 0;
    for (uint32_t range = 0; range < ranges; range++) {
        if (!cluster_serves(cluster, range))
            continue;
        const uint64_t bytes = shared + players_bytes(cluster_range_state(cluster, range));
        list[count++] = (struct range_size){
            .range = range, .bytes = bytes < UINT32_MAX ? (uint32_t)bytes : UINT32_MAX};
    }
    return (struct range_sizes_message){.list = list, .count = count};
}

static void store(struct cluster *cluster, const struct range_sizes_message *report)
{
    for (uint32_t i = 0; i < report->count; i++)
        cluster->range_sizes.known[report->list[i].range] = (struct known_size){
            .bytes = report->list[i].bytes, .until_ms = cluster_now_ms(cluster) + VALID_MS};
}

void range_sizes_refresh(struct cluster *cluster)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (now_ms < cluster->range_sizes.poll_ms || !cluster_has_capacity(cluster))
        return;
    cluster->range_sizes.poll_ms = now_ms + POLL_MS;
    const struct range_sizes_message own = measure(cluster);
    store(cluster, &own);
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++) {
        const uint64_t node = system_state_member(cluster->system, i)->id;
        if (node != cluster->config.node && !membership_gone(cluster, node))
            cluster_send(cluster, node, &(struct message){.kind = MESSAGE_RANGE_SIZES});
    }
}

void range_sizes_received(struct cluster *cluster, uint64_t node,
                          const struct range_sizes_message *message)
{
    store(cluster, message);
    if (message->count > 0 || cluster_settings(cluster) == NULL)
        return;
    const struct message report = {.kind = MESSAGE_RANGE_SIZES, .range_sizes = measure(cluster)};
    if (report.range_sizes.count > 0)
        cluster_send(cluster, node, &report);
}

uint32_t range_sizes_get(const struct cluster *cluster, uint32_t range)
{
    const struct known_size *known = &cluster->range_sizes.known[range];
    return cluster_now_ms(cluster) < known->until_ms ? known->bytes : 0;
}
