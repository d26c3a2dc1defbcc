/* node/routes/cache/usage.h -- The cluster-wide usage of each hunt, as this node last learned it.
 *
 * A scrape of the metrics must not wait for other nodes, so a timer repeats QUERY_USAGE, and each
 * GET /v1/usage renews the figures too. Event loop only. */
#ifndef CAIRN_NODE_ROUTES_CACHE_USAGE_H
#define CAIRN_NODE_ROUTES_CACHE_USAGE_H

#include "cluster/query.h"
#include "node/turn/node.h"

struct usage_report {
    bool has_ranges;    /* false: no range was queried, as the node is not ready */
    bool has_throttled; /* the system group's leader responded */
    struct range_set missing;
    uint64_t behind_since_ms;
    struct hunt_usage hunts[HUNTS_MAX]; /* by number */
};

struct usage_cache;

/* Returns NULL if out of memory. */
struct usage_cache *usage_cache_new(struct node *node);
/* The node may still owe a reply. Accepts NULL. */
void usage_cache_free(struct usage_cache *cache);

void usage_cache_start(struct usage_cache *cache);
void usage_cache_stop(struct usage_cache *cache);

/* Submits QUERY_USAGE. `fn` passes the reply to usage_cache_store(), whatever its status. */
void usage_query(struct node *node, node_answer_fn *fn, void *context);
void usage_cache_store(struct usage_cache *cache, const struct query_reply *reply);

const struct usage_report *usage_cache_report(const struct usage_cache *cache);

/* Lists the ranges that the report leaves out, in ascending order, and returns their number. */
uint32_t usage_missing_ranges(const struct usage_report *report, const struct settings *settings,
                              uint32_t ret_list[RANGES_MAX]);

#endif
