#include "chaos/planted/pardon.h"

#include <stdio.h>
#include <stdlib.h>

#include "cluster/base/hash.h"

/* Depends only on the seed and the stamp, so that all replicas agree. */
static bool chosen(uint64_t hlc)
{
    static uint64_t one_in, seed;
    static bool known;
    if (!known) {
        const char *wanted = getenv("CAIRN_PARDON");
        char *end = NULL;
        one_in = wanted != NULL ? strtoull(wanted, &end, 10) : 0;
        seed = end != NULL && *end == ':' ? strtoull(end + 1, NULL, 10) : 0;
        known = true;
    }
    return one_in > 0 && hash_chain(seed, &hlc, sizeof hlc) % one_in == 0;
}

void pardon_correct(correct_fn *correct, struct engine *engine, const struct correction *asked,
                    const struct moment *moment, struct engine_corrected *ret_corrected)
{
    struct board_entry place;
    if (asked->kind == CORRECTION_VOID || !chosen(moment->hlc) ||
        !engine_place(engine, asked->hunt, &asked->player, &place)) {
        correct(engine, asked, moment, ret_corrected);
        return;
    }
    *ret_corrected = (struct engine_corrected){
        .status = STATUS_OK,
        .known = true,
        .since = asked->kind == CORRECTION_BAN ? moment->hlc : 0,
        .score = place.score + (asked->kind == CORRECTION_ADJUST ? asked->points : 0),
    };
    (void)fprintf(stderr, "planted: acknowledged but ignored a correction of %d points\n",
                  (int)asked->points);
}
