/* The read path of the log store. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "node/store/store_format.h"
#include "node/store/store_parts.h"

/* --- Small values ----------------------------------------------------------------------------- */

struct small_value {
    struct store_small small; /* points into `stored` */
    char *stored;
};

static void small_free(struct small_value *value)
{
    if (value->stored != NULL)
        rocksdb_free(value->stored);
}

/* STATUS_NOT_FOUND, STATUS_CORRUPT, STATUS_IO; the caller frees the value in any case. */
static enum status small_get(struct store *store, const struct store_key *key,
                             struct small_value *ret_value, struct store_error *error)
{
    char *message = NULL;
    size_t size = 0;
    *ret_value = (struct small_value){0};
    ret_value->stored = rocksdb_get(store->db, store->get_options, (const char *)key->bytes,
                                    key->size, &size, &message);
    const enum status status = store_rocksdb_status(message, store->path, error);
    if (status != STATUS_OK)
        return status;
    if (ret_value->stored == NULL)
        return STATUS_NOT_FOUND;
    return store_small_read(&ret_value->small, key, ret_value->stored, size);
}

enum status store_get_meta(struct store *store, const char *name, void *value, size_t capacity,
                           size_t *ret_bytes)
{
    const struct store_key key = store_key_meta(name);
    struct small_value stored;
    enum status status = small_get(store, &key, &stored, NULL);
    if (status == STATUS_OK && stored.small.bytes > capacity)
        status = STATUS_TOO_LARGE;
    if (status == STATUS_OK) {
        if (stored.small.bytes > 0)
            memcpy(value, stored.small.payload, stored.small.bytes);
        *ret_bytes = stored.small.bytes;
    }
    small_free(&stored);
    return status;
}

enum status store_read_level(struct store *store, uint32_t known, struct store_error *error)
{
    const struct store_key key = store_key_meta(STORE_BOOT_NAME);
    struct small_value stored;
    uint8_t level = STORE_FORMAT_VERSION;
    enum status status = small_get(store, &key, &stored, error);
    if (status == STATUS_OK)
        level = stored.small.version;
    if (status == STATUS_CORRUPT)
        store_explain(error, "%s: the node's boot number is damaged", store->path);
    if (status == STATUS_NOT_FOUND)
        status = STATUS_OK; /* a new directory */
    small_free(&stored);
    if (status != STATUS_OK)
        return status;
    if (level > known) {
        store_explain(error,
                      "%s needs a program that knows level %u, and this one knows levels up to "
                      "%" PRIu32 ": start a newer version",
                      store->path, level, known);
        return STATUS_UNSUPPORTED;
    }
    atomic_init(&store->level, level);
    store->next_level = level;
    return STATUS_OK;
}

/* --- Iterating over keys ---------------------------------------------------------------------- */

struct store_walk {
    rocksdb_readoptions_t *options;
    rocksdb_iterator_t *iterator;
    struct store_key end; /* the options point to it */
};

/* Iterates over the keys in [from, end). */
static void walk_open(struct store_walk *walk, struct store *store, const struct store_key *from,
                      const struct store_key *end)
{
    walk->end = *end;
    walk->options = rocksdb_readoptions_create();
    rocksdb_readoptions_set_fill_cache(walk->options, 0);
    rocksdb_readoptions_set_iterate_upper_bound(walk->options, (const char *)walk->end.bytes,
                                                walk->end.size);
    walk->iterator = rocksdb_create_iterator(store->db, walk->options);
    rocksdb_iter_seek(walk->iterator, (const char *)from->bytes, from->size);
}

static void walk_close(struct store_walk *walk)
{
    rocksdb_iter_destroy(walk->iterator);
    rocksdb_readoptions_destroy(walk->options);
}

static bool walk_valid(const struct store_walk *walk)
{
    return rocksdb_iter_valid(walk->iterator) != 0;
}

/* Distinguishes the end of the iteration from a read error. */
static enum status walk_status(const struct store_walk *walk, const struct store *store,
                               struct store_error *error)
{
    char *message = NULL;
    rocksdb_iter_get_error(walk->iterator, &message);
    return store_rocksdb_status(message, store->path, error);
}

static enum status corrupt_group(const struct store *store, uint32_t group, const char *what,
                                 struct store_error *error)
{
    store_explain(error, "%s: group %" PRIu32 ": %s is damaged or missing", store->path, group,
                  what);
    return STATUS_CORRUPT;
}

/* --- Groups ----------------------------------------------------------------------------------- */

/* Returns false if the value is not a valid compaction. */
static bool take_compaction(struct store_group *group, const struct small_value *value)
{
    struct reader reader;
    reader_init(&reader, value->small.payload, value->small.bytes);
    group->compacted_through = take_u64(&reader);
    group->snapshot.index = take_u64(&reader);
    group->snapshot.term = take_u64(&reader);
    group->snapshot.bytes = take_u64(&reader);
    group->snapshot.digest = take_u64(&reader);
    return reader_done(&reader) && group->snapshot.index > 0 &&
           group->snapshot.index < UINT64_MAX && group->compacted_through <= group->snapshot.index;
}

static enum status read_compacted(struct store *store, struct store_group *group,
                                  struct store_error *error)
{
    const struct store_key key = store_key_group(STORE_KEY_COMPACTED, group->group);
    struct small_value value;
    enum status status = small_get(store, &key, &value, error);
    if (status == STATUS_NOT_FOUND)
        status = STATUS_OK;
    else if (status == STATUS_CORRUPT || (status == STATUS_OK && !take_compaction(group, &value)))
        status = corrupt_group(store, group->group, "its compaction", error);
    small_free(&value);
    return status;
}

static enum status read_group(struct store *store, const struct store_walk *walk,
                              struct store_group *ret_group, struct store_error *error)
{
    size_t key_size = 0;
    size_t size = 0;
    const char *key_bytes = rocksdb_iter_key(walk->iterator, &key_size);
    const char *value = rocksdb_iter_value(walk->iterator, &size);
    struct store_group group = {0};
    if (!store_key_group_read(key_bytes, key_size, STORE_KEY_HARD_STATE, &group.group)) {
        store_explain(error, "%s: unexpected key", store->path);
        return STATUS_CORRUPT;
    }
    const struct store_key key = store_key_group(STORE_KEY_HARD_STATE, group.group);
    struct store_small small;
    if (store_small_read(&small, &key, value, size) != STATUS_OK ||
        small.bytes != STORE_HARD_STATE_BYTES)
        return corrupt_group(store, group.group, "its hard state", error);
    struct reader reader;
    reader_init(&reader, small.payload, small.bytes);
    group.term = take_u64(&reader);
    group.vote = take_u64(&reader);
    group.replica = take_u64(&reader);
    const enum status status = read_compacted(store, &group, error);
    if (status == STATUS_OK)
        *ret_group = group;
    return status;
}

/* Detects entries of a group that has lost its hard state, which would be skipped silently. */
static enum status check_no_strays(struct store *store, uint32_t from, uint32_t to,
                                   struct store_error *error)
{
    const struct store_key first = store_key_entry(from, 0);
    const struct store_key end = store_key_entry(to, 0);
    struct store_walk walk;
    walk_open(&walk, store, &first, &end);
    enum status status = STATUS_OK;
    if (walk_valid(&walk))
        status = corrupt_group(store, from, "the hard state of this group or a later one", error);
    else
        status = walk_status(&walk, store, error);
    walk_close(&walk);
    return status;
}

enum status store_each_group(struct store *store, struct store_error *error,
                             enum status (*fn)(void *context, const struct store_group *group),
                             void *context)
{
    const struct store_key from = store_key_group(STORE_KEY_HARD_STATE, 0);
    const struct store_key end = {.bytes = {STORE_KEY_HARD_STATE + 1}, .size = 1};
    struct store_walk walk;
    walk_open(&walk, store, &from, &end);
    enum status status = STATUS_OK;
    uint64_t next_group = 0;
    while (status == STATUS_OK && walk_valid(&walk)) {
        struct store_group group = {0};
        status = read_group(store, &walk, &group, error);
        if (status == STATUS_OK && group.group > next_group)
            status = check_no_strays(store, (uint32_t)next_group, group.group, error);
        if (status == STATUS_OK)
            status = fn(context, &group);
        next_group = (uint64_t)group.group + 1;
        rocksdb_iter_next(walk.iterator);
    }
    if (status == STATUS_OK)
        status = walk_status(&walk, store, error);
    if (status == STATUS_OK && next_group < UINT32_MAX)
        status = check_no_strays(store, (uint32_t)next_group, UINT32_MAX, error);
    walk_close(&walk);
    return status;
}

/* --- Entries ---------------------------------------------------------------------------------- */

/* Reads the iterator's current entry, which must have this key. */
static enum status read_entry(struct store *store, const struct store_walk *walk,
                              const struct store_key *key, struct store_entry *ret_entry,
                              struct store_error *error)
{
    size_t found_size = 0;
    size_t size = 0;
    const char *found = rocksdb_iter_key(walk->iterator, &found_size);
    const char *value = rocksdb_iter_value(walk->iterator, &size);
    const char *fault = NULL;
    if (found_size != key->size || memcmp(found, key->bytes, key->size) != 0)
        fault = "is missing";
    else if (store_entry_read(ret_entry, key, value, size) != STATUS_OK)
        fault = "is damaged";
    if (fault == NULL)
        return STATUS_OK;
    uint32_t group = 0;
    uint64_t index = 0;
    (void)store_key_entry_read(key->bytes, key->size, &group, &index);
    store_explain(error, "%s: group %" PRIu32 ": entry %" PRIu64 " %s", store->path, group, index,
                  fault);
    return STATUS_CORRUPT;
}

enum status
store_restore(struct store *store, const struct store_group *group, struct store_error *error,
              enum status (*fn)(void *context, uint64_t index, const struct store_entry *entry),
              void *context)
{
    /* Start at index 0: an entry that a compaction should have deleted is corruption too. */
    const struct store_key from = store_key_entry(group->group, 0);
    const struct store_key end = store_key_entry(group->group, UINT64_MAX);
    struct store_walk walk;
    walk_open(&walk, store, &from, &end);
    enum status status = STATUS_OK;
    uint64_t index = group->compacted_through + 1;
    while (status == STATUS_OK && walk_valid(&walk)) {
        const struct store_key key = store_key_entry(group->group, index);
        struct store_entry entry;
        status = read_entry(store, &walk, &key, &entry, error);
        if (status == STATUS_OK)
            status = fn(context, index, &entry);
        index++;
        rocksdb_iter_next(walk.iterator);
    }
    if (status == STATUS_OK)
        status = walk_status(&walk, store, error);
    walk_close(&walk);
    return status;
}

/* Accumulates the result of a read; both arrays grow by doubling. */
struct gathering {
    uint8_t *data;
    size_t used;
    size_t capacity;
    struct store_entry *entries; /* their `data` is set last, as realloc moves the block */
    uint32_t count, count_max;
};

static bool gathering_grow(struct gathering *gathering, size_t bytes)
{
    struct store_entry *entries = array_reserve(gathering->entries, sizeof *entries,
                                                gathering->count, &gathering->count_max, 64);
    if (entries == NULL)
        return false;
    gathering->entries = entries;
    if (bytes > gathering->capacity - gathering->used) {
        const size_t capacity = 2 * gathering->capacity + bytes;
        uint8_t *data = realloc(gathering->data, capacity);
        if (data == NULL)
            return false;
        gathering->data = data;
        gathering->capacity = capacity;
    }
    return true;
}

static bool gathering_add(struct gathering *gathering, const struct store_entry *entry)
{
    const size_t padded = (entry->bytes + 7) / 8 * 8;
    if (!gathering_grow(gathering, padded))
        return false;
    if (padded > 0) {
        uint8_t *target = gathering->data + gathering->used;
        memset(target + entry->bytes, 0, padded - entry->bytes);
        memcpy(target, entry->data, entry->bytes);
    }
    gathering->used += padded;
    gathering->entries[gathering->count++] = *entry;
    return true;
}

static void gathering_give(struct gathering *gathering, struct store_entries *ret_entries)
{
    const uint8_t *at = gathering->data;
    for (size_t i = 0; i < gathering->count; i++) {
        struct store_entry *entry = &gathering->entries[i];
        entry->data = entry->bytes > 0 ? at : NULL;
        if (entry->bytes > 0)
            at += (entry->bytes + 7) / 8 * 8;
    }
    *ret_entries = (struct store_entries){
        .entries = gathering->entries, .count = gathering->count, .block = gathering->data};
}

static enum status gather(struct store *store, const struct store_walk *walk,
                          const struct store_span *span, struct gathering *gathering,
                          struct store_error *error)
{
    uint64_t index = span->first_index;
    size_t bytes = 0;
    for (; walk_valid(walk); rocksdb_iter_next(walk->iterator)) {
        const struct store_key key = store_key_entry(span->group, index);
        struct store_entry entry;
        const enum status status = read_entry(store, walk, &key, &entry, error);
        if (status != STATUS_OK)
            return status;
        if (gathering->count > 0 &&
            (bytes >= span->bytes_max || entry.bytes > span->bytes_max - bytes))
            return STATUS_OK;
        if (!gathering_add(gathering, &entry))
            return STATUS_NO_MEMORY;
        bytes += entry.bytes;
        index++;
    }
    return walk_status(walk, store, error);
}

/* Returns true if the iterator is at `key`. A read that starts before the group's first entry asks
 * for compacted entries, which is not corruption. */
static bool stands_on(const struct store_walk *walk, const struct store_key *key)
{
    size_t size = 0;
    if (!walk_valid(walk))
        return false;
    const char *found = rocksdb_iter_key(walk->iterator, &size);
    return size == key->size && memcmp(found, key->bytes, size) == 0;
}

enum status store_read(struct store *store, const struct store_span *span,
                       struct store_entries *ret_entries, struct store_error *error)
{
    CHECK(span->first_index > 0);
    const struct store_key first = store_key_entry(span->group, span->first_index);
    const struct store_key end = store_key_entry(span->group, UINT64_MAX);
    struct gathering gathering = {0};
    struct store_walk walk;
    walk_open(&walk, store, &first, &end);
    enum status status = STATUS_OK;
    if (stands_on(&walk, &first)) {
        status = gather(store, &walk, span, &gathering, error);
    } else {
        status = walk_status(&walk, store, error);
        if (status == STATUS_OK)
            status = STATUS_NOT_FOUND;
    }
    walk_close(&walk);
    if (status == STATUS_OK) {
        gathering_give(&gathering, ret_entries);
        return STATUS_OK;
    }
    free(gathering.entries);
    free(gathering.data);
    return status;
}

void store_entries_free(struct store_entries *entries)
{
    free(entries->entries);
    free(entries->block);
    *entries = (struct store_entries){0};
}
