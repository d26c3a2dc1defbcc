/* Backups at any time. As in `cairnctl backup`, all nodes defer compaction, each group is read from
 * any replica that has reached the backup's epoch, and the system group records the result. In some
 * worlds the nodes are also asked to defer compaction until the end of the run, as by a download
 * that never finishes. The cluster must heal all the same.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include <inttypes.h>

#include "cluster/ranges/range_state.h"
#include "tests/sim/lib/disk_snapshot.h"
#include "tests/sim/world/world_internal.h"

#define POLL_US     UINT64_C(100000)
#define RENEW_US    (UINT64_C(1000) * CLUSTER_BACKUP_MS / 12)
#define PATIENCE_US UINT64_C(5000000)

void backups_draw(struct world *world)
{
    struct world_backups *backups = &world->backups;
    rng_init(&backups->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 3939);
    const bool happen = rng_chance(&backups->rng, 1, 3) && !world->options.plain;
    backups->endless = rng_chance(&backups->rng, 1, 2);
    backups->next_us =
        happen ? rng_below(&backups->rng, UINT64_C(500000) * world->options.seconds) : UINT64_MAX;
}

void backups_hold(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node *node = &world->nodes[i];
        if (node_responds(world, node) && !world->report->failed)
            node_event(world, node, &(struct cluster_event){.kind = EVENT_BACKUP});
    }
}

uint64_t backups_epoch(const struct world *world, uint32_t nodes)
{
    uint64_t newest = 0;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        if ((nodes >> i & 1) == 0 || !node_responds(world, node))
            continue;
        for (uint32_t range = 0; range < world->settings.ranges; range++) {
            const struct range_state *state = cluster_range_state(node->core, range);
            if (cluster_range_readable(node->core, range) && range_state_open_epoch(state) > newest)
                newest = range_state_open_epoch(state);
        }
    }
    return newest;
}

bool backups_await_purge(const struct world *world, uint32_t nodes)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        if ((nodes >> i & 1) == 0 || !node_responds(world, node))
            continue;
        for (uint32_t range = 0; range < world->settings.ranges; range++) {
            struct cluster_backup offer;
            if (cluster_backup(node->core, range, 0, &offer) && offer.purge_epoch != 0)
                return true;
        }
    }
    return false;
}

/* A snapshot that was just installed is in its file before the log's write names it. */
static bool is_on_disk(const struct node *node, uint32_t group, uint64_t index)
{
    const struct disk_group *log = disk_find(&node->disk, group);
    const struct disk_snapshot *snapshot = disk_snapshot_find(&node->disk, group, index);
    return index <= (log != NULL ? log->count : 0) || (snapshot != NULL && snapshot->stored);
}

/* Every replica that offers the group must have its log on disk, and the same boards. */
static bool is_readable(struct world *world, uint32_t nodes, uint32_t group, uint64_t epoch)
{
    bool readable = false;
    uint64_t boards = 0;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        struct cluster_backup offer;
        if ((nodes >> i & 1) == 0 || !node_responds(world, node) ||
            !cluster_backup(node->core, group, epoch, &offer))
            continue;
        if (!is_on_disk(node, group, offer.through))
            world_fail(world, "n%u offers a backup of group %u with entries that are not on disk",
                       i + 1, group);
        if (offer.boards_known && boards != 0 && offer.boards != boards)
            world_fail(world, "G5: backups of range %u differ for epoch %" PRIu64, group, epoch);
        boards = offer.boards_known ? offer.boards : boards;
        readable = true;
    }
    return readable;
}

bool backups_read(struct world *world, uint32_t nodes, uint64_t epoch, uint64_t *read)
{
    const uint32_t ranges = world->settings.ranges;
    for (uint32_t group_index = 0; group_index <= ranges; group_index++) {
        if (is_readable(world, nodes, group_index == ranges ? GROUP_SYSTEM : group_index, epoch))
            *read |= UINT64_C(1) << group_index;
    }
    return *read == (UINT64_C(2) << ranges) - 1;
}

static void record(struct world *world)
{
    struct world_backups *backups = &world->backups;
    struct node *leader = world_system_leader(world);
    if (leader == NULL)
        return;
    backups->request_id = ++world->next_request_id;
    backups->requested = backups->epoch;
    node_event(world, leader,
               &(struct cluster_event){.kind = EVENT_BACKED_UP,
                                       .backed_up = {backups->request_id, backups->epoch}});
}

void backups_wake(struct world *world)
{
    struct world_backups *backups = &world->backups;
    if (world->now_us < backups->next_us)
        return;
    if (world->quiet && !backups->endless) {
        backups->next_us = UINT64_MAX;
        return;
    }
    backups->next_us = world->now_us + POLL_US;
    if (backups->epoch == 0) {
        backups->epoch = world_epoch(world);
        backups->until_us = world->now_us + PATIENCE_US + UINT64_C(1000) * world->settings.epoch_ms;
        world_trace(world, "backup of epoch %" PRIu64, backups->epoch);
        backups_hold(world);
        return;
    }
    if (backups_read(world, UINT32_MAX, backups->epoch, &backups->read))
        record(world);
    else if (world->now_us < backups->until_us)
        return;
    backups->epoch = backups->read = 0;
    backups->next_us = world->now_us + rng_between(&backups->rng, 1, RENEW_US);
}

void backups_defined(struct world *world, const struct effect *effect)
{
    struct world_backups *backups = &world->backups;
    if (effect->defined.request_id != backups->request_id || effect->defined.status != STATUS_OK)
        return;
    world->report->backups++;
    if (!world->draining)
        backups->recorded = backups->requested;
}

void backups_check(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (system_state_backed_up(cluster_system(world->nodes[i].core)) < world->backups.recorded)
            world_fail(world, "n%u has lost the time of an acknowledged backup", i + 1);
    }
}
