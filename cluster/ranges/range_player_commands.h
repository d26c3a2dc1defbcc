/* cluster/ranges/range_player_commands.h -- What is done to players by hand, applied. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_PLAYER_COMMANDS_H
#define CAIRN_CLUSTER_RANGES_RANGE_PLAYER_COMMANDS_H

#include "cluster/hunt/engine.h"
#include "cluster/values/player_command.h"
#include "cluster/values/record.h"

/* `moment` is when it holds from, `ranges` how many the cluster has. What is malformed is INVALID,
 * and changes nothing. */
void range_player_command(struct engine *engine, const struct record *record,
                          const struct moment *moment, uint32_t ranges,
                          struct player_command_result *ret_done);

#endif
