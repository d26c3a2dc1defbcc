/* Uploading and reading hunt definitions. */
#include "node/routes/handlers/hunts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/phase.h"
#include "node/base/tree.h"
#include "node/hunts/hunt_file.h"
#include "node/hunts/hunt_file_game_notes.h"
#include "node/hunts/hunt_file_notes.h"
#include "node/hunts/hunt_json.h"
#include "node/hunts/hunt_summary.h"
#include "node/routes/request/auth.h"
#include "node/routes/request/forward.h"
#include "node/routes/request/hunt_queue.h"
#include "node/routes/request/params.h"
#include "node/routes/request/reply.h"
#include "node/routes/table.h"
#include "node/routes/request/throttling.h"
#include "cluster/hunt/fault_table.h"

/* Maximum number of faults listed for a definition that parses. Further ones are only counted. */
#define CHECKED_FAULTS_MAX 200

void routes_refuse_faults(struct http_request *request, const struct hunt_faults *faults)
{
    char detail[64];
    json_t *members = json_pack("{s:o}", "errors", hunt_faults_json(faults));
    (void)snprintf(detail, sizeof detail, "the hunt has %u error%s", faults->count,
                   faults->count == 1 ? "" : "s");
    http_reply_problem(
        request, &(struct http_problem){
                     .status = 422, .code = "invalid_hunt", .detail = detail, .members = members});
    json_decref(members);
}

/* Names the cancelled hunts, which count towards the limit but appear in no list. */
static void explain_no_capacity(const struct system_state *system, struct definition_faults *faults)
{
    definition_fault(faults, "hunt", fault_too_many_hunts(HUNTS_MAX, BOARDS_KEPT + 2));
    for (uint32_t i = 0; i < system_state_hunts(system); i++) {
        const struct hunt *hunt = system_state_hunt(system, i);
        if (hunt_cancelled(hunt))
            definition_fault(faults, "hunt", fault_cancelled_hunt(hunt->name.text));
    }
}

/* Checks the definition against the cluster's state. Adds faults and returns false if it fails. */
static bool check_definition(const struct call *call, const struct hunt_file *file,
                             const struct definition *definition, struct hunt_faults *faults)
{
    const struct system_state *system = cluster_system(node_cluster(call->routes->node));
    struct hunt_fault list[CHECKED_FAULTS_MAX];
    struct definition_faults found = {.list = list, .capacity = CHECKED_FAULTS_MAX};
    system_state_check(system, definition, &found);
    if (system_state_find_hunt(system, definition->hunt.text) == NULL &&
        !system_state_has_capacity(system))
        explain_no_capacity(system, &found);
    hunt_file_add(file, &found, faults);
    return found.count == 0;
}

static void refuse_missing(struct http_request *request, const struct effect *defined)
{
    const struct http_problem problem = {
        .status = 503,
        .code = "ranges_unavailable",
        .detail =
            defined->defined.version != 0
                ? "the new version was cancelled because some ranges did not accept it in time"
                : "nothing was changed, because some ranges have no quorum",
    };
    routes_refuse_ranges(request, &problem, defined->defined.missing,
                         defined->defined.missing_count);
}

static void refuse_failed_proposal(struct http_request *request, const struct effect *defined)
{
    if (routes_refuse_limit(request, defined))
        return;
    switch (defined->defined.status) {
    case STATUS_CONFLICT:
        routes_refuse(request, 409, "conflict", NULL,
                      "another version of the hunt is being published; retry shortly");
        return;
    case STATUS_NOT_FOUND:
        refuse_missing(request, defined);
        return;
    case STATUS_FULL:
        routes_refuse(
            request, 422, "full", NULL,
            "the cluster has reached its limit of hunts, or the hunt its limit of treasures");
        return;
    case STATUS_INVALID:
        routes_refuse(
            request, 422, "invalid_hunt", NULL,
            "another version was published first, and this one is not compatible with it");
        return;
    case STATUS_TOO_LARGE:
        routes_refuse(request, 422, "too_large", NULL, "the hunt is too large to be replicated");
        return;
    default:
        routes_refuse_leaderless(request);
    }
}

void routes_refuse_failed_rollout(const struct waiting *waiting, const struct hunt *hunt,
                                  const struct effect *defined)
{
    uint64_t term;
    /* A request expires with this status, and a large hunt's rollout can outlast it. */
    if (defined->defined.status == STATUS_NOT_LEADER && hunt != NULL &&
        hunt_undecided(hunt) != NULL &&
        cluster_leads(node_cluster(waiting->routes->node), GROUP_SYSTEM, &term))
        routes_refuse(
            waiting->request, 504, "unknown", NULL,
            "the change is still being rolled out to the ranges, which can take a minute; "
            "check the hunt before you retry");
    else
        refuse_failed_proposal(waiting->request, defined);
}

void routes_refuse_failed_command(const struct waiting *waiting, const struct effect *defined)
{
    const struct system_state *system = cluster_system(node_cluster(waiting->routes->node));
    const struct hunt *hunt = routes_waiting_hunt(waiting);
    if (defined->defined.status != STATUS_INVALID)
        refuse_failed_proposal(waiting->request, defined);
    else if (hunt->ended_from != 0 && system_state_find_hunt(system, hunt->name.text) != NULL)
        routes_refuse_stale(waiting->request); /* it was run again, and a retry finds the new run */
    else
        routes_refuse(waiting->request, 404, "unknown_hunt", "hunt", "there is no such hunt");
}

/* Returns the definition of the newest active version before this one, or NULL if there is none or
 * it has been discarded. */
static const struct definition *definition_before(const struct hunt *hunt, uint32_t version)
{
    const struct definition *before = NULL;
    for (uint32_t i = 0; i < hunt->version_count && hunt->versions[i].version < version; i++) {
        if (hunt->versions[i].state == VERSION_ACTIVE)
            before = hunt->versions[i].definition;
    }
    return before;
}

void routes_write_start(struct json_text *text, const struct node *node, uint64_t epoch)
{
    const struct settings *settings = system_state_settings(cluster_system(node_cluster(node)));
    CHECK(settings != NULL);
    const uint64_t from_us = hlc_us(epoch_start(epoch, settings->epoch_ms));
    const uint64_t now_us = node_now(node).physical_us;
    json_text_add_quoted(text, "active_from_epoch", epoch);
    json_text_add_number(text, "active_from_ms", from_us / 1000);
    json_text_add_number(text, "active_in_s",
                         from_us > now_us ? (from_us - now_us + 999999) / 1000000 : 0);
}

/* The result of a PUT. The response lists what the version adds, changes and removes, so that a
 * truncated file is noticed. */
struct outcome_of_put {
    const char *hunt;
    uint32_t version;
    uint64_t active_from_epoch;
    const uint32_t *missing;
    uint32_t missing_count;
    const struct definition *before, *after; /* `after` is NULL if it was discarded */
    bool kept_unlisted;
};

static void note_kept_unlisted(struct hunt_faults *notes)
{
    hunt_fault(notes, 0, "listed", fault_stays_unlisted());
}

/* Returns false only if the newest board shows that the hunt has no players. */
static bool may_have_players(const struct cluster *cluster, const struct hunt *hunt)
{
    struct global_board *board = cluster_newest_board(cluster);
    if (board == NULL)
        return true;
    const struct global_hunt *played = global_board_hunt(board, hunt->number);
    const bool may = !board->complete || (played != NULL && played->players > 0);
    global_board_release(board);
    return may;
}

/* Warns if the change lets a hunt that has ended with a result go on. `before` may be NULL. */
static void note_reopening(const struct node *node, const struct definition *before,
                           const struct definition *after, struct hunt_faults *notes)
{
    const struct cluster *cluster = node_cluster(node);
    const struct hunt *hunt = system_state_find_hunt(cluster_system(cluster), after->hunt.text);
    if (hunt == NULL || before == NULL)
        return;
    const int64_t now_ms = (int64_t)(node_now(node).physical_us / 1000);
    const int64_t paused_at_ms =
        hunt_paused(hunt, (uint64_t)now_ms / cluster_settings(cluster)->epoch_ms)
            ? (int64_t)(hunt->pause.since_us / 1000)
            : NOT_PAUSED;
    if (hunt_phase(before, paused_at_ms, now_ms) == PHASE_ENDED &&
        hunt_phase(after, paused_at_ms, now_ms) != PHASE_ENDED && may_have_players(cluster, hunt))
        hunt_fault(notes, 0, "closes_at", fault_hunt_reopened());
}

/* A risky change is reported even to those who skip the dry run. */
static void write_change(struct json_text *text, const struct node *node,
                         const struct outcome_of_put *put)
{
    struct hunt_faults notes = {0};
    hunt_summary_write_change(text, put->before, put->after);
    hunt_note_change(put->before, put->after, &notes);
    note_reopening(node, put->before, put->after, &notes);
    if (put->kept_unlisted)
        note_kept_unlisted(&notes);
    if (notes.listed > 0)
        hunt_summary_write_notes(text, &notes);
    hunt_faults_fini(&notes);
}

static void reply_defined(struct http_request *request, const struct node *node,
                          const struct outcome_of_put *put)
{
    struct json_text text = {0};
    json_text_object(&text);
    json_text_add_string(&text, "hunt", put->hunt);
    json_text_add_number(&text, "version", put->version);
    routes_write_start(&text, node, put->active_from_epoch);
    routes_write_numbers(&text, "missing_ranges", put->missing, put->missing_count);
    if (put->after != NULL)
        write_change(&text, node, put);
    json_text_object_end(&text);
    routes_reply(request, &text);
}

static void reply_new_version(const struct waiting *waiting, const struct effect *defined)
{
    const struct node *node = waiting->routes->node;
    const uint32_t number = defined->defined.version;
    const struct hunt *hunt =
        system_state_find_hunt(cluster_system(node_cluster(node)), waiting->name.text);
    const struct hunt_version *version = hunt != NULL ? hunt_version(hunt, number) : NULL;
    const struct outcome_of_put put = {
        .hunt = waiting->name.text,
        .version = number,
        .active_from_epoch = defined->defined.active_from_epoch,
        .missing = defined->defined.missing,
        .missing_count = defined->defined.missing_count,
        .before = version != NULL ? definition_before(hunt, number) : NULL,
        .after = version != NULL ? version->definition : NULL,
        .kept_unlisted = waiting->kept_unlisted,
    };
    reply_defined(waiting->request, node, &put);
}

static void decided(void *context, const struct effect *defined)
{
    struct waiting *waiting = context;
    if (waiting->request != NULL && defined->defined.status == STATUS_OK) {
        reply_new_version(waiting, defined);
    } else if (waiting->request != NULL) {
        const struct system_state *system = cluster_system(node_cluster(waiting->routes->node));
        routes_refuse_failed_rollout(waiting, system_state_find_hunt(system, waiting->name.text),
                                     defined);
    }
    free(waiting);
}

static void refuse_unconfirmed(struct http_request *request, const struct effect *defined)
{
    json_t *members = json_pack("{s:I}", "version", (json_int_t)defined->defined.version);
    const struct http_problem problem = {
        .status = 504,
        .code = "unknown",
        .detail =
            "the version is published, but some ranges have not confirmed it in time, and may "
            "judge claims by the previous one; repeat the request until it succeeds",
        .members = members,
    };
    routes_refuse_ranges(request, &problem, defined->defined.missing,
                         defined->defined.missing_count);
    json_decref(members);
}

/* Without `allow_missing`, success promises that all players get the version in the same epoch. */
static void decided_everywhere(void *context, const struct effect *defined)
{
    struct waiting *waiting = context;
    if (waiting->request != NULL && defined->defined.status == STATUS_OK &&
        defined->defined.missing_count > 0) {
        refuse_unconfirmed(waiting->request, defined);
        free(waiting);
    } else {
        decided(waiting, defined);
    }
}

/* An upload and the result of parsing it. */
struct hunt_reading {
    struct reading reading; /* must be first */
    bool dry_run, allow_missing;
    bool wants_all;     /* include `understood` in a dry run's response */
    bool kept_unlisted; /* see keep_unlisted() */
    struct name name;
    struct hunt_file file;
    struct tree *tree;  /* so that the event loop need not parse the file for an error's line */
    enum status status; /* of parsing */
    struct hunt_faults faults;
    struct hunt_faults notes; /* from a dry run */
    struct definition *definition;
};

/* Publishes the definition. If it is that of `same`, only waits until the ranges have it. */
static void define(const struct call *call, const struct hunt_reading *reading,
                   const struct hunt *same)
{
    struct waiting *waiting = routes_wait(call);
    if (waiting == NULL)
        return;
    waiting->name = reading->name;
    waiting->kept_unlisted = reading->kept_unlisted;
    node_defined_fn *fn = reading->allow_missing ? decided : decided_everywhere;
    const bool by_organiser = routes_has_organiser_token(call);
    if (same != NULL)
        node_hunt_command(call->routes->node,
                          &(struct hunt_command){.kind = HUNT_AWAIT_RANGES,
                                                 .hunt = same->number,
                                                 .by_organiser = by_organiser},
                          fn, waiting);
    else
        node_define(call->routes->node,
                    &(struct define_command){.definition = reading->definition,
                                             .allow_missing = reading->allow_missing,
                                             .by_organiser = by_organiser},
                    fn, waiting);
}

/* Returns the body of a GET for this version, or NULL if out of memory. */
static char *version_text(const struct call *call, const struct hunt *hunt,
                          const struct hunt_version *version)
{
    const bool paused = routes_hunt_paused(call, hunt);
    char epoch[24];
    (void)snprintf(epoch, sizeof epoch, "%llu", (unsigned long long)version->active_from_epoch);
    json_t *object = hunt_json(version->definition);
    if (object == NULL)
        return NULL;
    char *text = NULL;
    if (json_object_set_new(object, "version", json_integer(version->version)) == 0 &&
        json_object_set_new(object, "active_from_epoch", json_string(epoch)) == 0 &&
        json_object_set_new(object, "play", json_string(paused ? "paused" : "open")) == 0 &&
        (!paused ||
         json_object_set_new(object, "paused_since_ms",
                             json_integer((json_int_t)(hunt->pause.since_us / 1000))) == 0) &&
        (hunt->message[0] == '\0' ||
         json_object_set_new(object, "message", json_string(hunt->message)) == 0))
        text = json_dumps(object, JSON_COMPACT | JSON_REAL_PRECISION(HUNT_JSON_DIGITS));
    json_decref(object);
    return text;
}

/* Returns the version that a GET returns by default, or NULL. */
static const struct hunt_version *present_version(const struct hunt *hunt)
{
    const struct hunt_version *newest = hunt != NULL ? hunt_newest_active(hunt) : NULL;
    return newest != NULL && newest->definition != NULL ? newest : NULL;
}

bool routes_admit_preconditions(const struct call *call, const struct hunt *hunt)
{
    struct http_request *request = call->request;
    if (http_request_header(request, "If-Match") == NULL &&
        http_request_header(request, "If-None-Match") == NULL)
        return true;
    if (hunt != NULL && hunt_undecided(hunt) != NULL) {
        routes_refuse(request, 409, "conflict", NULL,
                      "another version of the hunt is being published; retry shortly");
        return false;
    }
    const struct hunt_version *version = present_version(hunt);
    char *text = version != NULL ? version_text(call, hunt, version) : NULL;
    const bool lacks_memory = version != NULL && text == NULL;
    const bool may_change = !lacks_memory && routes_may_change(request, text);
    free(text);
    if (lacks_memory)
        routes_refuse_memory(request);
    else if (!may_change)
        routes_refuse(
            request, 412, "version_changed", NULL,
            version == NULL
                ? "the hunt does not exist yet"
                : "the precondition does not match the hunt's current version; fetch it again");
    return may_change;
}

/* Makes PUT idempotent: if the definition equals the current version, replies and returns true.
 * Clients retry after a timeout, and deployment tools upload the same file daily. */
static bool answer_same(const struct call *call, const struct hunt *hunt,
                        const struct hunt_reading *reading)
{
    const struct hunt_version *version = present_version(hunt);
    if (version == NULL || hunt_undecided(hunt) != NULL)
        return false;
    json_t *present = hunt_json(version->definition);
    json_t *wanted = hunt_json(reading->definition);
    const bool same = present != NULL && wanted != NULL && json_equal(present, wanted) != 0;
    json_decref(present);
    json_decref(wanted);
    if (same && !hunt_version_confirmed(version))
        define(call, reading, hunt);
    else if (same)
        reply_defined(call->request, call->routes->node,
                      &(struct outcome_of_put){.hunt = hunt->name.text,
                                               .version = version->version,
                                               .active_from_epoch = version->active_from_epoch,
                                               .before = version->definition,
                                               .after = version->definition,
                                               .kept_unlisted = reading->kept_unlisted});
    return same;
}

static void read_file(struct reading *reading)
{
    struct hunt_reading *hunt = (struct hunt_reading *)reading;
    hunt->status = hunt_file_read(&hunt->definition, &hunt->file, &hunt->faults);
    if (hunt->status == STATUS_OK && hunt->dry_run)
        hunt_file_note(&hunt->file, hunt->definition, &hunt->notes);
}

/* Writes the definition as a GET would return it after the upload. */
static void write_understood(struct json_text *text, const struct definition *definition)
{
    json_t *object = hunt_json(definition);
    char *data = object != NULL
                     ? json_dumps(object, JSON_COMPACT | JSON_REAL_PRECISION(HUNT_JSON_DIGITS))
                     : NULL;
    json_decref(object);
    if (data != NULL) {
        json_text_key(text, "understood");
        json_text_json(text, data);
    } else {
        text->failed = true;
    }
    free(data);
}

/* `context` is the hunt, or NULL if it is new. */
static bool has_file(const void *context, const char *text)
{
    const struct hunt *hunt = context;
    struct file_hash hash;
    return hunt != NULL && file_hash_parse(&hash, text) &&
           hunt_files_find(&hunt->files, &hash) != NULL;
}

/* Answers a dry run with a summary that the organiser can check against their intent. */
static void reply_checked(const struct call *call, struct hunt_reading *reading)
{
    const struct definition *definition = reading->definition;
    const struct hunt *hunt = system_state_find_hunt(
        cluster_system(node_cluster(call->routes->node)), definition->hunt.text);
    const struct definition *before = hunt != NULL ? definition_before(hunt, UINT32_MAX) : NULL;
    struct json_text text = {0};
    hunt_note_change(before, definition, &reading->notes);
    note_reopening(call->routes->node, before, definition, &reading->notes);
    if (reading->kept_unlisted)
        note_kept_unlisted(&reading->notes);
    hunt_note_pictures(definition, has_file, hunt, &reading->notes);
    json_text_object(&text);
    json_text_add_string(&text, "hunt", definition->hunt.text);
    json_text_add_bool(&text, "dry_run", true);
    hunt_summary_write(&text, definition);
    hunt_summary_write_change(&text, before, definition);
    hunt_summary_write_notes(&text, &reading->notes);
    if (reading->wants_all)
        write_understood(&text, definition);
    json_text_object_end(&text);
    routes_reply(call->request, &text);
}

/* Handles a valid file. Nothing else runs between these checks and the DEFINE proposal. */
static void take_definition(const struct call *call, struct hunt_reading *reading)
{
    const struct hunt *hunt = system_state_find_hunt(
        cluster_system(node_cluster(call->routes->node)), reading->name.text);
    if (!routes_admit_preconditions(call, hunt))
        return;
    if (reading->dry_run)
        reply_checked(call, reading);
    else if (!answer_same(call, hunt, reading) && routes_admit_growth(call))
        define(call, reading, NULL);
}

/* Rejects a valid file that needs a higher cluster level. */
static void refuse_too_new(const struct call *call, const struct definition *definition)
{
    const struct definition_feature news = definition_feature(definition);
    routes_refuse_level(call, news.field, news.what, definition_rules(definition));
}

static void refuse_file(const struct call *call, const struct hunt_reading *hunt)
{
    const struct cluster *cluster = node_cluster(call->routes->node);
    if (hunt->status == STATUS_OK && hunt->faults.count == 1 &&
        definition_rules(hunt->definition) > cluster_level(cluster))
        refuse_too_new(call, hunt->definition);
    else
        routes_refuse_faults(call->request, &hunt->faults);
}

static bool is_unlisted(const struct hunt_version *version)
{
    return version != NULL && version->definition != NULL && version->definition->unlisted;
}

/* The start page is the administrator's, so an organiser cannot put a hunt on it. Their file is
 * accepted all the same, as it usually just omits `listed`. */
static void keep_unlisted(const struct call *call, struct hunt_reading *reading)
{
    const struct hunt *hunt = system_state_find_hunt(
        cluster_system(node_cluster(call->routes->node)), reading->name.text);
    reading->kept_unlisted =
        reading->file.by_organiser && !reading->definition->unlisted && hunt != NULL &&
        (is_unlisted(hunt_newest_active(hunt)) || is_unlisted(hunt_undecided(hunt)));
    reading->definition->unlisted |= reading->kept_unlisted;
}

static void take_file(const struct call *call, struct reading *reading)
{
    struct hunt_reading *hunt = (struct hunt_reading *)reading;
    if (hunt->status == STATUS_OK)
        keep_unlisted(call, hunt);
    if (hunt->status == STATUS_NO_MEMORY)
        routes_refuse_memory(call->request);
    else if (hunt->status == STATUS_TOO_LARGE)
        routes_refuse(call->request, 422, "too_large", NULL, "a hunt file must not exceed 1 MiB");
    else if (hunt->status != STATUS_OK ||
             !check_definition(call, &hunt->file, hunt->definition, &hunt->faults))
        refuse_file(call, hunt);
    else
        take_definition(call, hunt);
}

static void free_file(struct reading *reading)
{
    struct hunt_reading *hunt = (struct hunt_reading *)reading;
    hunt_faults_fini(&hunt->faults);
    hunt_faults_fini(&hunt->notes);
    definition_free(hunt->definition);
    tree_free(hunt->tree);
    free(hunt);
}

/* Even a hostile file of this size takes the event loop only about a time slice. */
#define SMALL_FILE_BYTES ((size_t)4 << 10)

/* Parses the file, on the thread for drafts unless it is small. */
static void open_file(const struct call *call, const struct hunt_reading *how)
{
    struct hunt_reading *hunt = calloc(1, sizeof *hunt);
    if (hunt == NULL) {
        routes_refuse_memory(call->request);
        return;
    }
    *hunt = *how;
    hunt->file.hunt = &hunt->name;
    hunt->file.kept = &hunt->tree;
    hunt->reading = (struct reading){.read = read_file, .take = take_file, .free = free_file};
    if (hunt->file.size > SMALL_FILE_BYTES) {
        hunt_queue_add(call->routes->drafts, call, &hunt->name, &hunt->reading);
        return;
    }
    read_file(&hunt->reading);
    take_file(call, &hunt->reading);
    free_file(&hunt->reading);
}

/* Determines the body's format, or replies 415. Clients still use the media types that YAML had
 * before it was registered (RFC 9512). */
static bool take_format(const struct call *call, enum hunt_file_format *ret_format)
{
    static const char *const yaml[] = {"application/yaml", "application/x-yaml", "text/yaml",
                                       "text/x-yaml", "text/vnd.yaml"};
    for (size_t i = 0; i < sizeof yaml / sizeof yaml[0]; i++) {
        if (http_request_is_type(call->request, yaml[i])) {
            *ret_format = HUNT_FILE_YAML;
            return true;
        }
    }
    if (http_request_is_type(call->request, "application/json")) {
        *ret_format = HUNT_FILE_JSON;
        return true;
    }
    routes_refuse(call->request, 415, "unsupported_type", NULL,
                  "Content-Type must be application/yaml or application/json");
    return false;
}

/* An unchanged file and a failed precondition are answered without a log entry, from a state that
 * must therefore be current. */
static bool may_publish_here(const struct call *call, const struct name *name)
{
    const struct system_state *system = cluster_system(node_cluster(call->routes->node));
    const bool unlogged = system_state_find_hunt(system, name->text) != NULL ||
                          http_request_header(call->request, "If-Match") != NULL;
    return !routes_forward_to_owner(call) && (!unlogged || routes_confirm_system(call));
}

void routes_put_hunt(const struct call *call)
{
    struct hunt_reading how = {
        .file = {.text = http_request_body(call->request),
                 .size = http_request_body_bytes(call->request),
                 .by_organiser = routes_author_role(call) == AUTHOR_ORGANISER}};
    if (routes_hunt_name(call, &how.name) && routes_flag_parameter(call, "dry_run", &how.dry_run) &&
        routes_flag_parameter(call, "understood", &how.wants_all) &&
        routes_flag_parameter(call, "allow_missing", &how.allow_missing) &&
        take_format(call, &how.file.format) && routes_body_is_plain(call) &&
        routes_settings(call) != NULL && (how.dry_run || may_publish_here(call, &how.name)))
        open_file(call, &how);
}

/* Returns the requested version, by default the newest that is or will be active. Replies with an
 * error and returns NULL if there is none. Versions that never became active are not shown. */
static const struct hunt_version *find_version(const struct call *call, const struct hunt *hunt)
{
    const struct number_rule rule = {"version", 1, UINT32_MAX};
    uint64_t number = 0;
    bool given = false;
    if (!routes_number_parameter(call, &rule, &number, &given))
        return NULL;
    const struct hunt_version *version =
        given ? hunt_version(hunt, (uint32_t)number) : hunt_newest_active(hunt);
    if (version != NULL && version->state == VERSION_ACTIVE && version->definition != NULL)
        return version;
    if (given && hunt->version_count > 0 && number < hunt->versions[0].version)
        routes_refuse(call->request, 410, "version_gone", "version",
                      "this version has been discarded");
    else
        routes_refuse(call->request, 404, "unknown_version", "version",
                      "the hunt has no such active version");
    return NULL;
}

void routes_get_hunt(const struct call *call)
{
    const struct hunt *hunt = routes_path_hunt(call);
    const struct hunt_version *version = hunt != NULL ? find_version(call, hunt) : NULL;
    if (version == NULL)
        return;
    char *data = version_text(call, hunt, version);
    if (data == NULL) {
        routes_refuse_memory(call->request);
        return;
    }
    struct json_text text = {.data = data, .used = strlen(data), .capacity = strlen(data)};
    routes_reply_cached(call->request, &text, ROUTES_CACHE_PRIVATE);
}
