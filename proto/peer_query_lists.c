/* proto/peer_query_lists.c -- Encoding of the body of a list reply.
 *
 *    u64 stamp and u32 range up to which the list is complete, u8 flags (1 final, 2 full), for
 *    PHOTOS u64 lowest applied stamp,
 *    u32 rows, each: u64 stamp, u32 range, 16 bytes player, u8 length and name, then
 *      PLAYERS: i64 score, u8 flags (1 banned, 2 if the query has an order, 4 own name, 8 erased),
 *               u16 found, u16 won, u16 for each of those; with flag 2: u64 joined, u32 misses,
 *               u32 wrong codes. Flag 16 adds u32 seen, and flag 32 u16 generation, both above 0.
 *               Flag 64 adds u8 length and the division, and flag 128 the timer
 *               (timer_result_encode), u32 lag, u8 cut off
 *      FINDERS: u32 seq, u32 points, u8 outcome, u8 flags (1 voided, twice `how`, 32 banned,
 *               64 erased), u64 log index; with flag 128: u64 as_of
 *      WRONG_ANSWERS: u16 treasure, the text (answer_text_encode)
 *      PHOTOS: u16 treasure, u32 seq, u8 banned, u16 days, u64 instance,
 *              the photo (photo_encode) */
#include "cluster/base/check.h"
#include "cluster/values/effects.h"
#include "proto/peer_query_internal.h"

#define LINE_BYTES       64                         /* at most, without treasures and texts */
#define LINE_BYTES_MIN   32                         /* a wrong answer, without its texts */
#define PHOTO_LINE_BYTES (46 + PHOTO_ENCODED_BYTES) /* without the name */

static_assert(REPLY_HEAD_BYTES + SCATTER_LIMIT_MAX * LINE_BYTES + LIST_EXTRA_BYTES_MAX +
                      2 * LIST_TREASURES_MAX <
                  SNAPSHOT_CHUNK_BYTES_MAX,
              "a list reply must fit into one frame");
static_assert(REPLY_HEAD_BYTES + SCATTER_LIMIT_MAX * (LINE_BYTES_MIN + PLAYER_NAME_BYTES_MAX +
                                                      ANSWER_TEXT_BYTES_MAX) <
                  SNAPSHOT_CHUNK_BYTES_MAX,
              "so must one of wrong answers");
static_assert(REPLY_HEAD_BYTES + SCATTER_LIMIT_MAX * (PHOTO_LINE_BYTES + PLAYER_NAME_BYTES_MAX) <
                  SNAPSHOT_CHUNK_BYTES_MAX,
              "and one of photos");

static uint32_t treasures_of(const struct list_line *line)
{
    return line->found + (uint32_t)line->won;
}

size_t peer_line_bytes(enum scatter_kind kind, const struct list_line *line)
{
    const size_t name = list_line_extra_bytes(line);
    if (kind == SCATTER_PHOTOS)
        return PHOTO_LINE_BYTES + name;
    return kind == SCATTER_WRONG_ANSWERS ? LINE_BYTES_MIN + name + line->answer.length
                                         : LINE_BYTES + name + 2 * (size_t)treasures_of(line);
}

static void write_player_line(const struct list_line *line, struct writer *writer)
{
    const bool divided = line->division.text[0] != '\0';
    put_i64(writer, line->score);
    put_u8(writer, (uint8_t)(line->banned | line->counted << 1 | line->own_name << 2 |
                             line->erased << 3 | (line->seen_s != 0) << 4 |
                             (line->generation != 0) << 5 | divided << 6 | line->timer.known << 7));
    put_u16(writer, line->found);
    put_u16(writer, line->won);
    for (uint32_t i = 0; i < treasures_of(line); i++)
        put_u16(writer, line->treasures[i]);
    if (line->counted) {
        put_u64(writer, line->joined);
        put_u32(writer, line->misses);
        put_u32(writer, line->wrong_codes);
    }
    if (line->seen_s != 0)
        put_u32(writer, line->seen_s);
    if (line->generation != 0)
        put_u16(writer, line->generation);
    if (divided)
        put_string(writer, line->division.text);
    if (line->timer.known) {
        timer_result_encode(&line->timer.times, writer);
        put_u32(writer, line->timer.lag_ms);
        put_u8(writer, line->timer.cut_off);
    }
}

static bool read_timer(struct engine_timer *timer, struct reader *reader)
{
    timer->known = timer_result_decode(&timer->times, reader);
    timer->lag_ms = take_u32(reader);
    const uint8_t cut_off = take_u8(reader);
    timer->cut_off = cut_off == 1;
    return timer->known && cut_off <= 1;
}

/* Appends to `treasures` and advances *used. */
static bool read_player_line(struct list_line *line, uint16_t *treasures, uint32_t *used,
                             struct reader *reader)
{
    line->score = take_i64(reader);
    const uint8_t flags = take_u8(reader);
    line->banned = (flags & 1) != 0;
    line->counted = (flags & 2) != 0;
    line->own_name = (flags & 4) != 0;
    line->erased = (flags & 8) != 0;
    line->found = take_u16(reader);
    line->won = take_u16(reader);
    line->treasures = treasures + *used;
    if (treasures_of(line) > TREASURE_NUMBERS_MAX ||
        treasures_of(line) > LIST_TREASURES_MAX - *used)
        return false;
    for (uint32_t i = 0; i < treasures_of(line); i++) {
        const uint16_t treasure = take_u16(reader);
        if (treasure >= TREASURE_NUMBERS_MAX)
            return false;
        treasures[(*used)++] = treasure;
    }
    if (line->counted) {
        line->joined = take_u64(reader);
        line->misses = take_u32(reader);
        line->wrong_codes = take_u32(reader);
    }
    const bool seen = (flags & 16) != 0, has_token = (flags & 32) != 0;
    line->seen_s = seen ? take_u32(reader) : 0;
    line->generation = has_token ? take_u16(reader) : 0;
    return seen == (line->seen_s != 0) && has_token == (line->generation != 0) &&
           ((flags & 64) == 0 || name_decode(&line->division, reader)) &&
           ((flags & 128) == 0 || read_timer(&line->timer, reader));
}

static void write_finder_line(const struct list_line *line, struct writer *writer)
{
    put_u32(writer, line->seq);
    put_u32(writer, line->points);
    put_u8(writer, (uint8_t)line->outcome);
    put_u8(writer, (uint8_t)(line->voided | line->how << 1 | line->banned << 5 | line->erased << 6 |
                             (line->as_of != 0) << 7));
    put_u64(writer, line->log_index);
    if (line->as_of != 0)
        put_u64(writer, line->as_of);
}

static bool read_finder_line(struct list_line *line, struct reader *reader)
{
    line->seq = take_u32(reader);
    line->points = take_u32(reader);
    const uint8_t outcome = take_u8(reader);
    line->outcome = (enum outcome)outcome;
    const uint8_t flags = take_u8(reader);
    line->voided = (flags & 1) != 0;
    line->how = flags >> 1 & 15;
    line->banned = (flags & 32) != 0;
    line->erased = (flags & 64) != 0;
    line->log_index = take_u64(reader);
    line->as_of = flags >= 128 ? take_u64(reader) : 0;
    return (line->as_of != 0) == (flags >= 128) &&
           (line->how < (outcome == OUTCOME_FOUND ? HOW_COUNT : 1) || line->how == HOW_GRANTED) &&
           outcome < OUTCOME_COUNT &&
           (outcome_accepted(line->outcome) || outcome == OUTCOME_SOLD_OUT);
}

static void write_wrong_line(const struct list_line *line, struct writer *writer)
{
    put_u16(writer, line->treasure);
    answer_text_encode(&line->answer, writer);
}

static bool read_wrong_line(struct list_line *line, struct reader *reader)
{
    line->treasure = take_u16(reader);
    return line->treasure < TREASURE_NUMBERS_MAX && answer_text_decode(&line->answer, reader);
}

static void write_photo_line(const struct list_line *line, struct writer *writer)
{
    put_u16(writer, line->treasure);
    put_u32(writer, line->seq);
    put_u8(writer, line->banned);
    put_u16(writer, line->photo_days);
    put_u64(writer, line->instance);
    photo_encode(&line->photo, writer);
}

static bool read_photo_line(struct list_line *line, struct reader *reader)
{
    line->treasure = take_u16(reader);
    line->seq = take_u32(reader);
    const uint8_t banned = take_u8(reader);
    line->banned = banned == 1;
    line->photo_days = take_u16(reader);
    line->instance = take_u64(reader);
    return line->treasure < TREASURE_NUMBERS_MAX && banned <= 1 &&
           photo_decode(&line->photo, reader);
}

void peer_lines_write(const struct query_reply_message *reply, struct writer *writer)
{
    CHECK(reply->line_count <= SCATTER_LIMIT_MAX);
    peer_position_write(&reply->through, writer);
    put_u8(writer, (uint8_t)(reply->final | reply->full << 1));
    if (reply->kind == SCATTER_PHOTOS)
        put_u64(writer, reply->applied);
    put_u32(writer, reply->line_count);
    for (uint32_t i = 0; i < reply->line_count; i++) {
        const struct list_line *line = &reply->lines[i];
        peer_position_write(&line->position, writer);
        peer_player_write(&line->player, writer);
        put_string(writer, line->name.text);
        if (reply->kind == SCATTER_PLAYERS)
            write_player_line(line, writer);
        else if (reply->kind == SCATTER_FINDERS)
            write_finder_line(line, writer);
        else if (reply->kind == SCATTER_PHOTOS)
            write_photo_line(line, writer);
        else
            write_wrong_line(line, writer);
    }
}

/* Rows must be in ascending order, or paging might never terminate. */
bool peer_lines_read(struct query_reply_message *reply, struct arena *arena, struct reader *reader)
{
    peer_position_read(&reply->through, reader);
    const uint8_t flags = take_u8(reader);
    reply->applied = reply->kind == SCATTER_PHOTOS ? take_u64(reader) : 0;
    const uint32_t count = take_u32(reader);
    const bool players = reply->kind == SCATTER_PLAYERS;
    if (flags > (reply->kind == SCATTER_WRONG_ANSWERS ? 3 : 1) || count > SCATTER_LIMIT_MAX ||
        count * (size_t)LINE_BYTES_MIN > reader_left(reader))
        return false;
    struct list_line *list = arena_alloc(arena, count * sizeof *list);
    uint16_t *treasures =
        players ? arena_alloc(arena, LIST_TREASURES_MAX * sizeof *treasures) : NULL;
    uint32_t used = 0;
    for (uint32_t i = 0; i < count; i++) {
        list[i] = (struct list_line){0};
        peer_position_read(&list[i].position, reader);
        peer_player_read(&list[i].player, reader);
        if (!peer_name_read(&list[i].name, reader) ||
            (i > 0 && !list_position_before(&list[i - 1].position, &list[i].position)) ||
            !(players ? read_player_line(&list[i], treasures, &used, reader)
              : reply->kind == SCATTER_FINDERS ? read_finder_line(&list[i], reader)
              : reply->kind == SCATTER_PHOTOS  ? read_photo_line(&list[i], reader)
                                               : read_wrong_line(&list[i], reader)))
            return false;
    }
    reply->final = (flags & 1) != 0;
    reply->full = (flags & 2) != 0;
    reply->lines = list;
    reply->line_count = count;
    return true;
}
