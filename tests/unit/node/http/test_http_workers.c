/* tests/unit/node/http/test_http_workers.c -- What worker threads add to the HTTP server
 * (http_world.h). Its other tests also run with workers. X misbehaves; Y and Z have other
 * addresses. */
#include <pthread.h>

#include "tests/unit/node/http/http_world.h"

enum { X = 2, Y = 3, Z = 4, PROXY = 9 }; /* 127.0.0.N */

#define CLIENTS_MAX 200
#define FOREVER_MS  600000
#define BODY_BYTES  ((size_t)256 << 10)
#define HOST        " HTTP/1.1\r\nHost: x\r\n"

static struct client clients[CLIENTS_MAX];
static size_t clients_count;
static char order[32]; /* the first letter of the query of each request for /turn */
static struct ip_block proxy;
static pthread_t front_thread;
static atomic_bool stalling, stalled;
static atomic_uint prepared_count, freed_count;
static unsigned detached_count;

/* --- The server's callbacks ------------------------------------------------------------------- */

/* A request for /stall keeps its worker busy for as long as the test wants. */
static void screen(struct http_request *request, struct http_terms *terms, void *context)
{
    (void)terms;
    (void)context;
    if (strcmp(http_request_path(request), "/stall") != 0)
        return;
    stalled = true;
    while (stalling)
        (void)usleep(1000);
}

static void reply_with_thread(struct http_request *request, struct http_prepared *prepared)
{
    (void)prepared;
    reply_text(request, pthread_equal(pthread_self(), front_thread) ? "front" : "worker");
}

static void free_prepared(struct http_prepared *prepared)
{
    freed_count++;
    free(prepared);
}

/* The query is the size of what is prepared. */
static struct http_prepared *prepare(struct http_request *request, unsigned thread, void *context)
{
    (void)thread;
    (void)context;
    const size_t bytes = strtoul(http_request_query(request), NULL, 10);
    struct http_prepared *prepared = bytes > 0 ? malloc(sizeof *prepared) : NULL;
    if (prepared == NULL)
        return NULL;
    *prepared = (struct http_prepared){bytes, reply_with_thread, free_prepared};
    prepared_count++;
    return prepared;
}

static void close_stream(void *context, struct http_stream *stream)
{
    (void)context;
    assert_true(pthread_equal(pthread_self(), front_thread));
    detached_count++;
    if (stream != NULL)
        http_stream_close(stream);
}

static void handle(struct http_request *request, void *context)
{
    struct world *world = context;
    const char *path = http_request_path(request);
    assert_true(pthread_equal(pthread_self(), front_thread));
    world->handled++;
    if (strcmp(path, "/turn") == 0)
        order[strlen(order)] = http_request_query(request)[0];
    /* Only the sender `c` has cheap requests. */
    if (strcmp(path, "/turn") == 0 && http_request_query(request)[0] != 'c')
        (void)usleep(HTTP_PORTION_US);
    if (strcmp(path, "/later") == 0)
        hold(request, world);
    else if (strcmp(path, "/large") == 0)
        http_reply(request, &(struct http_answer){.status = 200,
                                                  .body = world->big,
                                                  .body_bytes = HTTP_COPIED_BYTES_MAX / 2});
    else if (http_request_prepared(request) != NULL)
        http_reply_prepared(request);
    else
        reply_text(request, "ok");
}

/* --- The fixture ------------------------------------------------------------------------------ */

static int set_up_workers(void **state)
{
    (void)set_up(state);
    struct world *world = *state;
    world->settings.threads = 3;
    world->settings.request_ms = FOREVER_MS;
    world->settings.grace_ms = FOREVER_MS;
    world->settings.body_bytes_max = BODY_BYTES;
    assert_int_equal(ip_block_parse(&proxy, "127.0.0.9"), STATUS_OK);
    world->settings.proxies = &proxy;
    world->settings.proxies_count = 1;
    memset(order, 0, sizeof order);
    front_thread = pthread_self();
    prepared_count = freed_count = detached_count = 0;
    stalled = false;
    log_setup(LOG_LEVEL_ERROR, LOG_FORMAT_TEXT);
    return 0;
}

static int tear_down_workers(void **state)
{
    stalling = false;
    while (clients_count > 0)
        client_close(&clients[--clients_count]);
    return tear_down(state);
}

TEST_FIXTURE(set_up_workers, tear_down_workers);

static void serve(struct world *world)
{
    start(world);
    http_server_set_head_fn(world->server, screen, world);
    http_server_set_prepare_fn(world->server, prepare, world);
}

static struct client *connect_from(struct world *world, uint8_t host)
{
    assert_true(clients_count < CLIENTS_MAX);
    client_connect(&clients[clients_count], world, host);
    return &clients[clients_count++];
}

static struct client *arrive(struct world *world, uint8_t host)
{
    const uint64_t accepted = counters(world)->connections_total;
    struct client *client = connect_from(world, host);
    WAIT_UNTIL(world, counters(world)->connections_total > accepted && all_admitted(world));
    return client;
}

static struct client *get(struct client *client, const char *target)
{
    char request[128];
    (void)snprintf(request, sizeof request, "GET %s" HOST "\r\n", target);
    client_send(client, request);
    return client;
}

static struct client *get_ok(struct client *client)
{
    expect_body(get(client, "/"), "ok");
    return client;
}

static struct client *get_held(struct client *client, const char *target)
{
    const size_t held = client->world->held_count;
    get(client, target);
    WAIT_UNTIL(client->world, client->world->held_count > held);
    return client;
}

/* Waits without running the front's loop. */
#define SLEEP_UNTIL(condition)                                                                     \
    for (uint64_t until_ms = now_ms() + PATIENCE_MS; !(condition); (void)usleep(200))              \
    assert_true(now_ms() < until_ms)

/* Puts this many requests into the front's queue, without handling them. */
static void queue_requests(struct world *world, size_t count)
{
    SLEEP_UNTIL(
        (mailbox_open_all(world->server->workers->mailbox), world->server->slots.ready == count));
}

static void stall(struct client *client)
{
    stalling = true;
    get(client, "/stall");
    SLEEP_UNTIL(stalled);
}

static void turn_often(struct world *world)
{
    for (int i = 0; i < 30; i++)
        turn(world);
}

static uint64_t connections_of(const struct world *world, unsigned worker)
{
    return world->server->workers->list[worker].server->counters.connections_open;
}

static size_t count_ended(struct client *const *list, size_t count)
{
    size_t ended = 0;
    for (size_t i = 0; i < count; i++) {
        (void)client_receive(list[i]);
        ended += list[i]->ended;
    }
    return ended;
}

/* --- Threads and sockets ---------------------------------------------------------------------- */

TEST_WITH(the_automatic_thread_count_spares_two_cpus_and_needs_at_least_four, NULL, NULL)
{
    static const uint32_t expected[] = {0, 0, 0, 0, 2, 3, 4, 5, 6, 7, 8, 8};
    for (uint32_t cpus = 1; cpus < sizeof expected / sizeof expected[0]; cpus++)
        assert_int_equal(http_threads_for(cpus), expected[cpus]);
    assert_int_equal(http_threads_for(256), 8);
}

TEST(the_maximum_number_of_threads_serves_and_one_more_is_invalid)
{
    struct world *world = *state;
    world->settings.threads = HTTP_THREADS_MAX + 1;
    assert_int_equal(
        http_server_start(&world->server, &world->settings, world->base, handle, world),
        STATUS_INVALID);
    world->settings.threads = HTTP_THREADS_MAX;
    serve(world);
    for (unsigned i = 0; i < HTTP_THREADS_MAX; i++)
        get_ok(arrive(world, X));
    for (unsigned i = 0; i < HTTP_THREADS_MAX; i++)
        assert_int_equal(connections_of(world, i), 1);
    assert_int_equal(counters(world)->replies[2], HTTP_THREADS_MAX);
    assert_int_equal(counters(world)->answer_time.count, HTTP_THREADS_MAX);
}

TEST(a_socket_goes_to_the_worker_with_the_fewest_connections)
{
    struct world *world = *state;
    serve(world);
    for (int i = 0; i < 6; i++)
        (void)arrive(world, X);
    client_close(&clients[1]);
    client_close(&clients[4]);
    WAIT_UNTIL(world, connections_of(world, 1) == 0);
    (void)arrive(world, X);
    (void)arrive(world, Y);
    for (unsigned i = 0; i < 3; i++)
        assert_int_equal(connections_of(world, i), 2);
}

TEST(accepting_waits_for_a_worker_that_is_behind)
{
    struct world *world = *state;
    world->settings.threads = 1;
    serve(world);
    struct client *staller = arrive(world, X);
    stall(staller);
    for (int i = 0; i < 2 * HTTP_ARRIVING_MAX; i++)
        (void)connect_from(world, X);
    turn_often(world);
    assert_int_equal(counters(world)->connections_total, 1 + HTTP_ARRIVING_MAX);
    stalling = false;
    expect_body(staller, "ok");
    get_ok(&clients[clients_count - 1]);
}

/* --- Limits ----------------------------------------------------------------------------------- */

TEST(the_connection_limit_is_the_whole_servers)
{
    struct world *world = *state;
    struct reply reply;
    world->settings.threads = 8;
    world->settings.connections_max = 3;
    serve(world);
    struct client *x[] = {get_ok(arrive(world, X)), get_ok(arrive(world, X)),
                          get_ok(arrive(world, X))};
    for (int i = 0; i < 8; i++) {
        read_reply(get(arrive(world, X), "/"), &reply);
        assert_int_equal(reply.status, 503);
    }
    assert_int_equal(counters(world)->evicted_connections, 0);
    struct client *y = get_ok(arrive(world, Y));
    WAIT_UNTIL(world, count_ended(x, 3) == 1);
    get_ok(arrive(world, Z));
    WAIT_UNTIL(world, count_ended(x, 3) == 2);
    get_ok(y);
}

/* Y is the only client of the first worker, which the newcomers visit too. */
TEST(the_largest_client_of_all_workers_gives_way)
{
    enum { MANY = 10 };
    struct world *world = *state;
    struct client *x[MANY];
    world->settings.threads = MANY + 1;
    world->settings.connections_max = MANY + 1;
    serve(world);
    struct client *y = arrive(world, Y);
    for (size_t i = 0; i < MANY; i++)
        x[i] = arrive(world, X);
    for (int i = 0; i < MANY - 1; i++) {
        world->server->workers->next_at_limit = MANY;
        get_ok(arrive(world, (uint8_t)(PROXY + 1 + i)));
    }
    WAIT_UNTIL(world, count_ended(x, MANY) == MANY - 1);
    get_ok(y);
}

TEST(an_idle_connection_of_any_worker_goes_before_one_being_handled)
{
    struct world *world = *state;
    world->settings.connections_max = 3;
    serve(world);
    struct client *idle = arrive(world, X);
    struct client *handled[] = {get_held(arrive(world, X), "/later"),
                                get_held(arrive(world, X), "/later")};
    get_ok(arrive(world, Y));
    expect_end(idle);
    assert_int_equal(count_ended(handled, 2), 0);
    get_ok(arrive(world, Z));
    WAIT_UNTIL(world, count_ended(handled, 2) == 1);
}

/* Each worker has one connection of X. A browser does not retry if a new one is closed. */
TEST(a_new_connection_outlasts_an_older_one_of_any_worker)
{
    struct world *world = *state;
    world->settings.connections_max = 3;
    serve(world);
    struct client *oldest = get_ok(arrive(world, X));
    struct client *newer = arrive(world, X);
    struct client *newest = arrive(world, X);
    get_ok(arrive(world, Y));
    get_ok(newer);
    get_ok(newest);
    expect_end(oldest);
}

TEST(a_client_replaces_its_own_idle_connection_on_any_worker)
{
    struct world *world = *state;
    world->settings.connections_max = 3;
    world->settings.grace_ms = 0;
    serve(world);
    struct client *idle = arrive(world, X);
    get_held(arrive(world, X), "/later");
    get_held(arrive(world, X), "/later");
    get_ok(arrive(world, X));
    expect_end(idle);
    assert_int_equal(counters(world)->connections_refused, 0);
}

TEST(privileged_connections_of_all_workers_are_evicted_last)
{
    struct world *world = *state;
    world->settings.connections_max = 3;
    world->settings.grace_ms = 0;
    serve(world);
    struct client *player = arrive(world, Y);
    struct client *proxies[] = {arrive(world, PROXY), arrive(world, PROXY)};
    get_ok(arrive(world, Z));
    expect_end(player);
    get_ok(proxies[0]);
    get_ok(proxies[1]);
}

/* Returns once the server has all but the last byte of a body of the largest size. */
static struct client *post_unfinished(struct client *client)
{
    static const char body[BODY_BYTES];
    char head[128];
    const uint64_t before = counters(client->world)->bytes_in;
    const int bytes =
        snprintf(head, sizeof head, "POST /" HOST "Content-Length: %zu\r\n\r\n", BODY_BYTES);
    client_send(client, head);
    client_send_bytes(client, body, BODY_BYTES - 1);
    WAIT_UNTIL(client->world,
               counters(client->world)->bytes_in == before + (uint64_t)bytes + BODY_BYTES - 1);
    return client;
}

/* X's workers have nothing to do when Y's buffer grows on the third. Y goes on receiving while they
 * evict, and the rounds vary how that interleaves. */
TEST(buffers_are_freed_on_the_worker_of_the_largest_client)
{
    struct world *world = *state;
    world->settings.buffer_bytes_max = BODY_BYTES / 2;
    serve(world);
    for (int round = 0; round < 100; round++) {
        struct client *x[] = {post_unfinished(arrive(world, X)), post_unfinished(arrive(world, X))};
        struct client *y = post_unfinished(arrive(world, Y));
        WAIT_UNTIL(world, count_ended(x, 2) > 0);
        client_send(y, "a");
        expect_body(y, "ok");
        while (clients_count > 0)
            client_close(&clients[--clients_count]);
        WAIT_UNTIL(world, counters(world)->connections_open == 0);
    }
}

TEST(the_handler_waits_while_responses_pile_up)
{
    struct world *world = *state;
    struct reply reply;
    world->settings.threads = 1;
    world->big = calloc(1, HTTP_COPIED_BYTES_MAX);
    serve(world);
    for (int i = 0; i < 5; i++)
        (void)arrive(world, X);
    for (size_t i = 0; i < 4; i++)
        get(&clients[i], "/large");
    queue_requests(world, 4);
    stall(&clients[4]);
    turn_often(world);
    assert_int_equal(world->handled, 2);
    stalling = false;
    for (size_t i = 0; i < 4; i++) {
        read_reply(&clients[i], &reply);
        assert_int_equal(reply.body_bytes, HTTP_COPIED_BYTES_MAX / 2);
    }
}

static void reset(struct client *client)
{
    const struct linger at_once = {.l_onoff = 1};
    assert_int_equal(setsockopt(client->fd, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once), 0);
    client_close(client);
}

TEST(queued_requests_of_closed_connections_are_bounded_and_dropped)
{
    struct world *world = *state;
    world->settings.connections_max = 2;
    world->settings.reserve_max = 1;
    serve(world);
    world->server->workers->copied_bytes += HTTP_COPIED_BYTES_MAX; /* holds the queue */
    for (size_t i = 1; i <= 4; i++) {
        struct client *client = get(arrive(world, X), "/");
        queue_requests(world, i);
        reset(client);
        WAIT_UNTIL(world, counters(world)->connections_open == 0);
    }
    struct client *next = connect_from(world, Y);
    turn_often(world);
    assert_int_equal(counters(world)->connections_total, 4);
    world->server->workers->copied_bytes -= HTTP_COPIED_BYTES_MAX;
    get_ok(next);
    assert_int_equal(world->handled, 1);
}

TEST(clients_take_turns_at_the_handler)
{
    static const char senders[] = "xxxxxxyyzzppp";
    const size_t count = sizeof senders - 1;
    struct world *world = *state;
    serve(world);
    for (size_t i = 0; i < count; i++)
        (void)arrive(world, senders[i] == 'p' ? PROXY : (uint8_t)(X + senders[i] - 'x'));
    for (size_t i = 0; i < count; i++) {
        const char target[] = {'/', 't', 'u', 'r', 'n', '?', senders[i], '\0'};
        get(&clients[i], target);
        queue_requests(world, i + 1);
    }
    WAIT_UNTIL(world, world->handled == count);
    assert_string_equal(order, "xpypzpxyzxxxx");
}

/* --- Handing over ----------------------------------------------------------------------------- */

TEST(requests_that_arrive_together_are_handed_over_in_batches)
{
    enum { MANY = 100 };
    struct world *world = *state;
    world->settings.threads = 1;
    serve(world);
    for (int i = 0; i <= MANY; i++)
        (void)arrive(world, X);
    stall(&clients[MANY]);
    for (size_t i = 0; i < MANY; i++)
        get(&clients[i], "/");
    stalling = false;
    for (size_t i = 0; i <= MANY; i++)
        expect_body(&clients[i], "ok");
    assert_in_range(counters(world)->handoffs, 1, MANY / 2);
}

TEST(a_prepared_request_is_answered_by_its_worker)
{
    struct world *world = *state;
    serve(world);
    struct client *client = arrive(world, X);
    expect_body(get(client, "/?100"), "worker");
    get_ok(client);
    assert_int_equal(prepared_count, 1);
    assert_int_equal(freed_count, 1);
}

TEST(nothing_is_prepared_while_buffer_memory_is_short)
{
    struct world *world = *state;
    world->settings.buffer_bytes_max = 0;
    serve(world);
    struct client *first = get_held(arrive(world, X), "/later?200000");
    assert_in_range(counters(world)->buffer_bytes, 200000 - HTTP_BUFFER_BYTES_FREE, 200000);
    struct client *second = arrive(world, Y);
    expect_body(get(second, "/?100"), "ok");
    http_reply_prepared(world->held[0]);
    expect_body(first, "worker");
    WAIT_UNTIL(world, world->server->usage.pinned == 0);
    expect_body(get(second, "/?100"), "worker");
}

/* --- Stopping --------------------------------------------------------------------------------- */

TEST(after_a_stop_requests_are_queued_until_the_handler_has_them)
{
    struct world *world = *state;
    serve(world);
    struct client *client = arrive(world, X);
    stall(client);
    http_server_stop(world->server);
    turn_often(world);
    assert_true(http_server_has_queued(world->server));
    assert_true(http_server_busy(world->server) > 0);
    stalling = false;
    WAIT_UNTIL(world, !http_server_has_queued(world->server));
    assert_int_equal(world->handled, 1);
    expect_body(client, "ok");
    WAIT_UNTIL(world, http_server_busy(world->server) == 0);
}

static void reply_to_first(void *state)
{
    struct world *world = state;
    reply_text(world->held[0], "from a release");
}

TEST(closing_ends_requests_at_every_stage)
{
    struct world *world = *state;
    serve(world);
    for (int i = 0; i < 6; i++)
        get_held(arrive(world, X), "/later?100");
    get(arrive(world, X), "/?100");
    queue_requests(world, 1);
    http_request_watch(world->held[1], world, reply_to_first);
    reply_text(world->held[1], "on its way");
    http_reply_prepared(world->held[2]);
    http_reply_stream(world->held[3], &(struct http_answer){.status = 200}, close_stream, NULL);
    http_server_close(world->server);
    world->server = NULL;
    assert_int_equal(world->handled, 6);
    assert_int_equal(world->released, 6);
    assert_int_equal(detached_count, 1);
    assert_int_equal(freed_count, 7);
}

int main(void)
{
    return worlds_run(0, NULL);
}
