/* tests/unit/cluster/epochs/test_summary_codec.c -- Sharing between summaries, and the delta
 * encoding. */
#include <string.h>

#include "cluster/base/hash.h"
#include "cluster/base/rng.h"
#include "cluster/epochs/global_board.h"
#include "tests/lib/summary_bytes.h"
#include "tests/lib/test.h"

/* A range whose hunts come, go, change and freeze. */
struct story {
    struct rng rng;
    uint32_t range;
    uint64_t epoch;
    struct board *boards[HUNTS_MAX]; /* NULL: no such hunt */
    uint64_t frozen;                 /* bitmap; the live board stands in for the frozen one */
    const struct summary_endings *endings;
    struct summary *last;
};

static void add_player(struct story *story, uint16_t hunt)
{
    struct board *board = story->boards[hunt];
    const uint32_t slot = (uint32_t)board_players(board);
    board_join(board);
    board_score(board,
                &(struct board_change){.slot = slot,
                                       .player = {.bytes = {(uint8_t)story->range, (uint8_t)slot}},
                                       .after = (int64_t)rng_between(&story->rng, 1, POINTS_MAX),
                                       .hlc = slot + 1U});
}

static void change(struct story *story, uint16_t hunt)
{
    if (story->boards[hunt] == NULL) {
        story->boards[hunt] = board_new(story->range);
    } else if (rng_chance(&story->rng, 1, 5)) {
        board_free(story->boards[hunt]);
        story->boards[hunt] = NULL;
    } else {
        add_player(story, hunt);
    }
}

static void story_init(struct story *story, uint32_t range, uint16_t hunts)
{
    *story = (struct story){.range = range, .epoch = 10};
    rng_init(&story->rng, range + 1U);
    for (uint16_t hunt = 0; hunt < hunts; hunt++) {
        change(story, hunt);
        add_player(story, hunt);
    }
}

static void story_fini(struct story *story)
{
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        board_free(story->boards[hunt]);
    summary_release(story->last);
}

/* Returns the next summary, which must equal one that shares nothing. The story holds it too. */
static struct summary *close_epoch(struct story *story)
{
    static const uint32_t awards[TREASURE_NUMBERS_MAX] = {[3] = 2};
    struct summary_source sources[HUNTS_MAX];
    struct summary_freeze_source freezes[HUNTS_MAX];
    story->epoch++;
    struct summary_input input = {.range = story->range,
                                  .from = story->epoch,
                                  .through = story->epoch,
                                  .sources = sources,
                                  .endings = story->endings,
                                  .freezes = freezes};
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        struct board *board = story->boards[hunt];
        if (board == NULL)
            continue;
        struct summary_source source = {
            .hunt = hunt, .board = board, .unchanged = !board_collect_changed(board)};
        sources[input.count++] = source;
        source.awards = awards;
        if ((story->frozen >> hunt & 1) != 0)
            freezes[input.freeze_count++] = (struct summary_freeze_source){1, 5, source};
    }
    struct summary *afresh = summary_build(&input);
    input.previous = story->last;
    struct summary *summary = summary_build(&input);
    assert_true(summary_equal(summary, afresh));
    summary_release(afresh);
    summary_release(story->last);
    story->last = summary_hold(summary);
    return summary;
}

TEST(an_unchanged_range_encodes_to_the_same_few_bytes_with_any_number_of_hunts)
{
    struct story story;
    story_init(&story, 0, HUNTS_MAX);
    story.frozen = UINT64_MAX;
    struct summary *base = close_epoch(&story), *next = close_epoch(&story);
    assert_int_equal(next->encoded_bytes, 0);
    assert_int_equal(summary_encoded_size(next, base), SUMMARY_DELTA_BYTES + SUMMARY_HEADER_BYTES);
    struct summary *read = summary_round_trip(next, base);
    assert_ptr_equal(next->boards, base->boards);
    assert_ptr_equal(read->boards, base->boards);
    summary_release(read);
    summary_release(next);
    summary_release(base);
    story_fini(&story);
}

TEST(the_canonical_encoding_shares_the_sections_of_a_base_too)
{
    struct story story;
    story_init(&story, 0, 3);
    struct summary *base = close_epoch(&story), *read;
    add_player(&story, 1);
    struct summary *next = close_epoch(&story);
    uint8_t *bytes = summary_bytes(next, NULL);
    assert_int_equal(summary_decode(&read, base, bytes, next->size), STATUS_OK);
    assert_true(summary_equal(read, next));
    assert_ptr_equal(summary_hunt(read, 0), summary_hunt(base, 0));
    assert_ptr_equal(summary_hunt(read, 2), summary_hunt(base, 2));
    free(bytes);
    summary_release(read);
    summary_release(next);
    summary_release(base);
    story_fini(&story);
}

/* Every hunt is frozen and has changed, which makes the most pieces. */
TEST(any_window_of_an_encoding_can_be_copied)
{
    struct story story;
    story_init(&story, 0, HUNTS_MAX);
    story.frozen = UINT64_MAX;
    struct summary *base = close_epoch(&story);
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        add_player(&story, hunt);
    struct summary *next = close_epoch(&story);
    uint8_t *all = summary_bytes(next, base), window[100];
    for (size_t at = 0; at + sizeof window <= summary_encoded_size(next, base); at += 7) {
        summary_encode(next, base, at, window, sizeof window);
        assert_memory_equal(window, all + at, sizeof window);
    }
    free(all);
    all = summary_bytes(next, NULL);
    assert_int_equal(summary_canonical_digest(next), hash_bytes(all, next->size));
    free(all);
    summary_release(next);
    summary_release(base);
    story_fini(&story);
}

static void assert_only_these_bytes_decode(const struct summary *summary,
                                           const struct summary *base, const struct summary *other)
{
    const size_t size = summary_encoded_size(summary, base);
    uint8_t *bytes = summary_bytes(summary, base);
    struct summary *read = NULL;
    assert_int_equal(summary_decode(&read, NULL, bytes, size), STATUS_INVALID);
    assert_int_equal(summary_decode(&read, other, bytes, size), STATUS_INVALID);
    for (size_t at = 0; at < size; at++) {
        assert_int_equal(summary_decode(&read, base, bytes, at), STATUS_INVALID);
        const uint8_t right = bytes[at];
        for (unsigned flipped = 1; flipped < 256; flipped++) {
            bytes[at] = (uint8_t)(right ^ flipped);
            assert_int_equal(summary_decode(&read, base, bytes, size), STATUS_INVALID);
        }
        bytes[at] = right;
    }
    free(bytes);
}

TEST(a_delta_is_rejected_if_cut_changed_or_given_another_base)
{
    struct story story;
    story_init(&story, 0, 3);
    story.frozen = 3;
    struct summary *first = close_epoch(&story), *same = close_epoch(&story);
    add_player(&story, 1);
    struct summary *changed = close_epoch(&story);
    assert_only_these_bytes_decode(same, first, changed);
    assert_only_these_bytes_decode(changed, same, first);
    summary_release(changed);
    summary_release(same);
    summary_release(first);
    story_fini(&story);
}

#define RANGES 3

TEST(a_list_of_ended_hunts_is_encoded_only_when_the_boards_change)
{
    struct story story;
    struct summary_endings endings = {.count = HUNTS_MAX};
    for (uint32_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        endings.list[hunt] = (struct summary_ending){hunt, UINT32_MAX};
    story_init(&story, 0, 1);
    story.endings = &endings;
    struct summary *first = close_epoch(&story), *same = close_epoch(&story);
    assert_int_equal(SUMMARY_DELTA_BYTES + SUMMARY_HEADER_BYTES, summary_encoded_size(same, first));
    summary_release(summary_round_trip(first, NULL));
    endings = (struct summary_endings){2, {{0, 1}, {5, 300}}};
    struct summary *changed = close_epoch(&story);
    summary_release(summary_round_trip(changed, same));
    assert_only_these_bytes_decode(changed, same, first);
    summary_release(changed);
    summary_release(same);
    summary_release(first);
    story_fini(&story);
}

/* Returns the version with which the board has hunt 0 as ended. The other ranges list version 7. */
static uint32_t merge_with(const struct summary_endings *last_range)
{
    const struct summary_endings agreed = {2, {{0, 7}, {1, 2}}};
    struct summary *summaries[RANGES];
    for (uint32_t range = 0; range < RANGES; range++)
        summaries[range] = summary_build(&(struct summary_input){
            .range = range, .endings = range < RANGES - 1 ? &agreed : last_range});
    struct global_board *board;
    assert_int_equal(
        STATUS_OK,
        global_board_new(&(struct global_input){.ranges = RANGES, .summaries = summaries}, &board));
    assert_int_equal(last_range != NULL, board->has_endings);
    const uint32_t version = board->ended[0];
    global_board_release(board);
    for (uint32_t range = 0; range < RANGES; range++)
        summary_release(summaries[range]);
    return version;
}

TEST(a_board_has_a_hunt_as_ended_only_if_all_ranges_list_the_same_version)
{
    assert_int_equal(7, merge_with(&(struct summary_endings){1, {{0, 7}}}));
    assert_int_equal(0, merge_with(&(struct summary_endings){1, {{0, 8}}}));
    assert_int_equal(0, merge_with(&(struct summary_endings){1, {{1, 2}}}));
    assert_int_equal(0, merge_with(NULL));
}

static void assert_same_hunts(const struct global_board *a, const struct global_board *b)
{
    assert_int_equal(a != NULL ? a->hunt_count : 0, b != NULL ? b->hunt_count : 0);
    for (uint32_t i = 0; a != NULL && i < a->hunt_count; i++)
        assert_true(a->hunts[i]->digest == b->hunts[i]->digest);
}

/* Builds the board from `base` one stage at a time, and compares it with one built afresh. */
static struct global_board *merge_in_steps(struct summary **summaries, struct global_board *base)
{
    struct global_input input = {.ranges = RANGES, .summaries = summaries};
    struct global_board *afresh, *board = NULL;
    assert_int_equal(global_board_new(&input, &afresh), STATUS_OK);
    input.base = base;
    struct global_build *build = global_build_new(&input);
    for (size_t work = 0; board == NULL; work = 0)
        assert_int_equal(global_build_step(build, &work, 1, &board), STATUS_OK);
    global_build_free(build);
    assert_true(board->digest == afresh->digest);
    assert_same_hunts(board->frozen, afresh->frozen);
    global_board_release(afresh);
    global_board_release(base);
    return board;
}

TEST(random_histories_give_the_same_summaries_and_boards_as_without_a_base)
{
    struct story stories[RANGES];
    struct summary *read[RANGES] = {NULL}, *present[RANGES];
    struct global_board *board = NULL;
    for (uint32_t range = 0; range < RANGES; range++)
        story_init(&stories[range], range, 2);
    for (uint64_t epoch = 0; epoch < 600; epoch++) {
        for (uint32_t range = 0; range < RANGES; range++) {
            struct story *story = &stories[range];
            story->frozen = (epoch + range) / 20;
            while (rng_chance(&story->rng, 1, 2))
                change(story, (uint16_t)rng_below(&story->rng, 5));
            struct summary *made = close_epoch(story), *base = read[range];
            read[range] = summary_round_trip(made, base);
            present[range] = range > 0 && rng_chance(&story->rng, 1, 10) ? NULL : read[range];
            summary_release(base);
            summary_release(made);
        }
        board = merge_in_steps(present, board);
    }
    global_board_release(board);
    for (uint32_t range = 0; range < RANGES; range++) {
        summary_release(read[range]);
        story_fini(&stories[range]);
    }
}
