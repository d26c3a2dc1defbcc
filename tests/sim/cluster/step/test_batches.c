/* tests/sim/cluster/step/test_batches.c -- Actions, queries, pulls and snapshots beyond the core's
 * batch sizes and caps, at their default values. */
#include "cluster/query_message.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/disk_snapshot.h"
#include "tests/sim/lib/scenario.h"

#define EPOCH_MS 1000

/* The defaults that are private to the files that enforce them. */
#define WAITING_MAX     (8 * ENTRY_ACTIONS_MAX)
#define QUERIES_MAX     256
#define LOOKS_MAX       65536
#define PULL_MAX        64
#define TURN_CHUNKS_MAX 2

#define PLAYERS_MAX 70000

static struct action claims[PLAYERS_MAX];

/* Replies to `claims`, by index. */
static enum outcome outcomes[PLAYERS_MAX];
static uint32_t reply_count;

/* A request's id is the index of its first claim, plus one. */
static void note_reply(const struct reply *reply)
{
    const uint64_t index = reply->request_id - 1 + reply->index;
    assert_true(index < PLAYERS_MAX);
    assert_int_equal(outcomes[index], OUTCOME_NONE);
    assert_memory_equal(&reply->result.player, &claims[index].player, sizeof claims[0].player);
    outcomes[index] = reply->result.outcome;
    reply_count++;
}

static void begin(uint32_t nodes, uint32_t ranges)
{
    sim_init_empty(sim, nodes, ranges, EPOCH_MS);
    sim->settings.players_max = ranges * PLAYERS_MAX;
    sim->replied = note_reply;
    sim_found(sim, nodes);
    play_begin(&play, play_hunt(1));
}

/* One claim on PLAY_OWN for each of `count` players, who all belong to the first `ranges` ranges.
 */
static void make_claims(uint32_t count, uint32_t ranges)
{
    for (uint32_t made = 0, tried = 0; made < count; tried++) {
        struct action claim = {
            .kind = ACTION_CLAIM, .seq = 1, .player = {.bytes = {1}}, .x = 100 * PLAY_OWN};
        memcpy(&claim.player.bytes[8], &tried, sizeof tried);
        if (hash_range(hash_player(&claim.player), sim->settings.ranges) < ranges)
            claims[made++] = claim;
    }
}

/* Sends the claims from `first` up to `end` in full requests, all in one turn. */
static void send_claims(uint32_t node, uint32_t first, uint32_t end)
{
    static struct cluster_event requests[PLAYERS_MAX / ACTIONS_PER_REQUEST_MAX + 1];
    uint32_t count = 0;
    memset(&outcomes[first], 0, (end - first) * sizeof outcomes[0]);
    reply_count = 0;
    for (uint32_t at = first; at < end; at += ACTIONS_PER_REQUEST_MAX) {
        const uint32_t size =
            end - at < ACTIONS_PER_REQUEST_MAX ? end - at : ACTIONS_PER_REQUEST_MAX;
        requests[count++] = (struct cluster_event){
            .kind = EVENT_ACTIONS,
            .actions = {.request_id = at + 1, .list = &claims[at], .count = size},
        };
    }
    sim_turn(sim, node, requests, count);
}

/* The wait is shorter than that of any retry. */
static void await_outcome(uint32_t first, uint32_t end, enum outcome outcome)
{
    for (uint32_t i = first, ms = 0; i < end; i++) {
        for (; outcomes[i] == OUTCOME_NONE; ms++) {
            assert_true(ms < 200);
            sim_run(sim, 1);
        }
        assert_int_equal(outcomes[i], outcome);
    }
}

static void claim_all(uint32_t node, uint32_t count)
{
    for (uint32_t first = 0; first < count; first += ENTRY_ACTIONS_MAX) {
        const uint32_t end = count - first < ENTRY_ACTIONS_MAX ? count : first + ENTRY_ACTIONS_MAX;
        send_claims(node, first, end);
        await_outcome(first, end, OUTCOME_FOUND);
    }
}

/* --- Actions ---------------------------------------------------------------------------------- */

/* Returns the largest number of actions in one entry of range 0. */
static uint32_t largest_entry(uint32_t node)
{
    const struct disk_group *group = disk_find(&sim->nodes[node].disk, 0);
    uint32_t largest = 0;
    for (uint64_t i = 0; i < group->count; i++) {
        const struct log_entry *entry = &group->entries[i];
        struct record record;
        if (entry->type == ENTRY_COMMAND &&
            record_decode(&record, entry->data, entry->bytes) == STATUS_OK &&
            record.kind == RECORD_ACTIONS && record.count > largest)
            largest = record.count;
    }
    return largest;
}

TEST(actions_beyond_one_entry_go_into_the_next)
{
    const uint32_t count = ENTRY_ACTIONS_MAX + 1;
    begin(3, 1);
    const uint32_t leader = sim_leader(sim, 0);
    make_claims(count, 1);
    send_claims(leader, 0, count);
    await_outcome(0, count, OUTCOME_FOUND);
    assert_int_equal(largest_entry(leader), ENTRY_ACTIONS_MAX);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

TEST(actions_beyond_the_waiting_cap_are_rejected_and_can_be_retried)
{
    const uint32_t count = WAITING_MAX + 10;
    begin(3, 1);
    const uint32_t leader = sim_leader(sim, 0);
    make_claims(count, 1);
    send_claims(leader, 0, count);
    assert_int_equal(reply_count, count - WAITING_MAX);
    await_outcome(WAITING_MAX, count, OUTCOME_UNAVAILABLE);
    await_outcome(0, WAITING_MAX, OUTCOME_FOUND);
    struct board_entry entry;
    assert_false(
        engine_board_entry(play_leading(&play, 0), PLAY_HUNT, &claims[WAITING_MAX].player, &entry));

    send_claims(leader, WAITING_MAX, count);
    await_outcome(WAITING_MAX, count, OUTCOME_FOUND);
    play_fini(&play);
}

static uint32_t largest_forward, largest_results;

static enum sim_fate measure_forwarding(const struct message *message)
{
    if (message->kind == MESSAGE_FORWARD && message->forward.count > largest_forward)
        largest_forward = message->forward.count;
    if (message->kind == MESSAGE_RESULTS && message->results.count > largest_results)
        largest_results = message->results.count;
    return SIM_ARRIVES;
}

TEST(forwarded_actions_and_their_results_are_split_into_messages)
{
    const uint32_t count = 3 * FORWARD_ACTIONS_MAX + 1;
    begin(3, 1);
    const uint32_t leader = sim_leader(sim, 0);
    sim->fate = measure_forwarding;
    make_claims(count, 1);
    send_claims((leader + 1) % 3, 0, count);
    await_outcome(0, count, OUTCOME_FOUND);
    assert_true(largest_entry(leader) > FORWARD_ACTIONS_MAX);
    assert_int_equal(largest_forward, FORWARD_ACTIONS_MAX);
    assert_int_equal(largest_results, FORWARD_ACTIONS_MAX);
    play_fini(&play);
}

/* --- Queries ---------------------------------------------------------------------------------- */

static uint32_t answers_ok;

static void count_ok(const struct query_reply *reply)
{
    answers_ok += reply->status == STATUS_OK;
}

TEST(a_query_beyond_the_cap_is_rejected_and_can_be_retried)
{
    const struct query query = {.kind = QUERY_FINDERS, .limit = 10, .treasure = PLAY_OWN};
    begin(3, 1);
    const uint32_t follower = (sim_leader(sim, 0) + 1) % 3;
    sim->answered = count_ok;
    for (uint32_t i = 0; i <= QUERIES_MAX; i++)
        sim_query(sim, follower, &query);
    assert_int_equal(sim->answer_count, 1);
    assert_int_equal(sim->answer.status, STATUS_FULL);
    sim_run(sim, 50);
    assert_int_equal(answers_ok, QUERIES_MAX);
    sim_query(sim, follower, &query);
    sim_run(sim, 50);
    assert_int_equal(answers_ok, QUERIES_MAX + 1);
    play_fini(&play);
}

/* All pages of one query. */
static struct listing {
    struct query query; /* for the next page */
    struct event_positions cursor;
    bool more;
    uint32_t first_page; /* its length */
    uint32_t pages, count, treasures;
    struct player_id players[2 * QUERY_LIMIT_MAX];
} listing;

static void list_player(const struct player_id *player)
{
    assert_true(listing.count < sizeof listing.players / sizeof listing.players[0]);
    listing.players[listing.count++] = *player;
}

static void collect_lines(const struct list_answer *page)
{
    for (uint32_t i = 0; i < page->count; i++) {
        const struct list_line *line = &page->lines[i];
        assert_true(list_position_before(&listing.query.beyond, &line->position));
        listing.query.beyond = line->position;
        list_player(&line->player);
        for (uint32_t j = 0; j < line->found; j++)
            assert_int_equal(line->treasures[j], PLAY_OWN + j);
        listing.treasures += line->found;
    }
    listing.query.beyond = page->next;
    listing.more = page->more;
}

static void collect_events(const struct events_answer *page)
{
    for (uint32_t i = 0; i < page->count; i++)
        list_player(&page->list[i].player);
    listing.cursor = *page->cursor;
    listing.query.cursor = &listing.cursor;
    listing.more = page->more;
}

static void collect_page(const struct query_reply *reply)
{
    assert_int_equal(reply->status, STATUS_OK);
    if (listing.query.kind == QUERY_EVENTS)
        collect_events(&reply->events);
    else
        collect_lines(&reply->list);
    if (listing.pages++ == 0)
        listing.first_page = listing.count;
}

static void list_all(struct query query)
{
    listing = (struct listing){.query = query, .more = true};
    listing.query.limit = QUERY_LIMIT_MAX;
    sim->answered = collect_page;
    for (uint32_t queries = 1; listing.more; queries++) {
        assert_true(queries < 10);
        const struct query next = listing.query;
        sim_query(sim, 0, &next);
        sim_run(sim, 10);
        assert_int_equal(listing.pages, queries);
    }
}

/* Lists of players show what the newest board counts. */
static void await_board(void)
{
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    sim_run(sim, 100);
}

/* The sparse hunt has one player in each block of records, so that no block is skipped. A node
 * divides its scan budget between its ranges. */
#define SPARSE_HUNT   1
#define SPARSE_STEP   64
#define SPARSE_RANGES 2
#define SPARSE_COUNT  ((PLAYERS_MAX + SPARSE_STEP - 1) / SPARSE_STEP)
#define SPARSE_PAGE   (LOOKS_MAX / SPARSE_RANGES / SPARSE_STEP)

static int begin_sparse(void **state)
{
    (void)state;
    begin(1, SPARSE_RANGES);
    struct definition *definition = play_hunt(1);
    assert_int_equal(name_set(&definition->hunt, "sparse", 6), STATUS_OK);
    play_define(&play, definition);
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    make_claims(PLAYERS_MAX, 1);
    for (uint32_t i = 0; i < PLAYERS_MAX; i += SPARSE_STEP)
        claims[i].hunt = SPARSE_HUNT;
    claim_all(0, PLAYERS_MAX);
    await_board();
    return 0;
}

/* The listing is the last `count` players of the sparse hunt, and its first page is short. */
static void assert_sparse_listing(uint32_t count)
{
    assert_int_equal(listing.first_page, SPARSE_PAGE);
    assert_int_equal(listing.count, count);
    for (size_t i = 0; i < count; i++)
        assert_memory_equal(&listing.players[i],
                            &claims[(SPARSE_COUNT - count + i) * SPARSE_STEP].player,
                            sizeof listing.players[i]);
}

TEST_WITH(players_beyond_the_scan_budget_come_on_later_pages, begin_sparse, scenario_end)
{
    list_all((struct query){.kind = QUERY_PLAYERS, .hunt = SPARSE_HUNT});
    assert_sparse_listing(SPARSE_COUNT);
}

TEST_WITH(finders_beyond_the_scan_budget_come_on_later_pages, begin_sparse, scenario_end)
{
    list_all((struct query){.kind = QUERY_FINDERS, .hunt = SPARSE_HUNT, .treasure = PLAY_OWN});
    assert_sparse_listing(SPARSE_COUNT);
}

TEST_WITH(events_beyond_the_scan_budget_come_on_later_pages, begin_sparse, scenario_end)
{
    list_all((struct query){.kind = QUERY_EVENTS, .hunt = SPARSE_HUNT, .types = HUNT_EVENTS_ALL});
    assert_sparse_listing(SPARSE_COUNT);
}

TEST_WITH(the_newest_events_reach_back_only_as_far_as_the_scan_budget, begin_sparse, scenario_end)
{
    list_all((struct query){
        .kind = QUERY_EVENTS, .hunt = SPARSE_HUNT, .types = HUNT_EVENTS_ALL, .newest = true});
    assert_sparse_listing(SPARSE_PAGE);
    assert_true(listing.cursor.through[0] == range_state_last_hlc(cluster_range_state(core(0), 0)));
}

/* A full page of players who have each found all treasures. Rows must ascend, which rules out
 * duplicates. */
static void list_players_with_many_treasures(void)
{
    make_claims(QUERY_LIMIT_MAX, sim->settings.ranges);
    for (uint32_t treasure = 0; treasure < PLAY_OWN_MAX; treasure++) {
        claim_all(0, QUERY_LIMIT_MAX);
        for (uint32_t i = 0; i < QUERY_LIMIT_MAX; i++) {
            claims[i].seq++;
            claims[i].x += 100;
        }
    }
    await_board();
    list_all((struct query){.kind = QUERY_PLAYERS});
    assert_int_equal(listing.first_page, LIST_TREASURES_MAX / PLAY_OWN_MAX);
    assert_int_equal(listing.count, QUERY_LIMIT_MAX);
    assert_int_equal(listing.treasures, QUERY_LIMIT_MAX * PLAY_OWN_MAX);
}

TEST(a_page_ends_where_the_treasures_of_one_node_exceed_the_cap)
{
    begin(1, 3);
    list_players_with_many_treasures();
    play_fini(&play);
}

TEST(a_page_ends_where_the_treasures_of_several_nodes_exceed_the_cap)
{
    begin(3, 3);
    assert_int_not_equal(sim_leader(sim, 0), sim_leader(sim, 1));
    list_players_with_many_treasures();
    play_fini(&play);
}

/* --- Summaries -------------------------------------------------------------------------------- */

static uint64_t pull_round_us;
static uint32_t round_pulls, most_pulls;

static enum sim_fate count_pulls(const struct message *message)
{
    if (message->kind != MESSAGE_PULL)
        return SIM_ARRIVES;
    round_pulls = sim->now_us == pull_round_us ? round_pulls + 1 : 1;
    pull_round_us = sim->now_us;
    most_pulls = round_pulls > most_pulls ? round_pulls : most_pulls;
    return SIM_ARRIVES;
}

/* The node joins after the summaries were pushed. */
TEST(summaries_beyond_one_round_of_pulls_come_in_the_next)
{
    sim_init_alone(sim, 2, 1, PULL_MAX + 8, 5 * EPOCH_MS);
    sim_settle(sim);
    const uint64_t epoch = sim_epoch(sim);
    await_board();
    sim->fate = count_pulls;
    sim_join(sim, 1, 0);
    sim_run(sim, 1000);
    assert_int_equal(most_pulls, PULL_MAX);
    assert_true(has_complete_board(1, epoch));
    play_fini(&play);
}

/* --- Snapshots -------------------------------------------------------------------------------- */

/* Returns the snapshot of range 0 on node 0, or NULL if none has begun. */
static const struct disk_snapshot *find_snapshot(void)
{
    const struct disk_snapshot *snapshot = sim->nodes[0].disk.snapshots;
    while (snapshot != NULL && snapshot->group != 0)
        snapshot = snapshot->next;
    return snapshot;
}

TEST(a_busy_turn_writes_only_its_share_of_a_snapshot)
{
    const uint32_t count = 20000;
    begin(1, 1);
    make_claims(count, 1);
    claim_all(0, count);
    sim_restart_with_snapshots(sim, 0, 100000);
    SIM_AWAIT(sim, find_snapshot() != NULL, 1000);

    /* Every step of a turn may write a chunk. */
    struct cluster_event steps[2 * TURN_CHUNKS_MAX];
    for (uint32_t i = 0; i < 2 * TURN_CHUNKS_MAX; i++)
        steps[i] = (struct cluster_event){.kind = EVENT_FLUSH};
    const uint32_t before = find_snapshot()->count;
    for (uint32_t turn = 1; turn <= 2; turn++) {
        sim_turn(sim, 0, steps, 2 * TURN_CHUNKS_MAX);
        assert_int_equal(find_snapshot()->count, before + turn * TURN_CHUNKS_MAX);
    }

    sim_run(sim, 100);
    assert_true(disk_find(&sim->nodes[0].disk, 0)->snapshot_index > 0);
    sim_restart(sim, 0);
    sim_settle(sim);
    struct board_entry entry;
    for (uint32_t i = 0; i < count; i++)
        assert_true(
            engine_board_entry(play_leading(&play, 0), PLAY_HUNT, &claims[i].player, &entry));
    play_fini(&play);
}
