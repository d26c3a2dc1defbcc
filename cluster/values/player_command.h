/* cluster/values/player_command.h -- Player commands: set a name, erase a player, join a hunt, or
 * replace a token. Each is idempotent, and is logged as one record (record.h) in the player's
 * range, whichever node received the request.
 *
 * Bodies (little-endian):
 *   ENTER: u32 the range's join quota for the hunt, filled in by its leader; then an optional name
 *   RENEW: u16 the token's new generation, ignored if the current one is higher. A request
 *          carries 0, meaning the next generation, which is looked up first */
#ifndef CAIRN_CLUSTER_VALUES_PLAYER_COMMAND_H
#define CAIRN_CLUSTER_VALUES_PLAYER_COMMAND_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/values/record.h"

#define PLAYER_COMMAND_BYTES_MAX 512

struct player_command {
    enum record_kind kind; /* satisfies is_player_command */
    uint16_t hunt;
    struct player_id player;
    uint16_t generation; /* of the player token that came with it; not logged. 0: the caller may act
                          * for any player */
    uint32_t bytes;
    uint8_t body[PLAYER_COMMAND_BYTES_MAX]; /* of the record */
};

/* Returns true if records of this kind are player commands. */
bool is_player_command(unsigned kind);
uint32_t player_command_level(enum record_kind kind);
/* Like player_command_level, but considers the body: an erasure with a tag needs LEVEL_TOKENS. */
uint32_t player_command_body_level(const struct player_command *command);

#define ENTER_NAME_AT 4 /* offset in the body */
#define RENEW_BYTES   2

struct player_command_result {
    enum status status; /* OK: in effect; the meaning of errors depends on the kind */
    uint64_t hlc;       /* the record's own stamp */
    int64_t score;      /* the player's current score */
    /* ENTER, RENEW: */
    uint16_t generation;     /* of the current token; 0: none */
    uint32_t last_seq;       /* the player's next seq must be higher */
    struct player_name name; /* the current name */
};

#endif
