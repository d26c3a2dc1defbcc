#include "cluster/step/hunts/following.h"

#include "cluster/base/hash.h"
#include "cluster/hunt_numbers.h"
#include "cluster/ranges/version_record.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

static uint64_t present_epoch(const struct cluster *cluster)
{
    return epoch_of(hlc_from_us(cluster->now.physical_us), cluster_settings(cluster)->epoch_ms);
}

/* --- Versions --------------------------------------------------------------------------------- */

/* Returns the hunt's newest version that the range has applied or its leader has proposed. */
static uint32_t logged_version(const struct range_replica *local, uint16_t hunt)
{
    const uint32_t learned = range_state_learned(local->state, hunt);
    const uint32_t proposed = local->logged.learning.versions[hunt];
    return proposed > learned ? proposed : learned;
}

static bool can_amend(const struct range_replica *local, const struct hunt *hunt,
                      const struct hunt_version *version)
{
    struct range_version base;
    return version->amendment.base != 0 &&
           range_state_newest_version(local->state, hunt->number, &base) &&
           base.version == version->amendment.base;
}

/* A range that has a re-created hunt must know that the old one ended (cluster/hunt_numbers.h), so
 * the new one waits until the old one's last version is logged. */
static bool awaits_namesake(const struct cluster *cluster, const struct range_replica *local,
                            const struct hunt *hunt)
{
    for (uint32_t i = 0; hunt->ended_from == 0 && i < system_state_hunts(cluster->system); i++) {
        const struct hunt *other = system_state_hunt(cluster->system, i);
        if (other->ended_from != 0 && !other->freed && name_equal(&other->name, &hunt->name) &&
            logged_version(local, other->number) < other->newest)
            return true;
    }
    return false;
}

/* Returns the version to propose now, or NULL. A replaced one is worth logging only if it is an
 * amendment, which may save the whole definition of the next. */
static const struct hunt_version *next_version(const struct cluster *cluster,
                                               const struct range_replica *local,
                                               const struct hunt *hunt)
{
    const uint32_t learned = range_state_learned(local->state, hunt->number);
    if (learned >= hunt->newest || logged_version(local, hunt->number) > learned)
        return NULL;
    const uint64_t present = present_epoch(cluster);
    for (uint32_t i = 0; i < hunt->version_count; i++) {
        const struct hunt_version *version = &hunt->versions[i];
        if (version->state != VERSION_ACTIVE || version->version <= learned)
            continue;
        const uint64_t from = version->active_from_epoch;
        if (hunt_active_in(hunt, from > present ? from : present) != version &&
            !can_amend(local, hunt, version))
            continue;
        return range_state_accepts_version(local->state, hunt->number, from) &&
                       !awaits_namesake(cluster, local, hunt)
                   ? version
                   : NULL;
    }
    return NULL;
}

const struct hunt_version *following_whole(const struct cluster *cluster,
                                           const struct range_replica *local,
                                           const struct hunt *hunt)
{
    const struct hunt_version *version = next_version(cluster, local, hunt);
    return version != NULL && !can_amend(local, hunt, version) ? version : NULL;
}

void following_proposed(struct range_replica *local, uint16_t hunt,
                        const struct hunt_version *version)
{
    uint64_t *may_defer = &local->logged.following.may_defer;
    local->logged.learning.versions[hunt] = version->version;
    *may_defer &= ~(UINT64_C(1) << hunt);
    *may_defer |= (uint64_t)version->definition->ends << hunt;
}

/* Returns true if the next version is a whole definition, which is left to learning.h. */
static bool follow(struct cluster *cluster, struct range_replica *local, const struct hunt *hunt)
{
    const struct hunt_version *version = next_version(cluster, local, hunt);
    if (version == NULL || !can_amend(local, hunt, version))
        return version != NULL;
    uint8_t body[VERSION_AMENDED_BYTES];
    version_body_encode_amended(version->resumed, &version->amendment, body);
    const struct record record = {
        .kind = RECORD_VERSION,
        .hunt = hunt->number,
        .version = version->version,
        .epoch = version->active_from_epoch,
        .body = body,
        .body_bytes = sizeof body,
    };
    uint64_t index;
    if (cluster_has_capacity(cluster) &&
        replicas_propose(cluster, local->replica.group, &record, &index) == STATUS_OK)
        following_proposed(local, hunt->number, version);
    return false;
}

static void drop(struct cluster *cluster, struct range_replica *local, const struct hunt *hunt)
{
    const struct hunt_version *tombstone = hunt_newest_active(hunt);
    uint32_t *dropped = &local->logged.following.dropped[hunt->number];
    if (tombstone == NULL || !hunt_version_confirmed(tombstone) || *dropped == tombstone->version ||
        !range_state_awaits_drop(local->state, hunt->number))
        return;
    const struct record record = {
        .kind = RECORD_DROP,
        .hunt = hunt->number,
        .version = tombstone->version,
        .epoch = hunt_version_takeover(tombstone),
    };
    uint64_t index;
    if (cluster_has_capacity(cluster) &&
        replicas_propose(cluster, local->replica.group, &record, &index) == STATUS_OK)
        *dropped = tombstone->version;
}

/* --- Reports ---------------------------------------------------------------------------------- */

/* Returns false if the system group's leader needs nothing that the range can report. */
static bool make_report(const struct range_replica *local, const struct hunt *hunt,
                        struct learned_message *ret_report)
{
    const struct hunt_version *newest = hunt_newest_active(hunt);
    if (newest == NULL || (hunt_version_confirmed(newest) && hunt->ended_from == 0))
        return false;
    *ret_report = (struct learned_message){
        .range = local->replica.number,
        .hunt = hunt->number,
        .version = range_state_learned(local->state, hunt->number),
        .promise = range_state_outdated_epoch(local->state, hunt->number),
        .purged = range_state_hunt_purged(local->state, hunt->number),
    };
    if (hunt_version_confirmed(newest))
        return ret_report->purged;
    /* A request may be waiting for an earlier version, so any unconfirmed one is reported. */
    const struct hunt_version *learned = hunt_version(hunt, ret_report->version);
    return ret_report->version >= newest->version ||
           (learned != NULL && !hunt_version_confirmed(learned));
}

static void report(struct cluster *cluster, struct range_replica *local)
{
    struct range_following *following = &local->logged.following;
    struct learned_message reports[HUNTS_MAX];
    uint32_t count = 0;
    uint64_t digest = 0;
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++) {
        if (!make_report(local, system_state_hunt(cluster->system, i), &reports[count]))
            continue;
        const uint32_t news[3] = {i, reports[count].version, reports[count].purged};
        digest = hash_chain(digest, news, sizeof news);
        count++;
    }
    if (digest != following->reported) {
        following->reported = digest;
        following->sent = 0;
        following->report_due_ms = 0;
        following->backoff_ms = FOLLOWING_REPORT_MS_MIN;
    }
    if (count == 0 || cluster_now_ms(cluster) < following->report_due_ms)
        return;
    /* A turn may be too full for all, so the next one continues. */
    for (; following->sent < count; following->sent++) {
        if (!cluster_has_capacity(cluster))
            return;
        rollout_report(cluster, &reports[following->sent]);
    }
    following->sent = 0;
    following->report_due_ms = cluster_now_ms(cluster) + following->backoff_ms;
    if (following->backoff_ms < FOLLOWING_REPORT_MS_MAX)
        following->backoff_ms *= 2;
}

void following_tick_range(struct cluster *cluster, struct range_replica *local)
{
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++) {
        const struct hunt *hunt = system_state_hunt(cluster->system, i);
        if (follow(cluster, local, hunt))
            learning_want_later(cluster, hunt);
        if (hunt->ended_from != 0)
            drop(cluster, local, hunt);
    }
    report(cluster, local);
}

/* --- Requests --------------------------------------------------------------------------------- */

bool following_awaits_system(const struct cluster *cluster, uint32_t range)
{
    return stale_reads_just_returned(cluster, range) && !cluster_system_current(cluster);
}

static bool catch_up_version(struct cluster *cluster, struct range_replica *local,
                             const struct hunt *hunt)
{
    const uint16_t number = hunt->number;
    const uint32_t learned = range_state_learned(local->state, number);
    const struct hunt_version *in_force =
        learned < hunt->newest ? hunt_active_in(hunt, present_epoch(cluster)) : NULL;
    if (in_force == NULL || in_force->version <= learned)
        return !range_state_defers_version(local->state, number) ||
               present_epoch(cluster) > range_state_open_epoch(local->state);
    if (follow(cluster, local, hunt))
        learning_want(cluster, local, hunt);
    return logged_version(local, number) >= in_force->version &&
           (local->logged.following.may_defer >> number & 1) == 0;
}

bool following_catch_up(struct cluster *cluster, struct range_replica *local, uint16_t number)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, number);
    if (hunt == NULL)
        return true;
    dispatch_enter_term(cluster, local);
    pausing_catch_up(cluster, local, hunt);
    return catch_up_version(cluster, local, hunt);
}

bool following_lacks_hunt(const struct cluster *cluster, const struct range_replica *local,
                          uint16_t number)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, number);
    const uint32_t learned = range_state_learned(local->state, number);
    /* The request's sender may have a newer system state, so an unknown hunt may exist. */
    if (hunt == NULL)
        return learned == 0;
    return (hunt->ended_from == 0 || learned == 0) && learned < hunt->newest &&
           range_state_hunt_id(local->state, number) == NULL;
}
