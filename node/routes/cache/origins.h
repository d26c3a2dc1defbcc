/* node/routes/cache/origins.h -- A copy of the members' public origins, for the CORS headers of
 * responses that HTTP worker threads write. A page of one node may then fail over to another. */
#ifndef CAIRN_NODE_ROUTES_CACHE_ORIGINS_H
#define CAIRN_NODE_ROUTES_CACHE_ORIGINS_H

#include "node/http/http.h"

struct origins;
struct system_state;

/* Returns the length of the origin with which a member's `http.public` begins. Any thread. */
size_t origins_length(const char *url);

/* Returns NULL if out of memory. */
struct origins *origins_new(void);
/* Accepts NULL. */
void origins_free(struct origins *origins);

/* Brings the copy up to date, on the event loop. It takes no lock if nothing has changed. */
void origins_update(struct origins *origins, const struct system_state *system);

/* The server's CORS callback, whose context is the `struct origins`. Any thread. */
http_origins_fn origins_allow;

#endif
