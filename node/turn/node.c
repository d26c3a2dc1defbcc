#include "node/turn/node.h"

#include <stdlib.h>

#include "cluster/base/bounds.h"
#include "cluster/base/check.h"
#include "node/base/loop.h"
#include "node/base/vitals.h"
#include "node/turn/node_parts.h"

/* Request slots in addition to one per connection. */
#define REQUESTS_SPARE 64

/* --- Loop ------------------------------------------------------------------------------------- */

/* The node may be killed and restarted as soon as it reports ready, so its cluster id and the
 * peers' addresses must be durable by then. */
static bool is_ready(struct node *node)
{
    const char *reason;
    if (!node->running || !cluster_ready(node->cluster, &reason))
        return false;
    if (node->ready_write_seq == 0)
        node->ready_write_seq = node->unsubmitted != 0 ? node->unsubmitted : node->submitted;
    return node->durable >= node->ready_write_seq;
}

static void watch_rejoin(struct node *node)
{
    const bool removed = node->config->cluster.rejoin && cluster_is_excluded(node->cluster);
    if (!removed && !cluster_rejoins(node->cluster))
        return;
    void (*rejoin)(void *context, enum rejoin_aside aside) = node->rejoin;
    node->rejoin = NULL;
    rejoin(node->ready_context, removed ? REJOIN_ASIDE_KEPT : REJOIN_ASIDE_EXPIRING);
}

/* Exits if the core refuses to migrate, and calls the ready, rejoin and stopped callbacks when
 * their conditions are met. */
static void watch(struct node *node)
{
    const char *refusal = cluster_migration_refusal(node->cluster);
    if (refusal != NULL)
        node_die(EXIT_CONFIGURATION, refusal, NULL);
    if (node->ready != NULL && is_ready(node)) {
        void (*ready)(void *context) = node->ready;
        node->ready = NULL;
        node_peers_prune_contacts(node);
        struct vitals vitals;
        vitals_read(&vitals);
        node->metrics.resident_at_ready_bytes = vitals.resident_bytes;
        node->metrics.heap_at_ready_bytes = vitals.heap_used_bytes + vitals.heap_mapped_bytes;
        ready(node->ready_context);
    }
    if (node->rejoin != NULL && node->running)
        watch_rejoin(node);
    if (node->stopped == NULL || node->stop_due || requests_count(node->requests) > 0)
        return;
    if (node->running && (node->more || cluster_busy(node->cluster) || node->unsubmitted != 0 ||
                          node->submitted != node->durable))
        return;
    void (*stopped)(void *context) = node->stopped;
    node->stopped = NULL;
    stopped(node->stopped_context);
}

/* Ticks have priority over requests, which would starve while each tick leaves work for the next.
 */
#define TICK_GAP_US 1000

/* Schedules the next tick, or a poll if the core has not started or still has a tick pending. */
static void arm_ticks(struct node *node)
{
    enum { IDLE_US = 10000 };
    const uint64_t now_us = clock_monotonic_us();
    uint64_t due_us = now_us + IDLE_US;
    if (node->running && !node->tick_due)
        due_us = cluster_next_tick_us(node->cluster);
    if (due_us < node->ticked_us + TICK_GAP_US)
        due_us = node->ticked_us + TICK_GAP_US;
    node->tick_at_us = due_us > now_us ? due_us : now_us;
    loop_timer_at(node->ticks, node->tick_at_us);
}

/* Round trips of the slowest request, the rollout of a large hunt. */
#define REQUEST_TRIPS 24

static void on_tick(void *context)
{
    struct node *node = context;
    const uint64_t now_us = clock_monotonic_us();
    const uint64_t late_us = now_us > node->tick_at_us ? now_us - node->tick_at_us : 0;
    histogram_add(&node->metrics.tick_late, late_us, 1);
    const uint64_t cpu_us = clock_system_us(CLOCK_THREAD_CPUTIME_ID);
    peak_add(&node->metrics.tick_cpu, cpu_us - node->metrics.loop_cpu_us, now_us);
    node->metrics.loop_cpu_us = cpu_us;
    const uint64_t timeout_us = UINT64_C(1000) * timeouts_extend(cluster_timeouts(node->cluster),
                                                                 NODE_REQUEST_MS, REQUEST_TRIPS);
    const uint32_t expired =
        requests_expire(node->requests, now_us > timeout_us ? now_us - timeout_us : 0);
    if (expired > 0) {
        node->metrics.requests_expired += expired;
        log_write(LOG_LEVEL_WARNING, "requests were not answered in time",
                  LOG_FIELDS(log_number("requests", expired)));
        turn_deliver(node);
    }
    peers_set_timeouts(node->peers, cluster_timeouts(node->cluster));
    node_follow_clock(node);
    node_watch_disk_space(node);
    node_purge_tick(node, now_us);
    node_monitor(node);
    node->tick_due = true;
    node->flush_due = true; /* retry actions that could not be proposed earlier */
    turn_run(node);
    watch(node);
    node->ticked_us = clock_monotonic_us();
    arm_ticks(node);
}

/* Runs after turns that no tick started, since they may have moved the next tick earlier. */
static void after_turns(struct node *node)
{
    watch(node);
    if (node->running && !node->tick_due && cluster_next_tick_us(node->cluster) < node->tick_at_us)
        arm_ticks(node);
}

static void on_news(void *context)
{
    struct node *node = context;
    turn_drain_inbox(node);
    turn_run(node);
    after_turns(node);
}

static void on_work(void *context)
{
    struct node *node = context;
    node->work_scheduled = false;
    node->flush_due = true;
    turn_run(node);
    after_turns(node);
}

static void on_batch_timer(void *context)
{
    struct node *node = context;
    node->batch_at_us = 0;
    node->flush_due = true;
    turn_run(node);
    after_turns(node);
}

static enum status make_events(struct node *node)
{
    node->ticks = loop_timer_new(node->base, LOOP_URGENT, on_tick, node);
    node->work = loop_timer_new(node->base, LOOP_REQUESTS, on_work, node);
    node->news = loop_reader_new(node->base, node->inbox.wake, LOOP_URGENT, on_news, node);
    node->batch_timer = loop_timer_new(node->base, LOOP_URGENT, on_batch_timer, node);
    if (node->ticks == NULL || node->work == NULL || node->batch_timer == NULL ||
        node->news == NULL)
        return STATUS_NO_MEMORY;
    return STATUS_OK;
}

static enum status make(struct node *node)
{
    struct clock_reading reading;
    clock_read(&node->clock, &reading);
    clock_init(&node->clock, &reading);
    node->metrics.started = node_now(node);
    node->effects = calloc(1, sizeof *node->effects);
    node->refused = calloc(ACTIONS_PER_REQUEST_MAX, sizeof *node->refused);
    const uint32_t spare = node->config->limits.connections + REQUESTS_SPARE;
    node->requests = requests_new(spare);
    const uint32_t fixed_bytes_s = node->config->disk.background_bytes_per_s;
    node->budget = write_budget_new(fixed_bytes_s == CONFIG_AUTO ? 0 : fixed_bytes_s);
    if (node->effects == NULL || node->refused == NULL || node->requests == NULL ||
        node->budget == NULL)
        return STATUS_NO_MEMORY;
    return STATUS_OK;
}

static enum status start(struct node *node, const struct node_settings *settings,
                         int *ret_exit_code)
{
    enum status status = make(node);
    if (status == STATUS_OK)
        status = make_events(node);
    if (status == STATUS_OK)
        status = node_open(node, settings, ret_exit_code);
    /* Loading the data directory precedes the first turn. */
    node->metrics.loop_cpu_us = clock_system_us(CLOCK_THREAD_CPUTIME_ID);
    return status;
}

enum status node_start(struct node **ret_node, const struct node_settings *settings,
                       struct event_base *base, int *ret_exit_code)
{
    CHECK(settings->http != NULL);
    struct node *node = calloc(1, sizeof *node);
    *ret_exit_code = EXIT_FAILURE;
    if (node == NULL)
        return STATUS_NO_MEMORY;
    node->config = settings->config;
    node->base = base;
    arena_init(&node->outgoing);
    arena_init(&node->incoming);
    node->ready = settings->ready;
    node->rejoin = settings->rejoin;
    node->ready_context = settings->context;
    enum status status = inbox_init(&node->inbox);
    if (status != STATUS_OK) {
        free(node);
        return status;
    }
    worker_init(&node->purge.worker);
    status = start(node, settings, ret_exit_code);
    if (status != STATUS_OK) {
        node_close(node);
        return status;
    }
    write_budget_enforce(node->budget, true);
    node_watch_disk_space(node);
    turn_schedule(node);
    arm_ticks(node);
    *ret_node = node;
    return STATUS_OK;
}

void node_stop(struct node *node, void (*fn)(void *context), void *context)
{
    CHECK(fn != NULL);
    write_budget_enforce(node->budget, false);
    node->stopped = fn;
    node->stopped_context = context;
    node->stop_due = node->running;
    turn_schedule(node);
}

void node_close(struct node *node)
{
    if (node == NULL)
        return;
    write_budget_enforce(node->budget, false);
    node_peers_close(node);
    node_purge_close(node);
    disk_space_stop(node->disk_space);
    archive_stop(node->archive);      /* first, or snapshots_close() would wait for it */
    snapshots_close(node->snapshots); /* its thread reports to the inbox, and uses the store */
    const bool archive_ended = archive_close(node->archive);
    store_close(node->store); /* ends the log thread, which reports to the inbox */
    if (archive_ended)
        write_budget_free(node->budget);
    loop_event_free(node->ticks);
    loop_event_free(node->work);
    loop_event_free(node->batch_timer);
    loop_event_free(node->news);
    cluster_free(node->cluster);
    requests_free(node->requests);
    inbox_fini(&node->inbox);
    arena_fini(&node->outgoing);
    arena_fini(&node->incoming);
    free(node->readings.list);
    free(node->held.list);
    free(node->refused);
    free(node->effects);
    free(node);
}

/* --- Requests --------------------------------------------------------------------------------- */

static bool accepts_requests(struct node *node)
{
    return turn_ready(node) && node_may_serve(node);
}

void node_actions(struct node *node, const struct action *actions, uint32_t count,
                  node_results_fn *fn, void *context)
{
    CHECK(count >= 1);
    CHECK(count <= ACTIONS_PER_REQUEST_MAX);
    const uint64_t now_us = clock_monotonic_us();
    const uint64_t request_id =
        accepts_requests(node) ? requests_add_actions(node->requests, now_us, actions, count) : 0;
    if (request_id == 0) {
        for (uint32_t i = 0; i < count; i++)
            node->refused[i] = result_unavailable(&actions[i]);
        metrics_count_results(&node->metrics, node->refused, count);
        fn(context, node->refused, count);
        return;
    }
    requests_call_results(node->requests, request_id, fn, context);
    const struct cluster_event event = {
        .kind = EVENT_ACTIONS,
        .actions = {.request_id = request_id, .list = actions, .count = count},
    };
    turn_step(node, &event);
    turn_gather(node, count, now_us);
}

/* Returns the request id, or 0 after failing it through `fn`. */
static uint64_t expect_answer(struct node *node, bool accepted, node_answer_fn *fn, void *context)
{
    const uint64_t request_id = accepted ? requests_add(node->requests, clock_monotonic_us()) : 0;
    if (request_id == 0) {
        const struct query_reply failure = {.status = STATUS_NOT_LEADER};
        fn(context, &failure);
        return 0;
    }
    requests_call_answer(node->requests, request_id, fn, context);
    return request_id;
}

void node_query(struct node *node, const struct query *query, node_answer_fn *fn, void *context)
{
    struct cluster_event event = {.kind = EVENT_QUERY, .query = *query};
    const bool accepted = query->kind == QUERY_RANGES ? turn_ready(node) : accepts_requests(node);
    event.query.request_id = expect_answer(node, accepted, fn, context);
    if (event.query.request_id == 0)
        return;
    turn_step(node, &event);
    turn_schedule(node);
}

void node_player_command(struct node *node, const struct player_command *command,
                         node_answer_fn *fn, void *context)
{
    const struct cluster_event event = {
        .kind = EVENT_PLAYER_COMMAND,
        .command = {.request_id = expect_answer(node, accepts_requests(node), fn, context),
                    .what = command},
    };
    if (event.command.request_id == 0)
        return;
    turn_step(node, &event);
    turn_schedule(node);
}

void node_correct(struct node *node, const struct correction *correction, node_answer_fn *fn,
                  void *context)
{
    const struct cluster_event event = {
        .kind = EVENT_CORRECT,
        .correct = {.request_id = expect_answer(node, accepts_requests(node), fn, context),
                    .correction = correction},
    };
    if (event.correct.request_id == 0)
        return;
    turn_step(node, &event);
    turn_schedule(node);
}

/* The same for proposals to the system group. */
static uint64_t expect_defined(struct node *node, node_defined_fn *fn, void *context)
{
    const uint64_t request_id =
        accepts_requests(node) ? requests_add(node->requests, clock_monotonic_us()) : 0;
    if (request_id == 0) {
        const struct effect failure = {
            .kind = EFFECT_DEFINED,
            .defined = {.status = STATUS_NOT_LEADER},
        };
        fn(context, &failure);
        return 0;
    }
    requests_call_defined(node->requests, request_id, fn, context);
    return request_id;
}

void node_define(struct node *node, const struct define_command *command, node_defined_fn *fn,
                 void *context)
{
    struct cluster_event event = {.kind = EVENT_DEFINE, .define = *command};
    event.define.request_id = expect_defined(node, fn, context);
    if (event.define.request_id == 0)
        return;
    turn_step(node, &event);
    turn_schedule(node);
}

void node_member_command(struct node *node, const struct member_command *command,
                         node_defined_fn *fn, void *context)
{
    struct cluster_event event = {.kind = EVENT_MEMBER_STATE, .member_state = *command};
    event.member_state.request_id = expect_defined(node, fn, context);
    if (event.member_state.request_id == 0)
        return;
    turn_step(node, &event);
    turn_schedule(node);
}

void node_change_settings(struct node *node, const struct settings_change *change,
                          node_defined_fn *fn, void *context)
{
    const struct cluster_event event = {
        .kind = EVENT_SETTINGS,
        .settings_command = {.request_id = expect_defined(node, fn, context), .change = *change},
    };
    if (event.settings_command.request_id == 0)
        return;
    turn_step(node, &event);
    turn_schedule(node);
}

void node_note_backup(struct node *node, uint64_t epoch, node_defined_fn *fn, void *context)
{
    const struct cluster_event event = {
        .kind = EVENT_BACKED_UP,
        .backed_up = {.request_id = expect_defined(node, fn, context), .epoch = epoch},
    };
    if (event.backed_up.request_id == 0)
        return;
    turn_step(node, &event);
    turn_schedule(node);
}

void node_hunt_command(struct node *node, const struct hunt_command *command, node_defined_fn *fn,
                       void *context)
{
    struct cluster_event event = {.kind = EVENT_HUNT, .hunt_command = *command};
    event.hunt_command.request_id = expect_defined(node, fn, context);
    if (event.hunt_command.request_id == 0)
        return;
    turn_step(node, &event);
    turn_schedule(node);
}

/* Steps an event that has no reply. Returns false if the node is busy. */
static bool try_step(struct node *node, const struct cluster_event *event)
{
    if (!(event->kind == EVENT_LEVEL ? turn_ready(node) : accepts_requests(node)))
        return false;
    turn_step(node, event);
    turn_schedule(node);
    return true;
}

bool node_level_command(struct node *node, const struct level_command *command)
{
    return try_step(node, &(struct cluster_event){.kind = EVENT_LEVEL, .level_command = command});
}

bool node_pull_system(struct node *node, uint64_t from)
{
    return try_step(node, &(struct cluster_event){.kind = EVENT_PULL_SYSTEM, .pull_from = from});
}

bool node_read_index(struct node *node, uint64_t round)
{
    return try_step(node, &(struct cluster_event){.kind = EVENT_READ_INDEX, .round = round});
}

bool node_hold_backup(struct node *node)
{
    return node_await_purge(node, 0);
}

bool node_await_purge(struct node *node, uint64_t epoch)
{
    return try_step(node, &(struct cluster_event){.kind = EVENT_BACKUP, .purge_epoch = epoch});
}

/* --- Reading ---------------------------------------------------------------------------------- */

const struct snapshots *node_snapshot_files(const struct node *node)
{
    return node->snapshots;
}

struct store *node_store(const struct node *node)
{
    return node->store;
}

const struct cluster *node_cluster(const struct node *node)
{
    return node->cluster;
}

const struct config *node_config(const struct node *node)
{
    return node->config;
}

const char *node_peer_address(const struct node *node)
{
    return node->self.peer;
}

struct event_base *node_base(const struct node *node)
{
    return node->base;
}

uint64_t node_id(const struct node *node)
{
    return node->identity.node;
}

uint64_t node_boot(const struct node *node)
{
    return node->identity.boot;
}

struct write_budget *node_write_budget(const struct node *node)
{
    return node->budget;
}

const struct contacts *node_contacts(const struct node *node)
{
    return &node->remembered;
}

struct now node_now(const struct node *node)
{
    struct clock clock = node->clock; /* a copy, so that reading does not advance it */
    struct clock_reading reading;
    clock_read(&clock, &reading);
    return clock_advance(&clock, &reading);
}

uint64_t node_monotonic_us(const struct node *node)
{
    (void)node;
    return clock_monotonic_us();
}

struct metrics *node_metrics(struct node *node)
{
    return &node->metrics;
}

void node_measure_store(const struct node *node, struct store_measures *ret_measures)
{
    store_measure(node->store, ret_measures);
}

struct write_budget_measures node_measure_budget(const struct node *node)
{
    return write_budget_measure(node->budget, clock_monotonic_us());
}

void node_measure_peers(const struct node *node, struct peers_measures *ret_measures)
{
    peers_measure(node->peers, ret_measures);
}

static struct node_load load_at(const struct node *node, uint64_t now_us)
{
    const bool writes = node->submitted != node->durable && now_us > node->submitted_us;
    return (struct node_load){
        .requests = requests_count(node->requests),
        .actions = requests_actions(node->requests),
        .write_backlog = store_backlog(node->store),
        .write_us = writes ? now_us - node->submitted_us : 0,
        .queue_us = node->queue_us,
    };
}

struct node_load node_load(const struct node *node)
{
    return load_at(node, clock_monotonic_us());
}

bool node_admits(struct node *node, uint64_t received_us)
{
    const uint64_t now_us = clock_monotonic_us();
    node->queue_us = now_us > received_us ? now_us - received_us : 0;
    const struct node_load load = load_at(node, now_us);
    if (admission_admits(&node->admission, &load, node->config->limits.waiting_actions))
        return true;
    node->metrics.requests_shed++;
    return false;
}
