#include "tests/sim/lib/generate_photos.h"

#include <string.h>

#include "cluster/base/check.h"
#include "tests/sim/lib/generate_routes.h"

static void make_photo_treasure(struct rng *rng, struct treasure *treasure)
{
    treasure->photo = true;
    treasure->code = (struct code){0};
    treasure->answers = NULL;
    treasure->choices = NULL;
    treasure->answer_count = treasure->choice_count = 0;
    treasure->match = MATCH_TEXT;
    treasure->tolerance = 0;
    treasure->wrong_cost = treasure->taps_count = treasure->taps_within_ms = 0;
    treasure->tries = (uint32_t)rng_below(rng, 3);
    if (rng_chance(rng, 2, 3))
        return;
    treasure->placeless = true;
    treasure->x = treasure->y = 0;
    treasure->radius = 0;
    treasure->shown = false;
}

void generate_photos(struct rng *rng, struct definition *definition)
{
    CHECK(code_set(&definition->join.code, "WELCOME", strlen("WELCOME")) == STATUS_OK);
    definition->photo_days = (uint32_t)rng_below(rng, 4);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        /* Most treasures keep their kind from one version to the next. */
        if (definition->treasures[i].supply == 0 && rng_chance(rng, i % 2 == 0 ? 7 : 1, 8))
            make_photo_treasure(rng, &definition->treasures[i]);
    }
    generate_check(definition);
}

void generate_upload(struct rng *rng, int64_t now_ms, struct photo *photo)
{
    const uint64_t dice = rng_below(rng, 8);
    const int64_t spread_ms = rng_chance(rng, 1, 2) ? 2 : 1000;
    const int64_t off_ms = (int64_t)rng_below(rng, 2 * (uint64_t)spread_ms + 1) - spread_ms;
    const int64_t age_ms = dice < 2 ? PHOTO_CLAIM_MS : dice == 2 ? -PHOTO_EARLY_MS : 1000;
    photo->id = photo_id_make((uint64_t)(now_ms - age_ms + off_ms), photo_hash(&photo->id));
}

/* There are few pictures, so that some are sent twice. */
static struct photo draw_photo(struct rng *rng, int64_t now_ms)
{
    uint8_t hash[PHOTO_HASH_BYTES] = {0};
    const uint8_t picture = (uint8_t)rng_below(rng, 256);
    hash[picture % PHOTO_HASH_BYTES] = picture;
    struct photo photo = {.id = photo_id_make(0, hash), .bytes = PHOTO_BYTES_MAX - 2000U * picture};
    generate_upload(rng, now_ms, &photo);
    return photo;
}

bool generate_photo_request(const struct treasure *treasure, struct rng *rng, int64_t now_ms,
                            struct action *action)
{
    const uint64_t dice = rng_below(rng, 100);
    if (dice >= (treasure->photo ? 85 : 3))
        return false;
    const bool skips = dice >= 65;
    action->request = skips ? REQUEST_SKIP : REQUEST_PHOTO;
    action->treasure = action_name_hash(&treasure->id);
    action->code = (struct code){0};
    action->placeless = skips || rng_chance(rng, treasure->placeless ? 6 : 1, 8);
    if (action->placeless)
        action->x = action->y = 0;
    else if (rng_chance(rng, 1, 8))
        action->x += 10000;
    if (!skips)
        action->photo = draw_photo(rng, now_ms);
    return true;
}
