#include "node/peers/line.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "node/peers/endpoint.h"
#include "node/peers/reception.h"
#include "node/peers/sp.h"

/* Room for a message is kept up to this; what a longer one took is given back. */
#define ROOM_KEPT ((size_t)64 << 10)

/* A peer says next to nothing on a line. */
#define HEARD_BYTES_MAX 256

struct line {
    struct event_base *base;
    loop_fn *changed;
    void *context;
    enum line_state state;
    int fd;
    int error;
    struct reception_notices notices;
    struct sp_stream heard;
    struct loop_event *readable; /* NULL before the connection */
    struct loop_event *writable;
    struct loop_event *soon; /* `changed` is to be called */
    uint8_t *room;
    size_t capacity;
    size_t sent, bytes; /* of what is in the room; equal: nothing */
};

static void end(struct line *line, int error)
{
    line->state = LINE_ENDED;
    line->error = error != 0 ? error : ECONNRESET;
    loop_event_free(line->readable);
    loop_event_free(line->writable);
    line->readable = NULL;
    line->writable = NULL;
}

/* --- Out -------------------------------------------------------------------------------------- */

/* Writes what the kernel takes; when it takes more, on_writable goes on. */
static void write_on(struct line *line)
{
    while (line->sent < line->bytes) {
        const ssize_t sent =
            send(line->fd, line->room + line->sent, line->bytes - line->sent, MSG_NOSIGNAL);
        if (sent < 0 && errno == EINTR)
            continue;
        if (sent < 0 && (errno == EAGAIN || errno == EWOULDBLOCK)) {
            loop_event_resume(line->writable);
            return;
        }
        if (sent < 0) {
            end(line, errno);
            return;
        }
        line->sent += (size_t)sent;
    }
    line->sent = 0;
    line->bytes = 0;
    if (line->capacity <= ROOM_KEPT)
        return;
    free(line->room);
    line->room = NULL;
    line->capacity = 0;
}

bool line_idle(const struct line *line)
{
    return line->state == LINE_UP && line->bytes == 0;
}

uint8_t *line_room(struct line *line, size_t bytes)
{
    CHECK(line_idle(line));
    const size_t wanted = SP_LENGTH_BYTES + bytes;
    if (wanted > line->capacity) {
        free(line->room);
        line->room = malloc(wanted);
        line->capacity = line->room != NULL ? wanted : 0;
        if (line->room == NULL)
            return NULL;
    }
    return line->room + SP_LENGTH_BYTES;
}

void line_send(struct line *line, size_t bytes)
{
    CHECK(line_idle(line));
    CHECK(line->capacity >= SP_LENGTH_BYTES + bytes);
    sp_measure(line->room, bytes);
    line->bytes = SP_LENGTH_BYTES + bytes;
    write_on(line);
    if (line->state == LINE_ENDED)
        loop_timer_now(line->soon);
}

/* --- In --------------------------------------------------------------------------------------- */

static void hear(struct line *line, struct sp_bytes read)
{
    struct sp_bytes message;
    while (true) {
        switch (sp_next(&line->heard, &read, &message)) {
        case SP_WAITS:
            return;
        case SP_GREETED:
            line->state = LINE_UP;
            break;
        case SP_MESSAGE:
            reception_read_notice(&line->notices, message.data, message.bytes);
            break;
        case SP_BROKEN:
            end(line, EPROTO);
            return;
        case SP_NO_MEMORY:
            end(line, ENOMEM);
            return;
        }
    }
}

static void on_readable(void *context)
{
    struct line *line = context;
    uint8_t read[HEARD_BYTES_MAX];
    const enum line_state before = line->state;
    const ssize_t bytes = recv(line->fd, read, sizeof read, 0);
    if (bytes < 0 && (errno == EINTR || errno == EAGAIN || errno == EWOULDBLOCK))
        return;
    if (bytes <= 0)
        end(line, bytes < 0 ? errno : 0);
    else
        hear(line, (struct sp_bytes){read, (size_t)bytes});
    if (line->state != before)
        line->changed(line->context);
}

/* --- Life ------------------------------------------------------------------------------------- */

static int take_error(int fd)
{
    int error = 0;
    socklen_t bytes = sizeof error;
    return getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &bytes) == 0 ? error : errno;
}

static void greet(struct line *line)
{
    uint8_t greeting[SP_GREETING_BYTES];
    line->readable = loop_reader_new(line->base, line->fd, LOOP_URGENT, on_readable, line);
    if (line->readable == NULL) {
        end(line, ENOMEM);
        return;
    }
    sp_greet(greeting, SP_PUSH);
    /* The kernel takes eight bytes on any connection that was just made. */
    if (send(line->fd, greeting, sizeof greeting, MSG_NOSIGNAL) == (ssize_t)sizeof greeting)
        line->state = LINE_GREETING;
    else
        end(line, errno);
}

static void on_writable(void *context)
{
    struct line *line = context;
    if (line->state == LINE_CONNECTING) {
        const int error = take_error(line->fd);
        if (error == 0)
            greet(line);
        else
            end(line, error);
    } else {
        write_on(line);
    }
    if (line->state == LINE_ENDED || line_idle(line))
        line->changed(line->context);
}

static void on_soon(void *context)
{
    struct line *line = context;
    line->changed(line->context);
}

static void begin(struct line *line, const char *endpoint)
{
    struct sockaddr_storage address;
    const socklen_t bytes = endpoint_read(endpoint, &address);
    line->fd = bytes > 0 ? endpoint_socket(&address) : -1;
    if (line->fd < 0) {
        end(line, bytes > 0 ? errno : ENOMEM);
        return;
    }
    if (connect(line->fd, (const struct sockaddr *)&address, bytes) != 0 && errno != EINPROGRESS) {
        end(line, errno);
        return;
    }
    line->writable = loop_writer_new(line->base, line->fd, on_writable, line);
    if (line->writable == NULL)
        end(line, ENOMEM);
}

struct line *line_dial(struct event_base *base, const char *endpoint, loop_fn *changed,
                       void *context)
{
    struct line *line = calloc(1, sizeof *line);
    if (line == NULL)
        return NULL;
    *line = (struct line){.base = base, .changed = changed, .context = context, .fd = -1};
    line->heard = (struct sp_stream){.socket = SP_PULL, .message_bytes_max = HEARD_BYTES_MAX};
    line->soon = loop_timer_new(base, LOOP_URGENT, on_soon, line);
    if (line->soon == NULL) {
        free(line);
        return NULL;
    }
    begin(line, endpoint);
    if (line->state == LINE_ENDED)
        loop_timer_now(line->soon);
    return line;
}

void line_hang_up(struct line *line)
{
    if (line == NULL)
        return;
    loop_event_free(line->readable);
    loop_event_free(line->writable);
    loop_event_free(line->soon);
    if (line->fd >= 0)
        (void)close(line->fd);
    sp_stream_fini(&line->heard);
    free(line->room);
    free(line);
}

enum line_state line_state(const struct line *line)
{
    return line->state;
}

int line_error(const struct line *line)
{
    return line->error;
}

uint64_t line_node(const struct line *line)
{
    return line->notices.node;
}

uint64_t line_boot(const struct line *line)
{
    return line->notices.boot;
}
