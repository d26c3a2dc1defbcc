/* Seqs that differ between the states. A claim after a timer's finish or cut-off consumes no seq,
 * and a grant or a repair consumes the player's next one. So a seq can be used in only one state,
 * or name different claims in the two. */
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/replay/what_if_internal.h"

static bool may_move(const struct what_if *what_if)
{
    return !what_if->keeps_seqs && (what_if->was_timed || definition_has_timer(what_if->text));
}

bool seqs_note(struct what_if *what_if, struct what_if_lane *lane, const struct result *played,
               uint32_t changed_seq)
{
    if (played->seq == changed_seq || !may_move(what_if))
        return true;
    struct moved_seq *grown =
        array_reserve(lane->moved, sizeof *grown, lane->moved_count, &lane->moved_capacity, 64);
    if (grown == NULL)
        return what_if_fail(what_if, WHAT_IF_NO_MEMORY);
    lane->moved = grown;
    lane->moved[lane->moved_count++] =
        (struct moved_seq){.player = played->player, .played = played->seq, .changed = changed_seq};
    return true;
}

uint32_t seqs_translate(const struct what_if_lane *lane, const struct player_id *player,
                        uint32_t seq)
{
    for (uint32_t i = lane->moved_count; i-- > 0;) {
        if (lane->moved[i].played == seq && player_id_equal(&lane->moved[i].player, player))
            return lane->moved[i].changed;
    }
    return seq;
}

void seqs_follow_erasure(struct what_if_lane *lane)
{
    for (uint32_t i = 0; i < lane->moved_count; i++) {
        struct player_id *player = &lane->moved[i].player;
        if (player_id_equal(player, &lane->record.player))
            memcpy(player->bytes, lane->record.body, sizeof player->bytes);
    }
}

bool seqs_resend(struct what_if *what_if, struct what_if_lane *lane, const struct action *action,
                 const struct result *played, struct result *changed)
{
    if (!may_move(what_if) || changed->outcome != OUTCOME_CONFLICT || played->replayed ||
        played->outcome == OUTCOME_CONFLICT || played->outcome == OUTCOME_STALE)
        return true;
    struct action resent = *action;
    resent.seq =
        engine_last_seq(range_state_engine(lane->changed), action->hunt, &action->player) + 1;
    if (resent.seq < SEQ_MIN)
        return true;
    uint8_t body[ACTION_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    action_encode(&resent, &writer);
    struct record record = lane->record;
    record.count = 1;
    record.body = body;
    record.body_bytes = writer.used;
    struct range_applied applied;
    if (!lane_apply_record(what_if, lane, true, &record, &applied))
        return false;
    if (applied.count == 1)
        *changed = applied.results[0];
    return true;
}
