#include "cluster/ranges/version_record.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/hunt/route_starts.h"

enum { FORM_WHOLE = 0, FORM_AMENDED = 1 };

void version_body_encode_amended(uint32_t resumed, const struct amendment *amendment,
                                 uint8_t body[VERSION_AMENDED_BYTES])
{
    struct writer writer;
    writer_init(&writer, body, VERSION_AMENDED_BYTES);
    put_u32(&writer, resumed);
    put_u8(&writer, FORM_AMENDED);
    amendment_encode(amendment, &writer);
    CHECK(writer_ok(&writer));
}

uint8_t *version_body_encode_whole(struct record *record, uint32_t resumed,
                                   const struct definition *definition,
                                   const uint64_t first_epochs[TREASURE_NUMBERS_MAX])
{
    struct hashed_definition copy;
    definition = route_starts_hashed_copy(definition, &copy);
    const size_t bytes =
        4 + 1 + 2 + (size_t)definition->treasure_count * 8 + definition_bytes(definition);
    uint8_t *body = malloc(bytes);
    if (body == NULL)
        return NULL;
    struct writer writer;
    writer_init(&writer, body, bytes);
    put_u32(&writer, resumed);
    put_u8(&writer, FORM_WHOLE);
    put_u16(&writer, definition->treasure_count);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const uint64_t first = first_epochs[definition->treasures[i].number];
        put_u64(&writer, first != 0 && first < record->epoch ? first : record->epoch);
    }
    definition_encode(definition, &writer);
    CHECK(writer_ok(&writer));
    record->body = body;
    record->body_bytes = bytes;
    return body;
}

bool version_body_decode(struct version_body *body, const struct record *record)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    body->resumed = take_u32(&reader);
    const uint8_t form = take_u8(&reader);
    body->amendment = (struct amendment){0};
    if (form == FORM_AMENDED)
        return amendment_decode(&body->amendment, &reader) && body->amendment.base != 0 &&
               reader_done(&reader);
    body->treasure_count = take_u16(&reader);
    if (form != FORM_WHOLE || body->treasure_count > TREASURES_MAX)
        return false;
    for (uint16_t i = 0; i < body->treasure_count; i++) {
        body->first_epochs[i] = take_u64(&reader);
        reader.failed |= body->first_epochs[i] > record->epoch;
    }
    body->definition_bytes = reader_left(&reader);
    body->definition = take_bytes(&reader, body->definition_bytes);
    return reader_done(&reader);
}
