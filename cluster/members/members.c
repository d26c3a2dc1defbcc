#include "cluster/members/members.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/members/members_internal.h"

/* Lifecycle. */

static bool alloc_arrays(struct members *members)
{
    const uint32_t max = members->members_max;
    members->entries = calloc(max, sizeof *members->entries);
    members->details = calloc(max, sizeof *members->details);
    members->hints = calloc(max, sizeof *members->hints);
    members->by_id = calloc(max, sizeof *members->by_id);
    members->ring = calloc(max, sizeof *members->ring);
    members->pending = calloc(max, sizeof *members->pending);
    return members->entries != NULL && members->details != NULL && members->hints != NULL &&
           members->by_id != NULL && members->ring != NULL && members->pending != NULL;
}

static void enter_self(struct members *members, const struct members_config *config)
{
    CHECK(roster_add(members, config->id, &config->details) == SELF);
    const struct life life = {.boot = config->boot, .liveness = LIVENESS_ALIVE};
    roster_set_life(members, SELF, &life, NULL);
}

struct members *members_new(const struct members_config *config)
{
    CHECK(config->id != 0);
    CHECK(config->boot > 0);
    CHECK(config->members_max > 0);
    CHECK(config->members_max <= MEMBERS_MAX);
    struct members *members = calloc(1, sizeof *members);
    if (members == NULL)
        return NULL;
    members->members_max = config->members_max;
    if (!alloc_arrays(members)) {
        members_free(members);
        return NULL;
    }
    members->timeouts = timeouts_for(0);
    rng_init(&members->rng, config->seed);
    enter_self(members, config);
    return members;
}

void members_free(struct members *members)
{
    if (members == NULL)
        return;
    free(members->entries);
    free(members->details);
    free(members->hints);
    free(members->by_id);
    free(members->ring);
    free(members->pending);
    free(members);
}

/* Events. */

static void output_init(struct members_output *output)
{
    output->send_count = output->change_count = output->rumour_count = 0;
}

static uint64_t earlier(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

/* Detects a local pause, so that replies missed during it count against nobody. */
static void wake(struct members *members, const struct now *now)
{
    CHECK(now->monotonic_us >= members->last_us);
    const uint64_t gap_us = now->monotonic_us - members->last_us;
    const uint64_t soon_us = members->last_us + MEMBERS_TICK_US;
    const uint64_t next_us = earlier(members_next_us(members), members->last_us + MEMBERS_QUIET_US);
    const uint64_t due_us = next_us > soon_us ? next_us : soon_us;
    const bool first = members->last_us == 0;
    members->last_us = now->monotonic_us;
    if (first || now->monotonic_us <= due_us + MEMBERS_LATE_US)
        return;
    members->probe.active = false;
    suspect_delay(members, gap_us);
    suspect_adjust_health(members, 1);
}

/* Randomises the probe phase so that the nodes do not all probe at once. */
static void first_times(struct members *members, uint64_t now_us)
{
    members->next_probe_us = now_us + rng_below(&members->rng, MEMBERS_PERIOD_US);
    members->next_touch_us = now_us + rng_below(&members->rng, MEMBERS_PERIOD_US);
}

static void begin(struct members *members, const struct now *now, struct members_output *output)
{
    output_init(output);
    wake(members, now);
    if (members->next_probe_us == 0)
        first_times(members, now->monotonic_us);
}

void members_tick(struct members *members, const struct now *now, struct members_output *output)
{
    begin(members, now, output);
    if (!members->leaving) {
        suspect_expire(members, output);
        probe_tick(members, now, output);
    }
    news_flush(members, output);
}

uint64_t members_next_us(const struct members *members)
{
    const struct probe *probe = &members->probe;
    if (members->suspects > 0 || members->relays > 0 || members->leaving || news_wait(members))
        return members->last_us + MEMBERS_TICK_US;
    uint64_t next_us = members->next_probe_us;
    if (probe->active)
        next_us = probe->indirect ? probe->end_us : probe->indirect_us;
    return members->troubled > 0 ? earlier(next_us, members->next_touch_us) : next_us;
}

/* Messages still in flight from a node's earlier boot are stale. */
static bool is_stale(const struct members *members, struct members_sender sender)
{
    const uint32_t index = roster_index(members, sender.id);
    return index != ROSTER_NONE && sender.boot < members->entries[index].life.boot;
}

static void answer(struct members *members, const struct now *now, uint64_t from,
                   const struct gossip *message, struct members_output *output)
{
    switch (message->kind) {
    case GOSSIP_PING:
        probe_ping(members, now, from, message, output);
        break;
    case GOSSIP_ACK:
        probe_ack(members, now, from, message, output);
        break;
    case GOSSIP_PING_REQ:
        probe_request(members, now, from, message, output);
        break;
    case GOSSIP_NACK:
        probe_nack(members, message);
        break;
    case GOSSIP_NEWS:
        break;
    case GOSSIP_PULL:
        sync_pull(members, from, message, output);
        break;
    case GOSSIP_VIEW:
        sync_view(members, from, message, output);
        break;
    default: /* from a newer version */
        break;
    }
}

void members_receive(struct members *members, const struct now *now, struct members_sender sender,
                     const struct gossip *message, struct members_output *output)
{
    begin(members, now, output);
    if (sender.id == 0 || sender.id == members->entries[SELF].id || is_stale(members, sender))
        return;
    enum merge_from from = MERGE_NEWS;
    if (message->kind == GOSSIP_VIEW)
        from = message->rumour_count > MESSAGE_NEWS_MAX ? MERGE_BULK : MERGE_VIEW;
    for (uint32_t i = 0; i < message->rumour_count && i < GOSSIP_RUMOURS_MAX; i++)
        merge_rumour(members, &message->rumours[i], from, output);
    answer(members, now, sender.id, message, output);
}

static void handle_refusal(struct members *members, uint32_t index, struct members_output *output)
{
    struct entry *entry = &members->entries[index];
    const bool first = entry->answered;
    entry->answered = false;
    /* The member has already refuted a refusal, so something in between is refusing, and further
     * refusals are no evidence until the member answers us again. */
    if (!first && entry->own_evidence == 0)
        return;
    suspect_accuse(members, index, true, output);
    if (first)
        probe_confirm(members, entry->id, output);
}

void members_link(struct members *members, const struct now *now, uint64_t id,
                  enum members_link link, struct members_output *output)
{
    begin(members, now, output);
    const uint32_t index = roster_index(members, id);
    if (index == ROSTER_NONE || index == SELF || members->leaving)
        return;
    if (link == MEMBERS_LINK_REFUSED)
        handle_refusal(members, index, output);
    else if (link == MEMBERS_LINK_DOWN)
        members->probe_next = id;
    else
        probe_touch(members, now, id, output);
    news_flush(members, output);
}

/* Input from the local node. */

static enum status list_one(struct members *members, const struct members_listed *listed)
{
    CHECK(listed->id != 0);
    uint32_t index = roster_index(members, listed->id);
    if (index == SELF)
        return STATUS_OK;
    if (index == ROSTER_NONE)
        index = roster_add(members, listed->id, &listed->details);
    if (index == ROSTER_NONE)
        return STATUS_FULL;
    members->entries[index].listed = true;
    return STATUS_OK;
}

/* Drops the members that were known only from an earlier list. */
static void drop_unknown(struct members *members)
{
    for (uint32_t i = members->count - 1; i > SELF; i--) {
        const struct entry *entry = &members->entries[i];
        if (!entry->listed && entry->life.liveness == LIVENESS_UNHEARD)
            roster_drop(members, i);
    }
}

enum status members_list(struct members *members, const struct now *now,
                         const struct members_listed *list, uint32_t count,
                         struct members_output *output)
{
    begin(members, now, output);
    for (uint32_t i = 0; i < members->count; i++)
        members->entries[i].listed = false;
    enum status status = STATUS_OK;
    for (uint32_t i = 0; i < count; i++) {
        if (list_one(members, &list[i]) != STATUS_OK)
            status = STATUS_FULL;
    }
    drop_unknown(members);
    return status;
}

void members_set_timeouts(struct members *members, const struct timeouts *timeouts)
{
    members->timeouts = *timeouts;
}

static bool hints_equal(const struct member_hints *a, const struct member_hints *b)
{
    return a->actions_per_s == b->actions_per_s && a->players == b->players &&
           a->clock_offset_us == b->clock_offset_us && a->clock_error_us == b->clock_error_us &&
           a->shortages.low == b->shortages.low && a->shortages.full == b->shortages.full &&
           a->skewed == b->skewed && a->leads_system == b->leads_system &&
           memcmp(a->leads, b->leads, sizeof a->leads) == 0;
}

void members_set_hints(struct members *members, const struct member_hints *hints)
{
    struct member_hints *own = &members->hints[SELF];
    if (own->version > 0 && hints_equal(own, hints))
        return;
    const uint32_t version = own->version + 1;
    *own = *hints;
    own->version = version;
    news_arm_hints(members, SELF);
}

void members_leave(struct members *members)
{
    if (members->leaving)
        return;
    members->leaving = true;
    struct life life = members->entries[SELF].life;
    life.liveness = LIVENESS_LEFT;
    roster_set_life(members, SELF, &life, NULL);
}
