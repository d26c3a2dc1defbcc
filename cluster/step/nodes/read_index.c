#include "cluster/step/nodes/read_index.h"

#include "cluster/step/nodes/system.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

/* Returns false unless this node is the system group's leader, as far as it knows. */
static bool view_as_leader(const struct cluster *cluster, struct group_view *ret_view)
{
    if (cluster->system_replica == NULL)
        return false;
    group_view(cluster->system_replica->group, ret_view);
    return ret_view->role == GROUP_LEADER;
}

static bool has_echoed(const struct read_index *rounds, uint64_t replica)
{
    for (uint32_t i = 0; i < rounds->echo_count; i++) {
        if (rounds->echoed[i] == replica)
            return true;
    }
    return false;
}

/* Returns true for a voter, other than the leader, that has yet to echo the round. */
static bool is_awaited(const struct read_index *rounds, const struct group_view *view,
                       const struct replica *replica)
{
    return replica->role == REPLICA_VOTER && replica->number != view->leader &&
           !has_echoed(rounds, replica->number);
}

static bool has_quorum(const struct read_index *rounds, const struct group_view *view)
{
    uint32_t voters = 0, awaited = 0;
    for (uint32_t i = 0; i < view->replica_count; i++) {
        voters += view->replicas[i].role == REPLICA_VOTER;
        awaited += is_awaited(rounds, view, &view->replicas[i]);
    }
    return 2 * awaited < voters;
}

/* --- Rounds ----------------------------------------------------------------------------------- */

static void send_round(struct cluster *cluster, const struct group_view *view)
{
    struct read_index *rounds = &cluster->read_index;
    if (cluster_now_ms(cluster) < rounds->resend_ms || !cluster_has_capacity(cluster))
        return;
    rounds->resend_ms = cluster_now_ms(cluster) + cluster->timeouts.heartbeat_ms;
    for (uint32_t i = 0; i < view->replica_count; i++) {
        const struct replica *replica = &view->replicas[i];
        const struct message message = {
            .kind = MESSAGE_READ_INDEX,
            .read_index = {.replica = replica->number,
                           .term = rounds->term,
                           .round = rounds->started},
        };
        if (is_awaited(rounds, view, replica))
            cluster_send(cluster, replica->node, &message);
    }
}

void read_index_tick(struct cluster *cluster)
{
    struct read_index *rounds = &cluster->read_index;
    struct group_view view;
    while (rounds->confirmed < rounds->wanted && view_as_leader(cluster, &view)) {
        if (rounds->started == rounds->confirmed || rounds->term != view.term)
            *rounds = (struct read_index){.wanted = rounds->wanted,
                                          .started = rounds->started + 1,
                                          .confirmed = rounds->confirmed,
                                          .term = view.term};
        if (!has_quorum(rounds, &view)) {
            send_round(cluster, &view);
            return;
        }
        rounds->confirmed = rounds->started;
    }
}

void read_index_handle(struct cluster *cluster, uint64_t round)
{
    if (round > cluster->read_index.wanted)
        cluster->read_index.wanted = round;
    read_index_tick(cluster);
}

static void echo(struct cluster *cluster, uint64_t from, const struct read_index_message *message)
{
    const struct group *group = replicas_group(cluster, GROUP_SYSTEM);
    if (group != NULL && group_started(group) && !group_broken(group) &&
        group_replica(group) == message->replica && group_term(group) == message->term)
        cluster_send(cluster, from,
                     &(struct message){.kind = MESSAGE_READ_INDEX_ECHO, .read_index = *message});
}

static void count_echo(struct cluster *cluster, uint64_t from,
                       const struct read_index_message *message)
{
    struct read_index *rounds = &cluster->read_index;
    struct group_view view;
    if (message->round != rounds->started || message->term != rounds->term ||
        !view_as_leader(cluster, &view))
        return;
    for (uint32_t i = 0; i < view.replica_count && rounds->echo_count < REPLICA_SET_MAX; i++) {
        const struct replica *replica = &view.replicas[i];
        if (replica->number == message->replica && replica->node == from &&
            is_awaited(rounds, &view, replica))
            rounds->echoed[rounds->echo_count++] = replica->number;
    }
    read_index_tick(cluster);
}

void read_index_received(struct cluster *cluster, uint64_t from, const struct message *message)
{
    if (message->kind == MESSAGE_READ_INDEX)
        echo(cluster, from, &message->read_index);
    else
        count_echo(cluster, from, &message->read_index);
}

/* --- Reads ------------------------------------------------------------------------------------ */

enum system_read_state cluster_system_read(const struct cluster *cluster, struct system_read *read)
{
    struct group_view view;
    if (!view_as_leader(cluster, &view))
        return SYSTEM_READ_NO_LEADER;
    if (read->round == 0) {
        read->round = cluster->read_index.started + 1;
        read->index = view.commit_index;
    }
    const bool sole_voter = has_quorum(&(struct read_index){0}, &view);
    const bool leads = sole_voter || cluster->read_index.confirmed >= read->round;
    return leads && group_ready_to_lead(cluster->system_replica->group) &&
                   system_known_index(cluster) >= read->index
               ? SYSTEM_READ_CONFIRMED
               : SYSTEM_READ_PENDING;
}
