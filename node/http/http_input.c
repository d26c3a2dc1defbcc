/* Parsing of a connection's input into requests, and rejection of malformed ones. */
#include "node/http/http_connection.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

/* Enough for most requests. A larger buffer is freed after the response, so that idle connections
 * stay small. */
#define MESSAGE_BYTES      1024
#define MESSAGE_BYTES_KEPT HTTP_BUFFER_BYTES_FREE
/* Limit on input discarded after a rejection. */
#define DROPPED_BYTES_MAX (UINT64_C(8) << 20)

static const struct http_fault bad_lines = {
    400, "malformed_request", "a line of the head is folded or does not end with CR LF"};
static const struct http_fault bad_chunks = {400, "malformed_chunks",
                                             "the chunked body is malformed"};
static const struct http_fault long_head = {431, "headers_too_large",
                                            "the request line and headers are too large"};
static const struct http_fault long_trailer = {431, "headers_too_large",
                                               "the trailers or chunk extensions are too large"};
static const struct http_fault too_many_connections = {503, "too_many_connections",
                                                       "there are too many connections"};
static const struct http_fault misplaced = {400, "malformed_request",
                                            "this port serves HTTPS: use https://"};

size_t http_input_bytes(const struct http_connection *connection)
{
    return connection->received.to - connection->received.from;
}

/* The message: contiguous head and body, with space for a terminating zero. */

/* Returns the size that the message can reach, once its head is parsed. */
static size_t message_bytes_max(const struct http_connection *connection)
{
    const struct http_request *request = &connection->request;
    return connection->head_bytes + (request->head.chunked ? request->terms.body_bytes_max
                                                           : (size_t)request->head.content_length);
}

static bool message_reserve(struct http_connection *connection, size_t bytes)
{
    size_t capacity = connection->message_capacity;
    if (bytes + 1 <= capacity)
        return true;
    capacity = capacity > 0 ? capacity : MESSAGE_BYTES;
    while (capacity < bytes + 1)
        capacity *= 2;
    /* The buffer budget counts capacity, so a large buffer is no larger than it can need to be. */
    const size_t bytes_max = message_bytes_max(connection);
    if (capacity > MESSAGE_BYTES_KEPT && connection->head_bytes > 0 && bytes <= bytes_max &&
        capacity > bytes_max)
        capacity = bytes_max + 1;
    char *grown = realloc(connection->message, capacity);
    if (grown == NULL)
        return false;
    connection->message = grown;
    connection->message_capacity = capacity;
    return true;
}

static size_t message_bytes(const struct http_connection *connection)
{
    return connection->head_bytes + connection->body_bytes;
}

static void input_drop(struct http_connection *connection, size_t bytes)
{
    http_received_drop(&connection->received, bytes);
    connection->server->counters.bytes_in += bytes;
}

void http_input_discard(struct http_connection *connection)
{
    input_drop(connection, http_input_bytes(connection));
}

/* Moves bytes from the front of the input to the end of the body. */
static bool message_append(struct http_connection *connection, size_t bytes)
{
    const struct http_received *received = &connection->received;
    if (!message_reserve(connection, message_bytes(connection) + bytes))
        return false;
    memcpy(connection->message + message_bytes(connection), received->data + received->from, bytes);
    connection->body_bytes += bytes;
    input_drop(connection, bytes);
    return true;
}

/* Prepares for the next request, freeing a large buffer. */
void http_input_clear(struct http_connection *connection)
{
    connection->head_bytes = 0;
    connection->body_bytes = 0;
    if (connection->message_capacity > MESSAGE_BYTES_KEPT) {
        free(connection->message);
        connection->message = NULL;
        connection->message_capacity = 0;
    }
}

void http_input_give_up(struct http_connection *connection)
{
    connection->screening = false;
    connection->closing = true;
    http_connection_move(connection, HTTP_HANDLING_STATE);
}

/* The body of a request that is being answered counts as memory that cannot be evicted. Another
 * worker would evict a different client for it meanwhile. */
static void drop_body(struct http_connection *connection)
{
    if (connection->body_bytes == 0 || connection->message_capacity <= MESSAGE_BYTES_KEPT)
        return;
    char *head = realloc(connection->message, connection->head_bytes + 1);
    if (head == NULL)
        return;
    connection->message = head;
    connection->message_capacity = connection->head_bytes + 1;
    connection->body_bytes = 0;
}

enum http_step http_input_refuse(struct http_connection *connection, const struct http_fault *fault)
{
    drop_body(connection);
    connection->server->counters.malformed++;
    if (fault->status == 408)
        connection->server->counters.timeouts++;
    http_input_give_up(connection);
    http_reply_problem(&connection->request, &(struct http_problem){
                                                 .status = fault->status,
                                                 .code = fault->code,
                                                 .detail = fault->detail,
                                                 .retryable = fault->status == 408,
                                             });
    return HTTP_STEP_MORE;
}

static enum http_step refuse_long_body(struct http_connection *connection)
{
    char detail[80];
    (void)snprintf(detail, sizeof detail, "the body is too large: the limit is %zu bytes",
                   connection->request.terms.body_bytes_max);
    return http_input_refuse(connection, &(struct http_fault){413, "body_too_large", detail});
}

static enum http_step run_out_of_memory(struct http_connection *connection)
{
    http_connection_abandon(connection);
    return HTTP_STEP_WAIT;
}

static enum http_step hand_over(struct http_connection *connection)
{
    struct http_server *server = connection->server;
    if (!http_limits_admit_body(connection))
        return HTTP_STEP_MORE;
    connection->message[message_bytes(connection)] = '\0';
    connection->request.received_us = connection->arrived_us;
    connection->upload_us = 0;
    connection->served++;
    server->counters.requests++;
    http_connection_move(connection, HTTP_HANDLING_STATE);
    server->handle(&connection->request, server->context);
    return HTTP_STEP_MORE;
}

/* Sets the request's terms. Returns false if the callback has replied instead. */
static bool screen(struct http_connection *connection)
{
    struct http_server *server = connection->server;
    struct http_terms *terms = &connection->request.terms;
    *terms = (struct http_terms){.body_bytes_max = server->settings.body_bytes_max};
    const struct http_server *front = server->front;
    if (front->screen == NULL)
        return true;
    connection->screening = true;
    front->screen(&connection->request, terms, front->screen_context);
    connection->screening = false;
    CHECK(terms->upload || terms->body_bytes_max <= server->settings.body_bytes_max);
    if (connection->state != HTTP_HEAD_STATE)
        return false;
    if (terms->privileged)
        http_slots_promote(&server->slots, &connection->seat, server->now_us);
    return true;
}

/* Sends 100 Continue if the client expects it. */
static enum http_step expect_body(struct http_connection *connection)
{
    static const char go_on[] = "HTTP/1.1 100 Continue\r\n\r\n";
    const struct http_head *head = &connection->request.head;
    http_connection_move(connection, head->chunked ? HTTP_CHUNKS_STATE : HTTP_BODY_STATE);
    if (head->expects_continue && http_input_bytes(connection) == 0) {
        struct iovec part = {(char *)(uintptr_t)go_on, sizeof go_on - 1};
        if (!http_connection_send(connection, &part, 1))
            return run_out_of_memory(connection);
    }
    return HTTP_STEP_MORE;
}

/* Calls the handler with the head of an upload. */
static enum http_step offer_upload(struct http_connection *connection)
{
    struct http_server *server = connection->server;
    if (!http_limits_admit_upload(connection))
        return HTTP_STEP_MORE;
    connection->message[connection->head_bytes] = '\0';
    connection->request.received_us = connection->arrived_us;
    connection->request.awaits_body = true;
    http_input_give_up(connection);
    server->handle(&connection->request, server->context);
    return HTTP_STEP_MORE;
}

void http_input_read_upload(struct http_connection *connection)
{
    struct http_server *server = connection->server;
    http_server_update_time(server);
    connection->closing = connection->seat.reserve;
    connection->upload_us = server->now_us;
    if (connection->stream != NULL) {
        http_server_await(connection, HTTP_WAIT_REQUEST);
        (void)expect_body(connection);
    }
    if (connection->stream == NULL)
        http_connection_reap_broken(connection);
    else if (!connection->running)
        http_server_resume(connection);
}

/* Called after a valid head. */
static enum http_step start_body(struct http_connection *connection)
{
    const struct http_head *head = &connection->request.head;
    const struct http_terms *terms = &connection->request.terms;
    if (!screen(connection))
        return HTTP_STEP_MORE;
    if (terms->upload)
        connection->upload_us = connection->server->now_us;
    if (connection->seat.reserve && !terms->essential)
        return http_input_refuse(connection, &too_many_connections);
    connection->closing = connection->seat.reserve;
    if (head->content_length > terms->body_bytes_max)
        return refuse_long_body(connection);
    if (terms->upload)
        return offer_upload(connection);
    return head->chunked || head->content_length > 0 ? expect_body(connection)
                                                     : hand_over(connection);
}

/* The first bytes of a request start its timeout. */
static void begin(struct http_connection *connection)
{
    if (connection->begun)
        return;
    connection->begun = true;
    /* On a new connection it has been running since the accept. */
    if (connection->wait != HTTP_WAIT_REQUEST)
        http_server_await(connection, HTTP_WAIT_REQUEST);
}

/* Fast path: most heads match the previous one, and have the same length. */
static enum status find_end(struct http_connection *connection, const char *data, size_t size,
                            size_t *ret_bytes)
{
    const struct http_last *last = &connection->request.head.last;
    if (connection->scan.seen > 0 || !http_last_matches(last, data, size))
        return http_head_scan(&connection->scan, data, size, ret_bytes);
    *ret_bytes = last->bytes;
    return STATUS_OK;
}

enum http_step http_input_head(struct http_connection *connection)
{
    const struct http_received *received = &connection->received;
    const size_t bytes_max = connection->server->settings.header_bytes_max;
    size_t available = http_input_bytes(connection);
    if (available == 0)
        return HTTP_STEP_WAIT;
    begin(connection);
    if (connection->misplaced)
        return http_input_refuse(connection, &misplaced);
    available = available < bytes_max ? available : bytes_max;
    size_t head_bytes;
    const enum status status =
        find_end(connection, received->data + received->from, available, &head_bytes);
    if (status == STATUS_TRUNCATED)
        return available < bytes_max ? HTTP_STEP_WAIT : http_input_refuse(connection, &long_head);
    if (status != STATUS_OK)
        return http_input_refuse(connection, &bad_lines);
    if (!message_append(connection, head_bytes))
        return run_out_of_memory(connection);
    connection->head_bytes = head_bytes;
    connection->body_bytes = 0;
    struct http_head *head = &connection->request.head;
    const struct http_fault *fault = http_head_parse(head, connection->message, head_bytes);
    if (fault != NULL)
        return http_input_refuse(connection, fault);
    http_head_strip_prefix(head, connection->message, connection->server->settings.path_prefix);
    return start_body(connection);
}

enum http_step http_input_body(struct http_connection *connection)
{
    const size_t wanted = (size_t)connection->request.head.content_length - connection->body_bytes;
    const size_t available = http_input_bytes(connection);
    const size_t bytes = available < wanted ? available : wanted;
    if (bytes > 0 && !message_append(connection, bytes))
        return run_out_of_memory(connection);
    return bytes == wanted ? hand_over(connection) : HTTP_STEP_WAIT;
}

static bool append_chunk(struct http_connection *connection, const struct http_span *body)
{
    if (!message_reserve(connection, message_bytes(connection) + body->bytes))
        return false;
    memcpy(connection->message + message_bytes(connection), body->data, body->bytes);
    connection->body_bytes += body->bytes;
    return true;
}

enum http_step http_input_chunks(struct http_connection *connection)
{
    const struct http_received *received = &connection->received;
    const size_t available = http_input_bytes(connection);
    if (available == 0)
        return HTTP_STEP_WAIT;
    struct http_span span = {received->data + received->from, available};
    struct http_span body;
    const enum status status = http_chunks_take(&connection->chunks, &span, &body);
    if (status == STATUS_INVALID || status == STATUS_TOO_LARGE)
        return http_input_refuse(connection,
                                 status == STATUS_INVALID ? &bad_chunks : &long_trailer);
    if (!append_chunk(connection, &body))
        return run_out_of_memory(connection);
    input_drop(connection, available - span.bytes);
    const size_t capacity = connection->request.terms.body_bytes_max;
    if (connection->body_bytes + connection->chunks.left > capacity)
        return refuse_long_body(connection);
    return status == STATUS_OK ? hand_over(connection) : HTTP_STEP_MORE;
}

enum http_step http_input_drop(struct http_connection *connection)
{
    const size_t bytes = http_input_bytes(connection);
    if (bytes == 0)
        return HTTP_STEP_WAIT;
    connection->dropped_bytes += bytes;
    http_input_discard(connection);
    /* A client that has sent EOF may still be reading the response. */
    const bool over = connection->ended && connection->state == HTTP_LINGERING_STATE;
    if (connection->dropped_bytes > DROPPED_BYTES_MAX || over)
        http_connection_abandon(connection);
    return HTTP_STEP_WAIT;
}
