/* node/turn/admission.h -- Admission control: sheds load by rejecting requests before their body is
 * read.
 *
 * An admitted request is never dropped, so the limits apply on entry. There are three: waiting
 * actions, the write backlog and the expected wait. The node starts shedding when any reaches its
 * limit, and stops when all are down to half, so that it does not flap:
 *
 *   ADMITTING --one at its limit--> SHEDDING --all at half or below--> ADMITTING
 *
 * The expected wait is measured, not derived from the recent commit rate. A write takes whatever
 * has accumulated, so under light load the rate reflects demand and not capacity, and a burst would
 * be rejected needlessly. The wait is the time that the event loop takes to reach a request (busy
 * CPU) plus the age of the write in progress (busy disk). An idle disk adds nothing, so it always
 * gets a new write. */
#ifndef CAIRN_NODE_TURN_ADMISSION_H
#define CAIRN_NODE_TURN_ADMISSION_H

#include <stdint.h>

/* Limit on bytes queued for the disk. A turn writes at most 8 MiB and the store holds 32 MiB, so
 * admitted work always fits. */
#define ADMISSION_BYTES (UINT64_C(16) << 20)

/* Limit on the expected wait. Clients usually time out after a few seconds, and the request's own
 * write comes on top of this wait. */
#define ADMISSION_WAIT_US UINT64_C(1000000)

/* A node's current load. */
struct node_load {
    uint32_t requests;      /* accepted and not yet answered */
    uint32_t actions;       /* in those requests */
    uint64_t write_backlog; /* bytes queued for the disk */
    uint64_t write_us;      /* age of the write in progress; 0: none */
    uint64_t queue_us;      /* time that the last request waited for the event loop */
};

/* Initialise with zeros. */
struct admission {
    bool shedding;
};

/* Updates `shedding` and returns true to admit. `actions_max` (limits.waiting_actions) limits
 * unanswered actions. It bounds memory, about 300 bytes each, and the work left when clients stop.
 * The last admitted request may exceed it. */
bool admission_admits(struct admission *admission, const struct node_load *load,
                      uint32_t actions_max);

#endif
