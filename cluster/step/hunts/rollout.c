#include "cluster/step/hunts/rollout.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/hunts/hunt_commands.h"
#include "cluster/step/hunts/pausing.h"
#include "cluster/step/state.h"
#include "cluster/step/nodes/system.h"

#define REPORT_MS 100

/* Round trips until the promises arrive, for a large definition in TCP's slow start. */
#define DECIDE_TRIPS 12

static void reply_defined(struct cluster *cluster, struct system_request *system_request,
                          const struct effect *what)
{
    struct effect *effect = effects_add(cluster->effects, EFFECT_DEFINED);
    effect->defined = what->defined;
    effect->defined.token = system_request->token;
    effect->defined.version = system_request->version;
    system_request->in_use = false;
}

static void reply_status(struct cluster *cluster, struct system_request *system_request,
                         enum status status)
{
    struct effect what = {0};
    what.defined.status = status;
    reply_defined(cluster, system_request, &what);
}

void rollout_refuse(struct cluster *cluster, uint64_t token, enum status status)
{
    struct system_request system_request = {.token = token};
    reply_status(cluster, &system_request, status);
}

static struct system_request *free_defining(struct cluster *cluster)
{
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX; i++) {
        if (!cluster->rollout.system_request[i].in_use)
            return &cluster->rollout.system_request[i];
    }
    return NULL;
}

bool rollout_has_capacity(const struct cluster *cluster)
{
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX; i++) {
        if (!cluster->rollout.system_request[i].in_use)
            return true;
    }
    return false;
}

/* Encodes the canonical form into the turn's arena. */
static const uint8_t *encode_definition(struct cluster *cluster,
                                        const struct definition *definition, size_t *ret_bytes)
{
    const size_t bytes = definition_bytes(definition);
    uint8_t *data = arena_take(&cluster->arena, bytes);
    struct writer writer;
    writer_init(&writer, data, bytes);
    definition_encode(definition, &writer);
    CHECK(writer_ok(&writer));
    CHECK(writer.used == bytes);
    *ret_bytes = bytes;
    return data;
}

uint64_t rollout_propose(struct cluster *cluster, uint64_t token, const struct record *record)
{
    struct system_request *system_request = free_defining(cluster);
    if (cluster->stopping || !system_leads(cluster) || cluster_settings(cluster) == NULL ||
        system_request == NULL) {
        rollout_refuse(cluster, token, STATUS_NOT_LEADER);
        return 0;
    }
    uint64_t index;
    struct group *group = cluster->system_replica->group;
    const enum status status = replicas_propose(cluster, group, record, &index);
    if (status != STATUS_OK) {
        rollout_refuse(cluster, token, status == STATUS_TOO_LARGE ? status : STATUS_NOT_LEADER);
        return 0;
    }
    *system_request = (struct system_request){
        .in_use = true,
        .token = token,
        .index = index,
        .term = group_term(group),
        .extends = record->kind == RECORD_RESUME && record->body[0] == 1,
    };
    return index;
}

static uint64_t propose_definition(struct cluster *cluster, uint64_t token,
                                   const struct definition *definition)
{
    struct record record = {.kind = RECORD_DEFINE};
    record.body = encode_definition(cluster, definition, &record.body_bytes);
    return rollout_propose(cluster, token, &record);
}

void rollout_define(struct cluster *cluster, const struct cluster_event *event)
{
    (void)propose_definition(cluster, event->define.token, event->define.definition);
}

void rollout_define_then_delete(struct cluster *cluster, uint64_t token,
                                const struct definition *definition)
{
    struct system_request *system_request =
        free_defining(cluster); /* the slot that the proposal will use */
    if (propose_definition(cluster, token, definition) != 0)
        system_request->deletes = true;
}

static void propose_deletions(struct cluster *cluster)
{
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX && cluster_has_capacity(cluster); i++) {
        struct system_request *system_request = &cluster->rollout.system_request[i];
        if (!system_request->in_use || !system_request->delete_due)
            continue;
        system_request->in_use = false;
        const struct record record = {.kind = RECORD_DELETE, .hunt = system_request->hunt};
        (void)rollout_propose(cluster, system_request->token, &record);
    }
}

/* Lists the ranges that have not promised. */
static void list_missing(struct cluster *cluster, const struct rollout_promises *rollout_promises,
                         struct effect *what)
{
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    uint32_t *missing = arena_take(&cluster->arena, ranges * sizeof *missing);
    uint32_t count = 0;
    for (uint32_t i = 0; i < ranges; i++) {
        if (!rollout_promises->reported[i])
            missing[count++] = i;
    }
    what->defined.missing = missing;
    what->defined.missing_count = count;
}

static void reply_decided(struct cluster *cluster, const struct system_change *change)
{
    const struct hunt *hunt = system_state_hunt(cluster->system, change->hunt);
    const struct hunt_version *version = hunt_version(hunt, change->version);
    struct effect what = {0};
    if (version->state == VERSION_ACTIVE) {
        what.defined.active_from_epoch = version->active_from_epoch;
    } else {
        what.defined.status = STATUS_NOT_FOUND;
        if (cluster->rollout.rollout_promises[change->hunt] != NULL)
            list_missing(cluster, cluster->rollout.rollout_promises[change->hunt], &what);
    }
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX; i++) {
        struct system_request *system_request = &cluster->rollout.system_request[i];
        if (!system_request->in_use || !system_request->applied ||
            system_request->kind == RECORD_PAUSE || system_request->hunt != change->hunt ||
            system_request->version != change->version)
            continue;
        if (system_request->deletes && version->state == VERSION_ACTIVE)
            system_request->delete_due = true;
        else
            reply_defined(cluster, system_request, &what);
    }
}

/* Returns true if the reply waits for more than the record being applied. */
static bool is_under_way(enum record_kind kind)
{
    return kind == RECORD_DEFINE || kind == RECORD_RESUME || kind == RECORD_DELETE ||
           kind == RECORD_PAUSE;
}

/* Returns true for a retry of a RESUME in progress. It waits for the same version. */
static bool is_being_resumed(const struct cluster *cluster,
                             const struct system_request *system_request,
                             const struct system_change *change)
{
    if (change->kind != RECORD_RESUME || change->status != STATUS_CONFLICT)
        return false;
    const struct hunt *hunt = system_state_hunt(cluster->system, change->hunt);
    const struct hunt_version *undecided = hunt_undecided(hunt);
    return undecided != NULL && undecided->definition->resumes == hunt->pause.number &&
           (undecided->definition->paused_at_ms != 0) == system_request->extends;
}

/* Replies to the request for an applied record, unless it must also wait for a rollout or for the
 * ranges to pause. */
static void answer_applied(struct cluster *cluster, uint64_t index, uint64_t term,
                           const struct system_change *change)
{
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX; i++) {
        struct system_request *system_request = &cluster->rollout.system_request[i];
        if (!system_request->in_use || system_request->applied || system_request->index != index)
            continue;
        if (system_request->term != term) {
            reply_status(cluster, system_request, STATUS_NOT_LEADER);
        } else if (!is_under_way(change->kind) ||
                   (change->status != STATUS_OK &&
                    !is_being_resumed(cluster, system_request, change))) {
            reply_status(cluster, system_request, change->status);
        } else {
            system_request->applied = true;
            system_request->kind = change->kind;
            system_request->since_ms = cluster_now_ms(cluster);
            system_request->hunt = change->hunt;
            system_request->version = change->version;
        }
    }
}

void rollout_applied(struct cluster *cluster, uint64_t index, uint64_t term,
                     const struct system_change *change)
{
    if (change->kind == RECORD_DEFINE || change->kind == RECORD_MEMBER_STATE ||
        change->kind == RECORD_BACKUP || change->kind == RECORD_PAUSE ||
        change->kind == RECORD_RESUME || change->kind == RECORD_MESSAGE ||
        change->kind == RECORD_DELETE || change->kind == RECORD_SETTINGS ||
        change->kind == RECORD_FILE || change->kind == RECORD_FILE_DELETE ||
        change->kind == RECORD_ORGANISER)
        answer_applied(cluster, index, term, change);
    else if (change->status == STATUS_OK &&
             (change->kind == RECORD_ACTIVATE || change->kind == RECORD_CANCEL))
        reply_decided(cluster, change);
}

uint64_t rollout_promise(const struct range_replica *local)
{
    const uint64_t promise = range_state_promise(local->state);
    /* An unapplied LEARN will promise at least the epoch of its stamp. */
    if (local->logged.rollout.learn_index != 0 && local->logged.rollout.learn_epoch < promise)
        return local->logged.rollout.learn_epoch;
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
        local->logged.rollout.resolve_version[learned->hunt] = learned->version;
}

static void report(struct cluster *cluster, const struct range_replica *local,
                   const struct range_learned *learned)
{
    const struct learned_message report = {
        .range = local->replica.number,
        .hunt = learned->hunt,
        .version = learned->version,
        .promise = learned->promise,
    };
    const uint64_t leader = cluster_system_leader(cluster);
    if (leader == cluster->config.node) {
        rollout_received(cluster, &report);
        return;
    }
    if (leader == 0)
        return;
    cluster_send(cluster, leader, &(struct message){.kind = MESSAGE_LEARNED, .learned = report});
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
            report(cluster, local, learned);
    } else if (local->logged.rollout.resolve_version[learned->hunt] < learned->version) {
        put_resolve(cluster, local, learned, version);
    }
}

void rollout_tick_range(struct cluster *cluster, struct range_replica *local)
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
        local->logged.rollout.blocked_since_ms = 0;
    else if (local->logged.rollout.blocked_since_ms == 0)
        local->logged.rollout.blocked_since_ms = now_ms;
}

/* Returns the promises for a hunt's undecided version, allocating on first use. */
static struct rollout_promises *learning_of(struct cluster *cluster, const struct hunt *hunt)
{
    struct rollout_promises *rollout_promises = cluster->rollout.rollout_promises[hunt->number];
    if (rollout_promises == NULL) {
        rollout_promises = calloc(1, sizeof *rollout_promises);
        if (rollout_promises == NULL)
            return NULL;
        cluster->rollout.rollout_promises[hunt->number] = rollout_promises;
    }
    if (rollout_promises->version != hunt->newest) {
        *rollout_promises =
            (struct rollout_promises){.version = hunt->newest, .since_ms = cluster_now_ms(cluster)};
    }
    return rollout_promises;
}

void rollout_received(struct cluster *cluster, const struct learned_message *message)
{
    const struct settings *settings = cluster_settings(cluster);
    if (settings == NULL || message->range >= settings->ranges || !system_leads(cluster))
        return;
    const struct hunt *hunt = system_state_hunt(cluster->system, message->hunt);
    const struct hunt_version *undecided = hunt != NULL ? hunt_undecided(hunt) : NULL;
    if (undecided == NULL || undecided->version != message->version)
        return;
    struct rollout_promises *rollout_promises = learning_of(cluster, hunt);
    if (rollout_promises == NULL)
        return;
    /* A new range leader may have relearned the version later, so the largest promise counts. */
    if (message->promise > rollout_promises->promise)
        rollout_promises->promise = message->promise;
    if (!rollout_promises->reported[message->range]) {
        rollout_promises->reported[message->range] = true;
        rollout_promises->reported_count++;
        cluster->rollout.progress_ms = cluster_now_ms(cluster);
    }
}

static void decide(struct cluster *cluster, const struct hunt *hunt,
                   struct rollout_promises *rollout_promises, enum record_kind kind)
{
    const struct record record = {
        .kind = kind,
        .hunt = hunt->number,
        .version = rollout_promises->version,
        .epoch = kind == RECORD_ACTIVATE ? hlc_add(rollout_promises->promise, 1) : 0,
    };
    uint64_t index;
    if (replicas_propose(cluster, cluster->system_replica->group, &record, &index) == STATUS_OK)
        rollout_promises->decided = true;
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
                                 const struct rollout_promises *rollout_promises)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    const uint64_t patience_ms =
        timeouts_extend(&cluster->timeouts, ROLLOUT_PATIENCE_MS, DECIDE_TRIPS);
    if (now_ms - rollout_promises->since_ms < patience_ms)
        return NULL;
    if (now_ms - cluster->rollout.progress_ms >= patience_ms)
        return "the other ranges are unavailable";
    if (now_ms - rollout_promises->since_ms >= ROLLOUT_MS_MAX)
        return "it takes too long; make the hunt smaller";
    return holds_up_claims(cluster) ? "it delays claims; retry, or make the hunt smaller" : NULL;
}

static void tick_hunt(struct cluster *cluster, const struct hunt *hunt)
{
    if (hunt_undecided(hunt) == NULL)
        return;
    struct rollout_promises *rollout_promises = learning_of(cluster, hunt);
    if (rollout_promises == NULL || rollout_promises->decided)
        return;
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    if (rollout_promises->reported_count == ranges) {
        decide(cluster, hunt, rollout_promises, RECORD_ACTIVATE);
        return;
    }
    const char *why = why_cancelled(cluster, rollout_promises);
    if (why == NULL)
        return;
    decide(cluster, hunt, rollout_promises, RECORD_CANCEL);
    if (rollout_promises->decided)
        cluster_note(cluster, NOTE_WARNING,
                     "cancelled version %u of hunt %s, which reached %u of %u ranges: %s",
                     (unsigned)rollout_promises->version, hunt->name.text,
                     (unsigned)rollout_promises->reported_count, (unsigned)ranges, why);
}

/* Leadership lost: pending DEFINEs have an unknown outcome. Compare the role too, not only the
 * term: a leader without a quorum steps down within its term. */
static void drop_defining(struct cluster *cluster)
{
    const bool leads = group_role(cluster->system_replica->group) == GROUP_LEADER;
    const uint64_t term = group_term(cluster->system_replica->group);
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX; i++) {
        struct system_request *system_request = &cluster->rollout.system_request[i];
        if (system_request->in_use && (!leads || system_request->term != term))
            reply_status(cluster, system_request, STATUS_NOT_LEADER);
    }
}

/* Replies to the pause requests whose ranges have reported or timed out. */
static void reply_paused(struct cluster *cluster)
{
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX; i++) {
        struct system_request *system_request = &cluster->rollout.system_request[i];
        struct effect what = {0};
        if (system_request->in_use && system_request->applied &&
            system_request->kind == RECORD_PAUSE &&
            pausing_done(cluster, system_request->hunt, system_request->since_ms, &what))
            reply_defined(cluster, system_request, &what);
    }
}

bool rollout_finished(const struct cluster *cluster)
{
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX; i++) {
        if (cluster->rollout.system_request[i].in_use)
            return false;
    }
    return true;
}

void rollout_applied_range(struct range_replica *local, uint64_t index, enum record_kind kind)
{
    /* While a replica is down, the log's cache would hold a copy of the definition per range. */
    if (kind == RECORD_LEARN)
        group_evict_applied(local->replica.group);
    if (local->logged.rollout.learn_index == index)
        local->logged.rollout.learn_index = 0;
}

void rollout_range_snapshot_installed(struct range_replica *local)
{
    local->logged.rollout.learn_index = 0;
}

void rollout_tick(struct cluster *cluster)
{
    const uint64_t term = group_term(cluster->system_replica->group);
    if (cluster->rollout.term != term) {
        cluster->rollout.term = term;
        for (uint32_t i = 0; i < HUNTS_MAX; i++) {
            free(cluster->rollout.rollout_promises[i]);
            cluster->rollout.rollout_promises[i] = NULL;
        }
    }
    drop_defining(cluster);
    if (cluster_settings(cluster) == NULL || !system_leads(cluster))
        return;
    reply_paused(cluster);
    propose_deletions(cluster);
    hunt_commands_tick(cluster);
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++) {
        if (!cluster_has_capacity(cluster))
            return;
        tick_hunt(cluster, system_state_hunt(cluster->system, i));
    }
}

void rollout_free(struct cluster *cluster)
{
    for (uint32_t i = 0; i < HUNTS_MAX; i++)
        free(cluster->rollout.rollout_promises[i]);
}
