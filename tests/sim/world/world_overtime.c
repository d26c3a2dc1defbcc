/* Overtime: the experiment that follows a missed deadline. Lost messages, a full disk or small caps
 * can delay a correct cluster beyond any tight bound, so a delay alone proves nothing.
 *
 * The random faults end: no more begin, messages arrive and disks work. Dead nodes and cut links
 * stay, because their return could hide work that wrongly depends on them. Work that is still
 * undone after STUCK_BOUNDS times its bound fails the world as stuck. Otherwise the world is slow,
 * which is an error only if too many are (slow_share.h). */
#include <stdarg.h>
#include <stdio.h>

#include "tests/sim/world/world_internal.h"

#define STUCK_BOUNDS 50

/* Whether work is done takes longer to find out than a step, so it is not asked at each. */
#define POLL_US 5000

void overtime_missed(struct world *world, uint64_t waited_us, uint64_t bound_us, const char *format,
                     ...)
{
    struct world_report *report = world->report;
    char what[200];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(what, sizeof what, format, arguments);
    va_end(arguments);
    if (!report->slow)
        world_trace(world, "overtime: %s", what);
    report->slow = true;
    (void)snprintf(report->delay, sizeof report->delay, "%s after %llu ms; the bound is %llu ms",
                   what, (unsigned long long)(waited_us / 1000),
                   (unsigned long long)(bound_us / 1000));
    if (waited_us > STUCK_BOUNDS * bound_us)
        world_fail(world, "stuck: %s", report->delay);
    else if (world->options.strict)
        world_fail(world, "missed deadline: %s", report->delay);
    faults_hold(world);
}

/* Returns the first node that is not ready, or NULL. */
static const struct node *find_unready(const struct world *world, const char **ret_reason)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        *ret_reason = "it is down";
        if (node->core == NULL || !cluster_ready(node->core, ret_reason))
            return node;
    }
    return NULL;
}

static void report_undone(struct world *world, uint64_t waited_us, uint64_t bound_us,
                          const char *why)
{
    const char *reason;
    const struct node *unready = find_unready(world, &reason);
    if (unready != NULL)
        overtime_missed(world, waited_us, bound_us, "%s (n%u is not ready: %s)", why,
                        unready->number + 1, reason);
    else
        overtime_missed(world, waited_us, bound_us, "%s", why);
}

void overtime_await(struct world *world, const char *(*why_undone)(struct world *),
                    uint64_t bound_us)
{
    const uint64_t since_us = world->now_us;
    while (!world->report->failed) {
        const char *why = why_undone(world);
        if (why == NULL)
            return;
        if (world->now_us - since_us > bound_us)
            report_undone(world, world->now_us - since_us, bound_us, why);
        world_wait(world, POLL_US);
    }
}

void overtime_finish(struct world *world)
{
    while (!world->report->failed && delays_overdue(world))
        world_wait(world, POLL_US);
}
