/* node/ctl/divisions.h -- A hunt's divisions, as an organiser names them: by id or title, in any
 * case. `divisions` is the hunt's JSON array, or NULL. A successful result has no `json`. */
#ifndef CAIRN_NODE_CTL_DIVISIONS_H
#define CAIRN_NODE_CTL_DIVISIONS_H

#include "cluster/base/ids.h"
#include "node/ctl/client.h"

/* Returns the title of the division with this id, or the id if the hunt no longer lists it. */
const char *division_title(const json_t *divisions, const char *id);

/* Gives the id of the division that the text names in the hunt's active version. */
struct ctl_answer division_resolve(struct ctl *ctl, const char *hunt, const char *text,
                                   struct name *ret_id);

/* Sets each team's division id in the object `by_team`, under its name as team_name_read() gives
 * it. `cells` are a roster's `divisions`. A hunt without divisions ignores them, because a class
 * list may have such a column for its own reasons. */
struct ctl_answer division_assign(json_t *by_team, const json_t *divisions, const json_t *cells);

#endif
