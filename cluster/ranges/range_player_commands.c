#include "cluster/ranges/range_player_commands.h"

#include <string.h>

#include "cluster/values/levels.h"
#include "cluster/base/bytes.h"
#include "cluster/base/hash.h"

static enum status name_player(struct engine *engine, const struct record *record,
                               const struct moment *moment)
{
    struct player_name name;
    if (player_name_set(&name, record->body, record->body_bytes) != STATUS_OK)
        return STATUS_INVALID;
    if (record->kind != RECORD_OWN_NAME)
        return engine_name_player(engine, record->hunt, &record->player, &name, moment->hlc);
    return moment->roster_closed ? STATUS_ENDED
                                 : engine_name_self(engine, record->hunt, &record->player, &name);
}

/* The replacement id must hash to the same range, so that lookups find the player. */
static enum status erase_player(struct engine *engine, const struct record *record,
                                const struct moment *moment, uint32_t ranges)
{
    struct player_id other, tag;
    const bool has_tag = record->body_bytes == 2 * sizeof other.bytes;
    if (!has_tag && record->body_bytes != sizeof other.bytes)
        return STATUS_INVALID;
    memcpy(other.bytes, record->body, sizeof other.bytes);
    if (hash_range(hash_player(&other), ranges) != hash_range(hash_player(&record->player), ranges))
        return STATUS_INVALID;
    const enum status status =
        engine_erase_player(engine, record->hunt, &record->player, &other, moment);
    if (status == STATUS_OK && has_tag && moment->level >= LEVEL_TOKENS) {
        memcpy(tag.bytes, record->body + sizeof other.bytes, sizeof tag.bytes);
        engine_tag_player(engine, record->hunt, &other, &tag);
    }
    return status;
}

static enum status enter_player(struct engine *engine, const struct record *record,
                                const struct moment *moment)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    struct engine_entry entry = {
        .slots = take_u32(&reader), .hlc = moment->hlc, .own = record->kind == RECORD_OWN_ENTER};
    entry.closed = entry.own && moment->roster_closed;
    struct player_entry sent;
    if (!player_entry_read(&sent, record->body, record->body_bytes, moment->level))
        return STATUS_INVALID;
    entry.name = sent.name;
    entry.division = sent.division;
    entry.first_generation = sent.first_generation;
    return engine_enter_player(engine, record->hunt, &record->player, &entry);
}

static enum status set_division(struct engine *engine, const struct record *record,
                                const struct moment *moment)
{
    struct name division = {""};
    if (record->body_bytes > 0 &&
        name_set(&division, (const char *)record->body, record->body_bytes) != STATUS_OK)
        return STATUS_INVALID;
    return engine_set_division(engine, record->hunt, &record->player, &division, moment->hlc);
}

static enum status renew_token(struct engine *engine, const struct record *record)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    const uint16_t generation = take_u16(&reader);
    if (!reader_done(&reader))
        return STATUS_INVALID;
    return engine_renew_token(engine, record->hunt, &record->player, generation);
}

static enum status apply(struct engine *engine, const struct record *record,
                         const struct moment *moment, uint32_t ranges)
{
    switch (record->kind) {
    case RECORD_NAME:
    case RECORD_OWN_NAME:
        return name_player(engine, record, moment);
    case RECORD_ERASE:
        return erase_player(engine, record, moment, ranges);
    case RECORD_ENTER:
    case RECORD_OWN_ENTER:
        return enter_player(engine, record, moment);
    case RECORD_DIVISION:
        return set_division(engine, record, moment);
    case RECORD_RENEW:
        return renew_token(engine, record);
    default:
        return STATUS_INVALID;
    }
}

static uint32_t ban_joined(struct engine *engine, const struct record *record,
                           const struct moment *moment, struct player_command_result *ret_done)
{
    struct ban_joined ban;
    *ret_done = (struct player_command_result){.status = STATUS_INVALID};
    if (!ban_joined_read(&ban, record->body, record->body_bytes) ||
        (ban.reason.role != AUTHOR_UNKNOWN && record->level < LEVEL_ROLES))
        return 1;
    const struct engine_banned banned = engine_ban_joined(engine, record->hunt, &ban, moment);
    *ret_done = (struct player_command_result){
        .status = banned.status, .hlc = banned.next, .score = banned.count};
    return ban.dry_run || banned.count == 0 ? 1 : banned.count;
}

uint32_t range_player_command(struct engine *engine, const struct record *record,
                              const struct moment *moment, uint32_t ranges,
                              struct player_command_result *ret_done)
{
    if (record->kind == RECORD_BAN_JOINED)
        return ban_joined(engine, record, moment, ret_done);
    struct board_entry entry = {.score = 0};
    *ret_done = (struct player_command_result){.status = apply(engine, record, moment, ranges),
                                               .hlc = moment->hlc};
    if (engine_board_entry(engine, record->hunt, &record->player, &entry))
        ret_done->score = entry.score;
    if (player_command_level(record->kind) < LEVEL_TOKENS)
        return 1;
    ret_done->generation = engine_generation(engine, record->hunt, &record->player);
    ret_done->last_seq = engine_last_seq(engine, record->hunt, &record->player);
    (void)engine_name(engine, record->hunt, &record->player, &ret_done->name);
    return 1;
}
