/* tests/sim/lib/old_logs.h -- Test fixture: the logs that a release below LEVEL_SERVED_MIN would
 * have written, forged on the disks of a cluster (scenario.h) whose nodes are off.
 *
 * Records are stamped with the simulation's time, which sim_run() advances. A set of ranges is a
 * bitmap. The logs are replayed for each query, so they should be short. */
#ifndef CAIRN_TESTS_SIM_LIB_OLD_LOGS_H
#define CAIRN_TESTS_SIM_LIB_OLD_LOGS_H

#include "cluster/epochs/ledgers.h"
#include "cluster/legacy/range_promises.h"
#include "cluster/ranges/range_pauses.h"
#include "cluster/ranges/version_record.h"
#include "tests/sim/lib/scenario.h"

constexpr uint32_t OLD_ALL = UINT32_MAX;

/* Founds a cluster at this level on the first nodes of an empty simulation, and stops it. */
static inline void old_found(uint32_t level, uint32_t founders)
{
    play.sent_count = 0;
    memset(play.seqs, 0, sizeof play.seqs);
    play_find_players(&play);
    sim->founding_level = level;
    sim_found(sim, founders);
    sim_run(sim, 2);
    play_power_off(&play);
}

static inline void old_log(uint32_t group, struct record record)
{
    record.level = sim->founding_level;
    record.stamp = hlc_from_us(SIM_START_US + sim->now_us);
    for (uint32_t node = 0; node < sim->count; node++) {
        if (disk_find(&sim->nodes[node].disk, group) != nullptr)
            play_forge_record(&play, node, group, &record);
    }
}

static inline void old_log_in(uint32_t ranges, struct record record)
{
    for (uint32_t range = 0; range < sim->settings.ranges; range++) {
        if ((ranges >> range & 1) != 0)
            old_log(range, record);
    }
}

/* These return the state after a group's log. The caller frees it. */
static inline struct system_state *old_system(void)
{
    struct system_state *state = system_state_new();
    const struct disk_group *log = disk_find(&sim->nodes[0].disk, GROUP_SYSTEM);
    for (uint64_t i = 0; i < log->count; i++) {
        struct system_change change = {.status = STATUS_OK};
        if (log->entries[i].type == ENTRY_COMMAND)
            system_state_apply(state, log->entries[i].data, log->entries[i].bytes, &change);
        assert_int_equal(STATUS_OK, change.status);
    }
    return state;
}

static inline struct range_state *old_range(uint32_t range)
{
    struct range_state *state = range_state_new(&sim->settings, range, 1);
    const struct disk_group *log = disk_find(&sim->nodes[0].disk, range);
    for (uint64_t i = 0; i < log->count; i++)
        assert_true(log->entries[i].type != ENTRY_COMMAND ||
                    range_accepts(state, i + 1, &log->entries[i]));
    return state;
}

/* --- Versions, of the hunt that was created last -----------------------------------------------
 */

static inline const struct hunt *old_hunt(const struct system_state *system)
{
    return system_state_hunt(system, system_state_hunts(system) - 1);
}

/* Frees the definition. */
static inline void old_define(struct definition *definition)
{
    old_log(GROUP_SYSTEM, sample_define(definition));
    definition_free(definition);
}

/* Has the ranges promise the undecided version. Does nothing from LEVEL_VERSIONS on. */
static inline void old_learn(uint32_t ranges)
{
    struct system_state *system = old_system();
    const struct hunt *hunt = old_hunt(system);
    if (sim->founding_level < LEVEL_VERSIONS)
        old_log_in(ranges,
                   sample_learn(hunt->number, hunt->newest, hunt_undecided(hunt)->definition));
    system_state_free(system);
}

/* `kind` is ACTIVATE, CANCEL or CONFIRM. */
static inline void old_decide(enum record_kind kind, uint64_t epoch)
{
    struct system_state *system = old_system();
    const struct hunt *hunt = old_hunt(system);
    old_log(GROUP_SYSTEM,
            (struct record){
                .kind = kind, .hunt = hunt->number, .version = hunt->newest, .epoch = epoch});
    system_state_free(system);
}

/* Logs the newest version's decision in the ranges: as RESOLVE, or else as VERSION. */
static inline void old_follow(uint32_t ranges)
{
    struct system_state *system = old_system();
    const struct hunt *hunt = old_hunt(system);
    struct record record = range_promises_resolution(
        hunt, &(struct range_learned){.hunt = hunt->number, .version = hunt->newest});
    uint8_t *body = nullptr;
    if (sim->founding_level >= LEVEL_VERSIONS) {
        const struct hunt_version *version = hunt_newest_active(hunt);
        record.kind = RECORD_VERSION;
        body = version_body_encode_whole(&record, version->resumed, version->definition,
                                         hunt->first_epochs);
    }
    old_log_in(ranges, record);
    free(body);
    system_state_free(system);
}

/* Activates the undecided version from the next epoch on. Only these ranges hear the decision. */
static inline void old_roll_out(uint32_t ranges)
{
    old_learn(OLD_ALL);
    old_decide(RECORD_ACTIVATE, sim_epoch(sim) + 1);
    old_follow(ranges);
}

/* Pauses PLAY_HUNT for the first time. Only these ranges hear of it. */
static inline void old_pause(uint32_t ranges)
{
    uint8_t body[sizeof(uint64_t)];
    old_log(GROUP_SYSTEM, (struct record){.kind = RECORD_PAUSE, .hunt = PLAY_HUNT});
    old_log_in(ranges, range_pause_record(PLAY_HUNT, 1, SIM_START_US + sim->now_us, body));
}

/* --- Play ------------------------------------------------------------------------------------- */

/* Runs to the start of the next epoch. Only these ranges close the current one. */
static inline void old_close(uint32_t ranges)
{
    const uint64_t epoch = sim_epoch(sim);
    play_run_to_epoch(&play, epoch + 1);
    old_log_in(ranges, (struct record){.kind = RECORD_CLOSE, .epoch = epoch});
}

/* Creates a hunt, and runs to its first epoch. Frees the definition. */
static inline void old_create(struct definition *definition)
{
    old_define(definition);
    old_roll_out(OLD_ALL);
    if (sim->founding_level >= LEVEL_VERSIONS)
        old_decide(RECORD_CONFIRM, sim_epoch(sim) + 1);
    old_close(OLD_ALL);
}

static inline const struct play_sent *old_claim(uint32_t range, uint32_t player, uint16_t treasure)
{
    sim_run(sim, 1);
    const struct play_sent *sent = play_next_claim(&play, range, player, treasure);
    old_log(range, sample_actions(&sent->action, 1));
    return sent;
}

static inline struct ledgers *old_ledgers(void)
{
    struct ledgers *ledgers = ledgers_new(sim->settings.ranges, sim->settings.first_epoch, 1 << 20);
    for (uint32_t range = 0; range < sim->settings.ranges; range++) {
        struct range_state *state = old_range(range);
        uint32_t count, whole;
        struct summary *const *kept = range_state_kept(state, &count, &whole);
        for (uint32_t i = 0; i < count; i++)
            assert_int_equal(STATUS_OK, ledgers_fill(ledgers, kept[i]));
        range_state_free(state);
    }
    return ledgers;
}

/* Logs the ranges' first settlement, of all epochs that every range has closed. */
static inline void old_settle(uint32_t ranges)
{
    struct ledgers *ledgers = old_ledgers();
    struct settle_input input = {.from = sim->settings.first_epoch, .ranges = sim->settings.ranges};
    struct settle_ledger *list;
    struct settlement *settlement;
    assert_true(ledgers_have_all(ledgers, input.from, &input.through));
    assert_int_equal(
        STATUS_OK, ledgers_gather(ledgers, input.from, input.through, &list, &input.ledger_count));
    input.ledgers = list;
    assert_int_equal(STATUS_OK, settle_compute(&input, &settlement));
    for (uint32_t range = 0; range < input.ranges; range++) {
        struct range_state *state = old_range(range);
        settlement_identify(settlement, range, range_state_engine(state));
        range_state_free(state);
        uint8_t body[4096];
        struct writer writer;
        writer_init(&writer, body, sizeof body);
        settle_encode_part(&(struct settle_share){settlement, range, 0}, 1, &writer);
        assert_true(writer_ok(&writer));
        old_log_in(ranges & 1U << range,
                   (struct record){.kind = RECORD_SETTLE, .body = body, .body_bytes = writer.used});
    }
    settlement_free(settlement);
    free(list);
    ledgers_free(ledgers);
}

#endif
