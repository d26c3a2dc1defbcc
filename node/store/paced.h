/* node/store/paced.h -- Writeback of snapshot and archive files within the node's budget
 * (write_budget.h). Flushing a large file at once would stall the log behind it, so it is written
 * back in portions, with at most two in flight. */
#ifndef CAIRN_NODE_STORE_PACED_H
#define CAIRN_NODE_STORE_PACED_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "node/store/write_budget.h"

struct paced {
    int fd;
    struct write_budget *budget;
    uint64_t paid;    /* bytes acquired from the budget */
    uint64_t started; /* bytes whose writeback has been requested */
};

/* Call after each write, with the file's current size; may block. STATUS_FULL, STATUS_IO: see
 * errno. The kernel reports a failure only once, so the file must then be abandoned. */
MUST_USE enum status paced_write_out(struct paced *paced, uint64_t written);

#endif
