#include "cluster/replay/follow.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/raft/group.h"
#include "cluster/ranges/range_backup.h"
#include "cluster/values/record.h"

/* Arena bytes retained between entries. */
#define ARENA_KEPT ((size_t)1 << 20)

void follow_init(struct follow *follow, struct read_state *state)
{
    CHECK((state->range != NULL) != (state->system != NULL));
    *follow = (struct follow){.state = *state};
    *state = (struct read_state){0};
    arena_init(&follow->arena);
}

void follow_fini(struct follow *follow)
{
    read_state_free(&follow->state);
    arena_fini(&follow->arena);
}

static enum status apply_range(struct follow *follow, uint64_t index, const struct log_entry *entry)
{
    struct range_applied applied;
    const enum status status =
        range_state_apply(follow->state.range, index, entry, &follow->arena, &applied);
    if (status == STATUS_OK) {
        follow->actions += applied.kind == RECORD_ACTIONS ? applied.count : 0;
        for (uint32_t i = 0; i < applied.summary_count; i++)
            summary_release(applied.summaries[i]);
    }
    arena_reset(&follow->arena, ARENA_KEPT);
    return status;
}

static enum status apply(struct follow *follow, uint64_t index, const struct log_entry *entry)
{
    struct system_change change;
    if (follow->state.range != NULL)
        return apply_range(follow, index, entry);
    system_state_apply(follow->state.system, entry->data, entry->bytes, &change);
    return STATUS_OK;
}

enum status follow_entry(struct follow *follow, uint64_t index, const struct log_entry *entry)
{
    struct group_base *base = &follow->state.base;
    if (index != base->index + 1 || entry->term < base->term)
        return STATUS_CORRUPT;
    enum status status = STATUS_OK;
    if (entry->type == ENTRY_CHANGE) {
        if (replica_set_decode(&base->replicas, entry->data, entry->bytes) != STATUS_OK)
            return STATUS_CORRUPT;
        base->replicas_index = index;
    } else if (entry->type == ENTRY_COMMAND) {
        status = apply(follow, index, entry);
    }
    base->index = index;
    base->term = entry->term;
    follow->entries++;
    return status;
}

uint64_t follow_digest(const struct follow *follow)
{
    return follow->state.range != NULL ? range_state_digest(follow->state.range)
                                       : system_state_digest(follow->state.system);
}

uint64_t follow_epoch(const struct follow *follow, const struct log_entry *entry)
{
    struct record record;
    if (entry->type != ENTRY_COMMAND)
        return 0;
    if (follow->state.range != NULL)
        return range_backup_epoch(follow->state.range, entry);
    /* The first entry defines the epoch length, and belongs to the cluster's first epoch. */
    const struct settings *settings = system_state_settings(follow->state.system);
    if (settings == NULL || record_decode(&record, entry->data, entry->bytes) != STATUS_OK)
        return 0;
    return epoch_of(record.stamp, settings->epoch_ms);
}

enum status follow_snapshot(struct follow *follow, struct snapshot_writer **ret_writer)
{
    struct read_state *state = &follow->state;
    if (state->base.index == 0)
        return STATUS_NOT_FOUND;
    if (state->range != NULL)
        return range_snapshot_begin(state->range, &state->settings, &state->base, ret_writer);
    if (system_state_settings(state->system) == NULL)
        return STATUS_NOT_FOUND;
    return system_snapshot_begin(state->system, GROUP_SYSTEM, &state->base, ret_writer);
}

void follow_snapshot_end(struct follow *follow, struct snapshot_writer *writer)
{
    if (follow->state.range != NULL)
        range_snapshot_end(follow->state.range, writer);
    else
        system_snapshot_end(follow->state.system, writer);
}

enum status follow_content(struct follow *follow, uint64_t *ret_content)
{
    uint8_t *chunk = malloc(SNAPSHOT_CHUNK_BYTES_MAX);
    struct snapshot_writer *writer = NULL;
    enum status status = chunk != NULL ? follow_snapshot(follow, &writer) : STATUS_NO_MEMORY;
    if (status == STATUS_OK) {
        uint64_t content = 0;
        uint32_t bytes;
        while ((bytes = snapshot_next(writer, chunk)) > 0)
            content = hash_chain(content, chunk, bytes);
        if (snapshot_failed(writer))
            status = STATUS_NO_MEMORY;
        else
            *ret_content = content;
        follow_snapshot_end(follow, writer);
    }
    free(chunk);
    return status;
}
