/* tests/lib/summary_bytes.h -- A summary's encoding in one block, for tests. */
#ifndef CAIRN_TESTS_LIB_SUMMARY_BYTES_H
#define CAIRN_TESTS_LIB_SUMMARY_BYTES_H

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/epochs/summary_codec.h"

/* Returns summary_encoded_size() bytes, for the caller to free. */
static inline uint8_t *summary_bytes(const struct summary *summary, const struct summary *base)
{
    const size_t size = summary_encoded_size(summary, base);
    uint8_t *bytes = malloc(size);
    CHECK(bytes != NULL);
    summary_encode(summary, base, 0, bytes, size);
    return bytes;
}

/* Returns the summary as a reader that has `base` (optional) decodes it. */
static inline struct summary *summary_round_trip(const struct summary *summary,
                                                 const struct summary *base)
{
    struct summary *read;
    uint8_t *bytes = summary_bytes(summary, base);
    CHECK(summary_decode(&read, base, bytes, summary_encoded_size(summary, base)) == STATUS_OK);
    CHECK(summary_equal(read, summary) && read->size == summary->size);
    free(bytes);
    return read;
}

#endif
