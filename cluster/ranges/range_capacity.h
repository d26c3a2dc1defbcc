/* cluster/ranges/range_capacity.h -- A range's share of the cluster's `players_max`.
 *
 * `full` is a replicated outcome, so a range's capacity depends only on its own log: on the
 * `players_max` with which the cluster was founded, on its level, and on RECORD_CAPACITY, which the
 * range's leader proposes when `players_max` has risen. It never falls. The formulas are part of
 * the log's meaning, so changing one takes a new level. Not thread-safe. */
#ifndef CAIRN_CLUSTER_RANGES_RANGE_CAPACITY_H
#define CAIRN_CLUSTER_RANGES_RANGE_CAPACITY_H

#include <stdint.h>

#include "cluster/base/bytes.h"
#include "cluster/values/record.h"

/* From LEVEL_CAPACITY, a range holds this many receipts for each player that it can hold. Its
 * arrays have 32-bit indexes, which limits the total. */
#define RANGE_RECEIPTS_PER_PLAYER 100
#define RANGE_RECEIPTS_MAX        UINT32_C(1800000000)

struct range_state;

struct range_capacity {
    uint32_t players, receipts;
};

/* Returns the capacity of each range at the level `level`. */
struct range_capacity range_capacity_of(uint32_t players_max, uint32_t ranges, uint32_t level);

/* Returns the `players_max` that the range has applied. */
uint32_t range_capacity_players_max(const struct range_state *state);

/* Builds a RECORD_CAPACITY, which points to `body`. */
#define RANGE_CAPACITY_BYTES 4
struct record range_capacity_record(uint32_t players_max, uint8_t body[RANGE_CAPACITY_BYTES]);

/* The rest is for the range's state machine. */

/* Gives the engine the capacity of the state's level and `players_max`. */
void range_capacity_update(struct range_state *state);

/* Writes the state's `players_max`, which is also the body of the record. */
void range_capacity_put(const struct range_state *state, struct writer *writer);

/* Apply a record, or what range_capacity_put() wrote. They return false, changing nothing, if the
 * input is malformed, or the value is below the current one or above the limit. */
bool range_capacity_apply(struct range_state *state, const struct record *record);
bool range_capacity_take(struct range_state *state, struct reader *reader);

#endif
