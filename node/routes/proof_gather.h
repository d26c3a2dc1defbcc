/* node/routes/proof_gather.h -- Asks all ranges what a hunt's list of winners lacks: who has won
 * since, and what was taken back. They tell it page by page, so that nobody waits for it, and a
 * list that was asked for a moment ago takes a page.
 *
 * Asking costs what is new: a treasure's places are known up to the last one, and ranges remember
 * what they have told. One thread. */
#ifndef CAIRN_NODE_ROUTES_PROOF_GATHER_H
#define CAIRN_NODE_ROUTES_PROOF_GATHER_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/query.h"
#include "proto/proof_list.h"

struct http_request;
struct loop_event;
struct node;

/* A list has no more. */
#define PROOF_LINES_MAX (UINT32_C(1) << 20)

/* How far a list goes. All zeros: there is none. */
struct proof_reach {
    uint64_t next_epoch; /* the first that it does not have; all ranges have settled those before */
    uint32_t lines;
    struct event_positions told;           /* what was taken back */
    uint32_t places[TREASURE_NUMBERS_MAX]; /* the last ones that were given, by treasure */
};

enum gather_fault {
    GATHERED = 0,
    GATHER_UNANSWERED, /* `reply` says why */
    GATHER_UNNAMED,    /* this node has not heard of a treasure that was won */
    GATHER_SILENT,     /* a range does not say what was taken back */
    GATHER_UNHEARD,    /* its replica here has not heard of all of it */
    GATHER_TOO_LONG,   /* the list would have more than PROOF_LINES_MAX lines */
    GATHER_NO_MEMORY,
};

struct proof_gather {
    struct node *node;
    struct loop_event *next; /* asks: an answer cannot be followed by a question at once */
    void (*done)(void *context);
    void *context;
    struct query query; /* the newest one */
    uint32_t again;     /* so often it was asked for what is not here yet */

    /* When it is done. */
    enum gather_fault fault;
    const struct query_reply *reply;
    struct proof_reach reach;    /* with what is new */
    struct proof_entry *entries; /* who has won, then what was taken back */
    uint32_t won, count, capacity;
};

/* `reach` is that of the list as it is. NULL: no memory. */
struct proof_gather *proof_gather_new(struct node *node, uint16_t hunt,
                                      const struct proof_reach *reach, void (*done)(void *context),
                                      void *context);
/* `done` is called once, not within this; it may free the gather. `frozen`: only what is settled up
 * to `epoch` counts. */
void proof_gather_begin(struct proof_gather *gather, bool frozen, uint64_t epoch);
/* Not while a question waits, unless the node is closed. Accepts NULL. */
void proof_gather_free(struct proof_gather *gather);

/* Says to a client what `fault` means; within `done`. */
void proof_gather_refuse(const struct proof_gather *gather, struct http_request *request);
/* The same for GATHER_TOO_LONG, at any time. */
void proof_gather_refuse_too_long(struct http_request *request);

#endif
