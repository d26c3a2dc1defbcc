/* cluster/ranges/range_state.h -- The replicated state machine of a range: its hunts, clock and
 * epochs.
 *
 * It is deterministic: the same records in the same order produce the same results, summaries and
 * digest on every replica. It decides:
 * - Each action's stamp: hlc = base + i, where base = max(the record's stamp, last + 1). If base
 *   and base + n - 1 are in different epochs, base moves to the start of the later one. So stamps
 *   increase within a range under any leader, and order claims across ranges.
 * - From level 3 on, the stamps of settlement results and corrections, in the same way: a record
 *   with n decisions takes n stamps.
 * - When an epoch closes: on CLOSE, or on the first record stamped in a later epoch. A closed epoch
 *   never changes. One close covers a run of epochs with the same active versions, so a record that
 *   passes a version's activation closes one run before it and another from it. Runs may differ
 *   between ranges, but each epoch's tie rule does not.
 * - Which level applies: the highest of any record in this log so far (values/record.h).
 * - How many players and receipts it can hold (range_capacity.h).
 * - Which version of a hunt is active (range_versions.h, legacy/range_promises.h).
 *
 * Not thread-safe. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_STATE_H
#define CAIRN_CLUSTER_RANGES_RANGE_STATE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/arena.h"
#include "cluster/base/status.h"
#include "cluster/epochs/settle.h"
#include "cluster/epochs/summary.h"
#include "cluster/hunt/engine.h"
#include "cluster/system/system_state.h"
#include "cluster/values/player_command.h"
#include "cluster/values/log_entry.h"
#include "cluster/values/record.h"

#define PROMISE_NONE UINT64_MAX

struct range_state;

/* `index_secret` is local to this process (engine_config). Returns NULL if out of memory. */
struct range_state *range_state_new(const struct settings *settings, uint32_t range,
                                    uint64_t index_secret);
void range_state_free(struct range_state *state);
/* Makes a new state share its hunts' definitions with the others that use this pool. */
void range_state_share(struct range_state *state, struct intern_pool *pool);

struct range_applied {
    enum record_kind kind;
    bool ignored;           /* had no effect, e.g. malformed or past a promise */
    struct result *results; /* ACTIONS: one each, in the arena; `unavailable` if ignored */
    uint32_t count;
    struct player_command_result done; /* result of a player command */
    struct summary **summaries; /* runs that this record closed, oldest first; the list is in the
                                   arena, and the caller owns the references */
    uint32_t summary_count;
    uint64_t all_settled_next; /* last part of a SETTLE: first epoch not settled by all; else 0 */
    const struct engine_corrected *corrected; /* of a correction; in the arena; NULL if ignored */
};

/* Applies the record at `index`. After STATUS_NO_MEMORY the state is unusable. */
MUST_USE enum status range_state_apply(struct range_state *state, uint64_t index,
                                       const struct log_entry *entry, struct arena *arena,
                                       struct range_applied *ret_applied);

/* The same, but leaves the deletion of a hunt (range_ended.h) to range_state_continue_deleting(),
 * which does about `work` units of it. Until that is complete, the state still has the hunt, and
 * can be read, but allows no record and no snapshot. */
MUST_USE enum status range_state_begin_apply(struct range_state *state, uint64_t index,
                                             const struct log_entry *entry, struct arena *arena,
                                             struct range_applied *ret_applied);
bool range_state_is_deleting(const struct range_state *state);
void range_state_continue_deleting(struct range_state *state, uint64_t work);

/* Returns the most that action_work() gives under the active version and those that wait. */
uint32_t range_state_action_work(const struct range_state *state, const struct action *action,
                                 uint32_t history);

/* Returns the level for the next record, unless that raises it. For checks. */
uint32_t range_state_level(const struct range_state *state);

uint64_t range_state_open_epoch(const struct range_state *state);

/* Returns the first epoch that this range has not settled. */
uint64_t range_state_settle_next(const struct range_state *state);
uint64_t range_state_last_hlc(const struct range_state *state);

/* Returns the last epoch that may open, or PROMISE_NONE for no limit. */
uint64_t range_state_promise(const struct range_state *state);

/* A version that is learned but not resolved. range_state_unresolved() gets number `at` (from 0),
 * or returns false past the end. */
struct range_learned {
    uint16_t hunt;
    uint32_t version;
    uint64_t promise;
};
bool range_state_unresolved(const struct range_state *state, uint32_t at,
                            struct range_learned *ret_learned);

/* Returns the hunt's newest learned version, or 0. */
uint32_t range_state_learned(const struct range_state *state, uint16_t hunt);

/* A hunt's newest active or scheduled version in this range. */
struct range_version {
    uint32_t version;
    uint64_t active_from;                /* the open epoch if it is already active */
    const struct definition *definition; /* owned by the state */
};

/* Returns false if there is none. */
bool range_state_newest_version(const struct range_state *state, uint16_t hunt,
                                struct range_version *ret_version);

/* Returns false if VERSION for this epoch would be ignored, because a version of the hunt is
 * unresolved or too many are waiting. */
bool range_state_accepts_version(const struct range_state *state, uint16_t hunt, uint64_t epoch);
/* Returns true if a version whose epoch has opened is waiting for the next one. */
bool range_state_defers_version(const struct range_state *state, uint16_t hunt);

/* Returns an upper bound on the last epoch in which the range judged by an older version of the
 * hunt, because the newest arrived late. For a purged hunt, it bounds the epoch of the purge. It is
 * not replicated: a replica that was restored from a snapshot may return more. */
uint64_t range_state_outdated_epoch(const struct range_state *state, uint16_t hunt);

/* The two stages after a tombstone (range_ended.h). */
bool range_state_awaits_drop(const struct range_state *state, uint16_t hunt);
bool range_state_hunt_purged(const struct range_state *state, uint16_t hunt);

/* Returns this hunt number's id, or NULL if there is none or its deletion is resolved. */
const struct name *range_state_hunt_id(const struct range_state *state, uint16_t hunt);
/* Returns true if the number was used, and has no active or pending hunt. */
bool range_state_hunt_ended(const struct range_state *state, uint16_t hunt);

/* Returns the number of the hunt's newest pause applied by this range, or 0. */
uint32_t range_state_pause(const struct range_state *state, uint16_t hunt);
/* Returns a bitmap of the paused hunts. */
uint64_t range_state_paused(const struct range_state *state);
/* Returns the start of the hunt's pause, or 0 if none is in force. */
int64_t range_state_paused_at_ms(const struct range_state *state, uint16_t hunt);

/* Returns the retained summaries (range_kept.h), sorted by epoch. Those before index *ret_whole
 * have only ledgers; the rest also have boards. */
struct summary *const *range_state_kept(const struct range_state *state, uint32_t *ret_count,
                                        uint32_t *ret_whole);

/* Lists the supply tables of the settled epochs, for settle_input, and returns their number. They
 * are valid until the next record. */
uint32_t range_state_tables(const struct range_state *state,
                            struct settle_table ret_tables[HUNTS_MAX]);

/* Returns the memory of the closed epochs' ledgers that not all ranges have settled. */
const struct ledger_usage *range_state_unsettled(const struct range_state *state);

/* Returns the first epoch not settled by all ranges, according to this range's log. */
uint64_t range_state_all_settled_next(const struct range_state *state);

struct engine *range_state_engine(struct range_state *state);

/* Returns a cheap hash chain over the outcomes of all applied records. Replicas at the same index
 * have the same digest. */
uint64_t range_state_digest(const struct range_state *state);

#endif
