#include "cluster/base/bytes.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/little_endian.h"

#define VARINT_BYTES_MAX 10

void writer_init(struct writer *writer, void *data, size_t capacity)
{
    CHECK(data != NULL || capacity == 0);
    *writer = (struct writer){.data = data, .capacity = capacity};
}

bool writer_ok(const struct writer *writer)
{
    return !writer->overflowed;
}

static uint8_t *writer_reserve(struct writer *writer, size_t size)
{
    if (writer->overflowed || size > writer->capacity - writer->used) {
        writer->overflowed = true;
        return NULL;
    }
    uint8_t *address = writer->data + writer->used;
    writer->used += size;
    return address;
}

void put_u8(struct writer *writer, uint8_t value)
{
    uint8_t *address = writer_reserve(writer, sizeof value);
    if (address != NULL)
        *address = value;
}

void put_u16(struct writer *writer, uint16_t value)
{
    uint8_t *address = writer_reserve(writer, sizeof value);
    if (address != NULL)
        store_u16(address, value);
}

void put_u32(struct writer *writer, uint32_t value)
{
    uint8_t *address = writer_reserve(writer, sizeof value);
    if (address != NULL)
        store_u32(address, value);
}

void put_u64(struct writer *writer, uint64_t value)
{
    uint8_t *address = writer_reserve(writer, sizeof value);
    if (address != NULL)
        store_u64(address, value);
}

void put_i32(struct writer *writer, int32_t value)
{
    put_u32(writer, (uint32_t)value);
}

void put_i64(struct writer *writer, int64_t value)
{
    put_u64(writer, (uint64_t)value);
}

void put_bytes(struct writer *writer, const void *data, size_t size)
{
    uint8_t *address = writer_reserve(writer, size);
    if (address != NULL && size > 0)
        memcpy(address, data, size);
}

void put_counted(struct writer *writer, const void *data, size_t size)
{
    CHECK(size <= UINT8_MAX);
    put_u8(writer, (uint8_t)size);
    put_bytes(writer, data, size);
}

void put_string(struct writer *writer, const char *text)
{
    put_counted(writer, text, strlen(text));
}

void put_padding(struct writer *writer, size_t alignment)
{
    CHECK(alignment > 0);
    const size_t size = (alignment - writer->used % alignment) % alignment;
    uint8_t *address = writer_reserve(writer, size);
    if (address != NULL && size > 0)
        memset(address, 0, size);
}

static size_t encode_varint(uint8_t *address, uint64_t value)
{
    size_t count = 0;
    for (; value >= 0x80; value >>= 7)
        address[count++] = (uint8_t)(value | 0x80);
    address[count++] = (uint8_t)value;
    return count;
}

void put_varint(struct writer *writer, uint64_t value)
{
    /* Fast path: the longest encoding fits. */
    if (!writer->overflowed && writer->capacity - writer->used >= VARINT_BYTES_MAX) {
        writer->used += encode_varint(writer->data + writer->used, value);
        return;
    }
    uint8_t bytes[VARINT_BYTES_MAX];
    put_bytes(writer, bytes, encode_varint(bytes, value));
}

void reader_init(struct reader *reader, const void *data, size_t size)
{
    CHECK(data != NULL || size == 0);
    /* Empty input still needs a non-NULL pointer. */
    static const uint8_t nothing[1];
    *reader = (struct reader){.data = data != NULL ? data : nothing, .size = size};
}

bool reader_ok(const struct reader *reader)
{
    return !reader->failed;
}

bool reader_done(const struct reader *reader)
{
    return !reader->failed && reader->at == reader->size;
}

size_t reader_left(const struct reader *reader)
{
    return reader->failed ? 0 : reader->size - reader->at;
}

const uint8_t *take_bytes(struct reader *reader, size_t size)
{
    if (reader->failed || size > reader->size - reader->at) {
        reader->failed = true;
        return NULL;
    }
    const uint8_t *address = reader->data + reader->at;
    reader->at += size;
    return address;
}

uint8_t take_u8(struct reader *reader)
{
    const uint8_t *address = take_bytes(reader, sizeof(uint8_t));
    return address != NULL ? *address : 0;
}

uint16_t take_u16(struct reader *reader)
{
    const uint8_t *address = take_bytes(reader, sizeof(uint16_t));
    return address != NULL ? load_u16(address) : 0;
}

uint32_t take_u32(struct reader *reader)
{
    const uint8_t *address = take_bytes(reader, sizeof(uint32_t));
    return address != NULL ? load_u32(address) : 0;
}

uint64_t take_u64(struct reader *reader)
{
    const uint8_t *address = take_bytes(reader, sizeof(uint64_t));
    return address != NULL ? load_u64(address) : 0;
}

int32_t take_i32(struct reader *reader)
{
    return (int32_t)take_u32(reader);
}

int64_t take_i64(struct reader *reader)
{
    return (int64_t)take_u64(reader);
}

uint8_t take_string(struct reader *reader, char *text, size_t length_max)
{
    const uint8_t length = take_u8(reader);
    const uint8_t *bytes = take_bytes(reader, length);
    if (bytes == NULL || length > length_max || memchr(bytes, 0, length) != NULL) {
        reader->failed = true;
        return 0;
    }
    memcpy(text, bytes, length);
    text[length] = '\0';
    return length;
}

void take_padding(struct reader *reader, size_t alignment)
{
    CHECK(alignment > 0);
    const size_t size = (alignment - reader->at % alignment) % alignment;
    const uint8_t *address = take_bytes(reader, size);
    for (size_t i = 0; address != NULL && i < size; i++) {
        if (address[i] != 0)
            reader->failed = true;
    }
}

uint64_t take_varint(struct reader *reader)
{
    uint64_t value = 0;
    for (unsigned shift = 0; shift < 64; shift += 7) {
        const uint8_t byte = take_u8(reader);
        if (reader->failed)
            return 0;
        /* The tenth byte holds one bit only. */
        if (shift == 63 && byte > 1)
            break;
        value |= (uint64_t)(byte & 0x7f) << shift;
        if ((byte & 0x80) == 0) {
            if (byte == 0 && shift > 0)
                break;
            return value;
        }
    }
    reader->failed = true;
    return 0;
}
