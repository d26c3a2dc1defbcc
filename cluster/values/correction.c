#include "cluster/values/correction.h"

#include <string.h>

#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "cluster/values/record.h"

const char *correction_type_name(enum correction_kind kind)
{
    static const char *const names[CORRECTION_KINDS] = {
        [CORRECTION_BAN] = "banned",      [CORRECTION_UNBAN] = "unbanned",
        [CORRECTION_ADJUST] = "adjusted", [CORRECTION_WITHDRAW] = "adjusted",
        [CORRECTION_VOID] = "voided",     [CORRECTION_GRANT] = "granted",
        [CORRECTION_TIME] = "timed",
    };
    CHECK(kind > 0 && kind < CORRECTION_KINDS);
    return names[kind];
}

const char *author_role_name(enum author_role role)
{
    static const char *const names[AUTHOR_ROLES] = {
        [AUTHOR_UNKNOWN] = "", [AUTHOR_ADMIN] = "administrator", [AUTHOR_ORGANISER] = "organiser"};
    CHECK(role < AUTHOR_ROLES);
    return names[role];
}

#define SHOWN_BIT 8
#define AWARD_BIT 16

/* A flag shares its byte with the author's role and SHOWN_BIT. */
static uint8_t flag_byte(bool flag, const struct reason *reason)
{
    return (uint8_t)((reason->shown ? SHOWN_BIT : 0) | reason->role << 1 | flag);
}

static bool read_flag_byte(uint8_t byte, bool *ret_flag, struct reason *reason)
{
    *ret_flag = (byte & 1) != 0;
    reason->shown = (byte & SHOWN_BIT) != 0;
    reason->role = (uint8_t)((byte & ~SHOWN_BIT) >> 1);
    return reason->role < AUTHOR_ROLES;
}

enum status reason_set(struct reason *reason, const char *text, const char *by)
{
    const size_t text_bytes = strlen(text), by_bytes = strlen(by);
    if (text_bytes > REASON_BYTES_MAX || by_bytes > REASON_BY_BYTES_MAX)
        return STATUS_INVALID;
    *reason = (struct reason){.text_bytes = (uint8_t)text_bytes, .by_bytes = (uint8_t)by_bytes};
    memcpy(reason->text, text, text_bytes);
    memcpy(reason->by, by, by_bytes);
    return STATUS_OK;
}

uint32_t correction_stamps(const struct correction *correction)
{
    if (correction->kind == CORRECTION_TIME)
        return REPAIR_STAMPS;
    return correction->as_of != 0 ? 2 : 1;
}

static enum record_kind record_kind_of(enum correction_kind kind)
{
    switch (kind) {
    case CORRECTION_BAN:
    case CORRECTION_UNBAN:
        return RECORD_BAN;
    case CORRECTION_ADJUST:
    case CORRECTION_WITHDRAW:
        return RECORD_ADJUST;
    case CORRECTION_VOID:
        return RECORD_VOID;
    case CORRECTION_GRANT:
        return RECORD_GRANT;
    case CORRECTION_TIME:
        return RECORD_TIME;
    case CORRECTION_KINDS:
        break;
    }
    UNREACHABLE();
}

void correction_write(const struct correction *correction, uint8_t body[CORRECTION_BODY_BYTES_MAX],
                      struct record *ret_record)
{
    const enum correction_kind kind = correction->kind;
    const bool undone = kind == CORRECTION_UNBAN || kind == CORRECTION_WITHDRAW;
    struct writer writer;
    writer_init(&writer, body, CORRECTION_BODY_BYTES_MAX);
    const bool flag = kind == CORRECTION_GRANT ? correction->skip : undone;
    put_u8(&writer, flag_byte(flag, &correction->reason) | (correction->award ? AWARD_BIT : 0));
    if (kind == CORRECTION_ADJUST || kind == CORRECTION_WITHDRAW || kind == CORRECTION_GRANT)
        put_string(&writer, correction->key.text);
    if (kind == CORRECTION_ADJUST)
        put_i32(&writer, correction->points);
    if (kind == CORRECTION_VOID)
        put_u32(&writer, correction->seq);
    if (kind == CORRECTION_TIME) {
        put_i64(&writer, correction->start_ms);
        put_i64(&writer, correction->finish_ms);
    }
    put_counted(&writer, correction->reason.text, correction->reason.text_bytes);
    put_counted(&writer, correction->reason.by, correction->reason.by_bytes);
    if (correction->limited)
        put_u32(&writer, correction->slots);
    if (correction->as_of != 0)
        put_u64(&writer, correction->as_of);
    CHECK(writer_ok(&writer));
    *ret_record = (struct record){
        .kind = record_kind_of(kind),
        .hunt = correction->hunt,
        .player = correction->player,
        .body = body,
        .body_bytes = writer.used,
    };
}

bool reason_decode(struct reason *reason, struct reader *reader)
{
    reason->text_bytes = take_string(reader, reason->text, REASON_BYTES_MAX);
    reason->by_bytes = take_string(reader, reason->by, REASON_BY_BYTES_MAX);
    return reader_ok(reader);
}

static bool take_change(struct reader *reader, enum record_kind kind, struct correction *correction)
{
    bool undone;
    const uint8_t byte = take_u8(reader);
    correction->award = (byte & AWARD_BIT) != 0;
    if (!read_flag_byte(byte & (uint8_t)~AWARD_BIT, &undone, &correction->reason))
        return false;
    switch (kind) {
    case RECORD_BAN:
        correction->kind = undone ? CORRECTION_UNBAN : CORRECTION_BAN;
        return true;
    case RECORD_ADJUST:
        correction->kind = undone ? CORRECTION_WITHDRAW : CORRECTION_ADJUST;
        if (!name_decode(&correction->key, reader))
            return false;
        correction->points = undone ? 0 : take_i32(reader);
        return correction->points >= -ADJUSTMENT_MAX && correction->points <= ADJUSTMENT_MAX;
    case RECORD_VOID:
        correction->kind = CORRECTION_VOID;
        correction->seq = take_u32(reader);
        return !undone && correction->seq >= SEQ_MIN;
    case RECORD_GRANT:
        correction->kind = CORRECTION_GRANT;
        correction->skip = undone;
        return name_decode(&correction->key, reader);
    case RECORD_TIME:
        correction->kind = CORRECTION_TIME;
        correction->start_ms = take_i64(reader);
        correction->finish_ms = take_i64(reader);
        return !undone && correction->start_ms >= 0 && correction->finish_ms >= 0 &&
               (correction->start_ms != 0 || correction->finish_ms != 0);
    default:
        return false;
    }
}

bool correction_read(struct correction *ret_correction, const struct record *record)
{
    struct correction correction = {.hunt = record->hunt, .player = record->player};
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    if (!take_change(&reader, record->kind, &correction) ||
        !reason_decode(&correction.reason, &reader) ||
        (correction.reason.role != AUTHOR_UNKNOWN && record->level < LEVEL_ROLES))
        return false;
    if (correction.reason.shown &&
        (record->level < LEVEL_SHOW_REASON || !correction_reaches_player(correction.kind)))
        return false;
    if (correction.award &&
        (record->level < LEVEL_GIFTS || correction.kind != CORRECTION_GRANT || correction.skip))
        return false;
    correction.limited = correction.kind == CORRECTION_UNBAN &&
                         record->level >= LEVEL_JOIN_CONTROL && reader_left(&reader) > 0;
    if (correction.limited)
        correction.slots = take_u32(&reader);
    const bool backdated = correction.kind == CORRECTION_GRANT && !correction.skip &&
                           !correction.award && record->level >= LEVEL_AS_OF &&
                           reader_left(&reader) > 0;
    if (backdated)
        correction.as_of = take_u64(&reader);
    if (!reader_done(&reader) || (backdated && correction.as_of == 0))
        return false;
    *ret_correction = correction;
    return true;
}

uint32_t ban_joined_write(const struct ban_joined *ban, uint8_t body[BAN_JOINED_BYTES_MAX])
{
    struct writer writer;
    writer_init(&writer, body, BAN_JOINED_BYTES_MAX);
    put_u64(&writer, ban->from);
    put_u64(&writer, ban->before);
    put_u8(&writer, flag_byte(ban->dry_run, &ban->reason));
    put_counted(&writer, ban->reason.text, ban->reason.text_bytes);
    put_counted(&writer, ban->reason.by, ban->reason.by_bytes);
    CHECK(writer_ok(&writer));
    return (uint32_t)writer.used;
}

bool ban_joined_read(struct ban_joined *ret_ban, const uint8_t *body, size_t bytes)
{
    struct reader reader;
    reader_init(&reader, body, bytes);
    struct ban_joined ban = {.from = take_u64(&reader)};
    ban.before = take_u64(&reader);
    if (!read_flag_byte(take_u8(&reader), &ban.dry_run, &ban.reason) ||
        !reason_decode(&ban.reason, &reader) || ban.reason.shown || !reader_done(&reader))
        return false;
    *ret_ban = ban;
    return true;
}
