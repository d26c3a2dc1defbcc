#include "cluster/values/player_command.h"

#include <string.h>

#include "cluster/values/correction.h"

_Static_assert(BAN_JOINED_BYTES_MAX <= PLAYER_COMMAND_BYTES_MAX, "every body fits");

bool is_player_command(unsigned kind)
{
    return kind == RECORD_NAME || kind == RECORD_ERASE || kind == RECORD_ENTER ||
           kind == RECORD_RENEW || kind == RECORD_BAN_JOINED || kind == RECORD_DIVISION;
}

uint32_t player_command_level(enum record_kind kind)
{
    if (kind == RECORD_BAN_JOINED)
        return LEVEL_JOIN_CONTROL;
    if (kind == RECORD_DIVISION)
        return LEVEL_DIVISIONS;
    if (kind == RECORD_OWN_ENTER)
        return LEVEL_OWN_NAMES;
    return kind == RECORD_ENTER || kind == RECORD_RENEW ? LEVEL_TOKENS : LEVEL_PLAYER_COMMANDS;
}

uint32_t player_command_body_level(const struct player_command *command)
{
    struct ban_joined ban;
    if (command->kind == RECORD_BAN_JOINED &&
        ban_joined_read(&ban, command->body, command->bytes) && ban.reason.role != AUTHOR_UNKNOWN)
        return LEVEL_ROLES;
    if (command->kind == RECORD_ENTER && command->bytes > ENTER_NAME_AT &&
        memchr(command->body + ENTER_NAME_AT, 0, command->bytes - ENTER_NAME_AT) != NULL)
        return LEVEL_DIVISIONS;
    const bool tagged =
        command->kind == RECORD_ERASE && command->bytes > sizeof command->player.bytes;
    return tagged ? LEVEL_TOKENS : player_command_level(command->kind);
}

uint32_t player_command_stamps(enum record_kind kind)
{
    return kind == RECORD_BAN_JOINED ? BAN_JOINED_BATCH : 1;
}

void player_command_set_entry(struct player_command *command, const struct player_name *name,
                              const struct name *division)
{
    struct writer writer;
    writer_init(&writer, command->body, sizeof command->body);
    put_u32(&writer, 0);
    put_bytes(&writer, name->text, strlen(name->text) + (division->text[0] != '\0'));
    put_bytes(&writer, division->text, strlen(division->text));
    command->bytes = (uint32_t)writer.used;
}
