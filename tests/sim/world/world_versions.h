/* tests/sim/world/world_versions.h -- The versions of hunts, as the system group has decided them,
 * and what each range's leader knew of them when it accepted an action.
 *
 * The model takes its definitions from here, not from the ranges' logs. So a range must get from an
 * amendment, or after skipping versions, exactly what the whole history would have given it. */
#ifndef CAIRN_TESTS_SIM_WORLD_WORLD_VERSIONS_H
#define CAIRN_TESTS_SIM_WORLD_WORLD_VERSIONS_H

#include "tests/sim/world/world_internal.h"

struct known_hunt_version {
    uint16_t hunt;
    uint32_t version;
    struct definition *definition; /* as defined: a pause has yet to shift its times */
    bool amends;
    int64_t paused_at_ms;      /* the start of the pause that it resumes from; 0: none */
    struct past_pauses pauses; /* those that it remembers once it is decided */
    uint32_t
        lapsed; /* a pause that had lapsed before it, and that it ends in the ranges; 0: none */
    /* The system group still had its definition, so its treasures count as active from `from` even
     * in a range that skips it. */
    bool dates_treasures;
    uint64_t from;     /* its first epoch; RECORD_NO_EPOCH: it is undecided or cancelled */
    uint64_t takeover; /* no older version judges from here on; RECORD_NO_EPOCH: unconfirmed */
    uint32_t punctual; /* the ranges that a reply did not name as missing, one bit each */
    /* A tombstone whose hunt was freed: how many entries each range had applied by then. */
    bool freed;
    uint32_t freed_at[WORLD_RANGES_MAX];
};

struct world_versions *versions_new(void);
void versions_free(struct world_versions *versions);

/* Call after each event of a node, and for each of its APPEND effects. */
void versions_look(struct world *world, const struct node *node);
void versions_appended(struct world *world, const struct node *node, const struct effect *effect);
/* Call with the reply to a change that creates a version of this hunt. */
void versions_answered(struct world *world, const char *name, const struct effect *effect);

/* Lists all versions; those of one hunt are in ascending order. */
const struct known_hunt_version *versions_list(const struct world *world, uint32_t *ret_count);

/* Returns the newest version of a hunt that was in force, as far as the range's leader knew, when
 * it accepted the actions of this entry. 0: none. */
uint32_t versions_known_for(const struct world *world, uint32_t range, uint64_t index,
                            uint64_t term, uint16_t hunt);

/* Returns NULL if every change of a hunt has run its course everywhere, and otherwise what is left.
 * All nodes must be up. */
const char *versions_why_unfinished(struct world *world);

#endif
