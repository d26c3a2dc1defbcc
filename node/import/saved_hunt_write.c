#include "node/import/saved_hunt.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <zip.h>

#include "node/hunts/hunt_json.h"

void saved_hunt_fini(struct saved_hunt *hunt)
{
    definition_free(hunt->definition);
    json_decref(hunt->draft);
    for (uint32_t i = 0; i < hunt->files.count; i++)
        blob_release(hunt->files.list[i].content);
    *hunt = (struct saved_hunt){0};
}

/* Indented for people, unless that makes it too large to be read again. */
static char *print_hunt(const struct definition *definition)
{
    json_t *object = hunt_json(definition);
    (void)json_object_del(object, "solutions");
    char *text = json_dumps(object, JSON_INDENT(2) | JSON_REAL_PRECISION(HUNT_JSON_DIGITS));
    if (text != NULL && strlen(text) > HUNT_FILE_BYTES_MAX) {
        free(text);
        text = json_dumps(object, JSON_COMPACT | JSON_REAL_PRECISION(HUNT_JSON_DIGITS));
    }
    json_decref(object);
    return text;
}

/* The bytes are borrowed until the archive is closed. */
static bool add_entry(zip_t *zip, const char *name, const void *bytes, size_t size,
                      zip_int32_t method)
{
    zip_source_t *source = zip_source_buffer(zip, bytes, size, 0);
    const zip_int64_t entry = source != NULL ? zip_file_add(zip, name, source, 0) : -1;
    if (entry < 0)
        zip_source_free(source);
    /* With libzip's default mode, unzip would let everybody write the files. */
    return entry >= 0 && zip_set_file_compression(zip, (zip_uint64_t)entry, method, 0) == 0 &&
           zip_file_set_external_attributes(zip, (zip_uint64_t)entry, 0, ZIP_OPSYS_UNIX,
                                            UINT32_C(0100644) << 16) == 0;
}

static bool add_picture(zip_t *zip, const struct stored_file *file)
{
    static const char *const extensions[FILE_TYPES] = {
        [FILE_TYPE_JPEG] = "jpg", [FILE_TYPE_PNG] = "png", [FILE_TYPE_WEBP] = "webp"};
    char hash[FILE_HASH_TEXT_BYTES], name[sizeof "files/.webp" + sizeof hash];
    (void)snprintf(name, sizeof name, "files/%s.%s", file_hash_format(&file->info.hash, hash),
                   extensions[file->info.type]);
    return add_entry(zip, name, blob_data(file->content), blob_size(file->content), ZIP_CM_STORE);
}

static bool pack(zip_source_t *target, const char *text, const struct hunt_files *files)
{
    zip_t *zip = zip_open_from_source(target, ZIP_TRUNCATE, NULL);
    if (zip == NULL)
        return false;
    zip_source_keep(target); /* closing the archive drops a reference */
    bool ok = add_entry(zip, "hunt.json", text, strlen(text), ZIP_CM_DEFLATE);
    for (uint32_t i = 0; ok && i < files->count; i++)
        ok = add_picture(zip, &files->list[i]);
    if (ok && zip_close(zip) == 0)
        return true;
    zip_discard(zip);
    return false;
}

static struct blob *copy_source(zip_source_t *source)
{
    zip_stat_t about;
    if (zip_source_stat(source, &about) != 0 || zip_source_open(source) != 0)
        return NULL;
    void *bytes = malloc(about.size);
    const bool ok =
        bytes != NULL && zip_source_read(source, bytes, about.size) == (zip_int64_t)about.size;
    struct blob *copy = ok ? blob_new(bytes, about.size) : NULL;
    free(bytes);
    return copy;
}

struct blob *saved_hunt_write(const struct saved_hunt *hunt, bool *ret_too_large)
{
    char *text = print_hunt(hunt->definition);
    *ret_too_large = text != NULL && strlen(text) > HUNT_FILE_BYTES_MAX;
    zip_source_t *target = zip_source_buffer_create(NULL, 0, 0, NULL);
    const bool packed =
        text != NULL && !*ret_too_large && target != NULL && pack(target, text, &hunt->files);
    struct blob *archive = packed ? copy_source(target) : NULL;
    zip_source_free(target);
    free(text);
    return archive;
}
