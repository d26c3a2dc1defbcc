/* tests/unit/test_routes_forward.c -- Requests that another node answers, and those that others
 * pass on to this one. The other node is the test: it reads what is sent to it, and says what it
 * likes.
 */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <fcntl.h>
#include <poll.h>
#include <time.h>

#include "cluster/base/hlc.h"
#include "cluster/values/settings.h"
#include "node/peers/rpc.h"
#include "node/routes/forward.h"
#include "node/routes/reply.h"
#include "tests/unit/routes_stage.h"
#include "tests/unit/routes_talk.h"

#define OTHER_NODE UINT64_C(0xfedcba0987654321)
#define BOOT       5
#define FRAMES_MAX 600
#define TEXT_BYTES 2048
#define WAIT_S     20

/* What was sent to the other node. */
struct frame {
    uint8_t kind;
    uint64_t number;
    char text[TEXT_BYTES];
};
static struct frame frames[FRAMES_MAX];
static uint32_t frame_count;

/* A server whose handler passes everything on to the other node, as routes do that cannot answer;
 * and what would be the other node's, over HTTP. */
static struct http_server *forwarder, *other;
static uint32_t other_asked;
static uint64_t waits_since_us; /* the request that was passed on last */

/* --- The other node --------------------------------------------------------------------------- */

static bool take_frame(uint64_t to, const struct peer_frame *frame)
{
    struct reader reader;
    assert_int_equal(to, OTHER_NODE);
    if (frame->kind == RPC_FRAME_HELLO)
        return true;
    assert_true(frame_count < FRAMES_MAX);
    struct frame *taken = &frames[frame_count++];
    *taken = (struct frame){.kind = frame->kind};
    reader_init(&reader, frame->data, frame->bytes);
    taken->number = take_u64(&reader);
    if (frame->kind != RPC_FRAME_REQUEST && frame->kind != RPC_FRAME_RESPONSE)
        return true;
    assert_int_equal(take_u32(&reader), frame->bytes - 16); /* one piece is all of it */
    assert_int_equal(take_u32(&reader), 0);
    assert_true(frame->bytes - 16 < TEXT_BYTES);
    memcpy(taken->text, take_bytes(&reader, frame->bytes - 16), frame->bytes - 16);
    return true;
}

static void say(struct stage *stage, uint8_t kind, const void *data, size_t bytes)
{
    const struct node_frame frame = {.from = OTHER_NODE,
                                     .boot = BOOT,
                                     .to_us = true,
                                     .kind = kind,
                                     .data = data,
                                     .bytes = bytes};
    stage->node.takes(stage->node.takes_context, &frame);
}

static void say_text(struct stage *stage, uint8_t kind, uint64_t number, const char *text)
{
    uint8_t data[TEXT_BYTES + 16];
    struct writer writer;
    writer_init(&writer, data, sizeof data);
    put_u64(&writer, number);
    put_u32(&writer, (uint32_t)strlen(text));
    put_u32(&writer, 0);
    put_bytes(&writer, text, strlen(text));
    assert_true(writer_ok(&writer));
    say(stage, kind, data, writer.used);
}

static void say_refused(struct stage *stage, uint64_t number)
{
    uint8_t data[8];
    struct writer writer;
    writer_init(&writer, data, sizeof data);
    put_u64(&writer, number);
    say(stage, RPC_FRAME_REJECTED, data, sizeof data);
}

static void take_http(struct http_request *request, void *context)
{
    (void)context;
    other_asked++;
    assert_string_equal(http_request_header(request, "Cairn-Forwarded"), "1");
    http_reply(request, &(struct http_answer){.status = 200, .body = "by http", .body_bytes = 7});
}

/* --- This one --------------------------------------------------------------------------------- */

static void pass_on(struct http_request *request, void *context)
{
    waits_since_us = http_request_received_us(request);
    const struct call call = {.routes = context, .request = request};
    if (!routes_forward(&call, OTHER_NODE))
        routes_refuse_leaderless(request);
}

static struct http_server *serve(struct stage *stage, http_handler *handle, void *context)
{
    struct http_server *server;
    struct http_settings settings;
    http_settings_init(&settings);
    settings.listen = "127.0.0.1:0";
    settings.body_bytes_max = RPC_BYTES_MAX;
    assert_int_equal(http_server_start(&server, &settings, stage->base, handle, context),
                     STATUS_OK);
    return server;
}

static uint16_t port_of(const struct http_server *server)
{
    return (uint16_t)atoi(strrchr(http_server_address(server), ':') + 1);
}

static int open_strangers(void **state)
{
    (void)open_stage(state);
    struct stage *stage = *state;
    frame_count = 0;
    other_asked = 0;
    stage->node.sends = take_frame;
    forwarder = serve(stage, pass_on, stage->routes);
    other = serve(stage, take_http, NULL);
    return 0;
}

static void say_to_core(struct stage *stage, const struct message *message)
{
    const struct cluster_event event = {
        .kind = EVENT_MESSAGE,
        .received = {.node = OTHER_NODE,
                     .boot = BOOT,
                     .stamp = hlc_from_us(stage->node.now.physical_us),
                     .message = message}};
    stage_step(&stage->node, &event);
}

/* The other node is a member, of which it is known where it is reached over HTTP; it has said
 * nothing of questions. */
static int open_members(void **state)
{
    static const struct level_command none;
    uint8_t data[1024];
    struct writer writer;
    (void)open_strangers(state);
    struct stage *stage = *state;
    struct member member = {.id = OTHER_NODE, .boot = BOOT, .peer = "tcp://127.0.0.1:7902"};
    (void)snprintf(member.http, sizeof member.http, "%s", http_server_address(other));
    assert_int_equal(name_set(&member.name, "n2", 2), STATUS_OK);
    writer_init(&writer, data, sizeof data);
    member_encode(&member, &writer);
    assert_true(writer_ok(&writer));
    if (stage_level != RULES_FIRST)
        say_to_core(stage, &(struct message){.kind = MESSAGE_LEVEL,
                                             .level = {.node = OTHER_NODE,
                                                       .boot = BOOT,
                                                       .known = RULES_NEWEST,
                                                       .marked = RULES_NEWEST,
                                                       .command = &none}});
    say_to_core(stage, &(struct message){.kind = MESSAGE_JOIN,
                                         .join = {.member = data, .bytes = (uint32_t)writer.used}});
    stage_pass(&stage->node, STEP_US);
    assert_non_null(system_state_find_member(cluster_system(stage->node.cluster), OTHER_NODE));
    return 0;
}

/* The same of one of the first release, which says nothing of levels either. */
static int open_first_level(void **state)
{
    stage_level = RULES_FIRST;
    const int status = open_members(state);
    stage_level = 0;
    return status;
}

/* It has said that it takes questions. */
static int open_pair(void **state)
{
    const uint8_t heard = 1;
    (void)open_strangers(state);
    say(*state, RPC_FRAME_HELLO, &heard, 1);
    return 0;
}

static int close_pair(void **state)
{
    http_server_close(forwarder);
    http_server_close(other);
    return close_stage(state);
}

/* Asks what this node cannot answer; the reply is still to come. */
static int begin(struct stage *stage, const struct asking *asking)
{
    const uint16_t port = stage->port;
    stage->port = port_of(forwarder);
    const int fd = stage_connect(stage);
    stage->port = port;
    stage_send(fd, asking);
    return fd;
}

static void turn(struct stage *stage, time_t since)
{
    stage_turn(stage);
    if (time(NULL) - since > WAIT_S)
        fail_msg("nothing more happens");
    (void)poll(NULL, 0, 1);
}

static void wait_for_frames(struct stage *stage, uint32_t count)
{
    const time_t since = time(NULL);
    while (frame_count < count)
        turn(stage, since);
    assert_int_equal(frame_count, count);
}

/* The whole reply is there when its connection is closed. */
static void end(struct stage *stage, int fd)
{
    struct pollfd readable = {.fd = fd, .events = POLLIN};
    const time_t since = time(NULL);
    while (poll(&readable, 1, 0) == 0)
        turn(stage, since);
    stage_receive(stage, fd, &reply);
    (void)close(fd);
}

static bool says(const char *text, const char *line)
{
    return strstr(text, line) != NULL;
}

/* --- Passing on ------------------------------------------------------------------------------- */

static void a_request_and_its_answer_go_over_the_link_as_they_are(void **state)
{
    struct stage *stage = *state;
    const int fd = begin(stage, &(struct asking){.method = "GET",
                                                 .path = "/v1/hunts/a%2Db?limit=3&cursor=x",
                                                 .headers = "If-None-Match: \"tag\"\r\n"
                                                            "Accept-Encoding: gzip\r\n"
                                                            "Authorization: Bearer sesame\r\n"
                                                            "Origin: https://play.example\r\n"});
    wait_for_frames(stage, 1);
    assert_int_equal(frames[0].kind, RPC_FRAME_REQUEST);
    const char *text = frames[0].text;
    assert_int_equal(strncmp(text, "GET /v1/hunts/a%2Db?limit=3&cursor=x HTTP/1.1\r\n", 47), 0);
    assert_true(says(text, "\r\nIf-None-Match: \"tag\"\r\n"));
    assert_true(says(text, "\r\nAccept-Encoding: gzip\r\n"));
    /* That was judged here. */
    assert_false(says(text, "sesame"));
    assert_false(says(text, "Origin"));
    say_text(stage, RPC_FRAME_RESPONSE, frames[0].number,
             "HTTP/1.1 200 OK\r\nDate: then\r\nContent-Type: application/json\r\n"
             "Content-Length: 4\r\nETag: \"new\"\r\nX-Later: yes\r\nConnection: close\r\n\r\n1234");
    end(stage, fd);
    assert_status(200);
    assert_string_equal(reply.body, "1234");
    assert_true(says(reply.head, "\r\nContent-Type: application/json"));
    assert_true(says(reply.head, "\r\nETag: \"new\""));
    assert_true(says(reply.head, "\r\nX-Later: yes"));
    assert_false(says(reply.head, "then"));
}

/* It is judged there too. */
static void a_players_token_goes_along_however_it_is_written(void **state)
{
    struct stage *stage = *state;
    const int fd = begin(stage, &(struct asking){.method = "GET",
                                                 .path = "/v1/hunts/a",
                                                 .headers = "Authorization: bearer   p1.x\r\n"});
    wait_for_frames(stage, 1);
    assert_true(says(frames[0].text, "\r\nAuthorization: bearer   p1.x\r\n"));
    say_text(stage, RPC_FRAME_RESPONSE, frames[0].number, "HTTP/1.1 200 OK\r\n\r\n1234");
    end(stage, fd);
    assert_status(200);
}

static void a_body_goes_along(void **state)
{
    struct stage *stage = *state;
    const int fd = begin(stage, &(struct asking){.method = "PUT",
                                                 .path = "/v1/hunts/a",
                                                 .headers = "If-Match: \"3\"\r\n",
                                                 .type = "application/yaml",
                                                 .body = "hunt: a\n"});
    wait_for_frames(stage, 1);
    assert_true(says(frames[0].text, "PUT /v1/hunts/a HTTP/1.1\r\n"));
    assert_true(says(frames[0].text, "\r\nContent-Type: application/yaml\r\n"));
    assert_true(says(frames[0].text, "\r\nIf-Match: \"3\"\r\n"));
    assert_true(says(frames[0].text, "\r\nContent-Length: 8\r\n\r\nhunt: a\n"));
    say_text(stage, RPC_FRAME_RESPONSE, frames[0].number,
             "HTTP/1.1 422 Unprocessable Content\r\nContent-Type: application/problem+json\r\n\r\n"
             "{\"code\":\"invalid_hunt\"}");
    end(stage, fd);
    assert_problem(422, "invalid_hunt", "");
}

static void a_body_beyond_the_limit_of_a_link_is_413(void **state)
{
    static char body[RPC_BYTES_MAX];
    char head[128];
    struct stage *stage = *state;
    const time_t since = time(NULL);
    stage->port = port_of(forwarder);
    const int fd = stage_connect(stage);
    const int bytes = snprintf(head, sizeof head,
                               "PUT /v1/hunts/a HTTP/1.1\r\nHost: x\r\nConnection: close\r\n"
                               "Content-Length: %zu\r\n\r\n",
                               sizeof body);
    assert_int_equal(send(fd, head, (size_t)bytes, 0), bytes);
    for (size_t at = 0; at < sizeof body; turn(stage, since)) {
        const ssize_t sent = send(fd, body + at, sizeof body - at, MSG_DONTWAIT);
        at += sent > 0 ? (size_t)sent : 0;
    }
    end(stage, fd);
    assert_problem(413, "body_too_large", "");
    assert_int_equal(frame_count, 0);
}

static void head_is_asked_as_get_and_has_no_body(void **state)
{
    struct stage *stage = *state;
    const int fd = begin(stage, &(struct asking){.method = "HEAD", .path = "/v1/hunts/a"});
    wait_for_frames(stage, 1);
    assert_true(says(frames[0].text, "GET /v1/hunts/a HTTP/1.1\r\n"));
    say_text(stage, RPC_FRAME_RESPONSE, frames[0].number, "HTTP/1.1 200 OK\r\n\r\n1234");
    end(stage, fd);
    assert_status(200);
    assert_true(says(reply.head, "\r\nContent-Length: 4"));
    assert_int_equal(reply.body_bytes, 0);
}

static void who_says_nothing_of_questions_is_asked_over_http(void **state)
{
    struct stage *stage = *state;
    end(stage, begin(stage, &(struct asking){.method = "GET", .path = "/v1/hunts/a"}));
    assert_status(200);
    assert_string_equal(reply.body, "by http");
    assert_int_equal(other_asked, 1);
    assert_int_equal(frame_count, 0);
}

static void an_unused_http_connection_to_a_member_is_closed(void **state)
{
    struct stage *stage = *state;
    const time_t since = time(NULL);
    end(stage, begin(stage, &(struct asking){.method = "GET", .path = "/v1/hunts/a"}));
    assert_int_equal(http_server_counters(other)->connections_open, 1);
    stage->node.frozen = true;
    stage_pass(&stage->node, PROXY_IDLE_MS * UINT64_C(1000));
    while (http_server_counters(other)->connections_open > 0)
        turn(stage, since);
}

/* No node of the first release can be in such a cluster: this one has just started, and says so
 * soon. */
static void at_a_higher_level_nobody_is_asked_over_http(void **state)
{
    struct stage *stage = *state;
    end(stage, begin(stage, &(struct asking){.method = "GET", .path = "/v1/hunts/a"}));
    assert_problem(503, "no_leader", "");
    assert_int_equal(other_asked, 0);
}

/* Two nodes that each take the other for the leader must not pass one request back and forth: the
 * load would feed itself, in the very moment of an election. */
static void what_was_passed_on_is_not_passed_on_again(void **state)
{
    struct stage *stage = *state;
    const struct asking asking = {
        .method = "GET", .path = "/v1/hunts/a", .headers = "Cairn-Forwarded: 1\r\n"};
    end(stage, begin(stage, &asking));
    assert_problem(503, "no_leader", "");
    assert_int_equal(frame_count, 0);
    assert_int_equal(other_asked, 0);
}

/* By then somebody else may lead, or this node: so it is looked at as if it had just come. */
static void what_is_lost_is_read_once_more(void **state)
{
    struct stage *stage = *state;
    const int fd = begin(stage, &(struct asking){.method = "GET", .path = "/v1/hunts"});
    wait_for_frames(stage, 1);
    const uint64_t first_us = waits_since_us;
    wait_for_frames(stage, 2);
    /* That the other node was slow is no sign of a crowd here. */
    assert_true(waits_since_us > first_us);
    assert_string_equal(frames[0].text, frames[1].text);
    assert_true(frames[1].number > frames[0].number);
    /* The first one's answer is too late. */
    say_text(stage, RPC_FRAME_RESPONSE, frames[0].number, "HTTP/1.1 200 OK\r\n\r\nlate");
    say_text(stage, RPC_FRAME_RESPONSE, frames[1].number, "HTTP/1.1 200 OK\r\n\r\ngood");
    end(stage, fd);
    assert_status(200);
    assert_string_equal(reply.body, "good");
}

static void what_is_lost_twice_is_not_read_again(void **state)
{
    struct stage *stage = *state;
    const int fd = begin(stage, &(struct asking){.method = "GET", .path = "/v1/hunts"});
    end(stage, fd);
    assert_problem(503, "no_leader", "");
    assert_int_equal(frame_count, 2);
}

static void who_has_no_room_is_not_asked_again(void **state)
{
    struct stage *stage = *state;
    const int fd = begin(stage, &(struct asking){.method = "GET", .path = "/v1/hunts"});
    wait_for_frames(stage, 1);
    say_refused(stage, frames[0].number);
    end(stage, fd);
    assert_problem(503, "overloaded", "");
}

static void nobody_knows_what_became_of_a_lost_change(void **state)
{
    struct stage *stage = *state;
    const struct asking asking = {
        .method = "PUT", .path = "/v1/hunts/a", .type = "application/yaml", .body = "hunt: a\n"};
    const int fd = begin(stage, &asking);
    wait_for_frames(stage, 1);
    end(stage, fd);
    assert_problem(504, "unknown", "");
    assert_true(says(reply.body, "check before you retry"));
    assert_false(says(reply.body, "retryable"));
    assert_int_equal(frame_count, 1);
}

static void an_answer_that_cannot_be_read_is_none(void **state)
{
    static const char *const bad[] = {"x",
                                      "HTTP/1.1 200 OK\r\n",
                                      "HTTP/1.1 99 No\r\n\r\n",
                                      "HTTP/1.1 2000 No\r\n\r\n",
                                      "HTTP/1.1 600 No\r\n\r\n",
                                      "HTTP/1.1 200 OK\r\nno header\r\n\r\n",
                                      "\r\nHTTP/1.1 200 OK\r\n\r\n"};
    struct stage *stage = *state;
    for (uint32_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        const int fd = begin(stage, &(struct asking){.method = "GET", .path = "/v1/hunts"});
        wait_for_frames(stage, i + 1);
        say_text(stage, RPC_FRAME_RESPONSE, frames[i].number, bad[i]);
        end(stage, fd);
        assert_problem(503, "no_leader", "");
    }
}

static void so_many_wait_for_a_node_and_no_more(void **state)
{
    static int fds[RPC_WAITING_MAX];
    struct stage *stage = *state;
    const struct asking asking = {.method = "GET", .path = "/v1/hunts"};
    stage->node.frozen = true;
    for (uint32_t i = 0; i < RPC_WAITING_MAX; i++) {
        fds[i] = begin(stage, &asking);
        /* No time passes here, or the first would be lost. */
        while (frame_count <= i)
            assert_true(event_base_loop(stage->base, EVLOOP_ONCE) >= 0);
    }
    const int fd = begin(stage, &asking);
    struct pollfd readable = {.fd = fd, .events = POLLIN};
    while (poll(&readable, 1, 0) == 0)
        assert_true(event_base_loop(stage->base, EVLOOP_NONBLOCK) >= 0);
    for (uint32_t i = 0; i < RPC_WAITING_MAX; i++)
        say_text(stage, RPC_FRAME_RESPONSE, frames[i].number, "HTTP/1.1 200 OK\r\n\r\n");
    end(stage, fd);
    assert_problem(503, "overloaded", "");
    for (uint32_t i = 0; i < RPC_WAITING_MAX; i++)
        (void)close(fds[i]);
}

/* A server that closes lets go of what waits, here and in the list of what is lost. */
static void what_still_waits_at_the_end_is_forgotten(void **state)
{
    struct stage *stage = *state;
    const int fd = begin(stage, &(struct asking){.method = "GET", .path = "/v1/hunts"});
    wait_for_frames(stage, 1);
    http_server_close(forwarder);
    forwarder = NULL;
    say_text(stage, RPC_FRAME_RESPONSE, frames[0].number, "HTTP/1.1 200 OK\r\n\r\n");
    (void)close(fd);
}

/* --- Answering -------------------------------------------------------------------------------- */

#define HARBOUR                                                                                    \
    "hunt: harbour\nplane: flat\ntreasures: [{ id: a, at: { x: 0, y: 0 }, radius: 1, points: 1 "   \
    "}]\n"

static void ask_here(struct stage *stage, uint64_t number, const char *text)
{
    const uint32_t count = frame_count;
    say_text(stage, RPC_FRAME_REQUEST, number, text);
    assert_int_equal(frame_count, count); /* not within the message */
    wait_for_frames(stage, count + 1);
    assert_int_equal(frames[count].number, number);
}

static void what_others_pass_on_is_answered(void **state)
{
    struct stage *stage = *state;
    ask_here(stage, 1, "GET /v1/hunts HTTP/1.1\r\nHost: cairn\r\nContent-Length: 0\r\n\r\n");
    assert_int_equal(frames[0].kind, RPC_FRAME_RESPONSE);
    assert_true(says(frames[0].text, "HTTP/1.1 200 OK\r\n"));
    assert_true(says(frames[0].text, "\r\n\r\n{\"hunts\":[]}"));
    assert_int_equal(http_server_busy(stage->server), 0);
}

/* Without a token here, and without being on loopback: the node that took it has seen to that. */
static void others_have_judged_who_may(void **state)
{
    struct stage *stage = *state;
    char text[512];
    stage->routes->admin = (struct token){.text = strdup("sesame"), .bytes = 6};
    call(stage, "GET", "/v1/hunts/harbour");
    assert_problem(401, "unauthorized", "");
    (void)snprintf(text, sizeof text,
                   "PUT /v1/hunts/harbour HTTP/1.1\r\nHost: cairn\r\nContent-Type: "
                   "application/yaml\r\nContent-Length: %zu\r\n\r\n%s",
                   strlen(HARBOUR), HARBOUR);
    ask_here(stage, 1, text);
    assert_true(says(frames[0].text, "HTTP/1.1 200 OK\r\n"));
    assert_true(says(frames[0].text, "\"version\":1"));
}

/* But for events: which of them everybody may see, the hunt says, and it may be unknown there. */
static void who_may_read_events_is_judged_here(void **state)
{
    struct stage *stage = *state;
    play_harbour(stage, HARBOUR);
    ask_here(stage, 1, "GET /v1/hunts/harbour/events HTTP/1.1\r\nHost: cairn\r\n\r\n");
    assert_true(says(frames[0].text, "HTTP/1.1 401 "));
    ask_here(stage, 2,
             "GET /v1/hunts/harbour/events HTTP/1.1\r\nHost: cairn\r\nCairn-Sees-All: 1\r\n\r\n");
    assert_true(says(frames[1].text, "HTTP/1.1 200 OK\r\n"));
}

/* Its asker passed it on; one more hop could be the way back. */
static void a_question_is_not_passed_on(void **state)
{
    struct stage *stage = *state;
    routes_serve_nodes(stage->routes, forwarder);
    ask_here(stage, 1, "GET /v1/hunts HTTP/1.1\r\nHost: cairn\r\n\r\n");
    assert_int_equal(frame_count, 1);
    assert_int_equal(frames[0].kind, RPC_FRAME_RESPONSE);
    assert_true(says(frames[0].text, "HTTP/1.1 503 "));
    assert_true(says(frames[0].text, "no_leader"));
    assert_int_equal(other_asked, 0);
}

static void an_unreadable_piece_is_counted_as_dropped(void **state)
{
    struct stage *stage = *state;
    say(stage, RPC_FRAME_REQUEST, "x", 1);
    assert_int_equal(stage->node.metrics.messages_dropped, 1);
}

static void what_is_no_request_is_refused(void **state)
{
    static const char *const bad[] = {
        "x",
        "GET / HTTP/1.1\r\nHost: cairn\r\n",
        "GET / HTTP/1.1\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: cairn\r\n\r\nmore",
        "PUT / HTTP/1.1\r\nHost: cairn\r\nContent-Length: 5\r\n\r\nless",
        "PUT / HTTP/1.1\r\nHost: cairn\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
    };
    struct stage *stage = *state;
    for (uint32_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        ask_here(stage, i + 1, bad[i]);
        assert_int_equal(frames[i].kind, RPC_FRAME_REJECTED);
    }
    assert_int_equal(http_server_busy(stage->server), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, open_pair, close_pair)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_request_and_its_answer_go_over_the_link_as_they_are),
        TEST(a_players_token_goes_along_however_it_is_written),
        TEST(a_body_goes_along),
        TEST(a_body_beyond_the_limit_of_a_link_is_413),
        TEST(head_is_asked_as_get_and_has_no_body),
        cmocka_unit_test_setup_teardown(who_says_nothing_of_questions_is_asked_over_http,
                                        open_first_level, close_pair),
        cmocka_unit_test_setup_teardown(an_unused_http_connection_to_a_member_is_closed,
                                        open_first_level, close_pair),
        cmocka_unit_test_setup_teardown(at_a_higher_level_nobody_is_asked_over_http, open_members,
                                        close_pair),
        TEST(what_was_passed_on_is_not_passed_on_again),
        cmocka_unit_test_setup_teardown(what_was_passed_on_is_not_passed_on_again, open_first_level,
                                        close_pair),
        TEST(what_is_lost_is_read_once_more),
        TEST(what_is_lost_twice_is_not_read_again),
        TEST(who_has_no_room_is_not_asked_again),
        TEST(nobody_knows_what_became_of_a_lost_change),
        TEST(an_answer_that_cannot_be_read_is_none),
        TEST(so_many_wait_for_a_node_and_no_more),
        TEST(what_still_waits_at_the_end_is_forgotten),
        TEST(what_others_pass_on_is_answered),
        TEST(others_have_judged_who_may),
        TEST(who_may_read_events_is_judged_here),
        TEST(a_question_is_not_passed_on),
        TEST(an_unreadable_piece_is_counted_as_dropped),
        TEST(what_is_no_request_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
