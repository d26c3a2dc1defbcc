/* proto/player_token.h -- Ids, tokens and vouchers of players who join by themselves.
 *
 * The player's device generates a random key, and the id is a MAC of it. So the same key gives the
 * same player on any node, and nobody can choose their id. A token names the player, and its MAC
 * proves that a node issued it:
 *
 *    "p1." and 36 bytes in unpadded base64url: 16 player, u16 hunt, u16 generation, 16 MAC
 *
 * Any node can verify the MAC; only the range's leader knows whether the generation is current.
 * Hunt numbers are reused, so the MAC also covers the hunt's name.
 *
 * A name can meet the same number again, so a token can be bound to the hunt's instance too. Its
 * length is public, and HTTP workers verify it without knowing the hunt, so the 16 bytes carry the
 * instance, as in SIV (RFC 5297): 8 bytes of a MAC that also covers it, then the instance, masked
 * with another MAC of all that precedes it. To forge a token for a given instance, one must still
 * guess all 16.
 *
 * Keys are derived from the cluster secret (crypto_kdf, "CairnPly": 1 for ids, 2 for tokens, 3 for
 * masks, 4 for vouchers, 5 for photo tickets, 6 for team codes, 7 for desk tokens). */
#ifndef CAIRN_PROTO_PLAYER_TOKEN_H
#define CAIRN_PROTO_PLAYER_TOKEN_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/ids.h"
#include "cluster/base/status.h"

#define PLAYER_TOKEN_PREFIX "p1."
#define PLAYER_TOKEN_BYTES  52 /* including the zero */

/* Length of a device's key in base64url characters: at least 128 bits. */
#define PLAYER_KEY_MIN 22
#define PLAYER_KEY_MAX 64

struct player_keys {
    uint8_t ids[32], tokens[32], masks[32], vouchers[32], tickets[32], codes[32], desks[32];
};
void player_keys_derive(struct player_keys *ret_keys, const uint8_t secret[SECRET_BYTES]);
/* Computes the MAC of a hunt's name and at most 87 bytes of data, with one of those keys. */
void player_keys_mac(uint8_t mac[16], const uint8_t key[32], const struct name *hunt,
                     const void *data, size_t bytes);

bool player_key_is_valid(const char *key);

/* Returns the player id for this key and hunt: a version 8 UUID (RFC 9562). */
struct player_id player_of_key(const struct player_keys *keys, const struct name *hunt,
                               const char *key);

struct player_token {
    struct player_id player;
    uint16_t hunt;       /* its number */
    uint16_t generation; /* from 1; raised to revoke earlier tokens */
    uint64_t instance;   /* of the hunt; 0: the token is not bound to one */
    uint8_t mac[16];
};

void player_token_write(char text[PLAYER_TOKEN_BYTES], const struct player_keys *keys,
                        const struct name *hunt, const struct player_token *token);

/* Parses untrusted text, without verifying it. STATUS_INVALID: malformed. */
MUST_USE enum status player_token_read(struct player_token *ret_token, const char *text);
/* Returns true if this cluster issued the token. `hunt` names its hunt number. Sets
 * token->instance, which the caller must compare with the hunt's. The time that it takes reveals
 * nothing about a token that is rejected. */
MUST_USE bool player_token_verify(const struct player_keys *keys, const struct name *hunt,
                                  struct player_token *token);

#define VOUCHER_CODE_BYTES 9 /* including the zero */

/* The win for which a voucher stands. */
struct voucher {
    const struct name *hunt;
    uint64_t instance;
    const struct player_id *player;
    const struct name *treasure;
};

/* Writes the voucher's code: 40 bits of a MAC, in Crockford's base32. Nothing stores it, so it must
 * never change. */
void voucher_code(char text[VOUCHER_CODE_BYTES], const struct player_keys *keys,
                  const struct voucher *voucher);

#endif
