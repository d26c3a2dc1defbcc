/* Photo treasures in the random hunts, and the reading half of the photo collector.
 *
 * The collector lists the rows of all hunts, each page through another node, and takes the lowest
 * `applied` of the pages as its bound. It may delete any photo that is not listed and is past
 * claiming at that bound. So at the end, each listing must contain every photo of the committed
 * logs whose find is not after the bound, or that is past claiming at it, unless the photo had been
 * removed by then. It must contain none that was removed before the bound.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/base/hlc.h"
#include "cluster/ranges/range_state.h"
#include "tests/sim/lib/generate_photos.h"
#include "tests/sim/model/model_photos.h"
#include "tests/sim/world/world_internal.h"

/* The base of this module's request ids, above those of all others. */
#define REQUEST_IDS (UINT64_C(1) << 60)

#define EVERY_US    UINT64_C(200000)
#define PAGE_US     UINT64_C(20000)
#define PATIENCE_US UINT64_C(4000000)

struct listed_photo {
    struct list_position position;
    struct photo photo;
    uint64_t instance;
    uint32_t seq;
    uint16_t treasure, days;
};

struct photo_listing {
    struct listed_photo *rows;
    uint32_t count, capacity, pages;
    uint64_t bound;
    /* At its end: the hunts that were being deleted, and the newest stamps that were applied. */
    uint64_t ending;
    uint64_t applied[WORLD_RANGES_MAX];
};

void photos_draw(struct world *world)
{
    struct world_photos *photos = &world->photos;
    const struct world_options *options = &world->options;
    rng_init(&photos->rng, options->seed * UINT64_C(0x9e3779b97f4a7c15) + 7878);
    const bool drawn = rng_chance(&photos->rng, 1, 4) && !world->noisy.happens;
    photos->happen = options->photos == FEATURE_ALWAYS || (options->photos == FEATURE_ANY && drawn);
    photos->next_us = photos->happen ? EVERY_US : UINT64_MAX;
}

void photos_free(struct world *world)
{
    for (uint32_t i = 0; i < world->photos.count + world->photos.open; i++)
        free(world->photos.listings[i].rows);
    free(world->photos.listings);
}

/* A hunt from before instances rejects every version with photos, so some versions have none. */
void photos_choose(struct world *world, struct definition *definition)
{
    if (world->photos.happen && levels_risen(world) && rng_chance(&world->photos.rng, 7, 8))
        generate_photos(&world->photos.rng, definition);
}

bool photos_upload_again(struct world *world, struct action *action)
{
    if (!rng_chance(&world->photos.rng, 3, 4))
        return false;
    generate_upload(&world->photos.rng, (int64_t)((WORLD_START_US + world->now_us) / 1000),
                    &action->photo);
    return true;
}

void photos_look(struct world *world, uint32_t range, const struct range_state *state)
{
    if (range_state_last_hlc(state) > world->photos.applied[range])
        world->photos.applied[range] = range_state_last_hlc(state);
}

/* --- Listing ---------------------------------------------------------------------------------- */

static void begin_listing(struct world_photos *photos)
{
    photos->listings = array_reserve(photos->listings, sizeof *photos->listings, photos->count,
                                     &photos->capacity, 64);
    CHECK(photos->listings != NULL);
    photos->listings[photos->count] = (struct photo_listing){.bound = UINT64_MAX};
    photos->beyond = (struct list_position){0};
    photos->open = true;
}

static void end_listing(struct world *world, struct photo_listing *listing)
{
    struct world_photos *photos = &world->photos;
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        listing->ending |= (uint64_t)hunts_ending(world, hunt) << hunt;
    memcpy(listing->applied, photos->applied, sizeof listing->applied);
    photos->count++;
    photos->open = false;
    photos->next_us = world->now_us + rng_between(&photos->rng, 1, 2 * EVERY_US);
    world->report->photo_listings += listing->pages > 1;
}

/* A page that fails is requested again, which is harder on the bound than a new listing. */
void photos_wake(struct world *world)
{
    static const uint32_t limits[] = {1, 7, 50, QUERY_LIMIT_MAX};
    struct world_photos *photos = &world->photos;
    if (world->now_us < photos->next_us)
        return;
    struct node *node = &world->nodes[rng_below(&photos->rng, world->options.nodes)];
    photos->next_us = world->now_us + PAGE_US;
    if (!node_responds(world, node) || node->stopping_us != 0)
        return;
    if (!photos->open)
        begin_listing(photos);
    photos->next_us = world->now_us + PATIENCE_US;
    const struct cluster_event event = {.kind = EVENT_QUERY,
                                        .query = {.kind = QUERY_PHOTOS,
                                                  .request_id = REQUEST_IDS + ++photos->requests,
                                                  .hunt = HUNTS_MAX,
                                                  .limit = limits[rng_below(&photos->rng, 4)],
                                                  .beyond = photos->beyond}};
    node_look(world, node, &event);
}

static void add_row(struct world *world, struct photo_listing *listing,
                    const struct list_line *line)
{
    if (listing->count > 0 &&
        !list_position_before(&listing->rows[listing->count - 1].position, &line->position))
        world_fail(world, "a listing of photos is out of order, or repeats a row");
    if (listing->pages > 0 && world_mutate(world, WORLD_OMIT_PHOTO))
        return;
    listing->rows =
        array_reserve(listing->rows, sizeof *listing->rows, listing->count, &listing->capacity, 64);
    CHECK(listing->rows != NULL);
    listing->rows[listing->count++] = (struct listed_photo){.position = line->position,
                                                            .photo = line->photo,
                                                            .instance = line->instance,
                                                            .seq = line->seq,
                                                            .treasure = line->treasure,
                                                            .days = line->photo_days};
}

bool photos_answered(struct world *world, const struct effect *effect)
{
    struct world_photos *photos = &world->photos;
    const struct query_reply *reply = effect->queried.reply;
    if (effect->queried.request_id != REQUEST_IDS + photos->requests)
        return effect->queried.request_id > REQUEST_IDS;
    photos->next_us = world->now_us + (reply->status != STATUS_OK ? EVERY_US
                                       : world->quiet ? 1
                                                      : rng_between(&photos->rng, 1, 2 * PAGE_US));
    if (reply->status != STATUS_OK)
        return true;
    struct photo_listing *listing = &photos->listings[photos->count];
    for (uint32_t i = 0; i < reply->list.count; i++)
        add_row(world, listing, &reply->list.lines[i]);
    listing->pages++;
    if (reply->list.applied < listing->bound)
        listing->bound = reply->list.applied;
    photos->beyond = reply->list.next;
    if (!reply->list.more)
        end_listing(world, listing);
    return true;
}

bool photos_listed(struct world *world, uint64_t epoch)
{
    struct world_photos *photos = &world->photos;
    const uint64_t wanted = epoch_start(epoch, world->settings.epoch_ms);
    if (photos->open && photos->listings[photos->count].bound < wanted) {
        free(photos->listings[photos->count].rows);
        photos->open = false;
        photos->requests++;
        photos->next_us = world->now_us + PAGE_US;
    }
    return !photos->happen ||
           (photos->count > 0 && photos->listings[photos->count - 1].bound >= wanted);
}

/* --- Checks ----------------------------------------------------------------------------------- */

static int compare_positions(const void *key, const void *element)
{
    const struct list_position *row = &((const struct listed_photo *)element)->position;
    return list_position_before(key, row) ? -1 : list_position_before(row, key);
}

static bool is_same(const struct world *world, const struct listed_photo *row,
                    const struct model_photo *photo)
{
    bool has_instance = hunts_ending(world, photo->hunt);
    for (uint32_t i = 0; i < world->hunt_count; i++) {
        const struct played_hunt *hunt = &world->hunts[i];
        if (hunt->known && hunt->number == photo->hunt)
            has_instance = row->instance == hunt->definition->instance;
    }
    return has_instance && row->instance != 0 && row->seq == photo->seq &&
           row->treasure == photo->treasure && row->days == photo->days &&
           memcmp(&row->photo, &photo->photo, sizeof row->photo) == 0;
}

/* Returns what is wrong with the listing's row for this photo, which may be NULL, or NULL. */
static const char *fault_of(const struct world *world, const struct photo_listing *listing,
                            const struct listed_photo *row, const struct model_photo *photo)
{
    const uint64_t removed = photo->removed_hlc != 0 ? photo->removed_hlc : UINT64_MAX;
    if (row != NULL && removed <= listing->bound)
        return "has a photo that was removed";
    if (row != NULL)
        return is_same(world, row, photo) ? NULL : "has a wrong row";
    if (removed <= listing->applied[photo->range] || (listing->ending >> photo->hunt & 1) != 0)
        return NULL;
    if (photo->hlc <= listing->bound)
        return "lacks a photo";
    return photo_past_claiming(&photo->photo.id, listing->bound)
               ? "let a photo be deleted that a later find names"
               : NULL;
}

static void check_listing(struct world *world, const struct photo_listing *listing,
                          const struct model *model)
{
    uint32_t count, matched = 0;
    const struct model_photo *photos = model_photos(model, &count);
    for (const struct model_photo *photo = photos; photo != NULL && photo < photos + count;
         photo++) {
        const struct list_position position = {photo->hlc, photo->range};
        const struct listed_photo *row = listing->count == 0
                                             ? NULL
                                             : bsearch(&position, listing->rows, listing->count,
                                                       sizeof *listing->rows, compare_positions);
        const char *fault = fault_of(world, listing, row, photo);
        matched += row != NULL;
        if (fault != NULL)
            world_fail(world, "a listing up to hlc %" PRIu64 " %s: range %u, hlc %" PRIu64,
                       listing->bound, fault, photo->range, photo->hlc);
    }
    if (matched != listing->count)
        world_fail(world, "a listing has %u photos that are in no log", listing->count - matched);
}

void photos_check(struct world *world, const struct model *model)
{
    uint32_t count;
    (void)model_photos(model, &count);
    world->report->photos = count;
    for (uint32_t i = 0; i < world->photos.count && !world->report->failed; i++)
        check_listing(world, &world->photos.listings[i], model);
}
