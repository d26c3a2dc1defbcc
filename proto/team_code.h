/* proto/team_code.h -- The code that a team types in place of its token: XXXX-XXXX-XXXX.
 *
 * It is 60 bits in Crockford's base32. The first 10 are a MAC of the hunt's name, and select the
 * hunts to search. The other 50 are a MAC of that name, the player's id and the token's generation.
 * So a new token revokes the code, and a team that is kept for a new run keeps it. Nothing stores
 * it, so it must never change. */
#ifndef CAIRN_PROTO_TEAM_CODE_H
#define CAIRN_PROTO_TEAM_CODE_H

#include "cluster/values/code.h"
#include "proto/player_token.h"

#define TEAM_CODE_LENGTH 12
#define TEAM_CODE_BYTES  15 /* with two dashes and the zero */

uint64_t team_code(const struct player_keys *keys, const struct name *hunt,
                   const struct player_id *player, uint16_t generation);
/* Returns true if the code may be that of a team in this hunt. */
bool team_code_fits(const struct player_keys *keys, const struct name *hunt, uint64_t code);

void team_code_write(char text[TEAM_CODE_BYTES], uint64_t code);
/* Returns false if what was typed (typed_code.h) cannot be a team's code. */
MUST_USE bool team_code_read(uint64_t *ret_code, const struct code *typed);

#endif
