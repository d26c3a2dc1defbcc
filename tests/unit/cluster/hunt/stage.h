/* tests/unit/cluster/hunt/stage.h -- A test fixture: a small hunt on an engine, with a manual
 * clock. */
#ifndef CAIRN_TESTS_UNIT_CLUSTER_HUNT_STAGE_H
#define CAIRN_TESTS_UNIT_CLUSTER_HUNT_STAGE_H

#include <stdio.h>
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/hunt/engine.h"
#include "cluster/values/levels.h"
#include "tests/lib/engine_checks.h"
#include "tests/lib/test.h"

#define STAGE_HUNT      3
#define STAGE_RANGE     5
#define STAGE_EPOCH_MS  10000
#define STAGE_START_MS  INT64_C(1790000000000) /* an epoch's start */
#define STAGE_TREASURES 80

struct stage {
    struct engine *engine;
    struct definition definition;
    struct treasure treasures[STAGE_TREASURES];
    uint16_t requires[STAGE_TREASURES][REQUIRES_MAX];
    int64_t us; /* since STAGE_START_MS */
    uint64_t hlc;
    uint64_t log_index;
    uint32_t version;
    uint32_t level; /* LEVEL_NEWEST, unless a test of an older rule sets another */
};

/* Sets the level of the engine and of later entries. Only an unused engine can go back. */
static inline void stage_set_level(struct stage *stage, uint32_t level)
{
    stage->level = level;
    stage->hlc = engine_raise(stage->engine, level, stage->hlc, stage->log_index);
}

/* Treasure i is named "t<i>", is at (1000 i, 0), has radius 10 and is worth 100 + i. */
static inline void stage_init_limited(struct stage *stage, uint16_t treasures, uint32_t players_max,
                                      uint32_t receipts_max)
{
    memset(stage, 0, sizeof *stage);
    const struct engine_config config = {.range = STAGE_RANGE,
                                         .players_max = players_max,
                                         .receipts_max = receipts_max,
                                         .epoch_ms = STAGE_EPOCH_MS};
    stage->engine = engine_new(&config);
    assert_non_null(stage->engine);
    stage->log_index = 100;
    stage_set_level(stage, LEVEL_NEWEST);
    stage->definition.treasures = stage->treasures;
    stage->definition.treasure_count = treasures;
    for (uint16_t i = 0; i < treasures; i++) {
        struct treasure *treasure = &stage->treasures[i];
        (void)snprintf(treasure->id.text, sizeof treasure->id.text, "t%u", (unsigned)i);
        treasure->number = i;
        treasure->requires = stage->requires[i];
        treasure->x = 1000 * i;
        treasure->radius = 10;
        treasure->points = 100U + i;
    }
}

static inline void stage_init_for(struct stage *stage, uint16_t treasures, uint32_t players_max)
{
    stage_init_limited(stage, treasures, players_max, 20 * players_max);
}

static inline void stage_init(struct stage *stage, uint16_t treasures)
{
    stage_init_for(stage, treasures, 20);
}

static inline void stage_fini(struct stage *stage)
{
    engine_free(stage->engine);
}

static inline uint64_t stage_us(const struct stage *stage)
{
    return (uint64_t)(STAGE_START_MS * 1000 + stage->us);
}

/* Activates the definition in its current form. */
static inline void stage_activate(struct stage *stage)
{
    const uint64_t epoch = epoch_of(hlc_from_us(stage_us(stage)), STAGE_EPOCH_MS);
    assert_int_equal(
        engine_activate(stage->engine, STAGE_HUNT, ++stage->version, &stage->definition, epoch),
        STATUS_OK);
}

static inline struct player_id stage_player(uint8_t number)
{
    return (struct player_id){.bytes = {0xab, number, 1}};
}

/* A claim by `player`, with the current time as the client time. */
static inline struct action stage_claim(const struct stage *stage, uint8_t player, uint32_t seq,
                                        int32_t x, int32_t y)
{
    return (struct action){
        .kind = ACTION_CLAIM,
        .hunt = STAGE_HUNT,
        .seq = seq,
        .player = stage_player(player),
        .time_ms = (int64_t)(stage_us(stage) / 1000),
        .x = x,
        .y = y,
    };
}

/* The moment of the next log entry, which takes the next stamp. */
static inline struct moment stage_next(struct stage *stage)
{
    const uint64_t now = hlc_from_us(stage_us(stage));
    stage->hlc = now > stage->hlc ? now : stage->hlc + 1;
    return (struct moment){.hlc = stage->hlc,
                           .epoch = epoch_of(stage->hlc, STAGE_EPOCH_MS),
                           .log_index = ++stage->log_index,
                           .level = stage->level};
}

/* The same, a second later. */
static inline struct moment stage_later(struct stage *stage)
{
    stage->us += 1000000;
    return stage_next(stage);
}

static inline struct result stage_judge(struct stage *stage, const struct action *action)
{
    const struct moment moment = stage_next(stage);
    struct result result;
    memset(&result, 0xee, sizeof result);
    engine_judge(stage->engine, action, &moment, &result);
    return result;
}

static inline struct result stage_click(struct stage *stage, uint8_t player, uint32_t seq,
                                        int32_t x)
{
    const struct action action = stage_claim(stage, player, seq, x, 0);
    return stage_judge(stage, &action);
}

static inline struct result stage_react(struct stage *stage, uint8_t player, uint32_t seq,
                                        uint8_t to, const struct emoji *emoji)
{
    struct action action = stage_claim(stage, player, seq, 0, 0);
    action.kind = ACTION_REACTION;
    action.to = stage_player(to);
    action.emoji = *emoji;
    return stage_judge(stage, &action);
}

/* The receipt must exist. */
static inline struct result stage_receipt(const struct stage *stage, uint8_t player, uint32_t seq)
{
    const struct player_id id = stage_player(player);
    struct result result;
    memset(&result, 0xee, sizeof result);
    assert_int_equal(engine_receipt(stage->engine, STAGE_HUNT, &id, seq, &result), STATUS_OK);
    return result;
}

/* The player's page at the current time. Valid until the next call. */
static inline const struct player_page *stage_page(const struct stage *stage, uint8_t player)
{
    static struct player_page page;
    const struct player_id id = stage_player(player);
    const struct moment moment = {.hlc = hlc_from_us(stage_us(stage)), .level = stage->level};
    engine_player(stage->engine, STAGE_HUNT, &id, &moment, &page);
    return &page;
}

#endif
