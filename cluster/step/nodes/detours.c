#include "cluster/step/nodes/detours.h"

#include <string.h>

#include "cluster/base/hash.h"
#include "cluster/step/state.h"

/* One lost REACH unlinks a peer, so that short, repeated faults are noticed too. */
#define HEARD_MS 1500

/* A link is reported as broken once it has been down for this long. */
#define BROKEN_MS 3000

/* The least that a fault adds to that time. A lossy link is unlinked only for moments, but each of
 * them has delayed its traffic by about this much. */
#define FAULT_MS 1000

/* A longer gap between ticks is this node's own stall. */
#define TICK_GAP_MS 250

/* Detours whose round trips differ by less count as equal. */
#define EQUAL_MS 20

/* The cost of a link that is in doubt, which is more than any round trip. */
#define DOUBTFUL_MS 1000

static bool is_recent(const struct cluster *cluster, uint64_t ms)
{
    return ms != 0 &&
           cluster_now_ms(cluster) - ms < timeouts_extend(&cluster->timeouts, HEARD_MS, 1);
}

static bool is_heard(const struct cluster *cluster, const struct reach *reach)
{
    return is_recent(cluster, reach->heard_ms);
}

static bool hear_each_other(const struct cluster *cluster, const struct reach *reach)
{
    return reach->hears_us && is_heard(cluster, reach);
}

static bool is_linked(const struct cluster *cluster, const struct reach *reach)
{
    return hear_each_other(cluster, reach) && !reach->bulk.silent && !reach->bulk.reported_silent;
}

static bool has_stalled(const struct cluster *cluster, const struct reach *reach)
{
    return is_recent(cluster, reach->stalled_ms) || is_recent(cluster, cluster->detours.stalled_ms);
}

static uint16_t cost_ms(const struct cluster *cluster, const struct node_link *link)
{
    struct members_view view;
    if (link->reach.detour.via != 0 || membership_suspected(cluster, link->node))
        return DOUBTFUL_MS;
    const uint64_t ms = members_find(cluster->membership.members, link->node, &view)
                            ? view.round_trip_us / 1000
                            : 0;
    return ms < DOUBTFUL_MS ? (uint16_t)ms : DOUBTFUL_MS;
}

/* --- Choosing --------------------------------------------------------------------------------- */

/* Returns what a peer has said of a node to which it is linked, or NULL. */
static const struct reach_entry *find_linked(const struct reach *reach, uint64_t node)
{
    for (uint32_t i = 0; i < reach->count; i++) {
        if (reach->list[i].node == node)
            return reach->list[i].boot != 0 ? &reach->list[i] : NULL;
    }
    return NULL;
}

/* Returns the best detour that costs at most `limit_ms`, if there is one. */
static struct cluster_detour choose(const struct cluster *cluster, uint64_t node, uint32_t limit_ms)
{
    struct cluster_detour best = {0};
    uint64_t best_rank = UINT64_MAX;
    for (uint32_t i = 0; i < cluster->links.count; i++) {
        const struct node_link *middle = &cluster->links.list[i];
        const struct reach_entry *onward =
            is_linked(cluster, &middle->reach) ? find_linked(&middle->reach, node) : NULL;
        if (onward == NULL)
            continue;
        const uint64_t ms = (uint64_t)cost_ms(cluster, middle) + onward->cost_ms;
        const uint64_t hash =
            hash_chain(cluster->config.node ^ node, &middle->node, sizeof middle->node);
        const uint64_t rank = ms / EQUAL_MS << 32 | hash >> 32;
        if (ms > limit_ms || rank >= best_rank)
            continue;
        best = (struct cluster_detour){.via = middle->node, .boot = onward->boot};
        best_rank = rank;
    }
    return best;
}

static const char *name_of(const struct cluster *cluster, uint64_t node)
{
    const char *name = cluster_node_name(cluster, node);
    return name != NULL ? name : "(unknown)";
}

static void note_broken(struct cluster *cluster, struct node_link *link)
{
    struct reach *reach = &link->reach;
    /* Without a detour, only the peer's own REACH tells a broken link from a dead node. */
    const bool failed = bulk_probes_failed(cluster, &reach->bulk, has_stalled(cluster, reach)) &&
                        cluster_now_ms(cluster) - reach->heard_ms < BROKEN_MS;
    if (failed && reach->down_ms < BROKEN_MS)
        reach->down_ms = reach->gap_ms = BROKEN_MS;
    const bool broken = failed || (reach->detour.via != 0 && reach->down_ms >= BROKEN_MS);
    if (broken == reach->broken)
        return;
    const char *name = name_of(cluster, link->node);
    if (broken && reach->detour.via != 0)
        cluster_note(cluster, NOTE_WARNING,
                     "the link to node %s is broken, and its traffic goes through node %s: check "
                     "the firewall and the MTU between this node and %s",
                     name, name_of(cluster, reach->detour.via), name);
    else if (broken)
        cluster_note(cluster, NOTE_WARNING,
                     "the link to node %s is broken, and no other node reaches both: check the "
                     "firewall and the MTU between this node and %s",
                     name, name);
    else if (reach->linked_ms != 0)
        cluster_note(cluster, NOTE_INFO, "the link to node %s works again", name);
    reach->broken = broken;
    cluster->detours.send_ms = 0; /* every node's verdict names the pair, so all are notified now */
}

/* A restart or a stall of either end explains a short gap, but does not repair a broken link. */
static bool is_link_at_fault(const struct cluster *cluster, const struct reach *reach)
{
    return reach->gap_ms >= BROKEN_MS || !has_stalled(cluster, reach);
}

/* A link that works is avoided only for a detour that the timeouts allow for. */
static void update_linked(struct cluster *cluster, struct node_link *link)
{
    struct reach *reach = &link->reach;
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (reach->linked_ms == 0) {
        reach->linked_ms = now_ms;
        if (!is_link_at_fault(cluster, reach))
            reach->down_ms -= reach->gap_ms;
        else if (reach->gap_ms != 0 && reach->gap_ms < FAULT_MS)
            reach->down_ms += FAULT_MS - reach->gap_ms;
        reach->gap_ms = 0;
    }
    /* After a restart only the peer remembers that the link flaps, so avoid it if the peer does. */
    if (reach->down_ms == 0 && reach->avoids_link)
        reach->down_ms = 1;
    if (now_ms - reach->linked_ms >= DETOURS_HOLD_MS)
        reach->down_ms = 0;
    reach->was_linked = true;
    reach->detour = reach->down_ms == 0
                        ? (struct cluster_detour){0}
                        : choose(cluster, link->node,
                                 timeouts_extend(&cluster->timeouts, TIMEOUTS_BASE_TRIP_MS, 1));
}

/* Peers introduce themselves over each new connection, so a new detour is reported as one. */
static void update_unlinked(struct cluster *cluster, struct node_link *link, uint64_t elapsed_ms)
{
    struct reach *reach = &link->reach;
    const struct cluster_detour before = reach->detour;
    reach->linked_ms = 0;
    reach->detour = choose(cluster, link->node, UINT32_MAX);
    if (reach->detour.via == 0)
        return;
    reach->down_ms += elapsed_ms;
    reach->gap_ms += elapsed_ms;
    /* A new link may only be slower than the others to come up, and a detour would make its traffic
     * depend on a third node, so it gets HEARD_MS first. */
    if (!reach->was_linked && reach->gap_ms < timeouts_extend(&cluster->timeouts, HEARD_MS, 1))
        reach->detour = (struct cluster_detour){0};
    else if (before.boot != reach->detour.boot && cluster_has_capacity(cluster))
        starts_link(cluster,
                    &(struct cluster_event){.kind = EVENT_LINK,
                                            .link = {.node = link->node, .what = MEMBERS_LINK_UP}});
}

/* --- REACH ------------------------------------------------------------------------------------ */

static struct reach_message describe(struct cluster *cluster)
{
    struct reach_entry *list = arena_alloc(&cluster->arena, NODES_MAX * sizeof *list);
    uint32_t count = 0;
    for (uint32_t i = 0; i < cluster->links.count && count < NODES_MAX; i++) {
        const struct node_link *link = &cluster->links.list[i];
        const bool linked = is_linked(cluster, &link->reach);
        if (linked || link->reach.broken)
            list[count++] = (struct reach_entry){.node = link->node,
                                                 .boot = linked ? link->reach.boot : 0,
                                                 .cost_ms = cost_ms(cluster, link),
                                                 .broken = link->reach.broken};
    }
    return (struct reach_message){
        .stalled = is_recent(cluster, cluster->detours.stalled_ms), .list = list, .count = count};
}

/* A peer learns at once that it is heard again, or no longer. Its first REACH waits for its level,
 * which shows that it is connected: an earlier one would be lost, and the next takes a second. */
static void send_reach(struct cluster *cluster, bool to_all)
{
    struct message message = {.kind = MESSAGE_REACH};
    for (uint32_t i = 0; i < cluster->links.count; i++) {
        struct node_link *link = &cluster->links.list[i];
        struct reach *reach = &link->reach;
        const bool heard = is_heard(cluster, reach), silent = reach->bulk.silent;
        if (heard)
            bulk_probes_send(cluster, link);
        const bool news =
            !reach->sent || heard != reach->sent_heard || silent != reach->sent_silent;
        if (!news && (!to_all || (!heard && membership_gone(cluster, link->node))))
            continue;
        if (level_shared(cluster, link->node) < LEVEL_SERVED_MIN)
            continue;
        if (message.reach.list == NULL)
            message.reach = describe(cluster);
        reach->sent = true;
        message.reach.hears = reach->sent_heard = heard;
        message.reach.silent = reach->sent_silent = silent;
        message.reach.avoids = reach->broken || reach->down_ms > reach->gap_ms;
        cluster_send(cluster, link->node, &message);
    }
}

static void send_detoured_reach(struct cluster *cluster)
{
    struct message message = {.kind = MESSAGE_DETOURED_REACH};
    for (uint32_t i = 0; i < cluster->links.count; i++) {
        if (!cluster->links.list[i].reach.broken)
            continue;
        if (message.reach.list == NULL)
            message.reach = describe(cluster);
        cluster_send(cluster, cluster->links.list[i].node, &message);
    }
}

static void update(struct cluster *cluster, struct node_link *link, uint64_t elapsed_ms)
{
    struct reach *reach = &link->reach;
    /* A wrong MTU also interrupts the main connection, so time on a detour counts as waiting. */
    if (hear_each_other(cluster, reach) || (reach->detour.via != 0 && reach->boot != 0))
        bulk_probes_wait(cluster, &reach->bulk, elapsed_ms, has_stalled(cluster, reach));
    if (is_linked(cluster, reach))
        update_linked(cluster, link);
    else
        update_unlinked(cluster, link, elapsed_ms);
    note_broken(cluster, link);
}

void detours_tick(struct cluster *cluster)
{
    struct detours *detours = &cluster->detours;
    const uint64_t now_ms = cluster_now_ms(cluster), gap_ms = now_ms - detours->ticked_ms;
    if (now_ms < detours->send_ms && !cluster->dispatch.full_tick)
        return;
    detours->ticked_ms = now_ms;
    if (gap_ms > TICK_GAP_MS)
        detours->stalled_ms = now_ms;
    detours->any = false;
    for (uint32_t i = 0; i < cluster->links.count; i++) {
        update(cluster, &cluster->links.list[i], gap_ms < TICK_GAP_MS ? gap_ms : TICK_GAP_MS);
        detours->any |= cluster->links.list[i].reach.detour.via != 0;
    }
    if (!effects_have_space(cluster->effects, 3 * LINKS_MAX + GROUP_EFFECTS_MAX))
        return;
    const bool to_all = now_ms >= detours->send_ms;
    send_reach(cluster, to_all);
    if (to_all) {
        detours->send_ms = cluster_next_second_ms(cluster);
        send_detoured_reach(cluster);
    }
}

void detours_received(struct cluster *cluster, const struct cluster_event *event)
{
    const struct reach_message *message = &event->received.message->reach;
    const uint32_t at = links_position(cluster, event->received.node);
    if (at == cluster->links.count || event->received.boot < cluster->links.list[at].reach.boot)
        return;
    struct reach *reach = &cluster->links.list[at].reach;
    reach->listed_ms = cluster_now_ms(cluster);
    reach->count = message->count;
    memcpy(reach->list, message->list, message->count * sizeof *message->list);
    if (event->received.message->kind == MESSAGE_DETOURED_REACH)
        return;
    const bool restarted = reach->boot != event->received.boot;
    if (message->stalled || restarted)
        reach->stalled_ms = cluster_now_ms(cluster);
    if (restarted) {
        reach->sent = false;
        reach->bulk = (struct bulk_probes){0};
    }
    reach->boot = event->received.boot;
    reach->heard_ms = cluster_now_ms(cluster);
    reach->hears_us = message->hears;
    reach->avoids_link = message->avoids;
    reach->bulk.reported_silent = message->silent;
}

void detours_bulk_progress(struct cluster *cluster, uint64_t node)
{
    const uint32_t at = links_position(cluster, node);
    if (at < cluster->links.count)
        bulk_probes_progress(&cluster->links.list[at].reach.bulk);
}

/* --- Reading ---------------------------------------------------------------------------------- */

struct cluster_detour cluster_detour(const struct cluster *cluster, uint64_t node, uint8_t kind)
{
    if (!cluster->detours.any || kind == MESSAGE_REACH)
        return (struct cluster_detour){0};
    const uint32_t at = links_position(cluster, node);
    if (at == cluster->links.count)
        return (struct cluster_detour){0};
    /* The middle node reports a restart only with its next REACH, and a new boot drops all frames
     * for the previous one. */
    struct cluster_detour detour = cluster->links.list[at].reach.detour;
    struct members_view view;
    if (detour.via != 0 && members_find(cluster->membership.members, node, &view) &&
        view.life.boot > detour.boot)
        detour.boot = view.life.boot;
    return detour;
}

static void mark(const struct cluster *cluster, uint64_t a, uint64_t b, uint64_t *rows)
{
    const uint32_t i = system_state_member_index(cluster->system, a);
    const uint32_t j = system_state_member_index(cluster->system, b);
    if (i == system_state_members(cluster->system) || j == system_state_members(cluster->system))
        return;
    rows[i] |= UINT64_C(1) << j;
    rows[j] |= UINT64_C(1) << i;
}

void cluster_broken_links(const struct cluster *cluster, uint64_t ret_rows[NODES_MAX])
{
    static_assert(NODES_MAX <= 64, "a row has a bit for each member");
    memset(ret_rows, 0, NODES_MAX * sizeof *ret_rows);
    for (uint32_t i = 0; i < cluster->links.count; i++) {
        const struct node_link *link = &cluster->links.list[i];
        if (link->reach.broken)
            mark(cluster, cluster->config.node, link->node, ret_rows);
        for (uint32_t j = 0; j < link->reach.count; j++) {
            if (link->reach.list[j].broken && is_recent(cluster, link->reach.listed_ms))
                mark(cluster, link->node, link->reach.list[j].node, ret_rows);
        }
    }
}
