#include "cluster/step/hunts/pausing.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/ranges/range_pauses.h"
#include "cluster/step/nodes/membership.h"
#include "cluster/step/nodes/system.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

#define REPORT_MS 50
#define ANSWER_MS 2000 /* the deadline for the ranges' reports */
#define YOUNG_US  10000000

static bool is_young(const struct cluster *cluster, const struct hunt_pause *pause)
{
    return cluster->now.physical_us < pause->since_us + YOUNG_US;
}

static void put_pause(struct cluster *cluster, struct range_replica *local, const struct hunt *hunt)
{
    uint8_t body[sizeof(uint64_t)];
    const struct record record =
        range_pause_record(hunt->number, hunt->pause.number, hunt->pause.since_us, body);
    uint64_t index;
    if (replicas_propose(cluster, local->replica.group, &record, &index) == STATUS_OK)
        local->logged.pauses[hunt->number] = hunt->pause.number;
}

static void report(struct cluster *cluster, const struct range_replica *local,
                   const struct hunt *hunt)
{
    const struct paused_message paused = {
        .range = local->replica.number, .hunt = hunt->number, .number = hunt->pause.number};
    const uint64_t leader = cluster_system_leader(cluster);
    if (leader == cluster->config.node)
        pausing_received(cluster, &paused);
    else if (leader != 0)
        cluster_send(cluster, leader, &(struct message){.kind = MESSAGE_PAUSED, .paused = paused});
}

void pausing_tick_range(struct cluster *cluster, struct range_replica *local)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    const bool due = now_ms >= local->pauses_due_ms;
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++) {
        const struct hunt *hunt = system_state_hunt(cluster->system, i);
        if (hunt->ended_from != 0 || hunt->pause.number == 0 ||
            hunt->pause.until_epoch != RECORD_NO_EPOCH)
            continue;
        if (!cluster_has_capacity(cluster))
            return;
        if (range_state_pause(local->state, hunt->number) < hunt->pause.number) {
            if (local->logged.pauses[i] < hunt->pause.number)
                put_pause(cluster, local, hunt);
        } else if (due && is_young(cluster, &hunt->pause)) {
            report(cluster, local, hunt);
            local->pauses_due_ms = now_ms + REPORT_MS;
        }
    }
}

void pausing_received(struct cluster *cluster, const struct paused_message *message)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL || message->range >= settings->ranges || !system_leads(cluster))
        return;
    const struct hunt *hunt = system_state_hunt(cluster->system, message->hunt);
    if (hunt == NULL || hunt->pause.number != message->number)
        return;
    struct pause_reports *reports = cluster->pausing.reports[hunt->number];
    if (reports == NULL)
        reports = calloc(1, sizeof *reports);
    if (reports == NULL)
        return;
    cluster->pausing.reports[hunt->number] = reports;
    if (reports->number != message->number)
        *reports = (struct pause_reports){.number = message->number};
    reports->taken[message->range] = true;
}

/* An old pause is not reported any more, so assume that every range with a leader has it. */
static bool is_missing(const struct cluster *cluster, const struct hunt *hunt, uint32_t range)
{
    const struct pause_reports *reports = cluster->pausing.reports[hunt->number];
    if (reports != NULL && reports->number == hunt->pause.number && reports->taken[range])
        return false;
    const uint64_t leader = cluster_range_leader(cluster, range);
    return is_young(cluster, &hunt->pause) || leader == 0 || membership_gone(cluster, leader);
}

bool pausing_done(struct cluster *cluster, uint16_t number, uint64_t since_ms,
                  struct effect *ret_what)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, number);
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    CHECK(hunt != NULL);
    uint32_t count = 0;
    for (uint32_t i = 0; i < ranges; i++)
        count += is_missing(cluster, hunt, i);
    if (count > 0 &&
        cluster_now_ms(cluster) - since_ms < timeouts_extend(&cluster->timeouts, ANSWER_MS, 4))
        return false;
    uint32_t *missing = arena_take(&cluster->arena, (count + 1) * sizeof *missing);
    ret_what->defined.missing = missing;
    ret_what->defined.missing_count = count;
    for (uint32_t i = 0; i < ranges; i++) {
        if (is_missing(cluster, hunt, i))
            *missing++ = i;
    }
    return true;
}

void pausing_free(struct cluster *cluster)
{
    for (uint32_t i = 0; i < HUNTS_MAX; i++)
        free(cluster->pausing.reports[i]);
}
