#include "cluster/step/nodes/last_addresses.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/nodes/join.h"
#include "cluster/step/nodes/links.h"
#include "cluster/step/state.h"

/* Returns `count` if not found. */
static uint32_t find(const struct last_addresses *known, uint64_t node)
{
    uint32_t at = 0;
    while (at < known->count && known->list[at].id != node)
        at++;
    return at;
}

static void remove_at(struct last_addresses *known, uint32_t at)
{
    known->count--;
    memmove(&known->list[at], &known->list[at + 1], (known->count - at) * sizeof known->list[0]);
}

/* A leader proposes a JOIN for the last free slot only after the removal that freed it has been
 * applied, so the node that is evicted here is removed for certain. */
static void evict_removed(struct last_addresses *known)
{
    uint32_t at = 0;
    while (at < known->count && !known->list[at].removed)
        at++;
    if (at < known->count)
        remove_at(known, at);
}

static void note_member(struct last_addresses *known, const struct member *member)
{
    if (find(known, member->id) == NODES_MAX)
        evict_removed(known);
    const uint32_t at = find(known, member->id);
    if (at == NODES_MAX)
        return; /* the JOIN is rejected when it is applied */
    if (at == known->count)
        known->list[known->count++] = (struct last_address){.id = member->id};
    known->list[at].boot = member->boot;
    known->list[at].name = member->name;
    memcpy(known->list[at].peer, member->peer, sizeof member->peer);
}

static void note_member_state(struct last_addresses *known, struct reader *reader)
{
    uint64_t node;
    enum member_state member_state;
    if (!member_state_decode(&node, &member_state, reader) || member_state != MEMBER_STATE_REMOVED)
        return;
    const uint32_t at = find(known, node);
    if (at < known->count)
        known->list[at].removed = true;
}

void last_addresses_snapshot(struct cluster *cluster, uint64_t index)
{
    cluster->last_addresses.snapshot_index = index;
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++)
        note_member(&cluster->last_addresses, system_state_member(cluster->system, i));
}

void last_addresses_note(struct cluster *cluster, uint64_t index, const struct record *record)
{
    struct settings settings;
    struct member members[NODES_MAX];
    uint32_t count = 0;
    struct reader reader;
    CHECK(!cluster->started);
    if (index <= cluster->last_addresses.snapshot_index)
        return;
    reader_init(&reader, record->body, record->body_bytes);
    if (record->kind == RECORD_FOUND) {
        if (!found_decode(&settings, members, &count, &reader))
            count = 0;
    } else if (record->kind == RECORD_JOIN || record->kind == RECORD_MEMBER) {
        count = member_decode(&members[0], &reader) ? 1 : 0;
    } else if (record->kind == RECORD_MEMBER_STATE) {
        note_member_state(&cluster->last_addresses, &reader);
    }
    for (uint32_t i = 0; i < count; i++)
        note_member(&cluster->last_addresses, &members[i]);
}

void last_addresses_bootstrap(struct cluster *cluster, const struct member *members, uint32_t count)
{
    CHECK(count <= NODES_MAX);
    for (uint32_t i = 0; i < count; i++)
        note_member(&cluster->last_addresses, &members[i]);
    cluster->last_addresses.due = count > 1;
}

static bool shares_a_group(const struct cluster *cluster, uint64_t node)
{
    for (uint32_t position = 0; position <= cluster->range_end; position++) {
        const struct local_replica *replica = replicas_at(cluster, position);
        struct group_view view = {0};
        if (replica != NULL)
            group_view(replica->group, &view);
        for (uint32_t i = 0; i < view.replica_count; i++) {
            if (view.replicas[i].node == node)
                return true;
        }
    }
    return false;
}

void last_addresses_begin(struct cluster *cluster)
{
    struct last_addresses *known = &cluster->last_addresses;
    CHECK(cluster->joining.contact_count == 0);
    for (uint32_t i = known->count; i-- > 0;) {
        if (known->list[i].removed && !shares_a_group(cluster, known->list[i].id))
            remove_at(known, i);
    }
    for (uint32_t i = 0; i < known->count; i++) {
        if (known->list[i].id != cluster->config.node)
            join_add_contact(cluster, known->list[i].id);
    }
    known->due = known->count > 0;
}

static void dial(struct cluster *cluster, uint32_t at)
{
    const struct last_addresses *known = &cluster->last_addresses;
    if (known->list[at].id == cluster->config.node)
        return;
    links_dial(cluster, known->list[at].id, known->list[at].peer);
}

void last_addresses_dial(struct cluster *cluster)
{
    struct last_addresses *known = &cluster->last_addresses;
    if (!known->due || !cluster_has_capacity(cluster))
        return;
    known->due = false;
    for (uint32_t i = 0; i < known->count; i++)
        dial(cluster, i);
}

void last_addresses_heard(struct cluster *cluster, const struct member *member)
{
    struct last_addresses *known = &cluster->last_addresses;
    for (uint32_t i = 0; i < known->count; i++) {
        if (known->list[i].id != member->id || known->list[i].boot >= member->boot)
            continue;
        note_member(known, member);
        dial(cluster, i);
    }
}

const char *last_addresses_after(const struct cluster *cluster, uint64_t node, uint64_t boot)
{
    const struct last_addresses *known = &cluster->last_addresses;
    const uint32_t at = find(known, node);
    return at < known->count && known->list[at].boot > boot ? known->list[at].peer : NULL;
}

const char *cluster_node_name(const struct cluster *cluster, uint64_t node)
{
    const struct member *member = system_state_find_member(cluster->system, node);
    if (member != NULL)
        return member->name.text;
    const struct last_addresses *known = &cluster->last_addresses;
    const uint32_t at = find(known, node);
    return at < known->count ? known->list[at].name.text : NULL;
}

void last_addresses_forget(struct cluster *cluster, uint64_t node)
{
    struct last_addresses *known = &cluster->last_addresses;
    const uint32_t at = find(known, node);
    if (at < known->count)
        remove_at(known, at);
}
