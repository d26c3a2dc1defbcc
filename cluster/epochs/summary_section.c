#include "cluster/epochs/summary_section.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/flatten.h"
#include "cluster/base/hash.h"
#include "cluster/hunt/engine.h"

/* Bounds on encoded sizes, used to size the buffer before encoding. */
#define VARINT32_BYTES_MAX 5
#define HUNT_BYTES_MAX     (2 + 1 + 3 * VARINT32_BYTES_MAX)
#define ENTRY_BYTES_LEAST  (1 + 8 + 16)
#define ENTRY_BYTES_MOST   (VARINT32_BYTES_MAX + 8 + 16)
#define BUCKET_BYTES_LEAST 2
#define BUCKET_BYTES_MOST  (2 * VARINT32_BYTES_MAX)
#define AWARDS_BYTES_MOST  (VARINT32_BYTES_MAX + TREASURE_NUMBERS_MAX * (2 + VARINT32_BYTES_MAX))

static_assert(BOARD_SCORE_MAX <= UINT32_MAX, "a score must fit a varint of five bytes");

/* Returns a copy of `outline` with its bytes and one reference, or NULL. */
static struct summary_section *section_new(const struct summary_section *outline,
                                           const uint8_t *bytes)
{
    struct summary_section *section = malloc(sizeof *section + outline->size);
    if (section == NULL)
        return NULL;
    *section = *outline;
    memcpy(section->bytes, bytes, outline->size);
    section->digest = hash_bytes(bytes, outline->size);
    atomic_init(&section->references, 1);
    return section;
}

struct summary_section *summary_section_hold(struct summary_section *section)
{
    const unsigned before =
        atomic_fetch_add_explicit(&section->references, 1, memory_order_relaxed);
    CHECK(before > 0);
    return section;
}

void summary_section_release(struct summary_section *section)
{
    if (section == NULL)
        return;
    const unsigned before =
        atomic_fetch_sub_explicit(&section->references, 1, memory_order_acq_rel);
    CHECK(before > 0);
    if (before == 1)
        free(section);
}

/* Players choose their names and could make digests collide, so the bytes are compared too. */
bool summary_section_equal(const struct summary_section *a, const struct summary_section *b)
{
    if (a == b || a == NULL || b == NULL)
        return a == b;
    return a->digest == b->digest && a->named == b->named && a->size == b->size &&
           memcmp(a->bytes, b->bytes, a->size) == 0;
}

/* --- Encoding --------------------------------------------------------------------------------- */

static size_t size_at_most(const struct summary_source *source, bool named)
{
    const uint64_t players = board_players(source->board);
    const uint64_t entries = players < BOARD_TOP ? players : BOARD_TOP;
    return HUNT_BYTES_MAX +
           entries *
               (ENTRY_BYTES_MOST + (named ? 2U + PLAYER_NAME_BYTES_MAX + NAME_LENGTH_MAX : 0U)) +
           board_buckets(source->board) * BUCKET_BYTES_MOST +
           (source->awards != NULL ? AWARDS_BYTES_MOST : 0);
}

static void put_name(struct writer *writer, const struct engine *engine, uint32_t slot)
{
    struct player_name name;
    (void)engine_name_at(engine, slot, &name);
    put_string(writer, name.text);
}

static bool lists_division(const struct board *board, const struct engine *engine, uint32_t count)
{
    for (uint32_t i = 0; engine != NULL && engine_has_divisions(engine) && i < count; i++) {
        if (engine_division_at(engine, board_top_slot(board, i)).text[0] != '\0')
            return true;
    }
    return false;
}

/* Writes the tie rule, the count of players and the entries. Omits names and divisions if `engine`
 * is NULL. */
static FLATTEN void put_entries(struct writer *writer, struct board *board,
                                const struct engine *engine, struct summary_section *section)
{
    struct board_entry entries[BOARD_TOP];
    section->entries = board_top(board, entries);
    section->divided = lists_division(board, engine, section->entries);
    put_u8(writer, (uint8_t)(section->ties | (section->divided ? SECTION_DIVIDED : 0)));
    put_varint(writer, section->players);
    put_varint(writer, section->entries);
    section->entries_at = writer->used;
    for (uint32_t i = 0; i < section->entries; i++) {
        put_varint(writer, (uint64_t)entries[i].score);
        put_u64(writer, entries[i].hlc);
        put_bytes(writer, entries[i].player.bytes, sizeof entries[i].player.bytes);
        if (engine != NULL)
            put_name(writer, engine, board_top_slot(board, i));
        if (section->divided)
            put_string(writer, engine_division_at(engine, board_top_slot(board, i)).text);
    }
}

static FLATTEN void put_buckets(struct writer *writer, const struct board *board,
                                struct summary_section *section)
{
    section->buckets = (uint32_t)board_buckets(board);
    put_varint(writer, section->buckets);
    section->buckets_at = writer->used;
    struct board_bucket some[256];
    const uint32_t capacity = sizeof some / sizeof some[0];
    int64_t last = -1;
    uint32_t count = capacity;
    for (uint32_t put = 0; count == capacity; put += count) {
        count = board_buckets_after(board, last, some, capacity);
        CHECK(count < capacity || put + count <= section->buckets);
        CHECK(count == capacity || put + count == section->buckets);
        for (uint32_t i = 0; i < count; i++) {
            put_varint(writer, (uint64_t)(some[i].score - last - 1));
            put_varint(writer, some[i].players);
            last = some[i].score;
        }
    }
}

static void put_awards(struct writer *writer, const uint32_t *awards,
                       struct summary_section *section)
{
    for (uint16_t number = 0; number < TREASURE_NUMBERS_MAX; number++)
        section->treasures += awards[number] > 0;
    put_varint(writer, section->treasures);
    section->treasures_at = writer->used;
    for (uint16_t number = 0; number < TREASURE_NUMBERS_MAX; number++) {
        if (awards[number] == 0)
            continue;
        put_u16(writer, number);
        put_varint(writer, awards[number]);
    }
}

/* The size is known only after encoding, and the worst case is several times larger. So encode into
 * scratch memory, then copy into a block of the exact size. */
struct summary_section *summary_section_build(const struct summary_source *source,
                                              const struct engine *names)
{
    CHECK(source->ties == TIES_FIRST || source->ties == TIES_SHARED);
    const size_t capacity = size_at_most(source, names != NULL);
    uint8_t *scratch = malloc(capacity);
    if (scratch == NULL)
        return NULL;
    struct summary_section outline = {
        .hunt = source->hunt,
        .ties = source->ties,
        .named = names != NULL,
        .players = (uint32_t)board_players(source->board),
    };
    struct writer writer;
    writer_init(&writer, scratch, capacity);
    put_u16(&writer, outline.hunt);
    put_entries(&writer, source->board, names, &outline);
    put_buckets(&writer, source->board, &outline);
    if (source->awards != NULL)
        put_awards(&writer, source->awards, &outline);
    CHECK(writer_ok(&writer));
    outline.size = writer.used;
    struct summary_section *section = section_new(&outline, scratch);
    free(scratch);
    return section;
}

/* --- Decoding --------------------------------------------------------------------------------- */

/* The top list of the hunt being decoded, for cross-checking the histogram. */
struct top {
    uint32_t count;
    int64_t scores[BOARD_TOP];
    const uint8_t *players[BOARD_TOP];
    uint16_t slots[4096]; /* hash table by player: index + 1; 0: free */
};

static_assert(4096 >= 2 * BOARD_TOP, "the map of players must stay half empty");

/* Returns false if the player is already listed. */
static bool top_enter(struct top *top, const struct board_entry *entry, const uint8_t *player)
{
    uint64_t slot = hash_player(&entry->player) % 4096;
    for (; top->slots[slot] != 0; slot = (slot + 1) % 4096) {
        if (memcmp(top->players[top->slots[slot] - 1], player, sizeof entry->player.bytes) == 0)
            return false;
    }
    top->scores[top->count] = entry->score;
    top->players[top->count] = player;
    top->slots[slot] = (uint16_t)++top->count;
    return true;
}

static FLATTEN void take_entry(struct reader *reader, struct board_entry *entry)
{
    const uint64_t score = take_varint(reader);
    if (score == 0 || score > (uint64_t)BOARD_SCORE_MAX)
        reader->failed = true;
    entry->score = reader->failed ? 0 : (int64_t)score;
    entry->hlc = take_u64(reader);
    const uint8_t *player = take_bytes(reader, sizeof entry->player.bytes);
    if (player != NULL)
        memcpy(entry->player.bytes, player, sizeof entry->player.bytes);
}

static bool take_name(struct reader *reader, const char **ret_name, uint8_t *ret_bytes)
{
    const uint8_t bytes = take_u8(reader);
    const uint8_t *name = take_bytes(reader, bytes);
    if (!reader_ok(reader) || bytes > PLAYER_NAME_BYTES_MAX || memchr(name, 0, bytes) != NULL)
        return false;
    *ret_name = (const char *)name;
    *ret_bytes = bytes;
    return true;
}

/* Sets *any if the entry has a division. */
static bool check_division(struct reader *reader, bool *any)
{
    const uint8_t bytes = take_u8(reader);
    const char *id = (const char *)take_bytes(reader, bytes);
    struct name division;
    *any |= bytes > 0;
    return reader_ok(reader) && (bytes == 0 || name_set(&division, id, bytes) == STATUS_OK);
}

static bool read_entries(struct reader *reader, struct summary_section *section, struct top *top)
{
    const uint64_t count = take_varint(reader);
    if (count > BOARD_TOP || count > section->players ||
        count > reader_left(reader) / ENTRY_BYTES_LEAST)
        return false;
    section->entries = (uint32_t)count;
    section->entries_at = reader->at;
    top->count = 0;
    memset(top->slots, 0, sizeof top->slots);
    struct board_entry last = {.score = INT64_MAX};
    bool any_division = false;
    while (top->count < count) {
        struct board_entry entry = {.score = 0};
        take_entry(reader, &entry);
        if (!reader_ok(reader) || board_entry_compare(&last, &entry) >= 0)
            return false;
        const uint8_t *player = reader->data + reader->at - sizeof entry.player.bytes;
        const char *name;
        uint8_t name_bytes;
        if (!top_enter(top, &entry, player) ||
            (section->named && !take_name(reader, &name, &name_bytes)) ||
            (section->divided && !check_division(reader, &any_division)))
            return false;
        last = entry;
    }
    return any_division == section->divided;
}

static FLATTEN bool take_bucket(struct reader *reader, int64_t *score, uint32_t *ret_players)
{
    const uint64_t gap = take_varint(reader);
    const uint64_t players = take_varint(reader);
    if (!reader_ok(reader) || players == 0 || players > UINT32_MAX ||
        gap > (uint64_t)BOARD_SCORE_MAX)
        return false;
    *score += (int64_t)gap + 1;
    *ret_players = (uint32_t)players;
    return *score <= BOARD_SCORE_MAX;
}

/* Checks that the listed positions above + 1 to above + players have this score. */
static bool top_agrees(const struct top *top, int64_t score, uint32_t above, uint32_t players)
{
    for (uint32_t i = above; i < top->count && i - above < players; i++) {
        if (top->scores[i] != score)
            return false;
    }
    return true;
}

/* As the scores rise, `above` falls from all players to 0, so the buckets cover each list position
 * once. A list that agrees with every bucket is therefore the top of the histogram. */
static bool read_buckets(struct reader *reader, struct summary_section *section,
                         const struct top *top)
{
    const uint64_t count = take_varint(reader);
    if (count > section->players || count > reader_left(reader) / BUCKET_BYTES_LEAST)
        return false;
    section->buckets = (uint32_t)count;
    section->buckets_at = reader->at;
    int64_t score = -1;
    uint32_t above = section->players, scored = section->players;
    for (uint64_t i = 0; i < count; i++) {
        uint32_t players = 0;
        if (!take_bucket(reader, &score, &players) || players > above)
            return false;
        above -= players;
        if (score == 0)
            scored -= players;
        else if (!top_agrees(top, score, above, players))
            return false;
    }
    return above == 0 && top->count == (scored < BOARD_TOP ? scored : BOARD_TOP);
}

static bool read_board(struct reader *reader, struct summary_section *section)
{
    section->hunt = take_u16(reader);
    const uint8_t flags = take_u8(reader);
    section->divided = section->named && (flags & SECTION_DIVIDED) != 0;
    const unsigned ties = flags - (section->divided ? SECTION_DIVIDED : 0U);
    const uint64_t players = take_varint(reader);
    if (!reader_ok(reader) || ties > TIES_SHARED || players > UINT32_MAX)
        return false;
    section->ties = (enum ties)ties;
    section->players = (uint32_t)players;
    struct top top;
    return read_entries(reader, section, &top) && read_buckets(reader, section, &top) &&
           reader_ok(reader);
}

static bool read_awards(struct reader *reader, struct summary_section *section)
{
    const uint64_t count = take_varint(reader);
    if (count > TREASURE_NUMBERS_MAX)
        return false;
    section->treasures = (uint32_t)count;
    section->treasures_at = reader->at;
    for (uint32_t i = 0, least = 0; i < count; i++) {
        const uint16_t number = take_u16(reader);
        const uint64_t awards = take_varint(reader);
        if (number < least || number >= TREASURE_NUMBERS_MAX || awards == 0 || awards > UINT32_MAX)
            return false;
        least = number + 1U;
    }
    return reader_ok(reader);
}

enum status summary_section_read(struct summary_section **ret_section, struct reader *reader,
                                 bool named, bool frozen)
{
    struct reader own; /* its offsets are the section's */
    reader_init(&own, reader->data + reader->at, reader_left(reader));
    struct summary_section outline = {.named = named};
    if (!read_board(&own, &outline) || (frozen && !read_awards(&own, &outline)))
        return STATUS_INVALID;
    outline.size = own.at;
    *ret_section = section_new(&outline, own.data);
    reader->at += own.at;
    return *ret_section != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

/* --- Iterating -------------------------------------------------------------------------------- */

void summary_add_awards(const struct summary_section *section,
                        uint32_t awards[TREASURE_NUMBERS_MAX])
{
    struct reader reader;
    reader_init(&reader, section->bytes, section->size);
    reader.at = section->treasures_at;
    for (uint32_t i = 0; i < section->treasures; i++) {
        const uint16_t number = take_u16(&reader);
        const uint64_t sum = awards[number] + take_varint(&reader);
        awards[number] = sum < UINT32_MAX ? (uint32_t)sum : UINT32_MAX;
    }
    CHECK(reader_ok(&reader));
}

void summary_buckets(struct summary_cursor *cursor, const struct summary_section *section)
{
    *cursor = (struct summary_cursor){.left = section->buckets, .score = -1};
    reader_init(&cursor->reader, section->bytes, section->size);
    cursor->reader.at = section->buckets_at;
}

bool summary_next_bucket(struct summary_cursor *cursor, struct board_bucket *ret_bucket)
{
    if (cursor->left == 0)
        return false;
    cursor->left--;
    uint32_t players = 0;
    const bool valid = take_bucket(&cursor->reader, &cursor->score, &players);
    CHECK(valid); /* validated when the summary was created */
    *ret_bucket = (struct board_bucket){.score = cursor->score, .players = players};
    return true;
}

void summary_entries(struct summary_cursor *cursor, const struct summary_section *section,
                     uint32_t range)
{
    *cursor = (struct summary_cursor){.range = range,
                                      .left = section->entries,
                                      .named = section->named,
                                      .divided = section->divided};
    reader_init(&cursor->reader, section->bytes, section->size);
    cursor->reader.at = section->entries_at;
}

bool summary_next_entry(struct summary_cursor *cursor, struct board_entry *ret_entry)
{
    if (cursor->left == 0)
        return false;
    cursor->left--;
    ret_entry->range = cursor->range;
    take_entry(&cursor->reader, ret_entry);
    if (cursor->named) {
        const bool valid = take_name(&cursor->reader, &cursor->name, &cursor->name_bytes);
        CHECK(valid);
    }
    if (cursor->divided) {
        const bool valid = take_name(&cursor->reader, &cursor->division, &cursor->division_bytes);
        CHECK(valid);
    }
    CHECK(reader_ok(&cursor->reader));
    return true;
}
