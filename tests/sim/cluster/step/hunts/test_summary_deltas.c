/* tests/sim/cluster/step/hunts/test_summary_deltas.c -- The cost of hunts that do not change, in
 * bytes sent, bytes encoded, merges and memory. After every epoch, each node's board must equal one
 * that is computed from the engines without any sharing. */
#include "cluster/epochs/summary_codec.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define NODES    5 /* three founders, one that joins at the start, and LATE */
#define LATE     4
#define RANGES   4
#define HUNTS    6
#define PLAYERS  200 /* of each hunt; a section takes about 1.3 kB */
#define EPOCH_MS 1000

#define UNCHANGED_BYTES_MAX 100 /* the summary of a range without changes */
#define SECTION_BYTES_MAX   2500

static uint32_t seq;

/* The exchange since the start of the last epoch. */
static struct traffic {
    uint64_t bytes;
    uint32_t summaries, deltas, parts, pulls, pulls_with_base;
} traffic;
static uint32_t loss_period, counted; /* every so many messages are lost; 0: none */

static enum sim_fate count(const struct message *message)
{
    if (message->kind == MESSAGE_SUMMARY) {
        traffic.summaries++;
        traffic.deltas += message->summary.data[0] == SUMMARY_DELTA;
        traffic.bytes += message->summary.bytes;
    } else if (message->kind == MESSAGE_SUMMARY_PART) {
        traffic.parts++;
        traffic.bytes += message->summary_part.bytes;
    } else if (message->kind == MESSAGE_PULL) {
        traffic.pulls++;
        traffic.pulls_with_base += message->pull.has_base;
    } else {
        return SIM_ARRIVES;
    }
    if (loss_period == 0)
        return SIM_ARRIVES;
    return ++counted % loss_period == 0 ? SIM_LOST : counted % 2 == 0 ? SIM_TWICE : SIM_LATE;
}

static bool runs(uint32_t node)
{
    return !sim->nodes[node].off && !sim->nodes[node].drops_incoming;
}

/* --- Playing ---------------------------------------------------------------------------------- */

static struct definition *hunt_named(uint16_t hunt)
{
    struct definition *definition = play_hunt(2);
    char id[16];
    const int length = snprintf(id, sizeof id, "hunt-%u", hunt);
    assert_int_equal(name_set(&definition->hunt, id, (size_t)length), STATUS_OK);
    return definition;
}

static void publish(struct definition *definition)
{
    play_define(&play, definition);
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    sim_run(sim, 300);
}

static struct player_id player_of(uint32_t number)
{
    return (struct player_id){.bytes = {9, (uint8_t)number, (uint8_t)(number >> 8)}};
}

static void ignore(const struct reply *reply)
{
    (void)reply;
}

/* Players `first` and up claim a treasure. */
static void claim(uint16_t hunt, uint32_t first, uint32_t players, uint16_t treasure)
{
    struct action *actions = calloc(players, sizeof *actions);
    assert_non_null(actions);
    seq++;
    for (uint32_t i = 0; i < players; i++)
        actions[i] = (struct action){.kind = ACTION_CLAIM,
                                     .hunt = hunt,
                                     .seq = seq,
                                     .player = player_of(first + i),
                                     .time_ms = (int64_t)(SIM_START_US / 1000),
                                     .x = 100 * treasure};
    for (uint32_t at = 0; at < players; at += ACTIONS_PER_REQUEST_MAX) {
        const uint32_t left = players - at;
        sim_send(sim, sim_leader(sim, 0), ++play.request_id, actions + at,
                 left < ACTIONS_PER_REQUEST_MAX ? left : ACTIONS_PER_REQUEST_MAX);
        sim_run(sim, 8);
    }
    free(actions);
}

static void command(uint16_t hunt, struct player_command what)
{
    what.hunt = hunt;
    play_submit_player_command(&play, sim_leader(sim, 0), &what);
    sim_run(sim, 20);
}

static void name(uint16_t hunt, uint32_t number, const char *text)
{
    const struct player_id player = player_of(number);
    command(hunt, play_naming(&player, text));
}

/* --- Checking --------------------------------------------------------------------------------- */

static struct summary *summarise_afresh(uint32_t range)
{
    struct engine *engine = play_leading(&play, range);
    struct summary_source sources[HUNTS_MAX];
    struct summary_input input = {.range = range, .sources = sources, .engine = engine};
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        uint32_t version;
        const struct definition *definition = engine_definition(engine, hunt, &version);
        if (engine_board(engine, hunt) != NULL)
            sources[input.count++] =
                (struct summary_source){.hunt = hunt,
                                        .ties = definition != NULL ? definition->ties : TIES_FIRST,
                                        .board = engine_board(engine, hunt)};
    }
    return summary_build(&input);
}

static uint64_t digest_afresh(void)
{
    struct summary *summaries[RANGES];
    const uint32_t ranges = sim->settings.ranges;
    for (uint32_t range = 0; range < ranges; range++)
        summaries[range] = summarise_afresh(range);
    struct global_board *board;
    const struct global_input input = {.ranges = ranges, .summaries = summaries};
    assert_int_equal(global_board_new(&input, &board), STATUS_OK);
    const uint64_t digest = board->digest;
    global_board_release(board);
    for (uint32_t range = 0; range < ranges; range++)
        summary_release(summaries[range]);
    return digest;
}

static bool completed(uint32_t node, uint64_t epoch)
{
    uint64_t complete;
    return merge_complete(cluster_merge(core(node)), &complete) && complete >= epoch;
}

static void await_board(uint64_t epoch, uint64_t digest)
{
    for (uint32_t node = 0, ms = 0; node < sim->count; node++) {
        if (!runs(node))
            continue;
        for (; !completed(node, epoch); ms++) {
            assert_in_range(ms, 0, 3 * EPOCH_MS);
            sim_run(sim, 1);
        }
        struct global_board *board = cluster_board(core(node), epoch);
        assert_true(board != NULL && board->complete && board->digest == digest);
        global_board_release(board);
    }
}

/* Ends the epoch, checks its board on every running node, and returns it. */
static uint64_t close_epoch(void)
{
    play_run_before_end(&play, 2);
    const uint64_t epoch = sim_epoch(sim), digest = digest_afresh();
    traffic = (struct traffic){0};
    await_board(epoch, digest);
    sim_run(sim, 100);
    return epoch;
}

static uint32_t count_unshared(const struct global_board *board, const struct global_board *before)
{
    uint32_t unshared = 0;
    for (uint32_t i = 0; board != NULL && i < board->hunt_count; i++)
        unshared +=
            before == NULL || board->hunts[i] != global_board_hunt(before, board->hunts[i]->hunt);
    return unshared;
}

/* Asserts how many live and frozen boards each node merged for the epoch. */
static void assert_merged(uint64_t epoch, uint32_t live, uint32_t frozen)
{
    for (uint32_t node = 0; node < sim->count; node++) {
        if (!runs(node))
            continue;
        struct global_board *board = cluster_board(core(node), epoch);
        struct global_board *before = cluster_board(core(node), epoch - 1);
        assert_int_equal(count_unshared(board, before), live);
        assert_int_equal(count_unshared(board->frozen, before->frozen), frozen);
        global_board_release(before);
        global_board_release(board);
    }
}

/* Returns the most that any replica encoded when it last closed an epoch. */
static size_t most_encoded(void)
{
    size_t most = 0;
    for (uint32_t i = 0; i < sim->count * RANGES; i++) {
        const struct range_state *state =
            runs(i / RANGES) ? cluster_range_state(core(i / RANGES), i % RANGES) : NULL;
        if (state == NULL)
            continue;
        uint32_t kept, whole;
        struct summary *const *list = range_state_kept(state, &kept, &whole);
        if (list[kept - 1]->encoded_bytes > most)
            most = list[kept - 1]->encoded_bytes;
    }
    return most;
}

static void assert_idle_epoch_is_free(void)
{
    assert_merged(close_epoch(), 0, 0);
    assert_int_equal(most_encoded(), 0);
    assert_int_equal(traffic.pulls + traffic.parts, 0);
    assert_true(traffic.summaries >= sim->settings.ranges);
    assert_in_range(traffic.bytes, 1, traffic.summaries * UNCHANGED_BYTES_MAX);
}

/* --- Clusters --------------------------------------------------------------------------------- */

struct cluster_shape {
    uint32_t ranges, hunts, players;
    uint32_t snapshot_bytes;
    uint32_t epoch_work;
};

static void begin_with(struct cluster_shape shape)
{
    memset(&play, 0, sizeof play);
    loss_period = 0;
    sim_init_empty(sim, NODES, shape.ranges, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim->settings.players_max = 4 * shape.hunts * shape.players;
    sim->snapshot_bytes = shape.snapshot_bytes;
    sim->caps.epoch_work = shape.epoch_work;
    sim->replied = ignore;
    sim->fate = count;
    sim_found(sim, 3);
    sim_settle(sim);
    roster_add(&play, 3, 0);
    roster_await_stable(&play);
    for (uint16_t hunt = 0; hunt + 1U < shape.hunts; hunt++)
        play_define(&play, hunt_named(hunt));
    publish(hunt_named((uint16_t)(shape.hunts - 1)));
    for (uint16_t hunt = 0; hunt < (uint16_t)shape.hunts; hunt++)
        claim(hunt, 0, shape.players, PLAY_OWN);
    sim_run(sim, 50);
    (void)close_epoch();
}

static const struct cluster_shape SMALL = {.ranges = RANGES, .hunts = HUNTS, .players = PLAYERS};

static void end(void)
{
    if (sim->error_count > 0)
        fail_msg("an alarm: %s", sim->error);
    play_fini(&play);
}

/* --- Costs ------------------------------------------------------------------------------------ */

TEST(unchanged_hunts_are_not_encoded_sent_merged_or_stored_again)
{
    begin_with(SMALL);
    for (uint32_t i = 0; i < BOARDS_KEPT; i++)
        assert_idle_epoch_is_free();
    struct global_board *board = cluster_newest_board(core(3));
    size_t once = global_board_memory(board, NULL);
    for (uint32_t range = 0; range < RANGES; range++)
        once += summary_memory(board->summaries[range], NULL);
    global_board_release(board);
    assert_in_range(merge_bytes(cluster_merge(core(3))), once, once + once / 4);
    end();
}

TEST(claims_in_one_hunt_cost_only_that_hunt)
{
    begin_with(SMALL);
    for (uint16_t hunt = 0; hunt < HUNTS; hunt++) {
        claim(hunt, 0, PLAYERS, PLAY_OWN + 1);
        assert_merged(close_epoch(), 1, 0);
        assert_in_range(most_encoded(), 1, SECTION_BYTES_MAX);
        assert_in_range(traffic.bytes, 1, traffic.summaries * SECTION_BYTES_MAX);
    }
    claim(0, 0, 1, PLAY_OWN + 2);
    assert_merged(close_epoch(), 1, 0);
    assert_in_range(traffic.bytes, 1,
                    traffic.summaries * UNCHANGED_BYTES_MAX + 3 * SECTION_BYTES_MAX);
    end();
}

TEST(every_kind_of_change_reaches_the_board)
{
    begin_with(SMALL);
    name(1, 7, "first"); /* changes the layout of all its range's sections */
    (void)close_epoch();
    name(1, 7, "second");
    assert_merged(close_epoch(), 1, 0);
    name(2, 7, "other hunt");
    assert_merged(close_epoch(), 1, 0);
    const struct player_id erased = player_of(8), other = player_of(9999);
    struct player_id substitute = other;
    while (hash_range(hash_player(&substitute), RANGES) != hash_range(hash_player(&erased), RANGES))
        substitute.bytes[3]++;
    command(3, play_erasure(&erased, &substitute));
    assert_merged(close_epoch(), 1, 0);
    claim(4, PLAYERS, 1, PLAY_TREASURES + 5); /* a new player who finds nothing */
    assert_merged(close_epoch(), 1, 0);
    claim(5, 0, 3, PLAY_RARE);
    assert_merged(close_epoch(), 0, 0);
    assert_merged(close_epoch(), 1, 0); /* settled */
    struct definition *shared = hunt_named(0);
    shared->ties = TIES_SHARED;
    publish(shared);
    assert_merged(close_epoch(), 1, 0);
    assert_idle_epoch_is_free();
    end();
}

TEST(a_deleted_hunt_leaves_the_board_and_its_number_can_be_reused)
{
    begin_with(SMALL);
    const struct hunt_command deletion = {.kind = HUNT_DELETE, .hunt = 2};
    assert_int_equal(play_ordered(&play, &deletion)->status, STATUS_OK);
    for (uint32_t i = 0; i < 4; i++)
        (void)close_epoch();
    struct global_board *board = cluster_newest_board(core(3));
    assert_int_equal(board->hunt_count, HUNTS - 1);
    global_board_release(board);
    assert_idle_epoch_is_free();

    publish(hunt_named(2));
    const uint16_t number = system_state_find_hunt(cluster_system(core(0)), "hunt-2")->number;
    claim(number, PLAYERS, 5, PLAY_OWN);
    assert_merged(close_epoch(), 1, 0);
    board = cluster_newest_board(core(3));
    assert_int_equal(global_board_hunt(board, number)->players, 5);
    global_board_release(board);
    assert_idle_epoch_is_free();
    end();
}

static void assert_frozen_entry(uint32_t number, const char *text)
{
    const struct player_id player = player_of(number);
    for (uint32_t node = 0; node < LATE; node++) {
        struct global_board *board = cluster_newest_board(core(node));
        const struct global_hunt *frozen = global_board_hunt(board->frozen, 1);
        const struct global_entry *entry = global_hunt_entry(frozen, &player);
        if (text == NULL) {
            assert_null(entry);
        } else {
            assert_int_equal(entry->entry.score, PLAY_OWN_POINTS);
            assert_string_equal(global_entry_name(frozen, entry), text);
        }
        global_board_release(board);
    }
}

TEST(a_frozen_board_is_merged_again_only_after_a_rename_or_a_ban)
{
    begin_with(SMALL);
    name(1, 7, "first");
    struct definition *freezing = hunt_named(1);
    freezing->has_frozen_at = true;
    freezing->frozen_at_ms = (int64_t)(sim_epoch(sim) + 3) * EPOCH_MS;
    publish(freezing);
    for (uint32_t i = 0; i < 3; i++)
        (void)close_epoch();
    assert_idle_epoch_is_free();
    claim(1, 0, PLAYERS, PLAY_OWN + 1);
    assert_merged(close_epoch(), 1, 0);
    assert_in_range(most_encoded(), 1, SECTION_BYTES_MAX);
    assert_frozen_entry(7, "first");
    name(1, 7, "second");
    assert_merged(close_epoch(), 1, 1);
    assert_frozen_entry(7, "second");
    const struct correction ban = {.kind = CORRECTION_BAN, .hunt = 1, .player = player_of(7)};
    sim_event(
        sim, sim_leader(sim, hash_range(hash_player(&ban.player), RANGES)),
        &(struct cluster_event){.kind = EVENT_CORRECT,
                                .correct = {.request_id = ++play.request_id, .correction = &ban}});
    assert_merged(close_epoch(), 1, 1);
    assert_frozen_entry(7, NULL);
    assert_idle_epoch_is_free();
    end();
}

/* --- Faults ----------------------------------------------------------------------------------- */

static void play_epochs(uint32_t epochs)
{
    for (uint32_t i = 0; i < epochs; i++) {
        claim((uint16_t)(i % 2), PLAYERS + seq, 8, PLAY_OWN);
        (void)close_epoch();
    }
}

TEST(lost_late_and_repeated_deltas_need_no_full_summary)
{
    begin_with(SMALL);
    uint32_t pulls = 0;
    for (loss_period = 3; loss_period < 13; loss_period++) {
        play_epochs(1);
        pulls += traffic.pulls;
        assert_int_equal(traffic.deltas, traffic.summaries);
    }
    assert_true(pulls > 0);
    end();
}

/* The periodic pull would come later than this. */
TEST(a_node_that_lacks_the_base_pulls_at_once)
{
    begin_with(SMALL);
    loss_period = 1;
    claim(0, 0, PLAYERS, PLAY_OWN + 1);
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    play_run_before_end(&play, 1);
    loss_period = 0;
    const uint64_t epoch = close_epoch();
    assert_in_range(SIM_START_US + sim->now_us, 0, (epoch + 1) * EPOCH_MS * 1000 + 200000);
    assert_true(traffic.pulls_with_base > 0);
    assert_int_equal(traffic.deltas, traffic.summaries);
    end();
}

static void restart_each_node(uint32_t snapshot_bytes)
{
    struct cluster_shape shape = SMALL;
    shape.snapshot_bytes = snapshot_bytes;
    begin_with(shape);
    for (uint32_t node = 0; node < LATE; node++) {
        sim_off(sim, node);
        sim_run(sim, 1500);
        sim_settle(sim);
        /* The first node stays away for longer than boards are kept. */
        play_epochs(node == 0 ? BOARDS_KEPT + 2 : 2);
        sim_restart(sim, node);
        roster_await_ready(&play, node);
        play_epochs(1);
    }
    roster_await_stable(&play);
    play_epochs(BOARDS_KEPT / 2);
    assert_idle_epoch_is_free();
    end();
}

TEST(deltas_survive_restarts_from_the_log_and_leader_changes)
{
    restart_each_node(0);
}

TEST(deltas_survive_restarts_from_snapshots)
{
    restart_each_node(4000);
}

TEST(a_node_that_joins_late_gets_each_range_in_full_at_most_twice)
{
    begin_with(SMALL);
    play_epochs(BOARDS_KEPT);
    traffic = (struct traffic){0};
    roster_add(&play, LATE, 0);
    sim_run(sim, 6 * EPOCH_MS);
    assert_in_range(traffic.summaries - traffic.deltas, 1, 2 * RANGES);
    roster_await_stable(&play);
    play_epochs(2);
    assert_idle_epoch_is_free();
    end();
}

/* --- Caps ------------------------------------------------------------------------------------- */

/* Returns the number of ranges that have closed the epoch on the node. */
static uint32_t count_closed(uint32_t node, uint64_t epoch)
{
    uint32_t closed = 0;
    for (uint32_t range = 0; range < RANGES; range++) {
        const struct range_state *state = cluster_range_state(core(node), range);
        closed += state != NULL && range_state_open_epoch(state) > epoch;
    }
    return closed;
}

TEST(closing_and_merging_a_large_epoch_are_spread_over_several_ticks)
{
    struct cluster_shape shape = SMALL;
    shape.epoch_work = 1000;
    begin_with(shape);
    for (uint16_t hunt = 0; hunt < HUNTS; hunt++)
        claim(hunt, 0, PLAYERS, PLAY_OWN + 1);
    play_run_before_end(&play, 2);
    const uint64_t epoch = sim_epoch(sim), digest = digest_afresh();
    uint32_t merging_ms = 0, missing[RANGES_MAX];
    for (uint32_t ms = 0; !completed(0, epoch); ms++) {
        assert_in_range(ms, 0, EPOCH_MS / 2);
        const uint32_t before = count_closed(0, epoch);
        sim_run(sim, 1);
        assert_in_range(count_closed(0, epoch), before, before + 1);
        merging_ms += merge_missing(cluster_merge(core(0)), epoch, missing) == 0;
    }
    assert_true(merging_ms > 10 * (HUNTS - 2));
    await_board(epoch, digest);
    assert_idle_epoch_is_free();
    end();
}

static bool shows_partial(uint32_t node, uint64_t epoch, uint32_t ranges_in)
{
    struct global_board *board = cluster_newest_board(core(node));
    const bool shown = board->from == epoch && board->ranges_in == ranges_in;
    global_board_release(board);
    return shown;
}

TEST(a_partial_board_is_built_in_steps_and_shared_by_the_next)
{
    struct cluster_shape shape = SMALL;
    shape.epoch_work = 1000;
    begin_with(shape);
    const uint64_t epoch = sim_epoch(sim);
    sim->silent_group = 1;
    play_run_to_epoch(&play, epoch + 1);
    sim_run(sim, EPOCH_MS / 2 + 10 * (HUNTS - 3));
    assert_false(shows_partial(0, epoch, RANGES - 1));
    play_run_before_end(&play, 1);
    assert_true(shows_partial(0, epoch, RANGES - 1));
    struct global_board *first = cluster_newest_board(core(0));
    sim_run(sim, EPOCH_MS);
    assert_true(shows_partial(0, epoch + 1, RANGES - 1));
    struct global_board *second = cluster_newest_board(core(0));
    assert_int_equal(count_unshared(second, first), 0);
    global_board_release(second);
    global_board_release(first);
    sim->silent_group = SIM_NO_GROUP;
    sim_run(sim, 2 * EPOCH_MS);
    (void)close_epoch();
    assert_idle_epoch_is_free();
    end();
}

/* One range with full top lists, whose delta exceeds a part if all hunts change. */
static const struct cluster_shape LARGE = {.ranges = 1, .hunts = 48, .players = BOARD_TOP};

static void change_all_of_large(uint16_t treasure)
{
    for (uint32_t hunt = 0; hunt < LARGE.hunts; hunt++)
        claim((uint16_t)hunt, 0, 1, treasure);
}

TEST(a_large_delta_is_sent_in_parts_and_only_announced_to_replicas)
{
    begin_with(LARGE);
    (void)close_epoch();
    change_all_of_large(PLAY_OWN + 1);
    assert_merged(close_epoch(), LARGE.hunts, 0);
    assert_int_equal(traffic.summaries, 2);
    assert_int_equal(traffic.parts, 2);
    assert_int_equal(traffic.pulls, 0);
    assert_in_range(traffic.bytes, SUMMARY_PART_BYTES, most_encoded() + 3 * UNCHANGED_BYTES_MAX);
    assert_idle_epoch_is_free();
    end();
}

/* Changes enough for the open epoch's summary to be announced. Returns a follower. */
static uint32_t begin_announcing(void)
{
    struct cluster_shape shape = LARGE;
    shape.hunts = 4;
    begin_with(shape);
    uint32_t follower = 0;
    while (follower == sim_leader(sim, 0) || !roster_holds(&play, follower, 0))
        follower++;
    for (uint16_t hunt = 0; hunt < (uint16_t)shape.hunts; hunt++)
        claim(hunt, 0, 1, PLAY_OWN + 1);
    return follower;
}

TEST(a_lagging_replica_pulls_an_announced_summary_only_after_a_second)
{
    const uint32_t follower = begin_announcing();
    play_run_before_end(&play, 1);
    const uint64_t epoch = sim_epoch(sim), digest = digest_afresh();
    sim->nodes[follower].drops_group = 0;
    traffic = (struct traffic){0};
    sim_run(sim, 950);
    assert_int_equal(traffic.pulls, 0);
    sim_run(sim, 700);
    await_board(epoch, digest);
    assert_int_equal(range_state_open_epoch(cluster_range_state(core(follower), 0)), epoch);
    end();
}

/* Changes a replica's state behind the log's back. Its followers hear nothing of the range until
 * the leader's summary has arrived, or else no summary until they have closed the epoch. */
static void diverge(bool announced_first)
{
    const uint32_t follower = begin_announcing();
    board_join(engine_board(play_engine(&play, follower, 0), 0));
    play_run_before_end(&play, 1);
    sim->nodes[follower].drops_group = announced_first ? 0 : SIM_NO_GROUP;
    sim->pushes_lost = !announced_first;
    sim_run(sim, 100);
    assert_int_equal(sim->error_count, 0);
    sim->nodes[follower].drops_group = SIM_NO_GROUP;
    sim->pushes_lost = false;
    sim_run(sim, announced_first ? 150 : EPOCH_MS);
    assert_non_null(strstr(sim->error, "range 0 has diverged"));
    play_fini(&play);
}

TEST(a_replica_that_diverges_from_an_announcement_raises_the_alarm)
{
    diverge(true);
}

TEST(a_replica_that_has_another_base_raises_the_alarm)
{
    diverge(false);
}
