/* tests/sim/cluster/step/hunts/test_results.c -- Prizes, closing times and final boards while a
 * hunt changes, and some ranges or nodes have not heard of it. */
#include "tests/sim/lib/late_leader.h"

TEST_FIXTURE(NULL, scenario_end);

static int64_t now_ms(void)
{
    return (int64_t)((SIM_START_US + sim->now_us) / 1000);
}

static void run_until_ms(int64_t ms)
{
    assert_true(now_ms() <= ms);
    sim_run(sim, (uint32_t)(ms - now_ms()));
}

/* --- Supplies --------------------------------------------------------------------------------- */

static void claim_prize(uint32_t range, uint32_t players, uint32_t version)
{
    for (uint32_t player = 0; player < players; player++) {
        const struct result result = claim_in(PLAY_HUNT, range, player, PLAY_RARE);
        assert_int_equal(OUTCOME_PENDING, result.outcome);
        assert_int_equal(version, result.definition_version);
    }
}

static void assert_winners(uint32_t supply)
{
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(supply, play_assert_earliest_won(&play, PLAY_RARE, supply));
    assert_int_equal(0, sim->error_count);
}

static void publish_behind_the_late_range(struct definition *before, struct definition *after)
{
    begin_with(before);
    cut_a_leader_off_from_the_system();
    start_publishing(after, true);
    run_until_in_force(PLAY_HUNT);
}

TEST(a_lowered_supply_governs_a_range_that_has_not_heard_of_it)
{
    publish_behind_the_late_range(play_hunt(5), play_hunt(1));
    /* No ledger of the claims' epoch announces it any more. */
    sim_run(sim, 5 * EPOCH_MS);
    claim_prize(late_range, 4, 1);
    assert_winners(1);
}

TEST(a_raised_supply_goes_to_the_earliest_claims_of_a_range_that_has_not_heard_of_it)
{
    publish_behind_the_late_range(play_hunt(1), play_hunt(3));
    claim_prize(late_range, 3, 1);
    claim_prize(prompt_range, 2, 2);
    assert_winners(3);
}

TEST(a_removed_prize_is_not_awarded_and_the_late_range_plays_on)
{
    struct definition *without = play_hunt(1);
    without->treasures[PLAY_RARE].id = (struct name){"plain"};
    without->treasures[PLAY_RARE].supply = 0;
    publish_behind_the_late_range(play_hunt(1), without);
    const uint64_t epoch = sim_epoch(sim);
    claim_prize(late_range, 1, 1);
    let_the_leader_hear();
    assert_int_equal(2, claim_in(PLAY_HUNT, late_range, 1, PLAY_OWN).definition_version);
    assert_int_equal(epoch, sim_epoch(sim));
    play_settle(&play, epoch);
    assert_int_equal(OUTCOME_LOST, play_receipt(&play, &play.sent[0]).outcome);
}

TEST(a_supply_is_announced_if_an_amendment_replaces_its_version_before_its_epoch)
{
    begin_with(play_hunt(5));
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    const uint64_t epoch = publish(play_hunt(1), false)->active_from_epoch;
    struct definition *amended = play_hunt(1);
    amended->has_closes_at = true;
    amended->closes_at_ms = now_ms() + 60000;
    assert_int_equal(epoch, publish(amended, false)->active_from_epoch);
    assert_int_equal(2, hunt_newest_active(system_hunt(PLAY_HUNT))->amendment.base);
    run_until_in_force(PLAY_HUNT);
    claim_prize(0, 3, 3);
    assert_winners(1);
}

static void restart_from_snapshots(void)
{
    for (uint32_t node = 0; node < 3; node++)
        sim_restart_with_snapshots(sim, node, 1);
    sim_settle(sim);
    sim_run(sim, 3 * EPOCH_MS);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_true(disk_find(&sim->nodes[0].disk, range)->compacted > 0);
    play_power_off(&play);
    play_power_on(&play);
}

TEST(the_settled_supplies_survive_a_snapshot)
{
    begin_with(play_hunt(2));
    restart_from_snapshots();
    claim_prize(0, 3, 1);
    assert_winners(2);
}

/* --- Final boards ----------------------------------------------------------------------------- */

static struct definition *closing_hunt(int64_t closes_at_ms)
{
    struct definition *hunt = play_hunt(1);
    hunt->has_closes_at = true;
    hunt->closes_at_ms = closes_at_ms;
    return hunt;
}

/* Starts a cluster whose hunt ends in the middle of an epoch, some seconds later. */
static int64_t begin_closing(void)
{
    begin_with(play_hunt(1));
    const int64_t end_ms = (int64_t)(sim_epoch(sim) + 6) * EPOCH_MS + EPOCH_MS / 2;
    play_define(&play, closing_hunt(end_ms));
    run_until_in_force(PLAY_HUNT);
    return end_ms;
}

static bool is_final(uint32_t node)
{
    uint64_t epoch;
    assert_true(merge_complete(cluster_merge(core(node)), &epoch));
    struct global_board *board = cluster_board(core(node), epoch);
    const bool final = cluster_board_final(core(node), board, PLAY_HUNT);
    global_board_release(board);
    return final;
}

static void assert_not_final_until(int64_t ms)
{
    for (; now_ms() < ms; sim_run(sim, 50)) {
        for (uint32_t node = 0; node < 3; node++)
            assert_false(is_final(node));
    }
}

static void await_final(void)
{
    SIM_POLL(sim, is_final(0) && is_final(1) && is_final(2), 4 * EPOCH_MS, 10);
}

TEST(a_node_that_has_missed_an_extension_calls_no_board_final)
{
    const int64_t end_ms = begin_closing(), later_ms = end_ms + 8 * EPOCH_MS;
    cut_a_leader_off_from_the_system();
    start_publishing(closing_hunt(later_ms), true);
    assert_not_final_until(later_ms - EPOCH_MS);
    assert_int_equal(OUTCOME_FOUND, claim_in(PLAY_HUNT, prompt_range, 0, PLAY_OWN).outcome);
    let_the_leader_hear();
    assert_not_final_until(later_ms);
    await_final();
}

TEST(a_node_that_has_missed_a_pause_calls_no_board_final)
{
    const int64_t end_ms = begin_closing();
    cut_a_leader_off_from_the_system();
    (void)command(HUNT_PAUSE, false);
    assert_not_final_until(end_ms + 4 * EPOCH_MS);
    let_the_leader_hear();
    (void)command(HUNT_RESUME, false);
    await_final();
}

TEST(no_board_is_final_while_a_range_has_missed_the_end)
{
    begin_with(play_hunt(1));
    cut_a_leader_off_from_the_system();
    start_publishing(closing_hunt(now_ms()), true);
    assert_not_final_until(now_ms() + 5 * EPOCH_MS);
    assert_int_equal(OUTCOME_FOUND, claim_in(PLAY_HUNT, late_range, 0, PLAY_OWN).outcome);
    let_the_leader_hear();
    await_final();
}

TEST(a_board_becomes_final_without_the_system_group)
{
    const int64_t end_ms = begin_closing();
    sim->silent_group = GROUP_SYSTEM;
    assert_not_final_until(end_ms);
    await_final();
}

TEST(a_board_is_final_only_once_it_counts_the_last_award)
{
    const int64_t end_ms = begin_closing();
    run_until_ms(end_ms - 100);
    claim_prize(0, 1, 2);
    SIM_AWAIT(sim, is_final(0), 4 * EPOCH_MS);
    uint64_t epoch;
    assert_true(merge_complete(cluster_merge(core(0)), &epoch));
    assert_int_equal(epoch, play_receipt(&play, &play.sent[0]).final_epoch);
}

/* Publishes a version just before an epoch closes, and returns whether that epoch's board is final.
 */
static bool stays_final_with(struct definition *hunt)
{
    play_run_before_end(&play, 200);
    play_define(&play, hunt);
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    sim_run(sim, 200);
    assert_true(sim_epoch(sim) < sim->defined.active_from_epoch);
    return is_final(0);
}

TEST(a_waiting_version_withdraws_the_flag_only_if_it_can_change_the_result)
{
    const int64_t end_ms = begin_closing();
    run_until_ms(end_ms);
    await_final();
    assert_true(stays_final_with(closing_hunt(end_ms - 1)));
    run_until_in_force(PLAY_HUNT);
    struct definition *reordered = closing_hunt(end_ms);
    reordered->ties = TIES_SHARED;
    assert_false(stays_final_with(reordered));
    await_final();
}

/* --- Closing times ---------------------------------------------------------------------------- */

static struct result resend(struct play_sent *sent)
{
    (void)play_send(&play, sent);
    sim_run(sim, 30);
    return *play_answer(&play, sent);
}

TEST(an_earlier_end_applies_once_it_is_confirmed)
{
    begin_with(play_hunt(1));
    assert_int_equal(0, publish(closing_hunt(now_ms()), false)->missing_count);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_equal(OUTCOME_ENDED, claim_in(PLAY_HUNT, range, 0, PLAY_RARE).outcome);
    assert_true(sim_epoch(sim) < sim->defined.active_from_epoch);
}

TEST(an_earlier_end_accepts_late_claims_at_once_but_gives_them_no_prize)
{
    begin_with(play_hunt(1));
    struct definition *hunt = closing_hunt(now_ms());
    hunt->late_ms = 60000;
    assert_int_equal(0, publish(hunt, false)->missing_count);
    const enum outcome expected[] = {[PLAY_RARE] = OUTCOME_CLOSED, [PLAY_OWN] = OUTCOME_FOUND};
    for (int treasure = PLAY_RARE; treasure <= PLAY_OWN; treasure += PLAY_OWN) {
        struct play_sent *sent = play_next_claim(&play, 0, 0, (uint16_t)treasure);
        sent->action.time_ms = now_ms() - 1000;
        assert_int_equal(expected[treasure], resend(sent).outcome);
    }
    assert_true(sim_epoch(sim) < sim->defined.active_from_epoch);
}

TEST(a_claim_in_added_time_waits_for_the_version_and_keeps_its_seq)
{
    const int64_t end_ms = begin_closing();
    assert_int_equal(OUTCOME_FOUND, claim_in(PLAY_HUNT, 0, 0, PLAY_OWN).outcome);
    run_until_ms(end_ms - 100);
    assert_int_equal(0, publish(closing_hunt(end_ms + 60000), false)->missing_count);
    run_until_ms(end_ms + 10);
    struct play_sent *sent = play_next_claim(&play, 0, 0, PLAY_OWN + 1);
    const struct result held = resend(sent);
    assert_int_equal(OUTCOME_NOT_OPEN, held.outcome);
    assert_int_equal(WHY_PAUSED, held.why);
    run_until_in_force(PLAY_HUNT);
    assert_int_equal(OUTCOME_FOUND, resend(sent).outcome);
}

/* --- Players after the end -------------------------------------------------------------------- */

static struct player_command_result execute(struct player_command command)
{
    play_submit_player_command(&play, 0, &command);
    SIM_AWAIT(sim, sim->answer_request_id == play.request_id, 1000);
    assert_int_equal(STATUS_OK, sim->answer.status);
    return sim->answer.done;
}

static struct player_command joining(uint32_t player, const char *name, bool by_admin)
{
    struct player_command command = {
        .kind = RECORD_ENTER, .player = play.players[0][player], .by_admin = by_admin};
    command.bytes = ENTER_NAME_AT + (uint32_t)strlen(name);
    memcpy(command.body + ENTER_NAME_AT, name, strlen(name));
    return command;
}

TEST(only_an_organiser_adds_or_names_a_player_after_the_end)
{
    const int64_t end_ms = begin_closing();
    assert_int_equal(STATUS_OK, execute(joining(0, "", false)).status);
    run_until_ms(end_ms);
    assert_int_equal(STATUS_ENDED, execute(joining(1, "Stranger", false)).status);
    const struct player_command_result again = execute(joining(0, "Late name", false));
    assert_int_equal(1, again.generation);
    assert_string_equal("", again.name.text);
    struct player_command naming = play_naming(&play.players[0][0], "Renamed");
    naming.generation = 1;
    assert_int_equal(STATUS_ENDED, execute(naming).status);
    const struct result result = claim_in(PLAY_HUNT, 0, 2, PLAY_OWN);
    assert_int_equal(OUTCOME_ENDED, result.outcome);
    assert_int_equal(2, result.definition_version);
    assert_false(result_consumes_seq(&result));
    assert_int_equal(1, engine_players(play_leading(&play, 0)));
    assert_int_equal(0, engine_named(play_leading(&play, 0)));

    naming.generation = 0;
    assert_int_equal(STATUS_OK, execute(naming).status);
    assert_int_equal(STATUS_OK, execute(joining(1, "Team", true)).status);
    assert_int_equal(2, engine_named(play_leading(&play, 0)));
}

/* --- Late pauses ------------------------------------------------------------------------------ */

static void start_pausing(void)
{
    sim_event(sim, sim_leader(sim, GROUP_SYSTEM),
              &(struct cluster_event){
                  .kind = EVENT_HUNT,
                  .hunt_command = {.request_id = ++play.request_id, .kind = HUNT_PAUSE}});
}

/* A new player claims in the range. OUTCOME_NOT_OPEN stands for a pause. */
static void assert_claim(uint32_t range, enum outcome outcome)
{
    uint32_t player = 1;
    while (play.seqs[range][player] != 0)
        player++;
    const struct result result = claim_in(PLAY_HUNT, range, player, PLAY_OWN);
    assert_int_equal(outcome, result.outcome);
    assert_int_equal(outcome == OUTCOME_NOT_OPEN ? WHY_PAUSED : WHY_NONE, result.why);
}

static void assert_all_claims(enum outcome outcome)
{
    for (uint32_t range = 0; range < RANGES; range++)
        assert_claim(range, outcome);
}

static bool shows_pause(uint32_t node)
{
    return cluster_hunt_paused(core(node), system_state_hunt(system_of(node), PLAY_HUNT),
                               sim_epoch(sim));
}

static void assert_final_until(int64_t ms)
{
    for (; now_ms() < ms; sim_run(sim, 1)) {
        for (uint32_t node = 0; node < 3; node++) {
            assert_true(is_final(node));
            assert_false(shows_pause(node));
        }
    }
}

/* The system group loses its quorum with a pause in its leader's log, and the board becomes final.
 * Then a follower returns, which can only elect that leader again. */
static void commit_a_pause_after_the_end(void)
{
    const int64_t end_ms = begin_closing();
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    assert_int_equal(STATUS_OK, execute(joining(0, "Foxes", false)).status);
    sim->silent_group = GROUP_SYSTEM;
    start_pausing();
    assert_int_equal(STATUS_UNKNOWN, await_reply(sim->defined_count)->status);
    run_until_ms(end_ms);
    await_final();
    sim->silent_group = SIM_NO_GROUP;
    sim->nodes[(leader + 1) % 3].drops_group = GROUP_SYSTEM;
}

static enum status rename_first_player(void)
{
    struct player_command naming = play_naming(&play.players[0][0], "Renamed");
    naming.generation = 1;
    return execute(naming).status;
}

static void assert_lapsed(void)
{
    const struct hunt *hunt = system_hunt(PLAY_HUNT);
    assert_int_equal(1, hunt->pause.number);
    assert_false(hunt_paused(hunt, sim_epoch(sim)));
    assert_int_equal(2, hunt->newest);
    assert_int_equal(
        1, play_count_records(&play, sim_leader(sim, GROUP_SYSTEM), GROUP_SYSTEM, 1, RECORD_LAPSE));
}

TEST(a_pause_that_commits_after_the_end_lapses_and_the_board_stays_final)
{
    commit_a_pause_after_the_end();
    assert_final_until(now_ms() + 4 * EPOCH_MS);
    assert_lapsed();
    assert_int_equal(STATUS_ENDED, rename_first_player());
    assert_int_equal(STATUS_ENDED, execute(joining(1, "Stranger", false)).status);
    assert_all_claims(OUTCOME_ENDED);
    assert_int_equal(STATUS_INVALID, command(HUNT_RESUME, true)->status);
    assert_final_until(now_ms() + 3 * EPOCH_MS);
}

/* The pause commits at once, but the ranges log it a few milliseconds too late. */
static void pause_at_the_last_moment(void)
{
    run_until_ms(begin_closing() - 1);
    const struct sim_defined *paused = command(HUNT_PAUSE, false);
    assert_int_equal(STATUS_OK, paused->status);
    assert_int_equal(0, paused->missing_count);
}

TEST(an_acknowledged_pause_lapses_too_and_does_not_hold_a_later_extension)
{
    pause_at_the_last_moment();
    await_final();
    assert_final_until(now_ms() + EPOCH_MS);
    assert_lapsed();
    play_define(&play, closing_hunt(now_ms() + 60000));
    run_until_in_force(PLAY_HUNT);
    assert_all_claims(OUTCOME_FOUND);
}

TEST(a_resume_before_the_lapse_extends_the_hunt)
{
    pause_at_the_last_moment();
    const int64_t since_ms = (int64_t)(system_hunt(PLAY_HUNT)->pause.since_us / 1000);
    const int64_t end_ms = hunt_newest_active(system_hunt(PLAY_HUNT))->definition->closes_at_ms;
    const int64_t resumed_ms = (int64_t)command(HUNT_RESUME, true)->active_from_epoch * EPOCH_MS;
    assert_int_equal(resumed_ms + end_ms - since_ms,
                     hunt_newest_active(system_hunt(PLAY_HUNT))->definition->closes_at_ms);
}

TEST(a_pause_that_every_range_has_in_time_holds_the_hunt_beyond_its_end)
{
    const int64_t end_ms = begin_closing();
    assert_int_equal(0, command(HUNT_PAUSE, false)->missing_count);
    assert_not_final_until(end_ms + 3 * EPOCH_MS);
    assert_true(shows_pause(0));
    assert_all_claims(OUTCOME_NOT_OPEN);
    assert_int_equal(STATUS_OK, command(HUNT_RESUME, true)->status);
    run_until_in_force(PLAY_HUNT);
    assert_all_claims(OUTCOME_FOUND);
}

/* Returns after the end, with `late_range` still unaware of the pause. */
static void pause_only_some_ranges_in_time(void)
{
    const int64_t end_ms = begin_closing();
    assert_int_equal(OUTCOME_FOUND, claim_in(PLAY_HUNT, 0, 0, PLAY_OWN).outcome);
    cut_a_leader_off_from_the_system();
    assert_int_not_equal(0, command(HUNT_PAUSE, false)->missing_count);
    assert_not_final_until(end_ms + EPOCH_MS);
}

static void assert_held_only_where_paused_in_time(void)
{
    assert_int_equal(1, range_state_pause(leading(late_range), PLAY_HUNT));
    assert_claim(late_range, OUTCOME_ENDED);
    assert_claim(prompt_range, OUTCOME_NOT_OPEN);
}

TEST(a_pause_that_only_some_ranges_have_in_time_holds_until_a_resume_reopens_all)
{
    pause_only_some_ranges_in_time();
    let_the_leader_hear();
    assert_not_final_until(now_ms() + 3 * EPOCH_MS);
    assert_true(shows_pause(late_node));
    assert_held_only_where_paused_in_time();
    assert_int_equal(0, command(HUNT_PAUSE, false)->missing_count);
    assert_int_equal(STATUS_OK, command(HUNT_RESUME, true)->status);
    run_until_in_force(PLAY_HUNT);
    assert_all_claims(OUTCOME_FOUND);
}

TEST(a_later_end_pauses_the_range_that_had_the_pause_too_late)
{
    pause_only_some_ranges_in_time();
    let_the_leader_hear();
    const int64_t end_ms = now_ms() + 4 * EPOCH_MS;
    play_define(&play, closing_hunt(end_ms));
    run_until_in_force(PLAY_HUNT);
    assert_all_claims(OUTCOME_NOT_OPEN);
    run_until_ms(end_ms);
    assert_all_claims(OUTCOME_NOT_OPEN);
}

static void recover_from_first_node(void)
{
    sim->nodes[late_node].drops_group = SIM_NO_GROUP;
    sim->fate = NULL;
    play_power_off(&play);
    sim_run(sim, EPOCH_MS);
    recover_alone(0, 1, 77);
}

TEST(a_recovery_keeps_each_ranges_own_start_of_a_pause)
{
    pause_only_some_ranges_in_time();
    let_the_leader_hear();
    recover_from_first_node();
    assert_held_only_where_paused_in_time();
}

TEST(a_recovery_does_not_reopen_a_range_that_has_ended_without_the_pause)
{
    pause_only_some_ranges_in_time();
    recover_from_first_node();
    assert_held_only_where_paused_in_time();
}

static struct engine_corrected correct(struct correction correction)
{
    sim_event(sim, sim_leader(sim, 0),
              &(struct cluster_event){
                  .kind = EVENT_CORRECT,
                  .correct = {.request_id = ++play.request_id, .correction = &correction}});
    SIM_AWAIT(sim, sim->answer_request_id == play.request_id, 1000);
    assert_int_equal(STATUS_OK, sim->answer.status);
    return sim->answer.corrected;
}

TEST(a_pause_after_the_end_does_not_keep_a_prize_from_being_passed_on)
{
    const int64_t end_ms = begin_closing();
    claim_prize(0, 2, 2);
    const uint64_t as_of = play_answer(&play, &play.sent[1])->hlc;
    run_until_ms(end_ms);
    await_final();
    assert_int_equal(0, command(HUNT_PAUSE, false)->missing_count);
    (void)correct(
        (struct correction){.kind = CORRECTION_VOID, .player = play.players[0][0], .seq = 1});
    sim_run(sim, 3 * EPOCH_MS);
    const struct correction grant = {
        .kind = CORRECTION_GRANT,
        .player = play.players[0][1],
        .key = hunt_newest_active(system_hunt(PLAY_HUNT))->definition->treasures[PLAY_RARE].id,
        .as_of = as_of};
    assert_int_equal(STATUS_OK, correct(grant).status);
    sim_run(sim, 3 * EPOCH_MS);
    struct board_entry entry;
    assert_true(engine_board_entry(play_leading(&play, 0), PLAY_HUNT, &grant.player, &entry));
    assert_int_equal(PLAY_RARE_POINTS, entry.score);
}
