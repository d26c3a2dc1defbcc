#include "cluster/step/nodes/system_changes.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/step/nodes/join.h"
#include "cluster/step/nodes/system.h"
#include "cluster/step/nodes/system_copy.h"
#include "cluster/step/state.h"

/* The size of a response. Its first entry may exceed it. */
#define RESPONSE_BYTES (UINT32_C(256) << 10)

/* --- The entries kept ------------------------------------------------------------------------- */

void system_changes_begin(struct cluster *cluster)
{
    tail_init(&cluster->system_changes.recent, 1);
}

void system_changes_free(struct cluster *cluster)
{
    tail_fini(&cluster->system_changes.recent);
}

void system_changes_restart(struct cluster *cluster, uint64_t index)
{
    tail_restart(&cluster->system_changes.recent, index + 1);
    tail_release(&cluster->system_changes.recent);
}

static void append(struct tail *recent, const uint8_t *data, uint32_t bytes)
{
    uint8_t *block = tail_block(bytes > 0 ? bytes : 1);
    CHECK(block != NULL); /* as when applying the record */
    if (bytes > 0)
        memcpy(block, data, bytes);
    tail_append(recent, &(struct log_entry){.data = block, .bytes = bytes}, block);
}

void system_changes_keep(struct cluster *cluster, uint64_t index, const struct log_entry *entry)
{
    struct tail *recent = &cluster->system_changes.recent;
    if (index <= tail_last(recent))
        return;
    while (tail_last(recent) + 1 < index)
        append(recent, NULL, 0);
    append(recent, entry->data, entry->bytes);
    tail_evict(recent, index, SYSTEM_CHANGES_KEPT_BYTES,
               caps_or(cluster->config.caps.system_changes_kept, SYSTEM_CHANGES_KEPT));
    tail_release(recent);
}

/* --- Sending ---------------------------------------------------------------------------------- */

/* Copies entries into the arena until a limit is reached, and returns their number. */
static uint32_t copy_entries(struct cluster *cluster, uint64_t after, struct log_entry *ret_list,
                             uint32_t count_max)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < count_max; i++) {
        struct log_entry entry;
        ret_list[i] = (struct log_entry){0};
        if (!tail_get(&cluster->system_changes.recent, after + 1 + i, &entry) || entry.bytes == 0)
            continue;
        bytes += entry.bytes;
        if (i > 0 && bytes > RESPONSE_BYTES)
            return i;
        uint8_t *data = arena_alloc(&cluster->arena, entry.bytes);
        memcpy(data, entry.data, entry.bytes);
        ret_list[i] = (struct log_entry){.data = data, .bytes = entry.bytes};
    }
    return count_max;
}

bool system_changes_send(struct cluster *cluster, uint64_t node, uint64_t have)
{
    const uint64_t known = system_known_index(cluster);
    if (have >= known || cluster_settings(cluster) == NULL)
        return true;
    if (have + 1 < cluster->system_changes.recent.first)
        return false;
    if (!cluster_has_capacity(cluster))
        return true; /* the node pulls again */
    const uint32_t most = caps_or(cluster->config.caps.system_changes, SYSTEM_CHANGES_MAX);
    const uint32_t wanted = known - have < most ? (uint32_t)(known - have) : most;
    struct log_entry *list = arena_alloc(&cluster->arena, wanted * sizeof *list);
    const uint32_t count = copy_entries(cluster, have, list, wanted);
    const struct message message = {
        .kind = MESSAGE_SYSTEM_CHANGES,
        .system_changes = {.cluster_id = cluster_settings(cluster)->cluster_id,
                           .after = have,
                           .more = have + count < known,
                           .entries = list,
                           .count = count},
    };
    cluster_send(cluster, node, &message);
    return true;
}

/* --- Receiving -------------------------------------------------------------------------------- */

void system_changes_received(struct cluster *cluster, const struct system_changes_message *message)
{
    const struct settings *settings = cluster_settings(cluster);
    const uint64_t known = system_known_index(cluster);
    if (system_is_ours(cluster) || settings == NULL ||
        settings->cluster_id != message->cluster_id || message->after > known ||
        known - message->after >= message->count)
        return;
    for (uint32_t i = (uint32_t)(known - message->after); i < message->count; i++)
        system_advance_copy(cluster, &message->entries[i]);
    system_copy_abandon(cluster);
    if (message->more)
        join_pull_soon(cluster);
}
