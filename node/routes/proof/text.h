/* node/routes/proof/text.h -- The signed text of a hunt's list of winners (proto/proof_list.h).
 *
 * A text is immutable, and all responses share its memory. When there are new winners, a worker
 * thread builds a longer text from it. */
#ifndef CAIRN_NODE_ROUTES_PROOF_TEXT_H
#define CAIRN_NODE_ROUTES_PROOF_TEXT_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

#include "proto/proof_list.h"

struct proof_text {
    char *data; /* lines, checkpoint and signature */
    size_t bytes, lines_bytes;
    uint64_t digest; /* hash of `data`, for the ETag */
    void *gzip;
    size_t gzip_bytes;
    struct proof_tree tree; /* Merkle tree of the lines */
    atomic_uint users;      /* reference count */
    atomic_bool dropped;    /* by the cache, so that only responses keep it */
};

/* Add and drop a reference. Both accept NULL, on any thread. */
struct proof_text *proof_text_share(struct proof_text *text);
void proof_text_release(struct proof_text *text);

/* The input for the next text. */
struct proof_news {
    struct proof_name name;
    struct proof_keys keys;
    const struct proof_text *before; /* NULL for the first text */
    struct proof_entry *entries;     /* awards, then voids */
    size_t won, voids;               /* the number of each */
    atomic_bool cancelled;           /* set by another thread to cancel the work */
};

/* Builds the text (one reference) on any thread. Returns NULL if out of memory or cancelled. */
struct proof_text *proof_text_write(struct proof_news *news);

#endif
