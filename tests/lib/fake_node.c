#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <netinet/in.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "proto/actions.h"
#include "proto/frame_lz4.h"
#include "tests/lib/fake_node.h"

/* Binds a socket without listening, so that connections are refused and no other program can take
 * the port. Port 0 picks any. */
static int open_closed(uint16_t port, char *ret_url, size_t size)
{
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t length = sizeof address;
    const int again = 1;
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_true(fd >= 0);
    assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &again, sizeof again), 0);
    assert_int_equal(bind(fd, (struct sockaddr *)&address, length), 0);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&address, &length), 0);
    (void)snprintf(ret_url, size, "http://127.0.0.1:%u", (unsigned)ntohs(address.sin_port));
    return fd;
}

static const char hunt_page[] =
    "{\"hunt\":\"harbour\",\"plane\":\"flat\",\"version\":3,\"treasures\":["
    "{\"id\":\"gate\",\"at\":{\"x\":0,\"y\":0},\"radius\":50,\"points\":10,\"requires\":[]},"
    "{\"id\":\"yard\",\"at\":{\"x\":900,\"y\":0},\"radius\":50,\"points\":20,"
    "\"requires\":[\"gate\"]}]}";

/* Reports 100 claims per second for `seconds`, half of them answered within a millisecond. */
static void reply_metrics(struct http_request *request, unsigned seconds)
{
    char page[1024];
    (void)snprintf(page, sizeof page,
                   "cairn_uptime_seconds %u\n"
                   "cairn_actions_total{outcome=\"found\"} %u\n"
                   "cairn_commit_duration_seconds_bucket{le=\"0.001\"} %u\n"
                   "cairn_commit_duration_seconds_bucket{le=\"0.002\"} %u\n"
                   "cairn_commit_duration_seconds_bucket{le=\"+Inf\"} %u\n"
                   "cairn_epoch_lag_seconds 3\n"
                   "cairn_settle_lag_epochs 1\n",
                   seconds, 100 * seconds, 50 * seconds, 100 * seconds, 100 * seconds);
    http_reply(request, &(struct http_answer){.status = 200,
                                              .content_type = "text/plain; version=0.0.4",
                                              .body = page,
                                              .body_bytes = strlen(page)});
}

static const char cluster_page[] =
    "{\"last_backup_ms\":1000000,\"cluster_id\":\"c0ffee\",\"node\":\"n1\",\"epoch\":\"179\","
    "\"epoch_ms\":10000,"
    "\"members\":[{\"id\":\"1\",\"name\":\"n1\",\"state\":\"alive\",\"draining\":false,"
    "\"http\":\"127.0.0.1:7801\",\"leads\":1,\"replicas\":2},"
    "{\"id\":\"2\",\"name\":\"n2\",\"state\":\"failed\",\"draining\":true,\"drained\":true,"
    "\"leads\":0,"
    "\"replicas\":2}],"
    "\"system\":{\"leader\":\"n1\",\"voters\":[\"n1\",\"n2\"],\"learners\":[]},"
    "\"ranges\":[{\"range\":0,\"from\":0,\"to\":32767,\"leader\":\"n1\","
    "\"voters\":[\"n1\",\"n2\"],\"learners\":[],\"term\":4,\"applied\":1234},"
    "{\"range\":1,\"from\":32768,\"to\":65535,\"voters\":[\"n1\",\"n2\"],\"learners\":[],"
    "\"term\":4,\"applied\":7},"
    "{\"range\":2,\"voters\":[\"n1\",\"n2\"],\"learners\":[],\"term\":5,\"applied\":90},"
    "{\"range\":3,\"voters\":[\"n1\",\"n2\"],\"learners\":[],\"term\":4,\"applied\":8},"
    "{\"range\":4,\"leader\":\"n2\",\"voters\":[\"n1\",\"n2\",\"n3\"],\"learners\":[\"n4\"]}]}";

/* The view of a node that has not yet applied the change. */
static const char earlier_page[] =
    "{\"members\":[{\"id\":\"2\",\"name\":\"n2\",\"draining\":false,\"leads\":0,\"replicas\":2}]}";

static const char epoch_page[] =
    "{\"epoch\":\"177\",\"state\":\"complete\",\"ranges_in\":2,\"ranges\":2,\"missing_ranges\":[],"
    "\"settled_through_epoch\":\"176\","
    "\"hunts\":[{\"hunt\":\"harbour\",\"players\":42,\"digest\":\"abcd\"}],"
    "\"summaries\":[{\"range\":0,\"bytes\":100,\"digest\":\"aa\"}]}";

static const char board_page[] =
    "{\"hunt\":\"harbour\",\"epoch\":\"177\",\"state\":\"partial\",\"missing_ranges\":[1],"
    "\"players\":42,\"entries\":[{\"rank\":1,\"player\":\"" PLAYER "\",\"score\":\"300\","
    "\"hlc\":\"1\"}]}";

#define WINNER(rank, more)                                                                         \
    "{\"place\":" rank ",\"player\":\"" PLAYER "\",\"hlc\":\"9\",\"range\":5,"                     \
    "\"log_index\":\"991\",\"uncertainty_us\":250,\"epoch\":\"176\"" more "}"

#define WINNERS WINNER("1", "") "," WINNER("2", ",\"voided\":true")

static const char awards_page[] =
    "{\"hunt\":\"harbour\",\"settled_through_epoch\":\"177\",\"awards\":[{\"treasure\":\"chest\","
    "\"supply\":3,\"awarded\":2,\"winners\":[" WINNERS "]},"
    "{\"treasure\":\"old\",\"awarded\":0,\"winners\":[]}],\"next_cursor\":\"x\"}";

static const char around_page[] =
    "{\"hunt\":\"harbour\",\"player\":\"" PLAYER "\",\"rank\":7,\"players\":42,\"epoch\":\"177\","
    "\"entries\":[{\"rank\":7,\"player\":\"" PLAYER "\",\"score\":\"300\",\"hlc\":\"1\"},"
    "{\"player\":\"" PLAYER "\",\"score\":\"0\"}]}";

static void reply_text(struct http_request *request, int status, const char *type, const char *text)
{
    http_reply(request, &(struct http_answer){.status = status,
                                              .content_type = type,
                                              .body = text,
                                              .body_bytes = strlen(text)});
}

static void reply_object(struct http_request *request, json_t *object)
{
    char *text = json_dumps(object, JSON_COMPACT);
    assert_non_null(text);
    reply_text(request, 200, "application/json", text);
    free(text);
    json_decref(object);
}

static void reply_problem(struct http_request *request, int status, const char *detail)
{
    http_reply_problem(request, &(struct http_problem){.status = status, .detail = detail});
}

static void set(json_t *object, const char *key, json_t *value)
{
    assert_int_equal(json_object_set_new(object, key, value), 0);
}

static const char *judge_place(const json_t *claim)
{
    const json_int_t x = json_integer_value(json_object_get(claim, "x"));
    const json_int_t y = json_integer_value(json_object_get(claim, "y"));
    if (x * x + y * y <= 50 * 50)
        return "gate";
    return (x - 900) * (x - 900) + y * y <= 50 * 50 ? "yard" : NULL;
}

/* Records whether the claim is a retry, and whether its content changed. */
static void note_claim(struct fake *fake, const char *player, const json_t *claim)
{
    char key[64];
    (void)snprintf(key, sizeof key, "%s %lld", player,
                   (long long)json_integer_value(json_object_get(claim, "seq")));
    const json_t *before = json_object_get(fake->claims, key);
    if (before != NULL) {
        fake->repeated++;
        fake->changed += json_equal(before, claim) == 0;
        return;
    }
    set(fake->claims, key, json_deep_copy(claim));
    assert_int_equal(json_object_set(fake->last_seqs, player, json_object_get(claim, "seq")), 0);
}

static json_t *judge(struct fake *fake, const json_t *claim)
{
    char key[64];
    char seq[16];
    const char *player = json_string_value(json_object_get(claim, "player"));
    assert_non_null(player);
    note_claim(fake, player, claim);
    const char *treasure = judge_place(claim);
    const char *outcome = "nothing";
    (void)snprintf(key, sizeof key, "%s %s", player, treasure != NULL ? treasure : "");
    if (treasure != NULL && json_object_get(fake->found, key) != NULL) {
        outcome = "already";
    } else if (treasure != NULL) {
        outcome = "found";
        set(fake->found, key, json_true());
    }
    if (fake->faults.unavailable > 0) {
        fake->faults.unavailable--;
        outcome = "unavailable";
    }
    (void)snprintf(seq, sizeof seq, "%lld",
                   (long long)json_integer_value(json_object_get(claim, "seq")));
    json_t *result = json_pack("{s:s, s:s, s:s}", "player", fake->faults.mixes_up ? PLAYER : player,
                               "seq", seq, "outcome", outcome);
    if (treasure != NULL)
        set(result, "treasure", json_string(treasure));
    return result;
}

/* Converts a protobuf request's claims to JSON. */
static json_t *claims_of(const struct request_actions *actions)
{
    json_t *claims = json_array();
    for (uint32_t i = 0; i < actions->count; i++) {
        char id[PLAYER_TEXT_LENGTH + 1];
        const struct action *action = &actions->list[i];
        player_id_format(id, &action->player);
        assert_int_equal(json_array_append_new(
                             claims, json_pack("{s:s, s:I, s:i, s:i, s:I}", "player", id, "seq",
                                               (json_int_t)action->seq, "x", action->x, "y",
                                               action->y, "time_ms", (json_int_t)action->time_ms)),
                         0);
    }
    return claims;
}

static enum outcome outcome_of(const json_t *result)
{
    const char *word = json_string_value(json_object_get(result, "outcome"));
    int outcome = OUTCOME_NONE + 1;
    assert_non_null(word);
    while (outcome < OUTCOME_COUNT && strcmp(word, outcome_name((enum outcome)outcome)) != 0)
        outcome++;
    assert_true(outcome < OUTCOME_COUNT);
    return (enum outcome)outcome;
}

/* Replies in protobuf, compressed with LZ4 if the request was. */
static void reply_protobuf(struct http_request *request, struct arena *arena,
                           const struct result *results, uint32_t count)
{
    static char frame[OUTPUT_BYTES];
    const struct http_header coding = {"Content-Encoding", "lz4"};
    struct actions_bytes body = actions_reply_write(arena, results, count);
    const bool coded = http_request_accepts_coding(request, "lz4");
    if (coded) {
        assert_non_null(http_request_header(request, "Content-Encoding"));
        body.bytes = frame_lz4_encode(frame, sizeof frame, body.data, body.bytes);
        body.data = frame;
    }
    http_reply(request, &(struct http_answer){.status = 200,
                                              .content_type = "application/x-protobuf",
                                              .headers = &coding,
                                              .headers_count = coded ? 1 : 0,
                                              .body = body.data,
                                              .body_bytes = body.bytes});
}

static struct actions_bytes plain_body(const struct http_request *request)
{
    static char plain[OUTPUT_BYTES];
    struct actions_bytes body = {http_request_body(request), http_request_body_bytes(request)};
    if (http_request_header(request, "Content-Encoding") == NULL)
        return body;
    assert_int_equal(frame_lz4_decode(plain, sizeof plain, body.data, body.bytes, &body.bytes),
                     STATUS_OK);
    body.data = plain;
    return body;
}

static void handle_protobuf(struct fake *fake, struct http_request *request)
{
    struct arena arena;
    struct actions_request read;
    struct request_actions actions;
    struct request_fault fault;
    arena_init(&arena);
    assert_int_equal(actions_request_read(&read, &arena, plain_body(request), true, &fault),
                     STATUS_OK);
    assert_string_equal(read.hunt.text, "harbour");
    assert_int_equal(actions_read(&actions, &read, 0, PLANE_FLAT, &fault), STATUS_OK);
    json_t *claims = claims_of(&actions);
    json_t *judged = json_array();
    struct result *results = arena_alloc(&arena, actions.count * sizeof *results);
    for (uint32_t i = 0; i < actions.count; i++) {
        json_t *result = judge(fake, json_array_get(claims, i));
        results[i] = (struct result){
            .player = actions.list[i].player,
            .seq = actions.list[i].seq,
            .outcome = outcome_of(result),
            .treasure_id = json_string_value(json_object_get(result, "treasure")),
        };
        assert_int_equal(json_array_append_new(judged, result), 0);
    }
    reply_protobuf(request, &arena, results, actions.count);
    json_decref(judged);
    json_decref(claims);
    free(actions.list);
    arena_fini(&arena);
}

static void halt_tool(struct fake *fake)
{
    if (fake->faults.halts_ms == 0)
        return;
    assert_int_equal(kill(fake->tool, SIGSTOP), 0);
    (void)poll(NULL, 0, fake->faults.halts_ms);
    assert_int_equal(kill(fake->tool, SIGCONT), 0);
    fake->faults.halts_ms = 0;
}

static void stop_listening(struct fake *fake)
{
    const char *port = strrchr(fake->url, ':') + 1;
    http_server_stop(fake->server);
    (void)close(fake->closed);
    fake->closed =
        open_closed((uint16_t)strtoul(port, NULL, 10), fake->closed_url, sizeof fake->closed_url);
    assert_string_equal(fake->closed_url, fake->url);
}

static void handle_claims(struct fake *fake, struct http_request *request)
{
    if (fake->requests++ == 0 && fake->faults.stops)
        stop_listening(fake);
    halt_tool(fake);
    (void)poll(NULL, 0, fake->faults.hangs_ms);
    fake->faults.hangs_ms = 0;
    if (fake->faults.refuses) {
        reply_problem(request, 422, "no claims today");
        return;
    }
    if (fake->faults.busy > 0) {
        fake->faults.busy--;
        reply_problem(request, 503, "busy");
        return;
    }
    if (http_request_is_type(request, "application/x-protobuf")) {
        fake->protobuf++;
        handle_protobuf(fake, request);
        return;
    }
    json_t *body =
        json_loadb(http_request_body(request), http_request_body_bytes(request), 0, NULL);
    const json_t *claims = json_object_get(body, "claims");
    assert_string_equal(json_string_value(json_object_get(body, "hunt")), "harbour");
    json_t *results = json_array();
    for (size_t i = 0; i < json_array_size(claims); i++)
        assert_int_equal(json_array_append_new(results, judge(fake, json_array_get(claims, i))), 0);
    json_decref(body);
    if (fake->faults.silent > 0) {
        fake->faults.silent--;
        assert_true(fake->held_count < sizeof fake->held / sizeof fake->held[0]);
        fake->held[fake->held_count++] = request;
        json_decref(results);
        return;
    }
    reply_object(request, json_pack("{s:o}", "results", results));
}

static const char voided_receipt[] =
    "{\"player\":\"" PLAYER "\",\"seq\":\"12\",\"outcome\":\"found\",\"treasure\":\"gate\","
    "\"points\":10,\"score\":\"20\"}";

static void handle_player(struct fake *fake, struct http_request *request, const char *player)
{
    char seq[16];
    json_t *found = json_array();
    static const char *const treasures[] = {"gate", "yard"};
    fake->pages++;
    for (size_t i = 0; i < 2; i++) {
        char key[64];
        (void)snprintf(key, sizeof key, "%s %s", player, treasures[i]);
        if (json_object_get(fake->found, key) != NULL)
            assert_int_equal(json_array_append_new(found, json_string(treasures[i])), 0);
    }
    (void)snprintf(seq, sizeof seq, "%lld",
                   (long long)json_integer_value(json_object_get(fake->last_seqs, player)));
    reply_object(request,
                 json_pack("{s:s, s:s, s:o, s:[], s:[s], s:[], s:s, s:{s:i, s:i}, "
                           "s:[{s:s, s:i, s:i, s:i, s:i}, {s:s, s:i, s:i, s:i}]}",
                           "player", player, "score", "30", "found", found, "pending", "won",
                           "chest", "lost", "last_seq", seq, "reactions", "🔥", 2, "👏", 1, "open",
                           "id", "gate", "points", 10, "x", 0, "y", 0, "radius", 50, "id", "yard",
                           "points", 20, "supply_left", 1, "reactions_missing", 4));
}

static void handle_put(struct fake *fake, struct http_request *request)
{
    (void)fake;
    if (strstr(http_request_path(request), "/ban") != NULL) {
        reply_text(request, 200, "application/json",
                   "{\"hunt\":\"harbour\",\"player\":\"" PLAYER "\",\"banned\":true}");
        return;
    }
    if (strstr(http_request_path(request), "/void") != NULL) {
        reply_text(request, 200, "application/json", voided_receipt);
        return;
    }
    if (strstr(http_request_body(request), "bad") == NULL) {
        reply_text(request, 200, "application/json",
                   "{\"hunt\":\"harbour\",\"version\":4,\"active_from_epoch\":\"181\"}");
        return;
    }
    json_t *members = json_pack("{s:[{s:i, s:s, s:s}, {s:s}]}", "errors", "line", 7, "field",
                                "treasures[0].radius", "detail", "must be 1 to 1000000", "detail",
                                "there is more");
    http_reply_problem(request, &(struct http_problem){.status = 422,
                                                       .detail = "the hunt has 2 faults",
                                                       .members = members});
    json_decref(members);
}

static bool is_path(const struct http_request *request, const char *path)
{
    return strcmp(http_request_path(request), path) == 0;
}

static const char *choose_cluster_page(struct fake *fake)
{
    if (fake->behind) {
        fake->behind = false;
        return earlier_page;
    }
    if (fake->faults.later != NULL && fake->requests > 50)
        return fake->faults.later;
    return fake->faults.cluster != NULL ? fake->faults.cluster : cluster_page;
}

static void handle_get(struct fake *fake, struct http_request *request)
{
    static const char players[] = "/v1/hunts/harbour/players/";
    static const char json[] = "application/json";
    const char *path = http_request_path(request);
    if (fake->faults.get_error_code != NULL)
        http_reply_problem(request, &(struct http_problem){.status = 503,
                                                           .code = fake->faults.get_error_code,
                                                           .detail = "not now"});
    else if (is_path(request, "/v1/hunts/harbour") && fake->faults.forbids)
        reply_problem(request, 403, "for administrators");
    else if (is_path(request, "/v1/hunts/harbour"))
        reply_text(request, 200, json, hunt_page);
    else if (is_path(request, "/v1/hunts"))
        reply_text(request, 200, json,
                   "{\"hunts\":[{\"hunt\":\"harbour\",\"title\":\"H\\u001bx\",\"version\":3}]}");
    else if (is_path(request, "/v1/cluster"))
        reply_text(request, 200, json, choose_cluster_page(fake));
    else if (is_path(request, "/v1/epochs/latest"))
        reply_text(request, 200, json, epoch_page);
    else if (is_path(request, "/v1/hunts/harbour/leaderboard"))
        reply_text(request, 200, json, board_page);
    else if (is_path(request, "/v1/hunts/harbour/awards"))
        reply_text(request, 200, json, awards_page);
    else if (is_path(request, "/v1/hunts/harbour/leaderboard/around/" PLAYER))
        reply_text(request, 200, json, around_page);
    else if (is_path(request, "/metrics"))
        reply_metrics(request, ++fake->scrapes);
    else if (is_path(request, "/readyz"))
        reply_problem(request, 503, "2 ranges have no leader");
    else if (strstr(path, "/actions/12") != NULL)
        reply_text(request, 200, json, voided_receipt);
    else if (strncmp(path, players, sizeof players - 1) == 0)
        handle_player(fake, request, path + sizeof players - 1);
    else
        reply_problem(request, 404, "there is nothing here");
}

static void handle_drain(struct fake *fake, struct http_request *request)
{
    fake->behind = true;
    reply_text(request, 200, "application/json", "{\"node\":\"n2\",\"draining\":true}");
}

static void note_request(struct fake *fake, const struct http_request *request)
{
    const char *type = http_request_header(request, "Content-Type");
    const char *token = http_request_header(request, "Authorization");
    (void)snprintf(fake->last_target, sizeof fake->last_target, "%.20s %.200s?%.20s",
                   http_request_method(request), http_request_path(request),
                   http_request_query(request));
    (void)snprintf(fake->last_type, sizeof fake->last_type, "%s", type != NULL ? type : "");
    (void)snprintf(fake->last_authorization, sizeof fake->last_authorization, "%s",
                   token != NULL ? token : "");
}

static void handle(struct http_request *request, void *context)
{
    struct fake *fake = context;
    note_request(fake, request);
    switch (http_request_verb(request)) {
    case HTTP_VERB_GET:
        handle_get(fake, request);
        return;
    case HTTP_VERB_PUT:
        handle_put(fake, request);
        return;
    case HTTP_VERB_POST:
        if (is_path(request, "/hunt"))
            handle_claims(fake, request);
        else if (is_path(request, "/v1/cluster/nodes/n2/drain"))
            handle_drain(fake, request);
        else
            reply_problem(request, 404, "there is nothing here");
        return;
    default:
        reply_problem(request, 409, "n1 is alive");
    }
}

struct fake *fake_new(struct event_base *base)
{
    struct fake *fake = calloc(1, sizeof *fake);
    struct http_settings settings;
    assert_non_null(fake);
    assert_non_null(base);
    fake->base = base;
    http_settings_init(&settings);
    settings.listen = "127.0.0.1:0";
    assert_int_equal(http_server_start(&fake->server, &settings, fake->base, handle, fake),
                     STATUS_OK);
    (void)snprintf(fake->url, sizeof fake->url, "http://%s", http_server_address(fake->server));
    fake->closed = open_closed(0, fake->closed_url, sizeof fake->closed_url);
    fake->claims = json_object();
    fake->found = json_object();
    fake->last_seqs = json_object();
    return fake;
}

void fake_free(struct fake *fake)
{
    http_server_close(fake->server);
    (void)close(fake->closed);
    json_decref(fake->claims);
    json_decref(fake->found);
    json_decref(fake->last_seqs);
    free(fake);
}

int fake_set_up(void **state)
{
    *state = fake_new(event_base_new());
    return 0;
}

int fake_tear_down(void **state)
{
    struct fake *fake = *state;
    struct event_base *base = fake->base;
    fake_free(fake);
    event_base_free(base);
    return 0;
}
