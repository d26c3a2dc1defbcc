#include "cluster/step/replicas/quiesce.h"

#include "cluster/step/nodes/clocks.h"
#include "cluster/step/hunts/epochs.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/state.h"

/* The tick interval while busy. Ticks drive epochs, rollouts and moves. */
#define TICK_US UINT64_C(10000)

/* The longest tick interval while idle, and thus the most that periodic work is delayed. */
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
        message->kind == MESSAGE_WATERMARK)
        return true;
    return message->kind == MESSAGE_GROUP &&
           (message->group.type == GROUP_APPEND_RESULT ||
            (message->group.type == GROUP_APPEND && message->group.append.count == 0));
}

/* Returns true for a tick or heartbeat whose only effects are sends. */
static bool is_quiet(const struct cluster *cluster, const struct cluster_event *event)
{
    if (event->kind != EVENT_TICK &&
        !(event->kind == EVENT_MESSAGE && is_sign_of_life(event->received.message)))
        return false;
    for (uint32_t i = 0; i < cluster->effects->count; i++) {
        if (cluster->effects->list[i].kind != EFFECT_SEND)
            return false;
    }
    return !cluster->effects->more;
}

bool quiesce_keeps(const struct cluster *cluster, const struct cluster_event *event)
{
    if (!cluster->quiesce.quiescent || event->kind != EVENT_MESSAGE || !is_quiet(cluster, event))
        return false;
    const struct message *message = event->received.message;
    if (message->kind != MESSAGE_GROUP)
        return true;
    const struct range_replica *local = cluster_range_replica(cluster, message->group.group);
    return local != NULL && !group_has_committed(local->replica.group);
}

void quiesce_stepped(struct cluster *cluster, const struct cluster_event *event)
{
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

static uint64_t next_group_us(const struct cluster *cluster)
{
    uint64_t next_ms = UINT64_MAX / 1000;
    for (uint32_t place = 0; place <= cluster->range_end; place++) {
        const struct local_replica *replica = replicas_at(cluster, place);
        if (replica != NULL)
            next_ms = earlier(next_ms, group_next_tick(replica->group));
    }
    return next_ms * 1000;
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
}
