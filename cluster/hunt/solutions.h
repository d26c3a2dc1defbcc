/* cluster/hunt/solutions.h -- The release of a run's solutions.
 *
 * `solutions` is stored in the hunt's `display`, of which the core reads nothing else. That JSON is
 * compact, and quotes in its texts are escaped, so no text can imitate the member. */
#ifndef CAIRN_CLUSTER_HUNT_SOLUTIONS_H
#define CAIRN_CLUSTER_HUNT_SOLUTIONS_H

#include "cluster/hunt/definition.h"

/* Returns true if `solutions` names the definition's own run. */
bool hunt_releases_solutions(const struct definition *definition);

#endif
