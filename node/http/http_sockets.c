/* Distribution of accepted sockets among the worker threads.
 *
 * A socket goes to the worker with the fewest connections. SO_REUSEPORT would balance a back end's
 * small pool badly, and would hide a second node on the same port.
 *
 * The connection limit is the whole server's, but a worker can evict only its own connections. So
 * at the limit a socket visits the workers in turn, until one has an idle victim. Failing that, it
 * returns to the one whose victim was used least recently. If other sockets have taken the victims
 * there meanwhile, it goes round once more. Finally it enters the reserve, all of which is on the
 * first worker. */
#include <stdlib.h>
#include <unistd.h>

#include "node/base/loop.h"
#include "node/http/http_workers.h"

struct socket_mail {
    struct mail mail; /* first */
    struct http_worker *worker;
    struct http_newcomer newcomer;
    unsigned visited;             /* workers that had no room */
    struct http_worker *fallback; /* the one with the oldest active victim, or NULL */
    uint64_t fallback_used_us;
};

static void on_socket(struct mail *mail)
{
    struct http_worker *worker = ((struct socket_mail *)mail)->worker;
    if (STAILQ_EMPTY(&worker->sockets))
        loop_timer_now(worker->admit);
    STAILQ_INSERT_TAIL(&worker->sockets, mail, entry);
}

static void address_to(struct socket_mail *socket, struct http_worker *worker)
{
    socket->worker = worker;
    worker->arriving++;
}

/* --- On the front ----------------------------------------------------------------------------- */

/* A queued request outlives its connection, so the connection limit alone does not bound them. */
bool http_sockets_have_room(const struct http_workers *workers)
{
    const struct http_server *front = workers->front;
    return workers->arriving < HTTP_ARRIVING_MAX &&
           front->slots.ready <=
               (size_t)front->settings.connections_max + front->settings.reserve_max;
}

static struct http_worker *least_loaded(struct http_workers *workers)
{
    struct http_worker *best = NULL;
    uint64_t fewest = UINT64_MAX;
    for (unsigned i = 0; i < workers->count; i++) {
        struct http_worker *worker = &workers->list[i];
        const uint64_t load = worker->arriving + worker->server->counters.connections_open;
        if (load < fewest) {
            best = worker;
            fewest = load;
        }
    }
    return best;
}

/* An eviction leaves the loads as they are. The same worker would get every socket, and evict its
 * youngest connections while the others keep their oldest. */
static struct http_worker *choose(struct http_workers *workers)
{
    const struct http_server *front = workers->front;
    if (front->usage.connections < front->settings.connections_max)
        return least_loaded(workers);
    workers->next_at_limit = (workers->next_at_limit + 1) % workers->count;
    return &workers->list[workers->next_at_limit];
}

void http_sockets_distribute(struct http_workers *workers, int fd, const struct ip_address *address)
{
    struct socket_mail *socket = malloc(sizeof *socket);
    if (socket == NULL) {
        workers->front->counters.accept_failures++;
        (void)close(fd);
        return;
    }
    *socket =
        (struct socket_mail){.mail.open = on_socket, .newcomer = {.fd = fd, .address = *address}};
    workers->arriving++;
    address_to(socket, choose(workers));
    mail_send(socket->worker->from_front, &socket->mail);
}

/* --- On a worker ------------------------------------------------------------------------------ */

static struct http_worker *next_worker(struct socket_mail *socket)
{
    struct http_workers *workers = socket->worker->all;
    struct http_worker *next = &workers->list[(socket->worker->index + 1) % workers->count];
    if (++socket->visited < workers->count)
        return next;
    socket->newcomer.may_evict_active = true;
    if (socket->fallback != NULL && socket->visited < 2 * workers->count)
        return socket->visited == workers->count ? socket->fallback : next;
    socket->newcomer.may_enter_reserve = true;
    return &workers->list[0];
}

static void pass_on(struct socket_mail *socket)
{
    address_to(socket, next_worker(socket));
    mailbox_post(socket->worker->mailbox, &socket->mail);
}

static void admit_first(struct http_worker *worker)
{
    struct socket_mail *socket = (struct socket_mail *)STAILQ_FIRST(&worker->sockets);
    enum http_admission admission = HTTP_ADMITTED;
    uint64_t used_us = 0;
    STAILQ_REMOVE_HEAD(&worker->sockets, entry);
    if (worker->server->stopping)
        (void)close(socket->newcomer.fd);
    else
        admission = http_server_admit(worker->server, &socket->newcomer, &used_us);
    worker->arriving--;
    if (admission == HTTP_VICTIM_ACTIVE &&
        (socket->fallback == NULL || used_us < socket->fallback_used_us)) {
        socket->fallback = worker;
        socket->fallback_used_us = used_us;
    }
    if (admission != HTTP_ADMITTED) {
        pass_on(socket);
        return;
    }
    worker->all->arriving--;
    free(socket);
}

void http_sockets_admit(void *context)
{
    struct http_worker *worker = context;
    struct http_server *server = worker->server;
    const uint64_t refused = server->counters.connections_refused;
    http_server_update_time(server);
    while (!STAILQ_EMPTY(&worker->sockets)) {
        if (!server->stopping && http_limits_are_closing(server)) {
            loop_timer_after(worker->admit, HTTP_ACCEPT_WAIT_US);
            return;
        }
        if (!server->stopping && http_limits_reserve_turns_over(server, refused)) {
            loop_timer_after(worker->admit, 0);
            return;
        }
        admit_first(worker);
    }
}
