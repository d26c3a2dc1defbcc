#include "proto/peer_summary.h"

#include "cluster/base/check.h"

static void write_position(const struct summary_position *position, struct writer *writer)
{
    put_u32(writer, position->range);
    put_u64(writer, position->from);
    put_u64(writer, position->through);
    put_u64(writer, position->digest);
    put_u32(writer, position->offset);
}

static void write_part(const struct summary_part_message *part, struct writer *writer)
{
    write_position(&part->position, writer);
    put_u8(writer, part->whole);
    put_u32(writer, part->size);
    if (part->bytes > 0)
        put_bytes(writer, part->data, part->bytes);
}

static void write_pull(const struct pull_message *pull, struct writer *writer)
{
    put_u32(writer, pull->range);
    put_u64(writer, pull->epoch);
    if (!pull->has_base)
        return;
    put_u64(writer, pull->base_epoch);
    put_u64(writer, pull->base_digest);
}

void peer_summary_write(const struct message *message, struct writer *writer)
{
    switch (message->kind) {
    case MESSAGE_SUMMARY:
        put_u8(writer, message->summary.whole);
        put_bytes(writer, message->summary.data, message->summary.bytes);
        return;
    case MESSAGE_PULL:
        write_pull(&message->pull, writer);
        return;
    case MESSAGE_SUMMARY_PART:
        write_part(&message->summary_part, writer);
        return;
    case MESSAGE_SUMMARY_PART_PULL:
        write_position(&message->summary_part_pull, writer);
        return;
    default:
        UNREACHABLE();
    }
}

static void read_position(struct summary_position *position, struct reader *reader)
{
    position->range = take_u32(reader);
    position->from = take_u64(reader);
    position->through = take_u64(reader);
    position->digest = take_u64(reader);
    position->offset = take_u32(reader);
}

static void read_pull(struct pull_message *pull, struct reader *reader)
{
    pull->range = take_u32(reader);
    pull->epoch = take_u64(reader);
    pull->has_base = reader_left(reader) > 0;
    pull->base_epoch = pull->has_base ? take_u64(reader) : 0;
    pull->base_digest = pull->has_base ? take_u64(reader) : 0;
}

static bool read_summary(struct summary_message *summary, struct reader *reader)
{
    const uint8_t whole = take_u8(reader);
    summary->whole = whole == 1;
    summary->bytes = (uint32_t)reader_left(reader);
    summary->data = take_bytes(reader, summary->bytes);
    return whole <= 1 && summary->bytes > 0;
}

static bool read_part(struct summary_part_message *part, struct reader *reader)
{
    read_position(&part->position, reader);
    const uint8_t whole = take_u8(reader);
    part->whole = whole == 1;
    part->size = take_u32(reader);
    part->bytes = (uint32_t)reader_left(reader);
    part->data = take_bytes(reader, part->bytes);
    if (whole > 1 || part->bytes > SUMMARY_PART_BYTES || (part->bytes == 0) != (part->size == 0))
        return false;
    const uint64_t end = (uint64_t)part->position.offset + part->bytes;
    return part->size == 0 || end == part->size ||
           (end < part->size && part->bytes == SUMMARY_PART_BYTES);
}

bool peer_summary_read(struct message *message, struct reader *reader)
{
    switch (message->kind) {
    case MESSAGE_SUMMARY:
        return read_summary(&message->summary, reader);
    case MESSAGE_PULL:
        read_pull(&message->pull, reader);
        return true;
    case MESSAGE_SUMMARY_PART:
        return read_part(&message->summary_part, reader);
    case MESSAGE_SUMMARY_PART_PULL:
        read_position(&message->summary_part_pull, reader);
        return true;
    default:
        UNREACHABLE();
    }
}
