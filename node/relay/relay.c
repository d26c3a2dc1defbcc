#include "node/relay/relay.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cluster/base/hlc.h"
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/relay/stop.h"
#include "node/relay/time_text.h"
#include "node/relay/stall_log.h"

#define PAUSE_MAX_MS 10000
#define STEADY_MS    10000 /* an idle sink that stays open this long has recovered */
#define STATUS_MS    60000

struct relay {
    const struct relay_settings *settings;
    struct sink *sink;
    struct relay_feed *feed;
    struct stall_log stall_log;
    uint64_t events;    /* relayed since the start */
    uint64_t status_ms; /* when the next status line is due */
    struct relay_position position;
    char begin[CURSOR_BYTES];       /* initial cursor if the sink has none */
    struct relay_batch batch, none; /* none: an empty batch, to store only a cursor */
    char restart[CURSOR_BYTES];     /* where to resume after a restore */
};

static const char *find_waiting(const struct relay *relay)
{
    return relay->sink->waits != NULL ? relay->sink->waits(relay->sink) : NULL;
}

/* Logs the progress: every event before `complete_until` has been delivered. In an idle hunt the
 * lag is about one epoch. */
static void log_status(struct relay *relay, const char *what)
{
    char until[TIME_TEXT_BYTES];
    const char *waits = find_waiting(relay);
    const uint64_t stamp_ms =
        hlc_us(cursor_stamp(waits != NULL ? waits : relay->position.cursor)) / 1000;
    const uint64_t put_aside = relay->sink->put_aside;
    const uint64_t now_ms = (uint64_t)time(NULL) * 1000;
    time_text(until, stamp_ms);
    log_write(LOG_LEVEL_INFO, what,
              LOG_FIELDS(
                  log_text("hunt", relay->settings->feed.hunt), log_number("events", relay->events),
                  log_text("complete_until", stamp_ms > 0 ? until : "nothing yet"),
                  log_number("behind_s",
                             stamp_ms > 0 && now_ms > stamp_ms ? (now_ms - stamp_ms) / 1000 : 0),
                  log_number(put_aside > 0 ? "put_aside" : NULL, put_aside)));
    relay->status_ms = clock_monotonic_ms() + STATUS_MS;
}

/* Logs a sink failure, closes the sink and backs off. Returns false if the failure is permanent. */
static bool wait_for_sink(struct relay *relay, enum status status, const char *why)
{
    char what[64];
    relay->sink->close(relay->sink);
    if (stop_requested())
        return true;
    (void)snprintf(what, sizeof what, "waiting for %s", relay->sink->name);
    if (status == STATUS_UNSUPPORTED) {
        log_write(LOG_LEVEL_ERROR, "relay stopped: unrecoverable error",
                  LOG_FIELDS(log_text("why", why)));
        return false;
    }
    if (status == STATUS_CONFLICT)
        why = "another relay is writing this hunt's events to the same sink";
    stall_log_report(&relay->stall_log, what, why[0] != '\0' ? why : status_name(status));
    stop_wait(stall_log_backoff_ms(relay->stall_log.times, PAUSE_MAX_MS));
    return true;
}

/* Rewinds after a restore. Events after the cursor may not exist in the new cluster, so they are
 * discarded and the feed is read again from there. */
static enum status rewind_after_restore(struct relay *relay, struct sink_fault *fault)
{
    const char *cursor = relay->restart;
    char text[256];
    stop_wait(STALL_LOG_BACKOFF_MIN_MS); /* avoids a busy loop if this repeats */
    log_write(LOG_LEVEL_WARNING,
              relay->sink->drop != NULL
                  ? "the cluster was restored or recovered: deleting and reloading events"
                  : "the cluster was restored or recovered: sending a `restored` event, then "
                    "redelivering events",
              LOG_FIELDS(log_text("from", cursor)));
    if (relay->sink->drop != NULL)
        return relay->sink->drop(relay->sink, cursor, fault);
    struct relay_event event = {.type = "restored",
                                .range = EVENT_RANGE_NONE,
                                .hlc = cursor_stamp(cursor),
                                .time_ms = (uint64_t)time(NULL) * 1000};
    (void)snprintf(event.id, sizeof event.id, "restored-%.16s",
                   cursor); /* contains the new cluster's id */
    (void)snprintf(text, sizeof text,
                   "{\"id\":\"%s\",\"type\":\"restored\",\"hlc\":\"%" PRIu64
                   "\",\"time_ms\":%" PRIu64 "}",
                   event.id, event.hlc, event.time_ms);
    event.text = text;
    event.bytes = strlen(text);
    batch_clear(&relay->batch);
    batch_add(&relay->batch, &event);
    (void)snprintf(relay->batch.cursor, sizeof relay->batch.cursor, "%s", cursor);
    return relay->sink->put(relay->sink, &relay->batch, fault);
}

/* `latest` moves with every request. Store a fixed cursor in the sink before the first events, so
 * that a crash or a sink outage resumes from the same point. */
static enum status keep_begin(struct relay *relay, struct sink_fault *fault)
{
    cursor_before(relay->begin, &relay->batch);
    batch_clear(&relay->none);
    memcpy(relay->none.cursor, relay->begin, sizeof relay->none.cursor);
    return relay->sink->put(relay->sink, &relay->none, fault);
}

/* Resets the backoff. Opening is not enough for that, and neither is storing a cursor: a full
 * stream or a table without the privilege to insert fails only on an event. */
static void note_success(struct relay *relay, uint64_t opened_ms)
{
    relay->events += relay->batch.count;
    if (relay->stall_log.times == 0 ||
        (relay->batch.count == 0 && clock_monotonic_ms() < opened_ms + STEADY_MS))
        return;
    stall_log_recovered(&relay->stall_log, "the sink is available again");
    log_status(relay, "relaying");
}

/* Relays events from the sink's position until the sink fails. */
static enum status pass_on(struct relay *relay, struct sink_fault *fault)
{
    enum status status = STATUS_OK;
    char cursor[CURSOR_BYTES];
    const uint64_t opened_ms = clock_monotonic_ms();
    feed_reset(relay->feed);
    while (!stop_requested()) {
        memcpy(cursor, relay->position.cursor, sizeof cursor);
        batch_clear(&relay->batch);
        if (feed_read(relay->feed, &relay->position, &relay->batch, relay->restart) != STATUS_OK)
            return rewind_after_restore(relay, fault);
        const bool moved = strcmp(cursor, relay->batch.cursor) != 0;
        if (moved && strcmp(cursor, CURSOR_LATEST) == 0)
            status = keep_begin(relay, fault);
        if (status == STATUS_OK && (relay->batch.count > 0 || moved || find_waiting(relay) != NULL))
            status = relay->sink->put(relay->sink, &relay->batch, fault);
        if (status != STATUS_OK)
            break;
        note_success(relay, opened_ms);
        if (clock_monotonic_ms() >= relay->status_ms)
            log_status(relay, "relaying");
    }
    return status;
}

int relay_run(const struct relay_settings *settings, struct sink *sink)
{
    static struct relay relay;
    bool goes_on = true;
    relay.settings = settings;
    relay.sink = sink;
    (void)snprintf(relay.begin, sizeof relay.begin, "%s", settings->begin);
    /* A table has no row without a player, and tells runs apart by its epochs. */
    static struct feed_settings feed;
    feed = settings->feed;
    feed.announces_runs = sink->drop == NULL;
    relay.feed = feed_new(&feed);
    if (relay.feed == NULL)
        return EXIT_FAILURE;
    while (goes_on && !stop_requested()) {
        struct sink_fault fault = {.text = ""};
        relay.position = (struct relay_position){.cursor = ""};
        enum status status = sink->open(sink, &relay.position, &fault);
        if (status == STATUS_OK) {
            if (relay.position.cursor[0] == '\0')
                position_set_cursor(&relay.position, relay.begin);
            if (relay.stall_log.times == 0 || clock_monotonic_ms() >= relay.status_ms)
                log_status(&relay, "relaying");
            status = pass_on(&relay, &fault);
        }
        if (status != STATUS_OK)
            goes_on = wait_for_sink(&relay, status, fault.text);
        else
            sink->close(sink);
    }
    log_status(&relay, "stopped");
    feed_free(relay.feed);
    return goes_on ? EXIT_SUCCESS : EXIT_FAILURE;
}
