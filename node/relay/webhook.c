/* Events become webhooks as https://www.standardwebhooks.com has them: a body that stays the same,
 * an id by which a receiver knows what comes twice, and a signature. Which of them travel, and what
 * becomes of those that he does not take, is decided in delivery.h. */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <curl/curl.h>

#include "cluster/base/check.h"
#include "node/base/log.h"
#include "node/relay/delivery.h"
#include "node/relay/sink.h"
#include "node/relay/place_file.h"
#include "node/relay/stop.h"
#include "node/relay/time_text.h"
#include "node/relay/stall_log.h"
#include "node/relay/webhook_call.h"

#define PAUSE_MAX_MS    60000
#define RETRY_AFTER_MAX 3600
#define WAIT_MS         1000
#define DEAD_FILE       "the file of what was put aside: "

struct webhook {
    struct sink sink;
    const struct sink_settings *settings;
    struct caller caller;
    struct place_file file;
    struct relay_position place; /* as it stands there */
    CURLM *multi;
    struct deliveries deliveries;
    struct webhook_call calls[DELIVERIES_MAX]; /* of each */
    uint32_t unnoted; /* deliveries that are over since the place was written */
    struct stall_log stall_log;
    bool again; /* what was put aside is to be sent once more */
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

/* Nothing travels any more. */
static void end_calls(struct webhook *webhook)
{
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        end_call(webhook, &webhook->calls[i]);
        free(webhook->calls[i].body);
        webhook->calls[i].body = NULL;
    }
}

/* --- A delivery ------------------------------------------------------------------------------- */

/* Begins with the events that may travel, as far as there is room. */
static void open_deliveries(struct webhook *webhook, const struct relay_batch *batch)
{
    uint32_t at;
    const struct delivery *delivery;
    const uint64_t now_ms = stall_log_now_ms();
    while ((delivery = deliveries_open(&webhook->deliveries, batch, now_ms, &at)) != NULL) {
        const struct relay_event *event = &batch->events[at];
        struct webhook_call *call = call_of(webhook, delivery);
        char when[TIME_TEXT_BYTES];
        time_text(when, event->time_ms);
        free(call->body);
        /* Types and hunts need no escapes; behind the event's first brace its members follow. */
        const int length = asprintf(
            &call->body, "{\"type\":\"%s\",\"timestamp\":\"%s\",\"data\":{\"hunt\":\"%s\",%.*s}",
            event->type, when, webhook->settings->hunt, (int)event->bytes - 1, event->text + 1);
        CHECK(length > 0);
    }
}

static enum status put_aside(struct webhook *webhook, struct delivery *delivery, const char *why,
                             struct sink_fault *fault)
{
    const enum status status =
        place_file_bury(&webhook->file, delivery->id, why, call_of(webhook, delivery)->body);
    if (status != STATUS_OK) {
        sink_fault_set(fault, DEAD_FILE, strerror(errno));
        return status;
    }
    log_write(LOG_LEVEL_ERROR, "the receiver did not take an event: it is put aside",
              LOG_FIELDS(log_text("event", delivery->id), log_text("why", why),
                         log_text("file", webhook->file.dead_path)));
    webhook->sink.put_aside++;
    delivery_over(&webhook->deliveries, delivery);
    return STATUS_OK;
}

/* He may take it later. Of others it is the event that they do not want. */
static bool is_busy(long answer)
{
    return answer == 0 || answer == 408 || answer == 425 || answer == 429 ||
           (answer >= 502 && answer <= 504);
}

/* Has it tried again after a pause, which a receiver may make longer. */
static void postpone(struct delivery *delivery, curl_off_t after_s)
{
    const uint64_t pause_ms = stall_log_backoff_ms(delivery->failures, PAUSE_MAX_MS);
    const uint64_t after_ms =
        after_s > 0 ? 1000 * (uint64_t)(after_s < RETRY_AFTER_MAX ? after_s : RETRY_AFTER_MAX) : 0;
    delivery->wait_ms = stall_log_now_ms() + (after_ms > pause_ms ? after_ms : pause_ms);
}

/* It was not taken. */
static enum status judge_failure(struct webhook *webhook, struct delivery *delivery, bool refused,
                                 const char *why, struct sink_fault *fault)
{
    const bool passed = delivery->passed;
    if (delivery_failed(&webhook->deliveries, delivery, stall_log_now_ms(), refused))
        return put_aside(webhook, delivery, why, fault);
    if (!delivery->passed)
        stall_log_report(&webhook->stall_log, "waiting for the receiver", why);
    else if (!passed)
        log_write(LOG_LEVEL_WARNING,
                  "the receiver takes other events, and not this one: they pass it",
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
    if (call_is_taken(code, answer)) {
        delivery_taken(&webhook->deliveries, delivery);
        stall_log_recovered(&webhook->stall_log, "the receiver takes events again");
        return STATUS_OK;
    }
    if (code == CURLE_OK && answer == 410) {
        sink_fault_set(fault, "", "the receiver says 410 Gone: it wants no events any more");
        return STATUS_UNSUPPORTED;
    }
    const enum status status =
        judge_failure(webhook, delivery, code == CURLE_OK && !is_busy(answer), why, fault);
    if (delivery->open)
        postpone(delivery, after_s);
    return status;
}

/* --- All of them ------------------------------------------------------------------------------ */

static void send_delivery(struct webhook *webhook, struct delivery *delivery, uint64_t now_ms)
{
    struct webhook_call *call = call_of(webhook, delivery);
    call_begin(call, &webhook->caller, delivery->id);
    (void)curl_easy_setopt(call->handle, CURLOPT_PRIVATE, delivery);
    delivery_send(&webhook->deliveries, delivery, now_ms);
    CHECK(curl_multi_add_handle(webhook->multi, call->handle) == CURLM_OK);
}

/* Sends what is due; returns how long the next one has to wait, at most WAIT_MS. */
static int send_due(struct webhook *webhook)
{
    const uint64_t now_ms = stall_log_now_ms();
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

static enum status take_answers(struct webhook *webhook, uint32_t *ret_count,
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

/* Writes down how far it has come, if that has changed. */
static enum status keep_place(struct webhook *webhook, const struct relay_batch *batch,
                              struct sink_fault *fault)
{
    struct relay_position place = webhook->place;
    deliveries_place(&webhook->deliveries, batch, &place);
    if (memcmp(&place, &webhook->place, sizeof place) == 0)
        return STATUS_OK;
    const enum status status = place_file_write(&webhook->file, &place);
    if (status != STATUS_OK)
        sink_fault_set(fault, "the file of --state: ", strerror(errno));
    else
        webhook->place = place;
    webhook->unnoted = 0;
    return status;
}

/* Until all of the batch have been sent, and it may go on with others. */
static enum status deliver(struct webhook *webhook, const struct relay_batch *batch,
                           struct sink_fault *fault)
{
    enum status status = STATUS_OK;
    while (status == STATUS_OK && !stop_asked()) {
        struct curl_waitfd stop = {.fd = stop_descriptor(), .events = CURL_WAIT_POLLIN};
        uint32_t answers;
        int running;
        open_deliveries(webhook, batch);
        const int wait_ms = send_due(webhook);
        (void)curl_multi_perform(webhook->multi, &running);
        status = take_answers(webhook, &answers, fault);
        webhook->unnoted += answers;
        if (status == STATUS_OK && webhook->unnoted >= DELIVERIES_MAX)
            status = keep_place(webhook, batch, fault);
        if (status != STATUS_OK || answers > 0)
            continue;
        if (deliveries_want_more(&webhook->deliveries, batch, stall_log_now_ms()))
            return STATUS_OK;
        (void)curl_multi_poll(webhook->multi, &stop, 1, wait_ms, NULL);
    }
    return status == STATUS_OK ? STATUS_IO : status; /* it is to end: who knows what has arrived */
}

/* --- The outlet ------------------------------------------------------------------------------- */

static enum status seal(const struct webhook *webhook, const char *id, struct sink_fault *fault)
{
    const enum status status = place_file_seal(&webhook->file, id);
    if (status != STATUS_OK)
        sink_fault_set(fault, DEAD_FILE, strerror(errno));
    return status;
}

static enum status put_webhook(struct sink *sink, struct relay_batch *batch,
                               struct sink_fault *fault)
{
    struct webhook *webhook = (struct webhook *)sink;
    /* Whatever came before is to be forgotten when the cluster was restored. */
    const bool restored = batch->count > 0 && batch->events[0].range == EVENT_RANGE_NONE;
    if (restored) {
        end_calls(webhook);
        deliveries_begin(&webhook->deliveries, &(struct relay_position){.cursor = ""});
    }
    deliveries_turn(&webhook->deliveries);
    enum status status = deliver(webhook, batch, fault);
    if (status == STATUS_OK && restored)
        status = seal(webhook, batch->events[0].id, fault);
    /* Whatever has failed: what has arrived need not come again. */
    struct sink_fault other;
    const enum status kept = keep_place(webhook, batch, status == STATUS_OK ? fault : &other);
    return status == STATUS_OK ? kept : status;
}

/* Once more, and no more: whoever wants that looks at what comes of it. The hunt's events wait
 * meanwhile, so a receiver who hangs is not asked again. */
static enum place_file_taken send_again(void *context, const char *id, char *body)
{
    const struct webhook *webhook = context;
    struct webhook_call call = {.body = body};
    char why[CURL_ERROR_SIZE];
    long answer = 0;
    const uint64_t hangs_ms = stall_log_now_ms() + DELIVERY_HANGS_MS;
    call_begin(&call, &webhook->caller, id);
    const CURLcode code = stop_asked() ? CURLE_ABORTED_BY_CALLBACK : curl_easy_perform(call.handle);
    (void)curl_easy_getinfo(call.handle, CURLINFO_RESPONSE_CODE, &answer);
    call_describe(&call, code, answer, why);
    call_end(&call);
    const bool taken = call_is_taken(code, answer);
    log_write(taken ? LOG_LEVEL_INFO : LOG_LEVEL_ERROR,
              taken ? "the receiver took an event that was put aside"
                    : "the receiver did not take an event again: it stays put aside",
              LOG_FIELDS(log_text("event", id), log_text("why", why)));
    if (taken)
        return PLACE_FILE_TAKEN;
    if (stall_log_now_ms() < hangs_ms)
        return PLACE_FILE_LEFT;
    log_write(LOG_LEVEL_ERROR, "the receiver hangs: the others stay put aside, too", NULL);
    return PLACE_FILE_LEFT_ALL;
}

static const char *waits_webhook(const struct sink *sink)
{
    const struct webhook *webhook = (const struct webhook *)sink;
    return deliveries_all_over(&webhook->deliveries) ? NULL : webhook->place.cursor;
}

static enum status open_webhook(struct sink *sink, struct relay_position *ret_place,
                                struct sink_fault *fault)
{
    struct webhook *webhook = (struct webhook *)sink;
    webhook->place = (struct relay_position){.cursor = ""};
    const enum status status = place_file_read(&webhook->file, &webhook->place);
    if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        sink_fault_set(fault, "the file of --state: ",
                       status == STATUS_IO ? strerror(errno)
                                           : "does not say where this hunt goes on");
        return status;
    }
    if (webhook->again && place_file_raise(&webhook->file, send_again, webhook) != STATUS_OK) {
        sink_fault_set(fault, DEAD_FILE, strerror(errno));
        return STATUS_IO;
    }
    webhook->again = false;
    *ret_place = webhook->place;
    webhook->deliveries.attempts = webhook->settings->attempts;
    deliveries_begin(&webhook->deliveries, &webhook->place);
    if (webhook->multi == NULL)
        webhook->multi = curl_multi_init();
    return webhook->multi != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

static void close_webhook(struct sink *sink)
{
    struct webhook *webhook = (struct webhook *)sink;
    end_calls(webhook);
    deliveries_begin(&webhook->deliveries, &webhook->place);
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
        (void)fputs(
            "cairn-relay: webhooks are signed with the secret in --secret-file: whsec_ and 24 "
            "to 64 bytes as base64, as `echo whsec_$(head -c 32 /dev/urandom | base64)` "
            "makes one\n",
            stderr);
        return NULL;
    }
    if (settings->state_file == NULL) {
        (void)fputs("cairn-relay: --state FILE is missing: webhooks go on from there\n", stderr);
        return NULL;
    }
    const enum status status = place_file_open(&webhook.file, settings->state_file, settings->hunt);
    if (status != STATUS_OK) {
        (void)fprintf(stderr, "cairn-relay: %s: %s\n", settings->state_file,
                      status == STATUS_CONFLICT ? "another relay has it" : strerror(errno));
        return NULL;
    }
    webhook.settings = settings;
    webhook.again = settings->again;
    webhook.caller.to = settings->to;
    webhook.caller.ca_file = settings->ca_file;
    return &webhook.sink;
}
