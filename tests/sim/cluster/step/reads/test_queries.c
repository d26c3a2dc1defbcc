/* tests/sim/cluster/step/reads/test_queries.c -- Scatter queries when no node holds all ranges: six
 * nodes with three replicas per range. Replies are compared with the state of the ranges' leaders.
 */
#include "cluster/step/state.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scatter_client.h"
#include "tests/sim/lib/scenario.h"

#define NODES    6
#define RANGES   8
#define EPOCH_MS 1000

#define QUIET_MS 5000 /* time for replicas and leaders to rebalance */

/* ---- The cluster. */

static void begin_with(uint32_t ranges)
{
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, NODES, 3, ranges, EPOCH_MS);
    scatter_client_begin(sim);
    sim_settle(sim);
    play_find_players(&play);
    play_grow(&play, NODES);
    sim_run(sim, QUIET_MS);
    sim_settle(sim);
    play_define(&play, play_hunt(5));
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
}

static void begin(void)
{
    begin_with(RANGES);
}

static bool have_settled(uint64_t epoch)
{
    for (uint32_t range = 0; range < RANGES; range++) {
        const uint32_t leader = sim_leader(sim, range);
        if (leader == SIM_NO_NODE ||
            range_state_settle_next(cluster_range_state(core(leader), range)) <= epoch)
            return false;
    }
    return true;
}

static void settle(uint64_t epoch)
{
    SIM_POLL(sim, have_settled(epoch), PLAY_GROWN_MS, 10);
}

/* ---- Queries. */

/* Returns how long it took. */
static uint32_t run_query(uint32_t node, const struct query *query)
{
    return scatter_client_query(sim, node, query);
}

static struct query awards_query(uint32_t limit)
{
    return (struct query){.kind = QUERY_AWARDS, .hunt = PLAY_HUNT, .limit = limit};
}

static struct query around_query(uint32_t range, uint32_t number, uint32_t limit)
{
    return (struct query){.kind = QUERY_AROUND,
                          .hunt = PLAY_HUNT,
                          .player = play.players[range][number],
                          .limit = limit};
}

/* ---- The leaders' state. */

static int by_treasure_and_rank(const void *left, const void *right)
{
    const struct engine_award *a = &((const struct award_winner *)left)->award;
    const struct engine_award *b = &((const struct award_winner *)right)->award;
    return a->treasure != b->treasure ? a->treasure - b->treasure : (int)(a->rank - b->rank);
}

/* All winners with claims up to an epoch. */
static uint32_t list_winners(uint64_t through, struct award_winner list[SCATTER_WINNERS_MAX])
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < RANGES; range++) {
        struct engine_award own[SCATTER_WINNERS_MAX];
        const uint32_t all =
            engine_awards(play_leading(&play, range), PLAY_HUNT, (struct engine_award_position){0},
                          own, SCATTER_WINNERS_MAX);
        for (uint32_t i = 0; i < all; i++) {
            assert_true(count < SCATTER_WINNERS_MAX);
            if (own[i].epoch <= through)
                list[count++] = (struct award_winner){.range = range, .award = own[i]};
        }
    }
    if (count > 0)
        qsort(list, count, sizeof *list, by_treasure_and_rank);
    return count;
}

static void assert_same_winner(const struct award_winner *a, const struct award_winner *b)
{
    assert_int_equal(a->range, b->range);
    assert_int_equal(a->award.treasure, b->award.treasure);
    assert_int_equal(a->award.rank, b->award.rank);
    assert_int_equal(a->award.seq, b->award.seq);
    assert_true(a->award.hlc == b->award.hlc);
    assert_true(a->award.log_index == b->award.log_index);
    assert_true(player_id_equal(&a->award.player, &b->award.player));
}

/* Asserts that the reply lists exactly the winners settled by the epoch that it names. */
static void assert_awards_are_right(void)
{
    const struct awards_answer *awards = &last_reply.reply.awards;
    struct award_winner list[SCATTER_WINNERS_MAX];
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    assert_true(awards->settled);
    const uint32_t count = list_winners(awards->settled_through, list);
    assert_int_equal(awards->winner_count, count);
    for (uint32_t i = 0; i < count; i++)
        assert_same_winner(&last_reply.winners[i], &list[i]);
    assert_int_equal(awards->treasure_count, 2);
    for (uint32_t i = 0; i < 2; i++) {
        assert_int_equal(last_reply.treasures[i].treasure, i);
        assert_int_equal(last_reply.treasures[i].supply, i == PLAY_RARE ? 5 : 2);
        assert_int_equal(last_reply.treasures[i].awarded, last_reply.treasures[i].winners);
    }
}

static int by_board(const void *left, const void *right)
{
    return board_entry_compare(left, right);
}

/* Lists all players by their current scores. */
static uint32_t list_players(struct board_entry list[RANGES * PLAY_EACH])
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < RANGES; range++) {
        for (uint32_t i = 0; i < PLAY_EACH; i++)
            count += engine_board_entry(play_leading(&play, range), PLAY_HUNT,
                                        &play.players[range][i], &list[count]);
    }
    if (count > 0)
        qsort(list, count, sizeof *list, by_board);
    return count;
}

/* Asserts that the player's neighbours are those in the full list, with the board's ranks. */
static void assert_around_is_right(const struct global_board *board, const struct query *query)
{
    static struct board_entry all[RANGES * PLAY_EACH];
    const struct around_answer *around = &last_reply.reply.around;
    const uint32_t count = list_players(all);
    uint32_t at = 0;
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    assert_int_equal(around->epoch, board->through);
    assert_int_equal(around->count, query->limit);
    while (at < count && !player_id_equal(&all[at].player, &last_reply.entries[0].entry.player))
        at++;
    bool includes_player = false;
    for (uint32_t i = 0; i < around->count; i++) {
        const struct board_entry *entry = &last_reply.entries[i].entry;
        assert_true(at + i < count);
        assert_int_equal(by_board(entry, &all[at + i]), 0);
        assert_true(entry->score == all[at + i].score);
        assert_int_equal(last_reply.entries[i].rank,
                         global_board_rank(board, PLAY_HUNT, entry->score, &entry->player));
        if (!player_id_equal(&entry->player, &query->player))
            continue;
        includes_player = true;
        assert_int_equal(around->rank, last_reply.entries[i].rank);
    }
    assert_true(includes_player);
}

/* ---- Ranks below the top list. */

static struct player_id numbered(uint32_t number)
{
    return (struct player_id){.bytes = {9, (uint8_t)number, (uint8_t)(number >> 8)}};
}

/* Returns the rank on the player's page, as of the stamp `before` if it is not 0. */
static uint64_t rank_on_page(uint32_t number, uint64_t before)
{
    sim->answered = NULL;
    sim_query(sim, 0,
              &(struct query){.kind = QUERY_PLAYER,
                              .request_id = ++play.request_id,
                              .hunt = PLAY_HUNT,
                              .player = numbered(number),
                              .before = before});
    assert_int_equal(sim->answer_request_id, play.request_id);
    return sim->answer.player.rank;
}

TEST(the_last_to_reach_a_score_rank_after_the_top_list_in_every_view)
{
    sim_init_empty(sim, 1, 2, EPOCH_MS);
    sim->settings.players_max = 2 * BOARD_TOP;
    sim_found(sim, 1);
    play_begin(&play, play_hunt(2));
    for (uint32_t number = 0; number < BOARD_TOP + 2; number++) {
        const struct action claim = {.kind = ACTION_CLAIM,
                                     .seq = 1,
                                     .player = numbered(number),
                                     .time_ms = (int64_t)(SIM_START_US / 1000),
                                     .x = 100 * PLAY_OWN};
        sim_send(sim, 0, ++play.request_id, &claim, 1);
        sim_run(sim, 1);
    }
    const uint64_t frozen_from = sim_epoch(sim) + 4;
    struct definition *freezing = play_hunt(2);
    freezing->has_frozen_at = true;
    freezing->frozen_at_ms = (int64_t)(frozen_from * EPOCH_MS);
    play_define(&play, freezing);
    play_run_to_epoch(&play, frozen_from + 2);

    scatter_client_begin(sim);
    (void)run_query(
        0, &(struct query){
               .kind = QUERY_AROUND, .hunt = PLAY_HUNT, .player = numbered(BOARD_TOP), .limit = 3});
    const uint64_t ranks[] = {BOARD_TOP, BOARD_TOP + 1, BOARD_TOP + 1};
    for (uint32_t i = 0; i < 3; i++)
        assert_int_equal(last_reply.entries[i].rank, ranks[i]);
    const struct board_entry listed = last_reply.entries[0].entry;
    (void)run_query(0, &(struct query){.kind = QUERY_PLAYERS,
                                       .hunt = PLAY_HUNT,
                                       .limit = 3,
                                       .beyond = {listed.hlc - 1, RANGES_MAX}});
    assert_int_equal(last_reply.reply.list.count, 3);
    for (uint32_t i = 0; i < 3; i++) {
        assert_int_equal(last_reply.lines[i].rank, ranks[i]);
        assert_int_equal(rank_on_page(BOARD_TOP - 1 + i, 0), ranks[i]);
        assert_int_equal(rank_on_page(BOARD_TOP - 1 + i, epoch_start(frozen_from, EPOCH_MS)),
                         ranks[i]);
    }
    play_fini(&play);
}

/* ---- Awards. */

/* Two of each range, and more than are needed. */
static uint64_t claim_rare(uint32_t first, uint16_t treasure)
{
    const uint64_t epoch = sim_epoch(sim);
    play_claim_everywhere(&play, first, 2, treasure);
    sim_run(sim, 50);
    return epoch;
}

TEST(every_node_names_all_winners)
{
    begin();
    settle(claim_rare(0, PLAY_RARE));
    settle(claim_rare(2, PLAY_BELL));
    const struct query query = awards_query(50);
    bool lacks = false;
    for (uint32_t node = 0; node < NODES; node++) {
        run_query(node, &query);
        assert_awards_are_right();
        assert_int_equal(last_reply.reply.awards.winner_count, 7);
        assert_false(last_reply.reply.awards.more);
        for (uint32_t range = 0; range < RANGES; range++)
            lacks |= cluster_range_state(core(node), range) == NULL;
    }
    assert_true(lacks); /* some node had to query others */
    play_fini(&play);
}

TEST(awards_of_an_earlier_epoch_leave_out_what_came_later)
{
    begin();
    const uint64_t first = claim_rare(0, PLAY_BELL);
    settle(first);
    const uint64_t second = claim_rare(2, PLAY_RARE);
    settle(second);
    struct query query = awards_query(50);
    query.pinned = true;
    for (uint32_t node = 0; node < NODES; node++) {
        query.epoch = first;
        run_query(node, &query);
        assert_awards_are_right();
        assert_int_equal(last_reply.reply.awards.winner_count, 2);
        assert_true(last_reply.reply.awards.settled_through == first);
        query.epoch = second;
        run_query(node, &query);
        assert_int_equal(last_reply.reply.awards.winner_count, 7);
        /* The query does not wait for unsettled epochs. */
        query.epoch = UINT64_MAX;
        assert_true(run_query(node, &query) < 100);
        assert_int_equal(last_reply.reply.status, STATUS_NOT_FOUND);
    }
    play_fini(&play);
}

TEST(pages_put_together_are_the_whole_list)
{
    begin();
    settle(claim_rare(0, PLAY_RARE));
    settle(claim_rare(2, PLAY_BELL));
    for (uint32_t limit = 1; limit <= 7; limit++) {
        struct award_winner list[SCATTER_WINNERS_MAX];
        struct query query = awards_query(limit);
        uint32_t count = 0;
        run_query(NODES - 1, &query);
        const uint64_t through = last_reply.reply.awards.settled_through;
        const uint32_t all = list_winners(through, list);
        for (;;) {
            for (uint32_t i = 0; i < last_reply.reply.awards.winner_count; i++)
                assert_same_winner(&last_reply.winners[i], &list[count++]);
            if (!last_reply.reply.awards.more)
                break;
            assert_int_equal(last_reply.reply.awards.winner_count, limit);
            const struct engine_award *last = &last_reply.winners[limit - 1].award;
            query.after = (struct engine_award_position){last->treasure, last->rank};
            query.pinned = true;
            query.epoch = through;
            run_query(count % NODES, &query);
        }
        assert_int_equal(count, all);
    }
    play_fini(&play);
}

/* ---- Neighbours. */

/* Player i of each range finds i treasures. */
static void score(uint16_t players)
{
    for (uint16_t i = 1; i < players; i++) {
        for (uint16_t treasure = 0; treasure < i; treasure++) {
            play_claim_everywhere(&play, i, 1, PLAY_OWN + treasure);
            sim_run(sim, 5);
        }
    }
    const uint64_t epoch = sim_epoch(sim);
    play_run_to_epoch(&play, epoch + 1);
    sim_run(sim, EPOCH_MS / 2);
}

TEST(every_node_shows_the_same_neighbours)
{
    begin();
    score(NODES + 1);
    for (uint32_t node = 0; node < NODES; node++) {
        for (uint32_t limit = 1; limit <= 40; limit += 13) {
            const struct query query = around_query(node, 1 + node, limit);
            struct global_board *board = cluster_newest_board(core(node));
            assert_true(board->complete);
            run_query(node, &query);
            assert_around_is_right(board, &query);
            global_board_release(board);
        }
    }
    const struct query unknown_player = around_query(0, PLAY_EACH - 1, 10);
    run_query(NODES - 1, &unknown_player);
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    assert_int_equal(last_reply.reply.around.count, 0);
    play_fini(&play);
}

/* ---- Faults. */

/* The range is reported as missing until its replicas serve stale reads. The reply is then
 * complete, never partial. */
TEST(a_range_without_a_leader_is_reported_missing_or_serves_a_stale_read)
{
    begin();
    settle(claim_rare(0, PLAY_RARE));
    const struct query query = awards_query(10);
    run_query(0, &query);
    const uint32_t winners = last_reply.reply.awards.winner_count;
    sim->silent_group = 3;
    for (uint32_t node = 0; node < NODES; node++) {
        run_query(node, &query);
        if (last_reply.reply.status == STATUS_OK) {
            assert_int_equal(last_reply.reply.awards.winner_count, winners);
            continue;
        }
        assert_int_equal(last_reply.reply.status, STATUS_NOT_LEADER);
        assert_int_equal(last_reply.reply.missing.count, 1);
        assert_int_equal(last_reply.missing[0], 3);
    }
    sim->silent_group = SIM_NO_GROUP;
    sim_settle(sim);
    run_query(NODES - 1, &query);
    assert_awards_are_right();
    play_fini(&play);
}

static uint64_t reported_since_ms;

static enum sim_fate note_since(const struct message *message)
{
    if (message->kind == MESSAGE_QUERY_REPLY && message->query_reply->behind_since_ms != 0)
        reported_since_ms = message->query_reply->behind_since_ms;
    return SIM_ARRIVES;
}

/* The querying node has no replica of the range, and learned its leader long ago from a claim's
 * result. */
TEST(replicas_without_a_leader_report_their_staleness)
{
    begin();
    settle(claim_rare(0, PLAY_RARE));
    uint32_t requester = 0;
    while (disk_find(&sim->nodes[requester].disk, 3) != NULL)
        requester++;
    struct cluster *requester_core = core(requester);
    router_learn(&requester_core->router, 3, sim->members[sim_leader(sim, 3)].id,
                 router_term(&requester_core->router, 3) + 1);
    assert_true(cluster_all_behind_since_ms(requester_core) == 0);
    sim->silent_group = 3;
    sim_run(sim, 2 * SCATTER_WAIT_MS);
    assert_true(cluster_all_behind_since_ms(requester_core) != 0);
    const struct query query = awards_query(10);
    sim->fate = note_since;
    run_query(requester, &query);
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    assert_true(reported_since_ms != 0);
    assert_true(last_reply.reply.behind_since_ms == reported_since_ms);
    play_fini(&play);
}

static bool is_held(uint32_t range)
{
    for (uint32_t node = 0; node < NODES; node++) {
        if (!sim->nodes[node].off && disk_find(&sim->nodes[node].disk, range) != NULL)
            return true;
    }
    return false;
}

TEST(ranges_without_a_live_replica_are_named)
{
    begin();
    settle(claim_rare(0, PLAY_RARE));
    uint32_t left = 0;
    for (uint32_t node = 0; node < NODES; node++) {
        if (disk_find(&sim->nodes[node].disk, 3) != NULL)
            sim_off(sim, node);
        else
            left = node;
    }
    assert_false(is_held(3));
    sim_run(sim, 2 * SCATTER_WAIT_MS);
    const struct query queries[] = {
        awards_query(10),
        around_query(3, 0, 10),
        {.kind = QUERY_PLAYERS, .hunt = PLAY_HUNT, .limit = 10},
        {.kind = QUERY_FINDERS, .hunt = PLAY_HUNT, .limit = 10},
        {.kind = QUERY_WRONG_ANSWERS, .hunt = PLAY_HUNT, .limit = 10},
    };
    for (uint32_t i = 0; i < sizeof queries / sizeof queries[0]; i++) {
        const uint32_t ms = run_query(left, &queries[i]);
        assert_in_range(ms, 0, 50);
        assert_int_equal(last_reply.reply.status, STATUS_NOT_LEADER);
        assert_true(last_reply.reply.missing.count > 0);
        bool named = false;
        for (uint32_t k = 0; k < last_reply.reply.missing.count; k++) {
            assert_false(is_held(last_reply.missing[k]));
            named |= last_reply.missing[k] == 3;
        }
        assert_true(named);
    }
    play_fini(&play);
}

/* The query waits for the next leader. */
TEST(a_query_survives_the_death_of_a_leader)
{
    begin();
    settle(claim_rare(0, PLAY_RARE));
    for (uint32_t dead = 0; dead < NODES; dead++) {
        const uint32_t node = (dead + 1) % NODES;
        const struct query query = awards_query(10);
        sim_off(sim, dead);
        run_query(node, &query);
        assert_awards_are_right();
        const struct query around = around_query(dead, 1, 5);
        run_query(node, &around);
        assert_int_equal(last_reply.reply.status, STATUS_OK);
        assert_int_equal(last_reply.reply.around.count, 5);
        sim_restart(sim, dead);
        sim_settle(sim);
        sim_run(sim, QUIET_MS);
    }
    play_fini(&play);
}

static uint32_t left_to_lose;

static enum sim_fate lose_some(const struct message *message)
{
    if ((message->kind != MESSAGE_QUERY && message->kind != MESSAGE_QUERY_REPLY) ||
        left_to_lose == 0)
        return SIM_ARRIVES;
    left_to_lose--;
    return left_to_lose % 2 == 0 ? SIM_LOST : SIM_TWICE;
}

TEST(lost_query_messages_are_retried)
{
    begin();
    settle(claim_rare(0, PLAY_RARE));
    sim->fate = lose_some;
    for (uint32_t lost = 1; lost < 8; lost++) {
        const struct query query = awards_query(10);
        left_to_lose = lost;
        run_query(NODES - 1, &query);
        assert_awards_are_right();
    }
    play_fini(&play);
}

/* ---- Usage. */

static const struct query usage_query = {.kind = QUERY_USAGE, .hunt = HUNTS_MAX, .limit = 1};

/* After score(4), each range has three players with six finds. */
static void assert_usage_of(uint32_t ranges)
{
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    assert_int_equal(last_reply.usage.players, 3 * ranges);
    assert_int_equal(last_reply.usage.finds, 6 * ranges);
}

TEST(every_node_counts_each_range_once_in_the_usage)
{
    begin();
    score(4);
    sim->fate = lose_some;
    for (uint32_t node = 0; node < NODES; node++) {
        left_to_lose = node;
        run_query(node, &usage_query);
        assert_usage_of(RANGES);
        assert_true(range_set_empty(&last_reply.reply.usage.missing));
    }
    play_fini(&play);
}

TEST(the_usage_leaves_out_and_names_ranges_without_a_live_replica)
{
    begin();
    score(4);
    uint32_t left = 0, held = 0;
    for (uint32_t node = 0; node < NODES; node++) {
        if (disk_find(&sim->nodes[node].disk, 3) != NULL)
            sim_off(sim, node);
        else
            left = node;
    }
    sim_run(sim, 2 * SCATTER_WAIT_MS);
    run_query(left, &usage_query);
    for (uint32_t range = 0; range < RANGES; range++) {
        assert_true(range_set_has(&last_reply.reply.usage.missing, range) == !is_held(range));
        held += is_held(range);
    }
    assert_in_range(held, 1, RANGES - 1);
    assert_usage_of(held);
    play_fini(&play);
}

TEST(a_system_leader_without_a_range_reports_throttled_changes)
{
    begin_with(1);
    score(4);
    for (uint32_t tries = 0; sim_leader(sim, GROUP_SYSTEM) == sim_leader(sim, 0); tries++) {
        assert_true(tries < 20);
        const uint32_t both = sim_leader(sim, 0);
        sim_off(sim, both);
        sim_run(sim, SCATTER_WAIT_MS);
        sim_restart(sim, both);
        sim_run(sim, QUIET_MS);
        sim_settle(sim);
    }
    for (uint32_t node = 0; node < NODES; node++) {
        run_query(node, &usage_query);
        assert_usage_of(1);
        assert_true(last_reply.reply.usage.has_throttled);
    }
    play_fini(&play);
}
