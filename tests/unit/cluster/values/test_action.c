/* tests/unit/cluster/values/test_action.c -- Actions round-trip through their encoding, and
 * malformed input is rejected. */
#include <stdio.h>
#include <string.h>

#include "cluster/base/rng.h"
#include "cluster/values/action.h"
#include "tests/lib/test.h"

static const struct player_id ann = {{0x4b, 0xe0, 0x64, 0x3f, 0x1d, 0x98, 0x57, 0x3b, 0x97, 0xcd,
                                      0xca, 0x98, 0xa6, 0x53, 0x47, 0xdd}};
static const struct player_id bob = {{9, 8, 7}};

static struct action a_claim(void)
{
    return (struct action){.kind = ACTION_CLAIM,
                           .hunt = 0x1234,
                           .seq = 0x89abcdef,
                           .player = ann,
                           .time_ms = -2,
                           .x = 1200,
                           .y = -340};
}

static struct action a_reaction(void)
{
    struct action action = {.kind = ACTION_REACTION,
                            .hunt = 7,
                            .seq = 1,
                            .player = ann,
                            .time_ms = INT64_MAX,
                            .to = bob};
    action.emoji.length =
        (uint8_t)snprintf(action.emoji.text, sizeof action.emoji.text, "\U0001F525");
    return action;
}

static void assert_same_action(const struct action *a, const struct action *b)
{
    assert_int_equal(a->kind, b->kind);
    assert_int_equal(a->hunt, b->hunt);
    assert_int_equal(a->seq, b->seq);
    assert_true(player_id_equal(&a->player, &b->player));
    assert_true(a->time_ms == b->time_ms);
    assert_int_equal(a->x, b->x);
    assert_int_equal(a->y, b->y);
    assert_true(player_id_equal(&a->to, &b->to));
    assert_true(emoji_equal(&a->emoji, &b->emoji));
    assert_string_equal(a->code.text, b->code.text);
}

static size_t encode(const struct action *action, uint8_t bytes[ACTION_BYTES_MAX])
{
    struct writer writer;
    writer_init(&writer, bytes, ACTION_BYTES_MAX);
    action_encode(action, &writer);
    assert_true(writer_ok(&writer));
    return writer.used;
}

static bool decodes(const uint8_t *bytes, size_t size, struct action *ret_action)
{
    struct reader reader;
    reader_init(&reader, bytes, size);
    const bool decoded = action_decode(ret_action, &reader);
    assert_int_equal(decoded, reader_ok(&reader));
    return decoded && reader_done(&reader);
}

static void assert_round_trip(const struct action *action)
{
    uint8_t bytes[ACTION_BYTES_MAX];
    const size_t size = encode(action, bytes);
    struct action decoded;
    assert_true(decodes(bytes, size, &decoded));
    assert_same_action(action, &decoded);
}

TEST(the_layout_of_a_claim_is_fixed)
{
    static const uint8_t expected[] = {1,    0x34, 0x12, 0xef, 0xcd, 0xab, 0x89, 0x4b, 0xe0, 0x64,
                                       0x3f, 0x1d, 0x98, 0x57, 0x3b, 0x97, 0xcd, 0xca, 0x98, 0xa6,
                                       0x53, 0x47, 0xdd, 0xfe, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff,
                                       0xff, 0xb0, 0x04, 0,    0,    0xac, 0xfe, 0xff, 0xff};
    const struct action action = a_claim();
    uint8_t bytes[ACTION_BYTES_MAX];
    assert_int_equal(encode(&action, bytes), sizeof expected);
    assert_memory_equal(bytes, expected, sizeof expected);
}

TEST(claims_read_back_at_the_ends_of_their_ranges)
{
    struct action action = a_claim();
    assert_round_trip(&action);
    action.x = COORDINATE_MAX;
    action.y = -COORDINATE_MAX;
    action.seq = SEQ_MAX;
    action.hunt = UINT16_MAX;
    action.time_ms = INT64_MIN;
    assert_round_trip(&action);
    action.seq = SEQ_MIN;
    action.time_ms = INT64_MAX;
    assert_round_trip(&action);
}

TEST(reactions_read_back_with_the_shortest_and_the_longest_emoji)
{
    struct action action = a_reaction();
    assert_round_trip(&action);
    action.emoji = (struct emoji){.length = 1, .text = "x"};
    assert_round_trip(&action);
    action.emoji.length = EMOJI_BYTES_MAX;
    memset(action.emoji.text, 'y', EMOJI_BYTES_MAX);
    assert_round_trip(&action);
}

TEST(invalid_actions_are_rejected)
{
    const struct action claim = a_claim(), reaction = a_reaction();
    const struct action untouched = {.seq = 77};
    struct action decoded = untouched;
    uint8_t bytes[ACTION_BYTES_MAX];

    size_t size = encode(&claim, bytes);
    for (unsigned kind = 0; kind <= UINT8_MAX; kind++) {
        bytes[0] = (uint8_t)kind;
        if (kind != ACTION_CLAIM && kind != ACTION_REACTION)
            assert_false(decodes(bytes, size, &decoded));
    }
    encode(&claim, bytes);
    memset(bytes + 3, 0, 4); /* seq 0 */
    assert_false(decodes(bytes, size, &decoded));
    for (size_t at = 31; at <= 35; at += 4) { /* x, then y of -2^31 */
        encode(&claim, bytes);
        memcpy(bytes + at, "\0\0\0\x80", 4);
        assert_false(decodes(bytes, size, &decoded));
    }
    size = encode(&reaction, bytes);
    bytes[47] = 0; /* an emoji without bytes */
    assert_false(decodes(bytes, size, &decoded));
    memset(bytes, 'z', sizeof bytes);
    encode(&reaction, bytes);
    bytes[47] = EMOJI_BYTES_MAX + 1;
    assert_false(decodes(bytes, sizeof bytes, &decoded));
    encode(&reaction, bytes);
    bytes[49] = 0; /* a zero inside */
    assert_false(decodes(bytes, size, &decoded));
    assert_same_action(&decoded, &untouched);
}

/* Only the normalised form of a code decodes, however long a peer makes the others. */
TEST(a_code_with_separators_is_refused)
{
    static const char *const typed[] = {"OAK-7", "oak7", "OAK7 ", " "};
    struct action claim = a_claim();
    assert_int_equal(code_set(&claim.code, "OAK7", 4), STATUS_OK);
    assert_round_trip(&claim);
    uint8_t bytes[ACTION_BYTES_MAX + UINT8_MAX];
    const size_t code_at = encode(&claim, bytes) - code_bytes(&claim.code);
    struct action decoded;
    for (size_t i = 0; i < sizeof typed / sizeof typed[0]; i++) {
        const size_t length = strlen(typed[i]);
        bytes[code_at] = (uint8_t)length;
        memcpy(bytes + code_at + 1, typed[i], length);
        assert_false(decodes(bytes, code_at + 1 + length, &decoded));
    }
    bytes[code_at + 1] = 'A';
    memset(bytes + code_at + 2, ' ', UINT8_MAX - 1);
    for (size_t length = 2; length <= UINT8_MAX; length++) {
        bytes[code_at] = (uint8_t)length;
        assert_false(decodes(bytes, code_at + 1 + length, &decoded));
    }
}

TEST(every_truncated_action_is_rejected)
{
    const struct action actions[] = {a_claim(), a_reaction()};
    for (size_t i = 0; i < 2; i++) {
        uint8_t bytes[ACTION_BYTES_MAX];
        const size_t size = encode(&actions[i], bytes);
        for (size_t shorter = 0; shorter < size; shorter++) {
            struct action decoded;
            assert_false(decodes(bytes, shorter, &decoded));
        }
    }
}

/* Each action has one encoding, so anything that still decodes must encode to the same bytes. */
TEST(a_changed_action_is_rejected_or_canonical)
{
    struct rng rng;
    rng_init(&rng, 20);
    const struct action actions[] = {a_claim(), a_reaction()};
    uint32_t still_valid = 0;
    for (uint32_t round = 0; round < 20000; round++) {
        uint8_t bytes[ACTION_BYTES_MAX], again[ACTION_BYTES_MAX];
        const size_t size = encode(&actions[round % 2], bytes);
        const size_t at = rng_below(&rng, size);
        bytes[at] ^= (uint8_t)rng_between(&rng, 1, UINT8_MAX);
        struct action decoded;
        if (!decodes(bytes, size, &decoded))
            continue;
        still_valid++;
        assert_int_equal(encode(&decoded, again), size);
        assert_memory_equal(bytes, again, size);
    }
    assert_in_range(still_valid, 10000, 19999);
}

TEST(encoding_into_a_short_buffer_fails)
{
    const struct action actions[] = {a_claim(), a_reaction()};
    for (size_t i = 0; i < 2; i++) {
        uint8_t bytes[ACTION_BYTES_MAX];
        const size_t size = encode(&actions[i], bytes);
        struct writer writer;
        writer_init(&writer, bytes, size - 1);
        action_encode(&actions[i], &writer);
        assert_false(writer_ok(&writer));
    }
}

TEST(the_content_hash_covers_payload_and_time_but_not_seq_hunt_or_player)
{
    const struct action claim = a_claim(), reaction = a_reaction();
    struct action same = claim;
    same.seq = 1;
    same.hunt = 1;
    same.player = bob;
    assert_true(action_content(&same) == action_content(&claim));

    struct action other[7] = {claim, claim, claim, reaction, reaction, reaction, reaction};
    other[0].x++;
    other[1].y++;
    other[2].time_ms++;
    other[3].to.bytes[15]++;
    other[4].time_ms--;
    other[5].emoji.text[0]++;
    other[6].emoji.length--;
    for (size_t i = 0; i < 7; i++) {
        const struct action *was = i < 3 ? &claim : &reaction;
        assert_true(action_content(&other[i]) != action_content(was));
    }
}

TEST(content_hashes_do_not_change_from_one_build_to_the_next)
{
    const struct action claim = a_claim(), reaction = a_reaction();
    assert_true(action_content(&claim) == UINT64_C(0x528d2633bbdeb5ed));
    assert_true(action_content(&reaction) == UINT64_C(0x5d69cb5a0780d926));
}

TEST(each_outcome_has_its_name)
{
    static const char *const words[] = {
        "none",     "found",        "pending",    "won",         "lost",     "tap",
        "nothing",  "already",      "sold_out",   "closed",      "not_open", "ended",
        "too_fast", "rate_limited", "clock_skew", "expired",     "reacted",  "invalid",
        "stale",    "conflict",     "full",       "unavailable", "revealed"};
    assert_int_equal(sizeof words / sizeof words[0], OUTCOME_COUNT);
    for (unsigned i = 0; i < OUTCOME_COUNT; i++)
        assert_string_equal(outcome_name((enum outcome)i), words[i]);
}

TEST(four_outcomes_are_accepted)
{
    for (unsigned i = 0; i < OUTCOME_COUNT; i++) {
        const enum outcome outcome = (enum outcome)i;
        const bool expected = outcome == OUTCOME_FOUND || outcome == OUTCOME_PENDING ||
                              outcome == OUTCOME_WON || outcome == OUTCOME_LOST;
        assert_int_equal(outcome_accepted(outcome), expected);
    }
}

static struct emoji emoji_of(const char *text)
{
    struct emoji emoji = {.length = (uint8_t)strlen(text)};
    memcpy(emoji.text, text, emoji.length);
    return emoji;
}

static void assert_alike(const char *a, const char *b, bool alike)
{
    const struct emoji left = emoji_of(a);
    const struct emoji right = emoji_of(b);
    assert_int_equal(emoji_alike(&left, &right), alike);
    assert_int_equal(emoji_alike(&right, &left), alike);
}

TEST(a_variation_selector_makes_no_other_emoji)
{
    assert_alike("\u2693", "\u2693", true);
    assert_alike("\u2693", "\u2693\uFE0F", true);
    assert_alike("\U0001F469\u200D\u2764\uFE0F\u200D\U0001F469",
                 "\U0001F469\u200D\u2764\u200D\U0001F469\uFE0F", true);
    assert_alike("\u2693\uFE0F", "\u2764\uFE0F", false);
    assert_alike("\u2693", "\u2693\uFE0E", false); /* the text presentation selector */
    assert_alike("\u2693", "\u2693\u2693", false);
    assert_alike("\u2693\uFE0F", "\u2693\uFE0F\u2693", false);
}

static void assert_logged_as(const char *typed, const char *logged, bool cut)
{
    struct answer_text answer;
    answer_text_set(&answer, typed, strlen(typed));
    assert_string_equal(answer.text, logged);
    assert_int_equal(answer.length, strlen(logged));
    assert_int_equal(answer.cut, cut);
}

#define SIXTY "123456789 123456789 123456789 123456789 123456789 123456789."

TEST(an_answer_is_trimmed_and_cut_between_characters)
{
    assert_logged_as(" \t oak\ntree\xc2\x85!\x7f\r\n", "oak tree !", false);
    assert_logged_as("  " SIXTY "abcd   ", SIXTY "abcd", false);
    assert_logged_as(SIXTY "abcd e", SIXTY "abcd", true);
    assert_logged_as(SIXTY "ab€", SIXTY "ab", true);
    assert_logged_as(SIXTY "a€", SIXTY "a€", false);
}

TEST(named_claims_are_decoded_as_they_were_encoded_and_validated)
{
    struct action named = {.kind = ACTION_CLAIM, .seq = 1, .x = -7, .y = 9};
    named.request = REQUEST_ANSWER;
    named.treasure = action_name_hash(&(struct name){"oak"});
    assert_int_equal(code_set(&named.code, "ABCDEFGHIJKLMNOPQRSTUVWX", CODE_LENGTH_MAX), STATUS_OK);
    answer_text_set(&named.answer, SIXTY SIXTY, 120);
    uint8_t bytes[ACTION_BYTES_MAX];
    size_t size = encode(&named, bytes);
    struct action decoded;
    assert_true(decodes(bytes, size, &decoded));
    assert_true(decoded.treasure == named.treasure && decoded.x == -7 && !decoded.placeless);
    assert_true(answer_text_equal(&decoded.answer, &named.answer));
    for (size_t cut = 0; cut < size; cut++)
        assert_false(decodes(bytes, cut, &decoded));
    for (const char *bad = "\n\x7f\xff\xc3"; *bad != '\0'; bad++) {
        bytes[size - 1] = (uint8_t)*bad;
        assert_false(decodes(bytes, size, &decoded));
    }

    named.request = REQUEST_TIP;
    for (named.tip = 0; named.tip <= TIPS_MAX + 1; named.tip++) {
        size = encode(&named, bytes);
        assert_int_equal(decodes(bytes, size, &decoded), named.tip >= 1 && named.tip <= TIPS_MAX);
    }
    assert_true(decoded.tip == TIPS_MAX && decoded.placeless && !code_given(&decoded.code));
    named.request = REQUEST_TIP + 1;
    assert_false(decodes(bytes, encode(&named, bytes), &decoded));
}
