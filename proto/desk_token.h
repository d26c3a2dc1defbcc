/* proto/desk_token.h -- The token of a prize desk:
 *
 *    "d1." and 24 bytes in unpadded base64url: u64 expiry, 16 MAC
 *
 * Nothing is stored. The MAC also covers the hunt's name, its instance, its organiser's token
 * and the time at which its desk tokens were last ended, so a change of any revokes it. */
#ifndef CAIRN_PROTO_DESK_TOKEN_H
#define CAIRN_PROTO_DESK_TOKEN_H

#include "cluster/values/organiser.h"
#include "proto/player_token.h"

#define DESK_TOKEN_PREFIX "d1."
#define DESK_TOKEN_BYTES  36 /* including the zero */

/* The run for which a token is valid. */
struct desk_scope {
    const struct name *hunt;
    uint64_t instance;
    const struct organiser *organiser;
    uint64_t ended; /* 0: never, and the MAC is that of earlier levels */
};

void desk_token_write(char text[DESK_TOKEN_BYTES], const struct player_keys *keys,
                      const struct desk_scope *scope, uint64_t expires_ms);
/* Returns the expiry (Unix ms) that untrusted text claims, or 0 if it is malformed. */
uint64_t desk_token_expiry_ms(const char *text);
/* Returns true if this cluster issued the token for the scope. The caller checks its expiry. */
MUST_USE bool desk_token_verify(const struct player_keys *keys, const struct desk_scope *scope,
                                const char *text);

#endif
