/* cluster/ranges/settling.h -- Reassembly of a settlement from the SETTLE records in a range's log.
 *
 * A settlement is proposed in parts, and takes effect atomically with the last. Part 1 must start
 * at the range's first unsettled epoch, and discards any unfinished run. Any other part must be the
 * next of that run, in the same term. Everything else is ignored: two leaders may write the same
 * settlement, and a deposed leader may leave one incomplete. */
#ifndef CAIRN_CLUSTER_RANGES_SETTLING_H
#define CAIRN_CLUSTER_RANGES_SETTLING_H

#include <stdint.h>

#include "cluster/base/arena.h"
#include "cluster/base/status.h"
#include "cluster/epochs/settle.h"
#include "cluster/hunt/engine.h"

struct settling {
    struct settle_part **parts; /* of the unfinished run */
    uint32_t count, capacity;
    uint64_t term;
};

void settling_init(struct settling *settling);
void settling_fini(struct settling *settling);

/* Takes ownership of a part, and sets *ret_ignored if it does not fit. `next` is the range's first
 * unsettled epoch. Check settling_complete() afterwards. STATUS_NO_MEMORY is fatal to
 * the replica. */
MUST_USE enum status settling_add(struct settling *settling, struct settle_part *part,
                                  uint64_t term, uint64_t next, bool *ret_ignored);

/* Returns true if all parts have arrived. */
bool settling_complete(const struct settling *settling);

/* Converts a complete run into the engine's input, with lists in the arena, and discards it. */
void settling_finish(struct settling *settling, struct arena *arena,
                     struct engine_settlement *ret_settlement, uint64_t *ret_all_settled_next);

#endif
