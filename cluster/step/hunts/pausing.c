#include "cluster/step/hunts/pausing.h"

#include <stdlib.h>

#include "cluster/epochs/merge.h"
#include "cluster/ranges/range_pauses.h"
#include "cluster/step/nodes/system.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/requests/leaders.h"
#include "cluster/step/state.h"
#include "cluster/system/hunt_versions.h"

#define REPORT_MS 50
#define YOUNG_US  10000000

static bool is_young(const struct cluster *cluster, const struct hunt_pause *pause)
{
    return cluster->now.physical_us < pause->since_us + YOUNG_US;
}

void pausing_requested(struct cluster *cluster, uint16_t hunt)
{
    cluster->pausing.report_until_ms[hunt] = cluster_now_ms(cluster) + YOUNG_US / 1000;
}

/* Returns true while a request may be waiting for reports. A node that got the system state as a
 * whole has not applied the PAUSE, so the pause's own age counts too. */
static bool is_awaited(const struct cluster *cluster, const struct hunt *hunt)
{
    return is_young(cluster, &hunt->pause) ||
           cluster_now_ms(cluster) < cluster->pausing.report_until_ms[hunt->number];
}

/* A pause whose end is scheduled still counts until then. */
void pausing_catch_up(struct cluster *cluster, struct range_replica *local, const struct hunt *hunt)
{
    if (hunt->pause.number <= local->logged.pauses[hunt->number] ||
        hunt->pause.number <= range_state_pause(local->state, hunt->number) ||
        hunt->ended_from != 0 || !cluster_has_capacity(cluster) ||
        !hunt_paused(hunt, epoch_of(hlc_from_us(cluster->now.physical_us),
                                    cluster_settings(cluster)->epoch_ms)))
        return;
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
    if (!leaders_send_to_system(cluster,
                                &(struct message){.kind = MESSAGE_PAUSED, .paused = paused}))
        pausing_received(cluster, &paused);
}

static bool is_to_report(const struct cluster *cluster, const struct range_replica *local,
                         const struct hunt *hunt)
{
    return hunt->ended_from == 0 && hunt->pause.until_epoch == RECORD_NO_EPOCH &&
           range_state_pause(local->state, hunt->number) >= hunt->pause.number &&
           is_awaited(cluster, hunt);
}

void pausing_tick_range(struct cluster *cluster, struct range_replica *local)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    const uint32_t hunts = system_state_hunts(cluster->system);
    for (uint32_t i = 0; i < hunts; i++)
        pausing_catch_up(cluster, local, system_state_hunt(cluster->system, i));
    if (local->pauses_next == 0 && now_ms < local->pauses_due_ms)
        return;
    /* A turn may be too full for all, so the next one continues. */
    for (; local->pauses_next < hunts; local->pauses_next++) {
        const struct hunt *hunt = system_state_hunt(cluster->system, local->pauses_next);
        if (!is_to_report(cluster, local, hunt))
            continue;
        if (!cluster_has_capacity(cluster))
            return;
        report(cluster, local, hunt);
        local->pauses_due_ms = now_ms + REPORT_MS;
    }
    local->pauses_next = 0;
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
    reports->applied[message->range] = true;
}

bool pausing_lacks(const struct cluster *cluster, uint16_t number, uint32_t range)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, number);
    const struct pause_reports *reports = cluster->pausing.reports[hunt->number];
    return reports == NULL || reports->number != hunt->pause.number || !reports->applied[range];
}

/* --- Late pauses ------------------------------------------------------------------------------ */

/* An old board will do: a range that has ended the hunt reopens it only for another version. */
static bool is_late(const struct cluster *cluster, const struct hunt *hunt)
{
    const struct merge *merge = cluster_merge(cluster);
    uint64_t epoch;
    if (hunt->pause.number == 0 || hunt->pause.until_epoch != RECORD_NO_EPOCH || merge == NULL ||
        !merge_complete(merge, &epoch))
        return false;
    struct global_board *board = cluster_board(cluster, epoch);
    const bool late = board != NULL && hunt_pause_is_late(hunt, board->ended[hunt->number]);
    global_board_release(board);
    return late;
}

bool cluster_hunt_paused(const struct cluster *cluster, const struct hunt *hunt, uint64_t epoch)
{
    return hunt_paused(hunt, epoch) && !is_late(cluster, hunt);
}

void pausing_tick_system(struct cluster *cluster)
{
    struct pausing *pausing = &cluster->pausing;
    struct group *group = cluster->system_replica->group;
    if (pausing->lapse_term == group_term(group) && pausing->lapse_index > group_applied(group))
        return;
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++) {
        const struct hunt *hunt = system_state_hunt(cluster->system, i);
        if (!is_late(cluster, hunt) || hunt_undecided(hunt) != NULL ||
            !cluster_has_capacity(cluster))
            continue;
        uint8_t body[sizeof(uint32_t)];
        struct writer writer;
        writer_init(&writer, body, sizeof body);
        put_u32(&writer, hunt->pause.number);
        const struct record record = {.kind = RECORD_LAPSE,
                                      .hunt = hunt->number,
                                      .version = hunt_newest_active(hunt)->version,
                                      .body = body,
                                      .body_bytes = writer.used};
        if (replicas_propose(cluster, group, &record, &pausing->lapse_index) == STATUS_OK)
            pausing->lapse_term = group_term(group);
    }
}

void pausing_free(struct cluster *cluster)
{
    for (uint32_t i = 0; i < HUNTS_MAX; i++)
        free(cluster->pausing.reports[i]);
}
