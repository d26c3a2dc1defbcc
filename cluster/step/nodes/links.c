#include "cluster/step/nodes/links.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/step/nodes/inquiry.h"
#include "cluster/step/nodes/last_addresses.h"
#include "cluster/step/state.h"
#include "cluster/step/nodes/system.h"
#include "cluster/step/nodes/watermark.h"

#define SEARCH_MS 1000

static_assert(LINKS_MAX > NODES_MAX, "a full table has a link to a non-member");

static bool is_member(const struct cluster *cluster, uint64_t node)
{
    return system_state_find_member(cluster->system, node) != NULL;
}

static void hang_up(struct cluster *cluster, uint32_t at)
{
    struct links *links = &cluster->links;
    const uint64_t node = links->list[at].node;
    links->list[at] = links->list[--links->count];
    effects_add(cluster->effects, EFFECT_HANG_UP)->hang_up.node = node;
}

static void ensure_capacity(struct cluster *cluster)
{
    const struct links *links = &cluster->links;
    uint32_t oldest = LINKS_MAX;
    for (uint32_t i = 0; i < links->count; i++) {
        if (!is_member(cluster, links->list[i].node) &&
            (oldest == LINKS_MAX || links->list[i].needed_ms < links->list[oldest].needed_ms))
            oldest = i;
    }
    CHECK(oldest < LINKS_MAX);
    hang_up(cluster, oldest);
}

uint32_t links_position(const struct cluster *cluster, uint64_t node)
{
    uint32_t at = 0;
    while (at < cluster->links.count && cluster->links.list[at].node != node)
        at++;
    return at;
}

static struct node_link *find_or_add(struct cluster *cluster, uint64_t node)
{
    struct links *links = &cluster->links;
    const uint32_t at = links_position(cluster, node);
    if (at < links->count)
        return &links->list[at];
    if (links->count == LINKS_MAX)
        ensure_capacity(cluster);
    links->list[links->count] = (struct node_link){.node = node};
    return &links->list[links->count++];
}

void links_dial(struct cluster *cluster, uint64_t node, const char *address)
{
    find_or_add(cluster, node)->needed_ms = cluster_now_ms(cluster);
    const size_t bytes = strlen(address) + 1;
    char *copy = arena_alloc(&cluster->arena, bytes);
    memcpy(copy, address, bytes);
    struct effect *effect = effects_add(cluster->effects, EFFECT_DIAL);
    effect->dial.node = node;
    effect->dial.address = copy;
}

/* After a restart the member list is as old as the last snapshot until the system group has a
 * leader again, and electing one may take nodes that are not on that list. So no link is closed
 * until then. */
static bool knows_members(const struct cluster *cluster)
{
    return cluster_settings(cluster) != NULL &&
           (!system_is_ours(cluster) || cluster_system_caught_up(cluster));
}

void links_tick(struct cluster *cluster)
{
    struct links *links = &cluster->links;
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (now_ms < links->due_ms ||
        !effects_have_space(cluster->effects, LINKS_MAX + GROUP_EFFECTS_MAX))
        return;
    links->due_ms = now_ms + SEARCH_MS;
    const bool known = knows_members(cluster);
    for (uint32_t i = links->count; i-- > 0;) {
        const uint64_t node = links->list[i].node;
        if (!known || is_member(cluster, node))
            links->list[i].needed_ms = now_ms;
        if (now_ms - links->list[i].needed_ms < LINKS_LINGER_MS)
            continue;
        hang_up(cluster, i);
        last_addresses_forget(cluster, node);
        inquiry_forget(cluster, node);
        watermark_forget(cluster, node);
    }
}
