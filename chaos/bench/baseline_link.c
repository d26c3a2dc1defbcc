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

void baseline_link_flush(struct baseline_link *link)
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
    baseline_link_flush(context);
}

static struct baseline_lane *lane_of(const struct baseline_link *link, uint32_t number)
{
    for (uint32_t i = 0; i < link->lanes_count; i++) {
        if (link->lanes[i].number == number && number != 0)
            return &link->lanes[i];
    }
    return NULL;
}

/* Handles one reply. Returns false to stop parsing. */
static bool take_news(struct baseline_link *link, const struct baseline_reply *heard)
{
    struct baseline_lane *lane = lane_of(link, heard->number);
    switch (heard->news) {
    case BASELINE_PART:
        return false;
    case BASELINE_NOTHING:
        return true;
    case BASELINE_OUTCOME:
    case BASELINE_ANSWER:
        if (lane == NULL) {
            fail(link, "received a response that matches no request");
            return false;
        }
        CHECK(lane->outcomes_count < link->driver.batch);
        lane->outcomes[lane->outcomes_count++] = heard->outcome;
        if (heard->news == BASELINE_ANSWER) {
            lane->number = 0;
            link->events->answered(link->events->context, lane);
        }
        return true;
    case BASELINE_ENDED:
        if (lane != NULL)
            fail(link, "a claim was rejected");
        return lane == NULL;
    case BASELINE_FAULT:
        fail(link, link->driver.fault);
        return false;
    }
    UNREACHABLE();
}

static void on_readable(evutil_socket_t fd, short what, void *context)
{
    struct baseline_link *link = context;
    (void)what;
    const ssize_t got = recv(fd, link->in_data + link->heard, BASELINE_BUFFER - link->heard, 0);
    if (got < 0 && (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR))
        return;
    if (got <= 0) {
        fail(link, got == 0 ? "the connection was closed" : strerror(errno));
        return;
    }
    link->heard += (size_t)got;
    size_t at = 0;
    struct baseline_reply heard;
    do {
        heard =
            link->protocol->hear(&link->driver, link->in_data + at, link->heard - at, &link->out);
        at += heard.bytes;
    } while (take_news(link, &heard));
    memmove(link->in_data, link->in_data + at, link->heard - at);
    link->heard -= at;
    if (link->heard == BASELINE_BUFFER)
        fail(link, "a response exceeds the receive buffer");
    link->events->heard(link->events->context);
    if (link->out.used > link->sent)
        baseline_link_flush(link);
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
    CHECK(link->lanes_count > 0 && link->lanes_count <= BASELINE_STREAMS_MAX);
    CHECK(link->driver.batch > 0 && link->driver.batch <= BASELINE_BATCH_MAX);
    link->fd = -1;
    link->out_data = malloc(BASELINE_BUFFER);
    link->in_data = malloc(BASELINE_BUFFER);
    link->lanes = calloc(link->lanes_count, sizeof *link->lanes);
    if (link->out_data == NULL || link->in_data == NULL || link->lanes == NULL)
        return STATUS_NO_MEMORY;
    for (uint32_t i = 0; i < link->lanes_count; i++)
        link->lanes[i].link = link;
    const enum status status = connect_to(link, url);
    if (status != STATUS_OK)
        return status;
    link->readable = event_new(base, link->fd, EV_READ | EV_PERSIST, on_readable, link);
    link->writable = event_new(base, link->fd, EV_WRITE, on_writable, link);
    if (link->readable == NULL || link->writable == NULL || event_add(link->readable, NULL) != 0)
        return STATUS_NO_MEMORY;
    writer_init(&link->out, link->out_data, BASELINE_BUFFER);
    link->protocol->greet(&link->driver, &link->out);
    baseline_link_flush(link);
    return STATUS_OK;
}

void baseline_link_close(struct baseline_link *link)
{
    if (link->readable != NULL)
        event_free(link->readable);
    if (link->writable != NULL)
        event_free(link->writable);
    if (link->lanes != NULL && link->fd >= 0) /* a zeroed link was never opened */
        (void)close(link->fd);
    free(link->out_data);
    free(link->in_data);
    free(link->lanes);
    *link = (struct baseline_link){.fd = -1};
}

bool baseline_link_ask(struct baseline_lane *lane, const struct baseline_claim *claims)
{
    struct baseline_link *link = lane->link;
    CHECK(lane->number == 0);
    for (uint32_t i = 0; i < link->driver.batch; i++) {
        if (!link->protocol->ask(&link->driver, &claims[i], &link->out))
            return false;
    }
    lane->outcomes_count = 0;
    lane->number = link->driver.asked;
    return true;
}
