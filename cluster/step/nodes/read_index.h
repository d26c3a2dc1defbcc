/* cluster/step/nodes/read_index.h -- ReadIndex for the system group (Ongaro, 2014, section 6.4):
 * reads at the leader that reflect every acknowledged write, and add nothing to the log. A barrier
 * entry, as in a range, would not do, because anyone can cause such reads.
 *
 * A leader may have been deposed without knowing it. libraft's replies do not say which heartbeat
 * they answer, so the leader sends numbered rounds of READ_INDEX to the voters, and each echoes a
 * round only while the leader's term is its own. A quorum of echoes proves that no later leader had
 * been elected when the round started. A read therefore waits for a round that starts after it has
 * arrived. One round is in flight at a time, and all reads that arrive meanwhile share the next.
 *
 * The caller keeps each read's state and polls it (cluster_system_read), so nothing here grows with
 * the number of reads. */
#ifndef CAIRN_CLUSTER_STEP_NODES_READ_INDEX_H
#define CAIRN_CLUSTER_STEP_NODES_READ_INDEX_H

#include <stdint.h>

#include "cluster/raft/replica_set.h"
#include "cluster/values/message.h"

struct cluster;

/* Rounds are numbered from 1 in each boot. A node never leads in the same term after a restart, so
 * an echo from an earlier boot matches no round. */
struct read_index {
    uint64_t wanted, started, confirmed; /* the highest round that is each of these */
    /* The round that started last. */
    uint64_t term;
    uint64_t resend_ms;
    uint32_t echo_count;
    uint64_t echoed[REPLICA_SET_MAX]; /* replica numbers */
};

/* Handles EVENT_READ_INDEX. */
void read_index_handle(struct cluster *cluster, uint64_t round);
void read_index_tick(struct cluster *cluster);

/* Handles MESSAGE_READ_INDEX and its echo. */
void read_index_received(struct cluster *cluster, uint64_t from, const struct message *message);

#endif
