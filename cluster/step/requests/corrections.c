/* Corrections stand in the log of the player's range and are answered when they are applied, by
 * whoever leads it. Each can be asked for again, with the same answer: so one whose leader is gone
 * is unknown, and no harm. */
#include "cluster/step/requests/corrections.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/step/requests/actions.h"
#include "cluster/step/replicas/groups.h"
#include "cluster/step/reads/query.h"
#include "cluster/step/state.h"

static void refuse(struct cluster *cluster, uint64_t token, enum status status)
{
    query_answer(cluster, token, query_new_reply(cluster, status));
}

/* False: it cannot be logged now. */
static bool put(struct cluster *cluster, struct range_replica *local,
                struct waiting_correction *waiting)
{
    uint8_t body[CORRECTION_BODY_BYTES_MAX];
    struct record record;
    correction_write(&waiting->correction, body, &record);
    if (actions_must_hold(cluster, local, 1) ||
        groups_propose(cluster, local->replica.group, &record, &waiting->index) != STATUS_OK) {
        waiting->index = 0;
        return false;
    }
    waiting->term = group_term(local->replica.group);
    return true;
}

void corrections_tick_range(struct cluster *cluster, struct range_replica *local)
{
    struct waiting_correction *waiting = local->corrections;
    for (; waiting != NULL && cluster_has_capacity(cluster); waiting = waiting->next) {
        if (waiting->index == 0 && !put(cluster, local, waiting))
            return;
    }
}

static struct range_replica *slot_of(const struct cluster *cluster, const struct player_id *player)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL || cluster->stopping)
        return NULL;
    struct range_replica *local =
        cluster_range_replica(cluster, hash_range(hash_player(player), settings->ranges));
    return local != NULL && local->state != NULL && group_leads(local->replica.group) ? local
                                                                                      : NULL;
}

void corrections_take(struct cluster *cluster, const struct cluster_event *event)
{
    struct range_replica *local = slot_of(cluster, &event->correct.correction->player);
    if (cluster_level(cluster) < LEVEL_CORRECTIONS || local == NULL) {
        refuse(cluster, event->correct.token,
               local == NULL ? STATUS_NOT_LEADER : STATUS_UNSUPPORTED);
        return;
    }
    struct waiting_correction **link = &local->corrections;
    uint32_t count = 0;
    for (; *link != NULL; link = &(*link)->next)
        count++;
    struct waiting_correction *waiting =
        count < CORRECTIONS_WAITING_MAX ? malloc(sizeof *waiting) : NULL;
    if (waiting == NULL) {
        refuse(cluster, event->correct.token, STATUS_FULL);
        return;
    }
    *waiting = (struct waiting_correction){.token = event->correct.token,
                                           .correction = *event->correct.correction};
    *link = waiting;
    corrections_tick_range(cluster, local);
}

static void answer(struct cluster *cluster, const struct waiting_correction *waiting,
                   const struct engine_corrected *corrected)
{
    struct query_reply *reply = query_new_reply(cluster, STATUS_OK);
    reply->corrected = *corrected;
    query_answer(cluster, waiting->token, reply);
}

void corrections_applied(struct cluster *cluster, struct range_replica *local, uint64_t index,
                         uint64_t term, const struct range_applied *applied)
{
    struct waiting_correction **link = &local->corrections;
    while (*link != NULL && (*link)->index != index)
        link = &(*link)->next;
    struct waiting_correction *waiting = *link;
    if (waiting == NULL)
        return;
    if (waiting->term == term && applied->corrected == NULL) {
        waiting->index = 0; /* void: its epoch could not be opened yet */
        return;
    }
    *link = waiting->next;
    if (waiting->term == term)
        answer(cluster, waiting, applied->corrected);
    else
        refuse(cluster, waiting->token, STATUS_NOT_LEADER);
    free(waiting);
}

void corrections_check_term(struct cluster *cluster, struct range_replica *local)
{
    const bool leads = group_role(local->replica.group) == GROUP_LEADER;
    const uint64_t term = group_term(local->replica.group);
    struct waiting_correction **link = &local->corrections;
    while (*link != NULL && cluster_has_capacity(cluster)) {
        struct waiting_correction *waiting = *link;
        if (leads && (waiting->index == 0 || waiting->term == term)) {
            link = &waiting->next;
            continue;
        }
        *link = waiting->next;
        refuse(cluster, waiting->token, STATUS_NOT_LEADER);
        free(waiting);
    }
}

void corrections_free_range(struct range_replica *local)
{
    while (local->corrections != NULL) {
        struct waiting_correction *waiting = local->corrections;
        local->corrections = waiting->next;
        free(waiting);
    }
}
