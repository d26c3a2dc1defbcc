/* cluster/step/nodes/last_addresses.h -- Member addresses recovered from the stored system log,
 * used to reconnect after a restart. A restarted node knows only its system snapshot. Later entries
 * are applied once a leader confirms that they are committed, but no leader can be elected or
 * reached until the nodes connect. So the addresses in the restored log, committed or not, are
 * dialled as hints. If a hint is wrong, the member sends its address once it links to this node
 * (join_introduce), and applied entries replace the hint.
 *
 * The log may name many more than NODES_MAX nodes, so removed ones give up their slots. A removal
 * may be uncommitted, so the node is still dialled while in a local replica's configuration. */
#ifndef CAIRN_CLUSTER_STEP_NODES_LAST_ADDRESSES_H
#define CAIRN_CLUSTER_STEP_NODES_LAST_ADDRESSES_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/values/record.h"
#include "cluster/values/settings.h"

struct cluster;

struct last_addresses {
    uint32_t count;
    bool due;                /* to be dialled */
    uint64_t snapshot_index; /* entries up to this one are contained in the snapshot */
    struct last_address {
        uint64_t id, boot;
        bool removed; /* by an entry that may be uncommitted */
        struct name name;
        char peer[ADDRESS_LENGTH_MAX + 1];
    } list[NODES_MAX];
};

/* Called when the system group's snapshot at this index has been restored. */
void last_addresses_snapshot(struct cluster *cluster, uint64_t index);
/* Called for each restored record of the system group. */
void last_addresses_note(struct cluster *cluster, uint64_t index, const struct record *record);
void last_addresses_bootstrap(struct cluster *cluster, const struct member *members,
                              uint32_t count);
/* Called when everything is restored. */
void last_addresses_begin(struct cluster *cluster);
void last_addresses_dial(struct cluster *cluster);
/* Records an address that a member reported itself. */
void last_addresses_heard(struct cluster *cluster, const struct member *member);
/* Returns the node's address if it is from a boot later than `boot`, or NULL. */
const char *last_addresses_after(const struct cluster *cluster, uint64_t node, uint64_t boot);
void last_addresses_forget(struct cluster *cluster, uint64_t node);

#endif
