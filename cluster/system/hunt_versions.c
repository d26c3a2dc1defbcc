#include "cluster/system/hunt_versions.h"

#include "cluster/hunt/phase.h"
#include "cluster/values/levels.h"

/* Below LEVEL_VERSIONS, a version is scheduled at most two epochs ahead (legacy/range_promises.h).
 * One more allows for a node whose clock is still in the previous epoch. */
#define SCHEDULED_EPOCHS_MAX 3

static uint64_t earlier(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static uint64_t later(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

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
        if (definition != NULL && hunt_phase(definition, NOT_PAUSED, now_ms) == PHASE_SCHEDULED)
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

/* Returns the first epoch from which the version accepts no claims, even late ones: 0 if it never
 * does, or UINT64_MAX. */
static uint64_t own_end(const struct hunt_version *version, uint32_t epoch_ms)
{
    if (version->definition == NULL || !version->definition->has_closes_at)
        return UINT64_MAX;
    const uint64_t end = (uint64_t)hunt_end_ms(version->definition) / epoch_ms + 1;
    return end > version->active_from_epoch ? end : 0;
}

/* Returns the first epoch from which no range accepts claims, or UINT64_MAX. A version may judge
 * until its own end, or until a later one has taken over in every range. Evicted ones are assumed
 * to have no end. */
static uint64_t closed_from(const struct hunt *hunt, uint32_t epoch_ms)
{
    uint64_t closed = 0, replaced = UINT64_MAX;
    for (uint32_t i = hunt->version_count; i-- > 0;) {
        const struct hunt_version *version = &hunt->versions[i];
        if (version->state == VERSION_ACTIVE) {
            closed = later(closed, earlier(own_end(version, epoch_ms), replaced));
            replaced = earlier(replaced, hunt_version_takeover(version));
        }
        if (i == 0 || version[-1].version + 1 != version->version)
            closed = later(closed, replaced);
    }
    return closed;
}

static bool has_ended(const struct hunt *hunt, const struct definition *definition,
                      uint32_t epoch_ms, uint64_t epoch)
{
    const int64_t paused_at_ms =
        hunt_paused(hunt, epoch) ? (int64_t)(hunt->pause.since_us / 1000) : NOT_PAUSED;
    return definition != NULL &&
           hunt_phase(definition, paused_at_ms, (int64_t)(epoch * epoch_ms)) == PHASE_ENDED;
}

bool hunt_has_ended(const struct hunt *hunt, uint32_t epoch_ms, uint64_t epoch)
{
    const struct hunt_version *version = hunt_active_in(hunt, epoch);
    return version != NULL && has_ended(hunt, version->definition, epoch_ms, epoch);
}

bool hunt_is_final(const struct hunt *hunt, uint32_t epoch_ms, uint64_t settled_next)
{
    const struct hunt_version *newest = hunt_newest_active(hunt);
    return newest != NULL && settled_next >= closed_from(hunt, epoch_ms) &&
           has_ended(hunt, newest->definition, epoch_ms, settled_next);
}

bool hunt_goes_on(const struct hunt *hunt, uint32_t version, uint32_t epoch_ms, uint64_t epoch)
{
    const struct hunt_version *newest = hunt_newest_active(hunt);
    if (newest == NULL || newest->version < version ||
        (newest->version == version && hunt->pause.may_lapse))
        return false;
    return !has_ended(hunt, newest->definition, epoch_ms, epoch);
}

bool hunt_pause_is_late(const struct hunt *hunt, uint32_t version)
{
    const struct hunt_version *newest = hunt_newest_active(hunt);
    return hunt->pause.may_lapse && hunt->pause.until_epoch == RECORD_NO_EPOCH && newest != NULL &&
           newest->version == version && newest->definition != NULL &&
           (int64_t)(hunt->pause.since_us / 1000) < hunt_end_ms(newest->definition);
}

/* Cancelled versions go first, so that failed uploads never displace active ones. Then the oldest
 * goes that cannot be in effect now or later. In a burst, that is one which its successor replaces
 * in the same epoch. */
uint32_t hunt_versions_evictable(const struct hunt *hunt, uint32_t level, uint64_t epoch)
{
    for (uint32_t i = 0; i < hunt->version_count; i++) {
        if (hunt->versions[i].state == VERSION_CANCELLED)
            return i;
    }
    const struct hunt_version *newest = hunt_newest_active(hunt);
    if (level < LEVEL_FROZEN_FIXED || newest == NULL)
        return 0;
    for (uint32_t i = 0; &hunt->versions[i] != newest; i++) {
        const uint64_t replaced = replaced_from(hunt, i);
        const bool past = level >= LEVEL_VERSIONS
                              ? replaced < epoch
                              : replaced + SCHEDULED_EPOCHS_MAX <= newest->active_from_epoch;
        if (past || replaced <= hunt->versions[i].active_from_epoch)
            return i;
    }
    return 0;
}
