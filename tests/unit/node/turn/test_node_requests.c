/* Every pending request is answered exactly once, even if replies are late or missing. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/turn/node_requests.h"
#include "tests/lib/test.h"

#define CAPACITY 4
#define NOW_US   5000

struct fixture {
    struct requests *requests;
    struct metrics metrics;
    char story[512]; /* a trace of the callbacks */
};

static int setup(void **state)
{
    static struct fixture fixture;
    fixture = (struct fixture){.requests = requests_new(CAPACITY)};
    *state = &fixture;
    return fixture.requests != NULL ? 0 : -1;
}

static int teardown(void **state)
{
    struct fixture *fixture = *state;
    requests_free(fixture->requests);
    return 0;
}

TEST_FIXTURE(setup, teardown);

static void trace(struct fixture *fixture, const char *word)
{
    const size_t used = strlen(fixture->story);
    (void)snprintf(fixture->story + used, sizeof fixture->story - used, "%s ", word);
}

static void on_results(void *context, const struct result *results, uint32_t count)
{
    trace(context, "results");
    for (uint32_t i = 0; i < count; i++)
        trace(context, outcome_name(results[i].outcome));
}

static void on_answer(void *context, const struct query_reply *reply)
{
    trace(context, "answer");
    trace(context, status_name(reply->status));
}

static void on_defined(void *context, const struct effect *defined)
{
    trace(context, "defined");
    trace(context, status_name(defined->defined.status));
}

static uint64_t add_request(struct fixture *fixture, uint64_t now_us, uint32_t count)
{
    static const struct action actions[3] = {
        {.kind = ACTION_CLAIM, .seq = 1},
        {.kind = ACTION_CLAIM, .seq = 2},
        {.kind = ACTION_CLAIM, .seq = 3},
    };
    const uint64_t request_id = requests_add_actions(fixture->requests, now_us, actions, count);
    if (request_id != 0)
        requests_call_results(fixture->requests, request_id, on_results, fixture);
    return request_id;
}

static void reply(struct fixture *fixture, uint64_t request_id, uint32_t index,
                  enum outcome outcome)
{
    const struct reply chunk = {
        .request_id = request_id, .index = index, .result = {.outcome = outcome}};
    requests_result(fixture->requests, &chunk);
}

static uint32_t give_up_all(struct fixture *fixture)
{
    return requests_expire(fixture->requests, UINT64_MAX);
}

TEST(results_are_delivered_in_request_order_once_all_have_arrived)
{
    struct fixture *fixture = *state;
    const uint64_t request_id = add_request(fixture, 0, 3);
    reply(fixture, request_id, 2, OUTCOME_TAP);
    reply(fixture, request_id, 0, OUTCOME_FOUND);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    assert_string_equal(fixture->story, "");
    reply(fixture, request_id, 1, OUTCOME_NOTHING);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    assert_string_equal(fixture->story, "results found nothing tap ");
    assert_int_equal(requests_count(fixture->requests), 0);
    assert_int_equal(requests_actions(fixture->requests), 0);
}

static void on_named(void *context, const struct result *results, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        trace(context, results[i].treasure_id);
}

TEST(a_treasures_name_outlives_the_definition_it_came_from)
{
    struct fixture *fixture = *state;
    const uint64_t request_id = add_request(fixture, 0, 2);
    requests_call_results(fixture->requests, request_id, on_named, fixture);
    char *name = strdup("anchor");
    assert_non_null(name);
    requests_result(fixture->requests,
                    &(struct reply){.request_id = request_id,
                                    .index = 0,
                                    .result = {.outcome = OUTCOME_FOUND, .treasure_id = name}});
    memset(name, 'x', strlen(name));
    free(name);
    char longest[NAME_LENGTH_MAX + 1];
    memset(longest, 'a', NAME_LENGTH_MAX);
    longest[NAME_LENGTH_MAX] = '\0';
    requests_result(fixture->requests,
                    &(struct reply){.request_id = request_id,
                                    .index = 1,
                                    .result = {.outcome = OUTCOME_FOUND, .treasure_id = longest}});
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    char expected[128];
    (void)snprintf(expected, sizeof expected, "anchor %s ", longest);
    assert_string_equal(fixture->story, expected);
}

TEST(an_expired_action_is_unavailable_and_its_late_result_is_ignored)
{
    struct fixture *fixture = *state;
    const uint64_t request_id = add_request(fixture, 100, 2);
    reply(fixture, request_id, 1, OUTCOME_FOUND);
    assert_int_equal(requests_expire(fixture->requests, 100), 0);
    assert_int_equal(requests_expire(fixture->requests, 101), 1);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    reply(fixture, request_id, 0, OUTCOME_FOUND);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    assert_string_equal(fixture->story, "results unavailable found ");
}

TEST(a_request_id_is_not_reused)
{
    struct fixture *fixture = *state;
    const uint64_t first = add_request(fixture, 0, 1);
    assert_int_equal(give_up_all(fixture), 1);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    const uint64_t second = add_request(fixture, 0, 1);
    assert_int_not_equal(first, second);
    reply(fixture, first, 0, OUTCOME_FOUND);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    assert_string_equal(fixture->story, "results unavailable ");
    reply(fixture, second, 0, OUTCOME_FOUND);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    assert_string_equal(fixture->story, "results unavailable results found ");
}

TEST(a_full_table_rejects_requests)
{
    struct fixture *fixture = *state;
    for (int round = 0; round < 3; round++) {
        uint64_t request_ids[CAPACITY];
        for (int i = 0; i < CAPACITY; i++) {
            request_ids[i] = add_request(fixture, 0, 2);
            assert_int_not_equal(request_ids[i], 0);
        }
        assert_int_equal(add_request(fixture, 0, 1), 0);
        assert_int_equal(requests_add(fixture->requests, 0), 0);
        assert_int_equal(requests_actions(fixture->requests), 2 * CAPACITY);
        for (int i = 0; i < CAPACITY; i++) {
            reply(fixture, request_ids[(i * 3 + round) % CAPACITY], 0, OUTCOME_FOUND);
            reply(fixture, request_ids[(i * 3 + round) % CAPACITY], 1, OUTCOME_FOUND);
        }
        requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
        assert_int_equal(requests_count(fixture->requests), 0);
    }
}

TEST(only_overdue_requests_expire)
{
    struct fixture *fixture = *state;
    (void)add_request(fixture, 10, 1);
    const uint64_t middle = add_request(fixture, 20, 1);
    (void)add_request(fixture, 30, 1);
    reply(fixture, middle, 0, OUTCOME_FOUND);
    assert_int_equal(requests_expire(fixture->requests, 25), 1);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    assert_string_equal(fixture->story, "results found results unavailable ");
    assert_int_equal(requests_count(fixture->requests), 1);
}

TEST(queries_and_definitions_are_answered_or_time_out)
{
    struct fixture *fixture = *state;
    const struct query_reply yes = {.status = STATUS_OK};
    const uint64_t timed = requests_add(fixture->requests, 0);
    requests_call_answer(fixture->requests, timed, on_answer, fixture);
    const uint64_t definition = requests_add(fixture->requests, 0);
    requests_call_defined(fixture->requests, definition, on_defined, fixture);
    requests_call_answer(fixture->requests, requests_add(fixture->requests, 0), on_answer, fixture);

    requests_answer(fixture->requests, timed, &yes);
    const struct effect conflict = {
        .kind = EFFECT_DEFINED,
        .defined = {.request_id = definition, .status = STATUS_CONFLICT},
    };
    requests_defined(fixture->requests, &conflict);
    assert_int_equal(give_up_all(fixture), 1);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    assert_string_equal(fixture->story, "answer ok defined conflict answer not leader ");
}

TEST(a_proposal_that_expires_has_an_unknown_outcome)
{
    struct fixture *fixture = *state;
    requests_call_defined(fixture->requests, requests_add(fixture->requests, 0), on_defined,
                          fixture);
    assert_int_equal(give_up_all(fixture), 1);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    assert_string_equal(fixture->story, "defined unknown outcome ");
}

TEST(unknown_request_ids_are_ignored)
{
    struct fixture *fixture = *state;
    const uint64_t request_id = add_request(fixture, 0, 1);
    reply(fixture, 0, 0, OUTCOME_FOUND);
    reply(fixture, UINT64_MAX, 0, OUTCOME_FOUND);
    reply(fixture, request_id + 1, 0, OUTCOME_FOUND);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    assert_string_equal(fixture->story, "");
}

TEST(delivered_results_are_counted_with_their_latency)
{
    struct fixture *fixture = *state;
    const struct metrics *metrics = &fixture->metrics;
    const uint64_t request_id = add_request(fixture, 1000, 2);
    requests_call_answer(fixture->requests, requests_add(fixture->requests, 1000), on_answer,
                         fixture);
    reply(fixture, request_id, 0, OUTCOME_FOUND);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    assert_int_equal(metrics->actions[OUTCOME_FOUND], 0);

    assert_int_equal(give_up_all(fixture), 2);
    requests_deliver(fixture->requests, NOW_US, &fixture->metrics);
    assert_int_equal(metrics->actions[OUTCOME_FOUND], 1);
    assert_int_equal(metrics->actions[OUTCOME_UNAVAILABLE], 1);
    assert_int_equal(metrics->commit.count, 1);
    assert_int_equal(metrics->commit.sum_us, NOW_US - 1000);
}
