/* G4: a confirmed closing time holds for every claim that is sent afterwards, and is answered
 * before the next change is sent. */
#include <inttypes.h>
#include <stddef.h>

#include "tests/sim/checker/checker_internal.h"

static bool contradicts(const struct checker_receipt *receipt, const struct checker_change *change)
{
    const uint64_t us = checker_stamp_us(receipt->hlc);
    return receipt->outcome == CHECKER_ENDED ? us < change->closes_us
                                             : us >= checker_end_us(change);
}

/* A pause changes no time, but a resume may. */
static uint64_t replaced_us(const struct checker_history *history, uint32_t at)
{
    for (uint32_t i = at + 1; i < history->change_count; i++) {
        if (history->changes[i].kind != CHECKER_PAUSE)
            return history->changes[i].write.sent_us;
    }
    return CHECKER_NEVER;
}

static void check_claims(const struct checker_history *history, uint32_t at,
                         const struct checker_change *before, struct checker_verdict *verdict)
{
    const struct checker_change *change = &history->changes[at];
    const uint64_t until_us = replaced_us(history, at);
    for (uint32_t i = 0; i < history->receipt_count; i++) {
        const struct checker_receipt *receipt = &history->receipts[i];
        if (receipt->sent_us <= change->write.acknowledged_us || receipt->read_us >= until_us ||
            receipt->outcome == CHECKER_SOLD_OUT)
            continue;
        verdict->counts[CHECKER_CLAIMS_TIMED] += change->closes_us != CHECKER_NEVER;
        verdict->counts[CHECKER_CLAIMS_RETIMED] +=
            before != NULL && contradicts(receipt, before) &&
            checker_epoch(history, receipt->hlc) < change->active_from_epoch;
        if (contradicts(receipt, change))
            checker_reject(
                verdict, CHECKER_CLOSING,
                "a claim that was sent %" PRIu64 " ms after version %u was confirmed "
                "was %s its closing time (hlc %" PRIu64 ", range %u)",
                (receipt->sent_us - change->write.acknowledged_us) / 1000, change->version,
                receipt->outcome == CHECKER_ENDED ? "told `ended` before" : "accepted beyond",
                receipt->hlc, receipt->range);
    }
}

void checker_check_closing(const struct checker_history *history, struct checker_verdict *verdict)
{
    const struct checker_change *before = NULL;
    for (uint32_t i = 0; i < history->change_count; i++) {
        if (history->changes[i].kind != CHECKER_PUBLISH)
            continue;
        if (history->changes[i].confirmed)
            check_claims(history, i, before, verdict);
        before = &history->changes[i];
    }
}
