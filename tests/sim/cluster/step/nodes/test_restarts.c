/* tests/sim/cluster/step/nodes/test_restarts.c -- What a node does with late, misdirected and
 * missing messages around a restart: watermarks, probes, addresses, readiness and request ids. */
#include "cluster/hunt_numbers.h"
#include "cluster/query_message.h"
#include "cluster/step/nodes/links.h"
#include "cluster/step/nodes/start.h"
#include "cluster/step/nodes/time_jump.h"
#include "cluster/step/replicas/replicas.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define RANGE    0      /* the only one, so that some node leads nothing */
#define EPOCH_MS 600000 /* so that an idle cluster writes nothing */

#define WATERMARK_MS 1200 /* time for all nodes to exchange watermarks */
#define HIGH_WRITE   UINT64_C(1000000)
#define RECOVERED    UINT64_C(77) /* a cluster's id */
#define YEAR_US      (INT64_C(365) * 86400 * 1000000)

/* What the nodes have sent. */
static struct {
    struct watermark_message response; /* the latest */
    uint32_t probes[SIM_NODES_MAX];    /* by their handle */
    uint32_t raft_messages, system_pulls;
    uint32_t levels, joins;
    uint64_t request_ids[3]; /* of the latest claim, player command and query */
} seen;

static bool responses_lost;

static enum sim_fate watch(const struct message *message)
{
    seen.system_pulls += message->kind == MESSAGE_SYSTEM_PULL;
    seen.raft_messages += message->kind == MESSAGE_GROUP;
    seen.levels += message->kind == MESSAGE_LEVEL;
    seen.joins += message->kind == MESSAGE_JOIN;
    if (message->kind == MESSAGE_FORWARD || message->kind == MESSAGE_FORWARD_TOKENS)
        seen.request_ids[0] = message->forward.list[0].number;
    if (message->kind == MESSAGE_PLAYER_COMMAND)
        seen.request_ids[1] = message->command->number;
    if (message->kind == MESSAGE_QUERY)
        seen.request_ids[2] = message->query->number;
    if (message->kind != MESSAGE_WATERMARK || message->watermark.kind == WATERMARK_REPORT)
        return SIM_ARRIVES;
    if (message->watermark.kind == WATERMARK_RESPONSE) {
        seen.response = message->watermark;
        return responses_lost ? SIM_LOST : SIM_ARRIVES;
    }
    if (message->watermark.handle < SIM_NODES_MAX)
        seen.probes[message->watermark.handle]++;
    return SIM_ARRIVES;
}

static void begin_with(uint32_t nodes, uint32_t epoch_ms)
{
    memset(&play, 0, sizeof play);
    responses_lost = false;
    sim_init(sim, nodes, 1, epoch_ms);
    sim->fate = watch;
    sim_settle(sim);
    play_find_players(&play);
    sim_run(sim, WATERMARK_MS);
}

static void begin(uint32_t nodes)
{
    begin_with(nodes, EPOCH_MS);
}

/* Returns the one of four nodes that has no replica of the system group. */
static uint32_t begin_with_four(void)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 4, 4, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    found_three_and_join();
    roster_await_stable(&play);
    uint32_t node = 0;
    while (roster_holds(&play, node, GROUP_SYSTEM))
        node++;
    return node;
}

static uint64_t system_snapshot_index(uint32_t node)
{
    const struct disk_group *group = disk_find(&sim->nodes[node].disk, GROUP_SYSTEM);
    return group != NULL ? group->snapshot_index : 0;
}

static void await_system_snapshot(uint32_t node)
{
    SIM_AWAIT(sim, system_snapshot_index(node) == cluster_system_index(core(node)), 5000);
}

/* Founds a cluster that wants as many voters as `nodes` allows. The founders have snapshots of the
 * system group, so they know the settings as soon as they restart. */
static void begin_with_founders(uint32_t founders, uint32_t nodes)
{
    memset(&play, 0, sizeof play);
    responses_lost = false;
    sim_init_empty(sim, nodes, 1, EPOCH_MS);
    sim->settings.founding_replicas = nodes % 2 == 1 ? nodes : nodes - 1;
    sim->settings.replace_after_ms = EPOCH_MS;
    sim->snapshot_bytes = UINT32_MAX;
    sim->snapshot_us = 500000;
    sim->fate = watch;
    sim_found(sim, founders);
    sim_settle(sim);
    sim_run(sim, WATERMARK_MS);
    for (uint32_t node = 0; node < founders; node++)
        await_system_snapshot(node);
}

/* Grows from three voters to five after the last snapshot. Then two of the three restart alone. */
static void restart_two_with_outdated_snapshots(void)
{
    begin_with_founders(3, 5);
    sim->snapshot_bytes = 0;
    for (uint32_t node = 0; node < 3; node++)
        sim_restart(sim, node);
    sim_settle(sim);
    roster_add(&play, 3, 0);
    roster_add(&play, 4, 0);
    SIM_AWAIT(sim, cluster_voters(core(0), RANGE) + cluster_voters(core(0), GROUP_SYSTEM) == 10,
              10000);
    sim_run(sim, 100);
    play_power_off(&play);
    seen.raft_messages = 0;
    sim_restart(sim, 0);
    sim_restart(sim, 1);
    SIM_AWAIT(sim, cluster_may_use_id(core(0)), 1000);
    assert_int_equal(system_state_members(system_of(0)), 3);
}

TEST_FIXTURE(NULL, scenario_end);

static uint64_t id_of(uint32_t node)
{
    return sim->members[node].id;
}

static uint32_t find_follower(void)
{
    uint32_t node = 0;
    while (node == sim_leader(sim, RANGE) || node == sim_leader(sim, GROUP_SYSTEM))
        node++;
    return node;
}

static void receive(uint32_t node, uint64_t sender, uint64_t boot, int64_t offset_us,
                    const struct message *message)
{
    const uint64_t stamp = hlc_from_us(SIM_START_US + sim->now_us + (uint64_t)offset_us);
    sim_event(sim, node,
              &(struct cluster_event){
                  .kind = EVENT_MESSAGE,
                  .received = {.node = sender, .boot = boot, .stamp = stamp, .message = message}});
}

/* The sender's clock is the receiver's. */
static void deliver(uint32_t node, uint64_t sender, uint64_t boot, struct watermark_message body)
{
    receive(node, sender, boot, sim->nodes[node].offset_us,
            &(struct message){.kind = MESSAGE_WATERMARK, .watermark = body});
}

static void report(uint32_t node, uint32_t from, uint64_t boot, uint64_t write)
{
    deliver(node, id_of(from), boot,
            (struct watermark_message){.kind = WATERMARK_REPORT,
                                       .node = id_of(from),
                                       .boot = boot,
                                       .write = write,
                                       .address = ""});
}

/* Probes `node` as a process with the id of `as`, and the address of `at`. */
static struct watermark_message probe(uint32_t node, uint32_t as, uint64_t boot, uint32_t at)
{
    seen.response = (struct watermark_message){0};
    deliver(node, UINT64_MAX, boot,
            (struct watermark_message){.kind = WATERMARK_REQUEST,
                                       .node = id_of(as),
                                       .boot = boot,
                                       .handle = UINT32_MAX,
                                       .address = sim->members[at].peer});
    assert_int_equal(seen.response.from, id_of(node));
    return seen.response;
}

/* A voter's response to a probe of node 0, whose handles count the other members from 0. */
static struct watermark_message response_of(uint32_t from)
{
    return (struct watermark_message){.kind = WATERMARK_RESPONSE,
                                      .node = id_of(0),
                                      .boot = sim->nodes[0].boot,
                                      .handle = from - 1,
                                      .from = id_of(from),
                                      .member = true,
                                      .votes = true,
                                      .address = ""};
}

static void respond(struct watermark_message response)
{
    deliver(0, response.from, 1, response);
}

/* --- The peers' watermarks -------------------------------------------------------------------- */

TEST(a_delayed_report_does_not_lower_a_watermark)
{
    begin(3);
    report(0, 1, 1, HIGH_WRITE);
    report(0, 1, 1, HIGH_WRITE - 1);
    assert_int_equal(probe(0, 1, 2, 1).write, HIGH_WRITE);
}

TEST(a_leader_has_the_watermark_of_every_acknowledgement)
{
    begin_with(3, 1000);
    play_begin(&play, play_hunt(1));
    const uint32_t follower = find_follower();
    for (uint32_t number = 0; number < 3; number++) {
        const uint64_t before = sim->nodes[follower].disk.writes;
        assert_int_equal(play_now(&play, RANGE, number, PLAY_OWN).outcome, OUTCOME_FOUND);
        assert_in_range(probe(sim_leader(sim, RANGE), follower, 2, follower).write, before + 1,
                        UINT64_MAX);
    }
}

static uint64_t stored_watermark(uint32_t node, uint32_t of)
{
    const struct cluster_directory *stored = &sim->nodes[node].disk.marks;
    for (uint32_t i = 0; i < stored->heard_count; i++) {
        if (stored->heard[i].node == id_of(of))
            return stored->heard[i].write;
    }
    return 0;
}

TEST(an_idle_node_stores_watermarks_eventually_and_when_it_stops)
{
    begin(3);
    const uint32_t node = find_follower(), peer = (node + 1) % 3;
    sim_run(sim, 5000);
    for (uint64_t write = HIGH_WRITE; stored_watermark(node, peer) < HIGH_WRITE; write++) {
        assert_in_range(write, HIGH_WRITE, HIGH_WRITE + 1200);
        report(node, peer, 1, write);
        sim_run(sim, 10);
    }
    report(node, peer, 1, 2 * HIGH_WRITE);
    sim_event(sim, node, &(struct cluster_event){.kind = EVENT_STOP});
    sim_run(sim, 20);
    assert_int_equal(stored_watermark(node, peer), 2 * HIGH_WRITE);
}

TEST(only_another_boot_at_another_address_is_a_second_process)
{
    begin(3);
    const struct watermark_message response = probe(0, 1, 2, 2);
    assert_true(response.hears);
    assert_true(response.votes);
    assert_false(probe(0, 1, 1, 2).hears);
    assert_false(probe(0, 1, 2, 1).hears);
}

TEST(a_delayed_message_of_an_earlier_boot_is_no_sign_of_a_second_process)
{
    begin(3);
    sim_restart(sim, 1);
    sim_run(sim, WATERMARK_MS);
    sim_off(sim, 1);
    sim_run(sim, 2 * START_SILENT_MS);
    report(0, 1, 1, 1);
    assert_false(probe(0, 1, 3, 2).hears);
}

TEST(a_new_address_known_only_from_gossip_is_no_sign_of_a_second_process)
{
    begin(3);
    sim->silent_group = GROUP_SYSTEM;
    sim_off(sim, 1);
    sim_move(sim, 1);
    sim_restart(sim, 1);
    sim_run(sim, 8000);
    assert_true(probe(0, 1, 3, 2).hears);
    assert_false(probe(0, 1, 3, 1).hears);
}

TEST(a_stored_watermark_is_no_sign_of_a_second_process_on_a_host_that_has_just_booted)
{
    begin(3);
    sim_event(sim, 0, &(struct cluster_event){.kind = EVENT_STOP});
    sim_run(sim, 20);
    play_power_off(&play);
    sim->now_us = -UINT64_C(900000); /* the monotonic clocks read 100 ms */
    sim_restart(sim, 0);
    const struct watermark_message response = probe(0, 1, 2, 1);
    assert_int_not_equal(response.write, 0);
    assert_false(response.hears);
}

/* --- Probing ---------------------------------------------------------------------------------- */

TEST(a_group_of_five_does_not_start_on_one_response)
{
    begin(5);
    play_power_off(&play);
    seen.raft_messages = 0;
    sim_restart(sim, 0);
    sim_restart(sim, 1);
    sim_run(sim, 3000);
    assert_true(cluster_may_use_id(core(0)));
    assert_int_equal(seen.raft_messages, 0);
    sim_restart(sim, 2);
    sim_settle(sim);
}

TEST(the_voters_of_an_outdated_placement_do_not_start_a_group)
{
    restart_two_with_outdated_snapshots();
    sim_run(sim, 3000);
    assert_int_equal(seen.raft_messages, 0);
    sim_restart(sim, 2);
    sim_settle(sim);
}

TEST(placed_replicas_that_do_not_vote_yet_do_not_start_a_group)
{
    begin_with_founders(3, 5);
    for (uint32_t node = 3; node < 5; node++) {
        sim->nodes[node].drops_group = RANGE;
        sim_join(sim, node, 0);
    }
    SIM_AWAIT(sim, cluster_voters(core(0), GROUP_SYSTEM) == 5, 10000);
    SIM_AWAIT(sim, system_state_placement(system_of(0))->groups[RANGE].count == 5, 10000);
    sim_run(sim, WATERMARK_MS);
    sim->nodes[3].drops_group = sim->nodes[4].drops_group = SIM_NO_GROUP;
    sim_off(sim, 1);
    sim_off(sim, 2);
    sim_restart(sim, 0);
    assert_int_equal(cluster_voters(core(0), RANGE), 3);
    SIM_AWAIT(sim, cluster_system_caught_up(core(0)), 10000);
    sim_run(sim, 100);
    assert_false(group_started(replicas_group(core(0), RANGE)));
    sim_restart(sim, 1);
    SIM_AWAIT(sim, group_started(replicas_group(core(0), RANGE)), 2000);
}

TEST(a_stored_range_that_the_cluster_does_not_have_is_reported_as_corruption)
{
    begin_with_founders(5, 5); /* so that one response does not start the group */
    play_power_off(&play);
    disk_find(&sim->nodes[0].disk, RANGE)->group = RANGE + 2;
    sim_restart(sim, 0);
    const struct message response = {.kind = MESSAGE_WATERMARK, .watermark = response_of(1)};
    const struct cluster_event event = {
        .kind = EVENT_MESSAGE, .received = {.node = id_of(1), .boot = 1, .message = &response}};
    const struct now now = {.monotonic_us = 1000000 + sim->now_us,
                            .physical_us = SIM_START_US + sim->now_us};
    assert_int_equal(cluster_step(core(0), &now, &event, &sim->effects), STATUS_CORRUPT);
}

TEST(a_node_introduces_itself_on_the_links_that_opened_before_it_started)
{
    begin_with_founders(3, 3);
    responses_lost = true;
    sim_restart(sim, 0);
    sim_run(sim, 200);
    seen.levels = seen.joins = 0;
    respond(response_of(1));
    assert_in_range(seen.joins, 2, UINT32_MAX);
    assert_in_range(seen.levels, 2, UINT32_MAX);
}

/* Restarts node 1, whose snapshot places a replica on it that has never received anything. */
static void restart_with_an_empty_learner(void)
{
    begin_with_founders(1, 3);
    sim->nodes[1].drops_group = RANGE;
    sim_join(sim, 1, 0);
    sim_run(sim, 3000);
    assert_non_null(cluster_range_state(core(1), RANGE));
    await_system_snapshot(1);
    assert_null(disk_find(&sim->nodes[1].disk, RANGE));
    sim_restart(sim, 1);
}

TEST(a_replica_that_had_stored_nothing_is_created_again)
{
    restart_with_an_empty_learner();
    sim->nodes[1].drops_group = SIM_NO_GROUP;
    SIM_AWAIT(sim, cluster_range_readable(core(1), RANGE), 5000);
}

TEST(a_lagging_learner_is_ignored_for_readiness_only_once_its_node_has_been_ready)
{
    const char *reason;
    restart_with_an_empty_learner();
    sim_run(sim, 2000);
    assert_false(cluster_stays_ready(core(1), &reason));
    sim->nodes[1].drops_group = SIM_NO_GROUP;
    roster_await_ready(&play, 1);
    sim_run(sim, 100);
    sim->nodes[1].drops_group = RANGE;
    SIM_AWAIT(sim, !cluster_ready(core(1), &reason), 5000);
    assert_true(cluster_stays_ready(core(1), &reason));
}

TEST(a_member_is_probed_again_after_a_rolled_back_or_misdirected_response)
{
    begin(5);
    responses_lost = true;
    sim_restart(sim, 0);
    struct watermark_message rolled_back = response_of(1), misdirected = response_of(2);
    rolled_back.forgot = true;
    misdirected.from = id_of(3);
    respond(rolled_back);
    respond(misdirected);
    respond(response_of(3));
    memset(seen.probes, 0, sizeof seen.probes);
    sim_run(sim, 1000);
    assert_int_not_equal(seen.probes[0], 0);
    assert_int_not_equal(seen.probes[1], 0);
    assert_int_equal(seen.probes[2], 0);
}

TEST(watermarks_are_exchanged_before_the_member_list_is_known)
{
    begin(5);
    play_power_off(&play);
    sim->nodes[0].disk.marks.heard_count = 0;
    sim_restart(sim, 0);
    sim_restart(sim, 1);
    sim_run(sim, 2 * WATERMARK_MS);
    assert_int_equal(system_state_members(system_of(0)), 0);
    assert_int_not_equal(probe(0, 1, 3, 1).write, 0);
}

static void report_first_write(void)
{
    sim_event(
        sim, 0,
        &(struct cluster_event){.kind = EVENT_PERSISTED, .write_seq = 1, .write = HIGH_WRITE});
}

TEST(writes_do_not_raise_the_watermark_until_the_check_is_durable)
{
    begin(3);
    responses_lost = true;
    sim_restart(sim, 0);
    sim->nodes[0].stuck = true;
    sim_run(sim, 100);
    report_first_write();
    respond(response_of(1));
    assert_true(cluster_may_use_id(core(0)));
    report_first_write();
    struct watermark_message late = response_of(2);
    late.write = HIGH_WRITE;
    respond(late);
    assert_true(cluster_stays_out(core(0)));
}

TEST(a_second_process_that_is_reported_late_does_not_make_a_node_unready)
{
    const char *reason;
    begin(3);
    responses_lost = true;
    sim_restart(sim, 0);
    respond(response_of(1));
    SIM_AWAIT(sim, cluster_ready(core(0), &reason), 5000);
    struct watermark_message late = response_of(2);
    late.hears = true;
    respond(late);
    assert_true(cluster_ready(core(0), &reason));
}

TEST(a_node_pulls_no_state_until_its_directory_is_confirmed)
{
    const uint32_t node = begin_with_four();
    const struct cluster_event pull = {.kind = EVENT_PULL_SYSTEM,
                                       .pull_from = id_of((node + 1) % 4)};
    sim->fate = watch;
    responses_lost = true;
    seen.system_pulls = 0;
    sim_event(sim, node, &pull);
    assert_int_equal(seen.system_pulls, 1);
    sim_restart(sim, node);
    sim_run(sim, 100);
    assert_false(cluster_may_use_id(core(node)));
    sim_event(sim, node, &pull);
    assert_int_equal(sim->effects.count, 0);
}

static void set_contacts_again(uint32_t node)
{
    sim_event(sim, node, &(struct cluster_event){.kind = EVENT_JOIN, .join.founds = true});
}

TEST(a_restarted_founder_is_no_candidate_for_founding)
{
    begin(3);
    sim_restart(sim, 0);
    sim_run(sim, WATERMARK_MS);
    set_contacts_again(0);
    assert_false(probe(0, 1, 2, 1).founds);
}

/* --- Staying out ------------------------------------------------------------------------------ */

/* Restarts node 0 from a directory that is older than its peers' watermark. */
static void roll_back(void)
{
    report(1, 0, 1, HIGH_WRITE);
    sim_restart(sim, 0);
    sim_run(sim, 1000);
    assert_true(cluster_stays_out(core(0)));
}

TEST(a_rolled_back_node_gives_its_peers_time_before_it_rejoins)
{
    begin(3);
    roll_back();
    assert_false(cluster_rejoins(core(0)));
    SIM_AWAIT(sim, cluster_rejoins(core(0)), 4000);
}

TEST(a_rolled_back_node_at_another_address_does_not_rejoin)
{
    begin(3);
    sim_off(sim, 0);
    sim_move(sim, 0);
    roll_back();
    sim_run(sim, 5000);
    assert_false(cluster_rejoins(core(0)));
}

/* The member list has the address of this boot by the time that the last peer responds. */
static bool rejoins_after_a_late_response(bool moved)
{
    const uint32_t node = begin_with_four();
    uint32_t late = 0;
    while (late == node || late == sim_leader(sim, GROUP_SYSTEM))
        late++;
    sim_off(sim, node);
    if (moved)
        sim_move(sim, node);
    report(late, node, 1, HIGH_WRITE);
    sim->nodes[late].drops_to[node] = true;
    sim_restart(sim, node);
    SIM_AWAIT(sim, cluster_system_caught_up(core(node)), 5000);
    sim->nodes[late].drops_to[node] = false;
    SIM_AWAIT(sim, cluster_stays_out(core(node)), 5000);
    sim_run(sim, 4000);
    return cluster_rejoins(core(node));
}

TEST(a_rollback_that_is_reported_late_is_judged_by_the_address_from_before_the_start)
{
    assert_true(rejoins_after_a_late_response(false));
    sim_fini(sim);
    assert_false(rejoins_after_a_late_response(true));
}

static struct watermark_message replacement(uint32_t node)
{
    struct watermark_message notice = response_of(1);
    notice.node = id_of(node);
    notice.boot = sim->nodes[node].boot;
    notice.replaced = true;
    notice.cluster = RECOVERED;
    return notice;
}

TEST(a_leader_that_is_replaced_by_a_recovery_stops_at_once_and_for_good)
{
    begin_with(3, 1000);
    play_begin(&play, play_hunt(1));
    const uint32_t node = sim_leader(sim, RANGE);
    uint64_t term;
    sim->nodes[node].drops_outgoing = true;
    sim_query(
        sim, node,
        &(struct query){.kind = QUERY_PLAYER, .request_id = ++play.request_id, .consistent = true});
    assert_int_not_equal(sim->answer_request_id, play.request_id);
    deliver(node, UINT64_MAX, 1, replacement(node));
    assert_false(cluster_leads(core(node), RANGE, &term));
    assert_int_equal(sim->answer_request_id, play.request_id);
    assert_int_equal(sim->answer.status, STATUS_NOT_LEADER);
    set_contacts_again(node);
    assert_false(cluster_may_use_id(core(node)));
    sim_run(sim, 20);
    sim->nodes[node].drops_outgoing = false;
    sim_restart(sim, node);
    sim_run(sim, 1000);
    assert_true(cluster_stays_out(core(node)));
}

TEST(a_replacement_notice_stops_only_the_boot_that_it_names_and_prevents_a_rejoin)
{
    begin(3);
    sim_restart(sim, 0);
    sim_run(sim, WATERMARK_MS);
    struct watermark_message earlier = replacement(0), another = replacement(0);
    earlier.boot--;
    another.node = id_of(2);
    respond(earlier);
    respond(another);
    assert_false(cluster_stays_out(core(0)));
    respond(replacement(0));
    assert_true(cluster_stays_out(core(0)));
    sim_run(sim, 5000);
    assert_false(cluster_rejoins(core(0)));
}

/* --- Evidence for a clock that is a year ahead ------------------------------------------------ */

static void restart_a_year_later(bool synchronised)
{
    play_power_off(&play);
    sim->nodes[0].offset_us = YEAR_US;
    sim->nodes[0].unsynchronised = !synchronised;
    sim_restart(sim, 0);
}

static void respond_with_true_time(struct watermark_message response)
{
    receive(0, response.from, 1, 0,
            &(struct message){.kind = MESSAGE_WATERMARK, .watermark = response});
}

/* A member that does not vote confirms the directory, so that only the clock is in doubt. */
static bool accepts_clock_on(struct watermark_message response)
{
    struct watermark_message confirmation = response_of(2);
    confirmation.votes = false;
    respond(response);
    respond_with_true_time(confirmation);
    return cluster_may_use_id(core(0));
}

TEST(only_a_voters_response_to_this_boot_vouches_for_a_clock)
{
    enum { OTHER_NODE, OTHER_BOOT, EMPTY, OURSELVES, LEARNER, VALID };
    begin(5);
    for (int kind = OTHER_NODE; kind <= VALID; kind++) {
        restart_a_year_later(false);
        struct watermark_message response = response_of(1);
        response.node = id_of(kind == OTHER_NODE ? 3 : 0);
        response.boot -= kind == OTHER_BOOT ? 1 : 0;
        response.member = kind != EMPTY;
        response.from = id_of(kind == OURSELVES ? 0 : 1);
        response.votes = kind != LEARNER;
        if (accepts_clock_on(response) != (kind == VALID))
            fail_msg("wrong verdict on response %d", kind);
    }
}

TEST(a_voter_that_has_fallen_silent_no_longer_overrules_the_time_server)
{
    begin(5);
    restart_a_year_later(true);
    respond_with_true_time(response_of(1));
    sim_run(sim, TIME_JUMP_FRESH_MS - 100);
    assert_false(cluster_may_use_id(core(0)));
    SIM_AWAIT(sim, cluster_may_use_id(core(0)), 200);
}

TEST(a_log_without_stamps_shows_no_clock_jump)
{
    begin(1); /* it has restored none */
    assert_false(cluster_clock_jumped(core(0), SIM_START_US + YEAR_US));
}

/* --- Addresses -------------------------------------------------------------------------------- */

TEST(a_delayed_introduction_does_not_replace_a_later_address)
{
    uint8_t bytes[1024];
    struct writer writer;
    begin(3);
    writer_init(&writer, bytes, sizeof bytes);
    member_encode(&sim->members[1], &writer);
    sim_off(sim, 1);
    sim_move(sim, 1);
    sim_restart(sim, 1);
    sim_run(sim, 5000);
    play_power_off(&play);
    sim_restart(sim, 0);
    sim_run(sim, 100);
    receive(0, id_of(1), 1, 0,
            &(struct message){.kind = MESSAGE_JOIN,
                              .join = {.member = bytes, .bytes = (uint32_t)writer.used}});
    assert_string_equal(sim->nodes[0].dialled[1], sim->members[1].peer);
}

TEST(a_member_whose_removal_is_in_the_log_is_not_dialled)
{
    const uint32_t removed = begin_with_four(), node = (removed + 1) % 4;
    roster_remove(&play, removed);
    roster_await_stable(&play);
    play_power_off(&play);
    sim_restart(sim, node);
    sim_run(sim, 100);
    assert_string_equal(sim->nodes[node].dialled[removed], "");
    assert_string_not_equal(sim->nodes[node].dialled[(node + 1) % 4], "");
}

static void forge_system_record(uint32_t node, enum record_kind kind, const uint8_t *body,
                                size_t bytes)
{
    const struct record record = {.kind = kind,
                                  .level = LEVEL_NEWEST,
                                  .stamp = hlc_from_us(SIM_START_US + sim->now_us),
                                  .body = body,
                                  .body_bytes = (uint32_t)bytes};
    play_forge_record(&play, node, GROUP_SYSTEM, &record);
}

TEST(a_voter_whose_removal_may_be_uncommitted_is_dialled)
{
    uint8_t body[64];
    struct writer writer;
    begin(3);
    play_power_off(&play);
    writer_init(&writer, body, sizeof body);
    member_state_encode(id_of(1), MEMBER_STATE_REMOVED, &writer);
    forge_system_record(0, RECORD_MEMBER_STATE, body, writer.used);
    sim_restart(sim, 0);
    assert_string_equal(sim->nodes[0].dialled[1], sim->members[1].peer);
}

TEST(a_node_whose_join_was_rejected_before_the_snapshot_is_not_dialled)
{
    uint8_t body[1024];
    struct writer writer;
    begin_with_founders(1, 2);
    sim_off(sim, 0);
    sim->members[1].name = sim->members[0].name;
    writer_init(&writer, body, sizeof body);
    member_encode(&sim->members[1], &writer);
    forge_system_record(0, RECORD_JOIN, body, writer.used);
    sim_restart(sim, 0);
    assert_string_equal(sim->nodes[0].dialled[1], sim->members[1].peer);
    sim_settle(sim);
    await_system_snapshot(0);
    sim_off(sim, 0);
    disk_find(&sim->nodes[0].disk, GROUP_SYSTEM)->compacted = 0; /* as if kept for a follower */
    sim_restart(sim, 0);
    assert_string_equal(sim->nodes[0].dialled[1], "");
}

TEST(members_that_only_the_log_names_stay_dialled_until_there_is_a_leader)
{
    restart_two_with_outdated_snapshots();
    sim_run(sim, LINKS_LINGER_MS + 2000);
    assert_string_equal(sim->nodes[0].dialled[3], sim->members[3].peer);
    sim_restart(sim, 3);
    sim_settle(sim);
}

static enum sim_fate lose_gossip(const struct message *message)
{
    return message->kind == MESSAGE_GOSSIP ? SIM_LOST : SIM_ARRIVES;
}

TEST(the_member_list_overrules_gossip_about_an_earlier_boot)
{
    begin(3);
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    const uint32_t moved = (leader + 1) % 3, node = (leader + 2) % 3;
    sim->fate = lose_gossip;
    sim->nodes[moved].drops_to[node] = true;
    sim_off(sim, moved);
    sim_move(sim, moved);
    sim_restart(sim, moved);
    SIM_AWAIT(sim, system_state_find_member(system_of(node), id_of(moved))->boot == 2, 5000);
    sim_run(sim, 100);
    assert_string_equal(sim->nodes[node].dialled[moved], sim->members[moved].peer);
}

/* The addresses from the start of a node do not include those who joined since. */
TEST(a_follower_dials_a_later_member_at_the_new_address_that_it_announces)
{
    uint8_t bytes[1024];
    struct writer writer;
    begin_with_founders(3, 4);
    roster_add(&play, 3, 0);
    sim_run(sim, WATERMARK_MS);
    const uint32_t node = find_follower();
    sim_off(sim, 3);
    sim_move(sim, 3);
    struct member moved = sim->members[3];
    moved.boot = 2;
    writer_init(&writer, bytes, sizeof bytes);
    member_encode(&moved, &writer);
    receive(node, moved.id, moved.boot, 0,
            &(struct message){.kind = MESSAGE_JOIN,
                              .join = {.member = bytes, .bytes = (uint32_t)writer.used}});
    assert_string_equal(sim->nodes[node].dialled[3], moved.peer);
}

/* --- Being current ---------------------------------------------------------------------------- */

TEST(a_copy_of_the_system_state_that_does_not_list_this_boot_is_not_current)
{
    const uint32_t node = begin_with_four();
    sim->silent_group = GROUP_SYSTEM;
    sim_restart(sim, node);
    SIM_AWAIT(sim, cluster_settings(core(node)) != NULL, 10000);
    assert_false(cluster_system_caught_up(core(node)));
    assert_false(cluster_system_current(core(node)));
    sim->silent_group = SIM_NO_GROUP;
    SIM_AWAIT(sim, cluster_system_caught_up(core(node)), 10000);
}

static enum sim_fate lose_system_entries(const struct message *message)
{
    return message->kind == MESSAGE_GROUP && message->group.group == GROUP_SYSTEM &&
                   message->group.type == GROUP_APPEND && message->group.append.count > 0
               ? SIM_LOST
               : SIM_ARRIVES;
}

TEST(a_system_replica_that_only_hears_its_leader_has_not_caught_up)
{
    begin_with(3, 1000);
    const uint32_t node = find_follower();
    sim_off(sim, node);
    play_define(&play, play_hunt(1));
    sim->fate = lose_system_entries;
    sim_restart(sim, node);
    SIM_AWAIT(sim, cluster_range_live_leader(core(node), GROUP_SYSTEM) != 0, 1000);
    for (uint32_t ms = 0; ms < 1000; ms++) {
        assert_false(cluster_system_caught_up(core(node)));
        sim_run(sim, 1);
    }
    sim->fate = NULL;
    SIM_AWAIT(sim, cluster_system_caught_up(core(node)), 5000);
}

static uint32_t unapplied_steps;

/* A message is sent between two steps, where a real node may serve a request too. */
static enum sim_fate check_unapplied_entries(const struct message *message)
{
    (void)message;
    for (uint32_t node = 0; node < sim->count; node++) {
        struct group_view view;
        group_view(replicas_group(core(node), GROUP_SYSTEM), &view);
        if (view.applied_index == view.commit_index)
            continue;
        unapplied_steps++;
        assert_false(cluster_system_caught_up(core(node)));
    }
    return SIM_ARRIVES;
}

TEST(a_system_replica_with_committed_entries_to_apply_has_not_caught_up)
{
    begin_with(3, 1000);
    const uint32_t node = find_follower();
    sim->caps.step_effects = 1;
    sim_restart(sim, node);
    sim_settle(sim);
    sim->fate = check_unapplied_entries;
    play_define(&play, play_hunt(1));
    sim_run(sim, 500);
    assert_int_not_equal(unapplied_steps, 0);
    assert_true(cluster_system_caught_up(core(node)));
}

TEST(a_restarted_leader_is_not_ready_while_it_replays_its_log)
{
    const char *reason;
    begin_with(1, 1000);
    play_begin(&play, play_hunt(1));
    for (uint32_t number = 0; number < 10; number++)
        assert_int_equal(play_now(&play, RANGE, number, PLAY_OWN).outcome, OUTCOME_FOUND);
    sim->caps.apply_work = 1;
    sim_restart(sim, 0);
    SIM_AWAIT(sim, cluster_ready(core(0), &reason), 5000);
    assert_int_equal(engine_players(play_engine(&play, 0, RANGE)), 10);
}

/* --- Snapshots -------------------------------------------------------------------------------- */

static void begin_with_snapshots(void)
{
    memset(&play, 0, sizeof play);
    sim_init_with_snapshots(sim, 3, 1, 1000, 256);
    sim_settle(sim);
}

static void claim_until_compacted(void)
{
    play_begin(&play, play_hunt(1));
    for (uint32_t number = 0; number < 40; number++)
        assert_int_equal(play_now(&play, RANGE, number, PLAY_OWN).outcome, OUTCOME_FOUND);
}

static enum sim_fate lose_system_state(const struct message *message)
{
    return message->kind == MESSAGE_SNAPSHOT && message->snapshot.group == GROUP_SYSTEM
               ? SIM_LOST
               : lose_system_entries(message);
}

TEST(a_range_installs_no_snapshot_before_the_settings_are_known)
{
    begin_with_snapshots();
    const uint32_t node = find_follower();
    sim_off(sim, node);
    claim_until_compacted();
    sim->fate = lose_system_state;
    sim->nodes[node].drops_group = GROUP_SYSTEM;
    sim_restart(sim, node);
    sim_run(sim, 3000);
    assert_null(cluster_settings(core(node)));
    assert_int_equal(sim->nodes[node].disk.adopted, 0);
    sim->fate = NULL;
    sim->nodes[node].drops_group = SIM_NO_GROUP;
    SIM_AWAIT(sim, cluster_range_readable(core(node), RANGE), 20000);
    assert_int_equal(engine_players(play_engine(&play, node, RANGE)), 40);
}

static enum sim_fate lose_last_chunks(const struct message *message)
{
    return message->kind == MESSAGE_SNAPSHOT && message->snapshot.group == RANGE &&
                   message->snapshot.last
               ? SIM_LOST
               : SIM_ARRIVES;
}

static bool receives_snapshot(uint32_t node)
{
    struct cluster_snapshot snapshot;
    return cluster_snapshot(core(node), RANGE, &snapshot) && snapshot.under_way;
}

TEST(a_replaced_node_aborts_the_snapshot_that_it_is_receiving)
{
    begin_with_snapshots();
    const uint32_t node = find_follower();
    sim_off(sim, node);
    claim_until_compacted();
    sim->fate = lose_last_chunks;
    sim_restart(sim, node);
    SIM_AWAIT(sim, receives_snapshot(node), 5000);
    sim_run(sim, 100);
    assert_true(receives_snapshot(node));
    deliver(node, UINT64_MAX, 1, replacement(node));
    assert_false(receives_snapshot(node));
}

TEST(stamps_do_not_fall_below_a_restored_snapshot)
{
    begin_with_snapshots();
    claim_until_compacted();
    const uint32_t node = find_follower();
    sim->nodes[node].offset_us = -60000000;
    sim->nodes[node].drops_group = RANGE;
    sim_restart(sim, node);
    SIM_AWAIT(sim, cluster_range_state(core(node), RANGE) != NULL, 5000);
    const uint64_t restored = range_state_last_hlc(cluster_range_state(core(node), RANGE));
    assert_int_not_equal(restored, 0);
    sim_event(sim, node, &(struct cluster_event){.kind = EVENT_TICK});
    assert_in_range(sim->effects.stamp, restored, UINT64_MAX);
}

/* --- Request ids ------------------------------------------------------------------------------ */

/* Otherwise the response to a request from before a restart would be mistaken for a new one's. */
TEST(request_ids_differ_between_boots)
{
    uint64_t earlier[3] = {0};
    begin_with(3, 1000);
    play_begin(&play, play_hunt(1));
    const uint32_t node = find_follower();
    for (uint32_t boot = 0; boot < 2; boot++) {
        sim_restart(sim, node);
        sim_run(sim, WATERMARK_MS);
        memset(seen.request_ids, 0, sizeof seen.request_ids);
        sim_send(sim, node, ++play.request_id,
                 &play_next_claim(&play, RANGE, boot, PLAY_OWN)->action, 1);
        const struct player_command naming = play_naming(&play.players[RANGE][boot], "Anna");
        play_submit_player_command(&play, node, &naming);
        sim_query(sim, node, &(struct query){.kind = QUERY_AWARDS, .limit = 1});
        sim_run(sim, 100);
        for (uint32_t i = 0; i < 3; i++) {
            assert_int_not_equal(seen.request_ids[i], earlier[i]);
            earlier[i] = seen.request_ids[i];
        }
    }
}
