/* tests/unit/chaos/test_load_players.c -- Tests that simulated players claim in the documented mix,
 * at matching positions. A small model stands in for the cluster. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "chaos/load/load_itinerary.h"
#include "chaos/load/load_players.h"
#include "chaos/load/load_roster.h"
#include "chaos/load/load_spelling.h"
#include "cluster/base/hash.h"
#include "tests/lib/test.h"

/* gate is open to all, yard requires it, attic needs reactions (which nobody sends here), and night
 * is open for one second in 1970. */
static const char hunt_page[] =
    "{'hunt':'h','plane':'flat','version':3,'something_new':[1],'reactions':['+1','',7],"
    "'treasures':["
    "{'id':'gate','at':{'x':0,'y':0},'radius':50,'points':1,'requires':[]},"
    "{'id':'yard','at':{'x':1000,'y':0},'radius':50,'points':1,'requires':['gate']},"
    "{'id':'attic','at':{'x':0,'y':1000},'radius':50,'points':1,'unlock':{'reactions':2}},"
    "{'id':'night','at':{'x':1000,'y':1000},'radius':50,'points':1,"
    "'window':{'from':'1970-01-01T00:00:01Z','to':'1970-01-01T00:00:02Z'}}]}";

#define GATE  0
#define YARD  1
#define NIGHT 3

struct world {
    struct load_hunt hunt;
    struct load_players players;
};

/* JSON with ' for ". */
static json_t *parse(const char *text)
{
    char *copy = strdup(text);
    assert_non_null(copy);
    for (char *at = copy; *at != '\0'; at++)
        *at = *at == '\'' ? '"' : *at;
    json_t *value = json_loads(copy, 0, NULL);
    assert_non_null(value);
    free(copy);
    return value;
}

static struct world *new_world_of(const char *text, uint32_t players, uint64_t seed)
{
    struct world *world = calloc(1, sizeof *world);
    struct rng rng;
    assert_non_null(world);
    json_t *page = parse(text);
    assert_int_equal(load_hunt_from_definition(&world->hunt, page), STATUS_OK);
    json_decref(page);
    rng_init(&rng, seed);
    load_hunt_find_empty(&world->hunt, &rng);
    assert_int_equal(load_players_init(&world->players, &world->hunt, players, seed), STATUS_OK);
    return world;
}

static struct world *new_world(uint32_t players, uint64_t seed)
{
    return new_world_of(hunt_page, players, seed);
}

/* Like new_world, with all players free to claim. */
static struct world *begin_world(uint32_t players, uint64_t seed)
{
    struct world *world = new_world(players, seed);
    assert_int_equal(load_players_begin(&world->players, 1), STATUS_OK);
    return world;
}

static void free_world(struct world *world)
{
    load_players_fini(&world->players);
    load_hunt_fini(&world->hunt);
    free(world);
}

/* Returns the treasure whose radius contains the claim. */
static int32_t judge_place(const struct load_claim *claim)
{
    static const int32_t places[4][2] = {{0, 0}, {1000, 0}, {0, 1000}, {1000, 1000}};
    for (int32_t i = 0; i < 4; i++) {
        const int64_t dx = claim->place.x - places[i][0];
        const int64_t dy = claim->place.y - places[i][1];
        if (dx * dx + dy * dy <= 50 * 50)
            return i;
    }
    return LOAD_NO_TREASURE;
}

/* Outcome counts, over all players. */
struct tally {
    uint32_t nothing, already, found;
};

static void play(struct world *world, uint32_t claims, bool *held, struct tally *ret_tally)
{
    *ret_tally = (struct tally){0};
    for (uint32_t i = 0; i < claims; i++) {
        struct load_claim claim;
        assert_true(load_players_claim(&world->players, 0, &claim, 1, 5000));
        const int32_t treasure = judge_place(&claim);
        assert_int_equal(treasure, claim.treasure);
        assert_true(treasure == LOAD_NO_TREASURE || treasure == GATE || treasure == YARD);
        enum outcome outcome = OUTCOME_NOTHING;
        if (treasure != LOAD_NO_TREASURE) {
            bool *has = &held[claim.player * 2];
            assert_true(treasure == GATE || has[GATE]);
            outcome = has[treasure] ? OUTCOME_ALREADY : OUTCOME_FOUND;
            has[treasure] = true;
        }
        ret_tally->nothing += outcome == OUTCOME_NOTHING;
        ret_tally->already += outcome == OUTCOME_ALREADY;
        ret_tally->found += outcome == OUTCOME_FOUND;
        load_players_learn(&world->players, &claim, outcome, treasure);
        load_players_release(&world->players, &claim, 1);
    }
}

TEST(the_claims_are_60_percent_misses_30_repeats_and_10_finds)
{
    struct world *world = begin_world(10000, 1);
    bool *held = calloc(20000, sizeof *held);
    struct tally warm, tally;
    play(world, 3000, held, &warm);

    play(world, 10000, held, &tally);

    assert_in_range(tally.nothing, 5800, 6200);
    assert_in_range(tally.already, 2850, 3150);
    assert_in_range(tally.found, 900, 1100);
    free(held);
    free_world(world);
}

TEST(claims_return_already_once_all_is_found)
{
    struct world *world = begin_world(3, 1);
    bool held[6] = {false};
    struct tally tally;
    play(world, 1000, held, &tally);
    assert_int_equal(tally.found, 6);

    play(world, 1000, held, &tally);

    assert_int_equal(tally.found, 0);
    assert_in_range(tally.nothing, 520, 680);
    assert_int_equal(tally.nothing + tally.already, 1000);
    free_world(world);
}

TEST(a_treasure_is_sought_in_its_window)
{
    struct world *world = begin_world(1000, 1);
    uint32_t aimed = 0;
    for (uint32_t i = 0; i < 1000; i++) {
        struct load_claim claim;
        assert_true(load_players_claim(&world->players, 0, &claim, 1, 1500));
        aimed += judge_place(&claim) == NIGHT;
    }
    assert_true(aimed > 0);
    free_world(world);
}

TEST(sold_out_treasures_are_not_claimed)
{
    struct world *world = begin_world(1000, 1);
    const struct load_claim claim = {.player = 0, .treasure = GATE};
    load_players_learn(&world->players, &claim, OUTCOME_SOLD_OUT, GATE);
    bool held[2000] = {false};
    struct tally tally;

    play(world, 1000, held, &tally);

    assert_int_equal(tally.nothing, 1000);
    free_world(world);
}

#define RUN_MS 100000

static struct world *begin_scheduled_world(uint32_t players)
{
    struct world *world = begin_world(players, 1);
    assert_int_equal(load_pace_init(&world->players.pace, players, 4, RUN_MS), STATUS_OK);
    return world;
}

/* Makes a claim. One on a treasure gets the outcome. */
static struct load_claim claim_at(struct world *world, int64_t time_ms, enum outcome outcome)
{
    struct load_claim claim;
    assert_true(load_players_claim(&world->players, 0, &claim, 1, time_ms));
    load_players_learn(&world->players, &claim, outcome, claim.treasure);
    load_players_release(&world->players, &claim, 1);
    return claim;
}

TEST(a_scheduled_player_spreads_their_finds_over_the_run)
{
    struct world *world = begin_scheduled_world(1);
    static const struct {
        int64_t time_ms;
        uint16_t held;
    } steps[] = {{14999, 0}, {15000, 1}, {29999, 1}, {30000, 2}};
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        for (uint32_t tries = 0; tries < 10; tries++)
            (void)claim_at(world, steps[i].time_ms, OUTCOME_FOUND);
        assert_int_equal(world->players.list[0].held, steps[i].held);
    }
    free_world(world);
}

TEST(in_a_scheduled_crowd_all_play_and_some_finish)
{
    struct world *world = begin_scheduled_world(1000);
    for (int64_t i = 0; i < 2500; i++)
        (void)claim_at(world, RUN_MS / 2 + i, OUTCOME_FOUND);

    for (uint32_t i = 0; i < 1000; i++)
        assert_true(world->players.list[i].last_seq > 0);
    assert_int_equal(world->players.list[LOAD_PACE_FAVOURITE].held, 2);
    free_world(world);
}

TEST(a_player_who_cannot_progress_leaves_the_claims_to_others)
{
    struct world *world = begin_scheduled_world(100);
    for (int64_t i = 0; i < 1000; i++)
        (void)claim_at(world, RUN_MS + i, OUTCOME_TOO_FAST);

    assert_in_range(world->players.list[0].last_seq, 5, 20);
    free_world(world);
}

TEST(a_pattern_that_never_completes_is_given_up)
{
    struct load_pace_player player = {0};
    for (uint32_t i = 0; i < 2 * TAPS_MAX; i++)
        load_pace_learn(&player, YARD, OUTCOME_TAP, 0);
    assert_true(player.taps > 0 && player.treasure == YARD && player.retry_ms == 0);

    load_pace_learn(&player, YARD, OUTCOME_TAP, 0);

    assert_true(player.taps == 0 && player.retry_ms > 0);
}

/* Reads a roster for two players, and returns the problem with it. */
static const char *roster_problem(struct world *world, const char *text, json_t **ret_roster)
{
    static struct load_report report;
    char path[32];
    FILE *file = tmpfile();
    json_t *roster = parse(text);
    assert_true(file != NULL && json_dumpf(roster, file, 0) == 0 && fflush(file) == 0);
    json_decref(roster);
    (void)snprintf(path, sizeof path, "/dev/fd/%d", fileno(file));
    report.problem[0] = '\0';
    const enum status status = load_roster_read(ret_roster, path, &world->players, &report);
    assert_int_equal(status, report.problem[0] == '\0' ? STATUS_OK : STATUS_INVALID);
    (void)fclose(file);
    return report.problem;
}

#define ENTRY "{'player':'4be0643f-1d98-573b-97cd-ca98a65347dd'"

TEST(a_roster_gives_players_their_ids_and_tokens)
{
    struct world *world = new_world(2, 1);
    json_t *roster;

    assert_string_equal(roster_problem(world, "[" ENTRY "}," ENTRY ",'token':'p1.x'}]", &roster),
                        "");

    assert_int_equal(world->players.list[1].id.bytes[0], 0x4b);
    assert_null(load_roster_token(roster, 0));
    assert_string_equal(load_roster_token(roster, 1), "p1.x");
    json_decref(roster);
    free_world(world);
}

TEST(an_invalid_roster_is_rejected)
{
    static const char *const rosters[][2] = {
        {"[" ENTRY "}]", "at least 2 players"},
        {"[" ENTRY "},{'player':'anna'}]", "entry 2"},
        {"[" ENTRY ",'token':'a\\r\\nHost: b'}," ENTRY "}]", "entry 1"},
    };
    struct world *world = new_world(2, 1);
    for (size_t i = 0; i < sizeof rosters / sizeof rosters[0]; i++) {
        json_t *roster;
        assert_non_null(strstr(roster_problem(world, rosters[i][0], &roster), rosters[i][1]));
        json_decref(roster);
    }
    free_world(world);
}

TEST(seqs_go_up_by_one)
{
    struct world *world = begin_world(1, 1);
    for (uint32_t i = 1; i <= 100; i++) {
        struct load_claim claim;
        assert_true(load_players_claim(&world->players, 0, &claim, 1, 0));
        assert_int_equal(claim.seq, i);
        load_players_release(&world->players, &claim, 1);
    }
    free_world(world);
}

TEST(a_player_has_one_request_at_a_time)
{
    struct world *world = begin_world(3, 1);
    struct load_claim claims[4];
    bool seen[3] = {false};
    for (uint32_t i = 0; i < 3; i++) {
        assert_true(load_players_claim(&world->players, 0, &claims[i], 1, 0));
        assert_false(seen[claims[i].player]);
        seen[claims[i].player] = true;
    }

    assert_false(load_players_claim(&world->players, 0, &claims[3], 1, 0));
    load_players_release(&world->players, &claims[1], 1);
    assert_true(load_players_claim(&world->players, 0, &claims[3], 1, 0));
    assert_int_equal(claims[3].player, claims[1].player);
    free_world(world);
}

TEST(a_batch_has_sixteen_claims_of_a_player_at_most)
{
    struct world *world = begin_world(2, 1);
    struct load_claim claims[33];
    uint32_t counts[2] = {0};

    assert_false(load_players_claim(&world->players, 0, claims, 33, 0));
    assert_true(load_players_claim(&world->players, 0, claims, 32, 0));

    for (uint32_t i = 0; i < 32; i++)
        counts[claims[i].player]++;
    assert_int_equal(counts[0], 16);
    assert_int_equal(counts[1], 16);
    load_players_release(&world->players, claims, 32);
    assert_int_equal(world->players.pools[0].count, 2);
    free_world(world);
}

TEST(the_same_seed_gives_the_same_players)
{
    struct world *first = begin_world(50, 9);
    struct world *second = begin_world(50, 9);
    struct world *other = begin_world(50, 10);
    for (uint32_t i = 0; i < 50; i++) {
        const struct player_id *id = &first->players.list[i].id;
        assert_true(player_id_equal(id, &second->players.list[i].id));
        assert_false(player_id_equal(id, &other->players.list[i].id));
    }
    free_world(first);
    free_world(second);
    free_world(other);
}

/* Otherwise a request would carry players of one leader to another. */
TEST(a_request_has_players_of_its_range_only)
{
    struct world *world = new_world(100, 3);
    struct load_claim claims[100];
    uint32_t claimed = 0;
    assert_int_equal(load_players_begin(&world->players, 4), STATUS_OK);
    for (uint32_t range = 0; range < 4; range++) {
        const uint32_t count = world->players.pools[range].count;
        assert_in_range(count, 1, 99);
        assert_true(load_players_claim(&world->players, range, &claims[claimed], count, 0));
        assert_false(load_players_claim(&world->players, range, &claims[claimed + count], 1, 0));
        for (uint32_t i = claimed; i < claimed + count; i++) {
            const struct player_id *id = &world->players.list[claims[i].player].id;
            assert_int_equal(hash_range(hash_player(id), 4), range);
        }
        claimed += count;
    }
    assert_int_equal(claimed, 100);
    load_players_release(&world->players, claims, 100);
    assert_true(load_players_react(&world->players, 2, claims, 1, 0));
    assert_int_equal(world->players.list[claims[0].player].range, 2);
    free_world(world);
}

TEST(players_react_to_others)
{
    struct world *world = begin_world(3, 4);
    struct load_claim claims[6];
    assert_false(load_players_react(&world->players, 0, claims, 49, 0));
    assert_true(load_players_react(&world->players, 0, claims, 6, 5000));
    for (uint32_t i = 0; i < 6; i++) {
        assert_int_not_equal(claims[i].to, claims[i].player);
        assert_true(claims[i].to < 3);
        assert_string_equal(claims[i].emoji->text, "+1");
        assert_int_equal(claims[i].seq, i / 3 + 1);
    }
    struct load_claim claim;
    assert_false(load_players_claim(&world->players, 0, &claim, 1, 0));
    load_players_release(&world->players, claims, 6);
    assert_true(load_players_claim(&world->players, 0, &claim, 1, 0));
    assert_null(claim.emoji);
    free_world(world);
}

TEST(a_single_player_cannot_react)
{
    struct world *world = begin_world(1, 4);
    struct load_claim claim;
    assert_false(load_players_react(&world->players, 0, &claim, 1, 0));
    free_world(world);
}

TEST(a_player_resumes_from_their_state)
{
    struct world *world = new_world(1, 1);
    struct load_claim claim;
    json_t *page = parse("{'last_seq':'41','found':['gate','gone'],'pending':['yard'],'won':[]}");
    assert_int_equal(load_players_resume(&world->players, 0, page), STATUS_OK);
    json_decref(page);

    assert_int_equal(world->players.list[0].held, 2);
    assert_int_equal(load_players_begin(&world->players, 1), STATUS_OK);
    assert_true(load_players_claim(&world->players, 0, &claim, 1, 0));
    assert_int_equal(claim.seq, 42);
    free_world(world);
}

TEST(an_invalid_player_state_is_rejected)
{
    static const char *const pages[] = {
        "{}",
        "{'last_seq':7,'found':[],'pending':[],'won':[]}",
        "{'last_seq':'7'}",
        "{'last_seq':'-7','found':[],'pending':[],'won':[]}",
        "{'last_seq':'4294967295','found':[],'pending':[],'won':[]}",
        "[]",
    };
    struct world *world = new_world(1, 1);
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        json_t *page = parse(pages[i]);
        assert_int_equal(load_players_resume(&world->players, 0, page), STATUS_INVALID);
        json_decref(page);
    }
    free_world(world);
}

TEST(an_invalid_hunt_is_rejected)
{
    static const char *const pages[] = {
        "{}",
        "{'treasures':[]}",
        "{'treasures':[7]}",
        "{'treasures':[{'id':'No Name'}]}",
        "{'treasures':{}}",
    };
    struct load_hunt *hunt = calloc(1, sizeof *hunt);
    assert_non_null(hunt);
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        json_t *page = parse(pages[i]);
        assert_int_equal(load_hunt_from_definition(hunt, page), STATUS_INVALID);
        json_decref(page);
    }
    free(hunt);
}

TEST(shown_places_are_learned_from_a_players_page)
{
    struct load_hunt *hunt = calloc(1, sizeof *hunt);
    assert_non_null(hunt);
    json_t *page = parse("{'open':[{'id':'hidden','points':5},"
                         "{'id':'tower','points':5,'lat':43.6942,'lon':-7.2712,'radius':20}]}");

    assert_int_equal(load_hunt_from_player(hunt, page), STATUS_OK);

    assert_int_equal(hunt->definition->treasure_count, 1);
    assert_int_equal(hunt->definition->plane, PLANE_GEO);
    assert_int_equal(hunt->definition->treasures[0].y, 436942000);
    assert_int_equal(hunt->definition->treasures[0].x, -72712000);
    json_decref(page);
    load_hunt_fini(hunt);
    free(hunt);
}

#define PLAYER "4be0643f-1d98-573b-97cd-ca98a65347dd"

/* Loads a hunt whose treasures are gate, zoo, pond, oak, elm and finish. */
static enum status load_routed(struct load_hunt *ret_hunt, const char *route, const char *answers)
{
    char text[2048];
    (void)snprintf(text, sizeof text,
                   "{'route':{'stations':['gate','zoo','pond','trees'],'last':'finish',%s},"
                   "'treasures':[{'id':'gate'},{'id':'zoo','answers':%s},{'id':'pond'},"
                   "{'id':'oak','one_of':'trees'},{'id':'elm','one_of':'trees'},{'id':'finish'}]}",
                   route, answers);
    json_t *page = parse(text);
    const enum status status = load_hunt_from_definition(ret_hunt, page);
    json_decref(page);
    return status;
}

/* Finds whatever is open until nothing is, and compares the initials of the ids in that order. */
static void assert_walk(const char *route, const char *initials)
{
    static struct load_hunt hunt;
    assert_int_equal(load_routed(&hunt, route, "['a']"), STATUS_OK);
    char walked[32] = "";
    size_t count = 0;
    uint64_t held = 0;
    for (int step = 0; step < 6; step++) {
        const uint64_t before = held;
        struct load_itinerary itinerary = {
            .definition = hunt.definition, .stations = hunt.stations, .held = &before};
        assert_int_equal(player_id_parse(&itinerary.player, PLAYER, strlen(PLAYER)), STATUS_OK);
        for (uint16_t at = 0; at < 6; at++) {
            if ((before >> at & 1) != 0 || !load_itinerary_allows(&itinerary, at))
                continue;
            walked[count++] = hunt.definition->treasures[at].id.text[0];
            held |= UINT64_C(1) << at;
        }
    }
    assert_string_equal(walked, initials);
    load_hunt_fini(&hunt);
}

TEST(a_player_follows_their_route)
{
    assert_walk("'order':'rotate'", "pegzf");
    assert_walk("'order':'shuffle'", "pezgf");
    assert_walk("'order':'shuffle','ahead':2", "pegzf"); /* each pair in the order of the file */
    assert_walk("'order':'rotate','starts':{'" PLAYER "':'zoo'}", "zpegf");
    assert_walk("'order':'rotate','starts':{'a11a5000-0000-3edb-9d74-c74fccb0d79a':'zoo'}",
                "zpegf");
}

TEST(invalid_answers_and_starts_are_rejected)
{
    static struct load_hunt hunt;
    const char *const route = "'order':'rotate'";
    assert_int_equal(load_routed(&hunt, route, "['1','2','3','4','5','6','7','8','9']"),
                     STATUS_INVALID);
    assert_int_equal(load_routed(&hunt, route, "['?!']"), STATUS_INVALID);
    assert_int_equal(load_routed(&hunt, "'order':'rotate','starts':{'ada':'zoo'}", "['a']"),
                     STATUS_INVALID);
}

TEST(an_answer_is_respelled_only_within_the_limit)
{
    char longest[ANSWER_BYTES_MAX + 1] = "", typed[ANSWER_BYTES_MAX + 1];
    memset(longest, '7', ANSWER_BYTES_MAX);
    static const char *const spellings[] = {"zoo é", "ZOO é", "ｚｏｏ é", " « zoo é » !"};
    for (uint32_t variant = 0; variant < 4; variant++) {
        load_spelling(typed, "zoo é", variant);
        assert_string_equal(typed, spellings[variant]);
        load_spelling(typed, longest, variant);
        assert_string_equal(typed, longest);
    }
}

/* The treasures' ids are single letters. Returns those that one player finds, in order, who makes
 * a claim in each millisecond from `from_ms` on. */
static const char *play_timed(bool scheduled, int64_t from_ms, uint64_t seed)
{
    static const char page[] =
        "{'plane':'flat','timer':{'start':'s','finish':'f'},'treasures':["
        "{'id':'f','code':'FINISH'},{'id':'b','code':'SECOND','requires':['a','n'],"
        "'requires_any':1},{'id':'n','code':'LOCKED','unlock':{'reactions':1}},"
        "{'id':'a','code':'FIRST1'},{'id':'s','code':'START1'},"
        "{'id':'w','code':'WINDOW','requires':['b'],'window':{'from':'1970-01-01T00:00:01Z'}}]}";
    static char found[8];
    struct world *world = new_world_of(page, 1, seed);
    if (scheduled)
        assert_int_equal(load_pace_init(&world->players.pace, 1, 6, 100), STATUS_OK);
    assert_int_equal(load_players_begin(&world->players, 1), STATUS_OK);
    memset(found, 0, sizeof found);
    for (int64_t time_ms = from_ms; time_ms < from_ms + 2000; time_ms++) {
        struct load_claim claim;
        assert_true(load_players_claim(&world->players, 0, &claim, 1, time_ms));
        const char *id = claim.treasure != LOAD_NO_TREASURE
                             ? world->hunt.definition->treasures[claim.treasure].id.text
                             : "";
        if (strchr(found, id[0]) == NULL) {
            found[strlen(found)] = id[0];
            load_players_learn(&world->players, &claim, OUTCOME_FOUND, claim.treasure);
        }
        load_players_release(&world->players, &claim, 1);
    }
    free_world(world);
    return found;
}

TEST(a_timed_player_starts_first_and_finishes_last)
{
    for (uint64_t seed = 1; seed <= 8; seed++) {
        assert_string_equal(play_timed(false, 5000, seed), "sabwf");
        assert_string_equal(play_timed(false, 0, seed), "sabf");
        assert_string_equal(play_timed(true, 0, seed), "sabwf");
    }
}
