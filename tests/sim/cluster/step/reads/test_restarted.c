/* tests/sim/cluster/step/reads/test_restarted.c -- Reads from restarted replicas, whose snapshots
 * still have an erased player, a removed name and a revoked token. */
#include "cluster/epochs/summary_codec.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scatter_client.h"
#include "tests/sim/lib/disk_snapshot.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define NODES    6
#define REPLICAS 5 /* so that two replicas can outlive the quorum */
#define RANGE    0 /* the only one, so that one replica can supply a complete board */
#define EPOCH_MS 500

#define SOON_MS    100
#define NOTICED_MS 5000

#define OLD_NAME  "Otters"
#define OLD_TOKEN 1 /* its generation */

/* The players, by what happens to them after the snapshot. */
enum { ERASED, UNNAMED, REVOKED, DECOY, PLAYERS };

static const enum query_kind LISTS[] = {QUERY_AWARDS,  QUERY_AROUND,        QUERY_PLAYERS,
                                        QUERY_FINDERS, QUERY_WRONG_ANSWERS, QUERY_PHOTOS};

static uint32_t holders[REPLICAS]; /* the oldest first */
static uint32_t stranger;          /* the node without a replica */
static uint64_t old_epoch;         /* the last one that the snapshots have a board of */

static const struct player_id *player(uint32_t number)
{
    return &play.players[RANGE][number];
}

static uint32_t node_of(uint64_t id)
{
    uint32_t node = 0;
    while (node < NODES && sim->members[node].id != id)
        node++;
    return node;
}

static void command(struct player_command what)
{
    play_submit_player_command(&play, sim_leader(sim, RANGE), &what);
    SIM_AWAIT(sim, sim->answer_request_id == play.request_id, SCATTER_WAIT_MS);
    assert_int_equal(sim->answer.status, STATUS_OK);
    assert_int_equal(sim->answer.done.status, STATUS_OK);
}

/* Generation 0 stands for the next one. */
static struct player_command renewal(uint32_t number, uint8_t generation)
{
    return (struct player_command){.kind = RECORD_RENEW,
                                   .hunt = PLAY_HUNT,
                                   .player = *player(number),
                                   .bytes = RENEW_BYTES,
                                   .body = {generation}};
}

static bool find_holders(void)
{
    const struct placed *placed = &system_state_placement(system_of(0))->groups[RANGE];
    if (placed->count != REPLICAS)
        return false;
    for (uint32_t i = 0; i < REPLICAS; i++) {
        holders[i] = node_of(placed->list[i].node);
        if (cluster_voters(core(holders[i]), RANGE) != REPLICAS)
            return false;
    }
    for (stranger = 0; stranger < NODES && roster_holds(&play, stranger, RANGE);)
        stranger++;
    return stranger < NODES;
}

static bool all_have_snapshots(void)
{
    for (uint32_t i = 0; i < REPLICAS; i++) {
        struct cluster_snapshot snapshot;
        if (!cluster_snapshot(core(holders[i]), RANGE, &snapshot) || snapshot.index == 0)
            return false;
    }
    return true;
}

/* The purge of an erasure takes the snapshots. */
static int set_up(void **state)
{
    (void)state;
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, NODES, 1, EPOCH_MS);
    sim->snapshot_bytes = UINT32_MAX;
    sim->settings.founding_replicas = REPLICAS;
    sim->settings.replace_after_ms = 3600 * 1000;
    found_three_and_join();
    SIM_POLL(sim, find_holders(), PLAY_GROWN_MS, 10);
    play_begin(&play, play_hunt(1));
    for (uint32_t number = 0; number < PLAYERS; number++) {
        assert_int_equal(play_now(&play, RANGE, number, PLAY_OWN).outcome, OUTCOME_FOUND);
        command(renewal(number, OLD_TOKEN));
        command(play_naming(player(number), number <= UNNAMED ? OLD_NAME : "Herons"));
    }
    command(play_erasure(player(DECOY), player(PLAYERS + DECOY)));
    SIM_POLL(sim, all_have_snapshots(), 60000, 10);
    old_epoch = sim_epoch(sim) - 2;
    assert_true(find_holders());
    return 0;
}

TEST_FIXTURE(set_up, scenario_end);

/* Runs until running nodes have dropped the boards from before. A backup defers the next purge. */
static void remove_names_and_tokens(void)
{
    for (uint32_t node = 0; node < NODES; node++) {
        if (!sim->nodes[node].off)
            sim_event(sim, node, &(struct cluster_event){.kind = EVENT_BACKUP});
    }
    command(play_erasure(player(ERASED), player(PLAYERS + ERASED)));
    command(play_naming(player(UNNAMED), ""));
    command(renewal(REVOKED, 0));
    play_run_to_epoch(&play, sim_epoch(sim) + BOARDS_KEPT + 2);
    scatter_client_begin(sim);
}

static void lose_range(uint32_t survivors)
{
    for (uint32_t i = survivors; i < REPLICAS; i++)
        sim_off(sim, holders[i]);
    sim_run(sim, NOTICED_MS);
}

static bool holds_old_name(uint32_t node)
{
    struct player_name name;
    (void)engine_name(play_engine(&play, node, RANGE), PLAY_HUNT, player(ERASED), &name);
    return strcmp(name.text, OLD_NAME) == 0;
}

static void restart(uint32_t node)
{
    sim_off(sim, node);
    sim_restart(sim, node);
    sim_run(sim, 2 * NOTICED_MS);
    assert_true(holds_old_name(node));
}

/* --- Reads ------------------------------------------------------------------------------------ */

static enum status run_query(uint32_t node, enum query_kind kind, uint32_t number,
                             uint16_t generation)
{
    const struct query query = {.kind = kind,
                                .hunt = PLAY_HUNT,
                                .player = *player(number),
                                .generation = generation,
                                .seq = 1,
                                .limit = 10,
                                .treasure = PLAY_OWN,
                                .types = HUNT_EVENTS_ALL};
    sim->answered = kind >= QUERY_AWARDS ? scatter_client_keep : NULL;
    if (kind >= QUERY_AWARDS)
        (void)scatter_client_query(sim, node, &query);
    else
        sim_query(sim, node, &query);
    return sim->answer.status;
}

/* Asks the holders in turn, as the routes do. */
static enum status read_page(uint32_t node, uint32_t number, uint16_t generation)
{
    enum status status = STATUS_NOT_LEADER;
    for (uint32_t declined = 0; status == STATUS_NOT_LEADER && declined < REPLICAS; declined++) {
        const uint32_t holder = node_of(cluster_range_holder(core(node), RANGE, declined));
        if (holder < NODES)
            status = run_query(holder, QUERY_PLAYER, number, generation);
    }
    return status;
}

/* Returns the number of events. */
static uint32_t read_events(uint32_t node)
{
    assert_int_equal(run_query(node, QUERY_EVENTS, ERASED, 0), STATUS_OK);
    for (uint32_t i = 0; i < last_reply.reply.events.count; i++)
        assert_string_not_equal(last_reply.events[i].name.text, OLD_NAME);
    return last_reply.reply.events.count;
}

static void assert_no_old_board(uint32_t node)
{
    for (uint64_t epoch = old_epoch - BOARDS_KEPT; epoch <= sim_epoch(sim); epoch++) {
        struct global_board *board = cluster_board(core(node), epoch);
        const struct global_hunt *hunt = board != NULL ? global_board_hunt(board, PLAY_HUNT) : NULL;
        const bool listed = hunt != NULL && global_hunt_entry(hunt, player(ERASED)) != NULL;
        global_board_release(board);
        if (listed)
            fail_msg("node %u has the erased player on the board of epoch %llu", node,
                     (unsigned long long)epoch);
    }
}

static uint64_t pulled_epoch;
static bool was_sent;

static enum sim_fate watch_summaries(const struct message *message)
{
    struct summary_preview preview;
    was_sent |= message->kind == MESSAGE_SUMMARY &&
                summary_preview(&preview, message->summary.data, message->summary.bytes) &&
                preview.from <= pulled_epoch && pulled_epoch <= preview.through;
    return SIM_ARRIVES;
}

static bool answers_pull(uint32_t node, uint64_t epoch)
{
    const struct message pull = {.kind = MESSAGE_PULL, .pull = {.range = RANGE, .epoch = epoch}};
    pulled_epoch = epoch;
    was_sent = false;
    sim->fate = watch_summaries;
    sim_event(sim, node,
              &(struct cluster_event){.kind = EVENT_MESSAGE,
                                      .received = {.node = sim->members[stranger].id,
                                                   .boot = sim->nodes[stranger].boot,
                                                   .message = &pull}});
    sim_run(sim, SOON_MS);
    return was_sent;
}

/* --- Lost ranges ------------------------------------------------------------------------------ */

TEST(the_restarted_survivor_of_a_lost_range_serves_nothing)
{
    const uint32_t survivor = holders[0];
    struct cluster_backup offer;
    remove_names_and_tokens();
    const uint64_t new_epoch = sim_epoch(sim) - 2;
    lose_range(1);
    assert_true(answers_pull(survivor, new_epoch));
    restart(survivor);
    for (uint32_t number = ERASED; number <= REVOKED; number++) {
        for (enum query_kind kind = QUERY_PLAYER; kind <= QUERY_AUDIT; kind++) {
            assert_int_equal(run_query(survivor, kind, number, 0), STATUS_NOT_LEADER);
            assert_int_equal(run_query(survivor, kind, number, OLD_TOKEN), STATUS_NOT_LEADER);
        }
    }
    const uint32_t nodes[] = {survivor, stranger};
    for (uint32_t i = 0; i < 2; i++) {
        const uint64_t began_us = sim->now_us;
        for (size_t list = 0; list < sizeof LISTS / sizeof LISTS[0]; list++)
            assert_int_not_equal(run_query(nodes[i], LISTS[list], UNNAMED, 0), STATUS_OK);
        assert_int_equal(read_events(nodes[i]), 0);
        assert_true(range_set_has(&last_reply.reply.events.silent, RANGE));
        assert_in_range((sim->now_us - began_us) / 1000, 0, 7 * SOON_MS);
        assert_no_old_board(nodes[i]);
    }
    assert_false(answers_pull(survivor, old_epoch));
    assert_false(cluster_backup(core(survivor), RANGE, 0, &offer));
}

TEST(reads_find_the_survivor_that_has_not_restarted)
{
    remove_names_and_tokens();
    lose_range(2);
    restart(holders[0]);
    const uint32_t nodes[] = {holders[0], stranger};
    for (uint32_t i = 0; i < 2; i++) {
        for (uint32_t number = ERASED; number <= UNNAMED; number++) {
            assert_int_equal(read_page(nodes[i], number, 0), STATUS_OK);
            assert_string_equal(sim->answer.name.text, "");
            assert_int_not_equal(sim->answer.behind_since_ms, 0);
        }
        assert_int_equal(read_page(nodes[i], ERASED, OLD_TOKEN), STATUS_CONFLICT);
        assert_int_equal(read_page(nodes[i], REVOKED, OLD_TOKEN), STATUS_CONFLICT);
        assert_int_equal(run_query(nodes[i], QUERY_AWARDS, ERASED, 0), STATUS_OK); /* two rounds */
        assert_int_equal(run_query(nodes[i], QUERY_FINDERS, ERASED, 0), STATUS_OK);
        assert_int_equal(last_reply.reply.list.count, PLAYERS);
        assert_in_range(read_events(nodes[i]), PLAYERS, 10);
    }
}

/* --- Catching up ------------------------------------------------------------------------------ */

static uint64_t last_delivered;

static enum sim_fate lose_new_entries(const struct message *message)
{
    const struct group_message *group = &message->group;
    return message->kind == MESSAGE_GROUP && group->group == RANGE && group->type == GROUP_APPEND &&
                   group->append.count > 0 && group->append.previous_index == last_delivered
               ? SIM_LOST
               : SIM_ARRIVES;
}

TEST(hearing_a_leader_does_not_make_a_replica_readable)
{
    const uint32_t node = holders[0];
    const char *reason;
    sim_off(sim, node);
    sim_run(sim, NOTICED_MS);
    remove_names_and_tokens();
    last_delivered = play_log_end(&play, node, RANGE);
    sim->fate = lose_new_entries;
    restart(node);
    assert_int_equal(cluster_range_live_leader(core(node), RANGE),
                     sim->members[sim_leader(sim, RANGE)].id);
    assert_in_range(read_events(node), PLAYERS, 10);
    assert_false(cluster_ready(core(node), &reason));
    assert_false(cluster_stays_ready(core(node), &reason));
    assert_false(cluster_accepts_traffic(core(node), &reason));
    lose_range(2);
    assert_int_equal(run_query(node, QUERY_PLAYER, ERASED, 0), STATUS_NOT_LEADER);
    assert_int_equal(read_page(node, ERASED, 0), STATUS_OK);
    assert_string_equal(sim->answer.name.text, "");
}

TEST(a_replica_that_has_caught_up_serves_and_never_shows_an_old_board)
{
    const uint32_t node = holders[0];
    sim_run(sim, 2 * EPOCH_MS);
    remove_names_and_tokens();
    sim->caps.apply_work = 1; /* so that the replay takes many turns */
    sim_restart(sim, node);
    for (uint32_t ms = 0; ms < NOTICED_MS; ms++) {
        assert_no_old_board(node);
        sim_run(sim, 1);
    }
    assert_true(has_complete_board(node, sim_epoch(sim) - BOARDS_KEPT + 2));
    lose_range(1);
    assert_int_equal(read_page(stranger, REVOKED, OLD_TOKEN + 1), STATUS_OK);
    assert_int_equal(sim->answer.player.page.score, PLAY_OWN_POINTS);
}

static enum sim_fate lose_entries_and_summaries(const struct message *message)
{
    const struct group_message *group = &message->group;
    const bool entries = message->kind == MESSAGE_GROUP && group->group == RANGE &&
                         group->type == GROUP_APPEND && group->append.count > 0;
    return entries ? SIM_LOST : sim_lose_summaries(message);
}

static bool is_storing_snapshot(uint32_t node)
{
    for (const struct disk_snapshot *it = sim->nodes[node].disk.snapshots; it != NULL;
         it = it->next) {
        if (it->group == RANGE && it->committed && !it->stored)
            return true;
    }
    return false;
}

TEST(a_snapshot_that_is_outdated_when_it_is_installed_shows_no_old_board)
{
    const uint32_t node = holders[0];
    sim_off(sim, node);
    sim_run(sim, NOTICED_MS);
    command(play_erasure(player(DECOY), player(PLAYERS + DECOY)));
    const struct disk *leader = &sim->nodes[sim_leader(sim, RANGE)].disk;
    SIM_POLL(sim, disk_find(leader, RANGE)->compacted > play_log_end(&play, node, RANGE), 60000,
             10);
    sim->fate = sim_lose_summaries; /* so that only the snapshot can supply boards */
    sim_restart(sim, node);
    SIM_AWAIT(sim, is_storing_snapshot(node), NOTICED_MS);
    sim->nodes[node].stalled = true;
    remove_names_and_tokens();
    sim->fate = lose_entries_and_summaries;
    sim->nodes[node].stalled = false;
    SIM_AWAIT(sim, sim->nodes[node].disk.adopted > 0, SOON_MS);
    assert_true(holds_old_name(node));
    assert_false(cluster_range_readable(core(node), RANGE));
    assert_no_old_board(node);
    sim->fate = NULL;
    SIM_AWAIT(sim, has_complete_board(node, sim_epoch(sim) - 2), NOTICED_MS);
}
