#include "node/http/http_slots.h"

#include "cluster/base/check.h"

void http_slots_init(struct http_slots *slots, struct http_usage *usage)
{
    slots->usage = usage;
    TAILQ_INIT(&slots->reserve);
    TAILQ_INIT(&slots->turns);
    for (size_t i = 0; i <= HTTP_SLOT_PRIVILEGED; i++) {
        struct http_slot *slot = &slots->slots[i];
        TAILQ_INIT(&slot->waiting);
        TAILQ_INIT(&slot->handled);
        TAILQ_INIT(&slot->ready);
        TAILQ_INIT(&slot->freeable);
    }
}

/* --- Connections ------------------------------------------------------------------------------ */

static void append(struct http_slots *slots, struct http_seat *seat, bool handled, uint64_t now_us)
{
    struct http_slot *slot = &slots->slots[seat->slot];
    seat->list = handled ? &slot->handled : &slot->waiting;
    if (seat->reserve)
        seat->list = &slots->reserve;
    seat->since_us = now_us;
    TAILQ_INSERT_TAIL(seat->list, seat, by_age);
}

void http_slots_enter(struct http_slots *slots, struct http_seat *seat, uint64_t now_us)
{
    CHECK(seat->list == NULL);
    CHECK(seat->slot <= HTTP_SLOT_PRIVILEGED);
    append(slots, seat, false, now_us);
    if (seat->reserve) {
        slots->reserved++;
    } else {
        slots->usage->connections++;
        slots->usage->connections_of[seat->slot]++;
    }
}

bool http_slots_try_enter(struct http_slots *slots, struct http_seat *seat, size_t connections_max,
                          uint64_t now_us)
{
    struct http_usage *usage = slots->usage;
    size_t count = usage->connections;
    CHECK(seat->list == NULL);
    CHECK(!seat->reserve);
    do {
        if (count >= connections_max)
            return false;
    } while (!atomic_compare_exchange_weak(&usage->connections, &count, count + 1));
    usage->connections_of[seat->slot]++;
    append(slots, seat, false, now_us);
    return true;
}

void http_slots_leave(struct http_slots *slots, struct http_seat *seat)
{
    if (seat->list == NULL)
        return;
    TAILQ_REMOVE(seat->list, seat, by_age);
    seat->list = NULL;
    if (seat->reserve) {
        slots->reserved--;
    } else {
        slots->usage->connections--;
        slots->usage->connections_of[seat->slot]--;
    }
}

void http_slots_touch(struct http_slots *slots, struct http_seat *seat, bool handled,
                      uint64_t now_us)
{
    if (seat->list == NULL)
        return;
    TAILQ_REMOVE(seat->list, seat, by_age);
    append(slots, seat, handled, now_us);
}

void http_slots_promote(struct http_slots *slots, struct http_seat *seat, uint64_t now_us)
{
    if (seat->list == NULL || seat->slot == HTTP_SLOT_PRIVILEGED)
        return;
    const struct http_seat before = *seat;
    http_slots_unqueue(slots, seat);
    http_slots_set_bytes(slots, seat, 0, 0);
    if (!seat->reserve) {
        slots->usage->connections_of[seat->slot]--;
        slots->usage->connections_of[HTTP_SLOT_PRIVILEGED]++;
    }
    seat->slot = HTTP_SLOT_PRIVILEGED;
    http_slots_touch(slots, seat, false, now_us);
    http_slots_set_bytes(slots, seat, before.bytes, before.pinned);
    if (before.ready)
        http_slots_queue(slots, seat);
}

/* Returns when the slot's oldest connection began to wait. */
static uint64_t waiting_since_us(const struct http_slots *slots, size_t slot)
{
    const struct http_seat *first = TAILQ_FIRST(&slots->slots[slot].waiting);
    return first != NULL ? first->since_us : UINT64_MAX;
}

/* Of equal slots, the one with the oldest connection is chosen. */
static size_t most_connections(const struct http_slots *slots)
{
    size_t best = 0;
    uint32_t most = slots->usage->connections_of[0];
    for (size_t i = 1; i < HTTP_SLOTS; i++) {
        const uint32_t count = slots->usage->connections_of[i];
        if (count < most || count == 0)
            continue;
        if (count > most || waiting_since_us(slots, i) < waiting_since_us(slots, best)) {
            best = i;
            most = count;
        }
    }
    return best;
}

static struct http_seat *first_idle(const struct http_slots *slots, size_t slot,
                                    uint64_t idle_since_us)
{
    struct http_seat *first = TAILQ_FIRST(&slots->slots[slot].waiting);
    return first != NULL && first->since_us <= idle_since_us ? first : NULL;
}

struct http_seat *http_slots_connection_victim(const struct http_slots *slots, uint16_t slot,
                                               uint64_t idle_since_us)
{
    const size_t largest = most_connections(slots);
    if (slots->usage->connections_of[largest] > slots->usage->connections_of[slot]) {
        const struct http_slot *other = &slots->slots[largest];
        return TAILQ_FIRST(TAILQ_EMPTY(&other->waiting) ? &other->handled : &other->waiting);
    }
    struct http_seat *idle = first_idle(slots, largest, idle_since_us);
    if (idle == NULL &&
        (slot == HTTP_SLOT_PRIVILEGED || slots->usage->connections_of[largest] == 0))
        idle = first_idle(slots, HTTP_SLOT_PRIVILEGED, idle_since_us);
    return idle;
}

/* --- Buffers ---------------------------------------------------------------------------------- */

void http_slots_set_bytes(struct http_slots *slots, struct http_seat *seat, size_t bytes,
                          size_t pinned)
{
    CHECK(pinned <= bytes);
    struct http_seats *freeable = &slots->slots[seat->slot].freeable;
    if (bytes > pinned && seat->bytes == seat->pinned)
        TAILQ_INSERT_TAIL(freeable, seat, by_buffer);
    else if (bytes == pinned && seat->bytes > seat->pinned)
        TAILQ_REMOVE(freeable, seat, by_buffer);
    slots->bytes = slots->bytes - seat->bytes + bytes;
    /* The differences may wrap around. The total changes first, for http_limits_enforce_here. */
    if (bytes != seat->bytes) {
        slots->usage->bytes += bytes - seat->bytes;
        slots->usage->bytes_of[seat->slot] += bytes - seat->bytes;
    }
    if (pinned != seat->pinned) {
        slots->usage->pinned += pinned - seat->pinned;
        slots->usage->pinned_of[seat->slot] += pinned - seat->pinned;
    }
    seat->bytes = bytes;
    seat->pinned = pinned;
}

struct http_seat *http_slots_buffer_victim(const struct http_slots *slots)
{
    size_t best = HTTP_SLOT_PRIVILEGED;
    size_t most = 0;
    for (size_t i = 0; i < HTTP_SLOTS; i++) {
        const size_t bytes = slots->usage->bytes_of[i];
        if (bytes > most && bytes > slots->usage->pinned_of[i]) {
            best = i;
            most = bytes;
        }
    }
    return TAILQ_FIRST(&slots->slots[best].freeable);
}

/* --- Turns ------------------------------------------------------------------------------------ */

void http_slots_queue(struct http_slots *slots, struct http_seat *seat)
{
    struct http_slot *slot = &slots->slots[seat->slot];
    if (seat->ready)
        return;
    if (TAILQ_EMPTY(&slot->ready) && seat->slot != HTTP_SLOT_PRIVILEGED)
        TAILQ_INSERT_TAIL(&slots->turns, slot, by_turn);
    TAILQ_INSERT_TAIL(&slot->ready, seat, by_turn);
    seat->ready = true;
    slots->ready++;
}

void http_slots_unqueue(struct http_slots *slots, struct http_seat *seat)
{
    struct http_slot *slot = &slots->slots[seat->slot];
    if (!seat->ready)
        return;
    TAILQ_REMOVE(&slot->ready, seat, by_turn);
    if (TAILQ_EMPTY(&slot->ready) && seat->slot != HTTP_SLOT_PRIVILEGED)
        TAILQ_REMOVE(&slots->turns, slot, by_turn);
    seat->ready = false;
    slots->ready--;
}

/* Returns the first connection of the next turn, or NULL. */
static struct http_seat *begin_turn(struct http_slots *slots)
{
    struct http_slot *slot = TAILQ_FIRST(&slots->turns);
    struct http_seat *seat = TAILQ_FIRST(&slots->slots[HTTP_SLOT_PRIVILEGED].ready);
    if (slot != NULL && (seat == NULL || !slots->privileged_next)) {
        seat = TAILQ_FIRST(&slot->ready);
        TAILQ_REMOVE(&slots->turns, slot, by_turn);
        TAILQ_INSERT_TAIL(&slots->turns, slot, by_turn);
    }
    if (seat == NULL)
        return NULL;
    slots->privileged_next = seat->slot != HTTP_SLOT_PRIVILEGED;
    slots->turn_slot = seat->slot;
    slots->turn_used_us = 0;
    return seat;
}

struct http_seat *http_slots_next(struct http_slots *slots)
{
    struct http_seat *seat = TAILQ_FIRST(&slots->slots[slots->turn_slot].ready);
    if (seat == NULL || slots->turn_used_us == 0)
        seat = begin_turn(slots);
    if (seat != NULL)
        http_slots_unqueue(slots, seat);
    return seat;
}

void http_slots_charge(struct http_slots *slots, uint64_t used_us, uint64_t turn_us)
{
    slots->turn_used_us += used_us + 1;
    if (slots->turn_used_us >= turn_us)
        slots->turn_used_us = 0;
}
