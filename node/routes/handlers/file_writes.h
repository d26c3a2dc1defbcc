/* node/routes/handlers/file_writes.h -- The queue of uploaded files. Event loop only. */
#ifndef CAIRN_NODE_ROUTES_HANDLERS_FILE_WRITES_H
#define CAIRN_NODE_ROUTES_HANDLERS_FILE_WRITES_H

#include "node/routes/request/call.h"

/* Uploads that may wait for their turn to be proposed. Further ones get 503, as do those beyond an
 * organiser's share (organiser_share_admits()). */
#define FILE_UPLOADS_WAITING_MAX 32

/* Returns NULL if out of memory. */
struct file_uploads *file_uploads_new(const struct routes *routes);
/* Call once all requests have ended. Accepts NULL. */
void file_uploads_free(struct file_uploads *uploads);

#endif
