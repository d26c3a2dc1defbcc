/* chaos/bench/bench_print.h -- Report output of cairn-bench. */
#ifndef CAIRN_CHAOS_BENCH_BENCH_PRINT_H
#define CAIRN_CHAOS_BENCH_BENCH_PRINT_H

#include <stdio.h>

#include "chaos/bench/bench.h"

/* Prints a human-readable table. */
void bench_print_table(FILE *file, const struct bench_report *report);

/* Prints one JSON object on one line. */
void bench_print_json(FILE *file, const struct bench_report *report);

#endif
