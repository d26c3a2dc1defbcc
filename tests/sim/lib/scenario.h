/* tests/sim/lib/scenario.h -- The one simulated cluster of a test program (play.h), with
 * shorthands for its nodes. */
#ifndef CAIRN_TESTS_SIM_LIB_SCENARIO_H
#define CAIRN_TESTS_SIM_LIB_SCENARIO_H

#include "cluster/epochs/global_board.h"
#include "tests/sim/lib/play.h"
#include "tests/sim/lib/recover_disks.h"

static struct play play;
static struct sim *const sim = &play.sim;

/* A teardown function. */
static inline int scenario_end(void **state)
{
    (void)state;
    sim_fini(sim);
    return 0;
}

static inline struct cluster *core(uint32_t node)
{
    return sim->nodes[node].core;
}

static inline const struct system_state *system_of(uint32_t node)
{
    return cluster_system(core(node));
}

/* Returns true if all running nodes have the system state of the group's leader. */
static inline bool system_states_agree(void)
{
    const uint32_t leader = sim_leader(sim, GROUP_SYSTEM);
    bool agree = leader != SIM_NO_NODE;
    for (uint32_t node = 0; agree && node < sim->count; node++)
        agree = sim->nodes[node].off ||
                system_state_digest(system_of(node)) == system_state_digest(system_of(leader));
    return agree;
}

static inline bool has_complete_board(uint32_t node, uint64_t epoch)
{
    struct global_board *board = cluster_board(core(node), epoch);
    const bool complete = board != NULL && board->complete;
    if (board != NULL)
        global_board_release(board);
    return complete;
}

/* Founds a cluster on three nodes of an empty simulation, and has the others join. */
static inline void found_three_and_join(void)
{
    sim_found(sim, 3);
    sim_settle(sim);
    for (uint32_t node = 3; node < sim->count; node++)
        sim_join(sim, node, 0);
    sim_run(sim, 5000);
}

/* Recovers the cluster `from` as `to`, from the disk of one node that is off, and starts it. */
static inline void recover_alone(uint32_t node, uint64_t from, uint64_t to)
{
    const struct recover_disk left = {
        .disk = &sim->nodes[node].disk, .cluster = from, .node = sim->members[node].id};
    const struct recovery_config config = {
        .cluster = to, .self = sim->members[node], .index_secret = 5};
    struct disk disk;
    disk_init(&disk);
    assert_int_equal(recover_disks(&left, 1, &config, &disk), RECOVERY_POSSIBLE);
    sim_put_back(sim, node, &disk);
    disk_fini(&disk);
    sim_restart(sim, node);
    sim_settle(sim);
}

#endif
