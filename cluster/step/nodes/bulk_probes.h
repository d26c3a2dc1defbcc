/* cluster/step/nodes/bulk_probes.h -- Failure detection for bulk connections (node/peers/peers.h).
 *
 * REACH (detours.h) is small and travels on the main connection, so it shows neither a bulk
 * connection that a firewall has forgotten, nor a path that drops large packets. Each node
 * therefore has its driver probe the bulk connection to every peer that it hears, every two
 * seconds. The peer's driver reports each probe as progress, and likewise each part of a long
 * message, which can hold up a probe on a slow link.
 *
 * After three seconds without progress, the receiver calls the connection silent, and says so in
 * REACH. That unlinks both ends, and the sender redials with a backoff. Only progress or a restart
 * of the sender ends the silence, because a connection can be dialled over a path that carries
 * nothing large. */
#ifndef CAIRN_CLUSTER_STEP_NODES_BULK_PROBES_H
#define CAIRN_CLUSTER_STEP_NODES_BULK_PROBES_H

#include <stdint.h>

struct cluster;
struct node_link;

/* The two bulk connections between this node and one boot of a peer; part of struct reach. */
struct bulk_probes {
    /* The peer's connection to this node. */
    bool silent;
    uint64_t
        silent_ms; /* time for which the peer has run since the last progress, or since `silent` */
    /* This node's connection to the peer. */
    bool reported_silent;         /* by the peer's last REACH */
    uint64_t probe_ms, redial_ms; /* when the next of each is due */
    uint32_t backoff_ms;          /* before that redial; 0: there has been none */
};

/* Adds time in which the peer was running. `stalled`: either end has lately not run for a while,
 * which may have delayed a probe. */
void bulk_probes_wait(const struct cluster *cluster, struct bulk_probes *probes,
                      uint64_t elapsed_ms, bool stalled);
void bulk_probes_progress(struct bulk_probes *probes);
/* Returns true if a redial has had its time, and has not ended the silence. */
bool bulk_probes_failed(const struct cluster *cluster, const struct bulk_probes *probes,
                        bool stalled);

/* Adds an EFFECT_PROBE, if one is due. */
void bulk_probes_send(struct cluster *cluster, struct node_link *link);

#endif
