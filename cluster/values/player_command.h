/* cluster/values/player_command.h -- Player commands: writes to one player other than actions and
 * corrections. Each is proposed as a record (record.h) in the player's range.
 *
 * The kinds, with their little-endian bodies and the hunt/engine.h function that lists the errors:
 *    NAME        sets the display name, which is the body (engine_name_player). With a player's
 *                token it is proposed as OWN_NAME (engine_name_self), which gets STATUS_ENDED
 *                once the hunt has ended
 *    ERASE       anonymises the player (engine_erase_player): a 16-byte replacement id, then
 *                optionally the 16-byte tag, their permanent pseudonym in the proof of winners
 *    ENTER       joins the hunt (engine_enter_player): u32 the range's join quota, filled in by
 *                its leader, then an optional name. From level 14, optionally a zero and a
 *                division's id; then optionally a zero and a u16 first generation above 1, before
 *                which the id may be empty. Unless it is `by_admin`, it is proposed as OWN_ENTER
 *    DIVISION    sets the division, whose id is the body (engine_set_division)
 *    RENEW       replaces the player's token (engine_renew_token): u16 generation, which is only
 *                raised. The node that got the request sends 0 to read it, then sends that plus
 *                1. Each step carries an absolute value, so a duplicate changes nothing.
 *                Generation 1 reads the current token, and issues one only if there is none
 *    BAN_JOINED  bans one batch of a range's players (engine_ban_joined): a struct ban_joined
 *                (correction.h). `player` is any id that hashes to the range */
#ifndef CAIRN_CLUSTER_VALUES_PLAYER_COMMAND_H
#define CAIRN_CLUSTER_VALUES_PLAYER_COMMAND_H

#include <stdint.h>

#include "cluster/base/ids.h"
#include "cluster/base/status.h"
#include "cluster/values/record.h"

#define PLAYER_COMMAND_BYTES_MAX 512

struct player_command {
    enum record_kind kind; /* satisfies is_player_command */
    uint16_t hunt;
    struct player_id player;
    uint16_t generation; /* of the caller's player token, which the leader checks; not stored. 0:
                            the caller may act for any player */
    bool by_admin;       /* an ENTER that `join.closed` does not stop; not stored */
    uint32_t bytes;
    uint8_t body[PLAYER_COMMAND_BYTES_MAX]; /* of the record */
};

bool is_player_command(unsigned kind);
/* The level that introduced a kind. */
uint32_t player_command_level(enum record_kind kind);

/* The most stamps that a kind uses. */
uint32_t player_command_stamps(enum record_kind kind);

#define ENTER_NAME_AT 4 /* offset in the body */
#define RENEW_BYTES   2

struct player_entry {
    struct player_name name;   /* used if the player has none, and may set one; "": none */
    struct name division;      /* used at the first join only; "": none */
    uint16_t first_generation; /* of the token that the key gives; at least 1 */
};

/* Writes the body of an ENTER, and leaves its quota as it is. */
void player_command_set_entry(struct player_command *command, const struct player_entry *entry);
/* Returns false if the body of an ENTER is malformed at this level. */
MUST_USE bool player_entry_read(struct player_entry *ret_entry, const uint8_t *body, size_t bytes,
                                uint32_t level);

struct player_command_result {
    enum status status; /* OK: in effect; errors: see above. INVALID also for a malformed body */
    uint64_t hlc;       /* the record's own stamp; BAN_JOINED: `from` of the next batch, or 0 */
    int64_t score;      /* the player's current score; BAN_JOINED: the number of bans */
    /* ENTER, RENEW: */
    uint16_t generation;     /* of the current token; 0: none */
    uint32_t last_seq;       /* the player's next seq must be higher */
    struct player_name name; /* the current name */
};

#endif
