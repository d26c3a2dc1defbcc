/* chaos/planted/chance.h -- The choice of what a planted bug affects. Thread-safe. */
#ifndef CAIRN_CHAOS_PLANTED_CHANCE_H
#define CAIRN_CHAOS_PLANTED_CHANCE_H

#include <stdint.h>
#include <stdlib.h>

/* With VARIABLE=N:SEED in the environment, returns true for one in N consecutive values, and for
 * the same ones on every node. */
static inline bool chance_hits(const char *variable, uint64_t value)
{
    const char *wanted = getenv(variable);
    char *end = NULL;
    const uint64_t one_in = wanted != NULL ? strtoull(wanted, &end, 10) : 0;
    const uint64_t seed = end != NULL && *end == ':' ? strtoull(end + 1, NULL, 10) : 0;
    return one_in > 0 && (value + seed) % one_in == 0;
}

#endif
