/* tests/sim/model/model_prizes.h -- The model's lists of a prize: the claims that competed for it,
 * and those that are kept although it was sold out. */
#ifndef CAIRN_TESTS_SIM_MODEL_MODEL_PRIZES_H
#define CAIRN_TESTS_SIM_MODEL_MODEL_PRIZES_H

#include "tests/sim/model/model.h"

struct engine;

struct model_finder {
    struct player_id player;
    uint64_t hlc, as_of;
    uint32_t range, seq; /* a sold-out claim has no seq */
    enum outcome outcome;
    bool gift, voided;
    bool banned, erased;
    bool erased_unmarked; /* at an earlier level, whose erasures may leave no mark */
};

/* Returns the stamp of the player's claim on the grant's treasure that lost in the epoch of
 * `as_of`, or else of their sold-out claim that is kept, or else UINT64_MAX. For what-if replay. */
uint64_t model_runner_up_stamp(const struct model *model, const struct correction *grant);

struct model_prize {
    uint16_t hunt, treasure;
    bool sold_out; /* selects the sold-out claims instead of the pending, won and lost ones */
};

/* Returns the claims of all ranges in the order (hlc, range). The caller frees the list. */
struct model_finder *model_finders(const struct model *model, struct model_prize prize,
                                   uint32_t *ret_count);

bool model_same_finder(const struct model_finder *expected, const struct model_finder *shown);

/* Returns true if a range's engine has exactly the model's claims in both lists of the treasure. */
bool model_same_finders(const struct model *model, uint32_t range, uint16_t hunt, uint16_t treasure,
                        const struct engine *engine);

#endif
