#include "chaos/bench/bench_lookups.h"

#include <stdlib.h>

#include "chaos/bench/bench_players.h"
#include "cluster/base/check.h"
#include "cluster/base/rng.h"

/* Inputs are generated in batches of this size, outside the timed section. */
#define BATCH 4096

#define SEED UINT64_C(20270606)

struct bench_lookup {
    int64_t score;
    struct player_id player;
};

static void look_up(const struct bench_ranges *ranges, uint32_t number, struct bench_lookup *lookup)
{
    lookup->player = bench_players_id(number);
    const uint32_t range = bench_ranges_of(&lookup->player);
    struct board_entry entry;
    const bool known = engine_board_entry(range_state_engine(ranges->states[range]), BENCH_HUNT,
                                          &lookup->player, &entry);
    CHECK(known);
    lookup->score = entry.score;
}

uint64_t bench_lookups_rank(const struct bench_ranges *ranges, uint32_t players, uint32_t count)
{
    static struct bench_lookup queries[BATCH];
    struct rng rng;
    rng_init(&rng, SEED);
    uint64_t ns = 0, best = UINT64_MAX;
    for (uint32_t done = 0; done < count;) {
        const uint32_t batch = count - done < BATCH ? count - done : BATCH;
        for (uint32_t i = 0; i < batch; i++)
            look_up(ranges, (uint32_t)rng_below(&rng, players), &queries[i]);
        const uint64_t started = bench_clock_ns();
        for (uint32_t i = 0; i < batch; i++) {
            const uint64_t rank =
                global_board_rank(ranges->board, BENCH_HUNT, queries[i].score, &queries[i].player);
            best = rank < best ? rank : best;
        }
        ns += bench_clock_ns() - started;
        done += batch;
    }
    CHECK(best > 0);
    CHECK(best <= players);
    return ns;
}

#define NEIGHBOURS      10
#define WARM_UP_QUERIES 500

uint64_t bench_lookups_around(const struct bench_ranges *ranges, uint32_t players, uint32_t count)
{
    struct board_entry above[NEIGHBOURS], below[NEIGHBOURS];
    struct engine_neighbours near = {.limit = NEIGHBOURS, .above = above, .below = below};
    struct rng rng;
    uint64_t started = 0, returned = 0;
    rng_init(&rng, SEED);
    for (uint32_t i = 0; i < WARM_UP_QUERIES + count; i++) {
        const struct player_id player = bench_players_id((uint32_t)rng_below(&rng, players));
        const uint32_t range = bench_ranges_of(&player);
        struct board_entry entry;
        if (i == WARM_UP_QUERIES)
            started = bench_clock_ns();
        const bool known = engine_board_entry(range_state_engine(ranges->states[range]), BENCH_HUNT,
                                              &player, &entry);
        CHECK(known);
        for (uint32_t other = 0; other < BENCH_RANGES; other++) {
            engine_neighbours(range_state_engine(ranges->states[other]), BENCH_HUNT, &entry, &near);
            returned += near.above_count + near.below_count;
        }
    }
    const uint64_t ns = bench_clock_ns() - started;
    CHECK(returned > 0 || players == 1);
    return ns;
}

/* A player's position on a board. */
struct scorer {
    int64_t score;
    uint32_t slot;
    uint32_t range;
};

struct bench_boards {
    struct board *list[BENCH_RANGES];
    struct scorer *scorers;
    uint32_t count;
    uint64_t hlc;
    struct rng rng;
};

static void boards_fini(struct bench_boards *boards)
{
    for (uint32_t i = 0; i < BENCH_RANGES; i++)
        board_free(boards->list[i]);
    free(boards->scorers);
}

static enum status boards_init(struct bench_boards *boards, uint32_t players)
{
    *boards = (struct bench_boards){.count = players, .hlc = 1};
    rng_init(&boards->rng, SEED);
    boards->scorers = calloc(players, sizeof boards->scorers[0]);
    bool made = boards->scorers != NULL;
    for (uint32_t i = 0; i < BENCH_RANGES; i++) {
        boards->list[i] = board_new(i);
        made = made && boards->list[i] != NULL;
    }
    if (!made) {
        boards_fini(boards);
        return STATUS_NO_MEMORY;
    }
    for (uint32_t i = 0; i < players; i++) {
        const struct player_id id = bench_players_id(i);
        struct scorer *scorer = &boards->scorers[i];
        scorer->range = bench_ranges_of(&id);
        scorer->slot = (uint32_t)board_players(boards->list[scorer->range]);
        board_join(boards->list[scorer->range]);
    }
    return STATUS_OK;
}

static void make_change(struct bench_boards *boards, const struct bench_hunt *hunt, uint32_t number,
                        struct board_change *change)
{
    const struct definition *definition = hunt->definition;
    const uint64_t treasure = rng_below(&boards->rng, definition->treasure_count);
    struct scorer *scorer = &boards->scorers[number];
    change->slot = scorer->slot;
    change->player = bench_players_id(number);
    change->before = scorer->score;
    change->after = scorer->score + definition->treasures[treasure].points;
    change->hlc = boards->hlc++;
    scorer->score = change->after;
}

static void warm_up(struct bench_boards *boards, const struct bench_hunt *hunt)
{
    for (uint32_t i = 0; i < 2 * boards->count; i++) {
        const uint32_t number = i % boards->count;
        struct board_change change;
        make_change(boards, hunt, number, &change);
        board_score(boards->list[boards->scorers[number].range], &change);
    }
}

enum status bench_lookups_update(const struct bench_hunt *hunt, uint32_t players, uint32_t count,
                                 uint64_t *ret_ns)
{
    static struct board_change changes[BATCH];
    static struct board *of[BATCH];
    struct bench_boards boards;
    const enum status status = boards_init(&boards, players);
    if (status != STATUS_OK)
        return status;
    warm_up(&boards, hunt);
    uint64_t ns = 0;
    for (uint32_t done = 0; done < count;) {
        const uint32_t batch = count - done < BATCH ? count - done : BATCH;
        for (uint32_t i = 0; i < batch; i++) {
            const uint32_t number = (uint32_t)rng_below(&boards.rng, players);
            make_change(&boards, hunt, number, &changes[i]);
            of[i] = boards.list[boards.scorers[number].range];
        }
        const uint64_t started = bench_clock_ns();
        for (uint32_t i = 0; i < batch; i++)
            board_score(of[i], &changes[i]);
        ns += bench_clock_ns() - started;
        done += batch;
    }
    boards_fini(&boards);
    *ret_ns = ns;
    return STATUS_OK;
}
