#include "cluster/epochs/summary.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/hunt/engine.h"

/* Bounds on encoded sizes, used to size the buffer before encoding. */
#define VARINT32_BYTES_MAX 5
#define HUNT_BYTES_MAX     (2 + 1 + 3 * VARINT32_BYTES_MAX)
#define ENTRY_BYTES_LEAST  (1 + 8 + 16)
#define ENTRY_BYTES_MOST   (VARINT32_BYTES_MAX + 8 + 16)
#define BUCKET_BYTES_LEAST 2
#define BUCKET_BYTES_MOST  (2 * VARINT32_BYTES_MAX)
#define FREEZE_BYTES       (2 + 4 + 8)
#define AWARDS_BYTES_MOST  (VARINT32_BYTES_MAX + TREASURE_NUMBERS_MAX * (2 + VARINT32_BYTES_MAX))

_Static_assert(BOARD_SCORE_MAX <= UINT32_MAX, "a score must fit a varint of five bytes");

/* A missing ledger and an empty one with nothing settled are both encoded as zero bytes. */
static size_t size_of_ledger(const struct ledger *ledger)
{
    const bool silent = ledger == NULL || (ledger_empty(ledger) && !ledger->settled_any);
    return silent ? 0 : ledger_bytes(ledger);
}

static uint32_t count_named(const struct summary_input *input)
{
    return input->engine != NULL ? engine_named(input->engine) : 0;
}

static size_t hunt_size_at_most(const struct board *board, uint64_t named)
{
    const uint64_t players = board_players(board);
    const uint64_t entries = players < BOARD_TOP ? players : BOARD_TOP;
    const uint64_t names = entries < named ? entries : named;
    return HUNT_BYTES_MAX + entries * ENTRY_BYTES_MOST + board_buckets(board) * BUCKET_BYTES_MOST +
           (named > 0 ? entries + names * PLAYER_NAME_BYTES_MAX : 0);
}

static size_t size_at_most(const struct summary_input *input)
{
    size_t size = SUMMARY_HEADER_BYTES + size_of_ledger(input->ledger) + 1;
    const uint64_t named = count_named(input);
    for (uint32_t i = 0; i < input->count; i++)
        size += hunt_size_at_most(input->sources[i].board, named);
    for (uint32_t i = 0; i < input->freeze_count; i++) {
        const struct board *board = input->freezes[i].source.board;
        size += FREEZE_BYTES;
        if (board != NULL)
            size += hunt_size_at_most(board, named) + AWARDS_BYTES_MOST;
    }
    return size;
}

static void put_header(struct writer *writer, const struct summary_input *input)
{
    put_u16(writer, count_named(input) > 0 ? SUMMARY_NAMED : SUMMARY_VERSION);
    put_u16(writer, (uint16_t)input->count);
    put_u32(writer, input->range);
    put_u64(writer, input->from);
    put_u64(writer, input->through);
    put_u64(writer, input->last_hlc);
    const size_t ledger_size = size_of_ledger(input->ledger);
    CHECK(ledger_size <= UINT32_MAX);
    put_u32(writer, (uint32_t)ledger_size);
    if (ledger_size > 0)
        ledger_encode(input->ledger, writer);
}

static void put_name(struct writer *writer, const struct engine *engine, uint32_t slot)
{
    struct player_name name;
    (void)engine_name_at(engine, slot, &name);
    put_string(writer, name.text);
}

/* Omits names if `engine` is NULL. */
static void put_entries(struct writer *writer, struct board *board, const struct engine *engine,
                        struct summary_hunt *hunt)
{
    struct board_entry entries[BOARD_TOP];
    hunt->entries = board_top(board, entries);
    put_varint(writer, hunt->entries);
    hunt->entries_at = writer->used;
    for (uint32_t i = 0; i < hunt->entries; i++) {
        put_varint(writer, (uint64_t)entries[i].score);
        put_u64(writer, entries[i].hlc);
        put_bytes(writer, entries[i].player.bytes, sizeof entries[i].player.bytes);
        if (engine != NULL)
            put_name(writer, engine, board_top_slot(board, i));
    }
}

static void put_buckets(struct writer *writer, const struct board *board, struct summary_hunt *hunt)
{
    hunt->buckets = (uint32_t)board_buckets(board);
    put_varint(writer, hunt->buckets);
    hunt->buckets_at = writer->used;
    struct board_bucket some[256];
    const uint32_t capacity = sizeof some / sizeof some[0];
    int64_t last = -1;
    uint32_t count = capacity;
    for (uint32_t put = 0; count == capacity; put += count) {
        count = board_buckets_after(board, last, some, capacity);
        CHECK(count < capacity || put + count <= hunt->buckets);
        CHECK(count == capacity || put + count == hunt->buckets);
        for (uint32_t i = 0; i < count; i++) {
            put_varint(writer, (uint64_t)(some[i].score - last - 1));
            put_varint(writer, some[i].players);
            last = some[i].score;
        }
    }
}

static void put_hunt(struct writer *writer, const struct summary_source *source,
                     const struct engine *engine, struct summary_hunt *hunt)
{
    CHECK(source->ties == TIES_FIRST || source->ties == TIES_SHARED);
    *hunt = (struct summary_hunt){
        .hunt = source->hunt,
        .ties = source->ties,
        .players = (uint32_t)board_players(source->board),
    };
    put_u16(writer, hunt->hunt);
    put_u8(writer, (uint8_t)hunt->ties);
    put_varint(writer, hunt->players);
    put_entries(writer, source->board, engine, hunt);
    put_buckets(writer, source->board, hunt);
}

static void put_awards(struct writer *writer, const uint32_t *awards, struct summary_freeze *freeze)
{
    for (uint16_t number = 0; number < TREASURE_NUMBERS_MAX; number++)
        freeze->treasures += awards[number] > 0;
    put_varint(writer, freeze->treasures);
    freeze->treasures_at = writer->used;
    for (uint16_t number = 0; number < TREASURE_NUMBERS_MAX; number++) {
        if (awards[number] == 0)
            continue;
        put_u16(writer, number);
        put_varint(writer, awards[number]);
    }
}

static void put_freezes(struct writer *writer, const struct summary_input *input,
                        const struct engine *engine, struct summary *summary)
{
    summary->freeze_count = input->freeze_count;
    if (input->freeze_count > 0)
        put_u8(writer, (uint8_t)input->freeze_count);
    for (uint32_t i = 0; i < input->freeze_count; i++) {
        const struct summary_freeze_source *given = &input->freezes[i];
        struct summary_freeze *freeze = &summary->freezes[i];
        *freeze = (struct summary_freeze){.hunt = given->source.hunt,
                                          .version = given->version,
                                          .last = given->last,
                                          .has_board = given->last <= input->through};
        CHECK(i == 0 || freeze->hunt > freeze[-1].hunt);
        CHECK(freeze->has_board == (given->source.board != NULL));
        put_u16(writer, freeze->hunt);
        put_u32(writer, freeze->version);
        put_u64(writer, freeze->last);
        if (!freeze->has_board)
            continue;
        put_hunt(writer, &given->source, engine, &freeze->board);
        put_awards(writer, given->awards, freeze);
    }
}

/* The top list of the hunt being decoded, for cross-checking the histogram. */
struct top {
    uint32_t count;
    int64_t scores[BOARD_TOP];
    const uint8_t *players[BOARD_TOP];
    uint16_t places[4096]; /* hash table by player: index + 1; 0: free */
};

_Static_assert(4096 >= 2 * BOARD_TOP, "the map of players must stay half empty");

/* Returns false if the player is already listed. */
static bool top_enter(struct top *top, const struct board_entry *entry, const uint8_t *player)
{
    uint64_t place = hash_player(&entry->player) % 4096;
    for (; top->places[place] != 0; place = (place + 1) % 4096) {
        if (memcmp(top->players[top->places[place] - 1], player, sizeof entry->player.bytes) == 0)
            return false;
    }
    top->scores[top->count] = entry->score;
    top->players[top->count] = player;
    top->places[place] = (uint16_t)++top->count;
    return true;
}

static void take_entry(struct reader *reader, struct board_entry *entry)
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

static bool read_entries(struct reader *reader, struct summary_hunt *hunt, bool named,
                         struct top *top)
{
    const uint64_t count = take_varint(reader);
    if (count > BOARD_TOP || count > hunt->players ||
        count > reader_left(reader) / ENTRY_BYTES_LEAST)
        return false;
    hunt->entries = (uint32_t)count;
    hunt->entries_at = reader->at;
    top->count = 0;
    memset(top->places, 0, sizeof top->places);
    struct board_entry last = {.score = INT64_MAX};
    while (top->count < count) {
        struct board_entry entry = {.score = 0};
        take_entry(reader, &entry);
        if (!reader_ok(reader) || board_entry_compare(&last, &entry) >= 0)
            return false;
        const uint8_t *player = reader->data + reader->at - sizeof entry.player.bytes;
        const char *name;
        uint8_t name_bytes;
        if (!top_enter(top, &entry, player) || (named && !take_name(reader, &name, &name_bytes)))
            return false;
        last = entry;
    }
    return true;
}

static bool take_bucket(struct reader *reader, int64_t *score, uint32_t *ret_players)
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
static bool read_buckets(struct reader *reader, struct summary_hunt *hunt, const struct top *top)
{
    const uint64_t count = take_varint(reader);
    if (count > hunt->players || count > reader_left(reader) / BUCKET_BYTES_LEAST)
        return false;
    hunt->buckets = (uint32_t)count;
    hunt->buckets_at = reader->at;
    int64_t score = -1;
    uint32_t above = hunt->players, scored = hunt->players;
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

static bool read_hunt(struct reader *reader, struct summary_hunt *hunt, bool named, struct top *top)
{
    hunt->hunt = take_u16(reader);
    const uint8_t ties = take_u8(reader);
    const uint64_t players = take_varint(reader);
    if (!reader_ok(reader) || ties > TIES_SHARED || players > UINT32_MAX)
        return false;
    hunt->ties = (enum ties)ties;
    hunt->players = (uint32_t)players;
    return read_entries(reader, hunt, named, top) && read_buckets(reader, hunt, top);
}

static bool read_awards(struct reader *reader, struct summary_freeze *freeze)
{
    const uint64_t count = take_varint(reader);
    if (count > TREASURE_NUMBERS_MAX)
        return false;
    freeze->treasures = (uint32_t)count;
    freeze->treasures_at = reader->at;
    for (uint32_t i = 0, least = 0; i < count; i++) {
        const uint16_t number = take_u16(reader);
        const uint64_t awards = take_varint(reader);
        if (number < least || number >= TREASURE_NUMBERS_MAX || awards == 0 || awards > UINT32_MAX)
            return false;
        least = number + 1U;
    }
    return reader_ok(reader);
}

static bool read_freezes(struct reader *reader, struct summary *summary, struct top *top)
{
    summary->freeze_count = take_u8(reader);
    if (summary->freeze_count == 0 || summary->freeze_count > HUNTS_MAX)
        return false;
    for (uint32_t i = 0; i < summary->freeze_count; i++) {
        struct summary_freeze *freeze = &summary->freezes[i];
        *freeze = (struct summary_freeze){.hunt = take_u16(reader)};
        freeze->version = take_u32(reader);
        freeze->last = take_u64(reader);
        freeze->has_board = freeze->last <= summary->through;
        if (!reader_ok(reader) || freeze->hunt >= HUNTS_MAX ||
            (i > 0 && freeze->hunt <= freeze[-1].hunt) || freeze->last > (uint64_t)MOMENT_MS_MAX)
            return false;
        if (freeze->has_board &&
            (!read_hunt(reader, &freeze->board, summary->named, top) ||
             freeze->board.hunt != freeze->hunt || !read_awards(reader, freeze)))
            return false;
    }
    return true;
}

static bool read_header(struct reader *reader, struct summary *summary)
{
    const uint16_t version = take_u16(reader);
    summary->hunt_count = take_u16(reader);
    summary->range = take_u32(reader);
    summary->from = take_u64(reader);
    summary->through = take_u64(reader);
    summary->last_hlc = take_u64(reader);
    summary->ledger_bytes = take_u32(reader);
    summary->named = version == SUMMARY_NAMED;
    return reader_ok(reader) && (version == SUMMARY_VERSION || version == SUMMARY_NAMED) &&
           summary->hunt_count <= HUNTS_MAX && summary->range < RANGES_MAX &&
           summary->from <= summary->through && summary->through < UINT64_MAX;
}

static bool read_ledger(struct reader *reader, struct summary *summary)
{
    struct ledger_outline outline = {.hunts = 0};
    const uint8_t *bytes = take_bytes(reader, summary->ledger_bytes);
    if (bytes == NULL)
        return false;
    if (summary->ledger_bytes > 0) {
        if (ledger_check(&outline, bytes, summary->ledger_bytes) != STATUS_OK)
            return false;
        if (outline.hunts == 0 && !outline.settled_any)
            return false;
        /* An epoch is settled only after it is closed, and this summary closes the run's epochs. */
        if (outline.settled_any && outline.settled_through >= summary->from)
            return false;
    }
    summary->settled_any = outline.settled_any;
    summary->settled_through = outline.settled_through;
    summary->settled_digest = outline.settled_digest;
    summary->ledger_hunts = outline.hunts;
    summary->ledger_memory = ledger_memory(&outline);
    return true;
}

static bool read_summary(struct summary *summary, const void *data, size_t size)
{
    struct reader reader;
    reader_init(&reader, data, size);
    if (!read_header(&reader, summary) || !read_ledger(&reader, summary))
        return false;
    struct top top;
    for (uint32_t i = 0; i < summary->hunt_count; i++) {
        struct summary_hunt *hunt = &summary->hunts[i];
        if (!read_hunt(&reader, hunt, summary->named, &top) ||
            (i > 0 && hunt->hunt <= hunt[-1].hunt))
            return false;
    }
    summary->hunts_end = reader.at;
    return reader_done(&reader) || (read_freezes(&reader, summary, &top) && reader_done(&reader));
}

/* Returns a zeroed summary with space for its freezes in the same block, or NULL. */
static struct summary *summary_new(uint32_t freezes)
{
    struct summary *summary = calloc(1, sizeof *summary + freezes * sizeof *summary->freezes);
    if (summary != NULL)
        summary->freezes = (struct summary_freeze *)(summary + 1);
    return summary;
}

enum status summary_decode(struct summary **ret_summary, const void *data, size_t size)
{
    struct summary_freeze freezes[HUNTS_MAX];
    struct summary read = {.size = size, .freezes = freezes};
    if (!read_summary(&read, data, size))
        return STATUS_INVALID;
    struct summary *summary = summary_new(read.freeze_count);
    uint8_t *bytes = malloc(size);
    if (summary == NULL || bytes == NULL) {
        free(summary);
        free(bytes);
        return STATUS_NO_MEMORY;
    }
    memcpy(bytes, data, size);
    read.freezes = memcpy(summary->freezes, freezes, read.freeze_count * sizeof *freezes);
    *summary = read;
    summary->bytes = bytes;
    summary->digest = hash_bytes(bytes, size);
    atomic_init(&summary->references, 1);
    *ret_summary = summary;
    return STATUS_OK;
}

/* Reads back the header and ledger. The hunts' offsets were recorded during encoding. */
static void fill_summary(struct summary *summary, const struct writer *writer)
{
    struct reader reader;
    reader_init(&reader, writer->data, writer->used);
    const bool header = read_header(&reader, summary);
    CHECK(header);
    const bool ledger = read_ledger(&reader, summary);
    CHECK(ledger);
    summary->size = writer->used;
    summary->digest = hash_bytes(writer->data, writer->used);
    atomic_init(&summary->references, 1);
}

static void write_all(struct writer *writer, const struct summary_input *input,
                      struct summary *summary)
{
    const struct engine *engine = count_named(input) > 0 ? input->engine : NULL;
    put_header(writer, input);
    for (uint32_t i = 0; i < input->count; i++) {
        CHECK(i == 0 || input->sources[i].hunt > input->sources[i - 1].hunt);
        put_hunt(writer, &input->sources[i], engine, &summary->hunts[i]);
    }
    summary->hunts_end = writer->used;
    put_freezes(writer, input, engine, summary);
    CHECK(writer_ok(writer));
    fill_summary(summary, writer);
}

/* The size is known only after encoding, and the worst case is several times larger. So encode into
 * cache-warm scratch memory, then copy into an exact-size block, for which the allocator can reuse
 * an older summary's. */
struct summary *summary_build(const struct summary_input *input)
{
    CHECK(input->range < RANGES_MAX);
    CHECK(input->from <= input->through);
    CHECK(input->count <= HUNTS_MAX);
    CHECK(input->freeze_count <= HUNTS_MAX);
    const size_t capacity = size_at_most(input);
    struct summary *summary = summary_new(input->freeze_count);
    uint8_t *data =
        input->scratch != NULL ? arena_take(input->scratch, capacity) : malloc(capacity);
    if (summary != NULL && data != NULL) {
        struct writer writer;
        writer_init(&writer, data, capacity);
        write_all(&writer, input, summary);
        summary->bytes = malloc(summary->size);
        if (summary->bytes != NULL)
            memcpy(summary->bytes, data, summary->size);
    }
    if (input->scratch == NULL)
        free(data);
    if (summary == NULL || summary->bytes == NULL) {
        free(summary);
        return NULL;
    }
    return summary;
}

struct summary *summary_hold(struct summary *summary)
{
    const unsigned before =
        atomic_fetch_add_explicit(&summary->references, 1, memory_order_relaxed);
    CHECK(before > 0);
    return summary;
}

void summary_release(struct summary *summary)
{
    if (summary == NULL)
        return;
    const unsigned before =
        atomic_fetch_sub_explicit(&summary->references, 1, memory_order_acq_rel);
    CHECK(before > 0);
    if (before > 1)
        return;
    free(summary->bytes);
    free(summary);
}

enum status summary_ledger(const struct summary *summary, struct ledger **ret_ledger)
{
    if (summary->ledger_bytes > 0) {
        const enum status status =
            ledger_decode(ret_ledger, summary->bytes + SUMMARY_HEADER_BYTES, summary->ledger_bytes);
        CHECK(status == STATUS_OK || status == STATUS_NO_MEMORY);
        return status;
    }
    struct ledger *ledger = calloc(1, sizeof *ledger);
    if (ledger == NULL)
        return STATUS_NO_MEMORY;
    *ret_ledger = ledger;
    return STATUS_OK;
}

const struct summary_hunt *summary_hunt(const struct summary *summary, uint16_t hunt)
{
    for (uint32_t i = 0; i < summary->hunt_count; i++) {
        if (summary->hunts[i].hunt == hunt)
            return &summary->hunts[i];
    }
    return NULL;
}

const struct summary_freeze *summary_freeze(const struct summary *summary, uint16_t hunt)
{
    for (uint32_t i = 0; i < summary->freeze_count; i++) {
        if (summary->freezes[i].hunt == hunt)
            return &summary->freezes[i];
    }
    return NULL;
}

void summary_add_awards(const struct summary *summary, const struct summary_freeze *freeze,
                        uint32_t awards[TREASURE_NUMBERS_MAX])
{
    struct reader reader;
    reader_init(&reader, summary->bytes, summary->size);
    reader.at = freeze->treasures_at;
    for (uint32_t i = 0; i < freeze->treasures; i++) {
        const uint16_t number = take_u16(&reader);
        const uint64_t sum = awards[number] + take_varint(&reader);
        awards[number] = sum < UINT32_MAX ? (uint32_t)sum : UINT32_MAX;
    }
    CHECK(reader_ok(&reader));
}

static void cursor_init(struct summary_cursor *cursor, const struct summary *summary, size_t at)
{
    *cursor =
        (struct summary_cursor){.range = summary->range, .score = -1, .named = summary->named};
    reader_init(&cursor->reader, summary->bytes, summary->size);
    cursor->reader.at = at;
}

void summary_buckets(struct summary_cursor *cursor, const struct summary *summary,
                     const struct summary_hunt *hunt)
{
    cursor_init(cursor, summary, hunt->buckets_at);
    cursor->left = hunt->buckets;
}

bool summary_next_bucket(struct summary_cursor *cursor, struct board_bucket *ret_bucket)
{
    if (cursor->left == 0)
        return false;
    cursor->left--;
    uint32_t players = 0;
    const bool taken = take_bucket(&cursor->reader, &cursor->score, &players);
    CHECK(taken); /* validated when the summary was created */
    *ret_bucket = (struct board_bucket){.score = cursor->score, .players = players};
    return true;
}

void summary_entries(struct summary_cursor *cursor, const struct summary *summary,
                     const struct summary_hunt *hunt)
{
    cursor_init(cursor, summary, hunt->entries_at);
    cursor->left = hunt->entries;
}

bool summary_next_entry(struct summary_cursor *cursor, struct board_entry *ret_entry)
{
    if (cursor->left == 0)
        return false;
    cursor->left--;
    ret_entry->range = cursor->range;
    take_entry(&cursor->reader, ret_entry);
    if (cursor->named) {
        const bool taken = take_name(&cursor->reader, &cursor->name, &cursor->name_bytes);
        CHECK(taken);
    }
    CHECK(reader_ok(&cursor->reader));
    return true;
}
