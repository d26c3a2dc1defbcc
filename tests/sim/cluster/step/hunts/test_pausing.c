/* tests/sim/cluster/step/hunts/test_pausing.c -- Pausing and resuming a hunt. */
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS 1000
#define RANGES   3

static const struct rig_defined *order(enum hunt_command_kind kind, bool extends)
{
    return play_ordered(
        &play, &(struct hunt_command){.kind = kind, .hunt = PLAY_HUNT, .extends = extends});
}

static void pause_hunt(void)
{
    const struct rig_defined *defined = order(HUNT_PAUSE, false);
    assert_int_equal(defined->status, STATUS_OK);
    assert_int_equal(defined->missing_count, 0);
}

/* Resumes the hunt, and returns once it is running. */
static void resume_hunt(bool extends)
{
    const struct rig_defined *defined = order(HUNT_RESUME, extends);
    assert_int_equal(defined->status, STATUS_OK);
    assert_true(defined->active_from_epoch <= rig_epoch(rig) + 2);
    play_run_to_epoch(&play, defined->active_from_epoch);
    rig_run(rig, 20);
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
    rig_run(rig, 50);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_paused(play_answer(&play, sent[range]));
    resume_hunt(false);
    for (uint32_t range = 0; range < RANGES; range++)
        (void)play_send(&play, sent[range]);
    rig_run(rig, 50);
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
    rig_run(rig, 50);
    pause_hunt();
    (void)play_send(&play, found);
    rig_run(rig, 50);
    assert_int_equal(play_answer(&play, found)->outcome, OUTCOME_FOUND);
    assert_true(play_answer(&play, found)->replayed);
    play_fini(&play);
}

TEST(what_was_pending_is_settled_in_a_pause)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    const struct play_sent *sent = play_claim(&play, 2, 0, PLAY_RARE);
    rig_run(rig, 50);
    const uint64_t epoch = play_answer(&play, sent)->epoch;
    pause_hunt();
    play_settle(&play, epoch);
    assert_int_equal(play_receipt(&play, sent).outcome, OUTCOME_WON);
    play_fini(&play);
}

TEST(a_range_without_a_leader_is_named_and_takes_the_pause_later)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    rig->silent_group = 1;
    rig_run(rig, 3000);
    const struct rig_defined *defined = order(HUNT_PAUSE, false);
    assert_int_equal(defined->status, STATUS_OK);
    assert_int_equal(defined->missing_count, 1);
    assert_int_equal(defined->missing[0], 1);
    rig->silent_group = RIG_NO_GROUP;
    rig_settle(rig);
    rig_run(rig, 100);
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct result result = play_now(&play, range, 0, PLAY_OWN);
        assert_paused(&result);
    }
    play_fini(&play);
}

TEST(every_pause_is_confirmed_although_the_reports_exceed_one_step)
{
    enum { STEP_EFFECTS = 4, HUNTS = 2 * STEP_EFFECTS };
    rig_init_empty(rig, 3, RANGES, EPOCH_MS);
    rig->caps.step_effects = STEP_EFFECTS;
    rig->spread_after_ms = 100;
    rig_found(rig, 3);
    play_begin(&play, play_hunt(1));
    for (uint32_t i = 1; i < HUNTS; i++) {
        struct definition *hunt = play_hunt(1);
        (void)snprintf(hunt->hunt.text, sizeof hunt->hunt.text, "other-%u", i);
        play_define(&play, hunt);
    }
    play_run_to_epoch(&play, rig->defined.active_from_epoch + 1);
    for (uint32_t i = 0; i < HUNTS; i++) {
        const struct rig_defined *defined =
            play_ordered(&play, &(struct hunt_command){.kind = HUNT_PAUSE, .hunt = (uint16_t)i});
        assert_int_equal(defined->status, STATUS_OK);
        assert_int_equal(defined->missing_count, 0);
    }
    play_fini(&play);
}

TEST(a_pause_survives_leader_changes_and_restarts)
{
    rig_init_taking(rig, 3, RANGES, EPOCH_MS, 4096);
    play_begin(&play, play_hunt(1));
    pause_hunt();
    const uint32_t leader = rig_leader(rig, GROUP_SYSTEM);
    rig_off(rig, leader);
    rig_settle(rig);
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct result result = play_now(&play, range, 1, PLAY_OWN);
        assert_paused(&result);
    }
    /* A repeated request returns the start of the pause. A new leader lists no range as having
     * it. */
    const uint64_t since_us = known_hunt((leader + 1) % 3)->pause.since_us;
    rig_run(rig, 11000);
    pause_hunt();
    assert_true(known_hunt((leader + 1) % 3)->pause.since_us == since_us);

    rig_restart(rig, leader);
    rig_run(rig, 5000); /* snapshots are taken meanwhile */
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
    const int64_t start_ms = (int64_t)(RIG_START_US / 1000);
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

TEST(every_time_of_the_hunt_moves_by_the_pause)
{
    const int64_t start_ms = (int64_t)(RIG_START_US / 1000);
    play_init_with(&play, 3, RANGES, EPOCH_MS, timed_hunt());
    const uint32_t points = play_now(&play, 0, 0, PLAY_OWN + 1).points;
    pause_hunt();
    const uint64_t since_us = known_hunt(0)->pause.since_us;
    rig_run(rig, 30000);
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
    rig_run(rig, 50);
    return play_answer(&play, sent)->outcome;
}

TEST(extending_a_late_hunt_counts_only_finds_made_before_it_closed)
{
    const int64_t closes_ms = (int64_t)(RIG_START_US / 1000) + 8000;
    struct definition *definition = play_hunt(1);
    definition->has_closes_at = true;
    definition->closes_at_ms = closes_ms;
    definition->late_ms = 6000;
    play_init_with(&play, 3, RANGES, EPOCH_MS, definition);
    play_run_to_epoch(&play, (uint64_t)closes_ms / EPOCH_MS + 2);
    pause_hunt();
    rig_run(rig, 10000);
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
    rig_run(rig, 30000);
    resume_hunt(false);
    assert_int_equal(play_now(&play, 0, 0, PLAY_OWN).outcome, OUTCOME_ENDED);
    play_fini(&play);
}

TEST(a_pause_during_a_pending_resume_starts_at_the_resume)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    pause_hunt();
    const uint64_t resumes = order(HUNT_RESUME, false)->active_from_epoch;
    assert_true(resumes > rig_epoch(rig));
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
        .hunt_command = {.token = 7000, .kind = HUNT_RESUME, .hunt = PLAY_HUNT},
    };
    rig_event(rig, 0, &resume);
    assert_int_equal(order(HUNT_PAUSE, false)->status, STATUS_CONFLICT);
    RIG_AWAIT(rig, known_hunt(0)->pause.until_epoch != RECORD_NO_EPOCH, 1000);
    assert_int_equal(known_hunt(0)->pause.number, 1);
    play_fini(&play);
}

/* The first reply may have been lost while the resume is in progress. */
TEST(a_retried_resume_waits_for_the_same_version)
{
    rig_init_at(rig, RIG_TWO_PHASE, 3, RANGES, EPOCH_MS);
    play_begin(&play, play_hunt(1));
    pause_hunt();
    const struct cluster_event event = {
        .kind = EVENT_HUNT,
        .hunt_command = {.token = 7000, .kind = HUNT_RESUME, .hunt = PLAY_HUNT, .extends = true},
    };
    const uint32_t answers = rig->defined_count;
    rig->silent_group = 1; /* so that it cannot be decided yet */
    rig_event(rig, rig_leader(rig, GROUP_SYSTEM), &event);
    rig_run(rig, 1000);
    assert_int_equal(rig->defined_count, answers);
    /* The pending resume shifts the times, and this request does not ask for that. */
    assert_int_equal(order(HUNT_RESUME, false)->status, STATUS_CONFLICT);
    rig->silent_group = RIG_NO_GROUP;
    const struct rig_defined *again = order(HUNT_RESUME, true);
    assert_int_equal(again->status, STATUS_OK);
    assert_int_equal(again->version, 2);
    assert_int_equal(rig->defined_count, answers + 3);
    assert_true(known_hunt(0)->pause.until_epoch == again->active_from_epoch);
    play_fini(&play);
}

TEST(an_upload_does_not_end_a_pause)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    pause_hunt();
    play_define(&play, play_hunt(2));
    play_run_to_epoch(&play, rig->defined.active_from_epoch + 1);
    const struct result result = play_now(&play, 0, 0, PLAY_OWN);
    assert_paused(&result);
    assert_int_equal(result.definition_version, 2);
    assert_int_equal(order(HUNT_RESUME, false)->version, 3);
    assert_int_equal(order(HUNT_RESUME, false)->status, STATUS_INVALID);
    play_fini(&play);
}

/* --- Rule 11 ---------------------------------------------------------------------------------- */

TEST(a_pause_is_rejected_at_an_older_level)
{
    rig_init_old(rig, 3, RANGES, EPOCH_MS);
    play_begin(&play, play_hunt(1));
    assert_int_equal(order(HUNT_PAUSE, false)->status, STATUS_UNSUPPORTED);
    assert_int_equal(order(HUNT_RESUME, false)->status, STATUS_UNSUPPORTED);
    assert_int_equal(play_now(&play, 0, 0, PLAY_OWN).outcome, OUTCOME_FOUND);
    play_fini(&play);
}
