/* tests/sim/cluster/step/nodes/test_migration.c -- The migration of data below LEVEL_SERVED_MIN.
 * These clusters have only a founding record to migrate; tests/stored has real data. */
#include "cluster/step/state.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

constexpr uint32_t NODES = 3;
constexpr uint32_t RANGES = 2;
constexpr uint32_t EPOCH_MS = 1000;

/* Long enough for any migration that can end, and for the warning of one that cannot. */
constexpr uint32_t PATIENCE_MS = 6000;

static void begin(uint32_t level)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, NODES, RANGES, EPOCH_MS);
    sim->founding_level = level;
    sim->level_wait_ms = LEVEL_WAIT_MS;
    sim_found(sim, NODES);
}

static enum sim_fate lose_levels(const struct message *message)
{
    return message->kind == MESSAGE_LEVEL ? SIM_LOST : SIM_ARRIVES;
}

/* n3 has its data, but dies before it has been heard. */
static void begin_without_n3(uint32_t level)
{
    begin(level);
    sim->nodes[2].drops_outgoing = true;
    sim_run(sim, 500);
    sim_off(sim, 2);
    sim->nodes[2].drops_outgoing = false;
    sim_run(sim, PATIENCE_MS);
}

static void command(uint32_t node, const struct level_command *command)
{
    sim_event(sim, node, &(struct cluster_event){.kind = EVENT_LEVEL, .level_command = command});
}

static void assert_has(const char *text, const char *part)
{
    if (text == nullptr || strstr(text, part) == nullptr)
        fail_msg("expected '%s' in '%s'", part, text != nullptr ? text : "(none)");
}

static void assert_migrates_and_serves(void)
{
    play_begin(&play, play_hunt(2));
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_equal(play_now(&play, range, 0, PLAY_OWN).outcome, OUTCOME_FOUND);
    for (uint32_t node = 0; node < NODES; node++) {
        if (sim->nodes[node].off)
            continue;
        assert_int_equal(system_state_level(system_of(node)), LEVEL_SERVED_MIN);
        assert_int_equal(sim->nodes[node].disk.level, LEVEL_SERVED_MIN);
        assert_non_null(system_state_secret(system_of(node)));
    }
    assert_string_equal(sim->error, "");
}

TEST(every_level_migrates_without_an_operator_and_despite_a_hold)
{
    for (uint32_t level = LEVEL_FIRST; level < LEVEL_SERVED_MIN; level++) {
        begin(level);
        command(0, &(struct level_command){.mode = LEVEL_HOLD, .until_us = LEVEL_HELD_FOREVER});
        assert_migrates_and_serves();
        play_fini(&play);
    }
}

TEST(a_migration_waits_for_every_member_and_logs_nothing_meanwhile)
{
    begin_without_n3(LEVEL_FIRST);
    const uint64_t system_end = play_log_end(&play, 0, GROUP_SYSTEM),
                   end = play_log_end(&play, 0, 0);
    sim_run(sim, 3 * EPOCH_MS);
    assert_int_equal(play_log_end(&play, 0, GROUP_SYSTEM), system_end);
    assert_int_equal(play_log_end(&play, 0, 0), end);
    for (uint32_t node = 0; node < 2; node++) {
        const char *reason;
        assert_true(cluster_migrating(core(node)));
        assert_int_equal(sim->nodes[node].disk.level, 0);
        assert_false(cluster_accepts_traffic(core(node), &reason));
        assert_has(reason, "level raise --without n3");
    }
    assert_has(sim->warning, "level raise --without n3");
    sim_restart(sim, 2);
    assert_migrates_and_serves();
    play_fini(&play);
}

TEST(one_command_ends_a_migration_without_a_lost_member)
{
    begin_without_n3(LEVEL_FIRST);
    command(1, &(struct level_command){.mode = LEVEL_RAISE,
                                       .level = LEVEL_FIRST + 1,
                                       .without_count = 1,
                                       .without = {sim->members[2].id}});
    assert_migrates_and_serves();
    assert_true(system_state_left_out(system_of(0), sim->members[2].id));
    play_fini(&play);
}

TEST(the_advice_names_every_missing_member)
{
    memset(&play, 0, sizeof play);
    sim_init_at(sim, LEVEL_FIRST, 5, RANGES, EPOCH_MS);
    sim_off(sim, 3);
    sim_off(sim, 4);
    sim_run(sim, PATIENCE_MS);
    assert_has(cluster_migration_reason(core(0)), "--without n4,n5`");
    play_fini(&play);
}

static bool has_marked(uint32_t level)
{
    return sim->nodes[0].disk.level >= level || sim->nodes[1].disk.level >= level ||
           sim->nodes[2].disk.level >= level;
}

TEST(nodes_may_die_at_each_step)
{
    for (uint32_t level = LEVEL_FIRST + 1; level <= LEVEL_SERVED_MIN; level++) {
        for (uint32_t victims = 1; victims <= NODES; victims++) {
            begin(LEVEL_FIRST);
            SIM_AWAIT(sim, has_marked(level), PATIENCE_MS);
            const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
            sim_run(sim, (level + victims) % 4 * 5);
            for (uint32_t i = 0; i < victims; i++)
                sim_restart(sim, (leader + i) % NODES);
            assert_migrates_and_serves();
            play_fini(&play);
        }
    }
}

TEST(a_restarted_node_serves_although_its_system_state_predates_the_migration)
{
    begin_without_n3(LEVEL_FIRST);
    sim->snapshot_bytes = 1;
    sim_restart(sim, 0);
    SIM_AWAIT(sim, disk_find(&sim->nodes[0].disk, GROUP_SYSTEM)->snapshot_index > 0, PATIENCE_MS);
    sim->snapshot_bytes = 0;
    sim_restart(sim, 0);
    sim_restart(sim, 2);
    assert_migrates_and_serves();
    sim->silent_group = GROUP_SYSTEM;
    for (uint32_t node = 0; node < NODES; node++)
        sim_restart(sim, node);
    const uint64_t until = sim_epoch(sim) + 4;
    while (sim_epoch(sim) < until) {
        for (uint32_t node = 0; node < NODES; node++)
            assert_false(cluster_migrating(core(node)));
        sim_run(sim, 10);
    }
    assert_int_equal(system_state_level(system_of(0)), LEVEL_FIRST);
    assert_non_null(cluster_settings(core(0)));
    assert_in_range(range_state_open_epoch(cluster_range_state(core(0), 0)), until - 1, until);
    play_fini(&play);
}

/* n1 hears this advertisement. */
static void hear(uint64_t node, uint32_t known, uint32_t marked)
{
    const struct level_command none = {};
    const struct message message = {
        .kind = MESSAGE_LEVEL,
        .level = {.node = node,
                  .boot = 1,
                  .known = known,
                  .marked = marked,
                  .mark = marked < known ? marked + 1 : 0,
                  .command = &none},
    };
    sim_event(sim, 0,
              &(struct cluster_event){.kind = EVENT_MESSAGE,
                                      .received = {.node = node, .boot = 1, .message = &message}});
    sim_run(sim, 100);
}

static void begin_unheard(uint32_t level)
{
    begin(level);
    sim->fate = lose_levels;
    sim_run(sim, 100);
}

TEST(a_member_of_an_older_release_stops_a_migrating_node_before_it_marks)
{
    for (uint32_t known = LEVEL_SERVED_MIN - 1; known < LEVEL_NEWEST; known++) {
        begin_unheard(LEVEL_SERVED_MIN - 2);
        hear(sim->members[1].id, known, LEVEL_SERVED_MIN - 2);
        assert_has(cluster_migration_refusal(core(0)), "node n2 runs an older release");
        assert_int_equal(sim->nodes[0].disk.level, LEVEL_SERVED_MIN - 2);
        play_fini(&play);
    }
}

TEST(a_stranger_or_a_member_that_has_migrated_stops_nothing)
{
    begin_without_n3(LEVEL_FIRST);
    hear(9000, LEVEL_SERVED_MIN, LEVEL_FIRST);
    hear(sim->members[2].id, LEVEL_SERVED_MIN, LEVEL_SERVED_MIN);
    assert_null(cluster_migration_refusal(core(0)));
    play_fini(&play);
}

TEST(an_older_release_does_not_stop_a_founder_at_a_served_level)
{
    begin_unheard(LEVEL_SERVED_MIN);
    hear(sim->members[1].id, LEVEL_SERVED_MIN - 1, LEVEL_FIRST);
    assert_null(cluster_migration_refusal(core(0)));
    assert_has(sim->warning, "upgrade that node");
    play_fini(&play);
}
