#include "cluster/system/reshape.h"

#include "cluster/base/check.h"

static uint32_t count_voters(const struct reshape *group, bool stays)
{
    uint32_t voters = 0;
    for (uint32_t i = 0; i < group->count; i++)
        voters += group->list[i].role == REPLICA_VOTER && group->list[i].stays == stays;
    return voters;
}

/* Returns true if a quorum is up to date after promoting this learner or removing this voter. */
static bool has_quorum_after(const struct reshape *group, const struct reshape_replica *changed)
{
    uint32_t voters = 0, current = 0;
    for (uint32_t i = 0; i < group->count; i++) {
        const struct reshape_replica *replica = &group->list[i];
        const bool votes = replica->role == REPLICA_VOTER;
        if (votes == (replica == changed))
            continue;
        voters++;
        current += replica->current;
    }
    return 2 * current > voters;
}

/* Counts the staying learners that could vote, and returns one in *ret_one. */
static uint32_t ready_learners(const struct reshape *group, const struct reshape_replica **ret_one)
{
    uint32_t ready = 0;
    for (uint32_t i = 0; i < group->count; i++) {
        const struct reshape_replica *replica = &group->list[i];
        if (replica->role != REPLICA_LEARNER || !replica->stays || !replica->current)
            continue;
        *ret_one = replica;
        ready++;
    }
    return ready;
}

/* Returns a leaving replica of this role, preferably a dead one, or NULL. */
static const struct reshape_replica *find_leaving(const struct reshape *group,
                                                  enum replica_role role)
{
    const struct reshape_replica *found = NULL;
    for (uint32_t i = 0; i < group->count; i++) {
        const struct reshape_replica *replica = &group->list[i];
        if (replica->role == role && !replica->stays &&
            (found == NULL || (replica->dead && !found->dead)))
            found = replica;
    }
    return found;
}

/* Prefers the placement's leader, which saves a second transfer. */
static const struct reshape_replica *find_successor(const struct reshape *group)
{
    const struct reshape_replica *found = NULL;
    for (uint32_t i = 0; i < group->count; i++) {
        const struct reshape_replica *replica = &group->list[i];
        if (replica->role == REPLICA_VOTER && replica->stays && replica->can_lead &&
            (found == NULL || replica->number == group->placed->leader))
            found = replica;
    }
    return found;
}

/* Returns the lowest staying replica that was never added, or else the highest such leaving one,
 * which is added briefly to prove its number unusable. Returns 0 if there is none or the
 * configuration is full. */
static uint64_t find_missing(const struct reshape *group)
{
    uint64_t missing = 0, passes = 0;
    for (uint32_t i = 0; i < group->placed->count; i++) {
        const struct placed_replica *replica = &group->placed->list[i];
        if (replica->number <= group->last)
            continue;
        if (replica->leaving)
            passes = replica->number > passes ? replica->number : passes;
        else if (missing == 0 || replica->number < missing)
            missing = replica->number;
    }
    if (group->count == REPLICA_SET_MAX)
        return 0;
    return missing != 0 ? missing : passes;
}

/* Returns how many learners must be ready before a promotion. An even number of voters is worse
 * than one fewer, unless a removal follows at once. */
static uint32_t learners_needed(uint32_t staying, uint32_t leaving)
{
    const uint32_t voters = staying + leaving;
    return voters == 1 || (voters % 2 == 1 && leaving == 0) ? 2 : 1;
}

/* Cases 1 to 3 of reshape.h. Returns false if the voters stay unchanged. */
static bool change_voters(const struct reshape *group, struct reshape_step *ret_step)
{
    const uint32_t staying = count_voters(group, true), leaving = count_voters(group, false);
    const struct reshape_replica *learner = NULL;
    const uint32_t ready = ready_learners(group, &learner);
    const struct reshape_replica *goes = find_leaving(group, REPLICA_VOTER);
    /* A group never shrinks back to one voter (replica_set_change). */
    const bool can_go = goes != NULL && staying + leaving > 2 && has_quorum_after(group, goes);
    const bool enough = staying >= group->voters;
    if (can_go && !goes->leads && (enough || (goes->dead && ready > 0))) {
        *ret_step = (struct reshape_step){.kind = RESHAPE_REMOVE, .replica = goes->number};
        return true;
    }
    if (!enough && ready >= learners_needed(staying, leaving) && has_quorum_after(group, learner)) {
        *ret_step = (struct reshape_step){.kind = RESHAPE_PROMOTE, .replica = learner->number};
        return true;
    }
    const struct reshape_replica *next = can_go && enough ? find_successor(group) : NULL;
    if (next != NULL)
        *ret_step = (struct reshape_step){.kind = RESHAPE_HAND_OVER, .replica = next->number};
    return next != NULL;
}

struct reshape_step reshape_next(const struct reshape *group)
{
    CHECK(group->count > 0);
    CHECK(group->count <= REPLICA_SET_MAX);
    struct reshape_step step = {.kind = RESHAPE_DONE};
    if (change_voters(group, &step))
        return step;
    step.replica = find_missing(group);
    if (step.replica != 0) {
        step.kind = RESHAPE_ADD;
        return step;
    }
    const struct reshape_replica *goes = find_leaving(group, REPLICA_LEARNER);
    if (goes != NULL) {
        step.kind = RESHAPE_REMOVE;
        step.replica = goes->number;
    } else if (count_voters(group, true) + count_voters(group, false) < group->voters) {
        step.kind = RESHAPE_WAIT;
    }
    return step;
}

bool reshape_is_out(const struct group_view *view, uint64_t number)
{
    for (uint32_t i = 0; i < view->replica_count; i++) {
        if (view->replicas[i].number == number)
            return false;
    }
    return number <= view->last_replica;
}
