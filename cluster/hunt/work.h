/* cluster/hunt/work.h -- Estimates of the CPU time that applying the log takes.
 *
 * The core has no clock within a step, so it bounds its turns by these estimates. A unit is about
 * 5 ns. They only decide when work is done, never its result, so releases need not agree on them.
 *
 * No input may make a turn long. A leader ends an entry at WORK_MAX, and between two ticks a node
 * applies about that much (step/replicas/apply_budget.h), and likewise serves and merges scatter
 * queries. So a new loop over user data must count its work, and get a case in
 * tests/bench/turn_cases.py; `./dev bench turns` measures those worst cases. */
#ifndef CAIRN_CLUSTER_HUNT_WORK_H
#define CAIRN_CLUSTER_HUNT_WORK_H

#include <stdint.h>

#include "cluster/hunt/definition.h"
#include "cluster/values/action.h"

/* A slice of about 5 ms. */
#define WORK_MAX (UINT32_C(1) << 20)

/* Any action, or a claim that is settled. A full entry of them is one slice. */
#define WORK_ACTION (WORK_MAX / ENTRY_ACTIONS_MAX)
/* Visiting a record: a player in a scan, or a receipt or correction of one player. */
#define WORK_VISIT 4
/* Copying a record to another table, or ranking a player anew. */
#define WORK_COPY 64
/* Each cell by which an index grows, with the page faults of its new memory. */
#define WORK_INDEX_CELL 4
/* Learning or activating one treasure of a version. */
#define WORK_TREASURE 128

/* The definition must be valid. */
struct definition_work work_of_definition(const struct definition *definition);

/* Returns an upper estimate for judging the action, or 0 if WORK_ACTION covers it. `history` is
 * that of engine_history(). */
uint32_t action_work(const struct definition *definition, const struct action *action,
                     uint32_t history);

#endif
