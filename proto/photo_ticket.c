#include "proto/photo_ticket.h"

#include <string.h>

#include <sodium.h>

#include "proto/base64.h"

#define MAC_BYTES 16
#define RAW_BYTES (PHOTO_ENCODED_BYTES + MAC_BYTES)
#define VARIANT   sodium_base64_VARIANT_URLSAFE_NO_PADDING

/* Until it is verified, the MAC follows the photo, in the space of an answer. The log has
 * no MAC. */
#define MAC_OFFSET (offsetof(struct action, photo) + sizeof(struct photo))

static_assert(sizeof(struct photo) + MAC_BYTES <= sizeof(struct answer_text), "the MAC fits");
static_assert(RAW_BYTES % 3 == 0 && RAW_BYTES / 3 * 4 + 1 == PHOTO_TICKET_BYTES,
              "no bits are left over, so each ticket has one text");

static void compute_mac(uint8_t mac[MAC_BYTES], const struct player_keys *keys,
                        const struct ticket_scope *scope, const struct action *claim)
{
    uint8_t data[8 + 8 + sizeof claim->player.bytes + 8 + PHOTO_ENCODED_BYTES];
    struct writer writer;
    writer_init(&writer, data, sizeof data);
    put_u64(&writer, scope->cluster_id);
    put_u64(&writer, scope->instance);
    put_bytes(&writer, claim->player.bytes, sizeof claim->player.bytes);
    put_u64(&writer, claim->treasure);
    photo_encode(&claim->photo, &writer);
    player_keys_mac(mac, keys->tickets, &scope->hunt, data, sizeof data);
}

void photo_ticket_write(char text[PHOTO_TICKET_BYTES], const struct player_keys *keys,
                        const struct ticket_scope *scope, const struct action *claim)
{
    uint8_t raw[RAW_BYTES];
    struct writer writer;
    writer_init(&writer, raw, sizeof raw);
    photo_encode(&claim->photo, &writer);
    compute_mac(raw + PHOTO_ENCODED_BYTES, keys, scope, claim);
    (void)sodium_bin2base64(text, PHOTO_TICKET_BYTES, raw, sizeof raw, VARIANT);
}

bool photo_ticket_read(struct action *claim, const char *text)
{
    uint8_t raw[RAW_BYTES];
    size_t used = 0;
    if (!base64_read(raw, sizeof raw, text, strlen(text), VARIANT, &used) || used != sizeof raw)
        return false;
    struct photo photo;
    struct reader reader;
    reader_init(&reader, raw, PHOTO_ENCODED_BYTES);
    if (!photo_decode(&photo, &reader))
        return false;
    claim->photo = photo;
    memcpy((uint8_t *)claim + MAC_OFFSET, raw + PHOTO_ENCODED_BYTES, MAC_BYTES);
    return true;
}

bool photo_ticket_verify(const struct player_keys *keys, const struct ticket_scope *scope,
                         const struct action *claim)
{
    uint8_t mac[MAC_BYTES];
    compute_mac(mac, keys, scope, claim);
    return sodium_memcmp(mac, (const uint8_t *)claim + MAC_OFFSET, MAC_BYTES) == 0;
}
