/* cluster/step/hunts/hunt_commands.h -- An organiser's commands to pause, resume, message or delete
 * a hunt, or to change its files. The system group's leader proposes them and replies with
 * EFFECT_DEFINED. It answers a repeated pause, message or file by ReadIndex, so that repeats do not
 * grow the log. */
#ifndef CAIRN_CLUSTER_STEP_HUNTS_HUNT_COMMANDS_H
#define CAIRN_CLUSTER_STEP_HUNTS_HUNT_COMMANDS_H

struct cluster;
struct hunt_command;

void hunt_commands_handle(struct cluster *cluster, const struct hunt_command *command);
/* On the system group's leader, proposes FREE so that a deleted hunt's number can be reused. */
void hunt_commands_tick(struct cluster *cluster);

#endif
