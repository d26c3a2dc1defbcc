/* tests/unit/chaos/test_baseline.c -- Tests of cairn-rival's Redis and etcd drivers. */
#include <string.h>

#include "chaos/bench/baseline_protocol.h"
#include "tests/lib/test.h"

static const struct baseline_claim claim = {
    .player = {{0x4b, 0xe0, 0x64, 0x3f, 0x1d, 0x98, 0x57, 0x3b, 0x97, 0xcd, 0xca, 0x98, 0xa6, 0x53,
                0x47, 0xdd}},
    .seq = 7,
    .place = {-5, 1000},
    .treasure = 3,
    .tag = "r1",
};

struct talk {
    const struct baseline_protocol *protocol;
    struct baseline_driver driver;
    struct writer out;
    uint8_t data[4096];
};

static void begin(struct talk *talk, const struct baseline_protocol *protocol, uint32_t copies)
{
    *talk = (struct talk){.protocol = protocol, .driver = {.copies = copies, .batch = 1}};
    writer_init(&talk->out, talk->data, sizeof talk->data);
    protocol->greet(&talk->driver, &talk->out);
    talk->out.used = 0;
}

static struct baseline_reply hear(struct talk *talk, const void *data, size_t bytes)
{
    return talk->protocol->hear(&talk->driver, data, bytes, &talk->out);
}

/* --- Redis -------------------------------------------------------------------------------------
 */

#define JUDGED(outcome) "*8\r\n" outcome "$2\r\nt3\r\n:13\r\n:13\r\n$1\r\n9\r\n:0\r\n:1\r\n:0\r\n"

TEST(a_claim_and_the_wait_for_its_copy_leave_together)
{
    struct talk talk;
    begin(&talk, &baseline_redis, 1);
    assert_true(baseline_redis.ask(&talk.driver, &claim, &talk.out));
    talk.data[talk.out.used] = '\0';
    assert_string_equal((const char *)talk.data,
                        "*10\r\n$5\r\nFCALL\r\n$5\r\nclaim\r\n$1\r\n3\r\n"
                        "$41\r\n{r1}:4be0643f-1d98-573b-97cd-ca98a65347dd\r\n"
                        "$10\r\n{r1}:clock\r\n$10\r\n{r1}:board\r\n"
                        "$36\r\n4be0643f-1d98-573b-97cd-ca98a65347dd\r\n"
                        "$1\r\n7\r\n$2\r\n-5\r\n$4\r\n1000\r\n"
                        "*3\r\n$4\r\nWAIT\r\n$1\r\n1\r\n$1\r\n0\r\n");
}

TEST(an_answer_of_redis_counts_when_it_and_its_copy_are_there)
{
    static const char answer[] = JUDGED("$5\r\nfound\r\n") ":1\r\n";
    struct talk talk;
    begin(&talk, &baseline_redis, 1);
    for (size_t i = 0; i < sizeof answer - 1; i++)
        assert_int_equal(hear(&talk, answer, i).news, BASELINE_PART);
    const struct baseline_reply heard = hear(&talk, answer, sizeof answer - 1);
    assert_int_equal(heard.news, BASELINE_ANSWER);
    assert_int_equal(heard.bytes, sizeof answer - 1);
    assert_int_equal(heard.number, 1);
    assert_int_equal(heard.outcome, OUTCOME_FOUND);
}

TEST(a_pipeline_ends_with_its_only_wait)
{
    static const char wait[] = "*3\r\n$4\r\nWAIT\r\n$1\r\n1\r\n$1\r\n0\r\n";
    struct talk talk;
    begin(&talk, &baseline_redis, 1);
    talk.driver.batch = 3;
    for (uint32_t i = 1; i <= 6; i++) {
        talk.out.used = 0;
        assert_true(baseline_redis.ask(&talk.driver, &claim, &talk.out));
        talk.data[talk.out.used] = '\0';
        const char *found = strstr((const char *)talk.data, "*3\r\n$4");
        assert_string_equal(found != NULL ? found : "", i % 3 == 0 ? wait : "");
        assert_int_equal(talk.driver.asked, i / 3);
    }
}

TEST(a_pipeline_is_acknowledged_only_by_its_wait)
{
    static const char first[] = JUDGED("$5\r\nfound\r\n");
    static const char last[] = JUDGED("$7\r\nalready\r\n") ":1\r\n";
    struct talk talk;
    begin(&talk, &baseline_redis, 1);
    talk.driver.batch = 2;
    for (uint32_t number = 1; number <= 2; number++) {
        struct baseline_reply heard = hear(&talk, first, sizeof first - 1);
        assert_int_equal(heard.news, BASELINE_OUTCOME);
        assert_int_equal(heard.number, number);
        assert_int_equal(heard.outcome, OUTCOME_FOUND);
        for (size_t i = 0; i < sizeof last - 1; i++)
            assert_int_equal(hear(&talk, last, i).news, BASELINE_PART);
        heard = hear(&talk, last, sizeof last - 1);
        assert_int_equal(heard.news, BASELINE_ANSWER);
        assert_int_equal(heard.number, number);
        assert_int_equal(heard.outcome, OUTCOME_ALREADY);
    }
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
        struct talk talk;
        begin(&talk, &baseline_redis, 1);
        assert_int_equal(hear(&talk, answers[i], strlen(answers[i])).news, BASELINE_FAULT);
        assert_true(i != 0 || strstr(talk.driver.fault, "MOVED 5") != NULL);
    }
}

/* The check value of CRC-16/XMODEM is 0x31c3. */
TEST(slots_are_those_of_the_specification)
{
    assert_int_equal(baseline_redis_slot("123456789"), 0x31c3);
}

/* --- etcd --------------------------------------------------------------------------------------
 */

#define HEAD(bytes, kind, flags, stream) {0, 0, bytes, kind, flags, 0, 0, 0, stream}

static enum outcome outcome_of(const uint8_t *answer, size_t bytes)
{
    struct talk talk;
    begin(&talk, &baseline_etcd, 0);
    assert_true(baseline_etcd.ask(&talk.driver, &claim, &talk.out));
    const struct baseline_reply heard = hear(&talk, answer, bytes);
    assert_int_equal(heard.news, BASELINE_ANSWER);
    assert_int_equal(heard.number, 1);
    assert_int_equal(heard.bytes, bytes);
    return heard.outcome;
}

/* TxnResponse: 2 is `succeeded`, 3 has a response, whose 2 is a put and 4 another TxnResponse. */
TEST(outcomes_follow_from_which_branch_etcd_took)
{
    static const uint8_t nothing[] = {0, 0, 11, 0, 0,    0, 0,    0, 1,    0,
                                      0, 0, 0,  6, 0x10, 1, 0x1a, 2, 0x12, 0};
    static const uint8_t found[] = {0, 0, 13, 0,    0, 0,    0, 0,    1, 0,    0,
                                    0, 0, 8,  0x10, 1, 0x1a, 4, 0x22, 2, 0x10, 1};
    static const uint8_t already[] = {0, 0, 11, 0, 0,    0, 0,    0, 1,    0,
                                      0, 0, 0,  6, 0x10, 1, 0x1a, 2, 0x22, 0};
    assert_int_equal(outcome_of(nothing, sizeof nothing), OUTCOME_NOTHING);
    assert_int_equal(outcome_of(found, sizeof found), OUTCOME_FOUND);
    assert_int_equal(outcome_of(already, sizeof already), OUTCOME_ALREADY);
}

TEST(etcd_gets_an_answer_to_its_settings_and_pings)
{
    static const uint8_t settings[] = HEAD(0, 4, 0, 0);
    static const uint8_t ping[] = {0, 0, 8, 6, 0, 0, 0, 0, 0, 1, 2, 3, 4, 5, 6, 7, 8};
    struct talk talk;
    begin(&talk, &baseline_etcd, 0);
    assert_int_equal(hear(&talk, settings, sizeof settings).news, BASELINE_NOTHING);
    assert_int_equal(talk.out.used, sizeof settings);
    assert_int_equal(talk.data[4], 1);
    assert_int_equal(hear(&talk, ping, sizeof ping).news, BASELINE_NOTHING);
    assert_memory_equal(talk.data + sizeof settings + 9, ping + 9, 8);
}

TEST(an_ended_call_is_reported_with_its_claim)
{
    static const uint8_t end[] = HEAD(0, 1, 5, 3);
    struct talk talk;
    begin(&talk, &baseline_etcd, 0);
    const struct baseline_reply heard = hear(&talk, end, sizeof end);
    assert_int_equal(heard.news, BASELINE_ENDED);
    assert_int_equal(heard.number, 2);
}

TEST(etcd_flow_control_is_respected)
{
    static const uint8_t more[] = {0, 0, 4, 8, 0, 0, 0, 0, 0, 0, 1, 0, 0};
    struct talk talk;
    size_t bytes = 0;
    begin(&talk, &baseline_etcd, 0);
    for (; baseline_etcd.ask(&talk.driver, &claim, &talk.out); talk.out.used = 0)
        bytes += talk.out.used;
    assert_in_range(bytes, 60000, 80000);
    assert_int_equal(hear(&talk, more, sizeof more).news, BASELINE_NOTHING);
    assert_true(baseline_etcd.ask(&talk.driver, &claim, &talk.out));
}
