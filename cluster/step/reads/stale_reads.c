#include "cluster/step/reads/stale_reads.h"

#include "cluster/base/hlc.h"
#include "cluster/raft/group.h"
#include "cluster/step/replicas/moves.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/nodes/readiness.h"
#include "cluster/step/state.h"
#include "cluster/step/nodes/system.h"
#include "cluster/step/nodes/system_copy.h"

/* Longer than any leader change, so that an election causes no stale reads. */
#define STALE_AFTER_MS 3000

/* A follower may trust a dead leader for up to two election timeouts, so a stale read claims to be
 * complete only up to three timeouts before the leader was last seen. */
#define BELIEF_ELECTIONS 3

/* The time to catch up with the system group after reconnecting. */
#define CATCH_UP_MS 1000

static uint32_t stale_after_ms(const struct cluster *cluster)
{
    return timeouts_extend(&cluster->timeouts, STALE_AFTER_MS, TIMEOUTS_FAILOVER_TRIPS);
}

/* Returns true if the process was suspended, so that its view of the leaders may be stale. */
static bool was_paused(const struct cluster *cluster)
{
    const uint64_t tick_ms = cluster->stale_reads.tick_ms;
    return tick_ms != 0 && cluster_now_ms(cluster) - tick_ms >= STALE_AFTER_MS &&
           system_state_members(cluster->system) > 1;
}

static bool reaches_system_quorum(const struct cluster *cluster)
{
    const struct placed *placed =
        &system_state_placement(cluster->system)->groups[cluster_settings(cluster)->ranges];
    uint32_t reached = 0;
    for (uint32_t i = 0; i < placed->count; i++)
        reached += !membership_gone(cluster, placed->list[i].node);
    return 2 * reached > placed->count;
}

/* A node without a system replica gets no confirmation that its copy is current, only the absence
 * of a newer one. The first copy that lists its boot is current. */
static bool follows_system(const struct cluster *cluster)
{
    const struct stale_reads *stale_reads = &cluster->stale_reads;
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (was_paused(cluster) || now_ms < stale_reads->pause_due_ms ||
        (now_ms < stale_reads->quorum_due_ms && !system_leads(cluster)))
        return false;
    if (system_is_ours(cluster))
        return cluster_system_caught_up(cluster);
    return stale_reads->system_ms == 0 ? join_lists_this_boot(cluster)
                                       : !system_copy_coming(cluster);
}

static uint32_t catch_up_ms(const struct cluster *cluster)
{
    return timeouts_extend(&cluster->timeouts, CATCH_UP_MS, 4);
}

static void watch_system(struct cluster *cluster)
{
    struct stale_reads *stale_reads = &cluster->stale_reads;
    const uint64_t now_ms = cluster_now_ms(cluster), due_ms = now_ms + catch_up_ms(cluster);
    const bool quorum = reaches_system_quorum(cluster);
    if (follows_system(cluster))
        stale_reads->system_ms = now_ms;
    if (was_paused(cluster))
        stale_reads->pause_due_ms = due_ms;
    if (stale_reads->system_ms != 0 && !quorum)
        stale_reads->quorum_due_ms = due_ms;
    if (quorum || system_copy_coming(cluster) || !readiness_sees_majority(cluster) ||
        was_paused(cluster) || (system_is_ours(cluster) && !moves_system_replica_isolated(cluster)))
        stale_reads->copy_due_ms = due_ms;
}

/* Returns when the range last had a live leader, or else when tracking began. */
static uint64_t seen_ms(const struct stale_reads *stale_reads, uint32_t range)
{
    return stale_reads->led[range].ms > 0 ? stale_reads->led[range].ms : stale_reads->since_ms;
}

void stale_reads_tick(struct cluster *cluster)
{
    struct stale_reads *stale_reads = &cluster->stale_reads;
    const struct settings *settings = cluster_settings(cluster);
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (stale_reads->since_ms == 0)
        stale_reads->since_ms = now_ms;
    if (settings == NULL)
        return;
    watch_system(cluster);
    stale_reads->oldest_ms = now_ms;
    for (uint32_t range = 0; range < settings->ranges; range++) {
        if (!range_set_has(&cluster->lost_ranges.led, range)) {
            stale_reads->oldest_ms =
                stale_reads_earlier(stale_reads->oldest_ms, seen_ms(stale_reads, range));
            continue;
        }
        struct led *led = &stale_reads->led[range];
        if (stale_reads_cut_off(cluster, range))
            stale_reads->reconnected_ms = led->returned_ms = now_ms;
        led->ms = now_ms;
        led->us = cluster->now.physical_us;
    }
    stale_reads->tick_ms = now_ms;
}

bool stale_reads_system_within(const struct cluster *cluster, uint64_t ms)
{
    const uint64_t system_ms = cluster->stale_reads.system_ms;
    return (system_ms != 0 && cluster_now_ms(cluster) - system_ms < ms) || follows_system(cluster);
}

bool stale_reads_cut_off(const struct cluster *cluster, uint32_t range)
{
    const uint64_t led_ms = cluster->stale_reads.led[range].ms;
    return led_ms == 0 || cluster_now_ms(cluster) - led_ms >= stale_after_ms(cluster);
}

/* While the system group has a quorum the state will come, but a node whose system replica was
 * replaced asks for it only after moves_system_replica_isolated(), which takes longer than
 * `attempt_ms`. So with a quorum the range waits longer. */
bool stale_reads_just_returned(const struct cluster *cluster, uint32_t range)
{
    const uint64_t ms = cluster_now_ms(cluster) - cluster->stale_reads.led[range].returned_ms;
    return ms < cluster->timeouts.attempt_ms || stale_reads_cut_off(cluster, range) ||
           (ms < stale_after_ms(cluster) && reaches_system_quorum(cluster));
}

/* Without a quorum of the system group, there is no election to wait for. A node has the newest
 * state once it has been able to pull it from a majority of the members for a while. */
bool stale_reads_reconnected(const struct cluster *cluster)
{
    const struct stale_reads *stale_reads = &cluster->stale_reads;
    const uint64_t now_ms = cluster_now_ms(cluster), reconnected_ms = stale_reads->reconnected_ms;
    const uint32_t wait_ms =
        now_ms >= stale_reads->copy_due_ms ? catch_up_ms(cluster) : stale_after_ms(cluster);
    return was_paused(cluster) || (reconnected_ms != 0 && now_ms - reconnected_ms < wait_ms);
}

bool cluster_range_readable(const struct cluster *cluster, uint32_t range)
{
    const struct range_replica *local = cluster_range_replica(cluster, range);
    return local != NULL && local->replica.readable;
}

/* If no leader was seen since boot, falls back to the last applied stamp or the newest board. */
static uint64_t last_known_ms(const struct cluster *cluster, uint32_t range)
{
    const struct led *led = &cluster->stale_reads.led[range];
    if (led->us > 0)
        return led->us / 1000 - (uint64_t)BELIEF_ELECTIONS * cluster->timeouts.election_ms;
    const struct range_replica *local = cluster_range_replica(cluster, range);
    const uint64_t stamp =
        local != NULL && local->state != NULL ? range_state_last_hlc(local->state) : 0;
    uint64_t epoch;
    if (stamp > 0)
        return hlc_us(stamp) / 1000;
    if (cluster->boards.merge == NULL || !merge_complete(cluster->boards.merge, &epoch))
        return 1;
    return hlc_us(epoch_start(epoch + 1, cluster_settings(cluster)->epoch_ms)) / 1000;
}

uint64_t cluster_behind_since_ms(const struct cluster *cluster, uint32_t range)
{
    const uint64_t led_ms = seen_ms(&cluster->stale_reads, range);
    /* A node that is not participating cannot tell whether the range has a leader. */
    if (!cluster->started || led_ms == 0 ||
        cluster_now_ms(cluster) < led_ms + stale_after_ms(cluster))
        return 0;
    return last_known_ms(cluster, range);
}

uint64_t stale_reads_earlier(uint64_t a, uint64_t b)
{
    return b == 0 || (a != 0 && a < b) ? a : b;
}

uint64_t cluster_all_behind_since_ms(const struct cluster *cluster)
{
    const struct settings *settings = cluster_settings(cluster);
    const uint64_t oldest_ms = cluster->stale_reads.oldest_ms;
    uint64_t earliest = 0;
    if (oldest_ms != 0 && cluster_now_ms(cluster) < oldest_ms + stale_after_ms(cluster))
        return 0;
    for (uint32_t range = 0; settings != NULL && range < settings->ranges; range++)
        earliest = stale_reads_earlier(earliest, cluster_behind_since_ms(cluster, range));
    return earliest;
}
