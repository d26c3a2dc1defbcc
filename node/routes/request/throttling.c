#include "node/routes/request/throttling.h"

#include <stdio.h>

#include <jansson.h>

#include "cluster/base/check.h"
#include "cluster/base/rate.h"
#include "node/routes/request/caller.h"
#include "node/routes/request/reply.h"

/* `why` names the balance for programs, and `what` for people. */
static void refuse_throttled(struct http_request *request, const char *why, const char *what,
                             uint64_t wait_ms)
{
    const uint32_t seconds = (uint32_t)((wait_ms + 999) / 1000);
    const uint32_t shown = seconds < 120 ? seconds : (seconds + 59) / 60;
    char detail[256];
    (void)snprintf(detail, sizeof detail, "%s; nothing was changed, retry in %u %s%s", what,
                   (unsigned)shown, seconds < 120 ? "second" : "minute", shown == 1 ? "" : "s");
    routes_refuse_problem(
        request, &(struct http_problem){429, "too_many_changes", detail, .retry_after_s = seconds,
                                        .members = json_pack("{s:s}", "why", why)});
}

bool routes_refuse_limit(struct http_request *request, const struct effect *defined)
{
    const uint32_t wait_ms = defined->defined.retry_after_ms;
    switch (defined->defined.limit) {
    case ORGANISER_LIMIT_NONE:
        return false;
    case ORGANISER_LIMIT_REQUESTS:
        routes_refuse(request, 503, "overloaded", NULL,
                      "too many changes by organisers are in progress; wait for your earlier ones, "
                      "and retry");
        return true;
    case ORGANISER_LIMIT_CHANGES:
        refuse_throttled(request, "changes",
                         "the organiser's link has used up its allowance of changes to the hunt",
                         wait_ms);
        return true;
    case ORGANISER_LIMIT_BYTES:
        refuse_throttled(request, "bytes",
                         "the organiser's link has used up its allowance of data for publishing "
                         "and pictures",
                         wait_ms);
        return true;
    case ORGANISER_LIMIT_FILES:
        routes_refuse(request, 422, "full", NULL,
                      "the cluster has no room for more of its organisers' files; delete some, or "
                      "ask the administrator");
        return true;
    }
    UNREACHABLE();
}

/* A hunt that is run again keeps its link, and so its balance, under another number. */
static uint64_t *balance_of(struct player_write_rates *rates, const struct hunt *hunt)
{
    const uint64_t organiser = routes_organiser_tag(hunt);
    for (uint32_t i = 0; i < HUNTS_MAX; i++) {
        if (rates->list[i].organiser == organiser)
            return &rates->list[i].full_us;
    }
    rates->list[hunt->number] = (struct player_write_rate){.organiser = organiser};
    return &rates->list[hunt->number].full_us;
}

bool routes_admit_player_writes(const struct call *call, uint32_t records)
{
    const bool by_desk = routes_has_desk_token(call);
    if (!by_desk && !routes_is_organiser(call))
        return true;
    const struct cluster *cluster = node_cluster(call->routes->node);
    const struct hunt *hunt =
        system_state_find_hunt(cluster_system(cluster), call->path->segments[2]);
    const struct rate rate = {
        PLAYER_WRITES_BURST(hunt->organiser.players_max, cluster_settings(cluster)->ranges),
        PLAYER_WRITES_PER_S};
    const uint64_t now_us = node_monotonic_us(call->routes->node);
    struct player_write_rates *rates = call->routes->player_writes;
    uint64_t *full_us = by_desk ? &rates->desks_full_us[hunt->number] : balance_of(rates, hunt);
    const uint64_t wait_us = rate_wait_us(&rate, *full_us, now_us);
    if (wait_us > 0) {
        refuse_throttled(
            call->request, "players",
            by_desk ? "the desk's link has used up its allowance of handovers"
                    : "the organiser's link has used up its allowance of changes to players",
            (wait_us + 999) / 1000);
        return false;
    }
    const uint64_t each = 1 + http_request_body_bytes(call->request) / PLAYER_WRITE_BYTES;
    rate_charge(&rate, full_us, records * each, now_us);
    return true;
}
