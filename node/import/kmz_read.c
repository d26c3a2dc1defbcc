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
    const char *other; /* the error message if there is no KML */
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
    static const char *const others[][2] = {
        {"xl/workbook.xml", "this is an Excel workbook: save it as CSV"},
        {"xl/workbook.bin", "this is an Excel workbook: save it as CSV"},
        {"content.xml", "this is an OpenDocument file: save its table as CSV"},
        {".iwa", "this is a Numbers spreadsheet: export it as CSV"},
        {"word/document.xml", "this is a Word document: paste its table into a spreadsheet, and "
                              "save that as CSV"},
        {".shp", "this is a zipped shapefile: save it as CSV or GeoJSON, in WGS 84"},
    };
    struct kmz_index index = {.other = "this zip archive has no KML file: unzip it and import a "
                                       "file from it, or save the places as CSV"};
    const zip_int64_t entries = zip_get_num_entries(archive, 0);
    for (zip_int64_t i = 0; i < entries; i++) {
        const char *name = zip_get_name(archive, (zip_uint64_t)i, ZIP_FL_ENC_RAW);
        if (name != NULL && is_kml(name) && index.count++ < KMZ_FILES_MAX)
            index.files[index.count - 1] = (zip_uint64_t)i;
        for (size_t j = 0; name != NULL && j < sizeof others / sizeof others[0]; j++) {
            if (ends_with(name, others[j][0]))
                index.other = others[j][1];
        }
    }
    return index;
}

/* Unpacks a file into a buffer of `capacity` + 1 bytes. Returns an error message, or NULL. */
static const char *unpack(zip_t *archive, zip_uint64_t entry, char *buffer, size_t capacity,
                          size_t *ret_size)
{
    zip_file_t *file = zip_fopen_index(archive, entry, 0);
    if (file == NULL && zip_error_code_zip(zip_get_error(archive)) == ZIP_ER_NOPASSWD)
        return "the KMZ is encrypted: unzip it, and import the KML file";
    if (file == NULL)
        return "the KMZ cannot be unpacked: unzip it, and import the KML file";
    size_t size = 0;
    zip_int64_t bytes = 1;
    /* The checksum is verified by the read that finds the end. */
    while (size <= capacity && (bytes = zip_fread(file, buffer + size, capacity + 1 - size)) > 0)
        size += (size_t)bytes;
    (void)zip_fclose(file);
    if (bytes < 0)
        return "the KMZ is damaged: download or export it again";
    *ret_size = size;
    return size > capacity ? "the KML in the archive exceeds 16 MiB: export only the places" : NULL;
}

static enum status read_archive(struct import_places *places, zip_t *archive, file_reader read_file)
{
    const struct kmz_index index = list_files(archive);
    const char *problem = index.count == 0 ? index.other : NULL;
    enum status status = STATUS_OK;
    size_t capacity = IMPORT_TEXT_BYTES_MAX;
    if (index.count > KMZ_FILES_MAX)
        problem = "the KMZ has more than 64 KML files: export only the places";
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
        hunt_fault(&places->faults, 0, "", "%s", problem);
    else if (index.count > 1)
        hunt_fault(&places->notes, 0, "",
                   "all %u KML files in the archive are read; line numbers count within each",
                   index.count);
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

/* Returns the error message for an archive that is too costly to open, or NULL. */
static const char *check_size(const char *bytes, size_t size)
{
    const size_t tail = size < TAIL_BYTES ? size : TAIL_BYTES;
    if (size > IMPORT_BYTES_MAX)
        return "the archive exceeds 512 MiB: unzip it, and import the KML file";
    if (count_records(bytes, size, "PK\x01\x02") > ENTRIES_MAX ||
        count_records(bytes + size - tail, tail, "PK\x05\x06") > ENDS_MAX)
        return "the archive has too many files: export only the places";
    return NULL;
}

enum status kmz_read(struct import_places *places, const char *bytes, size_t size,
                     file_reader read_file)
{
    const char *problem = check_size(bytes, size);
    if (problem != NULL) {
        hunt_fault(&places->faults, 0, "", "%s", problem);
        return STATUS_OK;
    }
    zip_source_t *source = zip_source_buffer_create(bytes, size, 0, NULL);
    if (source == NULL)
        return STATUS_NO_MEMORY;
    zip_t *archive = zip_open_from_source(source, ZIP_RDONLY, NULL);
    if (archive == NULL) {
        zip_source_free(source);
        hunt_fault(&places->faults, 0, "",
                   "this zip archive is damaged or incomplete: download it again, or save the "
                   "places as CSV");
        return STATUS_OK;
    }
    const enum status status = read_archive(places, archive, read_file);
    zip_discard(archive);
    return status;
}
