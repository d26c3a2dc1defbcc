/* cluster/step/requests/forward.h -- Forwarding actions to the leaders of their ranges. The states
 * of a forwarded action:
 *
 *   accepted -> [ waiting ] -- leader known --> [ sent ] -- judged --> replied
 *                  |  ^                            |
 *                  |  '--- redirect or timeout ----'
 *                  '-- after request_ms, or if the range is lost --> unavailable
 *
 * Retries are safe: the leader recognises the seq and returns the stored result. A client therefore
 * sees a lost message or an election only as latency, up to `request_ms`. Forwarding takes one hop:
 * a node that does not lead the range responds with a leader hint.
 *
 * Only results that consume the seq are stored. If an action is in doubt (leader_retry.h), another
 * copy could contradict any other result, which therefore becomes `unavailable`. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_FORWARD_H
#define CAIRN_CLUSTER_STEP_REQUESTS_FORWARD_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/step/requests/actions.h"
#include "cluster/values/message.h"

struct forward {
    struct forward *next, *previous; /* in `waiting` or `sent` */
    uint32_t generation;             /* of this slot, to ignore late responses */
    bool in_use;
    uint32_t range;
    uint32_t attempts;
    uint64_t node; /* where it was sent; 0: waiting for a leader */
    uint64_t sent_ms;
    uint64_t deadline_ms;   /* when it fails as unavailable */
    uint64_t not_before_ms; /* the earliest next attempt */
    struct origin origin;
    struct action action;
    struct remark remark; /* seq recovery hints, sent ahead of the result stamped remark_hlc */
    uint64_t remark_hlc;
};

struct forward_list {
    struct forward *first, *last;
};

struct forwards {
    struct forward *slots;  /* FORWARDS_MAX slots, touched on first use */
    uint32_t touched;       /* slots ever used */
    uint32_t count;         /* in use */
    struct forward *unused; /* the free list of touched slots */
    struct forward_list waiting, sent;
    bool fresh;   /* some waiting actions have not been tried */
    bool recheck; /* the next flush looks for sent actions to retry */
    /* That search visits every sent action, so it is skipped unless this summary of them, which may
     * include some that have been answered since, shows a reason. */
    uint64_t sent_due_ms;         /* none times out earlier */
    uint64_t sent_to[RANGES_MAX]; /* where each range's went; 0: it has none */
};

MUST_USE enum status forward_begin(struct cluster *cluster);
void forward_free(struct cluster *cluster);

/* Returns false if the range is lost, or all slots are in use. */
MUST_USE bool forward_enqueue(struct cluster *cluster, uint32_t range, const struct action *action,
                              struct origin origin);

/* Sends the waiting actions whose leader is known, and fails those past their deadline. */
void forward_flush(struct cluster *cluster);

/* The same, after requeueing the sent actions whose node has timed out or lost the leadership. */
void forward_tick(struct cluster *cluster);

/* Schedules a flush, to retry the actions that were sent to a dead node. */
void forward_node_gone(struct cluster *cluster);

void forward_received(struct cluster *cluster, uint64_t node,
                      const struct forward_message *message);
void forward_answered(struct cluster *cluster, uint64_t node,
                      const struct results_message *message);
void forward_remarked(struct cluster *cluster, uint64_t node,
                      const struct remarks_message *message);

/* Sends a flight's results to the nodes that forwarded its actions, batched per node. Local
 * actions are skipped. */
void forward_answer(struct cluster *cluster, const struct flight *flight,
                    const struct result *results);
/* Instead redirects those nodes to the range's new leader. */
void forward_redirect(struct cluster *cluster, const struct flight *flight, uint32_t range);

#endif
