#include "tests/sim/lib/mail.h"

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

bool mail_fits(const struct message *message)
{
    return peer_message_bytes_max(message) <= ENVELOPE_BODY_MAX - PEER_RELAYED_HEAD;
}

void mail_init(struct mail *mail, const struct message *message)
{
    const size_t capacity = peer_message_bytes_max(message);
    mail->bytes = malloc(capacity);
    CHECK(mail->bytes != NULL);
    if (spare_count > 0)
        mail->arena = spare[--spare_count];
    else
        arena_init(&mail->arena);
    struct writer writer;
    writer_init(&writer, mail->bytes, capacity);
    peer_message_write(message, &writer);
    mail->size = writer.used;

    struct reader body;
    struct peer_frame frame;
    reader_init(&body, mail->bytes, writer.used);
    const bool found = peer_frame_next(&body, &frame);
    CHECK(found);
    CHECK(reader_done(&body));
    const enum status read = peer_message_read(&mail->message, &mail->arena, &frame);
    CHECK(read == STATUS_OK);
}

void mail_fini(struct mail *mail)
{
    arena_reset(&mail->arena, SPARE_KEPT);
    if (spare_count < SPARE_MAX)
        spare[spare_count++] = mail->arena;
    else
        arena_fini(&mail->arena);
    free(mail->bytes);
}
