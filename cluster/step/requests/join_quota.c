#include "cluster/step/requests/join_quota.h"

#include "cluster/base/check.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"
#include "cluster/step/nodes/system.h"

/* The retry interval of requests and reports. */
#define ASK_MS 50

/* How often a leader looks for unreported places if no ban or erasure prompts it. */
#define REPORT_MS 1000

/* A place that another range has just released is known here within this time, so a request to a
 * full hunt waits for as long, unless that many player commands are pending. */
#define RELEASE_MS          250
#define RELEASE_WAITING_MAX 32

/* A hunt without `join.max` leaves other hunts one free place for this many of its own players. */
#define JOINED_PER_RESERVED 8

static struct engine_join_counts counts_of(const struct range_replica *local, uint16_t hunt)
{
    return engine_join_counts(range_state_engine(local->state), hunt);
}

static void send_to_system(struct cluster *cluster, const struct quota_request_message *message)
{
    const uint64_t leader = cluster_system_leader(cluster);
    if (leader == cluster->config.node)
        join_quota_requested(cluster, message);
    else if (leader != 0)
        cluster_send(cluster, leader,
                     &(struct message){.kind = MESSAGE_QUOTA_REQUEST, .quota_request = *message});
}

/* --- Admitting -------------------------------------------------------------------------------- */

/* Returns the count that the range's quota limits. */
static uint32_t count_used(const struct range_replica *local, const struct hunt *hunt)
{
    const struct engine_join_counts counts = counts_of(local, hunt->number);
    return hunt_quota_reused(hunt) ? counts.taken : counts.entered;
}

static uint32_t count_free(const struct cluster *cluster, const struct range_replica *local,
                           const struct hunt *hunt)
{
    const uint32_t places = hunt_quota(cluster->system, hunt, local->replica.number);
    const uint32_t used = count_used(local, hunt);
    return places > used ? places - used : 0;
}

/* Returns the limit for a record that lets the engine admit `more` more players. */
static uint32_t limit_for(const struct cluster *cluster, const struct range_replica *local,
                          uint16_t hunt, uint32_t more)
{
    const struct engine_join_counts counts = counts_of(local, hunt);
    const uint32_t used =
        cluster_level(cluster) >= LEVEL_JOIN_CONTROL ? counts.taken : counts.entered;
    return more < UINT32_MAX - used ? used + more : UINT32_MAX;
}

enum join_quota join_quota_obtain(struct cluster *cluster, struct range_replica *local,
                                  uint16_t number, uint64_t waited_ms)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, number);
    if (hunt == NULL)
        return JOIN_QUOTA_PENDING; /* the hunt is not known here yet */
    if (count_free(cluster, local, hunt) > 0)
        return JOIN_QUOTA_GRANTED;
    const struct quota_request_message request = {
        .range = local->replica.number, .hunt = number, .entered = count_used(local, hunt)};
    if (hunt_quota_due(cluster->system, hunt, request.range, request.entered) == 0) {
        const bool waits = hunt_quota_reused(hunt) &&
                           waited_ms < timeouts_extend(&cluster->timeouts, RELEASE_MS, 3) &&
                           cluster->player_commands.count <= RELEASE_WAITING_MAX;
        return waits ? JOIN_QUOTA_PENDING : JOIN_QUOTA_EXHAUSTED;
    }
    if (cluster_now_ms(cluster) >= local->quota_due_ms && cluster_has_capacity(cluster)) {
        local->quota_due_ms = cluster_now_ms(cluster) + ASK_MS;
        send_to_system(cluster, &request);
    }
    return JOIN_QUOTA_PENDING;
}

static bool has_other_hunts(const struct system_state *system, const struct hunt *hunt)
{
    for (uint32_t i = 0; i < system_state_hunts(system); i++) {
        const struct hunt *other = system_state_hunt(system, (uint16_t)i);
        if (other != NULL && other != hunt && other->ended_from == 0)
            return true;
    }
    return false;
}

/* Returns how many may join before the capacity that is left to other hunts is reached. */
static uint32_t count_unreserved(const struct cluster *cluster, const struct range_replica *local,
                                 const struct hunt *hunt)
{
    const struct entrance *entrance = hunt_entrance(hunt);
    if (entrance == NULL || entrance->max != 0 || !has_other_hunts(cluster->system, hunt))
        return UINT32_MAX;
    const uint64_t left =
        JOINED_PER_RESERVED * (uint64_t)engine_players_left(range_state_engine(local->state));
    const uint32_t entered = counts_of(local, hunt->number).entered;
    return left > entered ? (uint32_t)((left - entered) / (JOINED_PER_RESERVED + 1)) : 0;
}

enum join_quota join_quota_check(struct cluster *cluster, struct range_replica *local,
                                 struct player_command *command, uint64_t waited_ms)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, command->hunt);
    CHECK(command->bytes >= ENTER_NAME_AT);
    /* Without a version, this node's state would say that the hunt has no limit. */
    if (hunt == NULL || hunt_newest_active(hunt) == NULL)
        return JOIN_QUOTA_PENDING;
    const struct entrance *entrance = hunt_entrance(hunt);
    const uint32_t vacant = count_free(cluster, local, hunt);
    const uint32_t unreserved = count_unreserved(cluster, local, hunt);
    struct writer writer;
    writer_init(&writer, command->body, ENTER_NAME_AT);
    put_u32(&writer,
            limit_for(cluster, local, hunt->number, vacant < unreserved ? vacant : unreserved));
    /* A retry and a revoked key need no place; the engine answers them. */
    const struct engine *engine = range_state_engine(local->state);
    if (engine_generation(engine, hunt->number, &command->player) != 0 ||
        engine_was_erased(engine, hunt->number, &command->player)) {
        /* Joining again would name a player who has no name. */
        if (entrance != NULL && entrance->fixed_names && !command->by_admin)
            command->bytes = ENTER_NAME_AT;
        return JOIN_QUOTA_GRANTED;
    }
    if (entrance != NULL && entrance->closed && !command->by_admin)
        return JOIN_QUOTA_CLOSED;
    if (unreserved == 0)
        return JOIN_QUOTA_RESERVED;
    return join_quota_obtain(cluster, local, hunt->number, waited_ms);
}

void join_quota_limit_unban(const struct cluster *cluster, const struct range_replica *local,
                            struct correction *unban)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, unban->hunt);
    unban->limited =
        hunt != NULL && hunt_quota_reused(hunt) && cluster_level(cluster) >= LEVEL_JOIN_CONTROL;
    if (unban->limited)
        unban->places = limit_for(cluster, local, hunt->number, count_free(cluster, local, hunt));
}

/* --- Reporting -------------------------------------------------------------------------------- */

void join_quota_tick_range(struct cluster *cluster, struct range_replica *local)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (now_ms < local->report_due_ms || cluster_level(cluster) < LEVEL_JOIN_CONTROL)
        return;
    local->report_due_ms = now_ms + REPORT_MS;
    const uint16_t hunts = (uint16_t)system_state_hunts(cluster->system);
    for (uint16_t number = 0; number < hunts; number++) {
        const struct hunt *hunt = system_state_hunt(cluster->system, number);
        const struct engine_join_counts counts = counts_of(local, number);
        if (hunt == NULL || counts.released <= hunt->released[local->replica.number] ||
            hunt->ended_from != 0 || !hunt_quota_reused(hunt))
            continue;
        local->report_due_ms = now_ms + ASK_MS;
        if (cluster_has_capacity(cluster))
            send_to_system(cluster, &(struct quota_request_message){.range = local->replica.number,
                                                                    .hunt = number,
                                                                    .entered = counts.taken,
                                                                    .released = counts.released});
    }
}

/* --- On the system group's leader ------------------------------------------------------------- */

/* `places` is the new quota or, in a report, the places taken. */
static void propose(struct cluster *cluster, const struct quota_request_message *message,
                    uint32_t places)
{
    uint8_t body[12];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    put_u32(&writer, message->range);
    put_u32(&writer, places);
    if (message->released != 0)
        put_u32(&writer, message->released);
    const struct record record = {
        .kind = message->released != 0 ? RECORD_JOIN_COUNTS : RECORD_JOIN_QUOTA,
        .hunt = message->hunt,
        .body = body,
        .body_bytes = writer.used,
    };
    uint64_t index;
    const enum status logged =
        replicas_propose(cluster, cluster->system_replica->group, &record, &index);
    (void)logged; /* the range retries */
}

void join_quota_requested(struct cluster *cluster, const struct quota_request_message *message)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL || message->range >= settings->ranges || !system_leads(cluster))
        return;
    const struct hunt *hunt = system_state_hunt(cluster->system, message->hunt);
    if (hunt == NULL)
        return;
    if (message->released != 0) {
        if (message->released > hunt->released[message->range] &&
            cluster_level(cluster) >= LEVEL_JOIN_CONTROL)
            propose(cluster, message, message->entered);
        return;
    }
    const uint32_t due = hunt_quota_due(cluster->system, hunt, message->range, message->entered);
    /* Otherwise it is exhausted, or the range has yet to learn of its quota. */
    if (due > 0 && message->entered >= hunt_quota(cluster->system, hunt, message->range))
        propose(cluster, message, message->entered + due);
}
