/* node/routes/request/waiting.h -- Requests that wait for the core's reply. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_WAITING_H
#define CAIRN_NODE_ROUTES_REQUEST_WAITING_H

#include "node/routes/request/call.h"

/* A request that awaits the core's reply. The callback owns and frees it. `request` becomes NULL
 * if the server closes first. */
struct waiting {
    struct http_request *request;
    const struct routes *routes;
    uint64_t retry_until_ms; /* for routes_retry_leaderless() */
    uint16_t hunt;           /* the hunt's number, as in the logs */
    struct name name;
    struct player_id player;
    uint16_t treasure; /* whose finders are listed, or LIST_CURSOR_PLAYERS */
    const char *field; /* the parameter that pinned the epoch, or NULL */
    bool removes;      /* the command removes a node permanently */
    bool forced;       /* the drain is forced */
    bool frozen;       /* the board is frozen: hide voids, and call nothing final */
    bool brief;     /* omit what is not public: most of a player's page, or the awards' treasures */
    bool one_page;  /* the list has no cursor */
    bool is_signed; /* sign the receipt */
    bool kept_unlisted; /* an organiser's file would have listed the hunt */
};

/* Holds the request until the core replies. Replies 503 and returns NULL if out of memory. */
struct waiting *routes_wait(const struct call *call);
/* Returns the hunt numbered `waiting->hunt`, which must exist. */
const struct hunt *routes_waiting_hunt(const struct waiting *waiting);

#endif
