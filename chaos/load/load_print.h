/* chaos/load/load_print.h -- Report output of the load generator. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_PRINT_H
#define CAIRN_CHAOS_LOAD_LOAD_PRINT_H

#include <stdio.h>

#include "chaos/load/load.h"

/* Prints a human-readable table. */
void load_print_table(FILE *file, const struct load_report *report);

/* Prints one JSON object on one line: claims, acknowledged, unknown, refused, unsent, retries,
 * outcomes (non-zero only), rate, seconds, p50_ms, p95_ms, p99_ms, p999_ms, max_ms, late_p99_ms,
 * late_max_ms, and trouble and note if set. */
void load_print_json(FILE *file, const struct load_report *report);

#endif
