#include "cluster/step/reads/query_read.h"

#include "cluster/base/check.h"
#include "cluster/hunt/engine_frozen.h"
#include "cluster/step/reads/stale_reads.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/reads/query_events.h"
#include "cluster/step/reads/query_list.h"
#include "cluster/step/reads/query_merge.h"
#include "cluster/step/reads/query_usage.h"
#include "cluster/step/state.h"

/* A request, and the ranges that serve it. */
struct query_reading {
    struct cluster *cluster;
    const struct query_message *request;
    const struct range_set *ranges;
};

static const struct engine *engine_of(const struct query_reading *reading, uint32_t range)
{
    return range_state_engine(reading->cluster->range_replicas[range]->state);
}

/* Advances to the first served range at or after *range. Returns false if there is none. */
static bool next_range(const struct query_reading *reading, uint32_t *range)
{
    while (*range < reading->cluster->range_end && !range_set_has(reading->ranges, *range))
        ++*range;
    return *range < reading->cluster->range_end;
}

static uint64_t settle_next(const struct query_reading *reading, uint32_t range)
{
    return range_state_settle_next(reading->cluster->range_replicas[range]->state);
}

static void read_settled(const struct query_reading *reading, struct query_reply_message *response)
{
    response->settled_next = UINT64_MAX;
    for (uint32_t range = 0; next_range(reading, &range); range++) {
        const uint64_t next = settle_next(reading, range);
        response->settled_next = next < response->settled_next ? next : response->settled_next;
    }
}

/* --- Awards ----------------------------------------------------------------------------------- */

/* Adds the range's awards up to the requested epoch. One read suffices unless it has later ones. */
static void read_winners_of(const struct query_reading *reading, uint32_t range,
                            struct selection *winners, struct engine_award *own)
{
    const struct query_message *request = reading->request;
    struct engine_award_position after = request->after;
    uint32_t read = request->limit, good = 0;
    while (read == request->limit && good < request->limit) {
        read = engine_awards(engine_of(reading, range), request->hunt, after, own, request->limit);
        for (uint32_t i = 0; i < read; i++) {
            after = (struct engine_award_position){own[i].treasure, own[i].rank};
            if (own[i].epoch >= request->settled_next)
                continue;
            selection_add(winners, &(struct award_winner){.range = range, .award = own[i]}, 1);
            good++;
        }
    }
}

static struct selection read_winners(const struct query_reading *reading)
{
    struct arena *arena = &reading->cluster->arena;
    const uint32_t limit = reading->request->limit;
    struct selection winners = selection_alloc(&winners_order, limit, arena);
    struct engine_award *own = arena_alloc(arena, limit * sizeof *own);
    for (uint32_t range = 0; next_range(reading, &range); range++)
        read_winners_of(reading, range, &winners, own);
    selection_finish(&winners);
    return winners;
}

/* Returns a range that has settled exactly to the requested epoch, or NULL if all are past it. */
static const struct engine *find_at_epoch(const struct query_reading *reading)
{
    for (uint32_t range = 0; next_range(reading, &range); range++) {
        if (settle_next(reading, range) == reading->request->settled_next)
            return engine_of(reading, range);
    }
    return NULL;
}

/* The cluster-wide award count at the requested epoch. A range at exactly that epoch knows it.
 * Otherwise returns the highest local rank, and the requester takes the maximum. */
static uint32_t awarded_by_then(const struct query_reading *reading, const struct engine *at_epoch,
                                uint16_t treasure)
{
    const struct query_message *request = reading->request;
    uint32_t awarded = 0;
    if (request->settled_next == 0)
        return 0;
    if (at_epoch != NULL)
        return engine_awarded(at_epoch, request->hunt, treasure);
    for (uint32_t range = 0; next_range(reading, &range); range++) {
        const uint32_t own = engine_awarded_through(engine_of(reading, range), request->hunt,
                                                    treasure, request->settled_next - 1);
        awarded = own > awarded ? own : awarded;
    }
    return awarded;
}

/* If the local list is full, the page cannot extend beyond its last winner's treasure. */
static void read_treasures(const struct query_reading *reading,
                           struct query_reply_message *response)
{
    const struct query_message *request = reading->request;
    uint32_t first = 0;
    if (!next_range(reading, &first))
        return;
    const struct engine *any = engine_of(reading, first), *at_epoch = find_at_epoch(reading);
    const bool full = response->winner_count == request->limit;
    const uint32_t end = full ? response->winners[response->winner_count - 1].award.treasure + 1U
                              : TREASURE_NUMBERS_MAX;
    struct treasure_report *list = arena_alloc(&reading->cluster->arena, end * sizeof *list);
    for (uint32_t number = request->after.treasure; number < end; number++) {
        /* Counts only rise, so most treasures need no look at every range. */
        const bool awarded = engine_awarded(any, request->hunt, (uint16_t)number) > 0;
        const struct treasure_report treasure = {
            .treasure = (uint16_t)number,
            .supply = engine_supply(any, request->hunt, (uint16_t)number),
            .awarded = awarded ? awarded_by_then(reading, at_epoch, (uint16_t)number) : 0,
        };
        if (treasure.supply > 0 || treasure.awarded > 0)
            list[response->treasure_count++] = treasure;
    }
    response->treasures = list;
}

static void read_awards(const struct query_reading *reading, struct query_reply_message *response)
{
    const struct selection winners = read_winners(reading);
    struct award_winner *list = winners.rows;
    for (uint32_t i = 0; i < winners.count; i++) {
        struct award_winner *winner = &list[i];
        const struct engine *engine = engine_of(reading, winner->range);
        (void)engine_name(engine, reading->request->hunt, &winner->award.player, &winner->name);
        if (reading->request->before != 0)
            engine_award_before(engine, reading->request->hunt, reading->request->before,
                                &winner->award);
    }
    response->winners = list;
    response->winner_count = winners.count;
    read_treasures(reading, response);
}

/* --- Neighbours ------------------------------------------------------------------------------- */

/* Looks up a local player's name, and their score on the requester's board. */
static void look_up_neighbour(const struct query_reading *reading, struct neighbour *neighbour)
{
    const struct query_message *request = reading->request;
    const struct engine *engine = engine_of(reading, neighbour->entry.range);
    const struct player_id *player = &neighbour->entry.player;
    neighbour->counted = engine_known_before(engine, request->hunt, player, request->before);
    neighbour->score = engine_score_before(engine, request->hunt, player, request->before);
    (void)engine_name(engine, request->hunt, player, &neighbour->name);
}

static void read_board_entry(const struct query_reading *reading,
                             struct query_reply_message *response)
{
    for (uint32_t range = 0; next_range(reading, &range) && !response->known; range++)
        response->known = engine_board_entry(engine_of(reading, range), reading->request->hunt,
                                             &reading->request->player, &response->self.entry);
    if (response->known)
        look_up_neighbour(reading, &response->self);
}

static void add_side(struct selection *side, const struct board_entry *entries, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        selection_add(side, &(struct neighbour){.entry = entries[i]}, 1);
}

/* A side needs more than half of the page only if the other is short. One more is kept because the
 * player is among their own neighbours if their score changed between the two rounds. */
static void trim_side(struct selection *side, uint32_t other_count)
{
    const uint32_t half = side->capacity / 2, rest = side->capacity - other_count;
    const uint32_t needed = (rest > half ? rest : half) + 1;
    side->count = side->count < needed ? side->count : needed;
}

static void finish_side(const struct query_reading *reading, const struct selection *side,
                        const struct neighbour **ret_list, uint32_t *ret_count)
{
    struct neighbour *list = side->rows;
    for (uint32_t i = 0; i < side->count; i++)
        look_up_neighbour(reading, &list[i]);
    *ret_list = list;
    *ret_count = side->count;
}

static void read_around(const struct query_reading *reading, struct query_reply_message *response)
{
    struct arena *arena = &reading->cluster->arena;
    const uint32_t limit = reading->request->limit;
    struct selection above = selection_alloc(&above_order, limit, arena);
    struct selection below = selection_alloc(&below_order, limit, arena);
    struct engine_neighbours own = {.limit = limit};
    own.above = arena_alloc(arena, limit * sizeof *own.above);
    own.below = arena_alloc(arena, limit * sizeof *own.below);
    for (uint32_t range = 0; next_range(reading, &range); range++) {
        engine_neighbours(engine_of(reading, range), reading->request->hunt,
                          &reading->request->centre, &own);
        add_side(&above, own.above, own.above_count);
        add_side(&below, own.below, own.below_count);
    }
    selection_finish(&above);
    selection_finish(&below);
    const uint32_t above_count = above.count;
    trim_side(&above, below.count);
    trim_side(&below, above_count);
    CHECK(above.count + below.count <= NEIGHBOURS_MAX);
    finish_side(reading, &above, &response->above, &response->above_count);
    finish_side(reading, &below, &response->below, &response->below_count);
}

/* --- Dispatch --------------------------------------------------------------------------------- */

/* Returns false if the range lags behind the request: a partitioned former leader may lack a
 * settlement or the end of the board's epoch. Without a leader no other node could serve it, so a
 * replica responds with what it has. */
static bool is_caught_up(const struct cluster *cluster, const struct query_message *request,
                         uint32_t range)
{
    const struct range_state *state = cluster->range_replicas[range]->state;
    switch (request->kind) {
    case SCATTER_SETTLED:
    case SCATTER_USAGE:
        return true;
    case SCATTER_AWARDS:
        return range_state_settle_next(state) >= request->settled_next;
    case SCATTER_BOARD_ENTRY:
    case SCATTER_AROUND:
    case SCATTER_PLAYERS:
    case SCATTER_FINDERS:
    case SCATTER_WRONG_ANSWERS:
    case SCATTER_PHOTOS:
    case SCATTER_EVENTS:
        return cluster_behind_since_ms(cluster, range) != 0 ||
               epoch_start(range_state_open_epoch(state), cluster_settings(cluster)->epoch_ms) >=
                   request->before;
    }
    UNREACHABLE();
}

/* A sender that missed a hunt's deletion must not mistake an empty result for that of a new hunt
 * with the same id, so such a range is left out of the response. */
static bool is_of_ended_hunt(const struct range_replica *local, const struct query_message *request)
{
    return request->kind != SCATTER_SETTLED && request->kind != SCATTER_USAGE &&
           !request->every_hunt && range_state_hunt_ended(local->state, request->hunt);
}

/* A follower serves stale reads of a leaderless range, and always events, because their response
 * says how far it has applied. */
static bool can_serve(const struct cluster *cluster, const struct query_message *request,
                      uint32_t range)
{
    const struct range_replica *local = cluster_range_replica(cluster, range);
    const bool reads =
        cluster_range_readable(cluster, range) &&
        (request->kind == SCATTER_EVENTS || cluster_behind_since_ms(cluster, range) != 0 ||
         cluster_serves(cluster, range));
    return reads && !is_of_ended_hunt(local, request) && is_caught_up(cluster, request, range);
}

void query_read(struct cluster *cluster, const struct query_message *request,
                struct query_reply_message *ret_response)
{
    CHECK(request->limit >= 1);
    CHECK(request->limit <= SCATTER_LIMIT_MAX);
    *ret_response = (struct query_reply_message){.number = request->number, .kind = request->kind};
    const struct query_reading reading = {
        .cluster = cluster, .request = request, .ranges = &ret_response->ranges};
    for (uint32_t range = 0; range < cluster->range_end; range++) {
        if (!range_set_has(&request->ranges, range) || !can_serve(cluster, request, range))
            continue;
        range_set_add(&ret_response->ranges, range);
        ret_response->behind_since_ms = stale_reads_earlier(
            ret_response->behind_since_ms, cluster_behind_since_ms(cluster, range));
    }
    switch (request->kind) {
    case SCATTER_SETTLED:
        read_settled(&reading, ret_response);
        return;
    case SCATTER_AWARDS:
        read_awards(&reading, ret_response);
        return;
    case SCATTER_BOARD_ENTRY:
        read_board_entry(&reading, ret_response);
        return;
    case SCATTER_AROUND:
        read_around(&reading, ret_response);
        return;
    case SCATTER_PLAYERS:
    case SCATTER_FINDERS:
    case SCATTER_WRONG_ANSWERS:
    case SCATTER_PHOTOS:
        query_list_read(cluster, request, ret_response);
        return;
    case SCATTER_EVENTS:
        query_events_read(cluster, request, ret_response);
        return;
    case SCATTER_USAGE:
        query_usage_read(cluster, ret_response);
        return;
    }
    UNREACHABLE();
}
