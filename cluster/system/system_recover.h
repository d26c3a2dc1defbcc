/* cluster/system/system_recover.h -- The system group's state goes over to a new cluster, which is
 * made of what is left of one whose majority is gone (cluster/recovery/recovery.h). One thread. */
#ifndef CAIRN_CLUSTER_SYSTEM_SYSTEM_RECOVER_H
#define CAIRN_CLUSTER_SYSTEM_SYSTEM_RECOVER_H

#include "cluster/base/status.h"
#include "cluster/system/system_state.h"

/* Where nothing is left of the system group: a state that knows the settings and the rules
 * only. NULL: no memory. */
struct system_state *system_recover_new(const struct settings *settings, uint32_t rules);

/* A stale system group may have missed a rise of the level that ranges have logged. */
void system_recover_level(struct system_state *state, uint32_t level);

/* The hunt was deleted after the end of this log: its id and its number are free again. */
void system_recover_delete(struct system_state *state, uint16_t hunt);

/* What ranges know of a hunt, and the system group may not. */
struct system_known {
    uint16_t number;
    uint32_t version; /* the newest that is, or will be, active */
    uint64_t active_from;
    const struct definition *definition;
    uint16_t names_count;
    const char *const *names; /* of treasures, by number; NULL: not known */
};

/* Takes over what is new in it. Hunts come by rising number, and an earlier hunt under the same
 * number has been deleted. STATUS_NO_MEMORY. */
MUST_USE enum status system_recover_hunt(struct system_state *state,
                                         const struct system_known *known);

/* Replaces the hunt's newest pause. */
void system_recover_pause(struct system_state *state, uint16_t hunt,
                          const struct hunt_pause *pause);

/* This many players have joined the hunt in a range; they count against `join.max`. */
void system_recover_entered(struct system_state *state, uint16_t hunt, uint32_t range,
                            uint32_t entered);

/* Now it is the state of a cluster of this one node. `given`: no replica had a higher number. */
void system_recover_found(struct system_state *state, const struct settings *settings,
                          const struct member *member, uint64_t given);

/* It is made of a backup with everything until this epoch ended. */
void system_recover_backed_up(struct system_state *state, uint64_t epoch);

#endif
