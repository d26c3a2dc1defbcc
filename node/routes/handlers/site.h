/* node/routes/handlers/site.h -- The web pages, for the dispatcher. */
#ifndef CAIRN_NODE_ROUTES_HANDLERS_SITE_H
#define CAIRN_NODE_ROUTES_HANDLERS_SITE_H

#include "node/http/http.h"

/* Returns true if the path names a page or one of its assets. */
bool site_has(const struct http_path *path);

#endif
