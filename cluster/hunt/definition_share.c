#include "cluster/hunt/definition_share.h"

#include <stdlib.h>

#include "cluster/base/check.h"

/* The value that is derived from an interned encoding. */
struct decoded_definition {
    struct definition *definition;
    struct definition *resumed; /* a reference to its last resumed form; NULL: none */
    uint64_t resumed_ms;
};

static void free_decoded(void *derived)
{
    struct decoded_definition *decoded = derived;
    decoded->definition->interned = NULL;
    definition_free(decoded->definition);
    definition_free(decoded->resumed);
    free(decoded);
}

static enum status decode_once(const void *encoding, size_t size)
{
    if (*intern_derived(encoding) != NULL)
        return STATUS_OK;
    struct decoded_definition *decoded = calloc(1, sizeof *decoded);
    if (decoded == NULL)
        return STATUS_NO_MEMORY;
    const enum status status = definition_decode(&decoded->definition, encoding, size);
    if (status != STATUS_OK) {
        free(decoded);
        return status;
    }
    decoded->definition->interned = encoding;
    *intern_derived(encoding) = decoded;
    return STATUS_OK;
}

enum status definition_decode_shared(struct intern_pool *pool, struct definition **ret_definition,
                                     const void *data, size_t size)
{
    if (pool == NULL || size == 0)
        return definition_decode(ret_definition, data, size);
    const void *encoding = intern(pool, data, size, free_decoded);
    if (encoding == NULL)
        return STATUS_NO_MEMORY;
    const enum status status = decode_once(encoding, size);
    if (status != STATUS_OK) {
        intern_release(encoding);
        return status;
    }
    const struct decoded_definition *decoded = *intern_derived(encoding);
    *ret_definition = decoded->definition;
    return STATUS_OK;
}

/* Frees a valid definition, and returns its shared equal. Returns NULL for NULL, or if out of
 * memory. */
static struct definition *share(struct intern_pool *pool, struct definition *definition)
{
    size_t size;
    uint8_t *data = definition != NULL ? definition_encoded(definition, &size) : NULL;
    struct definition *shared = NULL;
    if (data != NULL) {
        const enum status status = definition_decode_shared(pool, &shared, data, size);
        CHECK(status == STATUS_OK || status == STATUS_NO_MEMORY);
    }
    free(data);
    definition_free(definition);
    return shared;
}

struct definition *definition_resumed_shared(struct intern_pool *pool,
                                             const struct definition *definition, uint64_t start_ms)
{
    /* Without a shift the result would be the definition, which must not refer to itself. */
    if (pool == NULL || definition->paused_at_ms == 0)
        return definition_resumed(definition, start_ms);
    struct decoded_definition *decoded = *intern_derived(definition->interned);
    if (decoded->resumed == NULL || decoded->resumed_ms != start_ms) {
        definition_free(decoded->resumed);
        decoded->resumed = share(pool, definition_resumed(definition, start_ms));
        decoded->resumed_ms = start_ms;
    }
    if (decoded->resumed != NULL)
        intern_hold(decoded->resumed->interned);
    return decoded->resumed;
}
