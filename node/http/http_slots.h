/* node/http/http_slots.h -- Fair sharing of a server's connections, buffer memory and CPU among its
 * clients. This module keeps the accounts and chooses; the caller closes or runs the connection.
 *
 * A connection belongs to its peer's slot (http_caller.h), or to one extra slot if it is
 * privileged. Each slot lists its connections oldest first. Updates take constant time. Only the
 * choice of a victim, when a limit is reached, scans the slots.
 *
 * Each worker thread has the lists of its own connections, and all share the amounts. A victim is
 * therefore always of the whole server's largest client, and is its oldest on this thread. */
#ifndef CAIRN_NODE_HTTP_HTTP_SLOTS_H
#define CAIRN_NODE_HTTP_HTTP_SLOTS_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include "node/http/http_caller.h"

#define HTTP_SLOT_PRIVILEGED HTTP_SLOTS

TAILQ_HEAD(http_seats, http_seat);

/* A connection's entry in the accounts. All zero: in none of them. */
struct http_seat {
    TAILQ_ENTRY(http_seat) by_age;
    struct http_seats *list; /* of `by_age`; NULL: it holds no socket */
    uint64_t since_us;       /* when it entered that list */
    uint16_t slot;
    bool reserve;  /* it is in the reserve, not among its slot's connections */
    bool ready;    /* it waits for its turn */
    size_t bytes;  /* counted against the buffer budget */
    size_t pinned; /* the part of them that closing it would not free */
    TAILQ_ENTRY(http_seat) by_turn;
    TAILQ_ENTRY(http_seat) by_buffer;
};

struct http_slot {
    struct http_seats waiting; /* for their client */
    struct http_seats handled; /* for the handler */
    struct http_seats ready;
    struct http_seats freeable;     /* with bytes that are not pinned */
    TAILQ_ENTRY(http_slot) by_turn; /* while `ready` is not empty; except the privileged slot */
};

/* The amounts of all threads. They change per connection and per large buffer, not per request. All
 * zero: nothing is used. */
struct http_usage {
    atomic_size_t connections; /* outside the reserve */
    atomic_size_t bytes, pinned;
    /* Per slot. */
    atomic_uint connections_of[HTTP_SLOTS + 1];
    atomic_size_t bytes_of[HTTP_SLOTS + 1];
    atomic_size_t pinned_of[HTTP_SLOTS + 1];
};

struct http_slots {
    struct http_usage *usage;
    size_t reserved;
    size_t bytes; /* this thread's part of usage->bytes */
    size_t ready;
    bool privileged_next;
    uint16_t turn_slot;    /* whose turn it is, or was last */
    uint64_t turn_used_us; /* 0: that turn is over */
    struct http_seats reserve;
    TAILQ_HEAD(, http_slot) turns;
    struct http_slot slots[HTTP_SLOTS + 1];
};

/* `slots` must be all zero. `usage` may be NULL if only turns are used. */
void http_slots_init(struct http_slots *slots, struct http_usage *usage);

/* Connections. */

/* Counts a new connection, whose `slot` and `reserve` are set. */
void http_slots_enter(struct http_slots *slots, struct http_seat *seat, uint64_t now_us);
/* The same outside the reserve, unless there are `connections_max` already: then returns false. */
bool http_slots_try_enter(struct http_slots *slots, struct http_seat *seat, size_t connections_max,
                          uint64_t now_us);
/* Undoes either. Does nothing if the seat holds no socket, like the next two. */
void http_slots_leave(struct http_slots *slots, struct http_seat *seat);
/* Makes the connection the youngest of those that are being handled, or that wait. */
void http_slots_touch(struct http_slots *slots, struct http_seat *seat, bool handled,
                      uint64_t now_us);
/* Moves a waiting connection, with all that it holds, to the privileged slot. */
void http_slots_promote(struct http_slots *slots, struct http_seat *seat, uint64_t now_us);

/* Returns the connection that gives way to a newcomer of this slot, or NULL if this thread has
 * none.
 *
 * If another client has more connections than the newcomer's, it is the oldest of the largest such
 * slot, and one that is being handled only if none waits. Otherwise it must have waited since
 * `idle_since_us`. A privileged one gives way only to its own kind, or if there are no others. */
struct http_seat *http_slots_connection_victim(const struct http_slots *slots, uint16_t slot,
                                               uint64_t idle_since_us);

/* Buffers. */

/* Sets the bytes that a connection holds. They count until they are set to 0. */
void http_slots_set_bytes(struct http_slots *slots, struct http_seat *seat, size_t bytes,
                          size_t pinned);
/* Returns the oldest freeable connection of the slot with the most bytes that has one, or NULL if
 * there is none on this thread. The privileged slot comes last. */
struct http_seat *http_slots_buffer_victim(const struct http_slots *slots);

/* Turns. */

/* Queues the connection in its slot, or removes it. Both are idempotent. */
void http_slots_queue(struct http_slots *slots, struct http_seat *seat);
void http_slots_unqueue(struct http_slots *slots, struct http_seat *seat);
/* Removes and returns the next one, or NULL. Slots are served round robin, and the privileged one
 * gets every second turn. */
struct http_seat *http_slots_next(struct http_slots *slots);
/* Charges the time that this connection took to its slot's turn, which goes on with the slot's next
 * connection until it has lasted `turn_us`. Without this, a turn ends after one connection, and a
 * client with many cheap requests would get one for each costly request of another. */
void http_slots_charge(struct http_slots *slots, uint64_t used_us, uint64_t turn_us);

#endif
