#include "cluster/hunt_numbers.h"

#include "cluster/base/hash.h"
#include "cluster/step/requests/hunt_numbers.h"
#include "cluster/step/state.h"

#define CURRENT_MS 1000

bool cluster_system_current(const struct cluster *cluster)
{
    return stale_reads_system_within(cluster, CURRENT_MS);
}

/* Half the delay before reuse; the rest is the margin for detecting a partition. Detection takes
 * longer between regions, which shortens the lease. */
static bool has_lease(const struct cluster *cluster)
{
    const uint64_t half_ms = (uint64_t)cluster_settings(cluster)->epoch_ms * BOARDS_KEPT / 2;
    const uint64_t slower_ms = timeouts_extend(&cluster->timeouts, 0, TIMEOUTS_FAILOVER_TRIPS);
    return stale_reads_system_within(cluster, half_ms > slower_ms ? half_ms - slower_ms : 0);
}

/* Returns true if the range has ended the hunt, or has another under its number. A replica that
 * merely lags behind the system state proves nothing. */
static bool contradicts(const struct range_state *range, const struct hunt *hunt)
{
    if (range == NULL)
        return false;
    const uint32_t learned = range_state_learned(range, hunt->number);
    if (learned < hunt->newest || (learned == hunt->newest && hunt_undecided(hunt) == NULL))
        return false;
    const struct name *id = range_state_hunt_id(range, hunt->number);
    return id == NULL || !name_equal(id, &hunt->name);
}

bool hunt_numbers_agree(const struct cluster *cluster, uint32_t range)
{
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++) {
        const struct hunt *hunt = system_state_hunt(cluster->system, i);
        if (hunt->ended_from == 0 && contradicts(cluster_range_state(cluster, range), hunt))
            return false;
    }
    return true;
}

void hunt_numbers_changed(struct cluster *cluster, uint32_t range)
{
    range_set_add(&cluster->hunt_numbers.unverified, range);
}

static bool is_compared(const struct cluster *cluster)
{
    const uint64_t index = cluster->hunt_numbers.system_index;
    return index != 0 && index == system_known_index(cluster);
}

static struct range_set all_ranges(const struct cluster *cluster)
{
    struct range_set ranges = {0};
    for (uint32_t range = 0; range < cluster->range_end; range++)
        range_set_add(&ranges, range);
    return ranges;
}

void hunt_numbers_tick(struct cluster *cluster)
{
    struct hunt_numbers *numbers = &cluster->hunt_numbers;
    struct range_set left = is_compared(cluster) ? numbers->unverified : all_ranges(cluster);
    *numbers = (struct hunt_numbers){.system_index = system_known_index(cluster)};
    for (uint32_t range = 0; range_set_pop(&left, &range);) {
        if (!hunt_numbers_agree(cluster, range))
            range_set_add(&numbers->unverified, range);
    }
}

bool cluster_hunt_outdated(const struct cluster *cluster, const struct hunt *hunt)
{
    struct range_set left = is_compared(cluster) && hunt->ended_from == 0
                                ? cluster->hunt_numbers.unverified
                                : all_ranges(cluster);
    for (uint32_t range = 0; range_set_pop(&left, &range);) {
        if (contradicts(cluster_range_state(cluster, range), hunt))
            return true;
    }
    return !has_lease(cluster) && stale_reads_reconnected(cluster);
}

bool cluster_may_hold_write(const struct cluster *cluster, const struct player_id *player)
{
    return has_lease(cluster) ||
           !stale_reads_cut_off(cluster,
                                hash_range(hash_player(player), cluster_settings(cluster)->ranges));
}

bool cluster_may_hold_any_write(const struct cluster *cluster)
{
    bool may = has_lease(cluster);
    for (uint32_t range = 0; !may && range < cluster_settings(cluster)->ranges; range++)
        may = !stale_reads_cut_off(cluster, range);
    return may;
}
