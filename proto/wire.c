#include "proto/wire.h"

#define VARINT_BYTES_MAX 10
#define TAG_MAX          UINT32_C(0x1fffffff)

/* Unlike take_varint, accepts overlong encodings: some writers reserve a length's space ahead. */
static uint64_t take_long_number(struct reader *reader)
{
    const uint8_t *bytes = reader->data + reader->at;
    const size_t left = reader_left(reader);
    uint64_t value = 0;
    for (unsigned i = 0; i < VARINT_BYTES_MAX && i < left; i++) {
        if (i == VARINT_BYTES_MAX - 1 && bytes[i] > 1)
            break;
        value |= (uint64_t)(bytes[i] & 0x7f) << (7 * i);
        if ((bytes[i] & 0x80) == 0) {
            reader->at += i + 1;
            return value;
        }
    }
    reader->failed = true;
    return 0;
}

/* Most have one byte. */
static inline uint64_t take_number(struct reader *reader)
{
    const bool short_one = reader->at < reader->size && reader->data[reader->at] < 0x80;
    return short_one ? reader->data[reader->at++] : take_long_number(reader);
}

bool wire_take(struct reader *reader, struct wire_field *wire)
{
    const uint64_t key = take_number(reader);
    *wire = (struct wire_field){.tag = key >> 3, .wire = (unsigned)(key & 7)};
    if (wire->tag == 0 || wire->tag > TAG_MAX)
        return false;
    uint64_t bytes = 0;
    switch (wire->wire) {
    case WIRE_VARINT:
        wire->value = take_number(reader);
        return reader_ok(reader);
    case WIRE_FIXED_64:
        (void)take_u64(reader);
        return reader_ok(reader);
    case WIRE_FIXED_32:
        (void)take_u32(reader);
        return reader_ok(reader);
    case WIRE_BYTES:
        bytes = take_number(reader);
        if (bytes > reader_left(reader))
            return false;
        wire->bytes = (size_t)bytes;
        wire->data = take_bytes(reader, wire->bytes);
        return reader_ok(reader);
    default:
        return false; /* deprecated groups */
    }
}
