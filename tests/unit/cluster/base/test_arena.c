/* tests/unit/cluster/base/test_arena.c -- Arena memory is aligned, stable until the reset, and
 * reused between turns. */
#include <string.h>

#include "cluster/base/arena.h"
#include "cluster/base/rng.h"
#include "tests/lib/test.h"

#define LARGE ((size_t)1 << 20) /* more than a block */

TEST(every_allocation_is_aligned_for_any_type)
{
    struct arena arena;
    arena_init(&arena);
    for (size_t size = 0; size <= 100; size++)
        assert_int_equal((uintptr_t)arena_alloc(&arena, size) % alignof(max_align_t), 0);
    assert_int_equal((uintptr_t)arena_alloc(&arena, LARGE + 1) % alignof(max_align_t), 0);
    assert_int_equal((uintptr_t)arena_alloc(&arena, 1) % alignof(max_align_t), 0);
    arena_fini(&arena);
}

TEST(allocations_are_disjoint_and_stable)
{
    enum { CHUNKS = 600 };
    struct arena arena;
    arena_init(&arena);
    struct rng rng;
    rng_init(&rng, 1);
    static uint8_t *pointers[CHUNKS];
    static size_t sizes[CHUNKS];
    for (int turn = 0; turn < 4; turn++) {
        size_t requested = 0;
        for (size_t i = 0; i < CHUNKS; i++) {
            sizes[i] = (size_t)rng_below(&rng, rng_chance(&rng, 1, 100) ? LARGE : 2000);
            requested += sizes[i];
            pointers[i] = arena_alloc(&arena, sizes[i]);
            memset(pointers[i], (int)(i % 251), sizes[i]);
        }
        assert_true(arena.used >= requested);
        for (size_t i = 0; i < CHUNKS; i++) {
            for (size_t at = 0; at < sizes[i]; at++)
                assert_int_equal(pointers[i][at], i % 251);
        }
        arena_reset(&arena, LARGE);
        assert_int_equal(arena.used, 0);
    }
    arena_fini(&arena);
}

TEST(a_reset_keeps_blocks_within_its_limit)
{
    struct arena arena;
    arena_init(&arena);
    void *first = arena_alloc(&arena, 100);
    (void)arena_alloc(&arena, 100);
    arena_reset(&arena, LARGE);
    assert_non_null(arena.first);
    assert_ptr_equal(arena_alloc(&arena, 100), first);
    arena_fini(&arena);
}

TEST(a_reset_frees_blocks_beyond_its_limit)
{
    struct arena arena;
    arena_init(&arena);
    (void)arena_alloc(&arena, 100);
    (void)arena_alloc(&arena, 5 * LARGE);
    arena_reset(&arena, LARGE);
    /* One block is left; the next turn can still allocate any size. */
    assert_non_null(arena.first);
    memset(arena_alloc(&arena, 5 * LARGE), 1, 5 * LARGE);
    memset(arena_alloc(&arena, 100), 2, 100);
    arena_reset(&arena, 0);
    assert_null(arena.first);
    memset(arena_alloc(&arena, 100), 3, 100);
    arena_fini(&arena);
}

TEST(a_turn_like_the_last_one_allocates_no_new_memory)
{
    struct arena arena;
    arena_init(&arena);
    enum { CHUNKS = 20 };
    void *pointers[CHUNKS];
    for (int turn = 0; turn < 5; turn++) {
        for (size_t i = 0; i < CHUNKS; i++) {
            void *pointer = arena_alloc(&arena, 50000);
            if (turn > 0)
                assert_ptr_equal(pointer, pointers[i]);
            pointers[i] = pointer;
        }
        arena_reset(&arena, 8 * LARGE);
    }
    arena_fini(&arena);
}

TEST(all_blocks_are_counted_used_or_not)
{
    struct arena arena;
    arena_init(&arena);
    assert_int_equal(arena_bytes(&arena), 0);
    (void)arena_alloc(&arena, 5 * LARGE);
    const size_t large = arena_bytes(&arena);
    assert_true(large >= 5 * (size_t)LARGE);
    (void)arena_alloc(&arena, 100);
    assert_true(arena_bytes(&arena) > large);
    arena_reset(&arena, large);
    assert_int_equal(arena_bytes(&arena), large);
    arena_reset(&arena, 0);
    assert_int_equal(arena_bytes(&arena), 0);
    arena_fini(&arena);
}

TEST(closing_an_arena_that_was_never_used_is_allowed)
{
    struct arena arena;
    arena_init(&arena);
    arena_reset(&arena, 0);
    arena_fini(&arena);
    arena_fini(&arena);
    assert_int_equal(arena.used, 0);
}
