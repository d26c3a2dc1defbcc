#include "tests/sim/world/delays.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"
#include "tests/sim/world/world_internal.h"

/* Simulated time between two checks. */
#define LOOK_US 5000

/* Delays do not count while clocks are further apart than this: messages are rejected for skew, and
 * a node that stepped down because of its clock leads again only after ten seconds of correct
 * time. */
#define APART_US   200000
#define SETTLED_US 12000000

/* An election takes up to a second. It may fail once or twice when messages are lost or delayed by
 * a quarter of a second, or when a node outside the majority wins and then loses leadership. */
#define LEADERLESS_US_MAX UINT64_C(8000000)

/* A node holds an action for a leaderless range for three seconds before replying `unavailable`; a
 * leader that waits for a hunt's version holds it for five. A proposed action waits until it is
 * applied, or at most until its leader is known to be deposed. */
#define WAIT_US_MAX UINT64_C(8000000)

/* Between regions, both bounds allow for this many round trips. */
#define BOUND_TRIPS (3 * TIMEOUTS_FAILOVER_TRIPS)

#define NEVER UINT64_MAX

/* Hash buckets: hundreds of requests may be open, and each reply looks up its own. */
#define QUERY_LISTS 64

/* One attempt by a client at one node. */
struct timed_query {
    struct timed_query *next;
    uint64_t token, asked_us;
    uint32_t node, left;
    uint64_t boot;
};

struct delays {
    uint64_t looked_us;
    uint64_t system_cut_us;              /* when a node was last cut off from the system state */
    uint64_t unsettled_us;               /* when clocks were last far apart */
    uint64_t well_us[WORLD_NODES_MAX];   /* healthy since; NEVER: unhealthy */
    uint64_t voting_us[WORLD_NODES_MAX]; /* likewise, and taking part in its groups */
    uint64_t linked_us[WORLD_NODES_MAX][WORLD_NODES_MAX];
    uint64_t led_us[WORLD_RANGES_MAX]; /* when the range last had a leader */
    uint32_t chunks[WORLD_RANGES_MAX]; /* the most that a voter has acknowledged since then */
    bool grown[WORLD_RANGES_MAX];
    uint32_t adopted[WORLD_NODES_MAX];        /* snapshots installed, at the last check */
    uint32_t received[WORLD_NODES_MAX];       /* the most chunks acknowledged since the last one */
    uint64_t received_us[WORLD_NODES_MAX];    /* when either of those rose */
    uint32_t refused[WORLD_NODES_MAX];        /* snapshots lost to a full disk, at the last check */
    struct timed_query *queries[QUERY_LISTS]; /* by token */
};

struct delays *delays_new(const struct world *world)
{
    struct delays *delays = calloc(1, sizeof *delays);
    CHECK(delays != NULL);
    for (uint32_t i = 0; i < WORLD_NODES_MAX; i++)
        delays->well_us[i] = delays->voting_us[i] = NEVER;
    for (uint32_t i = 0; i < WORLD_RANGES_MAX; i++)
        delays->grown[i] = !world->rough.grows && !world->moves.happen;
    return delays;
}

static struct timed_query **list_of(struct delays *delays, uint64_t token)
{
    return &delays->queries[token % QUERY_LISTS];
}

void delays_free(struct delays *delays)
{
    for (uint32_t i = 0; i < QUERY_LISTS; i++) {
        while (delays->queries[i] != NULL) {
            struct timed_query *timed = delays->queries[i];
            delays->queries[i] = timed->next;
            free(timed);
        }
    }
    free(delays);
}

/* --- Node health ------------------------------------------------------------------------------ */

static bool is_well(const struct world *world, const struct node *node)
{
    const bool stalled = node->disk_free_us > world->now_us + LOOK_US + 50000;
    return node->core != NULL && !faults_paused(world, node) && !stalled &&
           !directories_old(world, node);
}

/* A node starts only once it has the system state, for which it may need another node. */
static bool takes_part(const struct world *world, const struct node *node)
{
    const bool may_wait = world->moves.happen || world->rough.grows ||
                          world->rough.every_us[FAULT_SYSTEM_CUT] != 0 ||
                          node->system_cut_until_us > world->now_us;
    return is_well(world, node) && node->stopping_us == 0 &&
           (!may_wait || (cluster_settings(node->core) != NULL && cluster_may_use_id(node->core)));
}

uint64_t delays_well_since(const struct world *world, const struct node *node)
{
    return world->delays->well_us[node->number];
}

static void note_since(const struct world *world, bool holds, uint64_t *since_us)
{
    if (!holds)
        *since_us = NEVER;
    else if (*since_us == NEVER)
        *since_us = world->now_us;
}

static void look_at_clocks(struct world *world)
{
    int64_t lowest = INT64_MAX, highest = INT64_MIN;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const int64_t us = faults_clock_us(world, &world->nodes[i]);
        lowest = us < lowest ? us : lowest;
        highest = us > highest ? us : highest;
    }
    if (highest - lowest > APART_US)
        world->delays->unsettled_us = world->now_us;
}

static void look_at_nodes(struct world *world)
{
    struct delays *delays = world->delays;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        note_since(world, is_well(world, &world->nodes[i]), &delays->well_us[i]);
        if (world->nodes[i].system_cut_until_us > world->now_us)
            delays->system_cut_us = world->now_us;
        note_since(world, takes_part(world, &world->nodes[i]), &delays->voting_us[i]);
        for (uint32_t other = 0; other < world->options.nodes; other++) {
            if (faults_cut(world, i, other) || faults_cut(world, other, i))
                delays->linked_us[i][other] = world->now_us;
        }
    }
}

static uint64_t later(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* Returns since when all nodes of the set have been healthy and connected to each other. */
static uint64_t set_since(const struct world *world, uint32_t set)
{
    const struct delays *delays = world->delays;
    uint64_t since = delays->unsettled_us == 0 ? 0 : delays->unsettled_us + SETTLED_US;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if ((set >> i & 1) == 0)
            continue;
        since = later(since, delays->voting_us[i]);
        for (uint32_t other = 0; other < i; other++) {
            if ((set >> other & 1) != 0)
                since = later(since, delays->linked_us[i][other]);
        }
    }
    return since;
}

static uint32_t set_size(uint32_t set)
{
    uint32_t size = 0;
    for (; set != 0; set >>= 1)
        size += set & 1;
    return size;
}

/* Like set_since. A leader can commit with a node only once that has received its snapshots, which
 * is slow while the network reorders their chunks. */
static uint64_t commits_since(const struct world *world, uint32_t set)
{
    uint64_t since = set_since(world, set);
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if ((set >> i & 1) != 0)
            since = later(since, world->delays->received_us[i]);
    }
    return since;
}

/* Returns the earliest `since_of` any majority of `voters`, of which the nodes in `among` exist,
 * that includes the nodes in `with`. */
static uint64_t majority_since(const struct world *world, uint32_t among, uint32_t voters,
                               uint32_t with, uint64_t (*since_of)(const struct world *, uint32_t))
{
    uint64_t since = NEVER;
    for (uint32_t set = among; set != 0; set = (set - 1) & among) {
        if ((set & with) != with || set_size(set) != voters / 2 + 1)
            continue;
        const uint64_t set_us = since_of(world, set);
        since = set_us < since ? set_us : since;
    }
    return since;
}

static uint64_t passed(const struct world *world, uint64_t since_us)
{
    return since_us < world->now_us ? world->now_us - since_us : 0;
}

/* --- Leaders ---------------------------------------------------------------------------------- */

static bool is_led(struct world *world, uint32_t range)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        if (node->core == NULL || faults_paused(world, node) || !cluster_serves(node->core, range))
            continue;
        if (cluster_voters(node->core, range) == world->options.nodes)
            world->delays->grown[range] = true;
        return true;
    }
    return false;
}

static uint32_t machine_bit(const struct world *world, uint64_t id)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (world->nodes[i].id == id)
            return UINT32_C(1) << i;
    }
    return 0;
}

/* A range's voters, as its running replicas know them. */
struct electorate {
    uint64_t since_us; /* when the last configuration got a healthy majority */
    uint32_t stranded; /* the nodes of voters that need a snapshot from an elected leader */
    uint32_t chunks;   /* that one of them has acknowledged */
};

static struct electorate electorate_of(const struct world *world, uint32_t range)
{
    struct electorate electorate = {0};
    bool any = false;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct cluster *core = world->nodes[i].core;
        const struct group *group = core != NULL ? replicas_group(core, range) : NULL;
        struct group_view view = {0};
        if (group != NULL)
            group_view(group, &view);
        uint32_t among = 0, voters = 0;
        for (uint32_t at = 0; at < view.replica_count; at++) {
            const struct replica *replica = &view.replicas[at];
            if (replica->role != REPLICA_VOTER)
                continue;
            voters++;
            among |= machine_bit(world, replica->node);
            if (!group_stranded(group, replica->number))
                continue;
            electorate.stranded |= machine_bit(world, replica->node);
            for (uint32_t lane = 0; lane < SNAPSHOT_SENDS; lane++) {
                const struct snapshot_send *send = &core->snapshot_sends[lane];
                if (send->active && send->group == range && send->node == replica->node)
                    electorate.chunks = send->taken;
            }
        }
        if (voters > 0)
            electorate.since_us =
                later(electorate.since_us, majority_since(world, among, voters, 0, set_since));
        any = any || voters > 0;
    }
    electorate.since_us = any ? electorate.since_us : NEVER;
    return electorate;
}

/* The chunks that the node has acknowledged of the snapshot that it is being sent. */
static uint32_t chunks_taken(const struct world *world, const struct node *receiver)
{
    uint32_t taken = 0;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct cluster *core = world->nodes[i].core;
        for (uint32_t lane = 0; core != NULL && lane < SNAPSHOT_SENDS; lane++) {
            const struct snapshot_send *send = &core->snapshot_sends[lane];
            if (send->active && send->node == receiver->id)
                taken = (uint32_t)later(taken, send->taken);
        }
    }
    return taken;
}

/* Returns the nodes that have installed a snapshot since the last check, or whose disk has refused
 * one. */
static uint32_t look_at_transfers(struct world *world)
{
    struct delays *delays = world->delays;
    uint32_t ended = 0;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        const bool installs = node->disk.adopted > delays->adopted[i];
        const uint32_t taken = installs ? 0 : chunks_taken(world, node);
        ended |= (uint32_t)(installs || node->disk.refused > delays->refused[i]) << i;
        delays->refused[i] = node->disk.refused;
        delays->adopted[i] = node->disk.adopted;
        if (installs || taken > delays->received[i]) {
            delays->received[i] = taken;
            delays->received_us[i] = world->now_us;
        }
    }
    return ended;
}

static void look_at_leaders(struct world *world)
{
    struct delays *delays = world->delays;
    const uint32_t ended = look_at_transfers(world);
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        if (is_led(world, range)) {
            delays->led_us[range] = world->now_us;
            delays->chunks[range] = 0;
            continue;
        }
        const struct electorate electorate = electorate_of(world, range);
        /* A node receives one snapshot at a time, so the bound applies to each transfer to it.
         * Under message loss this range's own can take longer, but it must get further than before.
         */
        if (electorate.since_us == NEVER || (ended & electorate.stranded) != 0 ||
            electorate.chunks > delays->chunks[range])
            delays->led_us[range] = world->now_us;
        delays->chunks[range] = electorate.since_us == NEVER
                                    ? 0
                                    : (uint32_t)later(delays->chunks[range], electorate.chunks);
        const uint64_t us = passed(world, later(electorate.since_us, delays->led_us[range]));
        world->report->leaderless_us = later(world->report->leaderless_us, us);
        if (us > regions_extend_us(world, LEADERLESS_US_MAX, BOUND_TRIPS))
            world_fail(world,
                       "delays: range %u has had no leader for %llu ms despite a healthy quorum",
                       range, (unsigned long long)(us / 1000));
    }
}

/* --- Replies ---------------------------------------------------------------------------------- */

static bool all_grown(const struct world *world)
{
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        if (!world->delays->grown[range])
            return false;
    }
    return true;
}

static void note_wait(struct world *world, const struct timed_query *timed)
{
    if (!all_grown(world))
        return;
    const uint32_t nodes = world->options.nodes;
    const uint64_t since_us = majority_since(world, (UINT32_C(1) << nodes) - 1, nodes,
                                             UINT32_C(1) << timed->node, commits_since);
    /* Below LEVEL_VERSIONS, a range that has promised holds its claims until it hears the decision.
     */
    const bool promises = world->levels.founding != 0 && world->levels.founding < LEVEL_VERSIONS;
    const uint64_t held_us = promises ? world->delays->system_cut_us : 0;
    const uint64_t us = passed(world, later(later(since_us, held_us), timed->asked_us));
    world->report->waited_us = later(world->report->waited_us, us);
    if (us > regions_extend_us(world, WAIT_US_MAX, BOUND_TRIPS))
        world_fail(world, "delays: n%u has not answered an action for %llu ms", timed->node + 1,
                   (unsigned long long)(us / 1000));
}

void delays_asked(struct world *world, const struct node *node, uint64_t token, uint32_t count)
{
    struct timed_query **list = list_of(world->delays, token);
    struct timed_query *timed = calloc(1, sizeof *timed);
    CHECK(timed != NULL);
    *timed = (struct timed_query){.next = *list,
                                  .token = token,
                                  .asked_us = world->now_us,
                                  .node = node->number,
                                  .left = count,
                                  .boot = node->boot};
    *list = timed;
}

void delays_answered(struct world *world, const struct node *node, const struct reply *reply)
{
    struct timed_query *each = *list_of(world->delays, reply->token);
    for (; each != NULL; each = each->next) {
        if (each->token != reply->token || each->node != node->number || each->left == 0)
            continue;
        note_wait(world, each);
        each->left--;
        return;
    }
}

void delays_stopped(struct world *world, const struct node *node)
{
    for (uint32_t i = 0; i < QUERY_LISTS; i++) {
        for (const struct timed_query *each = world->delays->queries[i]; each != NULL;
             each = each->next) {
            if (each->node == node->number && each->boot == node->boot && each->left > 0)
                world_fail(world, "n%u has stopped gracefully without answering an action",
                           node->number + 1);
        }
    }
}

/* Checks the open requests, and drops those that are fully answered or whose node has stopped. */
static void look_at_queries(struct world *world, struct timed_query **link)
{
    while (*link != NULL) {
        struct timed_query *timed = *link;
        const struct node *node = &world->nodes[timed->node];
        if (timed->left > 0 && node->core != NULL && node->boot == timed->boot) {
            if (passed(world, timed->asked_us) > regions_extend_us(world, WAIT_US_MAX, BOUND_TRIPS))
                note_wait(world, timed);
            link = &timed->next;
            continue;
        }
        *link = timed->next;
        free(timed);
    }
}

void delays_look(struct world *world)
{
    if (world->now_us < world->delays->looked_us + LOOK_US)
        return;
    world->delays->looked_us = world->now_us;
    look_at_clocks(world);
    look_at_nodes(world);
    look_at_leaders(world);
    for (uint32_t i = 0; i < QUERY_LISTS; i++)
        look_at_queries(world, &world->delays->queries[i]);
}
