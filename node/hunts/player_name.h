/* node/hunts/player_name.h -- Validation of player names. A name has 1 to 40 characters, not all
 * invisible, and is normalised to NFC. It must not affect its surroundings when displayed: control
 * characters, formatting characters (including bidirectional controls) and line breaks are
 * rejected. Joiners are allowed where they affect rendering (joiners.h). */
#ifndef CAIRN_NODE_HUNTS_PLAYER_NAME_H
#define CAIRN_NODE_HUNTS_PLAYER_NAME_H

#include "cluster/base/ids.h"
#include "cluster/base/status.h"

#define PLAYER_NAME_CHARACTERS_MAX 40

/* Longer input is rejected without normalising it, which takes quadratic time for combining marks.
 * No character decomposes into more than four code points of four bytes. */
#define PLAYER_NAME_INPUT_BYTES_MAX ((size_t)16 * PLAYER_NAME_CHARACTERS_MAX)

struct name_fault {
    char text[160]; /* completes "the name ..." */
};

/* Validates and normalises UTF-8 input; "" means no name. Returns STATUS_INVALID with the reason in
 * *ret_fault, or STATUS_NO_MEMORY. */
MUST_USE enum status player_name_read(struct player_name *ret_name, const char *text,
                                      struct name_fault *ret_fault);

#endif
