/* node/store/paced.h -- Throttled writeback of snapshot and archive files, to protect the log's
 * fsync latency. (The log's own writes are paced by store_pace.h.)
 *
 * On a journalling file system, an fsync of one file waits for other files' new data, so flushing a
 * large file all at once would stall the log. Instead it is written back in chunks of 1 MiB or
 * more, with at most two chunks in flight. After waiting for a chunk, the writer sleeps for as long
 * again (up to 20 ms), which leaves the disk idle for the log. */
#ifndef CAIRN_NODE_STORE_PACED_H
#define CAIRN_NODE_STORE_PACED_H

#include <stdint.h>

#include "cluster/base/status.h"

struct paced {
    int fd;
    uint64_t started; /* bytes whose writeback has been requested */
};

/* Call after each write, with the file's current size; may block. STATUS_FULL, STATUS_IO: see
 * errno. The kernel reports a failure only once, so the file must then be abandoned. */
MUST_USE enum status paced_write_out(struct paced *paced, uint64_t written);

#endif
