/* KMZ reader, on top of libzip. Only KML files are unpacked, into memory. The limit applies to the
 * bytes that come out, whatever sizes the archive declares. */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <zip.h>

#include "node/import/import.h"
#include "node/import/readers.h"

/* libzip keeps an entry for each file, and reads them again for each record that may end the
 * archive. Such a record is within the last 64 KiB. */
#define ENTRIES_MAX 20000
#define ENDS_MAX    8
#define TAIL_BYTES  ((size_t)66 << 10)

struct kmz_index {
    unsigned count; /* may exceed KMZ_FILES_MAX */
    zip_uint64_t files[KMZ_FILES_MAX];
    fault_fn *other; /* the error if there is no KML */
};

static bool ends_with(const char *name, const char *end)
{
    const size_t length = strlen(name);
    return length >= strlen(end) && strcasecmp(name + length - strlen(end), end) == 0;
}

/* macOS adds a ._ file with metadata for each file. */
static bool is_kml(const char *name)
{
    const char *slash = strrchr(name, '/');
    return ends_with(name, ".kml") && strncmp(slash != NULL ? slash + 1 : name, "._", 2) != 0;
}

static struct kmz_index list_files(zip_t *archive)
{
    static const struct {
        const char *end;
        fault_fn *fault;
    } others[] = {
        {"xl/workbook.xml", fault_spreadsheet__excel},
        {"xl/workbook.bin", fault_spreadsheet__excel},
        {"content.xml", fault_spreadsheet__opendocument},
        {".iwa", fault_spreadsheet__numbers},
        {"word/document.xml", fault_unknown_format__word},
        {".shp", fault_unknown_format__shapefile},
    };
    struct kmz_index index = {.other = fault_unknown_format__zip};
    const zip_int64_t entries = zip_get_num_entries(archive, 0);
    for (zip_int64_t i = 0; i < entries; i++) {
        const char *name = zip_get_name(archive, (zip_uint64_t)i, ZIP_FL_ENC_RAW);
        if (name != NULL && is_kml(name) && index.count++ < KMZ_FILES_MAX)
            index.files[index.count - 1] = (zip_uint64_t)i;
        for (size_t j = 0; name != NULL && j < sizeof others / sizeof others[0]; j++) {
            if (ends_with(name, others[j].end))
                index.other = others[j].fault;
        }
    }
    return index;
}

/* Unpacks a file into a buffer of `capacity` + 1 bytes. Returns an error, or NULL. */
static fault_fn *unpack(zip_t *archive, zip_uint64_t entry, char *buffer, size_t capacity,
                        size_t *ret_size)
{
    zip_file_t *file = zip_fopen_index(archive, entry, 0);
    if (file == NULL && zip_error_code_zip(zip_get_error(archive)) == ZIP_ER_NOPASSWD)
        return fault_needs_unpacking__encrypted;
    if (file == NULL)
        return fault_needs_unpacking;
    size_t size = 0;
    zip_int64_t bytes = 1;
    /* The checksum is verified by the read that finds the end. */
    while (size <= capacity && (bytes = zip_fread(file, buffer + size, capacity + 1 - size)) > 0)
        size += (size_t)bytes;
    (void)zip_fclose(file);
    if (bytes < 0)
        return fault_damaged__kmz;
    *ret_size = size;
    return size > capacity ? fault_file_too_large__kml : NULL;
}

static enum status read_archive(struct import_places *places, zip_t *archive, file_reader read_file)
{
    const struct kmz_index index = list_files(archive);
    fault_fn *problem = index.count == 0 ? index.other : NULL;
    enum status status = STATUS_OK;
    size_t capacity = IMPORT_TEXT_BYTES_MAX;
    if (index.count > KMZ_FILES_MAX)
        problem = fault_file_too_large__kmz;
    char *buffer = malloc(capacity + 1);
    if (buffer == NULL)
        return STATUS_NO_MEMORY;
    for (unsigned i = 0; i < index.count && problem == NULL && status == STATUS_OK; i++) {
        size_t size = 0;
        places_add_form(places, "KMZ");
        problem = unpack(archive, index.files[i], buffer, capacity, &size);
        if (problem == NULL) {
            status = read_file(places, buffer, size, index.count > 1);
            capacity -= size;
        }
    }
    free(buffer);
    if (problem != NULL)
        hunt_fault(&places->faults, 0, "", problem());
    else if (index.count > 1)
        hunt_fault(&places->notes, 0, "", fault_several_files(index.count));
    return status;
}

static size_t count_records(const char *bytes, size_t size, const char signature[4])
{
    const char *end = bytes + size;
    size_t count = 0;
    for (; (bytes = memmem(bytes, (size_t)(end - bytes), signature, 4)) != NULL; bytes += 4)
        count++;
    return count;
}

/* Returns the error for an archive that is too costly to open, or NULL. */
static fault_fn *check_size(const char *bytes, size_t size)
{
    const size_t tail = size < TAIL_BYTES ? size : TAIL_BYTES;
    if (size > IMPORT_BYTES_MAX)
        return fault_needs_unpacking__large;
    if (count_records(bytes, size, "PK\x01\x02") > ENTRIES_MAX ||
        count_records(bytes + size - tail, tail, "PK\x05\x06") > ENDS_MAX)
        return fault_file_too_large__zip;
    return NULL;
}

enum status kmz_read(struct import_places *places, const char *bytes, size_t size,
                     file_reader read_file)
{
    fault_fn *problem = check_size(bytes, size);
    if (problem != NULL) {
        hunt_fault(&places->faults, 0, "", problem());
        return STATUS_OK;
    }
    zip_source_t *source = zip_source_buffer_create(bytes, size, 0, NULL);
    if (source == NULL)
        return STATUS_NO_MEMORY;
    zip_t *archive = zip_open_from_source(source, ZIP_RDONLY, NULL);
    if (archive == NULL) {
        zip_source_free(source);
        hunt_fault(&places->faults, 0, "", fault_damaged__zip());
        return STATUS_OK;
    }
    const enum status status = read_archive(places, archive, read_file);
    zip_discard(archive);
    return status;
}
