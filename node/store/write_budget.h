/* node/store/write_budget.h -- The budget that a node's background writes share, so that they do
 * not starve the log: memtable flushes, compactions, purges, snapshots, the archive and photos.
 *
 * Each writer pays for a portion before it hands that to the disk, and has at most two portions in
 * flight. The rate is fixed, or adapts to the disk (write_rate.h). The log itself never waits here.
 *
 * Thread-safe. Every call accepts NULL, which is no limit. */
#ifndef CAIRN_NODE_STORE_WRITE_BUDGET_H
#define CAIRN_NODE_STORE_WRITE_BUDGET_H

#include <stdint.h>

/* What a writer should hand to the disk at a time. A log write may have to wait behind it. */
#define WRITE_BUDGET_PORTION_BYTES (UINT32_C(128) << 10)

/* The disk is too slow if log writes of more than WRITE_BUDGET_SLOW_US have taken a third of the
 * last complete WRITE_BUDGET_VERDICT_US, or if the write in progress has. */
#define WRITE_BUDGET_SLOW_US    UINT64_C(50000)
#define WRITE_BUDGET_VERDICT_US UINT64_C(30000000)

struct write_budget;

/* `fixed_bytes_s` is 0 to adapt. Returns NULL if out of memory. */
struct write_budget *write_budget_new(uint64_t fixed_bytes_s);
/* Returns another reference, for a thread that may outlive the node. Each one is freed. */
struct write_budget *write_budget_share(struct write_budget *budget);
void write_budget_free(struct write_budget *budget);

/* Starts or ends the limit. A new budget has none, so that a node starts and stops quickly. */
void write_budget_enforce(struct write_budget *budget, bool enforce);

/* Blocks until `bytes` may be written. Urgent bytes are a flush's, without which the log would
 * stall: they use the budget first. */
void write_budget_acquire(struct write_budget *budget, uint64_t bytes, bool urgent);

/* A completed write of the log. */
struct log_written {
    uint64_t began_us, ended_us;
    uint64_t bytes;
    uint32_t backlog; /* of flushes and compactions, up to WRITE_RATE_BACKLOG_MAX */
};

/* For the log thread, before and after each write. They never block. */
void write_budget_log_began(struct write_budget *budget, uint64_t now_us);
void write_budget_log_ended(struct write_budget *budget, const struct log_written *written);

struct write_budget_measures {
    uint64_t bytes_s;   /* the current rate */
    uint64_t bytes;     /* written since startup */
    uint64_t waited_us; /* by all writers since startup */
    bool too_slow;      /* the disk, for the log's load */
};

/* Never blocks. */
struct write_budget_measures write_budget_measure(const struct write_budget *budget,
                                                  uint64_t now_us);

#endif
