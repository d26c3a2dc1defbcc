/* tests/sim/transcript.c -- Plays random hunts on the engine and prints what happened, one JSON
 * object per line, for a model in another language to judge (tests/chaos/test_rules_random.py).
 *
 *     sim_transcript FIRST_SEED SEEDS
 *
 * A line has a `seed`, which starts a game; a `hunt`, as the API prints it; an `action` with its
 * result; a `join`; a `void`; or a `grant` with its result. Retries, and actions with a stale or
 * conflicting seq, are not printed. Nothing is settled. Games with even seeds have questions and
 * grants, and every other one of those has the second matcher. Three in 16 have photos. */
#include <stdio.h>
#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine.h"
#include "cluster/values/levels.h"
#include "node/base/json_text.h"
#include "node/hunts/hunt_json.h"
#include "tests/sim/lib/generate_photos.h"
#include "tests/sim/lib/generate_questions.h"
#include "tests/sim/lib/generate_routes.h"
#include "tests/sim/lib/generate_timer.h"

#define START_MS  INT64_C(1790000000000)
#define LENGTH_MS 60000
#define EPOCH_MS  1000
#define ACTIONS   600
#define VERSIONS  3

/* The other model has one start of decay for all versions. */
#define FEATURES                                                                                   \
    ((GENERATE_ALL | GENERATE_CODES | GENERATE_MISSES | GENERATE_TIMING) & ~GENERATE_DECAY)

struct transcript {
    struct rng rng;
    struct engine *engine;
    struct generate_hunt spec;
    struct generate_players *players;
    struct definition *versions[VERSIONS];
    struct definition_names names;
    uint32_t version_count, next_id;
    bool questions, photos, timers;
    enum matcher_edition matcher;
    struct moment moment;
    struct json_text text;
};

static struct json_text *begin_line(struct transcript *game)
{
    game->text.used = 0;
    json_text_object(&game->text);
    return &game->text;
}

static void end_line(struct json_text *text)
{
    json_text_object_end(text);
    CHECK(json_text_ok(text));
    (void)printf("%.*s\n", (int)text->used, text->data);
}

static void activate(struct transcript *game)
{
    const uint32_t at = game->version_count++;
    struct definition *hunt =
        at == 0 ? generate_definition(&game->rng, &game->spec)
                : generate_next(&game->rng, &game->spec, game->versions[at - 1], &game->next_id);
    hunt->matcher = game->matcher;
    game->versions[at] = hunt;
    if (at == 0)
        game->players = generate_players_new(&game->rng, 6, 0, hunt);
    generate_routes(&game->rng, &game->spec, game->players, hunt);
    if (game->questions) {
        generate_questions(&game->rng, hunt);
        generate_named_claims(game->players);
    }
    if (game->photos)
        generate_photos(&game->rng, hunt);
    if (game->timers)
        generate_timer(&game->rng, &game->spec, at > 0 ? game->versions[at - 1] : NULL, hunt);
    CHECK(definition_number(hunt, &game->names) == STATUS_OK);
    CHECK(engine_activate(game->engine, 0, at + 1, hunt, game->moment.epoch) == STATUS_OK);
    generate_change(game->players, hunt);
    json_t *line =
        json_pack("{s:o,s:i}", "hunt", hunt_json(hunt), "edition", (int)hunt->matcher + 1);
    CHECK(line != NULL && json_dumpf(line, stdout, JSON_COMPACT) == 0);
    (void)putchar('\n');
    json_decref(line);
}

static void write_photo(struct json_text *text, const struct photo *photo)
{
    char id[PHOTO_ID_LENGTH + 1];
    photo_id_format(id, &photo->id);
    json_text_add_string(text, "photo", id);
}

static void write_request(struct json_text *text, const struct definition_names *names,
                          const struct action *action)
{
    const struct name *id = names->names;
    while (action_name_hash(id) != action->treasure)
        id++;
    json_text_add_string(text, "treasure", id->text);
    if (action->request == REQUEST_ANSWER)
        json_text_add_string(text, "answer", generate_typed_text(id, action));
    else if (action->request == REQUEST_TIP)
        json_text_add_number(text, "tip", action->tip);
    else if (action->request == REQUEST_PHOTO)
        write_photo(text, &action->photo);
    else
        json_text_add_bool(text, "skip", true);
}

static void write_result(struct json_text *text, const struct result *result)
{
    json_text_add_string(text, "outcome", outcome_name(result->outcome));
    json_text_add_string(text, "why", result->why != WHY_NONE ? why_name(result->why) : "");
    json_text_add_string(text, "how", result->how != HOW_CLAIMED ? how_name(result->how) : "");
    json_text_add_string(text, "treasure", result->treasure_id != NULL ? result->treasure_id : "");
    json_text_add_number(text, "points", result->points);
    json_text_add_signed(text, "score", result->score);
}

static void write_action(struct json_text *text, const struct definition_names *names,
                         enum plane plane, const struct action *action)
{
    json_text_key(text, "action");
    json_text_object(text);
    json_text_add_player(text, "player", &action->player);
    json_text_add_number(text, "seq", action->seq);
    json_text_add_signed(text, "time_ms", action->time_ms);
    if (action->kind == ACTION_REACTION) {
        json_text_add_player(text, "to", &action->to);
        json_text_add_string(text, "emoji", action->emoji.text);
    } else if (action->request != REQUEST_NONE) {
        write_request(text, names, action);
    } else {
        json_text_add_string(text, "code", action->code.text);
    }
    const bool placed = action->kind == ACTION_CLAIM && !action->placeless;
    if (placed && plane == PLANE_GEO) {
        json_text_key(text, "lat");
        json_text_degrees(text, action->y);
        json_text_key(text, "lon");
        json_text_degrees(text, action->x);
    } else if (placed) {
        json_text_add_signed(text, "x", action->x);
        json_text_add_signed(text, "y", action->y);
    }
    json_text_object_end(text);
}

/* The first player joins before they act, and the second too, but only after the hunt has closed.
 * Returns false if the player does not act yet. */
static bool join_if_due(struct transcript *game, const struct player_id *player)
{
    const struct definition *hunt = game->versions[game->version_count - 1];
    const uint64_t t_us = hlc_us(game->moment.hlc);
    const bool late = player_id_equal(player, generate_player(game->players, 1));
    if (!late && !player_id_equal(player, generate_player(game->players, 0)))
        return true;
    if (engine_generation(game->engine, 0, player) != 0)
        return true;
    if (late && hunt->late_ms > 0 && (int64_t)t_us < hunt->closes_at_ms * 1000)
        return false;
    const struct engine_entry entry = {.slots = UINT32_MAX, .hlc = game->moment.hlc};
    CHECK(engine_enter_player(game->engine, 0, player, &entry) == STATUS_OK);
    struct json_text *text = begin_line(game);
    json_text_add_player(text, "join", player);
    json_text_add_number(text, "t_us", t_us);
    end_line(text);
    return false;
}

static void act(struct transcript *game)
{
    struct action action;
    struct result result;
    generate_action(game->players, &game->rng, (int64_t)(hlc_us(game->moment.hlc) / 1000), &action);
    if (!join_if_due(game, &action.player))
        return;
    engine_judge_all(game->engine, &action, 1, &game->moment, &result);
    generate_learn(game->players, &result);
    if (result.replayed || result.outcome == OUTCOME_STALE || result.outcome == OUTCOME_CONFLICT)
        return;
    struct json_text *text = begin_line(game);
    write_action(text, &game->names, game->versions[0]->plane, &action);
    json_text_add_number(text, "t_us", hlc_us(result.hlc));
    write_result(text, &result);
    end_line(text);
}

static void write_grant(struct transcript *game, const struct correction *grant,
                        const struct engine_corrected *corrected)
{
    struct json_text *text = begin_line(game);
    json_text_add_player(text, "grant", &grant->player);
    json_text_add_string(text, "id", grant->key.text);
    json_text_add_bool(text, "skip", grant->skip);
    json_text_add_number(text, "t_us", hlc_us(game->moment.hlc));
    json_text_add_bool(text, "done", corrected->status == STATUS_OK);
    json_text_add_number(text, "seq", corrected->receipt.seq);
    if (corrected->receipt.outcome != OUTCOME_NONE)
        write_result(text, &corrected->receipt);
    end_line(text);
}

static void perhaps_correct(struct transcript *game)
{
    struct correction correction;
    struct engine_corrected corrected;
    generate_correction(game->players, &game->rng, &correction);
    if (correction.kind != CORRECTION_VOID && correction.kind != CORRECTION_GRANT)
        return;
    engine_correct(game->engine, &correction, &game->moment, &corrected);
    if (correction.kind == CORRECTION_GRANT && corrected.known)
        write_grant(game, &correction, &corrected);
    if (correction.kind == CORRECTION_GRANT || corrected.status != STATUS_OK)
        return;
    struct json_text *text = begin_line(game);
    json_text_add_player(text, "void", &correction.player);
    json_text_add_number(text, "seq", correction.seq);
    end_line(text);
}

static void step(struct transcript *game, uint64_t now_us)
{
    const uint64_t before = game->moment.epoch;
    game->moment.hlc = hlc_from_us(now_us);
    game->moment.epoch = epoch_of(game->moment.hlc, EPOCH_MS);
    game->moment.log_index++;
    if (game->version_count == 0 ||
        (game->moment.epoch > before && game->version_count < VERSIONS &&
         rng_chance(&game->rng, 1, 30)))
        activate(game);
    if (rng_chance(&game->rng, 1, 8))
        perhaps_correct(game);
    else
        act(game);
}

static void play(uint64_t seed)
{
    const struct engine_config config = {
        .players_max = 100, .receipts_max = ACTIONS, .epoch_ms = EPOCH_MS};
    struct transcript *game = calloc(1, sizeof *game);
    CHECK(game != NULL);
    rng_init(&game->rng, seed);
    game->matcher = seed % 4 == 0 ? MATCHER_SECOND : MATCHER_FIRST;
    game->engine = engine_new(&config);
    CHECK(game->engine != NULL);
    game->spec =
        (struct generate_hunt){.name = "random", .start_ms = START_MS, .length_ms = LENGTH_MS};
    game->spec.features = FEATURES & (uint32_t)rng_next(&game->rng);
    game->spec.treasures = (uint16_t)rng_between(&game->rng, 4, 16);
    game->questions = seed % 2 == 0;
    game->photos = seed % 16 >= 13;
    game->timers = seed % 3 == 0;
    game->next_id = game->spec.treasures;
    game->moment.level = LEVEL_NEWEST;
    (void)engine_raise(game->engine, LEVEL_NEWEST, 0, 0);
    json_text_add_number(begin_line(game), "seed", seed);
    end_line(&game->text);
    uint64_t now_us = UINT64_C(1000) * START_MS;
    for (uint32_t i = 0; i < ACTIONS; i++) {
        step(game, now_us);
        now_us += rng_between(&game->rng, 1, UINT64_C(2000) * LENGTH_MS / ACTIONS);
    }
    generate_players_free(game->players);
    engine_free(game->engine);
    for (uint32_t i = 0; i < game->version_count; i++)
        definition_free(game->versions[i]);
    json_text_fini(&game->text);
    free(game);
}

int main(int argc, char **argv)
{
    if (argc != 3) {
        (void)fprintf(stderr, "usage: sim_transcript FIRST_SEED SEEDS\n");
        return 2;
    }
    const uint64_t first = strtoull(argv[1], NULL, 10), seeds = strtoull(argv[2], NULL, 10);
    for (uint64_t i = 0; i < seeds; i++)
        play(first + i);
    return 0;
}
