/* tests/unit/node/routes/test_body_reader.c -- The worker thread's job order, threads and
 * cancellation. */
#include <pthread.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <sys/resource.h>

#include "node/base/loop.h"
#include "node/routes/request/body_reader.h"
#include "tests/lib/test.h"

#define JOBS 5

struct scene;

struct task {
    struct body_job job;
    struct scene *scene;
    bool waits; /* for the scene's `go` */
    pthread_t worked_on, done_on, dropped_on;
    atomic_bool worked;
    unsigned dropped; /* number of calls */
    unsigned done_as; /* completion order; 0 if not done */
};

struct scene {
    struct event_base *base;
    struct body_reader *body_reader;
    sem_t begun, go;
    unsigned done, wanted;
    bool requested;
    atomic_uint out, out_max; /* worked on and not dropped */
    unsigned drops;           /* jobs dropped */
    struct task tasks[JOBS];
};

static void work(void *context)
{
    struct task *task = context;
    task->worked_on = pthread_self();
    if (task->waits) {
        assert_int_equal(sem_post(&task->scene->begun), 0);
        assert_int_equal(sem_wait(&task->scene->go), 0);
    }
    const unsigned out = atomic_fetch_add(&task->scene->out, 1) + 1;
    if (out > atomic_load(&task->scene->out_max))
        atomic_store(&task->scene->out_max, out);
    atomic_store(&task->worked, true);
}

static void drop(void *context)
{
    struct task *task = context;
    task->dropped_on = pthread_self();
    task->dropped++;
    task->scene->drops++;
    if (atomic_load(&task->worked))
        (void)atomic_fetch_sub(&task->scene->out, 1);
}

static void done(void *context)
{
    struct task *task = context;
    task->done_on = pthread_self();
    task->done_as = ++task->scene->done;
    if (task->scene->done == task->scene->wanted)
        loop_stop(task->scene->base);
}

static int setup(void **state)
{
    static struct scene scene;
    scene = (struct scene){.base = loop_new()};
    assert_non_null(scene.base);
    scene.body_reader = body_reader_new(scene.base);
    assert_non_null(scene.body_reader);
    assert_int_equal(sem_init(&scene.begun, 0, 0), 0);
    assert_int_equal(sem_init(&scene.go, 0, 0), 0);
    for (size_t i = 0; i < JOBS; i++) {
        scene.tasks[i].scene = &scene;
        scene.tasks[i].job =
            (struct body_job){.work = work, .done = done, .drop = drop, .context = &scene.tasks[i]};
    }
    *state = &scene;
    return 0;
}

static int teardown(void **state)
{
    struct scene *scene = *state;
    body_reader_free(scene->body_reader);
    loop_free(scene->base);
    return 0;
}

TEST_FIXTURE(setup, teardown);

static void run_until_done(struct scene *scene, unsigned wanted)
{
    scene->wanted = wanted;
    loop_run(scene->base);
    assert_int_equal(scene->done, wanted);
}

/* Stops the thread first, so that the drop counts are final. */
static void assert_dropped(struct scene *scene, unsigned jobs)
{
    body_reader_free(scene->body_reader);
    scene->body_reader = NULL;
    assert_int_equal(scene->drops, jobs);
    for (size_t i = 0; i < JOBS; i++)
        assert_true(scene->tasks[i].dropped <= 1);
}

TEST(jobs_run_on_a_worker_and_complete_on_the_loop_in_order)
{
    struct scene *scene = *state;
    for (size_t i = 0; i < JOBS; i++)
        body_reader_run(scene->body_reader, &scene->tasks[i].job);
    assert_int_equal(body_reader_waiting(scene->body_reader), JOBS);
    run_until_done(scene, JOBS);
    assert_int_equal(body_reader_waiting(scene->body_reader), 0);
    for (size_t i = 0; i < JOBS; i++) {
        assert_true(scene->tasks[i].worked);
        assert_int_equal(scene->tasks[i].done_as, i + 1);
        assert_false(pthread_equal(scene->tasks[i].worked_on, pthread_self()));
        assert_true(pthread_equal(scene->tasks[i].done_on, pthread_self()));
    }
    assert_dropped(scene, JOBS);
    for (size_t i = 0; i < JOBS; i++)
        assert_true(pthread_equal(scene->tasks[i].dropped_on, scene->tasks[i].worked_on));
}

/* The loop keeps running during a slow job. */
static void end_wait(void *context)
{
    struct scene *scene = context;
    assert_int_equal(scene->done, 0);
    assert_int_equal(sem_post(&scene->go), 0);
}

TEST(the_loop_does_not_wait_for_a_job)
{
    struct scene *scene = *state;
    struct loop_event *timer = loop_timer_new(scene->base, LOOP_REQUESTS, end_wait, scene);
    assert_non_null(timer);
    scene->tasks[0].waits = true;
    body_reader_run(scene->body_reader, &scene->tasks[0].job);
    loop_timer_after(timer, 1000);
    run_until_done(scene, 1);
    loop_event_free(timer);
}

TEST(a_cancelled_queued_job_does_not_run)
{
    struct scene *scene = *state;
    scene->tasks[0].waits = true;
    for (size_t i = 0; i < 3; i++)
        body_reader_run(scene->body_reader, &scene->tasks[i].job);
    assert_int_equal(sem_wait(&scene->begun), 0);
    body_reader_cancel(scene->body_reader, &scene->tasks[2].job); /* the last one */
    body_reader_run(scene->body_reader, &scene->tasks[3].job);
    body_reader_cancel(scene->body_reader, &scene->tasks[1].job); /* one in the middle */
    assert_int_equal(sem_post(&scene->go), 0);
    run_until_done(scene, 2);
    assert_int_equal(scene->tasks[3].done_as, 2);
    assert_false(scene->tasks[1].worked);
    assert_false(scene->tasks[2].worked);
    assert_dropped(scene, 4);
}

TEST(cancelling_waits_for_a_running_job)
{
    struct scene *scene = *state;
    scene->tasks[0].waits = true;
    body_reader_run(scene->body_reader, &scene->tasks[0].job);
    assert_int_equal(sem_wait(&scene->begun), 0);
    assert_int_equal(sem_post(&scene->go), 0);
    body_reader_cancel(scene->body_reader, &scene->tasks[0].job);
    assert_true(scene->tasks[0].worked);
    body_reader_run(scene->body_reader, &scene->tasks[1].job);
    run_until_done(scene, 1);
    assert_int_equal(scene->tasks[0].done_as, 0);
    assert_dropped(scene, 2);
}

/* Its completion has already been signalled. */
TEST(a_finished_job_can_still_be_cancelled)
{
    struct scene *scene = *state;
    body_reader_run(scene->body_reader, &scene->tasks[0].job);
    while (!atomic_load(&scene->tasks[0].worked))
        (void)sched_yield();
    body_reader_cancel(scene->body_reader, &scene->tasks[0].job);
    body_reader_run(scene->body_reader, &scene->tasks[1].job);
    run_until_done(scene, 1);
    assert_int_equal(scene->tasks[0].done_as, 0);
    assert_dropped(scene, 2);
}

/* Waits long enough for the worker to proceed, if it were going to. */
static void let_it_run(void)
{
    for (unsigned i = 0; i < 1000; i++)
        (void)sched_yield();
}

TEST(no_job_begins_before_the_last_one_is_dropped)
{
    struct scene *scene = *state;
    for (size_t i = 0; i < JOBS; i++)
        body_reader_run(scene->body_reader, &scene->tasks[i].job);
    while (!atomic_load(&scene->tasks[0].worked))
        (void)sched_yield();
    let_it_run();
    assert_false(atomic_load(&scene->tasks[1].worked));
    body_reader_cancel(scene->body_reader, &scene->tasks[0].job);
    run_until_done(scene, JOBS - 1);
    assert_int_equal(atomic_load(&scene->out_max), 1);
    assert_dropped(scene, JOBS);
}

static void be_requested(void *context)
{
    struct scene *scene = context;
    scene->requested = true;
}

TEST(completion_queues_behind_pending_requests)
{
    struct scene *scene = *state;
    struct loop_event *request = loop_timer_new(scene->base, LOOP_REQUESTS, be_requested, scene);
    assert_non_null(request);
    body_reader_run(scene->body_reader, &scene->tasks[0].job);
    while (!atomic_load(&scene->tasks[0].worked))
        (void)sched_yield();
    let_it_run();
    loop_timer_now(request);
    run_until_done(scene, 1); /* which stops the loop */
    assert_true(scene->requested);
    loop_event_free(request);
}

TEST(creation_fails_without_a_descriptor)
{
    struct scene *scene = *state;
    struct rlimit before;
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &before), 0);
    const struct rlimit none = {.rlim_max = before.rlim_max};
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &none), 0);
    struct body_reader *reader = body_reader_new(scene->base);
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &before), 0);
    assert_null(reader);
}
