/* node/base/directory.h -- Durable creation of directories. */
#ifndef CAIRN_NODE_BASE_DIRECTORY_H
#define CAIRN_NODE_BASE_DIRECTORY_H

#include "cluster/base/status.h"

/* Creates the directory and missing parents, with mode 0700. STATUS_IO: see errno. Any thread. */
MUST_USE enum status directory_make(const char *path);

/* Fsyncs the directory. STATUS_IO: see errno. Any thread. */
MUST_USE enum status directory_sync(const char *path);

#endif
