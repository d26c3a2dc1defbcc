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

/* Without this limit the kernel buffers megabytes per stalled reader. Linux doubles the value. */
#define SOCKET_BYTES (128 << 10)

/* Readers have no reason to send data. One that sends more than this is disconnected. */
#define RECEIVED_BYTES_MAX ((size_t)64 << 10)

/* --- Closing */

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
    reader->report_status(reader, news);
}

/* --- Sending ---------------------------------------------------------------------------------- */

enum reader_write_result {
    WRITTEN, /* *ret_bytes were written, at least 1 */
    BLOCKED, /* the write would block */
    BROKEN,
};

static enum reader_write_result write_plain(const struct feed_reader *reader, const char *data,
                                            size_t bytes, size_t *ret_bytes)
{
    const ssize_t sent = send(reader->stream.fd, data, bytes, MSG_NOSIGNAL | MSG_DONTWAIT);
    if (sent > 0) {
        *ret_bytes = (size_t)sent;
        return WRITTEN;
    }
    return errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR ? BLOCKED : BROKEN;
}

/* OpenSSL requires a blocked write to be retried with the same data, which the buffer retains. */
static enum reader_write_result write_secure(const struct feed_reader *reader, const char *data,
                                             size_t bytes, size_t *ret_bytes)
{
    SSL *ssl = reader->stream.ssl;
    ERR_clear_error();
    const int sent = SSL_write(ssl, data, bytes < INT_MAX ? (int)bytes : INT_MAX);
    const int error = sent > 0 ? SSL_ERROR_NONE : SSL_get_error(ssl, sent);
    ERR_clear_error();
    if (sent > 0) {
        *ret_bytes = (size_t)sent;
        return WRITTEN;
    }
    return error == SSL_ERROR_WANT_WRITE || error == SSL_ERROR_WANT_READ ? BLOCKED : BROKEN;
}

/* Writes as much as the socket accepts. Returns BLOCKED if some is left. */
static enum reader_write_result write_all(const struct feed_reader *reader,
                                          struct bundle_span *left)
{
    enum reader_write_result result = WRITTEN;
    while (left->bytes > 0 && result == WRITTEN) {
        size_t bytes = 0;
        result = reader->stream.ssl != NULL ? write_secure(reader, left->data, left->bytes, &bytes)
                                            : write_plain(reader, left->data, left->bytes, &bytes);
        left->data += bytes;
        left->bytes -= bytes;
        (void)atomic_fetch_add_explicit(reader->sent_bytes, bytes, memory_order_relaxed);
    }
    return result;
}

static size_t waiting_bytes(const struct feed_reader *reader)
{
    return reader->waiting != NULL ? evbuffer_get_length(reader->waiting) : 0;
}

static void report_ready(struct feed_reader *reader)
{
    if (!reader->owes_ready || waiting_bytes(reader) > 0)
        return;
    reader->owes_ready = false;
    reader->report_status(reader, READER_READY);
}

static void on_writable(evutil_socket_t fd, short what, void *context)
{
    struct feed_reader *reader = context;
    struct evbuffer_iovec vector;
    enum reader_write_result result = WRITTEN;
    (void)fd;
    (void)what;
    while (result == WRITTEN && evbuffer_peek(reader->waiting, -1, NULL, &vector, 1) > 0) {
        struct bundle_span left = {vector.iov_base, vector.iov_len};
        result = write_all(reader, &left);
        (void)evbuffer_drain(reader->waiting, vector.iov_len - left.bytes);
    }
    if (result == BROKEN)
        finish(reader, READER_LEFT);
    else if (result == BLOCKED)
        (void)event_add(&reader->writable, NULL);
    else
        report_ready(reader);
}

static void release_bundle(const void *data, size_t bytes, void *context)
{
    (void)data;
    (void)bytes;
    bundle_release(context);
}

/* Buffers the rest of the bundle. Returns false if out of memory. */
static bool keep(struct feed_reader *reader, const struct bundle_span *left, struct bundle *bundle)
{
    if (reader->waiting == NULL)
        reader->waiting = evbuffer_new();
    if (reader->waiting == NULL)
        return false;
    if (evbuffer_add_reference(reader->waiting, left->data, left->bytes, release_bundle,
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
    const enum reader_write_result result = waiting > 0 ? BLOCKED : write_all(reader, &left);
    if (result == BROKEN)
        finish(reader, READER_LEFT);
    else if (left.bytes > 0 && !keep(reader, &left, bundle))
        finish(reader, READER_CUT);
}

void reader_await(struct feed_reader *reader)
{
    if (reader_is_over(reader))
        return;
    reader->owes_ready = true;
    report_ready(reader);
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

/* --- Receiving */

/* Returns the bytes read, 0 if the read would block, or -1 if the connection is closed. */
static int receive_secure(SSL *ssl, char *data, int bytes)
{
    ERR_clear_error();
    const int received = SSL_read(ssl, data, bytes);
    const int error = received > 0 ? SSL_ERROR_NONE : SSL_get_error(ssl, received);
    ERR_clear_error();
    if (received > 0)
        return received;
    return error == SSL_ERROR_WANT_READ || error == SSL_ERROR_WANT_WRITE ? 0 : -1;
}

static int receive_plain(int fd, char *data, size_t bytes)
{
    const ssize_t received = recv(fd, data, bytes, MSG_DONTWAIT);
    if (received > 0)
        return (int)received;
    return received < 0 && (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR) ? 0 : -1;
}

static void on_readable(evutil_socket_t fd, short what, void *context)
{
    struct feed_reader *reader = context;
    char data[4096];
    (void)what;
    const int received = reader->stream.ssl != NULL
                             ? receive_secure(reader->stream.ssl, data, (int)sizeof data)
                             : receive_plain(fd, data, sizeof data);
    if (received > 0)
        reader->received_bytes += (size_t)received;
    if (received < 0 || reader->received_bytes > RECEIVED_BYTES_MAX)
        finish(reader, READER_LEFT);
}

/* --- Starting */

static void free_first(const void *data, size_t bytes, void *context)
{
    (void)data;
    (void)bytes;
    free(context);
}

/* Sends the response head and any unsent bytes before it. They are not copied, because OpenSSL may
 * already have been given the first of them. */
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
