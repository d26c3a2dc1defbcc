#include "chaos/load/load_reads.h"

#include <stdio.h>

enum load_read load_reads_draw(const struct load_reads *reads, struct rng *rng)
{
    if (reads->pages + reads->boards == 0)
        return LOAD_READ_NONE;
    const uint64_t drawn = rng_below(rng, 100);
    if (drawn < reads->pages)
        return LOAD_READ_PAGE;
    return drawn < reads->pages + reads->boards ? LOAD_READ_BOARD : LOAD_READ_NONE;
}

void load_reads_target(char ret_target[LOAD_READ_TARGET_BYTES], enum load_read read,
                       const char *hunt, const struct player_id *player)
{
    if (read == LOAD_READ_BOARD) {
        (void)snprintf(ret_target, LOAD_READ_TARGET_BYTES, "/v1/hunts/%s/leaderboard?limit=10",
                       hunt);
        return;
    }
    char id[PLAYER_TEXT_LENGTH + 1];
    player_id_format(id, player);
    (void)snprintf(ret_target, LOAD_READ_TARGET_BYTES,
                   "/v1/hunts/%s/players/%s?info=true&neighbours=5", hunt, id);
}
