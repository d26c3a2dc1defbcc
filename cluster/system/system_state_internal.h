/* cluster/system/system_state_internal.h -- What the system group's state consists of. Only for its
 * own files. */
#ifndef CAIRN_CLUSTER_SYSTEM_SYSTEM_STATE_INTERNAL_H
#define CAIRN_CLUSTER_SYSTEM_SYSTEM_STATE_INTERNAL_H

#include "cluster/hunt/graveyard.h"
#include "cluster/system/system_state.h"

/* Members that were removed, oldest first. Of very many the oldest are forgotten: one that comes
 * back then joins as a new member, whose old replicas are gone all the same. */
#define REMOVED_KEPT NODES_MAX

struct removed {
    uint32_t count;
    uint64_t list[REMOVED_KEPT];
};

struct system_state {
    bool founded;
    uint32_t rules; /* the highest version that the log has had: the cluster's level */
    struct left_out left_out;
    struct removed removed;
    struct settings settings;
    uint32_t member_count;
    struct member members[NODES_MAX];
    struct placement placement;
    bool has_secret;
    uint8_t secret[SECRET_BYTES];
    uint64_t backed_up; /* the last epoch that is in a whole backup; 0: there is none */
    uint32_t hunt_count;
    struct hunt *hunts[HUNTS_MAX];
    uint64_t digest;            /* chained over the records that were not void */
    struct graveyard graveyard; /* of definitions; open while a snapshot is being taken */
};

/* The next version of a hunt, undecided; the definition, which is numbered, goes over to it. */
void system_state_enter_version(struct system_state *state, struct hunt *hunt,
                                struct definition *definition);

/* What is done with a whole hunt (hunt_command.c): PAUSE, RESUME. */
enum status hunt_command_apply(struct system_state *state, const struct record *record,
                               struct system_change *change);
/* A version is active from the record's epoch on; its definition may be another one then. */
/* Notes the first epoch of hunts that have one now. */
void hunts_note_began(struct system_state *state);

void hunt_command_activated(struct system_state *state, struct hunt *hunt,
                            struct hunt_version *version);

/* PLACES: how many may enter a hunt in a range. */
bool hunt_quota_apply(struct system_state *state, const struct record *record);
/* A version is active: each range has a share to begin with. */
void hunt_quota_begin(const struct system_state *state, struct hunt *hunt);

#endif
