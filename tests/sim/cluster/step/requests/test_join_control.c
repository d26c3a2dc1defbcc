/* tests/sim/cluster/step/requests/test_join_control.c -- Released slots of `join.max`, closed
 * hunts and locked names, with several ranges and under failures. */
#include "cluster/base/rng.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scatter_client.h"
#include "tests/sim/lib/scenario.h"

#define NODES    3
#define RANGES   4
#define EPOCH_MS 1000
#define HELD_MS  3200 /* how long a command waits for a leader */

static struct definition *hunt_with(struct join_settings join)
{
    struct definition *definition = play_hunt(1);
    definition->join = join;
    assert_int_equal(code_set(&definition->join.code, "HAFEN", 5), STATUS_OK);
    return definition;
}

static void begin(struct join_settings join)
{
    sim_init_with_snapshots(sim, NODES, RANGES, EPOCH_MS, 2048);
    play_begin(&play, hunt_with(join));
}

static void change(struct join_settings join)
{
    play_define(&play, hunt_with(join));
    play_run_to_epoch(&play, sim->defined.active_from_epoch + 1);
}

static const struct query_reply *answered(void)
{
    for (uint32_t ms = 0; sim->answer_request_id != play.request_id; ms++) {
        assert_true(ms <= HELD_MS);
        sim_run(sim, 1);
    }
    return &sim->answer;
}

static enum status command(uint32_t node, struct player_command what)
{
    play_submit_player_command(&play, node, &what);
    assert_int_equal(answered()->status, STATUS_OK);
    return sim->answer.done.status;
}

static struct player_command entry(uint32_t range, uint32_t number)
{
    return (struct player_command){
        .kind = RECORD_ENTER, .player = play.players[range][number], .bytes = ENTER_NAME_AT};
}

static enum status join(uint32_t range, uint32_t number)
{
    return command(number % NODES, entry(range, number));
}

static void send_correction(enum correction_kind kind, uint32_t range, uint32_t number)
{
    const struct correction correction = {.kind = kind, .player = play.players[range][number]};
    sim_event(sim, sim_leader(sim, range),
              &(struct cluster_event){
                  .kind = EVENT_CORRECT,
                  .correct = {.request_id = ++play.request_id, .correction = &correction}});
}

static enum status correct(enum correction_kind kind, uint32_t range, uint32_t number)
{
    send_correction(kind, range, number);
    assert_int_equal(answered()->status, STATUS_OK);
    return sim->answer.corrected.status;
}

/* Fills all of a hunt's three join slots in range 0. */
static void fill_three(void)
{
    for (uint32_t number = 0; number < 3; number++)
        assert_int_equal(join(0, number), STATUS_OK);
    assert_int_equal(join(1, 0), STATUS_TOO_LARGE);
}

TEST(a_ban_or_an_erasure_frees_one_join_slot_for_any_range)
{
    begin((struct join_settings){.max = 3, .reuse = true});
    fill_three();
    assert_int_equal(correct(CORRECTION_BAN, 0, 0), STATUS_OK);
    assert_int_equal(join(1, 0), STATUS_OK);
    assert_int_equal(join(2, 0), STATUS_TOO_LARGE);
    assert_int_equal(command(0, play_erasure(&play.players[0][1], &play.players[0][50])),
                     STATUS_OK);
    assert_int_equal(join(0, 1), STATUS_CONFLICT); /* and it leaves the slot to others */
    assert_int_equal(join(2, 0), STATUS_OK);
    assert_int_equal(join(0, 1), STATUS_CONFLICT);
    /* A player who is both banned and erased has freed only one. */
    assert_int_equal(command(1, play_erasure(&play.players[0][0], &play.players[0][51])),
                     STATUS_OK);
    assert_int_equal(correct(CORRECTION_BAN, 0, 50), STATUS_OK);
    assert_int_equal(join(3, 0), STATUS_TOO_LARGE);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

static void expect_hunt_full(const struct query_reply *reply)
{
    assert_int_equal(reply->status, STATUS_OK);
    assert_int_equal(reply->done.status, STATUS_TOO_LARGE);
}

TEST(at_most_32_joins_wait_for_a_slot_to_be_released)
{
    enum { WAITING = 32, JOINS = 50 };
    begin((struct join_settings){.max = 3, .reuse = true});
    fill_three();
    const uint32_t before = sim->answer_count;
    sim->answered = expect_hunt_full;
    for (uint32_t number = 0; number < JOINS; number++) {
        const struct player_command joining = entry(1, number);
        play_submit_player_command(&play, sim_leader(sim, 1), &joining);
    }
    sim_run(sim, 100);
    assert_int_equal(sim->answer_count - before, JOINS - WAITING);
    sim_run(sim, 1000);
    assert_int_equal(sim->answer_count - before, JOINS);
    play_fini(&play);
}

TEST(an_unban_uses_a_join_slot_or_is_rejected)
{
    begin((struct join_settings){.max = 3, .reuse = true});
    fill_three();
    assert_int_equal(correct(CORRECTION_BAN, 0, 0), STATUS_OK);
    assert_int_equal(correct(CORRECTION_UNBAN, 0, 0), STATUS_OK);
    assert_int_equal(join(1, 0), STATUS_TOO_LARGE);
    assert_int_equal(correct(CORRECTION_BAN, 0, 0), STATUS_OK);
    assert_int_equal(join(1, 0), STATUS_OK);
    assert_int_equal(correct(CORRECTION_UNBAN, 0, 0), STATUS_TOO_LARGE);
    assert_int_equal(correct(CORRECTION_UNBAN, 0, 1), STATUS_OK); /* not banned */
    assert_int_equal(correct(CORRECTION_BAN, 1, 0), STATUS_OK);
    assert_int_equal(correct(CORRECTION_UNBAN, 0, 0), STATUS_OK);
    play_fini(&play);
}

TEST(an_unban_that_cannot_reach_the_system_group_fails_as_unavailable)
{
    begin((struct join_settings){.max = 3, .reuse = true});
    assert_int_equal(join(0, 0), STATUS_OK);
    assert_int_equal(correct(CORRECTION_BAN, 0, 0), STATUS_OK);
    sim->silent_group = GROUP_SYSTEM;
    send_correction(CORRECTION_UNBAN, 0, 0);
    assert_int_equal(answered()->status, STATUS_NOT_LEADER);
    play_fini(&play);
}

TEST(enabling_reuse_frees_the_join_slots_of_players_who_are_still_banned)
{
    begin((struct join_settings){.max = 3});
    fill_three();
    for (uint32_t number = 0; number < 3; number++)
        assert_int_equal(correct(CORRECTION_BAN, 0, number), STATUS_OK);
    assert_int_equal(correct(CORRECTION_UNBAN, 0, 0), STATUS_OK);
    assert_int_equal(join(1, 0), STATUS_TOO_LARGE);
    change((struct join_settings){.max = 3, .reuse = true});
    assert_int_equal(join(1, 0), STATUS_OK);
    assert_int_equal(join(0, 3), STATUS_OK);
    assert_int_equal(join(2, 0), STATUS_TOO_LARGE);
    play_fini(&play);
}

TEST(without_reuse_an_unban_uses_no_join_slot)
{
    begin((struct join_settings){.max = 2});
    assert_int_equal(join(0, 0), STATUS_OK);
    assert_int_equal(correct(CORRECTION_BAN, 0, 0), STATUS_OK);
    assert_int_equal(correct(CORRECTION_UNBAN, 0, 0), STATUS_OK);
    assert_int_equal(join(0, 1), STATUS_OK);
    assert_int_equal(join(0, 2), STATUS_TOO_LARGE);
    play_fini(&play);
}

static uint32_t count_on_boards(void)
{
    uint32_t count = 0;
    struct board_entry entry;
    for (uint32_t i = 0; i < RANGES * PLAY_EACH; i++)
        count += engine_board_entry(play_leading(&play, i % RANGES), PLAY_HUNT,
                                    &play.players[i % RANGES][i / RANGES], &entry);
    return count;
}

static enum sim_fate quota_messages_are_unreliable(const struct message *message)
{
    static const enum sim_fate fates[] = {SIM_LOST, SIM_TWICE, SIM_LATE, SIM_ARRIVES};
    return message->kind == MESSAGE_QUOTA_REQUEST ? fates[sim->now_us / 7000 % 4] : SIM_ARRIVES;
}

static void send_at_random(struct rng *rng)
{
    const uint32_t range = (uint32_t)rng_below(rng, RANGES), number = (uint32_t)rng_below(rng, 8);
    const struct player_command joining = entry(range, number);
    if (rng_chance(rng, 1, 2))
        play_submit_player_command(&play, (uint32_t)rng_below(rng, NODES), &joining);
    else
        send_correction(rng_chance(rng, 1, 2) ? CORRECTION_BAN : CORRECTION_UNBAN, range, number);
}

TEST(joins_bans_and_restarts_in_any_order_keep_the_limit)
{
    enum { MAX = 7 };
    for (uint64_t seed = 1; seed <= 4; seed++) {
        struct rng rng;
        rng_init(&rng, seed);
        print_message("seed %u\n", (unsigned)seed);
        begin((struct join_settings){.max = MAX, .reuse = true});
        sim->fate = quota_messages_are_unreliable;
        for (uint32_t round = 0; round < 60; round++) {
            for (uint32_t i = 0; i < 6; i++)
                send_at_random(&rng);
            sim_run(sim, (uint32_t)rng_between(&rng, 1, 100));
            if (rng_chance(&rng, 1, 10)) {
                const uint32_t node = (uint32_t)rng_below(&rng, NODES);
                sim_off(sim, node);
                sim_restart(sim, node);
                sim_run(sim, 1000);
                sim_settle(sim);
            }
            assert_true(count_on_boards() <= MAX);
        }
        /* No slot was lost either. */
        sim_run(sim, HELD_MS);
        for (uint32_t i = 0; i < RANGES * MAX; i++)
            (void)join(i % RANGES, 10 + i / RANGES);
        assert_int_equal(count_on_boards(), MAX);
        play_assert_replicas_agree(&play);
        play_fini(&play);
    }
}

TEST(a_closed_hunt_admits_only_those_who_have_joined)
{
    begin((struct join_settings){0});
    assert_int_equal(join(0, 0), STATUS_OK);
    change((struct join_settings){.closed = true});
    for (uint32_t node = 0; node < NODES; node++) {
        assert_int_equal(command(node, entry(0, 1)), STATUS_FORBIDDEN);
        assert_int_equal(command(node, entry(0, 0)), STATUS_OK);
    }
    change((struct join_settings){0});
    assert_int_equal(join(0, 1), STATUS_OK);
    play_fini(&play);
}

TEST(the_administrator_joins_a_closed_hunt_at_any_node_up_to_its_limit)
{
    begin((struct join_settings){.closed = true, .max = NODES});
    for (uint32_t node = 0; node <= NODES; node++) {
        struct player_command team = entry(0, node);
        team.by_admin = true;
        assert_int_equal(command(node % NODES, team), node < NODES ? STATUS_OK : STATUS_TOO_LARGE);
    }
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

TEST(a_rename_in_flight_does_not_undo_the_removal_of_a_name)
{
    begin((struct join_settings){0});
    const struct player_id *player = &play.players[0][0];
    const struct player_command removal = play_naming(player, "");
    struct player_command rename = play_naming(player, "Rude");
    struct player_name name;
    rename.generation = 1;
    assert_int_equal(join(0, 0), STATUS_OK);
    assert_int_equal(command(0, rename), STATUS_OK);
    const uint32_t leader = sim_leader(sim, 0);
    play_submit_player_command(&play, leader, &removal);
    assert_int_equal(command(leader, rename), STATUS_LOCKED);
    assert_int_equal(command((leader + 1) % NODES, rename), STATUS_LOCKED);
    assert_false(engine_name(play_leading(&play, 0), PLAY_HUNT, player, &name));
    play_fini(&play);
}
