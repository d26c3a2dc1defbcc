/* node/routes/handlers/site_files.h -- node/pages/ and the organiser's guide, embedded. */
#ifndef CAIRN_NODE_ROUTES_HANDLERS_SITE_FILES_H
#define CAIRN_NODE_ROUTES_HANDLERS_SITE_FILES_H

#include <stddef.h>
#include <stdint.h>

struct site_file {
    const char *path; /* the URL below /pages/: "play-game.js", "vendor/preact.js" */
    const unsigned char *data;
    size_t bytes;
    const unsigned char *gzip; /* the same, compressed; NULL for a PNG */
    size_t gzip_bytes;
};

extern const struct site_file site_files[];
extern const size_t site_files_count;
extern const uint64_t site_digest; /* of the paths and contents of all files */

#endif
