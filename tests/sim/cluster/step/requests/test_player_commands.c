/* tests/sim/cluster/step/requests/test_player_commands.c -- Player commands: they reach the
 * player's range from any node, despite leader changes and lost messages, and show on boards from
 * their epoch on. */
#include "tests/lib/test.h"
#include "tests/sim/lib/scatter_client.h"
#include "tests/sim/lib/scenario.h"

#define NODES    3
#define RANGES   4
#define EPOCH_MS 2000
#define SUPPLY   3

#define SOON_MS 50   /* a round trip and two disk writes */
#define HELD_MS 3100 /* how long a command waits for a leader */
#define LOST_MS 2000 /* and for a quorum */

/* A node that does not lead the range. */
static uint32_t another(uint32_t range)
{
    return (sim_leader(sim, range) + 1) % NODES;
}

static void send_name(uint32_t node, uint32_t range, uint32_t number, const char *name)
{
    const struct player_command command = play_naming(&play.players[range][number], name);
    play_submit_player_command(&play, node, &command);
}

/* Returns another player id that hashes to the same range. */
static struct player_id other_of(const struct player_id *player, uint8_t first)
{
    const uint32_t range = hash_range(hash_player(player), RANGES);
    struct player_id other = {.bytes = {first}};
    while (hash_range(hash_player(&other), RANGES) != range)
        other.bytes[15]++;
    return other;
}

/* Runs until the command is answered, and returns the time taken. */
static uint32_t answered(uint32_t ms_max)
{
    uint32_t ms = 0;
    for (; sim->answer_request_id != play.request_id; ms++) {
        assert_true(ms <= ms_max);
        sim_run(sim, 1);
    }
    return ms;
}

static void name(uint32_t node, uint32_t range, uint32_t number, const char *text)
{
    send_name(node, range, number, text);
    (void)answered(SOON_MS);
    assert_int_equal(sim->answer.status, STATUS_OK);
    assert_int_equal(sim->answer.done.status, STATUS_OK);
}

static void assert_called(uint32_t range, uint32_t number, const char *expected)
{
    const struct query query = {
        .kind = QUERY_PLAYER, .hunt = PLAY_HUNT, .player = play.players[range][number]};
    sim_query(sim, sim_leader(sim, range), &query);
    assert_int_equal(sim->answer.status, STATUS_OK);
    assert_string_equal(sim->answer.name.text, expected);
}

/* The name beside the player's entry on the board of an epoch, on every node. */
static void assert_on_board(uint64_t epoch, const struct player_id *player, const char *expected)
{
    for (uint32_t node = 0; node < NODES; node++) {
        struct global_board *board = cluster_board(core(node), epoch);
        assert_non_null(board);
        assert_true(board->complete);
        const struct global_hunt *hunt = global_board_hunt(board, PLAY_HUNT);
        const struct global_entry *entry = global_hunt_entry(hunt, player);
        assert_non_null(entry);
        const char *shown = global_entry_name(hunt, entry);
        assert_string_equal(shown != NULL ? shown : "", expected);
        global_board_release(board);
    }
}

TEST(any_node_can_set_the_name_of_a_player_of_any_range)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    for (uint32_t range = 0; range < RANGES; range++) {
        for (uint32_t node = 0; node < NODES; node++) {
            name(node, range, node, "Anna");
            assert_called(range, node, "Anna");
        }
    }
    for (uint32_t node = 0; node < NODES; node++)
        assert_false(cluster_busy(core(node)));
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

TEST(boards_show_a_name_as_of_the_end_of_their_epoch)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const struct player_id *player = &play.players[1][0];
    (void)play_now(&play, 1, 0, PLAY_OWN);
    const uint64_t first = sim_epoch(sim);
    play_run_to_epoch(&play, first + 1);
    name(another(1), 1, 0, "Anna");
    play_run_to_epoch(&play, first + 2);
    name(another(1), 1, 0, "Bea");
    play_run_to_epoch(&play, first + 3);
    name(another(1), 1, 0, "");
    play_run_to_epoch(&play, first + 4);
    sim_run(sim, 1000);
    assert_on_board(first, player, "");
    assert_on_board(first + 1, player, "Anna");
    assert_on_board(first + 2, player, "Bea");
    assert_on_board(first + 3, player, "");
    play_fini(&play);
}

TEST(setting_a_name_creates_the_player)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    name(0, 2, 5, "");
    assert_int_equal(engine_players(play_leading(&play, 2)), 0);
    name(0, 2, 5, "Anna");
    assert_int_equal(engine_players(play_leading(&play, 2)), 1);
    assert_int_equal(play_page(&play, 2, 5)->score, 0);
    const struct result result = play_now(&play, 2, 5, PLAY_OWN);
    assert_int_equal(result.outcome, OUTCOME_FOUND);
    assert_int_equal(engine_players(play_leading(&play, 2)), 1);
    assert_called(2, 5, "Anna");
    play_fini(&play);
}

TEST(winners_and_receipts_have_names)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    scatter_client_begin(sim);
    const struct play_sent *sent = play_claim(&play, 3, 0, PLAY_RARE);
    const uint64_t epoch = sim_epoch(sim);
    sim_run(sim, SOON_MS);
    name(another(3), 3, 0, "Anna");
    play_settle(&play, epoch);
    const struct query awards = {.kind = QUERY_AWARDS, .hunt = PLAY_HUNT, .limit = 10};
    (void)scatter_client_query(sim, another(3), &awards);
    assert_int_equal(last_reply.reply.awards.winner_count, 1);
    assert_string_equal(last_reply.winners[0].name.text, "Anna");
    const struct query receipt = {.kind = QUERY_RECEIPT,
                                  .hunt = PLAY_HUNT,
                                  .player = sent->action.player,
                                  .seq = sent->action.seq};
    (void)scatter_client_query(sim, sim_leader(sim, 3), &receipt);
    assert_int_equal(last_reply.reply.receipt.outcome, OUTCOME_WON);
    assert_string_equal(last_reply.reply.name.text, "Anna");
    play_fini(&play);
}

TEST(a_command_waits_while_the_range_has_no_leader)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint32_t node = another(2);
    sim_off(sim, sim_leader(sim, 2));
    sim_run(sim, 1); /* the link breaks */
    send_name(node, 2, 0, "Anna");
    (void)answered(HELD_MS);
    assert_int_equal(sim->answer.status, STATUS_OK);
    assert_int_equal(sim->answer.done.status, STATUS_OK);
    assert_called(2, 0, "Anna");
    play_fini(&play);
}

/* Unlike a plain name, a join may be sent twice. */
static void send_join(uint32_t node, uint32_t range, const char *name)
{
    struct player_command command = {.kind = RECORD_ENTER,
                                     .hunt = PLAY_HUNT,
                                     .player = play.players[range][0],
                                     .bytes = ENTER_NAME_AT + (uint32_t)strlen(name)};
    memcpy(command.body + ENTER_NAME_AT, name, command.bytes - ENTER_NAME_AT);
    play_submit_player_command(&play, node, &command);
}

TEST(a_join_lost_with_its_leader_is_applied_by_the_next)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const uint32_t leader = sim_leader(sim, 1), node = another(1);
    send_join(node, 1, "Anna");
    sim_run(sim, 1); /* it is only in the leader's log */
    sim_off(sim, leader);
    (void)answered(HELD_MS);
    assert_int_equal(sim->answer.status, STATUS_OK);
    assert_called(1, 0, "Anna");
    play_fini(&play);
}

static uint32_t answers_lost;

static enum sim_fate lose_an_answer(const struct message *message)
{
    if (message->kind != MESSAGE_PLAYER_COMMAND_RESULT || answers_lost > 0)
        return SIM_ARRIVES;
    answers_lost++;
    return SIM_LOST;
}

TEST(a_join_is_retried_when_its_reply_is_lost)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    answers_lost = 0;
    sim->fate = lose_an_answer;
    send_join(another(0), 0, "Anna");
    assert_true(answered(HELD_MS) > SOON_MS);
    assert_int_equal(answers_lost, 1);
    assert_int_equal(sim->answer.status, STATUS_OK);
    assert_called(0, 0, "Anna");
    sim->fate = NULL;
    play_fini(&play);
}

TEST(without_a_quorum_the_result_of_a_command_is_unknown)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    sim_off(sim, 1);
    sim_off(sim, 2);
    send_name(0, 0, 0, "Anna");
    assert_true(answered(HELD_MS) >= LOST_MS);
    assert_int_equal(sim->answer.status, STATUS_NOT_LEADER);
    play_fini(&play);
}

static enum status erase(const struct player_id *player, const struct player_id *other)
{
    const struct player_command command = play_erasure(player, other);
    play_submit_player_command(&play, another(0), &command);
    (void)answered(SOON_MS);
    assert_int_equal(sim->answer.status, STATUS_OK);
    return sim->answer.done.status;
}

/* Returns the award of PLAY_RARE with this rank. */
static struct engine_award award_of(uint32_t rank)
{
    struct engine_award award = {0};
    assert_true(play_award(&play, 0, PLAY_RARE, rank, &award));
    return award;
}

TEST(an_erased_players_results_stay_under_the_new_id)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const struct player_id *player = &play.players[2][0];
    const struct player_id other = other_of(player, 0xee);
    for (uint32_t range = 0; range < RANGES; range++)
        (void)play_now(&play, range, 0, PLAY_RARE);
    const struct play_sent *own = play_claim(&play, 2, 0, PLAY_OWN);
    const uint64_t epoch = sim_epoch(sim);
    sim_run(sim, SOON_MS);
    name(0, 2, 0, "Anna");
    assert_int_equal(erase(player, &other), STATUS_CONFLICT); /* the player has a pending claim */
    assert_called(2, 0, "Anna");
    play_settle(&play, epoch);

    struct engine_award before[SUPPLY];
    for (uint32_t i = 0; i < SUPPLY; i++)
        before[i] = award_of(i + 1);
    assert_int_equal(erase(player, &other), STATUS_OK);
    assert_int_equal(erase(player, &other), STATUS_OK); /* the same again */
    const uint64_t erased = sim_epoch(sim);
    for (uint32_t i = 0; i < SUPPLY; i++) {
        const struct engine_award now = award_of(i + 1);
        const bool belongs_to = player_id_equal(&before[i].player, player);
        assert_true(player_id_equal(&now.player, belongs_to ? &other : &before[i].player));
        assert_true(now.hlc == before[i].hlc);
        assert_true(now.log_index == before[i].log_index);
    }
    struct result receipt;
    assert_int_equal(
        engine_receipt(play_leading(&play, 2), PLAY_HUNT, &other, own->action.seq, &receipt),
        STATUS_OK);
    assert_int_equal(receipt.outcome, OUTCOME_FOUND);
    assert_called(2, 0, "");

    /* The old id now belongs to a new player. */
    assert_false(play_page(&play, 2, 0)->known);
    play.seqs[2][0] = 0;
    assert_int_equal(play_now(&play, 2, 0, PLAY_OWN).score, PLAY_OWN_POINTS);
    play_run_to_epoch(&play, erased + 1);
    sim_run(sim, 1000);
    assert_on_board(erased, &other, "");
    assert_on_board(erased, player, "");
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

TEST(a_retried_erasure_spares_a_new_player_with_the_same_id)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    const struct player_id *player = &play.players[1][0];
    const struct player_id other = other_of(player, 0xee);
    assert_int_equal(erase(player, &other), STATUS_NOT_FOUND);
    (void)play_now(&play, 1, 0, PLAY_OWN);
    assert_int_equal(erase(player, &play.players[2][1]), STATUS_INVALID); /* of another range */
    assert_int_equal(erase(player, &other), STATUS_OK);
    play.seqs[1][0] = 0;
    (void)play_now(&play, 1, 0, PLAY_OWN);
    assert_int_equal(erase(player, &other), STATUS_OK);
    assert_true(play_page(&play, 1, 0)->known);
    assert_int_equal(engine_players(play_leading(&play, 1)), 2);
    play_fini(&play);
}

TEST(commands_beyond_the_cap_are_rejected)
{
    play_init(&play, NODES, RANGES, EPOCH_MS, SUPPLY);
    sim_off(sim, 1);
    sim_off(sim, 2);
    for (int i = 0; i < 256; i++)
        send_name(0, 0, 0, "Anna");
    assert_int_not_equal(sim->answer_request_id, play.request_id);
    send_name(0, 0, 0, "Anna");
    (void)answered(0);
    assert_int_equal(sim->answer.status, STATUS_FULL);
    play_fini(&play);
}
