/* The rules of timers, divisions and timed stations beyond the usual course of a hunt. */
#include "cluster/hunt/engine_audit.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/engine_events.h"
#include "tests/unit/node/hunts/timed_game.h"

#define OFFLINE "timing: player\nclaim_ttl_ms: 3600000\n"
#define COURSE                                                                                     \
    "treasures:\n- {id: go, code: GO, points: 0}\n"                                                \
    "- {id: hill, code: HILL, points: 10, tips: [{text: Up, cost: 1}]}\n"                          \
    "- {id: pond, code: POND, points: 5}\n"                                                        \
    "- {id: home, answers: tea, points: 100, wrong_cost: 7}\n"
#define RALLY GAME_HEAD OFFLINE COURSE "timer: {start: go, finish: home}\n"
#define LIMITED                                                                                    \
    GAME_HEAD OFFLINE COURSE                                                                       \
        "timer: {start: go, finish: home, limit_ms: 600000, penalty: 30, cutoff_ms: 1200000}\n"
#define TRAIL  GAME_HEAD OFFLINE COURSE "timer: {finish: home}\n"
#define FROZEN "frozen_at: 2027-12-01T10:00:00Z\n"

static struct result finish(unsigned player, int64_t at_ms)
{
    game_wait(at_ms);
    return game_answer(player, "home", "tea", at_ms);
}

static void run(unsigned player, int64_t from_ms, int64_t to_ms)
{
    game_find(player, "go", from_ms);
    game_find(player, "hill", from_ms);
    assert_outcome(finish(player, to_ms), "found");
}

static enum status void_seq(unsigned player, uint32_t seq)
{
    return game_correct(player, (struct correction){.kind = CORRECTION_VOID, .seq = seq}).status;
}

/* --- Judging */

TEST(only_the_start_is_open_until_it_is_found_and_nothing_after_the_finish)
{
    game_begin(RALLY, "A");
    assert_string_equal(game_open('A'), "go /4");
    assert_outcome(game_tip('A', "hill", AT(8, 0)), "closed");
    game_find('A', "go", AT(9, 0));
    assert_string_equal(game_open('A'), "hill pond home /3");
    assert_outcome(game_tip('A', "hill", AT(9, 0)), "revealed");
    assert_outcome(finish('A', AT(9, 1) - 1), "closed");
    assert_outcome(finish('A', AT(9, 1)), "found");
    assert_string_equal(game_open('A'), "/0");
    game_end();
}

TEST(a_claim_after_the_finish_stores_nothing_so_it_counts_once_the_finish_is_voided)
{
    game_begin(RALLY, "A");
    run('A', AT(9, 0), AT(9, 30));
    const uint32_t finish_seq = game.seqs['A'];
    game_wait(AT(9, 31));
    const struct action pond = game_action('A', "pond", AT(9, 31));
    const struct result refused = game_send('A', &pond);
    assert_int_equal(refused.why, WHY_FINISHED);
    assert_false(result_consumes_seq(&refused));
    assert_int_equal(void_seq('A', finish_seq), STATUS_OK);
    assert_string_equal(game_board(), "1 A 10");
    assert_outcome(game_send('A', &pond), "found");
    assert_outcome(finish('A', AT(9, 45)), "found");
    assert_string_equal(game_board(), "1 A 115 45:00");
    game_end();
}

TEST(a_team_mates_earlier_start_and_find_count_when_they_arrive_later)
{
    game_begin(RALLY, "A");
    game_find('A', "hill", AT(9, 10));
    assert_outcome(game_deliver('A', "go", AT(9, 0)), "found");
    assert_outcome(finish('A', AT(9, 30)), "found");
    assert_outcome(game_deliver('A', "pond", AT(9, 30)), "ended");
    assert_outcome(game_deliver('A', "pond", AT(9, 30) - 1), "found");
    assert_string_equal(game_board(), "1 A 115 30:00");
    game_end();
}

TEST(a_false_clock_gains_neither_more_than_the_ttl_nor_the_time_of_a_find)
{
    game_begin(RALLY, "AB");
    game_find('A', "go", AT(9, 0));
    game_wait(AT(9, 0));
    assert_outcome(game_deliver('B', "go", AT(12, 0)), "found");
    assert_int_equal(game_page('B')->timer.times.start_ms, AT(9, 0));
    game_find('A', "hill", AT(9, 40));
    assert_outcome(game_answer('A', "home", "tea", AT(9, 5)), "found");
    assert_string_equal(game_board(), "1 A 110 40:00");
    game_wait(AT(11, 0));
    assert_outcome(game_deliver('B', "hill", AT(9, 59)), "expired");
    game_end();
}

TEST(a_forgotten_start_loses_no_finds_and_the_cutoff_counts_from_the_first)
{
    game_begin(LIMITED, "AB");
    game_find('A', "hill", AT(9, 0));
    game_find('B', "hill", AT(9, 0));
    assert_string_equal(game_open('A'), "pond home /2");
    assert_outcome(game_claim('A', "go", AT(9, 1)), "closed");
    const struct result home = finish('A', AT(9, 12));
    assert_outcome(home, "found");
    assert_int_equal(home.points, 0);
    game_find('B', "pond", AT(9, 20) + SECOND - 1);
    assert_int_equal(finish('B', AT(9, 20) + SECOND).why, WHY_CUTOFF);
    assert_string_equal(game_open('B'), "/0");
    assert_true(game_page('B')->timer.cut_off);
    assert_string_equal(game_board(), "1 B 15, 2 A 10");
    assert_int_equal(game_repair('A', AT(9, 0), 0).score, 50);
    assert_string_equal(game_board(), "1 A 50 12:00, 2 B 15");
    game_end();
}

TEST(without_a_start_the_earliest_find_before_the_finish_starts_the_clock)
{
    game_begin(TRAIL, "A");
    assert_outcome(finish('A', AT(8, 0)), "closed");
    assert_outcome(game_tip('A', "hill", AT(8, 30)), "revealed");
    assert_false(game_page('A')->timer.known);
    game_find('A', "hill", AT(9, 10));
    assert_outcome(game_deliver('A', "pond", AT(9, 5)), "found");
    assert_outcome(finish('A', AT(9, 30)), "found");
    assert_outcome(game_deliver('A', "go", AT(9, 0)), "found");
    assert_string_equal(game_board(), "1 A 114 25:00");
    game_end();
}

TEST(one_position_finds_the_start_first_and_the_finish_last)
{
    game_begin(GAME_HEAD "timer: {start: go, finish: home}\ntreasures:\n"
                         "- {id: home, at: {x: 0, y: 0}, radius: 9, points: 0}\n"
                         "- {id: oak, at: {x: 1, y: 0}, radius: 9, points: 1}\n"
                         "- {id: elm, at: {x: 2, y: 0}, radius: 9, points: 1}\n"
                         "- {id: go, at: {x: 3, y: 0}, radius: 9, points: 0}\n",
               "A");
    static const char *const order[] = {"go", "oak", "elm", "home"};
    for (int i = 0; i < 4; i++)
        assert_string_equal(game_claim('A', "home", AT(9, 2 * i)).treasure_id, order[i]);
    game_end();
}

TEST(the_penalty_stops_at_the_points_of_the_finish)
{
    game_begin(LIMITED, "A");
    run('A', AT(9, 0), AT(9, 20));
    assert_int_equal(game_page('A')->timer.times.penalty, 100);
    assert_string_equal(game_board(), "1 A 10 20:00");
    game_end();
}

TEST(a_time_is_at_least_a_second_and_at_most_a_year)
{
    game_begin(RALLY, "AB");
    run('A', AT(9, 0), AT(9, 0));
    run('B', AT(9, 0), AT(9, 0) + 400 * DAY);
    assert_string_equal(game_board(), "1 A 110 0:01, 2 B 110 525600:00");
    game_end();
}

TEST(a_player_from_before_the_timer_has_no_start_and_its_removal_keeps_times)
{
    game_begin(GAME_HEAD COURSE, "AB");
    game_find('A', "hill", AT(8, 0));
    game_wait(AT(8, 30));
    game_publish(TRAIL);
    game_find('A', "pond", AT(9, 0));
    assert_outcome(finish('A', AT(9, 1)), "found");
    run('B', AT(9, 2), AT(9, 22));
    game_wait(AT(9, 30));
    game_publish(GAME_HEAD COURSE);
    game_find('B', "pond", AT(9, 31));
    assert_string_equal(game_board(), "1 B 115 20:00, 2 A 15");
    game_end();
}

/* Each player has room for 128 rows, beyond 4096 for the hunt in a range. */
TEST(a_claim_whose_timer_has_no_room_is_full_and_stores_nothing)
{
    game_begin(RALLY, "AC");
    game_find('C', "go", AT(9, 0));
    game_wait(AT(10, 0));
    int64_t start_ms = AT(8, 0);
    while (game_repair('C', start_ms, 0).status == STATUS_OK)
        start_ms++;
    assert_int_equal(engine_hunt_usage(game_engine('C'), 0, RESOURCE_ATTEMPTS), 4096 + 2 * 128);
    assert_outcome(game_claim('A', "go", AT(10, 0)), "full");
    assert_outcome(finish('C', AT(10, 0)), "full");
    game_find('C', "hill", AT(10, 0));
    assert_string_equal(game_open('A'), "go /4");
    assert_string_equal(game_board(), "1 C 10");
    game_end();
}

/* --- Pauses */

TEST(a_pause_after_an_offline_finish_is_not_subtracted)
{
    game_begin(RALLY, "A");
    game_find('A', "go", AT(9, 0));
    game_wait(AT(9, 30));
    game_pause();
    game_resume(AT(9, 40), true);
    assert_outcome(game_answer('A', "home", "tea", AT(9, 20)), "found");
    assert_string_equal(game_board(), "1 A 100 20:00");
    game_end();
}

TEST(the_pause_in_force_postpones_the_cutoff_and_counts_for_a_repair)
{
    game_begin(LIMITED, "A");
    game_find('A', "go", AT(9, 0));
    game_wait(AT(9, 8));
    game_pause();
    game_wait(AT(10, 0));
    assert_false(game_page('A')->timer.cut_off);
    assert_int_equal(game_repair('A', 0, AT(9, 50)).timer.times.paused_ms, 42 * MINUTE);
    assert_string_equal(game_board(), "1 A 100 8:00");
    game_end();
}

TEST(only_the_newest_sixteen_pauses_are_subtracted)
{
    game_begin(RALLY, "A");
    game_find('A', "go", AT(9, 0));
    for (int i = 0; i <= TIMER_PAUSES_MAX; i++) {
        game_wait(AT(9, 2 * i));
        game_pause();
        game_resume(AT(9, 2 * i + 1), false);
        (void)game_merge();
    }
    assert_outcome(finish('A', AT(10, 0)), "found");
    assert_string_equal(game_board(), "1 A 100 44:00");
    game_end();
}

/* --- Repairs */

TEST(a_repair_voids_the_finish_and_grants_it_anew_only_once)
{
    game_begin(LIMITED, "A");
    run('A', AT(9, 0), AT(9, 12));
    assert_int_equal(game_page('A')->score, 50);
    assert_false(game_repair('A', AT(9, 3), 0).receipt.replayed);
    const uint64_t digest = engine_digest(game_engine('A'));
    assert_true(game_repair('A', AT(9, 3), 0).receipt.replayed);
    assert_true(game_repair('A', AT(9, 3), AT(9, 12)).receipt.replayed);
    assert_int_equal(engine_digest(game_engine('A')), digest);
    assert_string_equal(game_board(), "1 A 110 9:00");

    struct engine_event_position positions[8];
    struct engine_events events = {.types = HUNT_EVENTS_ALL,
                                   .before = UINT64_MAX,
                                   .looks = 100,
                                   .capacity = 8,
                                   .positions = positions};
    static const struct {
        int32_t points;
        uint32_t seconds;
    } expected[] = {{0, 0}, {10, 0}, {40, 720}, {-40, 0}, {100, 540}};
    engine_first_events(game_engine('A'), &events);
    assert_int_equal(events.count, 5);
    for (uint32_t i = 0; i < events.count; i++) {
        struct hunt_event_texts texts;
        struct hunt_event event;
        engine_read_event(game_engine('A'), &positions[i], &texts, &event);
        assert_int_equal(event.points, expected[i].points);
        assert_int_equal(event.elapsed_s, expected[i].seconds);
    }
    struct engine_audit notices[ENGINE_NOTICES_MAX];
    const struct player_id player = game_player('A');
    assert_int_equal(engine_notices(game_engine('A'), 0, &player, notices), 1);
    assert_int_equal(notices[0].kind, CORRECTION_TIME);
    assert_int_equal(notices[0].start_ms, AT(9, 3));
    assert_int_equal(notices[0].finish_ms, AT(9, 12));
    game_end();
}

TEST(a_repaired_start_stays_whatever_arrives_later)
{
    game_begin(TRAIL, "A");
    game_wait(AT(9, 20));
    assert_int_equal(game_repair('A', AT(9, 10), 0).status, STATUS_OK);
    assert_outcome(game_deliver('A', "hill", AT(9, 0)), "found");
    assert_outcome(finish('A', AT(9, 30)), "found");
    assert_string_equal(game_board(), "1 A 110 20:00");
    game_end();
}

TEST(a_repair_keeps_the_cost_of_wrong_answers_before_the_finish)
{
    game_begin(RALLY, "A");
    game_find('A', "go", AT(9, 0));
    for (int i = 0; i < 3; i++) {
        game_wait(AT(9, 10 + i));
        assert_outcome(
            game_answer('A', "home", (const char *[]){"cake", "chai", "rum"}[i], game.now_ms),
            "nothing");
    }
    assert_int_equal(game_repair('A', 0, AT(9, 11)).score, 93);
    assert_int_equal(game_repair('A', AT(9, 1), 0).score, 93);
    assert_string_equal(game_board(), "1 A 93 10:00");
    game_end();
}

TEST(a_repair_after_an_edit_replaces_the_old_finish_and_the_find_of_the_new_one)
{
    game_begin(RALLY, "A");
    run('A', AT(9, 0), AT(9, 30));
    game_wait(AT(10, 0));
    game_publish(GAME_HEAD COURSE "timer: {start: go, finish: hill}\n");
    assert_int_equal(game_repair('A', 0, AT(9, 30)).score, 10);
    assert_string_equal(game_board(), "1 A 10 30:00");
    struct engine_audit notices[ENGINE_NOTICES_MAX];
    const struct player_id player = game_player('A');
    assert_int_equal(engine_notices(game_engine('A'), 0, &player, notices), 1);
    game_end();
}

TEST(corrections_that_would_bypass_the_timer_are_refused)
{
    game_begin(RALLY, "A");
    game_find('A', "go", AT(9, 0));
    game_wait(AT(9, 30));
    const uint64_t digest = engine_digest(game_engine('A'));
    assert_int_equal(game_repair('A', 0, AT(9, 30) + 1).refusal, GRANT_FUTURE_TIME);
    assert_int_equal(game_repair('A', INT64_MAX, INT64_MAX).refusal, GRANT_FUTURE_TIME);
    assert_int_equal(game_repair('A', 0, AT(8, 59)).refusal, GRANT_REVERSED_TIMES);
    assert_int_equal(game_repair('B', AT(9, 0), 0).status, STATUS_NOT_FOUND);
    const struct correction refused[] = {{.kind = CORRECTION_VOID, .seq = 1},
                                         {.kind = CORRECTION_GRANT, .key = {"go"}},
                                         {.kind = CORRECTION_GRANT, .key = {"home"}}};
    for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++)
        assert_int_equal(game_correct('A', refused[i]).refusal, GRANT_TIMED);
    assert_int_equal(engine_digest(game_engine('A')), digest);
    game_publish(GAME_HEAD COURSE);
    assert_int_equal(game_repair('A', AT(9, 0), 0).refusal, GRANT_NO_TIMER);
    game_end();
}

TEST(a_banned_players_repair_reaches_the_board_with_the_unban)
{
    game_begin(RALLY, "A");
    game_wait(AT(10, 0));
    (void)game_correct('A', (struct correction){.kind = CORRECTION_BAN});
    assert_int_equal(game_repair('A', AT(9, 0), AT(9, 7)).status, STATUS_OK);
    assert_string_equal(game_board(), "");
    (void)game_correct('A', (struct correction){.kind = CORRECTION_UNBAN});
    assert_string_equal(game_board(), "1 A 100 7:00");
    game_end();
}

/* --- Boards */

TEST(a_frozen_board_ignores_later_finishes_and_repairs_but_follows_divisions)
{
    game_begin(RALLY FROZEN, "AB");
    run('A', AT(9, 0), AT(9, 30));
    game_find('B', "go", AT(9, 50));
    game_find('B', "hill", AT(9, 51));
    assert_outcome(finish('B', AT(10, 5)), "found");
    assert_int_equal(game_repair('A', AT(9, 20), 0).status, STATUS_OK);
    assert_string_equal(game_print(game_frozen_hunt()), "1 A 110 30:00, 2 B 10");
    assert_int_equal(game_set_division('B', "youth"), STATUS_OK);
    assert_string_equal(game_print(game_frozen_hunt()), "1 A 110 30:00, 2 B 10 youth 1");
    assert_string_equal(game_board(), "1 A 110 10:00, 2 B 110 15:00 youth 1");
    game_end();
}

TEST(with_shared_ties_times_decide_no_rank)
{
    game_begin(RALLY "ties: shared\n", "");
    game_join('A', "youth");
    game_join('B', "youth");
    run('A', AT(9, 0), AT(9, 30));
    run('B', AT(10, 0), AT(10, 20));
    assert_string_equal(game_board(), "1 B 110 20:00 youth 1, 1 A 110 30:00 youth 1");
    game_end();
}

/* Range 0 has more equal finishers than its list of candidates holds. */
TEST(an_erasure_moves_a_player_among_equal_times_into_the_top_list_and_out_of_it)
{
    enum { FIRST = 10, END = FIRST + 2 * (2 * BOARD_TOP + 20) };
    game_begin(RALLY FROZEN, "");
    game_wait(AT(9, 30));
    for (unsigned player = FIRST; player < END; player += 2) {
        game_join(player, "all");
        assert_int_equal(game_repair(player, AT(9, 0), AT(9, 10)).status, STATUS_OK);
    }
    game_wait(AT(10, 0));
    (void)game_merge();
    game_erase(END - 2, 0);
    game_erase(FIRST, END);
    const struct global_hunt *frozen = game_frozen_hunt();
    const struct global_hunt *hunts[] = {frozen, global_board_hunt(game.board, 0)};
    const struct player_id entered = game_player(0), left = game_player(END);
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(hunts[i]->entry_count, BOARD_TOP);
        assert_ptr_equal(global_hunt_entry(hunts[i], &entered), &hunts[i]->entries[0]);
        assert_null(global_hunt_entry(hunts[i], &left));
        assert_int_equal(hunts[i]->entries[BOARD_TOP - 1].rank, 1);
        assert_int_equal(hunts[i]->entries[BOARD_TOP - 1].division_rank, 1);
    }
    game_end();
}

/* --- Divisions */

TEST(only_the_first_join_and_the_organiser_set_a_division)
{
    game_begin(GAME_HEAD COURSE, "B");
    game_join('A', "sales");
    game_join('A', "depot");
    game_join('B', "depot");
    game_find('A', "hill", AT(9, 0));
    game_find('B', "pond", AT(9, 0));
    assert_string_equal(game_board(), "1 A 10 sales 1, 2 B 5");
    assert_int_equal(game_set_division('B', "sales"), STATUS_OK);
    assert_string_equal(game_board(), "1 A 10 sales 1, 2 B 5 sales 2");
    assert_int_equal(game_set_division('A', ""), STATUS_OK);
    assert_string_equal(game_board(), "1 A 10, 2 B 5 sales 1");
    assert_int_equal(game_set_division('C', "sales"), STATUS_NOT_FOUND);
    assert_int_equal(game_set_division('A', "Not an id"), STATUS_INVALID);
    game_end();
}

TEST(every_listed_player_can_have_another_division_and_an_unlisted_one_has_no_rank)
{
    game_begin(GAME_HEAD COURSE, "");
    struct name id;
    for (unsigned player = 0; player <= BOARD_TOP; player++) {
        (void)snprintf(id.text, sizeof id.text, "%063u", player);
        game_join(player, id.text);
        game_find(player, "hill", AT(9, 0) + player);
    }
    const struct global_hunt *hunt = global_board_hunt(game_merge(), 0);
    for (unsigned player = 0; player <= BOARD_TOP; player++) {
        const struct player_id own = game_player(player);
        id = engine_division(game_engine(player), 0, &own);
        assert_int_equal(atoi(id.text), player);
        assert_int_equal(global_hunt_division_rank(hunt, &own, &id), player < BOARD_TOP);
    }
    game_end();
}

/* --- Timed stations */

TEST(a_page_has_the_next_32_openings_and_counts_the_missed_stations)
{
    static char file[8192];
    char *end = stpcpy(file, GAME_HEAD "closes_at: 2027-12-01T10:38:00Z\ntreasures:\n");
    for (int i = 40; i-- > 0;)
        end += sprintf(end,
                       "- {id: d%d, code: C%d, points: 1, window: {from: 2027-12-01T10:%02d:00Z, "
                       "to: 2027-12-01T10:%02d:00Z}}\n",
                       i, i, i, i + 1);
    (void)stpcpy(end, "- {id: x, code: X, points: 1, requires: [d39], window: {from: "
                      "2027-12-01T10:00:30Z}}\n");
    game_begin(file, "A");
    assert_int_equal(game_page('A')->upcoming_count, UPCOMING_MAX);
    for (int i = 0; i < UPCOMING_MAX; i++)
        assert_int_equal(game_page('A')->upcoming_ms[i], AT(10, i));
    game_find('A', "d2", AT(10, 2));
    game_wait(AT(10, 35));
    assert_string_equal(game_open('A'), "d35 /6");
    assert_int_equal(game_page('A')->missed, 34);
    assert_int_equal(game_page('A')->upcoming_count, 2);
    game_end();
}

static void assert_drop(int64_t at_ms, int64_t drop_ms, uint32_t points)
{
    const struct player_id player = game_player('A');
    const struct engine_offer offer =
        engine_offer(game_engine('A'), 0, &player, 0, hlc_from_us((uint64_t)at_ms * 1000));
    assert_int_equal(offer.drop_ms, drop_ms);
    assert_int_equal(offer.drop_points, points);
}

TEST(an_offer_names_the_next_fall_in_value_while_there_is_one)
{
    game_begin(GAME_HEAD "treasures:\n- {id: a, code: A, points: 10, window: {from: "
                         "2027-12-01T09:00:00Z}, decay: {per_ms: 3600000, points: 4, floor: 3, "
                         "delay_ms: 600000}}\n",
               "A");
    assert_drop(AT(9, 0), AT(10, 10), 4);
    assert_drop(AT(10, 10) - 1, AT(10, 10), 4);
    assert_drop(AT(10, 10), AT(11, 10), 3);
    assert_drop(AT(11, 10), 0, 0);
    game_end();
}

TEST(an_extending_resume_moves_an_open_ended_window_and_its_tips)
{
    game_begin(GAME_HEAD "treasures:\n- {id: a, code: A, points: 10, window: {from: "
                         "2027-12-01T09:00:00Z}, tips: [{text: Up, delay_ms: 600000}]}\n",
               "A");
    game_wait(AT(8, 0));
    game_pause();
    game_resume(AT(8, 30), true);
    assert_outcome(game_claim('A', "a", AT(9, 29)), "closed");
    assert_outcome(game_tip('A', "a", AT(9, 39)), "closed");
    assert_outcome(game_tip('A', "a", AT(9, 40)), "revealed");
    game_find('A', "a", AT(9, 0) + 300 * DAY);
    game_end();
}

TEST(granted_prerequisites_count_for_any_n_but_pending_and_voided_ones_do_not)
{
    game_begin(GAME_HEAD
               "treasures:\n- {id: a, code: A, points: 1}\n- {id: b, code: B, points: 1}\n"
               "- {id: cup, code: C, points: 1, supply: 1}\n"
               "- {id: end, code: E, points: 1, requires: [a, b, cup], requires_any: 2}\n",
               "A");
    game_find('A', "a", AT(9, 0));
    assert_outcome(game_claim('A', "cup", AT(9, 0)), "pending");
    assert_string_equal(game_open('A'), "b /2");
    (void)game_correct('A', (struct correction){.kind = CORRECTION_GRANT, .key = {"b"}});
    assert_string_equal(game_open('A'), "end /1");
    assert_int_equal(void_seq('A', 1), STATUS_OK);
    assert_outcome(game_claim('A', "end", AT(9, 0)), "nothing");
    game_end();
}
