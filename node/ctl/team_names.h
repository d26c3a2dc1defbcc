/* node/ctl/team_names.h -- The team names that an organiser gives to cairnctl. */
#ifndef CAIRN_NODE_CTL_TEAM_NAMES_H
#define CAIRN_NODE_CTL_TEAM_NAMES_H

#include "node/ctl/client.h"

/* The most teams that one command creates or prints. Each takes a write. */
#define TEAMS_MAX 1000

/* Appends the names to the JSON array `names`, normalised as a node stores them. `words` ends with
 * NULL; "-" stands for the lines of standard input. Fails if there is no name or more than
 * TEAMS_MAX, or if one is invalid or repeated. A successful result has no `json`. */
struct ctl_answer team_names_read(json_t *names, const char *const *words);

#endif
