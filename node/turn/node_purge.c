/* The last step of a purge (cluster/purge.h): rewriting the log store's files on a thread of its
 * own, and deleting data that a rejoin has set aside.
 *
 * The directory is marked in the same write that deletes the entries, and unmarked only after the
 * rewrite, so a crash repeats it. */
#include "cluster/purge.h"
#include "node/turn/node_parts.h"
#include "node/turn/rejoin.h"

/* The pause after a rewrite, so that a series of deletions takes a fraction of the disk's time. */
#define REST_FACTOR 4
#define REST_US_MIN UINT64_C(1000000)
#define REST_US_MAX UINT64_C(30000000)

/* The longest that a healthy node keeps data that was set aside. It may name anyone who has been
 * erased since, in any range. */
#define ASIDE_US UINT64_C(180000000)

/* The progress of a purge is the sum over all ranges, so it is not computed at every tick. */
#define LOOK_US UINT64_C(50000)

/* --- The thread ------------------------------------------------------------------------------- */

static void run(void *context)
{
    struct node *node = context;
    struct node_purge *purge = &node->purge;
    worker_lower_priority();
    enum status status = store_purge(node->store);
    if (status == STATUS_OK && purge->deletes_aside)
        status = rejoin_delete_expiring(node->config->node.data);
    worker_lock(&purge->worker);
    purge->status = status;
    purge->finished = true;
    worker_unlock(&purge->worker);
}

void node_purge_open(struct node *node)
{
    struct node_purge *purge = &node->purge;
    const char *data = node->config->node.data;
    char aside[REJOIN_PATH_BYTES];
    purge->marked = purge->unfinished = node->identity.directory.purging;
    purge->has_aside = rejoin_find_aside(data, REJOIN_ASIDE_EXPIRING, aside);
    if (rejoin_find_aside(data, REJOIN_ASIDE_KEPT, aside))
        log_write(LOG_LEVEL_WARNING,
                  "old data is kept and may contain erased players; delete it when you can",
                  LOG_FIELDS(log_text("folder", aside)));
}

void node_purge_close(struct node *node)
{
    if (node->purge.worker.running)
        store_purge_stop(node->store);
    worker_stop(&node->purge.worker);
    worker_fini(&node->purge.worker);
}

/* --- The event loop --------------------------------------------------------------------------- */

static bool needs_rewrite(const struct node_purge *purge, const struct cluster_purge *core)
{
    return purge->unfinished || core->deletions != purge->deletions;
}

/* Returns true if the snapshots or the log store may hold removed data. */
static bool stores_removed(const struct node_purge *purge, const struct cluster_purge *core)
{
    return core->replicas > 0 || needs_rewrite(purge, core) || (purge->marked && core->replaying);
}

bool node_purge_pending(const struct node *node)
{
    const struct cluster_purge core = cluster_purge(node->cluster);
    return stores_removed(&node->purge, &core) || node->purge.has_aside;
}

void node_purge_deleting(struct node *node)
{
    const struct cluster_purge core = cluster_purge(node->cluster);
    if (node->purge.marked || !stores_removed(&node->purge, &core))
        return;
    identity_put_purging(node->store, true);
    node->purge.marked = true;
}

/* The old data stays until the cluster has replaced every replica that it held. */
static bool may_delete_aside(const struct node *node, const struct cluster_purge *core,
                             uint64_t now_us)
{
    const char *reason;
    struct cluster_health health;
    if (!node->purge.has_aside ||
        (core->deletions == 0 && now_us - node->purge.opened_us < ASIDE_US) ||
        !cluster_ready(node->cluster, &reason))
        return false;
    cluster_health(node->cluster, &health);
    return health.ranges_short == 0 && health.ranges_stalled == 0;
}

static void rest(struct node_purge *purge, uint64_t now_us, uint64_t us)
{
    purge->next_us = now_us + (us < REST_US_MIN   ? REST_US_MIN
                               : us > REST_US_MAX ? REST_US_MAX
                                                  : us);
}

static void fail(struct node *node, enum status status, uint64_t now_us)
{
    node->purge.unfinished = true;
    if (status == STATUS_CONFLICT) {
        rest(&node->purge, now_us, REST_FACTOR * (now_us - node->purge.began_us));
        return;
    }
    rest(&node->purge, now_us, REST_US_MAX);
    log_write(LOG_LEVEL_WARNING, "cannot purge deleted data from the data directory; will retry",
              LOG_FIELDS(log_text("data", node->config->node.data),
                         log_text("why", status == STATUS_FULL ? "not enough free disk space"
                                                               : status_name(status))));
}

static void begin(struct node *node, const struct cluster_purge *core, uint64_t now_us)
{
    struct node_purge *purge = &node->purge;
    if (now_us < purge->next_us || node->stopped != NULL || cluster_migrating(node->cluster))
        return;
    purge->deletes_aside = may_delete_aside(node, core, now_us);
    if ((!needs_rewrite(purge, core) && !purge->deletes_aside) || node_snapshots_deleting(node))
        return;
    purge->deletions = core->deletions;
    purge->unfinished = true;
    purge->finished = false;
    purge->began_us = now_us;
    const enum status status = worker_start(&purge->worker, "cairn-purge", run, node);
    if (status != STATUS_OK)
        fail(node, status, now_us);
}

static void collect(struct node *node, uint64_t now_us)
{
    struct node_purge *purge = &node->purge;
    worker_lock(&purge->worker);
    const bool finished = purge->finished;
    worker_unlock(&purge->worker);
    if (!finished)
        return;
    worker_stop(&purge->worker);
    if (purge->status != STATUS_OK) {
        fail(node, purge->status, now_us);
        return;
    }
    purge->unfinished = false;
    purge->has_aside &= !purge->deletes_aside;
    node->metrics.purges++;
    rest(purge, now_us, REST_FACTOR * (now_us - purge->began_us));
}

void node_purge_tick(struct node *node, uint64_t now_us)
{
    struct node_purge *purge = &node->purge;
    if (!node->running || now_us / LOOK_US == purge->looked_us / LOOK_US)
        return;
    purge->looked_us = now_us;
    const struct cluster_purge core = cluster_purge(node->cluster);
    if (purge->opened_us == 0)
        purge->opened_us = now_us;
    if (purge->worker.running)
        collect(node, now_us);
    else
        begin(node, &core, now_us);
    const bool stored = stores_removed(purge, &core);
    if (purge->marked != stored) {
        identity_put_purging(node->store, stored); /* with the next write */
        purge->marked = stored;
    }
    const bool pending = stored || purge->has_aside;
    if (pending != purge->announced)
        log_write(LOG_LEVEL_INFO, pending ? "purge pending" : "purge complete", NULL);
    purge->announced = pending;
}
