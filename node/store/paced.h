/* node/store/paced.h -- Throttled writeback of large files, to protect the log's fsync latency.
 *
 * On a journalling file system, an fsync of one file waits for other files' new data. A large file
 * left in the page cache until its end would therefore stall the log for the whole of its
 * writeback. Instead, data is written back in portions as it arrives: a portion must be on disk
 * before the one after the next starts, and the writer then sleeps for as long as that took. The
 * log finds little data ahead of it, and the disk idle half of the time. */
#ifndef CAIRN_NODE_STORE_PACED_H
#define CAIRN_NODE_STORE_PACED_H

#include <stdint.h>

#include "cluster/base/status.h"

struct paced {
    int fd;
    uint64_t started; /* bytes whose writeback has been requested */
};

/* Call after each write, with the file's current size. STATUS_FULL, STATUS_IO: see errno. The
 * kernel reports a failure only once, so the file must then be abandoned. */
MUST_USE enum status paced_write_out(struct paced *paced, uint64_t written);

/* Maps errno to STATUS_FULL or STATUS_IO. */
enum status paced_status(void);

#endif
