#include "cluster/hunt/engine_desk.h"

#include <string.h>

#include "cluster/hunt/engine_internal.h"

bool correction_is_desks(const struct correction *correction)
{
    const struct reason *reason = &correction->reason;
    return reason->role == AUTHOR_ORGANISER && strcmp(reason->by, DESK_AUTHOR) == 0 &&
           strncmp(correction->key.text, HANDOVER_PREFIX, strlen(HANDOVER_PREFIX)) == 0;
}

/* Returns true, with its key and reason, if a desk has made the correction. */
static bool read_desks(const struct engine *engine, const struct corrected *corrected,
                       struct correction *ret_texts)
{
    if (corrected->role != AUTHOR_ORGANISER)
        return false;
    corrections_texts(&engine->corrections, corrected, &ret_texts->key, &ret_texts->reason);
    return correction_is_desks(ret_texts);
}

/* Stamps are unique, so a deletion has shifted the list if the last one counted has moved. */
void engine_tally_desks(const struct engine *engine, struct desk_tally *tally)
{
    const struct corrections *all = &engine->corrections;
    if (tally->counted > all->count ||
        (tally->counted > 0 && all->list[tally->counted - 1].hlc != tally->last_hlc))
        *tally = (struct desk_tally){0};
    for (struct correction texts; tally->counted < all->count; tally->counted++) {
        const struct corrected *corrected = &all->list[tally->counted];
        tally->last_hlc = corrected->hlc;
        if (read_desks(engine, corrected, &texts))
            share_add(&tally->costs, engine->players.records[corrected->player].hunt,
                      corrections_cost(&texts));
    }
}

uint32_t engine_desk_undos(const struct engine *engine, const struct correction *correction)
{
    const struct player *player =
        players_find(&engine->players, correction->hunt, &correction->player);
    if (player == NULL)
        return 0;
    struct corrections_walk walk =
        corrections_of(&engine->corrections, players_slot(&engine->players, player));
    struct correction texts;
    uint32_t count = 0;
    for (const struct corrected *corrected; (corrected = corrections_next(&walk)) != NULL;)
        count += corrected->kind == CORRECTION_WITHDRAW && read_desks(engine, corrected, &texts) &&
                 name_equal(&texts.key, &correction->key);
    return count;
}
