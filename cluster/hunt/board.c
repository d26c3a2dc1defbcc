#include "cluster/hunt/board.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/hunt/score_tree.h"

/* The top list grows as it fills, because a node has a board for each range and hunt. Its hash
 * index from slot to position stays at least half empty. */
#define CANDIDATES_MAX (2 * BOARD_TOP)

/* A board_entry of this range, packed. */
struct board_candidate {
    uint64_t hlc;
    uint32_t score;
    uint32_t slot;
    struct player_id player;
};

static_assert(BOARD_SCORE_MAX <= UINT32_MAX, "a candidate's score fits 32 bits");
static_assert(sizeof(struct board_candidate) == 32, "two candidates share a cache line");

struct board {
    struct score_tree scores;
    uint32_t range;
    bool changed; /* since board_collect_changed() */
    uint64_t renames;

    struct board_entry threshold; /* after pruning: entries that rank after it are not candidates */
    bool was_pruned, sorted;
    uint32_t candidate_count, candidate_capacity;
    unsigned index_bits;
    uint16_t *order; /* positions, best first; valid if `sorted` */
    uint16_t *index; /* position + 1; 0: free */
    struct board_candidate *candidates;
};

int board_entry_compare(const struct board_entry *a, const struct board_entry *b)
{
    if (a->score != b->score)
        return a->score > b->score ? -1 : 1;
    if (a->hlc != b->hlc)
        return a->hlc < b->hlc ? -1 : 1;
    if (a->range != b->range)
        return a->range < b->range ? -1 : 1;
    return player_id_compare(&a->player, &b->player);
}

/* Doubles the top list, and leaves its index empty. Returns false if out of memory. */
static bool grow_top(struct board *board)
{
    const uint32_t doubled = UINT32_C(1) << board->index_bits++;
    board->candidate_capacity = doubled < CANDIDATES_MAX ? doubled : CANDIDATES_MAX;
    struct board_candidate *candidates =
        realloc(board->candidates, board->candidate_capacity * sizeof *candidates);
    if (candidates == NULL)
        return false;
    board->candidates = candidates;
    free(board->order);
    free(board->index);
    board->order = calloc(board->candidate_capacity, sizeof *board->order);
    board->index = calloc((size_t)1 << board->index_bits, sizeof *board->index);
    return board->order != NULL && board->index != NULL;
}

struct board *board_new(uint32_t range)
{
    struct board *board = calloc(1, sizeof *board);
    if (board == NULL)
        return NULL;
    board->range = range;
    board->changed = true;
    board->sorted = true;
    if (!grow_top(board)) {
        board_free(board);
        return NULL;
    }
    return board;
}

void board_free(struct board *board)
{
    if (board == NULL)
        return;
    score_tree_fini(&board->scores);
    free(board->candidates);
    free(board->order);
    free(board->index);
    free(board);
}

void board_join(struct board *board)
{
    score_tree_add(&board->scores);
    board->changed = true;
}

/* Returns the index cell that holds the slot, or the free cell where it belongs. */
static inline uint16_t *index_cell(struct board *board, uint32_t slot)
{
    uint32_t cell = (slot * UINT32_C(2654435769)) >> (32 - board->index_bits);
    while (board->index[cell] != 0) {
        if (board->candidates[board->index[cell] - 1].slot == slot)
            break;
        cell = (cell + 1) & ((UINT32_C(1) << board->index_bits) - 1);
    }
    return &board->index[cell];
}

/* Returns a negative value if `a` ranks before `b`. Both belong to this range. */
static int compare_candidates(const struct board_candidate *a, const struct board_candidate *b)
{
    if (a->score != b->score)
        return a->score > b->score ? -1 : 1;
    if (a->hlc != b->hlc)
        return a->hlc < b->hlc ? -1 : 1;
    return player_id_compare(&a->player, &b->player);
}

/* Restores the heap of positions (worst first) below `at`. */
static void sift_down(const struct board_candidate *candidates, uint16_t *heap, uint32_t at,
                      uint32_t count)
{
    const uint16_t moving = heap[at];
    for (;;) {
        uint32_t child = 2 * at + 1;
        if (child >= count)
            break;
        if (child + 1 < count &&
            compare_candidates(&candidates[heap[child + 1]], &candidates[heap[child]]) > 0)
            child++;
        if (compare_candidates(&candidates[heap[child]], &candidates[moving]) <= 0)
            break;
        heap[at] = heap[child];
        at = child;
    }
    heap[at] = moving;
}

static void sort_by_heap(const struct board_candidate *candidates, uint16_t *heap, uint32_t count)
{
    for (uint32_t i = count / 2; i-- > 0;)
        sift_down(candidates, heap, i, count);
    for (uint32_t last = count; last-- > 1;) {
        const uint16_t worst = heap[0];
        heap[0] = heap[last];
        heap[last] = worst;
        sift_down(candidates, heap, 0, last);
    }
}

static void sort_by_insertion(const struct board_candidate *candidates, uint16_t *order,
                              uint32_t count)
{
    for (uint32_t i = 1; i < count; i++) {
        const uint16_t moving = order[i];
        uint32_t at = i;
        while (at > 0 && compare_candidates(&candidates[moving], &candidates[order[at - 1]]) < 0) {
            order[at] = order[at - 1];
            at--;
        }
        order[at] = moving;
    }
}

/* Breaks ties among candidates that are already sorted by score. Ties are usually few, but players
 * can make all scores equal, so long runs use heapsort, which has no quadratic case. */
#define INSERTION_SORT_MAX 32

static void sort_ties(struct board *board)
{
    const struct board_candidate *candidates = board->candidates;
    uint32_t first = 0;
    while (first < board->candidate_count) {
        const uint32_t score = candidates[board->order[first]].score;
        uint32_t end = first + 1;
        while (end < board->candidate_count && candidates[board->order[end]].score == score)
            end++;
        if (end - first <= INSERTION_SORT_MAX)
            sort_by_insertion(candidates, &board->order[first], end - first);
        else
            sort_by_heap(candidates, &board->order[first], end - first);
        first = end;
    }
}

/* One radix sort pass. A key is the distance from the best score, with the position in low bits. */
#define POSITION_BITS 16
#define DIGIT_BITS    11
#define DIGITS        (1U << DIGIT_BITS)

static void sort_by_digit(const uint64_t *keys, uint64_t *ret_sorted, uint32_t count,
                          unsigned shift)
{
    uint32_t starts[DIGITS] = {0};
    for (uint32_t i = 0; i < count; i++)
        starts[keys[i] >> shift & (DIGITS - 1)]++;
    uint32_t start = 0;
    for (uint32_t digit = 0; digit < DIGITS; digit++) {
        const uint32_t size = starts[digit];
        starts[digit] = start;
        start += size;
    }
    for (uint32_t i = 0; i < count; i++)
        ret_sorted[starts[keys[i] >> shift & (DIGITS - 1)]++] = keys[i];
}

static uint32_t best_score(const struct board *board)
{
    uint32_t best = 0;
    for (uint32_t i = 0; i < board->candidate_count; i++) {
        if (board->candidates[i].score > best)
            best = board->candidates[i].score;
    }
    return best;
}

/* Updates `order`: a radix sort by score, usually of one or two passes, and then the ties. */
static void sort_candidates(struct board *board)
{
    if (board->sorted)
        return;
    uint64_t buffers[2][CANDIDATES_MAX];
    uint64_t *keys = buffers[0], *spare = buffers[1];
    const uint32_t count = board->candidate_count, best = best_score(board);
    uint64_t highest = 0;
    for (uint32_t i = 0; i < count; i++) {
        keys[i] = (uint64_t)(best - board->candidates[i].score) << POSITION_BITS | i;
        highest = keys[i] > highest ? keys[i] : highest;
    }
    for (unsigned shift = POSITION_BITS; highest >> shift != 0; shift += DIGIT_BITS) {
        sort_by_digit(keys, spare, count, shift);
        uint64_t *sorted = spare;
        spare = keys;
        keys = sorted;
    }
    /* Every pass fills `spare`, which the analyzer cannot follow through the swap. */
    for (uint32_t i = 0; i < count; i++)
        board->order[i] = (uint16_t)keys[i]; /* NOLINT(clang-analyzer-core.uninitialized.Assign) */
    sort_ties(board);
    board->sorted = true;
}

static inline struct board_entry entry_of(const struct board *board,
                                          const struct board_candidate *candidate)
{
    return (struct board_entry){
        .score = candidate->score,
        .hlc = candidate->hlc,
        .range = board->range,
        .player = candidate->player,
    };
}

static void index_candidates(struct board *board)
{
    memset(board->index, 0, sizeof *board->index << board->index_bits);
    for (uint32_t i = 0; i < board->candidate_count; i++) {
        uint16_t *cell = index_cell(board, board->candidates[i].slot);
        CHECK(*cell == 0);
        *cell = (uint16_t)(i + 1);
    }
}

/* Prunes the list to the best BOARD_TOP, whose last becomes the threshold for new entries. */
static void prune_candidates(struct board *board)
{
    CHECK(board->candidate_count > BOARD_TOP);
    sort_candidates(board);
    struct board_candidate best[BOARD_TOP];
    for (uint32_t i = 0; i < BOARD_TOP; i++) {
        best[i] = board->candidates[board->order[i]];
        board->order[i] = (uint16_t)i;
    }
    memcpy(board->candidates, best, sizeof best);
    board->candidate_count = BOARD_TOP;
    board->threshold = entry_of(board, &best[BOARD_TOP - 1]);
    board->was_pruned = true;
    index_candidates(board);
}

static bool beats_threshold(const struct board *board, const struct board_candidate *candidate)
{
    if (!board->was_pruned)
        return true;
    const struct board_entry entry = entry_of(board, candidate);
    return board_entry_compare(&entry, &board->threshold) < 0;
}

/* No candidate ranks after the threshold, so in the common case no lookup is needed. */
static inline void enter_candidate(struct board *board, const struct board_candidate *candidate)
{
    if (!beats_threshold(board, candidate))
        return;
    if (board->candidate_count == CANDIDATES_MAX && *index_cell(board, candidate->slot) == 0) {
        prune_candidates(board);
        if (!beats_threshold(board, candidate))
            return;
    }
    if (board->candidate_count == board->candidate_capacity &&
        board->candidate_capacity < CANDIDATES_MAX) {
        const bool out_of_memory = !grow_top(board);
        CHECK(!out_of_memory);
        index_candidates(board);
    }
    uint16_t *cell = index_cell(board, candidate->slot);
    if (*cell == 0) {
        CHECK(board->candidate_count < board->candidate_capacity);
        *cell = (uint16_t)++board->candidate_count;
    }
    board->candidates[*cell - 1] = *candidate;
    board->sorted = false;
}

static inline struct board_candidate candidate_of(const struct board_change *change)
{
    return (struct board_candidate){
        .hlc = change->hlc,
        .score = (uint32_t)change->after,
        .slot = change->slot,
        .player = change->player,
    };
}

void board_score(struct board *board, const struct board_change *change)
{
    CHECK(change->before >= 0);
    CHECK(change->after > change->before);
    CHECK(change->after <= BOARD_SCORE_MAX);
    CHECK(board->scores.players > 0);
    board->changed = true;
    score_tree_move(&board->scores, (uint64_t)change->before, (uint64_t)change->after);
    if (board->was_pruned && change->after < board->threshold.score)
        return;
    const struct board_candidate candidate = candidate_of(change);
    enter_candidate(board, &candidate);
}

/* Removes a candidate by moving the last one into its position. */
static void drop_candidate(struct board *board, uint32_t slot)
{
    const uint16_t listed = *index_cell(board, slot);
    if (listed == 0)
        return;
    board->candidates[listed - 1] = board->candidates[--board->candidate_count];
    board->sorted = false;
    index_candidates(board);
}

void board_correct(struct board *board, const struct board_change *change)
{
    CHECK(change->before >= 0);
    CHECK(change->after >= 0);
    CHECK(change->after <= BOARD_SCORE_MAX);
    CHECK(board->scores.players > 0);
    board->changed = true;
    const uint64_t before = (uint64_t)change->before, after = (uint64_t)change->after;
    if (after != before)
        score_tree_move(&board->scores, before, after);
    const struct board_candidate candidate = candidate_of(change);
    if (after > 0 && beats_threshold(board, &candidate))
        enter_candidate(board, &candidate);
    else
        drop_candidate(board, change->slot);
}

void board_leave(struct board *board, const struct board_change *change)
{
    CHECK(board->scores.players > 0);
    CHECK(change->before >= 0);
    score_tree_remove(&board->scores, (uint64_t)change->before);
    board->changed = true;
    drop_candidate(board, change->slot);
}

bool board_needs_refill(const struct board *board)
{
    return board->was_pruned && board->candidate_count < BOARD_TOP;
}

void board_empty_top(struct board *board)
{
    board->changed = true;
    board->was_pruned = false;
    board->sorted = true;
    board->candidate_count = 0;
    index_candidates(board);
}

void board_offer(struct board *board, const struct board_change *change)
{
    CHECK(change->after > 0);
    board->changed = true;
    const struct board_candidate candidate = candidate_of(change);
    enter_candidate(board, &candidate);
}

void board_change_id(struct board *board, uint32_t slot, const struct player_id *player)
{
    const uint16_t position = *index_cell(board, slot);
    if (position != 0)
        board->candidates[position - 1].player = *player;
    board_renamed(board);
}

void board_renamed(struct board *board)
{
    board->changed = true;
    board->renames++;
}

uint64_t board_renames(const struct board *board)
{
    return board->renames;
}

bool board_collect_changed(struct board *board)
{
    const bool changed = board->changed;
    board->changed = false;
    return changed;
}

uint64_t board_players(const struct board *board)
{
    return board->scores.players;
}

uint64_t board_buckets(const struct board *board)
{
    return board->scores.buckets;
}

uint32_t board_top(struct board *board, struct board_entry entries[BOARD_TOP])
{
    sort_candidates(board);
    const uint32_t count = board->candidate_count < BOARD_TOP ? board->candidate_count : BOARD_TOP;
    for (uint32_t i = 0; i < count; i++)
        entries[i] = entry_of(board, &board->candidates[board->order[i]]);
    return count;
}

uint32_t board_top_slot(const struct board *board, uint32_t position)
{
    CHECK(board->sorted);
    CHECK(position < board->candidate_count);
    return board->candidates[board->order[position]].slot;
}

uint32_t board_buckets_after(const struct board *board, int64_t after, struct board_bucket *list,
                             uint32_t capacity)
{
    return score_tree_list(&board->scores, after, list, capacity);
}

uint64_t board_bytes(const struct board *board)
{
    const size_t top =
        board->candidate_capacity * (sizeof *board->candidates + sizeof *board->order) +
        (sizeof *board->index << board->index_bits);
    return sizeof *board + top + score_tree_bytes(&board->scores);
}
