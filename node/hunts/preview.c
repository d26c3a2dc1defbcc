#include "node/hunts/preview.h"

#include <stdlib.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"

#define EPOCH_MS 1 /* so an epoch's number is its time */
#define HUNT     0
#define VERSION  1
/* How much time is left in a hunt that has closed and has no `opens_at`. */
#define LAST_MS 3600000

struct preview {
    struct preview_clock clock;
    struct player_id player;
    struct hunt hunt;
    struct definition unlimited; /* a shallow copy, for the engine */
    struct engine *engine;
    struct moment moment; /* of the last action or settlement */
    struct query_reply reply;
    struct open_treasure open[TREASURES_MAX], locked[TREASURES_MAX];
    struct engine_earned earned[TREASURES_MAX];
};

/* --- Time */

static int64_t clamp(int64_t ms, int64_t from_ms, int64_t to_ms)
{
    return ms < from_ms ? from_ms : ms > to_ms ? to_ms : ms;
}

int64_t preview_start_ms(const struct definition *definition, int64_t real_ms)
{
    const bool over = definition->has_closes_at && real_ms >= definition->closes_at_ms;
    int64_t start_ms = over ? definition->closes_at_ms - LAST_MS : real_ms;
    if (definition->has_opens_at && (over || real_ms < definition->opens_at_ms))
        start_ms = definition->opens_at_ms;
    return clamp(start_ms, 0, PREVIEW_MS_MAX);
}

static void consider(int64_t *next_ms, int64_t now_ms, bool given, int64_t ms)
{
    if (given && ms > now_ms && ms < *next_ms)
        *next_ms = ms;
}

int64_t preview_next_ms(const struct definition *definition, int64_t now_ms)
{
    if (definition->has_closes_at && now_ms >= definition->closes_at_ms)
        return 0;
    int64_t next_ms = PREVIEW_MS_MAX + 1;
    consider(&next_ms, now_ms, definition->has_opens_at, definition->opens_at_ms);
    consider(&next_ms, now_ms, definition->has_frozen_at, definition->frozen_at_ms);
    consider(&next_ms, now_ms, definition->has_closes_at, definition->closes_at_ms);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        consider(&next_ms, now_ms, treasure->has_window, treasure->window_from_ms);
        consider(&next_ms, now_ms, treasure->has_window, treasure->window_to_ms);
        for (uint16_t tip = 0; tip < treasure->tip_count; tip++)
            consider(&next_ms, now_ms, true, treasure_tip_from_ms(treasure, tip));
    }
    return next_ms <= PREVIEW_MS_MAX ? next_ms : 0;
}

/* Moves to the next log entry, at `ms` unless that has passed. */
static void advance(struct preview *preview, int64_t ms)
{
    struct moment *moment = &preview->moment;
    const uint64_t hlc = epoch_start((uint64_t)ms, EPOCH_MS);
    moment->hlc = hlc > moment->hlc ? hlc : hlc_add(moment->hlc, 1);
    moment->epoch = epoch_of(moment->hlc, EPOCH_MS);
    moment->log_index++;
}

/* --- Lifetime */

static void publish(struct preview *preview, struct definition *definition)
{
    struct hunt *hunt = &preview->hunt;
    const enum status numbered = definition_number(definition, &hunt->names);
    CHECK(numbered == STATUS_OK); /* one version cannot use up the numbers */
    definition->lobby = false;
    hunt->number = HUNT;
    hunt->name = definition->hunt;
    hunt->newest = VERSION;
    hunt->version_count = 1;
    hunt->versions[0] = (struct hunt_version){
        .version = VERSION,
        .state = VERSION_ACTIVE,
        .active_from_epoch = preview->moment.epoch,
        .definition = definition,
    };
    preview->unlimited = *definition;
    preview->unlimited.rate_claims = 0;
    preview->unlimited.max_speed = 0;
}

static enum status start_engine(struct preview *preview)
{
    struct moment *moment = &preview->moment;
    /* Each action may come from another player. */
    preview->engine = engine_new(&(struct engine_config){.players_max = ACTIONS_PER_REQUEST_MAX + 1,
                                                         .receipts_max = ACTIONS_PER_REQUEST_MAX,
                                                         .epoch_ms = EPOCH_MS});
    if (preview->engine == NULL)
        return STATUS_NO_MEMORY;
    moment->hlc = engine_raise(preview->engine, moment->level, moment->hlc, moment->log_index);
    const enum status status =
        engine_activate(preview->engine, HUNT, VERSION, &preview->unlimited, moment->epoch);
    if (status != STATUS_OK)
        return status;
    /* Reactions reach only a player who is known. */
    return engine_enter_player(preview->engine, HUNT, &preview->player,
                               &(struct engine_entry){.slots = 1, .hlc = moment->hlc});
}

struct preview *preview_new(struct definition *definition, const struct player_id *player,
                            const struct preview_clock *clock)
{
    CHECK(clock->start_ms >= 0 && clock->start_ms <= clock->now_ms);
    CHECK(clock->now_ms <= PREVIEW_MS_MAX);
    struct preview *preview = calloc(1, sizeof *preview);
    if (preview == NULL)
        return NULL;
    preview->clock = *clock;
    preview->player = *player;
    preview->moment.level = LEVEL_NEWEST;
    advance(preview, clock->start_ms);
    publish(preview, definition);
    if (start_engine(preview) == STATUS_OK)
        return preview;
    preview_free(preview);
    return NULL;
}

void preview_free(struct preview *preview)
{
    if (preview == NULL)
        return;
    engine_free(preview->engine);
    free(preview);
}

const struct hunt *preview_hunt(const struct preview *preview)
{
    return &preview->hunt;
}

/* --- Judging */

/* Settles the open epoch, which holds one pending claim or one reaction. The claim has no rival,
 * and was pending only because a unit was left, so it wins. */
static void settle(struct preview *preview)
{
    struct engine *engine = preview->engine;
    const uint64_t epoch = preview->moment.epoch;
    struct engine_claim claim = {0};
    struct engine_reaction reaction;
    const uint32_t claims = engine_candidates(engine, epoch, &claim, 1);
    const uint32_t reactions = engine_given(engine, &reaction, 1);
    CHECK(claims + reactions == 1);
    engine_close_epoch(engine);
    advance(preview, (int64_t)epoch + 1);
    const uint32_t rank = engine_awarded(engine, HUNT, claim.treasure) + 1;
    const struct engine_awarded awarded = {.treasure = claim.treasure, .awarded = rank};
    const struct engine_winner winner = {
        .treasure = claim.treasure, .rank = rank, .player = claim.player, .seq = claim.seq};
    const struct engine_settlement settlement = {
        .through = epoch,
        .final_epoch = preview->moment.epoch,
        .awarded_count = claims,
        .awarded = &awarded,
        .winner_count = claims,
        .winners = &winner,
        .reaction_count = reactions,
        .reactions = &reaction,
        .hlc = preview->moment.hlc,
        .log_index = preview->moment.log_index,
    };
    const enum status status = engine_settle(engine, &settlement);
    CHECK(status == STATUS_OK);
}

static void judge(struct preview *preview, struct action action, struct result *ret_result)
{
    advance(preview, clamp(action.time_ms, preview->clock.start_ms, preview->clock.now_ms));
    if (action.request == REQUEST_PHOTO) {
        const uint64_t now_ms = preview->moment.epoch;
        action.photo = (struct photo){photo_id_make(now_ms, (uint8_t[PHOTO_HASH_BYTES]){0}), 1};
    }
    if (engine_guards_seq(preview->engine, &action, &preview->moment, ret_result))
        return;
    engine_judge_all(preview->engine, &action, 1, &preview->moment, ret_result);
    if (!ret_result->final)
        settle(preview);
}

void preview_judge(struct preview *preview, const struct action *actions, uint32_t count,
                   struct result *results)
{
    CHECK(count <= ACTIONS_PER_REQUEST_MAX);
    uint32_t claims = 0;
    while (claims < count && actions[claims].kind == ACTION_CLAIM)
        claims++;
    for (uint32_t claim = 0, reaction = claims; claim < claims || reaction < count;) {
        const bool claim_is_next =
            reaction == count ||
            (claim < claims && actions[claim].time_ms <= actions[reaction].time_ms);
        const uint32_t at = claim_is_next ? claim++ : reaction++;
        judge(preview, actions[at], &results[at]);
    }
}

/* --- Reading */

static void describe(const struct preview *preview, const uint16_t *indexes, uint16_t count,
                     struct open_treasure *list)
{
    const uint32_t received = preview->reply.player.page.reactions;
    for (uint16_t i = 0; i < count; i++) {
        const struct treasure *treasure = &preview->unlimited.treasures[indexes[i]];
        const uint32_t needed = treasure->unlock_reactions;
        const struct engine_offer offer =
            engine_offer(preview->engine, HUNT, &preview->player, indexes[i], preview->moment.hlc);
        list[i] = (struct open_treasure){
            .points = offer.points,
            .tips = offer.tips,
            .tries_left = offer.tries_left,
            .drop_points = offer.drop_points,
            .drop_ms = offer.drop_ms,
            .supply_left = engine_left(preview->engine, HUNT, treasure->number),
            .reactions_missing = needed > received ? needed - received : 0,
        };
    }
}

const struct query_reply *preview_player(struct preview *preview)
{
    const struct player_id *player = &preview->player;
    struct player_answer *answer = &preview->reply.player;
    advance(preview, preview->clock.now_ms);
    engine_player(preview->engine, HUNT, player, &preview->moment, &answer->page);
    answer->received_count = engine_reactions(preview->engine, HUNT, player, answer->received);
    answer->definition = engine_definition(preview->engine, HUNT, &answer->version);
    answer->epoch = preview->moment.epoch;
    answer->settled = engine_settled_through(preview->engine, &answer->settled_through);
    describe(preview, answer->page.open, answer->page.open_count, preview->open);
    describe(preview, answer->page.locked, answer->page.locked_count, preview->locked);
    answer->earned_count =
        engine_earned(preview->engine, HUNT, player, preview->earned, TREASURES_MAX);
    answer->earned = preview->earned;
    answer->open = preview->open;
    answer->locked = preview->locked;
    return &preview->reply;
}
