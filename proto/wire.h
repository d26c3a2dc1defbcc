/* proto/wire.h -- A non-allocating reader of protobuf fields, for validating a message before it is
 * unpacked.
 *
 * Source: https://protobuf.dev/programming-guides/encoding (varints, keys, wire types). */
#ifndef CAIRN_PROTO_WIRE_H
#define CAIRN_PROTO_WIRE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bytes.h"

enum wire {
    WIRE_VARINT = 0,
    WIRE_FIXED_64 = 1,
    WIRE_BYTES = 2,
    WIRE_FIXED_32 = 5,
};

struct wire_field {
    uint64_t tag; /* the field number */
    unsigned wire;
    uint64_t value;      /* WIRE_VARINT */
    const uint8_t *data; /* WIRE_BYTES */
    size_t bytes;
};

/* Reads the next field. Returns false if it is malformed or a (deprecated) group. */
bool wire_take(struct reader *reader, struct wire_field *wire);

#endif
