/* cluster/hunt/engine_audit.h -- The audit trail of one player's corrections, and the part of it
 * that the player sees. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_AUDIT_H
#define CAIRN_CLUSTER_HUNT_ENGINE_AUDIT_H

#include <stdint.h>

#include "cluster/hunt/engine.h"

/* Only this many of a player's newest corrections are returned. */
#define ENGINE_AUDIT_MAX 200
/* The same for the corrections on a player's page. */
#define ENGINE_NOTICES_MAX 16

struct engine_audit {
    enum correction_kind kind;
    uint64_t hlc, log_index;
    struct name key;   /* ADJUST, WITHDRAW */
    int64_t points;    /* the change in the player's total; WITHDRAW: the negated adjustment */
    uint32_t seq;      /* VOID, GRANT, TIME: of the find; otherwise 0 */
    uint16_t treasure; /* with `seq` */
    uint64_t as_of;    /* GRANT; 0: none */
    int64_t start_ms, finish_ms; /* TIME: the times that it left; 0: none */
    bool skipped;                /* GRANT */
    bool undone;                 /* ADJUST: withdrawn since */
    struct reason reason;
};

/* Lists the corrections in stamp order. Returns how many were written; *ret_all is the total. */
uint32_t engine_audit(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                      struct engine_audit list[ENGINE_AUDIT_MAX], uint32_t *ret_all);

/* Lists the newest corrections that the player is notified of, newest first, and returns their
 * number: voids, grants, repairs, and the adjustments in force that have points. A void within a
 * replacing grant or a repair is left out, and an erased player has none. They have no key or
 * author, and a reason only if it is shown. An adjustment with the key `photo-SEQ` has the `seq`
 * and `treasure` of that find. Takes time linear in the player's corrections, of which an organiser
 * can make only 1024. */
uint32_t engine_notices(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                        struct engine_audit list[ENGINE_NOTICES_MAX]);

/* Returns the number of the player's corrections, in time linear in it. */
uint32_t engine_audit_count(const struct engine *engine, uint16_t hunt,
                            const struct player_id *player);

#endif
