/* cluster/step/reads/gather.h -- The gather half of a scatter query (scatter.h): the state of one
 * query, and the merging of the ranges' responses into one reply. */
#ifndef CAIRN_CLUSTER_STEP_READS_GATHER_H
#define CAIRN_CLUSTER_STEP_READS_GATHER_H

#include "cluster/query_message.h"
#include "cluster/step/reads/query.h"
#include "cluster/step/reads/query_events.h"
#include "cluster/step/reads/query_list.h"
#include "cluster/step/reads/query_merge.h"
#include "cluster/step/reads/query_usage.h"

/* An outstanding request to one node; `number` is its id. */
struct sent_request {
    uint64_t node, number;
    uint64_t sent_ms;
    struct range_set ranges;
};

struct scatter {
    struct scatter *next;
    struct query query;
    uint64_t deadline_ms;
    uint64_t not_before_ms;       /* the earliest retry */
    struct board_view view;       /* AROUND, PLAYERS; the other lists if a board exists */
    struct query_message request; /* the current request; `ranges`: not yet sent */
    uint32_t sent_count;
    struct sent_request sent[NODES_MAX];
    uint8_t holders_tried[RANGES_MAX]; /* in this round, for a stale read */

    /* The merged responses. */
    uint64_t work; /* of the largest */
    uint64_t behind_since_ms;
    uint64_t settled_next;
    bool known;
    struct neighbour self;
    struct selection winners;
    struct selection above, below;
    struct lines lines;
    struct events *events;
    struct usage_sum *usage;
    uint32_t supply[TREASURE_NUMBERS_MAX], awarded[TREASURE_NUMBERS_MAX];
    void *buffer; /* backs the lists */
};

/* Allocates the result buffers. Returns false if out of memory. */
bool gather_init(struct scatter *scatter);
void gather_add(struct scatter *scatter, const struct query_reply_message *response);

/* Returns the ranges that have not responded. */
struct range_set gather_missing(const struct scatter *scatter);

/* Each builds the reply to one kind of query. The reply points into `scatter`. */
struct query_reply *gather_awards(struct cluster *cluster, struct scatter *scatter);
struct query_reply *gather_around(struct cluster *cluster, struct scatter *scatter);
struct query_reply *gather_list(struct cluster *cluster, struct scatter *scatter);
struct query_reply *gather_events(struct cluster *cluster, struct scatter *scatter);
struct query_reply *gather_usage(struct cluster *cluster, struct scatter *scatter);

#endif
