/* tests/unit/cluster/hunt/test_engine_game.c -- Judging answers, personal routes, groups and late
 * claims. */
#include "cluster/hunt/itinerary.h"
#include "cluster/values/levels.h"
#include "tests/lib/test.h"
#include "tests/unit/cluster/hunt/stage.h"

#define CLOSES_MS (STAGE_START_MS + 60000)
#define LATE_MS   30000

/* The indexes of the treasures of begin_park(). */
enum { GATE, ZOO, POND, OAK, ELM, FINISH, KIOSK, PARK_TREASURES };

static struct stage stage;
static struct name stations[STATIONS_MAX];
static struct player_id player;
static struct player_page page;
static uint32_t seq;

static void begin(uint16_t treasures)
{
    static const char id[] = "4be0643f-1d98-573b-97cd-ca98a65347dd";
    assert_int_equal(player_id_parse(&player, id, strlen(id)), STATUS_OK);
    stage_init(&stage, treasures);
    seq = 0;
}

static void begin_park(enum route_order order, uint32_t ahead)
{
    static const struct name ids[] = {{"gate"}, {"zoo"},    {"pond"}, {"oak"},
                                      {"elm"},  {"finish"}, {"kiosk"}};
    begin(PARK_TREASURES);
    for (uint16_t i = 0; i < stage.definition.treasure_count; i++)
        stage.treasures[i].id = stations[i] = ids[i];
    stations[OAK] = (struct name){"trees"};
    stage.treasures[OAK].one_of = stage.treasures[ELM].one_of = "trees";
    if (order != ROUTE_ORDER_NONE)
        stage.definition.route = (struct hunt_route){.order = order,
                                                     .ahead = ahead,
                                                     .station_count = 4,
                                                     .stations = stations,
                                                     .last = ids[FINISH]};
    stage_activate(&stage);
}

static int end(void **state)
{
    (void)state;
    stage_fini(&stage);
    return 0;
}

TEST_FIXTURE(NULL, end);

static struct action claim_of(uint16_t index)
{
    struct action action = stage_claim(&stage, 0, ++seq, stage.treasures[index].x, 0);
    action.player = player;
    return action;
}

static enum outcome claim(uint16_t index)
{
    const struct action action = claim_of(index);
    return stage_judge(&stage, &action).outcome;
}

static void read_page(void)
{
    const struct moment moment = stage_next(&stage);
    engine_player(stage.engine, STAGE_HUNT, &player, &moment, &page);
}

/* Returns the ids of the open treasures, each followed by a space. */
static const char *open_ids(void)
{
    static char text[256];
    size_t used = 0;
    text[0] = '\0';
    read_page();
    for (uint16_t i = 0; i < page.open_count; i++)
        used += (size_t)snprintf(text + used, sizeof text - used, "%s ",
                                 stage.treasures[page.open[i]].id.text);
    return text;
}

/* Finds the treasures in this order. At each step, all later ones must be `nothing`. */
static void assert_walk(const uint16_t *order, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        for (size_t later = i + 1; later < count; later++)
            assert_int_equal(claim(order[later]), OUTCOME_NOTHING);
        assert_int_equal(claim(order[i]), OUTCOME_FOUND);
        assert_int_equal(claim(order[i]), OUTCOME_ALREADY);
    }
}

/* --- Routes ----------------------------------------------------------------------------------- */

TEST(the_key_function_never_changes)
{
    begin(1);
    assert_true(itinerary_key(&player, "gate") == UINT64_C(0xe3b56925f3d74191));
}

TEST(rotate_walks_the_list_from_the_lowest_key)
{
    begin_park(ROUTE_ORDER_ROTATE, 1);
    assert_string_equal(open_ids(), "pond kiosk ");
    assert_int_equal(page.remaining, 6);
    assert_walk((const uint16_t[]){POND, ELM, GATE, ZOO, FINISH}, 5);
    assert_int_equal(claim(OAK), OUTCOME_NOTHING);
    assert_string_equal(open_ids(), "kiosk ");
    assert_int_equal(page.remaining, 1);
}

TEST(shuffle_sorts_the_stations_by_key)
{
    begin_park(ROUTE_ORDER_SHUFFLE, 1);
    assert_walk((const uint16_t[]){POND, ELM, ZOO, GATE, FINISH}, 5);
}

TEST(a_listed_player_starts_at_the_given_station)
{
    begin_park(ROUTE_ORDER_ROTATE, 1);
    static struct route_start starts[3] = {
        {{{0x01}}, {"gate"}}, {.station = {"zoo"}}, {{{0xff}}, {"trees"}}};
    starts[1].player = player;
    stage.definition.route.starts = starts;
    stage.definition.route.start_count = 3;
    stage_activate(&stage);
    assert_walk((const uint16_t[]){ZOO, POND, ELM, GATE, FINISH}, 5);
    player = starts[2].player;
    assert_int_equal(claim(GATE), OUTCOME_NOTHING);
    assert_int_not_equal(claim(OAK), claim(ELM));
    assert_int_equal(claim(GATE), OUTCOME_FOUND);
}

TEST(ahead_lets_a_player_skip_a_station)
{
    begin_park(ROUTE_ORDER_ROTATE, 2);
    assert_string_equal(open_ids(), "pond elm kiosk ");
    assert_walk((const uint16_t[]){ELM, GATE, ZOO}, 3);
    assert_string_equal(open_ids(), "pond kiosk ");
    assert_walk((const uint16_t[]){POND, FINISH}, 2);
}

TEST(a_void_reopens_the_station_and_keeps_later_finds)
{
    begin_park(ROUTE_ORDER_ROTATE, 1);
    assert_int_equal(claim(POND), OUTCOME_FOUND);
    assert_int_equal(claim(ELM), OUTCOME_FOUND);
    const struct correction correction = {
        .kind = CORRECTION_VOID, .hunt = STAGE_HUNT, .player = player, .seq = 1};
    const struct moment moment = stage_next(&stage);
    struct engine_corrected corrected;
    engine_correct(stage.engine, &correction, &moment, &corrected);
    assert_int_equal(corrected.status, STATUS_OK);
    assert_int_equal(claim(ELM), OUTCOME_ALREADY);
    assert_walk((const uint16_t[]){POND, GATE, ZOO, FINISH}, 4);
}

TEST(a_group_works_without_a_route_and_counts_once)
{
    begin_park(ROUTE_ORDER_NONE, 0);
    assert_string_equal(open_ids(), "gate zoo pond elm finish kiosk ");
    assert_int_equal(claim(OAK), OUTCOME_NOTHING);

    /* A member that was found before the group was formed closes it, until it is removed. */
    stage.treasures[OAK].one_of = stage.treasures[ELM].one_of = NULL;
    stage_activate(&stage);
    assert_int_equal(claim(KIOSK), OUTCOME_FOUND);
    stage.treasures[OAK].one_of = stage.treasures[ELM].one_of = stage.treasures[KIOSK].one_of =
        "trees";
    stage_activate(&stage);
    assert_string_equal(open_ids(), "gate zoo pond finish ");
    assert_int_equal(page.remaining, 4);
    assert_int_equal(claim(ELM), OUTCOME_NOTHING);
    stage.definition.treasure_count--;
    stage_activate(&stage);
    assert_int_equal(claim(ELM), OUTCOME_FOUND);
}

/* The stations have numbers on both sides of those that a player's record has bits for. */
TEST(every_player_walks_all_64_stations_to_the_last_treasure)
{
    enum { FIRST = STAGE_TREASURES - STATIONS_MAX };
    begin(STAGE_TREASURES);
    for (uint16_t i = 0; i < STATIONS_MAX; i++)
        stations[i] = stage.treasures[FIRST + i].id;
    for (uint8_t round = 0; round < 4; round++) {
        const uint32_t ahead = round < 2 ? 3 : STATIONS_MAX;
        stage.definition.route =
            (struct hunt_route){.order = round % 2 == 0 ? ROUTE_ORDER_ROTATE : ROUTE_ORDER_SHUFFLE,
                                .ahead = ahead,
                                .station_count = STATIONS_MAX,
                                .stations = stations,
                                .last = {"t0"}};
        stage_activate(&stage);
        player = stage_player(round);
        for (uint32_t left = STATIONS_MAX; left > 0; left--) {
            read_page();
            assert_int_equal(page.open_count, FIRST - 1 + (left < ahead ? left : ahead));
            assert_int_equal(claim(0), OUTCOME_NOTHING);
            assert_int_equal(claim(page.open[page.open_count - 1]), OUTCOME_FOUND);
        }
        assert_int_equal(claim(0), OUTCOME_FOUND);
    }
}

TEST(remaining_omits_pending_prizes_and_ended_windows)
{
    begin(4);
    stage.treasures[0].supply = 1;
    stage.treasures[1].has_window = stage.treasures[2].has_window = true;
    stage.treasures[1].window_to_ms = STAGE_START_MS;
    stage.treasures[2].window_from_ms = CLOSES_MS;
    stage.treasures[2].window_to_ms = CLOSES_MS + 1;
    stage_activate(&stage);
    assert_string_equal(open_ids(), "t0 t3 ");
    assert_int_equal(page.remaining, 3);
    assert_int_equal(claim(0), OUTCOME_PENDING);
    read_page();
    assert_int_equal(page.remaining, 2);
}

/* --- Answers ---------------------------------------------------------------------------------- */

static enum outcome claim_with_code(uint16_t index, const struct code *code)
{
    struct action action = claim_of(index);
    action.code = *code;
    return stage_judge(&stage, &action).outcome;
}

TEST(each_answer_matches_its_treasure_at_its_place)
{
    static struct treasure_answer answers[ANSWERS_MAX];
    begin(3);
    stage.treasures[0].code = (struct code){"CARD"};
    stage.treasures[1].answers = answers;
    stage.treasures[1].answer_count = ANSWERS_MAX;
    for (size_t i = 0; i < ANSWERS_MAX; i++)
        answers[i] = (struct treasure_answer){"text", {{'A', (char)('0' + i)}}};
    stage_activate(&stage);
    for (uint8_t i = 0; i < ANSWERS_MAX; i++) {
        player = stage_player(i);
        assert_int_equal(claim(1), OUTCOME_NOTHING);
        assert_int_equal(claim_with_code(1, &(struct code){"A9"}), OUTCOME_NOTHING);
        assert_int_equal(claim_with_code(2, &answers[i].code), OUTCOME_NOTHING);
        assert_int_equal(claim_with_code(1, &answers[i].code), OUTCOME_FOUND);
        assert_int_equal(claim_with_code(1, &answers[0].code), OUTCOME_ALREADY);
    }
    assert_int_equal(claim_with_code(0, &stage.treasures[0].code), OUTCOME_FOUND);
    assert_int_equal(claim(2), OUTCOME_FOUND);
}

/* --- Late claims ------------------------------------------------------------------------------ */

static void begin_closing(uint32_t late_ms)
{
    begin(4);
    stage.definition.has_closes_at = true;
    stage.definition.closes_at_ms = CLOSES_MS;
    stage.definition.late_ms = late_ms;
    stage.definition.emoji_count = 1;
    stage.definition.emoji[0] = (struct emoji){.length = 1, .text = "x"};
    stage.treasures[3].supply = 1;
    stage_activate(&stage);
    stage.us = (CLOSES_MS - STAGE_START_MS) * 1000;
}

static enum outcome claim_made_at(uint16_t index, int64_t time_ms)
{
    struct action action = claim_of(index);
    action.time_ms = time_ms;
    return stage_judge(&stage, &action).outcome;
}

TEST(a_claim_made_in_time_counts_until_late_ms_has_passed)
{
    begin_closing(LATE_MS);
    assert_string_equal(open_ids(), "");
    assert_int_equal(claim_made_at(0, CLOSES_MS), OUTCOME_ENDED);
    assert_int_equal(claim_made_at(0, CLOSES_MS - 1), OUTCOME_FOUND);
    stage.us += LATE_MS * 1000 - 1;
    assert_int_equal(claim_made_at(1, CLOSES_MS - 1), OUTCOME_FOUND);
    stage.us++;
    assert_int_equal(claim_made_at(2, CLOSES_MS - 1), OUTCOME_ENDED);
}

TEST(without_late_ms_no_claim_counts_after_closing)
{
    begin_closing(0);
    assert_int_equal(claim_made_at(0, CLOSES_MS - 1), OUTCOME_ENDED);
}

TEST(prizes_reactions_and_expired_claims_get_no_grace)
{
    begin_closing(LATE_MS);
    assert_int_equal(claim_made_at(3, CLOSES_MS - 1), OUTCOME_CLOSED);
    struct action reaction = claim_of(0);
    reaction.kind = ACTION_REACTION;
    reaction.time_ms = CLOSES_MS - 1;
    reaction.to = stage_player(1);
    reaction.emoji = stage.definition.emoji[0];
    assert_int_equal(stage_judge(&stage, &reaction).outcome, OUTCOME_ENDED);
    stage.definition.claim_ttl_ms = 1000;
    stage_activate(&stage);
    assert_int_equal(claim_made_at(0, CLOSES_MS - 1001), OUTCOME_EXPIRED);
}

static void join(void)
{
    const struct engine_entry entry = {.slots = 1, .hlc = stage_next(&stage).hlc};
    assert_int_equal(engine_enter_player(stage.engine, STAGE_HUNT, &player, &entry), STATUS_OK);
}

TEST(a_player_who_joined_before_closing_makes_late_claims)
{
    begin_closing(LATE_MS);
    stage.us--;
    join();
    stage.us += 1000;
    join(); /* a retry does not move the time of joining */
    assert_int_equal(claim_made_at(0, CLOSES_MS - 1), OUTCOME_FOUND);
}

TEST(a_player_who_joins_after_closing_makes_no_late_claim_from_level_12)
{
    begin_closing(LATE_MS);
    join();
    assert_int_equal(claim_made_at(0, CLOSES_MS - 1), OUTCOME_ENDED);
    stage.level = LEVEL_LATE_JOINS - 1;
    assert_int_equal(claim_made_at(0, CLOSES_MS - 1), OUTCOME_FOUND);
}

/* Sends ten claims that are dated a second apart, up to now, at a `rate` of one a second. Returns
 * how many pass. */
static unsigned backdated_claims_judged(void)
{
    stage.definition.player_timing = true;
    stage.definition.claim_ttl_ms = 60000;
    stage.definition.rate_claims = 1;
    stage.definition.rate_per_ms = 1000;
    stage_activate(&stage);
    const int64_t now_ms = (int64_t)(stage_us(&stage) / 1000);
    unsigned judged = 0;
    for (int64_t age = 9; age >= 0; age--)
        judged += claim_made_at(0, now_ms - age * 1000) != OUTCOME_RATE_LIMITED;
    return judged;
}

TEST(a_players_own_time_starts_when_they_join)
{
    begin(4);
    stage_activate(&stage);
    stage.us = 20000000;
    join();
    stage.us += 3000000;
    assert_int_equal(backdated_claims_judged(), 4);
}

TEST(the_time_of_a_back_ends_player_may_start_before_their_first_claim)
{
    begin(4);
    stage.us = 20000000;
    assert_int_equal(backdated_claims_judged(), 10);
}
