#include "cluster/step/hunts/learning.h"

#include <stdlib.h>

#include "cluster/ranges/version_record.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

/* Round trips until a proposed record is applied, with one to spare. */
#define PROMPT_TRIPS 2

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
        if (local != NULL && local->logged.learning.index != 0)
            used += local->logged.learning.bytes;
    }
    const size_t window = caps_or(cluster->config.caps.learn_bytes,
                                  (uint32_t)(LEARN_WINDOW_BYTES_MIN + cluster->learning.growth));
    return used < window ? window - used : 0;
}

/* One hunt's turn at the window. Most ranges lack the same version, and share its encoding. */
struct learning_turn {
    const struct hunt *hunt;
    size_t window;
    struct record record; /* version 0: none is encoded */
    uint8_t *body;
};

/* Returns false if out of memory. */
static bool encode(struct learning_turn *turn, const struct hunt_version *version)
{
    struct record *record = &turn->record;
    if (turn->body != NULL && record->version == version->version)
        return true;
    free(turn->body);
    *record = (struct record){.kind = RECORD_VERSION,
                              .hunt = turn->hunt->number,
                              .version = version->version,
                              .epoch = version->active_from_epoch};
    turn->body = version_body_encode_whole(record, version->resumed, version->definition,
                                           turn->hunt->first_epochs);
    return turn->body != NULL;
}

static bool propose(struct cluster *cluster, struct range_replica *local,
                    struct learning_turn *turn, const struct hunt_version *version)
{
    struct record *record = &turn->record;
    /* RESOLVE goes first: a range that learns a re-created hunt then knows that the old one ended.
     */
    promises_tick_range(cluster, local);
    record->stamp = hlc_now(&cluster->hlc, cluster->now.physical_us);
    struct range_learning *learning = &local->logged.learning;
    if (!cluster_has_capacity(cluster) ||
        replicas_propose(cluster, local->replica.group, record, &learning->index) != STATUS_OK)
        return false;
    learning->bytes = record->body_bytes;
    learning->proposed_ms = cluster_now_ms(cluster);
    following_proposed(local, turn->hunt->number, version);
    turn->window -= record->body_bytes < turn->window ? record->body_bytes : turn->window;
    return true;
}

/* Returns false if the range has to wait. */
static bool serve_range(struct cluster *cluster, struct range_replica *local,
                        struct learning_turn *turn)
{
    const struct hunt_version *version = following_whole(cluster, local, turn->hunt);
    return version == NULL || (turn->window > 0 && local->logged.learning.index == 0 &&
                               cluster_has_capacity(cluster) && encode(turn, version) &&
                               propose(cluster, local, turn, version));
}

void learning_want_later(struct cluster *cluster, const struct hunt *hunt)
{
    cluster->learning.wanted |= UINT64_C(1) << hunt->number;
}

/* Only the first call tries at once, so a burst of claims measures the window only once. */
void learning_want(struct cluster *cluster, struct range_replica *local, const struct hunt *hunt)
{
    if ((cluster->learning.wanted >> hunt->number & 1) != 0)
        return;
    learning_want_later(cluster, hunt);
    struct learning_turn turn = {.hunt = hunt, .window = window_left(cluster)};
    (void)serve_range(cluster, local, &turn);
    free(turn.body);
}

/* Proposes the hunt's definitions within `window` bytes, and returns what is left of them. */
static size_t serve_hunt(struct cluster *cluster, const struct hunt *hunt, size_t window)
{
    struct learning_turn turn = {.hunt = hunt, .window = window};
    bool done = true;
    for (uint32_t range = 0; range < cluster->range_end && (done || turn.window > 0); range++) {
        struct range_replica *local = led_range(cluster, range);
        if (local != NULL && !serve_range(cluster, local, &turn))
            done = false;
    }
    free(turn.body);
    if (done)
        cluster->learning.wanted &= ~(UINT64_C(1) << hunt->number);
    return turn.window;
}

void learning_tick(struct cluster *cluster)
{
    struct learning *learning = &cluster->learning;
    /* Small rollouts are prompt on any disk, so the next one must not inherit the window. */
    if (learning->wanted == 0)
        learning->growth = 0;
    size_t window = learning->wanted != 0 ? window_left(cluster) : 0;
    const uint32_t first = learning->turn;
    for (uint32_t i = 0; i < HUNTS_MAX && window > 0; i++) {
        const uint32_t number = (first + i) % HUNTS_MAX;
        if ((learning->wanted >> number & 1) == 0)
            continue;
        window = serve_hunt(cluster, system_state_hunt(cluster->system, number), window);
        learning->turn = number + 1;
    }
}

static void resize_window(struct cluster *cluster, const struct range_learning *applied)
{
    const size_t growth_max = LEARN_WINDOW_BYTES_MAX - LEARN_WINDOW_BYTES_MIN;
    size_t *growth = &cluster->learning.growth;
    if (cluster_now_ms(cluster) - applied->proposed_ms <=
        timeouts_extend(&cluster->timeouts, LEARN_PROMPT_MS, PROMPT_TRIPS))
        *growth = *growth + applied->bytes < growth_max ? *growth + applied->bytes : growth_max;
    else
        *growth = *growth > applied->bytes / 2 ? *growth - applied->bytes / 2 : 0;
}

void learning_applied(struct cluster *cluster, struct range_replica *local, uint64_t index,
                      enum record_kind kind)
{
    /* Evict it, or while a replica is down the log's cache would hold one copy per range. */
    if (kind == RECORD_LEARN || kind == RECORD_VERSION)
        group_evict_applied(local->replica.group);
    if (local->logged.learning.index != index)
        return;
    resize_window(cluster, &local->logged.learning);
    local->logged.learning.index = 0;
}

void learning_snapshot_installed(struct range_replica *local)
{
    local->logged.learning.index = 0;
}
