/* node/turn/pace.h -- Pacing of proposals: decides when a batch of actions goes into the log.
 *
 * Each batch costs a round trip to every replica and an fsync there. Under light load claims are
 * proposed at once, and only each node's log writer batches them (store/store_pace.h). On a busy
 * node less work per claim lowers latency, so batches are proposed at an interval. A node is busy
 * while it has many actions in flight (loaded), or while requests arrive often and many wait at a
 * time, because of its CPU or its disk (crowded).
 *
 * Crowded nodes share their interval. One that receives another leader's entries in the second half
 * of its interval proposes at once, so the leaders fall into step without a common clock, and one
 * fsync covers the entries of all. Actions for other leaders are forwarded together, shortly
 * before. A loaded node does neither: its batches are large anyway, and both would cost throughput.
 *
 * Clients that send one request at a time would only be slowed down once all of them are waiting.
 * So the shared interval also ends when requests stop arriving.
 *
 * A single node waits only for its disk: whatever arrives during one write goes into the next, so
 * the batch size follows the load. After a batch of several claims more are likely, so the next
 * write is delayed slightly, for the reasons in store/store_pace.h. */
#ifndef CAIRN_NODE_TURN_PACE_H
#define CAIRN_NODE_TURN_PACE_H

#include <stdint.h>

/* A node is loaded with this many actions in flight, and then has this interval. */
#define PACE_IN_FLIGHT UINT32_C(16)
#define PACE_LOADED_US UINT64_C(4000)

/* It is crowded if this many requests have waited at a time within the last PACE_CROWDED_US, and
 * they arrive at most PACE_GAP_US apart on average. It then has this interval. */
#define PACE_CROWD       12
#define PACE_CROWDED_US  UINT64_C(1000000)
#define PACE_GAP_US      UINT64_C(700)
#define PACE_INTERVAL_US UINT64_C(5000)

/* A silence is this many average gaps without a request. It ends the interval once it has preceded
 * PACE_SILENCES batches in a row, which independent arrivals seldom do. */
#define PACE_SILENT_GAPS 4
#define PACE_SILENCES    3

/* Time before the end of the interval at which actions are forwarded, unless this many
 * have arrived earlier. */
#define PACE_FORWARD_US      UINT64_C(1000)
#define PACE_FORWARD_ACTIONS 10

/* Time for which a crowded node's write waits for the other leaders' entries. */
#define PACE_SHARE_US UINT64_C(800)

/* The interval on a single node, after a batch of several actions. */
#define PACE_ALONE_US UINT64_C(600)

/* A time to propose: when the current log write completes. */
#define PACE_DISK UINT64_MAX

/* Initialise with zeros. Times are monotonic. */
struct pace {
    uint64_t proposed_us, forwarded_us; /* the last time for each */
    uint32_t proposed;                  /* actions in that batch */
    bool appended;                      /* another leader's entries have ended the interval */
    uint64_t request_us, gap_us;        /* the last request, and the average time between two */
    uint64_t crowded_until_us;
    uint32_t unforwarded; /* actions since forwarded_us */
    uint32_t silences;    /* batches in a row that a silence preceded */
};

struct pace_load {
    bool alone;         /* no other node is in the cluster */
    bool disk_idle;     /* no write is in progress or queued */
    uint32_t in_flight; /* actions proposed by this node and not yet answered */
};

/* Records a client's request. `waiting` counts the requests that are unanswered. */
void pace_request(struct pace *pace, uint32_t actions, uint32_t waiting, uint64_t now_us);
/* Records that another leader's entries were appended. */
void pace_appended(struct pace *pace, uint64_t now_us);
void pace_forwarded(struct pace *pace, uint64_t now_us);
void pace_proposed(struct pace *pace, uint32_t actions, uint64_t now_us);

/* When to take the next steps; a time that has passed means now. */
struct pace_plan {
    uint64_t forward_us;
    uint64_t propose_us; /* or PACE_DISK */
    uint64_t share_us;   /* the delay of the batch's write */
};
struct pace_plan pace_plan(const struct pace *pace, const struct pace_load *load, uint64_t now_us);

#endif
