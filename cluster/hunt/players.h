/* cluster/hunt/players.h -- The players of one range: a record for each (hunt, player), and the
 * treasures that each holds.
 *
 * Records are stored in one growing array (list.h) in order of arrival, and are found through a
 * hash index. A record's array index is the player's slot.
 *
 * Players choose their own ids, so the index is keyed with a per-process secret to prevent hash
 * flooding. Neither the secret nor the index is replicated state. */
#ifndef CAIRN_CLUSTER_HUNT_PLAYERS_H
#define CAIRN_CLUSTER_HUNT_PLAYERS_H

#include <stdint.h>

#include "cluster/base/cut.h"
#include "cluster/base/ids.h"
#include "cluster/base/share.h"
#include "cluster/base/table.h"
#include "cluster/hunt/receipts.h"
#include "cluster/hunt/tap_pool.h"
#include "cluster/hunt/window.h"

/* A player's rate-limit bucket, as of the last action charged to it. rules.c defines the units. */
struct bucket {
    uint64_t units;
    uint64_t at_us;
};

/* Treasure numbers below this have a bit in the record; others are looked up in the receipts. */
#define PLAYER_BITS 64

/* Returns a treasure's bit in `own` and `pending`, or 0 if it has none. */
uint64_t player_bit(uint16_t treasure);

/* One player in one hunt. The first cache line holds what every action needs, and the last holds
 * rarely used fields. Most actions touch one more line, in the window. */
struct player {
    alignas(64) struct player_id id;
    int64_t score;
    uint64_t own;       /* bits of treasures found or won */
    uint64_t pending;   /* bits of treasures with a pending claim */
    uint32_t receipts;  /* head of the receipt chain */
    uint32_t taps;      /* reference to the tap patterns; 0: none */
    uint32_t reactions; /* emoji received and delivered; saturates */
    uint16_t hunt;
    bool has_bucket;    /* false: no action was ever charged, so the bucket is full */
    bool has_place : 1; /* a claim with a position was accepted */
    bool banned : 1;
    bool corrected : 1;   /* has corrections (corrections.h) */
    bool erased : 1;      /* has a tag, or an erasure among the corrections */
    bool name_locked : 1; /* an organiser has removed the name */
    bool own_name : 1;    /* the player chose the name; meaningless without one */
    bool attempted : 1;   /* has attempts at treasures (attempts.h) */
    bool timed : 1;       /* has an ATTEMPT_TIMER */
    struct window window;
    struct bucket bucket;
    uint64_t score_hlc;  /* of the last claim that scored; 0: none */
    uint64_t score_from; /* boards after this stamp count the current score */
    uint64_t place_us;   /* time of the last accepted claim */
    int32_t place_x, place_y;
    uint64_t joined;     /* the stamp of the first judged action */
    uint32_t received;   /* head of the chain of counts by emoji */
    uint16_t generation; /* of the player token; 0: none */
    uint16_t history;    /* the number of receipts and corrections; saturates; not in snapshots */
};

static inline void player_extend_history(struct player *player)
{
    if (player->history < UINT16_MAX)
        player->history++;
}

/* A player's claims that found nothing, from LEVEL_FAIR_PLAY. The counts saturate. */
struct misses {
    uint32_t without_code;
    uint32_t codes; /* with one */
};

/* Each block of this many records has a mask of its hunts, so a scan of one hunt can skip it. */
#define PLAYERS_BLOCK UINT32_C(64)

struct players {
    struct player *records;
    void *storage;         /* the allocation that contains the aligned `records` */
    uint64_t *hunts;       /* by block: bit mask of hunts */
    struct misses *misses; /* by slot; apart from the records, so that a scan is fast */
    uint32_t *seen_s;      /* by slot; see engine_note_seen(). Not replicated */
    struct tap_pool taps;
    struct table index;
    uint64_t secret; /* the index's hash key */
    uint32_t count;
    uint32_t capacity;
    struct share_tally by_hunt;
    uint32_t records_allocated, hunts_allocated, misses_allocated, seen_allocated;
    struct cut cut, misses_cut; /* while a snapshot is being taken */
};

/* May return STATUS_NO_MEMORY. */
MUST_USE enum status players_init(struct players *players, uint32_t capacity, uint64_t secret);
void players_fini(struct players *players);

void players_raise_capacity(struct players *players, uint32_t capacity);
bool players_full(const struct players *players);

/* Returns NULL if the player is unknown in this hunt. */
struct player *players_find(const struct players *players, uint16_t hunt,
                            const struct player_id *id);

/* A staged lookup, in which each stage prefetches what the next one reads: the index cell, the
 * first cache line of the record, and the next window entry. Other lookups and insertions may
 * happen between the stages. */
struct players_search {
    uint64_t hash;
    uint32_t slot; /* the probable slot; TABLE_NONE: none */
};
void players_seek_index(const struct players *players, uint16_t hunt, const struct player_id *id,
                        struct players_search *search);
void players_seek_record(const struct players *players, struct players_search *search);
void players_seek_misses(const struct players *players, const struct players_search *search);
void players_seek_window(const struct players *players, const struct players_search *search);

/* Completes a staged lookup, with the result of players_find. */
struct player *players_seek_finish(const struct players *players,
                                   const struct players_search *search, uint16_t hunt,
                                   const struct player_id *id);

/* Adds a record, zeroed except for id and hunt. The player must be unknown, the array not full.
 * The other records may move. */
struct player *players_add(struct players *players, uint16_t hunt, const struct player_id *id);

/* The new id must be unused in this hunt. */
void players_change_id(struct players *players, struct player *player, const struct player_id *id);

/* Returns the index of the player's record. */
uint32_t players_slot(const struct players *players, const struct player *player);

/* Must be called before any change to the record, for snapshots in progress. */
static inline void players_touch(struct players *players, const struct player *player)
{
    if (players->cut.left > 0)
        cut_touch(&players->cut, players_slot(players, player));
}

/* Counts a claim that found nothing. */
void players_miss(struct players *players, const struct player *player, bool with_code);

/* Returns the player's tap patterns; all zeros if there are none. */
const struct tap_set *players_taps(const struct players *players, const struct player *player);

/* players_click records a tap that does not complete its pattern; players_forget_taps clears a
 * completed pattern. */
void players_click(struct players *players, struct player *player, uint16_t treasure,
                   uint64_t t_us);
void players_forget_taps(struct players *players, struct player *player, uint16_t treasure);

/* A view of the treasures that a player holds. It uses the record's bits, and walks the receipts
 * once if a number beyond them is queried. */
#define HOLDINGS_WORDS (TREASURE_NUMBERS_MAX / 64)
struct holdings {
    const struct player *player;
    const struct receipts *receipts;
    bool walked;
    uint64_t own[HOLDINGS_WORDS], pending[HOLDINGS_WORDS]; /* valid when walked */
};

void holdings_init(struct holdings *holdings, const struct player *player,
                   const struct receipts *receipts);
bool holdings_own(struct holdings *holdings, uint16_t treasure); /* found or won */
bool holdings_pending(struct holdings *holdings, uint16_t treasure);

#endif
