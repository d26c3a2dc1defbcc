/* node/routes/views/json_preview.h -- JSON decoding of a preview request, and encoding of its
 * response, with the parsers and printers of the real routes. Any thread. */
#ifndef CAIRN_NODE_ROUTES_VIEWS_JSON_PREVIEW_H
#define CAIRN_NODE_ROUTES_VIEWS_JSON_PREVIEW_H

#include "node/base/json_text.h"
#include "node/config/config.h"
#include "node/hunts/hunt_file_fault.h"
#include "node/hunts/preview.h"
#include "proto/request.h"

struct json_preview {
    /* Set by the caller, who zeroes the rest. */
    struct name hunt;             /* the id that the draft must have */
    int64_t real_ms;              /* the node's clock */
    enum matcher_edition matcher; /* the one that publishing the draft would give it */

    struct definition *definition;
    struct player_id player;
    struct preview_clock clock;
    struct request_actions actions;

    /* After STATUS_INVALID: the errors of the draft, or if it has none, that of the request. */
    struct hunt_faults faults;
    struct request_fault fault;
};

/* Returns STATUS_INVALID or STATUS_NO_MEMORY on failure. Call json_preview_fini() in any case. */
MUST_USE enum status json_preview_read(struct json_preview *request, const void *body,
                                       size_t bytes);
void json_preview_fini(struct json_preview *request);

/* Plays the request's game and writes the whole response. `text` fails if memory runs out. */
void json_preview_answer(struct json_text *text, const struct json_preview *request,
                         const struct config *config);

#endif
