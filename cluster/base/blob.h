/* cluster/base/blob.h -- Immutable, reference-counted bytes. Any thread may hold and release a
 * reference, so a blob can be sent to a client while its owner drops it. */
#ifndef CAIRN_CLUSTER_BASE_BLOB_H
#define CAIRN_CLUSTER_BASE_BLOB_H

#include <stddef.h>
#include <stdint.h>

struct blob;

/* Copies the bytes, and returns the first reference. Returns NULL if out of memory. */
struct blob *blob_new(const void *data, size_t size);
/* Adds a reference, and returns the blob. */
struct blob *blob_hold(struct blob *blob);
/* Drops a reference; the last frees the blob. Accepts NULL. */
void blob_release(struct blob *blob);

const uint8_t *blob_data(const struct blob *blob);
size_t blob_size(const struct blob *blob);

/* Add and drop a loan: a reference of a reader, such as a response, rather than of an owner. */
void blob_lend(struct blob *blob);
void blob_return(struct blob *blob);
/* Returns true if only loans keep the blob in memory. */
bool blob_is_orphan(const struct blob *blob);

#endif
