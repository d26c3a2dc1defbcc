#include "cluster/values/photo.h"

#include <string.h>

#include "cluster/base/bytes.h"
#include "cluster/base/hlc.h"

#define TIME_DIGITS  13
#define TIME_MS_END  UINT64_C(10000000000000)
#define MS_PER_DAY   UINT64_C(86400000)
#define HASH_TEXT_AT (TIME_DIGITS + 1)

static const char digits[16] = {'0', '1', '2', '3', '4', '5', '6', '7',
                                '8', '9', 'a', 'b', 'c', 'd', 'e', 'f'};

struct photo_id photo_id_make(uint64_t stored_ms, const uint8_t hash[PHOTO_HASH_BYTES])
{
    struct photo_id id;
    for (unsigned i = 0; i < 8; i++)
        id.bytes[i] = (uint8_t)(stored_ms >> (56 - 8 * i));
    memcpy(id.bytes + 8, hash, PHOTO_HASH_BYTES);
    return id;
}

uint64_t photo_stored_ms(const struct photo_id *id)
{
    uint64_t ms = 0;
    for (unsigned i = 0; i < 8; i++)
        ms = ms << 8 | id->bytes[i];
    return ms;
}

void photo_id_format(char text[PHOTO_ID_LENGTH + 1], const struct photo_id *id)
{
    uint64_t ms = photo_stored_ms(id);
    for (unsigned i = TIME_DIGITS; i-- > 0; ms /= 10)
        text[i] = digits[ms % 10];
    text[TIME_DIGITS] = '-';
    for (unsigned i = 0; i < 2 * PHOTO_HASH_BYTES; i++)
        text[HASH_TEXT_AT + i] = digits[photo_hash(id)[i / 2] >> (i % 2 == 0 ? 4 : 0) & 15];
    text[PHOTO_ID_LENGTH] = '\0';
}

bool photo_id_parse(struct photo_id *ret_id, const char *text, size_t length)
{
    if (length != PHOTO_ID_LENGTH || text[TIME_DIGITS] != '-')
        return false;
    uint64_t ms = 0;
    for (unsigned i = 0; i < TIME_DIGITS; i++) {
        if (text[i] < '0' || text[i] > '9')
            return false;
        ms = ms * 10 + (uint64_t)(text[i] - '0');
    }
    uint8_t hash[PHOTO_HASH_BYTES] = {0};
    for (unsigned i = 0; i < 2 * PHOTO_HASH_BYTES; i++) {
        const char *digit = memchr(digits, text[HASH_TEXT_AT + i], sizeof digits);
        if (digit == NULL)
            return false;
        hash[i / 2] = (uint8_t)(hash[i / 2] << 4 | (int)(digit - digits));
    }
    *ret_id = photo_id_make(ms, hash);
    return true;
}

bool photo_past_claiming(const struct photo_id *id, uint64_t hlc)
{
    return hlc_us(hlc) / 1000 > photo_stored_ms(id) + PHOTO_CLAIM_MS;
}

bool photo_claimable(const struct photo_id *id, uint64_t hlc)
{
    return !photo_past_claiming(id, hlc) &&
           hlc_us(hlc) / 1000 + PHOTO_EARLY_MS >= photo_stored_ms(id);
}

uint64_t photo_expires_ms(const struct photo_id *id, uint32_t days)
{
    return photo_stored_ms(id) + days * MS_PER_DAY;
}

void photo_encode(const struct photo *photo, struct writer *writer)
{
    put_bytes(writer, photo->id.bytes, sizeof photo->id.bytes);
    put_u32(writer, photo->bytes);
}

bool photo_decode(struct photo *ret_photo, struct reader *reader)
{
    const uint8_t *id = take_bytes(reader, sizeof ret_photo->id.bytes);
    ret_photo->bytes = take_u32(reader);
    if (id == NULL || ret_photo->bytes == 0 || ret_photo->bytes > PHOTO_BYTES_MAX)
        return false;
    memcpy(ret_photo->id.bytes, id, sizeof ret_photo->id.bytes);
    return photo_stored_ms(&ret_photo->id) < TIME_MS_END;
}
