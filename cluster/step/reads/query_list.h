/* cluster/step/reads/query_list.h -- The lists of players, finders, wrong answers and photos, in
 * stamp order: reading local ranges and merging the nodes' responses. */
#ifndef CAIRN_CLUSTER_STEP_READS_QUERY_LIST_H
#define CAIRN_CLUSTER_STEP_READS_QUERY_LIST_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/query_message.h"

struct cluster;

/* A bounded merge of rows (lines): the first `capacity`, with copies of their treasures. */
struct lines {
    uint32_t capacity, count;
    struct list_line *list, *spare;        /* `capacity` each */
    uint16_t *treasures, *spare_treasures; /* LIST_TREASURES_MAX each; rows point into them */
    struct list_position through;          /* the list is complete up to here */
    bool final;                            /* in every response */
    bool full;                             /* as in list_answer */
    uint64_t applied;                      /* likewise */
};

/* The caller provides the memory, aligned for any type. */
size_t lines_bytes(uint32_t capacity);
void lines_init(struct lines *lines, uint32_t capacity, void *memory);

void lines_merge(struct lines *lines, const struct query_reply_message *response);

/* Returns up to `limit` rows of the complete prefix, without copying, and the next cursor. */
struct list_answer lines_page(const struct lines *lines, uint32_t limit);

/* Reads the ranges in response->ranges into the turn's arena. */
void query_list_read(struct cluster *cluster, const struct query_message *request,
                     struct query_reply_message *response);

#endif
