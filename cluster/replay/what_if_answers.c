/* Counts the results that differ between the two states, and the claims that follow them. */
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/replay/what_if_internal.h"

#define AFFECTED_MAX (UINT32_C(1) << 30)

/* --- Players with a changed result ------------------------------------------------------------ */

static bool has_changed(const struct what_if *what_if, const struct player_id *player)
{
    if (what_if->affected.count == 0)
        return false;
    struct table_probe probe = table_probe(&what_if->affected, hash_player(player));
    uint32_t number;
    while ((number = table_next(&what_if->affected, &probe)) != TABLE_NONE) {
        if (player_id_equal(&what_if->affected_list[number], player))
            return true;
    }
    return false;
}

static bool note_changed(struct what_if *what_if, const struct player_id *player)
{
    what_if->counts.changed++;
    if (has_changed(what_if, player))
        return true;
    const uint32_t count = (uint32_t)what_if->counts.players;
    if (count == AFFECTED_MAX || (what_if->affected.cells == NULL &&
                                  table_init(&what_if->affected, AFFECTED_MAX) != STATUS_OK))
        return what_if_fail(what_if, WHAT_IF_NO_MEMORY);
    struct player_id *grown = array_reserve(what_if->affected_list, sizeof *grown, count,
                                            &what_if->affected_capacity, 256);
    if (grown == NULL)
        return what_if_fail(what_if, WHAT_IF_NO_MEMORY);
    what_if->affected_list = grown;
    what_if->affected_list[count] = *player;
    table_insert(&what_if->affected, hash_player(player), count);
    what_if->counts.players++;
    return true;
}

/* --- Results ---------------------------------------------------------------------------------- */

/* Compares by name: the new definition may number its treasures differently from later versions. */
static bool same_treasure(const char *played, const char *changed)
{
    if (played == NULL || changed == NULL)
        return played == changed;
    return strcmp(played, changed) == 0;
}

static bool same_answer(const struct result *played, const struct result *changed)
{
    /* A conflict names the treasure of whatever consumed the seq, so only outcomes are compared. */
    if (played->outcome == OUTCOME_CONFLICT)
        return changed->outcome == OUTCOME_CONFLICT;
    return played->outcome == changed->outcome && played->how == changed->how &&
           played->points == changed->points &&
           same_treasure(played->treasure_id, changed->treasure_id);
}

void answers_count_finds(struct what_if *what_if, const struct result *played,
                         const struct result *changed)
{
    if (played->outcome == OUTCOME_FOUND && !played->replayed)
        what_if->counts.finds[played->how].played++;
    if (changed->outcome == OUTCOME_FOUND && !changed->replayed)
        what_if->counts.finds[changed->how].changed++;
}

static bool wait_for(struct what_if *what_if, struct what_if_lane *lane,
                     const struct action *action, uint32_t changed_seq)
{
    struct waiting_claim *grown =
        array_reserve(lane->claims, sizeof *grown, lane->claim_count, &lane->claim_capacity, 64);
    if (grown == NULL)
        return what_if_fail(what_if, WHAT_IF_NO_MEMORY);
    lane->claims = grown;
    lane->claims[lane->claim_count++] = (struct waiting_claim){
        .player = action->player, .seq = action->seq, .changed_seq = changed_seq};
    return true;
}

static bool note(struct what_if *what_if, struct what_if_lane *lane, const struct action *action,
                 const struct result *played, struct result judged)
{
    const struct result *changed = &judged;
    if (!seqs_resend(what_if, lane, action, played, &judged))
        return false;
    if (played->replayed && (changed->replayed || !outcome_accepted(changed->outcome)))
        return true;
    if (outcome_accepted(played->outcome) &&
        !seqs_note(what_if, lane, played, why_rejects(changed->why) ? SEQ_ABSENT : changed->seq))
        return false;
    answers_count_finds(what_if, played, changed);
    if (action->kind == ACTION_CLAIM) {
        what_if->counts.claims++;
        what_if->counts.later += has_changed(what_if, &action->player);
    } else {
        what_if->counts.reactions++;
    }
    if (!same_answer(played, changed))
        return note_changed(what_if, &action->player);
    return played->outcome != OUTCOME_PENDING || wait_for(what_if, lane, action, changed->seq);
}

bool answers_note(struct what_if *what_if, struct what_if_lane *lane,
                  const struct range_applied *played, const struct range_applied *changed)
{
    CHECK(played->count == changed->count);
    struct reader reader;
    reader_init(&reader, lane->record.body, lane->record.body_bytes);
    for (uint32_t i = 0; i < played->count; i++) {
        struct action action;
        const bool read = action_decode(&action, &reader);
        CHECK(read); /* both states have already decoded it */
        const struct what_if_answer answer = {
            .range = lane->range,
            .index = lane->index,
            .action = &action,
            .played = &played->results[i],
            .changed = &changed->results[i],
        };
        if (what_if->answered != NULL)
            what_if->answered(what_if->context, &answer);
        if (action.hunt != what_if->hunt)
            what_if->counts.others += !same_answer(answer.played, answer.changed);
        else if (lane->ours && !lane->over &&
                 !note(what_if, lane, &action, answer.played, *answer.changed))
            return false;
    }
    return true;
}

/* --- Pending claims --------------------------------------------------------------------------- */

static bool is_decided(const struct what_if *what_if, struct range_state *state,
                       const struct player_id *player, uint32_t seq, struct result *ret_receipt)
{
    const enum status status =
        engine_receipt(range_state_engine(state), what_if->hunt, player, seq, ret_receipt);
    CHECK(status == STATUS_OK); /* accepted claims are kept, and block erasure while pending */
    return ret_receipt->outcome != OUTCOME_PENDING;
}

bool answers_settled(struct what_if *what_if, struct what_if_lane *lane)
{
    uint32_t left = 0;
    for (uint32_t i = 0; i < lane->claim_count; i++) {
        const struct waiting_claim claim = lane->claims[i];
        struct result played, changed;
        if (!is_decided(what_if, lane->played, &claim.player, claim.seq, &played) ||
            !is_decided(what_if, lane->changed, &claim.player, claim.changed_seq, &changed))
            lane->claims[left++] = claim;
        else if (played.outcome != changed.outcome && !note_changed(what_if, &claim.player))
            return false;
    }
    lane->claim_count = left;
    return true;
}
