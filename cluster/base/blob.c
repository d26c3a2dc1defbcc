#include "cluster/base/blob.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

struct blob {
    atomic_size_t references;
    size_t size;
    uint8_t data[];
};

struct blob *blob_new(const void *data, size_t size)
{
    struct blob *blob = malloc(sizeof *blob + size);
    if (blob == NULL)
        return NULL;
    atomic_init(&blob->references, 1);
    blob->size = size;
    memcpy(blob->data, data, size);
    return blob;
}

struct blob *blob_hold(struct blob *blob)
{
    blob->references++;
    return blob;
}

void blob_release(struct blob *blob)
{
    if (blob != NULL && --blob->references == 0)
        free(blob);
}

const uint8_t *blob_data(const struct blob *blob)
{
    return blob->data;
}

size_t blob_size(const struct blob *blob)
{
    return blob->size;
}

bool blob_is_shared(const struct blob *blob)
{
    return blob->references > 1;
}
