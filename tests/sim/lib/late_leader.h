/* tests/sim/lib/late_leader.h -- Test fixture: a cluster (scenario.h) whose hunt changes while one
 * node, which leads ranges, hears nothing from the system group. */
#ifndef CAIRN_TESTS_SIM_LIB_LATE_LEADER_H
#define CAIRN_TESTS_SIM_LIB_LATE_LEADER_H

#include "cluster/step/state.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS 1000
#define RANGES   6

/* The node that hears nothing from the system group, a range that it leads, and one that it does
 * not. */
static uint32_t late_node, late_range, prompt_range;

static inline const struct hunt *system_hunt(uint16_t number)
{
    return system_state_hunt(core(sim_leader(sim, GROUP_SYSTEM))->system, number);
}

static inline struct range_state *leading(uint32_t range)
{
    return cluster_range_state(core(sim_leader(sim, range)), range);
}

/* Frees the definition. */
static inline void start_publishing(struct definition *hunt, bool allow_missing)
{
    const struct cluster_event event = {.kind = EVENT_DEFINE,
                                        .define = {.request_id = ++play.request_id,
                                                   .definition = hunt,
                                                   .allow_missing = allow_missing}};
    sim_event(sim, sim_leader(sim, GROUP_SYSTEM), &event);
    definition_free(hunt);
}

static inline const struct sim_defined *await_reply(uint32_t count_before)
{
    for (uint32_t ms = 0; sim->defined_count == count_before; ms++) {
        assert_true(ms <= ROLLOUT_ANSWER_MS + 100);
        sim_run(sim, 1);
    }
    return &sim->defined;
}

static inline const struct sim_defined *publish(struct definition *hunt, bool allow_missing)
{
    const uint32_t before = sim->defined_count;
    start_publishing(hunt, allow_missing);
    return await_reply(before);
}

static inline const struct sim_defined *command(enum hunt_command_kind kind, bool extends)
{
    return play_ordered(&play, &(struct hunt_command){.kind = kind, .extends = extends});
}

/* Runs to just after the start of the newest version's epoch. */
static inline void run_until_in_force(uint16_t hunt)
{
    sim_run(sim, 100);
    play_run_to_epoch(&play, hunt_newest_active(system_hunt(hunt))->active_from_epoch);
    sim_run(sim, 50);
}

static inline struct result claim_in(uint16_t hunt, uint32_t range, uint32_t player,
                                     uint16_t treasure)
{
    struct play_sent *sent = play_next_claim(&play, range, player, treasure);
    sent->action.hunt = hunt;
    (void)play_send(&play, sent);
    sim_run(sim, 30);
    return *play_answer(&play, sent);
}

static inline void cut_a_leader_off_from_the_system(void)
{
    late_range = prompt_range = RANGES;
    for (uint32_t range = 0; range < RANGES; range++)
        *(sim_leader(sim, range) != sim_leader(sim, GROUP_SYSTEM) ? &late_range : &prompt_range) =
            range;
    assert_true(late_range < RANGES && prompt_range < RANGES);
    late_node = sim_leader(sim, late_range);
    sim->nodes[late_node].drops_group = GROUP_SYSTEM;
    sim->fate = sim_lose_system_pulls;
}

static inline void let_the_leader_hear(void)
{
    sim->nodes[late_node].drops_group = SIM_NO_GROUP;
    sim->fate = NULL;
    sim_run(sim, 200);
}

static inline void begin_with(struct definition *hunt)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 3, RANGES, EPOCH_MS);
    sim->spread_after_ms = 100;
    sim_found(sim, 3);
    play_begin(&play, hunt);
    sim_run(sim, 3 * EPOCH_MS);
}

#endif
