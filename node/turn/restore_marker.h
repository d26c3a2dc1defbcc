/* node/turn/restore_marker.h -- The file that marks a data directory while `cairnd --restore` has
 * not completed in it.
 *
 * Such a directory belongs to no cluster, so a node that started with it would found an empty one,
 * or join one. It is a file of its own and not a value in the log store, so that it is there even
 * if the disk has no room for the store. It means nothing once the directory belongs to a cluster.
 */
#ifndef CAIRN_NODE_TURN_RESTORE_MARKER_H
#define CAIRN_NODE_TURN_RESTORE_MARKER_H

#include <stdbool.h>

#include "cluster/base/status.h"

/* Durable when it returns. STATUS_IO: errno says why. */
MUST_USE enum status restore_marker_set(const char *data);
bool restore_marker_is_set(const char *data);
void restore_marker_clear(const char *data);

#endif
