#include "tests/sim/lib/game.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "cluster/base/hlc.h"
#include "cluster/epochs/merge.h"
#include "cluster/hunt/engine_scan.h"
#include "cluster/hunt/route_starts.h"
#include "cluster/values/levels.h"
#include "tests/lib/engine_checks.h"
#include "tests/sim/lib/generate_photos.h"
#include "tests/sim/lib/generate_questions.h"
#include "tests/sim/lib/generate_routes.h"
#include "tests/sim/lib/generate_timer.h"
#include "tests/sim/model/model_prizes.h"
#include "tests/sim/model/model_questions.h"
#include "tests/sim/model/model_timer.h"

#define BOARDS_COMPARED 4

/* No reaction is delivered here, and only game_prizes.h settles claims. */
#define FEATURES (GENERATE_ALL | GENERATE_TIMING | GENERATE_CODES | GENERATE_MISSES)

/* Longer than the engine looks ahead. */
#define ENTRY_ACTIONS 90

void game_fail(struct game *game, const char *format, ...)
{
    if (game->failure[0] != '\0')
        return;
    const size_t used =
        (size_t)snprintf(game->failure, sizeof game->failure,
                         "seed=%" PRIu64 ", action %" PRIu64 ": ", game->seed, game->played);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(game->failure + used, sizeof game->failure - used, format, arguments);
    va_end(arguments);
}

struct definition *game_hunt(const struct game *game)
{
    return game->versions[game->version_count - 1];
}

static struct moment moment_at(const struct game *game, uint64_t hlc)
{
    return (struct moment){.hlc = hlc,
                           .epoch = game->epoch,
                           .log_index = game->log_index,
                           .level = game->level,
                           .paused = (uint64_t)(game->paused_at_ms != 0) << GAME_HUNT,
                           .paused_at_ms = game->paused_at_ms};
}

static struct model_reading reading_of(const struct game *game, const struct player_id *player)
{
    return (struct model_reading){
        .hunt = GAME_HUNT, .player = *player, .epoch = game->epoch, .t_us = hlc_us(game->last_hlc)};
}

void game_raise_level(struct game *game, uint32_t level)
{
    game->level = level;
    model_level(game->model, 0, level);
    CHECK(engine_raise(game->engine, level, game->last_hlc, game->log_index) == game->last_hlc);
}

struct definition *game_draw_version(struct game *game)
{
    struct definition *definition = NULL;
    do {
        definition_free(definition);
        definition = generate_definition(&game->rng, &game->spec);
    } while (game->version_count > 0 && definition->plane != game->versions[0]->plane);
    /* No version of a real hunt turns a prize into a treasure that can be granted. */
    for (uint16_t i = 0; (game->questions || game->timed) && i < definition->treasure_count; i++)
        definition->treasures[i].supply = i % 6 == 5;
    for (uint16_t i = 0; game->prizes && i < definition->treasure_count; i++)
        definition->treasures[i].supply = i % 3 == 2 ? (uint32_t)rng_between(&game->rng, 1, 3) : 0;
    if (game->routed)
        generate_routes(&game->rng, &game->spec, game->players, definition);
    if (game->questions && game->level >= LEVEL_QUESTIONS) {
        generate_questions(&game->rng, definition);
        definition->matcher = game->seed % 2 == 0 ? MATCHER_SECOND : MATCHER_FIRST;
    }
    if (game->photos && game->level >= LEVEL_PHOTOS)
        generate_photos(&game->rng, definition);
    if (game->timed && game->level >= LEVEL_TIMERS)
        generate_timer(&game->rng, &game->spec, game_hunt(game), definition);
    return definition;
}

void game_activate_both(struct game *game, struct definition *definition,
                        struct definition *modelled, uint64_t epoch)
{
    CHECK(game->version_count < GAME_VERSIONS_MAX);
    const uint32_t version = ++game->version_count;
    game->versions[version - 1] = definition;
    definition_free(game->modelled);
    game->modelled = modelled;
    const enum status status = engine_activate(game->engine, GAME_HUNT, version, definition, epoch);
    CHECK(status == STATUS_OK);
    const struct model_version what = {
        .hunt = GAME_HUNT, .version = version, .active_from_epoch = epoch};
    model_version(game->model, &what, modelled);
    if (game->players == NULL)
        game->players = generate_players_new(
            &game->rng, (uint32_t)rng_between(&game->rng, 5, game->routed ? 12 : 60), GAME_HUNT,
            definition);
    else
        generate_change(game->players, definition);
}

void game_activate(struct game *game, struct definition *definition, uint64_t epoch)
{
    if (game->version_count % 2 == 1)
        route_starts_hash(&definition->route, NULL);
    struct definition *modelled = definition_copy(definition);
    CHECK(modelled != NULL);
    if (game->version_count > 0) {
        definition->pauses = game_hunt(game)->pauses;
        modelled->pauses = game->modelled->pauses;
    }
    game_activate_both(game, definition, modelled, epoch);
}

void game_init(struct game *game)
{
    game->level = 1;
    game->log_index = 10;
    rng_init(&game->rng, game->seed);
    struct rng *rng = &game->rng;
    game->epoch_ms = rng_chance(rng, 1, 2) ? (uint32_t)rng_between(rng, 100, 2000) : 10000;
    if (game->prizes)
        game->epoch_ms = 250; /* each settlement skips to the next one */
    if (game->players_max == 0)
        game->players_max = rng_chance(rng, 1, 4) ? (uint32_t)rng_between(rng, 1, 40) : 1000;
    game->config = (struct engine_config){
        .players_max = game->players_max + game->players_max / 16,
        .receipts_max = 100000,
        .epoch_ms = game->epoch_ms,
        .index_secret = game->seed,
    };
    game->engine = engine_new(&game->config);
    CHECK(game->engine != NULL);
    game->model = model_new(1, game->epoch_ms);
    model_limit_players(game->model, game->players_max);
    /* Some hunts have every feature. Most have a few, which are then exercised more often. */
    const uint32_t some = (uint32_t)rng_next(rng) & (uint32_t)rng_next(rng);
    game->spec = (struct generate_hunt){
        .name = "harbour",
        .start_ms = (int64_t)(GAME_START_US / 1000),
    };
    game->spec.features = FEATURES & (rng_chance(rng, 1, 4) ? UINT32_MAX : some);
    game->spec.features |= game->routed ? GENERATE_SUPPLY : 0;
    game->spec.treasures = (uint16_t)rng_between(rng, 1, rng_chance(rng, 1, 10) ? 90 : 16);
    if (game->prizes) {
        game->spec.features &= ~(GENERATE_REACTIONS | GENERATE_UNLOCK);
        game->spec.treasures = 3 + game->spec.treasures % 7;
    }
    game->spec.length_ms = (int64_t)rng_between(rng, 5000, 60000);
    if (game->timed && rng_chance(rng, 1, 3))
        game->spec.length_ms *= 20; /* penalties go by minutes */
    game->epoch = epoch_of(hlc_from_us(GAME_START_US), game->epoch_ms);
    game->last_hlc = hlc_from_us(GAME_START_US) - 1;
    (void)model_entry(game->model, 0, game->last_hlc, 0);
    game_activate(game, game_draw_version(game), game->epoch);
    if (game->questions)
        generate_named_claims(game->players);
    if (game->timed)
        generate_timed_play(game->players, &game->spec);
    if (game->high)
        generate_high_seqs(game->players);
}

void game_fini(struct game *game)
{
    generate_players_free(game->players);
    model_free(game->model);
    engine_free(game->engine);
    definition_free(game->modelled);
    for (uint32_t i = 0; i < game->version_count; i++)
        definition_free(game->versions[i]);
}

static void compare_one(struct game *game, const struct action *action,
                        const struct model_position *position, const struct result *actual)
{
    struct result expected;
    (void)model_judge(game->model, position, action, actual, &expected);
    char why[200];
    if (!model_compare_result(&expected, actual, why, sizeof why))
        game_fail(game, "%s", why);
    generate_learn(game->players, actual);
    game->outcomes[actual->outcome]++;
    game->played++;
}

/* Judges the actions as a batch, as a range does, or one by one. Both must give the same
 * results. */
static void judge(struct game *game, const struct action *actions, uint32_t count, uint64_t base,
                  struct result *results)
{
    struct moment moment = moment_at(game, base);
    moment.uncertainty_us = 7;
    memset(results, 0xee, count * sizeof *results);
    if (rng_chance(&game->rng, 3, 4)) {
        engine_judge_all(game->engine, actions, count, &moment, results);
        return;
    }
    for (uint32_t i = 0; i < count; i++, moment.hlc++)
        engine_judge(game->engine, &actions[i], &moment, &results[i]);
}

/* An entry of some actions, stamped as a range's log stamps it. */
void game_play_entry(struct game *game, uint64_t gap_us)
{
    static struct action actions[ENTRY_ACTIONS];
    static struct result results[ENTRY_ACTIONS];
    const bool is_long = rng_chance(&game->rng, 1, 40);
    const uint32_t count = (uint32_t)rng_between(&game->rng, 1, is_long ? ENTRY_ACTIONS : 12);
    game->clock_us += rng_below(&game->rng, 2 * gap_us + 1);
    const uint64_t now_us = GAME_START_US + game->clock_us;
    for (uint32_t i = 0; i < count; i++) {
        do
            generate_action(game->players, &game->rng, (int64_t)(now_us / 1000), &actions[i]);
        while (game->absent != NULL && player_id_equal(&actions[i].player, game->absent));
        if (game->level < LEVEL_QUESTIONS)
            actions[i].request = REQUEST_NONE; /* as a leader logs an answer */
    }
    /* Now and then a leader's clock is behind. */
    const uint64_t stamp = hlc_from_us(rng_chance(&game->rng, 1, 10) ? now_us - 200000 : now_us);
    const uint64_t base = model_entry(game->model, 0, stamp, count);
    CHECK(base > game->last_hlc);
    const uint64_t epoch = epoch_of(base, game->epoch_ms);
    if (epoch > game->epoch && rng_chance(&game->rng, 1, 6) &&
        game->version_count < GAME_UPLOADS_MAX && !game->timed && !game->prizes)
        game_activate(game, game_draw_version(game), epoch);
    game->epoch = epoch;
    game->last_hlc = base + count - 1;
    game->log_index++;
    judge(game, actions, count, base, results);
    for (uint32_t i = 0; i < count; i++) {
        const struct model_position position = {
            .log_index = game->log_index, .at = i, .hlc = base + i, .uncertainty_us = 7};
        compare_one(game, &actions[i], &position, &results[i]);
    }
}

struct moment game_next_moments(struct game *game, uint32_t stamps)
{
    const uint64_t hlc =
        model_entry(game->model, 0, hlc_from_us(GAME_START_US + game->clock_us), stamps);
    game->last_hlc = hlc + stamps - 1;
    game->epoch = epoch_of(game->last_hlc, game->epoch_ms);
    game->log_index++;
    return moment_at(game, hlc);
}

void game_claim(struct game *game, const struct action *claim)
{
    const struct moment moment = game_next_moments(game, 1);
    struct result result;
    engine_judge(game->engine, claim, &moment, &result);
    compare_one(game, claim,
                &(struct model_position){.log_index = moment.log_index, .hlc = moment.hlc},
                &result);
}

const struct player_id *game_any_player(struct game *game)
{
    const uint64_t at = rng_below(&game->rng, generate_players_count(game->players));
    return generate_player(game->players, (uint32_t)at);
}

void game_join(struct game *game, const struct player_id *player, const struct name *division)
{
    const uint64_t hlc = game_next_moments(game, 1).hlc;
    const struct engine_entry entry = {.slots = UINT32_MAX, .hlc = hlc, .division = *division};
    const struct model_player_command command = {
        .hunt = GAME_HUNT, .player = *player, .epoch = game->epoch, .hlc = hlc};
    char body[1 + sizeof division->text] = "";
    const size_t bytes = strlen(division->text);
    memcpy(body + 1, division->text, bytes);
    if (engine_enter_player(game->engine, GAME_HUNT, player, &entry) == STATUS_OK)
        model_enter(game->model, &command, UINT32_MAX, body, bytes > 0 ? 1 + bytes : 0);
}

struct player_id game_erase(struct game *game, const struct player_id *player)
{
    const struct moment moment = game_next_moments(game, 1);
    const struct model_player_command command = {
        .hunt = GAME_HUNT, .player = *player, .epoch = moment.epoch, .hlc = moment.hlc};
    const uint64_t hash = hash_bytes(&moment.hlc, sizeof moment.hlc);
    struct player_id other = {{0}};
    memcpy(other.bytes, &hash, sizeof hash);
    const enum status status =
        engine_erase_player(game->engine, GAME_HUNT, player, &other, &moment);
    model_erase(game->model, &command, &other);
    struct model_page page;
    if ((status == STATUS_OK) != model_player(game->model, GAME_HUNT, &other, &page))
        game_fail(game, "an erasure has the wrong status: %s", status_name(status));
    return other;
}

static void compare_grant(struct game *game, const struct correction *grant, uint32_t seq,
                          const struct result *actual)
{
    struct result expected;
    char why[200] = "it has a receipt";
    const bool kept = seq != 0 && model_receipt(game->model, GAME_HUNT, &grant->player, seq,
                                                &expected) == MODEL_RECEIPT_KEPT;
    expected.replayed = actual->replayed;
    if (kept ? !model_compare_result(&expected, actual, why, sizeof why)
             : actual->outcome != OUTCOME_NONE)
        game_fail(game, "a granted find: %s", why);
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
    engine_scan_wrong_answers(game->engine, GAME_HUNT, game->log_index % 4 == 0, NULL, &scan);
    if (scan.count == 0)
        return;
    const struct engine_scan_entry entry = entries[rng_below(&game->rng, scan.count)];
    struct engine_wrong_answer wrong;
    engine_read_wrong_answer(game->engine, entry.at, &wrong);
    const char *id = engine_treasure_id(game->engine, GAME_HUNT, wrong.treasure);
    *correction = (struct correction){.kind = CORRECTION_GRANT,
                                      .hunt = GAME_HUNT,
                                      .player = wrong.player,
                                      .as_of = entry.hlc + rng_chance(&game->rng, 1, 10)};
    CHECK(name_set(&correction->key, id, strlen(id)) == STATUS_OK);
}

void game_play_correction(struct game *game)
{
    struct correction correction;
    generate_correction(game->players, &game->rng, &correction);
    if (correction.kind == CORRECTION_GRANT && game->level < LEVEL_GRANTS)
        return;
    if (game->backdating != NULL && game->level >= LEVEL_AS_OF && rng_chance(&game->rng, 1, 5))
        draw_acceptance(game, &correction);
    game_correct(game, correction);
}

void game_correct(struct game *game, struct correction correction)
{
    generate_show_reason(&correction, game->level, game->log_index);
    const struct moment moment = game_next_moments(game, correction_stamps(&correction));
    struct engine_corrected corrected;
    engine_correct(game->engine, &correction, &moment, &corrected);
    const struct model_position position = {.log_index = moment.log_index, .hlc = moment.hlc};
    const struct model_corrected expected = model_correct(game->model, &correction, &position);
    const enum status status = expected.status;
    struct model_page page = {0};
    const bool known = model_player(game->model, GAME_HUNT, &correction.player, &page);
    if (corrected.status == STATUS_TRUNCATED)
        corrected.status = STATUS_NOT_FOUND;
    if (corrected.status != status || corrected.known != known || corrected.score != page.score ||
        (corrected.since != 0) != page.banned)
        game_fail(game, "correction %d has status %d and score %" PRId64 ", not %d and %" PRId64,
                  (int)correction.kind, (int)corrected.status, corrected.score, (int)status,
                  page.score);
    if (correction.kind == CORRECTION_GRANT || correction.kind == CORRECTION_TIME)
        compare_grant(game, &correction, expected.seq, &corrected.receipt);
    const struct model_reading reading = reading_of(game, &correction.player);
    char why[400];
    if (correction.kind == CORRECTION_TIME && status == STATUS_OK &&
        !model_compare_timer(game->model, &reading, &corrected.timer, why, sizeof why))
        game_fail(game, "a repair: %s", why);
    game->corrected += status == STATUS_OK;
    if (expected.returned != TREASURE_NONE)
        game->returned[expected.returned]++;
    if (game->backdating != NULL && correction.as_of != 0 && status == STATUS_OK) {
        game->backdating->added += expected.granted && !expected.replaced;
        game->backdating->replaced += expected.replaced;
        game->backdating->kept += !expected.granted;
    }
}

/* ---- Reads after the run. */

static void compare_receipt(struct game *game, const struct player_id *player, uint32_t seq)
{
    struct result expected, actual;
    const enum model_receipt kept = model_receipt(game->model, GAME_HUNT, player, seq, &expected);
    const enum status status = engine_receipt(game->engine, GAME_HUNT, player, seq, &actual);
    char why[200] = "another status";
    const bool same =
        kept == MODEL_RECEIPT_KEPT
            ? status == STATUS_OK && model_compare_result(&expected, &actual, why, sizeof why)
        : kept == MODEL_RECEIPT_NEVER ? status == STATUS_NOT_FOUND
        : kept == MODEL_RECEIPT_GONE  ? status == STATUS_TRUNCATED
                                      : status == STATUS_NOT_FOUND || status == STATUS_TRUNCATED;
    if (!same)
        game_fail(game, "receipt %u: status %d, model %d: %s", seq, (int)status, (int)kept, why);
}

static bool same_set(const struct model_set *expected, const uint16_t *actual, uint16_t count)
{
    return expected->count == count &&
           memcmp(expected->numbers, actual, count * sizeof actual[0]) == 0;
}

/* Reads a page, and compares what it says is open and left to find. */
static void read_page(struct game *game, const struct player_id *player,
                      struct player_page *ret_shown)
{
    const struct moment moment = moment_at(game, game->last_hlc);
    engine_player(game->engine, GAME_HUNT, player, &moment, ret_shown);
    const struct model_reading reading = reading_of(game, player);
    char why[400];
    if (!model_compare_view(game->model, &reading, ret_shown, why, sizeof why) ||
        !model_compare_attempts(game->model, &reading, game->engine, ret_shown, why, sizeof why))
        game_fail(game, "%s", why);
}

void game_compare_view(struct game *game, const struct player_id *player)
{
    static struct player_page shown;
    read_page(game, player, &shown);
}

void game_compare_player(struct game *game, const struct player_id *player)
{
    static struct player_page shown;
    static struct model_page page;
    read_page(game, player, &shown);
    const bool known = model_player(game->model, GAME_HUNT, player, &page);
    bool same =
        shown.known == known && strcmp(engine_division(game->engine, GAME_HUNT, player).text,
                                       model_division(game->model, GAME_HUNT, player)) == 0;
    if (known) {
        same = same && shown.score == page.score && shown.score_hlc == page.score_hlc &&
               shown.banned == page.banned && shown.last_seq == page.last_seq &&
               shown.reactions == page.reactions &&
               same_set(&page.found, shown.found, shown.found_count) &&
               same_set(&page.pending, shown.pending, shown.pending_count) &&
               same_set(&page.won, shown.won, shown.won_count) &&
               same_set(&page.still_lost, shown.lost, shown.lost_count);
        for (uint32_t seq = 0; seq <= page.last_seq + 2 && seq <= 5000; seq++)
            compare_receipt(game, player, seq);
        for (uint32_t seq = page.last_seq; game->high && page.last_seq - seq <= 500; seq--)
            compare_receipt(game, player, seq);
    }
    if (!same)
        game_fail(game,
                  "a page shows score %" PRId64 ", stamp %" PRIu64
                  ", last seq %u, %u finds and division '%s'",
                  shown.score, shown.score_hlc, shown.last_seq, shown.found_count,
                  engine_division(game->engine, GAME_HUNT, player).text);
}

void game_compare_finders(struct game *game)
{
    const struct definition *hunt = game_hunt(game);
    for (uint16_t i = 0; i < hunt->treasure_count; i++) {
        const struct treasure *treasure = &hunt->treasures[i];
        if (treasure->supply > 0 &&
            !model_same_finders(game->model, 0, GAME_HUNT, treasure->number, game->engine))
            game_fail(game, "%s has other claims, or other sold-out ones", treasure->id.text);
    }
}

static struct global_board *board_of(const struct game *game, struct board *local)
{
    const struct summary_source source = {
        .hunt = GAME_HUNT, .ties = game_hunt(game)->ties, .board = local};
    const struct summary_input input = {
        .from = game->epoch,
        .through = game->epoch,
        .last_hlc = game->last_hlc,
        .sources = &source,
        .count = 1,
        .engine = game->engine,
    };
    struct summary *summary = summary_build(&input);
    CHECK(summary != NULL);
    struct merge *merge = merge_new(1, game->epoch);
    CHECK(merge != NULL);
    CHECK(merge_add(merge, summary) == STATUS_OK);
    struct global_board *board = NULL;
    CHECK(merge_board(merge, game->epoch, &board) == STATUS_OK);
    summary_release(summary);
    merge_free(merge);
    return board;
}

static void compare_entries(struct game *game, const struct global_hunt *shown,
                            const struct model_board *expected)
{
    if (shown == NULL || shown->players != expected->players ||
        shown->entry_count != expected->count) {
        game_fail(game, "the board of epoch %" PRIu64 " has other players", expected->epoch);
        return;
    }
    for (uint32_t i = 0; i < expected->count; i++) {
        const struct global_entry *entry = &shown->entries[i];
        if (!model_same_entry(&expected->entries[i], shown, entry))
            game_fail(game,
                      "the board of epoch %" PRIu64 " is wrong at entry %u: rank %" PRIu64
                      ", %u in its division, score %" PRId64 ", stamp %" PRIu64,
                      expected->epoch, i, entry->rank, entry->division_rank, entry->entry.score,
                      entry->entry.hlc);
        game->shared_times += shown->ties == TIES_FIRST && entry->rank <= i;
    }
}

void game_compare_entries(struct game *game, struct board *board,
                          const struct model_board *expected)
{
    struct global_board *merged = board_of(game, board);
    compare_entries(game, global_board_hunt(merged, GAME_HUNT), expected);
    global_board_release(merged);
}

void game_compare_board(struct game *game)
{
    static struct model_board expected;
    struct global_board *board = board_of(game, engine_board(game->engine, GAME_HUNT));
    model_board(game->model, GAME_HUNT, game->epoch, &expected);
    compare_entries(game, global_board_hunt(board, GAME_HUNT), &expected);
    for (uint32_t i = 0; i < generate_players_count(game->players); i++) {
        const struct player_id *player = generate_player(game->players, i);
        struct model_page page;
        const uint64_t right = model_rank(game->model, GAME_HUNT, game->epoch, player);
        if (!model_player(game->model, GAME_HUNT, player, &page) || page.banned)
            continue;
        const uint64_t rank = global_board_rank(board, GAME_HUNT, page.score, player);
        if (rank != right)
            game_fail(game, "rank %" PRIu64 " is shown as %" PRIu64, right, rank);
    }
    global_board_release(board);
}

/* The scores of earlier epochs must still be readable. */
static void compare_past(struct game *game)
{
    const uint64_t first = epoch_of(hlc_from_us(GAME_START_US), game->epoch_ms);
    for (uint32_t i = 0; i < BOARDS_COMPARED * model_records(game->model); i++) {
        const uint64_t epoch =
            first + (game->epoch - first) * (i % BOARDS_COMPARED) / BOARDS_COMPARED;
        uint16_t hunt;
        struct player_id player;
        int64_t expected;
        model_record_at(game->model, i / BOARDS_COMPARED, &hunt, &player);
        if (!model_score_at(game->model, i / BOARDS_COMPARED, epoch, &expected))
            continue;
        const int64_t score = engine_score_before(game->engine, GAME_HUNT, &player,
                                                  epoch_start(epoch + 1, game->epoch_ms));
        if (score != expected)
            game_fail(game, "score %" PRId64 " of epoch %" PRIu64 " is reported as %" PRId64,
                      expected, epoch, score);
    }
}

static void compare_misses(struct game *game)
{
    static struct engine_holder holder;
    for (uint32_t slot = 0; slot < engine_players(game->engine); slot++) {
        engine_read_holder(game->engine, slot, UINT64_MAX, &holder);
        if ((holder.misses != model_misses(game->model, GAME_HUNT, &holder.player, false) ||
             holder.wrong_codes != model_misses(game->model, GAME_HUNT, &holder.player, true)))
            game_fail(game, "a player has %u misses and %u wrong codes", holder.misses,
                      holder.wrong_codes);
    }
}

void game_compare_everything(struct game *game)
{
    for (uint32_t i = 0; i < generate_players_count(game->players); i++)
        game_compare_player(game, generate_player(game->players, i));
    game_compare_finders(game);
    game_compare_board(game);
    compare_past(game);
    compare_misses(game);
}
