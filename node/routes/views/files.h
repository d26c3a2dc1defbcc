/* node/routes/views/files.h -- State and helpers of the routes for a hunt's files: downloads
 * (handlers/file_reads.c), and uploads and deletions (handlers/file_writes.c). Event loop only. */
#ifndef CAIRN_NODE_ROUTES_VIEWS_FILES_H
#define CAIRN_NODE_ROUTES_VIEWS_FILES_H

#include "node/base/json_text.h"
#include "node/routes/cache/file_cache.h"
#include "node/routes/request/call.h"

struct file_downloads {
    struct file_cache cache;
    uint64_t fetches; /* requests passed to another node, in total */
};

/* Uploads that may wait for their turn to be proposed. Further ones get 503, as do those beyond an
 * organiser's share (organiser_share_admits()). */
#define FILE_UPLOADS_WAITING_MAX 32

/* Returns NULL if out of memory. */
struct file_uploads *file_uploads_new(const struct routes *routes);
/* Call once all requests have ended. Accepts NULL. */
void file_uploads_free(struct file_uploads *uploads);

/* Parses the hash in the path's fifth segment. Replies 400 and returns false if it is malformed. */
bool routes_path_file(const struct call *call, struct file_hash *ret_hash);
/* Writes an object with `file`, `bytes` and `type`. */
void routes_write_file(struct json_text *text, const struct file_info *info);

#endif
