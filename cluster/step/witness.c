/* How far the disks are: each node tells the others the number of its last durable write, and keeps
 * the highest that it heard of each. A directory that is put back, or copied, has a lower one.
 *
 * It goes out with each vote and each acknowledgement, for a node that counts on those must know
 * that they were given; and once a second to all, because that one may be gone when it matters.
 * What was heard is persisted once a second. That forces a write only while it matters most:
 * shortly after this node has logged something, which its fellow voters have logged too, and when
 * it stops. Otherwise it waits for the next write, for at most FLUSH_MS; if it did not, the writes
 * of idle nodes would cause each other for ever. */
#include "cluster/step/witness.h"

#include <string.h>

#include "cluster/base/check.h"
#include "cluster/step/starting.h"
#include "cluster/step/state.h"

#define TELL_MS   1000
#define KEEP_MS   1000
#define ACTIVE_MS (TELL_MS + 2 * KEEP_MS)
#define FLUSH_MS  10000

/* The other members; all of them are persisted. */
#define TRACKED_MAX (NODES_MAX - 1)

static struct witness *find(struct cluster *cluster, uint64_t node)
{
    struct witnesses *witnesses = &cluster->witnesses;
    for (uint32_t i = 0; i < witnesses->count; i++) {
        if (witnesses->list[i].node == node)
            return &witnesses->list[i];
    }
    return NULL;
}

static bool is_member(const struct cluster *cluster, uint64_t node)
{
    if (system_state_find_member(cluster->system, node) != NULL)
        return true;
    for (uint32_t i = 0; i < cluster->last_addresses.count; i++) {
        if (cluster->last_addresses.list[i].id == node)
            return true;
    }
    return false;
}

void witness_forget(struct cluster *cluster, uint64_t node)
{
    struct witnesses *witnesses = &cluster->witnesses;
    struct witness *witness = find(cluster, node);
    if (witness == NULL)
        return;
    *witness = witnesses->list[--witnesses->count];
    witnesses->news = true;
}

/* The persisted table may name members that were removed while this node was down. */
static void evict_non_member(struct cluster *cluster)
{
    const struct witnesses *witnesses = &cluster->witnesses;
    uint32_t at = 0;
    while (at < witnesses->count && is_member(cluster, witnesses->list[at].node))
        at++;
    if (at < witnesses->count)
        witness_forget(cluster, witnesses->list[at].node);
}

/* NULL: not a member, or this node itself. */
static struct witness *find_or_add(struct cluster *cluster, uint64_t node)
{
    struct witnesses *witnesses = &cluster->witnesses;
    struct witness *found = find(cluster, node);
    if (found != NULL || node == cluster->config.node || !is_member(cluster, node))
        return found;
    if (witnesses->count >= TRACKED_MAX)
        evict_non_member(cluster);
    /* Only while the last addresses still name nodes that are about to be forgotten. */
    if (witnesses->count == NODES_MAX)
        return NULL;
    witnesses->list[witnesses->count] = (struct witness){.node = node};
    return &witnesses->list[witnesses->count++];
}

void witness_begin(struct cluster *cluster)
{
    const struct cluster_directory *directory = &cluster->config.directory;
    struct witnesses *witnesses = &cluster->witnesses;
    CHECK(directory->heard_count <= NODES_MAX);
    witnesses->own = directory->write;
    witnesses->count = directory->heard_count;
    for (uint32_t i = 0; i < directory->heard_count; i++)
        witnesses->list[i] = (struct witness){
            .node = directory->heard[i].node,
            .write = directory->heard[i].write,
        };
}

/* Until it is on disk that this start was checked, the next one will compare with what this one
 * found, and must not be told of anything later. */
void witness_persisted(struct cluster *cluster, uint64_t write)
{
    struct witnesses *witnesses = &cluster->witnesses;
    witnesses->written_ms = cluster_now_ms(cluster);
    const bool checked = !cluster->starting.asks || cluster->starting.checked;
    if (checked && cluster->persisted_ticket >= witnesses->checked_ticket && write > witnesses->own)
        witnesses->own = write;
}

void witness_checked(struct cluster *cluster)
{
    cluster->witnesses.checked_ticket = cluster->ticket;
}

void witness_heard(struct cluster *cluster, uint64_t node, uint64_t boot)
{
    struct witness *witness = find_or_add(cluster, node);
    if (witness == NULL || boot < witness->boot)
        return;
    witness->boot = boot;
    witness->heard_ms = cluster_now_ms(cluster);
}

/* --- Out -------------------------------------------------------------------------------------- */

static void tell(struct cluster *cluster, uint64_t node)
{
    struct witnesses *witnesses = &cluster->witnesses;
    struct witness *witness = find_or_add(cluster, node);
    if (witness != NULL)
        witness->told = witnesses->own;
    const struct message message = {
        .kind = MESSAGE_WITNESS,
        .witness = {.kind = WITNESS_REPORT,
                    .node = cluster->config.node,
                    .boot = cluster->config.self.boot,
                    .write = witnesses->own,
                    .address = ""},
    };
    cluster_send(cluster, node, &message);
}

static bool counts_on_us(const struct effect *effect)
{
    if (effect->kind != EFFECT_SEND || effect->send.message->kind != MESSAGE_GROUP)
        return false;
    const enum group_message_type type = effect->send.message->group.type;
    return type == GROUP_APPEND_RESULT || type == GROUP_VOTE_RESULT;
}

static void tell_voters(struct cluster *cluster)
{
    const uint32_t count = cluster->effects->count;
    for (uint32_t i = 0; i < count && effects_room(cluster->effects, 1); i++) {
        const struct effect *effect = &cluster->effects->list[i];
        if (!counts_on_us(effect))
            continue;
        const struct witness *witness = find_or_add(cluster, effect->send.node);
        if (witness != NULL && witness->told < cluster->witnesses.own)
            tell(cluster, effect->send.node);
    }
}

/* After a start the list may not be applied for a while: then those that the log names. */
static void tell_all(struct cluster *cluster)
{
    const uint32_t members = system_state_members(cluster->system);
    const uint32_t count = members > 0 ? members : cluster->last_addresses.count;
    for (uint32_t i = 0; i < count; i++) {
        const uint64_t node = members > 0 ? system_state_member(cluster->system, i)->id
                                          : cluster->last_addresses.list[i].id;
        if (node != cluster->config.node && effects_room(cluster->effects, 1))
            tell(cluster, node);
    }
}

static bool logs_something(const struct effects *effects)
{
    for (uint32_t i = 0; i < effects->count; i++) {
        if (effects->list[i].kind == EFFECT_APPEND || effects->list[i].kind == EFFECT_HARD_STATE)
            return true;
    }
    return false;
}

static bool may_defer(const struct cluster *cluster)
{
    const struct witnesses *witnesses = &cluster->witnesses;
    const uint64_t now_ms = cluster_now_ms(cluster);
    return !cluster->stopping && now_ms - witnesses->logged_ms >= ACTIVE_MS &&
           now_ms - witnesses->written_ms < FLUSH_MS;
}

static void keep(struct cluster *cluster)
{
    struct witnesses *witnesses = &cluster->witnesses;
    struct heard_write *heard = arena_take(&cluster->arena, NODES_MAX * sizeof *heard);
    uint32_t count = 0;
    for (uint32_t i = 0; i < witnesses->count; i++) {
        const struct witness *witness = &witnesses->list[i];
        if (witness->write > 0 && count < TRACKED_MAX)
            heard[count++] = (struct heard_write){witness->node, witness->write};
    }
    struct effect *effect = effects_add(cluster->effects, EFFECT_REMEMBER);
    effect->remember.what = REMEMBER_HEARD;
    effect->remember.heard = heard;
    effect->remember.count = count;
    effect->remember.deferred = may_defer(cluster);
    witnesses->news = false;
}

void witness_tell(struct cluster *cluster)
{
    struct witnesses *witnesses = &cluster->witnesses;
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (!cluster->started || witnesses->own == 0)
        return;
    if (logs_something(cluster->effects))
        witnesses->logged_ms = now_ms;
    tell_voters(cluster);
    if (now_ms >= witnesses->told_ms + TELL_MS) {
        witnesses->told_ms = now_ms;
        tell_all(cluster);
    }
    const bool last = cluster->stopping && !witnesses->kept_last && witnesses->count > 0;
    if ((last || (witnesses->news && now_ms >= witnesses->kept_ms + KEEP_MS)) &&
        effects_room(cluster->effects, 1)) {
        witnesses->kept_last = cluster->stopping;
        witnesses->kept_ms = now_ms;
        keep(cluster);
    }
}

/* --- In --------------------------------------------------------------------------------------- */

/* Where the node was when it was last heard of. A process that can listen there is the only one. */
static bool lives_at(const struct cluster *cluster, uint64_t node, const char *address)
{
    struct members_view view;
    if (members_find(cluster->membership.members, node, &view) && view.life.boot > 0)
        return strcmp(view.details->peer, address) == 0;
    const struct member *member = system_state_find_member(cluster->system, node);
    return member != NULL && strcmp(member->peer, address) == 0;
}

static bool hears_another(struct cluster *cluster, const struct witness_message *asked)
{
    const struct witness *witness = find(cluster, asked->node);
    return witness != NULL && witness->heard_ms != 0 && witness->boot != asked->boot &&
           cluster_now_ms(cluster) - witness->heard_ms < START_SILENT_MS &&
           !lives_at(cluster, asked->node, asked->address);
}

/* The copy lasts until the end of the turn. */
static const char *copy_text(struct cluster *cluster, const char *text)
{
    const size_t bytes = strlen(text) + 1;
    return memcpy(arena_take(&cluster->arena, bytes), text, bytes);
}

struct effect *witness_send_to(struct cluster *cluster, const char *address,
                               const struct message *message)
{
    struct effect *effect = cluster_send(cluster, 0, message);
    effect->send.address = copy_text(cluster, address);
    return effect;
}

/* It goes to an address: no node has a link to one that asks, and it does not use its id yet. */
static void answer(struct cluster *cluster, const struct witness_message *asked)
{
    if (asked->address[0] == '\0' || !effects_room(cluster->effects, 1) ||
        !starts_asked(cluster, asked))
        return;
    const struct settings *settings = cluster_settings(cluster);
    const struct witness *witness = find(cluster, asked->node);
    const struct member *member = system_state_find_member(cluster->system, asked->node);
    const struct message message = {
        .kind = MESSAGE_WITNESS,
        .witness = {.kind = WITNESS_RESPONSE,
                    .node = asked->node,
                    .boot = asked->boot,
                    .write = witness != NULL ? witness->write : 0,
                    .place = asked->place,
                    .founds = cluster->starting.founds,
                    .from = cluster->config.node,
                    .cluster = settings != NULL ? settings->cluster_id : 0,
                    .member = settings != NULL || cluster->config.directory.write != 0,
                    .forgot = cluster->starting.out,
                    .votes = starts_votes(cluster),
                    .hears = hears_another(cluster, asked),
                    .address = member != NULL ? copy_text(cluster, member->peer) : ""},
    };
    witness_send_to(cluster, asked->address, &message);
}

enum status witness_received(struct cluster *cluster, const struct event *event)
{
    const struct witness_message *message = &event->received.message->witness;
    if (message->kind == WITNESS_REQUEST) {
        answer(cluster, message);
        return STATUS_OK;
    }
    if (message->kind == WITNESS_RESPONSE)
        return starts_answered(cluster, message);
    struct witness *witness = find_or_add(cluster, event->received.node);
    if (witness != NULL && message->node == witness->node && message->write > witness->write) {
        witness->write = message->write;
        cluster->witnesses.news = true;
    }
    return STATUS_OK;
}
