/* cluster/step/hunts/hunt_commands.h -- Commands for a whole hunt. The system group's leader logs
 * them and replies with DEFINED. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_HUNT_COMMANDS_H
#define CAIRN_CLUSTER_STEP_HUNTS_HUNT_COMMANDS_H

struct cluster;
struct hunt_command;

void hunt_commands_take(struct cluster *cluster, const struct hunt_command *command);
/* On the system group's leader, frees the numbers of deleted hunts. */
void hunt_commands_tick(struct cluster *cluster);

#endif
