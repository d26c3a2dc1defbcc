/* cluster/replay/log_reader.h -- An iterator over a group's log, backed by archives and a backup,
 * or by the simulator's memory. */
#ifndef CAIRN_CLUSTER_REPLAY_LOG_READER_H
#define CAIRN_CLUSTER_REPLAY_LOG_READER_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/values/log_entry.h"

struct log_reader {
    /* Returns the next entry; indexes are consecutive. Its data is valid until the next call on the
     * same log. STATUS_NOT_FOUND marks the end. Any other error means that the log is unreadable;
     * the reader's creator has the details. */
    enum status (*next)(void *context, uint64_t *ret_index, struct log_entry *ret_entry);
    void *context;
};

#endif
