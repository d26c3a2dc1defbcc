/* tests/sim/checker/checker_internal.h -- Interfaces between the parts of the checker. */
#ifndef CAIRN_TESTS_SIM_CHECKER_CHECKER_INTERNAL_H
#define CAIRN_TESTS_SIM_CHECKER_CHECKER_INTERNAL_H

#include "tests/sim/checker/checker.h"

/* Records the guarantee's first violation. */
__attribute__((format(printf, 3, 4))) void checker_reject(struct checker_verdict *verdict,
                                                          enum checker_guarantee guarantee,
                                                          const char *format, ...);

static inline uint64_t checker_stamp_us(uint64_t hlc)
{
    return hlc >> 12;
}

static inline uint64_t checker_epoch(const struct checker_history *history, uint64_t hlc)
{
    return checker_stamp_us(hlc) / history->epoch_us;
}

/* Returns true if the write was acknowledged by that time, on every clock. */
static inline bool checker_acknowledged_by(const struct checker_write *write, uint64_t us)
{
    return write->acknowledged_us != CHECKER_NEVER &&
           write->acknowledged_us + write->clock_error_us <= us;
}

static inline bool checker_accepted(const struct checker_receipt *receipt)
{
    return receipt->outcome != CHECKER_SOLD_OUT && receipt->outcome != CHECKER_ENDED;
}

/* Returns when a publication accepts its last claim, or CHECKER_NEVER. */
static inline uint64_t checker_end_us(const struct checker_change *change)
{
    return change->closes_us == CHECKER_NEVER ? CHECKER_NEVER : change->closes_us + change->late_us;
}

void checker_check_prizes(const struct checker_history *history, struct checker_verdict *verdict);
void checker_check_final(const struct checker_history *history, struct checker_verdict *verdict);
void checker_check_closing(const struct checker_history *history, struct checker_verdict *verdict);

#endif
