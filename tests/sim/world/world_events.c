/* An event feed consumer, which polls one node after another for each hunt's new events.
 * Occasionally it discards its positions and resumes from the stamp up to which the feed was
 * complete.
 *
 * An event is immutable, except that an erasure replaces its player's id. Below level 7 no event
 * reports that, so this consumer reads the feed again after the faults end.
 * It must then see no new event before its earlier position, and each player's events up to an
 * epoch must add up to their score on the model's board for that epoch. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "tests/sim/model/model_timer.h"
#include "tests/sim/world/world_observer.h"
#include "tests/sim/world/world_play.h"

/* The base of this module's request ids, above those of corrections. */
#define REQUEST_IDS (UINT64_C(1) << 41)

#define PATIENCE_US UINT64_C(500000)
#define EPOCHS_BACK 4

void follower_draw(struct world *world)
{
    struct world_events *events = &world->events;
    rng_init(&events->rng, world->options.seed ^ UINT64_C(0x5deece66d));
    events->every_us = rng_between(&events->rng, 20000, 400000);
    events->next_us = events->every_us;
}

void follower_free(struct world *world)
{
    for (uint32_t i = 0; i < WORLD_HUNTS_MAX * WORLD_RANGES_MAX; i++)
        free(world->events.seen[i].list);
}

uint64_t follower_next_us(const struct world *world)
{
    return world->events.next_us;
}

/* --- Polling ---------------------------------------------------------------------------------- */

/* Returns false if there is nothing to read. The last choice then stands, because the answer to its
 * query may still arrive. */
static bool choose_hunt(struct world *world)
{
    struct world_events *events = &world->events;
    const uint32_t first = (uint32_t)rng_below(&events->rng, world->hunt_count);
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        const uint32_t hunt = (first + i) % world->hunt_count;
        if (events->last && events->readers[hunt].done)
            continue;
        if (!world->hunts[hunt].known)
            return false;
        events->hunt = hunt;
        return true;
    }
    return false;
}

static void send_poll(struct world *world)
{
    static const uint32_t limits[] = {1, 3, 50, QUERY_LIMIT_MAX};
    struct world_events *events = &world->events;
    struct node *node = &world->nodes[rng_below(&events->rng, world->options.nodes)];
    const uint32_t limit = events->last ? QUERY_LIMIT_MAX : limits[rng_below(&events->rng, 4)];
    if (node->core == NULL || faults_paused(world, node) || !choose_hunt(world))
        return;
    const struct cluster_event event = {
        .kind = EVENT_QUERY,
        .query = {.kind = QUERY_EVENTS,
                  .request_id = REQUEST_IDS + ++events->polls,
                  .hunt = world->hunts[events->hunt].number,
                  .limit = limit,
                  .types = HUNT_EVENTS_ALL,
                  .cursor = &events->readers[events->hunt].positions}};
    events->waits = true;
    node_look(world, node, &event);
}

void follower_wake(struct world *world)
{
    struct world_events *events = &world->events;
    if (world->now_us < events->next_us)
        return;
    events->next_us = world->now_us + (events->last ? 1000 : events->every_us);
    if (events->waits && world->now_us < events->sent_us + regions_extend_us(world, PATIENCE_US, 2))
        return;
    events->sent_us = world->now_us;
    send_poll(world);
}

/* --- Received events -------------------------------------------------------------------------- */

/* Hashes the immutable fields: all but the player's id and name. */
static uint64_t digest_of(const struct hunt_event *event)
{
    const uint64_t numbers[] = {
        event->type,      event->log_index,
        event->epoch,     event->seq,
        event->treasure,  event->version,
        event->rank,      event->uncertainty_us,
        event->claim_hlc, (uint64_t)event->points,
        event->how,       event->texts != NULL && event->texts->reason.shown,
        event->elapsed_s};
    uint64_t digest = hash_chain(0, numbers, sizeof numbers);
    if (event->texts == NULL)
        return digest;
    const char *const texts[] = {event->texts->key.text, event->texts->reason.text,
                                 event->texts->reason.by};
    for (uint32_t i = 0; i < 3; i++)
        digest = hash_chain(digest, texts[i], strlen(texts[i]));
    return digest;
}

static uint32_t find(const struct seen_events *seen, uint64_t hlc)
{
    uint32_t low = 0, high = seen->count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (seen->list[middle].hlc < hlc)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static void add(struct seen_events *seen, const struct seen_event *event)
{
    if (seen->count == seen->capacity) {
        seen->capacity = seen->capacity == 0 ? 256 : 2 * seen->capacity;
        seen->list = realloc(seen->list, seen->capacity * sizeof *seen->list);
        CHECK(seen->list != NULL);
    }
    seen->list[seen->count++] = *event;
}

static void consume_event(struct world *world, const struct hunt_event *event)
{
    struct world_events *events = &world->events;
    struct seen_events *seen = &events->seen[events->hunt * WORLD_RANGES_MAX + event->range];
    const uint32_t at = find(seen, event->hlc);
    struct seen_event one = {.hlc = event->hlc,
                             .epoch = event->epoch,
                             .digest = digest_of(event),
                             .first_player = event->player,
                             .player = event->player,
                             .hunt = world->hunts[events->hunt].number,
                             .type = event->type,
                             .points = event->points,
                             .elapsed_s = event->elapsed_s};
    if (events->last)
        observer_event(world, one.hunt, event);
    if (!events->last && !events->mutated && world_mutate(world, WORLD_FORGET_EVENT)) {
        events->mutated = true;
        seen->through = event->hlc;
        return;
    }
    if (at < seen->count && seen->list[at].hlc == event->hlc) {
        if (seen->list[at].digest != one.digest)
            world_fail(world, "event %u-%" PRIu64 " changed between two reads", event->range,
                       event->hlc);
        seen->list[at].player = one.player;
    } else if (at < seen->count || event->hlc <= seen->through) {
        world_fail(world, "event %u-%" PRIu64 " was skipped", event->range, event->hlc);
    } else {
        if (world_mutate(world, WORLD_ALTER_PLAYER))
            one.first_player.bytes[0] ^= 1;
        add(seen, &one);
    }
}

/* Checks that the events come after the reader's position, in log order. */
static void check_order(struct world *world, const struct reader_of_events *reader,
                        const struct events_answer *answer)
{
    for (uint32_t i = 0; i < answer->count; i++) {
        const struct hunt_event *event = &answer->list[i],
                                *before = &answer->list[i > 0 ? i - 1 : 0];
        if (event->hlc <= reader->positions.through[event->range] ||
            event->hlc > answer->cursor->through[event->range])
            world_fail(world, "event %u-%" PRIu64 " is outside the page's positions", event->range,
                       event->hlc);
        if (i > 0 && (event->hlc < before->hlc ||
                      (event->hlc == before->hlc && event->range <= before->range)))
            world_fail(world, "event %u-%" PRIu64 " is out of order", event->range, event->hlc);
    }
}

static void go_on(struct world *world, const struct events_answer *answer)
{
    struct world_events *events = &world->events;
    struct reader_of_events *reader = &events->readers[events->hunt];
    for (uint32_t range = 0; range < world->settings.ranges; range++) {
        struct seen_events *seen = &events->seen[events->hunt * WORLD_RANGES_MAX + range];
        const uint64_t through = answer->cursor->through[range];
        if (through < reader->positions.through[range] || answer->complete > through)
            world_fail(world, "a reader's position in range %u went backwards", range);
        seen->through = through > seen->through ? through : seen->through;
    }
    reader->positions = *answer->cursor;
    reader->complete = answer->complete;
    reader->done =
        answer->complete >= events->until && !answer->more && range_set_empty(&answer->silent);
    /* Simulate a consumer that has lost everything but the stamp. */
    if (!events->last && rng_chance(&events->rng, 1, 8)) {
        for (uint32_t range = 0; range < world->settings.ranges; range++)
            reader->positions.through[range] = answer->complete;
    }
}

bool follower_answered(struct world *world, const struct effect *effect)
{
    struct world_events *events = &world->events;
    const struct query_reply *reply = effect->queried.reply;
    if (effect->queried.request_id <= REQUEST_IDS)
        return false;
    if (!events->waits || effect->queried.request_id != REQUEST_IDS + events->polls)
        return true;
    events->waits = false;
    /* Some replicas of a deleted hunt may have purged its events while others have not. */
    if (reply->status != STATUS_OK || world->hunts[events->hunt].ending)
        return true;
    check_order(world, &events->readers[events->hunt], &reply->events);
    for (uint32_t i = 0; i < reply->events.count; i++)
        consume_event(world, &reply->events.list[i]);
    go_on(world, &reply->events);
    world->report->events += reply->events.count;
    return true;
}

/* --- Final checks ----------------------------------------------------------------------------- */

bool follower_caught_up(struct world *world, uint64_t epoch)
{
    struct world_events *events = &world->events;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        if (world->nodes[i].core == NULL)
            return false;
    }
    if (!events->last) {
        events->epoch = epoch;
        events->until = epoch_start(epoch + 1, world->settings.epoch_ms);
        events->last = true;
        events->reread_hlc = hlc_from_us(WORLD_START_US + world->now_us - HLC_MAX_OFFSET_US);
        events->waits = false;
        for (uint32_t i = 0; i < world->hunt_count; i++)
            events->readers[i] =
                (struct reader_of_events){.done = !world->hunts[i].known || world->hunts[i].ending};
    }
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        if (!events->readers[i].done && !world->hunts[i].ending)
            return false;
    }
    events->next_us = UINT64_MAX;
    return true;
}

static int by_player(const void *left, const void *right)
{
    const struct seen_event *a = left, *b = right;
    if (a->hunt != b->hunt)
        return a->hunt < b->hunt ? -1 : 1;
    const int order = player_id_compare(&a->player, &b->player);
    return order != 0 ? order : a->hlc < b->hlc ? -1 : a->hlc > b->hlc;
}

/* Returns all received events, sorted by hunt, player and stamp. */
static struct seen_event *sort_all(const struct world_events *events, uint32_t *ret_count)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < WORLD_HUNTS_MAX * WORLD_RANGES_MAX; i++)
        count += events->seen[i].count;
    struct seen_event *list = calloc(count + UINT32_C(1), sizeof *list);
    CHECK(list != NULL);
    *ret_count = 0;
    for (uint32_t i = 0; i < WORLD_HUNTS_MAX * WORLD_RANGES_MAX; i++) {
        for (uint32_t at = 0; at < events->seen[i].count; at++)
            list[(*ret_count)++] = events->seen[i].list[at];
    }
    qsort(list, count, sizeof *list, by_player);
    return list;
}

struct summed {
    int64_t score;
    bool banned;
};

/* Computes what a consumer's score table would hold. */
static struct summed add_up(const struct seen_event *list, uint32_t count,
                            const struct seen_event *wanted, uint64_t epoch)
{
    struct summed sum = {0};
    uint32_t low = 0, high = count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (by_player(&list[middle], wanted) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    for (; low < count && list[low].hunt == wanted->hunt &&
           player_id_equal(&list[low].player, &wanted->player);
         low++) {
        if (list[low].epoch > epoch)
            continue;
        sum.score += list[low].points;
        if (list[low].type == HUNT_EVENT_BANNED || list[low].type == HUNT_EVENT_UNBANNED)
            sum.banned = list[low].type == HUNT_EVENT_BANNED;
    }
    if (sum.score < 0)
        sum.score = 0;
    return sum;
}

static void check_players(struct world *world, const struct play *play,
                          const struct seen_event *list, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        const struct seen_event *event = &list[i];
        if (!model_agrees_on_seconds(play_model(play), event->hunt, &event->player, event->hlc,
                                     event->elapsed_s))
            world_fail(world, "event %" PRIu64 " wrongly has %u s", event->hlc, event->elapsed_s);
        if (player_id_equal(&event->first_player, &event->player))
            continue;
        world->report->outdated_events++;
        if (!play_erased(play, event->hunt, &event->first_player, event->hlc))
            world_fail(world, "event %" PRIu64 " changed its player without an erasure",
                       event->hlc);
    }
}

void follower_check(struct world *world, const struct play *play)
{
    const struct world_events *events = &world->events;
    const struct model *model = play_model(play);
    uint32_t count;
    struct seen_event *list = sort_all(events, &count);
    check_players(world, play, list, count);
    for (uint32_t i = 0; i < model_records(model) && events->epoch > 0; i++) {
        struct seen_event wanted = {0};
        model_record_at(model, i, &wanted.hunt, &wanted.player);
        if (hunts_ending(world, wanted.hunt) ||
            play_erased(play, wanted.hunt, &wanted.player, events->reread_hlc))
            continue;
        for (uint64_t back = 0; back < EPOCHS_BACK; back++) {
            const uint64_t epoch = events->epoch - back;
            struct summed sum = add_up(list, count, &wanted, epoch);
            int64_t score = 0;
            const bool counted = model_score_at(model, i, epoch, &score);
            if (score > 0 && world_mutate(world, WORLD_ALTER_SUM))
                sum.score++;
            if (counted ? sum.banned || sum.score != score : !sum.banned && sum.score > 0)
                world_fail(world,
                           "a player's events up to epoch %" PRIu64 " add up to %" PRId64
                           "%s, but the board has %" PRId64,
                           epoch, sum.score, sum.banned ? ", banned" : "", score);
        }
    }
    free(list);
}
