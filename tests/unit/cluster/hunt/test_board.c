/* tests/unit/cluster/hunt/test_board.c -- The board, compared with brute-force counting and sorting
 * of a plain list. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/rng.h"
#include "cluster/hunt/board.h"
#include "tests/lib/test.h"

#define RANGE 3

/* The board and its reference model. */
struct world {
    struct board *board;
    struct board_entry *players; /* by slot; those with score 0 have not scored */
    uint32_t count, capacity;
    uint64_t hlc;
};

static struct player_id player_of(uint32_t slot)
{
    struct player_id player = {.bytes = {(uint8_t)slot, (uint8_t)(slot >> 8), 9}};
    return player;
}

static void world_init(struct world *world, uint32_t capacity)
{
    *world = (struct world){.board = board_new(RANGE), .capacity = capacity, .hlc = 1000};
    world->players = calloc(capacity, sizeof *world->players);
    assert_non_null(world->board);
    assert_non_null(world->players);
}

static void world_fini(struct world *world)
{
    board_free(world->board);
    free(world->players);
}

static uint32_t join(struct world *world)
{
    assert_true(world->count < world->capacity);
    const uint32_t slot = world->count++;
    world->players[slot].range = RANGE;
    world->players[slot].player = player_of(slot);
    board_join(world->board);
    return slot;
}

static void join_many(struct world *world, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        join(world);
}

static void score_to(struct world *world, uint32_t slot, int64_t after)
{
    struct board_entry *player = &world->players[slot];
    const struct board_change change = {
        .slot = slot,
        .player = player->player,
        .before = player->score,
        .after = after,
        .hlc = ++world->hlc,
    };
    board_score(world->board, &change);
    player->score = after;
    player->hlc = change.hlc;
}

static uint64_t naive_above(const struct world *world, int64_t score)
{
    uint64_t above = 0;
    for (uint32_t i = 0; i < world->count; i++)
        above += world->players[i].score > score;
    return above;
}

static int by_rank(const void *a, const void *b)
{
    return board_entry_compare(a, b);
}

/* Returns all players, best first. The caller frees the list. */
static struct board_entry *naive_order(const struct world *world)
{
    struct board_entry *order = malloc(world->count * sizeof *order + 1);
    assert_non_null(order);
    memcpy(order, world->players, world->count * sizeof *order);
    qsort(order, world->count, sizeof *order, by_rank);
    return order;
}

static void assert_same_entry(const struct board_entry *a, const struct board_entry *b)
{
    assert_int_equal(a->score, b->score);
    assert_int_equal(a->hlc, b->hlc);
    assert_int_equal(a->range, b->range);
    assert_true(player_id_equal(&a->player, &b->player));
}

static void assert_top_is_right(const struct world *world)
{
    static struct board_entry top[BOARD_TOP];
    struct board_entry *order = naive_order(world);
    const uint64_t scored = naive_above(world, 0);
    const uint32_t count = board_top(world->board, top);
    assert_int_equal(count, scored < BOARD_TOP ? scored : BOARD_TOP);
    for (uint32_t i = 0; i < count; i++)
        assert_same_entry(&top[i], &order[i]);
    free(order);
}

static void assert_buckets_are_right(const struct world *world)
{
    struct board_entry *order = naive_order(world);
    /* Read in batches of several sizes, so that some end in the middle of a leaf. */
    struct board_bucket list[7] = {{.score = -1}};
    uint64_t buckets = 0;
    int64_t last = -1;
    uint32_t count = 1;
    uint32_t left = world->count; /* order[0] to order[left - 1] have not been seen yet */
    for (uint32_t capacity = 1; count > 0; capacity = capacity % 7 + 1) {
        count = board_buckets_after(world->board, last, list, capacity);
        assert_true(count <= capacity);
        for (uint32_t i = 0; i < count; i++) {
            buckets++;
            uint64_t players = 0;
            for (; left > 0 && order[left - 1].score == list[i].score; left--)
                players++;
            assert_true(players > 0);
            assert_int_equal(list[i].players, players);
            last = list[i].score;
        }
        if (count < capacity)
            assert_int_equal(board_buckets_after(world->board, last, list, 1), 0);
    }
    assert_int_equal(left, 0);
    assert_int_equal(board_buckets(world->board), buckets);
    assert_int_equal(board_players(world->board), world->count);
    free(order);
}

static void assert_board_is_right(const struct world *world)
{
    assert_top_is_right(world);
    assert_buckets_are_right(world);
}

/* Realistic points: usually small and round (ties), sometimes large, rarely huge. */
static int64_t some_points(struct rng *rng, uint64_t kind)
{
    switch (kind) {
    case 0:
        return 10;
    case 1:
        return (int64_t)rng_between(rng, 1, 3) * 100;
    case 2:
        return (int64_t)rng_between(rng, 1, 5000);
    case 3:
        return (int64_t)rng_between(rng, 1, POINTS_MAX);
    default:
        return (int64_t)(UINT64_C(1) << rng_below(rng, 31));
    }
}

static void play(struct world *world, struct rng *rng, uint64_t kind, uint32_t claims)
{
    for (uint32_t i = 0; i < claims; i++) {
        const uint32_t slot = (uint32_t)rng_below(rng, world->count);
        const int64_t after = world->players[slot].score + some_points(rng, kind);
        if (after <= BOARD_SCORE_MAX)
            score_to(world, slot, after);
    }
}

static void play_with(uint32_t players, uint64_t seed)
{
    for (uint64_t kind = 0; kind < 5; kind++) {
        struct rng rng;
        rng_init(&rng, seed + kind);
        struct world world;
        world_init(&world, players);
        join_many(&world, players);
        assert_board_is_right(&world);
        for (unsigned round = 0; round < 6; round++) {
            play(&world, &rng, kind, round < 3 ? players / 2 + 1 : 2 * players);
            assert_board_is_right(&world);
        }
        world_fini(&world);
    }
}

TEST(one_player_is_ranked_as_by_a_naive_model)
{
    play_with(1, 100);
}

TEST(ten_players_are_ranked_as_by_a_naive_model)
{
    play_with(10, 200);
}

TEST(players_beyond_the_top_list_are_ranked_as_by_a_naive_model)
{
    play_with(2500, 300);
}

TEST(an_empty_board_has_no_players)
{
    struct world world;
    world_init(&world, 1);
    assert_board_is_right(&world);
    world_fini(&world);
}

TEST(players_without_a_score_count_but_are_not_in_the_top_list)
{
    struct world world;
    world_init(&world, 3);
    join_many(&world, 3);
    score_to(&world, 1, 10);

    struct board_entry top[BOARD_TOP];
    assert_int_equal(board_top(world.board, top), 1);
    assert_int_equal(board_players(world.board), 3);
    world_fini(&world);
}

TEST(of_equal_scores_the_first_to_reach_it_stands_first)
{
    struct world world;
    world_init(&world, 3);
    join_many(&world, 3);
    score_to(&world, 0, 10);
    score_to(&world, 2, 30);
    score_to(&world, 1, 30);
    score_to(&world, 0, 30);

    struct board_entry top[BOARD_TOP];
    assert_int_equal(board_top(world.board, top), 3);
    assert_true(player_id_equal(&top[0].player, &world.players[2].player));
    assert_true(player_id_equal(&top[1].player, &world.players[1].player));
    assert_true(player_id_equal(&top[2].player, &world.players[0].player));
    world_fini(&world);
}

TEST(entries_order_by_score_then_hlc_then_range_then_player)
{
    const struct board_entry best = {.score = 5, .hlc = 7, .range = 1, .player = {{1}}};
    struct board_entry other = best;
    assert_int_equal(board_entry_compare(&best, &other), 0);
    other.player.bytes[15] = 1;
    assert_true(board_entry_compare(&best, &other) < 0);
    other = best;
    other.range = 2;
    other.player.bytes[0] = 0;
    assert_true(board_entry_compare(&best, &other) < 0);
    other.hlc = 8;
    other.range = 0;
    assert_true(board_entry_compare(&best, &other) < 0);
    other.score = 4;
    other.hlc = 1;
    assert_true(board_entry_compare(&best, &other) < 0);
    assert_true(board_entry_compare(&other, &best) > 0);
}

/* Runs of equal scores: the longest that insertion sort handles, one longer, and all players. The
 * players score in a different order than they joined. */
TEST(runs_of_equal_scores_are_ranked_as_by_a_naive_model)
{
    static const uint32_t runs[] = {1, 2, 31, 32, 33, 700, 2000};
    struct rng rng;
    rng_init(&rng, 5);
    for (size_t n = 0; n < sizeof runs / sizeof runs[0]; n++) {
        struct world world;
        world_init(&world, 2000);
        join_many(&world, 2000);
        for (uint32_t i = 0; i < 2000; i++) {
            const uint32_t slot = (i * 787) % 2000;
            score_to(&world, slot, 5 + slot / runs[n] * (int64_t)(n % 2 == 0 ? 1 : 40000));
        }
        assert_board_is_right(&world);
        for (uint32_t i = 0; i < 300; i++) {
            const uint32_t slot = (uint32_t)rng_below(&rng, 2000);
            score_to(&world, slot, world.players[slot].score + (int64_t)rng_between(&rng, 1, 3));
        }
        assert_board_is_right(&world);
        world_fini(&world);
    }
}

/* 2000 candidates fit; the next one prunes the list, which drops the early ones. */
TEST(a_pruned_player_returns_by_scoring)
{
    struct world world;
    world_init(&world, 2 * BOARD_TOP + 1);
    join_many(&world, 2 * BOARD_TOP + 1);
    for (uint32_t slot = 0; slot < world.count; slot++)
        score_to(&world, slot, 10 + slot);
    assert_top_is_right(&world);

    score_to(&world, 0, 11);
    assert_top_is_right(&world);
    score_to(&world, 0, 10 + 2 * BOARD_TOP);
    assert_top_is_right(&world);
    score_to(&world, 1, 100000);
    assert_top_is_right(&world);

    struct board_entry top[BOARD_TOP];
    assert_int_equal(board_top(world.board, top), BOARD_TOP);
    assert_true(player_id_equal(&top[0].player, &world.players[1].player));
    assert_true(player_id_equal(&top[2].player, &world.players[0].player));
    world_fini(&world);
}

TEST(a_pruned_list_rejects_entries_below_its_threshold)
{
    struct world world;
    world_init(&world, 2 * BOARD_TOP + 2);
    join_many(&world, 2 * BOARD_TOP + 2);
    for (uint32_t slot = 0; slot < 2 * BOARD_TOP; slot++)
        score_to(&world, slot, 1000 + slot);
    score_to(&world, 2 * BOARD_TOP, 1);
    score_to(&world, 2 * BOARD_TOP, 1000 + BOARD_TOP);
    assert_top_is_right(&world);
    score_to(&world, 2 * BOARD_TOP, 1001 + BOARD_TOP);
    score_to(&world, 2 * BOARD_TOP + 1, 5000);
    assert_board_is_right(&world);
    world_fini(&world);
}

/* An award has the stamp of its claim, which may be older than the stamp of the last entry in the
 * list. */
TEST(a_tie_with_the_last_of_a_cut_list_is_broken_by_the_older_stamp)
{
    struct world world;
    world_init(&world, 2 * BOARD_TOP + 2);
    join_many(&world, 2 * BOARD_TOP + 2);
    for (uint32_t slot = 0; slot <= 2 * BOARD_TOP; slot++)
        score_to(&world, slot, 10);
    world.hlc = 1; /* before all of them */
    score_to(&world, 2 * BOARD_TOP + 1, 10);
    struct board_entry top[BOARD_TOP];
    assert_int_equal(board_top(world.board, top), BOARD_TOP);
    assert_true(player_id_equal(&top[0].player, &world.players[2 * BOARD_TOP + 1].player));
    assert_top_is_right(&world);
    world_fini(&world);
}

TEST(the_highest_score_is_counted_exactly)
{
    struct world world;
    world_init(&world, 4);
    join_many(&world, 4);
    score_to(&world, 0, BOARD_SCORE_MAX - 1);
    score_to(&world, 1, BOARD_SCORE_MAX);
    score_to(&world, 2, (INT64_C(1) << 20) + 1);
    assert_board_is_right(&world);
    score_to(&world, 0, BOARD_SCORE_MAX);
    score_to(&world, 2, (INT64_C(1) << 32) - (INT64_C(1) << 30));
    assert_board_is_right(&world);
    world_fini(&world);
}

TEST(the_same_content_in_another_order_makes_the_same_board)
{
    struct world forth, back;
    world_init(&forth, 2500);
    world_init(&back, 2500);
    join_many(&forth, 2500);
    join_many(&back, 2500);
    for (uint32_t i = 0; i < 2500; i++) {
        forth.hlc = 10 * i;
        back.hlc = 10 * (2499 - i);
        score_to(&forth, i, 1 + i % 7);
        score_to(&back, 2499 - i, 1 + (2499 - i) % 7);
    }
    static struct board_entry a[BOARD_TOP], b[BOARD_TOP];
    assert_int_equal(board_top(forth.board, a), BOARD_TOP);
    assert_int_equal(board_top(back.board, b), BOARD_TOP);
    for (uint32_t i = 0; i < BOARD_TOP; i++)
        assert_same_entry(&a[i], &b[i]);
    world_fini(&forth);
    world_fini(&back);
}

/* Players may pass through millions of scores; the counters that they leave are freed. */
TEST(memory_does_not_grow_with_the_scores_passed)
{
    struct world world;
    world_init(&world, 20);
    join_many(&world, 20);
    for (uint32_t slot = 0; slot < 20; slot++)
        score_to(&world, slot, BOARD_SCORE_MAX / 2 + 1000003 * (int64_t)slot);
    const uint64_t before = board_bytes(world.board);
    for (int64_t step = 1; step <= 2000; step++) {
        for (uint32_t slot = 0; slot < 20; slot++)
            score_to(&world, slot, world.players[slot].score + 100 * step);
    }
    assert_in_range(board_bytes(world.board), before, before + (128 << 10));
    assert_board_is_right(&world);
    world_fini(&world);
}

TEST(a_board_that_was_never_made_can_be_freed)
{
    board_free(NULL);
}

static void correct_to(struct world *world, uint32_t slot, int64_t after, uint64_t hlc)
{
    struct board_entry *player = &world->players[slot];
    const struct board_change change = {.slot = slot,
                                        .player = player->player,
                                        .before = player->score,
                                        .after = after,
                                        .hlc = after > 0 ? hlc : 0};
    board_correct(world->board, &change);
    player->score = after;
    player->hlc = change.hlc;
}

/* Removes the player and adds them again unchanged. */
static void leave_and_return(struct world *world, uint32_t slot)
{
    const struct board_entry *player = &world->players[slot];
    struct board_change change = {.slot = slot,
                                  .player = player->player,
                                  .before = player->score,
                                  .after = player->score,
                                  .hlc = player->hlc};
    board_leave(world->board, &change);
    assert_int_equal(board_players(world->board), world->count - 1);
    board_join(world->board);
    change.before = 0;
    if (change.after > 0)
        board_score(world->board, &change);
}

static void fill(const struct world *world)
{
    board_empty_top(world->board);
    for (uint32_t slot = 0; slot < world->count; slot++) {
        const struct board_entry *player = &world->players[slot];
        const struct board_change change = {
            .slot = slot, .player = player->player, .after = player->score, .hlc = player->hlc};
        if (player->score > 0)
            board_offer(world->board, &change);
    }
}

/* Most corrections must not force a rebuild, or the top list would be pointless. */
TEST(falling_scores_rarely_force_a_rebuild_of_the_top_list)
{
    struct rng rng;
    struct world world;
    uint32_t filled = 0;
    rng_init(&rng, 17);
    world_init(&world, 4 * BOARD_TOP);
    join_many(&world, 4 * BOARD_TOP);
    for (uint32_t slot = 0; slot < world.count; slot++)
        score_to(&world, slot, 1 + (int64_t)rng_below(&rng, 3000));
    for (uint32_t i = 0; i < 4000; i++) {
        const uint32_t slot = (uint32_t)rng_below(&rng, world.count);
        const int64_t score = world.players[slot].score;
        if (rng_chance(&rng, 1, 8))
            leave_and_return(&world, slot);
        else if (rng_chance(&rng, 1, 3))
            score_to(&world, slot, score + 1 + (int64_t)rng_below(&rng, 100));
        else
            correct_to(&world, slot, (int64_t)rng_below(&rng, (uint64_t)score + 50),
                       1 + rng_below(&rng, world.hlc));
        if (board_needs_refill(world.board)) {
            fill(&world);
            filled++;
        }
        if (i % 100 == 0)
            assert_top_is_right(&world);
    }
    assert_top_is_right(&world);
    assert_buckets_are_right(&world);
    assert_true(filled > 0);
    assert_true(filled < 40);
    world_fini(&world);
}
