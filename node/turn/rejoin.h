/* node/turn/rejoin.h -- Rejoining with an empty data directory. A node whose directory was replaced
 * by an older copy may have forgotten votes and entries (cluster/step/nodes/start.h). If every
 * quorum can do without it, it comes back as a new member. The old data is moved aside, and
 * deleted by a later purge. With cluster.rejoin a removed member comes back too, and its old data
 * is kept. */
#ifndef CAIRN_NODE_TURN_REJOIN_H
#define CAIRN_NODE_TURN_REJOIN_H

#include <stdint.h>

#include "cluster/base/status.h"

#define REJOIN_PATH_BYTES 4160

enum rejoin_aside {
    REJOIN_ASIDE_EXPIRING,
    REJOIN_ASIDE_KEPT, /* of a removed member, or by the operator; the node never deletes it */
};

/* Moves the node's data to a new, timestamped folder within the data directory, which must not be
 * in use. STATUS_IO: see errno; some of it may have been moved. */
MUST_USE enum status rejoin_set_aside(const char *data, enum rejoin_aside kind, uint64_t now_s,
                                      char ret_path[REJOIN_PATH_BYTES]);

/* Returns true if the data directory has such a folder. */
bool rejoin_find_aside(const char *data, enum rejoin_aside kind, char ret_path[REJOIN_PATH_BYTES]);

/* Deletes all expiring folders, without following symbolic links. STATUS_IO. Any thread. */
MUST_USE enum status rejoin_delete_expiring(const char *data);

#endif
