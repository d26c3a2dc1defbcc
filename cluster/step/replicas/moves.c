#include "cluster/step/replicas/moves.h"

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/snapshots/purge.h"
#include "cluster/step/state.h"
#include "cluster/step/nodes/system.h"
#include "cluster/system/reshape.h"

/* The interval at which a report is repeated until it is in the Raft log. */
#define REPORT_MS 200

/* Several elections. A system replica without a leader for this long may have been removed. */
#define LOST_MS 2000

bool moves_log(struct cluster *cluster, enum record_kind kind, uint32_t group, uint64_t what,
               uint64_t *ret_index)
{
    uint8_t body[REPLICA_RECORD_BYTES];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    replica_record_encode(group, what, &writer);
    CHECK(writer_ok(&writer));
    const struct record record = {
        .kind = kind,
        .body = body,
        .body_bytes = writer.used,
    };
    return replicas_propose(cluster, cluster->system_replica->group, &record, ret_index) ==
           STATUS_OK;
}

/* --- On a group's leader ---------------------------------------------------------------------- */

static void send_report(struct cluster *cluster, uint64_t node, const struct message *message)
{
    if (node != 0 && node != cluster->config.node)
        cluster_send(cluster, node, message);
}

/* A node without a system replica does not know the leader, so a follower passes the report on. */
static void report(struct cluster *cluster, enum message_kind kind, uint32_t group,
                   uint64_t replica)
{
    const struct message message = {.kind = kind, .left = {.group = group, .replica = replica}};
    if (system_leads(cluster))
        moves_received(cluster, &message);
    else
        send_report(cluster, cluster_system_leader(cluster), &message);
}

/* A replica grants no vote until its own log has the promotion, so the report waits for that. */
static bool can_vote(const struct group *group, const struct group_view *view, uint64_t number)
{
    return group_view_votes(view, number) &&
           (number == group_replica(group) || group_knows_configuration(group, number));
}

static void report_group(struct cluster *cluster, const struct local_replica *replica)
{
    if (!group_leads(replica->group) || group_changing(replica->group))
        return;
    const struct placement *placement = system_state_placement(cluster->system);
    const struct placed *placed =
        &placement->groups[replicas_placement_index(cluster, replica->number)];
    struct group_view view;
    group_view(replica->group, &view);
    for (uint32_t i = 0; i < placed->count && cluster_has_capacity(cluster); i++) {
        const uint64_t number = placed->list[i].number;
        if (reshape_is_out(&view, number))
            report(cluster, MESSAGE_LEFT, replica->number, number);
        else if (!placement_is_known_voter(&placed->list[i]) &&
                 can_vote(replica->group, &view, number))
            report(cluster, MESSAGE_PROMOTED, replica->number, number);
    }
}

void moves_tick(struct cluster *cluster)
{
    struct moves *moves = &cluster->moves;
    const uint64_t now_ms = cluster_now_ms(cluster);
    const struct local_replica *system = cluster->system_replica;
    const bool led = system != NULL && group_leader_node(system->group) != 0;
    if (system == NULL || (led && cluster_settings(cluster) != NULL) || moves->led_ms == 0)
        moves->led_ms = now_ms;
    if (cluster_settings(cluster) == NULL || now_ms < moves->report_ms)
        return;
    moves->report_ms = now_ms + REPORT_MS;
    for (uint32_t i = 0; i <= cluster->range_end; i++) {
        const struct local_replica *replica = replicas_at(cluster, i);
        if (replica != NULL)
            report_group(cluster, replica);
    }
}

/* --- On the system group's leader ------------------------------------------------------------- */

static bool is_logged(const struct moves *moves, uint64_t replica)
{
    for (uint32_t i = 0; i < moves->reported_count; i++) {
        if (moves->reported[i] == replica)
            return true;
    }
    return false;
}

void moves_received(struct cluster *cluster, const struct message *message)
{
    struct moves *moves = &cluster->moves;
    const struct left_message *about = &message->left;
    const bool promoted = message->kind == MESSAGE_PROMOTED;
    const struct settings *settings = cluster_settings(cluster);
    const struct local_replica *system = cluster->system_replica;
    if (settings == NULL || system == NULL ||
        (about->group >= settings->ranges && about->group != GROUP_SYSTEM))
        return;
    if (!group_leads(system->group)) {
        send_report(cluster, group_leader_node(system->group), message);
        return;
    }
    if (moves->reported_index <= group_applied(system->group))
        moves->reported_count = 0;
    const struct placed_replica *placed =
        placement_replica(system_state_placement(cluster->system),
                          replicas_placement_index(cluster, about->group), about->replica);
    if (placed == NULL || (promoted && placement_is_known_voter(placed)) ||
        is_logged(moves, about->replica) ||
        moves->reported_count == caps_or(cluster->config.caps.moves, MOVES_AT_ONCE))
        return;
    if (moves_log(cluster, promoted ? RECORD_VOTER : RECORD_GONE, about->group, about->replica,
                  &moves->reported_index))
        moves->reported[moves->reported_count++] = about->replica;
}

/* --- Dropping local replicas ------------------------------------------------------------------ */

/* Returns true if no request waits for the replica, after aborting its snapshot work. */
static bool let_go(struct cluster *cluster, const struct local_replica *replica)
{
    const struct snapshot_file *file = &cluster->snapshot_file;
    const bool system = replica->number == GROUP_SYSTEM;
    const struct range_replica *local = system ? NULL : cluster->range_replicas[replica->number];
    if (system ? !rollout_finished(cluster)
               : !actions_finished(&local->actions) || proposals_waiting(local, WAITER_READ) > 0)
        return false;
    /* Wait for a pending log read, or its result would be delivered to the next replica. */
    if (group_log_read_pending(replica->group))
        return false;
    const bool written = file->phase != SNAPSHOT_IDLE && file->group == replica->number;
    if (written && file->phase == SNAPSHOT_STORING)
        return false;
    if (written)
        snapshot_file_abort(cluster, "the replica was removed");
    snapshot_send_end_group(cluster, replica->number);
    return true;
}

static void write_drop(struct cluster *cluster, uint32_t group)
{
    struct moves *moves = &cluster->moves;
    struct effect *drop = effects_add(cluster->effects, EFFECT_DROP);
    drop->group = group;
    drop->write_seq = cluster->write_seq;
    purge_dropped(cluster);
    struct effect *remember = effects_add(cluster->effects, EFFECT_REMEMBER);
    remember->remember.what = REMEMBER_DROPPED;
    remember->remember.index = system_known_index(cluster);
    moves->dropped_index = remember->remember.index;
    moves->dropped_write_seq = cluster->write_seq;
}

static bool drop(struct cluster *cluster, struct local_replica *replica)
{
    struct moves *moves = &cluster->moves;
    const uint32_t number = replica->number;
    if (!cluster_has_capacity(cluster) || cluster->page_answered ||
        moves->dropped_count == caps_or(cluster->config.caps.moves, MOVES_AT_ONCE) ||
        moves->dropped_system != NULL || !let_go(cluster, replica))
        return false;
    cluster_note(cluster, NOTE_INFO, "removed the replica of %s (number %llu)",
                 cluster_group_name(cluster, number),
                 (unsigned long long)group_replica(replica->group));
    write_drop(cluster, number);
    if (number == GROUP_SYSTEM) {
        system_replica_dropped(cluster);
        moves->dropped_system = replica;
        return true;
    }
    moves->dropped[moves->dropped_count++] = cluster->range_replicas[number];
    cluster->range_replicas[number] = NULL;
    return true;
}

static bool is_gone(const struct cluster *cluster, const struct local_replica *replica)
{
    const struct placement *placement = system_state_placement(cluster->system);
    const uint64_t number = group_replica(replica->group);
    return placement_was_allocated(placement, number) &&
           placement_replica(placement, replicas_placement_index(cluster, replica->number),
                             number) == NULL;
}

bool moves_drop(struct cluster *cluster)
{
    const struct moves *moves = &cluster->moves;
    bool all = true;
    for (uint32_t i = 0; i <= cluster->range_end; i++) {
        struct local_replica *replica = replicas_at(cluster, i);
        if (replica != NULL && is_gone(cluster, replica) && !drop(cluster, replica))
            all = false;
    }
    return all && system_known_index(cluster) >= moves->dropped_index &&
           cluster->persisted_write_seq >= moves->dropped_write_seq;
}

void moves_turn_end(struct cluster *cluster)
{
    struct moves *moves = &cluster->moves;
    while (moves->dropped_count > 0)
        replicas_free_range(moves->dropped[--moves->dropped_count]);
    replicas_free_system(moves->dropped_system);
    moves->dropped_system = NULL;
}

void moves_begin(struct cluster *cluster)
{
    cluster->moves.dropped_index = cluster->config.directory.dropped_index;
}

/* --- An orphaned system replica --------------------------------------------------------------- */

/* A replica that was empty at the start hears its leader but has no address to reply to, so one
 * that lacks the settings counts too. */
bool moves_system_replica_isolated(const struct cluster *cluster)
{
    const struct moves *moves = &cluster->moves;
    return cluster->system_replica != NULL && moves->led_ms != 0 &&
           cluster_now_ms(cluster) - moves->led_ms >=
               timeouts_extend(&cluster->timeouts, LOST_MS, TIMEOUTS_FAILOVER_TRIPS);
}

uint64_t moves_state_source(const struct cluster *cluster)
{
    const uint32_t members = system_state_members(cluster->system);
    const uint64_t now_ms = cluster_now_ms(cluster);
    uint64_t live[NODES_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < members; i++) {
        const uint64_t node = system_state_member(cluster->system, i)->id;
        if (node != cluster->config.node && !membership_gone(cluster, node))
            live[count++] = node;
    }
    return count > 0 ? live[hash_chain(cluster->config.seed, &now_ms, sizeof now_ms) % count] : 0;
}
