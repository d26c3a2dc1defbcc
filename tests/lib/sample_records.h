/* tests/lib/sample_records.h -- Hunts, log records and logs in memory, for tests that feed a state
 * machine by hand. Single-threaded; aborts when out of memory. */
#ifndef CAIRN_TESTS_LIB_SAMPLE_RECORDS_H
#define CAIRN_TESTS_LIB_SAMPLE_RECORDS_H

#include "cluster/hunt/definition.h"
#include "cluster/ranges/range_state.h"
#include "cluster/replay/log_reader.h"
#include "cluster/values/action.h"
#include "cluster/values/record.h"

/* The hunt `harbour`. Treasure i is named "t<i>", has number i, and lies at (100 i, 0) with radius
 * 10. The caller frees it. */
struct definition *sample_hunt(uint16_t treasures, uint32_t points);

/* Records without a stamp. The body is valid until the next call of one of these. */
struct record sample_actions(const struct action *actions, uint32_t count);
struct record sample_learn(uint16_t hunt, uint32_t version, const struct definition *definition);
struct record sample_define(const struct definition *definition);
/* Founds a cluster of one node and one range, whose first epoch is 100. */
struct record sample_found(void);

/* Encodes the record into a block of its exact size, so that a sanitizer catches overreads. */
struct log_entry sample_entry(const struct record *record, uint64_t term);
void sample_entry_free(const struct log_entry *entry);

/* Applies an entry to a range, and drops the result. Returns false if it was ignored. */
bool range_accepts(struct range_state *state, uint64_t index, const struct log_entry *entry);

/* Starts as all zeros. */
struct memory_log {
    struct log_entry *entries;
    size_t count, capacity;
    size_t at;         /* entries that have been read */
    enum status error; /* returned after the last entry; STATUS_OK: the log just ends */
};

void memory_log_add(struct memory_log *log, const struct record *record);
struct log_reader memory_log_reader(struct memory_log *log);
void memory_log_fini(struct memory_log *log);

#endif
