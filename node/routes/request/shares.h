/* node/routes/request/shares.h -- Each client's share of the node's bounded tables and work queues.
 *
 * A client's slot (http_caller.h) may use only a part of each such resource at a time, which leaves
 * room for the others. Its further requests wait in order, and get 503 `overloaded` if the share
 * is still full after SHARES_WAIT_MS. This limits concurrency, not rate: a crowd behind one address
 * is served as fast as its requests complete.
 *
 *   shares_acquire --> waiting --> running --> shares_return, or the end of the request
 *         |            +--> 503    ^
 *         +------------------------+
 *
 * Event loop only. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_SHARES_H
#define CAIRN_NODE_ROUTES_REQUEST_SHARES_H

#include <stddef.h>
#include <stdint.h>

struct http_request;
struct node;
struct shares;

enum share_kind {
    SHARE_NONE,
    SHARE_QUERIES,    /* queries to all ranges, of which the core runs 256 */
    SHARE_COMMANDS,   /* player commands, of which a node holds 256, its own and forwarded ones */
    SHARE_FORWARDS,   /* requests forwarded to other nodes, 1024 to each */
    SHARE_BODIES,     /* large bodies for the parser's thread, which queues 32 */
    SHARE_SIGNATURES, /* receipts for the signer's thread, which takes 64 at a time */
    SHARE_ACTIONS,    /* actions; a slot gets a quarter of limits.waiting_actions */
    SHARE_FILES,      /* files being fetched from other nodes, SHARE_FILES_NODE_MAX at a time */
    SHARE_CHANGES,    /* an organiser's proposals to the system group, which takes 4 at a time */
    SHARE_BARRIERS,   /* consistent reads, each one of a range's 4096 uncommitted log entries */
    SHARE_CODES,      /* typed codes from addresses that have sent too many wrong ones */
    SHARE_KINDS,
};

/* Units that one slot may use at a time. The last request that starts may exceed them. */
#define SHARE_QUERIES_MAX    128
#define SHARE_COMMANDS_MAX   64
#define SHARE_FORWARDS_MAX   512
#define SHARE_BODIES_MAX     4
#define SHARE_SIGNATURES_MAX 64
#define SHARE_FILES_MAX      4
#define SHARE_CHANGES_MAX    4
#define SHARE_BARRIERS_MAX   128

/* The fetches of all slots together, which take turns. Their responses can then fill only an eighth
 * of the RPC memory, and a crowd that wants one file mostly finds it in the cache. */
#define SHARE_FILES_NODE_MAX 16

/* Queries also cost CPU on every node, so a slot runs only this many recent ones. An older one is
 * waiting for the network: with distant nodes a slot can still start 640 a second. */
#define SHARE_RECENT_QUERIES_MAX 16
#define SHARE_RECENT_MS          25

/* The one rate, for all slots together, which take turns. It is half of the node's budget for wrong
 * codes (join_budget.h). A request that has waited in vain gets 429. */
#define SHARE_CODES_NODE_PER_S 250

#define SHARES_WAIT_MS 1000
/* Bodies that may wait in one queue. The HTTP server cannot evict them to free memory. */
#define SHARES_WAITING_BYTES_MAX ((size_t)8 << 20)

#define SHARES_THROTTLING_TEXT "throttling a client"

/* `node` must outlive the shares. Returns NULL if out of memory. */
struct shares *shares_new(struct node *node);
/* Call once all requests have ended. Accepts NULL. */
void shares_free(struct shares *shares);

struct share_need {
    enum share_kind kind;
    uint32_t units; /* 0 means 1 */
    /* Continues the request after a wait. NULL dispatches it again, so it must not be held. */
    void (*resume)(void *context);
    void *context;
};

/* Returns true if the request may go on now, which includes that it already has this kind of share.
 * Otherwise it has been answered, or will be either resumed with the share or answered. */
bool shares_acquire(struct shares *shares, struct http_request *request,
                    const struct share_need *need);
/* Gives back the request's share of this kind, if it has one, before the request ends. */
void shares_return(struct http_request *request, enum share_kind kind);

/* Returns the `reason` of this kind in metrics and in the log. */
const char *shares_reason(enum share_kind kind);
/* Returns how often a request has not got this kind of share at once. */
uint64_t shares_throttled(const struct shares *shares, enum share_kind kind);

#endif
