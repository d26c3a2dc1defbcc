/* tests/sim/world_internal.h -- The parts of a simulated world.
 *
 *   world.c          time: who is next
 *   world_node.c     one node: stepping its core, its disk, crash and restart
 *   world_net.c      messages between nodes
 *   world_links.c    links and contacts: whom a node can reach
 *   world_caps.c     small internal caps and batch sizes
 *   world_outages.c  restarts of all nodes, and long outages
 *   world_faults.c   partitions, pauses, clocks, disks, and who joins when
 *   world_levels.c   older programs, and when they are upgraded
 *   world_directories.c  a node's disk that goes back in time
 *   world_moves.c    nodes that drain, lose their disks, are replaced
 *   world_hunt_commands.c   an organiser who pauses hunts
 *   world_clients.c  players, their requests and retries; the hunts they play
 *   world_player_commands.c    the organiser, who does things to players by hand
 *   world_thief.c    somebody with a player's old token
 *   world_corrections.c  what an organiser does to them by hand
 *   world_events.c   somebody who follows what happens
 *   world_hunts.c    and with whole hunts
 *   world_check.c    what must be true
 *   world_what_if.c  and by other rules would have been
 *   delays.c         how long what is not wrong may take
 *   world_snapshot.c the same of snapshots
 *   world_lies.c     what is made untrue, to check the checks
 */
#ifndef CAIRN_TESTS_SIM_WORLD_INTERNAL_H
#define CAIRN_TESTS_SIM_WORLD_INTERNAL_H

#include "cluster/base/rng.h"
#include "cluster/base/status.h"
#include "cluster/cluster.h"
#include "node/turn/contacts.h"
#include "tests/sim/delays.h"
#include "tests/sim/disk.h"
#include "tests/sim/generate.h"
#include "tests/sim/mail.h"
#include "tests/sim/world.h"

#define WORLD_RANGES_MAX    32
#define WORLD_HUNTS_MAX     12 /* deleted ones included */
#define REQUEST_ACTIONS_MAX 8

/* How rough this seed's world is: drawn once. */
struct world_climate {
    uint32_t ranges, epoch_ms, players_max;
    uint32_t tail_bytes_max;
    uint32_t snapshot_bytes;
    uint32_t sync_us_max;       /* a sync takes up to this */
    uint32_t slow_sync_percent; /* and some take fifty times as long */
    uint32_t delay_us_max;      /* a message takes up to this */
    uint32_t loss_percent, duplicate_percent;
    uint32_t reply_loss_percent;
    uint32_t crash_every_ms; /* on average; 0: no crashes */
    uint32_t away_ms_max;    /* a crashed node stays away up to this */
    uint32_t request_every_us;
    uint32_t redefine_every_ms;
    uint32_t spread_after_ms;
    int32_t clock_offset_us_max;
    uint32_t features; /* of hunts */
    uint32_t hunts;    /* at the start */
};

/* A connection that a node was told to keep, as its transport sees it. */
struct link {
    uint64_t peer; /* a node's id, or the placeholder of a contact */
    bool is_contact;
    char address[32];
    uint32_t to;     /* the machine at that address; WORLD_NOBODY: there is none */
    uint64_t boot;   /* of the process that accepted it; 0: it is not connected */
    uint64_t due_us; /* when the transport notices a change */
};

#define WORLD_NOBODY UINT32_MAX

/* What the transport and node/turn/ keep beside the core. */
struct node_links {
    struct link list[LINKS_MAX + CONTACTS_MAX];
    uint32_t count;
    uint64_t due_us; /* the earliest of them */
    bool seeks;      /* its contacts are open */
    struct heard_start {
        uint64_t id, boot;
    } heard[WORLD_NODES_MAX]; /* of the last process that spoke from each machine */
    bool in_cluster;          /* on disk, as are the addresses: */
    struct remembered_address {
        uint64_t id;
        char address[32];
    } remembered[CONTACTS_REMEMBERED]; /* the newest first */
    uint32_t remembered_count;
};

struct node {
    uint32_t number;
    uint64_t id, boot;
    struct cluster *core; /* NULL: down */
    struct disk disk;
    uint64_t restart_us;   /* when down */
    uint64_t disk_free_us; /* when the last submitted turn is done */
    int64_t clock_offset_us;
    uint64_t ticked_us;
    struct node_links links;
    bool joins;     /* world_moves.c: its disk was lost, and it founds nothing any more */
    uint32_t knows; /* world_levels.c: the highest level that its program knows; 0: the newest */

    /* world_faults.c */
    uint64_t paused_until_us, full_until_us;
    bool pause_loses; /* what comes meanwhile; else it waits */
    int32_t drift_ppm;
    int64_t jump_us;
    bool ran_off;         /* its clock has jumped, once or more */
    uint64_t physical_us; /* what it showed last */

    /* What must not fall while it runs. */
    uint64_t stamp, complete_next, open_epochs[WORLD_RANGES_MAX];
    uint64_t compared[WORLD_RANGES_MAX]; /* world_snapshot.c: the last index */
};

struct envelope {
    struct envelope *next; /* by time */
    uint64_t at_us;
    uint64_t from;             /* the sender's id */
    uint64_t boot;             /* and which start of it */
    uint64_t to_node, to_boot; /* whom the sender expects there; 0: anybody */
    bool in_cluster;
    uint32_t sender, to; /* machines */
    uint64_t stamp;
    struct mail mail;
};

/* A request that a client sent and still wants answered. */
struct request {
    struct request *next;
    uint64_t token;
    uint32_t node;     /* asked last */
    uint64_t retry_us; /* when to ask again, unless answered */
    uint32_t count;
    uint32_t places[REQUEST_ACTIONS_MAX]; /* which action stood where in the last attempt */
    struct action actions[REQUEST_ACTIONS_MAX];
    bool done[REQUEST_ACTIONS_MAX];
    uint32_t waiting;
    uint32_t unanswered; /* of the last attempt */
};

/* What a client was told. */
struct acknowledgement {
    struct action action;
    struct result result;
};

struct played_hunt {
    char name[16];
    bool known;      /* a version has been active */
    bool ending;     /* it is being deleted, or was */
    bool succeeded;  /* a later hunt has its name */
    uint16_t number; /* once known */
    uint32_t version;
    uint32_t next_id;              /* of treasures that later versions bring */
    struct definition *definition; /* numbered, as the players know it */
    struct generate_players *players;
    struct definition *wanted; /* to be put; NULL: nothing */
    uint64_t put_us;           /* when */
    bool put_waits;            /* an answer is awaited */
    uint64_t put_token;
};

enum world_fault {
    FAULT_CUT,
    FAULT_PAUSE,
    FAULT_JUMP,
    FAULT_STALL,
    FAULT_FULL,
    FAULTS,
};

struct world_rough {
    struct rng rng;
    bool grows; /* founded by the first node alone */
    uint64_t every_us[FAULTS], next_us[FAULTS];
    uint64_t cut_until_us[WORLD_NODES_MAX][WORLD_NODES_MAX]; /* from, to */
};

struct world_levels {
    struct rng rng;
    bool upgrades;     /* founded by older programs */
    uint32_t wait_ms;  /* cluster_config */
    uint32_t founding; /* 0: the newest */
};

struct world_player_commands {
    struct rng rng;
    uint64_t every_us, next_us;
    bool open; /* `deed` is not known to be done */
    struct player_command command;
    uint64_t token, retry_us;
    uint32_t node;               /* asked last */
    struct player_command *done; /* what he was told is */
    uint32_t done_count;
};

/* Who has a token that was replaced. */
struct world_thief {
    bool knows;
    struct action action;
    uint64_t token;
    uint32_t node;
};

enum directories_phase {
    DIRECTORIES_COPYING,  /* a disk will be copied */
    DIRECTORIES_AGEING,   /* it was; its node plays on */
    DIRECTORIES_HOLDING,  /* no fault begins: soon it is put back */
    DIRECTORIES_PUT_BACK, /* it is; the node asks the others */
    DIRECTORIES_JUDGED,   /* and must stay out until the faults end */
    DIRECTORIES_DONE,
};

struct world_directories {
    struct rng rng;
    enum directories_phase phase;
    uint32_t node;
    uint64_t next_us, still_us;
    uint64_t written; /* by the node, when the world began to be still */
    struct disk copy, newest;
};

struct world_hunt_commands {
    struct rng rng;
    uint64_t every_us, next_us;
};

struct world_moves {
    struct rng rng;
    bool happen;
    bool zones;        /* nodes name theirs */
    uint32_t founders; /* the others join */
    uint64_t every_us, next_us;
    uint32_t machines;                      /* that have existed: each has its name and address */
    uint64_t departed[2 * WORLD_NODES_MAX]; /* members that the operator has yet to remove */
    uint32_t departed_count;
};

struct world_caps {
    struct caps core;
    uint32_t read_bytes_max; /* of one read of a log */
    uint32_t remembered_max; /* addresses */
};

struct world_outages {
    struct rng rng;
    uint64_t restart_us;           /* of all nodes; UINT64_MAX: none is to come */
    uint64_t outage_us, length_us; /* the same; 0: there is none in this world */
};

/* What an organiser asked for, and what he was told; or what the log says of it. */
struct ordered_correction {
    struct correction correction;
    bool told;
    enum status status;
    int64_t score;
};

struct world_corrections {
    struct rng rng;
    uint64_t next_us;
    struct ordered_correction *list;
    uint32_t count, capacity;
};

/* Events of one hunt's range that were told, by rising stamp. */
struct told_events {
    struct told_event {
        uint64_t hlc, epoch, digest;
        struct player_id first_player, player; /* as told first, and last */
        uint16_t hunt;
        enum hunt_event_type type;
        int32_t points;
    } * list;
    uint32_t count, capacity;
    uint64_t through; /* nothing up to here may come that is not in the list */
};

struct world_events {
    struct rng rng;
    uint64_t every_us, next_us, asked_us;
    uint64_t asked; /* how often */
    bool waits;
    uint32_t hunt; /* asked last */
    struct reader_of_events {
        struct event_positions told;
        uint64_t complete;
        bool done; /* he has come to `until` */
    } readers[WORLD_HUNTS_MAX];
    struct told_events told[WORLD_HUNTS_MAX * WORLD_RANGES_MAX];
    bool last;           /* all is read once more from the beginning ... */
    uint64_t until;      /* ... up to this stamp, */
    uint64_t epoch;      /* the end of this epoch; 0: nobody can ask */
    uint64_t reread_hlc; /* no clock was earlier when that began */
    bool lied;
};

/* What an organiser does with whole hunts. */
struct world_hunts {
    struct rng rng;
    uint64_t next_us;
    bool deletes;
    uint64_t delete_us;             /* not before */
    uint32_t last;                  /* message */
    uint32_t told[WORLD_HUNTS_MAX]; /* the last one that was acknowledged */
    struct asked_hunt {
        uint32_t at, number;
        uint64_t token;
    } asked;
};

struct world {
    struct world_options options;
    struct world_climate climate;
    struct world_rough rough;
    struct world_levels levels;
    struct world_player_commands player_commands;
    struct world_thief thief;
    struct world_directories directories;
    struct world_moves moves;
    struct world_caps caps;
    struct world_outages outages;
    struct world_hunt_commands hunt_commands;
    struct world_corrections corrections;
    struct world_events events;
    struct world_hunts whole;
    struct world_report *report;
    struct delays *delays;
    struct rng rng;
    uint64_t now_us;   /* true time, since the start */
    bool quiet;        /* faults are over */
    uint64_t quiet_us; /* since */
    struct settings settings;
    struct member members[WORLD_NODES_MAX];
    struct node nodes[WORLD_NODES_MAX];
    struct effects effects;
    struct envelope *mail;
    uint64_t arrives_us[WORLD_NODES_MAX][WORLD_NODES_MAX]; /* the last message: from, to */
    uint64_t sent_window;
    uint32_t sent; /* messages, in that window of time */

    struct played_hunt hunts[WORLD_HUNTS_MAX];
    uint32_t hunt_count;
    struct request *requests;
    struct request *replied; /* the one that was answered last, in part; NULL: look for it */
    bool request_answered;   /* one or more are, and still in the list */
    uint64_t retry_us;       /* the first moment at which one of them is asked again */
    uint32_t open_requests;
    struct rng numbers; /* of misnumbered actions: a stream of its own */
    uint64_t next_token, next_request_us, next_crash_us, next_redefine_us, next_adopt_us;
    struct acknowledgement *acknowledgements;
    uint32_t acknowledged, acknowledged_capacity;

    /* Each range's log, as the nodes apply it: some will start behind another one's snapshot. */
    struct log_entry *archive[WORLD_RANGES_MAX]; /* index 1 is [0]; the data are its own */
    uint32_t archive_count[WORLD_RANGES_MAX], archive_capacity[WORLD_RANGES_MAX];

    /* The digest of a range's state at each applied index, by whoever was first. */
    uint64_t *digests[WORLD_RANGES_MAX];
    uint64_t digest_count[WORLD_RANGES_MAX];
    struct seen_snapshot {
        uint32_t group;
        uint64_t index, digest;
        uint64_t made_state, made_engine; /* digests of what it makes; 0: nobody has tried */
    } * snapshots;                        /* of their bytes, by whoever was first */
    uint32_t snapshot_count, snapshot_capacity;
    uint64_t leader_term[WORLD_RANGES_MAX + 1]; /* the newest term with a known leader */
    uint64_t leader_node[WORLD_RANGES_MAX + 1];

    const struct query_reply *answer; /* of the query under way */
    struct query_reply answer_copy;
};

/* The world's year: simulated time 0 is this moment. */
#define WORLD_START_US UINT64_C(1790000000000000)

PRINTF_LIKE(2, 3) void world_fail(struct world *world, const char *format, ...);
PRINTF_LIKE(2, 3) void world_trace(const struct world *world, const char *format, ...);

/* Folds a number into the run's digest. */
void world_fold(struct world *world, uint64_t value);

/* world_node.c */
void node_boot(struct world *world, struct node *node);
void node_crash(struct world *world, struct node *node);
void node_event(struct world *world, struct node *node, const struct cluster_event *event);
/* The same for a question, after which chance goes on as if nobody had asked. */
void node_look(struct world *world, struct node *node, const struct cluster_event *event);
uint64_t node_next_us(const struct world *world, const struct node *node);
void node_wake(struct world *world, struct node *node);
struct now node_now(const struct world *world, const struct node *node);
/* Asks a core at once; NULL: it did not answer within the step. */
const struct query_reply *node_ask(struct world *world, struct node *node, struct query query);

/* world_net.c */
void net_send(struct world *world, const struct node *from, const struct effect *effect);
uint64_t net_next_us(const struct world *world);
void net_deliver(struct world *world);
void net_clear(struct world *world);

/* world_links.c */
/* The machine at an address; WORLD_NOBODY: there is none. */
uint32_t links_machine(const struct world *world, const char *address);
/* NULL: the node has no link to this node id or contact. */
const struct link *links_find(const struct node *node, uint64_t peer);
void links_dialled(struct world *world, struct node *node, uint64_t peer, const char *address);
void links_hung_up(struct node *node, uint64_t peer);
/* The node has started or crashed, or its machine was replaced. */
void links_reset(struct world *world, struct node *node);
/* EVENT_JOIN with the configured and the remembered addresses, if the core needs contacts. */
void links_join(struct world *world, struct node *node);
/* A turn has ended: contacts that are no longer needed are closed. */
void links_follow(struct node *node);
uint64_t links_next_us(const struct world *world);
void links_wake(struct world *world);

/* world_caps.c */
void caps_draw(struct world *world);

/* world_outages.c */
void outages_draw(struct world *world);
void outages_wake(struct world *world);
uint64_t outages_next_us(const struct world *world);

/* world_faults.c */
void faults_draw(struct world *world);
void faults_wake(struct world *world);
uint64_t faults_next_us(const struct world *world);
void faults_end(struct world *world);
/* How far the node's clock is from the true time. */
int64_t faults_clock_us(const struct world *world, const struct node *node);
bool faults_cut(const struct world *world, uint32_t from, uint32_t to);
bool faults_paused(const struct world *world, const struct node *node);

/* world_levels.c */
void levels_draw(struct world *world);
/* Which program the node starts. */
void levels_boot(struct world *world, struct node *node);
void levels_end(struct world *world);
/* All nodes are at the newest level, if this world is to come to it. */
bool levels_risen(const struct world *world);
void levels_check(struct world *world, struct node *node);

/* world_directories.c */
void directories_draw(struct world *world);
void directories_wake(struct world *world);
uint64_t directories_next_us(const struct world *world);
/* No other fault may begin now. */
bool directories_hold(const struct world *world);
/* The node runs with a disk that was put back. */
bool directories_old(const struct world *world, const struct node *node);
void directories_end(struct world *world);
void directories_free(struct world *world);

/* world_moves.c */
void moves_draw(struct world *world);
void moves_wake(struct world *world);
/* Gives the node a machine that has not existed before. */
void moves_new_machine(struct world *world, uint32_t number);
uint64_t moves_next_us(const struct world *world);
/* The level has risen without this node. */
bool moves_left_out(const struct world *world, const struct node *node);
/* Replicas and leaders are where they should be. */
bool moves_done(struct world *world);

/* world_hunt_commands.c */
void hunt_commands_draw(struct world *world);
void hunt_commands_wake(struct world *world);
uint64_t hunt_commands_next_us(const struct world *world);
/* Whether a player sends this again, who was told that the hunt is paused. */
bool hunt_commands_insist(struct world *world);

/* world_clients.c */
void clients_start(struct world *world);
void clients_free(struct world *world);
uint64_t clients_next_us(const struct world *world);
void clients_wake(struct world *world);
void clients_replied(struct world *world, struct node *node, const struct reply *reply);
void clients_defined(struct world *world, const struct effect *effect);
bool clients_quiet(const struct world *world);
/* A hunt is to be created under this name. */
void clients_create(struct world *world, const char *name);

/* world_player_commands.c */
struct model;
void organiser_draw(struct world *world);
void organiser_free(struct world *world);
uint64_t organiser_next_us(const struct world *world);
void organiser_wake(struct world *world);
bool organiser_quiet(const struct world *world);
/* False: it is no answer to him. */
bool organiser_answered(struct world *world, const struct node *node, uint64_t token,
                        const struct query_reply *reply);
void organiser_check(struct world *world, const struct model *model);

/* A player's token was replaced: one of this generation counts. 0: the thief knows nobody's. */
void thief_learns(struct world *world, const struct player_command *renewed, uint16_t generation);
void thief_strikes(struct world *world);
/* True: the answer was his. */
bool thief_answered(struct world *world, const struct node *node, const struct reply *reply);

/* world_corrections.c */
void corrections_draw(struct world *world);
void corrections_wake(struct world *world);
uint64_t corrections_next_us(const struct world *world);
/* False: the answer is to another question. */
bool corrections_answered(struct world *world, const struct effect *effect);
/* What was told is what the logs say. */
void corrections_check(struct world *world, const struct ordered_correction *played, size_t count);
void corrections_free(struct world *world);

/* world_events.c */
void follower_draw(struct world *world);
void follower_free(struct world *world);
uint64_t follower_next_us(const struct world *world);
void follower_wake(struct world *world);
/* False: the answer is to another question. */
bool follower_answered(struct world *world, const struct effect *effect);
/* All is read once more, up to the end of this epoch; or it never can be, for older programs. */
bool follower_told(struct world *world, uint64_t epoch);
struct play;
void follower_check(struct world *world, const struct play *play);

/* world_hunts.c */
void hunts_draw(struct world *world);
void hunts_wake(struct world *world);
uint64_t hunts_next_us(const struct world *world);
void hunts_defined(struct world *world, const struct effect *effect);
/* Some versions freeze the boards. */
void hunts_freeze(struct world *world, struct definition *definition);
void hunts_check(struct world *world, const struct model *model);
/* Whether the hunt of this number is being deleted, or was. */
bool hunts_ending(const struct world *world, uint16_t number);

/* world_check.c */
void check_step(struct world *world, struct node *node);
/* The node starts: what it said before its crash binds it no more. */
void check_boot(struct node *node);
void check_end(struct world *world);

/* world_what_if.c */
void what_if_check(struct world *world, const struct play *played);

/* world_snapshot.c */
/* Added to a range's number where its state was written for comparison only. */
#define WORLD_STATE_BYTES 10000

/* A node has written all of a snapshot: its bytes are those of whoever took it at this index. */
void check_snapshot(struct world *world, struct node *node, uint32_t group, uint64_t index);
/* A range's state, taken as a snapshot now, has the same bytes on every node, and what is made of
 * them is the same state. */
void check_state_bytes(struct world *world, struct node *node, uint32_t range);
void snapshots_free_seen(struct world *world);
/* Entries of the range that this node has on disk and has applied, as far as they are new. */
void archive_add(struct world *world, const struct node *node, uint32_t range);
void archive_free(struct world *world);

/* world_lies.c */
/* Whether this lie is to be told now; notes that it was. */
bool world_lies(struct world *world, enum world_mutation mutation);
/* Whether the entry shall be missing when the log is read. */
bool lies_drop(struct world *world, uint32_t range, uint64_t index);
/* Changes what the clients remember. */
void lies_tell(struct world *world);

#endif
