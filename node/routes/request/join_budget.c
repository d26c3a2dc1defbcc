#include "node/routes/request/join_budget.h"

#include <stdlib.h>

#include "cluster/base/rate.h"
#include "node/routes/request/shares.h"

static const struct rate slot_rule = {JOIN_WRONG_SLOT_BURST, JOIN_WRONG_SLOT_PER_S};
static const struct rate node_rule = {JOIN_WRONG_NODE_PER_S, JOIN_WRONG_NODE_PER_S};

/* A count for one second of the clock. */
struct join_count {
    uint32_t second, joins;
};

struct join_slot {
    uint64_t wrong_full_us;
    uint64_t harmless_full_us; /* for codes that cannot be guessed; it only triggers the warning */
    struct join_count accepted;
};

struct join_budget {
    uint64_t wrong_full_us;
    struct join_count accepted;
    struct join_measures measures;
    uint64_t wrong_noted; /* the part of measures.wrong_codes that `wrong_log` has seen */
    struct log_limit wrong_log, throttled_log;
    struct join_slot slots[HTTP_SLOTS];
};

static bool is_empty(uint64_t full_us, const struct rate *rule, uint64_t now_us)
{
    return rate_wait_us(rule, full_us, now_us) > 0;
}

/* Charges the bucket unless it is empty. Returns true if it is empty afterwards. */
static bool charge(uint64_t *full_us, const struct rate *rule, uint64_t now_us)
{
    if (!is_empty(*full_us, rule, now_us))
        rate_charge(rule, full_us, 1, now_us);
    return is_empty(*full_us, rule, now_us);
}

static uint32_t *joins_now(struct join_count *count, uint64_t now_us)
{
    const uint32_t second = (uint32_t)(now_us / RATE_SECOND_US);
    if (count->second != second)
        *count = (struct join_count){.second = second};
    return &count->joins;
}

struct join_budget *join_budget_new(void)
{
    return calloc(1, sizeof(struct join_budget));
}

bool join_budget_slot_spent(const struct join_budget *budget, const struct join_attempt *attempt)
{
    return !attempt->privileged &&
           is_empty(budget->slots[attempt->caller.slot].wrong_full_us, &slot_rule, attempt->now_us);
}

static enum join_verdict decide(struct join_budget *budget, const struct join_attempt *attempt)
{
    struct join_slot *slot = &budget->slots[attempt->caller.slot];
    const uint64_t now_us = attempt->now_us;
    if (attempt->privileged)
        return JOIN_ADMITTED;
    if (attempt->guessable && ((!attempt->delayed && join_budget_slot_spent(budget, attempt)) ||
                               is_empty(budget->wrong_full_us, &node_rule, now_us)))
        return JOIN_TOO_MANY_WRONG;
    if (*joins_now(&budget->accepted, now_us) >= JOIN_ACCEPTED_NODE_PER_S &&
        *joins_now(&slot->accepted, now_us) >= JOIN_ACCEPTED_SLOT_PER_S)
        return JOIN_TOO_MANY_ACCEPTED;
    return JOIN_ADMITTED;
}

enum join_verdict join_budget_admit(struct join_budget *budget, const struct join_attempt *attempt)
{
    const enum join_verdict verdict = decide(budget, attempt);
    if (verdict != JOIN_ADMITTED) {
        budget->measures.throttled++;
        http_caller_warn(&budget->throttled_log, SHARES_THROTTLING_TEXT, log_text("reason", "join"),
                         &attempt->caller, attempt->now_us / 1000);
    }
    return verdict;
}

/* The line counts all wrong codes since the previous one, not only those that emptied a bucket. */
static void warn_of_guessing(struct join_budget *budget, const struct join_attempt *attempt)
{
    budget->wrong_log.unlogged += budget->measures.wrong_codes - budget->wrong_noted - 1;
    budget->wrong_noted = budget->measures.wrong_codes;
    http_caller_warn(&budget->wrong_log, "many wrong join codes", log_text("hunt", attempt->hunt),
                     &attempt->caller, attempt->now_us / 1000);
}

void join_budget_note_wrong(struct join_budget *budget, const struct join_attempt *attempt)
{
    struct join_slot *slot = &budget->slots[attempt->caller.slot];
    budget->measures.wrong_codes++;
    if (attempt->privileged)
        return;
    const bool slot_empty =
        charge(attempt->guessable ? &slot->wrong_full_us : &slot->harmless_full_us, &slot_rule,
               attempt->now_us);
    const bool node_empty =
        attempt->guessable && charge(&budget->wrong_full_us, &node_rule, attempt->now_us);
    if (slot_empty || node_empty)
        warn_of_guessing(budget, attempt);
}

void join_budget_note_right(struct join_budget *budget, const struct join_attempt *attempt)
{
    if (attempt->privileged)
        return;
    (*joins_now(&budget->accepted, attempt->now_us))++;
    (*joins_now(&budget->slots[attempt->caller.slot].accepted, attempt->now_us))++;
}

struct join_measures join_budget_measure(const struct join_budget *budget)
{
    return budget->measures;
}
