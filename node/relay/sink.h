/* node/relay/sink.h -- Interface of cairn-relay's destinations: a database, a stream or a webhook.
 *
 * The sink is the only authority on the relay's position in the event feed. So every failure is
 * handled alike: close the sink, reopen it, and resume from its position. Not thread-safe. */
#ifndef CAIRN_NODE_RELAY_SINK_H
#define CAIRN_NODE_RELAY_SINK_H

#include "cluster/base/status.h"
#include "node/relay/event.h"
#include "node/relay/position.h"

/* An error message. It never contains a secret. */
struct sink_fault {
    char text[512];
};

/* Sets the message to `begin` plus another program's `text`, as one line without trailing space. */
void sink_fault_set(struct sink_fault *fault, const char *begin, const char *text);

/* Settings for all kinds of sink. */
struct sink_settings {
    const char *hunt;
    const char *to;               /* URL; may contain a password */
    const char *secret;           /* NULL: none */
    const char *credentials_file; /* NATS credentials in place of `secret`, or NULL */
    const char *ca_file;          /* NULL: the system's trust store */
    const char *stream;           /* JetStream; NULL: named after the hunt */
    const char *state_file;       /* webhooks */
    uint32_t attempts;            /* webhooks: rejections before dead-lettering */
    bool again;                   /* webhooks: first redeliver the dead letters */
};

/* STATUS_UNSUPPORTED from any operation is permanent. Every other failure is retryable. */
struct sink {
    const char *name; /* for logs: "the database" */

    /* Connects, creates missing tables or streams, and fills in the zeroed *ret_position. */
    enum status (*open)(struct sink *sink, struct relay_position *ret_position,
                        struct sink_fault *fault);

    /* Writes the batch and its cursor. After a failure, what was written is unknown until the sink
     * is reopened. Returns STATUS_CONFLICT if another relay is writing there. */
    enum status (*put)(struct sink *sink, struct relay_batch *batch, struct sink_fault *fault);

    /* Deletes the events after `cursor`, which becomes the position. NULL if the sink cannot
     * delete: it then gets a `restored` event (EVENT_RANGE_NONE) that tells consumers to do so.
     * Events after that one are new, even if they were delivered before. */
    enum status (*drop)(struct sink *sink, const char *cursor, struct sink_fault *fault);

    /* Returns the cursor up to which delivery is complete, if some events are still being retried;
     * otherwise NULL. Retries happen during `put`, which accepts an empty batch. */
    const char *(*waits)(const struct sink *sink);

    /* Idempotent. */
    void (*close)(struct sink *sink);

    uint64_t put_aside; /* events dead-lettered since the start */
};

/* These do not connect until `open`. On invalid settings they print the reason and return NULL. */
struct sink *postgres_sink(const struct sink_settings *settings);
struct sink *jetstream_sink(const struct sink_settings *settings);
struct sink *webhook_sink(const struct sink_settings *settings);

#endif
