#include "node/peers/key_ring.h"

#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "node/base/token_file.h"

#define NO_KEY "does not hold 32 bytes in Base64"

static enum status refuse(struct key_ring_fault *fault, enum status status,
                          const struct secret_source *source, const char *why)
{
    if (source->value != NULL)
        (void)snprintf(fault->text, sizeof fault->text, "%s", why);
    else
        (void)snprintf(fault->text, sizeof fault->text, "the key file %s %s", source->name, why);
    return status;
}

static enum status add_key(struct envelope_keys *ring, const char *text,
                           const struct secret_source *source, struct key_ring_fault *fault)
{
    if (ring->count == ENVELOPE_KEYS_MAX)
        return refuse(fault, STATUS_FULL, source, "holds one key too many");
    struct envelope_key *key = &ring->keys[ring->count];
    size_t bytes = 0;
    if (sodium_base642bin(key->bytes, sizeof key->bytes, text, strlen(text), NULL, &bytes, NULL,
                          sodium_base64_VARIANT_ORIGINAL) != 0 ||
        bytes != ENVELOPE_KEY_BYTES)
        return refuse(fault, STATUS_INVALID, source, NO_KEY);
    key->id = envelope_key_id(key->bytes);
    for (uint32_t i = 0; i < ring->count; i++) {
        if (ring->keys[i].id == key->id)
            return refuse(fault, STATUS_INVALID, source,
                          source->value != NULL ? "holds the same key twice"
                                                : "holds the same key as another");
    }
    ring->count++;
    return STATUS_OK;
}

static enum status add_source(struct envelope_keys *ring, const struct secret_source *source,
                              struct key_ring_fault *fault)
{
    struct token_list texts = {.count = 1};
    enum status status = source->value != NULL ? token_list_read(&texts, source)
                                               : token_read_first(texts.tokens[0], source);
    if (status == STATUS_INVALID || status == STATUS_TOO_LARGE)
        status = refuse(fault, STATUS_INVALID, source, NO_KEY);
    else if (status != STATUS_OK)
        status =
            refuse(fault, status == STATUS_IO || status == STATUS_FULL ? status : STATUS_INVALID,
                   source, token_file_refusal(status));
    for (uint32_t i = 0; i < texts.count && status == STATUS_OK; i++)
        status = add_key(ring, texts.tokens[i], source, fault);
    sodium_memzero(&texts, sizeof texts);
    return status;
}

enum status key_ring_load(struct envelope_keys *ret_ring, const struct secret_source *sources,
                          uint32_t count, struct key_ring_fault *fault)
{
    struct envelope_keys ring = {0};
    fault->source = 0;
    if (sodium_init() < 0) {
        (void)snprintf(fault->text, sizeof fault->text, "cannot initialise libsodium");
        return STATUS_IO;
    }
    if (count > ENVELOPE_KEYS_MAX) {
        fault->source = ENVELOPE_KEYS_MAX;
        (void)snprintf(fault->text, sizeof fault->text, "too many key files: %u (the limit is %d)",
                       count, ENVELOPE_KEYS_MAX);
        return STATUS_FULL;
    }
    enum status status = STATUS_OK;
    for (uint32_t i = 0; i < count && status == STATUS_OK; i++) {
        fault->source = i;
        status = add_source(&ring, &sources[i], fault);
    }
    if (status == STATUS_OK)
        *ret_ring = ring;
    sodium_memzero(&ring, sizeof ring);
    return status;
}
