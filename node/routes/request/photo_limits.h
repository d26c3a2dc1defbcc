/* node/routes/request/photo_limits.h -- The quotas and rate limits on photo uploads.
 *
 * The quotas count claimed photos, by this node's cached usage (cache/usage.h). Other uploads stay
 * in the store until they are collected, so each node also limits the rate of all uploads. That
 * bounds the excess over a quota too. Event loop only. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_PHOTO_LIMITS_H
#define CAIRN_NODE_ROUTES_REQUEST_PHOTO_LIMITS_H

#include "node/routes/request/call.h"

/* The least that a photo counts for, which bounds the number of objects. */
#define PHOTO_CHARGE_BYTES_MIN (UINT64_C(16) << 10)

#define PHOTO_PLAYER_BURST      50
#define PHOTO_PLAYER_INTERVAL_S 10

struct photo_rates;
/* Returns NULL if out of memory. Release it with free(). */
struct photo_rates *photo_rates_new(void);

/* Returns the space for the hunt's photos: its organiser's, or else photos.hunt_bytes. */
uint64_t photo_quota_bytes(const struct routes *routes, const struct hunt *hunt);

/* Replies 422 at a quota or 429 at a rate, and returns false. Charges nothing. */
bool photo_limits_admit(const struct call *call, const struct hunt *hunt,
                        const struct player_id *player);
/* Returns true if this node has rejected an upload at the hunt's rate within ten minutes. */
bool photo_limits_throttled(const struct call *call, const struct hunt *hunt);
/* Charges the request's body to both rates. */
void photo_limits_charge(const struct call *call, const struct hunt *hunt,
                         const struct player_id *player);

/* Copying a crowd's bodies at once would delay claims, so a node begins a hunt's uploads at a
 * pace. That rejects none: beyond the longest wait, they begin together. A head without a body also
 * takes a turn, so hunts must not share one pace. */
#define PHOTO_PACE_BYTES_PER_S (UINT64_C(8) << 20)
#define PHOTO_PACE_WAIT_MAX_US UINT64_C(8000000)

/* Gives the upload its turn, and returns the time until then. */
uint64_t photo_limits_acquire_turn(const struct call *call, const struct hunt *hunt);

#endif
