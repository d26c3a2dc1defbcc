/* tests/sim/cluster/step/replicas/test_zones.c -- Zones: leaders gather in the preferred one, leave
 * while it cannot lead, and return once. Nodes warn while one zone holds a quorum. */
#include <string.h>

#include "cluster/step/replicas/planning.h"
#include "node/turn/alarms.h"
#include "node/turn/zone_watch.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/sim.h"

#define RANGES   12
#define EPOCH_MS 10000

#define PATIENCE_MS 40000
#define REST_MS     10000 /* longer than any delay before a leadership transfer */

static struct sim sim;

static const struct cluster *system_leader(void)
{
    SIM_AWAIT(&sim, sim_leader(&sim, GROUP_SYSTEM) != SIM_NO_NODE, PATIENCE_MS);
    return sim.nodes[sim_leader(&sim, GROUP_SYSTEM)].core;
}

static void command(const struct cluster_event *event)
{
    (void)system_leader();
    sim_event(&sim, sim_leader(&sim, GROUP_SYSTEM), event);
    sim_run(&sim, 100);
}

static void prefer(const char *zone)
{
    struct settings_change change = {.which = SETTING_PREFERRED_ZONE};
    memcpy(change.values.preferred_zone.text, zone, strlen(zone));
    command(&(struct cluster_event){.kind = EVENT_SETTINGS,
                                    .settings_command = {.request_id = 1, .change = change}});
    assert_string_equal(zone, cluster_live_settings(system_leader())->preferred_zone.text);
}

static void set_state(uint32_t node, enum member_state member_state)
{
    command(&(struct cluster_event){.kind = EVENT_MEMBER_STATE,
                                    .member_state = {.request_id = 1,
                                                     .node = sim.members[node].id,
                                                     .member_state = member_state}});
}

/* Returns a hexadecimal digit for each node: the number of ranges that it leads. */
static const char *leaders(void)
{
    static char text[SIM_NODES_MAX + 1];
    memset(text, 0, sizeof text);
    for (uint32_t node = 0; node < sim.count; node++) {
        uint32_t led = 0;
        for (uint32_t range = 0; range < RANGES; range++)
            led += sim_leader(&sim, range) == node;
        text[node] = "0123456789abc"[led];
    }
    return text;
}

static uint64_t elections(void)
{
    uint64_t sum = 0, term;
    for (uint32_t i = 0; i <= RANGES; i++) {
        const uint32_t group = i == RANGES ? GROUP_SYSTEM : i;
        const uint32_t leader = sim_leader(&sim, group);
        sum +=
            leader != SIM_NO_NODE && cluster_leads(sim.nodes[leader].core, group, &term) ? term : 0;
    }
    return sum;
}

/* Waits until the leaders are spread like this, and stay where they are. */
static void await_leaders(const char *leads)
{
    for (uint32_t ms = 0, rest_ms = 0; rest_ms < REST_MS; ms += 100) {
        if (ms >= PATIENCE_MS + REST_MS)
            fail_msg("the leaders are %s, not at rest as %s", leaders(), leads);
        const uint64_t before = elections();
        sim_run(&sim, 100);
        rest_ms = strcmp(leaders(), leads) == 0 && elections() == before ? rest_ms + 100 : 0;
    }
}

static const char *system_zone(void)
{
    return sim.members[sim_leader(&sim, GROUP_SYSTEM)].zone.text;
}

static uint64_t replicas_placed(void)
{
    return system_state_placement(cluster_system(system_leader()))->next_number;
}

/* `zones` has a letter for each node, or '-' for none. Only the first node is started. */
static void found(const char *zones, uint32_t replicas, uint32_t replace_after_ms)
{
    sim_init_empty(&sim, (uint32_t)strlen(zones), RANGES, EPOCH_MS);
    sim.settings.founding_replicas = replicas;
    sim.settings.replace_after_ms = replace_after_ms;
    sim.spread_after_ms = SPREAD_AFTER_MS;
    for (uint32_t node = 0; node < sim.count; node++)
        sim.members[node].zone.text[0] = zones[node] == '-' ? '\0' : zones[node];
    sim_found(&sim, 1);
    sim_settle(&sim);
}

static void begin(const char *zones, uint32_t replace_after_ms)
{
    found(zones, 3, replace_after_ms);
    for (uint32_t node = 1; node < sim.count; node++)
        sim_join(&sim, node, 0);
}

static int end(void **state)
{
    (void)state;
    sim_fini(&sim);
    return 0;
}

TEST_FIXTURE(NULL, end);

TEST(leaders_move_to_the_preferred_zone)
{
    begin("abcabc", 600000);
    await_leaders("222222");
    const uint64_t placed = replicas_placed();
    prefer("b");
    await_leaders("060060");
    assert_string_equal("b", system_zone());
    prefer("c");
    await_leaders("006006");
    assert_string_equal("c", system_zone());
    prefer("nowhere");
    await_leaders("222222");
    prefer("a");
    await_leaders("600600");
    prefer("");
    await_leaders("222222");
    assert_int_equal(placed, replicas_placed());
}

TEST(replicas_move_to_the_preferred_zone_if_there_are_more_zones_than_replicas)
{
    begin("abcdee", 600000);
    await_leaders("222222");
    prefer("e");
    await_leaders("000066");
    assert_string_equal("e", system_zone());
    set_state(4, MEMBER_STATE_PASSIVE);
    await_leaders("00000c");
    assert_int_equal(5, sim_leader(&sim, GROUP_SYSTEM));
    set_state(5, MEMBER_STATE_DRAINING);
    await_leaders("333300");
}

TEST(leaders_return_to_a_flapping_zone_only_once_it_is_steady)
{
    begin("abc", 600000);
    prefer("b");
    await_leaders("0c0");
    sim_off(&sim, 1);
    await_leaders("606");
    const uint64_t before = elections();
    for (uint32_t round = 0; round < 3; round++) {
        sim_restart(&sim, 1);
        sim_run(&sim, PLANNING_STEADY_MS - 2000);
        sim_off(&sim, 1);
        sim_run(&sim, 3000);
    }
    assert_int_equal(before, elections());
    sim_restart(&sim, 1);
    await_leaders("0c0");
    assert_string_equal("b", system_zone());
    assert_int_equal(before + RANGES + 1, elections());
}

TEST(a_node_with_a_wrong_clock_yields_leadership_to_another_in_its_zone)
{
    begin("abcb", 5000);
    prefer("b");
    await_leaders("0606");
    sim.nodes[1].offset_us = -2000000;
    await_leaders("000c");
    assert_int_equal(3, sim_leader(&sim, GROUP_SYSTEM));
    sim.nodes[1].offset_us = 0;
    await_leaders("0606");
}

TEST(the_zone_of_a_ready_node_is_known)
{
    const char *reason;
    begin("abcdef", 30000);
    for (uint32_t ms = 0, ready = 0; ready < sim.count; ms++) {
        assert_true(ms < PATIENCE_MS);
        sim_run(&sim, 1);
        ready = 0;
        for (uint32_t node = 0; node < sim.count; node++) {
            const struct cluster *core = sim.nodes[node].core;
            if (!cluster_ready(core, &reason))
                continue;
            const struct member *listed =
                system_state_find_member(cluster_system(core), sim.members[node].id);
            assert_non_null(listed);
            assert_string_equal(sim.members[node].zone.text, listed->zone.text);
            ready++;
        }
    }
}

/* --- A quorum in one zone --------------------------------------------------------------------- */

#define ALL_GROUPS " holds a quorum of ranges 0-11 and the system group, which would stop"

/* The first node's warning. */
static struct {
    struct zone_watch watch;
    char text[ALARM_BYTES];
    uint64_t now_ms;
    uint32_t changes; /* how often it has begun or ended */
} warning;

/* Checks more often than a node does, so that no passing placement escapes. */
static void run_watched(uint32_t ms)
{
    for (const uint64_t end_ms = warning.now_ms + ms; warning.now_ms < end_ms;) {
        struct zone_quorums quorums;
        sim_run(&sim, 50);
        warning.now_ms += 50;
        zone_watch_update(&warning.watch, cluster_system(sim.nodes[0].core), warning.now_ms,
                          &quorums);
        warning.changes += quorums.groups.present != (warning.text[0] != '\0');
        warning.text[0] = '\0';
        alarms_add_zones(warning.text, &quorums);
    }
}

/* Starts the first `count` nodes, a second apart, and lets the replicas come to rest. */
static void begin_watched(const char *zones, uint32_t count, uint32_t replicas)
{
    memset(&warning, 0, sizeof warning);
    found(zones, replicas, 2000);
    for (uint32_t node = 1; node < count; node++) {
        sim_join(&sim, node, 0);
        run_watched(1000);
    }
    run_watched(2 * REST_MS);
    assert_int_equal(count, system_state_members(cluster_system(sim.nodes[0].core)));
}

static void assert_warning(const char *part, uint32_t changes)
{
    if (strstr(warning.text, part) == NULL || warning.changes != changes)
        fail_msg("after %u changes, the warning is \"%s\"", warning.changes, warning.text);
}

static bool is_moving_or_lacks(uint32_t node)
{
    const struct placement *placement = system_state_placement(cluster_system(sim.nodes[0].core));
    for (uint32_t group_index = 0; group_index < placement->group_count; group_index++) {
        uint64_t number;
        if (placement->groups[group_index].count != 3 ||
            !placement_find(placement, group_index, sim.members[node].id, &number))
            return true;
    }
    return false;
}

TEST(the_zone_warning_lasts_until_the_last_replica_has_moved_to_a_third_zone)
{
    begin_watched("abac", 3, 3);
    assert_warning("zone a" ALL_GROUPS, 1);
    sim_join(&sim, 3, 0);
    for (uint32_t ms = 0; is_moving_or_lacks(3); ms += 50) {
        assert_true(ms < PATIENCE_MS);
        assert_warning("zone a holds a quorum of ", 1);
        run_watched(50);
    }
    assert_string_equal("", warning.text);
    run_watched(REST_MS);
    assert_warning("", 2);
}

TEST(the_zone_warning_is_raised_while_a_third_zone_is_down_and_cleared_on_its_return)
{
    begin_watched("abcab", 5, 3);
    assert_warning("", 0);
    sim_off(&sim, 2);
    run_watched(3 * REST_MS);
    assert_warning(ALL_GROUPS, 1);
    assert_true(strstr(warning.text, "zone a or b holds") || strstr(warning.text, "zone b or a"));
    sim_restart(&sim, 2);
    run_watched(2 * REST_MS);
    assert_warning("", 2);
}

TEST(joins_drains_and_rebuilds_in_three_zones_raise_no_warning)
{
    begin_watched("aabbcc", 6, 3);
    set_state(3, MEMBER_STATE_DRAINING);
    run_watched(REST_MS);
    sim_off(&sim, 5);
    run_watched(2 * REST_MS);
    assert_false(is_moving_or_lacks(2) || is_moving_or_lacks(4));
    assert_warning("", 0);
}

TEST(three_of_five_replicas_are_a_quorum_and_two_are_not)
{
    begin_watched("aaabcb", 5, 5);
    assert_warning("zone a" ALL_GROUPS, 1);
    sim_join(&sim, 5, 0);
    run_watched(2 * REST_MS);
    assert_warning("", 2);
}

TEST(a_zone_that_is_being_drained_is_no_second_zone)
{
    begin_watched("aaab", 4, 3);
    assert_warning("zone a" ALL_GROUPS, 1);
    set_state(3, MEMBER_STATE_DRAINING);
    run_watched(2 * REST_MS);
    assert_warning("", 2);
}

TEST(one_zone_unknown_zones_and_single_voters_raise_no_warning)
{
    static const struct {
        const char *zones;
        uint32_t replicas;
    } clusters[] = {{"aaa", 3}, {"aa-", 3}, {"ab--", 3}, {"ab", 3}, {"aab", 1}};
    for (size_t i = 0; i < sizeof clusters / sizeof clusters[0]; i++) {
        if (i > 0)
            sim_fini(&sim);
        begin_watched(clusters[i].zones, (uint32_t)strlen(clusters[i].zones), clusters[i].replicas);
        assert_warning("", 0);
    }
}
