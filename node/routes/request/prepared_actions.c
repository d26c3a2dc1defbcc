#include "node/routes/request/prepared_actions.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "node/base/clock.h"
#include "node/routes/request/caller.h"

static void reply(struct http_request *request, struct http_prepared *base)
{
    const struct prepared_actions *prepared = (struct prepared_actions *)base;
    routes_wire_reply(prepared->scratch, request, prepared->results,
                      prepared->decoded.actions.count);
}

static void free_prepared(struct http_prepared *base)
{
    free(base);
}

static bool read_path_hunt(const struct call *call, struct name *ret_hunt)
{
    const char *text = call->path->segments[2];
    return name_set(ret_hunt, text, strlen(text)) == STATUS_OK;
}

/* One block, so that the handler's thread can prefetch it. Returns NULL if out of memory. */
static struct prepared_actions *pack(const struct wire_decoded *decoded)
{
    const size_t count = decoded->actions.count;
    const size_t bytes =
        sizeof(struct prepared_actions) +
        count * (sizeof(struct result) + sizeof(struct action) + sizeof(struct name));
    struct prepared_actions *prepared = malloc(bytes);
    if (prepared == NULL)
        return NULL;
    *prepared =
        (struct prepared_actions){.prepared = {bytes, reply, free_prepared}, .decoded = *decoded};
    prepared->decoded.actions.list =
        memcpy(prepared->results + count, decoded->actions.list, count * sizeof(struct action));
    return prepared;
}

struct http_prepared *prepared_actions_new(const struct call *call, struct wire_scratch *scratch,
                                           bool names_hunt)
{
    struct wire_decoded decoded;
    const uint64_t begun_us = clock_monotonic_us();
    if (!routes_wire_decode(scratch, call->request, names_hunt, &decoded))
        return NULL;
    struct prepared_actions *prepared =
        names_hunt || read_path_hunt(call, &decoded.hunt) ? pack(&decoded) : NULL;
    free(decoded.actions.list);
    if (prepared == NULL)
        return NULL;
    prepared->scratch = scratch;
    prepared->method = call->method;
    prepared->parse_us = clock_monotonic_us() - begun_us;
    prepared->has_token = routes_verify_token_early(call, &decoded.hunt, &prepared->token);
    return &prepared->prepared;
}

struct prepared_actions *prepared_actions_of(const struct http_request *request)
{
    return (struct prepared_actions *)http_request_prepared(request);
}

/* A request that is dispatched again may have a generation from its first turn. */
bool prepared_actions_assign(struct prepared_actions *prepared, uint16_t hunt, enum plane plane)
{
    const struct request_actions *actions = &prepared->decoded.actions;
    if (!prepared->decoded.valid_on[plane])
        return false;
    for (uint32_t i = 0; i < actions->count; i++) {
        actions->list[i].hunt = hunt;
        actions->list[i].generation = 0;
    }
    return true;
}

/* The treasures' names are valid only during the node's callback. */
void prepared_actions_reply(struct prepared_actions *prepared, struct http_request *request,
                            const struct result *results)
{
    const uint32_t count = prepared->decoded.actions.count;
    struct name *names = (struct name *)(prepared->decoded.actions.list + count);
    memcpy(prepared->results, results, count * sizeof results[0]);
    for (uint32_t i = 0; i < count; i++) {
        if (results[i].treasure_id == NULL)
            continue;
        const size_t bytes = strlen(results[i].treasure_id) + 1;
        CHECK(bytes <= sizeof names[i].text);
        prepared->results[i].treasure_id = memcpy(names[i].text, results[i].treasure_id, bytes);
    }
    http_reply_prepared(request);
}
