/* cluster/step/requests/player_commands.h -- Routing player commands (values/player_command.h) from
 * any node to the leader of the player's range. The states of a command:
 *
 *   accepted -> [ waiting ] -- this node leads ----> [ proposed ] -- applied --> replied
 *                           -- another node leads -> [ sent ] ----- response --> replied
 *
 * A command returns to waiting if it is known to have had no effect: its entry was overwritten or
 * ignored, or it was redirected. Otherwise it is in doubt (leader_retry.h):
 *
 *   NAME, DIVISION,       are never sent again, since a second copy could undo a later write. They
 *   BAN_JOINED            wait for the first copy's response
 *   ENTER, ERASE, RENEW   are sent again, since a copy finds the effect of the other. Only success
 *                         is passed on, because the other copy may succeed where this one failed
 *
 * In the remaining cases, and at the deadline, the outcome is unknown. Forwarding takes one hop.
 * Commands are rare, so one list suffices. */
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

void player_commands_handle(struct cluster *cluster, const struct cluster_event *event);
void player_commands_received(struct cluster *cluster, uint64_t node,
                              const struct player_command_message *message);
void player_commands_answered(struct cluster *cluster, uint64_t node,
                              const struct player_command_result_message *message);
void player_commands_applied(struct cluster *cluster, const struct range_replica *local,
                             uint64_t index, uint64_t term, const struct range_applied *applied);
void player_commands_tick(struct cluster *cluster);
void player_commands_free(struct cluster *cluster);

/* Returns the number of the hunt's commands on this node. */
uint32_t player_commands_pending(const struct cluster *cluster, uint16_t hunt);
/* Returns the number of its joins in one range. */
uint32_t player_commands_joining(const struct cluster *cluster, uint16_t hunt, uint32_t range);

#endif
