/* tests/sim/cluster/step/requests/test_effect_once.c -- Requests in doubt: when a reply is lost or
 * late, a request takes effect at most once, and no refusal is returned that another copy of it
 * could contradict. */
#include "cluster/step/requests/leaders.h"
#include "cluster/step/state.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/wire_message.h"
#include "tests/sim/lib/roster.h"
#include "tests/sim/lib/scenario.h"

#define REPLICAS 3
#define OUTSIDER 3 /* has no replica */
#define RANGE    0
#define EPOCH_MS 60000

#define SOON_MS    50   /* a round trip and two disk writes */
#define RESENT_MS  1100 /* until an unanswered request has been resent */
#define HELD_MS    3100 /* until it has failed */
#define DETECT_MS  1500 /* until a dead leader is known and replaced */
#define KEPT_SEQS  16
#define QUEUE_FULL 256

/* The network's script: it counts the messages of one kind, and withholds the first of them. */
static struct {
    enum message_kind kind;
    uint32_t count;
    bool withholds;
    struct wire_message withheld;
    struct group_message ack; /* the last acknowledgement that the range's leader was sent */
} net;

static enum sim_fate intercept(const struct message *message)
{
    if (message->kind == MESSAGE_GROUP && message->group.group == RANGE &&
        message->group.type == GROUP_APPEND_RESULT)
        net.ack = message->group;
    if (message->kind != net.kind || ++net.count > 1 || !net.withholds)
        return SIM_ARRIVES;
    wire_message_init(&net.withheld, message);
    return SIM_LOST;
}

static void count_messages(enum message_kind kind)
{
    net.kind = kind;
    net.count = 0;
}

static void withhold_first(enum message_kind kind)
{
    count_messages(kind);
    net.withholds = true;
}

static void deliver(uint32_t from, uint32_t to, const struct message *message)
{
    sim_event(sim, to,
              &(struct cluster_event){.kind = EVENT_MESSAGE,
                                      .received = {.node = sim->members[from].id,
                                                   .boot = sim->nodes[from].boot,
                                                   .message = message}});
}

static uint32_t leader(void)
{
    const uint32_t node = sim_leader(sim, RANGE);
    assert_int_not_equal(node, SIM_NO_NODE);
    return node;
}

static uint32_t follower(void)
{
    return (leader() + 1) % REPLICAS;
}

static const struct player_id *player(void)
{
    return &play.players[RANGE][0];
}

/* Makes the leader see a later term, as if it had missed an election. */
static void depose(uint32_t node)
{
    struct message message = {.kind = MESSAGE_GROUP, .group = net.ack};
    message.group.term++;
    deliver((node + 1) % REPLICAS, node, &message);
    assert_false(cluster_serves(core(node), RANGE));
}

/* --- Clients ---------------------------------------------------------------------------------- */

static const struct play_sent *send_claim(uint32_t node, uint32_t number)
{
    struct play_sent *sent = play_next_claim(&play, RANGE, number, PLAY_OWN);
    sent->request_id = ++play.request_id;
    sim_send(sim, node, sent->request_id, &sent->action, 1);
    return sent;
}

static enum outcome await_outcome(const struct play_sent *sent)
{
    SIM_AWAIT(sim, sim_result(sim, sent->request_id, 0) != NULL, HELD_MS);
    return play_answer(&play, sent)->outcome;
}

static uint64_t send_command(uint32_t node, const struct player_command *command)
{
    play_submit_player_command(&play, node, command);
    return play.request_id;
}

static uint64_t send_name(uint32_t node, const char *name)
{
    const struct player_command command = play_naming(player(), name);
    return send_command(node, &command);
}

/* Returns STATUS_NOT_LEADER if the outcome is unknown, and otherwise the command's own status. */
static enum status await_status(uint64_t request_id)
{
    SIM_AWAIT(sim, sim->answer_request_id == request_id, HELD_MS);
    const struct query_reply *reply = &sim->answer;
    return reply->status == STATUS_OK ? reply->done.status : reply->status;
}

static void correct(enum correction_kind kind)
{
    const struct correction correction = {.kind = kind, .hunt = PLAY_HUNT, .player = *player()};
    sim_event(sim, leader(),
              &(struct cluster_event){
                  .kind = EVENT_CORRECT,
                  .correct = {.request_id = ++play.request_id, .correction = &correction}});
    assert_int_equal(await_status(play.request_id), STATUS_OK);
}

static void assert_called(const char *expected)
{
    struct player_name name = {""};
    (void)engine_name(play_leading(&play, RANGE), PLAY_HUNT, player(), &name);
    assert_string_equal(name.text, expected);
}

static uint32_t count_logged(enum record_kind kind)
{
    return play_count_records(&play, leader(), RANGE, 1, kind);
}

/* One range on three nodes, and an outsider that knows its leader. The player has played. */
static void begin(uint32_t snapshot_bytes)
{
    memset(&play, 0, sizeof play);
    memset(&net, 0, sizeof net);
    sim_init_empty(sim, REPLICAS + 1, 1, EPOCH_MS);
    sim->settings.founding_replicas = REPLICAS;
    sim->snapshot_bytes = snapshot_bytes;
    sim->fate = intercept;
    sim_found(sim, REPLICAS);
    roster_add(&play, OUTSIDER, 0);
    play_begin(&play, play_hunt(1));
    assert_false(roster_holds(&play, OUTSIDER, RANGE));
    for (uint32_t i = 0; cluster_range_leader(core(OUTSIDER), RANGE) == 0; i++) {
        assert_true(i < PLAY_EACH);
        assert_int_equal(await_outcome(send_claim(OUTSIDER, i)), OUTCOME_FOUND);
        sim_run(sim, LEADERS_TURN_MS);
    }
}

static int set_up(void **state)
{
    (void)state;
    begin(0);
    return 0;
}

static int set_up_with_snapshots(void **state)
{
    (void)state;
    begin(1000);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    if (net.withholds && net.count > 0)
        wire_message_fini(&net.withheld);
    play_fini(&play);
    return 0;
}

TEST_FIXTURE(set_up, tear_down);

/* --- Player commands -------------------------------------------------------------------------- */

TEST(a_rename_whose_reply_is_lost_does_not_undo_a_later_one)
{
    withhold_first(MESSAGE_PLAYER_COMMAND_RESULT);
    const uint64_t first = send_name(follower(), "Rude");
    sim_run(sim, SOON_MS);
    assert_called("Rude");
    assert_int_equal(await_status(send_name(leader(), "Kind")), STATUS_OK);
    assert_int_equal(await_status(first), STATUS_NOT_LEADER);
    assert_called("Kind");
}

TEST(a_rename_whose_reply_is_late_is_acknowledged)
{
    withhold_first(MESSAGE_PLAYER_COMMAND_RESULT);
    const uint64_t request_id = send_name(follower(), "Anna");
    sim_run(sim, RESENT_MS);
    deliver(leader(), follower(), &net.withheld.message);
    assert_int_equal(await_status(request_id), STATUS_OK);
    assert_int_equal(count_logged(RECORD_NAME), 1);
}

TEST(a_batch_of_bans_is_not_resent)
{
    struct player_command command = {
        .kind = RECORD_BAN_JOINED, .hunt = PLAY_HUNT, .player = *player()};
    command.bytes = ban_joined_write(&(struct ban_joined){.before = UINT64_MAX}, command.body);
    withhold_first(MESSAGE_PLAYER_COMMAND_RESULT);
    assert_int_equal(await_status(send_command(follower(), &command)), STATUS_NOT_LEADER);
    assert_int_equal(count_logged(RECORD_BAN_JOINED), 1);
}

TEST(a_rename_that_outlives_its_leaders_term_is_applied_once)
{
    const uint32_t deposed = leader();
    const uint64_t request_id = send_name(follower(), "Anna");
    while (play_count_records(&play, deposed, RANGE, 1, RECORD_NAME) == 0)
        sim_run(sim, 1);
    depose(deposed);
    assert_int_equal(await_status(request_id), STATUS_OK);
    sim_run(sim, HELD_MS);
    assert_int_equal(count_logged(RECORD_NAME), 1);
}

static void await_successor(uint32_t deposed)
{
    for (uint32_t ms = 0, node = deposed; node == deposed || node == SIM_NO_NODE; ms++) {
        assert_true(ms < DETECT_MS);
        sim_run(sim, 1);
        node = sim_leader(sim, RANGE);
    }
    sim_run(sim, SOON_MS);
}

/* A leader that nobody hears proposes that many claims, and then a name. */
static void assert_unreplicated_name_is_retried(uint32_t claims)
{
    const uint32_t deposed = leader(), entry_node = follower();
    sim->nodes[deposed].drops_outgoing = true;
    for (uint32_t i = 0; i < claims; i++) {
        (void)send_claim(deposed, i);
        sim_run(sim, 5);
    }
    const uint64_t request_id = send_name(entry_node, "Anna");
    await_successor(deposed);
    sim->nodes[deposed].drops_outgoing = false;
    assert_int_equal(await_status(request_id), STATUS_OK);
    assert_int_equal(count_logged(RECORD_NAME), 1);
}

TEST(a_rename_that_the_next_leader_overwrites_is_retried)
{
    assert_unreplicated_name_is_retried(0);
}

TEST(a_rename_beyond_the_next_leaders_log_is_retried)
{
    assert_unreplicated_name_is_retried(5);
}

TEST_WITH(a_rename_whose_entry_a_snapshot_replaced_is_not_proposed_again, set_up_with_snapshots,
          tear_down)
{
    const uint32_t deposed = leader();
    const uint64_t first = send_name(deposed, "Rude");
    sim->nodes[deposed].drops_group = RANGE;
    sim_run(sim, SOON_MS);
    assert_int_equal(play_count_records(&play, (deposed + 1) % REPLICAS, RANGE, 1, RECORD_NAME), 1);
    await_successor(deposed);
    assert_called("Rude");
    assert_int_equal(await_status(send_name(leader(), "Kind")), STATUS_OK);
    for (uint32_t i = 0; i < 500; i++) {
        (void)send_claim(leader(), 1 + i % (PLAY_EACH - 1));
        sim_run(sim, 2);
    }
    const uint32_t chunks = sim->chunks;
    sim->nodes[deposed].drops_group = SIM_NO_GROUP;
    for (uint32_t ms = 0; sim->answer_request_id != first; ms += SOON_MS) {
        assert_true(ms < HELD_MS);
        (void)play_now(&play, RANGE, 1, PLAY_OWN);
    }
    assert_true(sim->chunks > chunks);
    assert_int_equal(await_status(first), STATUS_NOT_LEADER);
    assert_called("Kind");
}

TEST(a_leader_sends_no_refusal_for_a_command_that_may_still_commit)
{
    count_messages(MESSAGE_PLAYER_COMMAND_RESULT);
    const uint32_t entry_node = follower();
    sim->silent_group = RANGE;
    assert_int_equal(await_status(send_name(entry_node, "Anna")), STATUS_NOT_LEADER);
    sim_run(sim, SOON_MS);
    assert_int_equal(net.count, 0);
}

TEST(a_rename_that_finds_the_leaders_queue_full_is_retried)
{
    for (uint32_t node = 0; node < REPLICAS; node++)
        sim->nodes[node].stuck = true;
    for (uint32_t i = 0; i < QUEUE_FULL; i++)
        (void)send_name(leader(), "Anna");
    const uint64_t request_id = send_name(follower(), "Bea");
    sim_run(sim, SOON_MS);
    for (uint32_t node = 0; node < REPLICAS; node++)
        sim->nodes[node].stuck = false;
    assert_int_equal(await_status(request_id), STATUS_OK);
    assert_called("Bea");
}

static struct player_command renewal_to(uint8_t generation)
{
    return (struct player_command){.kind = RECORD_RENEW,
                                   .hunt = PLAY_HUNT,
                                   .player = *player(),
                                   .bytes = RENEW_BYTES,
                                   .body = {generation}};
}

/* The outsider's cached route still names the dead leader, and replies take several ticks. */
TEST(a_command_is_sent_once_while_a_former_leader_is_down)
{
    sim_off(sim, leader());
    sim_run(sim, DETECT_MS);
    sim->trips_ms[leader()][OUTSIDER] = 100;
    const struct player_command command = renewal_to(1);
    assert_int_equal(await_status(send_command(OUTSIDER, &command)), STATUS_OK);
    assert_int_equal(count_logged(RECORD_RENEW), 1);
}

TEST(a_renewal_whose_reply_is_lost_is_resent_and_replaces_one_token)
{
    withhold_first(MESSAGE_PLAYER_COMMAND_RESULT);
    const struct player_command command = renewal_to(0);
    assert_int_equal(await_status(send_command(follower(), &command)), STATUS_OK);
    assert_int_equal(sim->answer.done.generation, 2);
    assert_int_equal(engine_generation(play_leading(&play, RANGE), PLAY_HUNT, player()), 2);
}

/* The first copy could still erase the player once the claim is settled. */
TEST(the_refusal_of_a_resent_command_is_not_passed_on)
{
    const struct player_command command = play_erasure(player(), &play.players[RANGE][59]);
    assert_int_equal(play_now(&play, RANGE, 0, PLAY_RARE).outcome, OUTCOME_PENDING);
    assert_int_equal(await_status(send_command(follower(), &command)), STATUS_CONFLICT);
    withhold_first(MESSAGE_PLAYER_COMMAND);
    assert_int_equal(await_status(send_command(follower(), &command)), STATUS_NOT_LEADER);
    assert_int_equal(net.count, 2);
}

/* --- Claims ----------------------------------------------------------------------------------- */

TEST(a_resent_claim_is_not_refused_while_a_copy_can_still_count)
{
    correct(CORRECTION_BAN);
    assert_int_equal(await_outcome(send_claim(follower(), 0)), OUTCOME_ENDED);
    withhold_first(MESSAGE_FORWARD);
    const struct play_sent *sent = send_claim(follower(), 0);
    assert_int_equal(await_outcome(sent), OUTCOME_UNAVAILABLE);
    assert_int_equal(net.count, 2);
    correct(CORRECTION_UNBAN);
    deliver(follower(), leader(), &net.withheld.message);
    sim_run(sim, SOON_MS);
    assert_int_equal(play_receipt(&play, sent).outcome, OUTCOME_ALREADY);
}

/* The outsider takes a follower for the leader, and learns better before that one can say so. */
static void misroute(void)
{
    router_learn(&core(OUTSIDER)->router, RANGE, sim->members[follower()].id, 1000);
}

static void redirect_late(void)
{
    SIM_AWAIT(sim, net.count == 1, SOON_MS);
    router_learn(&core(OUTSIDER)->router, RANGE, sim->members[leader()].id, 1001);
    sim_run(sim, 2 * SOON_MS);
    deliver(OUTSIDER, follower(), &net.withheld.message);
}

TEST(a_misrouted_claim_gets_its_refusal_although_the_redirect_is_slow)
{
    correct(CORRECTION_BAN);
    misroute();
    withhold_first(MESSAGE_FORWARD);
    const struct play_sent *sent = send_claim(OUTSIDER, 0);
    redirect_late();
    assert_int_equal(await_outcome(sent), OUTCOME_ENDED);
}

TEST(a_misrouted_command_gets_its_refusal_although_the_redirect_is_slow)
{
    const struct player_command command = play_erasure(player(), &play.players[RANGE][59]);
    assert_int_equal(play_now(&play, RANGE, 0, PLAY_RARE).outcome, OUTCOME_PENDING);
    misroute();
    withhold_first(MESSAGE_PLAYER_COMMAND);
    const uint64_t request_id = send_command(OUTSIDER, &command);
    redirect_late();
    assert_int_equal(await_status(request_id), STATUS_CONFLICT);
}

TEST(a_resent_claim_is_not_refused_for_a_pause)
{
    const struct hunt_command pause = {.kind = HUNT_PAUSE, .hunt = PLAY_HUNT};
    assert_int_equal(play_ordered(&play, &pause)->status, STATUS_OK);
    assert_int_equal(await_outcome(send_claim(follower(), 0)), OUTCOME_NOT_OPEN);
    withhold_first(MESSAGE_FORWARD);
    assert_int_equal(await_outcome(send_claim(follower(), 0)), OUTCOME_UNAVAILABLE);
}

TEST(a_resent_claim_gets_its_stored_result)
{
    withhold_first(MESSAGE_RESULTS);
    const struct play_sent *sent = send_claim(follower(), 0);
    assert_int_equal(await_outcome(sent), OUTCOME_ALREADY);
    assert_true(play_answer(&play, sent)->replayed);
}

TEST(a_judged_claim_is_not_stale_because_it_was_resent)
{
    withhold_first(MESSAGE_RESULTS);
    const struct play_sent *sent = send_claim(follower(), 0);
    sim_run(sim, SOON_MS);
    for (uint32_t i = 0; i < KEPT_SEQS; i++)
        assert_int_equal(await_outcome(send_claim(leader(), 0)), OUTCOME_ALREADY);
    assert_int_equal(await_outcome(sent), OUTCOME_UNAVAILABLE);
}

/* Returns the outcome of a banned player's claim whose leader is deposed after proposing it. */
static enum outcome claim_across_terms(uint32_t node)
{
    const uint32_t deposed = leader();
    correct(CORRECTION_BAN);
    const struct play_sent *sent = send_claim(node, 0);
    while (cluster_in_flight(core(deposed)) == 0)
        sim_run(sim, 1);
    depose(deposed);
    return await_outcome(sent);
}

TEST(a_forwarded_claim_is_in_doubt_once_its_leader_is_deposed)
{
    assert_int_equal(claim_across_terms(OUTSIDER), OUTCOME_UNAVAILABLE);
}

TEST(a_local_claim_is_in_doubt_once_its_leader_is_deposed)
{
    assert_int_equal(claim_across_terms(leader()), OUTCOME_UNAVAILABLE);
}

TEST(a_redirected_claim_is_not_in_doubt)
{
    const uint32_t deposed = leader();
    correct(CORRECTION_BAN);
    depose(deposed);
    count_messages(MESSAGE_FORWARD);
    assert_int_equal(await_outcome(send_claim(OUTSIDER, 0)), OUTCOME_ENDED);
    assert_true(net.count > 1);
}
