#include "node/http/http_client.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include <event2/event.h>
#include <event2/event_struct.h>

#include "cluster/base/check.h"
#include "cluster/base/digits.h"
#include "node/base/address.h"
#include "node/base/clock.h"
#include "node/base/loop.h"
#include "node/http/http_response_reader.h"
#include "node/http/http_trust.h"

#define READ_BYTES 16384

enum client_state {
    CLIENT_CLOSED,
    CLIENT_CONNECTING,
    CLIENT_BUSY,
    CLIENT_IDLE,
    CLIENT_FAILED, /* failed inside the call; reported from the loop */
};

struct http_client {
    struct http_client_settings settings;
    enum client_state state;
    int fd;
    struct ssl_st *session; /* NULL: plain HTTP */
    char problem[HTTP_PROBLEM_BYTES];
    size_t address; /* the one in use, or to be tried first */
    size_t addresses_tried;
    struct event readable;
    struct event writable;
    struct event timer; /* armed lazily; checks the deadline when it fires */
    uint64_t deadline_us;

    struct http_client_buffer output;
    size_t output_sent;

    struct http_response_reader reader;
    enum http_failure failure; /* in CLIENT_FAILED */

    http_response_fn *fn;
    void *context;
};

/* Returns a phrase such as "cannot connect", to stand alone or before "to URL". */
static const char *http_failure_text(enum http_failure failure)
{
    switch (failure) {
    case HTTP_FAILURE_NONE:
        return "answered";
    case HTTP_FAILURE_CONNECT:
        return "cannot connect";
    case HTTP_FAILURE_SECURE:
        return "TLS handshake failed";
    case HTTP_FAILURE_BROKEN:
        return "connection lost before the response arrived";
    case HTTP_FAILURE_LATE:
        return "timed out waiting for a response";
    case HTTP_FAILURE_MALFORMED:
        return "malformed HTTP response";
    case HTTP_FAILURE_TOO_LARGE:
        return "the response is too large";
    case HTTP_FAILURE_MEMORY:
        return "out of memory";
    }
    UNREACHABLE();
}

/* Request. */

static bool append_text(struct http_client_buffer *buffer, const char *text)
{
    return http_client_buffer_append(buffer, text, strlen(text));
}

static bool append_number(struct http_client_buffer *buffer, size_t number)
{
    char digits[DIGITS_DECIMAL_MAX];
    const size_t at = digits_decimal(digits, number);
    return http_client_buffer_append(buffer, digits + at, sizeof digits - at);
}

static bool write_request(struct http_client *client, const struct http_call *call)
{
    struct http_client_buffer *output = &client->output;
    output->used = 0;
    client->output_sent = 0;
    bool ok = append_text(output, call->method) && append_text(output, " ") &&
              append_text(output, client->settings.url->path) &&
              append_text(output, call->target) && append_text(output, " HTTP/1.1\r\nHost: ") &&
              append_text(output, client->settings.url->authority);
    if (call->token != NULL)
        ok = ok && append_text(output, "\r\nAuthorization: Bearer ") &&
             append_text(output, call->token);
    if (call->content_type != NULL || strcmp(call->method, "POST") == 0)
        ok = ok && append_text(output, "\r\nContent-Length: ") &&
             append_number(output, call->body_bytes);
    if (call->content_type != NULL)
        ok = ok && append_text(output, "\r\nContent-Type: ") &&
             append_text(output, call->content_type);
    ok = ok && append_text(output, "\r\n");
    if (call->headers != NULL)
        ok = ok && append_text(output, call->headers);
    return ok && append_text(output, "\r\n") &&
           http_client_buffer_append(output, call->body, call->body_bytes);
}

/* Connection. */

static void disconnect(struct http_client *client)
{
    http_session_free(client->session);
    client->session = NULL;
    if (client->fd >= 0) {
        (void)event_del(&client->readable);
        (void)event_del(&client->writable);
        (void)close(client->fd);
    }
    client->fd = -1;
    client->state = CLIENT_CLOSED;
}

/* The client is ready for another call by the time the callback runs. */
static void deliver(struct http_client *client, const struct http_response *response)
{
    http_response_fn *fn = client->fn;
    client->fn = NULL;
    CHECK(fn != NULL);
    fn(client->context, response);
}

static void fail(struct http_client *client, enum http_failure failure)
{
    const bool explained = failure == HTTP_FAILURE_SECURE || failure == HTTP_FAILURE_TOO_LARGE;
    const char *problem = explained ? client->problem : http_failure_text(failure);
    disconnect(client);
    deliver(client, &(struct http_response){.failure = failure, .problem = problem});
}

/* Defers the failure, because the callback must not run inside the call. */
static void fail_soon(struct http_client *client, enum http_failure failure)
{
    disconnect(client);
    client->state = CLIENT_FAILED;
    client->failure = failure;
    event_active(&client->timer, EV_TIMEOUT, 0);
}

static ssize_t send_some(struct http_client *client, const void *bytes, size_t count)
{
    return client->session != NULL ? http_session_send(client->session, bytes, count)
                                   : send(client->fd, bytes, count, MSG_NOSIGNAL);
}

/* During a TLS handshake, sending may have to wait for a read. */
static bool waits_to_write(const struct http_client *client)
{
    return (errno == EAGAIN || errno == EWOULDBLOCK) &&
           (client->session == NULL || http_session_wants_write(client->session));
}

/* Call after a failed send or receive. Returns true, and sets `problem`, if the handshake failed.
 */
static bool handshake_failed(struct http_client *client)
{
    if (client->session == NULL || http_session_is_open(client->session) || errno != ECONNRESET)
        return false;
    http_session_problem(client->session, client->problem);
    return true;
}

static void set_deadline(struct http_client *client)
{
    client->deadline_us = clock_monotonic_us() + (uint64_t)client->settings.answer_ms * 1000;
}

/* A failed send is not final: a response may be on its way, and the read will tell. Returns false
 * if the handshake failed. */
static bool flush_output(struct http_client *client)
{
    while (client->output_sent < client->output.used) {
        const ssize_t sent = send_some(client, client->output.data + client->output_sent,
                                       client->output.used - client->output_sent);
        if (sent < 0 && errno == EINTR)
            continue;
        if (sent < 0 && handshake_failed(client))
            return false;
        if (sent < 0) {
            if (waits_to_write(client))
                (void)event_add(&client->writable, NULL);
            return true;
        }
        client->output_sent += (size_t)sent;
        if (client->settings.waits_while_moving)
            set_deadline(client);
    }
    return true;
}

static void on_readable(evutil_socket_t fd, short what, void *context);
static void on_writable(evutil_socket_t fd, short what, void *context);

static bool begin_connect(struct http_client *client)
{
    const struct http_url *url = client->settings.url;
    const struct sockaddr_storage *name = &url->addresses[client->address].name;
    const int on = 1;
    const int user_timeout_ms = (int)client->settings.answer_ms;
    const int fd = socket(name->ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd < 0)
        return false;
    /* Best effort; neither should fail on a TCP socket. */
    (void)setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    (void)setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &user_timeout_ms, sizeof user_timeout_ms);
    if (connect(fd, (const struct sockaddr *)name, url->addresses[client->address].size) != 0 &&
        errno != EINPROGRESS) {
        (void)close(fd);
        return false;
    }
    client->fd = fd;
    client->state = CLIENT_CONNECTING;
    struct event_base *base = client->settings.base;
    (void)event_assign(&client->readable, base, fd, EV_READ | EV_PERSIST, on_readable, client);
    (void)event_assign(&client->writable, base, fd, EV_WRITE, on_writable, client);
    (void)event_add(&client->writable, NULL);
    return true;
}

/* Tries the addresses that are left in this call, beginning with the one that worked last. */
static bool connect_next(struct http_client *client)
{
    const size_t count = client->settings.url->addresses_count;
    disconnect(client);
    while (client->addresses_tried < count) {
        if (client->addresses_tried++ > 0)
            client->address = (client->address + 1) % count;
        if (begin_connect(client))
            return true;
    }
    return false;
}

static void on_writable(evutil_socket_t fd, short what, void *context)
{
    struct http_client *client = context;
    (void)what;
    if (client->state == CLIENT_CONNECTING) {
        int error = 0;
        socklen_t size = sizeof error;
        if (getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &size) != 0 || error != 0) {
            if (!connect_next(client))
                fail(client, HTTP_FAILURE_CONNECT);
            return;
        }
        const struct http_url *url = client->settings.url;
        client->state = CLIENT_BUSY;
        (void)event_add(&client->readable, NULL);
        if (url->secure)
            client->session = http_session_new(url->trust, url->host, fd);
        if (url->secure && client->session == NULL) {
            fail(client, HTTP_FAILURE_MEMORY);
            return;
        }
    }
    if (!flush_output(client))
        fail(client, HTTP_FAILURE_SECURE);
}

/* Response. */

static void finish(struct http_client *client)
{
    const struct http_response response = http_response_reader_result(&client->reader);
    if (client->output_sent == client->output.used &&
        http_response_reader_keeps_alive(&client->reader))
        client->state = CLIENT_IDLE;
    else
        disconnect(client);
    deliver(client, &response);
}

static void take_bytes(struct http_client *client, const char *bytes, size_t count)
{
    if (client->settings.waits_while_moving)
        set_deadline(client);
    const enum http_failure failure = http_response_reader_take(&client->reader, bytes, count);
    if (failure == HTTP_FAILURE_TOO_LARGE)
        (void)snprintf(client->problem, sizeof client->problem,
                       "the response is larger than the limit of %zu bytes",
                       client->settings.body_bytes_max);
    if (failure != HTTP_FAILURE_NONE)
        fail(client, failure);
    else if (client->reader.complete)
        finish(client);
}

static void handle_read(struct http_client *client, const char *bytes, ssize_t count)
{
    if (client->state == CLIENT_IDLE)
        disconnect(client);
    else if (count < 0)
        fail(client, HTTP_FAILURE_BROKEN);
    else
        take_bytes(client, bytes, (size_t)count);
}

/* Drains the TLS session, since data that it has buffered raises no further event. A call started
 * meanwhile still awaits its response. */
static void read_session(struct http_client *client)
{
    char bytes[READ_BYTES];
    const struct ssl_st *session = client->session;
    while (client->session == session) {
        const ssize_t count = http_session_receive(client->session, bytes, sizeof bytes);
        if (count < 0 && errno == EAGAIN)
            return;
        if (count < 0 && handshake_failed(client)) {
            fail(client, HTTP_FAILURE_SECURE);
            return;
        }
        handle_read(client, bytes, count);
    }
}

static void on_readable(evutil_socket_t fd, short what, void *context)
{
    struct http_client *client = context;
    char bytes[READ_BYTES];
    (void)what;
    if (client->session != NULL) {
        if (!flush_output(client))
            fail(client, HTTP_FAILURE_SECURE);
        else
            read_session(client);
        return;
    }
    const ssize_t count = recv(fd, bytes, sizeof bytes, 0);
    if (count < 0 && (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR))
        return;
    handle_read(client, bytes, count);
}

/* Calls. */

static void arm_timer(struct http_client *client, uint64_t wait_us)
{
    const struct timeval wait = loop_timeval(wait_us);
    (void)evtimer_add(&client->timer, &wait);
}

static void on_timer(evutil_socket_t fd, short what, void *context)
{
    struct http_client *client = context;
    (void)fd;
    (void)what;
    if (client->state == CLIENT_FAILED) {
        client->state = CLIENT_CLOSED;
        fail(client, client->failure);
        return;
    }
    if (client->state != CLIENT_CONNECTING && client->state != CLIENT_BUSY)
        return;
    const uint64_t now = clock_monotonic_us();
    if (now < client->deadline_us)
        arm_timer(client, client->deadline_us - now);
    else
        fail(client, client->state == CLIENT_CONNECTING ? HTTP_FAILURE_CONNECT : HTTP_FAILURE_LATE);
}

struct http_client *http_client_new(const struct http_client_settings *settings)
{
    CHECK(settings->url->addresses_count > 0);
    CHECK(!settings->url->secure || settings->url->trust != NULL);
    struct http_client *client = calloc(1, sizeof *client);
    if (client == NULL)
        return NULL;
    client->settings = *settings;
    client->fd = -1;
    http_response_reader_init(&client->reader, settings->body_bytes_max);
    (void)evtimer_assign(&client->timer, settings->base, on_timer, client);
    return client;
}

void http_client_free(struct http_client *client)
{
    if (client == NULL)
        return;
    disconnect(client);
    (void)event_del(&client->timer);
    free(client->output.data);
    http_response_reader_fini(&client->reader);
    free(client);
}

void http_client_call(struct http_client *client, const struct http_call *call,
                      http_response_fn *fn, void *context)
{
    CHECK(client->state == CLIENT_CLOSED || client->state == CLIENT_IDLE);
    CHECK(client->fn == NULL);
    client->fn = fn;
    client->context = context;
    set_deadline(client);
    client->addresses_tried = 0;
    http_response_reader_expect(&client->reader);
    if (!write_request(client, call)) {
        fail_soon(client, HTTP_FAILURE_MEMORY);
        return;
    }
    /* An armed timer fires before this deadline, and is then rearmed. */
    if (!evtimer_pending(&client->timer, NULL))
        arm_timer(client, (uint64_t)client->settings.answer_ms * 1000);
    if (client->state == CLIENT_IDLE) {
        client->state = CLIENT_BUSY;
        (void)flush_output(client); /* the handshake is already complete */
    } else if (!connect_next(client))
        fail_soon(client, HTTP_FAILURE_CONNECT);
}

struct http_client_waiting {
    bool done;
    struct http_response *response;
};

static void store_response(void *context, const struct http_response *response)
{
    struct http_client_waiting *waiting = context;
    waiting->done = true;
    *waiting->response = *response;
}

void http_client_wait(struct http_client *client, const struct http_call *call,
                      struct http_response *ret_response)
{
    struct http_client_waiting waiting = {.response = ret_response};
    http_client_call(client, call, store_response, &waiting);
    while (!waiting.done)
        CHECK(event_base_loop(client->settings.base, EVLOOP_ONCE) == 0);
}
