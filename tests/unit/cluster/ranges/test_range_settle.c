/* tests/unit/cluster/ranges/test_range_settle.c -- SETTLE records in a range's log: applied
 * atomically and once, or ignored by every replica. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/base/rng.h"
#include "cluster/epochs/settle.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/ranges/range_state.h"
#include "tests/lib/engine_checks.h"
#include "tests/lib/range_fixture.h"
#include "tests/lib/test.h"

#define HUNT     2
#define RANGE    1
#define REPLICAS 2
#define POINTS   10

/* Two replicas of one log, compared after each record. */
struct lab {
    struct range_fixture replicas[REPLICAS];
    uint64_t term;
    uint64_t us; /* since the first epoch */
};

static void lab_fini(struct lab *lab)
{
    for (uint32_t i = 0; i < REPLICAS; i++)
        range_fixture_fini(&lab->replicas[i]);
}

static struct engine *engine_of(const struct lab *lab)
{
    return range_state_engine(lab->replicas[0].state);
}

static void assert_replicas_agree(const struct lab *lab)
{
    assert_true(range_state_digest(lab->replicas[0].state) ==
                range_state_digest(lab->replicas[1].state));
    assert_true(engine_digest(engine_of(lab)) ==
                engine_digest(range_state_engine(lab->replicas[1].state)));
    assert_true(range_state_settle_next(lab->replicas[0].state) ==
                range_state_settle_next(lab->replicas[1].state));
}

static const struct range_applied *apply(struct lab *lab, struct record *record)
{
    record->stamp = hlc_from_us(START_US + lab->us);
    for (uint32_t i = 0; i < REPLICAS; i++) {
        lab->replicas[i].term = lab->term;
        (void)range_fixture_apply(&lab->replicas[i], record);
    }
    assert_replicas_agree(lab);
    return &lab->replicas[0].applied;
}

/* Treasure i lies at (100 i, 0); the first two are limited to four. */
static void apply_hunt(struct lab *lab)
{
    struct definition *definition = sample_hunt(3, POINTS);
    definition->treasures[0].supply = definition->treasures[1].supply = 4;
    struct record learn = sample_learn(HUNT, 1, definition);
    definition_free(definition);
    assert_false(apply(lab, &learn)->ignored);
    struct record resolve = {
        .kind = RECORD_RESOLVE, .hunt = HUNT, .version = 1, .epoch = FIRST_EPOCH};
    assert_false(apply(lab, &resolve)->ignored);
}

static void lab_init(struct lab *lab)
{
    *lab = (struct lab){.term = 5};
    for (uint32_t i = 0; i < REPLICAS; i++)
        range_fixture_init(&lab->replicas[i], RANGE, 3, 300);
    apply_hunt(lab);
}

static struct player_id player_of(uint32_t number)
{
    return (struct player_id){.bytes = {0xc0, (uint8_t)number, 7}};
}

static enum outcome click(struct lab *lab, uint32_t player, uint32_t seq, uint32_t treasure)
{
    const struct action action = {.kind = ACTION_CLAIM,
                                  .hunt = HUNT,
                                  .seq = seq,
                                  .player = player_of(player),
                                  .x = 100 * (int32_t)treasure};
    struct record record = sample_actions(&action, 1);
    return apply(lab, &record)->results[0].outcome;
}

/* Closes the epochs up to this one, counted from the first. */
static void close_through(struct lab *lab, uint64_t epoch)
{
    lab->us = (epoch + 1) * EPOCH_US;
    struct record record = {.kind = RECORD_CLOSE, .epoch = FIRST_EPOCH + epoch};
    assert_false(apply(lab, &record)->ignored);
}

/* A settlement part with at most one item in each list. */
struct item {
    uint64_t from, through; /* counted from the first epoch */
    uint32_t part, parts;
    uint32_t awarded; /* of treasure 0 */
    uint32_t winner;  /* player of that treasure's rank 1, seq 1 */
    uint32_t fires;   /* for player 1 */
};

static size_t encode(const struct item *item, uint8_t *body, size_t capacity)
{
    struct writer writer;
    writer_init(&writer, body, capacity);
    put_u64(&writer, SETTLE_VERSION);
    put_u64(&writer, FIRST_EPOCH + item->from);
    put_u64(&writer, FIRST_EPOCH + item->through);
    put_u32(&writer, item->part);
    put_u32(&writer, item->parts);
    put_u64(&writer, 77);                       /* inputs */
    put_u64(&writer, 88);                       /* settled */
    put_u64(&writer, FIRST_EPOCH + item->from); /* first epoch not settled by all */
    put_u32(&writer, item->awarded > 0);
    put_u32(&writer, item->winner > 0);
    put_u32(&writer, item->fires > 0);
    put_u32(&writer, 0);
    const struct player_id winner = player_of(item->winner), receiver = player_of(1);
    if (item->awarded > 0) {
        put_u16(&writer, HUNT);
        put_u16(&writer, 0);
        put_u32(&writer, item->awarded);
    }
    if (item->winner > 0) {
        put_u16(&writer, HUNT);
        put_u16(&writer, 0);
        put_u32(&writer, 1);
        put_bytes(&writer, winner.bytes, sizeof winner.bytes);
        put_u32(&writer, 1);
        put_u32(&writer, 500);
    }
    if (item->fires > 0) {
        put_u16(&writer, HUNT);
        put_bytes(&writer, receiver.bytes, sizeof receiver.bytes);
        put_u8(&writer, 1);
        put_bytes(&writer, "f", 1);
        put_u32(&writer, item->fires);
    }
    assert_true(writer_ok(&writer));
    return writer.used;
}

/* Returns true unless the part was ignored. */
static bool settle(struct lab *lab, const struct item *item)
{
    uint8_t body[200];
    struct record record = {.kind = RECORD_SETTLE, .body = body};
    record.body_bytes = encode(item, body, sizeof body);
    return !apply(lab, &record)->ignored;
}

/* Programs of lower levels ignore returns, so this one must too at those levels. */
TEST(returned_awards_require_their_level)
{
    for (uint32_t level = 2; level <= 3; level++) {
        struct lab lab;
        uint8_t body[200];
        struct writer version;
        lab_init(&lab);
        close_through(&lab, 0);
        const size_t bytes = encode(&(struct item){.part = 1, .parts = 1}, body, sizeof body);
        writer_init(&version, body, sizeof(uint64_t));
        put_u64(&version, SETTLE_RETURNS);
        struct record record = {
            .kind = RECORD_SETTLE, .level = level, .body = body, .body_bytes = bytes};
        assert_int_equal(apply(&lab, &record)->ignored, level < 3);
        lab_fini(&lab);
    }
}

/* Player 1 wins treasure 0, player 2 loses it, player 1 gets three reactions: in three parts. */
static const struct item RUN[3] = {
    {.part = 1, .parts = 3, .awarded = 2},
    {.part = 2, .parts = 3, .winner = 1},
    {.part = 3, .parts = 3, .fires = 3},
};

static void lab_play(struct lab *lab)
{
    lab_init(lab);
    assert_int_equal(click(lab, 1, 1, 0), OUTCOME_PENDING);
    assert_int_equal(click(lab, 2, 1, 0), OUTCOME_PENDING);
    close_through(lab, 0);
}

static struct result receipt_of(const struct lab *lab, uint32_t player, uint32_t seq)
{
    const struct player_id id = player_of(player);
    struct result result;
    assert_int_equal(engine_receipt(engine_of(lab), HUNT, &id, seq, &result), STATUS_OK);
    return result;
}

static const struct player_page *page_of(const struct lab *lab, uint32_t player)
{
    static struct player_page page;
    const struct player_id id = player_of(player);
    const struct moment moment = {.hlc = range_state_last_hlc(lab->replicas[0].state)};
    engine_player(engine_of(lab), HUNT, &id, &moment, &page);
    return &page;
}

static void assert_not_settled(const struct lab *lab)
{
    assert_true(range_state_settle_next(lab->replicas[0].state) == FIRST_EPOCH);
    assert_int_equal(engine_pending(engine_of(lab)), 2);
    assert_int_equal(engine_awarded(engine_of(lab), HUNT, 0), 0);
    assert_int_equal(page_of(lab, 1)->reactions, 0);
}

static void assert_settled_once(const struct lab *lab)
{
    assert_true(range_state_settle_next(lab->replicas[0].state) == FIRST_EPOCH + 1);
    assert_int_equal(engine_awarded(engine_of(lab), HUNT, 0), 2);
    assert_int_equal(receipt_of(lab, 1, 1).outcome, OUTCOME_WON);
    assert_int_equal(receipt_of(lab, 2, 1).outcome, OUTCOME_LOST);
    assert_true(page_of(lab, 1)->score == POINTS);
    assert_int_equal(page_of(lab, 1)->reactions, 3);
    assert_true(engine_settled_digest(engine_of(lab)) == 88);
}

TEST(a_settlement_takes_effect_as_a_whole_with_its_last_part)
{
    struct lab lab;
    lab_play(&lab);
    const uint64_t before = engine_digest(engine_of(&lab));
    for (uint32_t i = 0; i < 2; i++) {
        assert_true(settle(&lab, &RUN[i]));
        assert_true(lab.replicas[0].applied.all_settled_next == 0);
        assert_true(engine_digest(engine_of(&lab)) == before);
        assert_not_settled(&lab);
    }
    assert_true(settle(&lab, &RUN[2]));
    assert_true(lab.replicas[0].applied.all_settled_next == FIRST_EPOCH);
    assert_settled_once(&lab);
    lab_fini(&lab);
}

TEST(a_settlement_that_is_logged_twice_applies_once)
{
    struct lab lab;
    lab_play(&lab);
    for (uint32_t i = 0; i < 3; i++)
        assert_true(settle(&lab, &RUN[i]));
    const uint64_t settled = engine_digest(engine_of(&lab));
    const uint64_t last_hlc = range_state_last_hlc(lab.replicas[0].state);
    for (uint32_t term = 5; term <= 6; term++) {
        lab.term = term;
        for (uint32_t i = 0; i < 3; i++)
            assert_false(settle(&lab, &RUN[i]));
    }
    assert_true(engine_digest(engine_of(&lab)) == settled);
    assert_true(range_state_last_hlc(lab.replicas[0].state) == last_hlc);
    assert_settled_once(&lab);
    lab_fini(&lab);
}

/* For each number of parts that the earlier leader got into the log. */
TEST(an_unfinished_run_of_parts_is_replaced_by_that_of_the_next_leader)
{
    for (uint32_t cut = 1; cut <= 2; cut++) {
        struct lab lab;
        lab_play(&lab);
        for (uint32_t i = 0; i < cut; i++)
            assert_true(settle(&lab, &RUN[i]));
        lab.term = 6;
        assert_false(settle(&lab, &RUN[cut])); /* a run cannot continue in another term */
        assert_not_settled(&lab);
        for (uint32_t i = 0; i < 3; i++)
            assert_true(settle(&lab, &RUN[i]));
        assert_settled_once(&lab);
        lab_fini(&lab);
    }
}

/* The two leaders split the epochs differently. */
TEST(a_run_that_was_cut_off_may_be_followed_by_a_longer_one)
{
    struct lab lab;
    lab_play(&lab);
    assert_true(settle(&lab, &RUN[0]));
    close_through(&lab, 4);
    lab.term = 6;
    for (uint32_t i = 0; i < 3; i++) {
        struct item item = RUN[i];
        item.through = 4;
        assert_true(settle(&lab, &item));
    }
    assert_true(range_state_settle_next(lab.replicas[0].state) == FIRST_EPOCH + 5);
    assert_int_equal(receipt_of(&lab, 1, 1).outcome, OUTCOME_WON);
    assert_int_equal(page_of(&lab, 1)->reactions, 3);
    lab_fini(&lab);
}

static void assert_ignored(struct lab *lab, const struct item *item)
{
    const uint64_t before = engine_digest(engine_of(lab));
    const uint64_t next = range_state_settle_next(lab->replicas[0].state);
    const uint64_t last_hlc = range_state_last_hlc(lab->replicas[0].state);
    lab->us += 5;
    assert_false(settle(lab, item));
    assert_true(lab->replicas[0].applied.all_settled_next == 0);
    assert_true(engine_digest(engine_of(lab)) == before);
    assert_true(range_state_settle_next(lab->replicas[0].state) == next);
    assert_true(range_state_last_hlc(lab->replicas[0].state) == last_hlc);
}

TEST(parts_out_of_their_order_are_ignored)
{
    struct lab lab;
    lab_play(&lab);
    assert_ignored(&lab, &RUN[1]);
    assert_ignored(&lab, &RUN[2]);
    assert_true(settle(&lab, &RUN[0]));
    assert_ignored(&lab, &RUN[2]);
    assert_true(settle(&lab, &RUN[1]));
    assert_ignored(&lab, &RUN[1]);
    assert_true(settle(&lab, &RUN[2]));
    assert_settled_once(&lab);
    lab_fini(&lab);
}

TEST(a_settlement_that_does_not_begin_where_the_last_ended_is_ignored)
{
    struct lab lab;
    lab_play(&lab);
    close_through(&lab, 5);
    struct item item = {.from = 1, .through = 1, .part = 1, .parts = 1, .awarded = 1};
    assert_ignored(&lab, &item); /* a gap */
    item.from = 0;
    assert_true(settle(&lab, &item)); /* through 1 */
    for (item.from = 0; item.from <= 1; item.from++) {
        item.through = 3;
        assert_ignored(&lab, &item); /* overlapping */
    }
    item.from = 2;
    assert_true(settle(&lab, &item));
    assert_true(range_state_settle_next(lab.replicas[0].state) == FIRST_EPOCH + 4);
    lab_fini(&lab);
}

TEST(an_epoch_that_is_open_is_not_settled)
{
    struct lab lab;
    lab_play(&lab);
    assert_true(range_state_open_epoch(lab.replicas[0].state) == FIRST_EPOCH + 1);
    struct item item = {.part = 1, .parts = 1, .awarded = 1};
    for (item.through = 1; item.through <= 3; item.through++)
        assert_ignored(&lab, &item);
    item.through = 0;
    assert_true(settle(&lab, &item));
    lab_fini(&lab);
}

/* An ignored record does not start another run, so the current one continues. */
TEST(an_ignored_record_does_not_disturb_an_unfinished_run)
{
    struct lab lab;
    lab_play(&lab);
    assert_true(settle(&lab, &RUN[0]));
    const struct item too_late = {.through = 1, .part = 1, .parts = 1};
    assert_ignored(&lab, &too_late);
    const struct item gap = {.from = 1, .through = 1, .part = 1, .parts = 1};
    assert_ignored(&lab, &gap);
    uint8_t body[200];
    struct record cut_short = {.kind = RECORD_SETTLE, .body = body};
    cut_short.body_bytes = encode(&RUN[0], body, sizeof body) - 1;
    assert_true(apply(&lab, &cut_short)->ignored);
    assert_true(settle(&lab, &RUN[1]));
    assert_true(settle(&lab, &RUN[2]));
    assert_settled_once(&lab);
    lab_fini(&lab);
}

TEST(claims_and_closes_between_the_parts_change_nothing_about_them)
{
    struct lab lab;
    lab_play(&lab);
    assert_true(settle(&lab, &RUN[0]));
    assert_int_equal(click(&lab, 3, 1, 0), OUTCOME_PENDING); /* of a later epoch */
    assert_true(settle(&lab, &RUN[1]));
    close_through(&lab, 2);
    assert_int_equal(click(&lab, 4, 1, 2), OUTCOME_FOUND);
    assert_true(settle(&lab, &RUN[2]));
    assert_settled_once(&lab);
    assert_int_equal(receipt_of(&lab, 3, 1).outcome, OUTCOME_PENDING);
    assert_true(receipt_of(&lab, 1, 1).final_epoch == FIRST_EPOCH + 3); /* the current open epoch */
    lab_fini(&lab);
}

/* From level 3 on, so that each decision appears once, and in order, in the event feed. */
TEST(each_decided_claim_gets_its_own_stamp)
{
    struct lab lab;
    lab_init(&lab);
    struct record barrier = {.kind = RECORD_BARRIER, .level = 3};
    assert_false(apply(&lab, &barrier)->ignored);
    assert_int_equal(click(&lab, 1, 1, 0), OUTCOME_PENDING);
    assert_int_equal(click(&lab, 2, 1, 0), OUTCOME_PENDING);
    close_through(&lab, 0);
    assert_true(settle(&lab, &RUN[0]));
    assert_true(settle(&lab, &RUN[1]));
    const uint64_t before = range_state_last_hlc(lab.replicas[0].state);
    assert_true(settle(&lab, &RUN[2]));
    assert_settled_once(&lab);

    assert_true(range_state_last_hlc(lab.replicas[0].state) == before + 2);
    const struct decisions *decisions = &engine_of(&lab)->decisions;
    assert_int_equal(decisions->count, 2);
    assert_int_equal(decisions->list[0].kind, DECISION_WON);
    assert_int_equal(decisions->list[1].kind, DECISION_LOST);
    assert_true(decisions->list[0].hlc == before + 1);
    assert_true(decisions->list[1].hlc == before + 2);
    assert_true(decisions->list[1].log_index == lab.replicas[0].index);
    lab_fini(&lab);
}

/* Replicas are compared after each record. */
TEST(replicas_agree_on_any_sequence_of_parts)
{
    struct rng rng;
    rng_init(&rng, 31);
    uint32_t whole = 0, ignored = 0;
    for (uint32_t game = 0; game < 60; game++) {
        struct lab lab;
        lab_init(&lab);
        uint64_t open = 0;
        uint32_t seqs[10] = {0};
        for (uint32_t i = 0; i < 150; i++) {
            const uint64_t before = range_state_settle_next(lab.replicas[0].state);
            const uint32_t player = (uint32_t)rng_below(&rng, 10);
            if (rng_chance(&rng, 1, 5))
                close_through(&lab, open++);
            else if (rng_chance(&rng, 1, 3))
                (void)click(&lab, player, ++seqs[player], (uint32_t)rng_below(&rng, 3));
            lab.term += rng_chance(&rng, 1, 20);
            const uint32_t parts = 1 + (uint32_t)rng_below(&rng, 2);
            const struct item item = {
                .from = before - FIRST_EPOCH + (rng_chance(&rng, 1, 8) ? 1 : 0),
                .through = before - FIRST_EPOCH + 1,
                .part = 1 + (uint32_t)rng_below(&rng, parts),
                .parts = parts,
                .awarded = 1 + (uint32_t)rng_below(&rng, 4),
                .winner = 1 + player,
                .fires = 1,
            };
            ignored += !settle(&lab, &item);
            const uint64_t after = range_state_settle_next(lab.replicas[0].state);
            assert_true(after == before || after == before + 2);
            assert_true(after <= range_state_open_epoch(lab.replicas[0].state));
            whole += after > before;
        }
        lab_fini(&lab);
    }
    assert_true(whole > 100);
    assert_true(ignored > 100);
}
