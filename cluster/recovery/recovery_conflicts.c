/* Detection of limited treasures with too many winners because a void was lost.
 *
 * A void is recorded only in the winner's range; the others just count the award as returned.
 * If the winner's range survives only in a replica from before the void, the award is valid
 * again, although another player may have won in its stead. There is no way to identify the
 * award, so all are reported. If its claim is lost too, an undecided claim may have won its
 * rank (recovery_supplies.h).
 *
 * The returned count is lowered to the number of surviving voids. Otherwise the treasure could be
 * won once more, and again when the organiser repeats the void. */
#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/recovery/recovery_parts.h"

#define AWARDS_READ 256

/* Lists a range's valid awards of a treasure and returns their count. `list` may be NULL. */
static uint32_t list_valid(const struct engine *engine, const struct engine_awarded *of,
                           struct engine_award *list)
{
    struct engine_award read[AWARDS_READ];
    struct engine_award_position after = {.treasure = of->treasure};
    uint32_t valid = 0;
    for (uint32_t count = AWARDS_READ; count == AWARDS_READ;) {
        count = engine_awards(engine, of->hunt, after, read, AWARDS_READ);
        for (uint32_t i = 0; i < count; i++) {
            if (read[i].treasure != of->treasure)
                return valid;
            if (!read[i].voided && list != NULL)
                list[valid] = read[i];
            valid += !read[i].voided;
            after.rank = read[i].rank;
        }
    }
    return valid;
}

static uint32_t list_all_valid(const struct recovery *recovery, const struct engine_awarded *of,
                               struct engine_award *list)
{
    uint32_t valid = 0;
    for (uint32_t range = 0; range < recovery->settings.ranges; range++)
        valid += list_valid(range_state_engine(recovery->ranges[range]), of,
                            list != NULL ? list + valid : NULL);
    return valid;
}

static int by_rank(const void *left, const void *right)
{
    const struct engine_award *a = left, *b = right;
    return (a->rank > b->rank) - (a->rank < b->rank);
}

static enum status check_treasure(struct recovery *recovery, const struct engine_awarded *of)
{
    const struct hunt *hunt = system_state_hunt(recovery->system, of->hunt);
    CHECK(hunt != NULL); /* the ranges have dropped all unknown hunts */
    const uint32_t valid = list_all_valid(recovery, of, NULL);
    const uint32_t returned = of->awarded > valid ? of->awarded - valid : 0;
    if (of->returned <= returned || hunt->ended_from != 0)
        return STATUS_OK;
    struct engine_award *winners = calloc((size_t)valid + 1, sizeof *winners);
    if (winners == NULL)
        return STATUS_NO_MEMORY;
    (void)list_all_valid(recovery, of, winners);
    qsort(winners, valid, sizeof *winners, by_rank);
    recovery->conflicts[recovery->conflict_count++] = (struct recovery_conflict){
        .hunt = of->hunt,
        .treasure = of->treasure,
        .hunt_id = hunt->name,
        .treasure_id = hunt->names.names[of->treasure],
        .lost_voids = of->returned - returned,
        .winner_count = valid,
        .winners = winners,
    };
    for (uint32_t range = 0; range < recovery->settings.ranges; range++)
        engine_limit_returned(range_state_engine(recovery->ranges[range]), of->hunt, of->treasure,
                              returned);
    return STATUS_OK;
}

enum status recovery_find_conflicts(struct recovery *recovery)
{
    /* All ranges have the same totals by now. */
    const struct engine *engine = range_state_engine(recovery->ranges[0]);
    const uint32_t count = engine_awarded_list(engine, NULL, 0);
    struct engine_awarded *list = calloc((size_t)count + 1, sizeof *list);
    recovery->conflicts = calloc((size_t)count + 1, sizeof *recovery->conflicts);
    enum status status = list != NULL && recovery->conflicts != NULL ? STATUS_OK : STATUS_NO_MEMORY;
    if (status == STATUS_OK)
        (void)engine_awarded_list(engine, list, count);
    for (uint32_t i = 0; i < count && status == STATUS_OK; i++) {
        if (list[i].returned > 0)
            status = check_treasure(recovery, &list[i]);
    }
    free(list);
    return status;
}

const struct recovery_conflict *recovery_conflicts(const struct recovery *recovery,
                                                   uint32_t *ret_count)
{
    *ret_count = recovery->conflict_count;
    return recovery->conflicts;
}
