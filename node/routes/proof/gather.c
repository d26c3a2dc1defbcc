#include "node/routes/proof/gather.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "node/base/loop.h"
#include "node/routes/request/reply.h"

/* Retry interval and limit for a lagging replica. */
#define AGAIN_US  UINT64_C(50000)
#define AGAIN_MAX 60

static void end(struct proof_gather *gather, enum gather_fault fault)
{
    gather->fault = fault;
    gather->done(gather->context);
}

/* --- Entries ---------------------------------------------------------------------------------- */

static bool is_full(const struct proof_gather *gather)
{
    return gather->reach.lines + gather->count >= PROOF_LINES_MAX;
}

static void end_without_capacity(struct proof_gather *gather)
{
    end(gather, is_full(gather) ? GATHER_TOO_LONG : GATHER_NO_MEMORY);
}

/* Returns false if the list is full or if out of memory. */
static bool add_entry(struct proof_gather *gather, const struct proof_entry *entry)
{
    if (is_full(gather))
        return false;
    if (gather->count == gather->capacity) {
        const uint32_t capacity = 2 * gather->capacity + 256;
        struct proof_entry *more = reallocarray(gather->entries, capacity, sizeof *more);
        if (more == NULL)
            return false;
        gather->entries = more;
        gather->capacity = capacity;
    }
    gather->entries[gather->count++] = *entry;
    return true;
}

static bool add_winner(struct proof_gather *gather, const struct hunt *hunt,
                       const struct award_winner *winner)
{
    const struct engine_award *award = &winner->award;
    struct proof_entry entry = {
        .treasure = award->treasure,
        .open = !award->tagged,
        .line = {.word = PROOF_WON,
                 .treasure = hunt->names.names[award->treasure],
                 .rank = award->rank,
                 .epoch = award->epoch,
                 .hlc = award->hlc,
                 .range = winner->range,
                 .log_index = award->log_index,
                 .uncertainty_us = award->uncertainty_us,
                 .seq = award->seq},
    };
    memcpy(entry.line.tag, award->tagged ? award->tag.bytes : award->player.bytes,
           sizeof entry.line.tag);
    return add_entry(gather, &entry);
}

static bool add_void(struct proof_gather *gather, const struct hunt_event *event)
{
    return add_entry(gather, &(struct proof_entry){
                                 .treasure = event->treasure,
                                 .claim_hlc = event->claim_hlc,
                                 .line = {.word = PROOF_VOID,
                                          .epoch = event->epoch,
                                          .hlc = event->hlc,
                                          .range = event->range,
                                          .log_index = event->log_index},
                             });
}

/* --- Voids */

/* Skips the epochs before the first award, which cannot contain a relevant void. */
static void skip_to_first_award(struct proof_gather *gather, uint32_t epoch_ms)
{
    uint64_t first = UINT64_MAX;
    for (uint32_t i = 0; i < gather->won; i++) {
        const uint64_t epoch = gather->entries[i].line.epoch;
        first = epoch < first ? epoch : first;
    }
    for (uint32_t range = 0; range < RANGES_MAX; range++)
        gather->reach.events.through[range] = epoch_start(first, epoch_ms) - 1;
}

/* All ranges have settled these epochs, so their logs contain every void up to that point. */
static void query_voids(struct proof_gather *gather)
{
    const uint32_t epoch_ms = cluster_settings(node_cluster(gather->node))->epoch_ms;
    if (gather->reach.lines == 0)
        skip_to_first_award(gather, epoch_ms);
    gather->query = (struct query){
        .kind = QUERY_EVENTS,
        .hunt = gather->query.hunt,
        .limit = QUERY_LIMIT_MAX,
        .before = epoch_start(gather->reach.next_epoch, epoch_ms),
        .types = UINT32_C(1) << HUNT_EVENT_VOIDED,
        .cursor = &gather->reach.events,
    };
    loop_timer_now(gather->next);
}

/* Events are read from any replica, and a lagging one may lack some voids. Wait for it, or this
 * node would sign a list that differs from the other nodes' lists. */
static void wait_for_replica(struct proof_gather *gather)
{
    if (gather->again++ < AGAIN_MAX)
        loop_timer_after(gather->next, AGAIN_US);
    else
        end(gather, GATHER_LAGGING);
}

static void collect_events(struct proof_gather *gather, const struct events_answer *events)
{
    for (uint32_t i = 0; i < events->count; i++) {
        if (!add_void(gather, &events->list[i])) {
            end_without_capacity(gather);
            return;
        }
    }
    gather->reach.events = *events->cursor;
    if (events->more)
        loop_timer_now(gather->next);
    else if (!range_set_empty(&events->silent))
        end(gather, GATHER_SILENT);
    else if (events->complete + 1 < gather->query.before)
        wait_for_replica(gather);
    else
        end(gather, GATHERED);
}

/* --- Awards */

/* The ranges can be ahead of this node's view of the system group. */
static bool can_name_all(const struct hunt *hunt, const struct awards_answer *awards)
{
    for (uint32_t i = 0; i < awards->winner_count; i++) {
        if (awards->winners[i].award.treasure >= hunt->names.count)
            return false;
    }
    return true;
}

static bool add_winners(struct proof_gather *gather, const struct hunt *hunt,
                        const struct awards_answer *awards)
{
    for (uint32_t i = 0; i < awards->winner_count; i++) {
        const struct award_winner *winner = &awards->winners[i];
        if (winner->award.rank > gather->reach.last_ranks[winner->award.treasure] &&
            !add_winner(gather, hunt, winner))
            return false;
    }
    return true;
}

/* Requests the next page for the same epoch, skipping the known ranks of the last treasure. */
static void query_more(struct proof_gather *gather, const struct awards_answer *awards)
{
    const struct engine_award *last = &awards->winners[awards->winner_count - 1].award;
    const uint32_t known = gather->reach.last_ranks[last->treasure];
    gather->query.pinned = true;
    gather->query.epoch = awards->settled_through;
    gather->query.after =
        (struct engine_award_position){last->treasure, known > last->rank ? known : last->rank};
    loop_timer_now(gather->next);
}

static void know_all_winners(struct proof_gather *gather, uint64_t through)
{
    gather->won = gather->count;
    gather->reach.next_epoch = through + 1;
    for (uint32_t i = 0; i < gather->won; i++) {
        const struct proof_entry *entry = &gather->entries[i];
        uint32_t *last_rank = &gather->reach.last_ranks[entry->treasure];
        *last_rank = entry->line.rank > *last_rank ? entry->line.rank : *last_rank;
    }
    /* Without awards there are no voids. A recovered cluster can have awards before it has settled
     * an epoch of its own. */
    if (gather->won + gather->reach.lines > 0)
        query_voids(gather);
    else
        end(gather, GATHERED);
}

static void collect_awards(struct proof_gather *gather, const struct hunt *hunt,
                           const struct awards_answer *awards)
{
    if (awards->settled_through < gather->reach.next_epoch)
        end(gather, GATHERED); /* nothing new */
    else if (!can_name_all(hunt, awards))
        end(gather, GATHER_UNNAMED);
    else if (!add_winners(gather, hunt, awards))
        end_without_capacity(gather);
    else if (awards->more)
        query_more(gather, awards);
    else
        know_all_winners(gather, awards->settled_through);
}

/* --- Querying */

static void handle_page(void *context, const struct query_reply *reply)
{
    struct proof_gather *gather = context;
    const struct cluster *cluster = node_cluster(gather->node);
    const struct hunt *hunt = system_state_hunt(cluster_system(cluster), gather->query.hunt);
    gather->reply = reply;
    if (reply->status != STATUS_OK || hunt == NULL)
        end(gather, GATHER_UNANSWERED);
    else if (gather->query.kind == QUERY_AWARDS)
        collect_awards(gather, hunt, &reply->awards);
    else
        collect_events(gather, &reply->events);
}

static void send_query(void *context)
{
    struct proof_gather *gather = context;
    node_query(gather->node, &gather->query, handle_page, gather);
}

struct proof_gather *proof_gather_new(struct node *node, uint16_t hunt,
                                      const struct proof_reach *reach, void (*done)(void *context),
                                      void *context)
{
    struct proof_gather *gather = calloc(1, sizeof *gather);
    if (gather == NULL)
        return NULL;
    gather->next = loop_timer_new(node_base(node), LOOP_REQUESTS, send_query, gather);
    if (gather->next == NULL) {
        free(gather);
        return NULL;
    }
    gather->node = node;
    gather->done = done;
    gather->context = context;
    gather->reach = *reach;
    gather->query = (struct query){.kind = QUERY_AWARDS,
                                   .hunt = hunt,
                                   .limit = QUERY_LIMIT_MAX,
                                   .after = {.rank = reach->last_ranks[0]}};
    return gather;
}

void proof_gather_begin(struct proof_gather *gather, bool frozen, uint64_t epoch)
{
    gather->query.pinned = frozen;
    gather->query.epoch = epoch;
    loop_timer_now(gather->next);
}

void proof_gather_free(struct proof_gather *gather)
{
    if (gather == NULL)
        return;
    loop_event_free(gather->next);
    free(gather->entries);
    free(gather);
}

void proof_gather_refuse_too_long(struct http_request *request)
{
    char detail[160];
    (void)snprintf(detail, sizeof detail,
                   "the signed list would exceed the limit of %" PRIu32
                   " lines; read the hunt's awards page by page instead",
                   PROOF_LINES_MAX);
    routes_refuse(request, 422, "list_too_long", NULL, detail);
}

void proof_gather_refuse(const struct proof_gather *gather, struct http_request *request)
{
    switch (gather->fault) {
    case GATHER_UNANSWERED:
        routes_refuse_unanswered(request, gather->reply);
        return;
    case GATHER_SILENT:
        routes_refuse_leaderless(request);
        return;
    case GATHER_UNNAMED:
        routes_refuse(request, 503, "not_ready", NULL,
                      "this node has not received the hunt's latest version yet; retry shortly");
        return;
    case GATHER_LAGGING:
        routes_refuse(request, 503, "not_ready", NULL,
                      "a replica is lagging and may lack some voids; retry shortly");
        return;
    case GATHER_TOO_LONG:
        proof_gather_refuse_too_long(request);
        return;
    case GATHER_NO_MEMORY:
        routes_refuse_memory(request);
        return;
    case GATHERED:
        break;
    }
    UNREACHABLE();
}
