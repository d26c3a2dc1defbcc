#include "cluster/step/reads/query_usage.h"

#include <string.h>

#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/engine_photos.h"
#include "cluster/step/state.h"

static void add_photos(struct photo_usage *sum, struct photo_usage more)
{
    sum->count += more.count;
    sum->bytes += more.bytes;
    sum->removed += more.removed;
}

static void add_range(struct hunt_usage list[HUNTS_MAX], const struct engine *engine)
{
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        list[hunt].players += engine_hunt_usage(engine, hunt, RESOURCE_PLAYERS);
        list[hunt].finds += engine_hunt_usage(engine, hunt, RESOURCE_FINDS);
        list[hunt].corrections += engine_hunt_usage(engine, hunt, RESOURCE_CORRECTIONS);
        list[hunt].attempts += engine_hunt_usage(engine, hunt, RESOURCE_ATTEMPTS);
        add_photos(&list[hunt].photos, engine_photo_usage(engine, hunt));
    }
}

void query_usage_read(struct cluster *cluster, struct query_reply_message *response)
{
    struct hunt_usage *list = arena_alloc(&cluster->arena, HUNTS_MAX * sizeof *list);
    memset(list, 0, HUNTS_MAX * sizeof *list);
    struct range_set left = response->ranges;
    for (uint32_t range = 0; range_set_pop(&left, &range);)
        add_range(list, range_state_engine(cluster_range_state(cluster, range)));
    uint64_t term;
    response->has_throttled = cluster_leads(cluster, GROUP_SYSTEM, &term);
    for (uint32_t i = 0; response->has_throttled && i < system_state_hunts(cluster->system); i++)
        list[i].throttled =
            cluster_throttled_changes(cluster, system_state_hunt(cluster->system, i));
    response->usage = list;
    for (uint32_t i = 0; i < HUNTS_MAX; i++) {
        if (list[i].players > 0 || list[i].throttled > 0)
            response->usage_count = i + 1;
    }
}

void query_usage_add(struct usage_sum *sum, const struct query_reply_message *response)
{
    for (uint32_t i = 0; i < response->usage_count; i++) {
        sum->hunts[i].players += response->usage[i].players;
        sum->hunts[i].finds += response->usage[i].finds;
        sum->hunts[i].corrections += response->usage[i].corrections;
        sum->hunts[i].attempts += response->usage[i].attempts;
        add_photos(&sum->hunts[i].photos, response->usage[i].photos);
        /* The system group's leader responds twice if it also leads ranges, so do not add. */
        if (response->has_throttled)
            sum->hunts[i].throttled = response->usage[i].throttled;
    }
    sum->has_throttled |= response->has_throttled;
}
