/* node/feed/readers.h -- The feed thread, which writes to the clients ("readers") of event streams.
 *
 * A thousand socket writes take as long as a thousand claims, so they are kept off the event loop.
 * Each reader gets its data in call order. A channel is a list of readers that are sent the same
 * chunks (bundle.h):
 *
 *   readers_add --> readers_send ... --> readers_join --> readers_broadcast
 *
 * A slow consumer is disconnected once more than READER_BYTES_MAX would be buffered for it. Data
 * from readers is discarded. All functions are called on the event loop. */
#ifndef CAIRN_NODE_FEED_READERS_H
#define CAIRN_NODE_FEED_READERS_H

#include <stddef.h>
#include <stdint.h>

struct bundle;
struct event_base;
struct http_stream;
struct feed_reader;
struct readers;

#define READER_BYTES_MAX ((size_t)256 << 10)

enum reader_news {
    READER_READY, /* the socket has accepted all data from readers_send() */
    READER_LEFT,  /* the connection was closed, broke, or was ended */
    READER_CUT,   /* disconnected as a slow consumer */
};

/* Status callback. After LEFT or CUT the reader is invalid. It may call the functions below. */
typedef void readers_fn(void *context, void *owner, enum reader_news news);

struct readers_settings {
    struct event_base *base; /* must outlive the readers */
    int priority;            /* of status callbacks; -1 for the default */
    uint32_t channels;       /* number of channels */
    readers_fn *report_status;
    void *context;
};

/* Returns NULL if out of memory, descriptors or threads. */
struct readers *readers_new(const struct readers_settings *settings);

/* Stops the thread and closes all connections, without callbacks. Accepts NULL. */
void readers_free(struct readers *readers);

/* Takes over the connection; `owner` is passed to the callback. If out of memory, closes the
 * connection and returns NULL. */
struct feed_reader *readers_add(struct readers *readers, struct http_stream *stream, void *owner);

/* Sends the bundle to one reader, which later reports READY. The caller keeps its reference. */
void readers_send(struct readers *readers, struct feed_reader *reader, struct bundle *bundle);

/* Moves the reader into a channel. A reader is in at most one. */
void readers_join(struct readers *readers, struct feed_reader *reader, uint32_t channel);

/* Sends the bundle to every reader of the channel. */
void readers_broadcast(struct readers *readers, uint32_t channel, struct bundle *bundle);

/* Ends the stream and reports LEFT. A client with data still buffered sees a truncated body. */
void readers_end(struct readers *readers, struct feed_reader *reader);

/* Like readers_end(), but reports nothing more: the reader is invalid at once. */
void readers_abandon(struct readers *readers, struct feed_reader *reader);

/* Returns the total bytes sent to readers. */
uint64_t readers_sent_bytes(const struct readers *readers);

#endif
