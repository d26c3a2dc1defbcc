/* node/turn/node.h -- A running node: the thinking thread's loop around the core.
 *
 * It owns the core, the log store, the clock and the event loop. Requests come in by the three
 * calls below; each is answered exactly once, by its callback, on the thinking thread, later than
 * the call or within it. What is pointed to in a callback is valid during the callback only. A
 * callback must not make one of the three calls itself. What is not answered within NODE_REQUEST_MS
 * is unknown: results are `unavailable`, other answers STATUS_NOT_LEADER.
 *
 * All of it belongs to the thinking thread. */
#ifndef CAIRN_NODE_TURN_NODE_H
#define CAIRN_NODE_TURN_NODE_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/cluster.h"
#include "node/config/config.h"
#include "node/store/archive.h"
#include "node/store/snapshots.h"
#include "node/store/store.h"
#include "node/turn/admission.h"
#include "node/turn/alarms.h"

#define NODE_REQUEST_MS 10000

struct contacts;
struct event_base;
struct metrics;
struct node;
struct peer_frame;
struct peers_measures;
struct store_measures;

struct node_settings {
    const struct config *config;  /* the caller's, as long as the node */
    const char *http;             /* the address really listened on, with the port that was taken */
    bool allow_clock_jump;        /* start although the newest stamp in the logs is a month old */
    const struct contacts *known; /* members to join by, besides cluster.join; NULL: none */
    void (*ready)(void *context); /* called once, when everything that this node holds is served */
    /* Called once, when the directory is old and nobody needs it: with an empty one this node would
     * come back (cluster_rejoins). */
    void (*rejoin)(void *context);
    void *context;
};

/* Opens the data directory, restores or founds, and begins to run on `base`. On failure a sentence
 * is logged and *ret_exit_code is what the process should exit with: 74 disk, 78 configuration, 1.
 * When later the disk fails, or the log turns out not to be ours, the process exits at once, and
 * nothing more is answered or written. */
MUST_USE enum status node_start(struct node **ret_node, const struct node_settings *settings,
                                struct event_base *base, int *ret_exit_code);

/* Accepts nothing new, finishes what was accepted, then calls back, later than the call; once. */
void node_stop(struct node *node, void (*fn)(void *context), void *context);

/* Closes everything. After node_stop has called back, or at once where the process is to die. */
void node_close(struct node *node);

/* Judges actions, at most ACTIONS_PER_REQUEST_MAX. `results` has one for each, in order. The list
 * is copied. */
typedef void node_results_fn(void *context, const struct result *results, uint32_t count);
void node_actions(struct node *node, const struct action *actions, uint32_t count,
                  node_results_fn *fn, void *context);

/* Asks the core. `query->token` is ours to set. */
typedef void node_answer_fn(void *context, const struct query_reply *reply);
void node_query(struct node *node, const struct query *query, node_answer_fn *fn, void *context);

/* Does something to a player, whichever node leads his range. The answer is as cluster.h says of
 * EVENT_PLAYER_COMMAND. */
void node_player_command(struct node *node, const struct player_command *command,
                         node_answer_fn *fn, void *context);

/* What an organiser does to a player by hand (cluster.h); the answer has `corrected`. The
 * correction is copied. */
void node_correct(struct node *node, const struct correction *correction, node_answer_fn *fn,
                  void *context);

/* A new version of a hunt; it passed system_state_check. The definition is not kept. */
typedef void node_defined_fn(void *context, const struct effect *defined);
void node_define(struct node *node, const struct definition *definition, node_defined_fn *fn,
                 void *context);

/* What an operator wants of a member (cluster.h); the order's token is ours to set. */
void node_member_command(struct node *node, const struct member_command *command,
                         node_defined_fn *fn, void *context);

/* A whole backup was taken, with everything until `epoch` ended. */
void node_note_backup(struct node *node, uint64_t epoch, node_defined_fn *fn, void *context);

/* What an organiser wants of a whole hunt (cluster.h); the order's token is ours to set. */
void node_hunt_command(struct node *node, const struct hunt_command *command, node_defined_fn *fn,
                       void *context);

/* What an operator wants of the cluster's next level. False: the node is busy. */
MUST_USE bool node_level_command(struct node *node, const struct level_command *command);

/* A piece that another node sent and that is not the core's: of a kind from PEER_FRAME_NODE on
 * (proto/peer_message.h). Nodes that do not know a kind pass over it. */
struct node_frame {
    uint64_t from; /* the node, known by the cluster's key where there is one */
    uint64_t boot; /* its start */
    bool to_us;    /* it named this start of this node; else it may be old, or from whoever joins */
    uint8_t kind;
    const uint8_t *data; /* valid during the call */
    size_t bytes;
};

/* Pieces of this kind are handed to `fn` as they come. It may send, and must not make one of the
 * three calls above. */
typedef void node_frame_fn(void *context, const struct node_frame *frame);
void node_take_frames(struct node *node, uint8_t kind, node_frame_fn *fn, void *context);

/* Sends such a piece as bulk (peers.h), at most NODE_FRAME_BYTES. It may be lost. False: it is, for
 * there is no link, or too much waits. */
#define NODE_FRAME_BYTES (UINT32_C(256) << 10)
bool node_send_frame(struct node *node, uint64_t to, const struct peer_frame *frame);

/* For reading between steps (cluster.h says what). */
const struct cluster *node_cluster(const struct node *node);
const struct config *node_config(const struct node *node);
uint64_t node_id(const struct node *node);
/* Where other members are. */
const struct contacts *node_contacts(const struct node *node);
struct event_base *node_base(const struct node *node);
/* Where this node says that it is reached by peers: "tcp://127.0.0.1:7901". */
const char *node_peer_address(const struct node *node);

/* The present time as the core would be given it; and only its monotonic_us, which costs less. */
struct now node_now(const struct node *node);
uint64_t node_monotonic_us(const struct node *node);

/* What this node counts; the routes count in it too. */
struct metrics *node_metrics(struct node *node);

/* How the log store does (store.h). */
void node_measure_store(const struct node *node, struct store_measures *ret_measures);

/* How the archive does (archive.h). False: this node has none. */
bool node_measure_archive(const struct node *node, struct archive_measures *ret_measures);

/* How the links to other nodes do (peers.h). */
void node_measure_peers(const struct node *node, struct peers_measures *ret_measures);

/* The snapshots that the log refers to, and how near the disk is to being full. */
struct node_disk {
    uint32_t snapshots;
    uint64_t snapshot_bytes;
    uint64_t reserve_bytes; /* with less free, nothing that grows the log is taken */
    bool full;              /* that is so now */
};
struct node_disk node_disk(const struct node *node);

/* What a backup can have of a group here (cluster_backup). */
struct node_backup {
    struct cluster_backup core;
    struct store_snapshot snapshot; /* index 0: none; the log goes on behind it */
};
bool node_backup(const struct node *node, uint32_t group, uint64_t epoch,
                 struct node_backup *ret_backup);

/* It stays as it is for a while. False: the node is busy. */
MUST_USE bool node_hold_backup(struct node *node);

/* Reading it, on any thread. */
const struct snapshots *node_snapshot_files(const struct node *node);
struct store *node_store(const struct node *node);

/* What an operator should know now. */
void node_alarms(const struct node *node, struct alarms *ret_alarms);

/* When the certificate ends that HTTPS is served with, since 1970; 0: there is none. */
void node_set_certificate_end(struct node *node, uint64_t end_s);
uint64_t node_certificate_end(const struct node *node);

/* What waits. */
struct node_load node_load(const struct node *node);

/* The disk is nearly full: nothing that grows the log is to be taken (disk_space.h). */
bool node_disk_full(const struct node *node);

/* May a request come in that asks the core for something, or puts something into it? To be asked
 * before its body is read; `received_us`: since when, by node_monotonic_us, it has waited for that.
 * False: too much waits already (admission.h), and it is counted. */
bool node_admits(struct node *node, uint64_t received_us);

#endif
