/* tests/sim/cluster/hunt/test_differential.c -- Differential test of the engine against the model,
 * with random hunts and players. Every result, receipt, page, board and rank is compared. A failure
 * prints seed=.
 *
 * CAIRN_DIFFERENTIAL_ACTIONS sets the number of actions (default 1000000), and
 * CAIRN_DIFFERENTIAL_SEED the first seed (default 1). */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/hlc.h"
#include "cluster/epochs/merge.h"
#include "cluster/hunt/engine.h"
#include "cluster/hunt/engine_capacity.h"
#include "cluster/hunt/engine_photos.h"
#include "cluster/hunt/route_starts.h"
#include "cluster/ranges/range_capacity.h"
#include "cluster/hunt/engine_scan.h"
#include "cluster/values/levels.h"
#include "tests/lib/engine_checks.h"
#include "tests/lib/environment.h"
#include "tests/lib/test.h"
#include "tests/sim/lib/generate_photos.h"
#include "tests/sim/lib/generate_questions.h"
#include "tests/sim/lib/generate_routes.h"
#include "tests/sim/model/model_photos.h"
#include "tests/sim/model/model_questions.h"

#define START_US        UINT64_C(1790000000000000)
#define HUNT            3
#define VERSIONS_MAX    8
#define ACTIONS_DEFAULT UINT64_C(1000000)
#define BOARDS_COMPARED 4
#define HIGH_GAMES      200
#define CORRECTED_GAMES 300
#define ROUTED_GAMES    150
#define QUESTION_GAMES  120
#define PHOTO_GAMES     80

/* Nothing settles here: pending stays pending, and no reaction is delivered. */
#define FEATURES (GENERATE_ALL | GENERATE_TIMING | GENERATE_CODES | GENERATE_MISSES)

/* One hunt on one range, run through both the engine and the model. */
/* Longer than the engine looks ahead. */
#define ENTRY_ACTIONS 90

/* The grants with `as_of` that added a find, replaced one, or kept a better one. */
struct backdating {
    uint32_t added, replaced, kept;
};

struct game {
    uint64_t seed;
    bool high;                      /* players' seqs reach the end and wrap around */
    bool routed;                    /* the hunt has the keys of generate_routes.h */
    bool questions;                 /* from level 12, also those of generate_questions.h */
    bool photos;                    /* from level 13, also photo treasures */
    uint32_t rules;                 /* of the log so far */
    const struct player_id *absent; /* a player who does not act, because they have yet to join */
    struct rng rng;
    uint32_t epoch_ms, players_max;
    struct engine *engine;
    struct model *model;
    struct generate_players *players;
    struct generate_hunt spec;
    struct definition *versions[VERSIONS_MAX];
    uint32_t version_count;
    uint64_t clock_us; /* since START_US */
    uint64_t last_hlc, log_index, epoch;
    uint64_t played, corrected;
    struct backdating *backdating; /* NULL: no grant has `as_of` */
    uint32_t outcomes[OUTCOME_COUNT];
};

static struct definition *draw_version(struct game *game)
{
    struct definition *definition = NULL;
    do {
        definition_free(definition);
        definition = generate_definition(&game->rng, &game->spec);
    } while (game->version_count > 0 && definition->plane != game->versions[0]->plane);
    /* No version of a real hunt turns a prize into a treasure that can be granted. */
    for (uint16_t i = 0; game->questions && i < definition->treasure_count; i++)
        definition->treasures[i].supply = i % 6 == 5;
    if (game->routed)
        generate_routes(&game->rng, &game->spec, game->players, definition);
    if (game->questions && game->rules >= LEVEL_QUESTIONS) {
        generate_questions(&game->rng, definition);
        definition->matcher = game->seed % 2 == 0 ? MATCHER_SECOND : MATCHER_FIRST;
    }
    if (game->photos && game->rules >= LEVEL_PHOTOS)
        generate_photos(&game->rng, definition);
    return definition;
}

/* The version is in force from the epoch that is about to begin. */
static void activate(struct game *game, struct definition *definition, uint64_t epoch)
{
    const uint32_t version = ++game->version_count;
    if (version % 2 == 0)
        route_starts_hash(&definition->route, NULL);
    game->versions[version - 1] = definition;
    const enum status status = engine_activate(game->engine, HUNT, version, definition, epoch);
    assert_int_equal(status, STATUS_OK);
    const struct model_version what = {
        .hunt = HUNT, .version = version, .active_from_epoch = epoch};
    model_version(game->model, &what, definition);
    if (game->players == NULL)
        game->players = generate_players_new(
            &game->rng, (uint32_t)rng_between(&game->rng, 5, game->routed ? 12 : 60), HUNT,
            definition);
    else
        generate_change(game->players, definition);
}

/* The caller sets `seed`, `high`, `routed`, `questions`, `photos` and perhaps `players_max`, and
 * zeroes the rest. */
static void game_init(struct game *game)
{
    game->rules = 1;
    game->log_index = 10;
    rng_init(&game->rng, game->seed);
    struct rng *rng = &game->rng;
    game->epoch_ms = rng_chance(rng, 1, 2) ? (uint32_t)rng_between(rng, 100, 2000) : 10000;
    if (game->players_max == 0)
        game->players_max = rng_chance(rng, 1, 4) ? (uint32_t)rng_between(rng, 1, 40) : 1000;
    const struct engine_config config = {
        .players_max = game->players_max + game->players_max / 16,
        .receipts_max = 100000,
        .epoch_ms = game->epoch_ms,
        .index_secret = game->seed,
    };
    game->engine = engine_new(&config);
    assert_non_null(game->engine);
    game->model = model_new(1, game->epoch_ms);
    model_limit_players(game->model, game->players_max);
    /* Some hunts have every feature. Most have a few, which are then exercised more often. */
    const uint32_t some = (uint32_t)rng_next(rng) & (uint32_t)rng_next(rng);
    game->spec = (struct generate_hunt){
        .name = "harbour",
        .start_ms = (int64_t)(START_US / 1000),
    };
    game->spec.features = FEATURES & (rng_chance(rng, 1, 4) ? UINT32_MAX : some);
    game->spec.features |= game->routed ? GENERATE_SUPPLY : 0;
    game->spec.treasures = (uint16_t)rng_between(rng, 1, rng_chance(rng, 1, 10) ? 90 : 16);
    game->spec.length_ms = (int64_t)rng_between(rng, 5000, 60000);
    game->epoch = epoch_of(hlc_from_us(START_US), game->epoch_ms);
    game->last_hlc = hlc_from_us(START_US) - 1;
    (void)model_entry(game->model, 0, game->last_hlc, 0);
    activate(game, draw_version(game), game->epoch);
    if (game->questions)
        generate_named_claims(game->players);
    if (game->high)
        generate_high_seqs(game->players);
}

static void game_fini(struct game *game)
{
    generate_players_free(game->players);
    model_free(game->model);
    engine_free(game->engine);
    for (uint32_t i = 0; i < game->version_count; i++)
        definition_free(game->versions[i]);
}

static void compare_one(struct game *game, const struct action *action,
                        const struct model_place *place, const struct result *actual)
{
    struct result expected;
    (void)model_judge(game->model, place, action, actual, &expected);
    char why[200];
    if (!model_compare_result(&expected, actual, why, sizeof why))
        fail_msg("seed=%" PRIu64 ", action %" PRIu64 ": %s", game->seed, game->played, why);
    generate_learn(game->players, actual);
    game->outcomes[actual->outcome]++;
    game->played++;
}

/* Judges the actions as a batch, as a range does, or one by one. Both must give the same
 * results. */
static void judge(struct game *game, const struct action *actions, uint32_t count, uint64_t base,
                  struct result *results)
{
    struct moment moment = {
        .hlc = base,
        .epoch = game->epoch,
        .log_index = game->log_index,
        .uncertainty_us = 7,
        .rules = game->rules,
    };
    memset(results, 0xee, count * sizeof *results);
    if (rng_chance(&game->rng, 3, 4)) {
        engine_judge_all(game->engine, actions, count, &moment, results);
        return;
    }
    for (uint32_t i = 0; i < count; i++, moment.hlc++)
        engine_judge(game->engine, &actions[i], &moment, &results[i]);
}

/* An entry of some actions, stamped as a range's log stamps it. */
static void play_entry(struct game *game, uint64_t gap_us)
{
    static struct action actions[ENTRY_ACTIONS];
    static struct result results[ENTRY_ACTIONS];
    const bool is_long = rng_chance(&game->rng, 1, 40);
    const uint32_t count = (uint32_t)rng_between(&game->rng, 1, is_long ? ENTRY_ACTIONS : 12);
    game->clock_us += rng_below(&game->rng, 2 * gap_us + 1);
    const uint64_t now_us = START_US + game->clock_us;
    for (uint32_t i = 0; i < count; i++) {
        do
            generate_action(game->players, &game->rng, (int64_t)(now_us / 1000), &actions[i]);
        while (game->absent != NULL && player_id_equal(&actions[i].player, game->absent));
        if (game->rules < LEVEL_QUESTIONS)
            actions[i].request = REQUEST_NONE; /* as a leader logs an answer */
    }
    /* Now and then a leader's clock is behind. */
    const uint64_t stamp = hlc_from_us(rng_chance(&game->rng, 1, 10) ? now_us - 200000 : now_us);
    const uint64_t base = model_entry(game->model, 0, stamp, count);
    assert_true(base > game->last_hlc);
    const uint64_t epoch = epoch_of(base, game->epoch_ms);
    if (epoch > game->epoch && rng_chance(&game->rng, 1, 6) && game->version_count < VERSIONS_MAX)
        activate(game, draw_version(game), epoch);
    game->epoch = epoch;
    game->last_hlc = base + count - 1;
    game->log_index++;
    judge(game, actions, count, base, results);
    for (uint32_t i = 0; i < count; i++) {
        const struct model_place place = {
            .log_index = game->log_index, .at = i, .hlc = base + i, .uncertainty_us = 7};
        compare_one(game, &actions[i], &place, &results[i]);
    }
}

/* Begins an entry that takes `stamps` stamps, and returns the first. */
static struct moment next_moments(struct game *game, uint32_t stamps)
{
    const uint64_t hlc =
        model_entry(game->model, 0, hlc_from_us(START_US + game->clock_us), stamps);
    game->last_hlc = hlc + stamps - 1;
    game->epoch = epoch_of(game->last_hlc, game->epoch_ms);
    return (struct moment){
        .hlc = hlc, .epoch = game->epoch, .log_index = ++game->log_index, .rules = game->rules};
}

/* Lets the absent player join, in an entry of their own. */
static void play_join(struct game *game)
{
    const uint64_t hlc = next_moments(game, 1).hlc;
    const struct engine_entry entry = {.places = UINT32_MAX, .hlc = hlc};
    const struct model_player_command command = {
        .hunt = HUNT, .player = *game->absent, .epoch = game->epoch, .hlc = hlc};
    if (engine_enter_player(game->engine, HUNT, game->absent, &entry) == STATUS_OK)
        model_enter(game->model, &command, UINT32_MAX, "", 0);
    game->absent = NULL;
}

/* Erases a random player, and returns the id that their record then has. */
static struct player_id play_erasure(struct game *game)
{
    const uint64_t at = rng_below(&game->rng, generate_players_count(game->players));
    const struct moment moment = next_moments(game, 1);
    const struct model_player_command command = {.hunt = HUNT,
                                                 .player =
                                                     *generate_player(game->players, (uint32_t)at),
                                                 .epoch = moment.epoch,
                                                 .hlc = moment.hlc};
    struct player_id other = {{0}};
    memcpy(other.bytes, &moment.hlc, sizeof moment.hlc);
    const enum status status =
        engine_erase_player(game->engine, HUNT, &command.player, &other, &moment);
    model_erase(game->model, &command, &other);
    struct model_page page;
    assert_int_equal(status == STATUS_OK, model_player(game->model, HUNT, &other, &page));
    return other;
}

static void compare_grant(struct game *game, const struct correction *grant, uint32_t seq,
                          const struct result *actual)
{
    struct result expected;
    char why[200] = "it has a receipt";
    const bool kept = seq != 0 && model_receipt(game->model, HUNT, &grant->player, seq,
                                                &expected) == MODEL_RECEIPT_KEPT;
    expected.replayed = actual->replayed;
    if (kept ? !model_compare_result(&expected, actual, why, sizeof why)
             : actual->outcome != OUTCOME_NONE)
        fail_msg("seed=%" PRIu64 ": a grant: %s", game->seed, why);
    if (kept)
        generate_learn(game->players, actual);
}

/* Turns the correction into a grant that accepts a wrong or late answer, or misses it by a stamp.
 */
static void draw_acceptance(struct game *game, struct correction *correction)
{
    static struct engine_scan_entry entries[256];
    struct engine_scan scan = {
        .before = UINT64_MAX, .looks = UINT32_MAX, .capacity = 256, .entries = entries};
    engine_scan_wrong_answers(game->engine, HUNT, game->log_index % 4 == 0, NULL, &scan);
    if (scan.count == 0)
        return;
    const struct engine_scan_entry entry = entries[rng_below(&game->rng, scan.count)];
    struct engine_wrong_answer wrong;
    engine_read_wrong_answer(game->engine, entry.at, &wrong);
    const char *id = engine_treasure_id(game->engine, HUNT, wrong.treasure);
    *correction = (struct correction){.kind = CORRECTION_GRANT,
                                      .hunt = HUNT,
                                      .player = wrong.player,
                                      .as_of = entry.hlc + rng_chance(&game->rng, 1, 10)};
    assert_int_equal(name_set(&correction->key, id, strlen(id)), STATUS_OK);
}

/* Applies a correction, in its own entry. */
static void play_correction(struct game *game)
{
    struct correction correction;
    generate_correction(game->players, &game->rng, &correction);
    if (correction.kind == CORRECTION_GRANT && game->rules < LEVEL_GRANTS)
        return;
    if (game->backdating != NULL && game->rules >= LEVEL_AS_OF && rng_chance(&game->rng, 1, 5))
        draw_acceptance(game, &correction);
    generate_show_reason(&correction, game->rules, game->log_index);
    const struct moment moment = next_moments(game, correction_stamps(&correction));
    struct engine_corrected corrected;
    engine_correct(game->engine, &correction, &moment, &corrected);
    const struct model_place place = {.log_index = moment.log_index, .hlc = moment.hlc};
    const struct model_corrected expected = model_correct(game->model, &correction, &place);
    const enum status status = expected.status;
    struct model_page page = {0};
    const bool known = model_player(game->model, HUNT, &correction.player, &page);
    if (corrected.status == STATUS_TRUNCATED)
        corrected.status = STATUS_NOT_FOUND;
    if (corrected.status != status || corrected.known != known || corrected.score != page.score ||
        (corrected.since != 0) != page.banned)
        fail_msg("seed=%" PRIu64 ": correction %d has status %d and score %" PRId64
                 ", not %d and %" PRId64,
                 game->seed, (int)correction.kind, (int)corrected.status, corrected.score,
                 (int)status, page.score);
    if (correction.kind == CORRECTION_GRANT)
        compare_grant(game, &correction, expected.seq, &corrected.receipt);
    game->corrected += status == STATUS_OK;
    if (correction.as_of != 0 && status == STATUS_OK) {
        game->backdating->added += expected.granted && !expected.replaced;
        game->backdating->replaced += expected.replaced;
        game->backdating->kept += !expected.granted;
    }
}

/* ---- Reads after the run. */

static void compare_receipt(const struct game *game, const struct player_id *player, uint32_t seq)
{
    struct result expected, actual;
    const enum model_receipt kept = model_receipt(game->model, HUNT, player, seq, &expected);
    const enum status status = engine_receipt(game->engine, HUNT, player, seq, &actual);
    char why[200] = "another status";
    const bool same =
        kept == MODEL_RECEIPT_KEPT
            ? status == STATUS_OK && model_compare_result(&expected, &actual, why, sizeof why)
        : kept == MODEL_RECEIPT_NEVER ? status == STATUS_NOT_FOUND
        : kept == MODEL_RECEIPT_GONE  ? status == STATUS_TRUNCATED
                                      : status == STATUS_NOT_FOUND || status == STATUS_TRUNCATED;
    if (!same)
        fail_msg("seed=%" PRIu64 ": receipt %u: status %d, model %d: %s", game->seed, seq,
                 (int)status, (int)kept, why);
}

static bool same_set(const struct model_set *expected, const uint16_t *actual, uint16_t count)
{
    return expected->count == count &&
           memcmp(expected->numbers, actual, count * sizeof actual[0]) == 0;
}

/* Reads a page, and compares what it says is open and left to find. */
static void read_page(const struct game *game, const struct player_id *player,
                      struct player_page *ret_shown)
{
    const struct moment moment = {.hlc = game->last_hlc, .rules = game->rules};
    engine_player(game->engine, HUNT, player, &moment, ret_shown);
    const struct model_reading reading = {
        .hunt = HUNT, .player = *player, .epoch = game->epoch, .t_us = hlc_us(game->last_hlc)};
    char why[200];
    if (!model_compare_view(game->model, &reading, ret_shown, why, sizeof why) ||
        !model_compare_attempts(game->model, &reading, game->engine, ret_shown, why, sizeof why))
        fail_msg("seed=%" PRIu64 ", action %" PRIu64 ": %s", game->seed, game->played, why);
}

static void read_any_page(struct game *game)
{
    static struct player_page shown;
    const uint64_t at = rng_below(&game->rng, generate_players_count(game->players));
    read_page(game, generate_player(game->players, (uint32_t)at), &shown);
}

static void compare_player(const struct game *game, const struct player_id *player)
{
    static struct player_page shown;
    static struct model_page page;
    read_page(game, player, &shown);
    const bool known = model_player(game->model, HUNT, player, &page);
    bool same = shown.known == known;
    if (known) {
        same = same && shown.score == page.score && shown.score_hlc == page.score_hlc &&
               shown.banned == page.banned && shown.last_seq == page.last_seq &&
               shown.reactions == page.reactions &&
               same_set(&page.found, shown.found, shown.found_count) &&
               same_set(&page.pending, shown.pending, shown.pending_count) &&
               same_set(&page.won, shown.won, shown.won_count) &&
               same_set(&page.lost, shown.lost, shown.lost_count);
        for (uint32_t seq = 0; seq <= page.last_seq + 2 && seq <= 5000; seq++)
            compare_receipt(game, player, seq);
        for (uint32_t seq = page.last_seq; game->high && page.last_seq - seq <= 500; seq--)
            compare_receipt(game, player, seq);
    }
    if (!same)
        fail_msg("seed=%" PRIu64 ": a page shows score %" PRId64 ", last seq %u, %u finds",
                 game->seed, shown.score, shown.last_seq, shown.found_count);
}

static struct global_board *board_of(const struct game *game, enum ties ties)
{
    const struct summary_source source = {
        .hunt = HUNT, .ties = ties, .board = engine_board(game->engine, HUNT)};
    const struct summary_input input = {
        .from = game->epoch,
        .through = game->epoch,
        .last_hlc = game->last_hlc,
        .sources = &source,
        .count = 1,
    };
    struct summary *summary = summary_build(&input);
    assert_non_null(summary);
    struct merge *merge = merge_new(1, game->epoch);
    assert_non_null(merge);
    assert_int_equal(merge_add(merge, summary), STATUS_OK);
    struct global_board *board = NULL;
    assert_int_equal(merge_board(merge, game->epoch, &board), STATUS_OK);
    summary_release(summary);
    merge_free(merge);
    return board;
}

static void compare_places(const struct game *game, const struct global_hunt *shown,
                           const struct model_board *expected)
{
    bool same = shown != NULL && shown->players == expected->players &&
                shown->entry_count == expected->count;
    for (uint32_t i = 0; same && i < expected->count; i++) {
        const struct model_board_entry *right = &expected->entries[i];
        const struct global_entry *place = &shown->entries[i];
        same = place->rank == right->rank && place->entry.score == right->score &&
               place->entry.hlc == right->hlc &&
               player_id_equal(&place->entry.player, &right->player);
    }
    if (!same)
        fail_msg("seed=%" PRIu64 ": another board of epoch %" PRIu64, game->seed, game->epoch);
}

static void compare_board(const struct game *game)
{
    static struct model_board expected;
    struct global_board *board = board_of(game, game->versions[game->version_count - 1]->ties);
    model_board(game->model, HUNT, game->epoch, &expected);
    compare_places(game, global_board_hunt(board, HUNT), &expected);
    for (uint32_t i = 0; i < generate_players_count(game->players); i++) {
        const struct player_id *player = generate_player(game->players, i);
        struct model_page page;
        const uint64_t right = model_rank(game->model, HUNT, game->epoch, player);
        if (!model_player(game->model, HUNT, player, &page) || page.banned)
            continue;
        const uint64_t rank = global_board_rank(board, HUNT, page.score, player);
        if (rank != right)
            fail_msg("seed=%" PRIu64 ": rank %" PRIu64 " is shown as %" PRIu64, game->seed, right,
                     rank);
    }
    global_board_release(board);
}

/* The scores of earlier epochs must still be readable. */
static void compare_past(const struct game *game)
{
    const uint64_t first = epoch_of(hlc_from_us(START_US), game->epoch_ms);
    for (uint32_t i = 0; i < BOARDS_COMPARED * model_records(game->model); i++) {
        const uint64_t epoch =
            first + (game->epoch - first) * (i % BOARDS_COMPARED) / BOARDS_COMPARED;
        uint16_t hunt;
        struct player_id player;
        int64_t expected;
        model_record_at(game->model, i / BOARDS_COMPARED, &hunt, &player);
        if (!model_score_at(game->model, i / BOARDS_COMPARED, epoch, &expected))
            continue;
        const int64_t score = engine_score_before(game->engine, HUNT, &player,
                                                  epoch_start(epoch + 1, game->epoch_ms));
        if (score != expected)
            fail_msg("seed=%" PRIu64 ": score %" PRId64 " of epoch %" PRIu64
                     " is reported as %" PRId64,
                     game->seed, expected, epoch, score);
    }
}

static void compare_misses(const struct game *game)
{
    static struct engine_holder holder;
    for (uint32_t slot = 0; slot < engine_players(game->engine); slot++) {
        engine_read_holder(game->engine, slot, UINT64_MAX, &holder);
        assert_int_equal(holder.misses, model_misses(game->model, HUNT, &holder.player, false));
        assert_int_equal(holder.wrong_codes, model_misses(game->model, HUNT, &holder.player, true));
    }
}

static void compare_everything(const struct game *game)
{
    for (uint32_t i = 0; i < generate_players_count(game->players); i++)
        compare_player(game, generate_player(game->players, i));
    compare_board(game);
    compare_past(game);
    compare_misses(game);
}

static void raise_capacity(struct game *game)
{
    game->players_max += 3;
    const struct range_capacity capacity = range_capacity_of(game->players_max, 1, LEVEL_CAPACITY);
    engine_raise_capacity(game->engine, capacity.players, RANGE_RECEIPTS_MAX);
    model_limit_players(game->model, game->players_max);
}

static void raise_rules(struct game *game, uint32_t rules)
{
    game->rules = rules;
    model_rules(game->model, 0, rules);
    assert_true(engine_raise(game->engine, rules, game->last_hlc, game->log_index) ==
                game->last_hlc);
}

/* Plays one seed's hunt to its end and past it, while players are corrected. */
static uint64_t play_corrected_game(uint64_t seed)
{
    struct game game = {.seed = seed};
    game_init(&game);
    raise_rules(&game, seed % 2 == 0 ? LEVEL_CORRECTIONS : RULES_NEWEST);
    const uint64_t actions = rng_between(&game.rng, 200, 1500);
    const uint64_t gap_us = (uint64_t)game.spec.length_ms * 1000 * 7 / actions;
    while (game.played < actions) {
        play_entry(&game, gap_us);
        if (rng_chance(&game.rng, 1, 3))
            play_correction(&game);
    }
    compare_everything(&game);
    const uint64_t corrected = game.corrected;
    game_fini(&game);
    return corrected;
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
            game.rules = 2;
            model_rules(game.model, 0, 2);
        }
        if (game.log_index % 16 == 0)
            raise_capacity(&game);
        play_entry(&game, gap_us);
    }
    compare_everything(&game);
    for (int i = 0; i < OUTCOME_COUNT; i++)
        outcomes[i] += game.outcomes[i];
    game_fini(&game);
    return game.played;
}

/* Moves the clock to `closes_at` or the end of the grace period, or to a microsecond earlier, if
 * that is near. Returns true if it did. */
static bool stop_at_deadline(struct game *game, uint64_t gap_us)
{
    const struct definition *hunt = game->versions[game->version_count - 1];
    const uint64_t now_us = START_US + game->clock_us,
                   closes_us = (uint64_t)hunt->closes_at_ms * 1000;
    const uint64_t next_us = closes_us + (now_us < closes_us ? 0 : UINT64_C(1000) * hunt->late_ms);
    if (now_us >= next_us || next_us - now_us > 2 * gap_us)
        return false;
    game->clock_us = next_us - START_US - (next_us - now_us > 1);
    return true;
}

/* Plays a hunt with routes, whose pages are compared throughout because they empty at closing. One
 * player joins at a random time, or as soon as the hunt has closed. */
static void play_routed_game(uint64_t seed, struct model_paths *paths)
{
    struct game game = {.seed = seed, .routed = true};
    game_init(&game);
    raise_rules(&game, seed % 3 == 0 ? LEVEL_ROUTES : LEVEL_LATE_JOINS);
    game.absent = generate_player(game.players, 0);
    const uint64_t actions = rng_between(&game.rng, 200, 1500);
    const uint64_t gap_us = (uint64_t)game.spec.length_ms * 1000 * 7 / actions;
    while (game.played < actions) {
        play_entry(&game, stop_at_deadline(&game, gap_us) ? 0 : gap_us);
        const struct definition *hunt = game.versions[game.version_count - 1];
        const bool closed =
            hunt->has_closes_at && START_US + game.clock_us >= (uint64_t)hunt->closes_at_ms * 1000;
        if (game.absent != NULL && (closed || rng_chance(&game.rng, 5, (uint32_t)actions)))
            play_join(&game);
        if (rng_chance(&game.rng, 1, 5))
            play_correction(&game);
        read_any_page(&game);
    }
    compare_everything(&game);
    model_paths_add(paths, model_paths_taken(game.model));
    game_fini(&game);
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
    raise_rules(&game, LEVEL_QUESTIONS - 1);
    const uint64_t actions = rng_between(&game.rng, 200, 1500);
    const uint64_t gap_us = (uint64_t)game.spec.length_ms * 1000 * 7 / actions;
    while (game.played < actions) {
        if (game.rules < LEVEL_QUESTIONS && game.played > actions / 20) {
            raise_rules(&game, RULES_NEWEST);
            game.routed = seed % 3 == 0; /* a route keeps players from most questions */
            if (game.version_count < VERSIONS_MAX)
                activate(&game, draw_version(&game), game.epoch);
        }
        play_entry(&game, gap_us);
        play_correction(&game);
        if (!game.high && rng_chance(&game.rng, 1, 50)) {
            const struct player_id erased = play_erasure(&game);
            compare_player(&game, &erased);
        }
        if (photos && rng_chance(&game.rng, 1, 50))
            play_expiry(&game);
        read_any_page(&game);
    }
    compare_everything(&game);
    model_paths_add(paths, model_paths_taken(game.model));
    game_fini(&game);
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

/* Under the first rules, a player who reaches the last seq is locked out. */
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
    game->players = generate_players_new(&game->rng, game->players_max, HUNT, definition);
    generate_named_claims(game->players);
    return definition;
}

TEST(the_engine_matches_the_model_while_the_attempts_fill_up)
{
    struct game game = {.seed = 1, .questions = true, .players_max = 60};
    game_init(&game);
    raise_rules(&game, RULES_NEWEST);
    activate(&game, draw_quiz(&game), game.epoch);
    struct usage usage;
    do {
        play_entry(&game, 0);
        usage = engine_usage(game.engine, RESOURCE_ATTEMPTS);
        assert_in_range(game.played, 0, 100000);
    } while (usage.used < usage.capacity);
    const uint32_t before = game.outcomes[OUTCOME_FULL];
    for (uint32_t i = 0; i < 100; i++)
        play_entry(&game, 0);
    assert_true(game.outcomes[OUTCOME_FULL] > before);
    compare_everything(&game);
    game_fini(&game);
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
