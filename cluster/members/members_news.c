/* cluster/members/members_news.c -- Dissemination: selects the updates to gossip, their recipients
 * and their retransmissions. */
#include "cluster/base/check.h"
#include "cluster/members/members_internal.h"

/* Returns how often a rumour is transmitted. Each copy goes to a random member, so it reaches all
 * with high probability; anti-entropy covers the rest. */
static uint8_t copies(const struct members *members)
{
    uint8_t bits = 0;
    for (uint32_t n = members->count; n > 0; n /= 2)
        bits++;
    return (uint8_t)(4 + 2 * bits);
}

static void arm(struct members *members, uint32_t index)
{
    struct entry *entry = &members->entries[index];
    if (entry->pending)
        return;
    CHECK(members->pending_count < members->members_max);
    entry->pending = true;
    members->pending[members->pending_count++] = (uint16_t)index;
}

void news_arm(struct members *members, uint32_t index)
{
    members->entries[index].news_left = copies(members);
    arm(members, index);
}

void news_arm_few(struct members *members, uint32_t index)
{
    if (members->entries[index].news_left > FANOUT)
        members->entries[index].news_left = FANOUT;
}

void news_arm_hints(struct members *members, uint32_t index)
{
    members->entries[index].hints_left = copies(members);
    arm(members, index);
}

static struct rumour *add_rumour(struct members_output *output)
{
    if (output->rumour_count == MEMBERS_RUMOURS_MAX)
        return NULL;
    struct rumour *rumour = &output->rumours[output->rumour_count++];
    *rumour = (struct rumour){0};
    return rumour;
}

static bool add_life(const struct members *members, uint32_t index, struct members_output *output)
{
    const struct entry *entry = &members->entries[index];
    struct rumour *rumour = add_rumour(output);
    if (rumour == NULL)
        return false;
    rumour->id = entry->id;
    rumour->life = entry->life;
    rumour->details = &members->details[index];
    rumour->accusation_count = entry->accusation_count;
    for (uint32_t i = 0; i < entry->accusation_count; i++)
        rumour->accusations[i] = entry->accusations[i];
    return true;
}

static bool add_hints(const struct members *members, uint32_t index, struct members_output *output)
{
    const struct entry *entry = &members->entries[index];
    struct rumour *rumour = add_rumour(output);
    if (rumour == NULL)
        return false;
    rumour->id = entry->id;
    rumour->life.boot = entry->life.boot;
    rumour->hints = &members->hints[index];
    return true;
}

bool news_record(const struct members *members, uint32_t index, struct members_output *output)
{
    CHECK(members->entries[index].life.liveness != LIVENESS_UNHEARD);
    if (!add_life(members, index, output))
        return false;
    if (members->hints[index].version > 0)
        output->rumours[output->rumour_count - 1].hints = &members->hints[index];
    return true;
}

/* Liveness comes before hints; within each, the least transmitted comes first. */
static uint32_t urgency(const struct entry *entry)
{
    return entry->news_left > 0 ? UINT32_C(256) + entry->news_left : entry->hints_left;
}

struct picks {
    uint32_t count;
    uint16_t indexes[MESSAGE_NEWS_MAX]; /* the most urgent first */
};

static void pick(const struct members *members, struct picks *picks)
{
    picks->count = 0;
    for (uint32_t i = 0; i < members->pending_count; i++) {
        const uint16_t index = members->pending[i];
        const uint32_t wanted = urgency(&members->entries[index]);
        uint32_t at = picks->count;
        while (at > 0 && urgency(&members->entries[picks->indexes[at - 1]]) < wanted)
            at--;
        if (at == MESSAGE_NEWS_MAX)
            continue;
        picks->count += picks->count < MESSAGE_NEWS_MAX;
        for (uint32_t j = picks->count - 1; j > at; j--)
            picks->indexes[j] = picks->indexes[j - 1];
        picks->indexes[at] = index;
    }
}

static void count_sent(uint8_t *left, uint32_t times)
{
    *left = (uint8_t)(*left > times ? *left - times : 0);
}

static void drop_exhausted(struct members *members)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < members->pending_count; i++) {
        struct entry *entry = &members->entries[members->pending[i]];
        entry->pending = entry->news_left > 0 || entry->hints_left > 0;
        if (entry->pending)
            members->pending[kept++] = members->pending[i];
    }
    members->pending_count = kept;
}

/* Appends the picked rumours and counts `times` transmissions of each. The life of `without` is
 * already in the message. */
static void add_picks(struct members *members, const struct picks *picks, uint32_t times,
                      uint32_t without, struct members_output *output)
{
    for (uint32_t i = 0; i < picks->count; i++) {
        const uint32_t index = picks->indexes[i];
        struct entry *entry = &members->entries[index];
        if (entry->news_left > 0) {
            if (index != without && !add_life(members, index, output))
                break;
            count_sent(&entry->news_left, times);
        } else {
            if (!add_hints(members, index, output))
                break;
            count_sent(&entry->hints_left, times);
        }
    }
    drop_exhausted(members);
}

struct members_bundle news_for(struct members *members, uint64_t to, struct members_output *output)
{
    const uint32_t first = output->rumour_count;
    /* Every message to an accused member carries the accusation, so that it can refute it. */
    const uint32_t index = roster_index(members, to);
    uint32_t without = ROSTER_NONE;
    if (index != ROSTER_NONE && members->entries[index].life.liveness > LIVENESS_ALIVE &&
        add_life(members, index, output))
        without = index;
    /* Every message carries our newest hints, so losing one does no lasting harm. */
    if (members->hints[SELF].version > 0)
        (void)add_hints(members, SELF, output);
    struct picks picks;
    pick(members, &picks);
    add_picks(members, &picks, 1, without, output);
    CHECK(output->rumour_count - first <= GOSSIP_RUMOURS_MAX);
    return (struct members_bundle){&output->rumours[first], output->rumour_count - first};
}

static_assert(PINGS_MAX + HELPERS + 1 + TOUCHES + FANOUT + MESSAGE_NEWS_MAX <= MEMBERS_SENDS_MAX,
              "a tick's nacks, ping requests, probe, touches and news fit");
static_assert(MEMBERS_MAX / GOSSIP_RUMOURS_MAX + 1 <= MEMBERS_SENDS_MAX, "a whole view fits");

void news_send(struct members_output *output, uint64_t to, const struct gossip *message)
{
    CHECK(to != 0);
    CHECK(output->send_count < MEMBERS_SENDS_MAX);
    output->sends[output->send_count++] = (struct members_send){.to = to, .message = *message};
}

/* Chooses random members, plus those whose suspicion or failure is gossiped for the first time, so
 * that they can refute it at once. */
static uint32_t choose(struct members *members, const struct picks *picks,
                       uint64_t targets[FANOUT + MESSAGE_NEWS_MAX])
{
    uint32_t count = roster_pick(members, FANOUT, 0, targets);
    const uint8_t first_time = copies(members);
    for (uint32_t i = 0; i < picks->count; i++) {
        const struct entry *entry = &members->entries[picks->indexes[i]];
        const bool accused =
            entry->life.liveness == LIVENESS_SUSPECT || entry->life.liveness == LIVENESS_FAILED;
        if (!accused || entry->news_left != first_time)
            continue;
        bool there = false;
        for (uint32_t j = 0; j < count; j++)
            there |= targets[j] == entry->id;
        if (!there)
            targets[count++] = entry->id;
    }
    return count;
}

bool news_wait(const struct members *members)
{
    for (uint32_t i = 0; i < members->pending_count; i++) {
        if (members->entries[members->pending[i]].news_left > 0)
            return true;
    }
    return false;
}

void news_flush(struct members *members, struct members_output *output)
{
    if (members->pending_count == 0 || members->last_us < members->next_flush_us)
        return;
    struct picks picks;
    pick(members, &picks);
    /* Hints alone can wait for the next ping. */
    while (picks.count > 0 && members->entries[picks.indexes[picks.count - 1]].news_left == 0)
        picks.count--;
    if (picks.count == 0)
        return;
    uint64_t targets[FANOUT + MESSAGE_NEWS_MAX];
    const uint32_t count = choose(members, &picks, targets);
    if (count == 0)
        return;
    members->next_flush_us = members->last_us + FLUSH_US;
    const uint32_t first = output->rumour_count;
    add_picks(members, &picks, count, ROSTER_NONE, output);
    const struct gossip message = {
        .kind = GOSSIP_NEWS,
        .rumours = &output->rumours[first],
        .rumour_count = output->rumour_count - first,
    };
    for (uint32_t i = 0; i < count; i++)
        news_send(output, targets[i], &message);
}
