/* tests/unit/cluster/recovery/test_recovery_choose.c -- Validation of data directories, and choice
 * of logs, for
 * --recover. */
#include "cluster/recovery/recovery.h"
#include "tests/lib/test.h"

#define CLUSTER UINT64_C(7)
#define NEW     UINT64_C(8)

static struct recovery_choice choose(const struct recovery_directory *a,
                                     const struct recovery_directory *b)
{
    const struct recovery_directory *const both[] = {a, b};
    struct recovery_choice choice;
    recovery_choose(both, b != NULL ? 2 : 1, &choice);
    return choice;
}

static const struct recovery_directory first = {
    .cluster = CLUSTER,
    .node = 1,
    .logs = {{.term = 4, .index = 90, .last_term = 3},
             {.term = 9, .index = 50, .last_term = 3},
             {.term = 2, .index = 10, .last_term = 2}},
};
static const struct recovery_directory second = {
    .cluster = CLUSTER,
    .node = 2,
    .logs = {{.term = 4, .index = 80, .last_term = 4}, {.term = 5, .index = 51, .last_term = 3}},
};

TEST(the_newest_log_is_chosen_by_term_and_then_by_index)
{
    const struct recovery_choice choice = choose(&first, &second);
    assert_int_equal(RECOVERY_POSSIBLE, choice.verdict);
    assert_int_equal(1, choice.newest[0]);
    assert_int_equal(1, choice.newest[1]);
    assert_int_equal(0, choice.newest[2]);
    assert_int_equal(2, choice.newest[3]);
}

TEST(new_terms_and_indexes_start_above_those_of_every_directory)
{
    const struct recovery_choice choice = choose(&first, &second);
    assert_true(choice.above[0].term == 4 && choice.above[0].index == 90);
    assert_true(choice.above[1].term == 9 && choice.above[1].index == 51);
}

TEST(empty_foreign_and_duplicate_directories_are_rejected)
{
    struct recovery_directory other = second;
    other.cluster = 0;
    assert_int_equal(RECOVERY_EMPTY, choose(&first, &other).verdict);
    assert_int_equal(1, choose(&first, &other).at);
    assert_int_equal(RECOVERY_EMPTY, choose(&other, &first).verdict);
    assert_int_equal(0, choose(&other, &first).at);
    other.cluster = CLUSTER + 5;
    assert_int_equal(RECOVERY_FOREIGN, choose(&first, &other).verdict);
    other = second;
    other.node = first.node;
    assert_int_equal(RECOVERY_TWICE, choose(&first, &other).verdict);
    const struct recovery_directory none = {.cluster = CLUSTER, .node = 3};
    assert_int_equal(RECOVERY_NOTHING, choose(&none, NULL).verdict);
}

/* The operator reruns a recovery that has, or may have, completed. */
TEST(a_completed_recovery_is_recognised_and_not_repeated)
{
    struct recovery_directory done = first;
    done.cluster = NEW;
    done.made_of = CLUSTER;
    assert_int_equal(RECOVERY_DONE, choose(&done, &second).verdict);
    assert_int_equal(RECOVERY_FOREIGN, choose(&second, &done).verdict);
}
