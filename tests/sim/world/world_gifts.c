/* Gifts of prizes, and the claims that came next. In the random hunts and in the contest, the
 * organiser voids awards, and gives prizes to any player or as of a sold-out claim, while players
 * claim them. Gifts are sent at any time, also at levels that do not support them. At the end, each
 * prize's two lists of finders are read in pages from all nodes, and compared with the model's.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/ranges/range_state.h"
#include "tests/sim/model/model_prizes.h"
#include "tests/sim/world/world_calls.h"

#define REQUEST_ID (QUOTAS_REQUEST_ID + 2)

#define EVERY_US    UINT64_C(80000)
#define PATIENCE_US UINT64_C(30000000)
#define PAGE_TRIES  20
#define RECENT      200 /* the results among which the organiser looks */
#define STAMPEDE    (3 * REQUEST_ACTIONS_MAX)

static_assert(STAMPEDE > SOLD_OUT_KEPT_MAX, "a range cannot keep them all");

struct finder_listing {
    struct model_prize prize;
    struct model_finder *rows;
    uint32_t count, capacity;
    struct list_position beyond;
    bool more;
};

void gifts_draw(struct world *world)
{
    struct world_gifts *gifts = &world->gifts;
    struct world_options *options = &world->options;
    rng_init(&gifts->rng, options->seed * UINT64_C(0x9e3779b97f4a7c15) + 9797);
    const bool drawn = rng_chance(&gifts->rng, 1, 2) && !world->noisy.happens;
    gifts->happen = options->gifts == FEATURE_ALWAYS || (options->gifts == FEATURE_ANY && drawn);
    gifts->next_us = gifts->happen ? EVERY_US : UINT64_MAX;
    if (gifts->happen)
        world->climate.features |= GENERATE_SUPPLY;
    /* Questions bring `join`, without which a gift must wait for the end. */
    if (gifts->happen && rng_chance(&gifts->rng, 2, 3))
        options->codes = options->routes = options->questions = true;
}

void gifts_free(struct world *world)
{
    for (uint32_t i = 0; i < world->gifts.count; i++)
        free(world->gifts.listings[i].rows);
    free(world->gifts.listings);
}

/* --- The organiser ---------------------------------------------------------------------------- */

/* Returns a recent result of the hunt, or NULL. OUTCOME_NONE stands for any outcome. */
static const struct acknowledgement *any_result(struct world *world, uint16_t hunt,
                                                enum outcome outcome)
{
    const struct acknowledgement *chosen = NULL;
    for (uint32_t at = world->acknowledged, seen = 0; at-- > 0 && seen < RECENT;) {
        const struct acknowledgement *each = &world->acknowledgements[at];
        if (each->action.hunt == hunt &&
            (outcome == OUTCOME_NONE || each->result.outcome == outcome))
            chosen = rng_chance(&world->gifts.rng, 1, ++seen) ? each : chosen;
    }
    return chosen;
}

/* Returns what the leader of the claim's range would show the organiser, or NULL. */
static const struct engine *engine_of(struct world *world, const struct acknowledgement *claim)
{
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        const struct node *node = &world->nodes[i];
        if (node->core != NULL && cluster_serves(node->core, claim->result.range))
            return range_state_engine(cluster_range_state(node->core, claim->result.range));
    }
    return NULL;
}

static void void_award(struct world *world, const struct engine *engine, uint16_t hunt)
{
    struct engine_award awards[64];
    const uint32_t count =
        engine_awards(engine, hunt, (struct engine_award_position){0}, awards, 64);
    const uint64_t first = rng_below(&world->gifts.rng, 64);
    for (uint32_t i = 0; i < count; i++) {
        const struct engine_award *award = &awards[(first + i) % count];
        if (award->voided)
            continue;
        corrections_send(world, (struct correction){.kind = CORRECTION_VOID,
                                                    .hunt = hunt,
                                                    .player = award->player,
                                                    .seq = award->seq});
        return;
    }
}

/* Strangers of the same range repeat a sold-out claim. */
static void stampede(struct world *world, const struct acknowledgement *claim)
{
    for (uint32_t sent = 0; sent < STAMPEDE; sent += REQUEST_ACTIONS_MAX) {
        struct action claims[REQUEST_ACTIONS_MAX];
        for (uint32_t i = 0; i < REQUEST_ACTIONS_MAX; i++) {
            claims[i] = claim->action;
            claims[i].player = call_new_player(world, claim->result.range);
            claims[i].seq = SEQ_MIN;
        }
        clients_send(world, claims, REQUEST_ACTIONS_MAX);
    }
    world->gifts.stampeded = true;
}

void gifts_give(struct world *world, const struct played_hunt *hunt)
{
    static const enum outcome outcomes[8] = {OUTCOME_PENDING,  OUTCOME_PENDING,  OUTCOME_PENDING,
                                             OUTCOME_PENDING,  OUTCOME_SOLD_OUT, OUTCOME_SOLD_OUT,
                                             OUTCOME_SOLD_OUT, OUTCOME_FOUND};
    const uint64_t dice = rng_below(&world->gifts.rng, 8);
    const struct acknowledgement *result = any_result(world, hunt->number, outcomes[dice]);
    const struct engine *engine = result != NULL ? engine_of(world, result) : NULL;
    const char *id =
        engine != NULL ? engine_treasure_id(engine, hunt->number, result->result.treasure) : NULL;
    if (id == NULL)
        return;
    /* Sending may move the results. */
    const struct acknowledgement claim = *result;
    struct correction grant = {
        .kind = CORRECTION_GRANT, .hunt = hunt->number, .player = claim.action.player};
    CHECK(name_set(&grant.key, id, strlen(id)) == STATUS_OK);
    if (dice < 2) {
        void_award(world, engine, hunt->number);
    } else if (claim.result.outcome == OUTCOME_SOLD_OUT && dice < 6) {
        grant.as_of = claim.result.hlc;
        corrections_send(world, grant);
        if (hunt->scripted && !world->gifts.stampeded && levels_risen(world))
            stampede(world, &claim);
    } else {
        grant.award = true;
        for (uint64_t left = rng_between(&world->gifts.rng, 1, 3); left > 0; left--) {
            grant.player = any_result(world, hunt->number, OUTCOME_NONE)->action.player;
            corrections_send(world, grant);
        }
    }
}

void gifts_wake(struct world *world)
{
    struct world_gifts *gifts = &world->gifts;
    if (world->now_us < gifts->next_us)
        return;
    gifts->next_us = world->now_us + rng_between(&gifts->rng, 1, 2 * EVERY_US);
    const struct played_hunt *hunt = &world->hunts[rng_below(&gifts->rng, world->hunt_count)];
    if (hunt->known && !hunt->scripted)
        gifts_give(world, hunt);
}

/* --- Lists ------------------------------------------------------------------------------------ */

bool gifts_answered(struct world *world, const struct effect *effect)
{
    struct world_gifts *gifts = &world->gifts;
    const struct query_reply *reply = effect->queried.reply;
    if (effect->queried.request_id != REQUEST_ID)
        return false;
    gifts->awaits_page = false;
    gifts->failures += reply->status != STATUS_OK;
    if (reply->status != STATUS_OK)
        return true;
    struct finder_listing *listing = &gifts->listings[gifts->count - 1];
    for (uint32_t i = 0; i < reply->list.count; i++) {
        const struct list_line *line = &reply->list.lines[i];
        listing->rows = array_reserve(listing->rows, sizeof *listing->rows, listing->count,
                                      &listing->capacity, 16);
        CHECK(listing->rows != NULL);
        listing->rows[listing->count++] = (struct model_finder){.player = line->player,
                                                                .hlc = line->position.hlc,
                                                                .as_of = line->as_of,
                                                                .range = line->position.range,
                                                                .seq = line->seq,
                                                                .outcome = line->outcome,
                                                                .gift = line->how == HOW_GRANTED,
                                                                .voided = line->voided,
                                                                .banned = line->banned,
                                                                .erased = line->erased};
    }
    listing->beyond = reply->list.next;
    listing->more = reply->list.more;
    return true;
}

static bool is_answered(struct world *world)
{
    return !world->gifts.awaits_page;
}

static void list(struct world *world, struct model_prize prize)
{
    static const uint32_t limits[] = {3, SOLD_OUT_KEPT_MAX, QUERY_LIMIT_MAX};
    struct world_gifts *gifts = &world->gifts;
    gifts->listings =
        array_reserve(gifts->listings, sizeof *gifts->listings, gifts->count, &gifts->capacity, 16);
    CHECK(gifts->listings != NULL);
    struct finder_listing *listing = &gifts->listings[gifts->count++];
    *listing = (struct finder_listing){.prize = prize, .more = true};
    for (gifts->failures = 0; listing->more && !world->report->failed;) {
        struct node *node = &world->nodes[rng_below(&gifts->rng, world->options.nodes)];
        const struct cluster_event event = {.kind = EVENT_QUERY,
                                            .query = {.kind = QUERY_FINDERS,
                                                      .request_id = REQUEST_ID,
                                                      .hunt = prize.hunt,
                                                      .treasure = prize.treasure,
                                                      .sold_out = prize.sold_out,
                                                      .limit = limits[rng_below(&gifts->rng, 3)],
                                                      .beyond = listing->beyond}};
        gifts->awaits_page = true;
        node_look(world, node, &event);
        if (!world_await(world, is_answered, PATIENCE_US) || gifts->failures == PAGE_TRIES)
            world_fail(world, "liveness: n%u does not list a prize's finders", node->number + 1);
    }
}

void gifts_list(struct world *world)
{
    for (uint32_t i = 0; i < world->hunt_count && world->gifts.happen; i++) {
        const struct played_hunt *hunt = &world->hunts[i];
        const struct acknowledgement *claim =
            hunt->known && !hunt->ending ? any_result(world, hunt->number, OUTCOME_SOLD_OUT) : NULL;
        if (claim == NULL)
            continue;
        const uint16_t treasure = claim->result.treasure;
        list(world, (struct model_prize){hunt->number, treasure, true});
        list(world, (struct model_prize){hunt->number, treasure, false});
    }
}

void gifts_check(struct world *world, const struct model *model)
{
    for (uint32_t i = 0; i < world->gifts.count; i++) {
        const struct finder_listing *listing = &world->gifts.listings[i];
        uint32_t count, same = 0;
        struct model_finder *expected = model_finders(model, listing->prize, &count);
        while (same < count && same < listing->count &&
               model_same_finder(&expected[same], &listing->rows[same]))
            same++;
        if (same != count || same != listing->count)
            world_fail(
                world,
                "treasure %u of hunt %u lists %u %s, not %u, of which the first %u are right",
                listing->prize.treasure, listing->prize.hunt, listing->count,
                listing->prize.sold_out ? "sold-out claims" : "claims", count, same);
        world->report->listed_sold_out += listing->prize.sold_out ? count : 0;
        for (uint32_t at = 0; at < same; at++)
            world->report->listed_gifts += expected[at].gift;
        free(expected);
    }
}
