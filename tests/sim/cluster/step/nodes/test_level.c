/* tests/sim/cluster/step/nodes/test_level.c -- Rolling upgrades: the cluster's level rises only
 * when no node is left that would skip newer records. */
#include "cluster/step/nodes/level.h"
#include "cluster/step/state.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/play.h"
#include "tests/sim/lib/recover_disks.h"

#define NODES    3
#define RANGES   2
#define EPOCH_MS 1000
#define WAIT_MS  3000

/* The levels of the previous release and of this one. */
#define OLD (LEVEL_NEWEST - 1)
#define NEW LEVEL_NEWEST

/* Long enough for a node to start without any reply from its peers. */
#define START_MS 4000

static uint32_t level_of(const struct play *play, uint32_t node)
{
    return cluster_level(play->sim.nodes[node].core);
}

static struct cluster_level_view view_of(const struct play *play, uint32_t node)
{
    struct cluster_level_view view;
    cluster_level_view(play->sim.nodes[node].core, &view);
    return view;
}

/* Starts a hunt on nodes of the previous release. */
static void begin(struct play *play)
{
    sim_init_at(&play->sim, OLD, NODES, RANGES, EPOCH_MS);
    play->sim.level_wait_ms = WAIT_MS;
    play_begin(play, play_hunt(2));
}

static void run_program(struct play *play, uint32_t node, uint32_t knows)
{
    play->sim.nodes[node].knows = knows;
    sim_restart(&play->sim, node);
    sim_settle(&play->sim);
}

/* A new player makes a find in each range. */
static void play_on(struct play *play)
{
    for (uint32_t range = 0; range < RANGES; range++) {
        const uint32_t number = play->seqs[range][0]; /* claims so far, each by a new player */
        const struct play_sent *sent = play_claim(play, range, 0, (uint16_t)(PLAY_OWN + number));
        SIM_AWAIT(&play->sim, sim_result(&play->sim, sent->request_id, 0) != NULL, 1000);
        assert_int_equal(play_answer(play, sent)->outcome, OUTCOME_FOUND);
    }
}

static void upgrade_all(struct play *play)
{
    for (uint32_t node = 0; node < NODES; node++) {
        run_program(play, node, 0);
        play_on(play);
    }
}

static void run_until_level(struct play *play, uint32_t level)
{
    for (uint32_t node = 0; node < NODES; node++) {
        SIM_AWAIT(&play->sim, play->sim.nodes[node].off || level_of(play, node) >= level,
                  2 * WAIT_MS);
    }
}

static void command(struct play *play, uint32_t node, const struct level_command *command)
{
    sim_event(&play->sim, node,
              &(struct cluster_event){.kind = EVENT_LEVEL, .level_command = command});
}

static void raise_without(struct play *play, uint32_t node)
{
    command(play, 0,
            &(struct level_command){.mode = LEVEL_RAISE,
                                    .level = level_of(play, 0) + 1,
                                    .without_count = 1,
                                    .without = {play->sim.members[node].id}});
}

TEST(the_level_rises_when_the_last_node_has_been_upgraded_for_a_while)
{
    struct play play;
    begin(&play);
    for (uint32_t node = 0; node < NODES; node++) {
        play_on(&play);
        sim_run(&play.sim, WAIT_MS + 1000);
        assert_int_equal(level_of(&play, 0), OLD);
        run_program(&play, node, 0);
    }
    sim_run(&play.sim, WAIT_MS / 2);
    for (uint32_t node = 0; node < NODES; node++) {
        assert_int_equal(level_of(&play, node), OLD);
        assert_int_equal(play.sim.nodes[node].disk.level, OLD);
        assert_int_equal(view_of(&play, node).waits, LEVEL_WAITS_FOR_REST);
    }
    run_until_level(&play, LEVEL_NEWEST);
    for (uint32_t node = 0; node < NODES; node++)
        assert_int_equal(play.sim.nodes[node].disk.level, LEVEL_NEWEST);

    /* From now on the ranges' logs say so, and the same log gives the same state. */
    play_on(&play);
    play_run_to_epoch(&play, sim_epoch(&play.sim) + 2);
    play_assert_replicas_agree(&play);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_equal(range_state_level(cluster_range_state(play.sim.nodes[1].core, range)),
                         LEVEL_NEWEST);
    for (uint32_t node = 0; node < NODES; node++)
        run_program(&play, node, 0);
    play_on(&play);
    assert_int_equal(play.sim.error_count, 0);
    play_fini(&play);
}

TEST(a_node_can_be_downgraded_until_its_directory_is_marked)
{
    struct play play;
    begin(&play);
    upgrade_all(&play);
    run_program(&play, 1, OLD);
    sim_run(&play.sim, 3 * WAIT_MS);
    play_on(&play);
    const struct cluster_level_view view = view_of(&play, 0);
    assert_int_equal(view.level, OLD);
    assert_int_equal(view.next, NEW);
    assert_int_equal(view.waits, LEVEL_WAITS_FOR_NODES);
    assert_int_equal(view.count, 1);
    assert_int_equal(view.nodes[0], play.sim.members[1].id);
    for (uint32_t node = 0; node < NODES; node++)
        assert_int_equal(play.sim.nodes[node].disk.level, OLD);
    run_program(&play, 1, 0);
    run_until_level(&play, NEW);
    play_on(&play);
    play_fini(&play);
}

TEST(a_level_hold_survives_leader_changes)
{
    struct play play;
    begin(&play);
    upgrade_all(&play);
    const uint64_t until_us = SIM_START_US + play.sim.now_us + UINT64_C(20000000);
    command(&play, 2, &(struct level_command){.mode = LEVEL_HOLD, .until_us = until_us});
    sim_run(&play.sim, 2 * WAIT_MS);
    for (uint32_t node = 0; node < NODES; node++) {
        assert_int_equal(view_of(&play, node).waits, LEVEL_WAITS_FOR_OPERATOR);
        assert_true(view_of(&play, node).held_until_us == until_us);
        sim_restart(&play.sim, node);
        sim_settle(&play.sim);
        sim_run(&play.sim, 1100);
    }
    sim_run(&play.sim, WAIT_MS);
    assert_int_equal(level_of(&play, 0), OLD);
    /* The hold expires by itself. */
    while (SIM_START_US + play.sim.now_us < until_us)
        sim_run(&play.sim, 1);
    run_until_level(&play, NEW);
    play_fini(&play);
}

TEST(an_operator_can_raise_the_level_at_once)
{
    struct play play;
    begin(&play);
    play.sim.level_wait_ms = 100 * WAIT_MS;
    upgrade_all(&play);
    command(&play, 0, &(struct level_command){.mode = LEVEL_HOLD, .until_us = LEVEL_HELD_FOREVER});
    sim_run(&play.sim, WAIT_MS);
    assert_int_equal(level_of(&play, 0), OLD);
    command(&play, 1, &(struct level_command){.mode = LEVEL_RAISE, .level = NEW});
    run_until_level(&play, NEW);
    play_fini(&play);
}

/* What a node has applied of the ranges. */
static uint64_t applied(const struct play *play, uint32_t node)
{
    uint64_t sum = 0;
    for (uint32_t range = 0; range < RANGES; range++)
        sum += cluster_applied(play->sim.nodes[node].core, range);
    return sum;
}

TEST(a_dead_member_can_be_excluded_and_is_then_ignored)
{
    struct play play;
    begin(&play);
    sim_off(&play.sim, 2);
    run_program(&play, 0, 0);
    run_program(&play, 1, 0);
    sim_run(&play.sim, 2 * WAIT_MS);
    assert_int_equal(view_of(&play, 0).waits, LEVEL_WAITS_FOR_NODES);
    assert_int_equal(view_of(&play, 0).nodes[0], play.sim.members[2].id);
    raise_without(&play, 2);
    run_until_level(&play, NEW);
    play_on(&play);

    /* The old release on its old data would skip new records, and report a different state. */
    sim_restart(&play.sim, 2);
    sim_run(&play.sim, START_MS);
    const uint64_t before = applied(&play, 2);
    for (uint32_t i = 0; i < 5; i++) {
        sim_run(&play.sim, 1000);
        play_on(&play);
    }
    assert_true(level_of(&play, 2) < NEW);
    assert_true(applied(&play, 2) == before);
    assert_true(view_of(&play, 2).left_out);

    /* A newer release on the same data stays excluded. */
    play.sim.nodes[2].knows = 0;
    sim_restart(&play.sim, 2);
    sim_run(&play.sim, START_MS);
    assert_true(view_of(&play, 2).left_out);
    assert_non_null(strstr(play.sim.error, "empty data directory"));
    assert_true(applied(&play, 2) == before);
    play_on(&play);
    play_fini(&play);
}

static uint64_t system_entries(const struct play *play, uint32_t node)
{
    return disk_find(&play->sim.nodes[node].disk, GROUP_SYSTEM)->count;
}

/* Runs until LEVEL is proposed without node 2, which is off. Returns the system group's leader. */
static uint32_t propose_exclusion(struct play *play)
{
    begin(play);
    sim_off(&play->sim, 2);
    run_program(play, 0, 0);
    run_program(play, 1, 0);
    const uint32_t leader = sim_leader(&play->sim, GROUP_SYSTEM);
    raise_without(play, 2);
    SIM_AWAIT(&play->sim, play->sim.nodes[leader].core->levels.index != 0, WAIT_MS);
    return leader;
}

TEST(a_member_that_returns_during_its_exclusion_is_not_sent_the_level)
{
    struct play play;
    const uint32_t leader = propose_exclusion(&play);
    const uint64_t index = play.sim.nodes[leader].core->levels.index;
    play.sim.nodes[1 - leader].stuck = true;
    sim_restart(&play.sim, 2);
    sim_run(&play.sim, 1000);
    assert_in_range(system_entries(&play, 2), 1, index - 1);
    assert_int_equal(level_of(&play, leader), OLD);

    play.sim.nodes[1 - leader].stuck = false;
    SIM_AWAIT(&play.sim, level_of(&play, 0) >= NEW && level_of(&play, 1) >= NEW, WAIT_MS);
    assert_true(level_of(&play, 2) < NEW);
    sim_run(&play.sim, START_MS);
    play_on(&play);
    play_fini(&play);
}

TEST(a_leader_that_has_not_seen_the_level_rise_sends_an_older_release_no_newer_records)
{
    struct play play;
    const uint32_t leader = propose_exclusion(&play), behind = 1 - leader;
    const uint64_t index = play.sim.nodes[leader].core->levels.index;
    SIM_AWAIT(&play.sim, system_entries(&play, behind) >= index, 100);
    play.sim.nodes[behind].drops_group = GROUP_SYSTEM;
    uint32_t range = 0;
    while (sim_leader(&play.sim, range) != leader)
        assert_true(++range < RANGES);
    SIM_AWAIT(&play.sim,
              range_state_level(cluster_range_state(play.sim.nodes[behind].core, range)) > OLD,
              2 * EPOCH_MS);

    sim_off(&play.sim, leader);
    sim_restart(&play.sim, 2);
    uint64_t term;
    SIM_AWAIT(&play.sim, cluster_leads(play.sim.nodes[behind].core, range, &term), START_MS);
    sim_run(&play.sim, 1000);
    assert_int_equal(level_of(&play, behind), OLD);
    assert_true(disk_find(&play.sim.nodes[2].disk, range)->count <
                cluster_applied(play.sim.nodes[behind].core, range));
    play_fini(&play);
}

/* The operator wanted to exclude this member, but it returned in time with a newer release. */
TEST(a_member_that_returns_upgraded_in_time_is_not_excluded)
{
    struct play play;
    begin(&play);
    sim_off(&play.sim, 2);
    run_program(&play, 0, 0);
    raise_without(&play, 2);
    sim_run(&play.sim, 100);
    run_program(&play, 2, 0);
    run_program(&play, 1, 0);
    run_until_level(&play, NEW);
    assert_false(view_of(&play, 2).left_out);
    assert_false(
        system_state_left_out(cluster_system(play.sim.nodes[0].core), play.sim.members[2].id));
    play_on(&play);
    play_run_to_epoch(&play, sim_epoch(&play.sim) + 2);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

/* The directory was marked, but was then replaced by an earlier copy. */
TEST(a_node_that_runs_an_older_release_on_a_rolled_back_directory_is_ignored)
{
    struct play play;
    begin(&play);
    upgrade_all(&play);
    run_until_level(&play, NEW);
    sim_off(&play.sim, 1);
    play.sim.nodes[1].disk.level = OLD;
    play.sim.nodes[1].knows = OLD;
    sim_restart(&play.sim, 1);
    sim_run(&play.sim, START_MS);
    const uint64_t before = applied(&play, 1);
    for (uint32_t i = 0; i < 5; i++) {
        sim_run(&play.sim, 1000);
        play_on(&play);
    }
    assert_true(applied(&play, 1) == before);
    assert_non_null(strstr(play.sim.warning, "is not listened to"));
    for (uint32_t range = 0; range < RANGES; range++)
        assert_true(sim_leader(&play.sim, range) != 1);
    play_fini(&play);
}

TEST(the_leader_may_die_while_directories_are_marked)
{
    for (uint32_t when_ms = 0; when_ms < 12; when_ms++) {
        struct play play;
        begin(&play);
        upgrade_all(&play);
        command(&play, 0, &(struct level_command){.mode = LEVEL_RAISE, .level = NEW});
        sim_run(&play.sim, when_ms);
        sim_restart(&play.sim, sim_leader(&play.sim, GROUP_SYSTEM));
        sim_settle(&play.sim);
        run_until_level(&play, NEW);
        play_on(&play);
        play_run_to_epoch(&play, sim_epoch(&play.sim) + 1);
        play_assert_replicas_agree(&play);
        play_fini(&play);
    }
}

TEST(a_node_that_does_not_support_the_clusters_level_cannot_join)
{
    struct sim sim;
    sim_init_alone(&sim, 3, 3, 1, EPOCH_MS);
    sim_settle(&sim);
    assert_int_equal(cluster_level(sim.nodes[0].core), LEVEL_NEWEST);
    sim.nodes[1].knows = OLD;
    sim_join(&sim, 1, 0);
    sim_run(&sim, 5000);
    assert_int_equal(system_state_members(cluster_system(sim.nodes[0].core)), 1);
    assert_non_null(strstr(sim.error, "does not take this node in"));

    sim_join(&sim, 2, 0);
    sim_run(&sim, 2000);
    assert_int_equal(system_state_members(cluster_system(sim.nodes[0].core)), 2);
    assert_int_equal(cluster_level(sim.nodes[2].core), LEVEL_NEWEST);
    assert_int_equal(sim.nodes[2].disk.level, LEVEL_NEWEST);
    sim_fini(&sim);
}

/* The command was valid when it was issued, or came from a release that did not validate it. */
TEST(a_node_that_a_quorum_needs_is_not_excluded)
{
    struct play play;
    begin(&play);
    run_program(&play, 0, 0);
    const uint64_t named[] = {play.sim.members[1].id, play.sim.members[2].id};
    assert_int_equal(cluster_check_spare(play.sim.nodes[0].core, named, 1), STATUS_OK);
    assert_int_equal(cluster_check_spare(play.sim.nodes[0].core, named, 2), STATUS_FULL);
    command(&play, 0,
            &(struct level_command){.mode = LEVEL_RAISE,
                                    .level = NEW,
                                    .without_count = 2,
                                    .without = {named[0], named[1]}});
    sim_run(&play.sim, 2 * WAIT_MS);
    assert_int_equal(view_of(&play, 0).waits, LEVEL_WAITS_FOR_NODES);
    assert_int_equal(view_of(&play, 0).count, 2);
    assert_int_equal(play.sim.nodes[0].disk.level, OLD);
    play_on(&play);
    play_fini(&play);
}

TEST(the_only_copy_is_not_excluded_in_favour_of_empty_replicas)
{
    struct play play;
    sim_init_alone_at(&play.sim, OLD, NODES, NODES, RANGES, EPOCH_MS);
    play_begin(&play, play_hunt(2));
    play.sim.level_wait_ms = 100 * WAIT_MS;
    run_program(&play, 0, OLD);
    play.sim.silent_group = 0;
    for (uint32_t node = 1; node < NODES; node++) {
        play.sim.nodes[node].knows = 0;
        sim_join(&play.sim, node, 0);
    }
    sim_run(&play.sim, WAIT_MS);
    sim_off(&play.sim, 0);
    play.sim.silent_group = SIM_NO_GROUP;
    command(&play, 1,
            &(struct level_command){.mode = LEVEL_RAISE,
                                    .level = NEW,
                                    .without_count = 1,
                                    .without = {play.sim.members[0].id}});
    sim_run(&play.sim, 2 * WAIT_MS);
    assert_int_not_equal(sim_leader(&play.sim, GROUP_SYSTEM), SIM_NO_NODE);
    assert_int_equal(level_of(&play, 1), OLD);
    play_fini(&play);
}

static bool needs_no_recovery(const struct play *play, uint32_t first, uint32_t second)
{
    const struct recover_disk disks[] = {
        {.disk = &play->sim.nodes[first].disk, .cluster = 1, .node = play->sim.members[first].id},
        {.disk = &play->sim.nodes[second].disk, .cluster = 1, .node = play->sim.members[second].id},
    };
    const struct recovery_config config = {.cluster = 2, .self = play->sim.members[first]};
    return recover_is_needless(disks, 2, &config);
}

TEST(an_excluded_node_is_no_reason_to_refuse_a_recovery)
{
    struct play play;
    begin(&play);
    sim_off(&play.sim, 2);
    run_program(&play, 0, 0);
    run_program(&play, 1, 0);
    raise_without(&play, 2);
    run_until_level(&play, NEW);
    play_on(&play);
    play_power_off(&play);
    assert_true(needs_no_recovery(&play, 0, 1));
    assert_false(needs_no_recovery(&play, 0, 2));
    play_fini(&play);
}

static bool is_left_out(const struct play *play, uint32_t node)
{
    return system_state_left_out(cluster_system(play->sim.nodes[0].core),
                                 play->sim.members[node].id);
}

/* All nodes are upgraded, and the level would not rise by itself within a test. */
static void begin_upgraded(struct play *play)
{
    begin(play);
    play->sim.level_wait_ms = 100 * WAIT_MS;
    sim_upgrade_all(&play->sim);
    sim_run(&play->sim, 1100);
}

TEST(a_member_that_died_after_its_upgrade_is_excluded_on_request)
{
    struct play play;
    begin_upgraded(&play);
    sim_off(&play.sim, 2);
    sim_run(&play.sim, WAIT_MS);
    command(&play, 0, &(struct level_command){.mode = LEVEL_RAISE, .level = NEW});
    sim_run(&play.sim, WAIT_MS);
    assert_int_equal(view_of(&play, 0).waits, LEVEL_WAITS_FOR_MARKS);
    raise_without(&play, 2);
    run_until_level(&play, NEW);
    assert_true(is_left_out(&play, 2));
    play_on(&play);
    play_fini(&play);
}

TEST(an_upgraded_member_that_a_quorum_needs_is_not_excluded)
{
    struct play play;
    begin_upgraded(&play);
    sim_off(&play.sim, 1);
    sim_off(&play.sim, 2);
    sim_run(&play.sim, 2 * WAIT_MS);
    raise_without(&play, 2);
    sim_run(&play.sim, 100);
    assert_int_equal(view_of(&play, 0).count, NODES);
    play_fini(&play);
}

/* --- Advertisements --------------------------------------------------------------------------- */

static enum sim_fate lose_levels(const struct message *message)
{
    return message->kind == MESSAGE_LEVEL ? SIM_LOST : SIM_ARRIVES;
}

TEST(a_node_that_pauses_after_its_boot_is_not_mistaken_for_an_older_release)
{
    struct sim sim;
    sim_init_alone(&sim, 2, 3, 1, EPOCH_MS);
    sim_settle(&sim);
    sim.fate = lose_levels;
    sim_join(&sim, 1, 0);
    sim_run(&sim, 700);
    sim.nodes[1].drops_outgoing = true;
    sim_run(&sim, 3000);
    /* Its first JOIN after the pause arrives before it has announced its level. */
    sim.nodes[1].drops_outgoing = false;
    sim_run(&sim, 300);
    sim.fate = NULL;
    sim_run(&sim, 2000);
    assert_int_equal(system_state_members(cluster_system(sim.nodes[0].core)), 2);
    assert_string_equal(sim.error, "");
    assert_null(strstr(sim.warning, "is not listened to"));
    sim_fini(&sim);
}

/* A non-member announces its level, as a joining node does. */
static void hear_stranger(struct sim *sim, uint64_t id)
{
    const struct level_command none = {0};
    const struct message message = {
        .kind = MESSAGE_LEVEL,
        .level = {.node = id, .boot = 1, .known = LEVEL_NEWEST, .marked = 1, .command = &none}};
    sim_event(sim, 0,
              &(struct cluster_event){.kind = EVENT_MESSAGE,
                                      .received = {.node = id, .boot = 1, .message = &message}});
}

TEST(a_full_table_of_peers_keeps_the_members_and_the_latest_joiners)
{
    struct play play;
    play_init(&play, NODES, RANGES, EPOCH_MS, 2);
    const struct cluster *core = play.sim.nodes[0].core;
    const uint64_t first = 9000, end = first + 2 * LEVEL_PEERS_MAX;
    for (uint64_t id = first; id < end; id++) {
        hear_stranger(&play.sim, id);
        sim_run(&play.sim, 1);
        for (uint32_t node = 1; node < NODES; node++)
            assert_int_equal(level_shared(core, play.sim.members[node].id), LEVEL_NEWEST);
    }
    assert_int_equal(level_shared(core, first), LEVEL_FIRST);
    for (uint64_t id = end - NODES_MAX; id < end; id++)
        assert_int_equal(level_shared(core, id), LEVEL_NEWEST);
    play_on(&play);
    play_fini(&play);
}
