#include "tests/sim/lib/wire_message.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "proto/envelope.h"
#include "proto/peer_message.h"

/* A pool of memory from delivered messages: blocks are large, and most messages live for a
 * millisecond. */
#define SPARE_MAX  32
#define SPARE_KEPT ((size_t)1 << 18)

static struct arena spare[SPARE_MAX];
static uint32_t spare_count;

bool wire_message_fits(const struct message *message)
{
    return peer_message_bytes_max(message) <= ENVELOPE_BODY_MAX - PEER_RELAYED_HEAD;
}

void wire_message_init(struct wire_message *wire, const struct message *message)
{
    const size_t capacity = peer_message_bytes_max(message);
    wire->bytes = malloc(capacity);
    CHECK(wire->bytes != NULL);
    if (spare_count > 0)
        wire->arena = spare[--spare_count];
    else
        arena_init(&wire->arena);
    struct writer writer;
    writer_init(&writer, wire->bytes, capacity);
    peer_message_write(message, &writer);
    wire->size = writer.used;

    struct reader body;
    struct peer_frame frame;
    reader_init(&body, wire->bytes, writer.used);
    const bool found = peer_frame_next(&body, &frame);
    CHECK(found);
    CHECK(reader_done(&body));
    const enum status read = peer_message_read(&wire->message, &wire->arena, &frame);
    CHECK(read == STATUS_OK);
}

void wire_message_fini(struct wire_message *wire)
{
    arena_reset(&wire->arena, SPARE_KEPT);
    if (spare_count < SPARE_MAX)
        spare[spare_count++] = wire->arena;
    else
        arena_fini(&wire->arena);
    free(wire->bytes);
}
