#include "node/http/http_client.h"

#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include <event2/event.h>
#include <event2/event_struct.h>
#include <http_parser.h>

#include "cluster/base/check.h"
#include "node/base/address.h"
#include "node/base/clock.h"
#include "node/base/loop.h"
#include "node/http/http_head.h"
#include "node/http/http_last.h"
#include "node/http/http_trust.h"

#define READ_BYTES    16384
#define RETRY_AFTER_S 86400 /* upper limit of Retry-After */

enum client_state {
    CLIENT_CLOSED,
    CLIENT_CONNECTING,
    CLIENT_BUSY,
    CLIENT_IDLE,
    CLIENT_FAILED, /* failed inside the call; reported from the loop */
};

/* Always followed by a zero. */
struct http_client_buffer {
    char *data;
    size_t used;
    size_t capacity;
};

enum http_client_header {
    HEADER_OTHER,
    HEADER_CONTENT_TYPE,
    HEADER_CONTENT_CODING,
    HEADER_CONTENT_LENGTH,
    HEADER_RETRY_AFTER,
    HEADER_ETAG,
    HEADER_CACHE_CONTROL,
    HEADER_VARY,
};

#define HEADER_NAME_BYTES 32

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

    http_parser parser;
    struct http_last last; /* its parsed values remain in the parser and below */
    const char *length;    /* Content-Length, within what is being parsed */
    size_t length_bytes;
    bool begun; /* part of the response has arrived */
    bool complete;
    enum http_failure failure; /* why a callback of the parser ended the parsing */
    bool in_value;
    char header_name[HEADER_NAME_BYTES]; /* truncated; all known headers fit */
    size_t header_name_bytes;
    enum http_client_header header;
    char content_type[HTTP_CONTENT_TYPE_BYTES];
    char content_coding[HTTP_CONTENT_CODING_BYTES];
    char etag[HTTP_FIELD_BYTES], cache_control[HTTP_FIELD_BYTES], vary[HTTP_FIELD_BYTES];
    uint32_t retry_after_s;
    struct http_client_buffer body;

    http_response_fn *fn;
    void *context;
};

/* URL. */

static bool look_up(struct http_url *url, const struct address *address)
{
    char port[8];
    (void)snprintf(port, sizeof port, "%u", address->port);
    const struct addrinfo hints = {.ai_family = AF_UNSPEC, .ai_socktype = SOCK_STREAM};
    struct addrinfo *found = NULL;
    if (getaddrinfo(address->host, port, &hints, &found) != 0)
        return false;
    for (const struct addrinfo *at = found; at != NULL; at = at->ai_next) {
        if (url->addresses_count == HTTP_URL_ADDRESSES_MAX ||
            at->ai_addrlen > sizeof url->addresses[0].name)
            continue;
        memcpy(&url->addresses[url->addresses_count].name, at->ai_addr, at->ai_addrlen);
        url->addresses[url->addresses_count++].size = at->ai_addrlen;
    }
    freeaddrinfo(found);
    return url->addresses_count > 0;
}

/* Accepts the characters of an encoded path (RFC 3986, 3.3), and so no query or fragment. */
static bool is_path(const char *path)
{
    return path[strspn(path, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                             "/-._~%!$&'()*+,;=:@")] == '\0';
}

static bool parse_with_port(struct address *ret_address, const char *host, unsigned port)
{
    char text[HTTP_URL_BYTES + sizeof ":65535"];
    (void)snprintf(text, sizeof text, "%s:%u", host, port);
    return address_parse(ret_address, text) == STATUS_OK;
}

enum status http_url_parse(struct http_url *ret_url, const char *text)
{
    const bool secure = strncasecmp(text, "https://", 8) == 0;
    const char *scheme = secure ? "https://" : "http://";
    const size_t scheme_bytes = strlen(scheme);
    const bool has_scheme = strncasecmp(text, scheme, scheme_bytes) == 0;
    if (has_scheme)
        text += scheme_bytes;
    size_t length = strlen(text);
    while (length > 0 && text[length - 1] == '/')
        length--;
    if (scheme_bytes + length >= HTTP_URL_BYTES)
        return STATUS_INVALID;
    *ret_url = (struct http_url){.secure = secure};
    memcpy(ret_url->text, scheme, scheme_bytes);
    memcpy(ret_url->text + scheme_bytes, text, length);
    const size_t authority_bytes = strcspn(text, "/");
    memcpy(ret_url->authority, text, authority_bytes);
    ret_url->path = ret_url->text + scheme_bytes + authority_bytes;
    struct address address;
    const bool valid =
        address_parse(&address, ret_url->authority) == STATUS_OK ||
        (has_scheme && parse_with_port(&address, ret_url->authority, secure ? 443 : 80));
    if (!valid || !is_path(ret_url->path))
        return STATUS_INVALID;
    (void)snprintf(ret_url->host, sizeof ret_url->host, "%s", address.host);
    return look_up(ret_url, &address) ? STATUS_OK : STATUS_NOT_FOUND;
}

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

/* Buffers. */

static bool append(struct http_client_buffer *buffer, const void *bytes, size_t count)
{
    if (buffer->capacity - buffer->used <= count) {
        size_t capacity = buffer->capacity > 0 ? buffer->capacity : 1024;
        while (capacity - buffer->used <= count)
            capacity *= 2;
        char *data = realloc(buffer->data, capacity);
        if (data == NULL)
            return false;
        buffer->data = data;
        buffer->capacity = capacity;
    }
    if (count > 0)
        memcpy(buffer->data + buffer->used, bytes, count);
    buffer->used += count;
    buffer->data[buffer->used] = '\0';
    return true;
}

static bool append_text(struct http_client_buffer *buffer, const char *text)
{
    return append(buffer, text, strlen(text));
}

static bool append_number(struct http_client_buffer *buffer, size_t number)
{
    char digits[20];
    size_t at = sizeof digits;
    do {
        digits[--at] = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    return append(buffer, digits + at, sizeof digits - at);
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
    return ok && append_text(output, "\r\n") && append(output, call->body, call->body_bytes);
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

/* Returns true if the handshake failed; the client is then closed and the callback has run. */
static bool is_refused(struct http_client *client)
{
    if (client->session == NULL || http_session_is_open(client->session) || errno != ECONNRESET)
        return false;
    http_session_problem(client->session, client->problem);
    return true;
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
        if (sent < 0 && is_refused(client))
            return false;
        if (sent < 0) {
            if (waits_to_write(client))
                (void)event_add(&client->writable, NULL);
            return true;
        }
        client->output_sent += (size_t)sent;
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

static void answer_reset(struct http_client *client)
{
    client->length = NULL;
    client->in_value = false;
    client->header_name_bytes = 0;
    client->content_type[0] = '\0';
    client->content_coding[0] = '\0';
    client->etag[0] = '\0';
    client->cache_control[0] = '\0';
    client->vary[0] = '\0';
    client->retry_after_s = 0;
    client->body.used = 0;
}

static int on_begin(http_parser *parser)
{
    answer_reset(parser->data);
    return 0;
}

static int on_header_name(http_parser *parser, const char *text, size_t bytes)
{
    struct http_client *client = parser->data;
    if (client->in_value)
        client->header_name_bytes = 0;
    client->in_value = false;
    const size_t left = sizeof client->header_name - client->header_name_bytes;
    const size_t taken = bytes < left ? bytes : left;
    memcpy(client->header_name + client->header_name_bytes, text, taken);
    client->header_name_bytes += taken;
    return 0;
}

static enum http_client_header header_of(const struct http_client *client)
{
    static const struct {
        const char *name;
        enum http_client_header header;
    } known[] = {
        {"content-type", HEADER_CONTENT_TYPE},
        {"content-encoding", HEADER_CONTENT_CODING},
        {"content-length", HEADER_CONTENT_LENGTH},
        {"retry-after", HEADER_RETRY_AFTER},
        {"etag", HEADER_ETAG},
        {"cache-control", HEADER_CACHE_CONTROL},
        {"vary", HEADER_VARY},
    };
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (http_text_equal(client->header_name, client->header_name_bytes, known[i].name))
            return known[i].header;
    }
    return HEADER_OTHER;
}

static void append_cut(char *text, size_t capacity, const char *part, size_t bytes)
{
    const size_t used = strlen(text);
    const size_t left = capacity - 1 - used;
    const size_t taken = bytes < left ? bytes : left;
    memcpy(text + used, part, taken);
    text[used + taken] = '\0';
}

static void read_seconds(struct http_client *client, const char *text, size_t bytes)
{
    for (size_t i = 0; i < bytes && text[i] >= '0' && text[i] <= '9'; i++) {
        const uint32_t seconds = client->retry_after_s * 10 + (uint32_t)(text[i] - '0');
        client->retry_after_s = seconds < RETRY_AFTER_S ? seconds : RETRY_AFTER_S;
    }
}

/* A value may arrive in several parts. */
static int on_header_value(http_parser *parser, const char *text, size_t bytes)
{
    struct http_client *client = parser->data;
    if (!client->in_value)
        client->header = header_of(client);
    client->in_value = true;
    switch (client->header) {
    case HEADER_CONTENT_TYPE:
        append_cut(client->content_type, sizeof client->content_type, text, bytes);
        break;
    case HEADER_CONTENT_CODING:
        append_cut(client->content_coding, sizeof client->content_coding, text, bytes);
        break;
    case HEADER_CONTENT_LENGTH:
        client->length = text;
        client->length_bytes = bytes;
        break;
    case HEADER_ETAG:
        append_cut(client->etag, sizeof client->etag, text, bytes);
        break;
    case HEADER_CACHE_CONTROL:
        append_cut(client->cache_control, sizeof client->cache_control, text, bytes);
        break;
    case HEADER_VARY:
        append_cut(client->vary, sizeof client->vary, text, bytes);
        break;
    case HEADER_RETRY_AFTER:
        read_seconds(client, text, bytes);
        break;
    case HEADER_OTHER:
        break;
    }
    return 0;
}

static int on_body(http_parser *parser, const char *bytes, size_t count)
{
    struct http_client *client = parser->data;
    if (count > client->settings.body_bytes_max - client->body.used) {
        client->failure = HTTP_FAILURE_TOO_LARGE;
        (void)snprintf(client->problem, sizeof client->problem,
                       "the response is larger than the limit of %zu bytes",
                       client->settings.body_bytes_max);
        return 1;
    }
    if (!append(&client->body, bytes, count)) {
        client->failure = HTTP_FAILURE_MEMORY;
        return 1;
    }
    return 0;
}

/* Interim responses such as "100 Continue" are skipped. */
static int on_complete(http_parser *parser)
{
    struct http_client *client = parser->data;
    if (parser->status_code / 100 == 1)
        return 0;
    client->complete = true;
    http_parser_pause(parser, 1);
    return 0;
}

static void finish(struct http_client *client, bool more_follows)
{
    const bool reusable = !more_follows && client->output_sent == client->output.used &&
                          http_should_keep_alive(&client->parser) != 0;
    const struct http_response response = {
        .status = (int)client->parser.status_code,
        .content_type = client->content_type,
        .content_coding = client->content_coding,
        .etag = client->etag,
        .cache_control = client->cache_control,
        .vary = client->vary,
        .retry_after_s = client->retry_after_s,
        .body = client->body.used > 0 ? client->body.data : "",
        .body_bytes = client->body.used,
    };
    if (reusable)
        client->state = CLIENT_IDLE;
    else
        disconnect(client);
    deliver(client, &response);
}

/* Fast path: a complete response whose head differs from the last one only in its length. */
static bool take_alike(struct http_client *client, const char *bytes, size_t count)
{
    const struct http_last *last = &client->last;
    if (!http_last_matches(last, bytes, count) ||
        http_last_length(last, bytes) != count - last->bytes)
        return false;
    client->body.used = 0;
    return on_body(&client->parser, bytes + last->bytes, count - last->bytes) == 0;
}

static void set_deadline(struct http_client *client)
{
    client->deadline_us = clock_monotonic_us() + (uint64_t)client->settings.answer_ms * 1000;
}

/* Zero bytes mean end of file, which may complete the response. */
static void take_bytes(struct http_client *client, const char *bytes, size_t count)
{
    static const http_parser_settings callbacks = {
        .on_message_begin = on_begin,
        .on_header_field = on_header_name,
        .on_header_value = on_header_value,
        .on_body = on_body,
        .on_message_complete = on_complete,
    };
    const bool first = !client->begun;
    client->begun = true;
    if (client->settings.waits_while_receiving)
        set_deadline(client);
    if (first && take_alike(client, bytes, count)) {
        finish(client, false);
        return;
    }
    if (first) {
        http_last_forget(&client->last);
        http_parser_init(&client->parser, HTTP_RESPONSE);
    }
    client->failure = HTTP_FAILURE_MALFORMED;
    const size_t parsed = http_parser_execute(&client->parser, &callbacks, bytes, count);
    /* A chunked response may also have a Content-Length, which is meaningless. */
    const bool chunked = (client->parser.flags & F_CHUNKED) != 0;
    if (client->complete && first && parsed == count && client->length != NULL && !chunked)
        http_last_keep(&client->last, bytes, count - client->body.used, client->length,
                       client->length_bytes);
    if (client->complete)
        finish(client, count > 0 && parsed < count);
    else if (count == 0)
        fail(client, HTTP_FAILURE_BROKEN);
    else if (HTTP_PARSER_ERRNO(&client->parser) != HPE_OK || parsed != count)
        fail(client, client->failure);
}

static void take_some(struct http_client *client, const char *bytes, ssize_t count)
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
        if (count < 0 && is_refused(client)) {
            fail(client, HTTP_FAILURE_SECURE);
            return;
        }
        take_some(client, bytes, count);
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
    take_some(client, bytes, count);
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
    client->parser.data = client;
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
    free(client->body.data);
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
    client->begun = false;
    client->complete = false;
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

static void take_waited(void *context, const struct http_response *response)
{
    struct http_client_waiting *waiting = context;
    waiting->done = true;
    *waiting->response = *response;
}

void http_client_wait(struct http_client *client, const struct http_call *call,
                      struct http_response *ret_response)
{
    struct http_client_waiting waiting = {.response = ret_response};
    http_client_call(client, call, take_waited, &waiting);
    while (!waiting.done)
        CHECK(event_base_loop(client->settings.base, EVLOOP_ONCE) == 0);
}
