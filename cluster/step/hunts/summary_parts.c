#include "cluster/step/hunts/summary_parts.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/epochs/summary_codec.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/state.h"

/* A part takes a second at 8 Mbit/s, so an earlier retry would only duplicate it. */
#define RETRY_MS    1500
#define RETRIES_MAX 2

struct summary_transfer {
    uint64_t node;                /* the sender */
    struct summary_position next; /* the part that is requested */
    uint32_t size;
    uint8_t *data; /* next.offset bytes: it grows with what arrives, not with what is announced */
    uint64_t requested_ms;
    uint32_t retries;
};

/* --- Sending ---------------------------------------------------------------------------------- */

static const uint8_t *encode(struct cluster *cluster, const struct summary_offer *offer,
                             size_t offset, size_t bytes)
{
    uint8_t *data = arena_alloc(&cluster->arena, bytes);
    summary_encode(offer->summary, offer->base, offset, data, bytes);
    return data;
}

/* The receiver echoes this in its requests, so the sender finds the base without keeping state. */
static uint64_t identify(const struct summary_offer *offer)
{
    return offer->base != NULL ? offer->summary->digest ^ offer->base->through
                               : summary_canonical_digest(offer->summary);
}

uint64_t summary_parts_base_epoch(const struct summary_position *position,
                                  const struct summary *summary)
{
    return position->digest ^ summary->digest;
}

/* Fills in all but the data. */
static struct message part_at(const struct summary_offer *offer, uint32_t size, uint32_t offset)
{
    const uint32_t left = size - offset;
    return (struct message){
        .kind = MESSAGE_SUMMARY_PART,
        .summary_part = {.position = {.range = offer->summary->range,
                                      .from = offer->summary->from,
                                      .through = offer->summary->through,
                                      .digest = identify(offer),
                                      .offset = offset},
                         .whole = offer->whole,
                         .size = size,
                         .bytes = left < SUMMARY_PART_BYTES ? left : SUMMARY_PART_BYTES},
    };
}

/* The leader's backpressure keeps a ledger below 200 MiB (settle.c), so the size fits 32 bits. */
static uint32_t size_of(const struct summary_offer *offer)
{
    return (uint32_t)summary_encoded_size(offer->summary, offer->base);
}

void summary_parts_send(struct cluster *cluster, uint64_t node, struct summary_offer *offer)
{
    const uint32_t size = size_of(offer);
    const bool parts = size > SUMMARY_PART_BYTES;
    const uint32_t bytes = parts ? SUMMARY_PART_BYTES : size;
    if (offer->bytes < bytes) {
        offer->data = encode(cluster, offer, 0, bytes);
        offer->bytes = bytes;
    }
    struct message message = {
        .kind = MESSAGE_SUMMARY,
        .summary = {.whole = offer->whole, .data = offer->data, .bytes = bytes},
    };
    if (parts) {
        message = part_at(offer, size, 0);
        message.summary_part.data = offer->data;
    }
    cluster_send(cluster, node, &message);
}

void summary_parts_answer(struct cluster *cluster, uint64_t node,
                          const struct summary_position *position,
                          const struct summary_offer *offer)
{
    const uint32_t size = offer != NULL && identify(offer) == position->digest ? size_of(offer) : 0;
    if (position->offset > 0 && position->offset < size) {
        struct message message = part_at(offer, size, position->offset);
        message.summary_part.data =
            encode(cluster, offer, position->offset, message.summary_part.bytes);
        cluster_send(cluster, node, &message);
        return;
    }
    const struct message gone = {.kind = MESSAGE_SUMMARY_PART,
                                 .summary_part = {.position = *position}};
    cluster_send(cluster, node, &gone);
}

/* --- Receiving -------------------------------------------------------------------------------- */

static void drop(struct summary_transfer **slot)
{
    if (*slot != NULL)
        free((*slot)->data);
    free(*slot);
    *slot = NULL;
}

void summary_parts_free(struct cluster *cluster)
{
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        drop(&cluster->summary_parts.transfers[range][0]);
        drop(&cluster->summary_parts.transfers[range][1]);
    }
}

static void request_part(struct cluster *cluster, struct summary_transfer *transfer)
{
    transfer->requested_ms = cluster_now_ms(cluster);
    const struct message message = {.kind = MESSAGE_SUMMARY_PART_PULL,
                                    .summary_part_pull = transfer->next};
    cluster_send(cluster, transfer->node, &message);
}

static bool waits_for(const struct summary_transfer *transfer, uint64_t node,
                      const struct summary_position *position)
{
    return transfer != NULL && transfer->node == node &&
           transfer->next.digest == position->digest && transfer->next.offset == position->offset;
}

static enum status append(struct summary_transfer *transfer,
                          const struct summary_part_message *part)
{
    uint8_t *data = realloc(transfer->data, (size_t)transfer->next.offset + part->bytes);
    if (data == NULL)
        return STATUS_NO_MEMORY;
    memcpy(data + transfer->next.offset, part->data, part->bytes);
    transfer->data = data;
    transfer->next.offset += part->bytes;
    transfer->retries = 0;
    return STATUS_OK;
}

/* Appends the expected part, then requests the next or hands over the bytes. */
static enum status advance(struct cluster *cluster, struct summary_transfer **slot,
                           const struct summary_part_message *part, uint8_t **ret_data)
{
    struct summary_transfer *transfer = *slot;
    enum status status = part->size == transfer->size ? append(transfer, part) : STATUS_INVALID;
    if (status == STATUS_OK && transfer->next.offset < transfer->size) {
        request_part(cluster, transfer);
        return STATUS_OK;
    }
    if (status == STATUS_OK) {
        *ret_data = transfer->data;
        transfer->data = NULL;
    }
    drop(slot);
    return status == STATUS_NO_MEMORY ? status : STATUS_OK;
}

enum status summary_parts_received(struct cluster *cluster, uint64_t node,
                                   const struct summary_part_message *part,
                                   struct summary_message *ret_summary, uint8_t **ret_data)
{
    CHECK(part->position.range < RANGES_MAX);
    struct summary_transfer **slots = cluster->summary_parts.transfers[part->position.range];
    *ret_data = NULL;
    if (part->position.offset == 0 && part->size > 0 && slots[part->whole] == NULL) {
        struct summary_transfer *begun = malloc(sizeof *begun);
        if (begun == NULL)
            return STATUS_NO_MEMORY;
        *begun =
            (struct summary_transfer){.node = node, .next = part->position, .size = part->size};
        slots[part->whole] = begun;
    }
    const bool whole = waits_for(slots[1], node, &part->position);
    if (!waits_for(slots[whole], node, &part->position))
        return STATUS_OK;
    const enum status status = advance(cluster, &slots[whole], part, ret_data);
    *ret_summary = (struct summary_message){.whole = whole, .data = *ret_data, .bytes = part->size};
    return status;
}

static bool covers(const struct summary_transfer *transfer, uint64_t epoch)
{
    return transfer != NULL && transfer->next.from <= epoch && epoch <= transfer->next.through;
}

bool summary_parts_coming(const struct cluster *cluster, uint32_t range, uint64_t epoch)
{
    struct summary_transfer *const *slots = cluster->summary_parts.transfers[range];
    return covers(slots[0], epoch) || covers(slots[1], epoch);
}

static void watch(struct cluster *cluster, struct summary_transfer **slot)
{
    struct summary_transfer *transfer = *slot;
    if (transfer == NULL)
        return;
    const bool late = cluster_now_ms(cluster) - transfer->requested_ms >=
                      timeouts_extend(&cluster->timeouts, RETRY_MS, 6);
    if (membership_gone(cluster, transfer->node) || (late && transfer->retries == RETRIES_MAX)) {
        drop(slot);
    } else if (late && cluster_has_capacity(cluster)) {
        transfer->retries++;
        request_part(cluster, transfer);
    }
}

void summary_parts_tick(struct cluster *cluster)
{
    for (uint32_t range = 0; range < cluster_settings(cluster)->ranges; range++) {
        watch(cluster, &cluster->summary_parts.transfers[range][0]);
        watch(cluster, &cluster->summary_parts.transfers[range][1]);
    }
}
