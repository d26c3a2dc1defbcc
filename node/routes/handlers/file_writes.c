/* Uploading and deleting a hunt's files, on the system group's leader.
 *
 *   PUT --> hashed on the worker thread --> queued --> proposed --> reply
 *
 * Uploads are proposed one at a time. New log entries bypass flow control, so a burst of them would
 * hold up the heartbeats and claims that share the links to the followers. */
#include <stdio.h>
#include <stdlib.h>
#include <sys/queue.h>

#include <sodium.h>

#include "cluster/base/check.h"
#include "node/base/loop.h"
#include "node/routes/handlers/file_writes.h"
#include "node/routes/handlers/handlers.h"
#include "node/routes/request/hunt_changes.h"
#include "node/routes/request/hunt_queue.h"
#include "node/routes/request/reading.h"
#include "node/routes/request/throttling.h"

static_assert(crypto_hash_sha256_BYTES == FILE_HASH_BYTES, "files are named by SHA-256");

/* A PUT or DELETE whose request is valid. */
struct file_change {
    struct name hunt;
    struct file_info info; /* of a DELETE, only the hash */
    bool by_organiser;
};

/* An upload ends its turn even if its request is gone, so the queue holds the request itself. */
struct file_upload {
    TAILQ_ENTRY(file_upload) entry; /* in uploads->waiting, until it is proposed */
    struct call call;               /* its request is NULL once the server has closed */
    struct file_change change;
    bool queued;
};

struct file_uploads {
    const struct routes *routes;
    struct loop_event *work;
    TAILQ_HEAD(, file_upload) waiting;
    uint32_t waiting_count;
    struct file_upload *proposed; /* NULL: none */
};

/* Returns NULL if the hunt has been deleted meanwhile. */
static const struct hunt *hunt_of(const struct call *call, const struct file_change *change)
{
    return system_state_find_hunt(routes_system_state(call->routes), change->hunt.text);
}

/* Returns the path's hunt if this node should propose the change. Otherwise answers or forwards the
 * request and returns NULL. */
static const struct hunt *admit_hunt(const struct call *call)
{
    const struct hunt *hunt = routes_path_hunt(call);
    return hunt != NULL && !routes_forward_to_owner(call) && routes_admit_growth(call) ? hunt
                                                                                       : NULL;
}

/* --- Errors ----------------------------------------------------------------------------------- */

static void refuse_full(const struct call *call, const struct file_change *change,
                        const struct hunt *hunt)
{
    const struct system_state *system = routes_system_state(call->routes);
    const enum file_limit limit = hunt_files_limit(system, &hunt->files, &change->info);
    char detail[192] = "the hunt or the cluster had reached its limit of files; retry";
    if (limit == FILE_LIMIT_HUNT_FILES)
        (void)snprintf(detail, sizeof detail,
                       "a hunt has at most %u files; delete those that it no longer uses",
                       HUNT_FILES_MAX);
    else if (limit == FILE_LIMIT_HUNT_BYTES)
        (void)snprintf(detail, sizeof detail,
                       "a hunt has at most %u MiB of files, of which %u bytes are free; delete "
                       "some, or make this one smaller",
                       HUNT_FILES_BYTES_MAX >> 20, HUNT_FILES_BYTES_MAX - hunt->files.bytes);
    else if (limit == FILE_LIMIT_CLUSTER_BYTES && change->by_organiser)
        (void)snprintf(
            detail, sizeof detail,
            "the cluster has no room for more files; delete some, or ask the administrator");
    else if (limit == FILE_LIMIT_CLUSTER_BYTES)
        (void)snprintf(detail, sizeof detail,
                       "a cluster has at most %u MiB of files, of which %u bytes are free; delete "
                       "files or hunts that are no longer needed",
                       CLUSTER_FILES_BYTES_MAX >> 20,
                       CLUSTER_FILES_BYTES_MAX - system_files_bytes(system));
    routes_refuse(call->request, 422, "full", NULL, detail);
}

static void refuse(const struct call *call, const struct file_change *change,
                   const struct effect *defined)
{
    const struct hunt *hunt = hunt_of(call, change);
    const enum status status = defined->defined.status;
    if (routes_refuse_limit(call->request, defined))
        return;
    if (status == STATUS_FORBIDDEN)
        routes_challenge_organiser(call->request);
    else if (hunt == NULL)
        routes_refuse_no_hunt(call->request);
    else if (status == STATUS_FULL)
        refuse_full(call, change, hunt);
    else
        routes_refuse_uncommitted(call->request, status);
}

/* --- Deleting --------------------------------------------------------------------------------- */

static void deleted(const struct call *call, void *state, const struct effect *defined)
{
    const struct file_change *change = state;
    char hash[FILE_HASH_TEXT_BYTES];
    if (defined->defined.status == STATUS_OK)
        routes_reply_done(call->request, "file", file_hash_format(&change->info.hash, hash),
                          "deleted");
    else
        refuse(call, change, defined);
}

void routes_delete_file(const struct call *call)
{
    struct file_info info = {0};
    const struct hunt *hunt = routes_path_file(call, &info.hash) ? admit_hunt(call) : NULL;
    if (hunt == NULL)
        return;
    const struct file_change change = {hunt->name, info, routes_has_organiser_token(call)};
    const struct hunt_command command = {.kind = HUNT_DELETE_FILE, .file = info};
    routes_command_hunt(call, hunt, command, deleted, &change, sizeof change);
}

/* --- Proposing uploads ------------------------------------------------------------------------ */

static void dequeue(struct file_upload *upload)
{
    struct file_uploads *uploads = upload->call.routes->file_uploads;
    TAILQ_REMOVE(&uploads->waiting, upload, entry);
    uploads->waiting_count--;
    upload->queued = false;
}

/* Called when the request ends. An upload that has left the queue is freed by whoever replies. */
static void on_released(void *state)
{
    struct file_upload *upload = state;
    upload->call.request = NULL;
    if (!upload->queued)
        return;
    dequeue(upload);
    free(upload);
}

static void finish_upload(void *context, const struct effect *defined)
{
    struct file_upload *upload = context;
    if (upload->call.request != NULL && defined->defined.status == STATUS_OK) {
        struct json_text text = {0};
        routes_write_file(&text, &upload->change.info);
        routes_reply(upload->call.request, &text);
    } else if (upload->call.request != NULL) {
        refuse(&upload->call, &upload->change, defined);
    }
    /* The core's callbacks must not start requests, so the next upload waits for the timer. */
    struct file_uploads *uploads =
        upload->call.routes != NULL ? upload->call.routes->file_uploads : NULL;
    if (uploads != NULL) {
        uploads->proposed = NULL;
        loop_timer_now(uploads->work);
    }
    free(upload);
}

static void fail_upload(struct file_upload *upload, enum status status)
{
    finish_upload(upload, &(struct effect){.defined.status = status});
}

/* The limits are enforced on apply. Checking them here keeps rejected files out of the log. */
static void propose_next(void *context)
{
    struct file_uploads *uploads = context;
    struct file_upload *upload = TAILQ_FIRST(&uploads->waiting);
    if (uploads->proposed != NULL || upload == NULL)
        return;
    dequeue(upload);
    uploads->proposed = upload;
    const struct hunt *hunt = hunt_of(&upload->call, &upload->change);
    if (routes_organiser_lapsed(&upload->call)) {
        fail_upload(upload, STATUS_FORBIDDEN);
    } else if (hunt == NULL) {
        fail_upload(upload, STATUS_INVALID);
    } else if (hunt_files_limit(routes_system_state(uploads->routes), &hunt->files,
                                &upload->change.info) != FILE_LIMIT_NONE) {
        fail_upload(upload, STATUS_FULL);
    } else {
        const struct hunt_command command = {.kind = HUNT_PUT_FILE,
                                             .hunt = hunt->number,
                                             .file = upload->change.info,
                                             .content = http_request_body(upload->call.request),
                                             .by_organiser = upload->change.by_organiser};
        node_hunt_command(uploads->routes->node, &command, finish_upload, upload);
    }
}

static bool has_share(const struct file_uploads *uploads, const struct name *hunt)
{
    uint32_t held = 0, all = 0;
    const struct file_upload *upload;
    TAILQ_FOREACH(upload, &uploads->waiting, entry)
    {
        all += upload->change.by_organiser;
        held += upload->change.by_organiser && name_equal(&upload->change.hunt, hunt);
    }
    return organiser_share_admits(held, ORGANISER_REQUESTS_MAX, all, FILE_UPLOADS_WAITING_MAX);
}

static void enqueue(const struct call *call, const struct name *hunt, const struct file_info *info)
{
    struct file_uploads *uploads = call->routes->file_uploads;
    if (routes_has_organiser_token(call) && !has_share(uploads, hunt)) {
        routes_refuse(call->request, 503, "overloaded", NULL,
                      "too many uploads by organisers are queued; wait for your earlier ones, and "
                      "retry");
        return;
    }
    if (uploads->waiting_count == FILE_UPLOADS_WAITING_MAX) {
        routes_refuse(call->request, 503, "overloaded", NULL,
                      "too many uploads are queued; retry shortly");
        return;
    }
    struct file_upload *upload = malloc(sizeof *upload);
    if (upload == NULL) {
        routes_refuse_memory(call->request);
        return;
    }
    *upload = (struct file_upload){.call = {.routes = call->routes, .request = call->request},
                                   .change = {*hunt, *info, routes_has_organiser_token(call)},
                                   .queued = true};
    http_request_hold(call->request, upload, on_released);
    TAILQ_INSERT_TAIL(&uploads->waiting, upload, entry);
    uploads->waiting_count++;
    loop_timer_now(uploads->work);
}

struct file_uploads *file_uploads_new(const struct routes *routes)
{
    struct file_uploads *uploads = calloc(1, sizeof *uploads);
    if (uploads == NULL)
        return NULL;
    uploads->routes = routes;
    TAILQ_INIT(&uploads->waiting);
    uploads->work = loop_timer_new(node_base(routes->node), LOOP_REQUESTS, propose_next, uploads);
    if (uploads->work != NULL)
        return uploads;
    free(uploads);
    return NULL;
}

void file_uploads_free(struct file_uploads *uploads)
{
    if (uploads == NULL)
        return;
    CHECK(uploads->waiting_count == 0);
    /* The node may outlive the routes, and then still reports the outcome. */
    if (uploads->proposed != NULL)
        uploads->proposed->call.routes = NULL;
    loop_event_free(uploads->work);
    free(uploads);
}

/* --- Checking uploads ------------------------------------------------------------------------- */

struct file_hashing {
    struct reading reading;
    const uint8_t *content;
    struct name hunt;
    struct file_info info; /* as the request claims */
    struct file_hash actual;
};

static void hash_content(struct reading *reading)
{
    struct file_hashing *hashing = (struct file_hashing *)reading;
    (void)crypto_hash_sha256(hashing->actual.bytes, hashing->content, hashing->info.bytes);
}

static void check_hash(const struct call *call, struct reading *reading)
{
    const struct file_hashing *hashing = (const struct file_hashing *)reading;
    if (file_hash_compare(&hashing->actual, &hashing->info.hash) == 0) {
        enqueue(call, &hashing->hunt, &hashing->info);
        return;
    }
    char hash[FILE_HASH_TEXT_BYTES], detail[192];
    (void)snprintf(detail, sizeof detail, "the path must name the SHA-256 of the body, which is %s",
                   file_hash_format(&hashing->actual, hash));
    routes_refuse(call->request, 422, "hash_mismatch", "file", detail);
}

static void free_hashing(struct reading *reading)
{
    free(reading);
}

/* Content-Type is ignored: tools such as curl send a wrong one by default. */
void routes_put_file(const struct call *call)
{
    const uint8_t *content = http_request_body(call->request);
    const size_t bytes = http_request_body_bytes(call->request);
    struct file_info info = {.bytes = (uint32_t)bytes, .type = file_type_of(content, bytes)};
    if (!routes_path_file(call, &info.hash) || !routes_body_is_plain(call))
        return;
    if (info.type == FILE_TYPE_NONE) {
        routes_refuse(call->request, 415, "unsupported_type", NULL,
                      "the body must be JPEG, PNG or WebP: the picture's bytes, not a form");
        return;
    }
    const struct hunt *hunt = admit_hunt(call);
    if (hunt == NULL)
        return;
    struct file_hashing *hashing = malloc(sizeof *hashing);
    if (hashing == NULL) {
        routes_refuse_memory(call->request);
        return;
    }
    *hashing = (struct file_hashing){
        .reading = {.read = hash_content, .finish = check_hash, .free = free_hashing},
        .content = content,
        .hunt = hunt->name,
        .info = info,
    };
    hunt_queue_add(call->routes->drafts, call, &hunt->name, &hashing->reading);
}
