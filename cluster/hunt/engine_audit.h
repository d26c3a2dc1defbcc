/* cluster/hunt/engine_audit.h -- The audit trail of one player's corrections. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_AUDIT_H
#define CAIRN_CLUSTER_HUNT_ENGINE_AUDIT_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/hunt/engine.h"

/* Only this many of a player's newest corrections are returned. */
#define ENGINE_AUDIT_MAX 200

struct engine_audit {
    enum correction_kind kind;
    uint64_t hlc, log_index;
    struct name key;   /* ADJUST, WITHDRAW */
    int64_t points;    /* the change in the player's total; WITHDRAW: the negated adjustment */
    uint32_t seq;      /* VOID, GRANT: of the find */
    uint16_t treasure; /* VOID, GRANT */
    uint64_t as_of;    /* GRANT; 0: none */
    bool skipped;      /* GRANT */
    bool undone;       /* ADJUST: withdrawn since */
    struct reason reason;
};

/* Lists the corrections in stamp order. Returns how many were written; *ret_all is the total. */
uint32_t engine_audit(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                      struct engine_audit list[ENGINE_AUDIT_MAX], uint32_t *ret_all);

/* Returns the number of the player's corrections, in time linear in it. */
uint32_t engine_audit_count(const struct engine *engine, uint16_t hunt,
                            const struct player_id *player);

#endif
