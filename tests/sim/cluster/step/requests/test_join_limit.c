/* tests/sim/cluster/step/requests/test_join_limit.c -- Exactly `join.max` players join, whichever
 * ranges they hash to: after the limit changes, and during outages. */
#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS   1000
#define HELD_MS    3200 /* how long a command waits */
#define NOTICED_MS 5000 /* after which a range counts as lost */
#define ANY_RANGE  UINT32_MAX

static uint32_t players_made;

static struct definition *limited_to(uint32_t max)
{
    struct definition *definition = play_hunt(1);
    definition->join.max = max;
    assert_int_equal(code_set(&definition->join.code, "HAFEN", 5), STATUS_OK);
    return definition;
}

static void set_max(uint32_t max)
{
    play_define(&play, limited_to(max));
    sim_run(sim, 100);
}

static void begin(uint32_t ranges, uint32_t max)
{
    memset(&play, 0, sizeof play);
    sim_init(sim, 3, ranges, EPOCH_MS);
    sim_settle(sim);
    set_max(max);
}

/* Each group is on three of the nodes. */
static void begin_spread(uint32_t nodes, uint32_t ranges, uint32_t max)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, nodes, 3, ranges, EPOCH_MS);
    sim_settle(sim);
    play_grow(&play, nodes);
    roster_await_stable(&play);
    set_max(max);
}

TEST_FIXTURE(NULL, scenario_end);

static void send_join(uint32_t node, uint16_t hunt, uint32_t range)
{
    struct player_command command = {.kind = RECORD_ENTER, .hunt = hunt, .bytes = ENTER_NAME_AT};
    do {
        players_made++;
        memcpy(command.player.bytes, &players_made, sizeof players_made);
    } while (range != ANY_RANGE &&
             hash_range(hash_player(&command.player), sim->settings.ranges) != range);
    play_submit_player_command(&play, node, &command);
}

/* Returns STATUS_TOO_LARGE if the hunt is full, and STATUS_NOT_LEADER for a 503. */
static enum status join_hunt(uint16_t hunt, uint32_t range)
{
    uint32_t node = players_made % sim->count;
    while (sim->nodes[node].off)
        node = (node + 1) % sim->count;
    send_join(node, hunt, range);
    for (uint32_t ms = 0; sim->answer_request_id != play.request_id; ms++) {
        assert_true(ms <= HELD_MS);
        sim_run(sim, 1);
    }
    return sim->answer.status != STATUS_OK ? sim->answer.status : sim->answer.done.status;
}

/* Returns how many join before the first is turned away. */
static uint32_t fill(uint32_t range)
{
    uint32_t joined = 0;
    enum status status;
    while ((status = join_hunt(PLAY_HUNT, range)) == STATUS_OK)
        assert_true(++joined <= 1000);
    assert_int_equal(status, STATUS_TOO_LARGE);
    return joined;
}

static uint32_t fill_every_range(void)
{
    uint32_t joined = 0;
    for (uint32_t range = 0; range < sim->settings.ranges; range++)
        joined += fill(range);
    return joined;
}

static void join_some(uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        assert_int_equal(join_hunt(PLAY_HUNT, ANY_RANGE), STATUS_OK);
}

TEST_WITH(a_lowered_limit_admits_exactly_that_many, NULL, NULL)
{
    static const struct {
        uint32_t ranges, first, lowered;
    } cases[] = {{16, 200, 12}, {16, 200, 30}, {16, 200, 60},  {16, 200, 199},   {16, 500, 15},
                 {1, 200, 12},  {3, 7, 1},     {64, 5000, 20}, {5, 100000000, 2}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        begin(cases[i].ranges, cases[i].first);
        set_max(cases[i].lowered);
        assert_int_equal(fill(ANY_RANGE), cases[i].lowered);
        assert_int_equal(fill_every_range(), 0);
        play_fini(&play);
    }
}

TEST(one_range_can_fill_every_join_slot)
{
    begin(16, 70);
    assert_int_equal(fill(5), 70);
    assert_int_equal(fill_every_range(), 0);
}

TEST(players_who_have_joined_count_towards_every_new_limit)
{
    begin(8, 0);
    join_some(20);
    set_max(25);
    assert_int_equal(fill(ANY_RANGE), 5);
    set_max(400);
    join_some(15);
    set_max(10);
    assert_int_equal(fill_every_range(), 0);
    set_max(43);
    assert_int_equal(fill(ANY_RANGE), 3);
    play_assert_replicas_agree(&play);
}

static uint32_t admitted, turned_away;

static void count_answer(const struct query_reply *reply)
{
    assert_int_equal(reply->status, STATUS_OK);
    admitted += reply->done.status == STATUS_OK;
    turned_away += reply->done.status == STATUS_TOO_LARGE;
}

TEST(a_rush_fills_every_join_slot_and_no_more)
{
    enum { MAX = 100, JOINS = 180 };
    begin(16, MAX);
    admitted = turned_away = 0;
    sim->answered = count_answer;
    for (uint32_t i = 0; i < JOINS; i++)
        send_join(i % 3, PLAY_HUNT, i % 4);
    sim_run(sim, HELD_MS);
    assert_int_equal(admitted, MAX);
    assert_int_equal(turned_away, JOINS - MAX);
}

/* Such a leader hears of each grant only when it next polls the system state. */
TEST(a_rush_is_served_by_a_leader_without_a_replica_of_the_system_group)
{
    enum { RANGES = 8, MAX = 50, JOINS = 60 };
    begin_spread(6, RANGES, MAX);
    uint32_t range = 0;
    while (roster_holds(&play, sim_leader(sim, range), GROUP_SYSTEM))
        assert_true(++range < RANGES);
    admitted = turned_away = 0;
    sim->answered = count_answer;
    for (uint32_t i = 0; i < JOINS; i++)
        send_join(i % 6, PLAY_HUNT, range);
    sim_run(sim, HELD_MS / 2);
    assert_int_equal(admitted, MAX);
    assert_int_equal(turned_away, JOINS - MAX);
}

TEST(a_full_hunt_logs_nothing_for_rejected_joins)
{
    begin(4, 40);
    assert_int_equal(fill(0), 40);
    sim_run(sim, 500);
    const uint64_t system_end = play_log_end(&play, 0, GROUP_SYSTEM);
    const uint32_t returns = play_count_records(&play, 0, 1, 1, RECORD_RETURN);
    assert_int_equal(returns, 1);
    for (uint32_t i = 0; i < 20; i++) {
        assert_int_equal(fill_every_range(), 0);
        sim_run(sim, 100);
    }
    assert_int_equal(play_log_end(&play, 0, GROUP_SYSTEM), system_end);
    assert_int_equal(play_count_records(&play, 0, 1, 1, RECORD_RETURN), returns);
}

TEST(returned_join_slots_survive_snapshots_and_a_restart)
{
    memset(&play, 0, sizeof play);
    sim_init_with_snapshots(sim, 3, 4, EPOCH_MS, 256);
    sim_settle(sim);
    set_max(200);
    set_max(12);
    join_some(5);
    sim_run(sim, 10 * EPOCH_MS);
    assert_true(disk_find(&sim->nodes[0].disk, 0)->snapshot_index > 0);
    play_power_off(&play);
    play_power_on(&play);
    assert_int_equal(fill(ANY_RANGE), 7);
    assert_int_equal(fill_every_range(), 0);
}

TEST(a_hunt_with_free_slots_in_other_ranges_is_not_reported_full_in_an_outage)
{
    begin(4, 16);
    sim->silent_group = 3; /* it keeps its two slots */
    for (uint32_t i = 0; i < 14; i++)
        assert_int_equal(join_hunt(PLAY_HUNT, 0), STATUS_OK);
    assert_int_equal(join_hunt(PLAY_HUNT, 0), STATUS_NOT_LEADER);
    sim_run(sim, HELD_MS); /* the leader's copy of that join expires too */
    sim->silent_group = SIM_NO_GROUP;
    sim_settle(sim);
    assert_int_equal(fill(0), 2);
}

TEST(only_the_join_slots_of_a_lost_range_stay_unused)
{
    enum { NODES = 6, RANGES = 8, HELD = 3, MAX = 2 * RANGES * HELD };
    begin_spread(NODES, RANGES, MAX);
    /* Two nodes that hold a range, and are no quorum of the system group. */
    uint32_t lost = 0, healthy = 0, dead[2] = {0};
    for (uint32_t pair = 0; lost == 0 || lost == RANGES; pair++) {
        assert_true(pair < NODES * NODES);
        dead[0] = pair / NODES;
        dead[1] = pair % NODES;
        lost = 0;
        if (dead[0] == dead[1] || (roster_holds(&play, dead[0], GROUP_SYSTEM) &&
                                   roster_holds(&play, dead[1], GROUP_SYSTEM)))
            continue;
        for (uint32_t range = 0; range < RANGES; range++) {
            if (roster_holds(&play, dead[0], range) && roster_holds(&play, dead[1], range))
                lost++;
            else
                healthy = range;
        }
    }
    sim_off(sim, dead[0]);
    sim_off(sim, dead[1]);
    sim_run(sim, NOTICED_MS);
    assert_int_equal(fill(healthy), MAX - lost * HELD);
    sim_restart(sim, dead[0]);
    sim_settle(sim);
    sim_run(sim, NOTICED_MS);
    assert_int_equal(fill(healthy), lost * HELD);
}

static enum sim_fate lose_requests_of_first_hunt(const struct message *message)
{
    return message->kind == MESSAGE_QUOTA_REQUEST && message->quota_request.hunt == PLAY_HUNT
               ? SIM_LOST
               : SIM_ARRIVES;
}

TEST(joins_that_wait_for_slots_do_not_delay_those_of_another_hunt)
{
    enum { OTHER = 1 };
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 3, 4, EPOCH_MS);
    sim->spread_after_ms = 100;
    sim_found(sim, 3);
    sim_settle(sim);
    set_max(3);
    struct definition *other = limited_to(3);
    assert_int_equal(name_set(&other->hunt, "other", 5), STATUS_OK);
    play_define(&play, other);
    sim_run(sim, 3 * EPOCH_MS);
    uint32_t range = 0;
    while (sim_leader(sim, range) == sim_leader(sim, GROUP_SYSTEM))
        assert_true(++range < 4);
    sim->fate = lose_requests_of_first_hunt;
    send_join(sim_leader(sim, range), PLAY_HUNT, range);
    send_join(sim_leader(sim, range), OTHER, range);
    const uint64_t request_id = play.request_id;
    send_join(sim_leader(sim, range), PLAY_HUNT, range);
    sim_run(sim, 500);
    assert_int_equal(sim->answer_request_id, request_id);
    assert_int_equal(sim->answer.done.status, STATUS_OK);
}
