/* cluster/step/nodes/settings_commands.h -- The operator's command that changes the cluster's live
 * settings (values/live_settings.h). */
#ifndef CAIRN_CLUSTER_STEP_NODES_SETTINGS_COMMANDS_H
#define CAIRN_CLUSTER_STEP_NODES_SETTINGS_COMMANDS_H

struct cluster;
struct settings_command;

/* Proposes the change on the system group's leader, and replies with DEFINED. */
void settings_commands_handle(struct cluster *cluster, const struct settings_command *command);

#endif
