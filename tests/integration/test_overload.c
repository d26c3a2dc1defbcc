/* An overloaded node rejects the excess with 503 and Retry-After, answers and keeps what it
 * accepted, and recovers when the load ends.
 *
 * CAIRN_SEED determines the claims, but not the machine's timing. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/process_compare.h"
#include "tests/lib/process_http.h"
#include "tests/lib/process_single.h"
#include "tests/lib/test.h"

/* Far below the load: each of sixteen clients has up to six claims in flight. */
#define WAITING_ACTIONS "limits.waiting_actions=4"

#define REFUSED_MIN  200
#define ANSWERED_MIN 200
#define SLICE_MS     50

/* Admitted requests take milliseconds; the rest is slack for a busy machine. */
#define ANSWER_WITHIN_MS 5000

static void assert_served(const struct single *test, struct link *link)
{
    static const char *const cheap[] = {"/healthz", "/readyz", "/metrics"};
    for (size_t i = 0; i < sizeof cheap / sizeof cheap[0]; i++)
        assert_int_equal(http_exchange(link, test->process.port, "GET", cheap[i], "").status, 200);
}

static uint64_t shed_total(const struct single *test, struct link *link)
{
    static const char name[] = "\ncairn_requests_shed_total ";
    const struct answer page = http_exchange(link, test->process.port, "GET", "/metrics", "");
    const char *line = strstr(page.body, name);
    assert_non_null(line);
    return strtoull(line + strlen(name), NULL, 10);
}

/* Overloads the node until enough requests were answered and enough rejected. */
static void overload(struct single *test, struct link *link)
{
    const uint64_t start = process_now_ms();
    while (test->load.refused < REFUSED_MIN || test->load.answers < ANSWERED_MIN) {
        if (process_now_ms() - start > PROCESS_WAIT_MS)
            fail_msg("%llu answered and %llu refused; the node said: %s",
                     (unsigned long long)test->load.answers, (unsigned long long)test->load.refused,
                     process_said(&test->process));
        load_run(&test->load, &test->process, SLICE_MS);
        assert_served(test, link);
    }
}

TEST_FIXTURE(single_setup, single_teardown);

TEST(excess_load_is_rejected_and_no_accepted_claim_is_lost)
{
    struct single *test = *state;
    static const char *const arguments[] = {"--set", WAITING_ACTIONS, NULL};
    char digest[DIGEST_BYTES];
    char digest_again[DIGEST_BYTES];
    struct link link;
    link_init(&link);
    process_launch(&test->process, arguments);
    process_wait_ready(&test->process);
    load_put_hunt(&test->process);

    overload(test, &link);
    const uint64_t shed = shed_total(test, &link);
    assert_true(shed > 0);
    assert_true(test->load.slowest_ms < ANSWER_WITHIN_MS);

    /* The load ends: every rejected request eventually succeeds, and the node becomes idle. */
    load_finish(&test->load, &test->process);
    assert_served(test, &link);
    const uint64_t shed_in_the_end = shed_total(test, &link);
    compare_all(&test->players, &test->process, digest);
    assert_int_equal(shed_total(test, &link), shed_in_the_end);
    link_close(&link);

    /* Check again after a restart, without the low limit. */
    process_kill(&test->process);
    process_start(&test->process);
    compare_all(&test->players, &test->process, digest_again);
    assert_string_equal(digest_again, digest);
    print_message("answers=%llu refused=%llu shed=%llu slowest_ms=%llu\n",
                  (unsigned long long)test->load.answers, (unsigned long long)test->load.refused,
                  (unsigned long long)shed, (unsigned long long)test->load.slowest_ms);
    link_fini(&link);
}
