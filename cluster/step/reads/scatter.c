#include "cluster/step/reads/scatter.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/step/reads/gather.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/requests/hunt_shares.h"
#include "cluster/step/requests/leaders.h"
#include "cluster/step/requests/leader_retry.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/reads/query.h"
#include "cluster/step/reads/query_events.h"
#include "cluster/step/reads/query_read.h"
#include "cluster/step/state.h"

/* Each query holds up to 900 KB, so this limit keeps them all within about 230 MB. */
#define SCATTERS_MAX 256

/* --- Availability ----------------------------------------------------------------------------- */

/* For a remote range, and for a new replica that is still catching up, uses the cluster-wide lower
 * bound. */
static uint64_t first_unsettled(const struct cluster *cluster, uint32_t range)
{
    const struct range_replica *local = cluster_range_replica(cluster, range);
    const uint64_t bound = cluster->settling.all_settled_next;
    if (local == NULL || local->state == NULL)
        return bound;
    const uint64_t own = range_state_settle_next(local->state);
    return own < bound && !group_votes(local->replica.group) ? bound : own;
}

bool cluster_settled(const struct cluster *cluster, uint64_t *ret_epoch)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL)
        return false;
    uint64_t next = UINT64_MAX;
    for (uint32_t range = 0; range < settings->ranges; range++) {
        const uint64_t own = first_unsettled(cluster, range);
        next = own < next ? own : next;
    }
    if (next <= settings->first_epoch)
        return false;
    *ret_epoch = next - 1;
    return true;
}

uint64_t cluster_scatter_node(const struct cluster *cluster, uint64_t but)
{
    if (cluster_settings(cluster) == NULL)
        return 0;
    if (cluster->started)
        return cluster->config.node;
    uint64_t last = 0;
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++) {
        const uint64_t node = system_state_member(cluster->system, i)->id;
        if (node == cluster->config.node || membership_gone(cluster, node))
            continue;
        if (node != but)
            return node;
        last = node;
    }
    return last;
}

/* --- Lifetime --------------------------------------------------------------------------------- */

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

/* Sends the reply. It may point into the query, which is therefore freed after the turn. */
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
    if (reply->status == STATUS_OK) /* encoding the reply costs the route as much again */
        scatters->work += scatter->work;
    query_answer(cluster, scatter->query.request_id, reply);
}

static void refuse(struct cluster *cluster, struct scatter *scatter, enum status status)
{
    end_scatter(cluster, scatter, query_new_reply(cluster, status));
}

/* --- Requests --------------------------------------------------------------------------------- */

static void add_response(struct cluster *cluster, struct scatter *scatter,
                         const struct query_reply_message *response)
{
    gather_add(scatter, response);
    const uint64_t work = serving_work(response);
    cluster->scatters.work += work;
    scatter->work = work > scatter->work ? work : scatter->work;
}

static bool may_advance(const struct cluster *cluster)
{
    return cluster->scatters.work < apply_budget_slice(cluster);
}

/* Reads the outstanding ranges that this node can serve. */
static void read_here(struct cluster *cluster, struct scatter *scatter)
{
    struct query_reply_message response;
    query_read(cluster, &scatter->request, &response);
    if (range_set_empty(&response.ranges))
        return;
    range_set_remove(&scatter->request.ranges, &response.ranges);
    add_response(cluster, scatter, &response);
}

/* Finds or adds the node's request from `first` on. Returns NULL if the table is full. */
static struct sent_request *find_or_add_sent(struct scatter *scatter, uint32_t first, uint64_t node)
{
    for (uint32_t i = first; i < scatter->sent_count; i++) {
        if (scatter->sent[i].node == node)
            return &scatter->sent[i];
    }
    if (scatter->sent_count == NODES_MAX)
        return NULL;
    struct sent_request *sent = &scatter->sent[scatter->sent_count++];
    *sent = (struct sent_request){.node = node};
    return sent;
}

/* The id includes the boot number, so responses from before a restart do not match. */
static uint64_t next_number(struct cluster *cluster)
{
    return cluster->config.self.boot << 32 | ++cluster->scatters.last_number;
}

static void send_request(struct cluster *cluster, const struct scatter *scatter,
                         struct sent_request *sent)
{
    struct query_message *request = arena_alloc(&cluster->arena, sizeof *request);
    sent->number = next_number(cluster);
    *request = scatter->request;
    request->number = sent->number;
    request->ranges = sent->ranges;
    sent->sent_ms = cluster_now_ms(cluster);
    cluster_send(cluster, sent->node, &(struct message){.kind = MESSAGE_QUERY, .query = request});
}

/* Returns the next replica's node to ask for a stale read, or 0. Only some may be readable. */
static uint64_t next_holder(const struct cluster *cluster, const struct scatter *scatter,
                            uint32_t range)
{
    return leaders_next_holder(cluster, range, scatter->holders_tried[range]);
}

/* Sends each leader one request for all of its outstanding ranges. */
static void query_peers(struct cluster *cluster, struct scatter *scatter)
{
    const uint32_t first = scatter->sent_count;
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    scatter->not_before_ms = cluster_now_ms(cluster) + LEADERS_TURN_MS;
    if (!effects_have_space(cluster->effects, GROUP_EFFECTS_MAX + NODES_MAX))
        return;
    for (uint32_t range = 0; range < ranges; range++) {
        if (!range_set_has(&scatter->request.ranges, range))
            continue;
        const uint64_t holder =
            cluster_behind_since_ms(cluster, range) != 0 ? next_holder(cluster, scatter, range) : 0;
        const uint64_t node = holder != 0 ? holder : leader_retry_peer(cluster, range);
        if (node == 0)
            continue;
        struct sent_request *sent = find_or_add_sent(scatter, first, node);
        if (sent == NULL)
            break; /* a later tick sends the rest */
        if (holder != 0)
            scatter->holders_tried[range]++;
        range_set_add(&sent->ranges, range);
        range_set_drop(&scatter->request.ranges, range);
    }
    for (uint32_t i = first; i < scatter->sent_count; i++)
        send_request(cluster, scatter, &scatter->sent[i]);
}

/* Sends the system group's leader a request for no ranges. It is not retried. */
static void query_system_leader(struct cluster *cluster, struct scatter *scatter)
{
    const uint64_t leader = cluster_range_live_leader(cluster, GROUP_SYSTEM);
    if (leader != 0 && leader != cluster->config.node && cluster_has_capacity(cluster))
        send_request(cluster, scatter, find_or_add_sent(scatter, 0, leader));
}

/* Marks ranges for retry after `node` timed out or did not serve them. */
static void requeue(struct cluster *cluster, struct scatter *scatter,
                    const struct range_set *ranges, uint64_t node)
{
    for (uint32_t range = 0; range < RANGES_MAX; range++) {
        if (range_set_has(ranges, range))
            router_forget(&cluster->router, range, node);
    }
    range_set_unite(&scatter->request.ranges, ranges);
}

static void drop_sent(struct scatter *scatter, struct sent_request *sent)
{
    *sent = scatter->sent[--scatter->sent_count];
}

/* --- Rounds ----------------------------------------------------------------------------------- */

static void begin(struct cluster *cluster, struct scatter *scatter, enum scatter_kind kind)
{
    scatter->request.kind = kind;
    memset(scatter->holders_tried, 0, sizeof scatter->holders_tried);
    if (kind == SCATTER_BOARD_ENTRY || scatter->request.one_player) {
        const uint32_t ranges = cluster_settings(cluster)->ranges;
        range_set_add(&scatter->request.ranges,
                      hash_range(hash_player(&scatter->request.player), ranges));
        return;
    }
    for (uint32_t range = 0; range < cluster_settings(cluster)->ranges; range++)
        range_set_add(&scatter->request.ranges, range);
}

/* Selects the pinned epoch, or else the last settled one. Epochs before the first count as settled,
 * since a recovered cluster has awards from them. Returns false, having rejected the query, if the
 * pinned epoch is not settled. */
static bool choose_epoch(struct cluster *cluster, struct scatter *scatter)
{
    const struct query *query = &scatter->query;
    if (query->pinned && query->epoch >= scatter->settled_next) {
        refuse(cluster, scatter, STATUS_NOT_FOUND);
        return false;
    }
    scatter->request.settled_next = query->pinned ? query->epoch + 1 : scatter->settled_next;
    return true;
}

/* Starts the next round, or sends the reply and returns false. */
static bool next(struct cluster *cluster, struct scatter *scatter)
{
    switch (scatter->request.kind) {
    case SCATTER_SETTLED:
        if (!choose_epoch(cluster, scatter))
            return false;
        begin(cluster, scatter, SCATTER_AWARDS);
        return true;
    case SCATTER_AWARDS:
        end_scatter(cluster, scatter, gather_awards(cluster, scatter));
        return false;
    case SCATTER_BOARD_ENTRY:
        if (scatter->known) {
            scatter->request.centre = scatter->self.entry;
            begin(cluster, scatter, SCATTER_AROUND);
            return true;
        }
        end_scatter(cluster, scatter, gather_around(cluster, scatter));
        return false;
    case SCATTER_AROUND:
        end_scatter(cluster, scatter, gather_around(cluster, scatter));
        return false;
    case SCATTER_PLAYERS:
    case SCATTER_FINDERS:
    case SCATTER_WRONG_ANSWERS:
    case SCATTER_PHOTOS:
        end_scatter(cluster, scatter, gather_list(cluster, scatter));
        return false;
    case SCATTER_EVENTS:
        end_scatter(cluster, scatter, gather_events(cluster, scatter));
        return false;
    case SCATTER_USAGE:
        end_scatter(cluster, scatter, gather_usage(cluster, scatter));
        return false;
    }
    UNREACHABLE();
}

static bool is_answered(const struct scatter *scatter)
{
    return scatter->sent_count == 0 && range_set_empty(&scatter->request.ranges);
}

/* Requests the outstanding ranges, and advances through every round that completes. */
static void advance(struct cluster *cluster, struct scatter *scatter)
{
    do {
        if (!range_set_empty(&scatter->request.ranges))
            read_here(cluster, scatter);
        if (!range_set_empty(&scatter->request.ranges))
            query_peers(cluster, scatter);
    } while (is_answered(scatter) && next(cluster, scatter));
}

/* --- Events ----------------------------------------------------------------------------------- */

/* Opens the board that the query uses. Returns false if it needs one and there is none. */
static bool open_view(const struct cluster *cluster, const struct query *query,
                      struct board_view *ret_view)
{
    if (query->kind == QUERY_AWARDS || query->kind == QUERY_USAGE)
        return true;
    if (query->kind == QUERY_PLAYERS && query->pinned &&
        query_board_view_open_at(cluster, query->epoch, ret_view))
        return true;
    return query_board_view_open(cluster, ret_view) || query->kind == QUERY_FINDERS ||
           query->kind == QUERY_WRONG_ANSWERS || query->kind == QUERY_PHOTOS ||
           query->kind == QUERY_EVENTS;
}

static bool has_space(const struct cluster *cluster, uint16_t hunt)
{
    uint32_t held = 0;
    for (const struct scatter *open = cluster->scatters.open; open != NULL; open = open->next)
        held += open->query.hunt == hunt;
    return hunt_shares_admit(cluster, hunt, held, cluster->scatters.count,
                             caps_or(cluster->config.caps.queries, SCATTERS_MAX));
}

static enum status open_scatter(struct cluster *cluster, const struct query *query,
                                struct scatter **ret_scatter)
{
    struct scatters *scatters = &cluster->scatters;
    struct board_view view = {0};
    if (!has_space(cluster, query->hunt))
        return STATUS_FULL;
    if (!open_view(cluster, query, &view))
        return STATUS_NOT_FOUND;
    struct scatter *scatter = calloc(1, sizeof *scatter);
    if (scatter != NULL) {
        scatter->query = *query;
        scatter->view = view;
        scatter->request = (struct query_message){.hunt = query->hunt,
                                                  .limit = query->limit,
                                                  .after = query->after,
                                                  .player = query->player,
                                                  .before = query->current ? 0 : view.end,
                                                  .beyond = query->beyond,
                                                  .treasure = query->treasure,
                                                  .order = query->order,
                                                  .one_player = query->one_player,
                                                  .late = query->late,
                                                  .sold_out = query->sold_out,
                                                  .types = query->types,
                                                  .newest = query->newest,
                                                  .until = query->before};
        /* One extra row shows whether another page follows. */
        scatter->request.limit += query->kind != QUERY_AROUND && query->kind != QUERY_EVENTS;
        if (query->kind == QUERY_AWARDS)
            scatter->request.before = query->before;
        scatter->request.every_hunt = query->kind == QUERY_PHOTOS && query->hunt == HUNTS_MAX;
        if (query->kind == QUERY_USAGE || scatter->request.every_hunt)
            scatter->request.hunt = 0; /* unused, but must be a hunt's number */
        if (query->before == 0)
            scatter->request.until = UINT64_MAX;
    }
    if (scatter == NULL || !gather_init(scatter)) {
        free(scatter);
        if (view.board != NULL)
            query_board_view_close(&view);
        return STATUS_FULL;
    }
    scatter->deadline_ms =
        cluster_now_ms(cluster) + (query->kind == QUERY_EVENTS
                                       ? timeouts_extend(&cluster->timeouts, EVENTS_HOLD_MS, 1)
                                       : cluster->timeouts.request_ms);
    scatter->settled_next = UINT64_MAX;
    scatter->next = scatters->open;
    scatters->open = scatter;
    scatters->count++;
    *ret_scatter = scatter;
    return STATUS_OK;
}

static enum scatter_kind first_kind(enum query_kind kind)
{
    switch (kind) {
    case QUERY_AWARDS:
        return SCATTER_SETTLED;
    case QUERY_AROUND:
        return SCATTER_BOARD_ENTRY;
    case QUERY_PLAYERS:
        return SCATTER_PLAYERS;
    case QUERY_FINDERS:
        return SCATTER_FINDERS;
    case QUERY_WRONG_ANSWERS:
        return SCATTER_WRONG_ANSWERS;
    case QUERY_PHOTOS:
        return SCATTER_PHOTOS;
    case QUERY_EVENTS:
        return SCATTER_EVENTS;
    case QUERY_USAGE:
        return SCATTER_USAGE;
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
    const enum status status = cluster_settings(cluster) != NULL && cluster->started
                                   ? open_scatter(cluster, query, &scatter)
                                   : STATUS_NOT_LEADER;
    if (status != STATUS_OK) {
        query_reject(cluster, query->request_id, status);
        return;
    }
    begin(cluster, scatter, first_kind(query->kind));
    if (query->kind == QUERY_USAGE)
        query_system_leader(cluster, scatter);
    advance(cluster, scatter);
}

/* Returns NULL if the request was retried or is unknown. */
static struct sent_request *find_number(struct scatter *scatter, uint64_t node, uint64_t number)
{
    for (uint32_t i = 0; i < scatter->sent_count; i++) {
        if (scatter->sent[i].number == number && scatter->sent[i].node == node)
            return &scatter->sent[i];
    }
    return NULL;
}

void scatter_answered(struct cluster *cluster, uint64_t node,
                      const struct query_reply_message *response)
{
    struct scatter *scatter = cluster->scatters.open;
    struct sent_request *sent = NULL;
    for (; scatter != NULL; scatter = scatter->next) {
        sent = find_number(scatter, node, response->number);
        if (sent != NULL)
            break;
    }
    if (sent == NULL || response->kind != scatter->request.kind ||
        !range_set_holds(&sent->ranges, &response->ranges))
        return;
    struct range_set left = sent->ranges;
    range_set_remove(&left, &response->ranges);
    drop_sent(scatter, sent);
    if (!range_set_empty(&response->ranges) || response->has_throttled)
        add_response(cluster, scatter, response);
    requeue(cluster, scatter, &left, node);
    if (is_answered(scatter) && may_advance(cluster))
        advance(cluster, scatter);
}

static void requeue_overdue(struct cluster *cluster, struct scatter *scatter)
{
    for (uint32_t i = scatter->sent_count; i-- > 0;) {
        struct sent_request *sent = &scatter->sent[i];
        if (!leader_retry_overdue(cluster, sent->node, sent->sent_ms))
            continue;
        requeue(cluster, scatter, &sent->ranges, sent->node);
        drop_sent(scatter, sent);
    }
}

/* Returns true if all ranges that have yet to respond are lost, with no replica left to ask. */
static bool is_hopeless(const struct cluster *cluster, const struct scatter *scatter)
{
    struct range_set left = scatter->request.ranges;
    for (uint32_t range = 0; range_set_pop(&left, &range);) {
        if (!cluster_range_lost(cluster, range) || cluster_range_readable(cluster, range) ||
            next_holder(cluster, scatter, range) != 0)
            return false;
    }
    return scatter->sent_count == 0 && !is_answered(scatter);
}

/* Ends the query, listing the ranges that did not respond. */
static void give_up(struct cluster *cluster, struct scatter *scatter)
{
    if (scatter->query.kind == QUERY_EVENTS && cluster->started) {
        end_scatter(cluster, scatter, gather_events(cluster, scatter));
        return;
    }
    if (scatter->query.kind == QUERY_USAGE) {
        end_scatter(cluster, scatter, gather_usage(cluster, scatter));
        return;
    }
    struct query_reply *reply = query_new_reply(cluster, STATUS_NOT_LEADER);
    const struct range_set left = gather_missing(scatter);
    uint32_t *list = arena_alloc(&cluster->arena, RANGES_MAX * sizeof *list);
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
    cluster->scatters.work = 0;
    while (scatter != NULL && cluster_has_capacity(cluster)) {
        struct scatter *following = scatter->next;
        requeue_overdue(cluster, scatter);
        const bool due = is_answered(scatter) || (!range_set_empty(&scatter->request.ranges) &&
                                                  now_ms >= scatter->not_before_ms);
        if (now_ms >= scatter->deadline_ms || !cluster->started || is_hopeless(cluster, scatter))
            give_up(cluster, scatter);
        else if (due && may_advance(cluster))
            advance(cluster, scatter);
        scatter = following;
    }
}
