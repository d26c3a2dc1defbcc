/* node/routes/imports.h -- The queue and thread behind POST /v1/hunts/{hunt}/import
 * (routes_import.c).
 *
 * The thread is not the one that parses large bodies, so an import never delays claims. It reads
 * one file at a time, which bounds its memory. Event loop only. */
#ifndef CAIRN_NODE_ROUTES_IMPORTS_H
#define CAIRN_NODE_ROUTES_IMPORTS_H

struct event_base;
struct imports;

/* Returns NULL if out of memory, descriptors or threads. */
struct imports *imports_new(struct event_base *base);
/* Call after the HTTP server is closed. Accepts NULL. */
void imports_free(struct imports *imports);

/* Interrupts the current import and all later ones, which get 503. */
void imports_stop(struct imports *imports);

#endif
