/* cluster/base/ids.h -- Identifiers and names, and their text forms. */
#ifndef CAIRN_CLUSTER_BASE_IDS_H
#define CAIRN_CLUSTER_BASE_IDS_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/bytes.h"
#include "cluster/base/status.h"

/* A player's UUID in network byte order (RFC 9562). Any 16 bytes are a valid id. */
struct player_id {
    uint8_t bytes[16];
};

/* The length of "4be0643f-1d98-573b-97cd-ca98a65347dd". */
#define PLAYER_TEXT_LENGTH 36

/* Parses the 8-4-4-4-12 form, in either case. Returns STATUS_INVALID for anything else. */
MUST_USE enum status player_id_parse(struct player_id *player, const char *text, size_t length);

/* Writes the lower-case form and a terminating zero. */
void player_id_format(char text[PLAYER_TEXT_LENGTH + 1], const struct player_id *player);

/* Writes the start of the SHA-256 of that form, which stands for an id that must not be stored. */
#define PLAYER_DIGEST_BYTES 16
void player_id_digest(uint8_t digest[PLAYER_DIGEST_BYTES], const struct player_id *player);

/* Compares like memcmp. */
int player_id_compare(const struct player_id *a, const struct player_id *b);
bool player_id_equal(const struct player_id *a, const struct player_id *b);

/* A player's display name, zero-terminated; "" means none. The core treats it as bytes; its
 * characters are validated on input (node/hunts/player_name.h). */
#define PLAYER_NAME_BYTES_MAX 160 /* 40 characters of UTF-8 */
struct player_name {
    char text[PLAYER_NAME_BYTES_MAX + 1];
};

/* Returns STATUS_INVALID if `text` is too long or has a zero. It may be NULL if `bytes` is 0. */
MUST_USE enum status player_name_set(struct player_name *name, const void *text, size_t bytes);

/* A hunt's or a treasure's name: 1 to 63 of a-z 0-9 -, zero terminated. */
#define NAME_LENGTH_MAX 63
struct name {
    char text[NAME_LENGTH_MAX + 1];
};

/* Returns STATUS_INVALID if the text is empty or too long, or contains any other character. */
MUST_USE enum status name_set(struct name *name, const char *text, size_t length);
/* Reads what put_string wrote. Returns false if it is not a valid name. */
bool name_decode(struct name *name, struct reader *reader);
bool name_equal(const struct name *a, const struct name *b);

#endif
