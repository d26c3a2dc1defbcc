#include "cluster/step/reads/query_merge.h"

static bool stands_before(const struct engine_award *a, const struct engine_award *b)
{
    return a->treasure != b->treasure ? a->treasure < b->treasure : a->place < b->place;
}

void winners_merge(struct merged_winners *winners, const struct award_winner *more, uint32_t count)
{
    struct award_winner *merged = winners->spare;
    uint32_t at = 0, next = 0, made = 0;
    while (made < winners->capacity && (at < winners->count || next < count)) {
        const bool takes_more =
            next < count &&
            (at == winners->count || stands_before(&more[next].award, &winners->list[at].award));
        merged[made++] = takes_more ? more[next++] : winners->list[at++];
    }
    winners->spare = winners->list;
    winners->list = merged;
    winners->count = made;
}

static bool is_nearer(const struct neighbour *a, const struct neighbour *b, bool above)
{
    const int order = board_entry_compare(&a->entry, &b->entry);
    return above ? order > 0 : order < 0;
}

void neighbours_merge(struct neighbours *neighbours, const struct neighbour *more, uint32_t count)
{
    struct neighbour *merged = neighbours->spare;
    uint32_t at = 0, next = 0, made = 0;
    while (made < neighbours->capacity && (at < neighbours->count || next < count)) {
        const bool takes_more =
            next < count && (at == neighbours->count ||
                             is_nearer(&more[next], &neighbours->list[at], neighbours->above));
        merged[made++] = takes_more ? more[next++] : neighbours->list[at++];
    }
    neighbours->spare = neighbours->list;
    neighbours->list = merged;
    neighbours->count = made;
}
