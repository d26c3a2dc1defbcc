/* cluster/values/player_command.h -- What is done to a player by hand: he is named, or erased, lets
 * himself in, or gets another token. It stands in his range's log as one record (record.h),
 * whichever node was asked for it, and twice is the same as once.
 *
 * Bodies (little-endian):
 *   ENTER: u32 how many players may have entered the hunt in this range, which its leader fills in;
 *          then his name, or nothing
 *   RENEW: u16 the generation of his token from now on, unless it is a later one already; 0, as it
 *          is asked for: the one after the present, which whoever asks then learns first */
#ifndef CAIRN_CLUSTER_VALUES_PLAYER_COMMAND_H
#define CAIRN_CLUSTER_VALUES_PLAYER_COMMAND_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/values/record.h"

#define PLAYER_COMMAND_BYTES_MAX 512

struct player_command {
    enum record_kind kind; /* one that is done to a player */
    uint16_t hunt;
    struct player_id player;
    uint16_t generation; /* of the player's own token that it came with; no part of the record. 0:
                          * who asks for it may do it to everybody */
    uint32_t bytes;
    uint8_t body[PLAYER_COMMAND_BYTES_MAX]; /* of the record */
};

/* Whether a record of this kind is one. */
bool is_player_command(unsigned kind);
/* From which level on. */
uint32_t player_command_level(enum record_kind kind);
/* The same of what it says: an erased player has a tag from level 4 on. */
uint32_t player_command_body_level(const struct player_command *command);

#define ENTER_NAME_AT 4 /* in the body */
#define RENEW_BYTES   2

/* What came of it, when it was applied. */
struct player_command_result {
    enum status status; /* what it means is the kind's; OK: it holds */
    uint64_t hlc;       /* the record's own stamp */
    int64_t score;      /* the player's, now */
    /* ENTER, RENEW: */
    uint16_t generation;     /* of his token, now; 0: he has none */
    uint32_t last_seq;       /* he goes on above it */
    struct player_name name; /* as it is now */
};

#endif
