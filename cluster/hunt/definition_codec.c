/* The canonical encoding of a definition, little-endian, without padding:
 *
 *   u8 format (DEFINITION_FORMAT)   u8 plane   u8 ties
 *   u8 flags: 1 opens_at, 2 closes_at; from level 2: 4 player_timing; from level 3: 8 frozen_at,
 *             16 resumes, 32 paused_at, 64 ends; from level 4: 128 more flags follow
 *   u8 more flags, only with flag 128 and never 0: 1 join, 2 finds are public; from level 7:
 *             4 join.reuse, 8 join.closed, 16 max_speed_misses, 32 keeps_freeze; from level 8:
 *             64 instance, 128 further flags follow
 *   u8 further flags, only with that flag and never 0: 1 unlisted; from level 10: 2 display,
 *             4 route, 8 late_ms, 16 join.fixed_names; from level 12: 32 binds_tokens,
 *             64 play flags follow, 128 retired
 *   u8 play flags, only with that flag and never 0: 1 keep_answers, 2 lobby, 4 join.open;
 *             from level 13: 8 the second matcher, 16 photo_days; from level 14: 32 timer,
 *             64 pauses, 128 the third matcher (only with 8)
 *   u32 photo_days                                        only with its flag
 *   timer   pauses (timer_codec.h)                        each only with its flag
 *   name hunt   text title
 *   i64 opens_at_ms   i64 closes_at_ms   i64 frozen_at_ms   u32 resumes   i64 paused_at_ms
 *   code join (code_encode)   u32 max   u64 instance      each only with its flag
 *   u32 claim_ttl_ms, clock_tolerance_ms, max_speed, rate_claims, rate_per_ms
 *   u8 emoji_count, then each as a name
 *   text display   u32 late_ms   route (route_codec.h)    each only with its flag
 *   u16 retired_count, then each: name id, text title     only with its flag
 *   u16 treasure_count, then each:
 *     u8 flags: 1 shown, 2 window; from level 3: 4 decay_delay; from level 4: 8 code, 16 placeless;
 *               from level 10: 32 game flags follow; from level 14: 64 requires_any,
 *               128 tip delays
 *     name id   u16 number   i32 x   i32 y
 *     u32 radius, points, supply   text hint   u8 requires_count, u16 each
 *     u8 requires_any                           only with its flag
 *     i64 from   i64 to (from level 14 maybe 0) only with the window flag
 *     u32 taps_count, taps_within_ms, unlock_reactions, decay_per_ms, decay_points, decay_floor
 *     i64 decay_delay_ms                        only with its flag
 *     code (code_encode)                        only with its flag
 *     u8 game flags, only with flag 32 and never 0: 1 title, 2 display, 4 one_of, 8 answers;
 *               from level 12: 16 question; from level 13: 32 photo
 *     text title, display, one_of               each only with its flag
 *     u8 answer_count, each: text, code         only with its flag
 *     question (question_codec.h)               only with its flag
 *     u32 delay_ms of each tip, not all 0       only with its flag
 *
 * A name is a u8 length and its bytes; a text is a u16 length (0 for none) and its bytes. Every
 * field has exactly one encoding, so decoding and encoding again gives the same bytes. */
#include "cluster/hunt/definition.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/field_codec.h"
#include "cluster/hunt/question_codec.h"
#include "cluster/hunt/route_codec.h"
#include "cluster/hunt/timer_codec.h"
#include "cluster/hunt/work.h"

#define DEFINITION_FORMAT 1

#define FLAG_OPENS      1u
#define FLAG_CLOSES     2u
#define FLAG_TIMING     4u
#define FLAG_FROZEN     8u
#define FLAG_RESUMES    16u
#define FLAG_PAUSED     32u
#define FLAG_ENDS       64u
#define FLAG_MORE       128u
#define FLAG_JOIN       1u
#define FLAG_FINDS      2u
#define FLAG_REUSE      4u
#define FLAG_CLOSED     8u
#define FLAG_MISSES     16u
#define FLAG_KEEPS      32u
#define FLAG_INSTANCE   64u
#define FLAG_FURTHER    128u
#define FLAG_UNLISTED   1u
#define FLAG_LOOK       2u
#define FLAG_ROUTE      4u
#define FLAG_LATE       8u
#define FLAG_FIXED      16u
#define FLAG_BINDS      32u
#define FLAG_PLAY       64u
#define FLAG_RETIRED    128u
#define FLAG_KEEP       1u
#define FLAG_LOBBY      2u
#define FLAG_OPEN       4u
#define FLAG_MATCHER    8u
#define FLAG_DAYS       16u
#define FLAG_TIMER      32u
#define FLAG_PAUSES     64u
#define FLAG_THIRD      128u
#define FLAG_SHOWN      1u
#define FLAG_WINDOW     2u
#define FLAG_DELAY      4u
#define FLAG_CODE       8u
#define FLAG_PLACELESS  16u
#define FLAG_GAME       32u
#define FLAG_ANY        64u
#define FLAG_TIP_DELAYS 128u
#define FLAG_TITLE      1u
#define FLAG_DISPLAY    2u
#define FLAG_ONE_OF     4u
#define FLAG_ANSWERS    8u
#define FLAG_QUESTION   16u
#define FLAG_PHOTO      32u

/* Sizes without the variable-length texts, names and lists. */
#define DEFINITION_FIXED_BYTES (4 + 1 + 2 + 5 * 4 + 1 + 2)
#define TREASURE_FIXED_BYTES   (1 + 1 + 2 + 2 * 4 + 3 * 4 + 2 + 1 + 6 * 4)

/* The size of a text that is encoded only if it is present. */
static size_t flagged_text_bytes(const char *text)
{
    return text != NULL ? 2 + strlen(text) : 0;
}

static uint8_t game_flags(const struct treasure *treasure)
{
    return (uint8_t)((treasure->title != NULL ? FLAG_TITLE : 0u) |
                     (treasure->display != NULL ? FLAG_DISPLAY : 0u) |
                     (treasure->one_of != NULL ? FLAG_ONE_OF : 0u) |
                     (treasure->answer_count > 0 ? FLAG_ANSWERS : 0u) |
                     (question_codec_applies(treasure) ? FLAG_QUESTION : 0u) |
                     (treasure->photo ? FLAG_PHOTO : 0u));
}

static size_t game_bytes(const struct treasure *treasure)
{
    if (game_flags(treasure) == 0)
        return 0;
    size_t size = 1 + flagged_text_bytes(treasure->title) + flagged_text_bytes(treasure->display) +
                  flagged_text_bytes(treasure->one_of) + (treasure->answer_count > 0 ? 1 : 0);
    for (uint16_t i = 0; i < treasure->answer_count; i++)
        size += 2 + text_length(treasure->answers[i].text) + code_bytes(&treasure->answers[i].code);
    return size + (question_codec_applies(treasure) ? question_codec_bytes(treasure) : 0);
}

static size_t treasure_bytes(const struct treasure *treasure)
{
    return TREASURE_FIXED_BYTES + strlen(treasure->id.text) + text_length(treasure->hint) +
           2 * (size_t)treasure->requires_count + (treasure->has_window ? 16 : 0) +
           (treasure->decay_delay_ms != 0 ? 8 : 0) + (treasure->requires_any != 0 ? 1 : 0) +
           (treasure_delays_tips(treasure) ? 4 * (size_t)treasure->tip_count : 0) +
           (code_given(&treasure->code) ? code_bytes(&treasure->code) : 0) + game_bytes(treasure);
}

static uint8_t play_flags(const struct definition *definition)
{
    return (uint8_t)((definition->keep_answers ? FLAG_KEEP : 0u) |
                     (definition->lobby ? FLAG_LOBBY : 0u) |
                     (definition->join.open ? FLAG_OPEN : 0u) |
                     (definition->matcher >= MATCHER_SECOND ? FLAG_MATCHER : 0u) |
                     (definition->matcher == MATCHER_THIRD ? FLAG_THIRD : 0u) |
                     (definition->photo_days != 0 ? FLAG_DAYS : 0u) |
                     (definition_has_timer(definition) ? FLAG_TIMER : 0u) |
                     (definition->pauses.count > 0 ? FLAG_PAUSES : 0u));
}

static uint8_t further_flags(const struct definition *definition)
{
    return (uint8_t)((definition->unlisted ? FLAG_UNLISTED : 0u) |
                     (definition->display != NULL ? FLAG_LOOK : 0u) |
                     (definition->route.order != ROUTE_ORDER_NONE ? FLAG_ROUTE : 0u) |
                     (definition->late_ms != 0 ? FLAG_LATE : 0u) |
                     (definition->join.fixed_names ? FLAG_FIXED : 0u) |
                     (definition->binds_tokens ? FLAG_BINDS : 0u) |
                     (play_flags(definition) != 0 ? FLAG_PLAY : 0u) |
                     (definition->retired_count > 0 ? FLAG_RETIRED : 0u));
}

static uint8_t more_flags(const struct definition *definition)
{
    return (uint8_t)((code_given(&definition->join.code) ? FLAG_JOIN : 0u) |
                     (definition->public_finds ? FLAG_FINDS : 0u) |
                     (definition->join.reuse ? FLAG_REUSE : 0u) |
                     (definition->join.closed ? FLAG_CLOSED : 0u) |
                     (definition->max_speed_misses ? FLAG_MISSES : 0u) |
                     (definition->keeps_freeze ? FLAG_KEEPS : 0u) |
                     (definition->instance != 0 ? FLAG_INSTANCE : 0u) |
                     (further_flags(definition) != 0 ? FLAG_FURTHER : 0u));
}

static size_t retired_bytes(const struct definition *definition)
{
    size_t size = definition->retired_count > 0 ? 2 : 0;
    for (uint16_t i = 0; i < definition->retired_count; i++) {
        const struct retired_treasure *retired = &definition->retired[i];
        size += 1 + strlen(retired->id.text) + 2 + text_length(retired->title);
    }
    return size;
}

size_t definition_bytes(const struct definition *definition)
{
    CHECK(definition->emoji_count <= EMOJI_MAX);
    CHECK(definition->treasures != NULL);
    size_t size = DEFINITION_FIXED_BYTES + strlen(definition->hunt.text) +
                  text_length(definition->title) + (definition->has_opens_at ? 8 : 0) +
                  (definition->has_closes_at ? 8 : 0) + (definition->has_frozen_at ? 8 : 0) +
                  (definition->resumes != 0 ? 4 : 0) + (definition->paused_at_ms != 0 ? 8 : 0) +
                  (more_flags(definition) != 0 ? 1 : 0) + (further_flags(definition) != 0 ? 1 : 0) +
                  (definition->instance != 0 ? 8 : 0) + flagged_text_bytes(definition->display) +
                  (definition->late_ms != 0 ? 4 : 0) + (play_flags(definition) != 0 ? 1 : 0) +
                  (definition->photo_days != 0 ? 4 : 0) + timer_codec_bytes(definition);
    if (definition->route.order != ROUTE_ORDER_NONE)
        size += route_codec_bytes(&definition->route);
    if (code_given(&definition->join.code))
        size += code_bytes(&definition->join.code) + 4;
    for (uint16_t i = 0; i < definition->emoji_count; i++)
        size += 1 + (size_t)definition->emoji[i].length;
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        size += treasure_bytes(&definition->treasures[i]);
    return size + retired_bytes(definition);
}

static void put_flagged_text(struct writer *writer, const char *text)
{
    if (text != NULL)
        put_text(writer, text);
}

static void put_game(struct writer *writer, const struct treasure *treasure)
{
    CHECK(treasure->answer_count <= UINT8_MAX);
    put_u8(writer, game_flags(treasure));
    put_flagged_text(writer, treasure->title);
    put_flagged_text(writer, treasure->display);
    put_flagged_text(writer, treasure->one_of);
    if (treasure->answer_count > 0)
        put_u8(writer, (uint8_t)treasure->answer_count);
    for (uint16_t i = 0; i < treasure->answer_count; i++) {
        put_text(writer, treasure->answers[i].text);
        code_encode(&treasure->answers[i].code, writer);
    }
    if (question_codec_applies(treasure))
        question_codec_encode(writer, treasure);
}

static void put_treasure(struct writer *writer, const struct treasure *treasure)
{
    CHECK(treasure->requires_count <= REQUIRES_MAX);
    const bool delays_tips = treasure_delays_tips(treasure);
    put_u8(writer, (uint8_t)((treasure->shown ? FLAG_SHOWN : 0u) |
                             (treasure->has_window ? FLAG_WINDOW : 0u) |
                             (treasure->decay_delay_ms != 0 ? FLAG_DELAY : 0u) |
                             (code_given(&treasure->code) ? FLAG_CODE : 0u) |
                             (treasure->placeless ? FLAG_PLACELESS : 0u) |
                             (game_flags(treasure) != 0 ? FLAG_GAME : 0u) |
                             (treasure->requires_any != 0 ? FLAG_ANY : 0u) |
                             (delays_tips ? FLAG_TIP_DELAYS : 0u)));
    put_string(writer, treasure->id.text);
    put_u16(writer, treasure->number);
    put_i32(writer, treasure->x);
    put_i32(writer, treasure->y);
    put_u32(writer, treasure->radius);
    put_u32(writer, treasure->points);
    put_u32(writer, treasure->supply);
    put_text(writer, treasure->hint);
    put_u8(writer, (uint8_t)treasure->requires_count);
    for (uint16_t i = 0; i < treasure->requires_count; i++)
        put_u16(writer, treasure->requires[i]);
    if (treasure->requires_any != 0)
        put_u8(writer, (uint8_t)treasure->requires_any);
    if (treasure->has_window) {
        put_i64(writer, treasure->window_from_ms);
        put_i64(writer, treasure->window_to_ms);
    }
    put_u32(writer, treasure->taps_count);
    put_u32(writer, treasure->taps_within_ms);
    put_u32(writer, treasure->unlock_reactions);
    put_u32(writer, treasure->decay_per_ms);
    put_u32(writer, treasure->decay_points);
    put_u32(writer, treasure->decay_floor);
    if (treasure->decay_delay_ms != 0)
        put_i64(writer, treasure->decay_delay_ms);
    if (code_given(&treasure->code))
        code_encode(&treasure->code, writer);
    if (game_flags(treasure) != 0)
        put_game(writer, treasure);
    for (uint16_t i = 0; delays_tips && i < treasure->tip_count; i++)
        put_u32(writer, treasure->tips[i].delay_ms);
}

static void put_further(struct writer *writer, const struct definition *definition)
{
    put_flagged_text(writer, definition->display);
    if (definition->late_ms != 0)
        put_u32(writer, definition->late_ms);
    if (definition->route.order != ROUTE_ORDER_NONE)
        route_codec_encode(&definition->route, writer);
}

static void put_retired(struct writer *writer, const struct definition *definition)
{
    if (definition->retired_count > 0)
        put_u16(writer, definition->retired_count);
    for (uint16_t i = 0; i < definition->retired_count; i++) {
        put_string(writer, definition->retired[i].id.text);
        put_text(writer, definition->retired[i].title);
    }
}

static void put_flags(struct writer *writer, const struct definition *definition)
{
    put_u8(writer, (uint8_t)((definition->has_opens_at ? FLAG_OPENS : 0u) |
                             (definition->has_closes_at ? FLAG_CLOSES : 0u) |
                             (definition->player_timing ? FLAG_TIMING : 0u) |
                             (definition->has_frozen_at ? FLAG_FROZEN : 0u) |
                             (definition->resumes != 0 ? FLAG_RESUMES : 0u) |
                             (definition->paused_at_ms != 0 ? FLAG_PAUSED : 0u) |
                             (definition->ends ? FLAG_ENDS : 0u) |
                             (more_flags(definition) != 0 ? FLAG_MORE : 0u)));
    if (more_flags(definition) != 0)
        put_u8(writer, more_flags(definition));
    if (further_flags(definition) != 0)
        put_u8(writer, further_flags(definition));
    if (play_flags(definition) != 0)
        put_u8(writer, play_flags(definition));
    if (definition->photo_days != 0)
        put_u32(writer, definition->photo_days);
    timer_codec_encode(definition, writer);
}

static void put_optional(struct writer *writer, const struct definition *definition)
{
    if (definition->has_opens_at)
        put_i64(writer, definition->opens_at_ms);
    if (definition->has_closes_at)
        put_i64(writer, definition->closes_at_ms);
    if (definition->has_frozen_at)
        put_i64(writer, definition->frozen_at_ms);
    if (definition->resumes != 0)
        put_u32(writer, definition->resumes);
    if (definition->paused_at_ms != 0)
        put_i64(writer, definition->paused_at_ms);
    if (code_given(&definition->join.code)) {
        code_encode(&definition->join.code, writer);
        put_u32(writer, definition->join.max);
    }
    if (definition->instance != 0)
        put_u64(writer, definition->instance);
}

void definition_encode(const struct definition *definition, struct writer *writer)
{
    CHECK(definition->emoji_count <= EMOJI_MAX);
    CHECK(definition->treasures != NULL);
    put_u8(writer, DEFINITION_FORMAT);
    put_u8(writer, (uint8_t)definition->plane);
    put_u8(writer, (uint8_t)definition->ties);
    put_flags(writer, definition);
    put_string(writer, definition->hunt.text);
    put_text(writer, definition->title);
    put_optional(writer, definition);
    put_u32(writer, definition->claim_ttl_ms);
    put_u32(writer, definition->clock_tolerance_ms);
    put_u32(writer, definition->max_speed);
    put_u32(writer, definition->rate_claims);
    put_u32(writer, definition->rate_per_ms);
    put_u8(writer, (uint8_t)definition->emoji_count);
    for (uint16_t i = 0; i < definition->emoji_count; i++) {
        put_counted(writer, definition->emoji[i].text, definition->emoji[i].length);
    }
    put_further(writer, definition);
    put_retired(writer, definition);
    put_u16(writer, definition->treasure_count);
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        put_treasure(writer, &definition->treasures[i]);
}

uint8_t *definition_encoded(const struct definition *definition, size_t *ret_bytes)
{
    *ret_bytes = definition_bytes(definition);
    uint8_t *data = malloc(*ret_bytes);
    if (data == NULL)
        return NULL;
    struct writer writer;
    writer_init(&writer, data, *ret_bytes);
    definition_encode(definition, &writer);
    CHECK(writer_ok(&writer));
    return data;
}

static void take_name(struct reader *reader, struct name *name)
{
    if (!name_decode(name, reader))
        reader->failed = true;
}

static enum status take_answers(struct reader *reader, struct definition *definition,
                                struct treasure *treasure)
{
    const uint8_t count = take_u8(reader);
    if (count == 0 || count > ANSWERS_MAX)
        return STATUS_INVALID;
    treasure->answers = definition_array(definition, count, sizeof treasure->answers[0]);
    if (treasure->answers == NULL)
        return STATUS_NO_MEMORY;
    treasure->answer_count = count;
    for (uint16_t i = 0; i < count; i++) {
        const enum status status = take_text(reader, definition, &treasure->answers[i].text);
        if (status != STATUS_OK)
            return status;
        if (!code_decode(&treasure->answers[i].code, reader))
            return STATUS_INVALID;
    }
    return STATUS_OK;
}

static enum status take_game(struct reader *reader, struct definition *definition,
                             struct treasure *treasure)
{
    const uint8_t flags = take_flags(reader, FLAG_TITLE | FLAG_DISPLAY | FLAG_ONE_OF |
                                                 FLAG_ANSWERS | FLAG_QUESTION | FLAG_PHOTO);
    if (flags == 0 || !reader_ok(reader))
        return STATUS_INVALID;
    treasure->photo = (flags & FLAG_PHOTO) != 0;
    enum status status =
        take_flagged_text(reader, definition, (flags & FLAG_TITLE) != 0, &treasure->title);
    if (status == STATUS_OK)
        status =
            take_flagged_text(reader, definition, (flags & FLAG_DISPLAY) != 0, &treasure->display);
    if (status == STATUS_OK)
        status =
            take_flagged_text(reader, definition, (flags & FLAG_ONE_OF) != 0, &treasure->one_of);
    if (status == STATUS_OK && (flags & FLAG_ANSWERS) != 0)
        status = take_answers(reader, definition, treasure);
    if (status == STATUS_OK && (flags & FLAG_QUESTION) != 0)
        status = question_codec_decode(reader, definition, treasure);
    return status;
}

static void take_emoji(struct reader *reader, struct definition *definition)
{
    definition->emoji_count = take_u8(reader);
    if (definition->emoji_count > EMOJI_MAX) {
        definition->emoji_count = 0;
        reader->failed = true;
    }
    for (uint16_t i = 0; i < definition->emoji_count; i++) {
        struct emoji *emoji = &definition->emoji[i];
        emoji->length = take_u8(reader);
        const uint8_t *bytes = take_bytes(reader, emoji->length);
        if (bytes == NULL || emoji->length > EMOJI_BYTES_MAX) {
            reader->failed = true;
            return;
        }
        memcpy(emoji->text, bytes, emoji->length);
    }
}

static enum status take_requires(struct reader *reader, struct definition *definition,
                                 struct treasure *treasure, bool has_any)
{
    const uint8_t count = take_u8(reader);
    if (count == 0 || count > REQUIRES_MAX)
        return count == 0 && !has_any ? STATUS_OK : STATUS_INVALID;
    treasure->requires = definition_array(definition, count, sizeof treasure->requires[0]);
    if (treasure->requires == NULL)
        return STATUS_NO_MEMORY;
    treasure->requires_count = count;
    for (uint16_t i = 0; i < count; i++)
        treasure->requires[i] = take_u16(reader);
    treasure->requires_any = has_any ? take_u8(reader) : 0;
    return has_any == (treasure->requires_any != 0) ? STATUS_OK : STATUS_INVALID;
}

static void take_tip_delays(struct reader *reader, struct treasure *treasure)
{
    for (uint16_t i = 0; i < treasure->tip_count; i++)
        treasure->tips[i].delay_ms = take_u32(reader);
    reader->failed |= !treasure_delays_tips(treasure);
}

/* Reads an optional number, which is encoded only if it is not 0. */
static int64_t take_nonzero(struct reader *reader)
{
    const int64_t value = take_i64(reader);
    if (value == 0)
        reader->failed = true;
    return value;
}

static enum status take_treasure(struct reader *reader, struct definition *definition,
                                 struct treasure *treasure)
{
    const uint8_t flags = take_u8(reader); /* every bit has a meaning */
    treasure->shown = (flags & FLAG_SHOWN) != 0;
    treasure->has_window = (flags & FLAG_WINDOW) != 0;
    treasure->placeless = (flags & FLAG_PLACELESS) != 0;
    take_name(reader, &treasure->id);
    treasure->number = take_u16(reader);
    treasure->x = take_i32(reader);
    treasure->y = take_i32(reader);
    treasure->radius = take_u32(reader);
    treasure->points = take_u32(reader);
    treasure->supply = take_u32(reader);
    enum status status = take_text(reader, definition, &treasure->hint);
    if (status == STATUS_OK)
        status = take_requires(reader, definition, treasure, (flags & FLAG_ANY) != 0);
    if (status != STATUS_OK)
        return status;
    if (treasure->has_window) {
        treasure->window_from_ms = take_i64(reader);
        treasure->window_to_ms = take_i64(reader);
    }
    treasure->taps_count = take_u32(reader);
    treasure->taps_within_ms = take_u32(reader);
    treasure->unlock_reactions = take_u32(reader);
    treasure->decay_per_ms = take_u32(reader);
    treasure->decay_points = take_u32(reader);
    treasure->decay_floor = take_u32(reader);
    if ((flags & FLAG_DELAY) != 0)
        treasure->decay_delay_ms = take_nonzero(reader);
    if ((flags & FLAG_CODE) != 0)
        (void)code_decode(&treasure->code, reader);
    if ((flags & FLAG_GAME) != 0)
        status = take_game(reader, definition, treasure);
    if (status == STATUS_OK && (flags & FLAG_TIP_DELAYS) != 0)
        take_tip_delays(reader, treasure);
    return status != STATUS_OK || reader_ok(reader) ? status : STATUS_INVALID;
}

/* Reads the fields that are present only if their flag is set. */
static void take_optional(struct reader *reader, struct definition *definition, uint8_t flags)
{
    definition->has_opens_at = (flags & FLAG_OPENS) != 0;
    definition->has_closes_at = (flags & FLAG_CLOSES) != 0;
    definition->has_frozen_at = (flags & FLAG_FROZEN) != 0;
    if (definition->has_opens_at)
        definition->opens_at_ms = take_i64(reader);
    if (definition->has_closes_at)
        definition->closes_at_ms = take_i64(reader);
    if (definition->has_frozen_at)
        definition->frozen_at_ms = take_i64(reader);
    if ((flags & FLAG_RESUMES) != 0) {
        definition->resumes = take_u32(reader);
        reader->failed |= definition->resumes == 0;
    }
    if ((flags & FLAG_PAUSED) != 0)
        definition->paused_at_ms = take_nonzero(reader);
}

static void take_play_flags(struct reader *reader, struct definition *definition)
{
    const uint8_t flags = take_flags(reader, FLAG_KEEP | FLAG_LOBBY | FLAG_OPEN | FLAG_MATCHER |
                                                 FLAG_DAYS | FLAG_TIMER | FLAG_PAUSES | FLAG_THIRD);
    reader->failed |= flags == 0 || (flags & (FLAG_MATCHER | FLAG_THIRD)) == FLAG_THIRD;
    definition->keep_answers = (flags & FLAG_KEEP) != 0;
    definition->lobby = (flags & FLAG_LOBBY) != 0;
    definition->join.open = (flags & FLAG_OPEN) != 0;
    definition->matcher = (flags & FLAG_THIRD) != 0     ? MATCHER_THIRD
                          : (flags & FLAG_MATCHER) != 0 ? MATCHER_SECOND
                                                        : MATCHER_FIRST;
    if ((flags & FLAG_DAYS) != 0) {
        definition->photo_days = take_u32(reader);
        reader->failed |= definition->photo_days == 0;
    }
    if ((flags & FLAG_TIMER) != 0)
        timer_codec_decode(definition, reader);
    if ((flags & FLAG_PAUSES) != 0)
        timer_codec_decode_pauses(&definition->pauses, reader);
}

static uint8_t take_further_flags(struct reader *reader, struct definition *definition,
                                  uint8_t more)
{
    if ((more & FLAG_FURTHER) == 0)
        return 0;
    const uint8_t further =
        take_flags(reader, FLAG_UNLISTED | FLAG_LOOK | FLAG_ROUTE | FLAG_LATE | FLAG_FIXED |
                               FLAG_BINDS | FLAG_PLAY | FLAG_RETIRED);
    reader->failed |= further == 0;
    definition->unlisted = (further & FLAG_UNLISTED) != 0;
    definition->join.fixed_names = (further & FLAG_FIXED) != 0;
    definition->binds_tokens = (further & FLAG_BINDS) != 0;
    if ((further & FLAG_PLAY) != 0)
        take_play_flags(reader, definition);
    return further;
}

static enum status take_retired(struct reader *reader, struct definition *definition)
{
    const uint16_t count = take_u16(reader);
    if (count == 0 || count > RETIRED_MAX)
        return STATUS_INVALID;
    definition->retired = definition_array(definition, count, sizeof definition->retired[0]);
    if (definition->retired == NULL)
        return STATUS_NO_MEMORY;
    definition->retired_count = count;
    enum status status = STATUS_OK;
    for (uint16_t i = 0; i < count && status == STATUS_OK; i++) {
        take_name(reader, &definition->retired[i].id);
        status = take_flagged_text(reader, definition, true, &definition->retired[i].title);
    }
    return status;
}

static enum status take_further(struct reader *reader, struct definition *definition,
                                uint8_t further)
{
    enum status status =
        take_flagged_text(reader, definition, (further & FLAG_LOOK) != 0, &definition->display);
    if (status != STATUS_OK)
        return status;
    if ((further & FLAG_LATE) != 0) {
        definition->late_ms = take_u32(reader);
        reader->failed |= definition->late_ms == 0;
    }
    if (!reader_ok(reader))
        return STATUS_INVALID;
    if ((further & FLAG_ROUTE) != 0)
        status = route_codec_decode(definition, reader);
    if (status == STATUS_OK && (further & FLAG_RETIRED) != 0)
        status = take_retired(reader, definition);
    return status;
}

static uint8_t take_more(struct reader *reader, struct definition *definition, uint8_t flags)
{
    if ((flags & FLAG_MORE) == 0)
        return 0;
    const uint8_t more =
        take_flags(reader, FLAG_JOIN | FLAG_FINDS | FLAG_REUSE | FLAG_CLOSED | FLAG_MISSES |
                               FLAG_KEEPS | FLAG_INSTANCE | FLAG_FURTHER);
    reader->failed |= more == 0;
    definition->public_finds = (more & FLAG_FINDS) != 0;
    definition->join.reuse = (more & FLAG_REUSE) != 0;
    definition->join.closed = (more & FLAG_CLOSED) != 0;
    definition->max_speed_misses = (more & FLAG_MISSES) != 0;
    definition->keeps_freeze = (more & FLAG_KEEPS) != 0;
    return more;
}

/* Reads everything up to the treasure count. */
static enum status take_head(struct reader *reader, struct definition *definition)
{
    if (take_u8(reader) != DEFINITION_FORMAT)
        return STATUS_INVALID;
    const uint8_t plane = take_u8(reader);
    const uint8_t ties = take_u8(reader);
    if (plane > PLANE_GEO || ties > TIES_SHARED)
        return STATUS_INVALID;
    definition->plane = (enum plane)plane;
    definition->ties = (enum ties)ties;
    const uint8_t flags =
        take_flags(reader, FLAG_OPENS | FLAG_CLOSES | FLAG_TIMING | FLAG_FROZEN | FLAG_RESUMES |
                               FLAG_PAUSED | FLAG_ENDS | FLAG_MORE);
    const uint8_t more = take_more(reader, definition, flags);
    const uint8_t further = take_further_flags(reader, definition, more);
    definition->player_timing = (flags & FLAG_TIMING) != 0;
    definition->ends = (flags & FLAG_ENDS) != 0;
    take_name(reader, &definition->hunt);
    const enum status status = take_text(reader, definition, &definition->title);
    if (status != STATUS_OK)
        return status;
    take_optional(reader, definition, flags);
    if ((more & FLAG_JOIN) != 0 && code_decode(&definition->join.code, reader))
        definition->join.max = take_u32(reader);
    if ((more & FLAG_INSTANCE) != 0)
        definition->instance = (uint64_t)take_nonzero(reader);
    definition->claim_ttl_ms = take_u32(reader);
    definition->clock_tolerance_ms = take_u32(reader);
    definition->max_speed = take_u32(reader);
    definition->rate_claims = take_u32(reader);
    definition->rate_per_ms = take_u32(reader);
    take_emoji(reader, definition);
    return take_further(reader, definition, further);
}

/* The declared count sizes the allocation, so it is checked against the remaining bytes first. */
static enum status take_treasures(struct reader *reader, struct definition *definition)
{
    const uint16_t count = take_u16(reader);
    if (count == 0 || count > TREASURES_MAX)
        return STATUS_INVALID;
    if ((size_t)count * TREASURE_FIXED_BYTES > reader_left(reader))
        return STATUS_INVALID;
    struct treasure *treasures = calloc(count, sizeof *treasures);
    if (treasures == NULL)
        return STATUS_NO_MEMORY;
    free(definition->treasures);
    definition->treasures = treasures;
    definition->treasure_count = count;
    for (uint16_t i = 0; i < count; i++) {
        const enum status status = take_treasure(reader, definition, &treasures[i]);
        if (status != STATUS_OK)
            return status;
    }
    return STATUS_OK;
}

static enum status take_definition(struct reader *reader, struct definition *definition,
                                   bool checks)
{
    enum status status = take_head(reader, definition);
    if (status == STATUS_OK)
        status = take_treasures(reader, definition);
    if (status != STATUS_OK)
        return status;
    if (!reader_done(reader))
        return STATUS_INVALID;
    struct definition_faults faults = {0};
    if (checks)
        definition_check(definition, &faults);
    if (faults.count > 0)
        return STATUS_INVALID;
    definition->work = work_of_definition(definition);
    return STATUS_OK;
}

static enum status decode(struct definition **ret_definition, const void *data, size_t size,
                          bool checks)
{
    CHECK(ret_definition != NULL);
    CHECK(data != NULL || size == 0);
    struct definition *definition = definition_new(0);
    if (definition == NULL)
        return STATUS_NO_MEMORY;
    struct reader reader;
    reader_init(&reader, data, size);
    const enum status status = take_definition(&reader, definition, checks);
    if (status != STATUS_OK) {
        definition_free(definition);
        return status;
    }
    *ret_definition = definition;
    return STATUS_OK;
}

enum status definition_decode(struct definition **ret_definition, const void *data, size_t size)
{
    return decode(ret_definition, data, size, true);
}

enum status definition_decode_valid(struct definition **ret_definition, const void *data,
                                    size_t size)
{
    return decode(ret_definition, data, size, false);
}
