/* tests/unit/cluster/system/test_hunt_quota.c -- Join quotas in the system log. Its leader proposes
 * from a state that lacks the records in flight, so each is checked again when it is applied. */
#include "cluster/system/system_state.h"
#include "tests/lib/sample_records.h"
#include "tests/lib/test.h"

#define JOIN_MAX 20
#define GRANTED  (JOIN_MAX / 2) /* to the only range, at the start */

static struct system_state *replica;

static enum status apply(struct record record)
{
    struct system_change change;
    record.level = LEVEL_RETURNED_SLOTS;
    const struct log_entry entry = sample_entry(&record, 1);
    system_state_apply(replica, entry.data, entry.bytes, &change);
    sample_entry_free(&entry);
    return change.status;
}

/* The values follow the range's number in the body. */
static enum status apply_to_range(enum record_kind kind, const uint32_t *values, uint32_t count)
{
    uint8_t body[16];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    put_u32(&writer, 0);
    for (uint32_t i = 0; i < count; i++)
        put_u32(&writer, values[i]);
    return apply((struct record){.kind = kind, .body = body, .body_bytes = writer.used});
}

static enum status grant(uint32_t slots)
{
    return apply_to_range(RECORD_JOIN_QUOTA, &slots, 1);
}

static enum status report(uint32_t used, uint32_t released, uint32_t returned)
{
    return apply_to_range(RECORD_JOIN_COUNTS, (const uint32_t[]){used, released, returned}, 3);
}

static int64_t pool(void)
{
    return hunt_quota_pool(system_state_hunt(replica, 0));
}

static int set_up(void **state)
{
    (void)state;
    replica = system_state_new();
    assert_non_null(replica);
    struct definition *definition = sample_hunt(1, 1);
    definition->join = (struct join_settings){.code = {"A"}, .max = JOIN_MAX, .reuse = true};
    assert_int_equal(apply(sample_found()), STATUS_OK);
    assert_int_equal(apply(sample_define(definition)), STATUS_OK);
    definition_free(definition);
    assert_int_equal(apply((struct record){.kind = RECORD_ACTIVATE, .version = 1, .epoch = 200}),
                     STATUS_OK);
    assert_int_equal(pool(), JOIN_MAX - GRANTED);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    system_state_free(replica);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

TEST(a_grant_may_empty_the_pool_but_not_overdraw_it)
{
    assert_int_equal(grant(JOIN_MAX + 1), STATUS_INVALID);
    assert_int_equal(pool(), JOIN_MAX - GRANTED);
    assert_int_equal(grant(JOIN_MAX), STATUS_OK);
    assert_int_equal(pool(), 0);
}

TEST(a_stale_grant_does_not_lower_a_quota)
{
    assert_int_equal(grant(GRANTED + 2), STATUS_OK);
    assert_int_equal(grant(GRANTED + 2), STATUS_INVALID);
    assert_int_equal(grant(GRANTED + 1), STATUS_INVALID);
    assert_int_equal(pool(), JOIN_MAX - GRANTED - 2);
}

TEST(released_and_returned_slots_enter_the_pool_once)
{
    assert_int_equal(report(GRANTED, 2, 3), STATUS_OK);
    assert_int_equal(report(GRANTED, 2, 3), STATUS_INVALID);
    assert_int_equal(report(GRANTED - 1, 1, 2), STATUS_INVALID);
    assert_int_equal(pool(), JOIN_MAX - GRANTED + 2 + 3);
}

TEST(a_range_releases_or_returns_no_more_slots_than_it_has_used)
{
    assert_int_equal(report(4, 5, 0), STATUS_INVALID);
    assert_int_equal(report(4, 0, 5), STATUS_INVALID);
    assert_int_equal(pool(), JOIN_MAX - GRANTED);
}
