/* Seqs that differ between the states. A claim after a timer's finish or cut-off consumes no seq,
 * and a grant or a repair takes the player's next one. So a seq can be taken in only one state, or
 * name different claims in the two. */
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/replay/what_if_internal.h"

bool seqs_note(struct what_if *what_if, struct what_if_lane *lane, const struct result *played,
               uint32_t changed_seq)
{
    if (played->seq == changed_seq)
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

uint32_t seqs_choose(const struct what_if_lane *lane, const struct action *actions, uint32_t at,
                     const struct result *played, bool any_moved)
{
    const struct action *action = &actions[at];
    const enum outcome outcome = played[at].outcome;
    if (played[at].replayed || outcome == OUTCOME_CONFLICT || outcome == OUTCOME_STALE)
        return action->seq;
    const struct engine *engine = range_state_engine(lane->changed);
    struct result receipt;
    uint32_t last = engine_last_seq(engine, action->hunt, &action->player);
    bool taken =
        engine_receipt(engine, action->hunt, &action->player, action->seq, &receipt) == STATUS_OK;
    for (uint32_t i = 0; i < at && (taken || any_moved); i++) {
        if (actions[i].hunt != action->hunt ||
            !player_id_equal(&actions[i].player, &action->player))
            continue;
        taken |= actions[i].seq == action->seq && actions[i].seq != played[i].seq;
        last = actions[i].seq > last ? actions[i].seq : last;
    }
    return taken ? last + 1 : action->seq;
}
