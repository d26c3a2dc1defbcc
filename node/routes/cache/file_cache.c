#include "node/routes/cache/file_cache.h"

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"

static void evict(struct file_cache *cache, struct cached_file *file)
{
    cache->bytes -= blob_size(file->content);
    blob_release(file->content);
    *file = cache->files[--cache->count];
}

void file_cache_fini(struct file_cache *cache)
{
    while (cache->count > 0)
        evict(cache, &cache->files[0]);
}

struct blob *file_cache_find(struct file_cache *cache, const struct file_hash *hash)
{
    for (uint32_t i = 0; i < cache->count; i++) {
        struct cached_file *file = &cache->files[i];
        if (file_hash_compare(&file->hash, hash) != 0)
            continue;
        file->used = ++cache->uses;
        return file->content;
    }
    return NULL;
}

static struct cached_file *least_recently_used(struct file_cache *cache)
{
    struct cached_file *oldest = &cache->files[0];
    for (uint32_t i = 1; i < cache->count; i++) {
        if (cache->files[i].used < oldest->used)
            oldest = &cache->files[i];
    }
    return oldest;
}

struct blob *file_cache_add(struct file_cache *cache, const struct file_hash *hash,
                            const void *content, size_t bytes)
{
    struct blob *blob = file_cache_find(cache, hash);
    if (blob != NULL)
        return blob;
    CHECK(bytes <= FILE_BYTES_MAX);
    while (cache->count == FILE_CACHE_FILES_MAX || cache->bytes + bytes > FILE_CACHE_BYTES_MAX)
        evict(cache, least_recently_used(cache));
    blob = blob_new(content, bytes);
    if (blob == NULL)
        return NULL;
    cache->files[cache->count++] =
        (struct cached_file){.hash = *hash, .content = blob, .used = ++cache->uses};
    cache->bytes += bytes;
    return blob;
}
