#include "node/peers/key_ring.h"

#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "node/base/token_file.h"

static enum status refuse(struct key_ring_fault *fault, enum status status, const char *path,
                          const char *why)
{
    (void)snprintf(fault->text, sizeof fault->text, "the key file %s %s", path, why);
    return status;
}

static enum status load_key(struct envelope_key *key, const char *path,
                            struct key_ring_fault *fault)
{
    char text[TOKEN_BYTES];
    const enum status status = token_file_read(text, path);
    if (status == STATUS_IO || status == STATUS_CONFLICT)
        return refuse(fault, status == STATUS_IO ? status : STATUS_INVALID, path,
                      token_file_refusal(status));
    size_t bytes = 0;
    const int failed = status != STATUS_OK
                           ? -1
                           : sodium_base642bin(key->bytes, sizeof key->bytes, text, strlen(text),
                                               NULL, &bytes, NULL, sodium_base64_VARIANT_ORIGINAL);
    sodium_memzero(text, sizeof text);
    if (failed != 0 || bytes != ENVELOPE_KEY_BYTES)
        return refuse(fault, STATUS_INVALID, path, "does not hold 32 bytes in Base64");
    key->id = envelope_key_id(key->bytes);
    return STATUS_OK;
}

enum status key_ring_load(struct envelope_keys *ret_ring, char *const *paths, uint32_t count,
                          struct key_ring_fault *fault)
{
    struct envelope_keys ring = {0};
    fault->file = 0;
    if (sodium_init() < 0)
        return refuse(fault, STATUS_IO, "", "cannot be used: libsodium does not start");
    if (count > ENVELOPE_KEYS_MAX) {
        fault->file = ENVELOPE_KEYS_MAX;
        (void)snprintf(fault->text, sizeof fault->text, "too many key files: %u (the limit is %d)",
                       count, ENVELOPE_KEYS_MAX);
        return STATUS_FULL;
    }
    for (uint32_t i = 0; i < count; i++) {
        fault->file = i;
        const enum status status = load_key(&ring.keys[i], paths[i], fault);
        if (status != STATUS_OK)
            return status;
        for (uint32_t j = 0; j < i; j++) {
            if (ring.keys[j].id == ring.keys[i].id)
                return refuse(fault, STATUS_INVALID, paths[i], "holds the same key as another");
        }
        ring.count++;
    }
    *ret_ring = ring;
    return STATUS_OK;
}
