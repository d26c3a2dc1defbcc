#include "cluster/step/replicas/restore.h"

#include "cluster/base/check.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/nodes/last_addresses.h"
#include "cluster/step/state.h"
#include "cluster/step/snapshots/purge.h"
#include "cluster/step/snapshots/state_reader.h"
#include "cluster/step/nodes/system.h"

static bool number_ok(uint32_t group)
{
    return group == GROUP_SYSTEM || group < RANGES_MAX;
}

static enum status find_or_add(struct cluster *cluster, uint32_t number,
                               const struct hard_state *hard_state)
{
    if (!number_ok(number))
        return STATUS_CORRUPT;
    if (replicas_group(cluster, number) != NULL)
        return STATUS_OK;
    if (hard_state->replica == 0 || hard_state->replica >= RAFT_NUMBER_LIMIT)
        return STATUS_CORRUPT;
    return replicas_add(cluster, number, hard_state->replica);
}

static void note_stamp(struct cluster *cluster, uint64_t stamp)
{
    if (stamp > cluster->restoring.stamp)
        cluster->restoring.stamp = stamp;
}

/* --- Snapshots -------------------------------------------------------------------------------- */

void restore_free(struct cluster *cluster)
{
    state_reader_end(&cluster->restoring.reader);
}

enum status restore_agree(struct cluster *cluster, const struct settings *settings)
{
    if (cluster->restoring.settings.ranges == 0)
        cluster->restoring.settings = *settings;
    return settings_equal(&cluster->restoring.settings, settings) ? STATUS_OK : STATUS_CORRUPT;
}

/* Installs the state and the group's base from a fully read snapshot. */
static enum status finish_restoring(struct cluster *cluster, const struct restored_chunk *chunk)
{
    struct restoring *restoring = &cluster->restoring;
    const enum status added = find_or_add(cluster, chunk->group, &chunk->hard_state);
    if (added != STATUS_OK)
        return added;
    struct read_state read;
    state_reader_finish(&restoring->reader, &read);
    struct local_replica *replica = replicas_find(cluster, chunk->group);
    replica->hard_state = chunk->hard_state;
    replica->snapshot.bytes = restoring->bytes;
    purge_restored(cluster, replica, &read);
    if (read.system != NULL) {
        system_restored(cluster, read.system, read.base.index);
        last_addresses_snapshot(cluster, read.base.index);
    } else {
        cluster->range_replicas[chunk->group]->restored = read.range;
        replica->snapshot.epoch = range_state_open_epoch(read.range);
        note_stamp(cluster, range_state_last_hlc(read.range));
    }
    if (read.base.index != chunk->index || read.base.term != chunk->term)
        return STATUS_CORRUPT;
    const enum status agreed = restore_agree(cluster, &read.settings);
    return agreed == STATUS_OK ? group_restore_base(replica->group, &read.base) : agreed;
}

enum status restore_snapshot(struct cluster *cluster, const struct restored_chunk *chunk)
{
    CHECK(!cluster->started);
    struct restoring *restoring = &cluster->restoring;
    if (!number_ok(chunk->group))
        return STATUS_CORRUPT;
    if (chunk->chunk == 0) {
        if (state_reader_active(&restoring->reader) ||
            replicas_group(cluster, chunk->group) != NULL)
            return STATUS_CORRUPT;
        restoring->group = chunk->group;
        restoring->bytes = 0;
        const enum status status = state_reader_begin(
            &restoring->reader, chunk->group, cluster->config.index_secret, &cluster->hunt_pool);
        if (status != STATUS_OK)
            return status;
    }
    if (!state_reader_active(&restoring->reader) || restoring->group != chunk->group ||
        restoring->reader.snapshot.chunks != chunk->chunk)
        return STATUS_CORRUPT;
    restoring->bytes += chunk->bytes;
    bool ended;
    const enum status status =
        state_reader_feed(&restoring->reader, chunk->data, chunk->bytes, &ended);
    if (status != STATUS_OK)
        return status;
    if (ended != chunk->last)
        return STATUS_CORRUPT;
    return ended ? finish_restoring(cluster, chunk) : STATUS_OK;
}

/* --- Entries ---------------------------------------------------------------------------------- */

enum status restore_group(struct cluster *cluster, const struct restored_group *restored)
{
    CHECK(!cluster->started);
    if (state_reader_active(&cluster->restoring.reader))
        return STATUS_CORRUPT;
    enum status status = find_or_add(cluster, restored->group, &restored->hard_state);
    if (status != STATUS_OK)
        return status;
    struct group *group = replicas_group(cluster, restored->group);
    if (restored->count > 0)
        status = group_restore_first(group, restored->first);
    for (uint32_t i = 0; i < restored->count && status == STATUS_OK; i++) {
        const struct log_entry *entry = &restored->entries[i];
        struct record record;
        if (entry->type == ENTRY_COMMAND &&
            record_decode(&record, entry->data, entry->bytes) == STATUS_OK) {
            note_stamp(cluster, record.stamp);
            if (restored->group == GROUP_SYSTEM) {
                last_addresses_note(cluster, restored->first + i, &record);
                round_trip_restored(cluster, &record);
            }
        }
        status = group_restore(group, entry);
    }
    replicas_find(cluster, restored->group)->hard_state = restored->hard_state;
    return status;
}

uint64_t cluster_restored_stamp(const struct cluster *cluster)
{
    return cluster->restoring.stamp;
}

uint64_t cluster_stamp_time_us(const struct cluster *cluster, uint64_t physical_us)
{
    const uint64_t last_us = hlc_us(cluster->hlc.last);
    return last_us > physical_us ? last_us : physical_us;
}
