/* tests/unit/cluster/ranges/test_settling_parts.c -- Reassembly of a settlement from SETTLE
 * records. */
#include <stdlib.h>
#include <string.h>

#include "cluster/ranges/settling.h"
#include "tests/lib/test.h"

#define NEXT 500 /* the first epoch that the range has not settled */
#define TERM 7

static const struct settle_part RUN = {
    .from = NEXT,
    .through = NEXT + 3,
    .part = 1,
    .parts = 3,
    .inputs_digest = 11,
    .settled_digest = 22,
    .all_settled_next = NEXT - 5,
};

/* A part and its lists in one block, as settling_add() expects. */
struct block {
    struct settle_part part;
    struct engine_awarded awarded[2];
    struct engine_winner winners[2];
    struct settle_reaction reactions[2];
};

/* Each list has the header's count of items, numbered from `first`. */
static struct settle_part *part_of(const struct settle_part *header, uint16_t first)
{
    struct block *block = calloc(1, sizeof *block);
    assert_non_null(block);
    block->part = *header;
    block->part.awarded = block->awarded;
    block->part.winners = block->winners;
    block->part.reactions = block->reactions;
    for (uint16_t i = 0; i < 2; i++) {
        const uint8_t number = (uint8_t)(first + i);
        block->awarded[i] =
            (struct engine_awarded){.hunt = 1, .treasure = number, .awarded = 10U + number};
        block->winners[i] = (struct engine_winner){.hunt = 2,
                                                   .treasure = number,
                                                   .rank = 20U + number,
                                                   .player = {.bytes = {number}},
                                                   .seq = 30U + number,
                                                   .uncertainty_us = 40U + number};
        block->reactions[i] =
            (struct settle_reaction){.hunt = 3,
                                     .reaction = {.to = {.bytes = {number}},
                                                  .emoji = {.length = 1, .text = "e"},
                                                  .count = 50U + number}};
    }
    return &block->part;
}

/* Returns true unless the part was ignored. */
static bool add_part(struct settling *settling, const struct settle_part *header, uint64_t term)
{
    bool ignored = true;
    assert_int_equal(settling_add(settling, part_of(header, 0), term, NEXT, &ignored), STATUS_OK);
    return !ignored;
}

static bool add_numbered(struct settling *settling, uint32_t number)
{
    struct settle_part header = RUN;
    header.part = number;
    return add_part(settling, &header, TERM);
}

static void finish(struct settling *settling)
{
    struct arena arena;
    arena_init(&arena);
    struct engine_settlement settlement;
    uint64_t all_settled_next;
    settling_finish(settling, &arena, &settlement, &all_settled_next);
    arena_fini(&arena);
}

TEST(a_settlement_of_one_part_is_complete_at_once)
{
    struct settling settling;
    settling_init(&settling);
    assert_false(settling_complete(&settling));
    struct settle_part header = RUN;
    header.parts = 1;
    assert_true(add_part(&settling, &header, TERM));
    assert_true(settling_complete(&settling));
    settling_fini(&settling);
}

TEST(a_settlement_is_complete_with_its_last_part)
{
    struct settling settling;
    settling_init(&settling);
    struct settle_part header = RUN;
    header.parts = 20;
    for (header.part = 1; header.part <= 20; header.part++) {
        assert_true(add_part(&settling, &header, TERM));
        assert_int_equal(settling_complete(&settling), header.part == 20);
    }
    settling_fini(&settling);
}

TEST(a_first_part_must_begin_at_the_next_unsettled_epoch)
{
    struct settling settling;
    settling_init(&settling);
    const uint64_t wrong[] = {0, NEXT - 1, NEXT + 1};
    for (uint32_t i = 0; i < 3; i++) {
        struct settle_part header = RUN;
        header.parts = 1;
        header.from = wrong[i];
        assert_false(add_part(&settling, &header, TERM));
        assert_false(settling_complete(&settling));
    }
    settling_fini(&settling);
}

TEST(a_part_without_those_before_it_is_ignored)
{
    struct settling settling;
    settling_init(&settling);
    assert_false(add_numbered(&settling, 2));
    assert_false(add_numbered(&settling, 3));
    assert_true(add_numbered(&settling, 1));
    assert_false(add_numbered(&settling, 3));
    assert_true(add_numbered(&settling, 2));
    assert_false(add_numbered(&settling, 2));
    assert_true(add_numbered(&settling, 3));
    assert_true(settling_complete(&settling));
    settling_fini(&settling);
}

TEST(a_part_of_another_term_is_ignored)
{
    struct settling settling;
    settling_init(&settling);
    assert_true(add_numbered(&settling, 1));
    struct settle_part header = RUN;
    header.part = 2;
    assert_false(add_part(&settling, &header, TERM + 1));
    assert_false(add_part(&settling, &header, TERM - 1));
    assert_true(add_part(&settling, &header, TERM));
    settling_fini(&settling);
}

TEST(a_part_of_another_run_is_ignored)
{
    struct settling settling;
    settling_init(&settling);
    assert_true(add_numbered(&settling, 1));
    struct settle_part others[6];
    for (uint32_t i = 0; i < 6; i++) {
        others[i] = RUN;
        others[i].part = 2;
    }
    others[0].from++;
    others[1].through++;
    others[2].parts++;
    others[3].inputs_digest++;
    others[4].settled_digest++;
    others[5].all_settled_next++;
    for (uint32_t i = 0; i < 6; i++)
        assert_false(add_part(&settling, &others[i], TERM));
    assert_true(add_numbered(&settling, 2));
    assert_true(add_numbered(&settling, 3));
    assert_true(settling_complete(&settling));
    settling_fini(&settling);
}

/* An ignored first part leaves the unfinished run intact. */
TEST(only_an_accepted_first_part_drops_an_unfinished_run)
{
    struct settling settling;
    settling_init(&settling);
    assert_true(add_numbered(&settling, 1));
    assert_true(add_numbered(&settling, 2));
    struct settle_part header = RUN;
    header.from = NEXT + 1;
    assert_false(add_part(&settling, &header, TERM + 1));
    header = RUN;
    assert_true(add_part(&settling, &header, TERM + 1));
    assert_false(add_numbered(&settling, 3)); /* of the run that was dropped */
    for (header.part = 2; header.part <= 3; header.part++) {
        assert_false(settling_complete(&settling));
        assert_true(add_part(&settling, &header, TERM + 1));
    }
    assert_true(settling_complete(&settling));
    assert_int_equal(settling.count, 3);
    settling_fini(&settling);
}

TEST(the_parts_of_a_finished_settlement_are_forgotten)
{
    struct settling settling;
    settling_init(&settling);
    for (uint32_t number = 1; number <= 3; number++)
        assert_true(add_numbered(&settling, number));
    finish(&settling);
    assert_false(settling_complete(&settling));
    assert_false(add_numbered(&settling, 2));
    assert_false(add_numbered(&settling, 3));

    /* The next run needs the next epoch. */
    bool ignored = true;
    struct settle_part header = RUN;
    header.parts = 1;
    assert_int_equal(settling_add(&settling, part_of(&header, 0), TERM, NEXT + 4, &ignored),
                     STATUS_OK);
    assert_true(ignored);
    header.from = NEXT + 4;
    header.through = NEXT + 4;
    assert_int_equal(settling_add(&settling, part_of(&header, 0), TERM, NEXT + 4, &ignored),
                     STATUS_OK);
    assert_false(ignored);
    assert_true(settling_complete(&settling));
    settling_fini(&settling);
}

static void assert_joined(const struct engine_settlement *settlement)
{
    assert_int_equal(settlement->awarded_count, 3);
    assert_int_equal(settlement->winner_count, 3);
    assert_int_equal(settlement->reaction_count, 3);
    for (uint16_t i = 0; i < 3; i++) {
        const struct engine_awarded *awarded = &settlement->awarded[i];
        assert_int_equal(awarded->hunt, 1);
        assert_int_equal(awarded->treasure, i);
        assert_int_equal(awarded->awarded, 10 + i);
        const struct engine_winner *winner = &settlement->winners[i];
        assert_int_equal(winner->hunt, 2);
        assert_int_equal(winner->treasure, i);
        assert_int_equal(winner->rank, 20 + i);
        assert_int_equal(winner->player.bytes[0], i);
        assert_int_equal(winner->seq, 30 + i);
        assert_int_equal(winner->uncertainty_us, 40 + i);
        const struct engine_reaction *reaction = &settlement->reactions[i];
        assert_int_equal(reaction->hunt, 3);
        assert_int_equal(reaction->to.bytes[0], i);
        assert_string_equal(reaction->emoji.text, "e");
        assert_int_equal(reaction->count, 50 + i);
    }
}

TEST(the_lists_of_all_parts_are_joined_in_their_order)
{
    struct settling settling;
    settling_init(&settling);
    /* Items 0 and 1, none, and item 2. */
    const uint32_t counts[] = {2, 0, 1};
    for (uint32_t i = 0; i < 3; i++) {
        struct settle_part header = RUN;
        header.part = i + 1;
        header.awarded_count = header.winner_count = header.reaction_count = counts[i];
        bool ignored;
        struct settle_part *part = part_of(&header, i == 2 ? 2 : 0);
        assert_int_equal(settling_add(&settling, part, TERM, NEXT, &ignored), STATUS_OK);
        assert_false(ignored);
    }
    struct arena arena;
    arena_init(&arena);
    struct engine_settlement settlement;
    uint64_t all_settled_next = 0;
    settling_finish(&settling, &arena, &settlement, &all_settled_next);
    assert_true(settlement.through == NEXT + 3);
    assert_true(settlement.settled_digest == 22);
    assert_true(all_settled_next == NEXT - 5);
    assert_joined(&settlement);
    arena_fini(&arena);
    settling_fini(&settling);
}

TEST(a_settlement_may_be_empty)
{
    struct settling settling;
    settling_init(&settling);
    struct settle_part header = RUN;
    header.parts = 1;
    assert_true(add_part(&settling, &header, TERM));
    struct arena arena;
    arena_init(&arena);
    struct engine_settlement settlement;
    uint64_t all_settled_next;
    settling_finish(&settling, &arena, &settlement, &all_settled_next);
    assert_int_equal(settlement.awarded_count, 0);
    assert_int_equal(settlement.winner_count, 0);
    assert_int_equal(settlement.reaction_count, 0);
    arena_fini(&arena);
    settling_fini(&settling);
}
