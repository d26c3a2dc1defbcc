#include "tests/sim/world/delays.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/step/replicas/replicas.h"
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
    uint64_t request_id, sent_us;
    uint32_t node, left;
    uint64_t boot;
};

struct delays {
    uint64_t leaderless_us_max, wait_us_max;
    uint64_t looked_us;
    bool overdue;                        /* at the last check */
    uint64_t unsettled_us;               /* when clocks were last far apart */
    uint64_t well_us[WORLD_NODES_MAX];   /* healthy since; NEVER: unhealthy */
    uint64_t voting_us[WORLD_NODES_MAX]; /* likewise, and taking part in its groups */
    uint64_t linked_us[WORLD_NODES_MAX][WORLD_NODES_MAX];
    uint64_t led_us[WORLD_RANGES_MAX]; /* when the range last had a leader, or no quorum */
    bool grown[WORLD_RANGES_MAX];
    struct timed_query *queries[QUERY_LISTS]; /* by request id */
};

struct delays *delays_new(const struct world *world)
{
    struct delays *delays = calloc(1, sizeof *delays);
    CHECK(delays != NULL);
    delays->leaderless_us_max = regions_extend_us(world, LEADERLESS_US_MAX, BOUND_TRIPS);
    delays->wait_us_max = regions_extend_us(world, WAIT_US_MAX, BOUND_TRIPS);
    for (uint32_t i = 0; i < WORLD_NODES_MAX; i++)
        delays->well_us[i] = delays->voting_us[i] = NEVER;
    for (uint32_t i = 0; i < WORLD_RANGES_MAX; i++)
        delays->grown[i] = !world->rough.grows && !world->moves.happen;
    return delays;
}

static struct timed_query **list_of(struct delays *delays, uint64_t request_id)
{
    return &delays->queries[request_id % QUERY_LISTS];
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
static bool participates(const struct world *world, const struct node *node)
{
    const bool may_wait = world->moves.happen || world->rough.grows;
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
        note_since(world, participates(world, &world->nodes[i]), &delays->voting_us[i]);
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

/* Returns since when there has been a healthy majority of `voters`, of which the nodes in `among`
 * exist, that includes the nodes in `with`. */
static uint64_t majority_since(const struct world *world, uint32_t among, uint32_t voters,
                               uint32_t with)
{
    uint64_t since = NEVER;
    for (uint32_t set = among; set != 0; set = (set - 1) & among) {
        if ((set & with) != with || set_size(set) != voters / 2 + 1)
            continue;
        const uint64_t set_us = set_since(world, set);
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

static bool was_removed(const struct cluster *core, uint32_t range, uint64_t replica)
{
    if (core == NULL || cluster_settings(core) == NULL)
        return false;
    const struct group *group = replicas_group(core, range);
    const struct placement *placement = system_state_placement(cluster_system(core));
    return (group == NULL || group_replica(group) != replica) &&
           placement_was_allocated(placement, replica) &&
           placement_replica(placement, range, replica) == NULL;
}

/* A replica that lags may name a voter that has since been removed from its machine. */
static uint32_t machine_bit(const struct world *world, uint32_t range, const struct replica *voter)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        if (node->id == voter->node && !was_removed(node->core, range, voter->number))
            return UINT32_C(1) << i;
    }
    return 0;
}

/* Returns since when the range's voters have had a healthy majority, by the configuration of each
 * running replica. */
static uint64_t quorum_since(const struct world *world, uint32_t range)
{
    uint64_t since_us = 0;
    bool any = false;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct cluster *core = world->nodes[i].core;
        const struct group *group = core != NULL ? replicas_group(core, range) : NULL;
        struct group_view view = {0};
        if (group != NULL)
            group_view(group, &view);
        uint32_t among = 0, voters = 0;
        for (uint32_t at = 0; at < view.replica_count; at++) {
            if (view.replicas[at].role != REPLICA_VOTER)
                continue;
            voters++;
            among |= machine_bit(world, range, &view.replicas[at]);
        }
        if (voters > 0)
            since_us = later(since_us, majority_since(world, among, voters, 0));
        any = any || voters > 0;
    }
    return any ? since_us : NEVER;
}

static void look_at_leaders(struct world *world)
{
    struct delays *delays = world->delays;
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        const uint64_t since_us = is_led(world, range) ? NEVER : quorum_since(world, range);
        if (since_us == NEVER) {
            delays->led_us[range] = world->now_us;
            continue;
        }
        const uint64_t us = passed(world, later(since_us, delays->led_us[range]));
        world->report->leaderless_us = later(world->report->leaderless_us, us);
        if (us <= delays->leaderless_us_max)
            continue;
        delays->overdue = true;
        overtime_missed(world, us, delays->leaderless_us_max,
                        "range %u has a healthy quorum but no leader", range);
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

/* Returns for how long the request has waited while its node was part of a healthy majority. */
static uint64_t note_wait(struct world *world, const struct timed_query *timed)
{
    if (!all_grown(world))
        return 0;
    const uint32_t nodes = world->options.nodes;
    const uint64_t since_us =
        majority_since(world, (UINT32_C(1) << nodes) - 1, nodes, UINT32_C(1) << timed->node);
    const uint64_t us = passed(world, later(since_us, timed->sent_us));
    world->report->waited_us = later(world->report->waited_us, us);
    return us;
}

static void judge_wait(struct world *world, const struct timed_query *timed)
{
    struct delays *delays = world->delays;
    const uint64_t us = note_wait(world, timed);
    if (us <= delays->wait_us_max)
        return;
    delays->overdue = true;
    overtime_missed(world, us, delays->wait_us_max, "n%u has not answered an action",
                    timed->node + 1);
}

void delays_requested(struct world *world, const struct node *node, uint64_t request_id,
                      uint32_t count)
{
    struct timed_query **list = list_of(world->delays, request_id);
    struct timed_query *timed = calloc(1, sizeof *timed);
    CHECK(timed != NULL);
    *timed = (struct timed_query){.next = *list,
                                  .request_id = request_id,
                                  .sent_us = world->now_us,
                                  .node = node->number,
                                  .left = count,
                                  .boot = node->boot};
    *list = timed;
}

void delays_answered(struct world *world, const struct node *node, const struct reply *reply)
{
    struct timed_query *each = *list_of(world->delays, reply->request_id);
    for (; each != NULL; each = each->next) {
        if (each->request_id != reply->request_id || each->node != node->number || each->left == 0)
            continue;
        if (passed(world, each->sent_us) > world->report->waited_us)
            (void)note_wait(world, each);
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
            if (passed(world, timed->sent_us) > world->delays->wait_us_max)
                judge_wait(world, timed);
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
    world->delays->overdue = false;
    look_at_clocks(world);
    look_at_nodes(world);
    look_at_leaders(world);
    for (uint32_t i = 0; i < QUERY_LISTS; i++)
        look_at_queries(world, &world->delays->queries[i]);
}

bool delays_overdue(const struct world *world)
{
    return world->delays->overdue;
}
