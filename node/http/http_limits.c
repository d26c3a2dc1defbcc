/* Enforcement of the limits on connections and buffer memory, by eviction.
 *
 * An eviction may happen inside any reply, and so inside other connections' callbacks. That is safe
 * because a connection is never freed while it is running or the handler has its request: it only
 * loses its socket, as if the client had reset it. */
#include <unistd.h>

#include "node/base/loop.h"
#include "node/http/http_connection.h"
#include "node/http/http_workers.h"

#define PASSED_MAX 16 /* each costs a scan of the slots */

/* The owner of a shared body may be the core, which notifies nobody that it has dropped it. So
 * unsent ones are polled at this interval. */
#define RECOUNT_US 100000

static const struct http_fault overloaded = {
    503, "overloaded", "the node is short of memory for requests in progress; retry it"};

/* `limit` is one of the front's. */
static void warn(const struct http_connection *about, struct log_limit *limit, const char *message,
                 const char *resource)
{
    (void)pthread_mutex_lock(&about->front->mutex);
    http_caller_warn(limit, message, log_text("resource", resource), &about->peer,
                     about->server->now_us / 1000);
    (void)pthread_mutex_unlock(&about->front->mutex);
}

/* --- Connections ------------------------------------------------------------------------------ */

/* A connection that was used after this time is active. */
static uint64_t idle_since_us(const struct http_server *server)
{
    const uint64_t grace_us = (uint64_t)server->settings.grace_ms * 1000;
    return server->now_us > grace_us ? server->now_us - grace_us : 0;
}

/* A connection whose next request has arrived is not idle, although it has not run yet. A few of
 * those are passed over. */
static struct http_connection *find_victim(struct http_server *server, uint16_t slot)
{
    for (unsigned passed = 0;; passed++) {
        struct http_seat *seat =
            http_slots_connection_victim(&server->slots, slot, idle_since_us(server));
        if (seat == NULL)
            return NULL;
        struct http_connection *victim = http_connection_of(seat);
        if (victim->wait != HTTP_WAIT_IDLE || http_input_bytes(victim) == 0 || passed == PASSED_MAX)
            return victim;
        http_server_await(victim, HTTP_WAIT_IDLE);
    }
}

/* The oldest, but a flood must not cut off an administrator's request. */
static struct http_connection *find_reserve_victim(const struct http_server *server)
{
    struct http_seat *seat;
    TAILQ_FOREACH(seat, &server->slots.reserve, by_age)
    {
        struct http_connection *connection = http_connection_of(seat);
        if (connection->state != HTTP_HANDLING_STATE && !connection->request.terms.privileged)
            return connection;
    }
    return http_connection_of(TAILQ_FIRST(&server->slots.reserve));
}

/* Returns UINT64_MAX for a victim that any other on another worker should replace. */
static uint64_t last_use_us(const struct http_connection *victim)
{
    const struct http_usage *usage = victim->server->slots.usage;
    const bool outranks_others = victim->seat.slot == HTTP_SLOT_PRIVILEGED &&
                                 usage->connections > usage->connections_of[HTTP_SLOT_PRIVILEGED];
    return victim->state == HTTP_HANDLING_STATE || outranks_others ? UINT64_MAX
                                                                   : victim->seat.since_us;
}

/* The newcomer enters before the victim leaves, so that no other thread gets the vacancy. */
static enum http_admission enter(struct http_connection *newcomer, bool may_evict_active,
                                 uint64_t *ret_used_us)
{
    struct http_server *server = newcomer->server;
    struct http_seat *seat = &newcomer->seat;
    if (http_slots_try_enter(&server->slots, seat, server->settings.connections_max,
                             server->now_us))
        return HTTP_ADMITTED;
    struct http_connection *victim = find_victim(server, seat->slot);
    if (victim == NULL)
        return HTTP_NO_VICTIM;
    const uint64_t used_us = last_use_us(victim);
    if (!may_evict_active && used_us > idle_since_us(server)) {
        *ret_used_us = used_us;
        return HTTP_VICTIM_ACTIVE;
    }
    server->counters.evicted_connections++;
    warn(victim, &server->front->connections_warning, HTTP_EVICTING_TEXT, "connections");
    http_slots_enter(&server->slots, seat, server->now_us);
    http_connection_close(victim);
    return HTTP_ADMITTED;
}

static void enter_reserve(struct http_connection *newcomer)
{
    struct http_server *server = newcomer->server;
    server->counters.connections_refused++;
    if (server->slots.reserved == server->settings.reserve_max)
        http_connection_close(find_reserve_victim(server));
    warn(newcomer, &server->front->reserve_warning, "limit reached, rejecting new connections",
         "connections");
    newcomer->seat.reserve = true;
    http_slots_enter(&server->slots, &newcomer->seat, server->now_us);
}

enum http_admission http_server_admit(struct http_server *server,
                                      const struct http_newcomer *newcomer, uint64_t *ret_used_us)
{
    const struct http_settings *settings = &server->settings;
    struct http_connection *connection = http_connection_new(server);
    if (connection == NULL) {
        server->counters.accept_failures++;
        (void)close(newcomer->fd);
        return HTTP_ADMITTED;
    }
    connection->peer = http_caller_of(&newcomer->address, &settings->slot_key);
    connection->proxied =
        ip_blocks_contain(settings->proxies, settings->proxies_count, &newcomer->address);
    connection->seat.slot = connection->proxied ? HTTP_SLOT_PRIVILEGED : connection->peer.slot;
    const enum http_admission admission =
        enter(connection, newcomer->may_evict_active, ret_used_us);
    if (admission != HTTP_ADMITTED && !newcomer->may_enter_reserve) {
        http_connection_free(connection);
        return admission;
    }
    if (admission != HTTP_ADMITTED)
        enter_reserve(connection);
    server->counters.connections_open++;
    if (server->handshakes != NULL)
        http_secure_admit(connection, newcomer->fd);
    else
        http_connection_open(connection, &(struct http_arrival){.fd = newcomer->fd});
    return HTTP_ADMITTED;
}

/* The workers share the allowance, but each may have one. */
bool http_limits_are_closing(const struct http_server *server)
{
    const size_t sharing = server->settings.threads > 0 ? server->settings.threads : 1;
    return server->handshakes != NULL &&
           handshakes_closing(server->handshakes) * sharing >= HTTP_CLOSING_MAX;
}

bool http_limits_reserve_turns_over(const struct http_server *server, uint64_t refused_before)
{
    return server->counters.connections_refused - refused_before > server->settings.reserve_max / 8;
}

/* --- Buffers ---------------------------------------------------------------------------------- */

static size_t counted(size_t bytes)
{
    return bytes > HTTP_BUFFER_BYTES_FREE ? bytes - HTTP_BUFFER_BYTES_FREE : 0;
}

static size_t budget_of(const struct http_server *server)
{
    return server->settings.buffer_bytes_max + 2 * server->settings.body_bytes_max;
}

/* A body may be larger than the budget. One such download can finish if little else is buffered. */
static size_t orphan_bytes(const struct http_connection *connection)
{
    const struct http_shared *lent = &connection->lent;
    if (lent->context == NULL)
        return 0;
    const size_t bytes = lent->orphan_bytes(lent->context);
    const size_t bytes_max = budget_of(connection->server) / 4 * 3;
    return bytes < bytes_max ? bytes : bytes_max;
}

void http_limits_count(struct http_connection *connection)
{
    struct http_server *server = connection->server;
    const struct http_prepared *prepared = connection->request.prepared;
    const size_t message =
        counted(connection->message_capacity) + (prepared != NULL ? counted(prepared->bytes) : 0);
    const size_t others = counted(connection->received.capacity) +
                          counted(connection->copied_bytes) + orphan_bytes(connection);
    if ((message + others == 0 && connection->seat.bytes == 0) || connection->inside != NULL)
        return;
    /* The handler keeps a request's message until it replies. */
    const size_t pinned = connection->state == HTTP_HANDLING_STATE ? message : 0;
    http_slots_set_bytes(&server->slots, &connection->seat, message + others, pinned);
    server->counters.buffer_bytes = server->slots.bytes;
}

/* A request that is still arriving gets a response. If that leaves output unsent, the connection
 * may be chosen again, and is then closed. */
static void evict_buffers(struct http_connection *victim)
{
    struct http_server *server = victim->server;
    if (!victim->evicted) {
        victim->evicted = true;
        server->counters.evicted_buffers++;
        warn(victim, &server->front->buffers_warning, HTTP_EVICTING_TEXT, "buffers");
    }
    if (!http_connection_is_receiving(victim)) {
        http_connection_close(victim);
        return;
    }
    http_input_discard(victim);
    http_server_resume(victim); /* it may have stopped reading, and must read to linger */
    (void)http_input_refuse(victim, &overloaded);
}

/* Bodies that wait for the handler cannot be evicted, so they must not fill the budget. In its last
 * quarter, a client may have only one body's worth of them. */
bool http_limits_admit_body(struct http_connection *connection)
{
    const struct http_server *server = connection->server;
    const size_t bytes = counted(connection->message_capacity);
    if (bytes == 0 || connection->request.terms.privileged)
        return true;
    const size_t own = server->slots.usage->pinned_of[connection->seat.slot];
    if (server->slots.usage->pinned + bytes <= budget_of(server) / 4 * 3 || own == 0 ||
        own + bytes <= server->settings.body_bytes_max)
        return true;
    evict_buffers(connection);
    return false;
}

/* Eviction picks the oldest body, so a stream of new uploads could keep all from finishing. Once
 * half of the budget is in use, only a client that holds little may begin another. */
bool http_limits_admit_upload(struct http_connection *connection)
{
    const struct http_server *server = connection->server;
    const struct http_usage *usage = server->slots.usage;
    if (usage->bytes <= budget_of(server) / 2 ||
        usage->bytes_of[connection->seat.slot] < connection->request.terms.body_bytes_max)
        return true;
    (void)http_input_refuse(connection, &overloaded);
    return false;
}

/* Leaves the rest of the bodies' three quarters to requests, so that none is rejected for it. */
bool http_limits_allow_preparing(const struct http_server *server)
{
    return server->slots.usage->pinned <= budget_of(server) / 4;
}

static bool is_over_budget(const struct http_server *server)
{
    return server->slots.usage->bytes > budget_of(server);
}

/* One worker at a time, or several would evict for the same excess. A thread without buffers, such
 * as the core's when there are workers, does not wait for that. */
size_t http_limits_enforce_here(struct http_server *server)
{
    if (server->slots.bytes == 0)
        return 0;
    size_t evicted = 0;
    server->enforcing = true;
    (void)pthread_mutex_lock(&server->front->evicting);
    http_server_update_time(server);
    for (;;) {
        /* In this order: another worker may free the largest client's buffer meanwhile, and the
         * next largest must not pay for an excess that is gone. */
        struct http_seat *seat = http_slots_buffer_victim(&server->slots);
        if (seat == NULL || !is_over_budget(server))
            break;
        evict_buffers(http_connection_of(seat));
        evicted++;
    }
    (void)pthread_mutex_unlock(&server->front->evicting);
    server->enforcing = false;
    return evicted;
}

void http_limits_enforce(struct http_server *server)
{
    if (!is_over_budget(server) || server->enforcing)
        return;
    (void)http_limits_enforce_here(server);
    if (server->worker != NULL && is_over_budget(server))
        http_workers_enforce(server->worker);
}

void http_limits_recount_later(const struct http_server *server)
{
    const struct timeval interval = loop_timeval(RECOUNT_US);
    if (!evtimer_pending(server->recount, NULL))
        (void)evtimer_add(server->recount, &interval);
}

void http_limits_recount(evutil_socket_t fd, short what, void *context)
{
    (void)fd;
    (void)what;
    struct http_server *server = context;
    struct http_connection *connection;
    bool any = false;
    TAILQ_FOREACH(connection, &server->waits[HTTP_WAIT_WRITE].list, waiting)
    {
        if (connection->lent.context == NULL)
            continue;
        any = true;
        http_limits_count(connection);
    }
    if (any)
        http_limits_recount_later(server);
    http_limits_enforce(server);
}
