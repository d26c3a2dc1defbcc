/* tests/unit/cluster/hunt/test_engine_delete_hunt.c -- After a hunt is deleted, the engine equals
 * one that never had it. */
#include <stdio.h>

#include "cluster/base/rng.h"
#include "cluster/hunt/engine_delete_hunt.h"
#include "cluster/hunt/engine_internal.h"
#include "tests/lib/test.h"
#include "tests/unit/cluster/hunt/stage.h"

#define GONE    (STAGE_HUNT + 2)
#define PLAYERS 12

static const struct emoji fire = {.length = 4, .text = "\xf0\x9f\x94\xa5"};

/* Both hunts have the same treasures: every second one is limited, and every fourth needs taps. */
static void open_hunts(struct stage *stage, bool both)
{
    stage_init_for(stage, 20, 60);
    stage->definition.emoji_count = 1;
    stage->definition.emoji[0] = fire;
    for (uint16_t i = 0; i < 20; i++) {
        stage->treasures[i].supply = i % 2 == 0 ? 3 : 0;
        stage->treasures[i].taps_count = i % 4 == 1 ? 3 : 0;
        stage->treasures[i].taps_within_ms = i % 4 == 1 ? 60000 : 0;
    }
    stage_activate(stage);
    const uint64_t epoch = epoch_of(hlc_from_us(stage_us(stage)), STAGE_EPOCH_MS);
    if (both)
        assert_int_equal(engine_activate(stage->engine, GONE, 1, &stage->definition, epoch),
                         STATUS_OK);
}

/* Applies an organiser's change to a player. */
static void do_by_hand(struct stage *stage, struct rng *rng, uint16_t hunt, bool done)
{
    const struct player_id player = stage_player((uint8_t)rng_below(rng, PLAYERS));
    const uint32_t what = (uint32_t)rng_below(rng, CORRECTION_KINDS);
    const struct correction correction = {
        .kind = (enum correction_kind)(what == 0 ? CORRECTION_BAN : what),
        .hunt = hunt,
        .player = player,
        .seq = 1 + (uint32_t)rng_below(rng, 300),
        .points = 10 * (int32_t)rng_between(rng, 1, 3),
        .key.text = {'k', (char)('0' + rng_below(rng, 3))},
        .reason = {.text_bytes = 3, .text = "why"},
    };
    const struct player_name name = {{'A', (char)('a' + rng_below(rng, 20))}};
    stage->hlc = hlc_from_us(stage_us(stage));
    const struct moment moment = {
        .hlc = stage->hlc,
        .epoch = epoch_of(stage->hlc, STAGE_EPOCH_MS),
        .log_index = ++stage->log_index,
        .level = stage->level,
    };
    struct engine_corrected corrected;
    if (done && what == 0)
        assert_int_equal(engine_name_player(stage->engine, hunt, &player, &name, moment.hlc),
                         STATUS_OK);
    else if (done)
        engine_correct(stage->engine, &correction, &moment, &corrected);
}

/* Plays the same actions; those of the hunt to be deleted only if the engine has it. */
static void play_on(struct stage *stage, uint64_t seed, bool both)
{
    struct rng rng;
    rng_init(&rng, seed);
    for (uint32_t i = 1; i <= 300; i++) {
        const uint8_t player = (uint8_t)rng_below(&rng, PLAYERS);
        struct action action =
            stage_claim(stage, player, i, 1000 * (int32_t)rng_below(&rng, 20), 0);
        if (rng_chance(&rng, 1, 5)) {
            action.kind = ACTION_REACTION;
            action.to = stage_player((uint8_t)rng_below(&rng, PLAYERS));
            action.emoji = fire;
        }
        const bool goes = rng_chance(&rng, 1, 2);
        action.hunt = goes ? GONE : STAGE_HUNT;
        stage->us += 1000;
        if (rng_chance(&rng, 1, 8))
            do_by_hand(stage, &rng, action.hunt, !goes || both);
        else if (!goes || both)
            (void)stage_judge(stage, &action);
        else
            stage->log_index++;
    }
}

/* Settles without winners, and delivers reactions to known players. */
static void settle(struct stage *stage)
{
    const uint64_t open = epoch_of(hlc_from_us(stage_us(stage)), STAGE_EPOCH_MS);
    struct engine_reaction reactions[2 * PLAYERS];
    const uint32_t count = engine_given(stage->engine, reactions, 2 * PLAYERS);
    engine_close_epoch(stage->engine);
    const struct engine_settlement settlement = {
        .through = open,
        .final_epoch = open + 1,
        .reaction_count = count,
        .reactions = reactions,
        .hlc = hlc_add(hlc_from_us(stage_us(stage)), 1),
        .log_index = ++stage->log_index,
    };
    assert_int_equal(engine_settle(stage->engine, &settlement), STATUS_OK);
    stage->us += INT64_C(1000) * STAGE_EPOCH_MS;
}

/* The old engine must not change before the last slice. */
static struct engine *delete_in_slices(struct engine *old, uint64_t work)
{
    struct engine_deletion *deletion = engine_deletion_new(old, UINT64_C(1) << GONE);
    const uint64_t digest = engine_digest(old);
    struct engine *left;
    while ((left = engine_deletion_continue(deletion, work)) == NULL)
        assert_int_equal(digest, engine_digest(old));
    engine_deletion_free(deletion);
    return left;
}

TEST(deleting_a_hunt_leaves_the_state_of_an_engine_that_never_had_it)
{
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct stage with, never;
        open_hunts(&with, true);
        open_hunts(&never, false);
        play_on(&with, seed, true);
        play_on(&never, seed, false);
        settle(&with);
        settle(&never);
        play_on(&with, seed + 100, false);
        play_on(&never, seed + 100, false);
        struct engine *old = with.engine;
        with.engine = delete_in_slices(old, seed * seed * seed);
        assert_int_equal(engine_players(with.engine), engine_players(never.engine));
        assert_int_equal(engine_receipts(with.engine), engine_receipts(never.engine));
        assert_true(engine_digest(with.engine) == engine_digest(never.engine));
        /* They stay equal as play continues. */
        play_on(&with, seed + 200, false);
        play_on(&never, seed + 200, false);
        settle(&with);
        settle(&never);
        assert_true(engine_digest(with.engine) == engine_digest(never.engine));
        engine_free(old);
        stage_fini(&with);
        stage_fini(&never);
    }
}

/* This turn's results and pages still point to its treasure names; the rest can be freed. */
TEST(a_stripped_engine_keeps_its_treasure_names_readable)
{
    struct stage stage;
    open_hunts(&stage, true);
    play_on(&stage, 1, true);
    const char *name = engine_treasure_id(stage.engine, GONE, 3);
    char expected[NAME_LENGTH_MAX + 1];
    (void)snprintf(expected, sizeof expected, "%s", name);
    engine_strip(stage.engine);
    assert_string_equal(name, expected);
    assert_ptr_equal(engine_treasure_id(stage.engine, GONE, 3), name);
    assert_null(stage.engine->players.records);
    assert_null(stage.engine->receipts.list);
    assert_null(stage.engine->names.cells);
    assert_null(stage.engine->decisions.list);
    assert_null(stage.engine->corrections.texts);
    /* Stripping is idempotent: a snapshot may have delayed it. */
    engine_strip(stage.engine);
    stage_fini(&stage);
}
