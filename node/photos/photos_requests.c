/* The photo service's puts and gets. A request that times out while it runs is answered at once,
 * and freed when its thread returns. */
#include <stdlib.h>
#include <string.h>

#include "node/base/clock.h"
#include "node/base/loop.h"
#include "node/photos/photos_parts.h"
#include "node/turn/node.h"

#define LOG_PERIOD_MS 60000

struct photos_request {
    LIST_ENTRY(photos_request) entry;
    struct photos *photos;
    struct photos_hunt hunt;
    uint64_t began_us;
    struct loop_event *deadline; /* armed when it is submitted: a refresh has a shorter limit */
    photos_fn *fn;               /* NULL once it is answered */
    void *context;
    bool is_put;
    bool submitted;
    struct photo_job job;

    /* The thread's own while the job runs. */
    uint64_t stored_ms;
    struct photo_id id;
    struct photo_content content;
    enum status status;
    struct photo_error error;
};

static void note_failure(struct photos *photos, const char *why)
{
    const uint64_t count =
        log_limit_note(&photos->failure_log, 1, LOG_PERIOD_MS, clock_monotonic_ms());
    photos->failures++;
    if (count > 0 && !photos->stopped)
        log_write(LOG_LEVEL_WARNING, "requests for photos failed",
                  LOG_FIELDS(log_number("requests", count), log_text("why", why)));
}

/* Keeps the store's verdict on a put for photos_status(). */
static void note_put(struct photos *photos, const char *why)
{
    (void)snprintf(photos->put_error.text, sizeof photos->put_error.text, "%s", why);
    photos->put_failed_us = clock_monotonic_us();
}

static void answer(struct photos_request *request, const struct photos_result *result)
{
    photos_fn *fn = request->fn;
    request->fn = NULL;
    LIST_REMOVE(request, entry);
    share_remove(&request->photos->tally, request->hunt.number, 1);
    loop_event_free(request->deadline);
    if (result->status != STATUS_OK && result->status != STATUS_NOT_FOUND)
        note_failure(request->photos, result->why);
    fn(request->context, result);
}

static void free_request(struct photos_request *request)
{
    free(request->content.data);
    free(request);
}

static void fail(struct photos_request *request, const char *why)
{
    const bool runs = request->submitted && !job_pool_cancel(request->photos->pool, &request->job);
    answer(request, &(struct photos_result){.status = STATUS_IO, .why = why});
    if (!runs)
        free_request(request);
}

void photos_requests_stop(struct photos *photos)
{
    for (struct photos_request *request = LIST_FIRST(&photos->requests), *next; request != NULL;
         request = next) {
        next = LIST_NEXT(request, entry);
        fail(request, PHOTOS_STOPPING_TEXT);
    }
}

static void on_deadline(void *context)
{
    struct photos_request *request = context;
    if (request->is_put)
        note_put(request->photos, PHOTOS_TIMEOUT_TEXT);
    fail(request, PHOTOS_TIMEOUT_TEXT);
}

static void run(void *context)
{
    struct photos_request *request = context;
    struct photo_store *store = request->photos->store;
    struct photo_content *content = &request->content;
    char key[PHOTO_KEY_BYTES];
    if (request->is_put) {
        uint8_t hash[PHOTO_HASH_BYTES];
        photo_sha256(hash, content->data, content->bytes);
        request->id = photo_id_make(request->stored_ms, hash);
    }
    photo_key_format(key, request->hunt.instance, &request->id);
    request->status = request->is_put ? photo_store_put(store, key, content->data, content->bytes,
                                                        &request->error)
                                      : photo_store_get(store, key, content, &request->error);
}

static void on_done(void *context, bool ran)
{
    struct photos_request *request = context;
    if (ran && request->fn != NULL) {
        if (request->is_put)
            note_put(request->photos, request->error.text);
        answer(request, &(struct photos_result){
                            .status = request->status,
                            .why = request->error.text,
                            .photo = {request->id, (uint32_t)request->content.bytes},
                            .data = request->content.data,
                        });
    }
    free_request(request);
}

/* Submits the request, or fails it if the state does not allow it. */
static void submit(void *context)
{
    struct photos_request *request = context;
    struct photos *photos = request->photos;
    struct photos_status status;
    photos_status(photos, &status);
    if (photos->stopped || photos->store == NULL ||
        (request->is_put && status.state != PHOTOS_READY)) {
        fail(request, status.why);
        return;
    }
    const uint64_t due_us = request->began_us + UINT64_C(1000) * photos->settings.timeout_ms;
    loop_timer_at(request->deadline, due_us);
    request->submitted = true;
    job_pool_submit(photos->pool, &request->job, false);
}

/* Returns NULL after calling `fn` with the failure. `bytes` is 0 for a get. */
static struct photos_request *admit(struct photos *photos, struct photos_hunt hunt, size_t bytes,
                                    photos_fn *fn, void *context)
{
    const bool admitted = share_admits(share_held(&photos->tally, hunt.number), photos->tally.all,
                                       PHOTOS_REQUESTS_MAX);
    struct photos_request *request = admitted ? malloc(sizeof *request) : NULL;
    if (request != NULL) {
        *request = (struct photos_request){
            .photos = photos,
            .hunt = hunt,
            .began_us = clock_monotonic_us(),
            .deadline = loop_timer_new(node_base(photos->node), LOOP_URGENT, on_deadline, request),
            .fn = fn,
            .context = context,
            .is_put = bytes > 0,
            .job = {.run = run, .done = on_done, .context = request},
            .content = {bytes > 0 ? malloc(bytes) : NULL, bytes},
        };
        LIST_INSERT_HEAD(&photos->requests, request, entry);
        share_add(&photos->tally, hunt.number, 1);
        if (request->deadline != NULL && (bytes == 0 || request->content.data != NULL))
            return request;
        fail(request, "out of memory");
        return NULL;
    }
    const char *why = admitted ? "out of memory" : "too many photos are waiting for the store";
    note_failure(photos, why);
    fn(context, &(struct photos_result){.status = STATUS_IO, .why = why});
    return NULL;
}

uint64_t photos_now_ms(const struct photos *photos)
{
    return cluster_stamp_time_us(node_cluster(photos->node), node_now(photos->node).physical_us) /
           1000;
}

void photos_put(struct photos *photos, struct photos_hunt hunt, const void *data, size_t bytes,
                photos_fn *fn, void *context)
{
    CHECK(bytes > 0 && bytes <= PHOTO_BYTES_MAX);
    struct photos_status status;
    struct photos_request *request = admit(photos, hunt, bytes, fn, context);
    if (request == NULL)
        return;
    memcpy(request->content.data, data, bytes);
    request->stored_ms = photos_now_ms(photos);
    photos_status(photos, &status);
    if (status.state == PHOTOS_STARTING || status.state == PHOTOS_SPLIT)
        photos_refresh(photos, submit, request);
    else
        submit(request);
}

void photos_get(struct photos *photos, struct photos_hunt hunt, const struct photo_id *id,
                photos_fn *fn, void *context)
{
    struct photos_request *request = admit(photos, hunt, 0, fn, context);
    if (request == NULL)
        return;
    request->id = *id;
    submit(request);
}
