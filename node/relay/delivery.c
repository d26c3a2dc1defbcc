#include "node/relay/delivery.h"

#include <string.h>

#include "cluster/base/check.h"

#define PASSED_AFTER 4    /* failures, about two seconds */
#define PROVEN       3    /* final rejections, which count only if another event succeeded */
#define ALONE        120  /* extra attempts (two hours) for an event that must go alone */
#define LATE_MS      1000 /* a slower response does not hold up other events */

void deliveries_begin(struct deliveries *deliveries, const struct relay_position *position)
{
    *deliveries = (struct deliveries){.attempts = deliveries->attempts};
    memcpy(deliveries->over, position->last, sizeof deliveries->over);
}

void deliveries_next_batch(struct deliveries *deliveries)
{
    memset(deliveries->begun, 0, sizeof deliveries->begun);
    deliveries->first = 0;
}

/* --- Scheduling ------------------------------------------------------------------------------- */

/* Returns the latest open delivery of the range before `hlc`, or NULL. */
static const struct delivery *find_before(const struct deliveries *deliveries, uint32_t range,
                                          uint64_t hlc)
{
    const struct delivery *before = NULL;
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        const struct delivery *other = &deliveries->list[i];
        if (other->open && other->range == range && other->hlc < hlc &&
            (before == NULL || other->hlc > before->hlc))
            before = other;
    }
    return before;
}

static bool hangs(const struct delivery *delivery, uint64_t now_ms)
{
    return delivery->sent && now_ms >= delivery->sent_ms + DELIVERY_HANGS_MS;
}

/* Returns true if later events may overtake this one. If the receiver accepted a later attempt
 * while this one hangs, the fault lies with this event. */
static bool is_passed(const struct deliveries *deliveries, const struct delivery *delivery,
                      uint64_t now_ms)
{
    return delivery->passed || (delivery->range != EVENT_RANGE_NONE && hangs(delivery, now_ms) &&
                                deliveries->newest > delivery->number);
}

/* Returns true if every open delivery has failed or hangs, and one failed repeatedly or hangs on
 * its first attempt. Only a probe can then show whether the event or the receiver is at fault. */
static bool is_stuck(const struct deliveries *deliveries, uint64_t now_ms)
{
    bool often = false;
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        const struct delivery *delivery = &deliveries->list[i];
        if (!delivery->open)
            continue;
        if (delivery->sent ? !hangs(delivery, now_ms) : delivery->failures == 0)
            return false;
        often = often || delivery->failures >= PASSED_AFTER || delivery->failures == 0;
    }
    return often;
}

/* Returns the index of the next event whose range is not blocked, or `batch->count`. */
static uint32_t find_next(const struct deliveries *deliveries, const struct relay_batch *batch,
                          uint64_t now_ms)
{
    bool busy[RANGES_MAX + 1] = {false};
    for (uint32_t i = deliveries->first; i < batch->count; i++) {
        const struct relay_event *event = &batch->events[i];
        if (deliveries->begun[i] || busy[event->range])
            continue;
        const struct delivery *before = find_before(deliveries, event->range, event->hlc);
        if (before == NULL || is_passed(deliveries, before, now_ms))
            return i;
        busy[event->range] = true;
    }
    return batch->count;
}

struct delivery *deliveries_open(struct deliveries *deliveries, const struct relay_batch *batch,
                                 uint64_t now_ms, uint32_t *ret_at)
{
    struct delivery *unused = NULL;
    for (uint32_t i = 0; i < DELIVERIES_MAX && unused == NULL; i++)
        unused = deliveries->list[i].open ? NULL : &deliveries->list[i];
    while (deliveries->first < batch->count && deliveries->begun[deliveries->first])
        deliveries->first++;
    if (unused == NULL || deliveries->first == batch->count)
        return NULL;
    uint32_t at = find_next(deliveries, batch, now_ms);
    if (at == batch->count && is_stuck(deliveries, now_ms))
        at = deliveries->first;
    if (at == batch->count)
        return NULL;
    const struct relay_event *event = &batch->events[at];
    *unused = (struct delivery){
        .open = true, .range = event->range, .hlc = event->hlc, .accepted = deliveries->accepted};
    memcpy(unused->id, event->id, sizeof unused->id);
    deliveries->begun[at] = true;
    *ret_at = at;
    return unused;
}

/* A probe behind a blocking event is sent once per failure of that event, immediately: any later,
 * the receiver might have recovered and would get them out of order. It is also sent once when the
 * blocking event first hangs; if both hang, the receiver is down. */
uint64_t delivery_due_ms(const struct deliveries *deliveries, const struct delivery *delivery,
                         uint64_t now_ms)
{
    if (!delivery->open || delivery->sent)
        return DELIVERY_NOT_YET;
    const struct delivery *before = find_before(deliveries, delivery->range, delivery->hlc);
    if (before == NULL || is_passed(deliveries, before, now_ms))
        return delivery->wait_ms;
    const bool turn =
        before->sent
            ? hangs(before, now_ms) && before->failures == 0 && delivery->failures == 0
            : before->failures != delivery->turn && before->accepted == deliveries->accepted;
    return turn ? 0 : DELIVERY_NOT_YET;
}

void delivery_send(struct deliveries *deliveries, struct delivery *delivery, uint64_t now_ms)
{
    CHECK(delivery->open && !delivery->sent);
    const struct delivery *before = find_before(deliveries, delivery->range, delivery->hlc);
    delivery->turn = before != NULL ? before->failures : 0;
    delivery->sent = true;
    delivery->sent_ms = now_ms;
    delivery->number = ++deliveries->sendings;
}

/* --- Results ---------------------------------------------------------------------------------- */

void delivery_close(struct deliveries *deliveries, struct delivery *delivery)
{
    CHECK(delivery->open);
    if (delivery->range != EVENT_RANGE_NONE && delivery->hlc > deliveries->over[delivery->range])
        deliveries->over[delivery->range] = delivery->hlc;
    *delivery = (struct delivery){.open = false};
}

void delivery_mark_accepted(struct deliveries *deliveries, struct delivery *delivery)
{
    deliveries->accepted++;
    if (delivery->number > deliveries->newest)
        deliveries->newest = delivery->number;
    delivery_close(deliveries, delivery);
}

/* Returns true if the window is full of failed deliveries. A first attempt does not count, as it
 * may complete at any moment. */
static bool is_full(const struct deliveries *deliveries)
{
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        if (!deliveries->list[i].open || deliveries->list[i].failures == 0)
            return false;
    }
    return true;
}

bool delivery_failed(struct deliveries *deliveries, struct delivery *delivery, uint64_t now_ms,
                     bool refused)
{
    const bool alone = delivery->range == EVENT_RANGE_NONE;
    const bool proven = delivery->accepted != deliveries->accepted;
    const uint32_t last = DELIVERY_PATIENCE * (deliveries->attempts + (alone ? ALONE : 0));
    CHECK(delivery->sent);
    /* One hang has delayed the other events as long as several quick failures. */
    if (hangs(delivery, now_ms) && delivery->failures < PASSED_AFTER)
        delivery->failures = PASSED_AFTER - 1;
    delivery->failures++;
    delivery->sent = false;
    delivery->accepted = deliveries->accepted;
    if (proven && !alone && delivery->failures >= PASSED_AFTER)
        delivery->passed = true;
    if (alone ? refused : proven || delivery->counted + DELIVERY_PATIENCE * PROVEN < last)
        delivery->counted += refused ? DELIVERY_PATIENCE : 1;
    return delivery->counted >=
           (delivery->passed && is_full(deliveries) ? last / DELIVERY_PATIENCE : last);
}

/* --- Progress --------------------------------------------------------------------------------- */

static bool has_begun_all(const struct deliveries *deliveries, const struct relay_batch *batch)
{
    for (uint32_t i = deliveries->first; i < batch->count; i++) {
        if (!deliveries->begun[i])
            return false;
    }
    return true;
}

bool deliveries_want_more(const struct deliveries *deliveries, const struct relay_batch *batch,
                          uint64_t now_ms)
{
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        const struct delivery *delivery = &deliveries->list[i];
        const bool late = delivery->sent && now_ms >= delivery->sent_ms + LATE_MS;
        if (delivery->open &&
            ((delivery->failures == 0 && !late) || delivery->range == EVENT_RANGE_NONE))
            return false;
    }
    return has_begun_all(deliveries, batch);
}

bool deliveries_all_closed(const struct deliveries *deliveries)
{
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        if (deliveries->list[i].open)
            return false;
    }
    return true;
}

void deliveries_update_position(const struct deliveries *deliveries,
                                const struct relay_batch *batch, struct relay_position *position)
{
    uint64_t before = UINT64_MAX; /* just below the earliest open stamp */
    if (find_before(deliveries, EVENT_RANGE_NONE, UINT64_MAX) != NULL)
        return;
    memcpy(position->last, deliveries->over, sizeof position->last);
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        const struct delivery *delivery = &deliveries->list[i];
        if (!delivery->open)
            continue;
        if (position->last[delivery->range] >= delivery->hlc)
            position->last[delivery->range] = delivery->hlc - 1;
        if (before >= delivery->hlc)
            before = delivery->hlc - 1;
    }
    if (!has_begun_all(deliveries, batch))
        return;
    if (before == UINT64_MAX)
        position_set_cursor(position, batch->cursor);
    else
        cursor_cut(position->cursor, batch->cursor, before);
}
