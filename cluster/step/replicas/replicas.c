#include "cluster/step/replicas/replicas.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/step/nodes/join.h"
#include "cluster/step/nodes/last_addresses.h"
#include "cluster/step/nodes/level.h"
#include "cluster/step/nodes/starting.h"
#include "cluster/step/requests/actions.h"
#include "cluster/step/requests/proposals.h"
#include "cluster/step/state.h"

/* An empty replica is sent the log instead of a snapshot only if the log is under this fraction of
 * the in-memory tail: replaying more would delay other ranges' claims. */
#define WHOLE_LOG_PART 8

bool group_leads(const struct group *group)
{
    return group_role(group) == GROUP_LEADER && group_ready_to_lead(group);
}

struct range_replica *cluster_range_replica(const struct cluster *cluster, uint32_t range)
{
    return range < cluster->range_end ? cluster->range_replicas[range] : NULL;
}

struct local_replica *replicas_at(const struct cluster *cluster, uint32_t position)
{
    if (position == cluster->range_end)
        return cluster->system_replica;
    return cluster->range_replicas[position] != NULL ? &cluster->range_replicas[position]->replica
                                                     : NULL;
}

struct local_replica *replicas_find(const struct cluster *cluster, uint32_t number)
{
    if (number == GROUP_SYSTEM)
        return cluster->system_replica;
    struct range_replica *local = cluster_range_replica(cluster, number);
    return local != NULL ? &local->replica : NULL;
}

struct group *replicas_group(const struct cluster *cluster, uint32_t number)
{
    const struct local_replica *replica = replicas_find(cluster, number);
    return replica != NULL ? replica->group : NULL;
}

uint32_t replicas_placement_index(const struct cluster *cluster, uint32_t group)
{
    return group == GROUP_SYSTEM ? cluster_settings(cluster)->ranges : group;
}

enum status replicas_propose(struct cluster *cluster, struct group *group,
                             const struct record *record, uint64_t *ret_index)
{
    if (cluster_level(cluster) < LEVEL_SERVED_MIN && record->kind != RECORD_LEVEL)
        return STATUS_NOT_LEADER;
    struct record logged = *record;
    if (logged.level == 0)
        logged.level = cluster_level(cluster);
    if (logged.stamp == 0)
        logged.stamp = hlc_now(&cluster->hlc, cluster->now.physical_us);
    logged.uncertainty_us = cluster->now.uncertainty_us;
    const size_t bytes = record_bytes(&logged);
    if (bytes > ENTRY_BYTES_MAX)
        return STATUS_TOO_LARGE;
    uint8_t *block = group_block((uint32_t)bytes);
    if (block == NULL)
        return STATUS_NO_MEMORY;
    const enum status encoded = record_encode(&logged, block, bytes);
    CHECK(encoded == STATUS_OK);
    const struct group_turn turn = cluster_group_turn(cluster);
    const enum status proposed = group_propose(group, &turn, block, (uint32_t)bytes, ret_index);
    if (proposed == STATUS_OK)
        cluster->proposed_bytes += bytes;
    return proposed;
}

void replicas_free_range(struct range_replica *local)
{
    if (local == NULL)
        return;
    actions_free(&local->actions);
    proposals_free(local);
    group_free(local->replica.group);
    range_state_free(local->state);
    range_state_free(local->restored);
    free(local);
}

void replicas_free_system(struct local_replica *replica)
{
    if (replica != NULL)
        group_free(replica->group);
    free(replica);
}

void replicas_free(struct cluster *cluster)
{
    for (uint32_t i = 0; i < cluster->range_end; i++)
        replicas_free_range(cluster->range_replicas[i]);
    replicas_free_system(cluster->system_replica);
}

/* Allocates and registers a replica. Returns NULL if out of memory. */
static struct local_replica *alloc_replica(struct cluster *cluster, uint32_t number)
{
    if (number == GROUP_SYSTEM) {
        cluster->system_replica = calloc(1, sizeof *cluster->system_replica);
        return cluster->system_replica;
    }
    struct range_replica *local = calloc(1, sizeof *local);
    if (local == NULL)
        return NULL;
    actions_init(&local->actions);
    cluster->range_replicas[number] = local;
    if (number >= cluster->range_end)
        cluster->range_end = number + 1;
    return &local->replica;
}

enum status replicas_add(struct cluster *cluster, uint32_t number, uint64_t replica)
{
    const uint64_t seeds[3] = {cluster->config.seed, cluster->config.node, number};
    const struct group_config config = {
        .group = number,
        .replica = replica,
        .seed = (uint32_t)hash_bytes(seeds, sizeof seeds),
        .tail_bytes_max = cluster->config.tail_bytes_max,
        .whole_log_max = cluster->config.tail_bytes_max / WHOLE_LOG_PART,
        .flow = &cluster->flow,
        .timeouts = &cluster->timeouts,
    };
    struct group *group = group_new(&config);
    if (group == NULL)
        return STATUS_NO_MEMORY;
    struct local_replica *local = alloc_replica(cluster, number);
    if (local == NULL) {
        group_free(group);
        return STATUS_NO_MEMORY;
    }
    local->number = number;
    local->group = group;
    return STATUS_OK;
}

enum status replicas_new_state(struct cluster *cluster, struct range_replica *local)
{
    local->state = range_state_new(cluster_settings(cluster), local->replica.number,
                                   cluster->config.index_secret);
    if (local->state == NULL)
        return STATUS_NO_MEMORY;
    range_state_share(local->state, &cluster->hunt_pool);
    return STATUS_OK;
}

static uint32_t founding_level(const struct cluster_event *event)
{
    return event->found.level != 0 ? event->found.level : LEVEL_NEWEST;
}

/* The founding record, the second entry of the system group's log. */
static uint8_t *found_record(struct cluster *cluster, const struct cluster_event *event,
                             uint32_t *ret_bytes)
{
    uint8_t *body = arena_alloc(&cluster->arena, FOUND_BYTES_MAX);
    struct writer writer;
    writer_init(&writer, body, FOUND_BYTES_MAX);
    found_encode(event->found.settings, event->found.members, event->found.count, &writer);
    if (founding_level(event) >= LEVEL_SETTINGS && event->found.live.which != 0)
        settings_change_encode(&event->found.live, &writer);
    CHECK(writer_ok(&writer));
    const struct record record = {
        .kind = RECORD_FOUND,
        .level = founding_level(event),
        /* The record must be identical on every founder, so no local clock is used. */
        .stamp = epoch_start(event->found.settings->first_epoch, event->found.settings->epoch_ms),
        .body = body,
        .body_bytes = writer.used,
    };
    const size_t bytes = record_bytes(&record);
    uint8_t *data = arena_alloc(&cluster->arena, bytes);
    const enum status encoded = record_encode(&record, data, bytes);
    CHECK(encoded == STATUS_OK);
    *ret_bytes = (uint32_t)bytes;
    return data;
}

/* Founding replicas are numbered from 1, consecutively within a group. */
static uint32_t founding_replicas(const struct cluster_event *event, uint64_t group_index,
                                  struct replica replicas[REPLICAS_MAX])
{
    const uint32_t count = event->found.count;
    for (uint32_t i = 0; i < count; i++) {
        replicas[i] = (struct replica){
            .number = group_index * count + i + 1,
            .node = event->found.members[i].id,
            .role = REPLICA_VOTER,
        };
    }
    return count;
}

static enum status found_group(struct cluster *cluster, const struct cluster_event *event,
                               uint32_t number, const struct log_entry *first_command)
{
    struct replica replicas[REPLICAS_MAX];
    const uint32_t ranges = event->found.settings->ranges;
    const uint32_t group_index = number == GROUP_SYSTEM ? ranges : number;
    const uint32_t count = founding_replicas(event, group_index, replicas);
    uint64_t ours = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (replicas[i].node == cluster->config.node)
            ours = replicas[i].number;
    }
    CHECK(ours != 0);
    const enum status added = replicas_add(cluster, number, ours);
    if (added != STATUS_OK)
        return added;
    const struct group_turn turn = cluster_group_turn(cluster);
    group_bootstrap(replicas_group(cluster, number), &turn, replicas, count, first_command);
    return STATUS_OK;
}

enum status replicas_bootstrap(struct cluster *cluster, const struct cluster_event *event)
{
    CHECK(cluster_settings(cluster) == NULL);
    CHECK(cluster->system_replica == NULL);
    CHECK(settings_valid(event->found.settings));
    CHECK(event->found.count >= 1 && event->found.count <= REPLICAS_MAX);
    struct log_entry founding = {.term = 1, .type = ENTRY_COMMAND};
    founding.data = found_record(cluster, event, &founding.bytes);

    enum status status = found_group(cluster, event, GROUP_SYSTEM, &founding);
    for (uint32_t i = 0; i < event->found.settings->ranges && status == STATUS_OK; i++) {
        /* Founding is one write even with a thousand ranges; the effect list is sized for it. */
        CHECK(effects_have_space(cluster->effects, 2));
        status = found_group(cluster, event, i, NULL);
    }
    last_addresses_bootstrap(cluster, event->found.members, event->found.count);
    level_mark(cluster, founding_level(event));
    join_forget_contacts(cluster);
    starts_founded(cluster);
    return status;
}

enum status replicas_start_one(struct cluster *cluster, const struct local_replica *replica)
{
    const struct group_turn turn = cluster_group_turn(cluster);
    return group_start(replica->group, &turn, &replica->hard_state);
}
