#include "chaos/load/load_print.h"

#include <jansson.h>

#include "cluster/base/check.h"

static double seconds_of(const struct load_report *report)
{
    return (double)report->elapsed_us / 1e6;
}

static double rate_of(const struct load_report *report)
{
    return report->elapsed_us > 0 ? (double)report->acknowledged / seconds_of(report) : 0;
}

static double quantile_ms(const struct histogram *histogram, uint32_t per_mille)
{
    return (double)histogram_quantile_us(histogram, per_mille) / 1000;
}

static const char *word_of(int outcome)
{
    return outcome == OUTCOME_NONE ? "other" : outcome_name((enum outcome)outcome);
}

static void print_count(FILE *file, const char *what, uint64_t count, const char *note)
{
    if (count > 0)
        (void)fprintf(file, "%-14s %12llu   %s\n", what, (unsigned long long)count, note);
}

void load_print_table(FILE *file, const struct load_report *report)
{
    (void)fprintf(file, "%-14s %12llu   in %.1f s\n", "claims", (unsigned long long)report->claims,
                  seconds_of(report));
    (void)fprintf(file, "%-14s %12llu   %.1f/s\n", "acknowledged",
                  (unsigned long long)report->acknowledged, rate_of(report));
    print_count(file, "unknown", report->unknown, "no result: may or may not have been judged");
    print_count(file, "refused", report->refused, "rejected with an error");
    print_count(file, "unsent", report->unsent, "no connection or player was free in time");
    print_count(file, "retries", report->retries, "resent with the same seq");
    for (int i = 0; i < OUTCOME_COUNT; i++) {
        if (report->outcomes[i] > 0)
            (void)fprintf(file, "  %-12s %12llu   %5.1f %%\n", word_of(i),
                          (unsigned long long)report->outcomes[i],
                          100.0 * (double)report->outcomes[i] / (double)report->acknowledged);
    }
    print_count(file, "failed reads", report->failed_reads, "no response, or an error");
    if (report->reads > 0)
        (void)fprintf(file, "%-14s %12llu   p99 %.2f ms\n", "reads",
                      (unsigned long long)report->reads, quantile_ms(&report->read_latency, 990));
    (void)fprintf(file, "latency in ms  p50 %.2f   p95 %.2f   p99 %.2f   p99.9 %.2f   max %.2f\n",
                  quantile_ms(&report->latency, 500), quantile_ms(&report->latency, 950),
                  quantile_ms(&report->latency, 990), quantile_ms(&report->latency, 999),
                  quantile_ms(&report->latency, 1000));
    (void)fprintf(file, "  including cairn-load's own lag: p99 %.2f   max %.2f\n",
                  quantile_ms(&report->lateness, 990), quantile_ms(&report->lateness, 1000));
}

static void set(json_t *object, const char *key, json_t *value)
{
    CHECK(json_object_set_new(object, key, value) == 0);
}

static void set_count(json_t *object, const char *key, uint64_t count)
{
    set(object, key, json_integer((json_int_t)count));
}

static json_t *outcomes_json(const struct load_report *report)
{
    json_t *outcomes = json_object();
    for (int i = 0; i < OUTCOME_COUNT; i++) {
        if (report->outcomes[i] > 0)
            set_count(outcomes, word_of(i), report->outcomes[i]);
    }
    return outcomes;
}

void load_print_json(FILE *file, const struct load_report *report)
{
    static const struct {
        const char *key;
        uint32_t per_mille;
    } quantiles[] = {
        {"p50_ms", 500}, {"p95_ms", 950}, {"p99_ms", 990}, {"p999_ms", 999}, {"max_ms", 1000}};
    json_t *object = json_object();
    set_count(object, "claims", report->claims);
    set_count(object, "acknowledged", report->acknowledged);
    set_count(object, "unknown", report->unknown);
    set_count(object, "refused", report->refused);
    set_count(object, "unsent", report->unsent);
    set_count(object, "retries", report->retries);
    set(object, "outcomes", outcomes_json(report));
    set(object, "rate", json_real(rate_of(report)));
    set(object, "seconds", json_real(seconds_of(report)));
    for (size_t i = 0; i < sizeof quantiles / sizeof quantiles[0]; i++)
        set(object, quantiles[i].key,
            json_real(quantile_ms(&report->latency, quantiles[i].per_mille)));
    set(object, "late_p99_ms", json_real(quantile_ms(&report->lateness, 990)));
    set(object, "late_max_ms", json_real(quantile_ms(&report->lateness, 1000)));
    set_count(object, "reads", report->reads);
    set_count(object, "failed_reads", report->failed_reads);
    set(object, "read_p99_ms", json_real(quantile_ms(&report->read_latency, 990)));
    if (report->problem[0] != '\0')
        set(object, "trouble", json_string(report->problem));
    if (report->note[0] != '\0')
        set(object, "note", json_string(report->note));
    (void)json_dumpf(object, file, JSON_COMPACT | JSON_REAL_PRECISION(9));
    (void)fputc('\n', file);
    json_decref(object);
}

void load_print_second(FILE *file, struct load_report *report, uint64_t elapsed_us)
{
    (void)fprintf(file, "{\"at_s\":%.3f,\"acknowledged\":%llu,\"reads\":%llu,\"max_ms\":%.1f}\n",
                  (double)elapsed_us / 1e6, (unsigned long long)report->acknowledged,
                  (unsigned long long)report->reads, (double)report->recent_max_us / 1000);
    (void)fflush(file);
    report->recent_max_us = 0;
}

void load_report_latency(struct load_report *report, uint64_t latency_us)
{
    histogram_add(&report->latency, latency_us, 1);
    if (latency_us > report->recent_max_us)
        report->recent_max_us = latency_us;
}
