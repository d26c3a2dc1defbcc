/* cluster/step/nodes/overheard.h -- Members of an existing cluster that an empty node has heard,
 * and that keep it from founding another (start.h).
 *
 * Silence proves nothing, since their cluster may be partitioned or restarting. A member is
 * forgotten only on evidence that its data was deleted: a probe to its address, sent after it was
 * last heard, gets the response that the node there is in no cluster. A member whose address is
 * unknown is never forgotten. */
#ifndef CAIRN_CLUSTER_STEP_NODES_OVERHEARD_H
#define CAIRN_CLUSTER_STEP_NODES_OVERHEARD_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/values/message.h"

struct cluster;

/* Kinds of address. Each is better than the previous one, and replaces it. */
enum overheard_address {
    OVERHEARD_SOURCE,     /* the host that a message came from; cannot be probed */
    OVERHEARD_CONTACT,    /* the member responded there; it may change with a restart */
    OVERHEARD_ADVERTISED, /* the member's peer.advertise */
};

/* Initialise with zeros. */
struct overheard {
    uint32_t count;
    bool overflowed;   /* a member did not fit, so this node never founds */
    uint32_t handles;  /* given to probes so far */
    uint64_t since_ms; /* when the first member was heard */
    uint64_t probe_ms; /* when to probe again */
    struct overheard_member {
        uint64_t sender; /* the id in its messages, which is random until it has started */
        uint32_t handle; /* of the probes sent since it was last heard; 0: none */
        enum overheard_address kind;
        char address[ADDRESS_LENGTH_MAX + 1];
    } list[NODES_MAX];
};

/* Records a message from a member. */
void overheard_note(struct cluster *cluster, uint64_t sender, enum overheard_address kind,
                    const char *address);
/* Probes the members' addresses. */
void overheard_tick(struct cluster *cluster);
/* Handles a response. Ignores those to other probes. */
void overheard_answered(struct cluster *cluster, const struct watermark_message *answer);

bool overheard_any(const struct overheard *overheard);

#endif
