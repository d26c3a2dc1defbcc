/* tests/sim/cluster/step/hunts/test_large_hunt.c -- A hunt with tens of thousands of players: its
 * rank indexes are built in the background, and its deletion is paced and releases the disk space.
 */
#include "cluster/hunt/engine_rank.h"
#include "cluster/hunt/work.h"
#include "cluster/purge.h"
#include "cluster/step/replicas/rank_upkeep.h"
#include "cluster/step/snapshots/purge.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/disk_snapshot.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS 1000
#define PLAYERS  20000
#define BATCH    500
#define NEVER    UINT32_MAX /* a snapshot threshold that no log reaches */

static void check_found(const struct reply *reply)
{
    assert_int_equal(OUTCOME_FOUND, reply->result.outcome);
}

static void begin(uint32_t nodes, uint32_t replicas, uint32_t ranges, uint32_t snapshot_bytes)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, nodes, ranges, EPOCH_MS);
    sim->settings.founding_replicas = replicas;
    sim->settings.players_max = 4 * PLAYERS;
    sim->snapshot_bytes = snapshot_bytes;
    sim->replied = check_found;
    sim_found(sim, nodes);
    sim_settle(sim);
    play_define(&play, play_hunt(3));
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
}

/* Each of the first `players` makes their find number `seq`, in one batch per millisecond. */
static void load(uint16_t hunt, uint32_t players, uint32_t seq)
{
    static struct action actions[BATCH];
    for (uint32_t number = 0; number < players; number++) {
        struct action *action = &actions[number % BATCH];
        *action = (struct action){
            .kind = ACTION_CLAIM, .hunt = hunt, .seq = seq, .x = 100 * (int32_t)(PLAY_OWN + seq)};
        memcpy(action->player.bytes, &number, sizeof number);
        if (number % BATCH == BATCH - 1) {
            sim_send(sim, 0, ++play.request_id, actions, BATCH);
            sim_run(sim, 1);
        }
    }
}

static uint32_t sum(uint32_t node, uint32_t (*of)(const struct engine *))
{
    uint32_t total = 0;
    for (uint32_t range = 0; range < sim->settings.ranges; range++)
        total += of(play_engine(&play, node, range));
    return total;
}

/* --- Rank indexes ----------------------------------------------------------------------------- */

/* Asserts that the first query of each range on the node examines only the neighbours. */
static void assert_queries_are_cheap(uint32_t node)
{
    enum { LIMIT = 5 };
    assert_int_equal(PLAYERS, sum(node, engine_players));
    for (uint32_t range = 0; range < sim->settings.ranges; range++) {
        struct board_entry above[LIMIT], below[LIMIT];
        struct nearest nearest = {
            .centre = {.score = PLAY_OWN_POINTS},
            .above = {.entries = above, .limit = LIMIT},
            .below = {.entries = below, .limit = LIMIT},
        };
        assert_in_range(engine_rank_offer(play_engine(&play, node, range), PLAY_HUNT, &nearest),
                        LIMIT, 2 * (LIMIT + 1));
    }
}

TEST(the_first_query_is_cheap_after_loading_a_restart_or_a_snapshot_transfer)
{
    begin(3, 3, 2, 100000);
    sim_off(sim, 2);
    sim_settle(sim);
    for (uint32_t seq = 1; seq <= 8; seq++) {
        load(PLAY_HUNT, PLAYERS, seq);
        sim_run(sim, 300);
        assert_queries_are_cheap(0);
        assert_queries_are_cheap(1);
    }
    sim_restart(sim, 1);
    sim_run(sim, 2000);
    assert_queries_are_cheap(1);
    sim_restart(sim, 2);
    sim_run(sim, 2000);
    assert_true(sim->nodes[2].disk.adopted >= 2);
    assert_queries_are_cheap(2);
    play_fini(&play);
}

TEST(indexing_waits_for_a_busy_node_and_is_limited_per_tick)
{
    begin(1, 1, 2 * RANK_UPKEEP_RANGES + 1, 0);
    load(PLAY_HUNT, PLAYERS, 1);
    assert_true(sum(0, engine_rank_backlog) > PLAYERS - 2 * RANK_UPKEEP_BUSY_ACTIONS);
    for (uint32_t ms = 0; ms < 150; ms++) {
        const uint32_t before = sum(0, engine_rank_backlog);
        sim_run(sim, 1);
        assert_true(sum(0, engine_rank_backlog) + RANK_UPKEEP_PLAYERS >= before);
    }
    assert_queries_are_cheap(0);
    play_fini(&play);
}

/* --- Deletion --------------------------------------------------------------------------------- */

static void delete_hunt(uint16_t hunt)
{
    const struct hunt_command command = {.kind = HUNT_DELETE, .hunt = hunt};
    assert_int_equal(STATUS_OK, play_ordered(&play, &command)->status);
}

static size_t stored_bytes(uint32_t node)
{
    const struct disk *disk = &sim->nodes[node].disk;
    size_t bytes = 0;
    for (const struct disk_snapshot *file = disk->snapshots; file != NULL; file = file->next) {
        for (uint32_t i = 0; i < file->count; i++)
            bytes += file->chunks[i].bytes;
    }
    for (uint32_t i = 0; i < disk->group_count; i++) {
        for (uint64_t at = disk->groups[i].compacted; at < disk->groups[i].count; at++)
            bytes += disk->groups[i].entries[at].bytes;
    }
    return bytes;
}

TEST(the_disk_space_is_released_before_the_boards_expire)
{
    static const uint32_t thresholds[] = {100000, NEVER};
    for (uint32_t i = 0; i < 2; i++) {
        begin(3, 3, 2, thresholds[i]);
        load(PLAY_HUNT, PLAYERS, 1);
        sim_run(sim, 300);
        const size_t before = stored_bytes(1);
        delete_hunt(PLAY_HUNT);
        sim_run(sim, 4 * EPOCH_MS);
        for (uint32_t node = 0; node < 3; node++) {
            const struct cluster_purge purge = cluster_purge(core(node));
            assert_true(stored_bytes(node) < before / 3);
            assert_true(purge.deletions >= 2); /* makes the node rewrite its log store */
            assert_int_equal(3, purge.replicas);
        }
        sim_run(sim, (BOARDS_KEPT + 2) * EPOCH_MS);
        for (uint32_t node = 0; node < 3; node++)
            assert_int_equal(0, cluster_purge(core(node)).replicas);
        play_fini(&play);
    }
}

TEST(deleting_a_small_hunt_takes_no_early_snapshot)
{
    begin(1, 1, 1, NEVER);
    struct definition *other = play_hunt(3);
    other->hunt = (struct name){"other"};
    play_define(&play, other);
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    load(PLAY_HUNT, PURGE_SHRINK_PART * BATCH, 1);
    load(1, BATCH, 1);
    delete_hunt(1);
    sim_run(sim, 4 * EPOCH_MS);
    assert_int_equal(PURGE_SHRINK_PART * BATCH, sum(0, engine_players));
    assert_int_equal(0, disk_find(&sim->nodes[0].disk, 0)->snapshot_index);
    play_fini(&play);
}

static uint32_t deleting_players(uint32_t node)
{
    const struct range_state *state = cluster_range_state(core(node), 0);
    return range_state_is_deleting(state) ? sum(node, engine_players) : 0;
}

/* Claims wait for the copy, and a replica that restarts in the middle of it begins again. */
TEST(a_deletion_copies_the_other_hunts_over_several_ticks)
{
    begin(3, 3, 1, 100000);
    struct definition *other = play_hunt(3);
    other->hunt = (struct name){"other"};
    play_define(&play, other);
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    load(PLAY_HUNT, PLAYERS, 1);
    load(1, BATCH, 1);
    delete_hunt(1);
    const uint32_t leader = sim_leader(sim, 0), killed = (leader + 1) % 3;
    SIM_AWAIT(sim, deleting_players(leader) == PLAYERS + BATCH, 6 * EPOCH_MS);
    const uint64_t ticks = sim->nodes[leader].ticks;
    load(PLAY_HUNT, BATCH, 2);
    SIM_AWAIT(sim, deleting_players(leader) == 0, 100);
    assert_in_range(sim->nodes[leader].ticks - ticks, PLAYERS * WORK_COPY * 4 / WORK_MAX, 20);
    assert_int_equal(PLAYERS + BATCH, deleting_players(killed));
    sim_restart(sim, killed);
    sim_run(sim, 5 * EPOCH_MS / 2); /* to the middle of an epoch, where the logs are at rest */
    assert_int_equal(leader, sim_leader(sim, 0));
    for (uint32_t node = 0; node < 3; node++) {
        assert_int_equal(PLAYERS, sum(node, engine_players));
        assert_int_equal(PLAYERS + BATCH, sum(node, engine_receipts));
        assert_int_equal(engine_digest(play_engine(&play, leader, 0)),
                         engine_digest(play_engine(&play, node, 0)));
    }
    play_fini(&play);
}

static void delete_a_few_at_a_time(uint32_t sync_every_ms, uint32_t epochs)
{
    enum { RANGES = 16, BURST = PURGE_BURST_MS * PURGE_PLAYERS_PER_MS / REPLICAS_MAX };
    begin(1, REPLICAS_MAX, RANGES, 0);
    load(PLAY_HUNT, PLAYERS, 1);
    delete_hunt(PLAY_HUNT);
    for (uint32_t ms = 0; ms < epochs * EPOCH_MS; ms++) {
        const uint32_t before = sum(0, engine_players);
        sim->nodes[0].stuck = ms % sync_every_ms != 0;
        sim_run(sim, 1);
        assert_true(sum(0, engine_players) + BURST + 2 * PLAYERS / RANGES >= before);
    }
    assert_int_equal(0, sum(0, engine_players));
    play_fini(&play);
}

TEST(the_ranges_delete_a_hunt_a_few_at_a_time)
{
    delete_a_few_at_a_time(1, 3);
}

/* Each burst of deletions waits for the last to be applied, and so for a sync. */
TEST(the_ranges_delete_a_hunt_a_few_at_a_time_even_on_a_slow_disk)
{
    delete_a_few_at_a_time(250, 5);
}

/* A range that has deleted the hunt then always has a later settlement in its log. */
TEST(all_ranges_delete_a_hunt_even_if_a_commit_takes_longer_than_an_epoch)
{
    delete_a_few_at_a_time(3 * EPOCH_MS / 2, 20);
}
