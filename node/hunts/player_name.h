/* node/hunts/player_name.h -- Validation and normalisation of player names, on the node that
 * receives them. Stored names are not checked again.
 *
 * A name has 1 to 40 code points in NFC, not all invisible, and must not affect its surroundings
 * when displayed. Invisible formatting characters, including bidirectional controls, are removed:
 * keyboards and pasting add them, and the player cannot see what to delete. Those that belong to a
 * spelling or an emoji are kept (joiners.h). Code points that utf8proc does not know are accepted,
 * because phones have a newer Unicode version than servers. */
#ifndef CAIRN_NODE_HUNTS_PLAYER_NAME_H
#define CAIRN_NODE_HUNTS_PLAYER_NAME_H

#include "cluster/base/ids.h"
#include "cluster/base/status.h"

#define PLAYER_NAME_CHARACTERS_MAX 40

/* Longer input is rejected without normalising it, which takes quadratic time for combining marks.
 * No character decomposes into more than four code points of four bytes. */
#define PLAYER_NAME_INPUT_BYTES_MAX ((size_t)16 * PLAYER_NAME_CHARACTERS_MAX)

struct name_fault {
    const char *why; /* public and stable: "too_long", "nothing_visible" or "forbidden_character" */
    char text[160];  /* completes "the name ..." */
};

/* Validates and normalises UTF-8 input; "" means no name. Returns STATUS_INVALID with the reason in
 * *ret_fault, or STATUS_NO_MEMORY. */
MUST_USE enum status player_name_read(struct player_name *ret_name, const char *text,
                                      struct name_fault *ret_fault);

/* Returns a hash that is equal for names that differ only in case, spaces, invisible characters or
 * compatibility forms such as full-width letters. It is 0 for no name. It depends on the machine's
 * Unicode version, so it must not be stored or sent. */
uint64_t player_name_hash(const struct player_name *name);

#endif
