/* Questions to all ranges at once: who won the limited treasures, who stands near a player, who
 * plays, and who claimed a treasure. No node needs to hold all ranges: whoever is asked puts the
 * answer together from what their leaders say, each node in one message for all that it leads.
 *
 *   AWARDS   how far have you settled? -- the least of all --> who has won by then? --> answer
 *   AROUND   where does he stand?      ------ his place -----> who is nearest to it? --> answer
 *   PLAYERS, FINDERS                   ----- one question ---> who comes next? -------> answer
 *   EVENTS                             ----- one question ---> what has happened? ----> answer
 *
 * So awards are of one settled epoch, which each later leader of a range has settled too. Ranks are
 * of one board, the asker's newest complete one; leaders say what it counts their players with.
 *
 * Each arrow waits until every range has spoken, once. A range whose leader does not answer, or
 * does not lead any more, is asked for again; after HOLD_MS the question fails, and names it. Only
 * events are told without it. */
#include "cluster/step/reads/scatter.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/step/reads/stale_reads.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/requests/leaders.h"
#include "cluster/step/requests/leader_retry.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/reads/query.h"
#include "cluster/step/reads/query_events.h"
#include "cluster/step/reads/query_list.h"
#include "cluster/step/reads/query_merge.h"
#include "cluster/step/reads/query_read.h"
#include "cluster/step/state.h"

/* Each holds up to 500 KB. */
#define SCATTERS_MAX 256

/* What one node was asked for, and has not answered. */
struct asked {
    uint64_t node, number;
    uint64_t sent_ms;
    struct range_set ranges;
};

struct scatter {
    struct scatter *next;
    struct query query;
    uint64_t deadline_ms;
    uint64_t not_before_ms;   /* is anybody asked again */
    struct board_view view;   /* AROUND, PLAYERS; FINDERS: where there are some */
    struct query_message ask; /* what is being asked; `ranges`: of whom nobody is yet */
    uint32_t asked_count;
    struct asked asked[NODES_MAX];

    /* What they have said. */
    uint64_t behind_since_ms;
    uint64_t settled_next;
    bool known;
    struct neighbour self;
    struct merged_winners winners;
    struct neighbours above, below;
    struct lines lines;
    struct events *events;
    uint32_t supply[TREASURE_NUMBERS_MAX], awarded[TREASURE_NUMBERS_MAX];
    void *buffer; /* of the lists */
};

/* --- Whether, and whom to ask ----------------------------------------------------------------- */

bool cluster_settled(const struct cluster *cluster, uint64_t *ret_epoch)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL)
        return false;
    uint64_t next = UINT64_MAX;
    for (uint32_t range = 0; range < settings->ranges; range++) {
        const struct range_replica *local = cluster_range_replica(cluster, range);
        /* Of those that are elsewhere it is known how far all have come. */
        const bool here = local != NULL && local->state != NULL;
        const uint64_t own =
            here ? range_state_settle_next(local->state) : cluster->settling.all_settled_next;
        next = own < next ? own : next;
    }
    if (next <= settings->first_epoch)
        return false;
    *ret_epoch = next - 1;
    return true;
}

static bool reads_all(const struct cluster *cluster)
{
    const struct settings *settings = cluster_settings(cluster);
    for (uint32_t range = 0; settings != NULL && range < settings->ranges; range++) {
        if (!query_reads(cluster, range))
            return false;
    }
    return settings != NULL;
}

static bool is_placed_whole(const struct placement *placement, uint64_t node)
{
    uint64_t number;
    for (uint32_t place = 0; place + 1 < placement->group_count; place++) {
        if (!placement_find(placement, place, node, &number))
            return false;
    }
    return true;
}

uint64_t cluster_whole_node(const struct cluster *cluster, uint64_t but)
{
    if (cluster_settings(cluster) == NULL)
        return 0;
    const bool all_can = cluster_level(cluster) >= LEVEL_SCATTER;
    if ((all_can && cluster->started) || reads_all(cluster))
        return cluster->config.node;
    const struct placement *placement = system_state_placement(cluster->system);
    uint64_t last = 0;
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++) {
        const uint64_t node = system_state_member(cluster->system, i)->id;
        if (node == cluster->config.node || membership_gone(cluster, node) ||
            !(all_can || is_placed_whole(placement, node)))
            continue;
        if (node != but)
            return node;
        last = node;
    }
    return last;
}

/* --- What a question holds -------------------------------------------------------------------- */

static void free_scatter(struct scatter *scatter)
{
    if (scatter->view.board != NULL)
        query_board_view_close(&scatter->view);
    events_free(scatter->events);
    free(scatter->buffer);
    free(scatter);
}

static void free_list(struct scatter **list)
{
    while (*list != NULL) {
        struct scatter *scatter = *list;
        *list = scatter->next;
        free_scatter(scatter);
    }
}

void scatter_turn_end(struct cluster *cluster)
{
    free_list(&cluster->scatters.ended);
}

void scatter_free(struct cluster *cluster)
{
    free_list(&cluster->scatters.ended);
    free_list(&cluster->scatters.open);
}

/* Answers, which may point into the question: it goes with the turn. */
static void end_scatter(struct cluster *cluster, struct scatter *scatter,
                        const struct query_reply *reply)
{
    struct scatters *scatters = &cluster->scatters;
    struct scatter **link = &scatters->open;
    while (*link != scatter)
        link = &(*link)->next;
    *link = scatter->next;
    scatter->next = scatters->ended;
    scatters->ended = scatter;
    scatters->count--;
    query_answer(cluster, scatter->query.token, reply);
}

static void refuse(struct cluster *cluster, struct scatter *scatter, enum status status)
{
    end_scatter(cluster, scatter, query_new_reply(cluster, status));
}

static bool is_list(const struct query *query)
{
    return query->kind == QUERY_PLAYERS || query->kind == QUERY_FINDERS;
}

/* Room for the lists, which are of one kind. False: no memory. */
static bool ensure_capacity(struct scatter *scatter)
{
    const uint32_t limit = scatter->ask.limit;
    if (scatter->query.kind == QUERY_EVENTS) {
        scatter->events = events_new(&scatter->query);
        if (scatter->events != NULL)
            scatter->ask.told = events_from(scatter->events);
        return scatter->events != NULL;
    }
    if (is_list(&scatter->query)) {
        scatter->buffer = malloc(lines_bytes(limit));
        if (scatter->buffer != NULL)
            lines_init(&scatter->lines, limit, scatter->buffer);
        return scatter->buffer != NULL;
    }
    const size_t winners = 2 * limit * sizeof(struct award_winner);
    const size_t neighbours = 4 * limit * sizeof(struct neighbour);
    scatter->buffer = malloc(scatter->query.kind == QUERY_AWARDS ? winners : neighbours);
    if (scatter->buffer == NULL)
        return false;
    struct award_winner *list = scatter->buffer;
    struct neighbour *side = scatter->buffer;
    if (scatter->query.kind == QUERY_AWARDS) {
        scatter->winners =
            (struct merged_winners){.capacity = limit, .list = list, .spare = list + limit};
        return true;
    }
    scatter->above =
        (struct neighbours){.above = true, .capacity = limit, .list = side, .spare = side + limit};
    scatter->below =
        (struct neighbours){.capacity = limit, .list = side + 2 * limit, .spare = side + 3 * limit};
    return true;
}

/* --- What they say ---------------------------------------------------------------------------- */

static void take_awards(struct scatter *scatter, const struct query_reply_message *told)
{
    winners_merge(&scatter->winners, told->winners, told->winner_count);
    /* A version becomes active everywhere in the same epoch, which ranges open within a moment. */
    for (uint32_t i = 0; i < told->treasure_count; i++) {
        const struct treasure_report *treasure = &told->treasures[i];
        uint32_t *supply = &scatter->supply[treasure->treasure];
        uint32_t *awarded = &scatter->awarded[treasure->treasure];
        *supply = treasure->supply > *supply ? treasure->supply : *supply;
        *awarded = treasure->awarded > *awarded ? treasure->awarded : *awarded;
    }
}

static void take(struct scatter *scatter, const struct query_reply_message *told)
{
    scatter->behind_since_ms = stale_reads_earlier(scatter->behind_since_ms, told->behind_since_ms);
    switch (told->kind) {
    case ASK_SETTLED:
        if (told->settled_next < scatter->settled_next)
            scatter->settled_next = told->settled_next;
        return;
    case ASK_AWARDS:
        take_awards(scatter, told);
        return;
    case ASK_PLACE:
        scatter->known = told->known;
        scatter->self = told->self;
        return;
    case ASK_AROUND:
        neighbours_merge(&scatter->above, told->above, told->above_count);
        neighbours_merge(&scatter->below, told->below, told->below_count);
        return;
    case ASK_PLAYERS:
    case ASK_FINDERS:
        lines_take(&scatter->lines, told);
        return;
    case ASK_EVENTS:
        events_take(scatter->events, told);
        return;
    }
    UNREACHABLE();
}

/* --- Asking ----------------------------------------------------------------------------------- */

/* Of a node that leads nothing of what was asked for there is nothing to read. */
static void read_here(struct cluster *cluster, struct scatter *scatter)
{
    struct query_reply_message told;
    query_read(cluster, &scatter->ask, &told);
    if (range_set_empty(&told.ranges))
        return;
    range_set_remove(&scatter->ask.ranges, &told.ranges);
    take(scatter, &told);
}

/* Where to note that the node is asked for one more range now; NULL: no place is left. */
static struct asked *find_asked(struct scatter *scatter, uint32_t first, uint64_t node)
{
    for (uint32_t i = first; i < scatter->asked_count; i++) {
        if (scatter->asked[i].node == node)
            return &scatter->asked[i];
    }
    if (scatter->asked_count == NODES_MAX)
        return NULL;
    struct asked *asked = &scatter->asked[scatter->asked_count++];
    *asked = (struct asked){.node = node};
    return asked;
}

/* An answer to an earlier start of this node finds nobody. */
static uint64_t next_number(struct cluster *cluster)
{
    return cluster->config.self.boot << 32 | ++cluster->scatters.last_number;
}

static void send_asked(struct cluster *cluster, const struct scatter *scatter, struct asked *asked)
{
    struct query_message *ask = arena_take(&cluster->arena, sizeof *ask);
    asked->number = next_number(cluster);
    *ask = scatter->ask;
    ask->number = asked->number;
    ask->ranges = asked->ranges;
    asked->sent_ms = cluster_now_ms(cluster);
    cluster_send(cluster, asked->node, &(struct message){.kind = MESSAGE_QUERY, .ask = ask});
}

/* The ranges' leaders, each once for all of its ranges. */
static void ask_others(struct cluster *cluster, struct scatter *scatter)
{
    const uint32_t first = scatter->asked_count;
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    scatter->not_before_ms = cluster_now_ms(cluster) + LEADERS_TURN_MS;
    if (!effects_capacity(cluster->effects, GROUP_EFFECTS_MAX + NODES_MAX))
        return;
    for (uint32_t range = 0; range < ranges; range++) {
        if (!range_set_has(&scatter->ask.ranges, range))
            continue;
        const uint64_t leader = leader_retry_peer(cluster, range);
        if (leader == 0)
            continue;
        struct asked *asked = find_asked(scatter, first, leader);
        if (asked == NULL)
            break; /* the rest with a later tick */
        range_set_add(&asked->ranges, range);
        range_set_drop(&scatter->ask.ranges, range);
    }
    for (uint32_t i = first; i < scatter->asked_count; i++)
        send_asked(cluster, scatter, &scatter->asked[i]);
}

/* Whoever was asked leads these no more, or is silent. */
static void take_back(struct cluster *cluster, struct scatter *scatter,
                      const struct range_set *ranges, uint64_t node)
{
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        if (range_set_has(ranges, range))
            router_forget(&cluster->router, range, node);
    }
    range_set_unite(&scatter->ask.ranges, ranges);
}

static void drop_asked(struct scatter *scatter, struct asked *asked)
{
    *asked = scatter->asked[--scatter->asked_count];
}

/* --- From one thing to the next --------------------------------------------------------------- */

static void begin(struct cluster *cluster, struct scatter *scatter, enum ask_kind kind)
{
    scatter->ask.kind = kind;
    if (kind == ASK_PLACE) {
        const uint32_t ranges = cluster_settings(cluster)->ranges;
        range_set_add(&scatter->ask.ranges, hash_range(hash_player(&scatter->ask.player), ranges));
        return;
    }
    for (uint32_t range = 0; range < cluster_settings(cluster)->ranges; range++)
        range_set_add(&scatter->ask.ranges, range);
}

/* The treasures of a page reach from the one it goes on after to the one of its last winner, on the
 * last page to the end. */
static void list_treasures(struct cluster *cluster, const struct scatter *scatter,
                           struct awards_answer *awards)
{
    const struct engine_award_position *after = &scatter->query.after;
    const uint32_t end = awards->more
                             ? awards->winners[awards->winner_count - 1].award.treasure + 1U
                             : TREASURE_NUMBERS_MAX;
    struct treasure_awards *list = arena_take(&cluster->arena, TREASURE_NUMBERS_MAX * sizeof *list);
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
        const bool told_before = number == after->treasure && after->place > 0;
        if (treasure->winners > 0 ||
            (!told_before && (treasure->supply > 0 || treasure->awarded > 0)))
            awards->treasure_count++;
    }
    awards->treasures = list;
}

static void answer_awards(struct cluster *cluster, struct scatter *scatter)
{
    struct query_reply *reply = query_new_reply(cluster, STATUS_OK);
    reply->behind_since_ms = scatter->behind_since_ms;
    struct awards_answer *awards = &reply->awards;
    const uint32_t limit = scatter->query.limit;
    const uint64_t settled_next = scatter->ask.settled_next;
    awards->settled = settled_next > cluster_settings(cluster)->first_epoch;
    awards->settled_through = settled_next > 0 ? settled_next - 1 : 0;
    awards->more = scatter->winners.count > limit;
    awards->winners = scatter->winners.list;
    awards->winner_count = awards->more ? limit : scatter->winners.count;
    list_treasures(cluster, scatter, awards);
    end_scatter(cluster, scatter, reply);
}

/* As of which epoch: a pinned one, if that is settled, else the last. What is before the first one
 * is settled, too: a recovered cluster has awards from there. False: it was refused. */
static bool choose_epoch(struct cluster *cluster, struct scatter *scatter)
{
    const struct query *query = &scatter->query;
    if (query->pinned && query->epoch >= scatter->settled_next) {
        refuse(cluster, scatter, STATUS_NOT_FOUND);
        return false;
    }
    scatter->ask.settled_next = query->pinned ? query->epoch + 1 : scatter->settled_next;
    return true;
}

/* Who was near may have moved, and he himself too since his place was asked for. */
static uint32_t leave_out(struct neighbours *side, const struct player_id *player)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < side->count; i++) {
        if (!player_id_equal(&side->list[i].entry.player, player))
            side->list[kept++] = side->list[i];
    }
    side->count = kept;
    return kept;
}

static struct around_entry rank_one(const struct scatter *scatter,
                                    const struct neighbour *neighbour)
{
    struct around_entry entry = {.entry = neighbour->entry};
    if (neighbour->counted)
        entry.rank = global_board_rank(scatter->view.board, scatter->query.hunt, neighbour->score,
                                       &neighbour->entry.player);
    return entry;
}

static uint32_t least(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

/* Himself in the middle; what one side has not, the other fills. */
static void list_around(struct cluster *cluster, struct scatter *scatter,
                        struct around_answer *around)
{
    const uint32_t limit = scatter->query.limit;
    const uint32_t above_count = leave_out(&scatter->above, &scatter->query.player);
    const uint32_t below_count = leave_out(&scatter->below, &scatter->query.player);
    struct around_entry *list = arena_take(&cluster->arena, limit * sizeof *list);
    const uint32_t half = least(above_count, limit / 2);
    const uint32_t below = least(below_count, limit - 1 - half);
    const uint32_t above = least(above_count, limit - 1 - below);
    for (uint32_t i = above; i > 0; i--)
        list[around->count++] = rank_one(scatter, &scatter->above.list[i - 1]);
    list[around->count++] = rank_one(scatter, &scatter->self);
    around->rank = list[above].rank;
    for (uint32_t i = 0; i < below; i++)
        list[around->count++] = rank_one(scatter, &scatter->below.list[i]);
    CHECK(around->count <= limit);
    around->entries = list;
}

static void answer_around(struct cluster *cluster, struct scatter *scatter)
{
    struct query_reply *reply = query_new_reply(cluster, STATUS_OK);
    reply->behind_since_ms = scatter->behind_since_ms;
    struct around_answer *around = &reply->around;
    const struct board_view *view = &scatter->view;
    const struct global_hunt *played = global_board_hunt(view->board, scatter->query.hunt);
    around->epoch = view->epoch;
    around->players = played != NULL ? played->players : 0;
    if (scatter->known)
        list_around(cluster, scatter, around);
    end_scatter(cluster, scatter, reply);
}

static void answer_list(struct cluster *cluster, struct scatter *scatter)
{
    struct query_reply *reply = query_new_reply(cluster, STATUS_OK);
    const struct board_view *view = &scatter->view;
    struct lines *lines = &scatter->lines;
    reply->behind_since_ms = scatter->behind_since_ms;
    reply->list = lines_page(lines, scatter->query.limit);
    reply->list.epoch = view->epoch;
    for (uint32_t i = 0; scatter->query.kind == QUERY_PLAYERS && i < reply->list.count; i++) {
        struct list_line *line = &lines->list[i];
        line->rank =
            global_board_rank(view->board, scatter->query.hunt, line->score, &line->player);
    }
    end_scatter(cluster, scatter, reply);
}

static struct range_set silent_ranges(const struct scatter *scatter)
{
    struct range_set silent = scatter->ask.ranges;
    for (uint32_t i = 0; i < scatter->asked_count; i++)
        range_set_unite(&silent, &scatter->asked[i].ranges);
    return silent;
}

static void answer_events(struct cluster *cluster, struct scatter *scatter)
{
    struct query_reply *reply = query_new_reply(cluster, STATUS_OK);
    const struct range_set silent = silent_ranges(scatter);
    reply->behind_since_ms = scatter->behind_since_ms;
    events_answer(cluster, scatter->events, &silent, &reply->events);
    end_scatter(cluster, scatter, reply);
}

/* All ranges have spoken. False: that was the answer, and the question has ended. */
static bool next(struct cluster *cluster, struct scatter *scatter)
{
    switch (scatter->ask.kind) {
    case ASK_SETTLED:
        if (!choose_epoch(cluster, scatter))
            return false;
        begin(cluster, scatter, ASK_AWARDS);
        return true;
    case ASK_AWARDS:
        answer_awards(cluster, scatter);
        return false;
    case ASK_PLACE:
        if (scatter->known) {
            scatter->ask.place = scatter->self.entry;
            begin(cluster, scatter, ASK_AROUND);
            return true;
        }
        answer_around(cluster, scatter);
        return false;
    case ASK_AROUND:
        answer_around(cluster, scatter);
        return false;
    case ASK_PLAYERS:
    case ASK_FINDERS:
        answer_list(cluster, scatter);
        return false;
    case ASK_EVENTS:
        answer_events(cluster, scatter);
        return false;
    }
    UNREACHABLE();
}

static bool is_answered(const struct scatter *scatter)
{
    return scatter->asked_count == 0 && range_set_empty(&scatter->ask.ranges);
}

/* Asks for what nobody has been asked for, and goes on as far as the answers are there. */
static void go_on(struct cluster *cluster, struct scatter *scatter)
{
    do {
        if (!range_set_empty(&scatter->ask.ranges))
            read_here(cluster, scatter);
        if (!range_set_empty(&scatter->ask.ranges))
            ask_others(cluster, scatter);
    } while (is_answered(scatter) && next(cluster, scatter));
}

/* --- Events ----------------------------------------------------------------------------------- */

/* The board that an answer goes by. False: there is none, and it needs one. */
static bool open_view(const struct cluster *cluster, const struct query *query,
                      struct board_view *ret_view)
{
    if (query->kind == QUERY_AWARDS)
        return true;
    if (query->kind == QUERY_PLAYERS && query->pinned &&
        query_board_view_open_at(cluster, query->epoch, ret_view))
        return true;
    return query_board_view_open(cluster, ret_view) || query->kind == QUERY_FINDERS ||
           query->kind == QUERY_EVENTS;
}

static enum status open_scatter(struct cluster *cluster, const struct query *query,
                                struct scatter **ret_scatter)
{
    struct scatters *scatters = &cluster->scatters;
    struct board_view view = {0};
    if (scatters->count == caps_or(cluster->config.caps.queries, SCATTERS_MAX))
        return STATUS_FULL;
    if (!open_view(cluster, query, &view))
        return STATUS_NOT_FOUND;
    struct scatter *scatter = calloc(1, sizeof *scatter);
    if (scatter != NULL) {
        scatter->query = *query;
        scatter->view = view;
        scatter->ask = (struct query_message){.hunt = query->hunt,
                                              .limit = query->limit,
                                              .after = query->after,
                                              .player = query->player,
                                              .before = view.end,
                                              .beyond = query->beyond,
                                              .treasure = query->treasure,
                                              .types = query->types,
                                              .newest = query->newest,
                                              .until = query->before};
        /* One more tells whether there is another page. */
        scatter->ask.limit += query->kind != QUERY_AROUND && query->kind != QUERY_EVENTS;
        if (query->before == 0)
            scatter->ask.until = UINT64_MAX;
    }
    if (scatter == NULL || !ensure_capacity(scatter)) {
        free(scatter);
        if (view.board != NULL)
            query_board_view_close(&view);
        return STATUS_FULL;
    }
    scatter->deadline_ms =
        cluster_now_ms(cluster) + (query->kind == QUERY_EVENTS ? EVENTS_HOLD_MS : HOLD_MS);
    scatter->settled_next = UINT64_MAX;
    scatter->next = scatters->open;
    scatters->open = scatter;
    scatters->count++;
    *ret_scatter = scatter;
    return STATUS_OK;
}

static enum ask_kind first_kind(enum query_kind kind)
{
    switch (kind) {
    case QUERY_AWARDS:
        return ASK_SETTLED;
    case QUERY_AROUND:
        return ASK_PLACE;
    case QUERY_PLAYERS:
        return ASK_PLAYERS;
    case QUERY_FINDERS:
        return ASK_FINDERS;
    case QUERY_EVENTS:
        return ASK_EVENTS;
    default:
        break;
    }
    UNREACHABLE();
}

void scatter_start(struct cluster *cluster, const struct query *query)
{
    CHECK(query->limit >= 1);
    CHECK(query->limit <= QUERY_LIMIT_MAX);
    struct scatter *scatter = NULL;
    if (query->kind == QUERY_EVENTS && cluster_level(cluster) < LEVEL_EVENTS) {
        query_reject(cluster, query->token, STATUS_UNSUPPORTED);
        return;
    }
    const bool can_ask =
        cluster->started && (cluster_level(cluster) >= LEVEL_SCATTER || reads_all(cluster));
    const enum status status = cluster_settings(cluster) != NULL && can_ask
                                   ? open_scatter(cluster, query, &scatter)
                                   : STATUS_NOT_LEADER;
    if (status != STATUS_OK) {
        query_reject(cluster, query->token, status);
        return;
    }
    begin(cluster, scatter, first_kind(query->kind));
    go_on(cluster, scatter);
}

void scatter_serve(struct cluster *cluster, uint64_t node, const struct query_message *ask)
{
    if (cluster_settings(cluster) == NULL || node == 0)
        return;
    struct query_reply_message *told = arena_take(&cluster->arena, sizeof *told);
    query_read(cluster, ask, told);
    cluster_send(cluster, node, &(struct message){.kind = MESSAGE_QUERY_REPLY, .told = told});
}

/* NULL: it has been asked for again, or nobody wants to know any more. */
static struct asked *find_number(struct scatter *scatter, uint64_t node, uint64_t number)
{
    for (uint32_t i = 0; i < scatter->asked_count; i++) {
        if (scatter->asked[i].number == number && scatter->asked[i].node == node)
            return &scatter->asked[i];
    }
    return NULL;
}

void scatter_answered(struct cluster *cluster, uint64_t node,
                      const struct query_reply_message *told)
{
    struct scatter *scatter = cluster->scatters.open;
    struct asked *asked = NULL;
    for (; scatter != NULL; scatter = scatter->next) {
        asked = find_number(scatter, node, told->number);
        if (asked != NULL)
            break;
    }
    if (asked == NULL || told->kind != scatter->ask.kind ||
        !range_set_holds(&asked->ranges, &told->ranges))
        return;
    struct range_set left = asked->ranges;
    range_set_remove(&left, &told->ranges);
    drop_asked(scatter, asked);
    if (!range_set_empty(&told->ranges))
        take(scatter, told);
    take_back(cluster, scatter, &left, node);
    if (is_answered(scatter))
        go_on(cluster, scatter);
}

/* Those who are silent, or gone, are not waited for. */
static void recall(struct cluster *cluster, struct scatter *scatter)
{
    for (uint32_t i = scatter->asked_count; i-- > 0;) {
        struct asked *asked = &scatter->asked[i];
        if (!leader_retry_overdue(cluster, asked->node, asked->sent_ms))
            continue;
        take_back(cluster, scatter, &asked->ranges, asked->node);
        drop_asked(scatter, asked);
    }
}

/* It names the ranges that have not spoken. */
static void give_up(struct cluster *cluster, struct scatter *scatter)
{
    if (scatter->query.kind == QUERY_EVENTS && cluster->started) {
        answer_events(cluster, scatter);
        return;
    }
    struct query_reply *reply = query_new_reply(cluster, STATUS_NOT_LEADER);
    const struct range_set left = silent_ranges(scatter);
    uint32_t *list = arena_take(&cluster->arena, RANGES_MAX * sizeof *list);
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        if (range_set_has(&left, range))
            list[reply->missing.count++] = range;
    }
    reply->missing.list = list;
    end_scatter(cluster, scatter, reply);
}

void scatter_tick(struct cluster *cluster)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    struct scatter *scatter = cluster->scatters.open;
    while (scatter != NULL && cluster_has_capacity(cluster)) {
        struct scatter *following = scatter->next;
        recall(cluster, scatter);
        if (now_ms >= scatter->deadline_ms || !cluster->started)
            give_up(cluster, scatter);
        else if (!range_set_empty(&scatter->ask.ranges) && now_ms >= scatter->not_before_ms)
            go_on(cluster, scatter);
        scatter = following;
    }
}
