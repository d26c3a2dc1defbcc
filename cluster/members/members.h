/* cluster/members/members.h -- Membership: the gossip failure detector that tracks which nodes are
 * alive, and their addresses.
 *
 * This is SWIM (Das, Gupta, Motivala, 2002) with Lifeguard's local health (Dadgar, Phillips,
 * Currey, 2017). Gossip carries liveness, addresses, load and leader hints. It never changes
 * ownership; only the system group's log does.
 *
 * Probing. Every 200 ms a node pings one member, in shuffled round-robin order. Without an ack
 * after 80 ms it asks three helpers to probe indirectly; without any ack by the end of the period
 * it suspects the member. Helpers that get no ack send a nack. A node that receives neither
 * concludes that the fault is its own: its local health worsens, and it waits up to nine times as
 * long before suspecting others.
 *
 * Suspicion. A suspect remains routable, and can refute the suspicion by raising its incarnation.
 * The timeout ranges from 1 s (small clusters) to several seconds, depending on the number of
 * independent observers, which the rumour names; with a single observer it is six times the
 * minimum. A refused connection is strong evidence: with any evidence from a second observer (or,
 * with two nodes, a second observation) the timeout drops to 100 ms, so a kill -9 is known
 * everywhere in under a second. Further refusals count only after the member has answered again.
 *
 * Convergence. A member's `life` is (boot, incarnation, liveness). The larger value always wins,
 * even over a failed state, so nodes that receive the same rumours in any order agree. Only the
 * member itself raises its boot or incarnation.
 *
 *                        a larger incarnation or boot (from itself)
 *      UNHEARD ---> ALIVE <------------------.-----------------.
 *         |           |  evidence            |                 |
 *         |           v        no refutation |                 |
 *         '------> SUSPECT ------------> FAILED ------------> LEFT (from itself)
 *
 * Dissemination. Liveness and address updates ("news") are sent within 20 ms to four members at a
 * time, are retransmitted more often in larger clusters, and are piggybacked on pings and acks.
 * Hints are only piggybacked. Every ping and ack carries a digest of the sender's view (id, boot,
 * incarnation, and alive, failed or left; not suspicion or hints). If digests differ, anti-entropy
 * compares the views by bucket (PULL) and exchanges the differences both ways (VIEW), so the next
 * ping repairs a missed rumour.
 *
 * Partitions. Suspect, failed and unheard members are also pinged indefinitely, three per period,
 * and members listed by the system group are redialled indefinitely. A partition of any length
 * therefore heals without an operator.
 *
 * Local pauses. If its own tick is late, a node cancels its outstanding probe and extends all
 * suspicion timeouts by the gap, so that it does not blame others for its own pause.
 *
 * Distance. The timeouts above are the base values, which grow with the round trip between nodes
 * (values/timeouts.h). A probe waits for the previous one, so long round trips also slow the pace.
 *
 * Time and the random seed are arguments, and members_new() allocates all memory. Not thread-safe.
 * No peer message can cause an abort. */
#ifndef CAIRN_CLUSTER_MEMBERS_MEMBERS_H
#define CAIRN_CLUSTER_MEMBERS_MEMBERS_H

#include <stdint.h>

#include "cluster/base/bounds.h"
#include "cluster/base/status.h"
#include "cluster/members/skew.h"
#include "cluster/values/gossip.h"
#include "cluster/values/now.h"
#include "cluster/values/timeouts.h"

#define MEMBERS_PERIOD_US UINT64_C(200000)

/* members_tick() is due every MEMBERS_TICK_US while there are updates or suspicions, otherwise at
 * members_next_us(), and at least every MEMBERS_QUIET_US. A tick that is MEMBERS_LATE_US late
 * indicates a local pause. */
#define MEMBERS_TICK_US  UINT64_C(20000)
#define MEMBERS_QUIET_US UINT64_C(50000)
#define MEMBERS_LATE_US  UINT64_C(80000)

struct members;

struct members_config {
    uint64_t id;   /* random, stored in the data directory; above 0 */
    uint64_t boot; /* above 0, and higher on every start */
    struct member_details details;
    uint32_t members_max; /* from 1 to MEMBERS_MAX */
    uint64_t seed;
};

/* Limits of struct members_output. The caller provides it and each call overwrites it; its pointers
 * stay valid until the next call. */
#define MEMBERS_SENDS_MAX   96
#define MEMBERS_RUMOURS_MAX (MEMBERS_MAX + 512)

struct members_send {
    uint64_t to;
    struct gossip message;
};

/* A change of a member's liveness, and possibly of its incarnation. */
struct members_change {
    uint64_t id;
    struct life before, after;
};

struct members_output {
    uint32_t send_count, change_count, rumour_count;
    struct members_send sends[MEMBERS_SENDS_MAX];
    struct members_change changes[MEMBERS_MAX];
    struct rumour rumours[MEMBERS_RUMOURS_MAX]; /* storage for the messages' rumours */
};

/* Returns NULL if out of memory. */
struct members *members_new(const struct members_config *config);
void members_free(struct members *members);

/* Replaces the base timeouts, for later probes and suspicions. */
void members_set_timeouts(struct members *members, const struct timeouts *timeouts);

void members_tick(struct members *members, const struct now *now, struct members_output *output);

/* Returns when the next tick is needed, as of the last event. */
uint64_t members_next_us(const struct members *members);

/* The sender, from the envelope. The message is untrusted: out-of-range values are ignored. */
struct members_sender {
    uint64_t id, boot;
};
void members_receive(struct members *members, const struct now *now, struct members_sender sender,
                     const struct gossip *message, struct members_output *output);

enum members_link {
    MEMBERS_LINK_UP,      /* connected or reconnected */
    MEMBERS_LINK_DOWN,    /* connection lost */
    MEMBERS_LINK_REFUSED, /* connection refused: nothing is listening */
};
void members_link(struct members *members, const struct now *now, uint64_t id,
                  enum members_link link, struct members_output *output);

/* A member according to the system group. members_list() replaces the full list; they are dialled
 * and pinged indefinitely. It skips this node, and returns STATUS_FULL if some did not fit. */
struct members_listed {
    uint64_t id;
    struct member_details details; /* used until the member gossips its own */
};
MUST_USE enum status members_list(struct members *members, const struct now *now,
                                  const struct members_listed *list, uint32_t count,
                                  struct members_output *output);

/* Sets this node's hints and assigns their `version`. Unchanged hints are not gossiped again. */
void members_set_hints(struct members *members, const struct member_hints *hints);

/* Announces a graceful shutdown. Keep ticking for a few periods so that it spreads. */
void members_leave(struct members *members);

/* The local view of a member. Pointers stay valid until the next mutating call. */
struct members_view {
    uint64_t id;
    struct life life;
    bool routable; /* alive or suspect */
    bool listed;   /* in the system group */
    const struct member_details *details;
    const struct member_hints *hints;
    bool measured; /* its clock was measured during this boot */
    int64_t clock_offset_us;
    uint64_t clock_error_us; /* at the time of measurement */
    uint64_t measured_us;    /* monotonic */
    uint64_t round_trip_us;  /* of its fastest recent ping, even if that timed out; 0: unknown */
};

/* This node is at index 0. The order of the others is arbitrary. */
uint32_t members_count(const struct members *members);
struct members_view members_at(const struct members *members, uint32_t index);
bool members_find(const struct members *members, uint64_t id, struct members_view *ret_view);

/* Returns the view's digest of id, boot, incarnation, and alive (or suspect), failed or left. */
uint64_t members_digest(const struct members *members);

/* Counts the alive and suspect members, including this node. */
uint32_t members_live(const struct members *members);

/* Lists the clock offsets of live members and returns their count. Errors include the possible
 * drift since the measurement; old measurements are omitted. */
uint32_t members_clocks(const struct members *members, const struct now *now,
                        struct skew_sample list[MEMBERS_MAX]);

/* Returns the local health score, 0 (healthy) to 8 (missing replies, slowest to suspect others). */
uint32_t members_health(const struct members *members);

/* Returns true if another process runs with this id and a later boot. This one should then stop. */
bool members_usurped(const struct members *members);

#endif
