/* cluster/ranges/range_player_commands.h -- Application of player commands to a range's engine. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_PLAYER_COMMANDS_H
#define CAIRN_CLUSTER_RANGES_RANGE_PLAYER_COMMANDS_H

#include "cluster/hunt/engine.h"
#include "cluster/values/player_command.h"
#include "cluster/values/record.h"

/* Applies the command at `moment`. `ranges` is the cluster's range count. A malformed command
 * yields STATUS_INVALID and changes nothing. Returns the number of stamps that it took, from 1
 * to player_command_stamps(). */
uint32_t range_player_command(struct engine *engine, const struct record *record,
                              const struct moment *moment, uint32_t ranges,
                              struct player_command_result *ret_done);

#endif
