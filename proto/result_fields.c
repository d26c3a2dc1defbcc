#include "proto/result_fields.h"

#include <stddef.h>

static bool includes_treasure(enum outcome outcome)
{
    switch (outcome) {
    case OUTCOME_FOUND:
    case OUTCOME_PENDING:
    case OUTCOME_WON:
    case OUTCOME_LOST:
    case OUTCOME_TAP:
    case OUTCOME_ALREADY:
    case OUTCOME_SOLD_OUT:
    case OUTCOME_CLOSED:
    case OUTCOME_REVEALED:
    case OUTCOME_NOTHING: /* it has one only if a wrong answer was counted */
        return true;
    default:
        return false;
    }
}

static void add_remark(const struct result *result, struct result_fields *fields)
{
    const bool conflict = result->outcome == OUTCOME_CONFLICT;
    const struct stored *first = &result->remark.first;
    fields->last_seq = result->remark.known && (conflict || result->outcome == OUTCOME_STALE);
    fields->first = fields->last_seq && conflict && first->outcome != OUTCOME_NONE;
    fields->first_treasure =
        fields->first && includes_treasure(first->outcome) && result->treasure_id != NULL;
}

struct result_fields result_fields(const struct result *result)
{
    const enum outcome outcome = result->outcome;
    const bool logged = outcome != OUTCOME_FULL && outcome != OUTCOME_UNAVAILABLE;
    const bool settled = outcome == OUTCOME_WON || outcome == OUTCOME_LOST;
    const bool waits = outcome == OUTCOME_PENDING || (outcome == OUTCOME_REACTED && !result->final);
    const bool origin = logged && result->hlc != 0;
    struct result_fields fields = {
        .final = !waits,
        .treasure = includes_treasure(outcome) && result->treasure_id != NULL,
        .score = logged,
        .origin = origin,
        .log_index = origin && result->log_index != 0,
        .final_epoch = settled && result->final_epoch != 0,
        .definition_version = logged && result->definition_version != 0,
    };
    add_remark(result, &fields);
    return fields;
}
