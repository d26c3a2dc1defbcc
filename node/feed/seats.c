#include "node/feed/seats.h"

#include "cluster/base/check.h"

void seats_acquire(struct seats *seats, struct seat *seat)
{
    const uint16_t slot = seat->caller.slot;
    CHECK(!seat->occupied);
    seat->occupied = true;
    seats->occupied++;
    if (seat->privileged)
        return;
    if (seats->counts[slot]++ == 0)
        TAILQ_INIT(&seats->lists[slot]);
    TAILQ_INSERT_TAIL(&seats->lists[slot], seat, entry);
}

void seats_release(struct seats *seats, struct seat *seat)
{
    if (!seat->occupied)
        return;
    seat->occupied = false;
    seats->occupied--;
    if (seat->privileged)
        return;
    seats->counts[seat->caller.slot]--;
    TAILQ_REMOVE(&seats->lists[seat->caller.slot], seat, entry);
}

struct seat *seats_victim(const struct seats *seats, const struct http_caller *newcomer,
                          bool privileged)
{
    size_t largest = 0;
    for (size_t slot = 1; slot < HTTP_SLOTS; slot++) {
        if (seats->counts[slot] > seats->counts[largest])
            largest = slot;
    }
    const uint32_t needed = privileged ? 1 : seats->counts[newcomer->slot] + 2;
    return seats->counts[largest] >= needed ? TAILQ_FIRST(&seats->lists[largest]) : NULL;
}
