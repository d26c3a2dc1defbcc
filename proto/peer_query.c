/* A set of ranges: 128 bytes, bit (range % 8) of byte (range / 8). An entry: i64 score, u64 hlc,
 * u32 range, 16 bytes player. A neighbour: an entry, u8 flags (1 counted, 2 from
 * LEVEL_AROUND_NAMES: named), i64 score, u8 length and name, if any. A cutoff: u64 first stamp that
 * the board excludes.
 *
 *  Query: u64 number, u8 kind, the ranges, u16 hunt, u32 limit, then
 *    AWARDS: u16 treasure, u32 rank, u64 first excluded epoch; from LEVEL_FROZEN_FIXED on,
 *            optionally the cutoff for voids, above 0
 *    BOARD_ENTRY: 16 bytes player, the cutoff
 *    AROUND: the entry, the cutoff
 *    the lists: u64 stamp and u32 range to resume after, the cutoff, u16 treasure;
 *            PLAYERS, from LEVEL_TEAM_CODES: the cutoff 0 lists the current players;
 *            PLAYERS, from LEVEL_FAIR_PLAY: optionally u8 order, never 0;
 *            FINDERS, from LEVEL_GIFTS: optionally u8 1, for the sold-out claims;
 *            WRONG_ANSWERS: optionally 16 bytes player; from LEVEL_LATE_ANSWERS, optionally u8 1
 *            PHOTOS: u8 whether of every hunt; optionally 16 bytes player
 *    EVENTS: the cutoff, then see peer_events.h
 *
 *  Reply: u64 number, u8 kind, the ranges that it covers, u64 behind since, then
 *    SETTLED: u64 first unsettled epoch
 *    AWARDS:  u32 treasures, each: u16 number, u32 supply, u32 awarded
 *             u32 winners, each: u16 treasure, u32 rank, 16 bytes player, u32 seq,
 *             u32 uncertainty, u64 hlc, u64 log index, u64 epoch, u32 range, u8 flags (1 voided,
 *             2 banned, 4 from LEVEL_PROOFS: a tag), u8 length and name, 16 bytes tag, if any
 *    BOARD_ENTRY: u8 known, the player as a neighbour
 *    AROUND:  u32 before, u32 after, the neighbours
 *    the lists: u64 stamp and u32 range up to which the list is complete, u8 flags (1 final, 2 from
 *             LEVEL_ATTEMPT_LIMITS: full), for PHOTOS u64 lowest applied stamp,
 *             u32 rows, each: u64 stamp, u32 range, 16 bytes player, u8 length and name, then
 *      PLAYERS: i64 score, u8 flags (1 banned, 2 if the query has an order; from level 12: 4 own
 *               name, 8 erased), u16 found, u16 won, u16 for each of those; with flag 2:
 *               u64 joined, u32 misses, u32 wrong codes. From level 13, flag 16 adds u32 seen,
 *               and flag 32 u16 generation, both above 0. From level 14, flag 64 adds u8 length and
 *               the division, and flag 128 the timer (timer_result_encode), u32 lag, u8 cut off
 *      FINDERS: u32 seq, u32 points, u8 outcome, u8 voided plus twice `how`, u64 log index. From
 *        LEVEL_AS_OF the byte also has 32: banned, 64: erased, and 128: u64 as_of follows
 *      WRONG_ANSWERS: u16 treasure, the text (answer_text_encode)
 *      PHOTOS: u16 treasure, u32 seq, u8 banned, u16 days, u64 instance, the photo (photo_encode)
 *    EVENTS:  see peer_events.h
 *    USAGE:   u8 flags (1 the sender leads the system group, 2 from LEVEL_ATTEMPT_LIMITS, 4 from
 *             LEVEL_PHOTOS), u32 hunts, each: u64 players, u64 finds, u64 corrections,
 *             u64 throttled changes; with flag 2: u64 attempts; with flag 4: u64 photos, u64 their
 *             bytes, u64 removed photos */
#include "proto/peer_query.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/values/effects.h"
#include "proto/peer_events.h"

#define QUERY_BYTES        256
#define REPLY_HEAD_BYTES   192
#define MEMBER_STATE_BYTES 36
#define TREASURE_BYTES     10
#define WINNER_BYTES       76 /* at most, without the name */
#define WINNER_BYTES_MIN   60
#define NEIGHBOUR_BYTES    (MEMBER_STATE_BYTES + 9)   /* without the name */
#define LINE_BYTES         64                         /* at most, without treasures and texts */
#define LINE_BYTES_MIN     32                         /* a wrong answer, without its texts */
#define PHOTO_LINE_BYTES   (46 + PHOTO_ENCODED_BYTES) /* without the name */
#define USAGE_BYTES        64
#define USAGE_BYTES_MIN    32

_Static_assert(REPLY_HEAD_BYTES + TREASURE_NUMBERS_MAX * TREASURE_BYTES +
                       ASK_LIMIT_MAX * (WINNER_BYTES_MIN + PLAYER_NAME_BYTES_MAX) <
                   SNAPSHOT_CHUNK_BYTES_MAX,
               "an awards reply must fit into one frame (a tagged winner has no name)");
_Static_assert(REPLY_HEAD_BYTES + NEIGHBOURS_MAX * (NEIGHBOUR_BYTES + 1 + PLAYER_NAME_BYTES_MAX) <
                   SNAPSHOT_CHUNK_BYTES_MAX,
               "a neighbours reply must fit into one frame");
_Static_assert(REPLY_HEAD_BYTES + ASK_LIMIT_MAX * LINE_BYTES + LIST_EXTRA_BYTES_MAX +
                       2 * LIST_TREASURES_MAX <
                   SNAPSHOT_CHUNK_BYTES_MAX,
               "a list reply must fit into one frame");
_Static_assert(REPLY_HEAD_BYTES + ASK_LIMIT_MAX * (LINE_BYTES_MIN + PLAYER_NAME_BYTES_MAX +
                                                   ANSWER_TEXT_BYTES_MAX) <
                   SNAPSHOT_CHUNK_BYTES_MAX,
               "so must one of wrong answers");
_Static_assert(REPLY_HEAD_BYTES + ASK_LIMIT_MAX * (PHOTO_LINE_BYTES + PLAYER_NAME_BYTES_MAX) <
                   SNAPSHOT_CHUNK_BYTES_MAX,
               "and one of photos");

static uint32_t treasures_of(const struct list_line *line)
{
    return line->found + (uint32_t)line->won;
}

static size_t peer_line_bytes(enum ask_kind kind, const struct list_line *line)
{
    const size_t name = list_line_extra_bytes(line);
    if (kind == ASK_PHOTOS)
        return PHOTO_LINE_BYTES + name;
    return kind == ASK_WRONG_ANSWERS ? LINE_BYTES_MIN + name + line->answer.length
                                     : LINE_BYTES + name + 2 * (size_t)treasures_of(line);
}

static size_t peer_neighbours_bytes(const struct neighbour *list, uint32_t count)
{
    size_t bytes = 0;
    for (uint32_t i = 0; i < count; i++)
        bytes += NEIGHBOUR_BYTES + 1 + strlen(list[i].name.text);
    return bytes;
}

size_t peer_query_bytes(const struct query_message *query)
{
    return QUERY_BYTES + (query->kind == ASK_EVENTS ? PEER_EVENTS_QUERY_BYTES : 0);
}

size_t peer_query_reply_bytes(const struct query_reply_message *reply)
{
    if (reply->kind == ASK_EVENTS)
        return peer_events_bytes(reply);
    size_t bytes = REPLY_HEAD_BYTES + peer_neighbours_bytes(&reply->self, 1) +
                   reply->treasure_count * (size_t)TREASURE_BYTES +
                   reply->winner_count * (size_t)WINNER_BYTES +
                   reply->usage_count * (size_t)USAGE_BYTES +
                   peer_neighbours_bytes(reply->above, reply->above_count) +
                   peer_neighbours_bytes(reply->below, reply->below_count);
    for (uint32_t i = 0; i < reply->line_count; i++)
        bytes += peer_line_bytes(reply->kind, &reply->lines[i]);
    for (uint32_t i = 0; i < reply->winner_count; i++)
        bytes += strlen(reply->winners[i].name.text);
    return bytes;
}

/* --- Common fields ---------------------------------------------------------------------------- */

static void peer_ranges_write(const struct range_set *ranges, struct writer *writer)
{
    for (uint32_t i = 0; i < RANGE_SET_WORDS; i++)
        put_u64(writer, ranges->words[i]);
}

static void peer_ranges_read(struct range_set *ranges, struct reader *reader)
{
    for (uint32_t i = 0; i < RANGE_SET_WORDS; i++)
        ranges->words[i] = take_u64(reader);
}

void peer_player_write(const struct player_id *player, struct writer *writer)
{
    put_bytes(writer, player->bytes, sizeof player->bytes);
}

void peer_player_read(struct player_id *player, struct reader *reader)
{
    const uint8_t *bytes = take_bytes(reader, sizeof player->bytes);
    if (bytes != NULL)
        memcpy(player->bytes, bytes, sizeof player->bytes);
}

bool peer_name_read(struct player_name *name, struct reader *reader)
{
    const uint8_t bytes = take_u8(reader);
    const uint8_t *text = take_bytes(reader, bytes);
    return reader_ok(reader) && player_name_set(name, text, bytes) == STATUS_OK;
}

static void peer_entry_write(const struct board_entry *entry, struct writer *writer)
{
    put_i64(writer, entry->score);
    put_u64(writer, entry->hlc);
    put_u32(writer, entry->range);
    peer_player_write(&entry->player, writer);
}

static void peer_entry_read(struct board_entry *entry, struct reader *reader)
{
    entry->score = take_i64(reader);
    entry->hlc = take_u64(reader);
    entry->range = take_u32(reader);
    peer_player_read(&entry->player, reader);
}

static void peer_position_write(const struct list_position *position, struct writer *writer)
{
    put_u64(writer, position->hlc);
    put_u32(writer, position->range);
}

static void peer_position_read(struct list_position *position, struct reader *reader)
{
    position->hlc = take_u64(reader);
    position->range = take_u32(reader);
}

static bool peer_is_query_kind(uint8_t kind)
{
    return kind >= ASK_SETTLED && kind <= ASK_PHOTOS;
}

/* --- Queries ---------------------------------------------------------------------------------- */

void peer_query_write(const struct query_message *query, struct writer *writer)
{
    put_u64(writer, query->number);
    put_u8(writer, (uint8_t)query->kind);
    peer_ranges_write(&query->ranges, writer);
    put_u16(writer, query->hunt);
    put_u32(writer, query->limit);
    if (query->kind == ASK_AWARDS) {
        put_u16(writer, query->after.treasure);
        put_u32(writer, query->after.rank);
        put_u64(writer, query->settled_next);
        if (query->before != 0)
            put_u64(writer, query->before);
    } else if (query->kind == ASK_BOARD_ENTRY) {
        peer_player_write(&query->player, writer);
        put_u64(writer, query->before);
    } else if (query->kind == ASK_AROUND) {
        peer_entry_write(&query->centre, writer);
        put_u64(writer, query->before);
    } else if (ask_is_list(query->kind)) {
        peer_position_write(&query->beyond, writer);
        put_u64(writer, query->before);
        put_u16(writer, query->treasure);
        if (query->kind == ASK_PLAYERS && query->order != PLAYERS_PLAIN)
            put_u8(writer, (uint8_t)query->order);
        if (query->kind == ASK_PHOTOS)
            put_u8(writer, query->every_hunt);
        if (query->kind >= ASK_WRONG_ANSWERS && query->one_player)
            peer_player_write(&query->player, writer);
        if ((query->kind == ASK_WRONG_ANSWERS && query->late) ||
            (query->kind == ASK_FINDERS && query->sold_out))
            put_u8(writer, 1);
    } else if (query->kind == ASK_EVENTS) {
        put_u64(writer, query->before);
        peer_events_query_write(query, writer);
    }
}

static void read_list_query(struct query_message *query, struct reader *reader)
{
    const enum ask_kind kind = query->kind;
    peer_position_read(&query->beyond, reader);
    query->before = take_u64(reader);
    query->treasure = take_u16(reader);
    if (kind == ASK_PLAYERS && reader_left(reader) > 0) {
        const uint8_t order = take_u8(reader);
        reader->failed |= order == PLAYERS_PLAIN || order > PLAYERS_WRONG_CODES;
        query->order = (enum players_order)order;
    }
    const uint8_t every_hunt = kind == ASK_PHOTOS ? take_u8(reader) : 0;
    query->every_hunt = every_hunt == 1;
    query->one_player = kind >= ASK_WRONG_ANSWERS && reader_left(reader) > 1;
    if (query->one_player)
        peer_player_read(&query->player, reader);
    query->late = kind == ASK_WRONG_ANSWERS && reader_left(reader) > 0;
    query->sold_out = kind == ASK_FINDERS && reader_left(reader) > 0;
    if (every_hunt > 1 || ((query->late || query->sold_out) && take_u8(reader) != 1))
        reader->failed = true;
}

bool peer_query_read(struct query_message *query, struct arena *arena, struct reader *reader)
{
    *query = (struct query_message){.number = take_u64(reader)};
    const uint8_t kind = take_u8(reader);
    query->kind = (enum ask_kind)kind;
    peer_ranges_read(&query->ranges, reader);
    query->hunt = take_u16(reader);
    query->limit = take_u32(reader);
    if (kind == ASK_AWARDS) {
        query->after.treasure = take_u16(reader);
        query->after.rank = take_u32(reader);
        query->settled_next = take_u64(reader);
        if (reader_left(reader) > 0) {
            query->before = take_u64(reader);
            reader->failed |= query->before == 0;
        }
    } else if (kind == ASK_BOARD_ENTRY) {
        peer_player_read(&query->player, reader);
        query->before = take_u64(reader);
    } else if (kind == ASK_AROUND) {
        peer_entry_read(&query->centre, reader);
        query->before = take_u64(reader);
    } else if (ask_is_list(query->kind)) {
        read_list_query(query, reader);
    } else if (kind == ASK_EVENTS) {
        query->before = take_u64(reader);
        if (!peer_events_query_read(query, arena, reader))
            return false;
    }
    return reader_ok(reader) && peer_is_query_kind(kind) && query->hunt < HUNTS_MAX &&
           query->limit >= 1 && query->limit <= ASK_LIMIT_MAX &&
           query->after.treasure < TREASURE_NUMBERS_MAX && query->treasure < TREASURE_NUMBERS_MAX;
}

/* --- Replies ---------------------------------------------------------------------------------- */

static void peer_treasures_write(const struct query_reply_message *reply, struct writer *writer)
{
    CHECK(reply->treasure_count <= TREASURE_NUMBERS_MAX);
    put_u32(writer, reply->treasure_count);
    for (uint32_t i = 0; i < reply->treasure_count; i++) {
        put_u16(writer, reply->treasures[i].treasure);
        put_u32(writer, reply->treasures[i].supply);
        put_u32(writer, reply->treasures[i].awarded);
    }
}

static bool peer_treasures_read(struct query_reply_message *reply, struct arena *arena,
                                struct reader *reader)
{
    const uint32_t count = take_u32(reader);
    if (count > TREASURE_NUMBERS_MAX || count * (size_t)TREASURE_BYTES > reader_left(reader))
        return false;
    struct treasure_report *list = arena_alloc(arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        list[i].treasure = take_u16(reader);
        list[i].supply = take_u32(reader);
        list[i].awarded = take_u32(reader);
        if (list[i].treasure >= TREASURE_NUMBERS_MAX)
            return false;
    }
    reply->treasures = list;
    reply->treasure_count = count;
    return true;
}

static void peer_winners_write(const struct query_reply_message *reply, struct writer *writer)
{
    CHECK(reply->winner_count <= ASK_LIMIT_MAX);
    put_u32(writer, reply->winner_count);
    for (uint32_t i = 0; i < reply->winner_count; i++) {
        const struct engine_award *award = &reply->winners[i].award;
        put_u16(writer, award->treasure);
        put_u32(writer, award->rank);
        peer_player_write(&award->player, writer);
        put_u32(writer, award->seq);
        put_u32(writer, award->uncertainty_us);
        put_u64(writer, award->hlc);
        put_u64(writer, award->log_index);
        put_u64(writer, award->epoch);
        put_u32(writer, reply->winners[i].range);
        put_u8(writer, (uint8_t)(award->voided | award->banned << 1 | award->tagged << 2));
        put_string(writer, reply->winners[i].name.text);
        if (award->tagged)
            peer_player_write(&award->tag, writer);
    }
}

static bool peer_winners_read(struct query_reply_message *reply, struct arena *arena,
                              struct reader *reader)
{
    const uint32_t count = take_u32(reader);
    if (count > ASK_LIMIT_MAX || count * (size_t)WINNER_BYTES_MIN > reader_left(reader))
        return false;
    struct award_winner *list = arena_alloc(arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        struct engine_award *award = &list[i].award;
        award->treasure = take_u16(reader);
        award->rank = take_u32(reader);
        peer_player_read(&award->player, reader);
        award->seq = take_u32(reader);
        award->uncertainty_us = take_u32(reader);
        award->hlc = take_u64(reader);
        award->log_index = take_u64(reader);
        award->epoch = take_u64(reader);
        list[i].range = take_u32(reader);
        const uint8_t flags = take_u8(reader);
        award->voided = (flags & 1) != 0;
        award->banned = (flags & 2) != 0;
        if (!peer_name_read(&list[i].name, reader) || award->treasure >= TREASURE_NUMBERS_MAX ||
            flags > 7)
            return false;
        award->tagged = (flags & 4) != 0;
        if (award->tagged)
            peer_player_read(&award->tag, reader);
    }
    reply->winners = list;
    reply->winner_count = count;
    return true;
}

static void peer_neighbour_write(const struct neighbour *neighbour, struct writer *writer)
{
    const bool named = neighbour->name.text[0] != '\0';
    peer_entry_write(&neighbour->entry, writer);
    put_u8(writer, (uint8_t)(neighbour->counted | named << 1));
    put_i64(writer, neighbour->score);
    if (named)
        put_string(writer, neighbour->name.text);
}

static bool read_neighbour(struct neighbour *neighbour, struct reader *reader)
{
    peer_entry_read(&neighbour->entry, reader);
    const uint8_t flags = take_u8(reader);
    neighbour->counted = (flags & 1) != 0;
    neighbour->score = take_i64(reader);
    neighbour->name = (struct player_name){""};
    if ((flags & 2) == 0)
        return flags <= 1;
    return flags <= 3 && peer_name_read(&neighbour->name, reader) &&
           neighbour->name.text[0] != '\0';
}

static void peer_neighbours_write(const struct neighbour *list, uint32_t count,
                                  struct writer *writer)
{
    CHECK(count <= ASK_LIMIT_MAX);
    for (uint32_t i = 0; i < count; i++)
        peer_neighbour_write(&list[i], writer);
}

/* Returns NULL if malformed. */
static const struct neighbour *read_neighbours(uint32_t count, struct arena *arena,
                                               struct reader *reader)
{
    struct neighbour *list = arena_alloc(arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        if (!read_neighbour(&list[i], reader))
            return NULL;
    }
    return list;
}

static bool peer_around_read(struct query_reply_message *reply, struct arena *arena,
                             struct reader *reader)
{
    reply->above_count = take_u32(reader);
    reply->below_count = take_u32(reader);
    if (reply->above_count > ASK_LIMIT_MAX || reply->below_count > ASK_LIMIT_MAX ||
        (reply->above_count + reply->below_count) * (size_t)NEIGHBOUR_BYTES > reader_left(reader))
        return false;
    reply->above = read_neighbours(reply->above_count, arena, reader);
    reply->below = read_neighbours(reply->below_count, arena, reader);
    return reply->above != NULL && reply->below != NULL;
}

static bool peer_self_read(struct query_reply_message *reply, struct reader *reader)
{
    const uint8_t known = take_u8(reader);
    reply->known = known == 1;
    return known <= 1 && read_neighbour(&reply->self, reader);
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

static void peer_lines_write(const struct query_reply_message *reply, struct writer *writer)
{
    CHECK(reply->line_count <= ASK_LIMIT_MAX);
    peer_position_write(&reply->through, writer);
    put_u8(writer, (uint8_t)(reply->final | reply->full << 1));
    if (reply->kind == ASK_PHOTOS)
        put_u64(writer, reply->applied);
    put_u32(writer, reply->line_count);
    for (uint32_t i = 0; i < reply->line_count; i++) {
        const struct list_line *line = &reply->lines[i];
        peer_position_write(&line->position, writer);
        peer_player_write(&line->player, writer);
        put_string(writer, line->name.text);
        if (reply->kind == ASK_PLAYERS)
            write_player_line(line, writer);
        else if (reply->kind == ASK_FINDERS)
            write_finder_line(line, writer);
        else if (reply->kind == ASK_PHOTOS)
            write_photo_line(line, writer);
        else
            write_wrong_line(line, writer);
    }
}

/* Rows must be in ascending order, or paging might never terminate. */
static bool peer_lines_read(struct query_reply_message *reply, struct arena *arena,
                            struct reader *reader)
{
    peer_position_read(&reply->through, reader);
    const uint8_t flags = take_u8(reader);
    reply->applied = reply->kind == ASK_PHOTOS ? take_u64(reader) : 0;
    const uint32_t count = take_u32(reader);
    const bool players = reply->kind == ASK_PLAYERS;
    if (flags > (reply->kind == ASK_WRONG_ANSWERS ? 3 : 1) || count > ASK_LIMIT_MAX ||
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
            !(players                      ? read_player_line(&list[i], treasures, &used, reader)
              : reply->kind == ASK_FINDERS ? read_finder_line(&list[i], reader)
              : reply->kind == ASK_PHOTOS  ? read_photo_line(&list[i], reader)
                                           : read_wrong_line(&list[i], reader)))
            return false;
    }
    reply->final = (flags & 1) != 0;
    reply->full = (flags & 2) != 0;
    reply->lines = list;
    reply->line_count = count;
    return true;
}

static void peer_usage_write(const struct query_reply_message *reply, struct writer *writer)
{
    CHECK(reply->usage_count <= HUNTS_MAX);
    put_u8(writer,
           (uint8_t)(reply->has_throttled | reply->has_attempts << 1 | reply->has_photos << 2));
    put_u32(writer, reply->usage_count);
    for (uint32_t i = 0; i < reply->usage_count; i++) {
        put_u64(writer, reply->usage[i].players);
        put_u64(writer, reply->usage[i].finds);
        put_u64(writer, reply->usage[i].corrections);
        put_u64(writer, reply->usage[i].throttled);
        if (reply->has_attempts)
            put_u64(writer, reply->usage[i].attempts);
        if (reply->has_photos) {
            put_u64(writer, reply->usage[i].photos.count);
            put_u64(writer, reply->usage[i].photos.bytes);
            put_u64(writer, reply->usage[i].photos.removed);
        }
    }
}

static bool peer_usage_read(struct query_reply_message *reply, struct arena *arena,
                            struct reader *reader)
{
    const uint8_t flags = take_u8(reader);
    const uint32_t count = take_u32(reader);
    if (flags > 7 || count > HUNTS_MAX || count * (size_t)USAGE_BYTES_MIN > reader_left(reader))
        return false;
    reply->has_throttled = (flags & 1) != 0;
    reply->has_attempts = (flags & 2) != 0;
    reply->has_photos = (flags & 4) != 0;
    struct hunt_usage *list = arena_alloc(arena, count * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        list[i].players = take_u64(reader);
        list[i].finds = take_u64(reader);
        list[i].corrections = take_u64(reader);
        list[i].throttled = take_u64(reader);
        list[i].attempts = reply->has_attempts ? take_u64(reader) : 0;
        list[i].photos.count = reply->has_photos ? take_u64(reader) : 0;
        list[i].photos.bytes = reply->has_photos ? take_u64(reader) : 0;
        list[i].photos.removed = reply->has_photos ? take_u64(reader) : 0;
    }
    reply->usage = list;
    reply->usage_count = count;
    return true;
}

void peer_query_reply_write(const struct query_reply_message *reply, struct writer *writer)
{
    put_u64(writer, reply->number);
    put_u8(writer, (uint8_t)reply->kind);
    peer_ranges_write(&reply->ranges, writer);
    put_u64(writer, reply->behind_since_ms);
    switch (reply->kind) {
    case ASK_SETTLED:
        put_u64(writer, reply->settled_next);
        return;
    case ASK_AWARDS:
        peer_treasures_write(reply, writer);
        peer_winners_write(reply, writer);
        return;
    case ASK_BOARD_ENTRY:
        put_u8(writer, reply->known);
        peer_neighbour_write(&reply->self, writer);
        return;
    case ASK_AROUND:
        put_u32(writer, reply->above_count);
        put_u32(writer, reply->below_count);
        peer_neighbours_write(reply->above, reply->above_count, writer);
        peer_neighbours_write(reply->below, reply->below_count, writer);
        return;
    case ASK_PLAYERS:
    case ASK_FINDERS:
    case ASK_WRONG_ANSWERS:
    case ASK_PHOTOS:
        peer_lines_write(reply, writer);
        return;
    case ASK_EVENTS:
        peer_events_write(reply, writer);
        return;
    case ASK_USAGE:
        peer_usage_write(reply, writer);
        return;
    }
    UNREACHABLE();
}

bool peer_query_reply_read(struct query_reply_message *reply, struct arena *arena,
                           struct reader *reader)
{
    *reply = (struct query_reply_message){.number = take_u64(reader)};
    const uint8_t kind = take_u8(reader);
    peer_ranges_read(&reply->ranges, reader);
    reply->behind_since_ms = take_u64(reader);
    if (!reader_ok(reader) || !peer_is_query_kind(kind))
        return false;
    reply->kind = (enum ask_kind)kind;
    switch (reply->kind) {
    case ASK_SETTLED:
        reply->settled_next = take_u64(reader);
        return true;
    case ASK_AWARDS:
        return peer_treasures_read(reply, arena, reader) && peer_winners_read(reply, arena, reader);
    case ASK_BOARD_ENTRY:
        return peer_self_read(reply, reader);
    case ASK_AROUND:
        return peer_around_read(reply, arena, reader);
    case ASK_PLAYERS:
    case ASK_FINDERS:
    case ASK_WRONG_ANSWERS:
    case ASK_PHOTOS:
        return peer_lines_read(reply, arena, reader);
    case ASK_EVENTS:
        return peer_events_read(reply, arena, reader);
    case ASK_USAGE:
        return peer_usage_read(reply, arena, reader);
    }
    UNREACHABLE();
}
