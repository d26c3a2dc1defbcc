/* Fault injection beyond crashes, message loss and slow disks: one-way and two-way partitions,
 * isolated and paused nodes, clock drift and jumps, stalled and full disks, nodes that hear
 * nothing of the system state while their ranges carry on, and nodes that join meanwhile.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "tests/sim/world/world_internal.h"

#define JUMP_US_MAX   3000000
#define DRIFT_PPM_MAX 2000

static uint32_t draw(struct rng *rng, uint32_t low, uint32_t high)
{
    return (uint32_t)rng_between(rng, low, high);
}

/* Returns the mean interval of a fault, or 0 to disable it in this world. */
static uint64_t draw_every(struct rng *rng)
{
    const bool happens = rng_chance(rng, 1, 2);
    const uint64_t every_us = UINT64_C(1000) * draw(rng, 500, 8000);
    return happens ? every_us : 0;
}

static void schedule(struct world *world, enum world_fault fault)
{
    struct world_rough *rough = &world->rough;
    const uint64_t every_us = rough->every_us[fault];
    rough->next_us[fault] =
        every_us == 0 ? UINT64_MAX : world->now_us + rng_between(&rough->rng, 1, 2 * every_us);
}

void faults_draw(struct world *world)
{
    struct world_rough *rough = &world->rough;
    rng_init(&rough->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 77);
    for (int fault = 0; fault < FAULTS; fault++) {
        rough->every_us[fault] = world->options.plain ? 0 : draw_every(&rough->rng);
        schedule(world, (enum world_fault)fault);
    }
    const bool grows = rng_chance(&rough->rng, 1, 3);
    rough->grows = grows && world->options.nodes > 1 && !world->options.plain;
    const bool drifts = rng_chance(&rough->rng, 1, 2) && !world->options.plain;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node *node = &world->nodes[i];
        const uint32_t joins_ms = draw(&rough->rng, 100, 700 * world->options.seconds);
        const uint32_t drift_ppm = draw(&rough->rng, 0, 2 * DRIFT_PPM_MAX);
        if (rough->grows && i > 0)
            node->restart_us = UINT64_C(1000) * joins_ms;
        node->drift_ppm = drifts ? (int32_t)drift_ppm - DRIFT_PPM_MAX : 0;
    }
}

/* Apart from jumps, a node's clock drifts but never runs backwards. After the faults end, it is
 * slewed by 1 % until all clocks are close enough for a node that stepped down for skew to lead
 * again. Only jumps are undone at once. */
int64_t faults_clock_us(const struct world *world, const struct node *node)
{
    const uint64_t until_us = world->quiet ? world->quiet_us : world->now_us;
    const int64_t drift_us = (int64_t)until_us * node->drift_ppm / 1000000;
    const int64_t offset_us = node->clock_offset_us + drift_us;
    if (!world->quiet)
        return offset_us + node->jump_us;
    const int64_t slewed_us = (int64_t)(world->now_us - world->quiet_us) / 100;
    const int64_t wanted_us = node->clock_offset_us / 2;
    if (offset_us > wanted_us)
        return offset_us - slewed_us > wanted_us ? offset_us - slewed_us : wanted_us;
    return offset_us + slewed_us < wanted_us ? offset_us + slewed_us : wanted_us;
}

/* Stamps stay ahead after a jump has been undone, until the true time has caught up. */
uint64_t faults_clock_error_us(const struct world *world)
{
    const uint64_t faulty_us = world->quiet ? world->quiet_us : world->now_us;
    const uint64_t drift_us =
        (uint64_t)world->climate.clock_offset_us_max + faulty_us * DRIFT_PPM_MAX / 1000000;
    const bool jumps =
        world->rough.every_us[FAULT_JUMP] != 0 && world->now_us < faulty_us + 2 * JUMP_US_MAX;
    return (drift_us > HLC_MAX_OFFSET_US ? drift_us : HLC_MAX_OFFSET_US) +
           (jumps ? JUMP_US_MAX : 0);
}

bool faults_cut(const struct world *world, uint32_t from, uint32_t to)
{
    if (((world->lasting.side >> from ^ world->lasting.side >> to) & 1) != 0)
        return true;
    if (from != to && ((world->lasting.isolated >> from | world->lasting.isolated >> to) & 1) != 0)
        return true;
    return world->rough.cut_until_us[from][to] > world->now_us ||
           (world->quiet && broken_links_cut(world, from, to));
}

static bool is_about_system(const struct message *message)
{
    switch (message->kind) {
    case MESSAGE_GROUP:
        return message->group.group == GROUP_SYSTEM;
    case MESSAGE_SNAPSHOT:
        return message->snapshot.group == GROUP_SYSTEM;
    default:
        return message->kind == MESSAGE_SYSTEM_PULL || message->kind == MESSAGE_SYSTEM_CHANGES;
    }
}

bool faults_system_cut(const struct world *world, uint32_t from, uint32_t to,
                       const struct message *message)
{
    return (world->nodes[from].system_cut_until_us > world->now_us ||
            world->nodes[to].system_cut_until_us > world->now_us) &&
           is_about_system(message);
}

bool faults_paused(const struct world *world, const struct node *node)
{
    return !world->quiet && node->paused_until_us > world->now_us;
}

static struct node *any_node(struct world *world)
{
    return &world->nodes[rng_below(&world->rough.rng, world->options.nodes)];
}

/* Cuts one direction of a link, both directions, or all links of one node. */
static void cut_links(struct world *world)
{
    struct world_rough *rough = &world->rough;
    const uint32_t a = any_node(world)->number, b = any_node(world)->number;
    const uint64_t kind = rng_below(&rough->rng, 3);
    const uint64_t until_us = world->now_us + rng_between(&rough->rng, 50000, 4000000);
    world_trace(world, "n%u: links cut (%u, n%u) until %u ms", a + 1, (unsigned)kind, b + 1,
                (unsigned)(until_us / 1000));
    rough->cut_until_us[a][b] = until_us;
    if (kind == 0)
        return;
    rough->cut_until_us[b][a] = until_us;
    for (uint32_t i = 0; kind == 2 && i < world->options.nodes; i++) {
        rough->cut_until_us[a][i] = until_us;
        rough->cut_until_us[i][a] = until_us;
    }
}

static void pause(struct world *world)
{
    struct node *node = any_node(world);
    node->paused_until_us = world->now_us + rng_between(&world->rough.rng, 20000, 4000000);
    node->pause_loses = rng_chance(&world->rough.rng, 1, 2);
    world_trace(world, "n%u: paused until %u ms", node->number + 1,
                (unsigned)(node->paused_until_us / 1000));
}

/* The jump lasts until the next one, or until the faults end. */
static void jump(struct world *world)
{
    struct node *node = any_node(world);
    const uint64_t us = rng_between(&world->rough.rng, 1000, JUMP_US_MAX);
    const bool back = rng_chance(&world->rough.rng, 1, 2);
    node->jump_us = node->jump_us != 0 ? 0 : back ? -(int64_t)us : (int64_t)us;
    node->ran_off = true;
    world_trace(world, "n%u: clock off by %d ms", node->number + 1, (int)(node->jump_us / 1000));
}

static void stall(struct world *world)
{
    struct node *node = any_node(world);
    const uint64_t until_us = world->now_us + rng_between(&world->rough.rng, 20000, 3000000);
    if (node->disk_free_us < until_us)
        node->disk_free_us = until_us;
    world_trace(world, "n%u: disk stalls until %u ms", node->number + 1,
                (unsigned)(until_us / 1000));
}

static void fill(struct world *world)
{
    struct node *node = any_node(world);
    node->full_until_us = world->now_us + rng_between(&world->rough.rng, 500000, 10000000);
}

/* One node at a time, so that hunts can usually change meanwhile. */
static void cut_system(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (world->nodes[i].system_cut_until_us > world->now_us)
            return;
    }
    struct node *node = any_node(world);
    node->system_cut_until_us = world->now_us + rng_between(&world->rough.rng, 200000, 6000000);
    world_trace(world, "n%u: cut off from the system state until %u ms", node->number + 1,
                (unsigned)(node->system_cut_until_us / 1000));
}

void faults_wake(struct world *world)
{
    static void (*const happen[FAULTS])(struct world *) = {
        [FAULT_CUT] = cut_links, [FAULT_PAUSE] = pause, [FAULT_JUMP] = jump,
        [FAULT_STALL] = stall,   [FAULT_FULL] = fill,   [FAULT_SYSTEM_CUT] = cut_system,
    };
    for (int fault = 0; fault < FAULTS; fault++) {
        if (world->now_us < world->rough.next_us[fault])
            continue;
        happen[fault](world);
        schedule(world, (enum world_fault)fault);
    }
}

uint64_t faults_next_us(const struct world *world)
{
    uint64_t next = UINT64_MAX;
    for (int fault = 0; fault < FAULTS; fault++) {
        if (world->rough.next_us[fault] < next)
            next = world->rough.next_us[fault];
    }
    return next;
}

static void go_quiet(struct world *world)
{
    if (!world->quiet)
        world->quiet_us = world->now_us;
    world->quiet = true;
}

/* A cut from the system state loses only some of a link's messages, so it expires. */
void faults_hold(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes && !world->quiet; i++) {
        if (world->nodes[i].core == NULL)
            world->nodes[i].restart_us = UINT64_MAX;
        for (uint32_t to = 0; to < world->options.nodes; to++) {
            if (world->rough.cut_until_us[i][to] > world->now_us)
                world->rough.cut_until_us[i][to] = UINT64_MAX;
        }
    }
    go_quiet(world);
}

/* Nodes that have not joined yet do so now. */
void faults_end(struct world *world)
{
    go_quiet(world);
    memset(world->rough.cut_until_us, 0, sizeof world->rough.cut_until_us);
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node *node = &world->nodes[i];
        node->system_cut_until_us = 0;
        if (node->core == NULL && node->restart_us > world->now_us + 1000000)
            node->restart_us = world->now_us + 1000000;
    }
}
