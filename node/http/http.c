#include "node/http/http.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "cluster/base/check.h"
#include "node/base/address.h"
#include "node/base/clock.h"
#include "node/base/loop.h"
#include "node/http/http_connection.h"
#include "node/http/http_workers.h"

#define BACKLOG 4096 /* all clients of a game may reconnect at once */
/* Without it a peer that vanished from the network holds a connection for many minutes. */
#define USER_TIMEOUT_MS 20000
/* Keeps a burst of connections from starving the loop. */
#define ACCEPTS_PER_TURN 64
/* Without descriptors the socket stays readable, so accepting would spin. */
#define ACCEPT_PAUSE_US 100000
#define LINGER_US       UINT64_C(2000000)

void http_settings_init(struct http_settings *settings)
{
    *settings = (struct http_settings){
        .path_prefix = "",
        .listen = "127.0.0.1:7801",
        .body_bytes_max = (size_t)1 << 20,
        .header_bytes_max = 8192,
        .request_ms = 10000,
        .idle_ms = 60000,
        .write_ms = 30000,
        .connections_max = 50000,
        .reserve_max = 256,
        .grace_ms = 1000,
        .buffer_bytes_max = (size_t)64 << 20,
        .requests_per_connection_max = 0,
        .priority = -1,
    };
    CHECK(sodium_init() >= 0);
    randombytes_buf(&settings->slot_key, sizeof settings->slot_key);
}

void http_server_update_time(struct http_server *server)
{
    server->now_us = clock_monotonic_us();
}

/* strftime would take the names of days and months from the locale, so they are listed here. */
const char *http_server_date(struct http_server *server)
{
    static const char days[7][4] = {"Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
    static const char months[12][4] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                       "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    const time_t now = time(NULL);
    struct tm tm;
    if (server->date_s != (int64_t)now && gmtime_r(&now, &tm) != NULL) {
        (void)snprintf(server->date, sizeof server->date, "%s, %02u %s %04u %02u:%02u:%02u GMT",
                       days[tm.tm_wday], (unsigned)tm.tm_mday % 100, months[tm.tm_mon],
                       ((unsigned)tm.tm_year + 1900) % 10000, (unsigned)tm.tm_hour % 100,
                       (unsigned)tm.tm_min % 100, (unsigned)tm.tm_sec % 100);
        server->date_s = (int64_t)now;
    }
    return server->date;
}

/* Deadlines. All entries of a queue have the same duration, so it stays sorted, and one timer
 * serves all connections. The timer is only moved earlier, and is rearmed if it fires too soon. */

static void timer_set(struct http_server *server, uint64_t due_us)
{
    const struct timeval wait = loop_timeval(due_us > server->now_us ? due_us - server->now_us : 0);
    if (event_add(server->timer, &wait) == 0)
        server->timer_due_us = due_us;
}

void http_server_await(struct http_connection *connection, enum http_wait wait)
{
    struct http_server *server = connection->server;
    CHECK(wait < HTTP_WAIT_COUNT);
    if (connection->wait != HTTP_WAIT_NOTHING)
        TAILQ_REMOVE(&server->waits[connection->wait].list, connection, waiting);
    connection->wait = wait;
    http_slots_touch(&server->slots, &connection->seat, wait == HTTP_WAIT_NOTHING, server->now_us);
    if (wait == HTTP_WAIT_NOTHING)
        return;
    connection->deadline_us = server->now_us + server->waits[wait].after_us;
    TAILQ_INSERT_TAIL(&server->waits[wait].list, connection, waiting);
    if (connection->deadline_us < server->timer_due_us)
        timer_set(server, connection->deadline_us);
}

/* Expires the due entries of one queue, and returns its next deadline. */
static uint64_t expire(struct http_server *server, struct http_waits *waits)
{
    struct http_connection *first = TAILQ_FIRST(&waits->list);
    while (first != NULL && first->deadline_us <= server->now_us) {
        http_connection_expire(first);
        first = TAILQ_FIRST(&waits->list);
    }
    return first != NULL ? first->deadline_us : UINT64_MAX;
}

static void on_timer(evutil_socket_t fd, short what, void *context)
{
    (void)fd;
    (void)what;
    struct http_server *server = context;
    uint64_t due_us = UINT64_MAX;
    http_server_update_time(server);
    server->timer_due_us = UINT64_MAX;
    for (int wait = HTTP_WAIT_REQUEST; wait < HTTP_WAIT_COUNT; wait++) {
        const uint64_t next_us = expire(server, &server->waits[wait]);
        due_us = next_us < due_us ? next_us : due_us;
    }
    if (due_us < server->timer_due_us)
        timer_set(server, due_us);
}

void http_server_resume(struct http_connection *connection)
{
    struct http_server *server = connection->server;
    /* If others are queued, the event is already active or will be reactivated. */
    if (server->slots.ready == 0)
        event_active(server->resume, EV_TIMEOUT, 0);
    http_slots_queue(&server->slots, &connection->seat);
}

/* Gives as many turns as connections were queued at the start, within the time slice, so that one
 * that requeues itself lets the loop go on. */
static void on_resume(evutil_socket_t fd, short what, void *context)
{
    (void)fd;
    (void)what;
    struct http_server *server = context;
    size_t turns = server->slots.ready;
    server->reads = false;
    http_server_update_time(server);
    const uint64_t until_us = server->now_us + HTTP_PORTION_US;
    while (turns > 0 && server->slots.ready > 0 && server->now_us < until_us) {
        const uint64_t began_us = server->now_us;
        http_connection_run(http_connection_of(http_slots_next(&server->slots)));
        http_server_update_time(server);
        http_slots_charge(&server->slots, server->now_us - began_us, HTTP_PORTION_US);
        turns--;
    }
    if (server->slots.ready > 0)
        event_active(server->resume, EV_TIMEOUT, 0);
}

/* Accepting. */

union socket_address {
    struct sockaddr any;
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
};

static void pause_accepting(struct http_server *server, uint64_t pause_us)
{
    const struct timeval pause = loop_timeval(pause_us);
    if (event_add(server->accept_pause, &pause) == 0)
        (void)event_del(server->accepting);
}

static bool must_wait(const struct http_server *server)
{
    return server->workers != NULL ? !http_sockets_have_room(server->workers)
                                   : http_limits_are_closing(server);
}

static void adopt_socket(struct http_server *server, int fd, const union socket_address *peer)
{
    const struct http_newcomer newcomer = {.fd = fd,
                                           .address = ip_from_socket(&peer->any),
                                           .may_evict_active = true,
                                           .may_enter_reserve = true};
    server->counters.connections_total++;
    if (server->workers != NULL)
        http_sockets_distribute(server->workers, fd, &newcomer.address);
    else
        (void)http_server_admit(server, &newcomer, NULL);
}

static void on_accept(evutil_socket_t fd, short what, void *context)
{
    (void)what;
    struct http_server *server = context;
    const uint64_t refused = server->counters.connections_refused;
    http_server_update_time(server);
    for (int i = 0; i < ACCEPTS_PER_TURN && !http_limits_reserve_turns_over(server, refused); i++) {
        if (must_wait(server)) {
            pause_accepting(server, HTTP_ACCEPT_WAIT_US);
            return;
        }
        union socket_address peer = {0};
        socklen_t bytes = sizeof peer;
        const int accepted = accept4(fd, &peer.any, &bytes, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (accepted >= 0) {
            adopt_socket(server, accepted, &peer);
            continue;
        }
        if (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM) {
            server->counters.accept_failures++;
            pause_accepting(server, ACCEPT_PAUSE_US);
            return;
        }
        /* Anything else is EAGAIN or affects one client, and must not stop the others. */
        if (errno != ECONNABORTED && errno != EINTR)
            return;
    }
}

static void on_accept_pause(evutil_socket_t fd, short what, void *context)
{
    (void)fd;
    (void)what;
    struct http_server *server = context;
    (void)event_add(server->accepting, NULL);
}

/* Listening. */

static enum status read_address(union socket_address *ret_address, socklen_t *ret_bytes,
                                const char *text)
{
    struct address read;
    union socket_address address = {0};
    if (address_parse(&read, text) != STATUS_OK)
        return STATUS_INVALID;
    if (inet_pton(AF_INET6, read.host, &address.v6.sin6_addr) == 1) {
        address.v6.sin6_family = AF_INET6;
        address.v6.sin6_port = htons(read.port);
        *ret_bytes = sizeof address.v6;
    } else if (inet_pton(AF_INET, read.host, &address.v4.sin_addr) == 1) {
        address.v4.sin_family = AF_INET;
        address.v4.sin_port = htons(read.port);
        *ret_bytes = sizeof address.v4;
    } else {
        return STATUS_INVALID;
    }
    *ret_address = address;
    return STATUS_OK;
}

static bool set_option(int fd, int level, int name, int value)
{
    return setsockopt(fd, level, name, &value, sizeof value) == 0;
}

/* Accepted sockets inherit these options, which saves system calls. */
static bool set_options(int fd)
{
    return set_option(fd, SOL_SOCKET, SO_REUSEADDR, 1) &&
           set_option(fd, SOL_SOCKET, SO_KEEPALIVE, 1) &&
           set_option(fd, IPPROTO_TCP, TCP_NODELAY, 1) &&
           set_option(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, USER_TIMEOUT_MS);
}

static bool write_address(struct http_server *server)
{
    union socket_address address = {0};
    socklen_t bytes = sizeof address;
    char host[INET6_ADDRSTRLEN];
    if (getsockname(server->fd, &address.any, &bytes) != 0)
        return false;
    const bool v6 = address.any.sa_family == AF_INET6;
    const void *binary =
        v6 ? (const void *)&address.v6.sin6_addr : (const void *)&address.v4.sin_addr;
    if (inet_ntop(address.any.sa_family, binary, host, sizeof host) == NULL)
        return false;
    const unsigned port = ntohs(v6 ? address.v6.sin6_port : address.v4.sin_port);
    (void)snprintf(server->address, sizeof server->address, v6 ? "[%s]:%u" : "%s:%u", host, port);
    return true;
}

static enum status listen_on(struct http_server *server)
{
    union socket_address address;
    socklen_t bytes;
    const enum status status = read_address(&address, &bytes, server->settings.listen);
    if (status != STATUS_OK)
        return status;
    const int type = SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC;
    server->fd = socket(address.any.sa_family, type, 0);
    if (server->fd < 0 || !set_options(server->fd))
        return STATUS_IO;
    if (bind(server->fd, &address.any, bytes) != 0 || listen(server->fd, BACKLOG) != 0)
        return errno == EADDRINUSE ? STATUS_CONFLICT : STATUS_IO;
    return write_address(server) ? STATUS_OK : STATUS_IO;
}

/* Server. */

static bool settings_are_sound(const struct http_settings *settings)
{
    return settings->header_bytes_max > 0 &&
           settings->header_bytes_max <= HTTP_HEADER_BYTES_LIMIT &&
           settings->body_bytes_max <= SIZE_MAX / 4 && settings->request_ms > 0 &&
           settings->idle_ms > 0 && settings->write_ms > 0 && settings->connections_max > 0 &&
           settings->reserve_max > 0 && settings->buffer_bytes_max <= SIZE_MAX / 4 &&
           settings->threads <= HTTP_THREADS_MAX;
}

/* Returns NULL if out of memory. */
static struct event *new_event(struct http_server *server, int fd, short what,
                               event_callback_fn callback)
{
    const int priority = server->settings.priority;
    struct event *event = event_new(server->base, fd, what, callback, server);
    if (event == NULL || priority < 0 || event_priority_set(event, priority) == 0)
        return event;
    event_free(event);
    return NULL;
}

static bool make_connection_events(struct http_server *server)
{
    server->timer = new_event(server, -1, 0, on_timer);
    server->resume = new_event(server, -1, 0, on_resume);
    server->recount = new_event(server, -1, 0, http_limits_recount);
    return server->timer != NULL && server->resume != NULL && server->recount != NULL;
}

static bool start_accepting(struct http_server *server)
{
    server->accepting = new_event(server, server->fd, EV_READ | EV_PERSIST, on_accept);
    server->accept_pause = new_event(server, -1, 0, on_accept_pause);
    return server->accepting != NULL && server->accept_pause != NULL &&
           event_add(server->accepting, NULL) == 0;
}

/* `front` is NULL for the front itself. */
static struct http_server *server_new(const struct http_settings *settings, struct event_base *base,
                                      struct http_server *front)
{
    struct http_server *server = calloc(1, sizeof *server);
    if (server == NULL)
        return NULL;
    server->settings = *settings;
    server->settings.certificate = NULL; /* not owned */
    server->base = base;
    server->front = front != NULL ? front : server;
    (void)pthread_mutex_init(&server->evicting, NULL);
    (void)pthread_mutex_init(&server->mutex, NULL);
    server->fd = -1;
    server->timer_due_us = UINT64_MAX;
    server->date_s = -1;
    server->counters.connections_limit = settings->connections_max;
    TAILQ_INIT(&server->connections);
    http_slots_init(&server->slots, &server->front->usage);
    for (int wait = 0; wait < HTTP_WAIT_COUNT; wait++)
        TAILQ_INIT(&server->waits[wait].list);
    server->waits[HTTP_WAIT_REQUEST].after_us = (uint64_t)settings->request_ms * 1000;
    server->waits[HTTP_WAIT_IDLE].after_us = (uint64_t)settings->idle_ms * 1000;
    server->waits[HTTP_WAIT_WRITE].after_us = (uint64_t)settings->write_ms * 1000;
    server->waits[HTTP_WAIT_LINGER].after_us = LINGER_US;
    http_server_update_time(server);
    return server;
}

struct http_server *http_server_new_worker(struct http_server *front, struct http_worker *worker,
                                           struct event_base *base)
{
    struct http_server *server = server_new(&front->settings, base, front);
    if (server == NULL)
        return NULL;
    server->settings.priority = LOOP_REQUESTS;
    server->worker = worker;
    server->handle = http_handoff_request;
    server->context = worker;
    if (make_connection_events(server) && http_secure_start(server) == STATUS_OK)
        return server;
    http_server_close(server);
    return NULL;
}

enum status http_server_start(struct http_server **ret_server, const struct http_settings *settings,
                              struct event_base *base, http_handler *handle, void *context)
{
    CHECK(ret_server != NULL);
    CHECK(base != NULL);
    CHECK(handle != NULL);
    if (settings->listen == NULL || !settings_are_sound(settings))
        return STATUS_INVALID;
    struct http_server *server = server_new(settings, base, NULL);
    if (server == NULL)
        return STATUS_NO_MEMORY;
    server->handle = handle;
    server->context = context;
    if (settings->certificate != NULL)
        server->certificate = certificate_share(settings->certificate);
    enum status status = listen_on(server);
    server->settings.listen = server->address;
    if (status == STATUS_OK)
        status = settings->threads > 0 ? http_workers_start(server) : http_secure_start(server);
    if (status == STATUS_OK && !(make_connection_events(server) && start_accepting(server)))
        status = STATUS_NO_MEMORY;
    if (status != STATUS_OK) {
        const int error = errno;
        http_server_close(server);
        errno = error;
        return status;
    }
    *ret_server = server;
    return STATUS_OK;
}

static void free_event(struct event **event)
{
    if (*event != NULL)
        event_free(*event);
    *event = NULL;
}

void http_server_set_head_fn(struct http_server *server, http_head_fn *screen, void *context)
{
    server->screen = screen;
    server->screen_context = context;
}

void http_server_set_prepare_fn(struct http_server *server, http_prepare_fn *prepare, void *context)
{
    server->prepare = prepare;
    server->prepare_context = context;
}

void http_server_drain(struct http_server *server)
{
    server->draining = true;
}

bool http_server_is_draining(const struct http_server *server)
{
    return server->draining;
}

void http_server_stop(struct http_server *server)
{
    CHECK(server != NULL);
    server->draining = true;
    if (server->workers != NULL && !server->stopping)
        http_workers_stop(server->workers);
    server->stopping = true;
    free_event(&server->accepting);
    free_event(&server->accept_pause);
    if (server->fd >= 0)
        (void)close(server->fd);
    server->fd = -1;
    struct http_connection *connection = TAILQ_FIRST(&server->connections);
    while (connection != NULL) {
        struct http_connection *next = TAILQ_NEXT(connection, all);
        if (http_connection_is_idle(connection))
            http_connection_free(connection);
        connection = next;
    }
}

size_t http_server_busy(const struct http_server *server)
{
    size_t busy = server->workers != NULL ? http_workers_busy(server->workers) : 0;
    const struct http_connection *connection;
    TAILQ_FOREACH(connection, &server->connections, all)
    {
        if (!http_connection_is_idle(connection) && connection->state != HTTP_LINGERING_STATE)
            busy++;
    }
    return busy;
}

void http_server_close(struct http_server *server)
{
    if (server == NULL)
        return;
    http_server_stop(server);
    http_workers_close(server->workers);
    struct http_connection *connection = TAILQ_FIRST(&server->connections);
    while (connection != NULL) {
        CHECK(!connection->running);
        http_connection_free(connection);
        connection = TAILQ_FIRST(&server->connections);
    }
    http_secure_end(server);
    free_event(&server->timer);
    free_event(&server->resume);
    free_event(&server->recount);
    (void)pthread_mutex_destroy(&server->evicting);
    (void)pthread_mutex_destroy(&server->mutex);
    free(server);
}

const char *http_server_path_prefix(const struct http_server *server)
{
    return server->settings.path_prefix;
}

const char *http_server_address(const struct http_server *server)
{
    return server->address;
}

const struct http_counters *http_server_counters(const struct http_server *server)
{
    return server->workers != NULL ? http_workers_counters(server->workers) : &server->counters;
}
