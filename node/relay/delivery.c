#include "node/relay/delivery.h"

#include <string.h>

#include "cluster/base/check.h"

#define PASSED_AFTER 4    /* failures: some two seconds */
#define PROVEN       3    /* refusals that count only beside another event */
#define ALONE        120  /* two hours: so many more there are where none can be sent beside it */
#define LATE_MS      1000 /* others need not wait for an answer that takes longer */

void deliveries_begin(struct deliveries *deliveries, const struct relay_position *place)
{
    *deliveries = (struct deliveries){.attempts = deliveries->attempts};
    memcpy(deliveries->over, place->last, sizeof deliveries->over);
}

void deliveries_turn(struct deliveries *deliveries)
{
    memset(deliveries->begun, 0, sizeof deliveries->begun);
    deliveries->first = 0;
}

/* --- What may travel -------------------------------------------------------------------------- */

/* The last one before it in its range. NULL: all before it are over. */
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

/* What he took was sent after it: so it is this event that he does not answer. */
static bool is_passed(const struct deliveries *deliveries, const struct delivery *delivery,
                      uint64_t now_ms)
{
    return delivery->passed || (delivery->range != EVENT_RANGE_NONE && hangs(delivery, now_ms) &&
                                deliveries->newest > delivery->number);
}

/* Whether all that is open has failed or hangs, and one of them often or for the first time, so
 * that only another event can show whose fault it is. */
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

/* The batch's next event whose range is free; `count`: there is none. */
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
    struct delivery *capacity = NULL;
    for (uint32_t i = 0; i < DELIVERIES_MAX && capacity == NULL; i++)
        capacity = deliveries->list[i].open ? NULL : &deliveries->list[i];
    while (deliveries->first < batch->count && deliveries->begun[deliveries->first])
        deliveries->first++;
    if (capacity == NULL || deliveries->first == batch->count)
        return NULL;
    uint32_t at = find_next(deliveries, batch, now_ms);
    if (at == batch->count && is_stuck(deliveries, now_ms))
        at = deliveries->first;
    if (at == batch->count)
        return NULL;
    const struct relay_event *event = &batch->events[at];
    *capacity = (struct delivery){
        .open = true, .range = event->range, .hlc = event->hlc, .taken = deliveries->taken};
    memcpy(capacity->id, event->id, sizeof capacity->id);
    deliveries->begun[at] = true;
    *ret_at = at;
    return capacity;
}

/* Beside one that nobody passes it is sent once each time that that one has failed, and at once:
 * who took it later might have taken the first one by then. And once when that one hangs for the
 * first time: if both do, they wait for a receiver who is away. */
uint64_t delivery_due_ms(const struct deliveries *deliveries, const struct delivery *delivery,
                         uint64_t now_ms)
{
    if (!delivery->open || delivery->sent)
        return DELIVERY_NOT_YET;
    const struct delivery *before = find_before(deliveries, delivery->range, delivery->hlc);
    if (before == NULL || is_passed(deliveries, before, now_ms))
        return delivery->wait_ms;
    const bool turn =
        before->sent ? hangs(before, now_ms) && before->failures == 0 && delivery->failures == 0
                     : before->failures != delivery->turn && before->taken == deliveries->taken;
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

/* --- What comes of it ------------------------------------------------------------------------- */

void delivery_over(struct deliveries *deliveries, struct delivery *delivery)
{
    CHECK(delivery->open);
    if (delivery->range != EVENT_RANGE_NONE && delivery->hlc > deliveries->over[delivery->range])
        deliveries->over[delivery->range] = delivery->hlc;
    *delivery = (struct delivery){.open = false};
}

void delivery_taken(struct deliveries *deliveries, struct delivery *delivery)
{
    deliveries->taken++;
    if (delivery->number > deliveries->newest)
        deliveries->newest = delivery->number;
    delivery_over(deliveries, delivery);
}

/* Whether nothing can travel until one of them is over. One that was sent for the first time may be
 * at any moment. */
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
    const bool proven = delivery->taken != deliveries->taken;
    const uint32_t last = DELIVERY_PATIENCE * (deliveries->attempts + (alone ? ALONE : 0));
    CHECK(delivery->sent);
    /* Others have waited long enough after one that takes as long as many. */
    if (hangs(delivery, now_ms) && delivery->failures < PASSED_AFTER)
        delivery->failures = PASSED_AFTER - 1;
    delivery->failures++;
    delivery->sent = false;
    delivery->taken = deliveries->taken;
    if (proven && !alone && delivery->failures >= PASSED_AFTER)
        delivery->passed = true;
    if (alone ? refused : proven || delivery->counted + DELIVERY_PATIENCE * PROVEN < last)
        delivery->counted += refused ? DELIVERY_PATIENCE : 1;
    return delivery->counted >=
           (delivery->passed && is_full(deliveries) ? last / DELIVERY_PATIENCE : last);
}

/* --- How far it has come ---------------------------------------------------------------------- */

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

bool deliveries_all_over(const struct deliveries *deliveries)
{
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        if (deliveries->list[i].open)
            return false;
    }
    return true;
}

void deliveries_place(const struct deliveries *deliveries, const struct relay_batch *batch,
                      struct relay_position *place)
{
    uint64_t before = UINT64_MAX; /* the first of them that is open */
    if (find_before(deliveries, EVENT_RANGE_NONE, UINT64_MAX) != NULL)
        return;
    memcpy(place->last, deliveries->over, sizeof place->last);
    for (uint32_t i = 0; i < DELIVERIES_MAX; i++) {
        const struct delivery *delivery = &deliveries->list[i];
        if (!delivery->open)
            continue;
        if (place->last[delivery->range] >= delivery->hlc)
            place->last[delivery->range] = delivery->hlc - 1;
        if (before >= delivery->hlc)
            before = delivery->hlc - 1;
    }
    if (!has_begun_all(deliveries, batch))
        return;
    if (before == UINT64_MAX)
        place_move(place, batch->cursor);
    else
        cursor_cut(place->cursor, batch->cursor, before);
}
