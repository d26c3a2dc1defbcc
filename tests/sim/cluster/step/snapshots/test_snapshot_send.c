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
    struct disk_group *found = disk_find(&rig->nodes[node].disk, group);
    assert_non_null(found);
    return found;
}

static uint32_t adopted(uint32_t node)
{
    return rig->nodes[node].disk.adopted;
}

static void begin_with(uint32_t nodes)
{
    memset(&play, 0, sizeof play);
    faults = 0;
    rig_init_taking(rig, nodes, RANGES, EPOCH_MS, SNAPSHOT_BYTES);
    rig_settle(rig);
    play_find_players(&play);
    play_define(&play, play_hunt(3));
    play_run_to_epoch(&play, rig->defined.active_from_epoch);
    play_claim_everywhere(&play, 0, 5, PLAY_OWN);
    rig_run(rig, 100);
}

static void begin(void)
{
    begin_with(3);
}

/* Keeps a node off until the others have compacted past the end of its log. */
static uint32_t leave_one_behind(void)
{
    begin();
    const uint32_t away = (rig_leader(rig, 0) + 1) % 3;
    rig_off(rig, away);
    rig_settle(rig);
    const uint64_t has = stored(away, 0)->count;
    play_claim_everywhere(&play, 10, 5, PLAY_OWN);
    for (uint32_t ms = 0;
         stored((away + 1) % 3, 0)->compacted <= has || stored((away + 2) % 3, 0)->compacted <= has;
         ms += 100) {
        if (ms >= AWAY_MS)
            fail_msg("the log stays for a replica that is away");
        rig_run(rig, 100);
    }
    return away;
}

static bool equals_leader(uint32_t node, uint32_t range)
{
    const uint32_t leader = rig_leader(rig, range);
    if (leader == RIG_NO_NODE ||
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
        rig_run(rig, 1);
    }
}

static bool is_receiving(uint32_t node)
{
    const struct disk_snapshot *snapshot = rig->nodes[node].disk.snapshots;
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
        rig_run(rig, 1);
    }
}

/* Asserts that every earlier result is repeated by any leader, including the node that was down. */
static void assert_nothing_lost(uint32_t node)
{
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_receipt(&play, &play.sent[i]).outcome);
    rig_off(rig, (node + 1) % 3);
    rig_settle(rig);
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_receipt(&play, &play.sent[i]).outcome);
    play_claim_everywhere(&play, 30, 2, PLAY_OWN);
    rig_run(rig, 200);
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_answer(&play, &play.sent[i])->outcome);
}

/* A backup of an epoch cannot start from a snapshot of a later one. */
static void assert_too_late_for(uint32_t node, uint64_t epoch)
{
    struct cluster_backup backup;
    for (uint32_t ms = 0; !cluster_backup(core(node), 0, 0, &backup); ms++) {
        assert_true(ms < CAUGHT_UP_MS); /* the next one is being written */
        rig_run(rig, 1);
    }
    assert_false(cluster_backup(core(node), 0, epoch, &backup));
}

TEST(a_node_that_was_down_for_long_catches_up)
{
    const uint32_t away = leave_one_behind();
    const uint64_t then = rig->defined.active_from_epoch;
    rig_restart(rig, away);
    catch_up(away);
    assert_too_late_for(away, then);           /* the snapshot it received */
    assert_too_late_for((away + 1) % 3, then); /* its own snapshot */
    assert_true(adopted(away) >= 1);
    assert_true(rig->chunks > 0);
    /* Its log starts after the snapshot, and a restart from there changes nothing. */
    assert_true(stored(away, 0)->compacted > 0);
    rig_restart(rig, away);
    rig_settle(rig);
    catch_up(away);
    assert_too_late_for(away, then);
    assert_nothing_lost(away);
    play_fini(&play);
}

TEST(logs_are_bounded_while_one_is_away)
{
    const uint32_t away = leave_one_behind();
    const uint32_t other = (away + 1) % 3;
    for (uint32_t i = 0; i < 5; i++) {
        rig_run(rig, 10000);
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
    rig->snapshot_bytes = UINT32_MAX;
    rig->snapshot_us = UINT64_MAX;
    for (uint32_t node = 0; node < 3; node++) {
        if (node != away)
            rig_restart(rig, node);
    }
    rig_settle(rig);
    play_claim_everywhere(&play, 20, 2, PLAY_OWN);
    rig_run(rig, 1000);
    rig_restart(rig, away);
    catch_up(away);
    rig_run(rig, 2000);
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
    rig_restart(rig, away);
    run_until_receiving(away);
    const uint32_t before = play.sent_count;
    for (uint32_t number = 15; number < 20; number++) {
        play_claim_everywhere(&play, number, 1, PLAY_OWN);
        rig_run(rig, 5);
    }
    catch_up(away);
    rig_run(rig, 100);
    for (uint32_t i = before; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_answer(&play, &play.sent[i])->outcome);
    play_fini(&play);
}

TEST(the_receiver_dies_in_the_middle)
{
    const uint32_t away = leave_one_behind();
    rig_restart(rig, away);
    for (uint32_t times = 0; times < 3; times++) {
        run_until_receiving(away);
        rig_run(rig, times);
        rig_restart(rig, away);
        /* Nothing of it is left behind. */
        assert_false(is_receiving(away));
    }
    catch_up(away);
    assert_nothing_lost(away);
    play_fini(&play);
}

/* The transfer to a dead node is abandoned, and the others keep taking snapshots. */
TEST(a_receiver_that_stays_away_is_left_alone)
{
    const uint32_t away = leave_one_behind();
    rig_restart(rig, away);
    run_until_receiving(away);
    rig_off(rig, away);
    rig_run(rig, 15000);
    const uint32_t chunks = rig->chunks;
    const uint64_t index = stored((away + 1) % 3, 0)->snapshot_index;
    rig_run(rig, 20000);
    assert_int_equal(chunks, rig->chunks);
    assert_true(stored((away + 1) % 3, 0)->snapshot_index > index);
    play_fini(&play);
}

TEST(the_leader_dies_in_the_middle)
{
    const uint32_t away = leave_one_behind();
    rig_restart(rig, away);
    run_until_receiving(away);
    const uint32_t leader = rig_leader(rig, 0);
    assert_true(leader != away);
    rig_off(rig, leader);
    rig_settle(rig); /* with the lagging node's vote */
    catch_up(away);
    rig_restart(rig, leader);
    rig_settle(rig);
    catch_up(leader);
    assert_nothing_lost(away);
    play_fini(&play);
}

TEST(a_full_disk_at_either_end_only_delays_a_transfer)
{
    const uint32_t away = leave_one_behind();
    for (uint32_t node = 0; node < 3; node++)
        rig->nodes[node].full = true;
    rig_restart(rig, away);
    rig_run(rig, 3000);
    assert_int_equal(0, adopted(away));
    assert_false(is_level(away));
    rig->nodes[away].full = false; /* the senders need no disk space */
    catch_up(away);
    assert_true(adopted(away) >= 1);
    play_fini(&play);
}

static bool is_chunk(const struct message *message)
{
    return message->kind == MESSAGE_SNAPSHOT && message->snapshot.to != 0;
}

/* Every seventh chunk or answer. */
static enum rig_fate lossy(const struct message *message)
{
    const bool counts = is_chunk(message) || message->kind == MESSAGE_SNAPSHOT_TAKEN;
    return counts && faults++ % 7 == 1 ? RIG_LOST : RIG_ARRIVES;
}

static enum rig_fate doubling(const struct message *message)
{
    const bool counts = is_chunk(message) || message->kind == MESSAGE_SNAPSHOT_TAKEN;
    return counts && ++faults > 0 ? RIG_TWICE : RIG_ARRIVES;
}

static enum rig_fate overtaking(const struct message *message)
{
    return is_chunk(message) && faults++ % 2 == 1 ? RIG_LATE : RIG_ARRIVES;
}

TEST(chunks_may_be_lost_repeated_and_reordered)
{
    enum rig_fate (*const wires[])(const struct message *) = {lossy, doubling, overtaking};
    for (uint32_t i = 0; i < 3; i++) {
        const uint32_t away = leave_one_behind();
        rig->fate = wires[i];
        rig_restart(rig, away);
        catch_up(away);
        assert_true(faults > 3);
        assert_true(adopted(away) >= 1);
        play_fini(&play);
    }
}

static enum rig_fate damaging(const struct message *message)
{
    return is_chunk(message) && message->snapshot.chunk == 1 ? (faults++, RIG_DAMAGED)
                                                             : RIG_ARRIVES;
}

TEST(a_damaged_chunk_is_refused)
{
    const uint32_t away = leave_one_behind();
    rig->fate = damaging;
    rig_restart(rig, away);
    rig_run(rig, 5000);
    assert_true(faults > 0);
    assert_int_equal(0, adopted(away));
    assert_false(is_level(away));
    rig->fate = NULL;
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
        assert_true(cluster_snapshot(core(rig_leader(rig, 0)), 0, &last));
        assert_true(last.bytes >= SNAPSHOT_BYTES && ms < 4 * AWAY_MS);
        if (100 * last.log_bytes >= percent * last.bytes)
            return;
        for (uint32_t i = 1; i < 3; i++)
            rig_event(rig, (away + i) % 3, &(struct cluster_event){.kind = EVENT_BACKUP});
        rig_run(rig, 100);
    }
}

TEST(a_transfer_succeeds_while_a_backup_holds_a_long_log)
{
    const uint32_t away = leave_one_behind();
    hold_log_until(away, 500);
    const uint32_t leader = rig_leader(rig, 0);
    const uint64_t held = stored(leader, 0)->snapshot_index;
    rig_restart(rig, away);
    catch_up(away);
    assert_true(adopted(away) >= 1);
    assert_int_equal(stored(leader, 0)->snapshot_index, held);
    assert_nothing_lost(away);
    play_fini(&play);
}

/* Only the first chunk of range 0 arrives. */
static enum rig_fate stalling(const struct message *message)
{
    const bool lost =
        is_chunk(message) && message->snapshot.group == 0 && message->snapshot.chunk > 0;
    return lost ? RIG_LOST : RIG_ARRIVES;
}

TEST(a_snapshot_follows_a_transfer_that_is_aborted_during_a_backup)
{
    const uint32_t away = leave_one_behind();
    rig->caps.snapshot_hold_bytes = 1;
    for (uint32_t i = 1; i < 3; i++)
        rig_restart(rig, (away + i) % 3);
    rig_settle(rig);
    hold_log_until(away, 370);
    const uint32_t leader = rig_leader(rig, 0);
    const uint64_t held = stored(leader, 0)->snapshot_index;
    rig->fate = stalling;
    rig_restart(rig, away);
    for (uint32_t ms = 0; strstr(rig->warning, "the log has grown too much") == NULL; ms++) {
        assert_true(ms < CAUGHT_UP_MS);
        assert_int_equal(stored(leader, 0)->snapshot_index, held);
        rig_run(rig, 1);
    }
    rig_run(rig, 500);
    assert_true(stored(leader, 0)->snapshot_index > held);
    rig->fate = NULL;
    catch_up(away);
    play_fini(&play);
}

/* Lagging nodes are served one after another, without waiting for a timeout. */
TEST(two_lagging_nodes_catch_up_together)
{
    begin_with(5);
    const uint32_t leader = rig_leader(rig, 0);
    const uint32_t away[] = {(leader + 1) % 5, (leader + 2) % 5};
    rig_off(rig, away[0]);
    rig_off(rig, away[1]);
    rig_settle(rig);
    play_claim_everywhere(&play, 10, 5, PLAY_OWN);
    RIG_POLL(rig,
             stored(leader, 0)->compacted > stored(away[0], 0)->count &&
                 stored(leader, 0)->compacted > stored(away[1], 0)->count,
             AWAY_MS, 100);
    rig_restart(rig, away[0]);
    rig_restart(rig, away[1]);
    rig_run(rig, 5000);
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
    rig_off(rig, 1); /* so that its logs are shorter, and it is not elected */
    rig_settle(rig);
    play_define(&play, play_hunt(4));
    rig_run(rig, 2000);
    rig_off(rig, 2);
    rig_restart_taking(rig, 0, SNAPSHOT_BYTES);
    rig_restart(rig, 1);
    rig_settle(rig);
    for (uint32_t i = 0; stored(0, GROUP_SYSTEM)->compacted <= stored(2, GROUP_SYSTEM)->count ||
                         stored(0, 0)->compacted <= stored(2, 0)->count;
         i++) {
        assert_true(i < 100);
        play_define(&play, play_hunt(3 + i % 2));
        rig_run(rig, 2000);
    }
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_equal(0, rig_leader(rig, range));
    assert_int_equal(0, rig_leader(rig, GROUP_SYSTEM));
    assert_int_equal(0, stored(2, GROUP_SYSTEM)->snapshot_index);
    rig_restart(rig, 2);
    catch_up(2);
    play_fini(&play);
}

static bool votes_everywhere(uint32_t voters)
{
    for (uint32_t range = 0; range <= RANGES; range++) {
        const uint32_t group = range == RANGES ? GROUP_SYSTEM : range;
        for (uint32_t node = 0; node < rig->count; node++) {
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
    rig_init_alone(rig, 3, 3, RANGES, EPOCH_MS);
    rig_restart_taking(rig, 0, SNAPSHOT_BYTES / 4);
    rig_settle(rig);
    play_find_players(&play);
    play_define(&play, play_hunt(3));
    play_run_to_epoch(&play, rig->defined.active_from_epoch);
    play_claim_everywhere(&play, 0, 5, PLAY_OWN);
    rig_run(rig, 20000);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_true(stored(0, range)->compacted > 0);
    assert_true(stored(0, GROUP_SYSTEM)->compacted > 0);
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 0);
    for (uint32_t ms = 0; !votes_everywhere(3); ms += 10) {
        if (ms >= 2 * CAUGHT_UP_MS)
            fail_msg("not three voters in every group");
        rig_run(rig, 10);
    }
    assert_int_equal(RANGES + 1, adopted(1));
    assert_int_equal(RANGES + 1, adopted(2));
    catch_up(1);
    catch_up(2);
    assert_true(system_state_digest(cluster_system(core(0))) ==
                system_state_digest(cluster_system(core(1))));
    rig_settle(rig);
    assert_nothing_lost(2);
    play_fini(&play);
}

/* A newly placed replica writes nothing until it hears from its group. */
TEST(a_replica_that_heard_nothing_is_there_after_a_restart)
{
    memset(&play, 0, sizeof play);
    rig_init_alone(rig, 3, 3, RANGES, EPOCH_MS);
    rig_restart_taking(rig, 0, SNAPSHOT_BYTES / 4);
    rig_settle(rig);
    rig_run(rig, 20000);
    rig->silent_group = 0;
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 0);
    rig_run(rig, 10000);
    for (uint32_t node = 1; node < 3; node++) {
        assert_non_null(cluster_range_state(core(node), 0));
        assert_null(disk_find(&rig->nodes[node].disk, 0));
        assert_true(stored(node, GROUP_SYSTEM)->snapshot_index > 0);
        rig_restart(rig, node);
    }
    rig->silent_group = RIG_NO_GROUP;
    RIG_POLL(rig, votes_everywhere(3), CAUGHT_UP_MS, 10);
    play_fini(&play);
}

static enum rig_fate lose_chunks(const struct message *message)
{
    return message->kind == MESSAGE_SNAPSHOT ? RIG_LOST : RIG_ARRIVES;
}

/* A stopping node sends no snapshot, so this leader can neither commit nor hand over. */
TEST(a_stopping_leader_whose_only_follower_needs_a_snapshot_answers_and_finishes)
{
    const uint32_t away = leave_one_behind(), leader = rig_leader(rig, 0);
    rig->fate = lose_chunks;
    rig_restart(rig, away);
    rig_run(rig, 2000);
    rig_off(rig, 3 - away - leader);
    assert_int_equal(rig_leader(rig, 0), leader);
    const struct play_sent *sent = play_claim(&play, 0, 20, PLAY_OWN);
    rig_run(rig, 10);
    rig_event(rig, leader, &(struct cluster_event){.kind = EVENT_STOP});
    rig_run(rig, 5000);
    assert_null(rig_result(rig, sent->token, 0));

    RIG_AWAIT(rig, !cluster_busy(core(leader)), 4500);
    assert_int_equal(play_answer(&play, sent)->outcome, OUTCOME_UNAVAILABLE);
    play_fini(&play);
}

static enum rig_fate lose_chunks_of_range_1(const struct message *message)
{
    return message->kind == MESSAGE_SNAPSHOT && message->snapshot.group == 1 ? RIG_LOST
                                                                             : RIG_ARRIVES;
}

/* The first node leads all groups. The last is off, and needs a snapshot of both ranges. */
static void leave_last_behind_one_leader(void)
{
    memset(&play, 0, sizeof play);
    rig_init_alone(rig, 3, 3, RANGES, EPOCH_MS);
    rig->spread_after_ms = 0;
    rig_restart_taking(rig, 0, SNAPSHOT_BYTES / 4);
    rig_settle(rig);
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 0);
    RIG_POLL(rig, votes_everywhere(3), CAUGHT_UP_MS, 10);
    rig_run(rig, 1000);
    rig_off(rig, 2);
    RIG_POLL(rig,
             stored(0, 0)->compacted > stored(2, 0)->count &&
                 stored(0, 1)->compacted > stored(2, 1)->count,
             AWAY_MS, 100);
}

static uint32_t failing_range;

/* Damages every transfer of the range that is sent first. */
static enum rig_fate damage_first_range(const struct message *message)
{
    if (!is_chunk(message) || message->snapshot.group == GROUP_SYSTEM)
        return RIG_ARRIVES;
    if (failing_range == RIG_NO_GROUP)
        failing_range = message->snapshot.group;
    return message->snapshot.group == failing_range ? damaging(message) : RIG_ARRIVES;
}

TEST(a_range_whose_transfers_fail_does_not_starve_the_others)
{
    leave_last_behind_one_leader();
    faults = 0;
    failing_range = RIG_NO_GROUP;
    rig->fate = damage_first_range;
    rig_restart(rig, 2);
    RIG_POLL(rig, faults > 0, CAUGHT_UP_MS, 1);
    RIG_POLL(rig, equals_leader(2, 1 - failing_range), 1000, 10);
    assert_false(equals_leader(2, failing_range));
    play_fini(&play);
}

/* The transfer of range 1 stands for a large or slow one. */
TEST(a_voter_that_its_group_needs_does_not_wait_for_the_transfers_of_other_groups)
{
    leave_last_behind_one_leader();
    rig->fate = lose_chunks_of_range_1;
    rig->nodes[2].deaf_to = 0;
    rig_restart(rig, 2);
    assert_int_equal(rig_leader(rig, 0), 0);
    assert_int_equal(rig_leader(rig, 1), 0);
    RIG_POLL(rig, snapshot_send_is_active(core(0), 1), CAUGHT_UP_MS, 10);

    rig->nodes[2].deaf_to = RIG_NO_GROUP;
    rig->nodes[1].deaf_to = 0;
    const uint64_t applied = cluster_applied(core(0), 0);
    RIG_POLL(rig, cluster_applied(core(2), 0) > applied + 2, 3000, 10);
    assert_true(snapshot_send_is_active(core(0), 1));
    play_fini(&play);
}

static enum rig_fate stall_range_1(const struct message *message)
{
    return message->kind == MESSAGE_SNAPSHOT && message->snapshot.chunk > 0
               ? lose_chunks_of_range_1(message)
               : RIG_ARRIVES;
}

/* The last node is a voter of range 0, and stays a learner of range 1. */
TEST(a_receiver_puts_a_voters_snapshot_before_a_learners)
{
    memset(&play, 0, sizeof play);
    rig_init_alone(rig, 3, 3, RANGES, EPOCH_MS);
    rig->spread_after_ms = 0;
    rig_restart_taking(rig, 0, SNAPSHOT_BYTES / 4);
    rig_settle(rig);
    rig_run(rig, 20000);
    rig->fate = lose_chunks_of_range_1;
    rig_join(rig, 1, 0);
    rig_join(rig, 2, 0);
    RIG_POLL(rig, cluster_voters(core(2), 0) == 3, AWAY_MS, 10);
    rig->nodes[2].deaf_to = 0;
    RIG_POLL(rig, stored(0, 0)->compacted > stored(2, 0)->count, AWAY_MS, 100);
    rig->fate = stall_range_1;
    const struct snapshot_file *file = &core(2)->snapshot_file;
    RIG_POLL(rig, file->phase == SNAPSHOT_WRITING && file->source == SNAPSHOT_OF_LEADER, AWAY_MS,
             10);
    assert_int_equal(file->group, 1);

    rig->nodes[2].deaf_to = RIG_NO_GROUP;
    rig->nodes[1].deaf_to = 0;
    const uint64_t applied = cluster_applied(core(0), 0);
    RIG_POLL(rig, cluster_applied(core(2), 0) > applied + 2, 3000, 10);
    play_fini(&play);
}
