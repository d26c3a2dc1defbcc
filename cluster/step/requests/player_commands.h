/* cluster/step/requests/player_commands.h -- Routing player commands (values/player_command.h) from
 * any node to the leader of the player's range. The states of a command:
 *
 *   accepted -> [ waiting ] -- this node leads ----> [ proposed ] -- applied --> replied
 *                           -- another node leads -> [ sent ] ----- response --> replied
 *
 * A command returns to waiting if its entry is overwritten or has no effect, or after a redirect or
 * timeout. Commands are idempotent, so they are retried like actions; at the deadline the outcome
 * is unknown. Forwarding takes one hop. Commands are rare, so one list suffices. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_PLAYER_COMMANDS_H
#define CAIRN_CLUSTER_STEP_REQUESTS_PLAYER_COMMANDS_H

#include <stdint.h>

#include "cluster/values/message.h"

struct cluster;
struct cluster_event;
struct range_applied;
struct range_replica;
struct waiting_player_command;

struct player_commands {
    struct waiting_player_command *first; /* unordered */
    uint32_t count;
    uint64_t last_number;
};

void player_commands_take(struct cluster *cluster, const struct cluster_event *event);
void player_commands_received(struct cluster *cluster, uint64_t node,
                              const struct player_command_message *message);
void player_commands_answered(struct cluster *cluster, uint64_t node,
                              const struct player_command_result_message *message);
void player_commands_applied(struct cluster *cluster, const struct range_replica *local,
                             uint64_t index, uint64_t term, const struct range_applied *applied);
void player_commands_tick(struct cluster *cluster);
void player_commands_free(struct cluster *cluster);

#endif
