/* Status reports about ranges of which a node holds no replica. */
#include "tests/lib/process_fleet.h"
#include "tests/lib/test.h"

static bool all_nodes_name_the_same_leaders(struct fleet *fleet)
{
    json_t *first = fleet_get(fleet, 0, "/v1/cluster");
    const json_t *expected = json_object_get(first, "ranges");
    bool same = json_array_size(expected) > 0;
    for (uint32_t node = 1; node < fleet->count; node++) {
        json_t *other = fleet_get(fleet, node, "/v1/cluster");
        const json_t *ranges = json_object_get(other, "ranges");
        for (size_t i = 0; i < json_array_size(expected); i++)
            same &= json_equal(json_object_get(json_array_get(expected, i), "leader"),
                               json_object_get(json_array_get(ranges, i), "leader")) != 0;
        json_decref(other);
    }
    json_decref(first);
    return same;
}

TEST_FIXTURE(fleet_setup, fleet_teardown);

/* No claim is forwarded, so no node learns a route. */
TEST(five_idle_nodes_name_the_leader_of_every_range)
{
    struct fleet *fleet = *state;
    fleet_found(fleet, 5, "ranges: 8");
    fleet_await(fleet, "replicas to spread", fleet_is_balanced);
    fleet_await(fleet, "all nodes to name the same leaders", all_nodes_name_the_same_leaders);
}
