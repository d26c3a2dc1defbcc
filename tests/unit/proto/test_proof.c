/* Proofs: the published example is reproduced exactly, and any later change is detected, even if it
 * is signed with the real key. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <sodium.h>

#include "proto/proof_check.h"
#include "proto/proof_list.h"
#include "tests/lib/test.h"

#define KEY_TEXT                                                                                   \
    "cairn/6f3c0a1e9d2b7710/park/898766001+1b104288+ATJzThA2m86pgUmr5Hau1Y3JwrR8+OZyhvqx44DAFgrU"

static const char example[] =
    "won golden-frog 1 898766156 7362692357835874304 3 225 1800 3650cb71c4b8a737b4fbcb41ffe61268 "
    "1\n"
    "won bell 1 898766176 7362692521675874304 11 97 1650 918bb4ef4384036192fd6b623d2d4e20 4\n"
    "void golden-frog 1 898766186 7362692603595874304 3 302 0 3650cb71c4b8a737b4fbcb41ffe61268 1\n"
    "\n"
    "cairn/6f3c0a1e9d2b7710/park/898766001\n"
    "3\n"
    "UiCpThQlCO2/eoe/VoBUlSk2hVAIplt0FKDo4jANryA=\n"
    "\n"
    "\xe2\x80\x94 cairn/6f3c0a1e9d2b7710/park/898766001 "
    "GxBCiNckwf9MttMCh6DaYK7Un4xxG5uHJFwS5KvrnBKl36/"
    "Fz5jLRmoXtJPl4f+a1FHsHKsoczv98zP3fkfviRZekQw=\n";

static struct proof_keys keys;
static struct proof_name name;
static struct proof_line lines[64];

static int set_up(void **state)
{
    (void)state;
    uint8_t secret[PROOF_SECRET_BYTES];
    const struct name park = {"park"};
    for (size_t i = 0; i < sizeof secret; i++)
        secret[i] = (uint8_t)i;
    proof_keys_derive(&keys, secret);
    proof_name_make(&name, UINT64_C(0x6f3c0a1e9d2b7710), &park, 898766001);
    return sodium_init() < 0 ? -1 : 0;
}

TEST_GROUP_FIXTURE(set_up, NULL);

/* Builds a list as a node does, whatever the order of the entries. */
static size_t write_list(char *text, const struct proof_line *of, size_t count)
{
    static struct proof_entry entries[8];
    struct proof_tree tree = {0};
    for (size_t i = 0; i < count; i++)
        entries[count - 1 - i] = (struct proof_entry){.line = of[i]};
    proof_sort_entries(entries, count);
    const size_t used = proof_lines_write(text, &tree, entries, count);
    return used + proof_end_write(text + used, &keys, &name, &tree);
}

static struct proof_document read_one(const char *text, size_t bytes)
{
    struct proof_reader reader = {.text = text, .bytes = bytes};
    struct proof_document document, more;
    assert_int_equal(STATUS_OK, proof_read(&reader, &document));
    assert_int_equal(STATUS_NOT_FOUND, proof_read(&reader, &more));
    return document;
}

static struct proof_line winner(uint32_t rank, uint64_t epoch, uint64_t hlc)
{
    return (struct proof_line){.word = PROOF_WON,
                               .treasure = {"bell"},
                               .rank = rank,
                               .epoch = epoch,
                               .hlc = hlc,
                               .range = 2,
                               .log_index = hlc,
                               .tag = {(uint8_t)rank},
                               .seq = 1};
}

/* --- The published example -------------------------------------------------------------------- */

TEST(the_published_example_is_signed_by_the_published_key)
{
    struct proof_key key;
    uint64_t at;
    assert_int_equal(STATUS_OK, proof_key_read(&key, KEY_TEXT));
    assert_memory_equal(keys.public, key.public, sizeof key.public);
    const struct proof_document list = read_one(example, strlen(example));
    assert_string_equal(name.text, list.name.text);
    assert_true(proof_is_signed(&list, key.public));
    assert_int_equal(PROOF_SOUND, proof_check_list(&list, lines, &at));
    assert_int_equal(3, list.count);
}

TEST(the_same_lines_give_the_same_bytes)
{
    char text[2048];
    uint64_t at;
    const struct proof_document list = read_one(example, strlen(example));
    assert_int_equal(PROOF_SOUND, proof_check_list(&list, lines, &at));
    assert_int_equal(strlen(example), write_list(text, lines, 3));
    assert_memory_equal(example, text, strlen(example));
}

TEST(a_players_tag_is_that_of_the_example)
{
    struct player_id player;
    uint8_t tag[PROOF_TAG_BYTES];
    char text[2 * PROOF_TAG_BYTES + 1];
    assert_int_equal(STATUS_OK, player_id_parse(&player, "d8d61fe0-83d7-4e14-b4d0-36c897f5a33a",
                                                PLAYER_TEXT_LENGTH));
    proof_tag(tag, &keys, &name, &player);
    (void)sodium_bin2hex(text, sizeof text, tag, sizeof tag);
    assert_string_equal("3650cb71c4b8a737b4fbcb41ffe61268", text);
}

TEST(a_key_with_one_wrong_character_is_rejected)
{
    char text[PROOF_KEY_TEXT_BYTES] = KEY_TEXT;
    struct proof_key key;
    for (size_t i = 0; i < strlen(KEY_TEXT); i++) {
        const char before = text[i];
        text[i] = before == '7' ? '8' : '7';
        assert_int_equal(STATUS_INVALID, proof_key_read(&key, text));
        text[i] = before;
    }
    assert_int_equal(STATUS_OK, proof_key_read(&key, text));
}

/* --- Tampering -------------------------------------------------------------------------------- */

TEST(no_byte_of_a_list_can_be_changed)
{
    char text[sizeof example];
    for (size_t i = 0; i + 1 < strlen(example); i++) {
        memcpy(text, example, sizeof text);
        text[i] = text[i] == '1' ? '2' : '1';
        struct proof_reader reader = {.text = text, .bytes = strlen(example)};
        struct proof_document list;
        uint64_t at;
        if (proof_read(&reader, &list) != STATUS_OK || !proof_is_signed(&list, keys.public) ||
            list.count > 64)
            continue;
        assert_int_not_equal(PROOF_SOUND, proof_check_list(&list, lines, &at));
    }
}

TEST(an_older_checkpoint_detects_a_list_that_was_rewritten_and_signed_again)
{
    static char before[8192], after[8192];
    const struct proof_line honest[3] = {winner(1, 10, 100), winner(2, 10, 200),
                                         winner(3, 11, 300)};
    const size_t before_bytes = write_list(before, honest, 2);
    const struct proof_document older = read_one(before, before_bytes);
    uint64_t at;

    const struct proof_document grown = read_one(after, write_list(after, honest, 3));
    assert_int_equal(PROOF_SOUND, proof_check_list(&grown, lines, &at));
    assert_int_equal(PROOF_SOUND, proof_check_older(lines, 3, &older));

    struct proof_line changed[3] = {honest[0], honest[1], honest[2]};
    changed[1].tag[0] ^= 1;
    const struct proof_document forged = read_one(after, write_list(after, changed, 3));
    assert_true(proof_is_signed(&forged, keys.public));
    assert_int_equal(PROOF_SOUND, proof_check_list(&forged, lines, &at));
    assert_int_equal(PROOF_REWRITTEN, proof_check_older(lines, 3, &older));
}

TEST(ranks_must_be_consecutive_and_in_the_order_of_the_claims)
{
    static char text[8192];
    uint64_t at;
    const struct proof_line gap[2] = {winner(1, 10, 100), winner(3, 10, 200)};
    const struct proof_document with_gap = read_one(text, write_list(text, gap, 2));
    assert_int_equal(PROOF_BAD_RANK, proof_check_list(&with_gap, lines, &at));
    assert_int_equal(2, at);
    const struct proof_line turned[2] = {winner(1, 10, 200), winner(2, 11, 100)};
    const struct proof_document exchanged = read_one(text, write_list(text, turned, 2));
    assert_int_equal(PROOF_BAD_RANK, proof_check_list(&exchanged, lines, &at));
}

TEST(only_an_existing_award_can_be_voided_and_only_once)
{
    static char text[8192];
    uint64_t at;
    struct proof_line list[3] = {winner(1, 10, 100), winner(1, 11, 900), winner(1, 12, 950)};
    list[1].word = list[2].word = PROOF_VOID;
    const struct proof_document once = read_one(text, write_list(text, list, 2));
    assert_int_equal(PROOF_SOUND, proof_check_list(&once, lines, &at));
    const struct proof_document twice = read_one(text, write_list(text, list, 3));
    assert_int_equal(PROOF_BAD_VOID, proof_check_list(&twice, lines, &at));
    assert_int_equal(3, at);
    const struct proof_document nothing = read_one(text, write_list(text, list + 1, 1));
    assert_int_equal(PROOF_BAD_VOID, proof_check_list(&nothing, lines, &at));
}

/* Forgeries signed with the real key. There are three winners and an award of another treasure,
 * each with a receipt, and a saved checkpoint of the first two. */

static struct proof_line honest[4];

static void play_honestly(void)
{
    honest[0] = winner(1, 10, 100);
    honest[1] = winner(2, 10, 200);
    honest[2] = winner(3, 11, 300);
    honest[3] = winner(1, 12, 400);
    honest[3].treasure = (struct name){"gate"};
}

/* The verdicts of a claim's first and later receipts on the forged list. */
static void assert_detected(const struct proof_line *forged, size_t count,
                            const struct proof_line *victim, enum proof_fault at_first,
                            enum proof_fault later)
{
    static char text[8192], before[8192];
    uint64_t at;
    const struct proof_document older = read_one(before, write_list(before, honest, 2));
    const struct proof_document list = read_one(text, write_list(text, forged, count));
    assert_true(proof_is_signed(&list, keys.public));
    assert_int_equal(PROOF_SOUND, proof_check_list(&list, lines, &at));
    assert_int_equal(PROOF_REWRITTEN, proof_check_older(lines, count, &older));
    struct proof_line receipt = *victim;
    receipt.rank = 0;
    assert_int_equal(later, proof_check_receipt(lines, count, &receipt, &at));
    receipt.word = PROOF_PENDING;
    assert_int_equal(at_first, proof_check_receipt(lines, count, &receipt, &at));
}

TEST(a_receipt_detects_a_replaced_winner)
{
    play_honestly();
    struct proof_line forged[4];
    memcpy(forged, honest, sizeof forged);
    forged[0].tag[0] = 99;
    assert_detected(forged, 4, &honest[0], PROOF_EXCHANGED, PROOF_EXCHANGED);
}

TEST(receipts_detect_two_swapped_winners)
{
    play_honestly();
    struct proof_line forged[4];
    memcpy(forged, honest, sizeof forged);
    forged[0].tag[0] = honest[1].tag[0];
    forged[1].tag[0] = honest[0].tag[0];
    assert_detected(forged, 4, &honest[0], PROOF_EXCHANGED, PROOF_EXCHANGED);
    assert_detected(forged, 4, &honest[1], PROOF_EXCHANGED, PROOF_EXCHANGED);
}

TEST(a_receipt_detects_a_removed_winner)
{
    play_honestly();
    struct proof_line forged[3] = {honest[1], honest[2], honest[3]};
    forged[0].rank = 1;
    forged[1].rank = 2;
    assert_detected(forged, 3, &honest[0], PROOF_PASSED_OVER, PROOF_LEFT_OUT);
}

TEST(a_receipt_detects_that_all_winners_of_a_treasure_were_removed)
{
    play_honestly();
    struct proof_line forged[2] = {honest[3], honest[3]};
    forged[1].rank = 2;
    forged[1].hlc = 500;
    assert_detected(forged, 2, &honest[0], PROOF_NOBODY, PROOF_LEFT_OUT);
}

TEST(the_displaced_winners_receipt_detects_an_inserted_winner)
{
    play_honestly();
    struct proof_line forged[3] = {winner(1, 10, 50), honest[0], honest[1]};
    forged[0].tag[0] = 99;
    forged[1].rank = 2;
    forged[2].rank = 3;
    assert_detected(forged, 3, &honest[2], PROOF_SOUND, PROOF_LEFT_OUT);
}

/* --- Receipts --------------------------------------------------------------------------------- */

TEST(a_receipt_shows_who_was_left_out)
{
    const struct proof_line list[2] = {winner(1, 10, 100), winner(2, 10, 300)};
    uint64_t at;
    struct proof_line receipt = list[1];
    assert_int_equal(PROOF_SOUND, proof_check_receipt(list, 2, &receipt, &at));
    assert_int_equal(PROOF_LEFT_OUT, proof_check_receipt(list, 1, &receipt, &at));

    receipt = winner(0, 10, 200);
    receipt.word = PROOF_PENDING;
    assert_int_equal(PROOF_PASSED_OVER, proof_check_receipt(list, 2, &receipt, &at));
    assert_int_equal(2, at);
    receipt.hlc = 400;
    assert_int_equal(PROOF_SOUND, proof_check_receipt(list, 2, &receipt, &at));
}

TEST(a_later_winner_of_a_voided_unit_does_not_pass_over_a_lost_claim)
{
    struct proof_line list[3] = {winner(1, 10, 100), winner(1, 12, 900), winner(2, 13, 1000)};
    list[1].word = PROOF_VOID;
    struct proof_line receipt = winner(0, 10, 200);
    receipt.word = PROOF_LOST;
    uint64_t at;
    assert_int_equal(PROOF_SOUND, proof_check_receipt(list, 3, &receipt, &at));
    list[1].treasure = (struct name){"gate"};
    assert_int_equal(PROOF_PASSED_OVER, proof_check_receipt(list, 3, &receipt, &at));
}

TEST(a_receipt_is_signed_and_read_again)
{
    char text[PROOF_RECEIPT_BYTES];
    struct proof_line line = winner(0, 10, 100);
    line.word = PROOF_PENDING;
    const struct proof_document receipt =
        read_one(text, proof_receipt_write(text, &keys, &name, &line));
    assert_true(receipt.receipt);
    assert_true(proof_is_signed(&receipt, keys.public));
    assert_int_equal(100, receipt.line.hlc);
    text[PROOF_RECEIPT_BYTES / 4] ^= 1;
    assert_false(proof_is_signed(&receipt, keys.public));
}

/* --- Entries ---------------------------------------------------------------------------------- */

static struct proof_entry void_entry(uint64_t claim_hlc)
{
    return (struct proof_entry){
        .claim_hlc = claim_hlc,
        .line = {.word = PROOF_VOID, .epoch = 12, .hlc = 900, .range = 2, .log_index = 7}};
}

TEST(a_void_gets_the_treasure_rank_and_tag_of_its_award)
{
    char text[PROOF_LINE_BYTES];
    const struct proof_entry before = {.line = winner(1, 10, 100)};
    const struct proof_entry won = {.line = winner(2, 12, 800)};
    struct proof_tree tree = {0};
    struct proof_entry voids[3] = {void_entry(800), void_entry(500), void_entry(100)};
    const size_t bytes = proof_lines_write(text, &tree, &before, 1);
    assert_int_equal(2, proof_find_awards(voids, 3, &won, 1, text, bytes));
    for (uint32_t i = 0; i < 2; i++) {
        assert_string_equal("bell", voids[i].line.treasure.text);
        assert_int_equal(i + 1, voids[i].line.rank);
        assert_int_equal(i + 1, voids[i].line.tag[0]);
        assert_int_equal(900, voids[i].line.hlc);
    }
}

TEST(a_file_may_hold_several_documents)
{
    static char text[8192];
    const struct proof_line won = winner(1, 10, 100);
    size_t used = write_list(text, &won, 1);
    text[used++] = '\n';
    used += write_list(text + used, NULL, 0);
    struct proof_reader reader = {.text = text, .bytes = used};
    struct proof_document document;
    assert_int_equal(STATUS_OK, proof_read(&reader, &document));
    assert_int_equal(1, document.count);
    assert_int_equal(STATUS_OK, proof_read(&reader, &document));
    assert_int_equal(0, document.count);
    assert_int_equal(STATUS_NOT_FOUND, proof_read(&reader, &document));
}
