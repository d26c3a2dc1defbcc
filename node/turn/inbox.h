/* node/turn/inbox.h -- Mailbox from the log and snapshot threads to the event loop. */
#ifndef CAIRN_NODE_TURN_INBOX_H
#define CAIRN_NODE_TURN_INBOX_H

#include <pthread.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "node/store/snapshots.h"

struct inbox_updates {
    uint64_t write_seq; /* turns up to this one are durable, if `status` is OK */
    enum status status; /* the first write error */
    /* The latest progress report and the latest result of the current snapshot. */
    bool written_any, stored_any;
    struct snapshot_report written, stored;
};

struct inbox {
    pthread_mutex_t mutex;
    int wake; /* an eventfd, readable when there are updates */
    bool any;
    struct inbox_updates news;
};

/* STATUS_IO: out of descriptors. */
MUST_USE enum status inbox_init(struct inbox *inbox);
/* No other thread may still use the inbox. */
void inbox_fini(struct inbox *inbox);

/* Reports a completed log write. Thread-safe. */
void inbox_written(struct inbox *inbox, uint64_t write_seq, enum status status);

/* Posts a snapshot's WRITTEN or STORED report. Thread-safe. */
void inbox_snapshot(struct inbox *inbox, const struct snapshot_report *report);

/* Drains the pending updates; returns false if there are none. Event-loop thread only. */
bool inbox_drain(struct inbox *inbox, struct inbox_updates *ret_news);

#endif
