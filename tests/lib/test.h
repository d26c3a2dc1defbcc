/* tests/lib/test.h -- Test cases that register themselves, on top of cmocka.
 *
 *   TEST(an_empty_board_has_no_rows)
 *   {
 *       assert_int_equal(...);
 *   }
 *
 * A program is one source file. Its cases run in the order of their definition, and get cmocka's
 * `void **state`. It needs a main() only to prepare the process or to read arguments.
 *
 * CAIRN_ONLY=TEXT runs the case of that name, or else all whose names contain TEXT.
 * CAIRN_LIST=1 prints the names instead of running the cases. */
#ifndef CAIRN_TESTS_LIB_TEST_H
#define CAIRN_TESTS_LIB_TEST_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* A case. It runs in the file's TEST_FIXTURE, if there is one. */
#define TEST(name) TEST_IF(name, NULL)

/* A case that exists only in those variants of the program in which `bool condition(void)` holds.
 */
#define TEST_IF(name, condition) TEST_DEFINE(name, &test_fixture, condition)

/* A case with a fixture of its own, instead of the file's. Either function may be NULL. */
#define TEST_WITH(name, setup, teardown) TEST_DEFINE(name, TEST_PAIR(setup, teardown), NULL)

/* Runs an earlier case once more, with another fixture. */
#define TEST_AGAIN(name, setup, teardown)                                                          \
    TEST_REGISTER(name##_##setup, name, TEST_PAIR(setup, teardown), NULL)

/* The file's fixture, which is set up and torn down for each case. */
#define TEST_FIXTURE(setup, teardown) struct test_fixture test_fixture = {setup, teardown}

/* A fixture that is set up before the first case and torn down after the last. */
#define TEST_GROUP_FIXTURE(setup, teardown)                                                        \
    struct test_fixture test_group_fixture = {setup, teardown}

/* Runs the selected cases and returns an exit code. Fails if there are none. */
int test_run(void);

/* The rest is private to the macros. */

struct test_fixture {
    CMFixtureFunction setup;
    CMFixtureFunction teardown;
};

struct test_case {
    const char *name;
    CMUnitTestFunction run;
    const struct test_fixture *fixture;
    bool (*condition)(void);
    int line;
};

extern struct test_fixture test_fixture, test_group_fixture;

#define TEST_PAIR(setup, teardown) (&(const struct test_fixture){setup, teardown})

/* The linker gathers the section into one array, in an order that is the compiler's choice. */
#define TEST_REGISTER(id, name, fixture, condition)                                                \
    static const struct test_case *const id##_case __attribute__((used, section("test_cases"))) =  \
        &(const struct test_case)                                                                  \
    {                                                                                              \
        #name, name, fixture, condition, __LINE__                                                  \
    }

#define TEST_DEFINE(name, fixture, condition)                                                      \
    static void name(void **state);                                                                \
    TEST_REGISTER(name, name, fixture, condition);                                                 \
    static void name([[maybe_unused]] void **state)

#endif
