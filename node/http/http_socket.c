/* Plain connections read their socket directly, because libevent would query the available size
 * before each read. libevent still writes whatever the socket does not accept at once. */
#include <errno.h>
#include <sys/socket.h>

#include <event2/bufferevent.h>

#include "node/http/http_connection.h"

/* Bytes per read; the rest waits for the next loop iteration. */
#define READ_BYTES 16384

static void on_readable(evutil_socket_t fd, short what, void *context)
{
    struct http_connection *connection = context;
    char data[READ_BYTES];
    (void)what;
    const ssize_t got = recv(fd, data, sizeof data, MSG_DONTWAIT);
    if (got < 0 && (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR))
        return;
    if (got == 0) {
        (void)event_del(connection->readable);
        http_connection_end(connection);
        return;
    }
    if (got < 0 || !http_received_add(&connection->received, data, (size_t)got))
        http_connection_break(connection);
    else
        http_connection_on_input(connection);
}

struct bufferevent *http_socket_stream(struct http_connection *connection)
{
    const struct http_server *server = connection->server;
    const int priority = server->settings.priority;
    struct bufferevent *stream = bufferevent_socket_new(server->base, connection->fd, 0);
    if (stream == NULL)
        return NULL;
    connection->readable =
        event_new(server->base, connection->fd, EV_READ | EV_PERSIST, on_readable, connection);
    if (connection->readable != NULL &&
        (priority < 0 || event_priority_set(connection->readable, priority) == 0))
        return stream;
    bufferevent_free(stream);
    return NULL;
}

bool http_socket_set_reading(const struct http_connection *connection, bool on)
{
    return (on ? event_add(connection->readable, NULL) : event_del(connection->readable)) == 0;
}

void http_socket_close(struct http_connection *connection)
{
    if (connection->readable != NULL)
        event_free(connection->readable);
    connection->readable = NULL;
}
