/* tests/unit/node/routes/test_routes_large.c -- Bodies that are parsed on the worker thread: they
 * behave like small ones, their queue is bounded, and they may outlive the server. */
#include <semaphore.h>

#include "tests/lib/metrics_page.h"
#include "tests/unit/node/routes/routes_stage.h"
#include "tests/unit/node/routes/routes_talk.h"

#include "cluster/base/rng.h"
#include "node/base/clock.h"
#include "node/routes/request/hunt_queue.h"
#include "proto/frame_lz4.h"
#include "tests/lib/test.h"

#define HARBOUR                                                                                    \
    "hunt: harbour\n"                                                                              \
    "plane: flat\n"                                                                                \
    "treasures:\n"                                                                                 \
    "  - { id: gate, at: { x: 0, y: 0 }, radius: 50, points: 10 }\n"

#define WAITING_MAX 32

#define NO_HASH "0000000000000000000000000000000000000000000000000000000000000000"

/* One byte more than the event loop parses. */
#define LARGE_BYTES (ROUTES_LARGE_BYTES + 1)

#define MEBIBYTE ((size_t)1 << 20)

static char large[MEBIBYTE + 2];
static char coded[2 * MEBIBYTE]; /* also fits incompressible data */

static int open_harbour(void **state)
{
    return open_harbour_as(state, HARBOUR);
}

/* Returns the text, padded with spaces to `bytes`. */
static const char *padded(const char *text, size_t bytes)
{
    assert_true(strlen(text) <= bytes && bytes < sizeof large);
    memset(large, ' ', bytes);
    memcpy(large, text, strlen(text));
    large[bytes] = '\0';
    return large;
}

static const char *claim(unsigned seq, const char *more)
{
    static char text[256];
    (void)snprintf(text, sizeof text,
                   "{\"hunt\":\"harbour\",\"claims\":[{\"player\":\"" PLAYER
                   "\",\"seq\":%u,\"x\":0,\"y\":0,\"time_ms\":5%s}]}",
                   seq, more);
    return text;
}

/* Asserts the outcome of the last response's only result. */
static void assert_outcome(const char *outcome)
{
    assert_status(200);
    json_t *root = parsed();
    const json_t *results = json_object_get(root, "results");
    assert_int_equal(json_array_size(results), 1);
    assert_string_equal(text_of(json_array_get(results, 0), "outcome"), outcome);
    json_decref(root);
}

TEST(a_large_body_is_judged_like_a_small_one)
{
    struct stage *stage = *state;
    static const size_t sizes[] = {ROUTES_LARGE_BYTES - 1, ROUTES_LARGE_BYTES, LARGE_BYTES};
    static const char *const outcomes[] = {"found", "already", "already"};
    for (unsigned i = 0; i < 3; i++) {
        post(stage, "/hunt", padded(claim(i + 1, ""), sizes[i]));
        assert_outcome(outcomes[i]);
    }
    post(stage, "/hunt", padded(claim(1, ""), LARGE_BYTES)); /* once more */
    assert_outcome("found");
}

/* Sends the contents of `coded` as an LZ4 frame. */
static void send_frame(struct stage *stage, size_t bytes)
{
    stage_call(stage,
               &(struct client_request){.method = "POST",
                                        .path = "/hunt",
                                        .type = "application/json",
                                        .headers = "Content-Encoding: lz4\r\n",
                                        .body = coded,
                                        .body_bytes = bytes},
               &reply);
}

static void send_coded(struct stage *stage, const char *body)
{
    const size_t bytes = frame_lz4_encode(coded, sizeof coded, body, strlen(body));
    assert_true(bytes > 0);
    send_frame(stage, bytes);
}

TEST(a_body_that_is_large_only_after_decompression_is_accepted)
{
    struct stage *stage = *state;
    static const size_t sizes[] = {ROUTES_LARGE_BYTES, LARGE_BYTES};
    send_coded(stage, padded(claim(1, ""), sizes[0]));
    assert_outcome("found");
    send_coded(stage, padded(claim(2, ""), sizes[1]));
    assert_outcome("already");
}

/* LZ4 cannot compress these digits to less than half. */
TEST(a_large_compressed_body_is_accepted)
{
    struct stage *stage = *state;
    static char body[4 * LARGE_BYTES];
    struct rng rng;
    rng_init(&rng, 7);
    size_t used = (size_t)snprintf(body, sizeof body, "{\"hunt\":\"harbour\",\"claims\":[\"");
    while (used < sizeof body - 8)
        body[used++] = (char)('0' + rng_below(&rng, 10));
    (void)snprintf(body + used, sizeof body - used, "\"]}");
    assert_true(frame_lz4_encode(coded, sizeof coded, body, strlen(body)) > ROUTES_LARGE_BYTES);
    send_coded(stage, body);
    assert_problem(400, "wrong_type", "claims[0]");
    memset(coded, 'x', LARGE_BYTES);
    send_frame(stage, LARGE_BYTES);
    assert_problem(400, "malformed", "");
}

TEST(a_body_that_is_too_large_after_decompression_is_413)
{
    struct stage *stage = *state;
    send_coded(stage, padded(claim(1, ""), MEBIBYTE));
    assert_outcome("found");
    send_coded(stage, padded(claim(2, ""), MEBIBYTE + 1));
    assert_problem(413, "body_too_large", "");
}

/* For any limit, the same size is accepted plain and compressed. */
TEST_WITH(a_body_limit_near_the_large_threshold_applies_to_plain_and_compressed_bodies, NULL, NULL)
{
    static const size_t limits[] = {ROUTES_LARGE_BYTES - 1, ROUTES_LARGE_BYTES, LARGE_BYTES};
    for (size_t i = 0; i < 3; i++) {
        stage_body_bytes = (uint32_t)limits[i];
        (void)open_harbour(state);
        stage_body_bytes = MEBIBYTE;
        post(*state, "/hunt", padded(claim(1, ""), limits[i]));
        assert_outcome("found");
        post(*state, "/hunt", padded(claim(2, ""), limits[i] + 1));
        assert_status(413);
        send_coded(*state, padded(claim(2, ""), limits[i]));
        assert_outcome("already");
        send_coded(*state, padded(claim(3, ""), limits[i] + 1));
        assert_problem(413, "body_too_large", "");
        (void)close_stage(state);
    }
}

TEST(errors_in_a_large_body_are_reported)
{
    struct stage *stage = *state;
    post(stage, "/hunt", padded(claim(1, ",\"z\":1"), LARGE_BYTES));
    assert_problem(400, "unknown_field", "claims[0].z");
    post(stage, "/hunt", padded("{\"hunt\":", LARGE_BYTES));
    assert_problem(400, "malformed", "");
    post(stage, "/hunt", padded("{\"hunt\":\"nobody\",\"claims\":[]}", LARGE_BYTES));
    assert_problem(404, "unknown_hunt", "hunt");
    post(stage, "/v1/hunts/nobody/claims", padded("{\"claims\":[]}", LARGE_BYTES));
    assert_problem(404, "unknown_hunt", "hunt");
    post(stage, "/hunt", claim(1, "")); /* nothing was judged */
    assert_outcome("found");
}

TEST(a_large_hunt_is_parsed_and_its_errors_reported)
{
    struct stage *stage = *state;
    put_hunt(stage, "/v1/hunts/harbour", padded(HARBOUR "max_speed: 9\n#", LARGE_BYTES));
    assert_status(200);
    put_hunt(stage, "/v1/hunts/harbour", padded(HARBOUR "extra: 1\n#", LARGE_BYTES));
    assert_problem(422, "invalid_hunt", "");
    put_hunt(stage, "/v1/hunts/other", padded(HARBOUR "#", LARGE_BYTES));
    assert_problem(422, "invalid_hunt", "");
    get(stage, "/v1/hunts/harbour");
    json_t *root = parsed();
    assert_int_equal(json_integer_value(json_object_get(root, "version")), 2);
    json_decref(root);
}

/* --- With a busy worker thread */

static sem_t begun, go;

static void hold_up(void *context)
{
    (void)context;
    assert_int_equal(sem_post(&begun), 0);
    assert_int_equal(sem_wait(&go), 0);
}

static void do_nothing(void *context)
{
    (void)context;
}

static struct body_job holding[WAITING_MAX];

/* Queues `count` jobs. The first blocks until the test releases it. */
static void occupy(struct body_reader *thread, unsigned count)
{
    assert_int_equal(sem_init(&begun, 0, 0), 0);
    assert_int_equal(sem_init(&go, 0, 0), 0);
    for (unsigned i = 0; i < count; i++) {
        holding[i] = (struct body_job){
            .work = i == 0 ? hold_up : do_nothing, .done = do_nothing, .drop = do_nothing};
        body_reader_run(thread, &holding[i]);
    }
    assert_int_equal(sem_wait(&begun), 0);
}

static void busy(struct stage *stage, unsigned count)
{
    occupy(stage->routes->body_reader, count);
}

static void turn_until_done(struct stage *stage)
{
    assert_int_equal(sem_post(&go), 0);
    while (routes_bodies_waiting(stage->routes) > 0 ||
           body_reader_waiting(stage->routes->drafts->thread) > 0)
        stage_turn(stage);
}

/* Sends the body, and polls the server until it is queued, since the loop blocks while the worker
 * is busy. */
static int send_large(struct stage *stage, const char *body, unsigned waiting)
{
    const int fd = stage_connect(stage);
    stage_send(fd,
               &(struct client_request){
                   .method = "POST", .path = "/hunt", .type = "application/json", .body = body});
    for (unsigned i = 0; i < PATIENCE && body_reader_waiting(stage->routes->body_reader) < waiting;
         i++)
        stage_turn(stage);
    assert_int_equal(body_reader_waiting(stage->routes->body_reader), waiting);
    return fd;
}

static int begin(struct stage *stage, const struct client_request *request)
{
    const int fd = stage_connect(stage);
    stage_send(fd, request);
    return fd;
}

/* Reads the whole response. Unlike stage_receive(), does not wait for the worker. */
static const char *receive_meanwhile(struct stage *stage, int fd)
{
    static char text[REPLY_BYTES];
    size_t used = 0;
    ssize_t got = -1;
    for (unsigned i = 0; i < PATIENCE && got != 0; i++) {
        assert_true(event_base_loop(stage->base, EVLOOP_NONBLOCK) >= 0);
        stage_pass(&stage->node, STEP_US);
        got = recv(fd, text + used, sizeof text - 1 - used, MSG_DONTWAIT);
        used += got > 0 ? (size_t)got : 0;
    }
    assert_int_equal(got, 0);
    text[used] = '\0';
    (void)close(fd);
    return text;
}

static const char *scrape_meanwhile(struct stage *stage)
{
    const int fd = begin(stage, &(struct client_request){.method = "GET", .path = "/metrics"});
    return receive_meanwhile(stage, fd);
}

TEST(a_small_body_does_not_wait_for_a_large_one)
{
    struct stage *stage = *state;
    busy(stage, 1);
    const int fd = send_large(stage, padded(claim(1, ""), LARGE_BYTES), 2);
    const int small = begin(stage, &(struct client_request){.method = "POST",
                                                            .path = "/hunt",
                                                            .type = "application/json",
                                                            .body = claim(2, "")});
    assert_memory_equal(receive_meanwhile(stage, small), "HTTP/1.1 200", 12);
    assert_int_equal(body_reader_waiting(stage->routes->body_reader), 2);
    turn_until_done(stage);
    stage_receive(stage, fd, &reply);
    assert_outcome("already");
    (void)close(fd);
}

TEST(the_queue_is_bounded)
{
    struct stage *stage = *state;
    busy(stage, WAITING_MAX - 1);
    const int last = send_large(stage, padded(claim(1, ""), LARGE_BYTES), WAITING_MAX);
    const int more =
        begin(stage, &(struct client_request){.method = "POST",
                                              .path = "/hunt",
                                              .type = "application/json",
                                              .body = padded(claim(2, ""), LARGE_BYTES)});
    assert_memory_equal(receive_meanwhile(stage, more), "HTTP/1.1 503", 12);
    const char *page = scrape_meanwhile(stage);
    page_assert(page, "cairn_large_bodies_waiting", WAITING_MAX);
    page_assert(page, "cairn_requests_shed_total", 1);
    turn_until_done(stage);
    stage_receive(stage, last, &reply);
    assert_outcome("found");
    page_assert(scrape_meanwhile(stage), "cairn_large_bodies_waiting", 0);
    (void)close(last);
}

/* The stage's clock advances during the wait, but parsing is timed by the real clock. */
TEST(the_parse_time_excludes_the_wait_in_the_queue)
{
    struct stage *stage = *state;
    const struct histogram *parse = &stage->node.metrics.parse;
    busy(stage, 1);
    const int fd = send_large(stage, padded(claim(1, ""), LARGE_BYTES), 2);
    stage_pass(&stage->node, UINT64_C(3600) * 1000000);
    turn_until_done(stage);
    stage_receive(stage, fd, &reply);
    assert_status(200);
    assert_int_equal(parse->count, 1);
    assert_true(parse->max_us < UINT64_C(3600) * 1000000);
    (void)close(fd);
}

TEST(a_client_may_disconnect_while_its_body_is_queued)
{
    struct stage *stage = *state;
    busy(stage, 1);
    (void)close(send_large(stage, padded(claim(1, ""), LARGE_BYTES), 2));
    (void)scrape_meanwhile(stage); /* lets the server notice the disconnect */
    turn_until_done(stage);
    const struct http_counters *counters = http_server_counters(stage->server);
    for (unsigned i = 0; i < PATIENCE && counters->connections_open > 0; i++)
        stage_turn(stage);
    assert_int_equal(counters->connections_open, 0);
    post(stage, "/hunt", claim(1, ""));
    assert_outcome("found");
    assert_non_null(strstr(reply.body, "\"replayed\":true"));
}

TEST(the_server_may_close_while_a_body_is_queued)
{
    struct stage *stage = *state;
    busy(stage, 1);
    const int fd = send_large(stage, padded(claim(1, ""), LARGE_BYTES), 2);
    http_server_close(stage->server);
    stage->server = NULL;
    assert_int_equal(body_reader_waiting(stage->routes->body_reader), 1);
    turn_until_done(stage);
    (void)close(fd);
}

/* --- The queues of organisers' work */

static void await_queued(struct stage *stage, const struct hunt_queue *queue, unsigned count)
{
    const uint64_t until_us = clock_monotonic_us() + UINT64_C(20000000);
    while (queue->count != count) {
        assert_true(clock_monotonic_us() < until_us);
        assert_true(event_base_loop(stage->base, EVLOOP_NONBLOCK) >= 0);
    }
}

/* `route` is "preview" or "import". Both reject the body. */
static int begin_job(struct stage *stage, unsigned hunt, const char *route)
{
    char path[64];
    (void)snprintf(path, sizeof path, "/v1/hunts/h%u/%s", hunt, route);
    return begin(stage,
                 &(struct client_request){
                     .method = "POST", .path = path, .type = "application/json", .body = "{}"});
}

static int queue_job(struct stage *stage, unsigned hunt, const char *route)
{
    const struct hunt_queue *queue =
        strcmp(route, "import") == 0 ? stage->routes->imports : stage->routes->drafts;
    const unsigned count = queue->count;
    const int fd = begin_job(stage, hunt, route);
    await_queued(stage, queue, count + 1);
    return fd;
}

static void expect_meanwhile(struct stage *stage, int fd, const char *part)
{
    assert_non_null(strstr(receive_meanwhile(stage, fd), part));
}

static void finish_job(struct stage *stage, int fd, int status)
{
    stage_receive(stage, fd, &reply);
    (void)close(fd);
    assert_status(status);
}

TEST(large_claims_do_not_wait_for_hunt_files_previews_or_pictures)
{
    struct stage *stage = *state;
    occupy(stage->routes->drafts->thread, 1);
    const int preview = queue_job(stage, 0, "preview");
    const int file = begin(stage, &(struct client_request){.method = "PUT",
                                                           .path = "/v1/hunts/harbour?dry_run=true",
                                                           .type = "application/yaml",
                                                           .body = padded(HARBOUR "#", 4097)});
    const int picture =
        begin(stage, &(struct client_request){.method = "PUT",
                                              .path = "/v1/hunts/harbour/files/" NO_HASH,
                                              .body = "\x89PNG\r\n\x1a\n"});
    await_queued(stage, stage->routes->drafts, 3);
    const int claims =
        begin(stage, &(struct client_request){.method = "POST",
                                              .path = "/hunt",
                                              .type = "application/json",
                                              .body = padded(claim(1, ""), LARGE_BYTES)});
    const uint64_t until_us = clock_monotonic_us() + UINT64_C(20000000);
    while (stage->node.metrics.parse.count == 0 && clock_monotonic_us() < until_us)
        assert_true(event_base_loop(stage->base, EVLOOP_NONBLOCK) >= 0);
    expect_meanwhile(stage, claims, "\"found\"");
    assert_int_equal(stage->routes->drafts->count, 3);
    turn_until_done(stage);
    finish_job(stage, preview, 400);
    finish_job(stage, file, 200);
    finish_job(stage, picture, 422);
}

TEST(an_editor_neither_waits_for_imports_nor_shares_their_limits)
{
    struct stage *stage = *state;
    int fds[IMPORTS_MAX];
    occupy(stage->routes->imports->thread, 1);
    for (unsigned i = 0; i < IMPORTS_MAX; i++) {
        if (i == IMPORTS_HUNT_MAX)
            expect_meanwhile(stage, begin_job(stage, 0, "import"), "in progress for this hunt");
        fds[i] = queue_job(stage, i / IMPORTS_HUNT_MAX, "import");
    }
    expect_meanwhile(stage, begin_job(stage, IMPORTS_MAX, "import"), "in progress on this node");
    finish_job(stage, begin_job(stage, 0, "preview"), 400);
    assert_int_equal(sem_post(&go), 0);
    await_queued(stage, stage->routes->imports, 0);
    for (unsigned i = 0; i < IMPORTS_MAX; i++)
        finish_job(stage, fds[i], 422);
}

TEST(drafts_are_bounded_for_each_hunt_and_for_the_node)
{
    struct stage *stage = *state;
    int fds[DRAFTS_MAX];
    occupy(stage->routes->drafts->thread, 1);
    for (unsigned i = 0; i < DRAFTS_MAX; i++) {
        if (i == DRAFTS_HUNT_MAX)
            expect_meanwhile(stage, begin_job(stage, 0, "preview"), "in progress for this hunt");
        fds[i] = queue_job(stage, i / DRAFTS_HUNT_MAX, "preview");
    }
    expect_meanwhile(stage, begin_job(stage, DRAFTS_MAX, "preview"), "in progress on this node");
    turn_until_done(stage);
    for (unsigned i = 0; i < DRAFTS_MAX; i++)
        finish_job(stage, fds[i], 400);
}

TEST(a_draft_waits_for_one_job_of_another_hunt)
{
    static struct body_job second_stop = {.work = hold_up, .done = do_nothing, .drop = do_nothing};
    struct stage *stage = *state;
    const struct hunt_queue *queue = stage->routes->drafts;
    int fds[4];
    occupy(queue->thread, 1);
    for (unsigned i = 0; i < 4; i++)
        fds[i] = queue_job(stage, i == 3, "preview");
    body_reader_run(queue->thread, &second_stop);
    assert_int_equal(sem_post(&go), 0);
    await_queued(stage, queue, 3);
    const struct name next = queue->begun->hunt;
    turn_until_done(stage);
    assert_string_equal(next.text, "h1");
    for (unsigned i = 0; i < 4; i++)
        finish_job(stage, fds[i], 400);
}

TEST(a_stop_waits_only_for_the_draft_that_has_begun)
{
    struct stage *stage = *state;
    occupy(stage->routes->drafts->thread, 1);
    const int first = queue_job(stage, 0, "preview");
    const int second = queue_job(stage, 1, "preview");
    routes_stop(stage->routes);
    expect_meanwhile(stage, second, "this node is stopping");
    expect_meanwhile(stage, begin_job(stage, 2, "preview"), "this node is stopping");
    assert_int_equal(routes_bodies_waiting(stage->routes), 1);
    turn_until_done(stage);
    finish_job(stage, first, 400);
}

TEST(the_server_may_close_while_drafts_wait)
{
    struct stage *stage = *state;
    const struct hunt_queue *queue = stage->routes->drafts;
    occupy(queue->thread, 1);
    for (unsigned i = 0; i < 3; i++)
        (void)close(queue_job(stage, i, "preview"));
    http_server_close(stage->server);
    stage->server = NULL;
    assert_int_equal(queue->count, 0);
    assert_int_equal(body_reader_waiting(queue->thread), 1);
    turn_until_done(stage);
}

TEST(an_organisers_upload_does_not_recreate_a_hunt_deleted_meanwhile)
{
    struct stage *stage = *state;
    const char *organiser = invite_organiser(stage);
    occupy(stage->routes->drafts->thread, 1);
    const int fd = begin(stage, &(struct client_request){.method = "PUT",
                                                         .path = "/v1/hunts/harbour",
                                                         .headers = organiser,
                                                         .type = "application/yaml",
                                                         .body = padded(HARBOUR "#", LARGE_BYTES)});
    await_queued(stage, stage->routes->drafts, 1);
    const int deletion =
        begin(stage, &(struct client_request){.method = "DELETE", .path = "/v1/hunts/harbour"});
    assert_non_null(strstr(receive_meanwhile(stage, deletion), "\"deleted\":true"));
    turn_until_done(stage);
    stage_receive(stage, fd, &reply);
    (void)close(fd);
    assert_problem(401, "unauthorized", "");
    assert_get_refused(stage, "/v1/hunts/harbour", 404, "unknown_hunt", "hunt");
}

/* A failed test leaves a thread blocked, and would hang instead of reporting. */
static int release_and_close(void **state)
{
    struct stage *stage = *state;
    const struct routes *routes = stage->routes;
    while (body_reader_waiting(routes->body_reader) + body_reader_waiting(routes->drafts->thread) +
               body_reader_waiting(routes->imports->thread) >
           0) {
        assert_int_equal(sem_post(&go), 0);
        stage_turn(stage);
    }
    return close_stage(state);
}

TEST_FIXTURE(open_harbour, release_and_close);
