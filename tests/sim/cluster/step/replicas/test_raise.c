/* tests/sim/cluster/step/replicas/test_raise.c -- Raising `replicas` on a running cluster. */
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define RANGES      4
#define EPOCH_MS    500
#define REPLACE_MS  3000
#define PATIENCE_MS 60000

static bool all_say(uint32_t spare_voters)
{
    for (uint32_t node = 0; node < sim->count; node++) {
        struct cluster_health health;
        if (sim->nodes[node].off)
            continue;
        cluster_health(core(node), &health);
        if (health.spare_voters != spare_voters)
            return false;
    }
    return true;
}

static uint32_t group_at(uint32_t group_index)
{
    return group_index == RANGES ? GROUP_SYSTEM : group_index;
}

/* Returns true if every group has this many voters, which all run, and no other running replica. */
static bool have_voters(uint32_t voters)
{
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++) {
        uint32_t running = 0;
        for (uint32_t node = 0; node < sim->count; node++) {
            const uint32_t own =
                sim->nodes[node].off ? 0 : cluster_voters(core(node), group_at(group_index));
            if (own != 0 && own != voters)
                return false;
            running += own != 0;
        }
        if (running != voters)
            return false;
    }
    return system_states_agree();
}

static bool votes_among_five(uint32_t node)
{
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++) {
        if (cluster_voters(core(node), group_at(group_index)) != 5)
            return false;
    }
    return true;
}

/* Founds the cluster at this level; 0: the newest. */
static void begin(uint32_t nodes, uint32_t level)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, nodes, RANGES, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim->settings.replace_after_ms = REPLACE_MS;
    sim->founding_level = level;
    found_three_and_join();
    sim_run(sim, 5000);
    SIM_POLL(sim, have_voters(3) && all_say(1), PATIENCE_MS, 10);
}

static enum status set_replicas(uint32_t replicas)
{
    const uint32_t before = sim->defined_count;
    SIM_AWAIT(sim, sim_leader(sim, GROUP_SYSTEM) != SIM_NO_NODE, PATIENCE_MS);
    sim_event(sim, sim_leader(sim, GROUP_SYSTEM),
              &(struct cluster_event){
                  .kind = EVENT_SETTINGS,
                  .settings_command = {.request_id = 1,
                                       .change = {SETTING_REPLICAS, {.replicas = replicas}}}});
    SIM_AWAIT(sim, sim->defined_count > before, PATIENCE_MS);
    return sim->defined.status;
}

static void await_board(uint32_t node)
{
    const uint64_t epoch = sim_epoch(sim) + 1;
    SIM_POLL(sim, has_complete_board(node, epoch), PATIENCE_MS, 10);
}

TEST_FIXTURE(NULL, scenario_end);

TEST(replicas_can_only_rise_to_an_odd_number_up_to_the_number_of_members)
{
    begin(6, 0);
    static const uint32_t refused[] = {0, 1, 4, 6, 7, 9};
    for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++)
        assert_int_equal(set_replicas(refused[i]), STATUS_INVALID);
    assert_int_equal(set_replicas(3), STATUS_OK);
    assert_int_equal(set_replicas(5), STATUS_OK);
    assert_int_equal(set_replicas(3), STATUS_INVALID);
    assert_int_equal(cluster_replicas(core(sim_leader(sim, GROUP_SYSTEM))), 5);
}

/* The first level's placement has neither voters nor leaders. */
TEST(a_migrated_cluster_completes_its_placement_and_can_raise_its_replicas)
{
    begin(5, LEVEL_FIRST);
    const struct placement *placement = system_state_placement(system_of(0));
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++) {
        const struct placed *placed = &placement->groups[group_index];
        for (uint32_t i = 0; i < placed->count; i++)
            assert_true(placement_is_known_voter(&placed->list[i]));
        assert_true(group_index == RANGES || placement_leader(placement, group_index) != NULL);
    }
    assert_int_equal(set_replicas(5), STATUS_OK);
    SIM_POLL(sim, all_say(2), PATIENCE_MS, 10);
    sim_off(sim, 0);
    sim_off(sim, 1);
    await_board(2);
}

TEST(learners_do_not_count_until_they_vote)
{
    begin(6, 0);
    sim->silent_group = 0;
    assert_int_equal(set_replicas(5), STATUS_OK);
    sim_run(sim, 2000);
    const struct placed *placed = &system_state_placement(system_of(0))->groups[0];
    assert_int_equal(placed->count, 5);
    assert_true(all_say(1));
    const uint64_t two[] = {placed->list[0].node, placed->list[1].node};
    for (uint32_t node = 0; node < sim->count; node++)
        assert_int_equal(cluster_check_spare(core(node), two, 2), STATUS_FULL);
    sim->silent_group = SIM_NO_GROUP;
    SIM_POLL(sim, have_voters(5) && all_say(2), PATIENCE_MS, 10);
}

TEST(a_group_that_cannot_grow_is_repaired_to_three_voters_and_grows_later)
{
    begin(5, 0);
    sim_off(sim, 4);
    SIM_POLL(sim, have_voters(3), PATIENCE_MS, 10);
    sim_run(sim, 2 * REPLACE_MS);
    assert_int_equal(set_replicas(5), STATUS_OK);
    sim_off(sim, 3);
    SIM_POLL(sim, have_voters(3), PATIENCE_MS, 10);
    sim_restart(sim, 3);
    sim_restart(sim, 4);
    SIM_POLL(sim, have_voters(5) && all_say(2), PATIENCE_MS, 10);
}

TEST(a_voter_forms_a_quorum_with_nodes_that_joined_while_it_was_down)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 5, RANGES, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim_found(sim, 3);
    sim_settle(sim);
    sim_off(sim, 1);
    sim_join(sim, 3, 0);
    sim_join(sim, 4, 0);
    SIM_AWAIT(sim, system_state_members(system_of(0)) == 5, PATIENCE_MS);
    assert_int_equal(set_replicas(5), STATUS_OK);
    SIM_POLL(sim, votes_among_five(3) && votes_among_five(4), PATIENCE_MS, 10);
    sim_off(sim, 0);
    sim_off(sim, 2);
    sim_restart(sim, 1);
    assert_int_equal(cluster_voters(core(1), GROUP_SYSTEM), 3);
    await_board(1);
}

TEST(sole_voters_grow_to_three)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, 3, 1, RANGES, EPOCH_MS);
    sim_settle(sim);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    SIM_POLL(sim, system_state_members(system_of(0)) == 3, PATIENCE_MS, 10);
    assert_int_equal(set_replicas(3), STATUS_OK);
    SIM_POLL(sim, all_say(1), PATIENCE_MS, 10);
    sim_off(sim, 0);
    await_board(1);
}
