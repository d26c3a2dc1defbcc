/* tests/sim/lib/rig.h -- Harness for scripted tests: one to six cores, whose clock, disks and
 * network the test controls.
 *
 * Every message takes a millisecond, plus half of `trips_ms`. Nodes learn at once when a link goes
 * down, and reconnect after one and a half round trips.
 * A node
 * that is off refuses connections, every 100 ms, unless it is deaf. Every write is durable a
 * millisecond later, unless the disk is stuck. As on real nodes, a message needs a link and must
 * fit into an envelope, and a node without the cluster's settings has links only to addresses.
 * Nothing is random. While running, the rig checks that no accepted claim is acknowledged before
 * its entry is on the disks of a quorum, and that no turn sends more than one snapshot chunk. */
#ifndef CAIRN_TESTS_SIM_LIB_RIG_H
#define CAIRN_TESTS_SIM_LIB_RIG_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/cluster.h"
#include "tests/sim/lib/disk.h"

#define RIG_NODES_MAX   6
#define RIG_REPLIES_MAX 8192
#define RIG_START_US    UINT64_C(1790000000000000) /* true time at the start */
#define RIG_NO_NODE     UINT32_MAX
#define RIG_NO_GROUP    (UINT32_MAX - 1)

struct rig_node {
    struct cluster *core;
    struct disk disk;
    uint64_t boot;
    bool full;                   /* its disk has no space for snapshots */
    bool off;                    /* powered off until rig_restart */
    bool stuck;                  /* its disk completes no writes */
    bool mute, deaf;             /* drops outgoing; drops incoming messages */
    bool stalled;                /* its core does not run, and misses its messages */
    bool mute_to[RIG_NODES_MAX]; /* drops its messages to that node */
    /* Its bulk connections. One that is blocked loses probes and bulk, until it is redialled. */
    struct rig_bulk {
        bool blocked;
        bool stays_blocked; /* redials do not help */
        bool progressed;    /* a probe waits to be read */
        uint32_t probes, redials;
    } bulk_to[RIG_NODES_MAX];
    uint32_t deaf_to;                  /* drops this group's messages; or RIG_NO_GROUP */
    int64_t offset_us;                 /* of its clock */
    bool unsynchronised;               /* its kernel has no error bound for the clock */
    uint64_t linked[RIG_NODES_MAX];    /* the boot of each peer it is linked to; 0: none */
    uint64_t heard[RIG_NODES_MAX];     /* the boot of each peer that it last heard from */
    uint64_t redial_us[RIG_NODES_MAX]; /* time of the next connection attempt */
    bool began_empty;                  /* this boot did */
    bool founds;                       /* it has decided to found a cluster */
    uint64_t refused;                  /* the node because of which it refused to found */
    uint32_t clock_notes;              /* warnings about clocks */
    uint32_t suspicions;               /* of other nodes */
    uint32_t knows;     /* highest level supported from its next boot; 0: the newest */
    uint64_t ticks;     /* received */
    uint64_t continued; /* steps that overflowed one effect list */
    /* The address dialled for each node since boot. A message arrives only if the node is there. */
    char dialled[RIG_NODES_MAX][ADDRESS_LENGTH_MAX + 1];
    uint64_t links[LINKS_MAX]; /* ids dialled and not hung up */
    uint32_t link_count;
    bool seeks; /* it was given contacts, and still needs them */
    /* Its links to addresses, while cluster_needs_contacts. The core numbers them from 1. */
    struct rig_contact {
        char address[ADDRESS_LENGTH_MAX + 1]; /* "": none */
        uint64_t linked;                      /* the boot it is linked to; 0: none */
    } contacts[RIG_NODES_MAX];
    bool forgot[RIG_NODES_MAX]; /* it forgets that node's address on restart */
};

/* The last level at which a rollout is a two-phase commit (cluster/step/hunts/promises.h). */
#define RIG_TWO_PHASE (LEVEL_VERSIONS - 1)

/* The result of a DEFINE. */
struct rig_defined {
    uint64_t token;
    enum status status;
    uint32_t version;
    uint64_t active_from_epoch;
    uint32_t missing[RANGES_MAX];
    uint32_t missing_count;
    enum organiser_limit limit;
    uint32_t retry_after_ms;
};

struct rig_letter;

/* The fault to inject into a message in transit. */
enum rig_fate {
    RIG_ARRIVES,
    RIG_LOST,
    RIG_TWICE,
    RIG_LATE,    /* by a few milliseconds, so others overtake it */
    RIG_DAMAGED, /* one byte of a snapshot chunk is corrupted */
};

/* Common choices of `rig.fate`. */
enum rig_fate rig_lose_summaries(const struct message *message);
enum rig_fate rig_lose_system_pulls(const struct message *message);

struct rig {
    uint32_t count; /* of nodes */
    uint64_t now_us;
    struct settings settings;
    struct member members[RIG_NODES_MAX];
    struct rig_node nodes[RIG_NODES_MAX];
    uint32_t founded;         /* clusters founded through rig_start_founder */
    uint32_t spread_after_ms; /* for later boots; 0: no leader rebalancing */
    uint32_t level_wait_ms;   /* for later boots */
    uint32_t round_trip_ms;   /* cluster_config, for later boots, and the founding value */
    uint32_t trips_ms[RIG_NODES_MAX][RIG_NODES_MAX]; /* added round trip between two nodes */
    bool relays; /* messages take the detours that their senders choose, around `mute_to` */
    uint32_t silent_group; /* all its messages are lost; or RIG_NO_GROUP */
    bool pushes_lost;      /* summaries arrive only when pulled */
    /* Unanswered pulls, by the node that must answer and the node that asked. */
    uint32_t pulls[RIG_NODES_MAX][RIG_NODES_MAX];
    uint32_t snapshot_bytes; /* cluster_config; 0: no snapshots */
    uint64_t snapshot_us;    /* cluster_config, for later boots */
    struct caps caps;        /* likewise */
    uint32_t oversized;      /* messages that were dropped as too large */
    enum rig_fate (*fate)(const struct message *message); /* NULL: all arrive */
    uint32_t turn_chunks;                                 /* snapshot chunks sent in this turn */
    uint32_t chunks;                                      /* snapshot chunks sent in total */
    struct rig_letter *letters;
    struct rig_letter *last_letter; /* valid while `letters` is not NULL */
    struct effects effects;

    struct reply replies[RIG_REPLIES_MAX]; /* in order of arrival */
    uint32_t reply_count;
    void (*replied)(const struct reply *reply); /* optional; replaces the list */
    struct rig_defined defined;                 /* the latest */
    uint32_t defined_count;
    char warning[256]; /* the latest warning */
    char error[256];   /* the latest error */
    uint32_t error_count;
    struct query_reply answer; /* the latest */
    uint64_t answer_token;
    uint32_t answer_count;
    void (*answered)(
        const struct query_reply *reply); /* optional; the lists are valid in the call */
};

/* Founds a cluster, without running it yet. */
void rig_init(struct rig *rig, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms);
/* Like rig_init, but groups take a snapshot after every `snapshot_bytes` of log. */
void rig_init_taking(struct rig *rig, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms,
                     uint32_t snapshot_bytes);
/* Like rig_init, with nodes that support only up to this level; 0: the newest. */
void rig_init_at(struct rig *rig, uint32_t level, uint32_t nodes, uint32_t ranges,
                 uint32_t epoch_ms);
/* The same for level 1. */
void rig_init_old(struct rig *rig, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms);
/* Founds a cluster on the first node alone. The others are off until rig_join. */
void rig_init_alone(struct rig *rig, uint32_t nodes, uint32_t replicas, uint32_t ranges,
                    uint32_t epoch_ms);
/* Like rig_init_alone, with nodes that support only up to `level`. */
void rig_init_alone_at(struct rig *rig, uint32_t level, uint32_t nodes, uint32_t replicas,
                       uint32_t ranges, uint32_t epoch_ms);
void rig_join(struct rig *rig, uint32_t node, uint32_t contact);
/* Like rig_init, with one spare node that is off, for the test's own use. */
void rig_init_beside(struct rig *rig, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms);
/* Founds nothing: all nodes are off and empty. */
void rig_init_empty(struct rig *rig, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms);
/* Founds a cluster with `rig->settings` on the first nodes of an empty rig. */
void rig_found(struct rig *rig, uint32_t founders);
/* Starts an empty node that is allowed to found. It contacts all others, and founds a cluster if it
 * decides to. */
void rig_start_founder(struct rig *rig, uint32_t node);
/* Like rig_start_founder, with one host name in cluster.join, which this node resolves to the bit
 * set `nodes` from now on. Starts the node if it is off. */
void rig_resolve(struct rig *rig, uint32_t node, uint32_t nodes, uint32_t expect);
/* Overwrites the disk of a node that is off with a copy of `disk`. */
void rig_put_back(struct rig *rig, uint32_t node, const struct disk *disk);
/* Gives a node that is off an empty disk, and therefore a new id. */
void rig_replace_disk(struct rig *rig, uint32_t node);
void rig_fini(struct rig *rig);

/* Steps one event on a node, and its immediate follow-up events. */
void rig_event(struct rig *rig, uint32_t node, const struct cluster_event *event);
/* Steps several events in one turn, as on a busy node. */
void rig_turn(struct rig *rig, uint32_t node, const struct cluster_event *events,
              uint32_t event_count);

void rig_run(struct rig *rig, uint32_t ms);

/* Runs in steps until the condition holds, and fails the test case after `limit_ms`. */
#define RIG_POLL(rig, condition, limit_ms, step_ms)                                                \
    do {                                                                                           \
        for (uint32_t waited_ms = 0; !(condition); waited_ms += (step_ms)) {                       \
            assert_true(waited_ms < (limit_ms));                                                   \
            rig_run(rig, step_ms);                                                                 \
        }                                                                                          \
    } while (0)
#define RIG_AWAIT(rig, condition, limit_ms) RIG_POLL(rig, condition, limit_ms, 1)

/* Runs until every group has a leader that is ready; fails after ten seconds. */
void rig_settle(struct rig *rig);

/* Returns the leader that is ready for actions, or RIG_NO_NODE. */
uint32_t rig_leader(const struct rig *rig, uint32_t group);

/* Power off and restart. Unsynced writes are lost. */
void rig_off(struct rig *rig, uint32_t node);
void rig_restart(struct rig *rig, uint32_t node);
/* Restarts all nodes together as the newest program, and runs until they have settled. */
void rig_upgrade_all(struct rig *rig);
/* Gives the node a new address from its next start. The old one stops working. */
void rig_move(struct rig *rig, uint32_t node);
/* Like rig_restart. Cores that boot from now on take a snapshot after every `snapshot_bytes` of
 * log. */
void rig_restart_taking(struct rig *rig, uint32_t node, uint32_t snapshot_bytes);

uint64_t rig_epoch(const struct rig *rig);

void rig_send(struct rig *rig, uint32_t node, uint64_t token, const struct action *actions,
              uint32_t count);
void rig_define(struct rig *rig, uint32_t node, uint64_t token,
                const struct definition *definition);
void rig_ask(struct rig *rig, uint32_t node, const struct query *query);

/* Returns the latest result for this action of this request, or NULL. */
const struct result *rig_result(const struct rig *rig, uint64_t token, uint32_t place);

#endif
