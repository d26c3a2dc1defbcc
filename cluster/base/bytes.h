/* cluster/base/bytes.h -- Bounds-checked little-endian encoding and decoding.
 *
 * Errors are sticky: after an overflow or a read past the end, one final check (`writer_ok`,
 * `reader_ok`) covers the whole record. A failed reader returns zeros. */
#ifndef CAIRN_CLUSTER_BASE_BYTES_H
#define CAIRN_CLUSTER_BASE_BYTES_H

#include <stddef.h>
#include <stdint.h>

struct writer {
    uint8_t *data; /* owned by the caller */
    size_t capacity;
    size_t used;
    bool overflowed;
};

void writer_init(struct writer *writer, void *data, size_t capacity);
bool writer_ok(const struct writer *writer);
void put_u8(struct writer *writer, uint8_t value);
void put_u16(struct writer *writer, uint16_t value);
void put_u32(struct writer *writer, uint32_t value);
void put_u64(struct writer *writer, uint64_t value);
void put_i32(struct writer *writer, int32_t value);
void put_i64(struct writer *writer, int64_t value);
void put_bytes(struct writer *writer, const void *data, size_t size);
/* Write a u8 length, then the bytes: at most 255, and without a string's terminating zero. */
void put_counted(struct writer *writer, const void *data, size_t size);
void put_string(struct writer *writer, const char *text);
/* Writes zeros up to the next multiple of `alignment` (a power of two). */
void put_padding(struct writer *writer, size_t alignment);
/* Writes LEB128: seven bits per byte, least significant first. */
void put_varint(struct writer *writer, uint64_t value);

struct reader {
    const uint8_t *data; /* owned by the caller */
    size_t size;
    size_t at;
    bool failed;
};

void reader_init(struct reader *reader, const void *data, size_t size);
bool reader_ok(const struct reader *reader);
/* Returns true if all input was consumed without an error. */
bool reader_done(const struct reader *reader);
size_t reader_left(const struct reader *reader);
uint8_t take_u8(struct reader *reader);
uint16_t take_u16(struct reader *reader);
uint32_t take_u32(struct reader *reader);
uint64_t take_u64(struct reader *reader);
int32_t take_i32(struct reader *reader);
int64_t take_i64(struct reader *reader);
/* Returns a pointer into the data, or NULL if too few bytes are left. A size of 0 is valid. */
const uint8_t *take_bytes(struct reader *reader, size_t size);
/* Reads what put_string wrote into `text`, terminates it, and returns its length. Fails if it is
 * longer than `length_max` or contains a zero. */
uint8_t take_string(struct reader *reader, char *text, size_t length_max);
/* Fails unless the bytes up to the next multiple of `alignment` are zeros. */
void take_padding(struct reader *reader, size_t alignment);
/* Fails on more than ten bytes and on non-minimal encodings. */
uint64_t take_varint(struct reader *reader);

#endif
