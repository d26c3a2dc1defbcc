/* cluster/hunt/engine_scan.h -- Lists of a range that are in the order of its log, to be read from
 * any stamp on: who plays a hunt, and who claimed a treasure.
 *
 * Records lie in that order, so a list goes on where it ended by bisection, and what comes later is
 * at its end. A reading looks at a bounded number of them, so what it costs does not grow with
 * them: it may end early, and says how far it came. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_SCAN_H
#define CAIRN_CLUSTER_HUNT_ENGINE_SCAN_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/hunt/engine.h"

/* One of a list: his first action's stamp, or the claim's, and where the engine has it. */
struct engine_scan_entry {
    uint64_t hlc;
    uint32_t at;
};

struct engine_scan {
    uint64_t from, before; /* the first stamp that counts, and the first after it that does not */
    uint32_t looks;        /* at so many records, at least 1; fewer are left afterwards */
    uint32_t capacity;     /* at least 1 */
    struct engine_scan_entry *entries; /* the caller's, with that room; by rising stamp */
    uint32_t count;
    uint64_t through; /* up to this stamp nobody is missing; UINT64_MAX: nobody is at all */
};

void engine_scan_players(const struct engine *engine, uint16_t hunt, struct engine_scan *scan);
/* Accepted claims: found, pending, won and lost ones. */
void engine_scan_claims(const struct engine *engine, uint16_t hunt, uint16_t treasure,
                        struct engine_scan *scan);

/* A player as boards counted him before the stamp `before`, an epoch's start: his score and the
 * treasures that brought it, those that he found and then those that he won, each by rising
 * number. */
struct engine_holder {
    struct player_id player;
    struct player_name name; /* as it is now; "": he has none */
    int64_t score;
    bool banned;         /* by now */
    uint16_t found, won; /* how many */
    uint16_t treasures[TREASURE_NUMBERS_MAX];
};
void engine_read_holder(const struct engine *engine, uint32_t at, uint64_t before,
                        struct engine_holder *ret_holder);

/* A claim as it stands now. */
struct engine_finder {
    struct player_id player;
    struct player_name name;
    uint32_t seq;
    uint32_t points; /* that it brings, or would bring */
    enum outcome outcome;
    bool voided;
    uint64_t log_index;
};
void engine_read_finder(const struct engine *engine, uint32_t at, struct engine_finder *ret_finder);

/* Whether the hunt is over here, and boards count all of it before the stamp `before`, an epoch's
 * start that the range has reached: no claim can come any more, none is pending, and no points are
 * left out. */
bool engine_is_over(const struct engine *engine, uint16_t hunt, uint64_t before);

#endif
