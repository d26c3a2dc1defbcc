/* node/routes/table.h -- The route table. Any thread. */
#ifndef CAIRN_NODE_ROUTES_TABLE_H
#define CAIRN_NODE_ROUTES_TABLE_H

#include "node/http/http.h"
#include "node/routes/request/method.h"

struct http_route {
    const char *pattern; /* a segment in braces matches any non-empty text */
    struct route_method get, post, put, patch, remove;
    bool any_query; /* do not validate the query, since monitors often append cache busters */
    bool essential; /* served even when the node is out of connections */
};

/* Returns the table, for the tests that compare it with openapi.yaml. */
const struct http_route *routes_table(size_t *ret_count);
/* Returns the first route whose pattern matches the path, or NULL. */
const struct http_route *routes_find_route(const struct http_path *path);
/* Returns the route's row for this verb, or NULL if the method is not allowed. */
const struct route_method *routes_find_method(const struct http_route *route, enum http_verb verb);

#endif
