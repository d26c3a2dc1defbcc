#include "cluster/step/hunts/deciding.h"

#include <stdlib.h>

#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

/* Round trips until a range has applied a version: two for the system state, two for its commit. */
#define LEAD_TRIPS 4

static uint64_t later(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* Returns NULL if out of memory. */
static struct deciding_reports *reports_of(struct cluster *cluster, const struct hunt *hunt)
{
    struct deciding_reports **reports = &cluster->deciding.hunts[hunt->number];
    if (*reports == NULL)
        *reports = calloc(1, sizeof **reports + cluster_settings(cluster)->ranges *
                                                    sizeof(struct range_acknowledgement));
    return *reports;
}

static bool propose(struct cluster *cluster, enum record_kind kind, const struct hunt *hunt,
                    const struct hunt_version *version, uint64_t epoch)
{
    const struct record record = {
        .kind = kind, .hunt = hunt->number, .version = version->version, .epoch = epoch};
    uint64_t index;
    return replicas_propose(cluster, cluster->system_replica->group, &record, &index) == STATUS_OK;
}

/* --- Activating ------------------------------------------------------------------------------- */

/* `bytes` is what each range must log. */
static uint64_t lead_ms(const struct cluster *cluster, uint64_t bytes)
{
    const uint64_t ms = (system_state_members(cluster->system) == 1
                             ? DECIDING_LEAD_ALONE_MS
                             : timeouts_extend(&cluster->timeouts, DECIDING_LEAD_MS, LEAD_TRIPS)) +
                        bytes * cluster_settings(cluster)->ranges * 1000 / DECIDING_BYTES_PER_S;
    return ms < DECIDING_LEAD_MS_MAX ? ms : DECIDING_LEAD_MS_MAX;
}

/* Recovery tells a deleted hunt from its successor with the same id by the order of their epochs,
 * so a hunt's first version begins no earlier than the end of such a predecessor. */
static uint64_t earliest_epoch(const struct cluster *cluster, const struct hunt *hunt,
                               const struct hunt_version *version)
{
    const struct hunt_version *before = hunt_newest_active(hunt);
    if (before != NULL)
        return before->active_from_epoch + version->definition->ends;
    uint64_t epoch = 0;
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++) {
        const struct hunt *other = system_state_hunt(cluster->system, i);
        if (name_equal(&other->name, &hunt->name))
            epoch = later(epoch, other->ended_from);
    }
    return epoch;
}

/* Counts the distinct epochs after `present` and before `epoch` in which a version begins. */
static uint32_t scheduled_before(const struct hunt *hunt, uint64_t present, uint64_t epoch)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < hunt->version_count; i++) {
        const struct hunt_version *version = &hunt->versions[i];
        if (version->state == VERSION_ACTIVE && version->active_from_epoch > present &&
            version->active_from_epoch < epoch) {
            present = version->active_from_epoch;
            count++;
        }
    }
    return count;
}

/* Gets the first epoch of the hunt's next version. Returns false while too many are scheduled. */
static bool choose_epoch(struct cluster *cluster, const struct hunt *hunt, uint64_t bytes,
                         uint64_t earliest, uint64_t *ret_epoch)
{
    const uint64_t epoch_us = UINT64_C(1000) * cluster_settings(cluster)->epoch_ms;
    const uint64_t now_us = hlc_us(hlc_now(&cluster->hlc, cluster->now.physical_us));
    *ret_epoch = later((now_us + 1000 * lead_ms(cluster, bytes)) / epoch_us + 1, earliest);
    return scheduled_before(hunt, now_us / epoch_us, *ret_epoch) < HUNT_VERSIONS_SCHEDULED_MAX;
}

bool deciding_rerun_epoch(struct cluster *cluster, const struct hunt *hunt, uint64_t *ret_epoch)
{
    const struct hunt_version *base = hunt_newest_active(hunt);
    return choose_epoch(cluster, hunt, definition_bytes(base->definition),
                        base->active_from_epoch + 1, ret_epoch);
}

static void activate(struct cluster *cluster, const struct hunt *hunt,
                     const struct hunt_version *version)
{
    struct deciding_reports *reports = reports_of(cluster, hunt);
    if (reports == NULL || reports->activated == version->version)
        return;
    const uint64_t bytes = version->amendment.base == 0 ? definition_bytes(version->definition) : 0;
    uint64_t epoch;
    if (choose_epoch(cluster, hunt, bytes, earliest_epoch(cluster, hunt, version), &epoch) &&
        propose(cluster, RECORD_ACTIVATE, hunt, version, epoch))
        reports->activated = version->version;
}

/* --- Confirming ------------------------------------------------------------------------------- */

/* Returns true if every range has reported the version, and if `purged`, the hunt's purge too. */
static bool all_reported(const struct cluster *cluster, const struct hunt *hunt, uint32_t version,
                         bool purged, uint64_t *ret_outdated_epoch)
{
    const struct deciding_reports *reports = cluster->deciding.hunts[hunt->number];
    *ret_outdated_epoch = 0;
    for (uint32_t range = 0; range < cluster_settings(cluster)->ranges; range++) {
        const struct range_acknowledgement *report =
            reports != NULL ? &reports->ranges[range] : NULL;
        if (report == NULL || report->version < version || (purged && !report->purged))
            return false;
        *ret_outdated_epoch = later(*ret_outdated_epoch, report->outdated_epoch);
    }
    return true;
}

static void confirm(struct cluster *cluster, const struct hunt *hunt,
                    const struct hunt_version *version)
{
    struct deciding_reports *reports = cluster->deciding.hunts[hunt->number];
    uint64_t outdated;
    if (reports == NULL || reports->confirmed == version->version ||
        reports->examined == version->version)
        return;
    if (!all_reported(cluster, hunt, version->version, false, &outdated))
        reports->examined = version->version;
    else if (propose(cluster, RECORD_CONFIRM, hunt, version,
                     later(version->active_from_epoch, hlc_add(outdated, 1))))
        reports->confirmed = version->version;
}

void deciding_tick(struct cluster *cluster)
{
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++) {
        const struct hunt *hunt = system_state_hunt(cluster->system, i);
        const struct hunt_version *newest = hunt_newest_active(hunt);
        if (newest != NULL && !hunt_version_confirmed(newest) && cluster_has_capacity(cluster))
            confirm(cluster, hunt, newest);
        if (hunt_undecided(hunt) != NULL && cluster_has_capacity(cluster))
            activate(cluster, hunt, hunt_undecided(hunt));
    }
}

/* A report describes committed state, so it is true whichever replica sent it, and whenever. */
void deciding_received(struct cluster *cluster, const struct hunt *hunt,
                       const struct learned_message *message)
{
    deciding_check_term(cluster);
    struct deciding_reports *reports = reports_of(cluster, hunt);
    if (reports == NULL || message->version > hunt->newest)
        return;
    struct range_acknowledgement *report = &reports->ranges[message->range];
    if (message->version < report->version ||
        (message->version == report->version && (report->purged || !message->purged)))
        return;
    *report = (struct range_acknowledgement){message->version, message->purged, message->promise};
    reports->examined = 0;
}

bool deciding_range_has(const struct cluster *cluster, uint16_t number, uint32_t version,
                        uint32_t range)
{
    const struct deciding_reports *reports = cluster->deciding.hunts[number];
    if (reports != NULL && reports->ranges[range].version >= version)
        return true;
    const struct hunt_version *newest =
        hunt_newest_active(system_state_hunt(cluster->system, number));
    return newest != NULL && hunt_version_confirmed(newest);
}

bool deciding_range_was_late(const struct cluster *cluster, uint16_t hunt, uint64_t epoch,
                             uint32_t range)
{
    const struct deciding_reports *reports = cluster->deciding.hunts[hunt];
    return reports != NULL && !reports->ranges[range].purged &&
           reports->ranges[range].outdated_epoch >= epoch;
}

bool deciding_purged(const struct cluster *cluster, const struct hunt *hunt, uint64_t *ret_epoch)
{
    return all_reported(cluster, hunt, hunt->newest, true, ret_epoch);
}

void deciding_free(struct cluster *cluster)
{
    for (uint32_t i = 0; i < HUNTS_MAX; i++) {
        free(cluster->deciding.hunts[i]);
        cluster->deciding.hunts[i] = NULL;
    }
}

void deciding_check_term(struct cluster *cluster)
{
    const uint64_t term = group_term(cluster->system_replica->group);
    if (cluster->deciding.term != term)
        deciding_free(cluster);
    cluster->deciding.term = term;
}
