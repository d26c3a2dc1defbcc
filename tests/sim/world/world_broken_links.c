/* Lasting faults of single links: in both directions or in one, silent or with resets, for good or
 * flapping. They leave any two nodes a third that reaches both, as P5 requires. */
#include "tests/sim/world/world_lasting.h"

#define POLL_US 100000

/* A link that flaps takes several phases to be reported. */
#define REPORTED_US    UINT64_C(60000000)
#define REPORTED_TRIPS 24

static bool is_faulty(const struct world *world, uint32_t a, uint32_t b)
{
    return world->lasting.links[a][b].since_us != 0 || world->lasting.links[b][a].since_us != 0;
}

bool broken_links_cut(const struct world *world, uint32_t from, uint32_t to)
{
    const struct link_fault *fault = &world->lasting.links[from][to];
    return fault->since_us != 0 &&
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

/* Does nothing if the fault would leave two nodes without a way. */
static void break_link(struct world *world, uint32_t a, uint32_t b)
{
    struct world_lasting *lasting = &world->lasting;
    struct link_fault fault = {.since_us = world->now_us};
    fault.refuses = rng_chance(&lasting->rng, 1, 4);
    if (rng_chance(&lasting->rng, 1, 3)) {
        fault.down_us = regions_extend_us(world, rng_between(&lasting->rng, 1200000, 4000000), 3);
        fault.up_us = rng_between(&lasting->rng, 200000, 6000000);
    }
    const bool one_way = rng_chance(&lasting->rng, 1, 3);
    if (a == b || is_faulty(world, a, b))
        return;
    lasting->links[a][b] = fault;
    if (!all_have_ways(world)) {
        lasting->links[a][b] = (struct link_fault){0};
        return;
    }
    if (!one_way)
        lasting->links[b][a] = fault;
    world->report->broken_links++;
    world_trace(world, "the link from n%u to n%u breaks%s%s, down %u ms, up %u ms", a + 1, b + 1,
                one_way ? " in that direction" : "", fault.refuses ? " with resets" : "",
                (unsigned)(fault.down_us / 1000), (unsigned)(fault.up_us / 1000));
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

static bool reports_faults(struct world *world, const struct node *node)
{
    struct cluster_member members[NODES_MAX];
    uint64_t rows[NODES_MAX];
    const uint32_t count = cluster_members(node->core, members);
    cluster_broken_links(node->core, rows);
    for (uint32_t i = 0; i < count * count; i++) {
        const struct node *a = probes_node(world, members[i / count].id);
        const struct node *b = probes_node(world, members[i % count].id);
        const bool reported = (rows[i / count] >> i % count & 1) != 0;
        const bool faulty = a != NULL && b != NULL && is_faulty(world, a->number, b->number);
        if (reported != faulty)
            return false;
    }
    return true;
}

void broken_links_check(struct world *world)
{
    const uint64_t until_us = world->now_us + regions_extend_us(world, REPORTED_US, REPORTED_TRIPS);
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        while (!world->report->failed && !reports_faults(world, &world->nodes[i])) {
            if (world->now_us > until_us)
                world_fail(world, "P5: n%u does not report exactly the broken links", i + 1);
            world_wait(world, POLL_US);
        }
    }
}
