#include "node/store/archive_file.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"

#define FILE_VERSION     1
#define HEAD_WORD        "CairnLog"
#define WORD_BYTES       8
#define HEAD_SUMMED      80 /* bytes before the checksum */
#define ENTRY_HEAD_BYTES 16
#define ENTRY_ALIGNMENT  8

static uint32_t padded(uint32_t bytes)
{
    return (bytes + ENTRY_ALIGNMENT - 1) / ENTRY_ALIGNMENT * ENTRY_ALIGNMENT;
}

/* --- Writing ---------------------------------------------------------------------------------- */

enum status archive_writer_init(struct archive_writer *writer, int fd,
                                const struct archive_head *head)
{
    CHECK(head->first > 0);
    CHECK(head->first <= head->last);
    *writer = (struct archive_writer){
        .file = {.fd = -1},
        .chunk = malloc(ARCHIVE_CHUNK_BYTES),
        .head = *head,
        .next = head->first,
    };
    if (writer->chunk == NULL)
        return STATUS_NO_MEMORY;
    uint8_t data[ARCHIVE_HEAD_BYTES];
    struct writer bytes;
    writer_init(&bytes, data, sizeof data);
    put_bytes(&bytes, HEAD_WORD, WORD_BYTES);
    put_u32(&bytes, FILE_VERSION);
    put_u32(&bytes, head->group);
    put_u64(&bytes, head->cluster);
    put_u64(&bytes, head->node);
    put_u64(&bytes, head->first);
    put_u64(&bytes, head->last);
    put_u64(&bytes, head->term_before);
    put_u64(&bytes, head->last_term);
    put_u64(&bytes, head->begins_us);
    put_u32(&bytes, head->keep_days);
    put_u32(&bytes, 0);
    put_u64(&bytes, hash_bytes(data, HEAD_SUMMED));
    CHECK(writer_ok(&bytes));
    CHECK(bytes.used == sizeof data);
    return snapshot_file_writer_init_behind(&writer->file, fd, data, sizeof data,
                                            ARCHIVE_CHUNK_BYTES);
}

void archive_writer_fini(struct archive_writer *writer)
{
    snapshot_file_writer_fini(&writer->file);
    free(writer->chunk);
    *writer = (struct archive_writer){.file = {.fd = -1}};
}

static enum status put_chunk(struct archive_writer *writer)
{
    const uint32_t used = writer->used;
    writer->used = 0;
    return snapshot_file_writer_chunk(&writer->file, writer->chunk, used);
}

static enum status put_stream(struct archive_writer *writer, const uint8_t *data, uint32_t bytes)
{
    enum status status = STATUS_OK;
    while (status == STATUS_OK && bytes > 0) {
        const uint32_t capacity = ARCHIVE_CHUNK_BYTES - writer->used;
        const uint32_t part = bytes < capacity ? bytes : capacity;
        memcpy(writer->chunk + writer->used, data, part);
        writer->used += part;
        data += part;
        bytes -= part;
        if (writer->used == ARCHIVE_CHUNK_BYTES)
            status = put_chunk(writer);
    }
    return status;
}

enum status archive_writer_entry(struct archive_writer *writer, const struct log_entry *entry)
{
    static const uint8_t zeros[ENTRY_ALIGNMENT];
    CHECK(writer->next <= writer->head.last);
    CHECK(entry->bytes <= ENTRY_BYTES_MAX);
    uint8_t head[ENTRY_HEAD_BYTES];
    struct writer bytes;
    writer_init(&bytes, head, sizeof head);
    put_u64(&bytes, entry->term);
    put_u32(&bytes, entry->type); /* the type byte and its padding */
    put_u32(&bytes, entry->bytes);
    CHECK(writer_ok(&bytes));
    writer->next++;
    enum status status = put_stream(writer, head, sizeof head);
    if (status == STATUS_OK)
        status = put_stream(writer, entry->data, entry->bytes);
    if (status == STATUS_OK)
        status = put_stream(writer, zeros, padded(entry->bytes) - entry->bytes);
    return status;
}

enum status archive_writer_end(struct archive_writer *writer, uint64_t *ret_file_bytes)
{
    struct snapshot_sum sum;
    CHECK(writer->next == writer->head.last + 1);
    enum status status = writer->used > 0 ? put_chunk(writer) : STATUS_OK;
    if (status == STATUS_OK)
        status = snapshot_file_writer_end(&writer->file, &sum);
    if (status == STATUS_OK)
        *ret_file_bytes = sum.file_bytes;
    return status;
}

/* --- Opening ---------------------------------------------------------------------------------- */

static enum status fault(struct archive_reader *reader, enum status status, const char *what)
{
    reader->fault = what;
    return status;
}

static enum status load_head(struct archive_reader *reader, uint8_t data[ARCHIVE_HEAD_BYTES])
{
    size_t had = 0;
    while (had < ARCHIVE_HEAD_BYTES) {
        const ssize_t got = pread(reader->fd, data + had, ARCHIVE_HEAD_BYTES - had, (off_t)had);
        if (got < 0 && errno == EINTR)
            continue;
        if (got < 0)
            return fault(reader, STATUS_IO, strerror(errno));
        if (got == 0)
            break;
        had += (size_t)got;
    }
    if (had < WORD_BYTES || memcmp(data, HEAD_WORD, WORD_BYTES) != 0)
        return fault(reader, STATUS_INVALID, "it is not an archive file");
    if (had < ARCHIVE_HEAD_BYTES)
        return fault(reader, STATUS_CORRUPT, "it is truncated");
    return STATUS_OK;
}

/* Parses the header's fields after the magic string. */
static enum status take_head(struct archive_reader *reader, struct reader *bytes)
{
    struct archive_head *head = &reader->head;
    if (take_u32(bytes) != FILE_VERSION)
        return fault(reader, STATUS_UNSUPPORTED, "it needs a newer release");
    head->group = take_u32(bytes);
    head->cluster = take_u64(bytes);
    head->node = take_u64(bytes);
    head->first = take_u64(bytes);
    head->last = take_u64(bytes);
    head->term_before = take_u64(bytes);
    head->last_term = take_u64(bytes);
    head->begins_us = take_u64(bytes);
    head->keep_days = take_u32(bytes);
    if (take_u32(bytes) != 0 || head->first == 0 || head->first > head->last ||
        head->last == UINT64_MAX || head->term_before > head->last_term)
        return fault(reader, STATUS_CORRUPT, "its header has invalid values");
    return STATUS_OK;
}

static enum status open_file(struct archive_reader *reader)
{
    uint8_t data[ARCHIVE_HEAD_BYTES];
    struct reader bytes;
    enum status status = load_head(reader, data);
    if (status != STATUS_OK)
        return status;
    reader_init(&bytes, data + HEAD_SUMMED, sizeof data - HEAD_SUMMED);
    const uint64_t check = take_u64(&bytes);
    if (check != hash_bytes(data, HEAD_SUMMED))
        return fault(reader, STATUS_CORRUPT, "its header is damaged");
    reader_init(&bytes, data + WORD_BYTES, HEAD_SUMMED - WORD_BYTES);
    status = take_head(reader, &bytes);
    if (status != STATUS_OK)
        return status;
    reader->next = reader->head.first;
    reader->term = reader->head.term_before;
    status = snapshot_file_reader_init_behind(&reader->file, reader->fd, sizeof data, check,
                                              ARCHIVE_CHUNK_BYTES);
    return fault(reader, status, reader->file.fault);
}

enum status archive_reader_open(struct archive_reader *reader, const char *path)
{
    *reader = (struct archive_reader){.fd = open(path, O_RDONLY | O_CLOEXEC)};
    if (reader->fd < 0)
        return fault(reader, STATUS_IO, strerror(errno));
    return open_file(reader);
}

void archive_reader_close(struct archive_reader *reader)
{
    snapshot_file_reader_fini(&reader->file);
    free(reader->joined);
    if (reader->fd >= 0)
        (void)close(reader->fd);
    *reader = (struct archive_reader){.fd = -1};
}

/* --- Entries ---------------------------------------------------------------------------------- */

/* Loads the next chunk if the current one is exhausted. */
static enum status fill(struct archive_reader *reader)
{
    if (reader->left > 0)
        return STATUS_OK;
    if (reader->file.chunk == reader->file.sum.chunks)
        return fault(reader, STATUS_CORRUPT, "it has fewer entries than its header declares");
    const enum status status =
        snapshot_file_reader_next(&reader->file, &reader->chunk, &reader->left);
    if (status == STATUS_OK && reader->left % ENTRY_ALIGNMENT != 0)
        return fault(reader, STATUS_CORRUPT, "an entry is truncated");
    return fault(reader, status, reader->file.fault);
}

static enum status copy(struct archive_reader *reader, uint8_t *data, uint32_t bytes)
{
    while (bytes > 0) {
        const enum status status = fill(reader);
        if (status != STATUS_OK)
            return status;
        const uint32_t part = bytes < reader->left ? bytes : reader->left;
        memcpy(data, reader->chunk, part);
        reader->chunk += part;
        reader->left -= part;
        data += part;
        bytes -= part;
    }
    return STATUS_OK;
}

/* A buffer that grew for a large entry is released at the next entry that spans chunks. */
static enum status ensure_capacity(struct archive_reader *reader, uint32_t bytes)
{
    if (bytes <= reader->joined_capacity && reader->joined_capacity <= ARCHIVE_CHUNK_BYTES)
        return STATUS_OK;
    free(reader->joined);
    reader->joined_capacity = bytes > ARCHIVE_CHUNK_BYTES ? bytes : ARCHIVE_CHUNK_BYTES;
    reader->joined = malloc(reader->joined_capacity);
    if (reader->joined != NULL)
        return STATUS_OK;
    reader->joined_capacity = 0;
    return STATUS_NO_MEMORY;
}

/* Returns `bytes` contiguous bytes, without copying if they lie within one chunk. */
static enum status take_data(struct archive_reader *reader, uint32_t bytes,
                             const uint8_t **ret_data)
{
    enum status status = bytes > 0 ? fill(reader) : STATUS_OK;
    if (status != STATUS_OK)
        return status;
    if (bytes <= reader->left) {
        *ret_data = reader->chunk;
        reader->chunk += bytes;
        reader->left -= bytes;
        return STATUS_OK;
    }
    status = ensure_capacity(reader, bytes);
    if (status == STATUS_OK)
        status = copy(reader, reader->joined, bytes);
    if (status == STATUS_OK)
        *ret_data = reader->joined;
    return status;
}

static enum status take_entry_head(struct archive_reader *reader, struct log_entry *entry)
{
    uint8_t data[ENTRY_HEAD_BYTES];
    struct reader bytes;
    const enum status status = copy(reader, data, sizeof data);
    if (status != STATUS_OK)
        return status;
    reader_init(&bytes, data, sizeof data);
    entry->term = take_u64(&bytes);
    const uint32_t type = take_u32(&bytes);
    entry->type = (enum entry_type)type;
    entry->bytes = take_u32(&bytes);
    if (type < ENTRY_COMMAND || type > ENTRY_CHANGE || entry->bytes > ENTRY_BYTES_MAX)
        return fault(reader, STATUS_CORRUPT, "an entry has an invalid type or size");
    if (entry->term < reader->term || entry->term > reader->head.last_term ||
        (reader->next == reader->head.last && entry->term != reader->head.last_term))
        return fault(reader, STATUS_CORRUPT, "an entry has an invalid term");
    return STATUS_OK;
}

/* Checks that nothing follows the last entry. */
static enum status finish(struct archive_reader *reader)
{
    if (reader->left > 0 || reader->file.chunk < reader->file.sum.chunks)
        return fault(reader, STATUS_CORRUPT, "it has more data than its header declares");
    return STATUS_NOT_FOUND;
}

enum status archive_reader_next(struct archive_reader *reader, uint64_t *ret_index,
                                struct log_entry *ret_entry)
{
    struct log_entry entry = {0};
    if (reader->next > reader->head.last)
        return finish(reader);
    enum status status = take_entry_head(reader, &entry);
    if (status == STATUS_OK)
        status = take_data(reader, padded(entry.bytes), &entry.data);
    if (status != STATUS_OK)
        return status;
    for (uint32_t i = entry.bytes; i < padded(entry.bytes); i++) {
        if (entry.data[i] != 0)
            return fault(reader, STATUS_CORRUPT, "an entry has non-zero padding");
    }
    reader->term = entry.term;
    *ret_index = reader->next++;
    *ret_entry = entry;
    return STATUS_OK;
}

void archive_reader_explain(const struct archive_reader *reader, const char *path,
                            struct archive_error *error)
{
    const char *fault = reader->fault != NULL ? reader->fault : "out of memory";
    if (reader->next > reader->head.first)
        (void)snprintf(error->text, sizeof error->text,
                       "%s cannot be read past entry %" PRIu64 " (byte %" PRIu64 "): %s", path,
                       reader->next - 1, reader->file.at, fault);
    else
        (void)snprintf(error->text, sizeof error->text, "%s cannot be read: %s", path, fault);
}
