#include "proto/peer_system.h"

#include <string.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"

static void write_pull(const struct system_pull_message *pull, struct writer *writer)
{
    put_u64(writer, pull->have);
    put_u64(writer, pull->index);
    put_u32(writer, pull->chunk);
    if (pull->changes)
        put_u8(writer, 1);
}

static bool read_pull(struct system_pull_message *pull, struct reader *reader)
{
    pull->have = take_u64(reader);
    pull->index = take_u64(reader);
    pull->chunk = take_u32(reader);
    pull->changes = reader_left(reader) > 0;
    return !pull->changes || take_u8(reader) == 1;
}

static void write_changes(const struct system_changes_message *changes, struct writer *writer)
{
    put_u64(writer, changes->cluster_id);
    put_u64(writer, changes->after);
    put_u8(writer, changes->more);
    put_u32(writer, changes->count);
    for (uint32_t i = 0; i < changes->count; i++) {
        put_u32(writer, changes->entries[i].bytes);
        put_bytes(writer, changes->entries[i].data, changes->entries[i].bytes);
    }
}

static bool read_changes(struct system_changes_message *changes, struct arena *arena,
                         struct reader *reader)
{
    changes->cluster_id = take_u64(reader);
    changes->after = take_u64(reader);
    const uint8_t more = take_u8(reader);
    const uint32_t count = take_u32(reader);
    if (!reader_ok(reader) || more > 1 || count == 0 || count > SYSTEM_CHANGES_MAX)
        return false;
    struct log_entry *entries = arena_alloc(arena, count * sizeof *entries);
    for (uint32_t i = 0; i < count; i++) {
        const uint32_t bytes = take_u32(reader);
        if (bytes > ENTRY_BYTES_MAX)
            return false;
        entries[i] = (struct log_entry){.data = take_bytes(reader, bytes), .bytes = bytes};
    }
    changes->more = more == 1;
    changes->entries = entries;
    changes->count = count;
    return true;
}

static void write_sizes(const struct range_sizes_message *sizes, struct writer *writer)
{
    put_u32(writer, sizes->count);
    for (uint32_t i = 0; i < sizes->count; i++) {
        put_u32(writer, sizes->list[i].range);
        put_u32(writer, sizes->list[i].bytes);
    }
}

static bool read_sizes(struct range_sizes_message *sizes, struct arena *arena,
                       struct reader *reader)
{
    const uint32_t count = take_u32(reader);
    if (count > RANGES_MAX)
        return false;
    struct range_size *list = count > 0 ? arena_alloc(arena, count * sizeof *list) : NULL;
    for (uint32_t i = 0; i < count; i++) {
        list[i].range = take_u32(reader);
        list[i].bytes = take_u32(reader);
        if (list[i].range >= RANGES_MAX)
            return false;
    }
    *sizes = (struct range_sizes_message){.list = list, .count = count};
    return true;
}

static void write_round(const struct read_index_message *round, struct writer *writer)
{
    put_u64(writer, round->replica);
    put_u64(writer, round->term);
    put_u64(writer, round->round);
}

static bool read_round(struct read_index_message *round, struct reader *reader)
{
    round->replica = take_u64(reader);
    round->term = take_u64(reader);
    round->round = take_u64(reader);
    return round->round != 0;
}

static bool read_erased_start(struct erased_start_message *start, struct reader *reader)
{
    start->hunt = take_u16(reader);
    const uint8_t *id = take_bytes(reader, sizeof start->hashed.bytes);
    if (id != NULL)
        memcpy(start->hashed.bytes, id, sizeof start->hashed.bytes);
    return start->hunt < HUNTS_MAX;
}

static void write_learned(const struct learned_message *learned, struct writer *writer)
{
    put_u32(writer, learned->range);
    put_u16(writer, learned->hunt);
    put_u32(writer, learned->version);
    put_u64(writer, learned->promise);
    if (learned->purged)
        put_u8(writer, 1);
}

static void read_learned(struct learned_message *learned, struct reader *reader)
{
    learned->range = take_u32(reader);
    learned->hunt = take_u16(reader);
    learned->version = take_u32(reader);
    learned->promise = take_u64(reader);
    learned->purged = reader_left(reader) > 0;
    if (learned->purged && take_u8(reader) != 1)
        reader->failed = true;
}

static void write_left(const struct left_message *message, struct writer *writer)
{
    put_u32(writer, message->group);
    put_u64(writer, message->replica);
}

static void write_paused(const struct paused_message *message, struct writer *writer)
{
    put_u32(writer, message->range);
    put_u16(writer, message->hunt);
    put_u32(writer, message->number);
}

static void write_quota_request(const struct quota_request_message *message, struct writer *writer)
{
    put_u32(writer, message->range);
    put_u16(writer, message->hunt);
    put_u32(writer, message->counts.used);
    if (message->kind == QUOTA_WANTED)
        return;
    put_u32(writer, message->counts.released);
    put_u32(writer, message->counts.returned);
}

static void read_quota_request(struct quota_request_message *request, struct reader *reader)
{
    request->range = take_u32(reader);
    request->hunt = take_u16(reader);
    request->counts = (struct join_report){.used = take_u32(reader)};
    request->kind = reader_left(reader) == 0 ? QUOTA_WANTED : QUOTA_COUNTED;
    if (request->kind == QUOTA_WANTED)
        return;
    request->counts.released = take_u32(reader);
    request->counts.returned = take_u32(reader);
}

size_t peer_system_list_bytes(const struct message *message)
{
    if (message->kind == MESSAGE_RANGE_SIZES)
        return (size_t)message->range_sizes.count * 2 * sizeof(uint32_t);
    size_t bytes = 0;
    for (uint32_t i = 0;
         message->kind == MESSAGE_SYSTEM_CHANGES && i < message->system_changes.count; i++)
        bytes += sizeof(uint32_t) + message->system_changes.entries[i].bytes;
    return bytes;
}

void peer_system_write(const struct message *message, struct writer *writer)
{
    switch (message->kind) {
    case MESSAGE_SYSTEM_PULL:
        write_pull(&message->system_pull, writer);
        return;
    case MESSAGE_SYSTEM_CHANGES:
        write_changes(&message->system_changes, writer);
        return;
    case MESSAGE_RANGE_SIZES:
        write_sizes(&message->range_sizes, writer);
        return;
    case MESSAGE_READ_INDEX:
    case MESSAGE_READ_INDEX_ECHO:
        write_round(&message->read_index, writer);
        return;
    case MESSAGE_ERASED_START:
        put_u16(writer, message->erased_start.hunt);
        put_bytes(writer, message->erased_start.hashed.bytes, sizeof(struct player_id));
        return;
    case MESSAGE_LEARNED:
        write_learned(&message->learned, writer);
        return;
    case MESSAGE_PAUSED:
        write_paused(&message->paused, writer);
        return;
    case MESSAGE_LEFT:
    case MESSAGE_PROMOTED:
        write_left(&message->left, writer);
        return;
    case MESSAGE_QUOTA_REQUEST:
        write_quota_request(&message->quota_request, writer);
        return;
    default:
        UNREACHABLE();
    }
}

bool peer_system_read(struct message *message, struct arena *arena, struct reader *reader)
{
    switch (message->kind) {
    case MESSAGE_SYSTEM_PULL:
        return read_pull(&message->system_pull, reader);
    case MESSAGE_SYSTEM_CHANGES:
        return read_changes(&message->system_changes, arena, reader);
    case MESSAGE_RANGE_SIZES:
        return read_sizes(&message->range_sizes, arena, reader);
    case MESSAGE_READ_INDEX:
    case MESSAGE_READ_INDEX_ECHO:
        return read_round(&message->read_index, reader);
    case MESSAGE_ERASED_START:
        return read_erased_start(&message->erased_start, reader);
    case MESSAGE_LEARNED:
        read_learned(&message->learned, reader);
        return true;
    case MESSAGE_PAUSED:
        message->paused.range = take_u32(reader);
        message->paused.hunt = take_u16(reader);
        message->paused.number = take_u32(reader);
        return true;
    case MESSAGE_LEFT:
    case MESSAGE_PROMOTED:
        message->left.group = take_u32(reader);
        message->left.replica = take_u64(reader);
        return true;
    case MESSAGE_QUOTA_REQUEST:
        read_quota_request(&message->quota_request, reader);
        return true;
    default:
        UNREACHABLE();
    }
}
