/* cluster/raft/group_internal.h -- What the parts of a group share. Nobody else includes it.
 *
 *   group_life.c     founding, restoring, time, and what a group tells about itself
 *   group_raft.c     every call of libraft, and taking its updates apart
 *   group_receive.c  judging a message, and splitting an AppendEntries
 *   group_propose.c   new entries, changes of the configuration, handing over
 *   group_durable.c  what is written, and what of it is on disk
 *   group_send.c     messages out, with their entries
 *   group_follower.c a leader's record of each follower; who is behind
 *   group_apply.c    committed entries, and reading the log back
 *   group_compact.c  what a snapshot replaces
 *   group_adopt.c    a snapshot that another replica took
 *
 * Every public function that does something is group_enter, its own work, group_leave. */
#ifndef CAIRN_CLUSTER_RAFT_GROUP_INTERNAL_H
#define CAIRN_CLUSTER_RAFT_GROUP_INTERNAL_H

#include <raft.h>

#include "cluster/raft/group.h"
#include "cluster/raft/outbox.h"
#include "cluster/raft/tail.h"
#include "cluster/raft/terms.h"

#if RAFT_VERSION_NUMBER < 2201
#error                                                                                             \
    "libraft before 0.22.1 commits entries of old terms by counting: acknowledged claims get lost"
#endif

/* All groups of a node fire on one grid. That of leaders is as wide as their heartbeats are apart,
 * so that an idle node sends each peer one message for all that it leads, whenever it began to lead
 * them or had something to say last. Only who was sent something in the last half of that time is
 * passed over. */
#define GROUP_GRID_MS  10
#define GROUP_QUIET_MS (GROUP_HEARTBEAT_MS / 2)

/* A replica that hears nothing from its leader for longer has lost contact. */
#define GROUP_CONTACT_MS (UINT64_C(2) * GROUP_ELECTION_MS)

/* Entries that wait for the disk or for the other replicas; bytes are bounded by twice the tail. */
#define GROUP_PENDING_ENTRIES_MAX 4096

/* The tail's bound by number: tiny entries cost more than their payload. */
#define GROUP_TAIL_ENTRIES_MAX 4096

/* Steps that one AppendEntries is split into; what is beyond counts as lost on the way. Each step
 * makes up to three effects. */
#define GROUP_PARTS_MAX 8

/* The newest index that a ticket's write made durable, as far as no truncation overtook it. */
struct written {
    uint64_t ticket, last;
};

/* Entries read back from the log: first the caller's (only during group_log_read), then copies
 * that wait to be applied. */
struct log_part {
    uint64_t first;
    uint32_t count;
    const struct log_entry *entries;
};

/* A replica's lag, measured in time: how long it takes to reach an index that its leader had. */
struct lag {
    uint64_t target, target_ms;
    bool behind;
};

/* What a leader knows of another replica. */
struct follower {
    uint64_t replica;  /* 0: a free place */
    uint64_t heard_ms; /* when it answered last */
    uint64_t known_ms; /* since when we lead it */
    struct lag lag;

    /* The run: entries after `from` are sent in order, each once, until the follower rejects
     * something. `next` is the AppendEntries that continues it; its count is what libraft has
     * asked for and is not sent yet. */
    bool running;
    bool heartbeat_due;
    uint64_t from;
    struct held_message next;

    /* Slow start, from a rejection until all is acknowledged: each batch takes a credit, and each
     * acknowledgement gives two. Otherwise every late rejection would have everything sent again,
     * which causes more of them. */
    bool recovering;
    uint32_t credits;
};

struct group {
    struct group_config config;
    struct raft raft;
    bool started, broken;
    bool passive;                /* group_set_passive */
    struct replica_set replicas; /* the newest configuration of the log, committed or not */
    struct terms terms;
    struct tail tail;
    struct outbox outbox;

    /* Between group_restore and group_start. */
    struct raft_entry *restored;
    uint32_t restored_count, restored_capacity;

    uint64_t now_ms;        /* never steps back */
    uint64_t turn_ticket;   /* of the newest turn */
    uint32_t effects_limit; /* of this call */

    uint64_t durable_ticket; /* everything up to it is on disk */
    uint64_t state_ticket;   /* the newest write of term and vote */
    uint64_t write_ticket;   /* the newest write */
    struct written *writes;  /* on their way; oldest first */
    uint32_t writes_count, writes_capacity;
    uint64_t durable_index;

    enum group_role role;
    uint64_t elected_index; /* last index of the log when we were elected */
    uint64_t elected_ms;
    uint64_t beaten_ms; /* the last heartbeat of ours */
    struct follower followers[REPLICA_SET_MAX];
    uint64_t leader, leader_term; /* who sent entries in which term */
    uint64_t leader_heard_ms;     /* and when the last time */
    uint64_t leader_node;         /* and from where */
    bool leader_gone;             /* its node is said to be dead */
    uint64_t leader_index;        /* what this replica must reach to be in sync */
    uint64_t contact_until_ms;    /* it leads, or has heard its leader, lately enough until then */
    struct lag lag;               /* our own */
    uint64_t commit, applied;
    uint64_t applied_bytes;              /* payload, since the start */
    struct group_base base;              /* the snapshot's; index 0: none */
    uint64_t base_before;                /* index of the one before it; 0: none since the start */
    struct replica_set replicas_applied; /* as of the applied index */
    uint64_t replicas_applied_index;
    uint64_t everywhere;                /* a follower's: as its leader told it last */
    uint64_t stranded[REPLICA_SET_MAX]; /* a leader's: who needs what is gone; 0: a free place */

    bool reading; /* READ_LOG is out for read_first to read_last */
    uint64_t read_first, read_last;
    bool read_overtaken;   /* some of it was truncated since: whatever comes is of no use */
    bool send_reads_next;  /* applying and sending take turns to read */
    bool sends_left;       /* messages that found no room in this call's effects */
    struct log_part given; /* during group_log_read */
    struct log_part kept;  /* for applying */
    void *kept_block;      /* where it lies */

    uint64_t dropped;
};

/* group_life.c. group_enter returns false when there is nothing to do any more: broken. */
MUST_USE bool group_enter(struct group *group, const struct group_turn *turn);
void group_leave(struct group *group, const struct group_turn *turn);
void group_break(struct group *group, const struct group_turn *turn, const char *why);
/* Room for n more effects of this call. */
bool group_capacity(const struct group *group, const struct group_turn *turn, uint32_t n);

/* group_raft.c */
void libraft_open(struct group *group);
void libraft_close(struct group *group); /* it may be opened again */
void libraft_start(struct group *group, const struct group_turn *turn,
                   const struct hard_state *hard_state);
void libraft_timeout(struct group *group, const struct group_turn *turn);
void libraft_persisted(struct group *group, const struct group_turn *turn, uint64_t index);
/* The snapshot is taken and the log gone through an entry. */
void libraft_compact(struct group *group, const struct group_turn *turn, uint64_t through);
/* The CHANGE that is noted as not committed is committed. */
void libraft_confirm_change(struct group *group, const struct group_turn *turn);
/* All but AppendEntries and votes; the answer goes to `node`. */
void libraft_receive(struct group *group, const struct group_turn *turn,
                     const struct group_message *message, uint64_t node);
void libraft_vote(struct group *group, const struct group_turn *turn,
                  const struct group_message *message, uint64_t node);
/* An AppendEntries of at most one CHANGE, the first. */
void libraft_append(struct group *group, const struct group_turn *turn,
                    const struct group_message *message, uint64_t node);
/* The block is taken over in any case. */
MUST_USE enum status libraft_submit(struct group *group, const struct group_turn *turn,
                                    enum entry_type type, uint8_t *block, uint32_t bytes);
MUST_USE enum status libraft_transfer(struct group *group, const struct group_turn *turn,
                                      uint64_t replica);
uint64_t libraft_deadline(const struct group *group);
/* A follower's election time-out ends at this time, unless it hears of a leader. */
void libraft_end_follower(struct group *group, uint64_t at_ms);
uint64_t libraft_term(const struct group *group);
uint64_t libraft_vote_given(const struct group *group);
/* As far as libraft was told that the log is on disk. */
uint64_t libraft_stored(const struct group *group);
uint64_t libraft_match(const struct group *group, uint64_t replica);
bool libraft_transferring(const struct group *group);
/* The index of the CHANGE that is not known to be committed; 0: none. */
uint64_t libraft_open_change(const struct group *group);
/* Of the newest that is. */
uint64_t libraft_last_change(const struct group *group);

/* group_durable.c */
void durable_write_state(struct group *group, const struct group_turn *turn,
                         const struct hard_state *hard_state);
/* Entries of one block from index `first` on, which is taken over. */
void durable_write_entries(struct group *group, const struct group_turn *turn, uint64_t first,
                           const struct raft_entry *entries, uint32_t count);
/* Tells libraft what has become durable, when it can hear it. */
void durable_report(struct group *group, const struct group_turn *turn);
/* Payload bytes and entries that are not durable, or, on a leader, not committed. */
bool durable_has_capacity(const struct group *group, uint64_t bytes, uint64_t entries);

/* group_send.c */
void send_hold(struct group *group, const struct group_message *message, uint64_t node);
void send_flush(struct group *group, const struct group_turn *turn);
/* A follower on this node has answered, in our term and not late. */
void send_answered(struct group *group, const struct group_message *result, uint64_t node);
/* Reading that a waiting AppendEntries needs: false when none does. */
bool send_wants(const struct group *group, uint64_t *ret_first, uint64_t *ret_last,
                uint32_t *ret_bytes_max);
/* Our own node, once the configuration tells; 0 before. */
uint64_t send_own_node(const struct group *group);

/* group_follower.c */
/* Makes the record where there is none. */
struct follower *follower_of(struct group *group, uint64_t replica);
void followers_elected(struct group *group);
void lag_watch_followers(struct group *group);
/* An AppendEntries of the present leader has come; before leader_term is updated. */
void lag_heard_leader(struct group *group, const struct group_message *append);
void lag_watch_own(struct group *group);

/* group_apply.c */
void apply_skip_internal(struct group *group);
void apply_read_log(struct group *group, const struct group_turn *turn);
void apply_evict(struct group *group);

/* group_compact.c */
/* The last entry that all replicas are known to have on disk. */
uint64_t compact_everywhere(const struct group *group);
/* The log may be cut further by now. */
void compact_more(struct group *group, const struct group_turn *turn);
/* A replica needs entries that are gone, or has answered that it does not. libraft may say the
 * former once in half a minute only, so it is remembered of each of them. */
void compact_strand(struct group *group, uint64_t replica);
void compact_reach(struct group *group, uint64_t replica);
/* The message begins the log for a replica that has nothing, and a snapshot is the shorter way. */
bool compact_too_much(const struct group *group, const struct group_message *append);

/* Whether the log has this entry of this term. */
static inline bool group_has(const struct group *group, uint64_t index, uint64_t term)
{
    return terms_of(&group->terms, index) == term && term != 0;
}

#endif
