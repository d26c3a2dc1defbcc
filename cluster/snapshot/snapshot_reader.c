#include <stdlib.h>
#include <string.h>

#include "cluster/base/bytes.h"
#include "cluster/base/hash.h"
#include "cluster/snapshot/snapshot.h"

void snapshot_reader_init(struct snapshot_reader *reader)
{
    *reader = (struct snapshot_reader){0};
}

void snapshot_reader_fini(struct snapshot_reader *reader)
{
    free(reader->joined);
    snapshot_reader_init(reader);
}

struct snapshot_item_header {
    uint8_t section;
    bool ends;
};

static bool section_ok(uint8_t section)
{
    return (section >= SECTION_HEAD && section <= SECTION_FILES) ||
           (section >= SECTION_LIST && section - SECTION_LIST < ENGINE_LISTS) ||
           section == SECTION_END;
}

/* Returns true if this is the next chunk and it is intact. */
static bool header_ok(struct snapshot_reader *reader, const uint8_t *chunk, size_t bytes,
                      struct snapshot_item_header *ret_header)
{
    if (reader->ended || bytes <= SNAPSHOT_HEADER_BYTES || bytes > SNAPSHOT_CHUNK_BYTES_MAX)
        return false;
    struct reader header;
    reader_init(&header, chunk, SNAPSHOT_HEADER_BYTES);
    const uint8_t version = take_u8(&header);
    const uint8_t section = take_u8(&header);
    const uint8_t ends = take_u8(&header);
    const uint8_t zero = take_u8(&header);
    const uint32_t number = take_u32(&header);
    const uint64_t digest = take_u64(&header);
    const bool known = reader->chunks == 0 ? version >= LEVEL_FIRST && version <= LEVEL_NEWEST
                                           : version == reader->level;
    if (!known || ends > 1 || zero != 0 || number != reader->chunks || !section_ok(section))
        return false;
    uint64_t expected = hash_chain(reader->digest, chunk, 8);
    expected = hash_chain(expected, chunk + SNAPSHOT_HEADER_BYTES, bytes - SNAPSHOT_HEADER_BYTES);
    if (digest != expected)
        return false;
    reader->digest = digest;
    reader->level = version;
    *ret_header = (struct snapshot_item_header){.section = section, .ends = ends == 1};
    return true;
}

/* Allocates at most twice the bytes received. */
static enum status join(struct snapshot_reader *reader, const uint8_t *payload, size_t bytes)
{
    const size_t needed = reader->joined_bytes + bytes;
    if (needed > SNAPSHOT_ITEM_BYTES_MAX)
        return STATUS_CORRUPT;
    if (needed > reader->joined_capacity) {
        const size_t capacity = 2 * needed;
        uint8_t *joined = realloc(reader->joined, capacity);
        if (joined == NULL)
            return STATUS_NO_MEMORY;
        reader->joined = joined;
        reader->joined_capacity = capacity;
    }
    memcpy(reader->joined + reader->joined_bytes, payload, bytes);
    reader->joined_bytes = needed;
    return STATUS_OK;
}

static bool end_ok(const struct snapshot_reader *reader, const struct snapshot_item *item)
{
    struct reader payload;
    reader_init(&payload, item->data, item->size);
    return take_u32(&payload) == reader->chunks && reader_done(&payload);
}

enum status snapshot_read_chunk(struct snapshot_reader *reader, const void *chunk, size_t bytes,
                                struct snapshot_item *ret_item)
{
    *ret_item = (struct snapshot_item){0};
    struct snapshot_item_header header;
    if (!header_ok(reader, chunk, bytes, &header))
        return STATUS_CORRUPT;
    if (reader->joining ? header.section != reader->section : header.section < reader->section)
        return STATUS_CORRUPT;

    struct snapshot_item item = {
        .whole = header.ends,
        .section = (enum snapshot_section)header.section,
        .level = reader->level,
        .data = (const uint8_t *)chunk + SNAPSHOT_HEADER_BYTES,
        .size = bytes - SNAPSHOT_HEADER_BYTES,
    };
    if (!reader->joining)
        reader->joined_bytes = 0;
    if (reader->joining || !header.ends) {
        const enum status status = join(reader, item.data, item.size);
        if (status != STATUS_OK)
            return status;
        item.data = reader->joined;
        item.size = reader->joined_bytes;
    }
    item.ended = header.section == SECTION_END;
    if (item.ended && (!item.whole || !end_ok(reader, &item)))
        return STATUS_CORRUPT;
    reader->chunks++;
    reader->section = header.section;
    reader->joining = !header.ends;
    reader->ended = item.ended;
    if (item.whole)
        *ret_item = item;
    return STATUS_OK;
}
