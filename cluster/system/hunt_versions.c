#include "cluster/system/hunt_versions.h"

#include "cluster/hunt/phase.h"
#include "cluster/values/levels.h"

/* A version is scheduled at most two epochs ahead (step/hunts/rollout.h). One more allows for a
 * node whose clock is still in the previous epoch. */
#define SCHEDULED_EPOCHS_MAX 3

/* Returns the first epoch of the next active version, or UINT64_MAX if there is none. */
static uint64_t replaced_from(const struct hunt *hunt, uint32_t at)
{
    for (uint32_t i = at + 1; i < hunt->version_count; i++) {
        if (hunt->versions[i].state == VERSION_ACTIVE)
            return hunt->versions[i].active_from_epoch;
    }
    return UINT64_MAX;
}

/* Returns the definition of the version at this index if it is current, or else NULL. */
static const struct definition *current(const struct hunt *hunt, uint32_t at, uint64_t epoch)
{
    const struct hunt_version *version = &hunt->versions[at];
    return version->state == VERSION_ACTIVE && replaced_from(hunt, at) > epoch ? version->definition
                                                                               : NULL;
}

bool hunt_versions_frozen_at(const struct hunt *hunt, uint64_t epoch, int64_t *ret_ms)
{
    bool frozen = false;
    for (uint32_t i = 0; i < hunt->version_count; i++) {
        const struct definition *definition = current(hunt, i, epoch);
        if (definition == NULL || !definition->has_frozen_at)
            continue;
        if (!frozen || definition->frozen_at_ms < *ret_ms)
            *ret_ms = definition->frozen_at_ms;
        frozen = true;
    }
    return frozen;
}

bool hunt_versions_opened(const struct hunt *hunt, uint64_t epoch, int64_t now_ms)
{
    for (uint32_t i = 0; i < hunt->version_count; i++) {
        const struct definition *definition = current(hunt, i, epoch);
        if (definition != NULL && definition->has_opens_at && definition->opens_at_ms > now_ms)
            return false;
    }
    return hunt_newest_active(hunt) != NULL;
}

bool hunt_versions_listed(const struct hunt *hunt, uint64_t epoch)
{
    const struct hunt_version *undecided = hunt_undecided(hunt);
    if (undecided != NULL && undecided->definition->unlisted)
        return false;
    for (uint32_t i = 0; i < hunt->version_count; i++) {
        const struct definition *definition = current(hunt, i, epoch);
        if (definition != NULL && definition->unlisted)
            return false;
    }
    return hunt->version_count > 0;
}

/* Returns the first epoch from which no version accepts claims, even late ones, or UINT64_MAX. The
 * end may lie before its version took effect. Until then the previous version decided. */
static uint64_t closed_from(const struct hunt *hunt, uint32_t epoch_ms)
{
    uint64_t closed = UINT64_MAX;
    for (uint32_t i = hunt->version_count; i-- > 0;) {
        const struct hunt_version *version = &hunt->versions[i];
        if (version->state != VERSION_ACTIVE)
            continue;
        if (version->definition == NULL || !version->definition->has_closes_at)
            break;
        const uint64_t own = (uint64_t)hunt_end_ms(version->definition) / epoch_ms + 1;
        if (own > version->active_from_epoch)
            return own < closed ? own : closed;
        closed = version->active_from_epoch;
    }
    return closed;
}

bool hunt_is_final(const struct hunt *hunt, uint32_t epoch_ms, uint64_t settled_next)
{
    const struct hunt_version *newest = hunt_newest_active(hunt);
    if (newest == NULL || newest->definition == NULL || settled_next < closed_from(hunt, epoch_ms))
        return false;
    const int64_t paused_at_ms =
        hunt_paused(hunt, settled_next) ? (int64_t)(hunt->pause.since_us / 1000) : NOT_PAUSED;
    return hunt_phase(newest->definition, paused_at_ms, (int64_t)(settled_next * epoch_ms)) ==
           PHASE_ENDED;
}

/* Cancelled versions go first, so that failed uploads never displace active ones. Then the oldest
 * goes that cannot be in effect now or later. In a burst, that is one which its successor replaces
 * in the same epoch. */
uint32_t hunt_versions_evictable(const struct hunt *hunt, uint32_t rules)
{
    for (uint32_t i = 0; i < hunt->version_count; i++) {
        if (hunt->versions[i].state == VERSION_CANCELLED)
            return i;
    }
    const struct hunt_version *newest = hunt_newest_active(hunt);
    if (rules < LEVEL_FROZEN_FIXED || newest == NULL)
        return 0;
    for (uint32_t i = 0; &hunt->versions[i] != newest; i++) {
        const uint64_t replaced = replaced_from(hunt, i);
        if (replaced <= hunt->versions[i].active_from_epoch ||
            replaced + SCHEDULED_EPOCHS_MAX <= newest->active_from_epoch)
            return i;
    }
    return 0;
}
