/* tests/sim/model/model_photos.h -- The model's record of every photo that a find has named. */
#ifndef CAIRN_TESTS_SIM_MODEL_MODEL_PHOTOS_H
#define CAIRN_TESTS_SIM_MODEL_MODEL_PHOTOS_H

#include "tests/sim/model/model.h"

struct engine;

struct model_photo {
    struct photo photo;
    uint64_t hlc; /* of the find */
    uint32_t range, seq, days;
    uint16_t hunt, treasure;
    uint64_t removed_hlc; /* of the void, the erasure or the expiry; 0: it is kept */
    bool rejected;
};

/* Returns all photos, also those of deleted hunts, in the order of judging. */
const struct model_photo *model_photos(const struct model *model, uint32_t *ret_count);

/* Removes the photos that have been stored for their days. Simulated worlds last only minutes, so
 * only a test that chooses the time calls this. */
void model_expire_photos(struct model *model, uint64_t now_ms);

/* Return true if the engine lists exactly the player's kept photos, and if it counts those of the
 * hunt in a range correctly. */
bool model_same_photos(const struct model *model, uint16_t hunt, const struct player_id *player,
                       const struct engine *engine);
bool model_same_photo_usage(const struct model *model, uint32_t range, uint16_t hunt,
                            const struct engine *engine);

#endif
