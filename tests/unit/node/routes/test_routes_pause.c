/* tests/unit/node/routes/test_routes_pause.c -- Hunt commands: pause, resume, message and delete.
 */
#include "tests/lib/test.h"
#include "tests/unit/node/routes/routes_stage.h"
#include "tests/unit/node/routes/routes_talk.h"

#define PATH  "/v1/hunts/harbour"
#define PAUSE PATH "/pause"

static const char harbour[] = "hunt: harbour\n"
                              "plane: flat\n"
                              "closes_at: 2090-01-01T00:00:00Z\n"
                              "treasures:\n"
                              "  - { id: gate, at: { x: 0, y: 0 }, radius: 50, points: 1 }\n";

static int open_harbour(void **state)
{
    return open_harbour_as(state, harbour);
}

TEST_FIXTURE(open_harbour, close_stage);

static void put_json(struct stage *stage, const char *path, const char *text)
{
    const struct client_request request = {
        .method = "PUT", .path = path, .type = "application/json", .body = text};
    stage_call(stage, &request, &reply);
}

/* Asserts a member of the last response, as JSON text. */
static void assert_member(const char *key, const char *expected)
{
    json_t *root = parsed();
    char *text = json_dumps(json_object_get(root, key), JSON_ENCODE_ANY | JSON_COMPACT);
    assert_non_null(text);
    assert_string_equal(text, expected);
    free(text);
    json_decref(root);
}

TEST(a_hunt_is_paused_and_resumed)
{
    struct stage *stage = *state;
    get(stage, PATH);
    assert_member("play", "\"open\"");
    put_json(stage, PAUSE, "{\"reason\":\"thunderstorm\",\"by\":\"mia\"}");
    assert_status(200);
    assert_member("hunt", "\"harbour\"");
    assert_member("play", "\"paused\"");
    assert_member("missing_ranges", "[]");
    claim_at(stage, PLAYER, 1, 0, 0);
    assert_non_null(strstr(reply.body, "\"outcome\":\"not_open\",\"why\":\"paused\""));
    assert_non_null(strstr(reply.body, "\"points\":0"));
    get(stage, PATH);
    assert_member("play", "\"paused\"");
    get(stage, "/v1/hunts");
    assert_non_null(strstr(reply.body, "\"play\":\"paused\",\"paused_since_ms\":"));

    call(stage, "DELETE", PAUSE "?extend=true");
    assert_status(200);
    assert_member("play", "\"paused\"");
    assert_member("version", "2");
    assert_non_null(strstr(reply.body, "\"resumes_ms\":"));
    pass_epochs(stage, 3);
    claim_at(stage, PLAYER, 1, 0, 0);
    assert_non_null(strstr(reply.body, "\"outcome\":\"found\""));
    get(stage, PATH);
    assert_member("play", "\"open\"");
    assert_null(strstr(reply.body, "2090-01-01T00:00:00Z"));
}

/* The commands are idempotent, so a client can retry. */
TEST(pause_and_resume_are_idempotent)
{
    struct stage *stage = *state;
    call(stage, "DELETE", PAUSE);
    assert_status(200);
    assert_member("play", "\"open\"");
    assert_member("version", "1");
    put_json(stage, PAUSE, "{}");
    json_t *first = parsed();
    stage_pass(&stage->node, STEP_US);
    put_json(stage, PAUSE, "{}");
    json_t *again = parsed();
    assert_true(json_equal(first, again));
    json_decref(first);
    json_decref(again);
    call(stage, "DELETE", PAUSE);
    call(stage, "DELETE", PAUSE "?extend=true");
    assert_status(200);
    assert_member("version", "2");
}

TEST(invalid_commands_are_rejected)
{
    struct stage *stage = *state;
    put_json(stage, PAUSE, "{\"why\":\"rain\"}");
    assert_problem(400, "unknown_field", "why");
    put_json(stage, PAUSE, "{\"reason\":7}");
    assert_problem(400, "wrong_type", "reason");
    put_json(stage, PAUSE, "[]");
    assert_problem(400, "malformed", "");
    put_hunt(stage, PAUSE, "reason: rain");
    assert_problem(415, "unsupported_type", "");
    char text[256] = "{\"by\":\"";
    memset(text + 7, 'x', 201);
    (void)snprintf(text + 208, sizeof text - 208, "\"}");
    put_json(stage, PAUSE, text);
    assert_problem(422, "out_of_range", "by");
    put_json(stage, "/v1/hunts/nobody/pause", "{}");
    assert_problem(404, "unknown_hunt", "hunt");
    call(stage, "DELETE", PAUSE "?extend=perhaps");
    assert_problem(400, "malformed", "extend");
    get(stage, PATH);
    assert_member("play", "\"open\"");
}

TEST(a_message_is_set_and_deleted)
{
    struct stage *stage = *state;
    put_json(stage, PATH "/message", "{\"text\":\"storm: come back\"}");
    assert_status(200);
    assert_member("message", "\"storm: come back\"");
    get(stage, "/v1/hunts");
    assert_non_null(strstr(reply.body, "\"message\":\"storm: come back\""));
    get(stage, PATH);
    assert_member("message", "\"storm: come back\"");
    call(stage, "DELETE", PATH "/message");
    assert_status(200);
    get(stage, "/v1/hunts");
    assert_null(strstr(reply.body, "message"));
    put_json(stage, PATH "/message", "{\"text\":\"\"}");
    assert_problem(422, "out_of_range", "text");
    put_json(stage, PATH "/message", "{}");
    assert_problem(400, "missing_field", "text");
}

TEST(a_deleted_hunt_is_unknown_and_can_be_recreated)
{
    struct stage *stage = *state;
    claim_at(stage, PLAYER, 1, 0, 0);
    call(stage, "DELETE", PATH);
    assert_status(200);
    assert_member("deleted", "true");
    assert_get_refused(stage, PATH, 404, "unknown_hunt", "hunt");
    get(stage, "/v1/hunts");
    assert_member("hunts", "[]");
    play_harbour(stage, harbour);
    get(stage, PATH "/players/" PLAYER);
    assert_member("score", "\"0\"");
    claim_at(stage, PLAYER, 1, 0, 0);
    assert_non_null(strstr(reply.body, "\"outcome\":\"found\""));
    assert_non_null(strstr(reply.body, "\"replayed\":false"));
}

/* A retry can be proposed before the deletion that it repeats is applied. */
TEST(a_command_that_a_deletion_overtakes_gets_404)
{
    struct stage *stage = *state;
    const struct client_request askings[] = {
        {.method = "DELETE", .path = PATH},
        {.method = "DELETE", .path = PAUSE},
        {.method = "DELETE", .path = PATH "/message"},
        {.method = "PUT", .path = PAUSE, .type = "application/json", .body = "{}"},
    };
    for (size_t i = 0; i < sizeof askings / sizeof askings[0]; i++) {
        put_json(stage, PAUSE, "{}");
        assert_status(200);
        const uint64_t request_id = stage->node.last_request_id + 1;
        const int fd = stage_connect(stage);
        stage->node.withholds = true;
        stage_send(fd, &askings[i]);
        for (unsigned turn = 0; turn < PATIENCE && stage->node.last_request_id < request_id; turn++)
            stage_turn(stage);
        stage->node.withholds = false;
        call(stage, "DELETE", PATH);
        assert_status(200);
        const struct effect overtaken = {
            .kind = EFFECT_DEFINED,
            .defined = {.request_id = request_id, .status = STATUS_INVALID}};
        stage_carry_out(&stage->node, &overtaken);
        stage_receive(stage, fd, &reply);
        (void)close(fd);
        assert_problem(404, "unknown_hunt", "hunt");
        play_harbour(stage, harbour);
    }
}

/* The core does not get the request, whose proposal fails with this status instead. */
static void fail_proposal(struct stage *stage, const struct client_request *request,
                          enum status status)
{
    const uint64_t request_id = stage->node.last_request_id + 1;
    const int fd = stage_connect(stage);
    stage->node.withholds = true;
    stage_send(fd, request);
    for (unsigned turn = 0; turn < PATIENCE && stage->node.last_request_id < request_id; turn++)
        stage_turn(stage);
    stage->node.withholds = false;
    if (stage->node.last_request_id != request_id)
        fail_msg("%s %s proposed nothing", request->method, request->path);
    stage_pass(&stage->node, 2500 * UINT64_C(1000)); /* or it would be retried */
    stage_carry_out(&stage->node,
                    &(struct effect){.kind = EFFECT_DEFINED,
                                     .defined = {.request_id = request_id, .status = status}});
    stage_receive(stage, fd, &reply);
    (void)close(fd);
}

TEST(a_change_that_may_still_commit_gets_504_and_one_that_was_not_proposed_503)
{
    struct stage *stage = *state;
    static const char json[] = "application/json";
    static const struct client_request askings[] = {
        {.method = "PUT", .path = PAUSE, .type = json, .body = "{}"},
        {.method = "DELETE", .path = PAUSE},
        {.method = "PUT", .path = PATH "/message", .type = json, .body = "{\"text\":\"Rain\"}"},
        {.method = "DELETE", .path = PATH "/message"},
        {.method = "DELETE", .path = PATH},
        {.method = "DELETE", .path = PATH "/organiser"},
        {.method = "POST", .path = PATH "/runs", .headers = "If-Match: *\r\n", .body = ""},
        {.method = "PATCH",
         .path = "/v1/cluster/settings",
         .type = json,
         .body = "{\"players_max\":2000}"},
        {.method = "POST", .path = "/v1/backup?epoch=1", .body = ""},
        {.method = "DELETE", .path = "/v1/cluster/nodes/n1/drain"},
    };
    put_json(stage, PAUSE, "{}");
    for (size_t i = 0; i < sizeof askings / sizeof askings[0]; i++) {
        fail_proposal(stage, &askings[i], STATUS_UNKNOWN);
        assert_problem(504, "unknown", "");
        fail_proposal(stage, &askings[i], STATUS_NOT_LEADER);
        assert_problem(503, "no_leader", "");
    }
}

/* A 404 would suggest to an administrator who revokes a link that the hunt is gone with it. */
TEST(a_command_that_a_new_run_overtakes_can_be_retried)
{
    struct stage *stage = *state;
    const struct client_request revocation = {.method = "DELETE", .path = PATH "/organiser"};
    const uint64_t request_id = stage->node.last_request_id + 1;
    const int fd = stage_connect(stage);
    stage->node.withholds = true;
    stage_send(fd, &revocation);
    for (unsigned turn = 0; turn < PATIENCE && stage->node.last_request_id < request_id; turn++)
        stage_turn(stage);
    stage->node.withholds = false;
    stage_call(
        stage,
        &(struct client_request){
            .method = "POST", .path = PATH "/runs", .headers = "If-Match: *\r\n", .body = ""},
        &reply);
    assert_status(200);
    const struct effect overtaken = {
        .kind = EFFECT_DEFINED, .defined = {.request_id = request_id, .status = STATUS_INVALID}};
    stage_carry_out(&stage->node, &overtaken);
    stage_receive(stage, fd, &reply);
    (void)close(fd);
    assert_problem(503, "unavailable", "");
    stage_call(stage, &revocation, &reply);
    assert_status(200);
}
