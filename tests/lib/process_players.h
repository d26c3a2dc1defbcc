/* tests/lib/process_players.h -- Model of a test's players, which predicts the result of every
 * claim.
 *
 * The hunt "field" has 1024 unlimited treasures in a square; the second half requires the first. A
 * claim's result depends only on the player's earlier claims, and retries are idempotent. So its
 * outcome, points and score are known when it is created, and every response is compared with them.
 * An answered claim is acknowledged, and all later reads of it must agree.
 *
 * Any difference fails the test. Not thread-safe. */
#ifndef CAIRN_TESTS_LIB_PROCESS_PLAYERS_H
#define CAIRN_TESTS_LIB_PROCESS_PLAYERS_H

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

#include "cluster/base/rng.h"

#define FIELD_TREASURES   1024
#define FIELD_NOWHERE     FIELD_TREASURES /* a position far from all treasures */
#define FIELD_PLAYERS     64
#define FIELD_CLAIM_BYTES 128 /* of JSON */

enum verdict {
    VERDICT_FOUND,
    VERDICT_ALREADY,
    VERDICT_NOTHING,
};

struct claim {
    uint32_t seq;
    uint32_t place; /* a treasure's number, or FIELD_NOWHERE */
    enum verdict verdict;
    uint64_t score; /* the player's score after the claim */
    /* Values from the acknowledgement. */
    bool acknowledged;
    uint32_t range;
    uint64_t hlc, epoch;
    uint64_t log_index; /* of a find only */
};

struct player {
    char id[37];
    uint32_t count, capacity;
    struct claim *claims; /* in order of seq */
    uint64_t score;
    bool found[FIELD_TREASURES];
};

struct players {
    struct rng *rng;
    struct player list[FIELD_PLAYERS];
    /* Statistics of the responses so far. */
    uint64_t acknowledged, finds;
    uint64_t replays; /* answers that repeated an earlier one */
    uint64_t unheard; /* replays whose first response was lost */
    uint64_t last_epoch;
};

void process_players_init(struct players *players, struct rng *rng);
void process_players_fini(struct players *players);

/* The hunt as YAML; the caller frees it. */
char *field_yaml(void);

uint32_t field_points(uint32_t treasure);

/* Creates the player's next claim, and returns its index in `claims`. */
uint32_t players_make_claim(struct players *players, uint32_t player);

/* Formats the claim as an element of `claims`, and returns its length. */
size_t players_write_claim(const struct player *player, const struct claim *claim, char *text,
                           size_t capacity);

/* Compares a result or receipt with the prediction and any earlier acknowledgement. The first one
 * becomes the acknowledgement. Returns false if it is `unavailable`. */
bool players_check_result(struct players *players, uint32_t player, uint32_t claim,
                          const json_t *result);

/* Fails the test and prints `got`. `seq` is 0 if no single claim is at fault. */
[[noreturn]] void players_fail(const struct player *player, uint32_t seq, const char *what,
                               const json_t *got);

/* Returns a member that is a number or a string of digits; fails if it is missing. */
uint64_t json_u64(const json_t *object, const char *name);

/* Returns a string member, or "" if it is missing. */
const char *json_text_of(const json_t *object, const char *name);

#endif
