/* cluster/members/members_internal.h -- Declarations shared by the membership module's files. See
 * members.h for the protocol. An `index` is a member's position in `entries`. */
#ifndef CAIRN_CLUSTER_MEMBERS_MEMBERS_INTERNAL_H
#define CAIRN_CLUSTER_MEMBERS_MEMBERS_INTERNAL_H

#include <stdint.h>

#include "cluster/base/rng.h"
#include "cluster/members/members.h"
#include "cluster/members/ping_times.h"

/* Number of recent pings remembered. */
#define PINGS_MAX 64

/* Number of indirect probes, and of confirmations that shorten a suspicion to its minimum. */
#define HELPERS 3

#define HEALTH_MAX 8

/* Suspect, failed and unheard members pinged per period, in addition to the probe. */
#define TOUCHES 3

/* Gossip interval, recipients per interval, and updates per message. */
#define FLUSH_US         UINT64_C(20000)
#define FANOUT           4
#define MESSAGE_NEWS_MAX 12

#define SELF 0

/* A member's frequently read state. Details and hints are in separate arrays. */
struct entry {
    uint64_t id;
    struct life life;
    uint64_t hash;     /* contribution to the digest; 0 while unheard */
    uint64_t since_us; /* when the liveness last changed */
    uint64_t known_us; /* when we learned of this boot */

    uint64_t deadline_us; /* SUSPECT: deadline for a refutation */
    struct accusation accusations[OBSERVERS_MAX];
    uint8_t accusation_count;
    uint8_t own_evidence; /* our refused connections and failed probes, for this life */

    uint8_t bucket;     /* its anti-entropy bucket (members_sync.c) */
    uint8_t news_left;  /* remaining transmissions of its life */
    uint8_t hints_left; /* remaining transmissions of its hints */
    bool pending;       /* in members.pending */
    bool listed;
    bool answered; /* since the last refused connection; if not, a refusal is no new evidence */

    bool measured;
    int64_t clock_offset_us;
    uint64_t clock_error_us, measured_us;
    struct ping_times ping_times;

    uint32_t echo; /* last pull in which a peer's view matched this entry */
};

enum ping_purpose {
    PING_NONE = 0,
    PING_PROBE, /* the failure detector's probe */
    PING_TOUCH, /* only exchanges state; a timeout has no effect */
    PING_RELAY, /* indirect probe for another node */
};

struct ping {
    enum ping_purpose purpose;
    uint32_t number;
    uint64_t target;
    uint64_t sent_us, sent_physical_us;
    uint64_t requester; /* RELAY */
    uint32_t requester_probe;
    uint64_t nack_us; /* RELAY: when to send a nack; 0: sent */
};

struct probe {
    bool active;
    bool indirect; /* helpers have been asked */
    uint32_t number;
    uint64_t target;
    uint64_t indirect_us, end_us;
    uint32_t helpers, nacks;
};

struct members {
    uint32_t members_max, count;
    struct entry *entries; /* this node first, then the others in any order */
    struct member_details *details;
    struct member_hints *hints;
    uint16_t *by_id; /* indexes sorted by id */
    uint16_t *ring;  /* indexes except SELF, in probe order */
    uint16_t *pending;
    uint32_t ring_at, touch_at, pending_count;

    uint32_t live, suspects, troubled; /* alive or suspect; suspect; suspect, failed or unheard */
    uint64_t buckets[GOSSIP_BUCKETS];
    uint64_t changed_us; /* when the digest last changed */

    struct timeouts timeouts;
    struct rng rng;
    uint64_t last_us; /* of the last event */
    uint32_t health;
    bool usurped, leaving;

    uint32_t ping_number;
    struct ping pings[PINGS_MAX]; /* indexed by number */
    uint32_t relays;              /* relayed pings whose nack is not yet sent */
    struct probe probe;
    uint64_t next_probe_us, next_touch_us, next_flush_us;
    uint64_t probe_next; /* member to probe next; 0: follow `ring` */

    uint64_t pulled_us;
    uint32_t pull_number;
};

/* members_roster.c: the member table. */

#define ROSTER_NONE UINT32_MAX

uint32_t roster_index(const struct members *members, uint64_t id); /* ROSTER_NONE: unknown */

/* Adds a member. If the table is full, evicts an unlisted member that has failed or left, or
 * returns ROSTER_NONE if there is none. */
uint32_t roster_add(struct members *members, uint64_t id, const struct member_details *details);
void roster_drop(struct members *members, uint32_t index);

/* Advances a member's life and updates all derived state; nothing else may change a life. A
 * liveness change is reported in `output`, which is NULL for this node. */
void roster_set_life(struct members *members, uint32_t index, const struct life *after,
                     struct members_output *output);

bool life_routable(const struct life *life);

/* Picks up to `wanted` routable members at random, excluding this node and `without`. */
uint32_t roster_pick(struct members *members, uint32_t wanted, uint64_t without, uint64_t *ids);

/* Returns the next member to probe, or 0. */
uint64_t roster_next(struct members *members);

/* members_news.c: dissemination. */

struct members_bundle {
    const struct rumour *rumours;
    uint32_t count;
};

/* Queues the member's life for dissemination. */
void news_arm(struct members *members, uint32_t index);
/* Limits an update that arrived in bulk to one gossip round. Other nodes also learn it in bulk when
 * their digests differ. */
void news_arm_few(struct members *members, uint32_t index);
void news_arm_hints(struct members *members, uint32_t index);

/* Returns the rumours to piggyback on a message to this node. */
struct members_bundle news_for(struct members *members, uint64_t to, struct members_output *output);

/* Appends the member's full state as a rumour. Returns false if the output is full. */
bool news_record(const struct members *members, uint32_t index, struct members_output *output);

/* Returns true if an update needs its own message. Hints do not; they wait for pings. */
bool news_wait(const struct members *members);
/* Sends the queued updates if the gossip interval has elapsed. */
void news_flush(struct members *members, struct members_output *output);

/* Appends a message. The output is sized for the most that one call can send. */
void news_send(struct members_output *output, uint64_t to, const struct gossip *message);

/* members_probe.c: probing. */

void probe_tick(struct members *members, const struct now *now, struct members_output *output);
void probe_touch(struct members *members, const struct now *now, uint64_t id,
                 struct members_output *output);
/* Asks helpers to probe a member that refuses our connections. */
void probe_confirm(struct members *members, uint64_t id, struct members_output *output);
void probe_ping(struct members *members, const struct now *now, uint64_t from,
                const struct gossip *message, struct members_output *output);
void probe_ack(struct members *members, const struct now *now, uint64_t from,
               const struct gossip *message, struct members_output *output);
void probe_request(struct members *members, const struct now *now, uint64_t from,
                   const struct gossip *message, struct members_output *output);
void probe_nack(struct members *members, const struct gossip *message);

/* members_suspect.c: suspicion. */

/* Records local evidence against a member. */
void suspect_accuse(struct members *members, uint32_t index, bool refused,
                    struct members_output *output);
/* Records other observers' evidence about the member's current life. */
void suspect_hear(struct members *members, uint32_t index, const struct rumour *rumour);
void suspect_expire(struct members *members, struct members_output *output);
/* Extends all suspicion timeouts after a local pause. */
void suspect_delay(struct members *members, uint64_t gap_us);
void suspect_adjust_health(struct members *members, int change);

/* members_merge.c: merging of received rumours. */

enum merge_from {
    MERGE_NEWS,
    MERGE_VIEW, /* from a VIEW message */
    MERGE_BULK, /* from a large VIEW message */
};
void merge_rumour(struct members *members, const struct rumour *rumour, enum merge_from from,
                  struct members_output *output);

/* members_sync.c: anti-entropy. */

void sync_compare(struct members *members, uint64_t with, uint64_t digest,
                  struct members_output *output);
void sync_pull(struct members *members, uint64_t from, const struct gossip *message,
               struct members_output *output);
void sync_view(struct members *members, uint64_t from, const struct gossip *message,
               struct members_output *output);

#endif
