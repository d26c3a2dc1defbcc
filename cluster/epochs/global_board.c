#include "cluster/epochs/global_board.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/epochs/digest.h"

#define HUNT_NUMBERS (UINT16_MAX + 1)

static_assert(HUNTS_MAX <= 64, "the frozen hunts fit into one word");

struct global_build {
    struct global_board *board, *base;
    /* The board that hunts are added to, first `board` and then its frozen ones, and the hunts that
     * it still lacks. */
    struct global_board *target;
    uint64_t lacking[HUNT_NUMBERS / 64];
    uint32_t word; /* the words of `lacking` before this one are zero */
    struct global_hunt_merge merge;
    /* Bitmaps of frozen hunts: those that no target has had yet, and by range, those of which it
     * has the section. */
    uint64_t frozen_left, frozen_in[RANGES_MAX];
    const struct summary_freeze *freezes[HUNTS_MAX]; /* of each hunt's highest version */
    const struct summary_section **sections;         /* of the hunt being merged, by range */
    uint32_t changed_count;
    uint32_t changed[]; /* the ranges whose boards differ from those in the base */
};

/* --- Boards ----------------------------------------------------------------------------------- */

static uint64_t board_digest(const struct global_board *board)
{
    struct digest digest = {.value = 0};
    digest_u64(&digest, board->ranges);
    digest_u64(&digest, board->ranges_in);
    for (uint32_t i = 0; i < board->ranges - board->ranges_in; i++)
        digest_u64(&digest, board->missing[i]);
    for (uint32_t i = 0; i < board->hunt_count; i++) {
        digest_u64(&digest, board->hunts[i]->hunt);
        digest_u64(&digest, board->hunts[i]->digest);
    }
    digest_flush(&digest);
    return digest.value;
}

static void list_ranges(const struct global_input *input, struct global_board *board)
{
    uint32_t missing = 0;
    board->settled_next = UINT64_MAX;
    for (uint32_t range = 0; range < input->ranges; range++) {
        struct summary *summary = input->summaries[range];
        if (summary == NULL) {
            board->missing[missing++] = range;
            board->settled_next = 0;
            continue;
        }
        CHECK(summary->range == range);
        const uint64_t settled_next = summary->settled_any ? summary->settled_through + 1 : 0;
        if (settled_next < board->settled_next)
            board->settled_next = settled_next;
        board->summaries[range] = summary_hold(summary);
    }
    board->ranges_in = input->ranges - missing;
    board->complete = missing == 0;
}

static void merge_endings(struct global_board *board)
{
    uint32_t agreeing[HUNTS_MAX] = {0};
    board->has_endings = board->complete;
    for (uint32_t range = 0; range < board->ranges && board->has_endings; range++) {
        const struct summary_boards *boards = board->summaries[range]->boards;
        board->has_endings = boards->has_endings;
        for (uint32_t i = 0; i < boards->ending_count; i++) {
            const struct summary_ending *ending = &boards->endings[i];
            if (range == 0)
                board->ended[ending->hunt] = ending->version;
            agreeing[ending->hunt] += board->ended[ending->hunt] == ending->version;
        }
    }
    for (uint32_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if (agreeing[hunt] != board->ranges)
            board->ended[hunt] = 0;
    }
}

static size_t board_size(uint32_t ranges, uint32_t hunts)
{
    return sizeof(struct global_board) + hunts * sizeof(struct global_hunt *) +
           ranges * (sizeof(struct summary *) + sizeof(uint32_t));
}

/* Returns a board with space for its hunts, and its lists in the same block, or NULL. */
static struct global_board *board_begin(const struct global_input *input, uint32_t hunts)
{
    struct global_board *board = calloc(1, board_size(input->ranges, hunts));
    if (board == NULL)
        return NULL;
    atomic_init(&board->references, 1);
    board->from = input->from;
    board->through = input->through;
    board->ranges = input->ranges;
    board->hunts = (struct global_hunt **)(board + 1);
    board->summaries = (struct summary **)(board->hunts + hunts);
    board->missing = (uint32_t *)(board->summaries + input->ranges);
    list_ranges(input, board);
    merge_endings(board);
    return board;
}

static void board_destroy(struct global_board *board)
{
    for (uint32_t i = 0; i < board->hunt_count; i++)
        global_hunt_release(board->hunts[i]);
    for (uint32_t range = 0; range < board->ranges; range++)
        summary_release(board->summaries[range]);
    free(board);
}

struct global_board *global_board_hold(struct global_board *board)
{
    const unsigned before = atomic_fetch_add_explicit(&board->references, 1, memory_order_relaxed);
    CHECK(before > 0);
    return board;
}

void global_board_release(struct global_board *board)
{
    while (board != NULL) {
        const unsigned before =
            atomic_fetch_sub_explicit(&board->references, 1, memory_order_acq_rel);
        CHECK(before > 0);
        if (before > 1)
            return;
        struct global_board *frozen = board->frozen;
        board_destroy(board);
        board = frozen;
    }
}

static struct global_hunt *find_hunt(const struct global_board *board, uint16_t hunt)
{
    for (uint32_t i = 0; board != NULL && i < board->hunt_count; i++) {
        if (board->hunts[i]->hunt == hunt)
            return board->hunts[i];
    }
    return NULL;
}

const struct global_hunt *global_board_hunt(const struct global_board *board, uint16_t hunt)
{
    return find_hunt(board, hunt);
}

struct global_board *global_board_frozen(const struct global_board *board, uint16_t hunt,
                                         uint64_t last)
{
    for (; board != NULL; board = board->frozen) {
        const struct global_hunt *found = find_hunt(board->frozen, hunt);
        if (found != NULL)
            return found->frozen_last == last ? board->frozen : NULL;
    }
    return NULL;
}

size_t global_board_memory(const struct global_board *board, const struct global_board *other)
{
    size_t bytes = 0;
    for (; board != NULL; board = board->frozen, other = other != NULL ? other->frozen : NULL) {
        bytes += board_size(board->ranges, board->hunt_count);
        for (uint32_t i = 0; i < board->hunt_count; i++) {
            const struct global_hunt *hunt = board->hunts[i];
            bytes += hunt != find_hunt(other, hunt->hunt) ? hunt->bytes : 0;
        }
    }
    return bytes;
}

/* Counts the players who rank before an unlisted one. An erased player can be listed under their
 * former id, so the count stays below that of the players who have reached the score. */
static uint64_t count_ahead_of_unlisted(const struct global_hunt *hunt, int64_t score)
{
    const uint64_t above = global_hunt_above(hunt, score);
    if (hunt->ties == TIES_SHARED || above >= hunt->entry_count)
        return above;
    const uint64_t reached = global_hunt_above(hunt, score - 1);
    if (reached > hunt->entry_count)
        return hunt->entry_count;
    return reached > above ? reached - 1 : above;
}

uint64_t global_board_rank(const struct global_board *board, uint16_t hunt, int64_t score,
                           const struct player_id *player)
{
    const struct global_hunt *found = global_board_hunt(board, hunt);
    if (found == NULL)
        return 0;
    const struct global_entry *entry = global_hunt_entry(found, player);
    return entry != NULL ? entry->rank : count_ahead_of_unlisted(found, score) + 1;
}

/* --- Building --------------------------------------------------------------------------------- */

static void find_changed(struct global_build *build, const struct global_input *input)
{
    for (uint32_t range = 0; range < input->ranges; range++) {
        const struct summary *now = input->summaries[range];
        const struct summary *before = input->base != NULL ? input->base->summaries[range] : NULL;
        const bool both = now != NULL && before != NULL;
        if (both ? !summary_boards_equal(now->boards, before->boards) : now != before)
            build->changed[build->changed_count++] = range;
    }
}

/* Returns false if the hunt was noted before. */
static bool note_lacking(struct global_build *build, uint16_t hunt)
{
    const uint64_t bit = UINT64_C(1) << (hunt % 64);
    const bool first = (build->lacking[hunt / 64] & bit) == 0;
    build->lacking[hunt / 64] |= bit;
    return first;
}

/* Notes the hunts that can occur in a summary, and returns their count. Those of the unchanged
 * ranges are all in the base. */
static uint32_t note_live_hunts(struct global_build *build, const struct global_input *input)
{
    uint32_t count = 0;
    for (uint32_t i = 0; input->base != NULL && i < input->base->hunt_count; i++)
        count += note_lacking(build, input->base->hunts[i]->hunt);
    for (uint32_t i = 0; i < build->changed_count; i++) {
        const struct summary *summary = input->summaries[build->changed[i]];
        for (uint32_t n = 0; summary != NULL && n < summary->boards->hunt_count; n++)
            count += note_lacking(build, summary->boards->hunts[n]->hunt);
    }
    return count;
}

static void find_freezes(struct global_build *build, const struct global_input *input)
{
    for (uint32_t range = 0; range < input->ranges; range++) {
        const struct summary *summary = input->summaries[range];
        for (uint32_t i = 0; summary != NULL && i < summary->boards->freeze_count; i++) {
            const struct summary_freeze *freeze = &summary->boards->freezes[i];
            const struct summary_freeze **highest = &build->freezes[freeze->hunt];
            if (*highest == NULL || freeze->version > (*highest)->version)
                *highest = freeze;
        }
    }
}

/* A summary that spans further than the board may have a freeze that begins after the board, so the
 * freeze counts only if its last public epoch is within the board. */
static void find_frozen_sections(struct global_build *build, const struct global_input *input)
{
    for (uint32_t range = 0; range < input->ranges; range++) {
        const struct summary *summary = input->summaries[range];
        for (uint32_t i = 0; summary != NULL && i < summary->boards->freeze_count; i++) {
            const struct summary_freeze *freeze = &summary->boards->freezes[i];
            if (freeze->board != NULL && freeze->last <= input->through &&
                freeze->last == build->freezes[freeze->hunt]->last)
                build->frozen_in[range] |= UINT64_C(1) << freeze->hunt;
        }
        build->frozen_left |= build->frozen_in[range];
    }
}

struct global_build *global_build_new(const struct global_input *input)
{
    CHECK(input->ranges > 0);
    CHECK(input->ranges <= RANGES_MAX);
    CHECK(input->from <= input->through);
    CHECK(input->base == NULL || input->base->ranges == input->ranges);
    struct global_build *build = calloc(1, sizeof *build + input->ranges * sizeof(uint32_t));
    if (build == NULL)
        return NULL;
    build->base = input->base != NULL ? global_board_hold(input->base) : NULL;
    find_changed(build, input);
    find_freezes(build, input);
    find_frozen_sections(build, input);
    build->board = build->target = board_begin(input, note_live_hunts(build, input));
    build->sections = calloc(input->ranges, sizeof(struct summary_section *));
    if (build->board != NULL && build->sections != NULL)
        return build;
    global_build_free(build);
    return NULL;
}

void global_build_free(struct global_build *build)
{
    if (build == NULL)
        return;
    global_hunt_merge_fini(&build->merge);
    global_board_release(build->board);
    global_board_release(build->base);
    free(build->sections);
    free(build);
}

/* Appends the frozen board of the lowest hunt that is left, and of all that lack the same ranges,
 * and makes it the target. */
static enum status begin_frozen(struct global_build *build, size_t *work)
{
    const struct global_board *board = build->board;
    const int lowest = __builtin_ctzll(build->frozen_left);
    uint64_t hunts = build->frozen_left;
    struct summary *summaries[RANGES_MAX];
    for (uint32_t range = 0; range < board->ranges; range++) {
        const bool included = (build->frozen_in[range] >> lowest & 1) != 0;
        hunts &= included ? build->frozen_in[range] : ~build->frozen_in[range];
        summaries[range] = included ? board->summaries[range] : NULL;
    }
    *work += board->ranges;
    const struct global_input input = {.from = board->from,
                                       .through = board->through,
                                       .ranges = board->ranges,
                                       .summaries = summaries};
    struct global_board *frozen = board_begin(&input, (uint32_t)__builtin_popcountll(hunts));
    if (frozen == NULL)
        return STATUS_NO_MEMORY;
    build->target->frozen = frozen;
    build->target = frozen;
    build->frozen_left &= ~hunts;
    build->lacking[0] = hunts;
    build->word = 0;
    return STATUS_OK;
}

/* Pops the lowest of the target's lacking hunts. Returns false if there is none. */
static bool next_lacking(struct global_build *build, uint16_t *ret_hunt)
{
    for (; build->word < HUNT_NUMBERS / 64; build->word++) {
        uint64_t *bits = &build->lacking[build->word];
        if (*bits == 0)
            continue;
        *ret_hunt = (uint16_t)(64 * build->word + (uint32_t)__builtin_ctzll(*bits));
        *bits &= *bits - 1;
        return true;
    }
    return false;
}

static const struct summary_section *section_of(const struct summary *summary, uint16_t hunt,
                                                bool frozen)
{
    return frozen ? summary_frozen_hunt(summary, hunt) : summary_hunt(summary, hunt);
}

/* Returns the base's board of the hunt if it was merged from the same sections, or else NULL. */
static struct global_hunt *find_unchanged(const struct global_build *build, uint16_t number,
                                          const struct global_hunt_input *input)
{
    const struct global_board *base =
        input->frozen ? global_board_frozen(build->base, number, input->frozen_last) : build->base;
    struct global_hunt *hunt = find_hunt(base, number);
    if (hunt == NULL)
        return NULL;
    for (uint32_t i = 0; i < build->changed_count; i++) {
        const uint32_t range = build->changed[i];
        if (!summary_section_equal(
                section_of(build->target->summaries[range], number, input->frozen),
                section_of(base->summaries[range], number, input->frozen)))
            return NULL;
    }
    return hunt;
}

/* Shares the hunt with the base, starts its merge, or skips it if it has been deleted. */
static enum status begin_hunt(struct global_build *build, uint16_t number, size_t *work)
{
    struct global_board *target = build->target;
    const bool frozen = target != build->board;
    const struct global_hunt_input input = {
        .sections = build->sections,
        .ranges = target->ranges,
        .frozen = frozen,
        .frozen_last = frozen ? build->freezes[number]->last : 0,
    };
    *work += build->changed_count;
    struct global_hunt *unchanged = find_unchanged(build, number, &input);
    if (unchanged != NULL) {
        target->hunts[target->hunt_count++] = global_hunt_hold(unchanged);
        return STATUS_OK;
    }
    bool any = false;
    for (uint32_t range = 0; range < target->ranges; range++) {
        build->sections[range] = section_of(target->summaries[range], number, frozen);
        any |= build->sections[range] != NULL;
    }
    return any ? global_hunt_merge_init(&build->merge, &input) : STATUS_OK;
}

static enum status continue_hunt(struct global_build *build, size_t *work)
{
    struct global_hunt *hunt;
    const enum status status = global_hunt_merge_step(&build->merge, work, &hunt);
    if (hunt != NULL) {
        build->target->hunts[build->target->hunt_count++] = hunt;
        global_hunt_merge_fini(&build->merge);
    }
    return status;
}

/* Begins the next hunt: of the live board, else of a frozen one. STATUS_NOT_FOUND: none left. */
static enum status begin_next(struct global_build *build, size_t *work)
{
    uint16_t number;
    if (next_lacking(build, &number))
        return begin_hunt(build, number, work);
    return build->frozen_left != 0 ? begin_frozen(build, work) : STATUS_NOT_FOUND;
}

enum status global_build_step(struct global_build *build, size_t *work, size_t work_max,
                              struct global_board **ret_board)
{
    *ret_board = NULL;
    enum status status = STATUS_OK;
    while (status == STATUS_OK && *work < work_max)
        status = build->merge.hunt != NULL ? continue_hunt(build, work) : begin_next(build, work);
    if (status != STATUS_NOT_FOUND)
        return status;
    build->board->digest = board_digest(build->board);
    *ret_board = global_board_hold(build->board);
    return STATUS_OK;
}

enum status global_board_new(const struct global_input *input, struct global_board **ret_board)
{
    struct global_build *build = global_build_new(input);
    if (build == NULL)
        return STATUS_NO_MEMORY;
    size_t work = 0;
    const enum status status = global_build_step(build, &work, SIZE_MAX, ret_board);
    global_build_free(build);
    return status;
}
