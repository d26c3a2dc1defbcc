/* tests/unit/cluster/ranges/test_range_ended.c -- The lifetime of a retired engine, which was
 * replaced when a hunt was deleted. */
#include "cluster/ranges/range_ended.h"
#include "tests/lib/test.h"
#include "tests/unit/cluster/hunt/stage.h"

static struct engine *retire_one(struct range_ended *ended, bool snapshot_open)
{
    struct stage stage;
    stage_init(&stage, 0);
    struct engine *engine = stage.engine;
    *ended = (struct range_ended){.from = {5}};
    assert_int_equal(range_ended_due(ended, 5), 1);
    assert_true(range_ended_begin(ended, 1, engine));
    assert_true(range_ended_continue(ended, UINT64_MAX, &engine, snapshot_open));
    return engine;
}

TEST(a_retired_engine_is_freed_after_a_bounded_number_of_epochs)
{
    struct range_ended ended;
    struct engine *engine = retire_one(&ended, false);
    for (uint32_t i = 0; i < RANGE_ENDED_CLOSES_MAX; i++) {
        assert_non_null(ended.retired);
        range_ended_closed(&ended, false);
    }
    assert_null(ended.retired);
    engine_free(engine);
}

TEST(an_open_snapshot_keeps_a_retired_engine_alive)
{
    struct range_ended ended;
    struct engine *engine = retire_one(&ended, true);
    for (uint32_t i = 0; i < 2 * RANGE_ENDED_CLOSES_MAX; i++)
        range_ended_closed(&ended, true);
    assert_non_null(ended.retired);
    range_ended_closed(&ended, false);
    assert_null(ended.retired);
    engine_free(engine);
}
