#include "cluster/step/reads/gather.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/step/reads/stale_reads.h"
#include "cluster/step/state.h"

static bool is_list(const struct query *query)
{
    return query->kind == QUERY_PLAYERS || query->kind == QUERY_FINDERS ||
           query->kind == QUERY_WRONG_ANSWERS || query->kind == QUERY_PHOTOS;
}

bool gather_init(struct scatter *scatter)
{
    const uint32_t limit = scatter->request.limit;
    if (scatter->query.kind == QUERY_EVENTS) {
        scatter->events = events_new(&scatter->query);
        if (scatter->events != NULL)
            scatter->request.cursor = events_from(scatter->events);
        return scatter->events != NULL;
    }
    if (scatter->query.kind == QUERY_USAGE) {
        scatter->buffer = scatter->usage = calloc(1, sizeof *scatter->usage);
        return scatter->buffer != NULL;
    }
    if (is_list(&scatter->query)) {
        scatter->buffer = malloc(lines_bytes(limit));
        if (scatter->buffer != NULL)
            lines_init(&scatter->lines, limit, scatter->buffer);
        return scatter->buffer != NULL;
    }
    if (scatter->query.kind == QUERY_AWARDS) {
        scatter->buffer = malloc(selection_bytes(&winners_order, limit));
        scatter->winners = selection_make(&winners_order, limit, scatter->buffer);
        return scatter->buffer != NULL;
    }
    const size_t side_bytes = selection_bytes(&above_order, limit);
    scatter->buffer = malloc(2 * side_bytes);
    if (scatter->buffer == NULL)
        return false;
    scatter->above = selection_make(&above_order, limit, scatter->buffer);
    scatter->below = selection_make(&below_order, limit, (char *)scatter->buffer + side_bytes);
    return true;
}

static void add_awards(struct scatter *scatter, const struct query_reply_message *response)
{
    selection_add(&scatter->winners, response->winners, response->winner_count);
    /* Ranges do not activate a version at the same instant, so keep the highest counts. */
    for (uint32_t i = 0; i < response->treasure_count; i++) {
        const struct treasure_report *treasure = &response->treasures[i];
        uint32_t *supply = &scatter->supply[treasure->treasure];
        uint32_t *awarded = &scatter->awarded[treasure->treasure];
        *supply = treasure->supply > *supply ? treasure->supply : *supply;
        *awarded = treasure->awarded > *awarded ? treasure->awarded : *awarded;
    }
}

void gather_add(struct scatter *scatter, const struct query_reply_message *response)
{
    scatter->behind_since_ms =
        stale_reads_earlier(scatter->behind_since_ms, response->behind_since_ms);
    switch (response->kind) {
    case SCATTER_SETTLED:
        if (response->settled_next < scatter->settled_next)
            scatter->settled_next = response->settled_next;
        return;
    case SCATTER_AWARDS:
        add_awards(scatter, response);
        return;
    case SCATTER_BOARD_ENTRY:
        scatter->known = response->known;
        scatter->self = response->self;
        return;
    case SCATTER_AROUND:
        selection_add(&scatter->above, response->above, response->above_count);
        selection_add(&scatter->below, response->below, response->below_count);
        return;
    case SCATTER_PLAYERS:
    case SCATTER_FINDERS:
    case SCATTER_WRONG_ANSWERS:
    case SCATTER_PHOTOS:
        lines_merge(&scatter->lines, response);
        return;
    case SCATTER_EVENTS:
        events_merge(scatter->events, response);
        return;
    case SCATTER_USAGE:
        query_usage_add(scatter->usage, response);
        return;
    }
    UNREACHABLE();
}

/* A page's treasures run from the cursor's to the last winner's, or to the end on the last page. */
static void list_treasures(struct cluster *cluster, const struct scatter *scatter,
                           struct awards_answer *awards)
{
    const struct engine_award_position *after = &scatter->query.after;
    const uint32_t end = awards->more
                             ? awards->winners[awards->winner_count - 1].award.treasure + 1U
                             : TREASURE_NUMBERS_MAX;
    struct treasure_awards *list =
        arena_alloc(&cluster->arena, TREASURE_NUMBERS_MAX * sizeof *list);
    uint32_t winner = 0;
    for (uint32_t number = after->treasure; number < end; number++) {
        struct treasure_awards *treasure = &list[awards->treasure_count];
        *treasure = (struct treasure_awards){.treasure = (uint16_t)number,
                                             .supply = scatter->supply[number],
                                             .awarded = scatter->awarded[number],
                                             .first = winner};
        while (winner < awards->winner_count && awards->winners[winner].award.treasure == number)
            winner++;
        treasure->winners = winner - treasure->first;
        const bool listed_before = number == after->treasure && after->rank > 0;
        if (treasure->winners > 0 ||
            (!listed_before && (treasure->supply > 0 || treasure->awarded > 0)))
            awards->treasure_count++;
    }
    awards->treasures = list;
}

struct query_reply *gather_awards(struct cluster *cluster, struct scatter *scatter)
{
    struct query_reply *reply = query_new_reply(cluster, STATUS_OK);
    reply->behind_since_ms = scatter->behind_since_ms;
    struct awards_answer *awards = &reply->awards;
    const uint32_t limit = scatter->query.limit;
    const uint64_t settled_next = scatter->request.settled_next;
    awards->settled = settled_next > cluster_settings(cluster)->first_epoch;
    awards->settled_through = settled_next > 0 ? settled_next - 1 : 0;
    selection_finish(&scatter->winners);
    awards->more = scatter->winners.count > limit;
    awards->winners = scatter->winners.rows;
    awards->winner_count = awards->more ? limit : scatter->winners.count;
    list_treasures(cluster, scatter, awards);
    return reply;
}

/* Finishes a side, without the player, whose score may have changed between the two rounds. */
static uint32_t leave_out(struct selection *side, const struct player_id *player)
{
    struct neighbour *list = side->rows;
    uint32_t kept = 0;
    selection_finish(side);
    for (uint32_t i = 0; i < side->count; i++) {
        if (!player_id_equal(&list[i].entry.player, player))
            list[kept++] = list[i];
    }
    side->count = kept;
    return kept;
}

static struct around_entry rank_one(const struct scatter *scatter,
                                    const struct neighbour *neighbour)
{
    struct around_entry entry = {.entry = neighbour->entry, .name = neighbour->name};
    if (neighbour->counted)
        entry.rank = global_board_rank(scatter->view.board, scatter->query.hunt, neighbour->score,
                                       &neighbour->entry.player);
    return entry;
}

/* The ranges report no divisions, but the board has those of its top list. */
static void add_division(const struct scatter *scatter, struct around_entry *entry)
{
    const struct global_hunt *played = global_board_hunt(scatter->view.board, scatter->query.hunt);
    const struct global_entry *listed =
        played != NULL ? global_hunt_entry(played, &entry->entry.player) : NULL;
    if (listed == NULL)
        return;
    const char *division = global_entry_division(played, listed);
    if (division != NULL)
        memcpy(entry->division.text, division, strlen(division) + 1);
    entry->division_rank = listed->division_rank;
}

static uint32_t least(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

/* Centres the player. If one side is short, the other fills the page. */
static void list_around(struct cluster *cluster, struct scatter *scatter,
                        struct around_answer *around)
{
    const uint32_t limit = scatter->query.limit;
    const uint32_t above_count = leave_out(&scatter->above, &scatter->query.player);
    const uint32_t below_count = leave_out(&scatter->below, &scatter->query.player);
    const struct neighbour *higher = scatter->above.rows, *lower = scatter->below.rows;
    struct around_entry *list = arena_alloc(&cluster->arena, limit * sizeof *list);
    const uint32_t half = least(above_count, limit / 2);
    const uint32_t below = least(below_count, limit - 1 - half);
    const uint32_t above = least(above_count, limit - 1 - below);
    for (uint32_t i = above; i > 0; i--)
        list[around->count++] = rank_one(scatter, &higher[i - 1]);
    list[around->count++] = rank_one(scatter, &scatter->self);
    around->rank = list[above].rank;
    for (uint32_t i = 0; i < below; i++)
        list[around->count++] = rank_one(scatter, &lower[i]);
    CHECK(around->count <= limit);
    for (uint32_t i = 0; i < around->count; i++)
        add_division(scatter, &list[i]);
    around->entries = list;
}

struct query_reply *gather_around(struct cluster *cluster, struct scatter *scatter)
{
    struct query_reply *reply = query_new_reply(cluster, STATUS_OK);
    reply->behind_since_ms = scatter->behind_since_ms;
    struct around_answer *around = &reply->around;
    const struct board_view *view = &scatter->view;
    const struct global_hunt *played = global_board_hunt(view->board, scatter->query.hunt);
    around->epoch = view->epoch;
    around->final = cluster_board_final(cluster, view->board, scatter->query.hunt);
    around->players = played != NULL ? played->players : 0;
    if (scatter->known)
        list_around(cluster, scatter, around);
    return reply;
}

struct query_reply *gather_list(struct cluster *cluster, struct scatter *scatter)
{
    struct query_reply *reply = query_new_reply(cluster, STATUS_OK);
    const struct board_view *view = &scatter->view;
    struct lines *lines = &scatter->lines;
    reply->behind_since_ms = scatter->behind_since_ms;
    reply->list = lines_page(lines, scatter->query.limit);
    reply->list.epoch = view->epoch;
    reply->list.final = scatter->query.kind == QUERY_PLAYERS && lines->final &&
                        cluster_board_final(cluster, view->board, scatter->query.hunt);
    for (uint32_t i = 0; scatter->query.kind == QUERY_PLAYERS && i < reply->list.count; i++) {
        struct list_line *line = &lines->list[i];
        line->rank =
            global_board_rank(view->board, scatter->query.hunt, line->score, &line->player);
        line->division_rank = global_hunt_division_rank(
            global_board_hunt(view->board, scatter->query.hunt), &line->player, &line->division);
    }
    return reply;
}

struct range_set gather_missing(const struct scatter *scatter)
{
    struct range_set silent = scatter->request.ranges;
    for (uint32_t i = 0; i < scatter->sent_count; i++)
        range_set_unite(&silent, &scatter->sent[i].ranges);
    return silent;
}

struct query_reply *gather_events(struct cluster *cluster, struct scatter *scatter)
{
    struct query_reply *reply = query_new_reply(cluster, STATUS_OK);
    const struct range_set silent = gather_missing(scatter);
    reply->behind_since_ms = scatter->behind_since_ms;
    events_answer(cluster, scatter->events, &silent, &reply->events);
    return reply;
}

struct query_reply *gather_usage(struct cluster *cluster, struct scatter *scatter)
{
    /* This node may lead the system group and no range, so it always adds a response of its own. */
    struct query_reply_message own = {.kind = SCATTER_USAGE};
    query_usage_read(cluster, &own);
    query_usage_add(scatter->usage, &own);
    struct query_reply *reply = query_new_reply(cluster, STATUS_OK);
    reply->behind_since_ms = scatter->behind_since_ms;
    reply->usage = (struct usage_answer){.hunts = scatter->usage->hunts,
                                         .has_throttled = scatter->usage->has_throttled,
                                         .missing = gather_missing(scatter)};
    return reply;
}
