/* node/replay/against_report.h -- Report of `cairn-replay --against`, which compares Cairn's
 * results with those of an external rules program: counts by kind of difference, the first few
 * claims on stdout, and optionally all of them in a file. Not thread-safe. */
#ifndef CAIRN_NODE_REPLAY_AGAINST_REPORT_H
#define CAIRN_NODE_REPLAY_AGAINST_REPORT_H

#include <stdint.h>
#include <stdio.h>

#include "cluster/values/action.h"
#include "node/ctl/csv_file.h"
#include "node/ctl/print.h"
#include "node/replay/against_claims.h"
#include "node/replay/against_texts.h"
#include "node/replay/against_waiting.h"

struct against_report {
    const struct against_texts *texts;
    uint64_t claims, alike, differing;
    uint64_t silent;    /* the program had no opinion */
    uint64_t undecided; /* still pending at the end of the logs */
    /* Differences in outcome, by [Cairn's][the program's]; else in treasure or points. */
    uint64_t outcomes[OUTCOME_COUNT][OUTCOME_COUNT];
    uint64_t treasures[OUTCOME_COUNT], points[OUTCOME_COUNT];
    uint32_t shown, shown_max;
    struct sheet first;  /* the first `shown_max` differing claims */
    struct csv_file all; /* stream NULL: none */
};

/* `all`, if not NULL, receives the differing claims as TSV. The caller owns it. */
void against_report_init(struct against_report *report, const struct against_texts *texts,
                         uint32_t shown_max, FILE *all);
void against_report_fini(struct against_report *report);

/* Compares a claim for which both results are known. Call it in claim order. */
void against_report_add(struct against_report *report, uint64_t number,
                        const struct against_judged *claim);

/* Prints the report on stdout, including the omitted hunts. */
void against_report_print(struct against_report *report, const struct against_claims *claims);
/* Prints the report as a JSON line, without individual claims. Returns false if out of memory. */
bool against_report_json(const struct against_report *report, const struct against_claims *claims);

#endif
