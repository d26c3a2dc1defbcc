/* cluster/step/reads/gather.h -- The gather half of a scatter query: merging the ranges' responses
 * into one reply. Used only by scatter.c. */
#ifndef CAIRN_CLUSTER_STEP_READS_GATHER_H
#define CAIRN_CLUSTER_STEP_READS_GATHER_H

#include "cluster/query_message.h"
#include "cluster/step/reads/query.h"
#include "cluster/step/reads/query_events.h"
#include "cluster/step/reads/query_list.h"
#include "cluster/step/reads/query_merge.h"

/* What one node was asked for, and has not answered. */
struct asked {
    uint64_t node, number;
    uint64_t sent_ms;
    struct range_set ranges;
};

struct scatter {
    struct scatter *next;
    struct query query;
    uint64_t deadline_ms;
    uint64_t not_before_ms;   /* is anybody asked again */
    struct board_view view;   /* AROUND, PLAYERS; FINDERS: where there are some */
    struct query_message ask; /* what is being asked; `ranges`: of whom nobody is yet */
    uint32_t asked_count;
    struct asked asked[NODES_MAX];

    /* What they have said. */
    uint64_t behind_since_ms;
    uint64_t settled_next;
    bool known;
    struct neighbour self;
    struct merged_winners winners;
    struct neighbours above, below;
    struct lines lines;
    struct events *events;
    uint32_t supply[TREASURE_NUMBERS_MAX], awarded[TREASURE_NUMBERS_MAX];
    void *buffer; /* of the lists */
};

/* Allocates the result buffers. Returns false if out of memory. */
bool gather_init(struct scatter *scatter);
void gather_add(struct scatter *scatter, const struct query_reply_message *told);

/* Returns the ranges that have not responded. */
struct range_set gather_missing(const struct scatter *scatter);

/* Each builds the reply to one kind of query. The reply points into `scatter`. */
struct query_reply *gather_awards(struct cluster *cluster, struct scatter *scatter);
struct query_reply *gather_around(struct cluster *cluster, struct scatter *scatter);
struct query_reply *gather_list(struct cluster *cluster, struct scatter *scatter);
struct query_reply *gather_events(struct cluster *cluster, struct scatter *scatter);

#endif
