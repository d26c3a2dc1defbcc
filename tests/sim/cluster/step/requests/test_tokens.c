/* tests/sim/cluster/step/requests/test_tokens.c -- Player tokens: players join at any node, never
 * beyond the limit, and a replaced token is rejected under any leader. */
#include "cluster/raft/group_internal.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scatter_client.h"
#include "tests/sim/lib/scenario.h"

#define NODES    3
#define RANGES   4
#define EPOCH_MS 2000

#define SOON_MS 50   /* a round trip and two disk writes */
#define HELD_MS 3100 /* how long a command waits for a leader */

static uint32_t another(uint32_t range)
{
    return (sim_leader(sim, range) + 1) % NODES;
}

static void begin(uint32_t max)
{
    struct definition *definition = play_hunt(1);
    assert_int_equal(code_set(&definition->join.code, "HAFEN", 5), STATUS_OK);
    definition->join.max = max;
    play_init_with(&play, NODES, RANGES, EPOCH_MS, definition);
}

/* Runs until the latest request is answered. */
static const struct query_reply *answered(uint32_t ms_max)
{
    for (uint32_t ms = 0; sim->answer_request_id != play.request_id; ms++) {
        assert_true(ms <= ms_max);
        sim_run(sim, 1);
    }
    return &sim->answer;
}

static void send_entry(uint32_t node, const struct player_id *player, const char *name)
{
    struct player_command command = {.kind = RECORD_ENTER, .hunt = PLAY_HUNT, .player = *player};
    command.bytes = ENTER_NAME_AT + (uint32_t)strlen(name);
    memcpy(command.body + ENTER_NAME_AT, name, strlen(name));
    play_submit_player_command(&play, node, &command);
}

static struct player_command_result enter(uint32_t node, uint32_t range, uint32_t number,
                                          const char *name)
{
    send_entry(node, &play.players[range][number], name);
    assert_int_equal(answered(HELD_MS)->status, STATUS_OK);
    return sim->answer.done;
}

static void send_renewal(uint32_t node, uint32_t range, uint32_t number)
{
    const struct player_command command = {.kind = RECORD_RENEW,
                                           .hunt = PLAY_HUNT,
                                           .player = play.players[range][number],
                                           .bytes = RENEW_BYTES};
    play_submit_player_command(&play, node, &command);
}

static uint16_t renew(uint32_t node, uint32_t range, uint32_t number)
{
    send_renewal(node, range, number);
    assert_int_equal(answered(HELD_MS)->status, STATUS_OK);
    assert_int_equal(sim->answer.done.status, STATUS_OK);
    return sim->answer.done.generation;
}

/* Sends a claim to this node with a token of this generation. */
static struct result claim(uint32_t node, uint32_t range, uint32_t number, uint16_t generation)
{
    struct play_sent *sent =
        play_next_claim(&play, range, number, (uint16_t)(PLAY_OWN + play.seqs[range][number]));
    sent->action.generation = generation;
    sent->request_id = ++play.request_id;
    sim_send(sim, node, sent->request_id, &sent->action, 1);
    for (uint32_t ms = 0; sim_result(sim, sent->request_id, 0) == NULL; ms++) {
        assert_true(ms <= HELD_MS);
        sim_run(sim, 1);
    }
    return *sim_result(sim, sent->request_id, 0);
}

static void assert_refused(const struct result *result)
{
    assert_int_equal(result->outcome, OUTCOME_INVALID);
    assert_int_equal(result->why, WHY_TOKEN);
}

TEST(a_join_at_any_node_for_any_range_is_idempotent)
{
    begin(0);
    for (uint32_t range = 0; range < RANGES; range++) {
        for (uint32_t node = 0; node < NODES; node++) {
            const struct player_command_result done = enter(node, range, 0, "Anna");
            assert_int_equal(done.status, STATUS_OK);
            assert_int_equal(done.generation, 1);
            assert_string_equal(done.name.text, "Anna");
        }
        assert_int_equal(engine_players(play_leading(&play, range)), 1);
        assert_int_equal(engine_join_counts(play_leading(&play, range), PLAY_HUNT).entered, 1);
    }
    /* The player may have been renamed since, and resumes where they left off. */
    (void)claim(0, 1, 0, 1);
    const struct player_command_result again = enter(another(1), 1, 0, "Berta");
    assert_string_equal(again.name.text, "Anna");
    assert_int_equal(again.last_seq, 1);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

TEST(claims_need_the_players_current_token)
{
    begin(0);
    for (uint32_t node = 0; node < NODES; node++) {
        const struct result stranger = claim(node, 2, 1, 1);
        assert_refused(&stranger);
    }
    assert_int_equal(enter(0, 2, 1, "").status, STATUS_OK);
    for (uint32_t node = 0; node < NODES; node++)
        assert_int_equal(claim(node, 2, 1, 1).outcome, OUTCOME_FOUND);
    assert_int_equal(renew(another(2), 2, 1), 2);
    for (uint32_t node = 0; node < NODES; node++) {
        const struct result old = claim(node, 2, 1, 1);
        assert_refused(&old);
        assert_int_equal(claim(node, 2, 1, 2).outcome, OUTCOME_FOUND);
    }
    /* A back end may act for any player. */
    assert_int_equal(claim(0, 2, 1, 0).outcome, OUTCOME_FOUND);
    play_fini(&play);
}

TEST(replacing_a_token_revokes_the_key_and_always_gives_a_new_token)
{
    begin(0);
    send_renewal(0, 3, 0);
    assert_int_equal(answered(HELD_MS)->done.status, STATUS_NOT_FOUND);
    assert_int_equal(enter(0, 3, 0, "").generation, 1);
    assert_int_equal(renew(0, 3, 0), 2);
    assert_int_equal(renew(1, 3, 0), 3);
    assert_int_equal(enter(2, 3, 0, "").status, STATUS_CONFLICT);
    /* A player created by a back end gets a token that no key yields. */
    const struct player_command named = play_naming(&play.players[3][1], "Bo");
    play_submit_player_command(&play, 0, &named);
    assert_int_equal(answered(SOON_MS)->done.status, STATUS_OK);
    assert_int_equal(renew(2, 3, 1), 2);
    play_fini(&play);
}

TEST(a_token_replacement_survives_the_death_of_its_leader)
{
    begin(0);
    assert_int_equal(enter(0, 1, 0, "").status, STATUS_OK);
    const uint32_t leader = sim_leader(sim, 1), node = another(1);
    send_renewal(node, 1, 0);
    sim_run(sim, 3); /* the first of its two steps is under way */
    sim_off(sim, leader);
    assert_int_equal(answered(HELD_MS)->status, STATUS_OK);
    const uint16_t given = sim->answer.done.generation;
    assert_true(given >= 2);
    const struct result old = claim(node, 1, 0, (uint16_t)(given - 1));
    assert_refused(&old);
    assert_int_equal(claim(node, 1, 0, given).outcome, OUTCOME_FOUND);
    sim_restart(sim, leader);
    sim_settle(sim);
    const struct result again = claim(leader, 1, 0, 1);
    assert_refused(&again);
    assert_int_equal(claim(leader, 1, 0, given).outcome, OUTCOME_FOUND);
    play_fini(&play);
}

/* Has the other nodes replace the leader of range 1 before it notices. Returns the old leader. */
static uint32_t depose(void)
{
    const uint32_t old = sim_leader(sim, 1);
    sim->nodes[old].off = true; /* without sim_off it keeps its memory, like a paused process */
    sim_run(sim, 2000);
    assert_int_not_equal(sim_leader(sim, 1), old);
    return old;
}

/* Returns a node that still believes it leads, and has missed the issue of this generation. */
static uint32_t begin_with_deposed_leader(uint16_t generation)
{
    begin(0);
    if (generation > 1)
        assert_int_equal(enter(0, 1, 0, "").generation, 1);
    const uint32_t old = depose(), other = (old + 1) % NODES;
    assert_int_equal(generation > 1 ? renew(other, 1, 0) : enter(other, 1, 0, "").generation,
                     generation);
    sim->nodes[old].off = false;
    assert_true(cluster_serves(core(old), 1));
    return old;
}

static void send_read(uint32_t node, uint16_t generation)
{
    sim_query(sim, node,
              &(struct query){.kind = QUERY_PLAYER,
                              .request_id = ++play.request_id,
                              .hunt = PLAY_HUNT,
                              .player = play.players[1][0],
                              .generation = generation});
}

static enum status read_page(uint32_t node, uint16_t generation)
{
    send_read(node, generation);
    return answered(HELD_MS)->status;
}

static enum status rename_self(uint32_t node, uint16_t generation)
{
    struct player_command command = play_naming(&play.players[1][0], "Bo");
    command.generation = generation;
    play_submit_player_command(&play, node, &command);
    assert_int_equal(answered(HELD_MS)->status, STATUS_OK);
    return sim->answer.done.status;
}

TEST(a_deposed_leader_does_not_reject_a_claim_with_a_new_token)
{
    for (uint16_t generation = 1; generation <= 2; generation++) {
        const enum outcome outcome =
            claim(begin_with_deposed_leader(generation), 1, 0, generation).outcome;
        assert_true(outcome == OUTCOME_FOUND || outcome == OUTCOME_UNAVAILABLE);
        play_fini(&play);
    }
}

TEST(a_deposed_leader_does_not_reject_a_read_with_a_new_token)
{
    for (uint16_t generation = 1; generation <= 2; generation++) {
        assert_int_equal(read_page(begin_with_deposed_leader(generation), generation),
                         STATUS_NOT_LEADER);
        play_fini(&play);
    }
}

TEST(a_deposed_leader_does_not_reject_a_rename_with_a_new_token)
{
    for (uint16_t generation = 1; generation <= 2; generation++) {
        assert_int_equal(rename_self(begin_with_deposed_leader(generation), generation), STATUS_OK);
        play_fini(&play);
    }
}

static uint32_t rejections;

static void count_rejection(const struct reply *reply)
{
    assert_refused(&reply->result);
    rejections++;
}

TEST(unknown_tokens_are_rejected_in_batches_and_change_nothing)
{
    enum { REQUESTS = ENTRY_ACTIONS_MAX / ACTIONS_PER_REQUEST_MAX + 1 };
    static struct action actions[ACTIONS_PER_REQUEST_MAX];
    struct cluster_event events[REQUESTS];
    begin(0);
    const uint32_t leader = sim_leader(sim, 1);
    assert_int_equal(read_page(leader, 1), STATUS_CONFLICT);
    assert_int_equal(rename_self(another(1), 1), STATUS_CONFLICT);

    struct action action = play_next_claim(&play, 1, 0, PLAY_OWN)->action;
    action.generation = 1;
    for (uint32_t i = 0; i < ACTIONS_PER_REQUEST_MAX; i++)
        actions[i] = action;
    for (uint32_t i = 0; i < REQUESTS; i++)
        events[i] = (struct cluster_event){.kind = EVENT_ACTIONS,
                                           .actions = {.request_id = ++play.request_id,
                                                       .list = actions,
                                                       .count = ACTIONS_PER_REQUEST_MAX}};
    const uint64_t before = cluster_applied(core(leader), 1);
    sim->replied = count_rejection;
    sim_turn(sim, leader, events, REQUESTS);
    sim_run(sim, SOON_MS);
    assert_int_equal(rejections, REQUESTS * ACTIONS_PER_REQUEST_MAX);
    assert_in_range(cluster_applied(core(leader), 1) - before, 2, 4);
    assert_int_equal(engine_players(play_leading(&play, 1)), 0);
    play_fini(&play);
}

static void count_rejected_read(const struct query_reply *reply)
{
    assert_true(reply->status == STATUS_CONFLICT || reply->status == STATUS_NOT_LEADER);
    rejections += reply->status == STATUS_CONFLICT;
}

/* Sends more reads than the log accepts at once. Returns for how many the token was rejected. */
static uint32_t flood_with_reads(uint32_t node)
{
    enum { READS = GROUP_PENDING_ENTRIES_MAX + 100 };
    rejections = sim->answer_count = 0;
    sim->answered = count_rejected_read;
    for (uint32_t i = 0; i < READS; i++)
        send_read(node, 1);
    sim_run(sim, HELD_MS);
    assert_int_equal(sim->answer_count, READS);
    return rejections;
}

TEST(every_read_of_a_flood_with_an_unknown_token_is_answered)
{
    begin(0);
    assert_int_equal(flood_with_reads(sim_leader(sim, 1)), GROUP_PENDING_ENTRIES_MAX);
    play_fini(&play);

    assert_int_equal(flood_with_reads(begin_with_deposed_leader(1)), 0);
    play_fini(&play);
}

static enum sim_fate answers_come_twice(const struct message *message)
{
    return message->kind == MESSAGE_PLAYER_COMMAND ? SIM_TWICE : SIM_ARRIVES;
}

TEST(a_duplicated_request_does_not_replace_a_token_twice)
{
    begin(0);
    assert_int_equal(enter(0, 0, 0, "").status, STATUS_OK);
    sim->fate = answers_come_twice;
    const uint16_t given = renew(another(0), 0, 0);
    sim_run(sim, 1000);
    assert_int_equal(engine_generation(play_leading(&play, 0), PLAY_HUNT, &play.players[0][0]),
                     given);
    sim->fate = NULL;
    play_fini(&play);
}

static uint32_t count_entered(void)
{
    uint32_t entered = 0;
    for (uint32_t range = 0; range < RANGES; range++)
        entered += engine_join_counts(play_leading(&play, range), PLAY_HUNT).entered;
    return entered;
}

TEST(players_can_join_up_to_the_limit)
{
    enum { MAX = 50 };
    begin(MAX);
    uint32_t in = 0;
    for (uint32_t number = 0; number < 30; number++) {
        for (uint32_t range = 0; range < RANGES; range++) {
            const enum status status = enter(number % NODES, range, number, "").status;
            assert_true(status == STATUS_OK || status == STATUS_TOO_LARGE);
            in += status == STATUS_OK;
        }
    }
    assert_int_equal(in, count_entered());
    assert_int_equal(in, MAX);
    /* A player who has already joined can join again. */
    assert_int_equal(enter(1, 0, 0, "").status, STATUS_OK);
    play_fini(&play);
}

TEST(concurrent_joins_do_not_exceed_the_limit)
{
    enum { MAX = 20 };
    begin(MAX);
    for (uint32_t number = 0; number < 15; number++) {
        for (uint32_t range = 0; range < RANGES; range++)
            send_entry((number + range) % NODES, &play.players[range][number], "");
    }
    sim_run(sim, 100);
    const uint32_t leader = sim_leader(sim, 0);
    sim_off(sim, leader);
    sim_run(sim, HELD_MS);
    sim_restart(sim, leader);
    sim_settle(sim);
    assert_true(count_entered() <= MAX);
    assert_true(count_entered() > MAX - RANGES);
    play_assert_replicas_agree(&play);
    play_fini(&play);
}

TEST(the_cluster_secret_is_shared_and_stable)
{
    uint8_t secret[SECRET_BYTES];
    begin(0);
    const uint8_t *first = system_state_secret(cluster_system(core(0)));
    assert_non_null(first);
    memcpy(secret, first, sizeof secret);
    sim_off(sim, sim_leader(sim, GROUP_SYSTEM));
    sim_run(sim, 2000);
    for (uint32_t node = 0; node < NODES; node++) {
        if (sim->nodes[node].off)
            sim_restart(sim, node);
    }
    sim_settle(sim);
    sim_run(sim, 100);
    for (uint32_t node = 0; node < NODES; node++)
        assert_memory_equal(system_state_secret(cluster_system(core(node))), secret, sizeof secret);
    play_fini(&play);
}
