/* Checking a name before joining: the comparison, the join code, and the cost. */
#include "node/routes/request/join_budget.h"
#include "node/routes/request/team_codes.h"
#include "tests/unit/node/routes/routes_callers.h"

#define HUNT(join, more)                                                                           \
    "hunt: harbour\nplane: flat\njoin: { code: HAFEN" join " }\n" more                             \
    "treasures: [{ id: gate, code: GATE, points: 1 }]\n"

#define CHECK_PATH  PATH "/name-check"
#define NAMED(name) TEXT("{\"code\":\"hafen\",\"name\":\"%s\"}", name)

static struct caller finance;

static struct caller join_as(unsigned number, const char *name)
{
    call_api("POST", PATH "/join", NULL, TEXT("{\"key\":\"%022u\",\"name\":\"%s\"}", number, name));
    return issued_caller();
}

static int setup(void **state)
{
    (void)state;
    open_clocked_stage();
    play_harbour(&stage, HUNT("", ""));
    finance = join_as(0, "Finance");
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    stage_close(&stage);
    return 0;
}

TEST_FIXTURE(setup, teardown);

static void assert_taken(const char *name, bool taken)
{
    call_api("POST", CHECK_PATH, PUBLICLY, NAMED(name));
    if (strcmp(reply.body, taken ? "{\"taken\":true}" : "{\"taken\":false}") != 0)
        fail_msg("\"%s\": %s", name, reply.body);
}

TEST(names_are_compared_as_a_reader_would)
{
    (void)join_as(1, "Große Bären");
    (void)join_as(2, "");
    static const char *const same[] = {"Finance",  " fINANCE ",     "Fi\\u200bnance",
                                       "Ｆinance", "GROSSE  BÄREN", "große ba\\u0308ren"};
    static const char *const other[] = {"Finances", "Finance 2", "Große Baren", ""};
    for (size_t i = 0; i < sizeof same / sizeof same[0]; i++)
        assert_taken(same[i], true);
    for (size_t i = 0; i < sizeof other / sizeof other[0]; i++)
        assert_taken(other[i], false);
    call_api("POST", CHECK_PATH, PUBLICLY, NAMED(" "));
    assert_problem(422, "invalid_name", "name");
}

TEST(a_check_reserves_nothing_and_sees_every_earlier_change)
{
    assert_taken("Sales", false);
    assert_taken("Sales", false);
    const struct caller sales = join_as(1, "Sales");
    assert_taken("Sales", true);
    call_api("PUT", TEXT(PATH "/players/%s/name", sales.player), NULL, "{\"name\":\"Legal\"}");
    assert_taken("Sales", false);
    assert_taken("Legal", true);
    call_api("DELETE", TEXT(PATH "/players/%s", finance.player), NULL, NULL);
    assert_taken("Finance", false);
}

TEST(a_check_without_the_code_learns_nothing_and_costs_no_query)
{
    const uint64_t last_request_id = stage.node.last_request_id;
    call_api("POST", CHECK_PATH, PUBLICLY, "{\"name\":\"Finance\",\"code\":\"WRONG\"}");
    assert_problem(403, "wrong_code", "code");
    call_api("POST", CHECK_PATH, PUBLICLY, "{\"name\":\"Finance\"}");
    assert_problem(400, "missing_field", "code");
    assert_int_equal(stage.node.last_request_id, last_request_id);
}

TEST(wrong_codes_share_their_budget_with_joins)
{
    unsigned guesses = 0;
    do
        call_api("POST", CHECK_PATH, PUBLICLY, "{\"name\":\"Finance\",\"code\":\"WRONG\"}");
    while (reply.status == 403 && ++guesses < 2 * JOIN_WRONG_SLOT_BURST);
    assert_problem(429, "too_many_joins", "");
    call_api("POST", CHECK_PATH, PUBLICLY, NAMED("Finance"));
    assert_problem(429, "too_many_joins", "");
    call_api("POST", PATH "/join", PUBLICLY,
             "{\"key\":\"0000000000000000000002\",\"code\":\"HAFEN\"}");
    assert_problem(429, "too_many_joins", "");
}

TEST(a_closed_hunt_checks_names_only_for_the_administrator)
{
    play_harbour(&stage, HUNT(", closed: true", ""));
    call_api("POST", CHECK_PATH, PUBLICLY, NAMED("Finance"));
    assert_problem(403, "join_closed", "hunt");
    call_api("POST", CHECK_PATH, NULL, "{\"name\":\"Finance\"}");
    assert_string_equal(reply.body, "{\"taken\":true}");
}

TEST(a_hunt_that_has_ended_checks_no_name)
{
    /* The stage begins at 14:13:20. */
    play_harbour(&stage, HUNT("", "closes_at: 2026-09-21T14:13:30Z\n"));
    assert_taken("Finance", true);
    pass_epochs(&stage, 5);
    call_api("POST", CHECK_PATH, PUBLICLY, NAMED("Finance"));
    assert_problem(403, "join_closed", "hunt");
}

TEST(checks_that_wait_share_a_query)
{
    int fds[20];
    assert_taken("Finance", true);
    const uint64_t last_request_id = stage.node.last_request_id;
    const uint64_t began_ms = clock_monotonic_ms();
    for (size_t i = 0; i < sizeof fds / sizeof fds[0]; i++)
        fds[i] = begin_request("POST", CHECK_PATH, PUBLICLY, NAMED("Finance"));
    for (size_t i = 0; i < sizeof fds / sizeof fds[0]; i++) {
        finish_request(fds[i]);
        assert_string_equal(reply.body, "{\"taken\":true}");
    }
    assert_in_range(stage.node.last_request_id - last_request_id, 1,
                    (clock_monotonic_ms() - began_ms) / TEAM_CODES_PAUSE_MS);
}

static void add_players_up_to(unsigned from, unsigned count)
{
    for (unsigned number = from; number < count; number++)
        (void)join_as(number, TEXT("Team %u", number));
    get(&stage, "/v1/usage"); /* renews the node's count */
}

TEST(a_hunt_above_the_limit_is_not_searched)
{
    add_players_up_to(1, TEAM_CODES_PLAYERS_MAX);
    assert_taken(TEXT("Team %u", TEAM_CODES_PLAYERS_MAX - 1), true);
    add_players_up_to(TEAM_CODES_PLAYERS_MAX, TEAM_CODES_PLAYERS_MAX + 1);
    const uint64_t last_request_id = stage.node.last_request_id;
    assert_taken("Finance", false);
    assert_int_equal(stage.node.last_request_id, last_request_id);
}

TEST(a_check_counts_as_a_join_on_a_busy_node)
{
    unsigned admitted = 0;
    add_players_up_to(1, TEAM_CODES_PLAYERS_MAX + 1); /* so that no check waits */
    do {
        const struct join_attempt other = {.caller.slot = 1, .now_us = clock_monotonic_us()};
        for (unsigned i = 0; i < JOIN_ACCEPTED_NODE_PER_S; i++)
            join_budget_note_right(stage.routes->join_budget, &other);
        call_api("POST", CHECK_PATH, PUBLICLY, NAMED("Finance"));
    } while (reply.status == 200 && ++admitted < 100);
    assert_problem(429, "too_many_joins", "");
    assert_in_range(admitted, 0, 2 * JOIN_ACCEPTED_SLOT_PER_S + 1);
}
