/* tests/sim/cluster/step/reads/test_queries_moves.c -- Scatter queries while replicas move. Nodes
 * join, die, are replaced and return. No actions are sent meanwhile, so every node must keep
 * returning the same replies. */
#include "cluster/base/hlc.h"
#include "cluster/query_message.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scatter_client.h"
#include "tests/sim/lib/scenario.h"

#define NODES    6
#define FIRST    3 /* nodes present while players play */
#define RANGES   8
#define EPOCH_MS 1000

#define JOINED_MS   4000
#define REPLACED_MS 8000 /* until a dead node's replicas have moved */
#define PAUSE_MS    60

#define QUERIED_PLAYERS 3 /* players */

/* The replies from before any move. */
static struct scatter_reply awards, arounds[QUERIED_PLAYERS], lists[2];

/* ---- The cluster. */

static const struct query awards_query = {.kind = QUERY_AWARDS, .hunt = PLAY_HUNT, .limit = 50};

static const struct query list_queries[2] = {
    {.kind = QUERY_PLAYERS, .hunt = PLAY_HUNT, .limit = 100},
    {.kind = QUERY_FINDERS, .hunt = PLAY_HUNT, .limit = 100, .treasure = PLAY_RARE},
};

/* Of ranges that are led by different nodes. */
static struct query around_query(uint32_t number)
{
    return (struct query){.kind = QUERY_AROUND,
                          .hunt = PLAY_HUNT,
                          .player = play.players[number * RANGES / QUERIED_PLAYERS][number],
                          .limit = 9};
}

/* Plays until there are wins and finds, and all boards include them. */
static void begin(void)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, NODES, 3, RANGES, EPOCH_MS);
    scatter_client_begin(sim);
    sim_settle(sim);
    play_find_players(&play);
    play_grow(&play, FIRST);
    play_define(&play, play_hunt(5));
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    play_claim_everywhere(&play, 0, 2, PLAY_RARE);
    sim_run(sim, 50);
    for (uint16_t i = 0; i < 4; i++) {
        play_claim_everywhere(&play, i, 4, PLAY_OWN + i);
        sim_run(sim, 50);
    }
    play_run_to_epoch(&play, sim_epoch(sim) + 5);
    (void)scatter_client_query(sim, 0, &awards_query);
    awards = last_reply;
    assert_int_equal(awards.reply.status, STATUS_OK);
    assert_int_equal(awards.reply.awards.winner_count, 5);
    for (uint32_t i = 0; i < 2; i++) {
        (void)scatter_client_query(sim, 0, &list_queries[i]);
        lists[i] = last_reply;
        assert_int_equal(lists[i].reply.status, STATUS_OK);
        /* In each range seven players have a find, and two of them claimed the rare treasure. */
        assert_int_equal(lists[i].reply.list.count, RANGES * (i == 0 ? 7 : 2));
    }
    for (uint32_t i = 0; i < QUERIED_PLAYERS; i++) {
        const struct query query = around_query(i);
        (void)scatter_client_query(sim, 0, &query);
        arounds[i] = last_reply;
        assert_int_equal(arounds[i].reply.status, STATUS_OK);
        assert_int_equal(arounds[i].reply.around.count, query.limit);
        assert_true(arounds[i].reply.around.rank > 0);
    }
}

/* ---- Queries. */

static void assert_same_awards(void)
{
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    assert_int_equal(last_reply.reply.awards.winner_count, awards.reply.awards.winner_count);
    assert_int_equal(last_reply.reply.awards.treasure_count, awards.reply.awards.treasure_count);
    for (uint32_t i = 0; i < awards.reply.awards.treasure_count; i++)
        assert_int_equal(last_reply.treasures[i].awarded, awards.treasures[i].awarded);
    for (uint32_t i = 0; i < awards.reply.awards.winner_count; i++) {
        const struct engine_award *actual = &last_reply.winners[i].award;
        const struct engine_award *before = &awards.winners[i].award;
        assert_int_equal(actual->rank, before->rank);
        assert_true(actual->hlc == before->hlc);
        assert_true(player_id_equal(&actual->player, &before->player));
    }
}

static void assert_same_around(const struct scatter_reply *before)
{
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    assert_int_equal(last_reply.reply.around.count, before->reply.around.count);
    assert_int_equal(last_reply.reply.around.rank, before->reply.around.rank);
    assert_int_equal(last_reply.reply.around.players, before->reply.around.players);
    for (uint32_t i = 0; i < before->reply.around.count; i++) {
        assert_int_equal(last_reply.entries[i].rank, before->entries[i].rank);
        assert_true(last_reply.entries[i].entry.score == before->entries[i].entry.score);
        assert_true(
            player_id_equal(&last_reply.entries[i].entry.player, &before->entries[i].entry.player));
    }
}

static void assert_same_list(const struct scatter_reply *before)
{
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    assert_int_equal(last_reply.reply.list.count, before->reply.list.count);
    assert_false(last_reply.reply.list.more);
    assert_memory_equal(last_reply.named, before->named, sizeof last_reply.named);
    for (uint32_t i = 0; i < before->reply.list.count; i++) {
        const struct list_line *actual = &last_reply.lines[i], *line = &before->lines[i];
        assert_true(actual->position.hlc == line->position.hlc &&
                    actual->position.range == line->position.range);
        assert_true(player_id_equal(&actual->player, &line->player));
        assert_true(actual->score == line->score && actual->rank == line->rank);
        assert_int_equal(actual->outcome, line->outcome);
        assert_int_equal(actual->seq, line->seq);
    }
}

/* A node that has just joined has no board yet. */
static bool has_board(uint32_t node)
{
    struct global_board *board = cluster_newest_board(core(node));
    const bool complete = board != NULL && board->complete;
    if (board != NULL)
        global_board_release(board);
    return complete;
}

static bool is_ready(uint32_t node)
{
    const char *reason;
    return !sim->nodes[node].off && cluster_ready(core(node), &reason) && has_board(node);
}

/* Repeatedly queries every ready node. */
static void keep_querying(uint32_t ms)
{
    const uint64_t until_us = sim->now_us + UINT64_C(1000) * ms;
    for (uint32_t round = 0; sim->now_us < until_us; round++) {
        const struct query around = around_query(round % QUERIED_PLAYERS);
        for (uint32_t node = 0; node < NODES; node++) {
            if (!is_ready(node))
                continue;
            (void)scatter_client_query(sim, node, &awards_query);
            assert_same_awards();
            (void)scatter_client_query(sim, node, &around);
            assert_same_around(&arounds[round % QUERIED_PLAYERS]);
            (void)scatter_client_query(sim, node, &list_queries[round % 2]);
            assert_same_list(&lists[round % 2]);
        }
        sim_run(sim, PAUSE_MS);
    }
}

static void query_until_all_are_ready(void)
{
    for (uint32_t node = 0; node < NODES; node++) {
        for (uint32_t ms = 0; !is_ready(node); ms += PAUSE_MS) {
            assert_true(ms < PLAY_GROWN_MS);
            keep_querying(PAUSE_MS);
        }
    }
}

TEST(replies_are_stable_while_nodes_join)
{
    begin();
    for (uint32_t node = FIRST; node < NODES; node++) {
        sim_join(sim, node, 0);
        keep_querying(JOINED_MS);
    }
    query_until_all_are_ready();
    play_fini(&play);
}

TEST(replies_are_stable_while_dead_nodes_are_replaced)
{
    begin();
    for (uint32_t node = FIRST; node < NODES; node++)
        sim_join(sim, node, 0);
    keep_querying(JOINED_MS);
    for (uint32_t dead = 0; dead < NODES; dead += 3) {
        sim_off(sim, dead);
        keep_querying(REPLACED_MS);
        sim_restart(sim, dead);
        query_until_all_are_ready();
    }
    play_fini(&play);
}

/* ---- One range's part of a query. */

static struct range_set answered_ranges;
static uint32_t reply_count;

static enum sim_fate note_reply(const struct message *message)
{
    if (message->kind == MESSAGE_QUERY_REPLY) {
        answered_ranges = message->query_reply->ranges;
        reply_count++;
    }
    return SIM_ARRIVES;
}

/* Returns true if the range's leader answers this query from another node. */
static bool range_answers(uint32_t range, struct query_message request)
{
    const uint32_t leader = sim_leader(sim, range);
    const uint32_t requester = (leader + 1) % FIRST;
    const uint32_t before = reply_count;
    request.limit = 1;
    range_set_add(&request.ranges, range);
    const struct message message = {.kind = MESSAGE_QUERY, .query = &request};
    const struct cluster_event event = {
        .kind = EVENT_MESSAGE,
        .received = {.node = sim->members[requester].id,
                     .boot = sim->nodes[requester].boot,
                     .stamp = hlc_from_us(SIM_START_US + sim->now_us),
                     .message = &message},
    };
    sim_event(sim, leader, &event);
    assert_int_equal(reply_count, before + 1);
    return range_set_has(&answered_ranges, range);
}

/* Like a deposed leader that is cut off from its group but not from the querying node. */
TEST(a_lagging_range_does_not_answer)
{
    begin();
    sim->fate = note_reply;
    const struct range_state *range = cluster_range_state(core(sim_leader(sim, 0)), 0);
    const uint64_t settled = range_state_settle_next(range), open = range_state_open_epoch(range);
    assert_true(range_answers(0, (struct query_message){.kind = SCATTER_SETTLED}));
    assert_true(
        range_answers(0, (struct query_message){.kind = SCATTER_AWARDS, .settled_next = settled}));
    assert_false(range_answers(
        0, (struct query_message){.kind = SCATTER_AWARDS, .settled_next = settled + 1}));
    for (enum scatter_kind kind = SCATTER_BOARD_ENTRY; kind <= SCATTER_FINDERS; kind++) {
        struct query_message request = {.kind = kind, .before = epoch_start(open, EPOCH_MS)};
        assert_true(range_answers(0, request));
        request.before = epoch_start(open + 1, EPOCH_MS);
        assert_false(range_answers(0, request));
    }
    play_fini(&play);
}
