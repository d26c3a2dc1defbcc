#include "cluster/values/player_command.h"

bool is_player_command(unsigned kind)
{
    return kind == RECORD_NAME || kind == RECORD_ERASE || kind == RECORD_ENTER ||
           kind == RECORD_RENEW;
}

uint32_t player_command_level(enum record_kind kind)
{
    return kind == RECORD_ENTER || kind == RECORD_RENEW ? LEVEL_TOKENS : LEVEL_PLAYER_COMMANDS;
}

uint32_t player_command_body_level(const struct player_command *command)
{
    const bool tagged =
        command->kind == RECORD_ERASE && command->bytes > sizeof command->player.bytes;
    return tagged ? LEVEL_TOKENS : player_command_level(command->kind);
}
