/* tests/unit/node/http/test_proxy.c -- The proxy's limits. Clients, the proxy and the upstream
 * nodes all run on loopback and on one event loop. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <event2/event.h>

#include "cluster/base/bounds.h"
#include "node/http/http.h"
#include "node/http/http_client.h"
#include "node/http/http_amendment.h"
#include "node/http/proxy.h"
#include "tests/lib/test.h"

#define CONNECTIONS 8
#define WAITING     256
#define CALLS       (CONNECTIONS + WAITING + 1)
#define NODES       (NODES_MAX + 6)

struct world {
    struct event_base *base;
    struct proxy *proxy;
    struct http_server *front, *nodes[NODES];
    size_t target; /* the upstream node */
    size_t answer_bytes;
    bool holding; /* nodes do not answer */
    struct http_request *held[CONNECTIONS];
    size_t held_count;
    struct http_url url;
    struct http_client *clients[CALLS];
    unsigned served, rejected;
    char rejection[256]; /* the body of the last one */
};

static void pass(struct http_request *request, void *context)
{
    struct world *world = context;
    proxy_forward(world->proxy, request, &(struct http_amendment){0},
                  http_server_address(world->nodes[world->target]));
}

static void ignore(void *context)
{
    (void)context;
}

static void serve(struct http_request *request, void *context)
{
    static char body[(4 << 20) + 1];
    struct world *world = context;
    if (!world->holding) {
        http_reply(request, &(struct http_answer){
                                .status = 200, .body = body, .body_bytes = world->answer_bytes});
        return;
    }
    assert_true(world->held_count < CONNECTIONS);
    world->held[world->held_count++] = request;
    http_request_hold(request, world, ignore);
}

static struct http_server *start(struct world *world, http_handler *handler)
{
    struct http_server *server = NULL;
    struct http_settings settings;
    http_settings_init(&settings);
    settings.listen = "127.0.0.1:0";
    assert_int_equal(http_server_start(&server, &settings, world->base, handler, world), STATUS_OK);
    return server;
}

static int set_up(void **state)
{
    static struct world world;
    world = (struct world){.base = event_base_new()};
    world.proxy = proxy_new(world.base);
    world.front = start(&world, pass);
    for (size_t i = 0; i < NODES; i++)
        world.nodes[i] = start(&world, serve);
    assert_int_equal(http_url_parse(&world.url, http_server_address(world.front)), STATUS_OK);
    const struct http_client_settings settings = {
        .base = world.base, .url = &world.url, .answer_ms = 20000, .body_bytes_max = 8 << 20};
    for (size_t i = 0; i < CALLS; i++)
        world.clients[i] = http_client_new(&settings);
    *state = &world;
    return 0;
}

static int tear_down(void **state)
{
    struct world *world = *state;
    for (size_t i = 0; i < CALLS; i++)
        http_client_free(world->clients[i]);
    http_server_close(world->front);
    for (size_t i = 0; i < NODES; i++)
        http_server_close(world->nodes[i]);
    proxy_free(world->proxy);
    event_base_free(world->base);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

static void count_answer(void *context, const struct http_response *response)
{
    struct world *world = context;
    assert_int_equal(response->failure, HTTP_FAILURE_NONE);
    if (response->status == 200) {
        world->served++;
        return;
    }
    assert_int_equal(response->status, 503);
    (void)snprintf(world->rejection, sizeof world->rejection, "%s", response->body);
    world->rejected++;
}

static void turn(const struct world *world)
{
    assert_int_equal(event_base_loop(world->base, EVLOOP_ONCE), 0);
}

static void begin(struct world *world, size_t client, const char *token)
{
    const struct http_call call = {.method = "GET", .target = "/", .token = token};
    http_client_call(world->clients[client], &call, count_answer, world);
}

static void ask(struct world *world, const char *token)
{
    const unsigned before = world->served + world->rejected;
    begin(world, 0, token);
    while (world->served + world->rejected == before)
        turn(world);
}

static void release_held(struct world *world)
{
    world->holding = false;
    for (size_t i = 0; i < world->held_count; i++)
        serve(world->held[i], world);
}

TEST(more_addresses_are_reached_than_a_cluster_has_members)
{
    struct world *world = *state;
    for (world->target = 0; world->target < NODES; world->target++)
        ask(world, NULL);
    assert_int_equal(world->served, NODES);
}

TEST(an_address_is_kept_while_it_is_in_use)
{
    struct world *world = *state;
    const struct http_counters *node = http_server_counters(world->nodes[0]);
    world->holding = true;
    begin(world, 0, NULL);
    while (world->held_count == 0)
        turn(world);
    proxy_tick(world->proxy, PROXY_IDLE_MS);
    release_held(world);
    while (world->served == 0)
        turn(world);
    ask(world, NULL);
    proxy_tick(world->proxy, 2 * PROXY_IDLE_MS - 1);
    assert_true(event_base_loop(world->base, EVLOOP_NONBLOCK) >= 0);
    assert_int_equal(node->connections_open, 1);
    proxy_tick(world->proxy, 2 * PROXY_IDLE_MS);
    while (node->connections_open > 0)
        turn(world);
    ask(world, NULL);
    assert_int_equal(world->served, 3);
}

TEST(requests_beyond_the_queue_are_rejected_and_the_rest_served)
{
    struct world *world = *state;
    world->holding = true;
    for (size_t i = 0; i < CALLS; i++)
        begin(world, i, NULL);
    while (world->rejected == 0 || world->held_count < CONNECTIONS)
        turn(world);
    assert_non_null(strstr(world->rejection, "overloaded"));
    release_held(world);
    while (world->served + world->rejected < CALLS)
        turn(world);
    assert_int_equal(world->rejected, 1);
}

TEST(what_is_too_long_to_be_passed_on_is_rejected_as_that)
{
    static char token[4096];
    struct world *world = *state;
    world->answer_bytes = 4 << 20;
    ask(world, NULL);
    assert_int_equal(world->served, 1);
    world->answer_bytes++;
    ask(world, NULL);
    assert_non_null(strstr(world->rejection, "the response is too large"));
    memset(token, 'x', sizeof token - 1);
    ask(world, token);
    assert_non_null(strstr(world->rejection, "the request is too large"));
}
