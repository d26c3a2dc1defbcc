/* node/turn/restore_marker.h -- Marker file for a data directory in which `cairnd --restore` has
 * not completed.
 *
 * Such a directory belongs to no cluster, so a node started on it would found an empty cluster or
 * join one. The marker is a separate file, not a value in the log store, so it exists even if the
 * disk is too full for the store. It is ignored once the directory belongs to a cluster. */
#ifndef CAIRN_NODE_TURN_RESTORE_MARKER_H
#define CAIRN_NODE_TURN_RESTORE_MARKER_H

#include "cluster/base/status.h"

/* Creates the marker in the data directory `data`, durably. STATUS_IO: see errno. */
MUST_USE enum status restore_marker_set(const char *data);
bool restore_marker_is_set(const char *data);
void restore_marker_clear(const char *data);

#endif
