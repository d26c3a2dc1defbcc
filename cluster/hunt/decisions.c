#include "cluster/hunt/decisions.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/hunt/list.h"

static_assert(sizeof(struct decision) == 24, "a decision is small and has no hidden padding");

static void reserve(struct decisions *decisions)
{
    decisions->list = list_reserve(decisions->list, sizeof decisions->list[0], decisions->count + 1,
                                   &decisions->allocated, &decisions->cut);
}

void decisions_init(struct decisions *decisions)
{
    *decisions = (struct decisions){0};
    reserve(decisions);
}

void decisions_fini(struct decisions *decisions)
{
    cut_end(&decisions->cut);
    free(decisions->list);
    *decisions = (struct decisions){0};
}

void decisions_add(struct decisions *decisions, const struct decision *decision)
{
    CHECK(decision->of > 0);
    CHECK(decisions->count == 0 || decisions->list[decisions->count - 1].hlc < decision->hlc);
    reserve(decisions);
    decisions->list[decisions->count++] = *decision;
}
