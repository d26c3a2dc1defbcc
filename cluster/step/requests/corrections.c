#include "cluster/step/requests/corrections.h"

#include <stdlib.h>

#include "cluster/base/hash.h"
#include "cluster/hunt/corrections.h"
#include "cluster/step/hunts/settle.h"
#include "cluster/step/requests/hunt_shares.h"
#include "cluster/step/requests/join_quota.h"
#include "cluster/step/requests/player_commands.h"
#include "cluster/step/requests/proposals.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/reads/query.h"
#include "cluster/step/state.h"

struct waiting_correction {
    struct waiter waiter;
    struct correction correction;
    uint64_t since_ms;
    bool exempt; /* from its hunt's bound, and so not counted against other hunts either */
    /* An unban first tries the range's present quota, as most need no more. */
    bool lacks_join_slot; /* that attempt failed */
    bool exhausted;       /* the hunt has no join slot either */
};

static uint64_t waited_ms(const struct cluster *cluster, const struct waiting_correction *waiting)
{
    return cluster_now_ms(cluster) - waiting->since_ms;
}

static bool awaits_join_slot(struct cluster *cluster, struct range_replica *local,
                             struct waiting_correction *waiting)
{
    if (!waiting->lacks_join_slot)
        return false;
    const enum join_quota quota =
        join_quota_obtain(cluster, local, waiting->correction.hunt, waited_ms(cluster, waiting));
    waiting->exhausted = quota == JOIN_QUOTA_EXHAUSTED;
    return quota == JOIN_QUOTA_PENDING &&
           waited_ms(cluster, waiting) < cluster->timeouts.request_ms;
}

/* Returns false if the correction cannot be proposed yet. */
static bool propose(struct cluster *cluster, struct range_replica *local,
                    struct waiting_correction *waiting)
{
    uint8_t body[CORRECTION_BODY_BYTES_MAX];
    struct record record;
    if (waiting->correction.kind == CORRECTION_UNBAN)
        join_quota_limit_unban(cluster, local, &waiting->correction);
    correction_write(&waiting->correction, body, &record);
    const uint64_t stamp = hlc_now(&cluster->hlc, cluster->now.physical_us);
    return !proposal_must_hold(cluster, local, stamp, correction_stamps(&waiting->correction)) &&
           proposal_submit(cluster, local, &record, &waiting->waiter.proposal);
}

void corrections_tick_range(struct cluster *cluster, struct range_replica *local)
{
    struct waiter *waiter = local->waiters;
    for (; waiter != NULL && cluster_has_capacity(cluster); waiter = waiter->next) {
        if (waiter->kind != WAITER_CORRECTION || waiter->proposal.index != 0)
            continue;
        struct waiting_correction *waiting = (struct waiting_correction *)waiter;
        if (!awaits_join_slot(cluster, local, waiting) && !propose(cluster, local, waiting))
            return;
    }
}

static struct range_replica *led_replica(const struct cluster *cluster,
                                         const struct correction *correction)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL || cluster->stopping)
        return NULL;
    const uint32_t range = hash_range(hash_player(&correction->player), settings->ranges);
    struct range_replica *local = cluster_range_replica(cluster, range);
    return cluster_serves(cluster, range) && !following_lacks_hunt(cluster, local, correction->hunt)
               ? local
               : NULL;
}

static struct corrections_queue survey(const struct range_replica *local,
                                       const struct correction *correction)
{
    struct corrections_queue queue = {0};
    for (const struct waiter *waiter = local->waiters; waiter != NULL; waiter = waiter->next) {
        if (waiter->kind != WAITER_CORRECTION)
            continue;
        const struct waiting_correction *waiting = (const struct waiting_correction *)waiter;
        const struct correction *other = &waiting->correction;
        const uint32_t cost = corrections_cost(other);
        queue.count++;
        if (!waiting->exempt || other->hunt == correction->hunt)
            queue.cost += cost;
        if (other->hunt != correction->hunt)
            continue;
        queue.hunt_count++;
        queue.hunt_cost += cost;
        const bool by_desk = correction_is_desks(other);
        queue.desk_cost += by_desk ? cost : 0;
        if (!player_id_equal(&other->player, &correction->player))
            continue;
        queue.player_count++;
        queue.desk_undos += by_desk && other->kind == CORRECTION_WITHDRAW &&
                            name_equal(&other->key, &correction->key);
    }
    return queue;
}

/* A retry stores nothing, unless a correction or a bulk ban in flight undoes its effect first. */
static bool is_retry(const struct cluster *cluster, const struct range_replica *local,
                     const struct correction *correction, const struct corrections_queue *queue)
{
    return queue->player_count == 0 &&
           (correction->kind != CORRECTION_UNBAN ||
            player_commands_pending(cluster, correction->hunt) == 0) &&
           engine_correction_in_effect(range_state_engine(local->state), correction);
}

static enum status admit(const struct cluster *cluster, const struct range_replica *local,
                         const struct correction *correction, bool *ret_exempt)
{
    const struct corrections_queue queue = survey(local, correction);
    *ret_exempt =
        correction->kind == CORRECTION_BAN || is_retry(cluster, local, correction, &queue);
    if (!hunt_shares_admit(cluster, correction->hunt, queue.hunt_count, queue.count,
                           CORRECTIONS_WAITING_MAX))
        return STATUS_FULL;
    if (!*ret_exempt && engine_grant_needs_settling(range_state_engine(local->state), correction) &&
        !settle_has_space(cluster, local, correction->hunt))
        return STATUS_FULL;
    if (correction->reason.role != AUTHOR_ORGANISER || *ret_exempt ||
        hunt_shares_admit_correction(local, correction, &queue))
        return STATUS_OK;
    /* The waiting corrections may store nothing, so only stored ones make the rejection final. */
    const struct corrections_queue empty = {0};
    return hunt_shares_admit_correction(local, correction, &empty) ? STATUS_FULL : STATUS_TOO_LARGE;
}

void corrections_handle(struct cluster *cluster, const struct cluster_event *event)
{
    struct range_replica *local = led_replica(cluster, event->correct.correction);
    if (local == NULL) {
        query_reject(cluster, event->correct.request_id, STATUS_NOT_LEADER);
        return;
    }
    if (event->correct.correction->reason.role == AUTHOR_ORGANISER)
        engine_tally_desks(range_state_engine(local->state), &local->desks);
    bool exempt;
    const enum status status = admit(cluster, local, event->correct.correction, &exempt);
    struct waiting_correction *waiting = status == STATUS_OK ? malloc(sizeof *waiting) : NULL;
    if (waiting == NULL) {
        query_reject(cluster, event->correct.request_id,
                     status != STATUS_OK ? status : STATUS_FULL);
        return;
    }
    *waiting = (struct waiting_correction){
        .waiter = {.kind = WAITER_CORRECTION, .request_id = event->correct.request_id},
        .correction = *event->correct.correction,
        .since_ms = cluster_now_ms(cluster),
        .exempt = exempt,
    };
    proposals_wait(cluster, local, &waiting->waiter);
    corrections_tick_range(cluster, local);
}

bool corrections_applied(struct cluster *cluster, struct waiter *waiter,
                         const struct range_applied *applied)
{
    struct waiting_correction *waiting = (struct waiting_correction *)waiter;
    if (applied->corrected == NULL)
        return false;
    if (applied->corrected->status == STATUS_TOO_LARGE && !waiting->exhausted) {
        waiting->lacks_join_slot = true;
        if (waited_ms(cluster, waiting) < cluster->timeouts.request_ms)
            return false;
        query_reject(cluster, waiter->request_id, STATUS_NOT_LEADER); /* no join slot in time */
        return true;
    }
    struct query_reply *reply = query_new_reply(cluster, STATUS_OK);
    reply->corrected = *applied->corrected;
    query_answer(cluster, waiter->request_id, reply);
    return true;
}
