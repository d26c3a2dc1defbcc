/* cluster/cluster.h -- The core of a node: decides everything, does nothing.
 *
 * cluster_step() takes one event, which is something that happened, and fills a list of effects,
 * which is what shall be done. It reads no clock, touches no file or socket, starts no thread and
 * calls nobody back, so a whole cluster of cores runs in one process from one seed.
 *
 * A turn is: any number of steps, the effects of each carried out in order before the next; then
 * cluster_turn_end(). All writes of a turn carry the same ticket and must become durable together
 * and in order; EVENT_PERSISTED(ticket) says so. When effects->more is set, the turn must be ended
 * next and EVENT_CONTINUE stepped before any other event.
 *
 * Life: cluster_new; then either EVENT_FOUND, or EVENT_JOIN, or for each stored group
 * EVENT_RESTORE_SNAPSHOT (the chunks of its snapshot, where there is one) and EVENT_RESTORE (its
 * hard state and its entries in order), and then EVENT_START; then the rest. One thread. */
#ifndef CAIRN_CLUSTER_CLUSTER_H
#define CAIRN_CLUSTER_CLUSTER_H

#include <stdbool.h>
#include <stdint.h>

#include "cluster/base/status.h"
#include "cluster/epochs/merge.h"
#include "cluster/hunt/definition.h"
#include "cluster/members/members.h"
#include "cluster/query.h"
#include "cluster/system/system_state.h"
#include "cluster/values/action.h"
#include "cluster/values/caps.h"
#include "cluster/values/effects.h"
#include "cluster/values/now.h"
#include "cluster/values/levels.h"

/* Long enough to see how the last node does that was upgraded, and to go back with it. */
#define LEVEL_WAIT_MS UINT32_C(600000)

/* What the directory says of itself. */
struct cluster_directory {
    uint64_t write; /* the number of its last durable write when it was opened, or when a start was
                     * last checked by others, if none was since; 0: it is new */
    bool old;       /* REMEMBER_OLD */
    uint64_t replaced_by;                /* REMEMBER_REPLACED; 0: it was not */
    uint64_t dropped_index;              /* REMEMBER_DROPPED */
    struct heard_write heard[NODES_MAX]; /* REMEMBER_HEARD */
    uint32_t heard_count;
};

struct cluster_config {
    uint64_t node;                /* this node's id; above 0 */
    uint64_t seed;                /* spreads election time-outs */
    uint64_t index_secret;        /* random, told to nobody: what the players' indexes hash with */
    uint8_t secret[SECRET_BYTES]; /* random: the cluster's, if it has none; zeros, in tests: none */
    uint32_t tail_bytes_max;      /* of each group; TAIL_BYTES_MAX, smaller in tests */
    uint64_t snapshot_bytes;  /* of log behind its last snapshot, from which on a group takes one,
                               * or as much as that one was long, if that is more:
                               * SNAPSHOT_LOG_BYTES, smaller in tests; 0: none are taken */
    uint64_t snapshot_us;     /* a group also takes one when its last is so old, and it has logged
                               * something since, or has sent its state to another
                               * replica; 0: never for these reasons */
    uint32_t spread_after_ms; /* a leader hands a range to the node where it belongs when it has led
                               * for so long; SPREAD_AFTER_MS; 0: never, for tests */
    uint32_t level_known;     /* the highest level that this program owns to; 0: RULES_NEWEST; 1, in
                               * tests: as programs were that said nothing of levels */
    uint32_t level_marked;    /* with which level the data are marked (EFFECT_MARK); 0: none */
    uint32_t level_wait_ms;   /* the level does not rise before no member was restarted for so long;
                               * LEVEL_WAIT_MS, shorter in tests */
    struct member self;       /* id and boot included: what the system group shall know of us */
    struct cluster_directory directory;
    struct caps caps;
};

/* Where one entry of the log lives while it is restored: only during the step. */
struct restored_group {
    uint32_t group;
    struct hard_state hard_state;
    uint64_t first; /* index of entries[0]; without gaps from 1, or from behind what the log was
                     * compacted through */
    const struct log_entry *entries;
    uint32_t count;
};

enum event_kind {
    EVENT_TICK = 1,  /* time has passed; at least every 10 ms */
    EVENT_CONTINUE,  /* the list of effects was full */
    EVENT_FLUSH,     /* put the gathered actions into the log now; EVENT_FORWARD too */
    EVENT_FORWARD,   /* send actions to the nodes that lead their ranges now */
    EVENT_ACTIONS,   /* actions of clients */
    EVENT_MESSAGE,   /* from another node */
    EVENT_LINK,      /* what a link to another node has come to */
    EVENT_PERSISTED, /* all writes up to a ticket are on disk */
    EVENT_LOG_READ,  /* what READ_LOG asked for */
    EVENT_QUERY,
    EVENT_CORRECT,        /* an organiser bans a player, adjusts his points, or voids a claim */
    EVENT_DEFINE,         /* a new version of a hunt */
    EVENT_LEVEL,          /* an operator speaks of the next level */
    EVENT_MEMBER_STATE,   /* an operator speaks of a member */
    EVENT_PLAYER_COMMAND, /* something is to be done to a player */
    EVENT_HUNT,           /* an organiser speaks of a whole hunt */
    EVENT_FOUND,          /* found a cluster; this node is one of its first members */
    EVENT_JOIN,           /* ask these to be taken into their cluster; also after a start, while
                           * cluster_needs_contacts. A later one replaces the contacts. Where nothing
                           * is stored it may lead to EFFECT_FOUND or EFFECT_REFUSE */
    EVENT_OVERHEARD,      /* a member of a cluster speaks to a node that was at our address before,
                           * or to an earlier start of this one */
    EVENT_FORMER, /* a node speaks as a member of the cluster that this one was recovered from */
    EVENT_RESTORE_SNAPSHOT, /* a chunk of a stored group's snapshot, in order, before its entries */
    EVENT_RESTORE,          /* a piece of a stored group */
    EVENT_START,            /* all groups are restored */
    EVENT_BACKUP,           /* a backup reads what is stored: it shall stay for a while */
    EVENT_BACKED_UP,        /* it is whole: that is to be known */
    EVENT_STOP,             /* accept nothing new; finish what was accepted */
    EVENT_SNAPSHOT_WRITTEN, /* so many chunks of a snapshot have been taken from the queue */
    EVENT_SNAPSHOT_STORED,  /* a snapshot is durable, or could not be stored */
};

/* A chunk of a snapshot as it was handed out: only during the step. */
struct restored_chunk {
    uint32_t group;
    struct hard_state hard_state;
    uint64_t index, term; /* of the snapshot */
    uint32_t chunk;       /* from 0, without gaps */
    bool last;
    const uint8_t *data;
    uint32_t bytes;
};

/* What an operator wants of a member. Only the system group's leader takes it; the answer is
 * DEFINED, with OK; NOT_LEADER; UNSUPPORTED: the level is too low; NOT_FOUND: no such member;
 * CONFLICT: it is alive, and only a dead one is removed; FULL: fewer others than the settings'
 * replicas are there for what it holds, or ranges have no majority without the one to be removed.
 */
struct member_command {
    uint64_t token;
    uint64_t node;
    enum member_state member_state; /* FULL, DRAINS, REMOVED */
    bool forced;                    /* DRAINS: where they are too few, only its leaders go */
};

/* What an organiser wants of a whole hunt. Only the system group's leader takes it; the answer is
 * DEFINED, with OK; NOT_LEADER; UNSUPPORTED: the level is too low; CONFLICT: a version of it is
 * being decided on; INVALID: there is no such hunt, or nothing to resume; NOT_FOUND, as of DEFINE.
 */
enum hunt_command_kind {
    HUNT_PAUSE,  /* `missing` are the ranges that have not taken it yet: they will */
    HUNT_RESUME, /* with a version */
    HUNT_TELL,   /* `text`, to all its players; none: nothing any more */
    HUNT_DELETE, /* with its last version */
};

struct hunt_command {
    uint64_t token;
    enum hunt_command_kind kind;
    uint16_t hunt;
    bool extends;        /* RESUME: all times of the hunt move by the pause */
    const uint8_t *text; /* TELL; PAUSE: what shall stand in the log beside it */
    size_t text_bytes;
};

struct cluster_event {
    enum event_kind kind;
    uint64_t write; /* PERSISTED: the store's number of the last durable write; 0: it tells none */
    union {
        struct {
            uint64_t token; /* the caller's; comes back in every reply */
            const struct action *list;
            uint32_t count;
        } actions;
        struct {
            uint64_t node;  /* the sender */
            uint64_t boot;  /* and which start of it */
            uint64_t stamp; /* its HLC when it sent it */
            const struct message *message;
        } received;
        struct {
            uint64_t node;
            enum members_link what;
        } link;
        uint64_t ticket;
        struct {
            uint32_t group;
            uint64_t first;
            const struct log_entry *entries; /* only during the step */
            uint32_t count;
        } log_read;
        struct query query;
        struct {
            uint64_t token; /* the answer is QUERIED: NOT_LEADER; UNSUPPORTED: the level is too low;
                             * else OK, with `corrected` */
            const struct correction *correction;
        } correct;
        struct {
            uint64_t token;
            const struct definition *definition; /* the caller's; without numbers */
        } define;
        struct level_command level_command; /* without its stamp */
        struct member_command member_state;
        struct hunt_command hunt_command;
        struct {
            uint64_t token;
            uint64_t epoch; /* the last one that is in it */
        } backed_up; /* the system group's leader answers with DEFINED: OK; NOT_LEADER; UNSUPPORTED:
                      * the level is too low; INVALID: the epoch is not over */
        struct {
            uint64_t token;
            const struct player_command *what; /* only during the step */
        } command; /* the answer is QUERIED, with OK: `done`; NOT_LEADER: it is not known to be
                    * done; UNSUPPORTED: the level is too low; FULL: too many wait */
        struct {
            const struct settings *settings;
            const struct member *members; /* the same list on every founding node */
            uint32_t count;               /* odd; each holds a voter of every group */
            uint32_t level; /* 0: the newest; 1: programs that know no other can join */
        } found;
        struct {
            const uint64_t *contacts;     /* what EFFECT_SEND may name instead of a node; copied */
            uint32_t count;               /* up to CONTACTS_MAX; none: it waits, or founds alone */
            const char *const *addresses; /* theirs */
            uint32_t expect;              /* founders to wait for (cluster.expect); 0: not set */
            uint32_t optional;      /* the last so many contacts need not answer before it founds */
            const char *unresolved; /* a name in cluster.join whose addresses are not all known */
            bool named;             /* cluster.join has a host name */
            bool founds;            /* it may found, if nobody has a cluster */
            bool hidden;            /* nobody can know this node's address yet */
        } join;
        struct {
            uint64_t node, cluster; /* the speaker's */
        } overheard;
        struct {
            uint64_t node, boot;
            const char *address; /* where it can be answered */
        } former;
        struct restored_group restore;
        struct restored_chunk restore_snapshot;
        struct {
            uint32_t group;
            uint64_t index;
            uint32_t chunks;    /* WRITTEN: how many in all, up to now */
            uint64_t bytes;     /* STORED: of the file */
            enum status status; /* STORED: OK; FULL: no room on the disk; IO */
        } snapshot;
    };
};

struct cluster;

/* NULL: no memory. */
struct cluster *cluster_new(const struct cluster_config *config);
void cluster_free(struct cluster *cluster);

/* STATUS_CORRUPT: what was restored is no log of ours; STATUS_NO_MEMORY. After either, only
 * cluster_free. Everything else that goes wrong is an effect. */
MUST_USE enum status cluster_step(struct cluster *cluster, const struct now *now,
                                  const struct cluster_event *event, struct effects *effects);

/* Ends the turn: effects' memory is given back, and the next writes get another ticket. */
void cluster_turn_end(struct cluster *cluster);

/* The ticket of this turn's writes. */
uint64_t cluster_ticket(const struct cluster *cluster);

/* When EVENT_TICK is due next, in monotonic microseconds. */
uint64_t cluster_next_tick_us(const struct cluster *cluster);
/* Nothing is under way, and nobody waits for anything. */
bool cluster_quiescent(const struct cluster *cluster);

/* False: this node says nothing to others but what a start asks and answers, and its messages must
 * not bear its id: another process may run under it. */
bool cluster_acts(const struct cluster *cluster);
/* The node takes no part, and never will with this directory; cluster_ready says why. */
bool cluster_stays_out(const struct cluster *cluster);
/* It takes no part because the directory is old, and nobody needs what is in it: every group that
 * it votes in has a majority without it. With an empty directory this node would take its own
 * place, as a new member. False where it has another address than it had: then it may be a copy of
 * a node that comes back. */
bool cluster_rejoins(const struct cluster *cluster);

/* A start is not decided yet, and EVENT_OVERHEARD helps. */
bool cluster_listens(const struct cluster *cluster);

/* Links to the contacts of EVENT_JOIN are needed: the settings are not known, or the members that a
 * snapshot names have not been reached since the start. */
bool cluster_needs_contacts(const struct cluster *cluster);

/* True when something was accepted and is not answered yet. */
bool cluster_busy(const struct cluster *cluster);

/* True when actions wait for EVENT_FLUSH. */
bool cluster_gathered(const struct cluster *cluster);

/* True when some of them wait for EVENT_FORWARD, which need not wait for any disk of this node. */
bool cluster_must_forward(const struct cluster *cluster);

/* Actions in logs that this node leads, whoever sent them, that are not answered yet. */
uint32_t cluster_in_flight(const struct cluster *cluster);

/* Reading, on the thinking thread, between steps. */

/* What the system group knows; settings are NULL until it is known. */
const struct system_state *cluster_system(const struct cluster *cluster);
const struct settings *cluster_settings(const struct cluster *cluster);

/* The cluster's level: the version of the records that this node may write as a leader, and by
 * which they are judged (values/record.h). What needs a higher one is refused with its level named.
 */
uint32_t cluster_level(const struct cluster *cluster);

/* What the next level waits for; the first that applies. */
enum level_waits {
    LEVEL_WAITS_FOR_NOTHING,  /* there is no next one that this program knows */
    LEVEL_WAITS_FOR_NODES,    /* some know no higher one: `nodes` */
    LEVEL_WAITS_FOR_OPERATOR, /* one holds it back */
    LEVEL_WAITS_FOR_REST,     /* a node was restarted lately */
    LEVEL_WAITS_FOR_MARKS,    /* directories are being marked, those of `nodes` are not yet */
};

struct cluster_level_view {
    uint32_t level; /* cluster_level() */
    uint32_t known; /* the highest that this program knows */
    uint32_t next;  /* 0: none */
    enum level_waits waits;
    uint64_t held_until_us; /* by an operator, physical time; LEVEL_HELD_FOR_EVER; 0: it is not */
    uint64_t rest_until_us; /* WAITS_FOR_REST */
    bool left_out;          /* the level rose without this node, which is not listened to */
    uint32_t count;
    uint64_t nodes[NODES_MAX];
};
void cluster_level_view(const struct cluster *cluster, struct cluster_level_view *ret_view);

/* The newest published board, complete or partial, and the board of `epoch`, if it is kept; both
 * with a reference for the caller. NULL: there is none. */
struct global_board *cluster_newest_board(const struct cluster *cluster);
struct global_board *cluster_board(const struct cluster *cluster, uint64_t epoch);

/* The last epoch whose board of a hunt anybody may see now, by the version that is active at
 * `epoch`; false: all. */
bool cluster_frozen(const struct cluster *cluster, const struct hunt *hunt, uint64_t epoch,
                    uint64_t *ret_last);
/* The board of that epoch, which is kept as long as the hunt is frozen; with a reference for the
 * caller. NULL: it is not here yet. */
struct global_board *cluster_frozen_board(const struct cluster *cluster, uint16_t hunt,
                                          uint64_t last);

/* The first epoch in which a version of the hunt judged, for the name of its proofs: the same on
 * every node. False: none has yet, or it is below level 4. */
bool cluster_hunt_began(const struct cluster *cluster, uint16_t hunt, uint64_t *ret_epoch);

/* What stands for an erased player where the hunt proves who has won (hunt/engine.h). False: he has
 * none, or his range is not on this node. */
bool cluster_player_tag(const struct cluster *cluster, uint16_t hunt,
                        const struct player_id *player, struct player_id *ret_tag);

/* The last epoch that all ranges have settled, as far as this node knows; false: none is. */
bool cluster_settled(const struct cluster *cluster, uint64_t *ret_epoch);

/* NULL until the settings are known. */
const struct merge *cluster_merge(const struct cluster *cluster);

/* False: this node has a replica of the system group, and may not have read all of it yet: what it
 * does not find there may be there, and what it finds may be over. */
bool cluster_system_read(const struct cluster *cluster);

/* True when every replica on this node has a leader and has caught up with it (group_in_sync); else
 * *ret_reason says what is missing. */
bool cluster_ready(const struct cluster *cluster, const char **ret_reason);

/* Whether this node leads a group (GROUP_SYSTEM: the system's), and in which term. */
bool cluster_leads(const struct cluster *cluster, uint32_t group, uint64_t *ret_term);

/* The node that leads a range, as far as is known here; 0: it is not. */
uint64_t cluster_range_leader(const struct cluster *cluster, uint32_t range);

/* The node that leads a range now, for reports: as the replica here knows it, else as leaders say
 * in gossip. Unlike cluster_range_leader it ignores routes learned from old replies. 0: none. */
uint64_t cluster_range_live_leader(const struct cluster *cluster, uint32_t range);

/* In which term the node leads that cluster_range_leader names; 0: not known. */
uint64_t cluster_range_term(const struct cluster *cluster, uint32_t range);

/* The node that leads a range, as far as is known here, else one that holds a replica of it; the
 * settings must be known. */
uint64_t cluster_range_holder(const struct cluster *cluster, uint32_t range);

/* A range has had no leader for so long that none may come: its replicas answer questions all the
 * same, and may lack what was acknowledged since this moment, in ms since 1970. 0: it is led, or
 * will be soon. */
uint64_t cluster_behind_since_ms(const struct cluster *cluster, uint32_t range);
/* The earliest of all ranges; 0: all are led. */
uint64_t cluster_all_behind_since_ms(const struct cluster *cluster);

/* Actions that are on their way to other nodes, or wait for a leader to be sent to. */
uint32_t cluster_forwards(const struct cluster *cluster);

/* The node that leads the system group, as far as is known, else one that holds a replica of it; 0:
 * nobody is known. */
uint64_t cluster_system_leader(const struct cluster *cluster);

/* A living node that can answer questions to all ranges (below level 3: that holds all of them):
 * ourselves, where we can; `but` (may be 0) only where there is no other. 0: there is none. */
uint64_t cluster_whole_node(const struct cluster *cluster, uint64_t but);

/* The last index of a range's log that is applied here. */
uint64_t cluster_applied(const struct cluster *cluster, uint32_t range);

/* A member of the system group, and what is known of its life. Texts are valid until the next step.
 */
struct cluster_member {
    uint64_t id, boot;
    const char *name, *http, *peer; /* as the member said last */
    enum liveness liveness;         /* SUSPECT while it is on the list and was never heard of */
    uint32_t leads;                 /* ranges, as the member says */
    uint32_t replicas;              /* that are placed on it, of ranges */
    enum member_state member_state;
    const char *zone;                /* "": none is named */
    const char *public;              /* where browsers reach it; "": it does not say */
    uint32_t players, actions_per_s; /* of the ranges that it leads, as it says */
    bool skewed;                     /* it says that its clock is off */
    bool measured;                   /* the clock was, by our pings; of ourselves: by theirs */
    int64_t clock_offset_us;         /* of its clock from ours; of ourselves: from most others' */
    uint64_t clock_error_us;
};

/* In the order of the members' list, ourselves included. `list` has room for NODES_MAX. */
uint32_t cluster_members(const struct cluster *cluster, struct cluster_member *list);

/* How well the ranges are kept, as far as this node knows. A copy is a replica that votes, on a
 * node that is there. Zeros until the settings are known. */
struct cluster_health {
    uint32_t copies_wanted; /* by the settings */
    uint32_t copies_least;  /* of the range that has fewest */
    uint32_t ranges_short;  /* ranges with fewer than wanted */
    uint32_t ranges_stalled;
    bool stalled[RANGES_MAX]; /* no majority of the range's voters is there: it takes no claims */
    uint32_t missing_count;
    uint64_t missing[NODES_MAX]; /* nodes that these ranges wait for */
};
void cluster_health(const struct cluster *cluster, struct cluster_health *ret_health);

/* Whether every group in which one of these nodes votes has a quorum of reachable voters without
 * them, as far as this node knows. The settings must be known. */
bool cluster_can_spare(const struct cluster *cluster, const uint64_t *nodes, uint32_t count);

/* Nodes between which a range moves, as far as is known here: those whose replica is to vote and
 * does not yet, which only a node with a replica knows, and those whose replica is to go. The
 * settings must be known. */
struct cluster_move {
    uint32_t joining_count, leaving_count;
    uint64_t joining[REPLICA_SET_MAX], leaving[REPLICA_SET_MAX];
};
void cluster_range_move(const struct cluster *cluster, uint32_t range,
                        struct cluster_move *ret_move);

/* What membership has seen, for metrics. */
struct cluster_membership {
    uint32_t live;             /* members alive or suspect, ourselves included */
    uint32_t gone;             /* failed, or left */
    uint32_t health;           /* members_health */
    uint64_t failures;         /* how often a member was found to have failed */
    uint64_t sent, received;   /* messages of gossip */
    uint64_t messages_refused; /* stamped too far ahead */
    enum skew_verdict skew;    /* whether this node stands aside */
    uint32_t clocks_apart;     /* members whose clocks are far from ours, whoever is right */
    bool usurped;              /* another process runs under our id, started later: stop this one */
};
void cluster_membership(const struct cluster *cluster, struct cluster_membership *ret_membership);

/* Memory of the core besides engines (cluster_range_state) and boards (cluster_merge). */
struct cluster_memory {
    uint64_t turn_bytes;    /* the turn's arena, kept from turn to turn */
    uint64_t tails_bytes;   /* entries of all groups that are kept for the other replicas */
    uint64_t ledgers_bytes; /* of what is to be settled */
};
void cluster_memory(const struct cluster *cluster, struct cluster_memory *ret_memory);

/* A group's last stored snapshot, that of this start or an earlier one, and one under way. False:
 * this node does not have the group. */
struct cluster_snapshot {
    uint64_t index; /* 0: there is none */
    uint64_t bytes;
    uint64_t stored_us; /* physical time; 0: before this start */
    uint64_t log_bytes; /* payload applied behind it: what a start has to apply again */
    bool under_way;
};
bool cluster_snapshot(const struct cluster *cluster, uint32_t group,
                      struct cluster_snapshot *ret_snapshot);

/* After each EVENT_BACKUP what is stored stays so long. */
#define CLUSTER_BACKUP_MS 60000

/* What a backup can have of a group here: its last snapshot, and its log. */
struct cluster_backup {
    uint64_t through; /* the last entry that is applied, and on this node's disk */
    bool leads;
    bool boards_known;
    uint64_t boards; /* at the end of the epoch (ranges/range_backup.h) */
};
/* False: nothing yet. It is not here, or on its way to the disk, or the range has not closed this
 * epoch, or its snapshot is of a later one; 0: any. */
bool cluster_backup(const struct cluster *cluster, uint32_t group, uint64_t epoch,
                    struct cluster_backup *ret_backup);

/* log_bytes of all groups of this node. */
uint64_t cluster_log_bytes(const struct cluster *cluster);

/* The newest stamp in what was restored, snapshots and entries; 0: nothing was. */
uint64_t cluster_restored_stamp(const struct cluster *cluster);

/* For checks. */

/* Whether it leads the range and has applied what leaders before it committed: it judges claims and
 * answers questions about players. */
bool cluster_serves(const struct cluster *cluster, uint32_t range);

/* How many voters a group has, by the configuration that its replica here knows; 0: there is none
 * here. */
uint32_t cluster_voters(const struct cluster *cluster, uint32_t group);

/* The state of a range on this node; NULL until it is there. */
struct range_state *cluster_range_state(const struct cluster *cluster, uint32_t range);

#endif
