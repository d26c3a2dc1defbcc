/* node/feed/seats.h -- Accounting of readers per client, so that the largest holder is evicted.
 *
 * Each stream and long poll occupies one seat. Those of the public are listed under their client's
 * slot (http_caller.h), oldest first. Privileged ones are only counted. Event loop only. */
#ifndef CAIRN_NODE_FEED_SEATS_H
#define CAIRN_NODE_FEED_SEATS_H

#include <stdint.h>
#include <sys/queue.h>

#include "node/http/http_caller.h"

struct feed_follower;
struct feed_waiter;

struct seat {
    TAILQ_ENTRY(seat) entry;
    struct http_caller caller;
    bool privileged;
    bool occupied;
    /* The occupant; at most one is set. */
    struct feed_follower *follower;
    struct feed_waiter *waiter;
};
TAILQ_HEAD(seat_list, seat);

/* All zeros: no seat is occupied. */
struct seats {
    uint32_t occupied;
    uint32_t counts[HTTP_SLOTS];
    struct seat_list lists[HTTP_SLOTS]; /* valid while the slot's count is above 0 */
};

/* The seat's other members must be set, and it must not move until it is released. */
void seats_acquire(struct seats *seats, struct seat *seat);
/* Idempotent. */
void seats_release(struct seats *seats, struct seat *seat);

/* Returns the oldest seat of the largest slot, if the newcomer is privileged or that slot has at
 * least two more than the newcomer's; otherwise NULL. With a difference of one, two clients would
 * evict each other forever. */
struct seat *seats_victim(const struct seats *seats, const struct http_caller *newcomer,
                          bool privileged);

#endif
