#include "node/routes/request/photo_limits.h"

#include <stdlib.h>

#include <sodium.h>

#include "cluster/base/hash.h"
#include "cluster/base/rate.h"
#include "cluster/base/share.h"
#include "node/routes/cache/usage.h"
#include "node/routes/request/player_tokens.h"
#include "node/routes/request/reply.h"

/* Players who hash to the same slot share its rate. */
#define PLAYER_SLOTS 65536

#define THROTTLED_US (600 * RATE_SECOND_US)

struct photo_rates {
    uint64_t seed; /* secret, so that nobody can choose a slot */
    uint64_t pace_full_us[HUNTS_MAX];
    struct hunt_rate {
        uint64_t instance;
        uint64_t full_us; /* cluster/base/rate.h */
        uint64_t throttled_until_us;
    } hunts[HUNTS_MAX];
    uint64_t players_full_us[PLAYER_SLOTS];
};

/* Its units are seconds. */
static const struct rate player_rate = {(PHOTO_PLAYER_BURST - 1) * PHOTO_PLAYER_INTERVAL_S + 1, 1};

struct photo_rates *photo_rates_new(void)
{
    struct photo_rates *rates = calloc(1, sizeof *rates);
    if (rates != NULL)
        randombytes_buf(&rates->seed, sizeof rates->seed);
    return rates;
}

uint64_t photo_quota_bytes(const struct routes *routes, const struct hunt *hunt)
{
    return hunt->organiser.players_max != 0 ? (uint64_t)hunt->organiser.photos_mib << 20
                                            : node_config(routes->node)->photos.hunt_bytes;
}

static uint64_t charge_of(uint64_t count, uint64_t bytes)
{
    return bytes > count * PHOTO_CHARGE_BYTES_MIN ? bytes : count * PHOTO_CHARGE_BYTES_MIN;
}

/* Returns why the hunt has no space, or NULL. */
static const char *find_full(const struct routes *routes, const struct hunt *hunt)
{
    const struct hunt_usage *usage = usage_cache_report(routes->usage)->hunts;
    const struct photo_usage *own = &usage[hunt->number].photos;
    const uint64_t held = charge_of(own->count, own->bytes);
    uint64_t used = 0;
    for (uint32_t i = 0; i < HUNTS_MAX; i++)
        used += charge_of(usage[i].photos.count, usage[i].photos.bytes);
    if (held >= photo_quota_bytes(routes, hunt))
        return hunt->organiser.players_max != 0
                   ? "the hunt's photos fill the quota of its organiser's link; the administrator "
                     "can issue one with more"
                   : "the hunt's photos fill its quota; an operator can raise photos.hunt_bytes";
    if (!share_admits(held, used, node_config(routes->node)->photos.total_bytes))
        return "the hunt's photos fill its share of the photo store; an operator can raise "
               "photos.total_bytes";
    return NULL;
}

/* A quarter of the quota, and then one quota an hour. Its units are bytes. */
static struct rate hunt_rate(const struct routes *routes, const struct hunt *hunt)
{
    const uint64_t bytes = photo_quota_bytes(routes, hunt), bytes_max = UINT64_C(1) << 40;
    const uint64_t quota = bytes < bytes_max ? bytes : bytes_max;
    return (struct rate){.burst = 1 + quota / 4, .per_s = 1 + quota / 3600};
}

static struct hunt_rate *hunt_balance(const struct call *call, const struct hunt *hunt)
{
    struct hunt_rate *rate = &call->routes->photo_rates->hunts[hunt->number];
    const uint64_t instance = routes_ticket_scope(call, hunt).instance;
    if (rate->instance != instance)
        *rate = (struct hunt_rate){.instance = instance};
    return rate;
}

static uint64_t *player_balance(const struct call *call, const struct hunt *hunt,
                                const struct player_id *player)
{
    struct photo_rates *rates = call->routes->photo_rates;
    const uint64_t hash = hash_chain(rates->seed + hunt->number, player, sizeof *player);
    return &rates->players_full_us[hash % PLAYER_SLOTS];
}

bool photo_limits_admit(const struct call *call, const struct hunt *hunt,
                        const struct player_id *player)
{
    const char *full = find_full(call->routes, hunt);
    if (full != NULL) {
        routes_refuse(call->request, 422, "full", NULL, full);
        return false;
    }
    const uint64_t now_us = node_monotonic_us(call->routes->node);
    const struct rate rate = hunt_rate(call->routes, hunt);
    const uint64_t own_us = rate_wait_us(&player_rate, *player_balance(call, hunt, player), now_us);
    const uint64_t wait_us =
        own_us > 0 ? own_us : rate_wait_us(&rate, hunt_balance(call, hunt)->full_us, now_us);
    if (wait_us == 0)
        return true;
    if (own_us == 0)
        hunt_balance(call, hunt)->throttled_until_us = now_us + THROTTLED_US;
    routes_refuse_problem(call->request,
                          &(struct http_problem){
                              429, "too_many_photos",
                              own_us > 0 ? "the player has uploaded too many photos; retry later"
                                         : "the hunt's players have uploaded too much; retry later",
                              .retry_after_s = (uint32_t)(wait_us / RATE_SECOND_US) + 1});
    return false;
}

bool photo_limits_throttled(const struct call *call, const struct hunt *hunt)
{
    return node_monotonic_us(call->routes->node) < hunt_balance(call, hunt)->throttled_until_us;
}

void photo_limits_charge(const struct call *call, const struct hunt *hunt,
                         const struct player_id *player)
{
    const uint64_t now_us = node_monotonic_us(call->routes->node);
    const struct rate rate = hunt_rate(call->routes, hunt);
    rate_charge(&player_rate, player_balance(call, hunt, player), PHOTO_PLAYER_INTERVAL_S, now_us);
    rate_charge(&rate, &hunt_balance(call, hunt)->full_us,
                charge_of(1, http_request_body_bytes(call->request)), now_us);
}

uint64_t photo_limits_acquire_turn(const struct call *call, const struct hunt *hunt)
{
    static const struct rate pace = {.burst = 1, .per_s = PHOTO_PACE_BYTES_PER_S};
    uint64_t *full_us = &call->routes->photo_rates->pace_full_us[hunt->number];
    const uint64_t now_us = node_monotonic_us(call->routes->node);
    const uint64_t wait_us = rate_wait_us(&pace, *full_us, now_us);
    const uint64_t bytes = http_request_announced_bytes(call->request);
    if (wait_us >= PHOTO_PACE_WAIT_MAX_US)
        return PHOTO_PACE_WAIT_MAX_US;
    rate_charge(&pace, full_us, bytes < PHOTO_BYTES_MAX ? bytes : PHOTO_BYTES_MAX, now_us);
    return wait_us;
}
