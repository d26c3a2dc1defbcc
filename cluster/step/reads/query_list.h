/* cluster/step/reads/query_list.h -- Lists of all ranges in the order of stamps: who plays, and who
 * claimed a treasure. What ranges of this node say, and how the lines of several are made one list.
 */
#ifndef CAIRN_CLUSTER_STEP_READS_QUERY_LIST_H
#define CAIRN_CLUSTER_STEP_READS_QUERY_LIST_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/query_message.h"

struct cluster;

/* The first `room` lines of all that were given, with copies of their treasures. */
struct lines {
    uint32_t capacity, count;
    struct list_line *list, *spare;        /* `room` each */
    uint16_t *treasures, *spare_treasures; /* LIST_TREASURES_MAX each: what the lines point into */
    struct list_place through;             /* nobody up to here is missing */
    bool final;                            /* as everybody said */
};

/* The memory is the caller's, aligned for any type. */
size_t lines_bytes(uint32_t capacity);
void lines_init(struct lines *lines, uint32_t capacity, void *memory);

void lines_merge(struct lines *lines, const struct list_line *more, uint32_t count);
void lines_take(struct lines *lines, const struct query_reply_message *told);

/* The first `limit` lines before which nobody is missing, and where to go on. They stay where they
 * are. */
struct list_answer lines_page(const struct lines *lines, uint32_t limit);

/* What those of told->ranges say, in the turn's memory. */
void query_list_read(struct cluster *cluster, const struct query_message *ask,
                     struct query_reply_message *told);

#endif
