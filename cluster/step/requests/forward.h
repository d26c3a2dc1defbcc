/* cluster/step/requests/forward.h -- Actions of ranges that other nodes lead: there and back. */
#ifndef CAIRN_CLUSTER_STEP_REQUESTS_FORWARD_H
#define CAIRN_CLUSTER_STEP_REQUESTS_FORWARD_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/step/requests/actions.h"
#include "cluster/values/message.h"

/* An action on its way to the leader of its range. */
struct forward {
    struct forward *next, *previous; /* in the list it is in */
    uint32_t generation;             /* of this place, so that a late answer finds nobody */
    bool in_use;
    uint32_t range;
    uint32_t attempts;
    uint64_t node; /* where it was sent; 0: it waits for a leader */
    uint64_t sent_ms;
    uint64_t deadline_ms;   /* then nothing is known of it */
    uint64_t not_before_ms; /* is it sent */
    struct origin origin;
    struct action action;
    struct remark remark; /* of the result with this hlc, which has not come yet */
    uint64_t remark_hlc;
};

struct forward_list {
    struct forward *first, *last;
};

struct forwards {
    struct forward *places; /* FORWARDS_MAX; memory is touched as they are needed */
    uint32_t touched;       /* places that were ever used */
    uint32_t count;         /* in use */
    struct forward *unused; /* touched ones, by next */
    struct forward_list waiting, sent;
    bool fresh; /* some of those waiting have not been tried */
};

MUST_USE enum status forward_begin(struct cluster *cluster);
void forward_free(struct cluster *cluster);

/* False: there is no room. */
MUST_USE bool forward_take(struct cluster *cluster, uint32_t range, const struct action *action,
                           struct origin origin);

/* Sends what waits, where a leader is known; gives up what has waited too long. */
void forward_flush(struct cluster *cluster);

/* Some node is gone: what was sent to it is due to be sent to another one. */
void forward_node_gone(struct cluster *cluster);

void forward_received(struct cluster *cluster, uint64_t node,
                      const struct forward_message *message);
void forward_answered(struct cluster *cluster, uint64_t node,
                      const struct results_message *message);
void forward_remarked(struct cluster *cluster, uint64_t node,
                      const struct remarks_message *message);

/* Tells the nodes that forwarded them what became of these actions: one message a node. `results`
 * NULL: nothing is known. Actions of this node are passed over. */
void forward_answer(struct cluster *cluster, const struct flight *flight,
                    const struct result *results);

#endif
