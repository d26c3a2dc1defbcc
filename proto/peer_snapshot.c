#include "proto/peer_snapshot.h"

#include "cluster/base/check.h"
#include "cluster/values/effects.h"

/* u32 group, u64 to, u64 from node, u64 leader's term, u64 index, u64 term, u32 chunk, u8 last,
 * the chunk */
static void write_snapshot(const struct snapshot_message *snapshot, struct writer *writer)
{
    put_u32(writer, snapshot->group);
    put_u64(writer, snapshot->to);
    put_u64(writer, snapshot->from_node);
    put_u64(writer, snapshot->raft_term);
    put_u64(writer, snapshot->index);
    put_u64(writer, snapshot->term);
    put_u32(writer, snapshot->chunk);
    put_u8(writer, snapshot->last);
    put_bytes(writer, snapshot->data, snapshot->bytes);
}

static bool read_snapshot(struct snapshot_message *snapshot, struct reader *reader)
{
    snapshot->group = take_u32(reader);
    snapshot->to = take_u64(reader);
    snapshot->from_node = take_u64(reader);
    snapshot->raft_term = take_u64(reader);
    snapshot->index = take_u64(reader);
    snapshot->term = take_u64(reader);
    snapshot->chunk = take_u32(reader);
    const uint8_t last = take_u8(reader);
    const size_t bytes = reader_left(reader);
    if (!reader_ok(reader) || last > 1 || bytes == 0 || bytes > SNAPSHOT_CHUNK_BYTES_MAX)
        return false;
    snapshot->last = last == 1;
    snapshot->bytes = (uint32_t)bytes;
    snapshot->data = take_bytes(reader, bytes);
    return true;
}

/* u32 group, u64 from, u64 to, u64 index, u32 chunks */
static void write_ack(const struct snapshot_ack_message *ack, struct writer *writer)
{
    put_u32(writer, ack->group);
    put_u64(writer, ack->from);
    put_u64(writer, ack->to);
    put_u64(writer, ack->index);
    put_u32(writer, ack->chunks);
}

static void read_ack(struct snapshot_ack_message *ack, struct reader *reader)
{
    ack->group = take_u32(reader);
    ack->from = take_u64(reader);
    ack->to = take_u64(reader);
    ack->index = take_u64(reader);
    ack->chunks = take_u32(reader);
}

void peer_snapshot_write(const struct message *message, struct writer *writer)
{
    switch (message->kind) {
    case MESSAGE_SNAPSHOT:
        write_snapshot(&message->snapshot, writer);
        return;
    case MESSAGE_SNAPSHOT_ACK:
        write_ack(&message->snapshot_ack, writer);
        return;
    default:
        UNREACHABLE();
    }
}

bool peer_snapshot_read(struct message *message, struct reader *reader)
{
    switch (message->kind) {
    case MESSAGE_SNAPSHOT:
        return read_snapshot(&message->snapshot, reader);
    case MESSAGE_SNAPSHOT_ACK:
        read_ack(&message->snapshot_ack, reader);
        return true;
    default:
        UNREACHABLE();
    }
}
