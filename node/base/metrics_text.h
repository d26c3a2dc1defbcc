/* node/base/metrics_text.h -- A writer of the Prometheus text format, version 0.0.4
 * (https://prometheus.io/docs/instrumenting/exposition_formats/).
 *
 * A page is a sequence of families, each with its samples:
 *
 *      # HELP cairn_epoch The epoch that is open by this node's clock.
 *      # TYPE cairn_epoch gauge
 *      cairn_epoch 179045112
 *
 * The caller must not repeat a family. The buffer is fixed, since nothing on the page grows with
 * players; an overflow sets a flag. No I/O; not thread-safe. */
#ifndef CAIRN_NODE_BASE_METRICS_TEXT_H
#define CAIRN_NODE_BASE_METRICS_TEXT_H

#include <stddef.h>
#include <stdint.h>

#include "node/base/histogram.h"

#define METRICS_TEXT_BYTES   163840
#define METRICS_CONTENT_TYPE "text/plain; version=0.0.4"

enum metrics_type {
    METRICS_COUNTER, /* its name ends in _total */
    METRICS_GAUGE,
    METRICS_HISTOGRAM,
};

/* To initialise, zero the fields before `data`. */
struct metrics_text {
    size_t used;
    bool overflowed; /* the page is truncated */
    const char *family;
    enum metrics_type type;
    char data[METRICS_TEXT_BYTES];
};

struct metrics_label {
    const char *name;
    const char *value; /* UTF-8; escaped on output */
};

/* Begins a family. Takes literals: a name matching cairn_[a-z0-9_]*, and a sentence as `help`. */
void metrics_text_family(struct metrics_text *text, const char *name, enum metrics_type type,
                         const char *help);

/* Writes a sample of the current counter or gauge. An unlabelled (NULL) family has one sample. */
void metrics_text_number(struct metrics_text *text, const struct metrics_label *label,
                         uint64_t value);
/* Microseconds as seconds, exactly. */
void metrics_text_seconds(struct metrics_text *text, const struct metrics_label *label,
                          uint64_t value_us);

/* Writes a histogram: fixed buckets from 8 microseconds to 16 seconds, and the sum in seconds. */
void metrics_text_histogram(struct metrics_text *text, const struct histogram *histogram);

#endif
