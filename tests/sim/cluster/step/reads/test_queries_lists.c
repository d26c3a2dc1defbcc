/* tests/sim/cluster/step/reads/test_queries_lists.c -- Lists of a hunt's players and of a
 * treasure's claimants, when no node holds all ranges. The lists are compared with the results that
 * the players received. */
#include "cluster/step/state.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scatter_client.h"
#include "tests/sim/lib/scenario.h"

#define NODES    5
#define RANGES   8
#define EPOCH_MS 1000

#define LISTS_MAX SCATTER_LINES_MAX

/* All tests share one cluster, and each builds on the previous one. */
static int begin(void **state)
{
    (void)state;
    memset(&play, 0, sizeof play);
    sim_init_alone(sim, NODES, 3, RANGES, EPOCH_MS);
    scatter_client_begin(sim);
    sim_settle(sim);
    play_find_players(&play);
    play_grow(&play, NODES);
    sim_settle(sim);
    play_define(&play, play_hunt(5));
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    return 0;
}

TEST_GROUP_FIXTURE(begin, scenario_end);

/* ---- Expected values, from the results. */

static int by_position(const void *left, const void *right)
{
    const struct list_position *a = &((const struct list_line *)left)->position;
    const struct list_position *b = &((const struct list_line *)right)->position;
    return list_position_before(a, b) ? -1 : list_position_before(b, a);
}

/* The accepted claims on a treasure, in the published order. */
static uint32_t expect_finders(uint16_t treasure, struct list_line list[LISTS_MAX])
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < play.sent_count; i++) {
        const struct play_sent *sent = &play.sent[i];
        const struct result *result = sim_result(sim, sent->request_id, sent->index);
        if (sent->treasure != treasure || result == NULL || !outcome_accepted(result->outcome))
            continue;
        const struct result receipt = play_receipt(&play, sent);
        assert_true(count < LISTS_MAX);
        list[count++] = (struct list_line){
            .position = {result->hlc, result->range},
            .player = sent->action.player,
            .seq = sent->action.seq,
            .points = receipt.points,
            .outcome = receipt.outcome,
            .log_index = result->log_index,
        };
    }
    if (count > 0)
        qsort(list, count, sizeof *list, by_position);
    return count;
}

static void assert_same_finder(const struct list_line *actual, const struct list_line *expected)
{
    assert_int_equal(by_position(actual, expected), 0);
    assert_true(player_id_equal(&actual->player, &expected->player));
    assert_int_equal(actual->seq, expected->seq);
    assert_int_equal(actual->points, expected->points);
    assert_int_equal(actual->outcome, expected->outcome);
    assert_true(actual->log_index == expected->log_index);
}

/* Computes a player's entry on an epoch's board from the receipts of all their actions. */
static void assert_player_is_right(uint32_t at, uint64_t epoch)
{
    const struct list_line *line = &last_reply.lines[at];
    uint32_t found = 0, won = 0;
    int64_t score = 0;
    uint64_t first = UINT64_MAX;
    for (uint32_t i = 0; i < play.sent_count; i++) {
        const struct play_sent *sent = &play.sent[i];
        if (!player_id_equal(&sent->action.player, &line->player))
            continue;
        const struct result receipt = play_receipt(&play, sent);
        const bool is_found = receipt.outcome == OUTCOME_FOUND && receipt.epoch <= epoch;
        const bool is_won = receipt.outcome == OUTCOME_WON && receipt.final_epoch <= epoch;
        first = receipt.hlc < first ? receipt.hlc : first;
        found += is_found;
        won += is_won;
        score += is_found || is_won ? receipt.points : 0;
        bool named = false;
        for (uint32_t k = 0; k < line->found + (uint32_t)line->won; k++)
            named |= last_reply.named[at][k] == sent->treasure && (k < line->found) == is_found;
        assert_int_equal(named, is_found || is_won);
    }
    assert_true(line->position.hlc == first);
    assert_int_equal(line->found, found);
    assert_int_equal(line->won, won);
    assert_true(line->score == score);
}

/* ---- All nodes return the same, correct lists. */

/* Two of each range claim the rare treasure, others find their own. */
static void play_some(void)
{
    play_claim_everywhere(&play, 0, 2, PLAY_RARE);
    sim_run(sim, 30);
    for (uint16_t i = 0; i < 5; i++) {
        play_claim_everywhere(&play, i, 3, PLAY_OWN + i);
        sim_run(sim, 30);
    }
}

TEST(every_node_lists_the_same_finders_and_players)
{
    static struct list_line expected[LISTS_MAX];
    play_some();
    for (uint32_t round = 0; round < 2; round++) {
        /* At first the rare ones are pending. */
        for (uint32_t node = 0; node < NODES; node++) {
            const struct query query = {
                .kind = QUERY_FINDERS, .hunt = PLAY_HUNT, .limit = 100, .treasure = PLAY_RARE};
            (void)scatter_client_query(sim, node, &query);
            assert_int_equal(last_reply.reply.status, STATUS_OK);
            assert_int_equal(last_reply.reply.list.count, expect_finders(PLAY_RARE, expected));
            assert_int_equal(last_reply.reply.list.count, 2 * RANGES);
            assert_false(last_reply.reply.list.more);
            for (uint32_t i = 0; i < 2 * RANGES; i++)
                assert_same_finder(&last_reply.lines[i], &expected[i]);
            const enum outcome first = round == 0 ? OUTCOME_PENDING : OUTCOME_WON;
            assert_int_equal(last_reply.lines[0].outcome, first);
        }
        play_run_to_epoch(&play, sim_epoch(sim) + 5);
    }
    for (uint32_t node = 0; node < NODES; node++) {
        const struct query query = {.kind = QUERY_PLAYERS, .hunt = PLAY_HUNT, .limit = 100};
        struct global_board *board = cluster_newest_board(core(node));
        (void)scatter_client_query(sim, node, &query);
        assert_int_equal(last_reply.reply.status, STATUS_OK);
        assert_int_equal(last_reply.reply.list.count, 7 * RANGES);
        assert_true(last_reply.reply.list.epoch == board->through);
        for (uint32_t i = 0; i < last_reply.reply.list.count; i++) {
            const struct list_line *line = &last_reply.lines[i];
            assert_true(i == 0 || by_position(line - 1, line) < 0);
            assert_player_is_right(i, board->through);
            assert_int_equal(line->rank,
                             global_board_rank(board, PLAY_HUNT, line->score, &line->player));
        }
        global_board_release(board);
    }
}

/* ---- Pages. */

/* Reads all pages, each from a different node. `meanwhile` may send more actions between pages. */
static uint32_t read_pages(struct query query, void (*meanwhile)(void),
                           struct list_line list[LISTS_MAX])
{
    uint32_t count = 0;
    for (uint32_t page = 0;; page++) {
        (void)scatter_client_query(sim, page % NODES, &query);
        assert_int_equal(last_reply.reply.status, STATUS_OK);
        assert_true(last_reply.reply.list.count <= query.limit);
        for (uint32_t i = 0; i < last_reply.reply.list.count; i++) {
            assert_true(count < LISTS_MAX);
            list[count++] = last_reply.lines[i];
        }
        if (!last_reply.reply.list.more)
            return count;
        assert_true(list_position_before(&query.beyond, &last_reply.reply.list.next));
        query.beyond = last_reply.reply.list.next;
        query.pinned = true;
        query.epoch = last_reply.reply.list.epoch;
        if (meanwhile != NULL)
            meanwhile();
    }
}

TEST(pages_put_together_are_the_whole_list)
{
    static struct list_line expected[LISTS_MAX], list[LISTS_MAX];
    for (uint32_t limit = 1; limit <= 33; limit += 8) {
        const uint32_t found = expect_finders(PLAY_OWN, expected);
        const struct query finders = {
            .kind = QUERY_FINDERS, .hunt = PLAY_HUNT, .limit = limit, .treasure = PLAY_OWN};
        assert_int_equal(read_pages(finders, NULL, list), found);
        for (uint32_t i = 0; i < found; i++)
            assert_same_finder(&list[i], &expected[i]);
        const struct query players = {.kind = QUERY_PLAYERS, .hunt = PLAY_HUNT, .limit = limit};
        const uint32_t count = read_pages(players, NULL, list);
        assert_int_equal(count, 7 * RANGES);
        for (uint32_t i = 1; i < count; i++)
            assert_true(by_position(&list[i - 1], &list[i]) < 0);
    }
}

#define FLOOD 300

static uint32_t served, smallest_served_as;

static enum sim_fate count_served(const struct message *message)
{
    if (message->kind != MESSAGE_QUERY_REPLY)
        return SIM_ARRIVES;
    served++;
    if (message->query_reply->line_count == 1)
        smallest_served_as = served;
    return SIM_LOST;
}

TEST(a_flood_of_requests_is_served_over_many_ticks_and_the_smallest_first)
{
    const uint32_t leader = sim_leader(sim, 0);
    const struct member *sender = &sim->nodes[(leader + 1) % NODES].core->config.self;
    struct caps *caps = &sim->nodes[leader].core->config.caps;
    sim_run(sim, 100); /* a tick forgets the earlier requests */
    caps->apply_work = 1;
    sim->fate = count_served;
    for (uint32_t i = 0; i < FLOOD; i++) {
        struct query_message request = {
            .kind = SCATTER_FINDERS, .hunt = PLAY_HUNT, .treasure = PLAY_OWN, .limit = 100};
        request.limit = i == SERVING_WAITING_MAX ? 1 : request.limit;
        range_set_add(&request.ranges, 0);
        const struct message message = {.kind = MESSAGE_QUERY, .query = &request};
        sim_event(sim, leader,
                  &(struct cluster_event){
                      .kind = EVENT_MESSAGE,
                      .received = {.node = sender->id, .boot = sender->boot, .message = &message}});
    }
    sim_run(sim, 50);
    assert_in_range(served, 2, 50);
    assert_int_equal(smallest_served_as, 2);
    caps->apply_work = 0;
    sim_run(sim, 200);
    assert_int_equal(served, 1 + SERVING_WAITING_MAX);
    sim->fate = NULL;
}

static uint32_t newcomer;

/* Adds a new player to each range, and changes leaders. */
static void play_on(void)
{
    if (newcomer < PLAY_EACH)
        play_claim_everywhere(&play, newcomer++, 1, PLAY_OWN);
    sim_run(sim, 200);
    if (newcomer % 8 != 0)
        return;
    const uint32_t node = newcomer / 8 % NODES;
    sim_off(sim, node);
    sim_run(sim, 50);
    sim_restart(sim, node);
    sim_settle(sim);
}

static bool is_listed(const struct list_line *list, uint32_t count, const struct list_line *wanted)
{
    uint32_t times = 0;
    for (uint32_t i = 0; i < count; i++)
        times += player_id_equal(&list[i].player, &wanted->player);
    assert_true(times <= 1);
    return times == 1;
}

/* Every player who existed before the first page is listed exactly once, even if others join
 * meanwhile. */
TEST(paging_skips_and_repeats_no_player_while_others_join)
{
    static struct list_line before[LISTS_MAX], list[LISTS_MAX];
    newcomer = 7;
    for (enum query_kind kind = QUERY_PLAYERS; kind <= QUERY_FINDERS; kind++) {
        const struct query query = {
            .kind = kind, .hunt = PLAY_HUNT, .limit = 3, .treasure = PLAY_OWN};
        play_run_to_epoch(&play, sim_epoch(sim) + 3);
        const uint32_t there = expect_finders(PLAY_OWN, before);
        const uint32_t count = read_pages(query, play_on, list);
        assert_true(there >= 3 * RANGES);
        assert_true(count >= there);
        for (uint32_t i = 0; i < there; i++)
            assert_true(is_listed(list, count, &before[i]));
        for (uint32_t i = 1; i < count; i++)
            assert_true(by_position(&list[i - 1], &list[i]) < 0);
    }
}

/* ---- Events. */

/* Reads the events after the given positions, and returns their number. */
static uint32_t query_events(uint32_t node, const struct event_positions *cursor)
{
    const struct query query = {.kind = QUERY_EVENTS,
                                .hunt = PLAY_HUNT,
                                .limit = QUERY_LIMIT_MAX,
                                .types = HUNT_EVENTS_ALL,
                                .cursor = cursor};
    const uint32_t ms = scatter_client_query(sim, node, &query);
    assert_true(ms < 400);
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    assert_false(last_reply.reply.events.more);
    for (uint32_t i = 0; i < last_reply.reply.events.count; i++)
        assert_true(last_reply.events[i].hlc > cursor->through[last_reply.events[i].range]);
    return last_reply.reply.events.count;
}

TEST(an_events_query_skips_a_lost_range_and_gets_its_events_later)
{
    static struct event_positions cursor;
    bool holds[NODES];
    play_run_to_epoch(&play, sim_epoch(sim) + 3);
    const uint32_t all = query_events(0, &cursor);
    assert_true(range_set_empty(&last_reply.reply.events.silent));
    assert_true(all > 2 * 7 * RANGES);
    for (uint32_t node = 0; node < NODES; node++)
        holds[node] = cluster_range_state(core(node), 0) != NULL;
    uint32_t queried = 0;
    for (uint32_t node = 0; node < NODES; node++) {
        if (holds[node])
            sim_off(sim, node);
        else
            queried = node;
    }
    const uint32_t some = query_events(queried, &cursor);
    assert_true(range_set_has(&last_reply.reply.events.silent, 0));
    assert_true(last_reply.reply.events.complete == 0);
    assert_in_range(some, 1, all - 1);
    cursor = last_reply.cursor;
    for (uint32_t node = 0; node < NODES; node++) {
        if (holds[node])
            sim_restart(sim, node);
    }
    sim_settle(sim);
    play_run_to_epoch(&play, sim_epoch(sim) + 3);
    assert_int_equal(query_events(queried, &cursor), all - some);
    assert_true(last_reply.reply.events.complete > 0);
}

/* ---- Final lists. */

static bool is_final(uint32_t node)
{
    const struct query query = {.kind = QUERY_PLAYERS, .hunt = PLAY_HUNT, .limit = LISTS_MAX};
    (void)scatter_client_query(sim, node, &query);
    assert_int_equal(last_reply.reply.status, STATUS_OK);
    return last_reply.reply.list.final;
}

TEST(a_list_is_final_only_once_it_counts_every_settled_claim)
{
    struct definition *definition = play_hunt(5);
    definition->has_closes_at = true;
    definition->closes_at_ms = (int64_t)((SIM_START_US + sim->now_us) / 1000) + 6 * EPOCH_MS;
    const uint64_t last =
        epoch_of(hlc_from_us((uint64_t)definition->closes_at_ms * 1000), EPOCH_MS);
    play_define(&play, definition);
    play_run_to_epoch(&play, last - 1);
    play_claim_everywhere(&play, 0, 1, PLAY_BELL);
    for (uint32_t queries = 0; !is_final(queries % NODES); queries++) {
        assert_true(queries < 1000);
        sim_run(sim, 50);
    }
    assert_true(sim_epoch(sim) > last);
    int64_t scores = 0, points = 0;
    for (uint32_t i = 0; i < last_reply.reply.list.count; i++)
        scores += last_reply.lines[i].score;
    for (uint32_t treasure = 0; treasure < PLAY_TREASURES; treasure++) {
        static struct list_line claims[LISTS_MAX];
        for (uint32_t i = expect_finders((uint16_t)treasure, claims); i-- > 0;) {
            assert_int_not_equal(claims[i].outcome, OUTCOME_PENDING);
            points += claims[i].points;
        }
    }
    assert_true(scores == points);
}

TEST(a_list_is_not_final_until_it_counts_a_correction)
{
    const struct correction bonus = {.kind = CORRECTION_ADJUST,
                                     .hunt = PLAY_HUNT,
                                     .player = play.players[0][0],
                                     .key = {.text = "bonus"},
                                     .points = 7};
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    sim_event(sim, sim_leader(sim, 0),
              &(struct cluster_event){
                  .kind = EVENT_CORRECT,
                  .correct = {.request_id = ++play.request_id, .correction = &bonus}});
    SIM_AWAIT(sim, sim->answer_request_id == play.request_id, 1000);
    assert_int_equal(sim->answer.corrected.status, STATUS_OK);
    for (uint32_t node = 0; node < NODES; node++)
        assert_false(is_final(node));
    play_run_to_epoch(&play, sim_epoch(sim) + 2);
    for (uint32_t node = 0; node < NODES; node++)
        assert_true(is_final(node));
}

TEST(a_list_is_not_final_once_a_reopening_is_published)
{
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    assert_true(is_final(0));
    play_define(&play, play_hunt(5));
    sim_run(sim, EPOCH_MS / 2);
    for (uint32_t node = 0; node < NODES; node++)
        assert_false(is_final(node));
    assert_true(sim_epoch(sim) < sim->defined.active_from_epoch);
}

TEST(a_list_of_a_hunt_ended_retroactively_is_not_final_while_claims_are_pending)
{
    const int64_t past_ms = (int64_t)((SIM_START_US + sim->now_us) / 1000);
    play_define(&play, play_hunt(100));
    play_run_to_epoch(&play, sim->defined.active_from_epoch + 3);
    struct definition *definition = play_hunt(100);
    definition->has_closes_at = true;
    definition->closes_at_ms = past_ms;
    const struct play_sent *sent = play_claim(&play, 0, PLAY_EACH - 1, PLAY_RARE);
    sim->fate = sim_lose_summaries;
    play_define(&play, definition);
    play_run_to_epoch(&play, sim->defined.active_from_epoch + 1);
    assert_int_equal(play_receipt(&play, sent).outcome, OUTCOME_PENDING);
    assert_false(is_final(0));
    sim->fate = NULL;
    sim_run(sim, 5 * EPOCH_MS);
    assert_true(is_final(0));
}
