/* Envelopes: an encrypted message opens only for its recipient. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "cluster/base/rng.h"
#include "proto/envelope.h"
#include "tests/lib/test.h"

static uint8_t message[ENVELOPE_MESSAGE_MAX];
static uint8_t plain[ENVELOPE_BODY_MAX];
static uint8_t capacity[ENVELOPE_SCRATCH_BYTES];

static const struct envelope_keys no_keys;

static struct envelope_keys keys(uint8_t first, uint32_t count)
{
    struct envelope_keys ring = {.count = count};
    for (uint32_t i = 0; i < count; i++) {
        memset(ring.keys[i].bytes, first + (int)i, ENVELOPE_KEY_BYTES);
        ring.keys[i].id = envelope_key_id(ring.keys[i].bytes);
    }
    return ring;
}

static const struct envelope sent = {
    .cluster = 77,
    .node = 1001,
    .boot = 3,
    .number = 12345,
    .to_node = 2002,
    .to_boot = 9,
    .heard = 54321,
    .stamp = UINT64_C(7331840000000000001),
};

static struct envelope_reader receiver(const struct envelope_keys *ring)
{
    return (struct envelope_reader){.cluster = 77, .node = 2002, .boot = 9, .ring = ring};
}

static enum envelope_fault open_as(const struct envelope_reader *reader, size_t bytes)
{
    struct envelope envelope;
    size_t body_bytes;
    return envelope_open(&envelope, reader, message, bytes, capacity, &body_bytes);
}

static void comes_through(const struct envelope_keys *ring, size_t body_bytes)
{
    const struct envelope_reader reader = receiver(ring);
    const size_t bytes = envelope_close(&sent, ring, plain, body_bytes, message);
    assert_true(bytes <= envelope_bytes_max(body_bytes));
    struct envelope envelope;
    size_t opened;
    assert_int_equal(ENVELOPE_OK,
                     envelope_open(&envelope, &reader, message, bytes, capacity, &opened));
    assert_memory_equal(&envelope, &sent, sizeof sent);
    assert_int_equal(opened, body_bytes);
    assert_memory_equal(capacity, plain, body_bytes);
}

TEST(a_body_of_any_length_round_trips)
{
    static const size_t lengths[] = {
        0, 1, ENVELOPE_LZ4_BYTES - 1, ENVELOPE_LZ4_BYTES, 100000, ENVELOPE_BODY_MAX};
    const struct envelope_keys ring = keys(1, 1);
    for (size_t i = 0; i < sizeof lengths / sizeof lengths[0]; i++) {
        memset(plain, 'a', lengths[i]); /* shrinks */
        comes_through(&no_keys, lengths[i]);
        comes_through(&ring, lengths[i]);
        struct rng rng;
        rng_init(&rng, i);
        for (size_t at = 0; at < lengths[i]; at++)
            plain[at] = (uint8_t)rng_next(&rng); /* does not */
        comes_through(&no_keys, lengths[i]);
        comes_through(&ring, lengths[i]);
    }
}

TEST(a_long_repetitive_body_is_compressed)
{
    memset(plain, 'a', 100000);
    assert_true(envelope_close(&sent, &no_keys, plain, 100000, message) < 2000);
}

TEST(an_envelope_opens_only_for_its_cluster_node_and_boot)
{
    const struct envelope_keys ring = keys(1, 1);
    const size_t bytes = envelope_close(&sent, &ring, "hello", 5, message);
    struct envelope_reader reader = receiver(&ring);
    reader.cluster = 78;
    assert_int_equal(ENVELOPE_OTHER_CLUSTER, open_as(&reader, bytes));
    reader = receiver(&ring);
    reader.node = 2003;
    assert_int_equal(ENVELOPE_OTHER_NODE, open_as(&reader, bytes));
    reader = receiver(&ring);
    reader.boot = 10;
    assert_int_equal(ENVELOPE_OTHER_NODE, open_as(&reader, bytes));
    reader = receiver(&ring);
    reader.node = sent.node;
    assert_int_equal(ENVELOPE_OTHER_NODE, open_as(&reader, bytes));
}

TEST(a_first_contact_names_neither_cluster_nor_receiver)
{
    const struct envelope contact = {.node = 1001, .boot = 3, .number = 1};
    const size_t bytes = envelope_close(&contact, &no_keys, "join", 4, message);
    const struct envelope_reader reader = receiver(&no_keys);
    assert_int_equal(ENVELOPE_OK, open_as(&reader, bytes));
    struct envelope_reader outsider = receiver(&no_keys);
    outsider.cluster = 0;
    const size_t answer = envelope_close(&sent, &no_keys, "welcome", 7, message);
    assert_int_equal(ENVELOPE_OK, open_as(&outsider, answer));
}

TEST(every_key_of_the_ring_opens_and_no_other)
{
    const struct envelope_keys old = keys(1, 1);
    const struct envelope_keys both = keys(0, 2); /* seals with 0, opens 0 and 1 */
    const struct envelope_keys other = keys(50, ENVELOPE_KEYS_MAX);
    const size_t bytes = envelope_close(&sent, &old, "hello", 5, message);
    struct envelope_reader reader = receiver(&both);
    assert_int_equal(ENVELOPE_OK, open_as(&reader, bytes));
    reader = receiver(&other);
    assert_int_equal(ENVELOPE_OTHER_KEY, open_as(&reader, bytes));
    struct envelope_keys liar = other;
    liar.keys[3].id = old.keys[0].id;
    reader = receiver(&liar);
    assert_int_equal(ENVELOPE_FORGED, open_as(&reader, bytes));
}

TEST(sealed_and_plain_do_not_mix)
{
    const struct envelope_keys ring = keys(1, 1);
    size_t bytes = envelope_close(&sent, &no_keys, "hello", 5, message);
    struct envelope_reader reader = receiver(&ring);
    assert_int_equal(ENVELOPE_NOT_ENCRYPTED, open_as(&reader, bytes));
    bytes = envelope_close(&sent, &ring, "hello", 5, message);
    reader = receiver(&no_keys);
    assert_int_equal(ENVELOPE_NOT_ENCRYPTED, open_as(&reader, bytes));
}

TEST(another_version_is_distinguished_from_garbage)
{
    const struct envelope_reader reader = receiver(&no_keys);
    const size_t bytes = envelope_close(&sent, &no_keys, "hello", 5, message);
    message[3]++;
    assert_int_equal(ENVELOPE_OTHER_VERSION, open_as(&reader, bytes));
    message[0]++;
    assert_int_equal(ENVELOPE_GARBAGE, open_as(&reader, bytes));
    assert_int_equal(ENVELOPE_GARBAGE, open_as(&reader, 0));
    assert_int_equal(ENVELOPE_GARBAGE, open_as(&reader, ENVELOPE_BYTES - 1));
}

/* No bit flip or truncation may open. */
static void damage_is_refused(const struct envelope_keys *ring, size_t body_bytes)
{
    const struct envelope_reader reader = receiver(ring);
    const size_t bytes = envelope_close(&sent, ring, plain, body_bytes, message);
    for (size_t bit = 0; bit < 8 * bytes; bit++) {
        message[bit / 8] ^= (uint8_t)(1U << bit % 8);
        assert_int_not_equal(ENVELOPE_OK, open_as(&reader, bytes));
        message[bit / 8] ^= (uint8_t)(1U << bit % 8);
    }
    for (size_t cut = 0; cut < bytes; cut++)
        assert_int_not_equal(ENVELOPE_OK, open_as(&reader, cut));
    assert_int_equal(ENVELOPE_OK, open_as(&reader, bytes));
}

TEST(damage_anywhere_is_refused)
{
    const struct envelope_keys ring = keys(1, 1);
    memset(plain, 'x', 1000);
    plain[0] = 'h';
    damage_is_refused(&no_keys, 5);
    damage_is_refused(&ring, 5);
    damage_is_refused(&no_keys, 1000); /* compressed */
    damage_is_refused(&ring, 1000);
    damage_is_refused(&no_keys, 0);
    damage_is_refused(&ring, 0);
}

TEST(a_body_that_would_grow_beyond_the_limit_is_refused)
{
    const struct envelope_reader reader = receiver(&no_keys);
    const size_t bytes = envelope_close(&sent, &no_keys, "hello", 5, message);
    const uint32_t declared = ENVELOPE_BODY_MAX + 1;
    memcpy(message + 72, &declared, sizeof declared);
    assert_int_equal(ENVELOPE_GARBAGE, open_as(&reader, bytes));
    assert_int_equal(ENVELOPE_GARBAGE, open_as(&reader, ENVELOPE_MESSAGE_MAX + 1));
}

TEST(every_fault_has_a_name)
{
    for (int fault = 0; fault < ENVELOPE_FAULTS; fault++)
        assert_non_null(envelope_fault_name((enum envelope_fault)fault));
}

int main(void)
{
    if (sodium_init() < 0)
        return 1;
    return test_run();
}
