/* cluster/values/action.h -- Player actions and their outcomes. An action is a claim (one attempt
 * at a treasure) or a reaction (an emoji for another player's score). */
#ifndef CAIRN_CLUSTER_VALUES_ACTION_H
#define CAIRN_CLUSTER_VALUES_ACTION_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/ids.h"
#include "cluster/values/code.h"

enum action_kind {
    ACTION_CLAIM = 1,
    ACTION_REACTION = 2,
};

/* An emoji: 1 to EMOJI_BYTES_MAX bytes of UTF-8, zero terminated. */
struct emoji {
    uint8_t length;
    char text[EMOJI_BYTES_MAX + 1];
};

bool emoji_equal(const struct emoji *a, const struct emoji *b);

/* Compares ignoring U+FE0F, the emoji presentation selector, which phones send inconsistently. */
bool emoji_alike(const struct emoji *a, const struct emoji *b);

int emoji_compare(const struct emoji *a, const struct emoji *b);

/* Reads a u8 length and the bytes. Returns false if they are empty, too long or contain a zero. */
bool emoji_decode(struct emoji *emoji, struct reader *reader);

struct action {
    enum action_kind kind;
    uint16_t hunt;       /* the hunt's number in this cluster */
    uint16_t generation; /* of the player token (proto/player_token.h), which the range's leader
                            checks; not stored. 0: the sender may act for any player */
    uint32_t seq;        /* the player's sequence number, from 1 */
    struct player_id player;
    int64_t time_ms; /* the client's clock, ms since 1970 UTC */

    /* Claims. Flat hunts: units; geo hunts: longitude, latitude in 1e-7 degrees. */
    int32_t x, y;
    struct code code; /* the submitted code; requires LEVEL_CODES */
    bool placeless;   /* a code without a position; x and y are 0 */

    /* Reactions. */
    struct player_id to;
    struct emoji emoji;
};

/* Hashes the fields that distinguish a retry from a conflicting use of the same (player, seq):
 * kind, client time, and either position and code or recipient and emoji. */
uint64_t action_content(const struct action *action);

/* Writes the canonical encoding used in log records, which includes the hunt. */
void action_encode(const struct action *action, struct writer *writer);

/* Returns false and fails the reader if the action is invalid. */
bool action_decode(struct action *action, struct reader *reader);

#define ACTION_BYTES_MAX 80

/* The values match the public schema and are never reused. */
enum outcome {
    OUTCOME_NONE = 0,
    OUTCOME_FOUND = 1,
    OUTCOME_PENDING = 2,
    OUTCOME_WON = 3,
    OUTCOME_LOST = 4,
    OUTCOME_TAP = 5,
    OUTCOME_NOTHING = 6,
    OUTCOME_ALREADY = 7,
    OUTCOME_SOLD_OUT = 8,
    OUTCOME_CLOSED = 9,
    OUTCOME_NOT_OPEN = 10,
    OUTCOME_ENDED = 11,
    OUTCOME_TOO_FAST = 12,
    OUTCOME_RATE_LIMITED = 13,
    OUTCOME_CLOCK_SKEW = 14,
    OUTCOME_EXPIRED = 15,
    OUTCOME_REACTED = 16,
    OUTCOME_INVALID = 17,
    OUTCOME_STALE = 18,
    OUTCOME_CONFLICT = 19,
    OUTCOME_FULL = 20,
    OUTCOME_UNAVAILABLE = 21,
    OUTCOME_COUNT,
};

/* Returns the name used in JSON: "found", "sold_out", ... */
const char *outcome_name(enum outcome outcome);

/* Returns true for found, pending, won and lost: their receipts are kept as long as the hunt. */
bool outcome_accepted(enum outcome outcome);

#endif
