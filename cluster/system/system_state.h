/* cluster/system/system_state.h -- The state machine of the system group: what the cluster is.
 *
 * Its log founds the cluster (settings, first members, where the replicas are), takes in members
 * and places replicas, and carries every version of every hunt: DEFINE enters one and gives it its
 * number, ACTIVATE says from which epoch it counts, CANCEL drops it. At most one version of a hunt
 * is undecided at a time. LEVEL raises the version of what is logged from then on, in every group.
 * What is logged but not allowed is void, in the same way on every replica.
 * One thread. */
#ifndef CAIRN_CLUSTER_SYSTEM_SYSTEM_STATE_H
#define CAIRN_CLUSTER_SYSTEM_SYSTEM_STATE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/hunt/definition.h"
#include "cluster/system/placement.h"
#include "cluster/values/settings.h"
#include "cluster/values/record.h"

/* Versions of a hunt whose text is kept; older ones are gone. */
#define HUNT_VERSIONS_KEPT 16

enum version_state {
    VERSION_DEFINED, /* the ranges are learning it */
    VERSION_ACTIVE,  /* counts from `active_from_epoch` */
    VERSION_CANCELLED,
};

struct hunt_version {
    uint32_t version;
    enum version_state state;
    uint64_t active_from_epoch;
    struct definition *definition; /* numbered; NULL once the text is not kept any more */
};

/* The newest pause of a hunt. */
struct hunt_pause {
    uint32_t number; /* they are counted; 0: there was none */
    uint64_t since_us;
    uint64_t until_epoch; /* it is over from then on; RECORD_NO_EPOCH: nobody has ended it */
};

struct hunt {
    uint16_t number;
    struct name name;
    struct hunt_pause pause;
    char message[MESSAGE_BYTES_MAX + 1]; /* to its players; "": none */
    uint64_t ended_from; /* it is deleted, and nobody judges it from this epoch on; 0: it is not */
    bool freed;          /* nothing is left of it but its number, which another one may have */
    /* From level 4 on, where there is a limit to those who enter the hunt: how many may in each
     * range. They only grow, so a copy of this that is old allows less (hunt_quota.c). */
    uint32_t places[RANGES_MAX];
    /* From level 4 on: the first epoch in which a version judged, plus 1, as far as was known when
     * the cluster came to it; 0: none has. */
    uint64_t began_plus_1;
    uint32_t newest; /* the newest version's number */
    uint32_t version_count;
    struct hunt_version versions[HUNT_VERSIONS_KEPT]; /* oldest first */
    struct definition_names names;
};

struct system_state;

/* NULL: no memory. */
struct system_state *system_state_new(void);
void system_state_free(struct system_state *state);

/* What applying a record did. */
struct system_change {
    enum record_kind kind;
    enum status status; /* DEFINE: OK, CONFLICT, INVALID, FULL; JOIN: OK, CONFLICT, FULL; else OK or
                         * INVALID (void) */
    uint16_t hunt;      /* of what concerns one */
    uint32_t version;   /* PAUSE: the pause's number */
};
void system_state_apply(struct system_state *state, const void *data, size_t size,
                        struct system_change *ret_change);

/* NULL before the cluster is founded. */
const struct settings *system_state_settings(const struct system_state *state);

/* The cluster's level: records of this version are written from now on, into all logs, and by these
 * rules the next one here is judged (values/record.h). RULES_FIRST before the cluster is founded.
 */
uint32_t system_state_level(const struct system_state *state);
/* It was removed, or the level rose without it: it does not count any more, and is not listened to.
 */
bool system_state_left_out(const struct system_state *state, uint64_t node);

uint32_t system_state_members(const struct system_state *state);
const struct member *system_state_member(const struct system_state *state, uint32_t at);
const struct member *system_state_find_member(const struct system_state *state, uint64_t id);

bool system_state_removed(const struct system_state *state, uint64_t node);

/* Whether such a member could join. CONFLICT: another one has its name, or it is there; FULL. */
enum status system_state_admits(const struct system_state *state, const struct member *member);

/* Where replicas are to be; of use once the cluster is founded. */
const struct placement *system_state_placement(const struct system_state *state);

uint32_t system_state_hunts(const struct system_state *state);
/* By number, which is also its place; NULL: none. */
const struct hunt *system_state_hunt(const struct system_state *state, uint32_t number);
/* Whether there is room for another hunt. */
bool system_state_has_capacity(const struct system_state *state);
/* One that is deleted is not found. */
const struct hunt *system_state_find_hunt(const struct system_state *state, const char *name);

/* Every upload of the hunt was cancelled. It keeps its number until it is deleted. */
bool hunt_cancelled(const struct hunt *hunt);

/* Whether the hunt is paused in this epoch, as far as is known. */
bool hunt_paused(const struct hunt *hunt, uint64_t epoch);

/* How players let themselves in, as the newest version says that is or will be active; NULL: they
 * do not, and their back end is trusted. */
const struct entrance *hunt_entrance(const struct hunt *hunt);
/* Whether everybody may know who found what. */
bool hunt_tells_finds(const struct hunt *hunt, uint64_t epoch);

/* The version that is undecided; NULL: none. */
const struct hunt_version *hunt_undecided(const struct hunt *hunt);
/* The one that judges in an epoch; NULL: none, or it is forgotten. */
const struct hunt_version *hunt_active_in(const struct hunt *hunt, uint64_t epoch);
/* The newest that is or will be active; NULL: none. */
const struct hunt_version *hunt_newest_active(const struct hunt *hunt);
/* NULL: never there, or its text is gone. */
const struct hunt_version *hunt_version(const struct hunt *hunt, uint32_t version);

/* Every fault that would make DEFINE void, for the PUT that is about to log it. */
void system_state_check(const struct system_state *state, const struct definition *definition,
                        struct definition_faults *faults);

/* What players' tokens are made with, for as long as there is the cluster: SECRET_BYTES, which are
 * never used themselves; keys are derived from them. NULL: it has none yet. */
const uint8_t *system_state_secret(const struct system_state *state);

/* How many players may have entered the hunt in a range; and how many more than have `entered` that
 * is to be where these are as many, 0: no place is left. */
uint32_t hunt_quota(const struct system_state *state, const struct hunt *hunt, uint32_t range);
uint32_t hunt_quota_due(const struct system_state *state, const struct hunt *hunt, uint32_t range,
                        uint32_t entered);

/* The last epoch that is in a whole backup of the cluster; 0: none was noted. */
uint64_t system_state_backed_up(const struct system_state *state);

/* A digest over everything, equal on every replica. */
uint64_t system_state_digest(const struct system_state *state);

#endif
