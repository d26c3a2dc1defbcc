/* cluster/members/members_merge.c -- Merging of received rumours into the local view. */
#include <string.h>

#include "cluster/members/members_internal.h"

/* Announces this node as alive, or as left, in the incarnation after this one. */
static void raise_incarnation(struct members *members, uint64_t incarnation)
{
    /* Only a forged rumour reaches this limit. It cannot be refuted until a restart. */
    if (incarnation >= INCARNATION_MAX)
        return;
    const struct life life = {
        .boot = members->entries[SELF].life.boot,
        .incarnation = incarnation + 1,
        .liveness = members->leaving ? LIVENESS_LEFT : LIVENESS_ALIVE,
    };
    roster_set_life(members, SELF, &life, NULL);
}

/* A rumour about this node that it did not start. Refute it with a higher incarnation. */
static void refute(struct members *members, const struct life *rumoured)
{
    const struct life *own = &members->entries[SELF].life;
    if (rumoured->boot > own->boot)
        members->usurped = true;
    if (rumoured->boot != own->boot || life_compare(rumoured, own) <= 0)
        return;
    if (rumoured->liveness != LIVENESS_ALIVE)
        suspect_adjust_health(members, 1);
    raise_incarnation(members, rumoured->incarnation);
}

/* Within one boot, the higher version wins. */
static void merge_hints(struct members *members, uint32_t index, const struct rumour *rumour)
{
    if (rumour->hints == NULL || index == SELF ||
        rumour->life.boot != members->entries[index].life.boot)
        return;
    struct member_hints *known = &members->hints[index];
    if (rumour->hints->version <= known->version)
        return;
    *known = *rumour->hints;
    news_arm_hints(members, index);
}

static void merge_life(struct members *members, uint32_t index, const struct rumour *rumour,
                       struct members_output *output)
{
    struct entry *entry = &members->entries[index];
    const int newer = life_compare(&rumour->life, &entry->life);
    if (newer > 0) {
        if (!life_same(&rumour->life, &entry->life))
            members->details[index] = *rumour->details;
        roster_set_life(members, index, &rumour->life, output);
    }
    if (newer >= 0)
        suspect_hear(members, index, rumour);
}

/* Rejects values that no correct node sends. */
static bool is_valid(const struct rumour *rumour)
{
    if (rumour->id == 0 || rumour->life.boot == 0 || rumour->life.incarnation > INCARNATION_MAX ||
        (unsigned)rumour->life.liveness >= LIVENESS_COUNT)
        return false;
    return rumour->life.liveness == LIVENESS_UNHEARD || rumour->details != NULL;
}

void merge_rumour(struct members *members, const struct rumour *rumour, enum merge_from from,
                  struct members_output *output)
{
    if (!is_valid(rumour))
        return;
    uint32_t index = roster_index(members, rumour->id);
    const bool lives = rumour->life.liveness != LIVENESS_UNHEARD;
    if (index == SELF) {
        if (lives)
            refute(members, &rumour->life);
        return;
    }
    if (index == ROSTER_NONE && lives)
        index = roster_add(members, rumour->id, rumour->details);
    if (index == ROSTER_NONE)
        return;
    if (lives)
        merge_life(members, index, rumour, output);
    merge_hints(members, index, rumour);
    if (from != MERGE_NEWS && lives &&
        life_compare(&rumour->life, &members->entries[index].life) == 0)
        members->entries[index].echo = members->pull_number;
    if (from == MERGE_BULK)
        news_arm_few(members, index);
}
