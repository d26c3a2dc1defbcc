#include "cluster/step/hunts/promises.h"

#include <stdlib.h>

#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"

#define REPORT_MS 100

/* Round trips until the promises arrive, for a large definition in TCP's slow start. */
#define DECIDE_TRIPS 12

/* --- On a range's leader ---------------------------------------------------------------------- */

uint64_t promises_limit(const struct range_replica *local)
{
    const uint64_t promise = range_state_promise(local->state);
    /* An unapplied LEARN will promise at least its stamp's epoch, so that limit holds already. */
    const struct range_learning *learning = &local->logged.learning;
    if (learning->index != 0 && learning->promise < promise)
        return learning->promise;
    return promise;
}

static void put_resolve(struct cluster *cluster, struct range_replica *local,
                        const struct range_learned *learned, const struct hunt_version *version)
{
    const bool active = version != NULL && version->state == VERSION_ACTIVE;
    const struct record record = {
        .kind = RECORD_RESOLVE,
        .hunt = learned->hunt,
        .version = learned->version,
        .epoch = active ? version->active_from_epoch : RECORD_NO_EPOCH,
    };
    uint64_t index;
    if (replicas_propose(cluster, local->replica.group, &record, &index) == STATUS_OK)
        local->logged.promises.resolve_version[learned->hunt] = learned->version;
}

/* Proposes RESOLVE for an unresolved version that is decided, or repeats its promise. */
static void settle_learned(struct cluster *cluster, struct range_replica *local,
                           const struct range_learned *learned, bool reports_due)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, learned->hunt);
    if (hunt == NULL || learned->version > hunt->newest)
        return;
    /* A forgotten version was cancelled: activation would have needed this range's promise. */
    const struct hunt_version *version = hunt_version(hunt, learned->version);
    if (version != NULL && version->state == VERSION_DEFINED) {
        if (reports_due)
            rollout_report(cluster, &(struct learned_message){.range = local->replica.number,
                                                              .hunt = learned->hunt,
                                                              .version = learned->version,
                                                              .promise = learned->promise});
    } else if (local->logged.promises.resolve_version[learned->hunt] < learned->version) {
        put_resolve(cluster, local, learned, version);
    }
}

void promises_tick_range(struct cluster *cluster, struct range_replica *local)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    const bool reports_due = now_ms >= local->reports_due_ms;
    struct range_learned learned;
    bool any = false;
    for (uint32_t at = 0; range_state_unresolved(local->state, at, &learned); at++) {
        if (!cluster_has_capacity(cluster))
            return;
        settle_learned(cluster, local, &learned, reports_due);
        any = true;
    }
    if (any && reports_due)
        local->reports_due_ms = now_ms + REPORT_MS;
    else if (!any)
        local->reports_due_ms = 0; /* report the next promise at once */
    if (!proposal_must_hold(cluster, local, hlc_from_us(cluster->now.physical_us), 1))
        local->logged.promises.blocked_since_ms = 0;
    else if (local->logged.promises.blocked_since_ms == 0)
        local->logged.promises.blocked_since_ms = now_ms;
}

const struct hunt_version *promises_to_learn(const struct cluster *cluster,
                                             const struct range_replica *local,
                                             const struct hunt *hunt)
{
    const struct hunt_version *version = hunt_undecided(hunt);
    /* A range at LEVEL_VERSIONS shows that the version has been cancelled. */
    if (version == NULL || range_state_level(local->state) >= LEVEL_VERSIONS ||
        local->logged.learning.versions[hunt->number] >= version->version ||
        range_state_learned(local->state, hunt->number) >= version->version)
        return NULL;
    const uint64_t blocked_since_ms = local->logged.promises.blocked_since_ms;
    const bool deferred =
        blocked_since_ms != 0 && cluster->promises.seen[hunt->number].at_ms > blocked_since_ms;
    return deferred ? NULL : version;
}

uint64_t promises_undecided(struct cluster *cluster)
{
    uint64_t hunts = 0;
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++) {
        const struct hunt_version *version = hunt_undecided(system_state_hunt(cluster->system, i));
        if (version == NULL)
            continue;
        hunts |= UINT64_C(1) << i;
        struct promises_seen *seen = &cluster->promises.seen[i];
        if (seen->version != version->version)
            *seen = (struct promises_seen){version->version, cluster_now_ms(cluster)};
    }
    return hunts;
}

/* --- On the system group's leader ------------------------------------------------------------- */

/* Returns the promises for a hunt's undecided version, allocating on first use. */
static struct hunt_promises *promises_of(struct cluster *cluster, const struct hunt *hunt)
{
    struct hunt_promises *promises = cluster->promises.hunts[hunt->number];
    if (promises == NULL) {
        promises = calloc(1, sizeof *promises);
        if (promises == NULL)
            return NULL;
        cluster->promises.hunts[hunt->number] = promises;
    }
    if (promises->version != hunt->newest) {
        *promises =
            (struct hunt_promises){.version = hunt->newest, .since_ms = cluster_now_ms(cluster)};
    }
    return promises;
}

void promises_received(struct cluster *cluster, const struct hunt *hunt,
                       const struct learned_message *message)
{
    const struct hunt_version *undecided = hunt_undecided(hunt);
    if (undecided == NULL || undecided->version != message->version)
        return;
    struct hunt_promises *promises = promises_of(cluster, hunt);
    if (promises == NULL)
        return;
    /* A new range leader may have relearned the version later, so the largest promise counts. */
    if (message->promise > promises->promise)
        promises->promise = message->promise;
    if (!promises->reported[message->range]) {
        promises->reported[message->range] = true;
        promises->reported_count++;
        cluster->promises.progress_ms = cluster_now_ms(cluster);
    }
}

static void decide(struct cluster *cluster, const struct hunt *hunt, struct hunt_promises *promises,
                   enum record_kind kind)
{
    const struct record record = {
        .kind = kind,
        .hunt = hunt->number,
        .version = promises->version,
        .epoch = kind == RECORD_ACTIVATE ? hlc_add(promises->promise, 1) : 0,
    };
    uint64_t index;
    if (replicas_propose(cluster, cluster->system_replica->group, &record, &index) == STATUS_OK)
        promises->decided = true;
}

/* Returns true if claims are waiting here because their range has promised not to open this epoch.
 * Players are spread evenly, so the local ranges are a fair sample. */
static bool holds_up_claims(const struct cluster *cluster)
{
    const uint64_t now = hlc_from_us(cluster->now.physical_us);
    for (uint32_t range = 0; range < cluster->range_end; range++) {
        const struct range_replica *local = cluster_range_replica(cluster, range);
        if (local != NULL && local->state != NULL && local->actions.batch.count > 0 &&
            proposal_must_hold(cluster, local, now, local->actions.batch.count))
            return true;
    }
    return false;
}

/* Returns why the version must be cancelled, or NULL if it may wait for more promises. Progress of
 * any version counts, because they share the window of learning.h. */
static const char *why_cancelled(const struct cluster *cluster,
                                 const struct hunt_promises *promises)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    const uint64_t patience_ms =
        timeouts_extend(&cluster->timeouts, PROMISES_PATIENCE_MS, DECIDE_TRIPS);
    if (now_ms - promises->since_ms < patience_ms)
        return NULL;
    if (now_ms - cluster->promises.progress_ms >= patience_ms)
        return "the other ranges are unavailable";
    if (now_ms - promises->since_ms >= PROMISES_MS_MAX)
        return "it takes too long; make the hunt smaller";
    return holds_up_claims(cluster) ? "it delays claims; retry, or make the hunt smaller" : NULL;
}

static void tick_hunt(struct cluster *cluster, const struct hunt *hunt)
{
    if (hunt_undecided(hunt) == NULL)
        return;
    struct hunt_promises *promises = promises_of(cluster, hunt);
    if (promises == NULL || promises->decided)
        return;
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    if (promises->reported_count == ranges) {
        decide(cluster, hunt, promises, RECORD_ACTIVATE);
        return;
    }
    const char *why = why_cancelled(cluster, promises);
    if (why == NULL)
        return;
    decide(cluster, hunt, promises, RECORD_CANCEL);
    if (promises->decided)
        cluster_note(cluster, NOTE_WARNING,
                     "cancelled version %u of hunt %s, which reached %u of %u ranges: %s",
                     (unsigned)promises->version, hunt->name.text,
                     (unsigned)promises->reported_count, (unsigned)ranges, why);
}

void promises_tick(struct cluster *cluster)
{
    for (uint32_t i = 0; i < system_state_hunts(cluster->system) && cluster_has_capacity(cluster);
         i++)
        tick_hunt(cluster, system_state_hunt(cluster->system, i));
}

bool promises_lacks(const struct cluster *cluster, uint16_t hunt, uint32_t range)
{
    const struct hunt_promises *promises = cluster->promises.hunts[hunt];
    return promises != NULL && !promises->reported[range];
}

void promises_free(struct cluster *cluster)
{
    for (uint32_t i = 0; i < HUNTS_MAX; i++) {
        free(cluster->promises.hunts[i]);
        cluster->promises.hunts[i] = NULL;
    }
}

void promises_check_term(struct cluster *cluster)
{
    const uint64_t term = group_term(cluster->system_replica->group);
    if (cluster->promises.term != term)
        promises_free(cluster);
    cluster->promises.term = term;
}
