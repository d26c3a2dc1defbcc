/* cluster/step/snapshots/state_reader.h -- A group's state from the chunks of its snapshot,
 * wherever they come from: our own disk, a leader, or a node that gives out a copy. */
#ifndef CAIRN_CLUSTER_STEP_SNAPSHOTS_STATE_READER_H
#define CAIRN_CLUSTER_STEP_SNAPSHOTS_STATE_READER_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/ranges/range_snapshot.h"
#include "cluster/raft/group_base.h"
#include "cluster/snapshot/snapshot.h"
#include "cluster/system/system_snapshot.h"
#include "cluster/values/settings.h"

/* Zeros: it reads nothing. */
struct state_reader {
    struct snapshot_reader snapshot; /* has the number of chunks so far */
    struct range_restore *range;
    struct system_restore *system; /* one of the two, while it reads */
};

/* What a whole snapshot says. */
struct read_state {
    struct group_base base;
    struct settings settings;
    struct range_state *range; /* one of the two */
    struct system_state *system;
};

/* Drops what was read before. STATUS_NO_MEMORY: it reads nothing. */
MUST_USE enum status state_reader_begin(struct state_reader *reader, uint32_t group,
                                        uint64_t index_secret);
void state_reader_end(struct state_reader *reader);
bool state_reader_reads(const struct state_reader *reader);

/* The next chunk, from anywhere. *ret_ended: it was the last one. STATUS_CORRUPT: it is no snapshot
 * of this group; STATUS_NO_MEMORY. */
MUST_USE enum status state_reader_take(struct state_reader *reader, const uint8_t *data,
                                       uint32_t bytes, bool *ret_ended);

/* After the last one: hands the state out, and ends. */
void state_reader_finish(struct state_reader *reader, struct read_state *ret_state);

void read_state_free(struct read_state *state);

#endif
