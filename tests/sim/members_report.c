#include "tests/sim/members_report.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "cluster/base/check.h"
#include "tests/sim/lib/members_world.h"

#define MS     UINT64_C(1000)
#define SECOND UINT64_C(1000000)

/* Up to this cluster size every node keeps links to all others; above it, nodes connect on
 * demand. */
#define REPORT_LINKS_MAX 64

/* Repetitions of each scenario per seed, and the timeout for each. */
#define ROUNDS      5
#define PATIENCE_US (60 * SECOND)

#define SAMPLES_MAX 10000

/* The durations measured for one scenario. */
struct times {
    uint32_t count;
    uint64_t us[SAMPLES_MAX];
};

struct figures {
    struct times cold, refused, silent, join, heal;
    uint64_t idle_us, messages, bytes; /* totals of all nodes while idle */
    uint64_t digest;
};

static void add_time(struct times *times, uint64_t us)
{
    if (times->count < SAMPLES_MAX)
        times->us[times->count++] = us;
}

static int compare(const void *a, const void *b)
{
    const uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
    return x < y ? -1 : x > y;
}

static double ms_at(struct times *times, uint32_t percent)
{
    CHECK(times->count > 0);
    qsort(times->us, times->count, sizeof times->us[0], compare);
    const uint32_t place = (times->count - 1) * percent / 100;
    return (double)times->us[place] / 1000;
}

static void show_progress(const struct members_report_options *options, uint64_t seed,
                          const char *what)
{
    if (!options->json && isatty(STDERR_FILENO))
        (void)fprintf(stderr, "\r\033[Kseed %llu: %s", (unsigned long long)seed, what);
}

static uint32_t any_node(struct members_world *world)
{
    return (uint32_t)rng_below(&world->rng, world->options.nodes);
}

static void idle(struct members_world *world, uint32_t seconds, struct figures *figures)
{
    members_world_run(world, 10 * SECOND);
    for (uint32_t i = 0; i < world->count; i++)
        world->nodes[i].messages = world->nodes[i].bytes = 0;
    members_world_run(world, seconds * SECOND);
    figures->idle_us += seconds * SECOND;
    for (uint32_t i = 0; i < world->count; i++) {
        figures->messages += world->nodes[i].messages;
        figures->bytes += world->nodes[i].bytes;
    }
}

static void kill_one(struct members_world *world, bool refuses, struct times *times)
{
    const uint32_t node = any_node(world);
    members_world_run(world, rng_between(&world->rng, SECOND, 2 * SECOND));
    members_world_kill(world, node, refuses);
    add_time(times, members_world_until(world, node, LIVENESS_FAILED, PATIENCE_US));
    members_world_start(world, node);
    (void)members_world_until_agreed(world, PATIENCE_US);
}

/* Adds a node to the member list, and then kills it. */
static void join_one(struct members_world *world, struct times *times)
{
    const uint32_t node = world->options.nodes;
    members_world_run(world, rng_between(&world->rng, SECOND, 2 * SECOND));
    members_world_join(world, node);
    add_time(times, members_world_until(world, node, LIVENESS_ALIVE, PATIENCE_US));
    (void)members_world_until_agreed(world, PATIENCE_US);
    members_world_kill(world, node, true);
    (void)members_world_until(world, node, LIVENESS_FAILED, PATIENCE_US);
}

static void part(struct members_world *world, struct times *times)
{
    const uint32_t half = world->options.nodes / 2;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        for (uint32_t j = 0; j < world->options.nodes; j++) {
            if ((i < half) != (j < half))
                members_world_cut(world, i, j, WORLD_CUT);
        }
    }
    members_world_run(world, 30 * SECOND);
    members_world_heal(world);
    add_time(times, members_world_until_agreed(world, PATIENCE_US));
}

static void measure(const struct members_report_options *options, uint64_t seed,
                    struct figures *figures)
{
    const struct members_world_options world_options = {
        .seed = seed,
        .nodes = options->nodes,
        .capacity = options->nodes + 1,
        .links = options->nodes <= REPORT_LINKS_MAX,
        .delay_us_min = 100,
        .delay_us_max = 1000,
    };
    struct members_world *world = members_world_new(&world_options);
    show_progress(options, seed, "cold start");
    members_world_start_all(world);
    add_time(&figures->cold, members_world_until_agreed(world, PATIENCE_US));
    show_progress(options, seed, "idle");
    idle(world, options->seconds, figures);
    for (uint32_t i = 0; i < ROUNDS; i++) {
        show_progress(options, seed, "kill -9");
        kill_one(world, true, &figures->refused);
        show_progress(options, seed, "silence");
        kill_one(world, false, &figures->silent);
        show_progress(options, seed, "join");
        join_one(world, &figures->join);
    }
    show_progress(options, seed, "partition");
    part(world, &figures->heal);
    figures->digest ^= world->digest;
    members_world_free(world);
}

static void print_text(const struct members_report_options *options, struct figures *figures)
{
    const double node_seconds = (double)figures->idle_us / 1e6 * options->nodes;
    (void)printf("%u members, %llu seed%s from %llu, 0.1 to 1 ms one way, %s\n", options->nodes,
                 (unsigned long long)options->seeds, options->seeds == 1 ? "" : "s",
                 (unsigned long long)options->seed,
                 options->nodes <= REPORT_LINKS_MAX ? "full mesh" : "connecting on demand");
    (void)printf("  idle: each node sends %.1f messages/s and %.0f bytes/s (excluding envelopes)\n",
                 (double)figures->messages / node_seconds, (double)figures->bytes / node_seconds);
    struct {
        const char *what;
        struct times *times;
    } const lines[] = {
        {"cold start, views agree", &figures->cold},
        {"kill -9 detected by all", &figures->refused},
        {"silent failure detected by all", &figures->silent},
        {"join seen by all", &figures->join},
        {"30 s partition, views agree", &figures->heal},
    };
    for (uint32_t i = 0; i < sizeof lines / sizeof lines[0]; i++)
        (void)printf("  %-32s median %.0f ms, worst %.0f ms (of %u)\n", lines[i].what,
                     ms_at(lines[i].times, 50), ms_at(lines[i].times, 100), lines[i].times->count);
    (void)printf("  digest %016llx\n", (unsigned long long)figures->digest);
}

static void print_times(const char *name, struct times *times)
{
    (void)printf(", \"%s\": {\"median\": %.1f, \"worst\": %.1f, \"count\": %u}", name,
                 ms_at(times, 50), ms_at(times, 100), times->count);
}

static void print_json(const struct members_report_options *options, struct figures *figures)
{
    const double node_seconds = (double)figures->idle_us / 1e6 * options->nodes;
    (void)printf("{\"members\": %u, \"seed\": %llu, \"seeds\": %llu, \"seconds\": %u, "
                 "\"links\": %s, \"idle_messages_per_s\": %.2f, \"idle_bytes_per_s\": %.1f",
                 options->nodes, (unsigned long long)options->seed,
                 (unsigned long long)options->seeds, options->seconds,
                 options->nodes <= REPORT_LINKS_MAX ? "true" : "false",
                 (double)figures->messages / node_seconds, (double)figures->bytes / node_seconds);
    print_times("start_ms", &figures->cold);
    print_times("refused_ms", &figures->refused);
    print_times("silent_ms", &figures->silent);
    print_times("join_ms", &figures->join);
    print_times("heal_ms", &figures->heal);
    (void)printf(", \"digest\": \"%016llx\"}\n", (unsigned long long)figures->digest);
}

void members_report(const struct members_report_options *options)
{
    CHECK(options->nodes >= 2);
    CHECK(options->nodes <= MEMBERS_REPORT_NODES_MAX);
    struct figures *figures = calloc(1, sizeof *figures);
    CHECK(figures != NULL);
    for (uint64_t i = 0; i < options->seeds; i++)
        measure(options, options->seed + i, figures);
    show_progress(options, options->seed, "\r\033[K");
    if (options->json)
        print_json(options, figures);
    else
        print_text(options, figures);
    free(figures);
}
