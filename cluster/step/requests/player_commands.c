#include "cluster/step/requests/player_commands.h"

#include <stdlib.h>

#include "cluster/base/bytes.h"
#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/requests/hunt_shares.h"
#include "cluster/step/requests/join_quota.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/requests/leaders.h"
#include "cluster/step/requests/leader_retry.h"
#include "cluster/step/reads/query.h"
#include "cluster/step/requests/proposals.h"
#include "cluster/step/state.h"

/* The limit on pending commands. Those beyond their hunt's share are rejected at once. */
#define PLAYER_COMMANDS_MAX 256

struct waiting_player_command {
    struct waiting_player_command *next;
    struct player_command command;
    uint32_t range;
    uint64_t requester; /* the forwarding node; 0: a local request */
    uint64_t number;    /* the forwarder's request id, or the local one */
    uint64_t since_ms, not_before_ms;
    uint64_t node, sent_ms, sent_number; /* the current attempt; node 0: none */
    struct proposal proposal;
    bool in_doubt; /* an earlier attempt may have taken effect, or may still */
};

static bool may_resend(const struct player_command *command)
{
    return command->kind != RECORD_NAME && command->kind != RECORD_DIVISION &&
           command->kind != RECORD_BAN_JOINED;
}

/* --- Replies ---------------------------------------------------------------------------------- */

static void forget(struct cluster *cluster, struct waiting_player_command *waiting)
{
    struct waiting_player_command **link = &cluster->player_commands.first;
    while (*link != waiting)
        link = &(*link)->next;
    *link = waiting->next;
    cluster->player_commands.count--;
    free(waiting);
}

static void reply(struct cluster *cluster, uint64_t request_id, enum status status,
                  const struct player_command_result *done)
{
    struct query_reply *answer = query_new_reply(cluster, status);
    if (done != NULL)
        answer->done = *done;
    query_answer(cluster, request_id, answer);
}

static void respond(struct cluster *cluster, uint64_t node,
                    const struct player_command_result_message *what)
{
    struct player_command_result_message *message = arena_alloc(&cluster->arena, sizeof *message);
    *message = *what;
    cluster_send(
        cluster, node,
        &(struct message){.kind = MESSAGE_PLAYER_COMMAND_RESULT, .player_command_result = message});
}

/* Rejects a forwarded command with a leader hint. */
static void redirect(struct cluster *cluster, uint64_t node, uint64_t number, uint32_t range)
{
    struct forwarded_result hint = {.judged = false};
    leaders_fill_hint(cluster, range, &hint);
    respond(cluster, node,
            &(struct player_command_result_message){
                .number = number, .leader = hint.leader.node, .leader_term = hint.leader.term});
}

/* Replacing a token takes two idempotent steps: read the current generation, then set the next. A
 * late duplicate thus changes nothing. Returns true after turning step one into step two. */
static bool continue_renewal(struct player_command *command,
                             const struct player_command_result *done)
{
    struct reader reader;
    reader_init(&reader, command->body, command->bytes);
    if (command->kind != RECORD_RENEW || done->status != STATUS_OK || take_u16(&reader) != 0)
        return false;
    /* Generation 1 is the initial token, derived from the key. */
    const uint16_t present = done->generation > 0 ? done->generation : 1;
    struct writer writer;
    writer_init(&writer, command->body, RENEW_BYTES);
    put_u16(&writer, present < UINT16_MAX ? (uint16_t)(present + 1) : present);
    return true;
}

/* A redirect says that the command was not executed. If that is not certain, the forwarding node
 * gets no response, and times out. */
static void give_up(struct cluster *cluster, struct waiting_player_command *waiting)
{
    if (waiting->requester == 0)
        reply(cluster, waiting->number, STATUS_NOT_LEADER, NULL);
    else if (waiting->proposal.index == 0 && !waiting->in_doubt)
        redirect(cluster, waiting->requester, waiting->number, waiting->range);
    forget(cluster, waiting);
}

static void finish(struct cluster *cluster, struct waiting_player_command *waiting,
                   const struct player_command_result *done)
{
    if (waiting->in_doubt && done->status != STATUS_OK) {
        give_up(cluster, waiting);
        return;
    }
    if (waiting->requester == 0 && continue_renewal(&waiting->command, done)) {
        waiting->node = 0;
        waiting->in_doubt = false;
        return;
    }
    if (waiting->requester == 0)
        reply(cluster, waiting->number, STATUS_OK, done);
    else
        respond(cluster, waiting->requester,
                &(struct player_command_result_message){
                    .number = waiting->number, .known = true, .done = *done});
    forget(cluster, waiting);
}

/* --- Proposing -------------------------------------------------------------------------------- */

/* The results of the joins that the leader rejects. */
static const enum status rejections[] = {
    [JOIN_QUOTA_EXHAUSTED] = STATUS_TOO_LARGE, [JOIN_QUOTA_CLOSED] = STATUS_FORBIDDEN,
    [JOIN_QUOTA_ENDED] = STATUS_ENDED,         [JOIN_QUOTA_REVOKED] = STATUS_CONFLICT,
    [JOIN_QUOTA_RESERVED] = STATUS_FULL,
};

static bool erasure_in_flight(const struct cluster *cluster, const struct player_command *command)
{
    const struct waiting_player_command *other = cluster->player_commands.first;
    while (other != NULL && !(other->command.kind == RECORD_ERASE && other->proposal.index != 0 &&
                              other->command.hunt == command->hunt &&
                              player_id_equal(&other->command.player, &command->player)))
        other = other->next;
    return other != NULL;
}

/* A claim or a name that follows its player's erasure in the log creates a new player with the old
 * id, outside `join.max`. If that player could get a token or be erased in the same way, an
 * organiser could create players without end. Returns true if the command waits or has been
 * finished. */
static bool protects_quota(struct cluster *cluster, const struct engine *engine,
                           struct waiting_player_command *waiting)
{
    const struct player_command *command = &waiting->command;
    if (!hunt_shares_has_organiser(cluster, command->hunt))
        return false;
    if (erasure_in_flight(cluster, command))
        return true;
    const bool revives = (command->kind == RECORD_NAME || command->kind == RECORD_RENEW) &&
                         command->generation == 0 &&
                         engine_was_erased(engine, command->hunt, &command->player);
    if (revives)
        finish(cluster, waiting,
               &(struct player_command_result){
                   .status = command->kind == RECORD_NAME ? STATUS_INVALID : STATUS_NOT_FOUND});
    return revives;
}

/* Returns true if the command may be proposed. Otherwise it keeps waiting or has been finished. */
static bool may_log(struct cluster *cluster, struct range_replica *local,
                    struct waiting_player_command *waiting)
{
    struct player_command *command = &waiting->command;
    const struct engine *engine = range_state_engine(local->state);
    /* The sender resolved the hunt id before it learned of the deletion, or the range has
     * yet to log the hunt. The client retries. */
    if (range_state_hunt_ended(local->state, command->hunt) ||
        following_lacks_hunt(cluster, local, command->hunt)) {
        finish(cluster, waiting, &(struct player_command_result){.status = STATUS_NOT_LEADER});
        return false;
    }
    /* Every erasure is stored, so erasing the same player again must log nothing. */
    if (command->kind == RECORD_ERASE &&
        engine_is_replacement(engine, command->hunt, &command->player)) {
        finish(cluster, waiting, &(struct player_command_result){.status = STATUS_OK});
        return false;
    }
    /* An erased player gets no token. */
    if (command->kind == RECORD_RENEW &&
        engine_is_replacement(engine, command->hunt, &command->player)) {
        finish(cluster, waiting, &(struct player_command_result){.status = STATUS_NOT_FOUND});
        return false;
    }
    /* A join waits for its player's erasure, so that their name cannot follow that into the log. */
    if (protects_quota(cluster, engine, waiting) ||
        (command->kind == RECORD_ENTER && erasure_in_flight(cluster, command)))
        return false;
    enum join_quota quota = JOIN_QUOTA_GRANTED;
    if (command->kind == RECORD_ENTER)
        quota =
            join_quota_check(cluster, local, command, cluster_now_ms(cluster) - waiting->since_ms);
    const enum token_state token =
        engine_token_state(engine, command->hunt, &command->player, command->generation);
    /* A deposed leader may have missed the token's issue, so the rejection waits for a barrier. */
    if (token == TOKEN_UNKNOWN)
        (void)proposal_submit(cluster, local, &(struct record){.kind = RECORD_BARRIER},
                              &waiting->proposal);
    else if (token == TOKEN_REVOKED)
        finish(cluster, waiting, &(struct player_command_result){.status = STATUS_CONFLICT});
    else if (rejections[quota] != STATUS_OK)
        finish(cluster, waiting, &(struct player_command_result){.status = rejections[quota]});
    else
        return quota == JOIN_QUOTA_GRANTED;
    return false;
}

/* The log says what players requested themselves. Whether they may rename themselves is decided in
 * log order, so that a rename in flight cannot undo the removal of a name. */
static enum record_kind logged_kind(const struct player_command *command)
{
    if (command->kind == RECORD_NAME && command->generation != 0)
        return RECORD_OWN_NAME;
    if (command->kind == RECORD_ENTER && !command->by_admin)
        return RECORD_OWN_ENTER;
    return command->kind;
}

/* If the command cannot be proposed, the next tick retries. */
static void propose(struct cluster *cluster, struct waiting_player_command *waiting)
{
    struct range_replica *local = cluster_range_replica(cluster, waiting->range);
    const struct player_command *command = &waiting->command;
    if (!may_log(cluster, local, waiting))
        return;
    const struct record record = {
        .kind = logged_kind(command),
        .stamp = hlc_now(&cluster->hlc, cluster->now.physical_us),
        .hunt = command->hunt,
        .player = command->player,
        .body = command->body,
        .body_bytes = command->bytes,
    };
    if (!proposal_must_hold(cluster, local, record.stamp, player_command_stamps(record.kind) - 1))
        (void)proposal_submit(cluster, local, &record, &waiting->proposal);
}

void player_commands_applied(struct cluster *cluster, const struct range_replica *local,
                             uint64_t index, uint64_t term, const struct range_applied *applied)
{
    struct waiting_player_command *waiting = cluster->player_commands.first;
    while (waiting != NULL && (waiting->range != local->replica.number ||
                               !proposal_matches(&waiting->proposal, index, term)))
        waiting = waiting->next;
    if (waiting == NULL)
        return;
    waiting->proposal.index = 0;
    if (applied->ignored)
        return;
    if (applied->kind == RECORD_BARRIER)
        finish(cluster, waiting, &(struct player_command_result){.status = STATUS_CONFLICT});
    /* TOO_LARGE: others used up the quota, so retry in case more is granted. */
    else if (applied->done.status != STATUS_TOO_LARGE)
        finish(cluster, waiting, &applied->done);
}

/* Requeues the command if its entry will never be applied here: a later term has overwritten it, or
 * a snapshot has replaced it. */
static void check_proposal(const struct cluster *cluster, struct waiting_player_command *waiting)
{
    const struct group *group = replicas_group(cluster, waiting->range);
    struct proposal *proposal = &waiting->proposal;
    if (group == NULL)
        return;
    const uint64_t applied = group_applied(group);
    const uint64_t term =
        group_term_of(group, applied < proposal->index ? applied : proposal->index);
    const bool overwritten = term > proposal->term;
    if (!overwritten && applied < proposal->index)
        return;
    waiting->in_doubt |= !overwritten;
    proposal->index = 0;
}

/* --- Forwarding ------------------------------------------------------------------------------- */

static void send_on(struct cluster *cluster, struct waiting_player_command *waiting, uint64_t node)
{
    struct player_command_message *message = arena_alloc(&cluster->arena, sizeof *message);
    /* The id includes the boot number, so responses from before a restart do not match. */
    waiting->sent_number = cluster->config.self.boot << 32 | ++cluster->player_commands.last_number;
    waiting->node = node;
    waiting->sent_ms = cluster_now_ms(cluster);
    *message = (struct player_command_message){.number = waiting->sent_number,
                                               .command = waiting->command};
    cluster_send(cluster, node,
                 &(struct message){.kind = MESSAGE_PLAYER_COMMAND, .command = message});
}

/* Proposes or forwards a waiting command. */
static void advance(struct cluster *cluster, struct waiting_player_command *waiting)
{
    if (cluster_serves(cluster, waiting->range)) {
        propose(cluster, waiting);
        return;
    }
    if (waiting->requester != 0) {
        give_up(cluster, waiting);
        return;
    }
    const uint64_t node = leader_retry_peer(cluster, waiting->range);
    /* A command that can be sent only once is not spent on a node that has probably died. */
    if (node != 0 && cluster_now_ms(cluster) >= waiting->not_before_ms &&
        (may_resend(&waiting->command) || !membership_suspected(cluster, node)))
        send_on(cluster, waiting, node);
}

/* Requeues a command that may be resent if its node timed out, died or lost the leadership. */
static void requeue_if_due(struct cluster *cluster, struct waiting_player_command *waiting)
{
    if (leader_retry_due(cluster, waiting->range, waiting->node, waiting->sent_ms) &&
        may_resend(&waiting->command)) {
        waiting->node = 0;
        waiting->in_doubt = true;
    }
}

static bool is_hopeless(const struct cluster *cluster, const struct waiting_player_command *waiting)
{
    return cluster_now_ms(cluster) - waiting->since_ms >= cluster->timeouts.request_ms ||
           cluster_range_lost(cluster, waiting->range) ||
           (waiting->in_doubt && !may_resend(&waiting->command)) ||
           (waiting->node != 0 && membership_gone(cluster, waiting->node));
}

void player_commands_tick(struct cluster *cluster)
{
    struct waiting_player_command *waiting = cluster->player_commands.first;
    while (waiting != NULL && cluster_has_capacity(cluster)) {
        struct waiting_player_command *next = waiting->next;
        if (waiting->node != 0)
            requeue_if_due(cluster, waiting);
        else if (waiting->proposal.index != 0)
            check_proposal(cluster, waiting);
        if (is_hopeless(cluster, waiting))
            give_up(cluster, waiting);
        else if (waiting->node == 0 && waiting->proposal.index == 0)
            advance(cluster, waiting);
        waiting = next;
    }
}

void player_commands_answered(struct cluster *cluster, uint64_t node,
                              const struct player_command_result_message *message)
{
    struct waiting_player_command *waiting = cluster->player_commands.first;
    while (waiting != NULL &&
           (waiting->node != node || node == 0 || waiting->sent_number != message->number))
        waiting = waiting->next;
    if (waiting == NULL)
        return;
    if (message->known) {
        finish(cluster, waiting, &message->done);
        return;
    }
    leader_retry_redirect(cluster, waiting->range, node, message->leader, message->leader_term);
    waiting->node = 0;
    waiting->not_before_ms = cluster_now_ms(cluster) + LEADERS_TURN_MS;
}

/* --- Receiving -------------------------------------------------------------------------------- */

static uint32_t range_of(const struct cluster *cluster, const struct player_command *command)
{
    return hash_range(hash_player(&command->player), cluster_settings(cluster)->ranges);
}

uint32_t player_commands_pending(const struct cluster *cluster, uint16_t hunt)
{
    uint32_t count = 0;
    const struct waiting_player_command *waiting = cluster->player_commands.first;
    for (; waiting != NULL; waiting = waiting->next)
        count += waiting->command.hunt == hunt;
    return count;
}

uint32_t player_commands_joining(const struct cluster *cluster, uint16_t hunt, uint32_t range)
{
    uint32_t count = 0;
    const struct waiting_player_command *waiting = cluster->player_commands.first;
    for (; waiting != NULL; waiting = waiting->next)
        count += waiting->command.hunt == hunt && waiting->range == range &&
                 waiting->command.kind == RECORD_ENTER;
    return count;
}

/* Returns NULL if too many are pending, or if out of memory. */
static struct waiting_player_command *add(struct cluster *cluster,
                                          const struct player_command *command)
{
    if (!hunt_shares_admit(cluster, command->hunt, player_commands_pending(cluster, command->hunt),
                           cluster->player_commands.count,
                           caps_or(cluster->config.caps.player_commands, PLAYER_COMMANDS_MAX)))
        return NULL;
    struct waiting_player_command *waiting = calloc(1, sizeof *waiting);
    if (waiting == NULL)
        return NULL;
    waiting->command = *command;
    waiting->range = range_of(cluster, command);
    waiting->since_ms = cluster_now_ms(cluster);
    waiting->next = cluster->player_commands.first;
    cluster->player_commands.first = waiting;
    cluster->player_commands.count++;
    return waiting;
}

void player_commands_handle(struct cluster *cluster, const struct cluster_event *event)
{
    const uint64_t request_id = event->command.request_id;
    CHECK(is_player_command(event->command.what->kind));
    CHECK(event->command.what->bytes <= PLAYER_COMMAND_BYTES_MAX);
    if (cluster->stopping || !cluster->started || cluster_settings(cluster) == NULL) {
        reply(cluster, request_id, STATUS_NOT_LEADER, NULL);
        return;
    }
    if (cluster_range_lost(cluster, range_of(cluster, event->command.what))) {
        reply(cluster, request_id, STATUS_NOT_LEADER, NULL);
        return;
    }
    struct waiting_player_command *waiting = add(cluster, event->command.what);
    if (waiting == NULL) {
        reply(cluster, request_id, STATUS_FULL, NULL);
        return;
    }
    waiting->number = request_id;
    advance(cluster, waiting);
}

/* Returns true for a duplicate of a command that is pending here. */
static bool is_known(const struct cluster *cluster, uint64_t node, uint64_t number)
{
    const struct waiting_player_command *waiting = cluster->player_commands.first;
    while (waiting != NULL && (waiting->requester != node || waiting->number != number))
        waiting = waiting->next;
    return waiting != NULL;
}

void player_commands_received(struct cluster *cluster, uint64_t node,
                              const struct player_command_message *message)
{
    if (node == 0 || cluster_settings(cluster) == NULL || is_known(cluster, node, message->number))
        return;
    const uint32_t range = range_of(cluster, &message->command);
    const bool accepts = cluster_serves(cluster, range) && !cluster->stopping;
    struct waiting_player_command *waiting = accepts ? add(cluster, &message->command) : NULL;
    if (waiting == NULL) {
        redirect(cluster, node, message->number, range);
        return;
    }
    waiting->requester = node;
    waiting->number = message->number;
    advance(cluster, waiting);
}

void player_commands_free(struct cluster *cluster)
{
    while (cluster->player_commands.first != NULL)
        forget(cluster, cluster->player_commands.first);
}
