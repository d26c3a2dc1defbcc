/* cluster/members/members_probe.c -- Direct and indirect probes: pings, acks and nacks. */
#include "cluster/members/members_internal.h"

/* Round trips until a new member can answer: it obtains the member list, and both sides connect.
 * Until then, a failed probe does not count against it. */
#define INTRODUCTION_TRIPS 8

/* The error of a measured clock offset grows by 2% of its age, the maximum combined slew rate. A
 * more accurate or fresher measurement replaces it. */
#define DRIFT_PARTS  50
#define CLOCK_AGE_US UINT64_C(30000000)

static struct ping *ping_slot(struct members *members, uint32_t number)
{
    return &members->pings[number % PINGS_MAX];
}

/* Returns NULL for an unknown or long-expired ping. */
static struct ping *find_ping(struct members *members, uint32_t number, uint64_t target)
{
    struct ping *ping = ping_slot(members, number);
    const bool ours = ping->purpose != PING_NONE && ping->number == number;
    return ours && ping->target == target ? ping : NULL;
}

static struct ping *new_ping(struct members *members, const struct now *now,
                             enum ping_purpose purpose, uint64_t target)
{
    const uint32_t number = ++members->ping_number;
    struct ping *ping = ping_slot(members, number);
    if (ping->purpose == PING_RELAY && ping->nack_us != 0)
        members->relays--;
    *ping = (struct ping){
        .purpose = purpose,
        .number = number,
        .target = target,
        .sent_us = now->monotonic_us,
        .sent_physical_us = now->physical_us,
    };
    return ping;
}

static void send_ping(struct members *members, const struct ping *ping,
                      struct members_output *output)
{
    const struct members_bundle news = news_for(members, ping->target, output);
    const struct gossip message = {
        .kind = GOSSIP_PING,
        .probe = ping->number,
        .digest = members_digest(members),
        .rumours = news.rumours,
        .rumour_count = news.count,
    };
    news_send(output, ping->target, &message);
}

void probe_touch(struct members *members, const struct now *now, uint64_t id,
                 struct members_output *output)
{
    send_ping(members, new_ping(members, now, PING_TOUCH, id), output);
}

/* Pings members that may have recovered, so they learn their reported state and any updates. */
static void touch_troubled(struct members *members, const struct now *now,
                           struct members_output *output)
{
    if (now->monotonic_us < members->next_touch_us)
        return;
    members->next_touch_us = now->monotonic_us + MEMBERS_PERIOD_US;
    uint32_t left = members->troubled < TOUCHES ? members->troubled : TOUCHES;
    for (uint32_t i = 0; i < members->count && left > 0; i++) {
        members->touch_at = (members->touch_at + 1) % members->count;
        const struct entry *entry = &members->entries[members->touch_at];
        const enum liveness liveness = entry->life.liveness;
        if (liveness == LIVENESS_ALIVE || liveness == LIVENESS_LEFT)
            continue;
        probe_touch(members, now, entry->id, output);
        left--;
    }
}

/* The probe. */

static uint32_t send_ping_requests(struct members *members, uint64_t target, uint32_t number,
                                   struct members_output *output)
{
    uint64_t helpers[HELPERS];
    const uint32_t count = roster_pick(members, HELPERS, target, helpers);
    for (uint32_t i = 0; i < count; i++) {
        const struct members_bundle news = news_for(members, helpers[i], output);
        const struct gossip message = {
            .kind = GOSSIP_PING_REQ,
            .probe = number,
            .target = target,
            .rumours = news.rumours,
            .rumour_count = news.count,
        };
        news_send(output, helpers[i], &message);
    }
    return count;
}

void probe_confirm(struct members *members, uint64_t id, struct members_output *output)
{
    /* The number matches no ping, so replies are ignored. The aim is that the helpers see the
     * refusal themselves. */
    (void)send_ping_requests(members, id, ++members->ping_number, output);
}

static uint64_t choose(struct members *members)
{
    const uint64_t wanted = members->probe_next;
    members->probe_next = 0;
    const uint32_t index = wanted != 0 ? roster_index(members, wanted) : ROSTER_NONE;
    if (index != ROSTER_NONE && life_routable(&members->entries[index].life))
        return wanted;
    return roster_next(members);
}

static void start(struct members *members, const struct now *now, struct members_output *output)
{
    const uint64_t target = choose(members);
    members->next_probe_us = now->monotonic_us + MEMBERS_PERIOD_US;
    if (target == 0)
        return;
    /* Poor health means slow processing, which does not grow with distance, so the score multiplies
     * only the base timeouts. */
    const struct timeouts base = timeouts_for(0);
    const uint64_t ping_ms = members->timeouts.ping_ms + members->health * base.ping_ms;
    const uint64_t probe_ms = members->timeouts.probe_ms + members->health * base.probe_ms;
    const struct ping *ping = new_ping(members, now, PING_PROBE, target);
    members->probe = (struct probe){
        .active = true,
        .number = ping->number,
        .target = target,
        .indirect_us = now->monotonic_us + 1000 * ping_ms,
        .end_us = now->monotonic_us + 1000 * probe_ms,
    };
    send_ping(members, ping, output);
}

static bool is_being_introduced(const struct members *members, const struct entry *entry)
{
    const uint64_t ms = timeouts_extend(&members->timeouts, 0, INTRODUCTION_TRIPS);
    return members->last_us - entry->known_us < 1000 * ms;
}

/* Handles a probe timeout. Each helper that sent no nack worsens our local health. */
static void probe_timed_out(struct members *members, struct members_output *output)
{
    struct probe *probe = &members->probe;
    const uint32_t index = roster_index(members, probe->target);
    probe->active = false;
    if (index != ROSTER_NONE && is_being_introduced(members, &members->entries[index]))
        return;
    const uint32_t silent = probe->helpers > probe->nacks ? probe->helpers - probe->nacks : 0;
    suspect_adjust_health(members, probe->helpers > 0 ? (int)silent : 1);
    if (index != ROSTER_NONE)
        suspect_accuse(members, index, false, output);
}

static void answered(struct members *members)
{
    members->probe.active = false;
    suspect_adjust_health(members, -1);
}

/* Notifies requesters that their indirect probe has had no ack yet. */
static void send_nacks(struct members *members, const struct now *now,
                       struct members_output *output)
{
    for (uint32_t i = 0; i < PINGS_MAX && members->relays > 0; i++) {
        struct ping *ping = &members->pings[i];
        if (ping->purpose != PING_RELAY || ping->nack_us == 0 || now->monotonic_us < ping->nack_us)
            continue;
        ping->nack_us = 0;
        members->relays--;
        const struct gossip message = {
            .kind = GOSSIP_NACK, .probe = ping->requester_probe, .target = ping->target};
        news_send(output, ping->requester, &message);
    }
}

void probe_tick(struct members *members, const struct now *now, struct members_output *output)
{
    struct probe *probe = &members->probe;
    send_nacks(members, now, output);
    if (probe->active && !probe->indirect && now->monotonic_us >= probe->indirect_us) {
        probe->indirect = true;
        probe->helpers = send_ping_requests(members, probe->target, probe->number, output);
    }
    if (probe->active && now->monotonic_us >= probe->end_us)
        probe_timed_out(members, output);
    if (!probe->active && now->monotonic_us >= members->next_probe_us)
        start(members, now, output);
    touch_troubled(members, now, output);
}

/* Incoming messages. */

void probe_ping(struct members *members, const struct now *now, uint64_t from,
                const struct gossip *message, struct members_output *output)
{
    const struct members_bundle news = news_for(members, from, output);
    const struct gossip ack = {
        .kind = GOSSIP_ACK,
        .probe = message->probe,
        .digest = members_digest(members),
        .physical_us = now->physical_us,
        .rumours = news.rumours,
        .rumour_count = news.count,
    };
    news_send(output, from, &ack);
    sync_compare(members, from, message->digest, output);
}

/* Estimates a peer's clock offset. It read `theirs_us` at some time between ping and ack. */
static void measure(struct entry *entry, const struct now *now, const struct ping *ping,
                    uint64_t theirs_us)
{
    const uint64_t trip_us = now->monotonic_us - ping->sent_us;
    const uint64_t middle_us = ping->sent_physical_us + trip_us / 2;
    const uint64_t error_us = (trip_us + 1) / 2;
    const uint64_t age_us = now->monotonic_us - entry->measured_us;
    if (entry->measured && age_us < CLOCK_AGE_US &&
        error_us > entry->clock_error_us + age_us / DRIFT_PARTS)
        return;
    const bool ahead = theirs_us >= middle_us;
    uint64_t apart_us = ahead ? theirs_us - middle_us : middle_us - theirs_us;
    if (apart_us > INT64_MAX)
        apart_us = INT64_MAX;
    entry->measured = true;
    entry->measured_us = now->monotonic_us;
    entry->clock_error_us = error_us;
    entry->clock_offset_us = ahead ? (int64_t)apart_us : -(int64_t)apart_us;
}

/* Relayed pings may have displaced the probe from `pings`, so it is matched separately. */
static void ack_probe(struct members *members, uint32_t number, uint64_t target)
{
    const struct probe *probe = &members->probe;
    if (probe->active && probe->number == number && probe->target == target)
        answered(members);
}

static void relay_ack(struct members *members, struct ping *ping, struct members_output *output)
{
    if (ping->nack_us != 0)
        members->relays--;
    const struct gossip message = {
        .kind = GOSSIP_ACK, .probe = ping->requester_probe, .target = ping->target};
    news_send(output, ping->requester, &message);
}

void probe_ack(struct members *members, const struct now *now, uint64_t from,
               const struct gossip *message, struct members_output *output)
{
    if (message->target != 0) {
        ack_probe(members, message->probe, message->target); /* relayed by a helper */
        return;
    }
    ack_probe(members, message->probe, from);
    struct ping *ping = find_ping(members, message->probe, from);
    const uint32_t index = roster_index(members, from);
    if (ping != NULL && index != ROSTER_NONE) {
        members->entries[index].answered = true;
        ping_times_add(&members->entries[index].ping_times, now->monotonic_us,
                       now->monotonic_us - ping->sent_us);
        measure(&members->entries[index], now, ping, message->physical_us);
        if (ping->purpose == PING_RELAY)
            relay_ack(members, ping, output);
        ping->purpose = PING_NONE;
    }
    sync_compare(members, from, message->digest, output);
}

void probe_request(struct members *members, const struct now *now, uint64_t from,
                   const struct gossip *message, struct members_output *output)
{
    if (message->target == members->entries[SELF].id || message->target == from ||
        roster_index(members, message->target) == ROSTER_NONE)
        return;
    struct ping *ping = new_ping(members, now, PING_RELAY, message->target);
    ping->requester = from;
    ping->requester_probe = message->probe;
    ping->nack_us = now->monotonic_us + UINT64_C(1000) * members->timeouts.nack_ms;
    members->relays++;
    send_ping(members, ping, output);
}

void probe_nack(struct members *members, const struct gossip *message)
{
    struct probe *probe = &members->probe;
    if (probe->active && probe->number == message->probe && probe->target == message->target &&
        probe->nacks < probe->helpers)
        probe->nacks++;
}

uint32_t members_clocks(const struct members *members, const struct now *now,
                        struct skew_sample list[MEMBERS_MAX])
{
    uint32_t count = 0;
    for (uint32_t i = 1; i < members->count; i++) {
        const struct entry *entry = &members->entries[i];
        const uint64_t age_us = now->monotonic_us - entry->measured_us;
        if (!entry->measured || !life_routable(&entry->life) || age_us >= CLOCK_AGE_US)
            continue;
        list[count++] = (struct skew_sample){
            .offset_us = entry->clock_offset_us,
            .error_us = entry->clock_error_us + age_us / DRIFT_PARTS,
        };
    }
    return count;
}
