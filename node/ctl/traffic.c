#include "node/ctl/traffic.h"

#include <stdlib.h>
#include <string.h>

#define DURATIONS "cairn_commit_duration_seconds_bucket{le=\""

/* Returns the rest of the line if it begins with `text`, otherwise NULL. */
static const char *after(const char *line, const char *text)
{
    const size_t length = strlen(text);
    return strncmp(line, text, length) == 0 ? line + length : NULL;
}

/* Parses `0.001"} 42` or `+Inf"} 42`. */
static void take_bucket(struct traffic *traffic, const char *rest)
{
    char *end = NULL;
    const double bound_s = strtod(rest, &end);
    const char *below = after(end, "\"} ");
    if (below == NULL || traffic->bucket_count == TRAFFIC_BUCKETS_MAX)
        return;
    traffic->buckets[traffic->bucket_count].bound_s = bound_s;
    traffic->buckets[traffic->bucket_count++].below = strtod(below, NULL);
}

/* Parses `found"} 42`. Every outcome except `reacted` is that of a claim. */
static void take_outcome(struct traffic *traffic, const char *rest)
{
    const char *end = strstr(rest, "\"} ");
    if (end != NULL && after(rest, "reacted\"") == NULL)
        traffic->claims += strtod(end + 3, NULL);
}

static void take_line(struct traffic *traffic, const char *line, unsigned *numbers)
{
    const struct {
        const char *name;
        double *value;
    } plain[] = {{"cairn_uptime_seconds ", &traffic->up_s},
                 {"cairn_epoch_lag_seconds ", &traffic->lag_s},
                 {"cairn_settle_lag_epochs ", &traffic->lag_epochs}};
    const char *rest = after(line, "cairn_actions_total{outcome=\"");
    if (rest != NULL)
        take_outcome(traffic, rest);
    rest = after(line, "cairn_start_time_seconds ");
    if (rest != NULL)
        traffic->started_s = strtod(rest, NULL);
    rest = after(line, DURATIONS);
    if (rest != NULL)
        take_bucket(traffic, rest);
    for (size_t i = 0; i < sizeof plain / sizeof plain[0]; i++) {
        rest = after(line, plain[i].name);
        if (rest == NULL)
            continue;
        *plain[i].value = strtod(rest, NULL);
        ++*numbers;
    }
}

bool traffic_read(struct traffic *ret_traffic, const char *page)
{
    struct traffic traffic = {0};
    unsigned numbers = 0;
    for (const char *line = page; line != NULL; line = strchr(line, '\n')) {
        line += *line == '\n';
        take_line(&traffic, line, &numbers);
    }
    if (numbers != 3 || traffic.bucket_count == 0)
        return false;
    *ret_traffic = traffic;
    return true;
}

/* Estimates a quantile between the two scrapes, interpolating linearly within its bucket. */
static double quantile(const struct traffic *before, const struct traffic *after, double share)
{
    const size_t last = after->bucket_count - 1;
    const double wanted = share * (after->buckets[last].below - before->buckets[last].below);
    double from_s = 0, under = 0;
    for (size_t i = 0; i < last; i++) {
        const double below = after->buckets[i].below - before->buckets[i].below;
        const double bound_s = after->buckets[i].bound_s;
        if (below >= wanted)
            return from_s + (bound_s - from_s) * (wanted - under) / (below - under);
        from_s = bound_s;
        under = below;
    }
    return from_s;
}

bool traffic_compare(const struct traffic *before, const struct traffic *after,
                     struct traffic_rates *ret_rates)
{
    const size_t last = after->bucket_count - 1;
    const double passed_s = after->up_s - before->up_s;
    if (passed_s <= 0 || after->claims < before->claims ||
        before->bucket_count != after->bucket_count)
        return false;
    *ret_rates = (struct traffic_rates){
        .claims_per_s = (after->claims - before->claims) / passed_s,
        .timed = after->buckets[last].below > before->buckets[last].below,
    };
    if (ret_rates->timed) {
        ret_rates->p50_s = quantile(before, after, 0.5);
        ret_rates->p99_s = quantile(before, after, 0.99);
    }
    return true;
}

struct traffic traffic_record(struct traffic_history *history, const struct traffic *scrape)
{
    for (size_t i = 0; i < NODES_MAX; i++) {
        const struct traffic before = history->scrapes[i];
        if (before.bucket_count > 0 && before.started_s == scrape->started_s) {
            history->scrapes[i] = *scrape;
            return before;
        }
    }
    history->scrapes[history->next] = *scrape;
    history->next = (history->next + 1) % NODES_MAX;
    return (struct traffic){0};
}
