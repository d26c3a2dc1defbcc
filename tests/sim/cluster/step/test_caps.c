/* tests/sim/cluster/step/test_caps.c -- Commands, corrections and removed members beyond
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
        .request_id = ++play.request_id, .kind = HUNT_SET_MESSAGE, .hunt = PLAY_HUNT};
    sim_event(sim, node, &(struct cluster_event){.kind = EVENT_HUNT, .hunt_command = command});
}

TEST(a_command_beyond_the_cap_is_rejected_and_can_be_retried)
{
    play_init(&play, 3, 1, EPOCH_MS, 2);
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    const uint32_t before = sim->defined_count;
    for (uint32_t i = 0; i <= SYSTEM_REQUESTS_MAX; i++)
        set_hunt_message(leader);
    assert_int_equal(sim->defined_count, before + 1);
    assert_int_equal(sim->defined.request_id, play.request_id);
    assert_int_equal(sim->defined.status, STATUS_NOT_LEADER);
    sim_run(sim, 100);
    assert_int_equal(sim->defined_count, before + SYSTEM_REQUESTS_MAX + 1);
    set_hunt_message(leader);
    sim_run(sim, 100);
    assert_int_equal(sim->defined.request_id, play.request_id);
    assert_int_equal(sim->defined.status, STATUS_OK);
    play_fini(&play);
}

static void ban(uint32_t node)
{
    const struct correction correction = {
        .kind = CORRECTION_BAN, .hunt = PLAY_HUNT, .player = play.players[0][0]};
    sim_event(sim, node,
              &(struct cluster_event){
                  .kind = EVENT_CORRECT,
                  .correct = {.request_id = ++play.request_id, .correction = &correction}});
}

TEST(a_correction_beyond_the_cap_is_rejected_and_can_be_retried)
{
    play_init(&play, 3, 1, EPOCH_MS, 2);
    assert_int_equal(play_now(&play, 0, 0, PLAY_OWN).outcome, OUTCOME_FOUND);
    const uint32_t leader = sim_leader(sim, 0);
    const uint32_t before = sim->answer_count;
    for (uint32_t i = 0; i <= CORRECTIONS_WAITING_MAX; i++)
        ban(leader);
    assert_int_equal(sim->answer_count, before + 1);
    assert_int_equal(sim->answer.status, STATUS_FULL);
    sim_run(sim, 500);
    assert_int_equal(sim->answer_count, before + CORRECTIONS_WAITING_MAX + 1);
    ban(leader);
    sim_run(sim, 100);
    assert_int_equal(sim->answer_request_id, play.request_id);
    assert_int_equal(sim->answer.status, STATUS_OK);
    assert_int_equal(sim->answer.corrected.status, STATUS_OK);
    play_fini(&play);
}

/* It was a voter of every group, and still has those replicas. */
TEST(a_removed_member_that_is_forgotten_does_no_harm_when_it_returns)
{
    enum { OLD = 2, SUCCESSOR, GUEST, NODES };
    sim_init_empty(sim, NODES, 1, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim_found(sim, 3);
    play_begin(&play, play_hunt(2));
    roster_add(&play, SUCCESSOR, 0);
    roster_remove(&play, OLD);
    roster_await_stable(&play);
    const struct play_sent *find = play_claim(&play, 0, 0, PLAY_OWN);
    for (uint32_t i = 0; i < REMOVED_KEPT; i++) {
        roster_add(&play, GUEST, 0);
        roster_remove(&play, GUEST);
        sim_replace_disk(sim, GUEST);
    }
    sim_run(sim, 500);
    const uint64_t id = sim->members[OLD].id;
    assert_false(system_state_removed(cluster_system(core(0)), id));

    sim_restart(sim, OLD);
    roster_await_ready(&play, OLD);
    assert_non_null(system_state_find_member(cluster_system(core(0)), id));
    roster_await_stable(&play);
    const uint64_t request_id = ++play.request_id;
    sim_send(sim, OLD, request_id, &find->action, 1);
    sim_run(sim, 1000);
    assert_non_null(sim_result(sim, request_id, 0));
    assert_int_equal(sim_result(sim, request_id, 0)->outcome, OUTCOME_FOUND);
    assert_true(sim_result(sim, request_id, 0)->replayed);
    play_fini(&play);
}

/* The system group's heartbeats fill a step, and the reports of finished moves fall due with them.
 */
TEST(moves_finish_although_heartbeats_use_up_the_capacity_of_a_step)
{
    for (uint32_t delay_ms = 0; delay_ms < GROUP_HEARTBEAT_MS; delay_ms += 10) {
        memset(&play, 0, sizeof play);
        sim_init_empty(sim, 6, 2, 10 * EPOCH_MS);
        sim->settings.founding_replicas = 3;
        sim->caps.step_effects = 4;
        sim_run(sim, delay_ms);
        found_three_and_join();
        const uint32_t drained = (sim_leader(sim, GROUP_SYSTEM) + 1) % 6;
        assert_int_equal(roster_order(&play, drained, MEMBER_STATE_DRAINING, false), STATUS_OK);
        SIM_POLL(sim,
                 !placement_has_node(system_state_placement(system_of(drained)),
                                     sim->members[drained].id),
                 5000, 10);
        play_fini(&play);
    }
}
