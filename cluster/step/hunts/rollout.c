#include "cluster/step/hunts/rollout.h"

#include "cluster/base/check.h"
#include "cluster/ranges/version_record.h"
#include "cluster/step/hunts/hunt_commands.h"
#include "cluster/step/hunts/pausing.h"
#include "cluster/step/nodes/system.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/requests/leaders.h"
#include "cluster/step/state.h"

/* Round trips until a range has acknowledged: for its node to hear of the version, and to commit.
 */
#define ANSWER_TRIPS 6

static void reply_defined(struct cluster *cluster, struct system_request *system_request,
                          const struct effect *what)
{
    struct effect *effect = effects_add(cluster->effects, EFFECT_DEFINED);
    effect->defined = what->defined;
    effect->defined.request_id = system_request->request_id;
    effect->defined.hunt = system_request->hunt;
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

void rollout_refuse(struct cluster *cluster, uint64_t request_id, enum status status)
{
    struct system_request system_request = {.request_id = request_id};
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

struct system_caller rollout_caller(uint64_t request_id, bool by_organiser, const struct hunt *hunt)
{
    return (struct system_caller){request_id, by_organiser ? hunt : NULL};
}

static bool has_share(const struct cluster *cluster, const struct hunt *hunt)
{
    uint32_t held = 0, all = 0;
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX; i++) {
        const struct system_request *request = &cluster->rollout.system_request[i];
        all += request->in_use && request->by_organiser;
        held += request->in_use && request->by_organiser && request->hunt == hunt->number;
    }
    return organiser_share_admits(held, ORGANISER_REQUESTS_MAX, all, SYSTEM_REQUESTS_MAX);
}

/* Returns a slot that is prepared but not yet in use, or NULL after rejecting the request. */
static struct system_request *admit(struct cluster *cluster, struct system_caller caller)
{
    struct system_request *request = free_defining(cluster);
    if (cluster->stopping || !system_leads(cluster) || cluster_settings(cluster) == NULL ||
        request == NULL) {
        rollout_refuse(cluster, caller.request_id, STATUS_NOT_LEADER);
        return NULL;
    }
    *request = (struct system_request){
        .request_id = caller.request_id,
        .term = group_term(cluster->system_replica->group),
        .by_organiser = caller.organises != NULL,
        .since_ms = cluster_now_ms(cluster),
    };
    if (caller.organises == NULL || has_share(cluster, caller.organises))
        return request;
    reply_defined(
        cluster, request,
        &(struct effect){.defined = {.status = STATUS_FULL, .limit = ORGANISER_LIMIT_REQUESTS}});
    return NULL;
}

uint64_t rollout_propose_for(struct cluster *cluster, struct system_caller caller,
                             const struct record *record)
{
    struct system_request *request = admit(cluster, caller);
    struct effect refusal;
    if (request == NULL)
        return 0;
    if (caller.organises != NULL &&
        !organiser_limits_charge(cluster, caller.organises, record, &refusal)) {
        reply_defined(cluster, request, &refusal);
        return 0;
    }
    const enum status status =
        replicas_propose(cluster, cluster->system_replica->group, record, &request->index);
    if (status != STATUS_OK) {
        reply_status(cluster, request, status == STATUS_TOO_LARGE ? status : STATUS_NOT_LEADER);
        return 0;
    }
    request->in_use = true;
    request->kind = record->kind;
    request->hunt = caller.organises != NULL ? caller.organises->number : record->hunt;
    request->extends = record->kind == RECORD_RESUME && record->body[0] == 1;
    return request->index;
}

uint64_t rollout_propose(struct cluster *cluster, uint64_t request_id, const struct record *record)
{
    return rollout_propose_for(cluster, (struct system_caller){.request_id = request_id}, record);
}

/* Lists the ranges for which `is_missing` holds, in the turn's arena. Returns false if none. */
static bool list_missing(struct cluster *cluster, const struct system_request *request,
                         bool (*is_missing)(const struct cluster *, const struct system_request *,
                                            uint32_t),
                         struct effect *what)
{
    const uint32_t ranges = cluster_settings(cluster)->ranges;
    uint32_t *missing = arena_alloc(&cluster->arena, ranges * sizeof *missing);
    what->defined.missing = missing;
    what->defined.missing_count = 0;
    for (uint32_t range = 0; range < ranges; range++) {
        if (is_missing(cluster, request, range))
            missing[what->defined.missing_count++] = range;
    }
    return what->defined.missing_count > 0;
}

static bool is_lost(const struct cluster *cluster, const struct system_request *request,
                    uint32_t range)
{
    (void)request;
    return cluster_range_lost(cluster, range);
}

bool rollout_admit_version(struct cluster *cluster, uint64_t request_id, bool allow_missing)
{
    struct system_request request = {.request_id = request_id};
    struct effect what = {0};
    what.defined.status = STATUS_NOT_FOUND;
    if (admit(cluster, (struct system_caller){.request_id = request_id}) == NULL)
        return false;
    if (allow_missing || !list_missing(cluster, &request, is_lost, &what))
        return true;
    reply_defined(cluster, &request, &what);
    return false;
}

static uint64_t propose_definition(struct cluster *cluster, struct system_caller caller,
                                   const struct definition *definition)
{
    struct record record = {.kind = RECORD_DEFINE, .body_bytes = definition_bytes(definition)};
    if (record.body_bytes > ENTRY_BYTES_MAX - VERSION_RECORD_OVERHEAD_MAX) {
        rollout_refuse(cluster, caller.request_id, STATUS_TOO_LARGE);
        return 0;
    }
    uint8_t *body = arena_alloc(&cluster->arena, record.body_bytes);
    struct writer writer;
    writer_init(&writer, body, record.body_bytes);
    definition_encode(definition, &writer);
    CHECK(writer_ok(&writer));
    record.body = body;
    return rollout_propose_for(cluster, caller, &record);
}

/* Returns false, proposing nothing, if an amendment cannot express the change. */
static bool propose_amendment(struct cluster *cluster, struct system_caller caller,
                              const struct hunt *hunt, const struct definition *definition)
{
    const struct hunt_version *base = hunt != NULL ? hunt_newest_active(hunt) : NULL;
    if (base == NULL || !amendment_suffices(base->definition, definition))
        return false;
    const struct amendment amendment = amendment_of(definition, base->version);
    uint8_t body[AMENDMENT_BYTES];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    amendment_encode(&amendment, &writer);
    const struct record record = {
        .kind = RECORD_AMEND, .hunt = hunt->number, .body = body, .body_bytes = writer.used};
    (void)rollout_propose_for(cluster, caller, &record);
    return true;
}

bool rollout_reruns(const struct cluster *cluster, const struct hunt *hunt)
{
    for (uint32_t i = 0; hunt != NULL && i < SYSTEM_REQUESTS_MAX; i++) {
        const struct system_request *request = &cluster->rollout.system_request[i];
        if (request->in_use && !request->applied && request->kind == RECORD_RERUN &&
            request->hunt == hunt->number)
            return true;
    }
    return false;
}

void rollout_define(struct cluster *cluster, const struct cluster_event *event)
{
    const uint64_t request_id = event->define.request_id;
    const struct definition *definition = event->define.definition;
    if (!rollout_admit_version(cluster, request_id, event->define.allow_missing))
        return;
    const struct hunt *hunt = system_state_find_hunt(cluster->system, definition->hunt.text);
    const struct system_caller caller =
        rollout_caller(request_id, event->define.by_organiser, hunt);
    /* DEFINE names its hunt by id, so behind a RERUN it would change the wrong run. */
    if (rollout_reruns(cluster, hunt))
        rollout_refuse(cluster, request_id, STATUS_CONFLICT);
    else if (!propose_amendment(cluster, caller, hunt, definition))
        (void)propose_definition(cluster, caller, definition);
}

void rollout_await(struct cluster *cluster, struct system_caller caller, const struct hunt *hunt)
{
    const struct hunt_version *version = hunt != NULL ? hunt_newest_active(hunt) : NULL;
    struct system_request *request = admit(cluster, caller);
    if (request == NULL)
        return;
    if (version == NULL) {
        reply_status(cluster, request, STATUS_INVALID);
        return;
    }
    request->in_use = request->applied = request->activated = request->repeats = true;
    request->hunt = hunt->number;
    request->version = version->version;
    request->active_from = version->active_from_epoch;
}

bool rollout_changes(const struct cluster *cluster, const struct hunt *hunt)
{
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX; i++) {
        const struct system_request *request = &cluster->rollout.system_request[i];
        if (request->in_use && !request->applied && !request->reads &&
            request->kind != RECORD_PAUSE && request->hunt == hunt->number)
            return true;
    }
    return false;
}

/* A repeated pause goes on to list the ranges that lack it. */
static void poll_read(struct cluster *cluster, struct system_request *request)
{
    const enum system_read_state state = cluster_system_read(cluster, &request->read);
    if (state == SYSTEM_READ_PENDING) {
        read_index_handle(cluster, request->read.round);
    } else if (state == SYSTEM_READ_CONFIRMED && request->kind == RECORD_PAUSE) {
        request->reads = false;
        request->applied = true;
    } else {
        reply_status(cluster, request,
                     state == SYSTEM_READ_CONFIRMED ? STATUS_OK : STATUS_NOT_LEADER);
    }
}

void rollout_repeat(struct cluster *cluster, struct system_caller caller, enum record_kind kind,
                    const struct hunt *hunt)
{
    struct system_request *request = admit(cluster, caller);
    if (request == NULL)
        return;
    request->in_use = request->reads = true;
    request->kind = kind;
    request->hunt = hunt->number;
    request->version = kind == RECORD_PAUSE ? hunt->pause.number : 0;
    poll_read(cluster, request);
}

void rollout_define_then_delete(struct cluster *cluster, uint64_t request_id,
                                const struct definition *definition)
{
    struct system_request *system_request =
        free_defining(cluster); /* the slot that the proposal will use */
    if (propose_definition(cluster, (struct system_caller){.request_id = request_id}, definition) !=
        0)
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
        (void)rollout_propose(cluster, system_request->request_id, &record);
    }
}

static void version_activated(struct system_request *request, const struct hunt_version *version)
{
    request->activated = true;
    request->active_from = version->active_from_epoch;
    request->delete_due = request->deletes;
}

static void note_activations(struct cluster *cluster)
{
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX; i++) {
        struct system_request *request = &cluster->rollout.system_request[i];
        if (!request->in_use || !request->applied || request->activated ||
            request->kind == RECORD_PAUSE)
            continue;
        const struct hunt_version *version =
            hunt_version(system_state_hunt(cluster->system, request->hunt), request->version);
        if (version != NULL && version->state == VERSION_ACTIVE)
            version_activated(request, version);
    }
}

/* Returns true if the reply waits for more than the record being applied. */
static bool is_under_way(enum record_kind kind)
{
    return kind == RECORD_DEFINE || kind == RECORD_AMEND || kind == RECORD_RESUME ||
           kind == RECORD_DELETE || kind == RECORD_RERUN || kind == RECORD_PAUSE;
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
            system_request->hunt = change->hunt;
            system_request->version = change->version;
        }
    }
}

void rollout_applied(struct cluster *cluster, uint64_t index, uint64_t term,
                     const struct system_change *change)
{
    answer_applied(cluster, index, term, change);
    if (change->kind == RECORD_ACTIVATE || change->kind == RECORD_RERUN)
        note_activations(cluster);
}

/* Fails the pending requests once leadership is lost. A proposed record may still commit. Compare
 * the role too, not only the term: a leader without a quorum steps down within its term. */
static void drop_defining(struct cluster *cluster)
{
    const bool leads = group_role(cluster->system_replica->group) == GROUP_LEADER;
    const uint64_t term = group_term(cluster->system_replica->group);
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX; i++) {
        struct system_request *system_request = &cluster->rollout.system_request[i];
        if (system_request->in_use && (!leads || system_request->term != term))
            reply_status(cluster, system_request,
                         system_request->index != 0 ? STATUS_UNKNOWN : STATUS_NOT_LEADER);
    }
}

static bool has_not_acknowledged(const struct cluster *cluster,
                                 const struct system_request *request, uint32_t range)
{
    if (request->kind == RECORD_PAUSE)
        return pausing_lacks(cluster, request->hunt, range);
    return !deciding_range_has(cluster, request->hunt, request->version, range);
}

/* Claims under an earlier version cannot be undone, so a repeated request does not report them. */
static bool is_missing(const struct cluster *cluster, const struct system_request *request,
                       uint32_t range)
{
    return has_not_acknowledged(cluster, request, range) ||
           (request->kind != RECORD_PAUSE && !request->repeats &&
            deciding_range_was_late(cluster, request->hunt, request->active_from, range));
}

static bool awaits_ranges(const struct cluster *cluster, const struct system_request *request)
{
    const uint32_t patience_ms =
        request->kind == RECORD_PAUSE ? PAUSE_ANSWER_MS : ROLLOUT_ANSWER_MS;
    if (cluster_now_ms(cluster) - request->since_ms >=
        timeouts_extend(&cluster->timeouts, patience_ms, ANSWER_TRIPS))
        return false;
    for (uint32_t range = 0; range < cluster_settings(cluster)->ranges; range++) {
        if (has_not_acknowledged(cluster, request, range) && !cluster_range_lost(cluster, range))
            return true;
    }
    return false;
}

/* Replies to the confirmed reads, and to the pauses and active versions whose ranges have reported,
 * are lost or timed out. */
static void reply_waiting(struct cluster *cluster)
{
    for (uint32_t i = 0; i < SYSTEM_REQUESTS_MAX; i++) {
        struct system_request *request = &cluster->rollout.system_request[i];
        if (request->in_use && request->reads)
            poll_read(cluster, request);
        if (!request->in_use || !request->applied || request->deletes ||
            (request->kind != RECORD_PAUSE && !request->activated) ||
            awaits_ranges(cluster, request))
            continue;
        struct effect what = {0};
        what.defined.active_from_epoch = request->active_from;
        (void)list_missing(cluster, request, is_missing, &what);
        reply_defined(cluster, request, &what);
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

void rollout_tick(struct cluster *cluster)
{
    deciding_check_term(cluster);
    drop_defining(cluster);
    if (cluster_settings(cluster) == NULL || !system_leads(cluster))
        return;
    propose_deletions(cluster);
    hunt_commands_tick(cluster);
    pausing_tick_system(cluster);
    deciding_tick(cluster);
    reply_waiting(cluster);
}

void rollout_received(struct cluster *cluster, const struct learned_message *message)
{
    const struct settings *settings = cluster_settings(cluster);
    const struct hunt *hunt = system_state_hunt(cluster->system, message->hunt);
    if (settings == NULL || message->range >= settings->ranges || hunt == NULL ||
        !system_leads(cluster))
        return;
    deciding_received(cluster, hunt, message);
}

void rollout_report(struct cluster *cluster, const struct learned_message *report)
{
    const struct message message = {.kind = MESSAGE_LEARNED, .learned = *report};
    if (!leaders_send_to_system(cluster, &message))
        rollout_received(cluster, report);
}

void rollout_free(struct cluster *cluster)
{
    deciding_free(cluster);
}
