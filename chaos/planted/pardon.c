#include "chaos/planted/pardon.h"

#include <stdio.h>

#include "chaos/planted/chance.h"
#include "cluster/base/hash.h"

/* Depends only on the seed and the stamp, so that all replicas agree. */
static bool chosen(uint64_t hlc)
{
    return chance_hits("CAIRN_PARDON", hash_chain(0, &hlc, sizeof hlc));
}

void pardon_correct(correct_fn *correct, struct engine *engine, const struct correction *correction,
                    const struct moment *moment, struct engine_corrected *ret_corrected)
{
    struct board_entry entry;
    if (correction->kind == CORRECTION_VOID || !chosen(moment->hlc) ||
        !engine_board_entry(engine, correction->hunt, &correction->player, &entry)) {
        correct(engine, correction, moment, ret_corrected);
        return;
    }
    *ret_corrected = (struct engine_corrected){
        .status = STATUS_OK,
        .known = true,
        .since = correction->kind == CORRECTION_BAN ? moment->hlc : 0,
        .score = entry.score + (correction->kind == CORRECTION_ADJUST ? correction->points : 0),
    };
    (void)fprintf(stderr, "planted: acknowledged but ignored a correction of %d points\n",
                  (int)correction->points);
}
