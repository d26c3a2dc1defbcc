#include "node/ctl/backup_mirror.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cluster/base/hlc.h"
#include "node/backup/backup_read.h"
#include "node/photos/collector_pass.h"

/* The disk may be a node's. By default, that rejects uploads below 1.25 GiB, and then claims. */
#define RESERVE_BYTES (UINT64_C(2) << 30)
#define TRIES         3

/* Paths cannot identify a store, which may be mounted or linked anywhere. Its markers do: every
 * node writes one before it accepts a photo (photos/markers.h), and a mirror has none. */
static struct ctl_answer check_not_store(const char *location)
{
    char markers[NAME_MAX + sizeof "/nodes"], why[400] = "";
    DIR *clusters = opendir(location);
    if (clusters == nullptr)
        return (struct ctl_answer){.ok = true};
    for (const struct dirent *entry; why[0] == '\0' && (entry = readdir(clusters)) != nullptr;) {
        (void)snprintf(markers, sizeof markers, "%s/nodes", entry->d_name);
        if (strspn(markers, "0123456789abcdef") == 16 && markers[16] == '/' &&
            faccessat(dirfd(clusters), markers, F_OK, 0) == 0)
            (void)snprintf(
                why, sizeof why,
                "it is a photo store, so nothing was backed up: choose another directory, "
                "or if no node uses this one any more, delete %.22s in it",
                markers);
    }
    (void)closedir(clusters);
    return why[0] != '\0' ? ctl_file_problem(location, why) : (struct ctl_answer){.ok = true};
}

struct ctl_answer backup_mirror_check(const char *directory)
{
    char location[PATH_MAX];
    (void)snprintf(location, sizeof location, "%s/photos", directory);
    const struct ctl_answer answer = check_not_store(directory);
    return answer.ok ? check_not_store(location) : answer;
}

/* Appends the photo or its thumbnail, leaving room for the thumbnail's length. */
static struct ctl_answer fetch(struct ctl *ctl, const struct named_photo *photo,
                               const char *pattern, struct photo_content *content)
{
    char id[PHOTO_ID_LENGTH + 1], target[CTL_TARGET_BYTES];
    const char *data = NULL;
    size_t bytes = 0;
    photo_id_format(id, &photo->id);
    (void)ctl_target(target, pattern, (const char *[]){photo->hunt.text, id, NULL});
    struct ctl_answer answer = ctl_get_bytes(ctl, target, &data, &bytes);
    for (unsigned i = 1; i < TRIES && (answer.status == 0 || answer.status == 503); i++) {
        json_decref(answer.json);
        (void)sleep(i);
        answer = ctl_get_bytes(ctl, target, &data, &bytes);
    }
    if (!answer.ok)
        return answer;
    if (content->bytes + bytes + 2 > PHOTO_BYTES_MAX)
        return ctl_problem("the node sent a photo that is too large");
    memcpy(content->data + content->bytes, data, bytes);
    content->bytes += bytes;
    return answer;
}

/* Puts the stored object together again (routes/codec/photo_body.h). */
static struct ctl_answer fetch_object(struct ctl *ctl, const struct named_photo *photo,
                                      struct photo_content *content)
{
    uint8_t hash[PHOTO_HASH_BYTES];
    struct ctl_answer answer = fetch(ctl, photo, "/v1/hunts/{}/photos/{}", content);
    const size_t photo_bytes = content->bytes;
    if (answer.ok)
        answer = fetch(ctl, photo, "/v1/hunts/{}/photos/{}?thumbnail=true", content);
    if (!answer.ok)
        return answer;
    const size_t thumbnail_bytes = content->bytes - photo_bytes;
    content->data[content->bytes++] = (uint8_t)(thumbnail_bytes >> 8);
    content->data[content->bytes++] = (uint8_t)thumbnail_bytes;
    photo_sha256(hash, content->data, content->bytes);
    return memcmp(hash, photo_hash(&photo->id), sizeof hash) == 0
               ? answer
               : ctl_problem("a photo was changed on its way here; does a proxy compress images?");
}

static struct photo_key key_of(const struct named_photo *photo)
{
    return (struct photo_key){.instance = photo->instance, .id = photo->id};
}

/* A failure of the mirror itself is in pass->error. */
static struct ctl_answer copy(struct ctl *ctl, struct collector_pass *pass,
                              struct photo_store *mirror, const struct named_photo *photo)
{
    static uint8_t data[PHOTO_BYTES_MAX];
    struct photo_content content = {.data = data};
    char key[PHOTO_KEY_BYTES];
    const struct ctl_answer answer = fetch_object(ctl, photo, &content);
    if (answer.status == 404) {
        json_decref(answer.json);
        pass->missing++;
        return (struct ctl_answer){.ok = true};
    }
    photo_key_format(key, photo->instance, &photo->id);
    if (answer.ok && photo_store_put(mirror, key, data, content.bytes, &pass->error) == STATUS_OK)
        pass->copied++;
    return answer;
}

static struct ctl_answer update(struct ctl *ctl, struct collector_pass *pass,
                                struct photo_store *mirror, const struct named_photo *photos,
                                uint64_t count)
{
    struct ctl_answer answer = {.ok = true};
    for (uint64_t i = 0; i < count; i++) {
        const struct photo_key row = key_of(&photos[i]);
        if (!collector_pass_add_row(pass, &row))
            return ctl_problem("out of memory");
    }
    pass->complete = true;
    collector_pass_sweep(pass, mirror, true);
    for (uint64_t i = 0; i < count && answer.ok && pass->error.text[0] == '\0'; i++) {
        const struct photo_key row = key_of(&photos[i]);
        if (collector_pass_lacks(pass, &row))
            answer = copy(ctl, pass, mirror, &photos[i]);
    }
    return answer;
}

/* Returns the stamp at which the sweep takes the rows to be complete. It deletes only photos that
 * were uploaded PHOTO_CLAIM_MS earlier, since a newer one may have been claimed after the backup.
 * Only a later backup copies such a photo here. Without one, erasure need not wait for that period.
 */
static uint64_t sweep_stamp(const struct backup_rotation *rotation, const struct backup_head *head)
{
    return hlc_from_us(backup_end_us(head) +
                       (rotation->is_overtaken ? 0 : UINT64_C(1000) * PHOTO_CLAIM_MS));
}

struct ctl_answer backup_mirror_update(struct ctl *ctl, const struct backup_rotation *rotation,
                                       const struct backup_head *head,
                                       const struct named_photo *photos, uint64_t count)
{
    char location[PATH_MAX];
    struct collector_pass pass;
    (void)snprintf(location, sizeof location, "%s/photos", rotation->directory);
    struct photo_store *mirror = photo_store_new(&(struct photo_store_settings){
        .location = location, .cluster = head->cluster, .create = true});
    if (mirror == NULL)
        return ctl_problem("out of memory");
    photo_store_set_reserve(mirror, RESERVE_BYTES);
    collector_pass_init(&pass);
    pass.applied = sweep_stamp(rotation, head);
    struct ctl_answer answer = update(ctl, &pass, mirror, photos, count);
    if (answer.ok && pass.error.text[0] != '\0')
        answer = ctl_file_problem(location, pass.error.text);
    else if (answer.ok)
        answer.json = json_pack("{s:I, s:I, s:I}", "copied", (json_int_t)pass.copied, "deleted",
                                (json_int_t)pass.deleted, "missing", (json_int_t)pass.missing);
    collector_pass_fini(&pass);
    photo_store_free(mirror);
    return answer;
}
