/* tests/sim/cluster/step/hunts/test_pausing.c -- Pausing and resuming a hunt. */
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS 1000
#define RANGES   3

static const struct sim_defined *order(enum hunt_command_kind kind, bool extends)
{
    return play_ordered(
        &play, &(struct hunt_command){.kind = kind, .hunt = PLAY_HUNT, .extends = extends});
}

static void pause_hunt(void)
{
    const struct sim_defined *defined = order(HUNT_PAUSE, false);
    assert_int_equal(defined->status, STATUS_OK);
    assert_int_equal(defined->missing_count, 0);
}

/* Resumes the hunt, and returns once it is running. */
static void resume_hunt(bool extends)
{
    const struct sim_defined *defined = order(HUNT_RESUME, extends);
    assert_int_equal(defined->status, STATUS_OK);
    assert_true(defined->active_from_epoch <= sim_epoch(sim) + 2);
    play_run_to_epoch(&play, defined->active_from_epoch);
    sim_run(sim, 20);
}

static const struct hunt *known_hunt(uint32_t node)
{
    return system_state_hunt(cluster_system(core(node)), PLAY_HUNT);
}

static void assert_paused(const struct result *result)
{
    assert_int_equal(result->outcome, OUTCOME_NOT_OPEN);
    assert_int_equal(result->why, WHY_PAUSED);
    assert_int_equal(result->points, 0);
    assert_true(result->final);
    assert_false(result->replayed);
}

/* --- Rules 7 and 9 ---------------------------------------------------------------------------- */

TEST(a_claim_rejected_in_a_pause_can_be_retried_with_its_seq)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    pause_hunt();
    struct play_sent *sent[RANGES];
    for (uint32_t range = 0; range < RANGES; range++) {
        sent[range] = play_next_claim(&play, range, 0, PLAY_OWN);
        (void)play_send(&play, sent[range]);
    }
    sim_run(sim, 50);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_paused(play_answer(&play, sent[range]));
    resume_hunt(false);
    for (uint32_t range = 0; range < RANGES; range++)
        (void)play_send(&play, sent[range]);
    sim_run(sim, 50);
    for (uint32_t range = 0; range < RANGES; range++) {
        assert_int_equal(play_answer(&play, sent[range])->outcome, OUTCOME_FOUND);
        assert_false(play_answer(&play, sent[range])->replayed);
    }
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

TEST(a_retry_in_a_pause_returns_the_earlier_result)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    struct play_sent *found = play_next_claim(&play, 1, 0, PLAY_OWN);
    (void)play_send(&play, found);
    sim_run(sim, 50);
    pause_hunt();
    (void)play_send(&play, found);
    sim_run(sim, 50);
    assert_int_equal(play_answer(&play, found)->outcome, OUTCOME_FOUND);
    assert_true(play_answer(&play, found)->replayed);
    play_fini(&play);
}

TEST(pending_claims_are_settled_during_a_pause)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    const struct play_sent *sent = play_claim(&play, 2, 0, PLAY_RARE);
    sim_run(sim, 50);
    const uint64_t epoch = play_answer(&play, sent)->epoch;
    pause_hunt();
    play_settle(&play, epoch);
    assert_int_equal(play_receipt(&play, sent).outcome, OUTCOME_WON);
    play_fini(&play);
}

TEST(a_range_without_a_leader_is_reported_missing_and_applies_the_pause_later)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    sim->silent_group = 1;
    sim_run(sim, 3000);
    const struct sim_defined *defined = order(HUNT_PAUSE, false);
    assert_int_equal(defined->status, STATUS_OK);
    assert_int_equal(defined->missing_count, 1);
    assert_int_equal(defined->missing[0], 1);
    sim->silent_group = SIM_NO_GROUP;
    sim_settle(sim);
    sim_run(sim, 100);
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct result result = play_now(&play, range, 0, PLAY_OWN);
        assert_paused(&result);
    }
    play_fini(&play);
}

TEST(every_pause_is_confirmed_although_the_reports_exceed_one_step)
{
    enum { STEP_EFFECTS = 4, HUNTS = 2 * STEP_EFFECTS };
    sim_init_empty(sim, 3, RANGES, EPOCH_MS);
    sim->caps.step_effects = STEP_EFFECTS;
    sim->spread_after_ms = 100;
    sim_found(sim, 3);
    play_begin(&play, play_hunt(1));
    for (uint32_t i = 1; i < HUNTS; i++) {
        struct definition *hunt = play_hunt(1);
        (void)snprintf(hunt->hunt.text, sizeof hunt->hunt.text, "other-%u", i);
        play_define(&play, hunt);
    }
    play_run_to_epoch(&play, sim->defined.active_from_epoch + 1);
    for (uint32_t i = 0; i < HUNTS; i++) {
        const struct sim_defined *defined =
            play_ordered(&play, &(struct hunt_command){.kind = HUNT_PAUSE, .hunt = (uint16_t)i});
        assert_int_equal(defined->status, STATUS_OK);
        assert_int_equal(defined->missing_count, 0);
    }
    play_fini(&play);
}

TEST(a_pause_survives_leader_changes_and_restarts)
{
    sim_init_with_snapshots(sim, 3, RANGES, EPOCH_MS, 4096);
    play_begin(&play, play_hunt(1));
    pause_hunt();
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    sim_off(sim, leader);
    sim_settle(sim);
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct result result = play_now(&play, range, 1, PLAY_OWN);
        assert_paused(&result);
    }
    /* A repeated request returns the start of the pause. A new leader lists no range as having
     * it. */
    const uint64_t since_us = known_hunt((leader + 1) % 3)->pause.since_us;
    sim_run(sim, 11000);
    pause_hunt();
    assert_true(known_hunt((leader + 1) % 3)->pause.since_us == since_us);

    sim_restart(sim, leader);
    sim_run(sim, 5000); /* snapshots are taken meanwhile */
    play_power_off(&play);
    play_power_on(&play);
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct result result = play_now(&play, range, 2, PLAY_OWN);
        assert_paused(&result);
    }
    resume_hunt(false);
    assert_int_equal(play_now(&play, 0, 2, PLAY_OWN).outcome, OUTCOME_FOUND);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

/* --- Rule 8 ----------------------------------------------------------------------------------- */

static struct definition *timed_hunt(void)
{
    struct definition *definition = play_hunt(1);
    const int64_t start_ms = (int64_t)(SIM_START_US / 1000);
    struct treasure *treasures = definition->treasures;
    definition->has_closes_at = definition->has_frozen_at = true;
    definition->closes_at_ms = start_ms + 20000;
    definition->frozen_at_ms = start_ms + 15000;
    treasures[PLAY_OWN].has_window = true;
    treasures[PLAY_OWN].window_from_ms = start_ms;
    treasures[PLAY_OWN].window_to_ms = start_ms + 8000;
    treasures[PLAY_OWN + 1].decay_per_ms = 1000;
    treasures[PLAY_OWN + 1].decay_points = 1;
    return definition;
}

TEST(a_resume_with_a_shift_postpones_the_hunts_times_by_the_length_of_the_pause)
{
    const int64_t start_ms = (int64_t)(SIM_START_US / 1000);
    play_init_with(&play, 3, RANGES, EPOCH_MS, timed_hunt());
    const uint32_t points = play_now(&play, 0, 0, PLAY_OWN + 1).points;
    pause_hunt();
    const uint64_t since_us = known_hunt(0)->pause.since_us;
    sim_run(sim, 30000);
    resume_hunt(true);
    const struct hunt *hunt = known_hunt(1);
    const uint64_t resumed_ms = hunt->pause.until_epoch * EPOCH_MS;
    const int64_t by_ms = (int64_t)(resumed_ms - since_us / 1000);
    const struct definition *definition = hunt_newest_active(hunt)->definition;
    assert_true(by_ms > 30000);
    assert_int_equal(definition->closes_at_ms, start_ms + 20000 + by_ms);
    assert_int_equal(definition->frozen_at_ms, start_ms + 15000 + by_ms);
    assert_int_equal(definition->treasures[PLAY_OWN].window_from_ms, start_ms + by_ms);
    assert_int_equal(definition->treasures[PLAY_OWN].window_to_ms, start_ms + 8000 + by_ms);
    assert_int_equal(definition->treasures[PLAY_OWN + 1].decay_delay_ms, by_ms);
    /* The treasure is as before the pause: open, in its window, and worth the same, or one second's
     * decay less. */
    assert_int_equal(play_now(&play, 0, 1, PLAY_OWN).outcome, OUTCOME_FOUND);
    const struct result decayed = play_now(&play, 0, 2, PLAY_OWN + 1);
    assert_int_equal(decayed.outcome, OUTCOME_FOUND);
    assert_in_range(decayed.points, points - 1, points);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

static enum outcome claim_made_at(uint32_t number, int64_t time_ms)
{
    struct play_sent *sent = play_next_claim(&play, 0, number, PLAY_OWN);
    sent->action.time_ms = time_ms;
    (void)play_send(&play, sent);
    sim_run(sim, 50);
    return play_answer(&play, sent)->outcome;
}

TEST(extending_a_late_hunt_counts_only_finds_made_before_it_closed)
{
    const int64_t closes_ms = (int64_t)(SIM_START_US / 1000) + 8000;
    struct definition *definition = play_hunt(1);
    definition->has_closes_at = true;
    definition->closes_at_ms = closes_ms;
    definition->late_ms = 6000;
    play_init_with(&play, 3, RANGES, EPOCH_MS, definition);
    play_run_to_epoch(&play, (uint64_t)closes_ms / EPOCH_MS + 2);
    pause_hunt();
    sim_run(sim, 10000);
    resume_hunt(true);
    assert_int_equal(claim_made_at(0, closes_ms + 1000), OUTCOME_ENDED);
    assert_int_equal(claim_made_at(1, closes_ms - 1000), OUTCOME_FOUND);
    assert_int_equal(hunt_newest_active(known_hunt(0))->definition->closes_at_ms, closes_ms);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

TEST(no_time_moves_unless_a_shift_is_requested)
{
    play_init_with(&play, 1, RANGES, EPOCH_MS, timed_hunt());
    pause_hunt();
    sim_run(sim, 30000);
    resume_hunt(false);
    assert_int_equal(play_now(&play, 0, 0, PLAY_OWN).outcome, OUTCOME_ENDED);
    play_fini(&play);
}

TEST(a_pause_during_a_pending_resume_starts_at_the_resume)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    pause_hunt();
    const uint64_t resumes = order(HUNT_RESUME, false)->active_from_epoch;
    assert_true(resumes > sim_epoch(sim));
    pause_hunt();
    assert_true(known_hunt(0)->pause.since_us == resumes * EPOCH_MS * 1000);
    play_run_to_epoch(&play, resumes + 1);
    const struct result result = play_now(&play, 1, 0, PLAY_OWN);
    assert_paused(&result);
    resume_hunt(true);
    assert_int_equal(play_now(&play, 1, 0, PLAY_OWN).outcome, OUTCOME_FOUND);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

/* Accepted as a repeat of the open pause, it would end with that one. */
TEST(a_pause_is_rejected_while_a_resume_is_undecided)
{
    play_init(&play, 1, RANGES, EPOCH_MS, 1);
    pause_hunt();
    const struct cluster_event resume = {
        .kind = EVENT_HUNT,
        .hunt_command = {.request_id = 7000, .kind = HUNT_RESUME, .hunt = PLAY_HUNT},
    };
    sim_event(sim, 0, &resume);
    assert_int_equal(order(HUNT_PAUSE, false)->status, STATUS_CONFLICT);
    SIM_AWAIT(sim, known_hunt(0)->pause.until_epoch != RECORD_NO_EPOCH, 1000);
    assert_int_equal(known_hunt(0)->pause.number, 1);
    play_fini(&play);
}

/* The first reply may have been lost while the resume is in progress. */
TEST(a_retried_resume_waits_for_the_same_version)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    pause_hunt();
    const uint32_t answers = sim->defined_count;
    /* The first resume shifts the times, and the second does not ask for that. */
    for (uint32_t i = 0; i < 3; i++) {
        const struct hunt_command resume = {
            .request_id = 7000 + i, .kind = HUNT_RESUME, .hunt = PLAY_HUNT, .extends = i != 1};
        sim_event(sim, sim_leader(sim, GROUP_SYSTEM),
                  &(struct cluster_event){.kind = EVENT_HUNT, .hunt_command = resume});
    }
    SIM_AWAIT(sim, sim->defined_count == answers + 1, 1000);
    assert_int_equal(sim->defined.request_id, 7001);
    assert_int_equal(sim->defined.status, STATUS_CONFLICT);
    SIM_AWAIT(sim, sim->defined_count == answers + 3, 1000);
    const struct sim_defined *again = &sim->defined;
    assert_int_equal(again->request_id, 7002);
    assert_int_equal(again->status, STATUS_OK);
    assert_int_equal(again->version, 2);
    assert_true(known_hunt(0)->pause.until_epoch == again->active_from_epoch);
    play_fini(&play);
}

TEST(an_upload_does_not_end_a_pause)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    pause_hunt();
    play_define(&play, play_hunt(2));
    play_run_to_epoch(&play, sim->defined.active_from_epoch + 1);
    const struct result result = play_now(&play, 0, 0, PLAY_OWN);
    assert_paused(&result);
    assert_int_equal(result.definition_version, 2);
    assert_int_equal(order(HUNT_RESUME, false)->version, 3);
    assert_int_equal(order(HUNT_RESUME, false)->status, STATUS_INVALID);
    play_fini(&play);
}
