/* node/turn/migration.h -- The node's view of a migration (cluster_migrating()): whether requests
 * may go to the core, and the sentence that says why not. */
#ifndef CAIRN_NODE_TURN_MIGRATION_H
#define CAIRN_NODE_TURN_MIGRATION_H

#include "node/turn/alarms.h"

/* Returns true once the cluster is known not to be migrating. Until this node has the settings it
 * cannot tell, and a request that the core accepted then could still be there when it migrates. */
bool migration_ruled_out(const struct cluster *cluster);

/* Appends what a migrating cluster is doing, and what the operator must do if it waits for members
 * that are not running. */
void migration_describe(char text[ALARM_BYTES], const struct cluster *cluster);

#endif
