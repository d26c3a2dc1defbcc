/* cluster/epochs/summary_internal.h -- Assembly of a summary, shared by building and decoding. */
#ifndef CAIRN_CLUSTER_EPOCHS_SUMMARY_INTERNAL_H
#define CAIRN_CLUSTER_EPOCHS_SUMMARY_INTERNAL_H

#include "cluster/epochs/summary.h"

#define SUMMARY_FREEZE_BYTES      (2 + 4 + 8)
#define SUMMARY_ENDINGS_BYTES_MAX (1 + HUNTS_MAX * (1 + 5))

/* Boards that are being collected. The draft owns the sections in `fresh`. It borrows the others
 * from the previous summary, so that an unchanged range touches no reference counts. */
struct summary_draft {
    struct summary_boards boards; /* only the flags, the counts and the lists */
    struct summary_section *hunts[HUNTS_MAX];
    struct summary_freeze freezes[HUNTS_MAX];
    struct summary_ending endings[HUNTS_MAX];
    struct summary_section *fresh[2 * HUNTS_MAX];
    uint32_t fresh_count;
};

void summary_draft_init(struct summary_draft *draft, bool named);
void summary_draft_fini(struct summary_draft *draft);

/* Writes nothing without `has_endings`. */
void summary_put_endings(const struct summary_boards *boards, struct writer *writer);

/* Parses the header and the ledger into a zeroed summary, and the header's count of hunts and its
 * version into *ret_boards. Returns false if they are invalid. */
bool summary_read_head(struct reader *reader, struct summary *summary,
                       struct summary_boards *ret_boards);

/* Returns a summary with the fields of `outline`, a copy of `head` and one reference, or NULL if
 * out of memory. It shares `shared` (optional) if that equals `boards`, and else copies those. */
struct summary *summary_assemble(const struct summary *outline, const uint8_t *head,
                                 const struct summary_boards *boards,
                                 struct summary_boards *shared);

#endif
