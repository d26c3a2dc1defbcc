/* node/routes/request/file_contents.h -- The contents of hunts' files, on any node. A replica of
 * the system group has them in its state. Any other node fetches them from a replica, and caches
 * them. Event loop only. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_FILE_CONTENTS_H
#define CAIRN_NODE_ROUTES_REQUEST_FILE_CONTENTS_H

#include "node/routes/request/call.h"

/* Returns the content of one of the hunt's files, borrowed, or NULL if it has to be fetched. */
struct blob *file_content_find(const struct call *call, const struct hunt *hunt,
                               const struct stored_file *file);

/* Forwards the call to a replica of the system group, as routes_forward() does. */
bool file_content_fetch(const struct call *call);

/* Returns the holder for a response whose body is the blob's. */
struct http_shared file_content_shared(struct blob *blob);

#endif
