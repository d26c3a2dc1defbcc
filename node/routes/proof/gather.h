/* node/routes/proof/gather.h -- Collection of the new awards and voids that extend a hunt's proof,
 * its signed list of winners (proofs.h).
 *
 * It queries all ranges page by page, so it never blocks other requests. The cost depends only on
 * what is new, because the list records each treasure's last awarded rank (1st, 2nd, ...) and each
 * range's event feed position. Updating a recent list takes one page. Not thread-safe. */
#ifndef CAIRN_NODE_ROUTES_PROOF_GATHER_H
#define CAIRN_NODE_ROUTES_PROOF_GATHER_H

#include <stdint.h>

#include "cluster/query.h"
#include "proto/proof_list.h"

struct http_request;
struct loop_event;
struct node;

/* Maximum number of awards and voids in a list. */
#define PROOF_LINES_MAX (UINT32_C(1) << 20)

/* The extent of a list. All zeros means no list. */
struct proof_reach {
    uint64_t next_epoch; /* the first epoch not included; all ranges have settled earlier ones */
    uint32_t lines;
    struct event_positions events;             /* how far voids have been read */
    uint32_t last_ranks[TREASURE_NUMBERS_MAX]; /* the last rank awarded, by treasure */
};

enum gather_fault {
    GATHERED = 0,
    GATHER_UNANSWERED, /* `reply` has the reason */
    GATHER_UNNAMED,    /* an awarded treasure is not known on this node yet */
    GATHER_SILENT,     /* a range did not report its voids */
    GATHER_LAGGING,    /* a replica lags and may lack some voids */
    GATHER_TOO_LONG,   /* the list would exceed PROOF_LINES_MAX */
    GATHER_NO_MEMORY,
};

struct proof_gather {
    struct node *node;
    struct loop_event *next; /* sends the next query, which a reply callback must not do */
    void (*done)(void *context);
    void *context;
    struct query query; /* the latest query */
    uint32_t again;     /* retries so far for a lagging replica */

    /* The result. */
    enum gather_fault fault;
    const struct query_reply *reply;
    struct proof_reach reach;      /* including the new entries */
    struct proof_entry *entries;   /* awards, then voids */
    uint32_t won, count, capacity; /* `won` of the `count` entries are awards */
};

/* `reach` is the extent of the current list. Returns NULL if out of memory. */
struct proof_gather *proof_gather_new(struct node *node, uint16_t hunt,
                                      const struct proof_reach *reach, void (*done)(void *context),
                                      void *context);
/* Starts collecting. `done` is called once, after this returns, and may free the gather. If
 * `frozen`, only epochs up to `epoch` count. */
void proof_gather_begin(struct proof_gather *gather, bool frozen, uint64_t epoch);
/* Must not be called while a query is pending, unless the node is closed. Accepts NULL. */
void proof_gather_free(struct proof_gather *gather);

/* Replies with the problem for `fault`. Call it from `done`. */
void proof_gather_refuse(const struct proof_gather *gather, struct http_request *request);
/* Replies with the problem for GATHER_TOO_LONG. May be called at any time. */
void proof_gather_refuse_too_long(struct http_request *request);

#endif
