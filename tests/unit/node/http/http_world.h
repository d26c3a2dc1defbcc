/* tests/unit/node/http/http_world.h -- An HTTP server and its clients, over loopback sockets. They
 * share one thread: a waiting client runs the server's event loop. With the argument "secure", all
 * tests use TLS. With "threads" the server has three worker threads, and with "worker" one. The
 * test program defines handle(). */
#ifndef CAIRN_TESTS_UNIT_NODE_HTTP_HTTP_WORLD_H
#define CAIRN_TESTS_UNIT_NODE_HTTP_HTTP_WORLD_H

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <event2/event.h>
#include <jansson.h>
#include <openssl/ssl.h>

#include "node/base/clock.h"
#include "node/base/loop.h"
#include "node/http/http_connection.h"
#include "node/http/http_stream.h"
#include "node/http/http_trust.h"
#include "node/http/http_workers.h"
#include "tests/lib/certificates.h"
#include "tests/lib/folder.h"
#include "tests/lib/test.h"

#define PATIENCE_MS 10000
#define BIG_BYTES   ((size_t)16 << 20)
#define HELD_MAX    16

/* With "secure": the server's certificate, and clients that trust it. */
static struct certificate certificate;
static struct http_trust *trust;
static unsigned threads;

struct client {
    struct world *world;
    int fd;                 /* -1: none */
    struct ssl_st *session; /* NULL: plain HTTP */
    bool ended;             /* the server sends no more, or reset the connection */
    char *data;             /* received and not yet read as a reply */
    size_t used;
    size_t capacity;
};

struct world {
    struct client client; /* most tests have one only */
    struct event_base *base;
    struct http_settings settings;
    struct http_server *server;
    unsigned handled;
    struct http_request *held[HELD_MAX];
    size_t held_count;
    unsigned released;
    char *big;
    atomic_uint sharing;        /* references to the shared body */
    atomic_size_t orphan_bytes; /* not 0 once its owner has dropped it */
    atomic_uint release_us;     /* how long it takes to release a reference */
    struct loop_event *beat;
    unsigned handled_at_beat;
    struct http_stream stream;
};

struct reply {
    int status;
    char head[4096];
    char body[8192];
    size_t body_bytes; /* of which `body` has the first */
};

static void handle(struct http_request *request, void *context);

/* For handlers. */

static inline void count_release(void *state)
{
    struct world *world = state;
    world->released++;
}

static inline void reply_text(struct http_request *request, const char *text)
{
    http_reply(request, &(struct http_answer){
                            .status = 200,
                            .content_type = "text/plain",
                            .body = text,
                            .body_bytes = strlen(text),
                        });
}

static inline void hold(struct http_request *request, struct world *world)
{
    assert_true(world->held_count < HELD_MAX);
    http_request_hold(request, world, count_release);
    world->held[world->held_count++] = request;
}

static inline void share_big(void *context)
{
    struct world *world = context;
    world->sharing++;
}

static inline void release_big(void *context)
{
    struct world *world = context;
    if (world->release_us > 0)
        (void)usleep(world->release_us);
    world->sharing--;
}

static inline size_t orphan_bytes_of_big(void *context)
{
    const struct world *world = context;
    return world->orphan_bytes;
}

static inline void reply_shared(struct http_request *request, struct world *world)
{
    const struct http_shared shared = {share_big, release_big, orphan_bytes_of_big, world};
    http_reply(request,
               &(struct http_answer){
                   .status = 200, .body = world->big, .body_bytes = BIG_BYTES, .shared = &shared});
}

/* The fixture. */

static inline int set_up(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    assert_non_null(world);
    world->base = loop_new();
    assert_non_null(world->base);
    http_settings_init(&world->settings);
    world->settings.listen = "127.0.0.1:0";
    world->settings.priority = LOOP_REQUESTS;
    world->settings.certificate = trust != NULL ? &certificate : NULL;
    world->settings.threads = threads;
    world->client.fd = -1;
    world->stream.fd = -1;
    *state = world;
    return 0;
}

/* The handshake shares this timeout, and must not be what exceeds it. */
static inline uint32_t with_handshake(uint32_t ms)
{
    return trust != NULL ? ms + 400 : ms;
}

static inline void start(struct world *world)
{
    assert_int_equal(
        http_server_start(&world->server, &world->settings, world->base, handle, world), STATUS_OK);
}

static inline const struct http_counters *counters(const struct world *world)
{
    return http_server_counters(world->server);
}

/* Returns false while an accepted socket is on its way to a worker. */
static inline bool all_admitted(const struct world *world)
{
    return world->server->workers == NULL || world->server->workers->arriving == 0;
}

static inline uint64_t now_ms(void)
{
    return clock_monotonic_us() / 1000;
}

/* One turn of the loop; waits at most a moment when nothing happens. */
static inline void turn(struct world *world)
{
    const struct timeval moment = {.tv_sec = 0, .tv_usec = 1000};
    assert_int_equal(event_base_loopexit(world->base, &moment), 0);
    assert_true(event_base_loop(world->base, EVLOOP_ONCE) >= 0);
}

#define WAIT_UNTIL(world, condition)                                                               \
    for (uint64_t until_ms = now_ms() + PATIENCE_MS; !(condition);) {                              \
        assert_true(now_ms() < until_ms);                                                          \
        turn(world);                                                                               \
    }

/* The workers' threads. */

struct loop_call {
    struct mail mail; /* first */
    void (*fn)(struct http_server *server, void *context);
    struct http_server *server;
    void *context;
    atomic_bool done;
};

static inline void open_call(struct mail *mail)
{
    struct loop_call *call = (struct loop_call *)mail;
    call->fn(call->server, call->context);
    call->done = true;
}

/* Calls `fn` for each server that has connections, on its thread. The front's loop does not run. */
static inline void on_each_loop(const struct world *world,
                                void (*fn)(struct http_server *server, void *context),
                                void *context)
{
    struct http_workers *workers = world->server->workers;
    if (workers == NULL)
        fn(world->server, context);
    for (unsigned i = 0; workers != NULL && i < workers->count; i++) {
        struct http_worker *worker = &workers->list[i];
        struct loop_call call = {{.open = open_call}, fn, worker->server, context, false};
        mail_send(worker->from_front, &call.mail);
        mail_sender_flush(worker->from_front);
        while (!call.done)
            (void)usleep(100);
    }
}

/* Clients. */

/* Connects from 127.0.0.`host`, without a TLS handshake. */
static inline void client_connect(struct client *client, struct world *world, uint8_t host)
{
    *client = (struct client){.world = world};
    const char *address = http_server_address(world->server);
    const char *colon = strrchr(address, ':');
    assert_non_null(colon);
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    to.sin_port = htons((uint16_t)strtoul(colon + 1, NULL, 10));
    client->fd = socket(AF_INET, SOCK_STREAM, 0);
    assert_true(client->fd >= 0);
    const int on = 1;
    assert_int_equal(setsockopt(client->fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on), 0);
    struct sockaddr_in from = {.sin_family = AF_INET,
                               .sin_addr.s_addr = htonl((INADDR_LOOPBACK & IN_CLASSC_NET) | host)};
    assert_int_equal(bind(client->fd, (struct sockaddr *)&from, sizeof from), 0);
    assert_int_equal(connect(client->fd, (struct sockaddr *)&to, sizeof to), 0);
}

static inline void client_open_from(struct client *client, struct world *world, uint8_t host)
{
    client_connect(client, world, host);
    if (trust == NULL)
        return;
    assert_int_equal(fcntl(client->fd, F_SETFL, O_NONBLOCK), 0);
    client->session = http_session_new(trust, "127.0.0.1", client->fd);
    WAIT_UNTIL(world, SSL_do_handshake(client->session) == 1);
}

static inline void client_open(struct client *client, struct world *world)
{
    client_open_from(client, world, 1);
}

static inline ssize_t send_some(const struct client *client, const char *data, size_t bytes)
{
    return client->session != NULL ? http_session_send(client->session, data, bytes)
                                   : send(client->fd, data, bytes, MSG_DONTWAIT | MSG_NOSIGNAL);
}

/* The client sends no more. */
static inline void client_end(const struct client *client)
{
    if (client->session != NULL)
        assert_true(SSL_shutdown(client->session) >= 0);
    assert_int_equal(shutdown(client->fd, SHUT_WR), 0);
}

static inline void client_close(struct client *client)
{
    http_session_free(client->session);
    client->session = NULL;
    if (client->fd >= 0)
        assert_int_equal(close(client->fd), 0);
    client->fd = -1;
    free(client->data);
    client->data = NULL;
}

/* The common setup. The client is closed at teardown. */
static inline struct client *start_and_connect(struct world *world)
{
    start(world);
    client_open(&world->client, world);
    return &world->client;
}

static inline int tear_down(void **state)
{
    struct world *world = *state;
    client_close(&world->client);
    http_stream_close(&world->stream);
    http_server_close(world->server);
    /* libevent frees a TLS stream only once its deferred callbacks have run. */
    (void)event_base_loop(world->base, EVLOOP_NONBLOCK);
    loop_free(world->base);
    free(world->big);
    free(world);
    return 0;
}

/* Receives what is available. Returns false if there is nothing. */
static inline bool client_receive(struct client *client)
{
    if (client->used == client->capacity) {
        client->capacity = client->capacity > 0 ? client->capacity * 2 : 65536;
        client->data = realloc(client->data, client->capacity);
        assert_non_null(client->data);
    }
    const size_t capacity = client->capacity - client->used;
    const ssize_t got =
        client->session != NULL
            ? http_session_receive(client->session, client->data + client->used, capacity)
            : recv(client->fd, client->data + client->used, capacity, MSG_DONTWAIT);
    if (got < 0 && errno == EAGAIN)
        return false;
    client->ended = client->ended || got <= 0;
    client->used += got > 0 ? (size_t)got : 0;
    return got > 0;
}

/* Keeps receiving while it sends, as a client must if it overfills the buffers. Stops when the
 * server closes. */
static inline void client_send_bytes(struct client *client, const char *data, size_t bytes)
{
    const uint64_t until_ms = now_ms() + PATIENCE_MS;
    while (bytes > 0 && !client->ended) {
        const ssize_t sent = send_some(client, data, bytes);
        assert_true(now_ms() < until_ms);
        if (sent > 0) {
            data += sent;
            bytes -= (size_t)sent;
            continue;
        }
        if (errno == EPIPE || errno == ECONNRESET)
            return;
        assert_int_equal(errno, EAGAIN);
        turn(client->world);
    }
}

static inline void client_send(struct client *client, const char *text)
{
    client_send_bytes(client, text, strlen(text));
}

static inline size_t head_length(const struct client *client)
{
    const char *end = client->used > 0 ? memmem(client->data, client->used, "\r\n\r\n", 4) : NULL;
    return end != NULL ? (size_t)(end - client->data) + 4 : 0;
}

static inline void client_consume(struct client *client, size_t bytes)
{
    assert_true(bytes <= client->used);
    memmove(client->data, client->data + bytes, client->used - bytes);
    client->used -= bytes;
}

static inline size_t content_length(const char *head)
{
    const char *field = strstr(head, "\r\nContent-Length: ");
    return field != NULL ? strtoul(field + strlen("\r\nContent-Length: "), NULL, 10) : 0;
}

static inline void client_await(struct client *client, size_t bytes)
{
    WAIT_UNTIL(client->world, client_receive(client) || client->used >= bytes || client->ended);
    while (client->used < bytes) {
        assert_false(client->ended);
        WAIT_UNTIL(client->world, client_receive(client) || client->ended);
    }
}

static inline void read_head(struct client *client, struct reply *reply)
{
    memset(reply, 0, sizeof *reply);
    while (head_length(client) == 0) {
        assert_false(client->ended);
        client_await(client, client->used + 1);
    }
    const size_t bytes = head_length(client);
    assert_true(bytes < sizeof reply->head);
    memcpy(reply->head, client->data, bytes);
    assert_memory_equal(reply->head, "HTTP/1.1 ", 9);
    reply->status = (int)strtol(reply->head + 9, NULL, 10);
    client_consume(client, bytes);
}

static inline void read_reply(struct client *client, struct reply *reply)
{
    read_head(client, reply);
    reply->body_bytes = content_length(reply->head);
    if (reply->body_bytes == 0)
        return;
    client_await(client, reply->body_bytes);
    const size_t kept =
        reply->body_bytes < sizeof reply->body ? reply->body_bytes : sizeof reply->body - 1;
    memcpy(reply->body, client->data, kept);
    client_consume(client, reply->body_bytes);
}

static inline void expect_end(struct client *client)
{
    WAIT_UNTIL(client->world, !client_receive(client) && client->ended);
    assert_int_equal(client->used, 0);
}

static inline void expect_body(struct client *client, const char *body)
{
    struct reply reply;
    read_reply(client, &reply);
    assert_int_equal(reply.status, 200);
    assert_string_equal(reply.body, body);
}

static inline bool has_line(const struct reply *reply, const char *line)
{
    char text[256];
    (void)snprintf(text, sizeof text, "\r\n%s\r\n", line);
    return strstr(reply->head, text) != NULL;
}

/* Expects a well-formed problem with that status, and then a close. */
static inline void expect_refusal(struct client *client, int status)
{
    struct reply reply;
    read_reply(client, &reply);
    assert_int_equal(reply.status, status);
    assert_true(has_line(&reply, "Content-Type: application/problem+json"));
    assert_true(has_line(&reply, "Connection: close"));
    json_t *problem = json_loads(reply.body, JSON_REJECT_DUPLICATES, NULL);
    assert_non_null(problem);
    assert_string_equal(json_string_value(json_object_get(problem, "type")), "about:blank");
    assert_true(json_string_length(json_object_get(problem, "title")) > 0);
    assert_int_equal(json_integer_value(json_object_get(problem, "status")), status);
    assert_true(json_string_length(json_object_get(problem, "code")) > 0);
    json_decref(problem);
    expect_end(client);
}

static inline void expect_refused(struct world *world, const char *request, int status)
{
    struct client client;
    const unsigned handled = world->handled;
    client_open(&client, world);
    client_send(&client, request);
    WAIT_UNTIL(world, client_receive(&client));
    if (world->handled != handled)
        print_message("taken: %s\n", request);
    assert_int_equal(world->handled, handled);
    expect_refusal(&client, status);
    client_close(&client);
}

/* "a" to "z" over and over. */
static inline char *letters(size_t bytes)
{
    char *text = malloc(bytes + 1);
    assert_non_null(text);
    for (size_t at = 0; at < bytes; at += 26)
        memcpy(text + at, "abcdefghijklmnopqrstuvwxyz", bytes - at < 26 ? bytes - at : 26);
    text[bytes] = '\0';
    return text;
}

/* `ret_trust` may be NULL. */
static inline void make_certificate(struct certificate *ret_certificate,
                                    struct http_trust **ret_trust, unsigned rsa_bits)
{
    char folder[FOLDER_BYTES], path[FOLDER_BYTES + 8], key[FOLDER_BYTES + 8];
    struct certificate_fault fault;
    folder_make(folder, "http");
    certificates_make(
        &(struct certificate_order){.folder = folder, .name = "n1", .rsa_bits = rsa_bits});
    (void)snprintf(path, sizeof path, "%s/n1.pem", folder);
    (void)snprintf(key, sizeof key, "%s/n1.key", folder);
    const bool made = certificate_load(ret_certificate, &(struct secret_source){.name = path},
                                       &(struct secret_source){.name = key}, &fault) == STATUS_OK &&
                      (ret_trust == NULL || http_trust_new(ret_trust, path, &fault) == STATUS_OK);
    (void)folder_remove(folder);
    if (!made)
        abort();
}

/* Conditions for TEST_IF. */

static inline bool with_tls(void)
{
    return trust != NULL;
}

static inline bool without_tls(void)
{
    return trust == NULL;
}

/* Runs the cases in the variant that the arguments name. */
static inline int worlds_run(int argc, char **argv)
{
    if (signal(SIGPIPE, SIG_IGN) == SIG_ERR)
        abort();
    for (int i = 1; i < argc; i++) {
        if (strcmp(argv[i], "secure") == 0)
            make_certificate(&certificate, &trust, 0);
        else if (strcmp(argv[i], "threads") == 0)
            threads = 3;
        else if (strcmp(argv[i], "worker") == 0)
            threads = 1;
    }
    const int code = test_run();
    http_trust_free(trust);
    certificate_fini(&certificate);
    return code;
}

#endif
