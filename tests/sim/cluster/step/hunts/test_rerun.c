/* tests/sim/cluster/step/hunts/test_rerun.c -- Running a hunt again in whole clusters: what the new
 * run keeps, the limits on hunt numbers, and faults in the middle of it. */
#include "cluster/step/nodes/system.h"
#include "cluster/step/state.h"
#include "cluster/system/hunt_rerun.h"
#include "tests/lib/sample_files.h"
#include "tests/lib/sample_organiser.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/recover_disks.h"
#include "tests/sim/lib/scenario.h"

#define RANGES      2
#define EPOCH_MS    500
#define QUOTA       30
#define FILE_BYTES  1000
#define PATIENCE_MS 60000

#define AWAIT(condition) SIM_POLL(sim, condition, PATIENCE_MS, 5)

static uint32_t leader(void)
{
    AWAIT(sim_leader(sim, GROUP_SYSTEM) != SIM_NO_NODE);
    return sim_leader(sim, GROUP_SYSTEM);
}

static const struct hunt *find(const char *id)
{
    return system_state_find_hunt(system_of(leader()), id);
}

static const struct hunt *harbour(void)
{
    return find("harbour");
}

static const struct definition *definition_of(const struct hunt *hunt)
{
    return hunt_newest_active(hunt)->definition;
}

static bool all_agree(void)
{
    const uint64_t digest = system_state_digest(system_of(leader()));
    bool agree = true;
    for (uint32_t node = 0; agree && node < sim->count; node++)
        agree = sim->nodes[node].off || system_state_digest(system_of(node)) == digest;
    return agree;
}

static struct hunt_command rerun_of(const struct hunt *hunt, bool by_organiser)
{
    return (struct hunt_command){.kind = HUNT_RERUN,
                                 .hunt = hunt->number,
                                 .base = hunt_newest_active(hunt)->version,
                                 .by_organiser = by_organiser};
}

static enum status command(struct hunt_command given)
{
    return play_ordered(&play, &given)->status;
}

/* Does not wait for the reply. */
static void submit(struct hunt_command given)
{
    given.request_id = ++play.request_id;
    sim_event(sim, leader(), &(struct cluster_event){.kind = EVENT_HUNT, .hunt_command = given});
}

static void run_until_in_force(void)
{
    play_run_to_epoch(&play, hunt_newest_active(harbour())->active_from_epoch);
    sim_run(sim, 50);
}

static void run_again(void)
{
    assert_int_equal(STATUS_OK, command(rerun_of(harbour(), true)));
    run_until_in_force();
}

/* Every call sends the same player's first claim. */
static struct result first_claim(uint16_t hunt, uint32_t range, uint16_t treasure)
{
    play.seqs[range][0] = 0;
    struct play_sent *sent = play_next_claim(&play, range, 0, treasure);
    sent->action.hunt = hunt;
    (void)play_send(&play, sent);
    AWAIT(sim_result(sim, sent->request_id, 0) != NULL);
    return *play_answer(&play, sent);
}

static void assert_first_claims(uint16_t hunt, enum outcome outcome, bool replayed)
{
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct result result = first_claim(hunt, range, PLAY_OWN);
        assert_int_equal(outcome, result.outcome);
        assert_int_equal(replayed, result.replayed);
    }
}

static struct definition *joinable_hunt(void)
{
    struct definition *definition = play_hunt(1);
    definition->join = (struct join_settings){.code = {"A"}, .max = QUOTA};
    return definition;
}

/* Gives the hunt a picture and an organiser. */
static void furnish(void)
{
    const struct file_info info = sample_file(1, FILE_BYTES);
    assert_int_equal(STATUS_OK,
                     command((struct hunt_command){
                         .kind = HUNT_PUT_FILE, .file = info, .content = sample_content(&info)}));
    assert_int_equal(STATUS_OK,
                     command((struct hunt_command){.kind = HUNT_SET_ORGANISER,
                                                   .organiser = sample_organiser(1, QUOTA)}));
}

static void assert_second_run_is_furnished(uint32_t node)
{
    const struct hunt *hunt = system_state_find_hunt(system_of(node), "harbour");
    assert_int_equal(PLAY_HUNT + 1, hunt->number);
    assert_true(sample_organises(1, hunt));
    assert_int_equal(QUOTA, hunt->organiser.players_max);
    assert_int_equal(1, hunt->files.count);
    assert_int_equal(FILE_BYTES, system_files_bytes(system_of(node)));
    assert_int_equal(system_is_ours(core(node)), sample_is_intact(&hunt->files.list[0]));
}

static int end(void **state)
{
    (void)state;
    const uint32_t errors = sim->error_count;
    play_fini(&play);
    memset(&play, 0, sizeof play);
    return (int)errors;
}

TEST_FIXTURE(NULL, end);

/* --- What the new run has --------------------------------------------------------------------- */

TEST(the_new_run_has_no_scores_prizes_pause_or_message)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    assert_first_claims(PLAY_HUNT, OUTCOME_FOUND, false);
    (void)play_claim(&play, 0, 1, PLAY_RARE);
    play_settle(&play, sim_epoch(sim) + 1);
    assert_int_equal(1, play_awards(&play, 0, PLAY_RARE));
    assert_int_equal(STATUS_OK, command((struct hunt_command){.kind = HUNT_PAUSE}));
    assert_int_equal(STATUS_OK, command((struct hunt_command){.kind = HUNT_RESUME}));
    assert_int_equal(STATUS_OK, command((struct hunt_command){.kind = HUNT_PAUSE}));
    assert_int_equal(STATUS_OK, command((struct hunt_command){.kind = HUNT_SET_MESSAGE,
                                                              .text = (const uint8_t *)"Bye",
                                                              .text_bytes = 3}));
    const uint64_t instance = definition_of(harbour())->instance;
    run_again();
    assert_int_equal(3, sim->defined.version);
    assert_int_equal(0, sim->defined.missing_count);
    assert_int_not_equal(instance, definition_of(harbour())->instance);
    assert_string_equal("", harbour()->message);
    assert_false(hunt_paused(harbour(), sim_epoch(sim)));

    const uint16_t number = harbour()->number;
    assert_int_equal(OUTCOME_PENDING, first_claim(number, 0, PLAY_RARE).outcome);
    assert_int_equal(OUTCOME_FOUND, first_claim(number, 1, PLAY_OWN).outcome);
    play_settle(&play, sim_epoch(sim) + 1);
    assert_int_equal(1, engine_awarded(play_leading(&play, 1), number, PLAY_RARE));
    /* The previous run's last version resumed pause 1, which must not end this one's. */
    assert_int_equal(STATUS_OK, command((struct hunt_command){.kind = HUNT_PAUSE, .hunt = number}));
    assert_true(hunt_paused(harbour(), sim_epoch(sim)));
    assert_int_equal(0, definition_of(harbour())->resumes);

    AWAIT(system_state_hunt(system_of(leader()), PLAY_HUNT)->freed);
    for (uint32_t range = 0; range < RANGES; range++)
        assert_null(engine_board(play_leading(&play, range), PLAY_HUNT));
    play_assert_replicas_agree(&play);
}

TEST(the_new_run_keeps_the_route_but_not_the_players_starts)
{
    struct definition *definition = play_hunt(1);
    struct name stations[] = {{"t3"}, {"t4"}};
    struct route_start start = {.player = {{1}}, .station = {"t4"}};
    definition->route = (struct hunt_route){.order = ROUTE_ORDER_ROTATE,
                                            .ahead = 1,
                                            .station_count = 2,
                                            .stations = stations,
                                            .start_count = 1,
                                            .starts = &start};
    play_init_with(&play, 1, RANGES, EPOCH_MS, definition);
    assert_int_equal(1, definition_of(harbour())->route.start_count);
    run_again();
    assert_int_equal(2, definition_of(harbour())->route.station_count);
    assert_int_equal(0, definition_of(harbour())->route.start_count);
}

TEST(the_new_run_keeps_the_lobby_but_not_the_titles_of_removed_treasures)
{
    struct definition *definition = play_hunt(1);
    struct retired_treasure retired = {{"gone"}, "Statue"};
    definition->lobby = true;
    definition->retired = &retired;
    definition->retired_count = 1;
    play_init_with(&play, 1, RANGES, EPOCH_MS, definition);
    assert_int_equal(1, definition_of(harbour())->retired_count);
    run_again();
    assert_true(definition_of(harbour())->lobby);
    assert_int_equal(0, definition_of(harbour())->retired_count);
}

static struct definition *decaying_hunt(int64_t delay_ms)
{
    struct definition *definition = play_hunt(1);
    for (int i = PLAY_OWN; i <= PLAY_OWN + 1; i++) {
        definition->treasures[i].decay_per_ms = 1000;
        definition->treasures[i].decay_points = 1;
        definition->treasures[i].decay_delay_ms = delay_ms;
    }
    return definition;
}

static void pause_and_extend(void)
{
    assert_int_equal(STATUS_OK, command((struct hunt_command){.kind = HUNT_PAUSE}));
    sim_run(sim, EPOCH_MS);
    assert_int_equal(STATUS_OK,
                     command((struct hunt_command){.kind = HUNT_RESUME, .extends = true}));
    run_until_in_force();
}

static int64_t delay_ms(uint16_t treasure)
{
    return definition_of(harbour())->treasures[treasure].decay_delay_ms;
}

TEST(the_new_run_decays_without_the_pauses_unless_an_upload_changed_the_delay)
{
    sim_init_with_snapshots(sim, 3, RANGES, EPOCH_MS, 100);
    play_begin(&play, decaying_hunt(500));
    pause_and_extend();
    pause_and_extend();
    assert_true(delay_ms(PLAY_OWN) >= 500 + 2 * EPOCH_MS);
    struct definition *edited = decaying_hunt(delay_ms(PLAY_OWN));
    edited->treasures[PLAY_OWN + 1].decay_delay_ms = 60000;
    play_define(&play, edited);
    run_until_in_force();
    assert_true(disk_find(&sim->nodes[0].disk, GROUP_SYSTEM)->compacted > 0);
    play_power_off(&play);
    play_power_on(&play);
    run_again();
    assert_int_equal(500, delay_ms(PLAY_OWN));
    assert_int_equal(60000, delay_ms(PLAY_OWN + 1));
}

TEST(the_new_run_waits_for_late_claims_without_the_pauses)
{
    struct definition *definition = play_hunt(1);
    definition->has_closes_at = true;
    definition->closes_at_ms = (int64_t)(SIM_START_US / 1000);
    definition->late_ms = 60000;
    play_init_with(&play, 3, RANGES, EPOCH_MS, definition);
    pause_and_extend();
    assert_true(definition_of(harbour())->late_ms > 60000);
    run_again();
    assert_int_equal(60000, definition_of(harbour())->late_ms);
}

/* The first three nodes hold the system group, and the fourth a copy. */
TEST(replicas_copies_and_snapshots_keep_the_pictures_and_the_organiser)
{
    sim_init_empty(sim, 4, RANGES, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim->settings.replace_after_ms = 600000;
    sim->snapshot_bytes = 100;
    sim_found(sim, 3);
    sim_settle(sim);
    sim_join(sim, 3, 0);
    sim_run(sim, 5000);
    play_define(&play, joinable_hunt());
    furnish();
    const uint64_t index = play_log_end(&play, leader(), GROUP_SYSTEM) + 1;
    run_again();
    AWAIT(all_agree());
    assert_false(system_is_ours(core(3)));
    for (uint32_t node = 0; node < sim->count; node++)
        assert_second_run_is_furnished(node);

    /* The purge of the previous run replaces the log by a snapshot. */
    for (uint32_t node = 0; node < 3; node++)
        AWAIT(disk_find(&sim->nodes[node].disk, GROUP_SYSTEM)->compacted >= index);
    play_power_off(&play);
    play_power_on(&play);
    AWAIT(all_agree());
    for (uint32_t node = 0; node < sim->count; node++)
        assert_second_run_is_furnished(node);
}

TEST(the_system_group_purges_the_previous_run)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    assert_int_equal(STATUS_OK, command(rerun_of(harbour(), false)));
    struct cluster_backup backup;
    AWAIT(cluster_backup(sim->nodes[leader()].core, GROUP_SYSTEM, 0, &backup));
    assert_in_range(backup.purge_epoch, 1, sim_epoch(sim));
}

/* --- Concurrent requests ---------------------------------------------------------------------- */

static uint32_t count_reruns(void)
{
    return play_count_records(&play, leader(), GROUP_SYSTEM, 1, RECORD_RERUN);
}

TEST(a_repeated_request_starts_one_run)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    const struct hunt_command rerun = rerun_of(harbour(), true);
    submit(rerun);
    submit(rerun);
    assert_int_equal(STATUS_CONFLICT, sim->defined.status);
    AWAIT(sim->defined.status == STATUS_OK);
    submit(rerun);
    assert_int_equal(STATUS_INVALID, sim->defined.status);
    assert_int_equal(1, count_reruns());
}

TEST(a_publication_and_a_rerun_from_the_same_version_exclude_each_other)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    const struct hunt_command outdated = rerun_of(harbour(), true);
    struct definition *changed = play_hunt(2);
    sim_define(sim, leader(), ++play.request_id, changed);
    assert_int_equal(STATUS_CONFLICT, command(outdated));
    run_until_in_force();
    sim_run(sim, 3 * EPOCH_MS);
    submit(outdated);
    assert_int_equal(STATUS_CONFLICT, sim->defined.status);
    assert_int_equal(PLAY_HUNT, harbour()->number);

    submit(rerun_of(harbour(), true));
    changed->treasures[PLAY_RARE].supply = 3;
    sim_define(sim, leader(), ++play.request_id, changed);
    definition_free(changed);
    sim_run(sim, 3 * EPOCH_MS);
    assert_int_equal(PLAY_HUNT + 1, harbour()->number);
    assert_int_equal(2, definition_of(harbour())->treasures[PLAY_RARE].supply);
}

/* --- Hunt numbers ----------------------------------------------------------------------------- */

TEST(a_hunt_runs_again_only_once_its_previous_run_is_freed)
{
    play_init(&play, 1, RANGES, EPOCH_MS, 1);
    run_again();
    for (uint32_t tries = 0; !system_state_hunt(system_of(0), PLAY_HUNT)->freed; tries++) {
        assert_true(tries < 4 * BOARDS_KEPT);
        submit(rerun_of(harbour(), false));
        assert_int_equal(STATUS_CONFLICT, sim->defined.status);
        sim_run(sim, EPOCH_MS);
    }
    run_again();
    assert_int_equal(PLAY_HUNT + 2, harbour()->number);
}

static void add_hunts_until_free(uint32_t free_numbers)
{
    while (system_state_hunts(system_of(0)) < HUNTS_MAX - free_numbers) {
        struct definition *definition = play_hunt(1);
        (void)snprintf(definition->hunt.text, sizeof definition->hunt.text, "h%u",
                       (unsigned)system_state_hunts(system_of(0)));
        play_define(&play, definition);
    }
}

static enum status rerun_status(const char *id, bool by_organiser)
{
    const uint32_t replies = sim->defined_count;
    submit(rerun_of(find(id), by_organiser));
    AWAIT(sim->defined_count > replies);
    return sim->defined.status;
}

TEST(reruns_by_organisers_cannot_use_the_last_free_hunt_numbers)
{
    play_init(&play, 1, 1, 10000, 1);
    add_hunts_until_free(RERUN_SPARE_YOUNG + 1);
    /* The leader sees enough numbers for each of the two, and the log decides. */
    submit(rerun_of(find("h1"), true));
    submit(rerun_of(find("h2"), true));
    sim_run(sim, 1000);
    assert_int_equal(HUNTS_MAX - RERUN_SPARE_YOUNG - 1, find("h1")->number);
    assert_int_equal(2, find("h2")->number);
    assert_int_equal(STATUS_FULL, rerun_status("h2", true));
    assert_int_equal(2, count_reruns());

    add_hunts_until_free(RERUN_SPARE);
    sim_run(sim, (BOARDS_KEPT + 8) * sim->settings.epoch_ms);
    assert_true(system_state_hunt(system_of(0), 1)->freed);
    sim_off(sim, 0);
    sim->nodes[0].offset_us = INT64_C(1000) * (RERUN_YOUNG_MS + 60000);
    sim_restart(sim, 0);
    sim_settle(sim);
    assert_int_equal(STATUS_OK, rerun_status("h1", true));
    assert_int_equal(STATUS_FULL, rerun_status("h2", true));
    assert_int_equal(STATUS_OK, rerun_status("h2", false));
    assert_int_equal(1, find("h2")->number);
    assert_int_equal(STATUS_FULL, rerun_status("h3", false));
}

/* --- Faults ----------------------------------------------------------------------------------- */

TEST(a_lost_range_joins_the_new_run_when_it_returns)
{
    play_init(&play, 3, RANGES, EPOCH_MS, 1);
    assert_first_claims(PLAY_HUNT, OUTCOME_FOUND, false);
    sim->silent_group = 1;
    sim_run(sim, 5000);
    run_again();
    assert_int_equal(1, sim->defined.missing_count);
    assert_int_equal(1, sim->defined.missing[0]);
    assert_int_equal(OUTCOME_FOUND, first_claim(harbour()->number, 0, PLAY_OWN).outcome);
    sim_run(sim, 2 * BOARDS_KEPT * EPOCH_MS);
    assert_int_equal(STATUS_CONFLICT, rerun_status("harbour", false));

    sim->silent_group = SIM_NO_GROUP;
    sim_settle(sim);
    AWAIT(first_claim(harbour()->number, 1, PLAY_OWN).outcome == OUTCOME_FOUND);
    AWAIT(system_state_hunt(system_of(leader()), PLAY_HUNT)->freed);
    assert_first_claims(harbour()->number, OUTCOME_FOUND, true);
    assert_int_equal(1, engine_players(play_leading(&play, 1)));
}

TEST_WITH(a_rerun_is_atomic_whenever_its_leader_fails, NULL, NULL)
{
    uint32_t reruns = 0;
    const uint32_t moments = 8;
    for (uint32_t ms = 0; ms < moments; ms++) {
        play_init_with(&play, 3, RANGES, EPOCH_MS, joinable_hunt());
        furnish();
        const uint32_t failing = leader();
        const struct hunt_command rerun = rerun_of(harbour(), true);
        if (ms == 0)
            sim->nodes[failing].drops_outgoing = true;
        submit(rerun);
        sim_run(sim, ms);
        sim_off(sim, failing);
        sim_settle(sim);
        if (harbour()->number == PLAY_HUNT)
            assert_int_equal(STATUS_OK, command(rerun));
        else
            reruns++;
        AWAIT(hunt_version_confirmed(hunt_newest_active(harbour())));
        assert_second_run_is_furnished(leader());
        assert_int_equal(0, end(state));
    }
    assert_in_range(reruns, 1, moments - 1);
}

static void recover(void)
{
    const struct recover_disk left = {.disk = &sim->nodes[0].disk,
                                      .cluster = 1,
                                      .node = sim->members[0].id,
                                      .settings = &sim->settings};
    const struct recovery_config config = {
        .cluster = 77, .self = sim->members[0], .index_secret = 5};
    struct disk disk;
    disk_init(&disk);
    assert_int_equal(RECOVERY_POSSIBLE, recover_disks(&left, 1, &config, &disk));
    sim_put_back(sim, 0, &disk);
    disk_fini(&disk);
    sim_run(sim, EPOCH_MS);
    sim_restart(sim, 0);
    sim_settle(sim);
}

enum damage { INTACT, STALE_RANGES, STALE_SYSTEM, NO_SYSTEM, DAMAGES };

static void truncate_log(uint32_t group, uint64_t last)
{
    play_forge(
        &play, 0,
        &(struct effect){.kind = EFFECT_TRUNCATE, .group = group, .truncate = {.from = last + 1}});
}

static void recover_after_a_rerun(enum damage damage, bool in_force)
{
    play_init_with(&play, 3, RANGES, EPOCH_MS, joinable_hunt());
    furnish();
    assert_first_claims(PLAY_HUNT, OUTCOME_FOUND, false);
    const uint64_t system_end = play_log_end(&play, 0, GROUP_SYSTEM);
    const uint64_t range_ends[RANGES] = {play_log_end(&play, 0, 0), play_log_end(&play, 0, 1)};
    assert_int_equal(STATUS_OK, command(rerun_of(harbour(), true)));
    const uint64_t instance = definition_of(harbour())->instance;
    if (in_force)
        run_until_in_force();
    sim_run(sim, 10);
    play_power_off(&play);
    for (uint32_t range = 0; damage == STALE_RANGES && range < RANGES; range++)
        truncate_log(range, range_ends[range]);
    if (damage == STALE_SYSTEM)
        truncate_log(GROUP_SYSTEM, system_end);
    if (damage == NO_SYSTEM)
        play_forge(&play, 0, &(struct effect){.kind = EFFECT_DROP, .group = GROUP_SYSTEM});
    recover();
    assert_int_equal(instance, definition_of(harbour())->instance);
    if (damage == INTACT || damage == STALE_RANGES)
        assert_second_run_is_furnished(0);
    sim_run(sim, 4 * EPOCH_MS);
    assert_first_claims(harbour()->number, OUTCOME_FOUND, false);
    AWAIT(system_state_hunt(system_of(0), PLAY_HUNT)->freed);
    assert_int_equal(1, engine_players(play_leading(&play, 0)));
    run_again();
}

TEST_WITH(a_recovery_keeps_a_run_that_any_group_knows, NULL, NULL)
{
    for (uint32_t i = 0; i < 2 * DAMAGES; i++) {
        recover_after_a_rerun((enum damage)(i / 2), i % 2 == 1);
        assert_int_equal(0, end(state));
    }
}
