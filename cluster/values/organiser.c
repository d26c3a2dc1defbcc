#include "cluster/values/organiser.h"

#include <string.h>

#include "cluster/base/bounds.h"

void organiser_encode(const struct organiser *organiser, struct writer *writer)
{
    put_u32(writer, organiser->players_max);
    put_bytes(writer, organiser->token_hash, sizeof organiser->token_hash);
    if (organiser->photos_mib != 0)
        put_u32(writer, organiser->photos_mib);
}

bool organiser_decode(struct organiser *ret_organiser, struct reader *reader)
{
    const uint32_t players_max = take_u32(reader);
    const uint8_t *hash = take_bytes(reader, ORGANISER_HASH_BYTES);
    const bool has_photos = reader_ok(reader) && reader_left(reader) > 0;
    const uint32_t photos_mib = has_photos ? take_u32(reader) : 0;
    if (!reader_ok(reader) || players_max == 0 || players_max > PLAYERS_MAX_LIMIT ||
        has_photos != (photos_mib != 0))
        return false;
    ret_organiser->players_max = players_max;
    ret_organiser->photos_mib = photos_mib;
    memcpy(ret_organiser->token_hash, hash, ORGANISER_HASH_BYTES);
    return true;
}
