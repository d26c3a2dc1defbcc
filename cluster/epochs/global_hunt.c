#include "cluster/epochs/global_hunt.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/little_endian.h"
#include "cluster/epochs/digest.h"

static_assert(GLOBAL_SLOTS >= 2 * BOARD_TOP, "the map of players must stay half empty");
static_assert(BOARD_SCORE_MAX <= UINT32_MAX, "scores are kept in 32 bits");

/* The cost of listing an entry, relative to that of one pass over a bucket. */
#define ENTRY_WORK 32

static void digest_player(struct digest *digest, const struct player_id *player)
{
    digest_u64(digest, load_u64(player->bytes));
    digest_u64(digest, load_u64(player->bytes + 8));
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
        if (entry->division != 0)
            digest_u64(&digest, (uint64_t)entry->division << 32 | entry->division_rank);
    }
    for (uint32_t i = 0; hunt->names != NULL && i < hunt->entry_count; i++)
        digest_u64(&digest, hunt->entries[i].name);
    digest_flush(&digest);
    return hunt->names != NULL ? hash_chain(digest.value, hunt->names, hunt->names_bytes)
                               : digest.value;
}

/* --- The histogram ---------------------------------------------------------------------------- */

static bool gather_pairs(struct global_hunt_merge *merge)
{
    merge->block = malloc((2 * merge->buckets + 1) * sizeof *merge->block);
    if (merge->block == NULL)
        return false;
    merge->pairs = merge->block;
    merge->spare = merge->block + merge->buckets;
    uint64_t *pair = merge->pairs, bits = 0;
    for (uint32_t range = 0; range < merge->ranges; range++) {
        if (merge->sections[range] == NULL)
            continue;
        struct summary_cursor cursor;
        struct board_bucket bucket;
        summary_buckets(&cursor, merge->sections[range]);
        for (; summary_next_bucket(&cursor, &bucket); pair++) {
            *pair = (uint64_t)bucket.score << 32 | bucket.players;
            bits |= *pair;
        }
    }
    merge->pair_bits = bits;
    return true;
}

/* One pass of a radix sort by score. For the histograms of many ranges this is faster than a
 * comparison merge. */
#define DIGIT_BITS 11
#define DIGITS     (1U << DIGIT_BITS)

static void sort_by_digit(struct global_hunt_merge *merge)
{
    uint64_t *pairs = merge->pairs, *sorted = merge->spare;
    const size_t count = merge->buckets;
    const unsigned shift = merge->shift;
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
        sorted[starts[(pairs[i] >> shift) & (DIGITS - 1)]++] = pairs[i];
    merge->pairs = sorted;
    merge->spare = pairs;
    merge->shift += DIGIT_BITS;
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

/* --- The top list ----------------------------------------------------------------------------- */

/* One input of the k-way merge: a range's top list. */
struct global_hunt_lane {
    struct summary_cursor cursor;
    struct board_entry entry;
};

/* Restores the heap property (best first) below `at`. */
static void sift_down(struct global_hunt_lane *heap, uint32_t at, uint32_t count)
{
    const struct global_hunt_lane moving = heap[at];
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

static uint32_t open_lanes(const struct global_hunt_merge *merge, struct global_hunt_lane *lanes)
{
    uint32_t count = 0;
    for (uint32_t range = 0; range < merge->ranges; range++) {
        if (merge->sections[range] == NULL)
            continue;
        summary_entries(&lanes[count].cursor, merge->sections[range], range);
        if (summary_next_entry(&lanes[count].cursor, &lanes[count].entry))
            count++;
    }
    for (uint32_t i = count / 2; i-- > 0;)
        sift_down(lanes, i, count);
    return count;
}

static void index_player(struct global_hunt *hunt, const struct player_id *player, uint32_t at)
{
    uint64_t slot = hash_player(player) % GLOBAL_SLOTS;
    while (hunt->slots[slot] != 0)
        slot = (slot + 1) % GLOBAL_SLOTS;
    hunt->slots[slot] = (uint16_t)(at + 1);
}

/* Under TIES_FIRST, only equal times share a rank: equal real stamps of two ranges are no tie. */
static bool share_rank(const struct global_hunt *hunt, const struct board_entry *a,
                       const struct board_entry *b)
{
    return a->score == b->score &&
           (hunt->ties == TIES_SHARED || (a->hlc == b->hlc && board_stamp_seconds(a->hlc) != 0));
}

static void add_entry(struct global_hunt *hunt, const struct board_entry *entry)
{
    const uint32_t at = hunt->entry_count++;
    uint64_t rank = at + UINT64_C(1);
    if (at > 0 && share_rank(hunt, &hunt->entries[at - 1].entry, entry))
        rank = hunt->entries[at - 1].rank;
    hunt->entries[at] = (struct global_entry){.rank = rank, .entry = *entry};
    index_player(hunt, &entry->player, at);
}

/* The state of listing a hunt's names and divisions. */
struct global_hunt_labels {
    size_t capacity; /* of the hunt's `names` */
    /* A hash table by id. Players keep the ids of removed divisions, so it needs space for one id
     * per entry, not just DIVISIONS_MAX. */
    struct global_hunt_division {
        uint16_t entries, last;
    } divisions[GLOBAL_SLOTS];
};

/* Copies a text to the hunt's `names`, and sets *ret_at to its offset. The buffer grows by
 * doubling; offset 0 is reserved for "none". Returns false if out of memory. */
static bool add_text(struct global_hunt *hunt, struct global_hunt_labels *labels, const char *text,
                     size_t bytes, uint32_t *ret_at)
{
    const size_t needed = hunt->names_bytes + bytes + 2U;
    if (bytes == 0)
        return true;
    if (needed > labels->capacity) {
        const size_t grown = 2 * needed + 1024;
        char *names = realloc(hunt->names, grown);
        if (names == NULL)
            return false;
        hunt->names = names;
        labels->capacity = grown;
    }
    if (hunt->names_bytes == 0)
        hunt->names[hunt->names_bytes++] = '\0';
    *ret_at = (uint32_t)hunt->names_bytes;
    memcpy(hunt->names + hunt->names_bytes, text, bytes);
    hunt->names_bytes += bytes;
    hunt->names[hunt->names_bytes++] = '\0';
    return true;
}

/* Returns the cell of the cursor's division, which is empty if no earlier entry has it. */
static struct global_hunt_division *find_division(const struct global_hunt *hunt,
                                                  struct global_hunt_labels *labels,
                                                  const struct summary_cursor *cursor)
{
    const size_t bytes = cursor->division_bytes;
    uint64_t slot = hash_bytes(cursor->division, bytes) % GLOBAL_SLOTS;
    for (; labels->divisions[slot].entries != 0; slot = (slot + 1) % GLOBAL_SLOTS) {
        const char *id = hunt->names + hunt->entries[labels->divisions[slot].last].division;
        if (strncmp(id, cursor->division, bytes) == 0 && id[bytes] == '\0')
            break;
    }
    return &labels->divisions[slot];
}

/* Gives the last entry the cursor's name and division. Returns false if out of memory. */
static bool label_entry(struct global_hunt *hunt, struct global_hunt_labels *labels,
                        const struct summary_cursor *cursor)
{
    struct global_entry *entry = &hunt->entries[hunt->entry_count - 1];
    if (!add_text(hunt, labels, cursor->name, cursor->name_bytes, &entry->name))
        return false;
    if (cursor->division_bytes == 0)
        return true;
    struct global_hunt_division *division = find_division(hunt, labels, cursor);
    const struct global_entry *above = &hunt->entries[division->last];
    division->last = (uint16_t)(hunt->entry_count - 1);
    entry->division_rank = ++division->entries;
    if (division->entries == 1)
        return add_text(hunt, labels, cursor->division, cursor->division_bytes, &entry->division);
    entry->division = above->division;
    if (share_rank(hunt, &above->entry, &entry->entry))
        entry->division_rank = above->division_rank;
    return true;
}

static bool merge_entries(const struct global_hunt_merge *merge)
{
    struct global_hunt *hunt = merge->hunt;
    const size_t capacity = merge->entries < BOARD_TOP ? merge->entries : BOARD_TOP;
    struct global_hunt_lane *lanes = malloc(merge->ranges * sizeof *lanes);
    hunt->entries = calloc(capacity + 1, sizeof *hunt->entries);
    if (lanes == NULL || hunt->entries == NULL) {
        free(lanes);
        return false;
    }
    uint32_t count = open_lanes(merge, lanes);
    struct global_hunt_labels labels = {0};
    bool fits = true;
    while (count > 0 && hunt->entry_count < capacity && fits) {
        add_entry(hunt, &lanes[0].entry);
        fits = label_entry(hunt, &labels, &lanes[0].cursor);
        if (!summary_next_entry(&lanes[0].cursor, &lanes[0].entry))
            lanes[0] = lanes[--count];
        if (count > 0)
            sift_down(lanes, 0, count);
    }
    free(lanes);
    return fits;
}

/* --- Merging ---------------------------------------------------------------------------------- */

enum status global_hunt_merge_init(struct global_hunt_merge *merge,
                                   const struct global_hunt_input *input)
{
    *merge = (struct global_hunt_merge){
        .sections = input->sections, .ranges = input->ranges, .shift = 32};
    struct global_hunt *hunt = merge->hunt = calloc(1, sizeof *hunt);
    if (hunt == NULL)
        return STATUS_NO_MEMORY;
    atomic_init(&hunt->references, 1);
    if (input->frozen) {
        hunt->frozen_last = input->frozen_last;
        hunt->awards = calloc(TREASURE_NUMBERS_MAX, sizeof *hunt->awards);
        if (hunt->awards == NULL)
            return STATUS_NO_MEMORY;
    }
    bool any = false;
    for (uint32_t range = 0; range < input->ranges; range++) {
        const struct summary_section *section = input->sections[range];
        if (section == NULL)
            continue;
        any = true;
        hunt->hunt = section->hunt;
        if (section->ties == TIES_SHARED)
            hunt->ties = TIES_SHARED;
        merge->buckets += section->buckets;
        merge->entries += section->entries;
        if (input->frozen)
            summary_add_awards(section, hunt->awards);
    }
    CHECK(any);
    return STATUS_OK;
}

void global_hunt_merge_fini(struct global_hunt_merge *merge)
{
    global_hunt_release(merge->hunt);
    free(merge->block);
    *merge = (struct global_hunt_merge){.hunt = NULL};
}

static size_t hunt_memory(const struct global_hunt *hunt)
{
    return sizeof *hunt + hunt->entry_count * sizeof *hunt->entries + hunt->names_bytes +
           hunt->bucket_count * (sizeof *hunt->scores + sizeof *hunt->above) +
           (hunt->awards != NULL ? TREASURE_NUMBERS_MAX * sizeof *hunt->awards : 0);
}

/* Returns false if out of memory. */
static bool run_stage(struct global_hunt_merge *merge, size_t *work, struct global_hunt **ret_hunt)
{
    struct global_hunt *hunt = merge->hunt;
    switch (merge->stage) {
    case HUNT_MERGE_GATHER:
        merge->stage = HUNT_MERGE_SORT;
        return gather_pairs(merge);
    case HUNT_MERGE_SORT:
        sort_by_digit(merge);
        if (merge->shift >= 64 || merge->pair_bits >> merge->shift == 0)
            merge->stage = HUNT_MERGE_COUNT;
        return true;
    case HUNT_MERGE_COUNT:
        merge->stage = HUNT_MERGE_LIST;
        return fill_histogram(hunt, merge->pairs, combine_pairs(merge->pairs, merge->buckets));
    case HUNT_MERGE_LIST:
        if (!merge_entries(merge))
            return false;
        *work += (size_t)hunt->entry_count * ENTRY_WORK;
        hunt->digest = hunt_digest(hunt);
        hunt->bytes = hunt_memory(hunt);
        *ret_hunt = global_hunt_hold(hunt);
        return true;
    }
    UNREACHABLE();
}

enum status global_hunt_merge_step(struct global_hunt_merge *merge, size_t *work,
                                   struct global_hunt **ret_hunt)
{
    *ret_hunt = NULL;
    *work += merge->ranges + merge->buckets;
    return run_stage(merge, work, ret_hunt) ? STATUS_OK : STATUS_NO_MEMORY;
}

/* --- Using ------------------------------------------------------------------------------------ */

struct global_hunt *global_hunt_hold(struct global_hunt *hunt)
{
    const unsigned before = atomic_fetch_add_explicit(&hunt->references, 1, memory_order_relaxed);
    CHECK(before > 0);
    return hunt;
}

void global_hunt_release(struct global_hunt *hunt)
{
    if (hunt == NULL)
        return;
    const unsigned before = atomic_fetch_sub_explicit(&hunt->references, 1, memory_order_acq_rel);
    CHECK(before > 0);
    if (before > 1)
        return;
    free(hunt->scores);
    free(hunt->above);
    free(hunt->entries);
    free(hunt->names);
    free(hunt->awards);
    free(hunt);
}

const struct global_entry *global_hunt_entry(const struct global_hunt *hunt,
                                             const struct player_id *player)
{
    uint64_t slot = hash_player(player) % GLOBAL_SLOTS;
    for (; hunt->slots[slot] != 0; slot = (slot + 1) % GLOBAL_SLOTS) {
        const struct global_entry *entry = &hunt->entries[hunt->slots[slot] - 1];
        if (player_id_equal(&entry->entry.player, player))
            return entry;
    }
    return NULL;
}

const char *global_entry_name(const struct global_hunt *hunt, const struct global_entry *entry)
{
    return entry->name != 0 ? hunt->names + entry->name : NULL;
}

const char *global_entry_division(const struct global_hunt *hunt, const struct global_entry *entry)
{
    return entry->division != 0 ? hunt->names + entry->division : NULL;
}

uint32_t global_hunt_division_rank(const struct global_hunt *hunt, const struct player_id *player,
                                   const struct name *division)
{
    const struct global_entry *entry =
        hunt != NULL && division->text[0] != '\0' ? global_hunt_entry(hunt, player) : NULL;
    const char *listed = entry != NULL ? global_entry_division(hunt, entry) : NULL;
    return listed != NULL && strcmp(listed, division->text) == 0 ? entry->division_rank : 0;
}

/* The search has no branch on the scores, which would be mispredicted half of the time. */
uint64_t global_hunt_above(const struct global_hunt *hunt, int64_t score)
{
    if (hunt->bucket_count == 0 || score < (int64_t)hunt->scores[0])
        return hunt->players;
    uint32_t at = 0; /* becomes the last bucket that is not higher */
    for (uint32_t left = hunt->bucket_count; left > 1; left -= left / 2) {
        const uint32_t middle = at + left / 2;
        at = (int64_t)hunt->scores[middle] <= score ? middle : at;
    }
    return hunt->above[at];
}
