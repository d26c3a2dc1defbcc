#include "cluster/epochs/global_board.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"

_Static_assert(GLOBAL_PLACES >= 2 * BOARD_TOP, "the map of players must stay half empty");
_Static_assert(BOARD_SCORE_MAX <= UINT32_MAX, "scores are kept in 32 bits");

/* A portable digest of integers. They are hashed as little-endian bytes, in blocks; each block's
 * digest seeds the next. */
struct digest {
    uint64_t value;
    size_t used;
    uint8_t block[4096];
};

static void digest_flush(struct digest *digest)
{
    digest->value = hash_chain(digest->value, digest->block, digest->used);
    digest->used = 0;
}

/* Unrolled so that compilers emit a single store: this runs for up to a million buckets. */
static void digest_u64(struct digest *digest, uint64_t value)
{
    CHECK(digest->used + 8 <= sizeof digest->block);
    uint8_t *place = digest->block + digest->used;
    place[0] = (uint8_t)value;
    place[1] = (uint8_t)(value >> 8);
    place[2] = (uint8_t)(value >> 16);
    place[3] = (uint8_t)(value >> 24);
    place[4] = (uint8_t)(value >> 32);
    place[5] = (uint8_t)(value >> 40);
    place[6] = (uint8_t)(value >> 48);
    place[7] = (uint8_t)(value >> 56);
    digest->used += 8;
    if (digest->used == sizeof digest->block)
        digest_flush(digest);
}

static void digest_player(struct digest *digest, const struct player_id *player)
{
    for (unsigned half = 0; half < 2; half++) {
        uint64_t value = 0;
        for (unsigned i = 0; i < 8; i++)
            value |= (uint64_t)player->bytes[8 * half + i] << (8 * i);
        digest_u64(digest, value);
    }
}

static uint64_t hunt_digest(const struct global_hunt *hunt)
{
    struct digest digest = {.value = 0};
    digest_u64(&digest, hunt->hunt);
    digest_u64(&digest, (uint64_t)hunt->ties);
    digest_u64(&digest, hunt->players);
    digest_u64(&digest, hunt->bucket_count);
    for (uint32_t i = 0; i < hunt->bucket_count; i++)
        digest_u64(&digest, (uint64_t)hunt->scores[i] << 32 | hunt->above[i]);
    digest_u64(&digest, hunt->entry_count);
    for (uint32_t i = 0; i < hunt->entry_count; i++) {
        const struct global_entry *entry = &hunt->entries[i];
        digest_u64(&digest, entry->rank);
        digest_u64(&digest, (uint64_t)entry->entry.score);
        digest_u64(&digest, entry->entry.hlc);
        digest_u64(&digest, entry->entry.range);
        digest_player(&digest, &entry->entry.player);
    }
    for (uint32_t i = 0; hunt->names != NULL && i < hunt->entry_count; i++)
        digest_u64(&digest, hunt->entries[i].name);
    digest_flush(&digest);
    return hunt->names != NULL ? hash_chain(digest.value, hunt->names, hunt->names_bytes)
                               : digest.value;
}

static uint64_t board_digest(const struct global_board *board)
{
    struct digest digest = {.value = 0};
    digest_u64(&digest, board->ranges);
    digest_u64(&digest, board->ranges_in);
    for (uint32_t i = 0; i < board->ranges - board->ranges_in; i++)
        digest_u64(&digest, board->missing[i]);
    for (uint32_t i = 0; i < board->hunt_count; i++) {
        digest_u64(&digest, board->hunts[i].hunt);
        digest_u64(&digest, board->hunts[i].digest);
    }
    digest_flush(&digest);
    return digest.value;
}

/* Radix sort by the upper 32 bits (the score), in three passes of 11 bits. For the histograms of
 * many ranges this is faster than a comparison merge. `spare` is as long as `pairs`. Returns
 * whichever of the two holds the result. */
#define DIGIT_BITS 11
#define DIGITS     (1U << DIGIT_BITS)

static uint64_t *sort_pairs(uint64_t *pairs, uint64_t *spare, size_t count)
{
    for (unsigned shift = 32; shift < 64; shift += DIGIT_BITS) {
        size_t starts[DIGITS] = {0};
        for (size_t i = 0; i < count; i++)
            starts[(pairs[i] >> shift) & (DIGITS - 1)]++;
        size_t start = 0;
        for (unsigned digit = 0; digit < DIGITS; digit++) {
            const size_t size = starts[digit];
            starts[digit] = start;
            start += size;
        }
        for (size_t i = 0; i < count; i++)
            spare[starts[(pairs[i] >> shift) & (DIGITS - 1)]++] = pairs[i];
        uint64_t *sorted = spare;
        spare = pairs;
        pairs = sorted;
    }
    return pairs;
}

/* Selects a hunt's live or frozen board in the summaries. */
struct section_key {
    uint16_t hunt;
    bool frozen;
};

/* Returns NULL if the summary is NULL or has no such section. */
static const struct summary_hunt *section_of(const struct summary *summary, struct section_key key)
{
    if (summary == NULL)
        return NULL;
    if (!key.frozen)
        return summary_hunt(summary, key.hunt);
    const struct summary_freeze *freeze = summary_freeze(summary, key.hunt);
    return freeze != NULL && freeze->has_board ? &freeze->board : NULL;
}

static struct section_key key_of(const struct global_hunt *hunt)
{
    return (struct section_key){.hunt = hunt->hunt, .frozen = hunt->awards != NULL};
}

/* A hunt's totals over all ranges. */
struct sizes {
    size_t buckets, entries;
};

static struct sizes add_sizes(const struct global_input *input, struct section_key key)
{
    struct sizes sizes = {.buckets = 0};
    for (uint32_t range = 0; range < input->ranges; range++) {
        const struct summary *summary = input->summaries[range];
        const struct summary_hunt *part = section_of(summary, key);
        if (part == NULL)
            continue;
        sizes.buckets += part->buckets;
        sizes.entries += part->entries;
    }
    return sizes;
}

/* Collects the buckets of all ranges as score << 32 | players. */
static void gather_pairs(const struct global_input *input, struct section_key key, uint64_t *pairs)
{
    size_t count = 0;
    for (uint32_t range = 0; range < input->ranges; range++) {
        const struct summary *summary = input->summaries[range];
        const struct summary_hunt *part = section_of(summary, key);
        if (part == NULL)
            continue;
        struct summary_cursor cursor;
        struct board_bucket bucket;
        summary_buckets(&cursor, summary, part);
        while (summary_next_bucket(&cursor, &bucket))
            pairs[count++] = (uint64_t)bucket.score << 32 | bucket.players;
    }
}

/* Sums the pairs with equal scores, in place. */
static uint32_t combine_pairs(uint64_t *pairs, size_t count)
{
    size_t combined = 0;
    for (size_t i = 0; i < count; i++) {
        if (combined > 0 && pairs[combined - 1] >> 32 == pairs[i] >> 32)
            pairs[combined - 1] += pairs[i] & UINT32_MAX;
        else
            pairs[combined++] = pairs[i];
    }
    CHECK(combined <= UINT32_MAX);
    return (uint32_t)combined;
}

static bool fill_histogram(struct global_hunt *hunt, const uint64_t *pairs, uint32_t count)
{
    hunt->scores = malloc(count * sizeof *hunt->scores + 1);
    hunt->above = malloc(count * sizeof *hunt->above + 1);
    if (hunt->scores == NULL || hunt->above == NULL)
        return false;
    hunt->bucket_count = count;
    uint64_t above = 0;
    for (uint32_t i = count; i-- > 0;) {
        hunt->scores[i] = (uint32_t)(pairs[i] >> 32);
        hunt->above[i] = (uint32_t)above;
        above += pairs[i] & UINT32_MAX;
    }
    CHECK(above <= UINT32_MAX);
    hunt->players = above;
    return true;
}

static bool merge_histograms(const struct global_input *input, struct global_hunt *hunt,
                             size_t count)
{
    uint64_t *pairs = calloc(2 * count + 1, sizeof *pairs);
    if (pairs == NULL)
        return false;
    gather_pairs(input, key_of(hunt), pairs);
    uint64_t *sorted = sort_pairs(pairs, pairs + count, count);
    const bool filled = fill_histogram(hunt, sorted, combine_pairs(sorted, count));
    free(pairs);
    return filled;
}

/* One input of the k-way merge: a range's top list. */
struct global_board_lane {
    struct summary_cursor cursor;
    struct board_entry entry;
};

/* Restores the heap property (best first) below `at`. */
static void sift_down(struct global_board_lane *heap, uint32_t at, uint32_t count)
{
    const struct global_board_lane moving = heap[at];
    for (;;) {
        uint32_t child = 2 * at + 1;
        if (child >= count)
            break;
        if (child + 1 < count &&
            board_entry_compare(&heap[child + 1].entry, &heap[child].entry) < 0)
            child++;
        if (board_entry_compare(&heap[child].entry, &moving.entry) >= 0)
            break;
        heap[at] = heap[child];
        at = child;
    }
    heap[at] = moving;
}

static uint32_t open_lanes(const struct global_input *input, struct section_key key,
                           struct global_board_lane *lanes)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < input->ranges; range++) {
        const struct summary *summary = input->summaries[range];
        const struct summary_hunt *part = section_of(summary, key);
        if (part == NULL)
            continue;
        summary_entries(&lanes[count].cursor, summary, part);
        if (summary_next_entry(&lanes[count].cursor, &lanes[count].entry))
            count++;
    }
    for (uint32_t i = count / 2; i-- > 0;)
        sift_down(lanes, i, count);
    return count;
}

static void place_player(struct global_hunt *hunt, const struct player_id *player, uint32_t at)
{
    uint64_t place = hash_player(player) % GLOBAL_PLACES;
    while (hunt->places[place] != 0)
        place = (place + 1) % GLOBAL_PLACES;
    hunt->places[place] = (uint16_t)(at + 1);
}

static void add_entry(struct global_hunt *hunt, const struct board_entry *entry)
{
    const uint32_t at = hunt->entry_count++;
    uint64_t rank = at + UINT64_C(1);
    if (hunt->ties == TIES_SHARED && at > 0 && hunt->entries[at - 1].entry.score == entry->score)
        rank = hunt->entries[at - 1].rank;
    hunt->entries[at] = (struct global_entry){.rank = rank, .entry = *entry};
    place_player(hunt, &entry->player, at);
}

/* Copies the cursor's name to the last entry. The buffer grows by doubling; offset 0 is reserved
 * for "no name". Returns false if out of memory. */
static bool add_name(struct global_hunt *hunt, const struct summary_cursor *cursor,
                     size_t *capacity)
{
    const size_t needed = hunt->names_bytes + cursor->name_bytes + 2U;
    if (cursor->name_bytes == 0)
        return true;
    if (needed > *capacity) {
        const size_t grown = 2 * needed + 1024;
        char *names = realloc(hunt->names, grown);
        if (names == NULL)
            return false;
        hunt->names = names;
        *capacity = grown;
    }
    if (hunt->names_bytes == 0)
        hunt->names[hunt->names_bytes++] = '\0';
    hunt->entries[hunt->entry_count - 1].name = (uint32_t)hunt->names_bytes;
    memcpy(hunt->names + hunt->names_bytes, cursor->name, cursor->name_bytes);
    hunt->names_bytes += cursor->name_bytes;
    hunt->names[hunt->names_bytes++] = '\0';
    return true;
}

static bool merge_entries(const struct global_input *input, struct global_hunt *hunt,
                          size_t capacity)
{
    struct global_board_lane *lanes = malloc(input->ranges * sizeof *lanes);
    hunt->entries = calloc(capacity + 1, sizeof *hunt->entries);
    if (lanes == NULL || hunt->entries == NULL) {
        free(lanes);
        return false;
    }
    uint32_t count = open_lanes(input, key_of(hunt), lanes);
    size_t names_capacity = 0;
    bool fits = true;
    while (count > 0 && hunt->entry_count < capacity && fits) {
        add_entry(hunt, &lanes[0].entry);
        fits = add_name(hunt, &lanes[0].cursor, &names_capacity);
        if (!summary_next_entry(&lanes[0].cursor, &lanes[0].entry))
            lanes[0] = lanes[--count];
        if (count > 0)
            sift_down(lanes, 0, count);
    }
    free(lanes);
    return fits;
}

/* Finds the hunt's tie rule. Returns false if the ranges disagree. */
static bool find_ties(const struct global_input *input, struct section_key key, enum ties *ret_ties)
{
    const struct summary_hunt *first = NULL;
    for (uint32_t range = 0; range < input->ranges; range++) {
        const struct summary *summary = input->summaries[range];
        const struct summary_hunt *part = section_of(summary, key);
        if (part == NULL)
            continue;
        if (first == NULL)
            first = part;
        if (part->ties != first->ties)
            return false;
    }
    CHECK(first != NULL);
    *ret_ties = first->ties;
    return true;
}

/* Bitmap of the hunt numbers that occur in any summary. */
struct hunt_set {
    uint64_t bits[65536 / 64];
};

static uint32_t find_hunts(const struct global_input *input, struct hunt_set *set)
{
    memset(set, 0, sizeof *set);
    uint32_t count = 0;
    for (uint32_t range = 0; range < input->ranges; range++) {
        const struct summary *summary = input->summaries[range];
        for (uint32_t i = 0; summary != NULL && i < summary->hunt_count; i++) {
            const uint16_t number = summary->hunts[i].hunt;
            const uint64_t bit = UINT64_C(1) << (number % 64);
            count += (set->bits[number / 64] & bit) == 0;
            set->bits[number / 64] |= bit;
        }
    }
    return count;
}

static struct global_hunt *add_hunt(struct global_board *board, uint16_t number)
{
    struct global_hunt *hunt = &board->hunts[board->hunt_count++];
    hunt->hunt = number;
    return hunt;
}

static enum status merge_hunt(const struct global_input *input, struct global_board *board,
                              struct global_hunt *hunt)
{
    if (!find_ties(input, key_of(hunt), &hunt->ties))
        return STATUS_CORRUPT;
    const struct sizes sizes = add_sizes(input, key_of(hunt));
    const size_t capacity = sizes.entries < BOARD_TOP ? sizes.entries : BOARD_TOP;
    if (!merge_histograms(input, hunt, sizes.buckets) || !merge_entries(input, hunt, capacity))
        return STATUS_NO_MEMORY;
    hunt->digest = hunt_digest(hunt);
    board->bytes += sizeof *hunt + capacity * sizeof *hunt->entries + hunt->names_bytes +
                    hunt->bucket_count * (sizeof *hunt->scores + sizeof *hunt->above);
    return STATUS_OK;
}

static enum status merge_hunts(const struct global_input *input, struct global_board *board)
{
    struct hunt_set set;
    const uint32_t count = find_hunts(input, &set);
    board->hunts = calloc(count + 1, sizeof *board->hunts);
    if (board->hunts == NULL)
        return STATUS_NO_MEMORY;
    for (uint32_t number = 0; number < 65536; number++) {
        if ((set.bits[number / 64] >> (number % 64) & 1) == 0)
            continue;
        const enum status status = merge_hunt(input, board, add_hunt(board, (uint16_t)number));
        if (status != STATUS_OK)
            return status;
    }
    return STATUS_OK;
}

static bool list_ranges(const struct global_input *input, struct global_board *board)
{
    board->missing = calloc(input->ranges, sizeof *board->missing);
    board->summaries = calloc(input->ranges, sizeof *board->summaries);
    if (board->missing == NULL || board->summaries == NULL)
        return false;
    uint32_t missing = 0;
    board->settled_next = UINT64_MAX;
    for (uint32_t range = 0; range < input->ranges; range++) {
        const struct summary *summary = input->summaries[range];
        if (summary == NULL) {
            board->missing[missing++] = range;
            continue;
        }
        CHECK(summary->range == range);
        const uint64_t settled_next = summary->settled_any ? summary->settled_through + 1 : 0;
        if (settled_next < board->settled_next)
            board->settled_next = settled_next;
        board->summaries[board->ranges_in++] = (struct global_summary){
            .range = range, .bytes = summary->size, .digest = summary->digest};
    }
    board->complete = missing == 0;
    board->bytes =
        sizeof *board + input->ranges * (sizeof *board->missing + sizeof *board->summaries);
    return true;
}

static void board_destroy(struct global_board *board)
{
    for (uint32_t i = 0; i < board->hunt_count; i++) {
        free(board->hunts[i].scores);
        free(board->hunts[i].above);
        free(board->hunts[i].entries);
        free(board->hunts[i].names);
        free(board->hunts[i].awards);
    }
    free(board->hunts);
    free(board->missing);
    free(board->summaries);
    free(board);
}

/* Returns a board without hunts, or NULL if out of memory. */
static struct global_board *board_begin(const struct global_input *input)
{
    struct global_board *board = calloc(1, sizeof *board);
    if (board == NULL)
        return NULL;
    atomic_init(&board->references, 1);
    board->from = input->from;
    board->through = input->through;
    board->ranges = input->ranges;
    if (list_ranges(input, board))
        return board;
    board_destroy(board);
    return NULL;
}

/* Ranges reach LEVEL_FROZEN_FIXED at different times, so only some may have a frozen board. */
static bool all_have_frozen(const struct global_input *input, const struct summary_freeze *wanted)
{
    for (uint32_t range = 0; range < input->ranges; range++) {
        const struct summary_freeze *freeze = summary_freeze(input->summaries[range], wanted->hunt);
        if (freeze == NULL || !freeze->has_board || freeze->last != wanted->last)
            return false;
    }
    return true;
}

static enum status merge_frozen_hunt(const struct global_input *input, struct global_board *frozen,
                                     const struct summary_freeze *freeze)
{
    struct global_hunt *hunt = add_hunt(frozen, freeze->hunt);
    hunt->frozen_last = freeze->last;
    hunt->awards = calloc(TREASURE_NUMBERS_MAX, sizeof *hunt->awards);
    if (hunt->awards == NULL)
        return STATUS_NO_MEMORY;
    frozen->bytes += TREASURE_NUMBERS_MAX * sizeof *hunt->awards;
    for (uint32_t range = 0; range < input->ranges; range++) {
        const struct summary *summary = input->summaries[range];
        summary_add_awards(summary, summary_freeze(summary, hunt->hunt), hunt->awards);
    }
    return merge_hunt(input, frozen, hunt);
}

static enum status merge_frozen(const struct global_input *input, struct global_board *board)
{
    const struct summary *first = input->summaries[0];
    const struct summary_freeze *freezes[HUNTS_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; board->complete && i < first->freeze_count; i++) {
        if (all_have_frozen(input, &first->freezes[i]))
            freezes[count++] = &first->freezes[i];
    }
    if (count == 0)
        return STATUS_OK;
    struct global_board *frozen = board->frozen = board_begin(input);
    if (frozen == NULL)
        return STATUS_NO_MEMORY;
    frozen->hunts = calloc(count, sizeof *frozen->hunts);
    enum status status = frozen->hunts != NULL ? STATUS_OK : STATUS_NO_MEMORY;
    for (uint32_t i = 0; i < count && status == STATUS_OK; i++)
        status = merge_frozen_hunt(input, frozen, freezes[i]);
    board->bytes += frozen->bytes;
    return status;
}

enum status global_board_new(const struct global_input *input, struct global_board **ret_board)
{
    CHECK(input->ranges > 0);
    CHECK(input->ranges <= RANGES_MAX);
    CHECK(input->from <= input->through);
    struct global_board *board = board_begin(input);
    if (board == NULL)
        return STATUS_NO_MEMORY;
    enum status status = merge_hunts(input, board);
    if (status == STATUS_OK)
        status = merge_frozen(input, board);
    if (status != STATUS_OK) {
        global_board_release(board);
        return status;
    }
    board->digest = board_digest(board);
    *ret_board = board;
    return STATUS_OK;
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

const struct global_hunt *global_board_hunt(const struct global_board *board, uint16_t hunt)
{
    for (uint32_t i = 0; i < board->hunt_count; i++) {
        if (board->hunts[i].hunt == hunt)
            return &board->hunts[i];
    }
    return NULL;
}

const struct global_entry *global_hunt_entry(const struct global_hunt *hunt,
                                             const struct player_id *player)
{
    uint64_t place = hash_player(player) % GLOBAL_PLACES;
    for (; hunt->places[place] != 0; place = (place + 1) % GLOBAL_PLACES) {
        const struct global_entry *entry = &hunt->entries[hunt->places[place] - 1];
        if (player_id_equal(&entry->entry.player, player))
            return entry;
    }
    return NULL;
}

const char *global_entry_name(const struct global_hunt *hunt, const struct global_entry *entry)
{
    return entry->name != 0 ? hunt->names + entry->name : NULL;
}

/* Counts the players with a higher score. Accepts any score. */
static uint64_t count_above(const struct global_hunt *hunt, int64_t score)
{
    uint32_t low = 0, high = hunt->bucket_count; /* find the first higher bucket */
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if ((int64_t)hunt->scores[middle] > score)
            high = middle;
        else
            low = middle + 1;
    }
    if (low == 0)
        return hunt->players;
    return hunt->above[low - 1];
}

uint64_t global_board_rank(const struct global_board *board, uint16_t hunt, int64_t score,
                           const struct player_id *player)
{
    const struct global_hunt *found = global_board_hunt(board, hunt);
    if (found == NULL)
        return 0;
    const struct global_entry *entry = player != NULL ? global_hunt_entry(found, player) : NULL;
    return entry != NULL ? entry->rank : count_above(found, score) + 1;
}
