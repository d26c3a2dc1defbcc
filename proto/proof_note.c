#include "proto/proof_note.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "cluster/base/check.h"
#include "proto/base64.h"

#define TYPE_ED25519 1
#define CONTEXT      "CairnPrf"
#define DASH         "\xe2\x80\x94 " /* starts a signature line */

/* The offset after "cairn/", the cluster's 16 digits and "/". */
#define HUNT_AT 23

enum derived { DERIVED_SIGNING = 1, DERIVED_TAGS = 2 };

void proof_name_make(struct proof_name *name, uint64_t cluster, const struct name *hunt,
                     uint64_t first_epoch)
{
    const int length = snprintf(name->text, sizeof name->text, "cairn/%016" PRIx64 "/%s/%" PRIu64,
                                cluster, hunt->text, first_epoch);
    CHECK(length > HUNT_AT && length < (int)sizeof name->text);
}

bool proof_name_same_hunt(const struct proof_name *a, const struct proof_name *b)
{
    return strlen(a->text) > HUNT_AT && strlen(b->text) > HUNT_AT &&
           strcmp(a->text + HUNT_AT, b->text + HUNT_AT) == 0;
}

void proof_keys_derive(struct proof_keys *keys, const uint8_t secret[PROOF_SECRET_BYTES])
{
    uint8_t seed[crypto_sign_SEEDBYTES];
    (void)crypto_kdf_derive_from_key(seed, sizeof seed, DERIVED_SIGNING, CONTEXT, secret);
    (void)crypto_sign_seed_keypair(keys->public, keys->secret, seed);
    sodium_memzero(seed, sizeof seed);
    (void)crypto_kdf_derive_from_key(keys->tags, sizeof keys->tags, DERIVED_TAGS, CONTEXT, secret);
}

void proof_tag(uint8_t tag[PROOF_TAG_BYTES], const struct proof_keys *keys,
               const struct proof_name *name, const struct player_id *player)
{
    crypto_generichash_state state;
    const char *hunt = name->text + HUNT_AT;
    (void)crypto_generichash_init(&state, keys->tags, sizeof keys->tags, PROOF_TAG_BYTES);
    (void)crypto_generichash_update(&state, (const uint8_t *)hunt, strlen(hunt));
    (void)crypto_generichash_update(&state, (const uint8_t *)"\n", 1);
    (void)crypto_generichash_update(&state, player->bytes, sizeof player->bytes);
    (void)crypto_generichash_final(&state, tag, PROOF_TAG_BYTES);
}

/* --- Keys as text ----------------------------------------------------------------------------- */

static void key_id(uint8_t id[PROOF_KEY_ID_BYTES], const struct proof_name *name,
                   const uint8_t public[PROOF_PUBLIC_BYTES])
{
    static const uint8_t middle[2] = {'\n', TYPE_ED25519};
    crypto_hash_sha256_state state;
    uint8_t hash[crypto_hash_sha256_BYTES];
    (void)crypto_hash_sha256_init(&state);
    (void)crypto_hash_sha256_update(&state, (const uint8_t *)name->text, strlen(name->text));
    (void)crypto_hash_sha256_update(&state, middle, sizeof middle);
    (void)crypto_hash_sha256_update(&state, public, PROOF_PUBLIC_BYTES);
    (void)crypto_hash_sha256_final(&state, hash);
    memcpy(id, hash, PROOF_KEY_ID_BYTES);
}

void proof_key_write(char text[PROOF_KEY_TEXT_BYTES], const struct proof_key *key)
{
    uint8_t typed[1 + PROOF_PUBLIC_BYTES] = {TYPE_ED25519}, id[PROOF_KEY_ID_BYTES];
    char id_text[2 * sizeof id + 1], key_text[64];
    memcpy(typed + 1, key->public, sizeof key->public);
    key_id(id, &key->name, key->public);
    (void)sodium_bin2hex(id_text, sizeof id_text, id, sizeof id);
    (void)sodium_bin2base64(key_text, sizeof key_text, typed, sizeof typed,
                            sodium_base64_VARIANT_ORIGINAL);
    const int length =
        snprintf(text, PROOF_KEY_TEXT_BYTES, "%s+%s+%s", key->name.text, id_text, key_text);
    CHECK(length > 0 && length < PROOF_KEY_TEXT_BYTES);
}

/* Keys are pasted from emails and web pages: tolerate surrounding text, but no missing digit. */
enum status proof_key_read(struct proof_key *ret_key, const char *text)
{
    struct proof_key key = {0};
    const char *end = strchr(text, '+');
    const char *second = end != NULL ? strchr(end + 1, '+') : NULL;
    if (second == NULL || (size_t)(end - text) >= sizeof key.name.text || end - text <= HUNT_AT)
        return STATUS_INVALID;
    memcpy(key.name.text, text, (size_t)(end - text));
    uint8_t typed[1 + PROOF_PUBLIC_BYTES];
    size_t bytes;
    if (!base64_read(typed, sizeof typed, second + 1, strlen(second + 1),
                     sodium_base64_VARIANT_ORIGINAL, &bytes) ||
        bytes != sizeof typed)
        return STATUS_INVALID;
    memcpy(key.public, typed + 1, sizeof key.public);
    char again[PROOF_KEY_TEXT_BYTES];
    proof_key_write(again, &key);
    if (strcmp(again, text) != 0)
        return STATUS_INVALID;
    *ret_key = key;
    return STATUS_OK;
}

/* --- Signatures ------------------------------------------------------------------------------- */

size_t proof_sign(char line[PROOF_SIGNATURE_LINE_BYTES], const struct proof_keys *keys,
                  const struct proof_name *name, const void *text, size_t bytes)
{
    uint8_t both[PROOF_KEY_ID_BYTES + PROOF_SIGNATURE_BYTES];
    char encoded[128];
    key_id(both, name, keys->public);
    (void)crypto_sign_detached(both + PROOF_KEY_ID_BYTES, NULL, text, bytes, keys->secret);
    (void)sodium_bin2base64(encoded, sizeof encoded, both, sizeof both,
                            sodium_base64_VARIANT_ORIGINAL);
    const int length =
        snprintf(line, PROOF_SIGNATURE_LINE_BYTES, DASH "%s %s\n", name->text, encoded);
    CHECK(length > 0 && length < PROOF_SIGNATURE_LINE_BYTES);
    return (size_t)length;
}

bool proof_signed(const char *line, size_t length, const uint8_t public[PROOF_PUBLIC_BYTES],
                  const struct proof_name *name, const void *text, size_t bytes)
{
    const size_t name_bytes = strlen(name->text), dash_bytes = strlen(DASH);
    const size_t before = dash_bytes + name_bytes + 1;
    if (length <= before || memcmp(line, DASH, dash_bytes) != 0 ||
        memcmp(line + dash_bytes, name->text, name_bytes) != 0 || line[before - 1] != ' ')
        return false;
    uint8_t both[PROOF_KEY_ID_BYTES + PROOF_SIGNATURE_BYTES], id[PROOF_KEY_ID_BYTES];
    size_t both_bytes;
    if (!base64_read(both, sizeof both, line + before, length - before,
                     sodium_base64_VARIANT_ORIGINAL, &both_bytes) ||
        both_bytes != sizeof both)
        return false;
    key_id(id, name, public);
    return memcmp(both, id, sizeof id) == 0 &&
           crypto_sign_verify_detached(both + PROOF_KEY_ID_BYTES, text, bytes, public) == 0;
}

size_t proof_checkpoint_write(char text[PROOF_CHECKPOINT_BYTES], const struct proof_name *name,
                              const struct proof_tree *tree)
{
    uint8_t root[PROOF_HASH_BYTES];
    char encoded[64];
    proof_tree_root(tree, root);
    (void)sodium_bin2base64(encoded, sizeof encoded, root, sizeof root,
                            sodium_base64_VARIANT_ORIGINAL);
    const int length = snprintf(text, PROOF_CHECKPOINT_BYTES, "%s\n%" PRIu64 "\n%s\n", name->text,
                                tree->count, encoded);
    CHECK(length > 0 && length < PROOF_CHECKPOINT_BYTES);
    return (size_t)length;
}
