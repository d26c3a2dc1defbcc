#include "cluster/step/snapshots/snapshot_policy.h"

static uint64_t larger(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static uint64_t large_bytes(const struct snapshot_facts *facts)
{
    return larger(facts->last_bytes, facts->limits.log_bytes);
}

/* Idle ranges age together, so each has its own limit, between the maximum and half of it. */
static bool is_long(const struct snapshot_facts *facts)
{
    const uint64_t most = facts->limits.epochs;
    return facts->ranges != 0 && facts->epochs >= most - most / 2 * facts->range / facts->ranges;
}

/* A replica that was sent a snapshot lacks the log before it. This node archives that log at its
 * next snapshot, so take one soon: a replay that starts from that replica's state needs it. */
static bool is_old(const struct snapshot_facts *facts)
{
    return facts->limits.age_us != 0 && (facts->sent || facts->age_us >= facts->limits.age_us);
}

static bool is_due(const struct snapshot_facts *facts)
{
    return facts->purge != PURGE_NOT_DUE || facts->log_bytes >= large_bytes(facts) ||
           is_long(facts) || is_old(facts);
}

static bool is_held(const struct snapshot_facts *facts)
{
    const bool holds = (facts->backup && facts->purge < PURGE_OVERRIDES_BACKUP) ||
                       (facts->transfer && facts->purge < PURGE_OVERRIDES_TRANSFER);
    return holds && facts->log_bytes / SNAPSHOT_HOLD_FACTOR <
                        larger(large_bytes(facts), facts->limits.hold_bytes);
}

enum snapshot_decision snapshot_policy(const struct snapshot_facts *facts)
{
    if (!facts->applied || !is_due(facts) || is_held(facts))
        return SNAPSHOT_WAIT;
    return facts->transfer ? SNAPSHOT_ABORT_AND_START : SNAPSHOT_START;
}
