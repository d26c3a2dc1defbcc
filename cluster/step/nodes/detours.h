/* cluster/step/nodes/detours.h -- Detours: traffic for a node that cannot be reached directly goes
 * through one that reaches both, as in Nifty (Alfatafta et al., OSDI 2020). The protocols above
 * see a network in which the link works.
 *
 * Every second, a node sends REACH to each peer, always directly. It says whether the sender has
 * heard the receiver's lately, and lists the nodes to which the sender is linked. Two nodes are
 * linked while each hears the other and neither bulk connection is silent (bulk_probes.h), so a
 * one-way fault unlinks both ends. A node that is not linked to a peer picks the middle node with
 * the shortest round trips; a hash spreads ties. It keeps the detour for a while after the link has
 * returned, because links flap, unless a stall or restart of either end explains the gap. While the
 * link is broken, a copy of each REACH takes the detour, so that the peer still learns of the
 * sender's other broken links.
 *
 * The driver asks cluster_detour() for every frame, and relays the frames of others without
 * stepping its core. Nothing is replicated. */
#ifndef CAIRN_CLUSTER_STEP_NODES_DETOURS_H
#define CAIRN_CLUSTER_STEP_NODES_DETOURS_H

#include <stdint.h>

#include "cluster/cluster.h"
#include "cluster/step/nodes/bulk_probes.h"

/* How long a link must work before its detour is given up. */
#define DETOURS_HOLD_MS 10000

/* The state of the direct link to one peer; part of struct node_link. */
struct reach {
    uint64_t boot, heard_ms;      /* of its last REACH; 0: none */
    bool hears_us;                /* by that message */
    bool avoids_link;             /* likewise */
    bool sent;                    /* we have sent one to that boot */
    bool sent_heard, sent_silent; /* what the last of those said */
    bool was_linked;              /* ever */
    bool broken;                  /* reported to operators */
    uint64_t linked_ms;           /* since when; 0: it is not linked */
    uint64_t down_ms;             /* time for which only a middle node reached it, of late */
    uint64_t gap_ms;              /* the part of that since it was last linked */
    uint64_t stalled_ms;          /* when it last showed that it had stalled or restarted */
    struct cluster_detour detour;
    struct bulk_probes bulk;
    uint64_t listed_ms; /* when the list last came, directly or through a detour */
    uint32_t count;
    struct reach_entry list[NODES_MAX];
};

struct detours {
    uint64_t send_ms, ticked_ms;
    uint64_t stalled_ms; /* the end of this node's last stall */
    bool any;            /* false: no link has a detour */
};

void detours_tick(struct cluster *cluster);
void detours_received(struct cluster *cluster, const struct cluster_event *event);
void detours_bulk_progress(struct cluster *cluster, uint64_t node);

#endif
