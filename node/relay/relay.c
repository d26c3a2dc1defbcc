#include "node/relay/relay.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cluster/base/hlc.h"
#include "node/base/log.h"
#include "node/relay/stop.h"
#include "node/relay/time_text.h"
#include "node/relay/stall_log.h"

#define PAUSE_MAX_MS 10000
#define STATUS_MS    60000

struct relay {
    const struct relay_settings *settings;
    struct sink *sink;
    struct relay_feed *feed;
    struct stall_log stall_log;
    uint64_t events;    /* taken since the start */
    uint64_t status_ms; /* when the next line is due */
    struct relay_position place;
    char begin[CURSOR_BYTES];       /* for an outlet that has no cursor */
    struct relay_batch batch, none; /* none: an outlet gets its cursor only */
    char restart[CURSOR_BYTES];     /* where a restored cluster goes on */
};

static const char *find_waiting(const struct relay *relay)
{
    return relay->sink->waits != NULL ? relay->sink->waits(relay->sink) : NULL;
}

/* How far it is behind: everything is there that is older than this. In a hunt where nothing
 * happens that is an epoch, more or less. */
static void say_status(struct relay *relay, const char *what)
{
    char until[TIME_TEXT_BYTES];
    const char *waits = find_waiting(relay);
    const uint64_t stamp_ms =
        hlc_us(cursor_stamp(waits != NULL ? waits : relay->place.cursor)) / 1000;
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
    relay->status_ms = stall_log_now_ms() + STATUS_MS;
}

/* Says what is in the way, and closes the outlet. False: it is in the way for ever. */
static bool wait_for_sink(struct relay *relay, enum status status, const char *why)
{
    char what[64];
    relay->sink->close(relay->sink);
    if (stop_asked())
        return true;
    (void)snprintf(what, sizeof what, "waiting for %s", relay->sink->name);
    if (status == STATUS_UNSUPPORTED) {
        log_write(LOG_LEVEL_ERROR, "it cannot go on like this", LOG_FIELDS(log_text("why", why)));
        return false;
    }
    if (status == STATUS_CONFLICT)
        why = "another relay writes the events of this hunt there, too";
    stall_log_report(&relay->stall_log, what, why[0] != '\0' ? why : status_name(status));
    stop_wait(stall_log_backoff_ms(relay->stall_log.times, PAUSE_MAX_MS));
    return true;
}

/* What was told after the cursor may never have happened in the cluster that there is now: it is to
 * be forgotten, and what did happen is told again. */
static enum status go_back(struct relay *relay, struct sink_fault *fault)
{
    const char *cursor = relay->restart;
    char text[256];
    stop_wait(STALL_LOG_BACKOFF_MIN_MS); /* should it happen again and again */
    log_write(LOG_LEVEL_WARNING,
              relay->sink->drop != NULL
                  ? "the cluster was restored or recovered: events are deleted and read again"
                  : "the cluster was restored or recovered: events are told again, after one that "
                    "says so",
              LOG_FIELDS(log_text("from", cursor)));
    if (relay->sink->drop != NULL)
        return relay->sink->drop(relay->sink, cursor, fault);
    struct relay_event event = {.type = "restored",
                                .range = EVENT_RANGE_NONE,
                                .hlc = cursor_stamp(cursor),
                                .time_ms = (uint64_t)time(NULL) * 1000};
    (void)snprintf(event.id, sizeof event.id, "restored-%.16s",
                   cursor); /* by the new cluster's id */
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

/* `latest` is elsewhere each time that somebody asks for it. So the outlet gets a cursor before the
 * first events: whoever dies among them, or waits long for the outlet, goes on from there. */
static enum status keep_begin(struct relay *relay, struct sink_fault *fault)
{
    cursor_before(relay->begin, &relay->batch);
    batch_clear(&relay->none);
    memcpy(relay->none.cursor, relay->begin, sizeof relay->none.cursor);
    return relay->sink->put(relay->sink, &relay->none, fault);
}

/* From the place that the outlet says, until something fails there. */
static enum status pass_on(struct relay *relay, struct sink_fault *fault)
{
    enum status status = STATUS_OK;
    char cursor[CURSOR_BYTES];
    feed_reset(relay->feed);
    while (status == STATUS_OK && !stop_asked()) {
        memcpy(cursor, relay->place.cursor, sizeof cursor);
        batch_clear(&relay->batch);
        if (feed_read(relay->feed, &relay->place, &relay->batch, relay->restart) != STATUS_OK)
            return go_back(relay, fault);
        const bool moved = strcmp(cursor, relay->batch.cursor) != 0;
        if (moved && strcmp(cursor, CURSOR_LATEST) == 0)
            status = keep_begin(relay, fault);
        if (status == STATUS_OK &&
            (relay->batch.count > 0 || moved || find_waiting(relay) != NULL)) {
            status = relay->sink->put(relay->sink, &relay->batch, fault);
            relay->events += status == STATUS_OK ? relay->batch.count : 0;
        }
        if (stall_log_now_ms() >= relay->status_ms)
            say_status(relay, "relaying");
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
    relay.feed = feed_new(&settings->feed);
    if (relay.feed == NULL)
        return EXIT_FAILURE;
    while (goes_on && !stop_asked()) {
        struct sink_fault fault = {.text = ""};
        relay.place = (struct relay_position){.cursor = ""};
        enum status status = sink->open(sink, &relay.place, &fault);
        if (status == STATUS_OK) {
            stall_log_recovered(&relay.stall_log, "it is there again");
            if (relay.place.cursor[0] == '\0')
                place_move(&relay.place, relay.begin);
            say_status(&relay, "relaying");
            status = pass_on(&relay, &fault);
        }
        if (status != STATUS_OK)
            goes_on = wait_for_sink(&relay, status, fault.text);
        else
            sink->close(sink);
    }
    say_status(&relay, "stopped");
    feed_free(relay.feed);
    return goes_on ? EXIT_SUCCESS : EXIT_FAILURE;
}
