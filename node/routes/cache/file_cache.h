/* node/routes/cache/file_cache.h -- LRU cache of the files that a node without a replica of the
 * system group has fetched from other nodes.
 *
 * A hash names one content for ever, so an entry is never stale. The caller checks that the hunt
 * still has the file. Not thread-safe. */
#ifndef CAIRN_NODE_ROUTES_CACHE_FILE_CACHE_H
#define CAIRN_NODE_ROUTES_CACHE_FILE_CACHE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/blob.h"
#include "cluster/values/file.h"

#define FILE_CACHE_BYTES_MAX ((size_t)32 << 20)
#define FILE_CACHE_FILES_MAX 1024

struct cached_file {
    struct file_hash hash;
    struct blob *content;
    uint64_t used; /* the cache's `uses` at the last use */
};

/* A zeroed struct is an empty cache. */
struct file_cache {
    struct cached_file files[FILE_CACHE_FILES_MAX];
    uint32_t count;
    size_t bytes;
    uint64_t uses;
    uint64_t fetches; /* downloads that its owner has passed to another node, in total */
};

void file_cache_fini(struct file_cache *cache);

/* Returns NULL on a miss. The content is borrowed until the next file_cache_add(). */
struct blob *file_cache_find(struct file_cache *cache, const struct file_hash *hash);

/* Copies the content, of at most FILE_BYTES_MAX, unless it is cached, and returns it like
 * file_cache_find(). Returns NULL if out of memory. */
struct blob *file_cache_add(struct file_cache *cache, const struct file_hash *hash,
                            const void *content, size_t bytes);

#endif
