/* chaos/load/load_setup.h -- Setup phase of the load generator: fetches the hunt and the players
 * before timing starts. */
#ifndef CAIRN_CHAOS_LOAD_LOAD_SETUP_H
#define CAIRN_CHAOS_LOAD_LOAD_SETUP_H

#include "chaos/load/load.h"
#include "chaos/load/load_hunt.h"
#include "chaos/load/load_players.h"
#include "cluster/base/status.h"

struct event_base;

/* These return the statuses of load_run, with the reason for a failure in `report->problem`. */

/* Fetches the hunt and its positions from the first target that responds. */
MUST_USE enum status load_setup_hunt(struct load_hunt *ret_hunt, const struct load_options *options,
                                     struct event_base *base, struct load_report *report);

/* Fetches every player's state, so that they continue where they stopped. */
MUST_USE enum status load_setup_players(struct load_players *players,
                                        const struct load_options *options, struct event_base *base,
                                        struct load_report *report);

/* Sets `report->problem`, unless it is already set. */
PRINTF_LIKE(2, 3)
void load_problem(struct load_report *report, const char *sentence, ...);

/* Like load_problem, with the transport error or the problem details of a failed response. */
void load_problem_answer(struct load_report *report, const char *url, const char *target,
                         const struct http_response *response);

#endif
