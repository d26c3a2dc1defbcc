/* tests/sim/cluster/step/hunts/test_backlog.c -- Ledgers and summaries that exceed the message size
 * limit, or the memory budgets that hold them until settlement. */
#include "cluster/step/hunts/summary_parts.h"
#include "proto/envelope.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/old_logs.h"

#define EPOCH_MS 200

/* Budgets for a few epochs in which every player of a range reacts. */
#define SMALL_BYTES 16384

/* The range that loses its quorum, and the one that stays available. */
enum { DOWN, UP };

/* --- Budgets ---------------------------------------------------------------------------------- */

static void begin_small(uint32_t ledgers_bytes_max, uint32_t backlog_bytes_max)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 3, 2, EPOCH_MS);
    sim->caps.ledgers_bytes = ledgers_bytes_max;
    sim->caps.backlog_bytes = backlog_bytes_max;
    sim_found(sim, 3);
    play_begin(&play, play_hunt(1));
}

/* Every player of range UP reacts to another. Returns the last reaction once the epoch has
 * ended. */
static const struct play_sent *react_for_an_epoch(void)
{
    const struct play_sent *sent = NULL;
    for (uint32_t i = 0; i < PLAY_EACH; i++)
        sent = play_react(&play, UP, i, &play.players[UP][(i + 1) % PLAY_EACH], &PLAY_FIRE);
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    return sent;
}

static enum outcome claim(uint32_t player, uint16_t treasure)
{
    const struct play_sent *sent = play_claim(&play, UP, player, treasure);
    sim_run(sim, 20);
    return play_answer(&play, sent)->outcome;
}

TEST(settling_resumes_after_an_outage_that_exceeded_the_ledger_budget)
{
    begin_small(SMALL_BYTES, 0);
    sim->silent_group = DOWN;
    for (uint32_t epoch = 0; epoch < 3 * BOARDS_KEPT; epoch++)
        assert_int_equal(OUTCOME_REACTED, play_answer(&play, react_for_an_epoch())->outcome);
    assert_int_equal(OUTCOME_PENDING, claim(0, PLAY_RARE));
    const uint32_t leader = sim_leader(sim, UP);
    struct cluster_memory memory;
    cluster_memory(core(leader), &memory);
    assert_in_range(memory.ledgers_bytes, SMALL_BYTES / 2, SMALL_BYTES);

    sim->silent_group = SIM_NO_GROUP;
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(leader, sim_leader(sim, UP));
    assert_int_equal(OUTCOME_WON, play_receipt(&play, &play.sent[play.sent_count - 1]).outcome);
    assert_int_equal(0, sim->error_count);
    play_fini(&play);
}

/* The budget holds some 400 of these ledgers, and 256 are fetched from a replica at a time. */
TEST(settling_resumes_after_a_thousand_epochs)
{
    begin_small(5 * SMALL_BYTES, 0);
    sim->silent_group = DOWN;
    for (uint32_t epoch = 0; epoch < 1000; epoch++) {
        (void)play_react(&play, UP, epoch % PLAY_EACH, &play.players[DOWN][0], &PLAY_FIRE);
        play_run_to_epoch(&play, sim_epoch(sim) + 1);
    }
    assert_int_equal(OUTCOME_PENDING, claim(0, PLAY_RARE));
    sim->silent_group = SIM_NO_GROUP;
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(OUTCOME_WON, play_receipt(&play, &play.sent[play.sent_count - 1]).outcome);
    play_fini(&play);
}

/* Four nodes and three replicas, so that a leader lacks a range and has to pull its ledgers. */
TEST(ledgers_of_a_hundred_missed_epochs_are_pulled_within_two_seconds)
{
    const uint32_t ranges = 4;
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 4, ranges, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim_found(sim, 3);
    roster_add(&play, 3, 0);
    roster_await_stable(&play);
    play_begin(&play, play_hunt(1));
    const uint64_t first = sim_epoch(sim);
    sim->fate = sim_lose_summaries;
    for (uint32_t epoch = 0; epoch < 100; epoch++) {
        for (uint32_t range = 0; range < ranges; range++)
            (void)play_react(&play, range, epoch % PLAY_EACH, &play.players[0][0], &PLAY_FIRE);
        play_run_to_epoch(&play, sim_epoch(sim) + 1);
    }
    uint64_t settled = 0;
    (void)cluster_settled(core(0), &settled);
    assert_true(settled <= first);

    sim->fate = NULL;
    sim_run(sim, 2000);
    assert_true(cluster_settled(core(0), &settled));
    assert_true(settled >= first + 100);
    play_fini(&play);
}

/* Each node lacks several ranges, and has one pull per round for them. */
TEST(the_oldest_ledgers_are_still_pulled_when_the_ledger_budget_is_full)
{
    enum { NODES = 6, RANGES = 6, EPOCHS = 2 * BOARDS_KEPT };
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, NODES, RANGES, EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim->caps = (struct caps){.ledgers_bytes = 1, .summary_pulls = 1};
    sim_found(sim, 3);
    for (uint32_t node = 3; node < NODES; node++)
        roster_add(&play, node, 0);
    roster_await_stable(&play);
    play_begin(&play, play_hunt(1));
    const uint64_t first = sim_epoch(sim);
    sim->fate = sim_lose_summaries;
    for (uint32_t epoch = 0; epoch < EPOCHS; epoch++) {
        for (uint32_t range = 0; range < RANGES; range++)
            (void)play_react(&play, range, epoch % PLAY_EACH, &play.players[0][0], &PLAY_FIRE);
        play_run_to_epoch(&play, sim_epoch(sim) + 1);
    }
    sim->fate = NULL;
    uint64_t settled = 0;
    for (uint32_t ms = 0; settled < first + 4; ms += 100) {
        assert_true(ms < 30000);
        sim_run(sim, 100);
        (void)cluster_settled(core(0), &settled);
    }
    play_fini(&play);
}

TEST(one_epoch_above_the_ledger_budget_is_settled)
{
    begin_small(1000, 0);
    assert_int_equal(OUTCOME_PENDING, claim(0, PLAY_RARE));
    (void)react_for_an_epoch();
    play_settle(&play, sim_epoch(sim));
    assert_int_equal(OUTCOME_WON, play_receipt(&play, &play.sent[0]).outcome);
    play_fini(&play);
}

TEST(a_full_backlog_rejects_reactions_first)
{
    begin_small(0, SMALL_BYTES);
    sim->silent_group = DOWN;
    assert_int_equal(OUTCOME_PENDING, claim(0, PLAY_RARE));
    for (uint32_t i = 0; play_answer(&play, react_for_an_epoch())->outcome == OUTCOME_REACTED; i++)
        assert_true(i < 10);
    assert_int_equal(OUTCOME_UNAVAILABLE, play_answer(&play, react_for_an_epoch())->outcome);
    assert_int_equal(OUTCOME_PENDING, claim(1, PLAY_RARE));
    assert_int_equal(OUTCOME_FOUND, claim(1, PLAY_OWN));

    /* The count is rebuilt from the stored state. */
    for (uint32_t node = 0; node < 3; node++) {
        sim_restart(sim, node);
        sim_run(sim, 2000);
    }
    assert_int_equal(OUTCOME_UNAVAILABLE, play_answer(&play, react_for_an_epoch())->outcome);

    sim->silent_group = SIM_NO_GROUP;
    play_settle(&play, sim_epoch(sim) + 3);
    assert_int_equal(OUTCOME_REACTED, play_answer(&play, react_for_an_epoch())->outcome);
    play_fini(&play);
}

TEST(a_backlog_of_twice_the_cap_rejects_only_new_limited_claims)
{
    const uint32_t fitting = 10;
    begin_small(0, fitting / 2 * sizeof(struct ledger_claim));
    sim->silent_group = DOWN;
    for (uint32_t player = 0; player < fitting; player++)
        assert_int_equal(OUTCOME_PENDING, claim(player, PLAY_RARE));
    assert_int_equal(OUTCOME_UNAVAILABLE, claim(fitting, PLAY_BELL));
    assert_int_equal(OUTCOME_FOUND, claim(fitting, PLAY_OWN));
    const struct play_sent *retry = play_send(&play, &play.sent[0]);
    sim_run(sim, 20);
    assert_true(play_answer(&play, retry)->replayed);

    sim->silent_group = SIM_NO_GROUP;
    play_settle(&play, sim_epoch(sim) + 3);
    assert_int_equal(OUTCOME_PENDING, claim(fitting, PLAY_BELL));
    play_fini(&play);
}

static enum status pass_on(const struct result *lost)
{
    struct correction grant = {
        .kind = CORRECTION_GRANT, .hunt = PLAY_HUNT, .player = lost->player, .as_of = lost->hlc};
    assert_int_equal(name_set(&grant.key, lost->treasure_id, strlen(lost->treasure_id)), STATUS_OK);
    sim_event(sim, sim_leader(sim, UP),
              &(struct cluster_event){
                  .kind = EVENT_CORRECT,
                  .correct = {.request_id = ++play.request_id, .correction = &grant}});
    SIM_AWAIT(sim, sim->answer_request_id == play.request_id, 1000);
    return sim->answer.status;
}

TEST(a_full_backlog_rejects_a_prize_that_is_passed_on)
{
    const uint32_t fitting = 10;
    begin_small(0, fitting / 2 * sizeof(struct ledger_claim));
    (void)claim(0, PLAY_RARE);
    const struct play_sent *second = play_claim(&play, UP, fitting, PLAY_RARE);
    play_settle(&play, sim_epoch(sim) + 3);
    const struct result lost = play_receipt(&play, second);
    sim->silent_group = DOWN;
    for (uint32_t player = 0; player < fitting; player++) {
        assert_int_equal(pass_on(&lost), STATUS_OK); /* admitted, whatever the engine then says */
        assert_int_equal(claim(player, PLAY_BELL), OUTCOME_PENDING);
    }
    assert_int_equal(pass_on(&lost), STATUS_FULL);
    play_fini(&play);
}

/* --- Summaries in parts ----------------------------------------------------------------------- */

/* A pending claim takes 40 bytes of a cut ledger, so few are needed to fill a message. */
#define RUSH_CLAIMS   (ENVELOPE_BODY_MAX / 40 + 10000)
#define RUSH_EPOCH_MS 10000

/* This node holds no replica, so the summary must be sent to it. */
#define OUTSIDER 3

static uint32_t parts_sent;

static void lay_out_rush(void)
{
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, 4, 1, RUSH_EPOCH_MS);
    sim->settings.founding_replicas = 3;
    sim->settings.players_max = 2 * RUSH_CLAIMS;
}

/* Returns the claims of a request's worth of players, from number `first` on. */
static const struct action *rush_claims(uint32_t first)
{
    static struct action actions[ACTIONS_PER_REQUEST_MAX];
    for (uint32_t i = 0, number = first; i < ACTIONS_PER_REQUEST_MAX; i++, number++) {
        actions[i] = (struct action){.kind = ACTION_CLAIM, .seq = 1, .player = {.bytes = {1}}};
        memcpy(&actions[i].player.bytes[8], &number, sizeof number);
    }
    return actions;
}

/* Migrates a range whose open epoch has all the claims, and gets a cut ledger
 * (legacy/cut_ledgers.h). Returns that epoch. */
static uint64_t rush(enum sim_fate (*fate)(const struct message *message))
{
    lay_out_rush();
    old_found(LEVEL_VERSIONS, 3);
    const uint64_t epoch = sim_epoch(sim);
    old_define(play_hunt(SUPPLY_MAX));
    old_decide(RECORD_ACTIVATE, epoch);
    old_follow(OLD_ALL);
    for (uint32_t made = 0; made < RUSH_CLAIMS; made += ACTIONS_PER_REQUEST_MAX)
        old_log(0, sample_actions(rush_claims(made), ACTIONS_PER_REQUEST_MAX));
    for (uint32_t node = 0; node < OUTSIDER; node++)
        sim_restart(sim, node);
    sim_settle(sim);
    roster_add(&play, OUTSIDER, 0);
    assert_true(sim_epoch(sim) == epoch);
    parts_sent = 0;
    sim->fate = fate;
    return epoch;
}

static void await_board(uint64_t epoch)
{
    SIM_POLL(sim, has_complete_board(OUTSIDER, epoch), 4 * RUSH_EPOCH_MS, 10);
    const struct summary *summary = merge_summary(cluster_merge(core(OUTSIDER)), epoch, 0);
    assert_true(summary->size > ENVELOPE_BODY_MAX);
    assert_int_equal(0, sim->error_count);
}

TEST(a_summary_above_the_size_of_a_message_arrives_at_once)
{
    const uint64_t epoch = rush(NULL);
    play_run_to_epoch(&play, epoch + 1);
    sim_run(sim, 100);
    assert_true(has_complete_board(OUTSIDER, epoch));
    await_board(epoch);
    assert_int_equal(0, sim->oversized);
    play_fini(&play);
}

TEST(a_complete_ledger_takes_about_a_byte_for_each_claim_of_a_batch)
{
    constexpr uint32_t CLAIMS = 10 * ACTIONS_PER_REQUEST_MAX;
    lay_out_rush();
    sim_found(sim, 1);
    play_begin(&play, play_hunt(SUPPLY_MAX));
    const uint64_t epoch = sim_epoch(sim);
    for (uint32_t made = 0; made < CLAIMS; made += ACTIONS_PER_REQUEST_MAX) {
        sim->reply_count = 0;
        sim_send(sim, 0, 1, rush_claims(made), ACTIONS_PER_REQUEST_MAX);
        sim_run(sim, 10);
        assert_int_equal(OUTCOME_PENDING, sim_result(sim, 1, 0)->outcome);
    }
    SIM_POLL(sim, has_complete_board(0, epoch), 2 * RUSH_EPOCH_MS, 10);
    const struct summary *summary = merge_summary(cluster_merge(core(0)), epoch, 0);
    assert_in_range(summary->ledger_bytes, CLAIMS, CLAIMS + CLAIMS / 10);
    play_fini(&play);
}

static enum sim_fate lose_and_repeat_parts(const struct message *message)
{
    if (message->kind != MESSAGE_SUMMARY_PART && message->kind != MESSAGE_SUMMARY_PART_PULL)
        return SIM_ARRIVES;
    return ++parts_sent % 5 == 0 ? SIM_LOST : SIM_TWICE;
}

TEST(a_summary_arrives_although_its_parts_are_lost_and_repeated)
{
    await_board(rush(lose_and_repeat_parts));
    play_fini(&play);
}

static enum sim_fate lose_later_parts(const struct message *message)
{
    const bool later =
        message->kind == MESSAGE_SUMMARY_PART && message->summary_part.position.offset > 0;
    parts_sent += later;
    return later ? SIM_LOST : SIM_ARRIVES;
}

TEST(a_transfer_restarts_when_its_sender_dies)
{
    const uint64_t epoch = rush(lose_later_parts);
    play_run_to_epoch(&play, epoch + 1);
    sim_run(sim, 100);
    assert_true(parts_sent > 0);
    assert_false(has_complete_board(OUTSIDER, epoch));
    sim_off(sim, sim_leader(sim, 0));
    sim->fate = NULL;
    await_board(epoch);
    play_fini(&play);
}

static uint32_t first_parts_sent;

/* The first transfer never gets beyond its first part, however often that is retried. */
static enum sim_fate stall_first_transfer(const struct message *message)
{
    if (message->kind != MESSAGE_SUMMARY_PART)
        return SIM_ARRIVES;
    const bool first = message->summary_part.position.offset == 0;
    first_parts_sent += first;
    /* The push goes to the three other nodes; a further first part answers a pull. */
    return first || first_parts_sent > 3 ? SIM_ARRIVES : SIM_LOST;
}

TEST(a_transfer_is_dropped_and_pulled_again_when_its_retries_are_used_up)
{
    first_parts_sent = 0;
    await_board(rush(stall_first_transfer));
    assert_true(first_parts_sent > 3);
    play_fini(&play);
}
