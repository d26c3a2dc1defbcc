/* cluster/values/message.h -- What nodes say to each other, as values. Bytes are proto/'s business.
 */
#ifndef CAIRN_CLUSTER_VALUES_MESSAGE_H
#define CAIRN_CLUSTER_VALUES_MESSAGE_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/values/action.h"
#include "cluster/values/player_command.h"
#include "cluster/values/gossip.h"
#include "cluster/values/level.h"
#include "cluster/values/log_entry.h"
#include "cluster/values/result.h"

/* Messages of Raft (Ongaro, 2014, figures 3.1 and 5.3), one group's. Numbers equal libraft's. */
enum group_message_type {
    GROUP_APPEND = 1,
    GROUP_APPEND_RESULT = 2,
    GROUP_VOTE = 3,
    GROUP_VOTE_RESULT = 4,
    GROUP_TIMEOUT_NOW = 6,
};

struct group_message {
    uint32_t group;
    enum group_message_type type;
    uint64_t from, to;  /* replica numbers */
    uint64_t from_node; /* where an answer goes; 0: the sender does not know its own node yet */
    uint64_t term;
    union {
        struct {
            uint64_t last_index, last_term;
            bool disrupt_leader, pre_vote;
        } vote;
        struct {
            bool granted, pre_vote;
        } vote_result;
        struct {
            uint64_t previous_index, previous_term, commit;
            uint64_t everywhere; /* all replicas have the log up to it on disk; 0: not known */
            const struct log_entry *entries;
            uint32_t count;
        } append;
        struct {
            uint64_t rejected, last_index;
        } append_result;
        struct {
            uint64_t last_index, last_term;
        } timeout_now;
    };
};

/* A range's leader tells the system group's: version `version` of hunt `hunt` is in my log, and no
 * epoch after `promise` opens before I know from when it is active. */
struct learned_message {
    uint32_t range;
    uint16_t hunt;
    uint32_t version;
    uint64_t promise;
};

/* A range's leader tells the system group's: this pause of the hunt holds in my range. */
struct paused_message {
    uint32_t range;
    uint16_t hunt;
    uint32_t number;
};

/* Something that is to be done to a player of a range that the receiver is believed to lead. */
struct player_command_message {
    uint64_t number; /* the sender's; comes back */
    struct player_command command;
};

struct player_command_result_message {
    uint64_t number;
    bool known;                        /* what came of it; else it was not done here */
    struct player_command_result done; /* known */
    uint64_t leader, leader_term; /* not known: who leads, as far as the sender knows; 0: nobody */
};

/* A range's leader tells the system group's: as many players have entered this hunt in my range as
 * may, and there are more. */
struct quota_request_message {
    uint32_t range;
    uint16_t hunt;
    uint32_t entered; /* so many have */
};

/* A group's leader tells the system group's: this replica is out of my group's configuration, and
 * cannot come back. */
struct left_message {
    uint32_t group;
    uint64_t replica; /* its number */
};

/* Actions of clients for ranges that the receiver is believed to lead. Numbers are the sender's,
 * and come back in the answers. */
#define FORWARD_ACTIONS_MAX 1000

/* Where one of them came with a player's token, all go as MESSAGE_FORWARD_TOKENS, which says with
 * which: from level 4 on. */
struct forwarded_action {
    uint64_t number;
    struct action action;
};

struct forward_message {
    const struct forwarded_action *list;
    uint32_t count; /* 1 to FORWARD_ACTIONS_MAX */
};

/* What became of them. An action that the receiver does not lead is not judged; it says who does,
 * as far as it knows. */
struct forwarded_result {
    uint64_t number;
    bool judged;
    union {
        struct result result; /* judged; without the treasure's name, which its number tells */
        struct {
            uint64_t node, term; /* 0: not known */
        } leader;
    };
};

struct results_message {
    const struct forwarded_result *list;
    uint32_t count; /* 1 to FORWARD_ACTIONS_MAX */
};

/* What results have beside that, where a seq was not taken: sent before them, since a
 * results_message has no room for it. */
struct forwarded_remark {
    uint64_t number; /* the action's */
    uint64_t hlc;    /* the result's: an action that is sent again may have another one */
    struct remark remark;
};

struct remarks_message {
    const struct forwarded_remark *list;
    uint32_t count; /* 1 to FORWARD_ACTIONS_MAX */
};

/* A summary in its canonical form: pushed when its epochs are over, or pulled. */
struct summary_message {
    bool whole; /* false: only its ledger is left, and it says nothing of boards */
    const uint8_t *data;
    uint32_t bytes;
};

/* Asks for the range's summary that covers an epoch. */
struct pull_message {
    uint32_t range;
    uint64_t epoch;
};

/* A summary above this size is sent in parts, to nodes that know level 6
 * (step/hunts/summary_parts.h). */
#define SUMMARY_PART_BYTES (UINT32_C(1) << 20)

/* A place in the bytes of a summary. As MESSAGE_SUMMARY_PART_PULL it asks for the part there. */
struct summary_place {
    uint32_t range;
    uint64_t from, through; /* the summary's epochs */
    uint64_t digest;        /* of all its bytes */
    uint32_t offset;
};

struct summary_part_message {
    struct summary_place place;
    bool whole;    /* as in a summary_message */
    uint32_t size; /* of the summary; 0: the sender no longer has it */
    const uint8_t *data;
    uint32_t bytes; /* SUMMARY_PART_BYTES, or the rest of the summary; 0 where `size` is */
};

/* A node asks to be on the members' list as it is now: a new one joins, a known one has moved. Any
 * member may be asked, and passes it on to the system group's leader. */
struct join_message {
    const uint8_t *member; /* member_encode's */
    uint32_t bytes;
};

/* The answer to one that cannot join: CONFLICT, another member has its name; FULL;
 * UNSUPPORTED, the cluster's level is higher than its program knows. */
struct refused_message {
    enum status status;
};

/* Asks for the system group's state, where it is newer than what the sender has. */
struct system_pull_message {
    uint64_t have;  /* index of the last entry applied to it; 0: none */
    uint64_t index; /* of the one that the sender is putting together; 0: none */
    uint32_t chunk; /* the next one of it that the sender lacks */
};

/* A chunk of a snapshot, in order: of the system group's state for nodes that hold no replica of it
 * (`to` is 0 then), or of a group for a replica whose log does not reach back far enough. */
struct snapshot_message {
    uint32_t group;
    uint64_t to;          /* replica number */
    uint64_t from_node;   /* as in a group_message */
    uint64_t raft_term;   /* of the leader that sends it */
    uint64_t index, term; /* of the snapshot */
    uint32_t chunk;       /* from 0 */
    bool last;
    const uint8_t *data;
    uint32_t bytes; /* 1 to SNAPSHOT_CHUNK_BYTES_MAX */
};

/* So many chunks have come, so more may be sent. */
struct snapshot_taken_message {
    uint32_t group;
    uint64_t from, to; /* replica numbers; 0 where there are none */
    uint64_t index;
    uint32_t chunks;
};

/* Which levels a node knows, as far as the sender can say: of itself, or of one whose JOIN it
 * passes on. Nodes that say nothing of it know level 1. */
struct level_message {
    uint64_t node, boot; /* of whom; and which start of it */
    uint32_t known;      /* the highest that its program knows */
    uint32_t marked;     /* no program that does not know this one starts with its directory */
    bool asks;           /* the sender does not know it of the receiver */
    bool left_out;       /* the receiver does not count any more, and is not listened to */
    uint32_t mark;       /* the receiver shall mark its directory with this level; 0: nothing */
    const struct level_command *command; /* the newest that the sender has heard of */
};

/* How far disks are, and who is there: what a start is judged by (cluster/step/nodes/start.h). */
enum watermark_kind {
    WATERMARK_REPORT = 1,   /* the sender's last durable write has this number */
    WATERMARK_REQUEST = 2,  /* a start asks what was heard of its node, and who answers */
    WATERMARK_RESPONSE = 3, /* to that */
};

struct watermark_message {
    enum watermark_kind kind;
    uint64_t node, boot; /* the sender's; ANSWERED: of the node that asked */
    uint64_t write;      /* ANSWERED: the highest that was heard of the node; 0: none */
    uint32_t place;      /* ASKED: the sender's word for the receiver; comes back */
    bool founds;         /* ASKED, ANSWERED: the sender is empty, and may found */
    /* ANSWERED */
    uint64_t from;       /* who answers */
    uint64_t cluster;    /* its cluster; 0: not known */
    bool member;         /* it is in one */
    bool forgot;         /* its own directory is old */
    bool votes;          /* it votes in a group */
    bool hears;          /* it hears another start of the node, which has not ended */
    bool replaced;       /* `cluster` was recovered from the one that the node speaks of */
    const char *address; /* ASKED: where the answer goes, "tcp://..."; ANSWERED: where the member
                          * list has the node, if that is known; else "" */
};

/* The highest write that was heard of a node. */
struct heard_write {
    uint64_t node, write;
};

/* Questions to all ranges, and what those of one node say (cluster/query_message.h). */
struct query_message;
struct query_reply_message;

enum message_kind {
    MESSAGE_GROUP = 1,
    MESSAGE_LEARNED = 2,
    MESSAGE_FORWARD = 3,
    MESSAGE_RESULTS = 4,
    MESSAGE_SUMMARY = 5,
    MESSAGE_PULL = 6,
    MESSAGE_JOIN = 7,
    MESSAGE_REFUSED = 8,
    MESSAGE_SYSTEM_PULL = 9,
    MESSAGE_SNAPSHOT = 10,
    MESSAGE_SNAPSHOT_TAKEN = 11,
    MESSAGE_GOSSIP = 12,
    MESSAGE_LEVEL = 13,
    MESSAGE_WATERMARK = 14,
    MESSAGE_REMARKS = 15,
    MESSAGE_LEFT = 16,
    MESSAGE_QUERY = 17,
    MESSAGE_QUERY_REPLY = 18,
    MESSAGE_PAUSED = 19,
    MESSAGE_PLAYER_COMMAND = 20,
    MESSAGE_PLAYER_COMMAND_RESULT = 21,
    MESSAGE_FORWARD_TOKENS = 22, /* a forward_message */
    MESSAGE_QUOTA_REQUEST = 23,
    MESSAGE_SUMMARY_PART = 24,
    MESSAGE_SUMMARY_PART_PULL = 25,
};

/* Kinds accepted from a sender that does not know our boot number yet. */
static inline bool message_is_first_contact(enum message_kind kind)
{
    return kind == MESSAGE_JOIN || kind == MESSAGE_REFUSED || kind == MESSAGE_SNAPSHOT ||
           kind == MESSAGE_SYSTEM_PULL || kind == MESSAGE_LEVEL || kind == MESSAGE_WATERMARK;
}

struct message {
    enum message_kind kind;
    union {
        struct group_message group;
        struct learned_message learned;
        struct paused_message paused;
        struct left_message left;
        struct quota_request_message quota_request;
        struct forward_message forward;
        struct results_message results;
        struct remarks_message remarks;
        struct summary_message summary;
        struct pull_message pull;
        struct summary_part_message summary_part;
        struct summary_place summary_part_pull;
        struct join_message join;
        struct refused_message refused;
        struct system_pull_message system_pull;
        struct snapshot_message snapshot;
        struct snapshot_taken_message snapshot_taken;
        struct watermark_message watermark;
        const struct gossip *gossip; /* of membership; what it points to lives as long */
        const struct query_message *ask;
        const struct query_reply_message *told;
        const struct player_command_message *command;
        const struct player_command_result_message *player_command_result;
        struct level_message level;
    };
};

#endif
