/* Fuzzes a range's log with a script of records: some raw, some generated from a few bytes to reach
 * deep states. Two replicas must agree, the invariants of stamps and epochs must hold after each
 * record, and every summary must decode. */
#include "cluster/base/hlc.h"
#include "cluster/epochs/ledgers.h"
#include "cluster/epochs/settle.h"
#include "cluster/hunt/engine_photos.h"
#include "cluster/hunt/engine_scan.h"
#include "cluster/ranges/range_capacity.h"
#include "cluster/ranges/range_state.h"
#include "cluster/ranges/version_record.h"
#include "tests/fuzz/fuzz_range.h"
#include "tests/lib/engine_checks.h"
#include "tests/lib/summary_bytes.h"

#define RECORDS_MAX 200

/* The replicas, and the state that a leader would have. */
struct lab {
    struct range_state *states[2];
    struct arena arenas[2];
    struct ledgers *ledgers;
    uint64_t index;
    uint32_t versions[HUNTS_MAX];
};

static void check_summary(const struct summary *summary, struct lab *lab)
{
    struct summary *again = summary_round_trip(summary, NULL);
    struct ledger *ledger;
    CHECK(summary->from <= summary->through);
    CHECK(summary_ledger(again, &ledger) == STATUS_OK);
    free(ledger);
    summary_release(again);
    const enum status status = ledgers_add(lab->ledgers, summary);
    CHECK(status == STATUS_OK || status == STATUS_FULL);
}

static void check_results(const struct range_applied *applied, uint64_t before, uint64_t after)
{
    uint64_t last = before;
    for (uint32_t i = 0; i < applied->count; i++) {
        const struct result *result = &applied->results[i];
        CHECK(result->outcome > OUTCOME_NONE && result->outcome < OUTCOME_COUNT);
        CHECK(result->score >= 0);
        if (result->hlc == 0 || result->replayed)
            continue;
        CHECK(result->hlc > last);
        CHECK(result->hlc <= after);
        last = result->hlc;
    }
}

static void apply_to(struct lab *lab, size_t at, const uint8_t *data, size_t bytes)
{
    struct range_state *state = lab->states[at];
    struct range_applied applied;
    const uint64_t hlc = range_state_last_hlc(state);
    const uint64_t epoch = range_state_open_epoch(state);
    const uint64_t settled = range_state_settle_next(state);
    const struct log_entry entry = {
        .term = 1, .type = ENTRY_COMMAND, .data = data, .bytes = (uint32_t)bytes};
    CHECK(range_state_apply(state, lab->index, &entry, &lab->arenas[at], &applied) == STATUS_OK);
    CHECK(range_state_last_hlc(state) >= hlc);
    CHECK(range_state_open_epoch(state) >= epoch);
    CHECK(range_state_settle_next(state) >= settled);
    CHECK(range_state_settle_next(state) <= range_state_open_epoch(state));
    check_results(&applied, hlc, range_state_last_hlc(state));
    for (uint32_t i = 0; i < applied.summary_count; i++) {
        if (at == 0)
            check_summary(applied.summaries[i], lab);
        summary_release(applied.summaries[i]);
    }
    arena_reset(&lab->arenas[at], 1 << 20);
}

static void apply(struct lab *lab, const uint8_t *data, size_t bytes)
{
    lab->index++;
    for (size_t at = 0; at < 2; at++)
        apply_to(lab, at, data, bytes);
    CHECK(range_state_digest(lab->states[0]) == range_state_digest(lab->states[1]));
}

static void apply_record(struct lab *lab, const struct record *record)
{
    const size_t bytes = record_bytes(record);
    uint8_t *data = malloc(bytes);
    struct record again;
    CHECK(data != NULL);
    CHECK(record_encode(record, data, bytes) == STATUS_OK);
    CHECK(record_decode(&again, data, bytes) == STATUS_OK);
    CHECK(again.kind == record->kind && again.count == record->count);
    CHECK(again.stamp == record->stamp && again.body_bytes == record->body_bytes);
    apply(lab, data, bytes);
    free(data);
}

static uint64_t stamp_after(const struct lab *lab, uint16_t steps)
{
    return hlc_add(range_state_last_hlc(lab->states[0]), (uint64_t)steps << 17);
}

/* --- Steps of the script ---------------------------------------------------------------------- */

/* A raw record, zero-padded as in the log. */
static void step_raw(struct lab *lab, struct fuzz_input *input)
{
    size_t bytes;
    uint8_t *data = fuzz_bytes(input, fuzz_u16(input) % 2048, &bytes);
    const size_t padded = (bytes + 7) / 8 * 8;
    uint8_t *whole = calloc(1, padded > 0 ? padded : 1);
    CHECK(whole != NULL);
    memcpy(whole, data, bytes);
    apply(lab, whole, padded);
    free(whole);
    free(data);
}

/* A raw body with a valid header, so that the body is parsed. */
static void step_body(struct lab *lab, struct fuzz_input *input)
{
    static const enum record_kind kinds[] = {RECORD_ACTIONS, RECORD_LEARN, RECORD_SETTLE,
                                             RECORD_BARRIER};
    struct record record = {.kind = kinds[fuzz_u8(input) % 4]};
    record.stamp = stamp_after(lab, fuzz_u16(input));
    record.hunt = fuzz_u8(input);
    record.version = fuzz_u8(input);
    record.count = record.kind == RECORD_ACTIONS ? (uint32_t)fuzz_u8(input) : 0U;
    uint8_t *body = fuzz_bytes(input, fuzz_u16(input) % 2048, &record.body_bytes);
    record.body = body;
    apply_record(lab, &record);
    free(body);
}

static void step_actions(struct lab *lab, struct fuzz_input *input, bool photos)
{
    uint8_t body[8 * ACTION_BYTES_MAX];
    struct writer writer;
    const uint32_t count = 1 + fuzz_u8(input) % 8;
    const uint64_t stamp = stamp_after(lab, fuzz_u16(input));
    writer_init(&writer, body, sizeof body);
    for (uint32_t i = 0; i < count; i++) {
        const struct action action = (photos ? fuzz_photo_action : fuzz_action)(input, stamp);
        action_encode(&action, &writer);
    }
    apply_record(lab, &(struct record){.kind = RECORD_ACTIONS,
                                       .level = photos ? LEVEL_PHOTOS : 0,
                                       .stamp = stamp,
                                       .uncertainty_us = 100,
                                       .count = count,
                                       .body = body,
                                       .body_bytes = writer.used});
}

static void step_close(struct lab *lab, struct fuzz_input *input)
{
    const uint8_t how = fuzz_u8(input);
    const uint64_t open = range_state_open_epoch(lab->states[0]);
    const uint64_t epoch = how == 255 ? fuzz_u64(input) : open + how % 8;
    apply_record(
        lab, &(struct record){.kind = RECORD_CLOSE, .stamp = stamp_after(lab, 0), .epoch = epoch});
}

/* `level` selects the keys: those of routes, of photos or of timers, or with 0 none of them. */
static void step_learn(struct lab *lab, struct fuzz_input *input, uint32_t level)
{
    const uint16_t hunt = fuzz_u8(input) % FUZZ_HUNTS;
    struct definition *definition = fuzz_definition(input);
    if (level != 0)
        (level == LEVEL_TIMERS   ? fuzz_add_timer
         : level == LEVEL_PHOTOS ? fuzz_add_photos
                                 : fuzz_add_routes)(definition, fuzz_u8(input));
    const size_t bytes = definition_bytes(definition);
    uint8_t *body = malloc(bytes);
    struct writer writer;
    CHECK(body != NULL);
    writer_init(&writer, body, bytes);
    definition_encode(definition, &writer);
    apply_record(lab, &(struct record){.kind = RECORD_LEARN,
                                       .level = level,
                                       .stamp = stamp_after(lab, 1),
                                       .hunt = hunt,
                                       .version = ++lab->versions[hunt],
                                       .body = body,
                                       .body_bytes = bytes});
    free(body);
    definition_free(definition);
}

static void step_resolve(struct lab *lab, struct fuzz_input *input)
{
    const uint16_t hunt = fuzz_u8(input) % FUZZ_HUNTS;
    const uint8_t how = fuzz_u8(input);
    const uint64_t open = range_state_open_epoch(lab->states[0]);
    apply_record(lab, &(struct record){.kind = RECORD_RESOLVE,
                                       .stamp = stamp_after(lab, 1),
                                       .hunt = hunt,
                                       .version = lab->versions[hunt],
                                       .epoch = how == 255 ? RECORD_NO_EPOCH : open + how % 4});
}

/* Settles from the closed epochs' ledgers, as the leader of a sole range would. */
static void settle_run(struct lab *lab, uint64_t from, uint64_t through)
{
    struct engine *engine = range_state_engine(lab->states[0]);
    struct engine_awarded awarded[FUZZ_HUNTS * FUZZ_TREASURES];
    struct settle_ledger *list = NULL;
    uint32_t count = 0;
    struct settlement *settlement = NULL;
    const uint32_t awarded_count =
        engine_awarded_list(engine, awarded, sizeof awarded / sizeof awarded[0]);
    CHECK(awarded_count <= sizeof awarded / sizeof awarded[0]);
    CHECK(ledgers_gather(lab->ledgers, from, through, &list, &count) == STATUS_OK);
    struct settle_table tables[HUNTS_MAX];
    const struct settle_input what = {
        .tables = tables,
        .table_count = range_state_tables(lab->states[0], tables),
        .from = from,
        .through = through,
        .ranges = 1,
        .ledgers = list,
        .ledger_count = count,
        .awarded = awarded,
        .awarded_count = awarded_count,
        .settled_digest = engine_settled_digest(engine),
    };
    CHECK(settle_compute(&what, &settlement) == STATUS_OK);
    settlement_identify(settlement, 0, engine);
    free(list);
    const struct settle_share share = {.settlement = settlement, .all_settled_next = from};
    static uint8_t body[SETTLE_PART_BYTES_MAX];
    for (uint32_t part = 1; part <= settle_parts(&share); part++) {
        struct writer writer;
        writer_init(&writer, body, sizeof body);
        settle_encode_part(&share, part, &writer);
        CHECK(writer_ok(&writer));
        apply_record(lab, &(struct record){.kind = RECORD_SETTLE,
                                           .stamp = stamp_after(lab, 0),
                                           .body = body,
                                           .body_bytes = writer.used});
    }
    settlement_free(settlement);
    /* From level 3 on, the settlement is ignored if its stamps would open an epoch past a
     * promise. */
    CHECK(range_state_settle_next(lab->states[0]) == through + 1 ||
          range_state_level(lab->states[0]) >= LEVEL_DECISIONS);
}

static void step_settle(struct lab *lab)
{
    const uint64_t from = range_state_settle_next(lab->states[0]);
    uint64_t through;
    if (ledgers_have_all(lab->ledgers, from, &through) &&
        fuzz_awards_fit(range_state_engine(lab->states[0])))
        settle_run(lab, from, through);
}

static void step_name(struct lab *lab, struct fuzz_input *input)
{
    struct record record = {.kind = RECORD_NAME, .level = 3};
    record.stamp = stamp_after(lab, fuzz_u16(input));
    record.hunt = fuzz_u8(input) % (FUZZ_HUNTS + 1);
    record.player = fuzz_player(fuzz_u8(input));
    uint8_t *body = fuzz_bytes(input, fuzz_u8(input), &record.body_bytes);
    record.body = body;
    apply_record(lab, &record);
    free(body);
}

static void step_erase(struct lab *lab, struct fuzz_input *input)
{
    const struct player_id player = fuzz_player(fuzz_u8(input)),
                           other = fuzz_player(fuzz_u8(input));
    apply_record(lab, &(struct record){.kind = RECORD_ERASE,
                                       .level = 3,
                                       .stamp = stamp_after(lab, 1),
                                       .hunt = fuzz_u8(input) % FUZZ_HUNTS,
                                       .player = player,
                                       .body = other.bytes,
                                       .body_bytes = sizeof other.bytes});
}

/* The quota is set as a leader would; the rest comes from the input. */
static void step_token(struct lab *lab, struct fuzz_input *input)
{
    const uint8_t how = fuzz_u8(input);
    struct record record = {.kind = how % 2 == 0 ? RECORD_ENTER : RECORD_RENEW,
                            .level = 4,
                            .stamp = stamp_after(lab, 1),
                            .hunt = how / 2 % (FUZZ_HUNTS + 1),
                            .player = fuzz_player(fuzz_u8(input) % 8)};
    if (record.kind == RECORD_ENTER && how >= 128) {
        record.kind = RECORD_OWN_ENTER;
        record.level = LEVEL_OWN_NAMES;
    }
    uint8_t *body = fuzz_bytes(input, how % 2 == 0 ? 6 : 2, &record.body_bytes);
    record.body = body;
    apply_record(lab, &record);
    free(body);
}

/* The body is either raw or valid. */
static void step_correction(struct lab *lab, struct fuzz_input *input)
{
    const uint8_t how = fuzz_u8(input);
    struct correction correction = {
        .kind =
            (enum correction_kind)(1 + how % CORRECTION_GRANT), /* repairs have their own step */
        .hunt = how / 8 % FUZZ_HUNTS,
        .player = fuzz_player(fuzz_u8(input) % 4),
        .key.text = {'k', (char)('0' + how % 4)},
        .reason = {.text_bytes = 2, .text = "no"},
    };
    const uint8_t seq = fuzz_u8(input);
    correction.seq = 1U + seq % 16U;
    correction.reason.shown = seq >= 224;
    correction.points = 10 * ((int32_t)fuzz_u8(input) - 128);
    uint8_t body[CORRECTION_BODY_BYTES_MAX];
    struct record record;
    correction_write(&correction, body, &record);
    uint8_t *raw = how >= 192 ? fuzz_bytes(input, fuzz_u8(input), &record.body_bytes) : NULL;
    if (raw != NULL)
        record.body = raw;
    record.level = correction.reason.shown               ? LEVEL_SHOW_REASON
                   : correction.kind == CORRECTION_GRANT ? LEVEL_GRANTS
                                                         : LEVEL_CORRECTIONS;
    record.stamp = stamp_after(lab, fuzz_u16(input));
    apply_record(lab, &record);
    free(raw);
}

/* A grant that is backdated to one of the player's claims, if that seq has a result, or a gift. */
static void step_grant(struct lab *lab, struct fuzz_input *input)
{
    const uint8_t how = fuzz_u8(input);
    struct correction grant = {.kind = CORRECTION_GRANT,
                               .hunt = how / 4 % FUZZ_HUNTS,
                               .player = fuzz_player(how % 4),
                               .key = {"none"},
                               .as_of = 1};
    struct result claim;
    if (engine_receipt(range_state_engine(lab->states[0]), grant.hunt, &grant.player,
                       1U + fuzz_u8(input) % 16, &claim) == STATUS_OK &&
        claim.treasure_id != NULL) {
        CHECK(name_set(&grant.key, claim.treasure_id, strlen(claim.treasure_id)) == STATUS_OK);
        grant.as_of = claim.hlc;
    }
    uint8_t body[CORRECTION_BODY_BYTES_MAX];
    struct record record;
    if (how >= 128) {
        (void)snprintf(grant.key.text, sizeof grant.key.text, "t%d", how / 8 % FUZZ_TREASURES);
        grant.as_of = 0;
        grant.award = true;
    }
    correction_write(&grant, body, &record);
    record.level = grant.award ? LEVEL_GIFTS : LEVEL_AS_OF;
    record.stamp = stamp_after(lab, fuzz_u16(input));
    apply_record(lab, &record);
}

/* The records of level 7, after which all others are applied at that level. */
static void step_fair_play(struct lab *lab, struct fuzz_input *input)
{
    const uint8_t how = fuzz_u8(input);
    struct record record = {.kind = RECORD_BAN_JOINED,
                            .hunt = how / 8 % (FUZZ_HUNTS + 1),
                            .player = fuzz_player(fuzz_u8(input) % 8)};
    const struct ban_joined ban = {.from = fuzz_start() + fuzz_u16(input),
                                   .before = stamp_after(lab, 1),
                                   .dry_run = how >= 128};
    const struct correction unban = {.kind = CORRECTION_UNBAN,
                                     .hunt = record.hunt,
                                     .player = record.player,
                                     .limited = true,
                                     .slots = how / 32};
    uint8_t body[CORRECTION_BODY_BYTES_MAX + BAN_JOINED_BYTES_MAX], *raw = NULL;
    record.body = body;
    record.body_bytes = ban_joined_write(&ban, body);
    if (how % 4 == 1)
        correction_write(&unban, body, &record);
    if (how % 4 >= 2)
        record.body = raw = fuzz_bytes(input, fuzz_u8(input) % 32, &record.body_bytes);
    if (how % 4 == 3)
        record.kind = how < 128 ? RECORD_OWN_NAME : RECORD_RETURN;
    record.level = record.kind == RECORD_RETURN ? LEVEL_RETURNED_SLOTS : LEVEL_JOIN_CONTROL;
    record.stamp = stamp_after(lab, 1);
    apply_record(lab, &record);
    free(raw);
}

/* The body is either raw or valid. */
static void step_repair(struct lab *lab, struct fuzz_input *input)
{
    const uint8_t who = fuzz_u8(input), start = fuzz_u8(input);
    const struct correction repair = fuzz_repair(who, start, fuzz_u8(input));
    uint8_t body[CORRECTION_BODY_BYTES_MAX];
    struct record record;
    correction_write(&repair, body, &record);
    uint8_t *raw = who >= 192 ? fuzz_bytes(input, fuzz_u8(input) % 32, &record.body_bytes) : NULL;
    if (raw != NULL)
        record.body = raw;
    record.level = LEVEL_TIMERS;
    record.stamp = stamp_after(lab, 1);
    apply_record(lab, &record);
    free(raw);
}

/* A DIVISION, or an ENTER that may have one. The body is raw. */
static void step_division(struct lab *lab, struct fuzz_input *input)
{
    const uint8_t who = fuzz_u8(input);
    struct record record = {.kind = who >= 128 ? RECORD_ENTER : RECORD_DIVISION,
                            .level = LEVEL_DIVISIONS,
                            .stamp = stamp_after(lab, 1),
                            .hunt = who / 16 % (FUZZ_HUNTS + 1),
                            .player = fuzz_player(who)};
    uint8_t *body = fuzz_bytes(input, fuzz_u8(input), &record.body_bytes);
    record.body = body;
    apply_record(lab, &record);
    free(body);
}

/* The body is a small value, which players can reach, or raw. */
static void step_capacity(struct lab *lab, struct fuzz_input *input)
{
    const uint8_t how = fuzz_u8(input);
    const uint32_t left = engine_players_left(range_state_engine(lab->states[0]));
    uint8_t body[RANGE_CAPACITY_BYTES], *raw = NULL;
    struct record record = range_capacity_record(how, body);
    if (how >= 128)
        record.body = raw = fuzz_bytes(input, how % 8, &record.body_bytes);
    record.level = LEVEL_CAPACITY;
    record.stamp = stamp_after(lab, 1);
    apply_record(lab, &record);
    CHECK(engine_players_left(range_state_engine(lab->states[0])) >= left);
    free(raw);
}

/* The records of level 12: VERSION with a definition, an amendment or a raw body, and DROP. They
 * are early, on time or late. */
static void step_version(struct lab *lab, struct fuzz_input *input, uint8_t form)
{
    static const uint64_t first_epochs[TREASURE_NUMBERS_MAX];
    const uint8_t how = fuzz_u8(input), resumed = fuzz_u8(input) % 4;
    const uint16_t hunt = how % FUZZ_HUNTS;
    struct record record = {.kind = form == 3 ? RECORD_DROP : RECORD_VERSION,
                            .level = LEVEL_VERSIONS,
                            .stamp = stamp_after(lab, 1),
                            .hunt = hunt,
                            .version = lab->versions[hunt] += form != 3,
                            .epoch = range_state_open_epoch(lab->states[0]) + how / 32 - 2};
    uint8_t amended[VERSION_AMENDED_BYTES], *body = NULL;
    if (form == 0) {
        struct definition *definition = fuzz_definition(input);
        body = version_body_encode_whole(&record, resumed, definition, first_epochs);
        definition_free(definition);
    } else if (form == 1) {
        const struct amendment amendment = {.base = record.version - 1,
                                            .ends = (how & 4) != 0,
                                            .resumes = resumed,
                                            .paused_at_ms = (how & 8) != 0,
                                            .keeps_times = (how & 16) != 0};
        version_body_encode_amended(resumed, &amendment, amended);
        record.body = amended;
        record.body_bytes = sizeof amended;
    } else if (form == 2) {
        record.body = body = fuzz_bytes(input, fuzz_u16(input) % 2048, &record.body_bytes);
    }
    apply_record(lab, &record);
    free(body);
}

static void run_step(struct lab *lab, struct fuzz_input *input)
{
    const uint8_t step = fuzz_u8(input);
    if (step >= 0xf0) {
        static void (*const commands[])(struct lab *, struct fuzz_input *) = {
            step_name, step_erase, step_correction, step_token};
        commands[step % 4](lab, input);
        return;
    }
    if (step >= 0xec) {
        step_fair_play(lab, input);
        return;
    }
    if (step >= 0xe8) {
        step_capacity(lab, input);
        return;
    }
    if (step >= 0xe4) {
        step_version(lab, input, step % 4);
        return;
    }
    if (step > 0xe0) {
        static void (*const commands[])(struct lab *, struct fuzz_input *) = {
            step_division, step_repair, step_grant};
        commands[step - 0xe1](lab, input);
        return;
    }
    switch (step % 8) {
    case 0:
        step_raw(lab, input);
        return;
    case 1:
        step_body(lab, input);
        return;
    case 2:
        step_close(lab, input);
        return;
    case 3:
        step_learn(lab, input,
                   step >= 0xc0   ? LEVEL_PHOTOS
                   : step >= 0x80 ? LEVEL_ROUTES
                   : step >= 0x40 ? LEVEL_TIMERS
                                  : 0);
        return;
    case 4:
        step_resolve(lab, input);
        return;
    case 5:
        step_settle(lab);
        return;
    default:
        step_actions(lab, input, step >= 0xc0);
        return;
    }
}

/* --- Reads ------------------------------------------------------------------------------------ */

static void read_player(const struct engine *engine, uint16_t hunt, uint8_t who)
{
    static struct player_page page;
    struct result receipt;
    struct engine_received received[RECEIVED_KINDS_MAX];
    const struct player_id player = fuzz_player(who);
    const struct moment moment = {.hlc = fuzz_start()};
    engine_player(engine, hunt, &player, &moment, &page);
    CHECK(page.score >= 0);
    const struct timer_result *times = &page.timer.times;
    CHECK(times->finish_ms == 0 || times->start_ms <= times->finish_ms);
    /* A deleted hunt keeps its scores until they are removed, but shows no times. */
    uint32_t version;
    const bool exists = engine_definition(engine, hunt, &version) != NULL;
    CHECK(page.score == 0 ||
          times->elapsed_s == (exists ? board_stamp_seconds(page.score_hlc) : 0));
    CHECK(engine_reactions(engine, hunt, &player, received) <= RECEIVED_KINDS_MAX);
    for (uint32_t seq = 1; seq <= 20; seq++) {
        if (engine_receipt(engine, hunt, &player, seq, &receipt) == STATUS_OK)
            CHECK(receipt.replayed && receipt.seq == seq);
    }
}

/* The usage must add up the rows that are listed. */
static void read_photos(const struct engine *engine, uint16_t hunt)
{
    struct engine_scan_entry entries[256];
    struct engine_scan scan = {
        .before = UINT64_MAX, .looks = UINT32_MAX, .capacity = 256, .entries = entries};
    uint32_t version;
    uint64_t bytes = 0;
    engine_scan_photos(engine, hunt, NULL, &scan);
    for (uint32_t i = 0; i < scan.count; i++) {
        struct engine_photo row;
        engine_read_photo(engine, entries[i].at, &row);
        CHECK(photo_claimable(&row.photo.id, entries[i].hlc));
        bytes += row.photo.bytes;
    }
    const struct photo_usage usage = engine_photo_usage(engine, hunt);
    if (engine_definition(engine, hunt, &version) != NULL && scan.count < scan.capacity)
        CHECK(usage.count == scan.count && usage.bytes == bytes);
}

/* A player has at most one sold-out claim on a prize, and a range keeps only the first few. */
static void read_sold_out(const struct engine *engine, uint16_t hunt, uint16_t treasure)
{
    struct engine_scan_entry entries[SOLD_OUT_KEPT_MAX + 1];
    struct engine_finder rows[SOLD_OUT_KEPT_MAX];
    struct engine_scan scan = {
        .before = UINT64_MAX, .looks = 1, .capacity = SOLD_OUT_KEPT_MAX + 1, .entries = entries};
    engine_scan_sold_out(engine, hunt, treasure, &scan);
    CHECK(scan.count <= SOLD_OUT_KEPT_MAX);
    for (uint32_t i = 0; i < scan.count; i++) {
        engine_read_sold_out(engine, entries[i].at, &rows[i]);
        for (uint32_t earlier = 0; earlier < i; earlier++)
            CHECK(!player_id_equal(&rows[earlier].player, &rows[i].player));
    }
}

static void read_all(const struct lab *lab)
{
    const struct engine *engine = range_state_engine(lab->states[0]);
    for (uint16_t hunt = 0; hunt < FUZZ_HUNTS; hunt++) {
        for (uint8_t who = 0; who < 4; who++)
            read_player(engine, hunt, who);
        read_photos(engine, hunt);
        for (uint16_t treasure = 0; treasure < FUZZ_TREASURES; treasure++)
            read_sold_out(engine, hunt, treasure);
    }
    CHECK(engine_digest(engine) == engine_digest(range_state_engine(lab->states[1])));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fuzz_input input = {data, size};
    const struct settings settings = fuzz_settings();
    struct lab lab = {.ledgers = ledgers_new(1, FUZZ_FIRST_EPOCH, (size_t)4 << 20)};
    CHECK(lab.ledgers != NULL);
    for (size_t at = 0; at < 2; at++) {
        lab.states[at] = range_state_new(&settings, 0, at);
        CHECK(lab.states[at] != NULL);
        arena_init(&lab.arenas[at]);
    }
    for (size_t i = 0; i < RECORDS_MAX && input.left > 0; i++)
        run_step(&lab, &input);
    read_all(&lab);
    for (size_t at = 0; at < 2; at++) {
        range_state_free(lab.states[at]);
        arena_fini(&lab.arenas[at]);
    }
    ledgers_free(lab.ledgers);
    return 0;
}
