/* tests/integration/test_tools.c -- End-to-end tests of cairnctl and cairn-load, against a fake
 * node that can be slow, busy or lossy. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <event2/event.h>
#include <jansson.h>

#include "cluster/base/hash.h"
#include "node/http/http.h"
#include "proto/actions.h"
#include "proto/frame_lz4.h"

#define OUTPUT_BYTES 262144
#define WORDS_MAX    24
#define PLAYER       "4be0643f-1d98-573b-97cd-ca98a65347dd"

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

/* Faults that the fake node applies to claim requests. */
struct mood {
    uint32_t busy;          /* number of requests to answer with 503 */
    uint32_t unavailable;   /* number of first claims to judge but report as such */
    uint32_t silent;        /* number of requests to judge and never answer */
    int hangs_ms;           /* stalls this long before the next request, once */
    int halts_ms;           /* suspends the tool this long, once */
    bool stops;             /* stops listening after the first request */
    bool forbids;           /* the hunt's page is for administrators */
    bool refuses;           /* 422, always */
    const char *turns_away; /* the code of a 503 to every GET; may be NULL */
    bool mixes_up;          /* returns another player's result */
    const char *cluster;    /* its /v1/cluster body; NULL: the default */
    const char *later;      /* replaces it after 50 claim requests; may be NULL */
};

struct fake {
    struct event_base *base;
    struct http_server *server;
    struct mood mood;
    uint32_t protobuf; /* number of protobuf requests */
    json_t *claims;    /* each "player seq" with its content, as first sent */
    json_t *found;     /* each "player treasure" */
    json_t *last_seqs;
    bool behind;       /* the next /v1/cluster response is out of date */
    uint32_t requests; /* with claims */
    uint32_t repeated; /* claims that had been judged before */
    uint32_t changed;  /* of these, with other content */
    uint32_t pages;    /* of players */
    uint32_t scrapes;  /* of the metrics */
    struct http_request *held[8];
    size_t held_count;
    char url[96];
    int closed;
    char closed_url[96];
    char last_body[65536];
    char last_target[256];
    char last_type[64];
    char last_token[64];
    pid_t tool;
    int readers;       /* pipes of the tool that are still open */
    const char *input; /* the file that is the tool's standard input; NULL: ours */
};

/* --- The fake node ---------------------------------------------------------------------------- */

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

#define WINNER(place, more)                                                                        \
    "{\"place\":" place ",\"player\":\"" PLAYER "\",\"hlc\":\"9\",\"range\":5,"                    \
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
    if (fake->mood.unavailable > 0) {
        fake->mood.unavailable--;
        outcome = "unavailable";
    }
    (void)snprintf(seq, sizeof seq, "%lld",
                   (long long)json_integer_value(json_object_get(claim, "seq")));
    json_t *result = json_pack("{s:s, s:s, s:s}", "player", fake->mood.mixes_up ? PLAYER : player,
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
    struct result *results = arena_take(&arena, actions.count * sizeof *results);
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
    if (fake->mood.halts_ms == 0)
        return;
    assert_int_equal(kill(fake->tool, SIGSTOP), 0);
    (void)poll(NULL, 0, fake->mood.halts_ms);
    assert_int_equal(kill(fake->tool, SIGCONT), 0);
    fake->mood.halts_ms = 0;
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
    if (fake->requests++ == 0 && fake->mood.stops)
        stop_listening(fake);
    halt_tool(fake);
    (void)poll(NULL, 0, fake->mood.hangs_ms);
    fake->mood.hangs_ms = 0;
    if (fake->mood.refuses) {
        reply_problem(request, 422, "no claims today");
        return;
    }
    if (fake->mood.busy > 0) {
        fake->mood.busy--;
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
    if (fake->mood.silent > 0) {
        fake->mood.silent--;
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
    if (fake->mood.later != NULL && fake->requests > 50)
        return fake->mood.later;
    return fake->mood.cluster != NULL ? fake->mood.cluster : cluster_page;
}

static void handle_get(struct fake *fake, struct http_request *request)
{
    static const char players[] = "/v1/hunts/harbour/players/";
    static const char json[] = "application/json";
    const char *path = http_request_path(request);
    if (fake->mood.turns_away != NULL)
        http_reply_problem(request, &(struct http_problem){.status = 503,
                                                           .code = fake->mood.turns_away,
                                                           .detail = "not now"});
    else if (is_path(request, "/v1/hunts/harbour") && fake->mood.forbids)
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
    (void)snprintf(fake->last_token, sizeof fake->last_token, "%s", token != NULL ? token : "");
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

static struct fake *new_fake(struct event_base *base)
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

static void free_fake(struct fake *fake)
{
    http_server_close(fake->server);
    (void)close(fake->closed);
    json_decref(fake->claims);
    json_decref(fake->found);
    json_decref(fake->last_seqs);
    free(fake);
}

static int set_up(void **state)
{
    *state = new_fake(event_base_new());
    return 0;
}

static int tear_down(void **state)
{
    struct fake *fake = *state;
    struct event_base *base = fake->base;
    free_fake(fake);
    event_base_free(base);
    return 0;
}

/* --- Running a tool --------------------------------------------------------------------------- */

struct output {
    struct fake *fake;
    int fd;
    struct event *event;
    size_t used;
    char text[OUTPUT_BYTES];
};

struct run {
    int code; /* exit code, or -1 when it was killed */
    struct output out, error;
};

static void on_output(evutil_socket_t fd, short what, void *context)
{
    struct output *output = context;
    (void)what;
    assert_true(output->used < sizeof output->text - 1);
    const ssize_t count =
        read(fd, output->text + output->used, sizeof output->text - 1 - output->used);
    if (count > 0) {
        output->used += (size_t)count;
        return;
    }
    event_free(output->event);
    output->event = NULL;
    (void)close(fd);
    output->fake->readers--;
}

/* Returns the end that the tool writes to. */
static int open_output(struct fake *fake, struct output *output)
{
    int ends[2];
    assert_int_equal(pipe2(ends, O_CLOEXEC), 0);
    *output = (struct output){.fake = fake, .fd = ends[0]};
    output->event = event_new(fake->base, ends[0], EV_READ | EV_PERSIST, on_output, output);
    assert_non_null(output->event);
    assert_int_equal(event_add(output->event, NULL), 0);
    fake->readers++;
    return ends[1];
}

/* Runs "PROGRAM words..." to completion while the fake node serves. The caller frees the result. */
static struct run *run(struct fake *fake, const char *program, const char *const *words)
{
    char path[512];
    char *argv[WORDS_MAX + 1] = {path};
    posix_spawn_file_actions_t actions;
    int status;
    const char *bin = getenv("CAIRN_BIN");
    struct run *result = calloc(1, sizeof *result);
    assert_non_null(result);
    assert_non_null(bin);
    (void)snprintf(path, sizeof path, "%s/%s", bin, program);
    for (size_t i = 0; words[i] != NULL; i++) {
        assert_true(i + 1 < WORDS_MAX);
        argv[i + 1] = strdup(words[i]);
    }
    const int out = open_output(fake, &result->out);
    const int error = open_output(fake, &result->error);
    assert_int_equal(posix_spawn_file_actions_init(&actions), 0);
    assert_int_equal(posix_spawn_file_actions_adddup2(&actions, out, STDOUT_FILENO), 0);
    assert_int_equal(posix_spawn_file_actions_adddup2(&actions, error, STDERR_FILENO), 0);
    if (fake->input != NULL)
        assert_int_equal(
            posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, fake->input, O_RDONLY, 0), 0);
    assert_int_equal(posix_spawn(&fake->tool, path, &actions, NULL, argv, environ), 0);
    (void)posix_spawn_file_actions_destroy(&actions);
    (void)close(out);
    (void)close(error);
    while (fake->readers > 0)
        assert_int_equal(event_base_loop(fake->base, EVLOOP_ONCE), 0);
    assert_int_equal(waitpid(fake->tool, &status, 0), fake->tool);
    result->code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    for (size_t i = 1; argv[i] != NULL; i++)
        free(argv[i]);
    return result;
}

#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})

static void assert_contains(const char *text, const char *part)
{
    if (strstr(text, part) == NULL)
        fail_msg("'%s' is not in: %s", part, text);
}

/* Output of --json: one object on one line. */
static json_t *object_of(const struct run *run)
{
    const char *text = run->out.text;
    const char *end = strchr(text, '\n');
    assert_non_null(end);
    assert_int_equal(end[1], '\0');
    json_t *object = json_loads(text, 0, NULL);
    assert_true(json_is_object(object));
    return object;
}

static long long number(const json_t *object, const char *key)
{
    const json_t *value = json_object_get(object, key);
    assert_true(json_is_integer(value));
    return (long long)json_integer_value(value);
}

/* --- cairn-load ------------------------------------------------------------------------------- */

/* Runs cairn-load for a second, and returns its --json output. */
static json_t *load(struct fake *fake, const char *const *more)
{
    const char *words[WORDS_MAX] = {"--target", fake->url,   "--hunt", "harbour",
                                    "--json",   "--seconds", "1"};
    size_t count = 7;
    for (size_t i = 0; more[i] != NULL; i++)
        words[count++] = more[i];
    struct run *result = run(fake, "cairn-load", words);
    if (result->code != 0)
        fail_msg("exit code %d: %s", result->code, result->error.text);
    json_t *object = object_of(result);
    free(result);
    assert_int_equal(number(object, "claims"), number(object, "acknowledged") +
                                                   number(object, "unknown") +
                                                   number(object, "refused"));
    assert_int_equal(fake->changed, 0);
    return object;
}

static void claims_come_at_the_rate_asked_for(void **state)
{
    struct fake *fake = *state;

    json_t *report = load(fake, WORDS("--rate", "500", "--players", "300"));

    assert_int_equal(number(report, "claims"), 500);
    assert_int_equal(number(report, "acknowledged"), 500);
    assert_int_equal(json_object_size(fake->claims), 500);
    assert_int_equal(fake->requests, 500);
    const json_t *outcomes = json_object_get(report, "outcomes");
    assert_in_range(number(outcomes, "nothing"), 250, 380);
    assert_in_range(number(outcomes, "found"), 20, 120);
    assert_true(json_real_value(json_object_get(report, "p50_ms")) > 0);
    assert_true(json_real_value(json_object_get(report, "rate")) <= 500.5);
    json_decref(report);
}

static void connect_first_opens_even_the_connections_that_no_claim_needs(void **state)
{
    struct fake *fake = *state;

    json_t *report = load(fake, WORDS("--rate", "2", "--connections", "20", "--connect-first"));

    assert_int_equal(number(report, "acknowledged"), 2);
    /* One more reads the hunt. */
    assert_int_equal(http_server_counters(fake->server)->connections_total, 21);
    json_decref(report);
}

/* Otherwise a busy client machine's delays would be blamed on the servers. */
static void the_load_generator_tells_how_late_it_was_itself(void **state)
{
    struct fake *fake = *state;
    fake->mood.halts_ms = 150;

    json_t *report = load(fake, WORDS("--rate", "200"));

    assert_int_equal(number(report, "acknowledged"), 200);
    assert_true(json_real_value(json_object_get(report, "late_max_ms")) > 100);
    assert_true(json_real_value(json_object_get(report, "late_p99_ms")) > 100);
    json_decref(report);
}

static void batches_are_due_together(void **state)
{
    struct fake *fake = *state;

    json_t *report = load(fake, WORDS("--rate", "1000", "--batch", "50"));

    assert_int_equal(number(report, "acknowledged"), 1000);
    assert_int_equal(fake->requests, 20);
    json_decref(report);
}

/* Avoids coordinated omission, by which a server looks better the longer it hangs. */
static void a_claim_that_waits_to_be_sent_is_late_all_the_same(void **state)
{
    struct fake *fake = *state;
    fake->mood.hangs_ms = 1000;

    json_t *report = load(fake, WORDS("--rate", "100", "--connections", "2"));

    assert_int_equal(number(report, "acknowledged"), 100);
    assert_true(json_real_value(json_object_get(report, "p50_ms")) > 300);
    json_decref(report);
}

static void what_could_not_be_sent_is_counted_in_claims(void **state)
{
    struct fake *fake = *state;
    fake->mood.silent = 8; /* so the only connection is never free again */

    json_t *report = load(fake, WORDS("--rate", "1000", "--batch", "10", "--connections", "1"));

    assert_true(number(report, "unsent") > 0);
    assert_int_equal(number(report, "claims") + number(report, "unsent"), 1000);
    json_decref(report);
}

static void claims_go_out_in_every_format(void **state)
{
    static const char *const formats[] = {"json", "protobuf", "protobuf+lz4"};
    struct fake *fake = *state;
    for (size_t i = 0; i < 3; i++) {
        char path[] = "/tmp/cairn-record-XXXXXX";
        const int fd = mkstemp(path);
        assert_true(fd >= 0);
        (void)close(fd);
        json_t *report = load(fake, WORDS("--rate", "500", "--batch", "25", "--format", formats[i],
                                          "--record", path));
        assert_int_equal(number(report, "acknowledged"), 500);
        assert_int_equal(fake->requests, 20 * (i + 1));
        assert_int_equal(fake->protobuf, 20 * i);
        json_decref(report);

        char line[4096];
        FILE *file = fopen(path, "re");
        assert_non_null(file);
        assert_non_null(fgets(line, sizeof line, file));
        json_t *action = json_loads(line, 0, NULL);
        const json_t *result = json_object_get(action, "result");
        assert_true(json_is_string(json_object_get(result, "outcome")));
        assert_string_equal(json_string_value(json_object_get(action, "player")),
                            json_string_value(json_object_get(result, "player")));
        json_decref(action);
        (void)fclose(file);
        (void)unlink(path);
    }
}

static void rate_0_is_as_fast_as_it_goes(void **state)
{
    struct fake *fake = *state;

    json_t *report = load(fake, WORDS("--rate", "0", "--connections", "8"));

    assert_true(number(report, "acknowledged") > 100);
    assert_int_equal(number(report, "unknown"), 0);
    assert_int_equal(number(report, "acknowledged"), json_object_size(fake->claims));
    json_decref(report);
}

static void what_is_not_answered_is_sent_again_unchanged(void **state)
{
    struct fake *fake = *state;
    fake->mood = (struct mood){.busy = 5, .unavailable = 7, .silent = 2};

    json_t *report = load(fake, WORDS("--rate", "200"));

    assert_int_equal(number(report, "acknowledged"), 200);
    /* Two of the seven are those that were not answered either. */
    assert_int_equal(number(report, "retries"), 12);
    assert_int_equal(fake->repeated, 7);
    assert_true(json_real_value(json_object_get(report, "max_ms")) >= 2000);
    json_decref(report);
}

static void of_a_batch_only_the_unavailable_are_sent_again(void **state)
{
    struct fake *fake = *state;
    fake->mood.unavailable = 3;

    json_t *report = load(fake, WORDS("--rate", "100", "--batch", "10"));

    assert_int_equal(number(report, "acknowledged"), 100);
    assert_int_equal(fake->requests, 11);
    assert_int_equal(fake->repeated, 3);
    json_decref(report);
}

static void what_is_never_answered_is_unknown(void **state)
{
    struct fake *fake = *state;
    fake->mood.unavailable = UINT32_MAX;

    json_t *report = load(fake, WORDS("--rate", "20"));

    assert_int_equal(number(report, "acknowledged"), 0);
    assert_int_equal(number(report, "unknown"), 20);
    json_decref(report);
}

static void a_refusal_is_not_repeated(void **state)
{
    struct fake *fake = *state;
    fake->mood.refuses = true;

    json_t *report = load(fake, WORDS("--rate", "20"));

    assert_int_equal(number(report, "refused"), 20);
    assert_int_equal(fake->requests, 20);
    assert_contains(json_string_value(json_object_get(report, "trouble")), "no claims today");
    json_decref(report);
}

static void an_answer_of_somebody_else_does_not_count(void **state)
{
    struct fake *fake = *state;
    fake->mood.mixes_up = true;

    json_t *report = load(fake, WORDS("--rate", "5"));

    assert_int_equal(number(report, "acknowledged"), 0);
    assert_int_equal(number(report, "unknown"), 5);
    json_decref(report);
}

static void a_seed_goes_on_where_it_stopped(void **state)
{
    struct fake *fake = *state;
    json_decref(load(fake, WORDS("--rate", "100", "--players", "4", "--seed", "5")));
    assert_int_equal(json_object_size(fake->claims), 100);
    assert_int_equal(json_object_size(fake->last_seqs), 4);

    json_decref(load(fake, WORDS("--rate", "100", "--players", "4", "--seed", "5")));

    assert_int_equal(fake->pages, 8);
    assert_int_equal(json_object_size(fake->claims), 200);
    assert_int_equal(json_object_size(fake->last_seqs), 4);
    assert_int_equal(fake->repeated, 0);
}

static void without_a_seed_the_players_are_new(void **state)
{
    struct fake *fake = *state;
    /* Each claim is by a random player, so with more players one might be left out. */
    json_decref(load(fake, WORDS("--rate", "100", "--players", "2")));
    json_decref(load(fake, WORDS("--rate", "100", "--players", "2")));
    assert_int_equal(json_object_size(fake->last_seqs), 4);
    assert_int_equal(fake->pages, 0);
}

static void the_record_has_a_line_for_each_claim(void **state)
{
    struct fake *fake = *state;
    char path[] = "/tmp/cairn-record-XXXXXX";
    const int fd = mkstemp(path);
    assert_true(fd >= 0);
    (void)close(fd);
    json_decref(load(fake, WORDS("--rate", "50", "--record", path)));

    FILE *file = fopen(path, "re");
    char line[4096];
    uint32_t lines = 0;
    assert_non_null(file);
    for (; fgets(line, sizeof line, file) != NULL; lines++) {
        json_t *action = json_loads(line, 0, NULL);
        const json_t *result = json_object_get(action, "result");
        assert_string_equal(json_string_value(json_object_get(action, "player")),
                            json_string_value(json_object_get(result, "player")));
        assert_true(number(action, "invoked_us") <= number(action, "returned_us"));
        assert_contains(fake->url, json_string_value(json_object_get(action, "node")));
        (void)number(action, "seq");
        (void)number(action, "x");
        (void)number(action, "y");
        (void)number(action, "time_ms");
        json_decref(action);
    }
    (void)fclose(file);
    (void)unlink(path);
    assert_int_equal(lines, 50);
}

static void a_target_that_is_down_is_left_out(void **state)
{
    struct fake *fake = *state;
    char targets[200];
    (void)snprintf(targets, sizeof targets, "%s,%s", fake->closed_url, fake->url);

    json_t *report = load(fake, WORDS("--target", targets, "--rate", "100"));

    assert_int_equal(number(report, "acknowledged"), 100);
    assert_int_equal(number(report, "unknown"), 0);
    json_decref(report);
}

/* Returns the number of players of this range, out of two, that claimed at the node. */
static uint32_t players_of(const struct fake *fake, uint32_t range)
{
    uint32_t players = 0;
    const char *text;
    json_t *seq;
    json_object_foreach(fake->last_seqs, text, seq)
    {
        struct player_id id;
        assert_int_equal(player_id_parse(&id, text, strlen(text)), STATUS_OK);
        players += hash_range(hash_player(&id), 2) == range;
    }
    return players;
}

#define LED_BY(first, second, term)                                                                \
    "\"ranges\":[{\"range\":0,\"leader\":\"" first "\",\"term\":" term                             \
    "},{\"range\":1,\"leader\":\"" second "\",\"term\":" term "}]}"

static void claims_go_to_the_leader_of_the_players_range(void **state)
{
    static const char *const batches[] = {"1", "20"};
    struct fake *fake = *state;
    char targets[200];
    struct fake *other = new_fake(fake->base);
    (void)snprintf(targets, sizeof targets, "%s,%s", fake->url, other->url);
    fake->mood.cluster = "{\"node\":\"n1\"," LED_BY("n2", "n1", "1");
    other->mood.cluster = "{\"node\":\"n2\"," LED_BY("n2", "n1", "1");
    for (size_t i = 0; i < 2; i++) {
        json_t *report = load(
            fake, WORDS("--target", targets, "--route", "--rate", "400", "--batch", batches[i]));
        assert_int_equal(number(report, "acknowledged"), 400);
        json_decref(report);
    }
    json_decref(load(fake, WORDS("--target", targets, "--route", "--rate", "0")));

    assert_int_equal(players_of(fake, 0), 0);
    assert_int_equal(players_of(other, 1), 0);
    assert_true(players_of(fake, 1) > 50 && players_of(other, 0) > 50);
    free_fake(other);
}

static void claims_for_a_leader_that_is_down_go_to_another(void **state)
{
    struct fake *fake = *state;
    char targets[200];
    struct fake *other = new_fake(fake->base);
    (void)snprintf(targets, sizeof targets, "%s,%s", fake->url, other->url);
    fake->mood.cluster = "{\"node\":\"n1\"," LED_BY("n1", "n2", "1");
    other->mood.cluster = "{\"node\":\"n2\"," LED_BY("n1", "n2", "1");
    other->mood.stops = true;

    json_t *report = load(fake, WORDS("--target", targets, "--route", "--rate", "300"));

    assert_int_equal(number(report, "acknowledged"), 300);
    assert_int_equal(number(report, "unknown"), 0);
    assert_true(players_of(fake, 1) > 10);
    json_decref(report);
    free_fake(other);
}

static void claims_follow_a_new_leader(void **state)
{
    struct fake *fake = *state;
    char targets[200];
    struct fake *other = new_fake(fake->base);
    (void)snprintf(targets, sizeof targets, "%s,%s", fake->url, other->url);
    fake->mood.cluster = "{\"node\":\"n1\"," LED_BY("n1", "n1", "1");
    fake->mood.later = "{\"node\":\"n1\"," LED_BY("n1", "n2", "2");
    other->mood.cluster = "{\"node\":\"n2\"," LED_BY("n1", "n1", "1");

    json_t *report =
        load(fake, WORDS("--target", targets, "--route", "--rate", "300", "--seconds", "2"));

    assert_int_equal(number(report, "acknowledged"), 600);
    assert_int_equal(players_of(other, 0), 0);
    assert_true(players_of(other, 1) > 0);
    json_decref(report);
    free_fake(other);
}

/* Any node accepts any claim, whichever node is the leader. */
static void claims_for_a_leader_that_is_no_target_go_to_another(void **state)
{
    struct fake *fake = *state;

    json_t *report = load(fake, WORDS("--route", "--rate", "200"));

    assert_int_equal(number(report, "acknowledged"), 200);
    json_decref(report);
}

static void without_the_hunts_page_the_shown_places_must_do(void **state)
{
    struct fake *fake = *state;
    fake->mood.forbids = true;

    json_t *report = load(fake, WORDS("--rate", "100"));

    assert_int_equal(number(report, "acknowledged"), 100);
    assert_contains(json_string_value(json_object_get(report, "note")), "--token-file");
    json_decref(report);
}

static void people_get_a_table(void **state)
{
    struct fake *fake = *state;
    struct run *result =
        run(fake, "cairn-load",
            WORDS("--target", fake->url, "--hunt", "harbour", "--seconds", "1", "--rate", "50"));
    assert_int_equal(result->code, 0);
    assert_contains(result->out.text, "acknowledged             50");
    assert_contains(result->out.text, "nothing");
    assert_contains(result->out.text, "p99.9");
    assert_string_equal(result->error.text, "");
    free(result);
}

static void a_run_that_cannot_take_place_exits_with_1(void **state)
{
    struct fake *fake = *state;
    struct run *result = run(fake, "cairn-load", WORDS("--target", fake->url, "--hunt", "other"));
    assert_int_equal(result->code, 1);
    assert_contains(result->error.text, "returned 404: there is nothing here");
    free(result);
    result = run(fake, "cairn-load", WORDS("--target", fake->closed_url, "--hunt", "harbour"));
    assert_int_equal(result->code, 1);
    assert_contains(result->error.text, "cannot connect");
    free(result);
}

static void wrong_usage_exits_with_2(void **state)
{
    struct fake *fake = *state;
    char other[96];
    const char *const closed = fake->closed_url;
    (void)snprintf(other, sizeof other, "ftp%s", closed + strlen("http"));
    const char *const words[][8] = {
        {"--hunt", "harbour"},
        {"--target", closed},
        {"--target", other, "--hunt", "harbour"},
        {"--target", closed, "--hunt", "Harbour"},
        {"--target", closed, "--hunt", "harbour", "--rate", "-1"},
        {"--target", closed, "--hunt", "harbour", "--batch", "1001"},
        {"--target", closed, "--hunt", "harbour", "--format", "xml"},
        {"--target", closed, "--hunt", "harbour", "--players=1", "--batch=17"},
        {"--target", closed, "--hunt", "harbour", "more"},
        {"--target", closed, "--hunt", "harbour", "--route=n1"},
    };
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        struct run *result = run(fake, "cairn-load", words[i]);
        assert_int_equal(result->code, 2);
        assert_string_equal(result->out.text, "");
        free(result);
    }
}

/* --- cairnctl --------------------------------------------------------------------------------- */

static struct run *ctl(struct fake *fake, const char *const *more)
{
    const char *words[WORDS_MAX] = {"--node", fake->url};
    for (size_t i = 0; more[i] != NULL; i++)
        words[i + 2] = more[i];
    return run(fake, "cairnctl", words);
}

/* Runs cairnctl, which must exit with this code, print `part` and write nothing to stderr. */
static void ctl_prints(struct fake *fake, int code, const char *const *words, const char *part)
{
    struct run *result = ctl(fake, words);
    if (result->code != code)
        fail_msg("exit code %d: %s", result->code, result->error.text);
    assert_contains(result->out.text, part);
    assert_string_equal(result->error.text, "");
    free(result);
}

static void ctl_says(struct fake *fake, const char *const *words, const char *part)
{
    ctl_prints(fake, 0, words, part);
}

/* The fake node is not ready. */
static void status_says(struct fake *fake, const char *part)
{
    ctl_prints(fake, 1, WORDS("status"), part);
}

/* Runs cairnctl, which must fail with this code and message. */
static void ctl_fails(struct fake *fake, int code, const char *const *words, const char *part)
{
    struct run *result = ctl(fake, words);
    assert_int_equal(result->code, code);
    assert_contains(result->error.text, part);
    assert_string_equal(result->out.text, "");
    free(result);
}

static void the_status_says_why_a_node_is_not_ready(void **state)
{
    struct fake *fake = *state;
    status_says(fake, "n1 at http://127.0.0.1:");
    status_says(fake, "not ready: 2 ranges have no leader");
    status_says(fake, "members  2, 1 alive\n");
    status_says(fake, "ranges   5, 2 with a leader, 1 led here\n");
    status_says(fake, "board    epoch 177, complete (1 epoch behind); settled through "
                      "176 (2 epochs behind)\n");
    status_says(fake, "harbour       42\n");
    status_says(fake, "backup   as of 1970-01-01 00:16 UTC, 0 hours ago\n");
}

static void the_status_tells_overload_from_having_no_cluster(void **state)
{
    struct fake *fake = *state;
    char expected[256];
    fake->mood.turns_away = "too_many_connections";
    struct run *result = ctl(fake, WORDS("status"));
    (void)snprintf(expected, sizeof expected,
                   "node     (name unknown) at %s, not ready: not now\n"
                   "warning  this status is incomplete: not now\n",
                   fake->url);
    assert_string_equal(result->out.text, expected);
    free(result);
    fake->mood.turns_away = "not_ready";
    status_says(fake, "node     (not in a cluster) at ");
    status_says(fake, "not ready: not now\nboard    no epoch is complete yet\n");
}

/* Ranges with the same leader and replicas share a row; unknown values are dashes. */
static void the_status_shows_members_and_ranges(void **state)
{
    struct fake *fake = *state;
    status_says(fake, "NODE  STATE   LEADS  REPLICAS  CLOCK US  HTTP\n"
                      "n1    alive       1         2         -  127.0.0.1:7801\n"
                      "n2    failed      0         2         -  -\n");
    status_says(fake, "RANGES  LEADER  VOTERS      LEARNERS  TERM  APPLIED\n"
                      "0       n1      n1, n2      -            4     1234\n"
                      "1-3     -       n1, n2      -          4-5     7-90\n"
                      "4       n2      n1, n2, n3  n4           -        -\n");
}

static void tables_are_aligned(void **state)
{
    struct fake *fake = *state;
    ctl_says(fake, WORDS("shards"),
             "RANGE   FROM     TO  LEADER  VOTERS      LEARNERS  TERM  APPLIED\n"
             "    0      0  32767  n1      n1, n2      -            4     1234\n"
             "    1  32768  65535  -       n1, n2      -            4        7\n");
    ctl_says(fake, WORDS("members"),
             "n2    failed  -               -         0         2  -               -  yes");
    ctl_says(fake, WORDS("board", "harbour"),
             "harbour, epoch 177, partial, 42 players, missing ranges 1\n\n"
             "RANK  PLAYER                                SCORE\n"
             "   1  " PLAYER "    300\n");
    ctl_says(fake, WORDS("epoch"), "ranges in  2 of 2\nsummaries  1, 100 bytes\n");
}

static void players_and_awards_are_shown_whole(void **state)
{
    struct fake *fake = *state;
    ctl_says(fake, WORDS("player", "harbour", PLAYER),
             "pending   -\nwon       chest\nlost      -\nreactions 🔥 2, 👏 1\n\n"
             "OPEN  POINTS  LEFT  REACTIONS MISSING  HINT\n"
             "gate      10     -                  -  -\n"
             "yard      20     1                  4  -\n");
    ctl_says(fake, WORDS("awards", "harbour"),
             "harbour, settled through epoch 177\n\n"
             "TREASURE  SUPPLY  AWARDED\n"
             "chest          3        2\n"
             "old            -        0\n\n"
             "TREASURE  PLACE  PLAYER                                EPOCH  RANGE  INDEX  "
             "CLOCK +- US  VOIDED  BANNED\n"
             "chest         1  " PLAYER "    176      5    991          250  -       -\n"
             "chest         2  " PLAYER "    176      5    991          250  yes     -\n");
    ctl_says(fake, WORDS("awards", "harbour"),
             "\nonly the first 2 winners are shown; use --limit for more\n");
    ctl_says(fake, WORDS("board", "harbour", PLAYER),
             "harbour, around " PLAYER ", ranked 7 of 42 in epoch 177\n\n"
             "RANK  PLAYER                                SCORE\n"
             "   7  " PLAYER "    300\n"
             "   -  " PLAYER "      0\n");
}

static void nothing_of_a_server_reaches_the_terminal_raw(void **state)
{
    struct fake *fake = *state;
    ctl_says(fake, WORDS("hunts"), "H\\u001bx");
}

static void options_and_words_reach_the_server(void **state)
{
    struct fake *fake = *state;
    ctl_says(fake, WORDS("board", "harbour", "--limit", "7"), "harbour");
    assert_string_equal(fake->last_target, "GET /v1/hunts/harbour/leaderboard?limit=7");
    ctl_says(fake, WORDS("awards", "harbour", "--limit", "2"), "harbour");
    assert_string_equal(fake->last_target, "GET /v1/hunts/harbour/awards?limit=2");
    ctl_says(fake, WORDS("player", "harbour", PLAYER), "score     30");
    ctl_fails(fake, 1, WORDS("player", "a/b", "x y"), "404: there is nothing here");
    assert_string_equal(fake->last_target, "GET /v1/hunts/a%2Fb/players/x%20y?");
    ctl_says(fake, WORDS("drain", "n2"), "node: n2\ndraining: yes\n");
    ctl_says(fake, WORDS("drain", "n2", "--force", "--wait"),
             "n2 leads 0 ranges and holds 2\nn2 leads no ranges, and can be stopped\n");
    ctl_fails(fake, 2, WORDS("remove", "n2", "--force"), "`remove` does not take --force");
    ctl_fails(fake, 1, WORDS("remove", "n1"), "409: n1 is alive");
    assert_string_equal(fake->last_target, "DELETE /v1/cluster/nodes/n1?");
}

/* A file with this text; the caller unlinks and frees its path. */
static char *write_file(const char *ending, const char *text)
{
    char *path = NULL;
    assert_true(asprintf(&path, "/tmp/cairn-tools-XXXXXX%s", ending) > 0);
    const int fd = mkstemps(path, (int)strlen(ending));
    assert_true(fd >= 0);
    assert_int_equal(write(fd, text, strlen(text)), (ssize_t)strlen(text));
    (void)close(fd);
    return path;
}

static void remove_file(char *path)
{
    (void)unlink(path);
    free(path);
}

static void a_hunt_is_put_under_the_id_in_its_file(void **state)
{
    struct fake *fake = *state;
    char *yaml = write_file(".yaml", "# a hunt\nhunt: harbour\nwhatever: it says\n");
    char *json = write_file(".json", "{\"hunt\": \"pier\"}");

    ctl_says(fake, WORDS("hunts", "put", yaml), "harbour: version 4, active from epoch 181\n");
    assert_string_equal(fake->last_target, "PUT /v1/hunts/harbour?");
    assert_string_equal(fake->last_type, "application/yaml");
    ctl_says(fake, WORDS("hunts", "put", json, "--dry-run"), "valid; not published");
    assert_string_equal(fake->last_target, "PUT /v1/hunts/pier?dry_run=true");
    assert_string_equal(fake->last_type, "application/json");
    remove_file(yaml);
    remove_file(json);
}

static void a_hunt_is_put_from_standard_input(void **state)
{
    struct fake *fake = *state;
    char *yaml = write_file("", "\xef\xbb\xbfhunt: harbour\n");
    char *json = write_file("", "\n{ \"hunt\": \"pier\"}");
    fake->input = yaml;
    ctl_says(fake, WORDS("hunts", "put", "-"), "harbour: version 4");
    assert_string_equal(fake->last_target, "PUT /v1/hunts/harbour?");
    assert_string_equal(fake->last_type, "application/yaml");
    fake->input = json;
    ctl_says(fake, WORDS("hunts", "put", "-"), "harbour: version 4");
    assert_string_equal(fake->last_target, "PUT /v1/hunts/pier?");
    assert_string_equal(fake->last_type, "application/json");
    fake->input = "/dev/null";
    ctl_fails(fake, 1, WORDS("hunts", "put", "-"), "standard input:1: the file is empty\n");
    fake->input = NULL;
    remove_file(yaml);
    remove_file(json);
}

/* A typing error must not cost a player their prize. */
static void corrections_show_the_player_and_ask_for_confirmation(void **state)
{
    struct fake *fake = *state;
    const int terminal = posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC);
    assert_true(terminal >= 0 && grantpt(terminal) == 0 && unlockpt(terminal) == 0);
    fake->input = ptsname(terminal);
    const int held = open(fake->input, O_RDWR | O_NOCTTY | O_CLOEXEC);
    assert_true(held >= 0);

    assert_int_equal(write(terminal, "\n", 1), 1);
    ctl_fails(fake, 1, WORDS("ban", "harbour", PLAYER), "score     30\nawards    chest\n");
    assert_string_equal(fake->last_target, "GET /v1/hunts/harbour/players/" PLAYER "?");
    assert_int_equal(write(terminal, "y\n", 2), 2);
    struct run *voided = ctl(fake, WORDS("void", "harbour", PLAYER, "12"));
    assert_int_equal(voided->code, 0);
    assert_contains(voided->error.text,
                    "found gate, 10 points\nVoid this claim permanently? [y/N] ");
    assert_contains(voided->out.text, "gate is voided; the score is 20\n");
    free(voided);
    assert_string_equal(fake->last_target,
                        "PUT /v1/hunts/harbour/players/" PLAYER "/actions/12/void?");

    fake->input = "/dev/null";
    ctl_fails(fake, 1, WORDS("ban", "harbour", PLAYER),
              "standard input is not a terminal; use --yes to confirm\n");
    assert_string_equal(fake->last_target, "GET /v1/hunts/harbour/players/" PLAYER "?");
    ctl_says(fake, WORDS("ban", "harbour", PLAYER, "--yes"), PLAYER " is banned\n");
    assert_string_equal(fake->last_target, "PUT /v1/hunts/harbour/players/" PLAYER "/ban?");
    (void)close(held);
    (void)close(terminal);
}

static void each_fault_of_a_hunt_has_its_line(void **state)
{
    struct fake *fake = *state;
    char *path = write_file(".yaml", "hunt: harbour\nbad: yes\n");
    char expected[300];
    (void)snprintf(expected, sizeof expected,
                   "%s:7: treasures[0].radius: must be 1 to 1000000\n%s: there is more\n"
                   "cairnctl: 422: the hunt has 2 faults\n",
                   path, path);
    ctl_fails(fake, 1, WORDS("hunts", "put", path), expected);
    remove_file(path);
}

static void a_file_without_an_id_is_checked_here(void **state)
{
    struct fake *fake = *state;
    char *path = write_file(".yaml", "plane: flat\ntreasures: []\n");
    char expected[300];
    (void)snprintf(expected, sizeof expected, "%s:1: hunt: ", path);
    ctl_fails(fake, 1, WORDS("hunts", "put", path), expected);
    assert_string_equal(fake->last_target, "");
    ctl_fails(fake, 1, WORDS("hunts", "put", "/nowhere/x.yaml"), "No such file");
    remove_file(path);
}

static void the_token_is_sent(void **state)
{
    struct fake *fake = *state;
    char *path = write_file("", "  s3cret \n");
    ctl_says(fake, WORDS("--token-file", path, "hunts"), "harbour");
    assert_string_equal(fake->last_token, "Bearer s3cret");

    /* All of these can come from the environment. */
    fake->last_token[0] = '\0';
    assert_int_equal(setenv("CAIRN_NODE", fake->url, 1), 0);
    assert_int_equal(setenv("CAIRN_TOKEN_FILE", path, 1), 0);
    assert_int_equal(setenv("CAIRN_CA", "/nowhere/ca", 1), 0); /* for https:// only */
    struct run *result = run(fake, "cairnctl", WORDS("hunts"));
    assert_int_equal(unsetenv("CAIRN_NODE") + unsetenv("CAIRN_TOKEN_FILE") + unsetenv("CAIRN_CA"),
                     0);
    assert_int_equal(result->code, 0);
    assert_string_equal(fake->last_token, "Bearer s3cret");
    free(result);
    remove_file(path);
    ctl_fails(fake, 1, WORDS("--token-file", "/nowhere/token", "hunts"), "No such file");
}

static void json_is_one_object_on_one_line(void **state)
{
    struct fake *fake = *state;
    static const char *const commands[] = {"status", "members", "ranges", "epoch", "hunts"};
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        struct run *result = ctl(fake, WORDS("--json", commands[i]));
        assert_int_equal(result->code, strcmp(commands[i], "status") == 0 ? 1 : 0);
        json_decref(object_of(result));
        free(result);
    }
    struct run *result = ctl(fake, WORDS("--json", "remove", "n1"));
    assert_int_equal(result->code, 1);
    json_t *problem = object_of(result);
    assert_string_equal(json_string_value(json_object_get(problem, "detail")), "n1 is alive");
    json_decref(problem);
    free(result);
}

static void watching_shows_one_status_after_another(void **state)
{
    struct fake *fake = *state;
    struct run *result = ctl(fake, WORDS("watch", "--count", "2"));
    assert_int_equal(result->code, 0);
    const char *first = strstr(result->out.text, "cluster  c0ffee");
    assert_non_null(first);
    assert_non_null(strstr(first + 1, "cluster  c0ffee"));
    assert_contains(result->out.text,
                    "claims   measuring\nlag      boards 3 s, winners 1 epoch\nnode");
    assert_contains(first, "\n\nclaims   100/s here, p50 1 ms, p99 1.98 ms\nlag ");
    free(result);

    result = ctl(fake, WORDS("--json", "watch", "--count", "1"));
    json_t *object = object_of(result);
    const json_t *traffic = json_object_get(object, "traffic");
    assert_true(json_real_value(json_object_get(traffic, "lag_s")) == 3);
    assert_null(json_object_get(traffic, "claims_per_s"));
    json_decref(object);
    free(result);
}

static void a_node_that_is_down_is_said_to_be(void **state)
{
    struct fake *fake = *state;
    struct run *result = run(fake, "cairnctl", WORDS("--node", fake->closed_url, "status"));
    char expected[160];
    (void)snprintf(expected, sizeof expected, "cairnctl: %s: cannot connect\n", fake->closed_url);
    assert_int_equal(result->code, 1);
    assert_string_equal(result->error.text, expected);
    free(result);
}

static void wrong_words_exit_with_2(void **state)
{
    struct fake *fake = *state;
    static const char *const words[][6] = {
        {NULL},
        {"dance"},
        {"status", "now"},
        {"board"},
        {"player", "harbour"},
        {"hunts", "put"},
        {"hunts", "burn", "x"},
        {"hunts", "put", "a", "b"},
        {"status", "--limit", "5"},
        {"board", "harbour", "--limit", "1001"},
        {"board", "harbour", "--dry-run"},
        {"--frobnicate", "status"},
    };
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
        ctl_fails(fake, 2, words[i], "cairnctl");
    ctl_fails(fake, 2, WORDS("--node", "ftp://127.0.0.1:1", "status"), "expected http://HOST:PORT");
    ctl_fails(fake, 2, WORDS("--ca", "ca.pem", "status"), "--ca is for https://");
}

static void all_tell_their_version_and_help(void **state)
{
    struct fake *fake = *state;
    static const char *const programs[] = {"cairnctl", "cairn-load", "cairn-attack"};
    for (size_t i = 0; i < 3; i++) {
        struct run *result = run(fake, programs[i], WORDS("--version"));
        assert_int_equal(result->code, 0);
        assert_contains(result->out.text, CAIRN_VERSION);
        free(result);
        for (unsigned j = 0; j < 2; j++) {
            result = run(fake, programs[i], WORDS(j == 0 ? "--help" : "-h"));
            assert_int_equal(result->code, 0);
            assert_contains(result->out.text, "Exit code: 0");
            free(result);
        }
    }
    ctl_says(fake, WORDS("help"), "Exit code: 0");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(claims_come_at_the_rate_asked_for),
        TEST(connect_first_opens_even_the_connections_that_no_claim_needs),
        TEST(the_load_generator_tells_how_late_it_was_itself),
        TEST(batches_are_due_together),
        TEST(a_claim_that_waits_to_be_sent_is_late_all_the_same),
        TEST(what_could_not_be_sent_is_counted_in_claims),
        TEST(claims_go_out_in_every_format),
        TEST(rate_0_is_as_fast_as_it_goes),
        TEST(what_is_not_answered_is_sent_again_unchanged),
        TEST(of_a_batch_only_the_unavailable_are_sent_again),
        TEST(what_is_never_answered_is_unknown),
        TEST(a_refusal_is_not_repeated),
        TEST(an_answer_of_somebody_else_does_not_count),
        TEST(a_seed_goes_on_where_it_stopped),
        TEST(without_a_seed_the_players_are_new),
        TEST(the_record_has_a_line_for_each_claim),
        TEST(a_target_that_is_down_is_left_out),
        TEST(claims_go_to_the_leader_of_the_players_range),
        TEST(claims_for_a_leader_that_is_down_go_to_another),
        TEST(claims_follow_a_new_leader),
        TEST(claims_for_a_leader_that_is_no_target_go_to_another),
        TEST(without_the_hunts_page_the_shown_places_must_do),
        TEST(people_get_a_table),
        TEST(a_run_that_cannot_take_place_exits_with_1),
        TEST(wrong_usage_exits_with_2),
        TEST(the_status_says_why_a_node_is_not_ready),
        TEST(the_status_tells_overload_from_having_no_cluster),
        TEST(the_status_shows_members_and_ranges),
        TEST(tables_are_aligned),
        TEST(players_and_awards_are_shown_whole),
        TEST(nothing_of_a_server_reaches_the_terminal_raw),
        TEST(options_and_words_reach_the_server),
        TEST(a_hunt_is_put_under_the_id_in_its_file),
        TEST(a_hunt_is_put_from_standard_input),
        TEST(corrections_show_the_player_and_ask_for_confirmation),
        TEST(each_fault_of_a_hunt_has_its_line),
        TEST(a_file_without_an_id_is_checked_here),
        TEST(the_token_is_sent),
        TEST(json_is_one_object_on_one_line),
        TEST(watching_shows_one_status_after_another),
        TEST(a_node_that_is_down_is_said_to_be),
        TEST(wrong_words_exit_with_2),
        TEST(all_tell_their_version_and_help),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
