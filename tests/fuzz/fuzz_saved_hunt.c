/* Fuzz target for saved hunts. An archive is either rejected with a reason, or holds what a hunt
 * may hold and survives being saved again. Checksums hide hunt.json here: see fuzz_hunt_file.c. */
#include <string.h>

#include <sodium.h>

#include "cluster/base/check.h"
#include "node/hunts/hunt_json.h"
#include "node/import/saved_hunt.h"
#include "tests/fuzz/fuzz.h"

static void check_files(const struct hunt_files *files)
{
    size_t bytes = 0;
    for (uint32_t i = 0; i < files->count; i++) {
        const struct stored_file *file = &files->list[i];
        struct file_hash hash;
        (void)crypto_hash_sha256(hash.bytes, blob_data(file->content), blob_size(file->content));
        CHECK(file_hash_compare(&hash, &file->info.hash) == 0);
        CHECK(file->info.bytes == blob_size(file->content) && file->info.bytes <= FILE_BYTES_MAX);
        CHECK(file->info.type != FILE_TYPE_NONE);
        bytes += file->info.bytes;
    }
    CHECK(bytes == files->bytes && bytes <= HUNT_FILES_BYTES_MAX);
}

static void check_round_trip(const struct saved_hunt *hunt)
{
    struct saved_hunt again = {0};
    struct saved_hunt_fault fault = {0};
    bool too_large;
    struct blob *archive = saved_hunt_write(hunt, &too_large);
    if (too_large)
        return;
    CHECK(archive != NULL);
    const enum status status = saved_hunt_read(&again, (const char *)blob_data(archive),
                                               blob_size(archive), false, &fault);
    CHECK(status == STATUS_OK);
    CHECK(again.files.count == hunt->files.count && again.files.bytes == hunt->files.bytes);
    json_t *before = hunt_json(hunt->definition), *after = hunt_json(again.definition);
    (void)json_object_del(before, "solutions");
    CHECK(json_equal(before, after));
    json_decref(before);
    json_decref(after);
    saved_hunt_fini(&again);
    blob_release(archive);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct saved_hunt hunt = {0};
    struct saved_hunt_fault fault = {0};
    const enum status status = saved_hunt_read(&hunt, (const char *)data, size, true, &fault);
    CHECK(status == (fault.why != NULL ? STATUS_INVALID : STATUS_OK));
    if (status == STATUS_OK) {
        check_files(&hunt.files);
        CHECK((hunt.draft == NULL) != (hunt.definition == NULL));
        if (hunt.definition != NULL)
            check_round_trip(&hunt);
    } else {
        CHECK(fault.detail[0] != '\0' && strlen(fault.detail) < sizeof fault.detail - 1);
        for (const char *at = fault.detail; *at != '\0'; at++)
            CHECK(*at >= ' ' && *at <= '~');
    }
    saved_hunt_fini(&hunt);
    hunt_faults_fini(&fault.errors);
    return 0;
}
