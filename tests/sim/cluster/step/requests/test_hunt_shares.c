/* tests/sim/cluster/step/requests/test_hunt_shares.c -- One hunt uses all that it can of a range's
 * tables and a node's queues, and another hunt is unaffected. */
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/engine_desk.h"
#include "cluster/hunt/given.h"
#include "cluster/step/requests/corrections.h"
#include "tests/lib/sample_organiser.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/scenario.h"

enum { GREEDY, HONEST };

/* All players are in range 0. Silencing the other stops settlement. */
#define OTHER_RANGE 1

#define REPLY_MS 50

/* Since the last call of forget_replies. A correction or command counts by its own status. */
static uint32_t outcomes[OUTCOME_COUNT], statuses[STATUS_LOCKED + 1];
static struct result last_result;
static uint32_t next_seq;

static void count_reply(const struct reply *reply)
{
    outcomes[reply->result.outcome]++;
    last_result = reply->result;
}

static void count_answer(const struct query_reply *reply)
{
    statuses[reply->status]++;
}

static void forget_replies(void)
{
    memset(outcomes, 0, sizeof outcomes);
    memset(statuses, 0, sizeof statuses);
}

/* --- Fixture ---------------------------------------------------------------------------------- */

/* Treasure i is at (100 i, 0). Each `edition` has treasures of its own. */
static struct definition *hunt_of(uint16_t hunt, uint16_t treasures, uint32_t supply, int edition)
{
    const char *name = hunt == GREEDY ? "greedy" : "honest";
    struct definition *definition = definition_new(treasures);
    assert_non_null(definition);
    assert_int_equal(name_set(&definition->hunt, name, strlen(name)), STATUS_OK);
    definition->join = (struct join_settings){.code = {"A"}, .max = PLAY_EACH};
    definition->emoji_count = 1;
    definition->emoji[0] = PLAY_FIRE;
    definition->treasure_count = treasures;
    for (int i = 0; i < treasures; i++) {
        struct treasure *treasure = &definition->treasures[i];
        (void)snprintf(treasure->id.text, sizeof treasure->id.text, "t%d-%d", edition, i);
        treasure->x = 100 * i;
        treasure->radius = 10;
        treasure->points = 1;
        treasure->supply = supply;
    }
    return definition;
}

static void publish(struct definition *definition)
{
    play_define(&play, definition);
    play_run_to_epoch(&play, sim->defined.active_from_epoch);
    sim_run(sim, REPLY_MS);
}

struct setup {
    uint32_t players_max;
    uint32_t epoch_ms;
    uint16_t treasures;
    uint32_t supply;
    bool alone;   /* there is no honest hunt */
    bool deleted; /* there was one */
    bool unorganised;
    bool stalls; /* OTHER_RANGE has no quorum */
    struct caps caps;
};

static void begin(const struct setup *setup)
{
    const uint32_t nodes = setup->stalls ? 3 : 1;
    const uint16_t treasures = setup->treasures != 0 ? setup->treasures : 2;
    memset(&play, 0, sizeof play);
    sim_init_empty(sim, nodes, setup->stalls ? 2 : 1, setup->epoch_ms != 0 ? setup->epoch_ms : 500);
    sim->settings.players_max = setup->players_max != 0 ? setup->players_max : 1000;
    sim->caps = setup->caps;
    sim->snapshot_bytes = 4000;
    sim_found(sim, nodes);
    play_begin(&play, hunt_of(GREEDY, treasures, setup->supply, 0));
    if (!setup->alone)
        publish(hunt_of(HONEST, treasures, setup->supply, 0));
    const struct hunt_command deletion = {.kind = HUNT_DELETE, .hunt = HONEST};
    if (setup->deleted)
        assert_int_equal(play_ordered(&play, &deletion)->status, STATUS_OK);
    const struct hunt_command appointment = {
        .kind = HUNT_SET_ORGANISER, .hunt = GREEDY, .organiser = sample_organiser(1, PLAY_EACH)};
    if (!setup->unorganised)
        assert_int_equal(play_ordered(&play, &appointment)->status, STATUS_OK);
    sim_run(sim, REPLY_MS);
    if (setup->stalls) {
        /* The announced supplies count in the backlog until every range has settled them. */
        play_run_to_epoch(&play, sim_epoch(sim) + 6);
        sim->silent_group = OTHER_RANGE;
    }
    sim->replied = count_reply;
    sim->answered = count_answer;
    forget_replies();
}

/* The counts are not stored, so they must be rebuilt from a snapshot and the log. */
static void restart(void)
{
    for (uint32_t node = 0; node < sim->count; node++) {
        sim_restart(sim, node);
        sim_run(sim, 3000);
    }
}

static uint32_t usage(uint16_t hunt, enum resource resource)
{
    return engine_hunt_usage(play_leading(&play, 0), hunt, resource);
}

/* Asserts that a hunt has stopped at eight ninths of a capacity, give or take `slack`. */
static void assert_share(uint64_t held, uint64_t capacity, uint64_t slack)
{
    assert_in_range(held, capacity * 8 / 9 - slack, capacity * 8 / 9 + slack);
}

/* --- Requests, which only the await_ functions wait for -----------------------------------------
 */

static struct action claim_of(uint16_t hunt, uint32_t player, uint32_t treasure)
{
    return (struct action){.kind = ACTION_CLAIM,
                           .hunt = hunt,
                           .seq = ++next_seq,
                           .player = play.players[0][player],
                           .x = 100 * (int32_t)treasure};
}

/* Each reaction is for a new, made-up recipient. */
static struct action reaction_of(uint16_t hunt)
{
    struct action action = claim_of(hunt, 0, 0);
    action.kind = ACTION_REACTION;
    action.emoji = PLAY_FIRE;
    action.to = (struct player_id){.bytes = {[15] = 1}};
    memcpy(action.to.bytes, &action.seq, sizeof action.seq);
    return action;
}

static void send_action(struct action action)
{
    sim_send(sim, sim_leader(sim, 0), ++play.request_id, &action, 1);
}

static enum outcome await_action(struct action action)
{
    last_result.outcome = OUTCOME_NONE;
    send_action(action);
    sim_run(sim, REPLY_MS);
    return last_result.outcome;
}

/* Sends claims on every treasure, or as many reactions. */
static void send_many(enum action_kind kind, uint32_t player, uint32_t count)
{
    static struct action actions[ACTIONS_PER_REQUEST_MAX];
    for (uint32_t i = 0; i < count; i++)
        actions[i] = kind == ACTION_CLAIM ? claim_of(GREEDY, player, i) : reaction_of(GREEDY);
    sim_send(sim, sim_leader(sim, 0), ++play.request_id, actions, count);
}

static void add_players(uint16_t hunt, uint32_t count)
{
    for (uint32_t player = 0; player < count; player++)
        assert_int_equal(await_action(claim_of(hunt, player, 0)), OUTCOME_FOUND);
}

static struct correction correction_of(enum correction_kind kind, uint16_t hunt,
                                       enum author_role role)
{
    return (struct correction){
        .kind = kind,
        .hunt = hunt,
        .player = play.players[0][0],
        .key = {.text = {kind == CORRECTION_ADJUST || kind == CORRECTION_WITHDRAW ? 'k' : '\0'}},
        .points = kind == CORRECTION_ADJUST,
        .reason.role = (uint8_t)role};
}

static struct correction with_long_reason(struct correction correction)
{
    memset(correction.reason.text, 'r', REASON_BYTES_MAX);
    correction.reason.text_bytes = REASON_BYTES_MAX;
    return correction;
}

static void send_correction(struct correction correction)
{
    sim_event(sim, sim_leader(sim, 0),
              &(struct cluster_event){
                  .kind = EVENT_CORRECT,
                  .correct = {.request_id = ++play.request_id, .correction = &correction}});
}

static void await_answer(void)
{
    SIM_AWAIT(sim, sim->answer_request_id == play.request_id, 1000);
}

static enum status await_correction(struct correction correction)
{
    send_correction(correction);
    await_answer();
    return sim->answer.status != STATUS_OK ? sim->answer.status : sim->answer.corrected.status;
}

static void send_command(uint16_t hunt, struct player_command command)
{
    command.hunt = hunt;
    play_submit_player_command(&play, sim_leader(sim, 0), &command);
}

static enum status await_command(uint16_t hunt, struct player_command command)
{
    send_command(hunt, command);
    await_answer();
    return sim->answer.status != STATUS_OK ? sim->answer.status : sim->answer.done.status;
}

static struct player_command erasure_of(uint32_t player, uint32_t replacement)
{
    return play_erasure(&play.players[0][player], &play.players[0][replacement]);
}

/* --- Corrections ------------------------------------------------------------------------------ */

/* Bans and unbans a player of the greedy hunt, and returns the status that ends it. */
static enum status ban_and_unban(enum author_role role, bool long_reasons)
{
    const struct correction ban = correction_of(CORRECTION_BAN, GREEDY, role);
    for (uint32_t i = 0; i < 10000; i++) {
        enum status status = await_correction(long_reasons ? with_long_reason(ban) : ban);
        if (status == STATUS_OK)
            status = await_correction(correction_of(CORRECTION_UNBAN, GREEDY, role));
        if (status != STATUS_OK)
            return status;
    }
    return STATUS_OK;
}

TEST(an_organiser_who_has_used_up_their_corrections_can_still_ban_erase_and_retry)
{
    begin(&(struct setup){0});
    const struct correction adjustment = correction_of(CORRECTION_ADJUST, GREEDY, AUTHOR_ORGANISER);
    struct correction second = correction_of(CORRECTION_BAN, GREEDY, AUTHOR_ORGANISER);
    add_players(GREEDY, 2);
    add_players(HONEST, 1);
    assert_int_equal(await_correction(adjustment), STATUS_OK);
    assert_int_equal(ban_and_unban(AUTHOR_ORGANISER, false), STATUS_TOO_LARGE);
    assert_int_equal(usage(GREEDY, RESOURCE_CORRECTIONS), 128 + 2 * 32);
    restart();
    assert_int_equal(await_correction(correction_of(CORRECTION_WITHDRAW, GREEDY, AUTHOR_ORGANISER)),
                     STATUS_TOO_LARGE);
    assert_int_equal(await_correction(adjustment), STATUS_OK);
    second.player = play.players[0][1];
    assert_int_equal(await_correction(second), STATUS_OK);
    assert_int_equal(await_command(GREEDY, erasure_of(1, 2)), STATUS_OK);
    assert_int_equal(usage(GREEDY, RESOURCE_CORRECTIONS), 128 + 2 * 32 + 1);

    assert_int_equal(await_correction(correction_of(CORRECTION_UNBAN, GREEDY, AUTHOR_ADMIN)),
                     STATUS_OK);
    assert_int_equal(await_correction(correction_of(CORRECTION_ADJUST, HONEST, AUTHOR_ORGANISER)),
                     STATUS_OK);
    play_fini(&play);
}

TEST(long_texts_use_up_an_organisers_corrections_sooner)
{
    begin(&(struct setup){0});
    add_players(GREEDY, 1);
    assert_int_equal(ban_and_unban(AUTHOR_ORGANISER, true), STATUS_TOO_LARGE);
    /* A ban costs 4 and an unban 1, so 32 pairs fit. */
    assert_int_equal(statuses[STATUS_OK], 2 * 32 + 1);
    play_fini(&play);
}

/* When it arrives, each unban looks like a retry, since the ban before it is still in flight. */
TEST(corrections_in_flight_count_towards_the_bound)
{
    begin(&(struct setup){0});
    add_players(GREEDY, 1);
    for (uint32_t i = 0; i < 300; i++) {
        send_correction(correction_of(CORRECTION_BAN, GREEDY, AUTHOR_ORGANISER));
        send_correction(correction_of(CORRECTION_UNBAN, GREEDY, AUTHOR_ORGANISER));
    }
    sim_run(sim, 500);
    assert_int_equal(usage(GREEDY, RESOURCE_CORRECTIONS), 128 + 32 + 1);
    play_fini(&play);
}

TEST(bans_in_flight_do_not_use_up_another_hunts_corrections)
{
    begin(&(struct setup){0});
    add_players(GREEDY, 1);
    add_players(HONEST, 1);
    for (uint32_t i = 0; i < 800; i++)
        send_correction(with_long_reason(correction_of(CORRECTION_BAN, GREEDY, AUTHOR_ORGANISER)));
    assert_int_equal(await_correction(correction_of(CORRECTION_ADJUST, HONEST, AUTHOR_ORGANISER)),
                     STATUS_OK);
    play_fini(&play);
}

TEST(a_large_quota_leaves_corrections_for_a_later_hunt)
{
    begin(&(struct setup){.players_max = 100, .alone = true});
    add_players(GREEDY, PLAY_EACH);
    assert_int_equal(ban_and_unban(AUTHOR_ORGANISER, false), STATUS_TOO_LARGE);
    assert_share(usage(GREEDY, RESOURCE_CORRECTIONS),
                 engine_usage(play_leading(&play, 0), RESOURCE_CORRECTIONS).capacity, 2);
    const uint32_t used = engine_usage(play_leading(&play, 0), RESOURCE_CORRECTIONS).used;
    struct correction ban =
        with_long_reason(correction_of(CORRECTION_BAN, GREEDY, AUTHOR_ORGANISER));
    for (uint32_t player = 0; player < PLAY_EACH; player++) {
        ban.player = play.players[0][player];
        assert_int_equal(await_correction(ban), STATUS_OK);
    }
    assert_int_equal(engine_usage(play_leading(&play, 0), RESOURCE_CORRECTIONS).used, used);
    publish(hunt_of(HONEST, 2, 0, 0));
    add_players(HONEST, 1);
    assert_int_equal(await_correction(correction_of(CORRECTION_ADJUST, HONEST, AUTHOR_ORGANISER)),
                     STATUS_OK);
    play_fini(&play);
}

TEST(an_organiser_cannot_spend_all_corrections_on_one_player)
{
    begin(&(struct setup){0});
    add_players(GREEDY, PLAY_EACH);
    assert_int_equal(ban_and_unban(AUTHOR_ORGANISER, false), STATUS_TOO_LARGE);
    assert_int_equal(usage(GREEDY, RESOURCE_CORRECTIONS), 1024 + 1);
    struct correction adjustment = correction_of(CORRECTION_ADJUST, GREEDY, AUTHOR_ORGANISER);
    adjustment.player = play.players[0][1];
    assert_int_equal(await_correction(adjustment), STATUS_OK);
    play_fini(&play);
}

TEST(corrections_in_flight_count_towards_the_bound_for_one_player)
{
    begin(&(struct setup){0});
    add_players(GREEDY, PLAY_EACH);
    for (uint32_t burst = 0; burst < 2; burst++) {
        for (uint32_t i = 0; i < 300; i++) {
            send_correction(correction_of(CORRECTION_BAN, GREEDY, AUTHOR_ORGANISER));
            send_correction(correction_of(CORRECTION_UNBAN, GREEDY, AUTHOR_ORGANISER));
        }
        sim_run(sim, 500);
    }
    assert_int_equal(usage(GREEDY, RESOURCE_CORRECTIONS), 1024 + 1);
    play_fini(&play);
}

static struct correction handover(enum correction_kind kind, uint32_t player, uint32_t prize)
{
    struct correction correction = correction_of(kind, GREEDY, AUTHOR_ORGANISER);
    correction.player = play.players[0][player];
    (void)snprintf(correction.key.text, sizeof correction.key.text, "handed-%u", (unsigned)prize);
    assert_int_equal(reason_set(&correction.reason, "", DESK_AUTHOR), STATUS_OK);
    correction.reason.role = AUTHOR_ORGANISER;
    return correction;
}

/* The desk records and undoes handovers to these players in turn, until it is at a limit. */
static void exhaust_desk(uint32_t players)
{
    enum status status = STATUS_OK;
    for (uint32_t i = 0; status == STATUS_OK && i < 10000; i++)
        status = await_correction(
            handover(i % 2 == 0 ? CORRECTION_ADJUST : CORRECTION_WITHDRAW, i / 2 % players, i / 2));
    assert_int_equal(status, STATUS_TOO_LARGE);
}

/* The deletion removes a correction, and so shifts those that were counted. */
TEST(desk_and_organiser_allowances_stay_separate_after_a_deletion_and_a_restart)
{
    begin(&(struct setup){0});
    add_players(GREEDY, 1);
    add_players(HONEST, 1);
    assert_int_equal(await_correction(correction_of(CORRECTION_ADJUST, HONEST, AUTHOR_ADMIN)),
                     STATUS_OK);
    assert_int_equal(await_correction(handover(CORRECTION_ADJUST, 0, 9999)), STATUS_OK);
    assert_int_equal(await_correction(handover(CORRECTION_WITHDRAW, 0, 9999)), STATUS_OK);
    const struct hunt_command deletion = {.kind = HUNT_DELETE, .hunt = HONEST};
    assert_int_equal(play_ordered(&play, &deletion)->status, STATUS_OK);
    SIM_AWAIT(sim, usage(HONEST, RESOURCE_CORRECTIONS) == 0, 20000);
    exhaust_desk(1);
    assert_int_equal(usage(GREEDY, RESOURCE_CORRECTIONS), 128 + 32);
    restart();
    assert_int_equal(ban_and_unban(AUTHOR_ORGANISER, false), STATUS_TOO_LARGE);
    assert_int_equal(usage(GREEDY, RESOURCE_CORRECTIONS), 2 * (128 + 32) + 1);
    play_fini(&play);
}

TEST(a_desk_leaves_the_organiser_half_of_one_players_corrections)
{
    begin(&(struct setup){0});
    add_players(GREEDY, PLAY_EACH);
    exhaust_desk(1);
    assert_int_equal(usage(GREEDY, RESOURCE_CORRECTIONS), 512);
    assert_int_equal(await_correction(correction_of(CORRECTION_ADJUST, GREEDY, AUTHOR_ORGANISER)),
                     STATUS_OK);
    play_fini(&play);
}

TEST(a_desk_leaves_the_organiser_half_of_the_hunts_share)
{
    begin(&(struct setup){.players_max = 100});
    add_players(GREEDY, PLAY_EACH);
    exhaust_desk(PLAY_EACH);
    assert_share(2 * (uint64_t)usage(GREEDY, RESOURCE_CORRECTIONS),
                 engine_usage(play_leading(&play, 0), RESOURCE_CORRECTIONS).capacity, 2);
    assert_int_equal(await_correction(correction_of(CORRECTION_ADJUST, GREEDY, AUTHOR_ORGANISER)),
                     STATUS_OK);
    play_fini(&play);
}

TEST(a_desks_corrections_in_flight_count_towards_its_bounds)
{
    begin(&(struct setup){0});
    add_players(GREEDY, 1);
    for (uint32_t i = 0; i < 10; i++) {
        send_correction(handover(CORRECTION_ADJUST, 0, 0));
        send_correction(handover(CORRECTION_WITHDRAW, 0, 0));
    }
    sim_run(sim, 500);
    assert_int_equal(usage(GREEDY, RESOURCE_CORRECTIONS), 2 * 3 + 1);
    for (uint32_t i = 1; i < 300; i++) {
        send_correction(handover(CORRECTION_ADJUST, 0, i));
        send_correction(handover(CORRECTION_WITHDRAW, 0, i));
    }
    sim_run(sim, 500);
    assert_int_equal(usage(GREEDY, RESOURCE_CORRECTIONS), 128 + 32);
    play_fini(&play);
}

TEST(a_full_range_accepts_a_ban_and_an_erasure_of_every_player)
{
    enum { PLAYERS = PLAY_EACH / 2 };
    begin(&(struct setup){.players_max = PLAYERS + 1});
    add_players(GREEDY, 1);
    add_players(HONEST, PLAYERS);
    assert_int_equal(ban_and_unban(AUTHOR_ADMIN, true), STATUS_FULL);
    const struct usage full = engine_usage(play_leading(&play, 0), RESOURCE_CORRECTIONS);
    struct correction ban = with_long_reason(correction_of(CORRECTION_BAN, HONEST, AUTHOR_ADMIN));
    for (uint32_t player = 0; player < PLAYERS; player++) {
        ban.player = play.players[0][player];
        assert_int_equal(await_correction(ban), STATUS_OK);
        assert_int_equal(await_command(HONEST, erasure_of(player, PLAYERS + player)), STATUS_OK);
    }
    restart();
    assert_int_equal(engine_usage(play_leading(&play, 0), RESOURCE_CORRECTIONS).used, full.used);
    assert_int_equal(usage(HONEST, RESOURCE_CORRECTIONS), 4 * PLAYERS);
    play_fini(&play);
}

/* --- Erasures --------------------------------------------------------------------------------- */

TEST(erasing_an_erased_player_changes_nothing)
{
    begin(&(struct setup){0});
    add_players(GREEDY, 1);
    assert_int_equal(await_command(GREEDY, erasure_of(0, 1)), STATUS_OK);
    assert_int_equal(await_command(GREEDY, erasure_of(1, 2)), STATUS_OK);
    assert_true(engine_is_replacement(play_leading(&play, 0), GREEDY, &play.players[0][1]));
    assert_false(engine_was_erased(play_leading(&play, 0), GREEDY, &play.players[0][1]));
    play_fini(&play);
}

TEST(requests_that_race_an_erasure_create_at_most_one_player)
{
    const struct player_id *player = &play.players[0][0];
    begin(&(struct setup){0});
    const struct player_command entry = {
        .kind = RECORD_ENTER, .player = *player, .bytes = ENTER_NAME_AT};
    const struct player_command renewal = {
        .kind = RECORD_RENEW, .player = *player, .bytes = RENEW_BYTES};
    assert_int_equal(await_command(GREEDY, entry), STATUS_OK);
    for (uint32_t replacement = 1; replacement < PLAY_EACH; replacement++) {
        struct action claim = claim_of(GREEDY, 0, 0);
        claim.generation = 1;
        send_command(GREEDY, erasure_of(0, replacement));
        send_action(claim);
        send_command(GREEDY, play_naming(player, "Ada"));
    }
    sim_run(sim, 2500);
    assert_int_equal(usage(GREEDY, RESOURCE_PLAYERS), 2);
    assert_int_equal(await_command(GREEDY, play_naming(player, "Ada")), STATUS_INVALID);

    /* Only a back end can still create that player, and they get no token. */
    assert_int_equal(await_action(claim_of(GREEDY, 0, 0)), OUTCOME_FOUND);
    assert_int_equal(await_command(GREEDY, renewal), STATUS_NOT_FOUND);
    play_fini(&play);
}

/* --- Players ---------------------------------------------------------------------------------- */

/* Players join the greedy hunt until the range, which is smaller than `join.max`, is full. */
static struct usage join_all(struct setup setup)
{
    setup.players_max = PLAY_EACH * 3 / 4;
    begin(&setup);
    struct player_command entry = {.kind = RECORD_ENTER, .bytes = ENTER_NAME_AT};
    enum status status = STATUS_OK;
    for (uint32_t player = 0; player < PLAY_EACH && status == STATUS_OK; player++) {
        entry.player = play.players[0][player];
        status = await_command(GREEDY, entry);
    }
    assert_int_equal(status, STATUS_FULL);
    const struct usage players = engine_usage(play_leading(&play, 0), RESOURCE_PLAYERS);
    play_fini(&play);
    return players;
}

TEST(only_an_administrators_join_limit_overrides_the_share_of_players)
{
    struct usage players = join_all((struct setup){0});
    assert_share(players.used, players.capacity, 1);
    players = join_all((struct setup){.unorganised = true});
    assert_int_equal(players.used, players.capacity);
}

TEST(no_player_capacity_is_reserved_for_a_deleted_hunt)
{
    const struct usage players = join_all((struct setup){.deleted = true});
    assert_int_equal(players.used, players.capacity);
}

/* --- Finds ------------------------------------------------------------------------------------ */

TEST(the_bound_on_an_organisers_finds_grows_with_the_number_of_players)
{
    enum { TREASURES = 1000, BOUND = 2 * 1024 };
    begin(&(struct setup){.treasures = TREASURES});
    const struct action first = claim_of(GREEDY, 0, 0);
    assert_int_equal(await_action(first), OUTCOME_FOUND);
    for (int edition = 1; edition <= 3; edition++) {
        publish(hunt_of(GREEDY, TREASURES, 0, edition));
        send_many(ACTION_CLAIM, 0, TREASURES);
        sim_run(sim, REPLY_MS);
    }
    assert_int_equal(outcomes[OUTCOME_FOUND], BOUND);
    assert_int_equal(outcomes[OUTCOME_UNAVAILABLE], 1 + 3 * TREASURES - BOUND);
    restart();
    assert_int_equal(await_action(claim_of(GREEDY, 0, TREASURES - 1)), OUTCOME_FULL);
    assert_int_equal(await_action(first), OUTCOME_FOUND);
    assert_true(last_result.replayed);
    assert_int_equal(await_action(claim_of(HONEST, 0, 0)), OUTCOME_FOUND);

    assert_int_equal(await_command(GREEDY, play_naming(&play.players[0][1], "Ada")), STATUS_OK);
    assert_int_equal(await_action(claim_of(GREEDY, 0, TREASURES - 1)), OUTCOME_FOUND);
    play_fini(&play);
}

static uint32_t find_all(const struct setup *setup)
{
    begin(setup);
    for (uint32_t player = 0; player < 10; player++) {
        send_many(ACTION_CLAIM, player, setup->treasures);
        sim_run(sim, REPLY_MS);
    }
    return engine_usage(play_leading(&play, 0), RESOURCE_FINDS).capacity;
}

TEST(a_hunt_with_join_leaves_finds_for_other_hunts)
{
    for (int organised = 0; organised < 2; organised++) {
        const uint32_t capacity = find_all(&(struct setup){
            .players_max = 20, .treasures = 500, .unorganised = !organised, .alone = organised});
        assert_share(usage(GREEDY, RESOURCE_FINDS), capacity, 1);
        if (organised)
            publish(hunt_of(HONEST, 2, 0, 0));
        assert_int_equal(await_action(claim_of(HONEST, 0, 0)), OUTCOME_FOUND);
        play_fini(&play);
    }
}

TEST(an_administrators_only_hunt_gets_all_finds)
{
    const uint32_t capacity = find_all(
        &(struct setup){.players_max = 20, .treasures = 500, .unorganised = true, .alone = true});
    assert_int_equal(usage(GREEDY, RESOURCE_FINDS), capacity);
    play_fini(&play);
}

TEST(no_find_capacity_is_reserved_for_a_deleted_hunt)
{
    const uint32_t capacity = find_all(
        &(struct setup){.players_max = 20, .treasures = 500, .unorganised = true, .deleted = true});
    assert_int_equal(usage(GREEDY, RESOURCE_FINDS), capacity);
    play_fini(&play);
}

/* --- Reactions and the backlog ---------------------------------------------------------------- */

/* Sends them all at once, early in an epoch. */
static void flood_with_reactions(uint32_t requests)
{
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    sim_run(sim, REPLY_MS);
    for (uint32_t i = 0; i < requests; i++)
        send_many(ACTION_REACTION, 0, ACTIONS_PER_REQUEST_MAX);
    sim_run(sim, 200);
}

TEST(a_hunt_gets_its_share_of_an_epochs_reactions)
{
    begin(&(struct setup){.epoch_ms = 3000});
    flood_with_reactions(GIVEN_MAX / ACTIONS_PER_REQUEST_MAX + 1);
    assert_share(outcomes[OUTCOME_REACTED], GIVEN_MAX, 1);
    struct action judged = reaction_of(GREEDY);
    judged.seq = last_result.seq;
    memcpy(judged.to.bytes, &judged.seq, sizeof judged.seq);
    assert_int_equal(await_action(judged), OUTCOME_REACTED);
    assert_int_equal(await_action(reaction_of(GREEDY)), OUTCOME_UNAVAILABLE);
    assert_int_equal(await_action(reaction_of(HONEST)), OUTCOME_REACTED);
    play_run_to_epoch(&play, sim_epoch(sim) + 1);
    sim_run(sim, 200);
    assert_int_equal(await_action(reaction_of(GREEDY)), OUTCOME_REACTED);
    play_fini(&play);
}

/* Retries pass their hunt's bound, and so do actions whose token is not known. */
TEST(reactions_that_store_nothing_do_not_use_up_another_hunts_share)
{
    enum { REACTIONS = 100 };
    begin(&(struct setup){.caps.epoch_reactions = REACTIONS});
    struct action copy = reaction_of(GREEDY);
    assert_int_equal(await_action(copy), OUTCOME_REACTED);
    for (copy.generation = 0; copy.generation < 2; copy.generation++) {
        forget_replies();
        for (uint32_t i = 0; i < 2 * REACTIONS; i++)
            send_action(copy);
        (void)await_action(reaction_of(HONEST));
        assert_int_equal(outcomes[OUTCOME_REACTED], 1 + (copy.generation == 0 ? 2 * REACTIONS : 0));
    }
    play_fini(&play);
}

TEST(a_hunt_that_is_alone_gets_all_reactions)
{
    begin(&(struct setup){.alone = true, .caps.epoch_reactions = 900});
    flood_with_reactions(1);
    assert_int_equal(outcomes[OUTCOME_REACTED], 900);
    play_fini(&play);
}

#define BACKLOG_BYTES 50000

static void assert_honest_hunt_settles(uint32_t player)
{
    assert_int_equal(await_action(reaction_of(HONEST)), OUTCOME_REACTED);
    assert_int_equal(await_action(claim_of(HONEST, player, 0)), OUTCOME_PENDING);
}

TEST(a_hunt_gets_its_share_of_the_backlog)
{
    enum { TREASURES = 200 };
    begin(&(struct setup){.treasures = TREASURES,
                          .supply = PLAY_EACH,
                          .stalls = true,
                          .caps.backlog_bytes = BACKLOG_BYTES});
    for (uint32_t player = 0; player < 20; player++) {
        send_many(ACTION_CLAIM, player, TREASURES);
        sim_run(sim, 10);
    }
    /* The claims have exceeded the budget of the reactions, which must still pass. */
    assert_share(outcomes[OUTCOME_PENDING] * sizeof(struct ledger_claim), 2 * BACKLOG_BYTES, 100);
    assert_honest_hunt_settles(0);
    restart();
    assert_int_equal(await_action(claim_of(GREEDY, 20, 0)), OUTCOME_UNAVAILABLE);
    assert_int_equal(await_action(reaction_of(GREEDY)), OUTCOME_UNAVAILABLE);
    assert_honest_hunt_settles(1);

    sim->silent_group = SIM_NO_GROUP;
    play_settle(&play, sim_epoch(sim) + 3);
    play_run_to_epoch(&play, sim_epoch(sim) + 3);
    sim->silent_group = OTHER_RANGE;
    forget_replies();
    for (uint32_t i = 0; i < 10; i++) {
        send_many(ACTION_REACTION, 0, 300);
        sim_run(sim, 300);
    }
    assert_share(outcomes[OUTCOME_REACTED] * sizeof(struct ledger_reaction), BACKLOG_BYTES, 100);
    assert_honest_hunt_settles(2);
    assert_int_equal(await_action(claim_of(GREEDY, 20, 0)), OUTCOME_PENDING);
    play_fini(&play);
}

/* --- Queues ----------------------------------------------------------------------------------- */

static void send_ban(uint16_t hunt)
{
    send_correction(correction_of(CORRECTION_BAN, hunt, AUTHOR_ADMIN));
}

static void send_name(uint16_t hunt)
{
    send_command(hunt, play_naming(&play.players[0][0], "Ada"));
}

static void send_query(uint16_t hunt)
{
    const struct query query = {
        .kind = QUERY_FINDERS, .request_id = ++play.request_id, .hunt = hunt, .limit = 1};
    sim_query(sim, sim_leader(sim, 0), &query);
}

/* No time passes, so nothing leaves the queue, and only rejections are answered. */
static void assert_queue_is_shared(void (*send)(uint16_t hunt), uint32_t capacity)
{
    begin(&(struct setup){.stalls = true});
    SIM_AWAIT(sim, sim_leader(sim, OTHER_RANGE) == SIM_NO_NODE, 5000);
    for (uint32_t i = 0; i < capacity; i++)
        send(GREEDY);
    assert_share(capacity - statuses[STATUS_FULL], capacity, 1);
    forget_replies();
    for (uint32_t i = 0; i < capacity / 11; i++)
        send(HONEST);
    assert_int_equal(statuses[STATUS_FULL], 0);
    sim_run(sim, 4000);
    send(GREEDY);
    assert_int_equal(statuses[STATUS_FULL], 0);
    play_fini(&play);
}

TEST(a_hunt_gets_its_share_of_the_waiting_corrections)
{
    assert_queue_is_shared(send_ban, CORRECTIONS_WAITING_MAX);
}

TEST(a_hunt_gets_its_share_of_the_player_commands)
{
    assert_queue_is_shared(send_name, 256);
}

TEST(a_hunt_gets_its_share_of_the_scatter_queries)
{
    assert_queue_is_shared(send_query, 256);
}
