#include "cluster/base/check.h"
#include "cluster/recovery/recovery.h"

static struct recovery_choice because(enum recovery_verdict verdict, uint32_t at)
{
    return (struct recovery_choice){.verdict = verdict, .at = at};
}

/* Checks that the directories can be combined. */
static struct recovery_choice judge(const struct recovery_directory *const *directories,
                                    uint32_t count)
{
    const struct recovery_directory *first = directories[0];
    for (uint32_t i = 0; i < count; i++) {
        const struct recovery_directory *directory = directories[i];
        if (directory->cluster == 0)
            return because(RECOVERY_EMPTY, i);
        if (directory->cluster != first->cluster)
            return because(directory->cluster == first->made_of ? RECOVERY_DONE : RECOVERY_FOREIGN,
                           i);
        for (uint32_t j = 0; j < i; j++) {
            if (directories[j]->node == directory->node)
                return because(RECOVERY_TWICE, i);
        }
    }
    return because(RECOVERY_POSSIBLE, 0);
}

/* Raft's "more up to date" rule for granting votes. */
static bool is_newer(const struct recovery_log *log, const struct recovery_log *than)
{
    return log->last_term != than->last_term ? log->last_term > than->last_term
                                             : log->index > than->index;
}

static void choose_log(const struct recovery_directory *const *directories, uint32_t count,
                       uint32_t group_index, struct recovery_choice *choice)
{
    struct recovery_log *above = &choice->above[group_index];
    struct recovery_log newest = {0};
    choice->newest[group_index] = count;
    for (uint32_t i = 0; i < count; i++) {
        const struct recovery_log *log = &directories[i]->logs[group_index];
        above->term = log->term > above->term ? log->term : above->term;
        above->index = log->index > above->index ? log->index : above->index;
        if (!is_newer(log, &newest))
            continue;
        newest = *log;
        choice->newest[group_index] = i;
    }
    above->last_term = newest.last_term;
}

void recovery_choose(const struct recovery_directory *const *directories, uint32_t count,
                     struct recovery_choice *ret_choice)
{
    CHECK(count >= 1);
    CHECK(count <= NODES_MAX);
    *ret_choice = judge(directories, count);
    if (ret_choice->verdict != RECOVERY_POSSIBLE)
        return;
    bool any = false;
    for (uint32_t group_index = 0; group_index < RECOVERY_GROUPS; group_index++) {
        choose_log(directories, count, group_index, ret_choice);
        any |= ret_choice->newest[group_index] < count;
    }
    if (!any)
        ret_choice->verdict = RECOVERY_NOTHING;
}
