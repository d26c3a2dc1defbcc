/* tests/unit/cluster/step/test_snapshot_policy.c -- The snapshot policy, on both sides of each of
 * its limits and in every combination. */
#include "cluster/base/bounds.h"
#include "cluster/step/snapshots/snapshot_policy.h"
#include "tests/lib/test.h"

#define MIB    (UINT64_C(1) << 20)
#define DAY_US UINT64_C(86400000000)

#define COUNT_OF(array) (sizeof(array) / sizeof(array)[0])

static const struct sizes {
    uint64_t configured, last;
    uint64_t due, released; /* the log that makes a snapshot due, and that ends the holds */
} SIZES[] = {
    {4096, 0, 4096, 64 * MIB},
    {4096, 9000, 9000, 64 * MIB},
    {4096, 20 * MIB, 20 * MIB, 80 * MIB},
    {16 * MIB, 9000, 16 * MIB, 64 * MIB},
    {1024 * MIB, 20 * MIB, 1024 * MIB, 4096 * MIB},
    {1024 * MIB, 2048 * MIB, 2048 * MIB, 8192 * MIB},
};

static const struct age {
    uint64_t epochs, age_us, limit_us;
    bool sent;
    bool due;
} AGES[] = {
    {4095, 0, 0, false, false},
    {4096, 0, 0, false, true},
    {0, 9 * DAY_US, 0, false, false},
    {0, 0, 0, true, false},
    {4095, DAY_US - 1, DAY_US, false, false},
    {4096, DAY_US - 1, DAY_US, false, true},
    {0, DAY_US, DAY_US, false, true},
    {0, 0, DAY_US, true, true},
};

/* For a snapshot that is due, while the holds last: by the purge's need, backup and transfer. */
static const enum snapshot_decision HELD[][2][2] = {
    [PURGE_NOT_DUE] = {{SNAPSHOT_START, SNAPSHOT_WAIT}, {SNAPSHOT_WAIT, SNAPSHOT_WAIT}},
    [PURGE_DUE] = {{SNAPSHOT_START, SNAPSHOT_WAIT}, {SNAPSHOT_WAIT, SNAPSHOT_WAIT}},
    [PURGE_OVERRIDES_BACKUP] = {{SNAPSHOT_START, SNAPSHOT_WAIT}, {SNAPSHOT_START, SNAPSHOT_WAIT}},
    [PURGE_OVERRIDES_TRANSFER] = {{SNAPSHOT_START, SNAPSHOT_ABORT_AND_START},
                                  {SNAPSHOT_START, SNAPSHOT_ABORT_AND_START}},
};

static struct snapshot_facts idle_range(uint32_t range, uint32_t ranges)
{
    return (struct snapshot_facts){.applied = true,
                                   .range = range,
                                   .ranges = ranges,
                                   .limits = {.log_bytes = SNAPSHOT_LOG_BYTES,
                                              .epochs = SNAPSHOT_EPOCHS_MAX,
                                              .hold_bytes = SNAPSHOT_LOG_BYTES}};
}

static void check_every_hold(struct snapshot_facts facts, bool due, bool released)
{
    for (uint32_t i = 0; i < 4 * COUNT_OF(HELD); i++) {
        facts.transfer = i % 2;
        facts.backup = i / 2 % 2;
        facts.purge = (enum purge_need)(i / 4);
        enum snapshot_decision expected = HELD[facts.purge][facts.backup][facts.transfer];
        if (released)
            expected = facts.transfer ? SNAPSHOT_ABORT_AND_START : SNAPSHOT_START;
        else if (!due && facts.purge == PURGE_NOT_DUE)
            expected = SNAPSHOT_WAIT;
        facts.applied = true;
        assert_int_equal(snapshot_policy(&facts), expected);
        facts.applied = false;
        assert_int_equal(snapshot_policy(&facts), SNAPSHOT_WAIT);
    }
}

TEST(every_combination_of_facts_has_the_specified_decision)
{
    for (uint32_t i = 0; i < COUNT_OF(SIZES) * COUNT_OF(AGES); i++) {
        const struct sizes *sizes = &SIZES[i / COUNT_OF(AGES)];
        const struct age *age = &AGES[i % COUNT_OF(AGES)];
        struct snapshot_facts facts = idle_range(0, 16);
        facts.limits.log_bytes = sizes->configured;
        facts.last_bytes = sizes->last;
        facts.epochs = age->epochs;
        facts.age_us = age->age_us;
        facts.limits.age_us = age->limit_us;
        facts.sent = age->sent;
        const uint64_t logs[] = {0,
                                 sizes->due - 1,
                                 sizes->due,
                                 4 * sizes->due,
                                 sizes->released - 1,
                                 sizes->released,
                                 UINT64_MAX};
        for (uint32_t at = 0; at < COUNT_OF(logs); at++) {
            facts.log_bytes = logs[at];
            check_every_hold(facts, age->due || logs[at] >= sizes->due,
                             logs[at] >= sizes->released);
        }
    }
}

TEST(no_two_idle_ranges_are_first_due_in_the_same_epoch)
{
    const uint32_t counts[] = {1, 3, 16, 1000, RANGES_MAX};
    for (uint32_t i = 0; i < COUNT_OF(counts); i++) {
        bool used[SNAPSHOT_EPOCHS_MAX + 1] = {false};
        for (uint32_t range = 0; range < counts[i]; range++) {
            struct snapshot_facts facts = idle_range(range, counts[i]);
            while (facts.epochs <= SNAPSHOT_EPOCHS_MAX && snapshot_policy(&facts) == SNAPSHOT_WAIT)
                facts.epochs++;
            assert_in_range(facts.epochs, SNAPSHOT_EPOCHS_MAX / 2, SNAPSHOT_EPOCHS_MAX);
            assert_false(used[facts.epochs]);
            used[facts.epochs] = true;
        }
    }
}
