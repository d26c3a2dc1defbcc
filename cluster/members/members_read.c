/* cluster/members/members_read.c -- Read-only accessors of the membership view. */
#include "cluster/base/check.h"
#include "cluster/members/members_internal.h"

uint32_t members_count(const struct members *members)
{
    return members->count;
}

struct members_view members_at(const struct members *members, uint32_t index)
{
    CHECK(index < members->count);
    const struct entry *entry = &members->entries[index];
    return (struct members_view){
        .id = entry->id,
        .life = entry->life,
        .routable = life_routable(&entry->life),
        .listed = entry->listed,
        .details = &members->details[index],
        .hints = &members->hints[index],
        .measured = entry->measured,
        .clock_offset_us = entry->clock_offset_us,
        .clock_error_us = entry->clock_error_us,
        .measured_us = entry->measured_us,
        .round_trip_us = ping_times_shortest_us(&entry->ping_times, members->last_us),
    };
}

bool members_find(const struct members *members, uint64_t id, struct members_view *ret_view)
{
    const uint32_t index = roster_index(members, id);
    if (index == ROSTER_NONE)
        return false;
    *ret_view = members_at(members, index);
    return true;
}

uint64_t members_digest(const struct members *members)
{
    uint64_t digest = 0;
    for (uint32_t i = 0; i < GOSSIP_BUCKETS; i++)
        digest ^= members->buckets[i];
    return digest;
}

uint32_t members_live(const struct members *members)
{
    return members->live;
}

uint32_t members_health(const struct members *members)
{
    return members->health;
}

bool members_usurped(const struct members *members)
{
    return members->usurped;
}
