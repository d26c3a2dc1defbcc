/* tests/unit/node/http/test_http_client.c -- The HTTP client against a scripted server, on loopback
 * and on the same event loop. */
#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <event2/buffer.h>
#include <event2/bufferevent.h>
#include <event2/event.h>
#include <event2/listener.h>

#include "node/http/http_client.h"
#include "node/http/http_trust.h"
#include "tests/lib/test.h"

#define ANSWER_MS 5000

/* The server's behaviour for each request, which ends at the empty line. */
struct script {
    const char *reply; /* NULL: nothing */
    bool byte_by_byte; /* a turn of the loop for each */
    uint32_t pause_us; /* between those bytes */
    bool closes;       /* after the reply */
    bool accepts_any;  /* any bytes count as a request */
    size_t slow_bytes; /* the request has at least so many, and is read at 20 MiB a second */
};

struct world {
    struct event_base *base;
    struct evconnlistener *listener;
    struct script script;
    uint32_t accepted;
    struct bufferevent *streams[8];
    char received[4096]; /* the last request */
    struct http_url url;
    struct http_client *client;
    uint32_t answers;
    size_t slowly_read;
};

static void close_stream(struct world *world, struct bufferevent *stream)
{
    for (size_t i = 0; i < sizeof world->streams / sizeof world->streams[0]; i++) {
        if (world->streams[i] == stream)
            world->streams[i] = NULL;
    }
    bufferevent_free(stream);
}

/* A connection that is being sent the reply byte by byte. */
struct drip {
    struct world *world;
    struct bufferevent *stream;
    const char *rest;
};

static void send_byte(evutil_socket_t fd, short what, void *context)
{
    struct drip *drip = context;
    const struct timeval soon = {.tv_usec = 100 + drip->world->script.pause_us};
    (void)fd;
    (void)what;
    assert_int_equal(write(bufferevent_getfd(drip->stream), drip->rest++, 1), 1);
    if (*drip->rest == '\0') {
        free(drip);
        return;
    }
    assert_int_equal(event_base_once(drip->world->base, -1, EV_TIMEOUT, send_byte, drip, &soon), 0);
}

/* Straight to the socket, so that it is sent before the connection is closed. */
static void send_reply(struct world *world, struct bufferevent *stream)
{
    const char *reply = world->script.reply;
    const size_t length = strlen(reply);
    if (!world->script.byte_by_byte) {
        assert_int_equal(write(bufferevent_getfd(stream), reply, length), (ssize_t)length);
        return;
    }
    struct drip *drip = malloc(sizeof *drip);
    assert_non_null(drip);
    *drip = (struct drip){world, stream, reply};
    send_byte(-1, 0, drip);
}

static void resume_reading(evutil_socket_t fd, short what, void *context)
{
    (void)fd;
    (void)what;
    assert_int_equal(bufferevent_enable(context, EV_READ), 0);
}

/* Pauses after each MiB. */
static void read_slowly(struct world *world, struct bufferevent *stream, size_t bytes)
{
    const size_t before = world->slowly_read;
    const struct timeval pause = {.tv_usec = 50000};
    (void)evbuffer_drain(bufferevent_get_input(stream), bytes);
    world->slowly_read += bytes;
    if (world->slowly_read >= world->script.slow_bytes) {
        send_reply(world, stream);
    } else if (world->slowly_read >> 20 != before >> 20) {
        assert_int_equal(bufferevent_disable(stream, EV_READ), 0);
        assert_int_equal(
            event_base_once(world->base, -1, EV_TIMEOUT, resume_reading, stream, &pause), 0);
    }
}

static void on_request(struct bufferevent *stream, void *context)
{
    struct world *world = context;
    struct evbuffer *input = bufferevent_get_input(stream);
    const size_t bytes = evbuffer_get_length(input);
    if (world->script.slow_bytes > 0) {
        read_slowly(world, stream, bytes);
        return;
    }
    assert_true(bytes < sizeof world->received);
    (void)evbuffer_copyout(input, world->received, bytes);
    world->received[bytes] = '\0';
    if (!world->script.accepts_any && strstr(world->received, "\r\n\r\n") == NULL)
        return;
    (void)evbuffer_drain(input, bytes);
    if (world->script.reply != NULL)
        send_reply(world, stream);
    if (world->script.closes)
        close_stream(world, stream);
}

static void on_stream_event(struct bufferevent *stream, short what, void *context)
{
    (void)what;
    close_stream(context, stream);
}

static void on_accept(struct evconnlistener *listener, evutil_socket_t fd, struct sockaddr *name,
                      int size, void *context)
{
    struct world *world = context;
    (void)listener;
    (void)name;
    (void)size;
    struct bufferevent *stream = bufferevent_socket_new(world->base, fd, BEV_OPT_CLOSE_ON_FREE);
    assert_non_null(stream);
    assert_true(world->accepted < sizeof world->streams / sizeof world->streams[0]);
    world->streams[world->accepted++] = stream;
    bufferevent_setcb(stream, on_request, NULL, on_stream_event, world);
    assert_int_equal(bufferevent_enable(stream, EV_READ | EV_WRITE), 0);
}

static void new_client(struct world *world, uint32_t answer_ms, size_t body_bytes_max)
{
    http_client_free(world->client);
    const struct http_client_settings settings = {.base = world->base,
                                                  .url = &world->url,
                                                  .answer_ms = answer_ms,
                                                  .body_bytes_max = body_bytes_max};
    world->client = http_client_new(&settings);
    assert_non_null(world->client);
}

static int set_up(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    struct sockaddr_in name = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof name;
    char text[64];
    assert_non_null(world);
    world->base = event_base_new();
    assert_non_null(world->base);
    world->listener = evconnlistener_new_bind(world->base, on_accept, world, LEV_OPT_CLOSE_ON_FREE,
                                              16, (const struct sockaddr *)&name, sizeof name);
    assert_non_null(world->listener);
    assert_int_equal(
        getsockname(evconnlistener_get_fd(world->listener), (struct sockaddr *)&name, &size), 0);
    (void)snprintf(text, sizeof text, "http://127.0.0.1:%u/", ntohs(name.sin_port));
    assert_int_equal(http_url_parse(&world->url, text), STATUS_OK);
    new_client(world, ANSWER_MS, 1000);
    *state = world;
    return 0;
}

static int tear_down(void **state)
{
    struct world *world = *state;
    http_client_free(world->client);
    for (size_t i = 0; i < sizeof world->streams / sizeof world->streams[0]; i++) {
        if (world->streams[i] != NULL)
            bufferevent_free(world->streams[i]);
    }
    if (world->listener != NULL)
        evconnlistener_free(world->listener);
    event_base_free(world->base);
    free(world);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

static struct http_response get(struct world *world)
{
    struct http_response response;
    http_client_wait(world->client, &(struct http_call){.method = "GET", .target = "/x"},
                     &response);
    return response;
}

#define OK_HELLO "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: 5\r\n\r\nhello"

TEST(a_response_exposes_its_status_retry_after_type_and_body)
{
    struct world *world = *state;
    world->script.reply = "HTTP/1.1 503 Busy\r\nX: y\r\nRetry-After: 12\r\ncontent-type: a/b\r\n"
                          "Content-Length: 3\r\n\r\nabc";

    const struct http_response response = get(world);

    assert_int_equal(response.failure, HTTP_FAILURE_NONE);
    assert_int_equal(response.status, 503);
    assert_int_equal(response.retry_after_s, 12);
    assert_string_equal(response.content_type, "a/b");
    assert_string_equal(response.body, "abc");
    assert_int_equal(response.body_bytes, 3);
}

TEST(a_request_is_sent_with_its_target_token_type_and_body)
{
    struct world *world = *state;
    char expected[2 * HTTP_URL_BYTES];
    struct http_response response;
    world->script.reply = OK_HELLO;

    http_client_wait(world->client,
                     &(struct http_call){.method = "POST",
                                         .target = "/hunt?a=b",
                                         .token = "secret",
                                         .content_type = "application/json",
                                         .body = "{}",
                                         .body_bytes = 2},
                     &response);

    (void)snprintf(expected, sizeof expected,
                   "POST /hunt?a=b HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer secret\r\n"
                   "Content-Length: 2\r\nContent-Type: application/json\r\n\r\n{}",
                   world->url.authority);
    assert_string_equal(world->received, expected);
}

TEST(a_connection_is_used_again)
{
    struct world *world = *state;
    world->script.reply = OK_HELLO;
    for (int i = 0; i < 5; i++)
        assert_string_equal(get(world).body, "hello");
    assert_int_equal(world->accepted, 1);
}

TEST(a_cached_head_is_not_applied_to_a_different_response)
{
    struct world *world = *state;
    new_client(world, ANSWER_MS, 6);
    world->script.reply = OK_HELLO;
    assert_string_equal(get(world).body, "hello");
    world->script.reply =
        "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: 3\r\n\r\nyou";
    const struct http_response alike = get(world);
    assert_int_equal(alike.status, 200);
    assert_int_equal(alike.body_bytes, 3);
    assert_string_equal(alike.body, "you");
    assert_string_equal(alike.content_type, "text/plain");
    world->script.reply = "HTTP/1.1 201 OK\r\nContent-Length: 3\r\n\r\nyou";
    const struct http_response other = get(world);
    assert_int_equal(other.status, 201);
    assert_string_equal(other.content_type, "");
    world->script.reply = "HTTP/1.1 201 OK\r\nContent-Length: 7\r\n\r\ntoolong";
    assert_int_equal(get(world).failure, HTTP_FAILURE_TOO_LARGE);
    world->script.closes = true;
    world->script.reply = "HTTP/1.1 201 OK\r\nContent-Length: 6\r\n\r\nshort";
    assert_int_equal(get(world).failure, HTTP_FAILURE_BROKEN);
}

TEST(an_answer_without_a_body_leaves_the_connection_open)
{
    struct world *world = *state;
    world->script.reply = "HTTP/1.1 304 Not Modified\r\nETag: \"x\"\r\n\r\n";
    assert_int_equal(get(world).status, 304);
    assert_int_equal(get(world).body_bytes, 0);
    assert_int_equal(world->accepted, 1);
}

TEST(an_answer_may_come_byte_by_byte)
{
    struct world *world = *state;
    world->script.reply = OK_HELLO;
    world->script.byte_by_byte = true;

    const struct http_response response = get(world);

    assert_string_equal(response.body, "hello");
    assert_string_equal(response.content_type, "text/plain");
    /* The last byte's timer frees what belongs to the reply. */
    assert_true(event_base_loop(world->base, EVLOOP_ONCE) >= 0);
}

TEST(a_chunked_body_is_reassembled)
{
    struct world *world = *state;
    world->script.reply = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
                          "3\r\nhel\r\n2;x=y\r\nlo\r\n0\r\n\r\n";
    assert_string_equal(get(world).body, "hello");
    assert_string_equal(get(world).body, "hello");
    assert_int_equal(world->accepted, 1);
}

TEST(a_content_length_in_a_trailer_is_ignored)
{
    struct world *world = *state;
    world->script.reply = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
                          "5\r\nhello\r\n0\r\nContent-Length: 3\r\n\r\n";
    assert_string_equal(get(world).body, "hello");
    assert_string_equal(get(world).body, "hello");
}

TEST(an_answer_may_end_with_its_connection)
{
    struct world *world = *state;
    world->script.reply = "HTTP/1.1 200 OK\r\n\r\nhello";
    world->script.closes = true;
    assert_string_equal(get(world).body, "hello");
    assert_string_equal(get(world).body, "hello");
    assert_int_equal(world->accepted, 2);
}

TEST(an_interim_100_response_is_skipped)
{
    struct world *world = *state;
    world->script.reply = "HTTP/1.1 100 Continue\r\n\r\n" OK_HELLO;

    const struct http_response response = get(world);

    assert_int_equal(response.status, 200);
    assert_string_equal(response.body, "hello");
}

TEST(a_connection_that_is_announced_to_close_is_not_used_again)
{
    struct world *world = *state;
    world->script.reply = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 2\r\n\r\nok";
    assert_string_equal(get(world).body, "ok");
    assert_string_equal(get(world).body, "ok");
    assert_int_equal(world->accepted, 2);
}

TEST(the_client_reconnects_after_the_server_closes_an_idle_connection)
{
    struct world *world = *state;
    world->script.reply = OK_HELLO;
    assert_string_equal(get(world).body, "hello");
    close_stream(world, world->streams[0]);
    /* The client notices in this loop iteration or the next. */
    for (int i = 0; i < 10; i++)
        assert_true(event_base_loop(world->base, EVLOOP_NONBLOCK) >= 0);

    assert_string_equal(get(world).body, "hello");
    assert_int_equal(world->accepted, 2);
}

TEST(a_truncated_response_is_a_broken_connection)
{
    struct world *world = *state;
    static const char *const cuts[] = {"", "HTTP/1.1 200 O",
                                       "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhell"};
    world->script.closes = true;
    for (size_t i = 0; i < sizeof cuts / sizeof cuts[0]; i++) {
        world->script.reply = cuts[i];
        assert_int_equal(get(world).failure, HTTP_FAILURE_BROKEN);
    }
}

TEST(a_close_during_the_tls_handshake_fails_the_call)
{
    struct world *world = *state;
    struct http_trust *trust;
    struct certificate_fault fault;
    assert_int_equal(http_trust_new(&trust, NULL, &fault), STATUS_OK);
    world->url.secure = true;
    world->url.trust = trust;
    world->script = (struct script){.accepts_any = true, .closes = true};
    const struct http_response response = get(world);
    assert_int_equal(response.failure, HTTP_FAILURE_SECURE);
    assert_string_equal(response.problem, "TLS handshake failed: connection lost");
    http_trust_free(trust);
}

TEST(a_response_that_is_not_http_is_malformed)
{
    struct world *world = *state;
    world->script.reply = "SSH-2.0-OpenSSH_9.2\r\n";
    assert_int_equal(get(world).failure, HTTP_FAILURE_MALFORMED);
    world->script.reply = OK_HELLO;
    assert_string_equal(get(world).body, "hello");
}

TEST(extra_bytes_after_a_response_are_discarded_with_the_connection)
{
    struct world *world = *state;
    world->script.reply = OK_HELLO "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nevil";
    assert_string_equal(get(world).body, "hello");
    assert_string_equal(get(world).body, "hello");
    assert_int_equal(world->accepted, 2);
}

TEST(a_body_over_the_limit_is_refused)
{
    struct world *world = *state;
    new_client(world, ANSWER_MS, 5);
    world->script.reply = OK_HELLO;
    assert_string_equal(get(world).body, "hello");
    new_client(world, ANSWER_MS, 4);
    const struct http_response response = get(world);
    assert_int_equal(response.failure, HTTP_FAILURE_TOO_LARGE);
    assert_string_equal(response.problem, "the response is larger than the limit of 4 bytes");
}

TEST(a_call_to_a_silent_server_times_out)
{
    struct world *world = *state;
    new_client(world, 50, 1000);
    assert_int_equal(get(world).failure, HTTP_FAILURE_LATE);
}

TEST(an_answer_that_keeps_arriving_may_outlast_the_deadline)
{
    struct world *world = *state;
    http_client_free(world->client);
    world->client = http_client_new(&(struct http_client_settings){.base = world->base,
                                                                   .url = &world->url,
                                                                   .answer_ms = 1000,
                                                                   .body_bytes_max = 1000,
                                                                   .waits_while_moving = true});
    world->script = (struct script){
        .reply = OK_HELLO, .byte_by_byte = true, .pause_us = 1200000 / strlen(OK_HELLO)};
    const struct http_response response = get(world);
    assert_int_equal(response.failure, HTTP_FAILURE_NONE);
    assert_string_equal(response.body, "hello");
}

TEST(an_upload_that_makes_progress_may_outlast_the_deadline)
{
    struct world *world = *state;
    static char body[(42 << 20) + 4096]; /* the sockets' buffers hold far less */
    struct http_response response;
    http_client_free(world->client);
    world->client = http_client_new(&(struct http_client_settings){.base = world->base,
                                                                   .url = &world->url,
                                                                   .answer_ms = 2000,
                                                                   .body_bytes_max = 1000,
                                                                   .waits_while_moving = true});
    world->script = (struct script){.reply = OK_HELLO, .slow_bytes = sizeof body};
    http_client_wait(world->client,
                     &(struct http_call){.method = "POST",
                                         .target = "/",
                                         .content_type = "application/zip",
                                         .body = body,
                                         .body_bytes = sizeof body},
                     &response);
    assert_int_equal(response.failure, HTTP_FAILURE_NONE);
}

TEST(an_earlier_calls_timer_does_not_end_a_later_call)
{
    struct world *world = *state;
    const struct timeval pause = {.tv_usec = 150000};
    new_client(world, 200, 1000);
    world->script.reply = OK_HELLO;
    assert_string_equal(get(world).body, "hello");
    /* The first call's timer is still armed, and fires within the second call. */
    assert_int_equal(event_base_loopexit(world->base, &pause), 0);
    assert_true(event_base_dispatch(world->base) >= 0);
    world->script.reply = NULL;
    struct timeval before, after;
    (void)evutil_gettimeofday(&before, NULL);
    assert_int_equal(get(world).failure, HTTP_FAILURE_LATE);
    (void)evutil_gettimeofday(&after, NULL);
    const int64_t waited_us =
        (int64_t)(after.tv_sec - before.tv_sec) * 1000000 + (after.tv_usec - before.tv_usec);
    assert_true(waited_us >= 190000);
}

static void count_answer(void *context, const struct http_response *response)
{
    struct world *world = context;
    world->answers++;
    assert_int_equal(response->failure, HTTP_FAILURE_CONNECT);
}

TEST(a_refused_connection_is_reported_from_the_loop)
{
    struct world *world = *state;
    evconnlistener_free(world->listener);
    world->listener = NULL;

    http_client_call(world->client, &(struct http_call){.method = "GET", .target = "/"},
                     count_answer, world);
    assert_int_equal(world->answers, 0);
    while (world->answers == 0)
        assert_true(event_base_loop(world->base, EVLOOP_ONCE) >= 0);
    assert_int_equal(world->answers, 1);
}

TEST(a_freed_client_runs_no_callback)
{
    struct world *world = *state;
    world->script.reply = OK_HELLO;
    http_client_call(world->client, &(struct http_call){.method = "GET", .target = "/"},
                     count_answer, world);
    http_client_free(world->client);
    world->client = NULL;
    for (int i = 0; i < 10; i++)
        assert_true(event_base_loop(world->base, EVLOOP_NONBLOCK) >= 0);
    assert_int_equal(world->answers, 0);
}

TEST_WITH(urls_are_read, NULL, NULL)
{
    static const char *const good[] = {"http://127.0.0.1:7801", "127.0.0.1:7801",
                                       "HTTP://127.0.0.1:7801/"};
    static const char *const bad[] = {"",
                                      "http://",
                                      "http:///cairn",
                                      "127.0.0.1",
                                      "http://127.0.0.1:",
                                      "http://127.0.0.1:7801/cairn?a=b",
                                      "http://127.0.0.1:7801/cairn#a",
                                      "http://127.0.0.1:7801/a b",
                                      "http://127.0.0.1:70000"};
    struct http_url url;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_int_equal(http_url_parse(&url, good[i]), STATUS_OK);
        assert_string_equal(url.text, "http://127.0.0.1:7801");
        assert_string_equal(url.authority, "127.0.0.1:7801");
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_int_equal(http_url_parse(&url, bad[i]), STATUS_INVALID);
    assert_int_equal(http_url_parse(&url, "http://[::1]:7801"), STATUS_OK);
    assert_string_equal(url.authority, "[::1]:7801");
    assert_string_equal(url.host, "::1");
    assert_false(url.secure);
    assert_int_equal(http_url_parse(&url, "HTTPS://localhost:7801/"), STATUS_OK);
    assert_string_equal(url.text, "https://localhost:7801");
    assert_string_equal(url.authority, "localhost:7801");
    assert_string_equal(url.host, "localhost");
    assert_true(url.secure);
}

TEST_WITH(a_url_without_a_port_has_that_of_its_scheme, NULL, NULL)
{
    struct http_url url;
    const struct sockaddr_in *address = (const struct sockaddr_in *)&url.addresses[0].name;
    assert_int_equal(http_url_parse(&url, "http://127.0.0.1"), STATUS_OK);
    assert_int_equal(ntohs(address->sin_port), 80);
    assert_int_equal(http_url_parse(&url, "https://127.0.0.1/cairn"), STATUS_OK);
    assert_int_equal(ntohs(address->sin_port), 443);
    assert_string_equal(url.authority, "127.0.0.1");
    assert_int_equal(http_url_parse(&url, "https://[::1]/cairn"), STATUS_OK);
    assert_string_equal(url.host, "::1");
}

TEST(the_path_of_the_url_precedes_each_target)
{
    struct world *world = *state;
    char text[2 * HTTP_URL_BYTES], expected[2 * HTTP_URL_BYTES];
    struct http_response response;
    (void)snprintf(text, sizeof text, "%s/games/cairn/", world->url.text);
    (void)snprintf(expected, sizeof expected,
                   "GET /games/cairn/readyz HTTP/1.1\r\nHost: %s\r\n\r\n", world->url.authority);
    assert_int_equal(http_url_parse(&world->url, text), STATUS_OK);
    world->script.reply = OK_HELLO;
    http_client_wait(world->client, &(struct http_call){.method = "GET", .target = "/readyz"},
                     &response);
    assert_string_equal(world->received, expected);
}
