#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/epochs/summary_codec.h"
#include "cluster/snapshot/snapshot.h"

#define PAYLOAD_BYTES_MAX (SNAPSHOT_CHUNK_BYTES_MAX - SNAPSHOT_HEADER_BYTES)
static_assert(ENGINE_BLOCK_BYTES_MAX <= PAYLOAD_BYTES_MAX, "a block fits into a chunk");

struct item {
    enum snapshot_section section;
    uint8_t *bytes;
    size_t size;
    const struct definition *definition; /* NULL: none, or already appended to `bytes` */
    struct summary *summary;             /* NULL: use `bytes` */
    struct summary *base;                /* of the summary's delta; NULL: it is stored in full */
    struct blob *content;                /* NULL: use `bytes` */
};

struct snapshot_writer {
    struct item *items;
    uint32_t count, capacity, next;
    size_t at; /* offset within item `next` */
    struct engine *engine;
    uint32_t level;
    uint32_t chunks;
    uint64_t digest;
    bool ended, failed;
};

struct snapshot_writer *snapshot_writer_new(uint32_t level)
{
    CHECK(level >= LEVEL_FIRST);
    CHECK(level <= LEVEL_NEWEST);
    struct snapshot_writer *writer = calloc(1, sizeof *writer);
    if (writer != NULL)
        writer->level = level;
    return writer;
}

static void item_clear(struct item *item)
{
    free(item->bytes);
    item->bytes = NULL;
    summary_release(item->summary);
    item->summary = NULL;
    summary_release(item->base);
    item->base = NULL;
    blob_release(item->content);
    item->content = NULL;
}

void snapshot_writer_free(struct snapshot_writer *writer)
{
    if (writer == NULL)
        return;
    for (uint32_t i = writer->next; i < writer->count; i++)
        item_clear(&writer->items[i]);
    if (writer->engine != NULL)
        engine_cut_end(writer->engine);
    free(writer->items);
    free(writer);
}

static struct item *add_item(struct snapshot_writer *writer, enum snapshot_section section)
{
    CHECK(writer->chunks == 0);
    CHECK(writer->count == 0 || writer->items[writer->count - 1].section <= section);
    struct item *items =
        array_reserve(writer->items, sizeof *items, writer->count, &writer->capacity, 16);
    if (items == NULL)
        return NULL;
    writer->items = items;
    struct item *item = &writer->items[writer->count++];
    *item = (struct item){.section = section};
    return item;
}

enum status snapshot_add(struct snapshot_writer *writer, enum snapshot_section section,
                         uint8_t *bytes, size_t size, const struct definition *definition)
{
    struct item *item = bytes != NULL ? add_item(writer, section) : NULL;
    if (item == NULL) {
        free(bytes);
        return STATUS_NO_MEMORY;
    }
    CHECK(size > 0);
    item->bytes = bytes;
    item->size = size;
    item->definition = definition;
    return STATUS_OK;
}

enum status snapshot_add_summary(struct snapshot_writer *writer, struct summary *summary)
{
    struct item *item = add_item(writer, SECTION_SUMMARY);
    if (item == NULL)
        return STATUS_NO_MEMORY;
    item->summary = summary_hold(summary);
    if (writer->level >= LEVEL_SUMMARY_DIGESTS && writer->count > 1 && item[-1].summary != NULL)
        item->base = summary_hold(item[-1].summary);
    item->size = summary_encoded_size(summary, item->base);
    return STATUS_OK;
}

enum status snapshot_add_file(struct snapshot_writer *writer, struct blob *content)
{
    struct item *item = add_item(writer, SECTION_FILES);
    if (item == NULL)
        return STATUS_NO_MEMORY;
    item->content = blob_hold(content);
    item->size = blob_size(content);
    return STATUS_OK;
}

void snapshot_add_lists(struct snapshot_writer *writer, struct engine *engine)
{
    writer->engine = engine;
}

bool snapshot_failed(const struct snapshot_writer *writer)
{
    return writer->failed;
}

/* Encoding definitions would be most of the work of starting a snapshot, so each is encoded only
 * when its chunk is due. */
static bool append_definition(struct item *item)
{
    if (item->definition == NULL)
        return true;
    const size_t bytes = definition_bytes(item->definition);
    uint8_t *all = realloc(item->bytes, item->size + bytes);
    if (all == NULL)
        return false;
    item->bytes = all;
    struct writer writer;
    writer_init(&writer, all + item->size, bytes);
    definition_encode(item->definition, &writer);
    CHECK(writer_ok(&writer));
    item->size += bytes;
    item->definition = NULL;
    return true;
}

/* Writes the header of a chunk whose payload is already in place. */
static uint32_t finish_chunk(struct snapshot_writer *writer, uint8_t *chunk, unsigned section,
                             bool ends, size_t payload)
{
    CHECK(payload > 0);
    CHECK(payload <= PAYLOAD_BYTES_MAX);
    struct writer header;
    writer_init(&header, chunk, SNAPSHOT_HEADER_BYTES);
    put_u8(&header, (uint8_t)writer->level);
    put_u8(&header, (uint8_t)section);
    put_u8(&header, ends);
    put_u8(&header, 0);
    put_u32(&header, writer->chunks);
    writer->digest = hash_chain(writer->digest, chunk, header.used);
    writer->digest = hash_chain(writer->digest, chunk + SNAPSHOT_HEADER_BYTES, payload);
    put_u64(&header, writer->digest);
    CHECK(header.used == SNAPSHOT_HEADER_BYTES);
    writer->chunks++;
    return (uint32_t)(SNAPSHOT_HEADER_BYTES + payload);
}

static uint32_t fail(struct snapshot_writer *writer)
{
    writer->failed = true;
    return 0;
}

/* Appends the next files while they fit, or each small one would take a chunk of a transfer's
 * window. Returns the payload's new size. */
static size_t append_files(struct snapshot_writer *writer, uint8_t *payload, size_t used)
{
    for (; writer->next < writer->count; writer->next++) {
        struct item *item = &writer->items[writer->next];
        if (item->content == NULL || item->size > PAYLOAD_BYTES_MAX - used)
            break;
        memcpy(payload + used, blob_data(item->content), item->size);
        used += item->size;
        item_clear(item);
    }
    return used;
}

static uint32_t next_of_item(struct snapshot_writer *writer, uint8_t *chunk)
{
    struct item *item = &writer->items[writer->next];
    if (!append_definition(item) || item->size > SNAPSHOT_ITEM_BYTES_MAX)
        return fail(writer);
    const size_t left = item->size - writer->at;
    const bool ends = left <= PAYLOAD_BYTES_MAX;
    size_t payload = ends ? left : PAYLOAD_BYTES_MAX;
    uint8_t *to = chunk + SNAPSHOT_HEADER_BYTES;
    if (item->summary != NULL)
        summary_encode(item->summary, item->base, writer->at, to, payload);
    else if (item->content != NULL)
        memcpy(to, blob_data(item->content) + writer->at, payload);
    else
        memcpy(to, item->bytes + writer->at, payload);
    writer->at += payload;
    const enum snapshot_section section = item->section;
    if (ends) {
        item_clear(item);
        writer->next++;
        writer->at = 0;
    }
    if (ends && section == SECTION_FILES)
        payload = append_files(writer, to, payload);
    return finish_chunk(writer, chunk, section, ends, payload);
}

/* Writes the next block of the first unfinished list. Returns 0 if all lists are written. */
static uint32_t next_of_lists(struct snapshot_writer *writer, uint8_t *chunk)
{
    if (engine_cut_failed(writer->engine))
        return fail(writer);
    for (unsigned list = 0; list < ENGINE_LISTS; list++) {
        if (engine_cut_left(writer->engine, (enum engine_list)list) == 0)
            continue;
        struct writer payload;
        writer_init(&payload, chunk + SNAPSHOT_HEADER_BYTES, PAYLOAD_BYTES_MAX);
        engine_put_block(writer->engine, (enum engine_list)list, &payload);
        CHECK(writer_ok(&payload));
        return finish_chunk(writer, chunk, SECTION_LIST + list, true, payload.used);
    }
    return 0;
}

uint32_t snapshot_next(struct snapshot_writer *writer, uint8_t *chunk)
{
    if (writer->failed || writer->ended)
        return 0;
    if (writer->next < writer->count)
        return next_of_item(writer, chunk);
    const uint32_t bytes = writer->engine != NULL ? next_of_lists(writer, chunk) : 0;
    if (bytes > 0 || writer->failed)
        return bytes;
    writer->ended = true;
    struct writer payload;
    writer_init(&payload, chunk + SNAPSHOT_HEADER_BYTES, sizeof writer->chunks);
    put_u32(&payload, writer->chunks);
    return finish_chunk(writer, chunk, SECTION_END, true, payload.used);
}

bool snapshot_ended(const struct snapshot_writer *writer)
{
    return writer->ended;
}
