/* cluster/ranges/version_record.h -- The body of a VERSION record: a version of a hunt, with what
 * the range needs to know about the versions that it has skipped.
 *
 *   u32 resumed, u8 form, then
 *     form 0   u16 treasures, u64 first epoch of each, the definition's canonical form
 *     form 1   an amendment (hunt/amendment.h) */
#ifndef CAIRN_CLUSTER_RANGES_VERSION_RECORD_H
#define CAIRN_CLUSTER_RANGES_VERSION_RECORD_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/hunt/amendment.h"
#include "cluster/values/record.h"

/* The most that a VERSION record is larger than the DEFINE record of the same definition, which
 * lacks the instance. */
#define VERSION_RECORD_OVERHEAD_MAX (64 + TREASURES_MAX * 8)

#define VERSION_AMENDED_BYTES (4 + 1 + AMENDMENT_BYTES)

struct version_body {
    uint32_t resumed; /* the newest pause that this or an earlier version has ended; 0: none */
    struct amendment amendment; /* if its base is 0, the following fields are set instead */
    uint16_t treasure_count;
    uint64_t first_epochs[TREASURES_MAX]; /* in the definition's order; none after the record's */
    const uint8_t *definition;            /* points into the record */
    size_t definition_bytes;
};

void version_body_encode_amended(uint32_t resumed, const struct amendment *amendment,
                                 uint8_t body[VERSION_AMENDED_BYTES]);

/* Sets the body of a record whose epoch is set. `first_epochs` is indexed by treasure number; 0
 * stands for the record's epoch. Returns the body, which the caller must free, or NULL if out
 * of memory. */
uint8_t *version_body_encode_whole(struct record *record, uint32_t resumed,
                                   const struct definition *definition,
                                   const uint64_t first_epochs[TREASURE_NUMBERS_MAX]);

/* Returns false if the body is malformed. The definition is not decoded. */
bool version_body_decode(struct version_body *body, const struct record *record);

#endif
