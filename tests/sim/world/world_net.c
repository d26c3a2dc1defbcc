/* The network between simulated nodes. It delays messages and, while faults last, also reorders,
 * drops and duplicates them. Detours follow the rules of node/turn/node_peers.c. */
#include <stdlib.h>

#include "cluster/base/check.h"
#include "proto/peer_message.h"
#include "tests/sim/world/world_internal.h"
#include "tests/sim/world/world_once.h"

/* A node that is not active yet uses a temporary id. */
#define STRANGER_IDS (UINT64_C(1) << 40)

/* More messages than this in one window indicate a storm, in which each message causes several
 * others. */
#define SENT_PER_NODE_MAX 8000
#define WINDOW_US         100000

static void envelope_free(struct envelope *envelope)
{
    if (!envelope->probe)
        wire_message_fini(&envelope->wire);
    free(envelope);
}

void net_put(struct world *world, struct envelope *envelope)
{
    struct envelope **link = &world->in_flight;
    while (*link != NULL && (*link)->at_us <= envelope->at_us)
        link = &(*link)->next;
    envelope->next = *link;
    *link = envelope;
}

/* Forwarded writes and their replies rely on the envelope (proto/envelope.h) to drop duplicates.
 * All other messages must tolerate them. */
static bool is_write_or_reply(const struct message *message)
{
    return message->kind == MESSAGE_FORWARD || message->kind == MESSAGE_FORWARD_TOKENS ||
           message->kind == MESSAGE_RESULTS || message->kind == MESSAGE_PLAYER_COMMAND ||
           message->kind == MESSAGE_PLAYER_COMMAND_RESULT;
}

/* Without a message, posts a probe. */
static void post(struct world *world, const struct envelope *addressed,
                 const struct message *message)
{
    struct envelope *envelope = malloc(sizeof *envelope);
    CHECK(envelope != NULL);
    *envelope = *addressed;
    envelope->probe = message == NULL;
    if (message != NULL) {
        wire_message_init(&envelope->wire, message);
        envelope->bytes = envelope->wire.size;
    }
    if (!lanes_admit(world, envelope)) {
        envelope_free(envelope);
        return;
    }
    uint64_t delay = rng_between(&world->rng, 50, world->climate.delay_us_max);
    if (!world->quiet && rng_chance(&world->rng, 1, 200))
        delay *= 50;
    envelope->at_us =
        world->now_us + delay + regions_one_way_us(world, envelope->sender, envelope->to);
    struct lane *lane = lanes_find(world, envelope);
    if (world->quiet && envelope->at_us < lane->arrives_us)
        envelope->at_us = lane->arrives_us;
    lane->arrives_us = envelope->at_us;
    if (message != NULL)
        envelope->at_us += system_reads_delay_us(world, envelope->sender, envelope->to, message);
    if (message != NULL && is_write_or_reply(message))
        envelope->at_us += once_delay_us(world, envelope->sender, envelope->to);
    if (!lane->narrow) {
        net_put(world, envelope);
        return;
    }
    struct envelope **end = &lane->queue;
    while (*end != NULL)
        end = &(*end)->next;
    *end = envelope;
}

static void count_sent(struct world *world)
{
    if (world->sent_window != world->now_us / WINDOW_US) {
        world->sent_window = world->now_us / WINDOW_US;
        world->sent = 0;
    }
    if (++world->sent > SENT_PER_NODE_MAX * world->options.nodes)
        world_fail(world, "message storm: %u messages within %u ms", world->sent, WINDOW_US / 1000);
}

/* Returns false if the node has no link for the message. A message to a node id names the boot that
 * the sender last heard from, unless the connection shows a later one. */
static bool address_over_link(const struct node *from, uint64_t peer, struct envelope *envelope)
{
    const struct link *link = links_find(from, peer);
    if (link == NULL)
        return false;
    envelope->to = link->to;
    if (link->is_contact || link->to == WORLD_NO_NODE)
        return true;
    const struct heard_start *heard = &from->links.heard[link->to];
    envelope->to_node = link->peer;
    if (heard->id == link->peer && link->boot <= heard->boot)
        envelope->to_boot = heard->boot;
    return true;
}

static bool address_to(const struct world *world, const struct node *from,
                       const struct effect *effect, struct envelope *envelope)
{
    if (effect->send.address != NULL) {
        envelope->to = links_machine(world, effect->send.address);
        return true;
    }
    envelope->lane = message_is_bulk(effect->send.message->kind) ? LANE_BULK : LANE_MAIN;
    const struct cluster_detour detour =
        cluster_detour(from->core, effect->send.node, (uint8_t)effect->send.message->kind);
    if (!address_over_link(from, detour.via != 0 ? detour.via : effect->send.node, envelope))
        return false;
    if (detour.via != 0) {
        envelope->onward = effect->send.node;
        envelope->final_boot = detour.boot;
    }
    return true;
}

/* The loss rate of a world is that of a whole way, so the second leg loses nothing at random. */
static void relay(struct world *world, const struct node *middle, const struct envelope *arrived)
{
    struct envelope envelope = {
        .from = middle->id,
        .boot = middle->boot,
        .in_cluster = middle->links.in_cluster,
        .sender = middle->number,
        .stamp = arrived->stamp,
        .origin = arrived->from,
        .origin_boot = arrived->boot,
        .final_boot = arrived->final_boot,
        .lane = arrived->lane,
    };
    if (!address_over_link(middle, arrived->onward, &envelope) || envelope.to == WORLD_NO_NODE ||
        faults_cut(world, middle->number, envelope.to) ||
        faults_system_cut(world, envelope.to, envelope.to, &arrived->wire.message))
        return;
    world->report->relayed++;
    post(world, &envelope, &arrived->wire.message);
}

bool net_reaches(const struct world *world, const struct node *from, const struct node *to)
{
    const uint64_t via = cluster_detour(from->core, to->id, PEER_FRAME_NODE).via;
    const struct link *link = via != 0 ? links_find(from, via) : NULL;
    if (link == NULL)
        return lanes_carry_bulk(world, from->number, to->number);
    return link->to != WORLD_NO_NODE && world->nodes[link->to].core != NULL &&
           lanes_carry_bulk(world, from->number, link->to) &&
           lanes_carry_bulk(world, link->to, to->number);
}

void net_send(struct world *world, const struct node *from, const struct effect *effect)
{
    struct envelope envelope = {
        .from = cluster_may_use_id(from->core) ? from->id : STRANGER_IDS + from->id,
        .boot = from->boot,
        .in_cluster = from->links.in_cluster,
        .sender = from->number,
        .stamp = world->effects.stamp,
    };
    CHECK(wire_message_fits(effect->send.message));
    if (!address_to(world, from, effect, &envelope)) {
        world->report->undialled++;
        return;
    }
    if (envelope.to == WORLD_NO_NODE || faults_cut(world, from->number, envelope.to) ||
        faults_system_cut(world, from->number, envelope.onward != 0 ? from->number : envelope.to,
                          effect->send.message))
        return;
    count_sent(world);
    const bool faults = !world->quiet;
    if (faults && rng_chance(&world->rng, world->climate.loss_percent, 100))
        return;
    post(world, &envelope, effect->send.message);
    if (faults && rng_chance(&world->rng, world->climate.duplicate_percent, 100) &&
        !is_write_or_reply(effect->send.message))
        post(world, &envelope, effect->send.message);
}

void net_probe(struct world *world, const struct node *from, const struct effect *effect)
{
    struct envelope envelope = {.from = from->id, .sender = from->number, .lane = LANE_BULK};
    if (!address_over_link(from, effect->probe.node, &envelope) ||
        envelope.to_boot != effect->probe.boot)
        return;
    if (effect->probe.redial)
        lanes_redial(lanes_find(world, &envelope));
    if (!faults_cut(world, from->number, envelope.to) &&
        (world->quiet || !rng_chance(&world->rng, world->climate.loss_percent, 100)))
        post(world, &envelope, NULL);
}

void net_report_progress(struct world *world, const struct envelope *envelope)
{
    node_event(world, &world->nodes[envelope->to],
               &(struct cluster_event){.kind = EVENT_BULK_PROGRESS, .link.node = envelope->from});
}

/* As in node/peers/, a message for another node or boot is rejected, and one that does not name
 * this boot counts only as a first contact. */
static void receive(struct world *world, struct node *node, const struct envelope *envelope)
{
    if (envelope->in_cluster && envelope->sender != node->number && cluster_listens(node->core)) {
        const struct cluster_event event = {
            .kind = EVENT_OVERHEARD,
            .overheard = {.node = envelope->from,
                          .cluster = world->settings.cluster_id,
                          .source = "",
                          .address = ""},
        };
        node_event(world, node, &event);
    }
    if ((envelope->to_node != 0 && envelope->to_node != node->id) ||
        (envelope->to_boot != 0 && envelope->to_boot != node->boot) || world->report->failed)
        return;
    if (envelope->probe) {
        net_report_progress(world, envelope);
        return;
    }
    struct heard_start *heard = &node->links.heard[envelope->sender];
    if (envelope->from < STRANGER_IDS) {
        if (envelope->boot < heard->boot)
            return;
        *heard = (struct heard_start){envelope->from, envelope->boot};
    }
    const bool detoured = envelope->final_boot != 0;
    if (envelope->to_boot == 0 &&
        (detoured || !message_is_first_contact(envelope->wire.message.kind)))
        return;
    if (envelope->onward != 0)
        relay(world, node, envelope);
    if (envelope->onward != 0 || (detoured && envelope->final_boot != node->boot))
        return;
    const struct cluster_event event = {
        .kind = EVENT_MESSAGE,
        .received = {.node = detoured ? envelope->origin : envelope->from,
                     .boot = detoured ? envelope->origin_boot : envelope->boot,
                     .stamp = envelope->stamp,
                     .message = &envelope->wire.message},
    };
    node_event(world, node, &event);
}

uint64_t net_next_us(const struct world *world)
{
    return world->in_flight != NULL ? world->in_flight->at_us : UINT64_MAX;
}

void net_deliver(struct world *world)
{
    while (world->in_flight != NULL && world->in_flight->at_us <= world->now_us &&
           !world->report->failed) {
        struct envelope *envelope = world->in_flight;
        world->in_flight = envelope->next;
        struct node *node = &world->nodes[envelope->to];
        const bool paused = node->core != NULL && faults_paused(world, node);
        if (paused && !node->pause_loses) {
            envelope->at_us = node->paused_until_us;
            net_put(world, envelope);
            continue;
        }
        if (node->core != NULL && !paused)
            receive(world, node, envelope);
        envelope_free(envelope);
    }
}

void net_clear(struct world *world)
{
    while (world->in_flight != NULL) {
        struct envelope *envelope = world->in_flight;
        world->in_flight = envelope->next;
        envelope_free(envelope);
    }
}
