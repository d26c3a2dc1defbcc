#include "node/import/archive.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include <zip.h>

#include "node/import/import.h"

/* libzip keeps an entry for each file, and reads them again for each record that may end the
 * archive. Such a record is within the last 64 KiB. */
#define ENTRIES_MAX 20000
#define ENDS_MAX    8
#define TAIL_BYTES  ((size_t)66 << 10)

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

enum status import_archive_open(struct import_archive *ret_archive, const char *bytes, size_t size,
                                struct hunt_faults *faults)
{
    fault_fn *problem = check_size(bytes, size);
    if (problem != NULL) {
        hunt_fault(faults, 0, "", problem());
        return STATUS_INVALID;
    }
    zip_source_t *source = zip_source_buffer_create(bytes, size, 0, NULL);
    if (source == NULL)
        return STATUS_NO_MEMORY;
    zip_t *zip = zip_open_from_source(source, ZIP_RDONLY, NULL);
    if (zip == NULL) {
        zip_source_free(source);
        hunt_fault(faults, 0, "", fault_damaged__zip());
        return STATUS_INVALID;
    }
    *ret_archive = (struct import_archive){.zip = zip,
                                           .count = (size_t)zip_get_num_entries(zip, 0),
                                           .left = IMPORT_TEXT_BYTES_MAX,
                                           .bytes = malloc(IMPORT_TEXT_BYTES_MAX + 1)};
    if (ret_archive->bytes != NULL)
        return STATUS_OK;
    zip_discard(zip);
    return STATUS_NO_MEMORY;
}

void import_archive_close(struct import_archive *archive)
{
    zip_discard(archive->zip);
    free(archive->bytes);
    *archive = (struct import_archive){0};
}

const char *import_archive_name(const struct import_archive *archive, size_t file)
{
    const char *name = zip_get_name(archive->zip, file, ZIP_FL_ENC_RAW);
    return name != NULL ? name : "";
}

static int path_character(char character)
{
    return character == '\\' ? '/' : tolower((unsigned char)character);
}

static bool is_same_path(const char *a, const char *b)
{
    for (; *a != '\0' && path_character(*a) == path_character(*b); a++)
        b++;
    return *a == *b;
}

size_t import_archive_find(const struct import_archive *archive, const char *path)
{
    size_t file = 0;
    while (file < archive->count && !is_same_path(import_archive_name(archive, file), path))
        file++;
    return file;
}

fault_fn *import_archive_unpack(struct import_archive *archive, size_t file,
                                const struct unpack_faults *faults)
{
    zip_file_t *stream = zip_fopen_index(archive->zip, file, 0);
    if (stream == NULL)
        return zip_error_code_zip(zip_get_error(archive->zip)) == ZIP_ER_NOPASSWD
                   ? faults->encrypted
                   : faults->unsupported;
    const size_t left = archive->left;
    size_t size = 0;
    zip_int64_t bytes = 1;
    /* The checksum is verified by the read that finds the end. */
    while (size <= left && (bytes = zip_fread(stream, archive->bytes + size, left + 1 - size)) > 0)
        size += (size_t)bytes;
    (void)zip_fclose(stream);
    if (bytes < 0)
        return faults->damaged;
    if (size > left)
        return faults->too_large;
    archive->size = size;
    archive->left -= size;
    return NULL;
}
