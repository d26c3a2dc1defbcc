#include "node/photos/photo_store.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <openssl/evp.h>

#include "cluster/base/check.h"
#include "node/config/config.h"
#include "node/photos/store_backend.h"

#define KEY_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"

/* --- Keys ------------------------------------------------------------------------------------- */

/* Returns the end of the folder or the name that begins here, or NULL if there is none. */
static const char *skip_part(const char *text)
{
    const size_t length = strspn(text, KEY_LETTERS);
    return length > 0 && text[0] != '.' ? text + length : NULL;
}

static bool is_key(const char *text)
{
    const char *slash = skip_part(text);
    const char *end = slash != NULL && *slash == '/' ? skip_part(slash + 1) : NULL;
    return end != NULL && *end == '\0' && end - text < PHOTO_KEY_BYTES;
}

void photo_key_format(char key[PHOTO_KEY_BYTES], uint64_t instance, const struct photo_id *id)
{
    char text[PHOTO_ID_LENGTH + 1];
    photo_id_format(text, id);
    (void)snprintf(key, PHOTO_KEY_BYTES, "%016" PRIx64 "/%s.jpg", instance, text);
}

bool photo_key_parse(struct photo_key *ret_parts, const char *key)
{
    struct photo_id id;
    if (strspn(key, HEX_DIGITS) != 16 || key[16] != '/' ||
        !photo_id_parse(&id, key + 17, strcspn(key + 17, ".")))
        return false;
    const char *end = key + 17 + PHOTO_ID_LENGTH;
    const bool temporary = strncmp(end, ".jpg.", 5) == 0 &&
                           strcmp(end + 5 + strspn(end + 5, KEY_LETTERS) - 4, ".tmp") == 0;
    if (!temporary && strcmp(end, ".jpg") != 0)
        return false;
    *ret_parts = (struct photo_key){strtoull(key, NULL, 16), id, temporary};
    return true;
}

/* Unlike libsodium, OpenSSL uses the CPU's SHA instructions. */
void photo_sha256(uint8_t ret_hash[PHOTO_HASH_BYTES], const void *data, size_t bytes)
{
    const int hashed = EVP_Digest(data, bytes, ret_hash, NULL, EVP_sha256(), NULL);
    CHECK(hashed == 1);
}

/* --- The store -------------------------------------------------------------------------------- */

struct photo_store *photo_store_new(const struct photo_store_settings *settings)
{
    char folder[CONFIG_LOCATION_MAX + 32];
    if (settings->cluster == 0)
        (void)snprintf(folder, sizeof folder, "%s", settings->location);
    else
        (void)snprintf(folder, sizeof folder, "%s/%016" PRIx64, settings->location,
                       settings->cluster);
    struct photo_store *store = config_is_url(folder) ? s3_store_new(settings, folder)
                                                      : directory_store_new(settings, folder);
    if (store != NULL)
        store->read_only = settings->cluster == 0;
    return store;
}

void photo_store_free(struct photo_store *store)
{
    if (store != NULL)
        store->backend->destroy(store);
}

void photo_store_interrupt(struct photo_store *store)
{
    if (store != NULL)
        store->interrupted = true;
}

void photo_store_set_reserve(struct photo_store *store, uint64_t bytes)
{
    store->reserve_bytes = bytes;
}

uint64_t photo_store_free_bytes(const struct photo_store *store)
{
    return store->backend->free_bytes != NULL ? store->backend->free_bytes(store) : UINT64_MAX;
}

bool photo_store_keeps_versions(const struct photo_store *store)
{
    return store->keeps_versions;
}

enum status photo_error_set(struct photo_error *error, enum status status, const char *cause)
{
    (void)snprintf(error->text, sizeof error->text, "%s", cause);
    return status;
}

static enum status admit(const struct photo_store *store, bool writes, struct photo_error *error)
{
    if (store->interrupted)
        return photo_error_set(error, STATUS_IO, "the node is stopping");
    if (writes && store->read_only)
        return photo_error_set(error, STATUS_FORBIDDEN, "it is only a source of copies");
    return STATUS_OK;
}

/* Puts what failed before the cause. */
static enum status finish(enum status status, const char *verb, struct photo_error *error)
{
    if (status == STATUS_OK)
        return status;
    const struct photo_error cause = *error;
    (void)snprintf(error->text, sizeof error->text, "cannot %s the photo store: %.110s", verb,
                   cause.text);
    return status;
}

enum status photo_store_put(struct photo_store *store, const char *key, const void *data,
                            size_t bytes, struct photo_error *error)
{
    CHECK(is_key(key));
    enum status status = admit(store, true, error);
    if (status == STATUS_OK && bytes > 0 && photo_store_free_bytes(store) < store->reserve_bytes)
        status = photo_error_set(error, STATUS_FULL, "its disk is nearly full");
    if (status == STATUS_OK)
        status = store->backend->put(store, key, data, bytes, error);
    return finish(status, "write to", error);
}

static bool is_intact(const struct photo_content *content, const struct photo_id *id)
{
    uint8_t hash[PHOTO_HASH_BYTES];
    photo_sha256(hash, content->data, content->bytes);
    return memcmp(hash, photo_hash(id), sizeof hash) == 0;
}

enum status photo_store_get(struct photo_store *store, const char *key,
                            struct photo_content *ret_content, struct photo_error *error)
{
    struct photo_key parts;
    const bool is_photo = photo_key_parse(&parts, key);
    CHECK(is_photo);
    struct photo_content content = {.data = malloc(PHOTO_BYTES_MAX + 1)};
    enum status status = content.data != NULL ? admit(store, false, error)
                                              : photo_error_set(error, STATUS_IO, "out of memory");
    if (status == STATUS_OK)
        status = store->backend->get(store, key, &content, error);
    if (status == STATUS_OK && !is_intact(&content, &parts.id))
        status = photo_error_set(error, STATUS_CORRUPT, "the photo does not match its hash");
    if (status == STATUS_OK)
        *ret_content = content;
    else
        free(content.data);
    return finish(status, "read from", error);
}

enum status photo_store_delete(struct photo_store *store, const char *key,
                               struct photo_error *error)
{
    CHECK(is_key(key));
    enum status status = admit(store, true, error);
    if (status == STATUS_OK)
        status = store->backend->remove(store, key, error);
    return finish(status == STATUS_NOT_FOUND ? STATUS_OK : status, "delete from", error);
}

void photo_listing_offer(struct photo_listing *listing, const char *name)
{
    if (!listing->ended && is_key(name) &&
        strncmp(name, listing->prefix, strlen(listing->prefix)) == 0)
        listing->ended = !listing->fn(listing->context, name);
}

enum status photo_store_list(struct photo_store *store, const char *prefix, photo_key_fn *fn,
                             void *context, struct photo_error *error)
{
    CHECK(strchr(prefix, '+') == NULL); /* no key has one, and libcurl 8.14 would sign it wrongly */
    struct photo_listing listing = {prefix, fn, context, false};
    enum status status = admit(store, false, error);
    if (status == STATUS_OK)
        status = store->backend->list(store, &listing, error);
    return finish(status, "list", error);
}
