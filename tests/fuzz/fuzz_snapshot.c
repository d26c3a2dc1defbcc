/* Fuzzes snapshot restore. The input mutates the items of a small range's snapshot, bypassing the
 * digests. An accepted state must survive a round trip and keep applying records. The rest of the
 * input is read as raw chunks. An input of odd length gets a range of level 13, with photos, and
 * one whose length is twice an odd number a range of level 14, with a timer, divisions, a gift and
 * a sold-out claim. */
#include "cluster/epochs/settle.h"
#include "cluster/hunt/engine_audit.h"
#include "cluster/hunt/engine_photos.h"
#include "cluster/hunt/engine_scan.h"
#include "cluster/ranges/range_snapshot.h"
#include "cluster/ranges/range_state.h"
#include "cluster/snapshot/snapshot_head.h"
#include "cluster/snapshot/snapshot_info.h"
#include "tests/fuzz/fuzz_range.h"
#include "tests/lib/engine_checks.h"

#define ITEMS_MAX   64
#define CHANGES_MAX 16

struct items {
    struct snapshot_item list[ITEMS_MAX];
    uint8_t *bytes[ITEMS_MAX];
    uint32_t count;
};

static void items_clear(struct items *items)
{
    for (uint32_t i = 0; i < items->count; i++)
        free(items->bytes[i]);
}

static void apply(struct range_state *state, uint64_t index, struct record *record)
{
    struct arena arena;
    arena_init(&arena);
    record->stamp = hlc_add(range_state_last_hlc(state), 1);
    const size_t bytes = record_bytes(record);
    uint8_t *data = arena_alloc(&arena, bytes);
    CHECK(record_encode(record, data, bytes) == STATUS_OK);
    const struct log_entry entry = {
        .term = 1, .type = ENTRY_COMMAND, .data = data, .bytes = (uint32_t)bytes};
    struct range_applied applied;
    CHECK(range_state_apply(state, index, &entry, &arena, &applied) == STATUS_OK);
    for (uint32_t i = 0; i < applied.summary_count; i++)
        summary_release(applied.summaries[i]);
    arena_fini(&arena);
}

static void learn(struct range_state *state, uint64_t index, uint16_t hunt, uint32_t level)
{
    struct fuzz_input treasures = {(const uint8_t[]){level == LEVEL_TIMERS ? 4 : level != 0}, 1};
    struct definition *definition = fuzz_definition(&treasures);
    if (level == LEVEL_PHOTOS)
        fuzz_add_photos(definition, 0);
    if (level == LEVEL_TIMERS)
        fuzz_add_timer(definition, 0x3f);
    const size_t bytes = definition_bytes(definition);
    uint8_t *body = malloc(bytes);
    CHECK(body != NULL);
    struct writer writer;
    writer_init(&writer, body, bytes);
    definition_encode(definition, &writer);
    struct record record = {.kind = RECORD_LEARN,
                            .level = level,
                            .hunt = hunt,
                            .version = 1,
                            .body = body,
                            .body_bytes = bytes};
    apply(state, index, &record);
    free(body);
    definition_free(definition);
}

static void act(struct range_state *state, uint64_t index, uint8_t salt)
{
    uint8_t body[16 * ACTION_BYTES_MAX], script[3 * 16];
    for (uint32_t i = 0; i < sizeof script; i++)
        script[i] = (uint8_t)(i * 37 + salt * 11);
    struct fuzz_input input = {script, sizeof script};
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    for (uint32_t i = 0; i < 16; i++) {
        const struct action action = fuzz_action(&input, range_state_last_hlc(state));
        action_encode(&action, &writer);
    }
    struct record record = {
        .kind = RECORD_ACTIONS, .count = 16, .body = body, .body_bytes = writer.used};
    apply(state, index, &record);
}

static void close_one(struct range_state *state, uint64_t index)
{
    struct record record = {.kind = RECORD_CLOSE, .epoch = range_state_open_epoch(state)};
    apply(state, index, &record);
}

/* Leaves a photo that is rejected, one that is erased and one that is kept. */
static void send_photos(struct range_state *state, uint64_t index)
{
    uint8_t body[3 * ACTION_BYTES_MAX + CORRECTION_BODY_BYTES_MAX];
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    for (uint8_t who = 0; who < 3; who++) {
        struct fuzz_input input = {(const uint8_t[]){0, who, 0, 1, 51}, 5};
        const struct action action = fuzz_photo_action(&input, range_state_last_hlc(state));
        action_encode(&action, &writer);
    }
    struct record record = {.kind = RECORD_ACTIONS,
                            .level = LEVEL_PHOTOS,
                            .count = 3,
                            .body = body,
                            .body_bytes = writer.used};
    apply(state, index, &record);
    correction_write(
        &(struct correction){.kind = CORRECTION_VOID, .player = fuzz_player(0), .seq = 1}, body,
        &record);
    record.level = LEVEL_PHOTOS;
    apply(state, index + 1, &record);
    const struct player_id other = fuzz_player(15);
    record = (struct record){.kind = RECORD_ERASE,
                             .level = LEVEL_PHOTOS,
                             .player = fuzz_player(1),
                             .body = other.bytes,
                             .body_bytes = sizeof other.bytes};
    apply(state, index + 2, &record);
    const struct photo_usage usage = engine_photo_usage(range_state_engine(state), 0);
    CHECK(usage.count == 1 && usage.removed == 2);
}

/* Leaves a finish that a repair has replaced, a start alone, and a division. */
static void run_timers(struct range_state *state, uint64_t index)
{
    static const uint8_t claims[] = {0, 0, 0, 3, 0, 0, 1, 0, 0, 0, 2, 1, 0, 1, 0, 3};
    uint8_t body[4 * ACTION_BYTES_MAX + CORRECTION_BODY_BYTES_MAX];
    struct fuzz_input input = {claims, sizeof claims};
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    while (input.left > 0) {
        const struct action action = fuzz_action(&input, range_state_last_hlc(state));
        action_encode(&action, &writer);
    }
    struct record record = {
        .kind = RECORD_ACTIONS, .count = 4, .body = body, .body_bytes = writer.used};
    apply(state, index, &record);
    const struct correction repair = fuzz_repair(0, 1, 0);
    correction_write(&repair, body, &record);
    record.level = LEVEL_TIMERS;
    apply(state, index + 1, &record);
    record = (struct record){.kind = RECORD_DIVISION,
                             .level = LEVEL_DIVISIONS,
                             .player = repair.player,
                             .body = (const uint8_t *)"sales",
                             .body_bytes = 5};
    apply(state, index + 2, &record);
    struct board_entry entry;
    CHECK(engine_board_entry(range_state_engine(state), 0, &repair.player, &entry) &&
          board_stamp_seconds(entry.hlc) > 1 && engine_has_divisions(range_state_engine(state)));
}

/* Reads a list of t0 or t2. Returns the number of its gifts or sold-out claims. */
static uint32_t read_finders(struct range_state *state, bool sold_out)
{
    const struct engine *engine = range_state_engine(state);
    struct engine_scan_entry entries[32];
    struct engine_scan scan = {
        .before = UINT64_MAX, .looks = UINT32_MAX, .capacity = 32, .entries = entries};
    uint32_t count = 0;
    (sold_out ? engine_scan_sold_out : engine_scan_claims)(engine, 0, sold_out ? 0 : 2, &scan);
    for (uint32_t i = 0; i < scan.count; i++) {
        struct engine_finder finder;
        (sold_out ? engine_read_sold_out : engine_read_finder)(engine, entries[i].at, &finder);
        count += sold_out || finder.how == HOW_GRANTED;
    }
    return count;
}

/* After run_timers(): player 0 wins t0. Player 1 finds that sold out, and is given t2. */
static void give_prizes(struct range_state *state, uint64_t index)
{
    uint8_t body[ACTION_BYTES_MAX + CORRECTION_BODY_BYTES_MAX];
    const struct settle_part part = {
        .from = range_state_settle_next(state),
        .through = range_state_open_epoch(state),
        .part = 1,
        .parts = 1,
        .awarded_count = 1,
        .awarded = &(struct engine_awarded){.awarded = 1},
        .winner_count = 1,
        .winners = &(struct engine_winner){.rank = 1, .player = fuzz_player(0), .seq = 2}};
    close_one(state, index);
    struct writer writer;
    writer_init(&writer, body, sizeof body);
    settle_put_part(&part, &writer);
    struct record record = {.kind = RECORD_SETTLE, .body = body, .body_bytes = writer.used};
    apply(state, index + 1, &record);
    struct fuzz_input input = {(const uint8_t[]){0, 1, 1, 0}, 4};
    const struct action claim = fuzz_action(&input, range_state_last_hlc(state));
    writer_init(&writer, body, sizeof body);
    action_encode(&claim, &writer);
    record = (struct record){
        .kind = RECORD_ACTIONS, .count = 1, .body = body, .body_bytes = writer.used};
    apply(state, index + 2, &record);
    correction_write(
        &(struct correction){
            .kind = CORRECTION_GRANT, .player = claim.player, .key = {"t2"}, .award = true},
        body, &record);
    record.level = LEVEL_GIFTS;
    apply(state, index + 3, &record);
    CHECK(read_finders(state, true) == 1 && read_finders(state, false) == 1);
}

/* Hunt 0 has been played; hunt 1 is only learned. */
static struct range_state *played(const struct settings *settings, uint32_t level)
{
    struct range_state *state = range_state_new(settings, 0, 1);
    CHECK(state != NULL);
    learn(state, 1, 0, level);
    struct record resolve = {
        .kind = RECORD_RESOLVE, .version = 1, .epoch = range_state_promise(state) + 1};
    apply(state, 2, &resolve);
    close_one(state, 3);
    close_one(state, 4);
    if (level != 0)
        (level == LEVEL_PHOTOS ? send_photos : run_timers)(state, 5);
    if (level == LEVEL_GIFTS)
        give_prizes(state, 8);
    for (uint8_t i = 0; i < 6; i++)
        act(state, 12U + i, i);
    learn(state, 20, 1, level);
    return state;
}

static void write_items(struct range_state *state, const struct settings *settings,
                        struct items *items)
{
    static uint8_t chunk[SNAPSHOT_CHUNK_BYTES_MAX];
    const struct group_base base = {
        .index = 30,
        .term = 1,
        .replicas_index = 1,
        .replicas = {.count = 1, .list = {{.number = 1, .node = 1, .role = REPLICA_VOTER}}},
    };
    struct snapshot_writer *writer;
    CHECK(range_snapshot_begin(state, settings, &base, &writer) == STATUS_OK);
    struct snapshot_reader reader;
    snapshot_reader_init(&reader);
    uint32_t bytes;
    while ((bytes = snapshot_next(writer, chunk)) > 0) {
        struct snapshot_item item;
        CHECK(snapshot_read_chunk(&reader, chunk, bytes, &item) == STATUS_OK);
        if (!item.whole)
            continue;
        CHECK(items->count < ITEMS_MAX);
        items->bytes[items->count] = malloc(item.size);
        CHECK(items->bytes[items->count] != NULL);
        memcpy(items->bytes[items->count], item.data, item.size);
        items->list[items->count] = item;
        items->list[items->count].data = items->bytes[items->count];
        items->count++;
    }
    CHECK(reader.ended);
    snapshot_reader_fini(&reader);
    range_snapshot_end(state, writer);
}

/* Returns NULL if the items are rejected. Checks that the head describes the restored state. */
static struct range_state *read_items(const struct items *items, struct settings *ret_settings)
{
    struct snapshot_info info;
    const bool has_info = snapshot_info_read(&info, &items->list[0]);
    struct range_restore *restore = range_restore_new(0, 2);
    CHECK(restore != NULL);
    enum status status = STATUS_OK;
    for (uint32_t i = 0; i < items->count && status == STATUS_OK; i++)
        status = range_restore_item(restore, &items->list[i]);
    struct group_base base;
    struct range_state *state =
        status == STATUS_OK ? range_restore_finish(restore, ret_settings, &base) : NULL;
    range_restore_free(restore);
    if (state != NULL) {
        CHECK(has_info);
        CHECK(info.digest == range_state_digest(state));
        CHECK(info.last_hlc == range_state_last_hlc(state));
        CHECK(info.open_epoch == range_state_open_epoch(state));
    }
    return state;
}

static void change_items(struct items *items, struct fuzz_input *input)
{
    CHECK(items->count > 0);
    for (uint32_t i = 0; i < CHANGES_MAX && input->left >= 4; i++) {
        const uint32_t which = fuzz_u8(input) % items->count;
        const size_t at = fuzz_u16(input);
        const uint8_t value = fuzz_u8(input);
        struct snapshot_item *item = &items->list[which];
        if (at < item->size)
            items->bytes[which][at] = value;
        else if (value < item->size)
            item->size -= value;
    }
}

static void repair_and_read(struct range_state *state, uint64_t index)
{
    static struct player_page page;
    static struct engine_audit audit[ENGINE_AUDIT_MAX];
    uint8_t body[CORRECTION_BODY_BYTES_MAX];
    struct record record;
    const struct correction repair = fuzz_repair(0, 2, 0);
    correction_write(&repair, body, &record);
    record.level = LEVEL_TIMERS;
    apply(state, index, &record);
    for (uint8_t who = 0; who < 2; who++) {
        const struct player_id player = fuzz_player(who);
        const struct moment moment = {.hlc = range_state_last_hlc(state)};
        engine_player(range_state_engine(state), 0, &player, &moment, &page);
        (void)engine_audit(range_state_engine(state), 0, &player, audit, &(uint32_t){0});
        (void)engine_notices(range_state_engine(state), 0, &player, audit);
    }
    CHECK(read_finders(state, true) <= SOLD_OUT_KEPT_MAX);
    (void)read_finders(state, false);
}

/* An accepted state must be fully usable. */
static void use(struct range_state *state, const struct settings *settings)
{
    const uint64_t digest = engine_digest(range_state_engine(state));
    struct items items = {0};
    write_items(state, settings, &items);
    struct settings same;
    struct range_state *again = read_items(&items, &same);
    CHECK(again != NULL);
    CHECK(engine_digest(range_state_engine(again)) == digest);
    CHECK(range_state_digest(again) == range_state_digest(state));
    range_state_free(again);
    items_clear(&items);
    act(state, 31, 7);
    if (range_state_level(state) >= LEVEL_TIMERS)
        repair_and_read(state, 32);
    close_one(state, 33);
}

static void read_chunks(struct fuzz_input *input)
{
    struct snapshot_reader reader;
    snapshot_reader_init(&reader);
    enum status status = STATUS_OK;
    while (input->left > 0 && status == STATUS_OK) {
        size_t bytes;
        uint8_t *chunk = fuzz_bytes(input, fuzz_u16(input), &bytes);
        struct snapshot_item item;
        status = snapshot_read_chunk(&reader, chunk, bytes, &item);
        free(chunk);
    }
    snapshot_reader_fini(&reader);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fuzz_input input = {data, size};
    const struct settings settings = fuzz_settings();
    struct range_state *state = played(&settings, size % 2 == 1   ? LEVEL_PHOTOS
                                                  : size % 4 == 2 ? LEVEL_TIMERS
                                                                  : 0);
    struct items items = {0};
    write_items(state, &settings, &items);
    change_items(&items, &input);
    struct settings changed;
    struct range_state *made = read_items(&items, &changed);
    if (made != NULL)
        use(made, &changed);
    range_state_free(made);
    items_clear(&items);
    range_state_free(state);
    read_chunks(&input);
    return 0;
}
