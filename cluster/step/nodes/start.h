/* cluster/step/nodes/start.h -- What a start may do.
 *
 * A node finds an empty directory, or one that it used before, and neither tells all. An empty one
 * may be a volume that was not mounted: a node that founds then makes a second cluster beside the
 * one that it belongs to. A used one may be a copy or a backup: it has forgotten votes that it gave
 * and entries that it acknowledged, and a group that counts on it can lose what was committed. So
 * the others are asked before anything is done, and what follows from their answers is decided
 * here, as a function of values.
 *
 * An empty directory:
 *   found          nobody speaks to it for two seconds: it founds. A member of a cluster does, to
 *                  a node that was here: it refuses, as this is the directory of a lost one.
 *   found, join    one that answers is a member: it joins. Every address has answered that it is
 *                  empty, and none that may found has a smaller id: it founds. Else it waits, and
 *                  says for whom. A host name may not have all its addresses yet, so with one the
 *                  node listens for two seconds too, and does not found alone.
 *   expect, join   the same, but exactly so many nodes must be empty, itself included
 *   join           it joins
 *   neither        it waits for a configuration
 *
 * A used one:
 *   nobody has answered                            it waits
 *   they heard no more than what is here           it goes on
 *   they heard of later writes                     it is old, and takes no part
 *   they hear another process with this id         it waits until that has ended
 *   its cluster was recovered without it           it takes no part, also where it runs already
 *
 * The last one is because two of the old nodes could work on beside the new cluster
 * (recovery/recovery.h).
 *
 * How far a directory is, is the number of its last durable write (its witness). Every node tells
 * its own to all once a second, and to a node with each vote and acknowledgement.
 *
 * Going on is decided for each group: a replica takes part when those who have answered make a
 * majority with it. With fewer the group could do nothing anyway, so asking costs a round trip and
 * no availability. A sole voter needs nobody; it asks those whom it knows all the same, and waits
 * for them half a second at most.
 *
 * What this cannot notice: all nodes put back together; one that is alone, or was when the copy was
 * made, for such a directory names nobody to ask; and what was written in the last second before
 * the copy's original ended, where the leader that heard it is gone too (in the last two, where the
 * others have crashed as well). */
#ifndef CAIRN_CLUSTER_STEP_NODES_START_H
#define CAIRN_CLUSTER_STEP_NODES_START_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/raft/replica_set.h"

/* Members dial a member's address all the time, and say something when somebody listens there. */
#define START_LISTEN_MS 2000

/* A node that is linked for so long and does not answer does not know the question. */
#define START_MUTE_MS 2000

/* Nothing heard of an earlier start for so long: it has ended. A node that runs says something to
 * every member each 200 ms. */
#define START_SILENT_MS 500

/* A node that can do without the others' answers gives them so long all the same. */
#define START_PATIENCE_MS 500

#define START_PEERS_MAX (NODES_MAX + CONTACTS_MAX)

enum start_says {
    START_SAYS_NOTHING,
    START_SAYS_MUTE,     /* it is there, and is of a version that does not know the question */
    START_SAYS_EMPTY,    /* in no cluster */
    START_SAYS_MEMBER,   /* of one */
    START_SAYS_OURSELVES /* the address is our own */
};

/* An address of cluster.join, or a member that the directory names. */
struct start_peer {
    enum start_says says;
    uint64_t node;  /* whose answer it is; 0: not known */
    bool optional;  /* a cluster may be founded without its answer */
    bool founds;    /* EMPTY: it may found too */
    uint64_t heard; /* MEMBER: the highest write of ours that it heard of; 0: none */
    bool forgot;    /* MEMBER: its own directory is old: that it heard nothing means nothing */
    bool hears_us;  /* MEMBER: it hears another process with our id */
    bool votes;     /* MEMBER: it votes in a group: ours is not the only directory that counts */
};

struct start_view {
    uint64_t node;      /* our id */
    uint64_t write;     /* the directory's last one; 0: it is empty */
    bool old;           /* it was found to be old before */
    bool replaced;      /* another cluster was recovered from ours, without this node */
    bool irreplaceable; /* as it says, a group has no other voter: without it that is gone */
    bool founds, joins; /* as configured */
    uint32_t expect;    /* the same; 0: not set */
    bool named;         /* cluster.join has a host name */
    bool unresolved;    /* and not all of its addresses are among the peers */
    bool hidden;        /* nobody can know our address yet */
    bool overheard;     /* a member of a cluster speaks to a node that was at our address */
    uint64_t waited_ms; /* since the start */
    const struct start_peer *peers;
    uint32_t count;
};

enum start_verdict {
    START_WAITS,
    START_FOUNDS,
    START_JOINS,
    START_REFUSES,
    START_GOES_ON,
    START_IS_OLD,
    START_IS_REPLACED,
};

struct start_decision {
    enum start_verdict verdict;
    uint32_t waits_for; /* WAITS: the place of a peer; the count: nobody in particular */
    uint64_t heard;     /* IS_OLD: the highest write that was heard of, where that is why. GOES_ON:
                         * the same, of an old directory that no other can replace; else 0 */
};

struct start_decision start_decide(const struct start_view *view);

/* The distinct nodes that are known to be empty, this one included. */
uint32_t start_count_empty(const struct start_view *view);

/* Whether a group of these can go on without us, whose directory is old: a majority of its voters
 * are others that answer, and none of them hears another process with our id. */
bool start_is_replaceable(const struct start_view *view, const struct replica *replicas,
                          uint32_t count);

/* Whether our replica may take part in a group of these; none: it has not heard of any yet. */
bool start_takes_part(const struct start_view *view, const struct replica *replicas,
                      uint32_t count);

#endif
