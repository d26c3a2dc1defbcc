/* Fuzz target for photo uploads and their tickets. The parts of a body lie within it, and only the
 * ticket that was issued verifies. */
#include <sodium.h>

#include "node/base/exif.h"
#include "node/routes/codec/photo_body.h"
#include "proto/photo_ticket.h"
#include "tests/fuzz/fuzz.h"

/* In memory of its own, so that a read into the other part is caught. */
static void check_jpeg(const struct jpeg *part)
{
    uint8_t *copy = malloc(part->bytes > 0 ? part->bytes : 1);
    CHECK(copy != NULL);
    memcpy(copy, part->data, part->bytes);
    if (photo_body_check(&(struct jpeg){copy, part->bytes}) == NULL &&
        part->bytes <= PHOTO_HEADER_BYTES_MAX)
        CHECK(!exif_present(copy, part->bytes) && memmem(copy, part->bytes, "\xff\xda", 2) != NULL);
    free(copy);
}

static void check_ticket(const char *text)
{
    static const struct ticket_scope scope = {1, {"park"}, 2};
    static const struct player_keys keys;
    struct action claim = {.treasure = 3};
    char issued[PHOTO_TICKET_BYTES];
    if (!photo_ticket_read(&claim, text))
        return;
    CHECK(sodium_init() >= 0);
    CHECK(claim.photo.bytes >= 1 && claim.photo.bytes <= PHOTO_BYTES_MAX);
    photo_ticket_write(issued, &keys, &scope, &claim);
    CHECK(photo_ticket_verify(&keys, &scope, &claim) == (strcmp(text, issued) == 0));
    CHECK(photo_ticket_read(&claim, issued) && photo_ticket_verify(&keys, &scope, &claim));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct photo_body body;
    if (photo_body_split(&body, data, size)) {
        CHECK(body.photo.data == data && body.thumbnail.data == data + body.photo.bytes);
        CHECK(body.photo.bytes <= size && body.photo.bytes + body.thumbnail.bytes + 2 == size);
        check_jpeg(&body.photo);
        check_jpeg(&body.thumbnail);
    }
    char *text = fuzz_text(data, size);
    check_ticket(text);
    free(text);
    return 0;
}
