#include "cluster/values/action.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/little_endian.h"

/* The canonical encoding, little-endian:
 *
 *    0  u8   form
 *    1  u16  hunt
 *    3  u32  seq
 *    7       player, 16 bytes
 *   23  i64  time_ms
 *   31       form 1, claim: i32 x, i32 y
 *            form 2, reaction: to, 16 bytes; u8 length of the emoji; its bytes
 *            form 3, claim with a code: i32 x, i32 y, the code (code_encode)
 *            form 4, claim with a code and no position: the code
 *            form 5, named claim: u64 treasure, u8 request; for a tip: u8 which; for an answer or a
 *                    photo: u8 placeless, else i32 x and i32 y; then for an answer the code and the
 *                    text (answer_text_encode), or the photo (photo_encode)
 *
 * Forms 3 and 4 are valid from LEVEL_CODES and form 5 from LEVEL_QUESTIONS, and are never written
 * before.
 *
 * Every replica decodes every action, so the fixed-size parts are taken from the reader in one call
 * rather than field by field. */
#define HEADER_BYTES   31
#define CLAIM_BYTES    8
#define FORM_CODE      3
#define FORM_CODE_ONLY 4
#define FORM_NAMED     5
static_assert(HEADER_BYTES + 8 + 1 + 1 + CLAIM_BYTES + 1 + CODE_LENGTH_MAX + 1 +
                      ANSWER_TEXT_BYTES_MAX <=
                  ACTION_BYTES_MAX,
              "an answer fits");
static_assert(PHOTO_ENCODED_BYTES <= ANSWER_TEXT_BYTES_MAX, "a photo fits");
static_assert(HEADER_BYTES + 16 + 1 + EMOJI_BYTES_MAX <= ACTION_BYTES_MAX, "a reaction fits");

bool emoji_equal(const struct emoji *a, const struct emoji *b)
{
    return a->length == b->length && memcmp(a->text, b->text, a->length) == 0;
}

bool emoji_decode(struct emoji *emoji, struct reader *reader)
{
    *emoji = (struct emoji){0};
    emoji->length = take_string(reader, emoji->text, EMOJI_BYTES_MAX);
    return emoji->length > 0;
}

/* Returns the offset of the next byte that is not part of a U+FE0F. */
static uint8_t skip_selectors(const struct emoji *emoji, uint8_t at)
{
    static const char selector[] = {'\xef', '\xb8', '\x8f'};
    while (emoji->length - at >= (int)sizeof selector &&
           memcmp(emoji->text + at, selector, sizeof selector) == 0)
        at = (uint8_t)(at + sizeof selector);
    return at;
}

bool emoji_alike(const struct emoji *a, const struct emoji *b)
{
    uint8_t i = skip_selectors(a, 0);
    uint8_t j = skip_selectors(b, 0);
    while (i < a->length && j < b->length && a->text[i] == b->text[j]) {
        i = skip_selectors(a, (uint8_t)(i + 1));
        j = skip_selectors(b, (uint8_t)(j + 1));
    }
    return i == a->length && j == b->length;
}

int emoji_compare(const struct emoji *a, const struct emoji *b)
{
    const uint8_t shorter = a->length < b->length ? a->length : b->length;
    const int order = memcmp(a->text, b->text, shorter);
    return order != 0 ? order : a->length - b->length;
}

/* The input is longer than for a claim without a code, so the two never hash the same bytes. */
static uint64_t code_content(const struct action *action)
{
    uint8_t bytes[17 + sizeof action->code.text];
    store_u32(bytes, (uint32_t)action->x);
    store_u32(bytes + 4, (uint32_t)action->y);
    store_u64(bytes + 8, (uint64_t)action->time_ms);
    bytes[16] = action->placeless;
    memcpy(bytes + 17, action->code.text, sizeof action->code.text);
    return hash_chain(ACTION_CLAIM, bytes, sizeof bytes);
}

uint64_t action_name_hash(const struct name *treasure)
{
    return hash_bytes(treasure->text, strlen(treasure->text));
}

__attribute__((noinline)) static uint64_t help_content(const struct action *action)
{
    uint8_t bytes[18];
    store_u64(bytes, action->treasure);
    store_u64(bytes + 8, (uint64_t)action->time_ms);
    bytes[16] = action->request;
    bytes[17] = action->tip;
    return hash_chain(ACTION_CLAIM, bytes, sizeof bytes);
}

__attribute__((noinline)) static uint64_t photo_content(const struct action *action)
{
    uint8_t bytes[25 + PHOTO_HASH_BYTES];
    store_u64(bytes, action->treasure);
    store_u64(bytes + 8, (uint64_t)action->time_ms);
    store_u32(bytes + 16, (uint32_t)action->x);
    store_u32(bytes + 20, (uint32_t)action->y);
    bytes[24] = action->placeless;
    memcpy(bytes + 25, photo_hash(&action->photo.id), PHOTO_HASH_BYTES);
    return hash_chain(ACTION_CLAIM, bytes, sizeof bytes);
}

uint64_t action_content(const struct action *action)
{
    if (action->request > REQUEST_ANSWER)
        return action->request == REQUEST_PHOTO ? photo_content(action) : help_content(action);
    if (action->kind == ACTION_CLAIM && code_given(&action->code))
        return code_content(action);
    if (action->kind == ACTION_CLAIM) {
        uint8_t bytes[16];
        store_u32(bytes, (uint32_t)action->x);
        store_u32(bytes + 4, (uint32_t)action->y);
        store_u64(bytes + 8, (uint64_t)action->time_ms);
        return hash_16(ACTION_CLAIM, bytes);
    }
    CHECK(action->kind == ACTION_REACTION);
    CHECK(action->emoji.length <= EMOJI_BYTES_MAX);
    uint8_t bytes[24 + EMOJI_BYTES_MAX];
    memcpy(bytes, action->to.bytes, 16);
    store_u64(bytes + 16, (uint64_t)action->time_ms);
    memcpy(bytes + 24, action->emoji.text, action->emoji.length);
    return hash_chain(ACTION_REACTION, bytes, 24U + action->emoji.length);
}

static uint8_t form_of(const struct action *action)
{
    if (action->request != REQUEST_NONE)
        return FORM_NAMED;
    if (action->kind != ACTION_CLAIM || !code_given(&action->code))
        return (uint8_t)action->kind;
    return action->placeless ? FORM_CODE_ONLY : FORM_CODE;
}

static void encode_named(const struct action *action, struct writer *writer)
{
    CHECK(action->kind == ACTION_CLAIM);
    put_u64(writer, action->treasure);
    put_u8(writer, action->request);
    if (action->request == REQUEST_TIP)
        put_u8(writer, action->tip);
    if (action_asks_for_help(action))
        return;
    put_u8(writer, action->placeless);
    if (!action->placeless) {
        put_i32(writer, action->x);
        put_i32(writer, action->y);
    }
    if (action->request == REQUEST_PHOTO) {
        photo_encode(&action->photo, writer);
        return;
    }
    code_encode(&action->code, writer);
    answer_text_encode(&action->answer, writer);
}

void action_encode(const struct action *action, struct writer *writer)
{
    CHECK(action->kind == ACTION_CLAIM || action->kind == ACTION_REACTION);
    const uint8_t form = form_of(action);
    uint8_t bytes[HEADER_BYTES + CLAIM_BYTES];
    bytes[0] = form;
    store_u16(bytes + 1, action->hunt);
    store_u32(bytes + 3, action->seq);
    memcpy(bytes + 7, action->player.bytes, 16);
    store_u64(bytes + 23, (uint64_t)action->time_ms);
    if (action->kind == ACTION_CLAIM && form != FORM_NAMED) {
        store_u32(bytes + HEADER_BYTES, (uint32_t)action->x);
        store_u32(bytes + HEADER_BYTES + 4, (uint32_t)action->y);
        put_bytes(writer, bytes, HEADER_BYTES + (form != FORM_CODE_ONLY ? CLAIM_BYTES : 0));
        if (form != ACTION_CLAIM)
            code_encode(&action->code, writer);
        return;
    }
    put_bytes(writer, bytes, HEADER_BYTES);
    if (form == FORM_NAMED) {
        encode_named(action, writer);
        return;
    }
    CHECK(action->emoji.length <= EMOJI_BYTES_MAX);
    put_bytes(writer, action->to.bytes, sizeof action->to.bytes);
    put_counted(writer, action->emoji.text, action->emoji.length);
}

static inline void decode_header(struct action *action, const uint8_t *header)
{
    *action = (struct action){
        .kind = header[0] == ACTION_REACTION ? ACTION_REACTION : ACTION_CLAIM,
        .hunt = load_u16(header + 1),
        .seq = load_u32(header + 3),
        .time_ms = (int64_t)load_u64(header + 23),
        .placeless = header[0] == FORM_CODE_ONLY,
    };
    memcpy(action->player.bytes, header + 7, sizeof action->player.bytes);
}

/* Decodes a claim up to its position. Writes nothing on failure. */
static inline bool decode_claim(struct action *action, const uint8_t *header, struct reader *reader)
{
    const uint8_t *bytes = take_bytes(reader, CLAIM_BYTES);
    if (bytes == NULL)
        return false;
    const int32_t x = (int32_t)load_u32(bytes), y = (int32_t)load_u32(bytes + 4);
    if (x < -COORDINATE_MAX || y < -COORDINATE_MAX)
        return false;
    decode_header(action, header);
    action->x = x;
    action->y = y;
    return true;
}

static bool decode_reaction(struct action *action, struct reader *reader)
{
    const uint8_t *to = take_bytes(reader, sizeof action->to.bytes);
    if (to == NULL)
        return false;
    memcpy(action->to.bytes, to, sizeof action->to.bytes);
    return emoji_decode(&action->emoji, reader);
}

static bool decode_optional_position(struct action *action, struct reader *reader)
{
    const uint8_t placeless = take_u8(reader);
    action->placeless = placeless != 0;
    if (!action->placeless) {
        action->x = take_i32(reader);
        action->y = take_i32(reader);
    }
    return placeless <= 1 && action->x >= -COORDINATE_MAX && action->y >= -COORDINATE_MAX;
}

static bool decode_named(struct action *action, struct reader *reader)
{
    action->treasure = take_u64(reader);
    action->request = take_u8(reader);
    if (action->request == REQUEST_ANSWER)
        return decode_optional_position(action, reader) && code_decode(&action->code, reader) &&
               answer_text_decode(&action->answer, reader);
    if (action->request == REQUEST_PHOTO)
        return decode_optional_position(action, reader) && photo_decode(&action->photo, reader);
    action->placeless = true;
    if (action->request != REQUEST_TIP)
        return action->request == REQUEST_SKIP;
    action->tip = take_u8(reader);
    return action->tip >= 1 && action->tip <= TIPS_MAX;
}

/* The forms that end with a text can fail half-way, so they are decoded into a copy. */
static bool decode_with_text(struct action *action, const uint8_t *header, struct reader *reader)
{
    struct action decoded;
    decode_header(&decoded, header);
    bool valid = false;
    if (header[0] == FORM_CODE)
        valid = decode_claim(&decoded, header, reader) && code_decode(&decoded.code, reader);
    else if (header[0] == FORM_CODE_ONLY)
        valid = code_decode(&decoded.code, reader);
    else if (header[0] == FORM_NAMED)
        valid = decode_named(&decoded, reader);
    else if (header[0] == ACTION_REACTION)
        valid = decode_reaction(&decoded, reader);
    if (valid)
        *action = decoded;
    return valid;
}

bool action_decode(struct action *action, struct reader *reader)
{
    const uint8_t *header = take_bytes(reader, HEADER_BYTES);
    const bool valid = header != NULL && load_u32(header + 3) >= SEQ_MIN &&
                       (header[0] == ACTION_CLAIM ? decode_claim(action, header, reader)
                                                  : decode_with_text(action, header, reader));
    if (!valid)
        reader->failed = true;
    return valid;
}

const char *outcome_name(enum outcome outcome)
{
    static const char *const names[OUTCOME_COUNT] = {
        [OUTCOME_NONE] = "none",
        [OUTCOME_FOUND] = "found",
        [OUTCOME_PENDING] = "pending",
        [OUTCOME_WON] = "won",
        [OUTCOME_LOST] = "lost",
        [OUTCOME_TAP] = "tap",
        [OUTCOME_NOTHING] = "nothing",
        [OUTCOME_ALREADY] = "already",
        [OUTCOME_SOLD_OUT] = "sold_out",
        [OUTCOME_CLOSED] = "closed",
        [OUTCOME_NOT_OPEN] = "not_open",
        [OUTCOME_ENDED] = "ended",
        [OUTCOME_TOO_FAST] = "too_fast",
        [OUTCOME_RATE_LIMITED] = "rate_limited",
        [OUTCOME_CLOCK_SKEW] = "clock_skew",
        [OUTCOME_EXPIRED] = "expired",
        [OUTCOME_REACTED] = "reacted",
        [OUTCOME_INVALID] = "invalid",
        [OUTCOME_STALE] = "stale",
        [OUTCOME_CONFLICT] = "conflict",
        [OUTCOME_FULL] = "full",
        [OUTCOME_UNAVAILABLE] = "unavailable",
        [OUTCOME_REVEALED] = "revealed",
    };
    CHECK(outcome < OUTCOME_COUNT);
    return names[outcome];
}

const char *how_name(enum how how)
{
    static const char *const names[HOW_COUNT] = {
        [HOW_SKIPPED] = "skipped", [HOW_FAILED] = "failed", [HOW_GRANTED] = "granted"};
    CHECK(how < HOW_COUNT);
    return names[how];
}

bool outcome_accepted(enum outcome outcome)
{
    return outcome == OUTCOME_FOUND || outcome == OUTCOME_PENDING || outcome == OUTCOME_WON ||
           outcome == OUTCOME_LOST;
}
