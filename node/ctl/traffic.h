/* node/ctl/traffic.h -- Claim rate and latency for `cairnctl watch`, from /metrics. */
#ifndef CAIRN_NODE_CTL_TRAFFIC_H
#define CAIRN_NODE_CTL_TRAFFIC_H

#include <stddef.h>

#include "cluster/base/bounds.h"

/* More than any of the node's histograms has. */
#define TRAFFIC_BUCKETS_MAX 32

/* The values of one scrape. */
struct traffic {
    double started_s; /* the node's start time, which identifies it */
    double up_s;      /* the node's uptime */
    double claims;
    size_t bucket_count;
    struct {
        double bound_s; /* infinite for the last bucket */
        double below;   /* cumulative count of requests with claims */
    } buckets[TRAFFIC_BUCKETS_MAX];
    double lag_s;      /* since the end of the newest epoch with a complete board */
    double lag_epochs; /* ended but not settled */
};

/* Parses the text of GET /metrics. Returns false unless the node is in a cluster. */
bool traffic_read(struct traffic *ret_traffic, const char *page);

struct traffic_rates {
    double claims_per_s;
    bool timed;          /* there were claims, so the quantiles are valid */
    double p50_s, p99_s; /* p50 and p99, estimated from the buckets */
};

/* Returns false if the node restarted in between, or no time has passed. */
bool traffic_compare(const struct traffic *before, const struct traffic *after,
                     struct traffic_rates *ret_rates);

/* The last scrape of each node, since a load balancer may send each to another. Initially zero. */
struct traffic_history {
    struct traffic scrapes[NODES_MAX];
    size_t next; /* the entry that a new node replaces */
};

/* Records the scrape. Returns its node's previous one, which is all zero if there is none. */
struct traffic traffic_record(struct traffic_history *history, const struct traffic *scrape);

#endif
