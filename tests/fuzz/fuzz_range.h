/* tests/fuzz/fuzz_range.h -- A small range for fuzzing. Players and treasures are few and encoded
 * in a byte or two, so that actions collide. */
#ifndef CAIRN_TESTS_FUZZ_FUZZ_RANGE_H
#define CAIRN_TESTS_FUZZ_FUZZ_RANGE_H

#include <stdio.h>

#include "cluster/base/hlc.h"
#include "cluster/hunt/engine.h"
#include "cluster/values/correction.h"
#include "cluster/values/settings.h"
#include "tests/fuzz/fuzz.h"
#include "tests/lib/sample_photos.h"

#define FUZZ_EPOCH_MS    1000
#define FUZZ_FIRST_EPOCH UINT64_C(1790000000)
#define FUZZ_HUNTS       2
#define FUZZ_TREASURES   8

static inline struct settings fuzz_settings(void)
{
    return (struct settings){.cluster_id = 1,
                             .first_epoch = FUZZ_FIRST_EPOCH,
                             .ranges = 1,
                             .founding_replicas = 1,
                             .epoch_ms = FUZZ_EPOCH_MS,
                             .players_max = 12};
}

static inline uint64_t fuzz_start(void)
{
    return epoch_start(FUZZ_FIRST_EPOCH, FUZZ_EPOCH_MS);
}

static inline struct player_id fuzz_player(uint8_t who)
{
    return (struct player_id){.bytes = {(uint8_t)(who % 16), 1, 2, 3}};
}

/* Biased towards valid actions: clicks on treasures, known emoji, correct clocks. */
static inline struct action fuzz_action(struct fuzz_input *input, uint64_t stamp)
{
    const uint8_t how = fuzz_u8(input);
    struct action action = {
        .kind = how % 4 == 3 ? ACTION_REACTION : ACTION_CLAIM,
        .hunt = how / 4 % 16 == 15 ? 9 : (how / 64) % FUZZ_HUNTS,
        .player = fuzz_player(fuzz_u8(input)),
        .time_ms = (int64_t)(hlc_us(stamp) / 1000),
    };
    action.seq = 1 + (uint32_t)fuzz_u8(input) % 40;
    const uint8_t where = fuzz_u8(input);
    if (action.kind == ACTION_CLAIM) {
        action.x = where % 10 * 100;
        action.y = where / 64;
        /* For fuzz_add_routes: an answer, which may be wrong, and a claim that was made offline. */
        if (how / 4 % 16 == 14)
            action.code.text[0] = (char)('A' + how % 4);
        if (how / 4 % 16 == 13)
            action.time_ms = (int64_t)(hlc_us(fuzz_start()) / 1000) + 1999;
        return action;
    }
    action.to = fuzz_player(where);
    action.emoji = (struct emoji){.length = 1, .text = {where >= 200 ? 'z' : 'a'}};
    return action;
}

/* The bits of `rules` select the treasure's rules, so that all combinations occur. */
static inline void fuzz_treasure(struct treasure *treasure, uint16_t index, uint8_t rules)
{
    (void)snprintf(treasure->id.text, sizeof treasure->id.text, "t%u", (unsigned)index);
    treasure->number = index;
    treasure->x = index * 100;
    treasure->radius = 10;
    treasure->points = 10U * index + 1;
    /* A new version may not change which treasures are limited. */
    treasure->supply = index % 2 == 0 ? 1 + (rules & 3U) : 0;
    if ((rules & 4) != 0 && index > 0) {
        treasure->requires_count = 1;
        static uint16_t previous[FUZZ_TREASURES];
        previous[index] = (uint16_t)(index - 1);
        treasure->requires = &previous[index];
    }
    if ((rules & 8) != 0) {
        treasure->taps_count = 2;
        treasure->taps_within_ms = 5000;
    }
    treasure->unlock_reactions = (rules & 16) != 0 ? 1 : 0;
    if ((rules & 32) != 0) {
        treasure->decay_per_ms = 500;
        treasure->decay_points = 2;
    }
    if ((rules & 64) != 0) {
        treasure->has_window = true;
        treasure->window_from_ms = (int64_t)(hlc_us(fuzz_start()) / 1000);
        treasure->window_to_ms = treasure->window_from_ms + 20000;
    }
}

static inline struct definition *fuzz_definition(struct fuzz_input *input)
{
    const uint8_t how = fuzz_u8(input);
    const uint16_t treasures = (uint16_t)(1 + how % FUZZ_TREASURES);
    struct definition *definition = definition_new(treasures);
    struct definition_faults faults = {0};
    CHECK(definition != NULL);
    CHECK(name_set(&definition->hunt, "h", 1) == STATUS_OK);
    definition->ties = (how & 8) != 0 ? TIES_SHARED : TIES_FIRST;
    definition->rate_claims = (how & 16) != 0 ? 3 : 0;
    definition->rate_per_ms = (how & 16) != 0 ? 1000 : 0;
    definition->max_speed = (how & 32) != 0 ? 100 : 0;
    definition->claim_ttl_ms = (how & 64) != 0 ? 1000 : 0;
    definition->clock_tolerance_ms = (how & 64) != 0 ? 1000 : 0;
    definition->emoji_count = 1;
    definition->emoji[0] = (struct emoji){.length = 1, .text = "a"};
    for (uint16_t i = 0; i < treasures; i++)
        fuzz_treasure(&definition->treasures[i], i, fuzz_u8(input));
    definition_check(definition, &faults);
    CHECK(faults.count == 0);
    return definition;
}

static inline void fuzz_free_station(struct treasure *treasure)
{
    treasure->requires_count = 0;
    treasure->unlock_reactions = 0;
    treasure->has_window = false;
    treasure->window_from_ms = treasure->window_to_ms = 0;
}

/* The stations are t1, t3 and the group of t5 and t7, which are all unlimited. `last` is t0. */
static inline void fuzz_route(struct definition *definition, uint8_t how)
{
    static struct name stations[] = {{"t1"}, {"t3"}, {"pair"}};
    static struct route_start start;
    struct treasure *treasures = definition->treasures;
    const uint16_t count = definition->treasure_count;
    if (count == FUZZ_TREASURES) {
        treasures[5].one_of = treasures[7].one_of = "pair";
        treasures[6].requires_count = 0;
    }
    if (count < 4 || how % 4 == 0)
        return;
    for (uint16_t i = 1; i < count; i += 2)
        fuzz_free_station(&treasures[i]);
    start = (struct route_start){.player = fuzz_player(1), .station = stations[1]};
    definition->route = (struct hunt_route){
        .order = how % 4 == 1 ? ROUTE_ORDER_SHUFFLE : ROUTE_ORDER_ROTATE,
        .ahead = (how & 4) != 0 ? 2 : 1,
        .station_count = count == FUZZ_TREASURES ? 3 : 2,
        .stations = stations,
        .start_count = how % 4 == 3 ? 1 : 0,
        .starts = how % 4 == 3 ? &start : NULL,
    };
    if ((how & 8) != 0)
        definition->route.last = treasures[0].id;
}

/* Adds the keys of level 10 that the bits of `how` select. The answers are those of t0. */
static inline void fuzz_add_routes(struct definition *definition, uint8_t how)
{
    static struct treasure_answer answers[] = {{"a", {"A"}}, {"b", {"B"}}, {"B!", {"B"}}};
    fuzz_route(definition, how);
    if ((how & 16) != 0) {
        definition->treasures[0].answers = answers;
        definition->treasures[0].answer_count = 3;
    }
    if ((how & 32) != 0) {
        definition->has_closes_at = true;
        definition->closes_at_ms = (int64_t)(hlc_us(fuzz_start()) / 1000) + 2000;
        definition->late_ms = 3000;
    }
    if ((how & 64) != 0) {
        definition->display = "{\"language\":\"fr\"}";
        definition->treasures[0].title = "Le zoo";
        definition->treasures[0].display = "{\"question\":\"Qui ?\"}";
    }
    struct definition_faults faults = {0};
    definition_check(definition, &faults);
    CHECK(faults.count == 0);
}

/* Makes photo treasures of the unlimited ones, which are those with an odd number. */
static inline void fuzz_add_photos(struct definition *definition, uint8_t how)
{
    definition->photo_days = how % 4;
    for (uint16_t i = 1; i < definition->treasure_count; i += 2) {
        sample_photo_treasure(definition, i);
        definition->treasures[i].taps_count = definition->treasures[i].taps_within_ms = 0;
        definition->treasures[i].tries = how / 4 % 4;
    }
}

/* Adds the keys of level 14 that the bits of `how` select. The finish is t1, the start t3, and t2
 * is a timed station. */
static inline void fuzz_add_timer(struct definition *definition, uint8_t how)
{
    static struct treasure_tip tips[] = {{.text = "a"}, {.text = "b", .cost = 1, .delay_ms = 1500}};
    static uint16_t required[] = {0, 4};
    struct treasure *treasures = definition->treasures;
    const uint16_t count = definition->treasure_count;
    for (uint16_t i = 1; i < count && i <= 4; i++) {
        fuzz_free_station(&treasures[i]);
        treasures[i].decay_per_ms = treasures[i].decay_points = 0;
    }
    if (count > 4 && (how & 16) != 0) {
        treasures[2].requires = required;
        treasures[2].requires_count = 2;
        treasures[2].requires_any = 1;
        treasures[2].has_window = true;
        treasures[2].window_from_ms = (int64_t)(hlc_us(fuzz_start()) / 1000) + 1000;
        treasures[2].tips = tips;
        treasures[2].tip_count = 2;
    }
    if (count < 2)
        return;
    CHECK(code_set(&definition->join.code, "OPEN", 4) == STATUS_OK);
    definition->timer = (struct hunt_timer){.finish = treasures[1].id,
                                            .limit_ms = (how & 2) != 0 ? 1000 : 0,
                                            .penalty = (how & 2) != 0 ? 7 : 0,
                                            .cutoff_ms = (how & 4) != 0 ? 5000 : 0};
    if (count > 3 && (how & 1) != 0) {
        definition->timer.start = treasures[3].id;
        treasures[3].points = 0;
    }
    definition->player_timing = (how & 8) != 0;
    definition->claim_ttl_ms = (how & 8) != 0 ? 60000 : definition->claim_ttl_ms;
    const int64_t paused_ms = (int64_t)(hlc_us(fuzz_start()) / 1000) + 500;
    if ((how & 32) != 0)
        definition->pauses = (struct past_pauses){1, {{paused_ms, paused_ms + 300}}};
    struct definition_faults faults = {0};
    definition_check(definition, &faults);
    CHECK(faults.count == 0);
}

/* A repair whose times are each omitted, or in tenths of a second from 2 s before the range's
 * first stamp. */
static inline struct correction fuzz_repair(uint8_t who, uint8_t start, uint8_t finish)
{
    const int64_t first_ms = (int64_t)(hlc_us(fuzz_start()) / 1000) - 2000;
    return (struct correction){.kind = CORRECTION_TIME,
                               .hunt = who / 16 % FUZZ_HUNTS,
                               .player = fuzz_player(who),
                               .start_ms = start > 0 || finish == 0 ? first_ms + 100 * start : 0,
                               .finish_ms = finish > 0 ? first_ms + 100 * finish : 0};
}

/* A photo or a skip, for the treasure at the claim's position. The upload is up to 204 s old, or
 * 51 s ahead. */
static inline struct action fuzz_photo_action(struct fuzz_input *input, uint64_t stamp)
{
    struct action action = fuzz_action(input, stamp);
    const uint8_t age_s = fuzz_u8(input);
    struct name id;
    if (action.kind != ACTION_CLAIM || code_given(&action.code))
        return action;
    (void)snprintf(id.text, sizeof id.text, "t%d", (int)(action.x / 100));
    action = sample_photo_claim(
        action, &id,
        sample_photo(age_s % 4, hlc_us(stamp) / 1000 + 51000 - UINT64_C(1000) * age_s));
    if (age_s == 0)
        action.request = REQUEST_SKIP;
    return action;
}

/* Returns true if the awards so far fit a settlement's lists. Raw input records may have added
 * treasures. */
static inline bool fuzz_awards_fit(const struct engine *engine)
{
    return engine_awarded_list(engine, NULL, 0) <= FUZZ_HUNTS * FUZZ_TREASURES;
}

#endif
