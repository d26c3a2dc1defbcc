/* tests/unit/cluster/hunt/test_questions.c -- Named claims: answers, choices, tries, tips and
 * skips, and the attempts that they store. */
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/engine_delete_hunt.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/engine_scan.h"
#include "cluster/hunt/engine_snapshot.h"
#include "cluster/hunt/question.h"
#include "tests/unit/cluster/hunt/quiz.h"

#define DOTS "................................................................"

static struct quiz quiz;
static struct treasure_tip tips[] = {{"Half of a hundred", 3, 0}, {"Five tens", 4, 0}, {"L", 9, 0}};
static const char *choices[] = {"40", "50", "60"};

static struct engine_offer offer(uint8_t player, uint16_t index)
{
    const struct player_id id = stage_player(player);
    return engine_offer(quiz.stage.engine, STAGE_HUNT, &id, index, quiz.stage.hlc);
}

static uint32_t rows(void)
{
    return engine_usage(quiz.stage.engine, RESOURCE_ATTEMPTS).used;
}

/* Returns the wrong or late answers that an organiser sees, each followed by a space. */
static const char *scanned(const struct engine *engine, bool late, const struct player_id *player)
{
    static char text[1024];
    struct engine_scan_entry entry;
    struct engine_scan scan = {.before = UINT64_MAX, .capacity = 1, .entries = &entry};
    size_t used = 0;
    for (text[0] = '\0'; scan.through != UINT64_MAX; scan.from = scan.through + 1) {
        scan.looks = 2;
        engine_scan_wrong_answers(engine, STAGE_HUNT, late, player, &scan);
        if (scan.count == 0)
            continue;
        struct engine_wrong_answer wrong;
        engine_read_wrong_answer(engine, entry.at, &wrong);
        used += (size_t)snprintf(text + used, sizeof text - used, "%s ", wrong.answer.text);
    }
    return text;
}

static const char *listed(const struct engine *engine, const struct player_id *player)
{
    return scanned(engine, false, player);
}

static void assert_miss(struct result result, bool counted)
{
    assert_int_equal(result.outcome, OUTCOME_NOTHING);
    assert_int_equal(result.treasure != TREASURE_NONE, counted);
}

TEST(a_question_without_the_new_keys_compares_codes_and_stores_nothing)
{
    quiz_init(&quiz);
    stage_activate(&quiz.stage);
    assert_miss(quiz_answer(&quiz, 1, 0, "51"), false);
    assert_find(quiz_answer(&quiz, 1, 0, "5.0"), HOW_CLAIMED, 10);
    assert_miss(quiz_answer(&quiz, 1, 0, "51"), false);
    assert_miss(quiz_tip(&quiz, 1, 1, 1), false);
    assert_miss(quiz_skip(&quiz, 1, 1), false);
    assert_int_equal(rows(), 0);
    stage_fini(&quiz.stage);
}

TEST(a_question_with_the_new_keys_cannot_be_answered_by_its_code)
{
    struct treasure *treasures = quiz_init(&quiz);
    treasures[0].match = MATCH_AUTO;
    treasures[1].tries = 2;
    treasures[2].wrong_cost = 1;
    treasures[3].choices = choices;
    treasures[3].choice_count = 3;
    stage_activate(&quiz.stage);
    assert_miss(quiz_answer(&quiz, 1, 0, "5.0"), false);
    for (uint16_t index = 0; index < QUIZ_TREASURES; index++) {
        struct action claim = quiz_claim(&quiz, 1, index, "50");
        claim.request = REQUEST_NONE;
        assert_miss(stage_judge(&quiz.stage, &claim), false);
        assert_find(quiz_answer(&quiz, 1, index, "50"), HOW_CLAIMED, 10);
        assert_int_equal(quiz_answer(&quiz, 1, index, "40").outcome, OUTCOME_ALREADY);
    }
    stage_fini(&quiz.stage);
}

TEST(an_answer_that_was_logged_as_a_code_is_replayed_under_its_name)
{
    quiz_init(&quiz);
    stage_activate(&quiz.stage);
    struct action claim = quiz_claim(&quiz, 1, 0, "50");
    claim.request = REQUEST_NONE;
    assert_false(stage_judge(&quiz.stage, &claim).replayed);
    claim.request = REQUEST_ANSWER;
    assert_true(stage_judge(&quiz.stage, &claim).replayed);
    stage_fini(&quiz.stage);
}

TEST(the_last_try_closes_the_station_and_opens_the_next)
{
    struct treasure *treasures = quiz_init(&quiz);
    treasures[0].tries = 2;
    treasures[1].requires_count = 1;
    stage_activate(&quiz.stage);
    assert_int_equal(offer(1, 0).tries_left, 2);
    assert_miss(quiz_answer(&quiz, 1, 0, "51"), true);
    assert_miss(quiz_answer(&quiz, 1, 0, " 51 "), false);
    assert_int_equal(offer(1, 0).tries_left, 1);
    const struct result failed = quiz_answer(&quiz, 1, 0, "52");
    assert_find(failed, HOW_FAILED, 0);
    assert_find(stage_receipt(&quiz.stage, 1, failed.seq), HOW_FAILED, 0);
    assert_int_equal(stage_page(&quiz.stage, 1)->how[0], HOW_FAILED);
    assert_find(quiz_answer(&quiz, 1, 1, "50"), HOW_CLAIMED, 10);

    quiz_void(&quiz, 1, failed.seq);
    assert_int_equal(offer(1, 0).tries_left, 1);
    assert_find(quiz_answer(&quiz, 1, 0, "53"), HOW_FAILED, 0);
    assert_string_equal(listed(quiz.stage.engine, NULL), "51 52 ");
    stage_fini(&quiz.stage);
}

TEST(a_text_that_is_no_choice_costs_nothing)
{
    struct treasure *treasures = quiz_init(&quiz);
    treasures[0].choices = choices;
    treasures[0].choice_count = 3;
    stage_activate(&quiz.stage);
    assert_miss(quiz_answer(&quiz, 1, 0, "5.0"), false);
    assert_int_equal(rows(), 0);
    assert_find(quiz_answer(&quiz, 1, 0, "60"), HOW_FAILED, 0);
    stage_fini(&quiz.stage);
}

TEST(long_choices_are_distinguished_and_cost_once)
{
    static const char *long_choices[] = {"a" DOTS "1", "b" DOTS "2"};
    struct treasure *treasures = quiz_init(&quiz);
    quiz_set_key(&quiz, 0, long_choices[1]);
    treasures[0].choices = long_choices;
    treasures[0].choice_count = 2;
    treasures[0].wrong_cost = 4;
    stage_activate(&quiz.stage);
    assert_miss(quiz_answer(&quiz, 1, 0, long_choices[0]), true);
    assert_miss(quiz_answer(&quiz, 1, 0, long_choices[0]), false);
    assert_find(quiz_answer(&quiz, 1, 0, long_choices[1]), HOW_CLAIMED, 6);
    stage_fini(&quiz.stage);
}

#define LONGEST "The longest answer that is logged whole has sixty-four bytes: 64"
static_assert(sizeof LONGEST - 1 == ANSWER_TEXT_BYTES_MAX, "one more byte would be cut");

TEST(a_text_that_only_begins_with_a_choice_is_no_choice)
{
    static const char *long_choices[] = {LONGEST, "40"};
    struct treasure *treasures = quiz_init(&quiz);
    quiz_set_key(&quiz, 0, LONGEST);
    treasures[0].choices = long_choices;
    treasures[0].choice_count = 2;
    stage_activate(&quiz.stage);
    assert_miss(quiz_answer(&quiz, 1, 0, LONGEST "0"), false);
    assert_miss(quiz_answer(&quiz, 1, 0, "4"), false);
    assert_miss(quiz_answer(&quiz, 1, 0, "400"), false);
    assert_find(quiz_answer(&quiz, 1, 0, LONGEST), HOW_CLAIMED, 10);
    stage_fini(&quiz.stage);
}

TEST(a_prefix_of_a_wrong_answer_counts_as_a_new_guess)
{
    quiz_init(&quiz)[0].tries = 3;
    stage_activate(&quiz.stage);
    assert_miss(quiz_answer(&quiz, 1, 0, LONGEST "0"), true);
    assert_miss(quiz_answer(&quiz, 1, 0, LONGEST), true);
    assert_miss(quiz_answer(&quiz, 1, 0, LONGEST), false);
    assert_find(quiz_answer(&quiz, 1, 0, "The longest"), HOW_FAILED, 0);
    stage_fini(&quiz.stage);
}

TEST(a_full_stop_makes_no_new_guess_for_the_second_matcher)
{
    quiz_init(&quiz)[0].tries = 3;
    quiz.stage.treasures[0].match = MATCH_AUTO;
    quiz.stage.definition.matcher = MATCHER_SECOND;
    stage_activate(&quiz.stage);
    assert_miss(quiz_answer(&quiz, 1, 0, "49. ."), true);
    assert_miss(quiz_answer(&quiz, 1, 0, "49"), false);
    assert_miss(quiz_answer(&quiz, 1, 0, "49."), false);
    assert_miss(quiz_answer(&quiz, 1, 0, "4"), true);
    stage_fini(&quiz.stage);
}

TEST(answers_after_long_padding_are_still_distinguished_and_matched)
{
    struct treasure *treasures = quiz_init(&quiz);
    treasures[0].match = treasures[1].match = MATCH_AUTO;
    treasures[0].tries = 3;
    quiz_set_key(&quiz, 1, "oak");
    stage_activate(&quiz.stage);
    assert_miss(quiz_answer(&quiz, 1, 0, DOTS "49"), true);
    assert_miss(quiz_answer(&quiz, 1, 0, DOTS "5.0"), true);
    assert_find(quiz_answer(&quiz, 1, 0, DOTS "51"), HOW_FAILED, 0);
    assert_find(quiz_answer(&quiz, 1, 1, DOTS "Oak"), HOW_CLAIMED, 10);
    stage_fini(&quiz.stage);
}

TEST(wrong_answers_cost_up_to_their_limit_and_never_below_zero)
{
    struct treasure *treasures = quiz_init(&quiz);
    treasures[0].wrong_cost = 1;
    treasures[1].wrong_cost = 11;
    stage_activate(&quiz.stage);
    for (char guess[] = "a"; guess[0] < 'a' + TRIES_MAX + 2; guess[0]++)
        assert_miss(quiz_answer(&quiz, 1, 0, guess), guess[0] < 'a' + TRIES_MAX);
    assert_int_equal(rows(), TRIES_MAX);
    assert_int_equal(offer(1, 0).points, 10 - TRIES_MAX);
    assert_int_equal(offer(2, 0).points, 10);
    assert_find(quiz_answer(&quiz, 1, 0, "50"), HOW_CLAIMED, 10 - TRIES_MAX);
    assert_miss(quiz_answer(&quiz, 1, 1, "a"), true);
    assert_find(quiz_answer(&quiz, 1, 1, "50"), HOW_CLAIMED, 0);
    stage_fini(&quiz.stage);
}

TEST(an_answer_at_the_wrong_place_costs_no_try_but_help_needs_no_place)
{
    struct treasure *treasures = quiz_init(&quiz);
    treasures[0].placeless = false;
    treasures[0].radius = 10;
    treasures[0].tries = 1;
    treasures[0].tips = tips;
    treasures[0].tip_count = 1;
    stage_activate(&quiz.stage);
    assert_int_equal(quiz_tip(&quiz, 1, 0, 1).outcome, OUTCOME_REVEALED);
    assert_miss(quiz_answer(&quiz, 1, 0, "50"), false);
    struct action claim = quiz_claim(&quiz, 1, 0, "51");
    claim.placeless = false;
    claim.x = 11;
    assert_miss(stage_judge(&quiz.stage, &claim), false);
    claim = quiz_claim(&quiz, 1, 0, "50");
    claim.placeless = false;
    assert_find(stage_judge(&quiz.stage, &claim), HOW_CLAIMED, 7);
    stage_fini(&quiz.stage);
}

TEST(tips_come_in_order_cost_once_and_are_no_misses)
{
    struct treasure *treasures = quiz_init(&quiz);
    treasures[0].tips = treasures[1].tips = tips;
    treasures[0].tip_count = treasures[1].tip_count = 2;
    treasures[1].requires_count = 1;
    stage_activate(&quiz.stage);
    assert_miss(quiz_tip(&quiz, 1, 1, 1), false);
    assert_miss(quiz_tip(&quiz, 1, 0, 2), false);
    assert_int_equal(quiz_tip(&quiz, 1, 0, 1).outcome, OUTCOME_REVEALED);
    assert_int_equal(quiz_tip(&quiz, 1, 0, 1).outcome, OUTCOME_ALREADY);
    assert_int_equal(quiz_tip(&quiz, 1, 0, 2).outcome, OUTCOME_REVEALED);
    assert_miss(quiz_tip(&quiz, 1, 0, 3), false);
    assert_int_equal(offer(1, 0).tips, 2);
    assert_find(quiz_answer(&quiz, 1, 0, "50"), HOW_CLAIMED, 3);
    const struct misses *misses = &quiz.stage.engine->players.misses[0];
    assert_int_equal(misses->without_code + misses->codes, 0);
    assert_string_equal(listed(quiz.stage.engine, NULL), "");
    stage_fini(&quiz.stage);
}

TEST(a_skip_holds_the_station_for_no_points)
{
    quiz_init(&quiz)->skip = true;
    stage_activate(&quiz.stage);
    assert_find(quiz_skip(&quiz, 1, 0), HOW_SKIPPED, 0);
    assert_int_equal(quiz_skip(&quiz, 1, 0).outcome, OUTCOME_ALREADY);
    assert_int_equal(quiz_answer(&quiz, 1, 0, "50").outcome, OUTCOME_ALREADY);
    quiz.seqs[1] = 0;
    assert_true(quiz_skip(&quiz, 1, 0).replayed);
    assert_int_equal(quiz_tip(&quiz, 1, 0, 1).outcome, OUTCOME_CONFLICT);
    stage_fini(&quiz.stage);
}

TEST(a_lobby_answers_not_open_until_it_is_started_or_has_ended)
{
    quiz_init(&quiz);
    quiz.stage.definition.lobby = true;
    quiz.stage.definition.has_closes_at = true;
    quiz.stage.definition.closes_at_ms = STAGE_START_MS + 1000;
    stage_activate(&quiz.stage);
    assert_int_equal(quiz_answer(&quiz, 1, 0, "50").outcome, OUTCOME_NOT_OPEN);
    assert_int_equal(stage_page(&quiz.stage, 1)->open_count, 0);
    quiz.stage.us = 1000000;
    assert_int_equal(quiz_answer(&quiz, 1, 0, "50").outcome, OUTCOME_ENDED);
    stage_fini(&quiz.stage);
}

TEST(only_an_answer_at_a_prize_needs_settling)
{
    struct treasure *treasures = quiz_init(&quiz);
    treasures[0].match = MATCH_AUTO;
    treasures[0].supply = 1;
    stage_activate(&quiz.stage);
    const struct action answer = quiz_claim(&quiz, 1, 0, "50,0");
    const struct action tip = quiz_request(&quiz, 1, 0, REQUEST_TIP);
    assert_true(engine_needs_settling(quiz.stage.engine, &answer));
    assert_false(engine_needs_settling(quiz.stage.engine, &tip));
    assert_int_equal(stage_judge(&quiz.stage, &answer).outcome, OUTCOME_PENDING);
    stage_fini(&quiz.stage);
}

/* Fills the list with wrong answers of this hunt, until they are not stored any more. */
static void fill_attempts(uint16_t hunt, bool counted)
{
    static struct treasure many[TREASURES_MAX];
    static struct definition definition;
    definition = (struct definition){
        .keep_answers = true, .treasure_count = TREASURES_MAX, .treasures = many};
    for (uint16_t i = 0; i < TREASURES_MAX; i++) {
        many[i] = quiz.stage.treasures[0];
        many[i].number = i;
        many[i].wrong_cost = counted;
        many[i].tries = 0;
        (void)snprintf(many[i].id.text, sizeof many[i].id.text, "m%u", (unsigned)i);
    }
    assert_int_equal(engine_activate(quiz.stage.engine, hunt, 1 + counted, &definition, 0),
                     STATUS_OK);
    for (uint32_t n = 0, before = UINT32_MAX; before != rows(); n++) {
        const char guess[] = {(char)('a' + n % TRIES_MAX), '\0'};
        struct action claim = quiz_claim(&quiz, (uint8_t)(2 + counted), 0, guess);
        claim.hunt = hunt;
        claim.treasure = action_name_hash(&many[n / TRIES_MAX].id);
        before = rows();
        const struct result result = stage_judge(&quiz.stage, &claim);
        assert_int_equal(result.outcome,
                         counted && before == rows() ? OUTCOME_FULL : OUTCOME_NOTHING);
    }
}

TEST(a_greedy_hunt_leaves_attempts_to_its_neighbour)
{
    quiz_init(&quiz)->tries = 2;
    stage_activate(&quiz.stage);
    const uint32_t capacity = quiz.stage.engine->attempts.capacity;
    fill_attempts(STAGE_HUNT + 1, false);
    assert_in_range(rows(), capacity * 4 / 9, capacity / 2);
    fill_attempts(STAGE_HUNT + 1, true);
    assert_in_range(rows(), capacity * 8 / 9, capacity * 9 / 10);
    assert_int_equal(rows(), engine_usage(quiz.stage.engine, RESOURCE_ATTEMPTS).capacity);
    assert_miss(quiz_answer(&quiz, 1, 0, "51"), true);
    stage_fini(&quiz.stage);
}

TEST(a_hunt_keeps_its_answers_beside_one_that_holds_most_attempts)
{
    quiz_init(&quiz);
    quiz.stage.definition.keep_answers = true;
    stage_activate(&quiz.stage);
    fill_attempts(STAGE_HUNT + 1, true);
    assert_miss(quiz_answer(&quiz, 1, 0, "51"), false);
    assert_string_equal(listed(quiz.stage.engine, NULL), "51 ");
    stage_fini(&quiz.stage);
}

TEST(the_attempts_of_a_hunt_are_bounded_by_its_players)
{
    quiz_init(&quiz);
    engine_raise_capacity(quiz.stage.engine, 100000, 100);
    fill_attempts(STAGE_HUNT + 1, false);
    assert_int_equal(rows(), (4096 + 128) / 2);
    assert_false(engine_admits_attempt(quiz.stage.engine, STAGE_HUNT + 1, false));
    fill_attempts(STAGE_HUNT + 1, true); /* as another player */
    assert_int_equal(rows(), 4096 + 2 * 128);
    stage_fini(&quiz.stage);
}

TEST(optional_answers_leave_space_for_the_attempts_that_the_rules_need)
{
    quiz_init(&quiz);
    for (uint16_t hunt = 0; hunt < 3; hunt++)
        fill_attempts(hunt, false);
    assert_in_range(rows(), quiz.stage.engine->attempts.capacity * 6 / 7,
                    quiz.stage.engine->attempts.capacity * 7 / 8);
    for (uint16_t hunt = 0; hunt < 3; hunt++)
        assert_true(engine_admits_attempt(quiz.stage.engine, hunt, true));
    stage_fini(&quiz.stage);
}

TEST(a_full_list_refuses_right_and_wrong_answers_alike)
{
    struct treasure *treasures = quiz_init(&quiz);
    fill_attempts(STAGE_HUNT, true);
    treasures[0].tries = 2;
    treasures[1].tips = tips;
    treasures[1].tip_count = 1;
    for (uint16_t i = 0; i < QUIZ_TREASURES; i++)
        treasures[i].number += TREASURES_MAX;
    quiz.stage.version = 2;
    quiz.stage.definition.keep_answers = true;
    stage_activate(&quiz.stage);
    assert_int_equal(quiz_answer(&quiz, 1, 0, "50").outcome, OUTCOME_FULL);
    assert_int_equal(quiz_answer(&quiz, 1, 0, "51").outcome, OUTCOME_FULL);
    assert_int_equal(quiz_tip(&quiz, 1, 1, 1).outcome, OUTCOME_FULL);
    assert_miss(quiz_answer(&quiz, 1, 1, "51"), false);
    assert_find(quiz_answer(&quiz, 1, 1, "50"), HOW_CLAIMED, 10);
    engine_raise_capacity(quiz.stage.engine, 10 * QUIZ_PLAYERS, 100);
    assert_find(quiz_answer(&quiz, 1, 0, "50"), HOW_CLAIMED, 10);
    stage_fini(&quiz.stage);
}

static void erase(uint8_t player, uint8_t other)
{
    const struct player_id id = stage_player(player), other_id = stage_player(other);
    const struct moment moment = stage_next(&quiz.stage);
    assert_int_equal(engine_erase_player(quiz.stage.engine, STAGE_HUNT, &id, &other_id, &moment),
                     STATUS_OK);
}

/* Players 1 and 2 have wrong answers, and 1 also a tip and a grant. */
static void play_a_little(void)
{
    struct treasure *treasures = quiz_init(&quiz);
    treasures[0].wrong_cost = 2;
    treasures[0].tips = tips;
    treasures[0].tip_count = 3;
    quiz.stage.definition.keep_answers = true;
    stage_activate(&quiz.stage);
    assert_miss(quiz_answer(&quiz, 1, 0, "zebra"), true);
    assert_int_equal(quiz_tip(&quiz, 1, 0, 1).outcome, OUTCOME_REVEALED);
    assert_miss(quiz_answer(&quiz, 2, 1, "yak"), false);
    assert_miss(quiz_answer(&quiz, 1, 1, "ox"), false);
    assert_int_equal(quiz_grant(&quiz, 1, 2, true).status, STATUS_OK);
}

TEST(erasure_removes_the_texts_and_keeps_their_costs)
{
    play_a_little();
    const struct player_id first = stage_player(1);
    assert_string_equal(listed(quiz.stage.engine, NULL), "zebra yak ox ");
    assert_string_equal(listed(quiz.stage.engine, &first), "zebra ox ");
    erase(1, 9);
    assert_string_equal(listed(quiz.stage.engine, NULL), "yak ");
    assert_int_equal(offer(9, 0).points, 5);
    const struct attempt *list = quiz.stage.engine->attempts.list;
    assert_memory_equal(&list[0].answer, &(struct answer_text){0}, sizeof list[0].answer);
    assert_int_equal(list[3].answer.length, 0);
    (void)quiz_correct(&quiz, 2, (struct correction){.kind = CORRECTION_BAN});
    assert_string_equal(listed(quiz.stage.engine, NULL), "");
    stage_fini(&quiz.stage);
}

static uint8_t buffer[ENGINE_BLOCK_BYTES_MAX];
static struct writer writer;

static struct writer *start_writing(void)
{
    writer_init(&writer, buffer, sizeof buffer);
    return &writer;
}

static struct reader *read_back(void)
{
    static struct reader reader;
    reader_init(&reader, buffer, writer.used);
    return &reader;
}

/* Ends the hunt a second from now, and lets that second pass. */
static void end_quiz(uint32_t level)
{
    stage_set_level(&quiz.stage, level);
    quiz.stage.us += 1000000;
    quiz.stage.definition.has_closes_at = true;
    quiz.stage.definition.closes_at_ms = (int64_t)(stage_us(&quiz.stage) / 1000);
    stage_activate(&quiz.stage);
}

static void answer_late(uint8_t player, uint16_t index, const char *text)
{
    struct action claim = quiz_claim(&quiz, player, index, text);
    claim.time_ms = quiz.stage.definition.closes_at_ms - 1;
    const struct result result = stage_judge(&quiz.stage, &claim);
    assert_int_equal(result.outcome, OUTCOME_ENDED);
    assert_int_equal(result.treasure, TREASURE_NONE);
}

TEST(only_the_first_late_answer_of_a_known_player_to_an_open_question_is_kept)
{
    play_a_little();
    quiz.stage.treasures[3].supply = 1;
    end_quiz(LEVEL_LATE_ANSWERS);
    assert_int_equal(quiz_answer(&quiz, 1, 0, "afterwards").outcome, OUTCOME_ENDED);
    answer_late(1, 0, "50");
    answer_late(1, 0, "second");
    answer_late(1, 2, "held");
    answer_late(1, 3, "prize");
    answer_late(3, 0, "stranger");
    answer_late(2, 0, "51");
    assert_string_equal(scanned(quiz.stage.engine, true, NULL), "50 51 ");
    assert_string_equal(listed(quiz.stage.engine, NULL), "zebra yak ox ");
    assert_int_equal(offer(2, 0).points, 10);
    erase(1, 9);
    assert_string_equal(scanned(quiz.stage.engine, true, NULL), "51 ");
    assert_int_equal(quiz.stage.engine->attempts.list[4].answer.length, 0);
    stage_fini(&quiz.stage);
}

TEST(no_late_answer_is_kept_after_the_release_of_this_runs_solutions)
{
    play_a_little();
    quiz.stage.definition.instance = 0xab;
    quiz.stage.definition.display = "{\"solutions\":\"00000000000000ab\"}";
    end_quiz(LEVEL_LATE_CUTOFF - 1);
    answer_late(1, 0, "level");
    end_quiz(LEVEL_LATE_CUTOFF);
    answer_late(2, 0, "released");
    quiz.stage.definition.display = "{\"solutions\":\"00000000000000ac\"}";
    stage_activate(&quiz.stage);
    answer_late(2, 0, "earlier");
    assert_string_equal(scanned(quiz.stage.engine, true, NULL), "level earlier ");
    stage_fini(&quiz.stage);
}

TEST(late_answers_need_their_level_and_keep_answers_and_space)
{
    play_a_little();
    end_quiz(LEVEL_LATE_ANSWERS - 1);
    answer_late(1, 0, "level");
    quiz.stage.definition.keep_answers = false;
    end_quiz(LEVEL_LATE_ANSWERS);
    answer_late(1, 0, "key");
    assert_int_equal(rows(), 4);
    fill_attempts(STAGE_HUNT + 1, true);
    for (uint16_t hunt = 0; engine_admits_attempt(quiz.stage.engine, STAGE_HUNT, false); hunt++)
        fill_attempts(STAGE_HUNT + 2 + hunt, true);
    quiz.stage.definition.keep_answers = true;
    stage_activate(&quiz.stage);
    answer_late(1, 0, "space");
    assert_string_equal(scanned(quiz.stage.engine, true, NULL), "");
    stage_fini(&quiz.stage);
}

TEST(the_last_seen_time_is_not_in_the_digest_and_is_cleared_by_an_erasure)
{
    static struct engine_holder holder;
    const struct player_id first = stage_player(1);
    play_a_little();
    const uint64_t digest = engine_digest(quiz.stage.engine);
    engine_note_seen(quiz.stage.engine, STAGE_HUNT, &first, 1790000000);
    assert_true(engine_digest(quiz.stage.engine) == digest);
    struct engine *left = engine_delete_hunt(quiz.stage.engine, UINT64_C(1) << (STAGE_HUNT + 1));
    engine_free(quiz.stage.engine);
    quiz.stage.engine = left;
    engine_read_holder(left, 0, UINT64_MAX, &holder);
    assert_int_equal(holder.seen_s, 1790000000);
    erase(1, 9);
    engine_read_holder(left, 0, UINT64_MAX, &holder);
    assert_int_equal(holder.seen_s, 0);
    stage_fini(&quiz.stage);
}

/* Begins a snapshot of the ended quiz, and restores all but its lists. */
static struct engine_restore begin_restore(void)
{
    struct engine *engine = quiz.stage.engine;
    struct engine_restore restore = {.engine = quiz_engine(),
                                     .level = quiz.stage.level,
                                     .ranges = 1,
                                     .last_hlc = quiz.stage.hlc,
                                     .last_index = quiz.stage.log_index};
    assert_int_equal(engine_cut(engine), STATUS_OK);
    engine_put_head(engine, start_writing());
    assert_int_equal(engine_restore_head(&restore, read_back()), STATUS_OK);
    engine_put_hunt(engine, STAGE_HUNT, start_writing());
    assert_int_equal(engine_restore_hunt(&restore, read_back()), STATUS_OK);
    assert_int_equal(engine_restore_active(&restore, STAGE_HUNT, 2, &quiz.stage.definition),
                     STATUS_OK);
    return restore;
}

static enum status restore_lists(struct engine_restore *restore)
{
    enum status status = STATUS_OK;
    for (enum engine_list list = 0; list < ENGINE_LISTS && status == STATUS_OK; list++) {
        if (engine_cut_left(quiz.stage.engine, list) == 0)
            continue;
        engine_put_block(quiz.stage.engine, list, start_writing());
        status = engine_restore_block(restore, list, read_back());
    }
    return status;
}

TEST(a_snapshot_has_the_attempts_of_its_moment)
{
    play_a_little();
    end_quiz(LEVEL_LATE_ANSWERS);
    answer_late(1, 0, "slow");
    const uint64_t digest = engine_digest(quiz.stage.engine);
    struct engine_restore restore = begin_restore();
    erase(1, 9);
    answer_late(2, 1, "later");
    assert_int_equal(restore_lists(&restore), STATUS_OK);
    assert_int_equal(engine_restore_finish(&restore), STATUS_OK);
    assert_true(engine_digest(restore.engine) == digest);
    assert_string_equal(listed(restore.engine, NULL), "zebra yak ox ");
    assert_string_equal(scanned(restore.engine, true, NULL), "slow ");
    /* Stamps must increase, so a block cannot be restored twice. */
    assert_int_equal(engine_restore_block(&restore, ENGINE_ATTEMPTS, read_back()), STATUS_CORRUPT);
    engine_free(restore.engine);
    stage_fini(&quiz.stage);
}

/* Restores a snapshot in which player 1's wrong answer at treasure 1 has become a late one. */
static enum status restore_as_late(uint32_t level, uint16_t treasure, uint32_t cost)
{
    play_a_little();
    end_quiz(level);
    answer_late(1, 0, "slow");
    struct attempt *row = &quiz.stage.engine->attempts.list[3];
    row->kind = ATTEMPT_LATE;
    row->treasure = treasure;
    row->cost = cost;
    struct engine_restore restore = begin_restore();
    const enum status status = restore_lists(&restore);
    engine_free(restore.engine);
    stage_fini(&quiz.stage);
    return status;
}

TEST(a_snapshot_with_an_impossible_late_answer_is_corrupt)
{
    assert_int_equal(restore_as_late(LEVEL_LATE_ANSWERS, 1, 0), STATUS_OK);
    assert_int_equal(restore_as_late(LEVEL_LATE_ANSWERS, 0, 0), STATUS_CORRUPT); /* the second */
    assert_int_equal(restore_as_late(LEVEL_LATE_ANSWERS, 1, 1), STATUS_CORRUPT);
    assert_int_equal(restore_as_late(LEVEL_LATE_ANSWERS, QUIZ_TREASURES, 0), STATUS_CORRUPT);
    assert_int_equal(restore_as_late(LEVEL_LATE_ANSWERS - 1, 1, 0), STATUS_CORRUPT);
}

TEST(deleting_a_hunt_frees_its_attempts_and_keeps_the_others)
{
    play_a_little();
    const uint64_t digest = engine_digest(quiz.stage.engine);
    fill_attempts(STAGE_HUNT + 1, true);
    struct engine *left = engine_delete_hunt(quiz.stage.engine, UINT64_C(1) << (STAGE_HUNT + 1));
    engine_free(quiz.stage.engine);
    quiz.stage.engine = left;
    assert_int_equal(rows(), 4);
    assert_true(engine_digest(left) == digest);
    assert_int_equal(offer(1, 0).points, 5);
    stage_fini(&quiz.stage);
}

TEST(a_key_of_more_than_32_bytes_does_not_require_a_numeric_answer)
{
    char key[40];
    struct treasure_answer answer = {.text = key};
    const struct treasure treasure = {.answers = &answer, .answer_count = 1, .match = MATCH_AUTO};
    const struct action claim = {.answer = {.text = "five"}};
    for (int bytes = 32; bytes <= 33; bytes++) {
        assert_int_equal(bytes, snprintf(key, sizeof key, "5%*s", bytes - 1, "km"));
        assert_int_equal(bytes == 32, question_is_numeric(MATCHER_SECOND, &treasure));
        assert_int_equal(bytes == 32 ? ANSWER_NO_NUMBER : ANSWER_WRONG,
                         question_judge(MATCHER_SECOND, &treasure, &claim));
    }
}
