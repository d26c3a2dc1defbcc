#include "cluster/hunt/definition_share.h"

#include <stdlib.h>

#include "cluster/base/check.h"

/* The value that is derived from an interned encoding. It remembers the last definition that was
 * made from it, so that only the first of a node's ranges does that work. These links hold no
 * reference: they would form cycles, and keep every later version alive. */
struct decoded_definition {
    struct definition *definition;
    struct decoded_definition *successor, *predecessor; /* NULL: none */
    struct amendment amendment; /* that made the successor; all zeros: definition_resumed() */
    uint64_t start_ms;
};

static void unlink_successor(struct decoded_definition *decoded)
{
    if (decoded == NULL || decoded->successor == NULL)
        return;
    decoded->successor->predecessor = NULL;
    decoded->successor = NULL;
}

static void free_decoded(void *derived)
{
    struct decoded_definition *decoded = derived;
    unlink_successor(decoded->predecessor);
    unlink_successor(decoded);
    decoded->definition->interned = NULL;
    definition_free(decoded->definition);
    free(decoded);
}

typedef enum status decode_fn(struct definition **ret_definition, const void *data, size_t size);

static enum status decode_once(decode_fn *decode, const void *encoding, size_t size)
{
    if (*intern_derived(encoding) != NULL)
        return STATUS_OK;
    struct decoded_definition *decoded = calloc(1, sizeof *decoded);
    if (decoded == NULL)
        return STATUS_NO_MEMORY;
    const enum status status = decode(&decoded->definition, encoding, size);
    if (status != STATUS_OK) {
        free(decoded);
        return status;
    }
    decoded->definition->interned = encoding;
    *intern_derived(encoding) = decoded;
    return STATUS_OK;
}

static enum status decode_shared(struct intern_pool *pool, decode_fn *decode,
                                 struct definition **ret_definition, const void *data, size_t size)
{
    const void *encoding = intern(pool, data, size, free_decoded);
    if (encoding == NULL)
        return STATUS_NO_MEMORY;
    const enum status status = decode_once(decode, encoding, size);
    if (status != STATUS_OK) {
        intern_release(encoding);
        return status;
    }
    const struct decoded_definition *decoded = *intern_derived(encoding);
    *ret_definition = decoded->definition;
    return STATUS_OK;
}

enum status definition_decode_shared(struct intern_pool *pool, struct definition **ret_definition,
                                     const void *data, size_t size)
{
    if (pool == NULL || size == 0)
        return definition_decode(ret_definition, data, size);
    return decode_shared(pool, definition_decode, ret_definition, data, size);
}

/* Frees a valid definition, and returns its shared equal. Returns NULL for NULL, or if out of
 * memory. */
static struct definition *share(struct intern_pool *pool, struct definition *definition)
{
    size_t size;
    uint8_t *data = definition != NULL ? definition_encoded(definition, &size) : NULL;
    struct definition *shared = NULL;
    if (data != NULL) {
        const enum status status =
            decode_shared(pool, definition_decode_valid, &shared, data, size);
        CHECK(status == STATUS_OK || status == STATUS_NO_MEMORY);
    }
    free(data);
    definition_free(definition);
    return shared;
}

/* Returns a new reference to the base's successor if it was made in this way, or else NULL. */
static struct definition *find_successor(const struct definition *base,
                                         const struct amendment *amendment, uint64_t start_ms)
{
    const struct decoded_definition *decoded = *intern_derived(base->interned);
    if (decoded->successor == NULL || decoded->start_ms != start_ms ||
        !amendment_equal(&decoded->amendment, amendment))
        return NULL;
    intern_hold(decoded->successor->definition->interned);
    return decoded->successor->definition;
}

/* Like share(), for a definition that was made from the base. */
static struct definition *share_successor(struct intern_pool *pool, const struct definition *base,
                                          const struct amendment *amendment, uint64_t start_ms,
                                          struct definition *made)
{
    struct definition *shared = share(pool, made);
    if (shared == NULL)
        return NULL;
    struct decoded_definition *from = *intern_derived(base->interned);
    struct decoded_definition *to = *intern_derived(shared->interned);
    unlink_successor(from);
    unlink_successor(to->predecessor);
    from->successor = to;
    to->predecessor = from;
    from->amendment = *amendment;
    from->start_ms = start_ms;
    return shared;
}

struct definition *definition_resumed_shared(struct intern_pool *pool,
                                             const struct definition *definition, uint64_t start_ms)
{
    static const struct amendment none;
    if (pool == NULL)
        return definition_resumed(definition, start_ms);
    struct definition *known = find_successor(definition, &none, start_ms);
    return known != NULL ? known
                         : share_successor(pool, definition, &none, start_ms,
                                           definition_resumed(definition, start_ms));
}

enum status definition_amend_shared(struct intern_pool *pool, const struct definition *base,
                                    const struct amendment *amendment, uint64_t start_ms,
                                    struct definition **ret_definition)
{
    if (pool == NULL)
        return definition_amend(base, amendment, start_ms, ret_definition);
    *ret_definition = find_successor(base, amendment, start_ms);
    if (*ret_definition != NULL)
        return STATUS_OK;
    struct definition *amended;
    const enum status status = definition_amend(base, amendment, start_ms, &amended);
    if (status != STATUS_OK)
        return status;
    *ret_definition = share_successor(pool, base, amendment, start_ms, amended);
    return *ret_definition != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}
