/* tests/sim/lib/play.h -- Test fixture: a small hunt on the simulation, with helpers to send claims
 * and to check winners and scores. */
#ifndef CAIRN_TESTS_SIM_LIB_PLAY_H
#define CAIRN_TESTS_SIM_LIB_PLAY_H

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/ranges/range_state.h"
#include "tests/lib/engine_checks.h"
#include "tests/lib/sample_records.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/sim.h"

#define PLAY_HUNT       0 /* the first hunt that is defined */
#define PLAY_RANGES_MAX 8
#define PLAY_EACH       60 /* players per range */
#define PLAY_SENT_MAX   8192
#define PLAY_OWN_MAX    20    /* unlimited treasures */
#define PLAY_GROWN_MS   30000 /* bound for joins and moves of replicas */

/* Treasure i is at (100 i, 0). */
enum {
    PLAY_RARE, /* limited */
    PLAY_BELL, /* limited */
    PLAY_GATE, /* requires two received reactions */
    PLAY_OWN,  /* the first of PLAY_OWN_MAX unlimited ones */
    PLAY_TREASURES = PLAY_OWN + PLAY_OWN_MAX,
};

#define PLAY_RARE_POINTS 100
#define PLAY_BELL_POINTS 30
#define PLAY_GATE_POINTS 7
#define PLAY_OWN_POINTS  10

static const struct emoji PLAY_FIRE = {.length = 4, .text = "\xf0\x9f\x94\xa5"};
static const struct emoji PLAY_CLAP = {.length = 4, .text = "\xf0\x9f\x91\x8f"};

/* A sent action, and where to find its result. */
struct play_sent {
    uint64_t request_id;
    uint32_t index;
    uint32_t range, number; /* of the player */
    uint16_t treasure;
    struct action action;
};

struct play {
    struct sim sim;
    struct player_id players[PLAY_RANGES_MAX][PLAY_EACH];
    uint32_t seqs[PLAY_RANGES_MAX][PLAY_EACH];
    uint64_t request_id;
    struct play_sent sent[PLAY_SENT_MAX];
    uint32_t sent_count;
};

/* Finds player ids that hash to each range, by trial. */
static inline void play_find_players(struct play *play)
{
    const uint32_t ranges = play->sim.settings.ranges;
    uint32_t found[PLAY_RANGES_MAX] = {0};
    uint32_t missing = ranges * PLAY_EACH;
    for (uint32_t i = 0; missing > 0; i++) {
        struct player_id player = {.bytes = {0xc1, 0x57}};
        player.bytes[8] = (uint8_t)(i >> 16);
        player.bytes[9] = (uint8_t)(i >> 8);
        player.bytes[10] = (uint8_t)i;
        const uint32_t range = hash_range(hash_player(&player), ranges);
        if (found[range] == PLAY_EACH)
            continue;
        play->players[range][found[range]++] = player;
        missing--;
    }
}

/* Returns the hunt with this supply of PLAY_RARE, and two of PLAY_BELL. */
static inline struct definition *play_hunt(uint32_t supply)
{
    struct definition *definition = sample_hunt(PLAY_TREASURES, PLAY_OWN_POINTS);
    definition->emoji_count = 2;
    definition->emoji[0] = PLAY_FIRE;
    definition->emoji[1] = PLAY_CLAP;
    definition->treasures[PLAY_RARE].points = PLAY_RARE_POINTS;
    definition->treasures[PLAY_RARE].supply = supply;
    definition->treasures[PLAY_BELL].points = PLAY_BELL_POINTS;
    definition->treasures[PLAY_BELL].supply = 2;
    definition->treasures[PLAY_GATE].points = PLAY_GATE_POINTS;
    definition->treasures[PLAY_GATE].unlock_reactions = 2;
    return definition;
}

/* Uploads and frees the definition, and waits for the reply, which must be OK. */
static inline void play_define(struct play *play, struct definition *definition)
{
    const uint32_t leader = sim_leader(&play->sim, GROUP_SYSTEM);
    assert_true(leader != SIM_NO_NODE);
    const uint32_t before = play->sim.defined_count;
    sim_define(&play->sim, leader, ++play->request_id, definition);
    definition_free(definition);
    SIM_AWAIT(&play->sim, play->sim.defined_count != before, 12000);
    assert_int_equal(play->sim.defined.status, STATUS_OK);
}

/* Sends a hunt command and waits for the reply. */
static inline const struct sim_defined *play_ordered(struct play *play,
                                                     const struct hunt_command *order)
{
    const uint32_t leader = sim_leader(&play->sim, GROUP_SYSTEM);
    const uint32_t before = play->sim.defined_count;
    struct cluster_event event = {.kind = EVENT_HUNT, .hunt_command = *order};
    event.hunt_command.request_id = ++play->request_id;
    assert_true(leader != SIM_NO_NODE);
    sim_event(&play->sim, leader, &event);
    SIM_AWAIT(&play->sim, play->sim.defined_count != before, 12000);
    return &play->sim.defined;
}

static inline void play_run_to_epoch(struct play *play, uint64_t epoch)
{
    while (sim_epoch(&play->sim) < epoch)
        sim_run(&play->sim, 1);
}

/* Runs until `ms` before the end of the current epoch. Returns at once if that time has passed. */
static inline void play_run_before_end(struct play *play, uint32_t ms)
{
    const uint64_t length_us = UINT64_C(1000) * play->sim.settings.epoch_ms;
    while ((SIM_START_US + play->sim.now_us) % length_us + UINT64_C(1000) * ms < length_us)
        sim_run(&play->sim, 1);
}

/* Runs a newly founded cluster to the start of an epoch in which the definition is active. Frees
 * the definition. */
static inline void play_begin(struct play *play, struct definition *definition)
{
    assert_true(play->sim.settings.ranges <= PLAY_RANGES_MAX);
    play->sent_count = 0;
    play->request_id = 0;
    memset(play->seqs, 0, sizeof play->seqs);
    play_find_players(play);
    sim_settle(&play->sim);
    play_define(play, definition);
    play_run_to_epoch(play, play->sim.defined.active_from_epoch);
    sim_run(&play->sim, 20);
}

static inline void play_init_with(struct play *play, uint32_t nodes, uint32_t ranges,
                                  uint32_t epoch_ms, struct definition *definition)
{
    sim_init(&play->sim, nodes, ranges, epoch_ms);
    play_begin(play, definition);
}

static inline void play_init(struct play *play, uint32_t nodes, uint32_t ranges, uint32_t epoch_ms,
                             uint32_t supply)
{
    play_init_with(play, nodes, ranges, epoch_ms, play_hunt(supply));
}

static inline void play_fini(struct play *play)
{
    sim_fini(&play->sim);
}

/* Returns true if every range has a leader and three voters. */
static inline bool play_grown(const struct play *play)
{
    for (uint32_t range = 0; range < play->sim.settings.ranges; range++) {
        const uint32_t leader = sim_leader(&play->sim, range);
        if (leader == SIM_NO_NODE || cluster_voters(play->sim.nodes[leader].core, range) != 3)
            return false;
    }
    return true;
}

/* Grows a cluster that node 0 founded alone to this many nodes. */
static inline void play_grow(struct play *play, uint32_t nodes)
{
    for (uint32_t node = 1; node < nodes; node++)
        sim_join(&play->sim, node, 0);
    SIM_POLL(&play->sim, play_grown(play), PLAY_GROWN_MS, 10);
}

/* Returns the engine of a range on a node. */
static inline struct engine *play_engine(const struct play *play, uint32_t node, uint32_t range)
{
    struct range_state *state = cluster_range_state(play->sim.nodes[node].core, range);
    assert_non_null(state);
    return range_state_engine(state);
}

/* Returns the engine of a range's leader. */
static inline struct engine *play_leading(const struct play *play, uint32_t range)
{
    const uint32_t leader = sim_leader(&play->sim, range);
    assert_true(leader != SIM_NO_NODE);
    return play_engine(play, leader, range);
}

/* ---- Sending actions. */

static inline struct play_sent *play_next(struct play *play, uint32_t range, uint32_t number)
{
    assert_true(play->sent_count < PLAY_SENT_MAX);
    struct play_sent *sent = &play->sent[play->sent_count++];
    *sent = (struct play_sent){.range = range, .number = number, .treasure = TREASURE_NONE};
    sent->action = (struct action){
        .hunt = PLAY_HUNT,
        .seq = ++play->seqs[range][number],
        .player = play->players[range][number],
        .time_ms = (int64_t)(SIM_START_US / 1000),
    };
    return sent;
}

static inline struct play_sent *play_next_claim(struct play *play, uint32_t range, uint32_t number,
                                                uint16_t treasure)
{
    struct play_sent *sent = play_next(play, range, number);
    sent->treasure = treasure;
    sent->action.kind = ACTION_CLAIM;
    sent->action.x = 100 * treasure;
    return sent;
}

static inline const struct play_sent *play_send(struct play *play, struct play_sent *sent)
{
    const uint32_t leader = sim_leader(&play->sim, sent->range);
    assert_true(leader != SIM_NO_NODE);
    sent->request_id = ++play->request_id;
    sim_send(&play->sim, leader, sent->request_id, &sent->action, 1);
    return sent;
}

static inline const struct play_sent *play_claim(struct play *play, uint32_t range, uint32_t number,
                                                 uint16_t treasure)
{
    return play_send(play, play_next_claim(play, range, number, treasure));
}

static inline const struct play_sent *play_react(struct play *play, uint32_t range, uint32_t number,
                                                 const struct player_id *to,
                                                 const struct emoji *emoji)
{
    struct play_sent *sent = play_next(play, range, number);
    sent->action.kind = ACTION_REACTION;
    sent->action.to = *to;
    sent->action.emoji = *emoji;
    return play_send(play, sent);
}

/* Sends a player command to a node. The reply goes to sim.answer. */
static inline void play_submit_player_command(struct play *play, uint32_t node,
                                              const struct player_command *command)
{
    const struct cluster_event event = {
        .kind = EVENT_PLAYER_COMMAND,
        .command = {.request_id = ++play->request_id, .what = command}};
    sim_event(&play->sim, node, &event);
}

static inline struct player_command play_naming(const struct player_id *player, const char *name)
{
    struct player_command command = {
        .kind = RECORD_NAME, .hunt = PLAY_HUNT, .player = *player, .bytes = (uint32_t)strlen(name)};
    memcpy(command.body, name, command.bytes);
    return command;
}

static inline struct player_command play_erasure(const struct player_id *player,
                                                 const struct player_id *other)
{
    struct player_command command = {
        .kind = RECORD_ERASE, .hunt = PLAY_HUNT, .player = *player, .bytes = sizeof other->bytes};
    memcpy(command.body, other->bytes, command.bytes);
    return command;
}

/* Sends claims for players `first` and up of all ranges at once, in one request to each leader. */
static inline void play_claim_everywhere(struct play *play, uint32_t first, uint32_t count,
                                         uint16_t treasure)
{
    for (uint32_t node = 0; node < play->sim.count; node++) {
        const uint64_t request_id = ++play->request_id;
        struct action *actions = calloc(PLAY_RANGES_MAX * PLAY_EACH, sizeof *actions);
        assert_non_null(actions);
        uint32_t action_count = 0;
        for (uint32_t i = 0; i < count * play->sim.settings.ranges; i++) {
            const uint32_t range = i % play->sim.settings.ranges;
            if (sim_leader(&play->sim, range) != node)
                continue;
            const uint32_t number = first + i / play->sim.settings.ranges;
            struct play_sent *sent = play_next_claim(play, range, number, treasure);
            sent->request_id = request_id;
            sent->index = action_count;
            actions[action_count++] = sent->action;
        }
        if (action_count > 0)
            sim_send(&play->sim, node, request_id, actions, action_count);
        free(actions);
    }
}

/* ---- Reading results. */

/* Returns the action's result, which must have arrived. */
static inline const struct result *play_answer(const struct play *play,
                                               const struct play_sent *sent)
{
    const struct result *result = sim_result(&play->sim, sent->request_id, sent->index);
    assert_non_null(result);
    return result;
}

/* Sends a claim, waits briefly and returns the result. */
static inline struct result play_now(struct play *play, uint32_t range, uint32_t number,
                                     uint16_t treasure)
{
    const struct play_sent *sent = play_claim(play, range, number, treasure);
    sim_run(&play->sim, 50);
    return *play_answer(play, sent);
}

/* Returns the current receipt. */
static inline struct result play_receipt(const struct play *play, const struct play_sent *sent)
{
    struct result result;
    assert_int_equal(engine_receipt(play_leading(play, sent->range), PLAY_HUNT,
                                    &sent->action.player, sent->action.seq, &result),
                     STATUS_OK);
    return result;
}

static inline const struct player_page *play_page(const struct play *play, uint32_t range,
                                                  uint32_t number)
{
    static struct player_page page;
    const uint32_t leader = sim_leader(&play->sim, range);
    assert_true(leader != SIM_NO_NODE);
    const struct moment moment = {
        .hlc = hlc_from_us(SIM_START_US + play->sim.now_us),
        .level = range_state_level(cluster_range_state(play->sim.nodes[leader].core, range)),
    };
    engine_player(play_engine(play, leader, range), PLAY_HUNT, &play->players[range][number],
                  &moment, &page);
    return &page;
}

/* Returns true if every range has settled through the epoch on every running node. */
static inline bool play_settles(const struct play *play, uint64_t epoch)
{
    for (uint32_t node = 0; node < play->sim.count; node++) {
        for (uint32_t i = 0; !play->sim.nodes[node].off && i < play->sim.settings.ranges; i++) {
            const struct range_state *state = cluster_range_state(play->sim.nodes[node].core, i);
            if (state == NULL || range_state_settle_next(state) <= epoch)
                return false;
        }
    }
    return true;
}

static inline void play_settle(struct play *play, uint64_t epoch)
{
    const uint32_t most = 20000 + 2 * play->sim.settings.epoch_ms;
    SIM_AWAIT(&play->sim, play_settles(play, epoch), most);
}

static inline bool play_level(const struct play *play)
{
    for (uint32_t node = 1; node < play->sim.count; node++) {
        for (uint32_t i = 0; i < play->sim.settings.ranges; i++) {
            if (cluster_applied(play->sim.nodes[node].core, i) !=
                cluster_applied(play->sim.nodes[0].core, i))
                return false;
        }
    }
    return true;
}

/* Runs until all nodes have applied the same logs, and compares their states. All must be
 * running. */
static inline void play_assert_replicas_agree(struct play *play)
{
    SIM_AWAIT(&play->sim, play_level(play), 5000);
    for (uint32_t node = 1; node < play->sim.count; node++) {
        for (uint32_t i = 0; i < play->sim.settings.ranges; i++) {
            assert_true(range_state_digest(cluster_range_state(play->sim.nodes[node].core, i)) ==
                        range_state_digest(cluster_range_state(play->sim.nodes[0].core, i)));
            assert_true(engine_digest(play_engine(play, node, i)) ==
                        engine_digest(play_engine(play, 0, i)));
        }
    }
}

/* ---- Winners and points. */

/* A claim that was judged pending. */
struct play_pending {
    const struct play_sent *sent;
    const struct result *result;
};

/* The documented order: hlc, then range. Within a range, log index and position follow the hlc. */
static inline int play_order(const void *left, const void *right)
{
    const struct result *a = ((const struct play_pending *)left)->result;
    const struct result *b = ((const struct play_pending *)right)->result;
    if (a->hlc != b->hlc)
        return a->hlc < b->hlc ? -1 : 1;
    return (a->range > b->range) - (a->range < b->range);
}

/* Lists the claims on a treasure that were answered `pending`, in the documented order. The caller
 * frees the list. */
static inline uint32_t play_list_pending(const struct play *play, uint16_t treasure,
                                         struct play_pending **ret_list)
{
    struct play_pending *list = calloc(PLAY_SENT_MAX, sizeof *list);
    assert_non_null(list);
    uint32_t count = 0;
    for (uint32_t i = 0; i < play->sent_count; i++) {
        const struct play_sent *sent = &play->sent[i];
        const struct result *result = sim_result(&play->sim, sent->request_id, sent->index);
        if (sent->treasure == treasure && result != NULL && result->outcome == OUTCOME_PENDING)
            list[count++] = (struct play_pending){sent, result};
    }
    if (count > 0)
        qsort(list, count, sizeof *list, play_order);
    *ret_list = list;
    return count;
}

/* Finds the award of a rank in any range on one node. Returns false if it was not awarded. */
static inline bool play_award(const struct play *play, uint32_t node, uint16_t treasure,
                              uint32_t rank, struct engine_award *ret_award)
{
    for (uint32_t range = 0; range < play->sim.settings.ranges; range++) {
        const struct engine_award_position before = {treasure, rank - 1};
        struct engine_award award;
        const uint32_t count =
            engine_awards(play_engine(play, node, range), PLAY_HUNT, before, &award, 1);
        if (count == 1 && award.treasure == treasure && award.rank == rank) {
            *ret_award = award;
            return true;
        }
    }
    return false;
}

/* Counts a treasure's awards in all ranges on a node. */
static inline uint32_t play_awards(const struct play *play, uint32_t node, uint16_t treasure)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < play->sim.settings.ranges; range++) {
        struct engine_award list[PLAY_EACH * PLAY_TREASURES];
        const struct engine_award_position start = {0};
        const uint32_t all = engine_awards(play_engine(play, node, range), PLAY_HUNT, start, list,
                                           PLAY_EACH * PLAY_TREASURES);
        for (uint32_t i = 0; i < all; i++)
            count += list[i].treasure == treasure;
    }
    return count;
}

static inline void play_assert_award(const struct play *play, uint32_t rank,
                                     const struct play_pending *winner)
{
    const struct result *result = winner->result;
    for (uint32_t node = 0; node < play->sim.count; node++) {
        struct engine_award award = {0};
        assert_true(play_award(play, node, winner->sent->treasure, rank, &award));
        assert_true(player_id_equal(&award.player, &winner->sent->action.player));
        assert_int_equal(award.seq, winner->sent->action.seq);
        assert_true(award.hlc == result->hlc);
        assert_true(award.log_index == result->log_index);
        assert_true(award.epoch == result->epoch);
        assert_int_equal(award.uncertainty_us, 500);
    }
}

/* Asserts on every node that exactly the earliest pending claims on a treasure won, with ranks
 * from 1 up, and that all others lost. Returns the number of winners. The supply must never have
 * changed, and everything must be settled. */
static inline uint32_t play_assert_earliest_won(const struct play *play, uint16_t treasure,
                                                uint32_t supply)
{
    struct play_pending *list;
    const uint32_t count = play_list_pending(play, treasure, &list);
    const uint32_t won = count < supply ? count : supply;
    for (uint32_t i = 0; i < count; i++) {
        const struct result receipt = play_receipt(play, list[i].sent);
        assert_int_equal(receipt.outcome, i < won ? OUTCOME_WON : OUTCOME_LOST);
        assert_int_equal(receipt.points, i < won ? list[i].result->points : 0);
        assert_true(receipt.final);
        assert_true(receipt.final_epoch > list[i].result->epoch);
        if (i < won)
            play_assert_award(play, i + 1, &list[i]);
    }
    free(list);
    for (uint32_t node = 0; node < play->sim.count; node++) {
        assert_int_equal(play_awards(play, node, treasure), won);
        for (uint32_t range = 0; range < play->sim.settings.ranges; range++)
            assert_int_equal(engine_awarded(play_engine(play, node, range), PLAY_HUNT, treasure),
                             won);
    }
    return won;
}

/* Returns the sum of all players' scores on one node. */
static inline int64_t play_points(const struct play *play, uint32_t node)
{
    int64_t sum = 0;
    for (uint32_t range = 0; range < play->sim.settings.ranges; range++) {
        for (uint32_t i = 0; i < PLAY_EACH; i++) {
            struct board_entry entry;
            if (engine_board_entry(play_engine(play, node, range), PLAY_HUNT,
                                   &play->players[range][i], &entry))
                sum += entry.score;
        }
    }
    return sum;
}

static inline void play_assert_points(const struct play *play, int64_t points)
{
    for (uint32_t node = 0; node < play->sim.count; node++)
        assert_true(play_points(play, node) == points);
}

/* ---- Logs. */

/* Counts the records of this kind in a range's log on a node's disk, from `first` on. */
static inline uint32_t play_count_records(const struct play *play, uint32_t node, uint32_t range,
                                          uint64_t first, enum record_kind kind)
{
    const struct disk_group *group = disk_find(&play->sim.nodes[node].disk, range);
    assert_non_null(group);
    uint32_t count = 0;
    for (uint64_t i = first; i <= group->count; i++) {
        const struct log_entry *entry = &group->entries[i - 1];
        struct record record;
        count += entry->type == ENTRY_COMMAND &&
                 record_decode(&record, entry->data, entry->bytes) == STATUS_OK &&
                 record.kind == kind;
    }
    return count;
}

static inline uint64_t play_log_end(const struct play *play, uint32_t node, uint32_t range)
{
    const struct disk_group *group = disk_find(&play->sim.nodes[node].disk, range);
    assert_non_null(group);
    return group->count;
}

/* Tampers with the log on the disk of a node that is off. */
static inline void play_forge(struct play *play, uint32_t node, const struct effect *effect)
{
    struct disk *disk = &play->sim.nodes[node].disk;
    assert_true(play->sim.nodes[node].off);
    disk_add(disk, effect);
    assert_true(disk_submit(disk, 1, play->sim.now_us));
    assert_true(disk_sync(disk, play->sim.now_us) > 0);
}

static inline void play_forge_entry(struct play *play, uint32_t node, uint32_t range,
                                    const struct log_entry *entry)
{
    const struct effect effect = {
        .kind = EFFECT_APPEND,
        .group = range,
        .append = {.first = play_log_end(play, node, range) + 1, .entries = entry, .count = 1},
    };
    play_forge(play, node, &effect);
}

static inline void play_forge_record(struct play *play, uint32_t node, uint32_t range,
                                     const struct record *record)
{
    const struct disk_group *group = disk_find(&play->sim.nodes[node].disk, range);
    assert_non_null(group);
    const struct log_entry entry = sample_entry(record, group->entries[group->count - 1].term);
    play_forge_entry(play, node, range, &entry);
    sample_entry_free(&entry);
}

static inline void play_power_off(struct play *play)
{
    for (uint32_t node = 0; node < play->sim.count; node++)
        sim_off(&play->sim, node);
}

/* Starts all nodes and runs until every group has a leader. */
static inline void play_power_on(struct play *play)
{
    for (uint32_t node = 0; node < play->sim.count; node++)
        sim_restart(&play->sim, node);
    sim_settle(&play->sim);
}

#endif
