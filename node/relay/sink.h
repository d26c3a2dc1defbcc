/* node/relay/sink.h -- Where events go to: a database, a stream, a receiver of webhooks.
 *
 * It knows itself how far it has come, and that alone counts. So there is one answer to whatever
 * fails: close it, open it again, and go on from the place that it says. One thread. */
#ifndef CAIRN_NODE_RELAY_SINK_H
#define CAIRN_NODE_RELAY_SINK_H

#include "cluster/base/status.h"
#include "node/relay/event.h"
#include "node/relay/place.h"

/* What went wrong, in words. Never with a secret. */
struct sink_fault {
    char text[512];
};

/* A sentence of another program: one line, without space at its end. */
void sink_fault_set(struct sink_fault *fault, const char *begin, const char *text);

/* What all need to know. */
struct sink_settings {
    const char *hunt;
    const char *to;          /* the address, which may have a password in it */
    const char *secret;      /* NULL: none */
    const char *secret_file; /* whence it came; NULL */
    const char *ca_file;     /* NULL: whom the machine trusts */
    const char *stream;      /* JetStream's; NULL: one for the hunt */
    const char *state_file;  /* webhooks' */
    uint32_t attempts;       /* of a webhook that is refused */
    bool again;              /* webhooks that were put aside are sent once more, first */
};

/* Each may fail with STATUS_UNSUPPORTED: trying again does not help. With anything else it may. */
struct sink {
    const char *name; /* "the database" */

    /* *ret_place is zeroed. What is missing there is made. */
    enum status (*open)(struct sink *sink, struct relay_position *ret_place,
                        struct sink_fault *fault);

    /* Takes the batch and its cursor: all or, until it is opened again, nobody knows what.
     * STATUS_CONFLICT: another relay writes there, too. */
    enum status (*put)(struct sink *sink, struct relay_batch *batch, struct sink_fault *fault);

    /* Drops what is later than the cursor, which becomes the place. NULL: it cannot, and puts an
     * event of the relay's own (EVENT_RANGE_NONE) that tells its readers to. What comes after that
     * one is new, whether or not it was there before. */
    enum status (*drop)(struct sink *sink, const char *cursor, struct sink_fault *fault);

    /* Some of what was put has not arrived, and it tries again when it is put more, or nothing: up
     * to the cursor that it returns all is there. NULL: there is none such. */
    const char *(*waits)(const struct sink *sink);

    /* Accepts one that is closed. */
    void (*close)(struct sink *sink);

    uint64_t put_aside; /* events that could not arrive, since the start */
};

/* None of them connects before it is opened. NULL: what is missing or wrong is written to stderr.
 */
struct sink *postgres_sink(const struct sink_settings *settings);
struct sink *jetstream_sink(const struct sink_settings *settings);
struct sink *webhook_sink(const struct sink_settings *settings);

#endif
