/* cluster/hunt/engine_audit.h -- What was done to one player by hand, to be read: each correction
 * as it stands in the log. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_AUDIT_H
#define CAIRN_CLUSTER_HUNT_ENGINE_AUDIT_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/hunt/engine.h"

/* The newest ones that are told of a player. */
#define ENGINE_AUDIT_MAX 200

struct engine_audit {
    enum correction_kind kind;
    uint64_t hlc, log_index;
    struct name key;   /* ADJUST, WITHDRAW */
    int64_t points;    /* by which it changed his sum; WITHDRAW: the opposite of what was given */
    uint32_t seq;      /* VOID: of the claim */
    uint16_t treasure; /* VOID */
    bool undone;       /* ADJUST: it was withdrawn since */
    struct reason reason;
};

/* By rising stamp. Returns how many were written; *ret_all is how many there are. */
uint32_t engine_audit(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                      struct engine_audit list[ENGINE_AUDIT_MAX], uint32_t *ret_all);

#endif
