/* node/photos/collector_pass.h -- One pass of the collector (collector.h): a comparison of the
 * store's objects with the rows that name photos.
 *
 * The caller adds every page of the rows, and sweeps. If rows then lack their object, it reads all
 * pages again to find out which, and may copy each page's from another store. A row that is in both
 * readings had its object throughout the listing in between, unless that is really lost.
 *
 * A pass keeps eight bytes per row, and nothing per object. The functions that take a store block.
 * One thread at a time. */
#ifndef CAIRN_NODE_PHOTOS_COLLECTOR_PASS_H
#define CAIRN_NODE_PHOTOS_COLLECTOR_PASS_H

#include "cluster/query.h"
#include "node/photos/photo_store.h"

struct collector_pass {
    /* Hashes of the rows' keys; the lowest bit says that the object was listed. A collision can
     * only keep an object. */
    uint64_t *rows;
    size_t count, capacity;
    uint64_t applied; /* the lowest of all pages */
    bool complete;    /* the last page has been added */

    uint64_t unlisted; /* rows whose object the sweep did not see */
    uint64_t deleted, copied, missing;
    struct photo_error error; /* the store's; "": none */

    struct photo_key *wanted; /* the last checked page's rows that are to be copied */
    uint32_t wanted_count;
};

void collector_pass_init(struct collector_pass *pass);
void collector_pass_fini(struct collector_pass *pass);

/* Adds the next page of QUERY_PHOTOS for all hunts. Returns false if out of memory. */
MUST_USE bool collector_pass_add(struct collector_pass *pass, const struct list_answer *page);

/* Lists the store. If `deletes`, it deletes each temporary file, and each object without a row,
 * that no claim can name any more. The pass must be complete. Stops at the first error. */
void collector_pass_sweep(struct collector_pass *pass, struct photo_store *store, bool deletes);

/* Takes a page of the second reading. Its rows without an object become `wanted` if `copies`, and
 * are otherwise counted as missing. Returns false if out of memory. */
MUST_USE bool collector_pass_check(struct collector_pass *pass, const struct list_answer *page,
                                   bool copies);

/* Copies the wanted objects. Those that the source lacks, or that are damaged there, are missing.
 * After any other error, so are the rest. */
void collector_pass_copy(struct collector_pass *pass, struct photo_store *source,
                         struct photo_store *store, struct photo_error *ret_source_error);

#endif
