#include "cluster/hunt/claims.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/hunt/list.h"

void claims_fini(struct claims *claims)
{
    cut_end(&claims->cut);
    free(claims->list);
    *claims = (struct claims){0};
}

uint32_t claims_count(const struct claims *claims)
{
    return claims->end - claims->first;
}

const struct pending_claim *claims_at(const struct claims *claims, uint32_t n)
{
    CHECK(n < claims_count(claims));
    return &claims->list[claims->first + n];
}

void claims_push(struct claims *claims, const struct pending_claim *claim)
{
    CHECK(claim->receipt > 0);
    claims->list = list_reserve(claims->list, sizeof claims->list[0], claims->end + 1,
                                &claims->allocated, &claims->cut);
    /* Elements are reused after the queue has been emptied. */
    cut_touch(&claims->cut, claims->end);
    claims->list[claims->end++] = *claim;
}

void claims_drop(struct claims *claims, uint32_t n)
{
    CHECK(n <= claims_count(claims));
    claims->first += n;
    /* Usually all claims are settled; reuse the memory that is already resident. */
    if (claims->first == claims->end) {
        claims->first = 0;
        claims->end = 0;
    }
}
