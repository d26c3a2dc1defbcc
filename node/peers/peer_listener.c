#include "node/peers/peer_listener.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/base/loop.h"
#include "node/peers/endpoint.h"
#include "node/peers/sp.h"

#define BACKLOG 128

/* Bytes read from a connection before yielding to other events. */
#define READ_BYTES           ((size_t)256 << 10)
#define READ_UNTRUSTED_BYTES ((size_t)16 << 10)

/* Total size of the partial messages of all untrusted connections. */
#define UNTRUSTED_BYTES_MAX ((size_t)16 << 20)

/* After this many reads without a valid message, a connection drops to the priority of client
 * requests, which it could otherwise starve. */
#define UNTRUSTED_READS 8

/* So does a node that exceeds this rate: it is sending a log to a lagging replica, which is slow to
 * apply. */
#define HIGH_LOAD_BYTES ((size_t)512 << 10)
#define HIGH_LOAD_MS    20

/* Messages delivered from one connection before yielding. */
#define ROUND_MESSAGES 64

/* Connections accepted before yielding. */
#define ROUND_ACCEPTS 16

/* Retry interval for held messages. */
#define HELD_US 2000

#define MAGIC_BYTES 4
static const uint8_t node_magic[MAGIC_BYTES] = {'C', 'R', 'N', 'I'};
static const uint8_t boot_magic[MAGIC_BYTES] = {'C', 'R', 'N', 'B'};

/* An accepted connection. */
struct inbound {
    struct peer_listener *listener;
    struct loop_event *readable; /* NULL: free slot */
    int fd;
    bool trusted;          /* has sent a valid message */
    bool behind;           /* runs at the priority of client requests */
    uint64_t followed;     /* the node whose progress is reported, or 0 */
    bool progressed;       /* since the last report */
    uint32_t reads;        /* so far */
    size_t received_bytes; /* since `counted_ms` */
    uint64_t counted_ms;
    uint64_t since_ms; /* start of the partial message or, if trusted, its last progress */
    uint64_t accepted_ms;
    struct sp_stream stream;
    uint8_t *held; /* bytes read but not yet delivered, or NULL */
    size_t held_at, held_bytes;
};

struct peer_listener {
    struct peer_listener_settings settings;
    struct event_base *base;
    int fd;
    uint16_t port;
    struct loop_event *accepting; /* the listening socket is readable */
    bool full;                    /* out of descriptors: accepting is paused */
    struct loop_event *again;     /* retries held messages */
    uint8_t *read;                /* READ_BYTES */
    struct inbound inbounds[PEER_LISTENER_CONNS_MAX];
};

void raw_message_source(const struct raw_message *raw_message, char text[RAW_MESSAGE_SOURCE_BYTES])
{
    struct sockaddr_storage from = {.ss_family = AF_UNSPEC};
    socklen_t bytes = sizeof from;
    (void)snprintf(text, RAW_MESSAGE_SOURCE_BYTES, "unknown");
    if (getpeername(raw_message->fd, (struct sockaddr *)&from, &bytes) != 0)
        return;
    const void *address = from.ss_family == AF_INET6
                              ? (const void *)&((const struct sockaddr_in6 *)&from)->sin6_addr
                              : (const void *)&((const struct sockaddr_in *)&from)->sin_addr;
    (void)inet_ntop(from.ss_family, address, text, RAW_MESSAGE_SOURCE_BYTES);
}

void peer_listener_follow(const struct raw_message *raw_message, uint64_t node)
{
    raw_message->inbound->followed = node;
    raw_message->inbound->progressed = true;
}

static void end(struct inbound *inbound)
{
    loop_event_free(inbound->readable);
    (void)close(inbound->fd);
    sp_stream_fini(&inbound->stream);
    free(inbound->held);
    *inbound = (struct inbound){.fd = -1};
}

static void report_drop(const struct peer_listener *listener, int fd)
{
    char from[RAW_MESSAGE_SOURCE_BYTES];
    if (listener->settings.dropped == NULL)
        return;
    raw_message_source(&(struct raw_message){.fd = fd}, from);
    listener->settings.dropped(listener->settings.context, from);
}

static void drop(struct inbound *inbound)
{
    report_drop(inbound->listener, inbound->fd);
    end(inbound);
}

/* --- Messages --------------------------------------------------------------------------------- */

enum peer_listener_delivery { DELIVERED_ALL, DELIVERED_SOME, DELIVERY_ENDED };

/* Delivers whole messages. DELIVERED_SOME: the rest waits. DELIVERY_ENDED: `inbound` is closed. */
static enum peer_listener_delivery deliver(struct inbound *inbound, struct sp_bytes *read)
{
    const struct peer_listener_settings *settings = &inbound->listener->settings;
    struct raw_message raw_message = {.fd = inbound->fd, .inbound = inbound};
    struct sp_bytes message;
    for (uint32_t i = 0; read->bytes > 0 || inbound->stream.given; i++) {
        if (read->bytes > 0 && (i == ROUND_MESSAGES || !settings->ready(settings->context)))
            return DELIVERED_SOME;
        switch (sp_next(&inbound->stream, read, &message)) {
        case SP_WAITS:
        case SP_GREETED:
            break;
        case SP_MESSAGE:
            raw_message.data = message.data;
            raw_message.bytes = message.bytes;
            inbound->trusted |= settings->receive(settings->context, &raw_message);
            break;
        case SP_BROKEN:
        case SP_NO_MEMORY:
            drop(inbound);
            return DELIVERY_ENDED;
        }
    }
    return DELIVERED_ALL;
}

/* Schedules a retry: after a delay if the core is not ready, otherwise after pending events. */
static void offer_again(struct peer_listener *listener)
{
    const bool ready = listener->settings.ready(listener->settings.context);
    loop_timer_after(listener->again, ready ? 0 : HELD_US);
}

/* Holds undelivered bytes and stops reading meanwhile. */
static void hold(struct inbound *inbound, const struct sp_bytes *read)
{
    inbound->held = malloc(read->bytes);
    if (inbound->held == NULL) {
        drop(inbound);
        return;
    }
    memcpy(inbound->held, read->data, read->bytes);
    inbound->held_at = 0;
    inbound->held_bytes = read->bytes;
    loop_event_pause(inbound->readable);
    offer_again(inbound->listener);
}

/* Enforces the limit on untrusted partial messages by closing the largest, so that a node with a
 * long first message can get in while others never finish theirs. */
static void limit_untrusted(struct peer_listener *listener)
{
    size_t bytes = 0;
    struct inbound *largest = NULL;
    for (uint32_t i = 0; i < PEER_LISTENER_CONNS_MAX; i++) {
        struct inbound *inbound = &listener->inbounds[i];
        if (inbound->trusted)
            continue;
        bytes += inbound->stream.capacity;
        if (largest == NULL || inbound->stream.capacity > largest->stream.capacity)
            largest = inbound;
    }
    if (bytes > UNTRUSTED_BYTES_MAX)
        drop(largest);
}

static void on_readable(void *context);

/* Adjusts the connection's priority. If out of memory, the next read tries again. */
static void choose_priority(struct inbound *inbound)
{
    const bool behind = inbound->trusted ? inbound->received_bytes > HIGH_LOAD_BYTES
                                         : inbound->reads >= UNTRUSTED_READS;
    if (behind == inbound->behind)
        return;
    struct loop_event *readable =
        loop_reader_new(inbound->listener->base, inbound->fd, behind ? LOOP_REQUESTS : LOOP_URGENT,
                        on_readable, inbound);
    if (readable == NULL)
        return;
    loop_event_free(inbound->readable);
    inbound->readable = readable;
    inbound->behind = behind;
}

static void count_received(struct inbound *inbound, size_t bytes)
{
    const uint64_t at_ms = clock_monotonic_ms();
    if (at_ms - inbound->counted_ms >= HIGH_LOAD_MS) {
        inbound->counted_ms = at_ms;
        inbound->received_bytes = 0;
    }
    inbound->received_bytes += bytes;
}

static void on_readable(void *context)
{
    struct inbound *inbound = context;
    struct peer_listener *listener = inbound->listener;
    const ssize_t bytes =
        recv(inbound->fd, listener->read, inbound->trusted ? READ_BYTES : READ_UNTRUSTED_BYTES, 0);
    if (bytes < 0 && (errno == EINTR || errno == EAGAIN || errno == EWOULDBLOCK))
        return;
    if (bytes <= 0) {
        end(inbound);
        return;
    }
    if (inbound->trusted || inbound->stream.used == 0)
        inbound->since_ms = clock_monotonic_ms();
    struct sp_bytes read = {listener->read, (size_t)bytes};
    const enum peer_listener_delivery delivery = deliver(inbound, &read);
    if (delivery == DELIVERY_ENDED)
        return;
    inbound->progressed |=
        inbound->followed != 0 && (delivery == DELIVERED_SOME || inbound->stream.used > 0);
    inbound->reads++;
    count_received(inbound, (size_t)bytes);
    choose_priority(inbound);
    if (delivery == DELIVERED_SOME)
        hold(inbound, &read);
    else if (!inbound->trusted)
        limit_untrusted(listener);
}

static void on_again(void *context)
{
    struct peer_listener *listener = context;
    bool waits = false;
    for (uint32_t i = 0; i < PEER_LISTENER_CONNS_MAX; i++) {
        struct inbound *inbound = &listener->inbounds[i];
        if (inbound->held == NULL)
            continue;
        struct sp_bytes read = {inbound->held + inbound->held_at,
                                inbound->held_bytes - inbound->held_at};
        const enum peer_listener_delivery delivery = deliver(inbound, &read);
        if (delivery == DELIVERED_SOME) {
            inbound->held_at = inbound->held_bytes - read.bytes;
            waits = true;
        } else if (delivery == DELIVERED_ALL) {
            free(inbound->held);
            inbound->held = NULL;
            inbound->since_ms = clock_monotonic_ms();
            loop_event_resume(inbound->readable);
        }
    }
    if (waits)
        offer_again(listener);
}

/* --- Connections ------------------------------------------------------------------------------ */

/* Returns a slot for a new connection, or NULL. */
static struct inbound *find_slot(struct peer_listener *listener)
{
    struct inbound *stranger = NULL;
    for (uint32_t i = 0; i < PEER_LISTENER_CONNS_MAX; i++) {
        struct inbound *inbound = &listener->inbounds[i];
        if (inbound->readable == NULL)
            return inbound;
        if (!inbound->trusted && (stranger == NULL || inbound->accepted_ms < stranger->accepted_ms))
            stranger = inbound;
    }
    if (stranger != NULL)
        drop(stranger);
    return stranger;
}

static void put_notice(struct writer *writer, const uint8_t magic[MAGIC_BYTES], uint64_t value)
{
    uint8_t length[SP_LENGTH_BYTES];
    sp_write_length(length, PEER_LISTENER_NOTICE_BYTES);
    put_bytes(writer, length, sizeof length);
    put_bytes(writer, magic, MAGIC_BYTES);
    put_u64(writer, value);
}

/* Sends the greeting and the notices. */
static bool greet(const struct peer_listener *listener, int fd)
{
    uint8_t bytes[SP_GREETING_BYTES + 2 * (SP_LENGTH_BYTES + PEER_LISTENER_NOTICE_BYTES)];
    struct writer notices;
    sp_write_greeting(bytes, SP_PULL);
    writer_init(&notices, bytes + SP_GREETING_BYTES, sizeof bytes - SP_GREETING_BYTES);
    put_notice(&notices, node_magic, listener->settings.node);
    put_notice(&notices, boot_magic, listener->settings.boot);
    CHECK(writer_ok(&notices));
    return send(fd, bytes, sizeof bytes, MSG_NOSIGNAL) == (ssize_t)sizeof bytes;
}

void peer_listener_read_notice(struct peer_listener_notices *notices, const uint8_t *notice,
                               size_t bytes)
{
    struct reader reader;
    if (bytes != PEER_LISTENER_NOTICE_BYTES)
        return;
    reader_init(&reader, notice + MAGIC_BYTES, sizeof(uint64_t));
    if (memcmp(notice, node_magic, MAGIC_BYTES) == 0)
        notices->node = take_u64(&reader);
    else if (memcmp(notice, boot_magic, MAGIC_BYTES) == 0)
        notices->boot = take_u64(&reader);
}

static void receive(struct peer_listener *listener, int fd)
{
    struct inbound *inbound = find_slot(listener);
    struct loop_event *readable = NULL;
    if (inbound != NULL && greet(listener, fd))
        readable = loop_reader_new(listener->base, fd, LOOP_URGENT, on_readable, inbound);
    if (inbound == NULL)
        report_drop(listener, fd);
    if (readable == NULL) {
        (void)close(fd);
        return;
    }
    *inbound = (struct inbound){
        .listener = listener,
        .readable = readable,
        .fd = fd,
        .since_ms = clock_monotonic_ms(),
        .stream = {.socket = SP_PUSH, .message_bytes_max = listener->settings.message_bytes_max},
    };
    inbound->accepted_ms = inbound->since_ms;
}

static void on_accept(void *context)
{
    struct peer_listener *listener = context;
    for (uint32_t i = 0; i < ROUND_ACCEPTS; i++) {
        const int fd = accept4(listener->fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (fd >= 0) {
            receive(listener, fd);
            continue;
        }
        if (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM) {
            listener->full = true; /* or the loop would spin */
            loop_event_pause(listener->accepting);
        }
        if (errno != EINTR && errno != ECONNABORTED)
            return;
    }
}

static bool is_stalled(const struct inbound *inbound, uint64_t at_ms)
{
    return inbound->held == NULL && (!inbound->stream.greeted || inbound->stream.used > 0) &&
           at_ms > inbound->since_ms + PEER_LISTENER_STALL_MS;
}

void peer_listener_watch(struct peer_listener *listener, uint64_t at_ms)
{
    const struct peer_listener_settings *settings = &listener->settings;
    for (uint32_t i = 0; i < PEER_LISTENER_CONNS_MAX; i++) {
        struct inbound *inbound = &listener->inbounds[i];
        if (inbound->progressed && settings->ready(settings->context)) {
            inbound->progressed = false;
            settings->progressed(settings->context, inbound->followed);
        }
        if (inbound->readable != NULL && is_stalled(inbound, at_ms))
            drop(inbound);
    }
    if (listener->full) {
        listener->full = false;
        loop_event_resume(listener->accepting);
    }
}

/* --- Lifecycle -------------------------------------------------------------------------------- */

static enum status start_listening(struct peer_listener *listener, const char *listen_at)
{
    static const int on = 1;
    struct sockaddr_storage address;
    socklen_t bytes = endpoint_read(listen_at, &address);
    if (bytes == 0)
        return STATUS_IO;
    listener->fd = endpoint_socket(&address);
    if (listener->fd < 0 || setsockopt(listener->fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0)
        return STATUS_IO;
    if (bind(listener->fd, (const struct sockaddr *)&address, bytes) != 0 ||
        listen(listener->fd, BACKLOG) != 0)
        return errno == EADDRINUSE ? STATUS_CONFLICT : STATUS_IO;
    if (getsockname(listener->fd, (struct sockaddr *)&address, &bytes) != 0)
        return STATUS_IO;
    listener->port =
        ntohs(address.ss_family == AF_INET6 ? ((const struct sockaddr_in6 *)&address)->sin6_port
                                            : ((const struct sockaddr_in *)&address)->sin_port);
    return STATUS_OK;
}

static enum status start(struct peer_listener *listener)
{
    const enum status status = start_listening(listener, listener->settings.listen);
    if (status != STATUS_OK)
        return status;
    listener->settings.listen = NULL; /* not owned */
    listener->read = malloc(READ_BYTES);
    listener->again = loop_timer_new(listener->base, LOOP_URGENT, on_again, listener);
    listener->accepting =
        loop_reader_new(listener->base, listener->fd, LOOP_URGENT, on_accept, listener);
    return listener->read != NULL && listener->again != NULL && listener->accepting != NULL
               ? STATUS_OK
               : STATUS_NO_MEMORY;
}

enum status peer_listener_open(struct peer_listener **ret_listener,
                               const struct peer_listener_settings *settings,
                               struct event_base *base)
{
    struct peer_listener *listener = calloc(1, sizeof *listener);
    if (listener == NULL)
        return STATUS_NO_MEMORY;
    listener->settings = *settings;
    listener->base = base;
    listener->fd = -1;
    const enum status status = start(listener);
    if (status != STATUS_OK) {
        peer_listener_close(listener);
        return status;
    }
    *ret_listener = listener;
    return STATUS_OK;
}

void peer_listener_close(struct peer_listener *listener)
{
    if (listener == NULL)
        return;
    for (uint32_t i = 0; i < PEER_LISTENER_CONNS_MAX; i++) {
        if (listener->inbounds[i].readable != NULL)
            end(&listener->inbounds[i]);
    }
    loop_event_free(listener->accepting);
    loop_event_free(listener->again);
    if (listener->fd >= 0)
        (void)close(listener->fd);
    free(listener->read);
    free(listener);
}

uint16_t peer_listener_port(const struct peer_listener *listener)
{
    return listener->port;
}
