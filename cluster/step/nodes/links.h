/* cluster/step/nodes/links.h -- The set of nodes that this node has dialled by id.
 *
 * Members stay linked. A link to any other node (a removed member, a rejected joiner, an address
 * from an old log) is closed a few seconds after it was last dialled, and the per-node tables of
 * the core forget that node. Node ids are never reused, so without this every replaced disk would
 * occupy a slot for ever. */
#ifndef CAIRN_CLUSTER_STEP_NODES_LINKS_H
#define CAIRN_CLUSTER_STEP_NODES_LINKS_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/step/nodes/detours.h"

struct cluster;

/* How long a link to a non-member stays open. */
#define LINKS_LINGER_MS 5000

struct links {
    uint64_t due_ms; /* when to look for links to close */
    uint32_t count;
    struct node_link {
        uint64_t node;
        uint64_t needed_ms; /* when it was last dialled, or seen to be a member */
        struct reach reach;
    } list[LINKS_MAX];
};

/* Opens a link to the node, or moves it to this address, which is copied. Needs capacity for two
 * effects: at LINKS_MAX, the least recently needed link to a non-member is closed. */
void links_dial(struct cluster *cluster, uint64_t node, const char *address);
/* Returns the position of the node's link in the list, or the list's count. */
uint32_t links_position(const struct cluster *cluster, uint64_t node);
void links_tick(struct cluster *cluster);

#endif
