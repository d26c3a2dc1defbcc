#include <raft.h>
#include <string.h>

#include "cluster/raft/replica_set.h"
#include "tests/lib/test.h"

static const struct replica four[] = {
    {1, 11, REPLICA_VOTER},
    {20, UINT64_MAX, REPLICA_VOTER},
    {300, 13, REPLICA_VOTER},
    {RAFT_NUMBER_LIMIT - 1, 14, REPLICA_LEARNER},
};

static struct replica_set set_of(const struct replica *replicas, uint32_t count)
{
    struct replica_set set;
    assert_int_equal(replica_set_make(&set, replicas, count), STATUS_OK);
    return set;
}

static void assert_same(const struct replica_set *a, const struct replica_set *b)
{
    assert_int_equal(a->count, b->count);
    for (uint32_t i = 0; i < a->count; i++) {
        assert_int_equal(a->list[i].number, b->list[i].number);
        assert_int_equal(a->list[i].node, b->list[i].node);
        assert_int_equal(a->list[i].role, b->list[i].role);
    }
}

TEST(a_replica_set_round_trips)
{
    struct replica many[REPLICA_SET_MAX];
    for (uint32_t i = 0; i < REPLICA_SET_MAX; i++)
        many[i] = (struct replica){RAFT_NUMBER_LIMIT - 1 - i, UINT64_MAX - i, i % 2};
    for (uint32_t count = 1; count <= REPLICA_SET_MAX; count++) {
        const struct replica_set set = set_of(many, count);
        uint8_t data[REPLICA_SET_BYTES_MAX];
        const uint32_t bytes = replica_set_encode(&set, data);
        assert_int_equal(bytes % 8, 0);
        struct replica_set decoded;
        assert_int_equal(replica_set_decode(&decoded, data, bytes), STATUS_OK);
        assert_same(&decoded, &set);
    }
}

TEST(the_encoding_is_that_of_libraft)
{
    const struct replica_set set = set_of(four, 4);
    uint8_t data[REPLICA_SET_BYTES_MAX];
    const uint32_t bytes = replica_set_encode(&set, data);

    struct raft_configuration configuration;
    raft_configuration_init(&configuration);
    for (uint32_t i = 0; i < 4; i++) {
        char address[REPLICA_ADDRESS_BYTES];
        replica_address_format(address, four[i].number, four[i].node);
        assert_int_equal(
            raft_configuration_add(&configuration, four[i].number, address, (int)four[i].role), 0);
    }
    struct raft_buffer buffer;
    assert_int_equal(raft_configuration_encode(&configuration, &buffer), 0);
    assert_int_equal(buffer.len, bytes);
    assert_memory_equal(buffer.base, data, bytes);
    raft_free(buffer.base);
    raft_configuration_close(&configuration);
}

TEST(a_truncated_or_extended_encoding_is_rejected)
{
    const struct replica_set set = set_of(four, 4);
    uint8_t data[REPLICA_SET_BYTES_MAX] = {0};
    const uint32_t bytes = replica_set_encode(&set, data);
    struct replica_set decoded;
    for (uint32_t i = 0; i < bytes; i++)
        assert_int_equal(replica_set_decode(&decoded, data, i), STATUS_INVALID);
    assert_int_equal(replica_set_decode(&decoded, data, bytes + 8), STATUS_INVALID);
}

/* libraft reads the same configuration from it. */
TEST(the_highest_replica_number_is_kept_when_it_is_not_in_the_set)
{
    struct replica_set set = set_of(four, 3);
    uint8_t data[REPLICA_SET_BYTES_MAX] = {0};
    const uint32_t plain = replica_set_encode(&set, data);
    assert_int_equal(300, replica_set_last(&set));
    replica_set_note_used(&set, 299);
    assert_int_equal(plain, replica_set_encode(&set, data));
    replica_set_note_used(&set, 301);
    assert_int_equal(301, replica_set_last(&set));
    const uint32_t bytes = replica_set_encode(&set, data);
    assert_int_equal(plain + 8, bytes);

    struct replica_set decoded;
    assert_int_equal(replica_set_decode(&decoded, data, bytes), STATUS_OK);
    assert_same(&decoded, &set);
    assert_int_equal(301, replica_set_last(&decoded));

    struct raft_configuration configuration;
    raft_configuration_init(&configuration);
    const struct raft_buffer buffer = {.base = data, .len = bytes};
    assert_int_equal(raft_configuration_decode(&buffer, &configuration), 0);
    assert_int_equal(3, configuration.n);
    raft_configuration_close(&configuration);

    /* A non-canonical encoding. */
    data[plain] = 44;
    assert_int_equal(replica_set_decode(&decoded, data, bytes), STATUS_INVALID);
}

/* Only canonical encodings are accepted, so nothing else reaches libraft. */
TEST(a_changed_encoding_is_rejected_or_canonical)
{
    const struct replica_set set = set_of(four, 4);
    uint8_t data[REPLICA_SET_BYTES_MAX];
    const uint32_t bytes = replica_set_encode(&set, data);
    uint32_t accepted = 0;
    for (uint32_t i = 0; i < bytes * 255; i++) {
        uint8_t damaged[REPLICA_SET_BYTES_MAX], again[REPLICA_SET_BYTES_MAX];
        memcpy(damaged, data, bytes);
        damaged[i / 255] = (uint8_t)(damaged[i / 255] + 1 + i % 255);
        struct replica_set decoded;
        if (replica_set_decode(&decoded, damaged, bytes) != STATUS_OK)
            continue;
        accepted++;
        assert_int_equal(replica_set_encode(&decoded, again), bytes);
        assert_memory_equal(again, damaged, bytes);
    }
    assert_true(accepted > 0); /* another node, another role */
    assert_true(accepted < 2000);
}

TEST(impossible_replicas_make_no_set)
{
    struct replica_set set;
    const struct replica bad[][2] = {
        {{0, 1, REPLICA_VOTER}, {2, 2, REPLICA_VOTER}},
        {{RAFT_NUMBER_LIMIT, 1, REPLICA_VOTER}, {2, 2, REPLICA_VOTER}},
        {{1, 0, REPLICA_VOTER}, {2, 2, REPLICA_VOTER}},
        {{1, 1, (enum replica_role)2}, {2, 2, REPLICA_VOTER}},
        {{2, 1, REPLICA_VOTER}, {2, 2, REPLICA_VOTER}},
    };
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_int_equal(replica_set_make(&set, bad[i], 2), STATUS_INVALID);
    assert_int_equal(replica_set_make(&set, four, 0), STATUS_INVALID);
    assert_int_equal(replica_set_make(&set, four, REPLICA_SET_MAX + 1), STATUS_INVALID);
}

TEST(addresses_have_one_form)
{
    uint64_t number, node;
    const char *good = "7@00000000000000ab";
    assert_int_equal(replica_address_parse(good, strlen(good), &number, &node), STATUS_OK);
    assert_int_equal(number, 7);
    assert_int_equal(node, 0xab);
    const char *bad[] = {"",
                         "7",
                         "@00000000000000ab",
                         "7@ab",
                         "07@00000000000000ab",
                         "0@00000000000000ab",
                         "7@00000000000000AB",
                         "7@0000000000000000",
                         "7@000000000000000ab",
                         "7@00000000000000a ",
                         "-7@00000000000000ab",
                         "99999999999999999999@00000000000000ab",
                         "7@@0000000000000ab"};
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_int_equal(replica_address_parse(bad[i], strlen(bad[i]), &number, &node),
                         STATUS_INVALID);
}

static enum status change(const struct replica *present, uint32_t present_count,
                          const struct replica *wanted, uint32_t wanted_count,
                          struct replica_set *next)
{
    const struct replica_set from = set_of(present, present_count);
    const struct replica_set to = set_of(wanted, wanted_count);
    return replica_set_change(&from, &to, next);
}

TEST(a_change_of_one_replica_keeps_the_order_of_the_others)
{
    struct replica_set next;
    /* Removed, though the wanted list is in another order. */
    const struct replica turned[] = {four[3], four[1], four[0]};
    assert_int_equal(change(four, 4, turned, 3, &next), STATUS_OK);
    const struct replica expected[] = {four[0], four[1], four[3]};
    const struct replica_set kept = set_of(expected, 3);
    assert_same(&next, &kept);
    /* Added. */
    assert_int_equal(change(turned, 3, four, 4, &next), STATUS_OK);
    assert_int_equal(next.list[3].number, four[2].number);
    /* Promoted. */
    struct replica voters[] = {four[0], four[1], four[2], four[3]};
    voters[3].role = REPLICA_VOTER;
    assert_int_equal(change(four, 4, voters, 4, &next), STATUS_OK);
    assert_int_equal(replica_set_voters(&next), 4);
}

TEST(only_a_single_addition_removal_or_promotion_is_a_valid_change)
{
    struct replica_set next;
    assert_int_equal(change(four, 4, four, 4, &next), STATUS_INVALID);
    assert_int_equal(change(four, 4, four, 2, &next), STATUS_INVALID);
    assert_int_equal(change(four, 2, four, 4, &next), STATUS_INVALID);
    struct replica other[] = {four[0], four[1], four[2], four[3]};
    other[1].node = 99; /* moved */
    assert_int_equal(change(four, 4, other, 4, &next), STATUS_INVALID);
    other[1] = four[1];
    other[1].role = REPLICA_LEARNER; /* demoted */
    assert_int_equal(change(four, 4, other, 4, &next), STATUS_INVALID);
    other[1] = (struct replica){77, 7, REPLICA_VOTER}; /* one removed and one added */
    assert_int_equal(change(four, 4, other, 4, &next), STATUS_INVALID);
    /* Two voters never shrink to one, nor one to none. */
    assert_int_equal(change(four, 2, four, 1, &next), STATUS_INVALID);
    const struct replica rest[] = {four[0], four[3]};
    assert_int_equal(change(rest, 2, four + 3, 1, &next), STATUS_INVALID);
    assert_true(
        replica_set_sole_voter(&(struct replica_set){.count = 2, .list = {four[0], four[3]}}, 1));
    assert_false(
        replica_set_sole_voter(&(struct replica_set){.count = 2, .list = {four[0], four[1]}}, 1));
}
