/* tests/lib/process_state.h -- Captures of a node's visible state, to check that an operation
 * leaves it unchanged, and of its resource use.
 *
 * Any difference fails the test. Not thread-safe. */
#ifndef CAIRN_TESTS_LIB_PROCESS_STATE_H
#define CAIRN_TESTS_LIB_PROCESS_STATE_H

#include <stdint.h>

#include <jansson.h>

#include "tests/lib/process.h"
#include "tests/lib/process_http.h"

/* The lists are borrowed and NULL-terminated. */
struct state_of {
    const char *const *hunts;
    const char *const *players;
};

/* Captures all hunts, the boards' digests, each player's page in each hunt (with last_seq, without
 * time-dependent members), and the counts of players, receipts and judged actions. The caller owns
 * the result. */
json_t *state_capture(struct link *link, const struct process *process,
                      const struct state_of *what);

/* Fails, showing both, when they differ. Frees both. */
void state_compare(json_t *before, json_t *after);

/* Returns `applied` of each range, in order. The caller owns the array. */
json_t *state_applied(struct link *link, const struct process *process);

/* A metric without labels; fails when there is none. */
double state_metric(struct link *link, const struct process *process, const char *name);

/* The process's resident memory and CPU time. */
uint64_t process_resident_bytes(const struct process *process);
uint64_t process_cpu_ms(const struct process *process);

#endif
