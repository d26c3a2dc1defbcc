/* tests/unit/chaos/test_baseline.c -- Tests of cairn-rival's wire protocol. */
#include <string.h>

#include "chaos/bench/baseline_redis.h"
#include "tests/lib/test.h"

static const struct baseline_claim claim = {
    .player = {{0x4b, 0xe0, 0x64, 0x3f, 0x1d, 0x98, 0x57, 0x3b, 0x97, 0xcd, 0xca, 0x98, 0xa6, 0x53,
                0x47, 0xdd}},
    .seq = 7,
    .place = {-5, 1000},
    .tag = "r1",
};

#define JUDGED(outcome) "*8\r\n" outcome "$2\r\nt3\r\n:13\r\n:13\r\n$1\r\n9\r\n:0\r\n:1\r\n:0\r\n"
#define CALL                                                                                       \
    "*10\r\n$5\r\nFCALL\r\n$5\r\nclaim\r\n$1\r\n3\r\n"                                             \
    "$41\r\n{r1}:4be0643f-1d98-573b-97cd-ca98a65347dd\r\n"                                         \
    "$10\r\n{r1}:clock\r\n$10\r\n{r1}:board\r\n"                                                   \
    "$36\r\n4be0643f-1d98-573b-97cd-ca98a65347dd\r\n"                                              \
    "$1\r\n7\r\n$2\r\n-5\r\n$4\r\n1000\r\n"

static struct baseline_reply reply;

static enum status decode(const char *text, size_t bytes, bool is_last)
{
    return baseline_redis_reply((const uint8_t *)text, bytes, is_last, &reply);
}

TEST(a_pipeline_ends_with_its_only_wait)
{
    const struct baseline_claim claims[] = {claim, claim};
    uint8_t data[1024] = {0};
    struct writer out;
    writer_init(&out, data, sizeof data - 1);
    baseline_redis_request(&out, claims, 2);
    assert_string_equal((const char *)data, CALL CALL "*3\r\n$4\r\nWAIT\r\n$1\r\n1\r\n$1\r\n0\r\n");
}

TEST(a_pipeline_is_acknowledged_only_by_its_wait)
{
    static const char first[] = JUDGED("$5\r\nfound\r\n");
    static const char last[] = JUDGED("$7\r\nalready\r\n") ":1\r\n";
    assert_int_equal(decode(first, sizeof first - 1, false), STATUS_OK);
    assert_int_equal(reply.outcome, OUTCOME_FOUND);
    for (size_t i = 0; i < sizeof last - 1; i++)
        assert_int_equal(decode(last, i, true), STATUS_TRUNCATED);
    assert_int_equal(decode(last, sizeof last - 1, true), STATUS_OK);
    assert_int_equal(reply.bytes, sizeof last - 1);
    assert_int_equal(reply.outcome, OUTCOME_ALREADY);
}

TEST(other_redis_replies_are_faults)
{
    static const char *const answers[] = {"-MOVED 5 127.0.0.1:1\r\n",
                                          JUDGED("$5\r\nfound\r\n") ":0\r\n",
                                          JUDGED("$4\r\nsold\r\n") ":1\r\n",
                                          "*7\r\n",
                                          ":\r\n:1\r\n",
                                          "$-1\r\n",
                                          "*8\r\n$55555555555555555555555\r\n",
                                          "*8\r\n$555555555555555555555555\r\n",
                                          "hello\n"};
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        assert_int_equal(decode(answers[i], strlen(answers[i]), true), STATUS_INVALID);
        assert_true(i != 0 || strstr(reply.fault, "MOVED 5") != NULL);
    }
}

TEST(the_reply_to_a_read_is_one_string)
{
    static const char two[] = "$7\r\n{\"a\":1}\r\n$2\r\n{}\r\n",
                      moved[] = "-MOVED 5 127.0.0.1:1\r\n";
    assert_int_equal(baseline_redis_document((const uint8_t *)two, strlen(two), &reply), STATUS_OK);
    assert_int_equal(reply.bytes, 13);
    assert_int_equal(baseline_redis_document((const uint8_t *)two, 12, &reply), STATUS_TRUNCATED);
    assert_int_equal(baseline_redis_document((const uint8_t *)moved, strlen(moved), &reply),
                     STATUS_INVALID);
    assert_non_null(strstr(reply.fault, "MOVED 5"));
}

/* The check value of CRC-16/XMODEM is 0x31c3. */
TEST(redis_hash_slots_use_the_specified_crc16)
{
    assert_int_equal(baseline_redis_slot("123456789"), 0x31c3);
}
