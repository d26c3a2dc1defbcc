/* node/ctl/team_names.h -- The team names that an organiser gives to cairnctl. */
#ifndef CAIRN_NODE_CTL_TEAM_NAMES_H
#define CAIRN_NODE_CTL_TEAM_NAMES_H

#include "node/ctl/client.h"
#include "node/hunts/player_name.h"

/* The most teams that one command creates or prints. Each takes a write. */
#define TEAMS_MAX 1000

/* player_name_read(), with each run of spaces collapsed into one. */
MUST_USE enum status team_name_read(struct player_name *ret_name, const char *text,
                                    struct name_fault *ret_fault);

/* Appends the names to the JSON array `names`, as team_name_read() gives them. `words` ends with
 * NULL; "-" stands for a roster (roster.h) on standard input, of which `column` is read, and notes
 * on stderr say how. Its `divisions` are appended to that array. Fails if there is no name or more
 * than TEAMS_MAX, or if one is invalid or repeated. A successful result has no `json`. */
struct ctl_answer team_names_read(json_t *names, json_t *divisions, const char *const *words,
                                  const char *column);

#endif
