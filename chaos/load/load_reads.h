/* chaos/load/load_reads.h -- The reads that the load generators mix into their claims. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_READS_H
#define CAIRN_CHAOS_LOAD_LOAD_READS_H

#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/rng.h"

enum load_read {
    LOAD_READ_NONE,
    LOAD_READ_PAGE,  /* a player's page, as /play polls it */
    LOAD_READ_BOARD, /* the top of the leaderboard */
};

/* Percentages of all requests; together at most 100. */
struct load_reads {
    uint32_t pages, boards;
};

/* Chooses what the next request reads. Without reads, `rng` is not advanced. */
enum load_read load_reads_draw(const struct load_reads *reads, struct rng *rng);

#define LOAD_READ_TARGET_BYTES 192
void load_reads_target(char ret_target[LOAD_READ_TARGET_BYTES], enum load_read read,
                       const char *hunt, const struct player_id *player);

#endif
