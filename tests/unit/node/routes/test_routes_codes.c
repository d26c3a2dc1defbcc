/* tests/unit/node/routes/test_routes_codes.c -- Treasures with a code: outcomes, and the secrecy of
 * codes. */
#include "cluster/values/record.h"
#include "tests/lib/test.h"
#include "tests/unit/node/routes/routes_stage.h"
#include "tests/unit/node/routes/routes_talk.h"

#define HARBOUR                                                                                    \
    "hunt: harbour\n"                                                                              \
    "plane: flat\n"                                                                                \
    "max_speed: 1\n"                                                                               \
    "rate: { claims: 4, per_ms: 3600000 }\n"                                                       \
    "treasures:\n"                                                                                 \
    "  - { id: gate, at: { x: 0, y: 0 }, radius: 50, points: 1 }\n"                                \
    "  - { id: card, code: K7QXM2PLRA, points: 10 }\n"                                             \
    "  - { id: wall, code: W8QXM2PLRA, at: { x: 10, y: 0 }, radius: 50, points: 100, shown: yes "  \
    "}\n"

#define CODED(code)        "\"code\":\"" code "\""
#define PLACED(code, x, y) CODED(code) ",\"x\":" #x ",\"y\":" #y

static void claim(struct stage *stage, const char *player, unsigned seq, const char *what)
{
    char text[512];
    (void)snprintf(text, sizeof text,
                   "{\"hunt\":\"harbour\",\"claims\":[{\"player\":\"%s\",\"seq\":%u,%s,"
                   "\"time_ms\":0}]}",
                   player, seq, what);
    post(stage, "/hunt", text);
}

static void assert_outcome(const char *outcome)
{
    char words[64];
    (void)snprintf(words, sizeof words, "\"outcome\":\"%s\"", outcome);
    assert_status(200);
    if (strstr(reply.body, words) == NULL)
        fail_msg("not %s: %s", outcome, reply.body);
}

TEST(the_code_alone_finds_its_treasure)
{
    struct stage *stage = *state;
    claim(stage, PLAYER, 1, CODED("k7qx-m2pl-ra"));
    assert_outcome("found\",\"treasure\":\"card");
    claim(stage, PLAYER, 1, CODED("K7QXM2PLRA"));
    assert_non_null(strstr(reply.body, "\"replayed\":true"));
    claim(stage, PLAYER, 1, CODED("K7QXM2PLRB"));
    assert_outcome("conflict");
    claim(stage, PLAYER, 2, CODED("K7QXM2PLRA"));
    assert_outcome("already");
    /* A claim with a code finds no other treasure, whatever its position. */
    claim(stage, PLAYER, 3, PLACED("K7QXM2PLRB", 0, 0));
    assert_outcome("nothing");
    claim(stage, PLAYER, 4, "\"x\":0,\"y\":0");
    assert_outcome("found\",\"treasure\":\"gate");
    claim(stage, PLAYER, 5, CODED("K7QXM2PLRC")); /* a wrong code counts against the rate */
    assert_outcome("rate_limited");
}

TEST(a_code_with_a_position_needs_both)
{
    struct stage *stage = *state;
    claim(stage, PLAYER, 1, CODED("W8QXM2PLRA"));
    assert_outcome("nothing");
    claim(stage, PLAYER, 2, PLACED("W8QXM2PLRA", 100, 0));
    assert_outcome("nothing");
    claim(stage, PLAYER, 3, PLACED("W8QXM2PLRA", 0, 0));
    assert_outcome("found\",\"treasure\":\"wall");
    /* A claim without a position is never too fast, and does not move the player. */
    claim(stage, PLAYER, 4, CODED("K7QXM2PLRA"));
    assert_outcome("found\",\"treasure\":\"card");
    claim(stage, OTHER, 1, PLACED("K7QXM2PLRA", 1000, 0));
    assert_outcome("found\",\"treasure\":\"card");
    claim(stage, OTHER, 2, PLACED("W8QXM2PLRA", 0, 0));
    assert_outcome("too_fast");
}

TEST(codes_of_another_form_are_refused)
{
    struct stage *stage = *state;
    claim(stage, PLAYER, 1, CODED("K7+QX"));
    assert_problem(422, "out_of_range", "claims[0].code");
    claim(stage, PLAYER, 1, CODED(" "));
    assert_problem(422, "out_of_range", "claims[0].code");
    claim(stage, PLAYER, 1, "\"code\":7");
    assert_problem(400, "wrong_type", "claims[0].code");
    claim(stage, PLAYER, 1, CODED("K7QX") ",\"x\":1");
    assert_problem(400, "missing_field", "claims[0].y");
    claim(stage, PLAYER, 1, CODED("K7QX") ",\"lat\":1");
    assert_problem(422, "wrong_plane", "claims[0].lat");
}

static void assert_secret(struct stage *stage, const char *path)
{
    get(stage, path);
    if (strstr(reply.body, "QXM2PLRA") != NULL)
        fail_msg("%s reveals a code: %s", path, reply.body);
}

TEST(players_never_see_a_code)
{
    struct stage *stage = *state;
    assert_secret(stage, "/v1/hunts");
    assert_secret(stage, "/v1/hunts/harbour/players/" PLAYER);
    assert_non_null(
        strstr(reply.body, "{\"id\":\"card\",\"points\":10,\"by_code\":true,\"placeless\":true}"));
    assert_non_null(strstr(reply.body, "\"by_code\":true,\"x\":10,"));
    claim(stage, PLAYER, 1, CODED("K7QXM2PLRA"));
    assert_outcome("found");
    assert_secret(stage, "/v1/hunts/harbour/players/" PLAYER "/actions/1");
    /* The organiser gets the code back as uploaded. */
    get(stage, "/v1/hunts/harbour");
    assert_non_null(strstr(reply.body, "{\"id\":\"card\",\"code\":\"K7QXM2PLRA\",\"points\":10,"));
}

TEST_WITH(a_dry_run_of_cards_alone_has_no_extent, open_stage, close_stage)
{
    struct stage *stage = *state;
    put_hunt(stage, "/v1/hunts/quiz?dry_run=true",
             "hunt: quiz\nplane: flat\ntreasures:\n  - { id: a, code: K7QXM2PLRA, points: 1 }\n");
    assert_status(200);
    assert_null(strstr(reply.body, "extent"));
    assert_non_null(strstr(reply.body, "\"field\":\"rate\""));
    assert_null(strstr(reply.body, "K7QX"));
}

static int open_harbour(void **state)
{
    return open_harbour_as(state, HARBOUR);
}

TEST_FIXTURE(open_harbour, close_stage);
