/* tests/sim/cluster/step/test_regions.c -- Clusters whose nodes are hundreds of milliseconds apart.
 */
#include "cluster/members/ping_times.h"
#include "node/turn/alarms.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scatter_client.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define RANGES   8
#define EPOCH_MS 4000
#define WAIT_MS  60000

/* Each range gets a claim this often, so some entry is always in flight. */
#define LOAD_MS 25

/* Two windows of ping times, and some more. */
#define MEASURE_MS (3 * PING_TIMES_WINDOW_US / 1000)

static struct load {
    uint32_t node; /* receives the claims */
    uint32_t rounds, unavailable;
    uint64_t first_request_id; /* earlier claims do not count for `answered` */
    bool answered[RANGES];     /* the range has judged a claim */
} load;

static void count_reply(const struct reply *reply)
{
    if (reply->result.outcome == OUTCOME_UNAVAILABLE) {
        load.unavailable++;
        return;
    }
    if (reply->request_id >= load.first_request_id)
        load.answered[reply->index] = true;
}

static void run_loaded(uint32_t ms)
{
    sim->replied = count_reply;
    for (uint32_t passed = 0; passed < ms; passed += LOAD_MS) {
        struct action actions[RANGES];
        play.sent_count = 0;
        for (uint32_t range = 0; range < RANGES; range++)
            actions[range] =
                play_next_claim(&play, range, load.rounds % PLAY_EACH, PLAY_OWN)->action;
        load.rounds++;
        sim_send(sim, load.node, ++play.request_id, actions, RANGES);
        sim_run(sim, LOAD_MS);
    }
}

/* Returns the time until every range has judged a claim that is sent from now on. */
static uint32_t ms_until_all_answer(void)
{
    uint32_t ms = 0;
    load.first_request_id = play.request_id + 1;
    memset(load.answered, 0, sizeof load.answered);
    for (; memchr(load.answered, false, sizeof load.answered) != NULL; ms += LOAD_MS) {
        assert_true(ms < WAIT_MS);
        run_loaded(LOAD_MS);
    }
    return ms;
}

static void set_trip(uint32_t a, uint32_t b, uint32_t ms)
{
    sim->trips_ms[a][b] = sim->trips_ms[b][a] = ms;
}

static void set_all_trips(uint32_t ms)
{
    for (uint32_t a = 0; a < SIM_NODES_MAX; a++) {
        for (uint32_t b = 0; b < a; b++)
            set_trip(a, b, ms);
    }
}

static void lay_out(uint32_t nodes, uint32_t trip_ms, uint32_t setting_ms)
{
    memset(&play, 0, sizeof play);
    load = (struct load){0};
    sim_init_empty(sim, nodes, RANGES, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim->settings.replace_after_ms = 10 * WAIT_MS;
    sim->settings.players_max = 2 * PLAY_EACH * RANGES;
    sim->spread_after_ms = SPREAD_AFTER_MS;
    sim->round_trip_ms = setting_ms;
    set_all_trips(trip_ms);
}

static bool leaders_are_as_planned(void)
{
    const struct placement *placement = system_state_placement(cluster_system(core(load.node)));
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct placed_replica *planned = placement_leader(placement, range);
        const uint32_t leader = sim_leader(sim, range);
        if (planned == NULL || leader == SIM_NO_NODE || sim->members[leader].id != planned->node)
            return false;
    }
    return true;
}

static void await(bool (*holds)(void))
{
    for (uint32_t ms = 0; !holds(); ms += 4 * LOAD_MS) {
        assert_true(ms < WAIT_MS);
        run_loaded(4 * LOAD_MS);
    }
}

/* Founds a cluster on the first three nodes, and waits until its leaders are spread. */
static void found(void)
{
    sim_found(sim, 3);
    play_begin(&play, play_hunt(1));
    await(leaders_are_as_planned);
    run_loaded(3000);
    load.unavailable = 0;
}

static void set_round_trip(uint32_t ms)
{
    const struct cluster_event event = {
        .kind = EVENT_SETTINGS,
        .settings_command = {.request_id = ++play.request_id,
                             .change = {.which = SETTING_ROUND_TRIP, .values.round_trip_ms = ms}},
    };
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    assert_true(leader != SIM_NO_NODE);
    sim_event(sim, leader, &event);
    run_loaded(2000);
    for (uint32_t node = 0; node < sim->count; node++)
        assert_int_equal(cluster_timeouts(core(node))->round_trip_ms, ms);
}

static uint64_t sum_of_terms(void)
{
    uint64_t sum = 0;
    for (uint32_t range = 0; range < RANGES; range++)
        sum += cluster_range_term(core(load.node), range);
    return sum;
}

static uint32_t suspicions(void)
{
    uint32_t count = 0;
    for (uint32_t node = 0; node < sim->count; node++)
        count += sim->nodes[node].suspicions;
    return count;
}

static const struct alarms *alarms_of(uint32_t node)
{
    static struct alarms alarms;
    struct cluster_stalls stalls;
    cluster_stalls(core(node), &stalls);
    memset(&alarms, 0, sizeof alarms);
    alarms_add_stalls(&alarms, core(node), &stalls);
    return &alarms;
}

static void assert_healthy(void)
{
    for (uint32_t node = 0; node < sim->count; node++) {
        const char *reason;
        if (!cluster_ready(core(node), &reason))
            fail_msg("node %u is not ready: %s", node, reason);
        const struct alarms *alarms = alarms_of(node);
        for (int kind = 0; kind < ALARM_COUNT; kind++)
            assert_string_equal(alarms->text[kind], "");
    }
}

static void assert_undisturbed_for(uint32_t ms)
{
    const uint64_t terms = sum_of_terms();
    const uint32_t suspected = suspicions(), unavailable = load.unavailable;
    for (uint32_t passed = 0; passed < ms; passed += 250) {
        run_loaded(250);
        assert_healthy();
    }
    assert_int_equal(sum_of_terms(), terms);
    assert_int_equal(suspicions(), suspected);
    assert_int_equal(load.unavailable, unavailable);
}

TEST_FIXTURE(NULL, scenario_end);

/* --- Steady state ----------------------------------------------------------------------------- */

TEST(nobody_is_suspected_between_three_continents)
{
    lay_out(3, 300, 300);
    set_trip(0, 1, 150);
    set_trip(0, 2, 220);
    found();
    assert_undisturbed_for(MEASURE_MS);
    assert_int_equal(suspicions(), 0);
}

TEST(a_cluster_is_healthy_at_the_longest_round_trip)
{
    lay_out(3, ROUND_TRIP_MS_MAX, ROUND_TRIP_MS_MAX);
    found();
    assert_undisturbed_for(MEASURE_MS);
    assert_int_equal(suspicions(), 0);
    for (uint32_t node = 0; node < 3; node++)
        assert_int_equal(sim->nodes[node].clock_notes, 0);
}

TEST(a_wrong_clock_is_still_detected)
{
    lay_out(3, 400, 400);
    found();
    sim->nodes[2].offset_us = -(SKEW_OUT_US + 400 * 1000 / 2 + 50000);
    sim_run(sim, 10000);
    for (uint32_t node = 0; node < 3; node++) {
        struct cluster_membership membership;
        cluster_membership(core(node), &membership);
        assert_int_equal(membership.skew, node == 2 ? SKEW_BEHIND : SKEW_NONE);
    }
}

/* --- Failover --------------------------------------------------------------------------------- */

/* Kills each node in turn, and returns the longest time until all ranges answer. A silent node
 * refuses no connections, as after a power cut. */
static uint32_t longest_failover_ms(bool silent)
{
    uint32_t longest_ms = 0;
    for (uint32_t node = 0; node < 3; node++) {
        struct sim_node *victim = &sim->nodes[node];
        load.node = (node + 1) % 3;
        sim_off(sim, node);
        victim->drops_incoming = silent;
        const uint32_t ms = ms_until_all_answer();
        longest_ms = ms > longest_ms ? ms : longest_ms;
        victim->drops_incoming = false;
        sim_restart(sim, node);
        run_loaded(5000);
        await(leaders_are_as_planned);
        run_loaded(2000);
    }
    print_message("longest failover: %u ms\n", longest_ms);
    return longest_ms;
}

TEST(all_ranges_answer_within_five_seconds_of_a_death_at_400_ms)
{
    lay_out(3, 400, 400);
    found();
    assert_in_range(longest_failover_ms(false), 1, 5000);
    assert_in_range(longest_failover_ms(true), 1, 5000);
}

TEST(all_ranges_answer_within_six_seconds_of_a_death_at_500_ms)
{
    lay_out(3, 500, 500);
    found();
    assert_in_range(longest_failover_ms(false), 1, 6000);
    assert_in_range(longest_failover_ms(true), 1, 6000);
}

/* Both survivors learn of the death at once, and campaign less than half a round trip apart. */
TEST(simultaneous_candidates_do_not_split_the_vote)
{
    lay_out(3, 2, 400);
    found();
    sim_run(sim, 1000);
    const uint32_t victim = sim_leader(sim, 0);
    uint64_t expected = 0;
    load.node = (victim + 1) % 3;
    for (uint32_t range = 0; range < RANGES; range++)
        expected += sim_leader(sim, range) == victim;
    expected += sum_of_terms();
    set_trip(load.node, (victim + 2) % 3, 400);
    sim_off(sim, victim);
    (void)ms_until_all_answer();
    assert_int_equal(sum_of_terms(), expected);
}

TEST(a_stopping_node_hands_over_to_distant_ones)
{
    lay_out(3, 400, 400);
    found();
    sim_event(sim, 2, &(struct cluster_event){.kind = EVENT_STOP});
    for (uint32_t ms = 0; cluster_busy(core(2)); ms += LOAD_MS) {
        assert_true(ms < 10000);
        run_loaded(LOAD_MS);
    }
    for (uint32_t range = 0; range < RANGES; range++)
        assert_false(cluster_serves(core(2), range));
}

/* --- Changing the setting --------------------------------------------------------------------- */

TEST(the_setting_changes_under_load_in_both_directions)
{
    lay_out(3, 0, 0);
    found();
    const uint64_t terms = sum_of_terms();
    set_round_trip(500);
    for (uint32_t ms = 50; ms <= 500; ms += 50) {
        set_all_trips(ms);
        assert_undisturbed_for(250);
    }
    assert_undisturbed_for(3000);
    assert_int_equal(sum_of_terms(), terms);
    assert_in_range(longest_failover_ms(true), 1, 6000);

    for (uint32_t ms = 500; ms-- > 0;) { /* slowly, so that messages stay in order */
        set_all_trips(ms);
        sim_run(sim, 2);
    }
    const uint64_t later_terms = sum_of_terms();
    set_round_trip(0);
    assert_undisturbed_for(3000);
    assert_int_equal(sum_of_terms(), later_terms);
    assert_in_range(longest_failover_ms(true), 1, 1000);
}

/* --- Starting and joining --------------------------------------------------------------------- */

static void restart_all(void)
{
    for (uint32_t node = 0; node < sim->count; node++)
        sim_off(sim, node);
    sim_run(sim, 1000);
    for (uint32_t node = 0; node < sim->count; node++)
        sim_restart(sim, node);
}

TEST(a_full_restart_finds_the_founding_value_in_the_log)
{
    lay_out(3, 500, 500);
    found();
    sim->round_trip_ms = 0;
    restart_all();
    sim_settle(sim);
    (void)ms_until_all_answer();
}

TEST(a_full_restart_finds_a_changed_value_in_the_log)
{
    lay_out(3, 0, 0);
    found();
    set_round_trip(500);
    set_all_trips(500);
    restart_all();
    sim_settle(sim);
    (void)ms_until_all_answer();
}

TEST(the_configured_value_rescues_a_cluster_whose_setting_is_too_low)
{
    lay_out(3, 0, 10);
    found();
    set_all_trips(500);
    sim->round_trip_ms = 500;
    restart_all();
    SIM_POLL(sim, sim_leader(sim, GROUP_SYSTEM) != SIM_NO_NODE, 10000, 10);
    sim_run(sim, 5000);
    assert_int_equal(cluster_timeouts(core(0))->round_trip_ms, 10);
    set_round_trip(500);
    (void)ms_until_all_answer();
}

TEST(a_cluster_forms_at_the_longest_round_trip)
{
    lay_out(3, ROUND_TRIP_MS_MAX, ROUND_TRIP_MS_MAX);
    for (uint32_t node = 0; node < 3; node++)
        sim_start_founder(sim, node);
    for (uint32_t node = 0; node < 3; node++)
        roster_await_ready(&play, node);
    roster_await_stable(&play);
    assert_int_equal(sim->founded, 1);
    assert_int_equal(suspicions(), 0);
}

static bool is_stable(void)
{
    return roster_is_stable(&play);
}

static bool the_last_node_leads(void)
{
    for (uint32_t range = 0; range < RANGES; range++) {
        if (sim_leader(sim, range) == sim->count - 1)
            return true;
    }
    return false;
}

/* The quorum is close by, so the new replicas never have the newest committed entry. */
TEST(a_distant_node_joins_and_takes_its_share_under_load)
{
    lay_out(4, 0, 400);
    for (uint32_t node = 0; node < 3; node++)
        set_trip(node, 3, 400);
    found();
    sim->round_trip_ms = 0;
    sim_join(sim, 3, 1);
    await(the_last_node_leads);
    await(is_stable);
    assert_int_equal(cluster_timeouts(core(3))->round_trip_ms, 400);
}

/* --- Queries ---------------------------------------------------------------------------------- */

TEST(a_node_without_replicas_reads_the_events_of_distant_ranges)
{
    static const struct event_positions start;
    lay_out(4, 500, 500);
    found();
    sim_join(sim, 3, 0);
    SIM_POLL(sim, cluster_settings(core(3)) != NULL, WAIT_MS, 10);
    sim_run(sim, 2000);
    assert_null(cluster_range_state(core(3), RANGES - 1));
    const struct query query = {.kind = QUERY_EVENTS,
                                .hunt = PLAY_HUNT,
                                .limit = 10,
                                .types = HUNT_EVENTS_ALL,
                                .cursor = &start};
    scatter_client_begin(sim);
    (void)scatter_client_query(sim, 3, &query);
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    assert_true(range_set_empty(&last_reply.reply.events.silent));
}

/* --- The warning ------------------------------------------------------------------------------ */

static const char *slow_pings(uint32_t node)
{
    return alarms_of(node)->text[ALARM_SLOW_PINGS];
}

TEST(slow_pings_are_reported_with_a_remedy_that_works)
{
    lay_out(3, 0, 0);
    found();
    set_trip(0, 1, 148);
    set_trip(0, 2, 348);
    set_trip(1, 2, 198);
    sim_run(sim, 2 * MEASURE_MS);
    assert_true(suspicions() > 0); /* the pings time out */
    assert_string_equal(slow_pings(0),
                        "pings to n3 take at least 350 ms, but timeouts allow for 80 ms, so "
                        "failover may be slow or impossible: run `cairnctl settings set "
                        "round_trip_ms 390`");
    set_round_trip(390);
    for (uint32_t node = 0; node < 3; node++)
        assert_string_equal(slow_pings(node), "");
}

TEST(pings_beyond_the_limit_are_reported_as_such)
{
    lay_out(3, 0, 0);
    found();
    set_trip(0, 2, 1498);
    set_trip(1, 2, 1498);
    sim_run(sim, 2 * MEASURE_MS);
    assert_non_null(strstr(slow_pings(0), "pings to n3 take at least 1500 ms"));
    assert_non_null(strstr(slow_pings(2), "round_trip_ms is at most 500"));
    set_all_trips(0);
    sim_run(sim, 5000);
    assert_string_equal(slow_pings(0), "");
}

TEST(slow_pings_raise_no_warning_while_some_are_fast)
{
    lay_out(3, 0, 0);
    found();
    for (uint32_t ms = 0; ms < 2 * MEASURE_MS; ms += 100) {
        set_all_trips(ms % 8000 < 6000 ? 150 : 0);
        sim_run(sim, 100);
        assert_string_equal(slow_pings(0), "");
    }
}
