/* tests/sim/checker/test_checker.c -- Hand-made histories that the checker must accept or reject.
 * Times are in milliseconds, epochs last a second, and the hunt has one prize. */
#include <stdio.h>
#include <string.h>

#include "tests/lib/test.h"
#include "tests/sim/checker/checker.h"

#define ITEMS_MAX 32
#define OPEN      CHECKER_NEVER
#define NO_REPLY  CHECKER_NEVER

static struct checker_history history;
static struct checker_verdict verdict;
static struct checker_change changes[ITEMS_MAX];
static uint32_t supplies[ITEMS_MAX];
static struct checker_write writes[ITEMS_MAX];
static struct checker_receipt receipts[ITEMS_MAX];
static struct checker_board boards[ITEMS_MAX];

static int begin(void **state)
{
    (void)state;
    history = (struct checker_history){.epoch_us = 1000000,
                                       .treasures = 1,
                                       .last_epoch = 19,
                                       .changes = changes,
                                       .writes = writes,
                                       .receipts = receipts,
                                       .boards = boards};
    return 0;
}

TEST_FIXTURE(begin, NULL);

static uint64_t us(uint64_t ms)
{
    return ms == CHECKER_NEVER ? ms : 1000 * ms;
}

static struct checker_write write_at(uint64_t sent_ms, uint64_t acknowledged_ms)
{
    return (struct checker_write){us(sent_ms), us(acknowledged_ms), 250000};
}

/* With a reply, the version is active from the second epoch after its sending. */
static struct checker_change *change(enum checker_change_kind kind, uint64_t sent_ms,
                                     uint64_t acknowledged_ms)
{
    const uint32_t at = history.change_count++;
    changes[at] = (struct checker_change){
        .kind = kind,
        .write = write_at(sent_ms, acknowledged_ms),
        .version = acknowledged_ms != NO_REPLY ? at + 1 : 0,
        .active_from_epoch = sent_ms / 1000 + 2,
        .since_us = us(sent_ms),
        .supplies = &supplies[at],
    };
    return &changes[at];
}

static struct checker_change *publish(uint64_t sent_ms, uint64_t acknowledged_ms, uint32_t supply,
                                      uint64_t closes_ms)
{
    supplies[history.change_count] = supply;
    struct checker_change *published = change(CHECKER_PUBLISH, sent_ms, acknowledged_ms);
    published->closes_us = us(closes_ms);
    return published;
}

static struct checker_receipt *claim(uint64_t ms, enum checker_outcome outcome)
{
    receipts[history.receipt_count] = (struct checker_receipt){.outcome = outcome,
                                                               .hlc = us(ms) << 12,
                                                               .version = 1,
                                                               .sent_us = us(ms - 5),
                                                               .read_us = us(ms + 5)};
    return &receipts[history.receipt_count++];
}

/* The board is read shortly after its epoch. Adding one makes it the last. */
static struct checker_board *board(uint64_t epoch, bool final, uint64_t digest)
{
    for (uint32_t i = 0; i < history.board_count; i++)
        boards[i].last = false;
    boards[history.board_count] = (struct checker_board){.read_us = us(1000 * epoch + 1100),
                                                         .epoch = epoch,
                                                         .complete = true,
                                                         .final = final,
                                                         .last = true,
                                                         .digest = digest};
    return &boards[history.board_count++];
}

/* Asserts that the only violation begins with `guarantee` and contains `text`. */
static void assert_verdict(const char *guarantee, const char *text)
{
    char all[sizeof verdict.violations] = "";
    checker_check(&history, &verdict);
    uint32_t count = 0;
    for (int i = 0; i < CHECKER_GUARANTEES; i++) {
        count += verdict.violations[i][0] != '\0';
        (void)snprintf(all + strlen(all), sizeof all - strlen(all), "%s", verdict.violations[i]);
    }
    if (count != (guarantee[0] != '\0') || strstr(all, guarantee) != all ||
        strstr(all, text) == NULL)
        fail_msg("expected '%s ... %s', got '%s'", guarantee, text, all);
}

static void assert_accepted(void)
{
    assert_verdict("", "");
}

/* --- G3 --------------------------------------------------------------------------------------- */

TEST(the_earliest_claims_win_up_to_the_supply)
{
    publish(0, 100, 2, OPEN);
    claim(3100, CHECKER_PENDING);
    claim(3100, CHECKER_WON);
    claim(4200, CHECKER_LOST);
    claim(4100, CHECKER_WON);
    assert_accepted();
    assert_int_equal(verdict.counts[CHECKER_CLAIMS_SETTLED], 3);
    claim(5100, CHECKER_WON);
    assert_verdict("G3 (supply)", "won in epoch 5 after 2 winners");
}

TEST(a_later_claim_may_not_win_the_unit_of_an_earlier_one)
{
    publish(0, 100, 1, OPEN);
    claim(3100, CHECKER_LOST);
    claim(3100, CHECKER_WON)->range = 1;
    assert_verdict("G3 (order)", "lost in epoch 3 after 0 winners");
}

TEST(a_lowered_supply_governs_the_epochs_that_begin_after_its_acknowledgement)
{
    publish(0, 100, 5, OPEN);
    publish(3000, 6800, 1, OPEN);
    claim(6100, CHECKER_WON);
    claim(7100, CHECKER_WON); /* a clock may have begun this epoch before the acknowledgement */
    claim(8100, CHECKER_LOST);
    assert_accepted();
    assert_int_equal(verdict.counts[CHECKER_CLAIMS_OUTDATED], 1);
    receipts[2].outcome = CHECKER_WON;
    assert_verdict("G3 (supply)", "with a supply of 1 in version 2");
}

TEST(a_raised_supply_applies_neither_late_nor_early)
{
    publish(0, 100, 1, OPEN);
    publish(3000, 3100, 3, OPEN);
    claim(4100, CHECKER_WON);
    claim(5100, CHECKER_LOST);
    assert_verdict("G3 (order)", "with a supply of 3");
    history.receipt_count--;
    claim(4200, CHECKER_WON);
    assert_verdict("G3 (supply)", "with a supply of 1");
}

TEST(an_unanswered_publication_may_apply_but_is_never_reverted)
{
    publish(0, 100, 5, OPEN);
    publish(3000, NO_REPLY, 0, OPEN);
    claim(8100, CHECKER_WON);
    claim(9100, CHECKER_LOST);
    assert_accepted();
    claim(10100, CHECKER_WON);
    assert_verdict("G3 (supply)", "with a supply of 0");
}

TEST(a_void_frees_its_unit_from_the_next_epoch)
{
    publish(0, 100, 1, OPEN);
    claim(3100, CHECKER_WON);
    claim(3100, CHECKER_VOIDED)->voided_hlc = us(6100) << 12;
    claim(6200, CHECKER_LOST);
    claim(7100, CHECKER_WON);
    assert_accepted();
    receipts[3].outcome = CHECKER_LOST;
    assert_verdict("G3 (order)", "lost in epoch 7");
}

TEST(sold_out_is_checked_against_its_own_version_until_a_raise_is_confirmed)
{
    publish(0, 100, 1, OPEN);
    struct checker_change *raise = publish(3000, 3100, 3, OPEN);
    claim(6100, CHECKER_SOLD_OUT);
    assert_verdict("G3 (order)", "with 0 winners");
    claim(2100, CHECKER_WON);
    assert_accepted();
    raise->confirmed = true;
    assert_verdict("G3 (order)", "after version 2 was confirmed");
}

TEST(a_prize_is_never_found_without_settlement)
{
    publish(0, 100, 1, OPEN);
    claim(3100, CHECKER_FOUND);
    assert_verdict("G3 (supply)", "without settlement");
}

TEST(a_claim_must_settle_once)
{
    publish(0, 100, 0, OPEN);
    claim(3100, CHECKER_PENDING);
    assert_verdict("G11", "never settled");
    claim(3100, CHECKER_LOST);
    assert_accepted();
    claim(3100, CHECKER_WON);
    assert_verdict("G3 (order)", "both won and lost");
}

/* --- G4: final -------------------------------------------------------------------------------- */

TEST(a_final_board_changes_only_through_a_write_after_its_epoch)
{
    publish(0, 100, 0, 5000);
    board(6, true, 1);
    board(9, true, 2);
    assert_verdict("G4 (final)", "that of epoch 9 at n0 differs");
    history.write_count = 1;
    writes[0] = write_at(6000, 6100);
    assert_verdict("G4 (final)", "differs");
    writes[0] = write_at(11000, 11100);
    assert_verdict("G4 (final)", "differs");
    writes[0] = write_at(6000, 7100);
    assert_accepted();
    writes[0] = write_at(1000, NO_REPLY);
    assert_accepted();
}

TEST(no_claim_is_accepted_after_a_final_board)
{
    publish(0, 100, 0, 5000);
    board(6, true, 1);
    claim(8100, CHECKER_FOUND);
    assert_verdict("G4 (final)", "a claim was accepted in epoch 8");
    publish(7000, 7100, 0, OPEN);
    assert_accepted();
}

TEST(a_board_is_not_final_after_an_acknowledged_extension)
{
    publish(0, 100, 0, 5000);
    struct checker_change *extension = publish(4000, 4100, 0, OPEN);
    board(6, true, 1);
    assert_verdict("G4 (final)", "the hunt is open");
    extension->write.acknowledged_us = us(7500);
    assert_accepted();
    boards[0].complete = false;
    assert_verdict("G4 (final)", "it is partial");
}

TEST(a_board_is_not_final_while_a_pause_holds_the_hunt)
{
    publish(0, 100, 0, 5000);
    struct checker_change *pause = change(CHECKER_PAUSE, 4000, 4100);
    board(6, true, 1);
    assert_verdict("G4 (final)", "a pause holds");
    pause->since_us = us(5000);
    assert_accepted();
    pause->since_us = us(4000);
    change(CHECKER_RESUME, 4500, NO_REPLY);
    assert_accepted();
}

TEST(a_pause_that_is_acknowledged_after_the_end_may_lapse)
{
    publish(0, 100, 0, 5000);
    struct checker_change *pause = change(CHECKER_PAUSE, 4000, 5100);
    board(6, true, 1);
    assert_accepted();
    publish(7000, 7100, 0, 9000);
    board(10, true, 2);
    assert_accepted();
    pause->since_us = us(5050); /* it cannot lapse, so it holds the added time */
    assert_verdict("G4 (final)", "a pause holds");
}

TEST(an_unanswered_pause_does_not_let_a_final_board_change_or_stop_being_final)
{
    publish(0, 100, 0, 5000);
    change(CHECKER_PAUSE, 4900, NO_REPLY);
    board(6, true, 1);
    struct checker_board *later = board(9, true, 2);
    assert_verdict("G4 (final)", "that of epoch 9 at n0 differs");
    later->digest = 1;
    assert_accepted();
    later->final = false;
    assert_verdict("G4 (final)", "withdraws that for epoch 9");
}

TEST(a_hunt_that_has_ended_must_become_final)
{
    publish(0, 100, 0, 5000);
    assert_verdict("G11", "no node has a board");
    board(19, false, 1);
    assert_verdict("G11", "is not final");
    board(20, true, 1);
    assert_accepted();
}

/* --- G4: closing ------------------------------------------------------------------------------ */

TEST(a_confirmed_end_stops_the_claims_that_are_sent_afterwards)
{
    publish(0, 100, 0, OPEN);
    struct checker_change *end = publish(25000, 25100, 0, 25000);
    claim(25102, CHECKER_FOUND);
    claim(25200, CHECKER_ENDED);
    end->confirmed = true;
    assert_accepted();
    assert_int_equal(verdict.counts[CHECKER_CLAIMS_RETIMED], 1);
    claim(25300, CHECKER_FOUND);
    assert_verdict("G4 (closing)", "accepted beyond");
    end->late_us = us(400);
    assert_accepted();
    end->late_us = 0;
    end->confirmed = false;
    assert_accepted();
}

TEST(a_confirmed_extension_holds_until_the_next_change_is_sent)
{
    publish(0, 100, 0, 5000);
    publish(4500, 4600, 0, 60000)->confirmed = true;
    claim(5100, CHECKER_ENDED);
    assert_verdict("G4 (closing)", "told `ended` before");
    publish(5101, NO_REPLY, 0, 5000);
    assert_accepted();
}
