/* tests/sim/cluster/step/test_caps.c -- Commands, versions, corrections and removed members beyond
 * the core's caps. */
#include "cluster/ranges/range_state_internal.h"
#include "cluster/step/requests/corrections.h"
#include "cluster/step/hunts/rollout.h"
#include "cluster/system/system_state_internal.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS 1000

static void set_hunt_message(uint32_t node)
{
    const struct hunt_command command = {
        .token = ++play.token, .kind = HUNT_TELL, .hunt = PLAY_HUNT};
    rig_event(rig, node, &(struct cluster_event){.kind = EVENT_HUNT, .hunt_command = command});
}

TEST(a_command_beyond_the_cap_is_rejected_and_can_be_retried)
{
    play_init(&play, 3, 1, EPOCH_MS, 2);
    const uint32_t leader = rig_leader(rig, GROUP_SYSTEM);
    const uint32_t before = rig->defined_count;
    for (uint32_t i = 0; i <= SYSTEM_REQUESTS_MAX; i++)
        set_hunt_message(leader);
    assert_int_equal(rig->defined_count, before + 1);
    assert_int_equal(rig->defined.token, play.token);
    assert_int_equal(rig->defined.status, STATUS_NOT_LEADER);
    rig_run(rig, 100);
    assert_int_equal(rig->defined_count, before + SYSTEM_REQUESTS_MAX + 1);
    set_hunt_message(leader);
    rig_run(rig, 100);
    assert_int_equal(rig->defined.token, play.token);
    assert_int_equal(rig->defined.status, STATUS_OK);
    play_fini(&play);
}

static void ban(uint32_t node)
{
    const struct correction correction = {
        .kind = CORRECTION_BAN, .hunt = PLAY_HUNT, .player = play.players[0][0]};
    rig_event(
        rig, node,
        &(struct cluster_event){.kind = EVENT_CORRECT,
                                .correct = {.token = ++play.token, .correction = &correction}});
}

TEST(a_correction_beyond_the_cap_is_rejected_and_can_be_retried)
{
    play_init(&play, 3, 1, EPOCH_MS, 2);
    assert_int_equal(play_now(&play, 0, 0, PLAY_OWN).outcome, OUTCOME_FOUND);
    const uint32_t leader = rig_leader(rig, 0);
    const uint32_t before = rig->answer_count;
    for (uint32_t i = 0; i <= CORRECTIONS_WAITING_MAX; i++)
        ban(leader);
    assert_int_equal(rig->answer_count, before + 1);
    assert_int_equal(rig->answer.status, STATUS_FULL);
    rig_run(rig, 500);
    assert_int_equal(rig->answer_count, before + CORRECTIONS_WAITING_MAX + 1);
    ban(leader);
    rig_run(rig, 100);
    assert_int_equal(rig->answer_token, play.token);
    assert_int_equal(rig->answer.status, STATUS_OK);
    assert_int_equal(rig->answer.corrected.status, STATUS_OK);
    play_fini(&play);
}

TEST(a_version_beyond_the_cap_of_one_epoch_is_cancelled)
{
    rig_init_at(rig, RIG_TWO_PHASE, 1, 1, 20000);
    play_begin(&play, play_hunt(2));
    for (uint32_t i = 0; i < COMING_MAX; i++)
        play_define(&play, play_hunt(3 + i));
    const uint64_t next = rig->defined.active_from_epoch;
    const uint32_t newest = rig->defined.version;
    struct definition *definition = play_hunt(1);
    rig_define(rig, 0, ++play.token, definition);
    definition_free(definition);
    rig_run(rig, 6000);
    assert_true(rig_epoch(rig) < next);
    assert_int_equal(rig->defined.token, play.token);
    assert_int_equal(rig->defined.status, STATUS_NOT_FOUND);
    assert_int_equal(rig->defined.missing_count, 1);

    play_run_to_epoch(&play, next);
    assert_int_equal(play_now(&play, 0, 0, PLAY_OWN).definition_version, newest);
    play_define(&play, play_hunt(1));
    play_fini(&play);
}

/* It was a voter of every group, and still has those replicas. */
TEST(a_removed_member_that_is_forgotten_does_no_harm_when_it_returns)
{
    enum { OLD = 2, SUCCESSOR, GUEST, NODES };
    rig_init_empty(rig, NODES, 1, EPOCH_MS);
    rig->settings.founding_replicas = 3;
    rig_found(rig, 3);
    play_begin(&play, play_hunt(2));
    roster_add(&play, SUCCESSOR, 0);
    roster_remove(&play, OLD);
    roster_await_stable(&play);
    const struct play_sent *find = play_claim(&play, 0, 0, PLAY_OWN);
    for (uint32_t i = 0; i < REMOVED_KEPT; i++) {
        roster_add(&play, GUEST, 0);
        roster_remove(&play, GUEST);
        rig_replace_disk(rig, GUEST);
    }
    rig_run(rig, 500);
    const uint64_t id = rig->members[OLD].id;
    assert_false(system_state_removed(cluster_system(core(0)), id));

    rig_restart(rig, OLD);
    roster_await_ready(&play, OLD);
    assert_non_null(system_state_find_member(cluster_system(core(0)), id));
    roster_await_stable(&play);
    const uint64_t token = ++play.token;
    rig_send(rig, OLD, token, &find->action, 1);
    rig_run(rig, 1000);
    assert_non_null(rig_result(rig, token, 0));
    assert_int_equal(rig_result(rig, token, 0)->outcome, OUTCOME_FOUND);
    assert_true(rig_result(rig, token, 0)->replayed);
    play_fini(&play);
}

/* The system group's heartbeats fill a step, and the reports of finished moves fall due with them.
 */
TEST(moves_finish_although_heartbeats_use_up_the_capacity_of_a_step)
{
    for (uint32_t delay_ms = 0; delay_ms < GROUP_HEARTBEAT_MS; delay_ms += 10) {
        memset(&play, 0, sizeof play);
        rig_init_empty(rig, 6, 2, 10 * EPOCH_MS);
        rig->settings.founding_replicas = 3;
        rig->caps.step_effects = 4;
        rig_run(rig, delay_ms);
        found_three_and_join(0);
        const uint32_t drained = (rig_leader(rig, GROUP_SYSTEM) + 1) % 6;
        assert_int_equal(roster_order(&play, drained, MEMBER_STATE_DRAINING, false), STATUS_OK);
        RIG_POLL(rig,
                 !placement_has_node(system_state_placement(system_of(drained)),
                                     rig->members[drained].id),
                 5000, 10);
        play_fini(&play);
    }
}
