/* tests/sim/test_holders.c -- Whom a node asks that holds nothing itself: of four nodes with three
 * replicas of each range, the last one. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "tests/sim/play.h"

#define NODES    4
#define RANGES   4
#define EPOCH_MS 1000
#define STRANGER (NODES - 1)

#define GROWN_MS 30000
#define HEARD_MS 3000 /* a node that is gone is known to be, and who leads in its place */
#define AWAY_MS  1000 /* another one leads in its place */

static struct play play;

static const struct cluster *stranger(void)
{
    return play.rig.nodes[STRANGER].core;
}

static bool grown(void)
{
    for (uint32_t range = 0; range < RANGES; range++) {
        for (uint32_t node = 0; node < STRANGER; node++) {
            if (cluster_voters(play.rig.nodes[node].core, range) != 3)
                return false;
        }
    }
    return true;
}

/* From level 3 on each node gets its share, unless an operator wants it to hold nothing. */
static void drain_stranger(void)
{
    const struct cluster_event event = {
        .kind = EVENT_MEMBER_STATE,
        .member_state = {.token = ++play.token,
                         .node = play.rig.members[STRANGER].id,
                         .member_state = MEMBER_STATE_DRAINING},
    };
    if (cluster_level(stranger()) < MOVES_LEVEL)
        return;
    rig_event(&play.rig, rig_leader(&play.rig, GROUP_SYSTEM), &event);
    rig_run(&play.rig, 1000);
    for (uint32_t ms = 0; play.rig.nodes[STRANGER].disk.group_count > 0 || !grown(); ms += 10) {
        assert_true(ms < GROWN_MS);
        rig_run(&play.rig, 10);
    }
    rig_run(&play.rig, 3000); /* leaders spread */
}

typedef void init_fn(struct rig *rig, uint32_t nodes, uint32_t replicas, uint32_t ranges,
                     uint32_t epoch_ms);

static void begin(init_fn *init)
{
    memset(&play, 0, sizeof play);
    init(&play.rig, NODES, 3, RANGES, EPOCH_MS);
    rig_settle(&play.rig);
    play_find_players(&play);
    for (uint32_t node = 1; node < STRANGER; node++)
        rig_join(&play.rig, node, 0);
    for (uint32_t ms = 0; !grown(); ms += 10) {
        assert_true(ms < GROWN_MS);
        rig_run(&play.rig, 10);
    }
    rig_join(&play.rig, STRANGER, 0);
    rig_run(&play.rig, HEARD_MS);
    drain_stranger();
    rig_settle(&play.rig);
    play_define(&play, play_hunt(3));
    play_run_to_epoch(&play, play.rig.defined.active_from_epoch);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_null(cluster_range_state(stranger(), range));
}

static uint64_t id_of(uint32_t node)
{
    return play.rig.members[node].id;
}

/* A claim of this node tells it who leads. Then that one hands over to another, and there is no
 * further claim. */
static void a_new_leader_is_asked_though_no_claim_told_of_him(void **state)
{
    (void)state;
    begin(rig_init_alone);
    const uint32_t range = 1;
    const uint32_t home = rig_leader(&play.rig, range);
    rig_off(&play.rig, home);
    rig_run(&play.rig, AWAY_MS);
    struct play_sent *sent = play_next_claim(&play, range, 0, PLAY_OWN);
    sent->token = ++play.token;
    rig_send(&play.rig, STRANGER, sent->token, &sent->action, 1);
    rig_run(&play.rig, AWAY_MS);
    assert_int_equal(OUTCOME_FOUND, play_answer(&play, sent)->outcome);
    const uint32_t deputy = rig_leader(&play.rig, range);
    assert_int_not_equal(deputy, home);
    assert_int_equal(cluster_range_holder(stranger(), range), id_of(deputy));

    rig_restart(&play.rig, home);
    for (uint32_t ms = 0; rig_leader(&play.rig, range) != home; ms += 10) {
        assert_true(ms < GROWN_MS);
        rig_run(&play.rig, 10);
    }
    rig_run(&play.rig, HEARD_MS);
    assert_int_equal(cluster_range_holder(stranger(), range), id_of(home));
    play_fini(&play);
}

/* As long as the cluster's level allows programs that do not know questions to single ranges. */
static void of_those_that_hold_everything_a_living_one_is_asked(void **state)
{
    (void)state;
    begin(rig_init_alone_old);
    for (uint32_t round = 0; round < STRANGER; round++) {
        const uint64_t asked = cluster_whole_node(stranger(), 0);
        uint32_t node = 0;
        while (node < STRANGER && id_of(node) != asked)
            node++;
        assert_true(node < STRANGER);
        /* One that has just let a question fall is asked last. */
        const uint64_t another = cluster_whole_node(stranger(), asked);
        assert_int_not_equal(another, 0);
        assert_int_not_equal(another, asked);
        rig_off(&play.rig, node);
        rig_run(&play.rig, HEARD_MS);
        const uint64_t next = cluster_whole_node(stranger(), 0);
        assert_int_not_equal(next, 0);
        assert_int_not_equal(next, asked);
        assert_int_not_equal(next, id_of(STRANGER));
        rig_restart(&play.rig, node);
        rig_settle(&play.rig);
        rig_run(&play.rig, HEARD_MS);
    }
    play_fini(&play);
}

static void who_holds_nothing_hears_that_all_is_led(void **state)
{
    (void)state;
    begin(rig_init_alone);
    rig_run(&play.rig, 5000);
    assert_true(cluster_all_behind_since_ms(stranger()) == 0);
    play_fini(&play);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_holds_nothing_hears_that_all_is_led),
        cmocka_unit_test(a_new_leader_is_asked_though_no_claim_told_of_him),
        cmocka_unit_test(of_those_that_hold_everything_a_living_one_is_asked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
