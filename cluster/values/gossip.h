/* cluster/values/gossip.h -- Membership (SWIM) messages as values. The wire format is in
 * proto/gossip.h, and the protocol in cluster/members. */
#ifndef CAIRN_CLUSTER_VALUES_GOSSIP_H
#define CAIRN_CLUSTER_VALUES_GOSSIP_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/ids.h"

/* In ascending order of precedence for the same incarnation. */
enum liveness {
    LIVENESS_UNHEARD = 0, /* listed, but never heard from; in a rumour: no liveness information */
    LIVENESS_ALIVE,
    LIVENESS_SUSPECT,
    LIVENESS_FAILED,
    LIVENESS_LEFT, /* announced its own departure */
};
#define LIVENESS_COUNT 5

/* Returns a lower-case name for logs: "alive", "suspect", ... */
const char *liveness_name(enum liveness liveness);

/* A node's versioned liveness. It only increases by life_compare, whatever the evidence. */
struct life {
    uint64_t boot;        /* how many times the node has started; 0: unheard */
    uint64_t incarnation; /* incremented only by the node itself, to refute a suspicion */
    enum liveness liveness;
};

/* Compares by boot, then incarnation, then liveness. Returns a value like memcmp's. */
int life_compare(const struct life *a, const struct life *b);

/* Returns true if boot and incarnation are equal, regardless of liveness. */
bool life_same(const struct life *a, const struct life *b);

/* A node's name, zone and addresses. They change only with a new incarnation or boot. */
struct member_details {
    struct name name;
    struct name zone;                  /* may be empty */
    char peer[ADDRESS_LENGTH_MAX + 1]; /* "tcp://10.0.0.1:7901" */
    char http[ADDRESS_LENGTH_MAX + 1];
};

/* Sets of enum resource (hunt/engine_capacity.h) of which some range has little or nothing left. */
struct shortages {
    uint8_t low, full;
};

#define RELEASE_LENGTH_MAX 31

/* A node's self-reported load and clock. Advisory only: used for routing and planning. */
struct member_hints {
    uint32_t version; /* incremented with each change; 0 at boot, meaning no hints */
    uint32_t actions_per_s;
    uint32_t players;
    int32_t clock_offset_us; /* of the majority's clocks from its own, as it measures them */
    uint32_t clock_error_us;
    struct shortages shortages; /* of its replicas */
    bool skewed;                /* its own clock is the one that is off */
    bool leads_system;
    uint8_t leads[RANGES_MAX / 8]; /* bit (range % 8) of byte (range / 8): it leads the range */
    char release[RELEASE_LENGTH_MAX + 1]; /* such as "0.6.0"; "": unknown */
};

bool member_hints_lead(const struct member_hints *hints, uint32_t range);

struct accusation {
    uint64_t observer;
    bool refused; /* a connection was refused; otherwise a probe timed out */
};

/* One node's view of one member. An UNHEARD rumour carries only hints for that boot. Any other
 * carries the details of that incarnation, so a node never learns of an incarnation without its
 * addresses. */
struct rumour {
    uint64_t id;
    struct life life;
    struct accusation accusations[OBSERVERS_MAX]; /* SUSPECT */
    uint32_t accusation_count;
    const struct member_details *details; /* NULL: none */
    const struct member_hints *hints;     /* NULL: none */
};

enum gossip_kind {
    GOSSIP_PING = 1,     /* a direct probe */
    GOSSIP_ACK = 2,      /* the sender is alive; or, with `target`, that node is */
    GOSSIP_PING_REQ = 3, /* a request to probe `target` indirectly */
    GOSSIP_NACK = 4,     /* `target` has not responded yet, but the sender is alive */
    GOSSIP_NEWS = 5,     /* rumours only */
    GOSSIP_PULL = 7,     /* the views differ: the digests of the sender's buckets */
    GOSSIP_VIEW = 8,     /* the rumours in the buckets that differ */
};

struct gossip {
    enum gossip_kind kind;
    uint32_t probe;          /* PING, ACK, PING_REQ, NACK: the prober's sequence number */
    uint64_t target;         /* PING_REQ, and its ACK and NACK; else 0 */
    uint64_t digest;         /* PING, ACK: of the sender's view */
    uint64_t physical_us;    /* ACK without target: the sender's clock, between ping and ack */
    const uint64_t *buckets; /* PULL: GOSSIP_BUCKETS digests; else NULL */
    uint64_t wanted;         /* VIEW: bit mask of the buckets that the sender wants in return */
    const struct rumour *rumours;
    uint32_t rumour_count; /* at most GOSSIP_RUMOURS_MAX */
};

#endif
