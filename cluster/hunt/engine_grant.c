/* Grants: the organiser counts a treasure as found, or skips it for a player. A grant is an
 * ordinary receipt under the player's next seq, with an entry in the audit trail. It ignores the
 * route, `requires`, the place, all times and a pause. */
#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/hunt/engine_internal.h"
#include "cluster/hunt/itinerary.h"
#include "cluster/hunt/rules.h"

/* Returns NULL if the hunt's active version does not have the treasure. */
static const struct treasure *find_treasure(const struct hunt_state *hunt, const struct name *id)
{
    for (uint16_t i = 0; hunt->definition != NULL && i < hunt->definition->treasure_count; i++) {
        if (name_equal(&hunt->definition->treasures[i].id, id))
            return &hunt->definition->treasures[i];
    }
    return NULL;
}

/* Returns NULL if the player does not hold the treasure. */
static const struct receipt *find_held(const struct engine *engine, const struct player *player,
                                       const struct treasure *treasure)
{
    const struct receipt *receipt = receipts_at(&engine->receipts, player->receipts);
    while (receipt != NULL && (receipt->treasure != treasure->number || !receipt_counts(receipt)))
        receipt = receipts_at(&engine->receipts, receipt->next);
    return receipt;
}

bool engine_holds_granted(const struct engine *engine, const struct player *player,
                          const struct correction *grant)
{
    const struct treasure *treasure = find_treasure(engine_hunt(engine, player->hunt), &grant->key);
    return treasure != NULL && find_held(engine, player, treasure) != NULL;
}

static enum grant_refusal find_refusal(const struct engine *engine, const struct player *player,
                                       const struct treasure *treasure)
{
    const struct hunt_state *hunt = engine_hunt(engine, player->hunt);
    if (treasure == NULL)
        return GRANT_UNKNOWN_TREASURE;
    if (!code_given(&hunt->definition->join.code))
        return GRANT_NO_JOIN;
    if (treasure->supply > 0)
        return GRANT_LIMITED;
    struct holdings holdings;
    holdings_init(&holdings, player, &engine->receipts);
    struct itinerary itinerary = {
        .definition = hunt->definition,
        .stations = hunt->stations,
        .player = &player->id,
        .holdings = &holdings,
    };
    const uint16_t place = (uint16_t)(treasure - hunt->definition->treasures);
    return holdings_own(&holdings, treasure->number) || itinerary_assigns(&itinerary, place)
               ? GRANT_ALLOWED
               : GRANT_NOT_ASSIGNED;
}

/* Returns the new receipt, or NULL if there is no capacity. Tips keep their cost, but the wrong
 * answers may have been right. */
static const struct receipt *add_find(struct engine *engine, struct player *player,
                                      const struct correction *grant,
                                      const struct treasure *treasure, const struct moment *moment)
{
    struct granted_find find = {
        .treasure = treasure,
        .seq = engine_unused_seq(engine, player),
        .how = grant->skip ? HOW_SKIPPED : HOW_GRANTED,
    };
    if (find.seq == 0 || receipts_full(&engine->receipts) ||
        !corrections_fit(&engine->corrections, grant, engine->rules) ||
        corrections_nearly_full(&engine->corrections, engine->rules))
        return NULL;
    if (!grant->skip)
        find.points = rules_value(engine_hunt(engine, player->hunt), treasure,
                                  engine->config.epoch_ms, hlc_us(moment->hlc),
                                  engine_attempts_made(engine, player, treasure->number).tip_costs);
    /* The correction comes first, so that a banned player's points stay off the board. */
    const struct corrected corrected = {.kind = CORRECTION_GRANT, .of = engine->receipts.count + 1};
    (void)engine_add_correction(engine, player, &corrected, grant, moment);
    engine_add_granted(engine, player, &find, moment);
    return receipts_at(&engine->receipts, corrected.of);
}

void engine_grant(struct engine *engine, struct player *player, const struct correction *grant,
                  const struct moment *moment, struct engine_corrected *corrected)
{
    const struct treasure *treasure = find_treasure(engine_hunt(engine, player->hunt), &grant->key);
    corrected->refusal = find_refusal(engine, player, treasure);
    if (corrected->refusal != GRANT_ALLOWED) {
        corrected->status = STATUS_INVALID;
        return;
    }
    const struct receipt *held = find_held(engine, player, treasure);
    const struct receipt *receipt =
        held != NULL ? held : add_find(engine, player, grant, treasure, moment);
    if (receipt == NULL) {
        corrected->status = STATUS_FULL;
        return;
    }
    const enum status status =
        engine_receipt(engine, player->hunt, &player->id, receipt->seq, &corrected->receipt);
    CHECK(status == STATUS_OK);
    corrected->receipt.replayed = held != NULL;
    const enum how how = receipt_how(receipt);
    corrected->status =
        !grant->skip && (how == HOW_SKIPPED || how == HOW_FAILED) ? STATUS_CONFLICT : STATUS_OK;
}
