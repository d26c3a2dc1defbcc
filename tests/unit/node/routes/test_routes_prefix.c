/* tests/unit/node/routes/test_routes_prefix.c -- `http.path_prefix`, with and without HTTP worker
 * threads. */
#include "tests/unit/node/routes/routes_stage.h"
#include "tests/unit/node/routes/routes_talk.h"

#include "node/routes/table.h"
#include "tests/lib/test.h"

#define PREFIX "/games/cairn"
#define HUNT                                                                                       \
    "hunt: harbour\n"                                                                              \
    "plane: flat\n"                                                                                \
    "treasures: [{ id: gate, at: { x: 0, y: 0 }, radius: 50, points: 10 }]\n"
#define CLAIM                                                                                      \
    "{\"hunt\":\"harbour\",\"claims\":[{\"player\":\"" PLAYER                                      \
    "\",\"seq\":1,\"time_ms\":5,\"x\":0,\"y\":0}]}"

TEST_FIXTURE(open_stage, close_stage);

TEST(routes_and_pages_are_served_with_and_without_the_prefix)
{
    static const char *const paths[] = {
        "/", "/admin", "/play/harbour", "/pages/style.css", "/healthz", "/v1/hunts", "/metrics?a=b",
    };
    char prefixed[64];
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        (void)snprintf(prefixed, sizeof prefixed, PREFIX "%s", paths[i]);
        get(*state, paths[i]);
        get(*state, prefixed);
    }
    get(*state, "http://localhost" PREFIX "/healthz");
}

/* The route of a proof has as many segments as a path may have. */
TEST(the_prefix_does_not_count_against_the_limit_of_segments)
{
    assert_get_refused(*state, PREFIX "/v1/hunts/none/players/" PLAYER "/actions/x/proof", 400,
                       "malformed", "seq");
}

TEST(a_claim_takes_the_same_path_through_the_threads)
{
    const struct client_request claim = {
        .method = "POST", .path = PREFIX "/hunt", .type = "application/json", .body = CLAIM};
    play_harbour(*state, HUNT);
    stage_call(*state, &claim, &reply);
    assert_status(200);
    assert_non_null(strstr(reply.body, "\"outcome\":\"found\""));
    assert_int_equal(stage_was_prepared, stage_threads > 0);
}

TEST(a_large_body_has_the_limit_of_its_route)
{
    static char text[2 * ROUTE_BODY_BYTES];
    (void)snprintf(text, sizeof text, HUNT "#%*s\n", (int)ROUTE_BODY_BYTES, "");
    put_hunt(*state, PREFIX "/v1/hunts/harbour", text);
    assert_status(200);
}

TEST(the_prefix_alone_redirects_to_the_start_page)
{
    static const char *const paths[] = {PREFIX, PREFIX "?utm_source=poster"};
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        call(*state, "GET", paths[i]);
        assert_status(308);
        assert_true(has("\r\nLocation: " PREFIX "/\r\n"));
    }
}

TEST(only_the_whole_prefix_is_removed_and_only_once)
{
    static const char *const paths[] = {
        "/games",           "/games/healthz",   "/cairn/healthz",         PREFIX "healthz",
        PREFIX "s/healthz", PREFIX "//healthz", PREFIX PREFIX "/healthz", PREFIX PREFIX,
    };
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++)
        assert_get_refused(*state, paths[i], 404, "unknown_path", "");
}

int main(void)
{
    stage_path_prefix = PREFIX;
    if (test_run() != EXIT_SUCCESS)
        return EXIT_FAILURE;
    print_message("with workers:\n");
    stage_threads = 3;
    return test_run();
}
