/* Fuzz target for the XML inside workbooks, which the checksums of an archive hide from
 * fuzz_import.c. The input is a list of files, separated by form feeds: a line with the path, then
 * the content. */
#include <stdio.h>

#include <zip.h>

#include "tests/fuzz/import_invariants.h"

#define FILES_MAX 8

static void add_file(zip_t *archive, const char *text, size_t size)
{
    char path[64];
    const char *feed = memchr(text, '\n', size);
    const size_t head = feed != NULL ? (size_t)(feed - text) + 1 : size;
    (void)snprintf(path, sizeof path, "%.*s", (int)(head - (feed != NULL)), text);
    zip_source_t *source = zip_source_buffer(archive, text + head, size - head, 0);
    CHECK(source != NULL);
    const zip_int64_t file = zip_file_add(archive, path, source, 0);
    if (file < 0)
        zip_source_free(source);
    else
        CHECK(zip_set_file_compression(archive, (zip_uint64_t)file, ZIP_CM_STORE, 0) == 0);
}

static void import_packed(zip_source_t *packed)
{
    zip_stat_t facts;
    CHECK(zip_source_stat(packed, &facts) == 0);
    char *bytes = malloc(facts.size);
    CHECK(bytes != NULL);
    CHECK(zip_source_open(packed) == 0);
    CHECK(zip_source_read(packed, bytes, facts.size) == (zip_int64_t)facts.size);
    CHECK(zip_source_close(packed) == 0);
    check_import(import_read, bytes, facts.size);
    free(bytes);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    zip_source_t *packed = zip_source_buffer_create(NULL, 0, 0, NULL);
    CHECK(packed != NULL);
    zip_t *archive = zip_open_from_source(packed, ZIP_TRUNCATE, NULL);
    CHECK(archive != NULL);
    zip_source_keep(packed);
    for (size_t at = 0, files = 0; at < size && files < FILES_MAX; files++) {
        const uint8_t *end = memchr(data + at, '\f', size - at);
        const size_t length = end != NULL ? (size_t)(end - data) - at : size - at;
        add_file(archive, (const char *)data + at, length);
        at += length + 1;
    }
    const bool empty = zip_get_num_entries(archive, 0) == 0;
    CHECK(zip_close(archive) == 0);
    if (!empty)
        import_packed(packed);
    zip_source_free(packed);
    return 0;
}
