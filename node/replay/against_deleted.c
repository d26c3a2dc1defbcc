#include "node/replay/against_deleted.h"

#include <stdlib.h>

static enum status add(struct against_deleted *deleted, const struct hunt *hunt)
{
    if (deleted->count == deleted->capacity) {
        const uint32_t capacity = 2 * deleted->capacity + 16;
        struct against_deleted_hunt *more =
            reallocarray(deleted->list, capacity, sizeof *deleted->list);
        if (more == NULL)
            return STATUS_NO_MEMORY;
        deleted->list = more;
        deleted->capacity = capacity;
    }
    deleted->list[deleted->count++] = (struct against_deleted_hunt){
        .name = hunt->name, .number = hunt->number, .until = hunt->ended_from};
    return STATUS_OK;
}

/* A range that heard of the deletion late has judged claims until then. */
static void extend(struct against_deleted *deleted, const struct hunt *hunt)
{
    for (uint32_t i = deleted->count; i-- > 0;) {
        if (deleted->list[i].number != hunt->number)
            continue;
        if (hunt_version_confirmed(hunt_newest_active(hunt)))
            deleted->list[i].until = hunt_version_takeover(hunt_newest_active(hunt));
        return;
    }
}

static bool is_followed(const struct against_deleted *deleted, const struct system_state *state,
                        const struct against_deleted_hunt *hunt)
{
    for (uint32_t i = 0; i < deleted->count; i++) {
        const struct against_deleted_hunt *other = &deleted->list[i];
        if (other->until > hunt->until && name_equal(&other->name, &hunt->name))
            return true;
    }
    return system_state_find_hunt(state, hunt->name.text) != NULL;
}

enum status against_deleted_read(struct against_deleted *deleted, struct system_state *state,
                                 const struct log_reader *log)
{
    enum status status = STATUS_OK;
    for (uint32_t i = 0; i < system_state_hunts(state) && status == STATUS_OK; i++) {
        const struct hunt *hunt = system_state_hunt(state, i);
        if (hunt->ended_from != 0)
            status = add(deleted, hunt);
    }
    while (status == STATUS_OK) {
        uint64_t index;
        struct log_entry entry;
        struct system_change change;
        status = log->next(log->context, &index, &entry);
        if (status != STATUS_OK || entry.type != ENTRY_COMMAND)
            continue;
        system_state_apply(state, entry.data, entry.bytes, &change);
        if (change.deleted != NULL)
            status = add(deleted, change.deleted);
        else if (change.kind == RECORD_CONFIRM && change.status == STATUS_OK &&
                 system_state_hunt(state, change.hunt)->ended_from != 0)
            extend(deleted, system_state_hunt(state, change.hunt));
    }
    for (uint32_t i = 0; i < deleted->count; i++)
        deleted->list[i].followed = is_followed(deleted, state, &deleted->list[i]);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

void against_deleted_fini(struct against_deleted *deleted)
{
    free(deleted->list);
    *deleted = (struct against_deleted){0};
}

bool against_deleted_omit_claim(struct against_deleted *deleted, uint16_t hunt, uint64_t epoch)
{
    for (uint32_t i = 0; i < deleted->count; i++) {
        struct against_deleted_hunt *one = &deleted->list[i];
        if (one->number != hunt || epoch >= one->until)
            continue;
        one->claims += one->followed;
        return one->followed;
    }
    return false;
}
