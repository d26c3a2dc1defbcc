#include <stdlib.h>

#include "chaos/load/load_internal.h"
#include "cluster/base/check.h"

enum status load_upstreams_init(struct load *load)
{
    const struct load_options *options = load->options;
    const uint32_t count = options->routes ? options->targets_count : 1;
    load->upstreams = calloc(count, sizeof *load->upstreams);
    if (load->upstreams == NULL)
        return STATUS_NO_MEMORY;
    load->upstreams_count = count;
    for (uint32_t i = 0; i < count; i++) {
        struct load_upstream *upstream = &load->upstreams[i];
        upstream->lanes = (options->connections + count - 1 - i) / count;
        upstream->idle = calloc(upstream->lanes, sizeof *upstream->idle);
        if (upstream->idle == NULL)
            return STATUS_NO_MEMORY;
    }
    return STATUS_OK;
}

void load_upstreams_fini(struct load *load)
{
    for (uint32_t i = 0; i < load->upstreams_count; i++)
        free(load->upstreams[i].idle);
    free(load->upstreams);
}

struct load_upstream *load_upstream_of(const struct load *load, uint32_t range, uint32_t tries)
{
    const uint32_t count = load->upstreams_count;
    if (count == 1)
        return load->upstreams;
    uint32_t target = load_leaders_target(&load->route.leaders, range);
    if (target == LOAD_NO_TARGET)
        target = range % count;
    target = (target + tries) % count;
    for (uint32_t i = 0; i < count; i++) {
        struct load_upstream *upstream = &load->upstreams[(target + i) % count];
        if (upstream->resting < upstream->lanes)
            return upstream;
    }
    return &load->upstreams[target];
}

bool load_upstreams_idle(const struct load *load)
{
    for (uint32_t i = 0; i < load->upstreams_count; i++) {
        if (load->upstreams[i].idle_count > 0)
            return true;
    }
    return false;
}

void load_upstreams_push(struct load *load, struct load_request *request, bool first)
{
    struct load_upstream *upstream = load_upstream_of(load, request->range, request->tries);
    if (upstream->ready_first == NULL) {
        request->next = NULL;
        upstream->ready_first = upstream->ready_last = request;
    } else if (first) {
        request->next = upstream->ready_first;
        upstream->ready_first = request;
    } else {
        request->next = NULL;
        upstream->ready_last->next = request;
        upstream->ready_last = request;
    }
}

struct load_request *load_upstream_pop(struct load *load, struct load_upstream *upstream,
                                       struct load_lane **ret_lane)
{
    struct load_request *request = upstream->ready_first;
    if (request == NULL || upstream->idle_count == 0)
        return NULL;
    upstream->ready_first = request->next;
    *ret_lane = &load->lanes[upstream->idle[upstream->idle_first]];
    upstream->idle_first = (upstream->idle_first + 1) % upstream->lanes;
    upstream->idle_count--;
    return request;
}

void load_upstreams_redistribute(struct load *load)
{
    struct load_request *first = NULL;
    struct load_request **end = &first;
    for (uint32_t i = 0; i < load->upstreams_count; i++) {
        struct load_upstream *upstream = &load->upstreams[i];
        if (upstream->ready_first == NULL)
            continue;
        *end = upstream->ready_first;
        end = &upstream->ready_last->next;
        upstream->ready_first = NULL;
    }
    while (first != NULL) {
        struct load_request *request = first;
        first = request->next;
        load_upstreams_push(load, request, false);
    }
}

void load_lane_idle(struct load_lane *lane)
{
    struct load_upstream *upstream = lane->upstream;
    CHECK(upstream->idle_count < upstream->lanes);
    const uint32_t at = (upstream->idle_first + upstream->idle_count++) % upstream->lanes;
    upstream->idle[at] = (uint32_t)(lane - lane->load->lanes);
}

void load_lane_begin_backoff(struct load_lane *lane, uint64_t rest_us)
{
    load_arm(lane->rest, rest_us);
    if (++lane->upstream->resting == lane->upstream->lanes)
        load_upstreams_redistribute(lane->load);
}

void load_lane_end_backoff(struct load_lane *lane)
{
    CHECK(lane->upstream->resting > 0);
    lane->upstream->resting--;
    load_lane_idle(lane);
}
