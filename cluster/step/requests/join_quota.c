#include "cluster/step/requests/join_quota.h"

#include "cluster/base/check.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"
#include "cluster/step/nodes/system.h"

/* The retry interval of quota requests. */
#define ASK_MS 50

static void ask(struct cluster *cluster, struct range_replica *local, uint16_t hunt)
{
    const struct quota_request_message quota_request = {
        .range = local->replica.number,
        .hunt = hunt,
        .entered = engine_entered(range_state_engine(local->state), hunt)};
    const uint64_t now_ms = cluster_now_ms(cluster);
    const uint64_t leader = cluster_system_leader(cluster);
    if (now_ms < local->quota_due_ms || !cluster_has_capacity(cluster))
        return;
    local->quota_due_ms = now_ms + ASK_MS;
    if (leader == cluster->config.node)
        join_quota_requested(cluster, &quota_request);
    else if (leader != 0)
        cluster_send(
            cluster, leader,
            &(struct message){.kind = MESSAGE_QUOTA_REQUEST, .quota_request = quota_request});
}

enum join_quota join_quota_check(struct cluster *cluster, struct range_replica *local,
                                 struct player_command *command)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, command->hunt);
    const struct engine *engine = range_state_engine(local->state);
    CHECK(command->bytes >= ENTER_NAME_AT);
    if (hunt == NULL)
        return JOIN_QUOTA_PENDING; /* the hunt is not known here yet */
    const uint32_t range = local->replica.number;
    const uint32_t places = hunt_quota(cluster->system, hunt, range);
    const uint32_t entered = engine_entered(engine, command->hunt);
    struct writer writer;
    writer_init(&writer, command->body, ENTER_NAME_AT);
    put_u32(&writer, places);
    if (entered < places || engine_generation(engine, command->hunt, &command->player) != 0)
        return JOIN_QUOTA_GRANTED;
    if (hunt_quota_due(cluster->system, hunt, range, entered) == 0)
        return JOIN_QUOTA_EXHAUSTED;
    ask(cluster, local, command->hunt);
    return JOIN_QUOTA_PENDING;
}

void join_quota_requested(struct cluster *cluster, const struct quota_request_message *message)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL || message->range >= settings->ranges || !system_leads(cluster))
        return;
    const struct hunt *hunt = system_state_hunt(cluster->system, message->hunt);
    const uint32_t due =
        hunt != NULL ? hunt_quota_due(cluster->system, hunt, message->range, message->entered) : 0;
    if (due == 0 || message->entered < hunt_quota(cluster->system, hunt, message->range))
        return; /* exhausted, or the range has yet to learn of its quota */
    uint8_t body[8];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    put_u32(&writer, message->range);
    put_u32(&writer, message->entered + due);
    const struct record record = {
        .kind = RECORD_JOIN_QUOTA, .hunt = message->hunt, .body = body, .body_bytes = sizeof body};
    uint64_t index;
    const enum status logged =
        replicas_propose(cluster, cluster->system_replica->group, &record, &index);
    (void)logged; /* the range retries */
}
