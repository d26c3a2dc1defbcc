#include "cluster/step/inquiry.h"

#include <stdio.h>

#include "cluster/step/groups.h"
#include "cluster/step/state.h"

#define ASK_MS       100
#define ASK_LATER_MS 1000

/* An empty node may have joined a cluster since it said that it was. */
#define EMPTY_MS 1000

/* `count`: there is none. */
static uint32_t find_place(const struct starting *starting, uint64_t to)
{
    uint32_t place = 0;
    while (place < starting->count && starting->asked[place].to != to)
        place++;
    return place;
}

void inquiry_add(struct cluster *cluster, uint64_t to, const char *address, bool contact)
{
    struct starting *starting = &cluster->starting;
    const uint32_t place = find_place(starting, 0);
    if (to == cluster->config.node || find_place(starting, to) < starting->count ||
        place == START_PEERS_MAX)
        return;
    if (place == starting->count)
        starting->count++;
    struct start_asked *asked = &starting->asked[place];
    *asked = (struct start_asked){.to = to, .contact = contact};
    (void)snprintf(asked->address, sizeof asked->address, "%s", address);
    starting->peers[place] = (struct start_peer){.says = START_SAYS_NOTHING};
}

/* Answers name their place, so the others keep theirs. */
static void free_place(struct starting *starting, uint32_t place)
{
    starting->asked[place] = (struct start_asked){0};
    starting->peers[place] = (struct start_peer){.says = START_SAYS_NOTHING};
}

/* --- Asking ----------------------------------------------------------------------------------- */

static void ask(struct cluster *cluster, uint32_t place)
{
    const struct message message = {
        .kind = MESSAGE_WITNESS,
        .witness = {.kind = WITNESS_ASKED,
                    .node = cluster->config.node,
                    .boot = cluster->config.self.boot,
                    .write = cluster->config.directory.write,
                    .place = place,
                    .founds = cluster->starting.founds,
                    .address = cluster->config.self.peer},
    };
    cluster_send(cluster, cluster->starting.asked[place].to, &message);
}

/* Its answer is one that lasts. Not for a node that is out: it must know who else is. */
static bool has_answered(const struct starting *starting, uint32_t place)
{
    const struct start_peer *peer = &starting->peers[place];
    const struct start_asked *asked = &starting->asked[place];
    /* A late answer may be from the contact that had this place before. */
    return starting->asks && !starting->out && peer->says == START_SAYS_MEMBER && !peer->hears_us &&
           !peer->forgot && (asked->contact || peer->node == asked->to);
}

static void ask_all(struct cluster *cluster)
{
    const struct starting *starting = &cluster->starting;
    for (uint32_t i = 0; i < starting->count && effects_room(cluster->effects, 2); i++) {
        if (starting->asked[i].to != 0 && !has_answered(starting, i) &&
            starting->peers[i].says != START_SAYS_OURSELVES)
            ask(cluster, i);
    }
}

/* It is linked, speaks to us, and never answers: a node of the first release. */
static bool is_mute(const struct start_asked *asked, uint64_t now_ms)
{
    return !asked->can_answer && asked->linked_ms != 0 &&
           now_ms - asked->linked_ms >= START_MUTE_MS && asked->spoke_ms != 0 &&
           now_ms - asked->spoke_ms < START_MUTE_MS;
}

/* Nodes of the first release exist only in clusters that have never left level 1. */
static bool may_meet_first_release(const struct cluster *cluster)
{
    return cluster->starting.asks && cluster->levels.marked == RULES_FIRST;
}

/* What silence means by now. */
static void look_at_silence(struct cluster *cluster)
{
    struct starting *starting = &cluster->starting;
    const uint64_t now_ms = cluster_now_ms(cluster);
    for (uint32_t i = 0; i < starting->count; i++) {
        const struct start_asked *asked = &starting->asked[i];
        struct start_peer *peer = &starting->peers[i];
        if (starting->asks && peer->says == START_SAYS_NOTHING && is_mute(asked, now_ms)) {
            peer->says = START_SAYS_MUTE;
            peer->node = asked->contact ? 0 : asked->to;
        }
        if (!starting->asks && peer->says == START_SAYS_EMPTY &&
            now_ms - asked->answered_ms >= EMPTY_MS)
            peer->says = START_SAYS_NOTHING;
    }
}

void inquiry_tick(struct cluster *cluster)
{
    struct starting *starting = &cluster->starting;
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (now_ms >= starting->ask_ms) {
        const bool pressing = now_ms - starting->began_ms < START_MUTE_MS;
        starting->ask_ms = now_ms + (pressing ? ASK_MS : ASK_LATER_MS);
        ask_all(cluster);
    }
    look_at_silence(cluster);
}

/* --- Hearing ---------------------------------------------------------------------------------- */

bool inquiry_answered(struct cluster *cluster, const struct witness_message *answer)
{
    struct starting *starting = &cluster->starting;
    if (answer->place >= starting->count || starting->asked[answer->place].to == 0)
        return false;
    const bool ourselves = answer->from == cluster->config.node;
    starting->asked[answer->place].answered_ms = cluster_now_ms(cluster);
    starting->peers[answer->place] = (struct start_peer){
        .says = ourselves        ? START_SAYS_OURSELVES
                : answer->member ? START_SAYS_MEMBER
                                 : START_SAYS_EMPTY,
        .node = answer->from,
        .founds = answer->founds,
        .heard = answer->write,
        .forgot = answer->forgot,
        .hears_us = answer->hears,
        .votes = answer->votes,
    };
    return true;
}

void inquiry_link(struct cluster *cluster, const struct event *event)
{
    struct starting *starting = &cluster->starting;
    for (uint32_t i = 0; i < starting->count; i++) {
        struct start_asked *asked = &starting->asked[i];
        if (asked->to != event->link.node)
            continue;
        if (event->link.what != MEMBERS_LINK_UP) {
            asked->linked_ms = 0;
            continue;
        }
        if (asked->linked_ms == 0)
            asked->linked_ms = cluster_now_ms(cluster);
        starting->ask_ms = 0; /* with the next tick */
    }
}

void inquiry_overheard(struct cluster *cluster, uint64_t node)
{
    struct starting *starting = &cluster->starting;
    /* The node behind a contact is not known, so any member may be the one. A mute contact lets
     * this node fetch the member list, and counts towards the quorum of no group. */
    for (uint32_t i = 0; i < starting->count; i++) {
        if (starting->asked[i].contact ? may_meet_first_release(cluster)
                                       : starting->asked[i].to == node)
            starting->asked[i].spoke_ms = cluster_now_ms(cluster);
    }
}

void inquiry_heard(struct cluster *cluster, uint64_t node, enum message_kind kind)
{
    struct starting *starting = &cluster->starting;
    if (!may_meet_first_release(cluster))
        return;
    const uint32_t place = find_place(starting, node);
    if (node == 0 || place == starting->count)
        return;
    struct start_asked *asked = &starting->asked[place];
    asked->can_answer |= kind == MESSAGE_WITNESS;
    asked->spoke_ms = cluster_now_ms(cluster);
    if (asked->linked_ms == 0) /* the link came up before the node was known to be a member */
        asked->linked_ms = asked->spoke_ms;
}

uint64_t inquiry_route(const struct cluster *cluster, uint64_t node)
{
    const struct starting *starting = &cluster->starting;
    for (uint32_t i = 0; i < starting->count; i++) {
        if (starting->peers[i].node == node)
            return starting->asked[i].to;
    }
    return 0;
}

/* --- Members that come and go ----------------------------------------------------------------- */

/* The link to the contact is closed. Its answer stays valid for the member that gave it. */
static void retire_contact(struct cluster *cluster, uint32_t place)
{
    struct starting *starting = &cluster->starting;
    const struct start_peer answer = starting->peers[place];
    const struct member *member = system_state_find_member(cluster->system, answer.node);
    free_place(starting, place);
    if (member == NULL || member->id == cluster->config.node || answer.says != START_SAYS_MEMBER)
        return;
    inquiry_add(cluster, member->id, member->peer, false);
    starting->peers[find_place(starting, member->id)] = answer;
}

static bool has_waiting_group(const struct cluster *cluster)
{
    for (uint32_t i = 0; i <= cluster->slot_count; i++) {
        const struct local_replica *replica = groups_at(cluster, i);
        if (replica != NULL && !group_started(replica->group))
            return true;
    }
    return false;
}

void inquiry_list_changed(struct cluster *cluster)
{
    struct starting *starting = &cluster->starting;
    if (!starting->asks || starting->decided)
        return;
    bool retired = false;
    for (uint32_t i = 0; i < starting->count; i++) {
        if (!starting->asked[i].contact)
            continue;
        retire_contact(cluster, i);
        retired = true;
    }
    if (!retired && !has_waiting_group(cluster))
        return;
    for (uint32_t i = 0; i < system_state_members(cluster->system); i++) {
        const struct member *member = system_state_member(cluster->system, i);
        inquiry_add(cluster, member->id, member->peer, false);
    }
    starting->ask_ms = 0;
}

void inquiry_forget(struct cluster *cluster, uint64_t node)
{
    struct starting *starting = &cluster->starting;
    const uint32_t place = find_place(starting, node);
    if (place < starting->count)
        free_place(starting, place);
}
