/* proto/photo_ticket.h -- Photo tickets. A node gives a player one for each photo that it has
 * stored, and their claim presents it to any node, which verifies it. So the log names only photos
 * that exist:
 *
 *    60 bytes in unpadded base64url: the photo (photo_encode), and 16 of a MAC
 *
 * The MAC also covers the player, the treasure and the scope. A restored cluster has the same keys,
 * but another id and not the same photos. */
#ifndef CAIRN_PROTO_PHOTO_TICKET_H
#define CAIRN_PROTO_PHOTO_TICKET_H

#include "cluster/values/action.h"
#include "proto/player_token.h"

#define PHOTO_TICKET_BYTES 81 /* including the zero */

struct ticket_scope {
    uint64_t cluster_id;
    struct name hunt;
    uint64_t instance;
};

/* Writes the ticket for the claim's `player`, `treasure` and `photo`. */
void photo_ticket_write(char text[PHOTO_TICKET_BYTES], const struct player_keys *keys,
                        const struct ticket_scope *scope, const struct action *claim);

/* Parses untrusted text into the claim's `photo`, and keeps the MAC in the claim without verifying
 * it. Returns false, changing nothing, if the text is malformed. */
MUST_USE bool photo_ticket_read(struct action *claim, const char *text);
/* Returns true if the ticket that was read into the claim was issued for it, in this scope. */
MUST_USE bool photo_ticket_verify(const struct player_keys *keys, const struct ticket_scope *scope,
                                  const struct action *claim);

#endif
