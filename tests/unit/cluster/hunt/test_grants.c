/* tests/unit/cluster/hunt/test_grants.c -- Treasures that the organiser counts as found or skips.
 */
#include "cluster/hunt/engine_audit.h"
#include "cluster/hunt/engine_events.h"
#include "tests/unit/cluster/hunt/quiz.h"

static struct quiz quiz;

/* Activates the hunt, and makes player 1 known by a wrong answer. */
static void begin(void)
{
    stage_activate(&quiz.stage);
    assert_int_equal(quiz_answer(&quiz, 1, 0, "51").outcome, OUTCOME_NOTHING);
}

static struct result granted(uint8_t player, uint16_t index, bool skip)
{
    const struct engine_corrected corrected = quiz_grant(&quiz, player, index, skip);
    assert_int_equal(corrected.status, STATUS_OK);
    return corrected.receipt;
}

static void assert_refused(uint16_t index, enum grant_refusal refusal)
{
    const struct engine_corrected corrected = quiz_grant(&quiz, 1, index, false);
    assert_int_equal(corrected.status, STATUS_INVALID);
    assert_int_equal(corrected.refusal, refusal);
}

TEST(a_grant_forgives_wrong_answers_but_not_tips_and_counts_once)
{
    static struct treasure_tip tip = {.text = "Half of a hundred", .cost = 3};
    struct treasure *treasures = quiz_init(&quiz);
    treasures[0].wrong_cost = 2;
    treasures[0].tips = &tip;
    treasures[0].tip_count = 1;
    begin();
    assert_int_equal(quiz_tip(&quiz, 1, 0, 1).outcome, OUTCOME_REVEALED);
    const struct result first = granted(1, 0, false), second = granted(1, 0, false);
    assert_find(first, HOW_GRANTED, 7);
    assert_false(first.replayed);
    assert_true(second.replayed);
    assert_int_equal(second.seq, 3);
    assert_int_equal(second.score, 7);
    assert_find(granted(1, 0, true), HOW_GRANTED, 7);
    quiz_void(&quiz, 1, first.seq);
    assert_int_equal(stage_page(&quiz.stage, 1)->score, 0);
    stage_fini(&quiz.stage);
}

TEST(a_grant_ignores_requirements_and_times)
{
    struct treasure *treasures = quiz_init(&quiz);
    treasures[1].requires_count = 1;
    quiz.stage.definition.has_closes_at = true;
    quiz.stage.definition.closes_at_ms = STAGE_START_MS + 1;
    begin();
    assert_find(granted(1, 1, false), HOW_GRANTED, 10);
    stage_fini(&quiz.stage);
}

TEST(any_action_under_the_seq_of_a_grant_is_a_conflict)
{
    quiz_init(&quiz)->skip = true;
    begin();
    const uint32_t seq = granted(1, 0, true).seq;
    quiz.seqs[1] = seq - 1;
    const struct result result = quiz_skip(&quiz, 1, 0);
    assert_int_equal(result.outcome, OUTCOME_CONFLICT);
    assert_int_equal(result.remark.last_seq, seq);
    assert_find(quiz_answer(&quiz, 1, 1, "50"), HOW_CLAIMED, 10);
    stage_fini(&quiz.stage);
}

TEST(a_grant_finds_a_seq_after_the_highest_has_been_used)
{
    quiz_init(&quiz);
    stage_activate(&quiz.stage);
    quiz.seqs[1] = SEQ_FREE_MAX;
    assert_find(quiz_answer(&quiz, 1, 1, "50"), HOW_CLAIMED, 10);
    quiz.seqs[1] = SEQ_MAX - 1;
    assert_int_equal(quiz_answer(&quiz, 1, 0, "51").outcome, OUTCOME_NOTHING);
    assert_int_equal(granted(1, 0, false).seq, SEQ_FREE_MAX + 2);
    assert_int_equal(granted(1, 2, false).seq, SEQ_FREE_MAX + 3);
    assert_int_equal(stage_page(&quiz.stage, 1)->score, 30);
    stage_fini(&quiz.stage);
}

TEST(a_skipped_station_is_granted_only_after_a_void)
{
    quiz_init(&quiz)->skip = true;
    begin();
    const uint32_t seq = quiz_skip(&quiz, 1, 0).seq;
    const struct engine_corrected refused = quiz_grant(&quiz, 1, 0, false);
    assert_int_equal(refused.status, STATUS_CONFLICT);
    assert_int_equal(refused.receipt.seq, seq);
    quiz_void(&quiz, 1, seq);
    assert_find(granted(1, 0, false), HOW_GRANTED, 10);
    assert_int_equal(stage_page(&quiz.stage, 1)->how[0], HOW_GRANTED);
    stage_fini(&quiz.stage);
}

TEST(prizes_alternatives_and_a_back_ends_players_are_not_granted)
{
    struct treasure *treasures = quiz_init(&quiz);
    treasures[0].supply = 1;
    treasures[1].one_of = treasures[2].one_of = "either";
    quiz.stage.definition.treasure_count = 3;
    begin();
    assert_int_equal(quiz_grant(&quiz, 2, 1, false).status, STATUS_NOT_FOUND);
    assert_refused(0, GRANT_LIMITED);
    assert_refused(3, GRANT_UNKNOWN_TREASURE);
    const uint16_t assigned = stage_page(&quiz.stage, 1)->open[1];
    assert_refused((uint16_t)(3 - assigned), GRANT_NOT_ASSIGNED);
    assert_find(granted(1, assigned, false), HOW_GRANTED, 10);
    assert_true(granted(1, assigned, false).replayed);
    quiz.stage.definition.join.code = (struct code){0};
    stage_activate(&quiz.stage);
    assert_refused(assigned, GRANT_NO_JOIN);
    stage_fini(&quiz.stage);
}

TEST(a_banned_player_stays_off_the_board)
{
    static struct board_entry entries[BOARD_TOP];
    quiz_init(&quiz);
    begin();
    (void)quiz_correct(&quiz, 1, (struct correction){.kind = CORRECTION_BAN});
    assert_int_equal(granted(1, 0, false).score, 10);
    assert_int_equal(board_top(engine_board(quiz.stage.engine, STAGE_HUNT), entries), 0);
    (void)quiz_correct(&quiz, 1, (struct correction){.kind = CORRECTION_UNBAN});
    assert_int_equal(board_top(engine_board(quiz.stage.engine, STAGE_HUNT), entries), 1);
    stage_fini(&quiz.stage);
}

TEST(a_grant_is_one_event_and_one_entry_of_the_audit_trail)
{
    quiz_init(&quiz);
    begin();
    const struct result find = granted(1, 0, true);
    struct engine_event_position positions[4];
    struct engine_events events = {.hunt = STAGE_HUNT,
                                   .types = HUNT_EVENTS_ALL,
                                   .before = UINT64_MAX,
                                   .looks = 10,
                                   .capacity = 4,
                                   .positions = positions};
    engine_first_events(quiz.stage.engine, &events);
    assert_int_equal(events.count, 1);
    struct hunt_event_texts texts;
    struct hunt_event event;
    engine_read_event(quiz.stage.engine, &positions[0], &texts, &event);
    assert_int_equal(event.type, HUNT_EVENT_FOUND);
    assert_int_equal(event.how, HOW_SKIPPED);

    static struct engine_audit trail[ENGINE_AUDIT_MAX];
    uint32_t all;
    assert_int_equal(engine_audit(quiz.stage.engine, STAGE_HUNT, &find.player, trail, &all), 1);
    assert_int_equal(trail[0].kind, CORRECTION_GRANT);
    assert_true(trail[0].skipped);
    assert_int_equal(trail[0].seq, find.seq);
    assert_int_equal(trail[0].log_index, find.log_index);
    stage_fini(&quiz.stage);
}

TEST(a_range_without_space_for_a_receipt_grants_nothing)
{
    quiz_init(&quiz);
    begin();
    while (engine_receipts(quiz.stage.engine) < 100)
        quiz_void(&quiz, 1, granted(1, 0, false).seq);
    const struct engine_corrected refused = quiz_grant(&quiz, 1, 0, false);
    assert_int_equal(refused.status, STATUS_FULL);
    assert_true(refused.range_full);
    assert_int_equal(stage_page(&quiz.stage, 1)->found_count, 0);
    stage_fini(&quiz.stage);
}
