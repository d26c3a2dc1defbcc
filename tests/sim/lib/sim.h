/* tests/sim/lib/sim.h -- Harness for scripted tests: one to six cores, whose clock, disks and
 * network the test controls.
 *
 * Every message takes a millisecond, plus half of `trips_ms`. Nodes learn at once when a link goes
 * down, and reconnect after one and a half round trips. A node that is off refuses connections,
 * every 100 ms, unless it drops incoming messages. Every write is durable a millisecond later,
 * unless the disk is stuck. As on real nodes, a message needs a link and must fit into an envelope,
 * and a node without the cluster's settings has links only to addresses. Nothing is random. While
 * running, the simulation checks that no accepted claim is acknowledged before its entry is on the
 * disks of a quorum, and that no turn sends more than one snapshot chunk. */
#ifndef CAIRN_TESTS_SIM_LIB_SIM_H
#define CAIRN_TESTS_SIM_LIB_SIM_H

#include <stdint.h>

#include "cluster/cluster.h"
#include "tests/sim/lib/disk.h"

#define SIM_NODES_MAX   6
#define SIM_REPLIES_MAX 8192
#define SIM_START_US    UINT64_C(1790000000000000) /* true time at the start */
#define SIM_NO_NODE     UINT32_MAX
#define SIM_NO_GROUP    (UINT32_MAX - 1)

struct sim_node {
    struct cluster *core;
    struct disk disk;
    uint64_t boot;
    bool full;                           /* its disk has no space for snapshots */
    bool off;                            /* powered off until sim_restart */
    bool stuck;                          /* its disk completes no writes */
    bool drops_outgoing, drops_incoming; /* messages */
    bool stalled;                        /* its core does not run, and misses its messages */
    bool drops_to[SIM_NODES_MAX];        /* drops its messages to that node */
    /* Its bulk connections. One that is blocked loses probes and bulk, until it is redialled. */
    struct sim_bulk {
        bool blocked;
        bool stays_blocked; /* redials do not help */
        bool progressed;    /* a probe waits to be read */
        uint32_t probes, redials;
    } bulk_to[SIM_NODES_MAX];
    uint32_t drops_group;              /* drops this group's messages; or SIM_NO_GROUP */
    int64_t offset_us;                 /* of its clock */
    bool unsynchronised;               /* its kernel has no error bound for the clock */
    uint64_t linked[SIM_NODES_MAX];    /* the boot of each peer it is linked to; 0: none */
    uint64_t heard[SIM_NODES_MAX];     /* the boot of each peer that it last heard from */
    uint64_t redial_us[SIM_NODES_MAX]; /* time of the next connection attempt */
    bool began_empty;                  /* this boot did */
    bool founds;                       /* it has decided to found a cluster */
    uint64_t refused;                  /* the node because of which it refused to found */
    uint32_t clock_notes;              /* warnings about clocks */
    uint32_t suspicions;               /* of other nodes */
    uint32_t knows; /* highest level supported from its next boot; 0: the newest */
    uint64_t ticks; /* received */
    /* The address dialled for each node since boot. A message arrives only if the node is there. */
    char dialled[SIM_NODES_MAX][ADDRESS_LENGTH_MAX + 1];
    uint64_t links[LINKS_MAX]; /* ids dialled and not hung up */
    uint32_t link_count;
    bool seeks; /* it was given contacts, and still needs them */
    /* Its links to addresses, while cluster_needs_contacts. The core numbers them from 1. */
    struct sim_contact {
        char address[ADDRESS_LENGTH_MAX + 1]; /* "": none */
        uint64_t linked;                      /* the boot it is linked to; 0: none */
    } contacts[SIM_NODES_MAX];
    bool forgot[SIM_NODES_MAX]; /* it forgets that node's address on restart */
};

/* The result of a DEFINE. */
struct sim_defined {
    uint64_t request_id;
    enum status status;
    uint32_t version;
    uint64_t active_from_epoch;
    uint32_t missing[RANGES_MAX];
    uint32_t missing_count;
    enum organiser_limit limit;
    uint32_t retry_after_ms;
};

struct sim_message;

/* The fault to inject into a message in transit. */
enum sim_fate {
    SIM_ARRIVES,
    SIM_LOST,
    SIM_TWICE,
    SIM_LATE,    /* by a few milliseconds, so others overtake it */
    SIM_DAMAGED, /* one byte of a snapshot chunk is corrupted */
};

/* Common choices of `sim.fate`. */
enum sim_fate sim_lose_summaries(const struct message *message);
enum sim_fate sim_lose_system_pulls(const struct message *message);

struct sim {
    uint32_t count; /* of nodes */
    uint64_t now_us;
    struct settings settings;
    struct member members[SIM_NODES_MAX];
    struct sim_node nodes[SIM_NODES_MAX];
    uint32_t founded;         /* clusters founded through sim_start_founder */
    uint32_t spread_after_ms; /* for later boots; 0: no leader rebalancing */
    uint32_t level_wait_ms;   /* for later boots */
    uint32_t founding_level;  /* 0: the highest that the first node supports */
    uint32_t round_trip_ms;   /* cluster_config, for later boots, and the founding value */
    uint32_t trips_ms[SIM_NODES_MAX][SIM_NODES_MAX]; /* added round trip between two nodes */
    bool relays; /* messages take the detours that their senders choose, around `drops_to` */
    uint32_t silent_group; /* all its messages are lost; or SIM_NO_GROUP */
    bool pushes_lost;      /* summaries arrive only when pulled */
    /* Unanswered pulls, by the node that must answer and the node that asked. */
    uint32_t pulls[SIM_NODES_MAX][SIM_NODES_MAX];
    uint32_t snapshot_bytes; /* cluster_config; 0: no snapshots */
    uint64_t snapshot_us;    /* cluster_config, for later boots */
    struct caps caps;        /* likewise */
    uint32_t oversized;      /* messages that were dropped as too large */
    enum sim_fate (*fate)(const struct message *message); /* NULL: all arrive */
    uint32_t turn_chunks;                                 /* snapshot chunks sent in this turn */
    uint32_t chunks;                                      /* snapshot chunks sent in total */
    struct sim_message *queue;
    struct sim_message *queue_tail; /* valid while `queue` is not NULL */
    struct effects effects;

    struct reply replies[SIM_REPLIES_MAX]; /* in order of arrival */
    uint32_t reply_count;
    void (*replied)(const struct reply *reply); /* optional; replaces the list */
    struct sim_defined defined;                 /* the latest */
    uint32_t defined_count;
    char warning[256]; /* the latest warning */
    char error[256];   /* the latest error */
    uint32_t error_count;
    struct query_reply answer; /* the latest */
    uint64_t answer_request_id;
    uint32_t answer_count;
    void (*answered)(
        const struct query_reply *reply); /* optional; the lists are valid in the call */
};

/* Founds a cluster, without running it yet. */
void sim_init(struct sim *sim, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms);
/* Like sim_init, but groups take a snapshot after every `snapshot_bytes` of log. */
void sim_init_with_snapshots(struct sim *sim, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms,
                             uint32_t snapshot_bytes);
/* Like sim_init, with nodes that support only up to this level; 0: the newest. Below
 * LEVEL_SERVED_MIN, the nodes are the newest, and migrate the founding record. */
void sim_init_at(struct sim *sim, uint32_t level, uint32_t nodes, uint32_t ranges,
                 uint32_t epoch_ms);
/* Founds a cluster on the first node alone. The others are off until sim_join. */
void sim_init_alone(struct sim *sim, uint32_t nodes, uint32_t replicas, uint32_t ranges,
                    uint32_t epoch_ms);
/* Like sim_init_alone, with nodes that support only up to `level`. */
void sim_init_alone_at(struct sim *sim, uint32_t level, uint32_t nodes, uint32_t replicas,
                       uint32_t ranges, uint32_t epoch_ms);
void sim_join(struct sim *sim, uint32_t node, uint32_t contact);
/* Like sim_init, with one spare node that is off, for the test's own use. */
void sim_init_beside(struct sim *sim, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms);
/* Founds nothing: all nodes are off and empty. */
void sim_init_empty(struct sim *sim, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms);
/* Founds a cluster with `sim->settings` on the first nodes of an empty simulation. */
void sim_found(struct sim *sim, uint32_t founders);
/* Starts an empty node that is allowed to found. It contacts all others, and founds a cluster if it
 * decides to. */
void sim_start_founder(struct sim *sim, uint32_t node);
/* Like sim_start_founder, with one host name in cluster.join, which this node resolves to the bit
 * set `nodes` from now on. Starts the node if it is off. */
void sim_resolve(struct sim *sim, uint32_t node, uint32_t nodes, uint32_t expect);
/* Overwrites the disk of a node that is off with a copy of `disk`. */
void sim_put_back(struct sim *sim, uint32_t node, const struct disk *disk);
/* Gives a node that is off an empty disk, and therefore a new id. */
void sim_replace_disk(struct sim *sim, uint32_t node);
void sim_fini(struct sim *sim);

/* Steps one event on a node, and its immediate follow-up events. */
void sim_event(struct sim *sim, uint32_t node, const struct cluster_event *event);
/* Steps several events in one turn, as on a busy node. */
void sim_turn(struct sim *sim, uint32_t node, const struct cluster_event *events,
              uint32_t event_count);

void sim_run(struct sim *sim, uint32_t ms);

/* Runs in steps until the condition holds, and fails the test case after `limit_ms`. */
#define SIM_POLL(sim, condition, limit_ms, step_ms)                                                \
    do {                                                                                           \
        for (uint32_t waited_ms = 0; !(condition); waited_ms += (step_ms)) {                       \
            assert_true(waited_ms < (limit_ms));                                                   \
            sim_run(sim, step_ms);                                                                 \
        }                                                                                          \
    } while (0)
#define SIM_AWAIT(sim, condition, limit_ms) SIM_POLL(sim, condition, limit_ms, 1)

/* Runs until every group has a leader that is ready; fails after ten seconds. */
void sim_settle(struct sim *sim);

/* Returns the leader that is ready for actions, or SIM_NO_NODE. */
uint32_t sim_leader(const struct sim *sim, uint32_t group);

/* Power off and restart. Unsynced writes are lost. */
void sim_off(struct sim *sim, uint32_t node);
void sim_restart(struct sim *sim, uint32_t node);
/* Restarts all nodes together as the newest program, and runs until they have settled. */
void sim_upgrade_all(struct sim *sim);
/* Gives the node a new address from its next start. The old one stops working. */
void sim_move(struct sim *sim, uint32_t node);
/* Like sim_restart. Cores that boot from now on take a snapshot after every `snapshot_bytes` of
 * log. */
void sim_restart_with_snapshots(struct sim *sim, uint32_t node, uint32_t snapshot_bytes);

uint64_t sim_epoch(const struct sim *sim);

void sim_send(struct sim *sim, uint32_t node, uint64_t request_id, const struct action *actions,
              uint32_t count);
void sim_define(struct sim *sim, uint32_t node, uint64_t request_id,
                const struct definition *definition);
void sim_query(struct sim *sim, uint32_t node, const struct query *query);

/* Returns the latest result for this action of this request, or NULL. */
const struct result *sim_result(const struct sim *sim, uint64_t request_id, uint32_t index);

#endif
