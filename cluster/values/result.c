#include "cluster/values/result.h"

#include "cluster/base/check.h"

const char *why_name(enum why why)
{
    static const char *const names[WHY_COUNT] = {
        [WHY_PAUSED] = "paused", [WHY_BANNED] = "banned",
        [WHY_TOKEN] = "token",   [WHY_NOT_A_NUMBER] = "not_a_number",
        [WHY_UPLOAD] = "upload", [WHY_FINISHED] = "finished",
        [WHY_CUTOFF] = "cutoff", [WHY_NOT_MILLISECONDS] = "not_milliseconds"};
    CHECK(why < WHY_COUNT);
    return names[why];
}

struct result result_refused(const struct player_id *player, uint32_t seq, enum outcome outcome)
{
    return (struct result){
        .player = *player,
        .seq = seq,
        .outcome = outcome,
        .treasure = TREASURE_NONE,
        .final = true,
    };
}

bool result_consumes_seq(const struct result *result)
{
    switch (result->outcome) {
    case OUTCOME_STALE:
    case OUTCOME_CONFLICT:
    case OUTCOME_FULL:
    case OUTCOME_UNAVAILABLE:
        return false;
    default:
        /* A first result without a version means that the hunt had none, so nothing was stored. */
        return !why_rejects(result->why) && !result->stranger &&
               (result->replayed || result->definition_version != 0);
    }
}
