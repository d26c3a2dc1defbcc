/* Links between simulated nodes, following the rules of node/peers/ and node/turn/node_peers.c.
 *
 * A node reaches only the node ids that its core has dialled, at the dialled address, and its
 * contacts while it needs them. Contacts are addresses under placeholder ids. They come from the
 * configuration, which names only the first machines, and from remembered addresses. */
#include <string.h>

#include "cluster/base/check.h"
#include "tests/sim/world/world_internal.h"

/* Machines named in cluster.join, until one has been replaced. */
#define CONFIGURED_MAX 3

uint32_t links_machine(const struct world *world, const char *address)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (strcmp(world->members[i].peer, address) == 0)
            return i;
    }
    return WORLD_NO_NODE;
}

static uint32_t position(const struct node_links *links, uint64_t peer)
{
    uint32_t at = 0;
    while (at < links->count && links->list[at].peer != peer)
        at++;
    return at;
}

const struct link *links_find(const struct node *node, uint64_t peer)
{
    const uint32_t at = position(&node->links, peer);
    return at < node->links.count ? &node->links.list[at] : NULL;
}

static void notice_soon(struct world *world, struct node_links *links, struct link *link)
{
    link->due_us = world->now_us + rng_between(&world->rng, 100, 5000);
    if (link->due_us < links->due_us)
        links->due_us = link->due_us;
}

/* Redirects an existing link if its address differs. */
static struct link *open_link(struct world *world, struct node_links *links, uint64_t peer,
                              const char *address)
{
    const uint32_t at = position(links, peer);
    CHECK(at < sizeof links->list / sizeof links->list[0]);
    struct link *link = &links->list[at];
    if (at < links->count && strcmp(link->address, address) == 0)
        return link;
    links->count += at == links->count;
    *link = (struct link){.peer = peer, .to = links_machine(world, address)};
    CHECK(strlen(address) < sizeof link->address);
    memcpy(link->address, address, strlen(address) + 1);
    notice_soon(world, links, link);
    return link;
}

/* --- Remembered addresses --------------------------------------------------------------------- */

static void forget(struct node_links *links, uint64_t id)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < links->remembered_count; i++) {
        if (links->remembered[i].id != id)
            links->remembered[kept++] = links->remembered[i];
    }
    links->remembered_count = kept;
}

static void remember(const struct world *world, struct node_links *links, const struct link *link)
{
    forget(links, link->peer);
    if (links->remembered_count == world->caps.remembered_max)
        links->remembered_count--;
    memmove(&links->remembered[1], &links->remembered[0],
            links->remembered_count++ * sizeof links->remembered[0]);
    links->remembered[0].id = link->peer;
    memcpy(links->remembered[0].address, link->address, sizeof link->address);
}

/* --- Effects of the core ---------------------------------------------------------------------- */

void links_dialled(struct world *world, struct node *node, uint64_t peer, const char *address)
{
    remember(world, &node->links, open_link(world, &node->links, peer, address));
}

void links_hung_up(struct node *node, uint64_t peer)
{
    struct node_links *links = &node->links;
    const uint32_t at = position(links, peer);
    CHECK(at < links->count);
    links->list[at] = links->list[--links->count];
    forget(links, peer);
}

/* --- Contacts --------------------------------------------------------------------------------- */

struct contact_list {
    uint64_t peers[CONTACTS_MAX];
    const char *addresses[CONTACTS_MAX];
    uint32_t count;
};

static void add_contact(struct world *world, struct node *node, struct contact_list *list,
                        const char *address)
{
    for (uint32_t i = 0; i < list->count; i++) {
        if (strcmp(list->addresses[i], address) == 0)
            return;
    }
    struct link *link = open_link(world, &node->links, list->count + 1, address);
    link->is_contact = true;
    list->peers[list->count] = link->peer;
    list->addresses[list->count++] = link->address;
}

/* A machine can join only through a member. Once machines have been replaced, the first ones may
 * all be new, so the operator names every machine. */
static uint32_t count_configured(const struct world *world, const struct node *node)
{
    const bool names_all = world->report->retired > 0 && !node->links.in_cluster;
    return names_all ? world->options.nodes : CONFIGURED_MAX;
}

void links_join(struct world *world, struct node *node)
{
    struct contact_list list = {0};
    if (node->links.seeks || !cluster_needs_contacts(node->core))
        return;
    node->links.seeks = true;
    for (uint32_t i = 0; i < world->options.nodes && i < count_configured(world, node); i++) {
        if (i != node->number)
            add_contact(world, node, &list, world->members[i].peer);
    }
    for (uint32_t i = 0; i < node->links.remembered_count && node->links.in_cluster; i++)
        add_contact(world, node, &list, node->links.remembered[i].address);
    world->report->joins++;
    const struct cluster_event event = {
        .kind = EVENT_JOIN,
        .join = {.contacts = list.peers, .count = list.count, .addresses = list.addresses},
    };
    node_event(world, node, &event);
}

void links_follow(struct node *node)
{
    struct node_links *links = &node->links;
    links->in_cluster |= cluster_settings(node->core) != NULL;
    if (!links->seeks || cluster_needs_contacts(node->core))
        return;
    links->seeks = false;
    for (uint32_t i = links->count; i-- > 0;) {
        if (links->list[i].is_contact)
            links->list[i] = links->list[--links->count];
    }
}

/* --- Transport events ------------------------------------------------------------------------- */

void links_reset(struct world *world, struct node *node)
{
    lanes_reset(world, node->number);
    node->links.count = 0;
    node->links.seeks = false;
    node->links.due_us = UINT64_MAX;
    memset(node->links.heard, 0, sizeof node->links.heard);
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node_links *links = &world->nodes[i].links;
        for (uint32_t at = 0; at < links->count; at++) {
            struct link *link = &links->list[at];
            if (link->to != node->number)
                continue;
            link->to = links_machine(world, link->address);
            notice_soon(world, links, link);
        }
    }
}

void links_look_again(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node_links *links = &world->nodes[i].links;
        for (uint32_t at = 0; at < links->count; at++)
            notice_soon(world, links, &links->list[at]);
    }
}

uint64_t links_next_us(const struct world *world)
{
    uint64_t next = UINT64_MAX;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        const uint64_t due_us = faults_paused(world, node) ? UINT64_MAX : node->links.due_us;
        if (node->core != NULL && due_us < next)
            next = due_us;
    }
    return next;
}

static void report_link(struct world *world, struct node *node, uint64_t peer,
                        enum members_link what)
{
    const struct cluster_event event = {.kind = EVENT_LINK, .link = {.node = peer, .what = what}};
    if (!world->report->failed)
        node_event(world, node, &event);
}

/* The transport redials forever, and reports when a connection is made, lost or refused. A new
 * connection opens with a message that names the sender's boot. The core may close the link
 * meanwhile. */
static void look_at(struct world *world, struct node *node, struct link *link)
{
    struct node *other = link->to != WORLD_NO_NODE ? &world->nodes[link->to] : NULL;
    const uint64_t peer = link->peer, before = link->boot;
    const struct link_fault *fault =
        other != NULL ? &world->lasting.links[node->number][link->to] : &(struct link_fault){0};
    const bool cut = other != NULL && broken_links_cut(world, node->number, link->to);
    const uint64_t boot = other != NULL && other->core != NULL && !cut ? other->boot : 0;
    link->boot = boot;
    link->due_us = boot != 0 && fault->since_us == 0
                       ? UINT64_MAX
                       : world->now_us + rng_between(&world->rng, 50000, cut ? 1000000 : 150000);
    if (boot != 0 && boot != before && cluster_may_use_id(node->core))
        other->links.heard[node->number] = (struct heard_start){node->id, node->boot};
    if (before != 0 && before != boot)
        report_link(world, node, peer, MEMBERS_LINK_DOWN);
    if (boot == 0)
        report_link(world, node, peer,
                    cut && !fault->refuses ? MEMBERS_LINK_DOWN : MEMBERS_LINK_REFUSED);
    else if (boot != before)
        report_link(world, node, peer, MEMBERS_LINK_UP);
}

static struct link *earliest_link(struct node_links *links)
{
    struct link *earliest = NULL;
    for (uint32_t i = 0; i < links->count; i++) {
        if (earliest == NULL || links->list[i].due_us < earliest->due_us)
            earliest = &links->list[i];
    }
    links->due_us = earliest != NULL ? earliest->due_us : UINT64_MAX;
    return earliest;
}

void links_wake(struct world *world)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node *node = &world->nodes[i];
        if (node->core == NULL || faults_paused(world, node))
            continue;
        while (node->links.due_us <= world->now_us) {
            struct link *link = earliest_link(&node->links);
            if (link != NULL && link->due_us <= world->now_us)
                look_at(world, node, link);
        }
    }
}
