#include "proto/peer_message.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/values/effects.h"
#include "proto/gossip.h"
#include "proto/peer_group.h"
#include "proto/peer_player_command.h"
#include "proto/peer_query.h"
#include "proto/peer_results.h"
#include "proto/peer_summary.h"
#include "proto/peer_system.h"

/* Upper bound for a fixed-size message, including its frame header. */
#define NUMBERS_BYTES 128

/* A rumour with the longest texts, all hints and accusations takes less than this. */
#define RUMOUR_BYTES 1024

size_t peer_message_bytes_max(const struct message *message)
{
    switch (message->kind) {
    case MESSAGE_GROUP:
        return PEER_FRAME_HEAD + peer_group_bytes(&message->group);
    case MESSAGE_FORWARD:
    case MESSAGE_FORWARD_TOKENS:
        return NUMBERS_BYTES +
               message->forward.count * (sizeof(uint64_t) + sizeof(uint16_t) + ACTION_BYTES_MAX);
    case MESSAGE_RESULTS:
        return NUMBERS_BYTES + message->results.count * (size_t)PEER_RESULT_BYTES;
    case MESSAGE_REMARKS:
        return NUMBERS_BYTES + message->remarks.count * (size_t)PEER_REMARK_BYTES;
    case MESSAGE_SUMMARY:
        return NUMBERS_BYTES + message->summary.bytes;
    case MESSAGE_SUMMARY_PART:
        return NUMBERS_BYTES + message->summary_part.bytes;
    case MESSAGE_JOIN:
        return NUMBERS_BYTES + message->join.bytes;
    case MESSAGE_SNAPSHOT:
        return NUMBERS_BYTES + message->snapshot.bytes;
    case MESSAGE_SYSTEM_CHANGES:
    case MESSAGE_RANGE_SIZES:
        return NUMBERS_BYTES + peer_system_list_bytes(message);
    case MESSAGE_LEVEL:
        return NUMBERS_BYTES + message->level.command->without_count * sizeof(uint64_t);
    case MESSAGE_WATERMARK:
        return NUMBERS_BYTES + strlen(message->watermark.address);
    case MESSAGE_QUERY:
        return peer_query_bytes(message->query);
    case MESSAGE_QUERY_REPLY:
        return PEER_FRAME_HEAD + peer_query_reply_bytes(message->query_reply);
    case MESSAGE_PLAYER_COMMAND:
        return NUMBERS_BYTES + message->command->command.bytes;
    case MESSAGE_PLAYER_COMMAND_RESULT:
        return NUMBERS_BYTES + PLAYER_NAME_BYTES_MAX;
    case MESSAGE_GOSSIP:
        return 2 * NUMBERS_BYTES + GOSSIP_BUCKETS * sizeof(uint64_t) +
               message->gossip->rumour_count * (size_t)RUMOUR_BYTES;
    default:
        return NUMBERS_BYTES;
    }
}

void peer_frame_write(const struct peer_frame *frame, struct writer *writer)
{
    put_u8(writer, frame->kind);
    put_u32(writer, frame->bytes);
    put_bytes(writer, frame->data, frame->bytes);
}

/* u32 range, u16 hunt, u32 version, u64 promise */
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

/* u32 count, each: u64 number, u16 token generation (FORWARD_TOKENS only), the action
 * (action_encode) */
static void write_forward(const struct forward_message *forward, bool tokens, struct writer *writer)
{
    put_u32(writer, forward->count);
    for (uint32_t i = 0; i < forward->count; i++) {
        put_u64(writer, forward->list[i].number);
        if (tokens)
            put_u16(writer, forward->list[i].action.generation);
        action_encode(&forward->list[i].action, writer);
    }
}

static bool read_quota_request(struct quota_request_message *request, struct reader *reader)
{
    request->range = take_u32(reader);
    request->hunt = take_u16(reader);
    request->counts = (struct join_report){.used = take_u32(reader)};
    request->kind = reader_left(reader) == 0   ? QUOTA_WANTED
                    : reader_left(reader) <= 4 ? QUOTA_RELEASED
                                               : QUOTA_COUNTED;
    if (request->kind != QUOTA_WANTED)
        request->counts.released = take_u32(reader);
    if (request->kind == QUOTA_COUNTED)
        request->counts.returned = take_u32(reader);
    return request->kind != QUOTA_RELEASED || request->counts.released != 0;
}

static bool read_forward(struct forward_message *forward, bool tokens, struct arena *arena,
                         struct reader *reader)
{
    const uint32_t count = take_u32(reader);
    if (!reader_ok(reader) || count == 0 || count > FORWARD_ACTIONS_MAX)
        return false;
    struct forwarded_action *list = arena_take(arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        list[i].number = take_u64(reader);
        const uint16_t generation = tokens ? take_u16(reader) : 0;
        if (!action_decode(&list[i].action, reader) || list[i].action.hunt >= HUNTS_MAX)
            return false;
        list[i].action.generation = generation;
    }
    forward->list = list;
    forward->count = count;
    return true;
}

/* u32 group, u64 to, u64 from node, u64 leader's term, u64 index, u64 term, u32 chunk, u8 last, the
 * chunk */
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
static void write_taken(const struct snapshot_taken_message *taken, struct writer *writer)
{
    put_u32(writer, taken->group);
    put_u64(writer, taken->from);
    put_u64(writer, taken->to);
    put_u64(writer, taken->index);
    put_u32(writer, taken->chunks);
}

static void read_taken(struct snapshot_taken_message *taken, struct reader *reader)
{
    taken->group = take_u32(reader);
    taken->from = take_u64(reader);
    taken->to = take_u64(reader);
    taken->index = take_u64(reader);
    taken->chunks = take_u32(reader);
}

#define WATERMARK_FOUNDS   UINT8_C(1)
#define WATERMARK_MEMBER   UINT8_C(2)
#define WATERMARK_FORGOT   UINT8_C(4)
#define WATERMARK_HEARS    UINT8_C(8)
#define WATERMARK_VOTES    UINT8_C(16)
#define WATERMARK_REPLACED UINT8_C(32)
#define WATERMARK_FLAGS    63

/* u8 kind, u64 node, u64 boot, u64 write, u32 place, u64 from, u64 cluster, u8 flags, u8 bytes of
 * the address, the address */
static void write_watermark(const struct watermark_message *watermark, struct writer *writer)
{
    const size_t bytes = strlen(watermark->address);
    CHECK(bytes <= ADDRESS_LENGTH_MAX);
    put_u8(writer, (uint8_t)watermark->kind);
    put_u64(writer, watermark->node);
    put_u64(writer, watermark->boot);
    put_u64(writer, watermark->write);
    put_u32(writer, watermark->place);
    put_u64(writer, watermark->from);
    put_u64(writer, watermark->cluster);
    put_u8(writer, (uint8_t)((watermark->founds ? WATERMARK_FOUNDS : 0) |
                             (watermark->member ? WATERMARK_MEMBER : 0) |
                             (watermark->forgot ? WATERMARK_FORGOT : 0) |
                             (watermark->hears ? WATERMARK_HEARS : 0) |
                             (watermark->votes ? WATERMARK_VOTES : 0) |
                             (watermark->replaced ? WATERMARK_REPLACED : 0)));
    put_u8(writer, (uint8_t)bytes);
    put_bytes(writer, watermark->address, bytes);
}

static bool read_watermark(struct watermark_message *watermark, struct arena *arena,
                           struct reader *reader)
{
    const uint8_t kind = take_u8(reader);
    watermark->node = take_u64(reader);
    watermark->boot = take_u64(reader);
    watermark->write = take_u64(reader);
    watermark->place = take_u32(reader);
    watermark->from = take_u64(reader);
    watermark->cluster = take_u64(reader);
    const uint8_t flags = take_u8(reader);
    const uint8_t bytes = take_u8(reader);
    const uint8_t *address = take_bytes(reader, bytes);
    if (!reader_ok(reader) || kind < WATERMARK_REPORT || kind > WATERMARK_RESPONSE ||
        (flags & ~WATERMARK_FLAGS) != 0 || watermark->node == 0 ||
        memchr(address, 0, bytes) != NULL)
        return false;
    watermark->kind = (enum watermark_kind)kind;
    watermark->founds = (flags & WATERMARK_FOUNDS) != 0;
    watermark->member = (flags & WATERMARK_MEMBER) != 0;
    watermark->forgot = (flags & WATERMARK_FORGOT) != 0;
    watermark->hears = (flags & WATERMARK_HEARS) != 0;
    watermark->votes = (flags & WATERMARK_VOTES) != 0;
    watermark->replaced = (flags & WATERMARK_REPLACED) != 0;
    char *text = arena_take(arena, (size_t)bytes + 1);
    memcpy(text, address, bytes);
    text[bytes] = '\0';
    watermark->address = text;
    return true;
}

/* Protobuf (peer.proto), so that fields can be added between versions. */
static void write_gossip(const struct gossip *gossip, struct writer *writer)
{
    struct arena arena;
    arena_init(&arena);
    const struct gossip_bytes bytes = gossip_write(&arena, gossip);
    put_bytes(writer, bytes.data, bytes.bytes);
    arena_fini(&arena);
}

static bool read_gossip(struct message *message, struct arena *arena, struct reader *reader)
{
    const size_t bytes = reader_left(reader);
    const uint8_t *data = take_bytes(reader, bytes);
    struct gossip *gossip = arena_take(arena, sizeof *gossip);
    message->gossip = gossip;
    return gossip_read(gossip, arena, (struct gossip_bytes){data, bytes}) == STATUS_OK;
}

static bool read_ask(struct message *message, struct arena *arena, struct reader *reader)
{
    struct query_message *ask = arena_take(arena, sizeof *ask);
    message->query = ask;
    return peer_query_read(ask, arena, reader);
}

static bool read_player_command(struct message *message, struct arena *arena, struct reader *reader)
{
    struct player_command_message *command = arena_take(arena, sizeof *command);
    message->command = command;
    return peer_player_command_read(command, reader);
}

static bool read_player_command_result(struct message *message, struct arena *arena,
                                       struct reader *reader)
{
    struct player_command_result_message *done = arena_take(arena, sizeof *done);
    message->player_command_result = done;
    return peer_player_command_result_read(done, reader);
}

static bool read_query_reply(struct message *message, struct arena *arena, struct reader *reader)
{
    struct query_reply_message *reply = arena_take(arena, sizeof *reply);
    message->query_reply = reply;
    return peer_query_reply_read(reply, arena, reader);
}

#define LEVEL_ASKS     1
#define LEVEL_LEFT_OUT 2

/* u64 node, u64 boot, u8 known, u8 marked, u8 flags (1 asks, 2 left out), u8 mark, then the level
 * command: u64 stamp, u8 wish, u8 level, u64 until, u8 count, each: u64 node */
static void write_level(const struct level_message *level, struct writer *writer)
{
    put_u64(writer, level->node);
    put_u64(writer, level->boot);
    put_u8(writer, (uint8_t)level->known);
    put_u8(writer, (uint8_t)level->marked);
    put_u8(writer,
           (uint8_t)((level->asks ? LEVEL_ASKS : 0) | (level->left_out ? LEVEL_LEFT_OUT : 0)));
    put_u8(writer, (uint8_t)level->mark);
    put_u64(writer, level->command->stamp);
    put_u8(writer, (uint8_t)level->command->mode);
    put_u8(writer, (uint8_t)level->command->level);
    put_u64(writer, level->command->until_us);
    put_u8(writer, (uint8_t)level->command->without_count);
    for (uint32_t i = 0; i < level->command->without_count; i++)
        put_u64(writer, level->command->without[i]);
}

static bool read_level(struct level_message *level, struct arena *arena, struct reader *reader)
{
    struct level_command *command = arena_take(arena, sizeof *command);
    *command = (struct level_command){0};
    level->node = take_u64(reader);
    level->boot = take_u64(reader);
    level->known = take_u8(reader);
    level->marked = take_u8(reader);
    const uint8_t flags = take_u8(reader);
    level->asks = (flags & LEVEL_ASKS) != 0;
    level->left_out = (flags & LEVEL_LEFT_OUT) != 0;
    level->mark = take_u8(reader);
    command->stamp = take_u64(reader);
    const uint8_t mode = take_u8(reader);
    command->mode = (enum level_mode)mode;
    command->level = take_u8(reader);
    command->until_us = take_u64(reader);
    command->without_count = take_u8(reader);
    if (level->node == 0 || level->known == 0 || flags > (LEVEL_ASKS | LEVEL_LEFT_OUT) ||
        mode > LEVEL_RAISE || command->without_count > NODES_MAX)
        return false;
    for (uint32_t i = 0; i < command->without_count; i++)
        command->without[i] = take_u64(reader);
    level->command = command;
    return true;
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
    if (message->kind != QUOTA_WANTED)
        put_u32(writer, message->counts.released);
    if (message->kind == QUOTA_COUNTED)
        put_u32(writer, message->counts.returned);
}

static void write_content(const struct message *message, struct writer *writer)
{
    switch (message->kind) {
    case MESSAGE_GROUP:
        peer_group_write(&message->group, writer);
        return;
    case MESSAGE_LEFT:
        write_left(&message->left, writer);
        return;
    case MESSAGE_LEARNED:
        write_learned(&message->learned, writer);
        return;
    case MESSAGE_PAUSED:
        write_paused(&message->paused, writer);
        return;
    case MESSAGE_FORWARD:
    case MESSAGE_FORWARD_TOKENS:
        write_forward(&message->forward, message->kind == MESSAGE_FORWARD_TOKENS, writer);
        return;
    case MESSAGE_QUOTA_REQUEST:
        write_quota_request(&message->quota_request, writer);
        return;
    case MESSAGE_RESULTS:
        peer_results_write(&message->results, writer);
        return;
    case MESSAGE_REMARKS:
        peer_remarks_write(&message->remarks, writer);
        return;
    case MESSAGE_SUMMARY:
    case MESSAGE_PULL:
    case MESSAGE_SUMMARY_PART:
    case MESSAGE_SUMMARY_PART_PULL:
        peer_summary_write(message, writer);
        return;
    case MESSAGE_JOIN:
        put_bytes(writer, message->join.member, message->join.bytes);
        return;
    case MESSAGE_REFUSED:
        put_u8(writer, (uint8_t)message->refused.status);
        return;
    case MESSAGE_SYSTEM_PULL:
    case MESSAGE_SYSTEM_CHANGES:
    case MESSAGE_RANGE_SIZES:
    case MESSAGE_READ_INDEX:
    case MESSAGE_READ_INDEX_ECHO:
    case MESSAGE_ERASED_START:
        peer_system_write(message, writer);
        return;
    case MESSAGE_SNAPSHOT:
        write_snapshot(&message->snapshot, writer);
        return;
    case MESSAGE_SNAPSHOT_TAKEN:
        write_taken(&message->snapshot_taken, writer);
        return;
    case MESSAGE_GOSSIP:
        write_gossip(message->gossip, writer);
        return;
    case MESSAGE_LEVEL:
        write_level(&message->level, writer);
        return;
    case MESSAGE_WATERMARK:
        write_watermark(&message->watermark, writer);
        return;
    case MESSAGE_QUERY:
        peer_query_write(message->query, writer);
        return;
    case MESSAGE_QUERY_REPLY:
        peer_query_reply_write(message->query_reply, writer);
        return;
    case MESSAGE_PLAYER_COMMAND:
        peer_player_command_write(message->command, writer);
        return;
    case MESSAGE_PLAYER_COMMAND_RESULT:
        peer_player_command_result_write(message->player_command_result, writer);
        return;
    }
    UNREACHABLE();
}

void peer_message_write(const struct message *message, struct writer *writer)
{
    put_u8(writer, (uint8_t)message->kind);
    const size_t length_at = writer->used;
    put_u32(writer, 0);
    write_content(message, writer);
    CHECK(writer_ok(writer));
    struct writer length;
    writer_init(&length, writer->data + length_at, sizeof(uint32_t));
    put_u32(&length, (uint32_t)(writer->used - length_at - sizeof(uint32_t)));
}

bool peer_frame_next(struct reader *body, struct peer_frame *ret_frame)
{
    if (reader_done(body))
        return false;
    const uint8_t kind = take_u8(body);
    const uint32_t bytes = take_u32(body);
    const uint8_t *data = take_bytes(body, bytes);
    if (!reader_ok(body))
        return false;
    *ret_frame = (struct peer_frame){.kind = kind, .data = data, .bytes = bytes};
    return true;
}

static bool take_rest(struct reader *reader, const uint8_t **ret_data, uint32_t *ret_bytes)
{
    *ret_bytes = (uint32_t)reader_left(reader);
    *ret_data = take_bytes(reader, *ret_bytes);
    return *ret_bytes > 0;
}

/* Accepts only the reasons for rejecting a join. */
static bool read_refused(struct refused_message *refused, struct reader *reader)
{
    const uint8_t status = take_u8(reader);
    refused->status = (enum status)status;
    return status == STATUS_CONFLICT || status == STATUS_FULL || status == STATUS_UNSUPPORTED;
}

/* Returns false if the content is malformed, even if the reader has not failed. */
static bool read_content(struct message *message, struct arena *arena, struct reader *reader)
{
    switch (message->kind) {
    case MESSAGE_GROUP:
        return peer_group_read(&message->group, arena, reader);
    case MESSAGE_LEFT:
        message->left.group = take_u32(reader);
        message->left.replica = take_u64(reader);
        return true;
    case MESSAGE_LEARNED:
        read_learned(&message->learned, reader);
        return true;
    case MESSAGE_PAUSED:
        message->paused.range = take_u32(reader);
        message->paused.hunt = take_u16(reader);
        message->paused.number = take_u32(reader);
        return true;
    case MESSAGE_FORWARD:
    case MESSAGE_FORWARD_TOKENS:
        return read_forward(&message->forward, message->kind == MESSAGE_FORWARD_TOKENS, arena,
                            reader);
    case MESSAGE_QUOTA_REQUEST:
        return read_quota_request(&message->quota_request, reader);
    case MESSAGE_RESULTS:
        return peer_results_read(&message->results, arena, reader);
    case MESSAGE_REMARKS:
        return peer_remarks_read(&message->remarks, arena, reader);
    case MESSAGE_SUMMARY:
    case MESSAGE_PULL:
    case MESSAGE_SUMMARY_PART:
    case MESSAGE_SUMMARY_PART_PULL:
        return peer_summary_read(message, reader);
    case MESSAGE_JOIN:
        return take_rest(reader, &message->join.member, &message->join.bytes);
    case MESSAGE_REFUSED:
        return read_refused(&message->refused, reader);
    case MESSAGE_SYSTEM_PULL:
    case MESSAGE_SYSTEM_CHANGES:
    case MESSAGE_RANGE_SIZES:
    case MESSAGE_READ_INDEX:
    case MESSAGE_READ_INDEX_ECHO:
    case MESSAGE_ERASED_START:
        return peer_system_read(message, arena, reader);
    case MESSAGE_SNAPSHOT:
        return read_snapshot(&message->snapshot, reader);
    case MESSAGE_SNAPSHOT_TAKEN:
        read_taken(&message->snapshot_taken, reader);
        return true;
    case MESSAGE_GOSSIP:
        return read_gossip(message, arena, reader);
    case MESSAGE_LEVEL:
        return read_level(&message->level, arena, reader);
    case MESSAGE_WATERMARK:
        return read_watermark(&message->watermark, arena, reader);
    case MESSAGE_QUERY:
        return read_ask(message, arena, reader);
    case MESSAGE_QUERY_REPLY:
        return read_query_reply(message, arena, reader);
    case MESSAGE_PLAYER_COMMAND:
        return read_player_command(message, arena, reader);
    case MESSAGE_PLAYER_COMMAND_RESULT:
        return read_player_command_result(message, arena, reader);
    }
    UNREACHABLE();
}

static bool is_known(uint8_t kind)
{
    return (kind >= MESSAGE_GROUP && kind <= MESSAGE_SUMMARY_PART_PULL) ||
           (kind >= MESSAGE_SYSTEM_CHANGES && kind <= MESSAGE_ERASED_START);
}

enum status peer_message_read(struct message *ret_message, struct arena *arena,
                              const struct peer_frame *frame)
{
    if (!is_known(frame->kind))
        return STATUS_UNSUPPORTED;
    struct message message = {.kind = (enum message_kind)frame->kind};
    struct reader reader;
    reader_init(&reader, frame->data, frame->bytes);
    if (!read_content(&message, arena, &reader) || !reader_done(&reader))
        return STATUS_INVALID;
    *ret_message = message;
    return STATUS_OK;
}
