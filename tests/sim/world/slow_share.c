#include "tests/sim/world/slow_share.h"

#include <math.h>

#define FALSE_ALARMS_MAX 0.001

bool slow_share_exceeded(uint64_t slow, uint64_t seeds)
{
    const double seen = (double)slow, expected = SLOW_SHARE * (double)seeds;
    /* The Chernoff bound on the binomial tail, which holds for any number of seeds. */
    return seen > 2 * expected &&
           exp(seen - expected - seen * log(seen / expected)) < FALSE_ALARMS_MAX;
}
