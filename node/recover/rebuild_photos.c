#include "node/recover/rebuild_photos.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include <sodium.h>

#include "node/base/plural.h"
#include "node/base/token_file.h"
#include "node/photos/collector_pass.h"

struct photo_move {
    const struct config *config;
    struct photo_store_settings settings; /* what all stores share */
    struct collector_pass pass;
    uint64_t count;
};

/* Returns NULL if out of memory. */
static struct photo_store *open_store(const struct photo_move *move, const char *location,
                                      uint64_t cluster)
{
    struct photo_store_settings settings = move->settings;
    settings.location = location;
    settings.cluster = cluster;
    return photo_store_new(&settings);
}

/* `pass.wanted` gets one row for each photo. Returns false if out of memory. */
static bool add_rows(struct photo_move *move, const struct recovery *recovery)
{
    struct collector_pass *pass = &move->pass;
    struct named_photo *list = recovery_list_photos(recovery);
    pass->wanted = calloc(move->count + 1, sizeof *pass->wanted);
    bool added = list != NULL && pass->wanted != NULL;
    for (uint64_t i = 0; added && i < move->count; i++) {
        pass->wanted[pass->wanted_count++] =
            (struct photo_key){.instance = list[i].instance, .id = list[i].id};
        /* NOLINTNEXTLINE(clang-analyzer-unix.Malloc): the pass owns `wanted` */
        added = collector_pass_add_row(pass, &pass->wanted[i]);
    }
    free(list);
    pass->complete = true;
    return added;
}

static void copy(struct photo_move *move, uint64_t cluster)
{
    char inside[CONFIG_LOCATION_MAX + 1];
    struct photo_error error = {""};
    struct photo_store *source = open_store(move, move->config->photos.copy_from, 0);
    struct photo_store *store = open_store(
        move, config_photo_store(move->config, move->config->node.data, inside), cluster);
    if (source != NULL && store != NULL)
        collector_pass_copy(&move->pass, source, store, &error);
    photo_store_free(source);
    photo_store_free(store);
    const char *why = error.text[0] != '\0' ? error.text : move->pass.error.text;
    (void)printf("Copied %" PRIu64 " of %" PRIu64 " photo%s from %s%s%s.\n", move->pass.copied,
                 COUNTED(move->count), move->config->photos.copy_from, why[0] != '\0' ? ": " : "",
                 why);
}

/* Photos that were taken after the backup, or whose rows were lost, are only in the old folder. */
static void describe_old_folder(struct photo_move *move, const char *folder, bool is_known)
{
    struct photo_store *store = is_known ? open_store(move, folder, 0) : NULL;
    move->pass.error = (struct photo_error){""};
    if (store != NULL)
        collector_pass_sweep(&move->pass, store, false);
    (void)printf("The old cluster's folder of photos is %s. ", folder);
    if (store != NULL && move->pass.error.text[0] == '\0')
        (void)printf("It has %" PRIu64 " photo%s that the new cluster does not know. ",
                     COUNTED(move->pass.orphans));
    else
        (void)fputs("It may have photos that the new cluster does not know. ", stdout);
    (void)puts("Erasure and expiry no longer reach it, so delete it when you have checked the "
               "result, unless the old cluster still runs.");
    photo_store_free(store);
}

void rebuild_photos(const struct recovery *recovery, const struct config *config, uint64_t cluster,
                    uint64_t old_cluster, const char *old_data)
{
    char key[TOKEN_BYTES] = "", inside[CONFIG_LOCATION_MAX + 1], folder[CONFIG_LOCATION_MAX + 32];
    const struct secret_source secret = config_secret(config, CONFIG_PHOTOS_KEY);
    const bool is_inside = config->photos.store[0] == '\0';
    struct photo_move move = {.config = config,
                              .settings = {.create = is_inside,
                                           .region = config->photos.region,
                                           .key = key,
                                           .timeout_ms = PHOTO_STORE_TIMEOUT_MS},
                              .count = recovery_photos(recovery)};
    collector_pass_init(&move.pass);
    const bool ready =
        (!secret_is_configured(&secret) || token_read_first(key, &secret) == STATUS_OK) &&
        add_rows(&move, recovery);
    (void)snprintf(
        folder, sizeof folder, "%s/%016" PRIx64,
        config_photo_store(config, old_data != NULL ? old_data : "OLD_DATA_DIRECTORY", inside),
        old_cluster);
    if (ready && move.count > 0 && config->photos.copy_from[0] != '\0')
        copy(&move, cluster);
    if (move.pass.copied < move.count)
        (void)printf("The new cluster must copy %" PRIu64 " photo%s from the old cluster's folder, "
                     "or from a mirror of it. Set this until the node logs `photos copied`:\n"
                     "  photos.copy_from: %s\n",
                     COUNTED(move.count - move.pass.copied), folder);
    describe_old_folder(&move, folder, ready && (!is_inside || old_data != NULL));
    collector_pass_fini(&move.pass);
    sodium_memzero(key, sizeof key);
}
