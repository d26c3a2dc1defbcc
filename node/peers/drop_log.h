/* node/peers/drop_log.h -- Rate-limited log lines for peer traffic that is dropped. Each reason is
 * logged when it first occurs and then at most once a minute, with the number of drops since its
 * last line. The caller counts the drop in a metric. One thread. */
#ifndef CAIRN_NODE_PEERS_DROP_LOG_H
#define CAIRN_NODE_PEERS_DROP_LOG_H

#include <stdint.h>

#include "node/base/log.h"
#include "node/base/log_limit.h"

#define DROP_LOG_AGAIN_MS 60000

enum drop_reason {
    /* Outgoing. */
    DROP_QUEUE_FULL,
    DROP_STALE,
    DROP_NO_LINK,
    DROP_BULK_STALLED,
    /* Incoming. */
    DROP_CONNECTION,
    DROP_REPLAYED,
    DROP_MISADDRESSED,
    DROP_MALFORMED,
    DROP_UNKNOWN_KIND,
    DROP_UNEXPECTED,
    DROP_BUSY,
    DROP_REASONS,
};

/* All zeros: nothing was logged yet. */
struct drop_log {
    struct log_limit limits[DROP_REASONS];
};

/* Records `count` drops, and logs them if a line is due. `peer` names the sender or receiver. */
void drop_log_note(struct drop_log *log, enum drop_reason reason, struct log_field peer,
                   uint64_t count, uint64_t now_ms);

#endif
