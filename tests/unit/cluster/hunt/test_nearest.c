/* tests/unit/cluster/hunt/test_nearest.c -- The nearest entries on either side, compared with a
 * full sort. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/rng.h"
#include "cluster/hunt/nearest.h"
#include "tests/lib/test.h"

#define PLAYERS_MAX 200

struct population {
    struct board_entry list[PLAYERS_MAX];
    uint32_t count;
};

/* Few distinct scores and stamps, so that each field sometimes breaks a tie; player ids are
 * distinct. */
static void gather(struct population *population, struct rng *rng, uint32_t count)
{
    memset(population, 0, sizeof *population);
    population->count = count;
    for (uint32_t i = 0; i < count; i++) {
        struct board_entry *entry = &population->list[i];
        entry->score = (int64_t)rng_below(rng, 4);
        entry->hlc = rng_below(rng, 3);
        entry->range = (uint32_t)rng_below(rng, 2);
        entry->player.bytes[0] = (uint8_t)rng_below(rng, 4);
        entry->player.bytes[1] = (uint8_t)i;
    }
}

static int compare(const void *a, const void *b)
{
    return board_entry_compare(a, b);
}

static void assert_same(const struct board_entry *a, const struct board_entry *b, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        assert_int_equal(board_entry_compare(&a[i], &b[i]), 0);
}

static void pick(const struct population *population, struct nearest *nearest)
{
    for (uint32_t i = 0; i < population->count; i++)
        nearest_offer(nearest, &population->list[i]);
    nearest_finish(nearest);
}

static void check(struct population *population, const struct board_entry *centre, uint32_t limit)
{
    struct board_entry above[PLAYERS_MAX], below[PLAYERS_MAX];
    struct nearest nearest = {
        .centre = *centre,
        .above = {.entries = above, .limit = limit},
        .below = {.entries = below, .limit = limit},
    };
    pick(population, &nearest);

    qsort(population->list, population->count, sizeof population->list[0], compare);
    uint32_t before = 0;
    while (before < population->count && board_entry_compare(&population->list[before], centre) < 0)
        before++;
    uint32_t after = before;
    while (after < population->count && board_entry_compare(&population->list[after], centre) == 0)
        after++;
    const uint32_t left = population->count - after;
    assert_int_equal(nearest.above.count, before < limit ? before : limit);
    assert_int_equal(nearest.below.count, left < limit ? left : limit);
    assert_same(above, &population->list[before - nearest.above.count], nearest.above.count);
    assert_same(below, &population->list[after], nearest.below.count);
}

TEST(the_nearest_entries_match_a_sorted_list)
{
    struct rng rng;
    rng_init(&rng, 7);
    struct population population;
    for (uint32_t round = 0; round < 3000; round++) {
        gather(&population, &rng, (uint32_t)rng_below(&rng, PLAYERS_MAX + 1));
        struct board_entry centre = {.score = (int64_t)rng_below(&rng, 4), .hlc = 1};
        if (population.count > 0 && rng_chance(&rng, 1, 2))
            centre = population.list[rng_below(&rng, population.count)];
        check(&population, &centre, (uint32_t)rng_below(&rng, 2) * (uint32_t)rng_below(&rng, 201));
    }
}

TEST(ascending_and_descending_input_give_the_same_neighbours)
{
    struct rng rng;
    rng_init(&rng, 8);
    struct population population;
    gather(&population, &rng, PLAYERS_MAX);
    qsort(population.list, population.count, sizeof population.list[0], compare);
    const struct board_entry centre = population.list[PLAYERS_MAX / 2];
    check(&population, &centre, 10); /* sorted already */
    for (uint32_t i = 0; i < PLAYERS_MAX / 2; i++) {
        const struct board_entry moved = population.list[i];
        population.list[i] = population.list[PLAYERS_MAX - 1 - i];
        population.list[PLAYERS_MAX - 1 - i] = moved;
    }
    check(&population, &centre, 10);
}
