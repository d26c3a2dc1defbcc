/* tests/unit/cluster/hunt/test_engine_events.c -- Events are returned in log order, and never
 * change afterwards. */
#include "cluster/hunt/engine_events.h"
#include "tests/lib/test.h"
#include "tests/unit/cluster/hunt/stage.h"

#define CAPACITY 64

static struct engine_event_position positions[CAPACITY];
static struct hunt_event decoded[CAPACITY];
static struct hunt_event_texts texts[CAPACITY];

/* One limited treasure, t0, and two unlimited ones. */
static void begin(struct stage *stage)
{
    stage_init(stage, 3);
    stage->treasures[0].supply = 1;
    stage_activate(stage);
}

static void correct(struct stage *stage, enum correction_kind kind, uint8_t player, uint32_t seq)
{
    struct correction correction = {
        .kind = kind, .hunt = STAGE_HUNT, .player = stage_player(player), .seq = seq, .points = 20};
    if (kind == CORRECTION_ADJUST || kind == CORRECTION_WITHDRAW)
        assert_int_equal(name_set(&correction.key, "dog", 3), STATUS_OK);
    assert_int_equal(reason_set(&correction.reason, "found it", "mia"), STATUS_OK);
    const struct moment moment = stage_later(stage);
    struct engine_corrected corrected;
    engine_correct(stage->engine, &correction, &moment, &corrected);
    assert_int_equal(corrected.status, STATUS_OK);
}

/* An epoch later, the player's claim on t0 wins and all others lose. */
static void settle(struct stage *stage, uint8_t player, uint32_t seq)
{
    const uint64_t through = epoch_of(hlc_from_us(stage_us(stage)), STAGE_EPOCH_MS);
    stage->us += STAGE_EPOCH_MS * 1000;
    const struct moment moment = stage_later(stage);
    const struct engine_winner winner = {.hunt = STAGE_HUNT,
                                         .rank = 1,
                                         .player = stage_player(player),
                                         .seq = seq,
                                         .uncertainty_us = 7};
    const struct engine_settlement settlement = {.through = through,
                                                 .final_epoch = moment.epoch,
                                                 .winner_count = 1,
                                                 .winners = &winner,
                                                 .hlc = moment.hlc,
                                                 .log_index = moment.log_index};
    assert_int_equal(engine_settle(stage->engine, &settlement), STATUS_OK);
    stage->hlc += 10;
}

static struct engine_events request(uint64_t after, uint32_t capacity)
{
    return (struct engine_events){.hunt = STAGE_HUNT,
                                  .types = HUNT_EVENTS_ALL,
                                  .after = after,
                                  .before = UINT64_MAX,
                                  .looks = 1000,
                                  .capacity = capacity,
                                  .positions = positions};
}

static void read_all(const struct stage *stage, const struct engine_events *events)
{
    for (uint32_t i = 0; i < events->count; i++) {
        engine_read_event(stage->engine, &positions[i], &texts[i], &decoded[i]);
        assert_true(decoded[i].hlc == positions[i].hlc);
        assert_int_equal(decoded[i].range, STAGE_RANGE);
    }
}

/* As text: "found 1 +101, ...": type, player, points. */
static const char *line_of(const struct engine_events *events)
{
    static char text[1000];
    size_t used = 0;
    text[0] = '\0';
    for (uint32_t i = 0; i < events->count; i++)
        used += (size_t)snprintf(text + used, sizeof text - used, "%s%s %u %+d", i > 0 ? ", " : "",
                                 hunt_event_name(decoded[i].type),
                                 (unsigned)decoded[i].player.bytes[1], (int)decoded[i].points);
    return text;
}

static const char *first_events(const struct stage *stage, struct engine_events *events)
{
    engine_first_events(stage->engine, events);
    read_all(stage, events);
    return line_of(events);
}

/* Two players claim t0 and one finds t1; then every kind of correction follows. */
static void play(struct stage *stage)
{
    stage_click(stage, 1, 1, 0);
    stage_click(stage, 2, 1, 0);
    stage_click(stage, 2, 2, 1000);
    settle(stage, 1, 1);
    correct(stage, CORRECTION_VOID, 2, 2);
    correct(stage, CORRECTION_ADJUST, 1, 0);
    correct(stage, CORRECTION_WITHDRAW, 1, 0);
    correct(stage, CORRECTION_BAN, 2, 0);
    correct(stage, CORRECTION_UNBAN, 2, 0);
}

#define ALL                                                                                        \
    "pending 1 +0, pending 2 +0, found 2 +101, won 1 +100, lost 2 +0, voided 2 -101, "             \
    "adjusted 1 +20, adjusted 1 -20, banned 2 +0, unbanned 2 +0"

TEST(events_are_returned_as_they_happened)
{
    struct stage stage;
    begin(&stage);
    play(&stage);
    struct engine_events events = request(0, CAPACITY);
    assert_string_equal(first_events(&stage, &events), ALL);
    assert_true(events.through == UINT64_MAX);
    assert_int_equal(decoded[0].seq, 1);
    assert_int_equal(decoded[0].version, 1);
    assert_int_equal(decoded[3].rank, 1);
    assert_int_equal(decoded[3].uncertainty_us, 7);
    assert_true(decoded[3].claim_hlc == decoded[0].hlc);
    assert_true(decoded[3].epoch == epoch_of(decoded[3].hlc, STAGE_EPOCH_MS));
    assert_int_equal(decoded[5].seq, 2);
    assert_int_equal(decoded[5].treasure, 1);
    assert_string_equal(decoded[7].texts->key.text, "dog");
    assert_string_equal(decoded[7].texts->reason.by, "mia");
    assert_null(decoded[0].texts);
    stage_fini(&stage);
}

TEST(pages_of_any_size_cover_all_events)
{
    struct stage stage;
    begin(&stage);
    play(&stage);
    for (uint32_t capacity = 1; capacity < 12; capacity++) {
        for (uint32_t looks = 1; looks < 4; looks++) {
            uint32_t count = 0;
            uint64_t after = 0;
            while (after != UINT64_MAX) {
                struct engine_events events = request(after, capacity);
                events.looks = looks;
                engine_first_events(stage.engine, &events);
                assert_true(events.count <= capacity);
                for (uint32_t i = 0; i < events.count; i++)
                    assert_true(positions[i].hlc > after && positions[i].hlc <= events.through);
                assert_true(events.through > after);
                count += events.count;
                after = events.through;
            }
            assert_int_equal(count, 10);
        }
    }
    stage_fini(&stage);
}

TEST(filters_select_the_events)
{
    struct stage stage;
    begin(&stage);
    play(&stage);
    struct engine_events events = request(0, CAPACITY);
    events.types = UINT32_C(1) << HUNT_EVENT_WON | UINT32_C(1) << HUNT_EVENT_VOIDED;
    assert_string_equal(first_events(&stage, &events), "won 1 +100, voided 2 -101");
    const uint64_t won = decoded[0].hlc, voided = decoded[1].hlc;
    events = request(won, CAPACITY);
    events.before = voided;
    assert_string_equal(first_events(&stage, &events), "lost 2 +0");
    events = request(0, CAPACITY);
    events.hunt = STAGE_HUNT + 1;
    assert_string_equal(first_events(&stage, &events), "");
    stage_fini(&stage);
}

TEST(the_newest_events_are_returned_oldest_first)
{
    struct stage stage;
    begin(&stage);
    play(&stage);
    struct engine_events events = request(0, 3);
    engine_last_events(stage.engine, &events);
    read_all(&stage, &events);
    assert_string_equal(line_of(&events), "adjusted 1 -20, banned 2 +0, unbanned 2 +0");
    events = request(0, CAPACITY);
    engine_last_events(stage.engine, &events);
    read_all(&stage, &events);
    assert_string_equal(line_of(&events), ALL);
    stage_fini(&stage);
}

/* An award settled before LEVEL_DECISIONS has a later stamp, but keeps its original epoch. */
TEST(old_wins_keep_the_epoch_that_counted_them)
{
    struct stage stage;
    begin(&stage);
    stage_set_level(&stage, LEVEL_DECISIONS - 1);
    stage_click(&stage, 1, 1, 0);
    settle(&stage, 1, 1);
    const uint64_t counted = epoch_of(stage.hlc, STAGE_EPOCH_MS);
    stage.us += 5 * STAGE_EPOCH_MS * 1000;
    const uint64_t raised = hlc_from_us(stage_us(&stage));
    assert_true(engine_raise(stage.engine, LEVEL_DECISIONS, raised, 200) > raised);
    struct engine_events events = request(0, CAPACITY);
    assert_string_equal(first_events(&stage, &events), "pending 1 +0, won 1 +100");
    assert_true(decoded[1].hlc > raised);
    assert_true(decoded[1].epoch == counted);
    stage_fini(&stage);
}

/* Skipping a block without receipts of the hunt costs one visit. */
TEST(another_hunts_claims_cost_little)
{
    struct stage stage;
    stage_init_for(&stage, 3, 3000);
    stage_activate(&stage);
    const uint64_t epoch = epoch_of(hlc_from_us(stage_us(&stage)), STAGE_EPOCH_MS);
    assert_int_equal(engine_activate(stage.engine, 7, 1, &stage.definition, epoch), STATUS_OK);
    for (uint32_t i = 0; i < 2000; i++) {
        struct action action = stage_claim(&stage, (uint8_t)i, 1, 1000, 0);
        action.hunt = 7;
        action.player.bytes[2] = (uint8_t)(i >> 8);
        assert_int_equal(stage_judge(&stage, &action).outcome, OUTCOME_FOUND);
    }
    stage_click(&stage, 1, 1, 1000);
    struct engine_events events = request(0, CAPACITY);
    assert_string_equal(first_events(&stage, &events), "found 1 +101");
    assert_in_range(events.looks, 1000 - 2000 % 512 - 10, 1000);
    stage_fini(&stage);
}
