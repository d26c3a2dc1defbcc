/* tests/unit/node/routes/test_routes_corrections.c -- Bans, adjustments and voids, and their effect
 * on players' pages, boards and awards. */
#include "tests/lib/test.h"
#include "tests/unit/node/routes/routes_stage.h"
#include "tests/unit/node/routes/routes_talk.h"

#define HUNT                                                                                       \
    "hunt: harbour\n"                                                                              \
    "plane: flat\n"                                                                                \
    "treasures:\n"                                                                                 \
    "  - { id: gate, at: { x: 0, y: 0 }, radius: 50, points: 10 }\n"                               \
    "  - { id: frog, at: { x: 1000, y: 0 }, radius: 50, points: 100, supply: 1 }\n"

#define PLAYERS "/v1/hunts/harbour/players/"
#define BOARD   "/v1/hunts/harbour/leaderboard"
#define AWARDS  "/v1/hunts/harbour/awards"

static void change(struct stage *stage, const char *method, const char *path, const char *text)
{
    const struct client_request request = {
        .method = method, .path = path, .type = "application/json", .body = text};
    stage_call(stage, &request, &reply);
}

static void assert_says(const char *text)
{
    if (strstr(reply.body, text) == NULL)
        fail_msg("%s is not in %s", text, reply.body);
}

static int open_harbour(void **state)
{
    return open_harbour_as(state, HUNT);
}

TEST_FIXTURE(open_harbour, close_stage);

TEST(a_ban_lasts_until_it_is_lifted)
{
    struct stage *stage = *state;
    claim_at(stage, PLAYER, 1, 0, 0);
    change(stage, "PUT", PLAYERS PLAYER "/ban", "{\"reason\":\"two phones\",\"by\":\"desk\"}");
    assert_status(200);
    assert_says("\"banned\":true,\"since_ms\":17900000");
    assert_true(has("no-store"));
    char first[256];
    (void)snprintf(first, sizeof first, "%.255s", reply.body);
    change(stage, "PUT", PLAYERS PLAYER "/ban", "");
    assert_string_equal(reply.body, first);
    claim_at(stage, PLAYER, 2, 1000, 0);
    assert_says("\"outcome\":\"ended\",\"why\":\"banned\"");
    pass_epochs(stage, 2);
    get(stage, BOARD);
    assert_says("\"players\":0");
    get(stage, PLAYERS PLAYER);
    assert_says("\"banned\":true");
    assert_null(strstr(reply.body, "\"rank\""));

    call(stage, "DELETE", PLAYERS PLAYER "/ban");
    assert_status(200);
    assert_says("\"banned\":false");
    claim_at(stage, PLAYER, 2, 1000, 0);
    assert_says("\"outcome\":\"pending\"");
    pass_epochs(stage, 3);
    get(stage, BOARD);
    assert_says("\"players\":1");
}

TEST(an_adjustment_is_set_and_withdrawn_under_its_key)
{
    struct stage *stage = *state;
    claim_at(stage, PLAYER, 1, 0, 0);
    const char *dog = PLAYERS PLAYER "/adjustments/found-the-dog";
    change(stage, "PUT", dog, "{\"points\":20,\"reason\":\"found the lost dog\",\"by\":\"desk\"}");
    assert_status(200);
    assert_says("\"key\":\"found-the-dog\",\"points\":20,\"score\":\"30\"");
    change(stage, "PUT", dog, "{\"points\":20}");
    assert_says("\"score\":\"30\"");
    change(stage, "PUT", dog, "{\"points\":21}");
    assert_problem(409, "conflict", "points");
    call(stage, "DELETE", dog);
    assert_says("\"points\":0,\"score\":\"10\"");
    change(stage, "PUT", PLAYERS OTHER "/adjustments/k", "{\"points\":1}");
    assert_problem(404, "unknown_player", "player");
    change(stage, "PUT", dog, "{}");
    assert_problem(400, "missing_field", "points");
    change(stage, "PUT", dog, "{\"points\":1000001}");
    assert_problem(422, "out_of_range", "points");
    change(stage, "PUT", dog, "{\"points\":1.5}");
    assert_problem(400, "wrong_type", "points");
}

/* Adjusts a new player's score under new keys until one is rejected; returns how many were not. */
static unsigned adjust_until_full(struct stage *stage, unsigned number)
{
    char player[40], path[160];
    (void)snprintf(player, sizeof player, "00000000-0000-4000-8000-%012u", number);
    claim_at(stage, player, 1, 0, 0);
    for (unsigned count = 0;; count++) {
        (void)snprintf(path, sizeof path, PLAYERS "%s/adjustments/k%u", player, count);
        change(stage, "PUT", path, "{\"points\":1}");
        if (reply.status != 200)
            return count;
    }
}

static int open_one_range(void **state)
{
    stage_ranges = 1;
    const int status = open_harbour(state);
    stage_ranges = STAGE_RANGES;
    return status;
}

TEST_WITH(a_rejected_adjustment_names_the_limit_that_was_reached, open_one_range, close_stage)
{
    struct stage *stage = *state;
    for (unsigned number = 0; adjust_until_full(stage, number) == ADJUSTMENTS_MAX; number++) {
        assert_problem(409, "full", "key");
        assert_says("at most 64 adjustments");
    }
    assert_problem(409, "full", "key");
    assert_says("cluster.players_max");
    assert_says("cairnctl settings set players_max");
}

/* The rank is never given twice. */
TEST(a_voided_award_lets_another_one_win)
{
    struct stage *stage = *state;
    const char *frog = PLAYERS PLAYER "/actions/1/void";
    claim_at(stage, PLAYER, 1, 1000, 0);
    change(stage, "PUT", frog, "");
    assert_problem(409, "nothing_to_void", "seq");
    assert_says("is pending until epoch");
    pass_epochs(stage, 3);
    claim_at(stage, OTHER, 1, 1000, 0);
    assert_says("\"outcome\":\"sold_out\"");
    change(stage, "PUT", frog, "{\"reason\":\"stood behind the fence\"}");
    assert_status(200);
    assert_says("\"outcome\":\"won\",\"treasure\":\"frog\",\"points\":0,\"score\":\"0\"");
    assert_says("\"voided\":true");
    pass_epochs(stage, 3);
    claim_at(stage, OTHER, 2, 1000, 0);
    assert_says("\"outcome\":\"pending\"");
    pass_epochs(stage, 3);
    get(stage, AWARDS);
    assert_says("\"awarded\":2");
    assert_says("\"place\":2,\"player\":\"" OTHER "\"");
    assert_says("\"voided\":true},{\"place\":2");
    get(stage, BOARD);
    assert_says("\"rank\":1,\"player\":\"" OTHER "\"");
    change(stage, "PUT", PLAYERS OTHER "/actions/1/void", "");
    assert_problem(409, "nothing_to_void", "seq");
    change(stage, "PUT", PLAYERS OTHER "/actions/9/void", "");
    assert_problem(404, "not_judged", "seq");
}

TEST(correction_bodies_are_validated)
{
    struct stage *stage = *state;
    const char *ban = PLAYERS PLAYER "/ban";
    char text[400];
    claim_at(stage, PLAYER, 1, 0, 0);
    change(stage, "PUT", ban, "{\"points\":1}");
    assert_problem(400, "unknown_field", "points");
    change(stage, "PUT", ban, "{\"reason\":1}");
    assert_problem(400, "wrong_type", "reason");
    change(stage, "PUT", ban, "[");
    assert_problem(400, "malformed", "");
    (void)snprintf(text, sizeof text, "{\"reason\":\"%0201d\"}", 0);
    change(stage, "PUT", ban, text);
    assert_problem(422, "out_of_range", "reason");
    (void)snprintf(text, sizeof text, "{\"by\":\"%041d\"}", 0);
    change(stage, "PUT", ban, text);
    assert_problem(422, "out_of_range", "by");
    const struct client_request plain = {
        .method = "PUT", .path = ban, .type = "text/plain", .body = "{}"};
    stage_call(stage, &plain, &reply);
    assert_problem(415, "unsupported_type", "");
    change(stage, "PUT", PLAYERS PLAYER "/adjustments/Dog", "{\"points\":1}");
    assert_problem(400, "malformed", "key");
    get(stage, PLAYERS PLAYER);
    assert_null(strstr(reply.body, "banned"));
}

/* The audit trail says why a player's points changed, and who changed them. */
TEST(corrections_are_listed)
{
    struct stage *stage = *state;
    const char *done = PLAYERS PLAYER "/corrections";
    get(stage, done);
    assert_says("\"corrections\":[],\"earlier\":0}");
    claim_at(stage, PLAYER, 1, 0, 0);
    change(stage, "PUT", PLAYERS PLAYER "/ban", "{\"reason\":\"two phones\",\"by\":\"desk\"}");
    call(stage, "DELETE", PLAYERS PLAYER "/ban");
    change(stage, "PUT", PLAYERS PLAYER "/adjustments/dog", "{\"points\":20}");
    call(stage, "DELETE", PLAYERS PLAYER "/adjustments/dog");
    change(stage, "PUT", PLAYERS PLAYER "/actions/1/void", "{\"reason\":\"fence\"}");
    get(stage, done);
    assert_true(has("no-store"));
    assert_says("[{\"type\":\"banned\",\"reason\":\"two "
                "phones\",\"by\":\"desk\",\"role\":\"administrator\",\"range\":");
    assert_says("{\"type\":\"unbanned\",\"role\":\"administrator\",\"range\":");
    assert_says(
        "\"key\":\"dog\",\"points\":20,\"withdrawn\":true,\"role\":\"administrator\",\"range\":");
    assert_says("\"key\":\"dog\",\"points\":-20,\"role\":\"administrator\",\"range\":");
    assert_says("{\"type\":\"voided\",\"seq\":\"1\",\"treasure\":\"gate\",\"points\":-10,"
                "\"reason\":\"fence\",\"role\":\"administrator\",\"range\":");
    assert_null(strstr(reply.body, "\"log_index\":\"0\""));
}

TEST(only_the_newest_corrections_are_listed)
{
    struct stage *stage = *state;
    claim_at(stage, PLAYER, 1, 0, 0);
    for (int i = 0; i < 101; i++) {
        change(stage, "PUT", PLAYERS PLAYER "/adjustments/dog", "{\"points\":7}");
        call(stage, "DELETE", PLAYERS PLAYER "/adjustments/dog");
    }
    get(stage, PLAYERS PLAYER "/corrections?consistent=true");
    assert_says("\"corrections\":[{\"type\":\"adjusted\",\"key\":\"dog\",\"points\":7,");
    assert_says("\"earlier\":2}");
}
