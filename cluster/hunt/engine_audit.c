#include "cluster/hunt/engine_audit.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/engine_internal.h"

/* Each correction but a grant is also a decision, which records its log index. */
static uint64_t log_index_of(const struct decisions *decisions, uint64_t hlc)
{
    uint32_t low = 0, high = decisions->count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (decisions->list[middle].hlc < hlc)
            low = middle + 1;
        else
            high = middle;
    }
    return low < decisions->count && decisions->list[low].hlc == hlc
               ? decisions->list[low].log_index
               : 0;
}

/* Insertion-sorts the newest references, as most arrive ascending. Returns their number. */
static uint32_t newest(const struct engine *engine, uint32_t slot, uint32_t list[ENGINE_AUDIT_MAX],
                       uint32_t *ret_all)
{
    struct corrections_walk walk = corrections_of(&engine->corrections, slot);
    uint32_t count = 0;
    *ret_all = 0;
    for (const struct corrected *corrected; (corrected = corrections_next(&walk)) != NULL;) {
        if (corrected->kind == CORRECTED_ERASURE)
            continue;
        ++*ret_all;
        if (count == ENGINE_AUDIT_MAX && walk.reference < list[0])
            continue;
        if (count == ENGINE_AUDIT_MAX)
            memmove(list, list + 1, --count * sizeof list[0]);
        uint32_t at = count++;
        for (; at > 0 && list[at - 1] > walk.reference; at--)
            list[at] = list[at - 1];
        list[at] = walk.reference;
    }
    return count;
}

static void fill(const struct engine *engine, uint32_t reference, struct engine_audit *ret_done)
{
    const struct corrections *corrections = &engine->corrections;
    const struct corrected *corrected = corrections_at(corrections, reference);
    CHECK(corrected != NULL);
    *ret_done = (struct engine_audit){
        .kind = (enum correction_kind)corrected->kind,
        .hlc = corrected->hlc,
        .log_index = log_index_of(&engine->decisions, corrected->hlc),
        .points = corrected->points,
        .as_of = corrected->as_of,
        .undone = corrected->undone != 0,
    };
    corrections_texts(corrections, corrected, &ret_done->key, &ret_done->reason);
    if (corrected->kind == CORRECTION_WITHDRAW)
        ret_done->points = -(int64_t)corrections_at(corrections, corrected->of)->points;
    if (corrected->kind != CORRECTION_VOID && corrected->kind != CORRECTION_GRANT)
        return;
    const struct receipt *receipt = receipts_at(&engine->receipts, corrected->of);
    ret_done->seq = receipt->seq;
    ret_done->treasure = receipt->treasure;
    ret_done->points = -(int64_t)receipt->points;
    if (corrected->kind == CORRECTION_GRANT) {
        ret_done->points = receipt->points;
        ret_done->log_index = receipt->log_index;
        ret_done->skipped = receipt_how(receipt) == HOW_SKIPPED;
    }
}

uint32_t engine_audit(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                      struct engine_audit list[ENGINE_AUDIT_MAX], uint32_t *ret_all)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    uint32_t references[ENGINE_AUDIT_MAX];
    *ret_all = 0;
    if (known == NULL || !known->corrected)
        return 0;
    const uint32_t count =
        newest(engine, players_slot(&engine->players, known), references, ret_all);
    for (uint32_t i = 0; i < count; i++)
        fill(engine, references[i], &list[i]);
    return count;
}

uint32_t engine_audit_count(const struct engine *engine, uint16_t hunt,
                            const struct player_id *player)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    uint32_t references[ENGINE_AUDIT_MAX], all = 0;
    if (known != NULL)
        (void)newest(engine, players_slot(&engine->players, known), references, &all);
    return all;
}
