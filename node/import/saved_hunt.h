/* node/import/saved_hunt.h -- A saved hunt: a zip archive of one hunt file and its pictures.
 *
 *   hunt.json                        the hunt file
 *   files/SHA256.{jpg,png,webp}      each picture, named by its content
 *   draft.json                       only from the editor: its own state, which is opaque here
 *
 * People unpack, edit and repack it. So the reader goes by the last part of each name, in any case
 * and any folder, and ignores all other entries. It unpacks no more than a hunt may hold, whatever
 * sizes the archive declares. Any thread. */
#ifndef CAIRN_NODE_IMPORT_SAVED_HUNT_H
#define CAIRN_NODE_IMPORT_SAVED_HUNT_H

#include "cluster/system/hunt_files.h"
#include "node/hunts/hunt_file.h"

/* The largest hunt file and pictures, with room for the archive's own records. */
#define SAVED_HUNT_BYTES_MAX ((size_t)10 << 20)

/* It owns its members, and a reference to each file's content. A zeroed struct is empty. */
struct saved_hunt {
    struct definition *definition;
    struct json_t *draft;    /* a string; if set, there is no definition */
    struct hunt_files files; /* in any order */
};

void saved_hunt_fini(struct saved_hunt *hunt);

/* Returns the archive, or NULL if out of memory or if the hunt would be too large to read again. It
 * leaves out `solutions`, which names a run. */
struct blob *saved_hunt_write(const struct saved_hunt *hunt, bool *ret_too_large);

/* The reason why an archive cannot be read. */
struct saved_hunt_fault {
    const char *why; /* a public code; static */
    char entry[256]; /* the name of the entry at fault, in printable ASCII; "": none */
    char detail[512];
    struct hunt_faults errors; /* of an invalid hunt file; the caller frees them */
};

/* Both outputs must be zeroed, and be freed in any case. With `wants_draft`, a draft.json is read
 * instead of the hunt file, which may be unfinished. Returns STATUS_INVALID, which fills
 * *ret_fault, or STATUS_NO_MEMORY. */
MUST_USE enum status saved_hunt_read(struct saved_hunt *ret_hunt, const char *bytes, size_t size,
                                     bool wants_draft, struct saved_hunt_fault *ret_fault);

#endif
