/* Webhook sink, following https://www.standardwebhooks.com: each event has a fixed body, an id for
 * deduplication and a signature. delivery.h decides the order, retries and dead-lettering. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <curl/curl.h>

#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/relay/delivery.h"
#include "node/relay/sink.h"
#include "node/relay/position_file.h"
#include "node/relay/stop.h"
#include "node/relay/time_text.h"
#include "node/relay/stall_log.h"
#include "node/relay/webhook_call.h"

#define PAUSE_MAX_MS    60000
#define RETRY_AFTER_MAX 3600
#define WAIT_MS         1000
#define DEAD_FILE       "dead-letter file: "

struct webhook {
    struct sink sink;
    const struct sink_settings *settings;
    struct caller caller;
    struct position_file file;
    struct relay_position position; /* as stored in the state file */
    CURLM *multi;
    struct deliveries deliveries;
    struct webhook_call calls[DELIVERIES_MAX]; /* one per delivery */
    uint32_t unnoted; /* deliveries finished since the position was saved */
    struct stall_log stall_log;
    bool again; /* the dead letters are still to be redelivered */
};

static struct webhook_call *call_of(struct webhook *webhook, const struct delivery *delivery)
{
    return &webhook->calls[delivery - webhook->deliveries.list];
}

static void end_call(struct webhook *webhook, struct webhook_call *call)
{
    if (call->handle != NULL)
        (void)curl_multi_remove_handle(webhook->multi, call->handle);
    call_end(call);
}

/* Aborts all requests in flight. */
static void end_calls(struct webhook *webhook)
{
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        end_call(webhook, &webhook->calls[i]);
        free(webhook->calls[i].body);
        webhook->calls[i].body = NULL;
    }
}

/* --- A delivery ------------------------------------------------------------------------------- */

/* Opens deliveries for the events that may be sent, until the window is full. */
static void open_deliveries(struct webhook *webhook, const struct relay_batch *batch)
{
    uint32_t at;
    const struct delivery *delivery;
    const uint64_t now_ms = clock_monotonic_ms();
    while ((delivery = deliveries_open(&webhook->deliveries, batch, now_ms, &at)) != NULL) {
        const struct relay_event *event = &batch->events[at];
        struct webhook_call *call = call_of(webhook, delivery);
        char when[TIME_TEXT_BYTES];
        time_text(when, event->time_ms);
        free(call->body);
        /* Types and hunt ids need no escaping. The event's members are spliced in after its opening
         * brace. */
        const int length = asprintf(
            &call->body, "{\"type\":\"%s\",\"timestamp\":\"%s\",\"data\":{\"hunt\":\"%s\",%.*s}",
            event->type, when, webhook->settings->hunt, (int)event->bytes - 1, event->text + 1);
        CHECK(length > 0);
    }
}

static enum status put_aside(struct webhook *webhook, struct delivery *delivery, const char *why,
                             struct sink_fault *fault)
{
    const enum status status = position_file_add_dead_letter(&webhook->file, delivery->id, why,
                                                             call_of(webhook, delivery)->body);
    if (status != STATUS_OK) {
        sink_fault_set(fault, DEAD_FILE, strerror(errno));
        return status;
    }
    log_write(LOG_LEVEL_ERROR, "delivery failed: event moved to the dead-letter file",
              LOG_FIELDS(log_text("event", delivery->id), log_text("why", why),
                         log_text("file", webhook->file.dead_path)));
    webhook->sink.put_aside++;
    delivery_close(&webhook->deliveries, delivery);
    return STATUS_OK;
}

/* Returns true for statuses that mean "try later". Any other failure rejects the event itself. */
static bool is_busy(long answer)
{
    return answer == 0 || answer == 408 || answer == 425 || answer == 429 ||
           (answer >= 502 && answer <= 504);
}

/* Schedules a retry with backoff, which Retry-After may extend. */
static void postpone(struct delivery *delivery, curl_off_t after_s)
{
    const uint64_t pause_ms = stall_log_backoff_ms(delivery->failures, PAUSE_MAX_MS);
    const uint64_t after_ms =
        after_s > 0 ? 1000 * (uint64_t)(after_s < RETRY_AFTER_MAX ? after_s : RETRY_AFTER_MAX) : 0;
    delivery->wait_ms = clock_monotonic_ms() + (after_ms > pause_ms ? after_ms : pause_ms);
}

/* Handles a failed attempt. */
static enum status judge_failure(struct webhook *webhook, struct delivery *delivery, bool refused,
                                 const char *why, struct sink_fault *fault)
{
    const bool passed = delivery->passed;
    if (delivery_failed(&webhook->deliveries, delivery, clock_monotonic_ms(), refused))
        return put_aside(webhook, delivery, why, fault);
    if (!delivery->passed)
        stall_log_report(&webhook->stall_log, "waiting for the receiver", why);
    else if (!passed)
        log_write(LOG_LEVEL_WARNING,
                  "the receiver fails this event but accepts others: later events will overtake it",
                  LOG_FIELDS(log_text("event", delivery->id), log_text("why", why)));
    return STATUS_OK;
}

static enum status judge(struct webhook *webhook, struct delivery *delivery, CURLcode code,
                         struct sink_fault *fault)
{
    long answer = 0;
    curl_off_t after_s = 0;
    char why[CURL_ERROR_SIZE];
    struct webhook_call *call = call_of(webhook, delivery);
    (void)curl_easy_getinfo(call->handle, CURLINFO_RESPONSE_CODE, &answer);
    (void)curl_easy_getinfo(call->handle, CURLINFO_RETRY_AFTER, &after_s);
    call_describe(call, code, answer, why);
    end_call(webhook, call);
    if (call_succeeded(code, answer)) {
        delivery_mark_accepted(&webhook->deliveries, delivery);
        stall_log_recovered(&webhook->stall_log, "the receiver is accepting events again");
        return STATUS_OK;
    }
    if (code == CURLE_OK && answer == 410) {
        sink_fault_set(fault, "", "the receiver returned 410 Gone: it wants no more events");
        return STATUS_UNSUPPORTED;
    }
    const enum status status =
        judge_failure(webhook, delivery, code == CURLE_OK && !is_busy(answer), why, fault);
    if (delivery->open)
        postpone(delivery, after_s);
    return status;
}

/* --- All deliveries --------------------------------------------------------------------------- */

static void send_delivery(struct webhook *webhook, struct delivery *delivery, uint64_t now_ms)
{
    struct webhook_call *call = call_of(webhook, delivery);
    call_begin(call, &webhook->caller, delivery->id);
    (void)curl_easy_setopt(call->handle, CURLOPT_PRIVATE, delivery);
    /* The pool may hold more dead connections, and each would cost a timeout. */
    (void)curl_easy_setopt(call->handle, CURLOPT_FRESH_CONNECT, (long)(delivery->failures > 0));
    delivery_send(&webhook->deliveries, delivery, now_ms);
    CHECK(curl_multi_add_handle(webhook->multi, call->handle) == CURLM_OK);
}

/* Sends the deliveries that are due. Returns the time until the next one, at most WAIT_MS. */
static int send_due(struct webhook *webhook)
{
    const uint64_t now_ms = clock_monotonic_ms();
    uint64_t wait_ms = WAIT_MS;
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        struct delivery *delivery = &webhook->deliveries.list[i];
        const uint64_t due_ms = delivery_due_ms(&webhook->deliveries, delivery, now_ms);
        if (due_ms <= now_ms)
            send_delivery(webhook, delivery, now_ms);
        else if (due_ms - now_ms < wait_ms)
            wait_ms = due_ms - now_ms;
    }
    return (int)wait_ms;
}

static enum status handle_responses(struct webhook *webhook, uint32_t *ret_count,
                                    struct sink_fault *fault)
{
    int left;
    enum status status = STATUS_OK;
    const CURLMsg *news;
    *ret_count = 0;
    while (status == STATUS_OK && (news = curl_multi_info_read(webhook->multi, &left)) != NULL) {
        const CURLcode code = news->data.result;
        struct delivery *delivery;
        (void)curl_easy_getinfo(news->easy_handle, CURLINFO_PRIVATE, &delivery);
        status = judge(webhook, delivery, code, fault);
        ++*ret_count;
    }
    return status;
}

/* Saves the position if it has changed. */
static enum status save_position(struct webhook *webhook, const struct relay_batch *batch,
                                 struct sink_fault *fault)
{
    struct relay_position position = webhook->position;
    deliveries_update_position(&webhook->deliveries, batch, &position);
    if (memcmp(&position, &webhook->position, sizeof position) == 0)
        return STATUS_OK;
    const enum status status = position_file_write(&webhook->file, &position);
    if (status != STATUS_OK)
        sink_fault_set(fault, "state file: ", strerror(errno));
    else
        webhook->position = position;
    webhook->unnoted = 0;
    return status;
}

/* Runs until the whole batch has been sent and more events may be fetched. */
static enum status deliver(struct webhook *webhook, const struct relay_batch *batch,
                           struct sink_fault *fault)
{
    enum status status = STATUS_OK;
    while (status == STATUS_OK && !stop_requested()) {
        struct curl_waitfd stop = {.fd = stop_descriptor(), .events = CURL_WAIT_POLLIN};
        uint32_t answers;
        int running;
        open_deliveries(webhook, batch);
        const int wait_ms = send_due(webhook);
        (void)curl_multi_perform(webhook->multi, &running);
        status = handle_responses(webhook, &answers, fault);
        webhook->unnoted += answers;
        if (status == STATUS_OK && webhook->unnoted >= DELIVERIES_MAX)
            status = save_position(webhook, batch, fault);
        if (status != STATUS_OK || answers > 0)
            continue;
        if (deliveries_want_more(&webhook->deliveries, batch, clock_monotonic_ms()))
            return STATUS_OK;
        (void)curl_multi_poll(webhook->multi, &stop, 1, wait_ms, NULL);
    }
    return status == STATUS_OK ? STATUS_IO : status; /* stopping: the outcome is unknown */
}

/* --- The sink --------------------------------------------------------------------------------- */

static enum status seal(const struct webhook *webhook, const char *id, struct sink_fault *fault)
{
    const enum status status = position_file_seal(&webhook->file, id);
    if (status != STATUS_OK)
        sink_fault_set(fault, DEAD_FILE, strerror(errno));
    return status;
}

static enum status put_webhook(struct sink *sink, struct relay_batch *batch,
                               struct sink_fault *fault)
{
    struct webhook *webhook = (struct webhook *)sink;
    /* A `restored` event makes all earlier deliveries obsolete. */
    const bool restored = batch->count > 0 && batch->events[0].range == EVENT_RANGE_NONE;
    if (restored) {
        end_calls(webhook);
        deliveries_begin(&webhook->deliveries, &(struct relay_position){.cursor = ""});
    }
    deliveries_next_batch(&webhook->deliveries);
    enum status status = deliver(webhook, batch, fault);
    if (status == STATUS_OK && restored)
        status = seal(webhook, batch->events[0].id, fault);
    /* Save the position even after a failure, to avoid duplicates. */
    struct sink_fault other;
    const enum status kept = save_position(webhook, batch, status == STATUS_OK ? fault : &other);
    return status == STATUS_OK ? kept : status;
}

/* Redelivers a dead letter, with one attempt only: the operator is watching the result. Live events
 * wait meanwhile, so a receiver that hangs ends the redelivery. */
static enum position_file_delivery send_again(void *context, const char *id, char *body)
{
    const struct webhook *webhook = context;
    struct webhook_call call = {.body = body};
    char why[CURL_ERROR_SIZE];
    long answer = 0;
    const uint64_t hangs_ms = clock_monotonic_ms() + DELIVERY_HANGS_MS;
    call_begin(&call, &webhook->caller, id);
    const CURLcode code =
        stop_requested() ? CURLE_ABORTED_BY_CALLBACK : curl_easy_perform(call.handle);
    (void)curl_easy_getinfo(call.handle, CURLINFO_RESPONSE_CODE, &answer);
    call_describe(&call, code, answer, why);
    call_end(&call);
    const bool accepted = call_succeeded(code, answer);
    log_write(accepted ? LOG_LEVEL_INFO : LOG_LEVEL_ERROR,
              accepted ? "redelivered a dead-lettered event"
                       : "redelivery failed: the event stays in the dead-letter file",
              LOG_FIELDS(log_text("event", id), log_text("why", why)));
    if (accepted)
        return POSITION_FILE_DELIVERED;
    if (clock_monotonic_ms() < hangs_ms)
        return POSITION_FILE_LEFT;
    log_write(LOG_LEVEL_ERROR,
              "the receiver hangs: the remaining events stay in the dead-letter file", NULL);
    return POSITION_FILE_LEFT_ALL;
}

static const char *waits_webhook(const struct sink *sink)
{
    const struct webhook *webhook = (const struct webhook *)sink;
    return deliveries_all_closed(&webhook->deliveries) ? NULL : webhook->position.cursor;
}

static enum status open_webhook(struct sink *sink, struct relay_position *ret_position,
                                struct sink_fault *fault)
{
    struct webhook *webhook = (struct webhook *)sink;
    webhook->position = (struct relay_position){.cursor = ""};
    const enum status status = position_file_read(&webhook->file, &webhook->position);
    if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        sink_fault_set(fault, "state file: ",
                       status == STATUS_IO ? strerror(errno)
                                           : "malformed, or written for another hunt");
        return status;
    }
    if (webhook->again &&
        position_file_redeliver(&webhook->file, send_again, webhook) != STATUS_OK) {
        sink_fault_set(fault, DEAD_FILE, strerror(errno));
        return STATUS_IO;
    }
    webhook->again = false;
    *ret_position = webhook->position;
    webhook->deliveries.attempts = webhook->settings->attempts;
    deliveries_begin(&webhook->deliveries, &webhook->position);
    if (webhook->multi == NULL)
        webhook->multi = curl_multi_init();
    return webhook->multi != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

static void close_webhook(struct sink *sink)
{
    struct webhook *webhook = (struct webhook *)sink;
    end_calls(webhook);
    deliveries_begin(&webhook->deliveries, &webhook->position);
    (void)curl_multi_cleanup(webhook->multi);
    webhook->multi = NULL;
}

struct sink *webhook_sink(const struct sink_settings *settings)
{
    static struct webhook webhook = {.sink = {.name = "the receiver",
                                              .open = open_webhook,
                                              .put = put_webhook,
                                              .waits = waits_webhook,
                                              .close = close_webhook}};
    if (settings->secret == NULL ||
        webhook_secret_parse(&webhook.caller.secret, settings->secret) != STATUS_OK) {
        (void)fputs("cairn-relay: webhooks need a signing secret in --secret-file or "
                    "CAIRN_RELAY_SECRET: whsec_ followed "
                    "by 24 to 64 bytes in base64; create one with `echo whsec_$(head -c 32 "
                    "/dev/urandom | base64)`\n",
                    stderr);
        return NULL;
    }
    if (settings->state_file == NULL) {
        (void)fputs("cairn-relay: webhooks need --state FILE to store the cursor\n", stderr);
        return NULL;
    }
    const enum status status =
        position_file_open(&webhook.file, settings->state_file, settings->hunt);
    if (status != STATUS_OK) {
        (void)fprintf(stderr, "cairn-relay: %s: %s\n", settings->state_file,
                      status == STATUS_CONFLICT ? "locked by another relay" : strerror(errno));
        return NULL;
    }
    webhook.settings = settings;
    webhook.again = settings->again;
    webhook.caller.to = settings->to;
    webhook.caller.ca_file = settings->ca_file;
    return &webhook.sink;
}
