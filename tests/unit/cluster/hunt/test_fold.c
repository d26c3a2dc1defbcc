/* tests/unit/cluster/hunt/test_fold.c -- Text folding, and that it never changes. */
#include <stdio.h>
#include <string.h>

#include <sodium.h>
#include <utf8proc.h>

#include "cluster/hunt/fold.h"
#include "tests/lib/test.h"

struct folded_text {
    char text[128];
};

static struct folded_text folded(const char *text)
{
    struct folded_text result = {""};
    size_t bytes = 0;
    assert_int_equal(fold(result.text, sizeof result.text - 1, &bytes, text, strlen(text)),
                     STATUS_OK);
    assert_int_equal(bytes, strlen(result.text));
    return result;
}

static void assert_folds(const char *text, const char *expected)
{
    const struct folded_text result = folded(text);
    assert_string_equal(result.text, expected);
}

/* The digest covers the result for every code point, so it pins the code as well as the table. If
 * this test fails, undo the change: nodes of different releases must fold alike. */
TEST(the_mapping_is_frozen)
{
    crypto_hash_sha256_state hash;
    crypto_hash_sha256_init(&hash);
    for (int32_t point = 0; point <= 0x10ffff; point++) {
        if (!utf8proc_codepoint_valid(point))
            continue;
        uint8_t text[4];
        char line[sizeof text * FOLD_GROWTH_MAX + 1];
        const size_t length = (size_t)utf8proc_encode_char(point, text);
        size_t bytes = 0;
        assert_int_equal(fold(line, length * FOLD_GROWTH_MAX, &bytes, (const char *)text, length),
                         STATUS_OK);
        line[bytes] = '\n';
        crypto_hash_sha256_update(&hash, (const uint8_t *)line, bytes + 1);
    }
    uint8_t digest[crypto_hash_sha256_BYTES];
    char hex[2 * sizeof digest + 1];
    crypto_hash_sha256_final(&hash, digest);
    assert_string_equal(sodium_bin2hex(hex, sizeof hex, digest, sizeof digest),
                        "755cf710f3d896f60f1d3225e864e93e7232cf94d56b4d1bc1e4acbd2366b155");
}

TEST(case_width_and_accents_are_ignored)
{
    assert_folds("Straße STRASSE STRAẞE", "strassestrassestrasse");
    assert_folds("KİWİ２０۲٦", "kiwi2026");
    assert_folds("kıwı 2026", "kiwi2026");
    assert_folds("é e\u0301 Việt ﬁ ²", "eevietfi2");
    assert_folds("Ø Ł Đ Æ Œ ǽ", "oldaeoeae");
    assert_folds("ΟΔΌΣ οδός Ёж", "οδοσοδοσеж");
}

TEST(spaces_punctuation_and_invisible_characters_are_dropped)
{
    assert_folds("3.14", "314");
    assert_folds("a’b'c\u02bcd´e`f", "abcdef");
    assert_folds("a\u3000b\u200bc\u00add\te\ufe0ff\u2028", "abcdef");
    assert_folds(" ¿?「」", "");
    assert_folds("", "");
}

TEST(equivalent_spellings_in_other_scripts_are_equal)
{
    assert_folds("ｿﾞｳ", "そ\u3099う");
    assert_folds("ゾウ", "そ\u3099う");
    assert_folds("ぞう", "そ\u3099う");
    assert_folds("\u06a9\u0640\u0650\u06cc", "\u0643\u064a");
    assert_folds("가힣", "\u1100\u1161\u1112\u1175\u11c2");
    assert_folds("२०๒๖", "2026");
}

TEST(symbols_and_marks_that_distinguish_words_are_kept)
{
    assert_folds("か", "か");
    assert_folds("が", "か\u3099");
    assert_folds("कुल", "कुल");
    assert_folds("C++ €", "c++€");
    assert_folds("🐘𝐀𠮷", "🐘𝐀𠮷");
}

/* Base32 of the first 15 bytes of SHA-256(treasure + "\n" + folded answer). */
TEST(a_digest_of_folded_text_matches_the_reference_vector)
{
    const struct folded_text answer = folded("L’Éléphant !");
    char input[sizeof answer.text + 8], code[25] = "";
    uint8_t digest[crypto_hash_sha256_BYTES];
    (void)snprintf(input, sizeof input, "zoo\n%s", answer.text);
    crypto_hash_sha256(digest, (const uint8_t *)input, strlen(input));
    for (size_t i = 0; i < 24; i++) {
        const unsigned window = (unsigned)digest[5 * i / 8] << 8 | digest[5 * i / 8 + 1];
        code[i] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"[window >> (11 - 5 * i % 8) & 31];
    }
    assert_string_equal(code, "L5ZYQDQE3PL5TV7D26VENA65");
}

TEST(a_result_over_the_capacity_is_rejected)
{
    char text[3 * FOLD_GROWTH_MAX];
    size_t bytes = 0;
    assert_int_equal(fold(text, sizeof text - 1, &bytes, "\ufdfa", 3), STATUS_TOO_LARGE);
    assert_int_equal(fold(text, sizeof text, &bytes, "\ufdfa.", 4), STATUS_OK);
    assert_int_equal(bytes, sizeof text);
    assert_int_equal(fold(text, sizeof text, &bytes, "\ufdfa.a", 5), STATUS_TOO_LARGE);
}

TEST(invalid_utf8_is_rejected)
{
    static const char *const texts[] = {"a\xff", "a\xe2\x80", "\xc1\x81", "\xed\xa0\x80",
                                        "\xf4\x90\x80\x80"};
    char text[16];
    size_t bytes = 0;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        assert_int_equal(fold(text, sizeof text, &bytes, texts[i], strlen(texts[i])),
                         STATUS_INVALID);
}
