/* tests/unit/cluster/step/test_router.c -- Tests of the leader cache. */
#include "cluster/step/requests/router.h"
#include "tests/lib/test.h"

static struct router router;

TEST(a_new_router_knows_no_leader)
{
    router = (struct router){0};
    assert_int_equal(0, router_leader(&router, 0));
    assert_int_equal(0, router_leader(&router, RANGES_MAX - 1));
}

TEST(a_newer_term_is_believed_and_an_older_one_is_not)
{
    router = (struct router){0};
    router_learn(&router, 5, 100, 7);
    assert_int_equal(100, router_leader(&router, 5));
    router_learn(&router, 5, 200, 6);
    assert_int_equal(100, router_leader(&router, 5));
    router_learn(&router, 5, 300, 8);
    assert_int_equal(300, router_leader(&router, 5));
    assert_int_equal(8, router_term(&router, 5));
    assert_int_equal(0, router_leader(&router, 4));
}

TEST(a_term_has_one_leader)
{
    router = (struct router){0};
    router_learn(&router, 5, 100, 7);
    router_learn(&router, 5, 200, 7);
    assert_int_equal(100, router_leader(&router, 5));
}

TEST(a_hint_without_a_node_or_term_is_ignored)
{
    router = (struct router){0};
    router_learn(&router, 5, 0, 7);
    router_learn(&router, 5, 100, 0);
    assert_int_equal(0, router_leader(&router, 5));
    assert_int_equal(0, router_term(&router, 5));
}

TEST(a_forgotten_route_accepts_a_hint_of_the_same_term)
{
    router = (struct router){0};
    router_learn(&router, 5, 100, 7);
    router_forget(&router, 5, 200);
    assert_int_equal(100, router_leader(&router, 5));
    router_forget(&router, 5, 100);
    assert_int_equal(0, router_leader(&router, 5));
    router_learn(&router, 5, 300, 6);
    assert_int_equal(0, router_leader(&router, 5));
    router_learn(&router, 5, 300, 7);
    assert_int_equal(300, router_leader(&router, 5));
}
