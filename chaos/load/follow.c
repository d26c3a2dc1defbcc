#include "chaos/load/follow.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include <event2/event.h>

#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/http/http_chunks.h"
#include "node/http/http_trust.h"

#define HEAD_BYTES_MAX 4096
#define LINE_BYTES_MAX ((size_t)64 << 10)
#define ID_BYTES       1024
#define READ_BYTES     65536

struct follow_client {
    struct following *all;
    uint32_t number;
    uint32_t target;
    int fd; /* -1: none */
    struct ssl_st *session;
    struct event *ready; /* socket event, or the reconnect timer while disconnected */
    char request[2048];
    size_t request_bytes, sent_bytes;
    char head[HEAD_BYTES_MAX];
    size_t head_bytes;
    bool in_body;
    struct http_chunks chunks;
    char *line; /* incomplete line, or NULL */
    size_t line_bytes;
    char id[ID_BYTES], next_id[ID_BYTES]; /* of the last message, and of the one in progress */
};

struct following {
    const struct follow_options *options;
    struct follow_report *report;
    struct event_base *base;
    struct follow_client *followers;
    struct event *interrupt, *terminate;
    FILE *record;
    void (*reading)(void);
    char buffer[READ_BYTES];
};

/* --- Stream parsing --------------------------------------------------------------------------- */

static void take_data(struct follow_client *follower, const char *data, size_t bytes)
{
    static const char state[] = "{\"type\":\"state\"";
    struct following *all = follower->all;
    if (bytes >= sizeof state - 1 && memcmp(data, state, sizeof state - 1) == 0)
        return;
    all->report->events++;
    if (all->record != NULL && follower->number < all->options->noted)
        (void)fprintf(all->record, "{\"reader\":%u,\"at_us\":%llu,\"event\":%.*s}\n",
                      (unsigned)follower->number,
                      (unsigned long long)clock_system_us(CLOCK_REALTIME), (int)bytes, data);
}

/* A message's id takes effect at the blank line that ends the message. */
static void take_line(struct follow_client *follower, const char *line, size_t bytes)
{
    if (bytes == 0 && follower->next_id[0] != '\0') {
        memcpy(follower->id, follower->next_id, sizeof follower->id);
        follower->next_id[0] = '\0';
    } else if (bytes > 6 && memcmp(line, "data: ", 6) == 0) {
        take_data(follower, line + 6, bytes - 6);
    } else if (bytes > 4 && bytes - 4 < ID_BYTES && memcmp(line, "id: ", 4) == 0) {
        memcpy(follower->next_id, line + 4, bytes - 4);
        follower->next_id[bytes - 4] = '\0';
    }
}

/* Returns false if the line exceeds LINE_BYTES_MAX or allocation fails. */
static bool keep_line(struct follow_client *follower, const char *data, size_t bytes)
{
    char *line = bytes <= LINE_BYTES_MAX - follower->line_bytes
                     ? realloc(follower->line, follower->line_bytes + bytes)
                     : NULL;
    if (line == NULL)
        return false;
    memcpy(line + follower->line_bytes, data, bytes);
    follower->line = line;
    follower->line_bytes += bytes;
    return true;
}

static void drop_line(struct follow_client *follower)
{
    free(follower->line);
    follower->line = NULL;
    follower->line_bytes = 0;
}

static bool take_body(struct follow_client *follower, const char *data, size_t bytes)
{
    follower->all->report->bytes += bytes;
    while (bytes > 0) {
        const char *end = memchr(data, '\n', bytes);
        const size_t length = end != NULL ? (size_t)(end - data) : bytes;
        if (end == NULL)
            return keep_line(follower, data, length);
        if (follower->line != NULL) {
            if (length > 0 && !keep_line(follower, data, length))
                return false;
            take_line(follower, follower->line, follower->line_bytes);
            drop_line(follower);
        } else {
            take_line(follower, data, length);
        }
        data = end + 1;
        bytes -= length + 1;
    }
    return true;
}

/* Returns true if the response is a chunked 200. */
static bool take_head(struct follow_client *follower)
{
    struct following *all = follower->all;
    if (strncmp(follower->head, "HTTP/1.1 200 ", 13) != 0 ||
        strcasestr(follower->head, "\r\nTransfer-Encoding: chunked\r\n") == NULL) {
        all->report->refused++;
        return false;
    }
    all->report->opened++;
    all->report->reading++;
    if (all->report->reading == all->options->readers && all->reading != NULL) {
        all->reading();
        all->reading = NULL;
    }
    return true;
}

/* Returns false when the stream has ended. */
static bool take_input(struct follow_client *follower, struct http_span input)
{
    while (input.bytes > 0 && !follower->in_body) {
        if (follower->head_bytes == sizeof follower->head - 1)
            return false;
        follower->head[follower->head_bytes++] = *input.data++;
        follower->head[follower->head_bytes] = '\0';
        input.bytes--;
        follower->in_body = follower->head_bytes >= 4 &&
                            memcmp(follower->head + follower->head_bytes - 4, "\r\n\r\n", 4) == 0;
        if (follower->in_body && !take_head(follower)) {
            follower->in_body = false;
            return false;
        }
    }
    while (input.bytes > 0) {
        struct http_span body;
        if (http_chunks_take(&follower->chunks, &input, &body) != STATUS_TRUNCATED ||
            !take_body(follower, body.data, body.bytes))
            return false;
    }
    return true;
}

/* --- Connections ------------------------------------------------------------------------------ */

static void on_ready(evutil_socket_t fd, short what, void *context);

static void hang_up(struct follow_client *follower)
{
    if (follower->ready != NULL)
        event_free(follower->ready);
    http_session_free(follower->session);
    if (follower->fd >= 0)
        (void)close(follower->fd);
    follower->ready = NULL;
    follower->session = NULL;
    follower->fd = -1;
    drop_line(follower);
    follower->next_id[0] = '\0';
}

static void arm(struct follow_client *follower, short what, const struct timeval *after)
{
    if (follower->ready != NULL)
        event_free(follower->ready);
    follower->ready = event_new(follower->all->base, follower->fd, what, on_ready, follower);
    CHECK(follower->ready != NULL);
    const int failed = event_add(follower->ready, after);
    CHECK(failed == 0);
}

/* Disconnects, and schedules a reconnect to the next target. */
static void leave(struct follow_client *follower)
{
    const struct timeval pause = {.tv_usec = FOLLOW_RETRY_MS * 1000};
    struct follow_report *report = follower->all->report;
    if (follower->in_body) {
        report->ended++;
        report->reading--;
    }
    hang_up(follower);
    follower->target = (follower->target + 1) % follower->all->options->targets_count;
    arm(follower, 0, &pause);
}

static void call(struct follow_client *follower)
{
    const struct follow_options *options = follower->all->options;
    const struct http_url *url = &options->targets[follower->target];
    const struct sockaddr_storage *to = &url->addresses[0].name;
    const int bytes =
        snprintf(follower->request, sizeof follower->request,
                 "GET %s/v1/hunts/%s/events%s HTTP/1.1\r\nHost: %s\r\nAccept: text/event-stream\r\n"
                 "%s%s%s%s%s%s\r\n",
                 url->path, options->hunt, follower->id[0] != '\0' ? "" : "?cursor=latest&limit=1",
                 url->authority, options->token != NULL ? "Authorization: Bearer " : "",
                 options->token != NULL ? options->token : "", options->token != NULL ? "\r\n" : "",
                 follower->id[0] != '\0' ? "Last-Event-ID: " : "", follower->id,
                 follower->id[0] != '\0' ? "\r\n" : "");
    CHECK(bytes > 0);
    CHECK((size_t)bytes < sizeof follower->request);
    follower->request_bytes = (size_t)bytes;
    follower->sent_bytes = follower->head_bytes = 0;
    follower->in_body = false;
    follower->chunks = (struct http_chunks){0};
    follower->fd = socket(to->ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (follower->fd < 0 ||
        (connect(follower->fd, (const struct sockaddr *)to, url->addresses[0].size) != 0 &&
         errno != EINPROGRESS)) {
        follower->all->report->refused++;
        leave(follower);
        return;
    }
    if (url->secure)
        follower->session = http_session_new(url->trust, url->host, follower->fd);
    arm(follower, EV_WRITE, NULL);
}

/* Sends the request. Returns false if the connection broke. */
static bool send_request(struct follow_client *follower)
{
    const char *left = follower->request + follower->sent_bytes;
    const size_t bytes = follower->request_bytes - follower->sent_bytes;
    const ssize_t sent = follower->session != NULL
                             ? http_session_send(follower->session, left, bytes)
                             : send(follower->fd, left, bytes, MSG_NOSIGNAL);
    if (sent < 0 && errno != EAGAIN) {
        follower->all->report->refused++;
        return false;
    }
    follower->sent_bytes += sent > 0 ? (size_t)sent : 0;
    const bool reads = follower->sent_bytes == follower->request_bytes ||
                       (follower->session != NULL && !http_session_wants_write(follower->session));
    arm(follower, reads ? EV_READ : EV_WRITE, NULL);
    return true;
}

/* Reads the stream. Returns false if it ended or broke. */
static bool receive(struct follow_client *follower)
{
    char *buffer = follower->all->buffer;
    for (;;) {
        const ssize_t got = follower->session != NULL
                                ? http_session_receive(follower->session, buffer, READ_BYTES)
                                : recv(follower->fd, buffer, READ_BYTES, 0);
        if (got < 0 && errno == EAGAIN)
            break;
        if (got <= 0 || !take_input(follower, (struct http_span){buffer, (size_t)got}))
            return false;
        if (follower->session == NULL && got < READ_BYTES)
            break;
    }
    /* Flush, because the record file may be read during the run. */
    if (follower->all->record != NULL && follower->number < follower->all->options->noted)
        (void)fflush(follower->all->record);
    const int failed = event_add(follower->ready, NULL);
    CHECK(failed == 0);
    return true;
}

static void on_ready(evutil_socket_t fd, short what, void *context)
{
    struct follow_client *follower = context;
    (void)what;
    if (fd < 0)
        call(follower);
    else if (!(follower->sent_bytes < follower->request_bytes ? send_request(follower)
                                                              : receive(follower)))
        leave(follower);
}

/* --- A run ------------------------------------------------------------------------------------ */

static void on_signal(evutil_socket_t number, short what, void *context)
{
    const struct following *all = context;
    (void)number;
    (void)what;
    (void)event_base_loopbreak(all->base);
}

static enum status prepare(struct following *all)
{
    const struct follow_options *options = all->options;
    all->base = event_base_new();
    all->followers = calloc(options->readers, sizeof *all->followers);
    if (all->base == NULL || all->followers == NULL)
        return STATUS_NO_MEMORY;
    all->interrupt = evsignal_new(all->base, SIGINT, on_signal, all);
    all->terminate = evsignal_new(all->base, SIGTERM, on_signal, all);
    if (all->interrupt == NULL || all->terminate == NULL || event_add(all->interrupt, NULL) != 0 ||
        event_add(all->terminate, NULL) != 0)
        return STATUS_NO_MEMORY;
    if (options->record == NULL)
        return STATUS_OK;
    all->record = fopen(options->record, "we");
    return all->record != NULL ? STATUS_OK : STATUS_IO;
}

static enum status close_record(struct following *all)
{
    if (all->record == NULL)
        return STATUS_OK;
    const bool failed = ferror(all->record) != 0;
    return fclose(all->record) == 0 && !failed ? STATUS_OK : STATUS_IO;
}

static void play(struct following *all)
{
    for (uint32_t i = 0; i < all->options->readers; i++) {
        struct follow_client *follower = &all->followers[i];
        *follower = (struct follow_client){
            .all = all, .number = i, .target = i % all->options->targets_count, .fd = -1};
        call(follower);
    }
    const int failed = event_base_dispatch(all->base);
    CHECK(failed >= 0);
    for (uint32_t i = 0; i < all->options->readers; i++)
        hang_up(&all->followers[i]);
}

enum status follow_run(const struct follow_options *options, void (*reading)(void),
                       struct follow_report *ret_report)
{
    CHECK(options->targets_count > 0);
    CHECK(options->readers > 0);
    *ret_report = (struct follow_report){0};
    struct following *all = calloc(1, sizeof *all);
    if (all == NULL)
        return STATUS_NO_MEMORY;
    all->options = options;
    all->report = ret_report;
    all->reading = reading;
    enum status status = prepare(all);
    if (status == STATUS_OK)
        play(all);
    const enum status closed = close_record(all);
    status = status == STATUS_OK ? closed : status;
    if (all->interrupt != NULL)
        event_free(all->interrupt);
    if (all->terminate != NULL)
        event_free(all->terminate);
    if (all->base != NULL)
        event_base_free(all->base);
    free(all->followers);
    free(all);
    return status;
}
