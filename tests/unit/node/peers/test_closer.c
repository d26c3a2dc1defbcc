/* A close that blocks for ever does not delay the others. */
#include <semaphore.h>
#include <stdatomic.h>

#include "node/base/clock.h"
#include "node/peers/closer.h"
#include "tests/lib/test.h"

#define THINGS 100

struct thing {
    sem_t *until; /* its close waits for this, unless NULL */
    atomic_uint *closed;
};

static void close_thing(void *context)
{
    const struct thing *thing = context;
    if (thing->until != NULL)
        (void)sem_wait(thing->until);
    (void)atomic_fetch_add(thing->closed, 1);
}

TEST(freeing_the_closer_completes_every_queued_close)
{
    atomic_uint closed = 0;
    struct thing thing = {.closed = &closed};
    struct closer *closer = closer_new(close_thing);
    assert_non_null(closer);
    for (unsigned i = 0; i < THINGS; i++)
        closer_enqueue(closer, &thing);
    assert_true(closer_free(closer));
    assert_int_equal(THINGS, atomic_load(&closed));
}

TEST(a_close_that_blocks_is_abandoned_and_the_next_still_runs)
{
    /* They outlive the test, as the closer does. */
    static sem_t never;
    static atomic_uint closed;
    static struct thing blocking = {.until = &never, .closed = &closed};
    static struct thing other = {.closed = &closed};
    static struct closer *closer;
    assert_int_equal(0, sem_init(&never, 0, 0));
    closer = closer_new(close_thing);
    assert_non_null(closer);
    closer_enqueue(closer, &blocking);
    while (closer_waiting(closer) > 0) {
    }
    closer_enqueue(closer, &other);
    while (closer_stuck(closer) == 0)
        assert_int_equal(0, atomic_load(&closed));
    assert_false(closer_free(closer));
    assert_int_equal(1, atomic_load(&closed));
}

/* Otherwise slow closes would add up over a node's life, and end it. */
TEST(a_slow_close_is_not_stuck_once_it_returns)
{
    static sem_t released;
    static atomic_uint closed;
    static struct thing slow = {.until = &released, .closed = &closed};
    assert_int_equal(0, sem_init(&released, 0, 0));
    struct closer *closer = closer_new(close_thing);
    assert_non_null(closer);
    closer_enqueue(closer, &slow);
    while (closer_stuck(closer) == 0) {
    }
    assert_int_equal(0, sem_post(&released));
    const uint64_t until_ms = clock_monotonic_ms() + 10000;
    while (closer_stuck(closer) > 0)
        assert_true(clock_monotonic_ms() < until_ms);
    assert_true(closer_free(closer));
}
