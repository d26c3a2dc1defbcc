#include "cluster/step/nodes/overheard.h"

#include <stdio.h>
#include <string.h>

#include "cluster/step/nodes/start.h"
#include "cluster/step/nodes/watermark.h"
#include "cluster/step/state.h"

#define PROBE_MS 300

bool overheard_any(const struct overheard *overheard)
{
    return overheard->count > 0 || overheard->overflowed;
}

static void forget(struct overheard *overheard, uint32_t at)
{
    overheard->count--;
    memmove(&overheard->list[at], &overheard->list[at + 1],
            (overheard->count - at) * sizeof overheard->list[0]);
}

/* Returns `count` if not found. An advertised address identifies a member across its restarts. */
static uint32_t find(const struct overheard *overheard, uint64_t sender,
                     enum overheard_address kind, const char *address)
{
    for (uint32_t at = 0; at < overheard->count; at++) {
        const struct overheard_member *member = &overheard->list[at];
        if (kind == OVERHEARD_ADVERTISED ? strcmp(member->address, address) == 0
                                         : member->sender == sender)
            return at;
    }
    return overheard->count;
}

/* Removes what is known of a sender from before it advertised its address. */
static void forget_provisional(struct overheard *overheard, uint64_t sender)
{
    for (uint32_t at = overheard->count; at-- > 0;) {
        if (overheard->list[at].sender == sender &&
            overheard->list[at].kind != OVERHEARD_ADVERTISED)
            forget(overheard, at);
    }
}

void overheard_note(struct cluster *cluster, uint64_t sender, enum overheard_address kind,
                    const char *address)
{
    struct overheard *overheard = &cluster->starting.overheard;
    if (!overheard_any(overheard))
        overheard->since_ms = cluster_now_ms(cluster);
    if (kind == OVERHEARD_ADVERTISED)
        forget_provisional(overheard, sender);
    const uint32_t at = find(overheard, sender, kind, address);
    if (at == NODES_MAX) {
        overheard->overflowed = true;
        return;
    }
    struct overheard_member *member = &overheard->list[at];
    if (at == overheard->count || kind > member->kind) {
        member->kind = kind;
        (void)snprintf(member->address, sizeof member->address, "%s", address);
    }
    overheard->count += at == overheard->count;
    member->sender = sender;
    member->handle = 0;
}

static void send_probe(struct cluster *cluster, struct overheard_member *member)
{
    /* The handles below START_PEERS_MAX are the slots of inquiry.h. */
    if (member->handle == 0)
        member->handle = START_PEERS_MAX + cluster->starting.overheard.handles++;
    const struct message message = {
        .kind = MESSAGE_WATERMARK,
        .watermark = {.kind = WATERMARK_REQUEST,
                      .node = cluster->config.node,
                      .boot = cluster->config.self.boot,
                      .handle = member->handle,
                      .address = cluster->config.self.peer},
    };
    watermark_send_to(cluster, member->address, &message);
}

void overheard_tick(struct cluster *cluster)
{
    struct overheard *overheard = &cluster->starting.overheard;
    if (cluster_now_ms(cluster) < overheard->probe_ms)
        return;
    overheard->probe_ms = cluster_now_ms(cluster) + PROBE_MS;
    for (uint32_t i = 0; i < overheard->count && effects_have_space(cluster->effects, 2); i++) {
        if (overheard->list[i].kind != OVERHEARD_SOURCE)
            send_probe(cluster, &overheard->list[i]);
    }
}

void overheard_answered(struct cluster *cluster, const struct watermark_message *answer)
{
    struct overheard *overheard = &cluster->starting.overheard;
    if (answer->member || answer->handle < START_PEERS_MAX)
        return;
    for (uint32_t at = overheard->count; at-- > 0;) {
        if (overheard->list[at].handle != answer->handle)
            continue;
        cluster_note(cluster, NOTE_INFO, "the node at %s is no longer in a cluster",
                     overheard->list[at].address);
        forget(overheard, at);
    }
}
