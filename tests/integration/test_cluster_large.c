/* A cluster with many more nodes than a group has replicas is restarted. It prints the time that
 * this takes, so it needs the release build and the whole machine: ./dev soak nodes.
 *
 * CAIRN_NODES: how many; 24 by default. */
#include "tests/lib/environment.h"
#include "tests/lib/process_fleet.h"
#include "tests/lib/test.h"

/* From the start of the first node until all are ready and all ranges led. A miss is only
 * reported, because all nodes share this machine's cores. The fleet's timeouts catch a hang. */
#define TARGET_MS 10000

TEST_FIXTURE(fleet_setup, fleet_teardown);

TEST(all_nodes_are_ready_and_all_ranges_led_after_a_full_restart)
{
    struct fleet *fleet = *state;
    const uint32_t nodes = (uint32_t)environment_number("CAIRN_NODES", 24);
    fleet_found(fleet, nodes, "ranges: 32, epoch_ms: 2000, players_max: 20000");
    fleet_await(fleet, "balance", fleet_is_balanced);
    load_put_hunt(&fleet->list[0]);
    fleet_play(fleet, 300);

    fleet_kill_all(fleet);
    const uint64_t start_ms = process_now_ms();
    fleet_launch_all(fleet);
    fleet_wait_all_ready(fleet);
    fleet_await(fleet, "leaders", fleet_is_led);
    const uint64_t elapsed_ms = process_now_ms() - start_ms;
    print_message("%u nodes are ready and all ranges led after %llu ms; the target is %d ms\n",
                  (unsigned)nodes, (unsigned long long)elapsed_ms, TARGET_MS);
    fleet_play(fleet, 300);
    fleet_compare(fleet, nodes - 1);
}
