/* tests/unit/node/routes/test_routes_preview.c -- Previews: they agree with a real hunt, leave it
 * alone, keep their own clock, and are bounded. */
#include <semaphore.h>

#include "cluster/base/rng.h"
#include "node/hunts/preview.h"
#include "node/routes/request/hunt_queue.h"
#include "tests/lib/test.h"
#include "tests/unit/node/routes/routes_stage.h"
#include "tests/unit/node/routes/routes_talk.h"

#define PATH "/v1/hunts/harbour/preview"
#define HEAD "hunt: harbour\nplane: flat\n"

#define HARBOUR                                                                                    \
    HEAD "title: Harbour\nlanguage: fr\nlook: { colour: '#c8102e', welcome: Bienvenue }\n"         \
         "reactions: [x]\n"                                                                        \
         "route: { order: shuffle, stations: [gate, zoo, trees], last: end }\n"                    \
         "treasures:\n"                                                                            \
         "- { id: gate, title: Gate, at: { x: 0, y: 0 }, radius: 5, points: 1, shown: true }\n"    \
         "- { id: zoo, question: Who, answers: [éléphant], points: 2 }\n"                          \
         "- { id: oak, one_of: trees, at: { x: 100, y: 0 }, radius: 5, points: 4 }\n"              \
         "- { id: elm, one_of: trees, at: { x: 200, y: 0 }, radius: 5, points: 8 }\n"              \
         "- { id: end, code: K7QXM2PLRA, points: 16, supply: 1 }\n"                                \
         "- { id: cup, at: { x: 300, y: 0 }, radius: 5, points: 32, supply: 2,\n"                  \
         "    requires: [zoo], taps: { count: 2, within_ms: 3600000 } }\n"                         \
         "- { id: box, at: { x: 400, y: 0 }, radius: 5, points: 64, unlock: { reactions: 2 } }\n"

#define CARD     "treasures:\n- { id: card, code: K7QXM2PLRA, points: 10, supply: 1 }\n"
#define FIND_IT  "{\"code\":\"k7qx-m2pl-ra\"}"
#define APPLAUD  ("{\"to\":\"" PLAYER "\",\"emoji\":\"x\"}")
#define YEAR2090 INT64_C(3786912000000)
#define HOUR_MS  INT64_C(3600000)

static json_t *game; /* the next request */

static void begin(const char *draft)
{
    json_decref(game);
    game =
        json_pack("{s:s,s:s,s:[],s:[]}", "draft", draft, "player", PLAYER, "claims", "reactions");
    assert_non_null(game);
}

static void set(const char *key, json_t *value)
{
    assert_int_equal(json_object_set_new(game, key, value), 0);
}

/* Appends an action with these members, and returns it. */
static json_t *add(const char *list, const char *player, const char *members, int64_t time_ms)
{
    const size_t before = json_array_size(json_object_get(game, "claims")) +
                          json_array_size(json_object_get(game, "reactions"));
    json_t *action = json_pack("{s:s,s:I,s:I}", "player", player, "seq", (json_int_t)before + 1,
                               "time_ms", (json_int_t)time_ms);
    assert_int_equal(json_object_update_new(action, json_loads(members, 0, NULL)), 0);
    assert_int_equal(json_array_append_new(json_object_get(game, list), action), 0);
    return action;
}

static void post_json(struct stage *stage, const char *path, const json_t *body)
{
    char *text = json_dumps(body, JSON_COMPACT);
    post(stage, path, text);
    free(text);
}

/* The caller releases the response. */
static json_t *play(struct stage *stage)
{
    post_json(stage, PATH, game);
    assert_status(200);
    return parsed();
}

static void assert_says(const char *words)
{
    if (strstr(reply.body, words) == NULL)
        fail_msg("no %s in %s", words, reply.body);
}

static void assert_plays(struct stage *stage, const char *words)
{
    json_decref(play(stage));
    assert_says(words);
}

/* Compares all members but those that give the position in a log, or the rank. */
static void assert_alike(json_t *real, json_t *previewed)
{
    static const char *const ignored[] = {
        "epoch", "hlc",        "range",    "log_index",   "settled_through_epoch",
        "rank",  "rank_epoch", "instance", "first_epoch", "active_from_epoch"};
    for (size_t i = 0; i < sizeof ignored / sizeof *ignored; i++) {
        (void)json_object_del(real, ignored[i]);
        (void)json_object_del(previewed, ignored[i]);
    }
    if (json_equal(real, previewed) == 0)
        fail_msg("real: %s\npreview: %s", json_dumps(real, 0), json_dumps(previewed, 0));
}

/* Sends the newest action of the list to the real hunt, lets it settle, and compares the result and
 * the player's page with those of a preview of the whole game. Returns a bit for the outcome. */
static uint32_t compare_step(struct stage *stage, const char *list, json_t *action)
{
    char path[128];
    json_t *body = json_pack("{s:[O]}", list, action);
    post_json(stage, "/v1/hunts/harbour/claims", body);
    json_t *judged = parsed();
    json_t *result = json_array_get(json_object_get(judged, "results"), 0);
    pass_epochs(stage, 3);
    (void)snprintf(path, sizeof path, "/v1/hunts/harbour/players/%s", text_of(action, "player"));
    json_t *page = get_json(stage, path);

    set("player", json_string(text_of(action, "player")));
    json_t *played = play(stage);
    const json_t *results = json_object_get(played, "results");
    const bool is_claim = strcmp(list, "claims") == 0;
    const size_t end = json_array_size(is_claim ? json_object_get(game, "claims") : results);
    assert_alike(result, json_array_get(results, end - 1));
    assert_alike(page, json_object_get(played, "player"));
    unsigned outcome = 0;
    while (strcmp(outcome_name((enum outcome)outcome), text_of(result, "outcome")) != 0)
        outcome++;
    json_decref(played);
    json_decref(page);
    json_decref(judged);
    json_decref(body);
    return UINT32_C(1) << outcome;
}

TEST_FIXTURE(open_stage, close_stage);

TEST(a_random_game_ends_as_in_a_real_hunt)
{
    static const char *const players[] = {PLAYER, OTHER, "00000000-0000-4000-8000-000000000003"};
    static const char *const moves[] = {"{\"x\":0,\"y\":0}",
                                        "{\"x\":100,\"y\":0}",
                                        "{\"x\":200,\"y\":0}",
                                        "{\"x\":300,\"y\":0}",
                                        "{\"x\":400,\"y\":0}",
                                        "{\"treasure\":\"zoo\",\"answer\":\"ELEPHANT !\"}",
                                        FIND_IT,
                                        APPLAUD};
    struct stage *stage = *state;
    struct rng rng;
    uint32_t seen = 0;
    rng_init(&rng, 7);
    play_harbour(stage, HARBOUR);
    begin(HARBOUR);
    set("start_ms", json_integer(0));
    set("now_ms", json_integer(HOUR_MS));
    /* The real hunt knows the player from here on, as the preview does. */
    seen |= compare_step(stage, "claims", add("claims", PLAYER, FIND_IT, 0));
    for (int64_t step = 1; step < 200; step++) {
        const char *move = moves[rng_below(&rng, sizeof moves / sizeof *moves)];
        const char *list = strstr(move, "emoji") != NULL ? "reactions" : "claims";
        const char *player = players[rng_below(&rng, 3)];
        seen |= compare_step(stage, list, add(list, player, move, step * 1000));
    }
    assert_int_equal(seen, 1U << OUTCOME_FOUND | 1U << OUTCOME_PENDING | 1U << OUTCOME_TAP |
                               1U << OUTCOME_NOTHING | 1U << OUTCOME_ALREADY |
                               1U << OUTCOME_SOLD_OUT | 1U << OUTCOME_REACTED |
                               1U << OUTCOME_INVALID);
    json_t *info = get_json(stage, "/v1/hunts/harbour/info");
    json_t *played = play(stage);
    assert_alike(info, json_object_get(played, "info"));
    json_decref(played);
    json_decref(info);
}

TEST(a_preview_neither_changes_nor_reads_the_real_hunt)
{
    struct stage *stage = *state;
    begin(HEAD CARD);
    json_t *body = json_pack("{s:[O]}", "claims", add("claims", PLAYER, FIND_IT, 0));
    assert_plays(stage, "\"won\":[\"card\"]");
    pass_epochs(stage, 3);
    assert_get_refused(stage, "/v1/hunts/harbour", 404, "unknown_hunt", "hunt");

    play_harbour(stage, HEAD CARD);
    assert_plays(stage, "\"won\":[\"card\"]");
    pass_epochs(stage, 3);
    get(stage, "/v1/hunts/harbour/players");
    assert_says("\"players\":[]");
    post_json(stage, "/v1/hunts/harbour/claims", body);
    assert_says("\"outcome\":\"pending\"");
    assert_says("\"replayed\":false");
    pass_epochs(stage, 3);
    get(stage, "/v1/hunts/harbour/players/" PLAYER);
    assert_says("\"won\":[\"card\"]");

    begin(HEAD CARD);
    assert_plays(stage, "\"supply_left\":1");
    json_decref(body);
}

static void assert_time(struct stage *stage, const char *key, int64_t expected_ms)
{
    json_t *played = play(stage);
    assert_int_equal(json_integer_value(json_object_get(played, key)), expected_ms);
    json_decref(played);
}

TEST(a_preview_starts_while_the_hunt_is_open)
{
    struct stage *stage = *state;
    begin(HEAD "opens_at: 2090-01-01T00:00:00Z\n" CARD);
    assert_time(stage, "start_ms", YEAR2090);
    begin(HEAD "opens_at: 1970-01-01T01:00:00Z\ncloses_at: 1970-01-01T09:00:00Z\n" CARD);
    assert_time(stage, "start_ms", HOUR_MS);
    begin(HEAD "closes_at: 1970-01-01T09:00:00Z\n" CARD);
    assert_time(stage, "start_ms", 8 * HOUR_MS);
    begin(HEAD "opens_at: 9999-01-01T00:00:00Z\n" CARD);
    assert_time(stage, "start_ms", PREVIEW_MS_MAX);
    begin(HEAD "opens_at: 1970-01-01T01:00:00Z\n" CARD);
    json_t *played = play(stage);
    assert_in_range(json_integer_value(json_object_get(played, "start_ms")),
                    node_now(&stage->node).physical_us / 1000 - HOUR_MS,
                    node_now(&stage->node).physical_us / 1000);
    json_decref(played);
}

TEST(windows_and_decay_follow_the_clock_but_rate_and_speed_do_not_apply)
{
    struct stage *stage = *state;
    begin(HEAD "opens_at: 2090-01-01T00:00:00Z\ncloses_at: 2090-01-01T03:00:00Z\n"
               "max_speed: 1\nrate: { claims: 1, per_ms: 3600000 }\nclaim_ttl_ms: 1000\n"
               "treasures:\n"
               "- { id: a, at: { x: 0, y: 0 }, radius: 5, points: 9,\n"
               "    decay: { per_ms: 3600000, points: 2 } }\n"
               "- { id: b, at: { x: 9000, y: 0 }, radius: 5, points: 100,\n"
               "    window: { from: 2090-01-01T01:00:00Z, to: 2090-01-01T02:00:00Z } }\n");
    add("claims", PLAYER, "{\"x\":9000,\"y\":0}", YEAR2090);
    assert_time(stage, "next_ms", YEAR2090 + HOUR_MS);
    assert_says("\"outcome\":\"closed\"");
    assert_says("\"rate\":{\"claims\":1,");

    set("now_ms", json_integer(YEAR2090 + HOUR_MS));
    assert_plays(stage, "\"open\":[{\"id\":\"a\",\"points\":7,\"drop_ms\":3786919200000,"
                        "\"drop_points\":2},{\"id\":\"b\"");
    add("claims", PLAYER, "{\"x\":9000,\"y\":0}", YEAR2090 + HOUR_MS);
    add("claims", PLAYER, "{\"x\":0,\"y\":0}", YEAR2090 + HOUR_MS);
    assert_plays(stage, "\"score\":\"107\",\"found\":[\"a\",\"b\"]");

    set("now_ms", json_integer(YEAR2090 + 3 * HOUR_MS));
    add("claims", PLAYER, "{\"x\":0,\"y\":0}", INT64_MAX);
    assert_time(stage, "next_ms", 0);
    assert_says("\"outcome\":\"ended\"");
}

TEST(a_reaction_reaches_the_player_before_their_first_claim)
{
    begin(HARBOUR);
    add("reactions", OTHER, APPLAUD, 0);
    assert_plays(*state, "\"reactions_missing\":1");
}

TEST(a_photo_needs_no_upload_and_a_link_comes_with_its_hint)
{
    begin(HEAD "join: { code: A }\ntreasures:\n- { id: a, photo: true, tries: 2, points: 7 }\n"
               "- { id: b, photo: true, requires: [a], link: 'https://example.org', points: 1 }\n");
    assert_plays(*state, "\"open\":[{\"id\":\"a\",\"points\":7,\"placeless\":true,"
                         "\"photo\":{\"tries_left\":2,\"rejected\":false}}]");
    assert_says("\"photo_days\":30");
    assert_false(body_has("example.org"));
    add("claims", PLAYER, "{\"treasure\":\"a\",\"photo\":\"any\"}", 0);
    assert_plays(*state, "\"score\":\"7\"");
    assert_says("\"id\":\"b\",\"display\":{\"link\":\"https://example.org\"}");
    begin(HEAD CARD);
    json_decref(play(*state));
    assert_false(body_has("photo"));
}

#define THREE_STATIONS(ahead)                                                                      \
    HEAD "route: { order: rotate, ahead: " #ahead ", stations: [a, b, c] }\ntreasures:\n"          \
         "- { id: a, answers: [oak], points: 1 }\n- { id: b, answers: [elm], points: 1 }\n"        \
         "- { id: c, answers: [ash], points: 1 }\n"

TEST(a_hunt_is_preloaded_only_if_its_route_opens_all_stations_at_once)
{
    static const char *const others[] = {THREE_STATIONS(2), HEAD CARD};
    begin(THREE_STATIONS(3));
    assert_plays(*state, "\"preloaded\":true");
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        begin(others[i]);
        json_decref(play(*state));
        if (body_has("preloaded"))
            fail_msg("this hunt is preloaded:\n%s", others[i]);
    }
}

static void assert_rejects(struct stage *stage, int status, const char *code, const char *field)
{
    post_json(stage, PATH, game);
    assert_problem(status, code, field);
}

TEST(a_bad_member_is_named)
{
    static const struct {
        const char *members;
        int status;
        const char *code, *field;
    } cases[] = {
        {"{\"hunt\":\"harbour\"}", 400, "unknown_field", "hunt"},
        {"{\"draft\":{}}", 400, "wrong_type", "draft"},
        {"{\"draft\":\"\"}", 422, "invalid_hunt", ""},
        {"{\"format\":\"json\"}", 422, "invalid_hunt", ""},
        {"{\"format\":\"xml\"}", 422, "out_of_range", "format"},
        {"{\"player\":\"me\"}", 400, "wrong_type", "player"},
        {"{\"start_ms\":-1}", 422, "out_of_range", "start_ms"},
        {"{\"start_ms\":2,\"now_ms\":1}", 422, "out_of_range", "now_ms"},
        {"{\"now_ms\":4102444800001}", 422, "out_of_range", "now_ms"},
        {"{\"now_ms\":\"1\"}", 400, "wrong_type", "now_ms"},
        {"{\"claims\":[{}]}", 400, "missing_field", "claims[0].player"},
    };
    struct stage *stage = *state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        begin(HEAD CARD);
        assert_int_equal(json_object_update_new(game, json_loads(cases[i].members, 0, NULL)), 0);
        assert_rejects(stage, cases[i].status, cases[i].code, cases[i].field);
    }
    begin("hunt: other\nplane: flat\n" CARD);
    assert_rejects(stage, 422, "invalid_hunt", "");
    assert_says("\"line\":1,\"field\":\"hunt\"");
    post(stage, PATH, "{}");
    assert_problem(400, "missing_field", "draft");
}

TEST(a_game_has_at_most_1000_actions)
{
    struct stage *stage = *state;
    begin(HEAD "treasures:\n- { id: card, code: K7QXM2PLRA, points: 10, supply: 100 }\n");
    for (unsigned i = 0; i < ACTIONS_PER_REQUEST_MAX; i++) {
        char player[40];
        (void)snprintf(player, sizeof player, "00000000-0000-4000-8000-%012u", i);
        add("claims", player, i % 10 == 9 ? FIND_IT : "{\"x\":0,\"y\":0}", 0);
    }
    assert_plays(stage, "\"supply_left\":0");
    add("reactions", PLAYER, "{\"to\":\"" OTHER "\",\"emoji\":\"x\"}", 0);
    assert_rejects(stage, 422, "too_many_actions", "reactions");
}

/* Begins a game whose draft is padded with a comment. */
static void begin_padded(size_t bytes)
{
    char *draft = calloc(bytes + 1, 1);
    assert_non_null(draft);
    memset(draft, '#', bytes);
    memcpy(draft, HEAD CARD, sizeof(HEAD CARD) - 1);
    begin(draft);
    free(draft);
}

static int open_roomy_stage(void **state)
{
    stage_body_bytes += 1024;
    const int status = open_stage(state);
    stage_body_bytes -= 1024;
    return status;
}

TEST_WITH(the_draft_and_the_body_have_limits, open_roomy_stage, close_stage)
{
    struct stage *stage = *state;
    begin_padded(HUNT_FILE_BYTES_MAX);
    assert_plays(stage, "\"remaining\":1");
    begin_padded(HUNT_FILE_BYTES_MAX + 1);
    assert_rejects(stage, 422, "too_large", "draft");
    begin_padded(HUNT_FILE_BYTES_MAX + 1024);
    assert_rejects(stage, 413, "body_too_large", "");
}

TEST(a_game_that_takes_too_long_to_judge_is_rejected)
{
    struct stage *stage = *state;
    char draft[4096] = HEAD "treasures:\n- { id: q, match: auto, points: 1, answers: [";
    char *end = draft + strlen(draft);
    for (int key = 0; key < ANSWERS_MAX; key++) {
        *end++ = (char)('a' + key);
        for (int i = 0; i < 66; i++)
            end = stpcpy(end, "\ufdfa");
        end = stpcpy(end, key + 1 < ANSWERS_MAX ? ", " : "] }\n");
    }
    const char *const answer =
        "{\"treasure\":\"q\",\"answer\":\"\ufdfa\ufdfa\ufdfa\ufdfa\ufdfa\ufdfa\ufdfa\ufdfa\"}";
    begin(draft);
    for (int i = 0; i < ACTIONS_PER_REQUEST_MAX; i++) {
        (void)add("claims", PLAYER, answer, 0);
        if (i == 10)
            assert_plays(stage, "\"nothing\"");
    }
    assert_rejects(stage, 422, "too_large", "claims");
}

static void await_post(void *context)
{
    (void)sem_wait(context);
}

static void do_nothing(void *context)
{
    (void)context;
}

TEST(even_a_small_preview_waits_for_the_worker_thread)
{
    struct stage *stage = *state;
    static sem_t gate;
    static struct body_job blocker = {
        .work = await_post, .done = do_nothing, .drop = do_nothing, .context = &gate};
    assert_int_equal(sem_init(&gate, 0, 0), 0);
    body_reader_run(stage->routes->drafts->thread, &blocker);
    begin(HEAD CARD);
    char *text = json_dumps(game, 0);
    const int fd = stage_connect(stage);
    stage_send(fd, &(struct client_request){
                       .method = "POST", .path = PATH, .type = "application/json", .body = text});
    for (unsigned i = 0; i < PATIENCE && body_reader_waiting(stage->routes->drafts->thread) < 2;
         i++)
        assert_true(event_base_loop(stage->base, EVLOOP_NONBLOCK) >= 0);
    const unsigned waiting = body_reader_waiting(stage->routes->drafts->thread);
    assert_int_equal(sem_post(&gate), 0);
    assert_int_equal(waiting, 2);
    stage_receive(stage, fd, &reply);
    assert_says("\"remaining\":1");
    (void)close(fd);
    free(text);
}

int main(void)
{
    const int failed = test_run();
    json_decref(game);
    return failed;
}
