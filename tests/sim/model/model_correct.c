/* Corrections in the model: bans, adjustments, voids, grants and repairs. */
#include <string.h>

#include "cluster/base/check.h"
#include "tests/sim/model/model_state.h"
#include "tests/sim/model/model_versions.h"

static uint32_t find_adjustment(const struct record *record, const struct name *key)
{
    uint32_t at = 0;
    while (at < record->adjustment_count &&
           strcmp(record->adjustments[at].key.text, key->text) != 0)
        at++;
    return at;
}

static enum status adjust(struct record *record, const struct correction *correction, uint64_t hlc)
{
    const uint32_t at = find_adjustment(record, &correction->key);
    if (at < record->adjustment_count)
        return record->adjustments[at].points == correction->points ? STATUS_OK : STATUS_CONFLICT;
    if (at == ADJUSTMENTS_MAX)
        return STATUS_FULL;
    record->adjustments[record->adjustment_count++] =
        (struct adjustment){.key = correction->key, .points = correction->points, .hlc = hlc};
    model_notify(record, correction, NULL, hlc);
    return STATUS_OK;
}

static void withdraw(struct record *record, const struct correction *correction, uint64_t hlc)
{
    const uint32_t at = find_adjustment(record, &correction->key);
    if (at == record->adjustment_count)
        return;
    record->adjustments[at] = record->adjustments[--record->adjustment_count];
    model_notify(record, correction, NULL, hlc);
}

static bool starts_timer(const struct model *model, const struct record *record, uint16_t treasure,
                         uint64_t hlc)
{
    const struct version *version = model_version_active(model, record->range, record->hunt,
                                                         model_epoch_of(hlc, model->epoch_ms));
    return version != NULL && strcmp(version->definition.timer.start.text,
                                     model_treasure_name(model, record->hunt, treasure)) == 0;
}

static enum status void_claim(struct model *model, struct record *record,
                              const struct correction *correction, uint64_t hlc,
                              uint16_t *ret_returned)
{
    const uint32_t seq = correction->seq;
    const struct judged *found = model_judged_find(record, seq);
    if (found == NULL)
        return STATUS_NOT_FOUND;
    struct judged *judged = &record->judged[found - record->judged];
    if (judged->outcome != OUTCOME_FOUND && judged->outcome != OUTCOME_WON)
        return model_kept(record, seq) != NULL ? STATUS_CONFLICT : STATUS_NOT_FOUND;
    if (!judged->voided && starts_timer(model, record, judged->treasure, hlc))
        return STATUS_INVALID;
    model->paths.counts[MODEL_PATH_FINISH_VOIDED] += judged == model_finish_of(record);
    if (!judged->voided && judged->outcome == OUTCOME_WON) {
        *ret_returned = judged->treasure;
        model->paths.counts[MODEL_PATH_GIFT_VOIDED] += judged->grant && judged->as_of == 0;
    }
    if (!judged->voided)
        model_notify(record, correction, judged, hlc);
    judged->voided = true;
    model_reject_photo(model, record, judged, hlc);
    return STATUS_OK;
}

/* Returns the judged entry that takes the player's next unused seq. */
static struct judged with_next_seq(const struct model *model, const struct record *record,
                                   const struct model_position *position)
{
    uint32_t seq = model_last_seq(model, record) + 1;
    while (model_kept(record, seq) != NULL)
        seq++;
    return (struct judged){.action = {.seq = seq},
                           .position = *position,
                           .outcome = OUTCOME_INVALID,
                           .treasure = TREASURE_NONE,
                           .wraps = model_seq_wraps(model, record, seq),
                           .grant = true};
}

void model_reserve_seq(struct model *model, const struct correction *grant,
                       const struct model_position *position)
{
    struct record *record = model_record_find(model, grant->hunt, &grant->player);
    if (record == NULL)
        return;
    struct judged judged = with_next_seq(model, record, position);
    judged.position.hlc = model_last_hlc(model, record->range);
    model_record_add(record, &judged);
}

/* Returns the player's find, award or pending claim, or NULL. */
static struct judged *find_held(const struct record *record, uint16_t treasure)
{
    for (uint32_t i = 0; i < record->judged_count; i++) {
        struct judged *judged = &record->judged[i];
        if (outcome_accepted(judged->outcome) && judged->outcome != OUTCOME_LOST &&
            judged->treasure == treasure && !judged->voided)
            return judged;
    }
    return NULL;
}

/* Returns NULL if the hunt has no such treasure that it could grant to the player. */
static const struct treasure *find_grantable(const struct viewer *viewer, const struct name *id)
{
    const struct definition *hunt = viewer->hunt;
    for (uint32_t i = 0; i < hunt->treasure_count; i++) {
        const struct treasure *treasure = &hunt->treasures[i];
        if (strcmp(treasure->id.text, id->text) != 0)
            continue;
        const enum model_path bar = model_route_bar(viewer, treasure);
        const bool assigned = bar != MODEL_PATH_OTHER_MEMBER && bar != MODEL_PATH_GROUP_HELD;
        return assigned || model_holds_or_awaits(viewer->record, treasure->number) ? treasure
                                                                                   : NULL;
    }
    return NULL;
}

/* Returns true if the stamp is that of a lost claim, of a sold-out claim that is kept or, without a
 * supply, of a stored answer. */
static bool names_attempt(const struct record *record, const struct treasure *treasure,
                          uint64_t hlc)
{
    bool named = model_sold_out_at(record, treasure->number) == hlc;
    for (uint32_t i = 0; i < record->judged_count; i++) {
        const struct judged *claim = &record->judged[i];
        named |= claim->outcome == OUTCOME_LOST && claim->treasure == treasure->number &&
                 claim->position.hlc == hlc;
    }
    for (uint32_t i = 0; i < record->tried_count && treasure->supply == 0; i++) {
        const struct tried *row = &record->tried[i];
        named |=
            !row->is_tip && !row->is_photo && row->treasure == treasure->number && row->hlc == hlc;
    }
    return named;
}

static uint32_t costs_before(const struct record *record, uint16_t treasure, uint64_t hlc)
{
    uint32_t costs = 0;
    for (uint32_t i = 0; i < record->tried_count; i++) {
        if (record->tried[i].treasure == treasure && record->tried[i].hlc < hlc)
            costs += record->tried[i].cost;
    }
    return costs;
}

static bool is_paused(const struct model *model, const struct record *record, uint64_t hlc)
{
    return model_paused(model, record->range, record->hunt, model_epoch_of(hlc, model->epoch_ms),
                        hlc >> 12);
}

static bool has_ended(const struct model *model, const struct record *record,
                      const struct definition *hunt, uint64_t hlc)
{
    return hunt->has_closes_at &&
           (int64_t)(hlc >> 12) >= model_us_of_ms(hunt->closes_at_ms + hunt->late_ms) &&
           !is_paused(model, record, hlc);
}

static bool has_join(const struct definition *hunt)
{
    return hunt->join.code.text[0] != '\0';
}

/* Returns true if this form of grant suits the treasure and the hunt at this time. */
static bool is_allowed(const struct model *model, const struct viewer *viewer,
                       const struct treasure *treasure, const struct correction *grant,
                       uint64_t hlc)
{
    if (grant->as_of == 0 && !grant->award)
        return has_join(viewer->hunt) && treasure->supply == 0;
    return (has_join(viewer->hunt) || has_ended(model, viewer->record, viewer->hunt, hlc)) &&
           (grant->award ? treasure->supply > 0
                         : names_attempt(viewer->record, treasure, grant->as_of));
}

static bool is_barred(const struct record *record)
{
    return model_score_current(record)->banned || record->erased_in > 0;
}

/* Call it before the gift has changed anything. */
static enum model_path gift_path(const struct model *model, const struct viewer *viewer,
                                 const struct treasure *treasure, uint64_t hlc)
{
    const struct record *record = viewer->record;
    if (!has_join(viewer->hunt) && !has_ended(model, record, viewer->hunt, hlc))
        return MODEL_PATH_GIFT_NO_JOIN;
    if (treasure->supply == 0)
        return MODEL_PATH_GIFT_UNLIMITED;
    if (model_holds_or_awaits(record, treasure->number))
        return MODEL_PATH_GIFT_HELD;
    if (is_barred(record))
        return MODEL_PATH_GIFT_BARRED;
    if (model_sold_out(model, record->range, record->hunt, treasure))
        return MODEL_PATH_GIFT_SOLD_OUT;
    if (!has_join(viewer->hunt))
        return MODEL_PATH_GIFT_AFTER_END;
    return is_paused(model, record, hlc) ? MODEL_PATH_GIFT_IN_PAUSE : MODEL_PATH_NONE;
}

static bool is_given_up(const struct judged *held)
{
    return held->how == HOW_SKIPPED || held->how == HOW_FAILED;
}

static bool is_better(const struct judged *find, const struct judged *held)
{
    if (find->as_of == 0 || held->outcome != OUTCOME_FOUND)
        return false;
    if (is_given_up(held))
        return true;
    const uint64_t held_hlc = held->as_of != 0 ? held->as_of : held->position.hlc;
    return find->outcome == OUTCOME_FOUND &&
           (find->points > held->points ||
            (find->points == held->points && find->as_of < held_hlc));
}

static struct judged make_find(const struct model *model, const struct record *record,
                               const struct version *version, const struct treasure *treasure,
                               const struct correction *correction,
                               const struct model_position *position)
{
    const uint64_t as_of = correction->as_of;
    struct judged find = with_next_seq(model, record, position);
    find.position.hlc += as_of != 0;
    find.as_of = as_of;
    find.treasure = treasure->number;
    find.version = version->what.version;
    find.outcome = treasure->supply == 0 ? OUTCOME_FOUND : OUTCOME_PENDING;
    if (treasure->supply == 0)
        find.how = correction->skip ? HOW_SKIPPED : HOW_GRANTED;
    if (as_of != 0)
        find.points = model_value(model, version, treasure, as_of >> 12,
                                  costs_before(record, treasure->number, as_of));
    else if (!correction->skip)
        find.points = model_value(model, version, treasure, position->hlc >> 12,
                                  model_spent(record, treasure->number).on_tips);
    return find;
}

static enum status grant(struct model *model, struct record *record,
                         const struct correction *correction, const struct model_position *position,
                         struct model_corrected *corrected)
{
    const struct version *version = model_version_active(
        model, record->range, record->hunt, model_epoch_of(position->hlc, model->epoch_ms));
    if (version == NULL)
        return STATUS_INVALID;
    const struct definition *hunt = &version->definition;
    const struct viewer viewer = {hunt, &record->player, record};
    const struct treasure *treasure = find_grantable(&viewer, &correction->key);
    if (treasure == NULL || model_is_start(hunt, treasure) || model_is_finish(hunt, treasure))
        return STATUS_INVALID;
    if (correction->award)
        model->paths.counts[gift_path(model, &viewer, treasure, position->hlc)]++;
    if (!is_allowed(model, &viewer, treasure, correction, position->hlc))
        return STATUS_INVALID;
    const struct judged find = make_find(model, record, version, treasure, correction, position);
    struct judged *held = find_held(record, treasure->number);
    if (held != NULL && !is_better(&find, held)) {
        corrected->seq = held->action.seq;
        return is_given_up(held) && !correction->skip ? STATUS_CONFLICT : STATUS_OK;
    }
    if (treasure->supply > 0 &&
        (is_barred(record) || model_sold_out(model, record->range, record->hunt, treasure)))
        return STATUS_INVALID;
    if (held != NULL) {
        held->voided = true;
        model_reject_photo(model, record, held, position->hlc);
    }
    model->paths.counts[MODEL_PATH_SOLD_OUT_GRANTED] +=
        find.as_of != 0 && find.as_of == model_sold_out_at(record, treasure->number);
    model_record_add(record, &find);
    model_notify(record, correction, &record->judged[record->judged_count - 1], find.position.hlc);
    corrected->seq = find.action.seq;
    corrected->granted = true;
    corrected->passed_on = find.as_of != 0 && treasure->supply > 0;
    corrected->replaced = held != NULL;
    return STATUS_OK;
}

/* Voids the old finish, and any other find of the finish treasure, and grants the new one. */
static const struct judged *replace_finish(struct model *model, struct record *record,
                                           const struct version *version,
                                           const struct model_repair *plan,
                                           const struct model_position *last)
{
    struct judged *const replaced[] = {model_finish_of(record),
                                       find_held(record, plan->finish->number)};
    for (size_t i = 0; i < sizeof replaced / sizeof replaced[0]; i++) {
        if (replaced[i] == NULL)
            continue;
        replaced[i]->voided = true;
        model_reject_photo(model, record, replaced[i], last->hlc);
    }
    model->paths
        .counts[replaced[0] != NULL ? MODEL_PATH_REPAIR_REPLACES : MODEL_PATH_REPAIR_FINISHES]++;
    model->paths.counts[MODEL_PATH_REPAIR_VOIDS_TWO] +=
        replaced[0] != NULL && replaced[1] != NULL && replaced[0] != replaced[1];
    struct judged find = with_next_seq(model, record, last);
    find.outcome = OUTCOME_FOUND;
    find.how = HOW_GRANTED;
    find.treasure = plan->finish->number;
    find.version = version->what.version;
    find.points = plan->points;
    find.role = ROLE_FINISH;
    find.times = plan->times;
    model_record_add(record, &find);
    return model_finish_of(record);
}

static enum status repair(struct model *model, struct record *record,
                          const struct correction *correction,
                          const struct model_position *position, struct model_corrected *corrected)
{
    const struct version *version = model_version_active(
        model, record->range, record->hunt, model_epoch_of(position->hlc, model->epoch_ms));
    if (version == NULL || !model_has_timer(&version->definition))
        return STATUS_INVALID;
    const struct model_repair plan =
        model_plan_repair(model, record, version, correction, position->hlc);
    if (!plan.valid)
        return STATUS_INVALID;
    const uint32_t rows = model_timer_rows(record, true);
    if (plan.changes && !model_rows_fit(model, record->range, record->hunt, rows))
        return STATUS_FULL;
    if (plan.changes) {
        struct model_position last = *position;
        last.hlc += 2; /* the first two stamps are for the voids */
        corrected->repaired = true;
        corrected->granted = plan.times.finish_ms != 0;
        record->timer_rows += rows;
        model_notify(record, correction,
                     corrected->granted ? replace_finish(model, record, version, &plan, &last)
                                        : NULL,
                     last.hlc);
        record->notices[record->notice_count - 1].times = plan.times;
    }
    if (plan.times.finish_ms != 0)
        corrected->seq = model_finish_of(record)->action.seq;
    return STATUS_OK;
}

static enum model_path repair_path(const struct model_corrected *corrected)
{
    if (corrected->status != STATUS_OK)
        return corrected->status == STATUS_FULL ? MODEL_PATH_REPAIR_FULL
                                                : MODEL_PATH_REPAIR_REFUSED;
    return corrected->repaired ? MODEL_PATH_REPAIR : MODEL_PATH_REPAIR_REPEATED;
}

static void count_paths(struct model_paths *paths, const struct record *record,
                        const struct correction *correction,
                        const struct model_corrected *corrected)
{
    const bool done = corrected->status == STATUS_OK;
    if (correction->kind == CORRECTION_TIME)
        paths->counts[repair_path(corrected)]++;
    else if (correction->kind == CORRECTION_VOID && done)
        paths->counts[MODEL_PATH_GRANT_VOIDED] += model_judged_find(record, correction->seq)->grant;
    else if (corrected->granted)
        paths->counts[correction->skip ? MODEL_PATH_GRANTED_SKIP : MODEL_PATH_GRANTED]++;
    else if (corrected->seq != 0)
        paths->counts[done ? MODEL_PATH_GRANT_HELD : MODEL_PATH_GRANT_GIVEN_UP]++;
    else if (correction->kind == CORRECTION_GRANT)
        paths->counts[MODEL_PATH_GRANT_REFUSED]++;
}

bool model_ignores(const struct model *model, const struct correction *correction, uint64_t hlc)
{
    const struct record *record = model_record_find(model, correction->hunt, &correction->player);
    return record == NULL ||
           (correction->kind == CORRECTION_VOID && model->logs[record->range].level >= 12 &&
            model_version_active(model, record->range, record->hunt,
                                 model_epoch_of(hlc, model->epoch_ms)) == NULL);
}

struct model_corrected model_correct(struct model *model, const struct correction *correction,
                                     const struct model_position *position)
{
    struct record *record = model_record_find(model, correction->hunt, &correction->player);
    struct model_corrected corrected = {.status = STATUS_OK, .returned = TREASURE_NONE};
    if (model_ignores(model, correction, position->hlc)) {
        corrected.status = STATUS_NOT_FOUND;
        return corrected;
    }
    bool banned = model_score_current(record)->banned;
    record->unbans += banned && correction->kind == CORRECTION_UNBAN;
    if (correction->kind == CORRECTION_BAN || correction->kind == CORRECTION_UNBAN)
        banned = correction->kind == CORRECTION_BAN;
    else if (correction->kind == CORRECTION_ADJUST)
        corrected.status = adjust(record, correction, position->hlc);
    else if (correction->kind == CORRECTION_WITHDRAW)
        withdraw(record, correction, position->hlc);
    else if (correction->kind == CORRECTION_GRANT)
        corrected.status = grant(model, record, correction, position, &corrected);
    else if (correction->kind == CORRECTION_TIME)
        corrected.status = repair(model, record, correction, position, &corrected);
    else
        corrected.status =
            void_claim(model, record, correction, position->hlc, &corrected.returned);
    if (corrected.status == STATUS_OK)
        model_score_append(record, model_epoch_of(position->hlc, model->epoch_ms), banned);
    count_paths(&model->paths, record, correction, &corrected);
    return corrected;
}
