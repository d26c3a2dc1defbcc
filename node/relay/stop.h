/* node/relay/stop.h -- Graceful shutdown on SIGTERM and SIGINT. A waiting relay exits immediately,
 * and a busy one after its current operation, or after STOP_S at the latest. That is safe, because
 * a relay may be killed at any time. Process-wide. */
#ifndef CAIRN_NODE_RELAY_STOP_H
#define CAIRN_NODE_RELAY_STOP_H

#include <stdint.h>

#include "cluster/base/status.h"

#define STOP_S 5

/* Installs the handlers. Returns STATUS_IO with errno set. */
MUST_USE enum status stop_setup(void);
bool stop_requested(void);

/* Returns a descriptor that becomes readable when shutdown is requested. */
int stop_descriptor(void);

/* Sleeps for `ms`, or until shutdown is requested. */
void stop_wait(uint64_t ms);

#endif
