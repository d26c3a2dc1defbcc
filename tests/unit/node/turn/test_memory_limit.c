/* tests/unit/node/turn/test_memory_limit.c -- When the capacity is reported not to fit the memory
 * limit. */
#include <string.h>

#include "node/turn/alarms.h"
#include "tests/lib/test.h"

#define MB UINT64_C(1000000)

static char text[ALARM_BYTES];

static bool warns(uint32_t players_max, uint32_t replicas, uint64_t limit_mb, uint64_t resident_mb)
{
    text[0] = '\0';
    alarms_add_memory(text, &(struct memory_budget){.players_max = players_max,
                                                    .replicas = replicas,
                                                    .ranges = 16,
                                                    .limit_bytes = limit_mb * MB,
                                                    .resident_bytes = resident_mb * MB});
    return text[0] != '\0';
}

/* A tenth of a machine's memory may go to its kernel. */
TEST(the_recommended_machines_get_no_warning)
{
    assert_false(warns(1000000, 16, 460, 29));
    assert_false(warns(1000000, 16, 900, 600));
    assert_false(warns(10000000, 16, 7200, 2900));
}

TEST(a_small_machine_is_warned_once_it_is_half_full)
{
    assert_false(warns(1000000, 16, 512, 255));
    assert_true(warns(1000000, 16, 512, 256));
    assert_true(warns(1000000, 16, 256, 29));
    assert_false(warns(100000, 16, 256, 200));
}

TEST(only_the_share_of_this_node_counts)
{
    assert_false(warns(3000000, 8, 1074, 29));
    assert_true(warns(3000000, 16, 1074, 29));
    assert_non_null(strstr(text, "needs about 1667 MiB"));
}
