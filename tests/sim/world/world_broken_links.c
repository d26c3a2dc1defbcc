/* Lasting faults of single links: in both directions or in one, silent or with resets, for good or
 * flapping, for all messages or only for large ones. They leave any two nodes a third that reaches
 * both, as G11 requires. Other links have one dead connection, or are only slow, and must never be
 * named. */
#include "tests/sim/world/world_lasting.h"

#define POLL_US 100000

/* A link that flaps takes several phases to be reported. */
#define REPORTED_US    UINT64_C(60000000)
#define REPORTED_TRIPS 24

/* At the lowest rate of a narrow lane, a single probe takes five seconds. */
#define NARROW_BYTES_MIN 30 /* in POLL_US */
#define NARROW_BYTES_MAX 300
#define NARROW_POLLS     80

static bool is_faulty(const struct world *world, uint32_t a, uint32_t b)
{
    return world->lasting.links[a][b].since_us != 0 || world->lasting.links[b][a].since_us != 0;
}

static bool is_broken(const struct world *world, uint32_t a, uint32_t b)
{
    return is_faulty(world, a, b) && !world->lasting.links[a][b].heals &&
           !world->lasting.links[b][a].heals;
}

bool broken_links_cut(const struct world *world, uint32_t from, uint32_t to)
{
    const struct link_fault *fault = &world->lasting.links[from][to];
    return fault->since_us != 0 && fault->bytes_max == 0 && !fault->heals &&
           (fault->up_us == 0 ||
            (world->now_us - fault->since_us) % (fault->down_us + fault->up_us) < fault->down_us);
}

uint32_t broken_links_ends(const struct world *world)
{
    const uint32_t nodes = world->options.nodes;
    uint32_t ends = 0;
    for (uint32_t i = 0; i < nodes * nodes; i++)
        ends |= (uint32_t)is_faulty(world, i / nodes, i % nodes) << i / nodes;
    return ends;
}

static bool have_way(const struct world *world, uint32_t a, uint32_t b)
{
    for (uint32_t third = 0; third < world->options.nodes; third++) {
        if (!is_faulty(world, a, third) && !is_faulty(world, third, b))
            return true;
    }
    return false;
}

static bool all_have_ways(const struct world *world)
{
    const uint32_t nodes = world->options.nodes;
    for (uint32_t i = 0; i < nodes * nodes; i++) {
        if (!have_way(world, i / nodes, i % nodes))
            return false;
    }
    return true;
}

static struct link_fault draw_fault(struct world *world)
{
    struct rng *rng = &world->lasting.rng;
    struct link_fault fault = {.since_us = world->now_us};
    const uint64_t kind = rng_below(rng, 5);
    fault.heals = kind == 0;
    fault.bytes_max = kind == 1 ? (uint32_t)rng_between(rng, 1000, 1400) : 0;
    fault.refuses = kind > 1 && rng_chance(rng, 1, 4);
    if (kind == 2) {
        fault.down_us = regions_extend_us(world, rng_between(rng, 1200000, 4000000), 3);
        fault.up_us = rng_between(rng, 200000, 6000000);
    }
    return fault;
}

/* Does nothing if the fault would leave two nodes without a way. */
static void break_link(struct world *world, uint32_t a, uint32_t b)
{
    struct world_lasting *lasting = &world->lasting;
    const struct link_fault fault = draw_fault(world);
    const bool one_way = fault.heals || rng_chance(&lasting->rng, 1, 3);
    if (a == b || is_faulty(world, a, b))
        return;
    world->lasting.links[a][b] = fault;
    if (!all_have_ways(world)) {
        lasting->links[a][b] = (struct link_fault){0};
        return;
    }
    world->report->broken_links++;
    if (fault.heals) {
        const enum lane_kind lane = rng_chance(&lasting->rng, 1, 4) ? LANE_MAIN : LANE_BULK;
        world->lanes[a][b][lane].blocked_us = world->now_us;
        world_trace(world, "the %s connection from n%u to n%u dies",
                    lane == LANE_MAIN ? "main" : "bulk", a + 1, b + 1);
        return;
    }
    if (!one_way)
        lasting->links[b][a] = lasting->links[a][b];
    world_trace(world, "the link from n%u to n%u breaks%s%s above %u bytes, down %u ms, up %u ms",
                a + 1, b + 1, one_way ? " in that direction" : "",
                fault.refuses ? " with resets" : "", fault.bytes_max,
                (unsigned)(fault.down_us / 1000), (unsigned)(fault.up_us / 1000));
}

static bool has_detour(const struct world *world)
{
    const uint32_t nodes = world->options.nodes;
    for (uint32_t i = 0; i < nodes * nodes; i++) {
        const struct cluster *core = world->nodes[i / nodes].core;
        if (core != NULL &&
            cluster_detour(core, world->nodes[i % nodes].id, MESSAGE_GROUP).via != 0)
            return true;
    }
    return false;
}

static void await_no_detour(struct world *world)
{
    const uint64_t until_us = world->now_us + regions_extend_us(world, REPORTED_US, REPORTED_TRIPS);
    while (!world->report->failed && has_detour(world)) {
        if (world->now_us > until_us)
            world_fail(world, "G11: a detour outlasts the faults");
        world_wait(world, POLL_US);
    }
}

void broken_links_prepare(struct world *world)
{
    world_await_stable(world);
    await_no_detour(world);
}

/* It ends before the other faults, since the availability table does not hold on such a link. */
static void slow_down(struct world *world, uint32_t from, uint32_t to)
{
    await_no_detour(world); /* a REACH that the random faults delayed may have started one since */
    struct lane *lane = &world->lanes[from][to][LANE_BULK];
    const uint64_t bytes = rng_between(&world->lasting.rng, NARROW_BYTES_MIN, NARROW_BYTES_MAX);
    world_trace(world, "the bulk connection from n%u to n%u carries %u bytes in %u ms", from + 1,
                to + 1, (unsigned)bytes, POLL_US / 1000);
    lane->narrow = true;
    for (uint32_t i = 0; i < NARROW_POLLS && !world->report->failed; i++) {
        world_wait(world, POLL_US);
        lanes_trickle(world, lane, bytes);
        if (has_detour(world))
            world_fail(world, "G11: a slow connection from n%u to n%u causes a detour", from + 1,
                       to + 1);
    }
    lane->narrow = false;
    lanes_trickle(world, lane, SIZE_MAX);
}

/* The first link is often the system group's leader's, on which most depends. */
void broken_links_begin(struct world *world)
{
    struct rng *rng = &world->lasting.rng;
    const uint32_t nodes = world->options.nodes;
    const struct node *leader = rng_chance(rng, 1, 2) ? world_system_leader(world) : NULL;
    const uint32_t first = leader != NULL ? leader->number : (uint32_t)rng_below(rng, nodes);
    const uint32_t other = (first + 1 + (uint32_t)rng_below(rng, nodes - 1)) % nodes;
    const bool outward = rng_chance(rng, 1, 2);
    if (rng_chance(rng, 1, 4))
        slow_down(world, first, other);
    break_link(world, outward ? first : other, outward ? other : first);
    for (uint64_t more = rng_chance(rng, 1, 2) ? rng_below(rng, 2 * (uint64_t)nodes) : 0; more > 0;
         more--) {
        const uint32_t from = (uint32_t)rng_below(rng, nodes);
        break_link(world, from, (uint32_t)rng_below(rng, nodes));
    }
    links_look_again(world);
}

void broken_links_end(struct world *world)
{
    const uint32_t nodes = world->options.nodes;
    for (uint32_t i = 0; i < nodes * nodes; i++)
        world->lasting.links[i / nodes][i % nodes] = (struct link_fault){0};
    links_look_again(world);
}

/* Returns false if the node names a link that is not broken or, with `all`, omits one that is. */
static bool reports_faults(struct world *world, const struct node *node, bool all)
{
    struct cluster_member members[NODES_MAX];
    uint64_t rows[NODES_MAX];
    const uint32_t count = cluster_members(node->core, members);
    cluster_broken_links(node->core, rows);
    for (uint32_t i = 0; i < count * count; i++) {
        const struct node *a = probes_node(world, members[i / count].id);
        const struct node *b = probes_node(world, members[i % count].id);
        const bool reported = (rows[i / count] >> i % count & 1) != 0;
        const bool broken = a != NULL && b != NULL && is_broken(world, a->number, b->number);
        if (reported ? !broken : broken && all)
            return false;
    }
    return true;
}

/* A link that flaps also delays the news of the others. */
static bool any_flaps(const struct world *world)
{
    const uint32_t nodes = world->options.nodes;
    for (uint32_t i = 0; i < nodes * nodes; i++) {
        if (world->lasting.links[i / nodes][i % nodes].up_us != 0)
            return true;
    }
    return false;
}

void broken_links_watch(struct world *world, bool noticed)
{
    for (uint32_t i = 0; i < world->options.nodes && !world->report->failed; i++) {
        if (!reports_faults(world, &world->nodes[i], false))
            world_fail(world, "G11: n%u names a link that works", i + 1);
        else if (noticed && !any_flaps(world) && !reports_faults(world, &world->nodes[i], true))
            world_fail(world, "G11: n%u does not name a broken link after five seconds", i + 1);
    }
}

void broken_links_check(struct world *world)
{
    const uint64_t until_us = world->now_us + regions_extend_us(world, REPORTED_US, REPORTED_TRIPS);
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        while (!world->report->failed && !reports_faults(world, &world->nodes[i], true)) {
            if (world->now_us > until_us)
                world_fail(world, "G11: n%u does not report exactly the broken links", i + 1);
            world_wait(world, POLL_US);
        }
    }
}
