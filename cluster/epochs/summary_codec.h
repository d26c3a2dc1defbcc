/* cluster/epochs/summary_codec.h -- The two encodings of an epoch summary: the canonical one
 * (summary.h) and, from LEVEL_SUMMARY_DIGESTS on, a delta against a base, which is a summary of the
 * same range that the reader has. So a hunt that has not changed is not encoded or sent again, and
 * the merge shares it with the previous epoch (global_board.h).
 *
 *    0  u16  SUMMARY_DELTA
 *    2  u64  the base's last epoch
 *   10  u64  the digest of the base's boards
 *   18  u64  the summary's digest
 *   26  u8   1 if the boards equal the base's, else 0
 *   27       the header and ledger, as in the canonical layout
 *            unless the boards are equal: the rest of the canonical layout, in which a section
 *            that equals the base's is only u16 hunt, u8 SUMMARY_SAME
 *
 * The base is identified by its epoch. The digests only detect replicas that have diverged, so a
 * collision of hashes cannot change a board. A summary can be its own base: that delta announces it
 * to a reader that computes it too. */
#ifndef CAIRN_CLUSTER_EPOCHS_SUMMARY_CODEC_H
#define CAIRN_CLUSTER_EPOCHS_SUMMARY_CODEC_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/epochs/summary.h"

#define SUMMARY_DELTA       3
#define SUMMARY_DELTA_BYTES 27
#define SUMMARY_SAME        255

/* In these functions a NULL `base` selects the canonical encoding. */
size_t summary_encoded_size(const struct summary *summary, const struct summary *base);
/* Copies `size` bytes of the encoding from `offset` on, which must lie within it. */
void summary_encode(const struct summary *summary, const struct summary *base, size_t offset,
                    uint8_t *ret_bytes, size_t size);

/* Returns hash_bytes() of the canonical encoding. The first call reads all of it. */
uint64_t summary_canonical_digest(struct summary *summary);
/* Returns hash_bytes() of the live boards' part of the canonical encoding. */
uint64_t summary_hunts_digest(const struct summary *summary);

/* The start of an encoded summary, which is enough to find its base. */
struct summary_preview {
    uint32_t range;
    uint64_t from, through;
    bool delta; /* otherwise the rest is zero */
    uint64_t digest;
    uint64_t base_epoch, base_digest;
    bool same_boards;
};

/* Returns false if that much is missing or malformed. The values are not validated. */
bool summary_preview(struct summary_preview *ret_preview, const void *data, size_t size);

/* Returns true if `summary` (optional) ends with `epoch`, and its boards have this digest. */
bool summary_is_base(const struct summary *summary, uint64_t epoch, uint64_t boards_digest);

/* Decodes untrusted bytes in either encoding into a summary with one reference. A delta needs its
 * base. For the canonical encoding `base` is optional, and saves validating and storing the
 * sections that it has too. Returns STATUS_INVALID or STATUS_NO_MEMORY. */
MUST_USE enum status summary_decode(struct summary **ret_summary, const struct summary *base,
                                    const void *data, size_t size);

#endif
