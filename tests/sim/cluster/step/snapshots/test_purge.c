/* tests/sim/cluster/step/snapshots/test_purge.c -- Erased players and deleted hunts leave every
 * replica's snapshot and log in time, despite crashes, backups, transfers and lagging replicas. */
#include "cluster/hunt/route_starts.h"
#include "cluster/purge.h"
#include "cluster/step/snapshots/purge.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/disk_snapshot.h"
#include "tests/sim/lib/scenario.h"

#define NODES    3
#define RANGES   2
#define EPOCH_MS 100
#define NAME     "Erasmus Forgotten"

#define RETAINED_MS ((BOARDS_KEPT + 2) * EPOCH_MS)
#define PERIOD_MS   (PURGE_PERIOD_EPOCHS * EPOCH_MS)
#define WORK_MS     300 /* for elections and writes */

#define ONLY_PURGES UINT32_MAX /* a snapshot threshold that no log reaches */
#define OFTEN       1500

static const struct disk_group *stored(uint32_t node, uint32_t group)
{
    return disk_find(&sim->nodes[node].disk, group);
}

/* --- Searching the disks ---------------------------------------------------------------------- */

static bool log_holds(uint32_t node, uint32_t group, const void *needle, size_t bytes)
{
    const struct disk_group *log = stored(node, group);
    for (uint64_t at = log->compacted; at < log->count; at++) {
        const struct log_entry *entry = &log->entries[at];
        if (entry->bytes > 0 && memmem(entry->data, entry->bytes, needle, bytes) != NULL)
            return true;
    }
    return false;
}

static bool snapshots_hold(uint32_t node, const void *needle, size_t bytes)
{
    const struct disk_snapshot *file = sim->nodes[node].disk.snapshots;
    for (; file != NULL; file = file->next) {
        for (uint32_t i = 0; i < file->count; i++) {
            if (memmem(file->chunks[i].data, file->chunks[i].bytes, needle, bytes) != NULL)
                return true;
        }
    }
    return false;
}

static bool holds(uint32_t node, const void *needle, size_t bytes)
{
    bool found =
        snapshots_hold(node, needle, bytes) || log_holds(node, GROUP_SYSTEM, needle, bytes);
    for (uint32_t range = 0; range < RANGES; range++)
        found |= log_holds(node, range, needle, bytes);
    return found;
}

static bool holds_id(uint32_t node, uint32_t number)
{
    return holds(node, &play.players[0][number], sizeof(struct player_id));
}

static bool holds_player(uint32_t node)
{
    return holds(node, NAME, strlen(NAME)) || holds_id(node, 0);
}

static void assert_purged(uint32_t node)
{
    assert_false(holds_player(node));
    assert_int_equal(0, cluster_purge(core(node)).replicas);
}

static void assert_all_purged(void)
{
    for (uint32_t node = 0; node < NODES; node++)
        assert_purged(node);
}

/* --- Playing ---------------------------------------------------------------------------------- */

static void command(const struct player_command *what)
{
    play_submit_player_command(&play, sim_leader(sim, 0), what);
    SIM_AWAIT(sim, sim->answer_request_id == play.request_id, 1000);
    assert_int_equal(STATUS_OK, sim->answer.done.status);
}

/* The replacement ids are the second half of the range's players. */
static void erase(uint32_t number)
{
    const struct player_command erasure =
        play_erasure(&play.players[0][number], &play.players[0][PLAY_EACH / 2 + number]);
    command(&erasure);
}

/* The first player of range 0 has a name, and is on boards and in a ledger. */
static void begin(uint32_t snapshot_bytes)
{
    memset(&play, 0, sizeof play);
    sim_init_with_snapshots(sim, NODES, RANGES, EPOCH_MS, snapshot_bytes);
    play_begin(&play, play_hunt(3));
    const struct player_command naming = play_naming(&play.players[0][0], NAME);
    command(&naming);
    play_claim(&play, 0, 0, PLAY_RARE);
    play_claim_everywhere(&play, 0, PLAY_EACH / 2, PLAY_OWN);
    sim_run(sim, 3 * EPOCH_MS);
    for (uint32_t node = 0; node < NODES; node++)
        assert_true(holds_player(node));
}

static uint32_t follower(void)
{
    return (sim_leader(sim, 0) + 1) % NODES;
}

static void assert_nothing_lost(void)
{
    sim_settle(sim);
    play_assert_replicas_agree(&play);
    assert_int_equal(PLAY_RARE_POINTS + PLAY_OWN_POINTS, play_page(&play, 0, PLAY_EACH / 2)->score);
    assert_int_equal(PLAY_EACH / 2, engine_players(play_leading(&play, 0)));
    play.seqs[0][PLAY_EACH / 2] = play.seqs[0][0];
    assert_int_equal(OUTCOME_FOUND, play_now(&play, 0, PLAY_EACH / 2, PLAY_OWN + 1).outcome);
}

static uint64_t purge_epoch(uint32_t node, uint32_t group)
{
    struct cluster_backup backup;
    SIM_AWAIT(sim, cluster_backup(core(node), group, 0, &backup), WORK_MS);
    return backup.purge_epoch;
}

/* --- Tests ------------------------------------------------------------------------------------ */

TEST(an_erased_player_leaves_every_replica_with_one_snapshot)
{
    begin(ONLY_PURGES);
    erase(0);
    sim_run(sim, RETAINED_MS / 2);
    for (uint32_t node = 0; node < NODES; node++) {
        assert_true(purge_epoch(node, 0) != 0);
        assert_int_equal(0, stored(node, 0)->snapshot_index);
    }
    sim_run(sim, RETAINED_MS / 2 + WORK_MS);
    assert_all_purged();
    for (uint32_t node = 0; node < NODES; node++) {
        assert_int_equal(0, purge_epoch(node, 0));
        assert_int_equal(1, cluster_purge(core(node)).deletions);
        assert_int_equal(0, sim->nodes[node].disk.adopted);
        assert_int_equal(0, stored(node, 1)->snapshot_index);
    }
    assert_nothing_lost();
    play_fini(&play);
}

static void give_starts(uint16_t players)
{
    struct definition *definition = play_hunt(3);
    struct hunt_route *route = &definition->route;
    *route = (struct hunt_route){
        .order = ROUTE_ORDER_ROTATE,
        .ahead = 2,
        .station_count = 2,
        .stations = definition_array(definition, 2, sizeof *route->stations),
        .start_count = players,
        .starts = definition_array(definition, players, sizeof *route->starts),
    };
    for (uint16_t i = 0; i < 2; i++)
        route->stations[i] = definition->treasures[PLAY_OWN + 1 + i].id;
    for (uint16_t i = 0; i < players; i++)
        route->starts[i] = (struct route_start){play.players[0][i], route->stations[0]};
    route_starts_sort(route);
    play_define(&play, definition);
}

TEST(an_erased_id_is_purged_from_the_route_starts_although_the_system_group_was_down)
{
    begin(ONLY_PURGES);
    give_starts(1);
    give_starts(2);
    sim->silent_group = GROUP_SYSTEM;
    sim_run(sim, 3000);
    erase(0);
    sim_run(sim, RETAINED_MS + WORK_MS);
    assert_true(holds_id(0, 0));
    play_power_off(&play);
    sim->silent_group = SIM_NO_GROUP;
    play_power_on(&play);
    sim_run(sim, 2 * PERIOD_MS);
    assert_all_purged();
    for (uint32_t node = 0; node < NODES; node++)
        assert_true(snapshots_hold(node, &play.players[0][1], sizeof(struct player_id)));
    assert_nothing_lost();
    play_fini(&play);
}

static void erase_a_player_who_is_on_no_board(void)
{
    const struct player_command naming = play_naming(&play.players[0][PLAY_EACH - 2], "Nobody");
    const struct player_command erasure =
        play_erasure(&naming.player, &play.players[0][PLAY_EACH - 1]);
    command(&naming);
    command(&erasure);
}

static uint32_t count_nodes_with_that_player(void)
{
    uint32_t count = 0;
    for (uint32_t node = 0; node < NODES; node++)
        count += holds(node, "Nobody", strlen("Nobody"));
    return count;
}

TEST(a_player_who_is_on_no_board_is_purged_at_once)
{
    begin(ONLY_PURGES);
    erase_a_player_who_is_on_no_board();
    sim_run(sim, WORK_MS);
    assert_int_equal(0, count_nodes_with_that_player());
    play_fini(&play);
}

TEST(an_erasure_that_finds_no_player_purges_their_refused_claim)
{
    const uint32_t stranger = PLAY_EACH - 2;
    begin(ONLY_PURGES);
    (void)play_ordered(&play, &(struct hunt_command){.kind = HUNT_PAUSE});
    assert_int_equal(WHY_PAUSED, play_now(&play, 0, stranger, PLAY_OWN).why);
    assert_true(holds_id(0, stranger));
    const struct player_command erasure =
        play_erasure(&play.players[0][stranger], &play.players[0][PLAY_EACH - 1]);
    play_submit_player_command(&play, sim_leader(sim, 0), &erasure);
    sim_run(sim, WORK_MS);
    assert_int_equal(STATUS_NOT_FOUND, sim->answer.done.status);
    for (uint32_t node = 0; node < NODES; node++)
        assert_false(holds_id(node, stranger));
    play_fini(&play);
}

TEST(an_erased_players_join_is_refused_without_logging_their_name)
{
    struct player_command join = {.kind = RECORD_ENTER, .bytes = ENTER_NAME_AT + sizeof NAME - 1};
    memcpy(join.body + ENTER_NAME_AT, NAME, sizeof NAME - 1);
    begin(ONLY_PURGES);
    join.player = play.players[0][0];
    erase(0);
    sim_run(sim, RETAINED_MS + PERIOD_MS);
    play_submit_player_command(&play, sim_leader(sim, 0), &join);
    sim_run(sim, WORK_MS);
    assert_int_equal(STATUS_CONFLICT, sim->answer.done.status);
    assert_all_purged();
    play_fini(&play);
}

TEST(a_ledger_that_is_too_large_to_search_delays_the_purge_until_it_expires)
{
    begin(ONLY_PURGES);
    for (uint32_t i = 0; i < PURGE_LEDGER_BYTES_MAX / 10; i++) {
        struct player_id recipient = {.bytes = {0xee}};
        memcpy(&recipient.bytes[4], &i, sizeof i);
        play_react(&play, 0, 1 + i % 20, &recipient, &PLAY_FIRE);
        if (i % 500 == 0)
            sim_run(sim, 1);
    }
    sim_run(sim, 2 * EPOCH_MS);
    erase_a_player_who_is_on_no_board();
    sim_run(sim, WORK_MS);
    assert_int_equal(NODES, count_nodes_with_that_player());
    sim_run(sim, RETAINED_MS);
    assert_int_equal(0, count_nodes_with_that_player());
    play_fini(&play);
}

TEST(a_new_player_with_an_erased_id_does_not_prevent_the_purge_of_the_old_name)
{
    begin(ONLY_PURGES);
    const struct player_command naming = play_naming(&play.players[0][0], "Successor");
    erase(0);
    command(&naming);
    sim_run(sim, RETAINED_MS + WORK_MS);
    for (uint32_t node = 0; node < NODES; node++)
        assert_false(holds(node, NAME, strlen(NAME)));
    play_fini(&play);
}

/* With frequent snapshots, the log forgets the erasure before the boards forget the player. */
TEST(a_power_failure_at_any_time_only_delays_a_purge)
{
    for (uint32_t ms = 0; ms < RETAINED_MS; ms += 433) {
        begin(ms % 2 == 0 ? ONLY_PURGES : OFTEN);
        erase(0);
        for (uint16_t i = 0; i < 8; i++)
            play_claim_everywhere(&play, 1, PLAY_EACH / 2 - 1, PLAY_OWN + 2 + i);
        sim_run(sim, ms);
        play_power_off(&play);
        play_power_on(&play);
        sim_run(sim, RETAINED_MS + PERIOD_MS + WORK_MS);
        assert_all_purged();
        assert_nothing_lost();
        play_fini(&play);
    }
}

TEST(a_crash_at_each_step_of_the_snapshot_loses_nothing)
{
    for (uint32_t ms = 0; ms < 30; ms += ms < 12 ? 2 : 8) {
        begin(ONLY_PURGES);
        erase(0);
        for (uint32_t waited = 0; sim->nodes[0].disk.snapshots == NULL; waited++) {
            assert_true(waited < RETAINED_MS + WORK_MS);
            sim_run(sim, 1);
        }
        sim_run(sim, ms);
        play_power_off(&play);
        play_power_on(&play);
        sim_run(sim, WORK_MS);
        assert_all_purged();
        assert_nothing_lost();
        play_fini(&play);
    }
}

TEST(a_purge_keeps_the_log_for_one_period_for_a_replica_that_is_down)
{
    begin(ONLY_PURGES);
    const uint32_t away = follower(), other = (away + 1) % NODES;
    sim_off(sim, away);
    erase(0);
    sim_run(sim, RETAINED_MS + WORK_MS);
    assert_true(stored(other, 0)->snapshot_index > 0);
    assert_true(holds_player(other));
    sim_restart(sim, other); /* only the directory's mark makes it trim */
    sim_run(sim, PERIOD_MS + 3 * WORK_MS);
    assert_purged(other);
    assert_purged((away + 2) % NODES);
    sim_restart(sim, away);
    sim_run(sim, PERIOD_MS + 3 * WORK_MS);
    assert_int_equal(1, sim->nodes[away].disk.adopted);
    assert_all_purged();
    assert_nothing_lost();
    play_fini(&play);
}

/* Erases the player while a node is down, and makes the others compact past the erasure. */
static uint32_t strand_one(void)
{
    begin(OFTEN);
    const uint32_t away = follower();
    sim_off(sim, away);
    sim_settle(sim);
    sim_run(sim, 10 * RETAINED_MS);
    assert_true(stored(sim_leader(sim, 0), 0)->compacted > stored(away, 0)->count);
    return away;
}

TEST(a_replica_purges_a_snapshot_that_it_was_sent)
{
    const uint32_t away = strand_one();
    erase(0);
    sim->snapshot_bytes = ONLY_PURGES;
    sim_restart(sim, away);
    sim_run(sim, RETAINED_MS / 2);
    assert_true(sim->nodes[away].disk.adopted > 0);
    assert_false(log_holds(away, 0, &play.players[0][0], sizeof(struct player_id)));
    assert_true(holds_player(away));
    assert_true(cluster_purge(core(away)).deletions > 0);
    sim_run(sim, RETAINED_MS + PERIOD_MS);
    assert_all_purged();
    assert_nothing_lost();
    play_fini(&play);
}

TEST(a_series_of_erasures_shares_snapshots)
{
    enum { STEP_MS = 3 * EPOCH_MS };
    begin(ONLY_PURGES);
    for (uint32_t number = 0; number < PLAY_EACH / 2; number++) {
        erase(number);
        sim_run(sim, STEP_MS);
        const uint32_t due = (RETAINED_MS + PERIOD_MS + WORK_MS) / STEP_MS;
        for (uint32_t node = 0; node < NODES && number >= due; node++)
            assert_false(holds_id(node, number - due));
    }
    sim_run(sim, RETAINED_MS + PERIOD_MS);
    assert_all_purged();
    for (uint32_t node = 0; node < NODES; node++) {
        assert_false(holds_id(node, PLAY_EACH / 2 - 1));
        assert_in_range(cluster_purge(core(node)).deletions, 2,
                        PLAY_EACH / 2 * STEP_MS / PERIOD_MS + 2);
        assert_int_equal(0, sim->nodes[node].disk.adopted);
    }
    assert_nothing_lost();
    play_fini(&play);
}

TEST(a_backup_defers_a_purge_for_a_limited_time_unless_it_waits_for_that_purge)
{
    begin(ONLY_PURGES);
    erase(0);
    sim_event(sim, 0, &(struct cluster_event){.kind = EVENT_BACKUP});
    sim_event(sim, 1, &(struct cluster_event){.kind = EVENT_BACKUP, .purge_epoch = sim_epoch(sim)});
    sim_run(sim, RETAINED_MS + WORK_MS);
    assert_purged(1);
    sim_run(sim, PURGE_PATIENCE_MS / 2);
    assert_int_equal(0, stored(0, 0)->snapshot_index);
    sim_event(sim, 0, &(struct cluster_event){.kind = EVENT_BACKUP});
    sim_run(sim, PURGE_PATIENCE_MS / 2);
    assert_purged(0);
    play_fini(&play);
}

static uint64_t next_chunk_us;
static uint32_t next_chunk;

/* Lets one chunk of range 0 through at a time, just often enough to keep the transfer alive. */
static enum sim_fate crawling(const struct message *message)
{
    if (message->kind != MESSAGE_SNAPSHOT || message->snapshot.group != 0 ||
        message->snapshot.to == 0)
        return SIM_ARRIVES;
    if (message->snapshot.chunk > 0 &&
        (message->snapshot.chunk != next_chunk || sim->now_us < next_chunk_us))
        return SIM_LOST;
    next_chunk = message->snapshot.chunk + 1;
    next_chunk_us = sim->now_us + 2900000;
    return SIM_ARRIVES;
}

TEST(a_purge_interrupts_a_slow_transfer_but_not_the_next)
{
    const uint32_t away = strand_one();
    const uint32_t leader = sim_leader(sim, 0);
    sim_restart_with_snapshots(sim, leader, ONLY_PURGES);
    sim_restart_with_snapshots(sim, NODES - away - leader, ONLY_PURGES);
    sim_settle(sim);
    sim->fate = crawling;
    sim_restart(sim, away);
    sim_run(sim, 2000);
    const uint32_t sender = sim_leader(sim, 0);
    erase(0);
    sim_run(sim, PURGE_PATIENCE_MS);
    assert_true(holds_player(sender));
    sim_run(sim, RETAINED_MS + PERIOD_MS + WORK_MS);
    assert_purged(sender);
    assert_true(holds_player(away) && stored(away, 0)->count < stored(sender, 0)->compacted);
    const uint64_t purged = stored(sender, 0)->snapshot_index;
    erase(1);
    sim_run(sim, RETAINED_MS + PURGE_PATIENCE_MS + WORK_MS);
    assert_int_equal(purged, stored(sender, 0)->snapshot_index);
    sim->fate = NULL;
    sim_run(sim, 3 * PERIOD_MS);
    assert_all_purged();
    assert_false(holds_id(sender, 1));
    assert_nothing_lost();
    play_fini(&play);
}

TEST(a_deleted_hunt_leaves_the_ranges_and_the_system_group)
{
    static const char message[] = "Meet at the crypt";
    begin(ONLY_PURGES);
    const struct hunt_command set_message = {
        .kind = HUNT_SET_MESSAGE, .text = (const uint8_t *)message, .text_bytes = strlen(message)};
    assert_int_equal(STATUS_OK, play_ordered(&play, &set_message)->status);
    assert_int_equal(STATUS_OK,
                     play_ordered(&play, &(struct hunt_command){.kind = HUNT_DELETE})->status);
    assert_true(purge_epoch(sim_leader(sim, GROUP_SYSTEM), GROUP_SYSTEM) != 0);
    for (uint32_t node = 0; node < NODES; node++)
        assert_true(holds(node, message, strlen(message)) && holds(node, "t22", 3));
    sim_restart(sim, follower());
    sim_run(sim, 2 * RETAINED_MS);
    assert_all_purged();
    for (uint32_t node = 0; node < NODES; node++)
        assert_false(holds(node, message, strlen(message)) || holds(node, "t22", 3));
    /* The system group's logs are empty now, and it still elects leaders and commits. */
    sim_restart(sim, sim_leader(sim, GROUP_SYSTEM));
    sim_settle(sim);
    play_define(&play, play_hunt(3));
    for (uint32_t node = 0; node < NODES; node++)
        assert_int_equal(0, sim->nodes[node].disk.adopted);
    play_fini(&play);
}
