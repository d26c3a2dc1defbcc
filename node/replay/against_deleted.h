/* node/replay/against_deleted.h -- Filter for deleted hunts in `cairn-replay --against`, which
 * compares Cairn's results with an external rules program's. That program sees only a hunt's id
 * ("park"), not its number. If a deleted hunt's id was reused, as after a rehearsal, its claims are
 * omitted: the program would count its finds, and give later claims the outcome `already`. */
#ifndef CAIRN_NODE_REPLAY_AGAINST_DELETED_H
#define CAIRN_NODE_REPLAY_AGAINST_DELETED_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/hunt/definition.h"
#include "cluster/replay/log_reader.h"
#include "cluster/system/system_state.h"

struct against_deleted_hunt {
    struct name name; /* the hunt's id */
    uint16_t number;  /* as in the logs; numbers are reused too */
    uint64_t until;   /* first epoch in which it was no longer judged */
    bool followed;    /* a later hunt reuses its id, so its claims are omitted */
    uint64_t claims;  /* omitted so far */
};

struct against_deleted {
    struct against_deleted_hunt *list; /* in epoch order for each number */
    uint32_t count, capacity;
};

/* Applies the system group's log to `state`, and fills in the zeroed `deleted`. Returns
 * STATUS_NO_MEMORY or the log reader's error. */
MUST_USE enum status against_deleted_read(struct against_deleted *deleted,
                                          struct system_state *state, const struct log_reader *log);
void against_deleted_fini(struct against_deleted *deleted);

/* Returns true, and counts the claim, if a claim of this hunt number and epoch must be omitted. */
bool against_deleted_omit_claim(struct against_deleted *deleted, uint16_t hunt, uint64_t epoch);

#endif
