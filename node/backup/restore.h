/* node/backup/restore.h -- `cairnd --restore FILE`: a new cluster of a backup.
 *
 * It is written to this node's data directory, which must be empty or not be there, with a new id:
 * the old cluster may run, and knows nothing of it. This node is its only member; others join it.
 * If it fails or is killed, it can be run again; until it has completed, no node starts with the
 * directory (node/turn/restore_marker.h). */
#ifndef CAIRN_NODE_BACKUP_RESTORE_H
#define CAIRN_NODE_BACKUP_RESTORE_H

#include "node/config/config.h"

/* Returns what the process should exit with. Its report goes to standard output, faults to the log.
 */
int restore_run(const struct config *config, const char *file);

#endif
