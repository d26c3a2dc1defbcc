/* Requests forwarded by other nodes. Each gets a socketless connection, so handlers see no
 * difference and a graceful stop waits for them. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/http/http_connection.h"

bool http_request_is_inside(const struct http_request *request)
{
    return request->connection->inside != NULL;
}

void http_inside_answer(const struct http_connection *connection, const struct iovec *parts,
                        size_t parts_count)
{
    const bool with_body = parts_count > 1;
    connection->inside(connection->inside_context, parts[0].iov_base, parts[0].iov_len,
                       with_body ? parts[1].iov_base : NULL, with_body ? parts[1].iov_len : 0);
}

/* The message must be complete, with nothing after it. */
static bool read_message(struct http_connection *connection, size_t bytes)
{
    struct http_head *head = &connection->request.head;
    const size_t head_max =
        bytes < HTTP_HEADER_BYTES_LIMIT ? bytes : (size_t)HTTP_HEADER_BYTES_LIMIT;
    size_t head_bytes = 0;
    if (http_head_scan(&connection->scan, connection->message, head_max, &head_bytes) !=
            STATUS_OK ||
        http_head_parse(head, connection->message, head_bytes) != NULL)
        return false;
    connection->head_bytes = head_bytes;
    connection->body_bytes = bytes - head_bytes;
    return !head->chunked && head->content_length == connection->body_bytes;
}

static struct http_connection *new_connection(struct http_server *server, const char *text,
                                              size_t bytes)
{
    char *message = malloc(bytes + 1);
    struct http_connection *connection = message != NULL ? http_connection_new(server) : NULL;
    if (connection == NULL) {
        free(message);
        return NULL;
    }
    memcpy(message, text, bytes);
    message[bytes] = '\0';
    connection->message = message;
    connection->message_capacity = bytes + 1;
    return connection;
}

enum status http_server_handle_inside(struct http_server *server, const char *text, size_t bytes,
                                      http_inside_fn *answered, void *context)
{
    CHECK(answered != NULL);
    struct http_connection *connection = new_connection(server, text, bytes);
    if (connection == NULL)
        return STATUS_NO_MEMORY;
    if (!read_message(connection, bytes)) {
        http_connection_free(connection);
        return STATUS_INVALID;
    }
    http_server_update_time(server);
    connection->inside = answered;
    connection->inside_context = context;
    connection->begun = true;
    connection->request.terms =
        (struct http_terms){.body_bytes_max = server->settings.body_bytes_max, .privileged = true};
    connection->request.received_us = server->now_us;
    server->counters.requests++;
    http_connection_move(connection, HTTP_HANDLING_STATE);
    server->handle(&connection->request, server->context);
    return STATUS_OK;
}
