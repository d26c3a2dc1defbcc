/* tests/unit/cluster/ranges/test_range_photos.c -- Photos in a range's log: their level, and their
 * hourly expiry. */
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_photos.h"
#include "tests/lib/range_fixture.h"
#include "tests/lib/sample_photos.h"
#include "tests/lib/test.h"

/* Times are in seconds from the start of the first epoch. */
#define DAY_S        86400
#define FIRST_HOUR_S 2800
static_assert((START_US / 1000000 + FIRST_HOUR_S) % 3600 == 0, "an hour begins then");

static struct range_fixture range;
static uint32_t level;

static int set_up(void **state)
{
    (void)state;
    range_fixture_init(&range, 0, 1, 100);
    level = LEVEL_PHOTOS;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    range_fixture_fini(&range);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

static const struct range_applied *apply(struct record record, uint64_t at_s)
{
    record.level = level;
    record.stamp = hlc_from_us(START_US + at_s * 1000000);
    return range_fixture_apply(&range, &record);
}

/* Returns false if the range ignores the hunt, whose photos are kept for a day. */
static bool publish(void)
{
    struct definition *definition = sample_hunt(1, 10);
    sample_photo_treasure(definition, 0);
    definition->photo_days = 1;
    const bool ignored = apply(sample_learn(0, 1, definition), 0)->ignored;
    definition_free(definition);
    return !ignored &&
           !apply((struct record){.kind = RECORD_RESOLVE, .version = 1, .epoch = FIRST_EPOCH + 1},
                  0)
                ->ignored;
}

static const struct range_applied *send_photo(uint8_t player, uint64_t at_s)
{
    const struct action claim = sample_photo_claim(
        (struct action){.kind = ACTION_CLAIM, .seq = 1, .player = {{player}}}, &(struct name){"t0"},
        sample_photo(player, START_US / 1000 + at_s * 1000));
    return apply(sample_actions(&claim, 1), at_s);
}

/* Closes the epochs that end by this time, and returns the number of photos that are left. */
static uint64_t close_until(uint64_t at_s)
{
    const struct record close = {.kind = RECORD_CLOSE,
                                 .epoch = FIRST_EPOCH + at_s * 1000 / EPOCH_MS - 1};
    assert_false(apply(close, at_s)->ignored);
    return engine_photo_usage(range_state_engine(range.state), 0).count;
}

TEST(level_12_ignores_photo_treasures_and_claims)
{
    level = LEVEL_PHOTOS - 1;
    assert_false(publish());
    assert_true(send_photo(1, 20)->ignored);
    level = LEVEL_PHOTOS;
    assert_true(publish());
    assert_int_equal(send_photo(1, 20)->results[0].outcome, OUTCOME_FOUND);
}

TEST(photos_expire_at_the_first_full_hour_after_their_days)
{
    assert_true(publish());
    assert_int_equal(send_photo(1, 100)->results[0].outcome, OUTCOME_FOUND);
    assert_int_equal(send_photo(2, FIRST_HOUR_S)->results[0].outcome, OUTCOME_FOUND);
    assert_int_equal(send_photo(3, FIRST_HOUR_S + 1)->results[0].outcome, OUTCOME_FOUND);
    assert_int_equal(close_until(DAY_S + 90), 3);
    assert_int_equal(close_until(DAY_S + FIRST_HOUR_S - 10), 3);
    assert_int_equal(close_until(DAY_S + FIRST_HOUR_S), 1);
    assert_int_equal(close_until(DAY_S + FIRST_HOUR_S + 3590), 1);
    assert_int_equal(close_until(DAY_S + FIRST_HOUR_S + 3600), 0);
}

TEST(photos_expire_when_a_range_returns_after_days)
{
    assert_true(publish());
    assert_int_equal(send_photo(1, 100)->results[0].outcome, OUTCOME_FOUND);
    assert_int_equal(close_until(3 * DAY_S), 0);
}

TEST(from_level_14_photos_outlast_a_jump_by_at_least_an_hour)
{
    level = LEVEL_HELD_EXPIRY;
    assert_true(publish());
    assert_int_equal(send_photo(1, 100)->results[0].outcome, OUTCOME_FOUND);
    assert_int_equal(close_until(8 * DAY_S + FIRST_HOUR_S - 10), 1);
    struct range_state *restored = range_fixture_restored(&range, 0, 1, 100);
    range_state_free(range.state);
    range.state = restored;
    assert_int_equal(close_until(8 * DAY_S + FIRST_HOUR_S), 1);
    assert_int_equal(close_until(8 * DAY_S + FIRST_HOUR_S + 3590), 1);
    assert_int_equal(close_until(8 * DAY_S + FIRST_HOUR_S + 3600), 0);
}

TEST(a_server_that_runs_only_briefly_expires_photos_at_its_next_start)
{
    level = LEVEL_HELD_EXPIRY;
    assert_true(publish());
    assert_int_equal(send_photo(1, 100)->results[0].outcome, OUTCOME_FOUND);
    assert_int_equal(close_until(3 * DAY_S), 1);
    assert_int_equal(close_until(4 * DAY_S), 0);
}
