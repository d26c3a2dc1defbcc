/* cluster/hunt/engine_snapshot.h -- The engine's part of a snapshot: writes its hunts and lists
 * incrementally, as of one moment, while it keeps judging; and restores an engine from them.
 *
 * Derived data is rebuilt rather than written: the player index, boards, spatial indexes, supplies
 * and candidates. A rebuilt board is identical, since it depends only on the players.
 *
 * Layouts (little-endian; references and slots are those of the lists, which the log determines):
 *
 *   head      u64 first unsettled epoch, u64 settled_digest, then the u32 length of each list
 *   hunt      u16 number, u32 active version (0: none), from level 12 u32 returned join slots,
 *             u16 emoji, each: u8 length, text;
 *             u16 treasures, each: u8 length (0: no name), name, u32 awarded, from level 3 u32
 *             returned, u32 first and last of its awards, u64 first active epoch plus 1 (0: never)
 *   player    u16 hunt (from level 14, plus PLAYER_HAS_DIVISION if u8 length and its id end the
 *             record), u8 flags, 16 bytes id, u64 joined, i64 score, u64 score_hlc, u64
 *             score_from, u64 units and u64 at_us of the bucket, u64 place_us, i32 x, i32 y, u32
 *             reactions, u32 receipts, u32 received; u8 judged seqs, highest first, each: u32
 *             seq, u32 content, u64 hlc, u16 treasure, u8 outcome; u8 tap patterns, newest
 *             first, each: u16 treasure, u64 last_us, u8 taps, and for each tap but the last, u32
 *             microseconds before the last; then, depending on the flags:
 *               1   has_bucket
 *               2   has_place
 *               4   from level 2: the window has wrapped
 *               8   from level 3: a name: u8 length, text
 *               16  from level 4: a token: u16 generation
 *               32  from level 4: the tag of an erased player: u8 length, text
 *               64  from level 7: the name is locked
 *               128 from level 7: u32 misses without a code, u32 with one
 *   receipt   u64 hlc, u64 log index, u32 seq, u32 content, u32 points, u32 version, u32
 *             final_after, u32 next, u16 treasure, u8 outcome
 *   claim     u32 receipt, u32 player, u32 uncertainty
 *   award     u32 receipt, u32 player, u32 rank, u32 uncertainty, u32 next
 *   received  u32 count, u32 next, u16 emoji
 *   given     16 bytes player, u16 hunt, u8 length, emoji, u32 count
 *
 * From level 3:
 *
 *   decision    u64 hlc, u64 log index, u32 of, u8 kind
 *   correction  u64 hlc, u32 player, u32 of, i32 points, u32 undone, u32 text, u8 kind (from
 *               LEVEL_ROLES, plus 16 times the author's role; from LEVEL_AS_OF, plus 64 if u64
 *               as_of follows; from LEVEL_SHOW_REASON, plus 8 if the reason is shown)
 *   text        one byte of the corrections' texts
 *
 * From level 12, and without a length in the head, so that a range without any has no trace of
 * them:
 *
 *   attempt     u64 hlc, u32 player, u32 cost, u16 treasure, u8 kind, text (answer_text_encode).
 *               Instead of the text, these kinds have (all but the first from level 14):
 *     photo     u32 seq, u16 days, u8 enum photo_row_state; if it is kept, the photo (photo_encode)
 *     timer     i64 start, first, last and finish, u64 the finish's stamp, u32 lag, u8 fixed
 *     times     i64 start, finish and paused, u32 seconds, u32 penalty, u64 log index
 *     sold out  nothing
 *
 * Not thread-safe. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_SNAPSHOT_H
#define CAIRN_CLUSTER_HUNT_ENGINE_SNAPSHOT_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bytes.h"
#include "cluster/base/status.h"
#include "cluster/hunt/engine.h"

#define PLAYER_HAS_DIVISION 0x8000

enum engine_list {
    ENGINE_PLAYERS,
    ENGINE_RECEIPTS,
    ENGINE_CLAIMS, /* pending */
    ENGINE_AWARDS,
    ENGINE_RECEIVED,
    ENGINE_GIVEN,     /* in the open epoch */
    ENGINE_DECISIONS, /* this and the following lists exist from LEVEL_CORRECTIONS */
    ENGINE_CORRECTIONS,
    ENGINE_TEXTS,
    ENGINE_ATTEMPTS,
    ENGINE_LISTS,
};

/* Returns the number of lists whose lengths a head of this level has. */
unsigned engine_lists(uint32_t level);

/* ---- Writing. */

/* Takes a copy-on-write view of all lists (base/cut.h). May return STATUS_NO_MEMORY. */
MUST_USE enum status engine_cut(struct engine *engine);
/* Releases the view, whether or not it was written completely. */
void engine_cut_end(struct engine *engine);

/* Returns true if a copy ran out of memory, which invalidates all further output. */
bool engine_cut_failed(const struct engine *engine);

#define ENGINE_HEAD_BYTES (2 * 8 + ENGINE_ATTEMPTS * 4)
void engine_put_head(const struct engine *engine, struct writer *writer);

/* These encode a hunt's current state. The size is 0 if the hunt is unknown. */
size_t engine_hunt_bytes(const struct engine *engine, uint16_t hunt);
void engine_put_hunt(const struct engine *engine, uint16_t hunt, struct writer *writer);

/* Returns the number of a list's elements that have not been written yet. */
uint32_t engine_cut_left(const struct engine *engine, enum engine_list list);

/* engine_put_block writes a list's next block, whose end depends only on the elements. */
#define ENGINE_BLOCK_BYTES_MAX (UINT32_C(240) << 10)
void engine_put_block(struct engine *engine, enum engine_list list, struct writer *writer);

/* ---- Restoring. The input is untrusted, so every value is validated. The engine must be new. The
 * head comes first, then the hunts, then the lists, each in order. These functions may return
 * STATUS_CORRUPT or STATUS_NO_MEMORY, after which the engine is unusable. */

struct engine_restore {
    struct engine *engine;         /* owned by the caller */
    uint32_t level;                /* the snapshot's level, which determines its layout */
    uint32_t ranges;               /* of the cluster */
    uint64_t settle_next;          /* the first epoch that the range has not settled */
    uint64_t last_hlc, last_index; /* the range's; nothing may be later */
    uint32_t expected[ENGINE_LISTS], restored[ENGINE_LISTS];
    uint32_t judging[HUNTS_MAX]; /* the active version; 0: none */
    uint64_t known_hunts;        /* bit mask of restored hunts */
};

MUST_USE enum status engine_restore_head(struct engine_restore *restore, struct reader *reader);
MUST_USE enum status engine_restore_hunt(struct engine_restore *restore, struct reader *reader);

/* These attach a hunt's active definition, whose version must match the snapshot's, and validate an
 * upcoming one, whose treasures must be known. The caller owns both, as with engine_activate. */
MUST_USE enum status engine_restore_active(struct engine_restore *restore, uint16_t hunt,
                                           uint32_t version, const struct definition *definition);
MUST_USE enum status engine_restore_upcoming(struct engine_restore *restore, uint16_t hunt,
                                             const struct definition *definition);

/* Restores one block, consuming the rest of the reader. */
MUST_USE enum status engine_restore_block(struct engine_restore *restore, enum engine_list list,
                                          struct reader *reader);

/* Validates the invariants between the lists, and rebuilds the derived data. */
MUST_USE enum status engine_restore_finish(struct engine_restore *restore);

#endif
