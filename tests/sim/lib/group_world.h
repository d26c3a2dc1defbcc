/* tests/sim/lib/group_world.h -- Simulation of a single Raft group, with simulated time, network
 * and disks.
 *
 * Every node holds one replica, which has the node's number. Time advances in milliseconds, and in
 * each one a node with work to do gets one turn. A turn's memory is freed when it ends, so that the
 * sanitizers catch any later use.
 *
 * The checker (group_checker.h) sees every write and every applied entry. It fails the test, with
 * the seed, at the first violation of Raft's safety properties. */
#ifndef CAIRN_TESTS_SIM_LIB_GROUP_WORLD_H
#define CAIRN_TESTS_SIM_LIB_GROUP_WORLD_H

#include <stdint.h>

#include "cluster/base/rng.h"
#include "cluster/raft/group.h"
#include "tests/sim/lib/group_checker.h"
#include "tests/sim/lib/group_disk.h"

#define WORLD_NODES 8 /* numbers 1 to WORLD_NODES - 1 */
#define WORLD_GROUP 3

struct packet {
    uint64_t due_ms, order;
    uint64_t to_node;
    struct group_message message; /* owns its entries */
};

struct group_world_node {
    struct group *group; /* NULL: down */
    struct flow *flow;
    struct group_disk disk;
    uint64_t write_seq;
    uint64_t applied, last_value;
    uint64_t seen_term; /* highest, across restarts */
    bool was_leader;
    uint32_t tail_bytes_max;
    uint32_t whole_log_max;
};

struct group_world {
    uint64_t seed;
    struct rng rng;
    uint64_t now_ms;
    struct group_world_node nodes[WORLD_NODES];
    struct group_checker checker;
    struct effects *effects;
    struct arena arena;

    struct packet *packets;
    size_t packet_count, packet_capacity;
    uint64_t packet_order;
    uint64_t committed; /* the highest commit index of any replica */
    bool cut[WORLD_NODES][WORLD_NODES];
    uint64_t only_candidate; /* other nodes' vote requests are dropped; 0: none are */
    uint64_t trim_after;     /* entries above this index are lost in transit; 0: none */
    uint32_t delay_ms_max;   /* 1 to this */
    bool short_reads;        /* the log is read back one entry at a time */
    uint32_t loss_percent, duplicate_percent;

    uint64_t log_reads, sent_entries; /* counters for tests */
    uint32_t effects_most;            /* most effects from one call */
    bool tracing;
    char *trace_text;
    size_t trace_used;
};

void group_world_init(struct group_world *world, uint64_t seed);
void group_world_fini(struct group_world *world);

/* Bootstraps the group with nodes 1 to `voters`. */
void group_world_found(struct group_world *world, uint32_t voters);
/* Starts a replica with an empty log. */
void group_world_join(struct group_world *world, uint64_t node);

/* Crashes the node. A random prefix of its pending writes, possibly empty, reaches the disk. */
void group_world_crash(struct group_world *world, uint64_t node);
/* Crashes the node and loses all unsynced writes. */
void group_world_crash_losing(struct group_world *world, uint64_t node);
void group_world_restart(struct group_world *world, uint64_t node);

void group_world_run(struct group_world *world, uint64_t ms);
/* Returns false if `done` does not hold within `ms`. */
bool group_world_run_until(struct group_world *world, bool (*done)(struct group_world *world),
                           uint64_t ms);

/* Cuts or restores the link in both directions. */
void group_world_cut(struct group_world *world, uint64_t a, uint64_t b, bool cut);
void group_world_isolate(struct group_world *world, uint64_t node, bool cut);

/* Returns the leader with the highest term, or 0 if there is none. */
uint64_t group_world_leader(const struct group_world *world);
/* Runs until a leader is ready and returns it, or 0 after 10 s. */
uint64_t group_world_await_leader(struct group_world *world);
/* Makes the node the only possible candidate and runs until it leads. Fails the test after 10 s. */
void group_world_elect(struct group_world *world, uint64_t node);
/* Returns true if every running replica in the leader's configuration has applied the whole log. */
bool group_world_all_applied(struct group_world *world);

/* Proposes a command whose first 8 bytes are `value`. */
enum status group_world_propose(struct group_world *world, uint64_t node, uint64_t value,
                                uint32_t bytes);
/* Compacts the node's log as if its applied state were in a snapshot. The node cannot be restarted
 * afterwards. */
void group_world_compact(struct group_world *world, uint64_t node);
enum status group_world_change(struct group_world *world, uint64_t node,
                               const struct replica *replicas, uint32_t count);
enum status group_world_transfer(struct group_world *world, uint64_t node, uint64_t to);
/* Delivers a message to a node immediately, as if from the network. */
void group_world_inject(struct group_world *world, uint64_t node,
                        const struct group_message *message);

struct group_view group_world_view(const struct group_world *world, uint64_t node);

/* Returns the trace so far, one line per event: "[ 310] 2 leads in term 2". */
const char *group_world_story(const struct group_world *world);

#endif
