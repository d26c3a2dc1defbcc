/* tests/sim/cluster/step/replicas/test_replace.c -- Node replacement. The replicas of a long-dead
 * node move to live nodes, and it deletes its own when it returns. The same happens to a node that
 * an operator drains or removes. */
#include "cluster/base/rng.h"
#include "cluster/system/placement.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define NODES    4
#define RANGES   3
#define EPOCH_MS 10000

#define REPLACED_MS 20000

static uint32_t group_at(uint32_t group_index)
{
    return group_index == RANGES ? GROUP_SYSTEM : group_index;
}

static bool holds(uint32_t node, uint32_t group)
{
    return disk_find(&sim->nodes[node].disk, group) != NULL;
}

/* Checks that the group has three voters, all on running nodes that agree on them. */
static bool is_whole(uint32_t group_index)
{
    uint32_t holders = 0;
    for (uint32_t node = 0; node < NODES; node++) {
        if (sim->nodes[node].off)
            continue;
        const uint32_t voters = cluster_voters(core(node), group_at(group_index));
        if (voters != 0 && voters != 3)
            return false;
        holders += voters == 3;
    }
    return holders == 3 && sim_leader(sim, group_at(group_index)) != SIM_NO_NODE;
}

/* Checks that placement matches the plan, with no move in progress. */
static bool is_planned(uint32_t group_index)
{
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    if (leader == SIM_NO_NODE)
        return false;
    const struct placement *placement = system_state_placement(cluster_system(core(leader)));
    return placement->groups[group_index].count == 3 &&
           placement_staying(placement, group_index) == 3;
}

static bool all_whole(void)
{
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++) {
        if (!is_whole(group_index) || !is_planned(group_index))
            return false;
    }
    return true;
}

static void run_until_whole(void)
{
    for (uint32_t ms = 0; !all_whole(); ms += 10) {
        if (ms >= REPLACED_MS)
            fail_msg("not in %u ms: three living voters of each group", (unsigned)REPLACED_MS);
        sim_run(sim, 10);
    }
}

static void claim_all(uint32_t number)
{
    const uint32_t first = play.sent_count;
    play_claim_everywhere(&play, number, 1, PLAY_OWN);
    sim_run(sim, 200);
    for (uint32_t i = first; i < play.sent_count; i++)
        assert_int_equal(OUTCOME_FOUND, play_answer(&play, &play.sent[i])->outcome);
}

static void nothing_is_lost(void)
{
    for (uint32_t i = 0; i < play.sent_count; i++) {
        const struct result receipt = play_receipt(&play, &play.sent[i]);
        assert_int_equal(OUTCOME_FOUND, receipt.outcome);
        assert_int_equal(play_answer(&play, &play.sent[i])->hlc, receipt.hlc);
    }
}

/* Returns the highest replica number. */
static uint64_t numbers(void)
{
    uint64_t number = 0;
    for (uint32_t node = 0; node < NODES; node++) {
        if (!sim->nodes[node].off)
            number = system_state_placement(cluster_system(core(node)))->next_number > number
                         ? system_state_placement(cluster_system(core(node)))->next_number
                         : number;
    }
    return number - 1;
}

/* Four nodes hold three replicas of each range. */
static void begin(void)
{
    memset(&play, 0, sizeof play);
    sim_init_beside(sim, NODES - 1, RANGES, EPOCH_MS);
    play_begin(&play, play_hunt(3));
    sim_join(sim, 3, 0);
    sim_run(sim, 1000);
    run_until_whole();
    sim_run(sim, 1000);
    claim_all(1);
}

/* Another node takes the place of one that is off. */
static void run_until_replaced(void)
{
    const uint64_t before = numbers();
    SIM_AWAIT(sim, numbers() != before, REPLACED_MS);
}

/* Returns the one of the first three nodes that leads neither range 0 nor the system group. */
static uint32_t follower(void)
{
    uint32_t node = 0;
    while (node == sim_leader(sim, GROUP_SYSTEM) || node == sim_leader(sim, 0))
        node++;
    return node;
}

TEST(the_replicas_of_a_lost_disk_are_recreated)
{
    for (uint32_t lost = 0; lost < 3; lost++) {
        begin();
        sim_off(sim, lost);
        sim_run(sim, 1000);
        claim_all(2);
        run_until_whole();
        claim_all(3);
        /* Any one may die now. */
        sim_off(sim, (lost + 1) % 3);
        sim_settle(sim);
        claim_all(4);
        nothing_is_lost();
        play_fini(&play);
    }
}

TEST(a_node_that_comes_back_in_time_is_not_replaced)
{
    begin();
    const uint32_t away = follower();
    const uint64_t before = numbers();
    sim_off(sim, away);
    sim_run(sim, sim->settings.replace_after_ms);
    sim_restart(sim, away);
    sim_run(sim, 3 * sim->settings.replace_after_ms);
    assert_true(all_whole());
    assert_true(numbers() == before);
    play_fini(&play);
}

/* How many replicas with a number up to this one the node has on its disk. */
static uint32_t count_old(uint32_t node, uint64_t number)
{
    const struct disk *disk = &sim->nodes[node].disk;
    uint32_t old = 0;
    for (uint32_t i = 0; i < disk->group_count; i++)
        old += disk->groups[i].hard_state.replica <= number;
    return old;
}

TEST(a_node_that_comes_back_late_deletes_what_it_held)
{
    begin();
    const uint32_t away = follower();
    const uint64_t before = numbers();
    sim_off(sim, away);
    run_until_whole();
    claim_all(2);
    assert_true(count_old(away, before) > 0);
    sim_restart(sim, away);
    SIM_POLL(sim, count_old(away, before) == 0, REPLACED_MS, 10);
    /* It has its share again, under new numbers, also after another start. */
    run_until_whole();
    sim_restart(sim, away);
    sim_run(sim, 3000);
    const char *reason = "";
    assert_true(cluster_ready(core(away), &reason));
    assert_int_equal(0, count_old(away, before));
    assert_true(sim->nodes[away].disk.group_count > 0);
    /* It can replace another node. */
    sim_off(sim, (away + 1) % 3);
    run_until_whole();
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++)
        assert_true(holds(away, group_at(group_index)));
    claim_all(3);
    nothing_is_lost();
    play_fini(&play);
}

/* Its replicas may have been deleted since that state, and a replica that has voted must not come
 * back empty. */
TEST(a_node_creates_no_replica_from_a_placement_older_than_its_last_deletion)
{
    begin();
    const uint64_t before = numbers();
    sim_off(sim, 3);
    sim->nodes[3].disk.marks.dropped_index = 1000000;
    sim_restart(sim, 3);
    sim_off(sim, follower());
    sim_run(sim, REPLACED_MS);
    assert_true(numbers() > before);
    assert_int_equal(sim->nodes[3].disk.group_count, count_old(3, before));
    claim_all(2);
    play_fini(&play);
}

/* At any moment. */
TEST(a_replacement_completes_although_the_system_leader_restarts_during_it)
{
    for (uint32_t when_ms = 0; when_ms < 400; when_ms += 25) {
        begin();
        sim_off(sim, follower());
        run_until_replaced();
        sim_run(sim, when_ms);
        const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
        if (leader != SIM_NO_NODE)
            sim_restart(sim, leader);
        run_until_whole();
        claim_all(2);
        nothing_is_lost();
        play_fini(&play);
    }
}

TEST(a_replacement_completes_although_the_new_node_dies_during_it)
{
    for (uint32_t when_ms = 0; when_ms < 400; when_ms += 25) {
        begin();
        sim_off(sim, follower());
        run_until_replaced();
        sim_run(sim, when_ms);
        sim_off(sim, 3);
        sim_run(sim, 2000);
        claim_all(2);
        sim_restart(sim, 3);
        run_until_whole();
        claim_all(3);
        nothing_is_lost();
        play_fini(&play);
    }
}

/* Each node in turn stays dead until it is replaced. Replica numbers rise, and no replica is left
 * over. */
TEST(every_node_may_be_replaced_in_turn)
{
    begin();
    for (uint32_t round = 0; round < 2 * NODES; round++) {
        const uint32_t away = round % NODES;
        sim_off(sim, away);
        run_until_whole();
        claim_all(2 + round);
        sim_restart(sim, away);
        sim_run(sim, 12000);
        assert_true(all_whole());
    }
    nothing_is_lost();
    play_fini(&play);
}

/* The leader logs a plan that is never replicated and is later truncated. It must plan again when
 * it next leads. */
static enum sim_fate without_system_entries(const struct message *message)
{
    return message->kind == MESSAGE_GROUP && message->group.group == GROUP_SYSTEM &&
                   message->group.type == GROUP_APPEND && message->group.append.count > 0
               ? SIM_LOST
               : SIM_ARRIVES;
}

static void run_until_leads(uint32_t node, bool leads)
{
    for (uint32_t ms = 0;; ms += 10) {
        const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
        if (leader != SIM_NO_NODE && (leader == node) == leads)
            return;
        assert_true(ms < REPLACED_MS);
        sim_run(sim, 10);
    }
}

TEST(a_replacement_whose_entries_were_truncated_is_planned_again)
{
    begin();
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    const uint32_t away = follower();
    const uint64_t before = numbers();
    sim_off(sim, away);
    sim->fate = without_system_entries;
    sim_run(sim, sim->settings.replace_after_ms + 2000);
    assert_int_equal(leader, sim_leader(sim, GROUP_SYSTEM));
    assert_true(numbers() == before);
    sim->nodes[leader].drops_outgoing = sim->nodes[leader].drops_incoming = true;
    sim_restart(sim, away);
    sim->fate = NULL;
    run_until_leads(leader, false);
    sim_run(sim, 2000);
    sim->nodes[leader].drops_outgoing = sim->nodes[leader].drops_incoming = false;
    sim_run(sim, 2000);
    while (sim_leader(sim, GROUP_SYSTEM) != leader) {
        const uint32_t other = sim_leader(sim, GROUP_SYSTEM);
        sim->nodes[other].drops_outgoing = true;
        run_until_leads(other, false);
        sim->nodes[other].drops_outgoing = false;
        sim_run(sim, 1000);
    }
    sim_off(sim, away);
    run_until_whole();
    play_fini(&play);
}

/* --- Operator commands ------------------------------------------------------------------------ */

static uint32_t count_held(uint32_t node)
{
    return sim->nodes[node].disk.group_count;
}

static uint32_t count_led(uint32_t node)
{
    uint32_t led = 0;
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++)
        led += sim_leader(sim, group_at(group_index)) == node;
    return led;
}

TEST(a_node_that_drains_can_stop_and_be_removed)
{
    begin();
    const uint32_t node = sim_leader(sim, GROUP_SYSTEM);
    const uint32_t other = (node + 1) % NODES;
    assert_int_equal(STATUS_OK, roster_order(&play, node, MEMBER_STATE_DRAINING, false));
    SIM_POLL(sim, count_held(node) == 0, REPLACED_MS, 10);
    run_until_whole();
    claim_all(2);
    assert_int_equal(STATUS_CONFLICT, roster_order(&play, node, MEMBER_STATE_REMOVED, false));
    sim_off(sim, node);
    sim_run(sim, 3000);
    assert_int_equal(STATUS_OK, roster_order(&play, node, MEMBER_STATE_REMOVED, false));
    assert_int_equal(STATUS_NOT_FOUND, roster_order(&play, node, MEMBER_STATE_FULL, false));
    assert_int_equal(NODES - 1, system_state_members(cluster_system(core(other))));
    sim_restart(sim, node);
    sim_run(sim, 5000);
    const char *reason = "";
    assert_false(cluster_ready(core(node), &reason));
    assert_int_equal(NODES - 1, system_state_members(cluster_system(core(other))));
    assert_int_equal(0, count_held(node));
    claim_all(3);
    nothing_is_lost();
    play_fini(&play);
}

/* Sends a player's next claim to this node, whichever node leads their range. */
static const struct play_sent *claim_at(uint32_t node, uint32_t range, uint32_t number)
{
    struct play_sent *sent = play_next_claim(&play, range, number, PLAY_OWN);
    sent->request_id = ++play.request_id;
    sim_send(sim, node, sent->request_id, &sent->action, 1);
    return sent;
}

/* Checks whether any group has, or is planned to have, a replica there. */
static bool is_listed(uint32_t node)
{
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    if (leader == SIM_NO_NODE)
        return true;
    const struct placement *placement = system_state_placement(cluster_system(core(leader)));
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++) {
        for (uint32_t i = 0; i < placement->groups[group_index].count; i++) {
            if (placement->groups[group_index].list[i].node == sim->members[node].id)
                return true;
        }
    }
    return false;
}

/* Removed replicas get no messages, so for a while the node may still consider them its own, and
 * sees no leader for them. */
TEST(a_node_that_lost_its_replicas_finds_their_new_leaders)
{
    begin();
    for (uint32_t node = 0; node < NODES; node++) {
        assert_int_equal(STATUS_OK, roster_order(&play, node, MEMBER_STATE_DRAINING, false));
        SIM_AWAIT(sim, !is_listed(node), REPLACED_MS);
        for (uint32_t range = 0; range < RANGES; range++) {
            const struct play_sent *sent = claim_at(node, range, 10 + node);
            sim_run(sim, 500);
            assert_int_equal(OUTCOME_FOUND, play_answer(&play, sent)->outcome);
        }
        sim->fate = sim_lose_system_pulls;
        sim_run(sim, 4000);
        for (uint32_t range = 0; range < RANGES; range++)
            assert_int_equal(0, cluster_behind_since_ms(core(node), range));
        sim->fate = NULL;
        assert_int_equal(STATUS_OK, roster_order(&play, node, MEMBER_STATE_FULL, false));
        run_until_whole();
        sim_run(sim, 3000);
    }
    play_fini(&play);
}

TEST(with_too_few_other_nodes_a_drain_moves_only_leaders)
{
    begin();
    assert_int_equal(STATUS_OK, roster_order(&play, 3, MEMBER_STATE_DRAINING, false));
    run_until_whole();
    assert_int_equal(STATUS_FULL, roster_order(&play, 0, MEMBER_STATE_DRAINING, false));
    assert_int_equal(STATUS_OK, roster_order(&play, 0, MEMBER_STATE_DRAINING, true));
    sim_run(sim, 3000);
    assert_int_equal(0, count_led(0));
    assert_int_equal(RANGES + 1, count_held(0));
    claim_all(2);
    assert_int_equal(STATUS_OK, roster_order(&play, 0, MEMBER_STATE_FULL, false));
    assert_int_equal(STATUS_OK, roster_order(&play, 3, MEMBER_STATE_FULL, false));
    SIM_POLL(sim, count_held(3) != 0, REPLACED_MS, 10);
    run_until_whole();
    claim_all(3);
    nothing_is_lost();
    play_fini(&play);
}

/* --- Random failures -------------------------------------------------------------------------- */

#define MANY 5

/* Checks that each group has three live voters that agree on its configuration, that no move is in
 * progress, and that no node holds an unplanned replica. */
static bool many_whole(void)
{
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    if (leader == SIM_NO_NODE)
        return false;
    const struct placement *placement = system_state_placement(cluster_system(core(leader)));
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++) {
        uint32_t voters = 0;
        for (uint32_t node = 0; node < MANY; node++) {
            uint64_t number;
            const uint32_t known = cluster_voters(core(node), group_at(group_index));
            const bool placed =
                placement_find(placement, group_index, sim->members[node].id, &number);
            if (known != (placed ? 3 : 0) || holds(node, group_at(group_index)) != placed)
                return false;
            voters += placed;
        }
        if (voters != 3 || placement->groups[group_index].count != 3 ||
            sim_leader(sim, group_at(group_index)) == SIM_NO_NODE)
            return false;
    }
    return true;
}

/* One node is away for a while, long or short; meanwhile others may restart. */
static void problem(struct rng *rng)
{
    const uint32_t away = (uint32_t)rng_below(rng, MANY);
    sim_off(sim, away);
    const uint32_t parts = (uint32_t)rng_below(rng, 12);
    for (uint32_t i = 0; i < parts; i++) {
        sim_run(sim, (uint32_t)rng_below(rng, 1200));
        const uint32_t other = (uint32_t)rng_below(rng, MANY);
        if (other != away && rng_chance(rng, 1, 4))
            sim_restart(sim, other);
    }
    sim_restart(sim, away);
    sim_run(sim, (uint32_t)rng_below(rng, 3000));
}

TEST(placement_converges_after_random_failures)
{
    for (uint64_t seed = 1; seed <= 12; seed++) {
        struct rng rng;
        rng_init(&rng, seed);
        memset(&play, 0, sizeof play);
        sim_init_alone(sim, MANY, 3, RANGES, EPOCH_MS);
        sim->snapshot_bytes = seed % 2 == 0 ? 0 : 3000;
        play_begin(&play, play_hunt(3));
        for (uint32_t node = 1; node < MANY; node++)
            sim_join(sim, node, 0);
        sim_run(sim, 5000);
        for (uint32_t round = 0; round < 8; round++) {
            problem(&rng);
            sim_settle(sim);
            claim_all(1 + round);
        }
        for (uint32_t ms = 0; !many_whole(); ms += 10) {
            if (ms >= REPLACED_MS)
                fail_msg("seed %u: not whole after %u ms", (unsigned)seed, (unsigned)REPLACED_MS);
            sim_run(sim, 10);
        }
        nothing_is_lost();
        play_fini(&play);
    }
}

/* --- Nodes that ranges depend on -------------------------------------------------------------- */

static bool is_placed(uint32_t group_index, uint32_t node)
{
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    uint64_t number;
    return placement_find(system_state_placement(cluster_system(core(leader))), group_index,
                          sim->members[node].id, &number);
}

/* Two nodes with the same range, not both of them in the system group; returns the range. */
static uint32_t find_pair(uint32_t pair[2])
{
    for (uint32_t range = 0; range < RANGES; range++) {
        for (pair[0] = 0; pair[0] < MANY; pair[0]++) {
            for (pair[1] = pair[0] + 1; pair[1] < MANY; pair[1]++) {
                if (is_placed(range, pair[0]) && is_placed(range, pair[1]) &&
                    !(is_placed(RANGES, pair[0]) && is_placed(RANGES, pair[1])))
                    return range;
            }
        }
    }
    fail_msg("all groups are on the same nodes");
    return 0;
}

TEST(a_node_that_a_range_needs_is_not_removed)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, MANY + 1, 3, RANGES, EPOCH_MS);
    play_begin(&play, play_hunt(3));
    for (uint32_t node = 1; node < MANY; node++)
        sim_join(sim, node, 0);
    SIM_POLL(sim, many_whole(), REPLACED_MS, 10);
    claim_all(1);
    uint32_t pair[2];
    const uint32_t range = find_pair(pair);
    sim_off(sim, pair[0]);
    sim_off(sim, pair[1]);
    sim_run(sim, sim->settings.replace_after_ms + 5000);
    /* Every live node reports this, even one without a replica of the range. */
    uint32_t contact = 0;
    for (uint32_t node = 0; node < MANY; node++) {
        struct cluster_health health;
        if (sim->nodes[node].off)
            continue;
        cluster_health(core(node), &health);
        assert_true(health.stalled[range]);
        contact = node;
    }
    assert_int_equal(STATUS_FULL, roster_order(&play, pair[0], MEMBER_STATE_REMOVED, false));
    /* Nor does an empty disk take its place. */
    sim->members[MANY].name = sim->members[pair[0]].name;
    sim_join(sim, MANY, contact);
    sim_run(sim, 5000);
    sim_off(sim, MANY);
    assert_non_null(
        system_state_find_member(cluster_system(core(contact)), sim->members[pair[0]].id));
    sim_restart(sim, pair[0]);
    sim_settle(sim);
    sim_run(sim, 5000);
    claim_all(2);
    assert_int_equal(STATUS_OK, roster_order(&play, pair[1], MEMBER_STATE_REMOVED, false));
    nothing_is_lost();
    play_fini(&play);
}

/* Four nodes with three replicas can spare one node. */
TEST(of_two_simultaneous_drains_only_the_possible_one_is_accepted)
{
    begin();
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    const uint32_t first = (leader + 1) % NODES, second = (leader + 2) % NODES;
    const struct cluster_event event = {
        .kind = EVENT_MEMBER_STATE,
        .member_state = {.request_id = ++play.request_id,
                         .node = sim->members[first].id,
                         .member_state = MEMBER_STATE_DRAINING},
    };
    sim_event(sim, leader, &event);
    assert_int_equal(STATUS_FULL, roster_order(&play, second, MEMBER_STATE_DRAINING, false));
    SIM_POLL(sim, count_held(first) == 0, REPLACED_MS, 10);
    assert_int_equal(RANGES + 1, count_held(second));
    play_fini(&play);
}

/* If both returned, the learner could be promoted beside the voter, which leaves two of four. */
TEST(a_voter_and_the_learner_that_replaces_it_cannot_both_be_excluded)
{
    memset(&play, 0, sizeof play);
    sim_init_beside(sim, 3, 1, EPOCH_MS);
    sim_settle(sim);
    sim_join(sim, 3, 0);
    sim_run(sim, 5000);
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM), old = (leader + 1) % 3;
    const struct placed *placed = &system_state_placement(cluster_system(core(leader)))->groups[0];
    assert_int_equal(STATUS_OK, roster_order(&play, old, MEMBER_STATE_DRAINING, false));
    SIM_AWAIT(sim, placed->count == 4, 5000);
    sim_off(sim, 3);
    const uint64_t both[] = {sim->members[old].id, sim->members[3].id};
    assert_int_equal(STATUS_OK, cluster_check_spare(core(leader), &both[0], 1));
    assert_int_equal(STATUS_OK, cluster_check_spare(core(leader), &both[1], 1));
    assert_int_equal(STATUS_FULL, cluster_check_spare(core(leader), both, 2));
    play_fini(&play);
}

/* The founder dies when the system group has three voters, but range 0 has not been copied yet. */
static void lose_the_only_copy(void)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, NODES, 3, RANGES, EPOCH_MS);
    play_begin(&play, play_hunt(3));
    claim_all(1);
    sim->silent_group = 0;
    sim_join(sim, 1, 0);
    sim_join(sim, 2, 0);
    sim_run(sim, 3000);
    assert_true(is_whole(RANGES) && is_planned(0));
    assert_int_equal(cluster_voters(core(0), 0), 1);
    sim_off(sim, 0);
    sim->silent_group = SIM_NO_GROUP;
    sim_run(sim, 1500);
}

TEST(the_only_copy_is_not_removed_in_favour_of_empty_replicas)
{
    lose_the_only_copy();
    assert_int_equal(STATUS_FULL, roster_order(&play, 0, MEMBER_STATE_REMOVED, false));
    sim_run(sim, 5000);
    assert_int_equal(STATUS_FULL, roster_order(&play, 0, MEMBER_STATE_REMOVED, false));
    sim_restart(sim, 0);
    run_until_whole();
    nothing_is_lost();
    play_fini(&play);
}

/* As when the founder restarts without its volume. */
TEST(the_only_copy_is_not_replaced_by_an_empty_namesake)
{
    lose_the_only_copy();
    const uint64_t founder = sim->members[0].id;
    sim_replace_disk(sim, 0);
    sim_join(sim, 0, 1);
    sim_run(sim, REPLACED_MS);
    assert_non_null(system_state_find_member(cluster_system(core(1)), founder));
    assert_non_null(strstr(sim->error, "does not take this node in"));
    assert_non_null(strstr(sim->error, "ranges have no quorum without the old data"));
    play_fini(&play);
}
