/* tests/sim/cluster/step/hunts/test_following.c -- Hunt changes that wait for no range: ranges that
 * are lost, leaders that have not heard, and a system group that fails halfway. */
#include "cluster/ranges/version_record.h"
#include "cluster/step/nodes/system.h"
#include "tests/sim/lib/late_leader.h"

#define OTHER 1 /* the number of the second hunt */

static struct definition *other_hunt(uint32_t supply)
{
    struct definition *hunt = play_hunt(supply);
    hunt->hunt = (struct name){"other"};
    return hunt;
}

static void run_until_confirmed(uint16_t hunt)
{
    SIM_AWAIT(sim, hunt_version_confirmed(hunt_newest_active(system_hunt(hunt))),
              2 * FOLLOWING_REPORT_MS_MAX);
}

static bool is_missing(const struct sim_defined *reply, uint32_t range)
{
    for (uint32_t i = 0; i < reply->missing_count; i++) {
        if (reply->missing[i] == range)
            return true;
    }
    return false;
}

TEST_FIXTURE(NULL, scenario_end);

/* --- A lost range ----------------------------------------------------------------------------- */

static uint32_t down[2];

static bool loses_quorum(uint32_t group)
{
    return (replicas_group(core(down[0]), group) != NULL) &&
           (replicas_group(core(down[1]), group) != NULL);
}

static void grow_to_five(struct definition *hunt, uint32_t snapshot_bytes)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, 5, 3, RANGES, EPOCH_MS);
    sim->snapshot_bytes = snapshot_bytes; /* for all but the founder */
    play_begin(&play, hunt);
    play_grow(&play, 5);
    sim_run(sim, 20000);
}

/* Returns true if some ranges would lose their quorum with this pair of nodes, and the system group
 * would not. */
static bool choose_down(uint32_t pair)
{
    assert_in_range(pair, 0, 24);
    down[0] = pair / 5;
    down[1] = pair % 5;
    late_range = prompt_range = RANGES;
    for (uint32_t range = 0; range < RANGES; range++)
        *(loses_quorum(range) ? &late_range : &prompt_range) = range;
    return down[0] != down[1] && !loses_quorum(GROUP_SYSTEM) && late_range < RANGES &&
           prompt_range < RANGES;
}

static void stop_down(void)
{
    sim_off(sim, down[0]);
    sim_off(sim, down[1]);
    sim_run(sim, 5000);
}

static void lose_a_range(struct definition *hunt)
{
    grow_to_five(hunt, 0);
    for (uint32_t pair = 0; !choose_down(pair);)
        pair++;
    stop_down();
}

/* Returns as soon as the range has a leader. */
static void regain_the_range(void)
{
    sim_restart(sim, down[0]);
    sim_restart(sim, down[1]);
    SIM_AWAIT(sim, sim_leader(sim, late_range) != SIM_NO_NODE, 10000);
}

/* Claims in the returned range as a client would, until the claim is judged. */
static struct result claim_until_judged(uint32_t player, uint16_t treasure)
{
    struct play_sent *sent = play_next_claim(&play, late_range, player, treasure);
    for (uint32_t tries = 0; tries < 100; tries++) {
        (void)play_send(&play, sent);
        while (sim_result(sim, sent->request_id, 0) == NULL)
            sim_run(sim, 1);
        if (play_answer(&play, sent)->outcome != OUTCOME_UNAVAILABLE)
            break;
        sim_run(sim, 20);
    }
    return *play_answer(&play, sent);
}

TEST(a_publication_that_needs_every_range_changes_nothing_while_one_is_lost)
{
    lose_a_range(play_hunt(1));
    const uint64_t began_us = sim->now_us;
    const struct sim_defined *reply = publish(play_hunt(2), false);
    assert_int_equal(STATUS_NOT_FOUND, reply->status);
    assert_int_equal(began_us, sim->now_us);
    assert_true(is_missing(reply, late_range) && !is_missing(reply, prompt_range));
    sim_run(sim, 100);
    assert_int_equal(1, system_hunt(PLAY_HUNT)->newest);
}

TEST(a_hunt_is_published_paused_and_resumed_while_a_range_is_lost)
{
    lose_a_range(play_hunt(1));
    const uint64_t began_us = sim->now_us;
    assert_int_equal(STATUS_OK, publish(play_hunt(2), true)->status);
    assert_true(is_missing(&sim->defined, late_range) && !is_missing(&sim->defined, prompt_range));
    assert_int_equal(STATUS_OK, command(HUNT_PAUSE, false)->status);
    assert_int_equal(WHY_PAUSED, claim_in(PLAY_HUNT, prompt_range, 0, PLAY_OWN).why);
    assert_int_equal(STATUS_OK, command(HUNT_RESUME, false)->status);
    assert_true(is_missing(&sim->defined, late_range) && !is_missing(&sim->defined, prompt_range));
    assert_true(sim->now_us - began_us < 1000000);
    run_until_in_force(PLAY_HUNT);
    const struct result result = claim_in(PLAY_HUNT, prompt_range, 1, PLAY_OWN);
    assert_int_equal(OUTCOME_FOUND, result.outcome);
    assert_int_equal(3, result.definition_version);

    assert_true(is_missing(command(HUNT_AWAIT_RANGES, false), late_range));
    assert_false(hunt_version_confirmed(hunt_newest_active(system_hunt(PLAY_HUNT))));
    regain_the_range();
    assert_int_equal(3, claim_until_judged(0, PLAY_OWN).definition_version);
    run_until_confirmed(PLAY_HUNT);
    assert_int_equal(0, command(HUNT_AWAIT_RANGES, false)->missing_count);
}

TEST(a_returning_range_logs_no_name_for_a_hunt_that_came_and_went_meanwhile)
{
    lose_a_range(play_hunt(1));
    assert_int_equal(STATUS_OK, publish(other_hunt(1), true)->status);
    run_until_in_force(OTHER);
    const struct hunt_command deletion = {
        .request_id = ++play.request_id, .kind = HUNT_DELETE, .hunt = OTHER};
    sim_event(sim, sim_leader(sim, GROUP_SYSTEM),
              &(struct cluster_event){.kind = EVENT_HUNT, .hunt_command = deletion});
    sim_run(sim, 3 * EPOCH_MS);
    regain_the_range();
    const uint32_t leader = sim_leader(sim, late_range);
    assert_int_equal(0, range_state_learned(leading(late_range), OTHER));
    assert_int_not_equal(0, system_state_hunt(core(leader)->system, OTHER)->ended_from);
    struct player_command naming = play_naming(&play.players[late_range][0], "late");
    naming.hunt = OTHER;
    play_submit_player_command(&play, leader, &naming);
    assert_int_equal(play.request_id, sim->answer_request_id);
    assert_int_equal(STATUS_NOT_LEADER, sim->answer.done.status);
}

TEST(a_returning_range_accepts_no_claim_during_a_pause_that_it_missed)
{
    lose_a_range(play_hunt(1));
    assert_int_equal(STATUS_OK, command(HUNT_PAUSE, false)->status);
    regain_the_range();
    assert_int_equal(WHY_PAUSED, claim_until_judged(0, PLAY_OWN).why);
}

/* The range misses version 2, and returns with a leader whose system replica was replaced. */
static void regain_a_range_with_an_outdated_leader(void)
{
    /* With a snapshot of the system state, the node can serve before it hears from a peer. */
    grow_to_five(play_hunt(1), 1024);
    for (uint32_t pair = 0; !choose_down(pair) || down[0] == 0 || !system_is_ours(core(down[0]));)
        pair++;
    stop_down();
    sim_run(sim, sim->settings.replace_after_ms + 10000);
    assert_int_equal(STATUS_OK, publish(play_hunt(2), true)->status);
    run_until_in_force(PLAY_HUNT);

    /* The range's third voter knows the version, and would win the election. */
    for (uint32_t node = 0; node < sim->count; node++) {
        if (!sim->nodes[node].off && replicas_group(core(node), late_range) != NULL)
            sim_off(sim, node);
    }
    regain_the_range();
    for (uint32_t tries = 0; sim_leader(sim, late_range) != down[0]; tries++) {
        assert_in_range(tries, 0, 20);
        stop_down();
        regain_the_range();
    }
    assert_true(system_is_ours(core(down[0])));
    assert_int_equal(1, range_state_learned(leading(late_range), PLAY_HUNT));
}

TEST(a_returning_range_waits_for_a_leader_whose_system_replica_was_replaced)
{
    regain_a_range_with_an_outdated_leader();
    assert_int_equal(2, claim_until_judged(0, PLAY_OWN).definition_version);
}

static enum sim_fate lose_system_copies(const struct message *message)
{
    const bool copy = message->kind == MESSAGE_SNAPSHOT && message->snapshot.group == GROUP_SYSTEM;
    return copy ? SIM_LOST : SIM_ARRIVES;
}

TEST(a_returning_range_serves_after_three_seconds_if_the_system_state_does_not_come)
{
    regain_a_range_with_an_outdated_leader();
    sim->fate = lose_system_copies;
    const uint64_t began_us = sim->now_us;
    const struct result result = claim_until_judged(0, PLAY_OWN);
    assert_int_equal(OUTCOME_FOUND, result.outcome);
    assert_int_equal(1, result.definition_version);
    assert_in_range((sim->now_us - began_us) / 1000, 2500, 3500);
}

static struct definition *decaying_hunt(uint32_t supply)
{
    struct definition *hunt = play_hunt(supply);
    hunt->treasures[PLAY_OWN].id = (struct name){"added"};
    hunt->treasures[PLAY_OWN].points = 1000;
    hunt->treasures[PLAY_OWN].decay_per_ms = EPOCH_MS;
    hunt->treasures[PLAY_OWN].decay_points = 1;
    return hunt;
}

/* More versions follow than the system group keeps. */
TEST(a_range_that_skips_versions_ends_their_pause_and_dates_their_treasures)
{
    lose_a_range(play_hunt(1));
    regain_the_range();
    sim_run(sim, 5000);
    assert_int_equal(0, command(HUNT_PAUSE, false)->missing_count);
    sim_off(sim, down[0]);
    sim_off(sim, down[1]);
    sim_run(sim, 5000);
    assert_int_equal(STATUS_OK, publish(decaying_hunt(1), true)->status);
    assert_int_equal(STATUS_OK, command(HUNT_RESUME, false)->status);
    for (uint32_t supply = 2; supply < HUNT_VERSIONS_KEPT + 4; supply++) {
        assert_int_equal(STATUS_OK, publish(decaying_hunt(supply), true)->status);
        sim_run(sim, EPOCH_MS / 2);
    }
    run_until_in_force(PLAY_HUNT);
    regain_the_range();
    assert_int_equal(OUTCOME_FOUND, claim_until_judged(0, PLAY_OWN + 1).outcome);
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    const uint32_t points = claim_in(PLAY_HUNT, prompt_range, 0, PLAY_OWN).points;
    assert_in_range(points, 900, 995);
    assert_int_equal(points, claim_in(PLAY_HUNT, late_range, 0, PLAY_OWN).points);
    assert_int_equal(
        2, play_count_records(&play, sim_leader(sim, late_range), late_range, 1, RECORD_VERSION));
}

/* --- A leader that has not heard -------------------------------------------------------------- */

TEST(a_late_range_is_reported_and_the_new_supply_counts)
{
    begin_with(play_hunt(3));
    cut_a_leader_off_from_the_system();
    const uint32_t before = sim->defined_count;
    start_publishing(play_hunt(1), false);
    run_until_in_force(PLAY_HUNT);
    assert_int_equal(2, claim_in(PLAY_HUNT, prompt_range, 0, PLAY_RARE).definition_version);
    assert_int_equal(1, claim_in(PLAY_HUNT, late_range, 0, PLAY_RARE).definition_version);
    assert_int_equal(1, claim_in(PLAY_HUNT, late_range, 1, PLAY_RARE).definition_version);
    const uint64_t epoch = sim_epoch(sim);
    play_settle(&play, epoch);
    assert_int_equal(1, play_assert_earliest_won(&play, PLAY_RARE, 1));

    let_the_leader_hear();
    const struct sim_defined *reply = await_reply(before);
    assert_int_equal(STATUS_OK, reply->status);
    assert_int_equal(1, reply->missing_count);
    assert_int_equal(late_range, reply->missing[0]);
    run_until_confirmed(PLAY_HUNT);
    assert_int_equal(epoch + 1, hunt_version_takeover(hunt_newest_active(system_hunt(PLAY_HUNT))));
    play_assert_replicas_agree(&play);
}

TEST(a_silent_leader_delays_the_reply_only_until_the_deadline)
{
    begin_with(play_hunt(1));
    cut_a_leader_off_from_the_system();
    const struct sim_defined *reply = publish(play_hunt(2), false);
    assert_int_equal(STATUS_OK, reply->status);
    assert_true(is_missing(reply, late_range) && !is_missing(reply, prompt_range));
}

TEST(a_leader_that_has_not_seen_a_hunt_activated_enforces_its_join_max)
{
    begin_with(play_hunt(1));
    struct definition *hunt = other_hunt(1);
    hunt->join.max = 1;
    assert_int_equal(STATUS_OK, code_set(&hunt->join.code, "HAFEN", 5));
    start_publishing(hunt, true);
    const uint32_t lagging = (sim_leader(sim, GROUP_SYSTEM) + 1) % 3;
    while (system_state_hunt(core(lagging)->system, OTHER) == NULL)
        sim_run(sim, 1);
    sim->nodes[lagging].drops_group = GROUP_SYSTEM;
    sim->fate = sim_lose_system_pulls;
    sim_run(sim, 2 * EPOCH_MS);
    assert_null(hunt_newest_active(system_state_hunt(core(lagging)->system, OTHER)));

    /* It takes over a range whose former leader has logged the hunt. */
    uint32_t range = 0;
    while (sim_leader(sim, range) == lagging)
        assert_true(++range < RANGES);
    for (uint32_t tries = 0; sim_leader(sim, range) != lagging; tries++) {
        assert_true(tries < 20);
        const uint32_t leader = sim_leader(sim, range);
        sim_off(sim, leader);
        sim_restart(sim, leader);
        do
            sim_run(sim, 1);
        while (sim_leader(sim, range) == SIM_NO_NODE);
    }
    assert_int_equal(1, range_state_learned(leading(range), OTHER));
    for (uint32_t i = 0; i < 2; i++)
        play_submit_player_command(&play, lagging,
                                   &(struct player_command){.kind = RECORD_ENTER,
                                                            .hunt = OTHER,
                                                            .player = play.players[range][i],
                                                            .bytes = ENTER_NAME_AT});
    late_node = lagging;
    let_the_leader_hear();
    sim_run(sim, EPOCH_MS);
    assert_int_equal(1, engine_join_counts(play_engine(&play, lagging, range), OTHER).entered);
}

TEST(a_repeated_pause_names_exactly_the_ranges_that_lack_it)
{
    begin_with(play_hunt(1));
    cut_a_leader_off_from_the_system();
    assert_true(is_missing(command(HUNT_PAUSE, false), late_range));
    sim_run(sim, 20000);
    assert_true(is_missing(command(HUNT_PAUSE, false), late_range));
    assert_false(is_missing(&sim->defined, prompt_range));
    sim_run(sim, 20000);
    let_the_leader_hear();
    assert_int_equal(0, command(HUNT_PAUSE, false)->missing_count);
}

/* Awards one of the other hunt's two prizes while the late range knows nothing of that hunt. */
static void award_behind_the_late_range(void)
{
    start_publishing(other_hunt(2), true);
    run_until_in_force(OTHER);
    assert_int_equal(OUTCOME_PENDING, claim_in(OTHER, prompt_range, 0, PLAY_RARE).outcome);
    sim_run(sim, 3 * EPOCH_MS);
    assert_null(range_state_hunt_id(leading(late_range), OTHER));
}

static void assert_that_the_late_range_awards_the_last_prize(void)
{
    run_until_confirmed(OTHER);
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    assert_int_equal(OUTCOME_PENDING, claim_in(OTHER, late_range, 0, PLAY_RARE).outcome);
    assert_int_equal(OUTCOME_PENDING, claim_in(OTHER, late_range, 1, PLAY_RARE).outcome);
    play_settle(&play, sim_epoch(sim) + 2);
    struct engine_award awards[2];
    assert_int_equal(1, engine_awards(play_leading(&play, late_range), OTHER,
                                      (struct engine_award_position){0}, awards, 2));
    assert_int_equal(2, awards[0].rank);
    assert_int_equal(0, sim->error_count);
    play_assert_replicas_agree(&play);
}

TEST(a_range_counts_the_awards_of_a_hunt_that_it_lacks)
{
    begin_with(play_hunt(1));
    cut_a_leader_off_from_the_system();
    award_behind_the_late_range();
    assert_int_equal(1, engine_awarded(play_leading(&play, late_range), OTHER, PLAY_RARE));
    let_the_leader_hear();
    assert_that_the_late_range_awards_the_last_prize();
}

TEST(a_deleted_hunt_keeps_its_totals_until_the_late_range_has_stopped)
{
    begin_with(play_hunt(1));
    assert_int_equal(OUTCOME_PENDING, claim_in(PLAY_HUNT, 0, 0, PLAY_BELL).outcome);
    cut_a_leader_off_from_the_system();
    assert_true(is_missing(command(HUNT_DELETE, false), late_range));
    sim_run(sim, 2 * BOARDS_KEPT * EPOCH_MS);
    assert_false(system_hunt(PLAY_HUNT)->freed);
    assert_int_equal(OUTCOME_PENDING, claim_in(PLAY_HUNT, late_range, 1, PLAY_BELL).outcome);
    assert_int_equal(OUTCOME_PENDING, claim_in(PLAY_HUNT, late_range, 2, PLAY_BELL).outcome);
    play_settle(&play, sim_epoch(sim) + 2);
    assert_int_equal(2, play_assert_earliest_won(&play, PLAY_BELL, 2));

    let_the_leader_hear();
    sim_run(sim, BOARDS_KEPT * EPOCH_MS);
    assert_false(system_hunt(PLAY_HUNT)->freed);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_null(engine_board(play_leading(&play, range), PLAY_HUNT));
    sim_run(sim, 6 * EPOCH_MS);
    assert_true(system_hunt(PLAY_HUNT)->freed);
    assert_int_equal(0, sim->error_count);
}

TEST(a_new_system_leader_confirms_what_its_predecessor_could_not)
{
    begin_with(play_hunt(1));
    cut_a_leader_off_from_the_system();
    assert_true(is_missing(publish(play_hunt(2), true), late_range));
    sim_run(sim, 10 * FOLLOWING_REPORT_MS_MAX);
    sim_restart(sim, sim_leader(sim, GROUP_SYSTEM));
    let_the_leader_hear();
    sim_settle(sim);
    run_until_confirmed(PLAY_HUNT);
}

/* --- The system group fails ------------------------------------------------------------------- */

TEST(no_claim_waits_wherever_the_system_group_fails_in_a_publication)
{
    for (uint32_t ms = 0; ms < 60; ms += 4) {
        if (ms > 0)
            play_fini(&play);
        begin_with(play_hunt(1));
        start_publishing(other_hunt(1), false);
        sim_run(sim, ms);
        sim->silent_group = GROUP_SYSTEM;
        for (uint32_t player = 0; player < 5; player++) {
            sim_run(sim, EPOCH_MS);
            for (uint32_t range = 0; range < RANGES; range++)
                assert_int_equal(OUTCOME_FOUND,
                                 claim_in(PLAY_HUNT, range, player, PLAY_OWN).outcome);
        }
    }
}

/* --- The cost of a change --------------------------------------------------------------------- */

static struct definition *large_hunt(const char *name)
{
    char hint[HINT_BYTES_MAX];
    memset(hint, 'h', sizeof hint);
    struct definition *hunt = definition_new(1000);
    assert_non_null(hunt);
    assert_int_equal(STATUS_OK, name_set(&hunt->hunt, name, strlen(name)));
    assert_int_equal(STATUS_OK, code_set(&hunt->join.code, "OPEN", 4));
    hunt->has_closes_at = hunt->has_frozen_at = true;
    hunt->closes_at_ms = hunt->frozen_at_ms = (int64_t)(SIM_START_US / 1000) + 3600000;
    for (uint16_t i = 0; i < hunt->treasure_count; i++) {
        struct treasure *treasure = &hunt->treasures[i];
        *treasure = (struct treasure){.x = 100 * i, .radius = 10, .points = 1};
        (void)snprintf(treasure->id.text, sizeof treasure->id.text, "t%u", (unsigned)i);
        treasure->hint = definition_text(hunt, hint, sizeof hint);
    }
    return hunt;
}

static size_t logged_bytes(uint32_t number)
{
    const struct disk_group *group = disk_find(&sim->nodes[0].disk, number);
    size_t bytes = 0;
    for (uint64_t i = 0; i < group->count; i++)
        bytes += group->entries[i].bytes;
    return bytes;
}

static void assert_that_the_ranges_have_the_newest_definition(void)
{
    assert_int_equal(STATUS_OK, sim->defined.status);
    run_until_in_force(PLAY_HUNT);
    size_t bytes, own_bytes;
    uint32_t version;
    const struct definition *own = engine_definition(play_engine(&play, 0, 0), PLAY_HUNT, &version);
    uint8_t *system = definition_encoded(hunt_newest_active(system_hunt(0))->definition, &bytes);
    uint8_t *range = definition_encoded(own, &own_bytes);
    assert_int_equal(bytes, own_bytes);
    assert_memory_equal(system, range, bytes);
    assert_ptr_equal(own, engine_definition(play_engine(&play, 0, 1), PLAY_HUNT, &version));
    assert_true(core(0)->hunt_pool.bytes < 2 * bytes);
    free(system);
    free(range);
}

TEST(resuming_revealing_closing_and_deleting_log_small_records)
{
    begin_with(large_hunt("harbour"));
    const size_t in_range = logged_bytes(0), in_system = logged_bytes(GROUP_SYSTEM);
    assert_true(in_range > 500000);
    struct definition *hunt = large_hunt("harbour");
    hunt->has_frozen_at = false;
    hunt->join.closed = true;
    hunt->closes_at_ms++;
    const int64_t closes_at_ms = hunt->closes_at_ms;
    (void)publish(hunt, false);
    assert_that_the_ranges_have_the_newest_definition();
    (void)command(HUNT_PAUSE, false);
    (void)command(HUNT_RESUME, true);
    assert_that_the_ranges_have_the_newest_definition();
    const struct definition *newest = hunt_newest_active(system_hunt(0))->definition;
    assert_true(newest->join.closed && !newest->has_frozen_at);
    assert_true(newest->closes_at_ms > closes_at_ms);
    assert_int_equal(STATUS_OK, command(HUNT_DELETE, false)->status);
    assert_in_range(logged_bytes(0) - in_range, 3 * VERSION_AMENDED_BYTES, 2000);
    assert_in_range(logged_bytes(GROUP_SYSTEM) - in_system, AMENDMENT_BYTES, 1000);
}

TEST(a_small_hunt_does_not_wait_for_a_large_one)
{
    memset(&play, 0, sizeof play);
    sim_init(sim, 1, 64, EPOCH_MS);
    sim_settle(sim);
    start_publishing(large_hunt("large"), false);
    sim_run(sim, 50);
    const uint64_t large_request_id = play.request_id;
    assert_int_not_equal(large_request_id, publish(other_hunt(1), false)->request_id);
    assert_int_equal(STATUS_OK, sim->defined.status);
    assert_true(range_state_learned(leading(63), 0) == 0);
    assert_int_equal(0, await_reply(1)->missing_count);
}

TEST(a_burst_of_versions_never_displaces_the_one_in_force)
{
    memset(&play, 0, sizeof play);
    play_init(&play, 3, RANGES, EPOCH_MS_MIN, 1);
    for (uint32_t round = 0; round < 4 * HUNT_VERSIONS_KEPT; round++) {
        assert_int_equal(0, publish(play_hunt(2 + round), false)->missing_count);
        assert_int_equal(STATUS_OK, sim->defined.status);
        const struct hunt *hunt = system_hunt(PLAY_HUNT);
        uint32_t scheduled = 0;
        uint64_t last = sim_epoch(sim);
        for (uint32_t i = 0; i < hunt->version_count; i++) {
            scheduled += hunt->versions[i].active_from_epoch > last;
            last = scheduled > 0 ? hunt->versions[i].active_from_epoch : last;
        }
        assert_in_range(scheduled, 1, HUNT_VERSIONS_SCHEDULED_MAX);
        const struct result result = claim_in(PLAY_HUNT, 0, round % PLAY_EACH, PLAY_OWN);
        assert_int_equal(hunt_active_in(hunt, result.epoch)->version, result.definition_version);
    }
}

/* `cairnctl backup` waits for the removals of the next three epochs, and the lead is longer. */
TEST(a_backup_that_follows_a_deletion_sees_its_purge_pending)
{
    memset(&play, 0, sizeof play);
    play_init(&play, 3, RANGES, EPOCH_MS_MIN, 1);
    assert_true(command(HUNT_DELETE, false)->active_from_epoch > sim_epoch(sim) + 3);
    struct cluster_backup backup;
    while (!cluster_backup(core(sim_leader(sim, GROUP_SYSTEM)), GROUP_SYSTEM, 0, &backup))
        sim_run(sim, 1);
    assert_in_range(backup.purge_epoch, 1, sim_epoch(sim));
}
