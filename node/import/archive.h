/* node/import/archive.h -- A zip archive in memory, on top of libzip. Only the files that a reader
 * asks for are unpacked, at most IMPORT_TEXT_BYTES_MAX in all. The limit applies to the bytes that
 * come out, whatever sizes the archive declares. */
#ifndef CAIRN_NODE_IMPORT_ARCHIVE_H
#define CAIRN_NODE_IMPORT_ARCHIVE_H

#include <stddef.h>

#include "node/import/places.h"

struct import_archive {
    struct zip *zip;
    size_t count; /* of its files */
    size_t left;  /* bytes that may still be unpacked */
    char *bytes;  /* the file that was unpacked last; owned */
    size_t size;
};

/* The bytes are borrowed. Returns STATUS_INVALID, with the reason in `faults`, if the archive is
 * damaged or too costly to open. May return STATUS_NO_MEMORY. */
MUST_USE enum status import_archive_open(struct import_archive *ret_archive, const char *bytes,
                                         size_t size, struct hunt_faults *faults);
void import_archive_close(struct import_archive *archive);

const char *import_archive_name(const struct import_archive *archive, size_t file);

/* Returns the file with this path, or `count`. Case and the direction of slashes do not matter. */
size_t import_archive_find(const struct import_archive *archive, const char *path);

static inline bool import_archive_has(const struct import_archive *archive, const char *path)
{
    return import_archive_find(archive, path) < archive->count;
}

/* A format's errors for a file that cannot be unpacked. */
struct unpack_faults {
    fault_fn *encrypted, *unsupported, *damaged, *too_large;
};

/* Unpacks a file into `bytes`, and verifies its checksum. Returns one of `faults`, or NULL. */
fault_fn *import_archive_unpack(struct import_archive *archive, size_t file,
                                const struct unpack_faults *faults);

#endif
