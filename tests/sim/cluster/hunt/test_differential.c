/* tests/sim/cluster/hunt/test_differential.c -- Differential test of the engine against the model,
 * with random hunts and players (game.h). A failure prints seed=.
 *
 * CAIRN_DIFFERENTIAL_ACTIONS sets the number of actions (default 1000000), and
 * CAIRN_DIFFERENTIAL_SEED the first seed (default 1). */
#include <inttypes.h>
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/engine_photos.h"
#include "cluster/ranges/range_capacity.h"
#include "cluster/values/levels.h"
#include "tests/lib/environment.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/game_prizes.h"
#include "tests/sim/lib/game_timed.h"
#include "tests/sim/lib/generate_questions.h"
#include "tests/sim/lib/generate_timer.h"
#include "tests/sim/model/model_photos.h"

#define ACTIONS_DEFAULT UINT64_C(1000000)
#define HIGH_GAMES      200
#define CORRECTED_GAMES 300
#define ROUTED_GAMES    150
#define QUESTION_GAMES  120
#define PHOTO_GAMES     80
#define TIMED_GAMES     200
#define PRIZE_GAMES     80

static void assert_same(const char *failure)
{
    if (failure[0] != '\0')
        fail_msg("%s", failure);
}

/* Compares the final state, and frees the game. */
static void finish(struct game *game)
{
    game_compare_everything(game);
    game_fini(game);
    assert_same(game->failure);
}

static void raise_capacity(struct game *game)
{
    game->players_max += 3;
    const struct range_capacity capacity = range_capacity_of(game->players_max, 1, LEVEL_CAPACITY);
    engine_raise_capacity(game->engine, capacity.players, RANGE_RECEIPTS_MAX);
    model_limit_players(game->model, game->players_max);
}

/* Plays one seed's hunt to its end and past it, while players are corrected. */
static uint64_t play_corrected_game(uint64_t seed)
{
    struct game game = {.seed = seed};
    game_init(&game);
    game_raise_level(&game, seed % 2 == 0 ? LEVEL_CORRECTIONS : LEVEL_NEWEST);
    const uint64_t actions = rng_between(&game.rng, 200, 1500);
    const uint64_t gap_us = (uint64_t)game.spec.length_ms * 1000 * 7 / actions;
    while (game.played < actions) {
        game_play_entry(&game, gap_us);
        if (rng_chance(&game.rng, 1, 3))
            game_play_correction(&game);
    }
    finish(&game);
    return game.corrected;
}

/* Plays one seed's hunt to its end and past it. */
static uint64_t play_game(uint64_t seed, bool high, uint32_t outcomes[OUTCOME_COUNT])
{
    struct game game = {.seed = seed, .high = high};
    game_init(&game);
    const uint64_t actions = rng_between(&game.rng, 200, 2500);
    const uint64_t gap_us = (uint64_t)game.spec.length_ms * 1000 * 7 / actions;
    while (game.played < actions) {
        if (high && game.played > actions / 3) {
            game.level = 2;
            model_level(game.model, 0, 2);
        }
        if (game.log_index % 16 == 0)
            raise_capacity(&game);
        game_play_entry(&game, gap_us);
    }
    for (int i = 0; i < OUTCOME_COUNT; i++)
        outcomes[i] += game.outcomes[i];
    finish(&game);
    return game.played;
}

/* Moves the clock to `closes_at` or the end of the grace period, or to a microsecond earlier, if
 * that is near. Returns true if it did. */
static bool stop_at_deadline(struct game *game, uint64_t gap_us)
{
    const struct definition *hunt = game_hunt(game);
    const uint64_t now_us = GAME_START_US + game->clock_us,
                   closes_us = (uint64_t)hunt->closes_at_ms * 1000;
    const uint64_t next_us = closes_us + (now_us < closes_us ? 0 : UINT64_C(1000) * hunt->late_ms);
    if (now_us >= next_us || next_us - now_us > 2 * gap_us)
        return false;
    game->clock_us = next_us - GAME_START_US - (next_us - now_us > 1);
    return true;
}

/* Plays a hunt with routes, whose pages are compared throughout because they empty at closing. One
 * player joins at a random time, or as soon as the hunt has closed. */
static void play_routed_game(uint64_t seed, struct model_paths *paths)
{
    struct game game = {.seed = seed, .routed = true};
    game_init(&game);
    game_raise_level(&game, seed % 3 == 0 ? LEVEL_ROUTES : LEVEL_LATE_JOINS);
    game.absent = generate_player(game.players, 0);
    const uint64_t actions = rng_between(&game.rng, 200, 1500);
    const uint64_t gap_us = (uint64_t)game.spec.length_ms * 1000 * 7 / actions;
    while (game.played < actions) {
        game_play_entry(&game, stop_at_deadline(&game, gap_us) ? 0 : gap_us);
        const struct definition *hunt = game_hunt(&game);
        const bool closed = hunt->has_closes_at &&
                            GAME_START_US + game.clock_us >= (uint64_t)hunt->closes_at_ms * 1000;
        if (game.absent != NULL && (closed || rng_chance(&game.rng, 5, (uint32_t)actions))) {
            game_join(&game, game.absent, &(struct name){""});
            game.absent = NULL;
        }
        if (rng_chance(&game.rng, 1, 5))
            game_play_correction(&game);
        game_compare_view(&game, game_any_player(&game));
    }
    model_paths_add(paths, model_path_counts(game.model));
    finish(&game);
}

/* Expires photos as if about one, two or three days had passed. */
static void play_expiry(struct game *game)
{
    const uint64_t days = rng_between(&game->rng, 1, 3);
    const uint64_t now_ms = hlc_us(game->last_hlc) / 1000 + days * 86400000 - 3000;
    engine_expire_photos(game->engine, now_ms);
    model_expire_photos(game->model, now_ms);
}

/* Plays a hunt that gets questions, and perhaps photo treasures, once the level has risen, with
 * corrections and erasures. */
static void play_question_game(uint64_t seed, bool photos, struct model_paths *paths,
                               struct backdating *backdating)
{
    struct game game = {.seed = seed,
                        .high = seed % 8 == 0,
                        .routed = true,
                        .questions = true,
                        .photos = photos,
                        .backdating = backdating};
    game_init(&game);
    game_raise_level(&game, LEVEL_QUESTIONS - 1);
    const uint64_t actions = rng_between(&game.rng, 200, 1500);
    const uint64_t gap_us = (uint64_t)game.spec.length_ms * 1000 * 7 / actions;
    while (game.played < actions) {
        if (game.level < LEVEL_QUESTIONS && game.played > actions / 20) {
            game_raise_level(&game, LEVEL_NEWEST);
            game.routed = seed % 3 == 0; /* a route keeps players from most questions */
            if (game.version_count < GAME_UPLOADS_MAX)
                game_activate(&game, game_draw_version(&game), game.epoch);
        }
        game_play_entry(&game, gap_us);
        game_play_correction(&game);
        if (!game.high && rng_chance(&game.rng, 1, 50)) {
            const struct player_id erased = game_erase(&game, game_any_player(&game));
            game_compare_player(&game, &erased);
        }
        if (photos && rng_chance(&game.rng, 1, 50))
            play_expiry(&game);
        game_compare_view(&game, game_any_player(&game));
    }
    model_paths_add(paths, model_path_counts(game.model));
    finish(&game);
}

TEST(the_engine_matches_the_model)
{
    const uint64_t wanted = environment_number("CAIRN_DIFFERENTIAL_ACTIONS", ACTIONS_DEFAULT);
    uint64_t seed = environment_number("CAIRN_DIFFERENTIAL_SEED", 1);
    uint32_t outcomes[OUTCOME_COUNT] = {0};
    uint64_t played = 0;
    uint64_t games = 0;
    for (; played < wanted; games++)
        played += play_game(seed++, false, outcomes);
    print_message("%" PRIu64 " actions in %" PRIu64 " hunts:", played, games);
    for (int i = 1; i < OUTCOME_COUNT; i++)
        print_message(" %s %u", outcome_name((enum outcome)i), outcomes[i]);
    print_message("\n");
    if (wanted < ACTIONS_DEFAULT / 4)
        return;
    /* Guard against a vacuous run: the outcomes must actually occur. */
    static const enum outcome must_occur[] = {
        OUTCOME_FOUND,    OUTCOME_TAP,      OUTCOME_NOTHING,      OUTCOME_ALREADY,
        OUTCOME_CLOSED,   OUTCOME_NOT_OPEN, OUTCOME_ENDED,        OUTCOME_TOO_FAST,
        OUTCOME_EXPIRED,  OUTCOME_REACTED,  OUTCOME_RATE_LIMITED, OUTCOME_CLOCK_SKEW,
        OUTCOME_CONFLICT, OUTCOME_STALE,    OUTCOME_INVALID,      OUTCOME_FULL,
    };
    for (size_t i = 0; i < sizeof must_occur / sizeof must_occur[0]; i++)
        assert_true(outcomes[must_occur[i]] > wanted / 1000);
}

/* At the first level, a player who reaches the last seq is locked out. */
TEST(the_engine_matches_the_model_when_seqs_wrap_around)
{
    const uint64_t first = environment_number("CAIRN_DIFFERENTIAL_SEED", 1);
    uint32_t outcomes[OUTCOME_COUNT] = {0};
    for (uint64_t seed = first; seed < first + HIGH_GAMES; seed++)
        (void)play_game(seed, true, outcomes);
    assert_true(outcomes[OUTCOME_STALE] > 1000);
    assert_true(outcomes[OUTCOME_CONFLICT] > 1000);
}

TEST(the_engine_matches_the_model_with_corrections)
{
    const uint64_t first = environment_number("CAIRN_DIFFERENTIAL_SEED", 1);
    uint64_t corrected = 0;
    for (uint64_t seed = first; seed < first + CORRECTED_GAMES; seed++)
        corrected += play_corrected_game(seed);
    assert_true(corrected > 10 * CORRECTED_GAMES);
}

TEST(the_engine_matches_the_model_with_routes_answers_and_late_claims)
{
    const uint64_t first = environment_number("CAIRN_DIFFERENTIAL_SEED", 1);
    struct model_paths paths = {0};
    for (uint64_t seed = first; seed < first + ROUTED_GAMES; seed++)
        play_routed_game(seed, &paths);
    const char *missed = model_paths_missed(&paths, 20);
    if (missed != NULL)
        fail_msg("too rare: %s", missed);
}

TEST(the_engine_matches_the_model_with_questions_and_grants)
{
    const uint64_t first = environment_number("CAIRN_DIFFERENTIAL_SEED", 1);
    struct model_paths paths = {0};
    struct backdating backdating = {0};
    for (uint64_t seed = first; seed < first + QUESTION_GAMES; seed++)
        play_question_game(seed, false, &paths, &backdating);
    assert_in_range(backdating.added, 10, UINT32_MAX);
    assert_in_range(backdating.replaced, 10, UINT32_MAX);
    assert_in_range(backdating.kept, 10, UINT32_MAX);
    const char *missed = model_question_paths_missed(&paths, 10);
    if (missed != NULL)
        fail_msg("too rare: %s", missed);
}

TEST(the_engine_matches_the_model_with_photos)
{
    const uint64_t first = environment_number("CAIRN_DIFFERENTIAL_SEED", 1);
    struct model_paths paths = {0};
    struct backdating backdating = {0};
    for (uint64_t seed = first; seed < first + PHOTO_GAMES; seed++)
        play_question_game(seed, true, &paths, &backdating);
    assert_in_range(paths.counts[MODEL_PATH_PHOTO_EXPIRED], 10, UINT32_MAX);
    const char *missed = model_photo_paths_missed(&paths, 10);
    if (missed != NULL)
        fail_msg("too rare: %s", missed);
}

/* Returns a hunt without other rules, so that most actions reach their question, and gives it as
 * many players as the range holds. */
static struct definition *draw_quiz(struct game *game)
{
    game->spec.features = GENERATE_PLAIN;
    game->spec.treasures = 200;
    struct definition *definition = generate_definition(&game->rng, &game->spec);
    generate_questions(&game->rng, definition);
    definition->keep_answers = true;
    definition->lobby = false;
    generate_players_free(game->players);
    game->players = generate_players_new(&game->rng, game->players_max, GAME_HUNT, definition);
    generate_named_claims(game->players);
    return definition;
}

TEST(the_engine_matches_the_model_while_the_attempts_fill_up)
{
    struct game game = {.seed = 1, .questions = true, .players_max = 60};
    game_init(&game);
    game_raise_level(&game, LEVEL_NEWEST);
    game_activate(&game, draw_quiz(&game), game.epoch);
    struct usage usage;
    do {
        game_play_entry(&game, 0);
        usage = engine_usage(game.engine, RESOURCE_ATTEMPTS);
        assert_in_range(game.played, 0, 100000);
    } while (usage.used < usage.capacity);
    const uint32_t before = game.outcomes[OUTCOME_FULL];
    for (uint32_t i = 0; i < 100; i++)
        game_play_entry(&game, 0);
    assert_true(game.outcomes[OUTCOME_FULL] > before);
    finish(&game);
}

/* Some claims and repairs need two rows at once, which the last free one cannot satisfy. */
TEST(the_engine_matches_the_model_when_timers_fill_the_attempts_table)
{
    struct model_paths paths = {0};
    for (uint64_t seed = 1; seed <= 2; seed++) {
        struct game game = {.seed = seed, .questions = true, .players_max = 60};
        game_init(&game);
        game_raise_level(&game, LEVEL_NEWEST);
        game_activate(&game, draw_quiz(&game), game.epoch);
        for (struct usage usage = {.capacity = 100}; usage.used + 40 < usage.capacity;) {
            game_play_entry(&game, 0);
            usage = engine_usage(game.engine, RESOURCE_ATTEMPTS);
            assert_in_range(game.played, 0, 100000);
        }
        struct definition *definition = generate_definition(&game.rng, &game.spec);
        while (!definition_has_timer(definition))
            generate_timer(&game.rng, &game.spec, NULL, definition);
        game_activate(&game, definition, game.epoch);
        generate_timed_play(game.players, &game.spec);
        for (uint32_t i = 0; i < 150; i++) {
            struct correction repair;
            game_play_entry(&game, (uint64_t)game.spec.length_ms * 1000 / 150);
            generate_repair(game.players, &game.rng, (int64_t)(hlc_us(game.last_hlc) / 1000),
                            &repair);
            game_correct(&game, repair);
        }
        model_paths_add(&paths, model_path_counts(game.model));
        finish(&game);
    }
    assert_in_range(paths.counts[MODEL_PATH_TIMER_FULL], 10, UINT32_MAX);
    assert_in_range(paths.counts[MODEL_PATH_REPAIR_FULL], 10, UINT32_MAX);
}

TEST(the_engine_matches_the_model_with_timers_and_divisions)
{
    const uint64_t first = environment_number("CAIRN_DIFFERENTIAL_SEED", 1);
    const uint64_t scale =
        environment_number("CAIRN_DIFFERENTIAL_ACTIONS", ACTIONS_DEFAULT) / (ACTIONS_DEFAULT / 4);
    struct timed_games games = {0};
    for (uint64_t seed = first; seed < first + TIMED_GAMES * (scale > 0 ? scale : 1); seed++) {
        timed_games_play(&games, seed);
        assert_same(games.failure);
    }
    const char *missed = model_timer_paths_missed(&games.paths, 10);
    if (missed != NULL)
        fail_msg("too rare: %s", missed);
    assert_in_range(games.paths.counts[MODEL_PATH_FINISH_ALONE], 1, UINT32_MAX);
    assert_in_range(games.paths.counts[MODEL_PATH_REPAIR_VOIDS_TWO], 1, UINT32_MAX);
    assert_in_range(games.shared_times, 10, UINT32_MAX);
    assert_in_range(games.frozen_boards, 10, UINT32_MAX);
    assert_in_range(games.restores, 10, UINT32_MAX);
    assert_in_range(games.restores_under_play, 10, UINT32_MAX);
    assert_in_range(games.deletions, 10, UINT32_MAX);
    assert_in_range(games.forgotten_pauses, 10, UINT32_MAX);
    assert_in_range(games.long_calendars, 1, UINT32_MAX);
    assert_in_range(games.long_requires, 1, UINT32_MAX);
}

TEST(the_engine_matches_the_model_with_gifts_and_sold_out_claims)
{
    const uint64_t first = environment_number("CAIRN_DIFFERENTIAL_SEED", 1);
    const uint64_t scale =
        environment_number("CAIRN_DIFFERENTIAL_ACTIONS", ACTIONS_DEFAULT) / (ACTIONS_DEFAULT / 4);
    struct timed_games games = {0};
    for (uint64_t seed = first; seed < first + PRIZE_GAMES * (scale > 0 ? scale : 1); seed++) {
        timed_games_play_prizes(&games, seed);
        assert_same(games.failure);
    }
    const char *missed = model_gift_paths_missed(&games.paths, 10);
    if (missed != NULL)
        fail_msg("too rare: %s", missed);
    assert_in_range(games.paths.counts[MODEL_PATH_PRIZE_AFTER_FINISH], 1, UINT32_MAX);
    assert_in_range(games.frozen_boards, 10, UINT32_MAX);
    assert_in_range(games.restores, 10, UINT32_MAX);
    assert_in_range(games.restores_under_play, 10, UINT32_MAX);
    assert_in_range(games.deletions, 10, UINT32_MAX);
}

TEST(the_engine_matches_the_model_when_no_space_is_left_for_sold_out_claims)
{
    struct game game = {.seed = 1, .questions = true, .prizes = true, .players_max = 60};
    game_init(&game);
    game_raise_level(&game, LEVEL_NEWEST);
    struct definition *definition = draw_quiz(&game);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct treasure *treasure = &definition->treasures[i];
        treasure->supply = treasure->choice_count == 0 && treasure->tries == 0 && !treasure->skip;
    }
    game_activate(&game, definition, game.epoch);
    const uint64_t *counts = model_path_counts(game.model)->counts;
    while (counts[MODEL_PATH_SOLD_OUT_FULL] < 20) {
        game_play_entry(&game, 0);
        if (game.log_index % 64 == 0)
            game_settle(&game);
        assert_in_range(game.played, 0, 100000);
    }
    assert_in_range(counts[MODEL_PATH_SOLD_OUT_KEPT], 20, UINT32_MAX);
    finish(&game);
}

TEST(the_engine_matches_the_model_when_erasures_reorder_equal_times_beyond_the_top_list)
{
    struct timed_games games = {0};
    timed_games_play_crowd(&games, environment_number("CAIRN_DIFFERENTIAL_SEED", 1));
    assert_same(games.failure);
    assert_in_range(games.shared_times, BOARD_TOP, UINT32_MAX);
}

TEST(the_model_orders_the_stations_of_the_reference_vector)
{
    static const char id[] = "4be0643f-1d98-573b-97cd-ca98a65347dd";
    struct player_id player;
    assert_int_equal(player_id_parse(&player, id, strlen(id)), STATUS_OK);
    assert_true(model_route_key(&player, "gate") == UINT64_C(0xe3b56925f3d74191));
    assert_true(model_route_key(&player, "elm") < model_route_key(&player, "oak"));
    struct name stations[] = {{"gate"}, {"zoo"}, {"pond"}, {"trees"}};
    struct hunt_route route = {
        .order = ROUTE_ORDER_ROTATE, .station_count = 4, .stations = stations};
    static const uint32_t rotated[] = {2, 3, 0, 1}, shuffled[] = {2, 3, 1, 0};
    uint32_t order[STATIONS_MAX];
    model_route_order(&route, &player, order);
    assert_memory_equal(order, rotated, sizeof rotated);
    route.order = ROUTE_ORDER_SHUFFLE;
    model_route_order(&route, &player, order);
    assert_memory_equal(order, shuffled, sizeof shuffled);
}
