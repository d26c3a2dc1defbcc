/* The write path. Turns are in-memory lists of operations until the log thread converts all queued
 * ones into one RocksDB batch. Lists can be concatenated with a copy, which RocksDB's batches
 * cannot, and the event-loop thread only has to append bytes.
 *
 *     operation:  kind u8  key bytes u8  value bytes u32  key  value
 *
 * The value of a `drop` is the exclusive end of its key range. Three buffers rotate: building,
 * queued and writing. */
#include <errno.h>
#include <string.h>
#include <time.h>

#include "cluster/base/check.h"
#include "cluster/base/little_endian.h"
#include "node/base/clock.h"
#include "node/store/store_format.h"
#include "node/store/store_parts.h"
#include "node/store/write_budget.h"

#define OPERATION_PUT        1
#define OPERATION_DROP       2
#define OPERATION_HEAD_BYTES 6

/* Reserves an operation, whose value the caller fills in. Returns NULL and marks the turn
 * incomplete if it does not fit. */
static uint8_t *operation_add(struct store *store, uint8_t kind, const struct store_key *key,
                              size_t value_bytes)
{
    struct store_buffer *buffer = &store->building;
    CHECK(key->size <= UINT8_MAX);
    CHECK(value_bytes <= SIZE_MAX - OPERATION_HEAD_BYTES - UINT8_MAX);
    const size_t bytes = OPERATION_HEAD_BYTES + key->size + value_bytes;
    if (buffer->overflowed || value_bytes > UINT32_MAX || bytes > buffer->capacity - buffer->used) {
        buffer->overflowed = true;
        return NULL;
    }
    uint8_t *at = buffer->data + buffer->used;
    buffer->used += bytes;
    const uint32_t stored_bytes = (uint32_t)value_bytes;
    at[0] = kind;
    at[1] = (uint8_t)key->size;
    memcpy(at + 2, &stored_bytes, sizeof stored_bytes);
    memcpy(at + OPERATION_HEAD_BYTES, key->bytes, key->size);
    return at + OPERATION_HEAD_BYTES + key->size;
}

static void put_small(struct store *store, const struct store_key *key, const void *payload,
                      size_t bytes)
{
    uint8_t value[STORE_SMALL_BYTES_MAX];
    const struct store_small small = {
        .version = store_key_is_boot(key) ? store->next_level : STORE_FORMAT_VERSION,
        .payload = payload,
        .bytes = bytes,
    };
    const size_t value_bytes = store_small_write(value, key, &small);
    uint8_t *target = operation_add(store, OPERATION_PUT, key, value_bytes);
    if (target != NULL)
        memcpy(target, value, value_bytes);
}

void store_hard_state(struct store *store, uint32_t group, uint64_t term, uint64_t vote,
                      uint64_t replica)
{
    uint8_t payload[STORE_HARD_STATE_BYTES];
    store_u64(payload, term);
    store_u64(payload + 8, vote);
    store_u64(payload + 16, replica);
    const struct store_key key = store_key_group(STORE_KEY_HARD_STATE, group);
    put_small(store, &key, payload, sizeof payload);
}

void store_append(struct store *store, uint32_t group, uint64_t first_index,
                  const struct store_entry *entries, size_t count)
{
    CHECK(first_index > 0);
    CHECK(count < UINT64_MAX - first_index);
    for (size_t i = 0; i < count; i++) {
        const struct store_entry *entry = &entries[i];
        const struct store_key key = store_key_entry(group, first_index + i);
        uint8_t head[STORE_ENTRY_HEAD_BYTES];
        store_entry_head(head, &key, entry);
        uint8_t *target = operation_add(store, OPERATION_PUT, &key, sizeof head + entry->bytes);
        if (target == NULL)
            return;
        memcpy(target, head, sizeof head);
        if (entry->bytes > 0)
            memcpy(target + sizeof head, entry->data, entry->bytes);
    }
}

/* Deletes the entries in [from, to). */
static void drop_entries(struct store *store, uint32_t group, uint64_t from, uint64_t to)
{
    const struct store_key first = store_key_entry(group, from);
    const struct store_key end = store_key_entry(group, to);
    uint8_t *target = operation_add(store, OPERATION_DROP, &first, end.size);
    if (target != NULL)
        memcpy(target, end.bytes, end.size);
}

void store_truncate(struct store *store, uint32_t group, uint64_t from_index)
{
    CHECK(from_index > 0);
    CHECK(from_index < UINT64_MAX);
    drop_entries(store, group, from_index, UINT64_MAX);
}

void store_compact(struct store *store, uint32_t group, const struct store_compaction *compaction)
{
    const struct store_snapshot *snapshot = &compaction->snapshot;
    CHECK(snapshot->index > 0);
    CHECK(snapshot->index < UINT64_MAX);
    CHECK(compaction->through <= snapshot->index);
    uint8_t payload[STORE_COMPACTION_BYTES];
    store_u64(payload, compaction->through);
    store_u64(payload + 8, snapshot->index);
    store_u64(payload + 16, snapshot->term);
    store_u64(payload + 24, snapshot->bytes);
    store_u64(payload + 32, snapshot->digest);
    const struct store_key key = store_key_group(STORE_KEY_COMPACTED, group);
    put_small(store, &key, payload, sizeof payload);
    if (compaction->through > 0)
        drop_entries(store, group, 0, compaction->through + 1);
}

/* Deletes one key, as the range from it to the key plus a zero byte. */
static void drop_key(struct store *store, const struct store_key *key)
{
    uint8_t *target = operation_add(store, OPERATION_DROP, key, key->size + 1);
    if (target == NULL)
        return;
    memcpy(target, key->bytes, key->size);
    target[key->size] = 0;
}

void store_drop(struct store *store, uint32_t group)
{
    const struct store_key hard_state = store_key_group(STORE_KEY_HARD_STATE, group);
    const struct store_key compacted = store_key_group(STORE_KEY_COMPACTED, group);
    drop_entries(store, group, 0, UINT64_MAX);
    drop_key(store, &compacted);
    drop_key(store, &hard_state);
}

void store_put_meta(struct store *store, const char *name, const void *value, size_t bytes)
{
    const struct store_key key = store_key_meta(name);
    put_small(store, &key, value, bytes);
}

enum status store_put_level(struct store *store, uint32_t level)
{
    uint8_t start[STORE_META_BYTES_MAX];
    size_t bytes = 0;
    CHECK(level >= LEVEL_FIRST);
    CHECK(level <= STORE_LEVEL_MAX);
    if (level <= store->next_level)
        return STATUS_OK;
    const enum status status = store_get_meta(store, STORE_BOOT_NAME, start, sizeof start, &bytes);
    if (status != STATUS_OK)
        return status;
    store->next_level = (uint8_t)level;
    store->building.level = (uint8_t)level;
    store_put_meta(store, STORE_BOOT_NAME, start, bytes);
    return STATUS_OK;
}

/* --- Submitting ------------------------------------------------------------------------------- */

static void buffer_clear(struct store_buffer *buffer)
{
    buffer->used = 0;
    buffer->turns = 0;
    buffer->level = 0;
}

static void buffer_swap(struct store_buffer *a, struct store_buffer *b)
{
    const struct store_buffer held = *a;
    *a = *b;
    *b = held;
}

/* Appends the turn to the queue. Returns false if it does not fit. */
static bool queue_turn(struct store *store, uint64_t write_seq)
{
    struct store_buffer *building = &store->building;
    struct store_buffer *queued = &store->queued;
    const size_t bytes = building->used;
    if (queued->turns == 0) {
        buffer_swap(building, queued);
    } else {
        if (bytes > queued->capacity - queued->used)
            return false;
        memcpy(queued->data + queued->used, building->data, bytes);
        queued->used += bytes;
        if (building->level > queued->level)
            queued->level = building->level;
    }
    CHECK(queued->turns == 0 || write_seq > queued->write_seq);
    store->submitted += bytes;
    queued->write_seq = write_seq;
    queued->turns++;
    buffer_clear(building);
    return true;
}

enum status store_submit(struct store *store, uint64_t write_seq)
{
    enum status status = STATUS_OK;
    worker_lock(&store->worker);
    if (store->dead) {
        status = STATUS_IO;
    } else if (store->building.overflowed) {
        store->dead = true;
        status = STATUS_TOO_LARGE;
    } else if (!queue_turn(store, write_seq)) {
        status = STATUS_FULL;
    }
    worker_unlock(&store->worker);
    /* Wake the log thread after unlocking, or it would block on the mutex at once. */
    if (status == STATUS_OK)
        worker_wake(&store->worker);
    return status;
}

void store_delay(struct store *store, uint64_t until_us)
{
    atomic_store(&store->not_before_us, until_us);
}

size_t store_backlog(struct store *store)
{
    worker_lock(&store->worker);
    const size_t bytes = store->queued.used + store->writing_bytes;
    worker_unlock(&store->worker);
    return bytes;
}

uint64_t store_submitted_bytes(struct store *store)
{
    worker_lock(&store->worker);
    const uint64_t bytes = store->submitted;
    worker_unlock(&store->worker);
    return bytes;
}

enum status store_drain(struct store *store)
{
    worker_lock(&store->worker);
    while (store->busy || (store->queued.turns > 0 && !store->dead))
        worker_await(&store->worker);
    const enum status status = store->dead ? STATUS_IO : STATUS_OK;
    worker_unlock(&store->worker);
    return status;
}

/* --- The log thread --------------------------------------------------------------------------- */

static void batch_fill(rocksdb_writebatch_t *batch, const struct store_buffer *buffer)
{
    const uint8_t *at = buffer->data;
    const uint8_t *end = buffer->data + buffer->used;
    while (at < end) {
        uint32_t value_bytes = 0;
        memcpy(&value_bytes, at + 2, sizeof value_bytes);
        const size_t key_bytes = at[1];
        const char *key = (const char *)at + OPERATION_HEAD_BYTES;
        const char *value = key + key_bytes;
        if (at[0] == OPERATION_PUT)
            rocksdb_writebatch_put(batch, key, key_bytes, value, value_bytes);
        else
            rocksdb_writebatch_delete_range(batch, key, key_bytes, value, value_bytes);
        at += OPERATION_HEAD_BYTES + key_bytes + value_bytes;
    }
}

/* Writes one log record with one fsync. Its last operation is the marker (store_recovery.c). */
static enum status write_buffer(struct store *store)
{
    if (store->writing.used == 0)
        return STATUS_OK;
    rocksdb_writebatch_clear(store->batch);
    batch_fill(store->batch, &store->writing);
    const struct store_key key = store_key_marker();
    uint8_t marker[STORE_MARKER_BYTES];
    const uint64_t number = store_durable_write(store) + 1;
    store_marker_write(marker, number);
    rocksdb_writebatch_put(store->batch, (const char *)key.bytes, key.size, (const char *)marker,
                           sizeof marker);
    char *message = NULL;
    write_budget_log_began(store->budget, store->pace.began_us);
    rocksdb_write(store->db, store->write_options, store->batch, &message);
    if (message != NULL) {
        atomic_store(&store->lacked_descriptors, strstr(message, strerror(EMFILE)) != NULL);
        rocksdb_free(message);
        return STATUS_IO;
    }
    atomic_store(&store->durable_write, number);
    if (store->writing.level != 0)
        atomic_store(&store->level, store->writing.level);
    return STATUS_OK;
}

uint64_t store_durable_write(const struct store *store)
{
    return atomic_load(&store->durable_write);
}

bool store_lacked_descriptors(const struct store *store)
{
    return atomic_load(&store->lacked_descriptors);
}

uint32_t store_level(const struct store *store)
{
    return (uint32_t)atomic_load(&store->level);
}

/* Sleeps for the pacing delay, which cannot be interrupted. Releases the mutex meanwhile. */
static void keep_pace(struct store *store)
{
    const uint64_t wait_us =
        store_pace_wait_us(&store->pace, atomic_load(&store->not_before_us), clock_monotonic_us());
    if (wait_us == 0)
        return;
    worker_unlock(&store->worker);
    (void)nanosleep(&(struct timespec){.tv_nsec = (long)wait_us * 1000}, NULL);
    worker_lock(&store->worker);
}

/* Waits for turns, with the mutex held, and collects all. Returns false on shutdown with none. */
static bool collect_queued(struct store *store)
{
    while (store->queued.turns == 0 && !store->worker.ending)
        worker_sleep(&store->worker);
    if (store->queued.turns == 0)
        return false;
    keep_pace(store);
    buffer_swap(&store->queued, &store->writing);
    store->writing_bytes = store->writing.used;
    store->busy = true;
    return true;
}

/* Records a write's result. The caller holds the mutex. */
static void note_written(struct store *store, enum status status)
{
    if (status == STATUS_OK) {
        store->turns += store->writing.turns;
        store->bytes += store->writing.used;
        store->writes += store->writing.used > 0;
    } else {
        store->dead = true;
    }
    store->writing_bytes = 0;
}

/* After a write, reports it to the budget and preallocates log space. */
static void prepare_next(struct store *store)
{
    size_t bytes = 0;
    uint64_t version = 0;
    (void)rocksdb_writebatch_data(store->batch, &bytes);
    /* Each new memtable, and so each new log file, installs a new super version. So does the end of
     * a flush or a compaction. */
    (void)rocksdb_property_int(store->db, "rocksdb.current-super-version-number", &version);
    if (version != store->version)
        store->backlog = store_table_backlog(store);
    store->version = version;
    const struct log_written written = {
        .began_us = store->pace.began_us,
        .ended_us = store->pace.began_us + store->pace.took_us,
        .bytes = bytes,
        .backlog = store->backlog,
    };
    write_budget_log_ended(store->budget, &written);
    if (store_level(store) >= LEVEL_WAL_PREALLOCATION)
        store_fill_wrote(&store->fill, store->path, version, bytes);
}

void store_log_run(void *context)
{
    struct store *store = context;
    enum status status = STATUS_OK;
    worker_lock(&store->worker);
    while (status == STATUS_OK && collect_queued(store)) {
        worker_unlock(&store->worker);
        store->pace.turns = store->writing.turns;
        store->pace.began_us = clock_monotonic_us();
        status = write_buffer(store);
        store->pace.took_us = clock_monotonic_us() - store->pace.began_us;

        worker_lock(&store->worker);
        note_written(store, status);
        worker_unlock(&store->worker);

        store->completed(store->context, store->writing.write_seq, status);
        if (status == STATUS_OK && store->writing.used > 0)
            prepare_next(store);
        buffer_clear(&store->writing);
        worker_lock(&store->worker);
        store->busy = false;
        worker_notify(&store->worker);
    }
    worker_unlock(&store->worker);
}
