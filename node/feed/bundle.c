#include "node/feed/bundle.h"

#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

/* Space for up to eight hex digits and CR LF, right-aligned. */
#define FRONT_BYTES 10
#define BACK_BYTES  2

struct bundle {
    atomic_uint references;
    size_t front; /* offset of the chunk header in `data` */
    size_t bytes; /* of the text */
    char data[];
};

struct bundle *bundle_new(const char *text, size_t bytes)
{
    static const char back[BACK_BYTES] = {'\r', '\n'};
    char size[FRONT_BYTES + 1];
    CHECK(bytes > 0); /* an empty chunk would end the body */
    CHECK(bytes <= UINT32_MAX);
    struct bundle *bundle = malloc(sizeof *bundle + FRONT_BYTES + bytes + BACK_BYTES);
    if (bundle == NULL)
        return NULL;
    const int used = snprintf(size, sizeof size, "%zx\r\n", bytes);
    CHECK(used > 0);
    CHECK(used <= FRONT_BYTES);
    atomic_init(&bundle->references, 1);
    bundle->front = FRONT_BYTES - (size_t)used;
    bundle->bytes = bytes;
    memcpy(bundle->data + bundle->front, size, (size_t)used);
    memcpy(bundle->data + FRONT_BYTES, text, bytes);
    memcpy(bundle->data + FRONT_BYTES + bytes, back, sizeof back);
    return bundle;
}

struct bundle *bundle_share(struct bundle *bundle)
{
    (void)atomic_fetch_add_explicit(&bundle->references, 1, memory_order_relaxed);
    return bundle;
}

void bundle_release(struct bundle *bundle)
{
    if (bundle != NULL &&
        atomic_fetch_sub_explicit(&bundle->references, 1, memory_order_acq_rel) == 1)
        free(bundle);
}

struct bundle_span bundle_span(const struct bundle *bundle, bool chunked)
{
    if (!chunked)
        return (struct bundle_span){bundle->data + FRONT_BYTES, bundle->bytes};
    return (struct bundle_span){bundle->data + bundle->front,
                                FRONT_BYTES - bundle->front + bundle->bytes + BACK_BYTES};
}
