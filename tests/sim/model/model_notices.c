/* Notices to a player in the model: the points of their finds, and the corrections to them. */
#include <string.h>

#include "cluster/hunt/engine_audit.h"
#include "tests/sim/model/model_state.h"

void model_notify(struct record *record, const struct correction *correction,
                  const struct judged *claim, uint64_t hlc)
{
    const struct notice notice = {.correction = *correction,
                                  .hlc = hlc,
                                  .claim =
                                      claim != NULL ? (uint32_t)(claim - record->judged) + 1 : 0};
    record->notices = model_list_grow(record->notices, record->notice_count, sizeof notice);
    record->notices[record->notice_count++] = notice;
}

static bool is_withdrawn(const struct record *record, uint32_t at)
{
    for (uint32_t i = at + 1; i < record->notice_count; i++) {
        const struct correction *later = &record->notices[i].correction;
        if (later->kind == CORRECTION_WITHDRAW &&
            strcmp(later->key.text, record->notices[at].correction.key.text) == 0)
            return true;
    }
    return false;
}

static bool is_shown(const struct record *record, uint32_t at)
{
    const struct notice *notice = &record->notices[at];
    if (notice->correction.kind == CORRECTION_ADJUST)
        return notice->correction.points != 0 && !is_withdrawn(record, at);
    if (notice->correction.kind == CORRECTION_GRANT) {
        const enum outcome outcome = record->judged[notice->claim - 1].outcome;
        return outcome == OUTCOME_FOUND || outcome == OUTCOME_WON;
    }
    return notice->correction.kind != CORRECTION_WITHDRAW;
}

static int64_t points_of(const struct correction *correction, const struct judged *claim)
{
    if (correction->kind == CORRECTION_VOID)
        return -(int64_t)claim->points;
    if (correction->kind == CORRECTION_GRANT || correction->kind == CORRECTION_TIME)
        return claim->points;
    return correction->points;
}

static bool is_same(const struct record *record, uint32_t at, const struct engine_audit *shown)
{
    static const struct judged none;
    const struct notice *notice = &record->notices[at];
    const struct judged *claim = notice->claim != 0 ? &record->judged[notice->claim - 1] : &none;
    const struct reason *reason = &notice->correction.reason;
    return shown->kind == notice->correction.kind && shown->hlc == notice->hlc &&
           shown->points == points_of(&notice->correction, claim) &&
           shown->seq == claim->action.seq && shown->treasure == claim->treasure &&
           shown->start_ms == notice->times.start_ms &&
           shown->finish_ms == notice->times.finish_ms && shown->key.text[0] == '\0' &&
           shown->reason.by[0] == '\0' &&
           strcmp(shown->reason.text, reason->shown ? reason->text : "") == 0;
}

bool model_same_notices(const struct record *record, const struct engine *engine)
{
    struct engine_audit shown[ENGINE_NOTICES_MAX];
    const uint32_t count = engine_notices(engine, record->hunt, &record->player, shown);
    /* At earlier levels, an erasure may leave no mark. */
    if (record->erased_in > 0)
        return count == 0 || !record->key_revoked;
    uint32_t matched = 0;
    for (uint32_t at = record->notice_count; at-- > 0 && matched < 16;) {
        if (is_shown(record, at) && (matched == count || !is_same(record, at, &shown[matched++])))
            return false;
    }
    return matched == count;
}

/* The audit trail also has the voids that are part of a grant or a repair. */
bool model_same_audit(const struct record *record, const struct engine *engine)
{
    static struct engine_audit shown[ENGINE_AUDIT_MAX];
    uint32_t all, at = 0, voids = 0;
    const uint32_t count = engine_audit(engine, record->hunt, &record->player, shown, &all);
    if (count < all)
        return true;
    for (uint32_t i = 0; i < record->judged_count; i++)
        voids += record->judged[i].voided;
    for (uint32_t i = 0; i < count; i++)
        voids -= shown[i].kind == CORRECTION_VOID;
    for (uint32_t i = 0; i < record->notice_count; i++) {
        const struct notice *notice = &record->notices[i];
        while (at < count && shown[at].hlc != notice->hlc)
            at++;
        if (at == count || shown[at].kind != notice->correction.kind ||
            shown[at].start_ms != notice->times.start_ms ||
            shown[at].finish_ms != notice->times.finish_ms)
            return false;
    }
    return voids == 0;
}

bool model_same_earned(const struct record *record, const struct engine *engine)
{
    static struct engine_earned shown[TREASURE_NUMBERS_MAX];
    const uint32_t count =
        engine_earned(engine, record->hunt, &record->player, shown, TREASURE_NUMBERS_MAX);
    uint32_t expected = 0, matches = 0;
    for (uint32_t i = 0; i < record->judged_count; i++) {
        const struct judged *claim = &record->judged[i];
        if ((claim->outcome != OUTCOME_FOUND && claim->outcome != OUTCOME_WON) || claim->voided ||
            claim->points == 0)
            continue;
        expected++;
        for (uint32_t at = 0; at < count; at++)
            matches += shown[at].treasure == claim->treasure && shown[at].points == claim->points;
    }
    return count == expected && matches == expected;
}
