#include "cluster/step/nodes/clocks.h"

#include <inttypes.h>
#include <stdio.h>

#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

#define JUDGE_US UINT64_C(1000000)

/* The repeat interval of the warning that skew prevents elections. */
#define STALLED_AGAIN_US UINT64_C(60000000)

/* Gossiped offsets are rounded to this step, because every change must be disseminated. */
#define HINT_CLOCK_US 10000

bool clocks_skewed(const struct cluster *cluster)
{
    return cluster->clocks.skew.verdict != SKEW_NONE;
}

bool clocks_skewed_node(const struct cluster *cluster, uint64_t node)
{
    struct members_view view;
    return members_find(cluster->membership.members, node, &view) && view.hints->skewed;
}

static void log_verdict(struct cluster *cluster, enum skew_verdict before)
{
    struct clocks *clocks = &cluster->clocks;
    /* This is the median; a majority is at least that far away. */
    const int64_t off_ms = -clocks->own.offset_us / 1000;
    if (clocks_skewed(cluster))
        (void)snprintf(clocks->skew_reason, sizeof clocks->skew_reason,
                       "clock is off by %" PRId64 " ms", off_ms);
    if (before == clocks->skew.verdict)
        return;
    if (clocks_skewed(cluster))
        cluster_note(
            cluster, NOTE_WARNING,
            "this node's clock is off by %" PRId64
            " ms from most others': it will not lead until its clock has been correct for a while",
            off_ms);
    else
        cluster_note(cluster, NOTE_INFO, "this node's clock is back in sync");
}

/* Warns once per episode that clocks differ, whichever is wrong. */
static void log_apart(struct cluster *cluster, uint32_t apart)
{
    const bool new = apart > 0 && cluster->clocks.apart == 0;
    cluster->clocks.apart = apart;
    if (new && !clocks_skewed(cluster))
        cluster_note(cluster, NOTE_WARNING,
                     "clocks of %" PRIu32 " other members are more than %d ms from this node's",
                     apart, SKEW_OUT_US / 1000);
}

/* Finds a member whose clock differs greatly from ours. Returns false if there is none. */
static bool find_apart(const struct cluster *cluster, struct members_view *ret_view)
{
    const struct members *members = cluster->membership.members;
    for (uint32_t i = 1; i < members_count(members); i++) {
        const struct members_view view = members_at(members, i);
        const struct skew_sample sample = {view.clock_offset_us, view.clock_error_us};
        const struct skew_view one = {.samples = &sample, .count = 1, .live = 1};
        if (view.measured && view.routable && skew_apart(&one) > 0) {
            *ret_view = view;
            return true;
        }
    }
    return false;
}

static bool lacks_leader(const struct cluster *cluster)
{
    for (uint32_t i = 0; i <= cluster->range_end; i++) {
        const struct local_replica *replica = replicas_at(cluster, i);
        if (replica != NULL && group_leader_node(replica->group) == 0)
            return true;
    }
    return false;
}

/* Raft messages stamped too far ahead are dropped too. If the other voters are down this loses the
 * quorum, and only an operator can tell which clock is wrong, so the warning names the peer. */
static void log_stalled(struct cluster *cluster)
{
    struct clocks *clocks = &cluster->clocks;
    struct members_view view;
    const uint64_t now_us = cluster->now.monotonic_us;
    clocks->apart_reason[0] = '\0';
    if (clocks->apart == 0 || clocks_skewed(cluster) || !find_apart(cluster, &view))
        return;
    const int64_t ahead_ms = view.clock_offset_us / 1000;
    (void)snprintf(
        clocks->apart_reason, sizeof clocks->apart_reason,
        "no leader: the clock of node %s is %" PRId64
        " ms %s this node's, so messages between them are dropped; correct the wrong clock",
        view.details->name.text, ahead_ms > 0 ? ahead_ms : -ahead_ms,
        ahead_ms > 0 ? "ahead of" : "behind");
    if (!lacks_leader(cluster) ||
        (clocks->apart_logged_us != 0 && now_us - clocks->apart_logged_us < STALLED_AGAIN_US))
        return;
    clocks->apart_logged_us = now_us;
    cluster_note(cluster, NOTE_WARNING, "%s", clocks->apart_reason);
}

static void judge_clock(struct cluster *cluster)
{
    struct clocks *clocks = &cluster->clocks;
    struct skew_sample *samples = arena_alloc(&cluster->arena, MEMBERS_MAX * sizeof *samples);
    const struct skew_view view = {
        .samples = samples,
        .count = members_clocks(cluster->membership.members, &cluster->now, samples),
        .live = members_live(cluster->membership.members),
    };
    if (view.live == 0)
        return; /* this node has left the cluster */
    const enum skew_verdict before = clocks->skew.verdict;
    (void)skew_step(&clocks->skew, cluster->now.monotonic_us, &view);
    clocks->measured = skew_median(&view, &clocks->own);
    log_verdict(cluster, before);
    log_apart(cluster, skew_apart(&view));
    log_stalled(cluster);
}

void clocks_tick(struct cluster *cluster)
{
    struct clocks *clocks = &cluster->clocks;
    const uint64_t now_us = cluster->now.monotonic_us;
    if (now_us < clocks->judge_us)
        return;
    clocks->judge_us = now_us + JUDGE_US;
    judge_clock(cluster);
}

static int32_t in_steps(int64_t offset_us)
{
    const int64_t steps = offset_us / HINT_CLOCK_US;
    const int64_t steps_max = INT32_MAX / HINT_CLOCK_US;
    if (steps > steps_max || steps < -steps_max)
        return (int32_t)(steps > 0 ? steps_max : -steps_max) * HINT_CLOCK_US;
    return (int32_t)steps * HINT_CLOCK_US;
}

void clocks_hint(const struct cluster *cluster, struct member_hints *hints)
{
    const struct clocks *clocks = &cluster->clocks;
    hints->skewed = clocks_skewed(cluster);
    if (!clocks->measured)
        return;
    const uint64_t error_us = clocks->own.error_us < INT32_MAX - HINT_CLOCK_US
                                  ? clocks->own.error_us + HINT_CLOCK_US
                                  : INT32_MAX;
    hints->clock_offset_us = in_steps(clocks->own.offset_us);
    hints->clock_error_us = (uint32_t)in_steps((int64_t)error_us);
}
