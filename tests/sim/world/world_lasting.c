/* Lasting outages. In some worlds the random faults end early. Once the cluster has healed, one
 * fault begins at a random step of a change to a hunt, and stays for at least 40 epochs: a minority
 * of the nodes is killed or isolated, so that ranges (R), the system group (S), both or neither
 * lose their quorum; links break (L); or a range's leader hears nothing of the system state. The
 * random clients play on, and nodes restart. Meanwhile, probes check every cell of the availability
 * table for that fault.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include "tests/sim/world/world_lasting.h"

#include <string.h>

#include "cluster/base/check.h"

#define EPOCHS_MIN 40
/* The table holds from this long after a fault begins. */
#define NOTICED_US    UINT64_C(5000000)
#define NOTICED_TRIPS 24
#define RANGES_MOST   12
#define QUICK_US      100000

#define NO_COLUMN COLUMNS

static const struct probe {
    const char *operation;
    probe_fn *run;          /* NULL: the core cannot show it */
    bool every_node;        /* it takes no time */
    enum column system_cut; /* applies while a node hears nothing of the system state */
} probes[] = {
    {"claim", probe_claim, false, COLUMN_S},
    {"write_lost", probe_write_lost, true, NO_COLUMN},
    {"join", probe_join, false, COLUMN_S},
    {"join_limited", probe_join_limited, false, COLUMN_S},
    {"page", probe_page, false, COLUMN_S},
    {"page_lost", probe_page_lost, true, NO_COLUMN},
    {"board", probe_board, true, COLUMN_S},
    {"frozen_board", probe_frozen_board, true, COLUMN_S},
    {"prize", probe_prize, false, COLUMN_S},
    {"pause", probe_pause, false, COLUMN_R},
    {"publish", probe_publish, false, COLUMN_R},
    {"publish_strict", probe_publish_strict, false, NO_COLUMN},
    {"delete", probe_delete, false, COLUMN_R},
    {"ban", probe_ban, false, COLUMN_S},
    {"erase", probe_erase, false, COLUMN_S},
    {"backup", probe_backup, false, COLUMN_S},
    {"web", NULL, false, NO_COLUMN},
    {"ready", probe_ready, true, NO_COLUMN},
    {"ready_traffic", probe_ready_traffic, true, NO_COLUMN},
};

void lasting_draw(struct world *world)
{
    struct world_lasting *lasting = &world->lasting;
    struct rng *rng = &lasting->rng;
    rng_init(rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 4545);
    /* With fewer than five nodes, no minority can take the quorum of any group. */
    const bool large = world->options.nodes >= 5;
    const bool happens = rng_chance(rng, 1, large ? 2 : 5);
    static const enum world_outage kinds[] = {
        OUTAGE_M, OUTAGE_SYSTEM_CUT, OUTAGE_L, OUTAGE_L, OUTAGE_L,  OUTAGE_SYSTEM_CUT, OUTAGE_R,
        OUTAGE_R, OUTAGE_R,          OUTAGE_S, OUTAGE_S, OUTAGE_RS, OUTAGE_RS};
    const enum world_outage drawn =
        kinds[rng_below(rng, large ? sizeof kinds / sizeof kinds[0] : 6)];
    const bool splits = rng_chance(rng, 1, large ? 2 : 8) && world->options.level == 0;
    lasting->kind = world->options.outage != OUTAGE_ANY ? world->options.outage
                    : happens                           ? drawn
                    : splits                            ? OUTAGE_SPLITS
                                                        : OUTAGE_NONE;
    const bool allowed = world->options.level == 0 || lasting->kind == OUTAGE_SPLITS;
    if (world->options.plain || !allowed || world->options.nodes < 3 || world->noisy.happens)
        lasting->kind = OUTAGE_NONE;
    if (lasting->kind == OUTAGE_NONE)
        return;
    /* The outage is long, so keep it cheap. */
    struct world_climate *climate = &world->climate;
    climate->epoch_ms = rng_chance(rng, 1, 6) ? 1000 : (uint32_t)rng_between(rng, 200, 500);
    climate->request_every_us += 60000;
    if (lasting->kind != OUTAGE_M && large)
        lasting->replicas = 3;
    climate->ranges = climate->ranges < RANGES_MOST ? climate->ranges : RANGES_MOST;
    /* Few ranges leave some pair of nodes without a quorum of any, and some leader without a
     * follower's replica, from which it would learn of new versions. */
    if ((lasting->kind == OUTAGE_S || lasting->kind == OUTAGE_SYSTEM_CUT) &&
        world->options.nodes == 5)
        climate->ranges = 2;
}

/* --- Before the outage ------------------------------------------------------------------------ */

static struct definition *steady_definition(void)
{
    struct definition *definition = clients_plain_hunt("steady", 2);
    CHECK(code_set(&definition->join.code, "WELCOME", strlen("WELCOME")) == STATUS_OK);
    definition->treasures[1].supply = SUPPLY_MAX;
    return definition;
}

/* The freeze begins before the outage, or in its first seconds. */
static void score_and_freeze(struct outage *outage)
{
    struct world *world = outage->world;
    for (uint32_t i = 0; i < world->settings.ranges * ROLES; i++) {
        struct player_id *player = &outage->scorers[i / ROLES][i % ROLES];
        *player = call_new_player(world, i / ROLES);
        if (probes_claim(outage, &world->nodes[0], outage->frozen, player, 0)->result.outcome !=
            OUTCOME_FOUND)
            world_fail(world, "a claim failed in a healthy cluster");
    }
    struct definition *definition = clients_plain_hunt(outage->frozen->name, 1);
    definition->has_frozen_at = true;
    definition->frozen_at_ms = (int64_t)((world_epoch(world) + 2) * world->settings.epoch_ms +
                                         rng_below(&world->lasting.rng, 4000));
    if (!world->report->failed)
        clients_upload(world, outage->frozen, definition);
    else
        definition_free(definition);
}

static void prepare(struct outage *outage)
{
    struct world *world = outage->world;
    world_await_stable(world);
    quotas_begin(world);
    outage->steady = clients_create_scripted(world, steady_definition());
    outage->frozen = clients_create_scripted(world, clients_plain_hunt("frozen", 1));
    outage->changing = clients_create_scripted(world, rush_definition(world, "changing"));
    outage->doomed = clients_create_scripted(world, rush_definition(world, "doomed"));
    outage->changing->rush = outage->doomed->rush = true;
    world_await_stable(world);
    score_and_freeze(outage);
    world_await_stable(world);
}

/* --- The fault -------------------------------------------------------------------------------- */

bool lasting_loses_quorum(const struct world *world, uint32_t nodes, uint32_t group)
{
    uint32_t voters = 0, gone = 0;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const bool votes = cluster_voters(world->nodes[i].core, group) > 0;
        voters += votes;
        gone += votes && set_has(nodes, i);
    }
    return 2 * (voters - gone) <= voters;
}

static void aim(struct outage *outage, uint32_t victims)
{
    const struct world *world = outage->world;
    outage->victims = victims;
    outage->system_lost = lasting_loses_quorum(world, victims, GROUP_SYSTEM);
    outage->lost = 0;
    for (uint32_t range = 0; range < world->settings.ranges; range++)
        outage->lost |= (uint32_t)lasting_loses_quorum(world, victims, range) << range;
}

static enum world_outage kind_of(const struct outage *outage)
{
    if (outage->system_cut != NULL || outage->world->lasting.kind == OUTAGE_L)
        return outage->world->lasting.kind;
    if (outage->lost != 0)
        return outage->system_lost ? OUTAGE_RS : OUTAGE_R;
    return outage->system_lost ? OUTAGE_S : OUTAGE_M;
}

/* Draws minorities that leave some range healthy, and a replica of every group. If the placement
 * does not allow the wanted kind of outage, another will do. */
static void choose_victims(struct outage *outage)
{
    struct world *world = outage->world;
    const uint32_t nodes = world->options.nodes;
    const uint32_t all_ranges = (uint32_t)((UINT64_C(1) << world->settings.ranges) - 1);
    uint32_t chosen = 0;
    for (uint32_t tries = 0; tries < 100; tries++) {
        uint32_t victims = 0;
        for (uint32_t i = 0; i < (nodes - 1) / 2 && i < 2; i++)
            victims |= UINT32_C(1) << rng_below(&world->lasting.rng, nodes);
        aim(outage, victims);
        chosen = outage->lost != all_ranges ? victims : chosen;
        if (chosen == victims && kind_of(outage) == world->lasting.kind)
            return;
    }
    aim(outage, chosen);
}

static void choose(struct outage *outage)
{
    struct world *world = outage->world;
    if (world->lasting.kind == OUTAGE_SYSTEM_CUT)
        outage->system_cut = world_range_leader(
            world, (uint32_t)rng_below(&world->lasting.rng, world->settings.ranges));
    else if (world->lasting.kind != OUTAGE_L)
        choose_victims(outage);
}

/* Lets the system group's surviving replicas miss its last entries, which others have copied. */
static void deafen_survivors(struct outage *outage)
{
    struct world *world = outage->world;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node *node = &world->nodes[i];
        if (!set_has(outage->victims, i) && cluster_voters(node->core, GROUP_SYSTEM) > 0 &&
            node != world_system_leader(world))
            node->system_cut_until_us = UINT64_MAX;
    }
}

static void strike(struct outage *outage)
{
    struct world *world = outage->world;
    world_trace(world, "lasting outage: nodes %#x, ranges %#x, system group %s, deaf n%u",
                outage->victims, outage->lost, outage->system_lost ? "lost" : "kept",
                outage->system_cut != NULL ? outage->system_cut->number + 1 : 0);
    world->report->lasting[kind_of(outage)]++;
    world->lasting.under_way = true;
    if (kind_of(outage) == OUTAGE_L)
        broken_links_begin(world);
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        world->nodes[i].system_cut_until_us =
            &world->nodes[i] == outage->system_cut ? UINT64_MAX : 0;
        if (!set_has(outage->victims, i))
            continue;
        if (kind_of(outage) == OUTAGE_M || rng_chance(&world->lasting.rng, 1, 2)) {
            world->lasting.isolated |= UINT32_C(1) << i;
            continue;
        }
        node_crash(world, &world->nodes[i]);
        world->nodes[i].restart_us = UINT64_MAX;
    }
}

void lasting_heal(struct world *world)
{
    overtime_finish(world);
    world_trace(world, "the lasting outage ends");
    world->lasting.under_way = false;
    world->lasting.isolated = world->lasting.side = 0;
    if (world->lasting.kind == OUTAGE_L)
        broken_links_end(world);
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node *node = &world->nodes[i];
        node->system_cut_until_us = 0;
        if (node->core == NULL)
            node->restart_us = world->now_us + rng_below(&world->lasting.rng, 1000000);
    }
}

static void wait_until_noticed(struct world *world)
{
    world_wait(world, regions_extend_us(world, NOTICED_US, NOTICED_TRIPS));
}

/* Prefers the end of a broken link. */
static struct node *draw_node(struct outage *outage)
{
    struct world *world = outage->world;
    const uint32_t ends = broken_links_ends(world);
    uint32_t at = (uint32_t)rng_below(&world->lasting.rng, world->options.nodes);
    for (uint32_t tries = 0; tries < 2 && ends != 0 && !set_has(ends, at); tries++)
        at = (uint32_t)rng_below(&world->lasting.rng, world->options.nodes);
    return &world->nodes[at];
}

/* Without a leader of the system group, the nodes must still agree on the newest state that any of
 * them has, or a version would stay in some ranges only. */
static void check_converged(struct outage *outage)
{
    struct world *world = outage->world;
    for (uint32_t i = 0; i < 2 * world->options.nodes && outage->system_lost; i++) {
        const struct node *node = &world->nodes[i % world->options.nodes];
        if (set_has(outage->victims, node->number) || world->report->failed)
            continue;
        const uint64_t index = cluster_system_index(node->core);
        if (index < outage->system_index)
            world_fail(world, "G11: n%u has the system state of index %llu, and another had %llu",
                       node->number + 1, (unsigned long long)index,
                       (unsigned long long)outage->system_index);
        outage->system_index = index;
    }
}

/* Restarts a node, or in S several, one at a time. The only one that a broken link bypasses through
 * may be among them. */
static void restart_survivors(struct outage *outage)
{
    struct world *world = outage->world;
    const uint32_t first = draw_node(outage)->number;
    const uint64_t count =
        outage->system_lost ? rng_between(&world->lasting.rng, 1, world->options.nodes) : 1;
    for (uint32_t i = 0; i < count && outage->system_cut == NULL && !world->report->failed; i++) {
        struct node *node = &world->nodes[(first + i) % world->options.nodes];
        if (set_has(outage->victims, node->number))
            continue;
        node_crash(world, node);
        node->restart_us = world->now_us;
        outage->restarted |= UINT32_C(1) << node->number;
        world->report->restarts_in_s += outage->system_lost;
        wait_until_noticed(world);
        check_converged(outage);
        if (!world->report->failed && kind_of(outage) != OUTAGE_M &&
            probe_claim(outage, node) != SERVICE_WORKS)
            world_fail(world, "G11: n%u does not take claims after its restart", node->number + 1);
    }
}

/* --- Probing ---------------------------------------------------------------------------------- */

/* Returns the column that holds for an operation at a node. */
static enum column column_at(const struct outage *outage, const struct probe *probe,
                             const struct node *node)
{
    static const enum column columns[OUTAGE_KINDS] = {[OUTAGE_R] = COLUMN_R,
                                                      [OUTAGE_S] = COLUMN_S,
                                                      [OUTAGE_RS] = COLUMN_RS,
                                                      [OUTAGE_M] = NO_COLUMN,
                                                      [OUTAGE_L] = COLUMN_L};
    if (outage->system_cut != NULL)
        return node == outage->system_cut && probe->system_cut == COLUMN_R ? NO_COLUMN
                                                                           : probe->system_cut;
    if (!set_has(outage->victims, node->number))
        return columns[kind_of(outage)];
    return node->core != NULL ? COLUMN_M : NO_COLUMN;
}

static const struct probe *find_probe(const char *operation)
{
    for (size_t i = 0; i < sizeof probes / sizeof probes[0]; i++) {
        if (strcmp(probes[i].operation, operation) == 0)
            return &probes[i];
    }
    return NULL;
}

/* Sets of a row's columns. */
struct coverage {
    uint32_t due, exercised;
};

/* Probes the row's cells for this outage: each at one node, or at every node if that is quick. */
static void probe_row(struct outage *outage, const struct availability_row *row,
                      struct coverage *coverage)
{
    struct world *world = outage->world;
    const struct probe *probe = find_probe(row->operation);
    if (probe == NULL)
        world_fail(world, "availability: `%s` has no probe", row->operation);
    if (probe == NULL || probe->run == NULL)
        return;
    const uint32_t first = draw_node(outage)->number;
    bool done[COLUMNS] = {false};
    for (uint32_t i = 0; i < world->options.nodes && !world->report->failed; i++) {
        struct node *node = &world->nodes[(first + i) % world->options.nodes];
        const enum column column = column_at(outage, probe, node);
        if (column == NO_COLUMN || row->allowed[column] == 0 || done[column])
            continue;
        const uint64_t began_us = world->now_us;
        const enum service service = probe->run(outage, node);
        if (service != SERVICE_NOT_POSSIBLE || outage->restarted == 0)
            coverage->due |= UINT32_C(1) << column;
        world_trace(world, "n%u: probe %s in %s: %s", node->number + 1, row->operation,
                    column_name(column), service_name(service));
        if (service == SERVICE_NOT_POSSIBLE)
            continue;
        if (!set_has(row->allowed[column], service))
            world_fail(world, "availability: `%s` in %s at n%u: expected `%s`, got %s",
                       row->operation, column_name(column), node->number + 1, row->expected[column],
                       service_name(service));
        /* With broken links, nodes differ, so every quick probe goes to each. */
        done[column] =
            !probe->every_node && (column != COLUMN_L || world->now_us - began_us > QUICK_US);
        coverage->exercised |= UINT32_C(1) << column;
        world->report->probes++;
    }
}

static void hold(struct outage *outage)
{
    struct world *world = outage->world;
    struct availability table;
    struct coverage coverage[AVAILABILITY_OPERATIONS_MAX] = {0};
    availability_read(&table);
    const uint64_t until_epoch = world_epoch(world) + EPOCHS_MIN;
    const uint32_t restart_at = (uint32_t)rng_below(&world->lasting.rng, 2 * (uint64_t)table.count);
    wait_until_noticed(world);
    check_converged(outage);
    for (uint32_t i = 0; i < table.count || world_epoch(world) <= until_epoch; i++) {
        if (world->report->failed)
            return;
        if (kind_of(outage) == OUTAGE_L)
            broken_links_watch(world, i <= restart_at);
        if (i == restart_at)
            restart_survivors(outage);
        probe_row(outage, &table.rows[i % table.count], &coverage[i % table.count]);
        world_wait(world, 20000);
    }
    for (uint32_t i = 0; i < table.count; i++) {
        if (coverage[i].exercised != coverage[i].due)
            world_fail(world, "availability: a cell of `%s` was never exercised",
                       table.rows[i].operation);
    }
}

/* The steps of a change are spread over four orders of magnitude, up to its epoch. */
static uint64_t draw_step_us(struct rng *rng)
{
    const uint64_t scale_us = UINT64_C(250) << rng_below(rng, 14);
    return rng_below(rng, scale_us);
}

void lasting_run(struct world *world)
{
    struct outage outage = {.world = world};
    if (world->lasting.kind == OUTAGE_L)
        broken_links_prepare(world);
    prepare(&outage);
    if (world->report->failed)
        return;
    choose(&outage);
    world->draining = false;
    if (outage.system_lost && rng_chance(&world->lasting.rng, 1, 2))
        deafen_survivors(&outage);
    probes_begin_change(&outage);
    world_wait(world, draw_step_us(&world->lasting.rng));
    if (world->report->failed)
        return;
    strike(&outage);
    hold(&outage);
    if (kind_of(&outage) == OUTAGE_L)
        broken_links_check(world);
    lasting_heal(world);
    world_wait(world, 2000000 + UINT64_C(2000) * world->settings.epoch_ms);
    world->draining = true;
    world_await_stable(world);
    if (!world->report->failed)
        probes_check_healed(&outage);
    broken_links_check(world);
}
