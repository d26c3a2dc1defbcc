/* node/feed/stream_text.h -- Builder for a Server-Sent Events body (HTML 9.2).
 *
 * An allocation failure is sticky, and is reported by stream_text_bundle(). */
#ifndef CAIRN_NODE_FEED_STREAM_TEXT_H
#define CAIRN_NODE_FEED_STREAM_TEXT_H

#include <stddef.h>
#include <stdint.h>

struct bundle;

/* A zeroed struct is an empty buffer. */
struct stream_text {
    char *data;
    size_t used, capacity;
    size_t last; /* offset of the last message */
    bool has_message;
    bool failed;
};

void stream_text_fini(struct stream_text *text);

/* Appends the client's reconnection delay. */
void stream_text_retry(struct stream_text *text, uint32_t ms);

/* Appends a message, which is one line of UTF-8. */
void stream_text_message(struct stream_text *text, const char *line, size_t bytes);

/* Appends a keep-alive comment. */
void stream_text_keepalive(struct stream_text *text);

/* Adds the id from which to resume after this text. It is attached to the last message, so a client
 * that got only some of them resumes from the previous id. */
void stream_text_id(struct stream_text *text, const char *id);

/* Moves the text into a new bundle and empties the buffer. Returns NULL if out of memory. */
struct bundle *stream_text_bundle(struct stream_text *text);

#endif
