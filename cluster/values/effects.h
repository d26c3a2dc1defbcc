/* cluster/values/effects.h -- Effects: the I/O that the core asks its caller to perform, as a
 * bounded list of values.
 *
 * Each call of cluster_step refills the list; the caller executes it in order before the next call.
 * Everything that an effect points to stays valid until cluster_turn_end(). */
#ifndef CAIRN_CLUSTER_VALUES_EFFECTS_H
#define CAIRN_CLUSTER_VALUES_EFFECTS_H

#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/values/log_entry.h"
#include "cluster/values/message.h"
#include "cluster/values/organiser.h"
#include "cluster/values/result.h"

/* Founding a cluster of RANGES_MAX ranges is one step with three effects per range. */
#define EFFECTS_MAX 4096

enum effect_kind {
    EFFECT_SEND = 1,        /* send a message to a node; it may be lost */
    EFFECT_HARD_STATE,      /* persist a group's term and vote */
    EFFECT_APPEND,          /* append entries to a group's log */
    EFFECT_TRUNCATE,        /* truncate a group's log from an index */
    EFFECT_READ_LOG,        /* read log entries; answered by EVENT_LOG_READ */
    EFFECT_REPLY,           /* results of actions */
    EFFECT_DEFINED,         /* the result of EVENT_DEFINE */
    EFFECT_QUERIED,         /* the result of EVENT_QUERY */
    EFFECT_PUBLISH,         /* a new global board; the caller owns the reference */
    EFFECT_SNAPSHOT_BEGIN,  /* begin a group's snapshot; chunks follow */
    EFFECT_SNAPSHOT_CHUNK,  /* write a chunk; answered by EVENT_SNAPSHOT_WRITTEN */
    EFFECT_SNAPSHOT_COMMIT, /* make it durable; answered by EVENT_SNAPSHOT_STORED */
    EFFECT_SNAPSHOT_ABORT,  /* discard the partial snapshot */
    EFFECT_MARK,            /* persist a level, so that older programs refuse the data directory */
    EFFECT_COMPACT,         /* persist the group's current snapshot, and compact its log */
    EFFECT_DROP,            /* delete all of the group's data, including its snapshots */
    EFFECT_DIAL,            /* connect to a node until HANG_UP; at most LINKS_MAX at a time */
    EFFECT_HANG_UP,         /* close the link to a node and forget its address */
    EFFECT_PROBE,           /* probe the bulk connection to a node (step/nodes/bulk_probes.h) */
    EFFECT_NOTE,            /* write a log message */
    EFFECT_FOUND,           /* bootstrap a cluster, as none exists: step EVENT_FOUND */
    EFFECT_REFUSE,          /* the node must not continue: report why and exit */
    EFFECT_REMEMBER,        /* persist a fact for the next start */
};

enum remembered {
    REMEMBER_CHECKED,  /* startup check passed: no peer has seen a later write */
    REMEMBER_OLD,      /* it failed: the directory was rolled back, whatever is written later */
    REMEMBER_REPLACED, /* another cluster was recovered from this one, without this node */
    REMEMBER_HEARD,    /* the peers' watermarks */
    REMEMBER_DROPPED,  /* with DROP: the system group's log index that caused it; placement is never
                        * read from an older state */
};

/* The result of the action at `index` in the request that the caller numbered `request_id`. */
struct reply {
    uint64_t request_id;
    uint32_t index;
    struct result result;
};

/* A group's snapshot is identified by its log index, since the state is a function of the log.
 * Chunks are canonical and uncompressed. At most SNAPSHOT_CHUNKS_AHEAD are in flight to the file;
 * further ones wait for EVENT_SNAPSHOT_WRITTEN. */
#define SNAPSHOT_CHUNK_BYTES_MAX (UINT32_C(256) << 10)
#define SNAPSHOT_CHUNKS_AHEAD    8

enum note_level {
    NOTE_DEBUG,
    NOTE_INFO,
    NOTE_WARNING,
    NOTE_ERROR,
};

struct effect {
    enum effect_kind kind;
    uint32_t group; /* HARD_STATE, APPEND, TRUNCATE, READ_LOG, SNAPSHOT_*, COMPACT, DROP */
    /* HARD_STATE, APPEND, TRUNCATE, COMPACT, MARK, DROP: all writes with the same number become
     * durable together and in order, then EVENT_PERSISTED follows. */
    uint64_t write_seq;
    union {
        struct {
            uint64_t node;
            const char *address; /* if not NULL, send to this address instead of to `node` */
            bool former; /* the recipient belongs to the cluster that this one was recovered from,
                          * and accepts only that cluster's messages */
            const struct message *message;
        } send;
        struct hard_state hard_state;
        struct {
            uint64_t first; /* index of the first entry */
            const struct log_entry *entries;
            uint32_t count;
        } append;
        struct {
            uint64_t from;
        } truncate;
        struct {
            uint64_t first, last; /* inclusive; the caller may return fewer, but at least one */
            uint32_t bytes_max;
        } read_log;
        struct {
            const struct reply *replies;
            uint32_t count;
        } reply;
        struct {
            uint64_t request_id;
            /* OK; CONFLICT: another change is in progress; NOT_LEADER: the record was not proposed,
             * or was overwritten; UNKNOWN: it was proposed, and leadership was lost; FULL: too many
             * hunts or treasure numbers; INVALID: a forbidden change; NOT_FOUND: nothing has
             * changed, because not all ranges took part. */
            enum status status;
            uint16_t hunt; /* of `version`; by now its name may be free, or another run's */
            uint32_t version;
            uint64_t active_from_epoch;
            /* NOT_FOUND: those ranges. OK: those that may not have had the version or the pause in
             * time. */
            const uint32_t *missing;
            uint32_t missing_count;
            /* FULL: the limit that an organiser has reached, if that is the reason, and the time
             * until a retry can succeed, if that is known. */
            enum organiser_limit limit;
            uint32_t retry_after_ms;
        } defined;
        struct {
            uint64_t request_id;
            const struct query_reply *reply; /* cluster/query.h */
        } queried;
        struct {
            struct global_board *board; /* epochs/merge.h */
        } publish;
        struct {
            uint64_t index, term; /* of the last entry that the snapshot contains */
            const uint8_t *data;  /* CHUNK */
            uint32_t bytes;       /* CHUNK: 1 to SNAPSHOT_CHUNK_BYTES_MAX */
            uint32_t chunk;       /* CHUNK: its number, from 0; COMMIT: the number of chunks */
            bool ours; /* BEGIN: taken from this replica's own state, whose log is committed up to
                        * `index`; otherwise received from the leader */
        } snapshot;    /* SNAPSHOT_* */
        struct {
            uint64_t index, term; /* of the stored snapshot */
            uint64_t through;     /* last entry to remove; at most `index` */
        } compact;
        struct {
            uint32_t level;
        } mark;
        struct {
            uint64_t node;
            const char *address; /* "tcp://..." */
        } dial;
        struct {
            uint64_t node;
        } hang_up;
        struct {
            uint64_t node, boot; /* another boot may not understand probes */
            bool redial;         /* replace the connection first */
        } probe;
        struct {
            enum note_level level;
            const char *text;
        } note;
        struct {
            uint64_t cluster; /* the other cluster's id; 0: unknown */
        } refuse;
        struct {
            enum remembered what;
            const struct heard_write *heard; /* HEARD: at most NODES_MAX - 1 */
            uint32_t count;
            bool deferred;    /* HEARD: it can wait for the next write */
            uint64_t index;   /* DROPPED */
            uint64_t cluster; /* REPLACED: the new cluster's id */
        } remember;
    };
};

struct effects {
    uint32_t count;
    bool more;      /* execute these, end the turn, then step EVENT_CONTINUE */
    uint64_t stamp; /* the local HLC, sent with every message of this step */
    struct effect list[EFFECTS_MAX];
};

/* Returns true if at least `n` more effects fit. */
bool effects_have_space(const struct effects *effects, uint32_t n);

/* Appends an effect, zeroed except for its kind. The list must not be full. */
struct effect *effects_add(struct effects *effects, enum effect_kind kind);

#endif
