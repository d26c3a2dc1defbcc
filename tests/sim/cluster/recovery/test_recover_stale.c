/* tests/sim/cluster/recovery/test_recover_stale.c -- Recoveries in which some groups are older than
 * others, or lost. test_recover_random.c combines these cases at random. */
#include "tests/lib/test.h"
#include "tests/sim/lib/old_logs.h"
#include "tests/sim/lib/recover_disks.h"
#include "tests/sim/lib/scenario.h"

#define NODES    3
#define RANGES   3
#define EPOCH_MS 200
#define LEFT     0 /* the node that survives */

static uint64_t old_ends[RANGES + 1]; /* of the logs; the system group's is the last */

static uint32_t group_at(uint32_t at)
{
    return at < RANGES ? at : GROUP_SYSTEM;
}

static const struct hunt *harbour(void)
{
    return system_state_find_hunt(cluster_system(core(LEFT)), "harbour");
}

static void await_active(void)
{
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    sim_run(sim, 50);
}

static void upload(uint32_t supply)
{
    play_define(&play, play_hunt(supply));
    await_active();
}

static void order(enum hunt_command_kind kind)
{
    const struct hunt_command order = {.kind = kind, .hunt = harbour()->number};
    assert_int_equal(play_ordered(&play, &order)->status, STATUS_OK);
    await_active();
}

/* A stale group ends here. */
static void note_old_ends(void)
{
    for (uint32_t i = 0; i <= RANGES; i++)
        old_ends[i] = play_log_end(&play, LEFT, group_at(i));
}

static void make_stale(uint32_t group)
{
    const uint64_t from = old_ends[group == GROUP_SYSTEM ? RANGES : group] + 1;
    play_power_off(&play);
    play_forge(
        &play, LEFT,
        &(struct effect){.kind = EFFECT_TRUNCATE, .group = group, .truncate = {.from = from}});
}

static void lose_system_group(void)
{
    play_power_off(&play);
    play_forge(&play, LEFT, &(struct effect){.kind = EFFECT_DROP, .group = GROUP_SYSTEM});
}

/* Builds a recovery from the disks of the first nodes. The caller owns it. */
static struct recovery *recover_from(uint32_t count)
{
    struct recover_disk left[SIM_NODES_MAX];
    for (uint32_t i = 0; i < count; i++)
        left[i] = (struct recover_disk){.disk = &sim->nodes[i].disk,
                                        .cluster = 1,
                                        .node = sim->members[i].id,
                                        .settings = &sim->settings};
    const struct recovery_config config = {
        .cluster = 77, .self = sim->members[LEFT], .index_secret = 5};
    assert_false(recover_is_needless(left, count, &config));
    struct recovery *recovery = recover_build(left, count, &config);
    struct disk disk;
    disk_init(&disk);
    recover_write(recovery, &disk);
    sim_put_back(sim, LEFT, &disk);
    disk_fini(&disk);
    sim_run(sim, EPOCH_MS);
    sim_restart(sim, LEFT);
    sim_settle(sim);
    return recovery;
}

static void recover(void)
{
    recovery_free(recover_from(1));
}

/* A new player claims in every range. */
static void assert_everywhere(enum outcome outcome)
{
    static uint32_t number;
    number = (number + 1) % 30;
    for (uint32_t range = 0; range < sim->settings.ranges; range++) {
        struct play_sent *sent = play_next_claim(&play, range, 30 + number, PLAY_OWN);
        sent->action.hunt = harbour()->number;
        (void)play_send(&play, sent);
        sim_run(sim, 50);
        assert_int_equal(play_answer(&play, sent)->outcome, outcome);
    }
}

static bool has_three_voters(uint32_t group)
{
    const uint32_t leader = sim_leader(sim, group);
    return leader != SIM_NO_NODE && cluster_voters(core(leader), group) == 3;
}

static void await_three_voters(void)
{
    const uint32_t ranges = sim->settings.ranges;
    for (uint32_t i = 0; i <= ranges; i++) {
        SIM_AWAIT(sim, has_three_voters(i < ranges ? i : GROUP_SYSTEM), 20000);
    }
}

static void grow(void)
{
    for (uint32_t node = LEFT + 1; node < sim->count; node++) {
        sim_replace_disk(sim, node);
        sim_join(sim, node, LEFT);
    }
    await_three_voters();
    sim_run(sim, 5000); /* replicas move to a fourth node */
    sim_settle(sim);
}

static int end(void **state)
{
    (void)state;
    const uint32_t errors = sim->error_count;
    play_fini(&play);
    return (int)errors;
}

TEST_FIXTURE(NULL, end);

TEST(a_recreated_hunt_replaces_the_deleted_one_in_a_stale_system_group)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, 1);
    assert_everywhere(OUTCOME_FOUND);
    note_old_ends();
    order(HUNT_DELETE);
    upload(1);
    assert_everywhere(OUTCOME_FOUND);
    make_stale(GROUP_SYSTEM);
    make_stale(1);
    recover();
    assert_int_equal(harbour()->number, PLAY_HUNT + 1);
    assert_int_equal(engine_players(play_engine(&play, LEFT, 0)), 1);
    assert_int_equal(engine_players(play_engine(&play, LEFT, 1)), 0);
    assert_everywhere(OUTCOME_FOUND);
}

/* As far as the system group knows it never became active, so no range can report its deletion. */
TEST(a_hunt_that_was_never_active_is_replaced_by_a_later_one_with_its_id)
{
    sim_init(sim, NODES, RANGES, EPOCH_MS);
    play_find_players(&play);
    sim_settle(sim);
    struct definition *definition = play_hunt(1);
    sim_define(sim, sim_leader(sim, GROUP_SYSTEM), ++play.request_id, definition);
    definition_free(definition);
    while (harbour() == NULL)
        sim_run(sim, 1);
    note_old_ends();
    sim_run(sim, 3 * EPOCH_MS);
    order(HUNT_DELETE);
    upload(1);
    make_stale(GROUP_SYSTEM);
    recover();
    assert_int_equal(harbour()->number, PLAY_HUNT + 1);
    assert_everywhere(OUTCOME_FOUND);
}

static void void_claim(uint32_t range)
{
    const struct correction correction = {
        .kind = CORRECTION_VOID, .hunt = PLAY_HUNT, .player = play.players[range][0], .seq = 1};
    const struct cluster_event event = {
        .kind = EVENT_CORRECT,
        .correct = {.request_id = ++play.request_id, .correction = &correction}};
    sim_event(sim, sim_leader(sim, range), &event);
    play_settle(&play, sim_epoch(sim) + 1);
    assert_int_equal(sim->answer_request_id, play.request_id);
    assert_int_equal(sim->answer.status, STATUS_OK);
}

static void win(uint32_t range)
{
    const struct play_sent *sent = play_claim(&play, range, 0, PLAY_RARE);
    play_settle(&play, sim_epoch(sim) + 1);
    assert_int_equal(play_receipt(&play, sent).outcome, OUTCOME_WON);
}

/* The freed unit has not been won yet, and cannot be until the void is repeated. */
TEST(a_lost_void_frees_no_unit_until_it_is_repeated)
{
    uint32_t count;
    play_init(&play, NODES, RANGES, EPOCH_MS, 1);
    win(1);
    note_old_ends();
    void_claim(1);
    make_stale(1);
    struct recovery *recovery = recover_from(1);
    const struct recovery_conflict *conflict = recovery_conflicts(recovery, &count);
    assert_int_equal(count, 1);
    assert_string_equal(conflict->treasure_id.text, "t0");
    assert_int_equal(conflict->lost_voids, 1);
    assert_int_equal(conflict->winner_count, 1);
    assert_true(player_id_equal(&conflict->winners[0].player, &play.players[1][0]));
    recovery_free(recovery);
    assert_int_equal(play_now(&play, 0, 1, PLAY_RARE).outcome, OUTCOME_SOLD_OUT);
    void_claim(1);
    win(2);
}

/* A claim in range 0, whose surviving log ends before the settlement. */
static const struct play_sent *claim_at_end_of_log(void)
{
    const struct play_sent *sent = play_claim(&play, 0, 0, PLAY_RARE);
    sim_run(sim, 50);
    note_old_ends();
    play_settle(&play, sim_epoch(sim) + 1);
    return sent;
}

static void recover_without_range_1(void)
{
    make_stale(0);
    play_forge(&play, LEFT, &(struct effect){.kind = EFFECT_DROP, .group = 1});
    recover();
}

static void assert_won(const struct play_sent *sent, uint32_t rank)
{
    struct engine_award award;
    assert_int_equal(play_receipt(&play, sent).outcome, OUTCOME_WON);
    assert_true(play_award(&play, LEFT, PLAY_RARE, rank, &award));
    assert_true(player_id_equal(&award.player, &sent->action.player));
}

TEST(a_claim_that_only_other_ranges_have_settled_takes_one_unit_beside_a_lost_range)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, 2);
    const struct play_sent *sent = claim_at_end_of_log();
    recover_without_range_1();
    assert_won(sent, 1);
    win(2);
    assert_int_equal(play_now(&play, 1, 1, PLAY_RARE).outcome, OUTCOME_SOLD_OUT);
}

TEST(a_voided_award_leaves_its_unit_to_such_a_claim)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, 2);
    win(2);
    void_claim(2);
    const struct play_sent *sent = claim_at_end_of_log();
    recover_without_range_1();
    assert_won(sent, 2);
    win(1);
    assert_int_equal(play_now(&play, 1, 1, PLAY_RARE).outcome, OUTCOME_SOLD_OUT);
}

/* The raised supply says nothing about a claim that was made before. */
TEST(a_claim_that_lost_to_a_lost_range_does_not_get_its_rank)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, 1);
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    (void)play_claim(&play, 1, 0, PLAY_RARE);
    sim_run(sim, 10);
    const struct play_sent *sent = claim_at_end_of_log();
    assert_int_equal(play_receipt(&play, sent).outcome, OUTCOME_LOST);
    upload(2);
    recover_without_range_1();
    assert_int_equal(play_receipt(&play, sent).outcome, OUTCOME_LOST);
    win(2);
    assert_int_equal(play_now(&play, 1, 1, PLAY_RARE).outcome, OUTCOME_SOLD_OUT);
}

/* The treasure may come back, and all ranges must agree on how much of it is left. */
TEST(a_lost_range_counts_awards_of_a_removed_treasure)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, 1);
    win(0);
    struct definition *without = play_hunt(1);
    without->treasures[PLAY_RARE] = without->treasures[--without->treasure_count];
    play_define(&play, without);
    await_active();
    lose_system_group();
    play_forge(&play, LEFT, &(struct effect){.kind = EFFECT_DROP, .group = 1});
    recover();
    assert_int_equal(engine_awarded(play_engine(&play, LEFT, 1), PLAY_HUNT, PLAY_RARE), 1);
}

/* Hunts with other ids use all numbers but the first. */
static void use_other_numbers(void)
{
    for (uint32_t i = 1; i < HUNTS_MAX; i++) {
        struct definition *definition = play_hunt(1);
        (void)snprintf(definition->hunt.text, sizeof definition->hunt.text, "h%u", (unsigned)i);
        play_define(&play, definition);
    }
}

TEST(a_hunt_inherits_nothing_from_an_earlier_one_with_its_number)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, 1);
    use_other_numbers();
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    assert_int_equal(play_now(&play, 1, 0, PLAY_RARE).outcome, OUTCOME_PENDING);
    /* The claim is in a ledger, and not settled yet. */
    const uint64_t epoch = sim_epoch(sim);
    while (range_state_open_epoch(cluster_range_state(core(LEFT), 1)) <= epoch)
        sim_run(sim, 1);
    note_old_ends();
    old_ends[1] = cluster_applied(core(LEFT), 1);
    order(HUNT_DELETE);
    sim_run(sim, (BOARDS_KEPT + 3) * EPOCH_MS);
    upload(1);
    assert_int_equal(harbour()->number, PLAY_HUNT);
    make_stale(1);
    make_stale(GROUP_SYSTEM);
    recover();
    assert_int_equal(engine_players(play_engine(&play, LEFT, 1)), 0);
    win(2);
}

TEST(a_resumed_hunt_stays_open)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, 1);
    order(HUNT_PAUSE);
    note_old_ends();
    order(HUNT_RESUME);
    upload(2);
    make_stale(1);
    lose_system_group();
    recover();
    assert_false(hunt_paused(harbour(), sim_epoch(sim)));
    assert_everywhere(OUTCOME_FOUND);
}

TEST(a_new_hunt_does_not_inherit_pauses)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, 1);
    order(HUNT_PAUSE);
    order(HUNT_DELETE);
    lose_system_group();
    recover();
    upload(1);
    order(HUNT_PAUSE);
    assert_everywhere(OUTCOME_NOT_OPEN);
}

static uint32_t enter_some(uint32_t range, uint32_t count)
{
    uint32_t entered = 0;
    for (uint32_t i = 0; i < count; i++) {
        play_submit_player_command(&play, LEFT,
                                   &(struct player_command){.kind = RECORD_ENTER,
                                                            .player = play.players[range][i],
                                                            .bytes = ENTER_NAME_AT});
        sim_run(sim, 150);
        assert_int_equal(sim->answer_request_id, play.request_id);
        entered += sim->answer.done.status == STATUS_OK;
    }
    return entered;
}

static struct definition *limited_to(uint32_t max)
{
    struct definition *definition = play_hunt(1);
    assert_int_equal(code_set(&definition->join.code, "OPEN", 4), STATUS_OK);
    definition->join.max = max;
    return definition;
}

TEST(players_who_joined_before_a_recovery_count_towards_the_join_limit)
{
    play_init_with(&play, NODES, RANGES, EPOCH_MS, limited_to(5));
    assert_int_equal(enter_some(0, 3), 3);
    lose_system_group();
    recover();
    assert_int_equal(enter_some(1, 5), 2);
}

/* The range forgets that it returned its join slots, or the system group does. */
TEST(returned_join_slots_count_once_after_a_recovery)
{
    const uint32_t stale[] = {2, GROUP_SYSTEM};
    for (uint32_t i = 0; i < 2; i++) {
        if (i > 0)
            play_fini(&play);
        play_init_with(&play, NODES, RANGES, EPOCH_MS, limited_to(120));
        note_old_ends();
        play_define(&play, limited_to(5));
        await_active();
        assert_int_equal(enter_some(0, 3), 3);
        make_stale(stale[i]);
        recover();
        sim_run(sim, 3 * EPOCH_MS);
        assert_int_equal(enter_some(2, 1) + enter_some(1, 5), 2);
        assert_int_equal(enter_some(2, 5), 1);
    }
}

TEST(a_lost_system_group_is_replicated_again)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, 1);
    lose_system_group();
    recover();
    grow();
    assert_everywhere(OUTCOME_FOUND);
}

/* Snapshots of the earlier level cannot represent a pause. */
TEST(a_stale_system_group_adopts_the_level_of_the_ranges)
{
    sim_init_empty(sim, NODES, RANGES, EPOCH_MS);
    old_found(LEVEL_FIRST, NODES);
    old_create(play_hunt(1));
    note_old_ends();
    play_power_on(&play);
    order(HUNT_PAUSE);
    make_stale(GROUP_SYSTEM);
    recover();
    assert_true(hunt_paused(harbour(), sim_epoch(sim)));
    order(HUNT_RESUME);
    assert_everywhere(OUTCOME_FOUND);
}

/* A snapshot can hold a member without a name, but a node would reject it. */
TEST(a_state_that_a_node_could_not_read_is_rejected)
{
    static const struct recovery_log above[RECOVERY_GROUPS];
    sim_init_empty(sim, NODES, RANGES, EPOCH_MS);
    struct recovery *recovery =
        recovery_new(&(struct recovery_config){.cluster = 77, .self = {.id = 1, .boot = 1}});
    assert_non_null(recovery);
    assert_int_equal(recovery_stored_settings(recovery, &sim->settings), STATUS_OK);
    assert_int_equal(recovery_finish(recovery, above), STATUS_CORRUPT);
    assert_int_equal(recovery_invalid_group(recovery), RECOVERY_SYSTEM);
    recovery_free(recovery);
}

/* Logs a `level raise --without` that does not check whether a quorum needs those nodes. */
static void exclude(uint32_t node, const struct left_out *left_out)
{
    uint8_t body[LEFT_OUT_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    left_out_encode(left_out, &writer);
    play_forge(&play, node, &(struct effect){.kind = EFFECT_MARK, .mark = {.level = LEVEL_NEWEST}});
    play_forge_record(
        &play, node, GROUP_SYSTEM,
        &(struct record){
            .kind = RECORD_LEVEL, .level = LEVEL_NEWEST, .body = body, .body_bytes = writer.used});
}

static uint32_t ranges_without_leader(void)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < sim->settings.ranges; range++)
        count += sim_leader(sim, range) == SIM_NO_NODE;
    return count;
}

TEST(a_cluster_that_has_excluded_a_quorum_is_recovered)
{
    sim_init_empty(sim, 4, 4, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    for (uint32_t node = 0; node < 4; node++)
        sim->nodes[node].knows = LEVEL_SERVED_MIN;
    sim_found(sim, 1);
    grow();
    play_begin(&play, play_hunt(1));
    assert_everywhere(OUTCOME_FOUND);
    play_power_off(&play);
    /* The first two keep the system group going. */
    assert_null(disk_find(&sim->nodes[3].disk, GROUP_SYSTEM));
    const struct left_out left_out = {2, {sim->members[2].id, sim->members[3].id}};
    for (uint32_t node = 0; node < 4; node++) {
        if (node < 2)
            exclude(node, &left_out);
        sim->nodes[node].knows = 0;
    }
    for (uint32_t node = 0; node < 4; node++) {
        sim_restart(sim, node);
        sim_run(sim, node == 1 ? 5000 : 0);
    }
    sim_run(sim, 5000);
    assert_true(ranges_without_leader() > 0);
    sim->error_count = 0; /* the excluded nodes have logged errors */

    play_power_off(&play);
    recovery_free(recover_from(4));
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(play_receipt(&play, &play.sent[i]).outcome, OUTCOME_FOUND);
    grow();
    assert_everywhere(OUTCOME_FOUND);
}
