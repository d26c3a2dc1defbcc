/* tests/sim/lib/generate_photos.h -- Generator of photo treasures, which need level 13, and of the
 * claims on them. There is no store: an upload only draws a photo's time. Single-threaded. */
#ifndef CAIRN_TESTS_SIM_LIB_GENERATE_PHOTOS_H
#define CAIRN_TESTS_SIM_LIB_GENERATE_PHOTOS_H

#include "tests/sim/lib/generate.h"

/* Turns some unlimited treasures of a finished hunt into photo treasures, and adds `join`. Call it
 * after generate_routes and generate_questions. */
void generate_photos(struct rng *rng, struct definition *definition);

/* Turns most claims on a photo treasure into photos or skips, and a few on any other into photos.
 * Returns false if it has left the claim as it was. */
bool generate_photo_request(const struct treasure *treasure, struct rng *rng, int64_t now_ms,
                            struct action *action);

/* Gives the photo the time of a new upload: mostly a recent one, and often one near either limit.
 */
void generate_upload(struct rng *rng, int64_t now_ms, struct photo *photo);

#endif
