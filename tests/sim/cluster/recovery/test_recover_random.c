/* tests/sim/cluster/recovery/test_recover_random.c -- Random histories (history.h) that end in a
 * disaster: a new cluster is recovered from some nodes' disks, of different ages, or restored from
 * a backup. It must start, have what those disks knew, take new nodes and play on, until the next
 * disaster.
 *
 * CAIRN_SEED is the first seed, CAIRN_SEEDS their number. The default seeds include a hunt that is
 * re-created, a void that is lost and a pause that is over, each unknown to a stale disk. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/environment.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/history.h"
#include "tests/sim/lib/recover_disks.h"

#define FIRST_SEED  9
#define SEEDS       6
#define DISASTERS   2
#define NEVER       UINT32_MAX
#define MID_STEP_MS 250 /* most steps are over by then */

/* A node's disk as the recovery will find it. */
struct survivor {
    uint32_t node;
    uint32_t step;     /* during which it is copied; it has all earlier ones */
    uint32_t after_ms; /* of that step; at the latest when it ends */
    bool copied;
    struct disk disk;
};

struct disaster {
    struct history *history;
    struct survivor survivors[SIM_NODES_MAX];
    uint32_t count;
    uint32_t down;        /* a node that is really off from its survivor's step on; NEVER: none */
    uint64_t backed_up;   /* the last epoch of the backup; 0: it is a recovery */
    uint32_t backup_step; /* the first step that is not in the backup */
};

/* --- Before ----------------------------------------------------------------------------------- */

static void copy_disks(struct disaster *disaster, bool step_ends)
{
    for (uint32_t i = 0; i < disaster->count; i++) {
        struct survivor *survivor = &disaster->survivors[i];
        const uint32_t step = disaster->history->step - step_ends;
        if (survivor->copied || survivor->step != step || (!step_ends && survivor->after_ms-- > 0))
            continue;
        disk_copy(&survivor->disk, &disaster->history->sim.nodes[survivor->node].disk);
        survivor->copied = true;
    }
}

static void each_ms(void *context)
{
    copy_disks(context, false);
}

static void add_survivor(struct disaster *disaster, uint32_t node, uint32_t step)
{
    struct rng *rng = &disaster->history->rng;
    struct survivor *survivor = &disaster->survivors[disaster->count++];
    *survivor = (struct survivor){
        .node = node,
        .step = step,
        .after_ms = (uint32_t)rng_below(rng, rng_chance(rng, 1, 2) ? 15 : MID_STEP_MS),
    };
    if (rng_chance(rng, 1, 2))
        survivor->after_ms = NEVER;
    disk_init(&survivor->disk);
}

/* One to four nodes survive. Every second one is usually stale. */
static void choose_survivors(struct disaster *disaster, uint32_t last_step)
{
    struct history *history = disaster->history;
    struct rng *rng = &history->rng;
    const uint32_t first = (uint32_t)rng_below(rng, history->sim.count);
    const uint32_t count = (uint32_t)rng_between(rng, 1, 7) / 2 + 1;
    for (uint32_t i = 0; i < count; i++) {
        const bool stale = rng_chance(rng, i % 2 == 0 ? 1 : 7, 8);
        add_survivor(disaster, (first + i) % history->sim.count,
                     stale ? (uint32_t)rng_between(rng, history->step, last_step) : last_step);
    }
    if (count > 1 && rng_chance(rng, 1, 2))
        disaster->down = 1;
}

/* In a larger cluster a node holds a smaller share of the groups, and survivors overlap less: more
 * groups are left only on a stale disk. */
static void thin_out(struct disaster *disaster, uint32_t last_step)
{
    for (uint32_t at = 0; at <= disaster->history->sim.settings.ranges; at++) {
        const uint32_t group = at > 0 ? at - 1 : GROUP_SYSTEM;
        const uint64_t dice = rng_below(&disaster->history->rng, 10);
        for (uint32_t i = 0; i < disaster->count; i++) {
            struct disk *disk = &disaster->survivors[i].disk;
            const bool fresh = disaster->survivors[i].step == last_step;
            if (dice >= (fresh ? 4 : 1) || disk->group_count == 1 || disk_find(disk, group) == NULL)
                continue;
            disk_add(disk, &(struct effect){.kind = EFFECT_DROP, .group = group});
            assert_true(disk_submit(disk, 1, 0));
            assert_true(disk_sync(disk, 0) > 0);
        }
    }
}

static void play_until_loss(struct disaster *disaster, uint32_t last_step)
{
    struct history *history = disaster->history;
    choose_survivors(disaster, last_step);
    history->each_ms = each_ms;
    history->context = disaster;
    while (history->step <= last_step) {
        history_step(history);
        copy_disks(disaster, true);
        if (disaster->down != NEVER && disaster->survivors[disaster->down].copied) {
            sim_off(&history->sim, disaster->survivors[disaster->down].node);
            disaster->down = NEVER;
            history_run(history, 1500);
            sim_settle(&history->sim);
        }
    }
    history->each_ms = NULL;
    thin_out(disaster, last_step);
}

/* A backup has the ranges as of its epoch, and the system group as of when it is copied. */
static void play_until_backup(struct disaster *disaster, uint32_t last_step)
{
    struct history *history = disaster->history;
    struct sim *sim = &history->sim;
    while (history->step <= last_step)
        history_step(history);
    for (uint32_t node = 0; node < sim->count; node++)
        sim_event(sim, node, &(struct cluster_event){.kind = EVENT_BACKUP});
    history_run(history, 20);
    disaster->backed_up = sim_epoch(sim);
    disaster->backup_step = history->step;
    history_settle(history);
    for (uint64_t more = rng_below(&history->rng, 4); more > 0; more--)
        history_step(history);
    for (uint32_t node = 0; node < sim->count; node++)
        add_survivor(disaster, node, history->step - 1);
    copy_disks(disaster, true);
    for (uint32_t node = 0; node < sim->count; node++)
        disaster->survivors[node].step = history->step;
}

/* --- The recovery ----------------------------------------------------------------------------- */

static struct recovery *recover(const struct disaster *disaster)
{
    struct sim *sim = &disaster->history->sim;
    const uint32_t first = disaster->survivors[0].node;
    const struct settings settings = *cluster_settings(sim->nodes[first].core);
    struct recover_disk left[SIM_NODES_MAX];
    for (uint32_t i = 0; i < disaster->count; i++)
        left[i] = (struct recover_disk){
            .disk = &disaster->survivors[i].disk,
            .cluster = settings.cluster_id,
            .node = sim->members[disaster->survivors[i].node].id,
            .settings = &settings,
        };
    for (uint32_t node = 0; node < sim->count; node++)
        sim_off(sim, node);
    if (disaster->backed_up != 0)
        sim_replace_disk(sim, first);
    const struct recovery_config config = {
        .cluster = settings.cluster_id + 1,
        .self = sim->members[first],
        .index_secret = 5,
        .last_epoch = disaster->backed_up,
        .first_epoch = disaster->backed_up != 0 ? sim_epoch(sim) : 0,
    };
    return recover_build(left, disaster->count, &config);
}

static void start(const struct disaster *disaster, struct recovery *recovery)
{
    struct history *history = disaster->history;
    struct sim *sim = &history->sim;
    struct disk disk;
    disk_init(&disk);
    recover_write(recovery, &disk);
    sim_put_back(sim, disaster->survivors[0].node, &disk);
    disk_fini(&disk);
    history_run(history, 2 * sim->settings.epoch_ms);
    sim_restart(sim, disaster->survivors[0].node);
    sim_settle(sim);
    /* Pending versions become active, and deleted hunts are dropped. */
    history_run(history, 2 * sim->settings.epoch_ms);
    history_settle(history);
}

/* --- After ------------------------------------------------------------------------------------ */

static bool is_as(const struct history *history, uint32_t id, const struct history_hunt *expected)
{
    const struct hunt *hunt = history_find(history, id);
    if (hunt == NULL || expected->serial == 0)
        return hunt == NULL && expected->serial == 0;
    return hunt->number == expected->number &&
           hunt_newest_active(hunt)->version == expected->version &&
           hunt_paused(hunt, sim_epoch(&history->sim)) == expected->paused;
}

/* Hunts are as the newest disk knew them: as before the step that was under way, or as after it. */
static void check_hunts(const struct disaster *disaster)
{
    struct history *history = disaster->history;
    uint32_t step = 0;
    for (uint32_t i = 0; i < disaster->count; i++)
        step = disaster->survivors[i].step > step ? disaster->survivors[i].step : step;
    for (uint32_t id = 0; id < HISTORY_HUNTS; id++) {
        struct history_hunt *hunt = &history->now.hunts[id];
        *hunt = history->before[step].hunts[id];
        if (!is_as(history, id, hunt) && step < history->step)
            *hunt = history->before[step + 1].hunts[id];
        HISTORY_EXPECT(history, is_as(history, id, hunt));
    }
}

static bool is_live(const struct history *history, uint32_t serial)
{
    for (uint32_t id = 0; id < HISTORY_HUNTS; id++) {
        if (history->now.hunts[id].serial == serial)
            return true;
    }
    return false;
}

static bool must_survive(const struct disaster *disaster, const struct history_claim *claim)
{
    if (disaster->backed_up != 0)
        return claim->step < disaster->backup_step;
    for (uint32_t i = 0; i < disaster->count; i++) {
        const struct survivor *survivor = &disaster->survivors[i];
        if (claim->step < survivor->step && disk_find(&survivor->disk, claim->range) != NULL)
            return true;
    }
    return false;
}

/* No claim that a disk had is lost, nor a time, a division or a row of a prize's lists, and none of
 * a deleted hunt is back.
 */
static void check_claims(const struct disaster *disaster)
{
    struct history *history = disaster->history;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < history->claim_count; i++) {
        const struct history_claim *claim = &history->claims[i];
        struct result receipt;
        const bool found = engine_receipt(history_engine(history, claim->range), claim->hunt,
                                          &claim->player, 1, &receipt) == STATUS_OK;
        const bool live = is_live(history, claim->serial);
        const bool due = live && must_survive(disaster, claim);
        HISTORY_EXPECT(history, found ? live && (due || disaster->backed_up == 0) : !due);
        if (due && claim->seconds != 0) {
            HISTORY_EXPECT(history, history_has_time(history, claim));
            history->surviving_times++;
        }
        if (due && (claim->given || claim->sold_out)) {
            HISTORY_EXPECT(history, history_is_listed(history, claim));
            ++*(claim->given ? &history->surviving_gifts : &history->surviving_sold_out);
        }
        if (found)
            history->claims[kept++] = *claim;
        /* The finish or the gift may have been lost with the rest of its step. */
        if (found && !due) {
            history->claims[kept - 1].seconds = 0;
            history->claims[kept - 1].given = false;
        }
    }
    history->claim_count = kept;
}

static const struct recovery_conflict *conflict_of(const struct recovery *recovery, uint16_t hunt)
{
    uint32_t count;
    const struct recovery_conflict *conflicts = recovery_conflicts(recovery, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (conflicts[i].hunt == hunt)
            return &conflicts[i];
    }
    return NULL;
}

/* The claim itself, or a lost one whose rank it now holds. */
static bool was_voided(struct history *history, const struct history_hunt *hunt,
                       const struct engine_award *award)
{
    return history_claim_of(history, &award->player)->voided ||
           history->voided_ranks[hunt->serial][award->rank];
}

/* There are no more winners than before unless that was reported, and a report is about voids that
 * were really lost. Repeating them leaves no more winners than the supply. */
static void check_winners(struct history *history, const struct recovery *recovery,
                          struct history_hunt *hunt)
{
    struct engine_award winners[HISTORY_AWARDS_MAX];
    const uint32_t count = history_winners(history, hunt, winners);
    const struct recovery_conflict *conflict = conflict_of(recovery, hunt->number);
    uint32_t voided = 0;
    for (uint32_t i = 0; i < count; i++)
        voided += was_voided(history, hunt, &winners[i]);
    if (conflict != NULL) {
        HISTORY_EXPECT(history, conflict->winner_count == count);
        HISTORY_EXPECT(history, conflict->lost_voids <= voided);
    }
    HISTORY_EXPECT(history, count <= hunt->supply + (conflict != NULL ? conflict->lost_voids : 0));
    hunt->excess = count > hunt->supply ? count - hunt->supply : 0;
    history_exercise(history, hunt);
    for (uint32_t i = 0; i < count; i++) {
        if (!was_voided(history, hunt, &winners[i]))
            continue;
        history->reassigned_ranks += !history_claim_of(history, &winners[i].player)->voided;
        history_void(history, hunt, &winners[i]);
    }
    memset(history->voided_ranks[hunt->serial], 0, sizeof history->voided_ranks[0]);
    HISTORY_EXPECT(history, hunt->excess == 0);
    history_settle(history);
    history_exercise(history, hunt);
}

static void check_freezes(struct history *history)
{
    uint32_t expected = history->frozen_boards;
    for (uint32_t id = 0; id < HISTORY_HUNTS; id++)
        expected += history->now.hunts[id].frozen_at_ms != 0;
    history_check_frozen(history);
    HISTORY_EXPECT(history, history->frozen_boards == expected);
}

static void survive_disaster(struct history *history)
{
    struct disaster disaster = {.history = history, .down = NEVER};
    const uint32_t last_step = history->step + (uint32_t)rng_between(&history->rng, 4, 20);
    if (rng_chance(&history->rng, 1, 5))
        play_until_backup(&disaster, last_step);
    else
        play_until_loss(&disaster, last_step);
    struct recovery *recovery = recover(&disaster);
    start(&disaster, recovery);
    check_hunts(&disaster);
    check_claims(&disaster);
    for (uint32_t id = 0; id < HISTORY_HUNTS; id++) {
        if (history->now.hunts[id].serial == 0)
            continue;
        check_winners(history, recovery, &history->now.hunts[id]);
        history_check_decay(history, &history->now.hunts[id]);
        history_check_pauses(history, &history->now.hunts[id]);
    }
    check_freezes(history);
    recovery_free(recovery);
    history->step++; /* the claims of these checks are on every later disk */
    history_grow(history, disaster.survivors[0].node);
    history_check_frozen(history);
    for (uint32_t i = 0; i < disaster.count; i++)
        disk_fini(&disaster.survivors[i].disk);
}

TEST(a_recovered_cluster_keeps_its_guarantees)
{
    const uint64_t first = environment_number("CAIRN_SEED", FIRST_SEED);
    const uint64_t count = environment_number("CAIRN_SEEDS", SEEDS);
    uint32_t frozen_boards = 0, times = 0, pauses = 0, gifts = 0, sold_out = 0;
    for (uint64_t seed = first; seed - first < count; seed++) {
        print_message("seed %" PRIu64 "\n", seed);
        struct history *history = history_new(seed);
        history->gives = true;
        for (uint32_t i = 0; i < DISASTERS; i++)
            survive_disaster(history);
        for (uint32_t i = 0; i < 8; i++)
            history_step(history);
        if (history->now.hunts[0].serial != 0 && seed % 2 == 0)
            history_check_erasure(history, &history->now.hunts[0]);
        frozen_boards += history->frozen_boards;
        times += history->surviving_times;
        pauses += history->surviving_pauses;
        gifts += history->surviving_gifts;
        sold_out += history->surviving_sold_out;
        history_free(history);
    }
    assert_true(frozen_boards > 0 || count < SEEDS);
    assert_true((times > 0 && pauses > 0) || count < SEEDS);
    assert_true((gifts > 0 && sold_out > 0) || count < SEEDS);
}

/* In the second disaster, a claim that had lost gets the rank of a voided one that is gone. */
TEST(a_winner_who_holds_a_voided_rank_is_reported)
{
    struct history *history = history_new(UINT64_C(17985508000213));
    for (uint32_t i = 0; i < DISASTERS; i++)
        survive_disaster(history);
    assert_true(history->reassigned_ranks > 0);
    history_free(history);
}
