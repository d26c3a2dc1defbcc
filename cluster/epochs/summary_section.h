/* cluster/epochs/summary_section.h -- One hunt's board in an epoch summary, in its canonical
 * encoding (summary.h has the layout). The section of a frozen board also has its awards.
 *
 * A section is immutable and its reference count is atomic. A range's summaries share it for as
 * long as the board does not change. */
#ifndef CAIRN_CLUSTER_EPOCHS_SUMMARY_SECTION_H
#define CAIRN_CLUSTER_EPOCHS_SUMMARY_SECTION_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/status.h"
#include "cluster/hunt/board.h"
#include "cluster/hunt/definition.h"

struct engine;

#define SECTION_DIVIDED 2 /* shares a byte with enum ties */

struct summary_section {
    atomic_uint references;
    uint16_t hunt;
    enum ties ties;
    bool named;   /* each entry is followed by a name, which may be empty */
    bool divided; /* and then by a division's id, likewise */
    uint32_t players, entries, buckets;
    uint32_t treasures;                          /* with awards; 0 unless the board is frozen */
    size_t entries_at, buckets_at, treasures_at; /* offsets into `bytes` */
    uint64_t digest;                             /* hash_bytes() of `bytes` */
    size_t size;
    uint8_t bytes[];
};

struct summary_source {
    uint16_t hunt;
    enum ties ties;
    struct board *board;
    const uint32_t *awards; /* of a frozen board: TREASURE_NUMBERS_MAX counts, by number */
    bool unchanged;         /* the board and its names are as in the range's previous summary */
};

/* Encodes a board, with one reference for the caller. `names` is the source of the players' names
 * and divisions, or NULL to omit them. Sorts the board's top list in place. Returns NULL if out of
 * memory. */
struct summary_section *summary_section_build(const struct summary_source *source,
                                              const struct engine *names);

/* Reads a section from untrusted bytes, with one reference for the caller. Before allocating,
 * checks every rule of the layout and that the top list matches the top of the histogram. Returns
 * STATUS_INVALID or STATUS_NO_MEMORY. */
MUST_USE enum status summary_section_read(struct summary_section **ret_section,
                                          struct reader *reader, bool named, bool frozen);

struct summary_section *summary_section_hold(struct summary_section *section);
void summary_section_release(struct summary_section *section);

/* Compares the contents; either may be NULL. Takes constant time unless they are equal copies. */
bool summary_section_equal(const struct summary_section *a, const struct summary_section *b);

/* Adds the awards of a frozen board to `awards`, which is indexed by treasure number. */
void summary_add_awards(const struct summary_section *section,
                        uint32_t awards[TREASURE_NUMBERS_MAX]);

/* Iterator over a section's buckets (ascending score) or entries (best first). Hold the section
 * while using the cursor or its `name`. The summary_next_ functions return false at the end. */
struct summary_cursor {
    struct reader reader;
    uint32_t range;
    uint32_t left;
    int64_t score; /* of the previous bucket */
    bool named, divided;
    uint8_t name_bytes, division_bytes; /* of the last entry; 0: it has none */
    const char *name, *division;        /* not NUL-terminated */
};
void summary_buckets(struct summary_cursor *cursor, const struct summary_section *section);
bool summary_next_bucket(struct summary_cursor *cursor, struct board_bucket *ret_bucket);
/* `range` is that of the summary. */
void summary_entries(struct summary_cursor *cursor, const struct summary_section *section,
                     uint32_t range);
bool summary_next_entry(struct summary_cursor *cursor, struct board_entry *ret_entry);

#endif
