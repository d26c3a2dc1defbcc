#include "cluster/step/snapshots/state_reader.h"

#include "cluster/raft/group.h"

enum status state_reader_begin(struct state_reader *reader, uint32_t group, uint64_t index_secret,
                               struct intern_pool *pool)
{
    state_reader_end(reader);
    snapshot_reader_init(&reader->snapshot);
    if (group == GROUP_SYSTEM)
        reader->system = system_restore_new(group);
    else
        reader->range = range_restore_new(group, index_secret);
    if (reader->range != NULL)
        range_restore_share(reader->range, pool);
    return state_reader_active(reader) ? STATUS_OK : STATUS_NO_MEMORY;
}

void state_reader_end(struct state_reader *reader)
{
    snapshot_reader_fini(&reader->snapshot);
    range_restore_free(reader->range);
    system_restore_free(reader->system);
    *reader = (struct state_reader){0};
}

bool state_reader_active(const struct state_reader *reader)
{
    return reader->range != NULL || reader->system != NULL;
}

enum status state_reader_feed(struct state_reader *reader, const uint8_t *data, uint32_t bytes,
                              bool *ret_ended)
{
    struct snapshot_item item;
    enum status status = snapshot_read_chunk(&reader->snapshot, data, bytes, &item);
    if (status == STATUS_OK && item.whole)
        status = reader->system != NULL ? system_restore_item(reader->system, &item)
                                        : range_restore_item(reader->range, &item);
    *ret_ended = status == STATUS_OK && item.ended;
    return status;
}

void state_reader_finish(struct state_reader *reader, struct read_state *ret_state)
{
    *ret_state = (struct read_state){0};
    if (reader->system != NULL) {
        ret_state->system = system_restore_finish(reader->system, &ret_state->base);
        ret_state->settings = *system_state_settings(ret_state->system);
    } else {
        ret_state->range =
            range_restore_finish(reader->range, &ret_state->settings, &ret_state->base);
    }
    state_reader_end(reader);
}

void read_state_free(struct read_state *state)
{
    range_state_free(state->range);
    system_state_free(state->system);
    *state = (struct read_state){0};
}
