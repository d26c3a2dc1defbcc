/* cluster/values/organiser.h -- A hunt's organiser: the hash of their token, and their quotas
 * (LEVEL_ORGANISERS).
 *
 * It is encoded as u32 `players_max` and the 32 bytes of the hash, and from LEVEL_PHOTOS on u32
 * `photos_mib` unless that is 0. The token itself never reaches the core. */
#ifndef CAIRN_CLUSTER_VALUES_ORGANISER_H
#define CAIRN_CLUSTER_VALUES_ORGANISER_H

#include <stdint.h>

#include "cluster/base/bytes.h"

#define ORGANISER_HASH_BYTES 32
#define ORGANISER_BYTES      (4 + ORGANISER_HASH_BYTES) /* without `photos_mib` */
#define ORGANISER_BYTES_MAX  (ORGANISER_BYTES + 4)

struct organiser {
    uint32_t players_max; /* the highest `join.max`: 1 to PLAYERS_MAX_LIMIT; 0: no organiser */
    uint8_t token_hash[ORGANISER_HASH_BYTES]; /* SHA-256 */
    uint32_t photos_mib; /* the space for photos; 0: the hunt cannot have photo treasures */
};

/* The limits on an organiser's requests to the system group (step/hunts/organiser_limits.h). */
enum organiser_limit {
    ORGANISER_LIMIT_NONE,
    ORGANISER_LIMIT_REQUESTS, /* pending at a time */
    ORGANISER_LIMIT_CHANGES,  /* the rate of changes */
    ORGANISER_LIMIT_BYTES,    /* the rate at which files and definitions are logged */
    ORGANISER_LIMIT_FILES,    /* the space for all organisers' files */
};

void organiser_encode(const struct organiser *organiser, struct writer *writer);
/* Reads to the end of the input. Returns false, changing nothing, if that is too short or a quota
 * is out of range. */
bool organiser_decode(struct organiser *ret_organiser, struct reader *reader);

#endif
