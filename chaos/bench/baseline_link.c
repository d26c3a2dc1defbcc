#include "chaos/bench/baseline_link.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <event2/event.h>

#include "cluster/base/check.h"

static void fail(const struct baseline_link *link, const char *why)
{
    link->events->failed(link->events->context, why);
}

static void flush(struct baseline_link *link)
{
    while (link->sent < link->out.used) {
        const ssize_t sent =
            send(link->fd, link->out_data + link->sent, link->out.used - link->sent, MSG_NOSIGNAL);
        if (sent < 0 && errno == EINTR)
            continue;
        if (sent < 0) { /* The next read reports the error. */
            if (errno == EAGAIN || errno == EWOULDBLOCK)
                (void)event_add(link->writable, NULL);
            return;
        }
        link->sent += (size_t)sent;
    }
    link->sent = 0;
    link->out.used = 0;
}

static void on_writable(evutil_socket_t fd, short what, void *context)
{
    (void)fd;
    (void)what;
    flush(context);
}

static void take_replies(struct baseline_link *link)
{
    struct baseline_reply reply;
    enum status status = STATUS_OK;
    size_t at = 0;
    while (status == STATUS_OK && link->outcomes_count < link->claims_count) {
        const bool is_last = link->outcomes_count + 1 == link->claims_count;
        status =
            link->read != LOAD_READ_NONE
                ? baseline_redis_document(link->in_data + at, link->received - at, &reply)
                : baseline_redis_reply(link->in_data + at, link->received - at, is_last, &reply);
        if (status == STATUS_OK) {
            link->outcomes[link->outcomes_count++] = reply.outcome;
            at += reply.bytes;
        }
    }
    memmove(link->in_data, link->in_data + at, link->received - at);
    link->received -= at;
    if (status == STATUS_INVALID)
        fail(link, reply.fault);
    else if (link->received == BASELINE_BUFFER)
        fail(link, "a response exceeds the receive buffer");
    else if (status == STATUS_OK && link->received > 0)
        fail(link, "received a response that matches no request");
    else if (status == STATUS_OK)
        link->events->answered(link->events->context, link);
}

static void on_readable(evutil_socket_t fd, short what, void *context)
{
    struct baseline_link *link = context;
    (void)what;
    const ssize_t got =
        recv(fd, link->in_data + link->received, BASELINE_BUFFER - link->received, 0);
    if (got < 0 && (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR))
        return;
    if (got <= 0) {
        fail(link, got == 0 ? "the connection was closed" : strerror(errno));
        return;
    }
    link->received += (size_t)got;
    take_replies(link);
}

static enum status connect_to(struct baseline_link *link, const struct http_url *url)
{
    const int on = 1;
    const struct sockaddr_storage *name = &url->addresses[0].name;
    link->fd = socket(name->ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (link->fd < 0 ||
        connect(link->fd, (const struct sockaddr *)name, url->addresses[0].size) != 0 ||
        setsockopt(link->fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) != 0 ||
        evutil_make_socket_nonblocking(link->fd) != 0)
        return STATUS_IO;
    return STATUS_OK;
}

enum status baseline_link_open(struct baseline_link *link, struct event_base *base,
                               const struct http_url *url)
{
    link->fd = -1;
    link->out_data = malloc(BASELINE_BUFFER);
    link->in_data = malloc(BASELINE_BUFFER);
    if (link->out_data == NULL || link->in_data == NULL)
        return STATUS_NO_MEMORY;
    const enum status status = connect_to(link, url);
    if (status != STATUS_OK)
        return status;
    link->readable = event_new(base, link->fd, EV_READ | EV_PERSIST, on_readable, link);
    link->writable = event_new(base, link->fd, EV_WRITE, on_writable, link);
    if (link->readable == NULL || link->writable == NULL || event_add(link->readable, NULL) != 0)
        return STATUS_NO_MEMORY;
    writer_init(&link->out, link->out_data, BASELINE_BUFFER);
    return STATUS_OK;
}

void baseline_link_close(struct baseline_link *link)
{
    if (link->readable != NULL)
        event_free(link->readable);
    if (link->writable != NULL)
        event_free(link->writable);
    if (link->in_data != NULL && link->fd >= 0) /* a zeroed link was never opened */
        (void)close(link->fd);
    free(link->out_data);
    free(link->in_data);
    *link = (struct baseline_link){.fd = -1};
}

void baseline_link_send(struct baseline_link *link, enum load_read read,
                        const struct baseline_claim *claims, uint32_t count)
{
    CHECK(link->outcomes_count == link->claims_count && count <= BASELINE_BATCH_MAX);
    link->read = read;
    if (read == LOAD_READ_NONE)
        baseline_redis_request(&link->out, claims, count);
    else
        baseline_redis_read(&link->out, read, claims);
    CHECK(writer_ok(&link->out));
    link->claims_count = count;
    link->outcomes_count = 0;
    flush(link);
}
