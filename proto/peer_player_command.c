/* Command: u64 number, u8 record kind (bit 128: u16 generation of the player's token follows;
 *    bit 64: an ENTER `by_admin`), u16 hunt, 16 bytes player, the record's body.
 *
 *  Result: u64 number, u8 known, then
 *    known:     u8 status, u64 hlc, i64 score; if the player has a token and it was requested:
 *               u16 its generation, u32 last seq, then the player's name
 *    not known: u64 leader's node, u64 its term */
#include "proto/peer_player_command.h"

#include <string.h>

#include "cluster/base/bounds.h"

#define WITH_TOKEN 128
#define BY_ADMIN   64

void peer_player_command_write(const struct player_command_message *message, struct writer *writer)
{
    const struct player_command *command = &message->command;
    put_u64(writer, message->number);
    put_u8(writer, (uint8_t)(command->kind | (command->generation != 0 ? WITH_TOKEN : 0) |
                             (command->by_admin ? BY_ADMIN : 0)));
    if (command->generation != 0)
        put_u16(writer, command->generation);
    put_u16(writer, command->hunt);
    put_bytes(writer, command->player.bytes, sizeof command->player.bytes);
    put_bytes(writer, command->body, command->bytes);
}

bool peer_player_command_read(struct player_command_message *message, struct reader *reader)
{
    *message = (struct player_command_message){.number = take_u64(reader)};
    struct player_command *command = &message->command;
    const uint8_t first = take_u8(reader);
    const uint8_t kind = first & (BY_ADMIN - 1);
    command->kind = (enum record_kind)kind;
    command->by_admin = (first & BY_ADMIN) != 0;
    reader->failed |= command->by_admin && kind != RECORD_ENTER;
    if ((first & WITH_TOKEN) != 0) {
        command->generation = take_u16(reader);
        reader->failed |= command->generation == 0;
    }
    command->hunt = take_u16(reader);
    const uint8_t *player = take_bytes(reader, sizeof command->player.bytes);
    const size_t bytes = reader_left(reader);
    const uint8_t *body = take_bytes(reader, bytes);
    if (!reader_ok(reader) || !is_player_command(kind) || command->hunt >= HUNTS_MAX ||
        bytes > PLAYER_COMMAND_BYTES_MAX || (kind == RECORD_ENTER && bytes < ENTER_NAME_AT))
        return false;
    memcpy(command->player.bytes, player, sizeof command->player.bytes);
    command->bytes = (uint32_t)bytes;
    if (bytes > 0)
        memcpy(command->body, body, bytes);
    return true;
}

void peer_player_command_result_write(const struct player_command_result_message *message,
                                      struct writer *writer)
{
    put_u64(writer, message->number);
    put_u8(writer, message->known);
    if (message->known) {
        put_u8(writer, (uint8_t)message->done.status);
        put_u64(writer, message->done.hlc);
        put_i64(writer, message->done.score);
        if (message->done.generation == 0)
            return;
        put_u16(writer, message->done.generation);
        put_u32(writer, message->done.last_seq);
        put_bytes(writer, message->done.name.text, strlen(message->done.name.text));
        return;
    }
    put_u64(writer, message->leader);
    put_u64(writer, message->leader_term);
}

static bool read_token(struct player_command_result *done, struct reader *reader)
{
    done->generation = take_u16(reader);
    done->last_seq = take_u32(reader);
    const size_t bytes = reader_left(reader);
    const uint8_t *name = take_bytes(reader, bytes);
    return reader_ok(reader) && done->generation != 0 &&
           player_name_set(&done->name, name, bytes) == STATUS_OK;
}

bool peer_player_command_result_read(struct player_command_result_message *message,
                                     struct reader *reader)
{
    *message = (struct player_command_result_message){.number = take_u64(reader)};
    const uint8_t known = take_u8(reader);
    message->known = known == 1;
    if (!message->known) {
        message->leader = take_u64(reader);
        message->leader_term = take_u64(reader);
        return known == 0;
    }
    const uint8_t status = take_u8(reader);
    message->done.status = (enum status)status;
    message->done.hlc = take_u64(reader);
    message->done.score = take_i64(reader);
    return status <= STATUS_ENDED && (reader_done(reader) || read_token(&message->done, reader));
}
