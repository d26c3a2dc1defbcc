#include "cluster/step/hunts/summary_parts.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/step/nodes/level.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/state.h"

/* A part takes a second at 8 Mbit/s. */
#define RETRY_MS    1500
#define RETRIES_MAX 2

struct summary_transfer {
    uint64_t node;             /* the sender */
    struct summary_place next; /* the part that is requested */
    uint32_t size;
    uint8_t *data; /* next.offset bytes: it grows with what arrives, not with what is announced */
    uint64_t asked_ms;
    uint32_t retries;
};

/* --- Sending ---------------------------------------------------------------------------------- */

static void send_part(struct cluster *cluster, uint64_t node, const struct summary *summary,
                      bool whole, uint32_t offset)
{
    /* The leader's backpressure keeps a ledger below 200 MiB (settle.c). */
    const uint32_t size = (uint32_t)summary->size;
    const uint32_t left = size - offset;
    const struct message message = {
        .kind = MESSAGE_SUMMARY_PART,
        .summary_part = {.place = {.range = summary->range,
                                   .from = summary->from,
                                   .through = summary->through,
                                   .digest = summary->digest,
                                   .offset = offset},
                         .whole = whole,
                         .size = size,
                         .data = summary->bytes + offset,
                         .bytes = left < SUMMARY_PART_BYTES ? left : SUMMARY_PART_BYTES},
    };
    cluster_send(cluster, node, &message);
}

void summary_parts_send(struct cluster *cluster, uint64_t node, const struct summary *summary,
                        bool whole)
{
    if (summary->size > SUMMARY_PART_BYTES && level_shared(cluster, node) >= LEVEL_SUMMARY_PARTS) {
        send_part(cluster, node, summary, whole, 0);
        return;
    }
    const struct message message = {
        .kind = MESSAGE_SUMMARY,
        .summary = {.whole = whole, .data = summary->bytes, .bytes = (uint32_t)summary->size},
    };
    cluster_send(cluster, node, &message);
}

void summary_parts_answer(struct cluster *cluster, uint64_t node, const struct summary_place *place,
                          const struct summary *summary)
{
    if (summary != NULL && place->offset > 0 && place->offset < summary->size) {
        send_part(cluster, node, summary, false, place->offset);
        return;
    }
    const struct message gone = {.kind = MESSAGE_SUMMARY_PART, .summary_part = {.place = *place}};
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

static void ask(struct cluster *cluster, struct summary_transfer *transfer)
{
    transfer->asked_ms = cluster_now_ms(cluster);
    const struct message message = {.kind = MESSAGE_SUMMARY_PART_PULL,
                                    .summary_part_pull = transfer->next};
    cluster_send(cluster, transfer->node, &message);
}

static bool waits_for(const struct summary_transfer *transfer, uint64_t node,
                      const struct summary_place *place)
{
    return transfer != NULL && transfer->node == node && transfer->next.digest == place->digest &&
           transfer->next.offset == place->offset;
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

/* Appends the expected part, then requests the next or decodes the summary. */
static enum status advance(struct cluster *cluster, struct summary_transfer **slot,
                           const struct summary_part_message *part, struct summary **ret_summary)
{
    struct summary_transfer *transfer = *slot;
    enum status status = part->size == transfer->size ? append(transfer, part) : STATUS_INVALID;
    if (status == STATUS_OK && transfer->next.offset < transfer->size) {
        ask(cluster, transfer);
        return STATUS_OK;
    }
    if (status == STATUS_OK)
        status = summary_decode(ret_summary, transfer->data, transfer->size);
    drop(slot);
    return status == STATUS_NO_MEMORY ? status : STATUS_OK;
}

enum status summary_parts_received(struct cluster *cluster, uint64_t node,
                                   const struct summary_part_message *part,
                                   struct summary **ret_summary, bool *ret_whole)
{
    CHECK(part->place.range < RANGES_MAX);
    struct summary_transfer **slots = cluster->summary_parts.transfers[part->place.range];
    *ret_summary = NULL;
    if (part->place.offset == 0 && part->size > 0 && slots[part->whole] == NULL) {
        struct summary_transfer *begun = malloc(sizeof *begun);
        if (begun == NULL)
            return STATUS_NO_MEMORY;
        *begun = (struct summary_transfer){.node = node, .next = part->place, .size = part->size};
        slots[part->whole] = begun;
    }
    *ret_whole = waits_for(slots[1], node, &part->place);
    struct summary_transfer **slot = &slots[*ret_whole];
    return waits_for(*slot, node, &part->place) ? advance(cluster, slot, part, ret_summary)
                                                : STATUS_OK;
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
    const bool late = cluster_now_ms(cluster) - transfer->asked_ms >=
                      timeouts_extend(&cluster->timeouts, RETRY_MS, 6);
    if (membership_gone(cluster, transfer->node) || (late && transfer->retries == RETRIES_MAX)) {
        drop(slot);
    } else if (late && cluster_has_capacity(cluster)) {
        transfer->retries++;
        ask(cluster, transfer);
    }
}

void summary_parts_tick(struct cluster *cluster)
{
    for (uint32_t range = 0; range < cluster_settings(cluster)->ranges; range++) {
        watch(cluster, &cluster->summary_parts.transfers[range][0]);
        watch(cluster, &cluster->summary_parts.transfers[range][1]);
    }
}
