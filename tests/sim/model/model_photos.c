/* The rules for photos: the time limits of an upload, tries, and the removal of photos. */
#include "tests/sim/model/model_photos.h"

#include <string.h>

#include "cluster/hunt/engine_photos.h"
#include "cluster/hunt/engine_scan.h"
#include "tests/sim/model/model_trial.h"

/* --- Judging ---------------------------------------------------------------------------------- */

enum outcome model_judge_upload(struct trial *trial)
{
    const int64_t age_ms =
        (int64_t)(trial->t_us / 1000) - (int64_t)photo_stored_ms(&trial->action->photo.id);
    if (age_ms >= -10 * 1000 && age_ms <= 180 * 1000)
        return OUTCOME_NONE;
    trial->upload = true;
    trial->named_path = age_ms > 0 ? MODEL_PATH_UPLOAD_OLD : MODEL_PATH_UPLOAD_EARLY;
    return OUTCOME_EXPIRED;
}

bool model_same_photo_claim(const struct action *a, const struct action *b)
{
    return a->x == b->x && a->y == b->y && a->placeless == b->placeless &&
           memcmp(photo_hash(&a->photo.id), photo_hash(&b->photo.id), PHOTO_HASH_BYTES) == 0;
}

struct photo_tries model_photo_tries(const struct model *model, const struct record *record,
                                     const struct treasure *treasure)
{
    struct photo_tries tries = {.left = treasure->tries != 0 ? treasure->tries : 3};
    for (uint32_t i = 0; i < record->tried_count; i++) {
        const struct tried *row = &record->tried[i];
        if (!row->is_photo || row->treasure != treasure->number)
            continue;
        tries.left -= tries.left > 0;
        tries.rejected |= model->photos[row->photo].rejected;
    }
    return treasure->photo ? tries : (struct photo_tries){0};
}

void model_add_photo(struct model *model, const struct trial *trial)
{
    const uint32_t days = trial->version->definition.photo_days;
    model->photos = model_list_grow(model->photos, model->photo_count, sizeof *model->photos);
    model->photos[model->photo_count++] = (struct model_photo){
        .photo = trial->action->photo,
        .hlc = trial->position->hlc,
        .range = trial->position->range,
        .seq = trial->action->seq,
        .days = days != 0 ? days : 30,
        .hunt = trial->action->hunt,
        .treasure = trial->treasure->number,
    };
}

/* --- Removal ---------------------------------------------------------------------------------- */

static void remove_photo(struct model *model, struct model_photo *photo, uint64_t hlc,
                         enum model_path path)
{
    if (photo->removed_hlc != 0)
        return;
    photo->removed_hlc = hlc;
    model->paths.counts[path]++;
}

void model_reject_photo(struct model *model, const struct record *record, const struct judged *find,
                        uint64_t hlc)
{
    for (uint32_t i = 0; i < record->tried_count; i++) {
        const struct tried *row = &record->tried[i];
        if (!row->is_photo || row->hlc != find->position.hlc)
            continue;
        model->photos[row->photo].rejected = true;
        remove_photo(model, &model->photos[row->photo], hlc, MODEL_PATH_PHOTO_REJECTED);
    }
}

void model_erase_photos(struct model *model, const struct record *record, uint64_t hlc)
{
    for (uint32_t i = 0; i < record->tried_count; i++) {
        if (record->tried[i].is_photo)
            remove_photo(model, &model->photos[record->tried[i].photo], hlc,
                         MODEL_PATH_PHOTO_ERASED);
    }
}

void model_expire_photos(struct model *model, uint64_t now_ms)
{
    for (uint32_t i = 0; i < model->photo_count; i++) {
        struct model_photo *photo = &model->photos[i];
        if (now_ms >= photo_stored_ms(&photo->photo.id) + UINT64_C(24) * 3600 * 1000 * photo->days)
            remove_photo(model, photo, model_last_hlc(model, photo->range),
                         MODEL_PATH_PHOTO_EXPIRED);
    }
}

/* --- Comparing with an engine ----------------------------------------------------------------- */

const struct model_photo *model_photos(const struct model *model, uint32_t *ret_count)
{
    *ret_count = model->photo_count;
    return model->photos;
}

bool model_same_photos(const struct model *model, uint16_t hunt, const struct player_id *player,
                       const struct engine *engine)
{
    static struct engine_scan_entry entries[8 * TREASURE_NUMBERS_MAX];
    const struct record *record = model_record_find(model, hunt, player);
    struct engine_scan scan = {.before = UINT64_MAX,
                               .looks = UINT32_MAX,
                               .capacity = sizeof entries / sizeof entries[0],
                               .entries = entries};
    engine_scan_photos(engine, hunt, player, &scan);
    uint32_t count = 0;
    for (uint32_t i = 0; record != NULL && i < record->tried_count; i++) {
        const struct tried *row = &record->tried[i];
        if (!row->is_photo || model->photos[row->photo].removed_hlc != 0)
            continue;
        if (count == scan.count || entries[count].hlc != row->hlc)
            return false;
        const struct model_photo *right = &model->photos[row->photo];
        struct engine_photo shown;
        engine_read_photo(engine, entries[count++].at, &shown);
        if (shown.treasure != right->treasure || shown.seq != right->seq ||
            shown.days != right->days || shown.banned != model_score_current(record)->banned ||
            memcmp(&shown.photo, &right->photo, sizeof shown.photo) != 0)
            return false;
    }
    return count == scan.count;
}

bool model_same_photo_usage(const struct model *model, uint32_t range, uint16_t hunt,
                            const struct engine *engine)
{
    struct photo_usage right = {0};
    for (uint32_t i = 0; i < model->photo_count; i++) {
        const struct model_photo *photo = &model->photos[i];
        if (photo->range != range || photo->hunt != hunt)
            continue;
        right.count += photo->removed_hlc == 0;
        right.bytes += photo->removed_hlc == 0 ? photo->photo.bytes : 0;
        right.removed += photo->removed_hlc != 0;
    }
    const struct photo_usage shown = engine_photo_usage(engine, hunt);
    return shown.count == right.count && shown.bytes == right.bytes &&
           shown.removed == right.removed;
}
