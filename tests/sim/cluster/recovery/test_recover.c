/* tests/sim/cluster/recovery/test_recover.c -- Recovery: a quorum is permanently lost, and a new
 * cluster is built from the surviving disks. */
#include "tests/lib/test.h"
#include "tests/sim/lib/old_logs.h"
#include "tests/sim/lib/recover_disks.h"
#include "tests/sim/lib/scenario.h"

#define RANGES   4
#define EPOCH_MS 1000
#define NODES    5
#define SUPPLY   3

#define OLD_CLUSTER UINT64_C(1)
#define NEW_CLUSTER UINT64_C(77)

/* The surviving nodes. The new cluster starts on the first. */
#define FIRST  3
#define SECOND 4

static void lose(uint32_t nodes)
{
    for (uint32_t node = 0; node < nodes; node++)
        sim_off(sim, node);
}

/* Removes a group from a disk, as if it had never been placed there. */
static void drop(uint32_t node, uint32_t group)
{
    play_forge(&play, node, &(struct effect){.kind = EFFECT_DROP, .group = group});
}

/* Stops both survivors, and starts the first on the recovered disk. */
static enum recovery_verdict recover(void)
{
    const struct recover_disk left[] = {
        {.disk = &sim->nodes[FIRST].disk, .cluster = OLD_CLUSTER, .node = sim->members[FIRST].id},
        {.disk = &sim->nodes[SECOND].disk, .cluster = OLD_CLUSTER, .node = sim->members[SECOND].id},
    };
    const struct recovery_config config = {
        .cluster = NEW_CLUSTER, .self = sim->members[FIRST], .index_secret = 5};
    struct disk disk;
    disk_init(&disk);
    sim_off(sim, FIRST);
    sim_off(sim, SECOND);
    const enum recovery_verdict verdict = recover_disks(left, 2, &config, &disk);
    if (verdict == RECOVERY_POSSIBLE)
        sim_put_back(sim, FIRST, &disk);
    disk_fini(&disk);
    return verdict;
}

static void recover_and_start(void)
{
    assert_int_equal(RECOVERY_POSSIBLE, recover());
    sim_restart(sim, FIRST);
    sim_settle(sim);
    assert_true(cluster_settings(core(FIRST))->cluster_id == NEW_CLUSTER);
    assert_int_equal(1, system_state_members(cluster_system(core(FIRST))));
}

/* How far one of the two survivors' logs of a range went. */
static uint64_t was_left(uint32_t range)
{
    const uint64_t first = play_log_end(&play, FIRST, range);
    const uint64_t second = play_log_end(&play, SECOND, range);
    return first > second ? first : second;
}

/* --- Before ----------------------------------------------------------------------------------- */

static const struct query_reply *run_query_for_seq(uint32_t node, enum query_kind kind,
                                                   uint32_t seq)
{
    const struct query query = {
        .kind = kind,
        .request_id = ++play.request_id,
        .hunt = PLAY_HUNT,
        .player = play.players[0][0],
        .seq = seq,
        .limit = 10,
    };
    sim_query(sim, node, &query);
    assert_true(sim->answer_request_id == query.request_id);
    return &sim->answer;
}

static const struct query_reply *run_query(uint32_t node, enum query_kind kind)
{
    return run_query_for_seq(node, kind, 1);
}

TEST(survivors_serve_stale_reads)
{
    static const enum query_kind kinds[] = {QUERY_PLAYER, QUERY_RECEIPT, QUERY_AWARDS};
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    play_claim_everywhere(&play, 0, 4, PLAY_OWN);
    sim_run(sim, 5000);
    const struct query_reply *reply = run_query(sim_leader(sim, 0), QUERY_PLAYER);
    assert_int_equal(STATUS_OK, reply->status);
    assert_true(reply->behind_since_ms == 0);
    const uint64_t lost_ms = (SIM_START_US + sim->now_us) / 1000;
    lose(3);
    sim_run(sim, 1500);
    assert_int_equal(STATUS_NOT_LEADER, run_query(FIRST, QUERY_PLAYER)->status);
    sim_run(sim, 3500);
    for (uint32_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        for (uint32_t node = FIRST; node <= SECOND; node++) {
            reply = run_query(node, kinds[i]);
            assert_int_equal(STATUS_OK, reply->status);
            assert_true(reply->behind_since_ms <= lost_ms);
            assert_true(reply->behind_since_ms + 1500 > lost_ms);
        }
    }
    /* The action may have been judged without this node knowing. */
    assert_int_equal(STATUS_NOT_LEADER, run_query_for_seq(SECOND, QUERY_RECEIPT, 2)->status);
    sim_restart(sim, 0);
    sim_run(sim, 3000);
    assert_true(run_query(sim_leader(sim, 0), QUERY_PLAYER)->behind_since_ms == 0);
    play_fini(&play);
}

/* --- A new cluster ---------------------------------------------------------------------------- */

TEST(recovery_keeps_everything_that_the_survivors_had)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    play_claim_everywhere(&play, 0, 20, PLAY_OWN);
    sim_run(sim, 100);
    /* The last claims are in flight when the nodes die. */
    play_claim_everywhere(&play, 20, 10, PLAY_OWN);
    sim_run(sim, 2);
    lose(3);
    sim_run(sim, 3000);
    sim_off(sim, FIRST);
    sim_off(sim, SECOND);
    uint64_t ends[RANGES];
    for (uint32_t range = 0; range < RANGES; range++)
        ends[range] = was_left(range);
    recover_and_start();
    uint32_t acknowledged = 0;
    for (uint32_t i = 0; i < play.sent_count; i++) {
        const struct play_sent *sent = &play.sent[i];
        const struct result *result = sim_result(sim, sent->request_id, sent->index);
        if (result == NULL || !outcome_accepted(result->outcome) ||
            result->log_index > ends[sent->range])
            continue;
        const struct result receipt = play_receipt(&play, sent);
        assert_int_equal(OUTCOME_FOUND, receipt.outcome);
        assert_true(receipt.hlc == result->hlc);
        acknowledged++;
    }
    assert_true(acknowledged >= 20 * RANGES);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_equal(OUTCOME_FOUND, play_now(&play, range, 40, PLAY_OWN).outcome);
    play_fini(&play);
}

/* Runs until the new cluster has settled an epoch that is open now. */
static void settle_here(void)
{
    const uint64_t epoch = sim_epoch(sim);
    SIM_AWAIT(sim, play_settles(&play, epoch), 20000);
}

/* Asserts that no rank is awarded twice and that the supply is not exceeded. */
static uint32_t assert_awards_are_sound(uint16_t treasure, uint32_t supply)
{
    const uint32_t awards = play_awards(&play, FIRST, treasure);
    struct engine_award award;
    uint32_t awarded_ranks = 0;
    for (uint32_t rank = 1; rank <= supply; rank++)
        awarded_ranks += play_award(&play, FIRST, treasure, rank, &award);
    assert_int_equal(awarded_ranks, awards);
    return awards;
}

/* The nodes die at one moment after another around the end of an epoch, so that some ranges have
 * settled it, or closed it, and others have not. */
TEST(the_earliest_claims_win_limited_treasures_after_a_recovery)
{
    for (uint32_t after = 0; after < 60; after += 3) {
        play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
        play_run_before_end(&play, 100);
        play_claim_everywhere(&play, 0, 4, PLAY_RARE);
        sim_run(sim, 70);
        const uint64_t epoch = sim_epoch(sim);
        play_run_to_epoch(&play, epoch + 1);
        sim_run(sim, after);
        lose(3);
        recover_and_start();
        settle_here();
        assert_int_equal(SUPPLY, assert_awards_are_sound(PLAY_RARE, SUPPLY));
        struct play_pending *list;
        const uint32_t count = play_list_pending(&play, PLAY_RARE, &list);
        assert_int_equal(4 * RANGES, count);
        for (uint32_t i = 0; i < count; i++)
            assert_int_equal(i < SUPPLY ? OUTCOME_WON : OUTCOME_LOST,
                             play_receipt(&play, list[i].sent).outcome);
        free(list);
        play_fini(&play);
    }
}

/* The tail of a range's log is lost with its nodes, but other ranges know of its awards. */
TEST(an_award_whose_claim_was_lost_with_the_log_is_not_awarded_again)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const struct play_sent *kept = play_claim(&play, 0, 0, PLAY_RARE);
    sim_run(sim, 10);
    const struct play_sent *lost = play_claim(&play, 1, 0, PLAY_RARE);
    sim_run(sim, 50);
    play_settle(&play, sim_epoch(sim));
    const uint64_t end = play_answer(&play, lost)->log_index;
    play_claim_everywhere(&play, 1, 2, PLAY_RARE);
    sim_run(sim, 70);
    lose(3);
    for (uint32_t node = FIRST; node <= SECOND; node++) {
        sim_off(sim, node);
        play_forge(
            &play, node,
            &(struct effect){.kind = EFFECT_TRUNCATE, .group = 1, .truncate = {.from = end}});
    }
    recover_and_start();
    struct engine_award award;
    assert_int_equal(OUTCOME_WON, play_receipt(&play, kept).outcome);
    assert_true(play_award(&play, FIRST, PLAY_RARE, 1, &award));
    assert_false(play_award(&play, FIRST, PLAY_RARE, 2, &award));
    assert_true(play_award(&play, FIRST, PLAY_RARE, 3, &award));
    assert_int_equal(SUPPLY - 1, play_awards(&play, FIRST, PLAY_RARE));
    assert_int_equal(SUPPLY, engine_awarded(play_engine(&play, FIRST, 1), PLAY_HUNT, PLAY_RARE));
    play_fini(&play);
}

/* Awards that were published are unchanged afterwards, in rank, player and claim. */
TEST(final_awards_survive_recovery)
{
    struct engine_award before[SUPPLY], after;
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    play_claim_everywhere(&play, 0, 4, PLAY_RARE);
    sim_run(sim, 70);
    play_settle(&play, sim_epoch(sim));
    for (uint32_t i = 0; i < SUPPLY; i++)
        assert_true(play_award(&play, FIRST, PLAY_RARE, i + 1, &before[i]));
    lose(3);
    recover_and_start();
    /* Also before the new cluster has settled anything. */
    const struct query_reply *reply = run_query(FIRST, QUERY_AWARDS);
    assert_int_equal(STATUS_OK, reply->status);
    assert_false(reply->awards.settled);
    assert_int_equal(SUPPLY, reply->awards.winner_count);
    settle_here();
    for (uint32_t i = 0; i < SUPPLY; i++) {
        assert_true(play_award(&play, FIRST, PLAY_RARE, i + 1, &after));
        assert_true(player_id_equal(&before[i].player, &after.player));
        assert_int_equal(before[i].seq, after.seq);
        assert_true(before[i].hlc == after.hlc && before[i].epoch == after.epoch);
    }
    assert_int_equal(OUTCOME_SOLD_OUT, play_now(&play, 0, 40, PLAY_RARE).outcome);
    play_fini(&play);
}

TEST(undelivered_reactions_arrive_once)
{
    for (uint32_t after = 0; after < 60; after += 6) {
        play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
        const struct player_id *to = &play.players[1][0];
        play_claim_everywhere(&play, 0, 1, PLAY_OWN);
        play_run_before_end(&play, 100);
        for (uint32_t range = 0; range < RANGES; range++)
            (void)play_react(&play, range, 1, to, &PLAY_FIRE);
        sim_run(sim, 70);
        play_run_to_epoch(&play, sim_epoch(sim) + 1);
        sim_run(sim, after);
        lose(3);
        recover_and_start();
        settle_here();
        assert_int_equal(RANGES, play_page(&play, 1, 0)->reactions);
        play_fini(&play);
    }
}

TEST(a_completely_lost_range_starts_empty)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    play_claim_everywhere(&play, 0, 4, PLAY_OWN);
    play_claim_everywhere(&play, 4, 1, PLAY_RARE);
    sim_run(sim, 2500);
    lose(3);
    sim_off(sim, FIRST);
    sim_off(sim, SECOND);
    drop(FIRST, 2);
    drop(SECOND, 2);
    recover_and_start();
    assert_int_equal(0, engine_players(play_engine(&play, FIRST, 2)));
    assert_int_equal(5, engine_players(play_engine(&play, FIRST, 1)));
    for (uint32_t range = 0; range < RANGES; range++) {
        assert_int_equal(OUTCOME_FOUND, play_now(&play, range, 40, PLAY_OWN).outcome);
        assert_int_equal(SUPPLY,
                         engine_awarded(play_engine(&play, FIRST, range), PLAY_HUNT, PLAY_RARE));
    }
    settle_here();
    assert_int_equal(0, sim->error_count);
    play_fini(&play);
}

static uint64_t instance_at(uint32_t node)
{
    const struct hunt *hunt = system_state_find_hunt(cluster_system(core(node)), "harbour");
    return hunt_newest_active(hunt)->definition->instance;
}

TEST(hunts_are_recovered_from_the_ranges_if_the_system_group_is_lost)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    play_claim_everywhere(&play, 0, 4, PLAY_OWN);
    sim_run(sim, 100);
    const uint64_t instance = instance_at(FIRST);
    assert_int_not_equal(0, instance);
    lose(3);
    /* The settings are then available only from a snapshot. */
    for (uint32_t node = FIRST; node <= SECOND; node++)
        sim_off(sim, node);
    recover_and_start();
    sim_off(sim, FIRST);
    drop(FIRST, GROUP_SYSTEM);
    const struct recover_disk left = {
        .disk = &sim->nodes[FIRST].disk, .cluster = NEW_CLUSTER, .node = sim->members[FIRST].id};
    const struct recovery_config config = {
        .cluster = NEW_CLUSTER + 1, .self = sim->members[FIRST], .index_secret = 5};
    struct disk disk;
    disk_init(&disk);
    assert_int_equal(RECOVERY_POSSIBLE, recover_disks(&left, 1, &config, &disk));
    sim_put_back(sim, FIRST, &disk);
    disk_fini(&disk);
    sim_restart(sim, FIRST);
    sim_settle(sim);
    const struct hunt *hunt = system_state_find_hunt(cluster_system(core(FIRST)), "harbour");
    assert_non_null(hunt);
    assert_int_equal(1, hunt->newest);
    assert_int_equal(OUTCOME_FOUND, play_now(&play, 0, 40, PLAY_OWN).outcome);
    play_define(&play, play_hunt(SUPPLY + 1));
    assert_int_equal(2, sim->defined.version);
    assert_int_equal(instance, instance_at(FIRST));
    play_fini(&play);
}

/* The pause is recovered from whichever survives: the system group or the ranges. */
TEST(a_paused_hunt_is_paused_in_the_new_cluster)
{
    const struct hunt_command pause = {.kind = HUNT_PAUSE, .hunt = PLAY_HUNT};
    const struct hunt_command resume = {.kind = HUNT_RESUME, .hunt = PLAY_HUNT, .extends = true};
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    assert_int_equal(STATUS_OK, play_ordered(&play, &pause)->status);
    lose(3);
    recover_and_start();
    assert_int_equal(WHY_PAUSED, play_now(&play, 0, 0, PLAY_OWN).why);
    assert_int_equal(WHY_PAUSED, play_now(&play, 1, 0, PLAY_OWN).why);
    const struct sim_defined *resumed = play_ordered(&play, &resume);
    assert_int_equal(STATUS_OK, resumed->status);
    play_run_to_epoch(&play, resumed->active_from_epoch);
    sim_run(sim, 20);
    assert_int_equal(OUTCOME_FOUND, play_now(&play, 0, 0, PLAY_OWN).outcome);
    play_fini(&play);
}

/* One range has promised a version that the others have resolved. */
TEST(a_level_1_cluster_is_recovered_at_level_1_and_then_migrates)
{
    sim_init_empty(sim, NODES, RANGES, EPOCH_MS);
    old_found(LEVEL_FIRST, NODES);
    old_create(play_hunt(SUPPLY));
    for (uint32_t i = 0; i < 2 * RANGES; i++)
        (void)old_claim(i % RANGES, i, PLAY_RARE);
    old_define(play_hunt(SUPPLY));
    old_roll_out(OLD_ALL - 1);
    assert_int_equal(RECOVERY_POSSIBLE, recover());
    assert_int_equal(LEVEL_FIRST, sim->nodes[FIRST].disk.level);
    sim_restart(sim, FIRST);
    sim_settle(sim);
    play_settle(&play, sim_epoch(sim) + 1);
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(i < SUPPLY ? OUTCOME_WON : OUTCOME_LOST,
                         play_receipt(&play, &play.sent[i]).outcome);
    assert_int_equal(2, play_now(&play, 0, 40, PLAY_OWN).definition_version);
    assert_int_equal(0, sim->error_count);
    play_fini(&play);
}

/* The first range's surviving log ends before its promise. */
TEST(an_old_range_learns_the_versions_that_it_has_missed)
{
    sim_init_empty(sim, NODES, RANGES, EPOCH_MS);
    old_found(LEVEL_VERSIONS - 1, NODES);
    old_create(play_hunt(1));
    old_define(play_hunt(2));
    old_learn(OLD_ALL - 1);
    old_decide(RECORD_ACTIVATE, sim_epoch(sim) + 1);
    old_follow(OLD_ALL - 1);
    old_close(OLD_ALL);
    recover_and_start();
    play_settle(&play, sim_epoch(sim) + 1);
    assert_int_equal(2, play_now(&play, 0, 0, PLAY_OWN).definition_version);
    assert_int_equal(0, play_count_records(&play, FIRST, 0,
                                           disk_find(&sim->nodes[FIRST].disk, 0)->compacted + 1,
                                           RECORD_VERSION));
    play_fini(&play);
}

/* Old nodes that form a quorum among themselves would keep running beside the new cluster. */
TEST(nodes_of_the_old_cluster_stop_serving_once_notified_of_the_recovery)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    play_claim_everywhere(&play, 0, 4, PLAY_OWN);
    sim_run(sim, 100);
    lose(3);
    recover_and_start();
    const struct cluster_event speaks = {
        .kind = EVENT_FORMER,
        .former = {.node = sim->members[0].id, .address = sim->members[0].peer},
    };
    sim_off(sim, FIRST);
    for (uint32_t node = 0; node < 3; node++)
        sim_restart(sim, node);
    sim_run(sim, 3000);
    assert_true(cluster_may_use_id(core(0)));
    sim->nodes[FIRST].off = false;
    sim->nodes[FIRST].drops_incoming = true; /* their messages belong to another cluster */
    struct cluster_event again = speaks;
    again.former.boot = sim->nodes[0].boot;
    /* Without the others there is no leader, so a query waits for one. */
    sim_off(sim, 1);
    sim_off(sim, 2);
    sim_run(sim, 1500);
    const struct query waits = {
        .kind = QUERY_AWARDS, .request_id = ++play.request_id, .hunt = PLAY_HUNT, .limit = 10};
    sim_query(sim, 0, &waits);
    assert_true(sim->answer_request_id != waits.request_id);
    /* Notifications are limited, but one for another node in the same instant is no obstacle. */
    const struct cluster_event other = {
        .kind = EVENT_FORMER,
        .former = {.node = sim->members[1].id, .address = sim->members[1].peer},
    };
    for (uint32_t i = 0; i < NODES_MAX; i++)
        sim_event(sim, FIRST, &other);
    sim_event(sim, FIRST, &again);
    sim_run(sim, 200);
    assert_true(sim->answer_request_id != waits.request_id);
    sim_event(sim, FIRST, &other);
    sim_event(sim, FIRST, &again);
    sim_run(sim, 100);
    assert_true(sim->answer_request_id == waits.request_id);
    assert_int_equal(STATUS_NOT_LEADER, sim->answer.status);
    const char *reason;
    assert_false(cluster_may_use_id(core(0)));
    assert_false(cluster_ready(core(0), &reason));
    assert_non_null(strstr(reason, "was recovered from it without this node"));
    /* Its state is permanently out of date. */
    sim_run(sim, 4000);
    assert_int_equal(STATUS_NOT_LEADER, run_query(0, QUERY_PLAYER)->status);
    assert_int_equal(STATUS_NOT_LEADER, run_query(0, QUERY_AWARDS)->status);
    sim_restart(sim, 0);
    sim_run(sim, 1000);
    assert_false(cluster_may_use_id(core(0)));
    play_fini(&play);
}
