/* tests/unit/cluster/system/test_plan.c -- Rebalancing of replicas and leaders as nodes join, drain
 * and fail. */
#include <string.h>

#include "cluster/base/rng.h"
#include "cluster/system/plan.h"
#include "cluster/values/levels.h"
#include "tests/lib/test.h"

#define RANGES 8

static struct placement placement;
static struct plan_nodes nodes;
static uint32_t replicas;
static uint32_t waves; /* of concurrent moves, in the last settle() */

/* Creates `count` nodes, numbered from 1. The first `founders` hold all replicas. */
static void begin(uint32_t count, uint32_t founders)
{
    uint64_t ids[REPLICAS_MAX];
    nodes = (struct plan_nodes){.count = count};
    replicas = 3;
    for (uint32_t i = 0; i < count; i++)
        nodes.list[i].id = i + 1;
    for (uint32_t i = 0; i < founders; i++)
        ids[i] = i + 1;
    placement_bootstrap(&placement, RANGES, ids, founders);
}

static void lose(uint64_t node, bool lost)
{
    nodes.list[node - 1].away = nodes.list[node - 1].absent = lost;
}

static bool plan_next(struct plan_step *ret_step)
{
    static struct placement copy;
    placement_copy(&copy, &placement);
    return plan_round(&copy, &nodes, replicas, ret_step, 1) == 1;
}

static uint32_t count_moving(void)
{
    uint32_t moving = 0;
    for (uint32_t group_index = 0; group_index < placement.group_count; group_index++)
        moving += !nodes.leaderless[group_index] &&
                  placement_staying(&placement, group_index) < placement.groups[group_index].count;
    return moving;
}

static void carry_out_one(const struct plan_step *step)
{
    uint64_t number;
    switch (step->kind) {
    case PLAN_ADD:
        assert_int_equal(STATUS_OK,
                         placement_put(&placement, step->group_index, step->what, &number));
        assert_true(step->leaves == 0 ||
                    placement_mark_leaving(&placement, step->group_index, step->leaves));
        return;
    case PLAN_LEAVE:
        assert_true(placement_mark_leaving(&placement, step->group_index, step->what));
        return;
    case PLAN_LEAD:
        assert_true(placement_set_leader(&placement, step->group_index, step->what));
        return;
    }
    fail();
}

/* Applies all planned steps. Returns how many replicas were placed or marked as leaving. */
static uint32_t carry_out(void)
{
    static struct placement copy;
    struct plan_step steps[64];
    uint32_t changes = 0;
    for (uint32_t round = 0, count = 1; count > 0; round++) {
        assert_true(round < 1000);
        placement_copy(&copy, &placement);
        count = plan_round(&copy, &nodes, replicas, steps, sizeof steps / sizeof steps[0]);
        for (uint32_t i = 0; i < count; i++) {
            carry_out_one(&steps[i]);
            changes += steps[i].kind != PLAN_LEAD;
        }
    }
    return changes;
}

/* Removes the leaving replicas. */
static void let_go(void)
{
    for (uint32_t group_index = 0; group_index < placement.group_count; group_index++) {
        const struct placed *placed = &placement.groups[group_index];
        for (uint32_t i = placed->count; i-- > 0;) {
            if (placed->list[i].leaving)
                assert_true(placement_remove(&placement, group_index, placed->list[i].number));
        }
    }
}

/* Runs the planner to completion. Returns how many replicas were placed. */
static uint32_t settle(void)
{
    const uint64_t before = placement.next_number;
    for (waves = 0; carry_out() > 0 || count_moving() > 0; waves++) {
        assert_true(waves < 10000);
        let_go();
    }
    return (uint32_t)(placement.next_number - before);
}

/* Counts range replicas only. */
static uint32_t held_by(uint64_t node)
{
    uint32_t count = 0;
    uint64_t number;
    for (uint32_t group_index = 0; group_index + 1 < placement.group_count; group_index++)
        count += placement_find(&placement, group_index, node, &number);
    return count;
}

static uint32_t led_by(uint64_t node)
{
    uint32_t count = 0;
    for (uint32_t group_index = 0; group_index + 1 < placement.group_count; group_index++) {
        const struct placed_replica *leader = placement_leader(&placement, group_index);
        assert_non_null(leader);
        count += leader->node == node;
    }
    return count;
}

/* Replica and leader counts differ by at most one between usable nodes. */
static void assert_even(void)
{
    uint32_t least = UINT32_MAX, most = 0, leads_least = UINT32_MAX, leads_most = 0;
    for (uint32_t i = 0; i < nodes.count; i++) {
        const struct plan_node *node = &nodes.list[i];
        const uint32_t held = held_by(node->id), led = led_by(node->id);
        if (node->absent || node->drains)
            continue;
        least = held < least ? held : least;
        most = held > most ? held : most;
        leads_least = led < leads_least ? led : leads_least;
        leads_most = led > leads_most ? led : leads_most;
    }
    assert_true(most <= least + 1);
    assert_true(leads_most <= leads_least + 1);
}

static void assert_copies(uint32_t copies)
{
    for (uint32_t group_index = 0; group_index < placement.group_count; group_index++) {
        assert_int_equal(copies, placement.groups[group_index].count);
        assert_int_equal(copies, placement_staying(&placement, group_index));
    }
}

/* --- Repair ----------------------------------------------------------------------------------- */

TEST(a_complete_placement_is_unchanged)
{
    begin(3, 3);
    assert_int_equal(0, carry_out());
    assert_even();
}

TEST(a_replacement_is_added_before_the_absent_replica_leaves)
{
    begin(4, 3);
    lose(2, true);
    struct plan_step step;
    assert_true(plan_next(&step));
    assert_int_equal(PLAN_ADD, step.kind);
    assert_int_equal(RANGES, step.group_index); /* the system group's */
    assert_int_equal(4, step.what);
    assert_int_equal(2 * (RANGES + 1), carry_out());
    let_go();
    assert_int_equal(0, held_by(2));
    assert_int_equal(RANGES, held_by(4));
    assert_even();
}

TEST(an_absent_replica_stays_if_no_node_can_replace_it)
{
    begin(3, 3);
    lose(2, true);
    assert_int_equal(0, carry_out());
    assert_int_equal(0, led_by(2));
}

TEST(a_group_with_all_replicas_down_gets_no_empty_replica)
{
    begin(6, 3);
    lose(1, true);
    lose(2, true);
    nodes.list[2].away = true; /* soon to be absent */
    assert_int_equal(0, carry_out());
    lose(3, true);
    assert_int_equal(0, carry_out());
    nodes.list[2].away = nodes.list[2].absent = false;
    assert_true(carry_out() > 0);
}

/* The replica already has the data. */
TEST(a_leaving_replica_stays_if_its_node_returns_and_is_needed)
{
    begin(4, 3);
    lose(2, true);
    (void)carry_out();
    lose(2, false);
    lose(4, true);
    struct plan_step step;
    assert_true(plan_next(&step));
    assert_int_equal(PLAN_ADD, step.kind);
    assert_int_equal(2, step.what);
    const uint64_t next = placement.next_number;
    (void)carry_out();
    assert_true(placement.next_number == next);
}

TEST(a_surplus_replica_is_removed)
{
    begin(4, 4);
    assert_int_equal(RANGES + 1, settle() + RANGES + 1);
    assert_copies(3);
    assert_even();
}

TEST(numbers_are_never_used_again)
{
    begin(4, 3);
    uint64_t before = placement.next_number;
    for (uint32_t round = 0; round < 8; round++) {
        const uint64_t away = round % 4 + 1;
        lose(away, true);
        (void)settle();
        assert_int_equal(0, held_by(away));
        lose(away, false);
        (void)settle();
        assert_true(placement.next_number > before);
        before = placement.next_number;
    }
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++) {
        uint64_t number = 0;
        for (uint32_t i = 0; i < placement.groups[group_index].count; i++) {
            assert_true(placement.groups[group_index].list[i].number > number);
            number = placement.groups[group_index].list[i].number;
        }
    }
}

/* --- Growing and shrinking -------------------------------------------------------------------- */

TEST(new_nodes_get_their_share_of_replicas_with_the_fewest_moves)
{
    begin(6, 3);
    /* Each of the three new nodes gets half of an old node's replicas. */
    assert_int_equal(3 * RANGES / 2, settle());
    assert_copies(3);
    assert_even();
    assert_int_equal(0, settle());
}

TEST(a_sole_founder_shares_with_all_new_nodes)
{
    begin(1, 1);
    for (nodes.count = 1; nodes.count <= 7; nodes.count++) {
        nodes.list[nodes.count - 1].id = nodes.count;
        (void)settle();
        assert_copies(placement_copies(3, nodes.count));
        assert_even();
    }
}

TEST(few_groups_of_unknown_size_move_at_a_time)
{
    begin(6, 3);
    assert_int_equal(PLAN_LARGE_MOVES_MAX, carry_out());
    assert_int_equal(PLAN_LARGE_MOVES_MAX, count_moving());
    /* No move starts while a node that may return is down. */
    let_go();
    nodes.list[0].away = true;
    assert_int_equal(0, carry_out());
}

TEST(a_draining_node_ends_up_without_replicas)
{
    begin(5, 3);
    (void)settle();
    nodes.list[1].drains = true;
    assert_in_range(carry_out(), 1, 2 * PLAN_LARGE_MOVES_MAX);
    (void)settle();
    assert_int_equal(0, held_by(2));
    assert_copies(3);
    assert_even();
    /* A draining node keeps the replicas that no other can hold. */
    nodes.list[2].drains = nodes.list[3].drains = true;
    (void)settle();
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++)
        assert_true(placement_staying(&placement, group_index) >= 3);
}

TEST(a_passive_node_keeps_its_replicas_and_leads_nothing)
{
    begin(3, 3);
    (void)settle();
    nodes.list[1].passive = true;
    assert_int_equal(0, carry_out());
    assert_int_equal(RANGES, held_by(2));
    assert_int_equal(0, led_by(2));
    assert_int_equal(RANGES / 2, led_by(1));
}

/* --- Groups that cannot change ---------------------------------------------------------------- */

/* Makes these groups lose their quorum while a replica is leaving. */
static void strand(uint32_t groups)
{
    uint32_t stranded = 0;
    for (uint32_t group_index = 0; group_index < RANGES && stranded < groups; group_index++) {
        const bool moves =
            placement_staying(&placement, group_index) < placement.groups[group_index].count;
        nodes.leaderless[group_index] = moves;
        stranded += moves;
    }
    assert_int_equal(groups, stranded);
}

/* Removes the leaving replicas of groups that have a leader. */
static void let_led_go(void)
{
    for (uint32_t group_index = 0; group_index < placement.group_count; group_index++) {
        const struct placed *placed = &placement.groups[group_index];
        for (uint32_t i = placed->count; i-- > 0 && !nodes.leaderless[group_index];) {
            if (placed->list[i].leaving)
                assert_true(placement_remove(&placement, group_index, placed->list[i].number));
        }
    }
}

static enum plan_obstacle obstacle(struct plan_wait *ret_wait)
{
    plan_waits(&placement, &nodes, replicas, ret_wait);
    return ret_wait->obstacle;
}

TEST(ranges_without_a_leader_hold_up_no_other)
{
    struct plan_wait wait;
    begin(6, 3);
    (void)settle();
    assert_int_equal(PLAN_FREE, obstacle(&wait));
    nodes.count = 7;
    nodes.list[6] = (struct plan_node){.id = 7};
    nodes.list[0].drains = true;
    assert_int_equal(2 * PLAN_LARGE_MOVES_MAX, 2 * carry_out());
    assert_int_equal(PLAN_LARGE_MOVES_MAX, count_moving());
    strand(3);
    for (uint32_t round = 0; carry_out() > 0 || count_moving() > 0; round++) {
        assert_true(round < 100);
        let_led_go();
    }
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++) {
        uint64_t number;
        assert_int_equal(nodes.leaderless[group_index],
                         placement_find(&placement, group_index, 1, &number));
    }
    assert_int_equal(PLAN_LEADERLESS, obstacle(&wait));
    assert_true(nodes.leaderless[wait.group_index]);
    /* Once they have a leader again, they continue. */
    memset(nodes.leaderless, 0, sizeof nodes.leaderless);
    (void)settle();
    assert_int_equal(0, held_by(1));
    assert_even();
    assert_int_equal(PLAN_FREE, obstacle(&wait));
}

/* All replicas on the fullest node are stuck, but the other nodes are still balanced. */
TEST(stuck_replicas_on_the_fullest_node_do_not_block_other_moves)
{
    begin(5, 3);
    (void)settle();
    struct placed *groups = placement.groups;
    for (uint32_t group_index = 0; group_index < RANGES; group_index++) {
        const uint64_t first = group_index < 6 ? 1 : 2;
        for (uint32_t i = 0; i < 3; i++)
            groups[group_index].list[i].node = first + i;
        nodes.leaderless[group_index] = group_index < 6;
    }
    /* 1 holds six, 2 and 3 eight, 4 two and 5 none. */
    (void)settle();
    assert_true(held_by(5) >= 1);
    for (uint32_t group_index = 0; group_index < 6; group_index++)
        assert_int_equal(1, groups[group_index].list[0].node);
}

TEST(the_plan_reports_its_obstacle)
{
    struct plan_wait wait;
    begin(6, 3);
    assert_int_equal(PLAN_FREE, obstacle(&wait)); /* it has steps to take */
    (void)carry_out();
    assert_int_equal(PLAN_BUSY, obstacle(&wait));
    assert_true(placement_staying(&placement, wait.group_index) <
                placement.groups[wait.group_index].count);
    let_go();
    nodes.list[4].away = true;
    assert_int_equal(PLAN_AWAY, obstacle(&wait));
    assert_int_equal(5, wait.node);
    begin(3, 3);
    (void)settle();
    nodes.list[1].drains = true;
    (void)settle();
    assert_int_equal(PLAN_OVERLOADED, obstacle(&wait));
    assert_int_equal(2, wait.node);
}

/* --- Zones ------------------------------------------------------------------------------------ */

static uint32_t most_in_a_zone(uint32_t group_index)
{
    uint32_t most = 0;
    for (uint32_t zone = 1; zone <= nodes.count; zone++) {
        uint32_t in = 0;
        uint64_t number;
        for (uint32_t i = 0; i < nodes.count; i++)
            in += nodes.list[i].zone == zone &&
                  placement_find(&placement, group_index, nodes.list[i].id, &number);
        most = in > most ? in : most;
    }
    return most;
}

TEST(no_two_replicas_are_in_one_zone_where_there_are_enough)
{
    begin(6, 3);
    for (uint32_t i = 0; i < 6; i++)
        nodes.list[i].zone = i / 2 + 1; /* two founders share a zone */
    (void)settle();
    assert_copies(3);
    assert_even();
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++)
        assert_int_equal(1, most_in_a_zone(group_index));
    /* With two zones, neither has all replicas. */
    begin(6, 3);
    for (uint32_t i = 0; i < 6; i++)
        nodes.list[i].zone = i / 3 + 1;
    (void)settle();
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++)
        assert_int_equal(2, most_in_a_zone(group_index));
}

/* --- The preferred zone ----------------------------------------------------------------------- */

/* Creates a balanced cluster whose nodes take turns in the zones 1 to `zones`. */
static void begin_in_zones(uint32_t count, uint32_t zones)
{
    begin(count, 3);
    for (uint32_t i = 0; i < count; i++)
        nodes.list[i].zone = i % zones + 1;
    (void)settle();
}

/* 0: none. */
static void prefer(uint32_t zone)
{
    for (uint32_t i = 0; i < nodes.count; i++)
        nodes.list[i].preferred = zone != 0 && nodes.list[i].zone == zone;
}

TEST(leaders_follow_the_preferred_zone_without_moving_replicas)
{
    begin_in_zones(6, 3);
    for (uint32_t zone = 1; zone <= 3; zone++) {
        prefer(zone);
        assert_int_equal(0, settle());
        assert_int_equal(RANGES / 2, led_by(zone));
        assert_int_equal(RANGES / 2, led_by(zone + 3));
    }
    prefer(0);
    assert_int_equal(0, settle());
    assert_even();
}

TEST(every_group_gets_a_replica_in_the_preferred_zone)
{
    struct plan_wait wait;
    uint64_t number;
    begin_in_zones(10, 5);
    prefer(5);
    nodes.list[0].away = true;
    assert_int_equal(0, carry_out());
    assert_int_equal(PLAN_AWAY, obstacle(&wait));
    nodes.list[0].away = false;
    (void)settle();
    assert_int_equal(PLAN_FREE, obstacle(&wait));
    assert_int_equal(RANGES / 2, led_by(5));
    assert_int_equal(RANGES / 2, led_by(10));
    assert_true(placement_find(&placement, RANGES, 5, &number) ||
                placement_find(&placement, RANGES, 10, &number));
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++)
        assert_int_equal(1, most_in_a_zone(group_index));
    /* A lost replica is replaced in the zone at once, not by way of another. */
    const uint32_t lost = RANGES / 2 + placement_find(&placement, RANGES, 5, &number);
    lose(5, true);
    assert_int_equal(lost, settle());
    assert_int_equal(RANGES, led_by(10));
    lose(5, false);
    prefer(0);
    (void)settle();
    assert_even();
}

TEST(the_other_zones_share_the_leaders_while_the_preferred_one_cannot_lead)
{
    begin_in_zones(3, 3);
    prefer(1);
    bool *const causes[] = {&nodes.list[0].unsteady, &nodes.list[0].passive, &nodes.list[0].drains,
                            &nodes.list[0].absent};
    for (uint32_t i = 0; i < sizeof causes / sizeof causes[0]; i++) {
        *causes[i] = true;
        assert_int_equal(0, settle());
        assert_int_equal(RANGES / 2, led_by(2));
        assert_int_equal(RANGES / 2, led_by(3));
        *causes[i] = false;
        assert_int_equal(0, settle());
        assert_int_equal(RANGES, led_by(1));
    }
}

TEST(a_passive_node_of_the_preferred_zone_gives_way_to_its_neighbour)
{
    begin_in_zones(6, 3);
    prefer(1);
    nodes.list[0].unsteady = true;
    assert_int_equal(0, settle());
    assert_int_equal(0, led_by(1));
    assert_int_equal(RANGES / 2, led_by(4));
    nodes.list[0].unsteady = false;
    nodes.list[0].passive = true;
    (void)settle();
    assert_int_equal(RANGES, led_by(4));
}

/* --- Many ranges ------------------------------------------------------------------------------ */

/* Like begin(), with three founders and the most ranges, each of this size. */
static void begin_many(uint32_t count, uint32_t bytes)
{
    begin(count, 3);
    placement_bootstrap(&placement, RANGES_MAX, (const uint64_t[]){1, 2, 3}, 3);
    for (uint32_t group_index = 0; group_index <= RANGES_MAX; group_index++)
        nodes.bytes[group_index] = bytes;
}

TEST(the_bytes_in_flight_limit_the_moves)
{
    static const struct {
        uint32_t bytes, moves;
    } cases[] = {
        {1, PLAN_MOVES_MAX},
        {PLAN_MOVING_BYTES_MAX / 10 + 1, 10},
        {PLAN_MOVING_BYTES_MAX / PLAN_LARGE_MOVES_MAX, PLAN_LARGE_MOVES_MAX},
        {UINT32_MAX, PLAN_LARGE_MOVES_MAX},
        {0, PLAN_LARGE_MOVES_MAX},
    };
    struct plan_wait wait;
    for (uint32_t i = 0; i < 2 * sizeof cases / sizeof cases[0]; i++) {
        begin_many(6, cases[i / 2].bytes);
        nodes.list[0].drains = i % 2 == 1;
        assert_int_equal(cases[i / 2].moves, carry_out());
        assert_int_equal(cases[i / 2].moves, count_moving());
        assert_int_equal(PLAN_BUSY, obstacle(&wait));
    }
}

TEST(small_ranges_spread_in_full_waves_and_move_once)
{
    static const uint32_t counts[] = {4, 8, NODES_MAX};
    for (uint32_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        begin_many(counts[i], 1);
        const uint32_t moves = 3 * (RANGES_MAX - 3 * RANGES_MAX / counts[i]);
        assert_int_equal(moves, settle());
        assert_in_range(waves, moves / PLAN_MOVES_MAX, moves / PLAN_MOVES_MAX + 2);
        assert_even();
    }
}

TEST(zones_of_unequal_size_do_not_shorten_the_waves)
{
    for (uint32_t zones = 2; zones <= 5; zones++) {
        begin_many(12, 1);
        for (uint32_t i = 0; i < nodes.count; i++)
            nodes.list[i].zone = i % zones + 1;
        const uint32_t moves = 3 * (RANGES_MAX - RANGES_MAX / 4);
        assert_in_range(settle(), moves, moves + moves / 50);
        assert_in_range(waves, 1, moves / PLAN_MOVES_MAX + 4);
        assert_even();
    }
}

/* A range has one or two replicas in the zone, so even replicas do not imply even leaders. */
TEST(one_of_two_zones_shares_the_leaders_evenly)
{
    begin_many(12, 1);
    for (uint32_t i = 0; i < nodes.count; i++)
        nodes.list[i].zone = i % 2 + 1;
    (void)settle();
    prefer(2);
    (void)settle();
    for (uint64_t node = 2; node <= nodes.count; node += 2) {
        assert_in_range(led_by(node), RANGES_MAX / 6, RANGES_MAX / 6 + 1);
        assert_int_equal(RANGES_MAX / 4, held_by(node));
    }
}

TEST(a_zone_of_the_largest_cluster_is_lost_and_returns)
{
    begin_many(NODES_MAX, 1);
    for (uint32_t i = 0; i < NODES_MAX; i++)
        nodes.list[i].zone = i % 3 + 1;
    prefer(2);
    (void)settle();
    for (uint64_t node = 2; node <= NODES_MAX; node += 3)
        lose(node, true);
    assert_in_range(settle(), RANGES_MAX + 1, RANGES_MAX + NODES_MAX);
    assert_even();
    for (uint64_t node = 2; node <= NODES_MAX; node += 3)
        lose(node, false);
    assert_in_range(settle(), RANGES_MAX + 1, RANGES_MAX + RANGES_MAX / 8);
    assert_in_range(waves, 1, 2 * RANGES_MAX / PLAN_MOVES_MAX);
    for (uint32_t group_index = 0; group_index <= RANGES_MAX; group_index++)
        assert_int_equal(1, most_in_a_zone(group_index));
    for (uint64_t node = 2; node <= NODES_MAX; node += 3)
        assert_in_range(led_by(node), RANGES_MAX / 21, RANGES_MAX / 21 + 1);
}

/* --- Randomised ------------------------------------------------------------------------------- */

static void shake(struct rng *rng, bool zones)
{
    struct plan_node *node = &nodes.list[rng_below(rng, nodes.count)];
    switch (rng_below(rng, 6)) {
    case 4:
        prefer((uint32_t)rng_below(rng, 5));
        break;
    case 5:
        node->unsteady = !node->unsteady;
        break;
    case 0:
        node->away = node->absent = !node->absent;
        break;
    case 1:
        node->drains = !node->drains;
        break;
    case 2:
        if (nodes.count < 12) {
            nodes.list[nodes.count] = (struct plan_node){
                .id = nodes.count + 1, .zone = zones ? (uint32_t)rng_below(rng, 5) : 0};
            nodes.count++;
        }
        break;
    default:
        node->passive = !node->passive;
    }
}

TEST(planning_terminates_after_random_changes)
{
    struct rng rng;
    rng_init(&rng, 12);
    for (uint32_t run = 0; run < 400; run++) {
        begin(5, 3);
        replicas = run % 3 == 0 ? 5 : 3;
        for (uint32_t group_index = 0; group_index <= RANGES; group_index++)
            nodes.bytes[group_index] = (uint32_t)rng_below(&rng, PLAN_MOVING_BYTES_MAX / 4);
        for (uint32_t i = 0; run % 4 == 0 && i < nodes.count; i++)
            nodes.list[i].zone = i % 2 + 1;
        for (uint32_t round = 0; round < 30; round++) {
            shake(&rng, run % 2 == 0);
            (void)settle();
        }
        for (uint32_t i = 0; i < nodes.count; i++)
            nodes.list[i].away = nodes.list[i].absent = nodes.list[i].drains =
                nodes.list[i].passive = nodes.list[i].unsteady = false;
        (void)settle();
        assert_copies(placement_copies(replicas, nodes.count));
        if (run % 2 == 1)
            assert_even();
    }
}

TEST(the_encoding_has_leaving_replicas_and_leaders_from_level_3_on)
{
    static uint8_t data[PLACEMENT_BYTES_MAX];
    static struct placement read;
    begin(4, 3);
    lose(2, true);
    (void)carry_out();
    struct writer writer;
    struct reader reader;
    writer_init(&writer, data, sizeof data);
    placement_encode(&placement, 3, &writer);
    assert_true(writer_ok(&writer));
    reader_init(&reader, data, writer.used);
    assert_true(placement_decode(&read, RANGES, 3, &reader));
    assert_true(reader_done(&reader));
    for (uint32_t group_index = 0; group_index <= RANGES; group_index++) {
        assert_int_equal(4, read.groups[group_index].count);
        assert_int_equal(3, placement_staying(&read, group_index));
        assert_true(read.groups[group_index].list[1].leaving);
        assert_true(read.groups[group_index].leader == placement.groups[group_index].leader);
    }
    /* A leaving replica cannot be the preferred leader. */
    read.groups[0].leader = read.groups[0].list[1].number;
    writer_init(&writer, data, sizeof data);
    placement_encode(&read, 3, &writer);
    reader_init(&reader, data, writer.used);
    assert_false(placement_decode(&read, RANGES, 3, &reader));
}

TEST(groups_do_not_grow_to_five_while_the_fifth_node_is_away)
{
    begin(5, 3);
    placement_guess_voters(&placement, 3, true);
    replicas = 5;
    nodes.list[4].away = true;
    (void)carry_out();
    for (uint32_t group_index = 0; group_index < placement.group_count; group_index++)
        assert_int_equal(placement_staying(&placement, group_index), 3);
    nodes.list[4].away = false;
    (void)carry_out();
    for (uint32_t group_index = 0; group_index < placement.group_count; group_index++)
        assert_int_equal(placement_staying(&placement, group_index), 5);
}

TEST(a_group_of_four_voters_without_a_fifth_node_shrinks_to_three)
{
    begin(5, 3);
    replicas = 5;
    (void)carry_out();
    lose(nodes.list[4].id, true);
    for (uint32_t group_index = 0; group_index < placement.group_count; group_index++) {
        struct placed *placed = &placement.groups[group_index];
        for (uint32_t i = 0; i < placed->count; i++)
            placed->list[i].votes = placed->list[i].node != nodes.list[4].id;
    }
    (void)carry_out();
    for (uint32_t group_index = 0; group_index < placement.group_count; group_index++)
        assert_int_equal(placement_staying(&placement, group_index), 3);
}

TEST(a_guessed_voter_is_stored_as_such_until_its_leader_confirms_it)
{
    static uint8_t data[PLACEMENT_BYTES_MAX];
    static struct placement read;
    begin(3, 3);
    placement_guess_voters(&placement, 3, false);
    const struct placed *placed = &placement.groups[0];
    assert_true(placement_mark_voter(&placement, 0, placed->list[0].number));
    assert_false(placement_mark_voter(&placement, 0, placed->list[0].number));
    struct writer writer;
    struct reader reader;
    writer_init(&writer, data, sizeof data);
    placement_encode(&placement, LEVEL_MORE_REPLICAS, &writer);
    reader_init(&reader, data, writer.used);
    assert_true(placement_decode(&read, RANGES, LEVEL_MORE_REPLICAS, &reader));
    assert_true(placement_is_known_voter(&read.groups[0].list[0]));
    assert_true(read.groups[0].list[1].votes);
    assert_false(placement_is_known_voter(&read.groups[0].list[1]));
}
