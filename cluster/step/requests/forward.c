#include "cluster/step/requests/forward.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/step/requests/actions.h"
#include "cluster/step/requests/leaders.h"
#include "cluster/step/requests/leader_retry.h"
#include "cluster/step/state.h"

/* The limit on pending forwards. Further actions are unavailable at once. */
#define FORWARDS_MAX UINT32_C(65536) /* a slot index has 16 bits */

/* An action backs off for LEADERS_TURN_MS after this many attempts, since nodes with stale views
 * may redirect to each other. */
#define ATTEMPTS_AT_ONCE 3

/* --- Slots ------------------------------------------------------------------------------------ */

enum status forward_begin(struct cluster *cluster)
{
    cluster->forwards.slots = calloc(FORWARDS_MAX, sizeof *cluster->forwards.slots);
    return cluster->forwards.slots != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

void forward_free(struct cluster *cluster)
{
    free(cluster->forwards.slots);
}

static void list_add(struct forward_list *list, struct forward *forward)
{
    forward->next = NULL;
    forward->previous = list->last;
    if (list->last != NULL)
        list->last->next = forward;
    else
        list->first = forward;
    list->last = forward;
}

static void list_remove(struct forward_list *list, struct forward *forward)
{
    if (forward->previous != NULL)
        forward->previous->next = forward->next;
    else
        list->first = forward->next;
    if (forward->next != NULL)
        forward->next->previous = forward->previous;
    else
        list->last = forward->previous;
}

static struct forward *alloc_slot(struct cluster *cluster)
{
    struct forwards *forwards = &cluster->forwards;
    struct forward *forward = forwards->unused;
    if (forward != NULL)
        forwards->unused = forward->next;
    else if (forwards->touched < caps_or(cluster->config.caps.forwards, FORWARDS_MAX))
        forward = &forwards->slots[forwards->touched++];
    else
        return NULL;
    CHECK(!forward->in_use);
    forward->in_use = true;
    forward->generation++;
    forwards->count++;
    return forward;
}

/* Frees a slot, which must already be unlinked. */
static void free_slot(struct forwards *forwards, struct forward *forward)
{
    CHECK(forward->in_use);
    forward->in_use = false;
    forward->next = forwards->unused;
    forwards->unused = forward;
    forwards->count--;
}

/* Returns the request id. A response to an earlier use of the slot or an earlier boot does not
 * match it.
 *
 *   24 bits boot | 24 bits generation | 16 bits slot */
static uint64_t number_of(const struct cluster *cluster, const struct forward *forward)
{
    const uint64_t slot = (uint64_t)(forward - cluster->forwards.slots);
    const uint64_t boot = cluster->config.self.boot & 0xffffff;
    return boot << 40 | (uint64_t)(forward->generation & 0xffffff) << 16 | slot;
}

/* Returns NULL if no pending action has this id. */
static struct forward *find_number(const struct cluster *cluster, uint64_t number)
{
    const uint32_t slot = number & 0xffff;
    if (slot >= cluster->forwards.touched)
        return NULL;
    struct forward *forward = &cluster->forwards.slots[slot];
    return forward->in_use && number_of(cluster, forward) == number ? forward : NULL;
}

/* --- Sending ---------------------------------------------------------------------------------- */

bool forward_enqueue(struct cluster *cluster, uint32_t range, const struct action *action,
                     struct origin origin)
{
    CHECK(origin.node == 0);
    struct forward *forward = cluster_range_lost(cluster, range) ? NULL : alloc_slot(cluster);
    if (forward == NULL)
        return false;
    forward->range = range;
    forward->node = 0;
    forward->deadline_ms = cluster_now_ms(cluster) + cluster->timeouts.request_ms;
    forward->not_before_ms = 0;
    forward->attempts = 0;
    forward->origin = origin;
    forward->action = *action;
    forward->remark = (struct remark){0};
    forward->remark_hlc = 0;
    list_add(&cluster->forwards.waiting, forward);
    cluster->forwards.fresh = true;
    return true;
}

static void give_up(struct cluster *cluster, struct forward *forward, const struct result *refusal)
{
    actions_reply(cluster, forward->origin, refusal);
    free_slot(&cluster->forwards, forward);
}

/* The actions for one node in this flush. */
struct outgoing {
    uint64_t node;
    struct forwarded_action *list;
    uint32_t count, capacity;
    bool tokens; /* some carry a player token */
};

struct outgoings {
    struct outgoing list[NODES_MAX];
    uint32_t count;
};

static void send_outgoing(struct cluster *cluster, struct outgoing *outgoing)
{
    if (outgoing->count == 0)
        return;
    const struct message message = {
        .kind = outgoing->tokens ? MESSAGE_FORWARD_TOKENS : MESSAGE_FORWARD,
        .forward = {.list = outgoing->list, .count = outgoing->count},
    };
    cluster_send(cluster, outgoing->node, &message);
    outgoing->list = NULL;
    outgoing->count = 0;
    outgoing->capacity = 0;
    outgoing->tokens = false;
}

/* Returns NULL if this flush already has NODES_MAX destinations. */
static struct outgoing *find_outgoing(struct outgoings *outgoings, uint64_t node)
{
    for (uint32_t i = 0; i < outgoings->count; i++) {
        if (outgoings->list[i].node == node)
            return &outgoings->list[i];
    }
    if (outgoings->count == NODES_MAX)
        return NULL;
    struct outgoing *outgoing = &outgoings->list[outgoings->count++];
    *outgoing = (struct outgoing){.node = node};
    return outgoing;
}

static void add_outgoing(struct cluster *cluster, struct outgoing *outgoing,
                         const struct forward *forward)
{
    if (outgoing->count == outgoing->capacity) {
        const uint32_t capacity = outgoing->capacity == 0 ? 32 : 2 * outgoing->capacity;
        struct forwarded_action *list = arena_alloc(&cluster->arena, capacity * sizeof *list);
        if (outgoing->count > 0)
            memcpy(list, outgoing->list, outgoing->count * sizeof *list);
        outgoing->list = list;
        outgoing->capacity = capacity;
    }
    outgoing->tokens |= forward->action.generation != 0;
    outgoing->list[outgoing->count++] =
        (struct forwarded_action){.number = number_of(cluster, forward), .action = forward->action};
    if (outgoing->count == caps_or(cluster->config.caps.message_actions, FORWARD_ACTIONS_MAX))
        send_outgoing(cluster, outgoing);
}

/* Batches the action locally. It keeps waiting if this node leads but cannot serve yet. */
static void batch_locally(struct cluster *cluster, struct forward *forward)
{
    struct result refusal;
    const enum batch_result batched =
        actions_add_to_batch(cluster, &forward->action, forward->origin, &refusal);
    if (batched == BATCH_NOT_LEADER)
        return;
    list_remove(&cluster->forwards.waiting, forward);
    if (batched == BATCH_REJECTED)
        give_up(cluster, forward, &refusal);
    else
        free_slot(&cluster->forwards, forward);
}

static void summarise_sent(struct cluster *cluster, const struct forward *forward)
{
    struct forwards *forwards = &cluster->forwards;
    uint64_t *node = &forwards->sent_to[forward->range];
    uint64_t due_ms = forward->sent_ms + cluster->timeouts.attempt_ms;
    if (forward->deadline_ms < due_ms)
        due_ms = forward->deadline_ms;
    if (*node != 0 && *node != forward->node)
        due_ms = 0; /* the summary has space for one node */
    if (due_ms < forwards->sent_due_ms)
        forwards->sent_due_ms = due_ms;
    *node = forward->node;
}

static void try_one(struct cluster *cluster, struct outgoings *outgoings, struct forward *forward)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    const uint64_t leader = leaders_target(cluster, forward->range);
    if (now_ms >= forward->deadline_ms || cluster_range_lost(cluster, forward->range)) {
        const struct result refusal =
            result_refused(&forward->action.player, forward->action.seq, OUTCOME_UNAVAILABLE);
        list_remove(&cluster->forwards.waiting, forward);
        give_up(cluster, forward, &refusal);
    } else if (leader == cluster->config.node) {
        batch_locally(cluster, forward);
    } else if (leader != 0 && now_ms >= forward->not_before_ms) {
        struct outgoing *outgoing = find_outgoing(outgoings, leader);
        if (outgoing == NULL)
            return;
        forward->node = leader;
        forward->sent_ms = now_ms;
        if (++forward->attempts % ATTEMPTS_AT_ONCE == 0)
            forward->not_before_ms = now_ms + LEADERS_TURN_MS;
        add_outgoing(cluster, outgoing, forward);
        list_remove(&cluster->forwards.waiting, forward);
        list_add(&cluster->forwards.sent, forward);
        summarise_sent(cluster, forward);
    }
}

static void wait_again(struct cluster *cluster, struct forward *forward)
{
    list_remove(&cluster->forwards.sent, forward);
    forward->node = 0;
    list_add(&cluster->forwards.waiting, forward);
    cluster->forwards.fresh = true;
}

static bool may_have_overdue(struct cluster *cluster, uint32_t ranges)
{
    const struct forwards *forwards = &cluster->forwards;
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (now_ms >= forwards->sent_due_ms)
        return true;
    for (uint32_t range = 0; range < ranges; range++) {
        const uint64_t node = forwards->sent_to[range];
        if (node != 0 && (leader_retry_overdue(cluster, node, now_ms) ||
                          leader_retry_moved(cluster, range, node)))
            return true;
    }
    return false;
}

/* Requeues the actions whose node timed out, died or lost the leadership. */
static void requeue_overdue(struct cluster *cluster)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    struct forward *forward = cluster->forwards.sent.first;
    const uint32_t ranges = forward != NULL ? cluster_settings(cluster)->ranges : 0;
    if (forward == NULL || !may_have_overdue(cluster, ranges))
        return;
    cluster->forwards.sent_due_ms = UINT64_MAX;
    memset(cluster->forwards.sent_to, 0, ranges * sizeof *cluster->forwards.sent_to);
    while (forward != NULL) {
        struct forward *next = forward->next;
        if (leader_retry_due(cluster, forward->range, forward->node, forward->sent_ms) ||
            now_ms >= forward->deadline_ms) {
            forward->origin.in_doubt = true;
            wait_again(cluster, forward);
        } else {
            summarise_sent(cluster, forward);
        }
        forward = next;
    }
}

void forward_flush(struct cluster *cluster)
{
    struct forwards *forwards = &cluster->forwards;
    if (forwards->recheck)
        requeue_overdue(cluster);
    forwards->recheck = false;
    forwards->fresh = false;
    if (forwards->waiting.first == NULL)
        return;
    struct outgoings *outgoings = arena_alloc(&cluster->arena, sizeof *outgoings);
    outgoings->count = 0;
    struct forward *forward = forwards->waiting.first;
    while (forward != NULL && cluster_has_capacity(cluster)) {
        struct forward *next = forward->next;
        try_one(cluster, outgoings, forward);
        forward = next;
    }
    for (uint32_t i = 0; i < outgoings->count; i++)
        send_outgoing(cluster, &outgoings->list[i]);
}

void forward_tick(struct cluster *cluster)
{
    cluster->forwards.recheck = true;
    forward_flush(cluster);
}

void forward_node_gone(struct cluster *cluster)
{
    cluster->forwards.recheck = true;
    cluster->forwards.fresh |= cluster->forwards.count > 0;
}

/* --- On the leader ---------------------------------------------------------------------------- */

/* Remarks are optional, and are dropped rather than displace required effects. */
static void send_remarks(struct cluster *cluster, uint64_t node,
                         const struct forwarded_result *results, uint32_t count)
{
    struct forwarded_remark *list = NULL;
    uint32_t remarks = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (!results[i].judged || !results[i].result.remark.known)
            continue;
        if (list == NULL)
            list = arena_alloc(&cluster->arena, (count - i) * sizeof *list);
        list[remarks++] = (struct forwarded_remark){.number = results[i].number,
                                                    .hlc = results[i].result.hlc,
                                                    .remark = results[i].result.remark};
    }
    if (remarks == 0 || !effects_have_space(cluster->effects, GROUP_EFFECTS_MAX))
        return;
    const struct message message = {.kind = MESSAGE_REMARKS,
                                    .remarks = {.list = list, .count = remarks}};
    cluster_send(cluster, node, &message);
}

static void send_results(struct cluster *cluster, uint64_t node,
                         const struct forwarded_result *list, uint32_t count)
{
    send_remarks(cluster, node, list, count);
    const struct message message = {.kind = MESSAGE_RESULTS,
                                    .results = {.list = list, .count = count}};
    cluster_send(cluster, node, &message);
}

/* Returns false if the action was accepted and will be replied to later. */
static bool refuse_one(struct cluster *cluster, uint64_t node,
                       const struct forwarded_action *forwarded, struct forwarded_result *answer)
{
    const struct origin origin = {.node = node, .request_id = forwarded->number};
    const struct action *action = &forwarded->action;
    struct result refusal;
    const enum batch_result batched = actions_add_to_batch(cluster, action, origin, &refusal);
    if (batched == BATCH_ADDED)
        return false;
    *answer = (struct forwarded_result){.number = forwarded->number};
    if (batched == BATCH_REJECTED) {
        answer->judged = true;
        answer->result = refusal;
        return true;
    }
    const struct settings *settings = cluster_settings(cluster);
    if (settings != NULL)
        leaders_fill_hint(cluster, hash_range(hash_player(&action->player), settings->ranges),
                          answer);
    return true;
}

void forward_received(struct cluster *cluster, uint64_t node, const struct forward_message *message)
{
    if (message->count == 0 || message->count > FORWARD_ACTIONS_MAX || node == 0)
        return;
    struct forwarded_result *answers =
        arena_alloc(&cluster->arena, message->count * sizeof *answers);
    uint32_t count = 0;
    for (uint32_t i = 0; i < message->count; i++)
        count += refuse_one(cluster, node, &message->list[i], &answers[count]);
    if (count > 0)
        send_results(cluster, node, answers, count);
}

/* A flight's results or, without them, the redirect for all of its actions. */
struct flight_outcome {
    const struct result *results;
    struct forwarded_result redirect;
};

static struct forwarded_result answer_of(const struct flight *flight, uint32_t at,
                                         const struct flight_outcome *outcome)
{
    struct forwarded_result answer = outcome->redirect;
    answer.number = flight->origins[at].request_id;
    if (outcome->results != NULL) {
        answer.judged = true;
        answer.result = outcome->results[at];
        answer.result.treasure_id = NULL;
    }
    return answer;
}

/* Sends all results for the node of action `first`, and marks them in `done`. */
static void answer_node(struct cluster *cluster, const struct flight *flight,
                        const struct flight_outcome *outcome, uint32_t first, bool *done)
{
    const uint64_t node = flight->origins[first].node;
    struct forwarded_result *list = NULL;
    uint32_t count = 0;
    for (uint32_t i = first; i < flight->count; i++) {
        if (done[i] || flight->origins[i].node != node)
            continue;
        if (list == NULL) {
            const uint32_t left = flight->count - i;
            const uint32_t capacity = left < FORWARD_ACTIONS_MAX ? left : FORWARD_ACTIONS_MAX;
            list = arena_alloc(&cluster->arena, capacity * sizeof *list);
        }
        list[count++] = answer_of(flight, i, outcome);
        done[i] = true;
        if (count == caps_or(cluster->config.caps.message_actions, FORWARD_ACTIONS_MAX)) {
            send_results(cluster, node, list, count);
            list = NULL;
            count = 0;
        }
    }
    if (count > 0)
        send_results(cluster, node, list, count);
}

static void answer_nodes(struct cluster *cluster, const struct flight *flight,
                         const struct flight_outcome *outcome)
{
    bool *done = NULL;
    for (uint32_t i = 0; i < flight->count; i++) {
        if (flight->origins[i].node == 0 || (done != NULL && done[i]))
            continue;
        if (done == NULL) {
            done = arena_alloc(&cluster->arena, flight->count * sizeof *done);
            memset(done, 0, flight->count * sizeof *done);
        }
        answer_node(cluster, flight, outcome, i, done);
    }
}

void forward_answer(struct cluster *cluster, const struct flight *flight,
                    const struct result *results)
{
    answer_nodes(cluster, flight, &(struct flight_outcome){.results = results});
}

void forward_redirect(struct cluster *cluster, const struct flight *flight, uint32_t range)
{
    struct flight_outcome outcome = {.results = NULL};
    /* A hint with a term and no node marks the actions as in doubt (forward_answered). */
    if (flight_may_commit(flight))
        outcome.redirect.leader.term = flight->term;
    else
        leaders_fill_hint(cluster, range, &outcome.redirect);
    answer_nodes(cluster, flight, &outcome);
}

/* --- Responses -------------------------------------------------------------------------------- */

/* Looks up a treasure's id. The string belongs to the system state. */
static const char *treasure_name(const struct cluster *cluster, uint16_t hunt_number,
                                 uint16_t treasure)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, hunt_number);
    if (hunt == NULL || treasure >= hunt->names.count)
        return NULL;
    return hunt->names.names[treasure].text;
}

static void answered(struct cluster *cluster, struct forward *forward,
                     const struct forwarded_result *answer)
{
    struct result result = answer->result;
    if (!player_id_equal(&result.player, &forward->action.player) ||
        result.seq != forward->action.seq)
        return; /* a mismatched response; the timeout will retry */
    if (result.hlc == forward->remark_hlc)
        result.remark = forward->remark;
    const bool has_first = result.remark.first.outcome != OUTCOME_NONE;
    result.treasure_id = treasure_name(cluster, forward->action.hunt,
                                       has_first ? result.remark.first.treasure : result.treasure);
    list_remove(&cluster->forwards.sent, forward);
    actions_reply(cluster, forward->origin, &result);
    free_slot(&cluster->forwards, forward);
}

void forward_remarked(struct cluster *cluster, uint64_t node, const struct remarks_message *message)
{
    for (uint32_t i = 0; i < message->count; i++) {
        struct forward *forward = find_number(cluster, message->list[i].number);
        if (forward == NULL || forward->node != node || node == 0)
            continue;
        forward->remark = message->list[i].remark;
        forward->remark_hlc = message->list[i].hlc;
    }
}

void forward_answered(struct cluster *cluster, uint64_t node, const struct results_message *message)
{
    for (uint32_t i = 0; i < message->count; i++) {
        const struct forwarded_result *answer = &message->list[i];
        struct forward *forward = find_number(cluster, answer->number);
        if (forward == NULL || forward->node != node || node == 0)
            continue;
        if (answer->judged) {
            answered(cluster, forward, answer);
            continue;
        }
        forward->origin.in_doubt |= answer->leader.node == 0 && answer->leader.term != 0;
        leader_retry_redirect(cluster, forward->range, node, answer->leader.node,
                              answer->leader.term);
        /* Back off if the hint is a dead node and the same peer would be tried again. */
        const uint64_t next = leaders_target(cluster, forward->range);
        if (next == 0 || next == node)
            forward->not_before_ms = cluster_now_ms(cluster) + LEADERS_TURN_MS;
        wait_again(cluster, forward);
    }
}

uint32_t cluster_forwards(const struct cluster *cluster)
{
    return cluster->forwards.count;
}
