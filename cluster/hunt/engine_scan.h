/* cluster/hunt/engine_scan.h -- Paginated scans of a range, in log order from any stamp: a hunt's
 * players, a treasure's claims, a hunt's wrong answers, and photos.
 *
 * The records are stored in that order, so a scan resumes by binary search, and new records appear
 * at the end. Each call visits a bounded number of records, whatever their total: it may stop
 * early, and reports how far it got. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_SCAN_H
#define CAIRN_CLUSTER_HUNT_ENGINE_SCAN_H

#include <stdint.h>

#include "cluster/hunt/engine.h"

/* A scan result: the stamp of the player's first action or of the claim, and its engine index. */
struct engine_scan_entry {
    uint64_t hlc;
    uint32_t at;
};

struct engine_scan {
    uint64_t from, before;             /* the stamps to scan: [from, before) */
    uint32_t looks;                    /* budget of records to visit, at least 1; decremented */
    uint32_t capacity;                 /* at least 1 */
    struct engine_scan_entry *entries; /* the caller's, of `capacity` entries; in stamp order */
    uint32_t count;
    uint64_t through; /* the result is complete up to this stamp; UINT64_MAX: entirely */
};

void engine_scan_players(const struct engine *engine, uint16_t hunt, struct engine_scan *scan);
/* The same players, but only those who have missed, most misses first. It visits all of the hunt's
 * players, at a few nanoseconds each. An entry's `hlc` is a key that ascends in that order. */
void engine_scan_misses(const struct engine *engine, uint16_t hunt, bool with_code,
                        struct engine_scan *scan);
/* Accepted claims: found, pending, won and lost ones. */
void engine_scan_claims(const struct engine *engine, uint16_t hunt, uint16_t treasure,
                        struct engine_scan *scan);

/* The claims that were kept although the treasure was sold out. */
void engine_scan_sold_out(const struct engine *engine, uint16_t hunt, uint16_t treasure,
                          struct engine_scan *scan);

/* The stored wrong answers, or else the late ones, of players who are neither banned nor erased, or
 * of `player` alone unless that is NULL. */
void engine_scan_wrong_answers(const struct engine *engine, uint16_t hunt, bool late,
                               const struct player_id *player, struct engine_scan *scan);

/* The photos of a hunt, or with HUNTS_MAX of every hunt that has not been deleted. `player` is as
 * above. Banned players' are included. */
void engine_scan_photos(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                        struct engine_scan *scan);

/* A player as the boards counted them before `before`, the first stamp of an epoch. `treasures`
 * lists those found and then those won, each in ascending order. */
struct engine_holder {
    struct player_id player;
    struct player_name name; /* the current name; "": none */
    bool own_name;           /* the player chose it */
    int64_t score;
    uint64_t joined;              /* the stamp of the first action */
    uint32_t misses, wrong_codes; /* the current counts */
    bool banned, erased;          /* currently */
    uint16_t generation;          /* of the current token; 0: none */
    uint32_t seen_s;              /* as in engine_note_seen(); 0: never */
    uint16_t found, won;          /* counts */
    uint16_t treasures[TREASURE_NUMBERS_MAX];
};
void engine_read_holder(const struct engine *engine, uint32_t at, uint64_t before,
                        struct engine_holder *ret_holder);
/* Returns that player's timer as of the moment's `hlc` and `paused_at_ms`. */
struct engine_timer engine_timer_at(const struct engine *engine, uint32_t at,
                                    const struct moment *moment);

/* A claim with its current result. */
struct engine_finder {
    struct player_id player;
    struct player_name name;
    uint32_t seq;
    uint32_t points; /* scored, or to be scored if it wins */
    enum outcome outcome;
    enum how how;
    bool voided;
    bool banned, erased; /* the player, currently */
    uint64_t as_of;      /* of the grant that made it; 0: none */
    uint64_t log_index;
};
void engine_read_finder(const struct engine *engine, uint32_t at, struct engine_finder *ret_finder);
/* The same for a sold-out claim, which has no seq, points or log index. */
void engine_read_sold_out(const struct engine *engine, uint32_t at,
                          struct engine_finder *ret_finder);

struct engine_wrong_answer {
    struct player_id player;
    struct player_name name;
    uint16_t treasure;
    struct answer_text answer;
};
void engine_read_wrong_answer(const struct engine *engine, uint32_t at,
                              struct engine_wrong_answer *ret_wrong);

struct engine_photo {
    struct player_id player;
    struct player_name name;
    bool banned;
    uint16_t treasure, days;
    uint32_t seq;
    uint64_t instance; /* of its hunt */
    struct photo photo;
};
void engine_read_photo(const struct engine *engine, uint32_t at, struct engine_photo *ret_photo);

/* Returns true if a board that ends at `before` counts every score that the hunt has here now. */
bool engine_counts_all(const struct engine *engine, uint16_t hunt, uint64_t before);

#endif
