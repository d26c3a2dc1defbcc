/* tests/sim/cluster/step/hunts/test_organisers.c -- Organisers in whole clusters: every node knows
 * the same one, through restarts, upgrades, changes of leader, deletion and recovery. */
#include "cluster/step/nodes/system.h"
#include "tests/lib/sample_organiser.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/recover_disks.h"
#include "tests/sim/lib/scenario.h"

/* The first three nodes hold the system group, and the others a copy. */
#define NODES       5
#define QUOTA       30
#define PATIENCE_MS 60000

#define AWAIT(condition) SIM_POLL(sim, condition, PATIENCE_MS, 10)

static const struct hunt *hunt_on(uint32_t node)
{
    return system_state_find_hunt(cluster_system(core(node)), "harbour");
}

static uint32_t await_leader(void)
{
    AWAIT(sim_leader(sim, GROUP_SYSTEM) != SIM_NO_NODE);
    return sim_leader(sim, GROUP_SYSTEM);
}

/* Organiser n has a quota of QUOTA + n. 0 stands for none. */
static struct hunt_command command_for(uint8_t number)
{
    return (struct hunt_command){.kind = number != 0 ? HUNT_SET_ORGANISER : HUNT_REVOKE_ORGANISER,
                                 .organiser = sample_organiser(number, QUOTA + number)};
}

static enum status appoint(uint8_t number)
{
    const struct hunt_command command = command_for(number);
    (void)await_leader();
    return play_ordered(&play, &command)->status;
}

/* Does not wait for the reply. */
static void submit(uint32_t node, struct hunt_command command)
{
    command.request_id = ++play.request_id;
    sim_event(sim, node, &(struct cluster_event){.kind = EVENT_HUNT, .hunt_command = command});
}

static void assert_organiser(uint8_t number)
{
    AWAIT(system_states_agree());
    for (uint32_t node = 0; node < sim->count; node++) {
        if (sim->nodes[node].off)
            continue;
        assert_int_equal(hunt_on(node)->organiser.players_max, number != 0 ? QUOTA + number : 0);
        assert_int_equal(sample_organises(number, hunt_on(node)), number != 0);
    }
}

static struct definition *hunt_for(uint32_t max)
{
    struct definition *definition = play_hunt(1);
    definition->join = (struct join_settings){.code = {"A"}, .max = max};
    return definition;
}

static void submit_hunt(uint32_t node, uint32_t max)
{
    struct definition *definition = hunt_for(max);
    sim_define(sim, node, ++play.request_id, definition);
    definition_free(definition);
}

static void found(void)
{
    sim_init_empty(sim, NODES, 2, 1000);
    sim->settings.founding_replicas = 3;
    sim->settings.replace_after_ms = 600000;
    sim->snapshot_bytes = 500;
    found_three_and_join();
    play_define(&play, hunt_for(QUOTA));
    AWAIT(system_states_agree());
    assert_false(system_is_ours(sim->nodes[NODES - 1].core));
}

TEST_FIXTURE(NULL, scenario_end);

/* Pushes the earlier records out of the log, so that only snapshots have the organiser. */
static void compact(uint32_t node)
{
    const uint64_t index = play_log_end(&play, node, GROUP_SYSTEM);
    for (int time = 0; disk_find(&sim->nodes[node].disk, GROUP_SYSTEM)->compacted < index; time++) {
        assert_true(time < 50);
        struct definition *changed = hunt_for(QUOTA);
        changed->treasures[PLAY_OWN].points += (uint32_t)time;
        play_define(&play, changed);
        sim_run(sim, 200);
    }
}

TEST(replicas_and_copies_get_the_organiser_from_logs_and_snapshots)
{
    found();
    assert_int_equal(appoint(1), STATUS_OK);
    assert_organiser(1);
    const uint32_t leader = await_leader(), follower = (leader + 1) % 3;
    sim_off(sim, follower);
    sim_off(sim, NODES - 1);
    AWAIT(appoint(2) == STATUS_OK);
    sim_settle(sim);
    compact(leader);
    sim_restart(sim, follower);
    sim_restart(sim, NODES - 1);
    assert_organiser(2);
    play_power_off(&play);
    play_power_on(&play);
    assert_organiser(2);
    assert_int_equal(appoint(0), STATUS_OK);
    assert_organiser(0);
}

/* The leader fails at each stage of a proposal, and the administrator retries with a new token. */
TEST(the_organiser_token_of_a_retry_wins_after_a_change_of_leader)
{
    found();
    for (uint8_t ms = 0; ms < 6; ms++) {
        const uint32_t leader = await_leader();
        const uint8_t retried = ms % 3 == 2 ? 0 : 100 + ms;
        submit(leader, command_for(1 + ms));
        sim_run(sim, ms);
        sim_off(sim, leader);
        AWAIT(appoint(retried) == STATUS_OK);
        sim_restart(sim, leader);
        sim_run(sim, 1000);
        assert_organiser(retried);
    }
}

/* Both pass the checks of the node that proposes them. */
TEST(a_new_organiser_and_an_upload_beyond_their_quota_exclude_each_other)
{
    found();
    submit(await_leader(), command_for(1));
    submit_hunt(await_leader(), 1000);
    AWAIT(sim->defined.request_id == play.request_id);
    assert_int_equal(sim->defined.status, STATUS_INVALID);
    assert_organiser(1);
    assert_int_equal(appoint(0), STATUS_OK);
    submit_hunt(await_leader(), 1000);
    assert_int_equal(appoint(1), STATUS_CONFLICT);
    assert_organiser(0);
}

/* The organiser uploads at every moment at which the leader accepts the token. */
TEST(an_upload_during_the_deletion_does_not_create_the_hunt_again)
{
    found();
    assert_int_equal(appoint(1), STATUS_OK);
    const uint32_t leader = await_leader();
    uint32_t uploads = 0;
    submit(leader, (struct hunt_command){.kind = HUNT_DELETE});
    for (uint32_t ms = 0; ms < 1000; ms++) {
        if (sample_organises(1, hunt_on(leader))) {
            submit_hunt(leader, QUOTA);
            uploads++;
        }
        sim_run(sim, 1);
    }
    assert_true(uploads > 0);
    assert_null(hunt_on(leader));
    play_define(&play, play_hunt(1));
    assert_organiser(0);
}

TEST(a_recovery_keeps_the_organiser_only_with_the_system_group)
{
    play_init_with(&play, 3, 2, 1000, hunt_for(QUOTA));
    assert_int_equal(appoint(1), STATUS_OK);
    sim_run(sim, 100);
    play_power_off(&play);
    recover_alone(0, 1, 77);
    assert_organiser(1);
    sim_off(sim, 0);
    play_forge(&play, 0, &(struct effect){.kind = EFFECT_DROP, .group = GROUP_SYSTEM});
    recover_alone(0, 77, 78);
    assert_organiser(0);
    assert_int_equal(appoint(2), STATUS_OK);
    assert_organiser(2);
}
