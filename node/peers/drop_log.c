#include "node/peers/drop_log.h"

/* Drops that any restart or failure of a node causes are not warnings. */
static const struct {
    enum log_level level;
    const char *why;
} reasons[DROP_REASONS] = {
    [DROP_QUEUE_FULL] = {LOG_LEVEL_WARNING, "the send queue is full"},
    [DROP_STALE] = {LOG_LEVEL_INFO, "not sent in time: the peer is down or the link is slow"},
    [DROP_NO_LINK] = {LOG_LEVEL_INFO, "there is no link to the peer"},
    [DROP_BULK_STALLED] = {LOG_LEVEL_INFO, "the bulk connection ended or stalled"},
    [DROP_CONNECTION] = {LOG_LEVEL_WARNING,
                         "an incoming connection broke the protocol, stalled or exceeded a limit"},
    [DROP_REPLAYED] = {LOG_LEVEL_INFO, "received before, or overtaken by a newer message"},
    [DROP_MISADDRESSED] = {LOG_LEVEL_INFO, "not addressed to this start of this node"},
    [DROP_MALFORMED] = {LOG_LEVEL_WARNING, "malformed"},
    [DROP_UNKNOWN_KIND] = {LOG_LEVEL_INFO, "unknown kind: the peer runs a newer version"},
    [DROP_UNEXPECTED] = {LOG_LEVEL_INFO, "part of a forwarded request that is over or malformed"},
    [DROP_BUSY] = {LOG_LEVEL_WARNING, "this node is overloaded or waits for its disk"},
};

void drop_log_note(struct drop_log *log, enum drop_reason reason, struct log_field peer,
                   uint64_t count, uint64_t now_ms)
{
    const uint64_t total = log_limit_note(&log->limits[reason], count, DROP_LOG_AGAIN_MS, now_ms);
    if (total > 0)
        log_write(
            reasons[reason].level, "peer messages were dropped",
            LOG_FIELDS(log_text("why", reasons[reason].why), peer, log_number("count", total)));
}
