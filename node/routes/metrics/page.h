/* node/routes/metrics/page.h -- The response to GET /metrics while it is being written. Private to
 * metrics/node.c and its parts. Event loop only. */
#ifndef CAIRN_NODE_ROUTES_METRICS_PAGE_H
#define CAIRN_NODE_ROUTES_METRICS_PAGE_H

#include "node/base/metrics_text.h"
#include "node/routes/request/call.h"
#include "node/turn/metrics.h"

/* The output buffer and the sources of the values. */
struct metrics_page {
    struct metrics_text *text;
    const struct call *call;
    struct node *node;
    const struct metrics *metrics;
    struct now now;
};

void metrics_page_http(const struct metrics_page *page);
void metrics_page_cluster(const struct metrics_page *page);
void metrics_page_hunts(const struct metrics_page *page);

/* Writes one sample of the family that was begun last. */
static inline void labelled(const struct metrics_page *page, const char *label, const char *text,
                            uint64_t value)
{
    metrics_text_number(page->text, &(struct metrics_label){label, text}, value);
}

/* These write a family with one sample. */

static inline void counter(const struct metrics_page *page, const char *name, uint64_t value,
                           const char *help)
{
    metrics_text_family(page->text, name, METRICS_COUNTER, help);
    metrics_text_number(page->text, NULL, value);
}

static inline void gauge(const struct metrics_page *page, const char *name, uint64_t value,
                         const char *help)
{
    metrics_text_family(page->text, name, METRICS_GAUGE, help);
    metrics_text_number(page->text, NULL, value);
}

static inline void gauge_seconds(const struct metrics_page *page, const char *name,
                                 uint64_t value_us, const char *help)
{
    metrics_text_family(page->text, name, METRICS_GAUGE, help);
    metrics_text_seconds(page->text, NULL, value_us);
}

static inline void durations(const struct metrics_page *page, const char *name,
                             const struct histogram *histogram, const char *help)
{
    metrics_text_family(page->text, name, METRICS_HISTOGRAM, help);
    metrics_text_histogram(page->text, histogram);
}

#endif
