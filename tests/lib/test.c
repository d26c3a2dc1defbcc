#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

#include "tests/lib/environment.h"

/* The defaults, which TEST_FIXTURE and TEST_GROUP_FIXTURE replace. If they were const, clang would
 * use these values in this file regardless. */
__attribute__((weak)) struct test_fixture test_fixture = {NULL, NULL};
__attribute__((weak)) struct test_fixture test_group_fixture = {NULL, NULL};

/* The bounds of the section, from the linker. Both are NULL in a program without cases. */
extern const struct test_case *const __start_test_cases[] __attribute__((weak));
extern const struct test_case *const __stop_test_cases[] __attribute__((weak));

#define CASES_MAX 256

static int compare_lines(const void *left, const void *right)
{
    const struct test_case *const *a = left, *const *b = right;
    return (*a)->line - (*b)->line;
}

/* Finds the cases of this variant that `only` names, or whose names contain it. */
static size_t find_cases(const char *only, bool exact, const struct test_case **ret_cases)
{
    size_t count = 0;
    for (const struct test_case *const *at = __start_test_cases; at != __stop_test_cases; at++) {
        const struct test_case *test = *at;
        const bool matches =
            exact ? strcmp(test->name, only) == 0 : strstr(test->name, only) != NULL;
        if (!matches || (test->condition != NULL && !test->condition()))
            continue;
        assert_true(count < CASES_MAX);
        ret_cases[count++] = test;
    }
    qsort(ret_cases, count, sizeof *ret_cases, compare_lines);
    return count;
}

int test_run(void)
{
    const char *only = getenv("CAIRN_ONLY");
    if (only == NULL)
        only = "";
    const struct test_case *cases[CASES_MAX];
    size_t count = find_cases(only, true, cases);
    if (count == 0)
        count = find_cases(only, false, cases);
    if (count == 0) {
        print_error("no test case matches \"%s\"; CAIRN_LIST=1 lists the cases\n", only);
        return EXIT_FAILURE;
    }
    if (environment_number("CAIRN_LIST", 0) != 0) {
        for (size_t i = 0; i < count; i++)
            print_message("%s\n", cases[i]->name);
        return EXIT_SUCCESS;
    }

    struct CMUnitTest tests[CASES_MAX];
    for (size_t i = 0; i < count; i++)
        tests[i] = (struct CMUnitTest){.name = cases[i]->name,
                                       .test_func = cases[i]->run,
                                       .setup_func = cases[i]->fixture->setup,
                                       .teardown_func = cases[i]->fixture->teardown};
    /* cmocka returns the number of failures, which as an exit code could mean "skipped". */
    const int failed = _cmocka_run_group_tests("tests", tests, count, test_group_fixture.setup,
                                               test_group_fixture.teardown);
    return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}

/* For the programs that have no main() of their own. */
__attribute__((weak)) int main(void)
{
    return test_run();
}
