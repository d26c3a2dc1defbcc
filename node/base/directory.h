/* node/base/directory.h -- Making directories so that a power cut does not take them away. */
#ifndef CAIRN_NODE_BASE_DIRECTORY_H
#define CAIRN_NODE_BASE_DIRECTORY_H

#include "cluster/base/status.h"

/* Makes the directory and those above it, as far as they are missing, for this user only.
 * STATUS_IO: errno says why. Any thread. */
MUST_USE enum status directory_make(const char *path);

/* Makes the names in the directory durable. STATUS_IO: errno says why. Any thread. */
MUST_USE enum status directory_sync(const char *path);

#endif
