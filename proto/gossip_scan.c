#include "proto/gossip_scan.h"

#include <string.h>

#include "cluster/base/bounds.h"
#include "cluster/base/ids.h"
#include "cluster/values/gossip.h"
#include "proto/wire.h"

/* protobuf-c allocates a block for each unknown field. */
#define UNKNOWN_MAX 16

enum gossip_form {
    FORM_WHOLE,
    FORM_WHOLE_32,
    FORM_FIXED_64,
    FORM_BYTES,
    FORM_TEXT,
    FORM_MESSAGE,
};

struct gossip_shape;

struct gossip_field {
    enum gossip_form form;
    uint32_t bytes_max;               /* BYTES, TEXT */
    uint32_t times_max;               /* MESSAGE; other fields may occur once */
    const struct gossip_shape *shape; /* MESSAGE */
};

/* Fields indexed by number, from 1. */
struct gossip_shape {
    const struct gossip_field *fields;
    uint32_t count;
};

#define FIELDS_MAX    11
#define SHAPE(fields) {fields, sizeof(fields) / sizeof((fields)[0])}

static const struct gossip_field accusation_fields[] = {{FORM_FIXED_64, 0, 0, NULL},
                                                        {FORM_WHOLE, 0, 0, NULL}};
static const struct gossip_shape accusation = SHAPE(accusation_fields);

static const struct gossip_field details_fields[] = {{FORM_TEXT, NAME_LENGTH_MAX, 0, NULL},
                                                     {FORM_TEXT, NAME_LENGTH_MAX, 0, NULL},
                                                     {FORM_TEXT, ADDRESS_LENGTH_MAX, 0, NULL},
                                                     {FORM_TEXT, ADDRESS_LENGTH_MAX, 0, NULL}};
static const struct gossip_shape details = SHAPE(details_fields);

static const struct gossip_field hints_fields[] = {{FORM_WHOLE_32, 0, 0, NULL},
                                                   {FORM_WHOLE_32, 0, 0, NULL},
                                                   {FORM_WHOLE_32, 0, 0, NULL},
                                                   {FORM_WHOLE_32, 0, 0, NULL},
                                                   {FORM_WHOLE_32, 0, 0, NULL},
                                                   {FORM_WHOLE, 0, 0, NULL},
                                                   {FORM_WHOLE_32, 0, 0, NULL},
                                                   {FORM_BYTES, RANGES_MAX / 8, 0, NULL},
                                                   {FORM_WHOLE_32, 0, 0, NULL},
                                                   {FORM_WHOLE, 0, 0, NULL},
                                                   {FORM_TEXT, RELEASE_LENGTH_MAX, 0, NULL}};
static const struct gossip_shape hints = SHAPE(hints_fields);

static const struct gossip_field rumour_fields[] = {{FORM_FIXED_64, 0, 0, NULL},
                                                    {FORM_WHOLE, 0, 0, NULL},
                                                    {FORM_WHOLE, 0, 0, NULL},
                                                    {FORM_WHOLE, 0, 0, NULL},
                                                    {FORM_MESSAGE, 0, OBSERVERS_MAX, &accusation},
                                                    {FORM_MESSAGE, 0, 1, &details},
                                                    {FORM_MESSAGE, 0, 1, &hints}};
static const struct gossip_shape rumour = SHAPE(rumour_fields);

static const struct gossip_field gossip_fields[] = {
    {FORM_WHOLE, 0, 0, NULL},    {FORM_WHOLE_32, 0, 0, NULL},
    {FORM_FIXED_64, 0, 0, NULL}, {FORM_FIXED_64, 0, 0, NULL},
    {FORM_FIXED_64, 0, 0, NULL}, {FORM_BYTES, GOSSIP_BUCKETS * 8, 0, NULL},
    {FORM_FIXED_64, 0, 0, NULL}, {FORM_MESSAGE, 0, GOSSIP_RUMOURS_MAX, &rumour}};
static const struct gossip_shape gossip = SHAPE(gossip_fields);

/* The nesting depth of the schema. */
#define DEPTH_MAX 3

struct level {
    const struct gossip_shape *shape;
    struct reader reader;
    uint32_t unknown;
    uint32_t times[FIELDS_MAX];
};

static bool check_form(const struct gossip_field *field, const struct wire_field *wire)
{
    switch (field->form) {
    case FORM_WHOLE:
        return wire->wire == WIRE_VARINT;
    case FORM_WHOLE_32:
        return wire->wire == WIRE_VARINT && wire->value <= UINT32_MAX;
    case FORM_FIXED_64:
        return wire->wire == WIRE_FIXED_64;
    case FORM_BYTES:
        return wire->wire == WIRE_BYTES && wire->bytes <= field->bytes_max;
    case FORM_TEXT:
        return wire->wire == WIRE_BYTES && wire->bytes <= field->bytes_max &&
               memchr(wire->data, '\0', wire->bytes) == NULL;
    case FORM_MESSAGE:
        return wire->wire == WIRE_BYTES;
    }
    return false;
}

static void level_init(struct level *level, const struct gossip_shape *shape, const void *data,
                       size_t bytes)
{
    *level = (struct level){.shape = shape};
    reader_init(&level->reader, data, bytes);
}

/* Scans one field. *ret_inner is the shape of its nested message, or NULL. */
static bool scan_field(struct level *level, struct wire_field *wire,
                       const struct gossip_shape **ret_inner)
{
    *ret_inner = NULL;
    if (!wire_take(&level->reader, wire))
        return false;
    if (wire->tag > level->shape->count)
        return ++level->unknown <= UNKNOWN_MAX;
    const struct gossip_field *field = &level->shape->fields[wire->tag - 1];
    const uint32_t times_max = field->form == FORM_MESSAGE ? field->times_max : 1;
    *ret_inner = field->shape;
    return check_form(field, wire) && ++level->times[wire->tag - 1] <= times_max;
}

bool gossip_scan(const void *data, size_t bytes)
{
    struct level levels[DEPTH_MAX];
    uint32_t depth = 0;
    level_init(&levels[0], &gossip, data, bytes);
    for (;;) {
        struct level *level = &levels[depth];
        if (reader_done(&level->reader)) {
            if (depth == 0)
                return true;
            depth--;
            continue;
        }
        struct wire_field wire;
        const struct gossip_shape *inner;
        if (!scan_field(level, &wire, &inner))
            return false;
        if (inner == NULL)
            continue;
        if (++depth == DEPTH_MAX)
            return false;
        level_init(&levels[depth], inner, wire.data, wire.bytes);
    }
}
