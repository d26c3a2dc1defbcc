#include "cluster/step/requests/join_quota.h"

#include "cluster/base/check.h"
#include "cluster/ranges/range_closing.h"
#include "cluster/base/share.h"
#include "cluster/hunt_numbers.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/requests/hunt_shares.h"
#include "cluster/step/requests/leaders.h"
#include "cluster/step/state.h"
#include "cluster/step/nodes/join.h"
#include "cluster/step/nodes/system.h"

/* The retry interval of requests, returns and reports. */
#define ROUND_MS 50

/* A join slot that another range has just released is known here within RELEASE_MS, so with
 * `join.reuse` a join to a full hunt waits that long. With more than RELEASE_WAITING_MAX player
 * commands pending it does not, so that a rush on a full hunt cannot fill their table. */
#define RELEASE_MS          250
#define RELEASE_WAITING_MAX 32

static struct join_report counts_of(const struct range_replica *local, const struct hunt *hunt)
{
    return engine_join_report(range_state_engine(local->state), hunt->number,
                              hunt_quota_reused(hunt));
}

static void advance_round(const struct cluster *cluster, struct range_joins *joins)
{
    if (cluster_now_ms(cluster) >= joins->round_end_ms)
        *joins = (struct range_joins){.round_end_ms = cluster_now_ms(cluster) + ROUND_MS,
                                      .wanted_before = joins->wanted};
}

static uint64_t bit_of(const struct hunt *hunt)
{
    return UINT64_C(1) << hunt->number;
}

/* Sets the hunt's bit in `sent`. Returns false if it was set in this round, or the turn is full. */
static bool once_per_round(const struct cluster *cluster, uint64_t *sent, const struct hunt *hunt)
{
    if ((*sent & bit_of(hunt)) != 0 || !cluster_has_capacity(cluster))
        return false;
    *sent |= bit_of(hunt);
    return true;
}

static void send_to_system(struct cluster *cluster, const struct quota_request_message *message)
{
    if (!leaders_send_to_system(
            cluster, &(struct message){.kind = MESSAGE_QUOTA_REQUEST, .quota_request = *message}))
        join_quota_requested(cluster, message);
}

/* --- Admitting -------------------------------------------------------------------------------- */

static uint32_t count_free(const struct cluster *cluster, const struct range_replica *local,
                           const struct hunt *hunt)
{
    const uint32_t slots = hunt_quota(cluster->system, hunt, local->replica.number);
    const uint32_t used = counts_of(local, hunt).used;
    return slots > used ? slots - used : 0;
}

/* Returns the limit with which a record lets the engine use `more` further slots. The engine
 * compares it with a count that includes unbans, also without `join.reuse`. A range that has just
 * migrated counts that way only from this record on, so engine_join_slots_used() is no base. */
static uint32_t limit_for(const struct range_replica *local, uint16_t hunt, uint32_t more)
{
    const uint32_t used = engine_join_report(range_state_engine(local->state), hunt, true).used;
    return more < UINT32_MAX - used ? used + more : UINT32_MAX;
}

/* Returns true if the pool may yet get a slot from the unused ones of the ranges. A lost range
 * cannot return any, so no join waits for it. */
static bool awaits_returns(const struct cluster *cluster, const struct hunt *hunt)
{
    int64_t slots = hunt_quota_pool(hunt);
    for (uint32_t range = 0; range < cluster_settings(cluster)->ranges; range++) {
        const struct range_quota *quota = &hunt->quotas.ranges[range];
        if (quota->slots > quota->reported.used && !cluster_range_lost(cluster, range))
            slots += quota->slots - quota->reported.used;
    }
    return slots > 0;
}

static bool awaits_release(const struct cluster *cluster, const struct hunt *hunt,
                           uint64_t waited_ms)
{
    return hunt_quota_reused(hunt) &&
           waited_ms < timeouts_extend(&cluster->timeouts, RELEASE_MS, 3) &&
           cluster->player_commands.count <= RELEASE_WAITING_MAX;
}

/* The last slots are granted one at a time, which is too slow for a rush. So the request counts the
 * other waiting joins as used slots, as far as the pool has them, and one grant covers all. If
 * those joins time out, their slots are returned. */
static void request_slots(struct cluster *cluster, const struct hunt *hunt, uint32_t range,
                          uint32_t used)
{
    const uint32_t waiting = player_commands_joining(cluster, hunt->number, range);
    for (uint32_t i = 1; i < waiting && hunt_quota_due(cluster->system, hunt, range, used + 1) > 0;
         i++)
        used++;
    send_to_system(cluster, &(struct quota_request_message){.range = range,
                                                            .hunt = hunt->number,
                                                            .kind = QUOTA_WANTED,
                                                            .counts.used = used});
}

enum join_quota join_quota_obtain(struct cluster *cluster, struct range_replica *local,
                                  uint16_t number, uint64_t waited_ms)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, number);
    if (hunt == NULL)
        return JOIN_QUOTA_PENDING; /* the hunt is not known here yet */
    struct range_joins *joins = &local->joins;
    advance_round(cluster, joins);
    joins->wanted |= bit_of(hunt);
    if (count_free(cluster, local, hunt) > 0) {
        joins->requested &= ~bit_of(hunt);
        return JOIN_QUOTA_GRANTED;
    }
    const uint32_t range = local->replica.number, used = counts_of(local, hunt).used;
    const bool due = hunt_quota_due(cluster->system, hunt, range, used) > 0;
    if (!due && !awaits_returns(cluster, hunt) && !awaits_release(cluster, hunt, waited_ms))
        return JOIN_QUOTA_EXHAUSTED;
    if (!once_per_round(cluster, &joins->requested, hunt))
        return JOIN_QUOTA_PENDING;
    if (due)
        request_slots(cluster, hunt, range, used);
    /* A node without a replica would otherwise hear of the slots only at its next poll. */
    if (cluster_system_current(cluster))
        join_pull_soon(cluster);
    return JOIN_QUOTA_PENDING;
}

/* Returns how many more players the share rule (base/share.h) admits to the range's player table.
 * Each adds one to the hunt's part and removes one from the free part, hence the divisor. Only a
 * `join.max` in a hunt without an organiser overrides the rule. */
static uint32_t count_unreserved(const struct cluster *cluster, const struct range_replica *local,
                                 const struct hunt *hunt)
{
    const struct join_settings *join = hunt_join_settings(hunt);
    if (join == NULL || (join->max != 0 && hunt->organiser.players_max == 0) ||
        !hunt_shares_contended(cluster, hunt->number))
        return UINT32_MAX;
    const struct engine *engine = range_state_engine(local->state);
    const uint64_t left = SHARE_RATIO * (uint64_t)engine_players_left(engine);
    const uint32_t entered = engine_join_counts(engine, hunt->number).entered;
    return left > entered ? (uint32_t)((left - entered) / (SHARE_RATIO + 1)) : 0;
}

enum join_quota join_quota_check(struct cluster *cluster, struct range_replica *local,
                                 struct player_command *command, uint64_t waited_ms)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, command->hunt);
    CHECK(command->bytes >= ENTER_NAME_AT);
    /* Without a version, the hunt would seem to have no limit, so the join waits for one. */
    if (hunt == NULL || hunt_newest_active(hunt) == NULL)
        return JOIN_QUOTA_PENDING;
    const struct join_settings *join = hunt_join_settings(hunt);
    const uint32_t vacant = count_free(cluster, local, hunt);
    const uint32_t unreserved = count_unreserved(cluster, local, hunt);
    struct writer writer;
    writer_init(&writer, command->body, ENTER_NAME_AT);
    put_u32(&writer, limit_for(local, hunt->number, vacant < unreserved ? vacant : unreserved));
    const struct engine *engine = range_state_engine(local->state);
    struct player_entry entry;
    if (!player_entry_read(&entry, command->body, command->bytes, LEVEL_NEWEST))
        entry.first_generation = 1; /* the engine rejects it */
    if (engine_key_revoked(engine, hunt->number, &command->player, entry.first_generation))
        return JOIN_QUOTA_REVOKED;
    /* A retry needs no slot; the engine answers it. */
    if (engine_generation(engine, hunt->number, &command->player) != 0) {
        /* Joining again would set a missing name despite `join.rename`, so drop the name. */
        if (join != NULL && join->fixed_names && !command->by_admin)
            player_command_set_entry(
                command, &(struct player_entry){.first_generation = entry.first_generation});
        return JOIN_QUOTA_GRANTED;
    }
    if (join != NULL && join->closed && !command->by_admin)
        return JOIN_QUOTA_CLOSED;
    if (!command->by_admin &&
        range_closing_roster(local->state, hunt->number, hlc_from_us(cluster->now.physical_us)))
        return JOIN_QUOTA_ENDED;
    if (unreserved == 0)
        return JOIN_QUOTA_RESERVED;
    return join_quota_obtain(cluster, local, hunt->number, waited_ms);
}

void join_quota_limit_unban(const struct cluster *cluster, const struct range_replica *local,
                            struct correction *unban)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, unban->hunt);
    unban->limited = hunt != NULL && hunt_quota_reused(hunt);
    if (unban->limited)
        unban->slots = limit_for(local, hunt->number, count_free(cluster, local, hunt));
}

/* --- Returning and reporting ------------------------------------------------------------------ */

/* Proposes RETURN. A range that needed a slot in this round or the last keeps its own, unless the
 * pool is negative because `join.max` was lowered. It also keeps them while the system state is not
 * current, because the system group may be unable to pass them on. */
static void return_unused(struct cluster *cluster, struct range_replica *local,
                          const struct hunt *hunt, uint32_t unused)
{
    struct range_joins *joins = &local->joins;
    const bool wanted = ((joins->wanted | joins->wanted_before) & bit_of(hunt)) != 0;
    if ((wanted && hunt_quota_pool(hunt) == 0) || !cluster_system_current(cluster) ||
        range_state_hunt_ended(local->state, hunt->number) ||
        following_lacks_hunt(cluster, local, hunt->number) ||
        !once_per_round(cluster, &joins->returned, hunt))
        return;
    uint8_t body[4];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    put_u32(&writer, limit_for(local, hunt->number, unused));
    const struct record record = {
        .kind = RECORD_RETURN, .hunt = hunt->number, .body = body, .body_bytes = sizeof body};
    uint64_t index;
    const enum status logged = replicas_propose(cluster, local->replica.group, &record, &index);
    (void)logged; /* the next round retries */
}

static void tick_hunt(struct cluster *cluster, struct range_replica *local, const struct hunt *hunt)
{
    const struct range_quota *quota = &hunt->quotas.ranges[local->replica.number];
    const struct join_report counts = counts_of(local, hunt);
    const bool scarce = hunt_quota_pool(hunt) <= 0;
    if (scarce && counts.used < quota->slots)
        return_unused(cluster, local, hunt, quota->slots - counts.used);
    /* Joins are reported only once the pool is empty and the quota is used up, so that other ranges
     * stop waiting for a return, or if they exceed the quota. */
    const bool used_up = (scarce && counts.used == quota->slots) || counts.used > quota->slots;
    const bool due = counts.released > quota->reported.released ||
                     counts.returned > quota->reported.returned ||
                     (used_up && counts.used > quota->reported.used);
    if (due && once_per_round(cluster, &local->joins.reported, hunt))
        send_to_system(cluster, &(struct quota_request_message){.range = local->replica.number,
                                                                .hunt = hunt->number,
                                                                .kind = QUOTA_COUNTED,
                                                                .counts = counts});
}

void join_quota_tick_range(struct cluster *cluster, struct range_replica *local)
{
    advance_round(cluster, &local->joins);
    const uint16_t hunts = (uint16_t)system_state_hunts(cluster->system);
    for (uint16_t number = 0; number < hunts; number++) {
        const struct hunt *hunt = system_state_hunt(cluster->system, number);
        if (hunt != NULL && hunt->ended_from == 0 && hunt_quota_limited(hunt))
            tick_hunt(cluster, local, hunt);
    }
}

/* --- On the system group's leader ------------------------------------------------------------- */

/* `values` follow the range in the record's body. */
static void propose(struct cluster *cluster, const struct quota_request_message *message,
                    enum record_kind kind, const uint32_t *values, uint32_t count)
{
    uint8_t body[16];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    put_u32(&writer, message->range);
    for (uint32_t i = 0; i < count; i++)
        put_u32(&writer, values[i]);
    const struct record record = {
        .kind = kind, .hunt = message->hunt, .body = body, .body_bytes = writer.used};
    uint64_t index;
    const enum status logged =
        replicas_propose(cluster, cluster->system_replica->group, &record, &index);
    (void)logged; /* the range retries */
}

static void handle_report(struct cluster *cluster, const struct hunt *hunt,
                          const struct quota_request_message *message)
{
    const struct range_quota *quota = &hunt->quotas.ranges[message->range];
    const struct join_report *counts = &message->counts;
    const uint32_t values[] = {counts->used, counts->released, counts->returned};
    if (hunt_quota_is_news(quota, counts))
        propose(cluster, message, RECORD_JOIN_COUNTS, values, 3);
}

void join_quota_requested(struct cluster *cluster, const struct quota_request_message *message)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL || message->range >= settings->ranges || !system_leads(cluster))
        return;
    const struct hunt *hunt = system_state_hunt(cluster->system, message->hunt);
    if (hunt == NULL)
        return;
    if (message->kind == QUOTA_COUNTED) {
        handle_report(cluster, hunt, message);
        return;
    }
    const uint32_t used = message->counts.used;
    const uint32_t slots = used + hunt_quota_due(cluster->system, hunt, message->range, used);
    /* Grant nothing if the pool is empty, or if the range has yet to learn of an earlier grant. */
    if (slots > used && used >= hunt->quotas.ranges[message->range].slots)
        propose(cluster, message, RECORD_JOIN_QUOTA, &slots, 1);
}
