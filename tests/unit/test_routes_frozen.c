/* tests/unit/test_routes_frozen.c -- From `frozen_at` on, no route reveals new results to a caller
 * without a token. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "tests/unit/routes_stage.h"
#include "tests/unit/routes_talk.h"

#define PATH "/v1/hunts/harbour"
/* Ten epochs after the start. */
#define FROZEN     "frozen_at: 2026-09-21T14:13:30Z\n"
#define LAST_EPOCH UINT64_C(1790000009)

#define HARBOUR                                                                                    \
    "hunt: harbour\n"                                                                              \
    "plane: flat\n"                                                                                \
    "treasures:\n"                                                                                 \
    "  - { id: gate, at: { x: 0, y: 0 }, radius: 5, points: 1 }\n"                                 \
    "  - { id: mast, at: { x: 100, y: 0 }, radius: 5, points: 10 }\n"                              \
    "  - { id: rare, at: { x: 200, y: 0 }, radius: 5, points: 100, supply: 2 }\n"

/* Sends the request as a public client: through a proxy, without a token. */
static void get_publicly(struct stage *stage, const char *path)
{
    const struct asking asking = {
        .method = "GET", .path = path, .headers = "X-Forwarded-For: 192.0.2.7\r\n"};
    stage_call(stage, &asking, &reply);
}

static void get_epoch(struct stage *stage, const char *path, uint64_t epoch)
{
    char text[200];
    (void)snprintf(text, sizeof text, "%s%llu", path, (unsigned long long)epoch);
    get_publicly(stage, text);
}

static void assert_tells(const char *text)
{
    assert_status(200);
    if (strstr(reply.body, text) == NULL)
        fail_msg("%s is not in %s", text, reply.body);
}

static void assert_hides(const char *text)
{
    assert_status(200);
    if (strstr(reply.body, text) != NULL)
        fail_msg("%s is in %s", text, reply.body);
}

/* PLAYER has found the gate at the freeze, and wins the rest afterwards. OTHER starts after it. */
static int open_frozen(void **state)
{
    (void)open_harbour_as(state, FROZEN HARBOUR);
    struct stage *stage = *state;
    claim_at(stage, PLAYER, 1, 0, 0);
    pass_epochs(stage, 12);
    claim_at(stage, PLAYER, 2, 100, 0);
    claim_at(stage, PLAYER, 3, 200, 0);
    claim_at(stage, OTHER, 1, 100, 0);
    pass_epochs(stage, 4);
    return 0;
}

static void the_board_stays_as_it_was(void **state)
{
    struct stage *stage = *state;
    get_publicly(stage, PATH "/leaderboard");
    assert_tells("\"epoch\":\"1790000009\"");
    assert_tells("\"players\":1");
    assert_tells("\"score\":\"1\"");
    get(stage, PATH "/leaderboard");
    assert_tells("\"players\":2");
    assert_tells("\"score\":\"111\"");
    /* For longer than other boards are kept. */
    pass_epochs(stage, 40);
    get_publicly(stage, PATH "/leaderboard");
    assert_tells("\"epoch\":\"1790000009\"");
    assert_tells("\"score\":\"1\"");
}

static void later_epochs_are_forbidden_and_uncacheable(void **state)
{
    struct stage *stage = *state;
    get_epoch(stage, PATH "/leaderboard?epoch=", LAST_EPOCH);
    assert_tells("\"score\":\"1\"");
    assert_true(has("immutable"));
    get_epoch(stage, PATH "/leaderboard?epoch=", LAST_EPOCH + 4);
    assert_problem(403, "frozen", "");
    assert_true(has("Cache-Control: no-store"));
    get(stage, PATH "/leaderboard?epoch=1790000013");
    assert_true(has("Cache-Control: no-store"));
    get_epoch(stage, "/v1/epochs/", LAST_EPOCH + 4);
    assert_tells("\"hunts\":[]");
    get_epoch(stage, "/v1/epochs/", LAST_EPOCH);
    assert_tells("\"hunt\":\"harbour\"");
}

static void players_are_as_they_were(void **state)
{
    struct stage *stage = *state;
    get_publicly(stage, PATH "/players/" PLAYER);
    assert_tells("\"score\":\"1\"");
    assert_tells("\"found\":[\"gate\"]");
    assert_tells("\"won\":[]");
    assert_tells("\"open\":[]");
    get_publicly(stage, PATH "/players/" OTHER);
    assert_tells("\"score\":\"0\"");
    assert_tells("\"found\":[]");
    get_publicly(stage, PATH "/leaderboard/around/" PLAYER);
    assert_tells("\"players\":1");
    assert_tells("\"rank\":1");
    assert_hides("\"111\"");
    get_publicly(stage, PATH "/leaderboard/around/" OTHER);
    assert_tells("\"entries\":[]");
    get(stage, PATH "/players/" PLAYER);
    assert_tells("\"score\":\"111\"");
}

static void receipts_and_awards_are_those_of_then(void **state)
{
    struct stage *stage = *state;
    get_publicly(stage, PATH "/players/" PLAYER "/actions/1");
    assert_tells("\"score\":\"1\"");
    get_publicly(stage, PATH "/players/" PLAYER "/actions/2");
    assert_problem(403, "frozen", "");
    get_publicly(stage, PATH "/awards");
    assert_hides(PLAYER);
    get_epoch(stage, PATH "/awards?epoch=", LAST_EPOCH + 2);
    assert_problem(403, "frozen", "");
    get(stage, PATH "/awards");
    assert_tells(PLAYER);
}

static void a_version_without_it_reveals_all(void **state)
{
    struct stage *stage = *state;
    put_hunt(stage, PATH, HARBOUR);
    assert_status(200);
    get_publicly(stage, PATH "/leaderboard"); /* it is not active yet */
    assert_tells("\"players\":1");
    pass_epochs(stage, 3);
    get_publicly(stage, PATH "/leaderboard");
    assert_tells("\"players\":2");
    get_publicly(stage, PATH "/players/" PLAYER);
    assert_tells("\"score\":\"111\"");
}

static void before_that_nothing_is_hidden(void **state)
{
    struct stage *stage = *state;
    claim_at(stage, PLAYER, 1, 0, 0);
    pass_epochs(stage, 2);
    get_publicly(stage, PATH "/players/" PLAYER);
    assert_tells("\"mast\"");
    get_publicly(stage, PATH "/leaderboard");
    assert_tells("\"score\":\"1\"");
}

static int open_early(void **state)
{
    return open_harbour_as(state, FROZEN HARBOUR);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, open_frozen, close_stage)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_board_stays_as_it_was),
        TEST(later_epochs_are_forbidden_and_uncacheable),
        TEST(players_are_as_they_were),
        TEST(receipts_and_awards_are_those_of_then),
        TEST(a_version_without_it_reveals_all),
        cmocka_unit_test_setup_teardown(before_that_nothing_is_hidden, open_early, close_stage),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
