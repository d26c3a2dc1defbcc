/* tests/unit/node/turn/test_admission.c -- Admission control, with synthetic loads. */
#include "node/store/store.h"
#include "node/turn/admission.h"
#include "tests/lib/test.h"

#define ACTIONS_MAX 1000

static bool admits(struct admission *admission, struct node_load load)
{
    return admission_admits(admission, &load, ACTIONS_MAX);
}

TEST(an_idle_node_admits)
{
    struct admission admission = {0};
    assert_true(admits(&admission, (struct node_load){0}));
}

/* Each measure separately: just below its limit, at it, and above. */
TEST(each_measure_sheds_from_its_bound_on)
{
    static const struct {
        struct node_load load;
        bool admitted;
    } cases[] = {
        {{.actions = ACTIONS_MAX - 1}, true},
        {{.actions = ACTIONS_MAX}, false},
        {{.actions = ACTIONS_MAX + 1}, false},
        {{.actions = UINT32_MAX}, false},
        {{.write_backlog = ADMISSION_BYTES - 1}, true},
        {{.write_backlog = ADMISSION_BYTES}, false},
        {{.write_backlog = ADMISSION_BYTES + 1}, false},
        {{.write_us = ADMISSION_WAIT_US - 1}, true},
        {{.write_us = ADMISSION_WAIT_US}, false},
        {{.write_us = ADMISSION_WAIT_US + 1}, false},
        {{.queue_us = ADMISSION_WAIT_US - 1}, true},
        {{.queue_us = ADMISSION_WAIT_US}, false},
        {{.queue_us = ADMISSION_WAIT_US + 1}, false},
        /* The waits for the event loop and for the disk add up. */
        {{.queue_us = ADMISSION_WAIT_US / 2, .write_us = ADMISSION_WAIT_US / 2 - 1}, true},
        {{.queue_us = ADMISSION_WAIT_US / 2, .write_us = ADMISSION_WAIT_US / 2}, false},
        /* Just below all limits at once. */
        {{.actions = ACTIONS_MAX - 1,
          .write_backlog = ADMISSION_BYTES - 1,
          .queue_us = ADMISSION_WAIT_US - 1},
         true},
        /* The number of requests is limited only by connections. */
        {{.requests = UINT32_MAX}, true},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct admission admission = {0};
        if (admits(&admission, cases[i].load) != cases[i].admitted)
            fail_msg("case %zu", i);
    }
}

TEST(shedding_ends_when_all_measures_are_down_to_half)
{
    struct admission admission = {0};
    assert_false(admits(&admission, (struct node_load){.actions = ACTIONS_MAX}));
    assert_false(admits(&admission, (struct node_load){.actions = ACTIONS_MAX - 1}));
    assert_false(admits(&admission, (struct node_load){.actions = ACTIONS_MAX / 2 + 1}));
    assert_false(admits(&admission, (struct node_load){.actions = ACTIONS_MAX / 2,
                                                       .write_backlog = ADMISSION_BYTES / 2 + 1}));
    assert_false(admits(&admission, (struct node_load){.queue_us = ADMISSION_WAIT_US / 2 + 1}));
    assert_true(admits(&admission, (struct node_load){.actions = ACTIONS_MAX / 2,
                                                      .write_backlog = ADMISSION_BYTES / 2,
                                                      .queue_us = ADMISSION_WAIT_US / 2}));
    /* The full limits apply again. */
    assert_true(admits(&admission, (struct node_load){.actions = ACTIONS_MAX - 1}));
}

TEST(the_smallest_bound_admits_when_nothing_waits)
{
    struct admission admission = {0};
    assert_false(admission_admits(&admission, &(struct node_load){.actions = 1}, 1));
    assert_true(admission_admits(&admission, &(struct node_load){.actions = 0}, 1));
}

TEST(the_store_fits_the_admitted_backlog_plus_one_turn)
{
    assert_true(ADMISSION_BYTES + (UINT64_C(8) << 20) <= STORE_BACKLOG_BYTES);
}
