#include "node/routes/cache/usage.h"

#include <stdlib.h>
#include <string.h>

#include "node/base/loop.h"

#define REFRESH_US UINT64_C(5000000)

struct usage_cache {
    struct node *node;
    struct loop_event *timer; /* NULL once freed while `querying`; the reply then frees the rest */
    bool querying;
    struct usage_report report;
};

void usage_query(struct node *node, node_answer_fn *fn, void *context)
{
    node_query(node, &(struct query){.kind = QUERY_USAGE, .hunt = HUNTS_MAX, .limit = 1}, fn,
               context);
}

void usage_cache_store(struct usage_cache *cache, const struct query_reply *reply)
{
    struct usage_report *report = &cache->report;
    *report = (struct usage_report){.has_ranges = reply->status == STATUS_OK};
    if (!report->has_ranges)
        return;
    report->has_throttled = reply->usage.has_throttled;
    report->missing = reply->usage.missing;
    report->behind_since_ms = reply->behind_since_ms;
    memcpy(report->hunts, reply->usage.hunts, sizeof report->hunts);
}

static void on_reply(void *context, const struct query_reply *reply)
{
    struct usage_cache *cache = context;
    cache->querying = false;
    if (cache->timer != NULL)
        usage_cache_store(cache, reply);
    else
        free(cache);
}

static void on_timer(void *context)
{
    struct usage_cache *cache = context;
    loop_timer_aligned(cache->timer, REFRESH_US);
    if (cache->querying)
        return;
    cache->querying = true;
    usage_query(cache->node, on_reply, cache);
}

struct usage_cache *usage_cache_new(struct node *node)
{
    struct usage_cache *cache = calloc(1, sizeof *cache);
    if (cache == NULL)
        return NULL;
    cache->node = node;
    cache->timer = loop_timer_new(node_base(node), LOOP_REQUESTS, on_timer, cache);
    if (cache->timer != NULL)
        return cache;
    free(cache);
    return NULL;
}

void usage_cache_free(struct usage_cache *cache)
{
    if (cache == NULL)
        return;
    loop_event_free(cache->timer);
    cache->timer = NULL;
    if (!cache->querying)
        free(cache);
}

void usage_cache_start(struct usage_cache *cache)
{
    loop_timer_aligned(cache->timer, REFRESH_US);
}

void usage_cache_stop(struct usage_cache *cache)
{
    loop_event_pause(cache->timer);
}

const struct usage_report *usage_cache_report(const struct usage_cache *cache)
{
    return &cache->report;
}

uint32_t usage_missing_ranges(const struct usage_report *report, const struct settings *settings,
                              uint32_t ret_list[RANGES_MAX])
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < settings->ranges; range++) {
        if (!report->has_ranges || range_set_has(&report->missing, range))
            ret_list[count++] = range;
    }
    return count;
}
