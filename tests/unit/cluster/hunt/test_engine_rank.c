/* tests/unit/cluster/hunt/test_engine_rank.c -- Neighbour queries equal a full scan, while
 * thousands of players play two hunts. */
#include <stdlib.h>

#include "cluster/base/rng.h"
#include "cluster/hunt/engine_rank.h"
#include "tests/lib/test.h"
#include "tests/unit/cluster/hunt/stage.h"

#define PLAYERS   4000
#define HUNTS     2
#define LIMIT     12
#define TREASURES 20
#define ROUNDS    4
#define QUERIES   4

static struct stage stage;
static struct rng rng;
static uint32_t seqs[HUNTS][PLAYERS];

static struct player_id player(uint32_t number)
{
    return (struct player_id){
        .bytes = {(uint8_t)(number * 7), (uint8_t)(number >> 8), (uint8_t)number}};
}

static void begin(uint64_t seed)
{
    rng_init(&rng, seed);
    memset(seqs, 0, sizeof seqs);
    stage_init_for(&stage, TREASURES, HUNTS * PLAYERS);
    stage_activate(&stage);
    const uint64_t epoch = epoch_of(hlc_from_us(stage_us(&stage)), STAGE_EPOCH_MS);
    assert_int_equal(engine_activate(stage.engine, STAGE_HUNT + 1, 1, &stage.definition, epoch),
                     STATUS_OK);
}

/* One of the first `players` players makes a claim: a find, a miss or a repeat. */
static void click(uint32_t players)
{
    const uint32_t number = (uint32_t)rng_below(&rng, players);
    const uint32_t hunt = (uint32_t)rng_below(&rng, HUNTS);
    const int32_t treasure = (int32_t)rng_below(&rng, TREASURES + 5);
    struct action action = stage_claim(&stage, 0, ++seqs[hunt][number], 1000 * treasure, 0);
    action.hunt = (uint16_t)(STAGE_HUNT + hunt);
    action.player = player(number);
    stage.us += (int64_t)rng_below(&rng, 3);
    stage_judge(&stage, &action);
}

static int by_board(const void *left, const void *right)
{
    return board_entry_compare(left, right);
}

static uint32_t list_all(uint16_t hunt, struct board_entry all[PLAYERS])
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < PLAYERS; i++) {
        const struct player_id id = player(i);
        count += engine_board_entry(stage.engine, hunt, &id, &all[count]);
    }
    if (count > 0)
        qsort(all, count, sizeof *all, by_board);
    return count;
}

static void assert_side(const struct board_entry *listed, uint32_t listed_count,
                        const struct board_entry *expected, uint32_t count)
{
    assert_int_equal(listed_count, count);
    for (uint32_t i = 0; i < count; i++)
        assert_int_equal(by_board(&listed[i], &expected[i]), 0);
}

/* Queries around a player of this range, or one of another range with the same score. */
static void query_neighbours(void)
{
    static struct board_entry all[PLAYERS];
    const uint16_t hunt = (uint16_t)(STAGE_HUNT + rng_below(&rng, HUNTS));
    const uint32_t count = list_all(hunt, all);
    if (count == 0)
        return;
    struct board_entry centre = all[rng_below(&rng, count)];
    centre.range = (uint32_t)(STAGE_RANGE - 1 + rng_below(&rng, 3));
    uint32_t before = 0, after = 0;
    while (before < count && by_board(&all[before], &centre) < 0)
        before++;
    after = before + (before < count && by_board(&all[before], &centre) == 0);

    struct board_entry above[LIMIT], below[LIMIT];
    struct engine_neighbours near = {.limit = LIMIT, .above = above, .below = below};
    engine_neighbours(stage.engine, hunt, &centre, &near);
    const uint32_t least = before < LIMIT ? before : LIMIT;
    assert_side(above, near.above_count, &all[before - least], least);
    assert_side(below, near.below_count, &all[after],
                count - after < LIMIT ? count - after : LIMIT);
}

TEST(neighbours_are_right_while_players_come_and_score)
{
    begin(1);
    for (uint32_t players = 10; players <= PLAYERS; players *= 2) {
        for (uint32_t round = 0; round < ROUNDS; round++) {
            for (uint32_t i = 0; i < players / 2; i++)
                click(players);
            for (uint32_t i = 0; i < QUERIES; i++)
                query_neighbours();
        }
    }
    stage_fini(&stage);
}

/* Between the queries most players move, so the index is full of outdated keys. */
TEST(neighbours_are_right_after_many_score_changes_without_a_query)
{
    begin(5);
    for (uint32_t i = 0; i < 20000; i++)
        click(PLAYERS);
    for (uint32_t i = 0; i < 40; i++)
        query_neighbours();
    assert_int_equal(0, engine_rank_backlog(stage.engine));
    for (uint32_t i = 0; i < 160000; i++)
        click(PLAYERS);
    assert_in_range(engine_rank_backlog(stage.engine), PLAYERS, HUNTS * PLAYERS);
    for (uint32_t i = 0; i < 10; i++)
        query_neighbours();
    stage_fini(&stage);
}
