/* tests/sim/cluster/step/hunts/test_old_data.c -- Rollouts, prizes, pauses and boards that an
 * earlier release left half done, after the migration. */
#include "cluster/hunt_numbers.h"
#include "cluster/system/hunt_versions.h"
#include "tests/sim/lib/old_logs.h"

constexpr uint32_t EPOCH_MS = 500;
constexpr uint32_t RANGES = 3;

/* The range that is behind when the cluster stops, and the set of the others. */
constexpr uint32_t LATE = 2;
constexpr uint32_t PROMPT = 0b011;

constexpr uint32_t TWO_PHASE = LEVEL_VERSIONS - 1;

static void begin(uint32_t level, struct definition *hunt)
{
    print_message("level %u\n", level);
    sim_init_empty(sim, 3, RANGES, EPOCH_MS);
    old_found(level, 3);
    old_create(hunt);
}

static void start_nodes(void)
{
    sim_run(sim, 3 * EPOCH_MS);
    for (uint32_t node = 0; node < sim->count; node++)
        sim_restart(sim, node);
}

static void migrate(void)
{
    start_nodes();
    sim_settle(sim);
    play_settle(&play, sim_epoch(sim));
}

static void end(void)
{
    play_settle(&play, sim_epoch(sim));
    play_assert_replicas_agree(&play);
    assert_int_equal(0, sim->error_count);
    play_fini(&play);
}

static const struct hunt *hunt_on(uint32_t node)
{
    return system_state_hunt(system_of(node), PLAY_HUNT);
}

static const struct sim_defined *order(enum hunt_command_kind kind, uint16_t hunt)
{
    const struct sim_defined *reply =
        play_ordered(&play, &(struct hunt_command){.kind = kind, .hunt = hunt, .extends = true});
    assert_int_equal(STATUS_OK, reply->status);
    return reply;
}

static void await_version(void)
{
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    sim_run(sim, 20);
}

/* A new player claims in each range. OUTCOME_NOT_OPEN stands for a pause. */
static void assert_claims(enum outcome outcome, uint32_t version)
{
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct result result = play_now(&play, range, 10 + play.sent_count, PLAY_OWN);
        assert_int_equal(outcome, result.outcome);
        assert_int_equal(outcome == OUTCOME_NOT_OPEN ? WHY_PAUSED : WHY_NONE, result.why);
        assert_int_equal(version, result.definition_version);
    }
}

/* All claims so far are on PLAY_RARE. */
static void assert_first_claims_won(uint32_t winners)
{
    for (uint32_t i = 0; i < play.sent_count; i++)
        assert_int_equal(i < winners ? OUTCOME_WON : OUTCOME_LOST,
                         play_receipt(&play, &play.sent[i]).outcome);
    assert_int_equal(winners, play_awards(&play, 0, PLAY_RARE));
}

/* --- Versions --------------------------------------------------------------------------------- */

TEST(an_undecided_version_is_cancelled_and_its_promises_are_released)
{
    begin(TWO_PHASE, play_hunt(1));
    const uint64_t first = sim_epoch(sim);
    old_define(play_hunt(2));
    old_learn(PROMPT);
    migrate();
    assert_claims(OUTCOME_FOUND, 1);
    play_define(&play, play_hunt(2));
    await_version();
    assert_claims(OUTCOME_FOUND, 3);
    assert_int_equal(first, hunt_on(0)->first_epochs[PLAY_OWN]);
    end();
}

TEST(a_half_resolved_version_is_active_from_its_epoch_in_every_range)
{
    for (uint32_t level = LEVEL_FIRST; level <= TWO_PHASE; level += TWO_PHASE - LEVEL_FIRST) {
        begin(level, play_hunt(1));
        old_define(play_hunt(3));
        old_roll_out(PROMPT);
        old_close(PROMPT);
        for (uint32_t i = 0; i < 4; i++)
            (void)old_claim(i % 2, i, PLAY_RARE);
        old_close(PROMPT);
        migrate();
        assert_first_claims_won(3);
        assert_claims(OUTCOME_FOUND, 2);
        end();
    }
}

/* The system state lacks the version that LATE has promised, as a stale one would. */
static const struct play_sent *claim_behind_a_promise(void)
{
    begin(TWO_PHASE, play_hunt(1));
    struct definition *next = play_hunt(2);
    old_log(LATE, sample_learn(PLAY_HUNT, 2, next));
    definition_free(next);
    start_nodes();
    sim_settle(sim);
    const struct play_sent *sent = play_claim(&play, LATE, 0, PLAY_OWN);
    sim_run(sim, EPOCH_MS);
    assert_null(sim_result(sim, sent->request_id, 0));
    return sent;
}

TEST(a_promise_holds_claims_until_the_leader_knows_the_decision)
{
    const struct play_sent *sent = claim_behind_a_promise();
    play_define(&play, play_hunt(2));
    sim_run(sim, 100);
    assert_int_equal(OUTCOME_FOUND, play_answer(&play, sent)->outcome);
    await_version();
    assert_claims(OUTCOME_FOUND, 2);
    end();
}

TEST(a_stopping_leader_hands_over_although_a_promise_holds_claims)
{
    const struct play_sent *sent = claim_behind_a_promise();
    const uint32_t node = sim_leader(sim, LATE);
    sim_event(sim, node, &(struct cluster_event){.kind = EVENT_STOP});
    sim_run(sim, 2000);
    assert_false(cluster_busy(core(node)));
    assert_int_not_equal(node, sim_leader(sim, LATE));
    assert_int_not_equal(SIM_NO_NODE, sim_leader(sim, LATE));
    assert_int_equal(OUTCOME_UNAVAILABLE, play_answer(&play, sent)->outcome);
    play_fini(&play);
}

/* --- Prizes ----------------------------------------------------------------------------------- */

/* One range has settled the first claims. Of the next epoch, one has a ledger that omits a claim,
 * and the others have yet to close it. */
TEST(pending_claims_of_every_level_are_settled_in_order)
{
    for (uint32_t level = LEVEL_FIRST; level < LEVEL_SERVED_MIN; level++) {
        begin(level, play_hunt(5));
        (void)old_claim(LATE, 0, PLAY_RARE);
        (void)old_claim(0, 0, PLAY_RARE);
        old_close(OLD_ALL);
        old_settle(1 << 0);
        (void)old_claim(0, 1, PLAY_RARE);
        (void)old_claim(LATE, 1, PLAY_RARE);
        for (uint32_t player = 2; player < 8; player++)
            (void)old_claim(0, player, PLAY_RARE);
        (void)old_claim(1, 0, PLAY_RARE);
        old_close(1 << 0);
        migrate();
        assert_first_claims_won(5);
        end();
    }
}

TEST(the_supplies_of_active_and_waiting_versions_are_announced)
{
    for (uint32_t supply = 1; supply <= 2; supply++) {
        begin(LEVEL_SUPPLY_TABLES - 1, play_hunt(1));
        if (supply == 2) {
            old_define(play_hunt(supply));
            old_decide(RECORD_ACTIVATE, sim_epoch(sim) + 12);
            old_follow(OLD_ALL);
        }
        migrate();
        play_run_to_epoch(&play, hunt_newest_active(hunt_on(0))->active_from_epoch);
        for (uint32_t range = 0; range < RANGES; range++)
            assert_int_equal(supply, play_now(&play, range, 0, PLAY_RARE).definition_version);
        play_settle(&play, sim_epoch(sim));
        assert_first_claims_won(supply);
        end();
    }
}

TEST(a_range_that_missed_a_higher_supply_costs_the_others_no_prize)
{
    begin(LEVEL_VERSIONS, play_hunt(1));
    old_define(play_hunt(3));
    old_roll_out(PROMPT);
    old_close(PROMPT);
    for (uint32_t i = 0; i < 4; i++)
        (void)old_claim(i % 2, i, PLAY_RARE);
    old_close(PROMPT);
    migrate();
    assert_first_claims_won(3);
    assert_claims(OUTCOME_FOUND, 2);
    end();
}

TEST(a_late_removal_of_a_prize_waits_for_the_pending_claims_of_a_cut_ledger)
{
    begin(LEVEL_VERSIONS, play_hunt(1));
    struct definition *without = play_hunt(1);
    without->treasures[PLAY_RARE].id = (struct name){"plain"};
    without->treasures[PLAY_RARE].supply = 0;
    old_define(without);
    old_roll_out(PROMPT);
    old_close(OLD_ALL);
    (void)old_claim(LATE, 0, PLAY_RARE);
    old_follow(1 << LATE);
    migrate();
    assert_first_claims_won(1);
    assert_claims(OUTCOME_FOUND, 2);
    end();
}

/* --- Pauses ----------------------------------------------------------------------------------- */

static void old_resume(void)
{
    const uint8_t extends = 1;
    old_log(GROUP_SYSTEM,
            (struct record){.kind = RECORD_RESUME, .body = &extends, .body_bytes = 1});
}

TEST(a_pause_reaches_every_range_and_outlasts_an_undecided_resume)
{
    begin(LEVEL_HUNT_COMMANDS, play_hunt(1));
    old_pause(PROMPT);
    old_resume();
    old_learn(PROMPT);
    migrate();
    assert_claims(OUTCOME_NOT_OPEN, 1);
    (void)order(HUNT_RESUME, PLAY_HUNT);
    await_version();
    assert_claims(OUTCOME_FOUND, 3);
    end();
}

TEST(a_half_resolved_resume_ends_the_pause_in_every_range)
{
    begin(TWO_PHASE, play_hunt(1));
    old_pause(OLD_ALL);
    old_resume();
    old_roll_out(PROMPT);
    migrate();
    assert_claims(OUTCOME_FOUND, 2);
    end();
}

/* --- Deletions and new runs ------------------------------------------------------------------- */

static void await_freed(uint16_t number)
{
    SIM_POLL(sim, system_state_hunt(system_of(0), number)->freed, 2 * BOARDS_KEPT * EPOCH_MS, 10);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_null(engine_treasure_id(play_engine(&play, 0, range), number, PLAY_OWN));
}

TEST(a_half_resolved_deletion_completes)
{
    begin(TWO_PHASE, play_hunt(1));
    for (uint32_t range = 0; range < RANGES; range++)
        (void)old_claim(range, 0, PLAY_RARE);
    old_log(GROUP_SYSTEM, (struct record){.kind = RECORD_DELETE});
    old_roll_out(PROMPT);
    old_close(PROMPT);
    migrate();
    await_freed(PLAY_HUNT);
    end();
}

TEST(a_hunt_that_some_ranges_have_purged_is_freed)
{
    begin(LEVEL_HUNT_COMMANDS, play_hunt(1));
    for (uint32_t range = 0; range < RANGES; range++)
        (void)old_claim(range, 0, PLAY_RARE);
    old_log(GROUP_SYSTEM, (struct record){.kind = RECORD_DELETE});
    old_roll_out(OLD_ALL);
    old_close(OLD_ALL);
    old_settle(PROMPT);
    migrate();
    await_freed(PLAY_HUNT);
    end();
}

TEST(a_hunt_whose_first_upload_was_cancelled_can_be_deleted)
{
    const uint16_t number = PLAY_HUNT + 1;
    begin(TWO_PHASE, play_hunt(1));
    struct definition *park = play_hunt(1);
    park->hunt = (struct name){"park"};
    old_define(park);
    old_learn(PROMPT);
    old_decide(RECORD_CANCEL, 0);
    migrate();
    assert_true(hunt_cancelled(system_state_hunt(system_of(0), number)));
    assert_non_null(engine_treasure_id(play_engine(&play, 0, 0), number, PLAY_OWN));
    (void)order(HUNT_DELETE, number);
    await_freed(number);
    end();
}

TEST(a_hunt_without_an_instance_gets_one_with_its_next_run)
{
    begin(LEVEL_HUNT_INSTANCE - 1, play_hunt(1));
    migrate();
    assert_int_equal(0, hunt_newest_active(hunt_on(0))->definition->instance);
    const struct hunt_command rerun = {.kind = HUNT_RERUN, .hunt = PLAY_HUNT, .base = 1};
    assert_int_equal(STATUS_OK, play_ordered(&play, &rerun)->status);
    await_freed(PLAY_HUNT);
    const struct definition *next =
        hunt_newest_active(system_state_find_hunt(system_of(0), "harbour"))->definition;
    assert_true(next->instance != 0 && next->binds_tokens);
    end();
}

/* --- Boards ----------------------------------------------------------------------------------- */

/* Returns the middle of the hunt's first epoch. */
static int64_t first_epoch_ms(void)
{
    return (int64_t)(SIM_START_US / 1000) + EPOCH_MS + EPOCH_MS / 2;
}

static void old_claim_everywhere(uint32_t player)
{
    for (uint32_t range = 0; range < RANGES; range++)
        (void)old_claim(range, player, PLAY_OWN);
}

/* Returns true if the node has a complete public board. None may show a later player. */
static bool shows_frozen_board(uint32_t node)
{
    uint64_t epoch;
    if (cluster_settings(core(node)) == nullptr || cluster_migrating(core(node)))
        return false;
    struct global_board *board =
        cluster_public_board(core(node), hunt_on(node), sim_epoch(sim), &epoch);
    const struct global_hunt *hunt = global_board_hunt(board, PLAY_HUNT);
    for (uint32_t i = 0; hunt != nullptr && i < hunt->entry_count; i++) {
        const struct board_entry *entry = &hunt->entries[i].entry;
        assert_true(player_id_equal(&entry->player, &play.players[entry->range][0]));
        assert_int_equal(PLAY_OWN_POINTS, entry->score);
    }
    const bool complete = hunt != nullptr && board->complete;
    assert_true(!complete || hunt->entry_count == RANGES);
    global_board_release(board);
    return complete;
}

/* Two nodes first restart from snapshots of the old level, while the migration awaits the third. */
TEST(a_frozen_board_from_before_its_derivation_stays_the_same)
{
    struct definition *hunt = play_hunt(1);
    hunt->has_frozen_at = true;
    hunt->frozen_at_ms = first_epoch_ms() + EPOCH_MS;
    begin(LEVEL_FROZEN_FIXED - 1, hunt);
    old_claim_everywhere(0);
    old_close(OLD_ALL);
    old_claim_everywhere(1);
    (void)old_claim(0, 0, PLAY_OWN + 1);
    for (uint32_t i = 0; i < BOARDS_KEPT + 2; i++)
        old_close(OLD_ALL);
    sim_restart_with_snapshots(sim, 0, 1);
    sim_restart_with_snapshots(sim, 1, 1);
    SIM_AWAIT(sim, disk_find(&sim->nodes[0].disk, LATE)->snapshot_index > BOARDS_KEPT, 10000);
    assert_true(cluster_migrating(core(0)));
    play_power_off(&play);
    sim->snapshot_bytes = 0;
    start_nodes();
    for (uint32_t ms = 0; shows_frozen_board(0) + shows_frozen_board(2) < 2; ms++) {
        assert_in_range(ms, 0, 10000);
        sim_run(sim, 1);
    }
    for (uint32_t ms = 0; ms < 3 * EPOCH_MS; ms += 5, sim_run(sim, 5))
        assert_true(shows_frozen_board(0) && shows_frozen_board(2));
    end();
}

static struct definition *closing_hunt(uint32_t supply)
{
    struct definition *hunt = play_hunt(supply);
    hunt->has_closes_at = true;
    hunt->closes_at_ms = first_epoch_ms();
    return hunt;
}

static void begin_final(uint32_t level)
{
    begin(level, closing_hunt(1));
    old_claim_everywhere(0);
    old_close(OLD_ALL);
    old_settle(OLD_ALL);
    old_close(OLD_ALL);
}

/* Checks each complete board that the node has, from the last old epoch on. */
static void assert_stays_final(void)
{
    const uint64_t first = sim_epoch(sim) - 1;
    struct system_state *system = old_system();
    assert_true(hunt_is_final(old_hunt(system), EPOCH_MS, first));
    system_state_free(system);
    migrate();
    play_settle(&play, sim_epoch(sim) + 1);
    for (uint64_t epoch = first; epoch < sim_epoch(sim) - 1; epoch++) {
        struct global_board *board = cluster_board(core(0), epoch);
        assert_non_null(board);
        assert_true(cluster_board_final(core(0), board, PLAY_HUNT));
        assert_int_equal(RANGES, global_board_hunt(board, PLAY_HUNT)->entry_count);
        global_board_release(board);
    }
    end();
}

TEST(a_final_board_stays_final_despite_an_undecided_version)
{
    begin_final(TWO_PHASE);
    /* A promise that is made late in an epoch allows the next one to open. */
    play_run_before_end(&play, 10);
    old_define(closing_hunt(2));
    old_learn(OLD_ALL);
    assert_stays_final();
}

TEST(a_final_board_stays_final_despite_a_range_that_missed_a_version)
{
    begin_final(LEVEL_VERSIONS);
    old_define(closing_hunt(2));
    old_roll_out(PROMPT);
    assert_stays_final();
}

static bool is_final(void)
{
    struct global_board *board = cluster_newest_complete_board(core(0));
    const bool final = cluster_board_final(core(0), board, PLAY_HUNT);
    global_board_release(board);
    return final;
}

TEST(a_board_without_endings_is_final_only_with_a_current_system_state)
{
    begin_final(TWO_PHASE);
    const uint64_t last = sim_epoch(sim) - 1;
    migrate();
    struct global_board *board = cluster_board(core(0), last);
    assert_true(cluster_board_final(core(0), board, PLAY_HUNT));
    sim->silent_group = GROUP_SYSTEM;
    SIM_AWAIT(sim, !cluster_system_current(core(0)), 10000);
    assert_false(cluster_board_final(core(0), board, PLAY_HUNT));
    assert_true(is_final());
    global_board_release(board);
    play_fini(&play);
}

/* The old release would have held the hunt, so the pause must not lapse. */
TEST(a_pause_that_no_range_had_before_the_end_holds_the_hunt_until_a_resume)
{
    begin(LEVEL_LATE_PAUSES - 1, closing_hunt(1));
    old_pause(0);
    migrate();
    sim_run(sim, 3 * EPOCH_MS);
    assert_false(is_final());
    assert_true(cluster_hunt_paused(core(0), hunt_on(0), sim_epoch(sim)));
    (void)order(HUNT_RESUME, PLAY_HUNT);
    await_version();
    assert_claims(OUTCOME_FOUND, 2);
    SIM_AWAIT(sim, is_final(), 4 * EPOCH_MS);
    end();
}
