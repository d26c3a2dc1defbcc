/* cluster/step/snapshots/state_reader.h -- Decoding a group's state from snapshot chunks, whether
 * from disk, a leader or a system copy. */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_STATE_READER_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_STATE_READER_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/ranges/range_snapshot.h"
#include "cluster/raft/group_base.h"
#include "cluster/snapshot/snapshot.h"
#include "cluster/system/system_snapshot.h"
#include "cluster/values/settings.h"

/* Zero-initialised means idle. */
struct state_reader {
    struct snapshot_reader snapshot; /* counts the chunks so far */
    struct range_restore *range;
    struct system_restore *system; /* one of the two is set while reading */
};

/* A decoded snapshot. */
struct read_state {
    struct group_base base;
    struct settings settings;
    struct range_state *range; /* either this or `system` is set */
    struct system_state *system;
};

/* Discards any previous read. A range uses `pool`, which may be NULL, as in range_state_share(). On
 * STATUS_NO_MEMORY the reader is idle. */
MUST_USE enum status state_reader_begin(struct state_reader *reader, uint32_t group,
                                        uint64_t index_secret, struct intern_pool *pool);
void state_reader_end(struct state_reader *reader);
bool state_reader_active(const struct state_reader *reader);

/* Decodes the next chunk, which may be untrusted, and sets *ret_ended after the last. Returns
 * STATUS_CORRUPT if it is not a snapshot of this group, or STATUS_NO_MEMORY. */
MUST_USE enum status state_reader_feed(struct state_reader *reader, const uint8_t *data,
                                       uint32_t bytes, bool *ret_ended);

/* After the last chunk, transfers the state to the caller and ends the read. */
void state_reader_finish(struct state_reader *reader, struct read_state *ret_state);

void read_state_free(struct read_state *state);

#endif
