/* tests/sim/model/model_wide.h -- 256-bit unsigned integers, so that no product in the model can
 * overflow. */
#ifndef CAIRN_TESTS_SIM_MODEL_MODEL_WIDE_H
#define CAIRN_TESTS_SIM_MODEL_MODEL_WIDE_H

#include <stdint.h>

#define WIDE_LIMBS 8

struct model_wide {
    uint32_t limbs[WIDE_LIMBS]; /* lowest first */
};

struct model_wide model_wide_of(uint64_t value);
struct model_wide model_wide_add(struct model_wide a, struct model_wide b);

/* Returns a - b; b must not exceed a. */
struct model_wide model_wide_subtract(struct model_wide a, struct model_wide b);
struct model_wide model_wide_multiply(struct model_wide a, struct model_wide b);

/* Returns a negative, zero or positive value, like strcmp. */
int model_wide_compare(struct model_wide a, struct model_wide b);

#endif
