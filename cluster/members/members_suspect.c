/* cluster/members/members_suspect.c -- Suspicion timeouts.
 *
 * As in Lifeguard, section IV.B, the first observer's suspicion starts the longest timeout. Each
 * further independent observer shortens it, up to HELPERS or as many as the cluster has:
 *
 *      longest - (longest - shortest) * log(further + 1) / log(expected + 1) */
#include "cluster/base/check.h"
#include "cluster/members/members_internal.h"

/* The longest timeout, as a multiple of the shortest's base value. */
#define LONGEST_TIMES 6

/* 1000 * log(further + 1) / log(expected + 1), by expected (from 1) and further. */
static const uint16_t shortened[HELPERS][HELPERS + 1] = {
    {0, 1000, 1000, 1000},
    {0, 631, 1000, 1000},
    {0, 500, 792, 1000},
};

/* The minimum is scaled up in larger clusters, where gossip takes more hops. */
static uint64_t shortest_us(const struct members *members, const struct timeouts *timeouts)
{
    uint64_t digits = 1;
    for (uint32_t n = members->live; n > 10; n /= 10)
        digits++;
    return digits * 1000 * timeouts->suspicion_ms;
}

/* Counts the possible observers of a suspect, excluding this node. */
static uint32_t others(const struct members *members)
{
    return members->live > 2 ? members->live - 2 : 0;
}

static uint64_t suspicion_timeout_us(const struct members *members, const struct entry *entry)
{
    const uint64_t shortest = shortest_us(members, &members->timeouts);
    const uint32_t expected = others(members) < HELPERS ? others(members) : HELPERS;
    if (expected == 0)
        return shortest;
    const uint32_t further = entry->accusation_count > 0 ? entry->accusation_count - 1u : 0;
    const struct timeouts base = timeouts_for(0);
    const uint64_t longest = shortest + (LONGEST_TIMES - 1) * shortest_us(members, &base);
    const uint16_t part = shortened[expected - 1][further < HELPERS ? further : HELPERS];
    return longest - (longest - shortest) * part / 1000;
}

static bool is_refused(const struct entry *entry)
{
    for (uint32_t i = 0; i < entry->accusation_count; i++) {
        if (entry->accusations[i].refused)
            return true;
    }
    return false;
}

/* Recomputes the deadline after new evidence. */
static void set_deadline(const struct members *members, struct entry *entry)
{
    CHECK(entry->life.liveness == LIVENESS_SUSPECT);
    const bool twice =
        entry->accusation_count >= 2 || (others(members) == 0 && entry->own_evidence >= 2);
    uint64_t due_us = entry->since_us + suspicion_timeout_us(members, entry);
    const uint64_t refuted_us = members->last_us + UINT64_C(1000) * members->timeouts.refutation_ms;
    if (twice && is_refused(entry) && due_us > refuted_us)
        due_us = refuted_us;
    if (due_us < entry->deadline_us)
        entry->deadline_us = due_us;
}

/* Returns false if the accusation is known, or if the list is full and it adds nothing. */
static bool add_accusation(struct entry *entry, const struct accusation *accusation)
{
    for (uint32_t i = 0; i < entry->accusation_count; i++) {
        struct accusation *known = &entry->accusations[i];
        if (known->observer != accusation->observer)
            continue;
        const bool news = accusation->refused && !known->refused;
        known->refused |= accusation->refused;
        return news;
    }
    if (entry->accusation_count < OBSERVERS_MAX) {
        entry->accusations[entry->accusation_count++] = *accusation;
        return true;
    }
    if (!accusation->refused || is_refused(entry))
        return false;
    entry->accusations[OBSERVERS_MAX - 1] = *accusation;
    return true;
}

void suspect_accuse(struct members *members, uint32_t index, bool refused,
                    struct members_output *output)
{
    CHECK(index != SELF);
    struct entry *entry = &members->entries[index];
    if (!life_routable(&entry->life))
        return;
    if (entry->life.liveness == LIVENESS_ALIVE) {
        struct life life = entry->life;
        life.liveness = LIVENESS_SUSPECT;
        roster_set_life(members, index, &life, output);
        entry->deadline_us = UINT64_MAX;
    }
    const struct accusation accusation = {.observer = members->entries[SELF].id,
                                          .refused = refused};
    if (add_accusation(entry, &accusation))
        news_arm(members, index);
    if (entry->own_evidence < UINT8_MAX)
        entry->own_evidence++;
    set_deadline(members, entry);
}

void suspect_hear(struct members *members, uint32_t index, const struct rumour *rumour)
{
    CHECK(index != SELF);
    struct entry *entry = &members->entries[index];
    if (entry->life.liveness != LIVENESS_SUSPECT)
        return;
    if (entry->accusation_count == 0)
        entry->deadline_us = UINT64_MAX;
    bool news = false;
    for (uint32_t i = 0; i < rumour->accusation_count && i < OBSERVERS_MAX; i++) {
        const struct accusation *accusation = &rumour->accusations[i];
        if (accusation->observer != 0 && accusation->observer != entry->id)
            news |= add_accusation(entry, accusation);
    }
    if (news)
        news_arm(members, index);
    set_deadline(members, entry);
}

void suspect_expire(struct members *members, struct members_output *output)
{
    for (uint32_t i = 1; i < members->count && members->suspects > 0; i++) {
        const struct entry *entry = &members->entries[i];
        if (entry->life.liveness != LIVENESS_SUSPECT || members->last_us < entry->deadline_us)
            continue;
        struct life life = entry->life;
        life.liveness = LIVENESS_FAILED;
        roster_set_life(members, i, &life, output);
    }
}

void suspect_delay(struct members *members, uint64_t gap_us)
{
    for (uint32_t i = 1; i < members->count; i++) {
        struct entry *entry = &members->entries[i];
        if (entry->life.liveness != LIVENESS_SUSPECT)
            continue;
        entry->since_us += gap_us;
        entry->deadline_us += gap_us;
    }
}

void suspect_adjust_health(struct members *members, int change)
{
    if (change < 0)
        members->health -= members->health > 0;
    else if (members->health + (uint32_t)change < HEALTH_MAX)
        members->health += (uint32_t)change;
    else
        members->health = HEALTH_MAX;
}
