/* node/routes/handlers/site.h -- The web pages, for the dispatcher and `struct routes`. */
#ifndef CAIRN_NODE_ROUTES_HANDLERS_SITE_H
#define CAIRN_NODE_ROUTES_HANDLERS_SITE_H

#include "node/http/http.h"

/* Returns the compressed pages, or NULL if out of memory. The first call compresses them, and they
 * last as long as the process. Event-loop thread only. */
const struct site *site_get(void);
/* Returns true if the path names a page or one of its assets. */
bool site_has(const struct http_path *path);

#endif
