/* G3: some non-decreasing choice of one publication per epoch must explain every result.
 * In the order (hlc, range), a pending claim wins if and only if the prize has fewer winners than
 * its supply. A void frees its unit from the next epoch on.
 *
 * The winners are known whatever the choice, so the earliest publication that explains an epoch
 * leaves the most choices for the later ones. No backtracking is needed. */
#include <inttypes.h>
#include <stdlib.h>

#include "tests/sim/checker/checker_internal.h"

struct prize {
    uint32_t winners;
    uint32_t most;    /* winners at any time */
    uint32_t in_turn; /* winners before the claim that is being explained */
};

struct prize_check {
    const struct checker_history *history;
    struct checker_verdict *verdict;
    struct prize *prizes;
    struct checker_receipt *claims; /* one for each, in order */
    struct checker_receipt *voids;  /* of awards, in order */
    uint32_t claim_count, void_count;
    uint32_t chosen; /* the change that has explained the last epoch */
};

/* The claims of one epoch. */
struct epoch_claims {
    uint64_t epoch;
    const struct checker_receipt *first, *end;
};

static void *allocate(uint32_t count, size_t size)
{
    void *list = calloc(count + 1U, size);
    if (list == NULL)
        abort();
    return list;
}

/* --- One result for each claim ---------------------------------------------------------------- */

static int by_claim(const void *left, const void *right)
{
    const struct checker_receipt *a = left, *b = right;
    if (a->hlc != b->hlc)
        return a->hlc < b->hlc ? -1 : 1;
    if (a->range != b->range)
        return a->range < b->range ? -1 : 1;
    return (int)a->outcome - (int)b->outcome;
}

static int by_void(const void *left, const void *right)
{
    const struct checker_receipt *a = left, *b = right;
    return a->voided_hlc < b->voided_hlc ? -1 : a->voided_hlc > b->voided_hlc;
}

/* Receipts of one claim come in the order of `enum checker_outcome`. */
static void merge(struct prize_check *check, struct checker_receipt *claim,
                  const struct checker_receipt *receipt)
{
    if (receipt->outcome == CHECKER_VOIDED) {
        if (claim->outcome == CHECKER_WON && claim->voided_hlc == 0)
            check->voids[check->void_count++] = *receipt;
        claim->voided_hlc = receipt->voided_hlc;
        return;
    }
    if (claim->outcome == CHECKER_WON && receipt->outcome == CHECKER_LOST)
        checker_reject(check->verdict, CHECKER_ORDER,
                       "a claim has both won and lost (hlc %" PRIu64 ", range %u)", claim->hlc,
                       claim->range);
    claim->outcome = receipt->outcome;
    if (claim->version == 0)
        claim->version = receipt->version;
}

static void collect(struct prize_check *check)
{
    const struct checker_history *history = check->history;
    uint32_t count = 0;
    for (uint32_t i = 0; i < history->receipt_count; i++) {
        const struct checker_receipt *receipt = &history->receipts[i];
        if (receipt->outcome != CHECKER_FOUND && receipt->outcome != CHECKER_ENDED &&
            checker_epoch(history, receipt->hlc) <= history->last_epoch)
            check->claims[count++] = *receipt;
    }
    qsort(check->claims, count, sizeof *check->claims, by_claim);
    for (uint32_t i = 0, last = 0; i < count; i++) {
        const struct checker_receipt receipt = check->claims[i];
        if (i > 0 && check->claims[last].hlc == receipt.hlc &&
            check->claims[last].range == receipt.range) {
            merge(check, &check->claims[last], &receipt);
        } else {
            last = check->claim_count++;
            check->claims[last] = receipt;
        }
    }
    qsort(check->voids, check->void_count, sizeof *check->voids, by_void);
}

/* --- Publications ----------------------------------------------------------------------------- */

static bool may_apply(const struct checker_history *history, const struct checker_change *change,
                      uint64_t epoch)
{
    if (change->kind != CHECKER_PUBLISH)
        return false;
    return change->version != 0 ? change->active_from_epoch <= epoch
                                : change->write.sent_us < (epoch + 1) * history->epoch_us +
                                                              change->write.clock_error_us;
}

/* Returns the earliest change that may still govern the epoch. */
static uint32_t earliest_choice(const struct prize_check *check, uint64_t epoch)
{
    const struct checker_history *history = check->history;
    for (uint32_t i = history->change_count; i-- > check->chosen;) {
        if (may_apply(history, &history->changes[i], epoch) &&
            checker_acknowledged_by(&history->changes[i].write, epoch * history->epoch_us))
            return i;
    }
    return check->chosen;
}

/* Returns NULL if no response to a publication had this version. */
static const struct checker_change *find_version(const struct checker_history *history,
                                                 uint32_t version)
{
    for (uint32_t i = 0; version != 0 && i < history->change_count; i++) {
        if (history->changes[i].kind == CHECKER_PUBLISH && history->changes[i].version == version)
            return &history->changes[i];
    }
    return NULL;
}

/* --- Epochs ----------------------------------------------------------------------------------- */

/* Returns the first claim with this outcome that contradicts the supplies, or NULL. */
static const struct checker_receipt *contradiction(const struct prize_check *check,
                                                   const struct epoch_claims *claims,
                                                   const uint32_t *supplies,
                                                   enum checker_outcome outcome)
{
    for (const struct checker_receipt *claim = claims->first; claim < claims->end; claim++)
        check->prizes[claim->treasure].in_turn = check->prizes[claim->treasure].winners;
    for (const struct checker_receipt *claim = claims->first; claim < claims->end; claim++) {
        struct prize *prize = &check->prizes[claim->treasure];
        const bool is_free = prize->in_turn < supplies[claim->treasure];
        if (claim->outcome == outcome && is_free != (outcome == CHECKER_WON))
            return claim;
        prize->in_turn += claim->outcome == CHECKER_WON;
    }
    return NULL;
}

static void reject_claim(const struct prize_check *check, const struct checker_change *change,
                         const struct checker_receipt *claim)
{
    const bool won = claim->outcome == CHECKER_WON;
    checker_reject(check->verdict, won ? CHECKER_SUPPLY : CHECKER_ORDER,
                   "a claim on treasure %u %s in epoch %" PRIu64 " after %u winners, with a supply "
                   "of %u in version %u, and no later version explains it (hlc %" PRIu64
                   ", range %u)",
                   claim->treasure, won ? "won" : "lost", checker_epoch(check->history, claim->hlc),
                   check->prizes[claim->treasure].in_turn, change->supplies[claim->treasure],
                   change->version, claim->hlc, claim->range);
}

/* Returns the publication that explains the epoch, or NULL. */
static const struct checker_change *explain(struct prize_check *check,
                                            const struct epoch_claims *claims)
{
    const struct checker_history *history = check->history;
    const struct checker_change *earliest = NULL;
    for (uint32_t i = earliest_choice(check, claims->epoch); i < history->change_count; i++) {
        const struct checker_change *change = &history->changes[i];
        if (!may_apply(history, change, claims->epoch))
            continue;
        earliest = earliest != NULL ? earliest : change;
        if (contradiction(check, claims, change->supplies, CHECKER_WON) == NULL &&
            contradiction(check, claims, change->supplies, CHECKER_LOST) == NULL) {
            check->chosen = i;
            return change;
        }
    }
    if (earliest == NULL) {
        checker_reject(check->verdict, CHECKER_SUPPLY,
                       "epoch %" PRIu64 " has claims, but no version may apply", claims->epoch);
        return NULL;
    }
    const struct checker_receipt *won =
        contradiction(check, claims, earliest->supplies, CHECKER_WON);
    reject_claim(check, earliest,
                 won != NULL ? won
                             : contradiction(check, claims, earliest->supplies, CHECKER_LOST));
    return NULL;
}

/* A range may be behind with settlements too, so the prize need only have been sold out once. */
static void check_sold_out(const struct prize_check *check, const struct checker_receipt *claim)
{
    const struct checker_history *history = check->history;
    const struct checker_change *own = find_version(history, claim->version);
    const uint64_t epoch = checker_epoch(history, claim->hlc);
    check->verdict->counts[CHECKER_SOLD_OUTS] += own != NULL;
    if (own != NULL && check->prizes[claim->treasure].most < own->supplies[claim->treasure])
        checker_reject(check->verdict, CHECKER_ORDER,
                       "treasure %u was `sold_out` in epoch %" PRIu64
                       " with %u winners, and a supply of %u in version %u",
                       claim->treasure, epoch, check->prizes[claim->treasure].most,
                       own->supplies[claim->treasure], own->version);
    for (uint32_t i = 0; claim->version != 0 && i < history->change_count; i++) {
        const struct checker_change *change = &history->changes[i];
        if (change->confirmed && change->version > claim->version &&
            change->active_from_epoch <= epoch && change->write.acknowledged_us < claim->sent_us)
            checker_reject(check->verdict, CHECKER_ORDER,
                           "treasure %u was `sold_out` by version %u in epoch %" PRIu64
                           ", after version %u was confirmed",
                           claim->treasure, claim->version, epoch, change->version);
    }
}

static void check_epoch(struct prize_check *check, const struct epoch_claims *claims)
{
    const struct checker_change *governs = explain(check, claims);
    for (const struct checker_receipt *claim = claims->first; claim < claims->end; claim++) {
        if (claim->outcome == CHECKER_SOLD_OUT)
            check_sold_out(check, claim);
        if (governs == NULL || (claim->outcome != CHECKER_WON && claim->outcome != CHECKER_LOST))
            continue;
        const struct checker_change *own = find_version(check->history, claim->version);
        check->verdict->counts[CHECKER_CLAIMS_SETTLED]++;
        check->verdict->counts[CHECKER_CLAIMS_OUTDATED] +=
            own != NULL && own < governs &&
            own->supplies[claim->treasure] != governs->supplies[claim->treasure];
    }
}

static void award(struct prize_check *check, const struct epoch_claims *claims)
{
    for (const struct checker_receipt *claim = claims->first; claim < claims->end; claim++) {
        struct prize *prize = &check->prizes[claim->treasure];
        prize->winners += claim->outcome == CHECKER_WON;
        prize->most = prize->winners > prize->most ? prize->winners : prize->most;
        if (claim->outcome == CHECKER_PENDING)
            checker_reject(check->verdict, CHECKER_PROGRESS,
                           "a claim of epoch %" PRIu64 " never settled (hlc %" PRIu64 ", range %u)",
                           claims->epoch, claim->hlc, claim->range);
    }
}

static void check_finds(const struct checker_history *history, struct checker_verdict *verdict)
{
    for (uint32_t i = 0; i < history->receipt_count; i++) {
        const struct checker_receipt *find = &history->receipts[i];
        const struct checker_change *own =
            find->outcome == CHECKER_FOUND ? find_version(history, find->version) : NULL;
        if (own != NULL && own->supplies[find->treasure] > 0)
            checker_reject(verdict, CHECKER_SUPPLY,
                           "treasure %u was given without settlement (hlc %" PRIu64 ", range %u)",
                           find->treasure, find->hlc, find->range);
    }
}

void checker_check_prizes(const struct checker_history *history, struct checker_verdict *verdict)
{
    struct prize_check check = {
        .history = history,
        .verdict = verdict,
        .prizes = allocate(history->treasures, sizeof *check.prizes),
        .claims = allocate(history->receipt_count, sizeof *check.claims),
        .voids = allocate(history->receipt_count, sizeof *check.voids),
    };
    check_finds(history, verdict);
    collect(&check);
    const struct checker_receipt *end = check.claims + check.claim_count;
    struct epoch_claims claims = {.end = check.claims};
    uint32_t freed = 0;
    while (claims.end < end) {
        claims.first = claims.end;
        claims.epoch = checker_epoch(history, claims.first->hlc);
        while (claims.end < end && checker_epoch(history, claims.end->hlc) == claims.epoch)
            claims.end++;
        while (freed < check.void_count &&
               checker_epoch(history, check.voids[freed].voided_hlc) < claims.epoch)
            check.prizes[check.voids[freed++].treasure].winners--;
        check_epoch(&check, &claims);
        award(&check, &claims);
    }
    verdict->counts[CHECKER_UNITS_FREED] = freed;
    free(check.prizes);
    free(check.claims);
    free(check.voids);
}
