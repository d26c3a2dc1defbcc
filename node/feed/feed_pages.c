/* Catch-up for new and reconnecting readers.
 *
 * A reader gets page after page from its position, and goes live once it has everything that the
 * live readers were sent. Each page is queried once and cached for other readers at the same
 * position, as happens when all readers of a failed node reconnect. */
#include <stdlib.h>

#include "node/base/clock.h"
#include "node/feed/feeds_parts.h"

/* Bounds the event loop's work for one page, and the memory that a slow reader holds. */
#define PAGE_EVENTS 250
#define PAGES_MAX   32

/* Returns true if a reader at `position` has everything that the live readers were sent. */
static bool is_caught_up(const struct feed *feed, const struct feed_position *position,
                         enum event_view view)
{
    return feed->position == NULL ||
           feed_position_covers(position, feed->position,
                                view == EVENT_VIEW_WHOLE ? 0 : feed->before);
}

/* --- Pages ------------------------------------------------------------------------------------ */

static void free_page(struct feed_page *page)
{
    struct feed *feed = page->feed;
    TAILQ_REMOVE(&feed->pages, page, entry);
    feed->page_count--;
    feed->pages_pending -= page->pending ? 1 : 0;
    feed_position_release(page->from);
    feed_position_release(page->to);
    bundle_release(page->bundle);
    free(page);
}

void feed_pages_drop(struct feed *feed)
{
    struct feed_page *page = TAILQ_FIRST(&feed->pages);
    while (page != NULL) {
        struct feed_page *next = TAILQ_NEXT(page, entry);
        free_page(page);
        page = next;
    }
}

static bool is_page_of(const struct feed_page *page, const struct feed_follower *follower)
{
    if (page->view != follower->channel->view || page->types != follower->channel->types ||
        page->newest != follower->newest || (page->from == NULL) != (follower->position == NULL))
        return false;
    return page->from == NULL || feed_position_equal(page->from, follower->position);
}

/* Returns true if the page was the last one when it was read, and the feed has advanced since. */
static bool is_stale(const struct feed_page *page)
{
    return !page->pending && !page->more &&
           (page->feed->position == NULL || !is_caught_up(page->feed, page->to, page->view));
}

/* Returns the cached or pending page for this reader, or NULL. */
static struct feed_page *find_page(const struct feed_follower *follower)
{
    struct feed *feed = follower->channel->feed;
    struct feed_page *page;
    TAILQ_FOREACH(page, &feed->pages, entry)
    {
        if (is_page_of(page, follower))
            break;
    }
    if (page == NULL)
        return NULL;
    if (is_stale(page)) {
        free_page(page);
        return NULL;
    }
    TAILQ_REMOVE(&feed->pages, page, entry);
    TAILQ_INSERT_HEAD(&feed->pages, page, entry);
    return page;
}

/* Evicts the least recently used page if the cache is full. Returns false if all are pending. */
static bool ensure_capacity(struct feed *feed)
{
    struct feed_page *page;
    if (feed->page_count < PAGES_MAX)
        return true;
    TAILQ_FOREACH_REVERSE(page, &feed->pages, page_list, entry)
    {
        if (!page->pending)
            break;
    }
    if (page == NULL)
        return false;
    free_page(page);
    return true;
}

static struct feed_page *new_page(const struct feed_follower *follower)
{
    const struct channel *channel = follower->channel;
    struct feed *feed = channel->feed;
    struct feed_page *page = ensure_capacity(feed) ? calloc(1, sizeof *page) : NULL;
    if (page == NULL)
        return NULL;
    page->feed = feed;
    page->from = follower->position != NULL ? feed_position_share(follower->position) : NULL;
    page->newest = follower->newest;
    page->view = channel->view;
    page->types = channel->types;
    page->pending = true;
    TAILQ_INSERT_HEAD(&feed->pages, page, entry);
    feed->page_count++;
    feed->pages_pending++;
    return page;
}

/* --- Readers ---------------------------------------------------------------------------------- */

/* Sends the hunt's state if it has changed since the reader connected. */
static void send_state(struct feed_follower *follower)
{
    struct channel *channel = follower->channel;
    struct feed *feed = channel->feed;
    if (follower->state == feed->states[channel->view].digest)
        return;
    feed_write_state(feed, channel->view);
    struct bundle *bundle = stream_text_bundle(&feed->feeds->text);
    if (bundle != NULL)
        readers_send(feed->feeds->readers, follower->reader, bundle);
    bundle_release(bundle);
}

static void go_live(struct feed_follower *follower)
{
    struct channel *channel = follower->channel;
    struct feed *feed = channel->feed;
    if (feed->position == NULL)
        feed->position = feed_position_share(follower->position);
    if (channel->live == 0) {
        channel->state = feed->states[channel->view].digest;
        channel->sent_us = follower->sent_us;
    }
    send_state(follower);
    readers_join(feed->feeds->readers, follower->reader, channel->number);
    feed_position_release(follower->position);
    follower->position = NULL;
    follower->live = true;
    channel->live++;
}

/* Returns true if the reader went live. */
static bool try_to_go_live(struct feed_follower *follower)
{
    const struct channel *channel = follower->channel;
    if (follower->position == NULL ||
        !is_caught_up(channel->feed, follower->position, channel->view))
        return false;
    go_live(follower);
    return true;
}

/* Sends a keep-alive comment if the stream has been silent for too long. */
static void send_keepalive(struct feed_follower *follower, uint64_t now_us)
{
    struct feeds *feeds = follower->channel->feed->feeds;
    if (now_us - follower->sent_us < (uint64_t)feeds->settings.silence_ms * 1000)
        return;
    stream_text_keepalive(&feeds->text);
    struct bundle *bundle = stream_text_bundle(&feeds->text);
    if (bundle != NULL)
        readers_send(feeds->readers, follower->reader, bundle);
    bundle_release(bundle);
    follower->sent_us = now_us;
}

static void deliver_page(struct feed_follower *follower, const struct feed_page *page)
{
    struct feeds *feeds = page->feed->feeds;
    const uint64_t now_us = clock_monotonic_us();
    feed_position_release(follower->position);
    follower->position = feed_position_share(page->to);
    follower->newest = 0;
    if (page->bundle != NULL) {
        follower->ready = false;
        follower->sent_us = now_us;
        readers_send(feeds->readers, follower->reader, page->bundle);
    }
    if (!page->more && try_to_go_live(follower))
        return;
    follower->idle = !page->more;
    if (page->bundle == NULL)
        send_keepalive(follower, now_us);
    if (follower->ready && page->more)
        feeds_schedule_follower(follower);
}

/* --- Querying */

/* Returns false if out of memory. */
static bool write_page(struct feed_page *page, const struct feed_hunt *hunt,
                       const struct events_answer *answer)
{
    struct feed *feed = page->feed;
    struct stream_text *text = &feed->feeds->text;
    const struct feed_batch batch = {.hunt = hunt, .answer = answer, .view = page->view};
    page->to = feed_position_new(answer->cursor, feed->ranges);
    page->more = answer->more;
    if (page->to == NULL)
        return false;
    feed_write(feed->feeds, &batch);
    feed_pick(feed->feeds, &batch, page->types);
    if (text->used == 0 && !text->failed)
        return true;
    feed_write_id(feed->feeds, hunt, page->view, page->to->complete);
    page->bundle = stream_text_bundle(text);
    return page->bundle != NULL;
}

/* Gives the page to its waiting readers. If the query failed, they go idle and retry later. */
static void hand_out(struct feed_page *page, bool good)
{
    struct channel *channel;
    TAILQ_FOREACH(channel, &page->feed->channels, entry)
    {
        struct feed_follower *follower;
        TAILQ_FOREACH(follower, &channel->followers, entry)
        {
            if (follower->awaits != page)
                continue;
            follower->awaits = NULL;
            if (good)
                deliver_page(follower, page);
            else
                follower->idle = true;
        }
    }
}

static void on_page(void *context, const struct query_reply *reply)
{
    struct feed_page *page = context;
    struct feed *feed = page->feed;
    const struct feeds_settings *settings = &feed->feeds->settings;
    struct feed_hunt hunt;
    page->pending = false;
    feed->pages_pending--;
    const bool good =
        reply->status == STATUS_OK && settings->look(settings->context, feed->hunt, &hunt) &&
        feed_knows_treasures(&hunt, &reply->events) && write_page(page, &hunt, &reply->events);
    if (good)
        feed_refresh_state(feed);
    hand_out(page, good);
    if (!good)
        free_page(page);
}

static void query_page(struct feed_page *page, uint64_t before)
{
    const struct feed *feed = page->feed;
    const struct feeds_settings *settings = &feed->feeds->settings;
    const struct query query = {.kind = QUERY_EVENTS,
                                .hunt = feed->hunt,
                                .limit = page->newest > 0 ? page->newest : PAGE_EVENTS,
                                .types = page->types & event_view_types(page->view),
                                .newest = page->newest > 0,
                                .before = page->view == EVENT_VIEW_WHOLE ? 0 : before,
                                .cursor = page->from != NULL ? &page->from->positions : NULL};
    settings->query(settings->context, &query, on_page, page);
}

void feed_pages_step(struct feed_follower *follower)
{
    struct feed *feed = follower->channel->feed;
    if (follower->live || !follower->ready || follower->awaits != NULL || follower->idle ||
        (feed->position != NULL && try_to_go_live(follower)))
        return;
    struct feed_page *page = find_page(follower);
    if (page != NULL && !page->pending) {
        deliver_page(follower, page);
        return;
    }
    const bool known = page != NULL;
    if (!known)
        page = new_page(follower);
    follower->awaits = page;
    follower->idle = page == NULL;
    if (page != NULL && !known)
        query_page(page, feed->before);
}
