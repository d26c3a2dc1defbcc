/* node/photos/store_backend.h -- The interface between photo_store.c and its two back ends. */
#ifndef CAIRN_NODE_PHOTOS_STORE_BACKEND_H
#define CAIRN_NODE_PHOTOS_STORE_BACKEND_H

#include <stdatomic.h>

#include "node/photos/photo_store.h"

#define HEX_DIGITS "0123456789abcdef"

struct photo_listing {
    const char *prefix;
    photo_key_fn *fn;
    void *context;
    bool ended; /* by `fn` */
};

/* As in photo_store.h, for valid keys. A failure's text is only its cause. `get` reads up to
 * PHOTO_BYTES_MAX + 1 bytes into content->data. */
struct store_backend {
    enum status (*put)(struct photo_store *store, const char *key, const void *data, size_t bytes,
                       struct photo_error *error);
    enum status (*get)(struct photo_store *store, const char *key, struct photo_content *content,
                       struct photo_error *error);
    enum status (*remove)(struct photo_store *store, const char *key, struct photo_error *error);
    enum status (*list)(struct photo_store *store, struct photo_listing *listing,
                        struct photo_error *error);
    uint64_t (*free_bytes)(const struct photo_store *store); /* may be NULL */
    void (*destroy)(struct photo_store *store);
};

/* The first member of each back end's state. */
struct photo_store {
    const struct store_backend *backend;
    bool read_only;
    atomic_bool interrupted, keeps_versions;
    atomic_uint_fast64_t reserve_bytes;
};

/* `folder` is the path or the URL of the cluster's folder. */
struct photo_store *directory_store_new(const struct photo_store_settings *settings,
                                        const char *folder);
struct photo_store *s3_store_new(const struct photo_store_settings *settings, const char *folder);

/* Passes a name to the caller, if it is a key that the listing asks for and has not ended. */
void photo_listing_offer(struct photo_listing *listing, const char *name);

/* Fills in *error, and returns `status`. */
enum status photo_error_set(struct photo_error *error, enum status status, const char *cause);

#endif
