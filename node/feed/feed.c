#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "node/base/clock.h"
#include "node/feed/feeds_parts.h"
#include "node/hunts/event_cursor.h"

/* Where this node would see that something has happened, it looks all the same so often. */
#define LOOK_US UINT64_C(1000000)

/* --- Writing ---------------------------------------------------------------------------------- */

bool feed_can_tell(const struct feed_hunt *hunt, const struct events_answer *answer)
{
    for (uint32_t i = 0; i < answer->count; i++) {
        if (!event_json_can_name(hunt->names, &answer->list[i]))
            return false;
    }
    return true;
}

/* Whether readers of this kind are told of an event. */
static bool may_know(const struct telling *telling, uint32_t types, const struct hunt_event *event)
{
    const uint64_t before = telling->view == EVENT_VIEW_WHOLE ? 0 : telling->hunt->before;
    return (types >> event->type & 1) != 0 && (before == 0 || event->hlc < before);
}

void feed_write(struct feeds *feeds, const struct telling *telling)
{
    const struct events_answer *answer = telling->answer;
    const uint32_t types = event_view_types(telling->view);
    struct json_text *json = &feeds->json;
    CHECK(answer->count <= QUERY_LIMIT_MAX);
    json->used = 0;
    json->failed = false;
    for (uint32_t i = 0; i < answer->count; i++) {
        /* Behind another value a comma comes first. */
        feeds->written[i].at = json->used + (json->used > 0 ? 1 : 0);
        if (may_know(telling, types, &answer->list[i]))
            event_json_write(json, telling->hunt->names, &answer->list[i], telling->view);
        feeds->written[i].end = json->used;
    }
}

void feed_pick(struct feeds *feeds, const struct telling *telling, uint32_t types)
{
    const struct events_answer *answer = telling->answer;
    types &= event_view_types(telling->view);
    if (!json_text_ok(&feeds->json)) {
        feeds->text.failed = true;
        return;
    }
    for (uint32_t i = 0; i < answer->count; i++) {
        const size_t at = feeds->written[i].at;
        if (may_know(telling, types, &answer->list[i]))
            stream_text_message(&feeds->text, feeds->json.data + at, feeds->written[i].end - at);
    }
}

void feed_write_id(struct feeds *feeds, const struct feed_hunt *hunt, enum event_view view,
                   uint64_t complete)
{
    char id[EVENT_CURSOR_BYTES];
    const uint64_t before = view == EVENT_VIEW_WHOLE ? 0 : hunt->before;
    /* What is not told now may be told later. */
    const uint64_t known = before != 0 && complete >= before ? before - 1 : complete;
    event_cursor_format(id, &(struct event_cursor){.cluster = hunt->cluster, .complete = known});
    stream_text_id(&feeds->text, id);
}

void feed_look_at_state(struct feed *feed)
{
    const struct feeds_settings *settings = &feed->feeds->settings;
    for (enum event_view view = EVENT_VIEW_WHOLE; view < EVENT_VIEWS; view++) {
        struct json_text *text = &feed->states[view].text;
        text->used = 0;
        text->failed = false;
        settings->write_state(settings->context, feed->hunt, view, text);
        if (json_text_ok(text))
            feed->states[view].digest = hash_bytes(text->data, text->used);
    }
}

void feed_write_state(struct feed *feed, enum event_view view)
{
    const struct json_text *text = &feed->states[view].text;
    if (json_text_ok(text))
        stream_text_message(&feed->feeds->text, text->data, text->used);
}

/* --- Telling those who are live --------------------------------------------------------------- */

void feed_end_channel(struct channel *channel)
{
    struct feed_follower *follower;
    TAILQ_FOREACH(follower, &channel->followers, entry)
    {
        readers_end(channel->feed->feeds->readers, follower->reader);
    }
}

static void tell_channel(struct channel *channel, const struct telling *telling, uint64_t now_us)
{
    struct feed *feed = channel->feed;
    struct feeds *feeds = feed->feeds;
    const uint64_t silence_us = (uint64_t)feeds->settings.silence_ms * 1000;
    feed_pick(feeds, telling, channel->types);
    if (channel->state != feed->states[channel->view].digest)
        feed_write_state(feed, channel->view);
    if (feeds->text.used == 0 && !feeds->text.failed) {
        if (now_us - channel->told_us < silence_us)
            return;
        stream_text_silence(&feeds->text);
    }
    feed_write_id(feeds, telling->hunt, channel->view, feed->told->complete);
    struct bundle *bundle = stream_text_bundle(&feeds->text);
    /* Nobody may miss anything in silence: they go on from their last ids. */
    if (bundle == NULL)
        feed_end_channel(channel);
    else
        readers_tell(feeds->readers, channel->number, bundle);
    bundle_release(bundle);
    channel->state = feed->states[channel->view].digest;
    channel->told_us = now_us;
}

static bool has_live(const struct feed *feed, enum event_view view)
{
    const struct channel *channel;
    TAILQ_FOREACH(channel, &feed->channels, entry)
    {
        if (channel->view == view && channel->live > 0)
            return true;
    }
    return false;
}

static void tell_live(struct feed *feed, const struct feed_hunt *hunt,
                      const struct events_answer *answer)
{
    const uint64_t now_us = clock_monotonic_us();
    bool told = false;
    for (enum event_view view = EVENT_VIEW_WHOLE; view < EVENT_VIEWS; view++) {
        const struct telling telling = {.hunt = hunt, .answer = answer, .view = view};
        struct channel *channel;
        if (!has_live(feed, view))
            continue;
        told = true;
        feed_write(feed->feeds, &telling);
        TAILQ_FOREACH(channel, &feed->channels, entry)
        {
            if (channel->view == view && channel->live > 0)
                tell_channel(channel, &telling, now_us);
        }
    }
    feed->feeds->measures.told += told ? answer->count : 0;
}

/* --- Those who are not live ------------------------------------------------------------------- */

static bool alarms(const struct feed_waiter *waiter, const struct feed_hunt *hunt,
                   const struct events_answer *answer)
{
    const struct telling telling = {.hunt = hunt, .answer = answer, .view = waiter->view};
    for (uint32_t i = 0; i < answer->count; i++) {
        if (may_know(&telling, waiter->types, &answer->list[i]))
            return true;
    }
    return false;
}

static void wake_waiters(struct feed *feed, const struct feed_hunt *hunt,
                         const struct events_answer *answer)
{
    struct feed_waiter *waiter = TAILQ_FIRST(&feed->waiters);
    while (waiter != NULL) {
        struct feed_waiter *next = TAILQ_NEXT(waiter, entry);
        if (alarms(waiter, hunt, answer))
            feeds_wake(waiter);
        waiter = next;
    }
}

/* They look again for what there is from their places on to where the feed is now. */
static void rouse(const struct feed *feed)
{
    const struct channel *channel;
    TAILQ_FOREACH(channel, &feed->channels, entry)
    {
        struct feed_follower *follower;
        TAILQ_FOREACH(follower, &channel->followers, entry)
        {
            if (!follower->idle)
                continue;
            follower->idle = false;
            feeds_follower_due(follower);
        }
    }
}

/* --- Asking ----------------------------------------------------------------------------------- */

/* Whoever sees finds only may not do so any more; or what was withheld from him is told by and by
 * when he comes back with the id that he has. */
static void look_at_view(struct feed *feed, const struct feed_hunt *hunt)
{
    struct channel *channel;
    const bool thawed = feed->before != 0 && (hunt->before == 0 || hunt->before > feed->before);
    feed->before = hunt->before;
    if (!thawed && hunt->tells_finds)
        return;
    TAILQ_FOREACH(channel, &feed->channels, entry)
    {
        if (channel->view != EVENT_VIEW_WHOLE)
            feed_end_channel(channel);
    }
}

static void on_told(void *context, const struct query_reply *reply)
{
    struct feed *feed = context;
    const struct feeds_settings *settings = &feed->feeds->settings;
    struct feed_hunt hunt;
    feed->asking = false;
    if (reply->status != STATUS_OK || feed->told == NULL ||
        !settings->look(settings->context, feed->hunt, &hunt) ||
        !feed_can_tell(&hunt, &reply->events))
        return;
    const struct events_answer *answer = &reply->events;
    struct feed_position *told = place_new(answer->told, feed->ranges);
    if (told == NULL)
        return; /* the same is told with the next answer */
    place_release(feed->told);
    feed->told = told;
    feed->more = answer->more;
    look_at_view(feed, &hunt); /* before an id passes over what was withheld */
    feed_look_at_state(feed);
    tell_live(feed, &hunt, answer);
    wake_waiters(feed, &hunt, answer);
    rouse(feed);
}

static bool is_time(const struct feed *feed, uint64_t now_us)
{
    return now_us - feed->asked_us >= (uint64_t)feed->feeds->settings.ask_ms * 1000;
}

static bool is_due(const struct feed *feed, const struct feed_hunt *hunt, uint64_t now_us)
{
    return !feed->asking && feed->told != NULL && is_time(feed, now_us) &&
           (feed->more || !hunt->whole || hunt->heartbeat != feed->heartbeat ||
            now_us - feed->asked_us >= LOOK_US);
}

static void ask(struct feed *feed, const struct feed_hunt *hunt, uint64_t now_us)
{
    const struct feeds_settings *settings = &feed->feeds->settings;
    const struct query query = {.kind = QUERY_EVENTS,
                                .hunt = feed->hunt,
                                .limit = QUERY_LIMIT_MAX,
                                .types = HUNT_EVENTS_ALL,
                                .told = &feed->told->told};
    feed->asking = true;
    feed->asked_us = now_us;
    feed->heartbeat = hunt->heartbeat;
    settings->ask(settings->context, &query, on_told, feed);
}

/* --- Life ------------------------------------------------------------------------------------- */

void feed_end(struct feed *feed)
{
    struct channel *channel;
    TAILQ_FOREACH(channel, &feed->channels, entry)
    {
        feed_end_channel(channel);
    }
    while (!TAILQ_EMPTY(&feed->waiters))
        feeds_wake(TAILQ_FIRST(&feed->waiters));
}

static void end_waits(struct feed *feed, uint64_t now_us)
{
    struct feed_waiter *waiter = TAILQ_FIRST(&feed->waiters);
    while (waiter != NULL) {
        struct feed_waiter *next = TAILQ_NEXT(waiter, entry);
        if (now_us >= waiter->wait.until_us || waiter->wait.left(waiter->wait.context))
            feeds_wake(waiter);
        waiter = next;
    }
}

void feed_free(struct feed *feed)
{
    feed_pages_drop(feed);
    place_release(feed->told);
    for (enum event_view view = EVENT_VIEW_WHOLE; view < EVENT_VIEWS; view++)
        json_text_fini(&feed->states[view].text);
    TAILQ_REMOVE(&feed->feeds->list, feed, entry);
    free(feed);
}

bool feed_beat(struct feed *feed, uint64_t now_us)
{
    const struct feeds_settings *settings = &feed->feeds->settings;
    struct feed_hunt hunt;
    const bool there = settings->look(settings->context, feed->hunt, &hunt);
    if (!there)
        feed_end(feed);
    end_waits(feed, now_us);
    if (TAILQ_EMPTY(&feed->channels) && TAILQ_EMPTY(&feed->waiters)) {
        if (feed->asking || feed->pages_asked > 0)
            return true;
        feed_free(feed);
        return false;
    }
    if (!there)
        return true;
    look_at_view(feed, &hunt);
    if (is_due(feed, &hunt, now_us))
        ask(feed, &hunt, now_us);
    else if (feed->told == NULL && is_time(feed, now_us)) {
        feed->asked_us = now_us;
        rouse(feed);
    }
    return true;
}
