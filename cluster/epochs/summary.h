/* cluster/epochs/summary.h -- Epoch summary: one range's boards and ledger for a run of closed
 * epochs.
 *
 * A summary depends only on the range's log, so every replica produces the same bytes. One close,
 * and so one summary, covers a run of epochs with the same active hunt versions and no activity
 * after the first epoch. Boards are cumulative, so a summary supersedes its range's older ones. The
 * ledger belongs to the first epoch; those of the other epochs are empty and have the same settled_
 * values.
 *
 * The summary carries each hunt's tie rule, because the merging node may learn of a version only
 * after epochs were closed under it. No run crosses the epoch in which a version becomes active in
 * its range, so an epoch's board does not depend on where the runs end. The ranges of one epoch may
 * have different versions of a hunt, or lack it.
 *
 * Canonical layout (little-endian; varints are shortest-form LEB128):
 *
 *    0  u16  version: SUMMARY_VERSION, or SUMMARY_NAMED if players of the range have names or
 *            divisions; plus SUMMARY_ENDINGS from LEVEL_ENDED_LISTS on
 *    2  u16  hunts
 *    4  u32  range
 *    8  u64  first epoch of the run
 *   16  u64  last epoch of the run
 *   24  u64  the range's last HLC when it closed
 *   32  u32  ledger size; 0 is the only encoding of an empty ledger with nothing settled
 *   36       the ledger (ledger.h); its settled_through is below the first epoch
 *            with SUMMARY_ENDINGS: u8 hunts that have ended, each by rising number: u8 hunt, varint
 *              version, above 0
 *            for each hunt, by rising number:
 *              u16 number, u8 ties (0 while no version is active; from LEVEL_DIVISIONS, plus
 *                SECTION_DIVIDED if an entry has a division), varint players
 *              varint entries, each: varint score, u64 hlc, 16 bytes player, and for
 *                SUMMARY_NAMED u8 length and the name; for SECTION_DIVIDED likewise the division;
 *                the best min(players that have scored, BOARD_TOP), ordered by board_entry_compare
 *              varint buckets, each: varint gap (score - previous score - 1; first: the score),
 *                varint players, above 0
 *            from LEVEL_FROZEN_FIXED on, and only if a hunt's active version has `frozen_at`:
 *              u8 freezes, above 0; for each, by rising hunt:
 *                u16 hunt, u32 version, u64 last public epoch; and once that epoch is closed:
 *                the frozen board (hunt/engine_frozen.h), laid out as a hunt is above
 *                varint treasures, each: u16 number (rising), varint awards, above 0
 *
 * In memory the bytes are not contiguous. Each board is a section of its own, and a summary shares
 * with its predecessor the sections that have not changed, or the whole list of them.
 * summary_codec.h reads and writes the canonical layout, and a delta that omits those sections.
 *
 * A summary is immutable and its reference count is atomic, so any thread may hold one. */
#ifndef CAIRN_CLUSTER_EPOCHS_SUMMARY_H
#define CAIRN_CLUSTER_EPOCHS_SUMMARY_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/epochs/ledger.h"
#include "cluster/epochs/summary_section.h"

#define SUMMARY_VERSION      1
#define SUMMARY_NAMED        2 /* names require LEVEL_PLAYER_COMMANDS */
#define SUMMARY_ENDINGS      4
#define SUMMARY_HEADER_BYTES 36

/* The hunts whose results in the range are complete (ranges/range_closing.h). A board is final if
 * all its summaries have the hunt with the same version. */
struct summary_endings {
    uint32_t count;
    struct summary_ending {
        uint32_t hunt;
        uint32_t version; /* the newest that the range has logged */
    } list[HUNTS_MAX];    /* sorted by hunt */
};

/* A hunt whose active version has `frozen_at`. */
struct summary_freeze {
    uint16_t hunt;
    uint32_t version;
    uint64_t last;                 /* the last public epoch */
    struct summary_section *board; /* NULL until that epoch is closed */
};

/* Everything after the ledger. */
struct summary_boards {
    atomic_uint references;
    bool named;
    bool has_endings; /* SUMMARY_ENDINGS */
    uint32_t hunt_count, freeze_count, ending_count;
    const struct summary_ending *endings;
    struct summary_section **hunts; /* sorted by number */
    struct summary_freeze *freezes; /* sorted by hunt */
    uint32_t players_max;           /* of any one section */
    uint64_t digest;                /* of the endings, freezes and sections' digests */
    size_t size;                    /* in the canonical layout */
};

struct summary {
    atomic_uint references;
    uint32_t range;
    uint64_t from, through; /* epochs, inclusive */
    uint64_t last_hlc;
    bool settled_any; /* these three are copied from the ledger */
    uint64_t settled_through, settled_digest;
    uint32_t ledger_bytes; /* encoded size; starts at SUMMARY_HEADER_BYTES in `head` */
    uint32_t ledger_hunts; /* 0: no claims or reactions */
    size_t ledger_memory;  /* bytes that summary_ledger() allocates */
    struct summary_boards *boards;
    uint64_t digest;                   /* of `head` and the boards' digest */
    _Atomic uint64_t canonical_digest; /* cache of summary_canonical_digest(); 0: empty */
    size_t size;                       /* in the canonical layout */
    size_t encoded_bytes;              /* of the sections that summary_build() had to encode */
    uint8_t *head;                     /* the encoded header and ledger */
};

struct summary_freeze_source {
    uint32_t version;
    uint64_t last;
    struct summary_source source; /* its board and awards are NULL until `last` is closed */
};

struct summary_input {
    uint32_t range;         /* below RANGES_MAX */
    uint64_t from, through; /* epochs; through below UINT64_MAX */
    uint64_t last_hlc;
    const struct summary_source *sources;        /* all of the range's hunts, sorted */
    uint32_t count;                              /* of sources, at most HUNTS_MAX */
    const struct summary_freeze_source *freezes; /* sorted */
    uint32_t freeze_count;
    const struct summary_endings *endings; /* NULL below LEVEL_ENDED_LISTS */
    const struct ledger *ledger;           /* of `from`; NULL: empty, nothing settled */
    const struct engine *engine;           /* source of player names; NULL: none */
    const struct summary *previous;        /* of the range, to share sections with; NULL: none */
};

/* Builds a summary with one reference, owned by the caller. Sorts the boards' top lists in place
 * and otherwise leaves them unchanged. Returns NULL if out of memory. */
struct summary *summary_build(const struct summary_input *input);

struct summary *summary_hold(struct summary *summary);
void summary_release(struct summary *summary);

/* Returns true if both have the same canonical bytes. */
bool summary_equal(const struct summary *a, const struct summary *b);
bool summary_boards_equal(const struct summary_boards *a, const struct summary_boards *b);

/* Returns the memory that the summary does not share with `previous`, which may be NULL. */
size_t summary_memory(const struct summary *summary, const struct summary *previous);

/* Decodes the first epoch's ledger into one heap block; release it with free(). Can return
 * STATUS_NO_MEMORY. */
MUST_USE enum status summary_ledger(const struct summary *summary, struct ledger **ret_ledger);

/* Returns NULL if the hunt has no `frozen_at`, or the range is below LEVEL_FROZEN_FIXED. */
const struct summary_freeze *summary_freeze(const struct summary *summary, uint16_t hunt);

/* These return the section of the hunt's live or frozen board. They return NULL if there is none,
 * or if `summary` is NULL. */
struct summary_section *summary_hunt(const struct summary *summary, uint16_t hunt);
struct summary_section *summary_frozen_hunt(const struct summary *summary, uint16_t hunt);

#endif
