#include "tests/sim/lib/game_timed.h"

#include <inttypes.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_delete_hunt.h"
#include "cluster/hunt/engine_events.h"
#include "cluster/hunt/engine_frozen.h"
#include "cluster/hunt/engine_snapshot.h"
#include "cluster/values/levels.h"
#include "tests/lib/engine_checks.h"
#include "tests/sim/lib/game_prizes.h"
#include "tests/sim/lib/generate_timer.h"
#include "tests/sim/model/model_frozen.h"
#include "tests/sim/model/model_timer.h"

/* A hunt that only the engine has. Its rows lie between those of the game, which therefore move
 * when it is deleted. */
#define NEIGHBOUR (GAME_HUNT - 1)

#define CROWD (BOARD_TOP + 100)

struct timed_game {
    struct game game;
    struct timed_games *games;
    uint32_t pause_number;
    uint64_t frozen_last; /* 0: the hunt is not frozen */
    struct frozen_view *frozen;
    const struct definition *neighbour; /* NULL: there is none */
    struct engine_restore restore;      /* its engine is NULL unless a snapshot is being written */
    uint64_t cut_digest, cut_index;
};

static int64_t now_ms(const struct game *game)
{
    return (int64_t)(hlc_us(game->last_hlc) / 1000);
}

/* --- The organiser ---------------------------------------------------------------------------- */

static void upload(struct timed_game *timed)
{
    struct game *game = &timed->game;
    struct definition *definition = game_draw_version(game);
    /* Whether a pause holds a hunt that has ended is for the range to say, not for the engine. */
    if (game->paused_at_ms != 0) {
        definition->has_closes_at = false;
        definition->closes_at_ms = definition->late_ms = 0;
    }
    uint32_t coming = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        coming += treasure->window_from_ms > now_ms(game) && treasure->requires_count == 0;
        timed->games->long_requires += treasure->requires_count == REQUIRES_MAX;
    }
    timed->games->long_calendars += coming > UPCOMING_MAX;
    game_activate(game, definition, game->epoch);
}

static void pause_hunt(struct timed_game *timed)
{
    struct game *game = &timed->game;
    const struct moment moment = game_next_moments(game, 1);
    if (game_hunt(game)->has_closes_at && now_ms(game) >= game_hunt(game)->closes_at_ms)
        return;
    struct model_version pause = {.hunt = GAME_HUNT,
                                  .version = ++timed->pause_number,
                                  .active_from_epoch = moment.epoch,
                                  .since_us = hlc_us(moment.hlc)};
    CHECK(model_pause(game->model, &pause, moment.hlc));
    game->paused_at_ms = now_ms(game);
}

static void resume_hunt(struct timed_game *timed)
{
    struct game *game = &timed->game;
    const bool extends = rng_chance(&game->rng, 1, 2);
    struct definition *definition = definition_copy(game_hunt(game));
    struct definition *modelled = definition_copy(game->modelled);
    CHECK(definition != NULL && modelled != NULL);
    (void)game_next_moments(game, 1);
    timed->games->forgotten_pauses +=
        definition_has_timer(definition) && definition->pauses.count == TIMER_PAUSES_MAX;
    definition_end_pause(definition, game->paused_at_ms, (uint64_t)now_ms(game), !extends);
    if (extends)
        model_extend(modelled, game->paused_at_ms, now_ms(game));
    model_remember_pause(modelled, game->paused_at_ms, now_ms(game));
    definition->resumes = modelled->resumes = timed->pause_number;
    game->paused_at_ms = 0;
    game_activate_both(game, definition, modelled, game->epoch);
}

static void set_division(struct game *game, const struct player_id *player)
{
    const struct name id =
        rng_chance(&game->rng, 1, 6) ? (struct name){""} : generate_division(&game->rng);
    const struct moment moment = game_next_moments(game, 1);
    const struct model_player_command command = {
        .hunt = GAME_HUNT, .player = *player, .epoch = moment.epoch, .hlc = moment.hlc};
    struct model_page page;
    if ((engine_set_division(game->engine, GAME_HUNT, player, &id, moment.hlc) == STATUS_OK) !=
        model_player(game->model, GAME_HUNT, player, &page))
        game_fail(game, "a change of division has another status");
    model_set_division(game->model, &command, id.text, strlen(id.text));
}

static void correct_any(struct game *game)
{
    const uint64_t dice = rng_below(&game->rng, 100);
    struct correction correction;
    if (dice < 20) {
        generate_repair(game->players, &game->rng, now_ms(game), &correction);
        game_correct(game, correction);
    } else if (dice < 35) {
        game_play_correction(game);
    } else if (dice < 45) {
        set_division(game, game_any_player(game));
    } else if (dice < 55) {
        const struct name division = generate_division(&game->rng);
        game_join(game, game_any_player(game), &division);
    } else if (dice < 57 && !game->high) {
        const struct player_id erased = game_erase(game, game_any_player(game));
        game_compare_player(game, &erased);
    }
}

/* --- Reads ------------------------------------------------------------------------------------ */

static void compare_frozen(struct timed_game *timed)
{
    static struct model_board expected;
    struct game *game = &timed->game;
    if (timed->frozen_last == 0)
        return;
    CHECK(frozen_view_update(&timed->frozen, game->engine, GAME_HUNT,
                             epoch_start(timed->frozen_last + 1, game->epoch_ms)));
    model_frozen_board(game->model, GAME_HUNT, 1, timed->frozen_last, game->epoch, &expected);
    game_compare_entries(game, timed->frozen->board, &expected);
    timed->games->frozen_boards += expected.count > 0;
}

/* Each finish's event has its time, and a player's events add up to their score. */
static void compare_events(struct game *game)
{
    static struct engine_event_position positions[1 << 13];
    static struct hunt_event list[sizeof positions / sizeof positions[0]];
    struct engine_events events = {.hunt = GAME_HUNT,
                                   .types = HUNT_EVENTS_ALL,
                                   .before = UINT64_MAX,
                                   .looks = UINT32_MAX,
                                   .capacity = sizeof positions / sizeof positions[0],
                                   .positions = positions};
    engine_first_events(game->engine, &events);
    CHECK(events.through == UINT64_MAX);
    for (uint32_t i = 0; i < events.count; i++) {
        struct hunt_event_texts texts;
        engine_read_event(game->engine, &positions[i], &texts, &list[i]);
        if ((i > 0 && list[i].hlc <= list[i - 1].hlc) ||
            !model_agrees_on_seconds(game->model, GAME_HUNT, &list[i].player, list[i].hlc,
                                     list[i].elapsed_s))
            game_fail(game, "event %u is out of order, or wrongly has %u s", i, list[i].elapsed_s);
    }
    for (uint32_t at = 0; at < model_records(game->model); at++) {
        struct player_id player;
        struct model_page page;
        int64_t sum = 0;
        model_record_at(game->model, at, &(uint16_t){0}, &player);
        CHECK(model_player(game->model, GAME_HUNT, &player, &page));
        for (uint32_t i = 0; i < events.count; i++)
            sum += player_id_equal(&list[i].player, &player) ? list[i].points : 0;
        if ((sum > 0 ? sum : 0) != page.score)
            game_fail(game, "events add up to %" PRId64 ", not %" PRId64, sum, page.score);
    }
}

/* --- Snapshots and deletion ------------------------------------------------------------------- */

static uint8_t block[ENGINE_BLOCK_BYTES_MAX];

static struct writer block_writer(void)
{
    struct writer writer;
    writer_init(&writer, block, sizeof block);
    return writer;
}

static struct reader block_reader(const struct writer *writer)
{
    struct reader reader;
    CHECK(writer_ok(writer));
    reader_init(&reader, block, writer->used);
    return reader;
}

static void copy_hunt(struct timed_game *timed, uint16_t hunt)
{
    struct writer writer = block_writer();
    engine_put_hunt(timed->game.engine, hunt, &writer);
    struct reader reader = block_reader(&writer);
    uint32_t version;
    const struct definition *definition = engine_definition(timed->game.engine, hunt, &version);
    CHECK(engine_restore_hunt(&timed->restore, &reader) == STATUS_OK);
    CHECK(engine_restore_active(&timed->restore, hunt, version, definition) == STATUS_OK);
}

static void begin_snapshot(struct timed_game *timed)
{
    struct game *game = &timed->game;
    timed->cut_digest = engine_digest(game->engine);
    timed->cut_index = game->log_index;
    timed->restore = (struct engine_restore){.engine = engine_new(&game->config),
                                             .level = game->level,
                                             .ranges = 1,
                                             .last_hlc = game->last_hlc,
                                             .last_index = game->log_index};
    uint64_t settled;
    if (engine_settled_through(game->engine, &settled))
        timed->restore.settle_next = settled + 1;
    CHECK(timed->restore.engine != NULL && engine_cut(game->engine) == STATUS_OK);
    struct writer writer = block_writer();
    engine_put_head(game->engine, &writer);
    struct reader reader = block_reader(&writer);
    CHECK(engine_restore_head(&timed->restore, &reader) == STATUS_OK);
    if (timed->neighbour != NULL)
        copy_hunt(timed, NEIGHBOUR);
    copy_hunt(timed, GAME_HUNT);
}

/* Frees the game's engine. */
static void replace_engine(struct timed_game *timed, struct engine *engine)
{
    frozen_view_free(&timed->frozen);
    engine_free(timed->game.engine);
    timed->game.engine = engine;
}

/* The snapshot must have the state of its beginning. If that is still the present, the game goes on
 * with the restored engine. */
static void end_snapshot(struct timed_game *timed, bool is_present)
{
    struct game *game = &timed->game;
    enum status status = STATUS_OK;
    for (enum engine_list list = 0; list < ENGINE_LISTS; list++) {
        while (status == STATUS_OK && engine_cut_left(game->engine, list) > 0) {
            struct writer writer = block_writer();
            engine_put_block(game->engine, list, &writer);
            struct reader reader = block_reader(&writer);
            status = engine_restore_block(&timed->restore, list, &reader);
        }
    }
    engine_cut_end(game->engine);
    if (status == STATUS_OK)
        status = engine_restore_finish(&timed->restore);
    if (status != STATUS_OK || engine_digest(timed->restore.engine) != timed->cut_digest)
        game_fail(game, "the snapshot of entry %" PRIu64 " restores to another state (%s)",
                  timed->cut_index, status_name(status));
    ++*(is_present ? &timed->games->restores : &timed->games->restores_under_play);
    if (is_present && status == STATUS_OK)
        replace_engine(timed, timed->restore.engine);
    else
        engine_free(timed->restore.engine);
    timed->restore.engine = NULL;
}

static void play_neighbour(struct timed_game *timed)
{
    struct game *game = &timed->game;
    struct action action;
    struct result result;
    struct correction repair;
    struct engine_corrected corrected;
    generate_action(game->players, &game->rng, now_ms(game), &action);
    generate_repair(game->players, &game->rng, now_ms(game), &repair);
    action.hunt = repair.hunt = NEIGHBOUR;
    struct moment moment = game_next_moments(game, 1);
    engine_judge(game->engine, &action, &moment, &result);
    moment = game_next_moments(game, correction_stamps(&repair));
    engine_correct(game->engine, &repair, &moment, &corrected);
}

static void delete_neighbour(struct timed_game *timed)
{
    struct engine *engine = engine_delete_hunt(timed->game.engine, UINT64_C(1) << NEIGHBOUR);
    CHECK(engine != NULL);
    replace_engine(timed, engine);
    timed->neighbour = NULL;
    timed->games->deletions++;
}

/* --- Games ------------------------------------------------------------------------------------ */

/* Returns true about `times` times in a game of so many entries. */
static bool happens(struct game *game, uint32_t times, uint64_t entries)
{
    return rng_chance(&game->rng, times, entries > times ? entries : times);
}

static void change_hunt(struct timed_game *timed, uint64_t entries)
{
    struct game *game = &timed->game;
    const bool may_change = game->version_count + 2 < GAME_VERSIONS_MAX;
    if (game->paused_at_ms != 0 && rng_chance(&game->rng, 1, 3))
        resume_hunt(timed);
    else if (may_change && happens(game, 2, entries))
        upload(timed);
    else if (may_change && game->paused_at_ms == 0 &&
             happens(game, game->seed % 5 == 0 ? 40 : 4, entries))
        pause_hunt(timed);
    if (timed->frozen_last == 0 && happens(game, 2, entries))
        timed->frozen_last = game->epoch - 1;
}

static void maintain(struct timed_game *timed, uint64_t entries)
{
    struct game *game = &timed->game;
    if (timed->restore.engine != NULL) {
        if (rng_chance(&game->rng, 1, 8))
            end_snapshot(timed, false);
    } else if (happens(game, 4, entries)) {
        begin_snapshot(timed);
        if (rng_chance(&game->rng, 1, 2))
            end_snapshot(timed, true);
    } else if (timed->neighbour != NULL && happens(game, 2, entries)) {
        delete_neighbour(timed);
    }
}

static void finish(struct timed_game *timed)
{
    struct game *game = &timed->game;
    struct timed_games *games = timed->games;
    game_compare_board(game);
    compare_frozen(timed);
    compare_events(game);
    model_paths_add(&games->paths, model_path_counts(game->model));
    games->shared_times += game->shared_times;
    if (games->failure[0] == '\0')
        memcpy(games->failure, game->failure, sizeof games->failure);
    frozen_view_free(&timed->frozen);
    game_fini(game);
}

static void give_and_settle(struct game *game)
{
    game_give(game);
    if (!rng_chance(&game->rng, 1, 4))
        return;
    game_settle(game);
    game_compare_finders(game);
}

static void play_to_end(struct timed_game *timed, uint64_t actions, uint64_t gap_us)
{
    struct game *game = &timed->game;
    const uint64_t entries = actions / 7;
    upload(timed);
    /* The model does not know the neighbour, so that must not fill the range. */
    if (game->players_max > 4 * generate_players_count(game->players)) {
        timed->neighbour = game_hunt(game);
        CHECK(engine_activate(game->engine, NEIGHBOUR, 1, timed->neighbour, game->epoch) ==
              STATUS_OK);
    }
    while (game->played < actions && game->failure[0] == '\0') {
        game_play_entry(game, gap_us);
        if (timed->neighbour != NULL)
            play_neighbour(timed);
        correct_any(game);
        if (game->prizes)
            give_and_settle(game);
        change_hunt(timed, entries);
        maintain(timed, entries);
        game_compare_view(game, game_any_player(game));
        if (rng_chance(&game->rng, 1, 8)) {
            game_compare_board(game);
            compare_frozen(timed);
        }
    }
    if (timed->restore.engine != NULL)
        end_snapshot(timed, false);
    if (timed->neighbour != NULL)
        delete_neighbour(timed);
    game_compare_everything(game);
    finish(timed);
}

void timed_games_play(struct timed_games *games, uint64_t seed)
{
    struct timed_game timed = {.games = games,
                               .game = {.seed = seed,
                                        .high = seed % 16 == 0,
                                        .routed = seed % 3 == 0,
                                        .questions = seed % 2 == 0,
                                        .photos = seed % 7 == 0,
                                        .timed = true}};
    struct game *game = &timed.game;
    game_init(game);
    game_raise_level(game, LEVEL_NEWEST);
    if (seed % 20 == 2)
        game->spec.treasures = 90;
    const uint64_t actions = rng_between(&game->rng, 400, 1500), entries = actions / 7;
    const uint64_t gap_us = (uint64_t)game->spec.length_ms * 1000 / entries;
    /* Some players have claims from before the timer. */
    while (seed % 4 == 1 && game->played < actions / 5)
        game_play_entry(game, gap_us);
    play_to_end(&timed, actions, gap_us);
}

void timed_games_play_prizes(struct timed_games *games, uint64_t seed)
{
    struct timed_game timed = {.games = games,
                               .game = {.seed = seed,
                                        .routed = seed % 5 == 0,
                                        .questions = seed % 3 != 0,
                                        .timed = seed % 2 == 0,
                                        .prizes = true}};
    struct game *game = &timed.game;
    game_init(game);
    game_raise_level(game, LEVEL_GIFTS - 1);
    const uint64_t actions = rng_between(&game->rng, 600, 2000);
    const uint64_t gap_us = (uint64_t)game->spec.length_ms * 1000 * 7 / actions;
    while (game->played < actions / 8) {
        game_play_entry(game, gap_us);
        give_and_settle(game);
    }
    game_raise_level(game, LEVEL_NEWEST);
    play_to_end(&timed, actions, gap_us);
}

static struct definition *crowd_hunt(void)
{
    struct definition *definition = definition_new(2);
    CHECK(definition != NULL && code_set(&definition->join.code, "OPEN", 4) == STATUS_OK);
    definition->hunt = (struct name){"harbour"};
    definition->treasure_count = 2;
    definition->treasures[0] = (struct treasure){.id = {"t0"}, .radius = 1, .points = 10};
    definition->treasures[1] = (struct treasure){.id = {"t1"}, .number = 1, .x = 100, .radius = 1};
    definition->timer.finish = definition->treasures[1].id;
    return definition;
}

static void claim_in_crowd(struct game *game, uint32_t player, int32_t treasure)
{
    game_claim(game, &(struct action){.kind = ACTION_CLAIM,
                                      .hunt = GAME_HUNT,
                                      .player = *generate_player(game->players, player),
                                      .seq = (uint32_t)treasure + 1,
                                      .x = 100 * treasure});
}

void timed_games_play_crowd(struct timed_games *games, uint64_t seed)
{
    struct timed_game timed = {.games = games, .game = {.seed = seed, .players_max = CROWD}};
    struct game *game = &timed.game;
    game_init(game);
    game_raise_level(game, LEVEL_NEWEST);
    game_activate(game, crowd_hunt(), game->epoch);
    generate_players_free(game->players);
    game->players = generate_players_new(&game->rng, CROWD, GAME_HUNT, game_hunt(game));
    for (uint32_t i = 0; i < CROWD; i++)
        claim_in_crowd(game, i, 0);
    for (uint32_t i = 0; i < CROWD; i++) {
        game->clock_us += 2500000 / CROWD; /* so there are two times */
        claim_in_crowd(game, i, 1);
        set_division(game, generate_player(game->players, i));
    }
    timed.frozen_last = game->epoch;
    game->clock_us += UINT64_C(1000) * game->epoch_ms;
    for (uint32_t i = 0; i < 40 && game->failure[0] == '\0'; i++) {
        (void)game_erase(game, generate_player(game->players, CROWD - 1 - i));
        static struct model_board expected;
        model_board(game->model, GAME_HUNT, game->epoch, &expected);
        game_compare_entries(game, engine_board(game->engine, GAME_HUNT), &expected);
        compare_frozen(&timed);
    }
    finish(&timed);
}
