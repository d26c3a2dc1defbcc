/* tests/sim/cluster/step/hunts/test_capacity.c -- Every range follows a raise of `players_max`,
 * whatever fails meanwhile, and every node warns of a range that is full or nearly so. */
#include "cluster/base/rng.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/ranges/range_capacity.h"
#include "node/turn/alarms.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/recover_disks.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/old_logs.h"

#define NODES    3
#define RANGES   4
#define EPOCH_MS 500
#define WAIT_MS  30000
#define SEEDS    4

/* So few that each range can hold them all. */
#define FEW 10

/* Founds a cluster for FEW players on the first `founders` nodes. */
static void found(uint32_t nodes, uint32_t founders, uint32_t snapshot_bytes)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, nodes, RANGES, EPOCH_MS);
    sim->settings.founding_replicas = NODES;
    sim->settings.players_max = FEW;
    sim->snapshot_bytes = snapshot_bytes;
    sim->snapshot_us = snapshot_bytes != 0 ? 1000 * EPOCH_MS : 0;
    sim_found(sim, founders);
    play_begin(&play, play_hunt(2));
}

static void set_players_max(uint32_t players_max)
{
    const uint32_t before = sim->defined_count;
    const struct cluster_event event = {
        .kind = EVENT_SETTINGS,
        .settings_command = {.request_id = ++play.request_id,
                             .change = {SETTING_PLAYERS_MAX, {.players_max = players_max}}}};
    sim_event(sim, sim_leader(sim, GROUP_SYSTEM), &event);
    SIM_AWAIT(sim, sim->defined_count != before, WAIT_MS);
    assert_int_equal(sim->defined.status, STATUS_OK);
}

/* Returns true if every replica on a running node has the capacity for this setting. */
static bool all_follow(uint32_t players_max)
{
    const uint32_t players = range_capacity_of(players_max, RANGES, LEVEL_CAPACITY).players;
    for (uint32_t node = 0; node < sim->count; node++) {
        for (uint32_t range = 0; !sim->nodes[node].off && range < RANGES; range++) {
            struct range_state *state = cluster_range_state(core(node), range);
            if (state != NULL &&
                engine_usage(range_state_engine(state), RESOURCE_PLAYERS).capacity != players)
                return false;
        }
    }
    return true;
}

static void await_all_follow(uint32_t players_max)
{
    SIM_POLL(sim, all_follow(players_max), WAIT_MS, 10);
}

/* Retries, as a client does. */
static enum outcome join(uint32_t range, uint32_t number)
{
    struct play_sent *sent = play_next_claim(&play, range, number, PLAY_OWN);
    for (uint32_t ms = 0; ms < WAIT_MS; ms += 50) {
        sim_settle(sim);
        (void)play_send(&play, sent);
        sim_run(sim, 50);
        const struct result *result = sim_result(sim, sent->request_id, 0);
        if (result != NULL && result->outcome != OUTCOME_UNAVAILABLE)
            return result->outcome;
    }
    return OUTCOME_UNAVAILABLE;
}

/* Adds players until the range has `count`. */
static void fill(uint32_t range, uint32_t count)
{
    sim_settle(sim);
    for (uint32_t n = engine_players(play_leading(&play, range)); n < count; n++)
        assert_int_equal(join(range, n), OUTCOME_FOUND);
}

static const char *warning(uint32_t node, enum alarm_kind kind)
{
    static struct alarms alarms;
    struct cluster_stalls stalls;
    cluster_stalls(core(node), &stalls);
    memset(&alarms, 0, sizeof alarms);
    alarms_add_stalls(&alarms, core(node), &stalls);
    return alarms.text[kind];
}

/* Waits until every running node has this text, or none for "". */
static void await_warning(enum alarm_kind kind, const char *text)
{
    for (uint32_t node = 0; node < sim->count; node++) {
        for (uint32_t ms = 0; !sim->nodes[node].off && strcmp(warning(node, kind), text) != 0;
             ms += 50) {
            if (ms >= WAIT_MS)
                fail_msg("node %u says \"%s\", not \"%s\"", node, warning(node, kind), text);
            sim_run(sim, 50);
        }
    }
}

/* --- Raising ---------------------------------------------------------------------------------- */

TEST(a_capacity_raise_logs_one_record_in_each_range_and_survives_a_power_loss)
{
    found(NODES, NODES, 0);
    fill(1, FEW);
    assert_int_equal(join(1, FEW), OUTCOME_FULL);
    set_players_max(2 * FEW);
    await_all_follow(2 * FEW);
    fill(1, 2 * FEW);
    play_power_off(&play);
    play_power_on(&play);
    sim_run(sim, 2000);
    assert_true(all_follow(2 * FEW));
    assert_int_equal(join(1, 2 * FEW), OUTCOME_FULL);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_equal(play_count_records(&play, 0, range, 1, RECORD_CAPACITY), 1);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

static enum sim_fate lose_capacity_records(const struct message *message)
{
    if (message->kind != MESSAGE_GROUP || message->group.type != GROUP_APPEND)
        return SIM_ARRIVES;
    for (uint32_t i = 0; i < message->group.append.count; i++) {
        const struct log_entry *entry = &message->group.append.entries[i];
        struct record record;
        if (record_decode(&record, entry->data, entry->bytes) == STATUS_OK &&
            record.kind == RECORD_CAPACITY)
            return SIM_LOST;
    }
    return SIM_ARRIVES;
}

TEST(a_new_leader_proposes_a_raise_that_was_lost_with_the_old_one)
{
    found(NODES, NODES, 0);
    const uint32_t old = sim_leader(sim, 0);
    sim->fate = lose_capacity_records;
    set_players_max(2 * FEW);
    sim_run(sim, 150);
    assert_int_equal(play_count_records(&play, old, 0, 1, RECORD_CAPACITY), 1);
    assert_int_equal(range_capacity_players_max(cluster_range_state(core(old), 0)), FEW);
    sim_off(sim, old);
    sim->fate = NULL;
    await_all_follow(2 * FEW);
    fill(0, 2 * FEW);
    sim_restart(sim, old);
    sim_settle(sim);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

TEST(a_moved_replica_has_the_raised_capacity)
{
    found(NODES + 1, NODES, 512);
    set_players_max(3 * FEW);
    await_all_follow(3 * FEW);
    for (uint32_t range = 0; range < RANGES; range++)
        fill(range, 3 * FEW);
    const uint32_t chunks = sim->chunks;
    roster_add(&play, NODES, 0);
    assert_int_equal(roster_order(&play, 0, MEMBER_STATE_DRAINING, false), STATUS_OK);
    roster_await_stable(&play);
    assert_true(sim->chunks >= chunks + RANGES);
    assert_true(all_follow(3 * FEW));
    for (uint32_t range = 0; range < RANGES; range++)
        assert_int_equal(engine_players(play_engine(&play, NODES, range)), 3 * FEW);
    play_fini(&play);
}

TEST(a_recovery_restores_a_raised_capacity_from_the_surviving_ranges)
{
    found(NODES, NODES, 0);
    set_players_max(2 * FEW);
    await_all_follow(2 * FEW);
    fill(1, FEW + 5);
    play_power_off(&play);
    play_forge(&play, 0, &(struct effect){.kind = EFFECT_DROP, .group = GROUP_SYSTEM});
    play_forge(&play, 0, &(struct effect){.kind = EFFECT_DROP, .group = 2});
    const struct recover_disk left = {.disk = &sim->nodes[0].disk,
                                      .cluster = sim->settings.cluster_id,
                                      .node = sim->members[0].id,
                                      .settings = &sim->settings};
    const struct recovery_config config = {.cluster = 77, .self = sim->members[0]};
    struct disk disk;
    disk_init(&disk);
    assert_int_equal(recover_disks(&left, 1, &config, &disk), RECOVERY_POSSIBLE);
    sim_put_back(sim, 0, &disk);
    disk_fini(&disk);
    sim_restart(sim, 0);
    sim_settle(sim);
    assert_int_equal(cluster_live_settings(core(0))->players_max, 2 * FEW);
    await_all_follow(2 * FEW);
    assert_int_equal(engine_players(play_leading(&play, 1)), FEW + 5);
    play_fini(&play);
}

static struct rng weather;

static enum sim_fate unreliably(const struct message *message)
{
    static const enum sim_fate faults[] = {SIM_LOST, SIM_TWICE, SIM_LATE};
    const bool hit = message->kind == MESSAGE_GROUP && rng_chance(&weather, 1, 20);
    return hit ? faults[rng_below(&weather, 3)] : SIM_ARRIVES;
}

/* In each round a node fails within milliseconds of a raise, and may need a snapshot later. */
static void raise_under_faults(uint64_t seed)
{
    struct rng rng;
    rng_init(&rng, seed);
    rng_init(&weather, seed);
    found(NODES, NODES, 512);
    for (uint32_t players_max = FEW + 6; players_max <= 4 * FEW; players_max += 6) {
        const uint32_t victim = (uint32_t)rng_below(&rng, NODES);
        const uint32_t range = (uint32_t)rng_below(&rng, RANGES);
        set_players_max(players_max);
        sim->fate = unreliably;
        sim_run(sim, (uint32_t)rng_below(&rng, 15));
        sim_off(sim, victim);
        await_all_follow(players_max);
        fill(range, players_max);
        assert_int_equal(join(range, players_max), OUTCOME_FULL);
        sim_run(sim, (uint32_t)rng_below(&rng, 6 * EPOCH_MS));
        sim_restart(sim, victim);
        sim->fate = NULL;
        sim_run(sim, 1000);
        sim_settle(sim);
        play_assert_replicas_agree(&play);
        assert_true(all_follow(players_max));
    }
    assert_true(sim->chunks > 0);
    play_fini(&play);
}

TEST(the_limit_is_exact_after_raises_under_faults)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        print_message("seed=%llu\n", (unsigned long long)seed);
        raise_under_faults(seed);
    }
}

TEST(a_full_range_gets_its_new_share_with_the_migration)
{
    enum { OLD_SHARE = 3 };
    sim_init_empty(sim, NODES, RANGES, EPOCH_MS);
    sim->settings.players_max = FEW;
    old_found(LEVEL_CAPACITY - 1, NODES);
    old_create(play_hunt(2));
    for (uint32_t player = 0; player <= OLD_SHARE; player++)
        (void)old_claim(2, player, PLAY_OWN);
    play_power_on(&play);
    assert_int_equal(engine_players(play_leading(&play, 2)), OLD_SHARE);
    await_all_follow(FEW);
    fill(2, FEW);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

/* --- Warnings --------------------------------------------------------------------------------- */

#define REMEDY                                                                                     \
    ": raise players_max, now 10, with `cairnctl settings set players_max 20`, or delete a hunt"

TEST(nodes_without_a_replica_of_the_range_warn_too)
{
    found(SIM_NODES_MAX, NODES, 0);
    for (uint32_t node = NODES; node < SIM_NODES_MAX; node++)
        roster_add(&play, node, 0);
    roster_await_stable(&play);
    fill(3, 7);
    sim_run(sim, 3000);
    for (uint32_t node = 0; node < SIM_NODES_MAX; node++)
        assert_string_equal(warning(node, ALARM_CAPACITY_LOW), "");
    fill(3, 8);
    await_warning(ALARM_CAPACITY_LOW,
                  "a range has used 80% or more of its capacity for players" REMEDY);
    fill(3, FEW);
    await_warning(ALARM_CAPACITY_FULL, "a range is full and rejects new players" REMEDY);
    await_warning(ALARM_CAPACITY_LOW, "");

    /* The last word of a failed node does not keep the warning alive. */
    sim_off(sim, sim_leader(sim, 3));
    sim_run(sim, 1000);
    sim_settle(sim);
    set_players_max(2 * FEW);
    await_warning(ALARM_CAPACITY_FULL, "");
    await_warning(ALARM_CAPACITY_LOW, "");
    play_fini(&play);
}

TEST(a_warning_lists_its_resources_and_offers_no_raise_beyond_the_limit)
{
    static struct alarms alarms;
    const struct cluster_stalls stalls = {.moves = "", .shortages = {.low = 0xff, .full = 1}};
    found(NODES, NODES, 0);
    set_players_max(PLAYERS_MAX_LIMIT - 1);
    await_all_follow(PLAYERS_MAX_LIMIT - 1);
    sim_run(sim, 200);
    alarms_add_stalls(&alarms, core(0), &stalls);
    assert_non_null(
        strstr(alarms.text[ALARM_CAPACITY_LOW], "for finds, corrections and attempts: "));
    assert_non_null(strstr(alarms.text[ALARM_CAPACITY_LOW], "set players_max 100000000`"));
    set_players_max(PLAYERS_MAX_LIMIT);
    sim_run(sim, 200);
    memset(&alarms, 0, sizeof alarms);
    alarms_add_stalls(&alarms, core(0), &(struct cluster_stalls){.moves = "", .shortages.full = 7});
    assert_string_equal(alarms.text[ALARM_CAPACITY_FULL],
                        "a range is full and rejects new players, finds and corrections: "
                        "players_max is at its limit, so delete a hunt");
    play_fini(&play);
}

TEST(nodes_that_outnumber_the_replicas_are_reported_and_stay_ready)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, NODES + 1, 1, EPOCH_MS);
    sim->settings.founding_replicas = NODES;
    sim_found(sim, NODES);
    play_begin(&play, play_hunt(2));
    assert_string_equal(warning(0, ALARM_FEW_RANGES), "");
    roster_add(&play, NODES, 0);
    await_warning(ALARM_FEW_RANGES,
                  "nodes outnumber the ranges' replicas (4 to 3), so some nodes hold none and only "
                  "forward requests; cluster.ranges can only be chosen when a cluster is founded");
    roster_await_ready(&play, 0);
    roster_await_stable(&play);
    assert_int_equal(roster_order(&play, 1, MEMBER_STATE_DRAINING, false), STATUS_OK);
    await_warning(ALARM_FEW_RANGES, "");
    play_fini(&play);
}
