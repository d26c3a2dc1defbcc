/* Reconciliation of hunt versions.
 *
 * The groups' logs end at different times, so a version may be active in one range and unknown to
 * another or to the system group. A version that any range has activated is kept, and all other
 * groups learn it. One undecided in every surviving log is cancelled. A lost log of the system
 * group may have activated it, but may equally have cancelled it. */
#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/legacy/range_promises.h"
#include "cluster/ranges/range_recover.h"
#include "cluster/ranges/version_record.h"
#include "cluster/recovery/recovery_parts.h"
#include "cluster/system/system_recover.h"

/* Below LEVEL_VERSIONS: one active version and one scheduled. */
#define JUDGING_MAX 2

/* --- From the ranges to the system group ------------------------------------------------------ */

static void find_version(const struct recovery *recovery, struct system_known *known)
{
    for (uint32_t range = 0; range < recovery->settings.ranges; range++) {
        struct range_version version;
        if (!range_state_newest_version(recovery->ranges[range], known->number, &version) ||
            version.version <= known->version)
            continue;
        known->version = version.version;
        known->active_from = version.active_from;
        known->definition = version.definition;
    }
}

static void find_names(const struct recovery *recovery, struct system_known *known,
                       const char *names[TREASURE_NUMBERS_MAX])
{
    known->names = names;
    known->names_count = 0;
    for (uint16_t number = 0; number < TREASURE_NUMBERS_MAX; number++) {
        names[number] = NULL;
        for (uint32_t range = 0; range < recovery->settings.ranges && names[number] == NULL;
             range++)
            names[number] = engine_treasure_id(range_state_engine(recovery->ranges[range]),
                                               known->number, number);
        if (names[number] != NULL)
            known->names_count = (uint16_t)(number + 1);
    }
}

static enum status merge_into_system(struct recovery *recovery)
{
    const char **names = malloc(TREASURE_NUMBERS_MAX * sizeof *names);
    if (names == NULL)
        return STATUS_NO_MEMORY;
    enum status status = STATUS_OK;
    for (uint16_t hunt = 0; hunt < HUNTS_MAX && status == STATUS_OK; hunt++) {
        struct system_known known = {.number = hunt};
        find_version(recovery, &known);
        if (known.version == 0)
            continue;
        find_names(recovery, &known, names);
        status = system_recover_hunt(recovery->system, &known);
    }
    free(names);
    return status;
}

static void cancel_undecided(struct recovery *recovery)
{
    for (uint32_t i = 0; i < system_state_hunts(recovery->system); i++) {
        const struct hunt *hunt = system_state_hunt(recovery->system, i);
        if (hunt_undecided(hunt) == NULL)
            continue;
        const struct record record = {
            .kind = RECORD_CANCEL, .hunt = hunt->number, .version = hunt->newest};
        uint8_t data[64];
        CHECK(record_bytes(&record) <= sizeof data);
        const enum status encoded = record_encode(&record, data, sizeof data);
        CHECK(encoded == STATUS_OK);
        struct system_change change;
        system_state_apply(recovery->system, data, record_bytes(&record), &change);
        CHECK(change.status == STATUS_OK);
    }
}

static void merge_join_counts(struct recovery *recovery)
{
    const uint16_t hunts = (uint16_t)system_state_hunts(recovery->system);
    for (uint32_t range = 0; range < recovery->settings.ranges; range++) {
        const struct engine *engine = range_state_engine(recovery->ranges[range]);
        for (uint16_t hunt = 0; hunt < hunts; hunt++) {
            const struct hunt *known = system_state_hunt(recovery->system, hunt);
            const struct join_report counts =
                engine_join_report(engine, hunt, known != NULL && hunt_quota_reused(known));
            system_recover_entered(recovery->system, hunt, range, &counts);
        }
    }
}

/* Points decay from a treasure's first epoch, which a stale system group may have missed, so it
 * adopts the earliest that any range knows. */
static void merge_first_epochs(struct recovery *recovery)
{
    const uint16_t hunts = (uint16_t)system_state_hunts(recovery->system);
    for (uint16_t number = 0; number < hunts; number++) {
        const struct hunt *hunt = system_state_hunt(recovery->system, number);
        for (uint32_t range = 0; range < recovery->settings.ranges; range++) {
            const struct engine *engine = range_state_engine(recovery->ranges[range]);
            for (uint16_t treasure = 0; treasure < hunt->names.count; treasure++)
                system_recover_first_epoch(recovery->system, number, treasure,
                                           engine_treasure_first_epoch(engine, number, treasure));
        }
    }
}

/* --- From the system group to the ranges ------------------------------------------------------ */

/* `hunt` is NULL to cancel the version. */
static enum status resolve(struct recovery *recovery, uint32_t range, const struct hunt *hunt,
                           const struct range_learned *learned)
{
    struct record record = range_promises_resolution(hunt, learned);
    return recovery_apply(recovery, range, &record);
}

/* Each RESOLVE removes one version from the list, so the loop always reads the first. */
static enum status resolve_learned(struct recovery *recovery, uint32_t range)
{
    struct range_learned learned;
    enum status status = STATUS_OK;
    while (status == STATUS_OK && range_state_unresolved(recovery->ranges[range], 0, &learned))
        status =
            resolve(recovery, range, system_state_hunt(recovery->system, learned.hunt), &learned);
    return status;
}

static enum status learn_and_resolve(struct recovery *recovery, uint32_t range,
                                     const struct hunt *hunt, const struct hunt_version *version,
                                     bool judges)
{
    struct record record = {
        .kind = RECORD_LEARN, .hunt = hunt->number, .version = version->version};
    uint8_t *body = definition_encoded(version->definition, &record.body_bytes);
    if (body == NULL)
        return STATUS_NO_MEMORY;
    record.body = body;
    const enum status status = recovery_apply(recovery, range, &record);
    free(body);
    if (status != STATUS_OK)
        return status;
    const struct range_learned learned = {.hunt = hunt->number, .version = version->version};
    return resolve(recovery, range, judges ? hunt : NULL, &learned);
}

/* Returns the oldest version to activate. Earlier ones are learned only for treasure names. */
static uint32_t first_to_judge(const struct hunt *hunt)
{
    uint32_t first = UINT32_MAX, count = 0;
    for (uint32_t i = hunt->version_count; i-- > 0 && count < JUDGING_MAX;) {
        if (hunt->versions[i].state != VERSION_ACTIVE)
            continue;
        first = hunt->versions[i].version;
        count++;
    }
    return first;
}

/* Applies a version as the range's leader would (step/hunts/following.h): not if a later one has
 * replaced it. If too many are waiting in the range, its next leader logs the rest. */
static enum status follow(struct recovery *recovery, uint32_t range, const struct hunt *hunt,
                          const struct hunt_version *version)
{
    const uint64_t from = version->active_from_epoch, present = recovery->config.first_epoch;
    if (hunt_active_in(hunt, from > present ? from : present) != version ||
        !range_state_accepts_version(recovery->ranges[range], hunt->number, from))
        return STATUS_OK;
    struct record record = {
        .kind = RECORD_VERSION, .hunt = hunt->number, .version = version->version, .epoch = from};
    const uint32_t resumes = version->definition->resumes;
    uint8_t *body =
        version_body_encode_whole(&record, version->resumed > resumes ? version->resumed : resumes,
                                  version->definition, hunt->first_epochs);
    if (body == NULL)
        return STATUS_NO_MEMORY;
    const enum status status = recovery_apply(recovery, range, &record);
    free(body);
    return status;
}

/* Applies the versions that the range has missed. */
static enum status catch_up_hunt(struct recovery *recovery, uint32_t range, const struct hunt *hunt)
{
    const uint32_t learned = range_state_learned(recovery->ranges[range], hunt->number);
    const uint32_t first = first_to_judge(hunt);
    enum status status = STATUS_OK;
    for (uint32_t i = 0; i < hunt->version_count && status == STATUS_OK; i++) {
        const struct hunt_version *version = &hunt->versions[i];
        if (version->version <= learned)
            continue;
        status = recovery_level(recovery) >= LEVEL_VERSIONS
                     ? follow(recovery, range, hunt, version)
                     : learn_and_resolve(recovery, range, hunt, version, version->version >= first);
    }
    if (status != STATUS_OK || hunt_newest_active(hunt) == NULL)
        return status;
    return range_recover_names(recovery->ranges[range], hunt->number, &hunt->names);
}

static enum status catch_up_range(struct recovery *recovery, uint32_t range)
{
    enum status status = resolve_learned(recovery, range);
    for (uint32_t i = 0; i < system_state_hunts(recovery->system) && status == STATUS_OK; i++)
        status = catch_up_hunt(recovery, range, system_state_hunt(recovery->system, i));
    return status;
}

enum status recovery_reconcile_hunts(struct recovery *recovery)
{
    enum status status = recovery_drop_deleted(recovery);
    if (status == STATUS_OK)
        status = merge_into_system(recovery);
    if (status == STATUS_OK)
        status = recovery_drop_reused_names(recovery);
    if (status != STATUS_OK)
        return status;
    cancel_undecided(recovery);
    merge_join_counts(recovery);
    if (recovery_level(recovery) >= LEVEL_VERSIONS)
        merge_first_epochs(recovery);
    for (uint32_t range = 0; range < recovery->settings.ranges && status == STATUS_OK; range++)
        status = catch_up_range(recovery, range);
    return status;
}
