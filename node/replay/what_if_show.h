/* node/replay/what_if_show.h -- Report of `cairn-replay --hunt`, which judges the logged claims
 * again under a changed hunt file (cluster/replay/what_if.h). As text or JSON. */
#ifndef CAIRN_NODE_REPLAY_WHAT_IF_SHOW_H
#define CAIRN_NODE_REPLAY_WHAT_IF_SHOW_H

#include "cluster/base/status.h"
#include "cluster/replay/what_if.h"

/* Prints to stdout. `began` is the hunt's formatted start time, or "" if unknown. Prints nothing on
 * STATUS_NO_MEMORY. */
MUST_USE enum status what_if_show(const struct what_if *what_if, const char *hunt,
                                  const char *began, bool all);
MUST_USE enum status what_if_show_json(const struct what_if *what_if, const char *hunt,
                                       const char *began);

#endif
