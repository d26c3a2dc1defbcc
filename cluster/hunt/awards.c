#include "cluster/hunt/awards.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/hunt/list.h"

void awards_fini(struct awards *awards)
{
    cut_end(&awards->cut);
    free(awards->list);
    *awards = (struct awards){0};
}

const struct award *awards_at(const struct awards *awards, uint32_t reference)
{
    CHECK(reference <= awards->count);
    return reference > 0 ? &awards->list[reference - 1] : NULL;
}

static struct award *award_open(struct awards *awards, uint32_t reference)
{
    CHECK(reference > 0);
    CHECK(reference <= awards->count);
    cut_touch(&awards->cut, reference - 1);
    return &awards->list[reference - 1];
}

/* Returns the link that must point to the new award. */
static uint32_t *find_link(struct awards *awards, struct award_chain *chain, uint32_t rank)
{
    const struct award *last = awards_at(awards, chain->last);
    if (last != NULL && last->rank <= rank)
        return &award_open(awards, chain->last)->next;
    uint32_t *link = &chain->first;
    while (*link != 0 && awards_at(awards, *link)->rank <= rank)
        link = &award_open(awards, *link)->next;
    return link;
}

static void reserve(struct awards *awards)
{
    awards->list = list_reserve(awards->list, sizeof awards->list[0], awards->count + 1,
                                &awards->allocated, &awards->cut);
}

static struct award *append_reserved(struct awards *awards, const struct award *award)
{
    struct award *added = &awards->list[awards->count++];
    *added = *award;
    return added;
}

struct award *awards_append(struct awards *awards, const struct award *award)
{
    reserve(awards);
    return append_reserved(awards, award);
}

void awards_add(struct awards *awards, struct award_chain *chain, const struct award *award)
{
    CHECK(award->receipt > 0);
    reserve(awards); /* first, because `link` may point into the array */
    uint32_t *link = find_link(awards, chain, award->rank);
    struct award *added = append_reserved(awards, award);
    added->next = *link;
    *link = awards->count;
    if (added->next == 0)
        chain->last = awards->count;
}
