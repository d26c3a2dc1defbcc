#include "tests/sim/world/world.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/ranges/range_state.h"
#include "cluster/step/state.h"
#include "tests/sim/world/world_contest.h"
#include "tests/sim/world/world_observer.h"
#include "tests/sim/world/world_once.h"
#include "tests/sim/world/world_play.h"
#include "tests/sim/world/world_versions.h"

/* After the faults, every request must be answered within this time, and another epoch must be
 * complete on every node. */
#define QUIET_US_MAX UINT64_C(60000000)

void world_fail(struct world *world, const char *format, ...)
{
    if (world->report->failed)
        return;
    world->report->failed = true;
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(world->report->failure, sizeof world->report->failure, format, arguments);
    va_end(arguments);
}

void world_trace(const struct world *world, const char *format, ...)
{
    if (!world->options.trace)
        return;
    (void)fprintf(stderr, "[%10.3f] ", (double)world->now_us / 1000.0);
    va_list arguments;
    va_start(arguments, format);
    (void)vfprintf(stderr, format, arguments);
    va_end(arguments);
    (void)fputc('\n', stderr);
}

void world_fold(struct world *world, uint64_t value)
{
    world->report->digest = hash_chain(world->report->digest, &value, sizeof value);
}

uint64_t world_epoch(const struct world *world)
{
    return epoch_of(hlc_from_us(WORLD_START_US + world->now_us), world->settings.epoch_ms);
}

static struct node *newest_leader(struct world *world, uint32_t group)
{
    struct node *leader = NULL;
    uint64_t newest = 0, term = 0;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node *node = &world->nodes[i];
        if (node_responds(world, node) && cluster_leads(node->core, group, &term) &&
            term > newest) {
            newest = term;
            leader = node;
        }
    }
    return leader;
}

struct node *world_system_leader(struct world *world)
{
    return newest_leader(world, GROUP_SYSTEM);
}

struct node *world_range_leader(struct world *world, uint32_t range)
{
    struct node *leader = newest_leader(world, range);
    return leader != NULL && cluster_serves(leader->core, range) ? leader : NULL;
}

static uint32_t draw(struct rng *rng, uint32_t low, uint32_t high)
{
    return (uint32_t)rng_between(rng, low, high);
}

/* Draws the fault rates. Some seeds have few faults, some only one kind, some all kinds. Each draw
 * is its own statement, because an initialiser's evaluation order is unspecified. */
static void draw_climate(struct world *world)
{
    struct rng *rng = &world->rng;
    struct world_climate *climate = &world->climate;
    const uint32_t nodes = world->options.nodes;
    climate->ranges =
        nodes <= REPLICAS_MAX ? draw(rng, 2, 4) : draw(rng, nodes / 2, WORLD_RANGES_MAX);
    climate->epoch_ms = rng_chance(rng, 1, 3) ? draw(rng, 100, 400) : draw(rng, 1000, 5000);
    climate->players_max = 4000;
    climate->tail_bytes_max = rng_chance(rng, 1, 2) ? draw(rng, 1000, 20000) : TAIL_BYTES_MAX;
    climate->snapshot_bytes =
        rng_chance(rng, 3, 4) ? draw(rng, 500, 20000) : (uint32_t)SNAPSHOT_LOG_BYTES;
    climate->sync_us_max = draw(rng, 100, 3000);
    climate->slow_sync_percent = rng_chance(rng, 1, 3) ? draw(rng, 1, 10) : 0;
    climate->delay_us_max = draw(rng, 200, 5000);
    climate->loss_percent = rng_chance(rng, 1, 2) ? draw(rng, 1, 10) : 0;
    climate->duplicate_percent = rng_chance(rng, 1, 2) ? draw(rng, 1, 10) : 0;
    climate->reply_loss_percent = rng_chance(rng, 1, 2) ? draw(rng, 1, 20) : 0;
    climate->crash_every_ms = rng_chance(rng, 3, 4) ? draw(rng, 1000, 8000) : 0;
    climate->request_every_us = draw(rng, 5000, 60000);
    climate->redefine_every_ms =
        rng_chance(rng, 1, 4) ? draw(rng, 100, 1000) : draw(rng, 2000, 10000);
    climate->hunts = rng_chance(rng, 1, 3) ? draw(rng, 3, 8) : draw(rng, 1, 2);
    climate->spread_after_ms = 1 + climate->request_every_us % 3000;
    climate->clock_offset_us_max = rng_chance(rng, 1, 2) ? 100000 : 0;
    climate->away_ms_max = rng_chance(rng, 1, 2) ? 3000 : draw(rng, 3000, 12000);
    climate->features = (uint32_t)rng_next(rng) & GENERATE_ALL & ~GENERATE_GEO;
}

static void found_members(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct member *member = &world->members[i];
        member->id = 1000 + i;
        member->boot = 1;
        moves_new_machine(world, i);
    }
    world->settings = (struct settings){
        .cluster_id = rng_next(&world->rng) | 1,
        .ranges = world->climate.ranges,
        .founding_replicas = world->options.nodes,
        .epoch_ms = world->climate.epoch_ms,
        .replace_after_ms = 30000,
        .players_max = world->climate.players_max,
    };
    world->settings.first_epoch = epoch_of(hlc_from_us(WORLD_START_US), world->settings.epoch_ms);
}

static void start(struct world *world)
{
    draw_climate(world);
    noisy_draw(world);
    timers_draw(world);
    gifts_draw(world);
    raise_draw(world);
    lasting_draw(world);
    found_members(world);
    faults_draw(world);
    levels_draw(world);
    moves_draw(world);
    raise_confirm(world);
    caps_draw(world);
    outages_draw(world);
    regions_draw(world);
    hunt_commands_draw(world);
    directories_draw(world);
    organiser_draw(world);
    corrections_draw(world);
    once_draw(world);
    follower_draw(world);
    photos_draw(world);
    hunts_draw(world);
    files_draw(world);
    frozen_draw(world);
    system_reads_draw(world);
    final_draw(world);
    stops_draw(world);
    rush_draw(world);
    backups_draw(world);
    world->delays = delays_new(world);
    world->versions = versions_new();
    world->observer = observer_new();
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node *node = &world->nodes[i];
        const uint64_t spread = (uint64_t)world->climate.clock_offset_us_max;
        node->number = i;
        node->id = world->members[i].id;
        node->clock_offset_us = (int64_t)rng_below(&world->rng, 2 * spread + 1) - (int64_t)spread;
        disk_init(&node->disk);
        if (node->restart_us == 0)
            node_boot(world, node);
    }
    clients_start(world);
    quotas_draw(world);
    runs_draw(world);
    contest_draw(world);
}

static void maybe_crash(struct world *world)
{
    if (world->now_us < world->next_crash_us)
        return;
    const uint64_t every = UINT64_C(1000) * world->climate.crash_every_ms;
    world->next_crash_us =
        every == 0 ? UINT64_MAX : world->now_us + rng_between(&world->rng, 1, 2 * every);
    if (world->now_us == 0 || every == 0)
        return;
    struct node *node = &world->nodes[rng_below(&world->rng, world->options.nodes)];
    if (node->core != NULL)
        node_crash(world, node);
}

static uint64_t earliest(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static uint64_t next_moment(const struct world *world)
{
    uint64_t next = earliest(net_next_us(world), clients_next_us(world));
    next = earliest(next, earliest(organiser_next_us(world), follower_next_us(world)));
    next = earliest(next, earliest(frozen_next_us(world), once_next_us(world)));
    next = earliest(next, earliest(world->backups.next_us, world->quotas.next_us));
    next = earliest(next, earliest(world->system_reads.next_us, contest_next_us(world)));
    next = earliest(next, earliest(world->photos.next_us, world->raise.next_us));
    if (!world->draining) {
        next = earliest(next, earliest(hunt_commands_next_us(world), corrections_next_us(world)));
        next = earliest(next, earliest(hunts_next_us(world), world->rush.next_us));
        next = earliest(next, earliest(world->files.next_us, world->runs.next_us));
        next = earliest(next, earliest(world->timers.next_us, world->gifts.next_us));
    }
    if (!world->quiet)
        next = earliest(next, earliest(directories_next_us(world), world->regions.next_us));
    if (!world->quiet && !directories_hold(world)) {
        next = earliest(next, earliest(world->next_crash_us, faults_next_us(world)));
        next = earliest(next, earliest(outages_next_us(world), world->stops.next_us));
    }
    next = earliest(next, earliest(links_next_us(world), moves_next_us(world)));
    for (uint32_t i = 0; i < world->options.nodes; i++)
        next = earliest(next, node_next_us(world, &world->nodes[i]));
    return next;
}

/* Advances to the next due time and runs everything that is due. */
static void advance(struct world *world)
{
    const uint64_t next = next_moment(world);
    CHECK(next != UINT64_MAX);
    if (next > world->now_us)
        world->now_us = next;
    if (!world->quiet)
        directories_wake(world);
    moves_wake(world);
    raise_wake(world);
    if (!world->draining) {
        hunt_commands_wake(world);
        hunts_wake(world);
        files_wake(world);
        rush_wake(world);
        runs_wake(world);
    }
    if (!world->quiet)
        regions_wake(world);
    if (!world->quiet && !directories_hold(world)) {
        maybe_crash(world);
        faults_wake(world);
        outages_wake(world);
        stops_wake(world);
    }
    links_wake(world);
    net_deliver(world);
    clients_wake(world);
    organiser_wake(world);
    contest_wake(world);
    observer_wake(world);
    once_wake(world);
    quotas_wake(world);
    backups_wake(world);
    follower_wake(world);
    photos_wake(world);
    frozen_wake(world);
    system_reads_wake(world);
    if (!world->draining && !world->report->failed) {
        corrections_wake(world);
        timers_wake(world);
        gifts_wake(world);
    }
    for (uint32_t i = 0; i < world->options.nodes; i++)
        node_wake(world, &world->nodes[i]);
    if (!world->report->failed)
        delays_look(world);
}

bool world_await(struct world *world, bool (*condition)(struct world *), uint64_t limit_us)
{
    const uint64_t until_us = world->now_us + limit_us;
    while (!world->report->failed && world->now_us <= until_us) {
        if (condition(world))
            return true;
        advance(world);
    }
    return false;
}

void world_wait(struct world *world, uint64_t us)
{
    const uint64_t until_us = world->now_us + us;
    while (!world->report->failed && world->now_us < until_us)
        advance(world);
}

/* A deleted hunt is freed only once no retained board has it. */
static uint64_t healing_us(const struct world *world)
{
    return QUIET_US_MAX + UINT64_C(1000) * (BOARDS_KEPT + 4) * world->settings.epoch_ms;
}

static bool boards_complete(struct world *world, uint64_t epoch)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct merge *merge =
            world->nodes[i].core != NULL ? cluster_merge(world->nodes[i].core) : NULL;
        uint64_t complete;
        if (merge == NULL || !merge_complete(merge, &complete) || complete < epoch)
            return false;
        for (uint32_t range = 0; range < world->settings.ranges; range++) {
            const struct range_state *state = cluster_range_state(world->nodes[i].core, range);
            if (state == NULL && world->moves.happen)
                continue;
            if (state == NULL || range_state_settle_next(state) <= epoch ||
                (cluster_voters(world->nodes[i].core, range) != world->options.nodes &&
                 !world->moves.happen))
                return false;
        }
    }
    return true;
}

/* Returns true if every range has a leader that serves requests. A new leader does not until it has
 * committed an entry. */
static bool all_served(const struct world *world)
{
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        uint32_t leaders = 0;
        for (uint32_t i = 0; i < world->options.nodes; i++)
            leaders += world->nodes[i].core != NULL && cluster_serves(world->nodes[i].core, range);
        if (leaders != 1)
            return false;
    }
    return true;
}

static bool all_ready(const struct world *world)
{
    const char *reason;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (world->nodes[i].core == NULL || !cluster_ready(world->nodes[i].core, &reason))
            return false;
    }
    return true;
}

/* A node that stepped down for its clock leads again only after a while. */
static bool clocks_trusted(const struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct cluster_member members[NODES_MAX];
        const uint32_t count = cluster_members(world->nodes[i].core, members);
        for (uint32_t at = 0; at < count; at++) {
            if (members[at].skewed || members[at].liveness != LIVENESS_ALIVE)
                return false;
        }
    }
    return true;
}

static bool transfers_finished(const struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (snapshot_send_any(world->nodes[i].core))
            return false;
    }
    return true;
}

/* Returns what keeps the cluster from having healed, with this epoch settled, or NULL. */
static const char *why_unhealed(struct world *world, uint64_t epoch)
{
    if (!boards_complete(world, epoch))
        return "an epoch is not complete and settled on every node";
    if (!levels_risen(world))
        return "the level has not risen";
    if (!all_served(world) || !all_ready(world) || !moves_done(world))
        return "replicas or leaders are not balanced";
    if (!system_reads_served(world))
        return "the system group's leader confirms no read";
    if (!transfers_finished(world))
        return "a snapshot transfer has not finished";
    if (!final_reached(world, epoch))
        return "a hunt has ended, but its board is not final";
    return versions_why_unfinished(world);
}

static uint64_t recent_epoch(const struct world *world)
{
    return world_epoch(world) - 2 -
           regions_extend_us(world, 500000, 8) / 1000 / world->settings.epoch_ms;
}

static const char *why_unstable(struct world *world)
{
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        const struct played_hunt *hunt = &world->hunts[i];
        if (hunt->scripted && (!hunt->known || hunt->wanted != NULL))
            return "a hunt is not published";
    }
    const char *why = why_unhealed(world, recent_epoch(world));
    return why != NULL || clocks_trusted(world) ? why : "a node or its clock is suspected";
}

void world_await_stable(struct world *world)
{
    overtime_await(world, why_unstable, healing_us(world));
}

static void end_faults(struct world *world)
{
    world->draining = true;
    faults_end(world);
    levels_end(world);
    directories_end(world);
}

static const char *why_not_risen(struct world *world)
{
    return levels_risen(world) ? NULL : "the level has not risen";
}

static const char *why_undrained(struct world *world)
{
    if (!clients_quiet(world))
        return world->requests != NULL ? "a player's request is unanswered"
                                       : "a hunt upload is unanswered";
    if (!organiser_quiet(world))
        return "a player command is unanswered";
    return contest_is_running(world) ? "the contest has not ended" : NULL;
}

/* The rise to the newest level brings uploads of its own. */
static void drain(struct world *world)
{
    overtime_await(world, why_not_risen, QUIET_US_MAX);
    overtime_await(world, why_undrained, QUIET_US_MAX);
}

/* Returns NULL once the last epoch is complete on every node, and nothing is left to do. */
static const char *why_unconverged(struct world *world)
{
    const uint64_t epoch = world->final.last_epoch;
    const char *why = why_unhealed(world, epoch);
    if (why != NULL)
        return why;
    if (!play_can_read_all(world))
        return "an applied entry is on no disk";
    if (!follower_caught_up(world, epoch))
        return "not all events are delivered";
    if (!photos_listed(world, epoch))
        return "not all photos are listed";
    return delays_overdue(world) ? "an action is unanswered" : NULL;
}

static void finish(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        cluster_free(world->nodes[i].core);
        world->report->adopted += world->nodes[i].disk.adopted;
        disk_fini(&world->nodes[i].disk);
    }
    directories_free(world);
    corrections_free(world);
    once_free(world);
    follower_free(world);
    photos_free(world);
    gifts_free(world);
    frozen_end(world);
    contest_free(world);
    observer_free(world->observer);
    runs_free(world);
    clients_free(world);
    organiser_free(world);
    delays_free(world->delays);
    versions_free(world->versions);
    net_clear(world);
    for (uint32_t i = 0; i < WORLD_RANGES_MAX; i++)
        free(world->digests[i]);
    snapshots_free_seen(world);
    archive_free(world);
    free(world->acknowledgements);
    free(world);
}

void world_run(const struct world_options *options, struct world_report *ret_report)
{
    CHECK(options->nodes >= 1 && options->nodes <= WORLD_NODES_MAX && options->nodes != 2);
    *ret_report = (struct world_report){0};
    struct world *world = calloc(1, sizeof *world);
    CHECK(world != NULL);
    world->options = *options;
    world->report = ret_report;
    rng_init(&world->rng, options->seed);

    start(world);
    const bool lasts = world->lasting.kind != OUTAGE_NONE;
    const uint64_t faults_us =
        UINT64_C(1000000) * options->seconds / (lasts || world->noisy.happens ? 4 : 1);
    if (!world_await(world, raise_is_announced, faults_us + world->outages.length_us - 1))
        overtime_finish(world);
    if (!ret_report->failed)
        end_faults(world);
    if (world->raise.happens && !ret_report->failed)
        raise_run(world);
    drain(world);
    if (lasts && !ret_report->failed) {
        (world->lasting.kind == OUTAGE_SPLITS ? splits_run : lasting_run)(world);
        drain(world);
    }
    if (world->noisy.happens && !ret_report->failed)
        noisy_run(world);
    quotas_fill(world);
    world->final.last_epoch = final_last_epoch(world);
    overtime_await(world, why_unconverged, healing_us(world));
    if (world->gifts.happen && !ret_report->failed) {
        gifts_list(world);
        overtime_await(world, why_unconverged, healing_us(world));
    }
    if (!ret_report->failed)
        observer_check(world, world->final.last_epoch);
    if (!ret_report->failed)
        check_end(world);
    finish(world);
}
