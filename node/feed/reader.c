#include "node/feed/reader.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/uio.h>

#include <event2/buffer.h>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include "cluster/base/check.h"

/* Left to itself, the kernel would keep megabytes for a reader that has fallen asleep. It takes
 * twice what it is told. */
#define SOCKET_BYTES (128 << 10)

/* A reader has nothing to say but that it goes. */
#define HEARD_BYTES_MAX ((size_t)64 << 10)

/* --- The end ---------------------------------------------------------------------------------- */

static void hang_up(struct feed_reader *reader)
{
    (void)event_del(&reader->readable);
    (void)event_del(&reader->writable);
    if (reader->waiting != NULL)
        evbuffer_free(reader->waiting);
    reader->waiting = NULL;
    http_stream_close(&reader->stream);
}

static void finish(struct feed_reader *reader, enum reader_news news)
{
    hang_up(reader);
    reader->tell(reader, news);
}

/* --- Sending ---------------------------------------------------------------------------------- */

enum reader_taken {
    TAKEN,   /* *ret_bytes of it, 1 or more */
    BLOCKED, /* nothing, for now */
    BROKEN,
};

static enum reader_taken write_plain(const struct feed_reader *reader, const char *data,
                                     size_t bytes, size_t *ret_bytes)
{
    const ssize_t sent = send(reader->stream.fd, data, bytes, MSG_NOSIGNAL | MSG_DONTWAIT);
    if (sent > 0) {
        *ret_bytes = (size_t)sent;
        return TAKEN;
    }
    return errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR ? BLOCKED : BROKEN;
}

/* What is not taken must come again as it was, and does: it lies where it lay. */
static enum reader_taken write_secure(const struct feed_reader *reader, const char *data,
                                      size_t bytes, size_t *ret_bytes)
{
    SSL *ssl = reader->stream.ssl;
    ERR_clear_error();
    const int sent = SSL_write(ssl, data, bytes < INT_MAX ? (int)bytes : INT_MAX);
    const int error = sent > 0 ? SSL_ERROR_NONE : SSL_get_error(ssl, sent);
    ERR_clear_error();
    if (sent > 0) {
        *ret_bytes = (size_t)sent;
        return TAKEN;
    }
    return error == SSL_ERROR_WANT_WRITE || error == SSL_ERROR_WANT_READ ? BLOCKED : BROKEN;
}

/* As much as the socket takes; BLOCKED: that was not all. */
static enum reader_taken write_all(const struct feed_reader *reader, struct bundle_span *left)
{
    enum reader_taken taken = TAKEN;
    while (left->bytes > 0 && taken == TAKEN) {
        size_t bytes = 0;
        taken = reader->stream.ssl != NULL ? write_secure(reader, left->data, left->bytes, &bytes)
                                           : write_plain(reader, left->data, left->bytes, &bytes);
        left->data += bytes;
        left->bytes -= bytes;
        (void)atomic_fetch_add_explicit(reader->sent_bytes, bytes, memory_order_relaxed);
    }
    return taken;
}

static size_t waiting_bytes(const struct feed_reader *reader)
{
    return reader->waiting != NULL ? evbuffer_get_length(reader->waiting) : 0;
}

static void tell_ready(struct feed_reader *reader)
{
    if (!reader->owes_ready || waiting_bytes(reader) > 0)
        return;
    reader->owes_ready = false;
    reader->tell(reader, READER_READY);
}

static void on_writable(evutil_socket_t fd, short what, void *context)
{
    struct feed_reader *reader = context;
    struct evbuffer_iovec vector;
    enum reader_taken taken = TAKEN;
    (void)fd;
    (void)what;
    while (taken == TAKEN && evbuffer_peek(reader->waiting, -1, NULL, &vector, 1) > 0) {
        struct bundle_span left = {vector.iov_base, vector.iov_len};
        taken = write_all(reader, &left);
        (void)evbuffer_drain(reader->waiting, vector.iov_len - left.bytes);
    }
    if (taken == BROKEN)
        finish(reader, READER_LEFT);
    else if (taken == BLOCKED)
        (void)event_add(&reader->writable, NULL);
    else
        tell_ready(reader);
}

static void let_go(const void *data, size_t bytes, void *context)
{
    (void)data;
    (void)bytes;
    bundle_release(context);
}

/* False: no memory. */
static bool keep(struct feed_reader *reader, const struct bundle_span *left, struct bundle *bundle)
{
    if (reader->waiting == NULL)
        reader->waiting = evbuffer_new();
    if (reader->waiting == NULL)
        return false;
    if (evbuffer_add_reference(reader->waiting, left->data, left->bytes, let_go,
                               bundle_share(bundle)) != 0) {
        bundle_release(bundle);
        return false;
    }
    return event_add(&reader->writable, NULL) == 0;
}

void reader_send(struct feed_reader *reader, struct bundle *bundle)
{
    if (reader_is_over(reader))
        return;
    struct bundle_span left = bundle_span(bundle, reader->stream.chunked);
    const size_t waiting = waiting_bytes(reader);
    if (waiting > 0 && waiting + left.bytes > READER_BYTES_MAX) {
        finish(reader, READER_CUT);
        return;
    }
    const enum reader_taken taken = waiting > 0 ? BLOCKED : write_all(reader, &left);
    if (taken == BROKEN)
        finish(reader, READER_LEFT);
    else if (left.bytes > 0 && !keep(reader, &left, bundle))
        finish(reader, READER_CUT);
}

void reader_await(struct feed_reader *reader)
{
    if (reader_is_over(reader))
        return;
    reader->owes_ready = true;
    tell_ready(reader);
}

void reader_end(struct feed_reader *reader)
{
    static const char last[] = "0\r\n\r\n";
    struct bundle_span left = {last, sizeof last - 1};
    if (reader_is_over(reader))
        return;
    if (reader->stream.chunked && waiting_bytes(reader) == 0)
        (void)write_all(reader, &left);
    hang_up(reader);
}

/* --- Listening -------------------------------------------------------------------------------- */

/* 0: nothing now; below 0: nothing any more. */
static int hear_secure(SSL *ssl, char *data, int bytes)
{
    ERR_clear_error();
    const int heard = SSL_read(ssl, data, bytes);
    const int error = heard > 0 ? SSL_ERROR_NONE : SSL_get_error(ssl, heard);
    ERR_clear_error();
    if (heard > 0)
        return heard;
    return error == SSL_ERROR_WANT_READ || error == SSL_ERROR_WANT_WRITE ? 0 : -1;
}

static int hear_plain(int fd, char *data, size_t bytes)
{
    const ssize_t heard = recv(fd, data, bytes, MSG_DONTWAIT);
    if (heard > 0)
        return (int)heard;
    return heard < 0 && (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR) ? 0 : -1;
}

static void on_readable(evutil_socket_t fd, short what, void *context)
{
    struct feed_reader *reader = context;
    char data[4096];
    (void)what;
    const int heard = reader->stream.ssl != NULL
                          ? hear_secure(reader->stream.ssl, data, (int)sizeof data)
                          : hear_plain(fd, data, sizeof data);
    if (heard > 0)
        reader->heard_bytes += (size_t)heard;
    if (heard < 0 || reader->heard_bytes > HEARD_BYTES_MAX)
        finish(reader, READER_LEFT);
}

/* --- The beginning ---------------------------------------------------------------------------- */

static void free_first(const void *data, size_t bytes, void *context)
{
    (void)data;
    (void)bytes;
    free(context);
}

/* The head, which is small, and what was unsent before it. It waits where it is: OpenSSL may have
 * been given its first bytes already. */
static bool send_first(struct feed_reader *reader)
{
    char *first = reader->stream.first;
    reader->waiting = evbuffer_new();
    if (reader->waiting == NULL ||
        evbuffer_add_reference(reader->waiting, first, reader->stream.first_bytes, free_first,
                               first) != 0)
        return false;
    reader->stream.first = NULL;
    on_writable(reader->stream.fd, EV_WRITE, reader);
    return true;
}

void reader_begin(struct feed_reader *reader, struct event_base *base)
{
    const int fd = reader->stream.fd;
    const int bytes = SOCKET_BYTES;
    CHECK(fd >= 0);
    (void)setsockopt(fd, SOL_SOCKET, SO_SNDBUF, &bytes, sizeof bytes);
    if (reader->stream.ssl != NULL)
        (void)SSL_set_mode(reader->stream.ssl,
                           SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
    int failed =
        event_assign(&reader->readable, base, fd, EV_READ | EV_PERSIST, on_readable, reader);
    failed |= event_assign(&reader->writable, base, fd, EV_WRITE, on_writable, reader);
    CHECK(failed == 0);
    if (event_add(&reader->readable, NULL) != 0 || !send_first(reader))
        finish(reader, READER_CUT);
}
