#include "node/backup/backup_log.h"

#include <stdlib.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "proto/frame_lz4.h"

#define ENTRY_HEAD_BYTES 16
#define ENTRY_ALIGNMENT  8

/* LZ4's maximum compression ratio. */
#define EXPANSION_MAX 255

static_assert(ENTRY_BYTES_MAX + ENTRY_HEAD_BYTES <= BACKUP_LOG_BYTES_MAX, "the largest entry fits");

static size_t padded(size_t bytes)
{
    return (bytes + ENTRY_ALIGNMENT - 1) / ENTRY_ALIGNMENT * ENTRY_ALIGNMENT;
}

/* Returns how many entries fit in one frame; *ret_bytes is their encoded size. */
static size_t fitting(const struct store_entry *entries, size_t count, size_t *ret_bytes)
{
    size_t bytes = 0;
    size_t fit = 0;
    for (; fit < count; fit++) {
        const size_t more = ENTRY_HEAD_BYTES + padded(entries[fit].bytes);
        if (more > BACKUP_LOG_BYTES_MAX - bytes)
            break;
        bytes += more;
    }
    *ret_bytes = bytes;
    return fit;
}

enum status backup_log_encode(const struct store_entry *entries, size_t count, uint8_t **ret_frame,
                              size_t *ret_bytes)
{
    size_t bytes;
    const size_t fit = fitting(entries, count, &bytes);
    CHECK(fit > 0); /* the store holds no oversized entry */
    const size_t capacity = frame_lz4_bytes_max(bytes);
    uint8_t *content = malloc(bytes);
    uint8_t *frame = malloc(capacity);
    size_t made = 0;
    if (content != NULL && frame != NULL) {
        struct writer writer;
        writer_init(&writer, content, bytes);
        for (size_t i = 0; i < fit; i++) {
            put_u64(&writer, entries[i].term);
            put_u32(&writer, entries[i].type);
            put_u32(&writer, (uint32_t)entries[i].bytes);
            if (entries[i].bytes > 0)
                put_bytes(&writer, entries[i].data, entries[i].bytes);
            put_padding(&writer, ENTRY_ALIGNMENT);
        }
        CHECK(writer_ok(&writer));
        made = frame_lz4_encode(frame, capacity, content, bytes);
    }
    free(content);
    if (made == 0) {
        free(frame);
        return STATUS_NO_MEMORY;
    }
    *ret_frame = frame;
    *ret_bytes = made;
    return STATUS_OK;
}

static enum status decode_entries(struct reader *reader, backup_entry_fn *fn, void *context)
{
    enum status status = STATUS_OK;
    while (status == STATUS_OK && reader_left(reader) > 0) {
        struct log_entry entry = {.term = take_u64(reader)};
        const uint32_t type = take_u32(reader);
        entry.type = (enum entry_type)type;
        entry.bytes = take_u32(reader);
        entry.data = take_bytes(reader, entry.bytes);
        take_padding(reader, ENTRY_ALIGNMENT);
        if (!reader_ok(reader) || type < ENTRY_COMMAND || type > ENTRY_CHANGE ||
            entry.bytes > ENTRY_BYTES_MAX)
            return STATUS_INVALID;
        status = fn(context, &entry);
    }
    return status;
}

enum status backup_log_decode(const void *frame, size_t bytes, backup_entry_fn *fn, void *context)
{
    size_t content_bytes = 0;
    const size_t capacity =
        bytes < BACKUP_LOG_BYTES_MAX / EXPANSION_MAX ? bytes * EXPANSION_MAX : BACKUP_LOG_BYTES_MAX;
    uint8_t *content = malloc(capacity > 0 ? capacity : 1);
    if (content == NULL)
        return STATUS_NO_MEMORY;
    enum status status = frame_lz4_decode(content, capacity, frame, bytes, &content_bytes);
    if (status == STATUS_OK && content_bytes > 0) {
        struct reader reader;
        reader_init(&reader, content, content_bytes);
        status = decode_entries(&reader, fn, context);
    } else if (status != STATUS_NO_MEMORY) {
        status = STATUS_INVALID;
    }
    free(content);
    return status;
}
