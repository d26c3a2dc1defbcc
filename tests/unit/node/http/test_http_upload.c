/* tests/unit/node/http/test_http_upload.c -- Uploads, which the handler sees before their body
 * (http_world.h). */
#include "tests/unit/node/http/http_world.h"

#define HEAD(path, more) "POST " path " HTTP/1.1\r\nHost: x\r\n" more "\r\n"
#define LENGTH(bytes)    "Content-Length: " #bytes "\r\n"
#define REQUEST_MS       500

TEST_FIXTURE(set_up, tear_down);

static void screen(struct http_request *request, struct http_terms *terms, void *context)
{
    (void)context;
    terms->upload = http_request_verb(request) == HTTP_VERB_POST;
}

/* Replies with the body's length. */
static void handle(struct http_request *request, void *context)
{
    struct world *world = context;
    char text[32];
    world->handled++;
    (void)snprintf(text, sizeof text, "%zu", http_request_body_bytes(request));
    if (!http_request_awaits_body(request))
        reply_text(request, text);
    else if (strcmp(http_request_path(request), "/later") == 0)
        hold(request, world);
    else if (strcmp(http_request_path(request), "/closed") == 0)
        http_reply_problem(request, &(struct http_problem){403, "closed", .detail = "no uploads"});
    else
        http_request_read_body(request);
}

static struct client *connect_to_new(struct world *world)
{
    start(world);
    http_server_set_head_fn(world->server, screen, NULL);
    client_open(&world->client, world);
    return &world->client;
}

static void send_letters(struct client *client, size_t bytes)
{
    char *text = letters(bytes);
    client_send(client, text);
    free(text);
}

/* Sends `each` bytes every 50 ms, for three times REQUEST_MS. */
static void send_slowly(struct client *client, size_t each)
{
    uint64_t due_ms = now_ms();
    for (unsigned i = 0; i < 30; i++) {
        due_ms += 50;
        send_letters(client, each);
        WAIT_UNTIL(client->world, now_ms() >= due_ms);
    }
}

TEST(an_accepted_upload_keeps_its_connection)
{
    struct world *world = *state;
    struct client *client = connect_to_new(world);
    client_send(client, HEAD("/", LENGTH(2)) "ab" HEAD("/", LENGTH(0))
                            HEAD("/", "Transfer-Encoding: chunked\r\n") "3\r\nabc\r\n0\r\n\r\n");
    expect_body(client, "2");
    expect_body(client, "0");
    expect_body(client, "3");
    assert_int_equal(world->handled, 6);
    assert_int_equal(counters(world)->requests, 3);
}

TEST(a_100_continue_is_sent_only_once_the_handler_agrees)
{
    struct world *world = *state;
    struct client *client = connect_to_new(world);
    struct reply reply;
    client_send(client, HEAD("/later", LENGTH(100000) "Expect: 100-continue\r\n"));
    WAIT_UNTIL(world, world->held_count == 1);
    assert_false(client_receive(client));
    http_request_read_body(world->held[0]);
    assert_int_equal(world->released, 1);
    read_head(client, &reply);
    assert_int_equal(reply.status, 100);
    send_letters(client, 100000);
    expect_body(client, "100000");
}

TEST(the_body_of_a_rejected_upload_is_not_parsed_as_a_request)
{
    struct world *world = *state;
    struct client *client = connect_to_new(world);
    client_send(client, HEAD("/closed", LENGTH(18)) "GET / HTTP/1.0\r\n\r\n");
    expect_refusal(client, 403);
    assert_int_equal(world->handled, 1);
}

TEST(a_client_may_leave_while_the_handler_decides)
{
    struct world *world = *state;
    struct client *client = connect_to_new(world);
    client_send(client, HEAD("/later", LENGTH(9)));
    WAIT_UNTIL(world, world->held_count == 1);
    const struct linger reset = {.l_onoff = 1};
    assert_int_equal(setsockopt(client->fd, SOL_SOCKET, SO_LINGER, &reset, sizeof reset), 0);
    client_close(client);
    WAIT_UNTIL(world, http_request_is_half_closed(world->held[0]));
    http_request_read_body(world->held[0]);
    WAIT_UNTIL(world, counters(world)->connections_open == 0);
    assert_int_equal(world->handled, 1);
}

TEST(an_upload_at_80_kbit_a_second_outlasts_the_request_timeout)
{
    struct world *world = *state;
    world->settings.request_ms = REQUEST_MS;
    struct client *client = connect_to_new(world);
    client_send(client, HEAD("/", LENGTH(15000)));
    send_slowly(client, 500);
    expect_body(client, "15000");
}

TEST(a_trickling_upload_times_out)
{
    struct world *world = *state;
    world->settings.request_ms = REQUEST_MS;
    struct client *client = connect_to_new(world);
    client_send(client, HEAD("/", LENGTH(3000)));
    send_slowly(client, 100);
    expect_refusal(client, 408);
}

TEST(a_stalled_upload_times_out_however_fast_it_began)
{
    struct world *world = *state;
    world->settings.request_ms = REQUEST_MS;
    struct client *client = connect_to_new(world);
    client_send(client, HEAD("/", LENGTH(500000)));
    send_letters(client, 400000);
    expect_refusal(client, 408);
}

/* A browser would report a reset instead of the response. */
TEST_IF(a_rejected_client_may_finish_sending, without_tls)
{
    struct world *world = *state;
    struct client *client = connect_to_new(world);
    char *text = letters(1000);
    client_send(client, HEAD("/closed", LENGTH(50000)));
    for (unsigned i = 0; i < 50; i++) {
        const uint64_t due_ms = now_ms() + 50;
        assert_int_equal(send_some(client, text, 1000), 1000);
        WAIT_UNTIL(world, now_ms() >= due_ms);
    }
    free(text);
    expect_refusal(client, 403);
}

TEST(a_client_that_fills_half_the_buffers_begins_no_more_uploads)
{
    struct world *world = *state;
    struct client same, other;
    world->settings.body_bytes_max = 100000;
    world->settings.buffer_bytes_max = 100000;
    struct client *first = connect_to_new(world);
    struct client second;
    client_open(&second, world);
    for (struct client *one = first; one != NULL; one = one == first ? &second : NULL) {
        client_send(one, HEAD("/", LENGTH(100000)));
        send_letters(one, 90000);
    }
    WAIT_UNTIL(world, counters(world)->bytes_in > 180000 && counters(world)->buffer_bytes > 180000);
    client_open(&same, world);
    client_send(&same, HEAD("/", LENGTH(1)) "a");
    expect_refusal(&same, 503);
    client_open_from(&other, world, 2);
    client_send(&other, HEAD("/", LENGTH(1)) "a");
    expect_body(&other, "1");
    send_letters(first, 10000);
    expect_body(first, "100000");
    client_close(&same);
    client_close(&other);
    client_close(&second);
}

int main(int argc, char **argv)
{
    return worlds_run(argc, argv);
}
