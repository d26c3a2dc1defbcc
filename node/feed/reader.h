/* node/feed/reader.h -- Connection of one event stream client, on the feed thread (readers.h).
 * Private to readers.c. Data that the socket does not accept at once is buffered by reference. */
#ifndef CAIRN_NODE_FEED_READER_H
#define CAIRN_NODE_FEED_READER_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include <event2/event.h>
#include <event2/event_struct.h>

#include "node/feed/bundle.h"
#include "node/feed/readers.h"
#include "node/http/http_stream.h"

struct evbuffer;
struct feed_reader;

/* Reports a connection's status, on the feed thread. Only READER_READY can repeat. */
typedef void reader_fn(struct feed_reader *reader, enum reader_news news);

struct feed_reader {
    TAILQ_ENTRY(feed_reader) entry;    /* in its channel; feed thread only */
    TAILQ_ENTRY(feed_reader) reported; /* in readers.c's queue, under its mutex */
    struct readers *readers;
    void *owner; /* event loop only; NULL once abandoned */
    uint32_t channel;
    unsigned news; /* pending statuses as bits, while it is queued */

    reader_fn *report_status;
    atomic_uint_fast64_t *sent_bytes; /* shared by all readers */
    struct http_stream stream;        /* fd is -1 once it is closed */
    struct event readable, writable;
    struct evbuffer *waiting; /* unsent data; NULL until needed */
    size_t received_bytes;    /* received and discarded */
    bool owes_ready;          /* report READER_READY once the buffer is empty */
};

/* Sends the stream's initial bytes and starts watching the socket. */
void reader_begin(struct feed_reader *reader, struct event_base *base);

/* Sends the bundle, or disconnects the reader if too much is buffered. */
void reader_send(struct feed_reader *reader, struct bundle *bundle);
/* Requests READER_READY for when the buffer is empty, which may be at once. */
void reader_await(struct feed_reader *reader);

/* Closes the connection, after a final chunk if nothing is buffered. Reports no status. */
void reader_end(struct feed_reader *reader);

static inline bool reader_is_over(const struct feed_reader *reader)
{
    return reader->stream.fd < 0;
}

#endif
