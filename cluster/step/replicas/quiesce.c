#include "cluster/step/replicas/quiesce.h"

#include "cluster/step/nodes/clocks.h"
#include "cluster/step/hunts/epochs.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/state.h"

/* The tick interval while busy. Ticks drive epochs, rollouts and moves. */
#define TICK_US UINT64_C(10000)

/* The longest tick interval while idle. */
#define QUIESCENT_TICK_US UINT64_C(50000)

/* The idle time before quiescing. A tick that finds work causes activity, here or at a peer. */
#define QUIESCENT_AFTER_US UINT64_C(30000)

static uint64_t earlier(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

void quiesce_wake(struct cluster *cluster)
{
    cluster->quiesce.woken_us = cluster->now.monotonic_us;
    cluster->quiesce.quiescent = false;
    cluster->next_tick_us = earlier(cluster->next_tick_us, cluster->now.monotonic_us + TICK_US);
}

/* Returns true for the periodic messages that idle nodes exchange. */
static bool is_sign_of_life(const struct message *message)
{
    if (message->kind == MESSAGE_GOSSIP || message->kind == MESSAGE_LEVEL ||
        message->kind == MESSAGE_WATERMARK || message->kind == MESSAGE_REACH ||
        message->kind == MESSAGE_DETOURED_REACH)
        return true;
    return message->kind == MESSAGE_GROUP &&
           (message->group.type == GROUP_APPEND_RESULT ||
            (message->group.type == GROUP_APPEND && message->group.append.count == 0));
}

/* Returns true for a tick or heartbeat whose only effects are sends. */
static bool is_quiet(const struct cluster *cluster, const struct cluster_event *event)
{
    if (event->kind != EVENT_TICK && event->kind != EVENT_BULK_PROGRESS &&
        !(event->kind == EVENT_MESSAGE && is_sign_of_life(event->received.message)))
        return false;
    for (uint32_t i = 0; i < cluster->effects->count; i++) {
        const enum effect_kind kind = cluster->effects->list[i].kind;
        if (kind != EFFECT_SEND && kind != EFFECT_PROBE)
            return false;
    }
    return !cluster->effects->more;
}

void quiesce_stepped(struct cluster *cluster, const struct cluster_event *event)
{
    /* Starting many groups takes long, so the first tick can be late too. */
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (cluster->started && cluster->raft_clock.stops_ms == 0)
        raft_clock_expect_tick(&cluster->raft_clock, now_ms, now_ms);
    if (!is_quiet(cluster, event))
        quiesce_wake(cluster);
    else if (cluster->started) /* gossip may have updates to relay */
        cluster->next_tick_us = earlier(cluster->next_tick_us, membership_next_us(cluster));
}

static bool is_quiescent(const struct cluster *cluster)
{
    return cluster->started && !cluster->stopping && !clocks_skewed(cluster) &&
           cluster->now.monotonic_us - cluster->quiesce.woken_us >= QUIESCENT_AFTER_US &&
           !cluster_has_work(cluster);
}

/* Returns the monotonic time of the next Raft timer or full tick. */
static uint64_t next_group_us(const struct cluster *cluster)
{
    uint64_t next_ms = earlier(dispatch_next_full_tick_ms(cluster), worklists_next_due_ms(cluster));
    if (cluster->system_replica != NULL)
        next_ms = earlier(next_ms, group_next_tick(cluster->system_replica->group));
    return (next_ms + cluster_now_ms(cluster) - cluster_raft_ms(cluster)) * 1000;
}

bool cluster_quiescent(const struct cluster *cluster)
{
    return cluster->quiesce.quiescent;
}

void quiesce_ticked(struct cluster *cluster)
{
    const uint64_t now_us = cluster->now.monotonic_us;
    uint64_t next_us = now_us + TICK_US;
    cluster->quiesce.quiescent = is_quiescent(cluster);
    if (cluster->quiesce.quiescent) {
        next_us = earlier(now_us + QUIESCENT_TICK_US, membership_next_us(cluster));
        next_us = earlier(next_us, epochs_next_us(cluster));
    }
    cluster->next_tick_us = earlier(next_us, next_group_us(cluster));
    raft_clock_expect_tick(&cluster->raft_clock, now_us / 1000, cluster->next_tick_us / 1000);
}
