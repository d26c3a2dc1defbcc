#include "cluster/step/nodes/round_trip.h"

#include "cluster/stalls.h"
#include "cluster/step/state.h"
#include "cluster/values/record.h"

/* With more ranges, heartbeats would be most of an idle node's work, and are sent half as often. */
#define MANY_RANGES              256
#define MANY_RANGES_HEARTBEAT_MS (2 * GROUP_HEARTBEAT_MS)

static uint32_t longer(uint32_t a, uint32_t b)
{
    return a > b ? a : b;
}

/* The election timeout grows too, so that a leader may be late for as long as before. */
static void allow_for_ranges(struct timeouts *timeouts, const struct settings *settings)
{
    if (settings == NULL || settings->ranges <= MANY_RANGES)
        return;
    const uint32_t heartbeat_ms = longer(timeouts->heartbeat_ms, MANY_RANGES_HEARTBEAT_MS);
    timeouts->election_ms += heartbeat_ms - timeouts->heartbeat_ms;
    timeouts->heartbeat_ms = heartbeat_ms;
}

static void derive(struct cluster *cluster)
{
    cluster->timeouts =
        timeouts_for(longer(cluster_round_trip_ms(cluster), cluster->round_trip.starting_ms));
    allow_for_ranges(&cluster->timeouts, cluster_settings(cluster));
    members_set_timeouts(cluster->membership.members, &cluster->timeouts);
}

void round_trip_begin(struct cluster *cluster)
{
    cluster->round_trip.starting_ms = cluster->config.round_trip_ms;
    derive(cluster);
}

/* Returns false if the record has no settings. */
static bool read_change(const struct record *record, struct settings_change *ret_change)
{
    struct reader reader;
    reader_init(&reader, record->body, record->body_bytes);
    if (record->kind == RECORD_SETTINGS)
        return settings_change_decode(ret_change, &reader);
    struct settings settings;
    struct member members[NODES_MAX];
    uint32_t count;
    return record->kind == RECORD_FOUND && found_decode(&settings, members, &count, &reader) &&
           settings_change_decode(ret_change, &reader);
}

void round_trip_restored(struct cluster *cluster, const struct record *record)
{
    struct round_trip *round_trip = &cluster->round_trip;
    struct settings_change change;
    if (!read_change(record, &change) || (change.which & SETTING_ROUND_TRIP) == 0)
        return;
    round_trip->starting_ms = longer(round_trip->starting_ms, change.values.round_trip_ms);
    derive(cluster);
}

void round_trip_tick(struct cluster *cluster)
{
    if (cluster->round_trip.starting_ms != 0 && cluster->started &&
        cluster_settings(cluster) != NULL && cluster_system_caught_up(cluster))
        cluster->round_trip.starting_ms = 0;
    derive(cluster);
}

void round_trip_find_slow(const struct cluster *cluster, struct slow_pings *ret_slow)
{
    const struct members *members = cluster->membership.members;
    *ret_slow = (struct slow_pings){.allowed_ms = cluster->timeouts.ping_ms};
    for (uint32_t i = 1; i < members_count(members); i++) {
        const struct members_view view = members_at(members, i);
        const uint32_t measured_ms = (uint32_t)(view.round_trip_us / 1000);
        if (!view.listed || measured_ms <= longer(ret_slow->allowed_ms, ret_slow->measured_ms))
            continue;
        ret_slow->node = view.id;
        ret_slow->measured_ms = measured_ms;
    }
}

const struct timeouts *cluster_timeouts(const struct cluster *cluster)
{
    return &cluster->timeouts;
}
