/* Turns. Events are stepped as they arrive. Their writes accumulate in the store's current turn,
 * which is submitted when nothing more is due; the log thread writes and fsyncs it while the next
 * turn is stepped. The core batches actions until the end of the event loop's round, so that
 * requests which arrived together share one entry, unless the round is long (GATHER_US). Actions
 * for other nodes are then forwarded, and those for ranges led here are proposed, subject to pacing
 * (pace.h). All of a round's messages to one peer are sent as one. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "node/base/log_writer.h"
#include "node/base/loop.h"
#include "node/base/vitals.h"
#include "node/turn/node_parts.h"

/* Time slice for stepping, after which the event loop's other work gets to run. */
#define RUN_US UINT64_C(5000)

/* Approximate limit on batching within a round. It is the duration of a write, so that CPU and disk
 * work overlap when a round is longer. */
#define GATHER_US UINT64_C(500)

/* Number of entries passed to the store per call. */
#define PORTION 64

void node_die(int exit_code, const char *message, const struct log_field *fields)
{
    log_write(LOG_LEVEL_ERROR, message, fields);
    log_writer_flush();
    _exit(exit_code);
}

static struct now read_now(struct node *node)
{
    struct clock_reading reading;
    clock_read(&node->clock, &reading);
    return clock_advance(&node->clock, &reading);
}

/* --- Effects ---------------------------------------------------------------------------------- */

static void append(struct node *node, const struct effect *effect)
{
    struct store_entry portion[PORTION];
    for (uint32_t from = 0; from < effect->append.count; from += PORTION) {
        const uint32_t left = effect->append.count - from;
        const uint32_t count = left < PORTION ? left : PORTION;
        for (uint32_t i = 0; i < count; i++) {
            const struct log_entry *entry = &effect->append.entries[from + i];
            portion[i] = (struct store_entry){
                .term = entry->term,
                .type = (uint8_t)entry->type,
                .data = entry->data,
                .bytes = entry->bytes,
            };
        }
        store_append(node->store, effect->group, effect->append.first + from, portion, count);
    }
}

static void request_log(struct log_readings *readings, const struct effect *effect)
{
    struct log_reading *list =
        array_reserve(readings->list, sizeof *list, readings->count, &readings->capacity, 16);
    if (list == NULL)
        node_die(EXIT_FAILURE, "out of memory", NULL);
    readings->list = list;
    readings->list[readings->count++] = (struct log_reading){
        .group = effect->group,
        .first = effect->read_log.first,
        .last = effect->read_log.last,
        .bytes_max = effect->read_log.bytes_max,
    };
}

static void note(const struct effect *effect)
{
    static const enum log_level levels[] = {
        [NOTE_DEBUG] = LOG_LEVEL_DEBUG,
        [NOTE_INFO] = LOG_LEVEL_INFO,
        [NOTE_WARNING] = LOG_LEVEL_WARNING,
        [NOTE_ERROR] = LOG_LEVEL_ERROR,
    };
    log_write(levels[effect->note.level], effect->note.text, NULL);
}

static void count_epoch(struct node *node, const struct global_board *board)
{
    const struct settings *settings = system_state_settings(cluster_system(node->cluster));
    if (!board->complete || settings == NULL)
        return;
    const struct now now = read_now(node);
    const uint64_t end_us = hlc_us(epoch_start(board->through + 1, settings->epoch_ms));
    metrics_count_epoch(&node->metrics, &now, end_us);
}

static void mark_directory(struct node *node, uint32_t level)
{
    const enum status status = store_put_level(node->store, level);
    if (status != STATUS_OK)
        node_die(EXIT_DISK, "cannot mark the data directory with the cluster's level",
                 LOG_FIELDS(log_text("status", status_name(status)),
                            log_text("data", node->config->node.data)));
    node->wrote = true;
}

static void execute_on_peers(struct node *node, const struct effect *effect)
{
    switch (effect->kind) {
    case EFFECT_SEND:
        node_peers_send(node, effect);
        return;
    case EFFECT_DIAL:
        node_peers_dial(node, effect);
        return;
    case EFFECT_HANG_UP:
        node_peers_hang_up(node, effect->hang_up.node);
        return;
    case EFFECT_PROBE:
        peers_probe(node->peers, effect->probe.node, effect->probe.boot, effect->probe.redial);
        return;
    default:
        UNREACHABLE();
    }
}

static void execute_on_store(struct node *node, const struct effect *effect)
{
    switch (effect->kind) {
    case EFFECT_HARD_STATE:
        store_hard_state(node->store, effect->group, effect->hard_state.term,
                         effect->hard_state.vote, effect->hard_state.replica);
        node->wrote = true;
        return;
    case EFFECT_APPEND:
        append(node, effect);
        node->wrote = true;
        return;
    case EFFECT_TRUNCATE:
        store_truncate(node->store, effect->group, effect->truncate.from);
        node->wrote = true;
        return;
    case EFFECT_MARK:
        mark_directory(node, effect->mark.level);
        return;
    case EFFECT_REMEMBER:
        identity_remember(node->store, effect);
        node->wrote |= !effect->remember.deferred;
        return;
    default:
        UNREACHABLE();
    }
}

static void execute(struct node *node, const struct effect *effect)
{
    switch (effect->kind) {
    case EFFECT_SEND:
    case EFFECT_DIAL:
    case EFFECT_HANG_UP:
    case EFFECT_PROBE:
        execute_on_peers(node, effect);
        return;
    case EFFECT_HARD_STATE:
    case EFFECT_APPEND:
    case EFFECT_TRUNCATE:
    case EFFECT_MARK:
    case EFFECT_REMEMBER:
        execute_on_store(node, effect);
        return;
    case EFFECT_READ_LOG:
        request_log(&node->readings, effect);
        return;
    case EFFECT_REPLY:
        for (uint32_t i = 0; i < effect->reply.count; i++)
            requests_result(node->requests, &effect->reply.replies[i]);
        return;
    case EFFECT_DEFINED:
        requests_defined(node->requests, effect);
        return;
    case EFFECT_QUERIED:
        requests_answer(node->requests, effect->queried.request_id, effect->queried.reply);
        return;
    case EFFECT_PUBLISH:
        count_epoch(node, effect->publish.board);
        global_board_release(effect->publish.board); /* readers use the core's reference */
        return;
    case EFFECT_SNAPSHOT_BEGIN:
    case EFFECT_SNAPSHOT_CHUNK:
    case EFFECT_SNAPSHOT_COMMIT:
    case EFFECT_SNAPSHOT_ABORT:
    case EFFECT_COMPACT:
    case EFFECT_DROP:
        node_snapshots_effect(node, effect);
        return;
    case EFFECT_NOTE:
        note(effect);
        return;
    case EFFECT_FOUND:
        node->found_due = true;
        return;
    case EFFECT_REFUSE:
        node_refuse(node, effect->refuse.cluster);
    }
    UNREACHABLE();
}

/* --- Steps and turns -------------------------------------------------------------------------- */

/* RocksDB accepts no more writes after it has failed to open a file, but the disk is sound. */
[[noreturn]] static void die_of_descriptors(void)
{
    struct vitals vitals;
    vitals_read(&vitals);
    node_die(EXIT_RESTART, "out of file descriptors; the outcome of unanswered requests is unknown",
             LOG_FIELDS(log_number("limit", vitals.descriptors_max)));
}

/* The error arrives with the write's completion, or from the next submission if that is earlier. */
[[noreturn]] static void die_of_refused_write(const struct node *node, enum status status)
{
    if (store_lacked_descriptors(node->store))
        die_of_descriptors();
    node_die(EXIT_DISK, "the disk refused a write; the outcome of unanswered requests is unknown",
             LOG_FIELDS(log_text("status", status_name(status)),
                        log_text("data", node->config->node.data)));
}

/* If the store's queue is full, the turn is kept and the core is paused until there is space. */
static void submit(struct node *node)
{
    const enum status status = store_submit(node->store, node->unsubmitted);
    if (status == STATUS_FULL)
        return;
    if (status == STATUS_TOO_LARGE)
        node_die(EXIT_DISK, "a turn exceeded the log store's size limit", NULL);
    if (status != STATUS_OK)
        die_of_refused_write(node, status);
    if (node->submitted == node->durable)
        node->submitted_us = clock_monotonic_us();
    node->submitted = node->unsubmitted;
    node->unsubmitted = 0;
}

static void end_turn(struct node *node)
{
    if (!node->open)
        return;
    if (node->wrote)
        node->unsubmitted = cluster_write_seq(node->cluster);
    node->open = false;
    node->wrote = false;
    cluster_turn_end(node->cluster);
    if (node->unsubmitted != 0)
        submit(node);
}

/* Once the node has joined, stores the cluster's id with the turn's writes. */
static void watch_joining(struct node *node)
{
    const struct settings *settings = system_state_settings(cluster_system(node->cluster));
    if (cluster_follows_system(node->cluster))
        node->contacts_us = clock_monotonic_us(); /* a dead contact stalls nothing now */
    if (settings == NULL || cluster_needs_contacts(node->cluster))
        return;
    if (node->identity.cluster == 0) {
        identity_put_cluster(node->store, settings->cluster_id);
        node->identity.cluster = settings->cluster_id;
        node->wrote = true;
    }
    node_peers_joined(node);
}

/* Only members store contacts. A new node uses its configuration, and a rejoining one has them from
 * its previous directory (node_open.c). */
static void remember_contacts(struct node *node)
{
    if (node->identity.cluster == 0)
        return;
    contacts_put(&node->remembered, node->store);
    node->wrote = true;
}

void turn_deliver(struct node *node)
{
    CHECK(!node->calling);
    if (!requests_due(node->requests))
        return;
    node->calling = true;
    requests_deliver(node->requests, clock_monotonic_us(), &node->metrics);
    node->calling = false;
}

void turn_step(struct node *node, const struct cluster_event *event)
{
    CHECK(!node->calling);
    CHECK(node->running);
    CHECK(node->unsubmitted == 0);
    CHECK(!node->more || event->kind == EVENT_CONTINUE);
    const struct now now = read_now(node);
    node->open = true;
    const enum status status = cluster_step(node->cluster, &now, event, node->effects);
    if (status != STATUS_OK)
        node_die(status == STATUS_NO_MEMORY ? EXIT_FAILURE : EXIT_DISK,
                 status == STATUS_NO_MEMORY ? "out of memory" : "the stored log is invalid",
                 LOG_FIELDS(log_text("status", status_name(status))));
    if (event->kind == EVENT_PERSISTED || event->kind == EVENT_CONTINUE)
        histogram_add(&node->metrics.apply, clock_monotonic_us() - now.monotonic_us, 1);
    node_peers_follow(node);
    for (uint32_t i = 0; i < node->effects->count; i++) {
        execute(node, &node->effects->list[i]);
        if (event->kind == EVENT_MESSAGE && node->effects->list[i].kind == EFFECT_APPEND)
            pace_appended(&node->pace, now.monotonic_us);
    }
    node->more = node->effects->more;
    if (node->seeds != NULL)
        watch_joining(node);
    if (identity_put_settings(&node->identity, node->store, cluster_settings(node->cluster)))
        node->wrote = true;
    if (node->remembered.changed)
        remember_contacts(node);
    turn_deliver(node);
    if (node->more)
        end_turn(node);
}

/* Continues work that overflowed the effect list, until `until_us`. Returns true if the core can
 * accept a new event. */
static bool continue_steps(struct node *node, uint64_t until_us)
{
    const struct cluster_event event = {.kind = EVENT_CONTINUE};
    while (node->more && node->unsubmitted == 0 && clock_monotonic_us() < until_us)
        turn_step(node, &event);
    return !node->more && node->unsubmitted == 0;
}

/* Returns true if no write is in progress or queued. */
static bool disk_idle(const struct node *node)
{
    return node->submitted == node->durable && node->unsubmitted == 0;
}

bool turn_ready(struct node *node)
{
    if (!node->running)
        return false;
    return continue_steps(node, node->more ? clock_monotonic_us() + RUN_US : 0);
}

/* Executes the oldest EFFECT_READ_LOG. Entries that were truncated in the meantime are left out of
 * the resulting event. */
static void step_reading(struct node *node)
{
    const struct log_reading reading = node->readings.list[0];
    node->readings.count--;
    for (uint32_t i = 0; i < node->readings.count; i++)
        node->readings.list[i] = node->readings.list[i + 1];

    struct store_error error;
    struct store_entries read = {.count = 0};
    const struct store_span span = {
        .group = reading.group,
        .first_index = reading.first,
        .bytes_max = reading.bytes_max,
    };
    const enum status status = store_read(node->store, &span, &read, &error);
    if (status == STATUS_IO && strstr(error.text, strerror(EMFILE)) != NULL)
        die_of_descriptors();
    if (status != STATUS_OK && status != STATUS_NOT_FOUND)
        node_die(status == STATUS_NO_MEMORY ? EXIT_FAILURE : EXIT_DISK, "cannot read the log",
                 LOG_FIELDS(log_number("group", reading.group), log_text("why", error.text)));
    const uint64_t wanted = reading.last - reading.first + 1;
    const uint32_t count = read.count < wanted ? (uint32_t)read.count : (uint32_t)wanted;
    struct log_entry *entries = calloc(count > 0 ? count : 1, sizeof *entries);
    if (entries == NULL)
        node_die(EXIT_FAILURE, "out of memory", NULL);
    for (uint32_t i = 0; i < count; i++) {
        entries[i] = (struct log_entry){
            .term = read.entries[i].term,
            .type = (enum entry_type)read.entries[i].type,
            .data = read.entries[i].data,
            .bytes = (uint32_t)read.entries[i].bytes,
        };
    }
    const struct cluster_event event = {
        .kind = EVENT_LOG_READ,
        .log_read = {reading.group, reading.first, entries, count},
    };
    turn_step(node, &event);
    free(entries);
    store_entries_free(&read);
}

static struct pace_plan plan_batch(const struct node *node, uint64_t now_us)
{
    const struct pace_load load = {
        .alone = system_state_members(cluster_system(node->cluster)) <= 1,
        .disk_idle = disk_idle(node),
        .in_flight = cluster_in_flight(node->cluster),
    };
    return pace_plan(&node->pace, &load, now_us);
}

/* A timer that is due earlier is left alone, since each request postpones the plan. */
static void flush_later(struct node *node, uint64_t at_us, uint64_t now_us)
{
    if (at_us == PACE_DISK || (node->batch_at_us > now_us && node->batch_at_us <= at_us))
        return;
    node->batch_at_us = at_us;
    loop_timer_at(node->batch_timer, at_us);
}

/* Forwards actions for other leaders, then proposes the local batch and submits it at once, so that
 * the disk works while the previous write is applied and answered. If they must wait, a timer or
 * the next write completion retries. */
static bool step_flush(struct node *node)
{
    if (!node->flush_due)
        return false;
    const uint64_t now_us = clock_monotonic_us();
    const struct pace_plan plan = plan_batch(node, now_us);
    const bool forwards = cluster_must_forward(node->cluster);
    if (forwards && plan.forward_us <= now_us) {
        pace_forwarded(&node->pace, now_us);
        turn_step(node, &(struct cluster_event){.kind = EVENT_FORWARD});
        return true;
    }
    node->flush_due = false;
    node->gathers = false;
    if (!cluster_gathered(node->cluster))
        return false;
    if (plan.propose_us > now_us) {
        flush_later(node, forwards ? plan.forward_us : plan.propose_us, now_us);
        return false;
    }
    const uint32_t before = cluster_in_flight(node->cluster);
    turn_step(node, &(struct cluster_event){.kind = EVENT_FLUSH});
    pace_proposed(&node->pace, cluster_in_flight(node->cluster) - before, now_us);
    if (plan.share_us > 0)
        store_delay(node->store, now_us + plan.share_us);
    end_turn(node);
    return true;
}

/* Steps one due event. Returns false if there is none. */
static bool step_due(struct node *node)
{
    struct cluster_event event = {.kind = EVENT_TICK};
    if (node->found_due) {
        node_bootstrap(node);
        return true;
    }
    if (step_flush(node) || (node->tick_due && node_peers_seek(node)))
        return true;
    if (node->persisted_due) {
        node->persisted_due = false;
        event.kind = EVENT_PERSISTED;
        event.write_seq = node->durable;
        event.write = identity_last_write(node->store);
    } else if (node->tick_due) {
        node->tick_due = false;
    } else if (node_snapshots_event(node, &event)) {
        /* `event` has been filled in. */
    } else if (node->stop_due) {
        node->stop_due = false;
        event.kind = EVENT_STOP;
    } else if (node->readings.count > 0) {
        step_reading(node);
        return true;
    } else {
        return false;
    }
    turn_step(node, &event);
    return true;
}

void turn_gather(struct node *node, uint32_t actions, uint64_t now_us)
{
    pace_request(&node->pace, actions, requests_count(node->requests), now_us);
    turn_schedule(node);
    if (!node->gathers) {
        node->gathers = true;
        node->batching_since_us = now_us;
    } else if (now_us - node->batching_since_us >= GATHER_US) {
        loop_timer_now(node->batch_timer);
    }
}

void turn_schedule(struct node *node)
{
    if (node->work_scheduled)
        return;
    node->work_scheduled = true;
    loop_timer_now(node->work);
}

void turn_run(struct node *node)
{
    if (!node->running)
        return;
    const uint64_t until_us = clock_monotonic_us() + RUN_US;
    bool due = true;
    while (due && continue_steps(node, until_us)) {
        due = step_due(node);
        if (clock_monotonic_us() >= until_us)
            break;
    }
    end_turn(node);
    node_peers_flush(node);
    /* A turn that waits for the disk resumes when a write completes. */
    if (due && node->unsubmitted == 0)
        turn_schedule(node);
}

void turn_drain_inbox(struct node *node)
{
    struct inbox_updates news;
    if (!inbox_drain(&node->inbox, &news))
        return;
    if (news.status != STATUS_OK)
        die_of_refused_write(node, news.status);
    if (news.write_seq > node->durable) {
        node->durable = news.write_seq;
        node->persisted_due = true;
        const uint64_t sync_us = clock_monotonic_us() - node->submitted_us;
        node->submitted_us += sync_us;
        histogram_add(&node->metrics.sync, sync_us, 1);
        node_snapshots_durable(node);
    }
    node_snapshots_handle(node, &news);
    node->flush_due = true;
    if (node->unsubmitted != 0)
        submit(node);
}
