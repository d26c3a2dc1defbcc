/* node/turn/zone_watch.h -- Detection of groups that have a quorum in one zone, and would stop if
 * that zone were lost.
 *
 * Nothing is reported unless the members that are not draining name at least two zones, or for a
 * group with a single voter, which no placement can protect. As in the planner, a node without a
 * zone fails alone.
 *
 * The planner passes through such placements while nodes join. So a report begins only once no
 * replica has moved for ZONE_WATCH_REST_MS, and a moving group counts as it did before its move.
 * Not thread-safe. */
#ifndef CAIRN_NODE_TURN_ZONE_WATCH_H
#define CAIRN_NODE_TURN_ZONE_WATCH_H

#include "cluster/stalls.h"
#include "cluster/system/system_state.h"

#define ZONE_WATCH_REST_MS 5000

/* Starts as all zeros. */
struct zone_watch {
    struct name
        holders[PLACEMENT_GROUPS_MAX]; /* by group index: the zone with its quorum; "": none */
    uint64_t due_ms;                   /* when the report begins; 0: not scheduled */
    bool reporting;
};

struct zone_quorums {
    struct stall groups; /* without nodes; `present`: there is something to report */
    uint32_t zone_count;
    const struct name *zones[NODES_MAX]; /* valid until the next update */
};

/* Visits every group, so call it about once a second. The cluster must have been founded. */
void zone_watch_update(struct zone_watch *watch, const struct system_state *system, uint64_t now_ms,
                       struct zone_quorums *ret_quorums);

#endif
