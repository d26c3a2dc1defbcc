/* tests/unit/cluster/system/test_placement.c -- Replica placement. */
#include "cluster/system/placement.h"
#include "tests/lib/test.h"

static struct placement placement;

static const uint64_t nodes[] = {100, 200, 300, 400, 500};

/* Adds all missing replicas as the system group would, and returns their count. */
static uint32_t fill(uint32_t node_count, uint32_t wanted)
{
    struct placement_step step;
    uint32_t steps = 0;
    while (placement_next(&placement, nodes, node_count, wanted, &step)) {
        uint64_t number;
        assert_int_equal(STATUS_OK,
                         placement_add(&placement, step.group_index, step.node, &number));
        steps++;
    }
    return steps;
}

static uint32_t held_by(uint64_t node)
{
    uint32_t count = 0;
    uint64_t number;
    for (uint32_t group_index = 0; group_index < placement.group_count; group_index++)
        count += placement_find(&placement, group_index, node, &number);
    return count;
}

TEST(a_founding_numbers_the_replicas_of_a_group_next_to_each_other)
{
    placement_bootstrap(&placement, 2, nodes, 3);
    assert_int_equal(3, placement.group_count);
    for (uint32_t group_index = 0; group_index < 3; group_index++) {
        assert_int_equal(3, placement.groups[group_index].count);
        for (uint32_t i = 0; i < 3; i++) {
            assert_int_equal(group_index * 3 + i + 1, placement.groups[group_index].list[i].number);
            assert_int_equal(nodes[i], placement.groups[group_index].list[i].node);
        }
    }
}

TEST(voters_are_odd_and_never_more_than_nodes_or_wanted)
{
    assert_int_equal(1, placement_voters(3, 1));
    assert_int_equal(1, placement_voters(3, 2));
    assert_int_equal(3, placement_voters(3, 3));
    assert_int_equal(3, placement_voters(3, 64));
    assert_int_equal(3, placement_voters(5, 4));
    assert_int_equal(5, placement_voters(5, 5));
    assert_int_equal(7, placement_voters(7, 9));
}

TEST(two_nodes_that_join_get_a_replica_of_everything)
{
    placement_bootstrap(&placement, 16, nodes, 1);
    assert_int_equal(0, fill(3, 1));
    assert_int_equal(2 * 17, fill(3, 3));
    for (uint32_t i = 0; i < 3; i++)
        assert_int_equal(17, held_by(nodes[i]));
    assert_int_equal(0, fill(3, 3));
}

TEST(the_system_group_gets_new_replicas_first)
{
    placement_bootstrap(&placement, 16, nodes, 1);
    struct placement_step step;
    assert_true(placement_next(&placement, nodes, 3, 3, &step));
    assert_int_equal(16, step.group_index);
}

TEST(replicas_spread_evenly_over_nodes)
{
    placement_bootstrap(&placement, 15, nodes, 1);
    (void)fill(5, 3);
    for (uint32_t i = 1; i < 5; i++)
        assert_in_range(held_by(nodes[i]), 8, 8); /* 32 of them on four nodes */
}

TEST(numbers_are_never_used_again)
{
    placement_bootstrap(&placement, 4, nodes, 1);
    (void)fill(5, 5);
    uint8_t seen[64] = {0};
    for (uint32_t group_index = 0; group_index < placement.group_count; group_index++) {
        for (uint32_t i = 0; i < placement.groups[group_index].count; i++) {
            const uint64_t number = placement.groups[group_index].list[i].number;
            assert_in_range(number, 1, placement.next_number - 1);
            assert_int_equal(0, seen[number]++);
        }
    }
}

TEST(an_invalid_duplicate_or_excess_replica_is_rejected)
{
    placement_bootstrap(&placement, 1, nodes, 1);
    uint64_t number = 77;
    assert_int_equal(STATUS_INVALID, placement_add(&placement, 2, 200, &number));
    assert_int_equal(STATUS_INVALID, placement_add(&placement, 0, 100, &number));
    assert_int_equal(STATUS_INVALID, placement_add(&placement, 0, 0, &number));
    assert_int_equal(77, number);
    for (uint64_t node = 2; node <= REPLICAS_MAX; node++)
        assert_int_equal(STATUS_OK, placement_add(&placement, 0, node, &number));
    assert_int_equal(STATUS_FULL, placement_add(&placement, 0, 999, &number));
}
