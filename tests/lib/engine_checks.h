/* tests/lib/engine_checks.h -- Engine helpers that only tests need. */
#ifndef CAIRN_TESTS_LIB_ENGINE_CHECKS_H
#define CAIRN_TESTS_LIB_ENGINE_CHECKS_H

#include <stdint.h>

#include "cluster/hunt/engine.h"

/* Returns a digest of the whole state in canonical order, equal on every replica that applied the
 * same log. Slow: it allocates and sorts, and aborts if out of memory. */
uint64_t engine_digest(const struct engine *engine);

/* Applies an entry with one action. */
static inline void engine_judge(struct engine *engine, const struct action *action,
                                const struct moment *moment, struct result *ret_result)
{
    engine_judge_all(engine, action, 1, moment, ret_result);
}

#endif
