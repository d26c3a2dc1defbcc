/* node/base/file_write.h -- Blocking writes to files. Any thread. */
#ifndef CAIRN_NODE_BASE_FILE_WRITE_H
#define CAIRN_NODE_BASE_FILE_WRITE_H

#include <stddef.h>

#include "cluster/base/status.h"

/* Maps errno to STATUS_FULL (no space, or over quota) or STATUS_IO. */
enum status file_write_status(void);

/* Writes all bytes, continuing after short and interrupted writes. STATUS_FULL, STATUS_IO: see
 * errno; some of the bytes may have been written. */
MUST_USE enum status file_write_all(int fd, const void *data, size_t bytes);

#endif
