/* tests/unit/node/photos/photos_stage.h -- The photo service of a clocked stage, on a directory.
 *
 * Threads would race with the manual clock, so this replaces node/photos/job_pool.h with a pool
 * that runs its jobs on the event loop. test_photo_service.c uses the real one. */
#ifndef CAIRN_TESTS_UNIT_NODE_PHOTOS_PHOTOS_STAGE_H
#define CAIRN_TESTS_UNIT_NODE_PHOTOS_PHOTOS_STAGE_H

#include "node/photos/job_pool.h"
#include "tests/lib/folder.h"
#include "tests/unit/node/routes/routes_callers.h"

struct job_pool {
    struct loop_event *timer;
    TAILQ_HEAD(, photo_job) queue;
    bool hangs; /* no job runs */
};

static struct job_pool job_pool;
static char store_folder[FOLDER_BYTES];

bool job_pool_cancel(struct job_pool *pool, struct photo_job *job)
{
    const bool queued = job->queued;
    if (queued)
        TAILQ_REMOVE(&pool->queue, job, entry);
    job->queued = false;
    return queued;
}

static void run_jobs(void *context)
{
    struct job_pool *pool = context;
    for (struct photo_job *job; !pool->hangs && (job = TAILQ_FIRST(&pool->queue)) != NULL;) {
        (void)job_pool_cancel(pool, job);
        job->run(job->context);
        job->done(job->context, true);
    }
}

struct job_pool *job_pool_open(struct event_base *base)
{
    job_pool = (struct job_pool){.timer = loop_timer_new(base, LOOP_REQUESTS, run_jobs, &job_pool)};
    TAILQ_INIT(&job_pool.queue);
    return &job_pool;
}

bool job_pool_close(struct job_pool *pool)
{
    if (pool == NULL)
        return true;
    for (struct photo_job *job; (job = TAILQ_FIRST(&pool->queue)) != NULL;) {
        (void)job_pool_cancel(pool, job);
        job->done(job->context, false);
    }
    loop_event_free(pool->timer);
    return true;
}

void job_pool_submit(struct job_pool *pool, struct photo_job *job, bool urgent)
{
    if (urgent)
        TAILQ_INSERT_HEAD(&pool->queue, job, entry);
    else
        TAILQ_INSERT_TAIL(&pool->queue, job, entry);
    job->queued = true;
    loop_timer_now(pool->timer);
}

static void set_store_hangs(bool hangs)
{
    job_pool.hangs = hangs;
    loop_timer_now(job_pool.timer);
}

/* `store_folder` must exist. `source` is photos.copy_from, or "". */
static void start_photos(char *source)
{
    const struct photos_settings settings = {.boot = 1, .timeout_ms = PHOTO_STORE_TIMEOUT_MS};
    stage.node.config.node.data = stage.node.config.photos.store = store_folder;
    stage.node.config.photos.key_file = stage_no_text;
    stage.node.config.photos.copy_from = source;
    stage.node.config.photos.hunt_bytes = stage.node.config.photos.total_bytes = UINT32_C(1) << 30;
    assert_true(photos_start(stage.photos, &settings));
}

/* The headers of a picture of one pixel, which serves as its own thumbnail. */
#define JPEG   "\xff\xd8\xff\xc0\0\x0b\x08\0\1\0\1\1\1\x11\0\xff\xda\0\2\xff\xd9"
#define UPLOAD JPEG JPEG "\0\x15"

/* Sends the head of an upload for the treasure "owl", and returns the connection. */
static int begin_upload(const struct caller *team)
{
    return begin_request("POST", PATH "/photos?treasure=owl",
                         TEXT("%sContent-Type: application/octet-stream\r\nContent-Length: %zu\r\n",
                              team->headers, sizeof UPLOAD - 1),
                         NULL);
}

static void finish_upload(int fd)
{
    assert_int_equal(send(fd, UPLOAD, sizeof UPLOAD - 1, MSG_NOSIGNAL), sizeof UPLOAD - 1);
    finish_request(fd);
}

/* Returns a claim with the last response's ticket, in a static buffer. */
static const char *photo_claim(const struct caller *team)
{
    static char text[512];
    json_t *root = parsed();
    (void)format_into(text,
                      "{\"claims\":[{\"player\":\"%s\",\"seq\":1,\"time_ms\":0,"
                      "\"treasure\":\"owl\",\"photo\":\"%s\"}]}",
                      team->player, text_of(root, "photo"));
    json_decref(root);
    return text;
}

#endif
