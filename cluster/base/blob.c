#include "cluster/base/blob.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

/* Owners and loans are counted in the two halves of one word, so one atomic operation sees both. */
#define OWNER (UINT64_C(1) << 32)
#define LOAN  UINT64_C(1)

struct blob {
    _Atomic uint64_t references;
    size_t size;
    uint8_t data[];
};

struct blob *blob_new(const void *data, size_t size)
{
    struct blob *blob = malloc(sizeof *blob + size);
    if (blob == NULL)
        return NULL;
    atomic_init(&blob->references, OWNER);
    blob->size = size;
    memcpy(blob->data, data, size);
    return blob;
}

struct blob *blob_hold(struct blob *blob)
{
    blob->references += OWNER;
    return blob;
}

static void drop(struct blob *blob, uint64_t reference)
{
    if (atomic_fetch_sub(&blob->references, reference) == reference)
        free(blob);
}

void blob_release(struct blob *blob)
{
    if (blob != NULL)
        drop(blob, OWNER);
}

const uint8_t *blob_data(const struct blob *blob)
{
    return blob->data;
}

size_t blob_size(const struct blob *blob)
{
    return blob->size;
}

void blob_lend(struct blob *blob)
{
    blob->references += LOAN;
}

void blob_return(struct blob *blob)
{
    drop(blob, LOAN);
}

bool blob_is_orphan(const struct blob *blob)
{
    return blob->references < OWNER;
}
