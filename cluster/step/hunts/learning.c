#include "cluster/step/hunts/learning.h"

#include <stdlib.h>

#include "cluster/step/hunts/rollout.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

/* Returns NULL unless this node leads the range, and has ticked it in this term. */
static struct range_replica *led_range(const struct cluster *cluster, uint32_t range)
{
    struct range_replica *local = cluster_range_replica(cluster, range);
    if (local == NULL || local->state == NULL || !group_leads(local->replica.group) ||
        local->logged.term != group_term(local->replica.group))
        return NULL;
    return local;
}

/* Returns the part of the window that is free. */
static size_t window_left(const struct cluster *cluster)
{
    size_t used = 0;
    for (uint32_t range = 0; range < cluster->range_end; range++) {
        const struct range_replica *local = led_range(cluster, range);
        if (local != NULL && local->logged.rollout.learn_index != 0)
            used += local->logged.rollout.learn_bytes;
    }
    const size_t window = caps_or(cluster->config.caps.learn_bytes, LEARN_WINDOW_BYTES);
    return used < window ? window - used : 0;
}

/* A range has one LEARN in flight at a time. */
static bool can_learn(const struct range_replica *local, const struct record *learn)
{
    return local != NULL && local->logged.rollout.learn_index == 0 &&
           local->logged.rollout.learn_version[learn->hunt] < learn->version &&
           range_state_learned(local->state, learn->hunt) < learn->version;
}

static bool is_deferred(const struct cluster *cluster, const struct range_replica *local,
                        uint16_t hunt)
{
    const uint64_t blocked_since_ms = local->logged.rollout.blocked_since_ms;
    return blocked_since_ms != 0 && cluster->rollout.seen[hunt].at_ms > blocked_since_ms;
}

static bool propose(struct cluster *cluster, struct range_replica *local, struct record *learn)
{
    struct range_rollout *logged = &local->logged.rollout;
    /* RESOLVE goes first: a range that learns a re-created hunt then knows that the old one ended.
     */
    rollout_tick_range(cluster, local);
    learn->stamp = hlc_now(&cluster->hlc, cluster->now.physical_us);
    uint64_t index;
    if (!cluster_has_capacity(cluster) ||
        replicas_propose(cluster, local->replica.group, learn, &index) != STATUS_OK)
        return false;
    logged->learn_version[learn->hunt] = learn->version;
    logged->learn_index = index;
    logged->learn_epoch = epoch_of(learn->stamp, cluster_settings(cluster)->epoch_ms);
    logged->learn_bytes = learn->body_bytes;
    return true;
}

/* Proposes a hunt's undecided version within `window` bytes, and returns what is left of them. */
static size_t learn_hunt(struct cluster *cluster, const struct hunt *hunt, size_t window)
{
    const struct hunt_version *version = hunt_undecided(hunt);
    struct record learn = {.kind = RECORD_LEARN, .hunt = hunt->number, .version = version->version};
    uint8_t *body = NULL;
    for (uint32_t range = 0;
         range < cluster->range_end && window > 0 && cluster_has_capacity(cluster); range++) {
        struct range_replica *local = led_range(cluster, range);
        if (!can_learn(local, &learn) || is_deferred(cluster, local, hunt->number))
            continue;
        if (body == NULL)
            learn.body = body = definition_encoded(version->definition, &learn.body_bytes);
        if (body == NULL)
            break;
        if (propose(cluster, local, &learn))
            window -= learn.body_bytes < window ? learn.body_bytes : window;
    }
    free(body);
    return window;
}

void learning_tick(struct cluster *cluster)
{
    size_t window = SIZE_MAX; /* not measured yet */
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++) {
        const struct hunt *hunt = system_state_hunt(cluster->system, i);
        const struct hunt_version *version = hunt_undecided(hunt);
        if (version == NULL)
            continue;
        struct rollout_seen *seen = &cluster->rollout.seen[hunt->number];
        if (seen->version != version->version)
            *seen = (struct rollout_seen){version->version, cluster_now_ms(cluster)};
        window = learn_hunt(cluster, hunt, window != SIZE_MAX ? window : window_left(cluster));
    }
}
