/* tests/unit/node/store/test_disk_space.c -- The disk-full threshold and its hysteresis. */
#include <string.h>

#include "node/store/disk_space.h"
#include "node/store/store.h"
#include "tests/lib/scratch.h"
#include "tests/lib/test.h"

TEST(a_disk_is_full_below_the_reserve)
{
    assert_false(disk_space_is_full(false, 1001, 1000));
    assert_false(disk_space_is_full(false, 1000, 1000));
    assert_true(disk_space_is_full(false, 999, 1000));
    assert_true(disk_space_is_full(false, 0, 1000));
}

TEST(a_full_disk_stays_full_until_a_quarter_more_than_the_reserve_is_free)
{
    assert_true(disk_space_is_full(true, 999, 1000));
    assert_true(disk_space_is_full(true, 1249, 1000));
    assert_false(disk_space_is_full(true, 1250, 1000));
    assert_false(disk_space_is_full(true, 1251, 1000));
}

TEST(without_a_reserve_no_disk_is_full)
{
    assert_false(disk_space_is_full(false, 0, 0));
    assert_false(disk_space_is_full(true, 0, 0));
}

TEST(the_largest_numbers_do_not_overflow)
{
    assert_false(disk_space_is_full(true, UINT64_MAX, UINT32_MAX));
    assert_true(disk_space_is_full(true, UINT64_MAX - 1, UINT64_MAX));
    assert_true(disk_space_is_full(false, 0, UINT64_MAX));
}

TEST(free_space_is_read_from_the_file_system)
{
    struct scratch scratch;
    struct disk_space *space = NULL;
    scratch_init(&scratch, "room");
    scratch_open(&scratch);
    assert_int_equal(disk_space_start(&space, "/proc/nowhere", scratch.store), STATUS_IO);
    assert_int_equal(disk_space_start(&space, scratch.folder, scratch.store), STATUS_OK);
    assert_true(disk_space_left(space) > 0);
    disk_space_stop(space);
    assert_int_equal(scratch_fini(&scratch), 0);
}
