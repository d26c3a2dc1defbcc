#include "tests/sim/lib/history.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_scan.h"
#include "cluster/ranges/range_state.h"
#include "cluster/step/snapshots/purge.h"
#include "tests/sim/lib/disk_snapshot.h"

#define EPOCH_MS    100
#define REPLICAS    3
#define PATIENCE_MS 30000
#define PURGE_MS    ((BOARDS_KEPT + 3 * PURGE_PERIOD_EPOCHS) * EPOCH_MS)
#define SPREAD_MS   20 /* time for an applied entry to reach all running replicas' disks */

/* The index of a treasure that lasts for a few versions, and loses a point per millisecond. */
#define ICE 3
/* The index of a timed hunt's finish. */
#define HOME 4

#define AWAIT(history, condition)                                                                  \
    for (uint32_t waited_ms = 0; !(condition); waited_ms++) {                                      \
        if (waited_ms == PATIENCE_MS)                                                              \
            history_fail(history, __FILE__, __LINE__, "timeout: " #condition);                     \
        history_run(history, 1);                                                                   \
    }

static const char *const ids[HISTORY_HUNTS] = {"park", "harbour", "museum"};

void history_fail(const struct history *history, const char *file, int line, const char *what)
{
    (void)fprintf(stderr, "%s:%d: seed %" PRIu64 ", step %u: %s (last error: %s)\n", file, line,
                  history->seed, (unsigned)history->step, what, history->sim.error);
    abort();
}

/* --- The cluster ------------------------------------------------------------------------------ */

void history_run(struct history *history, uint32_t ms)
{
    for (uint32_t i = 0; i < ms; i++) {
        sim_run(&history->sim, 1);
        if (history->each_ms != NULL)
            history->each_ms(history->context);
    }
}

static uint32_t leader_of(const struct history *history, uint32_t group)
{
    const uint32_t leader = sim_leader(&history->sim, group);
    HISTORY_EXPECT(history, leader != SIM_NO_NODE);
    return leader;
}

static struct range_state *state_of(const struct history *history, uint32_t range)
{
    return cluster_range_state(history->sim.nodes[leader_of(history, range)].core, range);
}

struct engine *history_engine(const struct history *history, uint32_t range)
{
    return range_state_engine(state_of(history, range));
}

static const struct system_state *system_of(const struct history *history)
{
    return cluster_system(history->sim.nodes[leader_of(history, GROUP_SYSTEM)].core);
}

const struct hunt *history_find(const struct history *history, uint32_t id)
{
    const struct hunt *hunt = system_state_find_hunt(system_of(history), ids[id]);
    return hunt != NULL && hunt_newest_active(hunt) != NULL ? hunt : NULL;
}

static bool all_have_settled(const struct history *history, uint64_t epoch)
{
    for (uint32_t range = 0; range < history->sim.settings.ranges; range++) {
        if (range_state_settle_next(state_of(history, range)) <= epoch)
            return false;
    }
    return true;
}

void history_settle(struct history *history)
{
    const uint64_t epoch = sim_epoch(&history->sim);
    AWAIT(history, all_have_settled(history, epoch));
}

/* Returns true if every group has exactly its voters, and every node holds a replica. */
static bool is_balanced(const struct sim *sim)
{
    uint32_t replicas = 0;
    for (uint32_t node = 0; node < sim->count; node++) {
        if (sim->nodes[node].disk.group_count == 0)
            return false;
        replicas += sim->nodes[node].disk.group_count;
    }
    for (uint32_t i = 0; i <= sim->settings.ranges; i++) {
        const uint32_t group = i < sim->settings.ranges ? i : GROUP_SYSTEM;
        const uint32_t leader = sim_leader(sim, group);
        if (leader == SIM_NO_NODE || cluster_voters(sim->nodes[leader].core, group) != REPLICAS)
            return false;
    }
    return replicas == REPLICAS * (sim->settings.ranges + 1);
}

static uint64_t terms_and_holders(const struct sim *sim)
{
    uint64_t digest = cluster_applied(sim->nodes[sim_leader(sim, GROUP_SYSTEM)].core, GROUP_SYSTEM);
    for (uint32_t range = 0; range < sim->settings.ranges; range++)
        digest = digest * SIM_NODES_MAX + sim_leader(sim, range);
    return digest;
}

/* Returns true if no replica or leader moves for a while. */
static bool stays_balanced(struct history *history)
{
    if (!is_balanced(&history->sim))
        return false;
    const uint64_t before = terms_and_holders(&history->sim);
    history_run(history, 700);
    return is_balanced(&history->sim) && terms_and_holders(&history->sim) == before;
}

void history_grow(struct history *history, uint32_t first)
{
    struct sim *sim = &history->sim;
    for (uint32_t node = 0; node < sim->count; node++) {
        if (node == first)
            continue;
        sim_replace_disk(sim, node);
        sim_join(sim, node, first);
    }
    AWAIT(history, stays_balanced(history));
    sim_settle(sim);
}

/* --- Players ---------------------------------------------------------------------------------- */

static struct player_id new_player(struct history *history, uint32_t range)
{
    struct player_id player = {.bytes = {0x7e}};
    do {
        history->players++;
        memcpy(&player.bytes[4], &history->players, sizeof history->players);
    } while (hash_range(hash_player(&player), history->sim.settings.ranges) != range);
    return player;
}

static uint32_t any_range(struct history *history)
{
    return (uint32_t)rng_below(&history->rng, history->sim.settings.ranges);
}

struct history_claim *history_claim_of(struct history *history, const struct player_id *player)
{
    for (uint32_t i = 0; i < history->claim_count; i++) {
        if (player_id_equal(&history->claims[i].player, player))
            return &history->claims[i];
    }
    return NULL;
}

bool history_is_listed(const struct history *history, const struct history_claim *claim)
{
    static struct engine_scan_entry entries[HISTORY_CLAIMS_MAX];
    struct engine_scan scan = {.before = UINT64_MAX,
                               .looks = UINT32_MAX,
                               .capacity = HISTORY_CLAIMS_MAX,
                               .entries = entries};
    const struct engine *engine = history_engine(history, claim->range);
    (claim->sold_out ? engine_scan_sold_out : engine_scan_claims)(engine, claim->hunt,
                                                                  HISTORY_PRIZE, &scan);
    for (uint32_t i = 0; i < scan.count; i++) {
        struct engine_finder finder;
        (claim->sold_out ? engine_read_sold_out : engine_read_finder)(engine, entries[i].at,
                                                                      &finder);
        if (player_id_equal(&finder.player, &claim->player))
            return claim->sold_out ? entries[i].hlc == claim->hlc : finder.how == HOW_GRANTED;
    }
    return false;
}

/* A new player claims a treasure, and is rejected exactly if the hunt is paused. */
static struct result claim(struct history *history, const struct history_hunt *hunt, uint32_t range,
                           uint16_t treasure)
{
    struct sim *sim = &history->sim;
    const struct action action = {
        .kind = ACTION_CLAIM,
        .hunt = hunt->number,
        .seq = 1,
        .player = new_player(history, range),
        .time_ms = (int64_t)((SIM_START_US + sim->now_us) / 1000),
        .x = 100 * treasure,
    };
    sim->reply_count = 0;
    sim_send(sim, leader_of(history, range), ++history->request_id, &action, 1);
    AWAIT(history, sim_result(sim, history->request_id, 0) != NULL);
    const struct result *result = sim_result(sim, history->request_id, 0);
    HISTORY_EXPECT(history, (result->outcome == OUTCOME_NOT_OPEN) == hunt->paused);
    const struct history_claim made = {
        .player = action.player,
        .hlc = result->hlc,
        .step = history->step,
        .serial = hunt->serial,
        .range = range,
        .hunt = hunt->number,
        .treasure = treasure,
        .sold_out = result->outcome == OUTCOME_SOLD_OUT,
    };
    if (hunt->paused || (made.sold_out && !(history->gives && history_is_listed(history, &made))))
        return *result;
    HISTORY_EXPECT(history, made.sold_out || outcome_accepted(result->outcome));
    HISTORY_EXPECT(history, result->definition_version == hunt->version);
    history->prize_claims[hunt->serial] += treasure == HISTORY_PRIZE && !made.sold_out;
    CHECK(history->claim_count < HISTORY_CLAIMS_MAX);
    history->claims[history->claim_count++] = made;
    return *result;
}

static void claim_everywhere(struct history *history, const struct history_hunt *hunt,
                             uint16_t treasure)
{
    for (uint32_t range = 0; range < history->sim.settings.ranges; range++)
        (void)claim(history, hunt, range, treasure);
}

uint32_t history_winners(const struct history *history, const struct history_hunt *hunt,
                         struct engine_award ret_list[HISTORY_AWARDS_MAX])
{
    bool awarded[HISTORY_AWARDS_MAX] = {false};
    uint32_t member_state = 0;
    for (uint32_t range = 0; range < history->sim.settings.ranges; range++) {
        struct engine_award list[HISTORY_AWARDS_MAX];
        const uint32_t count =
            engine_awards(history_engine(history, range), hunt->number,
                          (struct engine_award_position){0}, list, HISTORY_AWARDS_MAX);
        for (uint32_t i = 0; i < count; i++) {
            HISTORY_EXPECT(history, list[i].rank < HISTORY_AWARDS_MAX && !awarded[list[i].rank]);
            awarded[list[i].rank] = true;
            if (!list[i].voided)
                ret_list[member_state++] = list[i];
        }
    }
    return member_state;
}

static void check_supply(struct history *history, const struct history_hunt *hunt)
{
    struct engine_award winners[HISTORY_AWARDS_MAX];
    history_settle(history);
    HISTORY_EXPECT(history, history_winners(history, hunt, winners) <= hunt->supply + hunt->excess);
    for (uint32_t range = 0; range < history->sim.settings.ranges; range++)
        HISTORY_EXPECT(history,
                       engine_awarded(history_engine(history, range), hunt->number,
                                      HISTORY_PRIZE) <= history->prize_claims[hunt->serial]);
}

static void race(struct history *history, const struct history_hunt *hunt)
{
    for (uint64_t left = rng_between(&history->rng, 1, 3); left > 0; left--)
        (void)claim(history, hunt, any_range(history), HISTORY_PRIZE);
    check_supply(history, hunt);
}

static void join(struct history *history, const struct history_hunt *hunt, uint32_t range)
{
    const struct player_command command = {.kind = RECORD_ENTER,
                                           .hunt = hunt->number,
                                           .player = new_player(history, range),
                                           .bytes = ENTER_NAME_AT};
    const struct cluster_event event = {
        .kind = EVENT_PLAYER_COMMAND,
        .command = {.request_id = ++history->request_id, .what = &command}};
    sim_event(&history->sim, leader_of(history, range), &event);
    AWAIT(history, history->sim.answer_request_id == history->request_id);
    uint32_t entered = 0;
    for (uint32_t i = 0; i < history->sim.settings.ranges; i++)
        entered += engine_join_counts(history_engine(history, i), hunt->number).entered;
    HISTORY_EXPECT(history, entered <= hunt->join_max);
}

static void join_some(struct history *history, const struct history_hunt *hunt)
{
    for (uint32_t i = 0; i < hunt->join_max; i++)
        join(history, hunt, any_range(history));
}

void history_exercise(struct history *history, const struct history_hunt *hunt)
{
    claim_everywhere(history, hunt, HISTORY_COIN);
    claim_everywhere(history, hunt, HISTORY_PRIZE);
    join_some(history, hunt);
    check_supply(history, hunt);
}

void history_check_decay(struct history *history, const struct history_hunt *hunt)
{
    int64_t first = 0;
    for (uint32_t range = 0; range < history->sim.settings.ranges && !hunt->paused; range++) {
        const struct result result = claim(history, hunt, range, ICE);
        const int64_t melts_at_ms = (int64_t)(hlc_us(result.hlc) / 1000) + result.points;
        first = range == 0 ? melts_at_ms : first;
        HISTORY_EXPECT(history, llabs(melts_at_ms - first) < EPOCH_MS);
    }
}

/* --- Timers ----------------------------------------------------------------------------------- */

static int64_t now_ms(const struct history *history)
{
    return (int64_t)((SIM_START_US + history->sim.now_us) / 1000);
}

static void await_reply(struct history *history, uint32_t range, const struct cluster_event *event)
{
    sim_event(&history->sim, leader_of(history, range), event);
    AWAIT(history, history->sim.answer_request_id == history->request_id);
    HISTORY_EXPECT(history, history->sim.answer.status == STATUS_OK);
}

static struct timer_result repair(struct history *history, const struct history_claim *claim,
                                  int64_t start_ms, int64_t finish_ms)
{
    const struct correction correction = {.kind = CORRECTION_TIME,
                                          .hunt = claim->hunt,
                                          .player = claim->player,
                                          .start_ms = start_ms,
                                          .finish_ms = finish_ms};
    await_reply(history, claim->range,
                &(struct cluster_event){
                    .kind = EVENT_CORRECT,
                    .correct = {.request_id = ++history->request_id, .correction = &correction}});
    HISTORY_EXPECT(history, history->sim.answer.corrected.status == STATUS_OK);
    return history->sim.answer.corrected.timer.times;
}

/* The player of the last claim gets a division and finishes, and their start is repaired. */
static void finish(struct history *history)
{
    struct sim *sim = &history->sim;
    struct history_claim *claim = &history->claims[history->claim_count - 1];
    const struct player_command command = {.kind = RECORD_DIVISION,
                                           .hunt = claim->hunt,
                                           .player = claim->player,
                                           .body = "sales",
                                           .bytes = 5};
    await_reply(history, claim->range,
                &(struct cluster_event){
                    .kind = EVENT_PLAYER_COMMAND,
                    .command = {.request_id = ++history->request_id, .what = &command}});
    const struct action action = {.kind = ACTION_CLAIM,
                                  .hunt = claim->hunt,
                                  .seq = 2,
                                  .player = claim->player,
                                  .x = 100 * HOME};
    sim_send(sim, leader_of(history, claim->range), ++history->request_id, &action, 1);
    AWAIT(history, sim_result(sim, history->request_id, 0) != NULL);
    HISTORY_EXPECT(history, sim_result(sim, history->request_id, 0)->outcome == OUTCOME_FOUND);
    claim->seconds = repair(history, claim, now_ms(history) - 60000, 0).elapsed_s;
    HISTORY_EXPECT(history, claim->seconds > 1);
}

bool history_has_time(const struct history *history, const struct history_claim *claim)
{
    const struct engine *engine = history_engine(history, claim->range);
    struct board_entry entry;
    return engine_board_entry(engine, claim->hunt, &claim->player, &entry) &&
           entry.hlc == claim->seconds &&
           strcmp(engine_division(engine, claim->hunt, &claim->player).text, "sales") == 0;
}

void history_check_pauses(struct history *history, const struct history_hunt *hunt)
{
    const struct past_pauses pauses =
        hunt_newest_active(system_state_hunt(system_of(history), hunt->number))->definition->pauses;
    const uint32_t kept = hunt->resumes < TIMER_PAUSES_MAX ? hunt->resumes : TIMER_PAUSES_MAX;
    HISTORY_EXPECT(history, pauses.count == (hunt->timed ? kept : 0));
    int64_t paused_ms = 0;
    for (uint32_t i = 0; i < pauses.count; i++)
        paused_ms += pauses.list[i].to_ms - pauses.list[i].from_ms;
    for (uint32_t range = 0; range < history->sim.settings.ranges && hunt->timed && !hunt->paused;
         range++) {
        (void)claim(history, hunt, range, HISTORY_COIN);
        const struct timer_result times =
            repair(history, &history->claims[history->claim_count - 1], 1, now_ms(history) - 1);
        HISTORY_EXPECT(history, times.paused_ms == paused_ms);
        history->surviving_pauses += pauses.count;
    }
}

/* --- The public ------------------------------------------------------------------------------- */

static void check_frozen_board(struct history *history, const struct history_hunt *hunt,
                               const struct global_hunt *shown)
{
    const uint64_t before = epoch_start((uint64_t)hunt->frozen_at_ms / EPOCH_MS, EPOCH_MS);
    for (uint32_t i = 0; shown != NULL && i < shown->entry_count; i++)
        HISTORY_EXPECT(history, shown->entries[i].entry.hlc < before);
    for (uint32_t i = 0; i < history->claim_count; i++) {
        const struct history_claim *claim = &history->claims[i];
        if (claim->serial == hunt->serial && claim->treasure == HISTORY_COIN && claim->hlc < before)
            HISTORY_EXPECT(history, shown != NULL && global_hunt_entry(shown, &claim->player));
    }
}

/* Returns false if the node has no such board. */
static bool check_frozen_on(struct history *history, const struct history_hunt *hunt,
                            const struct cluster *core)
{
    const struct hunt *known = system_state_hunt(cluster_system(core), hunt->number);
    uint64_t epoch;
    struct global_board *board =
        known != NULL ? cluster_public_board(core, known, sim_epoch(&history->sim), &epoch) : NULL;
    if (board == NULL)
        return false;
    HISTORY_EXPECT(history, epoch < (uint64_t)hunt->frozen_at_ms / EPOCH_MS);
    if (board->complete && epoch + 1 == (uint64_t)hunt->frozen_at_ms / EPOCH_MS)
        check_frozen_board(history, hunt, global_board_hunt(board, hunt->number));
    global_board_release(board);
    return true;
}

void history_check_frozen(struct history *history)
{
    for (uint32_t id = 0; id < HISTORY_HUNTS; id++) {
        const struct history_hunt *hunt = &history->now.hunts[id];
        for (uint32_t node = 0; hunt->frozen_at_ms != 0 && node < history->sim.count; node++) {
            const struct cluster *core = history->sim.nodes[node].core;
            if (!history->sim.nodes[node].off && cluster_settings(core) != NULL)
                history->frozen_boards += check_frozen_on(history, hunt, core);
        }
    }
}

/* --- The organiser ---------------------------------------------------------------------------- */

void history_void(struct history *history, struct history_hunt *hunt,
                  const struct engine_award *award)
{
    struct history_claim *claim = history_claim_of(history, &award->player);
    HISTORY_EXPECT(history, claim != NULL);
    const struct correction correction = {
        .kind = CORRECTION_VOID, .hunt = hunt->number, .player = award->player, .seq = award->seq};
    const struct cluster_event event = {
        .kind = EVENT_CORRECT,
        .correct = {.request_id = ++history->request_id, .correction = &correction}};
    claim->voided = true;
    history->voided_ranks[hunt->serial][award->rank] = true;
    sim_event(&history->sim, leader_of(history, claim->range), &event);
    AWAIT(history, history->sim.answer_request_id == history->request_id);
    HISTORY_EXPECT(history, history->sim.answer.status == STATUS_OK);
    hunt->excess -= hunt->excess > 0;
}

/* A new player finds the coin, and is given the prize if a unit is free. */
static void give(struct history *history, const struct history_hunt *hunt)
{
    const uint32_t range = any_range(history);
    const struct correction gift = {.kind = CORRECTION_GRANT,
                                    .hunt = hunt->number,
                                    .player = claim(history, hunt, range, HISTORY_COIN).player,
                                    .key = {"prize"},
                                    .award = true};
    const bool is_free =
        engine_left(history_engine(history, range), hunt->number, HISTORY_PRIZE) > 0;
    await_reply(history, range,
                &(struct cluster_event){
                    .kind = EVENT_CORRECT,
                    .correct = {.request_id = ++history->request_id, .correction = &gift}});
    HISTORY_EXPECT(history, history->sim.answer.corrected.refusal ==
                                (is_free ? GRANT_ALLOWED : GRANT_SOLD_OUT));
    history->claims[history->claim_count - 1].given = is_free;
    history->prize_claims[hunt->serial] += is_free;
}

static void void_any(struct history *history, struct history_hunt *hunt)
{
    struct engine_award winners[HISTORY_AWARDS_MAX];
    const uint32_t count = history_winners(history, hunt, winners);
    if (count > 0) {
        history_void(history, hunt, &winners[rng_below(&history->rng, count)]);
        history_settle(history);
    }
    if (history->gives && (hunt->timed || hunt->join_max > 0) && !hunt->paused &&
        rng_chance(&history->rng, 1, 2))
        give(history, hunt);
    race(history, hunt);
}

static void send_definition(struct history *history, const char *id,
                            const struct history_hunt *hunt)
{
    char third[32];
    (void)snprintf(third, sizeof third, "t%" PRIu64, history->request_id);
    char ice[32];
    (void)snprintf(ice, sizeof ice, "ice%u", (unsigned)(hunt->version / 3));
    const char *const names[] = {
        [HISTORY_PRIZE] = "prize", [HISTORY_COIN] = "coin", third, [ICE] = ice, [HOME] = "home"};
    struct definition *definition = definition_new(hunt->timed ? HOME + 1 : ICE + 1);
    CHECK(definition != NULL);
    CHECK(name_set(&definition->hunt, id, strlen(id)) == STATUS_OK);
    for (int32_t i = 0; i < definition->treasure_count; i++) {
        struct treasure *treasure = &definition->treasures[i];
        CHECK(name_set(&treasure->id, names[i], strlen(names[i])) == STATUS_OK);
        treasure->x = 100 * i;
        treasure->radius = 10;
        treasure->points = 10;
    }
    definition->treasures[HISTORY_PRIZE].supply = hunt->supply;
    definition->treasures[ICE].points = POINTS_MAX;
    definition->treasures[ICE].decay_per_ms = EPOCH_MS;
    definition->treasures[ICE].decay_points = EPOCH_MS;
    definition->has_frozen_at = hunt->frozen_at_ms != 0;
    definition->frozen_at_ms = hunt->frozen_at_ms;
    definition->join.max = hunt->join_max;
    if (hunt->timed)
        definition->timer.finish = definition->treasures[HOME].id;
    if (hunt->join_max > 0 || hunt->timed)
        CHECK(code_set(&definition->join.code, "OPEN", 4) == STATUS_OK);
    sim_define(&history->sim, leader_of(history, GROUP_SYSTEM), ++history->request_id, definition);
    definition_free(definition);
}

static void send_order(struct history *history, struct hunt_command order)
{
    order.request_id = ++history->request_id;
    sim_event(&history->sim, leader_of(history, GROUP_SYSTEM),
              &(struct cluster_event){.kind = EVENT_HUNT, .hunt_command = order});
}

static void await_answer(struct history *history)
{
    const struct sim_defined *answer = &history->sim.defined;
    AWAIT(history, answer->request_id == history->request_id);
    HISTORY_EXPECT(history, answer->status == STATUS_OK && answer->missing_count == 0);
}

/* Waits until the version is active, and returns its number. */
static uint32_t await_version(struct history *history)
{
    await_answer(history);
    AWAIT(history, sim_epoch(&history->sim) >= history->sim.defined.active_from_epoch);
    return history->sim.defined.version;
}

/* A freeze begins at once, and so has always passed when a later pause begins. */
static void freeze_or_reveal(struct history *history, struct history_hunt *hunt)
{
    if (hunt->frozen_at_ms == 0 && !hunt->paused && rng_chance(&history->freezes, 1, 2))
        hunt->frozen_at_ms = (int64_t)((SIM_START_US + history->sim.now_us) / 1000);
    else if (rng_chance(&history->freezes, 1, 6))
        hunt->frozen_at_ms = 0;
}

static void upload(struct history *history, uint32_t id)
{
    struct history_hunt *hunt = &history->now.hunts[id];
    if (hunt->serial == 0) {
        *hunt = (struct history_hunt){.serial = ++history->serials};
        hunt->supply = (uint32_t)rng_between(&history->rng, 1, 2);
        hunt->join_max = rng_chance(&history->rng, 1, 2) ? 5 : 0;
        hunt->timed = rng_chance(&history->timers, 3, 4);
    }
    if (hunt->version != 0 || rng_chance(&history->freezes, 1, 2))
        freeze_or_reveal(history, hunt);
    send_definition(history, ids[id], hunt);
    hunt->version = await_version(history);
    hunt->number = history_find(history, id)->number;
}

static void pause_or_resume(struct history *history, struct history_hunt *hunt)
{
    send_order(history, (struct hunt_command){.kind = hunt->paused ? HUNT_RESUME : HUNT_PAUSE,
                                              .hunt = hunt->number,
                                              .extends = rng_chance(&history->rng, 1, 2)});
    if (hunt->paused)
        hunt->version = await_version(history);
    else
        await_answer(history);
    hunt->resumes += hunt->paused;
    hunt->paused = !hunt->paused;
}

static void delete_hunt(struct history *history, struct history_hunt *hunt)
{
    send_order(history, (struct hunt_command){.kind = HUNT_DELETE, .hunt = hunt->number});
    (void)await_version(history);
    /* The answer means only that the system group has decided. After other versions, the step's
     * claims wait for the ranges to log the decision. */
    for (uint32_t range = 0; range < history->sim.settings.ranges; range++)
        AWAIT(history, range_state_hunt_ended(state_of(history, range), hunt->number));
    /* Once all numbers have been used, the next hunt needs a freed one. */
    if (rng_chance(&history->rng, 1, 3) || system_state_hunts(system_of(history)) == HUNTS_MAX)
        AWAIT(history, system_state_hunt(system_of(history), hunt->number)->freed);
    *hunt = (struct history_hunt){0};
}

static bool is_on_a_disk(const struct sim *sim, const struct player_id *player)
{
    for (uint32_t node = 0; node < sim->count; node++) {
        if (!sim->nodes[node].off && disk_holds(&sim->nodes[node].disk, player, sizeof *player))
            return true;
    }
    return false;
}

void history_check_erasure(struct history *history, struct history_hunt *hunt)
{
    history->sim.snapshot_bytes = UINT32_MAX; /* so that only a purge takes a snapshot */
    for (uint32_t node = 0; node < history->sim.count; node++)
        sim_restart(&history->sim, node);
    sim_settle(&history->sim);
    if (!hunt->paused && rng_chance(&history->rng, 2, 3))
        pause_or_resume(history, hunt);
    const uint32_t range = any_range(history), claims = history->claim_count;
    const struct player_id other = new_player(history, range);
    struct player_command command = {.kind = RECORD_ERASE,
                                     .hunt = hunt->number,
                                     .player = claim(history, hunt, range, HISTORY_COIN).player,
                                     .bytes = sizeof other};
    history->claim_count = claims;
    memcpy(command.body, &other, sizeof other);
    history_run(history, SPREAD_MS);
    HISTORY_EXPECT(history, is_on_a_disk(&history->sim, &command.player));
    sim_event(&history->sim, leader_of(history, range),
              &(struct cluster_event){
                  .kind = EVENT_PLAYER_COMMAND,
                  .command = {.request_id = ++history->request_id, .what = &command}});
    for (uint32_t ms = 0; is_on_a_disk(&history->sim, &command.player); ms += EPOCH_MS) {
        HISTORY_EXPECT(history, ms < PURGE_MS);
        history_run(history, EPOCH_MS);
    }
}

enum change { RACE, VOID, JOIN, PAUSE, DELETE, UPLOAD, BURST, CHANGES };

/* Percentages. Each seed has one theme, because a bug usually takes several related changes to
 * trigger. */
enum { MIXED, PRIZES, PAUSES, LIFETIMES, THEMES };
static const uint8_t shares[THEMES][CHANGES] = {
    [MIXED] = {[RACE] = 15,
               [VOID] = 20,
               [JOIN] = 15,
               [PAUSE] = 15,
               [DELETE] = 10,
               [UPLOAD] = 20,
               [BURST] = 5},
    [PRIZES] = {[RACE] = 10, [VOID] = 80, [UPLOAD] = 10},
    [PAUSES] = {[PAUSE] = 55, [DELETE] = 20, [UPLOAD] = 25},
    [LIFETIMES] = {[VOID] = 45, [PAUSE] = 10, [DELETE] = 35, [UPLOAD] = 10},
};

static enum change draw_change(struct history *history)
{
    const uint8_t *share = shares[history->seed % THEMES];
    uint64_t dice = rng_below(&history->rng, 100);
    uint32_t change = 0;
    for (; change + 1 < CHANGES && dice >= share[change]; change++)
        dice -= share[change];
    return (enum change)change;
}

static void change(struct history *history, uint32_t id)
{
    struct history_hunt *hunt = &history->now.hunts[id];
    const enum change change = draw_change(history);
    if (change == RACE)
        race(history, hunt);
    else if (change == VOID)
        void_any(history, hunt);
    else if (change == JOIN)
        join_some(history, hunt);
    else if (change == PAUSE)
        pause_or_resume(history, hunt);
    else if (change == DELETE)
        delete_hunt(history, hunt);
    else
        upload(history, id);
    if (change == BURST) {
        history->bursts = HUNT_VERSIONS_KEPT;
        history->burst_hunt = id;
    }
}

void history_step(struct history *history)
{
    CHECK(history->step < HISTORY_STEPS_MAX);
    /* Most steps concern one hunt, so that its history is long. */
    uint32_t id =
        rng_chance(&history->rng, 1, 2) ? 0 : (uint32_t)rng_below(&history->rng, HISTORY_HUNTS);
    history->before[history->step] = history->now;
    if (history->bursts > 0) {
        history->bursts--;
        id = history->burst_hunt;
        upload(history, id);
    } else if (history->now.hunts[id].serial == 0) {
        upload(history, id);
    } else {
        change(history, id);
    }
    if (history->now.hunts[id].serial != 0)
        claim_everywhere(history, &history->now.hunts[id], HISTORY_COIN);
    if (history->now.hunts[id].timed && !history->now.hunts[id].paused)
        finish(history);
    history_run(history, SPREAD_MS);
    history_check_frozen(history);
    HISTORY_EXPECT(history, history->sim.error_count == 0);
    history->before[++history->step] = history->now;
}

/* --- Setup ------------------------------------------------------------------------------------ */

/* Creates and deletes enough hunts that every later one reuses a number. */
static void use_all_numbers(struct history *history)
{
    for (uint16_t first = 0; first < HUNTS_MAX; first += 16) {
        const uint32_t answers = history->sim.defined_count;
        for (uint32_t i = 0; i < 16; i++) {
            char id[16];
            (void)snprintf(id, sizeof id, "old-%u", (unsigned)(first + i));
            send_definition(history, id, &(struct history_hunt){0});
        }
        AWAIT(history, history->sim.defined_count == answers + 16);
        for (uint16_t i = 0; i < 16; i++)
            send_order(history,
                       (struct hunt_command){.kind = HUNT_DELETE, .hunt = (uint16_t)(first + i)});
        AWAIT(history, history->sim.defined_count == answers + 32);
    }
    AWAIT(history, system_state_hunt(system_of(history), HUNTS_MAX - 1)->freed);
}

struct history *history_new(uint64_t seed)
{
    struct history *history = calloc(1, sizeof *history);
    CHECK(history != NULL);
    struct sim *sim = &history->sim;
    struct rng *rng = &history->rng;
    history->seed = seed;
    rng_init(rng, seed);
    rng_init(&history->freezes, ~seed);
    rng_init(&history->timers, seed + UINT64_C(0x9e3779b97f4a7c15));
    const uint32_t nodes = (uint32_t)rng_between(rng, 4, 5);
    sim_init_empty(sim, nodes, (uint32_t)rng_between(rng, 3, 5), EPOCH_MS);
    sim->settings.founding_replicas = REPLICAS;
    sim->settings.players_max = HISTORY_CLAIMS_MAX;
    sim->settings.replace_after_ms = 3600 * 1000;
    sim->snapshot_bytes = rng_chance(rng, 1, 2) ? 8000 : 0;
    const uint32_t level =
        rng_chance(rng, 1, 4) ? (uint32_t)rng_between(rng, LEVEL_SERVED_MIN, LEVEL_NEWEST) : 0;
    for (uint32_t node = 0; node < nodes; node++)
        sim->nodes[node].knows = level;
    sim_found(sim, 1);
    sim_settle(sim);
    if (rng_chance(rng, seed % THEMES == LIFETIMES ? 6 : 1, 10))
        use_all_numbers(history);
    history_grow(history, 0);
    return history;
}

void history_free(struct history *history)
{
    sim_fini(&history->sim);
    free(history);
}
