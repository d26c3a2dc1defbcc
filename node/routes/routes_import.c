/* POST /v1/hunts/{hunt}/import: a file of places as treasures. Nothing is stored or forwarded. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "node/http/gzip.h"
#include "node/hunts/hunt_json.h"
#include "node/import/import_json.h"
#include "node/routes/imports.h"
#include "node/routes/params.h"
#include "node/routes/reply.h"
#include "node/routes/table.h"

/* Imports that wait or run. One hunt cannot take all places. */
#define IMPORTS_MAX      8
#define IMPORTS_HUNT_MAX 2

/* Far more than a real file takes. CPU time does not depend on the node's load. */
#define CPU_MS_MAX 3000

struct import_job {
    struct body_job job;
    struct imports *imports;
    unsigned slot; /* in imports->jobs */
    struct http_request *request;
    struct name hunt;
    const char *body;
    size_t body_bytes;
    bool gzipped, position;

    /* Written by the thread. */
    uint64_t began_ms; /* its CPU time */
    enum status unpacked, read;
    char *text;     /* the response, if there are treasures */
    json_t *report; /* the members of the problem, if there are none */
};

struct imports {
    struct body_reader *thread;
    atomic_bool stopping;
    const struct import_job *jobs[IMPORTS_MAX]; /* NULL if free */
};

/* --- On the thread ---------------------------------------------------------------------------- */

static uint64_t cpu_ms(void)
{
    struct timespec used = {0};
    (void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return (uint64_t)used.tv_sec * 1000 + (uint64_t)used.tv_nsec / 1000000;
}

static bool is_interrupted(void *context)
{
    const struct import_job *job = context;
    return atomic_load(&job->imports->stopping) || cpu_ms() - job->began_ms > CPU_MS_MAX;
}

/* Sets `text` or `report`, unless memory runs out. */
static void write_result(struct import_job *job, struct import_places *places)
{
    struct import_hunt hunt = {0};
    enum status status = STATUS_INVALID;
    if (places->count > TREASURES_MAX) {
        /* It must be listed, however many errors the places have. */
        hunt_faults_fini(&places->faults);
        hunt_fault(&places->faults, 0, "", IMPORT_TOO_MANY, (unsigned)places->count, TREASURES_MAX);
    } else if (places->count > 0) {
        status = import_write(&hunt, places, &job->hunt, "");
    }
    if (status == STATUS_INVALID)
        job->report = import_json(places, NULL);
    if (status != STATUS_OK)
        return;
    json_t *result = import_json(places, hunt.definition);
    job->text = json_dumps(result, JSON_COMPACT | JSON_REAL_PRECISION(HUNT_JSON_DIGITS));
    json_decref(result);
    import_hunt_fini(&hunt);
}

static void read_file(struct import_job *job, const char *bytes, size_t size)
{
    struct import_places places = {
        .radius = IMPORT_RADIUS, .points = IMPORT_POINTS, .interrupt = {is_interrupted, job}};
    job->read = job->position ? import_read_position(&places, bytes, size)
                              : import_read(&places, bytes, size);
    if (job->read == STATUS_TOO_LARGE) {
        places_fini(&places);
        hunt_fault(&places.faults, 0, "",
                   "reading the file takes too long: export only the places");
    }
    if (job->read != STATUS_NO_MEMORY)
        write_result(job, &places);
    places_fini(&places);
}

static void work(void *context)
{
    struct import_job *job = context;
    void *bytes = NULL;
    size_t size = job->body_bytes;
    if (atomic_load(&job->imports->stopping))
        return;
    job->began_ms = cpu_ms();
    if (job->gzipped)
        job->unpacked = gzip_decode(&bytes, &size, job->body, size, IMPORT_TEXT_BYTES_MAX);
    if (job->unpacked == STATUS_OK)
        read_file(job, job->gzipped ? bytes : job->body, size);
    free(bytes);
}

static void drop(void *context)
{
    struct import_job *job = context;
    json_decref(job->report);
    free(job->text);
    free(job);
}

/* --- On the event loop ------------------------------------------------------------------------ */

static void done(void *context)
{
    const struct import_job *job = context;
    struct http_request *request = job->request;
    job->imports->jobs[job->slot] = NULL;
    http_request_detach(request);
    if (job->text != NULL)
        routes_reply_body(request, &(struct routes_body){.type = "application/json",
                                                         .cache_control = "no-store",
                                                         .data = job->text,
                                                         .bytes = strlen(job->text),
                                                         .incompressible = true});
    else if (atomic_load(&job->imports->stopping))
        routes_refuse(request, 503, "unavailable", NULL, "this node is stopping; try another");
    else if (job->unpacked == STATUS_TOO_LARGE)
        routes_refuse(request, 413, "body_too_large", NULL,
                      "the decompressed file exceeds 16 MiB: export only the places");
    else if (job->unpacked == STATUS_INVALID)
        routes_refuse(request, 400, "malformed", NULL,
                      "the body is not a single valid gzip stream");
    else if (job->report == NULL)
        routes_refuse_memory(request);
    else
        http_reply_problem(request, &(struct http_problem){.status = 422,
                                                           .code = "invalid_import",
                                                           .detail = "no places can be imported",
                                                           .members = job->report});
}

/* Called when the server closes. */
static void on_released(void *context)
{
    struct import_job *job = context;
    imports_stop(job->imports);
    job->imports->jobs[job->slot] = NULL;
    body_reader_cancel(job->imports->thread, &job->job);
}

static bool take_coding(const struct call *call, bool *ret_gzipped)
{
    static const struct http_header accepted = {"Accept-Encoding", "gzip, identity"};
    const char *coding = http_request_header(call->request, "Content-Encoding");
    *ret_gzipped = coding != NULL && strcasecmp(coding, "gzip") == 0;
    if (coding == NULL || *ret_gzipped || strcasecmp(coding, "identity") == 0)
        return true;
    http_reply_problem(call->request,
                       &(struct http_problem){.status = 415,
                                              .code = "unsupported_coding",
                                              .detail = "Content-Encoding must be gzip or identity",
                                              .headers = &accepted,
                                              .headers_count = 1});
    return false;
}

static bool find_slot(const struct call *call, const struct name *hunt, unsigned *ret_slot)
{
    const struct imports *imports = call->routes->imports;
    unsigned same = 0;
    *ret_slot = IMPORTS_MAX;
    for (unsigned i = 0; i < IMPORTS_MAX; i++) {
        if (imports->jobs[i] == NULL)
            *ret_slot = i;
        else
            same += name_equal(&imports->jobs[i]->hunt, hunt);
    }
    if (*ret_slot < IMPORTS_MAX && same < IMPORTS_HUNT_MAX)
        return true;
    routes_refuse(call->request, 503, "overloaded", NULL,
                  same < IMPORTS_HUNT_MAX
                      ? "too many imports are in progress on this node; retry shortly"
                      : "too many imports are in progress for this hunt; retry shortly");
    return false;
}

void routes_post_import(const struct call *call)
{
    struct import_job wanted = {.imports = call->routes->imports,
                                .request = call->request,
                                .body = http_request_body(call->request),
                                .body_bytes = http_request_body_bytes(call->request)};
    if (!routes_hunt_name(call, &wanted.hunt) ||
        !routes_flag_parameter(call, "position", &wanted.position) ||
        !take_coding(call, &wanted.gzipped) || !find_slot(call, &wanted.hunt, &wanted.slot))
        return;
    struct import_job *job = malloc(sizeof *job);
    if (job == NULL) {
        routes_refuse_memory(call->request);
        return;
    }
    *job = wanted;
    job->job = (struct body_job){.work = work, .done = done, .drop = drop, .context = job};
    job->imports->jobs[job->slot] = job;
    http_request_hold(call->request, job, on_released);
    body_reader_run(job->imports->thread, &job->job);
}

struct imports *imports_new(struct event_base *base)
{
    struct imports *imports = calloc(1, sizeof *imports);
    if (imports == NULL)
        return NULL;
    imports->thread = body_reader_new(base);
    if (imports->thread != NULL)
        return imports;
    free(imports);
    return NULL;
}

void imports_free(struct imports *imports)
{
    if (imports == NULL)
        return;
    body_reader_free(imports->thread);
    free(imports);
}

void imports_stop(struct imports *imports)
{
    atomic_store(&imports->stopping, true);
}
