#include "node/feed/readers.h"

#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "node/base/worker.h"
#include "node/feed/reader.h"

TAILQ_HEAD(reader_list, feed_reader);

enum reader_command_kind {
    COMMAND_ADD,
    COMMAND_SEND,
    COMMAND_JOIN,
    COMMAND_BROADCAST,
    COMMAND_END,
    COMMAND_FORGET, /* frees the reader; its last command */
};

struct reader_command {
    TAILQ_ENTRY(reader_command) entry;
    enum reader_command_kind kind;
    struct feed_reader *reader;
    struct bundle *bundle;
    uint32_t channel;
};

TAILQ_HEAD(command_list, reader_command);

struct readers {
    struct readers_settings settings;
    struct worker worker; /* its mutex guards the next four fields */
    struct command_list due;
    struct reader_list reported;
    bool lost; /* a command was dropped (out of memory), so all streams must end */
    bool ending;
    /* Owned by the feed thread while it runs. */
    struct event_base *base;
    struct event *calls;       /* watches `called` */
    struct reader_list *lists; /* by channel; the last list is for readers in none */
    int called;                /* eventfd: commands are queued, or shutdown */
    int news;                  /* eventfd: statuses are queued */
    atomic_uint_fast64_t sent_bytes;
    /* Owned by the event loop. */
    struct event *reports; /* watches `news` */
};

/* --- On the feed thread */

static void report_status(struct feed_reader *reader, enum reader_news news)
{
    struct readers *readers = reader->readers;
    worker_lock(&readers->worker);
    const bool first = TAILQ_EMPTY(&readers->reported);
    if (reader->news == 0)
        TAILQ_INSERT_TAIL(&readers->reported, reader, reported);
    reader->news |= 1U << news;
    worker_unlock(&readers->worker);
    if (first)
        (void)eventfd_write(readers->news, 1);
}

static void end_reader(struct feed_reader *reader)
{
    if (reader_is_over(reader))
        return;
    reader_end(reader);
    report_status(reader, READER_LEFT);
}

static void end_all(struct readers *readers)
{
    for (uint32_t channel = 0; channel <= readers->settings.channels; channel++) {
        struct feed_reader *reader;
        TAILQ_FOREACH(reader, &readers->lists[channel], entry)
        {
            end_reader(reader);
        }
    }
}

static void enter(struct feed_reader *reader, uint32_t channel)
{
    reader->channel = channel;
    TAILQ_INSERT_TAIL(&reader->readers->lists[channel], reader, entry);
}

static void leave(struct feed_reader *reader)
{
    TAILQ_REMOVE(&reader->readers->lists[reader->channel], reader, entry);
}

static void publish_to_channel(struct readers *readers, const struct reader_command *command)
{
    struct feed_reader *reader;
    TAILQ_FOREACH(reader, &readers->lists[command->channel], entry)
    {
        reader_send(reader, command->bundle);
    }
}

static void carry_out(struct readers *readers, const struct reader_command *command)
{
    struct feed_reader *reader = command->reader;
    switch (command->kind) {
    case COMMAND_ADD:
        enter(reader, readers->settings.channels);
        reader_begin(reader, readers->base);
        return;
    case COMMAND_SEND:
        reader_send(reader, command->bundle);
        reader_await(reader);
        return;
    case COMMAND_JOIN:
        leave(reader);
        enter(reader, command->channel);
        return;
    case COMMAND_BROADCAST:
        publish_to_channel(readers, command);
        return;
    case COMMAND_END:
        end_reader(reader);
        return;
    case COMMAND_FORGET:
        leave(reader);
        free(reader);
        return;
    }
    UNREACHABLE();
}

static void free_command(struct reader_command *command)
{
    bundle_release(command->bundle);
    free(command);
}

static void on_call(evutil_socket_t fd, short what, void *context)
{
    struct readers *readers = context;
    eventfd_t count;
    (void)what;
    (void)eventfd_read(fd, &count);
    worker_lock(&readers->worker);
    struct command_list due = TAILQ_HEAD_INITIALIZER(due);
    TAILQ_CONCAT(&due, &readers->due, entry);
    const bool ending = readers->ending;
    const bool lost = readers->lost;
    readers->lost = false;
    worker_unlock(&readers->worker);
    while (!TAILQ_EMPTY(&due)) {
        struct reader_command *first = TAILQ_FIRST(&due);
        TAILQ_REMOVE(&due, first, entry);
        carry_out(readers, first);
        free_command(first);
    }
    if (lost)
        end_all(readers);
    if (ending)
        (void)event_base_loopbreak(readers->base);
}

static void run(void *context)
{
    struct readers *readers = context;
    worker_lower_priority();
    const int result = event_base_dispatch(readers->base);
    CHECK(result >= 0);
}

/* --- On the event loop */

static void call(struct readers *readers)
{
    (void)eventfd_write(readers->called, 1);
}

/* Queues a command. Returns false if out of memory. */
static bool put(struct readers *readers, const struct reader_command *command)
{
    struct reader_command *copy = malloc(sizeof *copy);
    worker_lock(&readers->worker);
    if (copy != NULL) {
        *copy = *command;
        TAILQ_INSERT_TAIL(&readers->due, copy, entry);
    } else {
        readers->lost = true;
    }
    worker_unlock(&readers->worker);
    if (copy == NULL)
        bundle_release(command->bundle);
    call(readers);
    return copy != NULL;
}

/* Delivers one reader's pending statuses. READY is dropped if the connection has ended. */
static void report(struct readers *readers, struct feed_reader *reader, unsigned news)
{
    void *owner = reader->owner;
    const bool over = (news & (1U << READER_LEFT | 1U << READER_CUT)) != 0;
    if (over)
        (void)put(readers, &(struct reader_command){.kind = COMMAND_FORGET, .reader = reader});
    for (enum reader_news which = READER_READY; owner != NULL && which <= READER_CUT; which++) {
        if ((news & 1U << which) != 0 && (which != READER_READY || !over))
            readers->settings.report_status(readers->settings.context, owner, which);
    }
}

static void on_news(evutil_socket_t fd, short what, void *context)
{
    struct readers *readers = context;
    eventfd_t count;
    (void)what;
    (void)eventfd_read(fd, &count);
    worker_lock(&readers->worker);
    struct feed_reader *reader = TAILQ_FIRST(&readers->reported);
    while (reader != NULL) {
        const unsigned news = reader->news;
        TAILQ_REMOVE(&readers->reported, reader, reported);
        reader->news = 0;
        worker_unlock(&readers->worker);
        report(readers, reader, news);
        worker_lock(&readers->worker);
        reader = TAILQ_FIRST(&readers->reported);
    }
    worker_unlock(&readers->worker);
}

struct feed_reader *readers_add(struct readers *readers, struct http_stream *stream, void *owner)
{
    struct feed_reader *reader = calloc(1, sizeof *reader);
    if (reader == NULL) {
        http_stream_close(stream);
        return NULL;
    }
    reader->readers = readers;
    reader->owner = owner;
    reader->report_status = report_status;
    reader->sent_bytes = &readers->sent_bytes;
    reader->stream = *stream;
    *stream = (struct http_stream){.fd = -1};
    if (put(readers, &(struct reader_command){.kind = COMMAND_ADD, .reader = reader}))
        return reader;
    http_stream_close(&reader->stream);
    free(reader);
    return NULL;
}

void readers_send(struct readers *readers, struct feed_reader *reader, struct bundle *bundle)
{
    const struct reader_command command = {
        .kind = COMMAND_SEND, .reader = reader, .bundle = bundle_share(bundle)};
    (void)put(readers, &command);
}

void readers_join(struct readers *readers, struct feed_reader *reader, uint32_t channel)
{
    CHECK(channel < readers->settings.channels);
    (void)put(readers,
              &(struct reader_command){.kind = COMMAND_JOIN, .reader = reader, .channel = channel});
}

void readers_broadcast(struct readers *readers, uint32_t channel, struct bundle *bundle)
{
    CHECK(channel < readers->settings.channels);
    const struct reader_command command = {
        .kind = COMMAND_BROADCAST, .channel = channel, .bundle = bundle_share(bundle)};
    (void)put(readers, &command);
}

void readers_end(struct readers *readers, struct feed_reader *reader)
{
    (void)put(readers, &(struct reader_command){.kind = COMMAND_END, .reader = reader});
}

void readers_abandon(struct readers *readers, struct feed_reader *reader)
{
    reader->owner = NULL;
    readers_end(readers, reader);
}

uint64_t readers_sent_bytes(const struct readers *readers)
{
    return atomic_load_explicit(&readers->sent_bytes, memory_order_relaxed);
}

/* --- Lifecycle */

/* Discards unprocessed commands, and closes the connections that the thread never took over. */
static void drop_commands(struct readers *readers)
{
    while (!TAILQ_EMPTY(&readers->due)) {
        struct reader_command *first = TAILQ_FIRST(&readers->due);
        TAILQ_REMOVE(&readers->due, first, entry);
        if (first->kind == COMMAND_ADD) {
            http_stream_close(&first->reader->stream);
            enter(first->reader, readers->settings.channels);
        }
        free_command(first);
    }
}

/* Frees everything. The thread must not be running. */
static void dismantle(struct readers *readers)
{
    drop_commands(readers);
    for (uint32_t channel = 0; readers->lists != NULL && channel <= readers->settings.channels;
         channel++) {
        struct feed_reader *reader = TAILQ_FIRST(&readers->lists[channel]);
        while (reader != NULL) {
            struct feed_reader *next = TAILQ_NEXT(reader, entry);
            reader_end(reader);
            free(reader);
            reader = next;
        }
    }
    if (readers->calls != NULL)
        event_free(readers->calls);
    if (readers->reports != NULL)
        event_free(readers->reports);
    if (readers->base != NULL)
        event_base_free(readers->base);
    if (readers->called >= 0)
        (void)close(readers->called);
    if (readers->news >= 0)
        (void)close(readers->news);
    worker_fini(&readers->worker);
    free(readers->lists);
    free(readers);
}

static bool make_events(struct readers *readers)
{
    const int priority = readers->settings.priority;
    readers->base = event_base_new();
    if (readers->base == NULL || readers->called < 0 || readers->news < 0)
        return false;
    readers->calls =
        event_new(readers->base, readers->called, EV_READ | EV_PERSIST, on_call, readers);
    readers->reports =
        event_new(readers->settings.base, readers->news, EV_READ | EV_PERSIST, on_news, readers);
    return readers->calls != NULL && readers->reports != NULL &&
           (priority < 0 || event_priority_set(readers->reports, priority) == 0) &&
           event_add(readers->calls, NULL) == 0 && event_add(readers->reports, NULL) == 0;
}

struct readers *readers_new(const struct readers_settings *settings)
{
    struct readers *readers = calloc(1, sizeof *readers);
    CHECK(settings->report_status != NULL);
    if (readers == NULL)
        return NULL;
    readers->settings = *settings;
    worker_init(&readers->worker);
    TAILQ_INIT(&readers->due);
    TAILQ_INIT(&readers->reported);
    readers->lists = calloc((size_t)settings->channels + 1, sizeof *readers->lists);
    for (uint32_t channel = 0; readers->lists != NULL && channel <= settings->channels; channel++)
        TAILQ_INIT(&readers->lists[channel]);
    readers->called = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    readers->news = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    /* libevent exits the process if it has no descriptors for a new loop, so check ours first. */
    if (readers->lists != NULL && readers->called >= 0 && readers->news >= 0 &&
        make_events(readers) &&
        worker_start(&readers->worker, "cairn-feeds", run, readers) == STATUS_OK)
        return readers;
    dismantle(readers);
    return NULL;
}

void readers_free(struct readers *readers)
{
    if (readers == NULL)
        return;
    worker_lock(&readers->worker);
    readers->ending = true;
    worker_unlock(&readers->worker);
    call(readers);
    worker_stop(&readers->worker);
    dismantle(readers);
}
