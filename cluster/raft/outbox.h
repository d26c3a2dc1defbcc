/* cluster/raft/outbox.h -- Outbox: a group's messages that are held until a write is durable.
 *
 * It is bounded per peer and in total. On overflow the oldest AppendEntries is dropped, which Raft
 * tolerates like any lost message. An AppendEntries is held without its entries; previous_index and
 * count identify them, and they are attached when it is sent. */
#ifndef CAIRN_CLUSTER_RAFT_OUTBOX_H
#define CAIRN_CLUSTER_RAFT_OUTBOX_H

#include <stdint.h>

#include "cluster/values/message.h"

#define OUTBOX_PEER_MAX 24
#define OUTBOX_MAX      128

struct held_message {
    struct group_message message;
    uint64_t node;            /* destination */
    uint64_t after_write_seq; /* sent once this `write_seq` is durable */
};

struct outbox {
    struct held_message *list; /* oldest first */
    uint32_t count, capacity;
    uint64_t overflowed; /* messages dropped so far */
};

void outbox_init(struct outbox *outbox);
void outbox_fini(struct outbox *outbox);

/* Aborts if out of memory. */
void outbox_add(struct outbox *outbox, const struct held_message *held);
void outbox_remove(struct outbox *outbox, uint32_t index);
void outbox_clear(struct outbox *outbox);

#endif
