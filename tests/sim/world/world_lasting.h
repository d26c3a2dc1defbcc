/* tests/sim/world/world_lasting.h -- A lasting outage, and the probes that check the availability
 * table during it. world_lasting.c runs it; world_probes.c has the probes of what players and
 * operators do, and world_probes_changes.c those of changes to hunts. */
#ifndef CAIRN_TESTS_SIM_WORLD_WORLD_LASTING_H
#define CAIRN_TESTS_SIM_WORLD_WORLD_LASTING_H

#include "tests/sim/world/availability.h"
#include "tests/sim/world/world_calls.h"

/* The players of each range who score before the freeze, and what happens to them after it. */
enum role { ROLE_RENAMED, ROLE_BANNED, ROLE_ERASED, ROLES };

/* Sets of nodes and of ranges have one bit each. */
struct outage {
    struct world *world;
    uint32_t victims;        /* the nodes that are down or isolated */
    uint32_t lost;           /* the ranges that have no quorum among the other nodes */
    bool system_lost;        /* likewise */
    struct node *system_cut; /* the node that hears nothing of the system state, or NULL */
    uint32_t behind;         /* the ranges that have had a replica there */
    uint32_t restarted;      /* the nodes that have restarted meanwhile */
    uint64_t system_index;   /* in S, of the state that the nodes have agreed on */

    /* Treasure 0 of each is unlimited. */
    struct played_hunt *steady; /* never changes; treasure 1 is limited */
    struct played_hunt *frozen, *changing, *doomed;
    struct player_id scorers[WORLD_RANGES_MAX][ROLES];
    uint32_t moderated; /* the ranges whose scorers have been renamed, banned and erased */
    bool deleted;       /* `doomed` */
};

static inline bool set_has(uint32_t set, uint32_t member)
{
    return (set >> member & 1) != 0;
}

/* A probe tries one operation at a node, and advances the world while it waits. It fails the world
 * itself if the answer is wrong in a way that the table does not describe. */
typedef enum service probe_fn(struct outage *outage, struct node *node);

probe_fn probe_claim, probe_write_lost, probe_join, probe_join_limited, probe_page, probe_page_lost,
    probe_board, probe_frozen_board, probe_prize, probe_ban, probe_erase, probe_backup, probe_ready,
    probe_ready_traffic;
probe_fn probe_pause, probe_publish, probe_publish_strict, probe_delete;

/* Returns true if requests from one node can arrive at the other, which may be NULL. */
bool probes_reach(const struct outage *outage, const struct node *from, const struct node *to);
/* The time until an event is on the boards of all nodes, or a claim is settled. */
uint64_t probes_lag_us(const struct world *world);
/* Returns NULL if there is no such node. */
struct node *probes_node(struct world *world, uint64_t id);
/* Claims a treasure for a player who has made no claim yet. */
const struct call_answer *probes_claim(struct outage *outage, struct node *node,
                                       const struct played_hunt *hunt,
                                       const struct player_id *player, uint16_t treasure);

/* Starts a change of a random kind, and does not wait for it. */
void probes_begin_change(struct outage *outage);
/* Checks, after healing, that every range follows the changes that it has missed. */
void probes_check_healed(struct outage *outage);

#endif
