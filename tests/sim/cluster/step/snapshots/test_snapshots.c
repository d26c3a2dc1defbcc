/* tests/sim/cluster/step/snapshots/test_snapshots.c -- Local snapshots: restarting from one, log
 * compaction, and snapshots that cannot be stored. */
#include <stdio.h>

#include "cluster/base/hash.h"
#include "cluster/ranges/range_state.h"
#include "tests/lib/engine_checks.h"
#include "tests/lib/sample_records.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/disk_snapshot.h"
#include "tests/sim/lib/sim.h"

#define HUNT           0
#define TREASURES      40
#define SNAPSHOT_BYTES 2000

static struct sim sim;

/* Returns the n-th player whose id hashes to the range. */
static struct player_id player_in(uint32_t range, uint32_t number)
{
    struct player_id player = {{0x5a, 0x11}};
    uint32_t found = 0;
    for (uint32_t i = 0;; i++) {
        player.bytes[9] = (uint8_t)(i >> 8);
        player.bytes[10] = (uint8_t)i;
        if (hash_range(hash_player(&player), sim.settings.ranges) == range && found++ == number)
            return player;
    }
}

static struct action click(uint32_t range, uint32_t number, uint32_t seq)
{
    return (struct action){
        .kind = ACTION_CLAIM,
        .hunt = HUNT,
        .seq = seq,
        .player = player_in(range, number),
        .time_ms = (int64_t)(SIM_START_US / 1000),
        .x = 100 * (int32_t)(seq % TREASURES),
    };
}

static void play(uint32_t nodes, uint32_t ranges)
{
    sim_init_with_snapshots(&sim, nodes, ranges, 1000, SNAPSHOT_BYTES);
    sim_settle(&sim);
    struct definition *definition = sample_hunt(TREASURES, 10);
    sim_define(&sim, sim_leader(&sim, GROUP_SYSTEM), 1, definition);
    definition_free(definition);
    SIM_AWAIT(&sim, sim.defined_count != 0, 2000);
    assert_int_equal(sim.defined.status, STATUS_OK);
    while (sim_epoch(&sim) < sim.defined.active_from_epoch)
        sim_run(&sim, 10);
    sim_run(&sim, 20);
}

/* Claims of `players` players with seqs from..to, one a millisecond. */
static void claim(uint32_t range, uint32_t players, uint32_t from, uint32_t to)
{
    for (uint32_t seq = from; seq <= to; seq++) {
        for (uint32_t i = 0; i < players; i++) {
            const struct action action = click(range, i, seq);
            const uint32_t leader = sim_leader(&sim, range);
            assert_true(leader != SIM_NO_NODE);
            sim_send(&sim, leader, 1000 * seq + i, &action, 1);
            sim_run(&sim, 1);
        }
    }
    sim_run(&sim, 100);
}

static struct disk_group *stored(uint32_t node, uint32_t group)
{
    struct disk_group *found = disk_find(&sim.nodes[node].disk, group);
    assert_non_null(found);
    return found;
}

static uint64_t state_digest(uint32_t node, uint32_t range)
{
    struct range_state *state = cluster_range_state(sim.nodes[node].core, range);
    return range_state_digest(state) ^ engine_digest(range_state_engine(state));
}

TEST(a_restart_needs_only_the_log_after_the_snapshot)
{
    play(1, 2);
    claim(0, 4, 1, 30);
    struct cluster_snapshot snapshot;
    assert_true(cluster_snapshot(sim.nodes[0].core, 0, &snapshot));
    assert_true(snapshot.index > 0);
    assert_true(snapshot.bytes > 0);
    assert_true(snapshot.stored_us > SIM_START_US);
    assert_int_equal(stored(0, 0)->snapshot_index, snapshot.index);
    /* A sole voter keeps no entry that the snapshot covers. */
    assert_int_equal(stored(0, 0)->compacted, snapshot.index);
    const uint64_t digest = state_digest(0, 0);
    const uint64_t applied = cluster_applied(sim.nodes[0].core, 0);

    sim_restart(&sim, 0);
    sim_settle(&sim);
    assert_true(cluster_restored_stamp(sim.nodes[0].core) > 0);
    assert_true(cluster_snapshot(sim.nodes[0].core, 0, &snapshot));
    assert_int_equal(snapshot.index, stored(0, 0)->snapshot_index);
    assert_int_equal(snapshot.stored_us, 0);
    if (cluster_applied(sim.nodes[0].core, 0) == applied)
        assert_true(state_digest(0, 0) == digest);

    /* Retries get the same results. */
    const struct action again = click(0, 2, 7);
    sim_send(&sim, 0, 77, &again, 1);
    sim_run(&sim, 50);
    const struct result *before = sim_result(&sim, 7002, 0);
    const struct result *after = sim_result(&sim, 77, 0);
    assert_non_null(before);
    assert_non_null(after);
    assert_true(after->replayed);
    assert_int_equal(after->outcome, before->outcome);
    assert_true(after->hlc == before->hlc);
    sim_fini(&sim);
}

TEST(the_system_group_starts_from_a_snapshot_too)
{
    play(1, 2);
    /* Restarts are announced in its log, with addresses; versions of the hunt are longer. */
    for (uint32_t version = 2; stored(0, GROUP_SYSTEM)->snapshot_index == 0; version++) {
        assert_true(version < 20);
        struct definition *definition = sample_hunt(TREASURES, 10);
        sim_define(&sim, 0, version, definition);
        definition_free(definition);
        sim_run(&sim, 3000);
    }
    const uint64_t index = stored(0, GROUP_SYSTEM)->snapshot_index;
    assert_int_equal(stored(0, GROUP_SYSTEM)->compacted, index);
    const uint32_t newest = system_state_hunt(cluster_system(sim.nodes[0].core), 0)->newest;
    sim_restart(&sim, 0);
    sim_settle(&sim);
    const struct system_state *system = cluster_system(sim.nodes[0].core);
    assert_int_equal(system_state_hunt(system, 0)->newest, newest);
    assert_int_equal(system_state_members(system), 1);
    claim(1, 2, 1, 3);
    assert_int_equal(sim_result(&sim, 1000, 0)->outcome, OUTCOME_FOUND);
    sim_fini(&sim);
}

TEST(a_snapshot_that_fails_on_a_full_disk_is_retried_and_blocks_no_claim)
{
    play(1, 1);
    const uint64_t before = stored(0, 0)->snapshot_index;
    sim.nodes[0].full = true;
    claim(0, 4, 1, 60);
    assert_int_equal(stored(0, 0)->snapshot_index, before);
    assert_int_equal(stored(0, 0)->compacted, before);
    assert_int_equal(sim_result(&sim, 20000, 0)->outcome, OUTCOME_FOUND);
    struct cluster_snapshot snapshot;
    assert_true(cluster_snapshot(sim.nodes[0].core, 0, &snapshot));
    assert_true(snapshot.log_bytes >= SNAPSHOT_BYTES);

    sim.nodes[0].full = false;
    sim_run(&sim, 6000);
    assert_true(stored(0, 0)->snapshot_index > before);
    assert_true(cluster_snapshot(sim.nodes[0].core, 0, &snapshot));
    assert_true(snapshot.log_bytes < SNAPSHOT_BYTES);
    sim_fini(&sim);
}

static bool is_writing(void)
{
    const struct disk_snapshot *snapshot = sim.nodes[0].disk.snapshots;
    return snapshot != NULL && !snapshot->committed;
}

TEST(a_stopping_node_aborts_its_snapshot)
{
    play(1, 1);
    for (uint32_t seq = 1; !is_writing(); seq++) {
        assert_true(seq < 200);
        const struct action action = click(0, seq % 8, seq);
        sim_send(&sim, 0, seq, &action, 1);
        for (uint32_t ms = 0; ms < 15 && !is_writing(); ms++)
            sim_run(&sim, 1);
    }
    const struct cluster_event stop = {.kind = EVENT_STOP};
    sim_event(&sim, 0, &stop);
    assert_false(is_writing());
    sim_run(&sim, 200);
    assert_false(is_writing());
    sim_fini(&sim);
}

TEST(a_power_cut_during_a_snapshot_keeps_the_old_one)
{
    play(1, 1);
    claim(0, 4, 1, 20);
    const uint64_t old = stored(0, 0)->snapshot_index;
    assert_true(old > 0);
    uint32_t seq = 21;
    do {
        assert_true(seq < 2000);
        const struct action action = click(0, seq % 8, seq);
        sim_send(&sim, 0, seq, &action, 1);
        seq++;
        for (uint32_t ms = 0; ms < 15 && !is_writing(); ms++)
            sim_run(&sim, 1);
    } while (!is_writing());
    const uint64_t before = stored(0, 0)->snapshot_index;
    sim_restart(&sim, 0);
    assert_false(is_writing());
    assert_int_equal(stored(0, 0)->snapshot_index, before);
    sim_settle(&sim);
    claim(0, 1, seq, seq + 2);
    assert_non_null(sim_result(&sim, 1000 * seq, 0));
    sim_fini(&sim);
}

/* Runs for a while in which the node's log is stuck, but its snapshot files are written. */
static void run_with_stuck_log(uint32_t node, uint32_t ms)
{
    struct cluster_event report;
    for (uint32_t i = 0; i < ms; i++) {
        sim_run(&sim, 1);
        while (disk_snapshot_due(&sim.nodes[node].disk, sim.now_us, &report))
            sim_event(&sim, node, &report);
    }
}

/* A follower applies entries that the other two have committed, before its own disk has them. */
TEST(a_snapshot_is_not_committed_before_the_log_is_durable_to_its_index)
{
    play(3, 1);
    const uint32_t slow = (sim_leader(&sim, 0) + 1) % 3;
    struct disk *disk = &sim.nodes[slow].disk;
    sim.nodes[slow].stuck = true;
    claim(0, 4, 1, 30);
    run_with_stuck_log(slow, 200);
    const struct disk_snapshot *snapshot = disk->snapshots;
    while (snapshot != NULL && (snapshot->group != 0 || snapshot->index <= stored(slow, 0)->count))
        snapshot = snapshot->next;
    assert_non_null(snapshot);
    assert_int_equal(snapshot->written, snapshot->count);
    assert_false(snapshot->committed);
    const uint64_t index = snapshot->index;

    sim.nodes[slow].stuck = false;
    SIM_AWAIT(&sim, stored(slow, 0)->snapshot_index >= index, 1000);
    sim_fini(&sim);
}

/* All replicas keep the log for one that is down, and compact it once it returns. */
TEST(compaction_waits_for_a_replica_that_is_down)
{
    play(3, 1);
    claim(0, 2, 1, 3);
    const uint32_t away = (sim_leader(&sim, 0) + 1) % 3;
    sim_off(&sim, away);
    sim_settle(&sim);
    const uint64_t has = stored(away, 0)->count;
    claim(0, 4, 4, 30);
    uint32_t snapshots = 0;
    for (uint32_t node = 0; node < 3; node++) {
        if (node == away)
            continue;
        snapshots += stored(node, 0)->snapshot_index > has;
        assert_true(stored(node, 0)->compacted < has);
    }
    assert_int_equal(snapshots, 2);

    sim_restart(&sim, away);
    sim_settle(&sim);
    sim_run(&sim, 3000);
    const uint32_t leader = sim_leader(&sim, 0);
    for (uint32_t node = 0; node < 3; node++)
        assert_int_equal(cluster_applied(sim.nodes[node].core, 0),
                         cluster_applied(sim.nodes[leader].core, 0));
    assert_true(state_digest(away, 0) == state_digest(leader, 0));
    for (uint32_t node = 0; node < 3; node++) {
        if (node != away)
            assert_int_equal(stored(node, 0)->compacted, stored(node, 0)->snapshot_index);
    }
    sim_fini(&sim);
}

/* Writes enough log that the range is due again as soon as its snapshot is stored. */
static void flood(uint32_t range, uint32_t seq)
{
    enum { PLAYERS = 40 };
    struct action actions[PLAYERS];
    for (uint32_t i = 0; i < PLAYERS; i++)
        actions[i] = click(range, i, seq);
    sim_send(&sim, 0, UINT64_C(1000000) + seq, actions, PLAYERS);
}

/* Otherwise one busy range would starve the others, whose logs would grow. */
TEST(a_busy_range_does_not_starve_the_snapshots_of_the_others)
{
    play(1, 2);
    sim.nodes[0].full = true;
    claim(0, 4, 1, 40); /* it took the last snapshot */
    claim(1, 4, 1, 40);
    const uint64_t before = stored(0, 1)->snapshot_index;
    sim.nodes[0].full = false;
    uint32_t snapshots = 0;
    uint64_t newest = stored(0, 0)->snapshot_index;
    for (uint32_t seq = 4; stored(0, 1)->snapshot_index == before; seq++) {
        assert_true(seq < 8000);
        struct cluster_snapshot snapshot;
        assert_true(cluster_snapshot(sim.nodes[0].core, 0, &snapshot));
        for (uint32_t i = 0; i < 12 && (snapshot.under_way || snapshots > 0); i++)
            flood(0, 12 * seq + i);
        sim_run(&sim, 1);
        sim.reply_count = 0; /* the replies are not needed */
        snapshots += stored(0, 0)->snapshot_index != newest;
        newest = stored(0, 0)->snapshot_index;
    }
    assert_true(snapshots <= 2);
    sim_fini(&sim);
}

/* Counts the first node's snapshots of a group over some seconds. */
static uint32_t count_snapshots(uint32_t group, uint32_t seconds)
{
    uint32_t snapshots = 0;
    uint64_t newest = stored(0, group)->snapshot_index;
    for (uint32_t i = 0; i < 10 * seconds; i++) {
        sim_run(&sim, 100);
        snapshots += stored(0, group)->snapshot_index != newest;
        newest = stored(0, group)->snapshot_index;
    }
    return snapshots;
}

/* An idle range still logs the ends of its epochs. The system group logs nothing, and needs no
 * second snapshot. */
TEST(an_old_snapshot_is_replaced_however_short_the_log_is)
{
    sim_init_with_snapshots(&sim, 1, 1, 1000, UINT32_MAX);
    sim_settle(&sim);
    sim.snapshot_us = 5000000;
    assert_int_equal(count_snapshots(0, 10), 0);
    sim_restart(&sim, 0);
    sim_settle(&sim);
    assert_in_range(count_snapshots(0, 40), 7, 11);
    assert_true(stored(0, GROUP_SYSTEM)->snapshot_index > 0);
    assert_int_equal(count_snapshots(GROUP_SYSTEM, 20), 0);
    sim_restart(&sim, 0); /* the snapshot's age survives a restart */
    sim_settle(&sim);
    assert_in_range(count_snapshots(0, 20), 3, 6);
    sim_fini(&sim);
}

/* With the default limits, and restarts that must not reset the count. */
TEST(idle_ranges_take_snapshots_in_turn_so_that_restarts_replay_little)
{
    enum { RANGES = 4, EPOCH_MS = 100 };
    sim_init_with_snapshots(&sim, 1, RANGES, EPOCH_MS, SNAPSHOT_LOG_BYTES);
    sim_settle(&sim);
    uint64_t index[RANGES] = {0};
    uint32_t snapshots[RANGES] = {0};
    for (uint32_t epoch = 100; epoch <= 4200; epoch += 100) {
        sim_run(&sim, 100 * EPOCH_MS);
        uint32_t together = 0;
        for (uint32_t range = 0; range < RANGES; range++) {
            const bool is_new = stored(0, range)->snapshot_index != index[range];
            index[range] = stored(0, range)->snapshot_index;
            snapshots[range] += is_new;
            together += is_new;
        }
        assert_true(together <= 1);
        if (epoch % 1500 == 0)
            sim_restart(&sim, 0);
    }
    for (uint32_t range = 0; range < RANGES; range++) {
        assert_int_equal(snapshots[range], 1);
        assert_true(stored(0, range)->compacted > stored(0, range)->count / 2);
    }
    sim_fini(&sim);
}

/* The log of a node that is catching up also lags behind its clock. */
TEST(a_fast_clock_makes_no_snapshot_due)
{
    sim_init_with_snapshots(&sim, 3, 1, 100, UINT32_MAX);
    sim_settle(&sim);
    sim_off(&sim, 0);
    sim_settle(&sim);
    sim.snapshot_us = 190000;
    sim.nodes[0].offset_us = 240000;
    sim_restart(&sim, 0);
    sim_settle(&sim);
    assert_int_not_equal(sim_leader(&sim, 0), 0);
    assert_in_range(count_snapshots(0, 10), 30, 55); /* one per 200 ms, not per epoch */
    sim_fini(&sim);
}

TEST(no_snapshot_is_taken_when_disabled)
{
    sim_init(&sim, 1, 1, 1000);
    sim_settle(&sim);
    sim_run(&sim, 20000);
    assert_null(sim.nodes[0].disk.snapshots);
    assert_int_equal(stored(0, 0)->snapshot_index, 0);
    sim_fini(&sim);
}
