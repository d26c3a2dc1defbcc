/* Endpoint selection. A host name's addresses may change, and some may have no listener:
 * `localhost` resolves to ::1 first on many machines. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/peers/peers_parts.h"

enum status where_begin(struct peer_location *where, const char *address)
{
    *where = (struct peer_location){.at = 0};
    if (address_parse_peer(&where->address, address) != STATUS_OK || where->address.port == 0)
        return STATUS_INVALID;
    if (!where->address.numeric)
        return STATUS_OK;
    where->count = 1;
    const int length = snprintf(where->endpoints[0], ENDPOINT_BYTES, "%s", address);
    return length < ENDPOINT_BYTES ? STATUS_OK : STATUS_INVALID;
}

void where_end(struct peer_location *where)
{
    lookup_end(where->lookup);
    where->lookup = NULL;
}

/* Keeps the current endpoint selected, wherever it is in the new list. */
static void replace_endpoints(struct peer_location *where, const struct endpoints *answer)
{
    const uint32_t count =
        answer->count < WHERE_ENDPOINTS_MAX ? answer->count : WHERE_ENDPOINTS_MAX;
    uint32_t at = 0;
    while (at < count && strcmp(answer->list[at], where->endpoints[where->at]) != 0)
        at++;
    memcpy(where->endpoints, answer->list, count * sizeof answer->list[0]);
    where->count = count;
    where->at = at < count ? at : 0;
    where->missed = 0;
}

/* A failed lookup keeps the previous endpoints. */
static void apply_lookup(struct peer_location *where)
{
    const char *why = NULL;
    const struct endpoints *answer =
        where->lookup != NULL ? lookup_answer(where->lookup, &why) : NULL;
    if (answer == NULL)
        return;
    if (answer->count == 0)
        where->problem = why;
    else
        replace_endpoints(where, answer);
    where_end(where);
}

static void look_up(struct peer_location *where)
{
    const uint64_t now_ms = peers_now_ms();
    if (where->lookup != NULL ||
        (where->lookup_ms != 0 && now_ms - where->lookup_ms < LOOKUP_AGAIN_MS))
        return;
    where->lookup_ms = now_ms;
    where->lookup = lookup_begin(&where->address);
}

const char *where_current(struct peer_location *where)
{
    apply_lookup(where);
    if (where->count > 0)
        return where->endpoints[where->at];
    look_up(where);
    return NULL;
}

bool where_has_moved(struct peer_location *where, const char *endpoint)
{
    if (where->address.numeric)
        return false;
    apply_lookup(where);
    look_up(where);
    return strcmp(where->endpoints[where->at], endpoint) != 0;
}

void where_found(struct peer_location *where)
{
    where->missed = 0;
    where->refused = false;
    where->unheard = false;
    where->problem = NULL;
}

bool where_missed(struct peer_location *where, int error)
{
    CHECK(where->count > 0);
    if (where->missed == 0) {
        where->refused = false;
        where->unheard = false;
    }
    where->refused |= error == ECONNREFUSED || error == WHERE_OTHER_NODE;
    where->unheard |= error == ETIMEDOUT;
    where->problem = error == WHERE_OTHER_NODE ? "a different node listens there" : strerror(error);
    where->at = (where->at + 1) % where->count;
    if (++where->missed < where->count)
        return true;
    where->missed = 0;
    if (!where->address.numeric)
        look_up(where);
    return false;
}
