/* tests/sim/lib/members_world.h -- Simulation of the membership protocol alone: nodes that run only
 * cluster/members, the links between them, and faults of both. Every message is encoded and decoded
 * by proto/gossip, so sizes are real.
 *
 * With `links`, every node keeps a connection to each member and learns at once, from a refused
 * connection, when a process dies, as in a real cluster of up to 64 nodes. Without it, a node
 * connects when it has something to send, and is refused only then. A silent failure (a host that
 * is off, a cut cable) gives no signal in either mode.
 *
 * Two invariants are checked after every step (CHECK, with seed= on stderr): a running observer's
 * view of a node's `life` never goes backwards, and never exceeds what that node itself has
 * announced. */
#ifndef CAIRN_TESTS_SIM_LIB_MEMBERS_WORLD_H
#define CAIRN_TESTS_SIM_LIB_MEMBERS_WORLD_H

#include <stdint.h>

#include "cluster/base/arena.h"
#include "cluster/base/rng.h"
#include "cluster/members/members.h"

struct members_world_options {
    uint64_t seed;
    uint32_t nodes;
    bool links;
    uint32_t delay_us_min, delay_us_max; /* one way */
    uint32_t loss_permille, duplicate_permille;
    uint32_t capacity; /* most nodes ever; 0: the initial number */
};

struct world_member {
    uint64_t id, boot;
    struct members *members; /* NULL: down */
    bool refuses;            /* while down, its host refuses connections */
    uint64_t paused_until_us;
    int64_t clock_us;  /* clock offset */
    struct life truth; /* the highest that it has announced */
    uint64_t bytes;
};

/* A change of liveness that a node reported. All are recorded, in order. */
struct world_change {
    uint64_t at_us;
    uint32_t about;
    struct life before, after;
};

struct world_event;

struct members_world {
    struct members_world_options options;
    struct rng rng;
    uint64_t now_us;
    uint32_t count, listed;
    struct world_member *nodes;
    struct life *seen;     /* by observer and member */
    uint8_t *links, *cuts; /* by sender and receiver */
    uint64_t *cut_us;      /* since when */
    struct world_change *changes;
    uint32_t change_count, change_capacity;
    struct world_event *events; /* a heap by time */
    uint32_t event_count, event_capacity;
    uint64_t event_number;
    struct arena arena;
    struct members_output output;
    uint64_t digest; /* of all events */
};

/* All nodes are down at first. Aborts when out of memory. */
struct members_world *members_world_new(const struct members_world_options *options);
void members_world_free(struct members_world *world);

/* Boots a node with the system group's member list, which initially has the first `nodes` nodes. */
void members_world_start(struct members_world *world, uint32_t node);
/* Adds a node to the system group's member list and starts it. */
void members_world_join(struct members_world *world, uint32_t node);
void members_world_start_all(struct members_world *world);

/* Kills the process. Connections to it are then refused, or go unanswered. */
void members_world_kill(struct members_world *world, uint32_t node, bool refuses);
void members_world_pause(struct members_world *world, uint32_t node, uint64_t pause_us);

/* The state of one direction of a link. Messages already in transit still arrive. */
enum world_cut {
    WORLD_OPEN = 0,
    WORLD_CUT,   /* drops silently */
    WORLD_RESET, /* a middlebox refuses connections */
};
void members_world_cut(struct members_world *world, uint32_t from, uint32_t to, enum world_cut cut);
void members_world_heal(struct members_world *world);

void members_world_run(struct members_world *world, uint64_t us);

/* Returns the time on the node's clock. */
struct now members_world_now(const struct members_world *world, uint32_t node);

/* Returns true if all running nodes share one view, in which exactly they are alive (not
 * suspect). */
bool members_world_agreed(const struct members_world *world);
/* Returns the liveness of `about` in the observer's view. */
enum liveness members_world_liveness(const struct members_world *world, uint32_t observer,
                                     uint32_t about);
/* Counts the running nodes that see `about` with this liveness. */
uint32_t members_world_observers(const struct members_world *world, uint32_t about,
                                 enum liveness liveness);
uint32_t members_world_running(const struct members_world *world);

/* Returns when an observer first reported this liveness for `about` after `since_us`, or UINT64_MAX
 * if none did. */
uint64_t members_world_said(const struct members_world *world, uint64_t since_us, uint32_t about,
                            enum liveness liveness);

/* Runs until all running nodes see `about` with this liveness, for at most `most_us`. Returns the
 * time taken. */
uint64_t members_world_until(struct members_world *world, uint32_t about, enum liveness liveness,
                             uint64_t most_us);
uint64_t members_world_until_agreed(struct members_world *world, uint64_t most_us);

#endif
