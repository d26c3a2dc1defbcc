/* tests/unit/node/base/test_allocations.c -- Every allocator function is counted, on every thread,
 * and still works. */
#include <dlfcn.h>
#include <errno.h>
#include <malloc.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "node/base/allocations.h"
#include "tests/lib/exit_code.h"
#include "tests/lib/test.h"

#define OF_A_THREAD 1000

/* Keeps the compiler from eliminating unused allocations. */
static void *volatile kept;

static void *keep(void *block)
{
    kept = block;
    return kept;
}

static bool with_jemalloc(void)
{
    return dlsym(RTLD_DEFAULT, "sallocx") != NULL;
}

static bool with_libc(void)
{
    return !with_jemalloc();
}

TEST_IF(each_allocation_function_counts_once, with_libc)
{
    uint64_t before = allocations_count();
    char *block = keep(malloc(100));
    assert_int_equal(allocations_count() - before, 1);
    block = keep(realloc(block, 5000));
    assert_int_equal(allocations_count() - before, 2);
    free(block);
    free(keep(calloc(10, 10)));
    assert_int_equal(allocations_count() - before, 3);
    free(keep(aligned_alloc(64, 640)));
    assert_int_equal(allocations_count() - before, 4);
    free(keep(memalign(64, 640)));
    assert_int_equal(allocations_count() - before, 5);
    void *aligned = NULL;
    assert_int_equal(posix_memalign(&aligned, 64, 640), 0);
    free(keep(aligned));
    assert_int_equal(allocations_count() - before, 6);
}

TEST(an_allocation_inside_libc_is_counted)
{
    const uint64_t before = allocations_count();
    free(keep(strdup("a copy that libc makes")));
    assert_int_equal(allocations_count() - before, 1);
}

TEST(blocks_have_the_requested_contents_and_alignment)
{
    unsigned char *zeros = calloc(1000, 7);
    assert_non_null(zeros);
    for (size_t i = 0; i < 7000; i++)
        assert_int_equal(zeros[i], 0);
    memset(zeros, 5, 7000);
    unsigned char *more = realloc(zeros, 70000);
    assert_non_null(more);
    assert_int_equal(more[6999], 5);
    free(more);
    for (size_t alignment = sizeof(void *); alignment <= 4096; alignment *= 2) {
        void *block = NULL;
        assert_int_equal(posix_memalign(&block, alignment, 100), 0);
        assert_int_equal((uintptr_t)block % alignment, 0);
        free(block);
        block = aligned_alloc(alignment, alignment);
        assert_int_equal((uintptr_t)block % alignment, 0);
        free(block);
    }
}

TEST_IF(an_invalid_alignment_fails_with_einval, with_libc)
{
    static const volatile size_t wrong[] = {0, 4, 24, 100};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        void *block = &block;
        errno = 0;
        assert_int_equal(posix_memalign(&block, wrong[i], 100), EINVAL);
        assert_ptr_equal(block, &block);
        assert_int_equal(errno, 0);
    }
}

TEST_IF(an_impossibly_large_allocation_fails, with_libc)
{
    static const volatile size_t too_much = SIZE_MAX / 2;
    void *block = NULL;
    assert_null(keep(malloc(too_much)));
    assert_null(keep(calloc(too_much, 3)));
    errno = 0;
    assert_int_equal(posix_memalign(&block, 64, too_much), ENOMEM);
    assert_int_equal(errno, 0);
}

static void *allocate_often(void *context)
{
    (void)context;
    for (int i = 0; i < OF_A_THREAD; i++)
        free(keep(malloc(32)));
    return NULL;
}

TEST_IF(another_threads_allocations_are_counted_except_those_not_flushed, with_libc)
{
    pthread_t thread;
    const uint64_t before = allocations_count();
    assert_int_equal(pthread_create(&thread, NULL, allocate_often, NULL), 0);
    assert_int_equal(pthread_join(thread, NULL), 0);
    const uint64_t counted = allocations_count() - before;
    assert_true(counted >= OF_A_THREAD - ALLOCATIONS_UNFLUSHED);
    assert_true(counted <= OF_A_THREAD + ALLOCATIONS_UNFLUSHED);
}

TEST_IF(counted_allocations_are_served_by_jemalloc, with_jemalloc)
{
    size_t (*size_of)(const void *block, int flags);
    *(void **)&size_of = dlsym(RTLD_DEFAULT, "sallocx");
    each_allocation_function_counts_once(state);
    void *block = keep(malloc(100));
    assert_int_equal(size_of(block, 0), 112); /* its size class; glibc's is 104 */
    free(block);
}

/* With an argument, it runs under LD_PRELOAD of jemalloc. */
int main(int argc, char **argv)
{
    (void)argv;
    if (argc > 1 && !with_jemalloc()) {
        print_message("skipped: jemalloc is not installed\n");
        return EXIT_SKIPPED;
    }
    return test_run();
}
