#include "cluster/step/nodes/level.h"

#include "cluster/base/check.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/state.h"
#include "cluster/step/nodes/system.h"

/* The rate limit for advertisements to an ignored peer. */
#define ADVERTISE_SOON_MS 50

/* The repeat interval of warnings. */
#define NOTE_MS 60000

static uint32_t known_here(const struct cluster *cluster)
{
    return cluster->config.level_known != 0 ? cluster->config.level_known : LEVEL_NEWEST;
}

/* Returns what a peer must support to take part at this level. */
static uint32_t required_at(uint32_t level)
{
    return level > LEVEL_SERVED_MIN ? level : LEVEL_SERVED_MIN;
}

static uint32_t required_now(const struct cluster *cluster)
{
    return required_at(cluster_level(cluster));
}

/* --- Peer levels ------------------------------------------------------------------------------ */

/* Returns peer_count if not found. */
static uint32_t find_index(const struct levels *levels, uint64_t node)
{
    uint32_t at = 0;
    while (at < levels->peer_count && levels->peers[at].node != node)
        at++;
    return at;
}

static const struct level_peer *find_peer(const struct cluster *cluster, uint64_t node)
{
    const struct levels *levels = &cluster->levels;
    const uint32_t at = find_index(levels, node);
    return at < levels->peer_count ? &levels->peers[at] : NULL;
}

/* A full table evicts the non-member that was heard least recently. */
static struct level_peer *alloc_peer(struct cluster *cluster)
{
    struct levels *levels = &cluster->levels;
    if (levels->peer_count < LEVEL_PEERS_MAX)
        return &levels->peers[levels->peer_count++];
    struct level_peer *oldest = NULL;
    for (uint32_t i = 0; i < LEVEL_PEERS_MAX; i++) {
        struct level_peer *peer = &levels->peers[i];
        if ((oldest == NULL || peer->heard_ms < oldest->heard_ms) &&
            system_state_find_member(cluster->system, peer->node) == NULL)
            oldest = peer;
    }
    CHECK(oldest != NULL);
    return oldest;
}

struct level_peer *level_heard(struct cluster *cluster, uint64_t node, uint64_t boot)
{
    struct levels *levels = &cluster->levels;
    const uint32_t at = find_index(levels, node);
    const bool known = at < levels->peer_count;
    if (known && levels->peers[at].boot >= boot)
        return &levels->peers[at];
    struct level_peer *peer = known ? &levels->peers[at] : alloc_peer(cluster);
    *peer = (struct level_peer){
        .node = node,
        .boot = boot,
        .known = LEVEL_FIRST,
        .marked = LEVEL_FIRST,
        .since_ms = cluster_now_ms(cluster),
        .heard_ms = cluster_now_ms(cluster),
    };
    return peer;
}

static struct level_peer *note_active(struct cluster *cluster, uint64_t node, uint64_t boot)
{
    struct level_peer *peer = level_heard(cluster, node, boot);
    peer->heard_ms = cluster_now_ms(cluster);
    return peer;
}

uint32_t level_shared(const struct cluster *cluster, uint64_t node)
{
    const struct level_peer *peer = find_peer(cluster, node);
    const uint32_t known = peer != NULL ? peer->known : LEVEL_FIRST;
    return known < known_here(cluster) ? known : known_here(cluster);
}

/* Returns what a member has advertised in its current boot. */
static struct level_peer advertised_by(const struct cluster *cluster, const struct member *member)
{
    if (member->id == cluster->config.node)
        return (struct level_peer){
            .node = member->id,
            .known = known_here(cluster),
            .marked = cluster->levels.marked,
            .since_ms = cluster->levels.started_ms,
        };
    const struct level_peer *peer = find_peer(cluster, member->id);
    if (peer != NULL && peer->boot >= member->boot)
        return *peer;
    return (struct level_peer){.node = member->id, .known = LEVEL_FIRST, .marked = LEVEL_FIRST};
}

/* --- Advertising ------------------------------------------------------------------------------ */

static void send(struct cluster *cluster, uint64_t to, const struct level_message *level)
{
    struct level_command *command = arena_alloc(&cluster->arena, sizeof *command);
    *command = cluster->levels.command;
    struct message message = {.kind = MESSAGE_LEVEL, .level = *level};
    message.level.command = command;
    cluster_send(cluster, to, &message);
}

void level_advertise(struct cluster *cluster, uint64_t to)
{
    const struct level_peer *peer = find_peer(cluster, to);
    const uint32_t known = peer != NULL ? peer->known : LEVEL_FIRST;
    const uint32_t marked = peer != NULL ? peer->marked : LEVEL_FIRST;
    const uint32_t mark = cluster->levels.mark;
    send(cluster, to,
         &(struct level_message){
             .node = cluster->config.node,
             .boot = cluster->config.self.boot,
             .known = known_here(cluster),
             .marked = cluster->levels.marked,
             .requests = known == LEVEL_FIRST,
             .left_out = system_state_left_out(cluster->system, to),
             .mark = known >= required_at(mark) && marked < mark ? mark : 0,
         });
}

/* Advertises ahead of schedule, to a peer that asked or is being ignored. */
static void advertise_soon(struct cluster *cluster, struct level_peer *peer)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (now_ms < peer->advertise_ms || !cluster_has_capacity(cluster))
        return;
    peer->advertise_ms = now_ms + ADVERTISE_SOON_MS;
    level_advertise(cluster, peer->node);
}

void level_link(struct cluster *cluster, const struct cluster_event *event)
{
    if (event->link.what == MEMBERS_LINK_UP && cluster_has_capacity(cluster))
        level_advertise(cluster, event->link.node);
}

void level_advertise_member(struct cluster *cluster, uint64_t to, const struct member *member)
{
    const struct level_peer advert = advertised_by(cluster, member);
    send(cluster, to,
         &(struct level_message){
             .node = member->id,
             .boot = member->boot,
             .known = advert.known,
             .marked = advert.marked,
         });
}

/* Every second, which also repairs lost messages. */
static void advertise_to_all(struct cluster *cluster)
{
    struct levels *levels = &cluster->levels;
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (now_ms < levels->advertise_ms ||
        !effects_have_space(cluster->effects, NODES_MAX + GROUP_EFFECTS_MAX))
        return;
    levels->advertise_ms = cluster_next_second_ms(cluster);
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++) {
        const uint64_t node = system_state_member(cluster->system, i)->id;
        if (node != cluster->config.node && !membership_gone(cluster, node))
            level_advertise(cluster, node);
    }
}

/* --- Receiving -------------------------------------------------------------------------------- */

static void note_older(struct cluster *cluster, const struct level_peer *peer)
{
    struct levels *levels = &cluster->levels;
    if (cluster_now_ms(cluster) < levels->note_ms)
        return;
    levels->note_ms = cluster_now_ms(cluster) + NOTE_MS;
    const struct member *member = system_state_find_member(cluster->system, peer->node);
    cluster_note(cluster, NOTE_WARNING,
                 "node %s (%016llx) is not listened to: its program knows level %u, and this node "
                 "needs level %u: upgrade that node",
                 member != NULL ? member->name.text : "(unlisted)", (unsigned long long)peer->node,
                 peer->known, required_now(cluster));
}

static void hear_left_out(struct cluster *cluster)
{
    if (cluster->levels.left_out)
        return;
    cluster->levels.left_out = true;
    cluster_note(cluster, NOTE_ERROR,
                 "this node was removed, or the cluster's level rose without it, and its peers "
                 "ignore it: start it with an empty data directory to join as a new member");
}

bool cluster_is_excluded(const struct cluster *cluster)
{
    return cluster->levels.left_out;
}

static void hear_command(struct cluster *cluster, const struct level_command *command)
{
    if (command->stamp <= cluster->levels.command.stamp)
        return;
    cluster->levels.command = *command;
    cluster->levels.advertise_ms = 0;
}

void level_received(struct cluster *cluster, const struct cluster_event *event)
{
    const struct level_message *level = &event->received.message->level;
    const uint64_t from = event->received.node;
    if (level->node == cluster->config.node || from == 0)
        return;
    struct level_peer *peer = level_heard(cluster, level->node, level->boot);
    const bool current = peer->boot == level->boot;
    if (current) {
        peer->known = level->known > peer->known ? level->known : peer->known;
        peer->marked = level->marked > peer->marked ? level->marked : peer->marked;
    }
    if (level->node != from || (current && !migration_accepts(cluster, peer)))
        return;
    if (level->requests)
        advertise_soon(cluster, peer);
    if (current && peer->known < required_now(cluster) &&
        !system_state_left_out(cluster->system, from))
        note_older(cluster, peer);
    if (peer->known < LEVEL_SERVED_MIN)
        return;
    hear_command(cluster, level->command);
    /* A restarted node knows no members until an entry is committed, so it believes any peer. */
    const bool starting = cluster_settings(cluster) == NULL;
    const bool member = system_state_find_member(cluster->system, from) != NULL;
    if ((member || starting) && level->left_out)
        hear_left_out(cluster);
    if (member && level->mark <= known_here(cluster))
        level_mark(cluster, level->mark);
}

/* --- Filtering peers -------------------------------------------------------------------------- */

/* Returns true if state-changing messages may be exchanged with this node. */
static bool is_heard(const struct cluster *cluster, uint64_t node)
{
    const struct level_peer *peer = find_peer(cluster, node);
    return peer != NULL && peer->known >= required_now(cluster) &&
           !system_state_left_out(cluster->system, node);
}

bool level_accepts_message(struct cluster *cluster, const struct cluster_event *event)
{
    const enum message_kind kind = event->received.message->kind;
    struct level_peer *peer = note_active(cluster, event->received.node, event->received.boot);
    if (peer->boot != event->received.boot)
        return false; /* from an earlier boot */
    if (is_heard(cluster, peer->node))
        return true;
    advertise_soon(cluster, peer);
    return kind == MESSAGE_JOIN || kind == MESSAGE_REFUSED;
}

enum status level_admits(struct cluster *cluster, const struct member *member)
{
    if (member->id == cluster->config.node)
        return STATUS_OK;
    if (system_state_left_out(cluster->system, member->id))
        return STATUS_CONFLICT;
    const struct level_peer *peer = note_active(cluster, member->id, member->boot);
    if (peer->known >= required_now(cluster))
        return STATUS_OK;
    return peer->known == LEVEL_FIRST ? STATUS_NOT_FOUND : STATUS_UNSUPPORTED;
}

/* Returns the level that an append or snapshot of a range needs. It exceeds the cluster's if this
 * node's system state is behind, and then that state does not show who was excluded either. */
static uint32_t level_needed(const struct cluster *cluster, const struct message *message)
{
    if (message->kind == MESSAGE_SNAPSHOT) {
        const struct range_state *state = cluster_range_state(cluster, message->snapshot.group);
        return state != NULL ? range_state_level(state) : LEVEL_FIRST;
    }
    const struct group_message *sent = &message->group;
    uint32_t level = LEVEL_FIRST;
    for (uint32_t i = 0; sent->group != GROUP_SYSTEM && i < sent->append.count; i++) {
        const struct log_entry *entry = &sent->append.entries[i];
        struct record record;
        if (entry->type == ENTRY_COMMAND &&
            record_decode(&record, entry->data, entry->bytes) == STATUS_OK && record.level > level)
            level = record.level;
    }
    return level;
}

/* Returns true if the message has a pending LEVEL record that excludes the node. Until that is
 * applied, the node is still heard, and its program would skip the record. */
static bool excludes(const struct cluster *cluster, const struct message *message, uint64_t node)
{
    if (message->kind != MESSAGE_GROUP || message->group.group != GROUP_SYSTEM)
        return false;
    for (uint32_t i = 0; i < message->group.append.count; i++) {
        const struct log_entry *entry = &message->group.append.entries[i];
        struct record record;
        if (entry->type != ENTRY_COMMAND ||
            record_decode(&record, entry->data, entry->bytes) != STATUS_OK ||
            record.kind != RECORD_LEVEL || record.level <= cluster_level(cluster))
            continue;
        struct reader reader;
        struct left_out left_out;
        reader_init(&reader, record.body, record.body_bytes);
        if (left_out_decode(&left_out, &reader) && left_out_has(&left_out, node))
            return true;
    }
    return false;
}

static bool is_held_back(const struct cluster *cluster, const struct effect *effect)
{
    if (effect->kind != EFFECT_SEND)
        return false;
    const struct message *message = effect->send.message;
    const bool changes = message->kind == MESSAGE_SNAPSHOT ||
                         (message->kind == MESSAGE_GROUP && message->group.type == GROUP_APPEND);
    if (!changes)
        return false;
    const uint64_t node = effect->send.node;
    const uint32_t shared = level_shared(cluster, node);
    return !is_heard(cluster, node) || excludes(cluster, message, node) ||
           (shared < known_here(cluster) && shared < level_needed(cluster, message));
}

void level_hold_back(struct cluster *cluster)
{
    struct effects *effects = cluster->effects;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < effects->count; i++) {
        if (is_held_back(cluster, &effects->list[i]))
            continue;
        if (kept != i)
            effects->list[kept] = effects->list[i];
        kept++;
    }
    effects->count = kept;
}

/* --- Marking ---------------------------------------------------------------------------------- */

void level_mark(struct cluster *cluster, uint32_t level)
{
    struct levels *levels = &cluster->levels;
    if (level <= levels->marked || level <= levels->marking ||
        !effects_have_space(cluster->effects, 1))
        return;
    struct effect *effect = effects_add(cluster->effects, EFFECT_MARK);
    effect->write_seq = cluster->write_seq;
    effect->mark.level = level;
    levels->marking = level;
    levels->marking_write_seq = cluster->write_seq;
}

void level_persisted(struct cluster *cluster)
{
    struct levels *levels = &cluster->levels;
    if (levels->marking <= levels->marked ||
        cluster->persisted_write_seq < levels->marking_write_seq)
        return;
    levels->marked = levels->marking;
    levels->advertise_ms = 0;
    cluster_note(cluster, NOTE_INFO,
                 "the data directory is marked: it requires a program that supports level %u",
                 levels->marked);
}

/* --- Raising the level ------------------------------------------------------------------------ */

static bool is_named(const struct level_command *command, uint64_t node)
{
    for (uint32_t i = 0; i < command->without_count; i++) {
        if (command->without[i] == node)
            return true;
    }
    return false;
}

/* Returns true if the member lacks the level, or died before marking its directory. */
static bool holds_back(const struct cluster *cluster, const struct level_peer *advert,
                       uint32_t next)
{
    return advert->known < required_at(next) ||
           (advert->marked < next && membership_gone(cluster, advert->node));
}

/* Exclusion is permanent, so it must not cost any group its quorum. The route checks this too, but
 * nodes may fail between the command and the LEVEL record. */
static bool can_exclude(const struct cluster *cluster, uint32_t next)
{
    uint64_t nodes[NODES_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++) {
        const struct level_peer advert =
            advertised_by(cluster, system_state_member(cluster->system, i));
        if (holds_back(cluster, &advert, next) && is_named(&cluster->levels.command, advert.node))
            nodes[count++] = advert.node;
    }
    return cluster_check_spare(cluster, nodes, count) == STATUS_OK;
}

/* Returns true if the level must wait for this member. One that the operator excluded still counts
 * if it returns and supports the level. */
static bool counts(const struct cluster *cluster, const struct level_peer *advert, uint32_t next)
{
    const struct level_command *command = &cluster->levels.command;
    if (system_state_left_out(cluster->system, advert->node))
        return false;
    return command->mode != LEVEL_RAISE || command->level != next ||
           !is_named(command, advert->node) || !holds_back(cluster, advert, next) ||
           !can_exclude(cluster, next);
}

/* Returns the monotonic time at which the wait after the last restart ends. */
static uint64_t rest_ends_ms(const struct cluster *cluster, uint32_t next)
{
    uint64_t last_ms = 0;
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++) {
        const struct level_peer advert =
            advertised_by(cluster, system_state_member(cluster->system, i));
        if (counts(cluster, &advert, next) && advert.since_ms > last_ms)
            last_ms = advert.since_ms;
    }
    return last_ms + cluster->config.level_wait_ms;
}

/* Lists and counts the members that lack support for the level or, with `marks`, its mark. */
static uint32_t list_lacking(const struct cluster *cluster, uint32_t next, bool marks,
                             uint64_t nodes[NODES_MAX])
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++) {
        const struct level_peer advert =
            advertised_by(cluster, system_state_member(cluster->system, i));
        const bool lacks = marks ? advert.marked < next : advert.known < required_at(next);
        if (lacks && counts(cluster, &advert, next))
            nodes[count++] = advert.node;
    }
    return count;
}

void cluster_level_view(const struct cluster *cluster, struct cluster_level_view *ret_view)
{
    const struct level_command *command = &cluster->levels.command;
    const uint64_t now_ms = cluster_now_ms(cluster);
    struct cluster_level_view view = {
        .level = cluster_level(cluster),
        .known = known_here(cluster),
        .next = cluster_level(cluster) + 1,
        .left_out = cluster->levels.left_out,
    };
    const bool migrates = view.level < LEVEL_SERVED_MIN;
    const bool raised = migrates || (command->mode == LEVEL_RAISE && command->level == view.next);
    const uint64_t rest_ms = raised ? 0 : rest_ends_ms(cluster, view.next);
    if (command->mode == LEVEL_HOLD && command->until_us > cluster->now.physical_us)
        view.held_until_us = command->until_us;
    if (view.next > view.known || cluster_settings(cluster) == NULL) {
        view.next = 0;
        view.waits = LEVEL_WAITS_FOR_NOTHING;
    } else if ((view.count = list_lacking(cluster, view.next, false, view.nodes)) > 0) {
        view.waits = LEVEL_WAITS_FOR_NODES;
    } else if (view.held_until_us != 0 && !migrates) {
        view.waits = LEVEL_WAITS_FOR_OPERATOR;
    } else if (now_ms < rest_ms) {
        view.waits = LEVEL_WAITS_FOR_REST;
        view.rest_until_us = cluster->now.physical_us + (rest_ms - now_ms) * 1000;
    } else {
        view.count = list_lacking(cluster, view.next, true, view.nodes);
        view.waits = LEVEL_WAITS_FOR_MARKS;
    }
    *ret_view = view;
}

/* Earlier exclusions remain. */
static void list_left_out(const struct cluster *cluster, uint32_t next, struct left_out *left_out)
{
    *left_out = (struct left_out){0};
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++) {
        const struct level_peer advert =
            advertised_by(cluster, system_state_member(cluster->system, i));
        if (counts(cluster, &advert, next))
            continue;
        uint32_t at = left_out->count++;
        for (; at > 0 && left_out->list[at - 1] > advert.node; at--)
            left_out->list[at] = left_out->list[at - 1];
        left_out->list[at] = advert.node;
    }
}

/* Waits for pending member changes. No member is added while LEVEL is pending. */
static void log_level(struct cluster *cluster, uint32_t next)
{
    const uint64_t applied = group_applied(cluster->system_replica->group);
    if (cluster->levels.index > applied || cluster->joining.index > applied)
        return;
    struct left_out left_out;
    list_left_out(cluster, next, &left_out);
    uint8_t body[LEFT_OUT_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    left_out_encode(&left_out, &writer);
    CHECK(writer_ok(&writer));
    const struct record record = {
        .kind = RECORD_LEVEL,
        .level = next,
        .body = body,
        .body_bytes = writer.used,
    };
    const enum status logged =
        replicas_propose(cluster, cluster->system_replica->group, &record, &cluster->levels.index);
    (void)logged; /* the next tick retries */
}

/* Advances the upgrade, on the system group's leader. */
static void lead(struct cluster *cluster)
{
    struct levels *levels = &cluster->levels;
    struct cluster_level_view view = {.waits = LEVEL_WAITS_FOR_NOTHING};
    /* Only this directory's mark says that the migration has ended (migration.h). */
    if (system_leads(cluster) && system_state_level(cluster->system) < cluster_level(cluster))
        log_level(cluster, cluster_level(cluster));
    else if (system_leads(cluster) && !levels->migration.refused)
        cluster_level_view(cluster, &view);
    const uint32_t mark = view.waits == LEVEL_WAITS_FOR_MARKS ? view.next : 0;
    if (mark > levels->mark)
        levels->advertise_ms = 0;
    levels->mark = mark;
    level_mark(cluster, mark);
    if (mark != 0 && view.count == 0)
        log_level(cluster, mark);
}

void level_tick(struct cluster *cluster)
{
    if (cluster->levels.started_ms == 0)
        cluster->levels.started_ms = cluster_now_ms(cluster);
    if (cluster_settings(cluster) == NULL)
        return;
    migration_tick(cluster);
    if (system_state_level(cluster->system) < known_here(cluster))
        lead(cluster);
    advertise_to_all(cluster);
}

void level_handle_command(struct cluster *cluster, const struct level_command *command)
{
    struct level_command newest = *command;
    const uint64_t now = hlc_now(&cluster->hlc, cluster->now.physical_us);
    const uint64_t before = cluster->levels.command.stamp;
    newest.stamp = now > before ? now : before + 1;
    hear_command(cluster, &newest);
}

uint32_t cluster_level(const struct cluster *cluster)
{
    const uint32_t logged = system_state_level(cluster->system);
    return cluster->config.level_marked >= LEVEL_SERVED_MIN ? required_at(logged) : logged;
}

void level_begin(struct cluster *cluster)
{
    const uint32_t marked = cluster->config.level_marked;
    cluster->levels.marked = marked != 0 ? marked : LEVEL_FIRST;
}
