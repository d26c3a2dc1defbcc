/* tests/unit/cluster/system/test_reshape.c -- The choice of a group's next configuration change.
 *
 * A group is written as its replicas, numbered from 1: V is a voter and L a learner, with the
 * suffixes - (leaving), ! (dead), ~ (lagging or silent), * (leader) and ^ (preferred leader).
 * Replicas after a plus sign are placed but not in the group. */
#include <stdio.h>
#include <string.h>

#include "cluster/system/reshape.h"
#include "tests/lib/test.h"

static void read_group(const char *text, struct reshape *group, struct placed *placed)
{
    bool missing = false;
    *placed = (struct placed){0};
    *group = (struct reshape){.voters = 3, .placed = placed};
    for (; *text != '\0'; text++) {
        struct reshape_replica *last = group->count > 0 ? &group->list[group->count - 1] : NULL;
        struct placed_replica *plan = placed->count > 0 ? &placed->list[placed->count - 1] : NULL;
        switch (*text) {
        case 'V':
        case 'L':
            placed->list[placed->count] = (struct placed_replica){.number = placed->count + 1};
            placed->count++;
            if (!missing)
                group->list[group->count++] = (struct reshape_replica){
                    .number = placed->count,
                    .role = *text == 'V' ? REPLICA_VOTER : REPLICA_LEARNER,
                    .stays = true,
                    .current = true,
                    .can_lead = true,
                };
            group->last = missing ? group->last : placed->count;
            break;
        case '+':
            missing = true;
            break;
        case '-':
            plan->leaving = true;
            last->stays = missing && last->stays;
            break;
        case '!':
            last->dead = true;
            last->current = last->can_lead = false;
            break;
        case '~':
            last->current = last->can_lead = false;
            break;
        case '^':
            placed->leader = plan->number;
            break;
        case '*':
            last->leads = true;
            last->can_lead = false;
            break;
        default:
            fail_msg("%c", *text);
        }
    }
}

static void assert_next(const char *group, const char *wanted)
{
    static const char *const words[] = {
        [RESHAPE_DONE] = "done",       [RESHAPE_WAIT] = "wait",     [RESHAPE_ADD] = "add",
        [RESHAPE_PROMOTE] = "promote", [RESHAPE_REMOVE] = "remove", [RESHAPE_HAND_OVER] = "hand to",
    };
    struct reshape reshape;
    struct placed placed;
    char said[32];
    read_group(group, &reshape, &placed);
    const struct reshape_step step = reshape_next(&reshape);
    if (step.replica != 0)
        (void)snprintf(said, sizeof said, "%s %u", words[step.kind], (unsigned)step.replica);
    else
        (void)snprintf(said, sizeof said, "%s", words[step.kind]);
    if (strcmp(said, wanted) != 0)
        fail_msg("%s: %s, not %s", group, said, wanted);
}

TEST(a_group_that_is_as_planned_stays)
{
    assert_next("V*VV", "done");
    assert_next("V*VV!", "done");
    assert_next("V*VV~L", "done");
}

TEST(a_leaving_leader_hands_over_to_the_preferred_one_if_it_can)
{
    assert_next("V-*VVV^", "hand to 4");
    assert_next("V-*VVV^~", "hand to 2");
}

TEST(one_voter_grows_to_three_once_both_learners_have_caught_up)
{
    assert_next("V*+LL", "add 2");
    assert_next("V*L+L", "add 3");
    assert_next("V*L~L", "wait");
    assert_next("V*LL", "promote 3");
    assert_next("V*LV", "promote 2");
    assert_next("V*VL~", "wait");
}

TEST(a_planned_move_never_has_fewer_voters)
{
    assert_next("V*VV-+L", "add 4");
    assert_next("V*VV-L~", "done");
    assert_next("V*VV-L", "promote 4");
    assert_next("V*VV-V", "remove 3");
}

TEST(a_dead_voter_is_removed_before_its_replacement_is_promoted)
{
    assert_next("V*VV-!+L", "add 4");
    assert_next("V*VV-!L~", "done");
    assert_next("V*VV-!L", "remove 3");
    assert_next("V*VL", "promote 3");
}

/* Otherwise the change could not commit, or would leave the group without a quorum. */
TEST(voters_change_only_if_a_quorum_remains_afterwards)
{
    assert_next("V*V~V-!L", "done");
    assert_next("V*V!V-!V", "remove 3");
    assert_next("V*V!V-!V!", "done");
    assert_next("V*V~V-VV", "remove 3");
    assert_next("V*V-!L", "promote 3");
}

TEST(a_leaving_leader_transfers_leadership_first)
{
    assert_next("V-*VVV", "hand to 2");
    assert_next("V-*V~VV", "hand to 3");
    assert_next("V-V*VV", "remove 1");
}

TEST(a_leaving_learner_is_removed_last)
{
    assert_next("V*VVL-+L", "add 5");
    assert_next("V*VVL-L", "remove 4");
}

/* Otherwise nothing would prove that its number is unusable. */
TEST(a_leaving_replica_that_never_joined_is_added_briefly)
{
    assert_next("V*VV+L-", "add 4");
    assert_next("V*VVL-", "remove 4");
    /* Adding a higher number proves it too. */
    assert_next("V*VV+L-L", "add 5");
}

TEST(a_surplus_replica_is_removed_without_replacement)
{
    assert_next("V*VVL-", "remove 4");
    assert_next("V*VVV-", "remove 4");
    assert_next("V*VV-V-V", "remove 3");
}

TEST(a_removed_replica_never_returns)
{
    const struct group_view view = {
        .replica_count = 3,
        .replicas = {{.number = 1}, {.number = 4}, {.number = 6}},
        .last_replica = 8,
    };
    assert_false(reshape_is_out(&view, 1));
    assert_false(reshape_is_out(&view, 6));
    assert_true(reshape_is_out(&view, 2));
    assert_true(reshape_is_out(&view, 8));
    assert_false(reshape_is_out(&view, 9));

    /* A stale plan still places it, but it is not added again. */
    struct reshape group;
    struct placed placed;
    read_group("V*VV+L", &group, &placed);
    assert_int_equal(RESHAPE_ADD, reshape_next(&group).kind);
    group.last = 4;
    assert_int_equal(RESHAPE_DONE, reshape_next(&group).kind);
}
