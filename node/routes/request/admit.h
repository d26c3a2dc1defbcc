/* node/routes/request/admit.h -- Admission checks. Each function replies and returns false (or
 * NULL) if it rejects the call. */
#ifndef CAIRN_NODE_ROUTES_REQUEST_ADMIT_H
#define CAIRN_NODE_ROUTES_REQUEST_ADMIT_H

#include "node/routes/request/call.h"
#include "node/routes/request/join_budget.h"

/* Load shedding: 503 if the core's backlog is too long. */
bool routes_admit_load(const struct call *call);
/* Acquires the client's share of a resource, unless the caller is routes_sees_all() or another
 * node. On false the request may also be waiting for it, as shares_acquire() describes. */
bool routes_admit_share(const struct call *call, const struct share_need *need);
/* Likewise for a read, if it is consistent. Call it before forwarding, which hides the client. */
bool routes_admit_read(const struct call *call, const struct query *query);
/* 503 while the disk is too full for requests that grow the log. */
bool routes_admit_growth(const struct call *call);
/* 503 if this node is cut off and the hunt's number may be stale (cluster_may_hold_write()). */
bool routes_admit_write(const struct call *call, const struct player_id *player);
/* Describes the call for the join budget. `hunt` is for the log, and is retained. */
struct join_attempt routes_join_attempt(const struct call *call, const char *hunt, bool guessable);
/* 429 unless the budget lets the attempt's code be compared. */
bool routes_admit_join(const struct call *call, const struct join_attempt *attempt);
/* 503 while the cluster is migrating, unless the route answers even then. */
bool routes_admit_migration(const struct call *call);
/* 501 if the cluster's level is below the route's. The problem includes the `level` object. */
bool routes_admit_level(const struct call *call);
/* Returns the cluster's settings; 503 until this node knows them. */
const struct settings *routes_settings(const struct call *call);

/* 501: `what` needs a higher cluster level. The problem's `level` object says what the upgrade is
 * waiting for. `field` may be NULL. */
void routes_refuse_level(const struct call *call, const char *field, const char *what,
                         uint32_t needed);

#endif
