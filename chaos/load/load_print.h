/* chaos/load/load_print.h -- Report output of the load generator. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_PRINT_H
#define CAIRN_CHAOS_LOAD_LOAD_PRINT_H

#include <stdio.h>

#include "chaos/load/load.h"

/* Prints a human-readable table. */
void load_print_table(FILE *file, const struct load_report *report);

/* Prints one JSON object on one line: claims, acknowledged, unknown, refused, unsent, retries,
 * outcomes (non-zero only), rate, seconds, p50_ms, p95_ms, p99_ms, p999_ms, max_ms, late_p99_ms,
 * late_max_ms, reads, failed_reads, read_p99_ms, and trouble and note if set. */
void load_print_json(FILE *file, const struct load_report *report);

/* Prints and flushes one JSON object on one line: at_s, the totals acknowledged and reads, and
 * max_ms since the previous line. */
void load_print_second(FILE *file, struct load_report *report, uint64_t elapsed_us);

/* Records the latency of a claim, or of a whole request. */
void load_report_latency(struct load_report *report, uint64_t latency_us);

#endif
