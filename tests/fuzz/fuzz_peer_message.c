/* Fuzzes bodies of peer frames. A decoded message must respect all list limits and, except for
 * gossip, re-encode to the same bytes. */
#include "cluster/query_message.h"
#include "cluster/values/effects.h"
#include "proto/peer_group.h"
#include "proto/peer_message.h"
#include "tests/fuzz/fuzz.h"

static void check_group(const struct group_message *group)
{
    if (group->type != GROUP_APPEND)
        return;
    CHECK(group->append.count <= PEER_ENTRIES_MAX);
    for (uint32_t i = 0; i < group->append.count; i++)
        CHECK(group->append.entries[i].bytes <= PEER_ENTRY_BYTES_MAX);
}

static void check_limits(const struct message *message)
{
    if (message->kind == MESSAGE_GROUP)
        check_group(&message->group);
    if (message->kind == MESSAGE_FORWARD)
        CHECK(message->forward.count >= 1 && message->forward.count <= FORWARD_ACTIONS_MAX);
    if (message->kind == MESSAGE_RESULTS)
        CHECK(message->results.count >= 1 && message->results.count <= FORWARD_ACTIONS_MAX);
    if (message->kind == MESSAGE_REMARKS)
        CHECK(message->remarks.count >= 1 && message->remarks.count <= FORWARD_ACTIONS_MAX);
    if (message->kind == MESSAGE_SNAPSHOT)
        CHECK(message->snapshot.bytes >= 1 && message->snapshot.bytes <= SNAPSHOT_CHUNK_BYTES_MAX);
    if (message->kind == MESSAGE_SYSTEM_CHANGES)
        CHECK(message->system_changes.count >= 1 &&
              message->system_changes.count <= SYSTEM_CHANGES_MAX);
    for (uint32_t i = 0; message->kind == MESSAGE_RANGE_SIZES && i < message->range_sizes.count;
         i++)
        CHECK(i < RANGES_MAX && message->range_sizes.list[i].range < RANGES_MAX);
    if (message->kind == MESSAGE_READ_INDEX || message->kind == MESSAGE_READ_INDEX_ECHO)
        CHECK(message->read_index.round >= 1);
    if (message->kind == MESSAGE_REACH || message->kind == MESSAGE_DETOURED_REACH)
        CHECK(message->reach.count <= NODES_MAX);
    if (message->kind == MESSAGE_QUERY)
        CHECK(message->query->limit >= 1 && message->query->limit <= SCATTER_LIMIT_MAX);
    if (message->kind == MESSAGE_QUERY_REPLY)
        CHECK(message->query_reply->winner_count <= SCATTER_LIMIT_MAX &&
              message->query_reply->above_count <= SCATTER_LIMIT_MAX &&
              message->query_reply->below_count <= SCATTER_LIMIT_MAX &&
              message->query_reply->line_count <= SCATTER_LIMIT_MAX &&
              message->query_reply->event_count <= QUERY_LIMIT_MAX);
}

static void check_written(const struct message *message, const struct peer_frame *frame)
{
    const size_t capacity = peer_message_bytes_max(message);
    uint8_t *data = malloc(capacity);
    CHECK(data != NULL);
    struct writer writer;
    writer_init(&writer, data, capacity);
    peer_message_write(message, &writer);
    CHECK(writer_ok(&writer));
    CHECK(data[0] == frame->kind);
    if (message->kind != MESSAGE_GOSSIP) { /* protobuf has many forms: fuzz_gossip */
        CHECK(writer.used == PEER_FRAME_HEAD + frame->bytes);
        CHECK(memcmp(data + PEER_FRAME_HEAD, frame->data, frame->bytes) == 0);
    }
    free(data);
}

static void read_frame(struct arena *arena, const struct peer_frame *frame)
{
    struct message message;
    const enum status status = peer_message_read(&message, arena, frame);
    CHECK(status == STATUS_OK || status == STATUS_INVALID || status == STATUS_UNSUPPORTED);
    if (status != STATUS_OK)
        return;
    CHECK(message.kind == (enum message_kind)frame->kind);
    check_limits(&message);
    check_written(&message, frame);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fuzz_input input = {data, size};
    size_t bytes;
    uint8_t *copy = fuzz_bytes(&input, size, &bytes);
    struct arena arena;
    arena_init(&arena);
    struct reader body;
    struct peer_frame frame;
    reader_init(&body, copy, bytes);
    while (peer_frame_next(&body, &frame)) {
        struct peer_relayed relayed;
        const bool wrapped =
            frame.kind == PEER_FRAME_RELAYED && peer_relayed_read(&relayed, &frame);
        read_frame(&arena, wrapped ? &relayed.frame : &frame);
    }
    CHECK(!reader_ok(&body) || reader_done(&body));
    arena_fini(&arena);
    free(copy);
    return 0;
}
