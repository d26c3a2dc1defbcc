/* Five kinds of hunt, each played from its file to its final ranking. */
#include "tests/unit/node/hunts/timed_game.h"

TEST(in_a_rally_the_fastest_team_wins_whenever_it_started)
{
    game_begin(GAME_HEAD "timer: {start: go, finish: home}\n"
                         "timing: player\n"
                         "claim_ttl_ms: 14400000\n"
                         "treasures:\n"
                         "  - {id: go, code: K7QXM2PL, points: 0}\n"
                         "  - {id: tree, answers: oak, points: 10}\n"
                         "  - {id: home, code: RA4T9WQM, points: 0}\n",
               "ABCD");
    game_find('A', "go", AT(9, 0));
    game_find('D', "go", AT(9, 10));
    game_find('D', "tree", AT(9, 11));
    game_find('B', "go", AT(9, 20));
    game_find('A', "tree", AT(9, 30));
    game_find('B', "tree", AT(9, 40));
    game_find('A', "home", AT(9, 50));
    game_find('C', "go", AT(10, 20));
    game_wait(AT(10, 30));
    assert_outcome(game_deliver('B', "home", AT(10, 0)), "found");
    game_find('C', "tree", AT(10, 40));
    game_wait(AT(10, 50));
    game_pause();
    game_resume(AT(11, 0), false);
    game_find('C', "home", AT(11, 10));
    assert_string_equal(game_board(), "1 B 10 40:00, 1 C 10 40:00, 3 A 10 50:00, 4 D 10");
    assert_int_equal(game_page('B')->timer.lag_ms, 30 * MINUTE);
    assert_int_equal(game_page('C')->timer.times.paused_ms, 10 * MINUTE);
    game_end();
}

TEST(on_a_trail_an_earlier_visitor_does_not_win_the_tie)
{
    game_begin("hunt: h\nplane: flat\njoin: {code: HAFEN-K7QX-M2PL, max: 100, open: true}\n"
               "timer: {finish: exit}\n"
               "treasures:\n"
               "  - {id: mask, code: K7QXM2PL, points: 10}\n"
               "  - {id: exit, code: RA4T9WQM, points: 0}\n",
               "AB");
    game_find('A', "mask", AT(10, 0));
    game_find('A', "exit", AT(10, 45));
    game_find('B', "mask", AT(15, 0) + 4 * DAY);
    game_find('B', "exit", AT(15, 30) + 4 * DAY);
    assert_string_equal(game_board(), "1 B 10 30:00, 2 A 10 45:00");
    game_end();
}

TEST(in_score_orienteering_each_started_minute_beyond_the_limit_costs_points)
{
    game_begin(GAME_HEAD "timer: {start: go, finish: home, limit_ms: 3600000, penalty: 10, "
                         "cutoff_ms: 5400000}\n"
                         "timing: player\n"
                         "claim_ttl_ms: 14400000\n"
                         "treasures:\n"
                         "  - {id: go, code: K7QXM2PL, points: 0}\n"
                         "  - {id: hill, code: T4KD7HNB, points: 100}\n"
                         "  - {id: pond, code: W8ZC3FJE, points: 50}\n"
                         "  - {id: home, code: RA4T9WQM, points: 1000}\n",
               "ABCD");
    for (unsigned runner = 'A'; runner <= 'D'; runner++)
        game_find(runner, "go", AT(9, 0));
    for (unsigned runner = 'A'; runner <= 'D'; runner++) {
        game_find(runner, "hill", AT(9, 30));
        if (runner != 'B')
            game_find(runner, "pond", AT(9, 30));
    }
    game_find('B', "home", AT(10, 0));
    const struct result afterwards = game_claim('B', "pond", AT(10, 1));
    assert_outcome(afterwards, "ended");
    assert_int_equal(afterwards.why, WHY_FINISHED);
    game_find('A', "home", AT(10, 2) + SECOND);
    game_find('C', "home", AT(10, 5));
    const struct result too_late = game_claim('D', "home", AT(10, 30) + SECOND);
    assert_outcome(too_late, "ended");
    assert_int_equal(too_late.why, WHY_CUTOFF);
    assert_string_equal(game_board(), "1 A 1120 62:01, 2 B 1100 60:00, 3 C 1100 65:00, 4 D 150");
    assert_int_equal(game_page('A')->timer.times.penalty, 30);
    game_end();
}

static void play_company(void)
{
    game_begin(GAME_HEAD "divisions: [{id: sales, title: Sales}, {id: depot, title: Depot}]\n"
                         "treasures:\n"
                         "  - {id: roof, code: K7QXM2PL, points: 20}\n"
                         "  - {id: yard, code: RA4T9WQM, points: 10}\n",
               "");
    game_join('A', "sales");
    game_join('B', "depot");
    game_join('C', "sales");
    game_find('C', "yard", AT(9, 0));
    game_find('B', "roof", AT(9, 0));
    game_find('A', "roof", AT(9, 0));
    game_find('A', "yard", AT(9, 0));
    assert_string_equal(game_board(), "1 A 30 sales 1, 2 B 20 depot 1, 3 C 10 sales 2");
}

TEST(in_a_company_an_erased_team_keeps_its_rank_in_its_division)
{
    play_company();
    game_erase('A', 'Y');
    assert_string_equal(game_board(), "1 Y 30 sales 1, 2 B 20 depot 1, 3 C 10 sales 2");
    game_end();
}

TEST(in_a_company_a_banned_team_loses_its_rank_in_its_division)
{
    play_company();
    assert_int_equal(game_correct('A', (struct correction){.kind = CORRECTION_BAN}).status,
                     STATUS_OK);
    assert_string_equal(game_board(), "1 B 20 depot 1, 2 C 10 sales 1");
    game_end();
}

TEST(in_a_calendar_a_tip_waits_and_one_door_opens_the_finale)
{
    game_begin(
        GAME_HEAD
        "treasures:\n"
        "  - {id: d1, answers: star, points: 10, window: {from: \"2027-12-01T06:00:00Z\"},\n"
        "     decay: {per_ms: 3600000, points: 1},\n"
        "     tips: [{text: Above, cost: 2, delay_ms: 7200000}]}\n"
        "  - {id: d2, answers: bell, points: 10, window: {from: \"2027-12-02T06:00:00Z\"}}\n"
        "  - {id: finale, answers: sleigh, points: 50, requires: [d1, d2], requires_any: 1}\n",
        "ABC");
    game_find('A', "d1", AT(6, 30));
    game_find('A', "finale", AT(6, 31));
    assert_outcome(game_tip('B', "d1", AT(7, 59)), "closed");
    assert_outcome(game_tip('B', "d1", AT(8, 0)), "revealed");
    game_find('B', "d1", AT(8, 30));
    assert_outcome(game_claim('C', "finale", AT(9, 0)), "nothing");
    assert_string_equal(game_board(), "1 A 60, 2 B 6");
    const struct player_id last = game_player('C');
    assert_int_equal(global_board_rank(game.board, 0, 0, &last), 3);
    game_end();
}
