/* node/turn/rejoin.h -- A node whose directory is old and is needed by nobody comes back as a new
 * member, with an empty one. What was in it is moved aside and never deleted: it is small, and
 * somebody may want to look at it. */
#ifndef CAIRN_NODE_TURN_REJOIN_H
#define CAIRN_NODE_TURN_REJOIN_H

#include <stdint.h>

#include "cluster/base/status.h"

#define REJOIN_PATH_BYTES 4160

/* Moves what a node keeps in its data directory to a new folder there, named by the time. Nothing
 * may use it. STATUS_IO: errno says why, and some of it may have been moved. */
MUST_USE enum status rejoin_set_aside(const char *data, uint64_t now_s,
                                      char ret_path[REJOIN_PATH_BYTES]);

#endif
