/* cluster/step/nodes/migration.h -- Migration of data below LEVEL_SERVED_MIN.
 *
 * The state machines read every level, but the rest of the core serves only the newest two. Below
 * those, a node replicates and applies what is logged, and the only record that it proposes is
 * LEVEL. The system group's leader raises the level as usual (level.h), except that it waits
 * neither for a hold nor for members to rest. It still needs every member's mark.
 *
 * A restarted node's system state may predate the migration, and stays so while the system group
 * has no quorum. A directory that is marked with LEVEL_SERVED_MIN at the start therefore counts as
 * migrated. That is safe even if LEVEL was never committed: the mark is requested only once every
 * member supports that level, and any record raises the state that applies it to its own level.
 *
 * An older release would go on serving at the old level beside nodes that do not. A migrating node
 * that hears one exits before it has marked its directory, so that it can be downgraded again. */
#ifndef CAIRN_CLUSTER_STEP_NODES_MIGRATION_H
#define CAIRN_CLUSTER_STEP_NODES_MIGRATION_H

#include <stdint.h>

struct cluster;
struct level_peer;

struct migration {
    bool refused;     /* a member runs an older release */
    uint64_t note_ms; /* when to log what the migration waits for; 0: it has not begun */
    char reason[512]; /* why the node does not serve */
};

/* Checks a peer's advertisement. Returns false if the migration is refused. */
bool migration_accepts(struct cluster *cluster, const struct level_peer *peer);
/* Updates the reason, and logs it when it lasts. */
void migration_tick(struct cluster *cluster);

#endif
