/* tests/sim/cluster/step/snapshots/test_backup.c -- Backups at the end of an epoch: what nodes
 * report, what they retain on disk during a backup, and the state of a restored cluster. */
#include "tests/lib/test.h"
#include "tests/sim/lib/recover_disks.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define NODES    3
#define RANGES   4
#define EPOCH_MS 1000
#define SUPPLY   3

#define OLD_CLUSTER UINT64_C(1)
#define NEW_CLUSTER UINT64_C(77)

/* Gets each range's boards at the end of the epoch, on which all replicas must agree. */
static void note_boards(uint64_t epoch, uint64_t boards[RANGES])
{
    for (uint32_t range = 0; range < RANGES; range++) {
        for (uint32_t node = 0; node < NODES; node++) {
            struct cluster_backup backup;
            assert_true(cluster_backup(core(node), range, epoch, &backup));
            assert_true(backup.boards_known);
            assert_true(node == 0 || backup.boards == boards[range]);
            boards[range] = backup.boards;
        }
    }
}

/* Restores the first node from its disk's state at the end of the epoch. */
static void restore(uint64_t epoch, uint64_t boards[RANGES])
{
    const struct recover_disk left = {
        .disk = &sim->nodes[0].disk, .cluster = OLD_CLUSTER, .node = sim->members[0].id};
    const struct recovery_config config = {
        .cluster = NEW_CLUSTER,
        .self = sim->members[0],
        .index_secret = 5,
        .last_epoch = epoch,
        .first_epoch = sim_epoch(sim),
    };
    uint64_t restored[RANGES_MAX];
    struct disk disk;
    for (uint32_t node = 0; node < NODES; node++)
        sim_off(sim, node);
    recover_boards(&left, &config, restored);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_true(restored[range] == boards[range]);
    disk_init(&disk);
    assert_int_equal(RECOVERY_POSSIBLE, recover_disks(&left, 1, &config, &disk));
    sim_put_back(sim, 0, &disk);
    disk_fini(&disk);
    sim_restart(sim, 0);
    sim_settle(sim);
    assert_true(cluster_settings(core(0))->first_epoch >= config.first_epoch);
    assert_true(system_state_backed_up(cluster_system(core(0))) == epoch);
}

TEST(a_restore_has_all_of_the_epoch_and_nothing_later)
{
    struct engine_award before[SUPPLY], after;
    uint64_t boards[RANGES];
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    play_claim_everywhere(&play, 0, 4, PLAY_OWN);
    play_run_before_end(&play, 100);
    play_claim_everywhere(&play, 4, 2, PLAY_RARE);
    sim_run(sim, 70);
    const uint32_t early = play.sent_count;
    const uint64_t epoch = sim_epoch(sim);
    play_run_to_epoch(&play, epoch + 1);
    play_claim_everywhere(&play, 6, 4, PLAY_OWN);
    play_claim_everywhere(&play, 10, 2, PLAY_RARE);
    sim_run(sim, 100);
    play_settle(&play, epoch);
    note_boards(epoch, boards);
    for (uint32_t i = 0; i < SUPPLY; i++)
        assert_true(play_award(&play, 0, PLAY_RARE, i + 1, &before[i]));

    restore(epoch, boards);
    for (uint32_t i = 0; i < early; i++) {
        const struct play_sent *sent = &play.sent[i];
        const struct result *result = sim_result(sim, sent->request_id, sent->index);
        assert_non_null(result);
        assert_true(play_receipt(&play, sent).hlc == result->hlc);
    }
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_equal(6, engine_players(play_engine(&play, 0, range)));
    for (uint32_t i = 0; i < SUPPLY; i++) {
        assert_true(play_award(&play, 0, PLAY_RARE, i + 1, &after));
        assert_true(player_id_equal(&before[i].player, &after.player));
        assert_true(before[i].hlc == after.hlc && before[i].epoch == after.epoch);
    }
    assert_int_equal(SUPPLY, play_awards(&play, 0, PLAY_RARE));
    assert_int_equal(OUTCOME_FOUND, play_now(&play, 0, 40, PLAY_OWN).outcome);
    play_fini(&play);
}

static const char *called(uint32_t number, struct player_name *ret_name)
{
    (void)engine_name(play_engine(&play, 0, 1), PLAY_HUNT, &play.players[1][number], ret_name);
    return ret_name->text;
}

TEST(a_restore_keeps_names_and_erasures)
{
    struct player_name name;
    uint64_t boards[RANGES];
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    play_claim_everywhere(&play, 0, 4, PLAY_OWN);
    sim_run(sim, 50);
    const struct player_command commands[] = {
        play_naming(&play.players[1][0], "Anna"),
        play_naming(&play.players[1][1], "Bea"),
        play_erasure(&play.players[1][1], &play.players[1][50]),
    };
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        play_submit_player_command(&play, 0, &commands[i]);
        sim_run(sim, 50);
        assert_int_equal(sim->answer_request_id, play.request_id);
        assert_int_equal(sim->answer.done.status, STATUS_OK);
    }
    const uint64_t epoch = sim_epoch(sim);
    play_run_to_epoch(&play, epoch + 1);
    play_submit_player_command(
        &play, 0, &(struct player_command){.kind = RECORD_NAME, .player = play.players[1][0]});
    sim_run(sim, 100);
    play_settle(&play, epoch);
    note_boards(epoch, boards);
    restore(epoch, boards);
    assert_string_equal(called(0, &name), "Anna");
    assert_string_equal(called(1, &name), "");
    assert_false(play_page(&play, 1, 1)->known);
    assert_int_equal(play_page(&play, 1, 50)->score, PLAY_OWN_POINTS);
    play_fini(&play);
}

/* A player who joined before the backup can still play. */
TEST(tokens_stay_valid_after_a_restore)
{
    uint8_t secret[SECRET_BYTES];
    uint64_t boards[RANGES];
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const struct player_command entry = {
        .kind = RECORD_ENTER, .player = play.players[1][0], .bytes = ENTER_NAME_AT};
    play_submit_player_command(&play, 0, &entry);
    sim_run(sim, 50);
    assert_int_equal(sim->answer.done.generation, 1);
    memcpy(secret, system_state_secret(cluster_system(core(0))), sizeof secret);
    const uint64_t epoch = sim_epoch(sim);
    play_run_to_epoch(&play, epoch + 1);
    sim_run(sim, 100);
    play_settle(&play, epoch);
    note_boards(epoch, boards);
    restore(epoch, boards);
    assert_memory_equal(system_state_secret(cluster_system(core(0))), secret, sizeof secret);
    assert_int_equal(engine_generation(play_engine(&play, 0, 1), PLAY_HUNT, &play.players[1][0]),
                     1);
    play_fini(&play);
}

TEST(a_range_is_offered_for_a_backup_once_the_epoch_has_ended)
{
    struct cluster_backup backup;
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint64_t epoch = sim_epoch(sim);
    assert_false(cluster_backup(core(0), 0, epoch, &backup));
    assert_true(cluster_backup(core(0), 0, 0, &backup));
    assert_true(cluster_backup(core(0), GROUP_SYSTEM, epoch, &backup));
    assert_false(cluster_backup(core(0), RANGES, 0, &backup));
    play_run_to_epoch(&play, epoch + 1);
    sim_run(sim, 200);
    assert_true(cluster_backup(core(0), 0, epoch, &backup));
    assert_int_equal(cluster_applied(core(0), 0), backup.through);
    play_fini(&play);
}

TEST(a_restarted_system_replica_is_not_offered_until_it_has_caught_up)
{
    struct cluster_backup backup;
    uint32_t voters[3], count = 0;
    sim_init_alone(sim, 5, 3, RANGES, EPOCH_MS);
    play_begin(&play, play_hunt(SUPPLY));
    play_grow(&play, 5);
    roster_await_stable(&play);
    const uint64_t applied = cluster_applied(core(sim_leader(sim, GROUP_SYSTEM)), GROUP_SYSTEM);
    for (uint32_t node = 0; node < 5; node++) {
        if (roster_holds(&play, node, GROUP_SYSTEM))
            voters[count++] = node;
    }
    assert_int_equal(count, 3);
    for (uint32_t i = 0; i < count; i++)
        sim_off(sim, voters[i]);
    sim->silent_group = GROUP_SYSTEM;
    for (uint32_t i = 0; i < 2; i++) {
        sim_restart(sim, voters[i]);
        sim_run(sim, 5000);
    }
    sim->silent_group = SIM_NO_GROUP;
    for (uint32_t i = 0; i < 2; i++) {
        SIM_AWAIT(sim, cluster_backup(core(voters[i]), GROUP_SYSTEM, 0, &backup), 5000);
        assert_in_range(backup.through, applied, UINT64_MAX);
    }
    play_fini(&play);
}

/* Sends enough claims to make a snapshot due, and returns the latest snapshot's index. */
static uint64_t snapshot_after_claims(uint32_t first)
{
    struct cluster_snapshot snapshot;
    for (uint32_t i = 0; i < 8; i++) {
        play_claim_everywhere(&play, first, 4, PLAY_OWN + (uint16_t)i);
        sim_run(sim, 50);
    }
    assert_true(cluster_snapshot(core(0), 0, &snapshot));
    return snapshot.index;
}

TEST(stored_data_is_retained_while_a_backup_reads)
{
    const struct cluster_event reads = {.kind = EVENT_BACKUP};
    play_init(&play, 1, RANGES, EPOCH_MS, SUPPLY);
    sim_restart_with_snapshots(sim, 0, 1000);
    sim_settle(sim);
    const uint64_t first = snapshot_after_claims(0);
    assert_true(first > 0);
    sim_event(sim, 0, &reads);
    sim_run(sim, 100);
    const uint64_t held = snapshot_after_claims(4);
    assert_int_equal(held, snapshot_after_claims(8));
    /* The backup client has disappeared. */
    sim_run(sim, 61000);
    assert_true(snapshot_after_claims(12) > held);
    play_fini(&play);
}

TEST(an_epoch_is_not_offered_once_a_snapshot_has_overtaken_it)
{
    struct cluster_backup backup;
    play_init(&play, 1, RANGES, EPOCH_MS, SUPPLY);
    const uint64_t epoch = sim_epoch(sim);
    play_run_to_epoch(&play, epoch + 1);
    sim_restart_with_snapshots(sim, 0, 1000);
    sim_settle(sim);
    assert_true(cluster_backup(core(0), 0, epoch, &backup));
    assert_int_not_equal(snapshot_after_claims(0), 0);
    sim_restart(sim, 0);
    sim_settle(sim);
    assert_true(cluster_backup(core(0), 0, 0, &backup));
    assert_false(cluster_backup(core(0), 0, epoch, &backup));
    play_fini(&play);
}

TEST(entries_are_not_offered_until_they_are_on_the_local_disk)
{
    struct cluster_backup backup;
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint32_t follower = (sim_leader(sim, 0) + 1) % NODES;
    sim->nodes[follower].stuck = true;
    assert_int_equal(play_now(&play, 0, 0, PLAY_OWN).outcome, OUTCOME_FOUND);
    sim_run(sim, 200);
    assert_false(cluster_backup(core(follower), 0, 0, &backup));
    sim->nodes[follower].stuck = false;
    SIM_AWAIT(sim, cluster_backup(core(follower), 0, 0, &backup), 200);
    play_fini(&play);
}

/* Notes a backup at the system group's leader, and returns the status. */
static enum status note(uint64_t epoch)
{
    const uint32_t before = sim->defined_count;
    const struct cluster_event event = {
        .kind = EVENT_BACKED_UP, .backed_up = {.request_id = ++play.request_id, .epoch = epoch}};
    sim_event(sim, sim_leader(sim, GROUP_SYSTEM), &event);
    SIM_AWAIT(sim, sim->defined_count != before, 1000);
    return sim->defined.status;
}

TEST(all_nodes_know_of_the_newest_backup_after_a_restart_too)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint64_t epoch = sim_epoch(sim);
    assert_int_equal(STATUS_INVALID, note(epoch + 1)); /* would mask all backups until then */
    play_run_to_epoch(&play, epoch + 1);
    assert_int_equal(STATUS_OK, note(epoch));
    assert_int_equal(STATUS_OK, note(epoch - 1));
    sim_run(sim, 200);
    sim_restart(sim, 0);
    sim_settle(sim);
    for (uint32_t node = 0; node < NODES; node++)
        assert_true(system_state_backed_up(cluster_system(core(node))) == epoch);
    play_fini(&play);
}
