/* cluster/step/hunts/hunt_commands.h -- What organisers want of a whole hunt: the system group's
 * leader logs it, and answers with DEFINED. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_HUNT_COMMANDS_H
#define CAIRN_CLUSTER_STEP_HUNTS_HUNT_COMMANDS_H

struct cluster;
struct hunt_command;

void hunt_commands_take(struct cluster *cluster, const struct hunt_command *command);
/* As the system group's leader: makes room where hunts were deleted. */
void hunt_commands_tick(struct cluster *cluster);

#endif
