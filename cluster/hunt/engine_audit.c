#include "cluster/hunt/engine_audit.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/engine_internal.h"

/* Each correction but a grant or a repair is also a decision, which records its log index. */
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

typedef bool corrections_filter(const struct engine *engine, uint32_t reference);

static bool is_audited(const struct engine *engine, uint32_t reference)
{
    return corrections_at(&engine->corrections, reference)->kind != CORRECTED_ERASURE;
}

/* A grant with `as_of` or a repair has the last of its stamps, so only its own voids can have the
 * earlier ones. */
static bool is_part_of_grant(const struct corrections *corrections, uint32_t reference)
{
    const uint64_t hlc = corrections_at(corrections, reference)->hlc;
    for (uint32_t at = reference + 1; at <= corrections->count && at < reference + REPAIR_STAMPS;
         at++) {
        const struct corrected *next = corrections_at(corrections, at);
        if (next->kind == CORRECTION_TIME ? next->hlc - hlc < REPAIR_STAMPS
                                          : next->as_of != 0 && next->hlc == hlc + 1)
            return true;
    }
    return false;
}

static bool is_notice(const struct engine *engine, uint32_t reference)
{
    const struct corrected *corrected = corrections_at(&engine->corrections, reference);
    if (corrected->kind == CORRECTION_ADJUST)
        return corrected->undone == 0 && corrected->points != 0;
    if (corrected->kind == CORRECTION_VOID)
        return !is_part_of_grant(&engine->corrections, reference);
    if (corrected->kind != CORRECTION_GRANT)
        return corrected->kind == CORRECTION_TIME;
    /* A grant of a prize is only a claim, so the player is not notified before it has won. */
    const uint8_t outcome = receipts_at(&engine->receipts, corrected->of)->outcome;
    return outcome == OUTCOME_FOUND || outcome == OUTCOME_WON;
}

/* The newest `capacity` references that pass a filter, ascending. */
struct newest_corrections {
    corrections_filter *filter;
    uint32_t capacity;
    uint32_t count, all;
    uint32_t list[ENGINE_AUDIT_MAX];
};

/* An insertion sort, as most references arrive ascending. */
static void find_newest(const struct engine *engine, const struct player *player,
                        struct newest_corrections *newest)
{
    struct corrections_walk walk =
        corrections_of(&engine->corrections, players_slot(&engine->players, player));
    uint32_t *list = newest->list;
    while (corrections_next(&walk) != NULL) {
        if (!newest->filter(engine, walk.reference))
            continue;
        newest->all++;
        if (newest->count == newest->capacity && walk.reference < list[0])
            continue;
        if (newest->count == newest->capacity)
            memmove(list, list + 1, --newest->count * sizeof list[0]);
        uint32_t at = newest->count++;
        for (; at > 0 && list[at - 1] > walk.reference; at--)
            list[at] = list[at - 1];
        list[at] = walk.reference;
    }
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
    if (corrected->kind == CORRECTION_TIME) {
        const struct attempt *row = engine_times_at(engine, corrected->hlc);
        ret_done->start_ms = row->times.start_ms;
        ret_done->finish_ms = row->times.finish_ms;
        ret_done->log_index = row->log_index;
    }
    if (corrected->kind == CORRECTION_WITHDRAW || corrected->of == 0)
        return;
    const struct receipt *receipt = receipts_at(&engine->receipts, corrected->of);
    ret_done->seq = receipt->seq;
    ret_done->treasure = receipt->treasure;
    ret_done->points = -(int64_t)receipt->points;
    if (corrected->kind != CORRECTION_VOID) {
        ret_done->points = receipt->points;
        ret_done->log_index = receipt->log_index;
        ret_done->skipped = receipt_how(receipt) == HOW_SKIPPED;
    }
}

uint32_t engine_audit(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                      struct engine_audit list[ENGINE_AUDIT_MAX], uint32_t *ret_all)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    struct newest_corrections newest = {.filter = is_audited, .capacity = ENGINE_AUDIT_MAX};
    if (known != NULL && known->corrected)
        find_newest(engine, known, &newest);
    for (uint32_t i = 0; i < newest.count; i++)
        fill(engine, newest.list[i], &list[i]);
    *ret_all = newest.all;
    return newest.count;
}

/* The organiser's page gives a bonus for a photo as the adjustment `photo-SEQ`. */
static void link_to_photo(const struct engine *engine, const struct player *player,
                          struct engine_audit *adjustment)
{
    static const char prefix[] = "photo-";
    const char *digits = adjustment->key.text + strlen(prefix);
    if (strncmp(adjustment->key.text, prefix, strlen(prefix)) != 0 ||
        digits[strspn(digits, "0123456789")] != '\0')
        return;
    const unsigned long long seq = strtoull(digits, NULL, 10);
    const struct receipt *receipt =
        seq <= SEQ_MAX ? receipts_find(&engine->receipts, player->receipts, (uint32_t)seq) : NULL;
    if (receipt == NULL)
        return;
    adjustment->seq = receipt->seq;
    adjustment->treasure = receipt->treasure;
}

uint32_t engine_notices(const struct engine *engine, uint16_t hunt, const struct player_id *player,
                        struct engine_audit list[ENGINE_NOTICES_MAX])
{
    const struct player *known = players_find(&engine->players, hunt, player);
    if (known == NULL || !known->corrected || known->erased)
        return 0;
    struct newest_corrections newest = {.filter = is_notice, .capacity = ENGINE_NOTICES_MAX};
    find_newest(engine, known, &newest);
    for (uint32_t i = 0; i < newest.count; i++) {
        struct engine_audit *notice = &list[i];
        fill(engine, newest.list[newest.count - 1 - i], notice);
        if (notice->kind == CORRECTION_ADJUST)
            link_to_photo(engine, known, notice);
        const struct reason given = notice->reason;
        const enum status status = reason_set(&notice->reason, given.shown ? given.text : "", "");
        CHECK(status == STATUS_OK);
        notice->key = (struct name){""};
    }
    return newest.count;
}

uint32_t engine_audit_count(const struct engine *engine, uint16_t hunt,
                            const struct player_id *player)
{
    const struct player *known = players_find(&engine->players, hunt, player);
    struct newest_corrections newest = {.filter = is_audited, .capacity = 1};
    if (known != NULL)
        find_newest(engine, known, &newest);
    return newest.all;
}
