#include "cluster/step/hunts/frozen.h"

#include <stdlib.h>

#include "cluster/step/hunts/exchange.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

#define LOOK_MS 250
/* After LOOKS_OFTEN attempts, make only one in LOOKS_SELDOM: a range that learned of the freeze too
 * late has no summary. */
#define LOOKS_OFTEN  40
#define LOOKS_SELDOM 40

bool cluster_frozen(const struct cluster *cluster, const struct hunt *hunt, uint64_t epoch,
                    uint64_t *ret_last)
{
    const struct hunt_version *version = hunt_active_in(hunt, epoch);
    return version != NULL &&
           definition_frozen(version->definition, cluster_settings(cluster)->epoch_ms, ret_last);
}

static void drop(struct cluster *cluster, uint32_t hunt)
{
    struct frozen_hunt *frozen = cluster->frozen.hunts[hunt];
    if (frozen == NULL)
        return;
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    for (uint32_t i = 0; i < ranges; i++) {
        if (frozen->summaries[i] != NULL)
            summary_release(frozen->summaries[i]);
    }
    global_board_release(frozen->board);
    free(frozen->summaries);
    free(frozen);
    cluster->frozen.hunts[hunt] = NULL;
}

void frozen_free(struct cluster *cluster)
{
    for (uint32_t i = 0; i < HUNTS_MAX; i++)
        drop(cluster, i);
}

/* Returns NULL if out of memory. */
static struct frozen_hunt *make(struct cluster *cluster, uint32_t hunt, uint64_t last)
{
    struct frozen_hunt *frozen = calloc(1, sizeof *frozen);
    if (frozen == NULL)
        return NULL;
    frozen->last = last;
    frozen->summaries = calloc(cluster_settings(cluster)->ranges, sizeof(struct summary *));
    if (frozen->summaries == NULL) {
        free(frozen);
        return NULL;
    }
    cluster->frozen.hunts[hunt] = frozen;
    return frozen;
}

/* Adds a summary, and builds the board once all ranges are present. */
static void take(struct cluster *cluster, struct frozen_hunt *frozen, struct summary *summary)
{
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    if (frozen->board != NULL || summary->from > frozen->last || summary->through < frozen->last ||
        frozen->summaries[summary->range] != NULL)
        return;
    frozen->summaries[summary->range] = summary_hold(summary);
    frozen->count++;
    if (frozen->count < ranges)
        return;
    const struct global_input input = {.from = frozen->last,
                                       .through = frozen->last,
                                       .ranges = ranges,
                                       .summaries = frozen->summaries};
    const enum status status = global_board_new(&input, &frozen->board);
    if (status != STATUS_OK)
        frozen->board = NULL;
    /* If out of memory, collection starts over. */
    for (uint32_t i = 0; i < ranges; i++) {
        summary_release(frozen->summaries[i]);
        frozen->summaries[i] = NULL;
    }
    frozen->count = 0;
}

void frozen_received(struct cluster *cluster, struct summary *summary)
{
    for (uint32_t i = 0; i < HUNTS_MAX; i++) {
        if (cluster->frozen.hunts[i] != NULL)
            take(cluster, cluster->frozen.hunts[i], summary);
    }
}

/* Takes the local ranges' summaries and requests the others. */
static void gather(struct cluster *cluster, struct frozen_hunt *frozen)
{
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    const uint32_t looked = frozen->looked++;
    if (looked > LOOKS_OFTEN && looked % LOOKS_SELDOM != 0)
        return;
    for (uint32_t i = 0; i < ranges && frozen->board == NULL; i++) {
        const struct range_replica *local = cluster_range_replica(cluster, i);
        const struct summary *own = local != NULL && local->state != NULL
                                        ? range_state_frozen(local->state, frozen->last)
                                        : NULL;
        if (frozen->summaries[i] != NULL)
            continue;
        if (own != NULL)
            take(cluster, frozen, (struct summary *)(uintptr_t)own);
        else if (cluster_has_capacity(cluster))
            (void)exchange_ask(cluster, i, frozen->last);
    }
}

static void look_at(struct cluster *cluster, const struct hunt *hunt, uint64_t present)
{
    struct frozen_hunt *frozen = cluster->frozen.hunts[hunt->number];
    uint64_t last, complete;
    /* This includes epochs before the first, which recovered ranges retain. */
    const bool wanted = cluster_frozen(cluster, hunt, present, &last) &&
                        merge_complete(cluster->boards.merge, &complete) && complete >= last;
    if (frozen != NULL && (!wanted || frozen->last != last)) {
        drop(cluster, hunt->number);
        frozen = NULL;
    }
    if (!wanted || (frozen != NULL && frozen->board != NULL))
        return;
    if (frozen == NULL)
        frozen = make(cluster, hunt->number, last);
    if (frozen == NULL)
        return;
    frozen->board = cluster_board(cluster, last);
    if (frozen->board != NULL && !frozen->board->complete) {
        global_board_release(frozen->board);
        frozen->board = NULL;
    }
    if (frozen->board == NULL)
        gather(cluster, frozen);
}

void frozen_tick(struct cluster *cluster)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (cluster->boards.merge == NULL || now_ms < cluster->frozen.due_ms)
        return;
    cluster->frozen.due_ms = now_ms + LOOK_MS;
    const uint64_t present =
        epoch_of(hlc_from_us(cluster->now.physical_us), cluster_settings(cluster)->epoch_ms);
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++)
        look_at(cluster, system_state_hunt(cluster->system, i), present);
}

struct global_board *cluster_frozen_board(const struct cluster *cluster, uint16_t hunt,
                                          uint64_t last)
{
    const struct frozen_hunt *frozen = hunt < HUNTS_MAX ? cluster->frozen.hunts[hunt] : NULL;
    const bool there = frozen != NULL && frozen->board != NULL && frozen->last == last;
    return there ? global_board_hold(frozen->board) : cluster_board(cluster, last);
}
