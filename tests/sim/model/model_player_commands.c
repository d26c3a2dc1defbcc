/* Player commands in the model: set a name or a division, join, replace a token, erase. */
#include <string.h>

#include "cluster/base/check.h"
#include "tests/sim/model/model_state.h"
#include "tests/sim/model/model_timer.h"

static struct record *join(struct model *model, const struct model_player_command *command)
{
    model->records = model_list_grow(model->records, model->record_count, sizeof *model->records);
    struct record *record = &model->records[model->record_count++];
    *record = (struct record){.player = command->player,
                              .hunt = command->hunt,
                              .range = command->range,
                              .joined = command->hlc};
    model_score_append(record, command->epoch, false);
    return record;
}

static bool has_level_7(const struct model *model, const struct model_player_command *command)
{
    return model->logs[command->range].level >= 7;
}

static void append_label(struct called **list, uint32_t *count, uint64_t epoch, const char *text,
                         size_t bytes)
{
    *list = model_list_grow(*list, *count, sizeof **list);
    struct called *called = &(*list)[(*count)++];
    *called = (struct called){.epoch = epoch};
    CHECK(bytes < sizeof called->name);
    if (bytes > 0)
        memcpy(called->name, text, bytes);
}

static void call(struct record *record, const struct model_player_command *command,
                 const char *name, size_t bytes)
{
    append_label(&record->called, &record->called_count, command->epoch, name, bytes);
}

void model_set_division(struct model *model, const struct model_player_command *command,
                        const char *id, size_t bytes)
{
    struct record *record = model_record_find(model, command->hunt, &command->player);
    if (record == NULL)
        return;
    append_label(&record->divisions, &record->division_count, command->epoch, id, bytes);
    model->paths.counts[MODEL_PATH_DIVISION_SET]++;
}

void model_name(struct model *model, const struct model_player_command *command, const char *name,
                size_t bytes)
{
    struct record *record = model_record_find(model, command->hunt, &command->player);
    if (record == NULL && (bytes == 0 || model_forgotten(model, command->range, command->hunt)))
        return;
    if (record == NULL)
        record = join(model, command);
    call(record, command, name, bytes);
    record->name_locked = bytes == 0 && has_level_7(model, command);
}

static bool may_name_self(const struct record *record)
{
    return !record->name_locked && !model_score_current(record)->banned;
}

void model_name_self(struct model *model, const struct model_player_command *command,
                     const char *name, size_t bytes)
{
    struct record *record = model_record_find(model, command->hunt, &command->player);
    if (record != NULL && may_name_self(record) && !model_roster_closed(model, command))
        call(record, command, name, bytes);
}

uint32_t model_ban_joined(struct model *model, const struct model_player_command *command,
                          const struct ban_joined *ban)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < model->record_count; i++) {
        struct record *record = &model->records[i];
        if (record->range != command->range || record->hunt != command->hunt ||
            record->joined < ban->from || record->joined >= ban->before ||
            model_score_current(record)->banned)
            continue;
        model_score_append(record, command->epoch, true);
        count++;
    }
    CHECK(count <= BAN_JOINED_BATCH);
    return count;
}

uint32_t model_misses(const struct model *model, uint16_t hunt, const struct player_id *player,
                      bool with_code)
{
    const struct record *record = model_record_find(model, hunt, player);
    if (record == NULL)
        return 0;
    return with_code ? record->wrong_codes : record->misses;
}

static uint32_t count_used_slots(const struct model *model, uint32_t range, uint16_t hunt,
                                 bool unbans)
{
    uint32_t used = model->logs[range].returned_slots[hunt];
    for (uint32_t i = 0; i < model->record_count; i++) {
        const struct record *record = &model->records[i];
        if (record->hunt == hunt && record->range == range)
            used += (record->generation > 0) + (unbans ? record->unbans : 0);
    }
    return used;
}

void model_return(struct model *model, uint32_t range, uint16_t hunt, uint32_t slots)
{
    const uint32_t used = count_used_slots(model, range, hunt, true);
    model->logs[range].returned_slots[hunt] += slots > used ? slots - used : 0;
}

void model_enter(struct model *model, const struct model_player_command *command, uint32_t slots,
                 const char *name, size_t bytes)
{
    struct record *record = model_record_find(model, command->hunt, &command->player);
    const uint32_t entered =
        count_used_slots(model, command->range, command->hunt, has_level_7(model, command));
    bool revoked = false;
    for (uint32_t i = 0; i < model->record_count; i++) {
        const struct record *other = &model->records[i];
        if (other->hunt != command->hunt || other->range != command->range)
            continue;
        revoked =
            revoked || (other->key_revoked && player_id_equal(&other->former, &command->player));
    }
    const uint16_t generation = record != NULL ? record->generation : 0;
    const size_t name_bytes = strnlen(name, bytes);
    const char *division = name + name_bytes + (name_bytes < bytes);
    const size_t left = (size_t)(name + bytes - division), division_bytes = strnlen(division, left);
    const uint8_t *last = (const uint8_t *)division + left;
    const uint16_t first = division_bytes < left ? (uint16_t)(last[-2] | last[-1] << 8) : 1;
    if ((generation > 1 && generation != first) ||
        (generation == 0 && (revoked || entered >= slots)))
        return;
    if (record == NULL)
        record = join(model, command);
    record->generation = generation != 0 ? generation : first;
    model->paths.counts[MODEL_PATH_FIRST_GENERATION] += generation == 0 && first > 1;
    if (generation == 0 && division_bytes > 0) {
        append_label(&record->divisions, &record->division_count, command->epoch, division,
                     division_bytes);
        model->paths.counts[MODEL_PATH_DIVISION_JOINED]++;
    }
    if (model_called_at(record, UINT64_MAX)[0] == '\0' && name_bytes > 0 &&
        (may_name_self(record) || !has_level_7(model, command)))
        call(record, command, name, name_bytes);
}

void model_renew(struct model *model, const struct model_player_command *command,
                 uint16_t generation)
{
    struct record *record = model_record_find(model, command->hunt, &command->player);
    if (record != NULL && generation > record->generation)
        record->generation = generation;
}

static bool is_player(const struct record *record, uint16_t hunt, const struct player_id *player)
{
    const struct player_id *then = record->erased_in > 0 ? &record->former : &record->player;
    return record->hunt == hunt && memcmp(then->bytes, player->bytes, sizeof then->bytes) == 0;
}

bool model_had_token(const struct model *model, uint16_t hunt, const struct player_id *player,
                     uint16_t generation)
{
    bool had = false;
    for (uint32_t i = 0; i < model->record_count; i++)
        had = had || (is_player(&model->records[i], hunt, player) &&
                      model->records[i].generation >= generation);
    return had;
}

static bool has_pending(const struct record *record)
{
    for (uint32_t i = 0; i < record->judged_count; i++) {
        if (record->judged[i].outcome == OUTCOME_PENDING)
            return true;
    }
    return false;
}

void model_erase(struct model *model, const struct model_player_command *command,
                 const struct player_id *other)
{
    struct record *record = model_record_find(model, command->hunt, &command->player);
    if (record == NULL || model_record_find(model, command->hunt, other) != NULL ||
        has_pending(record))
        return;
    CHECK(record->erased_in == 0);
    call(record, command, "", 0);
    for (uint32_t i = 0; i < record->tried_count; i++)
        record->tried[i].answer = (struct answer_text){0};
    model_erase_photos(model, record, command->hlc);
    model->paths.counts[MODEL_PATH_FINISHER_ERASED] += model_finish_of(record) != NULL;
    record->key_revoked = has_level_7(model, command);
    record->former = command->player;
    record->erased_in = command->epoch;
    record->player = *other;
}

static const char *label_at(const struct called *list, uint32_t count, uint64_t epoch)
{
    const char *text = "";
    for (uint32_t i = 0; i < count; i++) {
        if (list[i].epoch <= epoch)
            text = list[i].name;
    }
    return text;
}

const char *model_called_at(const struct record *record, uint64_t epoch)
{
    return label_at(record->called, record->called_count, epoch);
}

const char *model_division_at(const struct record *record, uint64_t epoch)
{
    return label_at(record->divisions, record->division_count, epoch);
}

const char *model_division(const struct model *model, uint16_t hunt, const struct player_id *player)
{
    const struct record *record = model_record_find(model, hunt, player);
    return record != NULL ? model_division_at(record, UINT64_MAX) : "";
}

bool model_was_in_division(const struct model *model, uint16_t hunt, const struct player_id *player,
                           const char *id)
{
    for (uint32_t at = 0; at < model->record_count; at++) {
        const struct record *record = &model->records[at];
        for (uint32_t i = 0; is_player(record, hunt, player) && i < record->division_count; i++) {
            if (strcmp(record->divisions[i].name, id) == 0)
                return true;
        }
    }
    return false;
}

const char *model_called(const struct model *model, uint16_t hunt, const struct player_id *player)
{
    const struct record *record = model_record_find(model, hunt, player);
    return record != NULL ? model_called_at(record, UINT64_MAX) : "";
}

bool model_was_called(const struct model *model, uint16_t hunt, const struct player_id *player,
                      const char *name)
{
    bool was = name[0] == '\0';
    for (uint32_t at = 0; at < model->record_count && !was; at++) {
        const struct record *record = &model->records[at];
        const bool subject = is_player(record, hunt, player);
        for (uint32_t i = 0; subject && i < record->called_count; i++)
            was = was || strcmp(record->called[i].name, name) == 0;
    }
    return was;
}

const char *model_name_at(const struct model *model, uint16_t hunt, const struct player_id *player,
                          uint32_t index)
{
    const struct record *record = model_record_find(model, hunt, player);
    return record != NULL && index < record->called_count ? record->called[index].name : NULL;
}
