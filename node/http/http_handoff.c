/* Passing of requests from the worker threads to the handler's thread, and of responses back. */
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/base/loop.h"
#include "node/http/http_workers.h"

/* How long the front waits for the workers to collect copied responses. */
#define COPIED_WAIT_US 1000
#define COPIED_POLL_US 100

#define CACHE_LINE_BYTES          64
#define PREPARED_BYTES_PREFETCHED 448

/* A response on its way to the worker, in one allocation with its texts and its body. */
struct http_copy {
    struct http_answer answer;
    struct http_shared shared;
    size_t bytes;
    char data[];
};

/* A detached connection on its way to the front. */
struct stream_mail {
    struct mail mail; /* first */
    http_stream_fn *detached;
    void *context;
    bool has_stream;
    struct http_stream stream;
};

static struct http_connection *connection_of_mail(struct mail *mail)
{
    return (struct http_connection *)(void *)((char *)mail -
                                              offsetof(struct http_connection, mail));
}

static struct http_connection *connection_of_turn(struct http_seat *turn)
{
    return (struct http_connection *)(void *)((char *)turn -
                                              offsetof(struct http_connection, turn));
}

/* Ends the request for the handler, and has the worker call `open`. */
static void send_back(struct http_connection *connection, void (*open)(struct mail *mail))
{
    http_server_update_time(connection->front);
    http_request_count_answer(&connection->request);
    http_request_release(&connection->request);
    connection->mail.open = open;
    mail_send(connection->worker->from_front, &connection->mail);
}

/* On the worker: reclaims the request, and the response if one was copied. */
static struct http_copy *reclaim_request(struct http_connection *connection)
{
    struct http_copy *copy = connection->copy;
    connection->away = false;
    connection->copy = NULL;
    connection->request.received_us = 0; /* the front has counted the answer */
    return copy;
}

/* --- Requests --------------------------------------------------------------------------------- */

static void prefetch(const void *data, size_t bytes)
{
    for (size_t at = 0; at < bytes; at += CACHE_LINE_BYTES)
        __builtin_prefetch((const char *)data + at, 1);
}

/* On the front. The request is in another core's cache, and a batch's misses can overlap. */
static void on_request(struct mail *mail)
{
    struct http_connection *connection = connection_of_mail(mail);
    struct http_server *front = connection->front;
    prefetch(connection, offsetof(struct http_connection, request.head.fields) + CACHE_LINE_BYTES);
    if (connection->request.prepared != NULL)
        prefetch(connection->request.prepared, PREPARED_BYTES_PREFETCHED);
    if (front->slots.ready == 0)
        loop_timer_now(front->workers->serve);
    http_slots_queue(&front->slots, &connection->turn);
}

void http_handoff_request(struct http_request *request, void *context)
{
    const struct http_worker *worker = context;
    struct http_connection *connection = request->connection;
    const struct http_server *front = connection->front;
    if (front->prepare != NULL && http_limits_allow_preparing(connection->server)) {
        request->prepared = front->prepare(request, worker->index, front->prepare_context);
        http_limits_count(connection);
    }
    connection->away = true;
    connection->turn.slot = connection->seat.slot;
    connection->mail.open = on_request;
    mail_send(worker->to_front, &connection->mail);
}

/* On the worker. */
static void on_unhandled(struct mail *mail)
{
    struct http_connection *connection = connection_of_mail(mail);
    (void)reclaim_request(connection);
    http_connection_free(connection);
}

/* As without workers, a request whose connection closed before its turn is not handled. */
static void dispatch(struct http_connection *connection)
{
    const struct http_server *front = connection->front;
    if (connection->fd >= 0)
        front->handle(&connection->request, front->context);
    else
        send_back(connection, on_unhandled);
}

/* Clients take turns here as they do on each worker, within the same time slice. */
void http_handoff_serve(void *context)
{
    struct http_workers *workers = context;
    struct http_server *front = workers->front;
    http_server_update_time(front);
    const uint64_t until_us = front->now_us + HTTP_PORTION_US;
    while (front->slots.ready > 0 && front->now_us < until_us) {
        if (workers->copied_bytes >= HTTP_COPIED_BYTES_MAX) {
            loop_timer_after(workers->serve, COPIED_WAIT_US);
            return;
        }
        const uint64_t began_us = front->now_us;
        dispatch(connection_of_turn(http_slots_next(&front->slots)));
        http_server_update_time(front);
        http_slots_charge(&front->slots, front->now_us - began_us, HTTP_PORTION_US);
    }
    if (front->slots.ready > 0)
        loop_timer_now(workers->serve);
}

/* --- Responses, on the front ------------------------------------------------------------------ */

static size_t text_bytes(const char *text)
{
    return text != NULL ? strlen(text) + 1 : 0;
}

/* Returns the copy, or NULL for NULL. */
static const char *copy_text(char **at, const char *text)
{
    char *copy = *at;
    if (text == NULL)
        return NULL;
    *at = stpcpy(copy, text) + 1;
    return copy;
}

static size_t copy_bytes(const struct http_answer *answer, size_t body_bytes)
{
    size_t bytes = sizeof(struct http_copy) + answer->headers_count * sizeof(struct http_header) +
                   text_bytes(answer->content_type) + text_bytes(answer->lines) + body_bytes;
    for (size_t i = 0; i < answer->headers_count; i++)
        bytes += text_bytes(answer->headers[i].name) + text_bytes(answer->headers[i].value);
    return bytes;
}

/* Returns NULL if out of memory. */
static struct http_copy *copy_answer(const struct http_answer *answer)
{
    static_assert(offsetof(struct http_copy, data) % alignof(struct http_header) == 0,
                  "the headers come first in `data`");
    const size_t body_bytes = answer->shared == NULL ? answer->body_bytes : 0;
    const size_t bytes = copy_bytes(answer, body_bytes);
    struct http_copy *copy = malloc(bytes);
    if (copy == NULL)
        return NULL;
    struct http_header *headers = (struct http_header *)(void *)copy->data;
    char *at = (char *)(headers + answer->headers_count);
    copy->bytes = bytes;
    copy->answer = *answer;
    copy->answer.headers = headers;
    copy->answer.content_type = copy_text(&at, answer->content_type);
    copy->answer.lines = copy_text(&at, answer->lines);
    for (size_t i = 0; i < answer->headers_count; i++) {
        headers[i].name = copy_text(&at, answer->headers[i].name);
        headers[i].value = copy_text(&at, answer->headers[i].value);
    }
    if (body_bytes > 0)
        copy->answer.body = memcpy(at, answer->body, body_bytes);
    if (answer->shared != NULL) {
        copy->shared = *answer->shared;
        copy->answer.shared = &copy->shared;
        copy->shared.share(copy->shared.context);
    }
    return copy;
}

/* Replies to held requests can come in a burst, within one callback. The front then blocks while
 * the workers send or evict, which without workers it would do itself. They never wait for it. */
static void await_room(const struct http_workers *workers)
{
    while (workers->copied_bytes >= HTTP_COPIED_BYTES_LIMIT && !workers->joined) {
        for (unsigned i = 0; i < workers->count; i++)
            mail_sender_flush(workers->list[i].from_front);
        (void)usleep(COPIED_POLL_US);
    }
}

/* Must precede the release of the request, which may free what `answer` points to. */
static void attach_answer(struct http_connection *connection, const struct http_answer *answer)
{
    await_room(connection->front->workers);
    connection->copy = copy_answer(answer);
    if (connection->copy != NULL)
        connection->front->workers->copied_bytes += connection->copy->bytes;
}

/* --- Responses, on the worker ----------------------------------------------------------------- */

static void free_copy(struct http_workers *workers, struct http_copy *copy)
{
    if (copy == NULL)
        return;
    if (copy->answer.shared != NULL)
        copy->shared.release(copy->shared.context);
    workers->copied_bytes -= copy->bytes;
    free(copy);
}

/* If the front ran out of memory, a bare 500 is better than no response. */
static const struct http_answer no_memory = {.status = 500};

static void on_answer(struct mail *mail)
{
    struct http_connection *connection = connection_of_mail(mail);
    struct http_workers *workers = connection->worker->all;
    struct http_copy *copy = reclaim_request(connection);
    http_reply(&connection->request, copy != NULL ? &copy->answer : &no_memory);
    free_copy(workers, copy);
}

void http_handoff_reply(struct http_request *request, const struct http_answer *answer)
{
    attach_answer(request->connection, answer);
    send_back(request->connection, on_answer);
}

static void on_prepared_answer(struct mail *mail)
{
    struct http_connection *connection = connection_of_mail(mail);
    (void)reclaim_request(connection);
    http_reply_prepared(&connection->request);
}

void http_handoff_reply_prepared(struct http_request *request)
{
    send_back(request->connection, on_prepared_answer);
}

static void on_read_body(struct mail *mail)
{
    struct http_connection *connection = connection_of_mail(mail);
    (void)reclaim_request(connection);
    http_input_read_upload(connection);
}

void http_handoff_read_body(struct http_request *request)
{
    send_back(request->connection, on_read_body);
}

/* --- Streams ---------------------------------------------------------------------------------- */

/* On the front. */
static void on_stream(struct mail *mail)
{
    struct stream_mail *returned = (struct stream_mail *)mail;
    returned->detached(returned->context, returned->has_stream ? &returned->stream : NULL);
    free(returned);
}

static void keep_stream(void *context, struct http_stream *stream)
{
    struct stream_mail *returned = context;
    returned->has_stream = stream != NULL;
    if (stream != NULL)
        returned->stream = *stream;
}

/* On the worker. */
static void on_stream_head(struct mail *mail)
{
    struct http_connection *connection = connection_of_mail(mail);
    const struct http_worker *worker = connection->worker;
    struct stream_mail *returned = connection->stream_mail;
    struct http_copy *copy = reclaim_request(connection);
    if (copy != NULL)
        http_reply_stream(&connection->request, &copy->answer, keep_stream, returned);
    else
        http_reply(&connection->request, &no_memory);
    free_copy(worker->all, copy);
    mail_send(worker->to_front, &returned->mail);
}

void http_handoff_reply_stream(struct http_request *request, const struct http_answer *answer,
                               http_stream_fn *detached, void *context)
{
    struct stream_mail *returned = malloc(sizeof *returned);
    if (returned == NULL) {
        http_reply(request, &no_memory);
        detached(context, NULL);
        return;
    }
    *returned =
        (struct stream_mail){.mail.open = on_stream, .detached = detached, .context = context};
    request->connection->stream_mail = returned;
    attach_answer(request->connection, answer);
    send_back(request->connection, on_stream_head);
}
