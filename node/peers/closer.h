/* node/peers/closer.h -- A background thread for closing nng's sockets (bulk.h), which may block
 * for ever. A blocked thread is abandoned, and a new one continues with the queue. */
#ifndef CAIRN_NODE_PEERS_CLOSER_H
#define CAIRN_NODE_PEERS_CLOSER_H

#include <stdint.h>

#define CLOSER_MAX 1024 /* capacity of the queue */

struct closer;

/* `close` runs for each item on the closer's thread. Returns NULL if out of memory or threads. */
struct closer *closer_new(void (*close)(void *thing));

/* Waits briefly for the queue to drain. Accepts NULL. Returns false if a close is blocked; the item
 * and the closer are then leaked. */
bool closer_free(struct closer *closer);

/* Queues an item to be closed. The queue must not be full. */
void closer_enqueue(struct closer *closer, void *thing);

/* Returns the length of the queue. */
uint32_t closer_waiting(struct closer *closer);

/* Returns the number of overdue closes. */
uint32_t closer_stuck(struct closer *closer);

#endif
