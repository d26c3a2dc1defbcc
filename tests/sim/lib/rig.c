#include "tests/sim/lib/rig.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/purge.h"
#include "tests/sim/lib/disk_snapshot.h"
#include "tests/sim/lib/mail.h"
#include "tests/sim/lib/worklists_check.h"

#define STEP_US       1000
#define LATE_US       5000
#define MONOTONIC_US  1000000
#define SETTLE_MS_MAX 10000
#define FIRST_NODE_ID 500
#define STRANGER_ID   400
#define REDIAL_US     100000

/* With more ranges, checking the work lists after every step would dominate a test. */
#define CHECKED_RANGES_MAX 16

struct rig_letter {
    struct rig_letter *next; /* in the order of sending */
    uint64_t sent_us, stamp, boot, to_boot;
    uint32_t from, to;
    bool nameless;   /* the sender is not active, so it omits its id */
    bool in_cluster; /* the sender is */
    struct mail mail;
};

static struct now now_of(const struct rig *rig, uint32_t node)
{
    return (struct now){
        .monotonic_us = MONOTONIC_US + rig->now_us,
        .physical_us =
            (uint64_t)((int64_t)(RIG_START_US + rig->now_us) + rig->nodes[node].offset_us),
        .uncertainty_us = rig->nodes[node].unsynchronised ? 16000000 : 500,
    };
}

uint64_t rig_epoch(const struct rig *rig)
{
    return epoch_of(hlc_from_us(RIG_START_US + rig->now_us), rig->settings.epoch_ms);
}

/* Returns true if the message is an unsolicited summary and `pushes_lost` is set. */
static bool is_lost_push(struct rig *rig, uint32_t from, uint32_t to, const struct message *message)
{
    if (message->kind == MESSAGE_PULL)
        rig->pulls[to][from]++;
    if (message->kind != MESSAGE_SUMMARY)
        return false;
    if (rig->pulls[from][to] == 0)
        return rig->pushes_lost;
    rig->pulls[from][to]--;
    return false;
}

/* Returns RIG_NO_NODE for the id of a replaced disk. */
static uint32_t find_node(const struct rig *rig, uint64_t id)
{
    CHECK(id >= FIRST_NODE_ID);
    for (uint32_t i = 0; i < rig->count; i++) {
        if (rig->members[i].id == id)
            return i;
    }
    return RIG_NO_NODE;
}

static uint32_t find_address(const struct rig *rig, const char *address)
{
    for (uint32_t i = 0; i < rig->count; i++) {
        if (strcmp(rig->members[i].peer, address) == 0)
            return i;
    }
    return RIG_NO_NODE;
}

/* Returns `link_count` if there is no such link. */
static uint32_t find_link(const struct rig_node *it, uint64_t id)
{
    uint32_t at = 0;
    while (at < it->link_count && it->links[at] != id)
        at++;
    return at;
}

static void dial(struct rig *rig, uint32_t from, uint64_t id, const char *address)
{
    struct rig_node *it = &rig->nodes[from];
    const uint32_t to = find_node(rig, id);
    if (find_link(it, id) == it->link_count) {
        CHECK(it->link_count < LINKS_MAX);
        it->links[it->link_count++] = id;
    }
    CHECK(strlen(address) <= ADDRESS_LENGTH_MAX);
    if (to != RIG_NO_NODE)
        memcpy(it->dialled[to], address, strlen(address) + 1);
}

static void hang_up(struct rig *rig, uint32_t from, uint64_t id)
{
    struct rig_node *it = &rig->nodes[from];
    const uint32_t at = find_link(it, id), to = find_node(rig, id);
    CHECK(at < it->link_count);
    it->links[at] = it->links[--it->link_count];
    if (to == RIG_NO_NODE)
        return;
    it->dialled[to][0] = '\0';
    it->linked[to] = 0;
}

static bool reaches(const struct rig *rig, uint32_t from, uint32_t to)
{
    return from == to || strcmp(rig->nodes[from].dialled[to], rig->members[to].peer) == 0;
}

/* Returns NULL if the message is addressed to a node id. */
static const char *address_of(const struct rig *rig, uint32_t from, const struct effect *effect)
{
    const uint64_t node = effect->send.node;
    return node >= 1 && node <= RIG_NODES_MAX ? rig->nodes[from].contacts[node - 1].address
                                              : effect->send.address;
}

static uint64_t one_way_us(const struct rig *rig, uint32_t from, uint32_t to)
{
    return UINT64_C(500) * rig->trips_ms[from][to];
}

static void put_letter(struct rig *rig, uint32_t from, uint32_t to, const struct effect *effect,
                       enum rig_fate fate)
{
    struct rig_letter *letter = calloc(1, sizeof *letter);
    CHECK(letter != NULL);
    *letter = (struct rig_letter){
        .sent_us = rig->now_us + one_way_us(rig, from, to) + (fate == RIG_LATE ? LATE_US : 0),
        .stamp = rig->effects.stamp,
        .boot = rig->nodes[from].boot,
        .to_boot = address_of(rig, from, effect) == NULL ? rig->nodes[from].heard[to] : 0,
        .from = from,
        .to = to,
        .nameless = !cluster_may_use_id(rig->nodes[from].core),
        .in_cluster =
            !rig->nodes[from].began_empty || cluster_settings(rig->nodes[from].core) != NULL,
    };
    mail_init(&letter->mail, effect->send.message);
    if (fate == RIG_DAMAGED) {
        CHECK(letter->mail.message.kind == MESSAGE_SNAPSHOT);
        const struct snapshot_message *snapshot = &letter->mail.message.snapshot;
        ((uint8_t *)(uintptr_t)snapshot->data)[snapshot->bytes - 1] ^= 1;
    }
    const bool appends = rig->letters != NULL && rig->last_letter->sent_us <= letter->sent_us;
    struct rig_letter **link = appends ? &rig->last_letter->next : &rig->letters;
    while (*link != NULL && (*link)->sent_us <= letter->sent_us)
        link = &(*link)->next;
    if (*link == NULL)
        rig->last_letter = letter;
    letter->next = *link;
    *link = letter;
}

/* Limits chunks per turn, because heartbeats queue behind bulk data. */
static void count_chunk(struct rig *rig, const struct message *message)
{
    if (message->kind != MESSAGE_SNAPSHOT || message->snapshot.to == 0)
        return;
    rig->chunks++;
    rig->turn_chunks++;
    CHECK(rig->turn_chunks <= 1);
}

static bool is_cut(const struct rig_node *from, uint32_t to, enum message_kind kind)
{
    return from->mute_to[to] || (message_is_bulk(kind) && from->bulk_to[to].blocked);
}

static bool is_muted(const struct rig *rig, uint32_t from, uint32_t to, enum message_kind kind)
{
    const struct rig_node *sender = &rig->nodes[from];
    const uint64_t via =
        rig->relays ? cluster_detour(sender->core, rig->members[to].id, (uint8_t)kind).via : 0;
    if (via == 0)
        return is_cut(sender, to, kind);
    const uint32_t middle = find_node(rig, via);
    return middle == RIG_NO_NODE || is_cut(sender, middle, kind) ||
           is_cut(&rig->nodes[middle], to, kind);
}

static void probe(struct rig *rig, uint32_t from, const struct effect *effect)
{
    const uint32_t to = find_node(rig, effect->probe.node);
    if (to == RIG_NO_NODE || rig->nodes[to].boot != effect->probe.boot)
        return;
    struct rig_node *sender = &rig->nodes[from];
    struct rig_bulk *bulk = &sender->bulk_to[to];
    bulk->probes++;
    bulk->redials += effect->probe.redial;
    bulk->blocked &= bulk->stays_blocked || !effect->probe.redial;
    bulk->progressed |= !bulk->blocked && !sender->mute && !sender->mute_to[to] &&
                        !rig->nodes[to].deaf && reaches(rig, from, to);
}

static void post(struct rig *rig, uint32_t from, const struct effect *effect)
{
    const struct message *message = effect->send.message;
    if (message->kind == MESSAGE_GROUP && message->group.group == rig->silent_group)
        return;
    if (message->kind == MESSAGE_LEARNED && message->learned.range == rig->silent_group)
        return;
    count_chunk(rig, message);
    if (!mail_fits(message)) {
        rig->oversized++;
        return;
    }
    const char *address = address_of(rig, from, effect);
    const uint32_t to =
        address != NULL ? find_address(rig, address) : find_node(rig, effect->send.node);
    if (to == RIG_NO_NODE || rig->nodes[from].mute || is_muted(rig, from, to, message->kind) ||
        rig->nodes[to].deaf || (address == NULL && !reaches(rig, from, to)))
        return;
    if (message->kind == MESSAGE_GROUP && message->group.group == rig->nodes[to].deaf_to)
        return;
    if (is_lost_push(rig, from, to, message))
        return;
    const enum rig_fate fate = rig->fate != NULL ? rig->fate(message) : RIG_ARRIVES;
    if (fate != RIG_LOST)
        put_letter(rig, from, to, effect, fate);
    if (fate == RIG_TWICE)
        put_letter(rig, from, to, effect, RIG_LATE);
}

/* Checks durability (P1) at the moment of the acknowledgement. */
static void check_durable(const struct rig *rig, const struct result *result)
{
    if (!outcome_accepted(result->outcome))
        return;
    uint32_t disks = 0;
    for (uint32_t i = 0; i < rig->count; i++) {
        const struct disk_group *group = disk_find(&rig->nodes[i].disk, result->range);
        disks += group != NULL && group->count >= result->log_index;
    }
    /* Use the leader's configuration or, without a leader, the smallest possible one. */
    const uint32_t leader = rig_leader(rig, result->range);
    const uint32_t voters =
        leader != RIG_NO_NODE ? cluster_voters(rig->nodes[leader].core, result->range) : 1;
    CHECK(disks > voters / 2);
}

static void take_replies(struct rig *rig, const struct effect *effect)
{
    for (uint32_t i = 0; i < effect->reply.count; i++) {
        CHECK(rig->reply_count < RIG_REPLIES_MAX);
        check_durable(rig, &effect->reply.replies[i].result);
        if (rig->replied != NULL)
            rig->replied(&effect->reply.replies[i]);
        else
            rig->replies[rig->reply_count++] = effect->reply.replies[i];
    }
}

static void take_defined(struct rig *rig, const struct effect *effect)
{
    rig->defined_count++;
    rig->defined = (struct rig_defined){
        .token = effect->defined.token,
        .status = effect->defined.status,
        .version = effect->defined.version,
        .active_from_epoch = effect->defined.active_from_epoch,
        .missing_count = effect->defined.missing_count,
        .limit = effect->defined.limit,
        .retry_after_ms = effect->defined.retry_after_ms,
    };
    for (uint32_t i = 0; i < effect->defined.missing_count; i++)
        rig->defined.missing[i] = effect->defined.missing[i];
}

static void take_note(struct rig *rig, uint32_t node, const struct effect *effect)
{
    if (effect->note.level == NOTE_WARNING && strstr(effect->note.text, "clock") != NULL)
        rig->nodes[node].clock_notes++;
    rig->nodes[node].suspicions += strstr(effect->note.text, "is suspected") != NULL;
    if (effect->note.level == NOTE_WARNING)
        (void)snprintf(rig->warning, sizeof rig->warning, "%s", effect->note.text);
    if (effect->note.level != NOTE_ERROR)
        return;
    rig->error_count++;
    (void)snprintf(rig->error, sizeof rig->error, "%s", effect->note.text);
}

static void answer_read(struct rig *rig, uint32_t node, const struct effect *effect)
{
    const struct disk_group *group = disk_find(&rig->nodes[node].disk, effect->group);
    CHECK(group != NULL);
    CHECK(effect->read_log.first > group->compacted && effect->read_log.first <= group->count);
    const uint64_t last =
        effect->read_log.last < group->count ? effect->read_log.last : group->count;
    const struct cluster_event event = {
        .kind = EVENT_LOG_READ,
        .log_read = {.group = effect->group,
                     .first = effect->read_log.first,
                     .entries = &group->entries[effect->read_log.first - 1],
                     .count = (uint32_t)(last - effect->read_log.first + 1)},
    };
    rig_event(rig, node, &event);
}

static void carry_out(struct rig *rig, uint32_t node, const struct effect *effect)
{
    switch (effect->kind) {
    case EFFECT_SEND:
        post(rig, node, effect);
        break;
    case EFFECT_HARD_STATE:
    case EFFECT_APPEND:
    case EFFECT_TRUNCATE:
    case EFFECT_COMPACT:
    case EFFECT_DROP:
    case EFFECT_MARK:
    case EFFECT_REMEMBER:
        disk_add(&rig->nodes[node].disk, effect);
        if (effect->kind == EFFECT_COMPACT)
            rig->nodes[node].disk.marks.purging = cluster_purge(rig->nodes[node].core).replicas > 0;
        break;
    case EFFECT_FOUND:
        rig->nodes[node].founds = true;
        break;
    case EFFECT_REFUSE:
        rig->nodes[node].refused = effect->refuse.cluster;
        break;
    case EFFECT_SNAPSHOT_BEGIN:
    case EFFECT_SNAPSHOT_CHUNK:
    case EFFECT_SNAPSHOT_COMMIT:
    case EFFECT_SNAPSHOT_ABORT:
        disk_snapshot_check(rig->nodes[node].core, effect);
        disk_snapshot_add(&rig->nodes[node].disk, effect, rig->now_us + STEP_US,
                          rig->nodes[node].full);
        break;
    case EFFECT_REPLY:
        take_replies(rig, effect);
        break;
    case EFFECT_DEFINED:
        take_defined(rig, effect);
        break;
    case EFFECT_QUERIED:
        rig->answer = *effect->queried.reply;
        rig->answer_token = effect->queried.token;
        rig->answer_count++;
        if (rig->answered != NULL)
            rig->answered(effect->queried.reply);
        break;
    case EFFECT_PUBLISH:
        global_board_release(effect->publish.board);
        break;
    case EFFECT_NOTE:
        take_note(rig, node, effect);
        break;
    case EFFECT_DIAL:
        dial(rig, node, effect->dial.node, effect->dial.address);
        break;
    case EFFECT_HANG_UP:
        hang_up(rig, node, effect->hang_up.node);
        break;
    case EFFECT_PROBE:
        probe(rig, node, effect);
        break;
    case EFFECT_READ_LOG:
        break;
    }
}

static void end_turn(struct rig *rig, uint32_t node)
{
    struct rig_node *it = &rig->nodes[node];
    (void)disk_submit(&it->disk, cluster_ticket(it->core), rig->now_us + STEP_US);
    cluster_turn_end(it->core);
    rig->turn_chunks = 0;
}

/* Runs one step and its effects. Log reads are collected and answered after the turn. */
static void step(struct rig *rig, uint32_t node, const struct cluster_event *event,
                 struct effect *ret_reads, uint32_t *reads)
{
    struct rig_node *it = &rig->nodes[node];
    struct cluster_event next = *event;
    do {
        if (next.kind == EVENT_CONTINUE) {
            end_turn(rig, node);
            it->continued++;
        }
        const struct now now = now_of(rig, node);
        CHECK(cluster_step(it->core, &now, &next, &rig->effects) == STATUS_OK);
        if (rig->settings.ranges <= CHECKED_RANGES_MAX || next.kind == EVENT_TICK)
            CHECK(worklists_check(it->core) == NULL);
        for (uint32_t i = 0; i < rig->effects.count; i++) {
            const struct effect *effect = &rig->effects.list[i];
            carry_out(rig, node, effect);
            if (effect->kind == EFFECT_READ_LOG) {
                CHECK(*reads < RANGES_MAX);
                ret_reads[(*reads)++] = *effect;
            }
        }
        if (it->seeks && !cluster_needs_contacts(it->core)) {
            it->seeks = false;
            memset(it->contacts, 0, sizeof it->contacts);
        }
        next = (struct cluster_event){.kind = EVENT_CONTINUE};
    } while (rig->effects.more);
}

void rig_event(struct rig *rig, uint32_t node, const struct cluster_event *event)
{
    rig_turn(rig, node, event, 1);
}

void rig_turn(struct rig *rig, uint32_t node, const struct cluster_event *events,
              uint32_t event_count)
{
    struct rig_node *it = &rig->nodes[node];
    struct effect *reads = calloc(RANGES_MAX, sizeof *reads);
    CHECK(reads != NULL);
    uint32_t count = 0;
    for (uint32_t i = 0; i < event_count; i++)
        step(rig, node, &events[i], reads, &count);
    if (cluster_must_forward(it->core))
        step(rig, node, &(struct cluster_event){.kind = EVENT_FORWARD}, reads, &count);
    if (cluster_gathered(it->core) && disk_next_us(&it->disk) == UINT64_MAX) {
        const struct cluster_event flush = {.kind = EVENT_FLUSH};
        step(rig, node, &flush, reads, &count);
    }
    end_turn(rig, node);
    for (uint32_t i = 0; i < count; i++)
        answer_read(rig, node, &reads[i]);
    free(reads);
}

static void boot(struct rig *rig, uint32_t node)
{
    struct rig_node *it = &rig->nodes[node];
    it->boot++;
    memset(it->dialled, 0, sizeof it->dialled);
    memset(it->contacts, 0, sizeof it->contacts);
    it->seeks = false;
    it->began_empty = false;
    it->link_count = 0;
    memset(it->linked, 0, sizeof it->linked);
    memset(it->heard, 0, sizeof it->heard);
    struct cluster_config config = {
        .node = rig->members[node].id,
        .seed = 7 * it->boot + node,
        .index_secret = 11 * it->boot + node,
        .secret = {(uint8_t)(node + 1)},
        .tail_bytes_max = TAIL_BYTES_MAX,
        .caps = rig->caps,
        .snapshot_bytes = rig->snapshot_bytes,
        .snapshot_us = rig->snapshot_us,
        .spread_after_ms = rig->spread_after_ms,
        .level_known = it->knows,
        .level_marked = it->disk.level,
        .level_wait_ms = rig->level_wait_ms,
        .round_trip_ms = rig->round_trip_ms,
        .self = rig->members[node],
    };
    config.self.boot = it->boot;
    /* A real node refuses to open data marked with a level that it does not support. */
    CHECK(it->knows == 0 || it->disk.level <= it->knows);
    config.directory = disk_open(&it->disk);
    it->core = cluster_new(&config);
    CHECK(it->core != NULL);
}

void rig_init(struct rig *rig, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms)
{
    rig_init_taking(rig, nodes, ranges, epoch_ms, 0);
}

static void lay_out(struct rig *rig, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms,
                    uint32_t snapshot_bytes)
{
    CHECK(nodes >= 1 && nodes <= RIG_NODES_MAX);
    memset(rig, 0, sizeof *rig);
    rig->count = nodes;
    rig->snapshot_bytes = snapshot_bytes;
    rig->silent_group = RIG_NO_GROUP;
    rig->settings = (struct settings){
        .cluster_id = 1,
        .first_epoch = epoch_of(hlc_from_us(RIG_START_US), epoch_ms),
        .ranges = ranges,
        .founding_replicas = nodes,
        .epoch_ms = epoch_ms,
        .players_max = 64 * ranges,
        .replace_after_ms = 3000,
    };
    for (uint32_t i = 0; i < nodes; i++) {
        struct member *member = &rig->members[i];
        member->id = FIRST_NODE_ID + i;
        member->boot = 1;
        const char name[3] = {'n', (char)('1' + (int)i), '\0'};
        CHECK(name_set(&member->name, name, 2) == STATUS_OK);
        (void)snprintf(member->peer, sizeof member->peer, "tcp://n%u:1", (unsigned)(i + 1));
    }
    for (uint32_t i = 0; i < nodes; i++) {
        rig->nodes[i].deaf_to = RIG_NO_GROUP;
        rig->nodes[i].off = true;
        disk_init(&rig->nodes[i].disk);
    }
}

static struct settings_change founding_settings(const struct rig *rig)
{
    return (struct settings_change){.which = rig->round_trip_ms != 0 ? SETTING_ROUND_TRIP : 0,
                                    .values.round_trip_ms = rig->round_trip_ms};
}

void rig_found(struct rig *rig, uint32_t founders)
{
    const struct cluster_event event = {
        .kind = EVENT_FOUND,
        .found = {.settings = &rig->settings,
                  .members = rig->members,
                  .count = founders,
                  .level = rig->nodes[0].knows,
                  .live = founding_settings(rig)},
    };
    for (uint32_t i = 0; i < founders; i++) {
        boot(rig, i);
        rig->nodes[i].off = false;
        rig_event(rig, i, &event);
    }
}

void rig_init_taking(struct rig *rig, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms,
                     uint32_t snapshot_bytes)
{
    lay_out(rig, nodes, ranges, epoch_ms, snapshot_bytes);
    rig_found(rig, nodes);
}

void rig_init_at(struct rig *rig, uint32_t level, uint32_t nodes, uint32_t ranges,
                 uint32_t epoch_ms)
{
    lay_out(rig, nodes, ranges, epoch_ms, 0);
    for (uint32_t i = 0; i < nodes; i++)
        rig->nodes[i].knows = level;
    rig_found(rig, nodes);
}

void rig_init_old(struct rig *rig, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms)
{
    rig_init_at(rig, 1, nodes, ranges, epoch_ms);
}

void rig_init_alone_at(struct rig *rig, uint32_t level, uint32_t nodes, uint32_t replicas,
                       uint32_t ranges, uint32_t epoch_ms)
{
    lay_out(rig, nodes, ranges, epoch_ms, 0);
    for (uint32_t i = 0; i < nodes; i++)
        rig->nodes[i].knows = level;
    rig->settings.founding_replicas = replicas;
    rig->spread_after_ms = SPREAD_AFTER_MS;
    rig_found(rig, 1);
}

void rig_init_alone(struct rig *rig, uint32_t nodes, uint32_t replicas, uint32_t ranges,
                    uint32_t epoch_ms)
{
    rig_init_alone_at(rig, 0, nodes, replicas, ranges, epoch_ms);
}

void rig_init_beside(struct rig *rig, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms)
{
    lay_out(rig, nodes + 1, ranges, epoch_ms, 0);
    rig->settings.founding_replicas = nodes;
    rig_found(rig, nodes);
}

void rig_init_empty(struct rig *rig, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms)
{
    lay_out(rig, nodes, ranges, epoch_ms, 0);
}

/* Links to the addresses of the `asked` nodes, and steps EVENT_JOIN with them. The node's own
 * address is included only when it comes from a host name. */
static void ask_contacts(struct rig *rig, uint32_t node, const bool asked[RIG_NODES_MAX],
                         struct cluster_event event)
{
    uint64_t contacts[RIG_NODES_MAX];
    const char *addresses[RIG_NODES_MAX];
    for (uint32_t i = 0; i < rig->count; i++) {
        struct rig_contact *contact = &rig->nodes[node].contacts[i];
        if (!asked[i] || (i == node && !event.join.named)) {
            *contact = (struct rig_contact){.linked = 0};
            continue;
        }
        memcpy(contact->address, rig->members[i].peer, sizeof rig->members[i].peer);
        addresses[event.join.count] = contact->address;
        contacts[event.join.count++] = i + 1;
    }
    event.kind = EVENT_JOIN;
    event.join.contacts = contacts;
    event.join.addresses = addresses;
    rig->nodes[node].seeks = true;
    rig_event(rig, node, &event);
}

static void start_empty(struct rig *rig, uint32_t node)
{
    CHECK(rig->nodes[node].off);
    cluster_free(rig->nodes[node].core);
    boot(rig, node);
    rig->nodes[node].off = false;
    rig->nodes[node].began_empty = true;
}

void rig_start_founder(struct rig *rig, uint32_t node)
{
    bool asked[RIG_NODES_MAX] = {false};
    for (uint32_t i = 0; i < rig->count; i++)
        asked[i] = rig->members[i].id != rig->members[node].id;
    start_empty(rig, node);
    ask_contacts(rig, node, asked, (struct cluster_event){.join = {.founds = true}});
}

void rig_resolve(struct rig *rig, uint32_t node, uint32_t nodes, uint32_t expect)
{
    bool asked[RIG_NODES_MAX] = {false};
    for (uint32_t i = 0; i < rig->count; i++)
        asked[i] = (nodes >> i & 1) != 0;
    if (rig->nodes[node].off)
        start_empty(rig, node);
    if (cluster_needs_contacts(rig->nodes[node].core))
        ask_contacts(
            rig, node, asked,
            (struct cluster_event){.join = {.founds = true, .named = true, .expect = expect}});
}

/* A restarted node that needs contacts tries every address that it remembers. */
static void seek(struct rig *rig, uint32_t node)
{
    const struct rig_node *it = &rig->nodes[node];
    bool asked[RIG_NODES_MAX] = {false};
    if (it->seeks || !cluster_needs_contacts(it->core))
        return;
    for (uint32_t i = 0; i < rig->count; i++)
        asked[i] = !it->forgot[i];
    ask_contacts(rig, node, asked, (struct cluster_event){0});
}

void rig_replace_disk(struct rig *rig, uint32_t node)
{
    CHECK(rig->nodes[node].off);
    disk_fini(&rig->nodes[node].disk);
    disk_init(&rig->nodes[node].disk);
    rig->members[node].id += RIG_NODES_MAX;
    for (uint32_t i = 0; i < rig->count; i++) {
        rig->nodes[i].dialled[node][0] = '\0';
        rig->nodes[i].linked[node] = 0;
        rig->nodes[i].heard[node] = 0;
    }
}

void rig_put_back(struct rig *rig, uint32_t node, const struct disk *disk)
{
    struct rig_node *it = &rig->nodes[node];
    CHECK(it->off);
    disk_fini(&it->disk);
    disk_copy(&it->disk, disk);
}

/* Performs a requested EFFECT_FOUND, after its step has ended. */
static void found_if_due(struct rig *rig, uint32_t node)
{
    if (!rig->nodes[node].founds || system_state_settings(cluster_system(rig->nodes[node].core)))
        return;
    const struct cluster_event event = {
        .kind = EVENT_FOUND,
        .found = {.settings = &rig->settings,
                  .members = &rig->members[node],
                  .count = 1,
                  .live = founding_settings(rig)},
    };
    rig->founded++;
    rig->nodes[node].founds = false;
    rig_event(rig, node, &event);
}

void rig_join(struct rig *rig, uint32_t node, uint32_t contact)
{
    bool asked[RIG_NODES_MAX] = {false};
    asked[contact] = true;
    start_empty(rig, node);
    ask_contacts(rig, node, asked, (struct cluster_event){0});
}

static void letter_free(struct rig_letter *letter)
{
    mail_fini(&letter->mail);
    free(letter);
}

void rig_fini(struct rig *rig)
{
    while (rig->letters != NULL) {
        struct rig_letter *letter = rig->letters;
        rig->letters = letter->next;
        letter_free(letter);
    }
    for (uint32_t i = 0; i < rig->count; i++) {
        cluster_free(rig->nodes[i].core);
        disk_fini(&rig->nodes[i].disk);
    }
}

/* Every message names the receiver's boot as the sender last heard it. A message for another boot
 * is dropped, unless it may be a first contact. */
static bool is_taken(struct rig *rig, const struct rig_letter *letter)
{
    struct rig_node *to = &rig->nodes[letter->to];
    if (to->heard[letter->from] < letter->boot)
        to->heard[letter->from] = letter->boot;
    return letter->from == letter->to || letter->to_boot == to->boot ||
           message_is_first_contact(letter->mail.message.kind);
}

/* Tells a node that may found a cluster of a member's message, as the transport does. */
static void overhear(struct rig *rig, const struct rig_letter *letter, uint64_t sender)
{
    const struct message *message = &letter->mail.message;
    const struct rig_node *to = &rig->nodes[letter->to];
    if (!letter->in_cluster || !to->began_empty || !cluster_listens(to->core))
        return;
    const bool tells =
        message->kind == MESSAGE_WATERMARK && message->watermark.kind != WATERMARK_RESPONSE;
    const struct cluster_event event = {
        .kind = EVENT_OVERHEARD,
        .overheard = {.node = sender,
                      .cluster = rig->settings.cluster_id,
                      .source = rig->members[letter->from].name.text,
                      .address = tells ? message->watermark.address : ""},
    };
    rig_event(rig, letter->to, &event);
}

static void deliver(struct rig *rig)
{
    while (rig->letters != NULL && rig->letters->sent_us < rig->now_us) {
        struct rig_letter *letter = rig->letters;
        rig->letters = letter->next;
        const struct cluster_event event = {
            .kind = EVENT_MESSAGE,
            .received = {.node = letter->nameless ? STRANGER_ID : rig->members[letter->from].id,
                         .boot = letter->boot,
                         .stamp = letter->stamp,
                         .message = &letter->mail.message},
        };
        const struct rig_node *to = &rig->nodes[letter->to];
        const bool arrives =
            !to->deaf && !to->off && !to->stalled && !rig->nodes[letter->from].mute;
        if (arrives)
            overhear(rig, letter, event.received.node);
        if (arrives && is_taken(rig, letter))
            rig_event(rig, letter->to, &event);
        letter_free(letter);
    }
}

static void wake(struct rig *rig, uint32_t node)
{
    struct rig_node *it = &rig->nodes[node];
    const uint64_t ticket = it->stuck ? 0 : disk_sync(&it->disk, rig->now_us);
    if (ticket > 0) {
        const struct cluster_event event = {
            .kind = EVENT_PERSISTED, .ticket = ticket, .write = it->disk.writes};
        rig_event(rig, node, &event);
    }
    struct cluster_event report;
    while (!it->stuck && disk_snapshot_due(&it->disk, rig->now_us, &report))
        rig_event(rig, node, &report);
    for (uint32_t from = 0; from < rig->count; from++) {
        if (!rig->nodes[from].bulk_to[node].progressed)
            continue;
        rig->nodes[from].bulk_to[node].progressed = false;
        rig_event(rig, node,
                  &(struct cluster_event){.kind = EVENT_BULK_PROGRESS,
                                          .link.node = rig->members[from].id});
    }
    if (cluster_next_tick_us(it->core) <= MONOTONIC_US + rig->now_us) {
        const struct cluster_event event = {.kind = EVENT_TICK};
        it->ticks++;
        seek(rig, node);
        rig_event(rig, node, &event);
    }
}

static void link_event(struct rig *rig, uint32_t from, uint32_t to, enum members_link what)
{
    const struct cluster_event event = {
        .kind = EVENT_LINK,
        .link = {.node = rig->members[to].id, .what = what},
    };
    rig_event(rig, from, &event);
}

/* Reports what the transport would notice: a lost link, a refused connection or a reconnect. A deaf
 * node gives no signal. */
static void watch_link(struct rig *rig, uint32_t from, uint32_t to)
{
    struct rig_node *it = &rig->nodes[from];
    const struct rig_node *other = &rig->nodes[to];
    if (other->deaf || other->mute || it->deaf || it->mute || it->dialled[to][0] == '\0')
        return;
    const uint64_t present = other->off || !reaches(rig, from, to) ? 0 : other->boot;
    if (it->linked[to] != 0 && it->linked[to] != present) {
        it->linked[to] = 0;
        it->redial_us[to] = rig->now_us + 3 * one_way_us(rig, from, to);
        link_event(rig, from, to, MEMBERS_LINK_DOWN);
    }
    if (it->linked[to] != 0 || rig->now_us < it->redial_us[to])
        return;
    it->redial_us[to] = rig->now_us + REDIAL_US;
    it->linked[to] = present;
    if (present != 0) /* a link opens with a message that names the sender's boot */
        rig->nodes[to].heard[from] = it->boot;
    link_event(rig, from, to, present != 0 ? MEMBERS_LINK_UP : MEMBERS_LINK_REFUSED);
}

static void watch_contact(struct rig *rig, uint32_t from, uint32_t number)
{
    struct rig_contact *contact = &rig->nodes[from].contacts[number];
    const uint32_t to = find_address(rig, contact->address);
    if (to == RIG_NO_NODE || rig->nodes[to].deaf || rig->nodes[from].mute)
        return;
    const uint64_t present = rig->nodes[to].off ? 0 : rig->nodes[to].boot;
    if (contact->linked == present)
        return;
    contact->linked = present;
    const struct cluster_event event = {
        .kind = EVENT_LINK,
        .link = {.node = number + 1, .what = present != 0 ? MEMBERS_LINK_UP : MEMBERS_LINK_DOWN},
    };
    rig_event(rig, from, &event);
}

static void watch_links(struct rig *rig)
{
    for (uint32_t from = 0; from < rig->count; from++) {
        for (uint32_t to = 0; to < rig->count; to++) {
            if (from == to || rig->nodes[from].off)
                continue;
            watch_link(rig, from, to);
            watch_contact(rig, from, to);
        }
    }
}

void rig_run(struct rig *rig, uint32_t ms)
{
    for (uint32_t i = 0; i < ms; i++) {
        rig->now_us += STEP_US;
        deliver(rig);
        watch_links(rig);
        for (uint32_t node = 0; node < rig->count; node++) {
            if (!rig->nodes[node].off && !rig->nodes[node].stalled)
                wake(rig, node);
            if (!rig->nodes[node].off)
                found_if_due(rig, node);
        }
    }
}

uint32_t rig_leader(const struct rig *rig, uint32_t group)
{
    uint32_t leader = RIG_NO_NODE;
    uint64_t newest = 0;
    for (uint32_t i = 0; i < rig->count; i++) {
        uint64_t term;
        if (!rig->nodes[i].off && cluster_leads(rig->nodes[i].core, group, &term) &&
            term > newest) {
            newest = term;
            leader = i;
        }
    }
    return leader;
}

static bool settled(const struct rig *rig)
{
    for (uint32_t i = 0; i < rig->count; i++) {
        const char *reason;
        if (!rig->nodes[i].off && !cluster_ready(rig->nodes[i].core, &reason))
            return false;
    }
    for (uint32_t range = 0; range < rig->settings.ranges; range++) {
        if (rig_leader(rig, range) == RIG_NO_NODE)
            return false;
    }
    return rig_leader(rig, GROUP_SYSTEM) != RIG_NO_NODE;
}

void rig_settle(struct rig *rig)
{
    for (uint32_t ms = 0; !settled(rig); ms += 10) {
        CHECK(ms < SETTLE_MS_MAX);
        rig_run(rig, 10);
    }
}

void rig_upgrade_all(struct rig *rig)
{
    for (uint32_t node = 0; node < rig->count; node++) {
        rig->nodes[node].knows = 0;
        rig_restart(rig, node);
    }
    rig_settle(rig);
}

void rig_off(struct rig *rig, uint32_t node)
{
    disk_lose(&rig->nodes[node].disk);
    rig->nodes[node].off = true;
}

static void restore_snapshot(struct rig *rig, uint32_t node, const struct disk_group *group)
{
    if (group->snapshot_index == 0)
        return;
    const struct disk_snapshot *snapshot =
        disk_snapshot_find(&rig->nodes[node].disk, group->group, group->snapshot_index);
    CHECK(snapshot != NULL);
    for (uint32_t i = 0; i < snapshot->count; i++) {
        const struct cluster_event event = {
            .kind = EVENT_RESTORE_SNAPSHOT,
            .restore_snapshot = {.group = group->group,
                                 .hard_state = group->hard_state,
                                 .index = snapshot->index,
                                 .term = snapshot->term,
                                 .chunk = i,
                                 .last = i + 1 == snapshot->count,
                                 .data = snapshot->chunks[i].data,
                                 .bytes = snapshot->chunks[i].bytes},
        };
        rig_event(rig, node, &event);
    }
}

void rig_restart(struct rig *rig, uint32_t node)
{
    struct rig_node *it = &rig->nodes[node];
    rig_off(rig, node);
    cluster_free(it->core);
    boot(rig, node);
    it->off = false;
    for (uint32_t i = 0; i < it->disk.group_count; i++) {
        const struct disk_group *group = &it->disk.groups[i];
        restore_snapshot(rig, node, group);
        const uint32_t count = (uint32_t)(group->count - group->compacted);
        const struct cluster_event event = {
            .kind = EVENT_RESTORE,
            .restore = {.group = group->group,
                        .hard_state = group->hard_state,
                        .first = group->compacted + 1,
                        .entries = count > 0 ? &group->entries[group->compacted] : NULL,
                        .count = count},
        };
        rig_event(rig, node, &event);
    }
    const struct cluster_event start = {.kind = EVENT_START};
    rig_event(rig, node, &start);
    seek(rig, node);
}

void rig_move(struct rig *rig, uint32_t node)
{
    struct member *member = &rig->members[node];
    (void)snprintf(member->peer, sizeof member->peer, "tcp://n%u:%llu", (unsigned)(node + 1),
                   (unsigned long long)(1 + rig->nodes[node].boot));
}

void rig_restart_taking(struct rig *rig, uint32_t node, uint32_t snapshot_bytes)
{
    rig->snapshot_bytes = snapshot_bytes;
    rig_run(rig, 100); /* the bootstrap entries must reach the disk first */
    rig_restart(rig, node);
}

void rig_send(struct rig *rig, uint32_t node, uint64_t token, const struct action *actions,
              uint32_t count)
{
    const struct cluster_event event = {
        .kind = EVENT_ACTIONS,
        .actions = {.token = token, .list = actions, .count = count},
    };
    rig_event(rig, node, &event);
}

void rig_define(struct rig *rig, uint32_t node, uint64_t token, const struct definition *definition)
{
    const struct cluster_event event = {
        .kind = EVENT_DEFINE,
        .define = {.token = token, .definition = definition},
    };
    rig_event(rig, node, &event);
}

void rig_ask(struct rig *rig, uint32_t node, const struct query *query)
{
    const struct cluster_event event = {.kind = EVENT_QUERY, .query = *query};
    rig_event(rig, node, &event);
}

const struct result *rig_result(const struct rig *rig, uint64_t token, uint32_t place)
{
    for (uint32_t i = rig->reply_count; i-- > 0;) {
        if (rig->replies[i].token == token && rig->replies[i].place == place)
            return &rig->replies[i].result;
    }
    return NULL;
}

enum rig_fate rig_lose_summaries(const struct message *message)
{
    return message->kind == MESSAGE_SUMMARY ? RIG_LOST : RIG_ARRIVES;
}

enum rig_fate rig_lose_system_pulls(const struct message *message)
{
    return message->kind == MESSAGE_SYSTEM_PULL ? RIG_LOST : RIG_ARRIVES;
}
