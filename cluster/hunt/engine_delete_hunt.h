/* cluster/hunt/engine_delete_hunt.h -- Hunt deletion: copies all of an engine's lists without the
 * hunts' entries, and remaps the references.
 *
 * That takes as long as restoring a snapshot of the range, so it is done in slices (work.h). Until
 * the last one, the engine is intact and may be read, but must not change. */
#ifndef CAIRN_CLUSTER_HUNT_ENGINE_DELETE_HUNT_H
#define CAIRN_CLUSTER_HUNT_ENGINE_DELETE_HUNT_H

#include <stdint.h>

#include "cluster/hunt/engine.h"

struct engine_deletion;

/* Begins to delete `hunts`, a bit mask. Returns NULL if out of memory. */
struct engine_deletion *engine_deletion_new(struct engine *engine, uint64_t hunts);
void engine_deletion_free(struct engine_deletion *deletion);

/* Does about `work` units, which count as the engine's. Returns NULL while there is more to do, and
 * then the new engine. The old one then serves only a snapshot in progress and the names that it
 * has returned, until engine_free. */
struct engine *engine_deletion_continue(struct engine_deletion *deletion, uint64_t work);

/* Does a whole deletion at once. Returns the new engine, or NULL if out of memory. */
struct engine *engine_delete_hunt(struct engine *engine, uint64_t hunts);

#endif
