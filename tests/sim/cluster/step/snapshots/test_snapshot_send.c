/* tests/sim/cluster/step/snapshots/test_snapshot_send.c -- Snapshot transfer: a replica that needs
 * compacted entries catches up despite crashes, full disks and lost messages. */
#include "cluster/ranges/range_state.h"
#include "cluster/step/state.h"
#include "tests/lib/engine_checks.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/disk_snapshot.h"
#include "tests/sim/lib/scenario.h"

#define RANGES         2
#define EPOCH_MS       250
#define SNAPSHOT_BYTES 1500
#define AWAY_MS        100000 /* far more than two snapshots */
#define CAUGHT_UP_MS   20000

static uint32_t faults; /* network faults injected so far */

static struct disk_group *stored(uint32_t node, uint32_t group)
{
    struct disk_group *found = disk_find(&sim->nodes[node].disk, group);
    assert_non_null(found);
    return found;
}

static uint32_t adopted(uint32_t node)
{
    return sim->nodes[node].disk.adopted;
}

static void begin_with(uint32_t nodes)
{
    memset(&play, 0, sizeof play);
    faults = 0;
    sim_init_with_snapshots(sim, nodes, RANGES, EPOCH_MS, SNAPSHOT_BYTES);
    sim_settle(sim);
    play_find_players(&play);
    play_define(&play, play_hunt(3));
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    play_claim_everywhere(&play, 0, 5, PLAY_OWN);
    sim_run(sim, 100);
}

static void begin(void)
{
    begin_with(3);
}

/* Keeps a node off until the others have compacted past the end of its log. */
static uint32_t leave_one_behind(void)
{
    begin();
    const uint32_t away = (sim_leader(sim, 0) + 1) % 3;
    sim_off(sim, away);
    sim_settle(sim);
    const uint64_t has = stored(away, 0)->count;
    play_claim_everywhere(&play, 10, 5, PLAY_OWN);
    for (uint32_t ms = 0;
         stored((away + 1) % 3, 0)->compacted <= has || stored((away + 2) % 3, 0)->compacted <= has;
         ms += 100) {
        if (ms >= AWAY_MS)
            fail_msg("the log stays for a replica that is away");
        sim_run(sim, 100);
    }
    return away;
}

static bool equals_leader(uint32_t node, uint32_t range)
{
    const uint32_t leader = sim_leader(sim, range);
    if (leader == SIM_NO_NODE ||
        cluster_applied(core(node), range) != cluster_applied(core(leader), range))
        return false;
    struct range_state *ours = cluster_range_state(core(node), range);
    struct range_state *theirs = cluster_range_state(core(leader), range);
    assert_true(range_state_digest(ours) == range_state_digest(theirs));
    assert_true(engine_digest(range_state_engine(ours)) ==
                engine_digest(range_state_engine(theirs)));
    return true;
}

static bool is_level(uint32_t node)
{
    for (uint32_t range = 0; range < RANGES; range++) {
        if (!equals_leader(node, range))
            return false;
    }
    return true;
}

static void catch_up(uint32_t node)
{
    for (uint32_t ms = 0; !is_level(node); ms++) {
        if (ms >= CAUGHT_UP_MS)
            fail_msg("node %u is not level with the leaders", node);
        sim_run(sim, 1);
    }
}

static bool is_receiving(uint32_t node)
{
    const struct disk_snapshot *snapshot = sim->nodes[node].disk.snapshots;
    for (; snapshot != NULL; snapshot = snapshot->next) {
        if (!snapshot->stored && snapshot->index > stored(node, snapshot->group)->count)
            return true;
    }
    return false;
}

static void run_until_receiving(uint32_t node)
{
    for (uint32_t ms = 0; !is_receiving(node); ms++) {
        if (ms >= CAUGHT_UP_MS)
            fail_msg("node %u is sent no snapshot", node);
        sim_run(sim, 1);
    }
}

/* Asserts that every earlier result is repeated by any leader, including the node that was down. */
static void assert_nothing_lost(uint32_t node)
{
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_receipt(&play, &play.sent[i]).outcome);
    sim_off(sim, (node + 1) % 3);
    sim_settle(sim);
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_receipt(&play, &play.sent[i]).outcome);
    play_claim_everywhere(&play, 30, 2, PLAY_OWN);
    sim_run(sim, 200);
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_answer(&play, &play.sent[i])->outcome);
}

/* A backup of an epoch cannot start from a snapshot of a later one. */
static void assert_too_late_for(uint32_t node, uint64_t epoch)
{
    struct cluster_backup backup;
    for (uint32_t ms = 0; !cluster_backup(core(node), 0, 0, &backup); ms++) {
        assert_true(ms < CAUGHT_UP_MS); /* the next one is being written */
        sim_run(sim, 1);
    }
    assert_false(cluster_backup(core(node), 0, epoch, &backup));
}

TEST(a_node_that_was_down_for_long_catches_up)
{
    const uint32_t away = leave_one_behind();
    const uint64_t then = sim->defined.active_from_epoch;
    sim_restart(sim, away);
    catch_up(away);
    assert_too_late_for(away, then);           /* the snapshot it received */
    assert_too_late_for((away + 1) % 3, then); /* its own snapshot */
    assert_true(adopted(away) >= 1);
    assert_true(sim->chunks > 0);
    /* Its log starts after the snapshot, and a restart from there changes nothing. */
    assert_true(stored(away, 0)->compacted > 0);
    sim_restart(sim, away);
    sim_settle(sim);
    catch_up(away);
    assert_too_late_for(away, then);
    assert_nothing_lost(away);
    play_fini(&play);
}

TEST(logs_stay_bounded_while_a_replica_is_down)
{
    const uint32_t away = leave_one_behind();
    const uint32_t other = (away + 1) % 3;
    for (uint32_t i = 0; i < 5; i++) {
        sim_run(sim, 10000);
        const struct disk_group *group = stored(other, 0);
        uint64_t bytes = 0;
        for (uint64_t at = group->compacted; at < group->count; at++)
            bytes += group->entries[at].bytes;
        struct cluster_snapshot snapshot;
        assert_true(cluster_snapshot(core(other), 0, &snapshot));
        assert_true(bytes <= 3 * (snapshot.bytes + SNAPSHOT_BYTES));
    }
    play_fini(&play);
}

/* With archiving, the entries that the receiver skips must soon be in some node's archive, even if
 * no snapshot is otherwise due. */
TEST(a_sender_takes_its_own_snapshot_after_a_transfer)
{
    const uint32_t away = leave_one_behind();
    sim->snapshot_bytes = UINT32_MAX;
    sim->snapshot_us = UINT64_MAX;
    for (uint32_t node = 0; node < 3; node++) {
        if (node != away)
            sim_restart(sim, node);
    }
    sim_settle(sim);
    play_claim_everywhere(&play, 20, 2, PLAY_OWN);
    sim_run(sim, 1000);
    sim_restart(sim, away);
    catch_up(away);
    sim_run(sim, 2000);
    for (uint32_t range = 0; range < RANGES; range++) {
        uint64_t newest = 0;
        for (uint32_t node = 0; node < 3; node++) {
            if (node != away && stored(node, range)->snapshot_index > newest)
                newest = stored(node, range)->snapshot_index;
        }
        assert_true(newest >= stored(away, range)->snapshot_index);
    }
    play_fini(&play);
}

TEST(no_claim_is_rejected_during_a_transfer)
{
    const uint32_t away = leave_one_behind();
    sim_restart(sim, away);
    run_until_receiving(away);
    const uint32_t before = play.sent_count;
    for (uint32_t number = 15; number < 20; number++) {
        play_claim_everywhere(&play, number, 1, PLAY_OWN);
        sim_run(sim, 5);
    }
    catch_up(away);
    sim_run(sim, 100);
    for (uint32_t i = before; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_answer(&play, &play.sent[i])->outcome);
    play_fini(&play);
}

TEST(a_transfer_completes_although_its_receiver_restarts_during_it)
{
    const uint32_t away = leave_one_behind();
    sim_restart(sim, away);
    for (uint32_t times = 0; times < 3; times++) {
        run_until_receiving(away);
        sim_run(sim, times);
        sim_restart(sim, away);
        /* Nothing of it is left behind. */
        assert_false(is_receiving(away));
    }
    catch_up(away);
    assert_nothing_lost(away);
    play_fini(&play);
}

/* The transfer to a dead node is abandoned, and the others keep taking snapshots. */
TEST(a_transfer_to_a_dead_receiver_is_abandoned)
{
    const uint32_t away = leave_one_behind();
    sim_restart(sim, away);
    run_until_receiving(away);
    sim_off(sim, away);
    sim_run(sim, 15000);
    const uint32_t chunks = sim->chunks;
    const uint64_t index = stored((away + 1) % 3, 0)->snapshot_index;
    sim_run(sim, 20000);
    assert_int_equal(chunks, sim->chunks);
    assert_true(stored((away + 1) % 3, 0)->snapshot_index > index);
    play_fini(&play);
}

TEST(a_lagging_replica_catches_up_although_the_leader_dies_during_the_transfer)
{
    const uint32_t away = leave_one_behind();
    sim_restart(sim, away);
    run_until_receiving(away);
    const uint32_t leader = sim_leader(sim, 0);
    assert_true(leader != away);
    sim_off(sim, leader);
    sim_settle(sim); /* with the lagging node's vote */
    catch_up(away);
    sim_restart(sim, leader);
    sim_settle(sim);
    catch_up(leader);
    assert_nothing_lost(away);
    play_fini(&play);
}

TEST(a_full_disk_at_either_end_only_delays_a_transfer)
{
    const uint32_t away = leave_one_behind();
    for (uint32_t node = 0; node < 3; node++)
        sim->nodes[node].full = true;
    sim_restart(sim, away);
    sim_run(sim, 3000);
    assert_int_equal(0, adopted(away));
    assert_false(is_level(away));
    sim->nodes[away].full = false; /* the senders need no disk space */
    catch_up(away);
    assert_true(adopted(away) >= 1);
    play_fini(&play);
}

static bool is_chunk(const struct message *message)
{
    return message->kind == MESSAGE_SNAPSHOT && message->snapshot.to != 0;
}

/* Every seventh chunk or answer. */
static enum sim_fate lossy(const struct message *message)
{
    const bool counts = is_chunk(message) || message->kind == MESSAGE_SNAPSHOT_ACK;
    return counts && faults++ % 7 == 1 ? SIM_LOST : SIM_ARRIVES;
}

static enum sim_fate doubling(const struct message *message)
{
    const bool counts = is_chunk(message) || message->kind == MESSAGE_SNAPSHOT_ACK;
    return counts && ++faults > 0 ? SIM_TWICE : SIM_ARRIVES;
}

static enum sim_fate overtaking(const struct message *message)
{
    return is_chunk(message) && faults++ % 2 == 1 ? SIM_LATE : SIM_ARRIVES;
}

TEST(chunks_may_be_lost_repeated_and_reordered)
{
    enum sim_fate (*const wires[])(const struct message *) = {lossy, doubling, overtaking};
    for (uint32_t i = 0; i < 3; i++) {
        const uint32_t away = leave_one_behind();
        sim->fate = wires[i];
        sim_restart(sim, away);
        catch_up(away);
        assert_true(faults > 3);
        assert_true(adopted(away) >= 1);
        play_fini(&play);
    }
}

static enum sim_fate damaging(const struct message *message)
{
    return is_chunk(message) && message->snapshot.chunk == 1 ? (faults++, SIM_DAMAGED)
                                                             : SIM_ARRIVES;
}

TEST(a_damaged_chunk_is_refused)
{
    const uint32_t away = leave_one_behind();
    sim->fate = damaging;
    sim_restart(sim, away);
    sim_run(sim, 5000);
    assert_true(faults > 0);
    assert_int_equal(0, adopted(away));
    assert_false(is_level(away));
    sim->fate = NULL;
    catch_up(away);
    assert_true(adopted(away) >= 1);
    play_fini(&play);
}

/* Runs a backup on the other nodes until range 0's log is `percent` of the size that makes a
 * snapshot due on its leader. */
static void hold_log_until(uint32_t away, uint64_t percent)
{
    for (uint32_t ms = 0;; ms += 100) {
        struct cluster_snapshot last;
        assert_true(cluster_snapshot(core(sim_leader(sim, 0)), 0, &last));
        assert_true(last.bytes >= SNAPSHOT_BYTES && ms < 4 * AWAY_MS);
        if (100 * last.log_bytes >= percent * last.bytes)
            return;
        for (uint32_t i = 1; i < 3; i++)
            sim_event(sim, (away + i) % 3, &(struct cluster_event){.kind = EVENT_BACKUP});
        sim_run(sim, 100);
    }
}

TEST(a_transfer_succeeds_while_a_backup_holds_a_long_log)
{
    const uint32_t away = leave_one_behind();
    hold_log_until(away, 500);
    const uint32_t leader = sim_leader(sim, 0);
    const uint64_t held = stored(leader, 0)->snapshot_index;
    sim_restart(sim, away);
    catch_up(away);
    assert_true(adopted(away) >= 1);
    assert_int_equal(stored(leader, 0)->snapshot_index, held);
    assert_nothing_lost(away);
    play_fini(&play);
}

/* Only the first chunk of range 0 arrives. */
static enum sim_fate stalling(const struct message *message)
{
    const bool lost =
        is_chunk(message) && message->snapshot.group == 0 && message->snapshot.chunk > 0;
    return lost ? SIM_LOST : SIM_ARRIVES;
}

TEST(a_snapshot_follows_a_transfer_that_is_aborted_during_a_backup)
{
    const uint32_t away = leave_one_behind();
    sim->caps.snapshot_hold_bytes = 1;
    for (uint32_t i = 1; i < 3; i++)
        sim_restart(sim, (away + i) % 3);
    sim_settle(sim);
    hold_log_until(away, 370);
    const uint32_t leader = sim_leader(sim, 0);
    const uint64_t held = stored(leader, 0)->snapshot_index;
    sim->fate = stalling;
    sim_restart(sim, away);
    for (uint32_t ms = 0; strstr(sim->warning, "the log has grown too much") == NULL; ms++) {
        assert_true(ms < CAUGHT_UP_MS);
        assert_int_equal(stored(leader, 0)->snapshot_index, held);
        sim_run(sim, 1);
    }
    sim_run(sim, 500);
    assert_true(stored(leader, 0)->snapshot_index > held);
    sim->fate = NULL;
    catch_up(away);
    play_fini(&play);
}

/* Lagging nodes are served one after another, without waiting for a timeout. */
TEST(two_lagging_nodes_catch_up_together)
{
    begin_with(5);
    const uint32_t leader = sim_leader(sim, 0);
    const uint32_t away[] = {(leader + 1) % 5, (leader + 2) % 5};
    sim_off(sim, away[0]);
    sim_off(sim, away[1]);
    sim_settle(sim);
    play_claim_everywhere(&play, 10, 5, PLAY_OWN);
    SIM_POLL(sim,
             stored(leader, 0)->compacted > stored(away[0], 0)->count &&
                 stored(leader, 0)->compacted > stored(away[1], 0)->count,
             AWAY_MS, 100);
    sim_restart(sim, away[0]);
    sim_restart(sim, away[1]);
    sim_run(sim, 5000);
    assert_true(adopted(away[0]) >= 1);
    assert_true(adopted(away[1]) >= 1);
    assert_true(is_level(away[0]) && is_level(away[1]));
    play_fini(&play);
}

/* The first node leads all groups, and the last one has no snapshot of the system group: when it
 * starts it cannot read any range's before it knows the settings. */
TEST(a_node_without_the_settings_is_sent_them_first)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 3);
    sim_off(sim, 1); /* so that its logs are shorter, and it is not elected */
    sim_settle(sim);
    play_define(&play, play_hunt(4));
    sim_run(sim, 2000);
    sim_off(sim, 2);
    sim_restart_with_snapshots(sim, 0, SNAPSHOT_BYTES);
    sim_restart(sim, 1);
    sim_settle(sim);
    for (uint32_t i = 0; stored(0, GROUP_SYSTEM)->compacted <= stored(2, GROUP_SYSTEM)->count ||
                         stored(0, 0)->compacted <= stored(2, 0)->count;
         i++) {
        assert_true(i < 100);
        play_define(&play, play_hunt(3 + i % 2));
        sim_run(sim, 2000);
    }
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_equal(0, sim_leader(sim, range));
    assert_int_equal(0, sim_leader(sim, GROUP_SYSTEM));
    assert_int_equal(0, stored(2, GROUP_SYSTEM)->snapshot_index);
    sim_restart(sim, 2);
    catch_up(2);
    play_fini(&play);
}

static bool votes_everywhere(uint32_t voters)
{
    for (uint32_t range = 0; range <= RANGES; range++) {
        const uint32_t group = range == RANGES ? GROUP_SYSTEM : range;
        for (uint32_t node = 0; node < sim->count; node++) {
            if (cluster_voters(core(node), group) != voters)
                return false;
        }
    }
    return true;
}

/* Two nodes join a founder whose logs, including the system group's, are compacted. */
TEST(a_node_that_joins_a_compacted_cluster_becomes_a_voter)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, 3, 3, RANGES, EPOCH_MS);
    sim_restart_with_snapshots(sim, 0, SNAPSHOT_BYTES / 4);
    sim_settle(sim);
    play_find_players(&play);
    play_define(&play, play_hunt(3));
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    play_claim_everywhere(&play, 0, 5, PLAY_OWN);
    sim_run(sim, 20000);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_true(stored(0, range)->compacted > 0);
    assert_true(stored(0, GROUP_SYSTEM)->compacted > 0);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    for (uint32_t ms = 0; !votes_everywhere(3); ms += 10) {
        if (ms >= 2 * CAUGHT_UP_MS)
            fail_msg("not three voters in every group");
        sim_run(sim, 10);
    }
    assert_int_equal(RANGES + 1, adopted(1));
    assert_int_equal(RANGES + 1, adopted(2));
    catch_up(1);
    catch_up(2);
    assert_true(system_state_digest(cluster_system(core(0))) ==
                system_state_digest(cluster_system(core(1))));
    sim_settle(sim);
    assert_nothing_lost(2);
    play_fini(&play);
}

/* A newly placed replica writes nothing until it hears from its group. */
TEST(a_new_replica_that_has_stored_nothing_becomes_a_voter_after_a_restart)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, 3, 3, RANGES, EPOCH_MS);
    sim_restart_with_snapshots(sim, 0, SNAPSHOT_BYTES / 4);
    sim_settle(sim);
    sim_run(sim, 20000);
    sim->silent_group = 0;
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    sim_run(sim, 10000);
    for (uint32_t node = 1; node < 3; node++) {
        assert_non_null(cluster_range_state(core(node), 0));
        assert_null(disk_find(&sim->nodes[node].disk, 0));
        assert_true(stored(node, GROUP_SYSTEM)->snapshot_index > 0);
        sim_restart(sim, node);
    }
    sim->silent_group = SIM_NO_GROUP;
    SIM_POLL(sim, votes_everywhere(3), CAUGHT_UP_MS, 10);
    play_fini(&play);
}

static enum sim_fate lose_chunks(const struct message *message)
{
    return message->kind == MESSAGE_SNAPSHOT ? SIM_LOST : SIM_ARRIVES;
}

/* A stopping node sends no snapshot, so this leader can neither commit nor hand over. */
TEST(a_stopping_leader_whose_only_follower_needs_a_snapshot_answers_and_finishes)
{
    const uint32_t away = leave_one_behind(), leader = sim_leader(sim, 0);
    sim->fate = lose_chunks;
    sim_restart(sim, away);
    sim_run(sim, 2000);
    sim_off(sim, 3 - away - leader);
    assert_int_equal(sim_leader(sim, 0), leader);
    const struct play_sent *sent = play_claim(&play, 0, 20, PLAY_OWN);
    sim_run(sim, 10);
    sim_event(sim, leader, &(struct cluster_event){.kind = EVENT_STOP});
    sim_run(sim, 5000);
    assert_null(sim_result(sim, sent->request_id, 0));

    SIM_AWAIT(sim, !cluster_busy(core(leader)), 4500);
    assert_int_equal(play_answer(&play, sent)->outcome, OUTCOME_UNAVAILABLE);
    play_fini(&play);
}

static enum sim_fate lose_chunks_of_range_1(const struct message *message)
{
    return message->kind == MESSAGE_SNAPSHOT && message->snapshot.group == 1 ? SIM_LOST
                                                                             : SIM_ARRIVES;
}

/* The first node leads all groups. The last is off, and needs a snapshot of both ranges. */
static void leave_last_behind_one_leader(void)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, 3, 3, RANGES, EPOCH_MS);
    sim->spread_after_ms = 0;
    sim_restart_with_snapshots(sim, 0, SNAPSHOT_BYTES / 4);
    sim_settle(sim);
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    SIM_POLL(sim, votes_everywhere(3), CAUGHT_UP_MS, 10);
    sim_run(sim, 1000);
    sim_off(sim, 2);
    SIM_POLL(sim,
             stored(0, 0)->compacted > stored(2, 0)->count &&
                 stored(0, 1)->compacted > stored(2, 1)->count,
             AWAY_MS, 100);
}

static uint32_t failing_range;

/* Damages every transfer of the range that is sent first. */
static enum sim_fate damage_first_range(const struct message *message)
{
    if (!is_chunk(message) || message->snapshot.group == GROUP_SYSTEM)
        return SIM_ARRIVES;
    if (failing_range == SIM_NO_GROUP)
        failing_range = message->snapshot.group;
    return message->snapshot.group == failing_range ? damaging(message) : SIM_ARRIVES;
}

TEST(a_range_whose_transfers_fail_does_not_starve_the_others)
{
    leave_last_behind_one_leader();
    faults = 0;
    failing_range = SIM_NO_GROUP;
    sim->fate = damage_first_range;
    sim_restart(sim, 2);
    SIM_POLL(sim, faults > 0, CAUGHT_UP_MS, 1);
    SIM_POLL(sim, equals_leader(2, 1 - failing_range), 1000, 10);
    assert_false(equals_leader(2, failing_range));
    play_fini(&play);
}

/* The transfer of range 1 stands for a large or slow one. */
TEST(a_voter_that_its_group_needs_does_not_wait_for_the_transfers_of_other_groups)
{
    leave_last_behind_one_leader();
    sim->fate = lose_chunks_of_range_1;
    sim->nodes[2].drops_group = 0;
    sim_restart(sim, 2);
    assert_int_equal(sim_leader(sim, 0), 0);
    assert_int_equal(sim_leader(sim, 1), 0);
    SIM_POLL(sim, snapshot_send_is_active(core(0), 1), CAUGHT_UP_MS, 10);

    sim->nodes[2].drops_group = SIM_NO_GROUP;
    sim->nodes[1].drops_group = 0;
    const uint64_t applied = cluster_applied(core(0), 0);
    SIM_POLL(sim, cluster_applied(core(2), 0) > applied + 2, 3000, 10);
    assert_true(snapshot_send_is_active(core(0), 1));
    play_fini(&play);
}

static enum sim_fate stall_range_1(const struct message *message)
{
    return message->kind == MESSAGE_SNAPSHOT && message->snapshot.chunk > 0
               ? lose_chunks_of_range_1(message)
               : SIM_ARRIVES;
}

/* The last node is a voter of range 0, and stays a learner of range 1. */
TEST(a_receiver_puts_a_voters_snapshot_before_a_learners)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, 3, 3, RANGES, EPOCH_MS);
    sim->spread_after_ms = 0;
    sim_restart_with_snapshots(sim, 0, SNAPSHOT_BYTES / 4);
    sim_settle(sim);
    sim_run(sim, 20000);
    sim->fate = lose_chunks_of_range_1;
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    SIM_POLL(sim, cluster_voters(core(2), 0) == 3, AWAY_MS, 10);
    sim->nodes[2].drops_group = 0;
    SIM_POLL(sim, stored(0, 0)->compacted > stored(2, 0)->count, AWAY_MS, 100);
    sim->fate = stall_range_1;
    const struct snapshot_file *file = &core(2)->snapshot_file;
    SIM_POLL(sim, file->phase == SNAPSHOT_WRITING && file->source == SNAPSHOT_OF_LEADER, AWAY_MS,
             10);
    assert_int_equal(file->group, 1);

    sim->nodes[2].drops_group = SIM_NO_GROUP;
    sim->nodes[1].drops_group = 0;
    const uint64_t applied = cluster_applied(core(0), 0);
    SIM_POLL(sim, cluster_applied(core(2), 0) > applied + 2, 3000, 10);
    play_fini(&play);
}
