/* cluster/values/action.h -- Player actions and their outcomes. An action is a claim (one attempt
 * at a treasure) or a reaction (an emoji for another player's score). A typed answer is a code
 * (proto/answer_code.h); from LEVEL_QUESTIONS its claim also has the treasure and the answer's
 * first bytes. */
#ifndef CAIRN_CLUSTER_VALUES_ACTION_H
#define CAIRN_CLUSTER_VALUES_ACTION_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/bytes.h"
#include "cluster/base/ids.h"
#include "cluster/values/answer_text.h"
#include "cluster/values/code.h"
#include "cluster/values/photo.h"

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

/* What a claim asks of the treasure that it names. The values are stored and are never reused. */
enum claim_request {
    REQUEST_NONE = 0,   /* it names none */
    REQUEST_ANSWER = 1, /* with the answer's code and text, and perhaps a position */
    REQUEST_SKIP = 2,   /* this and a tip are `placeless`, and have no code */
    REQUEST_TIP = 3,
    REQUEST_PHOTO = 4, /* with the photo, and perhaps a position */
};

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
    struct code code; /* the submitted code */
    bool placeless;   /* it has no position; x and y are 0 */
    uint8_t request;  /* enum claim_request */
    uint8_t tip;      /* REQUEST_TIP: from 1 to TIPS_MAX */

    union {
        struct {               /* claims with a request */
            uint64_t treasure; /* action_name_hash() of its id */
            union {
                struct answer_text answer; /* REQUEST_ANSWER */
                struct photo photo;        /* REQUEST_PHOTO */
            };
        };
        struct { /* reactions */
            struct player_id to;
            struct emoji emoji;
        };
    };
};

/* Returns the hash by which a claim names a treasure. It must never change. */
uint64_t action_name_hash(const struct name *treasure);

/* Returns true for a tip or a skip. */
static inline bool action_asks_for_help(const struct action *action)
{
    return action->request == REQUEST_SKIP || action->request == REQUEST_TIP;
}

/* Hashes the fields that distinguish a retry from a conflicting use of the same (player, seq):
 * kind, client time, and either position and code, treasure and request, or recipient and emoji. An
 * answer counts by its code alone, so its retry is recognised across the rise in level. A
 * photo counts by its hash, so the retry may name another upload of it. */
uint64_t action_content(const struct action *action);

/* Writes the canonical encoding used in log records, which includes the hunt. */
void action_encode(const struct action *action, struct writer *writer);

/* Returns false and fails the reader if the action is invalid. */
bool action_decode(struct action *action, struct reader *reader);

#define ACTION_BYTES_MAX 144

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
    OUTCOME_REVEALED = 22,
    OUTCOME_COUNT,
};

/* How a player came to hold a treasure that is `found`. The values match the public schema. */
enum how {
    HOW_CLAIMED = 0,
    HOW_SKIPPED = 1, /* this and a failure are worth no points */
    HOW_FAILED = 2,  /* the last try was wrong */
    HOW_GRANTED = 3, /* by the organiser */
    HOW_COUNT,
};

/* Returns "skipped", ...; NULL for HOW_CLAIMED. */
const char *how_name(enum how how);

/* Returns the name used in JSON: "found", "sold_out", ... */
const char *outcome_name(enum outcome outcome);

/* Returns true for found, pending, won and lost: their receipts are kept as long as the hunt. */
bool outcome_accepted(enum outcome outcome);

#endif
