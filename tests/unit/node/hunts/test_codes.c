/* tests/unit/node/hunts/test_codes.c -- Treasure codes: as typed, in the log, in a hunt and in a
 * hunt file. */
#include <stdio.h>
#include <string.h>

#include "cluster/hunt/definition.h"
#include "cluster/values/action.h"
#include "node/hunts/hunt_file.h"
#include "proto/typed_code.h"
#include "tests/lib/test.h"

static struct code code_of(const char *text)
{
    struct code code = {{0}};
    struct code_fault fault;
    if (typed_code_read(&code, text, strlen(text), &fault) != STATUS_OK)
        fail_msg("'%s' %s", text, fault.text);
    return code;
}

static void assert_code(const char *text, const char *expected)
{
    const struct code code = code_of(text);
    assert_string_equal(code.text, expected);
}

static void assert_no_code(const char *text, const char *why)
{
    struct code code = {"BEFORE"};
    struct code_fault fault;
    assert_int_equal(typed_code_read(&code, text, strlen(text), &fault), STATUS_INVALID);
    assert_string_equal(fault.text, why);
    assert_string_equal(code.text, "BEFORE");
}

TEST(a_typed_code_ignores_case_spaces_and_separators)
{
    static const char *const typed[] = {
        "K7QXM2PLRA",
        "k7qxm2plra",
        "k7qx-m2pl-ra",
        " K7QX M2PL RA ",
        "k7qx\u2013m2pl\u00a0ra",
        "K7.QX.M2.PL.RA\r\n",
        "k7qx_M2PL_ra",
    };
    for (size_t i = 0; i < sizeof typed / sizeof typed[0]; i++) {
        const struct code code = code_of(typed[i]);
        assert_string_equal(code.text, "K7QXM2PLRA");
        assert_true(code_hash(&code) == code_hash(&(struct code){"K7QXM2PLRA"}));
    }
}

TEST(a_code_can_be_typed_on_any_keyboard)
{
    static const char *const typed[] = {
        "KİWİ2026",
        "kıwı2026",
        "KIWI２０２６",
        "ＫＩＷＩ２０２６",
        "KIWI\u06f2\u06f0\u06f2\u06f6",
        "KIWI\u0662\u0660\u0662\u0666",
        "KIWI\u30002026",
        "KIWI\u200b2026",
        "\u200fKíwì/2026。",
    };
    for (size_t i = 0; i < sizeof typed / sizeof typed[0]; i++)
        assert_code(typed[i], "KIWI2026");
    assert_code("Straße", "STRASSE");
    assert_code("Anna’s Tor", "ANNASTOR");
}

TEST(the_length_limit_applies_after_folding)
{
    assert_code("ａｂｃｄｅｆｇｈ\u3000ｉｊｋｌｍｎｏｐ\u3000ｑｒｓｔｕｖｗｘ",
                "ABCDEFGHIJKLMNOPQRSTUVWX");
    assert_no_code("abcdefghijklmnopqrstuvwxy", "must have at most 24 letters and digits, not 25");
    assert_no_code("abcdefghijklmnopqrstuvwß", "must have at most 24 letters and digits, not 25");
}

#define ONLY "must have only letters A-Z and digits, not "

TEST(an_invalid_code_is_rejected_with_its_reason)
{
    assert_no_code("", "must have at least one letter or digit");
    assert_no_code(" -?\u200b", "must have at least one letter or digit");
    assert_no_code("K7+QX", ONLY "'+' (U+002B)");
    assert_no_code("KIWI🥝", ONLY "'🥝' (U+1F95D)");
    assert_no_code("20℃", ONLY "'℃' (U+2103)");
    /* Its 26 bytes do not make it too long. */
    assert_no_code("Калининградка", ONLY "'К' (U+041A)");
    assert_no_code("k7\xe2\x80", "must be UTF-8");
}

/* Releases without folding accepted these characters and no others. They upper-cased letters and
 * skipped separators one by one, so all pairs, inside a code and around it, cover that rule. */
TEST(codes_of_earlier_releases_keep_their_meaning)
{
    static const char typed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    static const char meant[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    static const char *const separators[] = {
        "",       " ",      "-",      ".",      "_",      "\t",     "\r",     "\n",
        "\u00a0", "\u202f", "\u2010", "\u2011", "\u2012", "\u2013", "\u2014",
    };
    for (size_t s = 0; s < sizeof separators / sizeof separators[0]; s++) {
        const char *gap = separators[s];
        for (size_t i = 0; typed[i] != '\0'; i++) {
            for (size_t j = 0; typed[j] != '\0'; j++) {
                char text[32];
                (void)snprintf(text, sizeof text, "%s%c%s%c%s%s", gap, typed[i], gap, typed[j], gap,
                               gap);
                assert_code(text, (char[]){meant[i], meant[j], '\0'});
            }
        }
    }
    /* There was no limit on separators. */
    char padded[4096];
    (void)snprintf(padded, sizeof padded, "%4000s", "k7");
    assert_code(padded, "K7");
}

/* ---- In the log. */

static size_t encode(const struct action *action, uint8_t bytes[ACTION_BYTES_MAX])
{
    struct writer writer;
    writer_init(&writer, bytes, ACTION_BYTES_MAX);
    action_encode(action, &writer);
    assert_true(writer_ok(&writer));
    return writer.used;
}

TEST(the_layout_of_a_claim_with_a_code_is_fixed)
{
    static const char placed[] = "\x03\x02\x01\x07\0\0\0"
                                 "0123456789abcdef"
                                 "\x05\0\0\0\0\0\0\0\xb0\x04\0\0\xac\xfe\xff\xff\x04"
                                 "K7QX";
    static const char placeless[] = "\x04\x02\x01\x07\0\0\0"
                                    "0123456789abcdef"
                                    "\x05\0\0\0\0\0\0\0\x04"
                                    "K7QX";
    struct action action = {.kind = ACTION_CLAIM, .hunt = 0x102, .seq = 7, .time_ms = 5};
    memcpy(action.player.bytes, "0123456789abcdef", 16);
    action.x = 1200;
    action.y = -340;
    action.code = code_of("K7QX");
    uint8_t bytes[ACTION_BYTES_MAX];
    assert_int_equal(encode(&action, bytes), sizeof placed - 1);
    assert_memory_equal(bytes, placed, sizeof placed - 1);
    action.x = action.y = 0;
    action.placeless = true;
    assert_int_equal(encode(&action, bytes), sizeof placeless - 1);
    assert_memory_equal(bytes, placeless, sizeof placeless - 1);

    struct action decoded;
    struct reader reader;
    reader_init(&reader, bytes, sizeof placeless - 1);
    assert_true(action_decode(&decoded, &reader));
    assert_true(reader_done(&reader) && decoded.placeless);
    assert_string_equal(decoded.code.text, "K7QX");
    assert_int_equal(decoded.kind, ACTION_CLAIM);
    /* Each code has exactly one encoding. */
    bytes[sizeof placeless - 2] = 'x';
    reader_init(&reader, bytes, sizeof placeless - 1);
    assert_false(action_decode(&decoded, &reader));
    bytes[31] = 0;
    reader_init(&reader, bytes, 32);
    assert_false(action_decode(&decoded, &reader));
}

static bool decodes(const uint8_t *bytes)
{
    struct code code;
    struct reader reader;
    reader_init(&reader, bytes, 1 + (size_t)bytes[0]);
    return code_decode(&code, &reader);
}

TEST(replicas_decode_only_capitals_and_digits)
{
    for (unsigned byte = 0; byte <= UINT8_MAX; byte++) {
        const bool allowed = (byte >= 'A' && byte <= 'Z') || (byte >= '0' && byte <= '9');
        assert_int_equal(decodes((uint8_t[]){2, 'K', (uint8_t)byte}), allowed);
        assert_int_equal(decodes((uint8_t[]){2, (uint8_t)byte, 'K'}), allowed);
    }
    uint8_t bytes[CODE_LENGTH_MAX + 2];
    memset(bytes, 'K', sizeof bytes);
    for (bytes[0] = 0; bytes[0] <= CODE_LENGTH_MAX + 1; bytes[0]++)
        assert_int_equal(decodes(bytes), bytes[0] >= 1 && bytes[0] <= CODE_LENGTH_MAX);
}

TEST(claims_with_different_codes_have_different_content_hashes)
{
    const struct action plain = {.kind = ACTION_CLAIM, .seq = 1, .time_ms = 5};
    struct action coded = plain, other = plain, placeless = plain;
    coded.code = placeless.code = code_of("K7QX");
    other.code = code_of("K7QY");
    placeless.placeless = true;
    const uint64_t contents[] = {action_content(&plain), action_content(&coded),
                                 action_content(&other), action_content(&placeless)};
    for (size_t i = 0; i < 4; i++) {
        for (size_t j = 0; j < i; j++)
            assert_true(contents[i] != contents[j]);
    }
    /* Receipts store this value. */
    assert_true(contents[3] == UINT64_C(0xb087b3fdc8794647));
}

/* ---- In a hunt file. */

#define HEAD "hunt: park\nplane: flat\nrate: { claims: 10, per_ms: 60000 }\ntreasures:\n"

static struct definition *read_hunt(const char *text, struct hunt_faults *notes)
{
    const struct hunt_file file = {.text = text, .size = strlen(text), .format = HUNT_FILE_YAML};
    struct hunt_faults faults = {0};
    struct definition *definition = NULL;
    const enum status status = hunt_file_read(&definition, &file, &faults);
    for (uint32_t i = 0; i < faults.listed; i++)
        print_message("%u %s %s\n", (unsigned)faults.list[i].line, faults.list[i].field,
                      faults.list[i].detail);
    assert_int_equal(status, STATUS_OK);
    hunt_file_note(&file, definition, notes);
    hunt_faults_fini(&faults);
    return definition;
}

static void assert_fault(const char *text, uint32_t line, const char *field, const char *words)
{
    const struct hunt_file file = {.text = text, .size = strlen(text), .format = HUNT_FILE_YAML};
    struct hunt_faults faults = {0};
    struct definition *definition = NULL;
    assert_int_equal(hunt_file_read(&definition, &file, &faults), STATUS_INVALID);
    if (faults.count != 1 || strstr(faults.list[0].detail, words) == NULL)
        fail_msg("%u faults: %s: %s", (unsigned)faults.count, faults.list[0].field,
                 faults.list[0].detail);
    assert_int_equal(faults.list[0].line, line);
    assert_string_equal(faults.list[0].field, field);
    hunt_faults_fini(&faults);
}

TEST(a_treasure_has_a_code_a_place_or_both)
{
    struct hunt_faults notes = {0};
    struct definition *definition =
        read_hunt(HEAD "- { id: a, code: k7qx-m2pl-ra, points: 1 }\n"
                       "- { id: b, code: 480237163954, at: { x: 3, y: 4 }, radius: 5, points: 1 }\n"
                       "- { id: c, code: null, at: { x: 3, y: 4 }, radius: 5, points: 1 }\n",
                  &notes);
    const struct treasure *treasures = definition->treasures;
    assert_string_equal(treasures[0].code.text, "K7QXM2PLRA");
    assert_true(treasures[0].placeless);
    assert_string_equal(treasures[1].code.text, "480237163954");
    assert_false(treasures[1].placeless);
    assert_int_equal(treasures[1].radius, 5);
    assert_false(code_given(&treasures[2].code));
    assert_int_equal(notes.count, 0);
    assert_int_equal(definition_level(definition), 4);
    hunt_faults_fini(&notes);
    definition_free(definition);
}

TEST(an_invalid_code_is_reported_at_its_line)
{
    assert_fault(HEAD "- { id: a, code: 'K7+QX', points: 1 }\n", 5, "treasures[0].code",
                 ONLY "'+' (U+002B)");
    assert_fault(HEAD "- { id: a, code: k7qxm2, points: 1 }\njoin: { code: '?!' }\n", 6,
                 "join.code", "at least one letter or digit");
    assert_fault(HEAD "- { id: a, code: STRASSE, points: 1 }\n"
                      "- { id: b, code: Straße, points: 1 }\n",
                 6, "treasures[1].code", "the same as treasures[0].code");
    assert_fault(HEAD "- { id: a, points: 1, code: [x] }\n", 5, "treasures[0].code", "a string");
    assert_fault(HEAD "- { id: a, code: k7qxm2, points: 1 }\n"
                      "- { id: b, points: 1, code: K7QX M2 }\n",
                 6, "treasures[1].code", "the same as treasures[0].code");
    assert_fault(HEAD "- { id: a, code: k7qxm2, points: 1,\n    radius: 5 }\n", 6,
                 "treasures[0].radius", "is not allowed for a treasure without `at`");
    assert_fault(HEAD "- { id: a, code: k7qxm2, points: 1,\n    shown: yes }\n", 6,
                 "treasures[0].shown", "needs a position");
    assert_fault(HEAD "- { id: a, code: k7qxm2, at: { x: 0, y: 0 }, points: 1 }\n", 5,
                 "treasures[0].radius", "is missing");
    assert_fault(HEAD "- { id: a, radius: 5, points: 1 }\n", 5, "treasures[0].at", "is missing");
}

static void assert_notes(const char *text, const char *first, const char *second)
{
    struct hunt_faults notes = {0};
    definition_free(read_hunt(text, &notes));
    assert_int_equal(notes.count, 2);
    assert_string_equal(notes.list[0].field, first);
    assert_string_equal(notes.list[1].field, second);
    assert_true(notes.list[0].line > 0 && notes.list[1].line > 0);
    hunt_faults_fini(&notes);
}

TEST(codes_that_can_be_guessed_are_noted)
{
    assert_notes(HEAD "- { id: a, code: HAFEN, points: 1 }\n"
                      "- { id: b, code: 12345678, points: 1 }\n"
                      "- { id: c, code: K7QXM2PL, points: 1 }\n",
                 "treasures[0].code", "treasures[1].code");
    assert_notes("hunt: park\nplane: flat\ntreasures:\n- { id: a, code: HAFEN, points: 1 }\n",
                 "rate", "treasures[0].code");
}
